//! The claims of the quotas scene, and tests that use its controls.

use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_queues::{Action, Cause};
use switchyard_sim::{JobRecord, JobState, World};
use switchyard_view::captions::Topic;
use switchyard_view::scenes::SceneControl;

use super::Visit;
use super::claims::{Claim, captures, count, is_about, is_at, job, number};
use super::oracle::Oracle;

pub(super) const CLAIMS: &[Claim] = &[
    ("the * team be waiting for gpus that it lent", |o, w| {
        lender(o).is_some_and(|job| *job.spec.account == *w[0])
    }),
    ("the * team was below its quota and took gpus back", |o, w| {
        o.world.queue_decisions().iter().any(|(_, decision)| {
            *o.world.job(decision.job).unwrap().spec.account == *w[0]
                && matches!(decision.action, Action::Evict(_, Cause::Reclaim))
        })
    }),
    ("so far, * eviction* cost the borrowers * gpu-hours of work", |o, w| have_lost(o.world, w[0], w[2])),
    ("reclaim has cost * gpu-hours in *", |o, w| have_lost(o.world, w[1], w[0])),
    ("no running job has been evicted so far", |o, _| have_lost(o.world, "0", "0")),
    ("no job be waiting for lent quota right now", |o, _| lender(o).is_none()),
    ("every team be within its quota", |o, _| {
        o.world.queues().teams.iter().all(|team| unused(o.world, &team.name) >= 0.0)
    }),
    ("with reclaim, the owner *", |o, _| {
        o.world.queues().reclaim.unwrap_or(*o.world.asked_setting().policy == *"kai")
    }),
    ("without reclaim, the owner *", |o, _| o.world.queues().reclaim != Some(true)),
    ("* runs on * borrowed gpu*", |o, w| {
        let own = o.jobs(JobState::Running).filter(|job| *job.spec.account == *w[0]);
        let shares: Vec<_> = own.flat_map(|job| job.placement.0.iter()).collect();
        let outlined = o.caption.focus.outlined.iter().filter(|gpu| {
            shares
                .iter()
                .any(|share| share.gpus.slots().any(|slot| **gpu == Thing::Slot(share.node, slot as u8)))
        });
        // A committed quota takes effect at the scheduler's next pass.
        let queues = o.world.queue_scheduler().unwrap().status();
        let quota = queues.iter().find(|queue| *queue.name == *w[0]).unwrap().quota.unwrap() as usize;
        outlined.count() == count(w[1])
            && shares.iter().flat_map(|share| share.gpus.slots()).count() == quota + count(w[1])
    }),
];

pub(super) fn is_lead_true(oracle: &Oracle<'_>) -> bool {
    let lead = oracle.page.scene.lead.as_ref().map(|lead| &lead.number);
    if let Some(shown) = lead.filter(|shown| shown.label == "An admitted job's wait") {
        let job = job(oracle, &shown.detail);
        return job.state == JobState::Pending
            && is_at(&shown.detail, job.spec.submit)
            && lender(oracle).is_none();
    }
    lead.filter(|shown| shown.label == "The lender's wait").is_none_or(|shown| match lender(oracle) {
        Some(oldest) => {
            let at = oldest.spec.submit;
            (number(&shown.value) - oracle.world.now().since(at).as_secs_f64() / 60.0).abs() <= 0.5
                && job(oracle, &shown.detail).spec.submit == at
                && is_at(&shown.detail, at)
        }
        None => shown.value == "0",
    })
}

/// A team's unused quota, which is negative if it is borrowing.
fn unused(world: &World, team: &str) -> f64 {
    let queue =
        world.queue_scheduler().unwrap().status().into_iter().find(|queue| *queue.name == *team).unwrap();
    queue.quota.unwrap() - queue.used
}

