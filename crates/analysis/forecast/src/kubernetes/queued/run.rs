//! One run of a dump under Kueue, Volcano or KAI, on the [pod runtime](switchyard_pods).

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{CollectTree, Job, JobId, Oracle, SharedSort, SimDuration, SimTime, Stream, stream};
use switchyard_pods::{Event, EvictionLoops, Lifecycle, Simulation};
use switchyard_queues::{Action, Cause, Kind, PodKey, QueueScheduler, SearchBudget};
use switchyard_site::kubernetes::QueuedJob;

use super::super::Pods;
use super::super::play::{grace, nodes, removal};
use super::QueuedCluster;
use super::report::Eviction;
use crate::change::Case;
use crate::play::Played;
use crate::runtimes::UNLIMITED;
use crate::{ForecastError, LiveCluster};

/// A scheduler that has done nothing for this long is waiting for a job to end, or for a timeout.
const SETTLED: SimDuration = SimDuration::from_secs(90);
/// A cycle looks at about this many pending jobs in the time that kube-scheduler needs for one attempt.
const JOBS_PER_ATTEMPT: u64 = 8;
/// How many pods KAI may place tentatively in one run, in its searches for victims.
pub(super) const SEARCH_WORK: u64 = 100_000;

/// What happened to one job in a run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct JobRecord {
    /// How long the job waited after the time of the dump, including after evictions. `None` if it is still pending.
    pub(super) wait: Option<SimDuration>,
    pub(super) preemptions: u32,
    pub(super) lost_gpu_secs: f64,
}

/// The job or pod that a scheduled end event refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum End {
    Job(JobId),
    /// A terminating pod of a job is gone.
    Pod(PodKey),
    /// A pod that no queue manages, by its index in the dump.
    OtherPod(usize),
}

#[derive(Clone)]
struct Tracked {
    /// The index of the job's first pod in the dump.
    first_pod: usize,
    runtime: Option<SimDuration>,
    /// When the job reached its minimum number of bound pods, or `None` while it has fewer.
    started: Option<SimTime>,
    waiting_since: SimTime,
    waited: SimDuration,
    /// The index of the pod without a deadline whose assumed end determines when this job ends.
    guess: Option<usize>,
}

#[derive(Clone)]
pub(super) struct Run<'a> {
    pods: &'a Pods,
    pub(super) scheduler: QueueScheduler,
    pub(super) draws: Stream,
    pub(super) now: SimTime,
    /// When something last changed.
    changed: SimTime,
    needs_cycle: bool,
    /// Whether jobs never end by themselves, so that the run shows what happens right away.
    is_frozen: bool,
    jobs: BTreeMap<JobId, Tracked>,
    /// The pending jobs that must start before the simulation is done.
    awaited: BTreeSet<JobId>,
    target: Option<JobId>,
    lifecycle: Lifecycle<End>,
    /// The node of each running pod that no queue manages.
    other_pods: BTreeMap<usize, u32>,
    /// The running pods that no queue manages, sorted by node.
    other_pods_by_node: BTreeSet<(u32, usize)>,
    /// The pending pods that no queue manages, with their runtimes.
    pending_pods: Vec<(usize, Option<SimDuration>)>,
    /// The evictions since a job last ended.
    evictions: EvictionLoops,
    is_paused: bool,
    guess: Option<usize>,
    pub(super) outcome: Played,
    /// The evictions with their reasoning. Empty unless the scheduler records explanations.
    pub(super) explained_evictions: Vec<Eviction>,
}

