//! The pile of possible victims, which grows by one batch at a time, and the two strategies that propose trials from it.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::JobId;

use super::amount::Amount;
use super::fit_bound::Room;
use super::job_order::Line;
use super::request::Request;
use super::roster::{Ticket, minimum, running_cost};
use super::session::Session;
use super::trial::Victim;
use crate::PodKey;

/// Pods of one job that are evicted together: one extra pod, or all the rest. The last pod comes first.
pub(super) type Batch = Vec<Victim>;

/// The batches of possible victims that one probe of a search has collected.
pub(super) struct Pile {
    line: Line,
    /// The pods of the batches that the last successful probe kept, which aren't piled again.
    kept: BTreeSet<PodKey>,
    /// The pods that elastic jobs have left after giving up some.
    remaining: BTreeMap<JobId, Vec<Victim>>,
    pub(super) batches: Vec<Batch>,
    /// The nodes in order of first appearance, each with the batches that have a pod there.
    nodes: Vec<(u32, Vec<usize>)>,
    node_places: BTreeMap<u32, usize>,
}

impl Pile {
    pub(super) fn new(session: &Session<'_>, candidates: &[Ticket], kept: &[Batch]) -> Pile {
        let mut pile = Pile {
            line: Line::of_victims(&session.transaction.tree, candidates),
            kept: BTreeSet::new(),
            remaining: BTreeMap::new(),
            batches: Vec::new(),
            nodes: Vec::new(),
            node_places: BTreeMap::new(),
        };
        pile.kept.extend(kept.iter().flatten().map(|victim| victim.key));
        pile
    }

    /// Adds the next candidate's batch and returns it, unless the candidates have run out.
    pub(super) fn grow(&mut self, session: &Session<'_>) -> Option<&Batch> {
        let batch = loop {
            let entry = session.entry(self.line.pop(session)?.job());
            let job = &entry.job;
            let all = || job.keyed_pods().filter_map(Victim::new).collect();
            let mut rest: Vec<Victim> = self.remaining.remove(&job.id).unwrap_or_else(all);
            let first = if rest.len() > minimum(job) { rest.len() - 1 } else { 0 };
            let batch = if rest[first..].iter().any(|victim| self.kept.contains(&victim.key)) {
                rest.retain(|victim| !self.kept.contains(&victim.key));
                None
            } else {
                Some(rest.drain(first..).rev().collect::<Batch>())
            };
            if !rest.is_empty() {
                let cost = running_cost(job, rest.iter().map(|victim| &job.pods[victim.key.index as usize]));
                self.line.push(&session.transaction.tree, Ticket::new(entry, rest.len(), cost));
                self.remaining.insert(job.id, rest);
            }
            if let Some(batch) = batch {
                break batch;
            }
        };
        for victim in &batch {
            let place = *self.node_places.entry(victim.binding.node).or_insert_with(|| {
                self.nodes.push((victim.binding.node, Vec::new()));
                self.nodes.len() - 1
            });
            self.nodes[place].1.push(self.batches.len());
        }
        self.batches.push(batch);
        self.batches.last()
    }

    pub(super) fn job_of(&self, batch: usize) -> JobId {
        self.batches[batch][0].key.job
    }

    /// For each node of the latest candidate, by name: all batches of the jobs that have a piled pod there, job by job.
    pub(super) fn one_node_trials(&self, session: &Session<'_>) -> Vec<Vec<usize>> {
        let job = &session.entry(self.job_of(self.batches.len() - 1)).job;
        let places = job.pods.iter().filter_map(|pod| pod.held().or(pod.bound.as_ref()));
        let piled = |node: u32| Some((i64::from(session.nodes[node].rank), *self.node_places.get(&node)?));
        let mut nodes: Vec<(i64, usize)> = places.filter_map(|binding| piled(binding.node)).collect();
        nodes.sort_unstable();
        nodes.dedup();
        let trial = |(_, place): (i64, usize)| {
            let mut batches: Vec<usize> = Vec::new();
            for &here in &self.nodes[place].1 {
                if !batches.contains(&here) {
                    let job = self.job_of(here);
                    batches.extend((0..self.batches.len()).filter(|&batch| self.job_of(batch) == job));
                }
            }
            batches
        };
        nodes.into_iter().map(trial).collect()
    }

    /// The batches on the fewest nodes with the least room that cover the request, and then on 1, 2, 4, ... more nodes.
    pub(super) fn several_node_trials(
        &self,
        session: &Session<'_>,
        pods: &[Request],
        room: &Room,
    ) -> Vec<Vec<usize>> {
        let smallest = pods.iter().map(|pod| pod.nominal().gpu()).min().unwrap_or(0);
        let mut order: Vec<(i64, usize)> = Vec::new();
        let mut covered = room.gpus;
        for (place, &(node, _)) in self.nodes.iter().enumerate() {
            let gpus = room.gpus_on(session, node);
            covered = covered.saturating_sub(gpus);
            if gpus >= smallest {
                order.push((gpus, place));
            }
        }
        order.sort_unstable();
        let request = pods.iter().map(Request::nominal).sum::<Amount>().gpu();
        let mut length = 0;
        while covered < request {
            let Some((gpus, _)) = order.get(length) else { return Vec::new() };
            covered = covered.saturating_add(*gpus);
            length += 1;
        }
        let mut is_chosen = vec![false; self.batches.len()];
        let (mut trials, mut done, mut step) = (Vec::new(), 0, 1);
        loop {
            for &(_, place) in &order[done..length] {
                self.nodes[place].1.iter().for_each(|&batch| is_chosen[batch] = true);
            }
            trials.push((0..is_chosen.len()).filter(|&batch| is_chosen[batch]).collect());
            if length == order.len() {
                return trials;
            }
            (done, length, step) = (length, (length + step).min(order.len()), step * 2);
        }
    }
}
