//! Reads: which replicas may serve them, at which index, and what happens to lost requests.

use switchyard_raft::{Body, Config, Message, Read, ReadError, ReadMode, Role};

use crate::harness::solo::accepted;
use crate::harness::{Cluster, ELECTION_TICKS, HEARTBEAT_TICKS, Solo, all_rules, on_disk, plain};

/// Leader and followers alike answer after one round, with everything applied that was committed.
#[test]
fn every_replica_can_read() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.propose(1, "x");
    cluster.deliver_all();
    for id in 1..=3 {
        assert!(cluster.read(id, ReadMode::Quorum));
        cluster.deliver_all();
        assert_eq!(cluster.checker.seen.reads, usize::try_from(id).unwrap());
    }
}

/// A follower that is behind waits until it has applied what the leader had committed.
#[test]
fn a_read_waits_for_the_state_machine() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    let is_append = |message: &Message| matches!(message.body, Body::Append { .. }) && message.to == 3;
    cluster.propose(1, "x");
    cluster.deliver_where(|message| !is_append(message));
    cluster.read(3, ReadMode::Quorum);
    cluster.deliver_where(|message| !is_append(message));
    assert_eq!((cluster.commit(1), cluster.commit(3), cluster.checker.seen.reads), (2, 1, 0));
    cluster.deliver_all();
    assert_eq!((cluster.commit(3), cluster.checker.seen.reads), (2, 1));
}

/// Reads that are asked together share a round; one that is asked later needs the next.
#[test]
fn each_read_has_a_round_that_began_after_it() {
    let mut solo = Solo::new(plain(1, 3), on_disk(0, None, 0, &[]));
    solo.win();
    let now = solo.now;
    solo.step(2, 1, accepted(1, now));
    let rounds = |messages: &[Message]| -> Vec<u64> {
        let round = |message: &Message| match message.body {
            Body::Confirm { round } if message.to == 2 => Some(round),
            _ => None,
        };
        messages.iter().filter_map(round).collect()
    };
    solo.node.read(7, ReadMode::Quorum).unwrap();
    solo.node.read(8, ReadMode::Quorum).unwrap();
    assert_eq!(rounds(&solo.take()), [1]);
    solo.node.read(9, ReadMode::Quorum).unwrap();
    assert_eq!(rounds(&solo.take()), [2]);
    let mut answered = |round| {
        let (to, term) = (1, 1);
        solo.node.step(Message { from: 3, to, term, body: Body::ConfirmReply { round } }).unwrap();
        solo.node.ready().reads
    };
    assert_eq!(answered(0), []);
    assert_eq!(answered(1), [Read { context: 7, index: 1 }, Read { context: 8, index: 1 }]);
    assert_eq!(answered(1), []);
    assert_eq!(answered(2), [Read { context: 9, index: 1 }]);
}

/// A lease read needs no messages. If the allowed clock drift is too large for a lease, it uses a quorum.
#[test]
fn a_lease_read_skips_the_quorum_round() {
    let answered_at_once = |max_drift| {
        let mut cluster = Cluster::new(3, |id, replicas| Config { max_drift, ..all_rules(id, replicas) });
        cluster.elect(1);
        cluster.run_ticks(HEARTBEAT_TICKS);
        cluster.read(1, ReadMode::Lease);
        let at_once = cluster.checker.seen.reads == 1;
        assert_eq!(cluster.node(1).holds_lease(), at_once);
        cluster.deliver_all();
        assert_eq!(cluster.checker.seen.reads, 1);
        at_once
    };
    assert!(answered_at_once(0));
    assert!(answered_at_once(100));
    assert!(!answered_at_once(10_000));
}

/// Lost rounds are repeated. A lost read request expires, and a late reply to it is ignored.
#[test]
fn lost_rounds_are_repeated_and_lost_requests_expire() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.read(1, ReadMode::Quorum);
    cluster.wire.clear();
    cluster.run_ticks(HEARTBEAT_TICKS);
    assert_eq!(cluster.checker.seen.reads, 1);

    cluster.read(3, ReadMode::Quorum);
    cluster.deliver_where(|message| message.to != 3);
    let late = cluster.take_where(|message| matches!(message.body, Body::ReadReply { .. }));
    assert_eq!(late.len(), 1);
    cluster.run_ticks(2 * ELECTION_TICKS + 1);
    late.into_iter().for_each(|message| cluster.deliver(message));
    assert_eq!((cluster.role(1), cluster.checker.seen.reads), (Role::Leader, 1));
}

/// A sole voter reads without messages, and a read fails when there is no leader.
#[test]
fn a_sole_voter_can_read_once_it_is_elected() {
    let mut alone = Cluster::new(1, all_rules);
    assert_eq!(alone.member(1).node.as_mut().unwrap().read(1, ReadMode::Quorum), Err(ReadError::NoLeader));
    alone.campaign(1);
    alone.read(1, ReadMode::Quorum);
    assert_eq!(alone.checker.seen.reads, 1);
}
