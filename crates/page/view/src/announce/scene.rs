//! A short description of the scene for screen readers.

use switchyard_actions::words::{counted, counted_are, grouped, listed, unit};
use switchyard_sim::World;

use crate::situation::Situation;

/// A sentence or two each for the racks, the control plane and the queue.
pub fn describe_scene(world: &World, now: &Situation) -> [String; 3] {
    let mut racks = format!(
        "The cluster has {} and {}. Jobs are using {} of {}.",
        counted(world.fleet().racks().len() as u64, "rack"),
        counted(world.agents().len() as u64, "node"),
        grouped(now.load.working.into()),
        counted(world.units().into(), unit(world.fleet())),
    );
    let troubles = [
        (now.load.stuck.into(), unit(world.fleet()), "stuck"),
        (now.nodes.down.len() as u64, "node", "down"),
        (now.nodes.cut_off.len() as u64, "node", "cut off"),
    ];
    for (count, noun, state) in troubles.into_iter().filter(|(count, ..)| *count > 0) {
        racks += &format!(" {} {state}.", counted_are(count, noun));
    }
    let off: Vec<String> = now.control.down.iter().map(|id| id.letter().to_string()).collect();
    let mut control =
        format!("The control plane has {}. ", counted(world.replicas().len() as u64, "Raft replica"));
    control += &now.control.leader().map_or("There is no leader.".to_owned(), |leader| {
        format!("Replica {} is the leader.", leader.letter())
    });
    if !off.is_empty() {
        control += &format!(" Not running: {}.", listed(&off));
    }
    if !world.network().partitions().is_empty() {
        control += " The network is partitioned.";
    }
    let queue = match now.load.pending {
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
