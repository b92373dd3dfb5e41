//! Kueue's jobs. Their pods come from the Workload's templates, because Kueue adds the node selectors of a flavor to the
//! real pods, and an evicted job may get another flavor.

use std::collections::BTreeMap;

use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::{SharedSort, SimTime};
use switchyard_queues::{Admission, kueue};
use switchyard_text::stamp;

use super::topology::assigned_domains;
use super::{Builder, Group, Key, count, owner_name, priority};
use crate::kubernetes::object::{condition, label};
use crate::kubernetes::{Caveat, KubernetesError, ListedPod};
use crate::parse::json::{at, list, text};

const QUEUE_LABEL: &str = "kueue.x-k8s.io/queue-name";

/// The LocalQueue that a Job or a pod names.
pub(super) fn queue_name(object: &Value) -> Option<&str> {
    label(object, QUEUE_LABEL)
}

pub(super) fn holds<'a>(object: &'a Value, kind: &str) -> Option<&'a Value> {
    condition(object, kind).filter(|condition| condition["status"] == "True" || condition["status"] == true)
}

fn since(condition: &Value) -> Option<SimTime> {
    stamp(&text(condition, "lastTransitionTime"))
}

/// Finds the Workload of a pod.
pub(super) struct Workloads<'a> {
    all: &'a BTreeMap<Key, Value>,
    by_owner: BTreeMap<Key, &'a Key>,
}

impl<'a> Workloads<'a> {
    /// A pod that doesn't name its Workload is matched against the owners of the `candidates`.
    pub(super) fn new(
        all: &'a BTreeMap<Key, Value>,
        candidates: impl Iterator<Item = (&'a Key, &'a Value)>,
    ) -> Self {
        let mut by_owner = BTreeMap::new();
        for (key, workload) in candidates {
            let owners = list(workload, "metadata.ownerReferences").iter();
            by_owner.extend(owners.map(|owner| ((key.0.clone(), text(owner, "name")), key)));
        }
        Workloads { all, by_owner }
    }

    pub(super) fn of(&self, pod: &ListedPod) -> Option<Key> {
        let own = pod.group_key();
        if pod.membership.group.is_some() && self.all.contains_key(&own) {
            return Some(own);
        }
        // Older releases don't mark the pods of a Job, JobSet or Kubeflow job.
        let job = pod.group.as_deref().and_then(|group| Some(group.split_once('/')?.1));
        let mut owners = [Some(&*pod.name), Some(&*pod.owner.1), job].into_iter().flatten();
        owners.find_map(|name| self.by_owner.get(&(pod.namespace.clone(), name.to_owned())).copied()).cloned()
    }
}

impl<'a> Builder<'a> {
    pub(super) fn workloads(
        &mut self,
        mut workloads: BTreeMap<Key, Value>,
    ) -> Result<Vec<Group>, KubernetesError> {
        let mut members = self.members(&workloads);
        self.add_missing_workloads(&mut workloads, &mut members)?;
        self.learn_from_admissions(&workloads);
        let mut groups = Vec::new();
        for (key, workload) in workloads.iter().filter(|(_, workload)| holds(workload, "Finished").is_none())
        {
            let own = members.remove(key).unwrap_or_default();
            groups.extend(
                self.tolerating(workload, &own, &mut |this, own| this.workload(workload, own).map(Some))?,
            );
        }
        Ok(groups)
    }

    /// The pods of each Workload, by their index. The key is that of the pod or its group if there is no such Workload.
    fn members(&self, workloads: &BTreeMap<Key, Value>) -> BTreeMap<Key, Vec<usize>> {
        let unfinished = workloads.iter().filter(|(_, workload)| holds(workload, "Finished").is_none());
        let workloads = Workloads::new(workloads, unfinished);
        let mut members: BTreeMap<Key, Vec<usize>> = BTreeMap::new();
        for (index, pod) in self.pods.iter().enumerate().filter(|(_, pod)| pod.ended.is_none()) {
            let is_unseen = pod.queue_manager == Some("Kueue") && pod.node.is_empty();
            if let Some(key) = workloads.of(pod).or_else(|| is_unseen.then(|| pod.group_key())) {
                members.entry(key).or_default().push(index);
            }
        }
        for pods in members.values_mut() {
            pods.shared_sort_by_key(|&pod| (self.pods[pod].is_terminating, self.pods[pod].membership.index));
        }
        members
    }

