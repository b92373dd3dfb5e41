//! What lets a page stay open: starting over at the end, and replacing a run cheaply.

use switchyard_controls::intent::Intent;
use switchyard_controls::page_command::PlaybackCommand;
use switchyard_model::SimTime;
use switchyard_sim::sizes::FIRST_MOMENT;

use super::{FakeBrowser, TestApp};
use crate::driver::{Simulation, control_playback};
use crate::host::exports::{switchyard_act, switchyard_seek, switchyard_state};
use crate::views::captions::seeking::Seeking;

/// Marks the run as ended, because really playing its two days would take too long. Returns whether it starts over.
fn starts_over(app: &mut TestApp) -> bool {
    // `TestApp::frame` would count as a script.
    (0..3).for_each(|_| app.app.update());
    let mut simulation = app.app.world_mut().resource_mut::<Simulation>();
    simulation.playback.mark_ended();
    simulation.playback.pause();
    let run = simulation.run_id;
    app.app.update();
    app.simulation().run_id > run
}

#[test]
fn an_untouched_page_starts_over_and_keeps_its_address() {
    let mut app = TestApp::before_first_frame(FakeBrowser::default());
    for _ in 0..2 {
        assert!(starts_over(&mut app));
        assert_eq!(
            (app.simulation().world().now(), app.simulation().playback.is_playing()),
            (FIRST_MOMENT, true)
        );
    }
    app.browser.fire_timeouts();
    assert_eq!(app.browser.contents().address, "");
    assert!(app.browser.contents().history.is_empty());

    assert_eq!(switchyard_act(r#""faster""#), None);
    assert!(!starts_over(&mut app));
}

#[test]
fn a_link_to_a_time_stays_at_its_end() {
    let browser = FakeBrowser::default();
    browser.contents().address = "v=1&scene=cluster&t=10".to_owned();
    let mut app = TestApp::before_first_frame(browser);
    assert!((0..super::MAX_FRAMES).any(|_| {
        app.app.update();
        !app.simulation().is_placeholder
    }));
    assert!(!starts_over(&mut app));
}

#[test]
fn an_embed_stays_at_its_end() {
    let browser = FakeBrowser::default();
    browser.contents().is_still_figure = true;
    assert!(!starts_over(&mut TestApp::before_first_frame(browser)));
}

#[test]
fn a_script_that_seeks_finds_the_end() {
    switchyard_seek(FIRST_MOMENT.as_micros() as f64);
    assert!(!starts_over(&mut TestApp::before_first_frame(FakeBrowser::default())));
}

#[test]
fn a_script_that_only_watches_finds_the_end() {
    switchyard_state();
    assert!(!starts_over(&mut TestApp::before_first_frame(FakeBrowser::default())));
}

#[test]
fn a_rerun_that_reuses_its_jobs_equals_a_new_run() {
    let mut app = TestApp::paused();
    for (key, value) in [("mix", "training"), ("checkpoint", "2min"), ("spares", "2"), ("load", "110%gpu")] {
        let run = app.simulation().run_id;
        app.act([Intent::EditSetting { key: key.into(), value: value.into() }]);
        let simulation = app.simulation();
        assert_eq!(simulation.run_id, run + 1, "{}", app.state()["notice"]);
        let mut worlds =
            [simulation.timeline().history().at(SimTime::ZERO), simulation.source.loaded_world().unwrap()];
        for world in &mut worlds {
            world.run_until(SimTime::from_secs(300), u64::MAX);
        }
        let [rerun, new] = worlds;
        assert_eq!(rerun.digest(), new.digest(), "{key}");
        assert!(rerun.jobs().iter().map(|job| &job.spec).eq(new.jobs().iter().map(|job| &job.spec)), "{key}");
    }
}

#[test]
fn a_large_cluster_seeks_over_several_frames_and_shows_its_progress() {
    super::in_new_tab("v=1&nodes=300&t=20min&paused=1", |app| {
        // How far a frame gets depends on the machine, so this looks at the seek before its first one.
        control_playback(app.app.world_mut(), PlaybackCommand::Seek { secs: 700.0 });
        assert_eq!(app.simulation().world().now().as_micros(), 1_200_000_000);
        let mut seeking = Seeking::default();
        assert_eq!(seeking.caption(app.simulation(), 0.0), None);
        assert_eq!(seeking.caption(app.simulation(), 1.0).unwrap().title, "Going to 00:11:40…");
        app.settle();
        assert_eq!(app.state()["now_micros"], 700_000_000);
        assert_eq!(seeking.caption(app.simulation(), 2.0), None);
    });
}

#[test]
fn an_action_right_after_a_slow_seek_happens_at_its_target() {
    super::in_new_tab("v=1&nodes=300&t=20min&paused=1", |app| {
        app.act([Intent::Seek { secs: 700.0 }, Intent::PlayPause, Intent::PlayPause, Intent::KillNode]);
        assert_eq!(app.simulation().world().interventions()[0].at.as_micros(), 700_000_000);
    });
}
