//! The scheduler's side of the cluster state: the cluster as a policy sees it, rebuilt when a leader begins.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, NodeId, Resources, SharedSort, SimDuration, SimTime, Site};
use switchyard_scheduler::{Cluster, Policy, Scheduler};

use super::mistakes::{told, told_queues};
use super::preemption::{note_grace, note_requeue_delay, note_saved};
use crate::cluster_state::{AccountingRecord, Change, ClusterState, JobState};
use crate::context::SimContext;

/// An attempt's end time, its job, and the usage to charge.
type Charge<'a> = (SimTime, &'a JobSpec, f64);

/// Charges accounts for jobs that have already ended. The scheduler tracks later ones itself.
pub(super) fn charge_ended_jobs(
    cluster_state: &ClusterState,
    scheduler: &mut Scheduler,
    context: &SimContext,
) {
    let (policy, site) = (scheduler.policy(), &context.environment.site);
    let mut charges = Vec::new();
    for record in cluster_state.jobs().values().filter(|record| matches!(record.state, JobState::Finished(_)))
    {
        let rate = policy.billing_on(&record.spec, site, &context.fleet, &record.placement);
        charges.push((
            record.ended_at,
            &*record.spec,
            rate * record.ended_at.since(record.started_at).as_secs_f64(),
        ));
    }
    // Skip requeued attempts in plain scenarios, whose digests would otherwise change.
    if !context.environment.is_plain() {
        charges.extend(requeued_attempts(cluster_state, policy, site));
    }
    charges.shared_sort_by_key(|(at, spec, _)| (*at, spec.id));
    for (at, spec, amount) in charges {
        scheduler.charge(spec, amount, at);
    }
}

/// The charges for requeued attempts. Their placements aren't stored, so they are billed for the CPUs they
/// held and the other resources they requested.
fn requeued_attempts<'a>(cluster_state: &'a ClusterState, policy: &Policy, site: &Site) -> Vec<Charge<'a>> {
    let (mut starts, mut charges) = (BTreeMap::new(), Vec::new());
    for &AccountingRecord { job, at, cpus, change, .. } in cluster_state.accounting() {
        if change == Change::Started {
            starts.insert(job, at);
        } else if let (Some(start), Change::Requeued, Some(record)) =
            (starts.remove(&job), change, cluster_state.job(job))
        {
            let total = Resources { cpus, ..record.spec.shape.total() };
            let rate = policy.billing(&record.spec, site, total, record.placement.0.len() as u32);
            charges.push((at, &*record.spec, rate * at.since(start).as_secs_f64()));
        }
    }
    charges
}

/// How long the requeued attempts of each job have run.
fn attained(cluster_state: &ClusterState) -> BTreeMap<JobId, SimDuration> {
    let (mut starts, mut attained) = (BTreeMap::new(), BTreeMap::new());
    for &AccountingRecord { job, at, change, .. } in cluster_state.accounting() {
        if change == Change::Started {
            starts.insert(job, at);
        } else if let (Some(start), Change::Requeued) = (starts.remove(&job), change) {
            *attained.entry(job).or_default() += at.since(start);
        }
    }
    attained
}

/// The scheduler's view of a cluster state.
pub(super) fn cluster_of(cluster_state: &ClusterState, context: &SimContext) -> Cluster {
    let mut cluster = Cluster::with_site(Arc::clone(&context.fleet), Arc::clone(&context.environment.site));
    cluster.set_unix_start(context.environment.unix_start);
    cluster.set_seed(context.seed);
    if let Some(services) = &context.services {
        cluster.set_names(services.names.clone());
    }
    cluster.set_queues(told_queues(cluster_state, context));
    let attained = attained(cluster_state);
    for (job, record) in cluster_state.jobs().iter() {
        if let JobState::Finished(outcome) = record.state {
            cluster.remember(*job, outcome);
            continue;
        }
        let running = record.state == JobState::Running;
        // These calls can't fail: jobs are unique, allocations don't overlap, and no node is marked down yet.
        let before = record.attempt - u32::from(running);
        let submitted = cluster_state.requeued(*job).map_or(record.spec.submit, |last| last.submitted);
        context.assert_ok(cluster.resubmit(told(&record.spec, context), submitted, before));
        if let Some(&time) = attained.get(job) {
            cluster.add_attained(*job, time);
            note_saved(&mut cluster, record, cluster_state, context);
        }
        if running {
            context.assert_ok(cluster.start(*job, record.placement.clone(), record.started_at));
            note_grace(&mut cluster, record, cluster_state, context);
        } else if record.held {
            context.assert_ok(cluster.hold(*job));
        } else {
            context.assert_ok(note_requeue_delay(&mut cluster, *job, cluster_state));
        }
    }
    for (index, record) in cluster_state.nodes().iter().enumerate() {
        let node = NodeId(index as u32);
        cluster.set_available(node, record.takes_jobs());
        cluster.set_broken(node, cluster_state.gpu_faults(node).all());
    }
    cluster
}
