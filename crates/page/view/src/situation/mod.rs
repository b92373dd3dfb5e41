//! What is true of the run at one instant, as typed values.
//!
//! The page derives one [`Situation`] per update. The caption, its callouts, the backfill strip, the metrics and the screen reader
//! all read it, so they can't disagree. It remembers nothing, so it is the same however the run got here.

mod blame;
mod comparison;
mod control;
mod damage;
mod fact;
mod lead;
mod nodes;

use switchyard_actions::baseline::{BaselineView, Effect, Load, split_last_act, visitor_acts};
use switchyard_actions::kubernetes;
use switchyard_actions::switch::UsualLoad;
use switchyard_cluster3d::gap::Gap;
pub(crate) use switchyard_cluster3d::queries::has_new_term;
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::faults::Fault;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_sim::{Command, Intervention, Scenario, World};

pub(crate) use self::blame::{Disruption, cut_off};
pub(crate) use self::comparison::{Comparison, LEAST_HOURS, SETTLING};
pub(crate) use self::control::{ControlPlane, majority, status_of};
pub(crate) use self::damage::{Damage, Stage, Victim};
pub(crate) use self::fact::{Fact, Trouble};
pub(crate) use self::nodes::Nodes;
use crate::changes::{Changes, Costs};
use crate::inference::Status;
use crate::summary::RunSummary;

/// How long the caption keeps reporting an action or a job's recovery.
const NEWS_LASTS: SimDuration = SimDuration::from_secs(1_800);
/// After backfill is turned off, the clock slows down for the captions of this much time.
const FIRST_READING: SimDuration = SimDuration::from_secs(60);
/// An aborted job is back in the queue within this time. One that is requeued later has another reason.
const ABORT_REPORTED: SimDuration = SimDuration::from_secs(60);

/// What the situation depends on besides the world.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The run's scenario, used to tell the visitor's actions from those that the run had planned.
    pub scenario: &'a Scenario,
    /// The actions that the visitor didn't take: the scenario's, and those of an embed's author.
    pub prepared: &'a [Intervention],
    pub baseline: Option<&'a BaselineView>,
    pub effects: &'a [Effect],
    /// The result of the run that this one repeats.
    pub previous: Option<&'a RunSummary>,
    /// The requested speed, in simulated seconds per second.
    pub speed: f64,
    /// Whether the run plays too fast for a caption about a passing state to be read.
    pub is_hurried: bool,
    /// Whether a lab is being played. Its steps make the changes, so they aren't listed as the visitor's.
    pub is_lab: bool,
    pub load: UsualLoad,
}

