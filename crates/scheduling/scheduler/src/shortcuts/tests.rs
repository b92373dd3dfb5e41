//! Compares the schedules with and without shortcuts, on random inputs and under every policy.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use rand::RngExt as _;
use rand::seq::IteratorRandom as _;
use switchyard_model::{SimDuration, SimTime, Stream, stream};
use switchyard_test_data::seeds;

use super::random_case::Case;
use crate::{
    Discipline, NamedPolicy, Order, PlacementRule, Policy, Preempt, ReplayOptions, Span, StepwiseReplay,
};

/// The policy, sometimes with another order, placement rule or preemption.
fn varied(policy: &Policy, random: &mut Stream) -> Policy {
    let mut policy = policy.clone();
    if policy.discipline.binds_pods() || policy.textbook().is_some() {
        return policy;
    }
    if random.random_bool(0.2) {
        policy.order = [Order::Shortest, Order::Largest, Order::Wfp3].into_iter().choose(random).unwrap();
    }
    if random.random_bool(0.2) {
        policy.placement = PlacementRule::all().choose(random).unwrap();
    }
    if policy.discipline.slurm_params().is_some() && random.random_bool(0.5) {
        let grace = SimDuration::from_secs(random.random_range(0..2) * 20);
        policy.preempt = Some(Preempt { grace, ..Preempt::default() });
    }
    policy
}

/// A live cluster gives reasons in every pass, and so takes fewer shortcuts than a replay.
fn schedule(case: &Case, policy: &Policy, gives_reasons: bool) -> Vec<Span> {
    let options = ReplayOptions { site: Arc::clone(&case.site), ..ReplayOptions::default() };
    let fleet = Arc::clone(&case.fleet);
    let mut replay = StepwiseReplay::under(fleet, &case.jobs, policy, options, &case.conditions).unwrap();
    if gives_reasons {
        replay.give_reasons();
    }
    while replay.advance(SimTime::MAX).unwrap() {}
    replay.spans().to_vec()
}

/// The first attempt that differs from the schedule without shortcuts.
fn first_difference(case: &Case, policy: &Policy, gives_reasons: bool) -> Option<String> {
    let (actual, expected) =
        (schedule(case, policy, gives_reasons), super::without(|| schedule(case, policy, false)));
    let index =
        (0..actual.len().max(expected.len())).find(|&index| actual.get(index) != expected.get(index))?;
    let describe =
        |spans: &[Span]| spans.get(index).map(|span| format!("job {} at {}", span.job, span.start));
    Some(format!("{:?} instead of {:?}", describe(&actual), describe(&expected)))
}

/// Spreads the seeds over the named policies with these disciplines.
fn search(cases: u32, has_discipline: fn(Discipline) -> bool) {
    let all = NamedPolicy::all().map(NamedPolicy::policy);
    let policies: Vec<Policy> = all.filter(|policy| has_discipline(policy.discipline)).collect();
    let differences = seeds(cases).zip(policies.iter().cycle()).filter_map(|(seed, policy)| {
        let random = &mut stream(seed, "policy");
        let (varied, gives_reasons) = (varied(policy, random), random.random_bool(0.2));
        let difference = first_difference(&Case::draw(seed), &varied, gives_reasons)?;
        Some(format!("seed {seed}, {}: {difference}", policy.name))
    });
    let differences: Vec<String> = differences.collect();
    assert!(differences.is_empty(), "{} schedules differ:\n{}", differences.len(), differences.join("\n"));
}

fn is_easy(discipline: Discipline) -> bool {
    matches!(discipline, Discipline::EasyCount | Discipline::EasyMachine | Discipline::EasyAggregate)
}

#[test]
fn shortcuts_change_no_schedule_under_easy_backfill() {
    search(5_000, is_easy);
}

#[test]
fn shortcuts_change_no_schedule_under_conservative_backfill() {
    search(1_500, |discipline| discipline.is_conservative());
}

#[test]
fn shortcuts_change_no_schedule_under_the_other_policies() {
    search(1_500, |discipline| {
        !is_easy(discipline) && !discipline.is_conservative() && !discipline.is_per_pod()
    });
}
