//! The scene in a few sentences.

use switchyard_actions::words::{counted, counted_are, grouped, listed, unit};
use switchyard_sim::World;

/// A sentence or two each for the racks, the control plane and the queue.
pub fn describe_scene(world: &World) -> [String; 3] {
    let racks = format!(
        "The cluster has {} and {}. Jobs are using {} of {}.",
        counted(world.fleet().racks().len() as u64, "rack"),
        counted(world.agents().len() as u64, "node"),
        grouped(world.busy_units().into()),
        counted(world.units().into(), unit(world.fleet())),
    );
    let off = world.replicas().iter().filter(|replica| replica.raft().is_none());
    let off: Vec<String> = off.map(|replica| replica.id().letter().to_string()).collect();
    let mut control =
        format!("The control plane has {}. ", counted(world.replicas().len() as u64, "Raft replica"));
    control += &world.leader().map_or("There is no leader.".to_owned(), |(leader, _)| {
        format!("Replica {} is the leader.", leader.id().letter())
    });
    if !off.is_empty() {
        control += &format!(" Not running: {}.", listed(&off));
    }
    if !world.network().partitions().is_empty() {
        control += " The network is partitioned.";
    }
    let queue = match world.counts().pending {
        0 => "The queue is empty.".to_owned(),
        jobs => {
            format!(
                "{} pending. For the reasons, open Details and then Jobs.",
                counted_are(jobs.into(), "job")
            )
        }
    };
    [racks, control, queue]
}
