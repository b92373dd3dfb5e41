//! The answer to a question, and its text form.
//!
//! # The answer in JSON
//!
//! - **Caveats:** `caveats`. That the replay fits the trace poorly, that holds make up most of the wait, that a run
//!   was stopped early, that a side has a load of 100% or more, or that a setting isn't modeled.
//! - **What got worse:** `worse`. Each of training time, mean, 95th percentile and maximum wait, wasted GPU-hours,
//!   capacity out of service and utilization that got worse. Completion times, slowdown, makespan and goodput are
//!   listed if they got at least half worse while no time in `bars` did. With five runs or more, differences within the noise
//!   are left out.
//! - **Recorded waits:** `recorded`. For a trace that has them, how close the baseline is to what really happened.
//!   A poor fit is the first caveat.
//! - **Load:** `load`. The time that jobs request while they arrive, as a share of the nodes that aren't spares.
//!   For a trace, it is the higher of the CPU and GPU loads. It is `null` if the jobs arrive as one batch.
//! - **Down time:** `down_share`. The share of capacity that is under repair or held as spares.
//!
//! An answer shows metrics under the JSON keys `mean_wait_s`, `p95_wait_s`, `utilization`, `wasted_gpu_h`,
//! `training_time_s` and `training_ettr`, each with its `metric_id` and `definition`. A training run that hasn't
//! finished after four times its length, or at `--stop-after`, is stopped. If `--stop-after` is shorter than the run, the
//! answer has no training metrics.
//!
//! `--html` and `--metrics` both replay the two sides a second time. In JSON, the additional metrics are under
//! `comparison`.

use std::fmt;

use serde::{Deserialize, Serialize};
use switchyard_format::{Columns, aligned, capital};
use switchyard_model::Price;
use switchyard_runs::recorded::Check;
use switchyard_runs::terms::Mismatch;

use super::Study;
use super::bar::{Bar, row_label};
use super::teams::TeamChange;
use super::words::with_dollars;
use crate::metric::Metric;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// The finding, followed by the caveats.
    pub headline: String,
    /// Why the finding can't be taken at face value, such as a run that was stopped or overloaded.
    pub caveats: Vec<String>,
    /// A supporting sentence. It may be empty.
    pub detail: String,
    /// What the baseline and the change are called.
    pub labels: [String; 2],
    /// The compared metrics, most important first.
    pub bars: Vec<Bar>,
    /// The metrics that the change makes worse, whether or not they are among the bars. Those known to be noise are left out.
    pub worse: Vec<Bar>,
    /// The parts of the training time, or of the capacity that failures and checkpoints take.
    pub causes: Vec<Bar>,
    /// What keeps the change from helping more.
    pub bottleneck: Option<String>,
    /// The mean length of a run on each side, from the first submission to the last end.
    pub period_s: [f64; 2],
    /// The offered load on each side, as a share of the nodes that aren't spares. `None` if the jobs arrive as one batch.
    pub load: Option<[f64; 2]>,
    /// The load when checkpoints, repeated work, slowdowns and nodes under repair are counted too.
    pub effective_load: Option<[f64; 2]>,
    /// [`Metric::Down`] on each side.
    pub down_share: [f64; 2],
    /// How many runs on each side were given up on before their jobs finished.
    pub stopped_runs: [usize; 2],
    /// How the two sides' terms differ, if they can't be compared.
    #[serde(default)]
    pub mismatch: Option<Mismatch>,
    /// The most jobs that never started in one run, on each side. Only the library reads it.
    #[serde(skip)]
    pub never_started: [usize; 2],
    /// What a GPU-hour costs, if there is a price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub price_usd: Option<Price>,
    /// What a search tried.
    pub curve: Option<Curve>,
    /// What else a reader must know, such as jobs that never started.
    pub notes: Vec<String>,
    /// How many runs there were, what varied between them, and their period, load and down time.
    pub method: String,
    /// The change that the bars show, spelled as a question.
    pub change: Option<String>,
    /// Under Kueue, Volcano or KAI: what the change does to each team, if there are several.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub teams: Vec<TeamChange>,
    /// How the baseline compares with the waits that its trace recorded. The command prints [`Check::json`] in its place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub check: Option<Check>,
    /// The answer with the limits that the trace suggests. The other fields leave them out, except for the headline.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with_inferred_limits: Option<Box<Answer>>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Curve {
    /// What was varied.
    pub setting: String,
    /// The metric's [key](Metric::key).
    #[serde(rename = "metric")]
    pub key: String,
    #[serde(rename = "metric_id")]
    pub metric: Metric,
    pub points: Vec<Point>,
    /// The index of the point that the search chose.
    pub chosen: Option<usize>,
    /// The value that the metric had to reach: an upper limit for a wait, or a lower one for the demand served.
    pub target: Option<f64>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point {
    /// The value that was tried, in nodes or seconds.
    pub setting: f64,
    pub label: String,
    /// The mean over all runs.
    pub value: f64,
    /// The mean in dollars, for GPU-hours with a price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value_usd: Option<f64>,
}

impl Curve {
    /// The value of one of its points, with its cost if it has one.
    pub fn text(&self, point: &Point) -> String {
        with_dollars(self.metric.text(point.value), point.value_usd)
    }
}

impl Answer {
    /// Display labels for the baseline and the change. Unlike `labels`, they omit a parameter's `param=` prefix.
    pub fn titles(&self) -> [String; 2] {
        self.labels.each_ref().map(|label| label.trim_start_matches("param=").to_owned())
    }

    /// A sentence about the first metric that gets much worse, if any does.
    pub fn worst_cost(&self) -> Option<String> {
        let bar = self.worse.iter().find(|bar| bar.is_much_worse())?;
        Some(format!("The cost: {}.", bar.movement()))
    }

