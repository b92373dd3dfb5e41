//! Builds the text of a forecast: its headline, pending reason and warnings.

use switchyard_model::{JobId, JobSpec, SharedSort, SimTime};
use switchyard_scheduler::Reason;
use switchyard_site::snapshot::Gap;

use super::answer::Findings;
use super::forecaster::Queued;
use super::kubernetes::QueuedCluster;
use super::paragraph::Paragraph;
use super::play::starts;
use super::range::AT_ONCE;
use super::runtimes::UNLIMITED;
use super::slurm::diagnosis;
use super::words::{NO_NEW_JOBS, counted, grouped, pending_reason, reported_reason, span, why};
use super::{LiveCluster, Range, Start, Unknown, UnknownKind, evidence};

/// How many warnings about missing facts go in a job's headline. The rest are listed as cautions.
const IN_HEADLINE: usize = 3;

pub(super) fn headline(findings: &Findings<'_>) -> Paragraph {
    let approximate = findings.approximate_after(findings.runs);
    times(findings)
        .and(rest_of_manifest(findings))
        .and(approximate.map(|at| format!("Times after {} are approximate.", findings.live.time(at))))
}

/// If the question names a manifest whose parts start separately, a sentence about the one that starts last.
fn rest_of_manifest(findings: &Findings<'_>) -> Option<String> {
    let (live, first) = (findings.live, findings.focus.filter(|_| findings.question.job.is_none())?.spec.id);
    let jobs = crate::kubernetes::jobs_of_manifest(live, findings.question.find.trim());
    let pending = jobs.iter().copied().filter(|job| live.started(*job).is_none());
    let last = pending.max_by_key(|job| findings.range(*job).about.bound())?;
    (last != first).then(|| {
        let (count, start) = (grouped(jobs.len()), findings.range(last).sentence(live));
        format!(
            "The manifest has {count} parts that start separately. The last, {}, {start}.",
            live.label(last)
        )
    })
}

fn times(findings: &Findings<'_>) -> Paragraph {
    let Findings { live, question, queue, .. } = findings;
    if let Some(headline) = QueuedCluster::of(live).and_then(|cluster| cluster.headline(findings)) {
        return headline;
    }
    let text = question.find.trim();
    if let Some(queued @ Queued { spec, .. }) = findings.focus {
        let id = live.label(spec.id);
        let subject = match (question.job, findings.found.len()) {
            (Some(_), _) => format!("Job {id}"),
            (None, 1) => format!("Your job {id}"),
            (None, found) => format!("Your job {id} (the first of {})", grouped(found)),
        };
        let text = of_job(findings, &subject, spec);
        let is_stuck = findings.range(spec.id).about == Start::Never;
        return if is_stuck { text.and(diagnosis::root_cause(live, queued)) } else { text };
    }
    if let Some(words) = question.job.or(live.find(text).first().copied()).and_then(|job| runs(findings, job))
    {
        return words;
    }
    if let Some(job) = live.ended_job(text) {
        return job.account;
    }
    if !text.is_empty() {
        return Paragraph::new(format!("No pending job matches \"{text}\"."));
    }
    let doubtful =
        queue.iter().filter_map(|one| Some((one.spec.id, findings.unknowns_of(one.spec.id).first()?)));
    let Some((job, worst)) = doubtful.min_by_key(|(_, unknown)| unknown.kind) else {
        return of_queue(findings);
    };
    let which = match findings.unknowns.len() {
        1 => format!("The forecast for job {} is uncertain", live.label(job)),
        jobs => {
            format!("The forecasts are uncertain for {}, such as {}", counted(jobs, "job"), live.label(job))
        }
    };
    of_queue(findings)
        .and([which + "."])
        .and(estimate(live, job))
        .and(reported_first(live, job, worst))
        .and(worst.statements())
}

/// A sentence with Slurm's own estimate of the job's start, if it gave one.
fn estimate(live: &LiveCluster, job: JobId) -> Option<String> {
    Some(format!("Slurm's own estimate is {}.", live.time(live.reported(job)?.expected_start?)))
}

