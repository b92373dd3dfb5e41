//! The state of one cycle, and the operations that all actions share.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{JobId, SimTime};

use super::config::{Config, Plugin, Tiers};
use super::extended::Extended;
use super::heap::shuffle;
use super::hypernodes::HyperNodeId;
use super::resources::{Resources, TOLERANCE};
use super::shares::Entitlement;
use super::topology::Network;
use super::{Phase, Volcano};
use crate::cluster::{Cluster, JobEntry};
use crate::decision::Log;
use crate::transaction::{Checkpoint, Operation, Transaction};
use crate::tree::QueueId;
use crate::{Action, Binding, Draws, Job, Pod, PodKey, Subject, Usage};

/// The state of one scheduling cycle.
pub(super) struct Session<'a> {
    pub(super) engine: &'a Volcano,
    pub(super) config: &'a Config,
    pub(super) cluster: Transaction<'a>,
    pub(super) now: SimTime,
    pub(super) draws: &'a mut dyn Draws,
    pub(super) log: &'a mut Log,
    pub(super) total: Resources,
    pub(super) entitlements: Vec<Entitlement>,
    pub(super) extended: Vec<Extended>,
    /// Each queue's allocation as a fraction of what it deserves. A parent's isn't updated during the cycle.
    pub(super) shares: Vec<f64>,
    /// A queue that has both jobs and children. It stops all scheduling.
    pub(super) parent_with_jobs: Option<QueueId>,
    pub(super) network: Option<Network<'a>>,
    /// The jobs that have left the phase Pending.
    pub(super) enqueued: BTreeSet<JobId>,
    /// The pods that were placed on idle resources, and whether they were then bound.
    pub(super) placed: BTreeMap<PodKey, bool>,
    /// Whether this action or a later one scores nodes. If not, `unseen` and `score_offsets` aren't kept up to date.
    pub(super) scores_again: bool,
    /// The pods that were evicted, even if that was undone. The least and balanced scores no longer see them.
    unseen: BTreeSet<PodKey>,
    /// What the least-requested and balanced scores see on a node besides its bound pods: requests, and requests with
    /// defaults filled in.
    pub(super) score_offsets: BTreeMap<u32, (Usage, Usage)>,
    /// The pods whose last attempt involved an eviction, and where.
    pub(super) nominations: BTreeMap<PodKey, u32>,
    /// The nominated pods for which an action has looked for a node.
    pub(super) examined: BTreeSet<PodKey>,
    /// The HyperNodes that jobs were placed in.
    pub(super) hypernodes: BTreeMap<JobId, HyperNodeId>,
    /// Whether a job was stopped by something that depends on the draws.
    pub(super) was_unlucky: Cell<bool>,
}

/// What a cycle leaves to be written to jobs and pods.
pub(super) struct Outcome {
    pub(super) jobs: Vec<JobUpdate>,
    /// The pods that held idle resources for a job that couldn't start.
    pub(super) unbound: Vec<PodKey>,
    pub(super) evicted: Vec<PodKey>,
    pub(super) was_unlucky: bool,
    pub(super) nominations: BTreeMap<PodKey, u32>,
}

pub(super) struct JobUpdate {
    pub(super) job: JobId,
    pub(super) phase: Phase,
    pub(super) hypernode: Option<Arc<str>>,
    /// Whether pods of the job were bound or evicted.
    pub(super) has_changed_pods: bool,
}

/// A job's pods, counted by state.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Tally {
    /// The job's `minMember`.
    pub(super) minimum: u32,
    /// Running, placed in this cycle, or succeeded.
    pub(super) ready: u32,
    pub(super) pipelined: u32,
    /// Pending pods that request something.
    pub(super) pending: u32,
    /// Pending pods that request nothing. Backfill can always place them, so they count as ready.
    pub(super) best_effort: u32,
}

