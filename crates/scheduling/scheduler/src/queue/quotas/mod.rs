//! Kueue, Volcano and KAI as a discipline. The decisions are those of [`QueueScheduler`].
//!
//! The scheduler sees a job only while the job is waiting for quota or resources and nothing else. A job starts once
//! all its pods are bound, and losing one pod requeues the whole job. Cycles take no simulated time, so a pass repeats
//! them until nothing more is decided.
//!
//! # How a job becomes pods
//!
//! - **Nodes:** One pod for each, in a gang that needs them all. Several pods can land on one node.
//! - **QOS:** The priority: the value of the priority class with that name, the number in a name such as `p100`, or
//!   else the QOS's own priority. KAI doesn't preempt jobs at 100 or above, and never lets them borrow.
//! - **Shards:** A GPU fraction under KAI, and a whole GPU otherwise.
//! - **MIG instances and other devices:** Extended resources of each pod, as under kube-scheduler.
//! - **Partitions, dependencies, licenses and Slurm's limits:** The scheduler doesn't see the job until they let it
//!   start.
//! - **Racks and the switches above them:** The labels `cloud.provider.com/topology-rack` and
//!   `cloud.provider.com/topology-block`, and the two lowest levels of your own Topology. If all of Kueue's flavors
//!   have that Topology, gangs prefer one rack.
//! - **GPU models and features:** A flavor's `nodeLabels` match the nodes whose GPU model or feature they name. A
//!   label that has one value in all flavors and names nothing matches every node.

mod cycle;
mod dump;
mod explain;
mod holdings;
mod jobs;
mod loops;
mod nodes;
mod shared_gpus;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{
    CollectTree, Fleet, GpuSet, JobId, NodeId, SharedSort, SimDuration, SimTime, Stream, stream,
};
use switchyard_queues::{Admission, Decision, Job, Kind, PodKey, QueueError, QueueScheduler, Queues, kueue};

use super::BoundPod;
use super::kubernetes::pods;
use crate::pass::Pass;
use crate::pass::watchlist::Watchlist;
use crate::state::Note;
use crate::{Cluster, Pending, Running, SchedulerState};
use holdings::{Holdings, statuses};
use jobs::{Translator, gate};
use loops::LoopDetector;

/// The delay before the next scheduling cycle when a pass leaves work undone. It is Volcano's and KAI's default period.
const CYCLE_PERIOD: SimDuration = SimDuration::from_secs(1);

/// Validates `queues` by building a scheduler of this `kind` on the nodes of `fleet`, and returns that scheduler, without jobs.
///
/// # Errors
/// If the queues are invalid.
pub fn check_queues(kind: Kind, queues: &Queues, fleet: &Fleet) -> Result<QueueScheduler, QueueError> {
    if let Some(dump) = queues.dump.as_ref().filter(|dump| dump.nodes.len() != fleet.nodes().len()) {
        let (dumped, own) = (dump.nodes.len(), fleet.nodes().len());
        return Err(QueueError::new(format!("the dump has {dumped} nodes, but the cluster has {own}")));
    }
    QueueScheduler::new(kind, queues, nodes::labeled(fleet, queues), SimTime::ZERO)
}

/// Without a grace period, a victim's pods are gone at once, so Kueue needs no timer to free its quota.
fn note_grace(job: &mut Job, cluster: &Cluster) {
    job.kueue.holds_quota_while_terminating |= dump::grace(cluster, job.id).is_zero();
}

/// The discipline that runs Kueue, Volcano or KAI, with the data needed to rebuild that scheduler.
#[derive(Clone, Debug)]
pub(crate) struct Quotas {
    kind: Kind,
    /// The scheduler's state, or why the queues are invalid. `None` until the first pass.
    state: Option<Result<State, QueueError>>,
    /// The queues and broken GPUs that `state` was built for.
    queues: Arc<Queues>,
    broken: Arc<BTreeMap<NodeId, GpuSet>>,
    /// What to restore when the next pass rebuilds the scheduler.
    restored: Holdings,
}

