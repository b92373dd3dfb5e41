//! What the command's exit code means.

/// How the command ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub(crate) enum Exit {
    /// Success. A reader that closed its end of the pipe early counts as done.
    Ok = 0,
    /// A usage error (clap's own code).
    Usage = 2,
    /// An input file is unreadable or invalid.
    Input = 3,
    /// A result can't be written.
    Output = 4,
    /// No job fits the cluster, or the simulation stalled with jobs remaining.
    NoProgress = 5,
    /// An invariant was violated, which indicates a bug in this program.
    Violation = 6,
    /// A scenario's expectations were not met, or a broken rule went unnoticed.
    Unmet = 7,
    /// Interrupted by a signal. The code follows the shell convention.
    Interrupted = 130,
}

pub(crate) const MEANINGS: [(Exit, &str); 8] = [
    (Exit::Ok, "success"),
    (Exit::Usage, "usage error"),
    (Exit::Input, "an input file is unreadable or invalid"),
    (Exit::Output, "the output could not be written"),
    (Exit::NoProgress, "no job could run, or the simulation stalled with jobs pending"),
    (Exit::Violation, "an invariant was violated (please report this as a bug)"),
    (Exit::Unmet, "an expectation was not met, or a disabled safety rule went undetected"),
    (Exit::Interrupted, "interrupted"),
];

/// The list of exit codes for `--help`.
pub(crate) fn help() -> String {
    format!(
        "Exit codes:{}",
        MEANINGS.map(|(exit, meaning)| format!("\n{:>5}  {meaning}", exit as u8)).concat()
    )
}
