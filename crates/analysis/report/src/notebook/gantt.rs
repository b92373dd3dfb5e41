//! Gantt charts with a row for each job or node. Where bars would be too many to see, shades show how busy a row is.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use switchyard_drawing::{Axis, Bar, BarStyle, Canvas, Color, Gantt, Rect, Row, Swatch, legend};
use switchyard_model::{CollectTree, Fleet, JobId, SharedSort, SimTime};
use switchyard_scheduler::{Run, Span};

use super::plots::{MARGIN, Plots, WIDTH};
use crate::chart::Lanes;

/// The most jobs that get a row each. With more, the rows are nodes.
const MOST_JOBS: usize = 40;
/// With no more jobs than this, the schedule says more than the curves.
const FEW_JOBS: usize = 16;
/// The maximum number of bars drawn for one run.
const MOST_BARS: usize = 2_000;
/// The most attempts that a job's row has room for.
const MOST_IN_ROW: usize = 300;
/// The size of the grid of shades.
const COLUMNS: usize = 120;
const ROWS: usize = 32;
/// Halves, thirds and quarters each have their own shade, so that a steady share doesn't alternate between two.
const SHADES: f64 = 12.0;

/// The attempts of each job, in the order of submission. `None` if there are more than `most` jobs.
fn by_job(run: &Run, most: usize) -> Option<BTreeMap<(SimTime, JobId), Vec<&Span>>> {
    let mut jobs: BTreeMap<_, Vec<&Span>> = BTreeMap::new();
    for span in &run.spans {
        jobs.entry((span.submit, span.job)).or_default().push(span);
        (jobs.len() <= most).then_some(())?;
    }
    Some(jobs)
}

/// Whether the run has only a few jobs.
pub(super) fn is_small(run: &Run) -> bool {
    by_job(run, FEW_JOBS).is_some_and(|jobs| !jobs.is_empty())
}

/// Draws a chart for each side, and returns the bottom of the last one.
pub(super) fn draw(canvas: &mut Canvas, plots: &Plots<'_>, prefers_jobs: bool) -> f64 {
    let runs = || plots.sides.iter().filter_map(|side| Some((&side.name, side.schedule?)));
    let jobs: Option<Vec<_>> = runs().map(|(_, [run, _])| by_job(run, MOST_JOBS)).collect();
    let mut top = 0.0;
    if let Some(jobs) = jobs.filter(|_| prefers_jobs) {
        // Every side gets the same rows and colors, even if some of its jobs never started.
        let all: BTreeSet<_> = jobs.iter().flat_map(BTreeMap::keys).collect_tree();
        let items = [(BarStyle::Solid, "Running"), (BarStyle::Pale, "Pending")];
        let items = items.map(|(style, name)| (Swatch::Bar(Color::Series(0), style), name));
        legend(canvas, Rect::new(WIDTH - 186.0, 3.0, 186.0, 20.0), &items);
        for ((name, _), jobs) in runs().zip(&jobs) {
            plots.title(canvas, top, name, None);
            let rows = all.iter().map(|key| (key.1, jobs.get(*key).map_or(&[][..], Vec::as_slice)));
            top = job_rows(canvas, plots, top + 26.0, &rows.collect::<Vec<_>>());
        }
    } else if let Some(fleet) = plots.fleet {
        for (name, [_, occupancy]) in runs() {
            top = node_rows(canvas, plots, top, name, occupancy, fleet);
        }
    }
    top
}

/// Draws the empty rows from `top`.
fn frame(canvas: &mut Canvas, plots: &Plots<'_>, top: f64, height: f64, rows: Vec<(String, f64)>) -> Gantt {
    let row = |(name, weight): (String, f64)| Row {
        name: canvas.shortened(&name, 12.0, false, 130.0),
        weight,
        is_down: false,
    };
    let rows = rows.into_iter().map(row).collect();
    let bounds = Rect::new(MARGIN, top, WIDTH - 2.0 * MARGIN, height + 22.0);
    let chart = Gantt::fit(canvas, bounds, Axis::duration(0.0, plots.until().as_secs_f64()), rows);
    chart.draw(canvas);
    chart
}

fn times(span: &Span) -> Range<f64> {
    span.start.as_secs_f64()..span.end.as_secs_f64()
}

/// Widens a bar that would be too narrow to see.
fn visible(rect: Rect) -> Rect {
    Rect { width: rect.width.max(0.8), ..rect }
}

fn job_rows(canvas: &mut Canvas, plots: &Plots<'_>, top: f64, jobs: &[(JobId, &[&Span])]) -> f64 {
    let height = jobs.len() as f64 * if jobs.len() <= 8 { 24.0 } else { 16.0 };
    let names = jobs.iter().map(|(job, _)| (plots.names.job_title(*job), 1.0)).collect();
    let chart = frame(canvas, plots, top, height, names);
    let attempts: usize = jobs.iter().map(|(_, spans)| spans.len()).sum();
    let most = if attempts <= MOST_BARS { MOST_IN_ROW } else { MOST_BARS / jobs.len() };
    for (row, (_, spans)) in jobs.iter().enumerate() {
        let (Some(first), Some(last)) = (spans.first(), spans.last()) else { continue };
        let (color, place) = (Color::Series(row), chart.span(row..row + 1));
        let whole = chart.rect(place.clone(), first.submit.as_secs_f64()..last.end.as_secs_f64());
        Bar::new(whole, color, BarStyle::Pale).draw(canvas, "");
        if spans.len() > most {
            let mut shades = Shades::new(plots.until());
            spans.iter().for_each(|span| shades.add(times(span), 1.0));
            shades.draw(canvas, &chart, &place, color);
        } else {
            for span in *spans {
                let rect = visible(chart.rect(place.clone(), times(span)));
                Bar::new(rect, color, BarStyle::Solid).draw(canvas, "");
            }
        }
    }
    chart.plot.area.bottom() + 30.0
}

