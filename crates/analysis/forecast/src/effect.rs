//! Describes how a what-if change affects the start times of pending jobs.

use std::collections::BTreeSet;

use switchyard_model::{JobId, Oracle, Outcome, SimDuration};

use super::answer::Findings;
use super::budget::HORIZON;
use super::change::Case;
use super::play::Played;
use super::range::mean;
use super::slurm::diagnosis;
use super::words::{counted, grouped, shift, span};
use super::{Change, ChangeKind, Line, LiveCluster, Range, Start};

/// What a change does to the whole queue.
#[derive(Default)]
pub(super) struct Effect {
    /// The mean change in start time of each job that starts in every sampled run of both cases.
    pub(super) shifts: Vec<i64>,
    worst: Option<(i64, JobId)>,
    /// The number of jobs that start only with the change. Those in `stuck` start only without it.
    pub(super) freed: usize,
    pub(super) stuck: Vec<JobId>,
    /// The jobs that the change keeps from starting in some runs, but not all.
    at_risk: Vec<JobId>,
    beyond: usize,
}

impl Effect {
    pub(super) fn of(findings: &Findings<'_>, changes: &[Change], runs: &[Played]) -> Effect {
        let mut effect = Effect::default();
        let cancelled =
            Case::requested(findings.live, changes).map(|case| case.cancelled).unwrap_or_default();
        for job in findings.queue.iter().map(|one| one.spec.id).filter(|job| !cancelled.contains(job)) {
            let (range, shift) = findings.beside(runs, job);
            match (shift, findings.range(job).about, range.about) {
                (Some(shift), ..) => {
                    effect.shifts.push(shift);
                    effect.worst = effect.worst.max(Some((shift, job)));
                }
                (_, Start::Never, Start::Never) | (_, Start::Unknown, _) | (_, _, Start::Unknown) => {}
                (_, Start::Never, _) => effect.freed += 1,
                (_, _, Start::Never) => effect.stuck.push(job),
                _ if range.latest == Start::Never && findings.range(job).latest != Start::Never => {
                    effect.at_risk.push(job);
                }
                _ => effect.beyond += 1,
            }
        }
        effect
    }

    pub(super) fn average(&self, live: &LiveCluster) -> String {
        let average = match mean(&self.shifts) {
            _ if self.shifts.is_empty() => "no start times can be compared".to_owned(),
            -59..60 => "the mean wait stays the same".to_owned(),
            // The mean excludes jobs that the change pushes beyond the forecast period.
            secs if self.beyond > 0 => {
                format!("jobs in the forecast period start {} on average", shift(secs))
            }
            // Say "pending", because the table of team costs reports on running jobs that are preempted.
            secs if live.queue_manager().is_some() => {
                format!("the pending jobs start {} on average", shift(secs))
            }
            secs => format!("jobs start {} on average", shift(secs)),
        };
        let lost = [(&self.stuck, "can no longer start"), (&self.at_risk, "might never start")];
        let lost = lost.iter().filter(|(jobs, _)| !jobs.is_empty());
        let lost: Vec<String> = lost.map(|(jobs, what)| format!("{} {what}", named(live, jobs))).collect();
        let text = if lost.is_empty() {
            average
        } else {
            format!("{}; apart from that, {average}", lost.join(" and "))
        };
        match self.freed {
            0 => text,
            freed if self.shifts.is_empty() && lost.is_empty() => {
                format!("{} can now start", counted(freed, "job"))
            }
            freed => format!("{text}, and {} can now start", counted(freed, "job")),
        }
    }

    pub(super) fn detail(&self, live: &LiveCluster) -> String {
        let moved = |sign: i64| self.shifts.iter().filter(|secs| **secs * sign >= 60).count();
        let verb = |jobs| if jobs == 1 { "starts" } else { "start" };
        let (earlier, later) = (moved(-1), moved(1));
        let mut text = format!(
            "{} {} earlier and {} {} later",
            counted(earlier, "job"),
            verb(earlier),
            grouped(later),
            verb(later)
        );
        if self.beyond > 0 {
            text += &format!(", not counting {} beyond this forecast", grouped(self.beyond));
        }
        if let Some((secs @ 60.., job)) = self.worst {
            let delay = span(SimDuration::from_secs(secs.unsigned_abs()));
            text += &format!("; the longest delay is {delay}, for job {}", live.label(job));
        }
        text + "."
    }
}

/// Summarizes the shifts, as in `45 min later on average (later in 12 of 15 runs)`.
pub(super) fn paired(shifts: &[i64]) -> String {
    let secs = mean(shifts);
    if secs.abs() < 60 || shifts.len() == 1 {
        return shift(secs);
    }
    let alike = shifts.iter().filter(|one| **one * secs.signum() >= 60).count();
    let way = if secs < 0 { "earlier" } else { "later" };
    format!("{} on average ({way} in {alike} of {} runs)", shift(secs), shifts.len())
}

