//! The public interface of the three schedulers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Node, PodSpec};
use switchyard_model::{CollectTree, JobId, SharedSort, SimTime};

use crate::cluster::{Cluster, JobEntry};
use crate::decision::Log;
use crate::engine::{Built, Engine, Event, Setup};
use crate::tree::QueueId;
use crate::{
    Action, Decision, Draws, Job, JobState, JobStatus, Kind, Limit, Pod, PodKey, QueueError, QueueStatus,
    Queues, SearchBudget, Step, StepKind, Usage, translation,
};

/// Kueue, Volcano or KAI at work on a cluster.
///
/// Tell it what has changed, and then call [`cycle`](Self::cycle), and again at [`wake_at`](Self::wake_at). Evicted pods
/// keep their resources until the caller [replaces](Self::replace_pod) or [ends](Self::end_pod) them.
#[derive(Clone, Debug)]
pub struct QueueScheduler {
    kind: Kind,
    pub(crate) cluster: Cluster,
    pub(crate) engine: Box<dyn Engine>,
    pub(crate) default_queue: Option<QueueId>,
    dropped_limits: Arc<[Limit]>,
    unmodeled: Arc<[String]>,
    explains: bool,
    budget: SearchBudget,
    /// The IDs of the [served jobs](Self::served_jobs).
    served: BTreeSet<JobId>,
}

impl QueueScheduler {
    /// A scheduler without jobs. Objects that were written for another scheduler are read as teams.
    ///
    /// # Errors
    /// If an object is invalid, or refers to one that doesn't exist.
    pub fn new(kind: Kind, queues: &Queues, nodes: Vec<Node>, now: SimTime) -> Result<Self, QueueError> {
        let capacity = nodes.iter().map(|node| Usage::from(node.allocatable)).sum();
        let mut setup =
            Setup { objects: &queues.objects, teams: &queues.teams, reclaim: queues.reclaim, capacity };
        let translated;
        let (mut dropped_limits, mut left_out) = (Vec::new(), Vec::new());
        if let Some(original) = queues.scheduler().filter(|original| original.project() != kind.project()) {
            let original = QueueScheduler::new(original, queues, nodes.clone(), now)?;
            translated = original.as_teams();
            dropped_limits = original.limits_beyond_teams();
            left_out = translation::describe(&dropped_limits, kind);
            left_out.extend_from_slice(original.unmodeled());
            setup = Setup { objects: &[], teams: &translated.teams, reclaim: translated.reclaim, capacity };
        }
        let Built { engine, tree, default_queue, unmodeled } = kind.build(&setup)?;
        let cluster = Cluster::new(Arc::new(tree));
        left_out.extend(unmodeled);
        let mut scheduler = QueueScheduler {
            kind,
            cluster,
            engine,
            default_queue,
            dropped_limits: dropped_limits.into(),
            unmodeled: left_out.into(),
            explains: false,
            budget: SearchBudget::default(),
            served: BTreeSet::new(),
        };
        for (index, node) in (0..).zip(nodes) {
            scheduler.set_node(index, node, now);
        }
        Ok(scheduler)
    }

    /// Changes the queues while keeping the nodes, the jobs and their admissions.
    ///
    /// # Errors
    /// If the queues are invalid, or a job's queue isn't among them. Nothing changes then.
    pub fn set_queues(&mut self, queues: &Queues, now: SimTime) -> Result<(), QueueError> {
        let nodes = self.cluster.nodes.iter().map(|state| Node::clone(&state.node)).collect();
        let mut changed = QueueScheduler::new(self.kind, queues, nodes, now)?;
        changed.explains = self.explains;
        for (index, state) in (0..).zip(&self.cluster.nodes) {
            changed.set_other_pods(index, state.other_pods.clone(), now);
        }
        for job in self.jobs() {
            changed.add_job(job.clone(), now)?;
        }
        changed.engine.inherit(&*self.engine, now);
        *self = changed;
        Ok(())
    }

