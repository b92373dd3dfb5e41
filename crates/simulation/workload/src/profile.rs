//! Workload statistics: job counts, sizes, runtimes, load and the accuracy of time limits.
//!
//! They use true runtimes, which is safe because no policy sees them.
//!
//! # The output of `inspect --json`
//!
//! Every result has `file` and `kind` (`jobs`, `pods`, `pod_nodes`, `fleet`, `slurm_conf`, `topology_conf`,
//! `gres_conf`, `kubernetes`).
//!
//! A `kubectl` dump adds `nodes`, `nodes_out_of_service`, `running`, `pending`, `ended`, `services`, `gangs`,
//! `namespaces`, `schedulers` and `notes`. `allocatable`, `requested` (by running pods) and `waiting` map each
//! resource to an amount, with `cpu` in millicores and `memory` in bytes.
//!
//! A trace adds `format`, `rows`, `rows_promised` (the header's count, if different), `jobs`, `first_submit_s`,
//! `unix_start_s`, `not_used` and `notes`. `skipped`, `changed` and `quirks` map reasons to a `count`, a
//! `first_line`, `first_entry` or `first_job`, and sometimes an `example`. `profile` contains:
//!
//! - `span_s` (first to last submission), `processors`, `processors_declared`, `cpu_hours`, `gpu_hours`, `serial`,
//!   `power_of_two`, `without_limit`, `over_limit`, `over_limit_by_a_minute`, `zero_runtime`, `statuses`.
//! - `limit_accuracy`: total runtime / total limit.
//! - `offered_load`: CPU time / (processors × span).
//! - `recorded_utilisation`: the same for allocated processors, from first start to last end.
//! - `recorded_bounded_slowdown`: the mean of max(1, (wait + runtime) / max(runtime, 10 s)).
//! - `cpus`, `nodes`, `gpus`, `runtime_s`, `limit_s`, `gap_s`, `wait_s`: `null`, or `count`, `min`, `p25`,
//!   `median`, `p75`, `p95` (nearest rank), `max`, `mean`.
//! - `users`, `accounts`, `partitions`, `qos`: a `count` and the five `largest` (`name`, `jobs`, `cpu_share`).

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Job, Oracle, SharedSort, SimDuration, SimTime};

use crate::workload::{Recorded, Status, Workload};

/// Short jobs count as this long in bounded slowdown.
const SLOWDOWN_SECS: f64 = 10.0;
/// The margin for `over_limit_by_a_minute`.
const MINUTE: SimDuration = SimDuration::from_secs(60);

/// A summary of a distribution. Quantiles use the nearest rank: the smallest value with at least that fraction of all
/// values at or below it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spread {
    /// The number of values.
    pub count: u64,
    /// The minimum.
    pub min: f64,
    /// The 25th percentile.
    pub p25: f64,
    /// The median.
    pub median: f64,
    /// The 75th percentile.
    pub p75: f64,
    /// The 95th percentile.
    pub p95: f64,
    /// The maximum.
    pub max: f64,
    /// The mean.
    pub mean: f64,
}

impl Spread {
    /// Summarizes `values`, or returns `None` if there are none.
    pub fn of(mut values: Vec<f64>) -> Option<Spread> {
        values.sort_by(f64::total_cmp);
        let count = values.len();
        let at = |percent: usize| values.get((count * percent).div_ceil(100).max(1) - 1).copied();
        Some(Spread {
            count: count as u64,
            min: *values.first()?,
            p25: at(25)?,
            median: at(50)?,
            p75: at(75)?,
            p95: at(95)?,
            max: *values.last()?,
            mean: values.iter().sum::<f64>() / count as f64,
        })
    }
}

/// A summary of a workload's users, accounts, partitions or QOS.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Groups {
    /// The number of distinct names.
    pub count: u64,
    /// The groups with the most CPU time, each as its name, its number of jobs and its fraction of all CPU time.
    pub largest: Vec<(Arc<str>, u64, f64)>,
}

