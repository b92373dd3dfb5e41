//! What KAI keeps between cycles, and the order of one cycle.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, SimDuration, SimTime};

use super::Rules;
use super::amount::{Amount, ONE_GPU, Resource, UNLIMITED};
use super::config::{Eviction, Stage};
use super::dead_ends::{DeadEnds, FailedSearches};
use super::nodes::{FreeGpus, NodeTable};
use super::roster::Roster;
use super::session::{Outlook, Session};
use super::shares::{Share, fair_shares};
use crate::cluster::Cluster;
use crate::decision::Log;
use crate::engine::{Engine, Event, Quota};
use crate::transaction::Transaction;
use crate::tree::QueueId;
use crate::{Action, Decision, Draws, LimitKind, Pod, QueueScheduler};

/// The time between two cycles of the real scheduler.
const PERIOD: SimDuration = SimDuration::from_secs(1);

/// How many cycles in a row repeat a search that failed by chance. The real scheduler never gives up, but a run must end.
const MAX_RETRIES: u32 = 10;

/// The state that KAI keeps between cycles.
#[derive(Clone, Debug)]
pub(super) struct Kai {
    rules: Arc<Rules>,
    /// The cached node table, or `None` after a node has changed.
    nodes: Option<Arc<NodeTable>>,
    roster: Roster,
    stale_since: BTreeMap<JobId, SimTime>,
    next_cycle: Option<SimTime>,
    /// The cycles since anything last happened.
    retries: u32,
    /// Set if the last cycle placed and evicted nothing, and nothing has happened since.
    standstill: Option<Standstill>,
    /// The shares and the failed searches of the last cycle, while the pods are as they were at its end. They save the next
    /// cycle, and above all the one that explains the pending jobs, from repeating those searches.
    failed: Option<(Vec<Share>, FailedSearches)>,
}

/// While nothing changes, only the actions that failed by chance can have another result.
#[derive(Clone, Debug)]
struct Standstill {
    unlucky: Vec<Stage>,
    until: Option<SimTime>,
}

impl Kai {
    pub(super) fn new(rules: Rules) -> Kai {
        let roster = Roster::new(rules.queues.len());
        Kai {
            rules: Arc::new(rules),
            nodes: None,
            roster,
            stale_since: BTreeMap::new(),
            next_cycle: None,
            retries: 0,
            standstill: None,
            failed: None,
        }
    }

    /// Brings the node table and the roster up to date.
    fn catch_up(&mut self, cluster: &Cluster) -> Arc<NodeTable> {
        let nodes = self.nodes.get_or_insert_with(|| {
            // What a pending request for GPU memory counts as depends on the nodes.
            self.roster.changed.extend(&cluster.waiting);
            Arc::new(NodeTable::new(cluster, &self.rules.topologies))
        });
        self.roster.refresh(cluster, nodes);
        Arc::clone(nodes)
    }

    fn shares(&self, cluster: &Cluster, nodes: &NodeTable) -> Vec<Share> {
        fair_shares(&cluster.tree, &self.rules.queues, &self.roster.requests(cluster), nodes.total)
    }

    fn plan_next_cycle(
        &mut self,
        cluster: &Cluster,
        outlook: &Outlook,
        decisions: &[Decision],
        now: SimTime,
    ) {
        // Evicting a pod that never started changes nothing, so the next cycle would only repeat it.
        let has_effect = |decision: &Decision| match &decision.action {
            Action::Evict(pods, _) => pods.iter().any(|&key| !cluster.pod(key).is_some_and(Pod::is_pending)),
            _ => true,
        };
        let has_changed = decisions.iter().any(has_effect);
        self.retries = if has_changed { 0 } else { self.retries.saturating_add(1) };
        let retry = (outlook.was_unlucky && self.retries <= MAX_RETRIES).then(|| now + PERIOD);
        let at_once = (has_changed && outlook.is_unsettled).then_some(now);
        self.next_cycle = [at_once, retry, outlook.timer].into_iter().flatten().min();
    }
}

impl Session<'_> {
    /// Ends the explanation of every job that still has pending pods.
    fn write_verdicts(&mut self) {
        if !self.log.explains_pending {
            return;
        }
        let mut verdicts = std::mem::take(&mut self.log.verdicts);
        for waiting in self.roster.waiting.all() {
            verdicts.entry(waiting.ticket.job()).or_insert_with(|| self.untried_step(&waiting));
        }
        for (job, step) in verdicts {
            self.log.note(job, || step);
        }
    }
}

impl Engine for Kai {
    fn observe(&mut self, event: Event<'_>, cluster: &mut Cluster, now: SimTime) {
        match event {
            Event::JobAdded(job) => self.roster.add(&cluster.jobs[&job]),
            Event::JobRemoved(entry) => {
                self.roster.remove(entry.job.id, &cluster.tree);
                self.stale_since.remove(&entry.job.id);
            }
            Event::PodChanged(pod) => _ = self.roster.changed.insert(pod.job),
            Event::NodeChanged(_) => self.nodes = None,
        }
        let has_work =
            !cluster.waiting.is_empty() || !self.roster.changed.is_empty() || !self.stale_since.is_empty();
        (self.next_cycle, self.retries, self.standstill) = (has_work.then_some(now), 0, None);
        self.failed = None;
    }