/// Slurm's pending reason, if it has to precede a warning about incomplete files.
fn reported_first(live: &LiveCluster, job: JobId, unknown: &Unknown) -> Option<String> {
    let is_missing = unknown.kind == UnknownKind::Incomplete && !live.reported_reason(job).is_empty();
    is_missing.then(|| reported_reason(live, job))
}

/// Joins adjacent warnings about what isn't modeled into one sentence.
fn merge_unmodeled(unknowns: &[Unknown]) -> Vec<Unknown> {
    let merged = |group: &[Unknown]| {
        let things: Vec<&str> = group.iter().filter_map(|one| one.unmodeled.as_deref()).collect();
        let first = group[0].clone();
        if things.is_empty() {
            first
        } else {
            Unknown { sentence: Gap::unmodeled_sentence(&things), ..first }
        }
    };
    unknowns.chunk_by(|one, next| one.unmodeled.is_some() && next.unmodeled.is_some()).map(merged).collect()
}

/// When a job starts, or why that is unknown.
fn of_job(findings: &Findings<'_>, subject: &str, spec: &JobSpec) -> Paragraph {
    let (live, range) = (findings.live, findings.range(spec.id));
    let all = findings.unknowns_of(spec.id);
    let named = merge_unmodeled(&all[..all.len().min(IN_HEADLINE)]);
    // If several warnings suggest the same command, print it only after the last of them.
    let words = |(place, one): (usize, &Unknown)| {
        let is_repeated = named[place + 1..].iter().any(|later| later.command == one.command);
        if is_repeated { vec![one.sentence.clone()] } else { one.statements() }
    };
    let unknowns = named.iter().enumerate().flat_map(words).collect::<Vec<_>>();
    if let Some(headline) = super::kubernetes::headline_of_pod(findings, subject, &unknowns) {
        return headline;
    }
    let start = |doubt: &str| match findings.calibrated(spec) {
        Some(calibrated) => {
            let is_immediate = range.about.bound() <= live.initial.at + AT_ONCE;
            let when = if is_immediate {
                "immediately".to_owned()
            } else {
                format!("around {}", range.about.words(live))
            };
            Paragraph::new(format!("{subject} {}.", calibrated.sentence(live)))
                .and([format!("It should start {when} {NO_NEW_JOBS}{doubt}.")])
        }
        None => Paragraph::new(format!("{subject} {}{doubt}.", range.sentence(live))),
    };
    if let Some(limit) = live.evidence.refusal(spec.id).filter(|_| range.about == Start::Never) {
        return start("").and([limit.to_owned()]);
    }
    if unknowns.is_empty() {
        let is_stuck = range.about == Start::Never && !live.evidence.is_kubernetes;
        let reason = findings.focus.and_then(|one| one.reason.as_ref()).filter(|_| is_stuck);
        return start("").and(reason.map(|reason| why(live, spec.id, Some(reason), false)));
    }
    if !findings.is_unexplained(spec.id) {
        return start(", but this is uncertain").and(unknowns);
    }
    let bound = match range.earliest {
        Start::Never | Start::Unknown => None,
        earliest if earliest.bound() > live.initial.at + AT_ONCE => {
            Some(format!("It is not expected to start before {}.", live.time(earliest.bound())))
        }
        _ => evidence::last_end(live, spec).map(|end| {
            format!("The jobs currently running on its eligible nodes will end by {}.", live.time(end))
        }),
    };
    let reported = all.first().and_then(|first| reported_first(live, spec.id, first));
    Paragraph::new(format!("{subject} has no reliable start time."))
        .and(estimate(live, spec.id))
        .and(reported)
        .and(unknowns)
        .and(bound)
}

fn of_queue(findings: &Findings<'_>) -> Paragraph {
    let Findings { live, queue, .. } = findings;
    if !queue.is_empty() {
        Paragraph::new(starts_of(findings, &counted(queue.len(), "pending job")))
    } else if live.evidence.stuck_pods.count_starting() > 0 {
        Paragraph::new("No jobs are waiting for a node.")
    } else if !live.unread_jobs().is_empty() {
        Paragraph::new("The forecast can't tell whether any jobs are pending.")
    } else if live.evidence.lacks_jobs {
        Paragraph::new("These files have no list of jobs, so they don't show whether any are pending.")
            .and(["Add the output of `squeue --long`.".to_owned()])
    } else {
        Paragraph::new("No jobs are pending.")
    }
}