    fn workload(&mut self, workload: &Value, mut members: Vec<usize>) -> Result<Group, KubernetesError> {
        let name = owner_name(workload);
        let mut group = Group::new(workload, &name, "");
        let pod_sets = list(workload, "spec.podSets");
        group.job.priority = priority(at(workload, "spec.priority")).unwrap_or(0);
        group.job.kueue = kueue::JobOptions::read(workload, &at(workload, "spec.podSets")[0]["template"])?;
        group.job.kueue.requeue_at = stamp(&text(workload, "status.requeueState.requeueAt"));
        let evicted = holds(workload, "Evicted");
        group.job.kueue.timed_out_at =
            evicted.filter(|evicted| evicted["reason"] == "PodsReadyTimeout").and_then(since);
        group.caveats.extend(kueue::JobOptions::unmodeled(workload).into_iter().map(Caveat::unmodeled));
        let of_job = self.source.batch_jobs.get(&(group.key.0.clone(), name.clone()));
        let used = at(workload, "status.accumulatedPastExecutionTimeSeconds").as_u64();
        // v1beta1 has a typo in this name.
        let used = used.or(at(workload, "status.accumulatedPastExexcutionTimeSeconds").as_u64()).unwrap_or(0);
        let left = at(workload, "spec.maximumExecutionTimeSeconds")
            .as_u64()
            .map(|secs| secs.saturating_sub(used).max(1));
        let of_job = of_job.and_then(|job| at(job, "spec.activeDeadlineSeconds").as_u64());
        group.deadline_secs = left.into_iter().chain(of_job).min();
        if let Some(reserved) =
            condition(workload, "QuotaReserved").filter(|_| holds(workload, "QuotaReserved").is_none())
        {
            (group.reason, group.message) = (text(reserved, "reason"), text(reserved, "message"));
        }
        self.find_cluster_queue(workload, &mut group)?;

        let assignments = list(workload, "status.admission.podSetAssignments");
        let mut admitted_pods = 0;
        for (place, pod_set) in pod_sets.iter().enumerate() {
            let number = |holder: &Value, key: &str| {
                count(workload, &holder[key], &format!("spec.podSets[{place}].{key}"))
            };
            let named =
                |entries: &'_ [Value]| entries.iter().position(|entry| entry["name"] == pod_set["name"]);
            let reclaimable = list(workload, "status.reclaimablePods");
            let finished =
                named(reclaimable).and_then(|entry| reclaimable[entry]["count"].as_u64()).unwrap_or(0);
            let assignment = named(assignments).map_or(&Value::Null, |entry| &assignments[entry]);
            let wanted = number(pod_set, "count")?.unwrap_or(1).saturating_sub(finished);
            let admitted = number(assignment, "count")?
                .map_or(wanted, |count| count.saturating_sub(finished).min(wanted));
            let prefix = format!("{}/{}", group.key.1, text(pod_set, "name"));
            let created = self.create_pods(workload, &pod_set["template"], &prefix, wanted)?;
            group.job.min_pods += number(pod_set, "minCount")?.unwrap_or(wanted).min(wanted) as u32;
            admitted_pods += admitted as u32;
            group.job.pod_sets.push(self.pod_set(workload, (pod_set, assignment), created.clone())?);

            let mut hosts = assigned_domains(&assignment["topologyAssignment"], admitted as usize);
            for slot in created.clone().take(admitted as usize) {
                let fits = |&member: &usize| self.has_role(member, slot, pod_set, pod_sets.len());
                if let Some(member) = members.iter().position(fits).map(|place| members.remove(place)) {
                    self.stand_in(slot, member);
                    // The assignment doesn't say which pod has which host, so a bound pod takes its own.
                    let (here, pods) = (slot - created.start, &self.pods[created.clone()]);
                    let is_taken = |other: usize| other < here && hosts[other] == pods[other].node;
                    let own =
                        (0..hosts.len()).find(|&other| hosts[other] == pods[here].node && !is_taken(other));
                    if let Some(own) = own.filter(|_| here < hosts.len()) {
                        hosts.swap(own, here);
                    }
                }
            }
            group.hosts.append(&mut hosts);
            group.pods.extend(created);
        }
        // A gated pod that is left over has no effect on anything.
        for &member in members.iter() {
            self.pods[member].is_superseded |= self.pods[member].node.is_empty();
        }
        self.admit(workload, &mut group, admitted_pods);
        if !self.is_for_history {
            self.check_admission(workload, &mut group);
        }
        Ok(group)
    }

