//! Decides how long services run, and lets their replicas run that long.
//!
//! # When a service ends
//!
//! In a replay, a service without `until` ends when the last job does, but not before every service has gone
//! through its curve once. If the remaining jobs can't start for a whole period of the curve, it ends then and
//! leaves them its GPUs.
//!
//! In the simulated cluster, it ends at the full hour after the last submission, or after one full curve if that is
//! later. Set `until` to get the same schedule there as in a replay.

use std::sync::Arc;

use super::plan::HOUR;
use super::{Service, ServiceError, ServicePlan};
use crate::{
    Destination, Fleet, Job, JobConstraints, Oracle, Partition, Resources, SimDuration, SimTime, Site,
};

/// A replay plans its services at most this far beyond the last submission.
const MAX_EXTENSION: SimDuration = SimDuration::from_secs(365 * 86_400);

impl Service {
    /// Its `until`, or else the time to the full hour after the last submission, but at least one period.
    pub(super) fn length_next_to(&self, jobs: &[Job]) -> SimDuration {
        let last_submit = jobs.iter().map(|job| job.spec.submit.as_micros()).max().unwrap_or(0);
        let submissions = HOUR.saturating_mul(last_submit.div_ceil(HOUR.as_micros()));
        self.until.unwrap_or(submissions.max(self.period()))
    }

    /// Its partition, if the time limit there could end a replica before the service does.
    pub fn limiting_partition<'a>(&self, site: &'a Site) -> Option<&'a Partition> {
        let terms = JobConstraints { partition: self.partition.clone(), ..JobConstraints::default() };
        let Destination::Partition(index) = site.destination(&terms) else { return None };
        let is_too_short = |most| self.until.is_none_or(|until| most < until + HOUR);
        site.partitions.get(index).filter(|partition| partition.max_time.is_some_and(is_too_short))
    }

    /// Moves it to a copy of its partition without a time limit, if it needs one.
    fn lift_time_limit(&mut self, site: &mut Site) {
        let Some(limited) = self.limiting_partition(site) else { return };
        let name: Arc<str> = format!("{}-{}", limited.name, self.name).into();
        let copy = Partition { name: Arc::clone(&name), default: false, max_time: None, ..limited.clone() };
        if site.partitions.iter().all(|partition| partition.name != name) {
            site.partitions.push(copy);
        }
        self.partition = Some(name);
    }
}

impl ServicePlan {
    /// Like [`new`](Self::new), but a service that outlasts the time limit of its partition gets a copy of that partition
    /// without a limit. A service without `until` runs until the last job is submitted, and for its whole curve.
    ///
    /// # Errors
    /// As for `new`.
    pub fn for_live_run(
        services: &[Service],
        fleet: &Fleet,
        site: &mut Site,
        jobs: &[Job],
    ) -> Result<ServicePlan, ServiceError> {
        ServicePlan::lasting(services, &|service| service.length_next_to(jobs), fleet, site, jobs)
    }

    /// Like [`for_live_run`](Self::for_live_run), but the services without `until` are planned well beyond the last job. The
    /// caller [ends them](super::Autoscaler::end_at) when that job ends, but not before the [`earliest_end`](Self::earliest_end).
    ///
    /// # Errors
    /// As for `new`.
    pub fn for_replay(
        services: &[Service],
        fleet: &Fleet,
        site: &mut Site,
        jobs: &[Job],
    ) -> Result<ServicePlan, ServiceError> {
        let shortest = services.iter().map(|service| service.length_next_to(jobs)).max().unwrap_or_default();
        let is_open_ended = services.iter().any(|service| service.until.is_none());
        let mut extension = time_to_drain(services, fleet, jobs);
        loop {
            let length = |service: &Service| service.until.unwrap_or(shortest + extension);
            match ServicePlan::lasting(services, &length, fleet, site, jobs) {
                // A shorter plan may have few enough replicas.
                Err(_) if is_open_ended && !extension.is_zero() => {
                    extension = HOUR.saturating_mul(extension.as_micros() / HOUR.as_micros() / 4);
                }
                plan => {
                    let earliest_end = is_open_ended.then_some(SimTime::ZERO + shortest);
                    return Ok(ServicePlan { earliest_end, ..plan? });
                }
            }
        }
    }

    /// In a plan [for a replay](Self::for_replay), the earliest time at which the services without `until` may end, if there
    /// are any. By then, all jobs have been submitted and all other services have ended.
    pub const fn earliest_end(&self) -> Option<SimTime> {
        self.earliest_end
    }

    fn lasting(
        services: &[Service],
        length: &dyn Fn(&Service) -> SimDuration,
        fleet: &Fleet,
        site: &mut Site,
        jobs: &[Job],
    ) -> Result<ServicePlan, ServiceError> {
        let mut adjusted = services.to_vec();
        for service in &mut adjusted {
            service.until = Some(length(service));
            service.lift_time_limit(site);
        }
        let mut plan = ServicePlan::new(&adjusted, fleet, site, jobs)?;
        for (planned, service) in plan.services.iter_mut().zip(services) {
            planned.service = service.clone();
        }
        Ok(plan)
    }
}

/// A generous estimate of how long the jobs would take if they were all submitted at once.
fn time_to_drain(services: &[Service], fleet: &Fleet, jobs: &[Job]) -> SimDuration {
    let runtime = |job: &Job| Oracle::new().runtime(&job.truth).as_secs_f64();
    let secs = |amount: &dyn Fn(Resources) -> u32, reserved: f64| {
        let work: f64 = jobs.iter().map(|job| f64::from(amount(job.spec.shape.total())) * runtime(job)).sum();
        let capacity = f64::from(amount(fleet.capacity()).max(1));
        work / (capacity - reserved).max(capacity / 8.0)
    };
    let reserved = services.iter().map(|service| f64::from(service.gpus) * f64::from(service.max)).sum();
    let longest = jobs.iter().map(runtime).fold(0.0, f64::max);
    let all = secs(&|all| all.gpus, reserved).max(secs(&|all| all.cpus, 0.0)) + longest;
    // Jobs may also have to wait for the night.
    let period = services.iter().map(Service::period).max().unwrap_or_default();
    SimDuration::from_secs_f64(4.0 * all).map_or(MAX_EXTENSION, |time| time.min(MAX_EXTENSION)) + period
}
