//! One replay pod by pod: connects a scheduler to the pod runtime, and records a span for each binding.

use std::collections::BTreeMap;

use switchyard_model::{FailureCause, NodeId, Progress, SimTime};
use switchyard_pods::{DEFAULT_GRACE, Event, Lifecycle, Limits, Simulation, drive};
use switchyard_scheduler::{Conditions, Stopped};
use switchyard_traces::kubernetes::PodTrace;

use super::failures::{Failures, NodeChange};
use super::{Ending, PodKey, PodSchedule, PodScheduler, PodSpan};

/// What an event is about. At one instant, pods end first, then nodes change, and then new pods are created.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    /// The bound pod of the span at `index`. Lower ranks end first.
    Bound {
        rank: usize,
        index: usize,
    },
    Nodes,
    New(PodKey),
}

/// What has become of the pods so far.
pub(super) struct Pods<'a> {
    trace: &'a PodTrace,
    lifecycle: Lifecycle<Subject>,
    /// The pods that are not working yet, and since when.
    pending: BTreeMap<PodKey, SimTime>,
    pub(super) spans: Vec<PodSpan>,
    /// For each span that is still on its node, the rank of its end.
    on_nodes: BTreeMap<usize, usize>,
    /// The failure and checkpoint state, if the replay models those.
    failures: Option<Failures<'a>>,
}

impl Pods<'_> {
    /// Puts a pod on a node, where it waits to be [started](Self::start). Returns the index of its span.
    pub(super) fn bind(&mut self, pod: PodKey, node: u32, now: SimTime) -> usize {
        debug_assert!(self.pending.contains_key(&pod), "only pending pods are bound");
        let created = self.pending.get(&pod).copied().unwrap_or(now);
        self.on_nodes.insert(self.spans.len(), 0);
        self.spans.push(PodSpan::bound(pod, node, created, now));
        self.spans.len() - 1
    }

    /// The pod works from `now` on. Given its end, `release` says when the scheduler learns that its resources are free.
    pub(super) fn start(
        &mut self,
        index: usize,
        now: SimTime,
        rank: usize,
        release: impl FnOnce(SimTime) -> SimTime,
    ) {
        let span = &mut self.spans[index];
        let progress = match &mut self.failures {
            Some(failures) => failures.start(index, span.pod, now),
            None => Progress::new(now, self.trace.jobs[span.pod.job].duration),
        };
        span.started = now;
        span.end = progress.ends_at();
        span.released = release(span.end);
        span.ending = Ending::Finished;
        self.pending.remove(&span.pod);
        self.on_nodes.insert(index, rank);
        self.lifecycle.finish_with_lag(Subject::Bound { rank, index }, span.end, span.released);
    }

    /// A pod that was bound but never started is deleted, because the rest of its job wasn't bound in time.
    pub(super) fn give_up(&mut self, index: usize, now: SimTime) {
        self.spans[index].give_up(now);
        self.on_nodes.remove(&index);
    }

    /// Evicts a pod, unless it has already exited.
    pub(super) fn evict(&mut self, index: usize, now: SimTime) {
        if let Some(released) = self.lifecycle.evict(self.subject(index), now, DEFAULT_GRACE) {
            self.interrupt(index, now, released, Ending::Evicted);
        }
    }

    /// Evicts a pod, which holds its resources for the whole grace period however little work it has left.
    pub(super) fn evict_regardless(&mut self, index: usize, now: SimTime) {
        self.lifecycle.terminate_at(self.subject(index), now + DEFAULT_GRACE);
        self.interrupt(index, now, now + DEFAULT_GRACE, Ending::Evicted);
    }

    fn subject(&self, index: usize) -> Subject {
        debug_assert!(self.on_nodes.contains_key(&index), "only a pod on a node can end");
        Subject::Bound { rank: self.on_nodes.get(&index).copied().unwrap_or(0), index }
    }

    /// The pod loses its unsaved work and is pending again.
    fn interrupt(&mut self, index: usize, now: SimTime, released: SimTime, ending: Ending) {
        let span = &mut self.spans[index];
        span.end = now;
        span.released = released;
        span.ending = ending;
        self.pending.insert(span.pod, now);
    }

    /// Frees the resources of the pod whose span is at `index`.
    fn release(&mut self, index: usize) {
        self.on_nodes.remove(&index);
        if let Some(failures) = &mut self.failures {
            failures.close(index, &self.spans[index]);
        }
    }
}

struct Run<'a, S> {
    scheduler: S,
    pods: Pods<'a>,
    should_stop: &'a dyn Fn() -> bool,
}

/// Runs all pods of `trace`.
pub(super) fn to_end<'a>(
    trace: &'a PodTrace,
    scheduler: impl PodScheduler,
    conditions: Option<&'a Conditions>,
    should_stop: &'a dyn Fn() -> bool,
) -> PodSchedule {
    let mut lifecycle = Lifecycle::default();
    for pod in (0..trace.jobs.len()).flat_map(|job| PodKey::of_job(trace, job)) {
        let delay = scheduler.creation_gap().saturating_mul(pod.pod as u64);
        lifecycle.create_at(Subject::New(pod), trace.jobs[pod.job].job.spec.submit + delay);
    }
    let failures = conditions.map(|conditions| Failures::new(trace, conditions));
    let pods = Pods {
        trace,
        lifecycle,
        pending: BTreeMap::new(),
        spans: Vec::new(),
        on_nodes: BTreeMap::new(),
        failures,
    };
    let mut run = Run { scheduler, pods, should_stop };
    for NodeId(spare) in run.pods.failures.iter().flat_map(Failures::spares) {
        run.scheduler.set_in_service(spare, false, SimTime::ZERO);
    }
    run.plan_node_changes(SimTime::ZERO);
    let until = conditions.and_then(|conditions| conditions.until).unwrap_or(SimTime::MAX);
    if let Some(at) = drive(&mut run, Limits { until, attempts: u64::MAX })
        && let Some(failures) = &mut run.pods.failures
    {
        failures.stop(at, Stopped::Until);
    }
    run.finish()
}