#[derive(Clone, Debug)]
struct State {
    scheduler: QueueScheduler,
    translator: Translator,
    draws: Stream,
    /// The bound pods of jobs that haven't started, in the order in which they were bound.
    bound: BTreeMap<JobId, Vec<BoundPod>>,
    /// The nodes of the bound pods that no queue manages. Such pods come only from a cluster dump.
    lone_pods: BTreeMap<JobId, NodeId>,
    /// The jobs that the last pass decided to start.
    starting: BTreeSet<JobId>,
    /// Running jobs that were evicted, and whose pods are terminating.
    evicted: BTreeSet<JobId>,
    /// Pending jobs that every pass has to check, because a hold or limit may make them ineligible.
    watched: Watchlist,
    /// Whether jobs, pods or nodes have changed since the last scheduling cycle.
    has_news: bool,
    next_cycle: Option<SimTime>,
    loops: LoopDetector,
    decisions: Vec<Decision>,
}

impl Quotas {
    pub(crate) fn new(kind: Kind) -> Self {
        let (queues, broken, restored) = Default::default();
        Quotas { kind, state: None, queues, broken, restored }
    }

    fn state(&self) -> Option<&State> {
        self.state.as_ref()?.as_ref().ok()
    }

    pub(crate) fn scheduler(&self) -> Option<&QueueScheduler> {
        self.state().map(|state| &state.scheduler)
    }

    pub(crate) fn decisions(&self) -> &[Decision] {
        self.state().map_or(&[], |state| &state.decisions)
    }

    pub(crate) fn eviction_loop(&self) -> Option<&[JobId]> {
        self.state()?.loops.found()
    }

    pub(crate) fn wake_at(&self) -> Option<SimTime> {
        self.state()?.next_cycle
    }

    pub(crate) fn bound_pods(&self) -> impl Iterator<Item = (JobId, &[BoundPod])> {
        let own = self.state().into_iter();
        let own = own.flat_map(|state| state.bound.iter().filter(|(job, _)| !state.starting.contains(job)));
        own.chain(&self.restored.pods).map(|(job, pods)| (*job, &pods[..]))
    }

    pub(crate) fn admissions(&self) -> impl Iterator<Item = (JobId, &Admission)> {
        let jobs = self.scheduler().into_iter().flat_map(QueueScheduler::served_jobs);
        let own = jobs.filter_map(|job| Some((job.id, job.admission.as_ref()?)));
        own.chain(self.restored.admissions.iter().map(|(job, admission)| (*job, admission)))
    }

    pub(crate) fn notes(&self) -> Vec<(JobId, Note)> {
        let Some(scheduler) = self.scheduler() else { return Vec::new() };
        let shared_gpus = shared_gpus::bindings(scheduler).map(|(job, gpus)| (job, Note::SharedGpus(gpus)));
        let statuses = statuses(scheduler).into_iter().map(|(job, status)| (job, Note::KueueStatus(status)));
        shared_gpus.chain(statuses).collect()
    }

    pub(crate) fn restore(&mut self, state: &SchedulerState) {
        for (job, note) in state.notes() {
            match (note, self.kind) {
                (Note::SharedGpus(gpus), Kind::Kai) => self.restored.shared_gpus.push((job, gpus.clone())),
                (Note::KueueStatus(status), Kind::Kueue) => self.restored.statuses.push((job, *status)),
                _ => {}
            }
        }
    }

    pub(crate) fn restore_pods(&mut self, job: JobId, pods: &[BoundPod]) {
        self.dismantle();
        self.restored.pods.insert(job, pods.to_vec());
    }

    pub(crate) fn restore_admission(&mut self, job: JobId, admission: Admission) {
        if self.kind == Kind::Kueue {
            self.dismantle();
            self.restored.admissions.insert(job, admission);
        }
    }

    /// Discards the scheduler but saves what its jobs hold, from which the next pass builds a new one.
    fn dismantle(&mut self) {
        if let Some(Ok(state)) = self.state.take() {
            let admitted = state.scheduler.jobs().filter_map(|job| Some((job.id, job.admission.clone()?)));
            self.restored = Holdings {
                admissions: admitted.collect_tree(),
                pods: state.bound,
                shared_gpus: shared_gpus::bindings(&state.scheduler).collect(),
                statuses: statuses(&state.scheduler),
            };
        }
    }

