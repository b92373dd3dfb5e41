//! The claims of the NVL72 scene, and tests that take its advice.

use std::collections::BTreeSet;

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_model::{NodeId, Outcome};
use switchyard_sim::faults::FaultKind;
use switchyard_sim::{JobRecord, JobState, World};
use switchyard_view::captions::Anchor;
use switchyard_view::scenes::{Lead, SceneControl, SceneView};

use super::Visit;
use super::claims::Claim;
use super::oracle::Oracle;
use super::reading::{count, is_at};

const COMPLETED: JobState = JobState::Finished(Outcome::Completed);

pub(super) const CLAIMS: &[Claim] = &[
    ("nvlink connects all * gpus in each of these racks", |o, w| {
        racks(o).all(|nodes| 4 * nodes.len() == count(w[0]))
    }),
    ("your job isn't in the queue yet", |o, _| {
        o.world.cluster_state().job(o.world.names().yours.unwrap()).is_none()
    }),
    ("your job needs * nodes", waits_for),
    ("your job be waiting for * nodes", waits_for),
    ("no rack has that many idle", |o, _| racks(o).all(|nodes| idle(o, nodes) < count(&o.caption.title))),
    ("* idle", |o, w| noted(o, &format!("{} idle", w[0])).all(|nodes| idle(o, nodes) == count(w[0]))),
    ("reserved for you", |o, _| {
        o.world.plan().unwrap().head_reservation().unwrap().job == yours(o.world).spec.id
    }),
    ("nvswitch failed", |o, _| noted(o, "NVSwitch failed").all(|nodes| has_failed(o, nodes))),
    ("your job: *", |o, w| {
        noted(o, &format!("Your job: {}", w[0])).all(|nodes| held(o, nodes) == count(w[0]))
    }),
    ("your job be running in one rack", |o, _| racks(o).filter(|nodes| held(o, nodes) > 0).count() == 1),
    ("your job spans * racks", |o, w| racks(o).filter(|nodes| held(o, nodes) > 0).count() == count(w[0])),
    ("it runs slower", |o, _| {
        let traffic = o.world.fabric().unwrap().traffic(yours(o.world).spec.id).unwrap();
        traffic.repaired.total() > traffic.best.total()
    }),
    ("your job finished * min after it was submitted", |o, w| turnaround(o.world) == Some(count(w[0]))),
    (
        "your job ended before its work was done",
        |o, _| matches!(yours(o.world).state, JobState::Finished(outcome) if outcome != Outcome::Completed),
    ),
];

/// The time to finish can only be judged in hindsight. The tests below wait for that.
pub(super) fn is_lead_true(oracle: &Oracle<'_>) -> bool {
    let lead = oracle.page.scene.lead.as_ref().map(|lead| &lead.number);
    lead.filter(|shown| shown.label == "Time to finish" && shown.value != "…").is_none_or(|shown| {
        turnaround(oracle.world).is_none_or(|real| {
            real == count(&shown.value) && is_at(&shown.detail, yours(oracle.world).ended_at)
        })
    })
}

fn yours(world: &World) -> &JobRecord {
    world.cluster_state().job(world.names().yours.unwrap()).unwrap()
}

fn turnaround(world: &World) -> Option<usize> {
    let job = world.cluster_state().job(world.names().yours?).filter(|job| job.state == COMPLETED)?;
    Some((job.ended_at.since(job.spec.submit).as_secs_f64() / 60.0).round() as usize)
}

fn waits_for(oracle: &Oracle<'_>, words: &[&str]) -> bool {
    let job = yours(oracle.world);
    job.state == JobState::Pending && job.spec.shape.parts().0 as usize == count(words[0])
}

fn racks<'a>(oracle: &Oracle<'a>) -> impl Iterator<Item = &'a [NodeId]> {
    oracle.world.fleet().racks().iter().map(|rack| &rack.nodes[..])
}

/// The racks that have this callout.
fn noted<'a>(oracle: &Oracle<'a>, text: &str) -> impl Iterator<Item = &'a [NodeId]> {
    oracle.caption.focus.notes.iter().filter(move |note| note.text == text).map(|note| {
        let Anchor::Thing(Thing::Rack(rack)) = note.anchor else { panic!("{note:?} isn't on a rack") };
        racks(oracle).nth(rack.0 as usize).unwrap()
    })
}

