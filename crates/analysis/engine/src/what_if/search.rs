//! Searches for the fewest nodes that meet a wait target, and for the best checkpoint interval.
//!
//! The search for nodes assumes that more nodes never lengthen the wait. It skips sizes at which a job can no longer
//! start or a run is stopped, and gives up at eight times the current size. The best interval is the one with the
//! shortest training time, or with the fewest wasted GPU-hours if there is no training run. If the cluster has no
//! failure rate, this search assumes that of Meta's RSC-1 and says so.
//!
//! # The answer
//!
//! If the best interval is longer than every job, or no checkpoints beat the longest interval, the answer is not to
//! checkpoint. If the best one's lead over the current setting is within the noise, the answer says so.

use std::collections::BTreeMap;

use switchyard_format::{count, counted};
use switchyard_inputs::{Error, refuse};
use switchyard_model::SimDuration;
use switchyard_runs::question::Change;
use switchyard_runs::terms::{Claim, Mismatch};
use switchyard_settings::MOST_NODES;

use super::answer::{Answer, Curve, Point, cost_metric, mean};
use super::bar::Bar;
use super::caveats::stopped;
use super::conclusion::of_change;
use super::failures::why_unfinished;
use super::measure::{cost_of, mean_of};
use super::searched::Searched;
use super::words::{rounded, with_dollars};
use super::{Executor, Study};
use crate::metric::Metric;
use crate::trial::Trial;
use crate::verdict::ENOUGH;

/// The checkpoint intervals that are tried, in minutes.
pub(super) const INTERVALS: [u64; 10] = [5, 10, 20, 30, 60, 120, 180, 240, 480, 1_440];
/// The search for nodes gives up at this many times the cluster's size.
const MOST_GROWTH: u32 = 8;

/// More nodes have stopped helping once the wait is within this factor of that on the largest size.
const PLATEAU: f64 = 1.05;

struct NodeSearch<'a> {
    study: &'a Study,
    target: f64,
    /// The runs on each number of nodes, or `None` for a size that the cluster can't have.
    tried: BTreeMap<u32, Option<Vec<Trial>>>,
}

fn tail_wait(runs: &[Trial]) -> f64 {
    mean_of(Metric::P95Wait, runs)
}

impl NodeSearch<'_> {
    /// The runs on this many nodes, unless one was stopped, started no job, or leaves out jobs that the baseline runs.
    fn size(&self, nodes: u32) -> Option<&[Trial]> {
        let never = |runs: &[Trial]| mean(runs, |run| run.unschedulable() as f64);
        let baseline = self.tried.get(&self.study.cluster.nodes())?.as_ref()?;
        self.tried.get(&nodes)?.as_deref().filter(|runs| {
            stopped(runs) == 0 && runs.iter().all(Trial::has_waits) && never(runs) <= never(baseline)
        })
    }

    fn meets_target(&mut self, nodes: u32, executor: Executor<'_>) -> Result<bool, Error> {
        if !self.tried.contains_key(&nodes) {
            let cluster = self.study.cluster.changed(&Change::Nodes(nodes)).ok();
            self.tried
                .insert(nodes, cluster.map(|cluster| self.study.measure(&cluster, executor)).transpose()?);
        }
        Ok(self.size(nodes).is_some_and(|runs| tail_wait(runs) <= self.target))
    }

    /// Steps away from the current size in growing strides, then bisects. Small clusters have long queues and replay slowly,
    /// so it tries none that is far below the answer.
    fn find(&mut self, executor: Executor<'_>) -> Result<Option<u32>, Error> {
        let now = self.study.cluster.nodes();
        let most = now.saturating_mul(MOST_GROWTH).min(MOST_NODES);
        let (mut too_few, mut enough, mut stride) = (now, now, now.div_ceil(8));
        if self.meets_target(now, executor)? {
            while too_few > 0 && self.meets_target(too_few, executor)? {
                (enough, too_few) = (too_few, too_few.saturating_sub(stride.min(too_few.div_ceil(2))));
                stride *= 2;
            }
        } else {
            while !self.meets_target(enough, executor)? {
                if enough >= most {
                    return Ok(None);
                }
                (too_few, enough) = (enough, (enough + stride).min(most));
                stride *= 2;
            }
        }
        while enough - too_few > 1 {
            let middle = too_few.midpoint(enough);
            *if self.meets_target(middle, executor)? { &mut enough } else { &mut too_few } = middle;
        }
        // One more point beyond the answer shows how flat the curve is there.
        if self.tried.range(enough + 1..).next().is_none() {
            self.meets_target(enough + now.div_ceil(8), executor)?;
        }
        Ok(Some(enough))
    }
}

