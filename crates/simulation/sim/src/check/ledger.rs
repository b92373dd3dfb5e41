//! The checker's independent record of committed requests, jobs and allocations.

use std::collections::BTreeMap;
use std::sync::Arc;

use imbl::OrdMap;
use switchyard_model::{
    Destination, Fleet, GpuSet, JobId, NamedResources, Node, NodeId, NodeShare, Placement, Resources, Shape,
    SimTime,
};
use switchyard_queues::DumpedCluster;
use switchyard_scheduler::{Cluster, Plan, Running, Start};

use super::Findings;
use super::invariant::Invariant;
use super::machines::Machines;
use super::site::SiteLedger;
use crate::cluster_state::{Applied, ClusterState, Entry, JobState, NodeRecord, Op, Order, Reply};
use crate::environment::Environment;
use crate::wire::AttemptId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Waits,
    Runs,
    Ended,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Ledger {
    pub(super) environment: Environment,
    pub(super) dump: Option<Arc<DumpedCluster>>,
    /// Whether several parts of a job may share a node, as under Kubernetes.
    pub(super) pods_share_nodes: bool,
    site: SiteLedger,
    jobs: OrdMap<JobId, (Stage, u32)>,
    /// What running jobs hold of each node.
    held: BTreeMap<NodeId, Vec<(JobId, NodeShare)>>,
    /// The named resources that running jobs hold for each node that they requested. Jobs without any are left out.
    named: BTreeMap<JobId, NamedResources>,
    /// Broken GPUs, which must not be allocated.
    broken: BTreeMap<NodeId, GpuSet>,
    /// For each session, the last request that took effect.
    effective: BTreeMap<u64, u64>,
    /// The last request that was answered, and how.
    answered: Option<(u64, Reply)>,
}

impl Ledger {
    /// Whether the job is from a Kubernetes dump, and `placement` has at least its minimum number of GPUs.
    fn covers_dumped_pods(&self, job: JobId, placement: &Placement) -> bool {
        let needed = self.dump.as_ref().and_then(|dump| dump.min_gpus(job));
        needed.is_some_and(|gpus| u64::from(placement.total().gpus) >= gpus)
    }

    /// Checks that the login host always gets the same reply to a request.
    pub(super) fn answered(&mut self, seq: u64, reply: Reply, findings: &mut Findings) {
        match self.answered {
            Some((last, first)) if last == seq && first != reply => findings
                .broken(Invariant::ExactlyOnce, || {
                    format!("request {seq} gets the reply {first:?}, and then {reply:?}")
                }),
            Some((last, _)) if last >= seq => {}
            _ => self.answered = Some((seq, reply)),
        }
    }

