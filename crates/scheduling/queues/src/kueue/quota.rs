//! The arithmetic of quota in a tree of cohorts: what is available, who is borrowing, and fair shares.

use std::cmp::{Ordering, Reverse};
use std::sync::Arc;

use switchyard_model::SharedSort;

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
    lendable: Vec<Amount>,
}

/// The usage of every queue and cohort. Searches change it to try things out, and put it back.
#[derive(Clone, Debug)]
pub(super) struct Ledger {
    members: Arc<[Member]>,
    flavors: usize,
    resources: usize,
    bounds: Arc<[Bounds]>,
    usage: Vec<Amount>,
}

/// How much a queue or cohort borrows, in thousandths of what it could, divided by its weight.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
pub(super) struct Share {
    /// Whether the queue borrows with a weight of 0. The value then leaves out the weight.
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
    pub(super) fn new(tree: &QueueTree, queues: &[QueueRules], flavors: usize, resources: usize) -> Ledger {
        let width = flavors * resources;
        let mut bounds =
            vec![Bounds { quota: 0, kept: 0, ceiling: UNLIMITED, potential: 0 }; tree.len() * width];
        let member = |(id, queue): (QueueId, &QueueRules)| Member {
            parent: tree[id].parent,
            height: 0,
            weight: queue.weight,
            lendable: vec![0; resources],
        };
        let mut members: Vec<Member> = queues.iter().enumerate().map(member).collect();
        let mut leaves_first: Vec<QueueId> = (0..tree.len()).collect();
        leaves_first.shared_sort_by_cached_key(|&id| Reverse(tree.path(id).count()));
        for &id in &leaves_first {
            for limit in &queues[id].limits {
                let own = &mut bounds[id * width + limit.key.flavor * resources + limit.key.resource.index()];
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
                members[id].lendable[column % resources] += above.unwrap_or(0);
            }
        }
        Ledger {
            members: members.into(),
            flavors,
            resources,
            usage: vec![0; bounds.len()],
            bounds: bounds.into(),
        }
    }

    const fn index(&self, queue: QueueId, key: Key) -> usize {
        (queue * self.flavors + key.flavor) * self.resources + key.resource.index()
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
    pub(super) fn first_covering(&self, queue: QueueId, claim: &Claim) -> Option<QueueId> {
        self.path(queue)
            .find(|&owner| claim.items().all(|(key, amount)| self.covers_below(owner, queue, key, amount)))
    }

    fn path(&self, queue: QueueId) -> impl Iterator<Item = QueueId> {
        std::iter::successors(Some(queue), |&id| self.members[id].parent)
    }

    /// Whether the quota of `owner` covers what is left of a request after the members below it have used what they keep.
    fn covers_below(&self, owner: QueueId, queue: QueueId, key: Key, amount: Amount) -> bool {
        let below = self.path(queue).take_while(|&member| member != owner);
        let left = amount - below.map(|member| self.kept_and_free(member, key)).sum::<Amount>();
        left <= 0 || left <= self.unused(owner, key)
    }

    /// How far up the tree a request has to borrow. It is 0 within the queue's own quota.
    pub(super) fn level(&self, queue: QueueId, key: Key, amount: Amount) -> u32 {
        let lender = self.path(queue).find(|&owner| self.covers_below(owner, queue, key, amount));
        let lender = lender.or_else(|| self.path(queue).last());
        self.members[lender.unwrap_or(queue)].height
    }

    /// Whether it uses more than its quota of something in the claim.
    pub(super) fn is_borrowing(&self, queue: QueueId, claim: &Claim) -> bool {
        claim.items().any(|(key, _)| self.unused(queue, key) < 0)
    }

    pub(super) fn borrows_anything(&self, queue: QueueId) -> bool {
        (0..self.resources).any(|resource| self.borrowed(queue, resource) > 0)
    }

    /// How much a queue borrows of the resource with this index.
    fn borrowed(&self, queue: QueueId, resource: usize) -> Amount {
        let cells =
            (0..self.flavors).map(|flavor| (queue * self.flavors + flavor) * self.resources + resource);
        cells.map(|cell| (self.usage[cell] - self.bounds[cell].quota).max(0)).sum()
    }

    pub(super) fn share(&self, queue: QueueId) -> Share {
        let member = &self.members[queue];
        let mut ratio: f64 = 0.0;
        for (resource, &lendable) in member.lendable.iter().enumerate() {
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

/// The same as `as f64`, which is slow for 128 bits.
fn to_float(amount: Amount) -> f64 {
    #[inline(never)]
    fn wide(amount: Amount) -> f64 {
        amount as f64
    }
    i64::try_from(amount).map_or_else(|_| wide(amount), |narrow| narrow as f64)
}
