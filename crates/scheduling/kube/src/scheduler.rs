//! The scheduling cycle. One pod at a time is filtered, scored and bound. If no node fits, it preempts other pods or returns
//! to the queue.
//!
//! # What is modeled
//!
//! - **Queues:** Active, backoff and unschedulable, with wake-ups and timed flushes. Scheduling gates exist only in
//!   the library.
//! - **Filters:** Resources (also named ones), pod count, host ports, cordon, taints, node selector and affinity,
//!   pod affinity, topology spread (with `minDomains`, `matchLabelKeys` and both node policies).
//! - **Scores:** `TaintToleration`, `NodeAffinity`, `NodeResourcesFit` (three strategies), `PodTopologySpread`,
//!   `InterPodAffinity`, `NodeResourcesBalancedAllocation`.
//! - **Choice:** One of the best nodes, at random. Beyond 100 nodes, only a sample is scored.
//! - **Preemption:** `DefaultPreemption`, with nominated nodes and disruption budgets.
//! - **Time:** 1.5 ms for a failed attempt and 5 ms for a binding, measured with 26 nodes.

use std::collections::VecDeque;
use std::sync::Arc;

use rand::RngExt as _;
use slab::Slab;
use switchyard_model::{NamedResources, SimDuration, SimTime, Stream, stream};

use crate::cluster::{Cluster, NodeInfo, Resident};
use crate::filter::{Filter, Rejections, looks_at_other_pods};
use crate::preempt::Preemptor;
use crate::queue::Queue;
use crate::{Amounts, DisruptionBudget, Node, PodId, PodSpec, Profile, Scores, message};

/// Picks one of a pod's best nodes, by its index among them.
type Choose<'a> = &'a mut dyn FnMut(PodId, &[u32]) -> usize;

/// The result of a scheduling attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Decision {
    /// The pod was bound to the node with this index.
    Bound { node: u32 },
    /// The pod fits on no node, and returns to the queue.
    Unschedulable,
    /// The pod was nominated to a node, and preempts `victims` there. The caller must remove them when their grace period
    /// ends. Pods that were already terminating are not listed.
    Preempts { node: u32, victims: Vec<PodId> },
}

/// One attempt to schedule a pod.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Attempt {
    pub at: SimTime,
    pub pod: PodId,
    pub decision: Decision,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Gated,
    Queued { nominated: Option<u32> },
    Bound { node: u32 },
}

#[derive(Clone, Debug)]
struct Pod {
    spec: Arc<PodSpec>,
    stage: Stage,
    /// The value of `gains_in_all` at the pod's last failure, and the reasons for that failure.
    failed: Option<(u64, Rejections)>,
}

/// A model of kube-scheduler.
///
/// Report events in order of time. Before you report an event, call [`attempt_before`](Self::attempt_before) with its time
/// until that returns `None`.
#[derive(Clone, Debug)]
pub struct KubeScheduler {
    profile: Profile,
    cluster: Cluster,
    queue: Queue,
    pods: Slab<Pod>,
    budgets: Vec<DisruptionBudget>,
    ties: Stream,
    /// Where the next search for feasible nodes begins.
    next_node: usize,
    /// The nodes on which resources were freed most recently. A pod that has failed only needs to check these.
    gains: VecDeque<u32>,
    gains_in_all: u64,
}

impl KubeScheduler {
    /// Creates a scheduler with these nodes and no pods. Other methods identify a node by its index in this list.
    pub fn new(profile: Profile, nodes: Vec<Node>) -> KubeScheduler {
        let mut cluster = Cluster::default();
        nodes.into_iter().for_each(|node| cluster.add_node(node));
        KubeScheduler {
            profile,
            cluster,
            queue: Queue::new(profile),
            pods: Slab::new(),
            budgets: Vec::new(),
            ties: stream(profile.seed, "kube-scheduler ties"),
            next_node: 0,
            gains: VecDeque::new(),
            gains_in_all: 0,
        }
    }

    /// The node with this index.
    pub fn node(&self, place: u32) -> Option<&Node> {
        Some(&self.cluster.node(place)?.node)
    }

