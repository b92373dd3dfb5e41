//! What would let a pending job start.

use switchyard_queues::StepKind;

use super::sentence::{amount, required};
use super::{PassingBy, Reason, ReservationProblem, Wording};
use switchyard_format::counted;

/// The remedy for a job that waiting can never help.
const NEVER: &str = "Waiting will not help. The job's request or the cluster has to change.";

impl Reason {
    /// What has to happen before the job starts, as a sentence. [`Snapshot::advice`](crate::Snapshot::advice) adds the
    /// changes that a replay has shown to help.
    pub fn remedy(&self) -> String {
        self.remedy_in(&Wording::default())
    }

    pub(super) fn remedy_in(&self, wording: &Wording) -> String {
        match self {
            Reason::Resources(_)
            | Reason::FragmentedResources(_)
            | Reason::ScatteredDomains { .. }
            | Reason::NamedResource { .. }
            | Reason::NotIdle { .. } => "Running jobs have to finish and free up resources.".to_owned(),
            Reason::PodsPending { message: None, .. } => {
                "It is waiting for the next scheduling attempt.".to_owned()
            }
            Reason::PodsPending { .. } => {
                "Each of its pods has to be scheduled before other pods take the free resources. Nothing is reserved for it."
                    .to_owned()
            }
            Reason::TooSpread { .. } => {
                "Running jobs have to finish so that it fits on fewer nodes. Allowing it to span more nodes would also help."
                    .to_owned()
            }
            Reason::Licences { asked, total, .. } if asked > total => NEVER.to_owned(),
            Reason::Licences { name, .. } => {
                format!("Running jobs have to finish and release their \"{name}\" licenses.")
            }
            Reason::WouldDelayReservation { head, .. }
            | Reason::BehindHead { head, passing: PassingBy::Nobody | PassingBy::Backfill } => {
                format!("{} has to start first.", wording.names.job_title(*head))
            }
            Reason::BehindHead { head, passing: PassingBy::Cycle } => {
                format!("A backfill cycle has to reach it, or {head} has to start.", head = wording.names.job_phrase(*head))
            }
            Reason::BehindHead { passing: PassingBy::MovingUp, .. }
            | Reason::NotReached { passing: PassingBy::MovingUp } => {
                "A running job has to finish before reservations can move earlier.".to_owned()
            }
            Reason::NotReached { .. } => "A scheduling pass or backfill cycle has to reach it.".to_owned(),
            Reason::NotChosen => "The scheduler has to start it.".to_owned(),
            Reason::NodesUnavailable { unavailable: 0, .. } => {
                "The broken GPUs have to be reset, or their nodes restarted.".to_owned()
            }
            Reason::NodesUnavailable { .. } => "Nodes have to return to service.".to_owned(),
            Reason::ReservedNodes { reservation, end, .. } => {
                format!("Reservation \"{reservation}\" ends at {}.", wording.time(*end))
            }
            Reason::Topology(problem) => problem.remedy(wording),
            Reason::Queued { kind: StepKind::NoQuota, .. } => {
                "Jobs that hold quota have to finish, or its queue needs a larger share.".to_owned()
            }
            Reason::Queued { kind: StepKind::NoRoom, .. } => {
                "Running jobs have to finish so that all its pods fit. Nothing is reserved for it.".to_owned()
            }
            Reason::Queued { .. } => "The scheduler will try it again.".to_owned(),
            Reason::NoQueue { .. } => "Fix the queue configuration, or submit the job under an account that has a queue.".to_owned(),
            Reason::EvictionLoop { .. } => {
                "One of the jobs has to finish, or the quotas or preemption settings have to change.".to_owned()
            }
            Reason::Component { other } => format!("Job {other} has to be ready to start too.", other = wording.job(*other)),
            Reason::Held => "An operator has to release it.".to_owned(),
            Reason::BeginTime { at, .. } => format!("It becomes eligible at {at}.", at = wording.time(*at)),
            Reason::Dependency { on, kind, .. } => format!("Job {on} has to {}.", required(*kind), on = wording.job(*on)),
            Reason::ArrayTaskLimit { array, .. } => format!("A running task of array {array} has to finish.", array = wording.array(*array)),
            Reason::PartitionDown { partition } => {
                format!("Bring partition \"{partition}\" up.")
            }
            Reason::PartitionTimeLimit { most, .. } => {
                format!("Request at most {most}.")
            }
            Reason::PartitionNodeLimit { most, .. } => {
                format!("Request at most {}.", counted(*most, "node"))
            }
            Reason::Limit { excess, .. } if excess.asked > excess.most => {
                format!("Request at most {}.", amount(excess.limited, excess.most))
            }
            Reason::Limit { of, .. } => format!("Running jobs that count toward {of} have to finish."),
            Reason::Reservation { name, problem: ReservationProblem::Ahead { start } } => {
                format!("Reservation \"{name}\" begins at {start}.", start = wording.time(*start))
            }
            Reason::Reservation { .. } => "Submit it without the reservation.".to_owned(),
            Reason::UnknownPartition { .. } => "Use another partition.".to_owned(),
            Reason::DependencyNeverSatisfied { .. }
            | Reason::NeverFits { .. }
            | Reason::BadConstraints { .. }
            | Reason::NoSuchDomain { .. } => NEVER.to_owned(),
        }
    }
}
