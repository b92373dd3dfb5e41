//! One button for each failure, which becomes its repair.

use switchyard_actions::operations::Failure;
use switchyard_controls::intent::Intent;
use switchyard_sim::World;

use crate::scenes::{Button, ButtonIcon, SceneControl};

pub(super) fn controls(world: &World, leading: Option<Failure>) -> Vec<SceneControl> {
    // The gold button is the active failure's repair, or else the next failure.
    let main = match leading {
        Some(failure) if failure.is_active(world) => failure,
        Some(failure) => Failure::ALL[(failure as usize + 1) % Failure::ALL.len()],
        None => Failure::Storage,
    };
    Vec::from(Failure::ALL.map(|failure| {
        let is_active = failure.is_active(world);
        let ([name, short, about], icon) =
            (failure.labels(is_active), ButtonIcon::Failure { failure, is_active });
        let (intent, is_main) = (Intent::ToggleFailure(failure), main == failure);
        SceneControl::Button(Button { name, short, icon, about, intent, is_main })
    }))
}
