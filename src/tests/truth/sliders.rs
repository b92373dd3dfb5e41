//! Takes the advice of the hall and of the inference scene, and compares what was predicted with what the world then does.

use std::assert_matches;

use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::Intent;
use switchyard_model::SimTime;
use switchyard_view::scenes::{Lead, Prediction, SceneControl, SceneView};

use super::Visit;
use super::hall::allows;
use super::oracle::Replay;
use super::reading::{number, secs};
use crate::state::display::Observed;
use crate::views::open_scene::SceneSlot;

fn scene(visit: &Visit) -> &SceneView {
    &visit.app.app.world().resource::<Observed>().scene
}

fn lead(visit: &Visit) -> &Lead {
    scene(visit).lead.as_ref().unwrap()
}

/// Waits until the world has reached its goal, and the predictions are done.
fn settle(visit: &mut Visit) {
    let slices = |visit: &Visit| visit.app.app.world().non_send::<SceneSlot>().slices;
    let mut before = None;
    while before.replace(slices(visit)) != before || visit.app.simulation().playback.goal().is_some() {
        visit.wait(1);
    }
}

fn advice(visit: &mut Visit) -> Prediction {
    settle(visit);
    let prediction = lead(visit).prediction.clone().unwrap();
    let SceneControl::Slider(slider) = &scene(visit).controls[0] else { panic!("the slider comes first") };
    assert_eq!(slider.pick(slider.predicted.unwrap()).as_ref(), Some(&prediction.intent));
    prediction
}

fn rerun(visit: &mut Visit, intents: Vec<Intent>) {
    visit.app.act(intents);
    let start = Timeline::new(visit.app.simulation().timeline().history().at(SimTime::ZERO));
    visit.replays = [(); 2].map(|()| Replay::new(&start));
}

fn secs_lost(visit: &Visit) -> f64 {
    secs(lead(visit).number.detail.split_once("× ").unwrap().1)
}

#[test]
fn the_halls_advice_holds_and_keeps_the_visitors_kill() {
    let mut visit = Visit::open("v=1&scene=llama3&checkpoint=2h&t=25min");
    visit.press(Intent::Pause);
    visit.press(Intent::KillNode);
    // The advice doesn't use the comparison, which would simulate the hall several more times.
    visit.press(Intent::CloseBaseline);
    visit.go_to(11_000.0);
    let (prediction, before, pins) =
        (advice(&mut visit), secs_lost(&visit), scene(&visit).numbered_nodes.clone());
    assert!(prediction.text.ends_with("less today.") && lead(&visit).chart.is_some());
    assert_eq!(pins.len(), 4);

    // The second move comes before the first has reached the kill.
    rerun(
        &mut visit,
        vec![Intent::EditSetting { key: "checkpoint".into(), value: "2min".into() }, prediction.intent],
    );
    let title = visit.captions().shown().title.clone();
    let predicted = title.split_once("expected to lose ").unwrap().1;
    assert!(allows(predicted, secs_lost(&visit)), "the first frame has the answer");
    assert!(crate::state::link::fragment().contains("crash_node"));
    while visit.app.simulation().world().interventions().is_empty() {
        visit.wait(1);
    }
    visit.press(Intent::CloseBaseline);
    settle(&mut visit);
    let after = secs_lost(&visit);
    assert!(allows(predicted, after) && after < before, "{before} to {after}, not {predicted}");
    assert_eq!((visit.secs() as u64, &scene(&visit).numbered_nodes), (11_000, &pins));
    visit.press(Intent::Undo);
    assert_eq!(visit.app.simulation().timeline().course(), []);
}

/// With these settings, a wait of two minutes makes the run miss a checkpoint just before its failure at 13:38.
#[test]
fn the_halls_estimate_allows_for_a_missed_checkpoint_and_a_new_day_starts_afresh() {
    let mut visit = Visit::open("v=1&scene=llama3&t=88200");
    visit.press(Intent::Pause);
    assert_eq!(scene(&visit).numbered_nodes.len(), 1);
    visit.go_to(50_400.0);
    assert_eq!(scene(&visit).numbered_nodes.len(), 5);
    let real = secs_lost(&visit);
    rerun(&mut visit, vec![Intent::EditSetting { key: "checkpoint".into(), value: "30min".into() }]);
    let title = &visit.captions().shown().title;
    assert!(allows(title.split_once("expected to lose ").unwrap().1, real), "{title} It lost {real} s.");
}

#[test]
fn scaling_up_as_advised_serves_99_percent_at_the_predicted_cost() {
    let result = |visit: &Visit| {
        let serving = visit.app.simulation().world().serving().unwrap();
        (serving.served_share(), (serving.gpu_time.serving + serving.gpu_time.loading).as_hours_f64())
    };
    let mut visit = Visit::open("v=1&scene=inference&t=8h");
    visit.press(Intent::Pause);
    assert!(lead(&visit).dots.is_some_and(|(ready, needed)| ready < needed));
    // Demand has stopped rising by noon, so the afternoon adds no shortage and no cost.
    visit.go_to(43_200.0);
    let (prediction, before) = (advice(&mut visit), result(&visit));
    let predicted = number(&prediction.drawback);
    rerun(&mut visit, vec![prediction.intent]);
    assert!(
        (number(&lead(&visit).second.as_ref().unwrap().value) - predicted).abs() <= 10.0,
        "the first frame has the answer"
    );
    settle(&mut visit);
    let after = result(&visit);
    assert!(before.0 < 0.95 && after.0 > 0.99, "{before:?} to {after:?}");
    for claimed in [predicted, number(&lead(&visit).second.as_ref().unwrap().value)] {
        assert!((after.1 - before.1 - claimed).abs() <= 10.0, "{before:?} to {after:?}, not {claimed}");
    }
    assert_eq!(lead(&visit).prediction, None);
    assert!(visit.has_ended());
    let world = visit.app.simulation().world();
    let scripted = switchyard_actions::resolve::node_to_kill(world).unwrap();
    visit.press(Intent::KillServingNode);
    let killed = &visit.app.simulation().world().interventions().last().unwrap().command;
    assert_ne!(
        *killed,
        switchyard_sim::Command::CrashNode(scripted),
        "kill_node still picks the largest job"
    );
    assert!(visit.captions().shown().title.ends_with("1 model replica stopped."));
}

#[test]
fn an_action_during_a_rerun_happens_at_the_visitors_moment() {
    let mut visit = Visit::open("v=1&scene=llama3");
    visit.press(Intent::Pause);
    let now = visit.app.simulation().world().now();
    rerun(
        &mut visit,
        vec![Intent::EditSetting { key: "spares".into(), value: "8".into() }, Intent::KillNode],
    );
    settle(&mut visit);
    assert_matches!(visit.app.simulation().world().interventions(), [kill] if kill.at == now);
}
