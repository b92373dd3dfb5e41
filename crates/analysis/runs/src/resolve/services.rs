//! What services mean for the jobs of a run: the load that they leave, and the clock that both share.

use switchyard_model::{LocalClock, Service, SimTime};
use switchyard_settings::mix::Mix;
use switchyard_settings::pool::Pool;

use super::{Instance, ResolvedRun};
use crate::load::demand;

impl ResolvedRun {
    fn services(&self) -> &[Service] {
        &self.cluster.conditions.services
    }

    /// The share of the cluster's GPUs that the services ask for on average, in percent.
    fn service_load(&self) -> f64 {
        let gpus: f64 = self.services().iter().map(Service::mean_gpus).sum();
        100.0 * gpus / f64::from(self.fleet.capacity().gpus.max(1))
    }

    /// The load of a mix that shares the cluster with services, unless the request sets one. It keeps the total under 100% if
    /// it can.
    pub(super) fn load_next_to_services(&self, mix: Mix) -> Option<u32> {
        if self.services().is_empty() || self.request.spec.load.is_some() {
            return None;
        }
        let pool = Pool::of(&self.fleet, &self.cluster.site);
        let training_run =
            (100 * mix.training_nodes(&pool) * pool.units_per_node()).div_ceil(pool.units.max(1));
        let left = Mix::STEADY_LOAD.saturating_sub(self.service_load().round() as u32);
        Some(left.max(training_run).max(Mix::LOADS.0))
    }

    pub fn mix_load_note(&self) -> Option<String> {
        let load = self.load_next_to_services(self.request.spec.mix()?)?;
        Some(format!(
            "Inference needs {:.0}% of the GPUs on average, so the mix's load is set to {load}%. To choose another, use --load.",
            self.service_load()
        ))
    }

    /// Says what was assumed to run the services next to these jobs.
    pub(super) fn service_notes(&self, instance: &Instance) -> Vec<String> {
        let mut notes = Vec::from_iter(self.mix_load_note());
        for service in self.services() {
            notes.extend(clock_note(service, instance.workload.first_submit()));
            if let Some(partition) = service.limiting_partition(&instance.site) {
                notes.push(format!(
                    "The replicas of {} are assumed to be exempt from the time limit of partition {}.",
                    service.name, partition.name
                ));
            }
        }
        notes
    }

    /// Warns if the jobs and the services together need more GPUs than the cluster has.
    pub(super) fn overload_warning(&self, instance: &Instance) -> Option<String> {
        self.services().first()?;
        let (capacity, mut changes) = (self.fleet.capacity(), self.cluster.job_changes.clone());
        let jobs = match self.mix(&mut changes).ok()? {
            // A mix begins with a burst that isn't part of its load.
            Some(mix) if changes.load.is_none() => f64::from(mix.load),
            _ => {
                let runnable = |request| if capacity.covers(&request) { request.gpus } else { 0 };
                100.0 * demand(&instance.workload.jobs, &runnable)? / f64::from(capacity.gpus.max(1))
            }
        };
        let (jobs, services) = (jobs.round(), self.service_load().round());
        (jobs + services > 100.0).then(|| {
            format!(
                "Warning: the cluster is overloaded ({}% load: {jobs}% from jobs and {services}% from inference), so waits keep \
                 growing the longer it runs.",
                jobs + services
            )
        })
    }
}

/// Says which point of a service's demand curve the first job was matched with.
fn clock_note(service: &Service, first_submit: SimTime) -> Option<String> {
    if service.start.is_some() {
        return None;
    }
    let (name, clock) = (&service.name, LocalClock::new(0, 0));
    let mut aligned = service.clone();
    aligned.set_clock(first_submit);
    let start = SimTime::ZERO + aligned.start.unwrap_or_default();
    let (day, time) = (start.as_micros() / 86_400_000_000 + 1, clock.short(start, start));
    let point = if day > 1 { format!("{time} on day {day}") } else { time };
    let submitted = format!("The first job is submitted on {}", clock.long(first_submit));
    let reason = match (Service::is_date(first_submit), service.date) {
        (true, Some(date)) if !(date..date + service.period()).contains(&first_submit) => {
            format!("{submitted} (UTC), which is outside the dates of the demand. The curve repeats")
        }
        (true, _) => format!("{submitted} (UTC)"),
        (false, _) if start > SimTime::ZERO => {
            format!("The first job is submitted at {} in its trace", first_submit.since(SimTime::ZERO))
        }
        (false, Some(_)) => "The jobs have no dates".to_owned(),
        (false, None) => return None,
    };
    Some(format!(
        "{reason}, so the run starts at {point} of the demand of {name}. To start elsewhere, add a field such as start=08:00."
    ))
}