/// When the pending jobs start. `jobs` is what the sentence calls them.
pub(super) fn starts_of(findings: &Findings<'_>, jobs: &str) -> String {
    let Findings { live, queue, .. } = findings;
    let abouts: Vec<Start> = queue.iter().map(|one| findings.range(one.spec.id).about).collect();
    let mut known: Vec<SimTime> = abouts.iter().filter_map(|about| about.at()).collect();
    known.shared_sort();
    let time = |at: &SimTime| live.time(*at);
    match (known.get(queue.len().saturating_sub(1) / 2), known.last()) {
        (_, None) if queue.iter().any(|one| findings.is_unexplained(one.spec.id)) => {
            format!("Of {jobs}, none has a known start time.")
        }
        (_, None) => format!("Of {jobs}, none will start within this forecast."),
        (_, Some(last)) if known.len() == 1 => {
            format!("Of {jobs}, only one should start, at around {}.", time(last))
        }
        (Some(half), Some(last)) if half < last && known.len() == queue.len() => format!(
            "Of {jobs}, the middle one should start around {} and the last around {} {NO_NEW_JOBS}.",
            time(half),
            time(last)
        ),
        (_, Some(last)) => format!(
            "Of {jobs}, {} should start, the last of them around {} {NO_NEW_JOBS}.",
            grouped(known.len()),
            time(last)
        ),
    }
}

/// A sentence about when a running job should end.
pub(super) fn runs(Findings { live, question, runs, .. }: &Findings<'_>, job: JobId) -> Option<Paragraph> {
    let (start, spec) = (live.started(job)?, &live.jobs.iter().find(|one| one.spec.id == job)?.spec);
    if let Some(problem) = live.evidence.stuck_pods.headline(live, job) {
        return Some(problem);
    }
    let running = format!("Job {} has been running since {}", live.label(job), live.time(start));
    let state = diagnosis::of_running(live, job).to_owned();
    if spec.limit >= UNLIMITED || live.pods.as_ref().is_some_and(|pods| pods.lacks_deadline(job)) {
        return Some(Paragraph::new(running + " and has no time limit.").and([state]));
    }
    let ends: Vec<Start> =
        (0..runs.len()).map(|run| Start::At(start + live.runtime(spec, question.seed, run))).collect();
    let end = Range::of(&ends);
    let (about, latest) = (end.about.words(live), end.latest_words(live));
    let end = format!("It should end around {about} (by {latest} if it runs to its time limit).");
    Some(Paragraph::new(running + ".").and([end, state]))
}

/// Why the selected job is pending, and what its user can do.
pub(super) fn reason(findings: &Findings<'_>) -> String {
    let Some(queued @ Queued { spec, .. }) = findings.focus else { return String::new() };
    let text =
        Paragraph::new(cause_and_place(findings)).and(diagnosis::root_cause(findings.live, queued)).text();
    diagnosis::with_next_step(findings.live, spec.id, findings.range(spec.id).about, text)
}

