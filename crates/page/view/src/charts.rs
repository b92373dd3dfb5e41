//! Charts of metrics over time, with markers for actions and their effects.

use switchyard_actions::baseline::{BaselineView, Point};
use switchyard_actions::events::{axis_mark, axis_words};
use switchyard_actions::mark::Mark;
use switchyard_actions::words::{capitalised, counted, counted_are, grouped, percent, span, unit};
use switchyard_drawing::{Area, Axis, Color, Dash, Line, LineChart, steps};
use switchyard_engine::metric::Metric;
use switchyard_model::SimTime;
use switchyard_sim::{Sample, World};

/// Maximum number of points in a curve, plus one for the current time.
const POINTS: usize = 1_000;

/// A mark on the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeMark {
    /// When, in simulated hours.
    pub hours: f64,
    pub mark: Mark,
    /// What happened, in a sentence.
    pub words: String,
}

/// What a curve shows, which decides how it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shows {
    Busy,
    /// Running jobs.
    Running,
    /// Pending jobs.
    Pending,
    /// How long jobs waited.
    Wait,
    /// Fragmented capacity: what is free on partly used nodes.
    Carved,
    /// The displayed run, in a baseline comparison.
    Shown,
    /// The other run, in a baseline comparison.
    Other,
}

/// A step curve. Times are in hours since the start.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    pub name: String,
    pub shows: Shows,
    /// Time and value.
    pub points: Vec<[f64; 2]>,
}

/// Curves on the same scale.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub title: &'static str,
    pub answer: String,
    /// In a comparison, whether the run on screen is worse where its curve is the higher one.
    pub is_more_worse: Option<bool>,
    /// The metric's definition.
    pub about: &'static str,
    /// The value now, with its unit.
    pub now: String,
    /// The unit suffix for values.
    pub unit: &'static str,
    /// The bottom of the scale. A comparison starts just below its lowest value, so that a small difference is visible.
    pub bottom: f64,
    /// The top of the scale, if it is fixed.
    pub top: Option<f64>,
    pub curves: Vec<Curve>,
}

impl Chart {
    /// The axis of its values, with some room above the highest one.
    pub fn axis(&self) -> Axis {
        let highest =
            self.curves.iter().flat_map(|curve| &curve.points).map(|[_, value]| *value).fold(1.0, f64::max);
        Axis::numbers(
            self.bottom,
            self.bottom + (self.top.unwrap_or(highest) - self.bottom) * 1.08,
            self.unit,
        )
    }

    /// Its lines and shading, with times in seconds. The page and the exported sheet both draw this.
    pub fn drawing(&self) -> LineChart {
        let mut chart = LineChart::default();
        for curve in &self.curves {
            let points = steps(curve.points.iter().map(|[hours, value]| (hours * 3_600.0, *value)));
            let (color, dash) = match curve.shows {
                Shows::Busy => (Color::Running, Dash::Solid),
                Shows::Running | Shows::Wait | Shows::Shown => (Color::Ink, Dash::Solid),
                Shows::Pending => (Color::Warning, Dash::Dashed),
                Shows::Other => (Color::Baseline, Dash::Dashed),
                Shows::Carved => (Color::Muted, Dash::Solid),
            };
            match (curve.shows, chart.lines.first()) {
                (Shows::Busy | Shows::Carved, _) => chart.areas.push(Area::under(&points, color, 0.18)),
                (Shows::Other, Some(shown)) => {
                    for (is_more, upper, lower) in
                        [(true, &shown.points, &points), (false, &points, &shown.points)]
                    {
                        let is_worse = self.is_more_worse == Some(is_more);
                        let (color, opacity) =
                            if is_worse { (Color::Failed, 0.3) } else { (Color::Ink, 0.1) };
                        chart.areas.push(Area::between(upper, lower, color, opacity));
                    }
                }
                _ => {}
            }
            chart.lines.push(Line { dash, width: 1.5, ..Line::new(&curve.name, color, points) });
        }
        chart
    }
}

/// All charts, on one time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartsView {
    /// The charts, most important first.
    pub charts: Vec<Chart>,
    /// Markers for actions and their effects.
    pub marks: Vec<TimeMark>,
    /// Where the time axis begins, in hours.
    pub begin: f64,
    /// The displayed time, in hours.
    pub now: f64,
    /// The latest simulated time, in hours.
    pub end: f64,
}

impl ChartsView {
    /// The index of the chart of wait times. The Metrics tab opens with it, because the live charts lack it.
    pub const WAIT: usize = 2;

