//! Divides the cluster into the queues' fair shares, from the top of the tree down.

use super::amount::{Amount, Resource, UNLIMITED};
use super::queue::QueueSpec;
use crate::tree::{QueueId, QueueTree};

/// What a queue gets in one cycle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Share {
    pub(super) fair: Amount,
    /// The larger of its quota and its fair share, capped by its limit.
    pub(super) allowed: Amount,
}

/// One queue's claim on one resource, in the units that KAI rounds to.
struct Claim {
    request: f64,
    weight: f64,
    priority: i32,
    share: f64,
    /// The amount that was rounded off the share last offered to the queue.
    remainder: f64,
}

impl Claim {
    fn wants_more(&self, priority: i32) -> bool {
        self.priority == priority && self.request > self.share && self.weight > 0.0
    }
}

/// The share of each queue. `requests` has the running and pending pods of each queue and those below it.
pub(super) fn fair_shares(
    tree: &QueueTree,
    specs: &[QueueSpec],
    requests: &[Amount],
    total: Amount,
) -> Vec<Share> {
    let mut shares = vec![Share::default(); tree.len()];
    let roots: Vec<QueueId> = tree.roots().collect();
    let mut families = vec![(roots.as_slice(), total)];
    let mut claims = Vec::new();
    while let Some((siblings, amount)) = families.pop() {
        for resource in Resource::ALL {
            let in_units = |amount: i64| amount as f64 / resource.unit();
            claims.clear();
            claims.extend(siblings.iter().map(|&queue| {
                let spec = &specs[queue];
                let request = requests[queue][resource].min(spec.limit[resource]);
                let quota = if spec.quota[resource] == UNLIMITED { amount } else { spec.quota }[resource];
                Claim {
                    request: in_units(request),
                    weight: spec.weights[resource as usize],
                    priority: spec.priority,
                    share: in_units(quota.min(request)),
                    remainder: 0.0,
                }
            }));
            divide_surplus(in_units(amount[resource]), &mut claims);
            for (&queue, claim) in siblings.iter().zip(&claims) {
                shares[queue].fair.0[resource as usize] = (claim.share * resource.unit() + 0.5) as i64;
            }
        }
        for &queue in siblings {
            let share = &mut shares[queue];
            share.allowed = specs[queue].limit.min(specs[queue].quota.max(share.fair));
            if !tree[queue].children.is_empty() {
                families.push((&tree[queue].children, share.fair));
            }
        }
    }
    shares
}

/// Hands out what the quotas leave of `amount`. The claims are in order of age.
fn divide_surplus(amount: f64, claims: &mut [Claim]) {
    let mut left = amount - claims.iter().map(|claim| claim.share).sum::<f64>();
    let mut level = claims.iter().map(|claim| claim.priority).max();
    while let Some(priority) = level {
        while left > 0.0 && make_offers(&mut left, priority, claims) {}
        level = claims.iter().map(|claim| claim.priority).filter(|&lower| lower < priority).max();
    }
    while left > 0.0 {
        let rank = |claim: &Claim| (claim.priority, claim.remainder);
        let rounded = claims.iter_mut().filter(|claim| claim.remainder > 0.0);
        let Some(claim) = rounded.reduce(|best, claim| if rank(claim) > rank(best) { claim } else { best })
        else {
            break;
        };
        claim.share += left.min(1.0);
        claim.remainder = 0.0;
        left -= 1.0;
    }
}

/// One round among the queues of one priority. Returns whether some queue needed less than its offer.
fn make_offers(left: &mut f64, priority: i32, claims: &mut [Claim]) -> bool {
    let weights: f64 =
        claims.iter().filter(|claim| claim.wants_more(priority)).map(|claim| claim.weight).sum();
    let pot = *left;
    let mut has_leftovers = false;
    for claim in claims.iter_mut().filter(|claim| claim.wants_more(priority)) {
        let (offer, need) = (pot * (claim.weight / weights), claim.request - claim.share);
        if need <= offer {
            (claim.share, claim.remainder) = (claim.request, 0.0);
            *left -= need;
            has_leftovers |= need < offer;
        } else {
            let taken = offer.floor();
            claim.share += taken;
            *left -= taken;
            if offer > taken {
                claim.remainder = offer - taken;
            }
        }
    }
    has_leftovers
}
