//! A dump's nodes and pods, numbered as the snapshot numbers its nodes and jobs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Amounts, Node, PodSpec};
use switchyard_model::{CollectTree, JobId, SimDuration, SimTime};
use switchyard_queues::{DumpedCluster, DumpedGang};

use super::QueuedCluster;

/// Keeps a time from overflowing when a grace period is added to it.
const GRACE_SECS_MAX: u64 = 1 << 32;

impl QueuedCluster<'_> {
    /// What the queue manager of a simulated world starts from.
    pub(crate) fn for_scene(self) -> DumpedCluster {
        let QueuedCluster { live, pods, state } = self;
        let listed: BTreeMap<&str, &Node> =
            pods.state.nodes.iter().map(|one| (&*one.node.name, &one.node)).collect_tree();
        // A node that has pods but isn't listed has an unknown capacity, so it accepts no new pods.
        let unlisted = |name: &str| Node { max_pods: 0, ..Node::new(name, Amounts::default()) };
        let nodes = live
            .fleet
            .nodes()
            .iter()
            .map(|own| listed.get(&*own.name).map_or_else(|| unlisted(&own.name), |&node| node.clone()));
        let mut dump = DumpedCluster::new(state.kind, live.initial.at, nodes.collect());

        let ids: BTreeMap<&str, u32> =
            live.fleet.nodes().iter().map(|node| (&*node.name, node.id.0)).collect_tree();
        let in_fleet = |index: u32| {
            let id = ids.get(&*pods.state.nodes[index as usize].node.name);
            debug_assert!(id.is_some(), "the snapshot has every listed node");
            id.copied().unwrap_or(index)
        };
        let known: BTreeSet<JobId> = live.jobs.iter().map(|job| job.spec.id).collect();
        for queued in state.jobs.iter().filter(|queued| known.contains(&queued.job.id)) {
            let mut job = queued.job_at(SimTime::from_secs(live.clock.unix_start), live.initial.at);
            let bound = job.pods.iter_mut().flat_map(|pod| &mut pod.bound).map(|binding| &mut binding.node);
            let assigned = job.admission.iter_mut().flat_map(|admission| &mut admission.nodes);
            bound.chain(assigned).for_each(|node| *node = in_fleet(*node));
            let grace =
                SimDuration::from_secs(pods.state.pods[queued.pods[0]].grace_secs.min(GRACE_SECS_MAX));
            dump.gangs.insert(job.id, DumpedGang::new(job, grace));
        }
        for (pod, id) in pods.all() {
            let is_in_gang = pod.job.is_some_and(|index| known.contains(&state.jobs[index].job.id));
            match (id, pod.node) {
                _ if is_in_gang => {}
                (Some(id), _) => _ = dump.lone_pods.insert(id, Arc::clone(pods.spec(pod))),
                (None, Some(node)) if pod.deleted.is_none() => {
                    dump.fixed_pods.entry(in_fleet(node)).or_default().push(Arc::clone(pods.spec(pod)));
                }
                (None, _) => {}
            }
        }
        // The remaining jobs run on nodes that aren't listed.
        let on_unlisted_nodes: Vec<JobId> = known.into_iter().filter(|job| !dump.contains(*job)).collect();
        let no_requests = Arc::new(PodSpec::new(Amounts::default()));
        dump.lone_pods.extend(on_unlisted_nodes.into_iter().map(|job| (job, Arc::clone(&no_requests))));
        dump
    }
}