    /// Checks an entry when it is first applied. `cluster_state` is the resulting state.
    pub(super) fn committed(
        &mut self,
        entry: &Entry,
        applied: Applied,
        cluster_state: &ClusterState,
        fleet: &Fleet,
        machines: &Machines,
        findings: &mut Findings,
    ) {
        if let Entry::Request(request) = entry
            && applied != Applied::Duplicate
        {
            let last = self.effective.insert(request.session, request.seq);
            if last.is_some_and(|last| last >= request.seq) {
                findings.broken(Invariant::ExactlyOnce, || {
                    format!("retried request {} is treated as a new one", request.seq)
                });
            }
        }
        if applied != Applied::Done {
            return;
        }
        self.site.committed(entry, cluster_state, &self.environment.site, findings);
        match entry {
            Entry::Request(request) => match &request.op {
                Op::Submit(spec) => self.moves(spec.id, None, (Stage::Waits, 0), findings),
                Op::Order { order: Order::Cancel(job), .. } => {
                    // A running job only ends once all its parts have stopped.
                    if let Some(record) =
                        cluster_state.job(*job).filter(|record| record.state != JobState::Running)
                    {
                        let attempt = record.attempt;
                        self.moves(*job, Some((Stage::Waits, attempt)), (Stage::Ended, attempt), findings);
                    }
                }
                _ => {}
            },
            Entry::Start { job, attempt, placement, at, .. } => {
                self.moves(
                    *job,
                    Some((Stage::Waits, attempt.saturating_sub(1))),
                    (Stage::Runs, *attempt),
                    findings,
                );
                // Jobs that started before the run keep their recorded placement.
                if let Some(record) = cluster_state.job(*job)
                    && !self.environment.is_past(*at)
                    && !is_whole(&record.spec.shape, placement, self.pods_share_nodes)
                    && !self.covers_dumped_pods(*job, placement)
                {
                    findings.broken(Invariant::GangWhole, || {
                        format!(
                            "job {job} starts on {} nodes, with less than it requested",
                            placement.0.len()
                        )
                    });
                }
                if let Some(record) =
                    cluster_state.job(*job).filter(|record| !record.spec.terms.resources.is_empty())
                {
                    let resources = record.spec.terms.resources.clone();
                    if !resources.is_empty() {
                        self.named.insert(*job, resources);
                    }
                }
                for share in &placement.0 {
                    if self.broken.get(&share.node).is_some_and(|broken| broken.overlaps(share.gpus)) {
                        findings.broken(Invariant::Conserved, || {
                            format!("job {job} is allocated a broken GPU on node {}", share.node.0)
                        });
                    }
                    self.must_be_free(None, share, cluster_state, findings);
                    self.held.entry(share.node).or_default().push((*job, *share));
                    if !self.environment.is_past(*at) {
                        self.named_resources_fit(*job, share, cluster_state, fleet, findings);
                    }
                }
                self.balance(placement, cluster_state, fleet, findings);
            }
            Entry::Finish { job, attempt, .. } | Entry::Requeue { job, attempt, .. } => {
                let ends = matches!(entry, Entry::Finish { .. });
                let next = if ends { Stage::Ended } else { Stage::Waits };
                self.moves(*job, Some((Stage::Runs, *attempt)), (next, *attempt), findings);
                if ends && let Some(node) = machines.runs_on(AttemptId { job: *job, attempt: *attempt }) {
                    findings.broken(Invariant::EndsOnce, || {
                        format!("job {job} is recorded as ended but is still running on node {}", node.0)
                    });
                }
                self.named.remove(job);
                let Some(record) = cluster_state.job(*job) else { return };
                for node in record.placement.nodes() {
                    if let Some(held) = self.held.get_mut(&node) {
                        held.retain(|(other, _)| other != job);
                    }
                }
                self.balance(&record.placement, cluster_state, fleet, findings);
            }
            Entry::Preempt { job, attempt, .. } => {
                self.moves(*job, Some((Stage::Runs, *attempt)), (Stage::Runs, *attempt), findings);
            }
            Entry::Bind { job, pods, .. } => {
                pods.iter()
                    .for_each(|pod| self.must_be_free(Some(*job), &pod.share, cluster_state, findings));
            }
            Entry::Node { .. } | Entry::Admit { .. } | Entry::Revoke { .. } | Entry::Plan => {}
            Entry::Gpus { node, faults, .. } => drop(self.broken.insert(*node, faults.all())),
        }
    }

    /// A job that has just got `share` must have GPUs of a model that it accepts, and all named resources held there must exist.
    fn named_resources_fit(
        &self,
        job: JobId,
        share: &NodeShare,
        cluster_state: &ClusterState,
        fleet: &Fleet,
        findings: &mut Findings,
    ) {
        let (Some(node), Some(record)) = (fleet.node(share.node), cluster_state.job(job)) else { return };
        let holders = self.held.get(&node.id).map_or(&[][..], Vec::as_slice);
        // An exclusive job gets all GPUs of its node, and its millicores and shards are part of its share.
        let has_it_all = holders.len() == 1 && share.cpus == node.capacity.cpus;
        let accepted = share.gpus.intersection(fleet.gpus_of_models(node.id, &record.spec.terms.gpu_models));
        let needed = if has_it_all { record.spec.shape.parts().1.gpus } else { share.gpus.len() };
        if accepted.len() < needed.min(share.gpus.len()) {
            findings.broken(Invariant::GangWhole, || {
                format!("job {job} gets GPUs of the wrong model on {}", node.name)
            });
        }
        let (mut free, mut held) = (node.capacity, NamedResources::new());
        for (holder, share) in holders.iter().filter(|_| !self.named.is_empty()) {
            if let Some(resources) = self.named.get(holder) {
                let pods = cluster_state
                    .job(*holder)
                    .map_or(1, |record| pods_in(share, &record.spec.shape, &record.placement));
                (0..pods).for_each(|_| held.add_all(resources));
            }
            if !has_it_all {
                free = free.minus(&share.resources());
            }
        }
        if let Err(name) = fleet.free_beside(node.id, free, &held) {
            let is_shard = **name == *NamedResources::SHARD;
            findings.broken(if is_shard { Invariant::SharedGpus } else { Invariant::Exclusive }, || {
                format!("job {job} over-allocates \"{name}\" on {}", node.name)
            });
        }
    }

