//! A new leader, a change of policy and a change of site each build a new scheduler. None of them may lose what the old
//! one had decided.

mod cases;
mod laws;

use switchyard_model::SimTime;
use switchyard_sim::{Change, Scenario, World};

use crate::harness::{assert_sound, pass};

fn world_of(scenario: &Scenario) -> World {
    World::from_scenario(scenario, None).unwrap().0
}

/// Runs the world until all of its jobs have ended, and checks the invariants.
fn finish(mut world: World) -> World {
    while !has_finished(&world) {
        assert!(
            world.now() < SimTime::from_secs(86_400),
            "{}, seed {}: {:?}",
            world.policy().name,
            world.seed(),
            world.plan()
        );
        pass(&mut world, 60);
    }
    assert_sound(&world);
    world
}

fn has_finished(world: &World) -> bool {
    let records = world.cluster_state().accounting().iter();
    records.filter(|record| matches!(record.change, Change::Ended(_))).count() == world.jobs().len()
}

/// The job and the second of every start, in order.
fn starts(world: &World) -> Vec<(u64, u64)> {
    let records = world.cluster_state().accounting().iter().filter(|record| record.change == Change::Started);
    records.map(|record| (record.job.0, record.at.as_micros() / 1_000_000)).collect()
}
