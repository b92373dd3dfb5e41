//! The event log, as plain sentences.

pub mod decisions;
pub mod evictions;
mod gpus;
mod lines;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};
use switchyard_model::{GpuFault, JobId, Names, NodeId, Outcome, ReplicaId, SimTime};
use switchyard_scheduler::EvictionLoop;
use switchyard_sim::operations::Finding;
use switchyard_sim::{
    Cause, Command, Event, Evidence, Invariant, Order, OvertakenJob, Preempted, Preemptor, World,
};

use self::evictions::evicted;
use self::gpus::gpus_changed;
use crate::commands::{describe_command, describe_order, done_by};
use crate::entry::finished;
use crate::inference::is_scaled_down;
use crate::mark::Mark;
use crate::policy::policy_title;
use crate::thing::Thing;
use crate::words::{capitalised, clock, counted, counted_are, node_name, term_name};

pub use self::lines::{EventLine, EventsView};

/// Which events are shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EventFilter {
    /// Leaves out jobs that arrive, start and end, unless a fault or a preemption ended them.
    #[default]
    Notable,
    All,
    /// Interventions and node state changes.
    Faults,
    /// Elections.
    Raft,
    /// Job state changes.
    Jobs,
}

impl EventFilter {
    pub const ALL: [EventFilter; 5] = [Self::Notable, Self::All, Self::Faults, Self::Raft, Self::Jobs];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Notable => "Notable",
            Self::All => "All",
            Self::Faults => "Faults",
            Self::Raft => "Elections",
            Self::Jobs => "Jobs",
        }
    }

    fn shows(self, world: &World, at: SimTime, event: &Event) -> bool {
        match self {
            Self::Notable => match event {
                // No node is marked down before its first lease ends, so until then the cluster is just starting.
                Event::NodeUp(_) => at > SimTime::ZERO + world.timing().lease(),
                Event::JobFinished { outcome, .. } => {
                    *outcome == Outcome::NodeFail || *outcome == Outcome::Preempted
                }
                _ => !matches!(mark(world, event), Mark::Job | Mark::Backfilled | Mark::HalfStarted),
            },
            Self::All => true,
            Self::Raft => matches!(
                event,
                Event::LeaderElected { .. } | Event::LeaderStoodDown { .. } | Event::Regrouped { .. }
            ),
            Self::Jobs => matches!(
                event,
                Event::JobAccepted(_)
                    | Event::JobPlaced { .. }
                    | Event::JobFinished { .. }
                    | Event::JobPreempted { .. }
                    | Event::PodsBound { .. }
                    | Event::JobAdmitted(_)
                    | Event::AdmissionRevoked { .. }
                    | Event::EvictionLoop(_)
                    | Event::JobRequeued { .. }
                    | Event::SubmissionRefused(_)
            ),
            Self::Faults => matches!(
                event,
                Event::Intervened(_)
                    | Event::Answered { .. }
                    | Event::DiskFailed { .. }
                    | Event::TornTailCut { .. }
                    | Event::DiskDistrusted { .. }
                    | Event::NodeFencedItself { .. }
                    | Event::NodeUp(_)
                    | Event::NodeSuspect(_)
                    | Event::NodeDown(_)
                    | Event::NodeFailed { .. }
                    | Event::NodeRepaired(_)
                    | Event::GpusChanged { .. }
                    | Event::BackfillSet(_)
                    | Event::PolicySet(_)
                    | Event::QueuesSet
                    | Event::ReclaimSet(_)
                    | Event::AccountingSilent
                    | Event::AccountingCaughtUp { .. }
                    | Event::SubmissionRefused(_)
                    | Event::Found(_)
                    | Event::JobRequeued { .. }
            ),
        }
    }
}

