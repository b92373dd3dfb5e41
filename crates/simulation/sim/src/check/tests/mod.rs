//! Tests that each invariant detects a violation and accepts correct behavior.

#![allow(clippy::unwrap_used)]

mod jobs;
mod leaders;
mod log;

use std::sync::Arc;

use switchyard_model::{FleetSpec, GpuFault, GpuFaults, GpuSet, Placement, Stream, stream};
use switchyard_raft::{AppendOutcome, Body, Config, HardState, Membership, Payload, PersistMark};

use super::*;
use crate::cluster_state::Roster;
use crate::policies::Setting;

fn share(node: u32, gpus: u64) -> NodeShare {
    NodeShare { node: NodeId(node), cpus: 1, memory_mib: 0, gpus: GpuSet(gpus) }
}

const NODE: Resources = Resources { cpus: 8, gpus: 8, memory_mib: 0 };

fn broken(checker: &InvariantChecker) -> Vec<Invariant> {
    checker.violations().iter().map(|violation| violation.invariant).collect()
}

fn checker() -> InvariantChecker {
    InvariantChecker::new(3, 3, &Timing::default())
}

#[test]
fn two_attempts_at_once_are_detected_and_one_after_the_other_is_fine() {
    let part = |attempt| AttemptId { job: JobId(1), attempt };
    let mut checker = checker();
    checker.part_starts(part(1), share(0, 1), NODE);
    checker.part_starts(part(1), share(1, 1), NODE);
    checker.part_ends(part(1), NodeId(0));
    checker.part_ends(part(1), NodeId(1));
    checker.part_starts(part(2), share(0, 1), NODE);
    assert_eq!(broken(&checker), []);
    checker.part_starts(part(3), share(1, 1), NODE);
    assert_eq!(broken(&checker), [Invariant::RunsOnce]);
}

#[test]
fn an_attempt_that_starts_again_where_it_ran_is_detected() {
    let part = AttemptId { job: JobId(1), attempt: 1 };
    let mut checker = checker();
    checker.part_starts(part, share(0, 1), NODE);
    checker.part_ends(part, NodeId(0));
    assert_eq!(broken(&checker), []);
    checker.part_starts(part, share(0, 1), NODE);
    assert_eq!(broken(&checker), [Invariant::RunsOnce]);
}

#[test]
fn a_gpu_in_two_jobs_and_too_many_cpus_are_detected() {
    let part = |job| AttemptId { job: JobId(job), attempt: 1 };
    let mut checker = checker();
    checker.part_starts(part(1), share(0, 0b011), NODE);
    checker.part_starts(part(2), share(0, 0b100), NODE);
    assert_eq!(broken(&checker), []);
    checker.part_starts(part(3), share(0, 0b110), NODE);
    assert_eq!(broken(&checker), [Invariant::Exclusive]);
    let greedy = NodeShare { cpus: 6, ..share(0, 0) };
    checker.part_starts(part(4), greedy, NODE);
    assert_eq!(broken(&checker), [Invariant::Exclusive, Invariant::Exclusive]);
}

#[test]
fn a_broken_gpu_that_is_used_or_given_away_is_detected() {
    let part = |job| AttemptId { job: JobId(job), attempt: 1 };
    let mut checker = checker();
    checker.gpus_are(NodeId(0), GpuSet(0b10));
    checker.part_starts(part(1), share(0, 0b101), NODE);
    checker.part_starts(part(2), share(1, 0b10), NODE);
    assert_eq!(broken(&checker), []);
    checker.part_starts(part(3), share(0, 0b10), NODE);
    assert_eq!(broken(&checker), [Invariant::Exclusive]);
    checker.gpus_are(NodeId(0), GpuSet(0));
    checker.part_starts(part(4), share(0, 0b1000), NODE);
    assert_eq!(broken(&checker).len(), 1);

    let fleet = FleetSpec::yard().build().unwrap();
    let setting = Setting { policy: "fcfs".into(), backfill: false };
    let cluster_state = ClusterState::new(&fleet, setting, Roster::new(3, 0));
    let faults = GpuFaults::default().set(1, Some(GpuFault::OffBus));
    let (node, at) = (NodeId(0), SimTime::ZERO);
    let mut checker = InvariantChecker::new(3, 3, &Timing::default());
    checker.committed(
        &Line::Gpus { node, incarnation: 1, faults, at },
        Applied::Done,
        &cluster_state,
        &fleet,
    );
    assert_eq!(broken(&checker), []);
    let placement = Placement(vec![share(0, 0b10)]);
    let start = Line::Start { job: JobId(1), attempt: 1, placement, at, backfilled: false };
    checker.committed(&start, Applied::Done, &cluster_state, &fleet);
    let seen = |violation: &Violation| violation.seen == "job 1 is allocated a broken GPU on node 0";
    assert!(checker.violations().iter().any(seen), "{:?}", checker.violations());
}

