//! What gets a history entry, and what Back and reloading bring back.

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{FleetChoice, ForecastIntent, FullPage, ImportIntent, Intent, LabIntent};
use switchyard_controls::location::Workspace;
use switchyard_controls::scenes::Scene;
use switchyard_model::NodeId;
use switchyard_view::forecast::{Change, ChangeKind};

use super::fake_browser::stall_workers;
use super::{TestApp, in_new_tab};
use crate::driver::offer_file;
use crate::navigation::link::{switchyard_navigate, switchyard_open_link};

fn settle(app: &mut TestApp) -> (usize, String) {
    app.run_until(|state| state["opening"] == false);
    (0..5).for_each(|_| app.frame());
    let contents = app.browser.contents();
    (contents.history.len(), contents.title.clone())
}

#[test]
fn each_place_adds_one_entry_and_steps_add_none() {
    let mut app = TestApp::paused();
    for (intent, entries, title) in [
        (Intent::KillNode, 0, ""),
        (Intent::Lab(LabIntent::ShowList), 1, "Learn"),
        (Intent::Lab(LabIntent::Open("backfill".to_owned())), 2, "Backfill"),
        (Intent::Lab(LabIntent::Next), 2, "Backfill"),
        (Intent::Lab(LabIntent::Open("mig".to_owned())), 3, "MIG"),
        (Intent::ShowPage(Some(FullPage::Scenes)), 4, "Scenes"),
        (Intent::OpenScene(Scene::Quotas), 5, "Kubernetes quotas"),
        (Intent::ToggleProjector, 6, "Present"),
    ] {
        app.act([intent.clone()]);
        assert_eq!(settle(&mut app), (entries, title.to_owned()), "{intent:?}");
    }
    let lab = app.browser.contents().history[2].0.clone();
    assert!(lab.starts_with("v=2&lab=backfill&step=guess"), "{lab}");
    assert_eq!(switchyard_navigate(&lab), None);
    assert_eq!(settle(&mut app), (6, "Backfill".to_owned()));
}

#[test]
fn the_names_of_demonstrations_open_them() {
    let mut app = TestApp::paused();
    for (name, title) in [
        ("election", "Leader election demo"),
        ("partition", "Network partition demo"),
        ("node-failure", "Node failure demo"),
        ("backfill", "Backfill demo"),
        ("quorums", "Quorums demo"),
    ] {
        assert_eq!(switchyard_open_link(&format!("v=1&scene=cluster&present={name}")), None);
        assert_eq!(settle(&mut app).1, title);
    }
}

#[test]
fn back_returns_to_the_screens_that_were_visited_and_undoes_nothing() {
    let mut app = TestApp::paused();
    app.press(Intent::OpenNode(Some(NodeId(2)))).press(Intent::KillLeader);
    let digest = app.digest();
    app.press(Intent::OpenScene(Scene::Raft));
    for expected in ["A small cluster", "A small cluster / Rack R1 / Node n03", "A small cluster"] {
        assert!(app.go(true));
        assert_eq!((app.breadcrumb(), app.digest()), (expected.to_owned(), digest.clone()));
    }
    assert!(!app.go(true));
}

#[test]
fn selecting_again_and_again_adds_one_entry_which_back_skips() {
    let mut app = TestApp::paused();
    for node in 0..3 {
        app.press(Intent::Select(Some(Thing::Node(NodeId(node))))).press(Intent::Escape);
    }
    assert_eq!(app.browser.contents().history.len(), 1);
    assert!(!app.go(true));
}

fn address(app: &TestApp) -> String {
    app.browser.fire_timeouts();
    app.browser.contents().address.clone()
}

