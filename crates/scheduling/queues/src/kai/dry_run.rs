//! Predicts how much room the victims of a reclaim trial leave for the asking job, without changing the cluster.
//!
//! On an overloaded cluster, nearly every trial fails because the victims are placed first and take their room back. This
//! finds that out several times faster than a transaction does. It covers only gangs of whole GPUs under bin packing, and
//! debug builds check each prediction against the real trial.

use std::cmp::Reverse;

use super::amount::{Amount, ONE_GPU};
use super::config::{Eviction, Packing};
use super::job_order::Line;
use super::roster::{Ticket, is_preemptible, minimum};
use super::search::Search;
use super::session::{Session, first_excess};
use super::trial::Victim;
use crate::cluster::NodeFilter;
use crate::{Job, Usage};

/// A usable node.
struct Slot {
    node: u32,
    /// The node's position when nodes are sorted by name.
    rank: u32,
    /// What a pod can use once terminating pods are gone, and right now.
    free: Usage,
    idle: Usage,
}

impl Slot {
    /// Places a victim here, or takes it away again if the sign is negative.
    fn take(&mut self, victim: &Victim, sign: i64) {
        self.free.count(victim.requests, -sign);
        // A pipelined victim leaves a ghost on its node until it is spared.
        if victim.was_pipelined && victim.binding.node == self.node {
            self.idle.count(victim.requests, sign);
        }
    }
}

impl Session<'_> {
    /// The free GPUs at the asking job's turn, on each `usable` node that has some. `None` if only a real trial can tell.
    /// The victims are in ascending order.
    pub(super) fn dry_run(
        &self,
        search: &Search,
        asker: Ticket,
        victims: &[&Victim],
        usable: &[u32],
    ) -> Option<Vec<i64>> {
        if search.action != Eviction::Reclaim || self.rules.config.gpu_pods != Packing::Binpack {
            return None;
        }
        let mut slots = Vec::with_capacity(usable.len());
        for &node in usable {
            let (state, facts) = (&self.transaction.nodes[node as usize], &self.nodes[node]);
            if !facts.is_schedulable || !state.held.shared_gpus.is_empty() {
                return None;
            }
            slots.push(Slot { node, rank: facts.rank, free: state.future_idle(), idle: self.idle(node) });
        }

        let mut gangs: Vec<(&Job, &[&Victim])> = Vec::with_capacity(victims.len());
        let mut tickets = Vec::with_capacity(victims.len() + 1);
        for gang in victims.chunk_by(|one, other| one.key.job == other.key.job) {
            let entry = self.entry(gang[0].key.job);
            if !is_plain_gang(&entry.job, gang) {
                return None;
            }
            for victim in gang {
                slots[usable.binary_search(&victim.binding.node).ok()?].take(victim, -1);
            }
            tickets.push(Ticket::new(entry, 0, gang.iter().map(|victim| victim.cost).sum()));
            gangs.push((&entry.job, gang));
        }
        tickets.push(asker);

        let tree = &*self.transaction.tree;
        let mut line = Line::among_pending(self, &tickets);
        for ticket in &tickets[..gangs.len()] {
            line.assume(tree, ticket.queue, Amount::default() - ticket.cost);
        }
        let mut chosen = Vec::new();
        while let Some(ticket) = line.pop(self).filter(|ticket| ticket.job() != asker.job()) {
            let exceeds_limit = |queue| {
                first_excess(line.used(queue, self), ticket.cost, self.rules.queues[queue].limit).is_some()
            };
            if tree.path(ticket.queue).any(exceeds_limit) {
                continue;
            }
            let (job, gang) = gangs[gangs.binary_search_by_key(&ticket.job(), |(job, _)| job.id).ok()?];
            chosen.clear();
            for victim in gang {
                let Some(place) = best_slot(&slots, &victim.requests) else { break };
                if !self.accepts(slots[place].node, job, victim) {
                    return None;
                }
                slots[place].take(victim, 1);
                chosen.push(place);
            }
            if chosen.len() == gang.len() {
                line.assume(tree, ticket.queue, ticket.cost);
            } else {
                chosen.iter().zip(gang).for_each(|(&place, victim)| slots[place].take(victim, -1));
            }
        }
        let free = slots.iter().map(|slot| slot.free.gpu_milli.min(u32::MAX.into()) * (ONE_GPU / 1000));
        Some(free.filter(|&free| free > 0).collect())
    }

    fn accepts(&self, node: u32, job: &Job, victim: &Victim) -> bool {
        let spec = &job.pods[victim.key.index as usize].spec;
        self.nodes[node].uses_dra == job.kai.uses_claims
            && spec.extended.is_empty()
            && NodeFilter::new(spec).passes(node, &self.transaction.nodes[node as usize], None)
    }
}

/// Whether the victims are all the pods of a job that needs them together, and each of them needs whole GPUs.
fn is_plain_gang(job: &Job, victims: &[&Victim]) -> bool {
    let has_whole_gpus =
        |victim: &&Victim| victim.requests.gpu_milli > 0 && victim.cost == victim.requests.into();
    victims.len() == job.pods.len()
        && victims.len() <= minimum(job)
        && job.kai.topology.is_none()
        && is_preemptible(job)
        && victims.iter().all(has_whole_gpus)
}

/// Bin packing prefers a node where the pod fits right now, then the fullest one, and then the first by name.
fn best_slot(slots: &[Slot], request: &Usage) -> Option<usize> {
    let mut best = None;
    for (place, slot) in slots.iter().enumerate().filter(|(_, slot)| slot.free.covers(request)) {
        let score = (slot.idle.covers(request), -slot.free.gpu_milli, Reverse(slot.rank));
        if best.is_none_or(|(best, _)| score > best) {
            best = Some((score, place));
        }
    }
    best.map(|(_, place)| place)
}
