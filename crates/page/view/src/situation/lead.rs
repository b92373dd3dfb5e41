//! Chooses the fact that matters most: what the last action did, unless something worse is true now.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_actions::quorum::Quorum;
use switchyard_fabric::{Health, Part};
use switchyard_model::{CollectTree, JobId, NodeId, Rate, ReplicaId, SimTime};
use switchyard_queues::Action;
use switchyard_sim::faults::{Phase, Silence};
use switchyard_sim::{Agent, Command, Intervention, Op, World};

use super::{
    ABORT_REPORTED, Comparison, Context, Fact, NEWS_LASTS, Situation, Stage, Trouble, Victim, has_new_term,
};
use crate::log_conflict::LogConflict;
use crate::summary::RunSummary;

/// The first model replicas need a leader and a scheduling pass, which is not worth a caption.
const BOOT: SimTime = SimTime::from_secs(60);

pub(super) fn choose(world: &World, now: &Situation, context: Context<'_>) -> Option<Fact> {
    // The caption would give an incident away.
    if world.has_hidden_faults() {
        return None;
    }
    if context.baseline.is_some_and(|view| view.swapped) {
        return Some(Fact::ShowsBaseline);
    }
    if let Some(latest) = world.violations().last() {
        return runs_twice(world).or_else(|| Some(Fact::Violated(latest.clone())));
    }
    let action = now.action.last();
    let is_latest =
        |summary: &RunSummary| !now.is_visitors || action.is_none_or(|last| last.at <= summary.end);
    if let Some(summary) = RunSummary::of(world, context.prepared).filter(is_latest) {
        return Some(Fact::Finished(summary.into()));
    }
    let leader = match now.control.quorum {
        Quorum::Led(leader) => leader,
        // Every run begins with an election.
        Quorum::Electing if now.control.outage.before.is_none() => return action.map(|_| Fact::Done),
        Quorum::Electing if has_new_term(world) && !now.control.candidates.is_empty() => {
            return Some(Fact::Voting);
        }
        Quorum::Electing => return Some(Fact::NoHeartbeats),
        _ => return Some(Fact::NoQuorum),
    };
    if let Some(jobs) = world.eviction_loop() {
        return Some(Fact::EvictionLoop(jobs.to_vec()));
    }
    let facts = Candidates { world, now, leader, is_hurried: context.is_hurried };
    let is_news = |action: &&Intervention| {
        let mut failures =
            now.damage.victims.iter().filter_map(|victim| world.node_failure(victim.lost_node));
        world.now().since(action.at) < NEWS_LASTS && failures.all(|failure| failure.since <= action.at)
    };
    if context.is_hurried {
        let lasting = action.and_then(|action| facts.standing_fault().or_else(|| facts.setting(action)));
        return lasting.or(action.map(|_| Fact::Done));
    }
    match action.filter(is_news) {
        Some(action) => {
            let news = facts.consequence(action).or_else(|| facts.setting(action));
            facts.worse_than(news.as_ref(), action.at).or(news)
        }
        None => (facts.recovery(SimTime::ZERO))
            .or_else(|| facts.blackout().filter(|_| action.is_some()))
            .or_else(|| facts.shortfall())
            .or_else(|| facts.setting(action?))
            .or_else(|| facts.standing_fault().filter(|_| action.is_some())),
    }
    .or(action.map(|_| Fact::Done))
}

/// Finds the facts of each kind, while `leader` has a quorum.
struct Candidates<'a> {
    world: &'a World,
    now: &'a Situation,
    leader: ReplicaId,
    is_hurried: bool,
}

