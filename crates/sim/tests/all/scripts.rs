//! A script that is set during a run goes through the log like any policy.

use switchyard_model::JobId;
use switchyard_sim::{Command, JobState, World};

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
