//! What each of the visitor's changes has cost. A figure that can still grow ends in "so far", and any other is final.

use switchyard_actions::baseline::Effect;
use switchyard_actions::resolve::has_power;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, unit, units_of};
use switchyard_model::NodeId;
use switchyard_sim::{Command, Intervention, NodeState, World};

use crate::captions::{Tone, gpu_hours, wait_added, whole_minutes};
use crate::situation::{ControlPlane, Damage, Disruption, LEAST_HOURS};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeCost {
    pub text: String,
    pub tone: Tone,
    /// Whether it is lost work or an outage, and not the result of a comparison.
    pub is_damage: bool,
    /// The capacity that the fault keeps out of service, which is lost on top of the work.
    pub capacity: Option<String>,
}

impl ChangeCost {
    fn new(text: String, tone: Tone, is_live: bool) -> Self {
        ChangeCost {
            text: if is_live { text + " so far" } else { text },
            tone,
            is_damage: false,
            capacity: None,
        }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Costs<'a> {
    pub world: &'a World,
    pub control: &'a ControlPlane,
    pub damage: &'a Damage,
    pub effects: &'a [Effect],
}

impl Costs<'_> {
    /// The cost of a change. `indexes` are those of its commands among the visitor's, of which a rack's has several.
    pub(super) fn of(self, action: &Intervention, indexes: &[usize]) -> Option<ChangeCost> {
        if action.command.silence().is_some() || self.lost_hours(indexes) > 0.0 {
            Some(self.of_fault(action, indexes))
        } else {
            self.compared(action)
        }
    }

    /// Whether these commands' fault is over, even if a later one is the same.
    pub(super) fn is_over(self, indexes: &[usize]) -> bool {
        self.disruptions(indexes).all(|one| one.ended.is_some())
    }

    pub(super) fn lost_hours(self, indexes: &[usize]) -> f64 {
        indexes.iter().filter_map(|index| self.damage.by_action.get(index)).map(|loss| loss.hours).sum()
    }

    fn disruptions(&self, indexes: &[usize]) -> impl Iterator<Item = &Disruption> {
        self.damage.disruptions.iter().filter(|one| indexes.contains(&one.action))
    }

    fn of_fault(self, action: &Intervention, indexes: &[usize]) -> ChangeCost {
        let Costs { world, control, damage, .. } = self;
        // Until the control plane has given up on a node, more jobs can be lost on it.
        let is_given_up =
            |node: &NodeId| world.cluster_state().node(*node).is_some_and(|it| it.state == NodeState::Down);
        let is_unsettled = |one: &Disruption| {
            one.ended.is_none() && one.nodes.as_ref().is_none_or(|nodes| !nodes.iter().all(is_given_up))
        };
        let is_live = self.disruptions(indexes).any(is_unsettled)
            || indexes.iter().filter_map(|index| damage.by_action.get(index)).any(|loss| loss.is_growing);
        let hours = self.lost_hours(indexes);
        let lost = (hours > 0.0).then(|| format!("{} lost", gpu_hours(world, hours)));
        let pause = control.outage_after(world, action).map(|outage| outage.length(world.now()));
        let tone = if lost.is_some() { Tone::Bad } else { Tone::Plain };
        let text = match (pause, lost) {
            (Some(pause), lost) => {
                let length = match pause.as_secs_f64() {
                    secs if secs < 60.0 => format!("{secs:.1} s"),
                    _ => whole_minutes(pause),
                };
                format!("Scheduling paused {length}, {}", lost.as_deref().unwrap_or("no jobs lost"))
            }
            (None, Some(lost)) => lost,
            (None, None) if self.disruptions(indexes).count() > 0 => "No work lost".to_owned(),
            (None, None) if control.was_out_at(action.at) => "Scheduling was already paused".to_owned(),
            (None, None) => "No pause, no jobs lost".to_owned(),
        };
        ChangeCost {
            is_damage: true,
            capacity: self.capacity(action, indexes),
            ..ChangeCost::new(text, tone, is_live)
        }
    }

    /// Such as `8 GPUs out of service for 8 min`, while a dead node or a broken part lasts.
    fn capacity(self, action: &Intervention, indexes: &[usize]) -> Option<String> {
        let (world, length) = (self.world, self.world.now().since(action.at));
        let broken = action
            .command
            .fault()
            .and_then(|(fault, _)| fault.part().filter(|_| world.visible_faults().has(&fault)));
        let units = |one: &Disruption| {
            let of_node = |node: &NodeId| match broken.and(world.fabric()) {
                Some(fabric) => fabric.unusable(*node).len(),
                None if one.ended.is_some() || has_power(world, Thing::Node(*node)) => 0,
                None => world.fleet().node(*node).map_or(0, |node| units_of(world.fleet(), &node.capacity)),
            };
            one.nodes.iter().flatten().map(of_node).sum::<u32>()
        };
        let units: u32 = self.disruptions(indexes).map(units).sum();
        (units > 0 && length.as_secs_f64() >= 60.0).then(|| {
            format!(
                "{} out of service for {}",
                counted(units.into(), unit(world.fleet())),
                whole_minutes(length)
            )
        })
    }

    fn compared(self, action: &Intervention) -> Option<ChangeCost> {
        let effect = self.effects.iter().find(|effect| effect.action == *action)?;
        let wait = wait_added(effect.extra_wait_hours);
        let (text, tone) = match wait.tone {
            _ if action.command == Command::SetBackfill(true) && effect.extra_work_hours >= LEAST_HOURS => {
                (format!("{} gained", gpu_hours(self.world, effect.extra_work_hours)), Tone::Good)
            }
            Tone::Plain => ("No extra wait".to_owned(), Tone::Plain),
            Tone::Good => (format!("Total wait down {} {}", wait.value, wait.unit), Tone::Good),
            _ => (format!("Total wait up {} {}", wait.value, wait.unit), Tone::Bad),
        };
        Some(ChangeCost::new(text, tone, true))
    }
}