    /// Whether decisions come with their steps, which takes longer.
    pub const fn set_explains(&mut self, explains: bool) {
        self.explains = explains;
    }

    /// Which scheduler it is.
    pub const fn kind(&self) -> Kind {
        self.kind
    }

    /// The limits that aren't enforced, because the queues were written for another scheduler.
    pub fn dropped_limits(&self) -> &[Limit] {
        &self.dropped_limits
    }

    /// Settings that could change decisions but aren't modeled, including the [dropped limits](Self::dropped_limits).
    pub fn unmodeled(&self) -> &[String] {
        &self.unmodeled
    }

    /// Replaces a node, or adds it if the index is the next free one.
    pub fn set_node(&mut self, index: u32, node: Node, now: SimTime) {
        self.cluster.set_node(index, Arc::new(node));
        self.engine.observe(Event::NodeChanged(index), &mut self.cluster, now);
    }

    /// Replaces the pods on a node that no queue manages. They take room, but no quota.
    pub fn set_other_pods(&mut self, index: u32, pods: Vec<Arc<PodSpec>>, now: SimTime) {
        if self.node(index).is_some() {
            self.cluster.set_other_pods(index, pods);
            self.engine.observe(Event::NodeChanged(index), &mut self.cluster, now);
        }
    }

    /// The first node in service that accepts a pod outside all queues and has room for it.
    pub fn first_fit(&self, pod: &PodSpec) -> Option<u32> {
        let mut needed = vec![(pod.requests, pod.extended.clone()); self.cluster.nodes.len()];
        let mut add = |node: usize, other: &PodSpec| {
            let (requests, extended) = &mut needed[node];
            *requests = requests.plus(other.requests);
            extended.add_all(&other.extended);
        };
        for (node, state) in self.cluster.nodes.iter().enumerate() {
            state.other_pods.iter().for_each(|other| add(node, other));
        }
        for own in self.jobs().flat_map(|job| &job.pods) {
            if let Some(binding) = &own.bound {
                add(binding.node as usize, &own.spec);
            }
        }

        let nodes = (0..).zip(self.cluster.nodes.iter().map(|state| &state.node));
        let mut fitting = nodes.zip(needed).filter(|((index, node), (requests, extended))| {
            !node.unschedulable
                && node.allocatable.covers(requests)
                && pod.accepts(*index, node)
                && pod.extended.iter().all(|(name, _)| extended.get(name) <= node.extended.get(name))
        });
        fitting.next().map(|((index, _), _)| index)
    }

    /// The node with this index.
    pub fn node(&self, index: u32) -> Option<&Node> {
        self.cluster.nodes.get(index as usize).map(|state| &*state.node)
    }

    /// Whether a job with this queue name can be added.
    pub fn has_queue(&self, name: &str) -> bool {
        self.default_queue.is_some() || self.cluster.tree.find(name).is_some()
    }

    /// Adds a job, or replaces the one with the same ID. It may already have an admission and bound pods.
    ///
    /// # Errors
    /// If its queue doesn't exist, or a pod is bound to a node that doesn't.
    pub fn add_job(&mut self, job: Job, now: SimTime) -> Result<(), QueueError> {
        let error = |problem: String| QueueError::new(format!("Can't add {}: {problem}.", job.name));
        let queue = self.default_queue.or_else(|| self.cluster.tree.find(&job.queue));
        let queue = queue.ok_or_else(|| error(format!("there is no queue named \"{}\"", job.queue)))?;
        if let Some(node) = job.nodes().find(|&node| self.node(node).is_none()) {
            return Err(error(format!("there is no node {node}")));
        }
        let id = job.id;
        self.remove_job(id, now);
        self.served.extend(has_status(&job).then_some(id));
        self.cluster.add_job(job, queue);
        self.engine.observe(Event::JobAdded(id), &mut self.cluster, now);
        Ok(())
    }

