//! Violations by leaders that should have stepped down, and by replicas that disrupt a healthy one.

use super::*;

/// A leads term 1, and all replicas are up.
fn led_by_a() -> InvariantChecker {
    let (mut checker, _) = two_committed();
    checker.contact.leader_elected(A);
    checker
}

fn tick(checker: &mut InvariantChecker, replica: ReplicaId) {
    checker.replica_ticks(replica, |_, _| true);
}

#[test]
fn a_follower_that_grants_a_pre_vote_after_a_whole_timeout_with_its_leader_is_detected() {
    let grant_after = |ticks: u32| {
        let mut checker = led_by_a();
        for round in 0..=ticks.into() {
            tick(&mut checker, B);
            checker.hears(&message(0, 1, 1, Body::Heartbeat { commit: 0, round }), 1);
        }
        let grant = message(1, 2, 1, Body::PreVoteReply { granted: true, campaign_term: 2 });
        checker.contact.decides(&grant, &mut checker.findings);
        broken(&checker)
    };
    let timeout = Timing::default().election_ticks;
    assert_eq!(grant_after(timeout - 1), []);
    assert_eq!(grant_after(timeout), [Invariant::NoDisruption]);
}

#[test]
fn a_leader_that_hears_no_quorum_for_two_timeouts_is_detected() {
    let mut checker = led_by_a();
    (0..=2 * Timing::default().election_ticks).for_each(|_| tick(&mut checker, A));
    assert_eq!(broken(&checker), []);
    tick(&mut checker, A);
    assert_eq!(broken(&checker), [Invariant::LeaderStepsDown]);
}

#[test]
fn a_leader_whose_write_hangs_for_more_than_60_ticks_is_detected() {
    let mut checker = led_by_a();
    let (hard_state, mark) =
        (HardState { term: 1, vote: Some(0), commit: 2 }, postcard::from_bytes(&[0]).unwrap());
    checker
        .writes(A, &Persist { hard_state, snapshot: None, entries: Vec::new(), mark, messages: Vec::new() });
    for round in 0..=61 {
        assert_eq!(broken(&checker), [], "after {round} ticks");
        checker.hears(&message(1, 0, 1, Body::HeartbeatReply { round }), 1);
        tick(&mut checker, A);
    }
    assert_eq!(broken(&checker), [Invariant::LeaderStepsDown]);
}

#[test]
fn a_lease_that_is_claimed_after_a_later_election_is_detected() {
    let mut checker = led_by_a();
    checker.claims_lease(1);
    checker.consensus.leader_elected(B.0.into(), 2, &mut Findings::default());
    checker.claims_lease(2);
    assert_eq!(broken(&checker), []);
    checker.claims_lease(1);
    assert_eq!(broken(&checker), [Invariant::LeaseDisjoint]);
}

#[test]
fn a_read_that_misses_an_accepted_job_is_detected() {
    let mut checker = checker();
    checker.shows(A, 2, 2);
    assert_eq!(broken(&checker), []);
    checker.shows(A, 1, 2);
    assert_eq!(broken(&checker), [Invariant::FreshReads]);
}
