//! The pods that a Job, Deployment or StatefulSet in the dump should have, but that its controller hasn't created.

use std::collections::BTreeMap;

use serde_json::Value;
use switchyard_queues::Kind;

use super::super::workloads::holds;
use super::super::{Groups, Key, TEMPLATE_PODS_MAX};
use super::{Operator, SUSPENDED, is_applied, kinds};
use crate::kubernetes::events::quotation;
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, ListedPod};
use crate::parse::json::{at, list, text};
use switchyard_text::stamp;

/// The sentence for a missing pod if nothing says why it is missing.
const NOT_CREATED: &str = "Its controller hasn't created the pod, and the dump doesn't say why.";

/// For a Job, Deployment or StatefulSet from the cluster, how many pods it should have and how many its status counts.
pub(super) fn pod_counts(object: &Value) -> Option<(u64, u64)> {
    let number = |path| at(object, path).as_u64();
    match kinds::operator_of(object).filter(|_| is_applied(object))? {
        Operator::Job if object["kind"] == "Job" => {
            let ends = ["Complete", "Failed", "FailureTarget", "SuccessCriteriaMet"];
            let succeeded = number("status.succeeded").unwrap_or(0);
            let left = match number("spec.completions") {
                _ if ends.iter().any(|kind| holds(object, kind).is_some()) => 0,
                Some(completions) => completions.saturating_sub(succeeded),
                None if succeeded > 0 => 0,
                None => u64::MAX,
            };
            Some((number("spec.parallelism").unwrap_or(1).min(left), number("status.active").unwrap_or(0)))
        }
        Operator::Deployment | Operator::StatefulSet => {
            Some((number("spec.replicas").unwrap_or(1), number("status.replicas").unwrap_or(0)))
        }
        _ => None,
    }
}

impl ListedPod {
    /// The name of the Job, Deployment or other object that it belongs to; empty if there is none.
    pub(in crate::kubernetes) fn controller_name(&self) -> &str {
        let deployment = self.owner.1.rsplit_once('-').filter(|_| self.owner.0 == "ReplicaSet");
        deployment.map_or(&self.owner.1, |(name, _)| name)
    }
}

impl Groups {
    /// Adds the missing pods of the controllers that no Workload or PodGroup stands for.
    pub(in crate::kubernetes) fn add_uncreated_pods(
        &mut self,
        existing: &mut Vec<ListedPod>,
        simulated: Option<Kind>,
    ) {
        let controllers = std::mem::take(&mut self.manifests.short_of_pods);
        // Each controller's live pods. One with only ended pods has an entry too.
        let mut counts: BTreeMap<Key, u64> = BTreeMap::new();
        for pod in existing.iter().filter(|_| !controllers.is_empty()) {
            let key = (pod.namespace.clone(), pod.controller_name().to_owned());
            *counts.entry(key).or_default() += u64::from(pod.ended.is_none());
        }
        let (grouped, mut pods) = (self.owners(&[], true), Vec::new());
        for (key, object) in controllers {
            let (Some((wanted, reported)), Ok(job)) = (pod_counts(&object), self.manifests.read(&object))
            else {
                continue;
            };
            let is_child =
                list(&object, "metadata.ownerReferences").iter().any(|owner| owner["kind"] != "CronJob");
            let is_queued = simulated == Some(Kind::Kueue) && job.is_for(Kind::Kueue) && job.is_suspended();
            if simulated.is_some() && (is_child || is_queued || grouped.contains(&key)) {
                continue;
            }
            let failure = self.failure_to_create(&object, &key);
            let has_begun =
                reported > 0 || counts.contains_key(&key) || !at(&object, "status.failed").is_null();
            let created =
                job.sets.first().and_then(|set| self.namespaces.create_pod(&object, &set.template).ok());
            let Some((mut pod, _)) =
                created.filter(|_| failure.is_some() || job.is_suspended() || !has_begun)
            else {
                continue;
            };
            (pod.queue_manager, pod.is_gang) = (None, false);
            pod.membership.manifest = Some(format!("{}/{}", namespace(&object), key.1));
            let caveat = match &failure {
                Some(message) => {
                    let sentence = format!("Its controller can't create the pod: {}.", quotation(message));
                    let lacks_quota = message.contains("quota") && self.quota_rules(&key.0).next().is_none();
                    Caveat::obstacle(sentence, lacks_quota.then_some("resourcequotas"))
                }
                None => Caveat::obstacle(NOT_CREATED.to_owned(), Some("pods,events")),
            };
            if job.is_suspended() {
                pod.gates.push(SUSPENDED.to_owned());
            } else {
                pod.caveats.push(caveat.clone());
                pod.creation_failure = Some((failure, caveat));
            }
            let first = reported.max(counts.get(&key).copied().unwrap_or(0));
            let room = TEMPLATE_PODS_MAX.saturating_sub(pods.len() as u64);
            for index in first..wanted.min(first.saturating_add(room)) {
                let is_alone = wanted == 1 && object["kind"] != "StatefulSet";
                let name = if is_alone { key.1.clone() } else { format!("{}-{index}", key.1) };
                pods.push(ListedPod { name, ..pod.clone() });
            }
        }
        existing.append(&mut pods);
    }

    /// The message of a controller's `FailedCreate` event. A Deployment has its ReplicaSet's message in a condition.
    fn failure_to_create(&self, object: &Value, key: &Key) -> Option<String> {
        let created = stamp(&text(object, "metadata.creationTimestamp"));
        let of_condition = holds(object, "ReplicaFailure").map(|condition| text(condition, "message"));
        of_condition.or_else(|| self.events.failed_creation(key, created).map(str::to_owned))
    }
}