pub(super) fn has_failed(oracle: &Oracle<'_>, nodes: &[NodeId]) -> bool {
    let mut faults = oracle.world.all_faults().active().iter().map(|outage| &outage.fault);
    faults
        .any(|fault| fault.kind == FaultKind::NvSwitchFailed && nodes.contains(&fault.target.node().unwrap()))
}

fn idle(oracle: &Oracle<'_>, nodes: &[NodeId]) -> usize {
    let taken = oracle.nodes(|_, agent| !agent.is_up() || agent.is_fenced() || agent.running().count() > 0);
    nodes.iter().filter(|node| !taken.contains(node) && !has_failed(oracle, nodes)).count()
}

fn held(oracle: &Oracle<'_>, nodes: &[NodeId]) -> usize {
    let job = yours(oracle.world);
    job.placement.nodes().filter(|node| job.state == JobState::Running && nodes.contains(node)).count()
}

fn settled(visit: &mut Visit) -> Lead {
    while visit.app.simulation().playback.goal().is_some() || visit.scene().lead.unwrap().number.value == "…"
    {
        visit.wait(1);
    }
    visit.scene().lead.unwrap()
}

/// Plays the job to its end, and returns its minutes from submission, and those of its last attempt.
fn finish(visit: &mut Visit) -> (usize, usize) {
    let expected = count(&settled(visit).number.value);
    visit.go_to(60.0 * (expected + 11) as f64);
    let world = visit.app.simulation().world();
    assert_eq!(turnaround(world), Some(expected));
    (expected, (yours(world).ended_at.since(yours(world).started_at).as_secs_f64() / 60.0).round() as usize)
}

#[test]
fn each_placement_wins_at_some_size_by_the_predicted_margin() {
    let (mut visit, mut winners) = (Visit::open("v=1&scene=nvl72"), BTreeSet::new());
    visit.press(Intent::Pause);
    let SceneControl::Stepper(size) = visit.scene().controls.remove(1) else { panic!("no stepper") };
    // Up to ten nodes, the job fits in one rack at once.
    for (_, resize) in size.options.into_iter().filter(|(name, _)| [12, 13, 16, 18].contains(&count(name))) {
        visit.go_to(900.0);
        visit.press(resize);
        let advice = settled(&mut visit).prediction.unwrap();
        let (before, ran) = finish(&mut visit);
        visit.press(advice.intent);
        let (after, runs) = finish(&mut visit);
        assert_eq!(
            (after.abs_diff(before), after < before),
            (count(&advice.text), advice.text.contains("sooner"))
        );
        // The drawback is the part that changes in the opposite direction to the total.
        let (part, cost) = if runs.cmp(&ran) == before.cmp(&after) {
            ("run", runs.abs_diff(ran))
        } else {
            ("wait", (after - runs).abs_diff(before - ran))
        };
        assert!(advice.drawback.contains(part), "{}", advice.drawback);
        assert_eq!(cost, count(&advice.drawback));
        winners.insert(advice.text.contains("racks") == (after < before));
    }
    assert_eq!(winners.len(), 2);
}

#[test]
fn a_replay_from_the_past_expects_the_failure_that_is_still_to_come() {
    let mut visit = Visit::open("v=1&scene=nvl72&t=30min");
    visit.press(Intent::Pause);
    let SceneControl::Button(fail) = visit.scene().controls.remove(2) else { panic!("no button") };
    visit.press(fail.intent);
    visit.go_to(900.0);
    let Lead { number, prediction, .. } = settled(&mut visit);
    let advice = prediction.unwrap();
    visit.press(advice.intent);
    assert_eq!(count(&settled(&mut visit).number.value).abs_diff(count(&number.value)), count(&advice.text));
}

#[test]
fn the_time_to_finish_follows_a_failure_an_undo_and_another_scheduler() {
    let mut visit = Visit::open("v=1&scene=nvl72&job_racks=2&t=30min");
    visit.press(Intent::Pause);
    let healthy = count(&settled(&mut visit).number.value);
    let SceneControl::Button(fail) = visit.scene().controls.remove(2) else { panic!("no button") };
    visit.press(fail.intent);
    visit.go_to(visit.secs() + 120.0);
    let advice = settled(&mut visit).prediction.unwrap();
    let (delayed, _) = finish(&mut visit);
    assert!(delayed > healthy + 20);
    visit.press(Intent::Undo);
    assert_eq!(count(&settled(&mut visit).number.value), healthy);

    visit.press(advice.intent);
    let waiting = count(&settled(&mut visit).number.value);
    visit.press(Intent::SetPolicy("kubernetes".into()));
    assert_ne!(finish(&mut visit).0, waiting);
}