fn cause_and_place(findings: &Findings<'_>) -> String {
    let Some(queued @ Queued { spec, reason }) = findings.focus else { return String::new() };
    let live = findings.live;
    if let Some(comparison) = QueuedCluster::of(live).and_then(|cluster| cluster.comparison(spec)) {
        return comparison;
    }
    let unknowns = findings.unknowns_of(spec.id);
    if live.evidence.is_incomplete(spec.id) {
        // With incomplete files, the job's queue position is unknown, so give only its pending reason.
        return pending_reason(live, queued, unknowns).0;
    }
    let ahead = findings.queue.iter().take_while(|one| one.spec.id != spec.id);
    let ahead = ahead.filter(|one| one.spec.terms.partition == spec.terms.partition).count();
    let simulated = why(live, spec.id, reason.as_ref(), true);
    let cause = match reason {
        _ if !findings.is_unexplained(spec.id) => simulated,
        Some(Reason::Held) => simulated,
        _ if live.pods.as_ref().is_some_and(|pods| pods.may_get_node(spec.id)) => simulated,
        _ if live.evidence.is_kubernetes
            && (live.reported_reason(spec.id).is_empty() || live.pods.is_none()) =>
        {
            simulated
        }
        _ if !live.evidence.is_kubernetes && (reason.is_none() || live.evidence.limit(spec.id).is_some()) => {
            reported_reason(live, spec.id)
        }
        _ if !live.evidence.is_kubernetes => format!(
            "{} The simulation finds a different obstacle. {simulated}",
            reported_reason(live, spec.id)
        ),
        _ => format!("The simulation can't reproduce the reported reason. {simulated}"),
    };
    let is_held = *reason == Some(Reason::Held);
    // Whether `cause` already gives the reason that the cluster reported.
    let is_quoted = match live.evidence.refusal(spec.id) {
        _ if live.evidence.is_kubernetes => is_held && live.pods.is_none() && !live.evidence.lacks_nodes,
        _ if findings.is_unexplained(spec.id) => true,
        Some(refusal) => live.evidence.limit(spec.id).is_some_and(|limit| limit.words() == refusal),
        None => is_held,
    };
    let is_suspended = diagnosis::is_suspended(live, spec.id);
    let pending = if is_suspended && !is_quoted {
        "is suspended and ".to_owned()
    } else if is_suspended || live.evidence.lacks_submit_times {
        String::new()
    } else {
        format!("has been pending for {} and ", span(live.initial.at.since(spec.submit)))
    };
    let mut text = format!(
        "{cause} It {pending}is number {} in {}.",
        grouped(ahead + 1),
        spec.terms
            .partition
            .as_ref()
            .map_or_else(|| "the queue".to_owned(), |name| format!("partition {name}"))
    );
    if let Some(said) = live.reported(spec.id).filter(|said| !is_quoted && !said.reason.is_empty()) {
        let expected =
            said.expected_start.map(|at| format!(", expected start {}", live.time(at))).unwrap_or_default();
        let is_same = reason.as_ref().is_some_and(|reason| reason.slurm_code() == &*said.reason);
        if live.evidence.is_kubernetes || is_same || matches!(&*said.reason, "Priority" | "Resources") {
            text += &format!(" The cluster reported: {}{expected}.", said.reason.trim_end_matches('.'));
        } else {
            text = Paragraph::new(text)
                .and([diagnosis::quote(&said.reason)])
                .and(estimate(live, spec.id))
                .text();
        }
    }
    text
}

/// Whether the files are too incomplete to give a start time to the selected job, or to any pending job if none is selected.
pub(super) fn has_no_times(Findings { live, queue, focus, .. }: &Findings<'_>) -> bool {
    let is_incomplete = |one: &Queued| live.evidence.is_incomplete(one.spec.id);
    focus.map_or_else(|| !queue.is_empty() && queue.iter().all(is_incomplete), is_incomplete)
}

/// Whether the answer gives a simulated time for any of the jobs that it is about.
fn shows_times(findings: &Findings<'_>) -> bool {
    let Findings { live, question, focus, found, .. } = findings;
    let has_time = |one: &Queued| match findings.range(one.spec.id).about {
        Start::At(_) => true,
        Start::After(at) => at > live.initial.at + AT_ONCE,
        Start::Never | Start::Unknown => false,
    };
    let has_end = |job: JobId| {
        live.started(job).is_some()
            && !live.evidence.stuck_pods.contains(job)
            && !live.pods.as_ref().is_some_and(|pods| pods.lacks_deadline(job))
    };
    let asked = || question.job.or(live.find(question.find.trim()).first().copied());
    !question.what_ifs.is_empty()
        || focus.map_or_else(
            || found.iter().any(|(_, one)| has_time(one)) || asked().is_some_and(has_end),
            has_time,
        )
}

