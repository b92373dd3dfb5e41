//! kube-scheduler in a replay of pods: for pods that work on their own, and for pods that wait for the rest of their job.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::{Decision, GangEvent, Gangs, KubeScheduler, Node, PodId, Profile};
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_traces::kubernetes::PodTrace;

use super::failures::out_of_service;
use super::{Ending, PodKey, PodScheduler, PodSpan, Pods};

/// The delay between creating two pods of a gang, and between a pod's end and the scheduler noticing it.
/// Measured in replays on a real API server.
const CREATION_GAP: SimDuration = SimDuration::from_millis(9);
const DELETION_LAG: SimDuration = SimDuration::from_millis(20);

fn node_state(trace: &PodTrace, node: u32, is_in_service: bool) -> Node {
    let node = &trace.nodes[node as usize];
    if is_in_service { node.clone() } else { out_of_service(node) }
}

/// Each pod runs for its job's duration from its own binding, whether the others run or not.
pub(super) struct Independent<'a> {
    trace: &'a PodTrace,
    profile: Profile,
    scheduler: KubeScheduler,
    /// Each pod that the scheduler knows, with the index of its span once it is bound.
    known: BTreeMap<PodId, (PodKey, Option<usize>)>,
    /// The scheduler's pod ID for each span index.
    ids: Vec<PodId>,
}

impl<'a> Independent<'a> {
    pub(super) fn new(trace: &'a PodTrace, profile: Profile) -> Self {
        let mut scheduler = KubeScheduler::new(profile, trace.nodes.clone());
        for budget in &trace.budgets {
            scheduler.add_budget(budget.clone());
        }
        Independent { trace, profile, scheduler, known: BTreeMap::new(), ids: Vec::new() }
    }
}

impl PodScheduler for Independent<'_> {
    fn creation_gap(&self) -> SimDuration {
        self.profile.scaled(CREATION_GAP)
    }

    fn add(&mut self, pod: PodKey, now: SimTime) {
        let id = self.scheduler.add_pod(Arc::clone(pod.spec(self.trace)), now);
        self.known.insert(id, (pod, None));
    }

    fn remove(&mut self, index: usize, span: &PodSpan) {
        self.known.remove(&self.ids[index]);
        self.scheduler.remove_pod(self.ids[index], span.released);
        if span.ending.is_interruption() {
            self.add(span.pod, span.released);
        }
    }

    fn set_in_service(&mut self, node: u32, is_in_service: bool, now: SimTime) {
        self.scheduler.update_node(node, node_state(self.trace, node, is_in_service), now);
    }

    fn decide_before(&mut self, limit: SimTime, pods: &mut Pods<'_>) -> Option<SimTime> {
        let attempt = self.scheduler.attempt_before(limit)?;
        let now = attempt.at;
        match attempt.decision {
            Decision::Bound { node } if let Some((pod, index)) = self.known.get_mut(&attempt.pod) => {
                let index = *index.insert(pods.bind(*pod, node, now));
                self.ids.push(attempt.pod);
                pods.start(index, now, 0, |end| end + self.profile.scaled(DELETION_LAG));
            }
            Decision::Preempts { victims, .. } => {
                for index in victims.iter().filter_map(|victim| self.known.get(victim)?.1) {
                    pods.evict(index, now);
                }
            }
            decision => debug_assert_eq!(decision, Decision::Unschedulable),
        }
        Some(now)
    }
}

/// Pods wait for the rest of their job and never preempt. This is [`Discipline::Kubernetes`](switchyard_scheduler::Discipline) on
/// real pods.
pub(super) struct Waiting<'a> {
    trace: &'a PodTrace,
    gangs: Gangs,
    empty: KubeScheduler,
    /// For each partially scheduled job, the indexes of its spans.
    bound: BTreeMap<usize, Vec<usize>>,
}

impl<'a> Waiting<'a> {
    pub(super) fn new(trace: &'a PodTrace, profile: Profile) -> Self {
        let empty = KubeScheduler::new(Profile { preemption: false, ..profile }, trace.nodes.clone());
        Waiting { trace, gangs: Gangs::new(empty.clone()), empty, bound: BTreeMap::new() }
    }
}

impl PodScheduler for Waiting<'_> {
    fn add(&mut self, pod: PodKey, now: SimTime) {
        let job = &self.trace.jobs[pod.job];
        // Add all of a job's pods with its first. Skip a job that can never fit, since it would only block the others.
        if pod.pod == 0 && self.empty.has_room_for(job.pods.iter().map(|pod| &**pod)) {
            let specs = job.pods.iter().map(|pod| (Arc::clone(pod), None)).collect();
            self.gangs.add(JobId(pod.job as u64), specs, job.job.spec.limit, now);
        }
    }

    fn remove(&mut self, index: usize, span: &PodSpan) {
        let job = span.pod.job;
        // A job's pods leave together, so only one of them needs to be acted on.
        let is_first = match span.ending {
            Ending::GaveUp => self.bound.get(&job).is_some_and(|bound| bound.first() == Some(&index)),
            _ => span.pod.pod == 0,
        };
        if is_first && span.ending == Ending::Finished {
            self.gangs.remove(JobId(job as u64), span.released);
        } else if is_first {
            self.bound.remove(&job);
            self.add(PodKey { job, pod: 0 }, span.released);
        }
    }

    fn set_in_service(&mut self, node: u32, is_in_service: bool, now: SimTime) {
        self.gangs.update_node(node, node_state(self.trace, node, is_in_service), now);
    }

    fn restarts_whole_jobs(&self) -> bool {
        true
    }

    fn decide_before(&mut self, limit: SimTime, pods: &mut Pods<'_>) -> Option<SimTime> {
        let (now, event) = self.gangs.next_before(limit)?;
        match event {
            GangEvent::Bound { job, pod, node, is_complete } => {
                let job = job.0 as usize;
                self.bound.entry(job).or_default().push(pods.bind(PodKey { job, pod }, node, now));
                if is_complete {
                    for index in self.bound.remove(&job).unwrap_or_default() {
                        pods.start(index, now, job, |end| end);
                    }
                }
            }
            GangEvent::Restarted { job } => {
                for index in self.bound.remove(&(job.0 as usize)).unwrap_or_default() {
                    pods.give_up(index, now);
                }
            }
        }
        Some(now)
    }

    fn still_waiting(self) -> Vec<usize> {
        self.bound.into_values().flatten().collect()
    }
}