impl Candidates<'_> {
    /// What is worse than the news of an action at `since`: most nodes being lost, or jobs that have been stopping since then.
    fn worse_than(&self, news: Option<&Fact>, since: SimTime) -> Option<Fact> {
        let stopping = || {
            // A job that only waits for its launch order starts as soon as its node is back in contact.
            let is_harmed =
                |one: &&Victim| one.lost_hours > 0.0 || self.now.nodes.cut_off.contains(&one.lost_node);
            let victims = self.now.damage.victims.iter().filter(is_harmed);
            self.most_urgent(victims.filter(|one| one.stage <= Stage::Requeued && one.since >= since))
        };
        self.blackout().or_else(|| match news {
            Some(Fact::Recovering(..) | Fact::Aborted(..)) => None,
            Some(Fact::Nodes(Trouble::CutOff)) if self.now.nodes.expiring > 0 => None,
            // These explain why a job stays stuck, or are over in seconds.
            Some(Fact::Elected(_)) if self.now.restarted_lease(self.world).is_some() => None,
            Some(Fact::LogsDiffer | Fact::RepairedLate) => None,
            Some(Fact::Elected(_)) => stopping(),
            _ => stopping().or((self.now.nodes.expiring > 0).then_some(Fact::Nodes(Trouble::CutOff))),
        })
    }

    /// The state of the nodes, if most of them are down or cut off.
    fn blackout(&self) -> Option<Fact> {
        let nodes = &self.now.nodes;
        let trouble = if nodes.cut_off.len() > nodes.down.len() { Trouble::CutOff } else { Trouble::Down };
        let is_most = (nodes.down.len() + nodes.cut_off.len()) as u64 > nodes.connected;
        is_most.then(|| self.nodes(trouble, self.world.now()))?
    }

    fn consequence(&self, &Intervention { at, ref command }: &Intervention) -> Option<Fact> {
        if let Some(silence) = command.silence() {
            let has_only_replicas = command.silenced(self.world).iter().all(|host| host.replica().is_some());
            return match silence {
                Silence::Killed if has_only_replicas => self.election(at),
                Silence::Killed => self.nodes(Trouble::Down, at),
                Silence::CutOff if has_only_replicas && self.now.nodes.connected > 0 => self.election(at),
                Silence::CutOff => self.nodes(Trouble::CutOff, at).or_else(|| self.election(at)),
            };
        }
        match command {
            Command::Heal | Command::HealSide(_) => (LogConflict::stranded(self.world)
                .map(|_| Fact::LogsDiffer))
            .or_else(|| self.after_repair(at).filter(|_| LogConflict::just_replaced(self.world).is_none()))
            .or_else(|| LogConflict::replaced(self.world, at).map(Fact::EntryReplaced)),
            Command::RestartNode(_) | Command::RestartReplica(_) => self.after_repair(at),
            Command::Inject(fault) => self.aborted(fault.part()?, at),
            Command::SetBackfill(true) => {
                self.now.gap.as_ref()?.started().first().copied().map(Fact::Backfilled)
            }
            Command::SetReclaim(true)
            | Command::SetQueues(_)
            | Command::Submit { .. }
            | Command::SubmitJob(_) => self.compared().or_else(|| self.eviction(at)),
            _ => None,
        }
    }

    /// What stays true of an action for as long as it is in effect.
    fn setting(&self, action: &Intervention) -> Option<Fact> {
        let is_setting = |op: &Op| matches!(op, Op::SetBackfill(_) | Op::SetReclaim(_) | Op::SetPolicy(_));
        let setting = match &action.command {
            Command::SetBackfill(false)
                if !self.is_hurried && self.now.gap.as_ref().is_some_and(|gap| !gap.is_filled) =>
            {
                return Some(Fact::Blocked);
            }
            Command::SetBackfill(on) => Some(Fact::Backfill(*on)),
            Command::SetReclaim(on) => Some(Fact::Reclaim(*on)),
            Command::SetPolicy(name) => Some(Fact::Policy(name.clone())),
            Command::SetScript(_) => Some(Fact::Script),
            Command::Partition(_) | Command::Mute(_) | Command::Heal | Command::HealSide(_) => return None,
            command => match command.fault() {
                Some((fault, Phase::Begin)) if self.world.visible_faults().has(&fault) => {
                    let (entry, part) = (fault.kind.entry(), fault.part());
                    // Like a setting, a silent fault gives way to the comparison once that shows a difference.
                    let compared = self.compared().filter(|_| !entry.announced && part.is_none());
                    let active = (entry.caption.is_some() || part.is_some()).then_some(Fact::Active(fault));
                    return part.and_then(|part| self.slowed(part)).or(compared).or(active);
                }
                Some(_) => return None,
                None => None,
            },
        };
        // Turning backfill on is about the jobs that skip ahead, so its comparison stays in the metrics.
        let compared = self.compared().filter(|_| action.command != Command::SetBackfill(true));
        // A setting takes effect only when it is committed.
        compared.or(setting.filter(|_| !self.world.login().asked().any(is_setting)))
    }

    fn compared(&self) -> Option<Fact> {
        let differs = self.now.comparison.as_ref().is_some_and(Comparison::shows_a_difference);
        // It would replace the caption about the action itself within a second.
        (differs && !self.is_hurried).then_some(Fact::Compared)
    }

    fn standing_fault(&self) -> Option<Fact> {
        let count = |trouble: &Trouble| self.now.nodes.with(*trouble).len();
        let nodes =
            [Trouble::Down, Trouble::CutOff].into_iter().max_by_key(count).filter(|most| count(most) > 0);
        let other = self.now.faults.iter().rfind(|fault| fault.kind.entry().caption.is_some());
        nodes.map(Fact::Nodes).or_else(|| self.election(SimTime::MAX)).or(other.cloned().map(Fact::Active))
    }

    fn election(&self, since: SimTime) -> Option<Fact> {
        let control = &self.now.control;
        if control.outage.until > Some(since) && control.outage.before.is_some() {
            return Some(Fact::Elected(self.leader));
        }
        (control.down.len() + control.cut_off.len() > 0).then_some(Fact::QuorumKept)
    }

    fn nodes(&self, trouble: Trouble, since: SimTime) -> Option<Fact> {
        let nodes = &self.now.nodes;
        let has_leases = trouble == Trouble::CutOff && nodes.fenced < nodes.cut_off.len() as u64;
        let recovery = self.recovery(since).filter(|_| !has_leases);
        recovery.or(Some(Fact::Nodes(trouble))).filter(|_| !nodes.with(trouble).is_empty())
    }

    /// The jobs at the most urgent stage, leaving out those that had recovered before `since`.
    fn recovery(&self, since: SimTime) -> Option<Fact> {
        let victims = self.now.damage.victims.iter();
        self.most_urgent(victims.filter(|one| one.stage < Stage::Resumed || one.since >= since))
    }

    fn most_urgent<'v>(&self, victims: impl Iterator<Item = &'v Victim> + Clone) -> Option<Fact> {
        let stage = victims.clone().map(|victim| victim.stage).min()?;
        let victims: Vec<Victim> = victims.filter(|victim| victim.stage == stage).cloned().collect();
        let count = |trouble: &Trouble| {
            victims.iter().filter(|victim| self.now.nodes.with(*trouble).contains(&victim.lost_node)).count()
        };
        let trouble =
            [Trouble::CutOff, Trouble::Down].into_iter().max_by_key(count).filter(|most| count(most) > 0);
        Some(Fact::Recovering(stage, victims, trouble))
    }

    fn after_repair(&self, since: SimTime) -> Option<Fact> {
        match self.recovery(since)? {
            fact @ (Fact::Recovering(Stage::Stuck, _, Some(_)) | Fact::Recovering(Stage::Reloading, ..)) => {
                Some(fact)
            }
            _ => (!self.now.damage.lost.is_empty()).then_some(Fact::RepairedLate),
        }
    }

    fn aborted(&self, part: Part, at: SimTime) -> Option<Fact> {
        let fabric = self.world.fabric().filter(|fabric| fabric.health(part) == Health::Failed)?;
        let is_link = matches!(part, Part::Nic(..) | Part::Leaf(_));
        let mut nodes = BTreeSet::from_iter(fabric.nodes_of(part));
        nodes.retain(|node| {
            let is_silent = self.now.nodes.down.contains(node) || self.now.nodes.cut_off.contains(node);
            !is_silent && (!is_link || !fabric.unusable(*node).is_empty())
        });
        let victims = self.now.damage.victims.iter().filter(|victim| {
            nodes.contains(&victim.lost_node)
                && victim.requeued.is_some_and(|end| (at..=at + ABORT_REPORTED).contains(&end))
        });
        let victims: Vec<Victim> = victims.cloned().collect();
        (!victims.is_empty()).then_some(Fact::Aborted(part, victims))
    }

    /// The largest job that waits for this part.
    fn slowed(&self, part: Part) -> Option<Fact> {
        let (fabric, running) = (self.world.fabric()?, self.world.agents().iter().flat_map(Agent::running));
        let slow: BTreeSet<JobId> =
            running.map(|part| part.job).filter(|job| fabric.rate(*job) < Rate::NOMINAL).collect_tree();
        let waiting = slow.into_iter().filter_map(|job| Some((job, fabric.traffic(job)?)));
        let (job, traffic) = waiting
            .filter(|(_, traffic)| traffic.bottleneck.as_ref().is_some_and(|found| found.part == Some(part)))
            .max_by_key(|(_, traffic)| traffic.gpus)?;
        Some(Fact::Slowed(part, job, traffic.into()))
    }

    /// The first eviction since an action, so that later ones don't keep replacing the sentence.
    fn eviction(&self, since: SimTime) -> Option<Fact> {
        let decisions = self.world.queue_decisions().iter().rev().take_while(|(at, _)| *at >= since);
        let evictions = decisions.filter_map(|(_, decision)| match &decision.action {
            Action::Evict(pods, cause) => {
                Some(Fact::Evicted { victim: pods.first()?.job, by: decision.job, cause: *cause })
            }
            _ => None,
        });
        evictions.last()
    }

    /// The service that is missing the most GPUs.
    fn shortfall(&self) -> Option<Fact> {
        let short = self.now.services.iter().filter(|one| one.ready < one.needed && self.world.now() >= BOOT);
        let status = short.max_by_key(|one| (one.needed - one.ready) * u64::from(one.service.gpus))?;
        Some(Fact::Shortfall(status.clone().into()))
    }
}

fn runs_twice(world: &World) -> Option<Fact> {
    let (mut seen, agents) = (BTreeMap::new(), (0..).map(NodeId).zip(world.agents()));
    agents.flat_map(|(node, agent)| agent.running().map(move |part| (node, part))).find_map(|(node, part)| {
        let this = (part.attempt, node);
        let other = *seen.entry(part.job).or_insert(this);
        let fact = Fact::RunsTwice { job: part.job, old: this.min(other).1, new: this.max(other).1 };
        (other.0 != this.0 && !world.is_model_replica(part.job)).then_some(fact)
    })
}
