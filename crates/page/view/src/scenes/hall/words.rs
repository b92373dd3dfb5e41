//! The hall's headline, its labels and its leading number.

use switchyard_actions::thing::{RACKS_PER_POD, Thing};
use switchyard_actions::words::{counted, grouped, minute};
use switchyard_controls::scenes::Scene;
use switchyard_model::{JobSpec, NodeId, SimTime};
use switchyard_sim::{JobState, World};

use super::chart::RunChart;
use super::record::{DayRecord, LOSSES};
use crate::captions::{Caption, LabLink, Note, Tone, Topic, llama3};
use crate::cost::Cost;
use crate::scenes::Lead;
use crate::scenes::own_caption::ending;
use crate::situation::Stage;

const LAB: LabLink =
    LabLink { name: "checkpoints", title: "Checkpoints", question: "How often should a job save?" };

fn length(minutes: u64) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes} min"),
    }
}

/// An estimate in minutes, widened to multiples of five.
pub(super) fn range([least, most]: [u64; 2]) -> String {
    if most - least <= 4 {
        return format!("about {}", length((least.midpoint(most) + 2) / 5 * 5));
    }
    // A lease ends a few seconds sooner or later than the estimate assumes.
    format!("{} to {}", length(least.saturating_sub(1) / 5 * 5), length((most + 1).next_multiple_of(5)))
}

pub(super) const ABOUT: &str = "We treat every interruption as one failed node.";

/// The hall's own caption, while the training run is at work. It keeps the buttons of the `story` that it replaces.
pub(super) fn headline(world: &World, job: &JobSpec, record: &DayRecord, story: Option<&Caption>) -> Caption {
    let ended = world.cluster_state().job(job.id).filter(|job| matches!(job.state, JobState::Finished(_)));
    let mut caption = if let Some(ended) = ended {
        let title = format!("The training run ended at {}.", minute(ended.ended_at, world.now()));
        Caption::new(Topic::Today, title, "Move the slider to replay it with the same failures.")
    } else if let Some(opening) = llama3(world).filter(|_| record.failures.is_empty()) {
        Caption { topic: Topic::Today, ..opening }
    } else {
        Caption::new(
            Topic::Today,
            "How often should the run save a checkpoint?",
            "Save too often and you waste time. Save too rarely and failures cost more.",
        )
    };
    caption.offers = story.map(Caption::minor_offers).unwrap_or_default();
    if !record.failures.is_empty() {
        caption.offers.extend(ending(Scene::Inference));
    }
    caption.focus.notes = notes(world, job);
    caption
}

/// The training run's recovery from a failed node. It points at whatever the `story` does.
pub(super) fn recovering(stage: Stage, story: &Caption) -> Caption {
    let (topic, title, body) = if stage == Stage::Reloading {
        (Topic::Reloading, "The run is restarting on healthy nodes.", "It has to redo its unsaved work.")
    } else {
        (
            Topic::Waiting,
            "A node failed, and the whole training run stopped.",
            "All work since its last saved checkpoint is lost.",
        )
    };
    Caption { topic, title: title.to_owned(), body: body.to_owned(), ..story.clone() }
}

fn gpu_hours(job: &JobSpec, record: &DayRecord) -> String {
    grouped((u64::from(job.shape.total().gpus) * record.minutes_lost() + 30) / 60)
}

pub(super) fn catching_up(goal: SimTime, loss: [u64; 2]) -> Caption {
    let lost = if loss[1] < 5 { "less than 5 min".to_owned() } else { range(loss) };
    let title = format!("By {}, the run is expected to lose {lost}.", minute(goal, goal));
    Caption::new(Topic::Today, title, "That is an estimate from a quick replay.")
}

fn notes(world: &World, job: &JobSpec) -> Vec<Note> {
    let mut notes = Vec::new();
    let mut add = |node: Option<NodeId>, text| {
        notes.extend(node.map(|node| Note::at(Thing::Node(node), Tone::Plain, text)));
    };
    let mut other_jobs = None;
    if let Some(run) = world.cluster_state().job(job.id).filter(|run| run.state == JobState::Running) {
        // A label has the most room at the edge of the hall: beside the fifth and the eighth pod.
        let from_rack = |first: usize| {
            let racks = world.fleet().racks().iter().skip(first);
            racks.filter_map(|rack| rack.nodes.last().copied())
        };
        let (gpus, all) = (grouped(run.placement.total().gpus.into()), grouped(world.units().into()));
        let is_own = |node: &NodeId| run.placement.share_of(*node).is_some();
        add(
            from_rack(5 * RACKS_PER_POD - 16).find(is_own),
            format!("One training run ({})\non {gpus} of the {all} GPUs", world.names().job_phrase(job.id)),
        );
        other_jobs = from_rack(7 * RACKS_PER_POD + 15).find(|node| !is_own(node));
    }
    if let Some(spares) = world.reliability().map(|settings| settings.spares).filter(|spares| *spares > 0) {
        // The label stays on one node while the spares are used up.
        let last = world.fleet().nodes().last().map(|node| node.id);
        add(last, format!("{} of {} left", world.spares().count(), counted(spares.into(), "spare")));
    }
    add(other_jobs, "Other jobs".to_owned());
    notes
}

pub(super) fn lead(job: &JobSpec, chart: &RunChart) -> Lead {
    let (gpus, minutes) = (u64::from(job.shape.total().gpus), chart.record.minutes_lost());
    let number = Cost {
        label: if chart.is_estimate() { "GPU-hours lost (estimate)" } else { "GPU-hours lost today" },
        value: gpu_hours(job, &chart.record),
        unit: String::new(),
        detail: format!("{} × {}", counted(gpus, "GPU"), length(minutes)),
        about: "The training run's time since midnight that did no lasting work: work that a failure discarded, time stuck or restarting, and checkpoint writes.",
        tone: if minutes > 0 { Tone::Bad } else { Tone::Plain },
    };
    let parts = LOSSES.iter().zip(chart.record.losses()).map(|(kind, minutes)| {
        let (swatch, name) = chart.key(*kind);
        (swatch, name, length(minutes))
    });
    let footnote = "The failure rate is Llama 3's. Other settings are our assumptions.";
    Lead { parts: parts.collect(), footnote, ..Lead::new(number, LAB) }
}
