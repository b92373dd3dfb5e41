//! The charts of a result, by name. Their size doesn't depend on the number of jobs.

use std::borrow::Cow;
use std::collections::BTreeMap;

use switchyard_drawing::{
    Area, Axis, Canvas, Color, Dash, Dots, Label, Line, LineChart, Plot, Rect, Swatch, legend, point, svg,
};
use switchyard_engine::anonymizer::Anonymizer;
use switchyard_engine::metric::MetricUnit;
use switchyard_engine::what_if::Curve;
use switchyard_model::{Fleet, JobId, Names, Resources, SharedSort, SimDuration, SimTime};
use switchyard_scheduler::Run;
use switchyard_scheduler::metrics::{Curves, Series, Window};

use super::gantt;
use crate::chart::{steps, stretch};

/// The width of every chart.
pub(super) const WIDTH: f64 = 720.0;
/// The left edge is fixed, so that the time axes of stacked charts line up.
const LEFT: f64 = 46.0;
pub(super) const MARGIN: f64 = 8.0;
/// If the lines of a chart would have about this many steps together, they show means instead.
const MOST_STEPS: usize = 700;
/// The points of a distribution.
const QUANTILES: usize = 200;

/// One run in the charts: a policy, or a side of a What if.
pub struct Side<'a> {
    pub name: String,
    pub curves: Cow<'a, Curves>,
    /// The cluster's capacity, for only the resources that the curves cover.
    pub capacity: Resources,
    /// The attempts of each job, and what was in use on each node.
    pub schedule: Option<[&'a Run; 2]>,
}

/// What the charts of a result are drawn from.
#[derive(Default)]
pub struct Plots<'a> {
    pub sides: Vec<Side<'a>>,
    /// Which of several workloads the sides ran, such as `seed 0`.
    pub workload: Option<String>,
    /// Where time zero is on the trace's own clock.
    pub origin: SimTime,
    /// The current time of a live cluster.
    pub now: Option<SimTime>,
    pub fleet: Option<&'a Fleet>,
    pub names: Names,
    /// Gives the nodes pseudonyms, in a report.
    pub anonymizer: Option<&'a Anonymizer>,
    pub search: Option<&'a Curve>,
}

impl Side<'_> {
    /// The busy GPUs and their total, or the CPUs if the jobs mainly use those.
    fn busy(&self, is_gpus: bool) -> (&Series, f64) {
        let (series, all) = if is_gpus {
            (&self.curves.gpus, self.capacity.gpus)
        } else {
            (&self.curves.cpus, self.capacity.cpus)
        };
        (series, all.max(1).into())
    }
}

