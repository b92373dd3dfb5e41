//! Runs each schedule twice: it must fail with the rule broken and pass with the rule in force.

use std::panic::{AssertUnwindSafe, catch_unwind};

use switchyard_raft::MemberChange::{Learner, Remove, Voter};
use switchyard_raft::{Body, Config, Message, PeerId, ReadMode, Role, Rule};

use crate::harness::solo::{accepted, rejected};
use crate::harness::{
    Cluster, ELECTION_TICKS, HEARTBEAT_TICKS, Solo, all_rules, breaking, entries, is_vote, on_disk, plain,
};

/// The leader of term 1 doesn't know yet that 2 has taken over and committed something.
fn cut_off_leader(config: &dyn Fn(PeerId, PeerId) -> Config) -> Cluster {
    let mut cluster = Cluster::new(3, config);
    cluster.elect(1);
    cluster.run_ticks(HEARTBEAT_TICKS);
    cluster.read(1, ReadMode::Quorum);
    cluster.deliver_all();
    cluster.isolate(1);
    cluster.elect(2);
    cluster.propose(2, "x");
    cluster.deliver_all();
    assert_eq!((cluster.role(1), cluster.commit(2)), (Role::Leader, 3));
    cluster
}

type Configure = fn(PeerId, PeerId) -> Config;

/// Runs the schedule with the rule, which must pass, and without it, which must fail with `harm`.
fn is_needed(rule: Rule, configure: Configure, harm: &str, play: impl Fn(&dyn Fn(PeerId, PeerId) -> Config)) {
    play(&configure);
    let without = |id, replicas| breaking(rule, configure(id, replicas));
    let outcome = catch_unwind(AssertUnwindSafe(|| play(&without)));
    let complaint = outcome.expect_err("nothing happens without the rule");
    let complaint = complaint.downcast::<String>().unwrap();
    assert!(complaint.contains(harm), "{complaint}");
}

#[test]
fn durable_votes() {
    is_needed(Rule::DurableVotes, plain, "term not durable", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.member(2).fast_disk = false;
        cluster.campaign(3);
        cluster.deliver_all();
    });
}

#[test]
fn one_vote_per_term() {
    is_needed(Rule::OneVotePerTerm, plain, "1 voted twice in term 3", |config| {
        let disks = [&[][..], &[1, 2], &[], &[], &[]].map(|log| on_disk(2, None, 0, log));
        let mut cluster = Cluster::restored(disks.into(), config, 3);
        for id in [1, 2, 4] {
            cluster.campaign(id);
        }
        let late = cluster.take_where(|message| message.from == 4 && message.to == 1);
        cluster.take_where(|message| message.from == 1 || message.from == 4);
        cluster.deliver_where(|message| is_vote(message) && [3, 5].contains(&message.to));
        cluster.deliver_where(|message| message.to == 2);
        cluster.deliver_where(|message| message.from == 2 && message.to == 1);
        late.into_iter().for_each(|message| cluster.deliver(message));
    });
}

#[test]
fn up_to_date_votes() {
    is_needed(Rule::UpToDateVotes, plain, "lacks a chosen entry", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.isolate(3);
        cluster.elect(1);
        cluster.propose(1, "x");
        cluster.deliver_all();
        cluster.crash(1, 0);
        cluster.heal();
        cluster.campaign(3);
        cluster.campaign(3);
        cluster.deliver_all();
    });
}

#[test]
fn election_majority() {
    is_needed(Rule::ElectionMajority, all_rules, "leads 1 without a quorum", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.isolate(1);
        cluster.campaign(1);
        cluster.campaign(2);
    });
}

#[test]
fn current_votes() {
    is_needed(Rule::CurrentVotes, plain, "two leaders in term 2", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.campaign(3);
        cluster.deliver_where(|message| is_vote(message) && message.to == 2);
        let late = cluster.take_where(|message| message.from == 2);
        cluster.campaign(3);
        cluster.wire.clear();
        cluster.campaign(1);
        cluster.campaign(1);
        cluster.deliver_where(|message| message.to == 2 && message.term == 2 || message.to == 1);
        assert_eq!(cluster.role(1), Role::Leader);
        late.into_iter().for_each(|message| cluster.deliver(message));
    });
}

#[test]
fn commit_majority() {
    is_needed(Rule::CommitMajority, all_rules, "without a quorum of disks", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.isolate(1);
        cluster.propose(1, "x");
    });
}

/// Raft paper, figure 8, as far as step (d).
#[test]
fn own_term_commits() {
    is_needed(Rule::OwnTermCommits, plain, "committed an old term's entry by counting", |config| {
        let one_by_one = |id, replicas| Config { max_entries_per_message: 1, ..config(id, replicas) };
        let disks = [&[1, 2][..], &[1], &[1]].map(|log| on_disk(3, None, 0, log));
        let mut cluster = Cluster::restored(disks.into(), one_by_one, 7);
        cluster.campaign(1);
        cluster.deliver_all();
        assert_eq!((cluster.term(1), cluster.commit(1)), (4, 3));
    });
}

