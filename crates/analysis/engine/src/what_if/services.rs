//! Questions about inference services: what sharing the cluster gains over a fixed split, and how late they can scale up.
//!
//! These answers show the share of demand that is served, the minutes with too few replicas, the mean wait, and the
//! GPU-hours that training gains and loses. The gain is what training holds on GPUs that a fixed split would reserve. A
//! fixed split only delays that work, so the headline gives the change in the wait. Other questions also show the share
//! that is served, and their load includes the GPUs that replicas hold.
//!
//! # The search for the latest scale-up
//!
//! The search gives all services the same `early`, and assumes that an earlier scale-up never serves less. It is
//! exact to the minute, or to 2% beyond 100 minutes. If even a day isn't enough, the answer names the reason:
//! demand above `max`, too few GPUs, node failures, or a scheduler that doesn't free the GPUs.

use switchyard_format::{capital, count, counted};
use switchyard_inputs::Error;
use switchyard_model::{Service, ServicePlan, SimDuration, WHOLE_REPLICA, with_cost};
use switchyard_runs::cluster::{Cluster, NO_SERVICE, reserved_gpus};
use switchyard_runs::question::Change;
use switchyard_runs::terms::Claim;

use super::answer::{Answer, Curve, Point};
use super::bar::Bar;
use super::conclusion::of_change;
use super::labels::label;
use super::measure::{mean_of, price_of};
use super::searched::Searched;
use super::words::{amount, rounded};
use super::{Executor, Study};
use crate::metric::Metric;
use crate::services::SERVED_TARGET;
use crate::trial::Trial;

/// What an answer about services shows.
pub(super) const METRICS: [Metric; 5] = [
    Metric::Served,
    Metric::MinutesShort,
    Metric::MeanWait,
    Metric::GainedByTraining,
    Metric::LostByTraining,
];
/// About how many values the search tries.
pub(super) const USUAL_TRIES: usize = 8;
/// The earliest scale-up that the search tries. With a daily curve, a service that scales up a day early always has
/// enough replicas for its peak.
const MAX_EARLY_MINUTES: u64 = 1_440;

const fn minutes(minutes: u64) -> SimDuration {
    SimDuration::from_secs(60 * minutes)
}

/// `3,817 GPU-hours ($11,451)`.
fn gpu_hours(metric: Metric, runs: &[Trial]) -> String {
    let hours = mean_of(metric, runs);
    with_cost(&counted(amount(hours), "GPU-hour"), hours, price_of(runs))
}

fn served(runs: &[Trial]) -> String {
    Metric::Served.text(mean_of(Metric::Served, runs))
}

/// A headline and a detail that say what the shared cluster gains and costs.
pub(super) fn sharing(cluster: &Cluster, [shared, fixed]: [&[Trial]; 2]) -> (String, String) {
    // Both sides run the same jobs, so what sharing saves is time, not GPU-hours.
    let wait = format!(
        "With sharing instead of a fixed split, {}",
        Bar::of(Metric::MeanWait, fixed, shared).movement()
    );
    let finding = match [shared, fixed].map(served) {
        [own, other] if own == other => format!("{wait}, and {own} of demand is served either way."),
        [own, other] => format!("{wait}, and {own} of demand is served instead of {other}."),
    };
    let reserved = count(reserved_gpus(&cluster.conditions.services), "GPU");
    let mut detail = vec![match mean_of(Metric::GainedByTraining, shared) {
        ..0.05 => format!("A fixed split reserves {reserved}, which training doesn't use anyway."),
        hours => format!(
            "A fixed split reserves {reserved}. With sharing, training uses {} on them. That isn't money saved, because a fixed split only delays that work.",
            counted(amount(hours), "GPU-hour")
        ),
    }];
    let (short, evictions) =
        (mean_of(Metric::MinutesShort, shared), mean_of(Metric::ServiceEvictions, shared));
    if short > 0.0 {
        detail.push(format!(
            "With sharing, too few replicas are ready for a total of {}.",
            rounded(60.0 * short)
        ));
    }
    if evictions > 0.0 {
        let (lost, evictions) =
            (gpu_hours(Metric::LostByTraining, shared), counted(amount(evictions), "eviction"));
        detail.push(format!("Training loses {lost} of work in {evictions}."));
    }

    (finding, detail.join(" "))
}

