//! Notices lines that look like jobs but belong to no list that can be read, so that no answer ignores them silently.

use std::collections::BTreeSet;

use switchyard_format::shown;
use switchyard_model::CollectTree;

use super::{Input, Kind, paste};
use crate::snapshot::assumptions::Assumptions;
use crate::snapshot::gaps::Affects;
use crate::snapshot::queue::{self, State};
use crate::snapshot::record::Record;
use crate::snapshot::values;

fn words(line: &str) -> impl Iterator<Item = &str> + Clone {
    line.split([' ', '|', '│', ',', ';', '"', '>', '`']).filter(|word| word.contains(char::is_alphanumeric))
}

/// The number in an ID such as `12`, `12_3`, `12+1` or `12.batch`.
fn job_number(word: &str) -> Option<&str> {
    word.split(['_', '+', '.']).next().filter(|number| number.parse::<u32>().is_ok())
}

/// Whether the lines below this one list jobs, whatever their columns are.
pub(super) fn announces_jobs(line: &str) -> bool {
    paste::command(line) == Some("squeue") || words(line).any(|word| matches!(word, "JOBID" | "JOB_ID"))
}

/// Whether a line looks like a pending or running job. Below a line that [announces jobs](announces_jobs), an ID is enough.
pub(super) fn is_like_job(line: &str, is_announced: bool) -> bool {
    let is_active = |word: &str| {
        queue::state(&word.to_ascii_uppercase()).is_some_and(|(state, name)| {
            state != State::Ended && (name.len() == word.len() || !word.contains(char::is_lowercase))
        })
    };
    let Some(first) = words(line).next() else { return false };
    if first.contains('=') {
        return words(line).filter_map(|word| word.strip_prefix("JobState=")).any(is_active);
    }
    let has_state = words(line).any(is_active);
    let has_reason = words(line).any(|word| matches!(word, "(Resources)" | "(Priority)" | "(Dependency)"));
    if job_number(first).is_some() {
        return has_state || has_reason || is_announced && words(line).count() > 1;
    }
    // A sentence such as "my job 7 is pending" has no runtime.
    let has_time = words(line).any(|word| word.contains(':') && values::seconds(word).is_some());
    has_state && (has_time || has_reason || is_announced)
}

impl Input {
    pub(super) fn add_unread(&mut self, line: &str, mut place: Record) {
        place.add("JobId", words(line).find_map(job_number).unwrap_or_default());
        place.add("Text", &line.split_whitespace().collect::<Vec<_>>().join(" "));
        self.unread.push(place);
    }

    /// Reports the unread lines, except those about a job that another list has.
    pub(super) fn report_unread(&self, assumptions: &mut Assumptions) {
        let jobs = self.all(Kind::Job).iter().filter(|_| !self.unread.is_empty());
        let ids = jobs.flat_map(|job| ["JobId", "ArrayJobId", "HetJobId"].map(|key| job.get(key)));
        let listed: BTreeSet<&str> = ids.filter(|id| !id.is_empty()).collect_tree();
        let mut lines = self.unread.iter().filter(|line| !listed.contains(line.get("JobId")));
        let Some(first) = lines.next() else { return };
        let example = first.error(&format!("\"{}\"", shown(first.get("Text"))));
        let problem = match 1 + lines.count() {
            1 => format!("One line looks like a job, but wasn't read ({example})"),
            count => format!("{count} lines look like jobs, but weren't read (the first: {example})"),
        };
        let sentence = format!("{problem}. Paste the output of `squeue --long` with its header");
        assumptions.missing(Affects::All, &sentence, "");
        assumptions.unread(&sentence);
    }
}
