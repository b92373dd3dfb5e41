//! The metrics beside the scene: pending jobs and utilization, each with a sparkline and its value in the other run.

use switchyard_actions::baseline::Load;
use switchyard_actions::commands::describe_command;
use switchyard_actions::mark::Mark;
use switchyard_actions::words::{grouped, minute, span, unit};
use switchyard_drawing::{Area, Color, Dots, Line, LineChart, steps};
use switchyard_engine::metric::{Metric as Measure, MetricUnit};
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::metrics::Better;
use switchyard_sim::World;

use crate::changes::Changes;
use crate::cost::Cost;
use crate::layout::hall::Hall;
use crate::situation::{Fact, Situation};

/// The other run's last value is drawn on for this share of the time axis, so that the end of its line doesn't flicker.
const LAG: f32 = 0.06;

const RESHUFFLES: &str = "A change reshuffles jobs, so the worse run can look better for a while.";

/// A metric's small chart. Curves hold their value until the next point. Both coordinates go from 0 to 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sparkline {
    pub shown: Vec<[f32; 2]>,
    /// The baseline's curve, or empty if there is no baseline.
    pub baseline: Vec<[f32; 2]>,
    /// The actions on the time axis.
    pub marks: Vec<(f32, Mark)>,
    /// Labels for the bottom and the top of the axis, and for its left end.
    pub labels: Option<[String; 3]>,
    pub higher_is_worse: bool,
}

