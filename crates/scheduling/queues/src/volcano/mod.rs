//! A model of the [Volcano](https://volcano.sh) 1.15 scheduler. `docs/models/kubernetes.md` lists its limits.
//!
//! Each cycle opens a `Session`, runs the configured actions on it (`enqueue`, `allocate` and `evict`), and closes it.
//!
//! # Rules
//!
//! A cycle runs the configured actions in order. Queues go by `spec.priority`, then by lower share, then by age. Jobs
//! in a queue go by the plugins in order: `priority`, `gang` (jobs below `minMember` first), `drf` (lower dominant
//! share) and `sla` (earlier deadline), and then by age.
//!
//! - **Enqueue:** Moves a job from Pending to Inqueue if its `minResources` fit within 1.2 times the cluster and within
//!   its queue's limit. A job without `minResources` always passes. A Volcano Job has no pods until then.
//! - **Allocate:** Places pods on the best-scoring nodes until the job reaches `minMember`, or undoes them all. Further
//!   pods get one turn each. A pod that fits only once terminating pods are gone is *pipelined*: it holds that room for
//!   this cycle.
//! - **Backfill:** Places pods that request nothing. Unlike Slurm's backfill, it never places a pod that requests a
//!   GPU.
//! - **Preempt:** Evicts pods in the same queue until a job reaches `minMember`, on the best-scoring node where that
//!   works.
//! - **Reclaim:** Does the same with pods in other queues, on any node where that works.
//!
//! | Plugin | A queue deserves | It may use |
//! |---|---|---|
//! | proportion | Its part of the cluster by weight, up to what it requests. What one queue doesn't need goes to the others. | What it deserves |
//! | capacity | `spec.deserved` | Its capability, less other queues' guarantees. With `enableHierarchy`, every ancestor's limit applies too. |
//!
//! The plugins of a tier each name possible victims on a node, and their answers are intersected. The first tier with
//! any victims decides.
//!
//! | Plugin | Names | For |
//! |---|---|---|
//! | priority | Pods of jobs with a lower priority | preempt |
//! | drf | Pods of jobs that would keep at least the preemptor's share | preempt |
//! | gang | Pods above their job's `minMember` | both |
//! | conformance | All but system-critical pods | both |
//! | proportion, capacity | Pods of queues that have more than they deserve | reclaim |
//!
//! The **sla** plugin lets an overdue job be enqueued, and lets it keep a partial placement if sla is in a tier before
//! gang. The **network-topology-aware** plugin puts a job with `networkTopology` in the fullest HyperNode of the lowest
//! tier that has room for all its pods.
//!
//! Ties between nodes, and the order in which victims are looked at, are drawn from the run's seed.
//!
//! # An example of scores
//!
//! Here is how the two policies score two 8-GPU nodes for a pod with 1 GPU and 1 CPU:
//!
//! | Policy | The node holds | Least requested | Balanced | Taints | Binpack | Total |
//! |---|---|---|---|---|---|---|
//! | `volcano` | nothing | 98 | 94 | 300 | 1.04 | **493.04** |
//! | `volcano` | one such pod | 98 | 88 | 300 | 2.08 | 488.08 |
//! | `volcano-binpack` | nothing | 98 | 94 | 300 | 102.08 | 594.08 |
//! | `volcano-binpack` | one such pod | 98 | 88 | 300 | 204.17 | **690.17** |
//!
//! # Your own configuration and teams
//!
//! With your own scheduler ConfigMap, the model follows its actions, tiers, `enable...` switches and plugin
//! arguments. `volcano-binpack` keeps your binpack weights if they already count GPUs. Teams become queues under
//! the capacity plugin, with the quota as `deserved` and the quota plus the borrowing limit as `capability`.
//! Turning reclaim on adds the reclaim action and makes every queue reclaimable.
//!
//! # Differences from the real scheduler
//!
//! - `capability` and `guarantee` apply to every resource by name when pods are allocated. Enqueuing only checks
//!   CPU, memory and `nvidia.com/gpu`.
//! - Pod affinity, topology spread, preferred node affinity and image locality are ignored. A forecast's headline
//!   names the required affinity and spread rules that it ignores.
//! - Above 100 nodes, Volcano scores only some of the nodes that fit. The model scores all of them.
//! - Volcano runs a cycle every second. The model runs one when something changes. If other random draws might have
//!   let a job go on, it tries again each second, up to 8 times.
//!
//! Configurations without the gang plugin, the enqueue action or a queue plugin, most `enable...` switches, and the
//! arguments of overcommit and network-topology-aware weren't recorded. Their rules are assumed.