/// What the headline must add about the services: a fixed split that doesn't hold, or demand that the change leaves unserved.
pub(super) fn caveat(change: &Change, bars: &[Bar], [_, after]: [&[Trial]; 2]) -> Option<String> {
    if *change == Change::FixedSplit && mean_of(Metric::GainedByTraining, after) >= 1.0 {
        return Some(format!(
            "The split doesn't hold here: training uses {} of the reserved GPUs, because its jobs get them before the replicas do.",
            counted(amount(mean_of(Metric::GainedByTraining, after)), "GPU-hour")
        ));
    }
    let served = bars.iter().skip(1).find(|bar| bar.metric == Metric::Served && !bar.is_noise)?;
    (served.values[1] < served.values[0] - 0.01).then(|| format!("{}.", capital(&served.movement())))
}

/// Caveats about the services on the two sides.
pub(super) fn notes(sides: [&Cluster; 2], runs: [&[Trial]; 2]) -> Vec<String> {
    let has_services = sides.map(|side| !side.conditions.services.is_empty());
    let mut notes = Vec::new();
    if has_services == [false, true] {
        notes.push(format!("After the change, {} of the demand for inference is served.", served(runs[1])));
    }
    let side = usize::from(!has_services[0]);
    if has_services[side] && !meets_target(runs[side]) {
        notes.extend(without_evictions(sides[side], runs[side]));
    }
    notes
}

fn meets_target(runs: &[Trial]) -> bool {
    mean_of(Metric::Served, runs) >= SERVED_TARGET
}

/// Says so if the scheduler isn't set up to evict training for a model replica.
fn without_evictions(cluster: &Cluster, runs: &[Trial]) -> Option<String> {
    let remedy = match cluster.policy.discipline.queue_kind() {
        _ if mean_of(Metric::ServiceEvictions, runs) > 0.0 || cluster.policy.preempt.is_some() => {
            return None;
        }
        Some(_) if cluster.reclaims() || cluster.policy.name.starts_with("kai") => return None,
        Some(_) => "Give the service and each account a team, and turn reclaim on",
        None => "Try KAI, or Slurm with preempt=qos",
    };
    Some(format!(
        "The scheduler never evicts training for a model replica, so replicas may wait for jobs to end. {remedy}."
    ))
}

/// The runs for each number of minutes that has been tried, in ascending order.
struct EarlySearch<'a> {
    study: &'a Study,
    tried: Vec<(u64, Vec<Trial>)>,
}

impl EarlySearch<'_> {
    fn meets_target(&mut self, early: u64, executor: Executor<'_>) -> Result<bool, Error> {
        let runs =
            self.study.measure(&self.study.cluster.changed(&Change::Early(minutes(early)))?, executor)?;
        let is_met = meets_target(&runs);
        self.tried.insert(self.tried.partition_point(|(other, _)| *other < early), (early, runs));
        Ok(is_met)
    }

    /// Starts at the time to evict and to load, doubles that until it is enough, and then bisects.
    fn find(&mut self, executor: Executor<'_>) -> Result<Option<u64>, Error> {
        if self.meets_target(0, executor)? {
            return Ok(Some(0));
        }
        let conditions = &self.study.cluster.conditions;
        let load = conditions.services.iter().map(|service| service.load).max().unwrap_or_default();
        let delay = (load + conditions.queues.grace()).as_micros().div_ceil(minutes(1).as_micros());
        let (mut too_late, mut enough) = (0, delay.clamp(5, MAX_EARLY_MINUTES));
        while !self.meets_target(enough, executor)? {
            if enough == MAX_EARLY_MINUTES {
                return Ok(None);
            }
            (too_late, enough) = (enough, (2 * enough).min(MAX_EARLY_MINUTES));
        }
        // It stops within a minute, or within 2% of a longer time.
        while enough - too_late > (enough / 50).max(1) {
            let middle = too_late.midpoint(enough);
            *if self.meets_target(middle, executor)? { &mut enough } else { &mut too_late } = middle;
        }
        Ok(Some(enough))
    }
}