    /// Checks that only pods of `binding` hold these GPUs. When a pod is being bound, no running job may
    /// either.
    fn must_be_free(
        &self,
        binding: Option<JobId>,
        share: &NodeShare,
        cluster_state: &ClusterState,
        findings: &mut Findings,
    ) {
        let others = cluster_state.half_started().filter(|(job, _)| Some(*job) != binding);
        let pods = others.flat_map(|(job, pods)| pods.iter().map(move |pod| (job, pod.share)));
        let running = binding.and(self.held.get(&share.node)).into_iter().flatten().copied();
        if let Some((job, _)) =
            pods.chain(running).find(|(_, held)| held.node == share.node && held.gpus.overlaps(share.gpus))
        {
            findings.broken(Invariant::Exclusive, || {
                format!("a GPU on node {} is reallocated while job {job} holds it", share.node.0)
            });
        }
    }

    fn moves(&mut self, job: JobId, from: Option<(Stage, u32)>, to: (Stage, u32), findings: &mut Findings) {
        let before = self.jobs.insert(job, to);
        if before != from {
            findings.broken(Invariant::EndsOnce, || format!("job {job} goes from {before:?} to {to:?}"));
        }
    }

    /// Checks that the recorded usage of these nodes equals what their running jobs hold.
    fn balance(
        &self,
        placement: &Placement,
        cluster_state: &ClusterState,
        fleet: &Fleet,
        findings: &mut Findings,
    ) {
        for node in placement.nodes() {
            let (Some(record), Some(machine)) = (cluster_state.node(node), fleet.node(node)) else {
                continue;
            };
            let mut held = (Resources::default(), GpuSet::default());
            for (_, share) in self.held.get(&node).into_iter().flatten() {
                held.0.cpus += share.cpus;
                held.0.memory_mib += share.memory_mib;
                held.1 = held.1.union(share.gpus);
            }
            if record.taken() != held {
                findings.broken(Invariant::Conserved, || {
                    let (taken, held) = (record.taken(), &held);
                    format!(
                        "on {}, {} CPUs and {} GPUs are allocated, but jobs hold {} and {}",
                        machine.name,
                        taken.0.cpus,
                        taken.1.len(),
                        held.0.cpus,
                        held.1.len()
                    )
                });
            }
        }
    }
}

/// How many of a job's pods are known to be in one of its shares. Pods share nodes if the job has fewer than it requested.
fn pods_in(share: &NodeShare, shape: &Shape, placement: &Placement) -> u32 {
    let Shape::Nodes { nodes, per_node } = shape else { return 1 };
    match placement.0.len() {
        _ if placement.total() != shape.total() => 1,
        1 => *nodes,
        _ if *per_node == Resources::default() => 1,
        _ => share.resources().times(per_node),
    }
}

/// Whether a placement covers all that was asked for.
fn is_whole(shape: &Shape, placement: &Placement, pods_share_nodes: bool) -> bool {
    match shape {
        Shape::Nodes { nodes, per_node } if pods_share_nodes => {
            placement.0.iter().map(|share| u64::from(share.resources().times(per_node))).sum::<u64>()
                >= u64::from(*nodes)
        }
        Shape::Nodes { nodes, per_node } => {
            placement.0.len() == *nodes as usize
                && placement.0.iter().all(|share| covers(&share.resources(), per_node))
        }
        Shape::Tasks { .. } => covers(&placement.total(), &shape.total()),
    }
}

const fn covers(has: &Resources, asked: &Resources) -> bool {
    has.cpus >= asked.cpus && has.gpus >= asked.gpus && has.memory_mib >= asked.memory_mib
}

