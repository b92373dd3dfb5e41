//! Captions about a hardware fault: which job it aborted or slowed down.

use std::collections::BTreeSet;

use switchyard_actions::fault_display;
use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{capitalised, counted, thing_name};
use switchyard_fabric::{Fabric, Health, Part, Traffic};
use switchyard_model::{CollectTree, JobId, Rate, SimDuration, SimTime};
use switchyard_sim::World;
use switchyard_sim::faults::Fault;

use super::caption::{Caption, Focus, Offer, Tone, Topic};
use super::losses::{cost, lost_work, victims};
use crate::cost::Cost;
use crate::hardware_words::{longer, step_time};

/// An aborted job is back in the queue within this time. One that is requeued later has another reason.
const ABORT_REPORTED: SimDuration = SimDuration::from_secs(60);

pub(super) fn broken(world: &World, fault: &Fault, at: SimTime) -> Option<Caption> {
    let (fabric, part) = (world.fabric()?, fault.part()?);
    let (thing, health) = (Thing::of_part(part), fabric.health(part));
    let name = thing_name(world, thing);
    let happened = match (health, part) {
        (Health::Healthy, _) => return None,
        (Health::Failed, _) => format!("{name} failed"),
        (_, Part::NvLink(..)) => format!("{name} are slow"),
        _ => format!("{name} is slow"),
    };
    let rule = fabric.rule(part, health);
    let caption =
        aborted(world, fabric, part, at, &happened).or_else(|| slowed(world, fabric, part, &happened));
    Some(caption.unwrap_or_else(|| {
        let body = fault.kind.entry().caption.map_or(rule.text.to_owned(), |[_, body]| {
            fault_display::text(world.fleet(), world.names(), fault, body)
        });
        let subjects = thing.node().map(Thing::Node).into_iter().chain([thing]).collect();
        Caption::new(Topic::Change, format!("{happened}."), body)
            .pointing(Focus::briefly(subjects, Vec::new()))
    }))
}

fn aborted(world: &World, fabric: &Fabric, part: Part, at: SimTime, happened: &str) -> Option<Caption> {
    if fabric.health(part) != Health::Failed {
        return None;
    }
    let is_link = matches!(part, Part::Nic(..) | Part::Leaf(_));
    let mut nodes = BTreeSet::from_iter(fabric.nodes_of(part));
    nodes.retain(|node| !is_link || !fabric.unusable(*node).is_empty());
    let mut victims = victims(world, &nodes, at).0;
    victims.retain(|victim| victim.requeued.is_some_and(|requeued| requeued.since(at) <= ABORT_REPORTED));
    let largest = victims.first()?;
    let (jobs, they) = match victims.len() {
        1 => (world.names().job_phrase(largest.job), "it"),
        count => (counted(count as u64, "job"), "they"),
    };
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
    let is_pending = victims.iter().any(|victim| victim.is_pending(world));
    let then = if is_pending { "went back to the queue" } else { "was moved to other GPUs" };
    let body = format!(
        "{why}{} lost {} and {then}.",
        capitalised(if why.is_empty() { they } else { &jobs }),
        lost_work(world, &victims)
    );
    let mut subjects: Vec<Thing> = victims.iter().map(|victim| Thing::Job(victim.job)).collect();
    subjects.extend(nodes.into_iter().map(Thing::Node));
    let topic = if is_pending { Topic::Requeued } else { Topic::Restarted };
    let caption = Caption::new(topic, format!("{happened}, so {jobs} aborted."), body);
    Some(caption.pointing(Focus::briefly(subjects, Vec::new())).costing(cost(world, &victims)))
}

/// The largest job that waits for this part.
fn slowed(world: &World, fabric: &Fabric, part: Part, happened: &str) -> Option<Caption> {
    let running = world.agents().iter().flat_map(switchyard_sim::Agent::running).map(|part| part.job);
    let slow: BTreeSet<JobId> = running.filter(|job| fabric.rate(*job) < Rate::NOMINAL).collect_tree();
    let waits = |(_, traffic): &(JobId, Traffic)| {
        traffic.bottleneck.as_ref().is_some_and(|found| found.part == Some(part))
    };
    let waiting = slow.into_iter().filter_map(|job| Some((job, fabric.traffic(job)?))).filter(waits);
    let (job, traffic) = waiting.max_by_key(|(_, traffic)| traffic.gpus)?;
    let effect = match longer(&traffic.now, &traffic.repaired) {
        Some(longer) => format!("takes {longer} per step"),
        None if traffic.now.total().is_finite() => return None,
        None => "is stalled".to_owned(),
    };
    let caption = Caption::new(
        Topic::Change,
        format!("{happened}, so {} {effect}.", world.names().job_phrase(job)),
        fabric.rule(part, fabric.health(part)).text,
    );
    let cost = Cost {
        chart: None,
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
