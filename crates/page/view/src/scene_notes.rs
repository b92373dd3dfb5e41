//! The notes that point into the scene, besides those of the caption: the selected job, the reservation, and the faults.

use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted_are, listed};
use switchyard_model::{JobId, SharedSort};
use switchyard_sim::StallCause;

use crate::captions::{Anchor, Note, Tone};
use crate::layout::hardware_labels::Callout;
use crate::scene_state::{Health, Node, SceneState};

/// What a note may cover, rather than be left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// Anything in the scene. A lab or a slide refers to the note, so it also doesn't have to be among the first three.
    Required,
    /// Healthy nodes and pending jobs.
    Normal,
    /// Only empty space.
    Optional,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SceneNote {
    pub note: Note,
    /// A second line, which may be empty.
    pub detail: String,
    pub priority: Priority,
}

impl SceneNote {
    pub const fn new(note: Note, priority: Priority) -> Self {
        SceneNote { note, detail: String::new(), priority }
    }

    pub fn of_callout(callout: Callout, priority: Priority) -> Self {
        let tone = if callout.is_fault { Tone::Bad } else { Tone::Plain };
        let note = Note::new(Anchor::Point(callout.at), tone, callout.title);
        SceneNote { note, detail: callout.detail, priority }
    }
}

/// The number of matching nodes, and the highest of them, because the empty space is above the racks.
fn find(scene: &SceneState, matches: &dyn Fn(&Node) -> bool) -> Option<(u64, Thing)> {
    let nodes =
        scene.racks.iter().flat_map(|rack| rack.nodes.iter().enumerate()).filter(|(_, node)| matches(node));
    let (_, highest) = nodes.clone().rev().max_by_key(|(place, _)| *place)?;
    Some((nodes.count() as u64, Thing::Node(highest.id)))
}

fn holds(node: &Node, job: JobId) -> bool {
    node.slots.iter().any(|slot| slot.run.or(slot.held).is_some_and(|run| run.job == job))
}

/// Says where the selected job is.
pub fn selected_job(scene: &SceneState) -> Option<SceneNote> {
    let job = scene.staging.selected_job?;
    let name = scene.names.job_title(job);
    let text = match scene.stalls.iter().find(|stall| stall.job == job) {
        Some(stall) if stall.cause == StallCause::Restart => format!("{name} is restarting here"),
        Some(_) => format!("{name} is stuck here"),
        None => name,
    };
    let pending = || scene.queue.iter().any(|waiting| waiting.job == job).then_some(Thing::Job(job));
    let at = find(scene, &|node| holds(node, job)).map(|(_, at)| at).or_else(pending)?;
    Some(SceneNote::new(Note::at(at, Tone::Plain, text), Priority::Normal))
}

/// Explains the outlines of the nodes that the first job is waiting for.
pub fn reserved_nodes(scene: &SceneState) -> Option<SceneNote> {
    // Without backfill, there is no reservation in the plan, but the nodes still wait for the first job.
    let job = scene.gap.as_ref().map(|gap| gap.reservation.job).or(scene.kept.as_ref().map(|kept| kept.job));
    let job = job.or(scene.queue.first().map(|first| first.job))?;
    let job = scene.names.job_phrase(job);
    let is_reserved = |node: &Node| node.kept_for().is_some();
    let (_, at) = find(scene, &is_reserved)?;
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes).filter(|node| is_reserved(node));
    let group = nodes.map(|node| Thing::Node(node.id)).collect();
    let note = Note { group, ..Note::at(at, Tone::Info, format!("Reserved for {job}")) };
    Some(SceneNote::new(note, Priority::Optional))
}

/// Explains the stripes of the GPUs that sit idle without backfill.
pub fn idle_gpus(scene: &SceneState) -> Option<SceneNote> {
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes);
    let idle =
        |node: &Node| Some(Thing::Slot(node.id, node.slots.iter().position(|slot| slot.is_wasted)? as u8));
    let (_, highest) = find(scene, &|node| idle(node).is_some())?;
    // A narrow scene has no room to spare, and the strip explains the stripes too.
    let priority = if scene.staging.is_narrow { Priority::Optional } else { Priority::Normal };
    let text = format!("Blue stripes: idle {}s", if scene.has_gpus { "GPU" } else { "CPU" });
    let note = Note::at(idle(scene.node(highest.node()?)?)?, Tone::Info, text);
    Some(SceneNote::new(Note { group: nodes.filter_map(idle).collect(), ..note }, priority))
}

/// One note for all jobs that wait for a silent node.
pub fn stuck_jobs(scene: &SceneState) -> Option<SceneNote> {
    let stalls = scene.stalls.iter().filter_map(|stall| match stall.cause {
        StallCause::Node(node) => Some((stall.job, node)),
        _ => None,
    });
    let (jobs, mut nodes): (Vec<_>, Vec<_>) = stalls.unzip();
    let first = *jobs.first()?;
    let (_, at) = find(scene, &|node| holds(node, first))?;
    nodes.shared_sort();
    nodes.dedup();
    let subject = match jobs.len() {
        1 => format!("{} is", scene.names.job_title(first)),
        count => counted_are(count as u64, "job"),
    };
    let names: Vec<String> = nodes.iter().take(3).map(|node| scene.node_name(*node)).collect();
    let cause = if names.len() > 2 { "unresponsive nodes".to_owned() } else { listed(&names) };
    let text = format!("{subject} stuck, waiting for {cause}");
    Some(SceneNote::new(Note::at(at, Tone::Bad, text), Priority::Optional))
}

/// Explains the padlocks for as long as there are any.
pub fn fenced_nodes(scene: &SceneState) -> Option<SceneNote> {
    let is_fenced = |node: &Node| node.health == Health::Fenced;
    let (count, highest) = find(scene, &is_fenced)?;
    // The middle rack keeps the note clear of the pile. A close view of the replicas shows only the bottom of the racks.
    let mut middle = scene.racks[scene.racks.len() / 2].nodes.iter().filter(|node| is_fenced(node));
    let node = if scene.staging.hides_queue { middle.next() } else { middle.next_back() };
    let at = node.map_or(highest, |node| Thing::Node(node.id));
    let text = match count {
        1 => "This node lost contact and stopped its jobs",
        _ => "These nodes lost contact and stopped their jobs",
    };
    Some(SceneNote::new(Note::at(at, Tone::Bad, text), Priority::Normal))
}
