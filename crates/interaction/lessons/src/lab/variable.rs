//! The variables that a lab's conditions and texts can read from a run.

mod control;
mod queues;
mod services;
mod training;

use std::collections::BTreeSet;

use serde::Deserialize;
use switchyard_actions::commands::describe_command;
use switchyard_actions::mark::Mark;
use switchyard_actions::requests::priority_of;
use switchyard_actions::words::{grouped, minute};
use switchyard_engine::metric::live;
use switchyard_fabric::Hardware;
use switchyard_format::{measured, to_the_millisecond};
use switchyard_model::{CollectTree, JobId, Outcome, ReplicaId, SimDuration, SimTime};
use switchyard_raft::Payload;
use switchyard_sim::{
    Agent, Command, Entry, Event, Invariant, JobRecord, JobState, Op, Replica, Request, World,
};

pub use self::control::votes;
use super::fragmentation::{Fragmentation, free_gpus};

/// What variables are read from.
#[derive(Clone, Copy, Debug)]
pub(super) struct Facts<'a> {
    pub world: &'a World,
    /// How often the step was entered.
    pub visits: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Count,
    /// Microseconds.
    Duration,
    /// Microseconds, shown to the millisecond.
    Step,
    /// Microseconds since the start.
    Moment,
    /// A replica's number.
    Replica,
}

/// What follows a variable's name.
#[derive(Clone, Copy, Debug)]
enum Argument {
    None,
    Job,
    /// An optional account. The default is all accounts.
    Account,
    /// An optional invariant. The default is all invariants.
    Invariant,
    /// An optional command. The default is all commands.
    Command,
    /// A number of nodes.
    Nodes,
    /// The name of a hardware preset.
    Preset,
    PresetAndJob,
    /// One of the failures of What really breaks.
    Failure,
}

type Read = fn(Facts<'_>, &str) -> Option<u64>;

#[rustfmt::skip]
static VARIABLES: [(&str, Argument, Unit, Read); 44] = [
    ("time", Argument::None, Unit::Moment, |f, _| Some(f.world.now().as_micros())),
    ("since_act", Argument::None, Unit::Duration, |f, _| Some(f.world.now().since(f.world.interventions().last()?.at).as_micros())),
    ("visits", Argument::None, Unit::Count, |f, _| Some(f.visits)),
    ("waiting", Argument::None, Unit::Count, |f, _| Some(f.world.counts().pending.into())),
    ("running", Argument::None, Unit::Count, |f, _| distinct(f.world.agents().iter().flat_map(Agent::running).map(|part| part.job.0))),
    ("starting", Argument::None, Unit::Count, |f, _| count(records(f).filter(|job| is_starting(f, job)))),
    ("finished", Argument::None, Unit::Count, |f, _| Some(f.world.ledger().jobs.ended())),
    ("backfilled", Argument::None, Unit::Count, |f, _| count(records(f).filter(|job| job.backfilled))),
    ("cut_short", Argument::None, Unit::Count, cut_short),
    ("idle_nodes", Argument::None, Unit::Count, |f, _| count(f.world.agents().iter().filter(|node| node.is_up() && node.running().next().is_none()))),
    ("mean_wait", Argument::Account, Unit::Duration, mean_wait),
    ("mean_wait_secs", Argument::Account, Unit::Count, |f, account| Some(mean_wait(f, account)? / 1_000_000)),
    ("priority", Argument::Account, Unit::Count, top_priority),
    ("outranked_by", Argument::Job, Unit::Count, outranked_by),
    ("start", Argument::Job, Unit::Moment, |f, job| started(record(f, job)?).map(SimTime::as_micros)),
    ("wait", Argument::Job, Unit::Duration, |f, job| Some(live::time_to_start(f.world, record(f, job)?).as_micros())),
    ("limit", Argument::Job, Unit::Duration, |f, job| Some(record(f, job)?.spec.limit.as_micros())),
    ("queued", Argument::Job, Unit::Count, |f, job| count(record(f, job).filter(|job| job.state == JobState::Pending))),
    ("completed", Argument::Job, Unit::Count, |f, job| count(record(f, job).filter(|job| job.state == JobState::Finished(Outcome::Completed)))),
    ("copies", Argument::Job, Unit::Count, copies),
    ("disks", Argument::Job, Unit::Count, |f, job| count(f.world.replicas().iter().filter(|replica| is_on_disk(replica, job)))),
    ("unanswered", Argument::None, Unit::Count, |f, _| Some(f.world.login().unanswered() as u64)),
    ("refused", Argument::None, Unit::Count, |f, _| Some(f.world.login().refused().into())),
    ("records_waiting", Argument::None, Unit::Count, |f, _| Some(f.world.accounting_queue() as u64)),
    ("leader", Argument::None, Unit::Replica, |f, _| Some(f.world.leader()?.0.id().0.into())),
    ("term", Argument::None, Unit::Count, |f, _| Some(f.world.leader()?.1)),
    ("leaders", Argument::None, Unit::Count, |f, _| count(f.world.replicas().iter().filter_map(Replica::controller))),
    ("elections", Argument::None, Unit::Count, |f, _| count(f.world.landmarks().iter().filter(|one| matches!(one.event, Event::LeaderElected { .. })))),
    ("replicas_off", Argument::None, Unit::Count, |f, _| count(f.world.voters().filter(|replica| !replica.is_up()))),
    ("disks_destroyed", Argument::None, Unit::Count, |f, _| count(f.world.replicas().iter().filter(|replica| replica.disk().was_destroyed()))),
    ("violations", Argument::Invariant, Unit::Count, |f, word| count(f.world.violations().iter().filter(|one| word.is_empty() || one.invariant.word() == word))),
    ("faults", Argument::None, Unit::Count, faults),
    ("acts", Argument::Command, Unit::Count, |f, word| count(f.world.interventions().iter().filter(|act| begins_with(&act.command, word)))),
    ("stranded", Argument::None, Unit::Count, |f, _| Some(f.world.stranded().units.into())),
    ("stranded_hours", Argument::None, Unit::Count, |f, _| Some(f.world.ledger().stranded.as_hours_f64().round() as u64)),
    ("free", Argument::None, Unit::Count, |f, _| Some(free_gpus(f.world).map(|(free, _)| u64::from(free)).sum())),
    ("fragmentation_a", Argument::None, Unit::Count, |f, _| Some(Fragmentation::PendingPod.percent(f.world))),
    ("fragmentation_b", Argument::None, Unit::Count, |f, _| Some(Fragmentation::LargestPod.percent(f.world))),
    ("fragmentation_c", Argument::None, Unit::Count, |f, _| Some(Fragmentation::PartlyUsed.percent(f.world))),
    ("failed", Argument::None, Unit::Count, |f, _| Some(f.world.ledger().jobs.failed)),
    ("wasted_hours", Argument::None, Unit::Count, |f, _| Some((f.world.operations().tally().wasted + 1_800) / 3_600)),
    ("drained_nodes", Argument::None, Unit::Count, |f, _| count(f.world.cluster_state().nodes().iter().filter(|node| node.drained))),
    ("healthy_hurt", Argument::None, Unit::Count, |f, _| count(f.world.operations().tally().healthy_jobs_hurt.iter())),
    ("backfill", Argument::None, Unit::Count, |f, _| Some(f.world.setting().backfill.into())),
];

/// A variable with its argument: `waiting`, `start 3`, `mean_wait vision`.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline, with = "String", extend("examples" = ["mean_wait"])))]
#[serde(try_from = "String")]
pub struct Variable {
    pub unit: Unit,
    name: Name,
    read: Read,
    pub(super) argument: String,
}

/// An alias, so that serde doesn't try to borrow the name from the file.
type Name = &'static str;

impl PartialEq for Variable {
    fn eq(&self, other: &Variable) -> bool {
        (self.name, &self.argument) == (other.name, &other.argument)
    }
}

impl TryFrom<String> for Variable {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        Variable::parse(&text)
    }
}

