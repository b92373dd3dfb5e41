//! Moves a cluster's jobs to other hardware.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_fabric::Hardware;
use switchyard_inputs::Error;
use switchyard_model::Profile;
use switchyard_settings::job_changes::{scaled, stretch};
use switchyard_workload::Workload;

use crate::cluster::Cluster;

/// Moves jobs to other hardware. Each keeps its GPUs and its work, so its runtime and limit follow its step time,
/// unless the user has measured the speedup.
pub(super) fn port(workload: &mut Workload, from: &Cluster, to: &Cluster) -> Result<(), Error> {
    let hardware = from.conditions.hardware.as_ref().zip(to.conditions.hardware.as_ref());
    let Some((old, new)) = hardware.filter(|(old, new)| old != new) else { return Ok(()) };
    let (old_pool, new_pool) = (from.pool()?, to.pool()?);
    let is_measured = from.has_measured_speedup(to);
    let mut factors = BTreeMap::new();
    for job in workload.jobs.iter_mut().filter(|job| job.spec.shape.total().gpus > 0) {
        let (gpus, profile) = (job.spec.shape.total().gpus, from.conditions.profiles.of(job));
        if !is_measured {
            let (profile, factor) = *factors
                .entry((gpus, profile.map(|profile| profile.to_string())))
                .or_insert_with(|| moved(old, new, profile, gpus));
            stretch(job, factor, new_pool.max_time);
            job.truth = job.truth.with_profile(profile);
        }
        if old_pool.node != new_pool.node {
            Arc::make_mut(&mut job.spec).shape = new_pool.shape(gpus);
        }
    }
    Ok(())
}

/// A job's profile on `new`, and how many times as long the job takes there. Computing is assumed to speed up with the GPU's
/// peak TFLOP/s.
fn moved(old: &Hardware, new: &Hardware, profile: Option<Profile>, gpus: u32) -> (Option<Profile>, f64) {
    let factor = old.gpu.tflops / new.gpu.tflops;
    let Some(before) = profile.filter(|profile| !profile.compute().is_zero()) else {
        return (profile, factor);
    };
    let (text, compute) = (before.to_string(), scaled(before.compute(), factor).as_micros().max(1));
    let others: Vec<&str> = text.split(':').filter(|part| !part.starts_with("compute=")).collect();
    match format!("{}:compute={compute}us", others.join(":")).parse() {
        Ok(after) => {
            (Some(after), new.best_step(&after, gpus).total() / old.best_step(&before, gpus).total())
        }
        // A profile without communication has no computing time to set.
        Err(_) => (profile, factor),
    }
}