impl Plots<'_> {
    /// The names of the charts that can be drawn. The first one says the most about this result.
    pub fn charts(&self) -> Vec<&'static str> {
        let (has_sides, schedules) = (!self.sides.is_empty(), self.schedules());
        let is_small = schedules.len() <= 4 && schedules.iter().all(|(_, run)| gantt::is_small(run));
        let mut all = vec![
            ("search", self.search.is_some()),
            ("timeline", has_sides),
            ("gantt", !schedules.is_empty()),
            ("nodes", !schedules.is_empty()),
            ("waits", !schedules.is_empty()),
            ("utilization", has_sides),
            ("queue", has_sides),
        ];
        if is_small {
            all.swap(1, 2);
        }
        all.into_iter().filter_map(|(name, exists)| exists.then_some(name)).collect()
    }

    /// One of the [`charts`](Self::charts), with its title.
    pub fn draw(&self, chart: &str) -> Option<(&'static str, Canvas)> {
        self.charts().contains(&chart).then_some(())?;
        let mut canvas = svg::canvas(WIDTH, f64::INFINITY);
        let canvas_ref = &mut canvas;
        let (title, bottom) = match chart {
            "search" => ("What the search tried", search(canvas_ref, self.search?)),
            "gantt" => ("Schedule", gantt::draw(canvas_ref, self, true)),
            "nodes" => ("Schedule by node", gantt::draw(canvas_ref, self, false)),
            "waits" => ("Distribution of waits", self.waits(canvas_ref)),
            "utilization" => {
                let top = self.legend(canvas_ref);
                ("Utilization over time", self.utilization(canvas_ref, top, 240.0))
            }
            "queue" => {
                let top = self.legend(canvas_ref);
                ("Pending jobs over time", self.queue(canvas_ref, top, 240.0))
            }
            _ => {
                let top = self.legend(canvas_ref);
                let middle = self.utilization(canvas_ref, top, 146.0);
                ("Utilization and pending jobs over time", self.queue(canvas_ref, middle + 4.0, 146.0))
            }
        };
        canvas.bounds.height = bottom + 2.0;
        Some((title, canvas))
    }

    fn schedules(&self) -> Vec<(&str, &Run)> {
        self.sides.iter().filter_map(|side| Some((side.name.as_str(), side.schedule?[0]))).collect()
    }

    /// The end of the time axis.
    pub(super) fn until(&self) -> SimTime {
        let steps = self.sides.iter().flat_map(|side| [&side.curves.running, &side.curves.pending]);
        let ends = steps.filter_map(|series| series.steps().iter().rfind(|step| step.at < SimTime::MAX));
        let end = ends.map(|step| step.at).chain(self.now).max();
        end.filter(|end| *end > SimTime::ZERO).unwrap_or(SimTime::from_secs(60))
    }

    /// Whether the charts count GPUs rather than CPUs.
    pub(super) fn is_gpus(&self) -> bool {
        self.sides.iter().any(|side| side.curves.gpus.max() > 0 || side.capacity.cpus == 0)
    }

    /// Writes a chart's title from `top`, followed by the details and the workload.
    pub(super) fn title(&self, canvas: &mut Canvas, top: f64, title: &str, details: Option<String>) {
        let details: Vec<String> = details.into_iter().chain(self.workload.clone()).collect();
        let title = canvas.shortened(title, 13.0, true, WIDTH / 2.0);
        let label = Label::start(MARGIN, top + 12.0).size(13.0).bold(&title, Color::Ink);
        let full = label.clone().plain(&format!("\u{2002}{}", details.join(", ")), Color::Muted);
        canvas.first_label("title", vec![full, label]);
    }

    /// Names the lines if there are several, and returns the height that this takes.
    fn legend(&self, canvas: &mut Canvas) -> f64 {
        if self.sides.len() < 2 {
            return 0.0;
        }
        let swatches = (0..).map(|index| Swatch::Line(Color::Series(index), Dash::Solid));
        let items: Vec<_> = swatches.zip(self.sides.iter().map(|side| side.name.as_str())).collect();
        legend(canvas, Rect::new(MARGIN, 3.0, WIDTH - 2.0 * MARGIN, 200.0), &items) + 6.0
    }

    fn utilization(&self, canvas: &mut Canvas, top: f64, height: f64) -> f64 {
        let is_gpus = self.is_gpus();
        let series: Vec<_> = self.sides.iter().map(|side| side.busy(is_gpus)).collect();
        let (lines, details) = self.lines(&series, 100.0);
        self.title(canvas, top, if is_gpus { "GPUs in use" } else { "CPUs in use" }, details);
        let time = Axis::duration(0.0, self.until().as_secs_f64());
        draw_lines(canvas, top, height, lines, [time, Axis::percent()])
    }

    fn queue(&self, canvas: &mut Canvas, top: f64, height: f64) -> f64 {
        let series: Vec<_> = self.sides.iter().map(|side| (&side.curves.pending, 1.0)).collect();
        let (lines, details) = self.lines(&series, 1.0);
        self.title(canvas, top, "Pending jobs", details);
        let most = lines.iter().flatten().map(|(_, jobs)| *jobs).fold(0.0, f64::max);
        let label =
            |jobs: f64| if most < 1e4 || jobs < 1.0 { format!("{jobs}") } else { format!("{}k", jobs / 1e3) };
        let time = Axis::duration(0.0, self.until().as_secs_f64());
        draw_lines(canvas, top, height, lines, [time, Axis::from_zero(most, 1.0, &label)])
    }

    /// Each series as a share of its total, times `scale`. The text says what the values are averaged over.
    fn lines(&self, series: &[(&Series, f64)], scale: f64) -> (Vec<Vec<(f64, f64)>>, Option<String>) {
        let until = self.until();
        let mut all = self.sides.iter().flat_map(|side| [side.busy(self.is_gpus()).0, &side.curves.pending]);
        let is_dense = all.any(|series| series.steps().len() * self.sides.len() > MOST_STEPS);
        let length = is_dense.then(|| match until.as_micros() {
            ..3_600_000_000 => {
                SimDuration::from_secs(switchyard_drawing::time_step(until.as_secs_f64() / 200.0) as u64)
            }
            _ => stretch(until),
        });
        let line = |(series, total): &(&Series, f64)| {
            let points =
                length.map_or_else(|| steps::corners(series.steps(), until), |by| means(series, until, by));
            points.into_iter().map(|(at, value)| (at, value / total * scale)).collect()
        };
        (series.iter().map(line).collect(), length.map(|length| format!("averaged over {length}")))
    }

    /// The cumulative distribution of each job's time pending, over all of its attempts.
    fn waits(&self, canvas: &mut Canvas) -> f64 {
        let lines: Vec<_> = self.schedules().into_iter().map(|(_, run)| distribution(run)).collect();
        let longest = 1.02 * lines.iter().flatten().map(|(wait, _)| *wait).fold(1.0, f64::max);
        let lines = lines.into_iter().map(|line| [line, vec![(longest, 100.0)]].concat()).collect();
        let top = self.legend(canvas);
        self.title(
            canvas,
            top,
            "Time pending",
            Some("share of jobs that waited this long or less".to_owned()),
        );
        draw_lines(canvas, top, 260.0, lines, [Axis::duration(0.0, longest), Axis::percent()])
    }
}

