//! kube-scheduler as a discipline: a job's pods are bound one by one, and the job starts when the last is bound.
//!
//! [`switchyard_kube`] makes the decisions. As with a scheduling gate, a job has pods only while it is waiting for
//! resources and nothing else. Attempts that would fail don't trigger a pass. The next pass catches up on them, against
//! the cluster as it was then.
//!
//! # Whole jobs as pods
//!
//! A job has one pod per node. Single tasks are grouped into pods that fill the smallest node, or into smaller pods
//! if the job wouldn't fit otherwise.
//!
//! Partially scheduled jobs can block each other forever, so Switchyard acts as an operator would. A job that is
//! still incomplete after its time limit starts over. The third time, it is suspended until all its pods fit, one
//! such job at a time.
//!
//! - The scheduler runs on the Raft leader, and bindings survive a change of leader. Leases and requeueing work as
//!   under Slurm.
//! - Dependencies, holds, limits and licenses keep a job from getting pods. Exclusive nodes, NVSwitch domains, node
//!   counts for tasks, and reserved nodes have no effect. A job that needs more nodes than exist never starts.
//! - A scenario can set another profile, as in `"discipline": {"kubernetes": {"seed": 7}}`.

pub(super) mod named;
pub(super) mod pods;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{GangEvent, Gangs, KubeScheduler, Profile};
use switchyard_model::{GpuSet, JobId, NodeId, NodeShare, Resources, SharedSort, SimDuration, SimTime};

use self::named::Gpus;
use crate::cluster::Rules;
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::queue_tracker::CHECKED_MAX;
use crate::pass::watchlist::Watchlist;
use crate::{Cluster, Pending, Reason};

pub use pods::BoundPod;

const SUSPENDED: &str =
    "It was partially scheduled too many times, so it is suspended until all its pods fit at once.";

/// A pending job that has pods.
#[derive(Clone, Debug, Default)]
struct Admitted {
    attempt: u32,
    sizes: Vec<Resources>,
    bound: Vec<BoundPod>,
    /// The GPU counts of the most recently bound pods, which get their GPUs when the pass ends.
    fresh: Vec<u32>,
    /// Whether the last pass decided to start the job.
    starts: bool,
}

/// The running state of kube-scheduler.
#[derive(Clone, Debug)]
pub(crate) struct Kubernetes {
    profile: Profile,
    /// kube-scheduler's state, with the pods of admitted and running jobs. `None` until the next pass rebuilds it.
    gangs: Option<Gangs>,
    admitted: BTreeMap<JobId, Admitted>,
    /// Pending jobs that every pass has to check, because a hold or limit may make them ineligible.
    watched: Watchlist,
    broken: Arc<BTreeMap<NodeId, GpuSet>>,
    next: Option<SimTime>,
}

impl Kubernetes {
    pub(crate) fn new(profile: Profile) -> Self {
        let (admitted, watched, broken) = Default::default();
        Kubernetes { profile, gangs: None, admitted, watched, broken, next: None }
    }

    pub(crate) fn bound_pods(&self) -> impl Iterator<Item = (JobId, &[BoundPod])> {
        let waiting = self.admitted.iter().filter(|(_, job)| !job.starts && !job.bound.is_empty());
        waiting.map(|(id, job)| (*id, &job.bound[..]))
    }

    pub(crate) fn restore(&mut self, job: JobId, bound: &[BoundPod]) {
        self.gangs = None;
        self.admitted.entry(job).or_default().bound = bound.to_vec();
    }

    pub(crate) const fn wake_at(&self) -> Option<SimTime> {
        self.next
    }

    pub(crate) fn run(&mut self, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let mut gangs = match self.gangs.take() {
            Some(mut gangs) => {
                self.advance(&mut gangs, pass.now);
                self.choose_gpus(cluster);
                self.apply_changes(gangs, pass)
            }
            None => self.rebuild(cluster, pass.now),
        };
        self.admitted.values_mut().for_each(|job| job.starts = false);
        self.admit(&mut gangs, pass);
        self.reconcile(&mut gangs, cluster, pass.now);
        self.advance(&mut gangs, pass.now + SimDuration::from_micros(1));
        self.choose_gpus(cluster);
        self.reconcile(&mut gangs, cluster, pass.now);
        self.start_complete(pass);
        if !pass.starts.is_empty() {
            self.admit(&mut gangs, pass);
        }
        if pass.explains {
            self.explain(&gangs, pass);
        }
        self.next = gangs.next_at();
        self.gangs = Some(gangs);
    }

