//! What a job asks for.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::NamedResources;

use super::TopologyRequest;
use crate::{Job, Pod, PodKey, Usage};

/// Consecutive pods of a job that are alike, such as its workers. Kueue assigns flavors to each pod set separately.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct PodSet {
    /// Its name in the Workload.
    pub name: Arc<str>,
    /// The number of pods.
    pub pods: u32,
    /// What each pod counts against quota, by Kubernetes resource name. `cpu` is in millicores.
    pub requests: NamedResources,
    /// Whether Kueue itself reported the requests, so that its resource transformations are already applied.
    pub is_reported: bool,
    /// How close together its pods must be.
    pub topology: Option<TopologyRequest>,
}

/// The requests of some of a job's pods.
pub(super) struct Demand<'a> {
    pub(super) job: &'a Job,
    pub(super) pods: u32,
    /// The demand of each pod set. There is at least one.
    pub(super) sets: Vec<SetDemand<'a>>,
}

/// The part of a [`Demand`] that is in one pod set. A job that lists no pod sets has a single one.
pub(super) struct SetDemand<'a> {
    pub(super) job: &'a Job,
    pub(super) index: usize,
    pub(super) pods: u32,
    pub(super) total: Usage,
    /// The most that one pod requests of each resource. A topology finds this much room for every pod.
    pub(super) largest: Amounts,
    /// The first pod, whose selectors, tolerations and extended resources stand for all.
    pub(super) pod: &'a Arc<PodSpec>,
    pub(super) first: u32,
}

impl<'a> Demand<'a> {
    /// The demand of the first pods that haven't ended, or `None` if all have.
    pub(super) fn of(job: &'a Job, max_pods: u32) -> Option<Demand<'a>> {
        Demand::of_pods(job, &mut live_pods(job).take(max_pods as usize).map(|(key, _)| key.index))
    }

    /// The demand of the pods with these `indexes`, which must be ascending.
    pub(super) fn of_pods(job: &'a Job, indexes: &mut dyn Iterator<Item = u32>) -> Option<Demand<'a>> {
        let mut demand = Demand { job, pods: 0, sets: Vec::new() };
        for first in indexes {
            let (index, pod) = (set_of(job, first), &job.pods[first as usize].spec);
            if demand.sets.last().is_none_or(|set| set.index != index) {
                let (total, largest) = Default::default();
                demand.sets.push(SetDemand { job, index, pods: 0, total, largest, pod, first });
            }
            let set = demand.sets.last_mut()?;
            set.pods += 1;
            set.total += Usage::of_pod(pod.requests);
            set.largest = set.largest.max(pod.requests);
            demand.pods += 1;
        }
        (demand.pods > 0).then_some(demand)
    }
}

impl<'a> SetDemand<'a> {
    pub(super) fn listed(&self) -> Option<&'a PodSet> {
        self.job.pod_sets.get(self.index)
    }

    pub(super) fn topology(&self) -> Option<&'a TopologyRequest> {
        match self.listed() {
            Some(set) if self.job.pod_sets.len() > 1 => set.topology.as_ref(),
            _ => self.job.kueue.topology.as_ref(),
        }
    }

    /// The name in explanations: "job 5", or "pod set workers of job 5" if the job has several pod sets.
    pub(super) fn name(&self) -> String {
        match self.listed().filter(|_| self.job.pod_sets.len() > 1) {
            Some(set) => format!("pod set {} of {}", set.name, self.job.name),
            None => self.job.name.to_string(),
        }
    }
}

/// The index of the pod set that a pod is in.
pub(super) fn set_of(job: &Job, pod: u32) -> usize {
    let mut end = 0u32;
    let contains = |set: &PodSet| {
        end = end.saturating_add(set.pods);
        pod < end
    };
    job.pod_sets.iter().position(contains).unwrap_or(job.pod_sets.len().saturating_sub(1))
}

pub(super) fn live_pods(job: &Job) -> impl Iterator<Item = (PodKey, &Pod)> {
    job.keyed_pods().filter(|(_, pod)| !pod.has_ended)
}
