//! The card's sentences about the cluster: whether jobs start, and whether those that run go on.

use switchyard_model::{ReplicaId, SimTime};
use switchyard_sim::{Endpoint, Sabotage, World};

use crate::quorum::{Quorum, are_connected, electable};
use crate::words::{counted, moment};

/// What becomes of waiting and of running jobs as things stand.
pub(crate) fn status(world: &World) -> String {
    let quorum = Quorum::of(world);
    let leaders = match quorum {
        Quorum::Led(leader) => vec![leader],
        _ => electable(world),
    };
    let nodes = Nodes::of(world, &leaders);
    let mut sentences = vec![starts(world, quorum, &nodes)];
    sentences.extend(running_jobs(world, &nodes));
    if nodes.fenced > 0 {
        sentences.push(format!("Without a lease, {} may run nothing.", counted(nodes.fenced, "node")));
    }
    if nodes.fenced + nodes.expiring > 0 {
        sentences.push("A lease is a permit to run jobs.".to_owned());
    }
    if matches!(quorum, Quorum::Led(_)) && !reaches(world, Endpoint::Login, &leaders) {
        sentences.push("The login host is cut off: no new job arrives.".to_owned());
    } else if crate::faults::storage_looks_read_only(world) {
        sentences.push("The storage is read-only: no new job is accepted.".to_owned());
    }
    sentences.join(" ")
}

/// The nodes with power, by whether they can renew their leases.
#[derive(Default)]
struct Nodes {
    connected: u64,
    /// Connected nodes that take no new jobs.
    drained: u64,
    disconnected: u64,
    /// Disconnected nodes that still run jobs, and when the last of their leases ends.
    expiring: u64,
    last_lease: Option<SimTime>,
    /// Disconnected nodes whose lease has ended.
    fenced: u64,
}

impl Nodes {
    fn of(world: &World, leaders: &[ReplicaId]) -> Self {
        let mut nodes = Nodes::default();
        for (node, agent) in
            world.fleet().nodes().iter().zip(world.agents()).filter(|(_, agent)| agent.is_up())
        {
            let host = Endpoint::Node(node.id);
            if !world.is_paused(host) && reaches(world, host, leaders) {
                nodes.connected += 1;
                nodes.drained +=
                    u64::from(world.cluster_state().node(node.id).is_some_and(|record| record.drained));
                continue;
            }
            nodes.disconnected += 1;
            if agent.running().next().is_some() {
                nodes.expiring += 1;
                nodes.last_lease = nodes.last_lease.max(agent.lease_until());
            } else if agent.is_fenced() {
                nodes.fenced += 1;
            }
        }
        nodes
    }
}

fn reaches(world: &World, host: Endpoint, replicas: &[ReplicaId]) -> bool {
    replicas.iter().any(|replica| are_connected(world, host, Endpoint::Replica(*replica)))
}

fn starts(world: &World, quorum: Quorum, nodes: &Nodes) -> String {
    if let Some(obstacle) = quorum.obstacle() {
        return format!("Nobody can be elected and nothing starts: {obstacle}.");
    }
    let Some(leader) = world.leader().map(|(leader, _)| leader.id().letter()) else {
        return "Nothing starts until a leader is elected.".to_owned();
    };
    if quorum == Quorum::Electing {
        format!("{leader} can no longer commit anything. The others can elect a new leader.")
    } else if world.plan().is_none() {
        format!("{leader} is elected, and first applies what is in its log.")
    } else if nodes.connected == 0 {
        format!("{leader} leads but reaches no node: nothing starts.")
    } else if nodes.drained == nodes.connected {
        format!("{leader} leads, but every node it reaches is drained: nothing starts.")
    } else if nodes.disconnected > 0 {
        format!(
            "{leader} leads, and starts jobs only on the {} it reaches.",
            counted(nodes.connected, "node")
        )
    } else if crate::kubernetes::is_in_force(world) {
        format!("{leader} leads: its scheduler binds pods, and the nodes' kubelets run them.")
    } else {
        format!("{leader} leads and starts jobs.")
    }
}