    pub(crate) fn run(&mut self, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let is_same = !pass.changes.anew
            && (Arc::ptr_eq(&self.queues, cluster.queues()) || self.queues == *cluster.queues())
            && self.broken == *cluster.all_broken();
        let is_current = match &mut self.state {
            Some(Ok(state)) => is_same && state.apply_changes(pass),
            Some(Err(_)) => is_same,
            None => false,
        };
        if !is_current {
            if matches!(self.state, Some(Ok(_))) {
                self.dismantle();
                // An attempt's quota and pods end with it, so the job's next attempt must be admitted again.
                for job in &pass.changes.ended {
                    self.restored.admissions.remove(job);
                    self.restored.pods.remove(job);
                }
            }
            self.state = Some(State::build(self.kind, std::mem::take(&mut self.restored), pass));
        }
        (self.queues, self.broken) = (Arc::clone(cluster.queues()), Arc::clone(cluster.all_broken()));
        match &mut self.state {
            Some(Ok(state)) => state.run(pass),
            Some(Err(error)) if pass.explains => explain::invalid_queues(error, pass),
            _ => {}
        }
    }
}

impl State {
    /// Builds a freshly restarted scheduler. It gets what `held` has, but no retry queues.
    fn build(kind: Kind, mut held: Holdings, pass: &mut Pass<'_>) -> Result<State, QueueError> {
        let (cluster, now) = (pass.cluster, pass.now);
        let mut nodes = nodes::labeled(cluster.fleet(), cluster.queues());
        (0..).map(NodeId).zip(&mut nodes).for_each(|(id, node)| nodes::update(node, id, cluster));
        // A simulation of a cluster dump always uses seed 0, so that it matches the forecast for that dump.
        let seed = if dump::of(cluster).is_some() { 0 } else { cluster.seed() };
        let mut state = State {
            scheduler: QueueScheduler::new(kind, cluster.queues(), nodes, now)?,
            translator: Translator::new(kind, cluster.queues()),
            draws: stream(seed, "queue scheduler"),
            bound: BTreeMap::new(),
            lone_pods: BTreeMap::new(),
            starting: BTreeSet::new(),
            evicted: BTreeSet::new(),
            watched: Watchlist::default(),
            has_news: true,
            next_cycle: None,
            loops: LoopDetector::default(),
            decisions: Vec::new(),
        };
        if dump::of(cluster).is_some() {
            let lone = cluster.running().filter(|job| dump::lone_pod(cluster, job.spec.id).is_some());
            state.lone_pods =
                lone.filter_map(|job| Some((job.spec.id, job.placement.nodes().next()?))).collect_tree();
            cluster.fleet().nodes().iter().for_each(|node| state.update_other_pods(node.id, cluster, now));
        }
        state.watched.add_all(cluster);
        state.add_running(&mut held, cluster, now)?;
        let is_first_pass = dump::of(cluster).is_some_and(|dump| now <= dump.at + CYCLE_PERIOD);
        for pending in cluster.pending().filter(|job| dump::lone_pod(cluster, job.spec.id).is_none()) {
            let id = pending.spec.id;
            let (admission, pods) = (held.admissions.remove(&id), held.pods.remove(&id));
            let status = held.status(id);
            let dumped = (is_first_pass && pending.attempt == 1).then(|| dump::as_dumped(kind, cluster, id));
            match dumped.flatten() {
                None if admission.is_none() && pods.is_none() && status.is_none() => {}
                _ if gate(pending, pass).is_some() => {}
                Some(job) => state.add_as_dumped(job, pass),
                None => state.add(pending, admission, status, pods.unwrap_or_default(), pass),
            }
        }
        Ok(state)
    }

    fn add_running(
        &mut self,
        held: &mut Holdings,
        cluster: &Cluster,
        now: SimTime,
    ) -> Result<(), QueueError> {
        let mut all: Vec<_> =
            cluster.running().filter(|job| !self.lone_pods.contains_key(&job.spec.id)).collect();
        all.shared_sort_by_key(|running| !dump::is_first_run(running, cluster));
        let translate = |running: &&Running| {
            let id = running.spec.id;
            let dumped = dump::is_first_run(running, cluster)
                .then(|| dump::as_dumped(self.scheduler.kind(), cluster, id));
            dumped.flatten().unwrap_or_else(|| {
                let mut job = self.translator.running(running, cluster);
                job.admission = held.admissions.remove(&id).map(|admission| jobs::fitted(admission, &job));
                job
            })
        };
        let mut translated: Vec<Job> = all.iter().map(translate).collect();
        shared_gpus::assign(&mut translated, &held.shared_gpus, &self.scheduler, cluster.fleet());
        for (running, mut job) in all.into_iter().zip(translated) {
            let id = running.spec.id;
            if let Some(status) = held.status(id) {
                job.kueue.set_status(status);
            }
            note_grace(&mut job, cluster);
            if running.is_preempted {
                job.pods.iter_mut().for_each(|pod| pod.is_terminating = pod.bound.is_some());
                self.evicted.insert(id);
            }
            if !self.scheduler.has_queue(&job.queue) {
                self.adopt(&mut job);
            }
            self.scheduler.add_job(job, now)?;
            if !self.evicted.contains(&id) {
                self.replace_terminating_pods(id, now);
            }
        }
        Ok(())
    }

