//! What failures cost, where the time went, and what to do about runs that don't finish.

use switchyard_format::{count, counted, listed};
use switchyard_inputs::Error;
use switchyard_model::{SimTime, with_cost};
use switchyard_runs::cluster::Cluster;

use super::answer::{cost_metric, mean};
use super::bar::Bar;
use super::caveats::stopped;
use super::measure::{mean_of, price_of};
use super::words::{amount, rounded};
use super::{Executor, Study};
use crate::metric::Metric;
use crate::remedy;
use crate::trial::Trial;

/// The parts of the training time.
const TRAINING_CAUSES: [Metric; 6] = [
    Metric::TrainingCompute,
    Metric::TrainingSlowdown,
    Metric::TrainingWrites,
    Metric::TrainingLost,
    Metric::TrainingRestarts,
    Metric::TrainingPending,
];
/// The capacity that failures and checkpoints take.
const CAPACITY_CAUSES: [Metric; 4] =
    [Metric::CheckpointWrites, Metric::LostWork, Metric::Restarts, Metric::DownTime];

/// Breaks an answer's main metric down by cause, if it has several.
pub(super) fn causes(main: Metric, [before, after]: [&[Trial]; 2]) -> Vec<Bar> {
    let metrics: &[Metric] = match main {
        Metric::TrainingTime => &TRAINING_CAUSES,
        Metric::Wasted => &CAPACITY_CAUSES,
        _ => &[],
    };
    let mut bars: Vec<Bar> = metrics.iter().map(|metric| Bar::of(*metric, before, after)).collect();
    bars.retain(|bar| bar.values.iter().any(|value| *value > 0.0));
    if bars.len() > 1 && stopped(before) + stopped(after) == 0 { bars } else { Vec::new() }
}

/// A headline and a detail for two sides of which only one has failures.
pub(super) fn cost(study: &Study, failing: &Cluster, [with, without]: [&[Trial]; 2]) -> (String, String) {
    let is_training = study.training_time().is_some();
    if stopped(with) > 0 {
        let what = if is_training { "the training run" } else { "the jobs" };
        return (format!("Failures keep {what} from finishing."), why_unfinished(failing, with));
    }
    let extra = |metric| mean_of(metric, with) - mean_of(metric, without);
    let capacity = mean(with, |run| run.capacity_hours).max(f64::MIN_POSITIVE);
    // Spares are out of service on both sides, but for different lengths of time.
    let spares = mean_of(Metric::Down, without) * capacity;
    let down = (mean_of(Metric::DownTime, with) - spares).max(0.0);
    let wasted = extra(Metric::Wasted).max(0.0);
    let share = Metric::Down.text((down + wasted) / capacity);
    let period = rounded(mean(with, Trial::period_secs));
    let unit =
        if failing.fleet.classes.iter().any(|class| class.node.gpus > 0) { "GPU-hour" } else { "CPU-hour" };
    let parts = [(down, "on nodes under repair"), (wasted, "in lost work and restarts")];
    let parts = parts.iter().filter(|(hours, _)| *hours > 0.0);
    let parts = listed(
        parts
            .map(|(hours, what)| {
                format!("{} {what}", with_cost(&counted(amount(*hours), unit), *hours, price_of(with)))
            })
            .collect(),
        "and",
    );
    let times = |interruptions: f64| counted(amount(interruptions), "time");

    // A run starts with all nodes healthy, so a short one ends before repairs have piled up.
    let steady = failing.conditions.reliability.mean_nodes_down(1) - spares / capacity;
    let long_run = (steady > 0.001 && steady > 1.5 * down / capacity)
        .then(|| Metric::Down.text(steady + wasted / capacity));
    let in_long_run = long_run
        .map(|share| format!("In the long run, failures cost about {share} of the cluster's capacity."));
    if parts.is_empty() {
        return (
            in_long_run.unwrap_or_else(|| format!("Failures cost nothing over {period}.")),
            "No failure affected these runs.".to_owned(),
        );
    }
    let added = extra(cost_metric(study));
    if is_training && added > 0.0 {
        let times = times(mean(with, |run| run.training.map_or(0.0, |run| run.interruptions.into())));
        return (
            format!("Failures add {} to the training run.", rounded(added)),
            format!(
                "It is interrupted {times} on average. In all, failures cost {share} of the cluster's capacity: {parts}."
            ),
        );
    }
    let interruptions = counted(amount(mean(with, |run| run.node_failures as f64)), "interruption");
    if let Some(finding) = in_long_run {
        return (
            finding,
            format!("Over the first {period}, they cost {share}: {parts}, with {interruptions} on average."),
        );
    }
    (
        format!("Failures cost {share} of the cluster's capacity over {period}."),
        format!("That is {parts}, with {interruptions} on average."),
    )
}

