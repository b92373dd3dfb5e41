//! Walks the queue for EASY backfill, and skips the work whose result is already known.
//!
//! - While jobs only arrive, the heads and their reservations stay valid, so a pass considers just the new jobs.
//! - Jobs that a dependency, a limit or an array's throttle blocks are skipped in groups.
//! - Behind the head, an index of the queue finds the jobs that are small or short enough.
//! - A request that would delay a head isn't placed again until another job has started.

use switchyard_model::{JobId, Placement, Resources};

use super::constraint::BackfillConstraint;
use super::{EasyBackfill, Head};
use crate::forecast::forecast;
use crate::pass::Pass;
use crate::pass::batch::Skip;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::{Entry, Key, StartFilter};
use crate::{Discipline, Pending, PlacementRule, shortcuts};

/// The most rejected backfill requests that a pass remembers. Searching a longer list would cost as much as it saves.
const REJECTIONS_MAX: usize = 64;

impl EasyBackfill {
    pub(crate) fn run(&mut self, pass: &mut Pass<'_>, planned: &[JobId]) {
        self.rejections.clear();
        if may_skip(pass)
            && !self.unsettled
            && pass.changes.only_arrivals(planned)
            && self.is_cache_valid(pass)
        {
            self.consider_arrivals(pass);
        } else {
            self.start_over(pass);
        }
        // A backfilled job may have pushed a head over a limit, so that the head no longer blocks others.
        while self.heads.iter().any(|head| is_ineligible(head.waiter.key, pass)) {
            pass.clear_pending_outcomes();
            self.start_over(pass);
        }
        if pass.explains {
            forecast(pass);
        }
    }

    fn start_over(&mut self, pass: &mut Pass<'_>) {
        self.heads.clear();
        self.others.clear();
        self.rejections.clear();
        (self.unsettled, self.has_refused_nodes) = (false, false);
        self.consider_all(pass);
    }

    /// Whether the previous pass's blocked jobs (`heads`) and their reservations are still valid, with all new jobs
    /// queued behind them.
    fn is_cache_valid(&self, pass: &mut Pass<'_>) -> bool {
        match self.heads.last() {
            Some(last) => {
                let last = self.others.last().map_or(last.waiter.key, |other| last.waiter.key.max(other.key));
                let behind = pass.changes.arrived.first().is_none_or(|first| *first > last);
                let first_fit = pass.policy.rule() == PlacementRule::FirstFit;
                let on_nodes =
                    |head: &Head| head.constraint.as_ref().is_some_and(BackfillConstraint::is_on_nodes);
                // Slowed jobs run past their limits, which moves the shadow time.
                let is_overdue =
                    |head: &Head| head.constraint.as_ref().is_some_and(|own| own.shadow() < pass.now);
                behind
                    && !self.heads.iter().any(is_overdue)
                    // Rules other than first fit may choose different nodes once other jobs have arrived or started.
                    && (first_fit || !self.has_refused_nodes && !self.heads.iter().any(on_nodes))
                    && self.heads.iter().all(|head| is_still_head(head.waiter.key, pass))
            }
            None => pass.ranking.len() == pass.changes.arrived.len(),
        }
    }

    fn consider_arrivals(&mut self, pass: &mut Pass<'_>) {
        for &key in &pass.changes.arrived {
            if let Some(job) = pass.job(key)
                && pass.ineligibility(job).is_none()
            {
                self.consider_job(key, job, pass);
            }
        }
        self.add_reservations(pass);
    }