pub fn mark(world: &World, event: &Event) -> Mark {
    match event {
        Event::Intervened(command) => describe_command(world.fleet(), world.names(), command).mark,
        Event::Ordered(Order::Cancel(job)) if is_scaled_down(world, *job) => Mark::Job,
        Event::LeaderElected { .. } => Mark::Crown,
        Event::LeaderStoodDown { .. } => Mark::Election,
        Event::JobAccepted(_) | Event::JobAdmitted(_) | Event::JobFinished { .. } => Mark::Job,
        Event::JobPlaced { backfilled: true, .. } => Mark::Backfilled,
        Event::JobPlaced { .. } => Mark::Job,
        Event::PodsBound { .. } => Mark::HalfStarted,
        Event::JobRequeued { .. } | Event::JobPreempted { .. } | Event::AdmissionRevoked { .. } => {
            Mark::Requeued
        }
        Event::NodeFencedItself { .. } => Mark::Fence,
        Event::NodeUp(_) => Mark::Check,
        Event::NodeSuspect(_) | Event::Found(_) | Event::EvictionLoop(_) => Mark::Suspect,
        Event::GpusChanged { broke, .. } => {
            broke.iter().next().map_or(Mark::Mended, |(_, fault)| Mark::of_fault(fault))
        }
        Event::NodeDown(_)
        | Event::NodeFailed { .. }
        | Event::DiskFailed { .. }
        | Event::DiskDistrusted { .. }
        | Event::AccountingSilent
        | Event::SubmissionRefused(_) => Mark::Cross,
        Event::TornTailCut { .. } | Event::AccountingCaughtUp { .. } | Event::NodeRepaired(_) => Mark::Mended,
        Event::BackfillSet(_)
        | Event::PolicySet(_)
        | Event::QueuesSet
        | Event::ReclaimSet(_)
        | Event::Ordered(_) => Mark::Switch,
        Event::Answered { .. } => Mark::Check,
        Event::Regrouped { .. } => Mark::Election,
    }
}

/// The tooltip of an event's icon on a time axis. It doesn't say who acted, which the world doesn't know.
pub fn axis_words(world: &World, event: &Event) -> String {
    match event {
        Event::Intervened(command) => {
            capitalised(&describe_command(world.fleet(), world.names(), command).predicate)
        }
        _ => sentence(world, event),
    }
}

/// An event's icon on a time axis, if any. A setting change is marked when it takes effect.
pub fn axis_mark(world: &World, event: &Event) -> Option<Mark> {
    match event {
        Event::Intervened(
            Command::SetBackfill(_)
            | Command::SetPolicy(_)
            | Command::SetScript(_)
            | Command::SetQueues(_)
            | Command::SetReclaim(_),
        ) => None,
        Event::Intervened(_)
        | Event::BackfillSet(_)
        | Event::PolicySet(_)
        | Event::QueuesSet
        | Event::ReclaimSet(_) => Some(mark(world, event)),
        Event::LeaderElected { .. } => Some(Mark::Election),
        _ => None,
    }
}

