//! Moves a cluster's jobs to other hardware.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_fabric::Hardware;
use switchyard_format::counted;
use switchyard_inputs::{Error, refuse};
use switchyard_model::{Resources, Shape};
use switchyard_runs::cluster::{Cluster, Jobs};
use switchyard_settings::job_changes::stretch;
use switchyard_settings::pool::Pool;
use switchyard_workload::Workload;

use super::Study;

/// Moves jobs to other hardware. Each keeps its GPUs and its work. With the same GPU model, its runtime and limit follow
/// its step time, and another model needs a measured speedup. The jobs of a mix ask for their GPUs' share of a node, whatever that is.
pub(super) fn port(workload: &mut Workload, from: &Cluster, to: &Cluster, is_mix: bool) -> Result<(), Error> {
    let hardware = from.conditions.hardware.as_ref().zip(to.conditions.hardware.as_ref());
    let Some((old, new)) = hardware.filter(|(old, new)| old != new) else { return Ok(()) };
    let (old_pool, new_pool) = (from.pool()?, to.pool()?);
    let is_measured = from.has_measured_speedup(to);
    check_speedup(old, new, is_measured)?;
    let mut factors = BTreeMap::new();
    for job in workload.jobs.iter_mut().filter(|job| job.spec.shape.total().gpus > 0) {
        let (gpus, profile) = (job.spec.shape.total().gpus, from.conditions.profiles.of(job));
        if let Some(profile) = profile.filter(|profile| !is_measured && !profile.compute().is_zero()) {
            let step = |hardware: &Hardware| hardware.best_step(&profile, gpus).total();
            let factor = *factors.entry((gpus, profile.to_string())).or_insert_with(|| step(new) / step(old));
            stretch(job, factor, new_pool.max_time);
        }
        if old_pool.node != new_pool.node {
            let mut shape = repacked(job.spec.shape, &old_pool, &new_pool);
            let (Shape::Nodes { per_node: each, .. } | Shape::Tasks { per_task: each, .. }) = &mut shape;
            if is_mix {
                *each = new_pool.shape(each.gpus).total();
            } else if old_pool.node.covers(job.spec.shape.parts().1) {
                // A job that took all CPUs or memory of a node gets all that the new one has.
                *each = each.min(&new_pool.node);
            }
            Arc::make_mut(&mut job.spec).shape = shape;
        }
    }
    Ok(())
}

/// Refuses to compare two GPU models without a measured speedup. Neither equal runtimes nor peak TFLOP/s is credible.
pub fn check_speedup(old: &Hardware, new: &Hardware, is_measured: bool) -> Result<(), Error> {
    if is_measured || old.gpu == new.gpu {
        return Ok(());
    }
    refuse!(
        "{old} and {new} have different GPUs, so enter the speedup that you measured for your jobs, such as {new}:1.5, \
         with --speedup or under Your speedup",
        old = old.name,
        new = new.name
    )
}

/// Says so if some jobs get fewer CPUs or less memory than they request, because the other hardware's nodes are smaller.
pub(super) fn note(study: &Study, changed: &Cluster) -> Option<String> {
    if matches!(study.jobs, Jobs::Mix(_)) || changed.conditions.hardware == study.cluster.conditions.hardware
    {
        return None;
    }
    let (before, after) = (study.workload(changed, 0).ok()?, study.inputs(changed, 0).ok()?.1);
    let pairs = before.jobs.iter().zip(&after.jobs);
    let capped = pairs.filter(|(old, new)| !new.spec.shape.total().covers(&old.spec.shape.total())).count();
    (capped > 0).then(|| {
        format!(
            "The CPUs or memory of {} were reduced to what one of the new nodes has.",
            counted(capped, "job")
        )
    })
}

/// The same GPUs, CPUs and memory in total, on nodes that may have another number of GPUs.
fn repacked(shape: Shape, old: &Pool, new: &Pool) -> Shape {
    let ((parts, each), total, per_node) = (shape.parts(), shape.total(), new.node.gpus.max(1));
    let is_tasks = matches!(shape, Shape::Tasks { .. });
    let fits = each.gpus <= per_node && (is_tasks || each.gpus < old.node.gpus && parts <= new.nodes);
    if fits || old.node.gpus == per_node || each.gpus > old.node.gpus {
        return shape;
    }
    let divides_both = |size: &u32| total.gpus.is_multiple_of(*size) && per_node.is_multiple_of(*size);
    let gpus = if total.gpus <= per_node {
        total.gpus
    } else {
        (1..=per_node).rev().find(divides_both).unwrap_or(1)
    };
    let parts = total.gpus / gpus;
    let each = Resources {
        gpus,
        cpus: total.cpus.div_ceil(parts),
        memory_mib: total.memory_mib.div_ceil(parts.into()),
    };
    if parts == 1 || gpus == per_node {
        Shape::Nodes { nodes: parts, per_node: each }
    } else {
        // Tasks can share a node, so 12 GPUs take one and a half nodes of eight.
        Shape::Tasks { tasks: parts, per_task: each }
    }
}
