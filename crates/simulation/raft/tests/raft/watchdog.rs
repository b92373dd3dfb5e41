//! Limits: what a leader does about a disk that stops, and how many bytes it sends.

use switchyard_raft::{Body, Config, Role};

use crate::harness::{Cluster, ELECTION_TICKS, all_rules};

/// A leader doesn't step down while its disk is slow but making progress.
#[test]
fn a_slow_disk_is_not_a_dead_one() {
    let mut cluster =
        Cluster::new(3, |id, replicas| Config { max_write_ticks: 5, ..all_rules(id, replicas) });
    cluster.elect(1);
    cluster.member(1).fast_disk = false;
    for _ in 0..3 * ELECTION_TICKS {
        cluster.propose(1, "x");
        cluster.run_ticks(1);
        if cluster.members[&1].disk.pending() > 3 {
            cluster.complete_write(1);
        }
    }
    assert_eq!((cluster.role(1), cluster.term(1)), (Role::Leader, 1));
    cluster.run_ticks(6);
    assert_eq!(cluster.role(1), Role::Follower);
}

/// Messages are cut by bytes as well as by entries, and a command that is greater than the limit travels alone.
#[test]
fn messages_are_limited_by_bytes() {
    let config = |id, replicas| Config {
        max_entries_per_message: 10,
        max_bytes_per_message: 10,
        max_inflight: 10,
        max_inflight_bytes: 30,
        ..all_rules(id, replicas)
    };
    let mut cluster = Cluster::new(2, config);
    cluster.elect(1);
    let node = cluster.member(1).node.as_mut().unwrap();
    for length in [4, 6, 1, 12, 3, 3, 3, 3, 3] {
        node.propose(vec![b'x'; length].into()).unwrap();
    }
    let sizes: Vec<Vec<usize>> = node
        .ready()
        .messages
        .iter()
        .filter_map(|message| match &message.body {
            Body::Append { entries, .. } => Some(entries.iter().map(|entry| entry.command().len()).collect()),
            _ => None,
        })
        .collect();
    assert_eq!(sizes, [vec![4, 6], vec![1], vec![12], vec![3, 3, 3]]);
}
