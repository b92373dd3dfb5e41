//! Ranks the pending jobs, and keeps the state needed for that.

use std::collections::BTreeMap;

use switchyard_model::{JobId, JobSpec, SimDuration, SimTime};

use super::accounting::Accounting;
use super::custom::CustomRanks;
use super::factors::{Scale, Whole};
use super::past::{self, Event, PastAttempt};
use super::score::{changes_with_time, score};
use super::shares::Place;
use super::{Multifactor, Order, PriorityBreakdown, ShareRow};
use crate::custom::CustomOrder;
use crate::pass::ranking::{Key, Rank};
use crate::{Cluster, CustomError, Discipline, Pending, Policy, Running, Start, Usage};

/// The priority factors that don't change while a job is pending.
#[derive(Clone, Copy, Debug, Default)]
struct StaticFactors {
    /// The account or user whose fair-share factor applies.
    owner: Option<Place>,
    parts: PriorityBreakdown,
}

/// Applies a policy's queue order.
#[derive(Clone, Debug)]
pub(crate) struct Ranker {
    order: Order,
    scale: Scale,
    books: Accounting,
    /// The time of the initial priority calculation, for each job that arrived since the last periodic recalculation.
    newcomers: BTreeMap<JobId, SimTime>,
    /// When the pending jobs of a [replayed past](Self::replay) entered the queue. The next pass empties it.
    past_arrivals: BTreeMap<JobId, SimTime>,
    /// The static factors of each pending job, indexed by handle.
    statics: Vec<StaticFactors>,
    /// Whether priorities were recalculated since the last pass.
    ticked: bool,
    /// The custom scheduler, if it has a `priority`.
    custom: Option<CustomRanks>,
    /// Whether a textbook policy's priority and the first submit time make up a key that never has to be recomputed.
    has_textbook_keys: bool,
}

/// Backfill is left out, because its reservations depend on when the queue is sorted again.
fn has_textbook_keys(policy: &Policy) -> bool {
    policy.textbook().is_some()
        && policy.hooks().priority
        && matches!(policy.discipline, Discipline::Strict | Discipline::Custom)
}

impl Ranker {
    pub(crate) fn new(policy: &Policy) -> Ranker {
        let order = &policy.order;
        let half_life = order.multifactor().map_or(SimDuration::ZERO, |rules| rules.half_life);
        let mut scale = Scale::default();
        scale.options = order.options();
        Ranker {
            order: order.clone(),
            scale,
            books: Accounting::new(half_life, order.options()),
            newcomers: BTreeMap::new(),
            past_arrivals: BTreeMap::new(),
            statics: Vec::new(),
            ticked: false,
            has_textbook_keys: has_textbook_keys(policy),
            custom: order
                .custom()
                .map(CustomOrder::runner)
                .filter(|runner| runner.hooks.priority)
                .map(CustomRanks::new),
        }
    }

    pub(crate) fn custom_error(&self) -> Option<&CustomError> {
        self.custom.as_ref()?.error()
    }

    /// The priority that the custom scheduler gives a job.
    pub(crate) fn custom_priority(&self, job: &Pending, now: SimTime) -> Option<f64> {
        self.custom.as_ref()?.peek(job, now)
    }

    pub(crate) const fn usage(&self) -> &Usage {
        self.books.usage()
    }

    pub(crate) fn shares(&self) -> Vec<ShareRow> {
        self.order.multifactor().map(|rules| self.books.rows(rules)).unwrap_or_default()
    }

    /// Changes the order. Usage is kept if both orders are multifactor.
    pub(crate) fn set_order(&mut self, policy: &Policy) {
        let order = &policy.order;
        self.has_textbook_keys = has_textbook_keys(policy);
        if self.order == *order {
            return;
        }
        match (self.order.multifactor(), order.multifactor()) {
            (Some(_), Some(rules)) => {
                self.scale.options = order.options();
                self.books.go_by(rules, order.options(), self.scale.site());
                self.order = order.clone();
            }
            _ => *self = Ranker::new(policy),
        }
    }

    /// Forgets the pending and running jobs before a rescan.
    pub(crate) fn forget(&mut self) {
        self.books.forget();
        self.newcomers.clear();
    }