impl<'a> Run<'a> {
    /// Sets up a simulation. `drawn` has the jobs with their sampled runtimes. If it is `None`, no job ends by itself.
    pub(super) fn new(
        QueuedCluster { live, pods, state }: QueuedCluster<'a>,
        (case, kind): (&Case, Kind),
        drawn: Option<&[Job]>,
        target: Option<JobId>,
    ) -> Result<Self, ForecastError> {
        let now = live.initial.at;
        let mut queues = state.queues.clone();
        queues.reclaim = case.reclaim;
        let scheduler = pods.state.queue_scheduler(kind, &queues, nodes(live, pods, &case.initial), now);
        let mut run = Run {
            pods,
            scheduler: scheduler
                .map_err(|error| ForecastError(error.to_string().trim_end_matches('.').to_owned()))?,
            draws: stream(0, "queue scheduler"),
            now,
            changed: now,
            needs_cycle: true,
            is_frozen: drawn.is_none(),
            jobs: BTreeMap::new(),
            awaited: BTreeSet::new(),
            target,
            lifecycle: Lifecycle::default(),
            other_pods: BTreeMap::new(),
            other_pods_by_node: BTreeSet::new(),
            pending_pods: Vec::new(),
            evictions: EvictionLoops::default(),
            is_paused: false,
            guess: None,
            outcome: Played::default(),
            explained_evictions: Vec::new(),
        };
        run.scheduler.set_search_budget(SearchBudget::of(SEARCH_WORK));
        let runtime = |job: &Job| (job.spec.id, Oracle::new().runtime(&job.truth));
        let runtimes: BTreeMap<JobId, SimDuration> =
            drawn.unwrap_or_default().iter().filter(|job| job.spec.limit < UNLIMITED).map(runtime).collect();
        run.add_other_pods(live, case, &runtimes);
        let (held, top): (BTreeSet<_>, _) = (case.initial.held.iter().collect_tree(), case.top_jobs());
        let highest = state.jobs.iter().map(|queued| queued.job.priority).max().unwrap_or(0);
        for queued in &state.jobs {
            let mut job = queued.job_at(SimTime::from_secs(live.clock.unix_start), now);
            if top.contains(&job.id) {
                job.priority = highest.saturating_add(1);
            }
            if kind.project() != state.kind.project() {
                job.prepare_for_other_scheduler();
            }
            let id = job.id;
            // Releasing a job doesn't fix what blocks its pods.
            if queued.blocked.is_some()
                && queued.pods.iter().any(|&pod| pods.state.pods[pod].diagnosis.blocker.is_some())
            {
                continue;
            }
            // A job whose queue is missing stays pending. Its reason was recorded when the dump was read.
            if !case.cancelled.contains(&id) && !held.contains(&id) && run.scheduler.add_job(job, now).is_ok()
            {
                run.track(live, queued, runtimes.get(&id).copied());
            }
        }
        run.awaited.retain(|job| target.is_none_or(|target| target == *job));
        Ok(run)
    }

    fn add_other_pods(&mut self, live: &LiveCluster, case: &Case, runtimes: &BTreeMap<JobId, SimDuration>) {
        let mut canceled = Vec::new();
        for (index, (pod, id)) in self.pods.all().enumerate().filter(|(_, (pod, _))| pod.job.is_none()) {
            let runtime = id.and_then(|id| runtimes.get(&id).copied());
            let is_canceled = id.is_some_and(|id| case.cancelled.contains(&id));
            if let Some(node) = pod.node {
                self.bind_other_pod(index, node);
                let since = id.and_then(|id| live.started(id)).unwrap_or(self.now);
                let end = pod
                    .deleted
                    .map_or(runtime.map(|runtime| (since + runtime).max(self.now)), |at| removal(live, at));
                if let Some(end) = end {
                    self.lifecycle.finish_at(End::OtherPod(index), end);
                }
                canceled.extend(is_canceled.then_some(index));
            } else if !is_canceled
                && pod.diagnosis.blocker.is_none()
                && id.is_some_and(|id| !case.initial.held.contains(&id))
            {
                self.pending_pods.push((index, runtime));
                self.awaited.extend(id);
            }
        }
        self.pending_pods
            .shared_sort_by_key(|&(index, _)| Reverse(self.pods.spec(&self.pods.state.pods[index]).priority));
        canceled.into_iter().for_each(|index| self.remove_other_pod(index));
    }

    fn track(&mut self, live: &LiveCluster, queued: &QueuedJob, runtime: Option<SimDuration>) {
        let (id, first_pod, all) = (queued.job.id, queued.pods[0], &self.pods.state.pods);
        let guess = queued.lacks_deadline.then_some(first_pod);
        let (waiting_since, waited) = (self.now, SimDuration::ZERO);
        self.jobs.insert(id, Tracked { first_pod, runtime, started: None, waiting_since, waited, guess });
        for ((key, _), &index) in queued.job.keyed_pods().zip(&queued.pods) {
            if let Some(end) = all[index].deleted.and_then(|deleted| removal(live, deleted)) {
                self.lifecycle.terminate_at(End::Pod(key), end);
            }
        }
        self.outcome.records.insert(id, JobRecord::default());
        if self.has_enough_pods(id) {
            self.start(id, live.started(id).unwrap_or(self.now));
        } else if queued.job.stalled.is_none() {
            self.awaited.insert(id);
        }
    }

    fn has_enough_pods(&self, id: JobId) -> bool {
        self.scheduler.job(id).is_some_and(switchyard_queues::Job::has_enough_pods)
    }

