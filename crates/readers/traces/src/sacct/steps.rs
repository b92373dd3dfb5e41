//! Distinguishes steps from jobs when another program has turned their IDs into numbers, and finds steps
//! whose job has no row.

use switchyard_text::sheet::number::is_digits;
use switchyard_workload::{Report, SkipReason};

use super::Found;
use super::columns::{Column, Columns};
use super::keys::{Key, Keys};

#[derive(Debug, Default)]
pub(super) struct Steps {
    /// The id of the last job, which its steps usually follow, and whether its row [`is_bare`].
    job: (String, bool),
    /// Whether jobs are written as `123.0`.
    has_decimals: bool,
    /// The job key and line of each step that doesn't directly follow its job.
    apart: Vec<(Key, u64)>,
    /// Jobs that have a row, but don't count.
    skipped: Vec<Key>,
}

/// Whether the row lacks what sacct prints only for jobs.
pub(super) fn is_bare(fields: &[&str], columns: &Columns) -> bool {
    [Column::User, Column::Timelimit, Column::TimelimitRaw]
        .into_iter()
        .all(|column| columns.field(fields, column).is_empty())
}

fn job_of(id: &str) -> &str {
    id.split(['.']).next().unwrap_or(id)
}

fn key_of(fields: &[&str], columns: &Columns, keys: &mut Keys) -> Key {
    let id = fields.get(columns.id_index()).map_or("", |id| id.trim());
    keys.key(columns.field(fields, Column::Cluster), "", job_of(id))
}

impl Steps {
    /// Whether the row is a step of the job above it. Takes `.0` off the id of a job.
    pub(super) fn follows_job(&mut self, fields: &mut [&str], columns: &Columns) -> bool {
        let is_bare = is_bare(fields, columns);
        let Some(id) = fields.get_mut(columns.id_index()) else { return false };
        if let Some(whole) = id.strip_suffix(".0").filter(|whole| is_digits(whole)) {
            self.has_decimals |= !is_bare && self.job.0.is_empty();
            if self.has_decimals {
                *id = whole;
            }
        }
        let job = job_of(id);
        if job.len() < id.len() {
            return !job.is_empty() && job == self.job.0;
        }
        // A spreadsheet saves the step 123.0 as 123, and a narrow column shows it as 123+.
        let is_same = !job.is_empty() && job.trim_end_matches('+') == self.job.0;
        if is_same && is_bare && (!self.job.1 || job.ends_with('+')) {
            return true;
        }
        job.clone_into(&mut self.job.0);
        self.job.1 = is_bare;
        false
    }

    pub(super) fn add_step(&mut self, fields: &[&str], columns: &Columns, keys: &mut Keys, line: u64) {
        self.apart.push((key_of(fields, columns, keys), line));
    }

    pub(super) fn add_skipped_job(&mut self, fields: &[&str], columns: &Columns, keys: &mut Keys) {
        self.skipped.push(key_of(fields, columns, keys));
    }

    /// Counts the steps that didn't directly follow their job.
    pub(super) fn finish(self, found: &[Found], report: &mut Report) {
        if self.apart.is_empty() {
            return;
        }
        let mut jobs = self.skipped;
        jobs.extend(found.iter().map(|one| one.key.without_raw()));
        jobs.sort();
        for (job, line) in self.apart {
            let has_row = jobs.binary_search(&job).is_ok();
            report.skip(if has_row { SkipReason::Step } else { SkipReason::StepWithoutJob }, line);
        }
    }
}