/// The object that an event refers to.
pub fn about(world: &World, event: &Event) -> Option<Thing> {
    match event {
        Event::Intervened(command) => describe_command(world.fleet(), world.names(), command).target,
        Event::Ordered(order) => Some(describe_order(world.fleet(), world.names(), *order).target),
        Event::BackfillSet(_)
        | Event::PolicySet(_)
        | Event::QueuesSet
        | Event::ReclaimSet(_)
        | Event::Regrouped { .. } => None,
        Event::EvictionLoop(jobs) => jobs.first().copied().map(Thing::Job),
        Event::LeaderElected { replica, .. }
        | Event::LeaderStoodDown { replica, .. }
        | Event::Answered { replica, .. }
        | Event::DiskFailed { replica, .. }
        | Event::TornTailCut { replica, .. }
        | Event::DiskDistrusted { replica, .. } => Some(Thing::Replica(*replica)),
        Event::JobAccepted(job)
        | Event::JobPlaced { job, .. }
        | Event::JobFinished { job, .. }
        | Event::JobPreempted { job, .. }
        | Event::PodsBound { job, .. }
        | Event::JobAdmitted(job)
        | Event::AdmissionRevoked { job, .. }
        | Event::JobRequeued { job, .. } => Some(Thing::Job(*job)),
        Event::AccountingSilent | Event::AccountingCaughtUp { .. } => Some(Thing::Accounting),
        Event::SubmissionRefused(_) => (!world.has_hidden_faults()).then_some(Thing::Storage),
        Event::Found(Finding::Waste { job, .. }) => Some(Thing::Job(*job)),
        Event::Found(
            Finding::UnfitGpu { node, .. }
            | Finding::PortErrors { node, .. }
            | Finding::HealthCheckFailed { node },
        ) => Some(Thing::Node(*node)),
        Event::NodeFencedItself { node, .. }
        | Event::GpusChanged { node, .. }
        | Event::NodeFailed { node, .. }
        | Event::NodeRepaired(node)
        | Event::NodeUp(node)
        | Event::NodeSuspect(node)
        | Event::NodeDown(node) => Some(Thing::Node(*node)),
    }
}

/// An event as a sentence.
pub fn sentence(world: &World, event: &Event) -> String {
    match *event {
        Event::Ordered(Order::Cancel(job)) if is_scaled_down(world, job) => {
            format!("The autoscaler no longer needs {}.", world.names().job_phrase(job))
        }
        _ => sentence_about_jobs(world, event),
    }
}

