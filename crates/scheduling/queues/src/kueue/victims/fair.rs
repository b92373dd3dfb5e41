//! Preemption under fair sharing: victims come from the queues with the highest shares.

use std::cmp::Ordering;
use std::collections::VecDeque;

use super::{Failure, Search, Victims, own_queue_reason};
use crate::Cause;
use crate::kueue::admitted::Holder;
use crate::kueue::config::Strategy;
use crate::kueue::quota::Share;
use crate::tree::QueueId;

/// The candidates that are left in each queue, in victim order.
type Pool<'a> = Vec<VecDeque<&'a Holder>>;

impl<'a> Search<'a, '_, '_> {
    pub(super) fn fair(&mut self) -> Result<Victims<'a>, Failure> {
        // Shares are compared as if the job were already admitted.
        self.ledger.book(self.queue, self.claim, 1);
        let (mut pool, is_any_protected) = self.pool();
        let has_candidates = pool.iter().any(|candidates| !candidates.is_empty());
        let (mut victims, first_note) = (Victims::new(), self.notes.len());
        let rules = self.rules;
        let mut strategies = rules.settings.strategies.iter().enumerate();
        let is_enough = has_candidates
            && strategies.any(|(turn, &strategy)| self.apply(strategy, turn > 0, &mut pool, &mut victims));
        self.ledger.book(self.queue, self.claim, -1);
        if is_enough {
            self.fill_back(&mut victims, true);
        }
        self.put_back(&victims);
        if is_enough {
            return Ok(victims);
        }
        self.notes.truncate(first_note);
        Err(match has_candidates {
            _ if is_any_protected || pool.iter().any(|refused| !refused.is_empty()) => Failure::Shares,
            true => Failure::NotEnough,
            false => Failure::NoCandidates,
        })
    }

    fn empty_pool(&self) -> Pool<'a> {
        self.rules.queues.iter().map(|_| VecDeque::new()).collect()
    }

    /// The candidates, and whether some were left out because their queue's share is too low for any strategy.
    fn pool(&self) -> (Pool<'a>, bool) {
        let mut pool = self.empty_pool();
        pool[self.queue].extend(self.candidates(self.queue));
        // Without victims of its own, the queue's share stays as it is, while the other shares can only fall.
        let is_fixed = pool[self.queue].is_empty() && self.ledger.is_borrowing(self.queue, self.short);
        let (my_share, mut is_any_protected) = (self.ledger.share(self.queue), false);
        for queue in self.borrowers() {
            let (mine, theirs) = self.rules.tree.branches(self.queue, queue);
            if is_fixed && mine == self.queue && my_share > self.ledger.share(theirs) {
                is_any_protected = is_any_protected || self.candidates(queue).next().is_some();
            } else {
                pool[queue].extend(self.candidates(queue));
            }
        }
        (pool, is_any_protected)
    }

    /// Takes victims until the job fits, and returns whether it does. The pool is left with those that the strategy refused.
    fn apply(
        &mut self,
        strategy: Strategy,
        is_second: bool,
        pool: &mut Pool<'a>,
        victims: &mut Victims<'a>,
    ) -> bool {
        let (rules, job) = (self.rules, self.job);
        // Only a borrower has candidates left for the second strategy, and it counts as one even if its own victims end that.
        let is_owner = !is_second && !self.ledger.is_borrowing(self.queue, self.short);
        let mut refused = self.empty_pool();
        while let Some(queue) = self.target(rules.roots[self.queue], pool) {
            let (mine, theirs) = rules.tree.branches(self.queue, queue);
            let (my_share, their_share) = (self.ledger.share(mine), self.ledger.share(theirs));
            let (my_name, their_name) = (rules.name(mine), rules.name(theirs));
            let taken = victims.len();
            while victims.len() == taken
                && let Some(holder) = pool[queue].pop_front()
            {
                if queue == self.queue {
                    self.take(victims, holder, Cause::Preempt, &|| own_queue_reason(holder, job));
                } else if is_owner {
                    let reason =
                        || format!("Among borrowers, {their_name} has the highest share: {their_share}.");
                    self.take(victims, holder, Cause::Reclaim, &reason);
                } else if my_share <= their_share && self.allows(strategy, my_share, theirs, holder) {
                    let reason = || {
                        format!(
                            "Queue {their_name} has a share of {their_share}, and {my_name}'s will be {my_share}."
                        )
                    };
                    self.take(victims, holder, Cause::FairSharing, &reason);
                } else {
                    refused[queue].push_back(holder);
                }
            }
            if victims.len() > taken && self.fits_while_booked() {
                return true;
            }
            // The second strategy takes at most one job from each queue.
            if is_second {
                refused[queue].append(&mut pool[queue]);
            }
        }
        *pool = refused;
        false
    }

    fn allows(&mut self, strategy: Strategy, my_share: Share, theirs: QueueId, victim: &Holder) -> bool {
        match strategy {
            Strategy::LessThanInitialShare => my_share < self.ledger.share(theirs),
            Strategy::LessThanOrEqualToFinalShare => {
                self.ledger.book(victim.queue, &victim.claim, -1);
                let final_share = self.ledger.share(theirs);
                self.ledger.book(victim.queue, &victim.claim, 1);
                my_share <= final_share
            }
        }
    }

    fn fits_while_booked(&mut self) -> bool {
        self.ledger.book(self.queue, self.claim, -1);
        let fits = self.fits(true);
        self.ledger.book(self.queue, self.claim, 1);
        fits
    }

    /// The queue to take from next, found by following the highest share down from `member`.
    fn target(&self, member: QueueId, pool: &Pool<'a>) -> Option<QueueId> {
        if !self.rules.queues[member].is_cohort {
            return (!pool[member].is_empty()).then_some(member);
        }
        let options = self.rules.tree[member].children.iter().filter_map(|&child| {
            let target = self.target(child, pool)?;
            let is_open =
                self.ledger.borrows_anything(child) || self.rules.tree.path(self.queue).any(|id| id == child);
            // A cohort has no candidates of its own, so it wins a tie with a queue.
            let tie =
                pool[child].front().map(|first| (!first.is_evicted(), child == self.queue, first.order));
            is_open.then(|| (self.ledger.share(child), tie, target))
        });
        let order = |one: &(Share, _, _), other: &(Share, _, _)| -> Ordering {
            other.0.compare(one.0).then_with(|| Ord::cmp(&one.1, &other.1))
        };
        options.min_by(order).map(|(_, _, target)| target)
    }
}
