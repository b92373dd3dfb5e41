//! Suggests changes that could help one job or the whole queue, and measures the gain from each by simulating
//! it.
//!
//! Each remedy is simulated separately, and suggested if it saves at least two minutes.
//!
//! | for | remedies tried |
//! |---|---|
//! | one job | two shorter limits, the longest that its partitions and QOS allow, two other partitions that are open to the job, top priority, releasing a hold |
//! | the queue | shortest limit first |
//! | both | resuming nodes, turning on reclaim, backfill, a `bf_window` covering the longest limit, twice the `bf_max_job_test`, no `bf_max_job_user` |

use switchyard_format::capital;
use switchyard_model::{Destination, SharedSort, SimDuration, SimTime};
use switchyard_scheduler::Reason;

use super::answer::Findings;
use super::budget::{Budget, FULL_RUNS};
use super::effect::{Effect, paired};
use super::forecaster::Queued;
use super::play::Played;
use super::range::mean;
use super::read::KUBERNETES;
use super::runtimes::UNLIMITED;
use super::slurm::{diagnosis, outages, requested_partitions, time_limits};
use super::{Change, ChangeKind, Line, Start};

/// The smallest gain worth reporting, in seconds.
const WORTHWHILE: i64 = 120;
/// The number of other partitions to try.
const PARTITIONS: usize = 2;
const BY_OPERATOR: &str = "This requires an operator.";
const BY_PRIORITY_CLASS: &str = "Recreate the pod with the highest PriorityClass. This assumes that the class has preemptionPolicy: Never.";
const BY_JOB_PRIORITY: &str = "Resubmit the job with a priority class that is higher than every other job's.";
const BY_RECLAIM: &str = "This preempts other teams' jobs and requires an operator.";
const BY_CONF: &str = "Set this in SchedulerParameters.";

pub(super) struct Candidate {
    pub(super) change: Change,
    /// Who can make the change, and under what conditions.
    how: String,
    /// Whether the change tunes a backfill parameter, such as `bf_window`.
    tunes_backfill: bool,
}

fn candidate(kind: ChangeKind, text: String, how: &str) -> Candidate {
    Candidate { change: Change(kind, text), how: how.to_owned(), tunes_backfill: false }
}

pub(super) fn candidates(findings: &Findings<'_>) -> Vec<Candidate> {
    let Findings { live, queue, focus, found, .. } = findings;
    if found.is_empty() && focus.is_none() {
        return Vec::new();
    }
    let is_releasable = |job| live.is_releasable(job) && live.queue_manager().is_none();
    let blocked = focus.filter(|one| one.reason == Some(Reason::Held) && !is_releasable(one.spec.id));
    if blocked.is_some_and(|one| live.evidence.is_kubernetes || live.evidence.refusal(one.spec.id).is_none())
    {
        return Vec::new();
    }
    // Suggest no remedy if the simulation can't reproduce the job's pending reason.
    if focus.is_some_and(|one| findings.is_unexplained(one.spec.id)) {
        return Vec::new();
    }
    let is_incomplete = |one: &Queued| live.evidence.is_incomplete(one.spec.id);
    if focus.map_or_else(|| found.iter().all(|(_, one)| is_incomplete(one)), is_incomplete) {
        return Vec::new();
    }
    let mut all = focus.map(|one| for_job(findings, one)).unwrap_or_default();
    if blocked.is_some() {
        return all;
    }
    let out = &live.initial.unavailable;
    if !out.is_empty() {
        let names: Vec<&str> = out.iter().filter_map(|one| Some(&*live.fleet.node(one.node)?.name)).collect();
        let list = if names.len() > 3 { "all".to_owned() } else { names.join(",") };
        let reasons = outages::with_reasons(live).map(|reasons| reasons + " ").unwrap_or_default();
        all.push(candidate(ChangeKind::Resume, list, &(reasons + BY_OPERATOR)));
    }
    if let Some(params) = live.policy.discipline.slurm_params() {
        let longest = live.jobs.iter().map(|job| minutes(job.spec.limit)).max().unwrap_or(0).min(43_200);
        let tested = params.bf_max_job_test as usize;
        let settings = [
            (!params.has_backfill(), "backfill=on".to_owned(), "SchedulerType=sched/backfill."),
            (
                params.has_backfill() && longest > params.bf_window.into(),
                format!("bf_window={longest}"),
                BY_CONF,
            ),
            (
                params.has_backfill() && queue.len() > tested,
                format!("bf_max_job_test={}", 2 * tested),
                BY_CONF,
            ),
            (params.has_backfill() && params.bf_max_job_user > 0, "bf_max_job_user=0".to_owned(), BY_CONF),
        ];
        all.extend(settings.into_iter().filter(|one| one.0).map(|(_, text, how)| Candidate {
            tunes_backfill: params.has_backfill(),
            ..candidate(ChangeKind::Policy, text, how)
        }));
    }
    if focus.is_none() {
        all.push(candidate(
            ChangeKind::Policy,
            "order=shortest".to_owned(),
            "The job with the shortest time limit goes first, regardless of priority.",
        ));
    }
    if &*live.policy.name == KUBERNETES {
        all.retain(|one| matches!(one.change.0, ChangeKind::Resume | ChangeKind::Top));
        all.push(candidate(ChangeKind::Reclaim, "on".to_owned(), BY_RECLAIM));
    }
    all.retain(|one| one.change.check(live).is_ok());
    all
}

