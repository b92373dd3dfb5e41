//! One button for each failure, which becomes its repair, and the switch that appears while the metrics are lost.

use switchyard_actions::intent::Intent;
use switchyard_actions::operations::{Failure, RULE};
use switchyard_actions::switch::SwitchView;
use switchyard_sim::World;

use crate::scenes::{Button, ButtonIcon, SceneControl};

pub(super) fn controls(world: &World, leading: Option<Failure>) -> Vec<SceneControl> {
    let on = !world.operations().acts_on_absent_evidence();
    // The gold button is the active failure's repair, or else the next failure.
    let main = match leading {
        Some(Failure::Metrics) if !on && Failure::Metrics.is_active(world) => None,
        Some(failure) if failure.is_active(world) => Some(failure),
        Some(failure) => Some(Failure::ALL[(failure as usize + 1) % Failure::ALL.len()]),
        None => Some(Failure::Storage),
    };
    let mut controls = Vec::from(Failure::ALL.map(|failure| {
        let is_active = failure.is_active(world);
        let ([name, short, about], icon) =
            (failure.labels(is_active), ButtonIcon::Failure { failure, is_active });
        let (intent, is_main) = (Intent::ToggleFailure(failure), main == Some(failure));
        SceneControl::Button(Button { name, short, icon, about, intent, is_main })
    }));
    if Failure::Metrics.is_active(world) {
        let act = format!("Replay the same outage with this rule {}", if on { "off" } else { "on" });
        let switch =
            SwitchView { name: RULE, on, asked: None, words: act.clone(), act, intent: Intent::ReplayOutage };
        controls.push(SceneControl::Switch { switch, is_main: main.is_none() });
    }
    controls
}