impl<S: PodScheduler> Simulation for Run<'_, S> {
    type Key = Subject;

    fn lifecycle(&mut self) -> &mut Lifecycle<Subject> {
        &mut self.pods.lifecycle
    }

    fn is_done(&self) -> bool {
        self.pods.failures.as_ref().is_some_and(|failures| failures.stopped().is_some())
            || (self.should_stop)()
    }

    fn schedule_before(&mut self, limit: SimTime) -> Option<(SimTime, u64)> {
        Some((self.scheduler.decide_before(limit, &mut self.pods)?, 1))
    }

    fn handle(&mut self, now: SimTime, subject: Subject, _: Event) {
        match subject {
            Subject::New(pod) => {
                self.pods.pending.insert(pod, self.pods.trace.jobs[pod.job].job.spec.submit);
                self.scheduler.add(pod, now);
            }
            Subject::Bound { index, .. } => {
                self.pods.release(index);
                self.scheduler.remove(index, &self.pods.spans[index]);
            }
            Subject::Nodes => self.change_nodes(now),
        }
        self.activate_spares(subject, now);
        self.plan_node_changes(now);
    }
}

impl<S: PodScheduler> Run<'_, S> {
    /// Random failures never end, so they are only followed while a pod is running, is still to come, or waits for a repair.
    fn plan_node_changes(&mut self, now: SimTime) {
        let Pods { lifecycle, pending, failures: Some(failures), .. } = &mut self.pods else { return };
        let are_gangs = self.scheduler.restarts_whole_jobs();
        let is_busy = lifecycle.keys().any(|subject| subject != Subject::Nodes);
        match failures
            .next_at()
            .filter(|_| is_busy || failures.awaits_repair(pending.keys().copied(), are_gangs, now))
        {
            Some(at) => lifecycle.set_timer(Subject::Nodes, at),
            None => lifecycle.cancel(Subject::Nodes),
        }
    }

    /// A new job may need extra spares, and so may any pending one after the nodes have changed.
    fn activate_spares(&mut self, subject: Subject, now: SimTime) {
        let Pods { pending, failures: Some(failures), .. } = &mut self.pods else { return };
        let affected = match subject {
            Subject::New(pod) if pod.pod == 0 => pending.range(pod..=pod),
            Subject::Nodes => pending.range(..),
            _ => return,
        };
        for spare in
            failures.activate_spares(affected.map(|(pod, _)| *pod), self.scheduler.restarts_whole_jobs(), now)
        {
            self.scheduler.set_in_service(spare.0, true, now);
        }
    }

    fn change_nodes(&mut self, now: SimTime) {
        while let Some(change) = self.pods.failures.as_mut().and_then(|failures| failures.pop(now)) {
            match change {
                NodeChange::Failed { node, cause, spare } => {
                    if let Some(spare) = spare {
                        self.scheduler.set_in_service(spare.0, true, now);
                    }
                    self.scheduler.set_in_service(node.0, false, now);
                    self.lose_pods(node, cause, now);
                }
                NodeChange::Repaired { node, is_in_service } => {
                    self.scheduler.set_in_service(node.0, is_in_service, now);
                }
            }
        }
    }

    fn lose_pods(&mut self, node: NodeId, cause: FailureCause, now: SimTime) {
        let pods = &mut self.pods;
        let mut lost: Vec<usize> =
            pods.on_nodes.keys().copied().filter(|&index| pods.spans[index].node == node.0).collect();
        if self.scheduler.restarts_whole_jobs() {
            let jobs: Vec<usize> = lost.iter().map(|&index| pods.spans[index].pod.job).collect();
            lost = pods
                .on_nodes
                .keys()
                .copied()
                .filter(|&index| jobs.contains(&pods.spans[index].pod.job))
                .collect();
        }
        for index in lost {
            pods.lifecycle.cancel(pods.subject(index));
            match pods.spans[index] {
                PodSpan { ending: Ending::GaveUp, .. } => pods.give_up(index, now),
                PodSpan { ending: Ending::Finished, end, .. } if end > now => {
                    pods.interrupt(index, now, now, Ending::NodeFailed(cause));
                }
                // It had stopped working already, so the failure only frees its resources sooner.
                _ => pods.spans[index].released = now,
            }
            pods.release(index);
            self.scheduler.remove(index, &pods.spans[index]);
        }
    }

    fn finish(self) -> PodSchedule {
        let Run { scheduler, mut pods, .. } = self;
        if let Some((at, _)) = pods.failures.as_ref().and_then(Failures::stopped) {
            for index in pods.on_nodes.keys().copied().collect::<Vec<_>>() {
                let span = &mut pods.spans[index];
                if span.end > at {
                    span.end = at;
                    span.ending = Ending::Stopped;
                }
                span.released = at;
                pods.release(index);
            }
        }
        let mut schedule = PodSchedule::new(pods.spans, pods.pending.into_iter().collect());
        for index in scheduler.still_waiting() {
            schedule.spans[index].give_up(schedule.horizon);
        }
        schedule.failures = pods.failures.map(Failures::into_log);
        schedule
    }
}
