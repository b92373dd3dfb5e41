//! Errors in resuming a sweep or merging its shards.

use std::path::PathBuf;

use thiserror::Error;

#[derive(Debug, Error)]
pub(crate) enum TableError {
    #[error("{} does not belong to this sweep: {problem}; choose a different file, or delete it", .path.display())]
    Foreign { path: PathBuf, problem: String },
    #[error("{} is being written by another sweep; wait for it to finish, or choose a different file", .path.display())]
    Locked { path: PathBuf },
    #[error("{}, line {line}: {problem}; {remedy}", .path.display())]
    Row { path: PathBuf, line: usize, problem: String, remedy: &'static str },
    #[error("{} is not a shard of a sweep: {problem}; pass the files written by `sweep --shard`", .path.display())]
    NoShard { path: PathBuf, problem: &'static str },
    #[error(
        "{} and {} belong to different sweeps or versions; merge one sweep at a time", .path.display(), .first.display()
    )]
    OtherSweep { path: PathBuf, first: PathBuf },
    #[error("run {run} appears in both {} and {}; pass each shard only once", .first.display(), .second.display())]
    Double { run: usize, first: PathBuf, second: PathBuf },
    #[error("{missing} of {runs} runs are missing: {which}; add the missing shards, or rerun them")]
    Missing { missing: usize, runs: usize, which: String },
}
