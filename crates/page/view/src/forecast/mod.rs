//! The forecast: a snapshot of a real cluster played forward, as `switchyard now` does it.
//!
//! [`ForecastState`] lives in the page and a [`Forecaster`] in a web worker; [`Question`] and [`Step`] go between them.

mod acts;
mod state;
#[cfg(test)]
mod tests;

use std::sync::Arc;

pub use state::ForecastState;
pub use switchyard_forecast::{
    Answer, Blockers, Change, ChangeKind, Forecaster, Line, LiveCluster, Question, Range, Row, Start, Step,
    TeamCost, shift,
};
use switchyard_model::{SimDuration, SimTime};
pub use switchyard_site::kubernetes::{DUMP_COMMAND, dump_command};
pub use switchyard_site::snapshot::{ONE_LINE, SCRIPT, SCRIPT_NAME};

use crate::queues::QueuesView;

/// The seed of the page's forecasts, which is also the command's default.
const SEED: u64 = 0;
/// The example snapshot's path on the website.
pub const EXAMPLE: &str = "snapshots/example.txt";

/// Each kind of typed change, its label after "What if I", and an input hint.
pub const CHANGES: [(ChangeKind, &str, &str); 9] = [
    (ChangeKind::Drain, "drain", "nodes, e.g. n[01-04]"),
    (ChangeKind::Resume, "resume", "nodes, or all"),
    (ChangeKind::Cancel, "cancel", "job IDs"),
    (ChangeKind::Hold, "hold", "job IDs"),
    (ChangeKind::Release, "release", "job IDs"),
    (ChangeKind::Top, "prioritize", "job IDs"),
    (ChangeKind::Limit, "set a time limit for", "job=2:00:00"),
    (ChangeKind::Move, "move", "job=partition"),
    (ChangeKind::Policy, "schedule with", "bf_window=2880"),
];

/// Policies to compare with the site's own, as display names and `--policy` values.
pub const POLICIES: [(&str, &str); 7] = [
    ("Same order, no backfill", "backfill=off"),
    ("Same order, EASY backfill", "discipline=easy-machine"),
    ("Same order, conservative backfill", "discipline=conservative"),
    ("Oldest first", "order=fifo"),
    ("Shortest limit first", "order=shortest"),
    ("Largest first", "order=largest"),
    ("FCFS", "fcfs"),
];

/// Policies to compare with for a cluster dump that has queues, as display names and `--policy` values.
pub const QUEUE_POLICIES: [(&str, &str); 4] =
    [("Kueue", "kueue"), ("Volcano", "volcano"), ("Volcano, bin packing", "volcano-binpack"), ("KAI", "kai")];

#[derive(Clone, Debug, Default)]
pub struct ForecastView {
    /// The cluster read from the snapshot, if there is one.
    pub live: Option<Arc<LiveCluster>>,
    /// Whether that is the site's sample.
    pub is_sample: bool,
    pub find: String,
    /// The changes made under What if.
    pub changes: Vec<Change>,
    /// Why the last change was refused, or the forecast failed.
    pub problem: Option<String>,
    /// A note on how the forecast relates to the scene, once the scene has changed.
    pub scene_note: &'static str,
    pub answer: Option<Arc<Answer>>,
    /// Whether the answer is about the whole queue, rather than a job or a search.
    pub is_about_queue: bool,
    /// The answer's queues, with a caption that says which moment they show.
    pub queues: Option<Arc<(&'static str, QueuesView)>>,
    /// Whether the answer is to an earlier question.
    pub is_stale: bool,
    /// The fraction of runs completed, while the forecast is in progress.
    pub progress: Option<f32>,
    /// The length of the start time axis.
    pub axis: SimDuration,
    /// The equivalent command line.
    pub command: String,
}

impl ForecastView {
    /// The row of the pending job that the answer is about.
    pub fn row(&self) -> Option<&Row> {
        let answer = self.answer.as_deref()?;
        answer.rows.iter().find(|row| Some(row.job) == answer.job)
    }

    /// The jobs that decide that job's start, unless it is pending for a reason that the simulation can't reproduce.
    pub fn blockers(&self) -> Option<&Blockers> {
        self.row().filter(|row| row.unknowns.is_empty()).and(self.answer.as_deref()?.blockers.as_ref())
    }

    /// Where a moment lies on the axis, from 0 to 1.
    pub fn on_axis(&self, at: SimTime) -> f32 {
        let now = self.live.as_ref().map_or(at, |live| live.initial.at);
        (at.since(now).as_secs_f64() / self.axis.as_secs_f64().max(1.0)).min(1.0) as f32
    }
}

/// A row as a screen reader says it.
pub fn spoken(live: &LiveCluster, row: &Row) -> String {
    let beside =
        row.beside.first().map(|(range, _)| format!(" With your changes, it {}.", range.sentence(live)));
    let calibrated = row.calibrated.map(|range| format!("It {}. ", range.sentence(live)));
    format!(
        "{} {}, {}: {}. {}{}{}",
        if live.queue_manager().is_some() { "Queue" } else { "User" },
        row.user,
        row.asks,
        row.start.sentence(live),
        calibrated.unwrap_or_default(),
        row.why,
        beside.unwrap_or_default()
    )
}

/// A host list in the cluster's own names: `gpu[01-04]` for `gpu01`.
pub fn host_list_example(first: &str) -> Option<String> {
    let (stem, digits) = first.split_at(first.trim_end_matches(|letter: char| letter.is_ascii_digit()).len());
    let last = u64::from(digits.parse::<u32>().ok()?) + 3;
    Some(format!("e.g. {stem}[{digits}-{last:0width$}]", width = digits.len().min(10)))
}
