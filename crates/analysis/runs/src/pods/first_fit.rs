//! The four baselines of k8s-gpu-scheduler-lab. They are not a model of kube-scheduler.
//!
//! Every five seconds, finished pods are removed, new pods are added, and one pass binds pods by first fit. The queue follows that
//! project's model of kube-scheduler's queue at 60 times the speed. An unschedulable pod is retried once another pod has left and
//! a one-minute backoff has passed.

use std::cmp::Reverse;

use switchyard_kube::Amounts;
use switchyard_model::{NamedResources, NodeId, SimDuration, SimTime};
use switchyard_scheduler::{FirstFit, PodOrder};
use switchyard_traces::kubernetes::PodTrace;
use switchyard_workload::generate::PythonRandom;

use super::first_fit_victims::{Running, victims};
use super::{Ending, PodKey, PodScheduler, PodSpan, Pods, next_tick};

pub(super) const TICK: SimDuration = SimDuration::from_secs(5);
const BACKOFF: SimDuration = SimDuration::from_secs(60);
const POOL_PATIENCE: SimDuration = SimDuration::from_secs(300);
const POOL_FLUSH: SimDuration = SimDuration::from_secs(1800);
/// When k8s-gpu-scheduler-lab ends its runs. Until then, idle ticks also draw random numbers, so that those runs can be reproduced.
const ORIGINAL_HORIZON: SimTime = SimTime::from_secs(48 * 3600);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Active,
    Backoff,
    Pool,
}

#[derive(Clone, Copy, Debug)]
struct Pending {
    key: PodKey,
    rank: (Reverse<i64>, SimTime),
    stage: Stage,
    /// When it was last unschedulable, and the length of `gains` at that time.
    failed: Option<(SimTime, usize)>,
    nominated: Option<usize>,
}

pub(super) struct Baseline<'a> {
    trace: &'a PodTrace,
    rules: FirstFit,
    chance: PythonRandom,
    now: SimTime,
    by_name: Vec<usize>,
    free: Vec<Amounts>,
    is_in_service: Vec<bool>,
    /// The resources reserved on each node for pods that preempted others.
    promised: Vec<Amounts>,
    /// The free and the reserved extended resources of each node. Empty if no pod requests any.
    extended: Vec<(NamedResources, NamedResources)>,
    /// The nodes where resources were freed, in order. A pod that didn't fit only needs to recheck these.
    gains: Vec<usize>,
    /// The pending pods, in the baseline's queue order.
    pending: Vec<Pending>,
    running: Running,
    /// The tick at which it sees the pods that have come or gone since the last pass.
    due: Option<SimTime>,
    /// The next tick at which a pod may be tried although none comes or goes.
    retry: Option<SimTime>,
    has_freed: bool,
    last_change: SimTime,
}

impl PodScheduler for Baseline<'_> {
    fn add(&mut self, pod: PodKey, now: SimTime) {
        self.enqueue(pod);
        self.due = Some(next_tick(now, TICK));
    }

    fn remove(&mut self, place: usize, span: &PodSpan) {
        let node = span.node as usize;
        self.free[node] = self.free[node].plus(span.pod.spec(self.trace).requests);
        if let Some((free, _)) = self.extended.get_mut(node) {
            free.add_all(&span.pod.spec(self.trace).extended);
        }
        self.gains.push(node);
        // An evicted pod was taken out of `running` and queued again when it was chosen.
        if span.ending != Ending::Evicted {
            self.running.remove(place, span);
        }
        if let Ending::NodeFailed(_) = span.ending {
            self.enqueue(span.pod);
        }
        self.due = Some(next_tick(span.released, TICK));
        self.has_freed = true;
    }

    fn set_in_service(&mut self, node: u32, is_in_service: bool, now: SimTime) {
        self.is_in_service[node as usize] = is_in_service;
        if is_in_service {
            self.gains.push(node as usize);
            self.due = Some(next_tick(now, TICK));
            self.has_freed = true;
        }
    }

    fn decide_before(&mut self, limit: SimTime, pods: &mut Pods<'_>) -> Option<SimTime> {
        // Once no events remain, the run ends after two queue flushes that change nothing.
        let retry =
            self.retry.filter(|at| limit < SimTime::MAX || *at <= self.last_change + POOL_FLUSH + POOL_FLUSH);
        let now = self.due.or(retry).filter(|now| *now < limit)?;
        self.now = now;
        self.wake_pods();
        let has_acted = self.pass(pods);
        if self.due.take().is_some() || has_acted {
            self.last_change = now;
        }
        self.retry = self.next_retry(has_acted);
        Some(now)
    }
}