    pub(super) fn local_queue(&self, in_namespace: &str, name: &str) -> Option<&'a Value> {
        self.find("LocalQueue", in_namespace, name)
    }

    fn find_cluster_queue(&self, workload: &Value, group: &mut Group) -> Result<(), KubernetesError> {
        let local = text(workload, "spec.queueName");
        group.local_queue.clone_from(&local);
        let local_queue = self.local_queue(&group.key.0, &local);
        let (name, object, field) =
            match (at(workload, "status.admission.clusterQueue").as_str(), local_queue) {
                (Some(name), _) => (name.to_owned(), workload, "status.admission.clusterQueue"),
                (None, Some(queue)) => {
                    if matches!(at(queue, "spec.stopPolicy").as_str(), Some("Hold" | "HoldAndDrain")) {
                        group.blocked = Some(format!(
                            "Its LocalQueue {} is stopped. Set its spec.stopPolicy to None.",
                            shown(&local)
                        ));
                    }
                    (text(queue, "spec.clusterQueue"), queue, "spec.clusterQueue")
                }
                (None, None) => {
                    let label = format!("metadata.labels.{QUEUE_LABEL}");
                    let field = if workload["kind"] == "Workload" { "spec.queueName" } else { &label };
                    group.job.queue = local.as_str().into();
                    let name = format!("{}/{local}", group.key.0);
                    return self.lacks_queue(group, (workload, field), "LocalQueue", &name);
                }
            };
        group.job.queue = name.as_str().into();
        if self.find("ClusterQueue", "", &name).is_none() {
            self.lacks_queue(group, (object, field), "ClusterQueue", &name)?;
        }
        Ok(())
    }

    /// Whether a real pod belongs to the pod set from which the pod in `slot` was created.
    fn has_role(&self, member: usize, slot: usize, pod_set: &Value, pod_sets: usize) -> bool {
        match &self.pods[member].membership.role {
            _ if pod_sets == 1 => true,
            Some(role) => pod_set["name"] == **role,
            None => self.pods[member].spec.requests == self.pods[slot].spec.requests,
        }
    }

    /// Gives the pod in `slot` the identity and state of a real pod, which it replaces.
    fn stand_in(&mut self, slot: usize, member: usize) {
        let mut real = self.pods[member].clone();
        self.pods[member].is_superseded = true;
        self.originals.insert(slot, member);
        let template = &self.pods[slot];
        real.membership.workload_owners.clone_from(&template.membership.workload_owners);
        let mut spec = template.spec.clone();
        // Webhooks and LimitRanges may have added to the template's requests.
        (spec.requests, spec.scored_requests) = (real.spec.requests, real.spec.scored_requests);
        (spec.priority, spec.labels) = (real.spec.priority, real.spec.labels.clone());
        let gates = real.gates.iter().filter(|gate| !self.is_own_gate(gate)).cloned().collect();
        self.pods[slot] = ListedPod { spec, gates, owner: template.owner.clone(), ..real };
    }

    fn admit(&mut self, workload: &Value, group: &mut Group, pods: u32) {
        let assignments = list(workload, "status.admission.podSetAssignments");
        let flavors = assignments.iter().flat_map(|assignment| assignment["flavors"].as_object()).flatten();
        let flavors: Vec<(&String, &str)> =
            flavors.filter_map(|(name, flavor)| Some((name, flavor.as_str()?))).collect();
        if !at(workload, "status.admission").is_object() {
            // The pods of an evicted job may outlive its admission. They only take room until they are gone.
            return self.release_bound_pods(group);
        }
        let of_gpus = flavors.iter().find(|(resource, _)| resource.ends_with("/gpu"));
        let flavor = of_gpus.or(flavors.first()).map_or("", |(_, flavor)| flavor);
        let of_set = |pod_set: &Value| {
            let own = assignments.iter().filter(|assignment| assignment["name"] == pod_set["name"]);
            let flavors = own.filter_map(|assignment| assignment["flavors"].as_object()).flatten();
            flavors.filter_map(|(_, flavor)| Some(flavor.as_str()?.into())).collect()
        };
        let reserved = holds(workload, "QuotaReserved").and_then(since).or(group.created);
        let mut admission = Admission::new(flavor, pods, reserved.unwrap_or(SimTime::MAX));
        admission.flavors = list(workload, "spec.podSets").iter().map(of_set).collect();
        group.job.admission = Some(admission);
        group.started = holds(workload, "Admitted").and_then(since);
    }

    /// Splits each bound pod of a job into one that no queue manages and a pending one.
    pub(super) fn release_bound_pods(&mut self, group: &mut Group) {
        for index in &mut group.pods {
            let pod = &self.pods[*index];
            if !pod.node.is_empty() {
                let name = format!("{}/next", pod.name);
                let pending = ListedPod {
                    name,
                    node: String::new(),
                    is_terminating: false,
                    deleted: None,
                    ..pod.clone()
                };
                *index = self.pods.len();
                self.pods.push(pending);
            }
        }
    }
}
