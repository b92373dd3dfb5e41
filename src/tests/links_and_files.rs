//! Runs that come from a link or a dropped file.

use switchyard_controls::intent::{FleetChoice, FullPage, Intent, Tab};
use switchyard_controls::location::Tool;

use super::TestApp;
use super::fake_browser::FakeBrowser;
use crate::driver::offer_file;
use crate::navigation::link::switchyard_open_link;

const TWO_JOBS: &str = "\
; MaxProcs: 8
1 0 0 600 4 -1 -1 4 900 -1 1 1 1 1 1 1 -1 -1
2 5 0 600 8 -1 -1 8 900 -1 1 1 1 1 1 1 -1 -1
";

#[test]
fn a_dropped_trace_runs_and_is_private() {
    let mut app = TestApp::paused();
    offer_file("two.swf", TWO_JOBS.into());
    app.run_until(|state| state["import"].is_object());
    // The old run keeps going until the new one starts.
    app.act([Intent::Play]);
    let before = app.state()["now_micros"].as_u64();
    app.run_until(|state| state["now_micros"].as_u64() > before);

    app.act([Intent::RunImported { fleet: FleetChoice::Derived }]);
    app.run_until(|state| state["jobs"] == 2);
    assert!(crate::state::link::has_own_files());
}

#[test]
fn a_shared_link_restores_the_run() {
    let mut app = TestApp::paused();
    app.act([Intent::KillLeader, Intent::OpenTab(Tab::Raft), Intent::Share]);
    let digest = app.state()["digest"].clone();
    let link = app.browser.contents().shared_links[0].clone();
    app.browser.fire_timeouts();
    assert_eq!(app.browser.contents().address, link);

    app.act([Intent::NewRun { seed: 7, nodes: Some(4) }, Intent::Pause, Intent::CloseDetails]);
    assert_ne!(app.state()["digest"], digest);

    assert_eq!(switchyard_open_link(&link), None);
    app.run_until(|state| state["opening"] == false);
    assert_eq!(app.state()["digest"], digest);
    assert_eq!(app.page().details(), Some(Tab::Raft));
}

#[test]
fn a_link_keeps_the_editor_behind_details() {
    let mut app = TestApp::paused();
    app.act([Intent::OpenTab(Tab::Script), Intent::OpenTab(Tab::Events), Intent::Share]);
    let link = app.browser.contents().shared_links[0].clone();
    app.act([Intent::CloseDetails]);
    assert_eq!(switchyard_open_link(&link), None);
    app.run_until(|state| state["opening"] == false);
    assert_eq!((app.page().details(), app.page().tool()), (Some(Tab::Events), Some(Tool::Script)));
}

#[test]
fn a_first_link_that_fails_leaves_the_default_cluster_running() {
    let browser = FakeBrowser::default();
    browser.contents().address = "v=1&lab=no-such-lab".to_owned();
    let mut app = TestApp::in_browser(browser);
    assert_eq!(app.state()["opening"], true);

    app.run_until(|state| state["opening"] == false);
    assert!(app.browser.contents().link_error.contains("no lab named"));
    assert!(!app.simulation().is_placeholder);
    assert_eq!(app.state()["playing"], true);
}

#[test]
fn your_files_previews_the_sample_beside_a_bad_file_and_leaves_the_run_alone() {
    let mut app = TestApp::paused();
    let racks = |app: &TestApp| {
        app.app.world().resource::<switchyard_cluster3d::shapes::CurrentScene>().0.racks.len()
    };
    let digest = app.state()["digest"].clone();
    offer_file("notes.txt", b"call the vendor".into());
    app.run_until(|state| state["captions"]["title"] == "This file can't be used.");
    assert_eq!(app.page().page(), Some(FullPage::Files));

    app.act([Intent::OpenSampleFiles]);
    assert!((0..super::MAX_FRAMES).any(|_| {
        app.frame();
        racks(&app) == 4
    }));
    let files = app.app.world().resource::<crate::features::files::Files>().scene.clone().unwrap();
    assert_eq!((files.list.rows.len(), &*files.next_step().label), (3, "Replay 691 jobs"));
    let arrivals = files.preview.as_ref().unwrap().arrivals.as_ref().unwrap();
    assert_eq!((&*arrivals.period, &*arrivals.bars[0].0), ("Submitted Jan 5 to Jan 12", "Mon"));

    app.act([Intent::Dismiss]);
    app.run_until(|state| state["import"].is_null());
    app.frame();
    assert_eq!((racks(&app), &app.state()["digest"]), (8, &digest));
    app.act([Intent::ShowPage(Some(FullPage::Files))]);
    app.run_until(|state| state["import"].is_object());
    app.act([files.next_step().intent]);
    app.run_until(|state| state["replay_check"].is_object());
    assert_eq!(app.page().page(), None);
}
