//! The ordinary cluster: the four actions, and the load.

use switchyard_actions::kubernetes;
use switchyard_actions::switch::UsualLoad;
use switchyard_actions::words::span;
use switchyard_controls::intent::Intent;
use switchyard_controls::switch::SwitchView;
use switchyard_sim::{Command, World};

use super::{Button, Choice, Run, SceneControl, SceneModel, SceneView};
use crate::captions::Caption;
use crate::embed::{Action, HiddenActions};
use crate::situation::Situation;

#[derive(Debug)]
pub(super) struct Cluster;

pub(super) fn model() -> impl SceneModel {
    Cluster
}

impl SceneModel for Cluster {
    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let world = run.world();
        // With a service, the caption suggests the next step.
        let is_main = world.interventions().is_empty() && world.services().is_none();
        let buttons = [Button { is_main, ..Button::KILL_NODE }, Button::KILL_LEADER, Button::PARTITION];
        let mut controls = Vec::from(buttons.map(SceneControl::Button));
        let is_next_step = now.action.last().is_some_and(|last| last.command == Command::SetBackfill(false))
            && story.iter().flat_map(|story| &story.offers).all(|offer| !offer.is_main);
        controls.push(SceneControl::Switch { switch: SwitchView::of(world), is_main: is_next_step });
        if (world.submitted() as usize) < world.jobs().len() {
            controls.push(SceneControl::Slider(load(run)));
        }
        SceneView { controls, about: about(world), ..SceneView::default() }
    }
}

impl SceneView {
    /// Removes the ordinary cluster's controls that an embed's author has left out.
    pub fn hide_actions(&mut self, hidden: HiddenActions) {
        let action = |control: &SceneControl| match control {
            SceneControl::Button(Button { intent: Intent::KillNode, .. }) => Some(Action::KillNode),
            SceneControl::Button(Button { intent: Intent::KillLeader, .. }) => Some(Action::KillLeader),
            SceneControl::Button(Button { intent: Intent::CutOff(_), .. }) => Some(Action::Partition),
            SceneControl::Switch { .. } => Some(Action::Backfill),
            SceneControl::Slider(_) => Some(Action::Load),
            _ => None,
        };
        if self.name.is_none() {
            self.controls.retain(|control| action(control).is_none_or(|action| !hidden.contains(action)));
        }
    }
}

fn about(world: &World) -> String {
    let lease = span(world.timing().lease());
    let (elections, leases) = if kubernetes::is_in_force(world) {
        (
            "Kubernetes stores its state in etcd, which uses Raft too.",
            "In Kubernetes, such a node keeps running its pods.",
        )
    } else {
        ("Slurm, the scheduler we model, uses a backup controller instead.", "Slurm has no leases.")
    };
    format!(
        "These replicas elect a leader with the Raft algorithm. {elections} Here, a node that loses contact for {lease} (its lease) stops its own jobs. {leases}"
    )
}

fn load(run: Run<'_>) -> Choice {
    let (UsualLoad(own), about) = match run.source.generated_load().map(UsualLoad) {
        Some(load) => (
            load,
            "The GPU time that new jobs need, compared with what the cluster has. Above 100%, the queue keeps growing.",
        ),
        None => (UsualLoad::OF_TRACE, "How often new jobs arrive, compared with this workload's own rate."),
    };
    // The workload's own load takes the place of the nearest step.
    let loads =
        (1..=8).map(|step| 25 * step).map(|load: u32| if load.abs_diff(own) <= 12 { own } else { load });
    let rates = loads.map(|load| (100 * load + own / 2) / own).filter(|rate| *rate <= 1_000).collect();
    Choice::new("Load", about, rates, run.world().arrival_rate(), &|rate| {
        (format!("{}%", UsualLoad(own).at(rate)), Intent::Do(Command::SetArrivalRate(rate)))
    })
}
