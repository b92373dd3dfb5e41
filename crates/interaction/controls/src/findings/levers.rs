//! The settings that are worth trying under each scheduler, and their ranking.

use serde::{Deserialize, Serialize};
use switchyard_engine::compare::Subject;
use switchyard_engine::what_if::Change;
use switchyard_model::SharedSort;
use switchyard_queues::Kind;
use switchyard_scheduler::{NamedPolicy, Policy};

use super::command::is_same_policy;
use super::{Row, Verdict};
use crate::scenes::side_by_side::Side;

/// Each Kubernetes policy that spreads pods, and the same one with bin packing.
const PACKING: [[&str; 2]; 3] = [
    ["kubernetes", "kubernetes-pack"],
    ["kube-scheduler", "kube-scheduler-pack"],
    ["volcano", "volcano-binpack"],
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Group {
    Backfill,
    Weights,
    Limits,
    Scoring,
    Preemption,
    Scheduler,
}

impl Group {
    pub const fn title(self) -> &'static str {
        match self {
            Group::Backfill => "Backfill",
            Group::Weights => "Priority weights",
            Group::Limits => "Users' time limits",
            Group::Scoring => "Node scoring",
            Group::Preemption => "Preemption",
            Group::Scheduler => "The scheduler",
        }
    }
}

