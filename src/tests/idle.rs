//! A paused page skips frames, but never the one after an input.

use bevy::prelude::*;
use bevy_window::{CursorEntered, WindowEvent};
use switchyard_controls::intent::Intent;

use super::{MAX_FRAMES, TestApp};
use crate::host::exports::switchyard_act;

#[derive(Resource, Default)]
struct HasRun(bool);

/// Unlike [`TestApp::frame`], this doesn't ask for the state, which would keep frames running.
fn runs_frame(app: &mut TestApp) -> bool {
    app.app.update();
    std::mem::take(&mut app.app.world_mut().resource_mut::<HasRun>().0)
}

/// An app that has just skipped its first frame.
fn idle_app() -> TestApp {
    let mut app = TestApp::paused();
    app.app.init_resource::<HasRun>().add_systems(Last, |mut has_run: ResMut<HasRun>| has_run.0 = true);
    assert!((0..MAX_FRAMES).any(|_| !runs_frame(&mut app)), "no frame was skipped");
    app
}

#[test]
fn an_idle_page_runs_about_ten_frames_a_second() {
    let mut app = idle_app();
    let frames = (0..50).filter(|_| runs_frame(&mut app)).count();
    assert!((8..=10).contains(&frames), "{frames} frames");
}

#[test]
fn input_is_handled_in_the_next_frame() {
    let mut app = idle_app();
    app.app.world_mut().write_message(WindowEvent::from(CursorEntered { window: Entity::PLACEHOLDER }));
    assert!(runs_frame(&mut app));
}

#[test]
fn a_script_resumes_playback_at_once() {
    let mut app = idle_app();
    assert_eq!(switchyard_act(&serde_json::to_string(&Intent::Play).unwrap()), None);
    assert!(runs_frame(&mut app) && app.simulation().playback.is_playing());
}