fn rows() -> impl Iterator<Item = &'static (&'static str, Argument, Unit, Read)> {
    VARIABLES
        .iter()
        .chain(&training::VARIABLES)
        .chain(&queues::VARIABLES)
        .chain(&control::VARIABLES)
        .chain(&services::VARIABLES)
}

impl Variable {
    /// # Errors
    /// When there is no such variable, or its argument doesn't fit.
    pub fn parse(text: &str) -> Result<Self, String> {
        let (name, argument) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let Some(&(name, takes, unit, read)) = rows().find(|row| row.0 == name) else {
            return Err(format!("unknown metric \"{name}\"; choose one of {}", Self::names().join(", ")));
        };
        let argument = argument.trim().to_owned();
        let (preset, job) = argument.split_once(' ').unwrap_or((&argument, ""));
        match takes {
            Argument::None if !argument.is_empty() => {
                Err(format!("{name} takes no argument; remove \"{argument}\""))
            }
            Argument::Job if job_id(&argument).is_none() => {
                Err(format!("{name} needs a job ID, as in \"{name} 3\""))
            }
            Argument::Nodes if !argument.parse::<u32>().is_ok_and(|nodes| nodes > 0) => {
                Err(format!("{name} needs a number of nodes, as in \"{name} 128\""))
            }
            Argument::Preset if Hardware::preset(&argument).is_none() => {
                Err(format!("{name} needs a hardware preset; choose one of {}", Hardware::PRESETS.join(", ")))
            }
            Argument::PresetAndJob if Hardware::preset(preset).is_none() || job_id(job.trim()).is_none() => {
                Err(format!("{name} needs a hardware preset and a job ID, as in \"{name} pcie 3\""))
            }
            Argument::Failure if control::failure(&argument).is_none() => {
                Err(format!("{name} needs a failure; choose storage, state_directory, key or metrics"))
            }
            Argument::Invariant if !argument.is_empty() => match argument.parse::<Invariant>() {
                Ok(_) => Ok(Variable { unit, name, read, argument }),
                Err(error) => Err(error.to_string()),
            },
            _ => Ok(Variable { unit, name, read, argument }),
        }
    }