    fn start(&mut self, id: JobId, since: SimTime) {
        let Some(job) = self.jobs.get_mut(&id).filter(|job| job.started.is_none()) else { return };
        job.waited += self.now.since(job.waiting_since);
        job.started = Some(since);
        job.guess = job.guess.or(self.guess);
        if let Some(runtime) = job.runtime {
            self.lifecycle.finish_at(End::Job(id), (since + runtime).max(self.now));
        }
        self.outcome.records.entry(id).or_default().wait = Some(job.waited);
        self.note_start(id);
    }

    fn note_start(&mut self, id: JobId) {
        if self.awaited.remove(&id) && !self.outcome.starts.contains_key(&id) {
            // Kueue's binds take milliseconds, but a dump has whole seconds.
            self.outcome.starts.insert(id, SimTime::from_secs(self.now.as_micros() / 1_000_000));
            self.outcome.guessed.extend(self.guess.map(|pod| (id, pod)));
        }
    }

    /// The scheduler has evicted these pods of one job to make room for `preemptor`.
    fn evict(&mut self, victims: &[PodKey], preemptor: JobId, cause: Cause) {
        let (id, now) = (victims[0].job, self.now);
        let is_interrupted = !self.has_enough_pods(id);
        let Some((job, tracked)) = self.scheduler.job(id).zip(self.jobs.get_mut(&id)) else { return };
        let grace = grace(&self.pods.state.pods[tracked.first_pod]);
        let record = self.outcome.records.entry(id).or_default();
        if let Some(started) = tracked.started {
            // A job that is left with too few pods starts over. An elastic one only loses the work of those pods.
            for (key, pod) in job.keyed_pods().filter(|(key, _)| is_interrupted || victims.contains(key)) {
                let Some(binding) = &pod.bound else { continue };
                let gpus = pod.spec.requests.gpus as f64 + f64::from(binding.shared_gpu_milli) / 1000.0;
                if victims.contains(&key) || !pod.is_terminating {
                    record.lost_gpu_secs += gpus * now.since(binding.since.max(started)).as_secs_f64();
                }
            }
            record.preemptions += 1;
            if is_interrupted {
                tracked.started = None;
                tracked.waiting_since = now;
                record.wait = None;
                self.lifecycle.cancel(End::Job(id));
                self.awaited.extend(self.target.is_none().then_some(id));
            }
        }
        for &key in victims {
            let is_bound = job.pods[key.index as usize].bound.is_some();
            self.lifecycle.evict(End::Pod(key), now, if is_bound { grace } else { SimDuration::ZERO });
            self.evictions.record(id, key.index, preemptor);
        }
        if cause != Cause::Timeout {
            self.outcome.preemptors.insert(preemptor);
        }
    }

    /// Records an eviction. Consecutive evictions for the same job are merged, because a gang may preempt once per pod.
    fn note_eviction(&mut self, eviction: Eviction) {
        match self.explained_evictions.last_mut() {
            _ if eviction.steps.is_empty() => {}
            Some(last) if last.job == eviction.job => {
                last.victims.extend(eviction.victims);
                last.victims.dedup();
                last.steps.extend(eviction.steps);
            }
            _ => self.explained_evictions.push(eviction),
        }
    }

    /// Stops scheduling until the next job ends, if evictions have started to repeat. A job that keeps timing out is
    /// left to the scheduler for as long as some other job can end.
    fn pause_loop(&mut self) {
        if !self.evictions.has_loop() {
            return;
        }
        if self.outcome.eviction_loop.is_empty() {
            self.outcome.eviction_loop = self.evictions.jobs();
        }
        self.is_paused =
            !self.evictions.are_timeouts() || self.lifecycle.keys().all(|end| matches!(end, End::Pod(_)));
    }

    /// Ends a job or a pod that no queue manages, as if it had finished.
    pub(super) fn finish(&mut self, id: JobId) {
        if self.jobs.remove(&id).is_some() {
            self.lifecycle.cancel(End::Job(id));
            self.scheduler.remove_job(id, self.now);
        } else if let Some(index) = self.pods.jobs.iter().position(|own| *own == Some(id)) {
            self.remove_other_pod(index);
        }
        self.resume();
    }

    /// Lets the pods that are terminating in the dump stay forever. This is for a run in which no job ends.
    pub(super) fn keep_terminating_pods(&mut self) {
        self.lifecycle = Lifecycle::default();
    }

    fn resume(&mut self) {
        self.needs_cycle = true;
        self.is_paused = false;
        self.changed = self.now;
        self.evictions.reset();
    }

    fn bind_other_pod(&mut self, index: usize, node: u32) {
        self.other_pods.insert(index, node);
        self.other_pods_by_node.insert((node, index));
    }

