//! The ways in which Slurm's commands name jobs: `7`, `7_2`, `7_[1-9:2%4]`, `7_*`, `7+1`, `7.batch`, and raw IDs.

use crate::LiveCluster;

/// The jobs that one ID stands for.
pub(crate) struct Selector<'a> {
    /// The ID without its step.
    id: &'a str,
    /// The usual ID, if `id` is a raw one.
    alias: Option<&'a str>,
}

impl<'a> Selector<'a> {
    pub(crate) fn new(live: &'a LiveCluster, id: &'a str) -> Self {
        let id = id.split('.').next().unwrap_or(id).trim_end_matches(['_', '*']);
        let alias = live.slurm.as_ref().and_then(|files| files.background.aliases.get(id));
        Selector { id, alias: alias.map(String::as_str) }
    }

    pub(crate) fn matches(&self, label: &str) -> bool {
        covers(self.id, label) || self.alias.is_some_and(|id| covers(id, label))
    }
}

fn covers(id: &str, label: &str) -> bool {
    if label.strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with(['_', '+'])) {
        return true;
    }
    let (Some((array, tasks)), Some((own_array, task))) = (id.split_once('_'), label.split_once('_')) else {
        return false;
    };
    // A list that squeue has truncated stands for the whole array.
    let is_truncated = tasks.starts_with('[') && !tasks.contains([']', '%']);
    let list = tasks.trim_start_matches('[').split([']', '%']).next().unwrap_or_default();
    array == own_array && (is_truncated || list.split(',').any(|range| contains(range, task) == Some(true)))
}

/// Whether a range such as `1-9:2` contains a task. `None` if either is malformed.
fn contains(range: &str, task: &str) -> Option<bool> {
    let (span, step) = range.split_once(':').unwrap_or((range, "1"));
    let (first, last) = span.split_once('-').unwrap_or((span, span));
    let [first, last, step, task] = [first, last, step, task].map(|number| number.parse::<u64>().ok());
    Some((first?..=last?).contains(&task?) && (task? - first?).checked_rem(step?)? == 0)
}

/// Splits a list of IDs at the commas and spaces outside brackets.
pub(crate) fn split(list: &str) -> impl Iterator<Item = &str> {
    let mut is_inside = false;
    let separates = move |letter| {
        is_inside = letter == '[' || is_inside && letter != ']';
        !is_inside && matches!(letter, ',' | ' ')
    };
    list.split(separates).filter(|id| !id.is_empty())
}
