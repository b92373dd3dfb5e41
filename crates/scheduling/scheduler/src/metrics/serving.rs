//! Metrics for inference services: how much demand they met, and the cost to training jobs. Replays and the simulated
//! cluster share this code.

use std::sync::Arc;

use switchyard_model::{JobId, ModelReplica, ServicePlan, SharedSort, SimDuration, SimTime, WHOLE_REPLICA};

use super::amounts::ResourceTime;
use super::horizon::Window;

/// An attempt of a training job or a model replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GpuHold {
    /// The job.
    pub job: JobId,
    /// The GPUs that the attempt holds.
    pub gpus: u32,
    /// The period from the attempt's start until it stops, or until now.
    pub during: Window,
}

/// An attempt of a training job that was evicted for a model replica, and has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServiceEviction {
    /// The GPUs that the evicted job held during its grace period.
    pub grace: GpuHold,
    /// The GPU time of the evicted job's unsaved work.
    pub lost: ResourceTime,
}

/// What the cluster's GPUs are used for. The five [`parts`](Self::parts) add up to the capacity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct GpuSplit {
    /// GPU time held by training jobs, until they are evicted for a model replica.
    pub training: ResourceTime,
    /// GPU time held by model replicas that are ready.
    pub serving: ResourceTime,
    /// GPU time held by model replicas that are loading the model.
    pub loading: ResourceTime,
    /// GPU time held by training jobs in their grace period.
    pub evicting: ResourceTime,
    /// GPU time that no running job or model replica held.
    pub unused: ResourceTime,
}

impl GpuSplit {
    /// Each category of GPU time, with its export key and display label.
    pub const fn parts(&self) -> [(&'static str, &'static str, ResourceTime); 5] {
        [
            ("training", "Training", self.training),
            ("serving", "Serving requests", self.serving),
            ("loading", "Loading the model", self.loading),
            ("evicting", "Evicting training", self.evicting),
            ("unused", "Idle or down", self.unused),
        ]
    }

    /// The capacity of the cluster in the period.
    pub fn total(&self) -> ResourceTime {
        self.training + self.serving + self.loading + self.evicting + self.unused
    }
}

/// An unbroken stretch in which a service has fewer replicas ready than it needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shortfall {
    /// The period of the shortfall.
    pub during: Window,
    /// The most replicas that are missing at once.
    pub replicas: u64,
}

/// The results of one service.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct ServiceResult {
    /// The name of the service.
    pub name: Arc<str>,
    /// The GPU time needed to serve all of the service's demand, in thousandths of a GPU.
    demand: ResourceTime,
    /// The part of `demand` for which no replica was ready.
    unserved: ResourceTime,
    /// The most replicas that the service needed at once.
    pub most_needed: u64,
    /// The periods in which the service had too few ready replicas, in time order.
    #[serde(skip)]
    pub shortfalls: Vec<Shortfall>,
    /// Every change in the number of replicas that are ready, from the start of the period.
    #[serde(skip)]
    pub ready: Vec<(SimTime, u64)>,
}

impl ServiceResult {
    /// The share of the service's demand that was served. It is 1 if there was none.
    pub fn served_share(&self) -> f64 {
        1.0 - self.unserved.share_of(self.demand)
    }

    /// The GPU-hours that the served demand kept busy.
    pub fn served_gpu_hours(&self) -> f64 {
        (self.demand - self.unserved).as_hours_f64() / WHOLE_REPLICA as f64
    }

    /// The GPU-hours of ready replicas that would have served the unserved demand.
    pub fn unserved_gpu_hours(&self) -> f64 {
        self.unserved.as_hours_f64() / WHOLE_REPLICA as f64
    }

    /// How long the service had fewer replicas ready than it needed.
    pub fn time_short(&self) -> SimDuration {
        self.shortfalls.iter().fold(SimDuration::ZERO, |sum, short| sum + short.during.length())
    }
}

/// The results of a run with services, over one period.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Serving {
    /// The period.
    pub period: Window,
    /// The results of each service, in the order of the plan.
    pub services: Vec<ServiceResult>,
    /// How long at least one service had fewer replicas ready than it needed.
    pub time_short: SimDuration,
    /// Where the GPU time went.
    pub gpu_time: GpuSplit,
    /// The GPU time that training jobs gained over a static split, in which each service always reserves GPUs for its
    /// maximum replica count.
    pub training_gained: ResourceTime,
    /// The unsaved work of the training jobs that were evicted for a model replica.
    pub training_lost: ResourceTime,
    /// The number of times that a training job was evicted for a model replica.
    pub evictions: u64,
    /// Whether a model replica that was submitted in the period had to wait for GPUs.
    pub has_waited: bool,
    /// Every change in the GPUs that training jobs hold, from the start of the period.
    #[serde(skip)]
    pub training_gpus: Vec<(SimTime, u64)>,
}