pub(super) fn fewest_nodes(
    study: &Study,
    wait: SimDuration,
    executor: Executor<'_>,
) -> Result<Searched, Error> {
    let (now, target) = (study.cluster.nodes(), wait.as_secs_f64());
    let baseline = study.measure(&study.cluster, executor)?;
    if baseline.iter().any(|run| run.is_cut_off() && run.period_secs() <= target) {
        return refuse!(
            "the runs stop before any job could wait {wait}; let them run longer, or choose a lower target"
        );
    }
    let mut search = NodeSearch { study, target, tried: BTreeMap::from([(now, Some(baseline.clone()))]) };
    let found = search.find(executor)?;
    let sizes: Vec<_> =
        search.tried.keys().filter_map(|nodes| Some((*nodes, search.size(*nodes)?))).collect();
    let point = |(nodes, runs): &(u32, &[Trial])| Point {
        setting: f64::from(*nodes),
        label: switchyard_format::grouped((*nodes).into()),
        value: tail_wait(runs),
        value_usd: None,
    };
    let chosen = sizes.iter().position(|(nodes, _)| Some(*nodes) == found);
    let metric = Metric::P95Wait;
    let curve = Curve {
        setting: "Nodes".to_owned(),
        key: metric.key().to_owned(),
        metric,
        points: sizes.iter().map(point).collect(),
        chosen,
        target: Some(target),
    };
    let searched = |claim, runs: &[Trial], answer| Searched {
        noun: "size",
        claim,
        runs: [baseline.clone(), runs.to_vec()],
        answer,
    };
    let Some(&(nodes, runs)) = chosen.map(|index| &sizes[index]) else {
        let (most, runs) = sizes.last().copied().unwrap_or((now, &baseline));
        let is_level = |(_, other): &&(u32, &[Trial])| tail_wait(other) <= PLATEAU * tail_wait(runs);
        // Waits also level off where the runs are stopped.
        let plateau = sizes.iter().rev().take_while(is_level).last();
        let plateau =
            plateau.filter(|(nodes, runs)| *nodes <= most / 2 && !runs.iter().any(Trial::is_cut_off));
        let (finding, detail) = match plateau {
            Some((nodes, _)) => (
                format!("No cluster size keeps the {} under {wait}.", metric.name()),
                format!("It stays near {} from {} up.", rounded(tail_wait(runs)), count(*nodes, "node")),
            ),
            None => (
                format!("Even {} can't keep the {} under {wait}.", count(most, "node"), metric.name()),
                "The search stops at that size. Try a higher wait time target or a different change."
                    .to_owned(),
            ),
        };
        let answer = Answer {
            detail,
            bottleneck: match stopped(runs) {
                0 => study.blocking_rule(&study.cluster.resized(most)?, runs, executor)?,
                _ => {
                    let advice = study.advice(&study.cluster, runs, executor)?.unwrap_or_default();
                    Some(format!("{} {advice}", why_unfinished(&study.cluster, runs)).trim_end().to_owned())
                }
            },
            curve: Some(curve),
            ..Answer::about(study, [&baseline, runs])
        };
        return Ok(searched(Claim::Outcome, runs, answer.with_headline(finding)));
    };
    let change = Change::Nodes(nodes);
    let met = runs.iter().filter(|run| run.value(metric) <= target).count();
    let relative = match nodes.abs_diff(now) {
        0 => "That is the current size".to_owned(),
        difference => format!(
            "That is {difference} {} than the current size",
            if nodes > now { "more" } else { "fewer" }
        ),
    };
    let changed = study.cluster.changed(&change)?;
    let answer = Answer {
        detail: format!(
            "{relative}. The target is met on average, and in {met} of {}.",
            counted(runs.len(), "run")
        ),
        curve: Some(curve),
        ..of_change(study, &change, &changed, [&baseline, runs])
    };
    let finding = format!("It takes {} to keep the {} under {wait}.", count(nodes, "node"), metric.name());
    Ok(searched(Claim::Enough, runs, answer.with_headline(finding)))
}