    /// Builds charts up to the latest state (`newest`), with current values from the displayed state (`world`).
    pub fn of(world: &World, newest: &World) -> Self {
        let (now, last) = (world.figures(), newest.figures());
        let all = world.units();
        let begin = newest.environment().axis_begin();
        let before = newest.samples().iter().take_while(|sample| sample.at < begin).count();
        // There is no use in having more points than pixels.
        let stride = (newest.samples().len() - before).div_ceil(POINTS).max(1);
        let samples = || newest.samples().iter().skip(before).step_by(stride).chain([&last]);
        let curve = |name: &str, shows, value: &dyn Fn(&Sample) -> f64| {
            let points = samples().map(|sample| [hours(sample.at), value(sample)]).collect();
            Curve { name: name.to_owned(), shows, points }
        };
        let (gpus, unit) = (world.fleet().has_gpus(), unit(world.fleet()));
        let share = |part: u32, whole: u32| f64::from(part) * 100.0 / f64::from(whole.max(1));
        let utilisation = Chart {
            title: if gpus { "GPU utilization" } else { "CPU utilization" },
            answer: format!(
                "{} of {} are allocated to jobs.",
                grouped(now.busy.into()),
                counted(all.into(), unit)
            ),
            is_more_worse: None,
            about: "The share of all GPUs that are allocated to a job. Nodes that are down count as idle.",
            now: percent(now.busy.into(), all.into()),
            unit: "%",
            bottom: 0.0,
            top: Some(100.0),
            curves: vec![curve("busy", Shows::Busy, &|sample| share(sample.busy, all))],
        };
        let jobs = Chart {
            title: "Jobs",
            answer: format!(
                "{} running, with {} pending.",
                counted_are(now.running.into(), "job"),
                grouped(now.queued().into())
            ),
            is_more_worse: None,
            about: "Running and pending jobs, according to the committed log. Jobs that can't be submitted count as pending.",
            now: format!("{} running, {} pending", grouped(now.running.into()), grouped(now.queued().into())),
            unit: "",
            bottom: 0.0,
            top: None,
            curves: vec![
                curve("running", Shows::Running, &|sample| sample.running.into()),
                curve("pending", Shows::Pending, &|sample| sample.queued().into()),
            ],
        };
        let wait = Chart {
            title: "Mean wait per start",
            answer: match world.mean_wait_per_start() {
                Some(wait) => format!("On average, a job was pending for {} before it started.", span(wait)),
                None => "No job has started yet.".to_owned(),
            },
            is_more_worse: None,
            about: Metric::MeanWaitPerStart.definition(),
            now: world.mean_wait_per_start().map_or_else(|| "no jobs started".to_owned(), span),
            unit: " min",
            bottom: 0.0,
            top: None,
            curves: vec![curve("mean wait", Shows::Wait, &|sample| sample.mean_wait.as_secs_f64() / 60.0)],
        };
        let fragmentation = Chart {
            title: "Fragmentation",
            answer: format!("{} free on partly used nodes.", counted_are(now.carved.into(), unit)),
            is_more_worse: None,
            about: Metric::Fragmentation.definition(),
            now: percent(now.carved.into(), all.into()),
            unit: "%",
            bottom: 0.0,
            top: None,
            curves: vec![curve("fragmented", Shows::Carved, &|sample| share(sample.carved, all))],
        };
        ChartsView {
            charts: vec![utilisation, jobs, wait, fragmentation],
            marks: marks(newest),
            begin: hours(newest.samples().front().map_or(newest.now(), |first| first.at).max(begin)),
            now: hours(world.now()),
            end: hours(newest.now()),
        }
    }

    /// Charts of a run and its baseline, starting shortly before they diverge.
    pub fn with_baseline(world: &World, baseline: &BaselineView) -> Self {
        let [shown, other] = baseline.courses().map(|course| &course.curve[..]);
        let chart = |title, about, is_more_worse, unit, digits: usize, value: &dyn Fn(&Point) -> f64| {
            let last = |points: &[Point]| format!("{:.digits$}{unit}", points.last().map_or(0.0, value));
            let curve = |name: &str, shows, points: &[Point]| Curve {
                name: name.to_owned(),
                shows,
                points: points.iter().map(|point| [hours(point.at), value(point)]).collect(),
            };
            let values = || shown.iter().chain(other).map(value);
            let (least, most) = (values().fold(f64::MAX, f64::min), values().fold(0.0, f64::max));
            Chart {
                title,
                about,
                answer: format!(
                    "{title}: {}. {}: {}.",
                    last(shown),
                    capitalised(&baseline.label),
                    last(other)
                ),
                is_more_worse,
                now: instead(&last(shown), &last(other), &baseline.label),
                unit,
                bottom: (least - 0.15 * (most - least)).min(most - 1.0).floor().max(0.0),
                top: None,
                curves: vec![
                    curve("this run", Shows::Shown, shown),
                    curve(&baseline.label, Shows::Other, other),
                ],
            }
        };
        // Use the mean, because a single sample swings with every large job.
        let [mean_here, mean_there] =
            baseline.courses().map(|course| world.units().saturating_sub(course.idle).to_string());
        let busy = if world.fleet().has_gpus() { "Busy GPUs" } else { "Busy CPUs" };
        let pending = chart(
            "Pending jobs",
            "Jobs that have been accepted and are waiting to start.",
            Some(true),
            "",
            0,
            &|point| point.pending.into(),
        );
        let wait = chart(
            "Total wait since the change",
            "Time spent pending since the two runs diverged, summed over all jobs.",
            Some(true),
            " h",
            1,
            &|point| point.waited.as_secs_f64() / 3_600.0,
        );
        let running =
            chart("Running jobs", "Jobs that have started and not yet ended.", None, "", 0, &|point| {
                point.running.into()
            });
        let about = "The number allocated to jobs. The mean covers the time since the two runs diverged.";
        let busy = Chart {
            now: format!("mean {}", instead(&mean_here, &mean_there, &baseline.label)),
            answer: format!(
                "{busy} on average: {mean_here}. {}: {mean_there}.",
                capitalised(&baseline.label)
            ),
            ..chart(busy, about, Some(false), "", 0, &|point| point.busy.into())
        };
        let charts = vec![busy, pending, wait, running];
        let end = hours(baseline.difference.at);
        ChartsView {
            charts,
            marks: marks(world),
            begin: shown.first().map_or(end, |first| hours(first.at)),
            now: end,
            end,
        }
    }
}