    /// Removes a job that has finished or was deleted, with all its pods.
    pub fn remove_job(&mut self, id: JobId, now: SimTime) {
        if let Some(entry) = self.cluster.remove_job(id) {
            self.served.remove(&id);
            self.engine.observe(Event::JobRemoved(&entry), &mut self.cluster, now);
        }
    }

    /// The job with this ID, as it is now.
    pub fn job(&self, id: JobId) -> Option<&Job> {
        self.cluster.jobs.get(&id).map(|entry| &entry.job)
    }

    /// All jobs, by ID.
    pub fn jobs(&self) -> impl Iterator<Item = &Job> {
        self.cluster.jobs.values().map(|entry| &entry.job)
    }

    /// The jobs that may have an admission, bound pods or a status in Kueue, by ID. This saves a look at every pending job.
    pub fn served_jobs(&self) -> impl Iterator<Item = &Job> {
        debug_assert!(self.jobs().all(|job| !has_status(job) || self.served.contains(&job.id)));
        self.served.iter().filter_map(|&id| self.job(id))
    }

    /// A bound pod starts terminating.
    pub fn terminate_pod(&mut self, pod: PodKey, now: SimTime) {
        self.change_pod(pod, now, |pod| pod.is_terminating = pod.bound.is_some());
    }

    /// A pod is gone, and its controller has created a pending one in its place.
    pub fn replace_pod(&mut self, pod: PodKey, now: SimTime) {
        self.change_pod(pod, now, |pod| *pod = Pod::new(pod.spec.clone()));
    }

    /// A pod has succeeded or was deleted, and isn't replaced.
    pub fn end_pod(&mut self, pod: PodKey, now: SimTime) {
        self.change_pod(pod, now, |pod| *pod = Pod { has_ended: true, ..Pod::new(pod.spec.clone()) });
    }

    fn change_pod(&mut self, pod: PodKey, now: SimTime, change: impl FnOnce(&mut Pod)) {
        if self.cluster.update_pod(pod, change).is_some() {
            self.engine.observe(Event::PodChanged(pod), &mut self.cluster, now);
        }
    }

    /// Runs one scheduling cycle. Its decisions have already taken effect in this scheduler.
    pub fn cycle(&mut self, now: SimTime, draws: &mut dyn Draws) -> Vec<Decision> {
        let mut log = Log { explains: self.explains, budget: self.budget, ..Log::default() };
        self.engine.cycle(&mut self.cluster, now, draws, &mut log);
        self.budget = log.budget;
        let served = log.decisions.iter().filter(|decision| decision.action != Action::Enqueue);
        self.served.extend(served.map(|decision| decision.job));
        log.decisions
    }

    /// What [`cycle`](Self::cycle) would decide if it took no shortcuts. Tests check that the two agree.
    #[doc(hidden)]
    pub fn exhaustive_decisions(&self, now: SimTime, draws: &mut dyn Draws) -> Vec<Decision> {
        let mut log = Log { explains_failures: true, is_exhaustive: true, ..Log::of_pending() };
        self.engine.clone().cycle(&mut self.cluster.clone(), now, draws, &mut log);
        log.decisions
    }

    /// Limits KAI's search for victims from now on.
    pub const fn set_search_budget(&mut self, budget: SearchBudget) {
        self.budget = budget;
    }

    /// What is left of the budget for KAI's search for victims.
    pub const fn search_budget(&self) -> SearchBudget {
        self.budget
    }

    /// When another cycle could decide something even if nothing else happens. This is `now` if there is more to do at once.
    pub fn wake_at(&self, now: SimTime) -> Option<SimTime> {
        self.engine.wake_at(&self.cluster, now)
    }

