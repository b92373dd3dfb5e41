//! Fingers move the camera only while they move.

use bevy::input::touch::TouchPhase;
use bevy::prelude::*;
use switchyard_cluster3d::camera::Projection;

use super::TestApp;
use crate::state::display::OnPage;

fn touch(app: &mut TestApp, phase: TouchPhase, x: f32) {
    let position = Vec2::new(x, 300.0);
    app.app.world_mut().write_message(TouchInput {
        phase,
        position,
        window: Entity::PLACEHOLDER,
        force: None,
        id: 0,
    });
    app.frame();
}

/// Where a point in the scene is on the page, once the camera has had time to arrive.
fn landmark(app: &mut TestApp) -> egui::Pos2 {
    (0..100).for_each(|_| app.frame());
    app.app.world().resource::<Projection>().on_page(Vec3::new(3.0, 0.0, 3.0)).unwrap()
}

#[test]
fn a_resting_finger_does_not_turn_the_camera() {
    let mut app = TestApp::paused();
    let before = landmark(&mut app);
    touch(&mut app, TouchPhase::Started, 500.0);
    touch(&mut app, TouchPhase::Moved, 540.0);
    touch(&mut app, TouchPhase::Moved, 541.0);
    let turned = landmark(&mut app);
    assert!(turned.distance(before) > 5.0, "{before} and {turned}");
    let held = landmark(&mut app);
    assert!(held.distance(turned) < 1.0, "{turned} and {held}");
}
