//! The hardware and failures that a replay runs under, and why such a replay may stop early.

use std::fmt;
use std::sync::Arc;

use switchyard_fabric::{Hardware, Health, Part, Profiles};
use switchyard_model::{JobId, Reliability, Service, SimDuration, SimTime};
use switchyard_queues::Queues;

/// The hardware, failures and services that a replay simulates. By default, jobs keep their runtimes and nothing fails.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Conditions {
    /// What the nodes and the network are made of.
    pub hardware: Option<Hardware>,
    /// The jobs' communication profiles. They have no effect unless `hardware` is set.
    pub profiles: Profiles,
    /// Node failures, spares and checkpoints.
    pub reliability: Reliability,
    /// Decides which nodes fail and when, and the random choices of Kueue, Volcano and KAI.
    pub seed: u64,
    /// Failures and repairs of hardware components, such as NICs and switches. Simultaneous ones apply in list order.
    pub part_faults: Vec<PartFault>,
    /// Whether a failed NIC or leaf in `part_faults` aborts the jobs that use it. Otherwise, other NICs take over.
    pub aborts_on_nic_failure: bool,
    /// When to stop the replay, even if jobs are left.
    pub until: Option<SimTime>,
    /// The queues of Kueue, Volcano and KAI.
    pub queues: Arc<Queues>,
    /// The inference services that share the cluster with the jobs. Their model replicas appear in the schedule as more jobs.
    pub services: Vec<Service>,
}

impl Conditions {
    /// Whether a replay under these conditions has the same schedule as one without, given the same queues.
    pub fn is_off(&self) -> bool {
        self.hardware.is_none()
            && self.reliability.is_off()
            && self.part_faults.is_empty()
            && self.until.is_none()
            && self.services.is_empty()
    }
}

/// A part of the hardware fails, degrades or is repaired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartFault {
    /// When the part's health changes.
    pub at: SimTime,
    /// The part whose health changes.
    pub part: Part,
    /// The part's new health.
    pub health: Health,
}

impl PartFault {
    /// `part` has this `health` from `at` on.
    pub const fn new(at: SimTime, part: Part, health: Health) -> Self {
        PartFault { at, part, health }
    }
}

/// Why a replay ended before its jobs did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Stopped {
    /// The replay reached [`Conditions::until`].
    Until,
    /// A job is interrupted so often that it is unlikely to ever finish.
    NoProgress {
        /// The job.
        job: JobId,
        /// How often the job has been interrupted.
        interruptions: u32,
        /// The work that the job has saved.
        saved: SimDuration,
        /// The job's total work, as runtime at full speed.
        work: SimDuration,
    },
    /// A job fits the cluster, but too many nodes are always under repair.
    TooFewNodes {
        /// The job.
        job: JobId,
        /// How long no job has been running.
        waited: SimDuration,
        /// How many nodes are under repair at the end.
        down: u32,
    },
    /// A job is blocked by a failed part that is never repaired.
    FailedPart {
        /// The job.
        job: JobId,
    },
    /// The replay has simulated as many node failures as it allows.
    TooManyFailures {
        /// The number of node failures that were simulated.
        failures: u64,
    },
}

impl fmt::Display for Stopped {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Stopped::Until => f.write_str("The run reached its stop time before all jobs had finished."),
            Stopped::NoProgress { job, interruptions, saved, work } => {
                let saved = if saved.is_zero() { "none".to_owned() } else { format!("only {saved}") };
                write!(
                    f,
                    "Job {job} is unlikely to ever finish: after {interruptions} interruptions, it has checkpointed {saved} of its {work} runtime."
                )
            }
            Stopped::TooFewNodes { job, waited, down } => write!(
                f,
                "Job {job} is unlikely to ever finish: it waited {waited} for enough healthy nodes, with {down} still under repair."
            ),
            Stopped::FailedPart { job } => {
                write!(f, "Job {job} can't finish, because it needs a failed part that is never repaired.")
            }
            Stopped::TooManyFailures { failures } => {
                write!(
                    f,
                    "The run reached the limit of {failures} node failures before all jobs had finished."
                )
            }
        }
    }
}
