//! With the usual latencies, an instant world has the replay's attempts: to the microsecond, on the same nodes, with the same ends.

use switchyard_model::JobId;
use switchyard_scheduler::Reason;
use switchyard_test_data::seeds;

use crate::harness::job;
use crate::sites::case::{Case, FEATURES, at, finish};

#[test]
fn each_feature_changes_the_schedule_and_the_world_follows() {
    for (name, add) in FEATURES {
        let changed = (0..40).find_map(|seed| {
            let mut case = Case::random(seed);
            let before = case.replay();
            add(&mut case);
            let spans = case.replay().spans;
            let preempts = spans.iter().any(|span| span.preempted_at.is_some());
            (spans != before.spans && preempts == case.policy.preempt.is_some()).then_some(case)
        });
        assert!(changed.is_some(), "{name} changes nothing");
        changed.iter().for_each(|case| case.assert_matches_replay(case.world(), name));
    }
}

#[test]
fn any_mix_of_features_matches_the_replay() {
    for case in seeds(40).map(Case::mixed) {
        case.assert_matches_replay(case.world(), "from the start");
    }
}

#[test]
fn a_late_start_matches_the_replay() {
    for case in seeds(40).map(Case::mixed) {
        let preempted = case.replay().spans.iter().filter_map(|span| span.preempted_at).nth(2);
        let moment = preempted.unwrap_or(at(1 + case.seed * 35 % 600));
        case.assert_matches_replay(case.world_from(moment), "begun late");
    }
}

#[test]
fn a_job_without_a_runtime_outlasts_the_pass_that_follows_a_preemption() {
    let jobs = vec![job(1, 0, 5, 5, 1), job(2, 0, 99, 99, 1), job(3, 10, 0, 10, 1), job(6, 10, 10, 10, 1)];
    let mut case = Case::of(2, jobs);
    case.preempt();
    case.every(3, |job| job.terms.partition = Some("high".into()));
    case.assert_matches_replay(case.world(), "no runtime");
}

#[test]
fn latency_makes_a_job_miss_the_backfill_cycle_of_its_second() {
    let mut case = Case::of(2, vec![job(1, 0, 600, 600, 1), job(2, 10, 60, 60, 2), job(3, 60, 60, 60, 1)]);
    for (instant, start) in [(true, 60), (false, 90)] {
        case.environment.instant = instant;
        let mut world = case.world();
        world.run_until(at(100), u64::MAX);
        assert_eq!(world.cluster_state().job(JobId(3)).unwrap().started_at, at(start));
    }
}

#[test]
fn a_job_that_can_never_run_is_explained_and_the_run_ends() {
    let mut case = Case::of(2, vec![job(1, 0, 60, 60, 1), job(2, 0, 60, 60, 1)]);
    case.preempt();
    case.every(2, |job| job.terms.partition = Some("gone".into()));
    let mut world = case.world();
    finish(&mut world);
    assert_eq!(world.now(), at(60));
    assert_eq!(world.never_starting()[0].reason, Reason::UnknownPartition { partition: "gone".into() });
}
