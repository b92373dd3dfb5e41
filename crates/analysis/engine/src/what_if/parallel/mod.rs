//! Answers a what-if question on several workers that share no memory.
//!
//! A study asks for its replays in batches, and which batch comes next depends only on the results of the earlier ones. So every
//! worker can repeat the study with the results that are known, and arrive at the same next batch. One worker does that to find
//! out what is missing, and the others each run some of the missing replays. The order in which they finish never affects the
//! answer.
//!
//! The [`Dispatcher`] lives in the page and an [`Answerer`] in each worker.
//!
//! The page runs the replays in several web workers: one for each core, up to ten, and fewer if your files are large.
//! If the answer takes longer than a second, the page shows a preliminary one as soon as the first run has finished on
//! both sides. The final answer is the same as the command's, however many workers there are.
//!
//! A preliminary answer names no bottleneck. The searches for nodes and for the latest scale-up have none, because each
//! step depends on all runs of the step before. In a background tab, these searches pause after the current step.

mod answerer;
mod dispatcher;

pub use answerer::Answerer;
pub use dispatcher::{Dispatcher, News, worker_count};
use serde::{Deserialize, Serialize};

use super::Answer;

/// An answer that rests on the first few runs, while the others are still being simulated.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Preliminary {
    pub answer: Answer,
    pub runs: usize,
    pub total_runs: usize,
}

impl Preliminary {
    /// The warning to show with a preliminary answer.
    pub fn warning(&self) -> String {
        format!(
            "Preliminary answer, based on {} of {} runs. It may still change.",
            self.runs, self.total_runs
        )
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Request {
    question: String,
    /// The results that this worker hasn't been sent yet.
    known: Vec<Replayed>,
    task: Task,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
enum Task {
    Replay {
        batch: usize,
        index: usize,
    },
    /// Gives the answer, or says which batch is missing.
    Conclude {
        wants_preliminary: bool,
    },
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    Replayed(Replayed),
    /// The answer needs the `size` replays of this batch, and about `expected` replays in all.
    Missing {
        batch: usize,
        size: usize,
        expected: usize,
        preliminary: Option<Box<Preliminary>>,
    },
    Done(Box<Answer>),
}

/// The result of one replay, which the page only passes on.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Replayed {
    batch: usize,
    index: usize,
    /// Binary data as hexadecimal digits. Reading a number from JSON may change its last digit.
    packed: String,
}
