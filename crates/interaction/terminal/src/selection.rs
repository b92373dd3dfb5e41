//! Selects the jobs for a command, by ID or by filtering on user, partition, state or node.

use std::collections::BTreeMap;

use switchyard_model::{NodeId, SharedSort};

use super::context::Context;
use super::hostlist::number_ranges;
use super::job::{JobRow, MIN_JOB_AGE, STATES, state_named};
use super::options::{Options, items, ranges, within};
use super::{Complaint, refuse};

/// A job reference: `4711` (including that array's tasks), `4711_3`, `4711_[1-3,7]`, or an ID from a
/// snapshot.
pub(super) struct JobName<'a> {
    pub(super) text: &'a str,
    number: Option<u64>,
    tasks: Option<Vec<(u64, u64)>>,
}

impl<'a> JobName<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        if text.contains(['+', '/']) || text.starts_with("hidden") {
            return Some(JobName { text, number: None, tasks: None });
        }
        let (number, tasks) = match text.split_once('_').unwrap_or((text, "*")) {
            (number, "*") => (number, None),
            (number, tasks) => (number, Some(ranges(tasks.trim_matches(['[', ']']).split('%').next()?)?)),
        };
        Some(JobName { text, number: Some(number.parse().ok()?), tasks })
    }

    pub(super) fn list(options: &Options<'_>, lists: &[&'a str]) -> Result<Vec<Self>, Complaint> {
        let mut names = Vec::new();
        for list in lists {
            for text in items(list) {
                names.push(JobName::parse(text).ok_or_else(|| options.invalid("job id", text))?);
            }
        }
        if names.is_empty() && !lists.is_empty() { Err(options.invalid("job id", "\"\"")) } else { Ok(names) }
    }
}

/// The jobs that match `names`, sorted by ID, and the names that match nothing. An empty list matches all
/// jobs.
pub(super) fn named<'a, 'n>(context: &Context<'a>, names: &[JobName<'n>]) -> (Vec<JobRow<'a>>, Vec<&'n str>) {
    let mut by_number: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (place, name) in names.iter().enumerate() {
        by_number.entry(name.number).or_default().push(place);
    }
    let (mut rows, mut used) = (Vec::new(), vec![false; names.len()]);
    for row in context.world.cluster_state().jobs().values().map(JobRow::of) {
        let (task, mut wanted) = (row.spec.terms.array, names.is_empty());
        for number in [None, Some(row.spec.id.0), task.map(|task| task.array.0)] {
            for &name in by_number.get(&number).into_iter().flatten() {
                let fits = match (number, &names[name].tasks) {
                    (None, _) => row.reported(context).is_some_and(|job| *job.id == *names[name].text),
                    (Some(array), Some(tasks)) => {
                        task.is_some_and(|task| task.array.0 == array && within(tasks, task.index.into()))
                    }
                    _ => true,
                };
                used[name] |= fits;
                wanted |= fits;
            }
        }
        if wanted {
            rows.push(row);
        }
    }
    (rows, names.iter().zip(used).filter(|(_, used)| !used).map(|(name, _)| name.text).collect())
}

/// Whether the controller still lists a job.
pub(super) fn is_recent(context: &Context<'_>, row: &JobRow<'_>) -> bool {
    row.end.is_none_or(|end| context.now - end <= MIN_JOB_AGE)
}

/// The long names of the states that an option lists.
pub(super) fn states(options: &Options<'_>, key: &str) -> Result<Option<Vec<&'static str>>, Complaint> {
    let Some(list) = options.list(key) else { return Ok(None) };
    let mut states = Vec::new();
    for word in list {
        match state_named(word) {
            Some((long, _)) => states.push(long),
            None if word.eq_ignore_ascii_case("all") => states.extend(STATES.split(' ').step_by(2)),
            None => {
                return refuse!(
                    "{}: error: Invalid job state specified: {word}\nValid job states include: {STATES}",
                    options.tool
                );
            }
        }
    }
    Ok(Some(states))
}

/// Keeps the rows that match `-u`, `--me`, and the pairs of option and field in `by`.
pub(super) fn filter(
    context: &Context<'_>,
    options: &Options<'_>,
    by: &[(&str, &str)],
    rows: &mut Vec<JobRow<'_>>,
) -> Result<(), Complaint> {
    if let Some(unknown) = options.list("-u").unwrap_or_default().iter().find(|user| !context.has_user(user))
    {
        return Err(options.invalid("user", unknown));
    }
    for &(key, field) in by.iter().chain(&[("-u", "User"), ("--me", "User")]) {
        let Some(list) = options.value(key) else { continue };
        let nodes: Vec<NodeId> = match field {
            "NodeList" => context.nodes(list).map_err(|name| {
                Complaint::new(format!("{}: error: Invalid node name {name}", options.tool))
            })?,
            _ => Vec::new(),
        };
        let me = (key == "--me").then(|| context.me());
        rows.retain(|row| match (field, &me) {
            (_, Some(me)) => row.text(context, field) == *me,
            ("NodeList", _) => {
                row.placement.is_some_and(|on| on.nodes().any(|node| nodes.binary_search(&node).is_ok()))
            }
            ("Licenses", _) => row.spec.terms.licences.iter().any(|ask| options.admits(key, &ask.name)),
            _ => options.admits(key, &row.text(context, field)),
        });
    }
    Ok(())
}

/// Merges an array's unstarted tasks into one row, since Slurm keeps them in one record.
pub(super) fn fold_arrays(rows: &mut Vec<JobRow<'_>>) {
    let key = |row: &JobRow<'_>| {
        let task = row.spec.terms.array.filter(|_| row.waits() && row.record.attempt == 0)?;
        Some(((task.array, row.record.held, row.spec.limit, task.throttle), task.index))
    };
    let mut records: BTreeMap<_, Vec<(u32, usize)>> = BTreeMap::new();
    for (place, row) in rows.iter().enumerate() {
        if let Some((record, index)) = key(row) {
            records.entry(record).or_default().push((index, place));
        }
    }
    for ((.., throttle), mut tasks) in records {
        tasks.shared_sort();
        let (indices, places): (Vec<_>, Vec<_>) = tasks.into_iter().unzip();
        let list = number_ranges(&indices);
        rows[places[0]].tasks = Some(if throttle > 0 { format!("{list}%{throttle}") } else { list });
    }
    rows.retain(|row| row.tasks.is_some() || key(row).is_none());
}
