//! The reference model of k8s-gpu-scheduler-lab, with its four baselines. It is no model of kube-scheduler.
//!
//! Every five seconds finished pods leave, new ones come, and one pass binds pods by first fit. Its queue is the lab's picture of
//! kube-scheduler's at 60 times the speed: a pod that failed waits for a pod to leave and for a minute's backoff.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use switchyard_kube::Amounts;
use switchyard_model::{SimDuration, SimTime};
use switchyard_workload::generate::PythonRandom;
use switchyard_workload::kubernetes::PodTrace;

use super::kube::GRACE;
use super::reference_preemption::{Running, victims};
use super::schedule::{Ending, PodKey, Schedule, Stay, next_tick};

const TICK: SimDuration = SimDuration::from_secs(5);
const BACKOFF: SimDuration = SimDuration::from_secs(60);
const POOL_PATIENCE: SimDuration = SimDuration::from_secs(300);
const POOL_FLUSH: SimDuration = SimDuration::from_secs(1800);
/// The lab's model stops then. Until then ticks without news draw random numbers too, so that its runs can be repeated.
const LAB_HORIZON: SimTime = SimTime::from_secs(48 * 3600);

/// In which order pods and nodes are tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Baseline {
    Fifo,
    /// The published rows come from two orders of drawing: with and without a shuffle of the nodes in passes that try no pod.
    Random {
        draws_when_idle: bool,
    },
    Largest,
    Preempt,
}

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
    created: SimTime,
    stage: Stage,
    /// When it last failed, and how many gains there had been by then.
    failed: Option<(SimTime, usize)>,
    nominated: Option<usize>,
}

struct Model<'a> {
    trace: &'a PodTrace,
    baseline: Baseline,
    has_queue: bool,
    chance: PythonRandom,
    now: SimTime,
    by_name: Vec<usize>,
    free: Vec<Amounts>,
    /// What is promised to preemptors.
    promised: Vec<Amounts>,
    /// The nodes on which something has become free, in order: a pod that has failed need look at no others.
    gains: Vec<usize>,
    /// In the baseline's order.
    pending: Vec<Pending>,
    running: Running,
    releases: BTreeSet<(SimTime, usize)>,
    stays: Vec<Stay>,
}

pub(super) fn run(trace: &PodTrace, baseline: Baseline, has_queue: bool, seed: u64) -> Schedule {
    let mut model = Model {
        trace,
        baseline,
        has_queue,
        chance: PythonRandom::new(seed),
        now: SimTime::ZERO,
        by_name: trace.fleet.by_name().into_iter().map(switchyard_model::NodeId::index).collect(),
        free: trace.nodes.iter().map(|node| node.allocatable).collect(),
        promised: vec![Amounts::default(); trace.nodes.len()],
        gains: Vec::new(),
        pending: Vec::new(),
        running: Running::new(trace),
        releases: BTreeSet::new(),
        stays: Vec::new(),
    };
    let mut coming = trace.jobs.iter().map(|job| job.job.spec.submit).enumerate().peekable();
    let mut last_news = SimTime::ZERO;
    loop {
        let mut is_news = model.release();
        while let Some((job, submit)) = coming.next_if(|(_, submit)| *submit <= model.now) {
            PodKey::of_job(trace, job).for_each(|key| model.create(key, submit));
            is_news = true;
        }
        let has_acted = model.pass();
        last_news = if is_news || has_acted { model.now } else { last_news };
        let event = model
            .releases
            .first()
            .map(|(at, _)| *at)
            .into_iter()
            .chain(coming.peek().map(|(_, at)| *at))
            .min();
        let retry = model
            .next_retry(has_acted)
            .filter(|at| event.is_some() || *at <= last_news + POOL_FLUSH + POOL_FLUSH);
        let Some(next) = event.into_iter().chain(retry).min().filter(|next| *next < SimTime::MAX) else {
            break;
        };
        model.now = next_tick(next.max(model.now + TICK), TICK);
    }
    let left = model.pending.iter().map(|pod| (pod.key, pod.created)).collect();
    Schedule { tick: Some(TICK), ..Schedule::until_last_release(model.stays, left) }
}

