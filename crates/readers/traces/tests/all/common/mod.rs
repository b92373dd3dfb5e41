//! Shorthands for the tests.
#![allow(dead_code, clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use switchyard_model::{Job, Oracle};
use switchyard_traces::{ReadError, ReadOptions, read};
use switchyard_workload::{Report, Workload};

pub(crate) fn read_text(text: &str) -> Result<(Workload, Report), ReadError> {
    read("test", text.as_bytes(), &ReadOptions::default())
}

pub(crate) fn error_of(text: &str) -> String {
    read_text(text).expect_err("this should be refused").to_string()
}

pub(crate) fn runtime_secs(job: &Job) -> u64 {
    Oracle::new().runtime(&job.truth).as_micros() / 1_000_000
}

pub(crate) fn limit_secs(job: &Job) -> u64 {
    job.spec.limit.as_micros() / 1_000_000
}
