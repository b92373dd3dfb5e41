//! The claims of the quotas scene, and tests that use its controls.

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_queues::{Action, Cause};
use switchyard_sim::{Command, JobRecord, JobState, World};
use switchyard_view::captions::Topic;
use switchyard_view::scenes::SceneControl;

use super::Visit;
use super::claims::{Claim, job};
use super::oracle::Oracle;
use super::reading::{is_about, is_at, number};

pub(super) const CLAIMS: &[Claim] = &[
    ("a team that lends its gpus may have to wait to get them back", |o, _| {
        o.world.queues().reclaim != Some(true)
    }),
    ("with reclaim, a team can take its quota back", |o, _| {
        o.world.queues().reclaim.unwrap_or(*o.world.asked_setting().policy == *"kai")
    }),
    ("a team evicted a borrower to get its quota back", |o, _| {
        let mut decisions = o.world.queue_decisions().iter();
        decisions.any(|(_, decision)| matches!(decision.action, Action::Evict(_, Cause::Reclaim)))
    }),
    ("borrowed by *", |o, w| {
        let own = o.jobs(JobState::Running).filter(|job| *job.spec.account == *w[0]);
        let shares = own.flat_map(|job| job.placement.0.iter());
        let gpus =
            shares.flat_map(|share| share.gpus.slots().map(|slot| Thing::Slot(share.node, slot as u8)));
        let (gpus, mut notes) = (Vec::from_iter(gpus), o.caption.focus.notes.iter());
        let borrowed = &notes.find(|note| note.text.to_lowercase().ends_with(w[0])).unwrap().group;
        // A committed quota takes effect at the scheduler's next pass.
        let queues = o.world.queue_scheduler().unwrap().status();
        let quota = queues.iter().find(|queue| *queue.name == *w[0]).unwrap().quota.unwrap() as usize;
        borrowed.iter().all(|gpu| gpus.contains(gpu) && o.caption.focus.outlined.contains(gpu))
            && gpus.len() == quota + borrowed.len()
    }),
];

pub(super) fn is_lead_true(oracle: &Oracle<'_>) -> bool {
    let lead = oracle.page.scene.lead.as_ref().map(|lead| &lead.number);
    if let Some(shown) = lead.filter(|shown| shown.label == "Wait despite quota") {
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

/// The GPU-hours for which the attempts that Reclaim has stopped had run.
fn lost_hours(world: &World) -> f64 {
    let all = (0..world.attempts().len()).map(|index| world.attempts().get(index).unwrap());
    let evicted = all.filter(|one| world.eviction_cause(one.job, one.number) == Some(Cause::Reclaim));
    let lost = evicted.filter_map(|one| {
        Some(
            one.until?.since(one.from).as_secs_f64() * f64::from(world.job(one.job)?.spec.shape.total().gpus),
        )
    });
    lost.sum::<f64>() / 3_600.0
}

#[test]
fn reclaim_gives_the_lender_its_quota_and_shows_what_the_borrowers_lost() {
    let mut visit = Visit::open(&switchyard_controls::scenes::Scene::Quotas.link());
    visit.press(Intent::Pause);
    for minutes in [0.0, 2.0, 15.0, 20.0] {
        visit.go_to(visit.secs() + 60.0 * minutes);
        assert_eq!(visit.captions().shown().topic, Topic::Lent);
        let (before, start) = (unused(visit.app.simulation().world(), "language"), visit.secs());
        visit.press(Intent::Do(Command::SetReclaim(true)));
        (1..30).for_each(|step| visit.go_to(start + 0.003 * f64::from(step)));
        visit.go_to(start + 2.0);
        assert!(unused(visit.app.simulation().world(), "language") < before && !visit.has_ended());
        visit.go_to(start + 301.0);
        let (_, _, lost) = visit.scene().lead.unwrap().parts.remove(0);
        assert!(visit.has_ended() && is_about(&lost, lost_hours(visit.app.simulation().world())), "{lost}");
        visit.press(Intent::Undo);
        visit.wait(50);
    }
}

#[test]
fn restart_returns_to_the_question() {
    let mut visit = Visit::open("v=1&scene=quotas&t=230min&speed=10");
    visit.press(Intent::Pause);
    visit.press(Intent::SameStartAgain);
    while visit.app.simulation().playback.is_playing() {
        visit.wait(1);
    }
    assert_eq!((visit.secs() as u64, visit.captions().shown().topic), (228 * 60, Topic::Lent));
}

#[test]
fn the_stepper_moves_quota_between_two_teams_until_it_is_undone() {
    let mut visit = Visit::open(&switchyard_controls::scenes::Scene::Quotas.link());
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
