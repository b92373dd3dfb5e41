//! Which jobs of the queue a waiting job waits for.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{
    CollectTree, Dependency, DependencyKind, JobOption, JobSpec, SharedSort, SimDuration, SimTime,
};

use super::Result;
use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::queue::{Queue, State};
use super::values;

/// Beyond this many dependencies in total, a job only waits for an array's last task.
const DEPENDENCIES_MAX: usize = 2_000_000;

/// A job to simulate, at the same index as its queue entry.
#[derive(Clone, Debug)]
pub(super) struct Planned {
    pub(super) spec: JobSpec,
    pub(super) start: Option<SimTime>,
    pub(super) held: bool,
    pub(super) limit_given: bool,
    /// Whether the job is excluded from the run.
    pub(super) left_out: bool,
    /// See [`ReportedJob::partition_limit`](super::ReportedJob::partition_limit).
    pub(super) partition_limit: Option<std::sync::Arc<str>>,
}

/// One condition of a job.
struct Condition<'a> {
    kind: DependencyKind,
    jobs: &'a [usize],
    delay: SimDuration,
    failed: bool,
    /// Whether Slurm still waits for a job that the files don't list.
    hidden: bool,
}

pub(super) fn resolve(queue: &Queue<'_>, jobs: &mut [Planned], assumptions: &mut Assumptions) -> Result<()> {
    if !queue.rows.iter().any(|row| row.record.has("Dependency") || row.label.contains('+')) {
        return Ok(());
    }
    let mut by_name: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (place, entry) in queue.entries.iter().enumerate().filter(|&(place, _)| !jobs[place].left_out) {
        let whole = entry.label.split(['_', '+']).next().unwrap_or_default();
        let mut names = vec![&*entry.label, whole, queue.rows[entry.row].record.get("JobId")];
        names.dedup();
        names.into_iter().for_each(|name| by_name.entry(name).or_default().push(place));
    }
    let called = |name: &str| by_name.get(name).map_or(&[][..], Vec::as_slice);
    // Include jobs that have just ended, because Slurm calls a dependency unfulfilled until it next checks it.
    let names = queue
        .rows
        .iter()
        .flat_map(|row| [&*row.label, row.record.get("JobId"), row.record.get("ArrayJobId")]);
    let listed: BTreeSet<&str> = names.collect_tree();
    let (mut namesakes, mut count) = (BTreeMap::<_, Vec<usize>>::new(), 0);
    let mut order: Vec<_> = queue.entries.iter().enumerate().collect();
    order.shared_sort_by_key(|&(place, entry)| {
        (jobs[place].start.is_none(), entry.array.map_or(entry.id, |task| task.array))
    });
    for (place, entry) in order {
        let row = &queue.rows[entry.row];
        let text = if row.state == State::Waiting { row.record.get("Dependency") } else { "" };
        let earlier =
            namesakes.entry((jobs[place].spec.user.clone(), row.record.get("JobName"))).or_default();
        let before = if text.contains("singleton") { std::mem::take(earlier) } else { Vec::new() };
        earlier.extend(Some(place).filter(|_| !jobs[place].left_out));
        let mut conditions = Vec::new();
        for item in text.split([',', '?']).filter(|item| !item.is_empty()) {
            let (item, status) = item.split_once('(').unwrap_or((item, ""));
            let (word, targets) = item.split_once(':').unwrap_or((item, ""));
            let kind = match word {
                "after" => DependencyKind::After,
                "afterok" | "aftercorr" => DependencyKind::AfterOk,
                "afternotok" => DependencyKind::AfterNotOk,
                "afterany" | "afterburstbuffer" | "singleton" => DependencyKind::AfterAny,
                _ => {
                    assumptions.about_job(
                        "Truncated or unrecognized dependencies are treated as satisfied",
                        &entry.label,
                    );
                    let sentence = "The job's dependency is truncated or unrecognized";
                    assumptions.missing(Affects::Job(&row.label), sentence, "scontrol show job");
                    continue;
                }
            };
            for target in targets.split(':') {
                let (target, delay) = target.split_once('+').unwrap_or((target, "0"));
                let target = target.trim_end_matches("_*");
                let jobs = match (word, entry.array) {
                    ("singleton", _) => &before[..],
                    ("aftercorr", Some(task)) => called(&format!("{target}_{}", task.index)),
                    _ => called(target),
                };
                let failed = status.starts_with("failed");
                let is_absent = jobs.is_empty() && !failed && word != "singleton";
                let hidden = is_absent && status.starts_with("unfulfilled") && !listed.contains(target);
                if is_absent && !hidden {
                    assumptions.about_job(
                        "Dependencies on jobs that have left the queue are treated as satisfied",
                        &entry.label,
                    );
                }
                let delay = SimDuration::from_secs(values::seconds(delay).unwrap_or(0).min(values::YEAR));
                conditions.push(Condition { kind, jobs, delay, failed, hidden });
            }
        }
        if text.contains('?') {
            assumptions.about_job(
                "For OR dependencies (separated by ?), only the one likely to be satisfied first is used",
                &entry.label,
            );
            conditions = conditions.into_iter().min_by_key(|one| met(one, jobs)).into_iter().collect();
        }
        let starts_together = jobs[place].spec.terms.option(JobOption::HETEROGENEOUS_JOB).is_some();
        if let Some((leader, _)) =
            entry.label.split_once('+').filter(|_| row.state == State::Waiting && !starts_together)
        {
            let jobs = called(&format!("{leader}+0"));
            conditions.push(Condition {
                kind: DependencyKind::After,
                jobs,
                delay: SimDuration::ZERO,
                failed: false,
                hidden: false,
            });
        }
        for mut condition in conditions {
            if condition.hidden {
                assumptions
                    .about_job("Jobs that depend on an unlisted job are treated as held", &entry.label);
                let sentence = "The job depends on a job that isn't in these files";
                assumptions.missing(Affects::Job(&row.label), sentence, "scontrol -a show job");
            }
            if count > DEPENDENCIES_MAX && condition.jobs.len() > 1 {
                assumptions.about_job(
                    "After the first two million dependencies, jobs wait only for the last task of an array",
                    &entry.label,
                );
                condition.jobs = &condition.jobs[condition.jobs.len() - 1..];
            }
            count += condition.jobs.len().max(1);
            if count > 2 * DEPENDENCIES_MAX {
                return Err(row
                    .record
                    .error("more than four million dependencies; export one partition at a time"));
            }
            if !apply(&condition, place, jobs) {
                assumptions
                    .about_job("A dependency's delay is ignored if it counts from the start of a job that is still pending", &entry.label);
            }
        }
    }
    Ok(())
}

