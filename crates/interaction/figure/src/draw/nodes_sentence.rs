//! What a figure of nodes says: the cost of a failure, or why the idle GPUs don't help a pending job.

use switchyard_actions::words::{counted, counted_are};
use switchyard_format::long_span;
use switchyard_model::{JobId, Node, NodeId, Outcome, Placement, Shape, SimTime};
use switchyard_sim::{JobRecord, JobState};

use super::Scene;
use crate::frame::Sentence;
use crate::outlook::{attempts, placement};

/// The node that went down last and is still down, with the job that it interrupted.
#[derive(Debug)]
pub(super) struct Loss {
    pub(super) node: NodeId,
    /// The reader's job if that was on the node, or else one that is still pending, or else any.
    pub(super) job: Option<JobId>,
    pub(super) requeued_at: Option<SimTime>,
    pub(super) is_pending: bool,
    /// The job's other nodes that are up.
    healthy: Vec<NodeId>,
}

impl Loss {
    pub(super) fn latest(scene: &Scene<'_>) -> Option<Loss> {
        let world = scene.world;
        let any = world.fleet().nodes().iter().map(|node| node.id).find(|node| scene.is_down(*node))?;
        let (since, node) =
            scene.failures().find(|(_, node)| scene.is_down(*node)).unwrap_or((world.now(), any));
        let is_pending = |job| scene.job(job).is_some_and(|job| job.state == JobState::Pending);
        let hit = attempts(world)
            .filter(|attempt| attempt.until.is_none_or(|until| until >= since && attempt.lost.is_some()))
            .filter(|attempt| placement(world, attempt).is_some_and(|held| held.share_of(node).is_some()))
            .max_by_key(|attempt| (scene.is_yours(attempt.job), is_pending(attempt.job)));
        let held = hit.and_then(|attempt| placement(world, attempt));
        Some(Loss {
            node,
            job: hit.map(|attempt| attempt.job),
            requeued_at: hit.and_then(|attempt| attempt.until),
            is_pending: hit.is_some_and(|attempt| is_pending(attempt.job)),
            healthy: held
                .into_iter()
                .flat_map(Placement::nodes)
                .filter(|other| !scene.is_down(*other))
                .collect(),
        })
    }
}

pub(super) fn idle_gpus(scene: &Scene<'_>, node: &Node) -> u32 {
    let record = scene.world.cluster_state().node(node.id).filter(|_| scene.node_problem(node.id).is_none());
    record.map_or(0, |record| node.capacity.gpus.saturating_sub(record.used().gpus))
}

pub(super) fn sentence(scene: &Scene<'_>, loss: Option<&Loss>, pending: &[JobId]) -> Sentence {
    let waiting =
        scene.yours().filter(|job| job.state == JobState::Pending).or_else(|| scene.job(*pending.first()?));
    let usual = match (scene.yours(), waiting) {
        (Some(yours), _) if yours.state != JobState::Pending => started(scene, yours),
        (_, Some(job)) => blocked(scene, job),
        _ => {
            let (busy, all) = (scene.world.busy_units(), scene.world.units());
            Sentence::new(format!("{busy} of {all} GPUs are busy."), "No jobs are pending.".to_owned())
        }
    };
    let Some(loss) = loss else { return other_fault(scene).unwrap_or(usual) };
    let node = scene.node_name(loss.node);
    let Some(job) = loss.job.and_then(|job| scene.job(job)) else {
        return Sentence::new(format!("{node} is down, but it had no jobs."), usual.to_string());
    };
    let name = scene.names.job_phrase(job.spec.id);
    let is_idle = |node: &&NodeId| {
        scene.world.cluster_state().node(**node).is_some_and(switchyard_sim::NodeRecord::is_idle)
    };
    match (job.state, loss.healthy.iter().filter(is_idle).count()) {
        _ if loss.requeued_at.is_none() => Sentence::new(
            format!("{node} has stopped responding."),
            format!("It might still be running, so the scheduler waits before it requeues {name}."),
        ),
        (JobState::Pending, idle) => Sentence::new(
            format!("{node} is down, so {name} is pending again."),
            match idle {
                0 => blocked(scene, job).to_string(),
                1 => "1 healthy node sits idle too.".to_owned(),
                _ => format!("{idle} healthy nodes sit idle too."),
            },
        ),
        (JobState::Finished(_), _) => Sentence::new(format!("{node} is down."), usual.to_string()),
        _ => Sentence::new(
            format!("{node} is down, and {name} restarted at {}.", scene.clock(job.started_at)),
            format!("It now runs on {}.", nodes_of(scene, job)),
        ),
    }
}

