//! The search for victims for one job. The first valid trial wins, however many pods it evicts.

use std::collections::BTreeSet;

use switchyard_model::JobId;

use super::amount::Amount;
use super::config::Eviction;
use super::fit_bound::{Demand, Room};
use super::request::{Request, Smallest};
use super::roster::{Ticket, Waiting};
use super::session::{Checkpoint, Exceeded, Session};
use super::topology::Levels;
use super::trial::{Fate, Rejection, Victim};
use super::victim_candidates::{Batch, Pile};
use crate::Subject;

/// Why an action found no victims for a job.
#[derive(Clone, Copy, Debug)]
pub(super) enum Failure {
    Delayed,
    OverShare,
    /// This similar job, which is no larger, has already failed.
    Skipped(JobId),
    Queue(Exceeded),
    TooFewFreeGpus,
    NoCandidates,
    /// The search was given up because of the [`SearchBudget`](crate::SearchBudget).
    OutOfBudget,
    /// Evicting this many candidates wouldn't make room.
    NotEnoughRoom(usize),
    /// The last trial was rejected for this reason.
    Rejected(Rejection),
}

/// A valid trial, whose changes are still in the transaction.
pub(super) struct Solution {
    pub(super) start: Checkpoint,
    pub(super) victims: Vec<Victim>,
    /// Each queue's usage before the trial.
    pub(super) used: Vec<Amount>,
}

/// What all trials of a search have in common.
pub(super) struct Search {
    pub(super) action: Eviction,
    pub(super) asker: Ticket,
    /// The nodes that had a free GPU, or all of them if a pod needs none, in ascending order.
    pub(super) nodes: Vec<u32>,
    /// Each queue's use.
    pub(super) used: Vec<Amount>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Strategy {
    OneNode,
    SeveralNodes,
}

/// The jobs that may be evicted.
enum Candidates {
    All(Vec<Ticket>),
    /// Consolidation draws a new sample from these jobs for every probe.
    Sampled(Vec<JobId>),
}

/// A search in progress.
struct Solver<'a> {
    search: &'a Search,
    pods: &'a [Request],
    demand: &'a Demand<'a>,
    /// The room without any victims.
    room: Room,
    candidates: Candidates,
    /// The batches that the last successful probe didn't spare entirely.
    kept: Vec<Batch>,
    failure: Failure,
    has_only_dead_ends: bool,
    deadline: u64,
}

