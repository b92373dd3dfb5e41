//! A finished comparison as the tab shows it: sentences, tables of text, and curves of a fixed number of points.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_actions::policy::policy_title;
use switchyard_actions::words::grouped;
use switchyard_engine::compare::{Breakdown, Compare, Plan, Runs};
use switchyard_engine::comparison::{Compared, Comparison, NOTHING, Row};
use switchyard_engine::metric::{Metric, MetricUnit};
use switchyard_engine::recorded;
use switchyard_engine::recorded::Check;
use switchyard_engine::replicate::Replicate;
use switchyard_engine::teams::TeamTable;
use switchyard_engine::verdict::Verdict;
use switchyard_engine::waits::{GroupWaits, JobSize, Tally};
use switchyard_format::capital;
use switchyard_model::{JobId, SimTime};
use switchyard_report::chart;
use switchyard_report::chart::Chart;
use switchyard_scheduler::metrics::{CutOff, Series};

use super::sentences;

/// Maximum number of rows in the account and user tables.
const MOST_GROUPS: usize = 50;
/// Number of points in a curve of peak values. `MEANS` is the number in a curve of means.
const PEAKS: u32 = 400;
const MEANS: u32 = 100;

#[derive(Debug, Serialize, Deserialize)]
pub struct Results {
    pub headline: String,
    /// What was run.
    pub scope: String,
    pub cautions: Vec<String>,
    /// Whether the runs had inferred outages and holds.
    pub is_calibrated: bool,
    pub tables: Vec<Table>,
    /// The name of the first workload, such as "seed 56". Curves, decisions and start times come from it.
    pub workload: String,
    pub plots: Vec<Plot>,
    /// Where the curves begin: at a snapshot, or at 0.
    pub from_micros: u64,
    /// Where the curves end.
    pub until_micros: u64,
    /// The first differing decision of each variant after the first.
    pub decisions: Vec<Decision>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Table {
    pub title: String,
    /// The metric's definition.
    pub about: String,
    /// The rows, starting with the header.
    pub rows: Vec<Vec<String>>,
    /// If the rows are variants, whether each beats the first. `None` means inconclusive.
    pub better: Vec<Option<bool>>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Plot {
    pub title: String,
    /// The unit suffix for values.
    pub unit: String,
    /// Each variant's values, in equal time buckets.
    pub curves: Vec<Vec<f32>>,
    /// When each peak occurs, as a fraction of the time range. Empty for curves of means.
    pub peaks: Vec<Vec<f64>>,
}

/// The first decision in which a variant differs from the first one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Decision {
    pub words: String,
    /// The decision's time in microseconds and its job, or `None` if the variants never differ.
    pub place: Option<(u64, JobId)>,
}

impl Results {
    /// The time that the curves cover.
    pub const fn length_micros(&self) -> u64 {
        self.until_micros.saturating_sub(self.from_micros)
    }