fn sentence_about_jobs(world: &World, event: &Event) -> String {
    let fleet = world.fleet();
    match event {
        Event::Intervened(command) => done_by("You", world, command),
        Event::LeaderElected { replica, term } => {
            format!("Replica {} was elected leader for {}.", replica.letter(), term_name(*term))
        }
        Event::LeaderStoodDown { replica, term } => {
            let why = decisions::step_down(world, *term).map(decisions::reason).unwrap_or_default();
            format!("Replica {} stepped down as leader of term {term}. {why}", replica.letter())
                .trim_end()
                .to_owned()
        }
        Event::Regrouped { voters, learners } => {
            let names = |replicas: &[ReplicaId]| {
                let letters: Vec<String> = replicas.iter().map(|id| id.letter().to_string()).collect();
                letters.join(", ")
            };
            let catching_up = match learners.as_slice() {
                [] => String::new(),
                some => format!(" (still catching up: {})", names(some)),
            };
            format!("The voting replicas are now {}{catching_up}.", names(voters))
        }
        Event::Answered { replica, accepted, newest } => {
            let last = newest
                .map_or(String::new(), |job| format!(", most recently {}", world.names().job_phrase(job)));
            let jobs = counted((*accepted).into(), "job");
            format!("Replica {} reported that the cluster has accepted {jobs}{last}.", replica.letter())
        }
        Event::DiskFailed { replica, error } => format!("Replica {} {error} and stopped.", replica.letter()),
        Event::TornTailCut { replica, .. } => {
            format!(
                "Replica {} discarded a torn write from its log. The write had never been acknowledged.",
                replica.letter()
            )
        }
        Event::DiskDistrusted { replica, damage } => {
            format!("Replica {} {damage}. It stays down.", replica.letter())
        }
        Event::JobAccepted(job) => format!("{} was accepted.", world.names().job_title(*job)),
        Event::JobPlaced { job, attempt, backfilled } => {
            let again = if *attempt > 1 { format!(" (attempt {attempt})") } else { String::new() };
            let how = match world.passed(*job, *attempt) {
                Some(OvertakenJob { job, due }) => {
                    format!(
                        "was backfilled ahead of {}, whose reservation is for {}",
                        world.names().job_phrase(*job),
                        clock(*due)
                    )
                }
                None if *backfilled => "was backfilled".to_owned(),
                None => "started".to_owned(),
            };
            format!("{} {how}{again}.", world.names().job_title(*job))
        }
        Event::JobFinished { job, outcome } => finished(world, *job, *outcome),
        Event::JobRequeued { job, cause: Cause::Lost { node, evidence }, .. } => {
            let why = lost_because(world, &node_name(fleet, *node), *evidence);
            format!("{} was requeued because {why}.", world.names().job_title(*job))
        }
        Event::JobRequeued { job, cause: Cause::Ordered, .. } => {
            format!("{} was requeued on request.", world.names().job_title(*job))
        }
        Event::JobRequeued { job, cause: Cause::Preempted, .. } => {
            format!("{} was preempted and requeued.", world.names().job_title(*job))
        }
        Event::JobPreempted { job, attempt, terms } => {
            match terms.by.zip(world.eviction_cause(*job, *attempt)) {
                Some((by, cause)) => evicted(world, *job, by, cause),
                None => preempted(world.names(), *job, terms),
            }
        }
        Event::JobAdmitted(job) => {
            format!("{} was admitted and now holds quota.", world.names().job_title(*job))
        }
        Event::AdmissionRevoked { job, eviction } => evicted(world, *job, eviction.by, eviction.cause),
        Event::EvictionLoop(jobs) => EvictionLoop::sentence_with(jobs, world.names()),
        Event::QueuesSet => "The queues have changed.".to_owned(),
        Event::ReclaimSet(on) => format!("Reclaim is now {}.", if *on { "on" } else { "off" }),
        Event::PodsBound { job, pods } => {
            format!(
                "{} is partially scheduled: {} bound and waiting for the rest.",
                world.names().job_title(*job),
                counted_are((*pods).into(), "pod")
            )
        }
        Event::Ordered(order) => describe_order(fleet, world.names(), *order).committed,
        Event::NodeFencedItself { node, stopped } => format!(
            "Node {} lost its lease and fenced itself, stopping {}.{}",
            node_name(fleet, *node),
            counted((*stopped).into(), "job"),
            if world.services().is_some() { " Any model replicas on it keep serving." } else { "" }
        ),
        Event::NodeUp(node) => format!("Node {} is up and accepting jobs.", node_name(fleet, *node)),
        Event::NodeSuspect(node) => {
            let name = node_name(fleet, *node);
            format!(
                "Node {name} is not responding. Its jobs may still be running, so they are not requeued yet."
            )
        }
        Event::NodeDown(node) if began_down(world, *node) => {
            format!("Node {} is down.", node_name(fleet, *node))
        }
        Event::NodeDown(node) if !lease_rules_were_kept(world) => {
            format!("The leader marked node {} down.", node_name(fleet, *node))
        }
        Event::NodeDown(node) => {
            format!("Node {} was marked down because its lease expired.", node_name(fleet, *node))
        }
        Event::GpusChanged { node, broke, mended } => gpus_changed(world, *node, *broke, *mended),
        Event::NodeFailed { node, cause } => {
            format!("Node {} failed: {}.", node_name(fleet, *node), cause.label())
        }
        Event::NodeRepaired(node) => format!("Node {} was repaired.", node_name(fleet, *node)),
        Event::AccountingSilent => {
            "Accounting is not responding. The controller queues its records and keeps scheduling.".to_owned()
        }
        Event::AccountingCaughtUp { records } => {
            format!(
                "Accounting is responding again and has caught up on {}.",
                counted((*records).into(), "record")
            )
        }
        Event::SubmissionRefused(job) => {
            let user = world.job(*job).map(|job| job.spec.user.trim()).filter(|user| !user.is_empty());
            let whose = user.map_or(String::new(), |user| format!(" from {user}"));
            format!(
                "A job{whose} was rejected: I/O error writing script/environment to file. It was not given a job ID."
            )
        }
        Event::Found(finding) => crate::daemons::sentence(world, finding),
        Event::BackfillSet(true) => "Backfill is now on.".to_owned(),
        Event::PolicySet(name) if name.trim().is_empty() => "The scheduling policy has changed.".to_owned(),
        Event::PolicySet(name) => format!("The scheduling policy is now {}.", policy_title(name)),
        Event::BackfillSet(false) => "Backfill is now off, so jobs start strictly in order.".to_owned(),
    }
}