impl<'a> Baseline<'a> {
    pub(super) fn new(trace: &'a PodTrace, rules: FirstFit) -> Self {
        let has_extended = trace.jobs.iter().flat_map(|job| &job.pods).any(|pod| !pod.extended.is_empty());
        let nodes = trace.nodes.iter().filter(|_| has_extended);
        Baseline {
            extended: nodes.map(|node| (node.extended.clone(), NamedResources::new())).collect(),
            trace,
            rules,
            chance: PythonRandom::new(rules.seed),
            now: SimTime::ZERO,
            by_name: trace.fleet.by_name().into_iter().map(NodeId::index).collect(),
            free: trace.nodes.iter().map(|node| node.allocatable).collect(),
            is_in_service: vec![true; trace.nodes.len()],
            promised: vec![Amounts::default(); trace.nodes.len()],
            gains: Vec::new(),
            pending: Vec::new(),
            running: Running::new(trace),
            due: None,
            retry: None,
            has_freed: false,
            last_change: SimTime::ZERO,
        }
    }

    fn enqueue(&mut self, key: PodKey) {
        let spec = key.spec(self.trace);
        let first = match self.rules.order {
            PodOrder::Largest => spec.requests.gpus as i64,
            PodOrder::Preempt => spec.priority.into(),
            _ => 0,
        };
        let rank = (Reverse(first), self.trace.jobs[key.job].job.spec.submit);
        let place = self.pending.partition_point(|other| (other.rank, other.key) < (rank, key));
        self.pending
            .insert(place, Pending { key, rank, stage: Stage::Active, failed: None, nominated: None });
    }

    fn wake_pods(&mut self) {
        let (has_freed, now) = (std::mem::take(&mut self.has_freed), self.now);
        let is_due = |period| next_tick(now, period) == now;
        for pod in &mut self.pending {
            let waited = pod.failed.map_or(SimDuration::MAX, |(at, _)| now.since(at));
            pod.stage = match pod.stage {
                Stage::Pool if has_freed && waited < BACKOFF => Stage::Backoff,
                Stage::Pool if has_freed || waited > POOL_PATIENCE && is_due(POOL_FLUSH) => Stage::Active,
                Stage::Backoff if waited >= BACKOFF && is_due(BACKOFF) => Stage::Active,
                stage => stage,
            };
        }
    }

    fn next_retry(&self, has_acted: bool) -> Option<SimTime> {
        let draws = matches!(self.rules.order, PodOrder::Random { .. }) && self.now < ORIGINAL_HORIZON;
        let of = |pod: &Pending| match pod.stage {
            _ if draws && self.draws_when_idle() => Some(TICK),
            Stage::Active => (has_acted || draws).then_some(TICK),
            Stage::Backoff => Some(BACKOFF),
            Stage::Pool => Some(POOL_FLUSH),
        };
        Some(next_tick(self.now + TICK, self.pending.iter().filter_map(of).min()?))
    }

    fn draws_when_idle(&self) -> bool {
        self.rules.order == PodOrder::Random { draws_when_idle: true }
    }