impl Session<'_> {
    /// Why a search would fail, if that is known without looking at any candidate.
    pub(super) fn early_failure(&self, action: Eviction, asker: &Waiting) -> Option<Failure> {
        let Waiting { ticket, limited_cost, .. } = *asker;
        // Only evictions from the job's own queue or from a sibling can lift a limit, and none can lift a quota.
        let exceeded = match action {
            Eviction::Consolidation => self.exceeded_limit(ticket.queue, limited_cost),
            _ if asker.is_preemptible => None,
            _ => self.exceeded_quota(ticket.queue, limited_cost),
        };
        exceeded.map(Failure::Queue).or_else(|| match action {
            Eviction::Consolidation => {
                (self.free.total < asker.nominal_gpus).then_some(Failure::TooFewFreeGpus)
            }
            Eviction::Preempt => self.outranked(&ticket).is_empty().then_some(Failure::NoCandidates),
            Eviction::Reclaim => None,
        })
    }

    pub(super) fn search(&mut self, action: Eviction, asker: &Waiting) -> Result<Solution, Failure> {
        if let Some(failure) = self.early_failure(action, asker) {
            return Err(failure);
        }
        let deadline = self.log.budget.deadline(asker.pending_pods);
        if self.log.budget.is_past(deadline) {
            return Err(Failure::OutOfBudget);
        }
        let Waiting { ticket, smallest, .. } = *asker;
        let candidates = match action {
            Eviction::Consolidation => self.consolidation_candidates(ticket.job()),
            _ => Candidates::All(self.candidates(action, &ticket)),
        };
        let count = match &candidates {
            Candidates::All(all) if all.is_empty() => return Err(Failure::NoCandidates),
            Candidates::All(all) => all.len(),
            Candidates::Sampled(_) => self.rules.config.sample_size,
        };

        self.log.budget.spent += 1 + count.min(self.roster.evictable_ids.len()) as u64 / 8;
        let pods = self.roster.next_pods(&self.entry(ticket.job()).job, &|_| false);
        let nodes = if pods.iter().all(Request::needs_gpu) { &self.free.nodes } else { &self.nodes.all };
        let demand = Demand::new(&pods, smallest, action == Eviction::Consolidation);
        let room = Room::new(self, &demand, nodes);
        let failure = Failure::NotEnoughRoom(count);
        if matches!(&candidates, Candidates::All(all) if !self.might_make_room(&demand, &room, all, smallest.count))
        {
            return Err(failure);
        }
        let question = match &candidates {
            Candidates::All(all) if action == Eviction::Reclaim => self.question(ticket, &pods, all),
            _ => None,
        };
        if let Some(failure) = question.as_ref().and_then(|question| self.dead_ends.answer(question)) {
            return Err(failure);
        }
        let used = (0..self.shares.len()).map(|queue| self.used(queue)).collect();
        let search = Search { action, asker: ticket, nodes: nodes.clone(), used };
        let mut solver = Solver {
            search: &search,
            pods: &pods,
            demand: &demand,
            room,
            candidates,
            kept: Vec::new(),
            failure,
            has_only_dead_ends: true,
            deadline,
        };
        let start = self.checkpoint();
        let victims =
            solver.solve(self, Strategy::OneNode).or_else(|| solver.solve(self, Strategy::SeveralNodes));
        self.outlook.was_unlucky |= victims.is_none() && matches!(solver.candidates, Candidates::Sampled(_));
        if let Some(question) = question.filter(|_| solver.has_only_dead_ends) {
            self.dead_ends.remember_answer(question, solver.failure);
        }
        let victims = victims.ok_or(solver.failure)?;
        Ok(Solution { start, victims, used: search.used })
    }

    fn consolidation_candidates(&self, asker: JobId) -> Candidates {
        let mut jobs = self.roster.evictable_ids.clone();
        if let Ok(place) = jobs.binary_search(&asker) {
            jobs.remove(place);
        }
        if jobs.len() > self.rules.config.sample_size {
            return Candidates::Sampled(jobs);
        }
        Candidates::All(jobs.iter().filter_map(|&job| self.roster.find_evictable(job)).collect())
    }

    fn draw_sample(&mut self, jobs: &mut [JobId]) -> Vec<Ticket> {
        let size = self.rules.config.sample_size;
        for place in 0..size {
            let rest = &mut jobs[place..];
            let drawn = self.draws.pick(Subject::Job(rest), rest.len());
            rest.swap(0, drawn);
        }
        jobs[..size].iter().filter_map(|&job| self.roster.find_evictable(job)).collect()
    }

    /// False if not even evicting all the candidates would make room for this many pods.
    fn might_make_room(&self, demand: &Demand<'_>, room: &Room, candidates: &[Ticket], pods: i64) -> bool {
        let mut room = room.clone();
        let mut jobs = candidates.iter().rev();
        while !room.might_hold(pods) {
            let Some(ticket) = jobs.next() else { return false };
            for victim in self.entry(ticket.job()).job.keyed_pods().filter_map(Victim::new) {
                room.add(self, demand, &victim);
            }
        }
        true
    }
}