    /// A running job whose queue is gone still occupies its nodes, so it is counted toward the last queue.
    fn adopt(&self, job: &mut Job) {
        let mut queues = self.scheduler.status().into_iter();
        if let Some(queue) = queues.rfind(|queue| queue.is_leaf && self.scheduler.has_queue(&queue.name)) {
            (job.queue, job.admission) = (queue.name, None);
        }
    }

    /// Tells the scheduler what has happened since the last pass. Returns `false` if it has to be rebuilt instead.
    fn apply_changes(&mut self, pass: &Pass<'_>) -> bool {
        let (cluster, changes, now) = (pass.cluster, pass.changes, pass.now);
        let mut is_expected = true;
        for job in &changes.started {
            is_expected &= self.starting.remove(job);
            self.bound.remove(job);
        }
        for &id in changes.ended.iter().chain(&changes.withdrawn) {
            let has_run = self.starting.remove(&id) || self.is_complete(id);
            let pending = cluster.pending_job(id);
            if let (true, Some(job)) = (self.evicted.remove(&id), pending) {
                // The pods of a job that was running when the scheduler was built are only inferred from its placement.
                if self.scheduler.job(id).is_some_and(|known| self.translator.has_same_pods(known, job, pass))
                {
                    self.recreate_pods(id, now);
                } else {
                    self.remove(id, pass);
                }
            } else if has_run || pending.is_none() {
                self.remove(id, pass);
                self.loops.reset();
            }
        }
        for key in &changes.arrived {
            // Only a new job resets loop detection, because a requeued victim may be part of an eviction loop.
            if cluster.pending_job(key.job).is_some_and(|job| job.attempt == 1) {
                self.loops.reset();
            }
        }
        if changes.nodes {
            self.follow_nodes(pass);
        }
        is_expected
            && self.evicted.iter().all(|&id| cluster.running_job(id).is_some_and(|job| job.is_preempted))
    }

    fn follow_nodes(&mut self, pass: &Pass<'_>) {
        let (cluster, now) = (pass.cluster, pass.now);
        for id in cluster.fleet().nodes().iter().map(|node| node.id) {
            let known = self.scheduler.node(id.0);
            if let Some(mut node) =
                known.filter(|node| node.unschedulable == cluster.is_available(id)).cloned()
            {
                nodes::update(&mut node, id, cluster);
                self.scheduler.set_node(id.0, node, now);
            }
        }
        let is_lost = |node: u32| !cluster.is_available(NodeId(node));
        for pending in cluster.pending() {
            let id = pending.spec.id;
            let Some(job) = self.scheduler.job(id) else { continue };
            if job.nodes().any(is_lost) {
                let (admission, pods) = (job.admission.clone(), self.bound.remove(&id));
                self.add(pending, admission, None, pods.unwrap_or_default(), pass);
            }
        }
        self.has_news = true;
        self.loops.reset();
    }

    fn run(&mut self, pass: &mut Pass<'_>) {
        self.scheduler.set_explains(pass.explains);
        self.decisions.clear();
        self.starting.clear();
        self.check_watched(pass);
        // At the timestamp of a cluster dump, schedule nothing, so that the user first sees the cluster as it was recorded.
        if dump::of(pass.cluster).is_none_or(|dump| pass.now > dump.at) {
            self.bind_lone_pods(pass);
            if self.has_news || self.next_cycle.is_some_and(|at| at <= pass.now) {
                self.run_cycles(pass);
            }
            self.start_complete(pass);
        }
        if pass.explains {
            self.explain(pass);
        }
    }