    pub fn of(plan: &Plan, compare: &Compare, runs: &Runs) -> Results {
        let comparison = &Comparison::new(&runs.design, &runs.trials);
        let titles = &sentences::titles(plan);
        let mut tables: Vec<Table> = match runs.trials.len() {
            1 => vec![overview(comparison, titles)],
            _ => comparison
                .shown()
                .into_iter()
                .map(|compared| quantity(comparison, titles, compared))
                .collect(),
        };
        let teams = TeamTable::of_comparison(comparison, titles);
        let wait = Metric::MeanWait;
        let accounts =
            groups(titles, wait, "account", &GroupWaits::total(&runs.breakdowns, |replay| &replay.accounts))
                .filter(|_| teams.is_empty());
        // Who gains and who pays is what Kueue, Volcano and KAI are compared for, so it follows the first table.
        let teams = teams.into_iter().map(|TeamTable { title, about, rows }| Table {
            title,
            about,
            rows,
            ..Table::default()
        });
        tables.splice(tables.len().min(1)..tables.len().min(1), teams);
        tables.push(sizes(titles, wait, &GroupWaits::total(&runs.breakdowns, |replay| &replay.sizes)));
        if let Some(check) = &runs.recorded {
            let (period, periods) = check.timeline();
            tables.push(recorded_table(check, "job size", &check.sizes));
            tables.push(recorded_table(check, period, periods));
        }
        tables.extend(accounts);
        tables.extend(groups(
            titles,
            wait,
            "user",
            &GroupWaits::total(&runs.breakdowns, |replay| &replay.users),
        ));
        let mut charts = chart::overlaid(comparison);
        let schedules: Vec<_> =
            runs.breakdowns.iter().filter_map(|all| Some(&all.first()?.schedule)).collect();
        let mut decisions: Vec<_> = schedules
            .iter()
            .skip(1)
            .map(|other| sentences::decision(&runs.design.fleet, schedules[0], other))
            .collect();
        if let Some(next_part) = second_part(runs) {
            charts.iter_mut().for_each(|chart| chart.until = chart.until.min(next_part));
            // From that time on, the scene may schedule differently.
            for decision in &mut decisions {
                decision.place.take_if(|(at, _)| *at >= next_part.as_micros());
            }
        }
        let from = compare.experiment.run.begins_at();
        let (warning, recorded) = runs.recorded.as_ref().map(sentences::recorded).unwrap_or_default();
        let note = runs.recorded.as_ref().and_then(Check::calibration_note);
        Results {
            headline: [warning, vec![comparison.headline(titles)], recorded, comparison.unmodeled_settings()]
                .concat()
                .join(" "),
            scope: [sentences::scope(comparison)].into_iter().chain(note).collect::<Vec<_>>().join(" "),
            is_calibrated: !runs.calibration.is_empty(),
            cautions: [
                sentences::time_limits(
                    comparison,
                    titles,
                    &runs.breakdowns.iter().map(|all| total_cut_off(all)).collect::<Vec<_>>(),
                ),
                sentences::cautions(comparison, titles),
                comparison.queue_cautions(titles),
                compare.experiment.run.pods().iter().flat_map(|pods| pods.notes.clone()).collect(),
            ]
            .concat(),
            tables,
            workload: sentences::first_workload(comparison),
            plots: charts.iter().map(|chart| plot_from(chart, from)).collect(),
            from_micros: from.as_micros(),
            until_micros: charts.first().map_or(0, |chart| chart.until.max(from).as_micros()),
            decisions,
        }
    }
}

/// From this time on, the scene has more jobs than the first part of the trace.
fn second_part(runs: &Runs) -> Option<SimTime> {
    let Replicate::Slice { from, .. } = runs.design.replicates.get(1)? else { return None };
    Some(runs.design.trace.as_ref()?.jobs.get(*from as usize)?.spec.submit)
}

fn total_cut_off(replays: &[Breakdown]) -> CutOff {
    let mut total = CutOff::default();
    for Breakdown { cut_off, .. } in replays {
        total.jobs += cut_off.jobs;
        total.time += cut_off.time;
        total.demanded += cut_off.demanded;
    }
    total
}

impl Table {
    /// A row with its column headers, for screen readers.
    pub fn spoken(&self, row: &[String]) -> String {
        let cells = self.rows.first().into_iter().flatten().zip(row).skip(1);
        let cells: Vec<String> = cells.map(|(head, cell)| format!("{head} {cell}")).collect();
        format!("{}: {}", row.first().map_or("", String::as_str), cells.join(", "))
    }
}

impl Plot {
    pub fn highest(&self) -> f32 {
        self.curves.iter().flatten().copied().fold(0.0, f32::max)
    }

    /// The time and value of a variant's highest peak within `reach` of `share`. Ties go to the nearest.
    pub fn peak_near(&self, variant: usize, share: f64, reach: f64) -> Option<(f64, f32)> {
        let (curve, peaks) = (self.curves.get(variant)?, self.peaks.get(variant)?);
        let stretch = |share: f64| ((share * curve.len() as f64) as usize).min(curve.len().saturating_sub(1));
        let near = (stretch(share - reach)..=stretch(share + reach))
            .filter_map(|place| Some((*peaks.get(place)?, *curve.get(place)?)));
        near.max_by(|a, b| a.1.total_cmp(&b.1).then((b.0 - share).abs().total_cmp(&(a.0 - share).abs())))
    }

    /// The variant and time of the peak nearest to a pointer at height `value`. Ties go to `chosen`.
    pub fn pointed_peak(&self, chosen: usize, share: f64, reach: f64, value: f32) -> Option<(usize, f64)> {
        let peaks = std::iter::once(chosen).chain(0..self.curves.len()).filter_map(|variant| {
            let (share, peak) = self.peak_near(variant, share, reach)?;
            Some(((variant, share), (peak - value).abs()))
        });
        peaks.min_by(|a, b| a.1.total_cmp(&b.1)).map(|(nearest, _)| nearest)
    }

