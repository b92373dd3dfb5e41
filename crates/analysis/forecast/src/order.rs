//! Keeps pending jobs in the order that Slurm reported.
//!
//! A snapshot has each job's priority, but not the usage behind its fair share. So fair share gets no weight,
//! and the part of the priority that other factors don't explain is stored in the job's `nice`. Age keeps
//! accruing as configured.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, SharedSort, SimDuration};
use switchyard_scheduler::{Discipline, Multifactor, Order, Policy, Scheduler};
use switchyard_site::snapshot::ReportedJob;

use super::{ForecastError, LiveCluster};

/// The highest priority that can be encoded in `nice`, with some headroom.
const HIGHEST: u64 = 2_000_000_000;

pub(super) fn keep_reported(
    live: &mut LiveCluster,
    reported: &BTreeMap<JobId, ReportedJob>,
) -> Result<(), ForecastError> {
    let by_rows = reported.values().all(|one| one.priority.is_none());
    let listed = |one: &ReportedJob| match by_rows {
        true => Some(u64::from(u32::MAX - one.position)),
        false => one.priority.or(one.assumed_priority),
    };
    let highest = reported.values().filter_map(listed).max().unwrap_or(0);
    // A job that preemption has suspended keeps its nodes, so it resumes before another one can start there.
    let age_weight = live.policy.order.multifactor().map_or(0, |rules| rules.weights.age);
    let priority_of = |job| match reported.get(&job)? {
        one if &*one.state == "SUSPENDED" && one.priority != Some(0) => {
            Some(highest + u64::from(age_weight) + 1)
        }
        one => listed(one),
    };
    let mut levels: Vec<u64> = live.waiting().filter_map(|spec| priority_of(spec.id)).collect();
    if levels.is_empty() {
        return Ok(());
    }
    levels.shared_sort();
    levels.dedup();
    let mut rules =
        live.policy.order.multifactor().filter(|_| !by_rows).cloned().unwrap_or_else(Multifactor::slurm);
    live.assume(match (rules.weights.age, std::mem::take(&mut rules.weights.fairshare)) {
        _ if by_rows => "The snapshot has no priorities, so pending jobs stay in the order listed (squeue \
             sorts by partition and priority).",
(0, 0) => "Pending jobs keep their reported priorities.",
        (0, _) => "Pending jobs keep their reported priorities, and fair share does not change.",
        (_, 0) => "Pending jobs start with their reported priorities, which increase with age.",
        _ => "Pending jobs start with their reported priorities, which increase with age. Fair share does not change.",
    });
    let fitted = fitted(&levels, rules.weights.age);
    live.policy.order = Order::Multifactor(Multifactor { options: Default::default(), ..rules });

    let replay = live.resume(&live.jobs, &live.policy, &live.initial)?;
    let first_pass = live.initial.at + SimDuration::from_secs(1);
    let strict = Policy { discipline: Discipline::Strict, preempt: None, ..live.policy.clone() };
    let mut scheduler = Scheduler::without_reasons(strict);
    scheduler.plan(replay.cluster(), first_pass);
    let mut jobs = live.jobs.clone();
    for job in &mut jobs {
        let level =
            priority_of(job.spec.id).and_then(|priority| fitted.get(levels.binary_search(&priority).ok()?));
        // Slurm reports priority 0 for a held job, so assume the median level once it is released.
        let level = level.filter(|level| **level > 0).or(fitted.get(fitted.len() / 2));
        if let Some((level, own)) =
            level.zip(scheduler.priority_of(replay.cluster(), job.spec.id, first_pass))
        {
            let own = own.age + own.job_size + own.partition + own.qos + own.tres;
            Arc::make_mut(&mut job.spec).terms.nice = (own.floor() - *level as f64) as i32;
        }
    }
    live.jobs = jobs;
    Ok(())
}

/// Compresses the ascending priorities in `levels` to fit in `nice`. A difference larger than the age weight can shrink
/// without changing the queue order.
fn fitted(levels: &[u64], age_weight: u32) -> Vec<u64> {
    if levels.last().is_none_or(|highest| *highest <= HIGHEST) {
        return levels.to_vec();
    }
    let widest = (u64::from(age_weight) + 2).min(HIGHEST / levels.len() as u64);
    let (mut below, mut sum) = (0, 0);
    let next = |level: &u64| {
        sum += (level - std::mem::replace(&mut below, *level)).min(widest);
        sum
    };
    levels.iter().map(next).collect()
}
