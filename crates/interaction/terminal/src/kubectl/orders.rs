//! `cordon`, `uncordon`, `drain` and `delete`. A job needs all of its pods, so removing one restarts the
//! whole job.

use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, Node};
use switchyard_sim::{JobState, NodeRecord, Order};

use super::super::context::Context;
use super::super::{Printed, refuse};
use super::{Scope, missing, pods};

pub(super) fn cordon(context: &Context<'_>, (node, record): (&Node, &NodeRecord), on: bool) -> String {
    if record.drained != on {
        context.send(Intent::Order(if on { Order::Drain(node.id) } else { Order::Resume(node.id) }));
    }
    format!(
        "node/{} {}{}cordoned\n",
        node.name,
        if record.drained == on { "already " } else { "" },
        if on { "" } else { "un" }
    )
}

pub(super) fn drain(context: &Context<'_>, node: (&Node, &NodeRecord)) -> String {
    let mut out = cordon(context, node, true);
    for pod in pods::all(context).iter().filter(|pod| pod.node.is_some_and(|(id, _)| id == node.0.id)) {
        order_once(context, Order::Requeue(pod.record.spec.id));
        out += &format!("pod/{} evicted\n", pod.name);
    }
    out + &format!("node/{} drained\n", node.0.name)
}

pub(super) fn delete_pod(context: &Context<'_>, pod: &pods::Pod<'_>, name: &str) -> Printed {
    let job = pod.record.spec.id;
    match pod.record.state {
        JobState::Running => order_once(context, Order::Requeue(job)),
        JobState::Pending => {
            return refuse!(
                "The job would recreate this pod immediately. To cancel the job, run: kubectl delete job job-{job}"
            );
        }
        JobState::Finished(_) => return Err(missing("pods", name)),
    }
    context.warn(&format!("(Job {job} will be requeued along with all of its pods.)"));
    Ok(format!("pod \"{name}\" deleted\n"))
}

pub(super) fn delete_job(context: &Context<'_>, scope: Scope<'_>, name: &str) -> Printed {
    let job = name.strip_prefix("job-").unwrap_or(name).parse().ok().map(JobId);
    let order = job.filter(|job| scope.contains(&pods::pod_name(context, *job, 0))).map(Order::Cancel);
    let order = order.filter(|order| context.world.cluster_state().order_error(*order).is_none());
    order_once(context, order.ok_or_else(|| missing("jobs.batch", name))?);
    Ok(format!("job.batch \"{name}\" deleted\n"))
}

/// Sends an order unless it is invalid or was already sent, since several pods may belong to one job.
fn order_once(context: &Context<'_>, order: Order) {
    let is_given = context.aside.borrow().intents.contains(&Intent::Order(order));
    if !is_given && context.world.cluster_state().order_error(order).is_none() {
        context.send(Intent::Order(order));
    }
}