impl Model<'_> {
    fn create(&mut self, key: PodKey, created: SimTime) {
        let spec = key.spec(self.trace);
        let first = match self.baseline {
            Baseline::Fifo | Baseline::Random { .. } => 0,
            Baseline::Largest => spec.requests.gpus as i64,
            Baseline::Preempt => spec.priority.into(),
        };
        let rank = (Reverse(first), self.trace.jobs[key.job].job.spec.submit);
        let place = self.pending.partition_point(|other| (other.rank, other.key) < (rank, key));
        self.pending.insert(
            place,
            Pending { key, rank, created, stage: Stage::Active, failed: None, nominated: None },
        );
    }

    /// Whether any pod has left.
    fn release(&mut self) -> bool {
        let (before, now) = (self.gains.len(), self.now);
        while let Some(&(at, place)) = self.releases.first().filter(|(at, _)| *at <= now) {
            self.releases.remove(&(at, place));
            let Stay { pod, node, ending, .. } = self.stays[place];
            self.free[node as usize] = self.free[node as usize].plus(pod.spec(self.trace).requests);
            self.gains.push(node as usize);
            if ending == Ending::Finished {
                self.running.remove(place, &self.stays[place]);
            }
        }
        let has_freed = self.gains.len() > before;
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
        has_freed
    }

    /// The next moment at which a pod may be tried although none comes or goes.
    fn next_retry(&self, has_acted: bool) -> Option<SimTime> {
        let draws = matches!(self.baseline, Baseline::Random { .. }) && self.now < LAB_HORIZON;
        let of = |pod: &Pending| match pod.stage {
            _ if draws && self.draws_when_idle() => Some(TICK),
            Stage::Active => (has_acted || draws).then_some(TICK),
            Stage::Backoff => Some(BACKOFF),
            Stage::Pool => Some(POOL_FLUSH),
        };
        Some(next_tick(self.now + TICK, self.pending.iter().filter_map(of).min()?))
    }

    fn draws_when_idle(&self) -> bool {
        self.baseline == Baseline::Random { draws_when_idle: true }
    }

    /// Tries each active pod once. Whether any was bound or has preempted.
    fn pass(&mut self) -> bool {
        let mut order: Vec<usize> =
            (0..self.pending.len()).filter(|place| self.pending[*place].stage == Stage::Active).collect();
        if self.pending.is_empty() || order.is_empty() && !self.draws_when_idle() {
            return false;
        }
        let mut nodes = self.by_name.clone();
        if matches!(self.baseline, Baseline::Random { .. }) {
            self.chance.shuffle(&mut order);
            self.chance.shuffle(&mut nodes);
        }
        let (first_new, mut evicted, mut is_bound) =
            (self.stays.len(), Vec::new(), vec![false; self.pending.len()]);
        for place in order {
            let pod = self.pending[place];
            let news = pod
                .failed
                .map(|(_, seen)| &self.gains[seen..])
                .filter(|gains| gains.len() < nodes.len())
                .unwrap_or(&nodes);
            let mut candidates = pod.nominated.iter().chain(&nodes);
            let fits = |node: &&usize| self.has_room(&pod, **node, Amounts::default());
            if let Some(&node) =
                news.iter().chain(&pod.nominated).find(fits).and_then(|_| candidates.find(fits))
            {
                self.bind(pod, node);
                is_bound[place] = true;
                continue;
            }
            let may_preempt = self.baseline == Baseline::Preempt && pod.nominated.is_none();
            let plan = |node: &usize| {
                let priority = pod.key.spec(self.trace).priority;
                victims(&self.running, *node, priority, &|freed| self.has_room(&pod, *node, freed))
                    .map(|found| (found, *node))
            };
            let chosen = may_preempt.then(|| {
                news.iter()
                    .find_map(plan)
                    .and_then(|_| nodes.iter().filter_map(plan).min_by_key(|(found, _)| found.cost()))
            });
            if let Some((found, node)) = chosen.flatten() {
                self.promised[node] = self.promised[node].plus(pod.key.spec(self.trace).requests);
                self.pending[place].nominated = Some(node);
                found.stays.iter().for_each(|&victim| self.evict(victim));
                evicted.extend(found.stays);
            }
            self.pending[place].failed = Some((self.now, self.gains.len()));
            self.pending[place].stage = if self.has_queue { Stage::Pool } else { Stage::Active };
        }
        let mut is_bound = is_bound.into_iter();
        self.pending.retain(|_| is_bound.next() != Some(true));
        // Pods are not evicted in the pass that binds them.
        (first_new..self.stays.len())
            .for_each(|place| self.running.add(place, &self.stays[place], self.trace));
        evicted.iter().for_each(|&victim| self.create(self.stays[victim].pod, self.now));
        self.stays.len() > first_new || !evicted.is_empty()
    }

    /// Whether the pod fits on the node if `freed` were free there too. What is promised to others doesn't count.
    fn has_room(&self, pod: &Pending, node: usize, freed: Amounts) -> bool {
        let spec = pod.key.spec(self.trace);
        let own = if pod.nominated == Some(node) { spec.requests } else { Amounts::default() };
        let room = self.free[node].minus(self.promised[node].minus(own)).plus(freed);
        room.covers(&spec.requests) && spec.accepts(node as u32, &self.trace.nodes[node])
    }

    fn bind(&mut self, pod: Pending, node: usize) {
        let requests = pod.key.spec(self.trace).requests;
        self.free[node] = self.free[node].minus(requests);
        if let Some(nominated) = pod.nominated {
            self.promised[nominated] = self.promised[nominated].minus(requests);
            self.gains.push(nominated);
        }
        let end = self.now + self.trace.jobs[pod.key.job].duration;
        let released = next_tick(end.max(self.now + TICK), TICK);
        self.releases.insert((released, self.stays.len()));
        let (created, bound) = (pod.created, self.now);
        self.stays.push(Stay {
            pod: pod.key,
            node: node as u32,
            created,
            bound,
            end,
            released,
            ending: Ending::Finished,
        });
    }

    fn evict(&mut self, place: usize) {
        let stay = &mut self.stays[place];
        self.running.remove(place, stay);
        self.releases.remove(&(stay.released, place));
        (stay.end, stay.released, stay.ending) = (self.now, self.now + GRACE, Ending::Evicted);
        self.releases.insert((stay.released, place));
    }
}