    fn advance(&mut self, gangs: &mut Gangs, limit: SimTime) {
        while let Some((since, event)) = gangs.next_before(limit) {
            let (GangEvent::Bound { job, .. } | GangEvent::Restarted { job }) = event;
            let Some(job) = self.admitted.get_mut(&job) else { continue };
            if let GangEvent::Bound { pod, node, .. } = event
                && let Some(&Resources { cpus, memory_mib, gpus }) = job.sizes.get(pod)
            {
                let share = NodeShare { node: NodeId(node), cpus, memory_mib, gpus: GpuSet::default() };
                job.bound.push(BoundPod { share, since });
                job.fresh.push(gpus);
            } else {
                (job.bound, job.fresh) = Default::default();
            }
        }
    }

    /// Tells the scheduler what has happened since the last pass.
    fn apply_changes(&mut self, mut gangs: Gangs, pass: &Pass<'_>) -> Gangs {
        let (cluster, changes, now) = (pass.cluster, pass.changes, pass.now);
        let mut is_surprised = changes.anew || self.broken != *cluster.all_broken();
        for job in &changes.started {
            is_surprised |= self.admitted.remove(job).is_none_or(|job| !job.starts);
        }
        let stays = |id: &JobId| {
            let attempts = cluster.pending_job(*id).zip(self.admitted.get(id));
            attempts.is_some_and(|(job, admitted)| job.attempt == admitted.attempt)
        };
        // Sort by job ID, because the order decides which suspended job is resumed.
        let gone: BTreeSet<JobId> =
            changes.ended.iter().chain(&changes.withdrawn).copied().filter(|id| !stays(id)).collect();
        for job in gone {
            self.admitted.remove(&job);
            gangs.remove(job, now);
        }
        if is_surprised {
            return self.rebuild(cluster, now);
        }
        for node in cluster.fleet().nodes().iter().filter(|_| changes.nodes) {
            let is_cordoned = gangs.scheduler().node(node.id.0).is_some_and(|known| known.unschedulable);
            if is_cordoned == cluster.is_available(node.id) {
                gangs.update_node(node.id.0, pods::node(cluster, node), now);
            }
        }
        for (id, admitted) in self.admitted.iter_mut().filter(|_| changes.nodes) {
            let is_stuck = admitted.bound.iter().any(|pod| !cluster.is_available(pod.share.node));
            if let Some(job) = cluster.pending_job(*id).filter(|_| is_stuck) {
                admitted.create_pods(job, &mut gangs, cluster, now);
            }
        }
        gangs
    }

    /// Builds a freshly restarted scheduler, which knows the bound pods but not the queue order of the pending ones.
    fn rebuild(&mut self, cluster: &Cluster, now: SimTime) -> Gangs {
        let nodes = cluster.fleet().nodes().iter().map(|node| pods::node(cluster, node)).collect();
        let mut gangs = Gangs::new(KubeScheduler::new(self.profile, nodes));
        for job in cluster.running() {
            let pod = |share: &NodeShare| {
                (
                    Arc::new(named::pod(share.resources(), Rules::named(&job.rules), Gpus::Named)),
                    Some((share.node.0, job.start)),
                )
            };
            gangs.add(
                job.spec.id,
                job.working_pods(cluster).iter().map(pod).collect(),
                SimDuration::MAX,
                now,
            );
        }
        self.broken = Arc::clone(cluster.all_broken());
        self.watched.add_all(cluster);
        self.admitted.retain(|id, admitted| {
            let job = cluster.pending_job(*id).filter(|_| !admitted.bound.is_empty());
            job.map(|job| admitted.create_pods(job, &mut gangs, cluster, now)).is_some()
        });
        gangs
    }

    /// Creates the pods of jobs that may start, and deletes those of jobs that no longer may.
    fn admit(&mut self, gangs: &mut Gangs, pass: &mut Pass<'_>) {
        let (cluster, now) = (pass.cluster, pass.now);
        for job in self.watched.take(pass) {
            let (id, is_held) = (job.spec.id, gate(job, pass).is_some());
            if is_held || job.rules.is_some() {
                self.watched.keep(job, pass);
            }
            match (self.admitted.get(&id).map(|admitted| admitted.starts), is_held) {
                (None, false) => self.admitted.entry(id).or_default().create_pods(job, gangs, cluster, now),
                (Some(false), true) => {
                    self.admitted.remove(&id);
                    gangs.remove(id, now);
                }
                _ => {}
            }
        }
        debug_assert!(
            cluster
                .pending()
                .take(CHECKED_MAX)
                .all(|job| self.admitted.contains_key(&job.spec.id) || gate(job, pass).is_some()),
            "an eligible job isn't watched"
        );
    }