/// A change's group and name, and the sides without and with it.
pub(super) type Lever = (Group, &'static str, [Side; 2]);

/// The levers that apply to `base`, which runs `policy`, and a sentence about what they assume.
pub(super) fn of(subject: &Subject, base: &Side, policy: &Policy) -> (Vec<Lever>, &'static str) {
    let (mut levers, assumptions) = match policy.order.multifactor() {
        _ if policy.discipline.binds_pods() => {
            (of_kubernetes(subject, base, policy), "Kubernetes schedulers don't plan with time limits.")
        }
        _ if policy.hooks().schedule || policy.textbook().is_some() => (vec![exact_limits(base)], ""),
        Some(_) => (of_slurm(base, policy), "Weights and limits are tested with backfill on."),
        None => (of_slurm(base, policy), "Weights are tested with multifactor priority and backfill on."),
    };
    levers.retain(|(group, _, sides)| {
        let [left, right] = sides.each_ref().map(|side| side.policy_in(subject.source()).to_string());
        let differs = sides[0].change != sides[1].change || !is_same_policy(subject, [&left, &right]);
        // The jobs that are running in a snapshot have their limits already.
        let is_fixed =
            subject.source().is_snapshot() && (*group == Group::Limits || sides[1].change.is_some());
        differs && !is_fixed && subject.policy(&left).is_ok() && subject.policy(&right).is_ok()
    });
    (levers, assumptions)
}

fn exact_limits(base: &Side) -> Lever {
    (Group::Limits, "Make limits exact", [base.clone(), base.with("limits", "exact")])
}

fn of_slurm(base: &Side, policy: &Policy) -> Vec<Lever> {
    let [off, on] = match policy.has_backfill() {
        true => [base.with("backfill", "off"), base.clone()],
        false => [base.clone(), base.with("backfill", "on")],
    };
    let priority = policy.order.multifactor();
    let usual = if priority.is_some() { on.clone() } else { on.with("order", "multifactor") };
    // A factor only decides the order if it outweighs the others.
    let heaviest = priority.map_or(0, |priority| {
        let weights = &priority.weights;
        weights.age.max(weights.fairshare).max(weights.job_size)
    });
    let heavy = heaviest.saturating_mul(10).clamp(100_000, 1_000_000_000).to_string();
    let by_size = usual.with("weight-size", &heavy);
    let [small, large] = match priority.is_some_and(|priority| priority.favour_small) {
        true => [by_size.clone(), by_size.with("PriorityFavorSmall", "no")],
        false => [by_size.with("PriorityFavorSmall", "yes"), by_size],
    };
    let fair_share = match priority.is_some_and(|priority| priority.weights.fairshare == 0) {
        true => [usual.clone(), usual.with("weight-fairshare", &heavy)],
        false => [usual.with("weight-fairshare", "0"), usual.clone()],
    };
    vec![
        (Group::Backfill, "Turn backfill on", [off, on.clone()]),
        (Group::Weights, "Turn fair share on", fair_share),
        (Group::Weights, "Favor small jobs", [usual.clone(), small]),
        (Group::Weights, "Favor older jobs", [usual.clone(), usual.with("weight-age", &heavy)]),
        (Group::Weights, "Favor large jobs", [usual, large]),
        exact_limits(&on),
    ]
}

fn of_kubernetes(subject: &Subject, base: &Side, policy: &Policy) -> Vec<Lever> {
    let name = NamedPolicy::find(&policy.name).map_or("", |entry| entry.name);
    let switch = |policy: &str| [base.clone(), Side::named(policy)];
    let (kind, mut levers) = (policy.discipline.queue_kind(), Vec::new());
    for [spread, packed] in PACKING {
        levers.extend((name == spread).then(|| (Group::Scoring, "Use bin packing", switch(packed))));
        levers.extend((name == packed).then(|| (Group::Scoring, "Spread the pods", switch(spread))));
    }
    if kind.is_none() {
        levers.push((Group::Preemption, "Never preempt", [base.clone(), base.with("preempt", "never")]));
    } else if subject.source().scenario.queues.is_some() {
        let sides = [false, true].map(|is_on| Side { change: Some(Change::Reclaim(is_on)), ..base.clone() });
        levers.push((Group::Preemption, "Reclaim lent GPUs", sides));
    }
    for (other, label, policy) in [
        (None, "Use kube-scheduler", "kubernetes"),
        (Some(Kind::Kueue), "Use Kueue", "kueue"),
        (Some(Kind::Volcano), "Use Volcano", "volcano"),
        (Some(Kind::Kai), "Use KAI", "kai"),
    ] {
        let is_other = other.map(Kind::project) != kind.map(Kind::project);
        levers.extend(is_other.then(|| (Group::Scheduler, label, switch(policy))));
    }
    levers
}

/// Sorts the groups by their largest effect, and returns the headline. Effects are compared as ratios, so that halving
/// the wait counts as much as doubling it.
pub(super) fn rank(rows: &mut [Row]) -> String {
    let log_ratio = |row: &Row| {
        let total = row.total.as_ref().filter(|total| total.is_comparable);
        let secs = total.map_or([1.0; 2], |total| total.secs.map(|secs| secs.max(1.0)));
        (1e6 * libm::log(secs[1] / secs[0])) as i64
    };
    let strengths: Vec<_> = rows.iter().map(|row| (row.group, log_ratio(row).abs())).collect();
    rows.shared_sort_by_key(|row| {
        let of_group =
            strengths.iter().filter(|(group, _)| *group == row.group).map(|(_, strength)| *strength);
        (std::cmp::Reverse(of_group.max()), row.group.map(|group| group as u8), log_ratio(row))
    });
    let largest = rows.iter().min_by_key(|row| -log_ratio(row).abs());
    let Some((group, verdict)) = largest.and_then(|row| Some((row.group?, row.verdict?))) else {
        return String::new();
    };
    let name = group.title().to_lowercase();
    match verdict {
        Verdict::Better | Verdict::Worse => format!("Of these changes, {name} had the largest effect."),
        Verdict::TooFewRuns => "One workload isn't enough to rank these settings.".to_owned(),
        _ if verdict == Verdict::Uneven || rows.iter().any(Row::is_clear) => {
            format!("Of these changes, {name} may have the largest effect.")
        }
        _ if rows.iter().any(|row| matches!(row.verdict, Some(Verdict::NotComparable(_)))) => {
            "Not all of these settings can be compared.".to_owned()
        }
        _ => "None of these settings makes a clear difference.".to_owned(),
    }
}
