//! A finished comparison as the tab shows it: sentences, tables of text, and curves of a fixed number of points.

use serde::{Deserialize, Serialize};
use switchyard_experiment::chart::{self, Chart};
use switchyard_experiment::comparison::{Compared, Comparison, ENOUGH, NOTHING, Row};
use switchyard_experiment::figure::FigureUnit;
use switchyard_experiment::text::capital;
use switchyard_experiment::waits::{GroupWaits, Tally};
use switchyard_model::JobId;
use switchyard_scheduler::metrics::Verdict;

use super::runner::Work;
use super::sentences::{self, duration};
use crate::words::{counted, grouped};

/// Rows of the tables of accounts and users.
const MOST_GROUPS: usize = 50;
/// Points of a curve of peaks, and of one of means.
const PEAKS: u32 = 400;
const MEANS: u32 = 100;

#[derive(Debug, Serialize, Deserialize)]
pub struct Results {
    pub headline: String,
    /// What was run.
    pub scope: String,
    pub cautions: Vec<String>,
    pub tables: Vec<Table>,
    /// The first workload, which curves, decisions and starts are of: "seed 56".
    pub workload: String,
    pub plots: Vec<Plot>,
    /// Where the curves end.
    pub until_micros: u64,
    /// For each variant but the first.
    pub decisions: Vec<Decision>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Table {
    pub title: String,
    /// The definition of what it shows.
    pub about: String,
    /// The heads first.
    pub rows: Vec<Vec<String>>,
    /// Where rows are variants: for each, whether it is better than the first, if that is clear.
    pub better: Vec<Option<bool>>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Plot {
    pub title: String,
    /// What stands behind a value.
    pub unit: String,
    /// For each variant, its values in equal stretches of time.
    pub curves: Vec<Vec<f32>>,
}

/// The first decision in which a variant differs from the first one.
#[derive(Debug, Serialize, Deserialize)]
pub struct Decision {
    pub words: String,
    /// Its moment in microseconds, and its job; none if there is no such decision.
    pub place: Option<(u64, JobId)>,
}

impl Results {
    pub(super) fn of(work: &mut Work) -> Results {
        let comparison = &Comparison::new(&work.design, &work.trials);
        let titles = &work.titles;
        let mut tables: Vec<Table> = match work.trials.len() {
            1 => vec![overview(comparison, titles)],
            _ => comparison.figures.iter().map(|compared| figure(comparison, titles, compared)).collect(),
        };
        tables.extend(groups(titles, "team", &work.accounts));
        tables.extend(groups(titles, "user", &work.users));
        let mut charts = chart::overlaid(comparison);
        if let Some(next_part) = work.next_part {
            charts.iter_mut().for_each(|chart| chart.until = chart.until.min(next_part));
            // The scene may decide otherwise from then on.
            for decision in &mut work.decisions {
                decision.place.take_if(|(at, _)| *at >= next_part.as_micros());
            }
        }
        Results {
            headline: sentences::headline(comparison, titles),
            scope: sentences::scope(comparison),
            cautions: sentences::cautions(comparison, titles),
            tables,
            workload: sentences::first_workload(comparison),
            plots: charts.iter().map(plot).collect(),
            until_micros: charts.first().map_or(0, |chart| chart.until.as_micros()),
            decisions: std::mem::take(&mut work.decisions),
        }
    }
}

impl Table {
    /// A row with the heads of its columns, for screen readers.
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

    /// A variant's value at this share of the time.
    pub fn reading(&self, variant: usize, share: f64) -> String {
        let curve = self.curves.get(variant).map_or(&[][..], Vec::as_slice);
        let value = curve.get((share * curve.len() as f64) as usize).or(curve.last());
        let kind = if self.unit.is_empty() { "up to" } else { "about" };
        format!("{kind} {:.0}{}", f64::from(value.copied().unwrap_or(0.0)), self.unit)
    }
}

fn plot(chart: &Chart<'_>) -> Plot {
    let count = if chart.stretch.is_some() { MEANS } else { PEAKS };
    let curves = chart.curves.iter().map(|curve| chart.columns(curve, count)).collect();
    Plot { title: chart.title.clone(), unit: chart.unit().to_owned(), curves }
}

fn row(name: &str, mut cells: Vec<String>) -> Vec<String> {
    cells.insert(0, name.to_owned());
    cells
}

/// A block of `switchyard compare`.
fn figure(
    comparison: &Comparison<'_>,
    titles: &[String],
    Compared { figure, unit, rows }: &Compared,
) -> Table {
    let n = comparison.design.replicates.len();
    let heads = comparison.columns().iter().map(|head| head.replace("b/w/e", "better/worse/equal")).collect();
    let mut lines = vec![row(&format!("{}{}", figure.name, unit.head()), heads)];
    lines.extend(titles.iter().zip(rows).map(|(name, of)| row(name, of.cells(*unit, n > 1))));
    let better = |row: &Row| {
        let verdict = figure.better?.judge(row.paired?.difference.mean);
        (n >= ENOUGH && row.is_clear()).then_some(verdict == Verdict::Better)
    };
    Table {
        title: capital(&figure.name),
        about: format!(
            "{}. {}",
            capital(&figure.definition),
            comparison.reading(titles.first().map_or("", String::as_str)).replace("b/w/e", "The next column")
        ),
        rows: lines,
        better: rows.iter().map(better).collect(),
    }
}

/// The figures of a single replay.
fn overview(comparison: &Comparison<'_>, titles: &[String]) -> Table {
    let mut rows = vec![row("figure", titles.to_vec())];
    let mut about = String::new();
    for Compared { figure, unit, rows: values } in &comparison.figures {
        let cells = values.iter().map(|value| unit.shown(value.sample.mean)).collect();
        rows.push(row(&format!("{}{}", figure.name, unit.head()), cells));
        about += &format!("{}: {}. ", capital(&figure.name), figure.definition);
    }
    for summary in comparison.trials.iter().flatten().map(|trial| &trial.summary) {
        rows.push(row("median wait", vec![duration(summary.median_wait_secs)]));
        rows.push(row("longest wait", vec![duration(summary.max_wait_secs)]));
        rows.push(row("jobs backfilled", vec![grouped(summary.backfilled as u64)]));
    }
    Table { title: "Figures".to_owned(), about, rows, ..Table::default() }
}

/// None where the jobs name no such groups.
fn groups(titles: &[String], noun: &str, waits: &GroupWaits) -> Option<Table> {
    let mut groups = waits.by_size();
    groups.iter().find(|(name, _)| !name.is_empty())?;
    let all = groups.len();
    groups.truncate(MOST_GROUPS);
    let means = groups.iter().flat_map(|(_, tallies)| *tallies).filter_map(Tally::mean_wait_secs);
    let unit = FigureUnit::Seconds.for_people(means.fold(0.0, f64::max));
    let heads = row("jobs", titles.to_vec());
    let mut rows = vec![row(&format!("mean wait{}", unit.head()), heads)];
    for (name, tallies) in groups {
        let mean = |tally: &Tally| {
            tally.mean_wait_secs().map_or_else(|| NOTHING.to_owned(), |secs| unit.shown(secs))
        };
        let cells = row(&grouped(tallies.first()?.jobs), tallies.iter().map(mean).collect());
        rows.push(row(if name.is_empty() { "(none)" } else { name }, cells));
    }
    if all > MOST_GROUPS {
        rows.push(vec![format!("and {}", counted((all - MOST_GROUPS) as u64, &format!("smaller {noun}")))]);
    }
    let about = format!(
        "Mean wait of each {noun}'s jobs that started, over all workloads. Those with most jobs come first."
    );
    Some(Table { title: format!("Wait by {noun}"), about, rows, ..Table::default() })
}