    pub fn names() -> Vec<&'static str> {
        rows().map(|row| row.0).collect()
    }

    /// The current value, or `None` if it is undefined, such as a pending job's start time or the term
    /// without a leader.
    pub(super) fn value(&self, facts: Facts<'_>) -> Option<u64> {
        (self.read)(facts, &self.argument)
    }
}

impl Unit {
    /// Formats a value, rounded for readability.
    pub fn words(self, value: u64) -> String {
        match self {
            Unit::Count => grouped(value),
            Unit::Step => to_the_millisecond(SimDuration::from_micros(value)),
            Unit::Replica => ReplicaId(value as u32).letter().to_string(),
            Unit::Moment => minute(SimTime::from_micros(value), SimTime::ZERO),
            Unit::Duration => measured(SimDuration::from_micros(value)),
        }
    }
}

/// Whether a command, in scenario file syntax, starts with `words`, such as `crash_replica` or
/// `order set_limit job 7`.
pub(super) fn begins_with(command: &Command, words: &str) -> bool {
    let json = serde_json::to_string(command).unwrap_or_default();
    let mut spelt = json.split(|c| "{}[]\":, ".contains(c)).filter(|word| !word.is_empty());
    words.split_whitespace().all(|word| spelt.next() == Some(word))
}

fn count(items: impl IntoIterator) -> Option<u64> {
    u64::try_from(items.into_iter().count()).ok()
}

fn distinct(numbers: impl Iterator<Item = u64>) -> Option<u64> {
    count(numbers.collect_tree::<BTreeSet<_>>())
}

fn job_id(number: &str) -> Option<JobId> {
    number.parse().ok().map(JobId)
}

fn records(facts: Facts<'_>) -> impl Iterator<Item = &JobRecord> {
    facts.world.cluster_state().jobs().values()
}

fn record<'a>(facts: Facts<'a>, job: &str) -> Option<&'a JobRecord> {
    facts.world.cluster_state().job(job_id(job)?)
}

fn cut_short(facts: Facts<'_>, _: &str) -> Option<u64> {
    let jobs = facts.world.ledger().jobs;
    Some(jobs.canceled + jobs.timed_out)
}

/// Whether the job counts as running while some of its nodes don't run it.
fn is_starting(facts: Facts<'_>, job: &JobRecord) -> bool {
    let parts = facts.world.agents().iter().flat_map(Agent::running);
    job.state == JobState::Running
        && parts.filter(|part| part.job == job.spec.id).count() < job.incarnations.len()
}

fn started(job: &JobRecord) -> Option<SimTime> {
    (job.attempt > 0 && job.state != JobState::Pending).then_some(job.started_at)
}

fn mean_wait(facts: Facts<'_>, account: &str) -> Option<u64> {
    live::mean_time_to_start(facts.world, account).map(SimDuration::as_micros)
}

fn top_priority(facts: Facts<'_>, account: &str) -> Option<u64> {
    let is_wanted = |job: &JobId| {
        account.is_empty()
            || facts.world.cluster_state().job(*job).is_some_and(|job| *job.spec.account == *account)
    };
    let first = facts.world.pending_queue().iter().find(is_wanted)?;
    priority_of(facts.world, first)?.try_into().ok()
}

/// Undefined while a job is being started, because it is still in the queue but has no priority anymore.
fn outranked_by(Facts { world, .. }: Facts<'_>, job: &str) -> Option<u64> {
    let own = priority_of(world, job_id(job)?)?;
    world.pending_queue().iter().map(|other| Some(u64::from(priority_of(world, other)? > own))).sum()
}

/// The number of a job's attempts that are really running on nodes, regardless of what the control plane
/// believes.
fn copies(facts: Facts<'_>, job: &str) -> Option<u64> {
    let job = job_id(job)?;
    let parts = facts.world.agents().iter().flat_map(Agent::running);
    distinct(parts.filter(|part| part.job == job).map(|part| part.attempt.into()))
}

/// Whether the job's submission is in the durable part of the replica's log.
pub(super) fn is_on_disk(replica: &Replica, job: &str) -> bool {
    let submits = |entry: &switchyard_raft::Entry| {
        let Payload::Command(data) = &entry.payload else { return false };
        matches!(Entry::decode(data), Some(Entry::Request(Request { op: Op::Submit(spec), .. })) if Some(spec.id) == job_id(job))
    };
    let Some(raft) = replica.raft() else { return replica.disk().entries().iter().rev().any(submits) };
    let written = raft.log().first_index()..=replica.disk().durable_index();
    written.rev().filter_map(|index| raft.log().entry(index)).any(submits)
}

fn faults(Facts { world, .. }: Facts<'_>, _: &str) -> Option<u64> {
    let marks = world
        .interventions()
        .iter()
        .map(|act| describe_command(world.fleet(), world.names(), &act.command).mark);
    count(marks.filter(|mark| matches!(mark, Mark::Cross | Mark::Cut | Mark::MemoryError | Mark::OffBus)))
}