impl Solver<'_> {
    /// Probes with the first 1, 2, 4, ... pods, and bisects after a failure. A last probe with all of them decides.
    fn solve(&mut self, session: &mut Session<'_>, strategy: Strategy) -> Option<Vec<Victim>> {
        self.kept.clear();
        let all = self.pods.len();
        let (mut fitting, mut next) = (0, 1);
        while fitting < all && self.rehearse(session, strategy, next) {
            (fitting, next) = (next, (2 * next).min(all));
        }
        while next - fitting > 1 {
            let middle = usize::midpoint(fitting, next);
            if self.rehearse(session, strategy, middle) {
                fitting = middle;
            } else {
                next = middle;
            }
        }
        if fitting == 0 {
            return None;
        }
        Some(self.probe(session, strategy, all)?.into_iter().flatten().collect())
    }

    /// A probe that is rolled back. Only its victims are remembered.
    fn rehearse(&mut self, session: &mut Session<'_>, strategy: Strategy, count: usize) -> bool {
        let start = session.checkpoint();
        let Some(mut batches) = self.probe(session, strategy, count) else { return false };
        batches.retain(|batch| batch.iter().any(|victim| session.fate(victim) != Fate::Spared));
        self.kept = batches;
        session.roll_back(start);
        true
    }

    /// Piles up candidates until a trial with the first `count` pods is valid, and returns that trial's batches.
    fn probe(&mut self, session: &mut Session<'_>, strategy: Strategy, count: usize) -> Option<Vec<Batch>> {
        let (search, demand, pods) = (self.search, self.demand, &self.pods[..count]);
        let has_gpu_pods = self.pods.iter().any(Request::needs_gpu);
        let needed = if has_gpu_pods && !pods.iter().any(Request::needs_gpu) {
            0
        } else {
            Smallest::of(pods, session.nodes).count
        };
        let kept: Vec<&Victim> = self.kept.iter().flatten().collect();
        let mut kept_room = self.room.clone();
        kept.iter().for_each(|victim| kept_room.add(session, demand, victim));
        if !kept.is_empty()
            && kept_room.might_hold(needed)
            && session.try_victims(search, pods, &kept).is_ok()
        {
            return Some(self.kept.clone());
        }

        let sample;
        let candidates = match &mut self.candidates {
            Candidates::All(all) => all,
            Candidates::Sampled(jobs) => {
                sample = session.draw_sample(jobs);
                if !session.might_make_room(demand, &kept_room, &sample, needed) {
                    return None;
                }
                &sample
            }
        };
        let mut pile = Pile::new(session, candidates, &self.kept);
        let mut room = kept_room.clone();
        let mut domains = RequiredDomains::new(session, search.asker.job(), pods);
        kept.iter().for_each(|victim| domains.add(victim));
        let mut tried: BTreeSet<Vec<usize>> = BTreeSet::new();
        while let Some(batch) = pile.grow(session) {
            for victim in batch {
                room.add(session, demand, victim);
                domains.add(victim);
            }
            if !room.might_hold(needed) || !domains.has_enough {
                continue;
            }
            session.log.budget.spent += 1;
            if session.log.budget.is_past(self.deadline) {
                (self.failure, self.has_only_dead_ends) = (Failure::OutOfBudget, false);
                return None;
            }
            let trials = match strategy {
                Strategy::OneNode => pile.one_node_trials(session),
                Strategy::SeveralNodes => pile.several_node_trials(session, pods, &room),
            };
            for trial in trials {
                if trial.is_empty() || !tried.insert(trial.clone()) {
                    continue;
                }
                let piled = trial.iter().flat_map(|&batch| &pile.batches[batch]);
                // More victims never make less room, so the rest needn't be counted once there is enough.
                let (mut trial_room, mut uncounted) = (kept_room.clone(), piled.clone());
                while !trial_room.might_hold(needed)
                    && let Some(victim) = uncounted.next()
                {
                    trial_room.add(session, demand, victim);
                }
                if !trial_room.might_hold(needed) {
                    continue;
                }
                let victims: Vec<&Victim> = kept.iter().copied().chain(piled).collect();
                let result = session.try_victims(search, pods, &victims);
                self.has_only_dead_ends &= matches!(result, Err(Rejection::DeadEnd));
                match result {
                    Ok(()) => return Some(self.batches_of(&pile, &trial, strategy)),
                    Err(rejection) => self.failure = Failure::Rejected(rejection),
                }
            }
        }
        None
    }

    /// The kept batches and those of a trial. The strategy for one node joins the batches of each job.
    fn batches_of(&self, pile: &Pile, trial: &[usize], strategy: Strategy) -> Vec<Batch> {
        let joins = |&one: &usize, &other: &usize| {
            strategy == Strategy::OneNode && pile.job_of(one) == pile.job_of(other)
        };
        let join =
            |run: &[usize]| run.iter().flat_map(|&batch| pile.batches[batch].iter().cloned()).collect();
        self.kept.iter().cloned().chain(trial.chunk_by(joins).map(join)).collect()
    }
}

/// KAI tries nothing until some domain of the required level could free enough GPUs for the whole job.
struct RequiredDomains<'a> {
    levels: Option<Levels<'a>>,
    /// The free GPUs of each domain, and those of its victims.
    gpus: Vec<i64>,
    /// The GPUs that the whole job needs. This includes the job's running pods, so an elastic job rarely gets to evict
    /// for an extra one.
    needed: i64,
    has_enough: bool,
}

impl<'a> RequiredDomains<'a> {
    fn new(session: &Session<'a>, job: JobId, pods: &[Request]) -> RequiredDomains<'a> {
        let entry = session.entry(job);
        let levels = entry.job.kai.topology.as_ref().and_then(|constraint| session.levels(constraint).ok());
        let levels = levels.filter(|levels| levels.required > 0);
        let mut domains = RequiredDomains { levels, gpus: Vec::new(), needed: 0, has_enough: true };
        if let Some(levels) = levels {
            domains.needed = (Amount::from(entry.held) + pods.iter().map(Request::nominal).sum()).gpu();
            domains.has_enough = domains.needed == 0;
            domains.gpus = vec![0; levels.tree.len()];
            session.free.nodes.iter().for_each(|&node| domains.add_gpus(node, session.free.on(node)));
        }
        domains
    }

    fn add(&mut self, victim: &Victim) {
        self.add_gpus(victim.binding.node, victim.cost.gpu());
    }

    fn add_gpus(&mut self, node: u32, gpus: i64) {
        if let Some(domain) = self.levels.and_then(|levels| levels.tree.domain_of(node, levels.required)) {
            self.gpus[domain] = self.gpus[domain].saturating_add(gpus);
            self.has_enough |= self.gpus[domain] >= self.needed;
        }
    }
}