/// A sort key for how soon the condition will be met, assuming that no job fails.
fn met(condition: &Condition<'_>, jobs: &[Planned]) -> (bool, bool, bool, SimTime) {
    let moment = |&other: &usize| match (jobs[other].start, condition.kind) {
        (None, _) => SimTime::MAX,
        (Some(start), DependencyKind::After) => start + condition.delay,
        (Some(start), _) => start + jobs[other].spec.limit,
    };
    let unlikely = condition.kind == DependencyKind::AfterNotOk && !condition.jobs.is_empty();
    (condition.failed, condition.hidden, unlikely, condition.jobs.last().map_or(SimTime::ZERO, moment))
}

/// Adds the condition to the job at `place`. Returns whether it could be modeled exactly.
fn apply(condition: &Condition<'_>, place: usize, jobs: &mut [Planned]) -> bool {
    let mut exact = true;
    jobs[place].held |= condition.failed || condition.hidden;
    for &other in condition.jobs.iter().filter(|&&other| other != place) {
        let (job, start) = (jobs[other].spec.id, jobs[other].start);
        let terms = &mut jobs[place].spec.terms;
        match (condition.kind, start) {
            (DependencyKind::After, Some(start)) => terms.begin = terms.begin.max(start + condition.delay),
            (kind, _) => {
                exact &= condition.delay.is_zero();
                terms.after.push(Dependency { job, kind });
            }
        }
    }
    exact
}
