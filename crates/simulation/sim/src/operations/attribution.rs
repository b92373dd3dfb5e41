//! Attributes a fabric port's counters to a job. As in ib-slurm-exporter, a job gets them only while it is the port's
//! sole user.
//!
//! The `ports` daemon samples each port every 15 s, and alerts above 100 sequence errors per second over 5 minutes.

use switchyard_model::JobId;

/// The alert threshold, in sequence errors per second, averaged over [`ALERT_WINDOW_SECS`].
pub const ALERT_PER_SECOND: u64 = 100;
/// The time over which errors are averaged.
pub const ALERT_WINDOW_SECS: u64 = 300;

/// The job, if any, that a port's counters are exported for in addition to the device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attribution {
    /// This job has the port to itself.
    Job(JobId),
    /// This many jobs (none, or several) use the port, so only the device has counters.
    Device(usize),
    /// The port can't be attributed to a job.
    Unknown,
}

/// Attributes a port's counters. `users` are the jobs that have the port open, or `None` if a process couldn't be read.
/// With `guesses`, the first of several jobs is blamed.
pub const fn attribute(users: Option<&[JobId]>, guesses: bool) -> Attribution {
    match users {
        None => Attribution::Unknown,
        Some(&[job]) => Attribution::Job(job),
        Some(&[job, ..]) if guesses => Attribution::Job(job),
        Some(users) => Attribution::Device(users.len()),
    }
}