    /// Gives pods that have just been bound the lowest free GPUs of a model that they accept.
    fn choose_gpus(&mut self, cluster: &Cluster) {
        if self.admitted.values().all(|job| job.fresh.is_empty()) {
            return;
        }
        let mut free: Vec<GpuSet> = cluster.nodes().iter().map(|node| node.free_gpus).collect();
        let mut take = |share: &mut NodeShare, count: u32, models: &[Arc<str>]| {
            let Some(free) = free.get_mut(share.node.index()) else { return };
            let accepted = free.intersection(cluster.fleet().gpus_of_models(share.node, models));
            share.gpus = share.gpus.union(accepted.lowest(count).unwrap_or_default());
            *free = free.minus(share.gpus);
        };
        self.admitted
            .values_mut()
            .flat_map(|job| &mut job.bound)
            .for_each(|pod| take(&mut pod.share, 0, &[]));
        for (id, job) in self.admitted.iter_mut().filter(|(_, job)| !job.fresh.is_empty()) {
            let models = cluster.pending_job(*id).map_or(&[][..], |job| &job.named().gpu_models);
            let first = job.bound.len() - job.fresh.len();
            for (pod, count) in job.bound.iter_mut().skip(first).zip(job.fresh.drain(..)) {
                take(&mut pod.share, count, models);
            }
        }
    }

    fn start_complete(&mut self, pass: &mut Pass<'_>) {
        for (id, admitted) in self.admitted.iter_mut().filter(|(_, job)| job.bound.len() == job.sizes.len()) {
            let Some(job) = pass.cluster.pending_job(*id) else { continue };
            admitted.starts = gate(job, pass).is_none();
            if admitted.starts {
                pass.start(job, pods::placement(&admitted.bound), false);
            }
        }
    }

    /// Gives pending reasons by priority and then arrival, since the scheduler's own order changes with each
    /// failed attempt.
    fn explain(&self, gangs: &Gangs, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let jobs: Vec<&Pending> = cluster.pending().collect();
        let priorities: Vec<i32> = jobs.iter().map(|job| pods::priority(&job.spec, cluster)).collect();
        let mut messages: Vec<(Resources, u32, Option<Arc<str>>)> = Vec::new();
        let mut order: Vec<usize> = (0..jobs.len()).collect();
        order.shared_sort_by_key(|place| std::cmp::Reverse(priorities[*place]));
        for place in order {
            let job = jobs[place];
            let Some(admitted) = self.admitted.get(&job.spec.id) else {
                let outcome = gate(job, pass).unwrap_or(PassOutcome::NoRoom);
                pass.note(job, outcome);
                continue;
            };
            let Some(&size) = admitted.sizes.first().filter(|_| !admitted.starts) else { continue };
            let known = messages.iter().find(|(other, nodes, _)| (*other, *nodes) == (size, job.machines.id));
            let message = known.map(|(.., message)| message.clone()).unwrap_or_else(|| {
                let message = gangs.scheduler().why_not(&pods::spec(job, size, cluster)).map(Arc::from);
                messages.push((size, job.machines.id, message.clone()));
                message
            });
            let message = if gangs.is_suspended(job.spec.id) { Some(SUSPENDED.into()) } else { message };
            let (bound, held) = (admitted.bound.len() as u32, pods::placement(&admitted.bound).total());
            pass.note_reason(
                job,
                Reason::PodsPending { pods: admitted.sizes.len() as u32, bound, held, message },
            );
        }
    }
}

impl Admitted {
    /// Creates a job's pods. Bound pods stay bound, unless their node is out of service or their GPUs are
    /// broken.
    fn create_pods(&mut self, job: &Pending, gangs: &mut Gangs, cluster: &Cluster, now: SimTime) {
        let mut before = std::mem::take(&mut self.bound);
        before.retain(|pod| pod.is_usable(cluster));
        (self.attempt, self.sizes) = (job.attempt, pods::sizes(job));
        let mut pods = Vec::new();
        for equal in self.sizes.chunk_by(|one, next| one == next) {
            let spec = pods::spec(job, equal[0], cluster);
            let mut kept = before.iter().filter(|pod| pod.share.resources() == equal[0]);
            for pod in equal.iter().map(|_| kept.next()) {
                self.bound.extend(pod);
                pods.push((Arc::clone(&spec), pod.map(|pod| (pod.share.node.0, pod.since))));
            }
        }
        gangs.add(job.spec.id, pods, job.spec.limit, now);
    }
}

/// The reason, other than a lack of free resources, that the job can't be scheduled.
pub(super) fn gate(job: &Pending, pass: &mut Pass<'_>) -> Option<PassOutcome> {
    let lacks_licenses = !job.licenses().is_empty() && !pass.licenses().covers(job.licenses());
    pass.ineligibility(job).or(lacks_licenses.then_some(PassOutcome::NoRoom))
}
