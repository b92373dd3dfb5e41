//! Turns the runs of a baseline and a change into one sentence and a few bars.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::bar::{Bar, released_label};
use super::cluster::Cluster;
use super::measure::{Measures, mean_of};
use super::question::Change;
use super::teams::{self, TeamChange};
use super::words::{amount, count, rounded};
use super::{Jobs, Study};
use crate::comparison::ENOUGH;
use crate::metric::{Metric, ReleasedKey};
use crate::replay::caveat;
use crate::settings::Group;
use crate::text::{aligned, capital, counted, grouped};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    pub headline: String,
    /// A supporting sentence. It may be empty.
    pub detail: String,
    /// What the baseline and the change are called.
    pub labels: [String; 2],
    /// The most important metric comes first.
    pub bars: Vec<Bar>,
    /// What a search tried.
    pub curve: Option<Curve>,
    /// What else a reader must know, such as jobs that never started.
    pub notes: Vec<String>,
    /// How many runs there were, and what varied between them.
    pub method: String,
    /// The change that the bars show, spelled as a question.
    pub change: Option<String>,
    /// Under Kueue, Volcano or KAI: what the change does to each team, if there are several.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub teams: Vec<TeamChange>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Curve {
    /// What was varied.
    pub setting: String,
    /// The metric's [released key](ReleasedKey).
    #[serde(rename = "metric")]
    pub key: String,
    #[serde(rename = "metric_id")]
    pub metric: Metric,
    pub points: Vec<Point>,
    /// The index of the point that the search chose.
    pub chosen: Option<usize>,
    /// The value that the metric had to stay under.
    pub target: Option<f64>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point {
    /// Nodes or seconds.
    pub setting: f64,
    pub label: String,
    /// The mean over all runs.
    pub value: f64,
}

impl Answer {
    /// Whether the change is one of the queues, so that the table of teams matters more than the bars.
    pub fn is_about_teams(&self) -> bool {
        let change = self.change.as_deref().unwrap_or_default();
        !self.teams.is_empty() && ["reclaim=", "quota:", "borrow:"].iter().any(|key| change.starts_with(key))
    }
}

/// The sentences, and the bars and the curve as tables.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", [&*self.headline, &self.detail].join("\n").trim_end())?;
        if !self.bars.is_empty() {
            let [before, after] = &self.labels;
            let width = before.chars().count().max(after.chars().count()).max(10);
            writeln!(f, "\n{:20}  {before:>width$}  {after:>width$}", "")?;
            for bar in &self.bars {
                let [before, after] = bar.texts();
                let noise = if bar.is_noise && before != after { "  within the noise" } else { "" };
                writeln!(f, "{:20}  {before:>width$}  {after:>width$}{noise}", released_label(bar.metric))?;
            }
        }
        if !self.teams.is_empty() {
            let rows = [TeamChange::HEADINGS.map(str::to_owned)]
                .into_iter()
                .chain(self.teams.iter().map(TeamChange::cells));
            writeln!(f, "\n{}", aligned(&rows.map(Vec::from).collect::<Vec<_>>()))?;
        }
        if let Some(curve) = &self.curve {
            writeln!(f, "\n{:20}  {}", curve.setting, released_label(curve.metric))?;
            for (index, point) in curve.points.iter().enumerate() {
                let mark = if curve.chosen == Some(index) { "  <-" } else { "" };
                writeln!(f, "{:20}  {}{mark}", point.label, curve.metric.text(point.value))?;
            }
        }
        writeln!(f, "\n{}", self.method)?;
        for metric in self.bars.iter().map(|bar| bar.metric) {
            let key = ReleasedKey::of(metric);
            key.clarification(&released_label(metric), metric)
                .iter()
                .try_for_each(|text| writeln!(f, "{text}"))?;
        }
        self.notes.iter().try_for_each(|note| writeln!(f, "{note}"))
    }
}

/// The metric that failures and checkpoints are judged by.
pub(super) fn cost_metric(study: &Study) -> Metric {
    if study.training_time().is_some() { Metric::TrainingTime } else { Metric::Wasted }
}

