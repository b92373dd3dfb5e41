//! What is not taken as it stands.

use std::fmt;

use crate::ParamProblem;

/// A remark about a parameter. None of these stops Slurm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingNote {
    /// Slurm knows it, and it would change the schedule or may do so.
    NotModelled {
        /// The parameter.
        key: &'static str,
        /// What it was set to.
        value: String,
    },
    /// Slurm doesn't know it.
    Unknown {
        /// The parameter.
        key: &'static str,
        /// What it was set to.
        value: String,
    },
    /// Another remark about one of `SchedulerParameters`.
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