    /// Whether the change is one of the queues, so that the table of teams matters more than the bars.
    pub fn is_about_teams(&self) -> bool {
        let change = self.change.as_deref().unwrap_or_default();
        !self.teams.is_empty() && ["reclaim=", "quota:", "borrow:"].iter().any(|key| change.starts_with(key))
    }

    /// A sentence that lists what got worse, unless the bars show all of it.
    pub fn worse_sentence(&self) -> Option<String> {
        let item = |bar: &Bar| {
            let [before, after] = bar.texts();
            format!("{} ({before} to {after})", bar.metric.name())
        };
        let items: Vec<String> = self.worse.iter().map(item).collect();
        self.worse
            .iter()
            .any(|bar| !self.bars.contains(bar))
            .then(|| format!("What got worse: {}.", items.join(", ")))
    }

    /// The results per team as a table, with its headings first.
    pub fn team_rows(&self) -> Vec<Vec<String>> {
        let headings = [TeamChange::HEADINGS.map(str::to_owned)];
        headings.into_iter().chain(self.teams.iter().map(TeamChange::cells)).map(Vec::from).collect()
    }

    /// The causes as a table, with its headings first and the total last. It has no rows if there are no causes.
    pub fn cause_rows(&self) -> Vec<Vec<String>> {
        let Some(first) = self.causes.first() else { return Vec::new() };
        let is_training = self.bars.first().is_some_and(|bar| bar.metric == Metric::TrainingTime);
        let row = |name: String, [before, after]: [String; 2]| vec![name, before, after];
        let title = if is_training { "Training time by cause" } else { "Lost GPU-hours by cause" };
        let total = [0, 1].map(|side| {
            let cost = self.causes.iter().map(|bar| Some(bar.values_usd?[side])).sum();
            with_dollars(first.metric.text(self.causes.iter().map(|bar| bar.values[side]).sum()), cost)
        });
        let mut rows = vec![row(title.to_owned(), self.labels.clone())];
        for bar in &self.causes {
            let name = match bar.metric {
                Metric::TrainingCompute => "useful work",
                Metric::TrainingSlowdown => "slowdown",
                Metric::TrainingWrites => "checkpoint writes",
                Metric::TrainingLost => "lost work",
                Metric::TrainingRestarts => "restarts",
                Metric::TrainingPending => "time pending",
                metric => metric.name(),
            };
            rows.push(row(capital(name), bar.texts()));
        }
        rows.push(row("Total".to_owned(), total));
        rows
    }
}

/// The sentences, and the bars and the curve as tables.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", [&*self.headline, &self.detail].join("\n").trim_end())?;
        self.bottleneck.iter().try_for_each(|bottleneck| writeln!(f, "{bottleneck}"))?;
        if !self.bars.is_empty() {
            let [before, after] = &self.labels;
            let priced = self.bars.iter().filter(|bar| bar.values_usd.is_some()).flat_map(Bar::texts);
            let width =
                priced.chain(self.labels.clone()).map(|text| text.chars().count()).fold(10, usize::max);
            let released = self.bars.iter().map(|bar| (row_label(bar.metric), bar));
            // A metric whose released label isn't its name gets a second row.
            let renamed = self.bars.iter().map(|bar| (bar.title(), bar));
            let rows: Vec<_> =
                released.chain(renamed.filter(|(name, bar)| *name != row_label(bar.metric))).collect();
            let first = rows.iter().map(|(label, _)| label.len()).fold(20, usize::max);
            let columns = Columns { widths: vec![first, width, width], left_aligned: 1 };
            writeln!(f, "\n{}", columns.line(&["", before, after]))?;
            for (label, bar) in rows {
                let [before, after] = bar.texts();
                let noise = if bar.is_noise && bar.differs() { "  within the noise" } else { "" };
                writeln!(f, "{}{noise}", columns.line(&[label, before, after]))?;
            }
        }
        if let Some(limited) = &self.with_inferred_limits
            && !limited.bars.is_empty()
        {
            let bars =
                limited.bars.iter().map(|bar| format!("{} {}", bar.metric.name(), bar.texts().join(" to ")));
            writeln!(
                f,
                "\nThe table leaves out the inferred limits. With them: {}.",
                bars.collect::<Vec<_>>().join(", ")
            )?;
        }
        self.recorded_sentence().iter().try_for_each(|recorded| writeln!(f, "\n{recorded}"))?;
        self.worse_sentence().iter().try_for_each(|worse| writeln!(f, "\n{worse}"))?;
        if !self.causes.is_empty() {
            writeln!(f, "\n{}", aligned(&self.cause_rows()))?;
        }
        if !self.teams.is_empty() {
            writeln!(f, "\n{}", aligned(&self.team_rows()))?;
        }
        if let Some(curve) = &self.curve {
            writeln!(f, "\n{:20}  {}", curve.setting, row_label(curve.metric))?;
            for (index, point) in curve.points.iter().enumerate() {
                let mark = if curve.chosen == Some(index) { "  <-" } else { "" };
                writeln!(f, "{:20}  {}{mark}", point.label, curve.text(point))?;
            }
        }
        writeln!(f, "\n{}", self.method)?;

        self.notes.iter().try_for_each(|note| writeln!(f, "{note}"))
    }
}

/// The metric that failures and checkpoints are judged by.
pub(super) fn cost_metric(study: &Study) -> Metric {
    if study.training_time().is_some() { Metric::TrainingTime } else { Metric::Wasted }
}

pub(super) fn mean<T>(runs: &[T], value: impl Fn(&T) -> f64) -> f64 {
    runs.iter().map(value).sum::<f64>() / runs.len().max(1) as f64
}
