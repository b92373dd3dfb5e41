//! Changing time limits and adding jobs during a run, and branches that omit one such action.

use crate::harness::{assert_sound, job, pass, scenario, world};
use rand::RngExt as _;
use switchyard_model::{JobId, Outcome, SimDuration, SimTime, stream};
use switchyard_scheduler::Family;
use switchyard_sim::{Command, History, Intervention, JobState, Order, Reply, Scenario, World};

const SUBMIT: &str = r#"{"submit": {"nodes": 1, "runs": "10 s", "limit": "1 min"}}"#;

fn command(json: &str) -> Command {
    serde_json::from_str(json).unwrap()
}

fn limit(job: u64, secs: u64) -> Command {
    Command::Order(Order::SetLimit { job: JobId(job), limit: SimDuration::from_secs(secs) })
}

/// From which second to which it ran, and how it ended.
fn ran(world: &World, job: u64) -> (u64, u64, Outcome) {
    assert_sound(world);
    let record = world.cluster_state().job(JobId(job)).unwrap();
    let JobState::Finished(outcome) = record.state else { unreachable!("job {job} has not ended") };
    (record.started_at.as_micros() / 1_000_000, record.ended_at.as_micros() / 1_000_000, outcome)
}

/// Job 1 runs on one of two nodes until 320 s, job 2 waits for both, and the limit of job 3 is too long to pass it.
fn blocked(plan: &[(u64, Command)]) -> World {
    let planned = |(secs, command): &(u64, Command)| Intervention {
        at: SimTime::from_secs(*secs),
        command: command.clone(),
    };
    let scenario = Scenario { interventions: plan.iter().map(planned).collect(), ..scenario(1, 3, 2) };
    let jobs =
        vec![job(1, 20, 300, 310, 1), job(2, 21, 50, 60, 2), job(3, 22, 100, 900, 1), job(4, 500, 5, 900, 1)];
    World::new(&scenario, crate::harness::fleet(2).build().unwrap(), jobs).unwrap()
}

#[test]
fn the_scheduler_plans_with_the_new_limit_of_a_pending_or_running_job() {
    for (change, expected) in [
        (limit(3, 400), (370, 470, Outcome::Completed)),
        (limit(3, 120), (30, 130, Outcome::Completed)),
        (limit(3, 40), (30, 70, Outcome::TimeLimit)),
        (limit(1, 1_000), (30, 130, Outcome::Completed)),
    ] {
        let mut world = blocked(&[(30, change)]);
        pass(&mut world, 600);
        assert_eq!((ran(&world, 3), ran(&world, 2).0), (expected, 320));
    }
}

#[test]
fn every_policy_keeps_the_invariants_while_limits_change_at_random() {
    for (seed, name) in
        (0..4 * Family::WholeJobs.names().len() as u64).zip(Family::WholeJobs.names().iter().cycle())
    {
        let mut chance = stream(seed, "limits");
        let mut draw = |most: u64| chance.random_range(1..=most);
        let jobs = (1..=12).map(|id| job(id, id, draw(120), draw(200), draw(4) as u32)).collect();
        let mut world = world(seed, 3, 4, jobs);
        world.apply(Command::SetPolicy((*name).into())).unwrap();
        for model in ["exact", "padded:3", "as-given"].repeat(5) {
            pass(&mut world, draw(20));
            // The job may have ended.
            drop(world.apply(limit(draw(12), draw(200))));
            pass(&mut world, draw(2) - 1);
            world.apply(Command::SetLimits(model.into())).unwrap();
        }
        pass(&mut world, 1_500);
        assert_sound(&world);
        assert!(world.is_done(), "{name}");
    }
}

#[test]
fn a_running_job_ends_by_its_new_limit() {
    for (secs, end, outcome) in
        [(5, 30, Outcome::TimeLimit), (80, 100, Outcome::TimeLimit), (200, 120, Outcome::Completed)]
    {
        let mut world = world(1, 3, 2, vec![job(1, 20, 100, 60, 2)]);
        pass(&mut world, 30);
        world.apply(limit(1, secs)).unwrap();
        pass(&mut world, 200);
        assert_eq!(ran(&world, 1), (20, end, outcome));
    }
}

