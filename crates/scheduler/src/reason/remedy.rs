//! What would let a job start that waits.

use switchyard_model::DependencyKind;

use super::sentence::amount;
use super::{PassingBy, Reason, ReservationProblem};
use crate::amount::counted;

/// What no clock and no end of a job changes.
const NEVER: &str = "Nothing that happens here: the job has to ask for less, or the cluster needs more.";

impl Reason {
    /// What has to happen before the job starts, as a sentence; and what its owner could change, where that helps.
    pub fn remedy(&self) -> String {
        match self {
            Reason::Resources(_)
            | Reason::FragmentedResources(_)
            | Reason::ScatteredDomains { .. }
            | Reason::NotIdle { .. } => "Running jobs that end and leave it room.".to_owned(),
            Reason::PodsPending { message: None, .. } => "The scheduler's next attempt.".to_owned(),
            Reason::PodsPending { .. } => {
                "Room on one node for each pod, before another pod takes it: nothing is kept for it."
                    .to_owned()
            }
            Reason::TooSpread { .. } => {
                "Running jobs that end and leave room on fewer nodes, or leave to use more nodes.".to_owned()
            }
            Reason::Licences { asked, total, .. } if asked > total => NEVER.to_owned(),
            Reason::Licences { name, .. } => format!("Running jobs that end and give back \"{name}\"."),
            Reason::WouldDelayReservation { head, left, .. } => {
                format!("The start of job {head}, or a time limit of at most {left}.")
            }
            Reason::BehindHead { head, passing: PassingBy::Nobody } => format!("The start of job {head}."),
            Reason::BehindHead { head, passing: PassingBy::Backfill } => {
                format!("The start of job {head}; with backfill it could go first.")
            }
            Reason::BehindHead { head, passing: PassingBy::Cycle } => {
                format!("The next backfill cycle that gets as far as it, or the start of job {head}.")
            }
            Reason::BehindHead { passing: PassingBy::MovingUp, .. }
            | Reason::NotReached { passing: PassingBy::MovingUp } => {
                "The end of a running job: then reservations move up.".to_owned()
            }
            Reason::NotReached { .. } => "The next pass or cycle that gets as far as it.".to_owned(),
            Reason::NodesUnavailable { unavailable: 0, .. } => {
                "GPUs that are reset, or nodes that are restarted.".to_owned()
            }
            Reason::NodesUnavailable { .. } => "Nodes that come back into service.".to_owned(),
            Reason::ReservedNodes { reservation, end, .. } => {
                format!(
                    "The end of reservation \"{reservation}\" at {end}, or a time limit that ends before it begins."
                )
            }
            Reason::Held => "The operator, who can release it.".to_owned(),
            Reason::BeginTime { at, .. } => format!("The clock, at {at}."),
            Reason::Dependency { on, kind, .. } => match kind {
                DependencyKind::After => format!("The start of job {on}."),
                DependencyKind::AfterAny => format!("The end of job {on}."),
                DependencyKind::AfterOk => format!("The end of job {on}, if it ends well."),
                DependencyKind::AfterNotOk => format!("The end of job {on}, if it fails."),
            },
            Reason::ArrayTaskLimit { array, .. } => format!("The end of a running task of array {array}."),
            Reason::PartitionDown { partition } => {
                format!("An operator who brings partition \"{partition}\" up, or another partition.")
            }
            Reason::PartitionTimeLimit { most, .. } => {
                format!("A time limit of at most {most}, or another partition.")
            }
            Reason::PartitionNodeLimit { most, .. } => {
                format!("A request for {} at most, or another partition.", counted(*most, "node"))
            }
            Reason::Limit { excess, .. } if excess.asked > excess.most => {
                format!("A request for {} at most.", amount(excess.limited, excess.most))
            }
            Reason::Limit { of, .. } => format!("The end of running jobs that count for {of}."),
            Reason::Reservation { name, problem: ReservationProblem::Ahead { start } } => {
                format!("The begin of reservation \"{name}\" at {start}.")
            }
            Reason::Reservation { .. } => "Another reservation, or none.".to_owned(),
            Reason::UnknownPartition { .. } => "Another partition.".to_owned(),
            Reason::DependencyNeverSatisfied { .. }
            | Reason::NeverFits { .. }
            | Reason::BadConstraints { .. }
            | Reason::NoSuchDomain { .. } => NEVER.to_owned(),
        }
    }
}
