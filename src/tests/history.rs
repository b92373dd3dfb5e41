//! What gets a history entry, and what it is called.

use switchyard_actions::intent::{FullPage, Intent, LabIntent};
use switchyard_actions::scenes::Scene;

use super::TestApp;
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
    let lab = app.browser.contents().history[2].clone();
    assert!(lab.starts_with("v=1&lab=backfill&step=guess"), "{lab}");
    assert_eq!(switchyard_navigate(&lab, false), None);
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
