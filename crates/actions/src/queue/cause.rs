//! The reasons for waiting in a few kinds, so that thousands of jobs can be told apart at a glance.

use serde::{Deserialize, Serialize};
use switchyard_scheduler::queues::StepKind;
use switchyard_scheduler::{Reason, TopologyProblem};

use super::Why;

/// What kind of reason keeps a job waiting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    /// Not enough is free.
    Busy,
    /// Enough is free, but not where or how the job could use it.
    Scattered,
    /// Others come first.
    Priority,
    /// A limit of its partition, quality of service, account, user or array.
    Limit,
    /// Another job has to start or end first.
    Dependency,
    /// Its time has not come, or somebody holds it.
    Held,
    /// Nodes are out of service, or kept for others.
    NodesAway,
    /// As things are it will never start.
    Never,
    /// Nobody has decided about it since it came, or nobody can.
    Undecided,
    /// Some of its pods are bound, and hold their share while they wait for the others.
    HalfStarted,
}

impl Cause {
    /// The kind of a reason.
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

    /// The kind in a few words.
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
