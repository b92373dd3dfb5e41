//! Leadership transfer.

use switchyard_raft::MemberChange::Remove;
use switchyard_raft::{ChangeError, ProposeError, Role, TransferError};

use crate::harness::{Cluster, ELECTION_TICKS, HEARTBEAT_TICKS, all_rules};

/// The target skips the election timeout, pre-vote and leader stickiness.
#[test]
fn the_target_takes_over_at_once() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.run_ticks(HEARTBEAT_TICKS);
    assert!(cluster.transfer(1, 3));
    cluster.deliver_all();
    assert_eq!((cluster.role(1), cluster.role(3), cluster.term(3)), (Role::Follower, Role::Leader, 2));
}

/// During a transfer, proposals are refused, so that the target can catch up.
#[test]
fn the_target_is_caught_up_first() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.isolate(3);
    for at in 0..20 {
        cluster.propose(1, &format!("command {at}"));
        cluster.deliver_all();
    }
    cluster.transfer(1, 3);
    let refused = cluster.member(1).node.as_mut().unwrap().propose(b"x".as_slice().into());
    assert_eq!(refused, Err(ProposeError::HandingOver { target: 3 }));
    cluster.heal();
    cluster.run_ticks(2 * HEARTBEAT_TICKS);
    assert_eq!((cluster.leader(), cluster.log(3).len()), (Some(3), 22));
}

/// A transfer to an unreachable target is aborted after an election timeout. The leader regains its lease
/// once the abort is committed.
#[test]
fn a_transfer_to_an_unreachable_target_is_aborted() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.run_ticks(HEARTBEAT_TICKS);
    cluster.isolate(3);
    cluster.transfer(1, 3);
    assert_eq!(cluster.node(1).quorum_contact(), None);
    assert!(cluster.propose(1, "x").is_none());
    cluster.run_ticks(ELECTION_TICKS - 1);
    assert!(cluster.propose(1, "x").is_none());
    cluster.run_ticks(1);
    assert!(cluster.propose(1, "x").is_some());
    cluster.deliver_all();
    assert!(cluster.node(1).quorum_contact().is_some());
    assert_eq!((cluster.role(1), cluster.term(1)), (Role::Leader, 1));
}

#[test]
fn only_a_leader_hands_over_and_only_to_another_voter() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    let mut transfer = |from, target| cluster.member(from).node.as_mut().unwrap().transfer(target);
    assert_eq!(transfer(2, 3), Err(TransferError::NotLeader { leader: Some(1) }));
    assert_eq!(transfer(1, 1), Err(TransferError::NotAnotherVoter { target: 1 }));
    assert_eq!(transfer(1, 9), Err(TransferError::NotAnotherVoter { target: 9 }));
}

#[test]
fn removing_a_target_that_lags_aborts_the_transfer() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.propose(1, "x");
    assert!(cluster.transfer(1, 3));
    cluster.change(1, &[Remove(3)]).unwrap();
    assert!(!cluster.transfer(1, 3));
    assert!(cluster.propose(1, "y").is_some());
    cluster.run_ticks(HEARTBEAT_TICKS);
    assert_eq!((cluster.leader(), cluster.term(1)), (Some(1), 1));
}

#[test]
fn no_change_begins_while_the_target_campaigns() {
    let mut cluster = Cluster::new(3, all_rules);
    cluster.elect(1);
    cluster.run_ticks(HEARTBEAT_TICKS);
    cluster.transfer(1, 3);
    assert_eq!(cluster.change(1, &[Remove(2)]), Err(ChangeError::NotLeader { leader: Some(3) }));
}

#[test]
fn a_joint_configuration_outlasts_a_failed_transfer_and_then_ends() {
    let mut cluster = Cluster::new(5, all_rules);
    cluster.elect(1);
    cluster.change(1, &[Remove(5)]).unwrap();
    cluster.deliver_where(|message| message.to == 2 || message.from == 2);
    cluster.isolate(2);
    cluster.transfer(1, 2);
    cluster.deliver_all();
    assert!(cluster.node(1).membership().is_joint());
    cluster.run_ticks(ELECTION_TICKS + HEARTBEAT_TICKS);
    assert_eq!((cluster.leader(), cluster.node(1).membership().is_joint()), (Some(1), false));
}