    /// A pod that has been added and not removed.
    pub(crate) fn pod(&self, id: PodId) -> &Arc<PodSpec> {
        &self.pods[id.index()].spec
    }

    /// Adds a node with the next free index, and retries all unschedulable pods.
    pub fn add_node(&mut self, node: Node, now: SimTime) {
        self.cluster.add_node(node);
        self.forget_failures();
        self.queue.wake(now, &|_, _| true);
    }

    /// Replaces the node with this index, and retries the unschedulable pods that the change might help.
    pub fn update_node(&mut self, place: u32, node: Node, now: SimTime) {
        let Some(info) = self.cluster.node_mut(place) else { return };
        let old = info.replace_node(node);
        self.forget_failures();
        let new = &self.cluster.nodes[place as usize].node;
        let has_grown = !old.allocatable.covers(&new.allocatable)
            || new.max_pods > old.max_pods
            || !old.extended.covers(&new.extended);
        let pods = &self.pods;
        self.queue.wake(now, &|id, by| {
            let Some(Pod { spec, .. }) = pods.get(id.index()) else { return false };
            let mended = Rejections::CORDONED
                .when(old.unschedulable && !new.unschedulable)
                .with(Rejections::TAINT.when(!spec.tolerates_all(&old) && spec.tolerates_all(new)))
                .with(Rejections::NODE_AFFINITY.when(!spec.selects(place, &old) && spec.selects(place, new)))
                .with(Rejections::FIT.when(has_grown && new.allocatable.covers(&spec.requests)))
                .with(Rejections::OTHER_PODS.when(old.labels != new.labels));
            by.meets(mended)
        });
    }

    /// Adds a disruption budget for future preemptions to respect.
    pub fn add_budget(&mut self, budget: DisruptionBudget) {
        self.budgets.push(budget);
    }

    /// Creates a pod and adds it to the queue.
    pub fn add_pod(&mut self, spec: Arc<PodSpec>, now: SimTime) -> PodId {
        let id = self.add_gated_pod(spec);
        self.ungate(id, now);
        id
    }

    /// Creates a pod with a scheduling gate. It isn't tried until you call [`ungate`](Self::ungate).
    pub fn add_gated_pod(&mut self, spec: Arc<PodSpec>) -> PodId {
        PodId(self.pods.insert(Pod { spec, stage: Stage::Gated, failed: None }) as u32)
    }

    /// Removes a pod's scheduling gate. The pod enters the queue behind the others of the same priority.
    pub fn ungate(&mut self, id: PodId, now: SimTime) {
        if let Some(pod) = self.pods.get_mut(id.index()).filter(|pod| pod.stage == Stage::Gated) {
            pod.stage = Stage::Queued { nominated: None };
            self.queue.add(id, pod.spec.priority, now);
        }
    }

    /// Adds a pod that has been bound to `node` since the time `since`, without checking that it fits.
    pub fn add_bound_pod(&mut self, spec: Arc<PodSpec>, node: u32, since: SimTime, now: SimTime) -> PodId {
        let id = self.add_gated_pod(spec);
        self.bind(id, node, since, now);
        id
    }

    /// Marks a bound pod as terminating. It keeps its resources until it is removed, but no longer counts toward spread
    /// constraints.
    pub fn mark_terminating(&mut self, id: PodId) {
        if let Some(Stage::Bound { node }) = self.pods.get(id.index()).map(|pod| pod.stage)
            && let Some(info) = self.cluster.node_mut(node)
        {
            info.pods.iter_mut().filter(|pod| pod.id == id).for_each(|pod| pod.terminating = true);
        }
    }

    /// Records that a queued pod has already preempted others on this node (`status.nominatedNodeName`), so that room is
    /// reserved for it there.
    pub fn nominate(&mut self, id: PodId, node: u32) {
        if self.pods.get(id.index()).is_some_and(|pod| matches!(pod.stage, Stage::Queued { .. })) {
            self.set_nomination(id, Some(node));
        }
    }

    /// Replaces a pending pod's tolerations, and retries the pod if a taint had blocked it.
    pub fn set_tolerations(&mut self, id: PodId, tolerations: Vec<crate::Toleration>, now: SimTime) {
        let Some(pod) = self.pods.get_mut(id.index()) else { return };
        Arc::make_mut(&mut pod.spec).tolerations = tolerations;
        pod.failed = None;
        self.queue.wake(now, &|other, by| other == id && by.meets(Rejections::TAINT));
    }

