//! Chooses a job's flavors by quota alone.

use super::claim::{Amount, Claim, FlavorId, Key, Resource};
use super::config::{Part, Policy};
use super::demand::{Demand, SetDemand};
use super::notes::Notes;
use super::plan::{Plan, Planner};
use crate::{Cause, StepKind};

/// How a request fits in a flavor, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    /// The request is more than the queue could ever get.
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

/// A flavor for one resource group of one pod set.
#[derive(Clone)]
pub(super) struct Choice {
    pub(super) flavor: FlavorId,
    /// The resources that don't fit.
    short: Vec<Key>,
    /// The highest borrowing level of any resource: how far up the cohort tree it has to borrow.
    level: u32,
    next_flavor: usize,
    /// Whether the group has other flavors.
    pub(super) has_several: bool,
    pub(super) worst: Verdict,
}

impl<'a> Planner<'a> {
    /// Gives a plan its flavors and its claim, and returns the part of the claim that doesn't fit. If there are no flavors
    /// for it, the last note says why.
    pub(super) fn choose_flavors(&mut self, demand: &Demand<'a>, plan: &mut Plan) -> Option<Claim> {
        let charges = self.rules.charges(self.entry.queue, demand);
        if let Some(charge) = charges.iter().find(|charge| !charge.uncovered.is_empty()) {
            plan.notes.add(StepKind::NoQuota, demand.job.id, &|| self.uncovered(demand, &charge.uncovered));
            return None;
        }
        let parts = || {
            let sets = demand.sets.iter().zip(&charges);
            sets.flat_map(|(set, charge)| charge.parts.iter().map(move |part| (set, part))).enumerate()
        };
        // Only the search for the job's main resource continues where the last one stopped.
        let main =
            parts().min_by_key(|(_, (_, part))| part.amounts.first().map(|(resource, _)| *resource))?.0;
        let (mut claim, mut flavors, mut choices) = (Claim::default(), plan.flavors.clone(), Vec::new());
        let mut next_flavor = 0;
        for (place, (set, part)) in parts() {
            let first = if place == main && self.only_flavors.is_none() { self.entry.next_flavor } else { 0 };
            let choice = match self.choose_flavor(demand, (set, part), (&claim, first), &mut plan.notes) {
                Some(choice) if choice.worst.fit >= Fit::NoVictims => choice,
                hopeless => {
                    self.note_choice(set, hopeless.as_ref(), &mut plan.notes);
                    return None;
                }
            };
            let flavor = choice.flavor;
            part.amounts.iter().for_each(|&(resource, amount)| claim.add(Key { resource, flavor }, amount));
            flavors.0.insert(if place == main { 0 } else { flavors.0.len() }, (set.index, flavor));
            next_flavor = if place == main { choice.next_flavor } else { next_flavor };
            choices.push((set, choice));
        }
        let worst =
            choices.iter().min_by_key(|(_, choice)| (self.rank(choice.worst), choice.worst.key.resource))?;
        self.note_choice(worst.0, Some(&worst.1), &mut plan.notes);
        let mut short = Claim::default();
        for (key, amount) in claim.items() {
            if choices.iter().any(|(_, choice)| choice.short.contains(&key)) {
                short.add(key, amount);
            }
        }
        plan.level = choices.iter().map(|(_, choice)| choice.level).max().unwrap_or(0);
        (plan.flavors, plan.claim, plan.next_flavor) = (flavors, claim, next_flavor);
        Some(short)
    }

    /// The best flavor from the position `first` on. `earlier` is what the job's other pod sets have taken.
    fn choose_flavor(
        &mut self,
        demand: &Demand<'a>,
        (set, part): (&SetDemand<'a>, &Part),
        (earlier, first): (&Claim, usize),
        notes: &mut Notes,
    ) -> Option<Choice> {
        let (rules, queue, id) = (self.rules, self.entry.queue, demand.job.id);
        let (flavors, fungibility) = (rules.choices(queue, part), rules.queues[queue].fungibility);
        let mut best: Option<Choice> = None;
        for (position, &flavor) in flavors.iter().enumerate().skip(first) {
            if self.only_flavors.is_some_and(|only| only.of_set(set.index).all(|own| own != flavor)) {
                continue;
            }
            if let Some(mismatch) = rules.flavors[flavor].mismatch(set.pod, set.topology(), self.cluster) {
                notes.add(StepKind::Check, id, &|| self.mismatch(set, flavor, mismatch));
                continue;
            }
            let choice =
                Choice { has_several: flavors.len() > 1, ..self.judge_flavor(demand, part, flavor, earlier) };
            if choice.has_several {
                notes.add(StepKind::Check, id, &|| self.flavor_verdict(set, &choice));
            }
            let Verdict { fit, level, .. } = choice.worst;
            if (fit == Fit::Fits || fit >= Fit::Preempt && fungibility.stops_to_preempt)
                && (level == 0 || !fungibility.tries_next_before_borrowing)
            {
                return Some(Choice { next_flavor: (position + 1) % flavors.len(), ..choice });
            }
            // Of flavors that are all too small, the largest explains best what is missing.
            let potential = |choice: &Choice| self.ledger.bounds(queue, choice.worst.key).potential;
            let is_better = |best: &Choice| match (fit, best.worst.fit) {
                (Fit::TooLarge, Fit::TooLarge) if choice.worst.key.resource == best.worst.key.resource => {
                    potential(&choice) > potential(best)
                }
                (Fit::TooLarge, Fit::TooLarge) => choice.worst.key.resource > best.worst.key.resource,
                _ => self.rank(choice.worst) > self.rank(best.worst),
            };
            if best.as_ref().is_none_or(is_better) {
                best = Some(choice);
            }
        }
        best
    }

    /// The key for comparing flavors by their verdicts. Higher is better.
    fn rank(&self, verdict: Verdict) -> (Fit, i64, i64) {
        let (fit, nearness) = (verdict.fit as i64, -i64::from(verdict.level));
        let class = verdict.fit.min(Fit::Preempt);
        match self.rules.queues[self.entry.queue].fungibility.prefers_preemption {
            true => (class, nearness, fit),
            false => (class, fit, nearness),
        }
    }

    fn judge_flavor(
        &mut self,
        demand: &Demand<'a>,
        part: &Part,
        flavor: FlavorId,
        earlier: &Claim,
    ) -> Choice {
        let (mut short, mut level, mut worst) = (Vec::new(), 0, None);
        for &(resource, amount) in &part.amounts {
            let key = Key { resource, flavor };
            let amount = amount + earlier.get(key);
            let verdict = self.judge(demand, key, amount);
            level = level.max(verdict.level);
            if verdict.fit != Fit::Fits {
                short.push(key);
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
        Choice { flavor, short, level, next_flavor: 0, has_several: false, worst }
    }

    fn judge(&mut self, demand: &Demand<'a>, key: Key, amount: Amount) -> Verdict {
        let queue = self.entry.queue;
        let verdict = |fit: Fit, level: u32| Verdict { fit, level, key, amount };
        if amount > self.ledger.bounds(queue, key).potential {
            return verdict(Fit::TooLarge, 0);
        }
        if amount <= self.ledger.available(queue, key) {
            return verdict(Fit::Fits, self.ledger.level(queue, key, amount));
        }
        let (rules, claim) = (&self.rules.queues[queue], &Claim::of(key, amount));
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
