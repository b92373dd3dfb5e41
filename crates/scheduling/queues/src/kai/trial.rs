//! A trial: evict some pods tentatively, place the asking job and the victims in the usual order, and judge the result.

use switchyard_model::JobId;

use super::amount::Amount;
use super::config::Eviction;
use super::job_order::Line;
use super::nodes::free_gpus;
use super::placement::Purpose;
use super::request::Request;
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
    /// Whether an earlier trial of this cycle has already evicted the pod, to move it.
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
#[derive(Clone, Copy, Debug)]
pub(super) enum Rejection {
    AskerNotPlaced,
    /// The pending job doesn't fit, and the result also holds for the jobs further back in its queue.
    DeadEnd,
    /// Consolidation found no new place for a pod of this job.
    VictimNotPlaced(JobId),
    /// This job would fall below its minimum before its minimum runtime is over.
    Protected(JobId),
    /// This queue would lose pods while it is within its quota or share.
    Entitled(QueueId),
    /// The asking queue would end up further above its fair share than this one.
    Unfair(QueueId),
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
        let asker = Ticket { cost: self.ticket_cost(pods), ..search.asker };
        if self.is_dead_end(search, &asker, pods, &victims) {
            return Err(Rejection::DeadEnd);
        }
        let nodes = search.nodes.len() + victims.len();
        self.log.budget.spent += ((pods.len() + victims.len()) * (1 + nodes / 32)) as u64;
        let usable = usable_nodes(search, &victims);
        let predicted = self.dry_run(search, asker, &victims, &usable);
        if let Some(free) = predicted.filter(|free| self.is_too_little(free, pods)) {
            debug_assert_eq!(self.room_after_failure(search, asker, pods, &victims).as_ref(), Some(&free));
            return Err(self.reject_for_room(search, asker, pods, &victims, free));
        }
        let start = self.checkpoint();
        let result = match self.place_in_order(search, asker, pods, &victims, &usable) {
            Ok(()) => self.judge(search, pods, &victims),
            Err(job) if job == asker.job() => {
                Err(self.reject_for_room(search, asker, pods, &victims, self.free_gpus_on(&usable)))
            }
            Err(job) => Err(Rejection::VictimNotPlaced(job)),
        };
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

    /// What a real trial leaves free if the asking job doesn't fit. It checks the prediction of a dry run.
    fn room_after_failure(
        &mut self,
        search: &Search,
        asker: Ticket,
        pods: &[Request],
        victims: &[&Victim],
    ) -> Option<Vec<i64>> {
        let (start, usable) = (self.checkpoint(), usable_nodes(search, victims));
        let result = self.place_in_order(search, asker, pods, victims, &usable);
        let free = (result == Err(asker.job())).then(|| self.free_gpus_on(&usable));
        self.roll_back(start);
        free
    }

    /// The free GPUs on each of these nodes that has some.
    fn free_gpus_on(&self, nodes: &[u32]) -> Vec<i64> {
        let free = |&node: &u32| free_gpus(&self.transaction.nodes[node as usize], &self.nodes[node]);
        nodes.iter().map(free).filter(|&free| free > 0).collect()
    }

    /// Evicts the victims, and then gives the asking job and each victim's job one attempt, for its next pods. The error is
    /// the job that had to be placed but wasn't.
    fn place_in_order(
        &mut self,
        search: &Search,
        asker: Ticket,
        pods: &[Request],
        victims: &[&Victim],
        usable: &[u32],
    ) -> Result<(), JobId> {
        victims.iter().for_each(|victim| self.displace(victim));
        let mut tickets = Vec::with_capacity(victims.len() + 1);
        tickets.push(asker);
        let mut turns: Vec<(JobId, Vec<Request>)> = Vec::with_capacity(victims.len());
        for own in victims.chunk_by(|one, other| one.key.job == other.key.job) {
            let entry = self.entry(own[0].key.job);
            let is_victim = |key| own.binary_search_by_key(&key, |victim| victim.key).is_ok();
            let next = self.roster.next_pods(&entry.job, &is_victim);
            tickets.push(Ticket::new(entry, active_pods(&entry.job), self.ticket_cost(&next)));
            turns.push((entry.job.id, next));
        }
        let mut line = Line::among_pending(self, &tickets);
        while let Some(ticket) = line.pop(self) {
            let job = ticket.job();
            let turn = turns.binary_search_by_key(&job, |(job, _)| *job).ok();
            let next = turn.map_or(pods, |turn| &turns[turn].1);
            let must_fit = turn.is_none() || search.action == Eviction::Consolidation;
            if self.place(job, next, usable, Purpose::Trial(victims)).is_err() && must_fit {
                return Err(job);
            }
        }
        Ok(())
    }

    pub(super) fn ticket_cost(&self, pods: &[Request]) -> Amount {
        pods.iter().map(|pod| pod.cost(self.nodes.smallest_gpu_mib)).sum()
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
        self.check_reclaim(search, pods, victims)
    }
}

/// The nodes of the search and those of the victims, in ascending order.
fn usable_nodes(search: &Search, victims: &[&Victim]) -> Vec<u32> {
    let mut nodes = Vec::with_capacity(search.nodes.len() + victims.len());
    nodes.extend_from_slice(&search.nodes);
    nodes.extend(victims.iter().map(|victim| victim.binding.node));
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}
