//! Node failures, hot spares and checkpoints in a replay pod by pod. Each pod writes its own checkpoints and restarts on its own.

use std::collections::BTreeMap;

use switchyard_kube::{KubeScheduler, Node, Profile};
use switchyard_model::{
    CollectTree, FailureCause, FailureSource, NodeEvent, NodeId, Outcome, Progress, Reliability, SimDuration,
    SimTime, SparePool,
};
use switchyard_scheduler::metrics::{AttemptUsage, GoodputTally, Resource};
use switchyard_scheduler::{Conditions, Stopped};
use switchyard_traces::kubernetes::PodTrace;

use super::{Ending, PodKey, PodSpan};

/// What failures and checkpoints did to a replay.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FailureLog {
    /// The goodput totals, in which an attempt is one run of one pod.
    pub(super) tally: GoodputTally,
    /// When each node was out of service, because it had failed or was a hot spare.
    pub(super) outages: Vec<(NodeId, SimTime, SimTime)>,
    /// The work that each interrupted pod had saved in that attempt, by the index of its span.
    pub(super) saved: BTreeMap<usize, SimDuration>,
    /// When and why the replay ended early.
    pub(super) stopped: Option<(SimTime, Stopped)>,
}

pub(super) enum NodeChange {
    /// A node failed. `spare`, if any, enters service in its place.
    Failed { node: NodeId, cause: FailureCause, spare: Option<NodeId> },
    /// The node either enters service or becomes a spare.
    Repaired { node: NodeId, is_in_service: bool },
}

/// The state carried over from a pod's earlier attempts.
#[derive(Clone, Copy, Default)]
struct History {
    attempts: u32,
    saved: SimDuration,
}

pub(super) struct Failures<'a> {
    trace: &'a PodTrace,
    reliability: &'a Reliability,
    source: FailureSource,
    spares: SparePool,
    /// The nodes that are out of service, and since when.
    out_since: BTreeMap<NodeId, SimTime>,
    /// The progress of each working pod, by the index of its span.
    working: BTreeMap<usize, Progress>,
    interrupted: BTreeMap<PodKey, History>,
    /// A scheduler for the nodes that are in service at the start, without any pods.
    healthy: KubeScheduler,
    /// The same for the nodes that are in service now, if there are spares.
    current: Option<KubeScheduler>,
    /// When a pod last left its node.
    last_end: SimTime,
    log: FailureLog,
}

/// A copy of `node` that takes no pods, not even those that tolerate a cordon.
pub(super) fn out_of_service(node: &Node) -> Node {
    Node { unschedulable: true, max_pods: 0, ..node.clone() }
}

fn set_in_service(idle: &mut KubeScheduler, trace: &PodTrace, id: NodeId, is_in_service: bool) {
    let node = &trace.nodes[id.index()];
    idle.update_node(id.0, if is_in_service { node.clone() } else { out_of_service(node) }, SimTime::ZERO);
}

/// Whether a pod fits on an idle cluster. With `are_gangs`, a job's first pod stands for all of them, and the others never fit.
fn fits(idle: &KubeScheduler, trace: &PodTrace, pod: PodKey, are_gangs: bool) -> bool {
    let pods = &trace.jobs[pod.job].pods;
    let together = if are_gangs { &pods[..] } else { &pods[pod.pod..=pod.pod] };
    (!are_gangs || pod.pod == 0) && idle.has_room_for(together.iter().map(|spec| &**spec))
}

impl<'a> Failures<'a> {
    pub(super) fn new(trace: &'a PodTrace, Conditions { reliability, seed, .. }: &'a Conditions) -> Self {
        let count = trace.nodes.len() as u32;
        let spares = SparePool::new(count, reliability.spares);
        let node = |(id, node): (u32, &Node)| {
            if spares.is_standby(NodeId(id)) { out_of_service(node) } else { node.clone() }
        };
        let idle = || KubeScheduler::new(Profile::default(), (0..).zip(&trace.nodes).map(node).collect());
        Failures {
            trace,
            reliability,
            source: FailureSource::new(reliability, *seed, count),
            out_since: spares.standby().map(|node| (node, SimTime::ZERO)).collect_tree(),
            healthy: idle(),
            current: (reliability.spares > 0).then(idle),
            spares,
            working: BTreeMap::new(),
            interrupted: BTreeMap::new(),
            last_end: SimTime::ZERO,
            log: FailureLog::default(),
        }
    }

    pub(super) fn spares(&self) -> Vec<NodeId> {
        self.spares.standby().collect()
    }

    /// When a node next fails or returns.
    pub(super) fn next_at(&self) -> Option<SimTime> {
        self.source.next_at()
    }

