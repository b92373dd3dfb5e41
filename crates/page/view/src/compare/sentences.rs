//! Sentences that summarize a comparison.

use switchyard_actions::policy::{LimitChoice, policy_title};
use switchyard_actions::words::{counted, listed, moment, node_names, span};
use switchyard_engine::compare::Plan;
use switchyard_engine::comparison::Comparison;
use switchyard_engine::difference;
use switchyard_engine::recorded::{Check, Fit};
use switchyard_engine::replay::caveat;
use switchyard_engine::replicate::Replicate;
use switchyard_engine::verdict::ENOUGH;
use switchyard_format::{cut_off_share, described};
use switchyard_model::{Fleet, SimTime};
use switchyard_scheduler::metrics::CutOff;
use switchyard_scheduler::{Charge, Policy, Run, Span};
use switchyard_workload::LimitModel;

use super::results::Decision;

/// The noun for one workload: "part" or "seed".
fn noun(comparison: &Comparison<'_>) -> &'static str {
    if comparison.design.trace.is_some() { "part" } else { "seed" }
}

/// What goes before the headline and after it. A poor fit comes first, and has the recorded wait in it.
pub(super) fn recorded(check: &Check) -> (Vec<String>, Vec<String>) {
    let after = (check.rating() != Some(Fit::Poor))
        .then(|| check.rated(|wait, fit| format!("The recorded mean wait is {wait}, which is a {fit} fit.")));
    (check.warning().into_iter().collect(), after.into_iter().collect())
}

/// How to read a table whose first row is called `first`.
pub(super) fn reading(comparison: &Comparison<'_>, first: &str) -> String {
    match comparison.design.replicates.len() {
        0 | 1 => comparison.reading(first),
        n => format!(
            "SD is the standard deviation across the {n} workloads. The change is the mean difference from {first}. \
             If its approximate 95% confidence interval contains 0, there is no clear difference. Better / \
             worse / equal counts the workloads with each outcome, and p is the p-value of the sign test."
        ),
    }
}

/// What was run.
pub(super) fn scope(comparison: &Comparison<'_>) -> String {
    let design = comparison.design;
    let file = design.trace.as_ref().map_or("", |trace| &trace.name);
    let jobs = match &design.replicates[..] {
        [Replicate::Seed(only)] => format!("{} from seed {}", counted(only.jobs.into(), "job"), only.seed),
        [Replicate::Seed(first), .., Replicate::Seed(last)] => {
            format!(
                "{} for each seed from {} to {}",
                counted(first.jobs.into(), "job"),
                first.seed,
                last.seed
            )
        }
        [Replicate::Mix(kind, seed)] => format!("The {kind} mix from seed {seed}"),
        [Replicate::Mix(kind, first), .., Replicate::Mix(_, last)] => {
            format!("The {kind} mix for each seed from {first} to {last}")
        }
        [_] => file.to_owned(),
        parts => format!("{file} in {} parts", parts.len()),
    };
    format!(
        "{jobs}, on {}. Only the scheduler is simulated, without faults or your changes.",
        described(&design.fleet)
    )
}

/// The name of the workload that the curves and decisions come from.
pub(super) fn first_workload(comparison: &Comparison<'_>) -> String {
    match comparison.design.replicates.first() {
        Some(Replicate::Slice { of, .. }) => format!("part 1 of {of}"),
        Some(seed @ (Replicate::Seed(_) | Replicate::Mix(..))) => seed.to_string(),
        _ => "all jobs".to_owned(),
    }
}

/// The notice shown when a result is opened in the scene, including why the two may differ.
pub(super) fn opened(title: &str, policy: &Policy, at: SimTime) -> String {
    let caveat = if policy.discipline.is_per_pod() {
        " In the scene, a job's pods wait for each other, so jobs with several pods may start at other times than in the results."
    } else if at < SimTime::from_secs(60) {
        " The cluster has to elect a leader first, so the earliest jobs may start a few seconds later in the scene."
    } else if policy.charge() == Some(Charge::AtDispatch) {
        " In the scene, accounts are charged when a job ends rather than when it starts, so the order may \
         differ from the results."
    } else {
        ""
    };
    format!("The scene is paused at {}, using {title}.{caveat}", moment(at, SimTime::ZERO))
}

/// The work that time limits cut off, which no other metric shows. Variants that agree share a sentence.
pub(super) fn time_limits(
    comparison: &Comparison<'_>,
    titles: &[String],
    cut_offs: &[CutOff],
) -> Vec<String> {
    let across = match comparison.design.replicates.len() as u64 {
        0 | 1 => String::new(),
        n => format!(" across {}", counted(n, noun(comparison))),
    };
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for (title, cut_off) in titles.iter().zip(cut_offs).filter(|(_, cut_off)| cut_off.jobs > 0) {
        let (jobs, their) = (counted(cut_off.jobs, "job"), if cut_off.jobs == 1 { "its" } else { "their" });
        let share = cut_off_share(cut_off.share(), &comparison.design.fleet);
        let sentence = format!("{jobs}{across} hit {their} time limit; {share} never ran.");
        match groups.iter_mut().find(|(other, _)| *other == sentence) {
            Some((_, names)) => names.push(title.clone()),
            None => groups.push((sentence, vec![title.clone()])),
        }
    }
    let attributed = |(sentence, names): (String, Vec<String>)| {
        if names.len() == titles.len() { sentence } else { format!("With {}, {sentence}", listed(&names)) }
    };
    groups.into_iter().map(attributed).collect()
}

/// Caveats about the results.
pub(super) fn cautions(comparison: &Comparison<'_>, titles: &[String]) -> Vec<String> {
    let mut all = Vec::new();
    let (n, noun) = (comparison.design.replicates.len(), noun(comparison));
    if comparison.trials.len() > 1 && n < ENOUGH {
        let few = counted(n as u64, "workload");
        all.push(format!(
            "These results cover only {few}, and other jobs could change the outcome. Choose {ENOUGH} \
             or more {noun}s to see how much the results vary."
        ));
    }
    all.extend(comparison.design.policies.iter().find_map(caveat));
    for (name, trials) in titles.iter().zip(comparison.trials) {
        if let Some(first) = trials.iter().find_map(|trial| trial.never.as_ref()) {
            let jobs = counted(trials.iter().map(|trial| trial.summary.never_started as u64).sum(), "job");
            all.push(format!(
                "The results for {name} exclude {jobs} that never started. The first is {first}"
            ));
        }
    }
    all
}

/// Where `other` first departs from `reference`.
pub(super) fn decision(fleet: &Fleet, reference: &Run, other: &Run) -> Decision {
    let (first, second) = (&reference.policy, &other.policy);
    let Some(found) = difference::first(reference, other) else {
        return Decision {
            words: format!("{second} starts every job at the same time and on the same nodes as {first}."),
            place: None,
        };
    };
    let (acts, waits) = if found.in_first { (first, second) } else { (second, first) };
    let Span { job, start, backfilled, .. } = *found.start;
    let nodes = |span: &Span| node_names(fleet, &span.placement.nodes().collect::<Vec<_>>());
    let passing = if backfilled { " out of order" } else { "" };
    let rest = match found.otherwise {
        Some(same) if same.start == start => {
            format!(" on {}, while {waits} puts it on {}", nodes(found.start), nodes(same))
        }
        Some(later) => format!("{passing}. With {waits}, it waits {} longer", span(later.start.since(start))),
        None => format!("{passing}. With {waits}, it never starts"),
    };
    let words = format!("At {}, {acts} starts job {job}{rest}.", moment(start, SimTime::ZERO));
    Decision { words, place: Some((start.as_micros(), job)) }
}

/// The title of an item of `--policies`, such as "EASY backfill, backfill off".
pub(super) fn title_of(policy: &str) -> String {
    match policy.split_once('+').filter(|_| policy_title(policy) == policy) {
        Some((base, modifiers)) => {
            format!("{}, {}", policy_title(base), modifiers.replace('=', " ").replace('+', ", "))
        }
        None => policy_title(policy),
    }
}

/// What the page calls the variants.
pub fn titles(plan: &Plan) -> Vec<String> {
    let title = |(policy, limits): (&str, LimitModel)| {
        let said = limits != LimitModel::AsGiven;
        match LimitChoice::ALL.iter().find(|choice| said && choice.model == limits.to_string()) {
            Some(choice) => format!("{} · limits {}", title_of(policy), choice.title.to_lowercase()),
            None => title_of(policy),
        }
    };
    plan.variants().into_iter().map(title).collect()
}