mod allocate;
mod backlog;
mod causes;
mod config;
mod enqueue;
mod evict;
mod explain;
mod extended;
mod heap;
mod hypernodes;
mod nodes;
mod options;
mod order;
mod queue_specs;
mod resources;
mod score;
mod session;
mod shares;
mod topology;
mod victims;

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_kube::Amounts;
use switchyard_model::{JobId, SimDuration, SimTime};

use self::backlog::Backlog;
use self::config::{Config, Pass, Plugin};
use self::hypernodes::HyperNodes;
use self::nodes::are_alike;
pub use self::options::{JobOptions, NetworkTopology, Phase};
use self::queue_specs::QueueSpec;
use self::resources::{CPU, MEMORY, Resources};
use self::session::{Outcome, Session, is_best_effort};
use self::shares::Entitlement;
use crate::cluster::{Cluster, QueueLoad};
use crate::decision::Log;
use crate::engine::{Built, Engine, Event, Quota, Setup};
use crate::manifest::Field;
use crate::tree::QueueId;
use crate::{Draws, Job, LimitKind, Pod, PodKey, QueueError, Usage};

pub(crate) const API_GROUP: &str = "volcano.sh";

/// Volcano starts a cycle every second. Here one runs only if it could decide something.
const PERIOD: SimDuration = SimDuration::from_secs(1);
/// How often a cycle is repeated if other draws might have let a job go on.
const MAX_RETRIES: u32 = 8;

pub(crate) fn build(setup: &Setup<'_>, packs_gpus: bool) -> Result<Built, QueueError> {
    let mut unmodeled = Vec::new();
    let config = Config::read(setup, packs_gpus, &mut unmodeled)?;
    let (tree, specs, default_queue) = queue_specs::read(setup, &config, &mut unmodeled)?;
    let hypernodes = config.topology.map(|_| HyperNodes::read(setup.objects, &mut unmodeled)).transpose()?;
    let engine = Volcano {
        config: Arc::new(config),
        job_counts: vec![0; specs.len()],
        specs: specs.into(),
        hypernodes,
        total: None,
        unsettled: BTreeSet::new(),
        backlog: Backlog::default(),
        has_more_to_do: false,
        retries: 0,
        retry_at: None,
    };
    Ok(Built { engine: Box::new(engine), tree, default_queue, unmodeled })
}

/// What lasts from one cycle to the next, besides the status in each job's [`JobOptions`].
#[derive(Clone, Debug)]
struct Volcano {
    config: Arc<Config>,
    specs: Arc<[QueueSpec]>,
    hypernodes: Option<HyperNodes>,
    /// The total capacity of all nodes, or `None` if a node has changed since the last cycle.
    total: Option<Resources>,
    /// The number of jobs in each queue.
    job_counts: Vec<u32>,
    /// The jobs whose phase is Pending or may be out of date. A cycle leaves the phases of the others alone.
    unsettled: BTreeSet<JobId>,
    backlog: Backlog,
    has_more_to_do: bool,
    /// The number of cycles in a row in which other random draws might have let a job go on.
    retries: u32,
    retry_at: Option<SimTime>,
}

impl Volcano {
    fn total(&self, cluster: &Cluster) -> Resources {
        self.total.unwrap_or_else(|| cluster.capacity().into())
    }

    fn queues_with_jobs(&self) -> Vec<QueueId> {
        (0..self.specs.len()).filter(|&queue| self.job_counts[queue] > 0).collect()
    }

    /// What each queue deserves and may use. `order` lists the queues that have jobs.
    fn entitlements(&self, cluster: &Cluster, order: &[QueueId]) -> Vec<Entitlement> {
        let mut requests: Vec<Usage> =
            cluster.queues.iter().map(|queue| queue.held + queue.pending).collect();
        let entries = self.unsettled.iter().map(|id| &cluster.jobs[id]);
        for entry in entries.filter(|entry| entry.job.volcano.awaits_pods) {
            for pod in entry.job.pods.iter().filter(|pod| pod.is_pending()) {
                requests[entry.queue] -= Usage::of_pod(pod.spec.requests);
            }
        }
        let requests = order.iter().map(|&queue| (queue, requests[queue].into())).collect();
        shares::entitlements(&self.config, &cluster.tree, &self.specs, self.total(cluster), requests)
    }

    /// When the sla plugin starts to treat a job as overdue.
    fn deadline(&self, job: &Job) -> Option<SimTime> {
        Some(job.created + job.volcano.sla_waiting_time.or(self.config.sla_waiting_time)?)
    }

