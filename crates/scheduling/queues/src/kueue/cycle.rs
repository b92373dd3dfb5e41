//! Kueue's scheduling cycle: plan for the head of every queue, then carry out the plans in order.

use std::cmp::Ordering;

use switchyard_model::{JobId, SimTime};

use super::claim::{Assignment, Claim};
use super::config::Policy;
use super::engine::Kueue;
use super::notes::{job_name, job_title};
use super::plan::{Outcome, Plan, Planner};
use super::quota::Share;
use crate::StepKind;
use crate::cluster::Cluster;
use crate::decision::{Log, about};
use crate::tree::QueueId;

/// The limit on cycles without progress, in which the first jobs of the queues only rotate through their flavors.
const MAX_IDLE_CYCLES: usize = 256;

/// The state that a cycle accumulates as it handles the first job of each queue.
#[derive(Default)]
struct Cycle {
    /// Plans that count as used until the cycle ends, although their jobs weren't admitted.
    held: Vec<Plan>,
    victims: Vec<JobId>,
    /// Whether a job was admitted, evicted or parked.
    has_progress: bool,
}

impl Kueue {
    /// Runs cycles until they would only repeat themselves.
    pub(super) fn run_cycles(&mut self, cluster: &mut Cluster, now: SimTime, log: &mut Log) {
        let mut seen: Vec<Vec<(JobId, usize)>> = Vec::new();
        while self.blocked.is_empty() && seen.len() < MAX_IDLE_CYCLES {
            let heads: Vec<(JobId, usize)> =
                self.pending.heads().map(|head| (head.rank.id, head.next_flavor)).collect();
            if heads.is_empty() || seen.contains(&heads) {
                break;
            }
            if self.run_cycle(cluster, now, log) { seen.clear() } else { seen.push(heads) }
        }
    }

    /// Returns whether a job was admitted, evicted or parked.
    pub(super) fn run_cycle(&mut self, cluster: &mut Cluster, now: SimTime, log: &mut Log) -> bool {
        let mut heads: Vec<_> =
            self.pending.heads().map(|head| (!self.pending.is_preemptor(head), head.rank)).collect();
        heads.sort_unstable();
        let mut plans = Vec::new();
        for (_, rank) in heads {
            // Most plans fail, and only an explanation of the pending jobs reads the steps of those.
            let plan = self.plan(rank.id, None, cluster, log.explains_pending);
            let lacks_steps =
                log.explains && !log.explains_pending && plan.as_ref().is_some_and(Plan::is_viable);
            plans.extend(if lacks_steps { self.plan(rank.id, None, cluster, true) } else { plan });
        }
        let mut cycle = Cycle::default();
        while let Some(position) = self.next_plan(&plans) {
            self.admit_or_preempt(plans.remove(position), &mut cycle, cluster, now, log);
        }
        for plan in cycle.held {
            self.hold(&plan, -1);
            if plan.outcome == Outcome::Preempts {
                cycle.has_progress |= self.preempt(plan, cluster, now, log);
            }
        }
        cycle.has_progress
    }

    pub(super) fn plan(
        &mut self,
        id: JobId,
        only_flavors: Option<&Assignment>,
        cluster: &Cluster,
        explains: bool,
    ) -> Option<Plan> {
        let Kueue { rules, admitted, topologies, ledger, pending, .. } = self;
        Planner {
            rules,
            cluster,
            admitted,
            topologies,
            ledger,
            entry: pending.get(id)?,
            only_flavors,
            explains,
            searched: None,
        }
        .plan()
    }

    /// The position of the plan whose turn it is.
    fn next_plan(&mut self, plans: &[Plan]) -> Option<usize> {
        if self.rules.settings.is_fair() {
            self.fair_winner(self.rules.roots[plans.first()?.queue], plans)
        } else {
            (0..plans.len()).min_by_key(|&position| (plans[position].level, plans[position].rank))
        }
    }

    /// Each cohort picks one of its children's winners: the one whose child would borrow least with it.
    fn fair_winner(&mut self, member: QueueId, plans: &[Plan]) -> Option<usize> {
        if !self.rules.queues[member].is_cohort {
            return plans.iter().position(|plan| plan.queue == member);
        }
        let mut best: Option<((bool, Share, _), usize)> = None;
        for index in 0..self.rules.tree[member].children.len() {
            let child = self.rules.tree[member].children[index];
            let Some(position) = self.fair_winner(child, plans) else { continue };
            let Plan { queue, claim, rank, .. } = &plans[position];
            self.ledger.book(*queue, claim, 1);
            let standing = (self.ledger.is_borrowing(child, claim), self.ledger.share(child), *rank);
            self.ledger.book(*queue, claim, -1);
            if best.is_none_or(|(best, _)| standing.partial_cmp(&best) == Some(Ordering::Less)) {
                best = Some((standing, position));
            }
        }
        best.map(|(_, position)| position)
    }

