//! Aims the camera.

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_cluster3d::camera::{Aiming, Orbit};
use switchyard_cluster3d::cues::Cues;
use switchyard_controls::intent::Intent;

use crate::app::AppSystems;
use crate::state::display::InputCapture;
use crate::state::messages::IntentMessage;
use crate::views::captions::Captions;

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(InputCapture::default());
    app.add_plugins(switchyard_cluster3d::camera::plugin);
    app.configure_sets(Update, Aiming.in_set(AppSystems::Draw));
    app.add_systems(
        Update,
        (follow_caption.before(Aiming), close_node.after(Aiming)).in_set(AppSystems::Draw),
    );
}

fn follow_caption(captions: Res<Captions>, window: Single<&Window>, mut cues: ResMut<Cues>) {
    (cues.shot, cues.canvas) = (captions.shown().focus.shot, window.size());
}

fn close_node(orbit: Res<Orbit>, mut intents: MessageWriter<IntentMessage>) {
    if orbit.has_left_node {
        intents.write_batch([Intent::OpenNode(None), Intent::Select(None)].map(IntentMessage));
    }
}