    /// Adds the watched jobs that have become eligible to the scheduler, and removes those that have become ineligible.
    fn check_watched(&mut self, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let mut jobs = self.watched.take(pass);
        jobs.retain(|job| dump::lone_pod(cluster, job.spec.id).is_none());
        for job in jobs {
            let id = job.spec.id;
            let is_held = gate(job, pass).is_some() || !self.scheduler.has_queue(&job.spec.account);
            match self.scheduler.job(id) {
                Some(_) if is_held => self.remove(id, pass),
                None if !is_held => self.add(job, None, None, Vec::new(), pass),
                Some(known) if !self.bound.contains_key(&id) && jobs::has_other_nodes(known, job, pass) => {
                    self.add(job, known.admission.clone(), None, Vec::new(), pass);
                }
                _ => {}
            }
            if is_held || job.rules.is_some() {
                self.watched.keep(job, pass);
            }
        }
    }

    /// Adds or replaces a pending job in the scheduler. The job keeps its admission and bound pods if their nodes are
    /// still usable. `status` is the one that it had in an earlier scheduler.
    fn add(
        &mut self,
        pending: &Pending,
        admission: Option<Admission>,
        status: Option<kueue::Status>,
        held: Vec<BoundPod>,
        pass: &Pass<'_>,
    ) {
        let (cluster, id) = (pass.cluster, pending.spec.id);
        let mut job = self.translator.pending(pending, pass);
        if let Some(known) = self.scheduler.job(id) {
            job.kueue = known.kueue.clone();
        } else if let Some(status) = status {
            job.kueue.set_status(status);
        }
        note_grace(&mut job, cluster);
        let is_usable = |admission: &Admission| {
            (job.min_pods..=job.pods.len() as u32).contains(&admission.pods)
                && admission.nodes.iter().all(|&node| cluster.is_available(NodeId(node)))
        };
        job.admission = admission.filter(is_usable);
        // Volcano and KAI bind a gang all at once, and Kueue lets only an admitted job have pods.
        let kept =
            if job.admission.is_some() { jobs::rebind(&mut job, pending, held, cluster) } else { Vec::new() };
        if self.scheduler.add_job(job, pass.now).is_ok() && !kept.is_empty() {
            self.bound.insert(id, kept);
        }
        self.has_news = true;
    }

    fn remove(&mut self, job: JobId, pass: &Pass<'_>) {
        self.has_news |= self.scheduler.job(job).is_some();
        self.scheduler.remove_job(job, pass.now);
        self.bound.remove(&job);
        if let Some(node) = self.lone_pods.remove(&job) {
            self.update_other_pods(node, pass.cluster, pass.now);
            self.has_news = true;
        }
    }

    /// Whether a job has all the pods that it needs to run.
    fn is_complete(&self, job: JobId) -> bool {
        self.lone_pods.contains_key(&job) || self.scheduler.job(job).is_some_and(Job::has_enough_pods)
    }

    /// Replaces the pods of an evicted job with new pending pods, as the job's controller would.
    fn recreate_pods(&mut self, job: JobId, now: SimTime) {
        let count = self.scheduler.job(job).map_or(0, |job| job.pods.len() as u32);
        (0..count).for_each(|index| self.scheduler.replace_pod(PodKey { job, index }, now));
        self.bound.remove(&job);
        self.has_news = true;
    }

    /// Starts the jobs whose pods are all bound, in the order in which they got their last one.
    fn start_complete(&mut self, pass: &mut Pass<'_>) {
        let mut complete: Vec<JobId> =
            self.bound.keys().copied().filter(|id| self.is_complete(*id)).collect();
        complete
            .shared_sort_by_cached_key(|id| self.decisions.iter().rposition(|decision| decision.job == *id));
        for id in complete {
            let (Some(job), Some(bound)) = (pass.cluster.pending_job(id), self.bound.get(&id)) else {
                continue;
            };
            let placement = pods::placement(bound);
            if gate(job, pass).is_none() && jobs::has_named_room(job, &placement, pass) {
                self.starting.insert(id);
                pass.start(job, placement, false);
            } else {
                // A job that started earlier took a license, named resource or remaining limit that this job needs.
                self.remove(id, pass);
                self.watched.add(id);
                if !pass.starts.is_empty() {
                    self.next_cycle = self.next_cycle.into_iter().chain([pass.now + CYCLE_PERIOD]).min();
                }
            }
        }
    }
}