    fn remove_other_pod(&mut self, index: usize) {
        if let Some(node) = self.other_pods.remove(&index) {
            self.other_pods_by_node.remove(&(node, index));
            self.update_other_pods(node);
        }
    }

    fn update_other_pods(&mut self, node: u32) {
        let on_node = self.other_pods_by_node.range((node, 0)..=(node, usize::MAX));
        let specs = on_node.map(|&(_, index)| Arc::clone(self.pods.spec(&self.pods.state.pods[index])));
        self.scheduler.set_other_pods(node, specs.collect(), self.now);
    }

    /// Starts each pending pod that no queue manages on the first node with room for it.
    fn place_other_pods(&mut self) {
        let (pods, mut used) = (self.pods, vec![Amounts::default(); self.pods.state.nodes.len()]);
        let spec = |index: usize| pods.spec(&pods.state.pods[index]);
        let of_jobs = self.scheduler.jobs().flat_map(|job| &job.pods);
        let of_jobs = of_jobs.filter_map(|pod| Some((&pod.spec, pod.bound.as_ref()?.node)));
        for (spec, node) in of_jobs.chain(self.other_pods.iter().map(|(&index, &node)| (spec(index), node))) {
            used[node as usize] = used[node as usize].plus(spec.requests);
        }
        for (index, runtime) in std::mem::take(&mut self.pending_pods) {
            let spec: &PodSpec = spec(index);
            let fits = |place: &u32| {
                self.scheduler.node(*place).is_some_and(|node| {
                    !node.unschedulable
                        && node.allocatable.covers(&used[*place as usize].plus(spec.requests))
                        && spec.accepts(*place, node)
                        && node.extended.covers(&spec.extended)
                })
            };
            let Some(node) = (0..used.len() as u32).find(fits) else {
                self.pending_pods.push((index, runtime));
                continue;
            };
            used[node as usize] = used[node as usize].plus(spec.requests);
            self.bind_other_pod(index, node);
            self.update_other_pods(node);
            if let Some(runtime) = runtime {
                self.lifecycle.finish_at(End::OtherPod(index), self.now + runtime);
            }
            pods.jobs[index].into_iter().for_each(|id| self.note_start(id));
        }
    }
}

impl Simulation for Run<'_> {
    type Key = End;

    fn lifecycle(&mut self) -> &mut Lifecycle<End> {
        &mut self.lifecycle
    }

    fn is_done(&self) -> bool {
        self.awaited.is_empty() && (!self.is_frozen || self.target.is_some())
    }

    fn handle(&mut self, now: SimTime, end: End, _: Event) {
        self.now = now;
        match end {
            End::Job(id) => {
                self.guess = self.jobs.get(&id).and_then(|job| job.guess);
                self.finish(id);
            }
            End::Pod(key) => {
                self.changed = now;
                self.needs_cycle = true;
                self.scheduler.replace_pod(key, now);
            }
            End::OtherPod(index) => {
                self.guess = self.pods.state.pods[index].lacks_deadline.then_some(index);
                self.remove_other_pod(index);
                self.resume();
            }
        }
    }

    fn schedule_before(&mut self, limit: SimTime) -> Option<(SimTime, u64)> {
        let at = if self.needs_cycle { self.now } else { self.scheduler.wake_at(self.now)?.max(self.now) };
        let has_settled = self.is_frozen && self.lifecycle.next_at().is_none() && at > self.changed + SETTLED;
        if self.is_paused || at >= limit || has_settled {
            return None;
        }
        self.now = at;
        self.needs_cycle = false;
        if !self.pending_pods.is_empty() {
            self.place_other_pods();
        }
        let mut has_evicted = false;
        for decision in self.scheduler.cycle(at, &mut self.draws) {
            self.changed = at;
            match decision.action {
                Action::Bind(_) if self.has_enough_pods(decision.job) => self.start(decision.job, at),
                Action::Evict(mut pods, cause) => {
                    pods.shared_sort();
                    for victims in pods.chunk_by(|one, other| one.job == other.job) {
                        self.evict(victims, decision.job, cause);
                    }
                    self.note_eviction(Eviction::new(decision.job, &pods, cause, decision.steps));
                    has_evicted = true;
                }
                _ => {}
            }
        }
        if self.scheduler.search_budget().was_cut {
            self.outcome.approximate_after.get_or_insert(at);
        }
        if has_evicted {
            self.pause_loop();
        }
        Some((at, 1 + self.awaited.len() as u64 / JOBS_PER_ATTEMPT))
    }
}
