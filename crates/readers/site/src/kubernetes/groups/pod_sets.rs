//! What each pod set of a Workload counts against quota.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_kube::HOST_PORT_PREFIX;
use switchyard_model::{CollectTree, NamedResources};
use switchyard_queues::kueue::{JobOptions, PodSet};

use super::{Builder, Key};
use crate::kubernetes::quotas::amount;
use crate::kubernetes::{KubernetesError, ListedPod};
use crate::parse::json::{at, list, text};

/// A pod's requests by their names in Kubernetes, with CPUs in millicores.
pub(super) fn requests_of(pod: &ListedPod) -> NamedResources {
    let mut all: NamedResources =
        pod.named.iter().filter(|(name, _)| !name.starts_with(HOST_PORT_PREFIX)).collect();
    all.add("cpu", pod.spec.requests.cpu_milli);
    all.add("memory", pod.spec.requests.memory_bytes);
    all
}

impl Builder<'_> {
    /// Learns from admitted Workloads which namespaces a queue accepts, and which resources need no quota.
    pub(super) fn learn_from_admissions(&mut self, workloads: &BTreeMap<Key, Value>) {
        let has_configuration = self.objects("Configuration").next().is_some();
        for (key, workload) in workloads {
            let Some(name) = at(workload, "status.admission.clusterQueue").as_str() else { continue };
            self.accepted.insert((key.0.clone(), name.to_owned()));
            let Some(queue) = self.find("ClusterQueue", "", name).filter(|_| !has_configuration) else {
                continue;
            };
            let covered =
                list(queue, "spec.resourceGroups").iter().flat_map(|group| list(group, "coveredResources"));
            let assigned = list(workload, "status.admission.podSetAssignments").iter();
            let assigned =
                assigned.filter_map(|one| one["flavors"].as_object()).flat_map(|flavors| flavors.keys());
            let counted: BTreeSet<&str> =
                covered.filter_map(Value::as_str).chain(assigned.map(String::as_str)).collect_tree();
            let containers =
                list(workload, "spec.podSets").iter().flat_map(|set| list(set, "template.spec.containers"));
            let requests = containers
                .flat_map(|one| ["resources.requests", "resources.limits"].map(|path| at(one, path)));
            for (resource, value) in requests.filter_map(Value::as_object).flatten() {
                if !counted.contains(resource.as_str()) && amount(resource, value) > Some(0) {
                    self.exempt.insert(resource.clone());
                }
            }
        }
    }

    /// A pod set's quota usage. `pods` were created from the template of `pod_set`. Kueue's own total is preferred,
    /// because it includes defaults and settings that the files may lack.
    pub(super) fn pod_set(
        &mut self,
        workload: &Value,
        (pod_set, assignment): (&Value, &Value),
        pods: std::ops::Range<usize>,
    ) -> Result<PodSet, KubernetesError> {
        let mut set =
            PodSet { name: text(pod_set, "name").into(), pods: pods.len() as u32, ..PodSet::default() };
        let alone =
            serde_json::json!({"spec": {"podSets": [{"topologyRequest": pod_set["topologyRequest"]}]}});
        set.topology = JobOptions::read(&alone, &pod_set["template"])?.topology;
        let pods = &mut self.pods[pods];
        let Some(first) = pods.first() else { return Ok(set) };
        let own = requests_of(first);
        let requested =
            list(workload, "status.resourceRequests").iter().find(|one| one["name"] == pod_set["name"]);
        let (total, count) = match requested {
            _ if assignment.is_object() => (&assignment["resourceUsage"], assignment["count"].as_u64()),
            Some(requested) => (&requested["resources"], None),
            None => (&Value::Null, None),
        };
        let Some(total) = total.as_object() else {
            set.requests = own.iter().filter(|(name, _)| !self.exempt.contains(&***name)).collect();
            return Ok(set);
        };
        let count = count.unwrap_or(set.pods.into()).max(1);
        for (name, value) in total.iter().filter(|(name, _)| *name != "pods") {
            set.requests.add(name, amount(name, value).unwrap_or(0) / count);
        }
        set.is_reported = true;
        for requests in pods.iter_mut().map(|pod| &mut pod.spec.requests) {
            for (name, own) in [("cpu", &mut requests.cpu_milli), ("memory", &mut requests.memory_bytes)] {
                *own = if *own == 0 { set.requests.get(name) } else { *own };
            }
        }
        Ok(set)
    }
}
