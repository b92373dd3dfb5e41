//! Warnings about settings that aren't applied as written.

use std::fmt;

use crate::ParamProblem;

/// A warning about a parameter. None of these stops Slurm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingNote {
    /// A valid Slurm parameter that may affect the schedule, but isn't modeled.
    NotModelled {
        /// The parameter.
        key: &'static str,
        /// What the parameter was set to.
        value: String,
    },
    /// A value that Slurm doesn't recognize.
    Unknown {
        /// The parameter.
        key: &'static str,
        /// What the parameter was set to.
        value: String,
    },
    /// A warning about an entry in `SchedulerParameters`.
    Scheduler(ParamProblem),
}

impl fmt::Display for SettingNote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SettingNote::Scheduler(problem) => problem.fmt(f),
            SettingNote::NotModelled { key, value } if value == "SUSPEND" => {
                write!(
                    f,
                    "{key}={value} is not modeled; jobs that Slurm would suspend keep running, and their preemptors stay pending"
                )
            }
            SettingNote::NotModelled { key, value } => {
                write!(f, "{key}={value} is not modeled; the real schedule may differ")
            }
            SettingNote::Unknown { key, value } => {
                write!(f, "{key}={value} is not a known slurm.conf(5) setting, and is ignored")
            }
        }
    }
}
