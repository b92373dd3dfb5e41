//! Entering and leaving each mode.

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{ClusterBuilderIntent, ForecastIntent, Intent, LabIntent, Tab};
use switchyard_controls::location::Tool;
use switchyard_controls::scenes::Scene;
use switchyard_model::NodeId;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_view::forecast::{Change, ChangeKind};

use super::fake_browser::{FakeBrowser, running_workers};
use super::{TestApp, in_new_tab};

fn in_lab() -> TestApp {
    let mut app = TestApp::paused();
    app.act([Intent::Lab(LabIntent::Open("backfill".to_owned()))]);
    app.run_until(|state| state["lab"]["ready"] == true);
    app
}

#[test]
fn a_lab_restarts_itself_and_returns_to_the_default_cluster() {
    let default_scenario = TestApp::paused().state()["scenario"].clone();
    let mut app = in_lab();
    let run = app.simulation().run_id;
    assert_ne!(app.state()["scenario"], default_scenario);

    app.act([Intent::SameStartAgain]);
    app.run_until(|state| state["lab"]["ready"] == true);
    assert_eq!(app.simulation().run_id, run + 1);

    app.act([Intent::Lab(LabIntent::Leave)]);
    assert!(app.state()["lab"].is_null());
    assert_eq!(app.state()["scenario"], default_scenario);
}

#[test]
fn a_paused_run_stays_paused_after_a_double_click_on_restart() {
    let mut app = TestApp::paused();
    app.act([Intent::SameStartAgain, Intent::SameStartAgain]);
    app.run_until(|state| state["now_micros"].as_u64() >= Some(FIRST_MOMENT.as_micros()));
    assert!(!app.simulation().playback.is_playing());
}

#[test]
fn a_selection_in_a_lab_opens_details_unless_another_tab_follows() {
    let mut app = in_lab();
    let select = Intent::Select(Some(Thing::Node(NodeId(0))));
    app.act([select.clone(), Intent::OpenTab(Tab::Raft)]);
    assert_eq!(app.page().details(), Some(Tab::Raft));

    app.act([Intent::OpenTab(Tab::Raft), select]);
    assert_eq!(app.page().details(), Some(Tab::Selected));
}

#[test]
fn an_incident_ends_when_another_run_starts() {
    let mut app = TestApp::paused();
    app.act([Intent::Lab(LabIntent::Incident)]);
    app.run_until(|state| state["incident"].is_object());

    app.act([Intent::NewRun { seed: 1, nodes: Some(4) }]);
    app.frame();
    assert!(app.state()["incident"].is_null());
}

#[test]
fn a_snapshot_opens_the_forecast_and_another_run_stops_its_worker() {
    let mut app = TestApp::paused();
    app.act([Intent::Forecast(ForecastIntent::OpenExample)]);
    app.run_until(|state| state["now"].is_object());
    assert!(app.page().shows(Tool::Forecast));
    assert!(app.state()["selected"].to_string().contains("4661"), "it opens on the first pending job");
    assert_eq!(running_workers(), 1);
    app.run_until(|state| state["captions"]["title"] == "Job 4661 should start around 15:09.");
    let panel = &app.app.world().resource::<crate::state::display::Observed>().scene.panel;
    assert_eq!(panel.as_ref().unwrap().awaited().unwrap().nodes.len(), 4);
    let forecast = &app.app.world().resource::<crate::features::forecast::Forecast>().view;
    let (start, blockers) = (forecast.row().unwrap().start.about.bound(), forecast.blockers().unwrap());
    assert!(start.since(blockers.jobs.last().unwrap().end).as_secs_f64() <= 60.0, "{blockers:?}");
    assert_eq!(blockers.jobs.iter().map(|job| job.nodes).sum::<u32>(), 4);

    app.act([Intent::SetSpeed(3_600.0), Intent::Play]);
    let starts_with = |state: &serde_json::Value, words| {
        state["captions"]["title"].as_str().is_some_and(|title| title.starts_with(words))
    };
    app.run_until(|state| starts_with(state, "This is one way the queue could play out."));
    app.run_until(|state| starts_with(state, "In this run, job 4661 started at"));

    app.act([Intent::NewRun { seed: 1, nodes: Some(4) }]);
    assert!(app.state()["now"].is_null());
    assert_eq!(running_workers(), 0);
}

#[test]
fn opening_the_sample_again_starts_over_and_keeps_the_next_intent() {
    in_new_tab(&Scene::Forecast.link(), |app| {
        app.press(Intent::Forecast(ForecastIntent::Find("nobody".into())));
        app.act(
            [ForecastIntent::OpenExample, ForecastIntent::Try(Change(ChangeKind::Resume, "all".into()))]
                .map(Intent::Forecast),
        );
        app.settle();
        app.run_until(|state| state["now"]["done"] == true);
        let state = app.state();
        assert_eq!((&state["now"]["what_ifs"], &state["playing"]), (&1.into(), &false.into()));
        assert_eq!(state["selected"]["job"], 4661);
    });
}

#[test]
fn the_new_cluster_form_pauses_the_run_while_it_is_open() {
    let mut app = TestApp::in_browser(FakeBrowser::default());
    // Start arrives while the form is closed, so it must not start a run later.
    app.act([Intent::ClusterBuilder(ClusterBuilderIntent::Start)]);
    app.act([Intent::ShowClusterBuilder(true)]);
    assert!(app.state()["planner"].is_object());
    assert_eq!(app.state()["playing"], false);

    app.act([Intent::Dismiss]);
    assert!(app.state()["planner"].is_null());
    assert_eq!((app.simulation().playback.is_playing(), app.simulation().run_id), (true, 0));
}
