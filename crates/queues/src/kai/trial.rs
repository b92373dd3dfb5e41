//! A trial: evict some pods tentatively, place the asking job and the victims in the usual order, and judge the result.

use switchyard_model::JobId;

use super::amount::Amount;
use super::config::Eviction;
use super::line::Line;
use super::nodes::free_gpus;
use super::placement::Purpose;
use super::reclaim::Reclaim;
use super::request::{Request, Smallest};
use super::roster::{Ticket, active_pods, minimum};
use super::search::Search;
use super::session::{Ghost, Session};
use crate::tree::QueueId;
use crate::{Binding, Pod, PodKey, Usage};

/// A running or pipelined pod that may be evicted, as it was before any trial.
#[derive(Clone)]
pub(super) struct Victim {
    pub(super) key: PodKey,
    pub(super) binding: Binding,
    /// Its requests, without shared GPUs.
    pub(super) requests: Usage,
    pub(super) cost: Amount,
    pub(super) was_pipelined: bool,
    /// An earlier trial of this cycle has already evicted it, to move it.
    pub(super) was_evicted: bool,
}

impl Victim {
    /// `None` unless the pod is running or pipelined.
    pub(super) fn new((key, pod): (PodKey, &Pod)) -> Option<Victim> {
        let binding = pod.held()?;
        Some(Victim {
            key,
            binding: binding.clone(),
            requests: Usage::of_pod(pod.spec.requests),
            cost: pod.cost(binding).into(),
            was_pipelined: pod.pipelined.is_some(),
            was_evicted: pod.is_terminating,
        })
    }

    pub(super) fn was_at(&self, place: &Binding) -> bool {
        let gpus = &self.binding.shared_gpus;
        self.binding.node == place.node
            && gpus.len() == place.shared_gpus.len()
            && gpus.iter().all(|gpu| place.shared_gpus.contains(gpu))
    }
}

/// What a trial did with a victim.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Spared,
    /// It is evicted, but has a place on this node.
    Moved(u32),
    Evicted,
}

/// Why a trial isn't valid.
#[derive(Clone, Copy)]
pub(super) enum Rejection {
    AskerNotPlaced,
    /// Consolidation found no new place for a pod of this job.
    VictimNotPlaced(JobId),
    /// This job would fall below its minimum before its minimum runtime is over.
    Protected(JobId),
    /// This queue would lose pods while it is within its quota or share.
    Entitled(QueueId),
    /// The asking queue would end up further above its fair share than this one.
    Unfair(QueueId),
}

/// A trial in which every victim had its turn before the asking job, which then didn't fit. The same victims would land
/// in the same places for any job that is further back in that queue.
pub(super) struct DeadEnd {
    asker: Ticket,
    /// The GPUs that the victims left free on each node that had some.
    free: Vec<i64>,
}

impl DeadEnd {
    fn rules_out(&self, asker: &Ticket, pods: Smallest) -> bool {
        let is_no_earlier = asker.rank > self.asker.rank
            || asker.rank == self.asker.rank && self.asker.cost.is_within(asker.cost);
        let size = pods.size.gpu();
        is_no_earlier && size > 0 && self.free.iter().map(|free| free / size).sum::<i64>() < pods.count
    }
}

