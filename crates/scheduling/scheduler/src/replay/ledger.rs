//! The usage ledger of a replay.

use std::collections::BTreeMap;

use switchyard_fabric::Fabric;
use switchyard_model::{CollectTree, JobId, NodeId, Outcome, SimTime};

use super::driver::Driver;
use super::{Run, StepwiseReplay};
use crate::metrics::{Goodput, GoodputTally, Resource, ResourceTime, UsageLedger, Window};

/// Resource time that was out of service or held by partially scheduled jobs. It can't be derived from the job attempts.
#[derive(Debug, Default)]
pub(super) struct Unused {
    /// Resource time held by the bound pods of pending jobs, up to the last time that any job was running.
    stranded: ResourceTime,
    /// Resource time held by bound pods since any job was last running. It moves to `stranded` when a job runs again,
    /// because the reporting period ends with the last job.
    stranded_since: ResourceTime,
    /// Resource time that was out of service because of failures, spares or outages. While no job is running, it
    /// accumulates in `down_since`, and moves to `down` when a job runs again.
    down: ResourceTime,
    down_since: ResourceTime,
    /// When the unavailable nodes of a resumed replay went out of service.
    pub(super) down_from: SimTime,
}

impl Driver {
    /// Accumulates the resource time that is out of service or held by pending jobs' bound pods, from the last event
    /// until `next`.
    pub(super) fn count_unused(&mut self, next: SimTime) {
        let resource = Resource::main(&self.cluster.capacity());
        let pods = self.scheduler.bound_pods().flat_map(|(_, pods)| pods);
        let held = pods.map(|pod| resource.amount(&pod.share.resources())).sum();
        self.unused.stranded_since += ResourceTime::of(held, next.since(self.now));
        if let Some(environment) = self.environment.as_ref().filter(|_| self.submitted > 0) {
            self.unused.down_since += ResourceTime::of(environment.out_of_service, next.since(self.now));
        }
        if self.submitted > 0 {
            let idle = resource.amount(&self.cluster.idle_in_outages());
            self.unused.down_since += ResourceTime::of(idle, next.since(self.now));
        }
        if !self.live.is_empty() {
            self.unused.down += std::mem::take(&mut self.unused.down_since);
            self.unused.stranded += std::mem::take(&mut self.unused.stranded_since);
        }
    }

    /// The unallocated time of nodes that are out of service.
    fn down_time(&self, resource: Resource, window: Window) -> ResourceTime {
        if self.environment.is_some() {
            return self.unused.down;
        }
        let window = Window { from: window.from.max(self.unused.down_from), ..window };
        let nodes = self.cluster.fleet().nodes().iter();
        let out: BTreeMap<NodeId, u64> = nodes
            .filter(|node| !self.cluster.is_in_service(node.id))
            .map(|node| (node.id, resource.amount(&node.capacity)))
            .collect_tree();
        let mut down = ResourceTime::of(out.values().sum(), window.length());
        for span in self.spans.iter().filter(|_| !out.is_empty()) {
            let there = span.placement.shares().filter(|share| out.contains_key(&share.node));
            let held = there.map(|share| resource.amount(&share.resources())).sum();
            down = down - ResourceTime::of(held, window.overlap(span.start, span.end));
        }
        down + self.unused.down
    }

    /// The reporting period: from the first submission to the last end, or to now while jobs are running.
    fn window(&self) -> Window {
        // In an imported cluster snapshot, a job's start time can precede its submit time.
        let from = self.spans.iter().map(|span| span.submit.min(span.start)).min().unwrap_or_default();
        let to = self.spans.iter().map(|span| span.end).max().unwrap_or_default().min(self.now);
        Window { from, to }
    }

    /// The goodput totals of all training attempts, including running ones. `None` if the replay has no `Conditions`.
    fn tally(&self) -> Option<GoodputTally> {
        let mut tally = self.environment.as_ref()?.tally.clone();
        let training = self.live.iter().filter(|(job, _)| !self.is_model_replica(**job));
        let running = training.filter_map(|(job, live)| self.usage(*job, *live, None));
        running.for_each(|(usage, _)| tally.add(&usage));
        Some(tally)
    }
}