fn metrics(study: &Study, change: &Change, changed: &Cluster) -> Vec<Metric> {
    let is_training = study.training_time().is_some();
    let has_waste = [&study.cluster, changed]
        .iter()
        .map(|cluster| &cluster.conditions.reliability)
        .any(|own| own.has_failures() || own.checkpoint.is_some());
    match change {
        Change::Checkpoint(_) | Change::FailureRate(_) | Change::Spares(_) if is_training => {
            vec![Metric::TrainingTime, Metric::TrainingEfficiency, Metric::Wasted]
        }
        Change::Setting(spec) if spec.has_any(Group::Failures) && spec.stop_after.is_none() && has_waste => {
            vec![cost_metric(study), Metric::MeanWait, Metric::Utilization]
        }
        Change::Checkpoint(_) | Change::FailureRate(_) => {
            vec![Metric::Wasted, Metric::MeanWait, Metric::Utilization]
        }
        Change::Hardware(_) if is_training => {
            vec![Metric::TrainingTime, Metric::MeanWait, Metric::Utilization]
        }
        _ if is_training => vec![Metric::MeanWait, Metric::Utilization, Metric::TrainingTime],
        _ => vec![
            Metric::MeanWait,
            Metric::Utilization,
            if has_waste { Metric::Wasted } else { Metric::P95Wait },
        ],
    }
}

/// What a cluster is called next to its bars.
fn label(cluster: &Cluster, change: &Change) -> String {
    let reliability = &cluster.conditions.reliability;
    match change {
        Change::Nodes(_) | Change::MoreNodes(_) => count(cluster.nodes(), "node"),
        Change::Hardware(_) => cluster
            .conditions
            .hardware
            .as_ref()
            .map(|hardware| hardware.title.to_string())
            .unwrap_or_default(),
        Change::Policy(policy) if !policy.modifiers.is_empty() => cluster.policy.name.to_string(),
        Change::Setting(_) => "Baseline".to_owned(),
        Change::Policy(_) => cluster.policy.name.split('+').next().unwrap_or_default().to_owned(),
        Change::Backfill(_) => {
            if cluster.policy.has_backfill() { "Backfill" } else { "No backfill" }.to_owned()
        }
        Change::Checkpoint(_) => {
            reliability.checkpoint.map_or("No checkpoints".to_owned(), |time| format!("Every {time}"))
        }
        Change::FailureRate(_) if !reliability.fault_trace.is_empty() => "Fault trace".to_owned(),
        Change::FailureRate(_) if reliability.has_failures() => {
            format!("Failure rate {}", reliability.failure_rate)
        }
        Change::FailureRate(_) => "No failures".to_owned(),
        Change::Spares(_) => count(reliability.spares, "spare"),
        Change::Reclaim(_) => if cluster.reclaims() { "Reclaim" } else { "No reclaim" }.to_owned(),
        Change::Quota(team, _) | Change::Borrow(team, _) => {
            let queue = cluster.teams().into_iter().find(|queue| *queue.name == **team);
            let (quota, limit) = queue.map_or((None, None), |queue| (queue.quota, queue.limit));
            let total = cluster.build().map_or(0.0, |fleet| fleet.capacity().gpus.into());
            match (change, quota, limit.filter(|limit| *limit < total)) {
                (Change::Quota(..), Some(quota), _) => format!("Quota {}", amount(quota)),
                (Change::Quota(..), None, _) => "Unlimited quota".to_owned(),
                (_, Some(quota), Some(limit)) if limit > quota => {
                    format!("Borrows up to {}", amount(limit - quota))
                }
                (_, Some(_), Some(_)) => "No borrowing".to_owned(),
                _ => "Borrows freely".to_owned(),
            }
        }
    }
}

/// `With 8 more nodes`.
fn opening(baseline: &Cluster, change: &Change, changed: &Cluster) -> String {
    let (before, after) = (baseline.nodes(), changed.nodes());
    match change {
        Change::Nodes(_) | Change::MoreNodes(_) if after == before => {
            "With the same number of nodes".to_owned()
        }
        Change::Nodes(_) | Change::MoreNodes(_) => {
            format!(
                "With {}",
                count(after.abs_diff(before), if after > before { "more node" } else { "fewer node" })
            )
        }
        Change::Hardware(hardware) => format!("On {}", hardware.title),
        Change::Policy(policy) => format!("With {policy}"),
        Change::Setting(_) => format!("With {change}"),
        Change::Backfill(on) => if *on { "With backfill" } else { "Without backfill" }.to_owned(),
        Change::Checkpoint(None) => "Without checkpoints".to_owned(),
        Change::Checkpoint(Some(interval)) => format!("With a checkpoint every {interval}"),
        Change::FailureRate(rate) if *rate > 0.0 => format!("At {rate} failures per 1,000 node-days"),
        Change::FailureRate(_) => "Without failures".to_owned(),
        Change::Spares(spares) => format!("With {}", count(*spares, "hot spare")),
        Change::Reclaim(on) => if *on { "With reclaim" } else { "Without reclaim" }.to_owned(),
        Change::Quota(team, gpus) => format!("If {team} has a quota of {}", count(*gpus, "GPU")),
        Change::Borrow(team, Some(0)) => format!("If {team} can't borrow"),
        Change::Borrow(team, Some(gpus)) => format!("If {team} can borrow {}", count(*gpus, "GPU")),
        Change::Borrow(team, None) => format!("If {team} can borrow freely"),
    }
}

