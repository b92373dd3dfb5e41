//! Limits that a trace doesn't list but shows, such as 64 GPUs per account. docs/evidence/predictions.md has the results.
//!
//! The evidence is a job that waited although the cluster had room, would have taken its group above that group's peak,
//! and started within two minutes after another job of the group ended. Having room means that the cluster and the
//! partition would have stayed within 90% of their own peaks. A limit needs four such jobs, with 1% of the total wait.
//! They must also be a third of the group's jobs that waited and started that way at any level.
//!
//! A limit that only binds while the cluster is busy leaves no such jobs, so a replay whose mean wait is within a
//! factor of two is also compared with the recorded peaks. If it takes the groups of one kind above them at least 12
//! times, and twice per group on average, those peaks count as limits too.

mod enforce;
mod overshoot;
mod search;
mod usage;

use std::fmt;
use std::sync::Arc;

pub use enforce::enforce;
pub(super) use overshoot::{exceeded, revealed};
pub(super) use search::find;
use serde::{Deserialize, Serialize};
use switchyard_format::{amount, count, listed_up_to};
use switchyard_model::JobSpec;

/// An amount that some jobs never exceeded together, although more of them were waiting and could have run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ceiling {
    pub resource: Capped,
    pub max: u64,
    pub per: Scope,
    /// The user, account, QOS or partition. `None` stands for each of them.
    pub name: Option<Arc<str>>,
    /// The QOS or partition to which a limit per user is confined.
    pub within: Option<(Scope, Arc<str>)>,
    /// How many jobs were seen waiting for it.
    pub delayed_jobs: usize,
}

/// What a ceiling counts. If several explain the waits equally well, the first is chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Capped {
    Gpus,
    Jobs,
    Cpus,
    Nodes,
    MemoryMib,
}

/// Which jobs count together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    User,
    Account,
    Qos,
    Partition,
}

impl Capped {
    const ALL: [Capped; 5] = [Capped::Gpus, Capped::Jobs, Capped::Cpus, Capped::Nodes, Capped::MemoryMib];
}

impl Scope {
    /// The name that a job has in this scope. It is empty if the trace gives none.
    fn of(self, job: &JobSpec) -> &str {
        match self {
            Scope::User => &job.user,
            Scope::Account => &job.account,
            Scope::Qos => job.terms.qos.as_deref().unwrap_or_default(),
            Scope::Partition => job.terms.partition.as_deref().unwrap_or_default(),
        }
    }

    fn varies_among(self, jobs: &[&JobSpec]) -> bool {
        jobs.iter().any(|job| self.of(job) != self.of(jobs[0]))
    }

    const fn noun(self) -> &'static str {
        match self {
            Scope::User => "user",
            Scope::Account => "account",
            Scope::Qos => "QOS",
            Scope::Partition => "partition",
        }
    }
}

impl Ceiling {
    fn covers(&self, job: &JobSpec) -> bool {
        let own = self.per.of(job);
        self.name.as_deref().map_or(!own.is_empty(), |name| name == own)
            && self.within.as_ref().is_none_or(|(scope, name)| scope.of(job) == &**name)
    }

    /// `a limit of 64 GPUs per account`, or `limits of` the first few.
    pub fn list(all: &[Ceiling]) -> String {
        let limits = if all.len() == 1 { "a limit" } else { "limits" };
        format!("{limits} of {}", listed_up_to(3, all.iter().map(ToString::to_string).collect(), "and"))
    }
}

/// `64 GPUs per account` or `2 running jobs for user ann`.
impl fmt::Display for Ceiling {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let max = match self.resource {
            Capped::Gpus => count(self.max, "GPU"),
            Capped::Jobs => count(self.max, "running job"),
            Capped::Cpus => count(self.max, "CPU"),
            Capped::Nodes => count(self.max, "node"),
            Capped::MemoryMib => format!("{} GiB of memory", amount(self.max as f64 / 1024.0)),
        };
        match &self.name {
            Some(name) => write!(f, "{max} for {} {name}", self.per.noun())?,
            None => write!(f, "{max} per {}", self.per.noun())?,
        }
        self.within.iter().try_for_each(|(scope, name)| write!(f, " in {} {name}", scope.noun()))
    }
}