    /// A variant's formatted value at this fraction of the time range.
    pub fn reading(&self, variant: usize, share: f64) -> String {
        let curve = self.curves.get(variant).map_or(&[][..], Vec::as_slice);
        let value = curve.get((share * curve.len() as f64) as usize).or(curve.last());
        let kind = if self.unit.is_empty() { "up to" } else { "about" };
        format!("{kind} {:.0}{}", f64::from(value.copied().unwrap_or(0.0)), self.unit)
    }
}

/// Plots a chart starting at `from`.
fn plot_from(chart: &Chart<'_>, from: SimTime) -> Plot {
    if from == SimTime::ZERO {
        return plot(chart);
    }
    let moved = |at: SimTime| SimTime::ZERO + at.max(from).since(from);
    let later = |curve: &&Series| {
        let mut before = 0;
        let changes = curve.steps().iter().map(|step| {
            let value = i64::try_from(step.value).unwrap_or(i64::MAX);
            (moved(step.at), value - std::mem::replace(&mut before, value))
        });
        Series::of_changes(changes.collect())
    };
    let curves: Vec<Series> = chart.curves.iter().map(later).collect();
    plot(&Chart {
        title: chart.title.clone(),
        curves: curves.iter().collect(),
        until: moved(chart.until),
        whole: chart.whole,
        stretch: chart.stretch,
    })
}

fn plot(chart: &Chart<'_>) -> Plot {
    let count = if chart.stretch.is_some() { MEANS } else { PEAKS };
    let curves = chart.curves.iter().map(|curve| chart.columns(curve, count)).collect();
    let of_peaks = chart.curves.iter().filter(|_| chart.stretch.is_none());
    let peaks = of_peaks.map(|curve| peaks(curve, chart.until.as_micros())).collect();
    Plot { title: chart.title.clone(), unit: chart.unit().to_owned(), curves, peaks }
}

/// The midpoint of each bucket's highest step, as a fraction of the time range.
fn peaks(curve: &Series, until_micros: u64) -> Vec<f64> {
    let length = until_micros / u64::from(PEAKS);
    let after = |at| curve.steps().iter().skip(curve.steps().partition_point(|step| step.at <= at));
    let peak = |stretch: u64| {
        let [from, to] = [stretch, stretch + 1].map(|edge| SimTime::from_micros(edge * length));
        let steps = after(from).take_while(|step| step.at < to);
        let (_, begin) = steps.map(|step| (step.value, step.at)).fold((curve.at(from), from), Ord::max);
        let end = after(begin).next().map_or(to, |step| step.at.min(to));
        begin.as_micros().midpoint(end.as_micros()) as f64 / until_micros.max(1) as f64
    };
    (0..PEAKS.into()).map(peak).collect()
}

fn row(name: &str, mut cells: Vec<String>) -> Vec<String> {
    cells.insert(0, name.to_owned());
    cells
}

/// The table for one metric, as in the output of `switchyard compare`.
fn quantity(
    comparison: &Comparison<'_>,
    titles: &[String],
    Compared { quantity, unit, rows }: &Compared,
) -> Table {
    let n = comparison.design.replicates.len();
    let heads = comparison.column_titles().iter().map(|&title| title.to_owned()).collect();
    let mut lines = vec![row(&format!("{}{}", quantity.title(), unit.head()), heads)];
    lines.extend(titles.iter().zip(rows).map(|(name, of)| row(name, of.cells(*unit, n > 1))));
    let better = |row: &Row| row.is_clear().then_some(row.verdict == Some(Verdict::Better));
    Table {
        title: capital(quantity.title()),
        about: format!(
            "{} {}",
            quantity.definition,
            sentences::reading(comparison, titles.first().map_or("", String::as_str))
        ),
        rows: lines,
        better: rows.iter().map(better).collect(),
    }
}

/// The metrics table for a single replay.
fn overview(comparison: &Comparison<'_>, titles: &[String]) -> Table {
    let mut rows = vec![row("metric", titles.to_vec())];
    let mut about = String::new();
    for Compared { quantity, unit, rows: values } in comparison.shown() {
        let cells = values.iter().map(|value| unit.shown(value.sample.mean)).collect();
        rows.push(row(&format!("{}{}", quantity.title(), unit.head()), cells));
        about += &format!("{}: {} ", capital(quantity.title()), quantity.definition);
    }
    for trial in comparison.trials.iter().flatten() {
        for metric in [Metric::MedianWait, Metric::MaxWait] {
            rows.extend(metric.of(trial).map(|value| row(metric.name(), vec![metric.text(value)])));
        }
        rows.push(row("jobs backfilled", vec![grouped(trial.summary.backfilled as u64)]));
    }
    Table { title: "Summary".to_owned(), about, rows, ..Table::default() }
}

/// The recorded waits next to those of the policy that comes closest to them.
fn recorded_table(check: &Check, by: &str, groups: &[recorded::Row]) -> Table {
    let mut rows = vec![row(by, recorded::Row::HEADINGS.map(str::to_lowercase).into())];
    rows.extend(groups.iter().chain([&check.overall]).map(recorded::Row::cells));
    let about = format!(
        "The mean wait that the trace recorded, next to that with {}, which comes closest to it.",
        policy_title(&check.policy)
    );
    Table { title: format!("Recorded wait by {by}"), about, rows, ..Table::default() }
}

/// Wait times by account or user, or `None` if the jobs don't name any.
fn groups(titles: &[String], wait: Metric, noun: &str, waits: &GroupWaits<Arc<str>>) -> Option<Table> {
    let all = waits.by_job_count();
    all.iter().find(|(name, _)| !name.is_empty())?;
    let shown = all.iter().take(MOST_GROUPS);
    let shown =
        shown.map(|(name, tallies)| (if name.is_empty() { "(none)" } else { name }.to_owned(), *tallies));
    let mut rows = wait_rows(titles, wait, &shown.collect::<Vec<_>>());
    if all.len() > MOST_GROUPS {
        rows.push(vec![format!("and {} more", grouped((all.len() - MOST_GROUPS) as u64))]);
    }
    let about = format!(
        "The {} of each {noun}'s started jobs, across all workloads. Rows are sorted by number of jobs.",
        wait.name()
    );
    Some(Table { title: format!("Wait by {noun}"), about, rows, ..Table::default() })
}

fn sizes(titles: &[String], wait: Metric, waits: &GroupWaits<JobSize>) -> Table {
    let sizes: Vec<_> =
        waits.in_order().into_iter().map(|(size, tallies)| (size.to_string(), tallies)).collect();
    let about = format!(
        "The {} of the jobs that started, across all workloads. Jobs are grouped by their total GPUs, or by CPUs if they use no GPUs.",
        wait.name()
    );
    let rows = wait_rows(titles, wait, &sizes);
    Table { title: "Wait by job size".to_owned(), about, rows, ..Table::default() }
}

/// A header, then each group's number of jobs and its mean wait under each variant.
fn wait_rows(titles: &[String], wait: Metric, groups: &[(String, &[Tally])]) -> Vec<Vec<String>> {
    let means = groups.iter().flat_map(|(_, tallies)| *tallies).filter_map(Tally::mean_wait_secs);
    let unit = MetricUnit::Seconds.for_people(means.fold(0.0, f64::max));
    let mean =
        |tally: &Tally| tally.mean_wait_secs().map_or_else(|| NOTHING.to_owned(), |secs| unit.shown(secs));
    let mut rows = vec![row(&format!("{}{}", wait.name(), unit.head()), row("jobs", titles.to_vec()))];
    for (name, tallies) in groups {
        let jobs = tallies.first().map_or(0, |tally| tally.jobs);
        rows.push(row(name, row(&grouped(jobs), tallies.iter().map(mean).collect())));
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plot_begins_at_a_snapshot() {
        let at = SimTime::from_secs;
        let curve = Series::of_changes(vec![(at(100), 9), (at(200), -6), (at(950), -2)]);
        let chart = Chart {
            title: String::new(),
            curves: vec![&curve],
            until: at(1_000),
            whole: None,
            stretch: None,
        };
        let plot = plot_from(&chart, at(900));
        assert_eq!([0.0, 0.6].map(|share| plot.reading(0, share)), ["up to 3", "up to 1"]);
    }
}