    /// Takes the next failure or repair if it is due.
    pub(super) fn pop(&mut self, now: SimTime) -> Option<NodeChange> {
        match self.source.pop(now)? {
            NodeEvent::Failed { node, cause, .. } => {
                self.log.tally.node_failures += 1;
                if let Some(stopped) = Stopped::after_failures(self.log.tally.node_failures) {
                    self.stop(now, stopped);
                }
                self.out_since.entry(node).or_insert(now);
                if let Some(current) = &mut self.current {
                    set_in_service(current, self.trace, node, false);
                }
                let spare = self.spares.fail(node);
                if let Some(spare) = spare {
                    self.end_outage(spare, now);
                }
                Some(NodeChange::Failed { node, cause, spare })
            }
            NodeEvent::Repaired { node } => {
                let is_in_service = self.spares.repair(node);
                if is_in_service {
                    self.end_outage(node, now);
                }
                Some(NodeChange::Repaired { node, is_in_service })
            }
        }
    }

    fn end_outage(&mut self, node: NodeId, now: SimTime) {
        self.log.outages.extend(self.out_since.remove(&node).map(|since| (node, since, now)));
        if let Some(current) = &mut self.current {
            set_in_service(current, self.trace, node, true);
        }
    }

    /// Activates and returns the extra spares that pending pods need, because the nodes that suit them are down or set aside.
    pub(super) fn activate_spares(
        &mut self,
        pending: impl Iterator<Item = PodKey>,
        are_gangs: bool,
        now: SimTime,
    ) -> Vec<NodeId> {
        let (trace, mut activated, mut last_job) = (self.trace, Vec::new(), None);
        // Even if its pods can take turns, a job gets the spares to run all of them at once.
        let needs = pending.flat_map(|pod| {
            let whole =
                (last_job.replace(pod.job) != Some(pod.job)).then_some((PodKey { pod: 0, ..pod }, true));
            whole.into_iter().chain((!are_gangs).then_some((pod, false)))
        });
        for (pod, is_whole_job) in needs {
            let Some(current) = &mut self.current else { break };
            if fits(current, trace, pod, is_whole_job) || !fits(&self.healthy, trace, pod, is_whole_job) {
                continue;
            }
            let needed = self.spares.activate_until(&mut |extra| {
                extra.iter().for_each(|node| set_in_service(current, trace, *node, true));
                let has_room = fits(current, trace, pod, is_whole_job);
                extra.iter().for_each(|node| set_in_service(current, trace, *node, false));
                has_room
            });
            needed.iter().for_each(|spare| self.end_outage(*spare, now));
            activated.extend(needed);
        }
        activated
    }

    /// Starts an attempt from the pod's last checkpoint.
    pub(super) fn start(&mut self, index: usize, pod: PodKey, now: SimTime) -> Progress {
        let History { attempts, saved } = self.interrupted.get(&pod).copied().unwrap_or_default();
        let progress = self.reliability.progress(now, self.trace.jobs[pod.job].duration, saved, attempts > 0);
        self.working.insert(index, progress);
        progress
    }

    /// Counts the attempt of a pod that has left its node. A pod that never started has none.
    pub(super) fn close(&mut self, index: usize, span: &PodSpan) {
        self.last_end = span.released;
        let Some(progress) = self.working.remove(&index) else { return };
        let outcome = span.ending.outcome();
        let units = Resource::main(&self.trace.fleet.capacity()).amount(&span.pod.rounded_up(self.trace));
        let mut usage = AttemptUsage::new(units, &progress, span.end, outcome);
        usage.is_requeued = matches!(outcome, Some(Outcome::NodeFail | Outcome::Preempted));
        if let Ending::NodeFailed(cause) = span.ending {
            usage.cause = cause;
        }
        self.log.tally.add(&usage);
        if usage.is_requeued {
            let (job, saved) = (&self.trace.jobs[span.pod.job], progress.saved_by(span.end));
            self.log.saved.insert(index, saved - progress.checkpoint());
            let history = self.interrupted.entry(span.pod).or_default();
            *history = History { attempts: history.attempts + 1, saved };
            if let Some(stopped) = Stopped::at_pace(job.job.spec.id, history.attempts, saved, job.duration) {
                self.stop(span.released, stopped);
            }
        }
    }

    /// On a cluster where nothing runs, whether one of the `pending` pods could start after a repair. Stops the replay if that
    /// has taken too long. With `are_gangs`, a pod can only start together with the rest of its job.
    pub(super) fn awaits_repair(
        &mut self,
        mut pending: impl Iterator<Item = PodKey>,
        are_gangs: bool,
        now: SimTime,
    ) -> bool {
        let could_start = |pod: &PodKey| fits(&self.healthy, self.trace, *pod, are_gangs);
        let Some(job) = pending.find(could_start).map(|pod| &self.trace.jobs[pod.job].job.spec) else {
            return false;
        };
        let down = (self.out_since.len() - self.spares.standby().len()) as u32;
        let waited = now.since(self.last_end.max(job.submit));
        if let Some(stopped) = Stopped::after_waiting(job.id, waited, down) {
            self.stop(now, stopped);
        }
        true
    }

    pub(super) fn stop(&mut self, now: SimTime, why: Stopped) {
        self.log.stopped.get_or_insert((now, why));
    }

    pub(super) const fn stopped(&self) -> Option<(SimTime, Stopped)> {
        self.log.stopped
    }

    pub(super) fn into_log(mut self) -> FailureLog {
        self.log.outages.extend(self.out_since.iter().map(|(node, since)| (*node, *since, SimTime::MAX)));
        self.log
    }
}