pub(super) fn best_checkpoint(study: &Study, executor: Executor<'_>) -> Result<Searched, Error> {
    let reliability = &study.cluster.conditions.reliability;
    if reliability.checkpoint_write.is_zero() {
        return refuse!(
            "set the checkpoint write time first; if checkpoints take no time, the shortest interval is always best"
        );
    }
    let intervals = INTERVALS.map(|minutes| SimDuration::from_secs(minutes * 60));
    let mut clusters = vec![study.cluster.clone()];
    for interval in intervals {
        clusters.push(study.cluster.changed(&Change::Checkpoint(Some(interval)))?);
    }
    let mut all = study.measure_all(&clusters.iter().collect::<Vec<_>>(), executor)?;
    let (metric, baseline) = (cost_metric(study), all.remove(0));
    let (mut tried, mut unfinished, mut awaits_repairs) = (Vec::new(), Vec::new(), false);
    for (interval, runs) in intervals.into_iter().zip(all) {
        if stopped(&runs) == 0 {
            tried.push((interval, runs));
        } else {
            unfinished.push(interval.to_string());
            awaits_repairs |= runs.iter().any(Trial::awaits_repairs);
        }
    }
    let best = (0..tried.len())
        .min_by(|a, b| mean_of(metric, &tried[*a].1).total_cmp(&mean_of(metric, &tried[*b].1)));
    let problem = if awaits_repairs {
        "no interval helps, because too many nodes are under repair for the largest job to restart"
    } else {
        "the jobs don't finish with any interval from 5 minutes to a day"
    };
    let Some(best) = best else {
        return match study.advice(&study.cluster, &baseline, executor)? {
            Some(advice) => refuse!("{problem}. {advice}"),
            None => refuse!("{problem}"),
        };
    };
    let (interval, runs) = &tried[best];
    let is_as_good = |(_, other): &&(SimDuration, Vec<Trial>)| !Bar::of(metric, runs, other).is_clear;
    let shortest =
        tried[..best].iter().rev().take_while(is_as_good).last().map_or(*interval, |other| other.0);
    let longest = tried[best + 1..].iter().take_while(is_as_good).last().map_or(*interval, |other| other.0);
    let are_comparable = tried
        .iter()
        .all(|(_, other)| Mismatch::between(&Trial::terms_of(runs), &Trial::terms_of(other)).is_none());
    let mut detail = match shortest == longest {
        _ if runs.len() < ENOUGH || !are_comparable => String::new(),
        true => "The neighboring intervals are clearly worse. ".to_owned(),
        false
            if tried
                .iter()
                .any(|(own, runs)| *own == longest && mean_of(Metric::CheckpointWrites, runs) <= 0.0) =>
        {
            format!(
                "Any interval from {shortest} up is within the noise, and so is not checkpointing at all. "
            )
        }
        false => format!("From {shortest} to {longest}, the difference is within the noise. "),
    };
    let mut young = String::new();
    if let super::Jobs::Mix(mix) = &study.jobs
        && mix.training_time().is_some()
        && let Some(interval) = reliability.young_interval(mix.training_nodes(&study.cluster.pool()?))
    {
        young = format!("Young's formula gives {}.", rounded(interval.as_secs_f64()));
    }
    detail += &young;
    let point = |(interval, runs): &(SimDuration, Vec<Trial>)| Point {
        setting: interval.as_secs_f64(),
        label: rounded(interval.as_secs_f64()),
        value: mean_of(metric, runs),
        value_usd: cost_of(metric, mean_of(metric, runs), runs),
    };
    // An interval that is longer than every job is the same as none. Beyond the longest interval, none may be better still.
    let writes = mean_of(Metric::CheckpointWrites, runs) > 0.0;
    let mut without = None;
    if !writes || best + 1 == tried.len() {
        let off = study.measure(&study.cluster.changed(&Change::Checkpoint(None))?, executor)?;
        let is_better = !writes || mean_of(metric, &off) <= mean_of(metric, runs);
        without = (is_better && stopped(&off) == 0).then_some(off);
    }
    let change = Change::Checkpoint(without.is_none().then_some(*interval));
    let runs = without.as_ref().unwrap_or(runs);
    let mut answer = of_change(study, &change, &study.cluster.changed(&change)?, [&baseline, runs]);
    if !unfinished.is_empty() {
        let intervals = unfinished.join(", ");
        answer
            .notes
            .push(format!("These intervals are excluded because some runs didn't finish: {intervals}."));
    }
    let (value, period) = (mean_of(metric, runs), rounded(answer.period_s[1]));
    let value = with_dollars(metric.text(value), cost_of(metric, value, runs));
    let is_within_noise = stopped(&baseline) == 0
        && reliability.checkpoint != Some(*interval)
        && Bar::of(metric, &baseline, runs).is_noise;
    let finding = match metric {
        _ if without.is_some() => {
            detail = format!(
                "In these runs, writing checkpoints costs more than the work that they save. Without them, the {} is {value}.",
                if metric == Metric::Wasted {
                    format!("number of wasted GPU-hours over {period}")
                } else {
                    metric.name().to_owned()
                }
            );
            "Don't checkpoint these jobs.".to_owned()
        }
        _ if is_within_noise => {
            detail =
                format!("A checkpoint every {interval} did best, but its lead is within the noise. {young}");
            match reliability.checkpoint {
                Some(current) => format!("No interval is clearly better than the current {current}."),
                None => "No interval is clearly better than not checkpointing.".to_owned(),
            }
        }
        Metric::TrainingTime => {
            format!("Checkpoint every {interval} for the shortest training time: {value}.")
        }
        _ => format!("Checkpoint every {interval} to waste the fewest GPU-hours: {value} over {period}."),
    };
    let answer = Answer {
        detail: detail.trim_end().to_owned(),
        curve: Some(Curve {
            setting: "Checkpoint interval".to_owned(),
            key: metric.key().to_owned(),
            metric,
            points: tried.iter().map(point).collect(),
            chosen: (!writes || without.is_none()).then_some(best),
            target: None,
        }),
        ..answer
    };
    // A baseline that was given up on loses to any interval that finishes.
    let claim = if stopped(&baseline) == 0 { Claim::Best } else { Claim::Outcome };
    Ok(Searched {
        noun: "interval",
        claim,
        runs: [baseline, runs.clone()],
        answer: answer.with_headline(finding),
    })
}
