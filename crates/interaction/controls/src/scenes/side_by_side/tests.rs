//! Tests the sides' worlds and link keys.
#![allow(clippy::unwrap_used)]

use switchyard_engine::compare::{Plan, Subject};
use switchyard_runs::recorded::Calibration;
use switchyard_sim::WorkloadSource;

use super::*;

fn pair(left: &str, right: &str) -> Pair {
    Pair { sides: [left, right].map(|side| side.parse().unwrap()), ..Pair::read(&|_| None).unwrap() }
}

#[test]
fn each_side_starts_its_jobs_when_the_comparison_does() {
    let until = SimTime::from_secs(1_800);
    for (left, right, workload) in [
        ("current+backfill=off", "current", 0),
        ("current+limits=exact", "current+weight-size=100000+PriorityFavorSmall=yes", 3),
        ("kubernetes", "kueue", 0),
        ("volcano", "kai", 10),
    ] {
        let pair = Pair { workload, ..pair(left, right) };
        let mut source = pair.source().unwrap();
        source.scenario.workload = WorkloadSource::Generate { name: "yard".into(), jobs: 60, seed: 0 };
        let policies = pair.sides.iter().map(|side| side.policy_in(&source).to_string()).collect();
        let plan = Plan { policies, workloads: 1 + OTHER_WORKLOADS, ..Plan::single("") };
        let compare = Subject::of(&source).compare(&plan).unwrap();
        let Worlds { main, twin } = worlds::of(&pair, &source).unwrap();
        for (mut world, variant) in [twin.unwrap(), main].into_iter().zip(&compare.variants) {
            world.stop_checking();
            world.run_until(until, u64::MAX);
            let attempts = (0..world.attempts().len()).filter_map(|index| world.attempts().get(index));
            let mut live: Vec<_> = attempts.map(|attempt| (attempt.from, attempt.job)).collect();
            let jobs = &compare.experiment.replicates[workload as usize];
            let (_, replayed) = compare.experiment.replay(variant, jobs, &Calibration::default()).unwrap();
            let spans = replayed.run.spans.iter().filter(|span| span.start <= until);
            let mut expected: Vec<_> = spans.map(|span| (span.start, span.job)).collect();
            live.sort();
            expected.sort();
            assert!(live.len() > 10);
            assert_eq!(live, expected, "{}", variant.policy.name);
        }
    }
}

#[test]
fn a_larger_cluster_gets_the_same_jobs_and_a_very_large_one_plays_alone() {
    let worlds = |right| {
        let pair = pair("current", right);
        worlds::of(&pair, &pair.source().unwrap())
    };
    let Worlds { main, twin } = worlds("current with nodes=+8").unwrap();
    let twin = twin.unwrap();
    assert_eq!((twin.agents().len(), main.agents().len()), (16, 24));
    assert!(twin.jobs().iter().map(|job| &job.spec).eq(main.jobs().iter().map(|job| &job.spec)));
    assert!(worlds("current with nodes=257").unwrap().twin.is_none());
    assert!(worlds("current with nodes=2049").is_err());
    assert!(worlds("kai+backfill=off").is_err());
}

#[test]
fn the_keys_restore_every_kind_of_side() {
    for side in [
        "current+limits=padded:3+backfill=off",
        "current+PriorityFlags=NO_FAIR_TREE,SMALL_RELATIVE_TO_TIME",
        "kueue with nodes=+8 and checkpoint=1h",
        "fcfs with script=// with this and that=1\nfn priority(job) { 1 + 1 }",
    ] {
        let pair = Pair { workload: 2, main_side: LEFT, ..pair(side, "kai") };
        let reopened = pair.clone().into_scene().keys().open().unwrap();
        assert_eq!(reopened.session_as(), Some(&pair));
    }
}

#[test]
fn every_proposal_is_a_question_a_side_and_a_name_in_links() {
    let source = pair("current", "current").source().unwrap();
    for baseline in [
        "current",
        "current+backfill=off",
        "current+weight-age=50000+PriorityFavorSmall=yes",
        "easy-machine",
        "kube-scheduler",
        "kueue",
    ] {
        let pair = pair(baseline, "current");
        let (left, policy) = (&pair.sides[LEFT], pair.left_policy(&source).unwrap());
        for proposal in
            [Proposal::of_capacity(16), pair.settings(&source), Proposal::of_schedulers(&policy)].concat()
        {
            let side = proposal.applied_to(left).unwrap();
            assert_eq!(Proposal::between(left, &side), Some(proposal), "{baseline}");
            assert_eq!(Proposal::from_id(&proposal.id()), Ok(proposal));
            read_change(&proposal.question()).unwrap();
            worlds::of(&Pair { sides: [left.clone(), side], ..pair.clone() }, &source).unwrap();
        }
    }
}

#[test]
fn a_favored_factor_outweighs_the_weights_that_a_site_already_has() {
    let pair = pair("current+weight-fairshare=500000+PriorityFavorSmall=yes", "current");
    let settings = pair.settings(&pair.source().unwrap());
    let question = |title| settings.iter().find(|proposal| proposal.title() == title).unwrap().question();
    assert_eq!(question("More fair share"), "weight-fairshare=5000000");
    assert_eq!(question("Large jobs first"), "weight-size=5000000 and PriorityFavorSmall=no");
}
