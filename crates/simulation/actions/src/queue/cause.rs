//! Groups pending reasons into a few categories, to summarize long queues.

use serde::{Deserialize, Serialize};
use switchyard_scheduler::queues::StepKind;
use switchyard_scheduler::{Reason, TopologyProblem};

use super::Why;

/// The category of a job's pending reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// Not enough resources are free.
    Busy,
    /// Enough resources are free, but they are too fragmented for the job.
    Scattered,
    /// Other jobs have higher priority.
    Priority,
    /// A partition, QOS, account, user or array limit was reached.
    Limit,
    /// Another job has to start or end first.
    Dependency,
    /// The job is held, or its begin time hasn't arrived.
    Held,
    /// Nodes are out of service or reserved.
    NodesAway,
    /// The job can never start under current conditions.
    Never,
    /// The scheduler hasn't considered the job yet, or is unavailable.
    Undecided,
    /// Some of the job's pods are bound, and hold resources while they wait for the rest.
    HalfStarted,
}

impl Cause {
    pub const fn of(why: &Why) -> Self {
        let Why::Reason(reason) = why else { return Cause::Undecided };
        match reason {
            Reason::PodsPending { bound: 1.., .. } => Cause::HalfStarted,
            Reason::PodsPending { message: None, .. } => Cause::Priority,
            Reason::PodsPending { .. }
            | Reason::Resources(_)
            | Reason::NotIdle { .. }
            | Reason::NamedResource { .. }
            | Reason::Licences { .. } => Cause::Busy,
            Reason::Queued { kind: StepKind::NoQuota, .. } => Cause::Limit,
            Reason::Queued { kind: StepKind::NoRoom, .. } => Cause::Busy,
            Reason::Queued { .. } | Reason::EvictionLoop { .. } => Cause::Priority,
            Reason::NoQueue { .. } => Cause::Never,
            Reason::Topology(problem) if problem.is_permanent() => Cause::Never,
            Reason::Topology(TopologyProblem::Fragmented { is_outage: true, .. }) => Cause::NodesAway,
            Reason::Topology(_)
            | Reason::FragmentedResources(_)
            | Reason::ScatteredDomains { .. }
            | Reason::TooSpread { .. } => Cause::Scattered,
            Reason::WouldDelayReservation { .. }
            | Reason::BehindHead { .. }
            | Reason::NotReached { .. }
            | Reason::NotChosen => Cause::Priority,
            Reason::NodesUnavailable { .. } | Reason::ReservedNodes { .. } | Reason::Reservation { .. } => {
                Cause::NodesAway
            }
            Reason::NeverFits { .. }
            | Reason::BadConstraints { .. }
            | Reason::NoSuchDomain { .. }
            | Reason::DependencyNeverSatisfied { .. }
            | Reason::UnknownPartition { .. } => Cause::Never,
            Reason::BeginTime { .. } | Reason::Held | Reason::PartitionDown { .. } => Cause::Held,
            Reason::Dependency { .. } | Reason::Component { .. } => Cause::Dependency,
            Reason::ArrayTaskLimit { .. }
            | Reason::PartitionTimeLimit { .. }
            | Reason::PartitionNodeLimit { .. }
            | Reason::Limit { .. } => Cause::Limit,
        }
    }

    /// The category's display name.
    pub const fn name(self) -> &'static str {
        match self {
            Cause::Busy => "Resources",
            Cause::Scattered => "Resources (fragmented)",
            Cause::Priority => "Priority",
            Cause::Limit => "Limit reached",
            Cause::Dependency => "Dependency",
            Cause::Held => "Held or not yet eligible",
            Cause::NodesAway => "Nodes down or reserved",
            Cause::Never => "Can never run",
            Cause::HalfStarted => "Partially scheduled",
            Cause::Undecided => "Not yet considered",
        }
    }
}
