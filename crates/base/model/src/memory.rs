//! Refuses jobs that don't fit in memory. A failed allocation aborts the process, so these checks ask for the memory first.
//!
//! They notice a limit on the address space (`ulimit -v`), but not one that the kernel enforces by killing the process.

use std::sync::atomic::{AtomicU64, Ordering};

use thiserror::Error;

/// The maximum number of jobs in one file. More wouldn't fit in a typical computer's memory.
pub const JOBS_MAX: u64 = 10_000_000;
/// Roughly what one job occupies, in bytes.
pub const JOB_BYTES: u64 = 400;
/// What sorting, summarizing and writing add for each job.
pub const FINISH_BYTES: u64 = 200;
/// What reading takes for each job, in all.
pub const READ_BYTES: u64 = JOB_BYTES + FINISH_BYTES;
/// What a replay adds for each job.
pub const REPLAY_BYTES: u64 = 800;
/// The bytes that a replay adds for each job if the policy schedules single pods.
pub const POD_REPLAY_BYTES: u64 = 3_000;
/// Readers check once in this many jobs, and smaller workloads aren't checked at all.
pub const STEP: u64 = 1 << 14;
/// The memory headroom, which is enough to reach the next check and to report the error.
const SPARE_BYTES: u64 = 64 << 20;

/// The bytes of all [`Claim`]s.
static CLAIMED: AtomicU64 = AtomicU64::new(0);

/// Whether this many more bytes can be allocated.
pub fn has_room(bytes: u64) -> bool {
    // A WebAssembly module never gives memory back, so asking would use it up.
    if cfg!(target_family = "wasm") {
        return true;
    }
    let mut probe = Vec::<u8>::new();
    let bytes = usize::try_from(bytes.saturating_add(SPARE_BYTES));
    let fits = bytes.is_ok_and(|bytes| probe.try_reserve_exact(bytes).is_ok());
    // The compiler may remove an allocation that is never used.
    std::hint::black_box(&probe);
    fits
}

/// How many jobs of this size fit, or `None` if all of them do.
pub fn shortfall(jobs: u64, bytes_each: u64, other_bytes: u64) -> Option<u64> {
    let fit = |jobs: u64| has_room(jobs.saturating_mul(bytes_each).saturating_add(other_bytes));
    if jobs < STEP || fit(jobs) {
        return None;
    }
    let (mut low, mut high) = (0, jobs);
    while high - low > 1 {
        let middle = low.midpoint(high);
        (low, high) = if fit(middle) { (middle, high) } else { (low, middle) };
    }
    Some(low)
}

/// Formats a size, such as `350 MB` or `1.4 GB`.
pub fn size(bytes: u64) -> String {
    match bytes.div_ceil(1_000_000) {
        megabytes @ ..1000 => format!("{megabytes} MB"),
        megabytes => format!("{} GB", megabytes.div_ceil(100) as f64 / 10.0),
    }
}

/// The error for a replay that doesn't fit in memory.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error(
    "replaying {jobs} jobs needs about {} more memory, but what is available holds only {limit} jobs; {}use fewer \
     jobs, for example with --slice, or raise the memory limit",
    size(*.bytes),
    if *.is_shared { "run one replay at a time with --jobs 1, " } else { "" }
)]
pub struct OutOfMemory {
    jobs: u64,
    bytes: u64,
    limit: u64,
    is_shared: bool,
}

/// Memory that a running replay may still allocate, so that replays on other threads don't count on it.
#[derive(Debug)]
pub struct Claim(u64);

impl Claim {
    /// Claims memory for a replay, until the claim is dropped.
    ///
    /// # Errors
    /// When the memory isn't available.
    pub fn new(jobs: usize, bytes_each: u64) -> Result<Claim, OutOfMemory> {
        let jobs = jobs as u64;
        let claim = Claim(jobs * bytes_each);
        let others = CLAIMED.fetch_add(claim.0, Ordering::Relaxed);
        match shortfall(jobs, bytes_each, others) {
            None => Ok(claim),
            Some(limit) => Err(OutOfMemory { jobs, bytes: claim.0, limit, is_shared: others > 0 }),
        }
    }
}

impl Drop for Claim {
    fn drop(&mut self) {
        CLAIMED.fetch_sub(self.0, Ordering::Relaxed);
    }
}
