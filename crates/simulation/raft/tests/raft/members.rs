//! Membership changes in a running group.

use switchyard_raft::MemberChange::{Learner, Remove, Voter};
use switchyard_raft::{Body, ChangeError, Entry, Membership, Message, Payload, PeerId, Role, Snapshot, Term};

use crate::harness::solo::{append, grants, vote};
use crate::harness::{Cluster, Solo, all_rules, on_disk, plain};

fn voters(cluster: &Cluster, id: PeerId) -> &[PeerId] {
    &cluster.node(id).membership().voters
}

/// `initial` replicas of a group that 1 leads, and others that wait to join.
fn group(initial: PeerId, all: PeerId) -> Cluster {
    let mut cluster = Cluster::with_spares(initial, all, all_rules, 7);
    cluster.elect(1);
    cluster
}

fn configuration(term: Term, index: u64, voters: &[PeerId], outgoing: &[PeerId]) -> Entry {
    let membership =
        Membership { voters: voters.to_vec(), outgoing: outgoing.to_vec(), learners: Vec::new() };
    Entry { term, index, payload: Payload::Membership(membership.into()) }
}

#[test]
fn a_group_of_one_grows_to_three_and_moves_on() {
    let mut cluster = group(1, 4);
    cluster.propose(1, "x");
    cluster.change(1, &[Learner(2), Learner(3)]).unwrap();
    cluster.run_ticks(5);
    assert_eq!((cluster.commit(2), voters(&cluster, 2)), (3, &[1][..]));
    cluster.change(1, &[Voter(2), Voter(3)]).unwrap();
    cluster.run_ticks(5);
    assert_eq!(voters(&cluster, 3), [1, 2, 3]);
    assert!(!cluster.node(3).membership().is_joint());
    // All three voters are replaced but one.
    cluster.change(1, &[Voter(4), Remove(1), Remove(2)]).unwrap();
    cluster.run_ticks(60);
    let leader = cluster.leader().unwrap();
    assert!([3, 4].contains(&leader));
    assert_eq!(voters(&cluster, leader), [3, 4]);
    cluster.propose(leader, "y");
    cluster.deliver_all();
    assert_eq!(cluster.members[&3].applied, cluster.checker.chosen());
    assert_eq!(cluster.members[&4].applied, cluster.checker.chosen());
}

#[test]
fn invalid_changes_are_rejected() {
    let mut cluster = Cluster::new(3, plain);
    cluster.time_out(1);
    cluster.deliver_where(|message| !matches!(message.body, Body::Append { .. }));
    assert_eq!(cluster.role(1), Role::Leader);
    // Ongaro 2015: changes must wait until an entry of the leader's term is committed.
    assert_eq!(cluster.change(1, &[Voter(4)]), Err(ChangeError::TooEarly { term: 1 }));
    cluster.deliver_all();
    assert_eq!(cluster.change(2, &[Voter(4)]), Err(ChangeError::NotLeader { leader: Some(1) }));
    assert_eq!(cluster.change(1, &[Remove(4)]), Err(ChangeError::UnknownMember { id: 4 }));
    assert_eq!(cluster.change(1, &[Remove(1), Remove(2), Remove(3)]), Err(ChangeError::NoVoters));
    assert_eq!(cluster.change(1, &[Voter(3)]), Err(ChangeError::NothingToChange));
    assert_eq!(cluster.change(1, &[Remove(3)]), Ok(2));
    assert_eq!(cluster.change(1, &[Remove(2)]), Err(ChangeError::UnderWay { index: 2 }));
}

/// While the group changes, neither half decides alone.
#[test]
fn a_joint_group_needs_both_majorities() {
    for missing in [[4, 5], [2, 3]] {
        let mut cluster = group(3, 5);
        cluster.change(1, &[Learner(4), Learner(5)]).unwrap();
        cluster.run_ticks(3);
        cluster.partition(&missing, &[1, 2, 3, 4, 5]);
        let index = cluster.change(1, &[Voter(4), Voter(5), Remove(2), Remove(3)]).unwrap();
        cluster.run_ticks(3);
        assert_eq!(cluster.commit(1), index - 1, "committed without {missing:?}");
        cluster.heal();
        cluster.run_ticks(4);
        assert_eq!(cluster.commit(1), index + 1);
        assert_eq!(voters(&cluster, 5), [1, 4, 5]);
    }
}

/// etcd #10563: the leader of two is removed, and the other one goes on alone.
#[test]
fn the_leader_of_two_can_be_removed() {
    for config in [plain, all_rules] {
        let mut cluster = Cluster::new(2, config);
        cluster.elect(1);
        cluster.change(1, &[Remove(1)]).unwrap();
        cluster.deliver_all();
        assert_eq!(cluster.role(1), Role::Follower, "it stays until the change is committed, and no longer");
        assert_eq!(cluster.commit(2), 3, "the change is known to be committed");
        cluster.crash(1, 0);
        cluster.run_ticks_on(&[2], 40);
        assert_eq!(cluster.role(2), Role::Leader);
        cluster.propose(2, "alone");
        assert_eq!(cluster.commit(2), 5);
    }
}

/// A leader that removed itself crashes before anybody else heard of it: only it can still win, and must be allowed to (Raft
/// thesis, section 4.2.2).
#[test]
fn a_leader_being_removed_can_be_reelected() {
    let mut cluster = Cluster::new(2, plain);
    cluster.elect(1);
    cluster.change(1, &[Remove(1)]).unwrap();
    // 2 has the joint configuration; the next one stays on 1's disk.
    cluster.deliver_where(|message| is_joint(message) || message.from == 2);
    assert_eq!((cluster.log(1).len(), cluster.log(2).len()), (3, 2));
    cluster.wire.clear();
    cluster.crash(1, 0);
    cluster.restart(1);
    assert_eq!(voters(&cluster, 1), [2]);
    cluster.time_out(2);
    cluster.deliver_all();
    assert_ne!(cluster.role(2), Role::Leader, "it lacks an entry that its only other voter has");
    cluster.run_ticks(80);
    assert_eq!((cluster.role(2), voters(&cluster, 2)), (Role::Leader, &[2][..]));
    assert_eq!(cluster.role(1), Role::Follower);
}

