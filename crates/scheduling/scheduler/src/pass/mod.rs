//! One scheduling pass: its view of the cluster and the queue, and its decisions so far.

pub(crate) mod batch;
pub(crate) mod booked_backfill;
mod bookings;
pub(crate) mod eligibility;
pub(crate) mod explain;
pub(crate) mod free_capacity;
pub(crate) mod gates;
pub(crate) mod queue_tracker;
pub(crate) mod ranking;
pub(crate) mod standstill;
mod topology;
pub(crate) mod watchlist;

use std::cell::{LazyCell, RefCell};
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, NodeId, Placement, Resources, Shape, SimTime};

use crate::cluster::{Holdings, Pending, used};
use crate::consumables::Consumables;
use crate::pass::eligibility::Ineligible;
use crate::pass::explain::{Explainer, PassOutcome};
use crate::pass::free_capacity::{Demand, FreeCapacity};
use crate::pass::queue_tracker::Changes;
use crate::pass::ranking::{Entry, Key, Ranking};
use crate::pass::standstill::Standstill;
use crate::place::densest_placement;
use crate::plan::{Plan, Preemption, Reservation, Start, Waiting};
use crate::policy::Policy;
use crate::reason::{PassingBy, Reason};
use crate::shape_memo::ShapeMemo;
use crate::work::{Throttle, Work};
use crate::{Cluster, shortcuts};

/// The most requests that a pass remembers as not fitting. Searching a longer list would cost as much as it saves.
const REFUSED_MAX: usize = 64;