/// The mean of each stretch, at its middle.
fn means(series: &Series, until: SimTime, length: SimDuration) -> Vec<(f64, f64)> {
    let (mut points, mut from) = (Vec::new(), SimTime::ZERO);
    while from < until {
        let to = (from + length).min(until);
        points.push((from.as_secs_f64().midpoint(to.as_secs_f64()), series.mean(Window { from, to })));
        from = to;
    }
    points
}

/// Waits in seconds, each with the percentage of jobs that waited no longer.
fn distribution(run: &Run) -> Vec<(f64, f64)> {
    let mut jobs: BTreeMap<JobId, (f64, SimTime)> = BTreeMap::new();
    for span in &run.spans {
        let (wait, since) = jobs.entry(span.job).or_insert((0.0, span.submit));
        *wait += span.start.max(*since).since(*since).as_secs_f64();
        *since = span.end;
    }
    let mut waits: Vec<f64> = jobs.into_values().map(|(wait, _)| wait).collect();
    waits.shared_sort_by(f64::total_cmp);
    let (count, shown) = (waits.len(), waits.len().min(QUANTILES));
    let ranks = (1..=shown).map(|index| index * count / shown);
    let points = ranks.map(|rank| (waits[rank - 1], 100.0 * rank as f64 / count as f64));
    let points = [(0.0, 0.0)].into_iter().chain(points);
    if count > shown { points.collect() } else { switchyard_drawing::steps(points) }
}

/// Draws a line for each side below a title at `top`, and returns the bottom.
fn draw_lines(
    canvas: &mut Canvas,
    top: f64,
    height: f64,
    lines: Vec<Vec<(f64, f64)>>,
    [x, y]: [Axis; 2],
) -> f64 {
    let areas =
        lines.iter().filter(|_| lines.len() == 1).map(|line| Area::under(line, Color::Series(0), 0.16));
    let areas = areas.collect();
    let line = |(index, points)| Line { width: 1.6, ..Line::new("", Color::Series(index), points) };
    let area = Rect::between(LEFT, top + 32.0, WIDTH - MARGIN, top + height - 24.0);
    LineChart { areas, lines: lines.into_iter().enumerate().map(line).collect() }
        .draw(canvas, &Plot::new(area, x, y));
    top + height
}

/// The metric at each value that a search tried, evenly spaced.
fn search(canvas: &mut Canvas, curve: &Curve) -> f64 {
    const BOTTOM: f64 = 260.0;
    let mut tried: Vec<_> = curve.points.iter().enumerate().collect();
    tried.shared_sort_by(|(_, one), (_, other)| one.setting.total_cmp(&other.setting));
    let places = || (0..).map(f64::from).zip(&tried);
    let ticks = places().map(|(x, (_, point))| (x, point.label.clone())).collect();
    let most = 1.08 * tried.iter().map(|(_, point)| point.value).chain(curve.target).fold(0.0, f64::max);
    let values = match curve.metric.unit() {
        MetricUnit::Seconds => Axis::duration(0.0, most.max(1.0)),
        MetricUnit::Share => Axis::percent().normalized(),
        _ => Axis::from_zero(most, 0.0, &|value| curve.metric.text(value)),
    };
    canvas.title(
        point(MARGIN, 12.0),
        13.0,
        &format!("{} by {}", curve.metric.title(), curve.setting.to_lowercase()),
    );
    let last = tried.len() as f64 - 0.5;
    let bounds = Rect::between(MARGIN, 34.0, WIDTH - MARGIN, BOTTOM);
    let plot = Plot::fit(canvas, bounds, Axis::linear(-0.5, last, ticks), values);
    let points = places().map(|(x, (_, point))| (x, point.value)).collect();
    let target = curve.target.map(|target| Line::baseline("", vec![(-0.5, target), (last, target)]));
    let mut lines = Vec::from_iter(target.map(|line| Line { color: Color::Muted, width: 1.0, ..line }));
    lines.push(Line { dots: Dots::All, ..Line::new("", Color::Series(0), points) });
    LineChart { lines, areas: Vec::new() }.draw(canvas, &plot);
    if let Some((x, (_, chosen))) = places().find(|(_, (index, _))| curve.chosen == Some(*index)) {
        let at = plot.point((x, chosen.value));
        canvas.circle("chosen", at, 5.5).fill(Color::Series(1), 1.0);
        canvas
            .label("chosen", Label::middle(at.x, at.y - 17.0).nudged().bold(&curve.text(chosen), Color::Ink));
    }
    if let Some(target) = curve.target {
        canvas.label(
            "target",
            Label::end(plot.area.right(), plot.y(target) - 9.0).plain("Target", Color::Muted),
        );
    }
    BOTTOM
}