/// Explains how the start times were simulated, and gives the selected job's start if every job runs to its time limit.
pub(super) fn spread(findings: &Findings<'_>) -> String {
    if has_no_times(findings) || !shows_times(findings) {
        return String::new();
    }
    let by_limits = findings.focus.and_then(|one| findings.range(one.spec.id).by_limits.at());
    let source = source_of_spread(findings);
    match by_limits.filter(|_| findings.runs.len() > 1) {
        Some(at) => {
            format!("{source} If every job runs to its time limit, it starts at {}.", findings.live.time(at))
        }
        None => source,
    }
}

/// Where the calibrated ranges come from, or why there are none.
pub(super) fn calibration(findings: &Findings<'_>) -> String {
    let Findings { live, focus, .. } = findings;
    let Some(calibration) = findings.calibration else { return String::new() };
    match focus.filter(|one| calibration.has_ranges() && findings.calibrated(&one.spec).is_none()) {
        Some(one) if live.is_eligible(&one.spec) => {
            "This job has no calibrated range, because it has no expected start.".to_owned()
        }
        Some(_) => "This job has no calibrated range, because it isn't eligible to start yet.".to_owned(),
        None => calibration.sentence(),
    }
}

fn source_of_spread(findings: &Findings<'_>) -> String {
    if let Some(guessed) = QueuedCluster::spread(findings) {
        return guessed;
    }
    let runs = findings.focus.map_or(findings.runs.len(), |one| starts(findings.runs, one.spec.id).len());
    let source = match runs {
        _ if findings.queue.is_empty() => return String::new(),
        0 | 1 => "Every job is assumed to run until its time limit".to_owned(),
        runs if findings.live.evidence.is_kubernetes && !findings.live.limit_use.has_history() => {
            format!(
                "The simulated times come from {runs} runs in which a pod can end at any time up to its deadline"
            )
        }
        runs => {
            let varies = findings.focus.is_none() && findings.runs.iter().any(|run| run.gave_up);
            let (up_to, source) = (if varies { "up to " } else { "" }, findings.live.limit_use.source());
            format!("The simulated times come from {up_to}{runs} runs based on {source}")
        }
    };
    format!("{source}. They are not guarantees, because jobs that are submitted later could start first.")
}

pub(super) fn cautions(
    findings: &Findings<'_>,
    reached: Option<SimTime>,
    approximate_after: Option<SimTime>,
) -> Vec<String> {
    let live = findings.live;
    let mut doubts: Vec<String> = Vec::new();
    if let Some(Queued { spec, .. }) = findings.focus {
        doubts.extend(findings.unknowns_of(spec.id).iter().skip(IN_HEADLINE).map(Unknown::words));
        let ahead = findings.queue.iter().take_while(|one| one.spec.id != spec.id);
        let rivals =
            ahead.filter(|one| one.spec.terms.partition == spec.terms.partition).map(|one| one.spec.id);
        let own = findings.unknowns_of(spec.id);
        let mut others = rivals
            .filter_map(|job| Some((job, findings.unknowns_of(job).iter().find(|one| !own.contains(one))?)));
        if let Some((job, unknown)) = others.next() {
            doubts.push(format!(
                "The forecast is uncertain for {} ahead of it, such as {}. {}",
                counted(1 + others.count(), "job"),
                live.label(job),
                unknown.words()
            ));
        }
    }
    let stopped =
        reached.map(|at| format!("To limit computation time, some runs stop at {}.", live.time(at)));
    doubts.extend(approximate_after.map(|at| {
        format!(
            "To limit computation time, some runs skip backfill cycles and other scheduling passes after {}.",
            live.time(at)
        )
    }));
    // The headline of a job without times has already said what the files lack.
    let is_relevant = if live.evidence.is_kubernetes {
        shows_times(findings)
    } else {
        (findings.focus.is_none() || !has_no_times(findings))
            && live.ended_job(findings.question.find.trim()).is_none()
    };
    let of_files = live.evidence.cautions.iter().filter(|_| is_relevant).cloned();
    doubts.into_iter().chain(of_files).chain(stopped).collect()
}
