//! What whole replays say about two sides: whether a difference holds, which jobs pay for it, and which setting matters most.
//!
//! A [`Survey`] runs the replays one workload at a time, and its [`Findings`] make the charts and sentences. The statistics
//! are those of `switchyard compare`.

mod charts;
mod command;
mod levers;
mod survey;
#[cfg(test)]
mod tests;
mod waits;

use serde::{Deserialize, Serialize};
pub use switchyard_engine::verdict::Verdict;

pub use self::command::plan;
pub use self::levers::Group;
pub use self::survey::{FEWEST_TO_SLICE, Survey};
pub use self::waits::{SizeWaits, Waits};
use crate::scenes::side_by_side::Side;

/// What to find out. Each string is a [`Side`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Question {
    /// The first side is the baseline, and each of the others is compared with it.
    Changes(Vec<String>),
    /// The effect of each setting of this policy, for the figure that ranks them.
    Levers(String),
}

impl Question {
    pub fn changes<'a>(baseline: &'a Side, others: impl IntoIterator<Item = &'a Side>) -> Question {
        Question::Changes([baseline].into_iter().chain(others).map(Side::to_string).collect())
    }
}

/// One pair of sides on all workloads.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Row {
    pub sides: [String; 2],
    /// The setting that differs, if the row is a lever.
    pub group: Option<Group>,
    /// The change from the left side to the right, such as "Turn backfill on".
    pub name: String,
    /// The workloads that have been replayed, starting with the run's own.
    pub workloads: Vec<Waits>,
    /// The workloads together, once they are all done.
    pub total: Option<Waits>,
    /// The verdict on the right side's mean wait, once all workloads are done.
    pub verdict: Option<Verdict>,
    /// The verdict with its count, such as "Shorter in 10 of 11".
    pub tally: String,
    /// The verdict as a title.
    pub conclusion: String,
    /// The confidence interval as a sentence, if there is one.
    pub interval: String,
    /// Why the sides can't be compared, if they can't.
    pub mismatch: String,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Findings {
    /// One row for each change. Levers are ranked once they are done.
    pub rows: Vec<Row>,
    /// The number of workloads, including the run's own.
    pub workloads: usize,
    /// Whether the other workloads are slices of the first one, which the statistics then leave out.
    pub is_sliced: bool,
    pub is_done: bool,
    /// Which lever had the largest effect, as a sentence.
    pub headline: String,
    /// How well the replay fits the trace's recorded waits, if it has any.
    pub fit: String,
    /// The reasons to doubt the results, one on each line.
    pub caution: String,
    /// The command line that gives the same numbers.
    pub command: String,
}

impl Findings {
    /// The workloads behind the statistics, such as "11 workloads" or "10 slices".
    pub fn sample(&self) -> String {
        let count = self.workloads - usize::from(self.is_sliced);
        switchyard_actions::words::counted(count as u64, if self.is_sliced { "slice" } else { "workload" })
    }
}

impl Row {
    pub fn is_clear(&self) -> bool {
        self.verdict.is_some_and(Verdict::is_clear)
    }

    /// The change in the mean wait of all workloads, as a fraction.
    pub fn effect(&self) -> Option<f64> {
        self.total.as_ref()?.change()
    }
}