/// Removes and returns the candidates that the budget has no room for. Also returns the budget for each run of the others.
pub(super) fn within(
    budget: Budget,
    findings: &Findings<'_>,
    all: &mut Vec<Candidate>,
) -> (Vec<Candidate>, Budget) {
    // Runs that skip backfill cycles can't tell what other backfill settings would do.
    let is_approximate = findings.approximate_after(findings.runs).is_some();
    let mut skipped: Vec<Candidate> =
        all.extract_if(.., |one| is_approximate && one.tunes_backfill).collect();
    let Some(job) = findings.focus.map(|one| one.spec.id) else { return (skipped, budget) };
    let spent: u64 = findings.runs.iter().map(|run| run.cost_of(job)).sum();
    let spent = spent / findings.runs.len().clamp(1, FULL_RUNS) as u64;
    let affordable = budget.remedies(spent);
    if affordable < all.len() {
        // A job with top priority usually starts early, which makes its runs cheap.
        all.shared_sort_by_key(|one| one.change.0 != ChangeKind::Top);
        skipped.splice(..0, all.split_off(affordable.max(budget.allows_brief(spent).into())));
    }
    (skipped, if affordable == 0 { budget.brief() } else { budget })
}

pub(super) fn not_tried(skipped: &[Candidate]) -> Option<Line> {
    let changes: Vec<String> = skipped.iter().map(|one| one.change.to_string()).collect();
    let words = "To limit computation time, these changes were not tried:".to_owned();
    (!skipped.is_empty()).then(|| Line { words, detail: changes.join("; ") + ".", ..Line::default() })
}

fn for_job(findings: &Findings<'_>, Queued { spec, reason }: &Queued) -> Vec<Candidate> {
    let (site, id) = (&findings.live.site, findings.live.label(spec.id));
    let is_held = *reason == Some(Reason::Held);
    let held = if is_held {
        Some(spec.id).filter(|job| findings.live.is_releasable(*job))
    } else {
        diagnosis::held_predecessor(findings.live, spec)
    };
    if let Some(job) = held {
        let how = diagnosis::how_to_release(findings.live, job);
        return vec![candidate(ChangeKind::Release, findings.live.label(job), &how)];
    }
    let asked = minutes(spec.limit);
    let mut limits = match reason {
        Some(Reason::PartitionTimeLimit { .. } | Reason::Held) => Vec::new(),
        // Leave a margin, so that the job still fits at the next backfill cycle.
        Some(Reason::WouldDelayReservation { left, .. }) => {
            vec![asked / 2, minutes(*left).saturating_sub(2) / 5 * 5]
        }
        Some(Reason::ReservedNodes { start, .. }) => {
            vec![asked / 4, minutes(start.since(findings.live.initial.at)).saturating_sub(2) / 5 * 5]
        }
        _ if spec.limit >= UNLIMITED => vec![1_440, 240],
        _ => vec![asked / 2, asked / 4],
    };
    limits.dedup();
    limits.retain(|limit| (5..asked).contains(limit));
    if findings.live.slurm.is_some() {
        for limit in time_limits::allowed(findings.live, spec) {
            if !limits.contains(&limit) {
                limits.push(limit);
            }
        }
    }
    let mut all = Vec::new();
    for limit in limits {
        let time = SimTime::from_secs(limit * 60);
        let how = format!("If that is enough time, run: scontrol update job={id} TimeLimit={time}");
        all.push(candidate(ChangeKind::Limit, format!("{id}={time}"), &how));
    }
    let (own, (_, each)) = (site.destination(&spec.terms), spec.shape.parts());
    let requested = requested_partitions(findings.live, spec);
    let others = site.partitions.iter().enumerate().filter(|(place, other)| {
        let suits = |node: &_| {
            findings.live.fleet.node(*node).is_some_and(|node| (node.capacity.gpus > 0) == (each.gpus > 0))
        };
        own != Destination::Partition(*place)
            && !requested.contains(&&*other.name)
            && !other.down
            && !findings.live.evidence.access.iter().any(|access| access.refuses(&other.name, spec, site))
            && other.max_time.is_none_or(|most| spec.limit <= most)
            && other.nodes.as_ref().is_none_or(|nodes| nodes.iter().any(suits))
    });
    for (_, other) in others.take(PARTITIONS) {
        let how = format!(
            "If you have access to that partition, run: scontrol update job={id} Partition={}",
            other.name
        );
        all.push(candidate(ChangeKind::Move, format!("{id}={}", other.name), &how));
    }
    let how = match findings.live.queue_manager() {
        Some(_) => BY_JOB_PRIORITY,
        None if findings.live.evidence.is_kubernetes => BY_PRIORITY_CLASS,
        None => BY_OPERATOR,
    };
    all.extend((!is_held).then(|| candidate(ChangeKind::Top, id, how)));
    all
}

