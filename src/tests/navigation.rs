//! The breadcrumb names each level, and the logo and Escape lead out of it.

use switchyard_actions::intent::{FullPage, Intent, LabIntent, Tab};
use switchyard_actions::scenes::Scene;
use switchyard_actions::thing::Thing;
use switchyard_model::NodeId;

use super::TestApp;
use crate::navigation::location::Location;

fn breadcrumb_after(app: &mut TestApp, intent: Intent) -> String {
    app.act([intent]);
    app.run_until(|state| state["opening"] == false);
    (0..3).for_each(|_| app.frame());
    let crumbs = &app.app.world().resource::<Location>().0.crumbs;
    Vec::from_iter(crumbs.iter().map(|crumb| crumb.label.as_str())).join(" / ")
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
        (Intent::Escape, "A small cluster / Rack R1"),
        (Intent::Escape, "A small cluster"),
    ] {
        assert_eq!(breadcrumb_after(&mut app, intent), expected);
        assert!(app.page().open_tab().is_some());
    }
    breadcrumb_after(&mut app, Intent::Escape);
    assert_eq!(app.page().open_tab(), None);
}

#[test]
fn a_scripts_dismiss_leaves_a_node_in_one_step_and_keeps_details_open() {
    let mut app = TestApp::paused();
    app.act([Intent::OpenTab(Tab::Events), Intent::OpenNode(Some(NodeId(2)))]);
    for _ in 0..2 {
        assert_eq!(breadcrumb_after(&mut app, Intent::Dismiss), "A small cluster");
    }
    assert_eq!(app.page().open_tab(), Some(Tab::Events));
}

#[test]
fn the_logo_leads_home_and_keeps_the_first_scenes_run() {
    let mut app = TestApp::paused();
    app.act([Intent::KillNode]);
    for (intent, name, keeps_run) in [
        (Intent::ShowPage(Some(FullPage::Glossary)), "Learn / Glossary", true),
        (Intent::ShowPage(Some(FullPage::Files)), FullPage::Files.title(), true),
        (Intent::ShowNewCluster(true), "A small cluster / Build a cluster", true),
        (Intent::OpenScene(Scene::Compare), "Side by side", false),
        (Intent::OpenScene(Scene::Raft), "Raft by hand", false),
        (Intent::OpenScene(Scene::Scheduler), "Write a scheduler", false),
        (Intent::Lab(LabIntent::Open("mig".to_owned())), "MIG", false),
    ] {
        let shown = breadcrumb_after(&mut app, intent);
        assert!(shown.starts_with(name), "{shown}");
        assert_eq!(breadcrumb_after(&mut app, Intent::GoHome), "A small cluster", "from {name}");
        assert_eq!(app.simulation().world().interventions().len(), usize::from(keeps_run), "from {name}");
    }
}

#[test]
fn a_scenes_tab_name_leaves_a_scene_without_a_cluster() {
    let mut app = TestApp::paused();
    breadcrumb_after(&mut app, Intent::OpenScene(Scene::Raft));
    assert_eq!(breadcrumb_after(&mut app, Intent::OpenTab(Tab::Automation)), "What really breaks");
}