#[test]
fn a_node_that_missed_the_new_limit_hears_it_from_the_next_leader() {
    let mut world = world(1, 3, 2, vec![job(1, 20, 100, 60, 2)]);
    pass(&mut world, 30);
    world.apply(command(r#"{"partition": ["n1"]}"#)).unwrap();
    world.apply(limit(1, 200)).unwrap();
    pass(&mut world, 1);
    world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 200);
    assert_eq!(ran(&world, 1), (20, 120, Outcome::Completed));
}

#[test]
fn a_limit_model_applies_to_pending_and_later_jobs_and_can_be_undone() {
    let limits_after = |models: &[&str]| {
        let plan: Vec<_> = models.iter().map(|model| (30, Command::SetLimits((*model).into()))).collect();
        let mut world = blocked(&plan);
        pass(&mut world, 600);
        world
            .cluster_state()
            .jobs()
            .values()
            .map(|record| record.spec.limit.as_micros() / 1_000_000)
            .collect::<Vec<_>>()
    };
    assert_eq!(limits_after(&["exact"]), [310, 60, 120, 60]);
    assert_eq!(limits_after(&["padded:9", "as-given"]), [310, 60, 900, 900]);
}

#[test]
fn a_job_that_is_submitted_at_0_has_the_limit_of_a_model_at_0() {
    let mut world = world(1, 3, 40, (1..=40).map(|id| job(id, 0, 100, 10, 1)).collect());
    world.apply(Command::SetLimits("exact".into())).unwrap();
    pass(&mut world, 200);
    assert!((1..=40).all(|job| ran(&world, job).2 == Outcome::Completed));
}

#[test]
fn an_added_job_runs_among_the_others_and_its_submitter_gets_an_answer() {
    let mut world = blocked(&[
        (30, command(SUBMIT)),
        (32, limit(5, 4)),
        (600, Command::MakeStorageReadOnly),
        (600, command(SUBMIT)),
    ]);
    let told = |world: &World, job| {
        world.login().reply_to(JobId(job)).map(|(reply, at)| (reply, at.as_micros() / 1_000_000))
    };
    pass(&mut world, 30);
    assert_eq!((world.job(JobId(5)).is_some(), told(&world, 5)), (true, None));
    pass(&mut world, 600);
    assert_eq!(
        [told(&world, 5), told(&world, 6)],
        [Some((Reply::Accepted, 30)), Some((Reply::NotSaved, 600))]
    );
    assert_eq!(
        [ran(&world, 5), ran(&world, 4)],
        [(30, 34, Outcome::TimeLimit), (500, 505, Outcome::Completed)]
    );
    assert!(world.is_done());
}

#[test]
fn invalid_commands_are_rejected_and_leave_no_trace() {
    let mut world = blocked(&[]);
    pass(&mut world, 330);
    let digest = world.digest();
    for (command, said) in [
        (limit(3, 0), "The time limit must be between"),
        (limit(3, u64::MAX), "The time limit must be between"),
        (limit(1, 60), "Job 1 has already ended."),
        (limit(9, 60), "Job 9 does not exist."),
        (Command::SetLimits("perfect".into()), "Unknown time limit model"),
        (command(&SUBMIT.replace("1,", "3,")), "A job must request 1 to 2 nodes on this cluster, not 3."),
    ] {
        assert!(world.apply(command).unwrap_err().to_string().starts_with(said), "{said}");
    }
    assert_eq!(world.digest(), digest);
}

#[test]
fn a_branch_without_one_intervention_is_the_run_that_never_had_it() {
    let acts = [
        (0, command(SUBMIT)),
        (40, limit(3, 120)),
        (40, command(SUBMIT)),
        (40, limit(2, 70)),
        (90, limit(1, 80)),
    ];
    let end = SimTime::from_secs(120);
    for (n, by_hand) in (0..10).map(|case| (case / 2, case & 1 > 0)) {
        let mut history =
            History::new("", blocked(if by_hand { &[] } else { &acts }), SimDuration::from_secs(20), 50);
        for (secs, command) in acts.iter().filter(|_| by_hand) {
            // Each action starts a branch, so `branch_before` has to search earlier branches.
            history.run_until(SimTime::from_secs(*secs), u64::MAX);
            history.branch("", SimTime::from_secs(*secs), command.clone()).unwrap();
        }
        history.run_until(end, u64::MAX);
        assert!(!history.branch_before("", acts.len()) && history.branch_before("", n));
        let before = history.world();
        assert_eq!((before.interventions().len(), before.now()), (n, SimTime::from_secs(acts[n].0)));
        history.run_until(end, u64::MAX);
        let mut expected = blocked(
            &[
                &acts[..n],
                if by_hand { &[] } else { &acts[acts.partition_point(|act| act.0 <= acts[n].0)..] },
            ]
            .concat(),
        );
        for at in [0, 39, 40, 50, 95, 120].map(SimTime::from_secs) {
            expected.run_until(at, u64::MAX);
            assert_eq!(history.at(at).digest(), expected.digest(), "without {n}, at {at}");
            let mut again = history.again(at);
            again.run_until(end, u64::MAX);
            assert_eq!(again.digest(), history.world().digest(), "without {n}, from {at}");
        }
    }
}
