//! What the scene points at, and for how long: the camera, the selection and the circles in the queue.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, NodeId, RackId};
use switchyard_sim::JobState;
use switchyard_view::captions::Shot;
use switchyard_view::layout::details::{Detail, outlines};
use switchyard_view::layout::lane::{MOST_JOBS, queue_blocks};
use switchyard_view::scene_state::{Node, Role, SceneState};

use super::{FRAME, TestApp};
use crate::state::messages::Clicked;
use crate::views::captions::Captions;

fn scene(app: &TestApp) -> &SceneState {
    &app.app.world().resource::<CurrentScene>().0
}

fn captions(app: &TestApp) -> &Captions {
    app.app.world().resource()
}

fn wait(app: &mut TestApp, secs: f32) {
    (0..(secs / FRAME.as_secs_f32()) as u32).for_each(|_| app.frame());
}

fn skip(app: &mut TestApp, secs: f64) {
    let secs = app.simulation().world().now().as_secs_f64() + secs;
    app.press(Intent::GoTo { secs });
    wait(app, 1.0);
}

#[test]
fn the_camera_comes_back_after_an_election_and_the_logs_move_on() {
    for action in [Intent::KillLeader, Intent::PartitionDuringWrite] {
        std::thread::spawn(|| {
            let mut app = TestApp::paused();
            let old = app.state()["leader"].clone();
            app.act([Intent::Play, action]);
            wait(&mut app, 5.0);
            app.run_until(|state| !state["leader"].is_null() && state["leader"] != old);
            wait(&mut app, 2.0);
            assert_ne!(captions(&app).shown().focus.shot, Shot::Cluster);
            wait(&mut app, 1.0);
            let first_index = scene(&app).first_index;
            for _ in 0..20 {
                wait(&mut app, 1.0);
                assert_eq!(captions(&app).shown().focus.shot, Shot::Cluster);
            }
            assert!(scene(&app).first_index > first_index + 4);
        })
        .join()
        .unwrap();
    }
}

#[test]
fn a_paused_run_shows_the_whole_cluster_long_after_an_election() {
    let mut app = TestApp::paused();
    app.press(Intent::KillLeader);
    skip(&mut app, 130.0);
    assert!(captions(&app).shown().title.contains("new leader") && !scene(&app).staging.hides_queue);
}

#[test]
fn a_selection_ends_when_it_is_acted_on() {
    let (mut app, rack) = (TestApp::paused(), Thing::Rack(RackId(5)));
    app.press(Intent::Select(Some(rack))).press(Intent::Kill(Thing::Node(NodeId(0))));
    assert_eq!(app.page().selected(), Some(rack));
    for action in [Intent::KillOrRestartSelected, Intent::Restart(rack), Intent::CutSelected] {
        app.press(Intent::Select(Some(rack))).press(action);
        assert_eq!(app.page().selected(), None);
    }
}

#[test]
fn a_selection_ends_with_its_job_but_a_finished_job_can_be_selected() {
    let mut app = TestApp::paused();
    let jobs = Vec::from_iter(scene(&app).racks.iter().flat_map(|rack| &rack.nodes).flat_map(Node::runs));
    let limit = |job: &JobId| app.simulation().world().job(*job).unwrap().spec.limit;
    let job = jobs.iter().map(|run| run.job).min_by_key(limit).unwrap();
    let secs = limit(&job).as_secs_f64() + 360.0;
    app.press(Intent::Select(Some(Thing::Job(job))));
    skip(&mut app, secs);
    let state = app.simulation().world().cluster_state().job(job).unwrap().state;
    assert!(matches!(state, JobState::Finished(_)) && app.page().selected().is_none(), "{state:?}");
    app.press(Intent::Select(Some(Thing::Job(job))));
    assert_eq!(app.page().selected(), Some(Thing::Job(job)));
}

#[test]
fn a_click_on_the_crown_offers_to_kill_the_leader() {
    let mut app = TestApp::paused();
    wait(&mut app, 1.0);
    let leader = scene(&app).replicas.iter().find(|replica| replica.role == Role::Leader).unwrap().id;
    let crown = outlines(scene(&app)).into_iter().find(|one| one.detail == Detail::Crown).unwrap().points[0];
    let at = app.app.world().resource::<Projection>().point(crown).unwrap();
    let click = Clicked { thing: Some(Thing::Replica(leader)), button: MouseButton::Left, at, adds: false };
    app.app.world_mut().write_message(click);
    wait(&mut app, 0.5);
    let caption = captions(&app).shown();
    assert!(caption.offers.iter().any(|offer| offer.intent == Intent::KillOrRestartSelected), "{caption:?}");
}

#[test]
fn the_whole_queue_is_drawn_and_a_few_jobs_are_circled() {
    let mut app = TestApp::paused();
    let circled = |app: &TestApp| app.state()["captions"]["ringed"].as_array().unwrap().len();
    app.press(Intent::ToggleBackfill);
    skip(&mut app, 900.0);
    assert!((1..=3).contains(&circled(&app)), "{}", circled(&app));
    for rack in 0..4 {
        app.press(Intent::Kill(Thing::Rack(RackId(rack))));
    }
    skip(&mut app, 900.0);
    let (state, pending) = (app.state(), scene(&app).pending);
    assert_eq!(queue_blocks(scene(&app)).len(), pending.min(MOST_JOBS));
    let label = format!("+{} more", pending - 12);
    assert!(state["captions"]["labels"].as_array().unwrap().contains(&label.into()), "{}", state["captions"]);
}
