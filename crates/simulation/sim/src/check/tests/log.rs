//! Violations in what replicas write, recover and commit.

use switchyard_raft::Snapshot;

use super::*;

#[test]
fn a_replica_that_restarts_with_less_than_it_acknowledged_is_detected() {
    let voted = HardState { term: 1, vote: Some(0), commit: 0 };
    let restart = |found: Result<&Restored, &Damage>, is_destroyed| {
        let (mut checker, _) = two_committed();
        checker.acknowledged(B, Mark { number: 1, hard_state: voted, last: (1, 2) });
        checker.replica_stops(B);
        checker.replica_starts(B.0.into(), found, is_destroyed);
        broken(&checker)
    };
    let disk = |hard_state, commands: &[&[u8]]| {
        let entries = (1..).zip(commands).map(|(index, command)| entry(index, 1, command)).collect();
        Restored { hard_state, snapshot: None, entries }
    };
    assert_eq!(restart(Ok(&disk(voted, &[b"a", b"b"])), false), []);
    let no_vote = HardState { vote: None, ..voted };
    for wrong in [disk(no_vote, &[b"a", b"b"]), disk(voted, &[b"a"]), disk(voted, &[b"a", b"c"])] {
        assert_eq!(restart(Ok(&wrong), false), [Invariant::PromisesKept], "{wrong:?}");
    }
    let damage = Damage { readable: 1, cut_off: true, acknowledged: 2, term: 1 };
    assert_eq!(restart(Err(&damage), true), []);
    assert_eq!(restart(Err(&damage), false), [Invariant::PromisesKept]);
}

#[test]
fn a_leader_that_drops_or_changes_entries_behind_a_snapshot_is_detected() {
    let compact = |replica, entries: &[Entry]| {
        let (mut checker, _) = two_committed();
        let membership = Membership { voters: vec![0, 1, 2], ..Membership::default() };
        let persist = Persist {
            hard_state: HardState { term: 1, vote: Some(0), commit: 1 },
            snapshot: Some(Snapshot { index: 1, term: 1, membership, data: Arc::default() }),
            entries: entries.to_vec(),
            mark: postcard::from_bytes(&[0]).unwrap(),
            messages: Vec::new(),
        };
        checker.writes(replica, &persist);
        broken(&checker).contains(&Invariant::LeaderAppendOnly)
    };
    assert!(!compact(A, &[entry(2, 1, b"b")]));
    assert!(compact(A, &[]));
    assert!(compact(A, &[entry(2, 1, b"c")]));
    assert!(!compact(B, &[]), "a follower may install a snapshot in place of its log");
}

#[test]
fn a_follower_that_overwrites_a_committed_entry_is_detected() {
    let (mut checker, _) = two_committed();
    write(&mut checker, B, 1, Some(0), vec![entry(3, 1, b"c")]);
    write(&mut checker, B, 2, None, vec![entry(3, 2, b"d")]);
    assert_eq!(broken(&checker), []);
    write(&mut checker, B, 2, None, vec![entry(2, 2, b"e")]);
    assert_eq!(broken(&checker), [Invariant::CommittedStays]);
}

#[test]
fn a_message_with_a_term_that_is_not_durable_is_detected() {
    let (mut checker, _) = two_committed();
    checker.sends(&message(1, 0, 1, Body::HeartbeatReply { round: 1 }));
    assert_eq!(broken(&checker), []);
    checker.sends(&message(1, 0, 2, Body::HeartbeatReply { round: 1 }));
    assert_eq!(broken(&checker), [Invariant::PersistBeforeSend]);
}

#[test]
fn a_leader_only_commits_an_entry_of_its_term_that_a_quorum_has() {
    // A leads `term`, and commits a third entry of term 1 that these replicas have written.
    let commit = |term, writers: &[ReplicaId]| {
        let (mut checker, [first, second]) = two_committed();
        let log = [first, second, entry(3, 1, b"c")];
        writers.iter().for_each(|&replica| write(&mut checker, replica, 1, Some(0), log[2..].to_vec()));
        checker.consensus.leader_elected(A.0.into(), term, &mut Findings::default());
        checker.check_state(A, &node(A, term, 3, &log));
        broken(&checker)
    };
    assert_eq!(commit(1, &[A, B]), []);
    assert_eq!(commit(1, &[]), [Invariant::CommitRule]);
    assert_eq!(commit(1, &[A]), [Invariant::CommitRule]);
    assert_eq!(commit(2, &[A, B]), [Invariant::CommitRule]);
}

#[test]
fn a_leader_without_the_committed_entries_is_detected_and_so_is_its_commit() {
    let (mut checker, _) = two_committed();
    let other = [entry(1, 2, b"x")];
    checker.leader_elected(C.0.into(), 2);
    assert_eq!(broken(&checker), [Invariant::QuorumElects, Invariant::LeaderCompleteness]);
    write(&mut checker, C, 2, Some(2), other.to_vec());
    checker.check_state(C, &node(C, 2, 1, &other));
    assert_eq!(broken(&checker)[2..], [Invariant::CommitRule, Invariant::CommittedStays]);
}

#[test]
fn a_deposed_leader_that_commits_what_its_successor_lacks_is_detected() {
    let (mut checker, [first, second]) = two_committed();
    let log = [first, second, entry(3, 1, b"c")];
    write(&mut checker, C, 1, None, log[..2].to_vec());
    checker.consensus.leader_elected(C.0.into(), 2, &mut Findings::default());
    [A, B].into_iter().for_each(|replica| write(&mut checker, replica, 1, Some(0), log[2..].to_vec()));
    checker.check_state(A, &node(A, 1, 3, &log));
    assert_eq!(broken(&checker), [Invariant::LeaderCompleteness]);
}

#[test]
fn a_rejected_message_is_recorded_unless_it_was_for_a_replaced_replica() {
    let mut checker = checker();
    checker.rejects(A, &StepError::WrongRecipient { to: 0, id: 1 << 32 });
    assert_eq!(checker.rejections(), []);
    checker.rejects(A, &StepError::SecondLeader { from: 1, leader: 2, term: 3 });
    assert_eq!(checker.rejections()[0].invariant, Invariant::ElectionSafety);
    assert_eq!(broken(&checker), []);
}

#[test]
fn the_standalone_checker_notices_a_replica_that_elects_itself_without_a_quorum() {
    // The replica believes that it is the only voter.
    let elect = |voters| {
        let (mut checker, restored) = (RaftChecker::new(voters), Restored::default());
        checker.started(0, &restored);
        let mut node = RawNode::new(Config::new(0, vec![0]), restored, stream(1, "node")).unwrap();
        node.campaign();
        while node.has_ready() {
            let ready = node.ready();
            checker.observe(&node, &ready);
            ready.persist.into_iter().for_each(|persist| node.on_persisted(persist.mark));
        }
        let violations = checker.take_violations().into_iter().map(|violation| violation.invariant);
        (checker.committed(), violations.collect::<Vec<_>>())
    };
    assert_eq!(elect(1), (1, Vec::new()));
    assert_eq!(elect(3).1, [Invariant::QuorumElects, Invariant::CommitRule]);
}