    fn admit_or_preempt(
        &mut self,
        mut plan: Plan,
        cycle: &mut Cycle,
        cluster: &mut Cluster,
        now: SimTime,
        log: &mut Log,
    ) {
        let id = plan.id();
        if !plan.seats.is_empty() && self.recheck(&plan, &cycle.victims, cluster) == (true, false) {
            plan = self.plan(id, Some(&plan.flavors), cluster, log.explains).unwrap_or(plan);
        }
        self.pending.set_next_flavor(id, plan.next_flavor);
        if !plan.is_viable() {
            if !self.rules.queues[plan.queue].is_strict && plan.next_flavor == 0 {
                self.pending.park(id);
                cycle.has_progress = true;
            }
            plan.notes.flush(id, None, log);
            // A queue that can always reclaim has no reason to hold quota back.
            if plan.outcome == Outcome::NoVictims && self.rules.queues[plan.queue].reclaim != Policy::Any {
                plan.claim = self.reservation(&plan);
                self.hold(&plan, 1);
                cycle.held.push(plan);
            }
        } else if plan.victims.iter().any(|(victim, _)| cycle.victims.contains(victim))
            || self.recheck(&plan, &cycle.victims, cluster) != (true, true)
        {
            self.note_overtaken(&mut plan, cycle, cluster);
            plan.notes.flush(id, None, log);
        } else if plan.outcome == Outcome::Preempts {
            cycle.victims.extend(plan.victims.iter().map(|(victim, _)| victim));
            self.pending.set_next_flavor(id, 0);
            if !self.rules.queues[plan.queue].is_strict {
                self.pending.set_preemptor(id);
            }
            self.hold(&plan, 1);
            cycle.held.push(plan);
        } else if self.blocking_job().is_some() {
            self.hold(&plan, 1);
            cycle.held.push(plan.clone());
            self.blocked.push_back(plan);
        } else {
            self.admit(plan, cluster, now, log);
            cycle.has_progress = true;
        }
    }

    /// Admits the heads at which `blockAdmission` stopped the scheduler, as far as it now can.
    pub(super) fn unblock(&mut self, cluster: &mut Cluster, now: SimTime, log: &mut Log) {
        while self.blocking_job().is_none()
            && let Some(plan) = self.blocked.pop_front()
        {
            if self.recheck(&plan, &[], cluster) == (true, true) {
                self.admit(plan, cluster, now, log);
            }
        }
    }

    /// Whether a plan still has its quota, and its nodes, once its own and these other victims are gone.
    fn recheck(&mut self, plan: &Plan, others: &[JobId], cluster: &Cluster) -> (bool, bool) {
        let own = plan.victims.iter().map(|(victim, _)| victim).filter(|victim| !others.contains(victim));
        let gone: Vec<_> = others.iter().chain(own).filter_map(|&victim| self.admitted.get(victim)).collect();
        gone.iter().for_each(|victim| victim.book(&mut self.ledger, &mut self.topologies, -1));
        let has_quota = self.ledger.fits(plan.queue, &plan.claim);
        let has_nodes = self.topologies.has_room_for(&plan.seats, cluster);
        gone.iter().for_each(|victim| victim.book(&mut self.ledger, &mut self.topologies, 1));
        (has_quota, has_nodes)
    }

    /// The quota that a queue's first job reserves if it finds no victims, so that later jobs in the cycle can't take it.
    fn reservation(&self, plan: &Plan) -> Claim {
        let mut reserved = Claim::default();
        for (key, amount) in plan.claim.items() {
            let most = match plan.level {
                0 => self.ledger.unused(plan.queue, key),
                _ => self.ledger.bounds(plan.queue, key).ceiling - self.ledger.usage(plan.queue, key),
            };
            reserved.add(key, amount.min(most).max(0));
        }
        reserved
    }

    fn hold(&mut self, plan: &Plan, sign: i64) {
        self.ledger.book(plan.queue, &plan.claim, sign);
        self.topologies.assign(&plan.seats, sign);
    }

    fn note_overtaken(&self, plan: &mut Plan, cycle: &Cycle, cluster: &Cluster) {
        let id = plan.id();
        let root = self.rules.roots[plan.queue];
        let is_rival =
            |other: &&Plan| self.rules.roots[other.queue] == root && other.claim.overlaps(&plan.claim);
        let rival = cycle.held.iter().find(is_rival);
        plan.notes.drop_evictions();
        plan.notes.add(StepKind::Wait, id, &|| match rival {
            Some(rival) => {
                let (name, queue) = (job_title(cluster, rival.id()), self.rules.name(rival.queue));
                let detail =
                    format!("It is first in {queue}, and reserves the quota in every cycle while it waits.");
                (about(name, &format!("goes before {}.", job_name(cluster, id))), detail)
            }
            None => {
                let detail =
                    "A job from another queue went first and took the resources it needs.".to_owned();
                (about(job_title(cluster, id), "lost its turn."), detail)
            }
        });
    }
}