impl Tally {
    pub(super) fn of(JobEntry { job, pending_pods, .. }: &JobEntry) -> Tally {
        let mut tally = Tally { minimum: job.min_pods, ..Tally::default() };
        if job.volcano.awaits_pods {
            return tally;
        }
        // Every cycle counts all pending jobs, so the usual kind is counted without looking at its pods.
        if job.volcano.is_uniform && *pending_pods as usize == job.pods.len() {
            return Tally { pending: *pending_pods, ..tally };
        }
        for pod in &job.pods {
            if pod.is_pending() {
                *(if is_best_effort(&pod.spec) { &mut tally.best_effort } else { &mut tally.pending }) += 1;
            } else if pod.pipelined.is_some() {
                tally.pipelined += 1;
            } else if !pod.is_terminating {
                tally.ready += 1;
            }
        }
        tally
    }

    /// Its pods, without those that are terminating.
    pub(super) const fn valid(self) -> u32 {
        self.ready + self.pipelined + self.pending + self.best_effort
    }

    pub(super) const fn is_ready(self) -> bool {
        self.ready + self.best_effort >= self.minimum
    }

    /// How many more pods need a place, now or once terminating pods are gone.
    pub(super) const fn missing(self) -> u32 {
        self.minimum.saturating_sub(self.ready + self.pipelined + self.best_effort)
    }
}

pub(super) fn is_best_effort(spec: &PodSpec) -> bool {
    spec.requests == Amounts::default() && spec.extended.is_empty()
}

/// Why a queue doesn't allow a request.
#[derive(Clone, Copy, Debug)]
pub(super) enum Refusal {
    Closed(QueueId),
    ParentWithJobs(QueueId),
    /// The queue or ancestor, the resource, and the most that it may use.
    Limit(QueueId, usize, f64),
    /// The queue or ancestor, the index of an [`Extended`] resource, and the request.
    Extended(QueueId, usize, f64),
}

/// Asks the tiers in turn, and returns the reason for a rejection. A permit means that later tiers aren't asked.
pub(super) fn vote<E>(tiers: &Tiers, mut permits: impl FnMut(Plugin) -> Result<bool, E>) -> Result<(), E> {
    for tier in tiers {
        let mut is_permitted = false;
        for &plugin in tier {
            is_permitted |= permits(plugin)?;
        }
        if is_permitted {
            break;
        }
    }
    Ok(())
}