    /// Writes what a cycle found to the jobs and their pods.
    fn write_status(&mut self, outcome: Outcome, cluster: &mut Cluster, now: SimTime) {
        for pod in outcome.unbound {
            cluster.update_pod(pod, |pod| pod.bound = None);
        }
        self.retries = if self.has_more_to_do { 0 } else { self.retries.saturating_add(1) };
        self.retry_at = (outcome.was_unlucky && self.retries < MAX_RETRIES).then(|| now + PERIOD);
        self.has_more_to_do = false;
        self.unsettled.clear();
        let enqueues_first = self.config.passes.first() == Some(&Pass::Enqueue);
        for update in outcome.jobs {
            let Some(entry) = cluster.jobs.get_mut(&update.job) else { continue };
            self.backlog.set_aside(entry.job.age());
            let is_stalled = entry.job.stalled.is_some();
            let (job, pods) = (&mut entry.job.volcano, entry.job.pods.len() as u32);
            let before = std::mem::replace(&mut job.phase, update.phase);
            // A phase affects other jobs only through `minResources`, and the job itself only while it is Pending.
            let is_unnoticed =
                job.min_resources.is_none() && update.phase != Phase::Pending && enqueues_first;
            self.has_more_to_do |= update.has_changed_pods || (before != update.phase && !is_unnoticed);
            if update.has_changed_pods || update.phase == Phase::Pending || is_stalled {
                self.unsettled.insert(update.job);
            }
            if job.awaits_pods && update.phase != Phase::Pending && !is_stalled {
                job.awaits_pods = false;
                job.pods_created.extend((0..pods).map(|index| (index, now)));
            }
            job.hypernode = update.hypernode.or(job.hypernode.take());
        }
        for (pod, node) in outcome.nominations {
            if let Some(entry) = cluster.jobs.get_mut(&pod.job) {
                self.backlog.set_aside(entry.job.age());
                entry
                    .job
                    .volcano
                    .nominated_nodes
                    .insert(pod.index, Arc::clone(&cluster.nodes[node as usize].node.name));
            }
        }
        for pod in outcome.evicted {
            if let Some(entry) = cluster.jobs.get_mut(&pod.job) {
                entry.job.volcano.evicted_pods.push(pod.index);
            }
        }
    }
}

impl Engine for Volcano {
    fn observe(&mut self, event: Event<'_>, cluster: &mut Cluster, now: SimTime) {
        self.has_more_to_do = true;
        match event {
            Event::JobAdded(id) => {
                let Some(entry) = cluster.jobs.get_mut(&id) else { return };
                self.job_counts[entry.queue] += 1;
                self.unsettled.insert(id);
                let job = &mut entry.job;
                self.backlog.set_aside(job.age());
                let is_like_first =
                    |pod: &Pod| !is_best_effort(&pod.spec) && are_alike(&pod.spec, &job.pods[0].spec);
                job.volcano.is_uniform = job.pods.iter().all(is_like_first);
                if job.volcano.awaits_pods {
                    let minimum = job.pods.iter().take(job.min_pods as usize);
                    let minimum = minimum.fold(Amounts::default(), |sum, pod| sum.plus(pod.spec.requests));
                    job.volcano.min_resources.get_or_insert(minimum);
                    job.volcano.awaits_pods =
                        job.volcano.phase == Phase::Pending && job.pods.iter().all(|pod| pod.bound.is_none());
                }
                job.volcano.awaits_pods |= job.stalled.is_some();
            }
            Event::JobRemoved(entry) => {
                self.job_counts[entry.queue] -= 1;
                self.unsettled.remove(&entry.job.id);
                self.backlog.set_aside(entry.job.age());
            }
            Event::PodChanged(key @ PodKey { job, index }) => {
                self.unsettled.insert(job);
                self.backlog.set_aside(cluster.jobs[&job].job.age());
                let is_gone = cluster.pod(key).is_some_and(|pod| pod.bound.is_none());
                let Some(entry) = cluster.jobs.get_mut(&job).filter(|_| is_gone) else { return };
                let status = &mut entry.job.volcano;
                status.pods_created.insert(index, now);
                status.nominated_nodes.remove(&index);
                status.evicted_pods.retain(|&evicted| evicted != index);
                if entry.held.pods == 0 {
                    status.hypernode = None;
                }
            }
            Event::NodeChanged(_) => self.total = None,
        }
    }

