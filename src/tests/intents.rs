//! Intents take effect in the frame that sends them, in their order.

use bevy::input::ButtonState;
use bevy::input::keyboard::{self, KeyboardInput};
use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{ExportIntent, File, Intent, Tab};
use switchyard_model::NodeId;
use switchyard_sim::sizes::FIRST_MOMENT;

use super::TestApp;
use super::fake_browser::FakeBrowser;
use crate::state::messages::Clicked;

#[test]
fn the_default_cluster_runs_until_it_is_paused() {
    let mut app = TestApp::in_browser(FakeBrowser::default());
    app.run_until(|state| state["now_micros"].as_u64() > Some(FIRST_MOMENT.as_micros() + 2_000_000));
    assert_eq!(
        app.app.world().resource::<CurrentScene>().0.racks.len(),
        app.simulation().world().fleet().racks().len()
    );

    app.act([Intent::Pause]);
    let paused_at = app.simulation().world().now();
    app.frame();
    assert_eq!(app.simulation().world().now(), paused_at);
}

#[test]
fn killing_the_leader_elects_another_and_starts_the_baseline() {
    let mut app = TestApp::paused();
    let leader = app.state()["leader"].clone();
    assert!(leader.is_string());

    app.act([Intent::KillLeader]);
    assert_eq!(app.simulation().world().interventions().len(), 1);
    assert!(app.state()["leader"].is_null());

    app.act([Intent::Play]);
    app.run_until(|state| state["leader"].is_string() && state["baseline"].is_object());
    assert_ne!(app.state()["leader"], leader);

    app.act([Intent::CloseBaseline]);
    assert!(app.state()["baseline"].is_null());
}

#[test]
fn an_action_applies_to_the_selection_of_the_same_frame() {
    let mut app = TestApp::paused();
    app.act([Intent::Select(Some(Thing::Node(NodeId(3)))), Intent::KillNode]);
    assert_eq!(app.state()["nodes"][3]["up"], false);

    app.act([Intent::Undo]);
    assert_eq!(app.state()["nodes"][3]["up"], true);
}

#[test]
fn a_key_applies_to_a_click_in_the_same_frame() {
    let mut app = TestApp::paused();
    let world = app.app.world_mut();
    world.write_message(Clicked {
        thing: Some(Thing::Node(NodeId(3))),
        button: MouseButton::Left,
        at: Vec2::ZERO,
        adds: false,
    });
    world.write_message(KeyboardInput {
        key_code: KeyCode::KeyV,
        logical_key: keyboard::Key::Character("v".into()),
        state: ButtonState::Pressed,
        text: None,
        repeat: false,
        window: Entity::PLACEHOLDER,
    });
    app.frame();
    assert_eq!(app.state()["nodes"][3]["up"], false);
}

#[test]
fn escape_closes_the_help_then_the_selection_then_the_open_node() {
    let mut app = TestApp::paused();
    let node = NodeId(2);
    app.act([Intent::OpenNode(Some(node)), Intent::Select(Some(Thing::Node(node))), Intent::ToggleHelp]);
    let open = |app: &TestApp| {
        (app.page().layers().help, !app.state()["selected"].is_null(), app.page().open_node())
    };
    assert_eq!(open(&app), (true, true, Some(node)));

    for expected in [(false, true, Some(node)), (false, false, Some(node)), (false, false, None)] {
        app.act([Intent::Dismiss]);
        app.frame();
        assert_eq!(open(&app), expected);
    }
}

#[test]
fn a_node_that_does_not_exist_is_not_opened() {
    let mut app = TestApp::paused();
    app.act([Intent::OpenNode(Some(NodeId(9_999)))]);
    assert_eq!(app.page().open_node(), None);
    assert_ne!(app.state()["notice"], "");
}

#[test]
fn a_terminal_command_changes_the_world() {
    let mut app = TestApp::paused();
    let node = app.state()["nodes"][0]["name"].as_str().unwrap().to_owned();
    let line = format!("scontrol update nodename={node} state=drain reason=test");
    app.act([Intent::OpenTab(Tab::Terminal), Intent::Enter(line.into())]);
    assert_eq!(app.simulation().world().interventions().len(), 1);
}

#[test]
fn the_export_dialog_pauses_the_run_and_saves_a_file() {
    let mut app = TestApp::in_browser(FakeBrowser::default());
    app.act([ExportIntent::Open, ExportIntent::Save(File::Metrics)].map(Intent::Export));
    assert_eq!(app.state()["playing"], false);
    assert_eq!(app.browser.contents().saved_files.len(), 1);

    app.act([Intent::Dismiss]);
    assert_eq!(app.state()["playing"], true);
}

#[test]
fn a_host_request_is_answered_in_the_frame_that_carries_it_out() {
    let mut app = TestApp::paused();
    app.browser.contents().host_requests.push_back(r#"act "kill_leader""#.to_owned());
    app.frame();
    assert_eq!(app.simulation().world().interventions().len(), 1);
    assert_eq!(app.browser.contents().host_answers.len(), 1);
}

#[test]
fn a_figure_with_reduced_motion_plays_only_on_request() {
    let browser = FakeBrowser::default();
    browser.contents().is_still_figure = true;
    let mut app = TestApp::in_browser(browser);
    assert_eq!(app.state()["playing"], false);

    app.act([Intent::Play]);
    app.frame();
    assert_eq!(app.state()["playing"], true);
}