impl<'a> Session<'a> {
    pub(super) fn open(
        engine: &'a Volcano,
        cluster: &'a mut Cluster,
        now: SimTime,
        draws: &'a mut dyn Draws,
        log: &'a mut Log,
    ) -> Session<'a> {
        let config = &*engine.config;
        let is_parent_with_jobs =
            |&queue: &QueueId| engine.job_counts[queue] > 0 && !cluster.tree[queue].children.is_empty();
        let network = engine.hypernodes.as_ref().zip(config.topology);
        let mut order = engine.queues_with_jobs();
        shuffle(&mut order, draws, |queues| Subject::Queue(queues));
        let mut session = Session {
            engine,
            config,
            now,
            draws,
            log,
            total: engine.total(cluster),
            entitlements: engine.entitlements(cluster, &order),
            extended: engine.extended_entitlements(cluster, &order),
            shares: Vec::new(),
            parent_with_jobs: (0..cluster.tree.len()).find(is_parent_with_jobs),
            network: network.map(|(tree, scoring)| Network::new(tree, scoring, &cluster.nodes)),
            enqueued: BTreeSet::new(),
            placed: BTreeMap::new(),
            scores_again: true,
            unseen: BTreeSet::new(),
            score_offsets: BTreeMap::new(),
            nominations: BTreeMap::new(),
            examined: BTreeSet::new(),
            hypernodes: BTreeMap::new(),
            was_unlucky: Cell::new(false),
            cluster: Transaction::new(cluster),
        };
        session.shares = (0..engine.specs.len()).map(|queue| session.current_share(queue)).collect();
        session
    }

    pub(super) fn entry(&self, job: JobId) -> &JobEntry {
        &self.cluster.jobs[&job]
    }

    pub(super) fn job(&self, job: JobId) -> &Job {
        &self.entry(job).job
    }

    pub(super) fn pod(&self, pod: PodKey) -> &Pod {
        &self.job(pod.job).pods[pod.index as usize]
    }

    pub(super) fn request(&self, pod: PodKey) -> Usage {
        Usage::of_pod(self.pod(pod).spec.requests)
    }

    pub(super) fn held(&self, queue: QueueId) -> Resources {
        self.cluster.queues[queue].held.into()
    }

    fn current_share(&self, queue: QueueId) -> f64 {
        let deserved = self.entitlements[queue].deserved;
        if self.config.uses_capacity() && deserved.is_empty() {
            1.0
        } else {
            self.held(queue).dominant_share(deserved)
        }
    }

    pub(super) fn is_enqueued(&self, job: &Job) -> bool {
        job.volcano.phase != Phase::Pending || self.enqueued.contains(&job.id)
    }

    /// The jobs among `jobs` that the actions consider, by queue. They are enqueued and have enough pods.
    pub(super) fn active_jobs(
        &self,
        jobs: &BTreeSet<JobId>,
        include: fn(&Self, &Job, Tally) -> bool,
    ) -> Vec<Vec<JobId>> {
        let mut queues = vec![Vec::new(); self.shares.len()];
        for entry in jobs.iter().map(|&job| self.entry(job)) {
            let tally = Tally::of(entry);
            let has_enough_pods = tally.valid() >= tally.minimum || !self.config.has_gangs;
            if self.is_enqueued(&entry.job) && has_enough_pods && include(self, &entry.job, tally) {
                queues[entry.queue].push(entry.job.id);
            }
        }
        queues
    }

    /// Whether a job's placed pods may be bound.
    pub(super) const fn can_start(&self, tally: Tally) -> bool {
        tally.is_ready() || !self.config.has_gangs
    }

    pub(super) fn is_overdue(&self, job: &Job) -> bool {
        self.engine.deadline(job).is_some_and(|deadline| deadline <= self.now)
    }

    /// Whether a job that can't start yet keeps its tentative placements for the rest of the cycle.
    pub(super) fn may_hold(&self, job: &Job, tally: Tally) -> bool {
        let permits = |plugin| match plugin {
            Plugin::Gang if tally.missing() > 0 => Err(()),
            Plugin::Gang => Ok(true),
            _ => Ok(self.is_overdue(job)),
        };
        vote(&self.config.holding_voters, permits).is_ok()
    }

    /// Why a queue takes nothing at all.
    pub(super) fn blockage(&self, queue: QueueId) -> Option<Refusal> {
        let closed = (!self.engine.specs[queue].is_open).then_some(Refusal::Closed(queue));
        self.parent_with_jobs.map(Refusal::ParentWithJobs).or(closed)
    }

    /// The most that a queue may use. Under proportion, what it deserves is a hard cap.
    pub(super) fn cap(&self, queue: QueueId) -> Resources {
        let Entitlement { limit, deserved } = self.entitlements[queue];
        if self.config.uses_capacity() { limit } else { deserved }
    }

    /// Why a queue doesn't allow this many such pods on top of its allocation, if it doesn't.
    pub(super) fn refusal(&self, queue: QueueId, pod: &PodSpec, pods: u32) -> Option<Refusal> {
        if !self.config.limits_queues {
            return None;
        }
        let request = Resources::from(Usage::of_pod(pod.requests) * pods.into());
        let exceeded = |queue: QueueId| {
            let cap = self.cap(queue);
            let after = self.held(queue) + request;
            let resource = after.excess(cap, request)?;
            // A share of 2 GPUs can come out as 1.9999999, depending on the order in which the queues were visited.
            if after[resource] < cap[resource] + TOLERANCE {
                self.was_unlucky.set(true);
            }
            Some(Refusal::Limit(queue, resource, cap[resource]))
        };
        let basic = self.blockage(queue).or_else(|| self.cluster.tree.path(queue).find_map(exceeded));
        basic.or_else(|| self.extended_refusal(queue, pod, pods))
    }

    pub(super) fn is_overused(&self, queue: QueueId) -> bool {
        self.config.skips_overused_queues && self.entitlements[queue].deserved.fits_in(self.held(queue))
    }

    /// Places a pod on idle resources, or pipelines it on those of terminating pods.
    pub(super) fn assign(&mut self, pod: PodKey, node: u32, operation: Operation) {
        let binding = Binding::new(node, self.now);
        if operation == Operation::Place {
            self.cluster.place(pod, binding);
            self.placed.insert(pod, false);
        } else {
            self.cluster.pipeline(pod, binding);
            self.offset_scores(pod, node, 1);
        }
        self.nominations.remove(&pod);
        self.recount(pod, node, 1);
    }

    pub(super) fn evict(&mut self, pod: PodKey, node: u32) {
        self.cluster.evict(pod);
        if self.scores_again && self.unseen.insert(pod) {
            self.offset_scores(pod, node, -1);
        }
        self.recount(pod, node, -1);
    }

    /// The changes since a checkpoint, with their nodes.
    pub(super) fn changes(&self, checkpoint: Checkpoint) -> Vec<(PodKey, u32, Operation)> {
        let changes = self.cluster.changes_since(checkpoint).iter();
        let located = changes.filter_map(|change| {
            let pod = self.pod(change.pod);
            Some((change.pod, pod.bound.as_ref().or(pod.pipelined.as_ref())?.node, change.operation))
        });
        located.collect()
    }

    pub(super) fn undo(&mut self, checkpoint: Checkpoint) {
        let changes = self.changes(checkpoint);
        self.cluster.roll_back(checkpoint);
        for (pod, node, operation) in changes {
            match operation {
                Operation::Place => _ = self.placed.remove(&pod),
                Operation::Pipeline => self.offset_scores(pod, node, -1),
                _ => {}
            }
            self.recount(pod, node, if operation == Operation::Evict { 1 } else { -1 });
        }
    }

    /// Binds the pods that were placed since a checkpoint.
    pub(super) fn bind(&mut self, job: JobId, checkpoint: Checkpoint) {
        let mut bindings = Vec::new();
        for (pod, node, operation) in self.changes(checkpoint) {
            if operation == Operation::Place {
                self.placed.insert(pod, true);
                bindings.push((pod, Binding::new(node, self.now)));
            }
        }
        if !bindings.is_empty() {
            self.note_start(job, bindings.len());
            self.log.decide(job, Action::Bind(bindings));
        }
    }

    fn offset_scores(&mut self, pod: PodKey, node: u32, sign: i64) {
        if !self.scores_again {
            return;
        }
        let spec = &self.pod(pod).spec;
        let (requests, with_defaults) = (Usage::from(spec.requests), Usage::from(spec.scored_requests));
        let offsets = self.score_offsets.entry(node).or_default();
        offsets.0 += requests * sign;
        offsets.1 += with_defaults * sign;
    }

    fn recount(&mut self, pod: PodKey, node: u32, sign: i64) {
        let (queue, change) = (self.entry(pod.job).queue, self.request(pod) * sign);
        self.shares[queue] = self.current_share(queue);
        if let Some(network) = &mut self.network {
            network.add(node, change);
        }
    }

    pub(super) fn close(mut self) -> Outcome {
        self.note_pending_jobs();
        let evicted = self.cluster.evicted_since(Checkpoint::default());
        let placed =
            |is_bound: bool| self.placed.iter().filter(move |pod| *pod.1 == is_bound).map(|pod| *pod.0);
        let changed: BTreeSet<JobId> =
            placed(true).chain(evicted.iter().copied()).map(|pod| pod.job).collect();
        let mut jobs = changed.clone();
        jobs.extend(self.engine.unsettled.iter().chain(self.hypernodes.keys()));
        let update = |job: JobId| JobUpdate {
            job,
            phase: self.final_phase(self.job(job)),
            hypernode: self.hypernode_name(job),
            has_changed_pods: changed.contains(&job),
        };
        let jobs = jobs.into_iter().map(update).collect();
        let unbound = placed(false).collect();
        self.cluster.commit();
        Outcome { jobs, unbound, evicted, was_unlucky: self.was_unlucky.get(), nominations: self.nominations }
    }

    fn final_phase(&self, job: &Job) -> Phase {
        let was_running = |(key, pod): &(PodKey, &Pod)| pod.is_running() && !self.placed.contains_key(key);
        let running = job.keyed_pods().filter(was_running).count();
        let succeeded = job.pods.iter().filter(|pod| pod.has_ended).count();
        if running > 0 && !Tally::of(self.entry(job.id)).is_ready() {
            Phase::Unknown
        } else if running + succeeded >= job.min_pods as usize {
            Phase::Running
        } else if job.volcano.phase == Phase::Inqueue || self.enqueued.contains(&job.id) {
            Phase::Inqueue
        } else {
            Phase::Pending
        }
    }
}
