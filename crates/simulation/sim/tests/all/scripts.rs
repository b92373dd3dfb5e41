//! A script that is set during a run goes through the log like any policy.

use switchyard_model::{JobId, NodeId, Outcome, Reliability, SimDuration, SimTime};
use switchyard_scheduler::Script;
use switchyard_sim::{Command, JobState, Scenario, World};

use crate::harness::{assert_sound, job, pass, world};

const SHORTEST: &str = "fn priority(job) { -job.limit_minutes }";

/// Job 1 fills the cluster until second 610. Then only one of the other two fits.
fn busy() -> World {
    let mut world =
        world(1, 5, 4, vec![job(1, 10, 600, 600, 4), job(2, 20, 900, 900, 4), job(3, 30, 300, 300, 4)]);
    pass(&mut world, 100);
    world
}

fn is_running(world: &World, job: u64) -> bool {
    world.cluster_state().job(JobId(job)).unwrap().state == JobState::Running
}

#[test]
fn a_script_keeps_the_backfill_switch_and_outlives_the_leader() {
    for backfill in [false, true] {
        let mut world = busy();
        world.apply(Command::SetBackfill(backfill)).unwrap();
        world.apply(Command::SetScript(SHORTEST.into())).unwrap();
        assert!(world.policy().script().is_none(), "it isn't committed yet");
        pass(&mut world, 1);
        assert_eq!(
            (world.policy().script().unwrap().text(), world.policy().has_backfill()),
            (SHORTEST, backfill)
        );
        world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
        world.apply(Command::SetBackfill(!backfill)).unwrap();
        pass(&mut world, 600);
        assert!(is_running(&world, 3) && world.script_error().is_none());
        assert_eq!(world.policy().has_backfill(), !backfill);
        assert_sound(&world);
    }
}

#[test]
fn the_run_survives_a_script_that_fails() {
    let mut world = busy();
    assert!(world.apply(Command::SetScript("fn priority(job) {".into())).is_err());
    world.apply(Command::SetScript("fn schedule(cluster) {\n    loop {}\n}".into())).unwrap();
    pass(&mut world, 600);
    assert_eq!(world.script_error().unwrap().line, Some(2));
    assert!(is_running(&world, 2), "jobs start in arrival order");
    world.apply(Command::SetScript(SHORTEST.into())).unwrap();
    pass(&mut world, 1);
    assert_eq!(world.script_error(), None);
    assert_sound(&world);
}

/// Job 1 is suspended at second 100, when it has 510 seconds left. It resumes after job 3, and before job 2.
#[test]
fn a_suspended_job_keeps_its_work_under_a_new_leader() {
    let mut world = busy();
    world.apply(Command::SetScript(Script::PREEMPTIVE_EXAMPLES[1].text.into())).unwrap();
    pass(&mut world, 10);
    assert!(is_running(&world, 3) && world.cluster_state().preemption(JobId(1), 1).unwrap().is_suspension());
    world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
    // This order depends on the new leader's knowing what job 1 has attained and saved.
    let knows = "fn priority(job) { [job.attained_minutes > 1.4 && job.remaining_minutes < 8.6, job.id] }";
    world.apply(Command::SetScript(knows.into())).unwrap();
    pass(&mut world, 900);
    let record = world.cluster_state().job(JobId(1)).unwrap();
    assert_eq!(record.state, JobState::Finished(Outcome::Completed));
    assert!((record.ended_at.as_secs_f64() - 910.0).abs() < 2.0, "{}", record.ended_at);
    assert_eq!((world.lost_by(JobId(1)).as_micros(), world.script_error()), (0, None));
    assert_sound(&world);
}

#[test]
fn preemptive_scripts_keep_the_invariants_while_nodes_and_leaders_fail() {
    for (seed, example) in (0..6).zip(Script::PREEMPTIVE_EXAMPLES.iter().cycle()) {
        let jobs = (1..=20).map(|id| job(id, 10 * id, 100 + 37 * (id * 7 % 20), 900, 1 + id as u32 % 3));
        let mut world = world(seed, 5, 4, jobs.collect());
        let text = example.text.replace("30.0", "1.0").replace("240.0", "8.0");
        let verb = if seed > 3 { "cluster.preempt" } else { "cluster.suspend" };
        world.apply(Command::SetScript(text.replace("cluster.suspend", verb).into())).unwrap();
        for round in 0..6 {
            pass(&mut world, 50 + seed);
            let (leader, node) = (world.leader().unwrap().0.id(), NodeId(round % 4));
            world.apply(Command::CrashReplica(leader)).unwrap();
            world.apply(Command::CrashNode(node)).unwrap();
            pass(&mut world, 70);
            world.apply(Command::RestartReplica(leader)).unwrap();
            world.apply(Command::RestartNode(node)).unwrap();
        }
        while !world.is_done() && world.now() < SimTime::from_secs(20_000) {
            pass(&mut world, 500);
        }
        assert!(world.is_done() && world.script_error().is_none(), "{}, seed {seed}", example.name);
        assert_sound(&world);
    }
}

/// Each job writes three checkpoints, although no turn of 10 min is as long as the interval.
#[test]
fn round_robin_pays_for_its_checkpoints() {
    let mut reliability = Reliability::default();
    (reliability.checkpoint, reliability.checkpoint_write) =
        (Some(SimDuration::from_secs(1_000)), SimDuration::from_secs(300));
    let scenario = Scenario { policy: "rr".into(), ..Scenario::yard(1) }.with_reliability(reliability);
    let fleet = switchyard_model::Fleet::clone(busy().fleet());
    let mut world =
        World::new(&scenario, fleet, vec![job(1, 10, 3_500, 3_500, 4), job(2, 20, 3_500, 3_500, 4)]).unwrap();
    pass(&mut world, 9_000);
    let end = world.cluster_state().job(JobId(2)).unwrap().ended_at.as_secs_f64();
    assert!((end - (10.0 + 2.0 * (3_500.0 + 900.0))).abs() < 10.0, "{end}");
    assert_sound(&world);
}