impl Sparkline {
    /// Its lines, for axes from 0 to 1. The gap to the other run is coral where this one is worse, and blue where it is better.
    pub fn drawing(&self) -> LineChart {
        let line = |points: &[[f32; 2]]| steps(points.iter().map(|&[x, y]| (x.into(), y.into())));
        // The worker can be a few samples behind, and the gap needs both runs at the same moments.
        let known_until = self.baseline.last().map_or(0.0, |[x, _]| *x);
        let (own, other): (Vec<_>, Vec<_>) = self
            .shown
            .iter()
            .filter(|[x, _]| *x <= known_until + LAG)
            .filter_map(|&[x, y]| Some(([x, y], [x, self.baseline.iter().rfind(|[at, _]| *at <= x)?[1]])))
            .unzip();
        let [shown, own, baseline] = [&self.shown, &own, &other].map(|points| line(points));
        let (worse, better) = if self.higher_is_worse { (&own, &baseline) } else { (&baseline, &own) };
        let areas = vec![
            Area::between(worse, better, Color::Failed, 0.36),
            Area::between(better, worse, Color::Baseline, 0.18),
        ];
        let shown = Line { width: 1.8, dots: Dots::Last, ..Line::new("", Color::Ink, shown) };
        LineChart { lines: vec![Line::baseline("", baseline), shown], areas }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Metric {
    pub label: String,
    pub value: String,
    /// A part of the value that needs attention, such as `5 not accepted`.
    pub note: Option<String>,
    /// The value in the other run, if that differs.
    pub baseline: Option<String>,
    /// The metric's definition.
    pub about: String,
    pub sparkline: Sparkline,
    /// While GPUs are stuck: `224 working` and `32 stuck`.
    pub split: Option<[String; 2]>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MetricsView {
    pub pending: Metric,
    pub utilization: Metric,
    /// What the last action cost. The page fills it in from the caption.
    pub cost: Option<Cost>,
    /// Whether a fault has the headline. Only then is the cost shown with the charts, in a run without a list of changes.
    pub is_about_fault: bool,
    pub changes: Changes,
    /// In a run with services, how many model replicas are ready, and how many are needed.
    pub model_replicas: Option<Cost>,
    /// In a data hall, how many nodes are down, and how many there are.
    pub down: Option<(u64, u64)>,
    /// What the dashed line is.
    pub legend: Option<String>,
    /// The other run's name, such as "with n13 up". It is empty if there is none, or if that is far behind.
    pub other: String,
    /// The name of each run that the visitor can compare with, in the order of `Reference::ALL`. The page fills them in.
    pub references: Vec<String>,
    pub running: String,
    /// Jobs that failed or ran out of time.
    pub failed: u64,
    /// How many invariants hold, of how many.
    pub invariants: (usize, usize),
    /// The rules that are broken on purpose, if any.
    pub sabotage: Option<String>,
}

/// One metric of one run over time, in the unit that is shown.
type Series = Vec<(SimTime, f64)>;

fn series(metric: Measure, loads: &[Load], world: &World) -> Series {
    let scale = if metric.unit() == MetricUnit::Share { 100.0 } else { 1.0 };
    loads.iter().filter_map(|load| Some((load.at, scale * metric.at(load, world)?))).collect()
}

fn format(metric: Measure, value: f64) -> String {
    if metric.unit() == MetricUnit::Share { whole_percent(value) } else { grouped(value as u64) }
}

impl MetricsView {
    pub fn of(world: &World, now: &Situation) -> Self {
        let comparison = now.comparison.as_ref();
        let compared = comparison.map_or(&[][..], |comparison| &comparison.baseline.courses()[1].recent);
        let first = compared.partition_point(|load| load.at <= now.history[0].at).saturating_sub(1);
        let is_current = comparison.is_some_and(|comparison| !comparison.is_behind);
        let count = |count: u32, state| format!("{} {state}", grouped(count.into()));
        let split = (now.load.stuck > 0)
            .then(|| [count(now.load.working, "working"), count(now.load.stuck, "stuck")]);
        let metric = |quantity: Measure, label: String| {
            let [shown, other] =
                [&now.history[..], &compared[first..]].map(|loads| series(quantity, loads, world));
            let latest = |series: &Series| series.last().map(|(_, value)| format(quantity, *value));
            let about = quantity.definition().to_owned();
            Metric {
                label,
                about: if comparison.is_some() { format!("{about} {RESHUFFLES}") } else { about },
                value: latest(&shown).unwrap_or_default(),
                note: (quantity == Measure::PendingJobs && now.unaccepted > 0)
                    .then(|| count(now.unaccepted as u32, "not accepted")),
                baseline: latest(&other).filter(|other| is_current && Some(other) != latest(&shown).as_ref()),
                split: split.clone().filter(|_| quantity == Measure::Working),
                sparkline: sparkline(world, &shown, &other, quantity),
            }
        };
        let outcomes = world.ledger().jobs;
        let name = comparison.map(|comparison| comparison.baseline.label.clone()).unwrap_or_default();
        let legend = format!("The dashed line is the same run {name}");
        MetricsView {
            pending: metric(Measure::PendingJobs, Measure::PendingJobs.title()),
            utilization: metric(Measure::Working, format!("{} utilization", unit(world.fleet()))),
            cost: None,
            is_about_fault: now.lead.as_ref().is_some_and(Fact::is_fault),
            changes: now.changes.clone(),
            references: Vec::new(),
            model_replicas: crate::inference::headline_number(&now.services),
            down: Hall::of(world.fleet().racks().len())
                .map(|_| (now.nodes.down.len() as u64, world.fleet().nodes().len() as u64)),
            legend: comparison.map(|comparison| match comparison.is_behind {
                true => {
                    format!("{legend}, as of {}.", minute(comparison.baseline.difference.at, world.now()))
                }
                false => format!("{legend}."),
            }),
            other: if is_current { name } else { String::new() },
            running: grouped(world.counts().running.into()),
            failed: outcomes.failed + outcomes.timed_out,
            invariants: crate::invariants::holding(world),
            sabotage: crate::invariants::sabotage(world),
        }
    }
}

/// Formats a whole percentage. Only a full cluster is 100%, and only an idle one 0%.
fn whole_percent(percent: f64) -> String {
    let rounded = if percent > 0.0 && percent < 100.0 { percent.round().clamp(1.0, 99.0) } else { percent };
    format!("{rounded:.0}%")
}

/// The first of 10, 20, 30, 50, 75, 100 and so on that has room for `value`. Steps this large keep the axis still.
fn axis_top(value: f64) -> f64 {
    let mut tops = (1..).flat_map(|power| [1.0, 2.0, 3.0, 5.0, 7.5].map(|step| step * 10_f64.powi(power)));
    tops.find(|top| *top >= value).unwrap_or(value)
}

/// The axis of utilization starts at 50% if it can, so that a small difference is visible.
fn sparkline(world: &World, shown: &Series, other: &Series, quantity: Measure) -> Sparkline {
    let (Some((begin, _)), Some((end, _))) = (shown.first(), shown.last()) else {
        return Sparkline::default();
    };
    let values = || shown.iter().chain(other).map(|(_, value)| *value);
    let (least, most) = (values().fold(f64::MAX, f64::min), values().fold(0.0, f64::max));
    let (low, high) = match quantity.unit() {
        MetricUnit::Share => (if least >= 50.0 { 50.0 } else { 0.0 }, 100.0),
        _ => (0.0, axis_top(most)),
    };
    let length = end.since(*begin);
    let x = |at: SimTime| at.since(*begin).as_secs_f64() / length.as_secs_f64().max(1e-6);
    let has_marks = !world.has_hidden_faults();
    let actions = world.interventions().iter().rev().take_while(|one| has_marks && one.at >= *begin);
    let marks = actions
        .map(|one| (x(one.at) as f32, describe_command(world.fleet(), world.names(), &one.command).mark));
    let curve = |series: &Series| {
        series
            .iter()
            .map(|(at, value)| [x(*at).min(1.0) as f32, ((value - low) / (high - low)) as f32])
            .collect()
    };
    let minutes = SimDuration::from_secs((length.as_secs_f64() / 60.0).round().max(1.0) as u64 * 60);
    Sparkline {
        shown: curve(shown),
        baseline: curve(other),
        marks: marks.collect(),
        labels: Some([format(quantity, low), format(quantity, high), format!("{} ago", span(minutes))]),
        higher_is_worse: quantity.better() == Better::Lower,
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::baseline::{BaselineView, Difference};
    use switchyard_actions::testing::{job, pass, scenario, world};
    use switchyard_model::NodeId;
    use switchyard_sim::Command;

    use super::*;

    #[test]
    fn a_comparison_shows_both_runs_on_one_axis() {
        // One of ten busy nodes dies, so utilization falls from 100% to 90%.
        let mut without = world(10, (1..=10).map(|id| job(id, "a", 10, 9_000, 1)).collect(), 900);
        let (mut with, since) = (without.clone(), without.now());

        with.apply(Command::CrashNode(NodeId(0))).unwrap();
        pass(&mut with, 120);
        pass(&mut without, 120);
        let difference = Difference::of(&with, &without, since).into();
        let baseline = BaselineView::of(with.fleet(), with.names(), with.interventions(), difference, false);
        let view = MetricsView::of(
            &with,
            &Situation::of(&with, crate::situation::Context::of(&scenario(), Some(&baseline))),
        );
        assert_eq!((&*view.utilization.value, view.utilization.baseline.as_deref()), ("90%", Some("100%")));
        assert_eq!((&*view.pending.value, view.pending.baseline.as_deref()), ("1", Some("0")));
        let line = &view.utilization.sparkline;
        assert_eq!((&*view.other, line.marks.len()), ("with n01 up", 1));
        assert_eq!(line.labels.clone().unwrap(), ["50%", "100%", "7 min ago"]);
        assert_eq!((line.shown.last(), line.baseline.last()), (Some(&[1.0, 0.8]), Some(&[1.0, 1.0])));
    }

    #[test]
    fn an_almost_full_cluster_is_not_rounded_up_to_full() {
        assert_eq!([0.0, 0.2, 86.7, 99.7, 100.0].map(whole_percent), ["0%", "1%", "87%", "99%", "100%"]);
    }
}