/// The free resources of each node at a future time.
struct Free(Vec<Resources>);

impl Free {
    fn take(&mut self, placement: &Placement) {
        for share in &placement.0 {
            let Some(free) = self.0.get_mut(share.node.index()) else { continue };
            free.cpus = free.cpus.saturating_sub(share.cpus);
            free.gpus = free.gpus.saturating_sub(share.gpus.len());
            free.memory_mib = free.memory_mib.saturating_sub(share.memory_mib);
        }
    }

    fn has_room(&self, nodes: u32, per_node: &Resources) -> bool {
        self.0.iter().filter(|free| covers(free, per_node)).count() >= nodes as usize
    }
}

/// Checks that backfilled jobs leave the first job's reservation intact, even if every job runs to its limit.
/// `cluster` is the scheduler's view, but the limits come from the cluster state.
pub(super) fn reservation_is_kept(
    plan: &Plan,
    cluster: &Cluster,
    cluster_state: &ClusterState,
    findings: &mut Findings,
) {
    let now = findings.now;
    let passes = plan.starts.iter().any(|start| start.backfilled);
    let Some(kept) = plan.head_reservation().filter(|kept| passes && !kept.nodes.is_empty()) else { return };
    let Some(head) = cluster_state.job(kept.job) else { return };
    let Shape::Nodes { nodes, per_node } = head.spec.shape else { return };
    let lasts = |job: JobId, since: SimTime| {
        let saved = cluster_state.checkpointed(job);
        cluster_state.job(job).is_some_and(|record| since + record.spec.limit > kept.at + saved)
    };
    let last = |start: &&Start| lasts(start.job, now);
    let (later, in_order): (Vec<_>, Vec<_>) =
        plan.starts.iter().filter(last).partition(|start| start.backfilled);
    if later.is_empty() {
        return;
    }
    let site = cluster.site_with_outages();
    let partition = match site.destination(&head.spec.terms) {
        Destination::Partition(index) => site.partitions.get(index).and_then(|own| own.nodes.as_ref()),
        Destination::Anywhere | Destination::Unknown => None,
    };
    let up = |(machine, record): (&Node, &NodeRecord)| {
        if !record.takes_jobs() || partition.is_some_and(|nodes| !nodes.contains(&machine.id)) {
            return Resources::default();
        }
        // The scheduler acts on a GPU report as soon as it is proposed.
        let failed = cluster.broken(machine.id).len();
        Resources { gpus: machine.capacity.gpus.saturating_sub(failed), ..machine.capacity }
    };
    let mut free = Free(cluster.fleet().nodes().iter().zip(cluster_state.nodes()).map(up).collect());
    let leaves = |job| {
        let record = cluster_state.job(job).filter(|record| record.state == JobState::Running);
        record
            .and_then(|record| cluster_state.preemption(job, record.attempt))
            .is_some_and(|terms| terms.until <= kept.at)
    };
    let stays = |running: &&Running| lasts(running.spec.id, running.start) && !leaves(running.spec.id);

    // Usually the later jobs only use nodes that the head couldn't use anyway. That is cheap to check.
    let mut is_used = vec![false; free.0.len()];
    for node in later.iter().flat_map(|start| start.placement.nodes()) {
        is_used.get_mut(node.index()).into_iter().for_each(|is_used| *is_used = true);
    }
    let is_near =
        |running: &&Running| running.placement.nodes().any(|node| is_used.get(node.index()) == Some(&true));
    let (near, far): (Vec<_>, Vec<_>) = cluster.running().partition(is_near);
    near.into_iter().filter(stays).for_each(|running| free.take(&running.placement));
    if !free.0.iter().zip(&is_used).any(|(free, is_used)| *is_used && covers(free, &per_node)) {
        return;
    }

    far.into_iter().filter(stays).for_each(|running| free.take(&running.placement));
    in_order.iter().for_each(|start| free.take(&start.placement));
    let before = free.has_room(nodes, &per_node);
    later.iter().for_each(|start| free.take(&start.placement));
    if before && !free.has_room(nodes, &per_node) {
        findings.broken(Invariant::ReservationKept, || {
            format!("the resources reserved for job {} at {} go to later jobs", kept.job, kept.at)
        });
    }
}
