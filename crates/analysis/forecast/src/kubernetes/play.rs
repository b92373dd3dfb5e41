//! One run of a dump under kube-scheduler, on the [pod runtime](switchyard_pods).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Decision, Effect, KubeScheduler, Node, PodId, PodSpec, Profile, Taint};
use switchyard_model::{CollectTree, InitialState, Job, JobId, Oracle, SimDuration, SimTime};
use switchyard_pods::{Event, Lifecycle, Limits, Simulation};
use switchyard_scheduler::Discipline;
use switchyard_site::kubernetes::PodState;

use super::Pods;
use super::quotas::Quotas;
use crate::LiveCluster;
use crate::budget::HORIZON;
use crate::change::Case;
use crate::play::Played;
use crate::runtimes::UNLIMITED;

/// How many scheduling attempts one run may make.
const ATTEMPTS: u64 = 1_000_000;
/// A pod that is still there this long after its grace period is stuck, and nothing says when it will go.
const STUCK: SimDuration = SimDuration::from_secs(300);

/// Runs the simulation. Returns the time at which it was cut short, if more jobs might have started.
pub(super) fn drive(run: &mut impl Simulation, live: &LiveCluster, effort: u64) -> Option<SimTime> {
    switchyard_pods::drive(
        run,
        Limits { until: live.initial.at + HORIZON, attempts: ATTEMPTS.saturating_mul(effort) },
    )
}

/// How long a pod holds its node after it is evicted.
pub(super) fn grace(pod: &PodState) -> SimDuration {
    SimDuration::from_secs(pod.grace_secs.min(1 << 32))
}

/// The scheduler's settings in a case, or `None` if the case tries a policy other than kube-scheduler.
pub(super) fn profile_for(live: &LiveCluster, pods: &Pods, case: &Case) -> Option<Profile> {
    match case.policy.discipline {
        // Under a queue manager, the jobs are gangs, which only a whole-job policy can place.
        _ if pods.state.queued.is_some() => None,
        _ if case.policy == live.policy => Some(pods.state.profile.unwrap_or_default()),
        Discipline::Kubernetes(profile) | Discipline::KubeScheduler(profile) => Some(profile),
        _ => None,
    }
}

/// The nodes, with those that are out of service cordoned or tainted.
pub(super) fn nodes(live: &LiveCluster, pods: &Pods, initial: &InitialState) -> Vec<Node> {
    let out: BTreeSet<&str> =
        initial.unavailable.iter().filter_map(|one| Some(&*live.fleet.node(one.node)?.name)).collect_tree();
    let mut nodes = Vec::new();
    for listed in &pods.state.nodes {
        let mut node = listed.node.clone();
        if out.contains(&*node.name) && listed.is_ready {
            node.unschedulable = true;
        } else if out.contains(&*node.name) {
            let key = "node.kubernetes.io/not-ready".into();
            node.taints.push(Taint { key, value: "".into(), effect: Effect::NoSchedule });
        }
        nodes.push(node);
    }
    nodes
}

/// When a terminating pod frees its resources, or `None` if it is stuck.
pub(super) fn removal(live: &LiveCluster, deleted: SimTime) -> Option<SimTime> {
    let at = SimTime::ZERO + deleted.since(SimTime::from_secs(live.clock.unix_start));
    (at + STUCK > live.initial.at).then(|| at.max(live.initial.at + SimDuration::from_secs(1)))
}

/// A pod that the scheduler knows.
struct Known {
    /// The pod's index in the dump.
    index: usize,
    spec: Arc<PodSpec>,
    runtime: Option<SimDuration>,
    /// The index of the pod without a deadline whose assumed end determines when this pod ends.
    guess: Option<usize>,
}

struct Run<'a> {
    pods: &'a Pods,
    scheduler: KubeScheduler,
    known: BTreeMap<PodId, Known>,
    lifecycle: Lifecycle<PodId>,
    awaited: BTreeSet<JobId>,
    quotas: Quotas,
    /// The pods that can't be created until their quotas have room, oldest first.
    uncreated: Vec<Known>,
    /// The index of the pod without a deadline whose assumed end led to the current event. Starts that follow are guesses.
    guess: Option<usize>,
    outcome: Played,
}

/// Simulates until `target` has started, or until every pod that can start has. `jobs` have the runtimes of this run.
pub(super) fn play(
    live: &LiveCluster,
    pods: &Pods,
    (case, profile): (&Case, Profile),
    jobs: &[Job],
    effort: u64,
    target: Option<JobId>,
) -> Played {
    // Every change that could help a pod is an event here, so the timed retries would only repeat failures.
    let profile = Profile { max_unschedulable_secs: u32::MAX, ..profile };
    let scheduler = KubeScheduler::new(profile, nodes(live, pods, &case.initial));
    let mut run = Run {
        pods,
        scheduler,
        known: BTreeMap::new(),
        lifecycle: Lifecycle::default(),
        awaited: BTreeSet::new(),
        quotas: Quotas::new(&pods.state),
        uncreated: Vec::new(),
        guess: None,
        outcome: Played::default(),
    };
    run.awaited = run.load(live, case, jobs);
    run.awaited.retain(|job| target.is_none_or(|target| target == *job));
    run.outcome.stopped = drive(&mut run, live, effort);
    run.outcome
}

