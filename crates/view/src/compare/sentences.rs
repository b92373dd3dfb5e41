//! What a comparison comes to, in words.

use switchyard_experiment::comparison::{Comparison, ENOUGH};
use switchyard_experiment::difference;
use switchyard_experiment::replicate::Replicate;
use switchyard_experiment::text::described;
use switchyard_model::{Fleet, SimDuration, SimTime};
use switchyard_scheduler::{Charge, Policy, Run, Span};

use super::results::Decision;
use crate::words::{counted, moment, node_names, span};

/// Rounded to seconds, from ten minutes on to minutes.
pub(super) fn duration(secs: f64) -> String {
    if secs < 0.5 {
        return "0 s".to_owned();
    }
    let unit = if secs < 600.0 { 1.0 } else { 60.0 };
    span(SimDuration::from_secs(((secs / unit).round() * unit) as u64))
}

/// What one of the workloads is called.
fn noun(comparison: &Comparison<'_>) -> &'static str {
    if comparison.design.trace.is_some() { "part" } else { "seed" }
}

/// The mean wait of the best of the other policies, against that of the first.
pub(super) fn headline(comparison: &Comparison<'_>, titles: &[String]) -> String {
    let waits = comparison.figures.first().map_or(&[][..], |compared| &compared.rows);
    let mut rows = titles.iter().zip(waits);
    let ran = comparison.trials.iter().flatten().find(|trial| trial.summary.jobs > 0);
    let (Some((first, base)), Some(trial)) = (rows.next(), ran) else {
        return "No job could start on these machines.".to_owned();
    };
    let theirs = duration(base.sample.mean);
    let best = rows.min_by(|a, b| a.1.sample.mean.total_cmp(&b.1.sample.mean));
    let Some((name, row, paired)) = best.and_then(|(name, row)| Some((name, row, row.paired?))) else {
        let (jobs, all) = (counted(trial.summary.jobs as u64, "job"), duration(trial.summary.makespan_secs));
        return format!("With {first}, {jobs} ran in {all} and waited {theirs} on average.");
    };
    let (own, n) = (duration(row.sample.mean), row.sample.n);
    if !comparison.any_waited() {
        return "No job waits under any of these: the machines are too large to tell policies apart."
            .to_owned();
    }
    if paired.equal == n {
        return format!("Jobs wait {theirs} on average, with {name} as with {first}.");
    }
    let (way, count) =
        if paired.difference.mean < 0.0 { ("shorter", paired.better) } else { ("longer", paired.worse) };
    let signs = format!("{way} in {count} of {}", counted(n, noun(comparison)));
    let evidence = match n {
        1 => String::new(),
        _ if row.is_clear() && n >= ENOUGH as u64 => format!(": {signs}"),
        _ => format!(": {signs}, which may be chance"),
    };
    format!("Jobs wait {own} on average with {name}, {theirs} with {first}{evidence}.")
}

/// What was run.
pub(super) fn scope(comparison: &Comparison<'_>) -> String {
    let design = comparison.design;
    let file = design.trace.as_ref().map_or("", |trace| &trace.name);
    let jobs = match &design.replicates[..] {
        [Replicate::Seed(only)] => format!("{} of seed {}", counted(only.jobs.into(), "job"), only.seed),
        [Replicate::Seed(first), .., Replicate::Seed(last)] => {
            format!(
                "{} for each seed from {} to {}",
                counted(first.jobs.into(), "job"),
                first.seed,
                last.seed
            )
        }
        [_] => file.to_owned(),
        parts => format!("{file} in {} parts", parts.len()),
    };
    format!("{jobs}, on {}. The scheduler alone: no faults, none of your acts.", described(&design.fleet))
}

/// The workload that curves and decisions are of.
pub(super) fn first_workload(comparison: &Comparison<'_>) -> String {
    match comparison.design.replicates.first() {
        Some(Replicate::Slice { of, .. }) => format!("part 1 of {of}"),
        Some(seed @ Replicate::Seed(_)) => seed.to_string(),
        _ => "all jobs".to_owned(),
    }
}

/// What the scene was opened at, and why it may depart from the results.
pub(super) fn opened(title: &str, policy: &Policy, at: SimTime) -> String {
    let caveat = if at < SimTime::from_secs(60) {
        " The cluster first elects a leader, so the earliest jobs may start some seconds later here."
    } else if policy.charge() == Some(Charge::AtDispatch) {
        " Here teams are charged as a job ends, not as it starts, so the order may differ from the results."
    } else {
        ""
    };
    format!("The scene shows {title} at {}, paused.{caveat}", moment(at, SimTime::ZERO))
}

/// What a reader has to know before believing the figures.
pub(super) fn cautions(comparison: &Comparison<'_>, titles: &[String]) -> Vec<String> {
    let mut all = Vec::new();
    let (n, noun) = (comparison.design.replicates.len(), noun(comparison));
    if comparison.trials.len() > 1 && n < ENOUGH {
        let few = counted(n as u64, "workload");
        all.push(format!("Only {few}: other jobs may turn the differences around. Choose {ENOUGH} {noun}s or more to see the spread."));
    }
    for (name, trials) in titles.iter().zip(comparison.trials) {
        if let Some(first) = trials.iter().find_map(|trial| trial.never.as_ref()) {
            let jobs = counted(trials.iter().map(|trial| trial.summary.never_started as u64).sum(), "job");
            all.push(format!(
                "The figures of {name} leave out {jobs} that never started; the first is {first}"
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
            words: format!("{second} starts every job when and where {first} does."),
            place: None,
        };
    };
    let (acts, waits) = if found.in_first { (first, second) } else { (second, first) };
    let Span { job, start, backfilled, .. } = *found.start;
    let nodes = |span: &Span| node_names(fleet, &span.placement.nodes().collect::<Vec<_>>());
    let passing = if backfilled { " out of turn" } else { "" };
    let rest = match found.otherwise {
        Some(same) if same.start == start => {
            format!(" on {}; {waits} puts it on {}", nodes(found.start), nodes(same))
        }
        Some(later) => format!("{passing}; with {waits} it waits {} longer", span(later.start.since(start))),
        None => format!("{passing}; with {waits} it never starts"),
    };
    let words = format!("At {}, {acts} starts job {job}{rest}.", moment(start, SimTime::ZERO));
    Decision { words, place: Some((start.as_micros(), job)) }
}
