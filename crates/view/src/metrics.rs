//! The metrics beside the scene: pending jobs and utilization, each with a sparkline and its value in the untouched cluster.

use switchyard_actions::baseline::Load;
use switchyard_actions::words::{grouped, minute, span, unit};
use switchyard_drawing::{Area, Color, Dots, Line, LineChart, steps};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::World;

use crate::captions::LabLink;
use crate::cost::Cost;
use crate::layout::hall::Hall;
use crate::situation::{Reference, Situation};

/// A metric's small chart. Curves hold their value until the next point. Both coordinates go from 0 to 1.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sparkline {
    pub shown: Vec<[f32; 2]>,
    /// The baseline's curve, or empty if there is no baseline.
    pub baseline: Vec<[f32; 2]>,
    /// The top of the stuck GPUs, which are stacked on the working ones. Empty if there are none.
    pub stuck: Vec<[f32; 2]>,
    /// Labels for the bottom and the top of the axis, and for its left end.
    pub labels: Option<[String; 3]>,
    pub higher_is_worse: bool,
}

impl Sparkline {
    /// Its lines, for axes from 0 to 1. The gap to the baseline is red where the run is worse, and blue where it is better.
    pub fn drawing(&self) -> LineChart {
        let [shown, baseline] =
            [&self.shown, &self.baseline].map(|line| steps(line.iter().map(|&[x, y]| (x.into(), y.into()))));
        let (one, other) = if self.higher_is_worse { (&shown, &baseline) } else { (&baseline, &shown) };
        let areas = match baseline.is_empty() || !self.stuck.is_empty() {
            true => vec![Area::under(&shown, Color::Ink, 0.06)],
            false => vec![
                Area::between(one, other, Color::Failed, 0.32),
                Area::between(other, one, Color::Baseline, 0.18),
            ],
        };
        let shown = Line { width: 1.8, dots: Dots::Last, ..Line::new("", Color::Ink, shown) };
        LineChart { lines: vec![Line::baseline("", baseline), shown], areas }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Metric {
    pub label: String,
    pub value: String,
    /// What the value leaves out, such as `5 not accepted`.
    pub note: Option<String>,
    /// The value in the other run.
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
    pub lab: Option<LabLink>,
    /// In a run with services, how many model replicas are ready, and how many are needed.
    pub model_replicas: Option<Cost>,
    /// In a data hall, how many nodes are down, and how many there are.
    pub down: Option<(u64, u64)>,
    /// What the dashed line is.
    pub legend: Option<String>,
    /// The word for the other run: "untouched", "baseline" or "your run".
    pub other: &'static str,
    pub running: String,
    /// Jobs that failed or ran out of time.
    pub failed: u64,
    /// How many invariants hold, of how many.
    pub invariants: (usize, usize),
    /// The rules that are broken on purpose, if any.
    pub sabotage: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Quantity {
    Pending,
    /// In percent.
    Utilization,
}

impl Quantity {
    fn format(self, value: f64) -> String {
        match self {
            Quantity::Pending => grouped(value as u64),
            Quantity::Utilization => whole_percent(value),
        }
    }
}

/// One run over time, with a value for each [`Quantity`], and then the percentage of GPUs that are stuck.
type Series = Vec<(SimTime, [f64; 3])>;

impl MetricsView {
    pub fn of(world: &World, now: &Situation) -> Self {
        let (unit, all) = (unit(world.fleet()), world.units());
        let percent = |units: u32| 100.0 * f64::from(units) / f64::from(all.max(1));
        let series = |loads: &[Load]| -> Series {
            loads
                .iter()
                .map(|one| (one.at, [one.pending.into(), percent(one.working), percent(one.stuck)]))
                .collect()
        };
        let comparison = now.comparison.as_ref();
        let compared = comparison.map_or(&[][..], |comparison| &comparison.history);
        let first = compared.partition_point(|load| load.at <= now.history[0].at).saturating_sub(1);
        let (shown, other) = (series(&now.history), series(&compared[first..]));
        let count = |count: u32, state| format!("{} {state}", grouped(count.into()));
        let split = (now.load.stuck > 0)
            .then(|| [count(now.load.working, "working"), count(now.load.stuck, "stuck")]);
        let metric = |quantity: Quantity, label: String, about: String| {
            let latest =
                |series: &Series| series.last().map(|(_, values)| quantity.format(values[quantity as usize]));
            Metric {
                label,
                about,
                value: latest(&shown).unwrap_or_default(),
                note: (quantity == Quantity::Pending && now.unaccepted > 0)
                    .then(|| count(now.unaccepted as u32, "not accepted")),
                baseline: latest(&other),
                split: split.clone().filter(|_| quantity == Quantity::Utilization),
                sparkline: sparkline(&shown, &other, quantity),
            }
        };
        let outcomes = world.ledger().jobs;
        let (name, legend) = match comparison.map(|one| (one.reference, &one.baseline.label)) {
            Some((Reference::VisitorsRun, label)) => ("your run", format!("Your run: same jobs, {label}")),
            Some((Reference::Baseline, label)) => ("baseline", format!("Baseline: same jobs, {label}")),
            _ => ("untouched", "Same jobs, without your actions".to_owned()),
        };
        MetricsView {
            pending: metric(
                Quantity::Pending,
                "Pending jobs".to_owned(),
                "Jobs that are waiting to start. A new job counts once the control plane has accepted it."
                    .to_owned(),
            ),
            utilization: metric(
                Quantity::Utilization,
                format!("{unit} utilization"),
                format!(
                    "The share of all {} {unit}s that are doing useful work. The hatched area is what stuck or restarting jobs hold.",
                    grouped(all.into())
                ),
            ),
            cost: None,
            lab: None,
            model_replicas: crate::inference::headline_number(&now.services),
            down: Hall::of(world.fleet().racks().len())
                .map(|_| (now.nodes.down.len() as u64, world.fleet().nodes().len() as u64)),
            legend: comparison.map(|comparison| match comparison.is_behind {
                true => format!("{legend}, as of {}", minute(comparison.baseline.difference.at, world.now())),
                false => legend,
            }),
            other: name,
            running: grouped(world.counts().running.into()),
            failed: outcomes.failed + outcomes.timed_out,
            invariants: crate::invariants::holding(world),
            sabotage: crate::invariants::sabotage(world),
        }
    }
}

/// Formats a whole percentage. Only a full cluster is 100%, and only an idle one 0%.
pub(crate) fn whole_percent(percent: f64) -> String {
    let rounded = if percent > 0.0 && percent < 100.0 { percent.round().clamp(1.0, 99.0) } else { percent };
    format!("{rounded:.0}%")
}

/// A comparison fits its axis to both runs, so that a small difference is visible. A single run starts at zero.
fn sparkline(shown: &Series, other: &Series, quantity: Quantity) -> Sparkline {
    let which = quantity as usize;
    let (Some((begin, _)), Some((end, _))) = (shown.first(), shown.last()) else {
        return Sparkline::default();
    };
    let has_stuck = quantity == Quantity::Utilization && shown.iter().any(|(_, [.., stuck])| *stuck > 0.0);
    let stuck: Series = shown
        .iter()
        .filter(|_| has_stuck)
        .map(|&(at, [pending, working, stuck])| (at, [pending, (working + stuck).min(100.0), 0.0]))
        .collect();
    let values = || shown.iter().chain(other).chain(&stuck).map(|(_, values)| values[which]);
    let (least, most) = (values().fold(f64::MAX, f64::min), values().fold(0.0, f64::max));
    let (low, high) = match (other.is_empty(), quantity) {
        (true, Quantity::Pending) => (0.0, most.max(1.0)),
        (true, Quantity::Utilization) => (0.0, 100.0),
        (false, Quantity::Pending) => ((least - 1.0).max(0.0), most.max(least + 1.0)),
        (false, Quantity::Utilization) if has_stuck => (if least > 70.0 { 50.0 } else { 0.0 }, 100.0),
        (false, Quantity::Utilization) => {
            let high = ((most / 5.0).ceil() * 5.0).max(5.0);
            (((least / 5.0).floor() * 5.0).min(high - 5.0), high)
        }
    };
    let length = end.since(*begin);
    let curve = |series: &Series| {
        let x = |at: SimTime| at.since(*begin).as_secs_f64() / length.as_secs_f64().max(1e-6);
        series
            .iter()
            .map(|(at, values)| [x(*at).min(1.0) as f32, ((values[which] - low) / (high - low)) as f32])
            .collect()
    };
    let minutes = SimDuration::from_secs((length.as_secs_f64() / 60.0).round().max(1.0) as u64 * 60);
    Sparkline {
        shown: curve(shown),
        baseline: curve(other),
        stuck: curve(&stuck),
        labels: Some([quantity.format(low), quantity.format(high), format!("{} ago", span(minutes))]),
        higher_is_worse: quantity == Quantity::Pending,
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
        assert_eq!(line.labels.clone().unwrap(), ["50%", "100%", "10 min ago"]);
        assert_eq!((line.shown.last(), line.baseline.last()), (Some(&[1.0, 0.8]), Some(&[1.0, 1.0])));
    }

    #[test]
    fn an_almost_full_cluster_is_not_rounded_up_to_full() {
        assert_eq!([0.0, 0.2, 86.7, 99.7, 100.0].map(whole_percent), ["0%", "1%", "87%", "99%", "100%"]);
    }
}