/// Why the stopped ones among `runs` didn't finish.
pub(super) fn why_unfinished(cluster: &Cluster, runs: &[Trial]) -> String {
    let reliability = &cluster.conditions.reliability;
    let cause = if reliability.has_failures() && awaits_repairs(runs) {
        "Too many nodes are under repair for the largest job to restart."
    } else if reaches_stop_time(cluster, runs) {
        "The run reached the stop time that you set."
    } else if !reliability.has_failures() {
        "The training run is stopped after four times its length."
    } else if reliability.checkpoint.is_none() {
        "Without checkpoints, each failure makes a job start over."
    } else {
        "Too little work is saved between failures."
    };
    cause.to_owned()
}

/// Whether it was the user's own stop time that ended a training run.
pub(super) fn reaches_stop_time(cluster: &Cluster, runs: &[Trial]) -> bool {
    let stop_secs = cluster.conditions.until.map_or(f64::INFINITY, SimTime::as_secs_f64);
    runs.iter().any(|run| run.is_cut_off() && run.training.is_some_and(|training| training.secs >= stop_secs))
}

fn awaits_repairs(runs: &[Trial]) -> bool {
    runs.iter().any(|run| run.is_given_up() && run.awaits_repairs())
}

impl Study {
    /// If failures have stopped any of the `runs` on `side`, tries other settings, and names the first with which all finish.
    pub(super) fn advice(
        &self,
        side: &Cluster,
        runs: &[Trial],
        executor: Executor<'_>,
    ) -> Result<Option<String>, Error> {
        let reliability = &side.conditions.reliability;
        if stopped(runs) == 0 || !reliability.has_failures() {
            return Ok(None);
        }
        let jobs = self.inputs(side, 0)?.1.jobs;
        for candidate in remedy::candidates(reliability, &jobs, side.nodes(), awaits_repairs(runs)) {
            let mut changed = side.clone();
            changed.apply_conditions(&candidate);
            if stopped(&self.measure(&changed, executor)?) == 0 {
                return Ok(Some(format!(
                    "With {}, every run finishes.",
                    remedy::assignments(&candidate).join(" and ")
                )));
            }
        }
        // A run may simply be too long for its stop time.
        Ok((!reaches_stop_time(side, runs)).then(|| remedy::NONE_HELPS.to_owned()))
    }
}

/// Caveats about the failures on the two sides.
pub(super) fn notes(sides: [&Cluster; 2], runs: [&[Trial]; 2]) -> Vec<String> {
    let mut notes = Vec::new();
    let [before, after] = sides.map(|side| side.pool().map_or(0, |pool| pool.node.gpus));
    if sides.iter().all(|side| side.conditions.reliability.failure_rate > 0.0)
        && before != after
        && before * after > 0
    {
        let times = match (before == 2 * after, after == 2 * before) {
            (true, _) => "twice".to_owned(),
            (_, true) => "half".to_owned(),
            _ => format!("{} times", amount(f64::from(before) / f64::from(after))),
        };
        notes.push(format!(
            "The failure rate is per node, so with {} per node instead of {before}, there are {times} as many failures per GPU.",
            count(after, "GPU")
        ));
    }
    let understated = sides.into_iter().zip(runs).find_map(|(side, runs)| {
        let reliability = &side.conditions.reliability;
        let steady = reliability.mean_nodes_down(1);
        (steady > 0.001 && steady > 2.0 * mean_of(Metric::Down, runs)).then_some(steady)
    });
    notes.extend(understated.map(|steady| {
        format!(
            "Each run starts with all nodes healthy. Over a longer period, about {} of them would be under repair.",
            Metric::Down.text(steady)
        )
    }));
    notes
}