    fn cycle(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log) {
        let nodes = self.catch_up(cluster);
        if cluster.waiting.is_empty() && self.roster.below_minimum.is_empty() {
            self.stale_since.clear();
            self.next_cycle = None;
            return;
        }
        let shares = self.shares(cluster, &nodes);
        // A limited budget has to pay for every search, or its results would depend on what is remembered.
        let failed = self.failed.take().filter(|(before, _)| *before == shares && log.budget.is_unlimited());
        // Until another cycle is due, reclaim and preempt would only fail again, which changes no job's last step.
        let skips_searches = log.explains_pending
            && !log.explains_failures
            && failed.is_some()
            && self.next_cycle.is_none_or(|due| due > now);
        let mut session = Session {
            shares,
            free: FreeGpus::new(cluster, &nodes),
            transaction: Transaction::new(cluster),
            rules: &self.rules,
            nodes: &nodes,
            roster: &mut self.roster,
            ghosts: Vec::new(),
            dead_ends: DeadEnds::after(failed.map(|(_, searches)| searches).unwrap_or_default()),
            now,
            draws,
            log,
            outlook: Outlook::default(),
        };
        let standstill = self.standstill.take().filter(|standstill| {
            !session.log.explains_pending && standstill.until.is_none_or(|until| session.is_before(until))
        });
        let mut unlucky = Vec::new();
        for stage in &self.rules.config.stages {
            let would_repeat =
                standstill.as_ref().is_some_and(|standstill| !standstill.unlucky.contains(stage))
                    || skips_searches && matches!(stage, Stage::Evict(Eviction::Reclaim | Eviction::Preempt));
            if would_repeat && !session.has_changes() {
                continue;
            }
            match *stage {
                Stage::Allocate => session.allocate(),
                Stage::Evict(action) => session.evict_for_pending_jobs(action),
                Stage::StaleGangEviction => session.evict_stale_gangs(&mut self.stale_since),
            }
            if std::mem::take(&mut session.outlook.was_unlucky) {
                unlucky.push(*stage);
            }
        }
        session.write_verdicts();
        session.outlook.was_unlucky = !unlucky.is_empty();
        self.standstill =
            (!session.has_changes()).then_some(Standstill { unlucky, until: session.outlook.timer });
        let Session { transaction, outlook, shares, dead_ends, .. } = session;
        self.failed = transaction.has_only_placed().then(|| (shares, dead_ends.into_searches()));
        transaction.commit();
        self.plan_next_cycle(cluster, &outlook, &log.decisions, now);
    }

    fn wake_at(&self, _: &Cluster, now: SimTime) -> Option<SimTime> {
        self.next_cycle.map(|time| time.max(now))
    }

    fn quotas(&self, cluster: &Cluster) -> Vec<Quota> {
        let finite = |bound: Amount| (bound.gpu() != UNLIMITED).then(|| in_gpus(bound));
        let reclaims = self.rules.config.reclaims();
        let queues = self.rules.queues.iter().zip(&cluster.queues);
        queues
            .map(|(spec, load)| Quota {
                quota: finite(spec.quota),
                limit: finite(spec.limit),
                used: load.held.gpus(),
                reclaims,
            })
            .collect()
    }

    fn other_limits(&self, queue: QueueId, cluster: &Cluster) -> Vec<LimitKind> {
        let (limit, total) = (self.rules.queues[queue].limit, cluster.capacity());
        [("cpu", Resource::Cpu, total.cpu_milli), ("memory", Resource::Memory, total.memory_bytes)]
            .into_iter()
            .filter(|&(_, resource, total)| limit[resource] < total)
            .map(|(name, ..)| LimitKind::Resource(name.into()))
            .collect()
    }

    fn clone_box(&self) -> Box<dyn Engine> {
        Box::new(self.clone())
    }
}

/// What the next cycle will compute for a queue.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct QueueShare {
    /// The GPUs of the running and pending pods in it and below it.
    pub requested_gpus: f64,
    /// Its fair share of the GPUs.
    pub gpus: f64,
    /// Its fair share of the CPU cores.
    pub cpus: f64,
}

/// The fair share of each queue, in the order of [`QueueScheduler::status`], or `None` if the scheduler isn't KAI.
pub fn queue_shares(scheduler: &QueueScheduler) -> Option<Vec<QueueShare>> {
    let mut kai = scheduler.engine.downcast::<Kai>()?.clone();
    let cluster = &scheduler.cluster;
    let nodes = kai.catch_up(cluster);
    let share = |(share, requested): (Share, Amount)| QueueShare {
        requested_gpus: in_gpus(requested),
        gpus: in_gpus(share.fair),
        cpus: share.fair[Resource::Cpu] as f64 / 1000.0,
    };
    Some(kai.shares(cluster, &nodes).into_iter().zip(kai.roster.requests(cluster)).map(share).collect())
}

fn in_gpus(amount: Amount) -> f64 {
    amount.gpu() as f64 / ONE_GPU as f64
}