#[test]
fn over_allocated_named_resources_and_wrong_models_are_detected() {
    use switchyard_model::{JobSpec, NodeClass, Shape, SimDuration};

    use crate::cluster_state::{Evidence, NodeState, Op, Request};
    use crate::policies::Policies;
    use crate::sabotage::Broken;

    let policies = Policies::new(&[], &"fcfs".into()).unwrap();
    // Two jobs request the same, and get one CPU and these GPUs each.
    let violations = |name: &str, count, gpus: [u64; 2]| {
        let mut class = NodeClass::new("n", 1, Resources { cpus: 4, gpus: 2, memory_mib: 0 });
        class.resources.add_all(&[("gpu:t4", 1), ("rdma/ib", 2), ("shard", 8)].into_iter().collect());
        let fleet = FleetSpec::of("test", vec![class]).build().unwrap();
        let setting = Setting { policy: "fcfs".into(), backfill: false };
        let mut state = ClusterState::new(&fleet, setting, Roster::new(3, 0));
        let (mut checker, at) = (checker(), SimTime::ZERO);
        let mut entries = vec![Line::Node {
            node: NodeId(0),
            incarnation: 1,
            state: NodeState::Up,
            evidence: Evidence::Report,
            at,
        }];
        for (seq, gpus) in (1..).zip(gpus) {
            let shape = Shape::Nodes { nodes: 1, per_node: Resources::cpus(1) };
            let mut spec = JobSpec::new(JobId(seq), at, SimDuration::from_secs(1), shape);
            spec.add_resources(&[(name, count)].into_iter().collect()).unwrap();
            entries.push(Line::Request(Request { session: 1, seq, op: Op::Submit(Arc::new(spec)) }));
            let placement = Placement(vec![share(0, gpus)]);
            entries.push(Line::Start { job: JobId(seq), attempt: 1, placement, at, backfilled: false });
        }
        for entry in &entries {
            assert_eq!(state.apply(entry, &fleet, &policies, Broken::default()), Applied::Done);
            checker.committed(entry, Applied::Done, &state, &fleet);
        }
        checker.violations().iter().map(|violation| violation.seen.clone()).collect::<Vec<_>>()
    };
    for (name, fits, gpus) in [("rdma/ib", 1, [0, 0]), ("millicpu", 1000, [0, 0]), ("shard", 2, [1, 0])] {
        assert_eq!(violations(name, fits, gpus), [""; 0]);
        assert_eq!(violations(name, fits + 1, gpus), [format!("job 2 over-allocates \"{name}\" on n1")]);
    }
    assert_eq!(violations("gpu:t4", 1, [0b01, 0b10]), ["job 2 gets GPUs of the wrong model on n1"]);
}

const A: ReplicaId = ReplicaId(0);
const B: ReplicaId = ReplicaId(1);
const C: ReplicaId = ReplicaId(2);

fn entry(index: Index, term: Term, data: &[u8]) -> Entry {
    Entry { term, index, payload: Payload::Command(Arc::from(data)) }
}

fn write(
    checker: &mut InvariantChecker,
    replica: ReplicaId,
    term: Term,
    vote: Option<u64>,
    entries: Vec<Entry>,
) {
    // Only the Raft core can construct a mark, so deserialize one. Its value doesn't matter.
    let mark: Result<PersistMark, _> = postcard::from_bytes(&[0]);
    if let Ok(mark) = mark {
        let hard_state = HardState { term, vote, ..HardState::default() };
        checker.writes(replica, &Persist { hard_state, snapshot: None, entries, mark, messages: vec![] });
        checker.synced(replica);
    }
}

fn message(from: u64, to: u64, term: Term, body: Body) -> Message {
    Message { from, to, term, body }
}