    /// Removes a pod that has ended or was deleted. If it was bound, all pods that lacked resources are retried, whichever
    /// node it was on.
    pub fn remove_pod(&mut self, id: PodId, now: SimTime) {
        self.withdraw_nomination(id, now);
        match self.pods.try_remove(id.index()).map(|pod| pod.stage) {
            Some(Stage::Bound { node }) => {
                if self.cluster.unbind(node, id).is_some_and(|pod| pod.spec.repels()) {
                    self.forget_failures();
                }
                self.note_gain(node, now);
            }
            Some(Stage::Queued { .. }) => self.queue.remove(id),
            Some(Stage::Gated) | None => {}
        }
    }

    /// Makes the next scheduling attempt, if it begins before `limit`.
    pub fn attempt_before(&mut self, limit: SimTime) -> Option<Attempt> {
        self.attempt(limit, None)
    }

    /// Makes the next attempt if a pod is ready for one, for callers that treat attempts as instantaneous. `choose` returns an
    /// index into the pod's best nodes.
    pub fn attempt_now(&mut self, choose: &mut dyn FnMut(PodId, &[u32]) -> usize) -> Option<Attempt> {
        self.attempt(self.queue.free_at() + SimDuration::from_micros(1), Some(choose))
    }

    fn attempt(&mut self, limit: SimTime, choose: Option<Choose<'_>>) -> Option<Attempt> {
        let (at, queued) = self.queue.pop_before(limit)?;
        let id = queued.pod;
        let decision = match self.search(id) {
            Ok((feasible, looked_at)) => {
                self.next_node = (self.next_node + looked_at) % self.cluster.nodes.len();
                let node = self.select(id, feasible, choose);
                self.queue.succeed(at);
                self.bind(id, node, at, at);
                Decision::Bound { node }
            }
            Err(by) => {
                self.queue.fail(at, queued, by);
                self.note_failure(id, by, at)
            }
        };
        Some(Attempt { at, pod: id, decision })
    }

    /// The time of the next binding, assuming that no event or preemption happens first.
    pub fn next_binding(&self) -> Option<SimTime> {
        let is_queued = |pod: &Pod| matches!(pod.stage, Stage::Queued { .. });
        self.pods.iter().find(|(id, pod)| is_queued(pod) && self.search(PodId(*id as u32)).is_ok())?;
        let mut queue = self.queue.clone();
        loop {
            let (at, queued) = queue.pop_before(SimTime::MAX)?;
            match self.search(queued.pod) {
                Ok(_) => return Some(at),
                Err(by) => queue.fail(at, queued, by),
            }
        }
    }

    /// The node that a pod is nominated to while it waits for its victims to terminate.
    pub fn nominated_node(&self, id: PodId) -> Option<u32> {
        match self.pods.get(id.index())?.stage {
            Stage::Queued { nominated } => nominated,
            Stage::Gated | Stage::Bound { .. } => None,
        }
    }

    /// The scores that the feasible nodes would get if this pod were tried next.
    pub fn scores(&self, pod: &PodSpec) -> Scores {
        let feasible = self.feasible(&Filter::new(&self.cluster, None, pod)).map(|(nodes, _)| nodes);
        Scores::of(&self.profile, &self.cluster, pod, feasible.unwrap_or_default())
    }

    /// The `FailedScheduling` message that this pod would get, or `None` if it fits on some node.
    pub fn why_not(&self, pod: &PodSpec) -> Option<String> {
        message::why_not(
            &self.cluster,
            Preemptor { id: None, pod, budgets: &self.budgets },
            self.profile.preemption,
        )
    }

