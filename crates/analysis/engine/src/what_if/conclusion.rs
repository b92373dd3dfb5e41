//! Turns the runs of a baseline and a change into an answer: one finding, what it costs, and what else a reader must know.

use switchyard_format::{capital, counted};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Change;
use switchyard_runs::replay::{caveat, reservations_caveat};
use switchyard_runs::terms::Mismatch;
use switchyard_settings::Group;

use super::answer::{Answer, cost_metric, mean};
use super::bar::Bar;
use super::caveats::stopped;
use super::labels::{label, opening};
use super::measure::{mean_of, price_of};
use super::teams::{self, TeamChange};
use super::words::amount;
use super::{Study, failures, jobs, services};
use crate::metric::{Metric, MetricUnit, Place};
use crate::trial::Trial;
use crate::verdict::ENOUGH;

fn metrics(study: &Study, change: &Change, changed: &Cluster) -> Vec<Metric> {
    let is_training = study.training_time().is_some();
    let has_waste = [&study.cluster, changed]
        .iter()
        .map(|cluster| &cluster.conditions.reliability)
        .any(|own| own.has_failures() || own.checkpoint.is_some());
    let has_services = !study.cluster.conditions.services.is_empty();
    let mut metrics = match change {
        Change::FixedSplit | Change::Early(_) => return services::METRICS.into(),
        Change::Setting(spec) if has_services && (spec.services.is_some() || spec.grace.is_some()) => {
            return services::METRICS.into();
        }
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
    };
    metrics.extend(has_services.then_some(Metric::Served));
    metrics
}

/// Whether utilization moves mostly because the same jobs take more or less GPU time. That is neither a gain nor a cost: slower
/// GPUs and repeated work both raise it.
fn is_side_effect(bar: &Bar, runs: [&[Trial]; 2]) -> bool {
    let growth = |[before, after]: [f64; 2]| after / before.max(f64::MIN_POSITIVE) - 1.0;
    let (used, share) = (growth(runs.map(|runs| mean(runs, |run| run.allocated_hours))), growth(bar.values));
    bar.metric == Metric::Utilization && used * share > 0.0 && used.abs() > share.abs() / 2.0
}

/// The sentence that follows a finding about the first of `bars`.
fn trade_off(bars: &[Bar], worse: &[Bar], runs: [&[Trial]; 2]) -> String {
    let Some((main, others)) = bars.split_first() else { return String::new() };
    let others = || others.iter().filter(|bar| bar.matters() && !is_side_effect(bar, runs));
    let cost = worse.iter().find(|bar| bar.metric != main.metric && bar.is_clear);
    let gain = others().find(|bar| bar.is_better());
    let is_loss = main.matters() && !main.is_better();
    match (cost, gain, cost.or(others().next())) {
        (Some(cost), ..) if main.matters() && main.is_better() => {
            format!("The trade-off: {}.", cost.movement())
        }
        (_, Some(gain), _) if is_loss => format!("In return, {}.", gain.movement()),
        (.., Some(bar)) => format!("{}.", capital(&bar.movement())),
        _ => match bars.iter().find(|bar| bar.matters() && is_side_effect(bar, runs)) {
            Some(bar) => {
                let way = if bar.is_better() { "more" } else { "less" };
                format!("{}, because the same jobs take {way} time.", capital(&bar.movement()))
            }
            None if runs[0].len() < ENOUGH => String::new(),
            None => "No other metric shows a clear change.".to_owned(),
        },
    }
}

