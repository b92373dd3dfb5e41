//! The pending and running jobs of each queue, kept in order between cycles so that a cycle costs only what has changed.

use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::PodSpec;
use switchyard_model::{JobId, SimDuration, SimTime};

use super::amount::Amount;
use super::backlog::{Backlog, Group};
use super::nodes::NodeTable;
use super::options::TopologyConstraint;
use super::request::{Request, Smallest};
use crate::cluster::{Cluster, JobEntry, select_same_nodes};
use crate::tree::{QueueId, QueueTree};
use crate::{Job, Pod, PodKey};

/// Jobs of this priority or more are non-preemptible unless they say otherwise.
const NON_PREEMPTIBLE_PRIORITY: i32 = 100;

pub(super) fn is_preemptible(job: &Job) -> bool {
    job.kai.preemptible.unwrap_or(job.priority < NON_PREEMPTIBLE_PRIORITY)
}

pub(super) fn minimum(job: &Job) -> usize {
    job.min_pods.max(1) as usize
}

/// How many of its pods are running or pipelined.
pub(super) fn active_pods(job: &Job) -> usize {
    job.pods.iter().filter(|pod| pod.held().is_some()).count()
}

/// A job's place in its queue. The lowest is served first and evicted last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    pub(super) priority: Reverse<i32>,
    /// Whether it is below, at or above its minimum.
    progress: Ordering,
    created: SimTime,
    job: JobId,
}

/// A job in a [`Line`](super::job_order::Line).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Ticket {
    pub(super) rank: Rank,
    pub(super) queue: QueueId,
    /// The resources of the job's next pods if it is pending, or of its running pods if it is a possible victim.
    pub(super) cost: Amount,
}

impl Ticket {
    pub(super) fn new(entry: &JobEntry, active_pods: usize, cost: Amount) -> Ticket {
        let JobEntry { job, queue, .. } = entry;
        let progress = active_pods.cmp(&minimum(job));
        let rank = Rank { priority: Reverse(job.priority), progress, created: job.created, job: job.id };
        Ticket { rank, queue: *queue, cost }
    }

    pub(super) const fn job(&self) -> JobId {
        self.rank.job
    }
}

/// A job with pending pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Waiting {
    pub(super) ticket: Ticket,
    /// Whether the job has enough pods for its minimum.
    pub(super) is_ready: bool,
    pub(super) is_preemptible: bool,
    pub(super) preemption_delay: SimDuration,
    /// Jobs are similar if they have the same constraints, and had as many pending pods when the cycle began.
    pub(super) signature: (usize, usize),
    pub(super) pending_pods: usize,
    /// The total request of the job's pending pods.
    pub(super) requested: Amount,
    /// What its next pods count against limits.
    pub(super) limited_cost: Amount,
    /// The GPUs of its next pods, without requests for GPU memory.
    pub(super) nominal_gpus: i64,
    pub(super) largest_pod: Amount,
    pub(super) smallest: Smallest,
}

impl Waiting {
    /// When its preemption delay ends.
    pub(super) fn may_evict_at(&self) -> SimTime {
        self.ticket.rank.created + self.preemption_delay
    }
}

/// What the roster remembers about every job.
#[derive(Clone, Debug)]
pub(super) struct Record {
    queue: QueueId,
    rank: Option<Rank>,
    /// Its share of [`Roster::non_preemptible`].
    non_preemptible: Amount,
    signature: (usize, usize),
    /// When it last went from no running pods to some.
    pub(super) started: Option<SimTime>,
}

/// What similar jobs have in common.
#[derive(Clone, Debug)]
struct Constraints {
    priority: i32,
    priority_class: Option<Arc<str>>,
    topology: Option<TopologyConstraint>,
    spec: Arc<PodSpec>,
    users: usize,
}

impl Constraints {
    fn matches(&self, job: &Job, spec: &PodSpec) -> bool {
        self.priority == job.priority
            && self.priority_class == job.kai.priority_class
            && self.topology == job.kai.topology
            && select_same_nodes(&self.spec, spec)
    }
}

