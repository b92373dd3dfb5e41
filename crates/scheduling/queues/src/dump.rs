//! A real cluster's nodes and pods, for a simulation that starts from a `kubectl` dump.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_kube::{Node, PodSpec};
use switchyard_model::{JobId, SharedSort, SimDuration, SimTime};

use crate::{Job, Kind};

/// What Kueue, Volcano or KAI saw at the moment of a dump.
///
/// A simulation knows a job only by its size in whole CPUs. With this, its scheduler gets the job's real pods instead, with their
/// selectors, tolerations, priority and admission.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct DumpedCluster {
    /// The scheduler that the cluster runs.
    pub kind: Kind,
    /// When the dump was taken, on the simulation's clock.
    pub at: SimTime,
    /// One for each node of the simulated cluster, in the same order, as it is while in service.
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<serde_json::Value>"))]
    pub nodes: Vec<Node>,
    /// The jobs that a queue manages, by job ID.
    #[cfg_attr(feature = "schemars", schemars(with = "serde_json::Map<String, serde_json::Value>"))]
    pub gangs: BTreeMap<JobId, DumpedGang>,
    /// The jobs that are a single pod outside all queues. They take room, but no quota.
    #[cfg_attr(feature = "schemars", schemars(with = "serde_json::Map<String, serde_json::Value>"))]
    pub lone_pods: BTreeMap<JobId, Arc<PodSpec>>,
    /// The pods that aren't jobs and never end, by node.
    #[cfg_attr(feature = "schemars", schemars(with = "serde_json::Map<String, serde_json::Value>"))]
    pub fixed_pods: BTreeMap<u32, Vec<Arc<PodSpec>>>,
}

/// A Workload or PodGroup in a [`DumpedCluster`].
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DumpedGang {
    /// The job with its admission and bindings at the moment of the dump.
    pub job: Job,
    /// How long its pods hold their nodes after an eviction.
    pub grace: SimDuration,
}

impl DumpedCluster {
    /// A cluster without pods.
    pub const fn new(kind: Kind, at: SimTime, nodes: Vec<Node>) -> Self {
        DumpedCluster {
            kind,
            at,
            nodes,
            gangs: BTreeMap::new(),
            lone_pods: BTreeMap::new(),
            fixed_pods: BTreeMap::new(),
        }
    }

    /// Whether the job was in the dump, as opposed to being added later.
    pub fn contains(&self, job: JobId) -> bool {
        self.gangs.contains_key(&job) || self.lone_pods.contains_key(&job)
    }

    /// The fewest whole GPUs with which a job can run, if it was in the dump.
    pub fn min_gpus(&self, job: JobId) -> Option<u64> {
        if let Some(pod) = self.lone_pods.get(&job) {
            return Some(pod.requests.gpus);
        }
        let job = &self.gangs.get(&job)?.job;
        let mut gpus: Vec<u64> = job.pods.iter().map(|pod| pod.spec.requests.gpus).collect();
        gpus.shared_sort();
        Some(gpus.into_iter().take(job.min_pods as usize).fold(0, u64::saturating_add))
    }
}

impl DumpedGang {
    /// A job and its grace period.
    pub const fn new(job: Job, grace: SimDuration) -> Self {
        DumpedGang { job, grace }
    }
}

/// Jobs have no equality of their own, so two copies are compared as they would be stored.
impl PartialEq for DumpedCluster {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || serde_json::to_string(self).ok() == serde_json::to_string(other).ok()
    }
}

impl Eq for DumpedCluster {}