pub(super) fn of_change(study: &Study, change: &Change, changed: &Cluster, runs: [&[Trial]; 2]) -> Answer {
    let ([before, after], sides) = (runs, [&study.cluster, changed]);
    let bar = |metric| Bar::of(metric, before, after);
    let mut bars: Vec<Bar> = metrics(study, change, changed).into_iter().map(bar).collect();
    // On a cluster that mostly runs CPU jobs, the utilization of its few GPUs says little.
    if mean_of(Metric::CpuUtilization, before) > 2.0 * mean_of(Metric::Utilization, before) {
        bars.push(bar(Metric::CpuUtilization));
    }
    if before.iter().chain(after).any(|run| run.takes_turns) {
        bars.extend([Metric::MeanCompletion, Metric::P95Completion].map(bar));
    }
    let is_complete = stopped(before) + stopped(after) == 0;
    let mut worse: Vec<Bar> = Metric::shown_in(Place::WhatIf).into_iter().map(bar).collect();
    // A stopped baseline looks better than it is, so anything would seem worse next to it.
    worse.retain(|bar| bar.is_worse() && !is_side_effect(bar, runs) && stopped(before) == 0);
    let terms = runs.map(Trial::terms_of);
    let mismatch = Mismatch::between(&terms[0], &terms[1]);
    // Downtime doesn't depend on the jobs, and a side that was given up on can only be worse than it looks.
    worse.retain(|bar| bar.metric == Metric::Down || mismatch.is_none() || !is_complete);
    // The finding about a fixed split says what sharing does, so a cost of the split would read as one of sharing.
    let has_costs = mismatch.is_none() && is_complete && *change != Change::FixedSplit;
    let hidden = if has_costs { hidden_costs(&bars, runs) } else { Vec::new() };
    let teams = Some(TeamChange::all(runs)).filter(|teams| teams.len() > 1).unwrap_or_default();

    let opening = opening(study, change, changed);
    let never = runs.map(|runs| mean(runs, |run| run.unschedulable() as f64));
    let fails = sides.map(|side| side.conditions.reliability.has_failures());
    let (failing, healthy) = (usize::from(fails[1]), usize::from(fails[0]));
    let prices_failures = failing != healthy && stopped(runs[healthy]) == 0;
    let (finding, detail) = match change {
        _ if before.iter().chain(after).all(|run| !run.has_waits()) => {
            (format!("{opening}, there is still no job that can start."), String::new())
        }
        _ if never[1] > never[0] => (
            format!("{opening}, {} can never start.", counted(amount(never[1]), "job")),
            "The metrics leave out jobs that never start, so they look better than they are.".to_owned(),
        ),
        _ if prices_failures => failures::cost(study, sides[failing], [runs[failing], runs[healthy]]),
        _ if !is_complete => unfinished(study, &opening, changed, runs),
        _ if never[0] > never[1] => (
            format!("{opening}, {} can start.", counted(amount(never[0] - never[1]), "more job")),
            "The two sides run different jobs, so their metrics can't be compared.".to_owned(),
        ),
        _ if mismatch.is_some() => {
            (format!("{opening}, there is no verdict."), format!("For reference, {}.", bars[0].movement()))
        }
        Change::FixedSplit => services::sharing(&study.cluster, runs),
        Change::Reclaim(_) => teams::sentences(&opening, &teams, None),
        Change::Quota(team, _) | Change::Borrow(team, _) => teams::sentences(&opening, &teams, Some(team)),
        _ => (format!("{opening}, {}.", bars[0].movement()), trade_off(&bars, &worse, runs)),
    };

    let mut labels = sides.map(|cluster| label(cluster, change));
    match change {
        Change::Setting(spec) if spec.script.is_some() => labels[1] = study.name_of(change),
        Change::Setting(_) | Change::File(..) => labels[1] = change.to_string(),
        Change::Several(all) => labels[1] = format!("{} changes", all.len()),
        Change::Policy(policy) => labels[1] = policy.to_string(),
        _ => {}
    }
    let mut notes = notes_on_runs(&labels, runs);
    notes.extend(lost_to_preemption(&bars, runs));
    notes.extend(failures::notes(sides, runs));
    notes.extend(services::notes(sides, runs));
    notes.extend(jobs::note(study, changed));
    notes.extend(notes_on_models(change, sides, runs));
    let causes = failures::causes(bars[0].metric, runs);
    // A mean over no jobs isn't zero.
    if runs.iter().any(|runs| !runs.iter().any(Trial::has_waits)) {
        bars.retain(|bar| bar.metric.unit() != MetricUnit::Seconds);
    }
    let mut answer = Answer {
        detail,
        labels,
        causes,
        bars,
        worse,
        notes,
        change: Some(change.to_string()),
        teams,
        mismatch,
        ..Answer::about(study, runs)
    };
    // The finding already says so if jobs can't start or a run was given up on, and the cost of failures needs no verdict.
    let is_explained = !is_complete || prices_failures || never[0].total_cmp(&never[1]).is_ne();
    // A poor fit has its own caveat.
    let mismatch = mismatch.filter(|mismatch| *mismatch != Mismatch::PoorFit);
    if let Some(mismatch) = mismatch.filter(|mismatch| *mismatch < Mismatch::StartedJobs || !is_explained) {
        let why = mismatch.explain([&terms[0], &terms[1]], ["in the baseline", "with the change"]);
        answer.caveats.insert(0, format!("The two sides can't be compared, because {why}."));
    }
    let link = if answer.bars.first().is_some_and(Bar::is_worse) { "Also" } else { "However" };
    answer.caveats.splice(..0, hidden.first().map(|bar| format!("{link}, {}.", bar.movement())));
    answer.worse.extend(hidden);
    answer.caveats.extend(services::caveat(change, &answer.bars, runs));
    answer.caveats.extend(cost_on_other_hardware(sides, runs));
    answer.with_headline(finding)
}