/// Summary statistics of a workload.
#[derive(Clone, Debug, PartialEq)]
pub struct Profile {
    /// The number of jobs.
    pub jobs: u64,
    /// From the first submission to the last, in seconds.
    pub span_secs: f64,
    /// Seconds between submissions.
    pub gaps: Option<Spread>,
    /// CPUs per job.
    pub cpus: Option<Spread>,
    /// The number of single-CPU jobs.
    pub serial: u64,
    /// The number of jobs whose CPU count is a power of two, including 1.
    pub power_of_two: u64,
    /// Nodes per job, among jobs that request nodes.
    pub nodes: Option<Spread>,
    /// GPUs per job, among jobs that request GPUs.
    pub gpus: Option<Spread>,
    /// Runtimes in seconds.
    pub runtimes: Option<Spread>,
    /// Time limits in seconds, of jobs that have one.
    pub limits: Option<Spread>,
    /// The number of jobs whose time limit was assumed, because the trace has none.
    pub without_limit: u64,
    /// Jobs that ran longer than their limit.
    pub over_limit: u64,
    /// Jobs that ran more than a minute longer than their limit.
    pub over_limit_by_a_minute: u64,
    /// Jobs with a runtime of zero.
    pub zero_runtime: u64,
    /// The sum of runtimes over the sum of limits, of jobs that have one.
    pub limit_accuracy: Option<f64>,
    /// CPU hours.
    pub cpu_hours: f64,
    /// GPU hours.
    pub gpu_hours: f64,
    /// The number of processors in the cluster.
    pub procs: u32,
    /// Whether the trace declares `procs`. Otherwise it is inferred from the jobs.
    pub procs_declared: bool,
    /// The offered load: the total CPU time, divided by `procs` times `span_secs`.
    pub offered_load: Option<f64>,
    /// The recorded cluster's CPU utilization, from the first start to the last end. In some traces, jobs were
    /// allocated a different number of CPUs than they requested.
    pub recorded_utilisation: Option<f64>,
    /// Recorded waits in seconds, where the trace tells them.
    pub waits: Option<Spread>,
    /// The mean recorded bounded slowdown: max(1, (wait + runtime) / max(runtime, 10 s)).
    pub recorded_slowdown: Option<f64>,
    /// The number of jobs with each recorded status.
    pub statuses: BTreeMap<Status, u64>,
    /// Users.
    pub users: Groups,
    /// Accounts.
    pub accounts: Groups,
    /// Partitions, where jobs name them.
    pub partitions: Groups,
    /// QOS, where jobs name them.
    pub qos: Groups,
}

/// How many of the largest users, accounts and partitions are named.
const LARGEST: usize = 5;

impl Profile {
    /// Computes the statistics of `workload` on a cluster of `procs` processors, which the trace declares or implies.
    pub fn of(workload: &Workload, procs: u32) -> Profile {
        let seen: Vec<Seen<'_>> = Seen::all(workload);
        let count = |which: &dyn Fn(&Seen<'_>) -> bool| seen.iter().filter(|job| which(job)).count() as u64;
        let spread =
            |value: &dyn Fn(&Seen<'_>) -> Option<f64>| Spread::of(seen.iter().filter_map(value).collect());
        let submits: Vec<f64> = seen.iter().map(|job| job.job.spec.submit.as_secs_f64()).collect();
        let span_secs = submits.last().copied().unwrap_or(0.0);
        let cpu_secs: f64 = seen.iter().map(Seen::cpu_secs).sum();
        let limited = || seen.iter().filter(|job| !job.recorded.limit_assumed);
        let asked: f64 = limited().map(|job| job.job.spec.limit.as_secs_f64()).sum();
        let used: f64 = limited().map(|job| job.runtime.as_secs_f64()).sum();
        let mut statuses = BTreeMap::new();
        for job in &seen {
            *statuses.entry(job.recorded.status).or_insert(0) += 1;
        }
        Profile {
            jobs: seen.len() as u64,
            span_secs,
            gaps: Spread::of(submits.iter().zip(submits.iter().skip(1)).map(|(a, b)| b - a).collect()),
            cpus: spread(&|job| Some(job.cpus().into())),
            serial: count(&|job| job.cpus() == 1),
            power_of_two: count(&|job| job.cpus().is_power_of_two()),
            nodes: spread(&|job| job.nodes()),
            gpus: spread(&|job| Some(job.gpus()).filter(|&gpus| gpus > 0).map(f64::from)),
            runtimes: spread(&|job| Some(job.runtime.as_secs_f64())),
            limits: spread(&|job| (!job.recorded.limit_assumed).then(|| job.job.spec.limit.as_secs_f64())),
            without_limit: count(&|job| job.recorded.limit_assumed),
            over_limit: count(&|job| job.runtime > job.job.spec.limit),
            over_limit_by_a_minute: count(&|job| job.runtime > job.job.spec.limit + MINUTE),
            zero_runtime: count(&|job| job.runtime.is_zero()),
            limit_accuracy: (asked > 0.0).then(|| used / asked),
            cpu_hours: cpu_secs / 3600.0,
            gpu_hours: seen.iter().map(|job| f64::from(job.gpus()) * job.runtime.as_secs_f64()).sum::<f64>()
                / 3600.0,
            procs,
            procs_declared: workload.declared_procs == Some(procs),
            offered_load: part(cpu_secs, f64::from(procs) * span_secs),
            recorded_utilisation: recorded_utilisation(&seen, procs),
            waits: spread(&|job| job.recorded.wait.map(SimDuration::as_secs_f64)),
            recorded_slowdown: recorded_slowdown(&seen),
            statuses,
            users: groups(&seen, cpu_secs, |job| Some(&job.spec.user)),
            accounts: groups(&seen, cpu_secs, |job| Some(&job.spec.account)),
            partitions: groups(&seen, cpu_secs, |job| job.spec.terms.partition.as_ref()),
            qos: groups(&seen, cpu_secs, |job| job.spec.terms.qos.as_ref()),
        }
    }
}

/// A job and what is known of it.
struct Seen<'a> {
    job: &'a Job,
    runtime: SimDuration,
    recorded: Recorded,
    /// The processors that it was given.
    given: f64,
}

impl Seen<'_> {
    fn all(workload: &Workload) -> Vec<Seen<'_>> {
        let oracle = Oracle::new();
        let jobs = workload.jobs.iter().enumerate();
        let seen = jobs.map(|(index, job)| Seen {
            job,
            runtime: oracle.runtime(&job.truth),
            recorded: workload.recorded(index),
            given: workload
                .swf_fields(index)
                .map(|fields| fields.allocated)
                .filter(|&procs| procs > 0.0)
                .unwrap_or_else(|| job.spec.shape.total().cpus.into()),
        });
        seen.collect()
    }

    fn cpus(&self) -> u32 {
        self.job.spec.shape.total().cpus
    }

    fn gpus(&self) -> u32 {
        self.job.spec.shape.total().gpus
    }

    fn nodes(&self) -> Option<f64> {
        match self.job.spec.shape {
            switchyard_model::Shape::Nodes { nodes, .. } => Some(nodes.into()),
            switchyard_model::Shape::Tasks { .. } => None,
        }
    }

    fn cpu_secs(&self) -> f64 {
        f64::from(self.cpus()) * self.runtime.as_secs_f64()
    }
}