impl Simulation for Run<'_> {
    type Key = PodId;

    fn lifecycle(&mut self) -> &mut Lifecycle<PodId> {
        &mut self.lifecycle
    }

    fn is_done(&self) -> bool {
        self.awaited.is_empty()
    }

    fn handle(&mut self, now: SimTime, id: PodId, event: Event) {
        let Some(pod) = self.known.remove(&id) else {
            debug_assert!(false, "only a known pod can end");
            return;
        };
        self.scheduler.remove_pod(id, now);
        let is_victim = event == Event::Terminated;
        self.guess = pod.guess.filter(|_| !is_victim);
        let dumped = &self.pods.state.pods[pod.index];
        // If a pod was already terminating, the dump has its replacement.
        if is_victim && dumped.is_replaced && dumped.deleted.is_none() {
            let replacement = self.scheduler.add_pod(Arc::clone(&pod.spec), now);
            self.known.insert(replacement, pod);
        } else if self.quotas.release(&self.pods.state.pods[pod.index]) {
            self.create_pods(now);
        }
    }

    fn schedule_before(&mut self, limit: SimTime) -> Option<(SimTime, u64)> {
        let attempt = self.scheduler.attempt_before(limit)?;
        let job = self.known.get(&attempt.pod).and_then(|pod| self.pods.jobs[pod.index]);
        match attempt.decision {
            Decision::Bound { .. } => {
                // Attempts take milliseconds, but a dump has whole seconds.
                let at = SimTime::from_secs(attempt.at.as_micros() / 1_000_000);
                self.start(attempt.pod, attempt.at, self.guess);
                if let Some(job) = job.filter(|job| self.awaited.remove(job)) {
                    self.outcome.starts.insert(job, at);
                    self.outcome.guessed.extend(self.guess.map(|pod| (job, pod)));
                }
            }
            Decision::Preempts { victims, .. } => {
                self.outcome.preemptors.extend(job);
                for victim in victims {
                    let grace = grace(&self.pods.state.pods[self.known[&victim].index]);
                    self.lifecycle.evict(victim, attempt.at, grace);
                }
            }
            Decision::Unschedulable => {}
        }
        Some((attempt.at, 1))
    }
}

impl Run<'_> {
    /// Tells the scheduler about the dump's pods, and returns the jobs of those that it has to place.
    fn load(&mut self, live: &LiveCluster, case: &Case, jobs: &[Job]) -> BTreeSet<JobId> {
        let (pods, now) = (self.pods, live.initial.at);
        let jobs: BTreeMap<JobId, &Job> = jobs.iter().map(|job| (job.spec.id, job)).collect();
        let [held, was_held] =
            [&case.initial, &*live.initial].map(|state| state.held.iter().collect_tree::<BTreeSet<_>>());
        // The snapshot also marks pods that no node accepts as held. Queue those pods anyway, so that the scheduler decides.
        let is_held =
            |pod: &PodState, job| held.contains(&job) && (!pod.gates.is_empty() || !was_held.contains(&job));
        pods.state.budgets.iter().for_each(|budget| self.scheduler.add_budget(budget.clone()));
        let mut queued = BTreeSet::new();
        for (index, (pod, id)) in pods.all().enumerate() {
            let is_canceled = id.is_some_and(|id| case.cancelled.contains(&id));
            if is_canceled && !pod.is_uncreated {
                self.quotas.release(pod);
            }
            if is_canceled || pod.diagnosis.blocker.is_some() || id.is_some_and(|id| is_held(pod, id)) {
                continue;
            }
            let job = id.and_then(|id| jobs.get(&id));
            let runtime =
                job.filter(|job| job.spec.limit < UNLIMITED).map(|job| Oracle::new().runtime(&job.truth));
            let mut spec = Arc::clone(pods.spec(pod));
            if job.is_some_and(|job| job.spec.terms.nice == -i32::MAX) {
                spec = Arc::new(PodSpec { priority: i32::MAX, preempts: false, ..PodSpec::clone(&spec) });
            }
            let guess = pod.lacks_deadline.then_some(index);
            let known = Known { index, spec: Arc::clone(&spec), runtime, guess };
            let own = if let Some(node) = pod.node {
                let since = id.and_then(|id| live.started(id)).unwrap_or(SimTime::ZERO);
                let own = self.scheduler.add_bound_pod(spec, node, since, now);
                let mut end = runtime.map(|runtime| (since + runtime).max(now));
                if let Some(deleted) = pod.deleted {
                    self.scheduler.mark_terminating(own);
                    end = removal(live, deleted);
                }
                if let Some(end) = end {
                    self.lifecycle.finish_at(own, end);
                }
                own
            } else if pod.is_uncreated {
                queued.extend(id);
                self.uncreated.push(known);
                continue;
            } else {
                let own = self.scheduler.add_pod(spec, now);
                pod.nominated.into_iter().for_each(|node| self.scheduler.nominate(own, node));
                queued.extend(id);
                own
            };
            self.known.insert(own, known);
        }
        self.create_pods(now);
        queued
    }

    fn create_pods(&mut self, now: SimTime) {
        let (quotas, pods) = (&mut self.quotas, &self.pods.state.pods);
        for pod in self.uncreated.extract_if(.., |pod| quotas.admit(&pods[pod.index])) {
            self.known.insert(self.scheduler.add_pod(Arc::clone(&pod.spec), now), pod);
        }
    }

    fn start(&mut self, id: PodId, now: SimTime, guess: Option<usize>) {
        if let Some(pod) = self.known.get_mut(&id) {
            pod.guess = pod.guess.or(guess);
            if let Some(runtime) = pod.runtime {
                self.lifecycle.finish_at(id, now + runtime);
            }
        }
    }
}
