//! The job that a visitor adds with one click: its choices, its commands, and trials of what a change would do.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobSpec, SimDuration};
use switchyard_scheduler::{PassingBy, Reason};
use switchyard_sim::{Command, JobRecord, JobState, ListedJob, Order, World};

use crate::intent_error::IntentError;
use crate::words::counted;

/// How long the job really runs. The shortest limit is below this, so that it can time out.
pub const RUNTIME: SimDuration = SimDuration::from_secs(8 * 60);
/// The time limits to choose from, in minutes.
pub const LIMITS: [u32; 13] = [5, 10, 15, 20, 25, 30, 40, 50, 60, 90, 120, 180, 240];
/// Enough time for a healthy control plane to commit a request and schedule it.
pub const REACTION: SimDuration = SimDuration::from_secs(2);
/// Enough time for Slurm's next backfill cycle, with the default `bf_interval`.
const BACKFILL_CYCLE: SimDuration = SimDuration::from_secs(35);
/// On a larger cluster, trying many jobs would take too much of a frame.
pub const MOST_NODES_TRIED: usize = 256;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobIntent {
    Add,
    /// Adds the visitor's job to this team's queue.
    AddFor(Arc<str>),
    /// Cancels the job and submits another, since not every scheduler can resize a job.
    Resize(JobSize),
    /// Sets the job's time limit, in minutes.
    SetLimit(u32),
    Cancel,
    /// Follows the job again after the visitor has looked at something else.
    Follow,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobSize {
    /// A part of one node.
    Gpus(u32),
    Nodes(u32),
}

impl JobSize {
    /// The sizes that this cluster can run, in ascending order.
    pub fn all(world: &World) -> Vec<JobSize> {
        let parts = [1, 2, 4].into_iter().filter(|gpus| *gpus < gpus_per_node(world)).map(JobSize::Gpus);
        let nodes = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32]
            .into_iter()
            .filter(|nodes| *nodes as usize <= world.agents().len());
        parts.chain(nodes.map(JobSize::Nodes)).collect()
    }

    pub fn of(world: &World, job: &JobSpec) -> JobSize {
        match job.shape.total().gpus {
            gpus if gpus < gpus_per_node(world) => JobSize::Gpus(gpus),
            _ => JobSize::Nodes(job.shape.parts().0),
        }
    }

    pub fn words(self) -> String {
        match self {
            JobSize::Gpus(gpus) => counted(gpus.into(), "GPU"),
            JobSize::Nodes(nodes) => counted(nodes.into(), "node"),
        }
    }
}

fn gpus_per_node(world: &World) -> u32 {
    world.fleet().nodes().iter().map(|node| node.capacity.gpus).min().unwrap_or(0)
}

pub const fn minutes(count: u32) -> SimDuration {
    SimDuration::from_secs(count as u64 * 60)
}

/// The visitor's job, once the control plane has accepted it.
pub fn record(world: &World) -> Option<&JobRecord> {
    world.cluster_state().job(world.your_job()?)
}

/// The visitor's job, if it hasn't ended and their last action was to add or change it.
pub fn just_added(world: &World) -> Option<&JobRecord> {
    record(world).filter(|job| is_last_action(world) && !matches!(job.state, JobState::Finished(_)))
}

pub fn is_last_action(world: &World) -> bool {
    match world.interventions().last().map(|last| &last.command) {
        Some(Command::SubmitJob(job)) => job.yours,
        Some(Command::Order(Order::SetLimit { job, .. })) => world.your_job() == Some(*job),
        _ => false,
    }
}

/// The reason that the last scheduling pass gave for leaving the visitor's job pending.
pub fn reason(world: &World) -> Option<&Reason> {
    Some(&world.plan()?.waiting.iter().find(|waiting| Some(waiting.job) == world.your_job())?.reason)
}

impl JobIntent {
    pub(crate) fn commands(&self, world: &World) -> Result<Vec<Command>, IntentError> {
        let job = || {
            let active = record(world).filter(|job| !matches!(job.state, JobState::Finished(_)));
            active.map(|job| &job.spec).ok_or(IntentError::NoJobOfYours)
        };
        Ok(match self {
            JobIntent::Add => vec![first_job(world, "")],
            JobIntent::AddFor(team) => vec![first_job(world, team)],
            JobIntent::Resize(size) => {
                let (old, new) = (job()?, request(*size, job()?.limit, &job()?.account));
                // A size that is refused must not cost the visitor their job.
                world.check_submit(&new)?;
                vec![Command::Order(Order::Cancel(old.id)), Command::SubmitJob(new)]
            }
            JobIntent::SetLimit(limit) => {
                vec![Command::Order(Order::SetLimit { job: job()?.id, limit: minutes(*limit) })]
            }
            JobIntent::Follow => job().map(|_| Vec::new())?,
            JobIntent::Cancel => vec![Command::Order(Order::Cancel(job()?.id))],
        })
    }

    /// Tries the change on a copy of the world, and returns the job if that starts it at once.
    pub fn would_start(&self, world: &World) -> Option<JobRecord> {
        started_by(world, self.commands(world).ok()?)
    }
}

fn request(size: JobSize, limit: SimDuration, team: &str) -> Box<ListedJob> {
    let mut job = Box::<ListedJob>::default();
    (job.nodes, job.gpus) = match size {
        JobSize::Gpus(gpus) => (1, Some(gpus)),
        JobSize::Nodes(nodes) => (nodes, None),
    };
    (job.runs, job.limit, job.account, job.yours) = (RUNTIME, limit, team.into(), true);
    job
}

/// The command that first submits the visitor's job. Prefers a job that waits only because of its time limit, and
/// then one that would start if it were a step smaller.
fn first_job(world: &World, team: &str) -> Command {
    let submit = |size, limit| Command::SubmitJob(request(size, minutes(limit), team));
    let starts = |size, limit| started_by(world, vec![submit(size, limit)]).is_some();
    let sizes = JobSize::all(world);
    let fitting = match world.agents().len() {
        ..=MOST_NODES_TRIED => sizes.partition_point(|size| starts(*size, 10)),
        _ => 0,
    };
    let Some(&largest) = sizes[..fitting].last() else {
        // Nothing fits now. Gaps for half a node open often, and few of them last two hours.
        return submit(
            sizes.into_iter().rfind(|size| matches!(size, JobSize::Gpus(_))).unwrap_or(JobSize::Nodes(1)),
            120,
        );
    };
    match [60, 120, 240].into_iter().find(|limit| !starts(largest, *limit)) {
        Some(limit) => submit(largest, limit),
        None => submit(sizes.get(fitting).copied().unwrap_or(largest), 60),
    }
}

fn started_by(world: &World, commands: Vec<Command>) -> Option<JobRecord> {
    let mut trial = world.clone();
    trial.stop_checking();
    commands.into_iter().try_for_each(|command| trial.apply(command)).ok()?;
    trial.run_until(world.now() + REACTION, u64::MAX);
    if let Some(Reason::BehindHead { passing: PassingBy::Cycle, .. } | Reason::NotReached { .. }) =
        reason(&trial)
    {
        trial.run_until(world.now() + BACKFILL_CYCLE, u64::MAX);
    }
    record(&trial).filter(|job| job.state == JobState::Running).cloned()
}