impl<'a> Context<'a> {
    pub const fn of(scenario: &'a Scenario, baseline: Option<&'a BaselineView>) -> Self {
        Context {
            scenario,
            prepared: scenario.interventions.as_slice(),
            baseline,
            effects: &[],
            previous: None,
            speed: 1.0,
            is_hurried: false,
            is_lab: false,
            load: UsualLoad::OF_TRACE,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Situation {
    pub(crate) control: ControlPlane,
    pub(crate) nodes: Nodes,
    /// The other active faults, oldest first.
    pub(crate) faults: Vec<Fault>,
    pub(crate) damage: Damage,
    pub(crate) services: Vec<Status>,
    /// The gap before the first pending job starts, while backfill is off or the visitor has turned it on.
    pub gap: Option<Gap>,
    /// Recent samples, ending with `load`.
    pub(crate) history: Vec<Load>,
    pub(crate) load: Load,
    /// How many submitted jobs the control plane hasn't accepted.
    pub(crate) unaccepted: usize,
    pub(crate) comparison: Option<Comparison>,
    pub(crate) changes: Changes,
    /// The commands of the last action, and whether the visitor gave them.
    pub(crate) action: Vec<Intervention>,
    pub(crate) is_visitors: bool,
    /// The fact that matters most. A run in which nothing has happened has none.
    pub(crate) lead: Option<Fact>,
}

impl Situation {
    pub fn of(world: &World, context: Context<'_>) -> Self {
        let (action, by_visitor) =
            (split_last_act(world.interventions()).1, visitor_acts(world, context.scenario));
        let (control, comparison) = (ControlPlane::of(world), Comparison::of(world, context, &by_visitor));
        // An untouched run's charts leave out its first minutes, in which the cluster fills.
        let untouched = if world.now() < FIRST_MOMENT { SimTime::ZERO } else { FIRST_MOMENT };
        let history = Load::recent(world, by_visitor.first().map_or(untouched, |first| first.at));
        let nodes = Nodes::of(world, &control.deciders);
        let damage = Damage::of(world, &nodes, Disruption::all(world, &control, &by_visitor));
        let costs = Costs { world, control: &control, damage: &damage, effects: context.effects };
        let changes =
            if context.is_lab { Changes::default() } else { Changes::of(context, &by_visitor, costs) };
        let is_backfill = |one: &&Intervention| matches!(one.command, Command::SetBackfill(_));
        let backfill = action
            .last()
            .filter(is_backfill)
            .or_else(|| by_visitor.iter().rfind(is_backfill).filter(|_| changes.has_strip()));
        // Kubernetes has no backfill, and a script that schedules by itself ignores the switch.
        let has_switch = !kubernetes::is_in_force(world) && !world.policy().hooks().schedule;
        let switched =
            backfill.map(|action| action.at).or((!world.setting().backfill).then_some(SimTime::ZERO));
        let mut situation = Situation {
            control,
            faults: world.visible_faults().active().iter().map(|outage| &outage.fault).cloned().collect(),
            damage,
            nodes,
            services: Status::of_all(world),
            gap: switched
                .filter(|_| has_switch && !world.has_hidden_faults())
                .and_then(|since| Gap::of(world, since)),
            load: history[history.len() - 1],
            history,
            unaccepted: world.unaccepted().count(),
            comparison,
            changes,
            action: action.to_vec(),
            is_visitors: !action.is_empty() && action.last() == by_visitor.last(),
            lead: None,
        };
        situation.lead = lead::choose(world, &situation, context);
        situation
    }

    /// Whether the leading fact is worth slowing down for. Elections have their own slow motion, and small jobs may fail by themselves
    /// all the time.
    pub(crate) fn needs_reading_time(&self, world: &World) -> bool {
        match &self.lead {
            None | Some(Fact::NoHeartbeats | Fact::Voting | Fact::ShowsBaseline | Fact::Finished(_)) => false,
            Some(Fact::Recovering(_, victims, _)) => {
                self.has_recent_action(world)
                    || victims.iter().any(|victim| victim.units >= world.units() / 2)
            }
            // One job after another blocks the queue. Once the sentence has been read, only its job changes.
            Some(Fact::Blocked) => {
                self.action.last().is_some_and(|last| world.now().since(last.at) < FIRST_READING)
            }
            Some(_) => true,
        }
    }

    pub(crate) fn has_recent_action(&self, world: &World) -> bool {
        self.action.last().is_some_and(|last| world.now().since(last.at) < NEWS_LASTS)
    }

    /// Whether the leading fact matters more than anything that a scene has to say.
    pub(crate) const fn is_urgent(&self) -> bool {
        matches!(
            self.lead,
            Some(Fact::ShowsBaseline | Fact::RunsTwice { .. } | Fact::Violated(_) | Fact::EvictionLoop(_))
        )
    }

    /// Whether there is no news, so that a scene can return to its own headline. The length of the queue is never its news.
    pub(crate) fn is_calm(&self, world: &World) -> bool {
        matches!(self.lead, Some(Fact::Compared))
            || matches!(self.lead, Some(Fact::Blocked))
                && self.comparison.as_ref().is_some_and(Comparison::shows_a_difference)
            || !self.has_recent_action(world)
                && matches!(
                    self.lead,
                    None | Some(Fact::Done | Fact::Reclaim(_) | Fact::Nodes(Trouble::Down))
                )
    }

    /// A job that was already stuck when the leader was elected, and when the lease that began with that election ends.
    pub(crate) fn restarted_lease(&self, world: &World) -> Option<(JobId, SimTime)> {
        let elected = self.control.outage.until.filter(|_| self.control.outage.before.is_some())?;
        let controller = world.leader()?.0.controller()?;
        let mut stuck = self.damage.victims.iter().filter(|victim| victim.stage == Stage::Stuck);
        stuck.find_map(|&Victim { job, lost_node, .. }| {
            let kill = world.interventions().iter().rfind(|one| one.command == Command::CrashNode(lost_node));
            let died =
                kill.map(|one| one.at).max(world.node_failure(lost_node).map(|failure| failure.since))?;
            let end = controller.lease_bound(lost_node)?;
            (self.nodes.down.contains(&lost_node) && died < elected && end > world.now())
                .then_some((job, end))
        })
    }

    pub(crate) const fn has_leader(&self) -> bool {
        self.control.leader().is_some()
    }
}
