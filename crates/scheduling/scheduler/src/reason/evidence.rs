//! The numbers that support each pending reason.

use super::sentence::{amount, are, ended};
use super::{PassingBy, Predecessor, Reason, ReservationProblem, Wording};
use crate::amount::Kind;
use crate::limits::{Excess, Limited};
use switchyard_format::counted;

const MOVING_UP: &str =
    "Each time resources free up, the scheduler makes one pass in queue order to move reservations earlier.";

impl Reason {
    /// A sentence with the numbers that support this reason.
    pub fn evidence(&self) -> String {
        self.evidence_in(&Wording::default())
    }

    pub(super) fn evidence_in(&self, wording: &Wording) -> String {
        match self {
            Reason::Resources(shortage) if shortage.on_nodes == 0 => {
                format!("{}{}.", shortage.is_free(), shortage.on_those())
            }
            Reason::Resources(shortage) => {
                format!("{}, on {}{}.", shortage.is_free(), shortage.where_free(), shortage.of_those())
            }
            Reason::FragmentedResources(shortage) => format!(
                "{} on {}{}. That is enough in total, but too fragmented.",
                shortage.is_free(),
                shortage.where_free(),
                shortage.of_those()
            ),
            Reason::Topology(problem) => problem.evidence(),
            Reason::Queued { detail, .. } => detail.to_string(),
            Reason::NoQueue { .. } => "Each job goes to the queue named after its account.".to_owned(),
            Reason::EvictionLoop { .. } => {
                "A real scheduler would keep evicting. The simulation pauses the loop until a job arrives or finishes.".to_owned()
            }
            Reason::Component { .. } => "Both are components of one heterogeneous job.".to_owned(),
            Reason::ScatteredDomains { most, .. } => {
                format!("No domain has more than {} free.", Kind::Gpus.count((*most).into()))
            }
            Reason::NotIdle { idle, among, .. } => {
                format!(
                    "It can use {}, of which {} idle and large enough.",
                    counted(*among, "node"),
                    are(*idle)
                )
            }
            Reason::TooSpread { nodes, .. } => {
                format!("With the resources that are free now, it would span {}.", counted(*nodes, "node"))
            }
            Reason::NamedResource { name, fits: 0, .. } => {
                format!("Running jobs don't leave enough \"{name}\" on any node that it could use.")
            }
            Reason::NamedResource { name, ask, fits } => {
                format!("Running jobs leave enough \"{name}\" for only {fits} of its {} nodes or tasks.", ask.parts())
            }
            Reason::Licences { name, free, total, .. } => {
                format!("Running jobs hold {} of the {total} \"{name}\" licenses.", total - free)
            }
            Reason::WouldDelayReservation { head, until, left, limit } => {
                format!("Its time limit is {limit}, but {head} is due to start in {left}, at {until}.", head = wording.names.job_phrase(*head), until = wording.time(*until))
            }
            Reason::BehindHead { passing, .. } => match passing {
                PassingBy::Nobody => "Backfill is off, so jobs start strictly in order.",
                PassingBy::Backfill => "It fits now, but backfill is off, so jobs start strictly in order.",
                PassingBy::Cycle => {
                    "It fits now, but the main scheduler starts jobs in order, and no backfill cycle has started it yet."
                }
                PassingBy::MovingUp => MOVING_UP,
            }
            .to_owned(),
            Reason::NotChosen => "The scheduler decides again when a job arrives or ends, or when its timer expires.".to_owned(),
            Reason::NotReached { passing } => match passing {
                PassingBy::MovingUp => MOVING_UP,
                PassingBy::Nobody | PassingBy::Backfill | PassingBy::Cycle => {
                    "The main scheduler considers a limited number of jobs, and stops at the first blocked job in each partition. Backfill, if enabled, runs periodically."
                }
            }
            .to_owned(),
            Reason::NodesUnavailable { in_service: 0, .. } => "No node that is in service can run it.".to_owned(),
            Reason::NodesUnavailable { in_service, .. } => {
                format!("Even with no other jobs running, there is room for only {in_service} of its nodes or tasks.")
            }
            Reason::ReservedNodes { open, start, end, .. } => format!(
                "The reservation runs from {start} to {end}. Even with no other jobs running, there is room outside it for only {open} of the job's nodes or tasks.", start = wording.time(*start), end = wording.time(*end)),
            Reason::NeverFits { ask } => {
                format!("Even an idle cluster has room for only {} of the job's nodes or tasks.", ask.possible)
            }
            Reason::BadConstraints { nodes: 0, .. } => "No node matches its constraints.".to_owned(),
            Reason::BadConstraints { ask, nodes, .. } => format!(
                "{} its constraints, with room for only {} of its nodes or tasks.",
                matching(*nodes),
                ask.possible
            ),
            Reason::NoSuchDomain { most, .. } => {
                format!("The largest domain it can use has {}.", Kind::Gpus.count((*most).into()))
            }
            Reason::PodsPending { message, .. } => {
                message.as_deref().unwrap_or("The scheduler tries one pod at a time.").to_owned()
            }
            Reason::Held => "It keeps its place in the queue.".to_owned(),
            Reason::BeginTime { requeued: false, .. } => "Its begin time has not been reached.".to_owned(),
            Reason::BeginTime { requeued: true, .. } => "Its requeue delay has not expired.".to_owned(),
            Reason::Dependency { on, state, .. } => match state {
                Predecessor::Unknown => format!("Job {on} has not been submitted yet.", on = wording.job(*on)),
                Predecessor::Waits => format!("Job {on} is still pending.", on = wording.job(*on)),
                Predecessor::Runs => format!("Job {on} is running.", on = wording.job(*on)),
            },
            Reason::DependencyNeverSatisfied { on, outcome, .. } => format!("Job {on} {}.", ended(*outcome), on = wording.job(*on)),
            Reason::ArrayTaskLimit { throttle, .. } => {
                format!("The array is limited to {} at a time.", counted(*throttle, "task"))
            }
            Reason::PartitionDown { .. } => "No new jobs start there. Running jobs continue.".to_owned(),
            Reason::UnknownPartition { .. } => "The cluster has no partition with that name.".to_owned(),
            Reason::PartitionTimeLimit { most, .. } => format!("The partition's maximum time limit is {most}."),
            Reason::PartitionNodeLimit { most, .. } => {
                format!("The partition allows at most {} per job.", counted(*most, "node"))
            }
            Reason::Limit { excess, .. } => limit(excess),
            Reason::Reservation { problem, .. } => reservation(problem, wording),
        }
    }
}