pub(super) fn what_if(findings: &Findings<'_>, changes: &[Change], runs: &[Played]) -> Line {
    let (live, effect) = (findings.live, Effect::of(findings, changes, runs));
    let with = changes.iter().map(Change::to_string).collect::<Vec<_>>().join(" and ");
    let (words, detail) = match findings.focus.map(|one| one.spec.id) {
        Some(job) => {
            let moved =
                findings.shifts(runs, job).map(|shifts| format!(": {}", paired(&shifts))).unwrap_or_default();
            let range = findings.beside(runs, job).0;
            let cause =
                (range.about == Start::Never).then(|| diagnosis::after_changes(live, changes, job)).flatten();
            let cause = cause.map(|cause| format!(" {cause}")).unwrap_or_default();
            let is_canceled = range.about == Start::Never
                && Case::of(live, changes).is_ok_and(|case| case.cancelled.contains(&job));
            let outcome = if is_canceled { "leaves the queue".to_owned() } else { range.sentence(live) };
            (
                format!("With {with}, it {outcome}{moved}.{cause}"),
                format!("Across the whole queue, {}: {}", effect.average(live), effect.detail(live)),
            )
        }
        None => (format!("With {with}, {}.", effect.average(live)), effect.detail(live)),
    };
    let detail = detail
        + &restricted(findings, changes, runs).unwrap_or_default()
        + &timed_out(findings, changes).unwrap_or_default()
        + &emptied(findings, changes).unwrap_or_default();
    Line { words, detail, secs: (!effect.shifts.is_empty()).then(|| mean(&effect.shifts)), ..Line::default() }
}

/// Lists jobs, as in `job 7` or `jobs 7, 8, 9 and 2 more`.
fn named(live: &LiveCluster, jobs: &[JobId]) -> String {
    let ids = jobs.iter().take(3).map(|job| live.label(*job)).collect::<Vec<_>>().join(", ");
    match jobs.len() {
        1 => format!("job {ids}"),
        count @ 4.. => format!("jobs {ids} and {} more", grouped(count - 3)),
        _ => format!("jobs {ids}"),
    }
}

/// Warns if a job starts in a partition that may be closed to it. No file says who is in the groups of `AllowGroups`.
fn restricted(
    Findings { live, queue, .. }: &Findings<'_>,
    changes: &[Change],
    runs: &[Played],
) -> Option<String> {
    changes.iter().find(|change| change.0 == ChangeKind::Move)?;
    let edits = Case::requested(live, changes).ok()?.edits.jobs;
    queue.iter().find_map(|one| {
        runs.first()?.start(one.spec.id).at()?;
        let name = edits.get(&one.spec.id)?.partition.as_ref()?;
        live.evidence.access.iter().find(|access| access.refuses(name, &one.spec, &live.site))?;
        Some(format!(
            " Partition {name} restricts access, and this assumes that {} may use it.",
            one.spec.user
        ))
    })
}

/// The jobs that a shorter limit cuts off, and in how many runs.
fn timed_out(Findings { live, question, runs, .. }: &Findings<'_>, changes: &[Change]) -> Option<String> {
    changes.iter().find(|change| change.0 == ChangeKind::Limit)?;
    let case = Case::requested(live, changes).ok()?;
    let cut_in = |run| -> Vec<JobId> {
        let jobs = case.jobs(live, question.seed, run);
        jobs.iter()
            .filter(|job| Oracle::new().outcome(&job.truth) == Outcome::Failed)
            .map(|job| job.spec.id)
            .collect()
    };
    let cut: Vec<Vec<JobId>> = (0..runs.len()).map(cut_in).filter(|jobs| !jobs.is_empty()).collect();
    // In the first run, jobs use their full limits, so it includes every job that any run cuts off.
    let jobs = named(live, cut.first()?);
    Some(format!(
        " The new limit would make {jobs} time out in {} of {}.",
        cut.len(),
        counted(runs.len(), "run")
    ))
}

/// When the last job leaves the nodes that the changes drain.
fn emptied(Findings { live, question, runs, .. }: &Findings<'_>, changes: &[Change]) -> Option<String> {
    let case = Case::requested(live, changes).ok()?;
    let mut is_drained = vec![false; live.fleet.nodes().len()];
    for (nodes, drained) in [(&case.initial.unavailable, true), (&live.initial.unavailable, false)] {
        for out in nodes {
            *is_drained.get_mut(out.node.index())? = drained;
        }
    }
    let on_them = case
        .initial
        .running
        .iter()
        .filter(|one| one.placement.nodes().any(|node| is_drained.get(node.index()) == Some(&true)));
    let on_them: BTreeSet<JobId> = on_them.map(|one| one.job).collect();
    let last_end = |run| {
        let jobs =
            case.jobs(live, question.seed, run).into_iter().filter(|job| on_them.contains(&job.spec.id));
        jobs.filter_map(|job| Some(live.started(job.spec.id)? + Oracle::new().runtime(&job.truth)))
            .max()
            .map(Start::At)
    };
    let end = Range::of(&(0..runs.len()).map(last_end).collect::<Option<Vec<_>>>()?);
    if end.about.bound() > live.initial.at + HORIZON {
        return Some(" Jobs are still running on the drained nodes at the end of this forecast.".to_owned());
    }
    Some(format!(
        " The drained nodes should be idle around {} (by {} if their jobs run to their time limits).",
        end.about.words(live),
        end.latest_words(live)
    ))
}
