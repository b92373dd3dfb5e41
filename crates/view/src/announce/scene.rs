//! The scene in a few sentences.

use switchyard_sim::World;

use crate::words::{counted, grouped, listed, unit};

/// A sentence or two each for the racks, the control computers and the queue.
pub fn describe_scene(world: &World) -> [String; 3] {
    let racks = format!(
        "{} with {}: jobs run on {} of {}.",
        counted(world.fleet().racks().len() as u64, "rack"),
        counted(world.agents().len() as u64, "node"),
        grouped(world.busy_units().into()),
        counted(world.units().into(), unit(world.fleet())),
    );
    let off = world.replicas().iter().filter(|replica| replica.raft().is_none());
    let off: Vec<String> = off.map(|replica| replica.id().letter().to_string()).collect();
    let mut control =
        format!("In front of them {}. ", counted(world.replicas().len() as u64, "control computer"));
    control += &world
        .leader()
        .map_or("None leads.".to_owned(), |(leader, _)| format!("{} leads.", leader.id().letter()));
    if !off.is_empty() {
        control += &format!(" Switched off: {}.", listed(&off));
    }
    if !world.network().partitions().is_empty() {
        control += " The network is cut.";
    }
    let queue = match world.counts().pending {
        0 => "The queue is empty.".to_owned(),
        jobs => {
            format!("The queue holds {}; the Queue tab says why each waits.", counted(jobs.into(), "job"))
        }
    };
    [racks, control, queue]
}