fn preempted(names: &Names, job: JobId, terms: &Preempted) -> String {
    if terms.is_suspension() {
        return format!("{} is being suspended by the scheduler. It keeps its work.", names.job_title(job));
    }
    let other = match terms.preemptor(job) {
        Preemptor::Scheduler => "your scheduler".to_owned(),
        Preemptor::Job(by) => names.job_phrase(by),
        _ => "another job".to_owned(),
    };
    let when =
        if terms.until > terms.at { format!("by {}", clock(terms.until)) } else { "immediately".to_owned() };
    let then = if terms.requeue_delay.is_some() { "will be requeued" } else { "will not run again" };
    format!("{} is being preempted by {other}. It must stop {when} and {then}.", names.job_title(job))
}

fn began_down(world: &World, node: NodeId) -> bool {
    let mut unavailable = world.environment().initial.iter().flat_map(|initial| &initial.unavailable);
    unavailable.any(|out| out.node == node && out.down)
}

/// Whether a node that the leader declares down is guaranteed to have stopped its jobs. A restored rule still
/// counts as broken, because earlier events remain visible.
pub(crate) fn lease_rules_were_kept(world: &World) -> bool {
    let mended = world.interventions().iter().filter_map(|done| match done.command {
        Command::MendRule(rule) => Some(rule),
        _ => None,
    });
    let mut broken = world.broken_rules().chain(mended);
    !broken.any(|rule| matches!(rule.caught_by(), Invariant::RunsOnce | Invariant::LeaseDisjoint))
}

/// Describes the evidence that a node was lost.
pub(crate) fn lost_because(world: &World, node: &str, evidence: Evidence) -> String {
    match evidence {
        Evidence::Report => format!("{node} reported that the job is not running there"),
        Evidence::Silence { since } => format!("{node} has not responded since {}", clock(since)),
        Evidence::LeaseEnded { .. } if !lease_rules_were_kept(world) => {
            format!("the leader marked {node} down, assuming that it had stopped its jobs")
        }
        Evidence::LeaseEnded { at } => {
            format!("{node}'s lease expired at {}", clock(at))
        }
        Evidence::NewIncarnation { .. } => format!("{node} came back without its jobs"),
        Evidence::DeadGpu { slot, fault: GpuFault::MemoryError } => {
            format!("GPU {slot} on {node} had a memory error")
        }
        Evidence::DeadGpu { slot, fault: GpuFault::OffBus } => {
            format!("GPU {slot} on {node} fell off the bus")
        }
        Evidence::DeadGpu { fault: GpuFault::Unavailable, .. } => {
            format!("a hardware failure on {node} aborted it")
        }
    }
}

/// Whether an event is important enough for a notification.
pub const fn is_news(event: &Event) -> bool {
    matches!(
        event,
        Event::LeaderElected { .. }
            | Event::LeaderStoodDown { .. }
            | Event::DiskFailed { .. }
            | Event::DiskDistrusted { .. }
            | Event::JobRequeued { .. }
            | Event::NodeFencedItself { .. }
            | Event::NodeSuspect(_)
            | Event::NodeDown(_)
            | Event::GpusChanged { .. }
            | Event::BackfillSet(_)
            | Event::PolicySet(_)
            | Event::QueuesSet
            | Event::ReclaimSet(_)
            | Event::EvictionLoop(_)
            | Event::AccountingSilent
            | Event::AccountingCaughtUp { .. }
            | Event::SubmissionRefused(_)
            | Event::Found(_)
            | Event::Intervened(_)
    )
}