/// The metrics that get much worse, unless one of the `bars` rises enough to account for that. Evictions, for one, can shorten
/// the waits while jobs end days later.
fn hidden_costs(bars: &[Bar], runs: [&[Trial]; 2]) -> Vec<Bar> {
    let rise = |bar: &Bar| bar.values[1] - bar.values[0];
    let shown = bars.iter().filter(|bar| bar.metric.unit() == MetricUnit::Seconds && bar.is_much_worse());
    let shown = shown.map(rise).fold(0.0, f64::max);
    let applies = |metric: &Metric| runs.into_iter().flatten().all(|run| metric.of(run).is_some());
    let all = Metric::shown_in(Place::MuchWorse).into_iter().filter(applies);
    let all = all.map(|metric| Bar::of(metric, runs[0], runs[1]));
    all.filter(|bar| bar.is_much_worse() && rise(bar) > 2.0 * shown).collect()
}

/// What the same jobs cost on each kind of hardware, or how to find that out.
fn cost_on_other_hardware(sides: [&Cluster; 2], runs: [&[Trial]; 2]) -> Option<String> {
    let [old, new] = sides.map(|side| side.conditions.hardware.as_ref());
    let (old, new) = old.zip(new).filter(|(old, new)| old.name != new.name)?;
    let example = format!("{}:2.50,{}:4", old.name, new.name);
    Some(match runs.map(price_of) {
        [None, None] => return None,
        [Some(before), Some(after)] if [old, new].iter().any(|one| sides[0].prices.listed(one).is_some()) => {
            let hours = runs.map(|runs| mean(runs, |run| run.allocated_hours));
            format!(
                "The GPU-hours that the jobs use cost {} instead of {}.",
                after.cost_text(hours[1]),
                before.cost_text(hours[0])
            )
        }
        _ => format!("To compare costs, give each kind of hardware its own price, as in {example}."),
    })
}

/// A finding and a detail for runs that were stopped, whose metrics say little.
fn unfinished(
    study: &Study,
    opening: &str,
    changed: &Cluster,
    [before, after]: [&[Trial]; 2],
) -> (String, String) {
    let is_training = study.training_time().is_some();
    if stopped(after) > 0 {
        let what = if is_training { "the training run" } else { "the jobs" };
        let outlook = if failures::reaches_stop_time(changed, after) {
            "doesn't finish before the stop time"
        } else {
            "may never finish"
        };
        (format!("{opening}, {what} {outlook}."), failures::why_unfinished(changed, after))
    } else if is_training {
        let time = Metric::TrainingTime.text(mean_of(Metric::TrainingTime, after));
        (format!("{opening}, the training run finishes in {time}."), why_stopped(before))
    } else if after.iter().any(|run| run.is_cut_off() || run.unschedulable() > 0) {
        (format!("{opening}, failures no longer stop the run."), why_stopped(before))
    } else {
        (format!("{opening}, all jobs finish."), why_stopped(before))
    }
}

