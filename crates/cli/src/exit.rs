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

/// For `--help`.
pub(crate) const HELP: &str = "\
Exit codes:
    0  success
    2  usage error
    3  an input file is unreadable or invalid
    4  the output could not be written
    5  no job could run, or the simulation stalled with jobs pending
    6  an invariant was violated (please report this as a bug)
    7  an expectation was not met, or a disabled safety rule went undetected
  130  interrupted";