impl Session<'_> {
    /// Tries to place `pods` by evicting `victims`. The changes stay in the transaction only if the trial is valid.
    pub(super) fn try_victims(
        &mut self,
        search: &Search,
        pods: &[Request],
        victims: &[&Victim],
    ) -> Result<(), Rejection> {
        let mut victims = victims.to_vec();
        victims.sort_unstable_by_key(|victim| victim.key);
        if search.nodes.len() == self.free.nodes.len()
            && let Some(dead_end) = self.dead_ends.get(&dead_end_key(search, &victims))
            && dead_end.rules_out(&self.asking_ticket(search, pods), Smallest::of(pods, self.nodes))
        {
            return Err(Rejection::AskerNotPlaced);
        }
        let start = self.checkpoint();
        victims.iter().for_each(|victim| self.displace(victim));
        let result =
            self.place_in_order(search, pods, &victims).and_then(|()| self.judge(search, pods, &victims));
        if result.is_err() {
            self.roll_back(start);
        }
        result
    }

    /// Lets a victim stay where it was.
    pub(super) fn spare(&mut self, victim: &Victim) {
        if victim.was_pipelined {
            self.transaction.pipeline(victim.key, victim.binding.clone());
            self.ghosts.push(Ghost { binding: victim.binding.clone(), requests: victim.requests, sign: -1 });
        } else {
            self.transaction.spare(victim.key);
        }
    }

    pub(super) fn fate(&self, victim: &Victim) -> Fate {
        match self.transaction.pod(victim.key).and_then(Pod::held) {
            Some(place) if victim.was_at(place) => Fate::Spared,
            Some(place) => Fate::Moved(place.node),
            None => Fate::Evicted,
        }
    }

    fn displace(&mut self, victim: &Victim) {
        self.transaction.evict(victim.key);
        if victim.was_pipelined {
            self.ghosts.push(Ghost { binding: victim.binding.clone(), requests: victim.requests, sign: 1 });
        }
    }

    /// Gives the asking job and each victim's job one attempt, for its next pods.
    fn place_in_order(
        &mut self,
        search: &Search,
        pods: &[Request],
        victims: &[&Victim],
    ) -> Result<(), Rejection> {
        let mut usable = search.nodes.clone();
        for victim in victims {
            if let Err(place) = usable.binary_search(&victim.binding.node) {
                usable.insert(place, victim.binding.node);
            }
        }
        let cost = |pods: &[Request]| pods.iter().map(|pod| pod.cost(self.nodes.smallest_gpu_mib)).sum();
        let mut tickets = vec![self.asking_ticket(search, pods)];
        let mut turns: Vec<(JobId, Vec<Request>)> = Vec::new();
        for own in victims.chunk_by(|one, other| one.key.job == other.key.job) {
            let entry = self.entry(own[0].key.job);
            let is_victim = |key| own.binary_search_by_key(&key, |victim| victim.key).is_ok();
            let next = self.roster.next_pods(&entry.job, &is_victim);
            tickets.push(Ticket::new(entry, active_pods(&entry.job), cost(&next)));
            turns.push((entry.job.id, next));
        }
        let mut line = Line::among_pending(self, &tickets, &|_| true);
        while let Some(ticket) = line.pop(self) {
            let job = ticket.job();
            let turn = turns.binary_search_by_key(&job, |(job, _)| *job).ok();
            let next = turn.map_or(pods, |turn| &turns[turn].1);
            match (self.place(job, next, &usable, Purpose::Trial(victims)), turn) {
                (Err(_), None) => {
                    if line.is_empty() {
                        self.remember_dead_end(search, tickets[0], victims, &usable);
                    }
                    return Err(Rejection::AskerNotPlaced);
                }
                (Err(_), Some(_)) if search.action == Eviction::Consolidation => {
                    return Err(Rejection::VictimNotPlaced(job));
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn asking_ticket(&self, search: &Search, pods: &[Request]) -> Ticket {
        Ticket { cost: pods.iter().map(|pod| pod.cost(self.nodes.smallest_gpu_mib)).sum(), ..search.asker }
    }

    fn remember_dead_end(&mut self, search: &Search, asker: Ticket, victims: &[&Victim], usable: &[u32]) {
        // The victims' order mustn't depend on the asking queue's jobs, or their places on random draws.
        let is_independent = |victim: &&Victim| {
            let queue = self.entry(victim.key.job).queue;
            victim.binding.shared_gpus.is_empty()
                && self.transaction.tree.branches(asker.queue, queue).0 == asker.queue
        };
        if search.action == Eviction::Reclaim
            && search.nodes.len() == self.free.nodes.len()
            && victims.iter().all(is_independent)
        {
            let free = |&node: &u32| free_gpus(&self.transaction.nodes[node as usize], &self.nodes[node]);
            let free = usable.iter().map(free).filter(|&free| free > 0).collect();
            self.dead_ends.insert(dead_end_key(search, victims), DeadEnd { asker, free });
        }
    }

    fn judge(&mut self, search: &Search, pods: &[Request], victims: &[&Victim]) -> Result<(), Rejection> {
        if search.action == Eviction::Consolidation {
            let homeless = victims.iter().find(|victim| self.fate(victim) == Fate::Evicted);
            return homeless.map_or(Ok(()), |victim| Err(Rejection::VictimNotPlaced(victim.key.job)));
        }
        if self.rules.has_min_runtimes {
            for own in victims.chunk_by(|one, other| one.key.job == other.key.job) {
                let job = &self.entry(own[0].key.job).job;
                let is_victim = |key| own.iter().any(|victim| victim.key == key);
                let stays = |&(key, pod): &(PodKey, &Pod)| {
                    !pod.has_ended && !self.roster.is_pending(key, pod) && !is_victim(key)
                };
                let (id, breaks_gang) = (job.id, job.keyed_pods().filter(stays).count() < minimum(job));
                if breaks_gang && self.is_protected(search.action, search.asker.queue, id) {
                    return Err(Rejection::Protected(id));
                }
            }
        }
        if search.action == Eviction::Preempt {
            return Ok(());
        }
        let cost = pods.iter().map(|pod| pod.cost(self.nodes.smallest_gpu_mib)).sum();
        let reclaim = Reclaim { asker: pods[0].key, queue: search.asker.queue, cost, used: &search.used };
        self.check_reclaim(&reclaim, victims)
    }
}

fn dead_end_key(search: &Search, victims: &[&Victim]) -> (QueueId, Vec<PodKey>) {
    (search.asker.queue, victims.iter().map(|victim| victim.key).collect())
}