fn why_stopped(baseline: &[Trial]) -> String {
    let awaits_repairs = baseline.iter().any(|run| run.is_given_up() && run.awaits_repairs());
    let why = if awaits_repairs { "waits for repairs" } else { "makes too little progress" };
    format!("Without the change, a job {why} and may never finish.")
}

/// Evictions can raise utilization by running work that is then thrown away, so an answer says what is left without it.
fn lost_to_preemption(bars: &[Bar], runs: [&[Trial]; 2]) -> Option<String> {
    let utilization = bars.iter().find(|bar| bar.metric == Metric::Utilization)?;
    let has_gpus = runs[0].first()?.allocated.gpus.is_some();
    let metric = if has_gpus { Metric::EffectiveGpuUtilization } else { Metric::EffectiveCpuUtilization };
    let [before, after] = runs.map(|runs| metric.text(mean_of(metric, runs)));
    // With failures or checkpoints, wasted GPU-hours are the better measure, because they account for saved work.
    let needs_row = runs.into_iter().flatten().all(|run| !run.context.has_reliability && !run.takes_turns)
        && utilization.texts() != [before.clone(), after.clone()];
    needs_row.then(|| format!("Utilization includes preempted work. Without it, the {} is {before} before the change and {after} after.", metric.name()))
}

fn notes_on_runs(labels: &[String; 2], runs: [&[Trial]; 2]) -> Vec<String> {
    let (mut notes, count) = (Vec::new(), runs[0].len());
    for (label, runs) in labels.iter().zip(runs) {
        if let Some(why) = runs.iter().find_map(|run| run.never.as_ref().filter(|_| run.unschedulable() > 0))
        {
            let jobs = counted(amount(mean(runs, |run| run.unschedulable() as f64)), "job");
            notes.push(format!("{label}: {jobs} never started. {why}"));
        }
        notes.extend(
            runs.iter().find_map(|run| run.queue_notes.loops()).map(|loops| format!("{label}: {loops}")),
        );
        let unfinished = runs.iter().filter(|run| run.training.is_some_and(|run| !run.is_finished)).count();
        if unfinished > 0 {
            notes.push(format!(
                "{label}: the training run was stopped before it finished in {unfinished} of {}, so its time is a lower bound.",
                counted(count, "run")
            ));
        } else if let Some(why) = runs.iter().find_map(|run| run.stopped.filter(|_| !run.is_cut_off())) {
            notes.push(format!("{label}: {why}"));
        }
    }
    let timed_out = runs.map(|runs| mean(runs, |run| run.timed_out as f64));
    if timed_out.iter().any(|jobs| *jobs > 0.0) {
        let [before, after] = timed_out.map(amount);
        notes.push(format!("Jobs cut off at their time limit: {before} before, {after} after."));
    }
    if count < ENOUGH {
        notes.push(format!("These differences may be noise. It takes at least {ENOUGH} runs to tell."));
    }
    let mut script_notes = runs.into_iter().rev().flatten().map(|run| &run.script_notes);
    notes.extend(script_notes.find(|notes| !notes.is_empty()).cloned().unwrap_or_default());
    notes
}

/// How the two sides' schedulers and hardware are modeled.
fn notes_on_models(change: &Change, sides: [&Cluster; 2], runs: [&[Trial]; 2]) -> Vec<String> {
    let mut notes: Vec<String> =
        sides.into_iter().find_map(|side| caveat(&side.policy)).into_iter().collect();
    notes.extend(sides.into_iter().find_map(|side| reservations_caveat(&side.policy, &side.site)));
    let translation = |side: usize| runs[side].first()?.queue_notes.translation(&sides[side].policy.name);
    notes.extend(translation(1).or_else(|| translation(0)));
    if runs.into_iter().flatten().any(|run| run.context.keeps_groups) {
        notes.push(
            "Each tensor-parallel group is kept in one NVLink domain, even after a restart, as with Slurm's topology/block \
             and --segment."
                .to_owned(),
        );
    }
    if change.parts().iter().any(|part| matches!(part, Change::Hardware(_)))
        && sides[0].has_measured_speedup(sides[1])
    {
        notes.push("GPU jobs run at the speedup that you measured.".to_owned());
    }
    notes
}
