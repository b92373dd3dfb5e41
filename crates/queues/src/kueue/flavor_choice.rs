//! Chooses a job's flavor by quota alone.

use super::claim::{Amount, Claim, FlavorId, Key, Resource};
use super::config::Policy;
use super::demand::Demand;
use super::notes::Notes;
use super::plan::Planner;
use crate::{Cause, StepKind};

/// How a request fits in a flavor, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    /// It is more than the queue could ever get.
    TooLarge,
    /// It would have to preempt, but is larger than the queue's nominal quota.
    MayNotPreempt,
    NoVictims,
    /// At least one victim is in the job's own queue.
    Preempt,
    Reclaim,
    Fits,
}

/// The judgment of one resource, which for the worst resource is also that of the flavor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Verdict {
    pub(super) fit: Fit,
    pub(super) level: u32,
    pub(super) key: Key,
    pub(super) amount: Amount,
}

/// A flavor for a job.
#[derive(Clone, Copy)]
pub(super) struct Choice {
    pub(super) flavor: FlavorId,
    pub(super) claim: Claim,
    /// The part of the claim that doesn't fit.
    pub(super) short: Claim,
    /// The highest level of any resource.
    pub(super) level: u32,
    pub(super) next_flavor: usize,
    pub(super) worst: Verdict,
}

impl<'a> Planner<'a> {
    /// Without a choice, the last note says why.
    pub(super) fn choose_flavor(&mut self, demand: &Demand<'a>, notes: &mut Notes) -> Option<Choice> {
        let (rules, queue, job) = (self.rules, self.entry.queue, demand.job);
        let is_uncovered = |&resource: &Resource| rules.queues[queue].flavors_for(resource).is_none();
        if let Some(resource) = rules.counted(queue, demand.total).find(is_uncovered) {
            notes.add(StepKind::NoQuota, job.id, &|| self.uncovered(demand, resource));
            return None;
        }
        let flavors = rules.choices(queue, demand.total);
        let fungibility = rules.queues[queue].fungibility;
        let first = if self.only_flavor.is_some() { 0 } else { self.entry.next_flavor };
        let mut best: Option<Choice> = None;
        for (position, &flavor) in flavors.iter().enumerate().skip(first) {
            if self.only_flavor.is_some_and(|only| only != flavor) {
                continue;
            }
            if let Some(mismatch) =
                rules.flavors[flavor].mismatch(demand.pod, job.kueue.topology.as_ref(), self.cluster)
            {
                notes.add(StepKind::Check, job.id, &|| self.mismatch(demand, flavor, mismatch));
                continue;
            }
            let choice = self.judge_flavor(demand, flavor);
            if flavors.len() > 1 {
                notes.add(StepKind::Check, job.id, &|| self.flavor_verdict(&choice));
            }
            let Verdict { fit, level, .. } = choice.worst;
            if (fit == Fit::Fits || fit >= Fit::Preempt && fungibility.stops_to_preempt)
                && (level == 0 || !fungibility.tries_next_before_borrowing)
            {
                best = Some(Choice { next_flavor: (position + 1) % flavors.len(), ..choice });
                break;
            }
            if best.is_none_or(|best| self.rank(choice.worst) > self.rank(best.worst)) {
                best = Some(choice);
            }
        }
        self.note_choice(demand, best.as_ref(), flavors.len() > 1, notes);
        best.filter(|best| best.worst.fit >= Fit::NoVictims)
    }

    /// Higher is better.
    fn rank(&self, verdict: Verdict) -> (Fit, i64, i64) {
        let (fit, nearness) = (verdict.fit as i64, -i64::from(verdict.level));
        let class = verdict.fit.min(Fit::Preempt);
        match self.rules.queues[self.entry.queue].fungibility.prefers_preemption {
            true => (class, nearness, fit),
            false => (class, fit, nearness),
        }
    }

    fn judge_flavor(&mut self, demand: &Demand<'a>, flavor: FlavorId) -> Choice {
        let claim = self.rules.claim(self.entry.queue, flavor, demand.total);
        let (mut short, mut level, mut worst) = (Claim::default(), 0, None);
        for (key, amount) in claim.items() {
            let verdict = self.judge(demand, key, amount);
            level = level.max(verdict.level);
            if verdict.fit != Fit::Fits {
                short.set(key, amount);
            }
            if worst.is_none_or(|worst| self.rank(verdict) < self.rank(worst)) {
                worst = Some(verdict);
            }
            if verdict.fit < Fit::NoVictims {
                break;
            }
        }
        let key = Key { flavor, resource: Resource::Gpu };
        let worst = worst.unwrap_or(Verdict { fit: Fit::Fits, level, key, amount: 0 });
        Choice { flavor, claim, short, level, next_flavor: 0, worst }
    }

    fn judge(&mut self, demand: &Demand<'a>, key: Key, amount: Amount) -> Verdict {
        let (queue, claim) = (self.entry.queue, Claim::of(key, amount));
        let verdict = |fit: Fit, level: u32| Verdict { fit, level, key, amount };
        if amount > self.ledger.bounds(queue, key).potential {
            return verdict(Fit::TooLarge, 0);
        }
        if amount <= self.ledger.available(queue, key) {
            return verdict(Fit::Fits, self.ledger.level(queue, key, amount));
        }
        let rules = &self.rules.queues[queue];
        let may_preempt = amount <= self.ledger.bounds(queue, key).quota
            || rules.borrow_threshold.is_some()
            || self.rules.settings.is_fair() && rules.reclaim != Policy::Never
            || self.ledger.first_covering(queue, claim).is_some_and(|owner| owner != self.rules.roots[queue]);
        if !may_preempt {
            return verdict(Fit::MayNotPreempt, 0);
        }
        let victims = self.search(demand, (claim, claim), None, &mut Notes::new(false)).unwrap_or_default();
        victims.iter().for_each(|(victim, _)| self.ledger.book(victim.queue, &victim.claim, -1));
        let level = self.ledger.level(queue, key, amount);
        victims.iter().for_each(|(victim, _)| self.ledger.book(victim.queue, &victim.claim, 1));
        if victims.is_empty() {
            verdict(Fit::NoVictims, level)
        } else if victims.iter().any(|(_, cause)| *cause == Cause::Preempt) {
            verdict(Fit::Preempt, level)
        } else {
            verdict(Fit::Reclaim, level)
        }
    }
}