    fn cycle(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log) {
        if self.total.is_none() {
            self.total = Some(self.total(cluster));
            if let Some(hypernodes) = &mut self.hypernodes {
                hypernodes.assign(&cluster.nodes);
            }
        }
        self.backlog.refresh(cluster);
        let mut session = Session::open(self, cluster, now, draws, log);
        if !self.config.has(Pass::Enqueue) {
            session.enqueue_all();
        }
        for (place, pass) in self.config.passes.iter().enumerate() {
            session.scores_again = self.config.passes[place..].iter().any(|pass| *pass != Pass::Reclaim);
            match pass {
                Pass::Enqueue => session.enqueue(),
                Pass::Allocate => session.allocate(),
                Pass::Backfill => session.backfill(),
                Pass::Preempt => session.preempt(),
                Pass::Reclaim => session.reclaim(),
            }
        }
        let outcome = session.close();
        self.write_status(outcome, cluster, now);
    }

    fn explain_pending(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log) {
        let awaits_pods = |cluster: &Cluster, id: &JobId| cluster.jobs[id].job.volcano.awaits_pods;
        let mut jobs: BTreeSet<JobId> = cluster.waiting.clone();
        jobs.retain(|id| awaits_pods(cluster, id));
        self.cycle(cluster, now, draws, log);
        // A job that has just been enqueued gets its pods now, and only the next cycle shows what becomes of them.
        jobs.retain(|id| !awaits_pods(cluster, id));
        if !jobs.is_empty() {
            let mut next = Log { explains_failures: log.explains_failures, ..Log::of_pending() };
            self.cycle(cluster, now, draws, &mut next);
            log.steps.retain(|id, _| !jobs.contains(id));
            log.steps.extend(next.steps.into_iter().filter(|(id, _)| jobs.contains(id)));
            log.decisions.extend(next.decisions.into_iter().filter(|decision| jobs.contains(&decision.job)));
        }
    }

    fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        if self.has_more_to_do && !(cluster.waiting.is_empty() && self.unsettled.is_empty()) {
            return Some(now);
        }
        let mut voters = self.config.enqueue_voters.iter().chain(&self.config.holding_voters).flatten();
        let has_sla = voters.any(|&plugin| plugin == Plugin::Sla);
        let waiting = cluster.waiting.iter().take_while(|_| has_sla);
        let deadlines = waiting.filter_map(|id| self.deadline(&cluster.jobs[id].job));
        deadlines.filter(|&deadline| deadline > now).chain(self.retry_at.map(|time| time.max(now))).min()
    }

    fn quotas(&self, cluster: &Cluster) -> Vec<Quota> {
        // Proportion gives nothing to a queue without jobs. An empty cluster shows what each would get if all were busy.
        let entitlements = if cluster.jobs.is_empty() {
            let requests = (0..self.specs.len()).map(|queue| (queue, Resources::UNLIMITED)).collect();
            shares::entitlements(&self.config, &cluster.tree, &self.specs, self.total(cluster), requests)
        } else {
            self.entitlements(cluster, &self.queues_with_jobs())
        };
        let total = self.total(cluster).gpus();
        let has_quotas = self.config.queue_plugin.is_some();
        let quota = |(entitlement, load): (Entitlement, &QueueLoad)| Quota {
            quota: has_quotas.then(|| entitlement.deserved.gpus()),
            limit: Some(entitlement.limit.gpus()).filter(|&limit| has_quotas && limit < total),
            used: load.held.gpus(),
            reclaims: self.config.has(Pass::Reclaim),
        };
        entitlements.into_iter().zip(&cluster.queues).map(quota).collect()
    }

    fn other_limits(&self, queue: QueueId, cluster: &Cluster) -> Vec<LimitKind> {
        let (spec, total) = (&self.specs[queue], self.total(cluster));
        let basic = [("cpu", CPU), ("memory", MEMORY)]
            .map(|(name, index)| (name, [spec.capability[index], spec.guarantee[index]], total[index]));
        let extended =
            spec.extended.iter().map(|(name, bounds)| (&**name, *bounds, cluster.extended_capacity(name)));
        let mut limits = Vec::from_iter((!spec.is_open).then_some(LimitKind::Closed));
        for (name, [capability, guarantee], total) in basic.into_iter().chain(extended) {
            if capability < total {
                limits.push(LimitKind::Resource(name.into()));
            }
            if guarantee > 0.0 && self.specs.len() > 1 {
                limits.push(LimitKind::Guarantee(name.into()));
            }
        }
        limits
    }

    fn clone_box(&self) -> Box<dyn Engine> {
        Box::new(self.clone())
    }
}

/// Reads a quantity that can't be negative.
fn amount(field: &Field<'_>) -> Result<Option<f64>, QueueError> {
    match field.non_negative()? {
        Some(number) if !(0.0..1e19).contains(&number) => Err(field.error("it is too large")),
        number => Ok(number),
    }
}
