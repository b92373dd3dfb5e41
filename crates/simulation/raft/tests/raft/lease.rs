//! `quorum_contact` as a lease: how it is counted, and that nobody else can lead while it lasts.

use switchyard_raft::{Body, Message, Role};

use crate::harness::solo::{accepted, grants, pre_vote, vote};
use crate::harness::{Cluster, ELECTION_TICKS, HEARTBEAT_TICKS, Solo, all_rules, on_disk, plain};

fn leader_of_three() -> Solo {
    let mut solo = Solo::new(all_rules(1, 3), on_disk(0, None, 0, &[]));
    solo.time_out();
    let granted = Body::PreVoteReply { granted: true, campaign_term: 1 };
    solo.step(2, 0, granted);
    solo.step(2, 1, crate::harness::solo::vote_reply(1, true));
    assert_eq!(solo.node.role(), Role::Leader);
    solo
}

fn rounds(messages: &[Message]) -> Vec<u64> {
    messages
        .iter()
        .filter_map(|message| match message.body {
            Body::Heartbeat { round, .. } if message.to == 2 => Some(round),
            _ => None,
        })
        .collect()
}

/// The age counts from the sending of the newest answered round, and the running tick counts in full.
#[test]
fn lease_age_counts_from_the_send_time() {
    let mut solo = leader_of_three();
    assert_eq!(solo.node.quorum_contact(), None);
    let sent = rounds(&solo.tick(3 * HEARTBEAT_TICKS));
    assert_eq!(sent.len(), 3);
    let answer = |round| Body::HeartbeatReply { round };
    solo.step(2, 1, answer(sent[0]));
    assert_eq!(solo.node.quorum_contact(), Some(2 * HEARTBEAT_TICKS + 1));
    solo.step(2, 1, answer(sent[2]));
    assert_eq!(solo.node.quorum_contact(), Some(1));
    solo.step(2, 1, answer(sent[1]));
    solo.step(3, 1, answer(sent[0]));
    assert_eq!(solo.node.quorum_contact(), Some(1));
    solo.tick(1);
    assert_eq!(solo.node.quorum_contact(), Some(2));
}

/// Append replies count as quorum contact, like heartbeat replies.
#[test]
fn appends_count_as_contact() {
    let mut solo = leader_of_three();
    let round = u64::from(solo.node.status().election_elapsed);
    assert_eq!(round, 0);
    let appends = {
        solo.node.propose(b"x".as_slice().into()).unwrap();
        solo.tick(HEARTBEAT_TICKS)
    };
    let beat = rounds(&appends)[0];
    solo.step(3, 1, accepted(1, beat));
    assert_eq!(solo.node.quorum_contact(), Some(1));
}

/// A sole voter always has a lease once elected, and a follower never has one.
#[test]
fn a_sole_voter_has_a_lease_and_a_follower_does_not() {
    let mut alone = Solo::new(all_rules(1, 1), on_disk(0, None, 0, &[]));
    assert_eq!(alone.node.quorum_contact(), None);
    alone.time_out();
    assert_eq!(alone.node.quorum_contact(), Some(0));
    alone.tick(5 * ELECTION_TICKS);
    assert_eq!((alone.node.role(), alone.node.quorum_contact()), (Role::Leader, Some(0)));
}

/// The lease ends before the leader steps down, and the leader steps down without a quorum.
#[test]
fn the_lease_expires_before_the_leader_steps_down() {
    let mut solo = leader_of_three();
    let sent = rounds(&solo.tick(HEARTBEAT_TICKS));
    solo.step(2, 1, Body::HeartbeatReply { round: sent[0] });
    let mut ages = Vec::new();
    for _ in 0..3 * ELECTION_TICKS {
        ages.extend(solo.node.quorum_contact());
        solo.tick(1);
    }
    assert_ne!(solo.node.role(), Role::Leader);
    assert_eq!(ages, (1..=ELECTION_TICKS).collect::<Vec<_>>());
}