#[test]
fn a_vote_before_its_write_a_second_vote_and_a_leader_without_votes_are_detected() {
    let mut checker = checker();
    let grant = Body::VoteReply { granted: true, campaign_term: 1 };
    write(&mut checker, B, 1, Some(0), vec![]);
    checker.sends(&message(1, 0, 1, grant.clone()));
    checker.leader_elected(A.0.into(), 1);
    assert_eq!(broken(&checker), []);
    checker.sends(&message(1, 2, 1, grant));
    assert_eq!(broken(&checker), [Invariant::PersistBeforeSend, Invariant::SingleVote]);
    checker.leader_elected(2, 1);
    assert_eq!(broken(&checker)[2..], [Invariant::ElectionSafety, Invariant::QuorumElects]);
}

#[test]
fn acknowledged_entries_must_be_durable_and_match_the_leader() {
    let accepted = |index| Body::AppendReply { outcome: AppendOutcome::Accepted { index }, round: 1 };
    let mut checker = checker();
    write(&mut checker, A, 1, Some(0), vec![entry(1, 1, b"a")]);
    write(&mut checker, B, 1, Some(0), vec![entry(1, 1, b"a")]);
    checker.consensus.leader_elected(A.0.into(), 1, &mut Findings::default());
    checker.sends(&message(1, 0, 1, accepted(1)));
    assert_eq!(broken(&checker), []);
    checker.sends(&message(1, 0, 1, accepted(2)));
    assert_eq!(broken(&checker), [Invariant::PersistBeforeSend]);
    write(&mut checker, ReplicaId(2), 1, None, vec![entry(1, 1, b"b")]);
    checker.sends(&message(2, 0, 1, accepted(1)));
    assert_eq!(broken(&checker)[1..], [Invariant::LogMatching, Invariant::MatchSoundness]);
    write(&mut checker, A, 1, Some(0), vec![entry(1, 1, b"c")]);
    assert_eq!(broken(&checker)[3..], [Invariant::LeaderAppendOnly, Invariant::LogMatching]);
}

/// The violations found when A, a stable leader, tells B to take over and B starts a new term.
fn taken_over(last_index: Index) -> Vec<Invariant> {
    let mut checker = checker();
    let replicas = [A, B, ReplicaId(2)];
    replicas.into_iter().for_each(|replica| checker.contact.starts(replica));
    write(&mut checker, B, 1, Some(0), vec![entry(1, 1, b"a")]);
    checker.consensus.leader_elected(A.0.into(), 1, &mut Findings::default());
    checker.contact.leader_elected(A);
    for round in 0..100 {
        replicas.into_iter().for_each(|replica| checker.replica_ticks(replica, |_, _| true));
        for other in [1, 2] {
            checker.hears(&message(0, other, 1, Body::Heartbeat { commit: 0, round }), 1);
            checker.hears(&message(other, 0, 1, Body::HeartbeatReply { round }), 1);
        }
    }
    let check_state = |checker: &mut InvariantChecker, term| {
        checker.contact.check_state(B, term, &checker.consensus, &mut checker.findings);
    };
    check_state(&mut checker, 1);
    checker.hears(&message(0, 1, 1, Body::TimeoutNow { last_index }), 1);
    check_state(&mut checker, 2);
    broken(&checker)
}

#[test]
fn only_a_timely_transfer_request_excuses_a_new_term() {
    assert_eq!(taken_over(1), []);
    assert_eq!(taken_over(0), [Invariant::NoDisruption]);
}

/// A replica in this term whose disk gave back these entries, the first `commit` of them committed.
fn node(replica: ReplicaId, term: Term, commit: Index, entries: &[Entry]) -> RawNode<Stream> {
    let hard_state = HardState { term, vote: None, commit };
    let restored = Restored { hard_state, snapshot: None, entries: entries.to_vec() };
    RawNode::new(Config::new(replica.0.into(), vec![0, 1, 2]), restored, stream(1, "node")).unwrap()
}