impl Serving {
    /// The results within `period` of these attempts on a cluster with `gpus` GPUs.
    pub fn of(
        plan: &ServicePlan,
        attempts: &[GpuHold],
        evictions: &[ServiceEviction],
        gpus: u32,
        period: Window,
    ) -> Serving {
        let within = |gpus: u32, from, to| ResourceTime::of(gpus.into(), period.overlap(from, to));
        let (mut time, mut training) = (GpuSplit::default(), Level::default());
        let mut ready = vec![Level::default(); plan.services().len()];
        for &GpuHold { job, gpus, during: Window { from, to } } in attempts {
            if let Some((replica, ready_at)) = plan.replica(job).zip(plan.ready_at(job, from)) {
                time.loading += within(gpus, from, ready_at.min(to));
                time.serving += within(gpus, ready_at, to);
                ready[replica.service].add(1, ready_at, to);
            } else {
                time.training += within(gpus, from, to);
                training.add(gpus.into(), from, to);
            }
        }
        let (mut training_lost, mut count) = (ResourceTime::default(), 0);
        for &ServiceEviction { grace: GpuHold { gpus, during, .. }, lost } in evictions {
            time.evicting += within(gpus, during.from, during.to);
            // An eviction counts when it ends, because its lost work isn't known before then.
            if period.from < during.to && during.to <= period.to {
                (training_lost, count) = (training_lost + lost, count + 1);
            }
        }
        time.training = time.training - time.evicting;
        time.unused = within(gpus, period.from, period.to) - time.total();

        let (mut services, mut short, mut reserved) = (Vec::new(), Level::default(), Level::default());
        for (planned, ready) in plan.services().iter().zip(ready) {
            let service = &planned.service;
            let result =
                ServiceResult::of(&service.name, service.gpus, &planned.demand, ready.steps(period), period);
            result
                .shortfalls
                .iter()
                .for_each(|shortfall| short.add(1, shortfall.during.from, shortfall.during.to));
            reserved.add(u64::from(service.max) * u64::from(service.gpus), SimTime::ZERO, planned.end);
            services.push(result);
        }
        let (training_gpus, mut training_gained) = (training.steps(period), ResourceTime::default());
        for (during, held, reserved) in overlay(&training_gpus, &reserved.steps(period), period) {
            let own = u64::from(gpus).saturating_sub(reserved);
            training_gained += ResourceTime::of(held.saturating_sub(own), during.length());
        }
        let short = overlay(&short.steps(period), &[], period).into_iter().filter(|(_, count, _)| *count > 0);
        let time_short = short.fold(SimDuration::ZERO, |sum, (during, ..)| sum + during.length());
        Serving {
            period,
            services,
            time_short,
            gpu_time: time,
            training_gained,
            training_lost,
            evictions: count,
            has_waited: has_waited(plan, attempts, period),
            training_gpus,
        }
    }

    /// Joins these results with those of the period that comes right after.
    #[must_use]
    pub fn followed_by(mut self, later: Serving) -> Serving {
        self.period.to = later.period.to;
        for (own, later) in self.services.iter_mut().zip(later.services) {
            own.demand += later.demand;
            own.unserved += later.unserved;
            own.ready.extend(later.ready);
            for shortfall in later.shortfalls {
                add_shortfall(&mut own.shortfalls, shortfall);
            }
        }
        self.time_short += later.time_short;
        self.gpu_time.training += later.gpu_time.training;
        self.gpu_time.serving += later.gpu_time.serving;
        self.gpu_time.loading += later.gpu_time.loading;
        self.gpu_time.evicting += later.gpu_time.evicting;
        self.gpu_time.unused += later.gpu_time.unused;
        self.training_gained += later.training_gained;
        self.training_lost += later.training_lost;
        self.evictions += later.evictions;
        self.has_waited |= later.has_waited;
        self.training_gpus.extend(later.training_gpus);
        self
    }

    /// The share of all demand that was served, with each service weighted by its GPUs. It is 1 if there was none.
    pub fn served_share(&self) -> f64 {
        let unserved: ResourceTime = self.services.iter().map(|service| service.unserved).sum();
        1.0 - unserved.share_of(self.services.iter().map(|service| service.demand).sum())
    }
}

