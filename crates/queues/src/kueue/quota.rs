//! The arithmetic of quota in a tree of cohorts: what is available, who is borrowing, and fair shares.

use std::cmp::{Ordering, Reverse};
use std::sync::Arc;

use super::claim::{Amount, Claim, Key, Resource};
use super::config::QueueRules;
use crate::tree::{QueueId, QueueTree};

/// Larger than any sum of quotas.
pub(super) const UNLIMITED: Amount = 1 << 100;

/// What doesn't change about one flavor and resource of a queue or cohort.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    /// Its nominal quota, plus what its children lend.
    pub(super) quota: Amount,
    /// The part of the quota that it doesn't lend.
    kept: Amount,
    /// The quota plus the borrowing limit.
    pub(super) ceiling: Amount,
    /// What would be available if nothing were admitted.
    pub(super) potential: Amount,
}

#[derive(Debug)]
struct Member {
    parent: Option<QueueId>,
    height: u32,
    weight: f64,
    /// Its parent's potential in all flavors, by resource.
    lendable: [Amount; 4],
}

/// The usage of every queue and cohort. Searches change it to try things out, and put it back.
#[derive(Clone, Debug)]
pub(super) struct Ledger {
    members: Arc<[Member]>,
    flavors: usize,
    bounds: Arc<[Bounds]>,
    usage: Vec<Amount>,
}

/// How much a queue or cohort borrows, in thousandths of what it could, divided by its weight.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
pub(super) struct Share {
    /// It borrows with a weight of 0. The value then leaves out the weight.
    pub(super) is_infinite: bool,
    pub(super) value: f64,
}

impl Share {
    pub(super) fn compare(self, other: Share) -> Ordering {
        self.partial_cmp(&other).unwrap_or(Ordering::Equal)
    }
}

impl std::fmt::Display for Share {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.is_infinite { formatter.write_str("infinite") } else { self.value.ceil().fmt(formatter) }
    }
}

impl Ledger {
    pub(super) fn new(tree: &QueueTree, queues: &[QueueRules], flavors: usize) -> Ledger {
        let width = flavors * Resource::ALL.len();
        let mut bounds =
            vec![Bounds { quota: 0, kept: 0, ceiling: UNLIMITED, potential: 0 }; tree.len() * width];
        let member = |(id, queue): (QueueId, &QueueRules)| Member {
            parent: tree[id].parent,
            height: 0,
            weight: queue.weight,
            lendable: [0; 4],
        };
        let mut members: Vec<Member> = queues.iter().enumerate().map(member).collect();
        let mut leaves_first: Vec<QueueId> = (0..tree.len()).collect();
        leaves_first.sort_by_cached_key(|&id| Reverse(tree.path(id).count()));
        for &id in &leaves_first {
            for limit in &queues[id].limits {
                let own = &mut bounds[id * width + column(limit.key)];
                own.quota += limit.nominal;
                own.kept = (own.quota - limit.lending).max(0);
                own.ceiling = own.quota + limit.borrowing;
            }
            if let Some(parent) = tree[id].parent {
                members[parent].height = members[parent].height.max(members[id].height + 1);
                for column in 0..width {
                    let Bounds { quota, kept, .. } = bounds[id * width + column];
                    bounds[parent * width + column].quota += quota - kept;
                }
            }
        }
        for &id in leaves_first.iter().rev() {
            for column in 0..width {
                let above = tree[id].parent.map(|parent| bounds[parent * width + column].potential);
                let own = &mut bounds[id * width + column];
                own.potential = above.map_or(own.quota, |above| own.ceiling.min(own.kept + above));
                members[id].lendable[column % Resource::ALL.len()] += above.unwrap_or(0);
            }
        }
        Ledger { members: members.into(), flavors, usage: vec![0; bounds.len()], bounds: bounds.into() }
    }

    const fn index(&self, queue: QueueId, key: Key) -> usize {
        queue * self.flavors * Resource::ALL.len() + column(key)
    }

    /// One resource in every flavor.
    pub(super) fn keys(&self, resource: Resource) -> impl Iterator<Item = Key> + use<> {
        (0..self.flavors).map(move |flavor| Key { flavor, resource })
    }

    pub(super) fn bounds(&self, queue: QueueId, key: Key) -> &Bounds {
        &self.bounds[self.index(queue, key)]
    }