fn unfinished(runs: &[Measures]) -> usize {
    runs.iter().filter(|run| run.training.is_some_and(|training| !training.is_finished)).count()
}

pub(super) fn mean<T>(runs: &[T], value: impl Fn(&T) -> f64) -> f64 {
    runs.iter().map(value).sum::<f64>() / runs.len().max(1) as f64
}

/// What failures cost, if they are all that differs: `[with, without]`.
fn cost_of_failures(study: &Study, [with, without]: [&[Measures]; 2]) -> Option<(String, String)> {
    let (cost, waste) = (Bar::of(cost_metric(study), without, with), Bar::of(Metric::Wasted, without, with));
    let extra = |bar: &Bar| (bar.values[1] - bar.values[0]).max(0.0);
    let hours = counted(amount(extra(&waste)), "GPU-hour");
    if study.training_time().is_none() {
        let jobs = counted(amount(mean(with, |run| run.interruptions as f64)), "job");
        return cost
            .is_clear
            .then(|| (format!("Failures waste {hours}."), format!("They interrupt {jobs} on average.")));
    }
    let times =
        counted(amount(mean(with, |run| run.training.map_or(0.0, |run| run.interruptions.into()))), "time");
    let detail = format!("It is interrupted {times} on average. Failures waste {hours} across all jobs.");
    if unfinished(with) > 0 {
        let remedy = if study.cluster.conditions.reliability.checkpoint.is_none() {
            " without checkpoints"
        } else {
            ""
        };
        return Some((format!("Failures keep the training run from finishing{remedy}."), detail));
    }
    cost.is_clear.then(|| (format!("Failures add {} to the training run.", rounded(extra(&cost))), detail))
}

pub(super) fn of_change(
    study: &Study,
    change: &Change,
    changed: &Cluster,
    runs: &[Vec<Measures>; 2],
) -> Answer {
    let ([before, after], count) = (runs, study.seeds.len());
    let bars: Vec<Bar> =
        metrics(study, change, changed).into_iter().map(|metric| Bar::of(metric, before, after)).collect();
    let opening = opening(&study.cluster, change, changed);
    let mut headline = format!("{opening}, {}.", bars[0].movement());
    let others = || bars[1..].iter().filter(|bar| bar.matters());
    let trade_off = others().find(|bar| bars[0].matters() && bar.is_better() != bars[0].is_better());
    let mut detail = match (trade_off, others().next()) {
        (Some(bar), _) if bars[0].is_better() => format!("The trade-off: {}.", bar.movement()),
        (Some(bar), _) => format!("In return, {}.", bar.movement()),
        (None, Some(bar)) => format!("{}.", capital(&bar.movement())),
        (None, None) if count < ENOUGH => String::new(),
        (None, None) => "No other metric shows a clear change.".to_owned(),
    };
    let teams = Some(TeamChange::all(runs)).filter(|teams| teams.len() > 1).unwrap_or_default();
    match change {
        Change::Reclaim(_) => (headline, detail) = teams::sentences(&opening, &teams, None),
        Change::Quota(team, _) | Change::Borrow(team, _) => {
            (headline, detail) = teams::sentences(&opening, &teams, Some(team));
        }
        _ => {}
    }
    let never = |runs: &[Measures]| mean(runs, |run| run.never_started as f64);
    let fails = [&study.cluster, changed].map(|cluster| cluster.conditions.reliability.has_failures());
    if never(after) > never(before) {
        headline = format!("{opening}, {} can never start.", counted(amount(never(after)), "job"));
        detail = "The metrics leave those jobs out, so they look better than they are.".to_owned();
    } else if fails[0] != fails[1] {
        let cost = cost_of_failures(study, if fails[0] { [before, after] } else { [after, before] });
        (headline, detail) = cost.unwrap_or((headline, detail));
    } else if bars[0].metric == Metric::TrainingTime {
        match (unfinished(before), unfinished(after)) {
            (0, 0) => {}
            (_, 0) => headline = format!("{opening}, the training run finishes in {}.", bars[0].texts()[1]),
            _ => headline = format!("{opening}, the training run may never finish."),
        }
    }
    let headline = with_unmodeled(headline, runs.iter().flatten());
    let mut labels = [&study.cluster, changed].map(|cluster| label(cluster, change));
    match change {
        Change::Setting(_) => labels[1] = change.to_string(),
        Change::Policy(policy) => labels[1] = policy.to_string(),
        _ => {}
    }
    let mut notes = notes(study, &labels, runs);
    notes.extend(lost_to_preemption(&bars, runs));
    notes.extend([&study.cluster, changed].into_iter().find_map(|cluster| caveat(&cluster.policy)));
    let sides = [&study.cluster, changed].into_iter().zip(runs);
    notes.extend(
        sides
            .filter_map(|(cluster, runs)| runs.first()?.queue_notes.translation(&cluster.policy.name))
            .next_back(),
    );
    match change {
        Change::Hardware(_) if study.cluster.has_measured_speedup(changed) => {
            notes.push("GPU jobs run at the speedup that you measured.".to_owned());
        }
        Change::Hardware(hardware) => notes.push(format!(
            "This assumes that compute scales with peak TFLOP/s. Real jobs often gain less, so set your measured speedup if \
             you have one, as in speedup={}:1.5.",
            hardware.name
        )),
        _ => {}
    }
    let change = Some(change.to_string());
    Answer {
        headline,
        detail,
        labels,
        bars,
        curve: None,
        notes,
        method: method(study, before),
        change,
        teams,
    }
}

