//! The claims about the visitor's job, and its controls from the click to the link.

use switchyard_controls::intent::{Intent, JobIntent};
use switchyard_model::{Outcome, SimDuration};
use switchyard_scheduler::{Reason, Wording};
use switchyard_sim::{Command, JobRecord, JobState};
use switchyard_view::captions::Topic;

use super::Visit;
use super::claims::{Claim, job};
use super::oracle::Oracle;
use super::reading::{count, number, secs};

pub(super) const CLAIMS: &[Claim] = &[
    ("your job", |o, _| matches!(yours(o).state, JobState::Pending | JobState::Running)),
    ("with a shorter time limit, your job could skip ahead", |o, _| {
        let Intent::YourJob(advice @ JobIntent::SetLimit(_)) = &o.caption.offers[0].intent else {
            return false;
        };
        yours(o).spec.limit > gap(o) && advice.would_start(o.world).is_some()
    }),
    ("it asked for * for up to * min", |o, w| {
        let (nodes, gpus) = (yours(o).spec.shape.parts().0, yours(o).spec.shape.total().gpus);
        count(w[0]) as u32 == if w[0].contains("node") { nodes } else { gpus }
            && yours(o).spec.limit == SimDuration::from_secs(60 * count(w[1]) as u64)
    }),
    ("your job be waiting *", |o, _| yours(o).state == JobState::Pending),
    ("your job be only partly scheduled", |o, _| {
        matches!(reason(o), Some(Reason::PodsPending { bound: 1.., .. }))
    }),
    ("your job be not eligible to start yet", |o, _| matches!(reason(o), Some(Reason::BeginTime { .. }))),
    (
        "only until * needs them",
        |o, w| matches!(reason(o), Some(Reason::WouldDelayReservation { head, .. }) if *head == job(o, w[0]).spec.id),
    ),
    ("job *", |o, w| o.world.plan().unwrap().head_reservation().unwrap().job == job(o, w[0]).spec.id),
    ("your limit * * min", |o, w| yours(o).spec.limit == SimDuration::from_secs(60 * count(w[1]) as u64)),
    ("your job be running", |o, _| {
        yours(o).state == JobState::Running && o.missing(yours(o)).len() % yours(o).placement.0.len() == 0
    }),
    ("your job started ahead of *", |o, _| yours(o).state == JobState::Running && yours(o).backfilled),
    ("it ha* * of work", |o, w| secs(w[1]) as u64 * 1_000_000 == runtime(o).as_micros()),
    ("it will time out at *", |o, _| yours(o).spec.limit < runtime(o)),
    ("your job completed", |o, _| yours(o).state == JobState::Finished(Outcome::Completed)),
    ("it used * of its * limit", |o, w| {
        (secs(w[0]) - yours(o).ended_at.since(yours(o).started_at).as_secs_f64()).abs() <= 30.0
    }),
    ("your job timed out *", |o, _| yours(o).state == JobState::Finished(Outcome::TimeLimit)),
];

pub(super) const fn is_followed(oracle: &Oracle<'_>) -> bool {
    matches!(oracle.caption.topic, Topic::YourJob(_) | Topic::YourChoice)
}

fn yours<'a>(oracle: &Oracle<'a>) -> &'a JobRecord {
    oracle.world.cluster_state().job(oracle.world.your_job().unwrap()).unwrap()
}

fn runtime(oracle: &Oracle<'_>) -> SimDuration {
    switchyard_model::Oracle::new().runtime(&oracle.world.job(yours(oracle).spec.id).unwrap().truth)
}

fn reason<'a>(oracle: &Oracle<'a>) -> Option<&'a Reason> {
    oracle.world.plan()?.waiting.iter().find(|one| one.job == yours(oracle).spec.id).map(|one| &one.reason)
}

fn gap(oracle: &Oracle<'_>) -> SimDuration {
    oracle.world.plan().unwrap().head_reservation().unwrap().at.since(oracle.world.now())
}

pub(super) fn check_wait(oracle: &Oracle<'_>) -> Result<(), String> {
    let (Some(lead), job, now) = (&oracle.page.scene.lead, yours(oracle), oracle.world.now()) else {
        return matches!(yours(oracle).state, JobState::Finished(_))
            .then_some(())
            .ok_or("the wait is missing".to_owned());
    };
    let wording = Wording::new(oracle.world.names(), now);
    if !lead.explanation.is_empty()
        && reason(oracle).is_none_or(|reason| wording.sentence_with_subject(reason) != lead.explanation)
    {
        return Err(format!("that isn't the scheduler's reason: {}", lead.explanation));
    }
    if let Some((more, _)) = lead.number.detail.split_once(" more if")
        && (secs(more) - oracle.world.forecast()[&job.spec.id].since(now).as_secs_f64()).abs() > 30.0
    {
        return Err(format!("false: {}", lead.number.detail));
    }
    let end = if matches!(job.state, JobState::Finished(_)) { job.ended_at } else { now };
    let attempts = (1..=job.attempt).map(|number| oracle.attempt(job.spec.id, number).unwrap());
    let wait = attempts
        .fold(end.since(job.spec.submit), |rest, one| rest - one.until.unwrap_or(end).since(one.from));
    let real = wait.as_secs_f64() / secs(&format!("1 {}", lead.number.unit));
    if (number(&lead.number.value) - real).abs() <= 0.5 {
        Ok(())
    } else {
        Err(format!("{:?}, but the wait is {wait}", lead.number))
    }
}

#[test]
fn the_clock_waits_for_a_decision_until_escape() {
    let mut visit = Visit::open("v=1&scene=cluster&t=35min");
    visit.press(Intent::YourJob(JobIntent::Add));
    let added = visit.secs();
    visit.wait(20);
    assert!(visit.secs() < added + 3.0 && visit.scene().strip.is_some());
    visit.press(Intent::Escape);
    visit.wait(3);
    assert!(visit.scene().strip.is_none());
    visit.wait(60);
    assert_eq!(visit.app.simulation().playback.pace() as u32, 60);
    visit.press(visit.captions().shown().offers[0].intent.clone());
    assert!(visit.scene().strip.is_some(), "the caption leads back to the job");
}

#[test]
fn a_link_keeps_each_new_action_and_undo_takes_it_back() {
    let mut visit = Visit::open("v=1&scene=cluster");
    let actions = [
        Intent::KillNode,
        Intent::KillNode,
        Intent::RepairAll,
        Intent::Do(Command::SetArrivalRate(150)),
        Intent::YourJob(JobIntent::Add),
        Intent::YourJob(JobIntent::SetLimit(20)),
    ];
    for intent in actions {
        let offers = &visit.captions().shown().offers;
        assert_eq!(offers.iter().any(|offer| offer.intent == Intent::RepairAll), intent == Intent::RepairAll);
        visit.press(intent);
        visit.wait(3);
    }
    visit.press(Intent::Pause);
    let (digest, title) = (visit.app.simulation().world().digest(), visit.captions().shown().title.clone());
    assert_eq!(crate::navigation::link::switchyard_open_link(&crate::state::link::fragment()), None);
    visit.app.run_until(|state| state["opening"] == false);
    assert_eq!((visit.app.simulation().world().digest(), &visit.captions().shown().title), (digest, &title));
    (0..4).for_each(|_| visit.press(Intent::Undo));
    let world = visit.app.simulation().world();
    assert_eq!((world.your_job(), world.arrival_rate(), world.interventions().len()), (None, 100, 2));
}