/// Replica 3 has a divergent log tail, and receives an append for an index before it.
fn append_before_divergent_tail(config: &dyn Fn(PeerId, PeerId) -> Config) {
    let disks = [&[1, 1, 3, 3][..], &[1, 1, 3, 3], &[1, 1, 2, 2]].map(|log| on_disk(3, None, 0, log));
    let mut cluster = Cluster::restored(disks.into(), config, 7);
    cluster.isolate(3);
    cluster.elect(1);
    cluster.heal();
    let body = Body::Append { prev_index: 1, prev_term: 1, entries: entries(2, &[1]), commit: 5, round: 0 };
    cluster.deliver(Message { from: 1, to: 3, term: 4, body });
}

#[test]
fn verified_commits() {
    is_needed(Rule::VerifiedCommits, plain, "3 committed another entry", append_before_divergent_tail);
}

#[test]
fn exact_acks() {
    let harm = "acknowledged what the leader doesn't have";
    is_needed(Rule::ExactAcks, plain, harm, append_before_divergent_tail);
}

#[test]
fn durable_acks() {
    is_needed(Rule::DurableAcks, all_rules, "acknowledged before durable", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.member(2).fast_disk = false;
        cluster.propose(1, "x");
        cluster.deliver_all();
    });
}

#[test]
fn cut_only_conflicts() {
    is_needed(Rule::CutOnlyConflicts, plain, "lacks a chosen entry", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.isolate(3);
        cluster.propose(1, "x");
        let late = cluster.wire.clone();
        cluster.propose(1, "y");
        cluster.deliver_where(|message| message.to == 2);
        cluster.deliver_where(|message| message.to == 1);
        assert_eq!(cluster.commit(1), 3);
        late.into_iter().for_each(|message| cluster.deliver(message));
        cluster.wire.clear();
        cluster.crash(1, 0);
        cluster.heal();
        cluster.campaign(2);
        cluster.deliver_all();
    });
}

#[test]
fn ignore_old_rejections() {
    is_needed(Rule::IgnoreOldRejections, plain, "the leader forgot", |config| {
        let mut solo = Solo::new(config(1, 3), on_disk(1, None, 0, &[1, 1, 1]));
        solo.win();
        let now = solo.now;
        solo.step(2, 2, accepted(4, now));
        solo.step(2, 2, rejected(3, (0, 0), now));
        let matched = solo.node.status().peers[0].match_index;
        assert!(matched == 4, "the leader forgot what 2 holds: {matched}");
    });
}

/// Replica 3 comes back after a while without a leader.
#[test]
fn pre_vote() {
    is_needed(Rule::PreVote, all_rules, "a healthy leader was deposed", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.isolate(3);
        cluster.run_ticks(4 * ELECTION_TICKS);
        cluster.heal();
        cluster.run_ticks(HEARTBEAT_TICKS);
        let leader = cluster.leader();
        assert!(leader == Some(1), "a healthy leader was deposed: {leader:?}");
    });
}

/// Replicas 1 and 3 don't hear each other, replica 2 hears both.
#[test]
fn leader_stickiness() {
    is_needed(Rule::LeaderStickiness, all_rules, "a healthy leader was replaced", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.partition(&[1], &[3]);
        cluster.run_ticks(4 * ELECTION_TICKS);
        let term = cluster.term(2);
        assert!(term == 1, "a healthy leader was replaced: term {term}");
    });
}

#[test]
fn check_quorum() {
    is_needed(Rule::CheckQuorum, all_rules, "leads although nobody hears it", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.isolate(1);
        cluster.run_ticks(2 * ELECTION_TICKS);
        let role = cluster.role(1);
        assert!(role != Role::Leader, "{role:?} leads although nobody hears it");
    });
}

/// The heartbeat replies arrive so late that the followers' stickiness has almost expired.
#[test]
fn lease_from_sending() {
    is_needed(Rule::LeaseFromSending, all_rules, "two leases", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.run_ticks(HEARTBEAT_TICKS);
        cluster.deliver_where(|message| message.from == 1);
        let beat = |cluster: &mut Cluster| cluster.ids().into_iter().for_each(|id| cluster.tick(id));
        (0..HEARTBEAT_TICKS).for_each(|_| beat(&mut cluster));
        cluster.deliver_where(|message| message.from == 1);
        let late = cluster.take_where(|message| message.to == 1);
        assert!(!late.is_empty());
        cluster.isolate(1);
        let almost = ELECTION_TICKS - HEARTBEAT_TICKS - 1;
        (0..almost).for_each(|_| beat(&mut cluster));
        cluster.heal();
        late.into_iter().for_each(|message| cluster.deliver(message));
        cluster.isolate(1);
        (almost..ELECTION_TICKS).for_each(|_| beat(&mut cluster));
        cluster.campaign(2);
        cluster.deliver_all();
        cluster.run_ticks(HEARTBEAT_TICKS);
        assert_eq!(cluster.role(2), Role::Leader);
        cluster.checker.observe_leases(cluster.members.values().filter_map(|member| member.node.as_ref()));
    });
}

