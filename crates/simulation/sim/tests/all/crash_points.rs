//! Cuts the power after every disk operation of a run, in every failure mode, and checks that acknowledged
//! data survives. With any disk rule broken, the same sweep must find a violation.
//!
//! A clone of the world loses power at each point, so one run covers them all. Operations within one event
//! count as one point: the last isn't acknowledged yet, and losing it is one of the failure modes.

use std::sync::Arc;

use crate::harness::{job, pass, world};
use switchyard_model::ReplicaId;
use switchyard_sim::{Command, DiskFault, DiskRule, Invariant, World};

/// What happens to every disk at a crash point.
#[derive(Clone, Copy, Debug)]
enum Way {
    /// The unsynced tail is lost.
    Plain,
    /// This fault begins the given number of seconds before the power loss.
    After(DiskFault, u64),
}

const WAYS: [Way; 5] = [
    Way::Plain,
    Way::After(DiskFault::Reorders, 0),
    Way::After(DiskFault::Tears, 0),
    Way::After(DiskFault::FsyncFails, 1),
    Way::After(DiskFault::Rots(u64::MAX), 0),
];

/// Jobs whose accounts have long names, so that records span sectors and the log is soon long enough for a new file.
fn start(replicas: u32, jobs: u64, rule: Option<DiskRule>) -> World {
    let one = |id| {
        let mut job = job(id, 5 + id, 1, 60, 1);
        Arc::make_mut(&mut job.spec).account = "account".repeat(100).into();
        job
    };
    let mut world = world(1, replicas, 2, (1..=jobs).map(one).collect());
    rule.into_iter().for_each(|rule| world.break_disk_rule(rule));
    world
}

fn operations(world: &World) -> u64 {
    world.replicas().iter().map(|replica| replica.disk().operations()).sum()
}

fn lose_power(world: &mut World, way: Way) {
    let all: Vec<_> = (0..world.replicas().len() as u32).map(ReplicaId).collect();
    if let Way::After(fault, secs) = way {
        // Bit rot destroys acknowledged data, so the group only survives it on a minority.
        let struck = if fault.destroys() { 1 } else { all.len() };
        for &replica in &all[..struck] {
            world.apply(Command::BreakDisk { replica, fault }).unwrap();
        }
        pass(world, secs);
    }
    for &replica in &all {
        drop(world.apply(Command::CrashReplica(replica)));
    }
    for &replica in &all {
        drop(world.apply(Command::MendDisk(replica)));
        world.apply(Command::RestartReplica(replica)).unwrap();
    }
}

/// Sweeps a run; returns how many points there were and what broke.
fn sweep(mut world: World) -> (u64, Vec<(u64, Way, Invariant)>) {
    let (mut points, mut broken) = (0, Vec::new());
    let mut seen = u64::MAX;
    while !world.is_done() {
        if operations(&world) != seen {
            seen = operations(&world);
            points += 1;
            for way in WAYS {
                let mut copy = world.clone();
                lose_power(&mut copy, way);
                let majority = copy.replicas().iter().filter(|replica| replica.is_up()).count() * 2
                    > copy.replicas().len();
                pass(&mut copy, 12);
                broken.extend(copy.violations().iter().map(|seen| (points, way, seen.invariant)));
                if copy.violations().is_empty() && majority {
                    let (leader, _) = copy.leader().unwrap();
                    assert!(leader.applied() >= world.highest_applied(), "{points} {way:?}");
                }
            }
        }
        world.step();
    }
    (points, broken)
}

#[test]
fn one_replica_keeps_what_it_acknowledged_wherever_power_is_lost() {
    let (points, broken) = sweep(start(1, 24, None));
    assert_eq!(broken.first().map(|first| format!("{first:?}")), None);
    assert!(points > 100, "{points}");
}

#[test]
fn a_cluster_keeps_what_it_acknowledged_wherever_power_is_lost() {
    let (points, broken) = sweep(start(3, 6, None));
    assert_eq!(broken.first().map(|first| format!("{first:?}")), None);
    assert!(points > 100, "{points}");
}

#[test]
fn every_broken_rule_is_detected() {
    for rule in DiskRule::ALL {
        let (_, broken) = sweep(start(1, 24, Some(rule)));
        assert!(broken.iter().any(|(.., one)| *one == Invariant::PromisesKept), "{rule:?}");
    }
}