/// Markers for all actions and their effects.
pub(crate) fn marks(world: &World) -> Vec<TimeMark> {
    let begin = world.environment().axis_begin();
    let events = world.landmarks().iter().filter(|record| record.at >= begin);
    events
        .filter_map(|record| {
            let mark = axis_mark(world, &record.event)?;
            Some(TimeMark { hours: hours(record.at), mark, words: axis_words(world, &record.event) })
        })
        .collect()
}

fn instead(here: &str, there: &str, label: &str) -> String {
    if here == there { format!("{here} in both runs") } else { format!("{here} ({there} {label})") }
}

pub(crate) fn hours(at: SimTime) -> f64 {
    at.as_secs_f64() / 3_600.0
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::Command;

    use super::*;

    #[test]
    fn curves_end_now_with_the_current_metrics() {
        let world = world(4, vec![job(1, "a", 1, 600, 3), job(2, "a", 2, 600, 2)], 95);
        let view = ChartsView::of(&world, &world);
        let last = |chart: usize, curve: usize| *view.charts[chart].curves[curve].points.last().unwrap();
        let [at, busy] = last(0, 0);
        assert!((at - 95.0 / 3_600.0).abs() < 1e-9 && (busy - 75.0).abs() < 1e-9);
        assert!((last(1, 1)[1] - 1.0).abs() < 1e-9);
        let now: Vec<&str> = view.charts.iter().map(|chart| chart.now.as_str()).collect();
        assert_eq!(now[..2], ["75.0%", "1 running, 1 pending"]);
        assert_eq!(now[3], "0.0%", "the fourth node is free as a whole");
        assert!(last(2, 0)[1] > 0.0 && last(2, 0)[1] < 0.1, "job 1 waited for its first pass: {}", now[2]);
    }

    #[test]
    fn free_capacity_on_a_busy_node_is_fragmented() {
        let mut small = job(1, "a", 1, 600, 1);
        let one = switchyard_model::Resources { cpus: 1, gpus: 2, memory_mib: 0 };
        let shape = switchyard_model::Shape::Nodes { nodes: 1, per_node: one };
        small.spec = std::sync::Arc::new(switchyard_model::JobSpec { shape, ..(*small.spec).clone() });
        let view = {
            let world = world(2, vec![small], 95);
            ChartsView::of(&world, &world)
        };
        assert_eq!(view.charts[3].now, "37.5%", "6 of the 16 GPUs are free beside the job");
    }

    #[test]
    fn seeking_back_keeps_the_curves_and_shows_past_metrics() {
        let then = world(4, vec![job(1, "a", 1, 60, 3)], 30);
        let mut newest = then.clone();
        pass(&mut newest, 600);
        let view = ChartsView::of(&then, &newest);
        assert_eq!((view.charts[0].now.as_str(), view.now < view.end), ("75.0%", true));
        let last = view.charts[0].curves[0].points.last().copied();
        assert_eq!(last, Some([630.0 / 3_600.0, 0.0]));
    }

    #[test]
    fn commands_elections_and_switches_leave_marks() {
        let mut world = world(2, vec![], 30);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        pass(&mut world, 30);
        world.apply(Command::SetBackfill(false)).unwrap();
        pass(&mut world, 1);
        let marks: Vec<Mark> = ChartsView::of(&world, &world).marks.iter().map(|mark| mark.mark).collect();
        assert_eq!(marks, [Mark::Election, Mark::Cross, Mark::Election, Mark::Switch]);
    }

    #[test]
    fn the_axis_begins_at_a_snapshot() {
        let world = switchyard_actions::testing::snapshot_world(36_000);
        let view = ChartsView::of(&world, &world);
        assert!((view.begin - 10.0).abs() < 0.02);
        assert!(view.charts[0].curves[0].points.iter().all(|point| point[0] >= 10.0));
    }
}