#[test]
fn watch_disk() {
    is_needed(Rule::WatchDisk, all_rules, "leads without a disk", |config| {
        let impatient = |id, replicas| Config { max_write_ticks: 20, ..config(id, replicas) };
        let mut cluster = Cluster::new(3, impatient);
        cluster.elect(1);
        cluster.member(1).fast_disk = false;
        cluster.propose(1, "x");
        cluster.run_ticks(25);
        let role = cluster.role(1);
        assert!(role != Role::Leader, "{role:?} leads without a disk");
    });
}

/// Replica 1 told its client that x is committed and died; replica 2 has x, but doesn't know that it is committed.
#[test]
fn reads_await_term() {
    is_needed(Rule::ReadsAwaitTerm, plain, "answers a stale read", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.propose(1, "x");
        cluster.deliver_where(|message| message.to == 2 || message.to == 3);
        cluster.deliver_where(|message| message.to == 1);
        assert_eq!((cluster.commit(1), cluster.commit(2)), (2, 1));
        cluster.wire.clear();
        cluster.crash(1, 0);
        cluster.campaign(2);
        let is_append = |message: &Message| matches!(message.body, Body::Append { .. });
        cluster.deliver_where(|message| !is_append(message));
        cluster.read(2, ReadMode::Quorum);
        cluster.deliver_where(|message| !is_append(message));
        cluster.deliver_all();
        assert_eq!(cluster.checker.seen.reads, 1);
    });
}

#[test]
fn reads_ask_quorum() {
    is_needed(Rule::ReadsAskQuorum, plain, "answers a stale read", |config| {
        let mut cluster = cut_off_leader(config);
        cluster.read(1, ReadMode::Quorum);
    });
}

#[test]
fn fresh_read_rounds() {
    is_needed(Rule::FreshReadRounds, plain, "answers a stale read", |config| {
        let mut cluster = cut_off_leader(config);
        cluster.read(1, ReadMode::Quorum);
    });
}

/// Leadership is transferred to replica 2 before the old leader's lease would have expired.
#[test]
fn transfer_ends_lease() {
    is_needed(Rule::TransferEndsLease, all_rules, "answers a stale read", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.run_ticks(HEARTBEAT_TICKS);
        cluster.transfer(1, 2);
        cluster.deliver_where(|message| message.to == 2);
        cluster.isolate(1);
        cluster.deliver_all();
        cluster.propose(2, "x");
        cluster.deliver_all();
        assert_eq!((cluster.role(1), cluster.role(2)), (Role::Leader, Role::Leader));
        cluster.read(1, ReadMode::Lease);
    });
}

/// The transfer request arrives long after the leader aborted the transfer.
#[test]
fn timely_transfers() {
    is_needed(Rule::TimelyTransfers, all_rules, "a healthy leader was deposed", |config| {
        let mut cluster = Cluster::new(3, config);
        cluster.elect(1);
        cluster.run_ticks(HEARTBEAT_TICKS);
        cluster.transfer(1, 2);
        let is_request = |message: &Message| matches!(message.body, Body::TimeoutNow { .. });
        let late = cluster.take_where(is_request);
        for _ in 0..=ELECTION_TICKS {
            cluster.ids().into_iter().for_each(|id| cluster.tick(id));
            cluster.take_where(is_request);
            cluster.deliver_all();
        }
        assert_eq!(cluster.node(1).status().quorum_contact, Some(2));
        late.into_iter().for_each(|message| cluster.deliver(message));
        cluster.deliver_all();
        let leader = cluster.leader();
        assert!(leader == Some(1), "a healthy leader was deposed: {leader:?}");
    });
}

/// Replicas 4 and 5 replace 2 and 3, which are partitioned and unaware of the change.
fn replace_partitioned_replicas(config: &dyn Fn(PeerId, PeerId) -> Config) -> Cluster {
    let mut cluster = Cluster::with_spares(3, 5, config, 7);
    cluster.elect(1);
    cluster.change(1, &[Learner(4), Learner(5)]).unwrap();
    cluster.run_ticks(HEARTBEAT_TICKS);
    cluster.partition(&[1, 4, 5], &[2, 3]);
    cluster.change(1, &[Voter(4), Voter(5), Remove(2), Remove(3)]).unwrap();
    cluster.deliver_all();
    cluster
}

#[test]
fn joint_changes() {
    is_needed(Rule::JointChanges, plain, "lacks a chosen entry", |config| {
        let mut cluster = replace_partitioned_replicas(config);
        cluster.elect(2);
    });
}

#[test]
fn one_change_at_a_time() {
    is_needed(Rule::OneChangeAtATime, plain, "lacks a chosen entry", |config| {
        let mut cluster = replace_partitioned_replicas(config);
        let _refusal = cluster.change(1, &[Remove(4)]);
        cluster.deliver_all();
        cluster.elect(2);
    });
}