/// A pass in progress. A queue discipline walks the queue and records its decisions here.
pub(crate) struct Pass<'a> {
    pub(crate) policy: &'a Policy,
    pub(crate) cluster: &'a Cluster,
    pub(crate) now: SimTime,
    /// Whether to compute a reason for each pending job.
    pub(crate) explains: bool,
    pub(crate) ranking: &'a Ranking,
    pub(crate) changes: &'a Changes,
    pub(crate) room: &'a mut FreeCapacity,
    pub(crate) starts: Vec<(&'a Pending, Start)>,
    /// The requests of the jobs that start with a different partition, reservation or time limit than they were submitted with.
    pub(crate) revised: Vec<Arc<JobSpec>>,
    /// Whether backfill may lower a time limit to the job's `--time-min`.
    pub(crate) lowers_limits: bool,
    pub(crate) preemptions: Vec<Preemption>,
    pub(crate) reservations: Vec<Reservation>,
    outcomes: Vec<(&'a Pending, PassOutcome)>,
    /// The pending reason for each outcome that is [`PassOutcome::Given`].
    given: Vec<Reason>,
    /// The job requests that didn't fit. Free capacity only shrinks during a pass, so they won't fit later either.
    refused: RefCell<Vec<Demand>>,
    /// Whether to estimate the start times of pending jobs.
    pub(crate) forecasts: bool,
    /// Whether the pass is walking the queue again.
    over_again: bool,
    /// The expected start times of jobs that stay pending.
    expected: BTreeMap<JobId, SimTime>,
    /// How many of a job's requested nodes or tasks the nodes in service could hold if they were idle.
    pub(crate) in_service: ShapeMemo<u64, (Shape, u32, bool)>,
    /// Like `in_service`, but excluding the nodes of advance reservations.
    unreserved: ShapeMemo<u64, Demand>,
    /// The licenses and limited resources taken by the jobs that this pass starts.
    /// Most passes never need it, and even its empty maps take time to drop.
    pub(crate) taken: LazyCell<Box<Holdings>>,
    /// Which periodic passes can be skipped until the next job or node event, because they couldn't start or preempt a job.
    pub(crate) standstill: Standstill,
    pub(crate) throttle: Throttle,
    /// The computational cost of this pass so far.
    pub(crate) work: Work,
}

impl<'a> Pass<'a> {
    pub(crate) fn new(
        policy: &'a Policy,
        cluster: &'a Cluster,
        now: SimTime,
        explains: bool,
        ranking: &'a Ranking,
        changes: &'a Changes,
        room: &'a mut FreeCapacity,
    ) -> Self {
        Pass {
            policy,
            cluster,
            now,
            explains,
            ranking,
            changes,
            room,
            starts: Vec::new(),
            revised: Vec::new(),
            lowers_limits: true,
            preemptions: Vec::new(),
            reservations: Vec::new(),
            outcomes: Vec::new(),
            given: Vec::new(),
            refused: RefCell::default(),
            forecasts: true,
            over_again: false,
            expected: BTreeMap::new(),
            in_service: ShapeMemo::new(),
            unreserved: ShapeMemo::new(),
            taken: LazyCell::default(),
            standstill: Standstill::No,
            throttle: Throttle::default(),
            work: Work::default(),
        }
    }

    /// The pending job with this queue key.
    pub(crate) fn job(&self, key: Key) -> Option<&'a Pending> {
        // Under a textbook policy, a requeued job's key keeps its first submit time.
        self.cluster
            .pending_at(key.submitted, key.job)
            .or_else(|| self.policy.textbook().and_then(|_| self.cluster.pending_job(key.job)))
    }

    /// The pending job for this queue entry.
    pub(crate) fn job_of(&self, entry: &Entry) -> Option<&'a Pending> {
        self.cluster.pending_by(entry.handle)
    }

    /// Finds a placement on which `job` can start now, or the reason that there is none. `cap` limits its use of each node.
    pub(crate) fn attempt(&self, job: &Pending, cap: Option<&[Resources]>) -> Result<Placement, PassOutcome> {
        let place = || {
            let demand = self.room.demand(job);
            if self.refused.borrow().iter().any(|refused| demand.is_no_easier_than(refused)) {
                debug_assert!(
                    self.room.custom().is_some() || self.policy.rule().place(job, self.room, cap).is_none()
                );
                return None;
            }
            let placement = self.policy.rule().place(job, self.room, cap);
            // With bookings, a fit also depends on the time limit, which isn't in the cache key, so the failure isn't cached.
            let is_final = placement.is_none() && cap.is_none() && self.room.bookings.is_none();
            if is_final && self.refused.borrow().len() < REFUSED_MAX && shortcuts::are_on() {
                self.refused.borrow_mut().push(demand);
            }
            placement
        };
        let Some(rules) = &job.rules else { return place().ok_or(PassOutcome::NoRoom) };
        if !self.licenses().covers(&rules.licenses) {
            return Err(PassOutcome::NoRoom);
        }
        let mut placement = place().ok_or(PassOutcome::NoRoom)?;
        if rules.max_nodes.is_some_and(|most| placement.0.len() > most as usize) {
            placement = self.on_few_nodes(job, cap).ok_or(PassOutcome::NoRoom)?;
        }
        let Some(hold) = self.exceeds(rules, &used(&placement)) else { return Ok(placement) };
        let is_allowed = |other: &Placement| self.exceeds(rules, &used(other)).is_none();
        let on_counted_nodes =
            || self.on_few_nodes(job, Some(&self.counted_nodes(rules, cap)?)).filter(is_allowed);
        self.on_few_nodes(job, cap)
            .filter(is_allowed)
            .or_else(on_counted_nodes)
            .ok_or(PassOutcome::Held(hold))
    }

    /// Places a job on as few nodes as possible, for jobs with a node limit.
    fn on_few_nodes(&self, job: &Pending, cap: Option<&[Resources]>) -> Option<Placement> {
        if self.room.topology.restricting(job).is_some() {
            return None;
        }
        let usable = |node: NodeId| {
            let (free, gpus) = self.room.usable_by(job, node)?;
            Some((
                cap.map_or(free, |cap| free.min(&cap.get(node.index()).copied().unwrap_or_default())),
                gpus,
            ))
        };
        Some(self.room.whole(job, densest_placement(job, self.room.nodes().len(), &usable)?))
    }

    /// The total computational cost of this pass, including its fixed overhead and the ranking of the queue.
    pub(crate) fn total_work(&self) -> Work {
        let fixed =
            if self.room.bookings.is_some() { Work::NODE_IN_DETAILED_PASS } else { Work::NODE_IN_PASS };
        let per_node = fixed + self.unreserved.misses * Work::NODE_IN_COUNT;

        Work {
            timers: self.work.timers + self.changes.ranking_work,
            passes: self.work.passes + Work::PASS + per_node * self.room.nodes().len() as u64,
            ..self.work
        }
    }

    /// The licenses that are free now.
    pub(crate) fn licenses(&self) -> Consumables {
        self.cluster.licenses_beside(&self.taken)
    }

    /// Decides that `job` starts now.
    pub(crate) fn start(&mut self, job: &'a Pending, placement: Placement, backfilled: bool) {
        self.room.take(&placement);
        self.room.book(job, &placement, self.now, false);
        if let Some(rules) = &job.rules {
            self.taken.take(rules, job.spec.shape, &placement);
        }
        let is_variant = |queued: &Pending| !Arc::ptr_eq(&queued.spec, &job.spec);
        if self.cluster.options_seen().variants && self.cluster.pending_by(job.handle).is_some_and(is_variant)
        {
            self.revised.push(Arc::clone(&job.spec));
        }
        self.starts.push((job, Start { job: job.spec.id, placement, backfilled }));
    }

    /// Whether this pass has already started `job`. Always false during the first walk through the queue, which sees
    /// each job once.
    pub(crate) fn has_started(&self, job: JobId) -> bool {
        self.over_again && self.starts.iter().any(|(_, start)| start.job == job)
    }

    /// Discards the outcomes and reservations of pending jobs, before walking the queue again.
    pub(crate) fn clear_pending_outcomes(&mut self) {
        self.over_again = true;
        self.outcomes.clear();
        self.reservations.clear();
    }

    /// Records why `job` stays pending, if reasons were requested.
    pub(crate) fn note(&mut self, job: &'a Pending, outcome: PassOutcome) {
        if self.explains {
            self.outcomes.push((job, outcome));
        }
    }

    /// Records a pending reason that the discipline computed itself.
    pub(crate) fn note_reason(&mut self, job: &'a Pending, reason: Reason) {
        self.outcomes.push((job, PassOutcome::Given));
        self.given.push(reason);
    }

    /// Records the expected start of a pending job.
    pub(crate) fn expect(&mut self, job: JobId, at: SimTime) {
        self.expected.insert(job, at);
    }

    /// The pending jobs that could start given capacity, in queue order. Requires the outcomes to be
    /// recorded.
    pub(crate) fn eligible_jobs(&self) -> impl Iterator<Item = &'a Pending> + '_ {
        let eligible = |outcome: &PassOutcome| {
            matches!(
                outcome,
                PassOutcome::NoRoom | PassOutcome::WouldDelay { .. } | PassOutcome::BehindHead { .. }
            )
        };
        self.outcomes.iter().filter(move |(_, outcome)| eligible(outcome)).map(|(job, _)| *job)
    }

    /// Corrects an outcome that no longer holds at the end of the pass.
    ///
    /// A job that ends by the blocked job's reserved start doesn't delay it. Under Slurm, neither does a job that fits
    /// outside the reserved nodes, so it is only waiting for a backfill cycle. A job that fits and is first in the
    /// queue is likewise only waiting for the scheduler to run.
    fn at_the_end(&self, job: &Pending, outcome: PassOutcome) -> PassOutcome {
        let by_cycles = self.policy.discipline.slurm_params().is_some();
        match outcome {
            // The job fit when it was considered, but later jobs have taken the capacity.
            PassOutcome::WouldDelay { .. } if let Err(now) = self.attempt(job, None) => now,
            PassOutcome::WouldDelay { head, until }
                if self.now + job.spec.limit <= until || (by_cycles && self.fits_beside(head, job)) =>
            {
                PassOutcome::BehindHead { head }
            }
            PassOutcome::BehindHead { head }
                if !self.policy.has_backfill() && self.attempt(job, None).is_ok() =>
            {
                PassOutcome::FitsBehindHead { head }
            }
            PassOutcome::NoRoom if by_cycles && self.attempt(job, None).is_ok() => PassOutcome::NotReached,
            outcome => outcome,
        }
    }

    /// Whether a job fits now on the nodes that aren't reserved for `head`.
    fn fits_beside(&self, head: JobId, job: &Pending) -> bool {
        let Some(kept) = self.reservations.iter().find(|promise| promise.job == head) else { return false };
        let nodes = (0..).map(NodeId).zip(self.room.nodes());
        let cap: Vec<Resources> = nodes
            .map(|(node, state)| if kept.nodes.contains(&node) { Resources::default() } else { state.free })
            .collect();
        self.attempt(job, Some(&cap)).is_ok()
    }

    /// The ineligible jobs, in queue order. Requires the outcomes to be recorded.
    pub(crate) fn held_back(&self) -> impl Iterator<Item = (&'a Pending, Ineligible)> + '_ {
        self.outcomes.iter().filter_map(|(job, outcome)| match outcome {
            PassOutcome::Held(hold) => Some((*job, *hold)),
            _ => None,
        })
    }

    /// Converts the pass into its plan, and overwrites `started` with the IDs of the jobs that the plan starts.
    pub(crate) fn into_plan(mut self, started: &mut Vec<JobId>) -> Plan {
        let waiting = if self.outcomes.is_empty() { Vec::new() } else { self.explain_outcomes() };
        started.clear();
        started.extend(self.starts.iter().map(|(_, start)| start.job));
        let mut starts = Vec::with_capacity(self.starts.len());
        starts.extend(self.starts.into_iter().map(|(_, start)| start));
        Plan { starts, preemptions: self.preemptions, reservations: self.reservations, waiting }
    }

    fn explain_outcomes(&mut self) -> Vec<Waiting> {
        let outcomes = std::mem::take(&mut self.outcomes).into_iter();
        let outcomes: Vec<_> = outcomes.map(|(job, outcome)| (job, self.at_the_end(job, outcome))).collect();
        let passing = match self.policy.discipline.slurm_params() {
            Some(_) if self.policy.has_backfill() => PassingBy::Cycle,
            _ if self.policy.has_backfill() => PassingBy::MovingUp,
            _ => PassingBy::Nobody,
        };
        let taken = std::mem::take(&mut **self.taken);
        let mut explainer = Explainer::new(self.cluster, self.room, taken, self.now, passing);
        let (expected, mut given) = (&self.expected, self.given.drain(..));
        let waiting = outcomes.into_iter().map(|(job, outcome)| Waiting {
            job: job.spec.id,
            reason: matches!(outcome, PassOutcome::Given)
                .then(|| given.next())
                .flatten()
                .unwrap_or_else(|| explainer.reason(job, outcome)),
            expected: expected.get(&job.spec.id).copied(),
        });
        waiting.collect()
    }
}