/// The latest fault that is still in effect. The tiles alone don't explain it.
fn other_fault(scene: &Scene<'_>) -> Option<Sentence> {
    let mut faults = scene.world.interventions().iter().rev().filter_map(|one| one.command.fault());
    let entry = faults.find(|(fault, _)| scene.world.visible_faults().has(fault))?.0.kind.entry();
    Some(Sentence::new(format!("Fault: {}.", entry.name), entry.about.to_owned()))
}

fn blocked(scene: &Scene<'_>, job: &JobRecord) -> Sentence {
    let idle: Vec<u32> = scene.world.fleet().nodes().iter().map(|node| idle_gpus(scene, node)).collect();
    let (total, most) = (idle.iter().sum::<u32>(), idle.iter().copied().max().unwrap_or(0));
    let (name, needed) = (scene.names.job_title(job.spec.id), job.spec.shape.total().gpus);
    let are_idle = format!("{} idle,", counted_are(total.into(), "GPU"));
    let with_room = |gpus: u32| idle.iter().filter(|idle| **idle >= gpus).count() as u32;
    match job.spec.shape {
        _ if total < needed => Sentence::new(
            format!("{name} needs {},", counted(needed.into(), "GPU")),
            match total {
                0 => "but none are idle.".to_owned(),
                1 => "but only 1 is idle.".to_owned(),
                _ => format!("but only {total} are idle."),
            },
        ),
        Shape::Nodes { per_node, .. } if most < per_node.gpus => {
            Sentence::new(are_idle, format!("but no node has more than {most}."))
        }
        Shape::Nodes { nodes, per_node } if with_room(per_node.gpus) < nodes => Sentence::new(
            are_idle,
            format!(
                "but {} needs {nodes} nodes with {} each.",
                scene.names.job_phrase(job.spec.id),
                per_node.gpus
            ),
        ),
        _ => Sentence::new(format!("{name} is pending."), scene.reason(job.spec.id)),
    }
}

fn started(scene: &Scene<'_>, job: &JobRecord) -> Sentence {
    let (name, wait) = (scene.names.job_title(job.spec.id), job.started_at.since(job.spec.submit));
    let headline = match job.state {
        JobState::Finished(Outcome::Completed) => {
            format!("{name} completed at {}.", scene.clock(job.ended_at))
        }
        JobState::Finished(Outcome::TimeLimit) => {
            format!("{name} timed out at {}.", scene.clock(job.ended_at))
        }
        JobState::Finished(_) => format!("{name} failed at {}.", scene.clock(job.ended_at)),
        _ => format!("{name} is running on {}.", nodes_of(scene, job)),
    };
    let detail = match wait.as_micros() {
        _ if job.attempt > 1 => format!("It restarted at {}.", scene.clock(job.started_at)),
        ..1_000_000 => "It started right away.".to_owned(),
        _ => format!("It waited {}.", long_span(wait)),
    };
    Sentence::new(headline, detail)
}

fn nodes_of(scene: &Scene<'_>, job: &JobRecord) -> String {
    let names: Vec<String> = job.placement.nodes().map(|node| scene.node_name(node)).collect();
    if names.len() > 4 {
        counted(names.len() as u64, "node")
    } else {
        switchyard_actions::words::listed(&names)
    }
}