/// The oldest job that its own team has the quota for, while the teams together don't.
fn lender<'a>(oracle: &Oracle<'a>) -> Option<&'a JobRecord> {
    let world = oracle.world;
    let shared: f64 = world.queues().teams.iter().map(|team| unused(world, &team.name)).sum();
    let mut waiting = Vec::new();
    for queue in world.queue_scheduler()?.status() {
        let queued = queue.jobs.iter().filter(|job| job.state == switchyard_queues::JobState::Pending);
        let blocked = queued.filter(|job| job.gpus > shared && queue.used + job.gpus <= queue.quota.unwrap());
        waiting.extend(blocked.filter_map(|job| world.cluster_state().job(job.id)));
    }
    waiting.into_iter().min_by_key(|job| job.spec.submit)
}

/// Whether Reclaim has stopped this many attempts, which had run for this many GPU-hours.
fn have_lost(world: &World, attempts: &str, hours: &str) -> bool {
    let all = (0..world.attempts().len()).map(|index| world.attempts().get(index).unwrap());
    let lost: Vec<f64> = all
        .filter(|one| world.eviction_cause(one.job, one.number) == Some(Cause::Reclaim))
        .filter_map(|one| {
            Some(
                one.until?.since(one.from).as_secs_f64()
                    * f64::from(world.job(one.job)?.spec.shape.total().gpus),
            )
        })
        .collect();
    lost.len() == count(attempts) && is_about(hours, lost.iter().sum::<f64>() / 3_600.0)
}

#[test]
fn reclaim_has_the_predicted_gain_and_cost() {
    let mut visit = Visit::open(&switchyard_actions::scenes::Scene::Quotas.link());
    visit.press(Intent::Pause);
    for minutes in [0.0, 2.0, 15.0, 20.0] {
        visit.go_to(visit.secs() + 60.0 * minutes);
        assert_eq!(visit.captions().shown().topic, Topic::Lent);
        let advice = visit.scene().lead.unwrap().prediction.unwrap();
        let before = unused(visit.app.simulation().world(), "language");
        let running = |world: &World| -> u32 {
            let jobs = world.cluster_state().jobs().values().filter(|job| job.state == JobState::Running);
            jobs.filter(|job| *job.spec.account == *"language").map(|job| job.placement.total().gpus).sum()
        };
        let ran = running(visit.app.simulation().world());
        visit.press(advice.intent);
        let start = visit.secs();
        (1..30).for_each(|step| visit.go_to(start + 0.003 * f64::from(step)));
        visit.go_to(start + 2.0);
        let world = visit.app.simulation().world();
        assert_eq!((before - unused(world, "language")) as usize, count(&advice.text));
        assert_eq!((running(world) - ran) as usize, count(advice.text.rsplit("but").next().unwrap()));
        assert!(visit.has_ended());
        let cost = captures("* would lose *", &advice.drawback).unwrap();
        assert!(have_lost(world, cost[0], cost[1]), "{cost:?}");
        visit.press(Intent::Undo);
        visit.wait(50);
    }
}

#[test]
fn restart_returns_to_the_question() {
    let mut visit = Visit::open("v=1&scene=quotas&t=230min&speed=10");
    visit.press(Intent::Pause);
    visit.press(Intent::SameStartAgain);
    while visit.app.simulation().playback.playing {
        visit.wait(1);
    }
    assert_eq!((visit.secs() as u64, visit.captions().shown().topic), (228 * 60, Topic::Lent));
}

#[test]
fn the_stepper_moves_quota_between_two_teams_until_it_is_undone() {
    let mut visit = Visit::open(&switchyard_actions::scenes::Scene::Quotas.link());
    visit.press(Intent::Pause);
    let SceneControl::Stepper(stepper) = visit.scene().controls.remove(1) else { panic!("no stepper") };
    for (intent, quotas) in
        [(stepper.pick(stepper.current - 1).unwrap(), [96, 80, 80]), (Intent::Undo, [96, 96, 64])]
    {
        visit.press(intent);
        // These steps stop between the commit and the next scheduling pass.
        (0..30).for_each(|_| visit.go_to(visit.secs() + 0.001));
        visit.go_to(visit.secs() + 2.0);
        assert!(visit.app.simulation().world().queues().teams.iter().map(|team| team.quota).eq(quotas));
    }
}
