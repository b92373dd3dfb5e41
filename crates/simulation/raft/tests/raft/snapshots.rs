//! Log compaction, and followers that need a snapshot.

use std::assert_matches;

use switchyard_raft::{
    AppendOutcome, Body, CompactError, Config, Membership, Message, NewError, PeerId, ProgressState,
    Restored, Snapshot, StepError, Term,
};

use crate::harness::solo::{append, outcome};
use crate::harness::{Cluster, Solo, all_rules, entries, log_terms, on_disk, plain, start};

fn snapshot(term: Term, index: u64) -> Snapshot {
    let membership = Membership { voters: vec![1, 2, 3], ..Membership::default() };
    Snapshot { index, term, membership, data: [9].into() }
}

fn install(term: Term, index: u64) -> Body {
    Body::Snapshot { snapshot: snapshot(term, index), round: 0 }
}

fn pace(cluster: &Cluster, leader: PeerId, follower: PeerId) -> ProgressState {
    let peers = cluster.node(leader).status().peers;
    peers.iter().find(|peer| peer.id == follower).unwrap().pace
}

/// 1 leads; 3 has missed ten commands that the others no longer have in their logs.
fn left_behind(config: impl Fn(PeerId, PeerId) -> Config) -> Cluster {
    let mut cluster = Cluster::new(3, config);
    cluster.elect(1);
    cluster.isolate(3);
    for at in 0..10 {
        cluster.propose(1, &format!("command {at}"));
        cluster.deliver_all();
    }
    cluster.run_ticks_on(&[1, 2], 2);
    assert!(cluster.compact(1) && cluster.compact(2));
    cluster
}

#[test]
fn a_log_forgets_what_its_snapshot_covers() {
    let mut solo = Solo::new(plain(1, 1), Restored::default());
    solo.win();
    for _ in 0..4 {
        solo.node.propose([1].into()).unwrap();
    }
    assert_eq!(
        solo.node.compact(1, [].into()),
        Ok(()),
        "the entry that opens the term is applied, the rest isn't even written"
    );
    assert_eq!(solo.node.compact(2, [].into()), Err(CompactError::NotApplied { index: 2, applied: 1 }));
    assert_eq!(solo.node.compact(1, [].into()), Err(CompactError::NotNewer { index: 1, newest: 1 }));
    solo.take();
    solo.node.compact(4, [7].into()).unwrap();
    assert_eq!((solo.node.log().first_index(), solo.node.log().last_index()), (5, 5));
    // One write has the snapshot and all that is left of the log.
    let persist = solo.node.ready().persist.unwrap();
    assert_eq!(persist.snapshot.as_ref().map(|snapshot| (snapshot.index, snapshot.data[0])), Some((4, 7)));
    assert_eq!(persist.entries.iter().map(|entry| entry.index).collect::<Vec<_>>(), [5]);
}

#[test]
fn a_replica_restarts_from_its_snapshot() {
    for keep_entries in [0, 3, 99] {
        let mut cluster = Cluster::new(3, |id, replicas| Config { keep_entries, ..all_rules(id, replicas) });
        cluster.elect(1);
        for _ in 0..9 {
            cluster.propose(1, "command");
        }
        cluster.deliver_all();
        assert!(cluster.compact(1));
        let first = cluster.node(1).log().first_index();
        assert_eq!(first, 11 - keep_entries.min(10) as u64);
        cluster.propose(1, "one more");
        cluster.crash(1, 0);
        cluster.restart(1);
        assert_eq!(cluster.node(1).log().last_index(), 11);
        assert_eq!(cluster.members[&1].applied.len(), 10, "the checker compares it with what was chosen");
        cluster.run_ticks(60);
        assert_eq!(cluster.members[&1].applied, cluster.checker.chosen());
    }
}

/// etcd raft #31: a follower that lags behind the log's beginning falls back to a snapshot.
#[test]
fn a_follower_that_was_left_behind_gets_the_snapshot() {
    let mut cluster = left_behind(all_rules);
    cluster.heal();
    cluster.run_ticks(4);
    assert_eq!(cluster.members[&3].applied, cluster.checker.chosen());
    assert_eq!(cluster.checker.seen.installs, 1);
    assert_eq!(pace(&cluster, 1, 3), ProgressState::Replicate);
    cluster.propose(1, "after that");
    cluster.deliver_all();
    assert_eq!(cluster.commit(3), 12);
}

/// With enough retained entries, the follower catches up from the log.
#[test]
fn retained_entries_avoid_sending_a_snapshot() {
    let mut cluster = left_behind(|id, replicas| Config { keep_entries: 10, ..all_rules(id, replicas) });
    cluster.heal();
    cluster.run_ticks(4);
    assert_eq!(cluster.members[&3].applied, cluster.checker.chosen());
    assert_eq!(cluster.checker.seen.installs, 0);
}

/// A lost snapshot is sent again, but not with every heartbeat.
#[test]
fn a_lost_snapshot_is_sent_again() {
    let mut cluster = left_behind(all_rules);
    cluster.heal();
    let is_snapshot = |message: &Message| matches!(message.body, Body::Snapshot { .. });
    let mut sent = 0;
    for _ in 0..25 {
        for id in 1..=3 {
            cluster.tick(id);
        }
        cluster.deliver_where(|message| !is_snapshot(message));
        sent += cluster.take_where(is_snapshot).len();
    }
    assert!((2..=3).contains(&sent), "{sent}");
    cluster.run_ticks(15);
    assert_eq!(cluster.members[&3].applied, cluster.checker.chosen());
}

