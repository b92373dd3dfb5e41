//! The state of the cluster in a sentence or two: whether jobs can start, and whether running jobs continue.

use switchyard_actions::quorum::{Quorum, reaches};
use switchyard_actions::words::{counted, moment, span};
use switchyard_sim::{Endpoint, Sabotage, World};

use crate::situation::{Nodes, Situation};

pub(crate) const KEEP_SERVING: &str = "Model replicas keep serving.";

/// Describes what will happen to pending and running jobs in the current situation.
pub(crate) fn status(world: &World, now: &Situation) -> String {
    let (quorum, nodes) = (now.control.quorum, &now.nodes);
    let mut sentences = vec![starts(world, quorum, nodes)];
    sentences.extend(running_jobs(world, nodes));
    if nodes.fenced > 0 {
        sentences.push(format!("{} lost contact, so no jobs can run there.", counted(nodes.fenced, "node")));
    }
    sentences.extend(nodes.has_model_replicas.then(|| KEEP_SERVING.to_owned()));
    if matches!(quorum, Quorum::Led(_)) && !reaches(world, Endpoint::Login, &now.control.deciders) {
        sentences.push("The login host is cut off, so no jobs can be submitted.".to_owned());
    } else if switchyard_actions::fault_display::storage_looks_read_only(world) {
        sentences.push("The state directory is read-only, so new jobs are rejected.".to_owned());
    }
    sentences.join(" ")
}

/// What will happen to the running jobs while no leader can be elected.
pub(crate) fn running_jobs_now(world: &World, nodes: &Nodes) -> Option<String> {
    let lease = span(world.timing().lease());
    let jobs = match fences(world) {
        true if nodes.fenced + nodes.expiring > 0 => {
            Some(format!("Here, nodes stop their jobs after {lease} without a leader."))
        }
        _ => running_jobs(world, nodes),
    };
    match jobs {
        _ if !nodes.has_model_replicas => jobs,
        Some(jobs) => Some(format!("{jobs} {KEEP_SERVING}")),
        None => Some(KEEP_SERVING.to_owned()),
    }
}

fn starts(world: &World, quorum: Quorum, nodes: &Nodes) -> String {
    if let Some(obstacle) = quorum.obstacle() {
        return format!("No leader can be elected, so no jobs can start: {obstacle}.");
    }
    let Some(leader) = world.leader().map(|(leader, _)| leader.id().letter()) else {
        return "No jobs can start until a leader is elected.".to_owned();
    };
    if quorum == Quorum::Electing {
        format!("{leader} can no longer decide anything. The others can elect a new leader.")
    } else if world.plan().is_none() {
        format!("{leader} was just elected and is applying its log.")
    } else if nodes.connected == 0 {
        format!("Leader {leader} can't reach any nodes, so no jobs can start.")
    } else if nodes.drained == nodes.connected {
        "Every reachable node is drained, so no jobs can start.".to_owned()
    } else if !nodes.cut_off.is_empty() {
        format!(
            "Leader {leader} can start jobs only on the {} it can reach.",
            counted(nodes.connected, "node")
        )
    } else if switchyard_actions::kubernetes::is_in_force(world) {
        format!("Leader {leader} is scheduling pods normally.")
    } else {
        format!("Leader {leader} is scheduling jobs normally.")
    }
}

fn running_jobs(world: &World, nodes: &Nodes) -> Option<String> {
    if nodes.expiring == 0 {
        return None;
    }
    let expiring = counted(nodes.expiring, "node");
    Some(match nodes.last_lease.filter(|_| fences(world)) {
        // The lease can outlast this time on a node with a slow clock.
        Some(end) if end < world.now() => format!("Jobs on {expiring} are about to stop."),
        Some(end) => format!("Jobs on {expiring} will stop by {}.", moment(end, world.now())),
        None => format!("Jobs on {expiring} keep running, even without a lease."),
    })
}