    /// Whether first-fit placement finds room for all of these pods at once. It checks requests, node selectors, node
    /// affinity, taints and cordons, but not inter-pod affinity, spread constraints or pod limits.
    pub fn has_room_for<'a>(&self, mut pods: impl Iterator<Item = &'a PodSpec>) -> bool {
        let mut taken: Vec<Amounts> = Vec::new();
        let mut placed: Vec<(u32, &NamedResources)> = Vec::new();
        pods.all(|pod| {
            let extended = &pod.extended;
            let has_extended = |place: u32, info: &NodeInfo| {
                let mut all = info.extended.clone();
                placed.iter().filter(|(other, _)| *other == place).for_each(|(_, more)| all.add_all(more));
                let allocatable = &info.node.extended;
                extended
                    .iter()
                    .all(|(name, count)| count <= allocatable.get(name).saturating_sub(all.get(name)))
            };
            let fits = |(place, info): &(u32, &NodeInfo)| {
                let free =
                    info.node.allocatable.minus(*taken.get(*place as usize).unwrap_or(&info.requested));
                free.covers(&pod.requests)
                    && !info.node.unschedulable
                    && pod.accepts(*place, &info.node)
                    && (extended.is_empty() || has_extended(*place, info))
            };
            let Some((place, _)) = self.cluster.all().find(fits) else { return false };
            taken.extend(self.cluster.nodes[taken.len()..].iter().map(|info| info.requested));
            taken[place as usize] = taken[place as usize].plus(pod.requests);
            placed.extend((!extended.is_empty()).then_some((place, extended)));
            true
        })
    }

    /// The feasible nodes and the number of nodes checked, or the reasons why no node is feasible.
    fn search(&self, id: PodId) -> Result<(Vec<u32>, usize), Rejections> {
        let pod = self.pods.get(id.index()).ok_or(Rejections::NONE)?;
        let filter = Filter::new(&self.cluster, Some(id), &pod.spec);
        let passes = |place: &u32| self.cluster.node(*place).is_some_and(|info| filter.passes(*place, info));
        if let Some((mut gains, by)) = self.gains_since_failure(pod)
            && !gains.any(passes)
        {
            return Err(by);
        }
        match self.nominated_node(id).filter(passes) {
            Some(node) => Ok((vec![node], 0)),
            None => self.feasible(&filter),
        }
    }

    /// The only nodes whose filter results can have changed since the pod's last failure, and the reasons for that failure.
    fn gains_since_failure(&self, pod: &Pod) -> Option<(impl Iterator<Item = &u32>, Rejections)> {
        let (seen, by) = pod.failed.filter(|_| !looks_at_other_pods(&self.cluster, &pod.spec))?;
        let first = (self.gains.len() as u64).checked_sub(self.gains_in_all - seen)?;
        Some((self.gains.range(first as usize..), by))
    }

    /// Checks nodes in round-robin order, from where the last search ended, until enough are feasible.
    fn feasible(&self, filter: &Filter<'_>) -> Result<(Vec<u32>, usize), Rejections> {
        let nodes = self.cluster.nodes.len();
        let enough = self.profile.nodes_to_find(nodes);
        let (mut feasible, mut looked_at) = (Vec::new(), 0);
        for (place, info) in
            self.cluster.all().skip(self.next_node).chain(self.cluster.all().take(self.next_node))
        {
            looked_at += 1;
            feasible.extend(filter.passes(place, info).then_some(place));
            if feasible.len() == enough {
                break;
            }
        }
        if feasible.is_empty() {
            let reasons = self.cluster.all().map(|(place, info)| filter.reject(place, info));
            return Err(reasons.fold(Rejections::NONE, Rejections::with));
        }
        Ok((feasible, looked_at))
    }

    /// Picks one of the highest-scoring nodes uniformly at random.
    fn select(&mut self, id: PodId, feasible: Vec<u32>, choose: Option<Choose<'_>>) -> u32 {
        let best = match self.pods.get(id.index()).filter(|_| feasible.len() > 1) {
            Some(pod) => Scores::of(&self.profile, &self.cluster, &pod.spec, feasible).best(),
            None => feasible,
        };
        let drawn = match choose {
            Some(choose) => choose(id, &best),
            None => self.ties.random_range(0..best.len().max(1) as u32) as usize,
        };
        best.get(drawn).copied().unwrap_or(0)
    }

    fn bind(&mut self, id: PodId, node: u32, since: SimTime, now: SimTime) {
        if self.nominated_node(id) == Some(node) {
            self.set_nomination(id, None);
        }
        self.withdraw_nomination(id, now);
        let Some(pod) = self.pods.get_mut(id.index()) else { return };
        pod.stage = Stage::Bound { node };
        let spec = pod.spec.clone();
        // Only a pod with labels can be the one that another waits for.
        if !spec.labels.0.is_empty() {
            self.queue.wake(now, &|_, by| by.meets(Rejections::AFFINITY.with(Rejections::SPREAD)));
        }
        self.cluster.bind(node, Resident { id, spec, since, terminating: false });
    }

    /// Notes the failure, and preempts if the pod may and that helps.
    fn note_failure(&mut self, id: PodId, by: Rejections, now: SimTime) -> Decision {
        let Some(pod) = self.pods.get(id.index()) else { return Decision::Unschedulable };
        let may_preempt =
            pod.spec.preempts && self.profile.preemption && !self.waits_for_victims(id, &pod.spec);
        let search = may_preempt.then(|| {
            match self.gains_since_failure(pod).filter(|_| self.nominated_node(id).is_none()) {
                Some((gains, _)) => (pod.spec.clone(), gains.copied().collect::<Vec<u32>>()),
                None => (pod.spec.clone(), (0..self.cluster.nodes.len() as u32).collect()),
            }
        });
        let seen = self.gains_in_all;
        self.pods.get_mut(id.index()).into_iter().for_each(|pod| pod.failed = Some((seen, by)));
        let Some((spec, nodes)) = search else { return Decision::Unschedulable };
        self.withdraw_nomination(id, now);
        let preemptor = Preemptor { id: Some(id), pod: &spec, budgets: &self.budgets };
        let Some(chosen) = preemptor.choose(&mut self.cluster, &nodes, &mut self.ties) else {
            return Decision::Unschedulable;
        };
        let (mut victims, mut outranked) = (Vec::new(), Vec::new());
        if let Some(NodeInfo { pods, nominated, .. }) = self.cluster.node_mut(chosen.node) {
            for victim in &chosen.victims {
                for pod in pods.iter_mut().filter(|pod| pod.id == victim.id && !pod.terminating) {
                    pod.terminating = true;
                    victims.push(pod.id);
                }
            }
            outranked.extend(
                nominated.iter().filter(|(_, other)| other.priority < spec.priority).map(|(id, _)| *id),
            );
        }
        outranked.into_iter().for_each(|other| self.withdraw_nomination(other, now));
        self.set_nomination(id, Some(chosen.node));
        Decision::Preempts { node: chosen.node, victims }
    }

    /// Whether pods of lower priority are still terminating on its nominated node.
    fn waits_for_victims(&self, id: PodId, spec: &PodSpec) -> bool {
        let info = self.nominated_node(id).and_then(|node| self.cluster.node(node));
        info.is_some_and(|info| {
            info.pods.iter().any(|pod| pod.terminating && pod.spec.priority < spec.priority)
        })
    }

    fn set_nomination(&mut self, id: PodId, node: Option<u32>) {
        if let Some(info) = self.nominated_node(id).and_then(|old| self.cluster.node_mut(old)) {
            info.nominated.retain(|(other, _)| *other != id);
        }
        let Some(pod) = self.pods.get_mut(id.index()) else { return };
        pod.stage = Stage::Queued { nominated: node };
        pod.failed = None;
        if let Some(info) = node.and_then(|node| self.cluster.node_mut(node)) {
            info.nominated.push((id, pod.spec.clone()));
        }
    }

    /// Frees the room that was reserved for a preemptor.
    fn withdraw_nomination(&mut self, id: PodId, now: SimTime) {
        if let Some(node) = self.nominated_node(id) {
            self.set_nomination(id, None);
            self.note_gain(node, now);
        }
    }

    fn note_gain(&mut self, node: u32, now: SimTime) {
        if self.gains.len() >= self.cluster.nodes.len() {
            self.gains.pop_front();
        }
        self.gains.push_back(node);
        self.gains_in_all += 1;
        self.queue.wake(now, &|_, by| by.meets(Rejections::FIT.with(Rejections::OTHER_PODS)));
    }

    fn forget_failures(&mut self) {
        self.gains.clear();
        self.gains_in_all += 1;
    }
}
