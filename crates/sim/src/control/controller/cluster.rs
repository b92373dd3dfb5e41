//! The scheduler's side of the cluster state: the cluster as a policy sees it, rebuilt when a leader begins.

use std::sync::Arc;

use switchyard_model::NodeId;
use switchyard_scheduler::{Cluster, Scheduler};

use super::mistakes::told;
use super::preemption::{note_grace, note_requeue_delay};
use crate::cluster_state::{ClusterState, JobRecord, JobState};
use crate::context::SimContext;

/// Charges accounts for the jobs that have ended; what ends from now on the scheduler sees by itself.
pub(super) fn charge_for_the_past(cluster_state: &ClusterState, scheduler: &mut Scheduler) {
    let ended = |record: &&JobRecord| matches!(record.state, JobState::Finished(_));
    let mut ended: Vec<&JobRecord> = cluster_state.jobs().values().filter(ended).collect();
    ended.sort_by_key(|record| (record.ended_at, record.spec.id));
    for record in ended {
        let cpus: u32 = record.placement.0.iter().map(|share| share.cpus).sum();
        let seconds = record.ended_at.since(record.started_at).as_secs_f64();
        scheduler.charge(&record.spec, f64::from(cpus) * seconds, record.ended_at);
    }
}

/// The scheduler's view of a cluster state.
pub(super) fn cluster_of(cluster_state: &ClusterState, context: &SimContext) -> Cluster {
    let mut cluster = Cluster::with_site(Arc::clone(&context.fleet), Arc::clone(&context.environment.site));
    cluster.set_unix_start(context.environment.unix_start);
    for (job, record) in cluster_state.jobs().iter() {
        if let JobState::Finished(outcome) = record.state {
            cluster.remember(*job, outcome);
            continue;
        }
        let running = record.state == JobState::Running;
        // The cluster state holds each job once and gives no resource twice, and all nodes are still in service here.
        let before = record.attempt - u32::from(running);
        let submitted = cluster_state.requeued(*job).map_or(record.spec.submit, |last| last.submitted);
        drop(cluster.resubmit(told(&record.spec, context), submitted, before));
        if running {
            drop(cluster.start(*job, record.placement.clone(), record.started_at));
            note_grace(&mut cluster, record, cluster_state);
        } else if record.held {
            drop(cluster.hold(*job));
        } else {
            note_requeue_delay(&mut cluster, *job, cluster_state);
        }
    }
    for (index, record) in cluster_state.nodes().iter().enumerate() {
        let node = NodeId(index as u32);
        cluster.set_available(node, record.takes_jobs());
        cluster.set_broken(node, cluster_state.gpu_faults(node).all());
    }
    cluster
}
