//! How a replica handles each disk fault, and which events are reported.

use crate::harness::{assert_sound, job, pass, world};
use switchyard_model::{ReplicaId, SimDuration};
use switchyard_sim::{Command, DiskFault, Event, World};

/// Returns a busy world with five replicas, and one of its followers.
fn busy(seed: u64) -> (World, ReplicaId) {
    let mut world = world(seed, 5, 4, (1..=60).map(|id| job(id, 2 * id, 3, 60, 1)).collect());
    pass(&mut world, 30);
    let leader = world.leader().unwrap().0.id();
    (world, ReplicaId((leader.0 + 1) % 5))
}

fn strike(world: &mut World, replica: ReplicaId, faults: &[DiskFault]) {
    for &fault in faults {
        world.apply(Command::BreakDisk { replica, fault }).unwrap();
    }
}

/// Restarts a replica after a power loss, and returns whether it came up.
fn power_cycle(world: &mut World, replica: ReplicaId) -> bool {
    if world.replicas()[replica.index()].is_up() {
        world.apply(Command::CrashReplica(replica)).unwrap();
    }
    world.apply(Command::RestartReplica(replica)).unwrap();
    world.replicas()[replica.index()].is_up()
}

fn finish(world: &mut World) {
    pass(world, 300);
    assert!(world.is_done());
    assert_sound(world);
}

#[test]
fn a_flipped_bit_is_found_and_the_replica_stays_down() {
    let (mut world, replica) = busy(1);
    strike(&mut world, replica, &[DiskFault::Rots(12)]);
    pass(&mut world, 10);
    assert!(!power_cycle(&mut world, replica));
    let told = world.events().iter().rev().find_map(|record| match &record.event {
        Event::DiskDistrusted { damage, .. } => Some(damage.to_string()),
        _ => None,
    });
    let told = told.unwrap();
    assert!(
        told.starts_with("found its log corrupted after entry 11, but had acknowledged entries up to"),
        "{told}"
    );
    finish(&mut world);
}

#[test]
fn a_disk_that_lies_or_was_wiped_is_detected_at_the_next_start() {
    for fault in [DiskFault::Lies, DiskFault::Wiped] {
        let (mut world, replica) = busy(2);
        strike(&mut world, replica, &[fault]);
        pass(&mut world, 10);
        assert!(world.replicas()[replica.index()].is_up(), "nobody notices yet");
        assert!(!power_cycle(&mut world, replica), "{fault:?}");
        finish(&mut world);
    }
}

#[test]
fn a_full_read_only_or_failing_disk_stops_the_process_until_repaired() {
    for fault in [DiskFault::Full, DiskFault::ReadOnly, DiskFault::FsyncFails] {
        let (mut world, replica) = busy(3);
        strike(&mut world, replica, &[fault]);
        pass(&mut world, 10);
        assert!(!world.replicas()[replica.index()].is_up(), "{fault:?}");
        drop(world.apply(Command::MendDisk(replica)));
        assert!(power_cycle(&mut world, replica), "{fault:?}");
        finish(&mut world);
        assert_eq!(world.replicas()[replica.index()].applied(), world.highest_applied());
    }
}

#[test]
fn a_hung_disk_keeps_a_replica_silent_until_it_is_repaired() {
    let (mut world, replica) = busy(4);
    strike(&mut world, replica, &[DiskFault::Hung]);
    let durable = world.replicas()[replica.index()].disk().durable_index();
    pass(&mut world, 20);
    assert_eq!(world.replicas()[replica.index()].disk().durable_index(), durable);
    assert!(world.highest_applied() > durable + 5, "the others go on");
    world.apply(Command::MendDisk(replica)).unwrap();
    pass(&mut world, 5);
    assert!(world.replicas()[replica.index()].disk().durable_index() > durable + 5);
    finish(&mut world);
}

#[test]
fn torn_writes_are_truncated_after_a_power_loss() {
    let mut cut = 0;
    for seed in 0..20 {
        let (mut world, replica) = busy(seed);
        let fault = if seed % 2 == 0 { DiskFault::Tears } else { DiskFault::Reorders };
        strike(&mut world, replica, &[fault, DiskFault::Slow(SimDuration::from_secs(3))]);
        pass(&mut world, 3);
        assert!(power_cycle(&mut world, replica), "seed {seed}");
        cut +=
            world.events().iter().filter(|record| matches!(record.event, Event::TornTailCut { .. })).count();
        world.apply(Command::MendDisk(replica)).unwrap();
        finish(&mut world);
    }
    assert!(cut > 3, "{cut}");
}