impl StepwiseReplay<'_> {
    /// Where the GPU time went (CPU time, on a cluster without GPUs), from the first submission to the last end. While jobs are
    /// running, the period ends [`now`](Self::now). The cost is one pass over all jobs.
    pub fn ledger(&self) -> UsageLedger {
        let driver = &self.driver;
        let (capacity, spans) = (driver.cluster.capacity(), &driver.spans);
        let resource = Resource::main(&capacity);
        let window = driver.window();
        let repeated = spans.iter().filter(|span| span.attempt > 1);
        let last: BTreeMap<JobId, u32> = repeated.map(|span| (span.job, span.attempt)).collect_tree();
        let mut ledger = UsageLedger::default();
        for job in
            driver.jobs.iter().take(driver.submitted).filter(|job| !driver.is_model_replica(job.spec.id))
        {
            ledger.cut_off.add_demand(&job.spec, job.runtime, resource);
        }
        for (place, span) in spans.iter().enumerate() {
            let held = resource.amount(&span.placement.total());
            let time = ResourceTime::of(held, window.overlap(span.start, span.end));
            let is_model_replica = driver.is_model_replica(span.job);
            if driver.live.get(&span.job).is_some_and(|live| live.span == place) {
                ledger.running += time;
                if is_model_replica {
                    ledger.inference += time;
                }
                continue;
            }
            if is_model_replica {
                ledger.add_model_replica(time);
                continue;
            }
            let outcome = match span.outcome {
                Outcome::Failed => driver.planned(span.job).map_or(span.outcome, |job| job.outcome),
                outcome => outcome,
            };
            ledger.add_attempt(outcome, time);
            let ran_again = last.get(&span.job).is_some_and(|last| *last > span.attempt);
            if ran_again || driver.cluster.pending_job(span.job).is_some() {
                ledger.jobs.requeued += 1;
                continue;
            }
            ledger.jobs.add(outcome);
            if span.outcome == Outcome::TimeLimit
                && let Some(job) = driver.planned(span.job)
            {
                ledger.cut_off.add_timeout(&job.spec, job.runtime - job.limit, resource);
            }
        }
        ledger.saved = match &driver.environment {
            Some(environment) => environment.tally.saved,
            None if driver.policy().hooks().schedule => {
                let victims = driver
                    .saved_by_victims
                    .iter()
                    .filter_map(|&(index, saved)| Some((spans.get(index)?, saved)));
                victims
                    .map(|(span, saved)| ResourceTime::of(resource.amount(&span.placement.total()), saved))
                    .sum()
            }
            None => ResourceTime::default(),
        };
        let down = driver.down_time(resource, window);
        ledger.balanced(resource.amount(&capacity), window.length(), driver.unused.stranded, down)
    }

    /// What failures, checkpoints and placements have cost in the period of the [`ledger`](Self::ledger). `None` unless the replay
    /// runs [`under`](Self::under) conditions.
    pub fn goodput(&self) -> Option<Goodput> {
        let driver = &self.driver;
        let hardware = driver.environment.as_ref()?.fabric.as_ref().map(Fabric::hardware);
        let nodes = driver.cluster.nodes().len() as u32;
        Some(driver.tally()?.report(&self.ledger(), driver.window().length(), nodes, hardware))
    }
}

impl Run {
    /// The GPU time (CPU time, on a cluster without GPUs) of the interrupted attempts of one job.
    pub fn lost_by(&self, job: JobId) -> ResourceTime {
        let resource = Resource::main(&self.capacity);
        let mut ledger = UsageLedger::default();
        for span in self.spans.iter().filter(|span| span.job == job) {
            let length = span.end.since(span.start);
            ledger.add_attempt(
                span.outcome,
                ResourceTime::of(resource.amount(&span.placement.total()), length),
            );
        }
        ledger.interrupted
    }
}