fn part(some: f64, all: f64) -> Option<f64> {
    (all > 0.0).then(|| some / all)
}

/// The recorded utilization, if the trace has every job's start time.
fn recorded_utilisation(seen: &[Seen<'_>], procs: u32) -> Option<f64> {
    let starts: Option<Vec<SimTime>> =
        seen.iter().map(|job| Some(job.job.spec.submit + job.recorded.wait?)).collect();
    let starts = starts?;
    let first = starts.iter().min()?;
    let last = starts.iter().zip(seen).map(|(start, job)| *start + job.runtime).max()?;
    let given = seen.iter().map(|job| job.given * job.runtime.as_secs_f64()).sum();
    part(given, f64::from(procs) * last.since(*first).as_secs_f64())
}

fn recorded_slowdown(seen: &[Seen<'_>]) -> Option<f64> {
    let slowdown = |job: &Seen<'_>| {
        let (wait, runtime) = (job.recorded.wait?.as_secs_f64(), job.runtime.as_secs_f64());
        Some(((wait + runtime) / runtime.max(SLOWDOWN_SECS)).max(1.0))
    };
    let all: Vec<f64> = seen.iter().filter_map(slowdown).collect();
    part(all.iter().sum(), all.len() as f64)
}

fn groups(seen: &[Seen<'_>], cpu_secs: f64, name: impl Fn(&Job) -> Option<&Arc<str>>) -> Groups {
    let mut by_name: BTreeMap<&Arc<str>, (u64, f64)> = BTreeMap::new();
    for job in seen {
        if let Some(name) = name(job.job) {
            let entry = by_name.entry(name).or_default();
            entry.0 += 1;
            entry.1 += job.cpu_secs();
        }
    }
    let mut largest: Vec<_> =
        by_name.iter().map(|(name, &(jobs, secs))| (Arc::clone(name), jobs, secs)).collect();
    largest.shared_sort_by(|a, b| b.2.total_cmp(&a.2).then_with(|| b.1.cmp(&a.1)));
    largest.truncate(LARGEST);
    let share = |secs: f64| part(secs, cpu_secs).unwrap_or(0.0);
    Groups {
        count: by_name.len() as u64,
        largest: largest.into_iter().map(|(name, jobs, secs)| (name, jobs, share(secs))).collect(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn quantiles_are_nearest_ranks() {
        let spread = Spread::of(vec![4.0, 1.0, 3.0, 2.0]).unwrap();
        let all = [spread.min, spread.p25, spread.median, spread.p75, spread.p95, spread.max, spread.mean];
        assert_eq!(all.map(f64::to_bits), [1.0, 1.0, 2.0, 3.0, 4.0, 4.0, 2.5].map(f64::to_bits));
        assert_eq!(Spread::of(Vec::new()), None);
        assert_eq!(Spread::of(vec![7.0]).unwrap().p25.to_bits(), 7.0f64.to_bits());
    }
}