    /// Why each job with pending pods is waiting, from a cycle on a copy of this scheduler.
    pub fn explain_pending(&self, now: SimTime, draws: &mut dyn Draws) -> BTreeMap<JobId, Vec<Step>> {
        self.explain(Log { explains_failures: true, ..Log::of_pending() }, now, draws)
    }

    /// The last of each job's steps in [`explain_pending`](Self::explain_pending), which takes less time to find.
    pub fn last_steps(&self, now: SimTime, draws: &mut dyn Draws) -> BTreeMap<JobId, Step> {
        let steps = self.explain(Log::of_pending(), now, draws);
        steps.into_iter().filter_map(|(job, mut steps)| Some((job, steps.pop()?))).collect_tree()
    }

    fn explain(&self, mut log: Log, now: SimTime, draws: &mut dyn Draws) -> BTreeMap<JobId, Vec<Step>> {
        log.budget = self.budget;
        self.engine.clone().explain_pending(&mut self.cluster.clone(), now, draws, &mut log);
        let mut steps: BTreeMap<JobId, Vec<Step>> = BTreeMap::new();
        let decided = log.decisions.into_iter().filter(|decision| decision.action != Action::Enqueue);
        for (job, more) in decided.map(|decision| (decision.job, decision.steps)).chain(log.steps) {
            steps.entry(job).or_default().extend(more);
        }
        for (job, reason) in self.jobs().filter_map(|job| Some((job, job.stalled.as_ref()?))) {
            let predicate = "holds resources without running.";
            steps.insert(job.id, vec![Step::about(StepKind::Wait, job, predicate, reason.to_string())]);
        }
        steps
    }

    /// Every queue with its jobs. Parents are referred to by their index in this list.
    pub fn status(&self) -> Vec<QueueStatus> {
        let tree = &self.cluster.tree;
        let quotas = self.engine.quotas(&self.cluster).into_iter().enumerate();
        let mut queues: Vec<QueueStatus> = quotas
            .map(|(id, quota)| QueueStatus {
                name: Arc::clone(&tree[id].name),
                parent: tree[id].parent,
                is_leaf: tree[id].children.is_empty(),
                quota: quota.quota,
                limit: quota.limit,
                used: quota.used,
                reclaims: quota.reclaims,
                jobs: Vec::new(),
            })
            .collect();
        let mut entries: Vec<&JobEntry> = self.cluster.jobs.values().collect();
        entries.shared_sort_by_cached_key(|JobEntry { job, .. }| {
            match job.admission.as_ref().map(|admission| admission.since).or_else(|| job.bound_since()) {
                Some(since) => (since, 0, job.age()),
                None => (SimTime::MAX, -i64::from(job.priority), job.age()),
            }
        });
        for entry in entries {
            queues[entry.queue].jobs.push(job_status(&entry.job));
        }
        queues
    }
}

fn has_status(job: &Job) -> bool {
    job.admission.is_some() || job.bindings().next().is_some() || job.kueue.status().is_some()
}

fn job_status(job: &Job) -> JobStatus {
    let needed = job.admission.as_ref().map_or(job.min_pods, |admission| admission.pods) as usize;
    let started = job.pods.iter().filter(|pod| pod.is_running() || pod.has_ended).count();
    let state = if started >= needed {
        JobState::Running
    } else if job.pods.iter().any(|pod| pod.is_terminating) {
        JobState::Terminating
    } else if job.admission.is_some() || started > 0 {
        JobState::Admitted
    } else {
        JobState::Pending
    };
    let counts = |pod: &&Pod| if state == JobState::Running { pod.bound.is_some() } else { !pod.has_ended };
    let gpus = |pod: &Pod| match &pod.bound {
        Some(binding) => pod.cost(binding).gpus(),
        None => pod.spec.requests.gpus as f64 + job.kai.requested_fraction(),
    };
    let gpus = job.pods.iter().filter(counts).map(gpus).sum();
    JobStatus { id: job.id, name: Arc::clone(&job.name), priority: job.priority, gpus, state }
}