impl ServiceResult {
    fn of(
        name: &Arc<str>,
        gpus: u32,
        demand: &[(SimTime, u64)],
        ready: Vec<(SimTime, u64)>,
        period: Window,
    ) -> ServiceResult {
        let (mut total, mut unserved) = (ResourceTime::default(), ResourceTime::default());
        let (mut shortfalls, mut most_needed) = (Vec::<Shortfall>::new(), 0);
        for (during, needed, ready) in overlay(demand, &ready, period) {
            most_needed = needed.div_ceil(WHOLE_REPLICA).max(most_needed);
            let missing = needed.saturating_sub(ready * WHOLE_REPLICA);
            total += ResourceTime::of(needed * u64::from(gpus), during.length());
            unserved += ResourceTime::of(missing * u64::from(gpus), during.length());
            if missing > 0 {
                add_shortfall(
                    &mut shortfalls,
                    Shortfall { during, replicas: missing.div_ceil(WHOLE_REPLICA) },
                );
            }
        }
        ServiceResult { name: Arc::clone(name), demand: total, unserved, most_needed, shortfalls, ready }
    }
}

fn has_waited(plan: &ServicePlan, attempts: &[GpuHold], period: Window) -> bool {
    // A replica counts as having waited after 60 s, which is longer than a scheduler takes to start a job on idle GPUs.
    let deadline = |replica: &ModelReplica| replica.job.spec.submit + SimDuration::from_secs(60);
    let is_due =
        |replica: &&ModelReplica| replica.job.spec.submit >= period.from && deadline(replica) <= period.to;
    let is_prompt = |attempt: &&GpuHold| {
        plan.replica(attempt.job)
            .filter(is_due)
            .is_some_and(|replica| attempt.during.from <= deadline(replica))
    };
    attempts.iter().filter(is_prompt).count() < plan.replicas().iter().filter(is_due).count()
}

/// Extends the last shortfall if the next one begins where it ends.
fn add_shortfall(shortfalls: &mut Vec<Shortfall>, next: Shortfall) {
    match shortfalls.last_mut() {
        Some(last) if last.during.to == next.during.from => {
            (last.during.to, last.replicas) = (next.during.to, last.replicas.max(next.replicas));
        }
        _ => shortfalls.push(next),
    }
}

/// A step function of time, built by adding amounts that each apply during an interval.
#[derive(Clone, Debug, Default)]
struct Level {
    starts: Vec<(SimTime, u64)>,
    ends: Vec<(SimTime, u64)>,
}

impl Level {
    fn add(&mut self, amount: u64, from: SimTime, to: SimTime) {
        if from < to {
            self.starts.push((from, amount));
            self.ends.push((to, amount));
        }
    }

    /// The sum at the start of the period, and after each change within it.
    fn steps(mut self, period: Window) -> Vec<(SimTime, u64)> {
        self.starts.shared_sort();
        self.ends.shared_sort();
        let (mut starts, mut ends) = (self.starts.iter().peekable(), self.ends.iter().peekable());
        let (mut at, mut sum, mut steps) = (period.from, 0, Vec::new());
        while at < period.to {
            while let Some((_, amount)) = starts.next_if(|(start, _)| *start <= at) {
                sum += amount;
            }
            while let Some((_, amount)) = ends.next_if(|(end, _)| *end <= at) {
                sum -= amount;
            }
            if steps.last().is_none_or(|(_, before)| *before != sum) {
                steps.push((at, sum));
            }
            at = starts.peek().into_iter().chain(ends.peek()).map(|(at, _)| *at).min().unwrap_or(period.to);
        }
        steps
    }
}

/// Divides the period into stretches in which neither step function changes, each with both values.
fn overlay(one: &[(SimTime, u64)], other: &[(SimTime, u64)], period: Window) -> Vec<(Window, u64, u64)> {
    let value_and_end = |steps: &[(SimTime, u64)], at: SimTime| {
        let (past, future) = steps.split_at(steps.partition_point(|(from, _)| *from <= at));
        (past.last().map_or(0, |(_, value)| *value), future.first().map_or(period.to, |(from, _)| *from))
    };
    let (mut from, mut stretches) = (period.from, Vec::new());
    while from < period.to {
        let ((first, first_end), (second, second_end)) =
            (value_and_end(one, from), value_and_end(other, from));
        let to = first_end.min(second_end).min(period.to);
        stretches.push((Window { from, to }, first, second));
        from = to;
    }
    stretches
}
