//! A cluster's queues as the user gave them: as a list of teams, or as Kubernetes objects.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_model::{JobId, Reliability, SimDuration};

use crate::manifest::api_group;
use crate::{DumpedCluster, Kind};

/// The queues of a cluster, in a form that works with any of the three schedulers.
///
/// Without teams or objects, there is one queue that holds the whole cluster and takes every job.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "queues"))]
#[serde(default, deny_unknown_fields)]
pub struct Queues {
    /// One queue for each team, with a `name`, a `quota` in GPUs, and how many more it may `borrow` (by default, any
    /// number). They replace the queues in `objects`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub teams: Vec<Team>,
    /// Whether a queue evicts borrowers to get its quota back. Default: as in `objects`; for teams, on under KAI only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reclaim: Option<bool>,
    /// How long an evicted job keeps its GPUs. Default: 0.
    ///
    /// This is `terminationGracePeriodSeconds`. The jobs of a dump have their own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grace_secs: Option<u32>,
    /// Queues, flavors, topologies and the scheduler's configuration. Another scheduler reads them as teams.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(
        feature = "schemars",
        schemars(
            with = "Vec<serde_json::Map<String, Value>>",
            description = "[Kubernetes objects](models/kubernetes.md#queues-and-quotas) as JSON: queues, flavors, topologies and the scheduler's configuration."
        )
    )]
    pub objects: Vec<Value>,
    /// The real nodes and pods of a kubectl dump. Written when one is exported.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dump: Option<Arc<DumpedCluster>>,
}

impl Queues {
    /// Whether a job comes from the [dump](Self::dump). Such a job needs no queue that is named after its account.
    pub fn is_dumped(&self, job: JobId) -> bool {
        self.dump.as_ref().is_some_and(|dump| dump.contains(job))
    }

    /// The grace period of the jobs that don't come from a dump.
    pub fn grace(&self) -> SimDuration {
        SimDuration::from_secs(self.grace_secs.unwrap_or(0).into())
    }

    /// Whether an evicted job saves all its work, because it can write a checkpoint within the grace period.
    pub fn saves_on_eviction(&self, settings: &Reliability) -> bool {
        settings.checkpoint.is_some() && !self.grace().is_zero() && settings.checkpoint_write <= self.grace()
    }

    /// The scheduler that the objects were written for.
    pub fn scheduler(&self) -> Option<Kind> {
        self.objects.iter().find_map(|object| Kind::of_api_group(api_group(object)))
    }
}

/// A team with its own queue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Team {
    /// The name of the queue, and of the account whose jobs go there.
    pub name: String,
    /// The GPUs that it owns.
    pub quota: u32,
    /// How many more it may borrow while they are idle. `None` is unlimited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub borrow: Option<u32>,
}

impl Team {
    /// A team that may borrow without limit.
    pub fn new(name: &str, quota: u32) -> Team {
        Team { name: name.to_owned(), quota, borrow: None }
    }
}

impl FromStr for Team {
    type Err = &'static str;

    /// Reads `NAME=QUOTA` or `NAME=QUOTA+BORROW`.
    fn from_str(text: &str) -> Result<Team, Self::Err> {
        let expected =
            "expected NAME=QUOTA or NAME=QUOTA+BORROW in GPUs, such as research=64 or research=64+16";
        let gpus = |text: &str| text.trim().parse().map_err(|_| expected);
        let (name, amounts) =
            text.rsplit_once('=').filter(|(name, _)| !name.trim().is_empty()).ok_or(expected)?;
        let (quota, borrow) =
            amounts.split_once('+').map_or((amounts, None), |(quota, borrow)| (quota, Some(borrow)));
        Ok(Team { borrow: borrow.map(gpus).transpose()?, ..Team::new(name.trim(), gpus(quota)?) })
    }
}

impl fmt::Display for Team {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.name, self.quota)?;
        self.borrow.map_or(Ok(()), |borrow| write!(f, "+{borrow}"))
    }
}