fn node_rows(canvas: &mut Canvas, plots: &Plots<'_>, top: f64, name: &str, run: &Run, fleet: &Fleet) -> f64 {
    let (is_gpus, nodes) = (plots.is_gpus(), fleet.nodes());
    let name_of =
        |node: &str| plots.anonymizer.map_or(node.to_owned(), |names| names.name("node", node).to_string());
    let units = |cpus: u32, gpus: u32| if is_gpus { gpus } else { cpus };
    let sizes: Vec<f64> =
        nodes.iter().map(|node| units(node.capacity.cpus, node.capacity.gpus).max(1).into()).collect();
    let height = (nodes.len() as f64 * 40.0).clamp(120.0, 320.0);
    // A bar needs a few pixels for each node.
    let bars = (nodes.len() <= 128).then(|| bars(run, Lanes::new(fleet, is_gpus))).flatten();
    let resource = if is_gpus { "GPUs" } else { "CPUs" };
    let Some(bars) = bars else {
        let each = nodes.len().div_ceil(ROWS).max(1);
        let rows = if each == 1 { String::new() } else { format!(", with {each} nodes in each row") };
        plots.title(canvas, top, name, Some(format!("shaded by the share of {resource} in use{rows}")));
        let totals: Vec<f64> = sizes.chunks(each).map(|sizes| sizes.iter().sum()).collect();
        let mut shades = vec![Shades::new(plots.until()); totals.len()];
        for span in &run.spans {
            for share in span.placement.shares() {
                let (row, used) = (share.node.index() / each, units(share.cpus, share.gpus.len()));
                if let Some((shades, total)) = shades.get_mut(row).zip(totals.get(row)) {
                    shades.add(times(span), f64::from(used) / total);
                }
            }
        }
        let names = nodes.iter().step_by(each).map(|node| (name_of(&node.name), 1.0)).collect();
        let chart = frame(canvas, plots, top + 26.0, height, names);
        for (row, shades) in shades.iter().enumerate() {
            shades.draw(canvas, &chart, &chart.span(row..row + 1), Color::Series(0));
        }
        return chart.plot.area.bottom() + 30.0;
    };
    plots.title(canvas, top, name, Some(format!("each job on its {resource}")));
    let names = nodes.iter().map(|node| name_of(&node.name)).zip(sizes).collect();
    let chart = frame(canvas, plots, top + 26.0, height, names);
    for (span, lanes) in bars {
        let rect = visible(chart.rect(lanes.start as f64..lanes.end as f64, times(span)));
        let bar = Bar::new(rect, Color::Series((span.job.0.wrapping_sub(1) % 8) as usize), BarStyle::Solid);
        bar.draw(canvas, "");
        if rect.height >= 14.0 {
            bar.label(canvas, "", &[&plots.names.job(span.job)]);
        }
    }
    chart.plot.area.bottom() + 30.0
}

/// Each attempt with the lanes that it takes, unless that makes too many bars.
fn bars(run: &Run, mut lanes: Lanes) -> Option<Vec<(&Span, Range<usize>)>> {
    let mut spans: Vec<&Span> = run.spans.iter().filter(|span| span.start < span.end).collect();
    spans.shared_sort_by_key(|span| span.start);
    let mut bars = Vec::new();
    for span in spans {
        bars.extend(lanes.take(span).into_iter().map(|taken| (span, taken)));
        (bars.len() <= MOST_BARS).then_some(())?;
    }
    Some(bars)
}

/// The mean share of a row that is in use, in equal stretches of time.
#[derive(Clone)]
struct Shades {
    secs_each: f64,
    shares: [f64; COLUMNS],
}

impl Shades {
    fn new(until: SimTime) -> Shades {
        Shades { secs_each: until.as_secs_f64() / COLUMNS as f64, shares: [0.0; COLUMNS] }
    }

    fn add(&mut self, time: Range<f64>, share: f64) {
        let (from, to) = (time.start / self.secs_each, (time.end / self.secs_each).min(COLUMNS as f64));
        for (column, sum) in self.shares.iter_mut().enumerate().take(to.ceil() as usize).skip(from as usize) {
            *sum += share * (to.min(column as f64 + 1.0) - from.max(column as f64));
        }
    }

    /// Neighbors with the same shade make one rectangle.
    fn draw(&self, canvas: &mut Canvas, chart: &Gantt, place: &Range<f64>, color: Color) {
        let shade =
            |share: f64| if share > 1e-6 { (share * SHADES).round().clamp(1.0, SHADES) as u8 } else { 0 };
        let (row, mut column) = (chart.rect(place.clone(), f64::MIN..f64::MAX), 0);
        for same in self.shares.map(shade).chunk_by(|one, next| one == next) {
            // Whole pixels leave no seams.
            let [left, right] =
                [column, column + same.len()].map(|at| chart.plot.x(at as f64 * self.secs_each).round());
            column += same.len();
            if same[0] > 0 {
                let rect = Rect::between(left, row.top, right, row.bottom());
                canvas.rect("", rect, 0.0).fill(color, f64::from(same[0]) / SHADES);
            }
        }
    }
}
