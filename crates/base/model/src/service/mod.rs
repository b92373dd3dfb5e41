//! Inference services: a demand curve, and the model replicas that an autoscaler keeps running for it.
//!
//! A [`Service`] is what the user describes. A [`ServicePlan`] turns services into ordinary jobs, one for each model replica, and
//! an [`Autoscaler`] tells a simulation when to submit and cancel them.
//!
//! # Adding a field of a service
//!
//! Add it to this file, parse and print it in `text.rs`, and apply it in `plan.rs` next to it. List it in
//! `crates/simulation/settings/src/table/inference.rs` and `docs/cluster/inference.md`. `crates/scheduling/scheduler/src/replay/services.rs`
//! and `crates/simulation/sim/src/world/services.rs` follow the plan, and `crates/scheduling/scheduler/src/metrics/serving.rs` measures both.
//! Demand files are read in `crates/readers/traces/src/demand/`, with the table reader of `crates/readers/text/src/sheet/`. Then
//! regenerate the manual's tables.

mod autoscaler;
mod clock;
mod demand;
mod lifetime;
mod plan;
#[cfg(test)]
mod tests;
mod text;

use std::sync::Arc;

use thiserror::Error;

pub use autoscaler::{Autoscaler, Scaling};
pub use demand::{DemandCurve, WHOLE_REPLICA};
pub use plan::{ModelReplica, PlannedService, ServicePlan};

use crate::{SimDuration, SimTime};

/// The most services in one run.
const MAX_SERVICES: usize = 100;

/// An inference service. Its text form is `NAME:FIELD=VALUE,...`, in flags, links and scenarios alike.
///
/// ```
/// use switchyard_model::Service;
///
/// let chat: Service = "chat:gpus=8,min=4,max=20,load=25min,demand=day".parse()?;
/// assert_eq!(chat.gpus * chat.max, 160);
/// # Ok::<(), switchyard_model::ServiceError>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Service {
    /// The name of the service, and the user of its jobs.
    pub name: Arc<str>,
    /// The GPUs of one model replica.
    pub gpus: u32,
    /// The fewest replicas that the autoscaler asks for.
    pub min: u32,
    /// The most replicas that the autoscaler asks for.
    pub max: u32,
    /// How long a replica holds its GPUs before it serves requests.
    pub load: SimDuration,
    /// How long demand must stay lower before a replica is removed.
    pub delay: SimDuration,
    /// How long before it is needed a replica is submitted.
    pub early: SimDuration,
    /// The share of its replicas' capacity that the autoscaler aims to use, in percent.
    pub target: u8,
    /// How demand changes over time.
    pub demand: DemandCurve,
    /// The Unix time of the curve's time zero, if the demand was recorded with dates.
    pub date: Option<SimTime>,
    /// The point of the curve at which the run begins. [`set_clock`](Self::set_clock) takes it from the jobs.
    pub start: Option<SimDuration>,
    /// Scales the curve so that its highest point needs this many replicas.
    pub peak: Option<u32>,
    /// The requests that one replica serves, in thousandths, if the curve counts requests.
    pub capacity: Option<u64>,
    /// When the service ends. By default, it runs for its whole curve, and for as long as the jobs need it: see
    /// [`ServicePlan::for_replay`] and [`ServicePlan::for_live_run`].
    pub until: Option<SimDuration>,
    /// The priority of its jobs, from 0 to 1,000.
    pub priority: u16,
    /// The account, and therefore the queue, of its jobs. The default is the service's name.
    pub queue: Option<Arc<str>>,
    /// The Slurm partition of its jobs.
    pub partition: Option<Arc<str>>,
    /// The Slurm QOS of its jobs.
    pub qos: Option<Arc<str>>,
}

/// Why a service is invalid, or can't run on a cluster. The message names the service and the field.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{0}")]
pub struct ServiceError(String);

impl Service {
    /// A service with the default value in every field. It needs its `gpus` before it can run.
    pub fn new(name: &str) -> Service {
        Service {
            name: name.into(),
            gpus: 0,
            min: 1,
            max: 10,
            load: SimDuration::ZERO,
            // The stabilization window of Kubernetes' HorizontalPodAutoscaler.
            delay: SimDuration::from_secs(300),
            early: SimDuration::ZERO,
            target: 100,
            demand: DemandCurve::Day,
            date: None,
            start: None,
            peak: None,
            capacity: None,
            until: None,
            // The value of KAI's `inference` priority class.
            priority: 125,
            queue: None,
            partition: None,
            qos: None,
        }
    }

    /// The account of its jobs.
    pub fn account(&self) -> &Arc<str> {
        self.queue.as_ref().unwrap_or(&self.name)
    }

    /// Applies `NAME:FIELD=VALUE,...` to the service with that name, which is added if there is none.
    ///
    /// # Errors
    /// Names the field that is invalid. Fields may still contradict each other until [`check`](Self::check) passes.
    pub fn edit(services: &mut Vec<Service>, text: &str) -> Result<(), ServiceError> {
        let (name, fields) = text::split(text)?;
        if let Some(known) = services.iter_mut().find(|service| *service.name == *name) {
            return known.set_fields(fields);
        }
        check_count(services.len() + 1)?;
        let mut service = Service::new(name);
        service.set_fields(fields)?;
        services.push(service);
        Ok(())
    }

    /// Checks that it has `gpus`, and that the fields agree with each other.
    ///
    /// # Errors
    /// Names the fields that don't.
    pub fn check(&self) -> Result<(), ServiceError> {
        if self.gpus == 0 {
            return Err(self.error("there is no such service to change, and a new one needs gpus=N"));
        }
        if self.min > self.max {
            return Err(self.error(&format!("min is {}, which is more than max ({})", self.min, self.max)));
        }
        match (&self.demand, self.capacity, self.peak) {
            (DemandCurve::File(path), ..) => Err(self.error(&format!(
                "demand \"{path}\" is neither day nor a list of points such as 0h:4/7h:20/21h:4, and files can only be read by the command and the library"
            ))),
            (_, Some(_), Some(_)) => Err(self.error("give either capacity or peak, but not both")),
            (DemandCurve::Day, Some(_), _) => {
                Err(self.error("capacity needs a curve of requests; use peak to scale the built-in day"))
            }
            _ => Ok(()),
        }
    }

    fn error(&self, problem: &str) -> ServiceError {
        ServiceError(format!("service \"{}\": {problem}", self.name))
    }
}

fn check_count(services: usize) -> Result<(), ServiceError> {
    if services > MAX_SERVICES {
        return Err(ServiceError(format!("there can be at most {MAX_SERVICES} services")));
    }
    Ok(())
}
