//! Groups Slurm's pending reasons, so that a reported one can be compared with a simulated one.

use switchyard_site::snapshot::ReasonKind;

/// Slurm's pending reasons, grouped by what would explain them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// The scheduler hasn't looked at the job yet.
    None,
    Held,
    Priority,
    Resources,
    Licenses,
    Limit,
    Partition,
    /// A dependency, begin time or array throttle.
    OwnCondition,
    /// Nodes that the job needs are out of service or reserved.
    Nodes,
    Reservation,
    Topology,
    /// The job can never run as it was submitted.
    Invalid,
    Other,
}

impl Obstacle {
    pub(crate) fn of(reason: &str) -> Obstacle {
        let starts = |words: &[&str]| words.iter().any(|word| reason.starts_with(word));
        let kind = ReasonKind::of(reason);
        match () {
            () if reason.is_empty() || starts(&["Prolog", "Cleaning", "SchedDefer", "WaitingForSched"]) => {
                Obstacle::None
            }
            () if kind == ReasonKind::Hold => Obstacle::Held,
            () if starts(&["Priority"]) => Obstacle::Priority,
            () if starts(&["Resources"]) => Obstacle::Resources,
            () if starts(&["Licenses"]) => Obstacle::Licenses,
            () if matches!(kind, ReasonKind::Invalid | ReasonKind::Access) || starts(&["Invalid"]) => {
                Obstacle::Invalid
            }
            () if starts(&["MaxPowered"]) => Obstacle::Other,
            () if starts(&["QOS", "Assoc", "Max", "Accounting"]) => Obstacle::Limit,
            () if starts(&["Partition"]) => Obstacle::Partition,
            () if starts(&["Dependency", "BeginTime", "JobArrayTask"]) => Obstacle::OwnCondition,
            () if starts(&["ReqNodeNot", "Nodes", "NodeDown"]) => Obstacle::Nodes,
            () if starts(&["Reservation"]) => Obstacle::Reservation,
            () if ReasonKind::spelling(reason).unwrap_or(reason).to_ascii_lowercase().contains("topo") => {
                Obstacle::Topology
            }
            () => Obstacle::Other,
        }
    }
}