/// A restarted replica forgets its leader, so it refuses votes until any lease that relied on it has expired.
#[test]
fn a_restarted_replica_waits_before_it_votes() {
    let mut solo = Solo::new(all_rules(1, 3), on_disk(4, None, 0, &[]));
    for _ in 0..ELECTION_TICKS {
        assert!(!grants(&solo.step(2, 4, pre_vote(9, 9))));
        assert!(!grants(&solo.step(2, 5, vote(9, 9))));
        assert_eq!(solo.node.term(), 4);
        assert_eq!(solo.node.role(), Role::Follower);
        solo.node.tick();
    }
    solo.take();
    assert!(grants(&solo.step(2, 5, vote(9, 9))) || solo.node.role() != Role::Follower);
}

/// A replica at term 0 has never replied to a leader, so it doesn't have to wait.
#[test]
fn a_new_replica_votes_at_once() {
    let mut solo = Solo::new(all_rules(1, 3), on_disk(0, None, 0, &[]));
    assert!(grants(&solo.step(2, 1, vote(0, 0))));
}

/// Why a restarted replica waits: leader 1 is partitioned right after a round, and its only supporter restarts and would elect 3.
#[test]
fn a_restart_does_not_cut_a_lease_short() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.cut.insert((1, 3));
    cluster.cut.insert((3, 1));
    for _ in 0..3 * ELECTION_TICKS {
        cluster.run_ticks(1);
        cluster.checker.observe_leases(cluster.members.values().filter_map(|m| m.node.as_ref()));
    }
    assert_eq!(cluster.leader(), Some(1));
    cluster.isolate(1);
    cluster.crash(2, 0);
    cluster.restart(2);
    let mut lease_ended = false;
    for _ in 0..6 * ELECTION_TICKS {
        cluster.run_ticks(1);
        cluster.checker.observe_leases(cluster.members.values().filter_map(|m| m.node.as_ref()));
        let holds =
            |node: &crate::harness::Node| node.quorum_contact().is_some_and(|age| age < ELECTION_TICKS);
        lease_ended |= !holds(cluster.node(1));
        assert!(lease_ended || cluster.leader() == Some(1));
    }
    assert!([Some(2), Some(3)].contains(&cluster.leader()));
}

/// A rejection from an earlier term may arrive when the same replica leads again, possibly with a lower tick
/// count after a restart. It doesn't show that the sender still follows.
#[test]
fn a_rejection_from_an_earlier_term_is_not_contact() {
    let mut voter = Solo::new(all_rules(2, 3), on_disk(2, Some(1), 0, &[]));
    let old_beat = Body::Heartbeat { commit: 0, round: 15 };
    let old_append = Body::Append { prev_index: 0, prev_term: 0, entries: vec![], commit: 0, round: 15 };
    let mut refusals = voter.step(1, 1, old_beat);
    refusals.extend(voter.step(1, 1, old_append));
    assert_eq!(refusals.len(), 2);

    let mut leader = Solo::new(plain(1, 3), on_disk(1, None, 0, &[]));
    leader.win();
    leader.tick(20);
    assert_eq!((leader.node.role(), leader.node.term()), (Role::Leader, 2));
    for refusal in refusals {
        leader.node.step(refusal).unwrap();
    }
    assert_eq!(leader.node.quorum_contact(), None);
}

/// A follower that just heard from its leader doesn't even vote for itself when forced to campaign.
#[test]
fn forcing_a_sticky_follower_to_campaign_does_not_end_the_lease() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.isolate(3);
    cluster.elect(1);
    cluster.run_ticks_on(&[1, 2], HEARTBEAT_TICKS);
    cluster.deliver_all();
    cluster.heal();
    // Replica 3 has never heard of a leader, and would agree.
    cluster.campaign(2);
    cluster.deliver_all();
    assert_eq!((cluster.leader(), cluster.term(1)), (Some(1), 1));
}
