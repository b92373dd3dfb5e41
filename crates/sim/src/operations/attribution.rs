//! Whose the counters of a fabric port are, by the rule of ib-slurm-exporter: a job's only while it is the port's sole user.

use switchyard_model::JobId;

/// An alert needs more sequence errors in a second than this, on average over [`ALERT_WINDOW_SECS`].
pub const ALERT_PER_SECOND: u64 = 100;
/// The time over which errors are averaged.
pub const ALERT_WINDOW_SECS: u64 = 300;

/// Whom a port's counters are exported for, beside the device.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attribution {
    /// This job has the port to itself.
    Job(JobId),
    /// So many jobs use it, none or several: only the device has counters.
    Device(usize),
    /// It is not known who uses it.
    Unknown,
}

/// `users` are the jobs that have the port open, or `None` if some process could not be read. With `guesses`, the first of several is blamed.
pub const fn attribute(users: Option<&[JobId]>, guesses: bool) -> Attribution {
    match users {
        None => Attribution::Unknown,
        Some(&[job]) => Attribution::Job(job),
        Some(&[job, ..]) if guesses => Attribution::Job(job),
        Some(users) => Attribution::Device(users.len()),
    }
}