/// A snapshot whose acceptance is lost isn't sent twice: the follower is asked first.
#[test]
fn a_lost_acceptance_causes_a_probe_instead_of_a_second_snapshot() {
    let mut cluster = left_behind(all_rules);
    cluster.heal();
    cluster.run_ticks_on(&[1], 1);
    let mut passed = 0;
    while cluster.checker.seen.installs == 0 {
        passed += 1;
        assert!(passed < 10);
        cluster.tick(1);
        cluster.deliver_where(|message| message.from != 3 || !is_acceptance(message));
    }
    assert!(!cluster.take_where(is_acceptance).is_empty());
    assert_eq!(pace(&cluster, 1, 3), ProgressState::Snapshot);
    cluster.run_ticks(15);
    assert_eq!(pace(&cluster, 1, 3), ProgressState::Replicate);
    assert_eq!(cluster.checker.seen.installs, 1);
}

fn is_acceptance(message: &Message) -> bool {
    matches!(message.body, Body::AppendReply { outcome: AppendOutcome::Accepted { .. }, .. })
}

/// NuRaft #407, alluxio #12179: an old snapshot doesn't roll back the state machine.
#[test]
fn an_old_snapshot_changes_nothing() {
    let mut solo = Solo::new(plain(1, 3), on_disk(2, None, 0, &[1, 1, 2, 2]));
    solo.step(2, 2, append((2, 4), vec![], 3));
    assert_eq!(solo.applied.len(), 3);
    let answer = solo.step(2, 2, install(1, 2));
    assert_eq!(outcome(&answer), AppendOutcome::Accepted { index: 3 });
    assert_eq!((log_terms(&solo.node).len(), solo.installed.len()), (4, 0));
    // A snapshot that the log already covers only advances the commit index.
    assert_eq!(outcome(&solo.step(2, 2, install(2, 4))), AppendOutcome::Accepted { index: 4 });
    assert_eq!((solo.applied.len(), solo.installed.len()), (4, 0));
}

/// openraft #559, #561, #753: nothing of a log that contradicts the snapshot stays, in memory or on disk.
#[test]
fn a_snapshot_replaces_a_log_that_contradicts_it() {
    let mut node = start(plain(1, 3), on_disk(2, None, 1, &[1, 2, 2, 2, 2]), 1);
    node.step(Message { from: 2, to: 1, term: 3, body: install(3, 4) }).unwrap();
    assert_eq!((node.log().first_index(), node.log().last_index(), node.log().last_term()), (5, 4, 3));
    let ready = node.ready();
    assert!(ready.snapshot.is_none() && ready.committed.is_empty(), "installed before it was on disk");
    let persist = ready.persist.unwrap();
    assert_eq!((persist.snapshot, persist.entries), (Some(snapshot(3, 4)), vec![]));
    assert_eq!(outcome(&persist.messages), AppendOutcome::Accepted { index: 4 });
    node.on_persisted(persist.mark);
    assert_eq!(node.ready().snapshot, Some(snapshot(3, 4)));
    assert!(!node.has_ready());
}

/// redisraft #42, openraft #511: an append that starts in the compacted part of the log matches that part.
#[test]
fn an_old_append_at_the_snapshot_boundary_truncates_nothing() {
    let restored =
        Restored { snapshot: Some(snapshot(2, 4)), entries: entries(5, &[2, 2]), ..on_disk(2, None, 0, &[]) };
    let mut solo = Solo::new(plain(1, 3), restored);
    assert_eq!(solo.node.log().commit(), 4);
    let answer = solo.step(2, 2, append((1, 2), entries(3, &[1]), 3));
    assert_eq!(outcome(&answer), AppendOutcome::Accepted { index: 3 });
    let answer = solo.step(2, 2, append((1, 3), entries(4, &[2, 2]), 3));
    assert_eq!(outcome(&answer), AppendOutcome::Accepted { index: 5 });
    let answer = solo.step(2, 2, append((2, 4), vec![], 3));
    assert_eq!(outcome(&answer), AppendOutcome::Accepted { index: 4 });
    assert_eq!((solo.node.log().first_index(), log_terms(&solo.node)), (5, vec![2, 2]));
    let conflict = append((1, 3), entries(4, &[1]), 3);
    let refusal = solo.node.step(Message { from: 2, to: 1, term: 2, body: conflict });
    assert_matches!(refusal, Err(StepError::CommittedConflict { index: 4, .. }));
}

/// redisraft #43, etcd #12691: a snapshot and a log that don't connect can't have been written together.
#[test]
fn a_log_that_misses_the_snapshot_is_refused() {
    let refusal = |index, terms: &[Term]| {
        let restored = Restored {
            snapshot: Some(snapshot(2, 4)),
            entries: entries(index, terms),
            ..on_disk(2, None, 0, &[])
        };
        crate::single::error(plain(1, 3), restored)
    };
    assert_eq!(refusal(6, &[2]), NewError::Gap { expected: 5, found: 6 });
    assert_eq!(refusal(2, &[1, 1]), NewError::SnapshotOffLog { index: 4, term: 2 });
    assert_eq!(refusal(2, &[1, 1, 1, 2]), NewError::SnapshotOffLog { index: 4, term: 2 });
    assert_matches!(refusal(5, &[1]), NewError::FallingTerm { index: 5, .. });
}