const fn minutes(duration: SimDuration) -> u64 {
    duration.as_micros() / 60_000_000
}

/// One line for each change that helps, best first, and then one line for all that don't.
pub(super) fn judged(findings: &Findings<'_>, tried: &[(&Candidate, &[Played])]) -> Vec<Line> {
    let (mut lines, mut useless) = (Vec::<Line>::new(), Vec::new());
    let mut hidden = String::new();
    for (Candidate { change, how, .. }, runs) in tried {
        let Some((secs, gain, detail)) = gain(findings, change, runs) else {
            useless.push(change.to_string());
            // A hold hides whatever else blocks the job.
            if let Some(one) = findings.focus.filter(|_| change.0 == ChangeKind::Release) {
                let cause =
                    diagnosis::after_changes(findings.live, std::slice::from_ref(change), one.spec.id);
                hidden.extend(cause.map(|cause| format!(" A release alone isn't enough. {cause}")));
            }
            continue;
        };
        let (words, detail) = (format!("With {change}, {gain}."), format!("{detail}{how}"));
        let start = findings.focus.and_then(|one| findings.beside(runs, one.spec.id).0.about.at());
        let line = Line { words, detail, secs, job: None, change: Some(change.clone()), start };
        lines.insert(lines.partition_point(|other| other.secs <= secs), line);
    }
    if !useless.is_empty() {
        let is_cut =
            tried.iter().flat_map(|(_, runs)| *runs).any(|run| run.stopped.is_some() && !run.gave_up);
        let words = if is_cut {
            "These changes did not help within the forecast period:"
        } else {
            "These changes did not help on their own:"
        };
        lines.push(Line {
            words: words.to_owned(),
            detail: useless.join("; ") + "." + &hidden,
            ..Line::default()
        });
    }
    lines
}

/// The shift in seconds, a summary and the details, if the change helps.
fn gain(findings: &Findings<'_>, change: &Change, runs: &[Played]) -> Option<(Option<i64>, String, String)> {
    let Some(job) = findings.focus.map(|one| one.spec.id) else {
        let effect = Effect::of(findings, std::slice::from_ref(change), runs);
        let secs = mean(&effect.shifts);
        let helps = effect.stuck.is_empty() && (secs <= -WORTHWHILE || effect.freed > 0);
        return helps
            .then(|| (Some(secs), effect.average(findings.live), effect.detail(findings.live) + " "));
    };
    let (before, (range, secs)) = (findings.range(job).about, findings.beside(runs, job));
    let is_sooner = matches!(range.about, Start::At(at) if at + SimDuration::from_secs(WORTHWHILE as u64) <= before.bound());
    let detail =
        findings.shifts(runs, job).map(|shifts| capital(&paired(&shifts)) + ". ").unwrap_or_default();
    // Check the median too, because one lucky run can skew the mean.
    let helps = is_sooner && secs.is_none_or(|secs| secs <= -WORTHWHILE);
    helps.then(|| (secs, format!("it {}", range.sentence(findings.live)), detail))
}
