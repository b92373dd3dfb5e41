//! The scheduler's side of the cluster state: the cluster as a policy sees it, rebuilt when a leader begins.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{CollectTree, JobId, NodeId, Resources, SimDuration};
use switchyard_scheduler::{Cluster, PastAttempt, Policy};

use super::preemption::{note_grace, note_requeue_delay, note_saved};
use super::sabotage::{told, told_queues};
use crate::cluster_state::{AccountingRecord, Change, ClusterState, JobRecord, JobState};
use crate::context::SimContext;

/// Every attempt of every job, with the rate at which `policy` charges it.
pub(super) fn past_attempts<'a>(
    cluster_state: &'a ClusterState,
    policy: &Policy,
    context: &SimContext,
) -> Vec<PastAttempt<'a>> {
    let submitted = |record: &'a JobRecord| PastAttempt::pending(&record.spec, record.spec.submit);
    let mut attempts: Vec<PastAttempt<'a>> = cluster_state.jobs().values().map(submitted).collect();
    let mut latest: BTreeMap<JobId, usize> =
        attempts.iter().map(|attempt| attempt.job.id).zip(0..).collect_tree();
    for &AccountingRecord { job, at, attempt, cpus, change } in cluster_state.accounting() {
        let (Some(record), Some(index)) = (cluster_state.job(job), latest.get_mut(&job)) else {
            debug_assert!(false, "job {job} has an accounting record, but no job record");
            continue;
        };
        let past = &mut attempts[*index];
        if change == Change::Started {
            past.start = Some(at);
            past.rate = billing_rate(record, attempt, cpus, policy, context);
        } else {
            past.end = Some(at);
        }
        if change == Change::Requeued {
            *index = attempts.len();
            attempts.push(PastAttempt::pending(&record.spec, at));
        }
    }
    attempts
}

/// Only the placement of a job's last attempt is stored. The others are billed for the CPUs that they held and the other
/// resources that they requested.
fn billing_rate(record: &JobRecord, attempt: u32, cpus: u32, policy: &Policy, context: &SimContext) -> f64 {
    let (spec, site, placement) = (&*record.spec, &context.environment.site, &record.placement);
    if record.attempt == attempt && !placement.0.is_empty() {
        policy.billing_on(spec, site, &context.fleet, placement)
    } else {
        policy.billing(spec, site, Resources { cpus, ..spec.shape.total() }, placement.0.len() as u32)
    }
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
            cluster.remember_request(&record.spec);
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