    pub(super) fn usage(&self, queue: QueueId, key: Key) -> Amount {
        self.usage[self.index(queue, key)]
    }

    /// The part of its own quota that it doesn't use. This is negative if it is borrowing.
    pub(super) fn unused(&self, queue: QueueId, key: Key) -> Amount {
        self.bounds(queue, key).quota - self.usage(queue, key)
    }

    fn kept_and_free(&self, queue: QueueId, key: Key) -> Amount {
        (self.bounds(queue, key).kept - self.usage(queue, key)).max(0)
    }

    pub(super) fn available(&self, queue: QueueId, key: Key) -> Amount {
        let Some(parent) = self.members[queue].parent else { return self.unused(queue, key) };
        let below_ceiling = self.bounds(queue, key).ceiling - self.usage(queue, key);
        below_ceiling.min(self.kept_and_free(queue, key) + self.available(parent, key))
    }

    /// Counts a claim against a queue, or removes it if the sign is negative.
    pub(super) fn book(&mut self, queue: QueueId, claim: &Claim, sign: i64) {
        for (key, amount) in claim.items() {
            let (mut next, mut change) = (Some(queue), if sign < 0 { -amount } else { amount });
            while let Some(member) = next {
                let index = self.index(member, key);
                let beyond_kept = self.usage[index] - self.bounds[index].kept;
                self.usage[index] += change;
                change = (beyond_kept + change).max(0) - beyond_kept.max(0);
                next = self.members[member].parent;
            }
        }
    }

    pub(super) fn fits(&self, queue: QueueId, claim: &Claim) -> bool {
        claim.items().all(|(key, amount)| amount <= self.available(queue, key))
    }

    /// Whether its own quota is enough for the claim on top of its usage.
    pub(super) fn covers(&self, queue: QueueId, claim: &Claim) -> bool {
        claim.items().all(|(key, amount)| amount <= self.unused(queue, key))
    }

    /// The first of the queue and its ancestors whose own quota covers the claim.
    pub(super) fn first_covering(&self, mut queue: QueueId, mut claim: Claim) -> Option<QueueId> {
        while !self.covers(queue, &claim) {
            let below = claim;
            for (key, amount) in below.items() {
                claim.set(key, (amount - self.kept_and_free(queue, key)).max(0));
            }
            queue = self.members[queue].parent?;
        }
        Some(queue)
    }

    /// How far up the tree a request has to borrow. It is 0 within the queue's own quota.
    pub(super) fn level(&self, queue: QueueId, key: Key, amount: Amount) -> u32 {
        let root = || std::iter::successors(Some(queue), |&id| self.members[id].parent).last();
        let lender = self.first_covering(queue, Claim::of(key, amount)).or_else(root);
        self.members[lender.unwrap_or(queue)].height
    }

    /// Whether it uses more than its quota of something in the claim.
    pub(super) fn is_borrowing(&self, queue: QueueId, claim: &Claim) -> bool {
        claim.items().any(|(key, _)| self.unused(queue, key) < 0)
    }

    pub(super) fn borrows_anything(&self, queue: QueueId) -> bool {
        Resource::ALL.into_iter().any(|resource| self.borrowed(queue, resource) > 0)
    }

    fn borrowed(&self, queue: QueueId, resource: Resource) -> Amount {
        self.keys(resource).map(|key| (-self.unused(queue, key)).max(0)).sum()
    }

    pub(super) fn share(&self, queue: QueueId) -> Share {
        let member = &self.members[queue];
        let mut ratio: f64 = 0.0;
        for (resource, lendable) in Resource::ALL.into_iter().zip(member.lendable) {
            let borrowed = if lendable > 0 { self.borrowed(queue, resource) } else { 0 };
            if borrowed > 0 {
                ratio = ratio.max(to_float(borrowed * 1000) / to_float(lendable));
            }
        }
        if member.weight > 0.0 {
            Share { is_infinite: false, value: ratio / member.weight }
        } else {
            Share { is_infinite: ratio > 0.0, value: ratio }
        }
    }
}

const fn column(key: Key) -> usize {
    key.flavor * Resource::ALL.len() + key.resource as usize
}

/// The same as `as f64`, which is slow for 128 bits.
fn to_float(amount: Amount) -> f64 {
    #[inline(never)]
    fn wide(amount: Amount) -> f64 {
        amount as f64
    }
    i64::try_from(amount).map_or_else(|_| wide(amount), |narrow| narrow as f64)
}
