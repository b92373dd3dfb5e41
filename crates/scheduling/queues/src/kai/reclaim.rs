//! The conditions under which a job may take resources from other queues.

use std::collections::BTreeMap;

use super::amount::{Amount, Resource, UNLIMITED};
use super::request::Request;
use super::roster::{Ticket, Waiting, minimum};
use super::search::Search;
use super::session::Session;
use super::trial::{Fate, Rejection, Victim};
use crate::tree::QueueId;
use crate::{PodKey, Subject};

/// What is subtracted from a queue at once: a job's minimum, or one of its extra pods.
struct Loss {
    first_pod: PodKey,
    size: Amount,
}

impl Session<'_> {
    /// Whether a job's own queue stays within its fair share if the job starts.
    pub(super) fn may_reclaim(&self, asker: &Waiting) -> bool {
        let Ticket { queue, cost, .. } = asker.ticket;
        (self.used(queue) + cost).is_within(self.shares[queue].fair)
            && (asker.is_preemptible
                || (self.roster.non_preemptible[queue] + cost).is_within(self.rules.queues[queue].quota))
    }

    /// Whether the jobs of a queue are candidates. The two ancestors at which the paths part are compared.
    pub(super) fn may_reclaim_from(&self, asker: &Ticket, queue: QueueId) -> bool {
        let (ours, theirs) = self.transaction.tree.branches(asker.queue, queue);
        let (used, quota) = (self.used(theirs), self.rules.queues[theirs].quota);
        if !(self.used(ours) + asker.cost).is_within(self.rules.queues[ours].quota) {
            return !used.is_within(self.shares[theirs].allowed);
        }
        let mut contested = Resource::ALL
            .into_iter()
            .filter(|&resource| asker.cost[resource] > 0 && quota[resource] != UNLIMITED);
        contested.clone().any(|resource| used[resource] > quota[resource])
            || !contested.any(|resource| used[resource] < quota[resource])
    }

    /// Checks the victims that the trial didn't place again. They are sorted by job.
    pub(super) fn check_reclaim(
        &mut self,
        search: &Search,
        pods: &[Request],
        victims: &[&Victim],
    ) -> Result<(), Rejection> {
        let (tree, cost) = (&self.transaction.tree, self.ticket_cost(pods));
        let mut left = search.used.clone();
        let mut losses: BTreeMap<(QueueId, QueueId), Vec<Loss>> = BTreeMap::new();
        for own in victims.chunk_by(|one, other| one.key.job == other.key.job) {
            let entry = self.entry(own[0].key.job);
            // Victims are piled from the last pod down, and KAI takes the first of them for the minimum.
            let (extra, core) = own.split_at(own.len().saturating_sub(minimum(&entry.job)));
            for group in extra.chunks(1).chain([core]) {
                let gone = group.iter().filter(|victim| self.fate(victim) == Fate::Evicted);
                let Some(first) = gone.clone().next() else { continue };
                let size: Amount = gone.map(|victim| victim.cost).sum();
                tree.path(entry.queue).for_each(|queue| left[queue] -= size);
                let list = losses.entry(tree.branches(search.asker.queue, entry.queue)).or_default();
                let place = list.partition_point(|other| other.size.0 >= size.0);
                list.insert(place, Loss { first_pod: first.key, size });
            }
        }
        for &(ours, theirs) in losses.keys() {
            if self.is_more_saturated(ours, left[ours] + cost, theirs, left[theirs]) {
                return Err(Rejection::Unfair(theirs));
            }
        }
        for (&(ours, theirs), list) in &losses {
            let is_owed = (search.used[ours] + cost).is_within(self.rules.queues[ours].quota);
            self.check_losses(pods[0].key, is_owed, theirs, left[theirs], list)?;
        }
        Ok(())
    }

    /// A queue must be over its bound before each subtraction. KAI subtracts in random order, and since the queue's use
    /// only falls, all that matters is which loss comes last. The largest, which is the first here, is the most lenient.
    /// `is_owed` says that the asking side stays within its quota.
    fn check_losses(
        &mut self,
        asker: PodKey,
        is_owed: bool,
        theirs: QueueId,
        left: Amount,
        losses: &[Loss],
    ) -> Result<(), Rejection> {
        let (allowed, quota) = (self.shares[theirs].allowed, self.rules.queues[theirs].quota);
        let may_be_last = |loss: &Loss| {
            let before = left + loss.size;
            !before.is_within(allowed) || is_owed && !before.is_within(quota)
        };
        if losses.iter().all(may_be_last) {
            return Ok(());
        }
        if losses.iter().any(may_be_last) {
            let pods: Vec<PodKey> = losses.iter().map(|loss| loss.first_pod).collect();
            if may_be_last(&losses[self.draws.pick(Subject::Victim(asker, &pods), pods.len())]) {
                return Ok(());
            }
            self.outlook.was_unlucky = true;
        }
        Err(Rejection::Entitled(theirs))
    }

    /// Whether our queue would be above its fair share, and at least as far as the one that loses pods.
    fn is_more_saturated(&self, ours: QueueId, our_use: Amount, theirs: QueueId, their_use: Amount) -> bool {
        let (our_share, their_share) = (self.shares[ours].fair, self.shares[theirs].fair);
        Resource::ALL.into_iter().any(|resource| {
            let saturation = |used: Amount, share: Amount| used[resource] as f64 / share[resource] as f64;
            our_use[resource] > our_share[resource]
                && their_share[resource] > 0
                && saturation(our_use, our_share) >= saturation(their_use, their_share)
        })
    }
}