/// All jobs, indexed for the actions.
#[derive(Clone, Debug, Default)]
pub(super) struct Roster {
    pub(super) records: BTreeMap<JobId, Record>,
    pub(super) waiting: Backlog,
    /// The preemptible jobs with running or pipelined pods, by queue and rank.
    pub(super) evictable: Vec<Vec<Ticket>>,
    /// The IDs of the jobs in `evictable`, to draw samples from.
    pub(super) evictable_ids: Vec<JobId>,
    /// What non-preemptible jobs use in each queue and those below it.
    pub(super) non_preemptible: Vec<Amount>,
    /// The jobs that have some pods on nodes, but fewer than their minimum.
    pub(super) below_minimum: BTreeSet<JobId>,
    /// Pods that this cycle evicted before they had started. They aren't pending again until the next one.
    pub(super) withdrawn: BTreeSet<PodKey>,
    /// The jobs to look at again before the next cycle.
    pub(super) changed: BTreeSet<JobId>,
    constraints: Vec<Constraints>,
}

impl Roster {
    pub(super) fn new(queues: usize) -> Roster {
        Roster {
            waiting: Backlog { queues: vec![Vec::new(); queues], groups: Vec::new() },
            evictable: vec![Vec::new(); queues],
            non_preemptible: vec![Amount::default(); queues],
            ..Roster::default()
        }
    }

    pub(super) fn add(&mut self, entry: &JobEntry) {
        let job = &entry.job;
        let record = Record {
            queue: entry.queue,
            rank: None,
            non_preemptible: Amount::default(),
            signature: (self.share_constraints(job), 0),
            started: job.bound_since(),
        };
        self.records.insert(job.id, record);
        self.changed.insert(job.id);
    }

    pub(super) fn remove(&mut self, job: JobId, tree: &QueueTree) {
        self.unlist(job, tree);
        if let Some(record) = self.records.remove(&job) {
            self.constraints[record.signature.0].users -= 1;
        }
        self.changed.remove(&job);
    }

    /// Catches up with everything that has changed since the last cycle began.
    pub(super) fn refresh(&mut self, cluster: &Cluster, nodes: &NodeTable) {
        self.withdrawn.clear();
        for job in std::mem::take(&mut self.changed) {
            if let Some((record, entry)) = self.records.get_mut(&job).zip(cluster.jobs.get(&job)) {
                record.signature.1 = entry.pending_pods as usize;
                self.update(job, cluster, nodes, true);
            }
        }
        while self.waiting.groups.pop_if(|group| group.ranks.is_empty()).is_some() {}
        debug_assert!(self.is_current(cluster, nodes), "a job changed without being listed again");
    }

    fn is_current(&self, cluster: &Cluster, nodes: &NodeTable) -> bool {
        self.waiting.all().count() == cluster.waiting.len()
            && self.waiting.all().all(|waiting| {
                let entry = &cluster.jobs[&waiting.ticket.job()];
                self.describe_waiting(entry, active_pods(&entry.job), nodes) == Some(waiting)
            })
    }

    /// Lists a job again after its pods have changed.
    pub(super) fn update(
        &mut self,
        id: JobId,
        cluster: &Cluster,
        nodes: &NodeTable,
        is_between_cycles: bool,
    ) {
        self.unlist(id, &cluster.tree);
        let entry = &cluster.jobs[&id];
        let (job, queue, active) = (&entry.job, entry.queue, active_pods(&entry.job));
        let ticket = Ticket::new(entry, active, running_cost(job, job.pods.iter()));
        if let Some(waiting) = self.describe_waiting(entry, active, nodes) {
            self.waiting.insert(waiting, is_between_cycles && active == 0);
        }
        if active > 0 && is_preemptible(job) && cluster.tree[queue].children.is_empty() {
            let list = &mut self.evictable[queue];
            list.insert(list.partition_point(|other| other.rank < ticket.rank), ticket);
            self.evictable_ids.insert(self.evictable_ids.partition_point(|&other| other < id), id);
        }
        if (1..minimum(job)).contains(&self.placed_pods(job)) {
            self.below_minimum.insert(id);
        }
        let fixed = if is_preemptible(job) { Amount::default() } else { entry.held.into() };
        cluster.tree.path(queue).for_each(|queue| self.non_preemptible[queue] += fixed);
        if let Some(record) = self.records.get_mut(&id) {
            (record.rank, record.non_preemptible) = (Some(ticket.rank), fixed);
        }
    }

    pub(super) fn find_evictable(&self, job: JobId) -> Option<Ticket> {
        let record = self.records.get(&job)?;
        let list = &self.evictable[record.queue];
        Some(list[list.binary_search_by_key(&record.rank?, |ticket| ticket.rank).ok()?])
    }

