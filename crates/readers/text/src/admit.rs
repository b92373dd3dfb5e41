//! Stops a reader when its jobs no longer fit in memory.

use std::ops::Range;

use switchyard_model::memory::{
    FINISH_BYTES, JOB_BYTES, JOBS_MAX, READ_BYTES, REPLAY_BYTES, STEP, has_room, shortfall, size,
};

use crate::error::ReadError;

/// Checks that a reader that has `jobs` can add one.
pub fn admit_one(file: &str, line: u64, jobs: usize) -> Result<(), ReadError> {
    let jobs = jobs as u64;
    admit(file, line, jobs..jobs + 1, jobs)
}

/// Checks that a reader can add the jobs with these indices. Only `built` jobs are in memory so far.
pub fn admit(file: &str, line: u64, jobs: Range<u64>, built: u64) -> Result<(), ReadError> {
    let needed = || jobs.end * FINISH_BYTES + jobs.end.saturating_sub(built) * JOB_BYTES;
    let limit = if jobs.end > JOBS_MAX {
        JOBS_MAX
    } else if jobs.start / STEP < jobs.end / STEP && !has_room(needed()) {
        shortfall(jobs.end, READ_BYTES, 0).unwrap_or(0).max(jobs.start)
    } else {
        return Ok(());
    };
    Err(ReadError::TooManyJobs { file: file.to_owned(), line, limit })
}

/// Checks that a JSON document can be parsed. Each job has this key, and takes `bytes_each` until the document is dropped.
pub fn admit_document(file: &str, text: &str, key: &str, bytes_each: u64) -> Result<(), ReadError> {
    let jobs = text.matches(key).count() as u64;
    let Some(limit) = shortfall(jobs, bytes_each + READ_BYTES, 0) else { return Ok(()) };
    let end = text.match_indices(key).nth(limit as usize).map_or(0, |(at, _)| at);
    let line = 1 + text[..end].matches('\n').count() as u64;
    Err(ReadError::TooManyJobs { file: file.to_owned(), line, limit })
}

/// Why a file is limited to `limit` jobs, as a clause of its error.
pub(crate) fn describe_limit(limit: &u64) -> String {
    let (read, replay) = (size(JOBS_MAX * READ_BYTES), size(JOBS_MAX * (READ_BYTES + REPLAY_BYTES)));
    let needs = format!("needs about {read} of memory to read and {replay} to replay");
    match *limit {
        JOBS_MAX => format!("the limit for a trace, which {needs}"),
        _ => format!("which is all that the available memory holds (the limit of {JOBS_MAX} jobs {needs})"),
    }
}