/// Searches for the least that all services must scale up early to serve [`SERVED_TARGET`] of their demand.
pub(super) fn latest_scale_up(study: &Study, executor: Executor<'_>) -> Result<Searched, Error> {
    let mut search = EarlySearch { study, tried: Vec::new() };
    let found = search.find(executor)?;
    let known = search.tried.iter().find(|(early, _)| Some(minutes(*early)) == study.cluster.early());
    let baseline =
        known.map_or_else(|| study.measure(&study.cluster, executor), |(_, runs)| Ok(runs.clone()))?;
    let chosen = search.tried.iter().position(|(early, _)| Some(*early) == found);
    let point = |(early, runs): &(u64, Vec<Trial>)| Point {
        setting: minutes(*early).as_secs_f64(),
        label: if *early == 0 { "0 min".to_owned() } else { minutes(*early).to_string() },
        value: mean_of(Metric::Served, runs),
        value_usd: None,
    };
    let curve = Some(Curve {
        setting: "Scale-up lead time".to_owned(),
        key: Metric::Served.id().to_owned(),
        metric: Metric::Served,
        points: search.tried.iter().map(point).collect(),
        chosen,
        target: Some(SERVED_TARGET),
    });
    let (early, runs) = chosen
        .map_or(search.tried.last(), |index| search.tried.get(index))
        .ok_or_else(|| Error::Usage(NO_SERVICE.to_owned()))?;
    let (change, target) = (Change::Early(minutes(*early)), Metric::Served.text(SERVED_TARGET));
    let changed = study.cluster.changed(&change)?;
    let searched =
        |claim, answer| Searched { noun: "lead time", claim, runs: [baseline.clone(), runs.clone()], answer };
    if found.is_none() {
        let answer = Answer {
            detail: format!("Even scaling up a day early serves only {}.", served(runs)),
            bottleneck: Some(obstacle(study, &changed, runs, executor)?),
            labels: [&study.cluster, &changed].map(|side| label(side, &change)),
            curve,
            ..Answer::about(study, [&baseline, runs])
        };
        let finding = format!("No scale-up is early enough to serve {target} of demand.");
        return Ok(searched(Claim::Outcome, answer.with_headline(finding)));
    }
    let met = runs.iter().filter(|run| run.value(Metric::Served) >= SERVED_TARGET).count();
    let detail = format!(
        "That serves {} on average, and meets the target in {met} of {}. Training then gains {} over a fixed split, and loses {} to evictions.",
        served(runs),
        counted(runs.len(), "run"),
        gpu_hours(Metric::GainedByTraining, runs),
        gpu_hours(Metric::LostByTraining, runs),
    );
    let answer = Answer { detail, curve, ..of_change(study, &change, &changed, [&baseline, runs]) };
    let finding = match early {
        0 => format!("There is no need to scale up early to serve {target} of demand."),
        _ => format!("Scale up {} early to serve {target} of demand.", minutes(*early)),
    };
    Ok(searched(Claim::Enough, answer.with_headline(finding)))
}

/// Why `cluster` misses the target although its services scale up a day early.
fn obstacle(
    study: &Study,
    cluster: &Cluster,
    runs: &[Trial],
    executor: Executor<'_>,
) -> Result<String, Error> {
    if let Some(problem) = demand_above_maximum(study, cluster)? {
        return Ok(problem);
    } else if let Some(problem) = cluster.too_few_gpus()? {
        return Ok(format!("{}. Add nodes.", capital(&problem)));
    }
    if cluster.conditions.reliability.has_failures() {
        let healthy = study.measure(&cluster.changed(&Change::FailureRate(0.0))?, executor)?;
        if meets_target(&healthy) {
            return Ok(format!(
                "Node failures are the cause: without them, {} would be served. To keep spare replicas, set peak, and raise min and max above it.",
                served(&healthy)
            ));
        }
    }
    let other = "Replicas wait for GPUs that the scheduler doesn't give them. Check the service's quota, priority and partition.";
    Ok(without_evictions(cluster, runs).unwrap_or(other.to_owned()))
}

/// Names the service that has the most demand above its maximum, if such demand alone breaks the target.
fn demand_above_maximum(study: &Study, side: &Cluster) -> Result<Option<String>, Error> {
    let (mut cluster, workload) = study.inputs(side, 0)?;
    let fleet = cluster.build()?;
    let plan =
        ServicePlan::for_live_run(&cluster.conditions.services, &fleet, &mut cluster.site, &workload.jobs);
    let (mut total, mut excess, mut worst) = (0.0, 0.0, (0.0, None));
    for planned in plan.map_err(|error| Error::Usage(error.to_string()))?.services() {
        let (Service { name, gpus, max, .. }, mut own, mut peak) = (&planned.service, 0.0, 0);
        for [(from, demand), (to, _)] in planned.demand.array_windows() {
            let weight = f64::from(*gpus) * to.since(*from).as_secs_f64();
            total += weight * *demand as f64;
            own += weight * demand.saturating_sub(u64::from(*max) * WHOLE_REPLICA) as f64;
            peak = peak.max(demand.div_ceil(WHOLE_REPLICA));
        }
        excess += own;
        if own > worst.0 {
            let needed = counted(peak, "replica");
            worst =
                (own, Some(format!("At its peak, {name} needs {needed}, but its max is {max}. Raise max.")));
        }
    }
    Ok(worst.1.filter(|_| excess > (1.0 - SERVED_TARGET) * total))
}
