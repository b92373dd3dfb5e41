//! Changes a workload's load by scaling the time between submissions.

use std::fmt;
use std::str::FromStr;
use switchyard_model::{Oracle, Resources, SimDuration, SimTime};

use super::{LOAD_MAX, TransformError, resubmit};
use crate::workload::Workload;

/// A target load. Written as a factor (`1.2`), or as the requested share of the CPUs (`90%`) or GPUs (`90%gpu`).
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LoadScale {
    /// Multiplies the load by this factor, by dividing the gaps between submissions by it.
    Times(f64),
    /// Scales the CPU load between the first and last submission to this percentage.
    Percent(f64),
    /// Scales the GPU load between the first and last submission to this percentage.
    GpuPercent(f64),
}

impl LoadScale {
    /// Brings the workload to this load, on a machine of `procs` processors.
    ///
    /// # Errors
    /// When it has no load that could be scaled.
    pub fn apply(&self, workload: &mut Workload, procs: u32) -> Result<(), TransformError> {
        self.apply_on(workload, procs, 0)
    }

    /// Brings the workload to this load, on a cluster with this many CPUs and GPUs.
    ///
    /// # Errors
    /// When it has no load that could be scaled, or when a GPU load is asked for without GPUs.
    pub fn apply_on(&self, workload: &mut Workload, cpus: u32, gpus: u32) -> Result<(), TransformError> {
        let towards = |percent: f64, now: Option<f64>| {
            let none =
                || TransformError::NoLoad { workload: workload.name.to_string(), load: self.to_string() };
            Ok(percent / 100.0 / now.filter(|&now| now > 0.0).ok_or_else(none)?)
        };
        let factor = match *self {
            LoadScale::Times(factor) => factor,
            LoadScale::Percent(percent) => towards(percent, load(workload, cpus, |request| request.cpus))?,
            LoadScale::GpuPercent(percent) => {
                if gpus == 0 || workload.jobs.iter().all(|job| job.spec.shape.total().gpus == 0) {
                    return Err(TransformError::NoGpus { load: self.to_string() });
                }
                towards(percent, Self::gpu_load(workload, gpus))?
            }
        };
        let scaled = |submit: SimTime| {
            SimTime::ZERO
                + SimDuration::from_secs_f64(submit.as_secs_f64() / factor).unwrap_or(SimDuration::MAX)
        };
        resubmit(workload, |job| scaled(job.spec.submit));
        Ok(())
    }

    /// The share of `gpus` GPUs that the jobs request between the first submission and the last.
    pub fn gpu_load(workload: &Workload, gpus: u32) -> Option<f64> {
        load(workload, gpus, |request| request.gpus)
    }
}

/// The requested time of one resource, divided by its capacity times the span of submissions.
fn load(workload: &Workload, capacity: u32, amount: fn(Resources) -> u32) -> Option<f64> {
    let oracle = Oracle::new();
    let asked: f64 = workload
        .jobs
        .iter()
        .map(|job| f64::from(amount(job.spec.shape.total())) * oracle.runtime(&job.truth).as_secs_f64())
        .sum();
    let span = workload.jobs.last()?.spec.submit.as_secs_f64() * f64::from(capacity);
    (span > 0.0).then(|| asked / span)
}

impl FromStr for LoadScale {
    type Err = TransformError;

    fn from_str(text: &str) -> Result<Self, TransformError> {
        let wrong = || TransformError::Load { found: text.to_owned() };
        let number = |text: &str, most: f64| {
            text.parse().ok().filter(|&number: &f64| number > 0.0 && number <= most).ok_or_else(wrong)
        };
        if let Some(percent) = text.strip_suffix("%gpu") {
            return number(percent, f64::from(LOAD_MAX) * 100.0).map(LoadScale::GpuPercent);
        }
        match text.strip_suffix('%') {
            Some(percent) => number(percent, f64::from(LOAD_MAX) * 100.0).map(LoadScale::Percent),
            None => number(text, f64::from(LOAD_MAX)).map(LoadScale::Times),
        }
    }
}

impl fmt::Display for LoadScale {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LoadScale::Times(factor) => write!(f, "{factor}"),
            LoadScale::Percent(percent) => write!(f, "{percent}%"),
            LoadScale::GpuPercent(percent) => write!(f, "{percent}%gpu"),
        }
    }
}
