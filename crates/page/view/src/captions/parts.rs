//! Captions about a fault from the catalog, and which job it aborted or slowed down.

use switchyard_actions::fault_display;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{capitalised, counted, thing_name};
use switchyard_controls::intent::Intent;
use switchyard_fabric::{Health, Part, Traffic};
use switchyard_model::JobId;
use switchyard_sim::World;
use switchyard_sim::faults::Fault;

use super::caption::{Caption, Focus, Offer, Tone, Topic};
use super::recovery::Jobs;
use crate::cost::Cost;
use crate::hardware_words::{longer, step_time};
use crate::situation::{Stage, Victim};

/// A faulty part's state as a clause, such as `NIC 5 on n3 is slow`.
fn state(world: &World, part: Part) -> Option<String> {
    let name = thing_name(world, Thing::of_part(part));
    Some(match (world.fabric()?.health(part), part) {
        (Health::Healthy, _) => return None,
        (Health::Failed, _) => format!("{name} failed"),
        (_, Part::NvLink(..)) => format!("{name} are slow"),
        _ => format!("{name} is slow"),
    })
}

fn rule(world: &World, part: Part) -> Option<&'static str> {
    world.fabric().map(|fabric| fabric.rule(part, fabric.health(part)).text)
}

pub(super) fn active(world: &World, fault: &Fault) -> Option<Caption> {
    let backlog = counted(world.accounting_queue() as u64, "record");
    let fill = |text: &str| {
        fault_display::text(world.fleet(), world.names(), fault, &text.replace("{backlog}", &backlog))
    };
    let (title, body) = fault.kind.entry().caption.map(|[title, body]| (fill(title), fill(body))).unzip();
    let (title, body, things) = match fault.part().and_then(|part| Some((part, state(world, part)?))) {
        Some((part, state)) => {
            let thing = Thing::of_part(part);
            let things = thing.node().map(Thing::Node).into_iter().chain([thing]).collect();
            (format!("{state}."), body.or(rule(world, part).map(str::to_owned))?, things)
        }
        None => (title?, body?, Vec::from_iter(fault_display::thing_of(fault))),
    };
    Some(Caption::new(Topic::Change, title, body).pointing(Focus::briefly(things, Vec::new())))
}

pub(super) fn aborted(world: &World, part: Part, victims: &[Victim]) -> Option<Caption> {
    let jobs = Jobs::of(world, victims)?;
    let why = match part {
        Part::NvSwitch(..) => "Losing one NVSwitch stops the whole job. ",
        Part::Nic(..) => {
            "NIC failover is off, and the GPU on that NIC is out of service until it is repaired. "
        }
        Part::Leaf(_) => {
            "NIC failover is off, and the GPUs on that leaf are out of service until it is repaired. "
        }
        _ => "",
    };
    let (topic, then) = match victims.iter().map(|victim| victim.stage).min()? {
        Stage::Resumed => (Topic::Restarted, " and restarted"),
        Stage::Ended => (Topic::Change, ""),
        _ => (Topic::Requeued, " and went back to the queue"),
    };
    let title = format!("{}, so {} aborted.", state(world, part)?, jobs.name);
    let body = format!("{why}{} lost {}{then}.", capitalised(&jobs.name), jobs.lost);
    let mut subjects = jobs.things();
    subjects.extend(victims.iter().map(|victim| Thing::Node(victim.lost_node)));
    Some(Caption::new(topic, title, body).pointing(Focus::briefly(subjects, Vec::new())))
}

pub(super) fn slowed(world: &World, part: Part, job: JobId, traffic: &Traffic) -> Option<Caption> {
    let happened = state(world, part)?;
    let effect = match longer(&traffic.now, &traffic.repaired) {
        Some(longer) => format!("takes {longer} per step"),
        None if traffic.now.total().is_finite() => "takes slightly longer per step".to_owned(),
        None => "is stalled".to_owned(),
    };
    let caption = Caption::new(
        Topic::Change,
        format!("{happened}, so {} {effect}.", world.names().job_phrase(job)),
        rule(world, part)?,
    );
    let cost = Cost {
        label: "Time per step",
        value: step_time(&traffic.now),
        unit: String::new(),
        detail: format!(
            "{}; {} without the fault",
            world.names().job_title(job),
            step_time(&traffic.repaired)
        ),
        about: "A job computes and then exchanges data between its GPUs, over and over. The slowest component sets the pace for the whole job.",
        tone: Tone::Bad,
    };
    let offers = vec![Offer::new("Show traffic", Intent::Select(Some(Thing::Job(job))))];
    let focus = Focus::briefly(vec![Thing::Job(job), Thing::of_part(part)], Vec::new());
    Some(Caption { offers, ..caption }.pointing(focus).costing(Some(cost)))
}