fn running_jobs(world: &World, nodes: &Nodes) -> Option<String> {
    if nodes.expiring == 0 {
        let all_well = nodes.connected == world.agents().len() as u64
            && world.agents().iter().all(|agent| agent.gpus().is_empty() && !agent.is_fenced());
        return (all_well && world.busy_units() > 0).then(|| "Running jobs continue.".to_owned());
    }
    let expiring = counted(nodes.expiring, "node");
    let fences = !world.broken_rules().any(|rule| rule == Sabotage::AgentsFenceThemselves);
    Some(match nodes.last_lease.filter(|_| fences) {
        // By a clock that is slow.
        Some(end) if end < world.now() => format!("Jobs on {expiring} stop when the leases end."),
        Some(end) => format!("Jobs on {expiring} stop by {}, when the leases end.", moment(end, world.now())),
        None => format!("Jobs on {expiring} run on, even without a lease."),
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::NodeId;
    use switchyard_sim::{Command, DiskFault};

    use super::*;
    use crate::testing::{job, pass, world};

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

    /// `L` stands for the leader.
    #[track_caller]
    fn assert_begins(world: &World, expected: &str) {
        let leader = world.leader().map_or('?', |(leader, _)| leader.id().letter());
        let said = status(world);
        assert!(said.starts_with(&expected.replace('L', &leader.to_string())), "{said}");
    }

    #[test]
    fn majority_with_the_leader() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[3..], 1);
        let end = world.agents()[0].lease_until().unwrap();
        let leads = "L leads, and starts jobs only on the 3 nodes it reaches.";
        assert_begins(&world, &format!("{leads} Jobs on 1 node stop by {}", moment(end, end)));
        world.run_until(end, u64::MAX);
        assert_eq!(world.busy_units(), 24);
        assert_begins(&world, &format!("{leads} Without a lease, 1 node"));
    }

    #[test]
    fn majority_on_the_other_side() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[..2], 2);
        assert_begins(
            &world,
            "L can no longer commit anything. The others can elect a new leader. Jobs on 2 nodes stop",
        );
        pass(&mut world, 10);
        assert!(ids[2..].contains(&world.leader().unwrap().0.id()));
        assert_begins(&world, "L leads, and starts jobs only on the 2 nodes it reaches.");
    }

    #[test]
    fn majority_nowhere_and_then_healed() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[..2], 0);
        cut(&mut world, &ids[2..4], 0);
        let split = "Nobody can be elected and nothing starts: no side of the network has a majority of the replicas.";
        assert_begins(&world, &format!("{split} Jobs on 4 nodes stop"));
        pass(&mut world, 60);
        assert_begins(&world, &format!("{split} Without a lease, 4 nodes"));
        world.apply(Command::Heal).unwrap();
        assert_eq!(status(&world), "Nothing starts until a leader is elected.");
        pass(&mut world, 60);
        assert_begins(&world, "L leads and starts jobs. Running jobs continue.");
    }

    #[test]
    fn majority_without_nodes_or_users() {
        let (mut world, ids) = busy();
        cut(&mut world, &ids[..3], 0);
        assert_begins(&world, "L leads but reaches no node: nothing starts.");
        assert!(status(&world).ends_with("no new job arrives."));
    }

    #[test]
    fn dead_paused_and_hung_replicas_make_no_majority() {
        let (mut world, ids) = busy();
        world.apply(Command::CrashReplica(ids[0])).unwrap();
        world.apply(Command::Pause(Endpoint::Replica(ids[1]))).unwrap();
        assert_eq!(status(&world), "Nothing starts until a leader is elected. Running jobs continue.");
        world.apply(Command::BreakDisk { replica: ids[2], fault: DiskFault::Hung }).unwrap();
        assert_begins(
            &world,
            "Nobody can be elected and nothing starts: 2 of 5 replicas work, and a majority is 3.",
        );
        pass(&mut world, 60);
        assert!(world.leader().is_none());
    }

    #[test]
    fn nothing_starts_on_drained_nodes() {
        let mut world = world(1, vec![], 30);
        world.apply(Command::Order(switchyard_sim::Order::Drain(NodeId(0)))).unwrap();
        pass(&mut world, 5);
        assert_begins(&world, "L leads, but every node it reaches is drained");
    }

    #[test]
    fn nodes_that_do_not_fence_themselves_are_not_said_to_stop() {
        let (mut world, _) = busy();
        world.apply(Command::BreakRule(Sabotage::AgentsFenceThemselves)).unwrap();
        cut(&mut world, &[], 1);
        assert!(status(&world).contains("Jobs on 1 node run on, even without a lease. A lease is "));
    }
}
