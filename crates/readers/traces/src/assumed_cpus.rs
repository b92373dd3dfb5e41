//! A trace that counts only GPUs, under queues that have quota only for GPUs.

use std::sync::Arc;

use serde_json::Value;
use switchyard_model::Shape;
use switchyard_workload::{ChangeKind, Report, Workload};

/// Takes back the one CPU that the reader assumed for each GPU job, if a Kueue, Volcano or KAI queue among `objects` has
/// quota for GPUs but none for CPUs. Such a queue would hold the jobs back for a request that they never made.
///
/// `workload` and `report` are what [`read`](crate::read) returned. The result is a note, if anything changed.
pub fn drop_assumed_cpus(
    workload: &mut Workload,
    report: &Report,
    objects: &[Value],
) -> Option<&'static str> {
    let has_one_cpu = |shape: &Shape| matches!(shape.parts(), (_, each) if each.cpus == 1 && each.gpus > 0);
    let assumed = report.changed.count(ChangeKind::ProcessorsUnknown);
    // If the counts differ, some jobs really request one CPU, and they can't be told from the others.
    let with_one = workload.jobs.iter().filter(|job| has_one_cpu(&job.spec.shape)).count() as u64;
    if assumed == 0 || assumed != with_one || !objects.iter().any(has_only_gpu_quota) {
        return None;
    }
    for job in workload.jobs.iter_mut().filter(|job| has_one_cpu(&job.spec.shape)) {
        let (Shape::Nodes { per_node: each, .. } | Shape::Tasks { per_task: each, .. }) =
            &mut Arc::make_mut(&mut job.spec).shape;
        each.cpus = 0;
    }
    Some(
        "The trace has no CPU counts and a queue has no CPU quota, so GPU jobs request no CPUs instead of 1.",
    )
}

fn has_only_gpu_quota(object: &Value) -> bool {
    if object["kind"] != "ClusterQueue" && object["kind"] != "Queue" {
        return false;
    }
    let spec = object["spec"].to_string();
    spec.contains("gpu\"") && (!spec.contains("\"cpu\"") || object["spec"]["resources"]["cpu"]["quota"] == 0)
}