    /// Adds `cpu_seconds` to the fair-share usage of the job's user.
    pub(crate) fn charge(&mut self, job: &JobSpec, cpu_seconds: f64, now: SimTime) {
        self.books.charge(self.order.multifactor(), &job.account, &job.user, cpu_seconds, now);
    }

    /// Charges and decays usage as if this ranker had seen these attempts when they happened.
    pub(crate) fn replay(&mut self, cluster: &Cluster, attempts: &[PastAttempt<'_>]) {
        self.look_at(cluster);
        for (at, event, attempt) in past::events(attempts) {
            self.catch_up_before(at);
            let (Some(rules), job) = (self.order.multifactor(), attempt.job) else { return };
            match event {
                Event::Ended => self.books.ended(rules, job.id, at),
                Event::Queued => {
                    self.books.anchor(at);
                    self.books.know(&job.account, &job.user);
                    if attempt.start.is_none() && attempt.end.is_none() {
                        self.past_arrivals.insert(job.id, at);
                    }
                }
                Event::Started => {
                    self.books.catch_up(rules, at);
                    self.books.meter(job, attempt.rate, at);
                }
            }
            if rules.calc_period.is_zero() {
                self.books.tick(rules, at);
            }
        }
    }

    pub(crate) fn started(&mut self, cluster: &Cluster, job: &Running) {
        if let Some(rules) = self.order.multifactor() {
            self.books.anchor(job.submitted);
            self.books.started(rules, cluster, job);
        }
    }

    pub(crate) fn ended(&mut self, job: JobId, now: SimTime) {
        self.catch_up_before(now);
        if let Some(rules) = self.order.multifactor() {
            self.books.ended(rules, job, now);
        }
    }

    /// Assumes that the planned starts happen, until the next pass verifies them.
    pub(crate) fn planned(&mut self, cluster: &Cluster, starts: &[Start], now: SimTime) {
        if let Some(rules) = self.order.multifactor() {
            for start in starts {
                if let Some(job) = cluster.pending_job(start.job) {
                    self.books.expect(rules, cluster, job, &start.placement, now);
                }
            }
        }
    }

    /// Reconciles the planned starts with the jobs that actually ran.
    pub(crate) fn settle(&mut self, cluster: &Cluster, now: SimTime) {
        for (job, attempt) in self.books.doubtful() {
            let back = cluster.pending_job(job).map(|pending| pending.attempt > attempt);
            if cluster.running_job(job).is_some() {
                continue;
            }
            // The job may have started and ended since the last pass.
            if back.unwrap_or_else(|| cluster.outcome(job).is_some()) {
                self.ended(job, now);
            } else {
                self.books.dismiss(job);
            }
        }
    }

    /// Registers a newly pending job, and returns its initial sort key in the queue.
    pub(crate) fn arrived(&mut self, cluster: &Cluster, job: &Pending, now: SimTime) -> Key {
        self.look_at(cluster);
        self.catch_up_before(now);
        if let Some(rules) = self.order.multifactor() {
            self.books.anchor(job.submitted);
            self.books.know(&job.spec.account, &job.spec.user);
            if !rules.calc_period.is_zero() {
                let arrival = self.past_arrivals.get(&job.spec.id).copied().unwrap_or(now);
                self.newcomers.insert(job.spec.id, arrival.max(self.books.last_tick().unwrap_or_default()));
            }
        }
        self.note_static_factors(cluster, job);
        if let Some(custom) = &mut self.custom {
            custom.update(job, now);
        }
        let mut key = Key::new(self.rank(job.spec.id, job, now), job);
        if self.has_textbook_keys {
            key.submitted = job.spec.submit;
        }
        key
    }

    fn note_static_factors(&mut self, cluster: &Cluster, job: &Pending) {
        let Some(rules) = self.order.multifactor() else { return };
        let known = self.static_factors(rules, cluster, job);
        let place = job.handle.index();
        self.statics.resize_with(self.statics.len().max(place + 1), StaticFactors::default);
        self.statics.get_mut(place).into_iter().for_each(|place| *place = known);
    }

    /// Prepares for a pass. Returns whether all ranks must be recomputed.
    pub(crate) fn begin_pass(&mut self, cluster: &Cluster, now: SimTime) -> bool {
        self.look_at(cluster);
        if !self.past_arrivals.is_empty() {
            self.past_arrivals.clear();
        }
        if let Some(custom) = &mut self.custom {
            let stays_sorted = self.has_textbook_keys && custom.error().is_none();
            return !stays_sorted && custom.begin_pass(cluster, now);
        }
        let Some(rules) = self.order.multifactor() else { return changes_with_time(&self.order) };
        if rules.calc_period.is_zero() {
            self.books.tick(rules, now);
            return true;
        }
        if self.books.catch_up(rules, now) {
            self.ticked = true;
            self.newcomers.clear();
        }
        std::mem::take(&mut self.ticked)
    }

    /// Whether Slurm's factors alone decide the ranks. Unlike a custom priority, they don't depend on a job's ID.
    pub(crate) fn is_multifactor(&self) -> bool {
        self.custom.is_none() && self.order.multifactor().is_some()
    }

    /// Whether recalculating priorities can't change them, because neither age nor fair share has any weight.
    pub(crate) fn has_fixed_ranks(&self) -> bool {
        let is_fixed = |rules: &Multifactor| rules.weights.age == 0 && rules.weights.fairshare == 0;
        self.custom.is_none() && self.order.multifactor().is_some_and(is_fixed)
    }

    /// The time of the next priority recalculation, if any job is pending.
    pub(crate) fn wake_at(&self, cluster: &Cluster) -> Option<SimTime> {
        let rules = self.order.multifactor().filter(|_| cluster.waiting() > 0)?;
        self.books.next_tick(rules)
    }

    /// The current rank of a job that has [arrived](Self::arrived), lowest first. `id` is passed in because
    /// looking it up would dominate the cost.
    pub(crate) fn rank(&self, id: JobId, job: &Pending, now: SimTime) -> Rank {
        if let Some(custom) = &self.custom {
            return Rank::new(job.tier(), custom.value(job));
        }
        match self.order.multifactor() {
            Some(rules) => {
                let known = self.statics.get(job.handle.index()).copied().unwrap_or_default();
                let parts = self.breakdown(rules, known, id, job, now);
                Rank::new(parts.tier, -parts.priority)
            }
            None => Rank::new(job.tier(), score(&self.order, job, now).unwrap_or_default()),
        }
    }

    /// The factors of a job's priority, under a multifactor order.
    pub(crate) fn priority_of(
        &self,
        cluster: &Cluster,
        job: &Pending,
        now: SimTime,
    ) -> Option<PriorityBreakdown> {
        let rules = self.order.multifactor()?;
        Some(self.breakdown(rules, self.static_factors(rules, cluster, job), job.spec.id, job, now))
    }

    fn static_factors(&self, rules: &Multifactor, cluster: &Cluster, job: &Pending) -> StaticFactors {
        let nodes = u32::try_from(cluster.nodes().len()).unwrap_or(u32::MAX);
        let whole = Whole { nodes, capacity: cluster.capacity() };
        StaticFactors {
            owner: self.books.owner(&job.spec.account, &job.spec.user),
            parts: rules.static_factors(job, &self.scale, whole),
        }
    }

    fn breakdown(
        &self,
        rules: &Multifactor,
        known: StaticFactors,
        id: JobId,
        job: &Pending,
        now: SimTime,
    ) -> PriorityBreakdown {
        let as_of = match self.books.last_tick() {
            Some(last) if !rules.calc_period.is_zero() => self.newcomers.get(&id).copied().unwrap_or(last),
            _ => now,
        };
        rules.breakdown(known.parts, job, &self.scale, self.books.factor(known.owner), as_of)
    }

    fn look_at(&mut self, cluster: &Cluster) {
        if self.scale.look_at(cluster.site(), cluster.fleet())
            && let Some(rules) = self.order.multifactor()
        {
            self.books.share_by(rules, cluster.site());
        }
    }

    /// Runs the priority recalculations that were due before `now`. One that is due exactly at `now` runs after this
    /// instant's events.
    fn catch_up_before(&mut self, now: SimTime) {
        let Some(rules) = self.order.multifactor() else { return };
        if let Some(before) = now.as_micros().checked_sub(1)
            && self.books.catch_up(rules, SimTime::from_micros(before))
        {
            self.ticked = true;
            self.newcomers.clear();
        }
    }
}