    fn consider_all(&mut self, pass: &mut Pass<'_>) {
        let skip = &pass.skip();
        let mut queue = pass.ranking.entries_except(skip);
        if !may_skip(pass) || !pass.cluster.is_uniform() {
            for entry in queue {
                if may_skip(pass) && !self.heads.is_empty() && is_full(&pass.room.free()) {
                    break;
                }
                self.consider_entry(entry, skip, pass);
            }
            return self.add_reservations(pass);
        }
        let head = loop {
            let Some(entry) = queue.next() else { return self.add_reservations(pass) };
            self.consider_entry(entry, skip, pass);
            // A job that is blocked by an endless advance reservation has no shadow time, so any later job may start before it.
            let is_strict = pass.policy.discipline == Discipline::Strict;
            if self.heads.first().is_some_and(|head| is_strict || head.constraint.is_some()) {
                break entry.key;
            }
        };
        self.add_reservations(pass);
        let Some(start_filter) = self.start_filter(pass) else { return };
        pass.ranking.sift(Some(head), skip, start_filter, |entry| {
            if pass.job_of(entry).is_some_and(|job| !pass.room.is_too_long(job)) {
                self.consider_entry(entry, skip, pass);
            }
            self.start_filter(pass)
        });
    }

    fn consider_entry(&mut self, entry: &Entry, skip: &Skip, pass: &mut Pass<'_>) {
        let Some(job) = pass.job_of(entry).filter(|_| !pass.has_started(entry.key.job)) else { return };
        match pass.ineligibility(job) {
            None => self.consider_job(entry.key, job, pass),
            Some(_) if !pass.explains => {
                skip.set(entry.batch);
                pass.close_gate_at_limit(entry, job, skip);
            }
            Some(outcome) => pass.note(job, outcome),
        }
    }

    /// A filter for the jobs behind the head that could still start, if all jobs may use the same nodes.
    fn start_filter(&self, pass: &Pass<'_>) -> Option<StartFilter> {
        let constraint = self.heads.first()?.constraint.as_ref()?;
        let fleet = pass.cluster.capacity();
        let free = pass.room.free();
        let spare = constraint.spare(&free).unwrap_or(free);
        (!is_full(&free)).then(|| StartFilter {
            free,
            gpus_per_node: pass.room.tree().most().gpus,
            left: constraint.shadow().since(pass.now),
            spare,
            fleet,
        })
    }

    /// Like [`find_placement`](Self::find_placement), but remembers its refusals.
    pub(super) fn find_placement_cached(
        &mut self,
        job: &Pending,
        pass: &Pass<'_>,
    ) -> Result<Placement, PassOutcome> {
        let end = pass.now + job.spec.limit;
        // A job that runs past every shadow time is refused if the same request just was. A script may place any two jobs
        // differently.
        let request = pass.room.demand(job);
        let is_cacheable = shortcuts::are_on()
            && job.rules.is_none()
            && pass.room.custom().is_none()
            && self.constraints().all(|(_, constraint)| end > constraint.shadow());
        if let Some((_, outcome)) =
            self.rejections.iter().find(|(refused, _)| is_cacheable && *refused == request)
        {
            return Err(*outcome);
        }
        let placement = self.find_placement(job, end, pass);
        if let Err(outcome @ PassOutcome::WouldDelay { .. }) = placement
            && is_cacheable
            && self.rejections.len() < REJECTIONS_MAX
        {
            self.rejections.push((request, outcome));
        }
        placement
    }
}

/// Whether the pass may leave out jobs that can't start. It may not if each of them needs a reason.
fn may_skip(pass: &Pass<'_>) -> bool {
    !pass.explains && shortcuts::are_on()
}

/// Whether a blocked job's backfill constraint can be reused. It can't if the job hit a limit, or if its nodes may
/// change because of an advance reservation or a maximum node count.
fn is_still_head(key: Key, pass: &mut Pass<'_>) -> bool {
    let Some(job) = pass.job(key) else { return false };
    match &job.rules {
        _ if pass.room.returns().next().is_some() => false,
        None => true,
        Some(rules) if rules.max_nodes.is_some() => false,
        _ => pass.ineligibility(job).is_none(),
    }
}

/// Whether the job with this queue key has become ineligible, for example by reaching a QOS limit.
fn is_ineligible(key: Key, pass: &mut Pass<'_>) -> bool {
    let limited = |job: &&Pending| job.rules.is_some();
    pass.job(key).filter(limited).is_some_and(|job| pass.ineligibility(job).is_some())
}

/// Whether no CPU or GPU is free.
const fn is_full(free: &Resources) -> bool {
    free.cpus == 0 && free.gpus == 0
}