/// Evictions can raise utilization by running work that is then thrown away, so an answer says what is left without it.
fn lost_to_preemption(bars: &[Bar], runs: &[Vec<Measures>; 2]) -> Option<String> {
    let utilization = bars.iter().find(|bar| bar.metric == Metric::Utilization)?;
    let has_gpus = runs[0].first()?.values.contains_key(&Metric::GpuUtilization);
    let metric = if has_gpus { Metric::EffectiveGpuUtilization } else { Metric::EffectiveCpuUtilization };
    let [before, after] = runs.each_ref().map(|runs| metric.text(mean_of(metric, runs)));
    // With failures or checkpoints, wasted GPU-hours say it better, because they allow for saved work.
    let is_telling = runs.iter().flatten().all(|run| !run.is_time_pending)
        && utilization.texts() != [before.clone(), after.clone()];
    is_telling.then(|| format!("Utilization includes preempted work. Without it, the {} is {before} before the change and {after} after.", metric.name()))
}

fn notes(study: &Study, labels: &[String; 2], runs: &[Vec<Measures>; 2]) -> Vec<String> {
    let (mut notes, count) = (Vec::new(), study.seeds.len());
    for (label, runs) in labels.iter().zip(runs) {
        if let Some(why) = runs.iter().find_map(|run| run.why_never.as_ref()) {
            let jobs = counted(amount(mean(runs, |run| run.never_started as f64)), "job");
            notes.push(format!("{label}: {jobs} never started. {why}"));
        }
        notes.extend(
            runs.iter().find_map(|run| run.queue_notes.loops()).map(|loops| format!("{label}: {loops}")),
        );
        if unfinished(runs) > 0 {
            notes.push(format!(
                "{label}: the training run was stopped before it finished in {} of {count} runs, so its time is a lower bound.", unfinished(runs) ));
        } else if let Some(why) = runs.iter().find_map(|run| run.stopped.as_ref()) {
            notes.push(format!("{label}: a run was stopped early, so its metrics are incomplete. {why}"));
        }
    }
    let timed_out = runs.each_ref().map(|runs| mean(runs, |run| run.timed_out as f64));
    if timed_out.iter().any(|jobs| *jobs > 0.0) {
        notes.push(format!(
            "Jobs cut off at their time limit: {} before, {} after.",
            amount(timed_out[0]),
            amount(timed_out[1])
        ));
    }
    if count < ENOUGH {
        notes.push(format!("These differences may be noise. It takes at least {ENOUGH} runs to tell."));
    }
    notes
}

pub(super) fn method(study: &Study, baseline: &[Measures]) -> String {
    let jobs = grouped(mean(baseline, |run| run.jobs as f64).round() as u64);
    let runs = counted(study.seeds.len(), "run");
    let failures = if study.cluster.conditions.reliability.has_failures() { " and failures" } else { "" };
    match study.jobs {
        Jobs::Trace(_) => {
            format!("Averaged over {runs} with the same {jobs} jobs{failures}, with submit times varied.")
        }
        _ if study.seeds.len() == 1 => {
            format!("One run, with the same {jobs} jobs{failures} before and after the change.")
        }
        _ => format!(
            "Mean of {runs} with different seeds. Each has the same {jobs} jobs{failures} before and after the change."
        ),
    }
}

/// A headline, followed by the settings that could change it but aren't modeled.
pub(super) fn with_unmodeled<'a>(headline: String, runs: impl IntoIterator<Item = &'a Measures>) -> String {
    match runs.into_iter().find_map(|run| run.queue_notes.not_modeled()) {
        Some(unmodeled) => format!("{headline} {unmodeled}"),
        None => headline,
    }
}