fn fences(world: &World) -> bool {
    !world.broken_rules().any(|rule| rule == Sabotage::AgentsFenceThemselves)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{NodeId, ReplicaId};
    use switchyard_sim::{Command, DiskFault};

    use super::*;
    use switchyard_actions::testing::{job, pass, scenario, world};

    fn status(world: &World) -> String {
        super::status(world, &Situation::of(world, crate::situation::Context::of(&scenario(), None)))
    }

    /// Four nodes with a long job each, and the replicas with the leader first.
    fn busy() -> (World, [ReplicaId; 5]) {
        let world = world(4, (1..=4).map(|id| job(id, "a", 1, 3_600, 1)).collect(), 30);
        let leader = world.leader().unwrap().0.id();
        (world, [0, 1, 2, 3, 4].map(|n| ReplicaId((leader.0 + n) % 5)))
    }

    fn cut(world: &mut World, replicas: &[ReplicaId], nodes: u32) {
        let nodes = (0..nodes).map(|node| Endpoint::Node(NodeId(node)));
        let side = replicas.iter().copied().map(Endpoint::Replica).chain(nodes).collect();
        world.apply(Command::Partition(side)).unwrap();
    }

    /// `#` stands for the leader.
    #[track_caller]
    fn assert_begins(world: &World, expected: &str) {
        let leader = world.leader().map_or('?', |(leader, _)| leader.id().letter());
        let said = status(world);
        assert!(said.starts_with(&expected.replace('#', &leader.to_string())), "{said}");
    }

    #[test]
    fn majority_with_the_leader() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[3..], 1);
        let end = world.agents()[0].lease_until().unwrap();
        let leads = "Leader # can start jobs only on the 3 nodes it can reach.";
        assert_begins(&world, &format!("{leads} Jobs on 1 node will stop by {}", moment(end, end)));
        world.run_until(end, u64::MAX);
        assert_eq!(world.busy_units(), 24);
        assert_begins(&world, &format!("{leads} 1 node lost contact"));
    }

    #[test]
    fn majority_on_the_other_side() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[..2], 2);
        assert_begins(
            &world,
            "# can no longer decide anything. The others can elect a new leader. Jobs on 2 nodes will stop",
        );
        pass(&mut world, 10);
        assert!(ids[2..].contains(&world.leader().unwrap().0.id()));
        assert_begins(&world, "Leader # can start jobs only on the 2 nodes it can reach.");
    }

    #[test]
    fn majority_nowhere_and_then_healed() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[..2], 0);
        cut(&mut world, &ids[2..4], 0);
        let split = "No leader can be elected, so no jobs can start: no side of the partition has a majority of the replicas.";
        assert_begins(&world, &format!("{split} Jobs on 4 nodes will stop"));
        pass(&mut world, 60);
        assert_begins(&world, &format!("{split} 4 nodes lost contact"));
        world.apply(Command::Heal).unwrap();
        insta::assert_snapshot!(status(&world), @"No jobs can start until a leader is elected.");
        pass(&mut world, 60);
        assert_begins(&world, "Leader # is scheduling jobs normally.");
    }

    #[test]
    fn majority_without_nodes_or_users() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[..3], 0);
        assert_begins(&world, "Leader # can't reach any nodes");
        assert!(status(&world).ends_with("no jobs can be submitted."));
    }

    #[test]
    fn dead_paused_and_hung_replicas_make_no_majority() {
        let (mut world, ids) = busy();
        world.apply(Command::CrashReplica(ids[0])).unwrap();
        world.apply(Command::Pause(Endpoint::Replica(ids[1]))).unwrap();
        insta::assert_snapshot!(status(&world), @"No jobs can start until a leader is elected.");
        world.apply(Command::BreakDisk { replica: ids[2], fault: DiskFault::Hung }).unwrap();
        assert_begins(
            &world,
            "No leader can be elected, so no jobs can start: 2 of 5 replicas are working, but a quorum needs 3.",
        );
        pass(&mut world, 60);
        assert!(world.leader().is_none());
    }

    #[test]
    fn nothing_starts_on_drained_nodes() {
        let mut world = world(1, vec![], 30);
        world.apply(Command::Order(switchyard_sim::Order::Drain(NodeId(0)))).unwrap();
        pass(&mut world, 5);
        assert_begins(&world, "Every reachable node is drained");
    }

    #[test]
    fn nodes_that_do_not_fence_themselves_are_not_said_to_stop() {
        let (mut world, _) = busy();
        world.apply(Command::BreakRule(Sabotage::AgentsFenceThemselves)).unwrap();
        cut(&mut world, &[], 1);
        assert!(status(&world).contains("Jobs on 1 node keep running, even without a lease."));
    }
}