fn is_joint(message: &Message) -> bool {
    match &message.body {
        Body::Append { entries, .. } => entries
            .iter()
            .any(|entry| matches!(&entry.payload, Payload::Membership(membership) if membership.is_joint())),
        _ => false,
    }
}

/// etcd `confchange_v1_remove_leader`, canonical/raft #235: a leader being removed doesn't count itself.
#[test]
fn a_removed_leader_does_not_count_itself() {
    let mut cluster = group(3, 3);
    cluster.change(1, &[Remove(1)]).unwrap();
    // The joint configuration commits, but the leader's later messages aren't delivered.
    cluster.deliver_where(|message| is_joint(message) || message.from != 1);
    assert_eq!(voters(&cluster, 1), [2, 3]);
    let commit = cluster.commit(1);
    cluster.partition(&[3], &[1, 2]);
    cluster.propose(1, "x");
    cluster.run_ticks_on(&[1, 2], 4);
    assert_eq!(cluster.commit(1), commit, "1 and 2 are no majority of 2 and 3");
    cluster.heal();
    cluster.run_ticks(4);
    assert_eq!(cluster.role(1), Role::Follower);
    assert!(cluster.commit(2) > commit);
}

/// raft-rs #57, etcd #10998: the candidate decides whose votes count.
#[test]
fn a_learner_votes_when_asked() {
    let mut restored = on_disk(1, None, 1, &[1]);
    restored.entries.push(Entry {
        term: 1,
        index: 2,
        payload: Payload::Membership(
            Membership { voters: vec![2, 3], outgoing: vec![], learners: vec![1] }.into(),
        ),
    });
    restored.hard_state.commit = 2;
    let mut solo = Solo::new(plain(1, 3), restored);
    assert!(solo.tick(100).is_empty(), "a learner doesn't stand for election");
    assert_eq!(solo.node.role(), Role::Follower);
    assert!(grants(&solo.step(9, 5, vote(1, 2))));
}

/// camunda #57389: an appended configuration counts at once, also after a restart, and ends when it is cut.
#[test]
fn the_newest_configuration_in_the_log_counts() {
    let mut restored = on_disk(2, None, 1, &[1, 1]);
    restored.entries.push(configuration(2, 3, &[1, 2, 4], &[1, 2, 3]));
    let mut solo = Solo::new(plain(1, 3), restored);
    assert_eq!(solo.node.membership().outgoing, [1, 2, 3]);
    solo.step(3, 3, append((1, 2), vec![configuration(3, 3, &[1, 2], &[1, 2, 3])], 0));
    assert_eq!(solo.node.membership().voters, [1, 2]);
    solo.step(2, 4, append((1, 2), vec![Entry { term: 4, index: 3, payload: Payload::Nothing }], 0));
    assert_eq!(solo.node.membership(), &Membership { voters: vec![1, 2, 3], ..Membership::default() });
}

/// openraft #1808: an installed snapshot's configuration replaces those in the log.
#[test]
fn an_installed_snapshot_sets_the_membership() {
    let mut restored = on_disk(2, None, 1, &[1]);
    restored.entries.push(configuration(2, 2, &[1, 2], &[1, 2, 3]));
    let mut solo = Solo::new(plain(1, 3), restored);
    let membership = Membership { voters: vec![1, 3, 4], ..Membership::default() };
    let snapshot = Snapshot { index: 5, term: 3, membership: membership.clone(), data: [].into() };
    solo.step(3, 3, Body::Snapshot { snapshot, round: 0 });
    assert_eq!(solo.node.membership(), &membership);
}

/// A replica that missed its removal keeps campaigning, but replicas in contact with the leader ignore it.
#[test]
fn a_removed_replica_is_not_disruptive() {
    let mut cluster = group(3, 3);
    cluster.isolate(3);
    cluster.change(1, &[Remove(3)]).unwrap();
    cluster.run_ticks(5);
    assert_eq!(voters(&cluster, 2), [1, 2]);
    let term = cluster.term(1);
    cluster.heal();
    cluster.run_ticks(200);
    assert_eq!((cluster.term(1), cluster.role(1)), (term, Role::Leader));
}

/// New voters have an election timeout to answer before their silence counts against the leader.
#[test]
fn a_leader_gives_new_voters_time() {
    let mut cluster = group(1, 3);
    cluster.run_ticks(50);
    cluster.change(1, &[Voter(2), Voter(3)]).unwrap();
    cluster.tick(1);
    assert_eq!(cluster.role(1), Role::Leader);
    cluster.run_ticks(5);
    assert_eq!((cluster.role(1), voters(&cluster, 1)), (Role::Leader, &[1, 2, 3][..]));
}

/// The leader stops replicating to a removed member, so that heartbeat is its only chance to hear the news.
#[test]
fn a_removed_member_gets_a_last_heartbeat() {
    let mut cluster = group(3, 3);
    let is_heartbeat = |message: &Message| matches!(message.body, Body::Heartbeat { .. });
    cluster.change(1, &[Remove(3)]).unwrap();
    cluster.deliver_where(|message| !is_heartbeat(message));
    assert_eq!(voters(&cluster, 1), [1, 2]);
    assert_eq!(cluster.take_where(|message| is_heartbeat(message) && message.to == 3).len(), 1);
}