    /// Tries each active pod once. Returns whether any pod was bound or evicted.
    fn pass(&mut self, pods: &mut Pods<'_>) -> bool {
        let mut order: Vec<usize> =
            (0..self.pending.len()).filter(|place| self.pending[*place].stage == Stage::Active).collect();
        if self.pending.is_empty() || order.is_empty() && !self.draws_when_idle() {
            return false;
        }
        let mut nodes = self.by_name.clone();
        if matches!(self.rules.order, PodOrder::Random { .. }) {
            self.chance.shuffle(&mut order);
            self.chance.shuffle(&mut nodes);
        }
        let (first_new, mut evicted, mut is_bound) =
            (pods.spans.len(), Vec::new(), vec![false; self.pending.len()]);
        for place in order {
            let pod = self.pending[place];
            let news = pod
                .failed
                .map(|(_, seen)| &self.gains[seen..])
                .filter(|gains| gains.len() < nodes.len())
                .unwrap_or(&nodes);
            let mut candidates = pod.nominated.iter().chain(&nodes);
            let fits =
                |node: &&usize| self.has_room(&pod, **node, Amounts::default(), &NamedResources::new());
            if let Some(&node) =
                news.iter().chain(&pod.nominated).find(fits).and_then(|_| candidates.find(fits))
            {
                self.bind(pod, node, pods);
                is_bound[place] = true;
                continue;
            }
            let may_preempt = self.rules.order == PodOrder::Preempt && pod.nominated.is_none();
            let plan = |node: &usize| {
                let priority = pod.key.spec(self.trace).priority;
                victims(&self.running, *node, priority, &|freed, extended| {
                    self.has_room(&pod, *node, freed, extended)
                })
                .map(|found| (found, *node))
            };
            let chosen = may_preempt.then(|| {
                news.iter()
                    .find_map(plan)
                    .and_then(|_| nodes.iter().filter_map(plan).min_by_key(|(found, _)| found.cost()))
            });
            if let Some((found, node)) = chosen.flatten() {
                self.promised[node] = self.promised[node].plus(pod.key.spec(self.trace).requests);
                if let Some((_, promised)) = self.extended.get_mut(node) {
                    promised.add_all(&pod.key.spec(self.trace).extended);
                }
                self.pending[place].nominated = Some(node);
                for victim in found.spans {
                    self.running.remove(victim, &pods.spans[victim]);
                    pods.evict_regardless(victim, self.now);
                    evicted.push(victim);
                }
            }
            self.pending[place].failed = Some((self.now, self.gains.len()));
            self.pending[place].stage = if self.rules.has_queue { Stage::Pool } else { Stage::Active };
        }
        let mut is_bound = is_bound.into_iter();
        self.pending.retain(|_| is_bound.next() != Some(true));
        // Pods are not evicted in the pass that binds them.
        for (place, span) in pods.spans.iter().enumerate().skip(first_new) {
            self.running.add(place, span, self.trace);
        }
        for &victim in &evicted {
            self.enqueue(pods.spans[victim].pod);
        }
        pods.spans.len() > first_new || !evicted.is_empty()
    }

    /// Whether the pod would fit on the node once `freed` is released. Resources reserved for other pods are
    /// excluded.
    fn has_room(&self, pod: &Pending, node: usize, freed: Amounts, freed_extended: &NamedResources) -> bool {
        let spec = pod.key.spec(self.trace);
        let own = if pod.nominated == Some(node) { spec.requests } else { Amounts::default() };
        let room = self.free[node].minus(self.promised[node].minus(own)).plus(freed);
        let has_extended = |(free, promised): &(NamedResources, NamedResources)| {
            spec.extended.iter().all(|(name, count)| {
                let own = if pod.nominated == Some(node) { count } else { 0 };
                let left = free.get(name).saturating_sub(promised.get(name).saturating_sub(own));
                count <= left.saturating_add(freed_extended.get(name))
            })
        };
        room.covers(&spec.requests)
            && self.is_in_service[node]
            && spec.accepts(node as u32, &self.trace.nodes[node])
            && self.extended.get(node).is_none_or(has_extended)
    }

    fn bind(&mut self, pod: Pending, node: usize, pods: &mut Pods<'_>) {
        let (requests, now) = (pod.key.spec(self.trace).requests, self.now);
        self.free[node] = self.free[node].minus(requests);
        if let Some((free, _)) = self.extended.get_mut(node) {
            free.remove_all(&pod.key.spec(self.trace).extended);
        }
        if let Some(nominated) = pod.nominated {
            if let Some((_, promised)) = self.extended.get_mut(nominated) {
                promised.remove_all(&pod.key.spec(self.trace).extended);
            }
            self.promised[nominated] = self.promised[nominated].minus(requests);
            self.gains.push(nominated);
        }
        let place = pods.bind(pod.key, node as u32, now);
        pods.start(place, now, 0, |end| next_tick(end.max(now + TICK), TICK));
    }
}
