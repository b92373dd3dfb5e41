//! What holds for every scene in the list.

use std::path::Path;

use switchyard_controls::intent::{FullPage, Intent, RaftIntent, Tab};
use switchyard_controls::scenes::{Picture, Scene, SceneRun};
use switchyard_view::scenes::{SceneControl, SceneView};

use super::TestApp;
use crate::navigation::link::{switchyard_link, switchyard_open_link};
use crate::state::display::Observed;

fn open(app: &mut TestApp, link: &str) {
    assert_eq!(switchyard_open_link(link), None, "{link}");
    app.run_until(|state| state["opening"] == false);
}

fn current(app: &TestApp) -> Option<Scene> {
    app.page().scene()
}

fn view(app: &TestApp) -> &SceneView {
    &app.app.world().resource::<Observed>().scene
}

/// Moves the scene's first setting by one step, or else presses its first button.
fn change(view: &SceneView) -> Intent {
    let setting = view.controls.iter().find_map(|control| match control {
        SceneControl::Slider(choice) | SceneControl::Stepper(choice) | SceneControl::Segments(choice) => {
            choice.pick((choice.current + 1) % choice.options.len())
        }
        _ => None,
    });
    let button = view.controls.iter().find_map(|control| match control {
        SceneControl::Button(button) => Some(button.intent.clone()),
        _ => None,
    });
    setting.or(button).unwrap()
}

#[test]
fn every_scene_can_be_opened_linked_left_and_reopened() {
    let snapshot = |app: &TestApp| {
        let (digest, view) = (app.simulation().world().digest(), view(app));
        (current(app), switchyard_link(), digest, view.name, view.controls.clone())
    };
    let mut app = TestApp::paused();
    assert_eq!(current(&app), Some(Scene::HOME));
    for scene in
        Scene::ALL.into_iter().filter(|scene| !matches!(scene.definition().run, SceneRun::Any { .. }))
    {
        open(&mut app, &format!("{}&t=0&paused=1", scene.link()));
        assert_eq!(current(&app), Some(scene));

        let unchanged = switchyard_link();
        app.act([change(view(&app))]);
        let (link, changed) = (switchyard_link(), snapshot(&app));
        assert_eq!(current(&app), Some(scene), "its own control left the scene");
        assert_ne!(link, unchanged, "the link misses a change in {scene:?}");

        app.act([Intent::NewRun { seed: 1, nodes: Some(4) }]);
        assert_eq!((current(&app), view(&app).name), (None, None), "after {scene:?}");
        assert!(!switchyard_link().contains("scene="), "after {scene:?}");

        open(&mut app, &link);
        assert_eq!(snapshot(&app), changed);
        app.act([Intent::SameStartAgain]);
        assert_eq!(current(&app), Some(scene), "Restart left the scene");
    }
}

#[test]
fn the_script_editor_opens_by_its_name_and_on_any_run_by_its_tab() {
    let (mut app, scene) = (TestApp::paused(), Scene::Scheduler);
    let shown = |app: &mut TestApp| {
        app.frame();
        (current(app), view(app).panel.is_some(), app.page().details())
    };
    open(&mut app, &format!("{}&t=0&paused=1", scene.link()));
    assert_eq!(shown(&mut app), (Some(scene), true, None));
    open(&mut app, "v=1&nodes=4&t=0&paused=1");
    assert_eq!(shown(&mut app), (None, false, None));

    app.act([Intent::OpenTab(Tab::Script), Intent::OpenTab(Tab::Raft)]);
    assert_eq!(shown(&mut app), (Some(scene), false, Some(Tab::Raft)));
    app.act([Intent::ToggleDock]);
    let link = switchyard_link();
    app.act([Intent::CloseDetails]);
    assert_eq!(shown(&mut app), (None, false, None));
    open(&mut app, &link);
    assert_eq!(shown(&mut app), (Some(scene), true, None));
    assert_eq!(app.simulation().world().fleet().nodes().len(), 4);
}

#[test]
fn the_forecasts_tab_keeps_a_run_without_a_snapshot_and_asks_for_one() {
    let mut app = TestApp::paused();
    open(&mut app, "v=1&nodes=4&t=0&paused=1&tab=now");
    assert_eq!(
        (app.page().page(), app.simulation().world().fleet().nodes().len()),
        (Some(FullPage::Files), 4)
    );
}

#[test]
fn every_scene_has_a_picture() {
    let assets = Path::new(env!("CARGO_MANIFEST_DIR")).join("assets");
    for scene in Scene::ALL {
        let name = scene.name();
        let exists = match scene.definition().picture {
            Picture::Drawing => {
                include_str!("../../assets/pictures.svg").contains(&format!("\"picture-{name}\""))
            }
            Picture::Screenshot => ["dark", "light"]
                .iter()
                .all(|theme| assets.join(format!("scenes/{name}-{theme}.webp")).exists()),
        };
        assert!(exists, "{name}");
    }
}

#[test]
fn a_setting_that_the_scene_does_not_offer_leaves_it() {
    let mut app = TestApp::paused();
    app.act([Intent::EditSetting { key: "nodes".into(), value: "8".into() }]);
    assert_eq!(current(&app), None);
}

#[test]
fn steps_play_while_the_covered_cluster_stands_still() {
    let mut app = TestApp::paused();
    app.act([Intent::Raft(RaftIntent::Next), Intent::Raft(RaftIntent::Example("figure-8".into()))]);
    app.run_until(|_| switchyard_link().contains("example=figure-8"));
    let progress =
        |app: &TestApp| (app.simulation().steps().unwrap().position(), app.simulation().world().now());
    let (step, time) = progress(&app);
    app.act([Intent::Play]);
    assert!(progress(&app).0 > step);
    assert_eq!(progress(&app).1, time);
}

#[test]
fn posters_and_examples_know_every_scene() {
    let list = include_str!("../../web/embed/scenes.js");
    let listed: Vec<_> = list.lines().map(str::trim).filter(|line| line.starts_with('{')).collect();
    let entry = |scene: Scene| {
        format!("{{ name: {:?}, title: {:?}, link: {:?} }},", scene.name(), scene.title(), scene.link())
    };
    assert_eq!(listed, Scene::ALL.map(entry));
}
