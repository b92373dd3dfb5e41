//! Explains why a job is pending.

use switchyard_model::{Names, SimTime};
use switchyard_scheduler::{Reason, Wording};

/// Why a job is pending: the scheduler's reason, or why there is none yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Why {
    /// The leader's last pass found this reason.
    Reason(Reason),
    /// The leader decided to start it; that is not committed yet.
    Starting,
    /// The job arrived after the leader's last pass.
    NotSeenYet,
    /// The job was canceled after the leader's last pass.
    Gone,
    /// There is no leader.
    NoLeader,
    /// The leader hasn't caught up with the log entries from earlier terms.
    LeaderCatchesUp,
}

impl Why {
    /// The reason as a sentence.
    pub(super) fn sentence(&self, names: &Names, now: SimTime) -> String {
        match self {
            Why::Reason(reason) => Wording::new(names, now).sentence(reason),
            Why::Starting => "Starting.".to_owned(),
            Why::NotSeenYet => "Waiting for the next scheduling pass.".to_owned(),
            Why::Gone => "Canceled.".to_owned(),
            Why::NoLeader => "No leader to schedule it.".to_owned(),
            Why::LeaderCatchesUp => "The new leader is not ready yet.".to_owned(),
        }
    }

    /// The details that support the reason.
    pub(super) fn evidence(&self, names: &Names, now: SimTime) -> String {
        match self {
            Why::Reason(reason) => Wording::new(names, now).evidence(reason),
            Why::Starting => {
                "The decision to start it takes effect once a majority of the replicas has stored it."
                    .to_owned()
            }
            Why::NotSeenYet => "It was submitted or changed after the last scheduling pass.".to_owned(),
            Why::Gone => "The next scheduling pass will remove it from the queue.".to_owned(),
            Why::NoLeader => "No jobs start until a leader is elected.".to_owned(),
            Why::LeaderCatchesUp => {
                "The leader first has to apply the log entries from earlier terms.".to_owned()
            }
        }
    }

    /// The reason code that Slurm's `squeue` shows.
    pub const fn slurm(&self) -> &'static str {
        match self {
            Why::Reason(reason) => reason.slurm_code(),
            Why::Starting | Why::NotSeenYet | Why::Gone | Why::NoLeader | Why::LeaderCatchesUp => "None",
        }
    }
}