#[test]
fn the_sample_history_survives_a_reload_and_back_retraces_its_screens() {
    let mut app = TestApp::paused();
    app.press(Intent::OpenSampleFiles).press(Intent::Import(ImportIntent::Run(FleetChoice::Described)));
    in_new_tab(&address(&app), |reloaded| {
        assert_eq!(
            (reloaded.page().workspace(), reloaded.page().page()),
            (Some(Workspace::ReplayCheck), None)
        );
        assert_eq!(reloaded.state()["jobs"], 691);
    });
    stall_workers();
    app.press(Intent::ShowClusterBuilder(true));
    assert_eq!(app.breadcrumb(), "Your cluster / Replay check / What if");
    in_new_tab(&address(&app), |reloaded| assert_eq!(reloaded.page().workspace(), Some(Workspace::WhatIf)));
    for expected in ["Your cluster / Replay check", "Your files"] {
        assert!(app.go(true));
        assert_eq!(app.breadcrumb(), expected);
    }
}

fn resume_all(app: &mut TestApp) {
    app.press(Intent::Forecast(ForecastIntent::Try(Change(ChangeKind::Resume, "all".into()))));
}

#[test]
fn the_forecast_opens_on_its_sample_and_a_reload_keeps_the_what_if() {
    let mut app = TestApp::paused();
    app.press(Intent::OpenScene(Scene::Forecast));
    assert_eq!(app.state()["pending"], 48);
    resume_all(&mut app);
    in_new_tab(&address(&app), |reloaded| reloaded.run_until(|state| state["now"]["what_ifs"] == 1));
    app.press(Intent::Escape).press(Intent::Escape);
    assert!(app.page().is_home());
}

#[test]
fn a_what_if_on_the_visitors_snapshot_is_in_the_link_and_the_address() {
    let mut app = TestApp::paused();
    offer_file("own.txt", include_str!("../../traces/snapshots/example.txt").replace("4661", "4999").into());
    app.settle();
    app.press(Intent::Import(ImportIntent::Run(FleetChoice::Now)));
    resume_all(&mut app);
    app.press(Intent::Share);
    let changes = |link: &str| switchyard_link::Link::read(link).unwrap().forecast.changes.len();
    let shared = app.browser.contents().shared_links[0].clone();
    assert_eq!([changes(&shared), changes(&address(&app))], [1, 1]);
    app.press(Intent::Escape).press(Intent::Escape);
    assert_eq!(app.page().scene(), Some(Scene::Forecast));
}

#[test]
fn going_forward_again_cancels_the_run_that_back_was_loading() {
    let mut app = TestApp::paused();
    app.press(Intent::KillNode).press(Intent::OpenScene(Scene::Raft));
    for is_back in [true, false] {
        let (fragment, entry) = app.browser.go(is_back).unwrap();
        assert_eq!(crate::navigation::link::switchyard_revisit(&fragment, entry), None);
        app.app.world_mut().run_schedule(bevy::app::PreUpdate);
    }
    app.settle();
    assert_eq!(app.page().scene(), Some(Scene::Raft));
    assert!(!app.browser.contents().skips_entry);
}

#[test]
fn back_to_a_scenario_from_a_link_restores_its_address() {
    let link = r#"v=1&paused=1&scenario={"version":1,"name":"shared","seed":1}"#;
    in_new_tab(link, |app| {
        app.press(Intent::OpenScene(Scene::Raft));
        assert!(app.go(true));
        in_new_tab(&address(app), |reloaded| assert_eq!(reloaded.state()["scenario"], "shared"));
    });
}

#[test]
fn a_lab_that_opens_over_a_run_does_not_take_its_place_in_the_history() {
    let mut app = TestApp::paused();
    let digest = app.press(Intent::KillNode).digest();
    app.press(serde_json::from_str(r#"{"lab": {"open": "backfill"}}"#).unwrap());
    app.run_until(|state| state["lab"]["ready"] == true);
    assert!(app.go(true));
    assert_eq!((app.page().lesson(), app.digest()), (None, digest));
}

#[test]
fn back_to_an_incident_does_not_start_its_clock() {
    in_new_tab("v=1&incident=7&paused=1", |app| {
        app.press(Intent::GoHome);
        assert!(app.go(true));
        assert!(app.page().is_in_lesson() && !app.simulation().playback.is_playing());
    });
}
