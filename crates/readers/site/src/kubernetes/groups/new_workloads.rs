//! The Workloads that Kueue would create for pending pods that have none.

use std::collections::BTreeMap;

use serde_json::Value;

use super::manifests::{PodSet, workload};
use super::subgroups::flatten_slices;
use super::workloads::queue_name;
use super::{Builder, Key, count};
use crate::kubernetes::KubernetesError;
use crate::parse::json::at;

/// Kueue rejects a pod group with more kinds of pods than this.
const ROLES_MAX: usize = 8;

impl Builder<'_> {
    pub(super) fn add_missing_workloads(
        &mut self,
        workloads: &mut BTreeMap<Key, Value>,
        members: &mut BTreeMap<Key, Vec<usize>>,
    ) -> Result<(), KubernetesError> {
        members.retain(|key, _| workloads.contains_key(key) || self.source.samples.contains_key(key));
        for (key, pods) in members {
            let sample = self.source.samples.get(key).filter(|pod| queue_name(pod).is_some());
            let Some(pod) = sample.filter(|_| !workloads.contains_key(key)) else { continue };
            let field = "kueue.x-k8s.io/pod-group-total-count";
            let total = count(pod, &at(pod, "metadata.annotations")[field], field)?;
            let sets = self.roles(pods, pod);
            workloads.insert(key.clone(), workload(pod, &key.1, &sets, &self.queues.objects, self.source)?);
            if let Some(total) = total.filter(|total| *total > pods.len() as u64) {
                self.source.notes.entry(key.clone()).or_default().blocked = Some(format!(
                    "Kueue waits for all {total} pods in its {field} annotation, and the files have only {}.",
                    pods.len()
                ));
            }
        }
        workloads.values_mut().for_each(flatten_slices);
        Ok(())
    }

    /// One pod set for each kind of pod in a group.
    fn roles(&self, pods: &[usize], sample: &Value) -> Vec<PodSet> {
        let mut sets: Vec<(usize, PodSet)> = Vec::new();
        for &index in pods {
            let pod = &self.pods[index];
            let is_alike = |(first, _): &(usize, PodSet)| {
                let other = &self.pods[*first];
                other.membership.role == pod.membership.role
                    && other.spec.requests == pod.spec.requests
                    && other.spec.node_selector == pod.spec.node_selector
                    && other.named == pod.named
            };
            if let Some(place) = sets.iter().position(is_alike).or((sets.len() == ROLES_MAX).then_some(0)) {
                sets[place].1.grow();
            } else {
                let name =
                    pod.membership.role.as_deref().unwrap_or(if pods.len() > 1 { &pod.name } else { "main" });
                sets.push((
                    index,
                    PodSet::new(name, 1, self.source.manifests.grouped_pod(pod).unwrap_or(sample)),
                ));
            }
        }
        sets.into_iter().map(|(_, set)| set).collect()
    }
}
