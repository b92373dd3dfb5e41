//! The search for jobs to preempt: what classic preemption and fair sharing have in common.

mod classic;
mod fair;

use switchyard_model::SimTime;

use super::admitted::{Admitted, Holder};
use super::claim::Claim;
use super::config::{Policy, Rules};
use super::notes::{Notes, job_name};
use super::quota::Ledger;
use super::topology::JobRooms;
use crate::cluster::Cluster;
use crate::tree::QueueId;
use crate::{Cause, Job, StepKind};

/// Why a search found no victims.
#[derive(Clone, Copy, Debug)]
pub(super) enum Failure {
    /// The policies allow no job to be preempted.
    NoCandidates,
    /// Only a job that stays within its quota may reclaim.
    WouldBorrow,
    /// The job wouldn't fit even without all the jobs that it may preempt.
    NotEnough,
    /// No fair-sharing strategy allows enough victims.
    Shares,
}

pub(super) type Victims<'a> = Vec<(&'a Holder, Cause)>;

/// One search. The ledger and the rooms are as they were when it returns.
pub(super) struct Search<'a, 's, 'r> {
    pub(super) rules: &'a Rules,
    pub(super) cluster: &'a Cluster,
    pub(super) admitted: &'a Admitted,
    pub(super) ledger: &'s mut Ledger,
    /// The room in each topology domain, if the victims must free nodes as well as quota.
    pub(super) rooms: Option<&'s mut JobRooms<'r>>,
    pub(super) notes: &'s mut Notes,
    pub(super) job: &'a Job,
    pub(super) queue: QueueId,
    /// The time by which the job is ordered in its queue.
    pub(super) since: SimTime,
    pub(super) claim: &'s Claim,
    /// The part of the claim that doesn't fit.
    pub(super) short: &'s Claim,
}

impl<'a, 's> Search<'a, 's, '_> {
    pub(super) fn run(mut self) -> Result<Victims<'a>, Failure> {
        if self.rules.settings.is_fair() { self.fair() } else { self.classic() }
    }

    /// The other queues that are borrowing a resource that the job lacks, if the job may reclaim.
    fn borrowers(&self) -> impl Iterator<Item = QueueId> {
        let may_reclaim = self.rules.queues[self.queue].reclaim != Policy::Never;
        let queues = if may_reclaim { &*self.rules.leaves[self.rules.roots[self.queue]] } else { &[] };
        queues
            .iter()
            .copied()
            .filter(|&other| other != self.queue && self.ledger.is_borrowing(other, self.short))
    }

    /// The jobs of a queue that the policy allows as victims, in victim order.
    fn candidates(&self, queue: QueueId) -> impl Iterator<Item = &'a Holder> + use<'a, 's> {
        let rules = &self.rules.queues[self.queue];
        let policy = if queue == self.queue { rules.within_queue } else { rules.reclaim };
        let (priority, age, short) = (self.job.priority, (self.since, self.job.id), self.short);
        let is_allowed = move |other: &Holder| match policy {
            Policy::Never => false,
            Policy::LowerPriority => other.order.priority < priority,
            Policy::LowerOrNewerEqualPriority => {
                other.order.priority < priority
                    || other.order.priority == priority && (other.created, other.id) > age
            }
            Policy::Any => true,
        };
        let holders = self.admitted.in_queue(queue).take_while(move |_| policy != Policy::Never);
        holders.filter(move |other| is_allowed(other) && !other.is_protected && other.claim.overlaps(short))
    }

    fn book(&mut self, holder: &Holder, sign: i64) {
        self.ledger.book(holder.queue, &holder.claim, sign);
        if let Some(rooms) = &mut self.rooms {
            rooms.book(&holder.seats, sign);
        }
    }

    fn fits(&self, may_borrow: bool) -> bool {
        self.ledger.fits(self.queue, self.claim)
            && (may_borrow || self.ledger.covers(self.queue, self.claim))
            && self.rooms.as_ref().is_none_or(|rooms| rooms.has_room())
    }

    fn take(
        &mut self,
        victims: &mut Victims<'a>,
        holder: &'a Holder,
        cause: Cause,
        reason: &dyn Fn() -> String,
    ) {
        self.book(holder, -1);
        victims.push((holder, cause));
        let cluster = self.cluster;
        self.notes.add(StepKind::Evict, holder.id, &|| {
            let name = job_name(cluster, holder.id);
            if holder.is_evicted() {
                (format!("Count {name} as a victim."), "It is already being evicted.".to_owned())
            } else {
                (format!("Preempt {name}."), reason())
            }
        });
    }

    /// Spares each victim but the last if the job still fits, going backward.
    fn fill_back(&mut self, victims: &mut Victims<'a>, may_borrow: bool) {
        for position in (0..victims.len().saturating_sub(1)).rev() {
            let holder = victims[position].0;
            self.book(holder, 1);
            if self.fits(may_borrow) {
                victims.remove(position);
                let (cluster, job) = (self.cluster, self.job);
                self.notes.spare(holder.id, &|| {
                    let detail =
                        format!("Evicting the other victims frees enough resources for {}.", job.name);
                    (format!("Spare {}.", job_name(cluster, holder.id)), detail)
                });
            } else {
                self.book(holder, -1);
            }
        }
    }

    fn put_back(&mut self, victims: &Victims<'a>) {
        victims.iter().for_each(|(holder, _)| self.book(holder, 1));
    }
}

/// The reason for taking a job from the preemptor's own queue.
fn own_queue_reason(victim: &Holder, preemptor: &Job) -> String {
    if victim.order.priority < preemptor.priority {
        format!("It is in the same queue, and its priority is only {}.", victim.order.priority)
    } else {
        "It is in the same queue, with the same priority, and is newer.".to_owned()
    }
}
