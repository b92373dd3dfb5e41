//! Which jobs of the queue a waiting job waits for.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{
    CollectTree, Dependency, DependencyKind, JobId, JobSpec, SharedSort, SimDuration, SimTime,
};

use super::assumptions::Assumptions;
use super::gaps::Affects;
use super::queue::{Queue, State};
use super::{Result, values};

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

/// What the jobs' specs can't say about their dependencies.
#[derive(Clone, Debug, Default)]
pub struct DependencyNotes {
    /// The jobs with a dependency that can never be satisfied, such as `afterok:9`.
    pub failed: BTreeMap<JobId, String>,
    /// Each job with an array that it has an `afternotok` dependency on. Its spec lists every task, but one failure is enough.
    pub any_failure: BTreeSet<(JobId, JobId)>,
}

/// One condition of a job.
struct Condition<'a> {
    /// Its type and target as written, such as `afterok` and `9`.
    text: (&'a str, &'a str),
    kind: DependencyKind,
    jobs: &'a [usize],
    delay: SimDuration,
    failed: bool,
    /// Whether Slurm still waits for a job that the files don't list.
    hidden: bool,
}

pub(super) fn resolve(
    queue: &Queue<'_>,
    jobs: &mut [Planned],
    assumptions: &mut Assumptions,
) -> Result<DependencyNotes> {
    let mut notes = DependencyNotes::default();
    if !queue.rows.iter().any(|row| row.record.has("Dependency") || row.label.contains('+')) {
        return Ok(notes);
    }
    let mut by_name: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (place, entry) in queue.entries.iter().enumerate().filter(|&(place, _)| !jobs[place].left_out) {
        for name in names_of(queue, entry.row, &entry.label) {
            by_name.entry(name).or_default().push(place);
        }
    }
    let canceled =
        queue.entries.iter().filter(|entry| entry.is_canceled).map(|entry| (entry.row, &entry.label));
    let ended = queue.ended.iter().map(|(row, label)| (*row, label));
    let failures = ended.clone().filter(|(row, _)| queue.rows[*row].has_failed()).chain(canceled);
    let failures: BTreeSet<&str> =
        failures.flat_map(|(row, label)| names_of(queue, row, label)).collect_tree();
    let successes = ended.filter(|(row, _)| queue.rows[*row].state_name == "COMPLETED");
    let successes: BTreeSet<&str> = successes.map(|(_, label)| &**label).collect_tree();
    let called = |name: &str| by_name.get(name).map_or(&[][..], Vec::as_slice);
    // Include jobs that have just ended, because Slurm calls a dependency unfulfilled until it next checks it.
    let names = queue
        .rows
        .iter()
        .flat_map(|row| [&*row.label, row.record.get("JobId"), row.record.get("ArrayJobId")]);
    let listed: BTreeSet<&str> = names.collect_tree();
    let (mut namesakes, mut count) = (BTreeMap::<_, Vec<usize>>::new(), 0);
    let mut order: Vec<_> =
        queue.entries.iter().enumerate().filter(|(_, entry)| !entry.is_canceled).collect();
    order.shared_sort_by_key(|&(place, entry)| {
        (jobs[place].start.is_none(), entry.array.map_or(entry.id, |task| task.array))
    });
    for (place, entry) in order {
        let row = &queue.rows[entry.row];
        let text = if row.state == State::Waiting { row.record.get("Dependency") } else { "" };
        let earlier =
            namesakes.entry((jobs[place].spec.user.clone(), row.record.get("JobName"))).or_default();
        let before = if text.contains("singleton") { std::mem::take(earlier) } else { Vec::new() };
        earlier.extend((!jobs[place].left_out).then_some(place));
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
                let task = entry
                    .array
                    .filter(|_| word == "aftercorr")
                    .map(|task| format!("{target}_{}", task.index));
                let name = task.as_deref().unwrap_or(target);
                let jobs = if word == "singleton" { &before[..] } else { called(name) };
                let has_failure = failures.contains(name);
                let failed = status.starts_with("failed")
                    || kind == DependencyKind::AfterOk && has_failure
                    || kind == DependencyKind::AfterNotOk && successes.contains(name);
                // Once one task of an array has failed, the others only have to end.
                let kind = if kind == DependencyKind::AfterNotOk && has_failure {
                    DependencyKind::AfterAny
                } else {
                    kind
                };
                let is_absent = jobs.is_empty() && !failed && !has_failure && word != "singleton";
                let hidden = is_absent && status.starts_with("unfulfilled") && !listed.contains(target);
                if is_absent && !hidden {
                    assumptions.about_job(
                        "Dependencies on jobs that have left the queue are treated as satisfied",
                        &entry.label,
                    );
                }
                let delay = SimDuration::from_secs(values::seconds(delay).unwrap_or(0).min(values::YEAR));
                conditions.push(Condition { text: (word, target), kind, jobs, delay, failed, hidden });
            }
        }
        if text.contains('?') {
            assumptions.about_job(
                "For OR dependencies (separated by ?), only the one likely to be satisfied first is used",
                &entry.label,
            );
            conditions = conditions.into_iter().min_by_key(|one| met(one, jobs)).into_iter().collect();
        }
        let starts_together = jobs[place].spec.terms.options.heterogeneous_job.is_some();
        if let Some((leader, _)) =
            entry.label.split_once('+').filter(|_| row.state == State::Waiting && !starts_together)
        {
            let jobs = called(&format!("{leader}+0"));
            conditions.push(Condition {
                text: ("after", leader),
                kind: DependencyKind::After,
                jobs,
                delay: SimDuration::ZERO,
                failed: false,
                hidden: false,
            });
        }
        for mut condition in conditions {
            let (word, target) = condition.text;
            if condition.failed {
                notes.failed.insert(entry.id, switchyard_format::shown(&format!("{word}:{target}")));
            } else if let (DependencyKind::AfterNotOk, [first, _, ..]) = (condition.kind, condition.jobs) {
                notes.any_failure.extend(queue.entries[*first].array.map(|task| (entry.id, task.array)));
            }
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
    Ok(notes)
}

/// The IDs by which a dependency can name a job.
fn names_of<'a>(queue: &'a Queue<'_>, row: usize, label: &'a str) -> Vec<&'a str> {
    let whole = label.split(['_', '+']).next().unwrap_or_default();
    let mut names = vec![label, whole, queue.rows[row].record.get("JobId")];
    names.dedup();
    names.retain(|name| !name.is_empty());
    names
}

/// A sort key for how soon the condition will be met, assuming that no job fails.
fn met(condition: &Condition<'_>, jobs: &[Planned]) -> (bool, bool, bool, SimTime) {
    let moment = |&other: &usize| match (jobs[other].start, condition.kind) {
        (None, _) => SimTime::MAX,
        (Some(start), DependencyKind::After) => start + condition.delay,
        (Some(start), _) => start + jobs[other].spec.limit,
    };
    let unlikely = condition.kind == DependencyKind::AfterNotOk && !condition.jobs.is_empty()
        || condition.jobs.iter().any(|&other| jobs[other].held);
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
