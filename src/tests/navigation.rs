//! The breadcrumb names each level, and the logo and Escape lead out of it.

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{FullPage, Intent, LabIntent, Tab};
use switchyard_controls::scenes::Scene;
use switchyard_model::NodeId;

use super::TestApp;
use crate::views::captions::Captions;

fn breadcrumb_after(app: &mut TestApp, intent: Intent) -> String {
    app.press(intent).breadcrumb()
}

#[test]
fn escape_goes_up_one_level_at_a_time_and_then_closes_details() {
    let mut app = TestApp::paused();
    app.act([Intent::OpenTab(Tab::Events), Intent::OpenNode(Some(NodeId(2)))]);
    for (intent, expected) in [
        (
            Intent::Select(Some(Thing::Slot(NodeId(2), 0))),
            "A small cluster / Rack R1 / Node n03 / GPU 0 on n03",
        ),
        (Intent::Escape, "A small cluster / Rack R1 / Node n03"),
        (Intent::Escape, "A small cluster"),
    ] {
        assert_eq!(breadcrumb_after(&mut app, intent), expected);
        assert!(app.page().details().is_some());
    }
    breadcrumb_after(&mut app, Intent::Escape);
    assert_eq!(app.page().details(), None);
}

#[test]
fn a_scripts_dismiss_leaves_a_node_in_one_step_and_keeps_details_open() {
    let mut app = TestApp::paused();
    app.act([Intent::OpenTab(Tab::Events), Intent::OpenNode(Some(NodeId(2)))]);
    for _ in 0..2 {
        assert_eq!(breadcrumb_after(&mut app, Intent::Dismiss), "A small cluster");
    }
    assert_eq!(app.page().details(), Some(Tab::Events));
}

#[test]
fn the_logo_returns_to_the_first_screens_run() {
    let mut app = TestApp::paused();
    let digest = app.press(Intent::KillNode).digest();
    for (intent, name) in [
        (Intent::ShowPage(Some(FullPage::Glossary)), "Learn / Glossary"),
        (Intent::ShowPage(Some(FullPage::Files)), FullPage::Files.title()),
        (Intent::ShowClusterBuilder(true), "A small cluster / Build a cluster"),
        (Intent::OpenScene(Scene::Operations), "What really breaks"),
        (Intent::OpenScene(Scene::Raft), "Raft by hand"),
        (Intent::OpenScene(Scene::Scheduler), "Write a scheduler"),
        (Intent::Lab(LabIntent::Open("mig".to_owned())), "MIG"),
    ] {
        let shown = breadcrumb_after(&mut app, intent);
        assert!(shown.starts_with(name), "{shown}");
        assert_eq!(breadcrumb_after(&mut app, Intent::GoHome), "A small cluster", "from {name}");
        assert_eq!(app.digest(), digest, "from {name}");
    }
}

#[test]
fn undo_takes_back_a_restart_even_after_a_double_click_and_a_later_action() {
    let mut app = TestApp::paused();
    let digest = app.press(Intent::KillNode).digest();
    app.press(Intent::SameStartAgain).press(Intent::SameStartAgain);
    assert!(app.simulation().world().interventions().is_empty());
    assert!(
        app.app
            .world()
            .resource::<Captions>()
            .shown()
            .offers
            .iter()
            .any(|offer| offer.intent == Intent::Undo)
    );
    app.press(Intent::KillLeader).press(Intent::Undo).press(Intent::Undo);
    assert_eq!(app.digest(), digest);
    assert!(app.press(Intent::Undo).simulation().world().interventions().is_empty());
}

#[test]
fn a_scenes_tab_name_leaves_a_scene_without_a_cluster() {
    let mut app = TestApp::paused();
    breadcrumb_after(&mut app, Intent::OpenScene(Scene::Raft));
    assert_eq!(breadcrumb_after(&mut app, Intent::OpenTab(Tab::Automation)), "What really breaks");
}
