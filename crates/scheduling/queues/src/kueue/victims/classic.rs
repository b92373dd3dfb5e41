//! Classic preemption: borrowers in other queues go first, and then the queue's own jobs.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::{Failure, Search, Victims, own_queue_reason};
use crate::kueue::admitted::Holder;
use crate::kueue::notes::job_name;
use crate::tree::QueueId;
use crate::{Cause, StepKind};

/// Candidates are taken in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    /// The candidate is in another queue, and the preemptor's side of the tree owns enough quota for the whole job.
    OnOwedQuota,
    OtherQueue,
    OwnQueue,
}

struct Candidate<'a> {
    holder: &'a Holder,
    group: Group,
    cause: Cause,
    /// The closest cohort that it shares with the preemptor.
    common: QueueId,
}

/// A pass usually ends after a few of a large cohort's jobs, so they are only sorted as they are needed.
fn in_order<'c, 'a>(candidates: &'c [Candidate<'a>]) -> impl Iterator<Item = &'c Candidate<'a>> {
    let key = |(index, Candidate { holder, group, .. }): (usize, &Candidate<'_>)| {
        Reverse((!holder.is_evicted(), *group, holder.order, index))
    };
    let mut heap: BinaryHeap<_> = candidates.iter().enumerate().map(key).collect();
    std::iter::from_fn(move || heap.pop().map(|Reverse((.., index))| &candidates[index]))
}

impl<'a> Search<'a, '_, '_> {
    pub(super) fn classic(&mut self) -> Result<Victims<'a>, Failure> {
        let preempts_to_borrow = self.rules.queues[self.queue].borrow_threshold.is_some();
        let has_own = self.candidates(self.queue).next().is_some();
        let is_at_quota = self.short.items().any(|(key, _)| self.ledger.unused(self.queue, key) <= 0);
        // If the job must borrow, a pass without borrowing is ruled out or hopeless, which saves listing most of the
        // cohort's jobs.
        let must_borrow =
            !preempts_to_borrow && (is_at_quota || !has_own && !self.ledger.covers(self.queue, self.claim));
        let (candidates, is_any_left_out) = self.list(must_borrow);
        let has = |group: Group| candidates.iter().any(|candidate| candidate.group == group);
        let passes: &[bool] = if must_borrow || !has(Group::OnOwedQuota) && !has(Group::OtherQueue) {
            &[true]
        } else if !preempts_to_borrow && !has(Group::OnOwedQuota) {
            &[false, true]
        } else {
            &[true, false]
        };
        let found = passes.iter().find_map(|&may_borrow| self.pass(&candidates, may_borrow));
        found.ok_or(match candidates.is_empty() {
            _ if is_any_left_out => Failure::WouldBorrow,
            true => Failure::NoCandidates,
            false => Failure::NotEnough,
        })
    }

    /// The candidates, and whether some were left out because the job has to borrow.
    fn list(&self, must_borrow: bool) -> (Vec<Candidate<'a>>, bool) {
        let own =
            |holder| Candidate { holder, group: Group::OwnQueue, cause: Cause::Preempt, common: self.queue };
        let mut candidates: Vec<Candidate<'a>> = self.candidates(self.queue).map(own).collect();
        let mut is_any_left_out = false;
        let threshold = self.rules.queues[self.queue].borrow_threshold;
        let owner = self.ledger.first_covering(self.queue, self.claim);
        for queue in self.borrowers() {
            let common = self.rules.common_cohort(queue, self.queue);
            if self.within_quota(queue, common).is_some() {
                continue;
            }
            let is_owed = self.below(self.queue, common).any(|member| Some(member) == owner);
            if must_borrow && !is_owed {
                is_any_left_out = is_any_left_out || self.candidates(queue).next().is_some();
                continue;
            }
            let group = if is_owed { Group::OnOwedQuota } else { Group::OtherQueue };
            for holder in self.candidates(queue) {
                let priority = holder.order.priority;
                let is_outranked =
                    priority < self.job.priority && threshold.is_some_and(|most| priority <= most);
                let cause =
                    if is_outranked && !is_owed { Cause::ReclaimWhileBorrowing } else { Cause::Reclaim };
                candidates.push(Candidate { holder, group, cause, common });
            }
        }
        (candidates, is_any_left_out)
    }

    /// A queue and its cohorts, up to but not including `common`.
    fn below(&self, queue: QueueId, common: QueueId) -> impl Iterator<Item = QueueId> {
        self.rules.tree.path(queue).take_while(move |&member| member != common)
    }

    /// The queue or cohort below `common` that protects the queue's jobs by not borrowing.
    fn within_quota(&self, queue: QueueId, common: QueueId) -> Option<QueueId> {
        self.below(queue, common).find(|&member| !self.ledger.is_borrowing(member, self.short))
    }

    fn pass(&mut self, candidates: &[Candidate<'a>], may_borrow: bool) -> Option<Victims<'a>> {
        let (rules, cluster, job) = (self.rules, self.cluster, self.job);
        let (mut victims, mut protected, first_note) = (Victims::new(), Vec::new(), self.notes.len());
        for &Candidate { holder, group, cause, common } in in_order(candidates) {
            if may_borrow && group == Group::OtherQueue && cause == Cause::Reclaim {
                continue;
            }
            if let Some(member) = self.within_quota(holder.queue, common) {
                if !protected.contains(&member) {
                    protected.push(member);
                    self.notes.add(StepKind::Spare, holder.id, &|| {
                        let detail = format!("Now {} is back within its quota.", rules.name(member));
                        (format!("Spare {}.", job_name(cluster, holder.id)), detail)
                    });
                }
                continue;
            }
            let (queue, is_first) = (rules.name(holder.queue), victims.is_empty());
            self.take(&mut victims, holder, cause, &|| match cause {
                Cause::Preempt => own_queue_reason(holder, job),
                Cause::ReclaimWhileBorrowing => {
                    format!("Its priority is lower, and {queue} is borrowing too.")
                }
                _ if is_first => {
                    "Among borrowers, it has the lowest priority and was admitted last.".to_owned()
                }
                _ => format!("It is next in line, and {queue} is still borrowing."),
            });
            if self.fits(may_borrow) {
                self.fill_back(&mut victims, may_borrow);
                self.put_back(&victims);
                return Some(victims);
            }
        }
        self.put_back(&victims);
        self.notes.truncate(first_note);
        None
    }
}
