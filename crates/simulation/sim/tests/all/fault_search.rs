//! Two thousand random fault schedules. The invariants must hold, and a healed majority must finish every
//! job. With a rule broken, some run must fail.

use switchyard_sim::search::{explore, explore_under, play, shrink};
use switchyard_sim::{Invariant, Sabotage, Scenario};
use switchyard_test_data::seeds;

const STEPS: u64 = 1_000_000;

fn search(seeds: impl Iterator<Item = u64>) {
    for seed in seeds {
        let failure = explore(seed, None, STEPS).failure.map(|(failure, _)| failure.line());
        assert_eq!(failure, None, "switchyard check --from {seed} --seeds 1");
    }
}

#[test]
fn even_seeds() {
    search(seeds(2_000).step_by(2));
}

#[test]
fn odd_seeds() {
    search(seeds(2_000).skip(1).step_by(2));
}

#[test]
fn under_kubernetes() {
    for seed in seeds(400) {
        let policy = if seed % 2 == 0 { "kubernetes" } else { "kubernetes-pack" };
        let failure =
            explore_under(Some(policy), seed, None, STEPS).failure.map(|(failure, _)| failure.line());
        assert_eq!(failure, None, "seed {seed}");
    }
}

#[test]
fn under_kueue_volcano_and_kai() {
    for seed in seeds(300) {
        let policy = ["kueue", "volcano", "kai"][seed as usize % 3];
        let explored = explore_under(Some(policy), seed, None, STEPS);
        assert!(explored.steps > 0, "seed {seed} draws an invalid scenario");
        assert_eq!(explored.failure.map(|(failure, _)| failure.line()), None, "{policy}, seed {seed}");
    }
}

/// These are the seeds that switch between any policies. They begin with one that suspends jobs or shares GPUs.
#[test]
fn when_switching_policies() {
    for seed in seeds(400).map(|seed| 3 * seed + 2) {
        let policy = if seed % 2 == 0 { "srtf" } else { "kai" };
        let explored = explore_under(Some(policy), seed, None, STEPS);
        assert!(explored.steps > 0, "seed {seed} draws an invalid scenario");
        assert_eq!(explored.failure.map(|(failure, _)| failure.line()), None, "{policy}, seed {seed}");
    }
}

/// These are the seeds with a preemptive policy and a limit that can refuse its starts.
#[test]
fn under_preemptive_policies() {
    search(seeds(400).map(|seed| 33 * seed + 4));
}

fn first_to_notice(rule: Sabotage) -> Scenario {
    let found = (0..1_000).find_map(|seed| explore(seed, Some(rule), STEPS).failure);
    found.unwrap_or_else(|| panic!("{} went unnoticed", rule.word())).1
}

/// `switchyard check --sabotage all` covers every rule. These need a sequence of several faults.
#[test]
fn a_broken_rule_is_detected() {
    let sample = [
        Sabotage::OneVotePerTerm,
        Sabotage::ReadsAwaitTerm,
        Sabotage::TimelyTransfers,
        Sabotage::WatchDisk,
        Sabotage::LeasesCountFromSending,
        Sabotage::BorrowingLimitsHold,
    ];
    for rule in sample {
        assert_eq!(first_to_notice(rule).broken, [rule]);
    }
}

#[test]
fn a_redundant_rule_is_detected_once_both_are_broken() {
    for rule in [Sabotage::JointChanges, Sabotage::IgnoreOldRejections] {
        let backup = rule.backed_by().unwrap();
        let both = first_to_notice(rule);
        assert_eq!(both.broken, [rule, backup]);
        assert!(play(&both, STEPS).is_some());
        for alone in [rule, backup] {
            let one = Scenario { broken: vec![alone], ..both.clone() };
            assert_eq!(play(&one, STEPS), None, "without {} alone", alone.word());
        }
    }
}

#[test]
fn a_failing_run_shrinks_to_a_small_file_with_the_same_failure() {
    let rule = Sabotage::RequeueWaitsForTheLease;
    let found = (0..1_000).find_map(|seed| explore(seed, Some(rule), STEPS).failure);
    let (failure, scenario) = found.unwrap();
    let small = shrink(&scenario, &failure, 400, STEPS);
    let interventions = |scenario: &Scenario| scenario.interventions.len();
    assert!(
        interventions(&small.scenario) <= interventions(&scenario) && interventions(&small.scenario) <= 12
    );
    let read = Scenario::from_json(&serde_json::to_string(&small.scenario).unwrap()).unwrap();
    assert_eq!(read, small.scenario);
    assert_eq!(play(&read, STEPS), Some(small.failure));
    assert_eq!(rule.caught_by(), Invariant::RunsOnce);
}