/// Formats a count of matching nodes, such as "1 node matches" or "3 nodes match".
fn matching(nodes: u32) -> String {
    match nodes {
        1 => "1 node matches".to_owned(),
        _ => format!("{nodes} nodes match"),
    }
}

fn limit(excess: &Excess) -> String {
    let asked = amount(excess.limited, excess.asked);
    match excess.limited {
        Limited::Wall => format!("It requests {asked}."),
        Limited::Jobs => format!("Current usage is {}.", amount(Limited::Jobs, excess.used)),
        limited => match excess.used {
            0 => format!("It requests {asked}."),
            used => format!("It requests {asked}, and running jobs already hold {}.", amount(limited, used)),
        },
    }
}

fn reservation(problem: &ReservationProblem, wording: &Wording) -> String {
    match problem {
        ReservationProblem::Ahead { start } => {
            format!("The reservation begins at {start}.", start = wording.time(*start))
        }
        ReservationProblem::Unknown => "The cluster has no reservation with that name.".to_owned(),
        ReservationProblem::Over { end } => {
            format!("The reservation ended at {end}.", end = wording.time(*end))
        }
        ReservationProblem::Denied => {
            "Neither its user nor its account is allowed to use the reservation.".to_owned()
        }
        ReservationProblem::TooShort { length, limit } => {
            format!("The reservation lasts {length}, but the job requests {limit}.")
        }
        ReservationProblem::Closing { left, limit } => {
            format!("The reservation ends in {left}, but the job requests {limit}.")
        }
    }
}