/// A leads term 1, and has committed two entries by the disks of A and B.
fn two_committed() -> (InvariantChecker, [Entry; 2]) {
    let mut checker = checker();
    let log = [entry(1, 1, b"a"), entry(2, 1, b"b")];
    for replica in [A, B, C] {
        checker.replica_starts(replica.0.into(), Ok(&Restored::default()), false);
    }
    write(&mut checker, A, 1, Some(0), log.to_vec());
    write(&mut checker, B, 1, Some(0), log.to_vec());
    checker.consensus.leader_elected(A.0.into(), 1, &mut Findings::default());
    checker.check_state(A, &node(A, 1, 2, &log));
    assert_eq!(broken(&checker), []);
    (checker, log)
}

#[test]
fn a_conflicting_entry_a_gap_and_a_diverged_state_are_detected() {
    let (mut checker, log) = two_committed();
    for entry in &log {
        checker.applies(A, entry);
    }
    checker.applies(B, &log[0]);
    checker.snapshot(A, 2, b"a, b");
    assert_eq!(broken(&checker), []);
    checker.applies(B, &entry(2, 1, b"c"));
    assert_eq!(broken(&checker), [Invariant::StateMachineSafety]);
    checker.snapshot(B, 2, b"a, c");
    assert_eq!(broken(&checker), [Invariant::StateMachineSafety; 2]);
    let (mut checker, log) = two_committed();
    checker.applies(C, &log[1]);
    assert!(checker.violations()[0].seen.contains("applies entry 2 after 0"), "{:?}", checker.violations());
}

#[test]
fn a_follower_that_commits_what_no_leader_has_is_detected() {
    let (mut checker, mut log) = two_committed();
    checker.check_state(B, &node(B, 1, 2, &log));
    assert_eq!(broken(&checker), []);
    log[1] = entry(2, 1, b"c");
    write(&mut checker, C, 1, None, vec![log[0].clone()]);
    checker.check_state(C, &node(C, 1, 1, &log));
    assert_eq!(broken(&checker), []);
    checker.check_state(C, &node(C, 1, 2, &log));
    assert_eq!(broken(&checker), [Invariant::CommitKnown]);
}

#[test]
fn a_term_or_a_commit_index_that_falls_is_detected() {
    for (term, commit) in [(1, 2), (2, 1)] {
        let (mut checker, log) = two_committed();
        checker.check_state(B, &node(B, 2, 2, &log));
        assert_eq!(broken(&checker), []);
        checker.check_state(B, &node(B, term, commit, &log));
        assert_eq!(broken(&checker), [Invariant::StateOrder]);
    }
}

#[test]
fn a_connected_majority_without_a_leader_is_detected() {
    let after_two_minutes = |up: &[ReplicaId], linked: bool| {
        let mut checker = checker();
        for replica in up {
            checker.replica_starts(replica.0.into(), Ok(&Restored::default()), false);
        }
        for secs in 0..120 {
            checker.at(SimTime::from_secs(secs));
            checker.replica_ticks(A, |_, _| linked);
        }
        broken(&checker)
    };
    assert_eq!(after_two_minutes(&[A], true), []);
    assert_eq!(after_two_minutes(&[A, B], false), []);
    assert_eq!(after_two_minutes(&[A, B], true), [Invariant::Progress]);
}

#[test]
fn a_group_that_changes_too_early_or_too_far_is_detected() {
    let group = |index, voters: &[PeerId], outgoing: &[PeerId]| {
        let [voters, outgoing] = [voters, outgoing].map(<[PeerId]>::to_vec);
        let payload = Payload::Membership(Arc::new(Membership { voters, outgoing, learners: Vec::new() }));
        Entry { term: 1, index, payload }
    };
    let regroups = |groups: &[Entry]| {
        let (mut checker, log) = two_committed();
        let mut log = log.to_vec();
        for group in groups {
            log.push(group.clone());
            write(&mut checker, A, 1, Some(0), vec![group.clone()]);
            checker.check_state(A, &node(A, 1, 2, &log));
        }
        broken(&checker)
    };
    assert_eq!(regroups(&[group(3, &[0, 1], &[0, 1, 2])]), []);
    assert_eq!(regroups(&[group(3, &[0, 1], &[])]), [], "majorities of two and of three meet");
    assert_eq!(regroups(&[group(3, &[0], &[])]), [Invariant::GroupsOverlap], "1 and 2 may decide alone");
    let second = [group(3, &[0, 1], &[0, 1, 2]), group(4, &[0, 1], &[])];
    assert_eq!(regroups(&second), [Invariant::GroupsOverlap], "the joint group isn't committed yet");
}