    /// What the running and pending pods of each queue, and of those below it, request.
    pub(super) fn requests(&self, cluster: &Cluster) -> Vec<Amount> {
        let mut requests: Vec<Amount> = cluster.queues.iter().map(|load| load.held.into()).collect();
        for Group { sample, ranks, .. } in &self.waiting.groups {
            let pending = Amount(sample.requested.0.map(|each| each.saturating_mul(ranks.len() as i64)));
            cluster.tree.path(sample.ticket.queue).for_each(|queue| requests[queue] += pending);
        }
        requests
    }

    pub(super) fn is_pending(&self, key: PodKey, pod: &Pod) -> bool {
        pod.is_pending() && !self.withdrawn.contains(&key)
    }

    /// How many of a job's pods are running, pipelined or terminating.
    pub(super) fn placed_pods(&self, job: &Job) -> usize {
        job.keyed_pods().filter(|&(key, pod)| !pod.has_ended && !self.is_pending(key, pod)).count()
    }

    /// The pods that a job lacks for its minimum, or else one extra pod. A trial's victims count as pending.
    pub(super) fn next_pods(&self, job: &Job, is_victim: &dyn Fn(PodKey) -> bool) -> Vec<Request> {
        let count = minimum(job).saturating_sub(active_pods(job)).max(1);
        let waiting = job.keyed_pods().filter(|&(key, pod)| self.is_pending(key, pod) || is_victim(key));
        waiting.take(count).map(|(key, pod)| Request::new(job, key, pod)).collect()
    }

    fn describe_waiting(&self, entry: &JobEntry, active: usize, nodes: &NodeTable) -> Option<Waiting> {
        let job = &entry.job;
        let next = self.next_pods(job, &|_| false);
        let largest_pod = next.iter().map(Request::nominal).reduce(Amount::max)?;
        let cost = |gpu_mib| next.iter().map(|pod| pod.cost(gpu_mib)).sum::<Amount>();
        let pending = job.keyed_pods().filter(|&(key, pod)| self.is_pending(key, pod));
        let pending_pods = pending.clone().count();
        Some(Waiting {
            ticket: Ticket::new(entry, active, cost(nodes.smallest_gpu_mib)),
            is_ready: active + pending_pods >= minimum(job),
            is_preemptible: is_preemptible(job),
            preemption_delay: job.kai.preemption_delay,
            signature: self.records.get(&job.id)?.signature,
            pending_pods,
            requested: pending
                .map(|(key, pod)| Request::new(job, key, pod).cost(nodes.smallest_gpu_mib))
                .sum(),
            limited_cost: cost(nodes.largest_gpu_mib),
            nominal_gpus: cost(None).gpu(),
            largest_pod,
            smallest: Smallest::of(&next, nodes),
        })
    }

    fn unlist(&mut self, job: JobId, tree: &QueueTree) {
        let Some(record) = self.records.get_mut(&job) else { return };
        let Some(rank) = record.rank.take() else { return };
        self.waiting.remove(record.queue, rank);
        let evictable = &mut self.evictable[record.queue];
        if let Ok(place) = evictable.binary_search_by_key(&rank, |ticket| ticket.rank) {
            evictable.remove(place);
            self.evictable_ids.remove(self.evictable_ids.partition_point(|&other| other < job));
        }
        tree.path(record.queue).for_each(|queue| self.non_preemptible[queue] -= record.non_preemptible);
        self.below_minimum.remove(&job);
    }

    /// The index of the job's constraints, which it shares with similar jobs.
    fn share_constraints(&mut self, job: &Job) -> usize {
        let spec = job.pods.first().map(|pod| Arc::clone(&pod.spec)).unwrap_or_default();
        let known = self.constraints.iter().position(|constraints| constraints.matches(job, &spec));
        let index = known.unwrap_or_else(|| {
            let (priority_class, topology) = (job.kai.priority_class.clone(), job.kai.topology.clone());
            let new = Constraints { priority: job.priority, priority_class, topology, spec, users: 0 };
            if let Some(unused) = self.constraints.iter().position(|constraints| constraints.users == 0) {
                self.constraints[unused] = new;
                return unused;
            }
            self.constraints.push(new);
            self.constraints.len() - 1
        });
        self.constraints[index].users += 1;
        index
    }
}

/// What the running ones among these pods count for when victims are put in order.
pub(super) fn running_cost<'a>(job: &Job, pods: impl Iterator<Item = &'a Pod>) -> Amount {
    let key = PodKey { job: job.id, index: 0 };
    pods.filter(|pod| pod.is_running()).map(|pod| Request::new(job, key, pod).nominal()).sum()
}
