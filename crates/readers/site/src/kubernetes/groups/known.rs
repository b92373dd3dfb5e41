//! The fields, labels and annotations of Kueue, Volcano and KAI that are modeled or known to be harmless.
//!
//! Any other one that touches a job is named in that job's headline.
//!
//! # What is checked
//!
//! The check covers keys in `kueue.x-k8s.io`, `volcano.sh`, `kai.scheduler` and their subdomains, and the fields at
//! the listed paths. They can be on the job, its pods, its Workload or PodGroup, its queue, or that queue's
//! ancestors and flavors. A job that preempts others is also told about unknown settings of running jobs.

use serde_json::Value;
use switchyard_format::shown;
use switchyard_queues::Kind;

use crate::parse::json::{at, text};

/// Settings with a common purpose.
#[derive(Clone, Copy, Debug)]
struct KnownSettings {
    /// The scheduler that they belong to.
    scheduler: Kind,
    /// The kind of object whose `spec` has these fields; empty for labels and annotations.
    kind: &'static str,
    /// The prefix of the keys, or the path to the fields within `spec`.
    prefix: &'static str,
    /// The names of the settings, separated by spaces.
    names: &'static str,
}

const fn row(
    scheduler: Kind,
    kind: &'static str,
    prefix: &'static str,
    names: &'static str,
) -> KnownSettings {
    KnownSettings { scheduler, kind, prefix, names }
}

const KUEUE: &str = "kueue.x-k8s.io/";
const VOLCANO: &str = "volcano.sh/";
const KAI: &str = "kai.scheduler/";

/// Everything that may touch a job without being named as unknown. Each row's comment says what the forecast does with it.
#[rustfmt::skip]
const KNOWN_SETTINGS: &[KnownSettings] = &[
    row(Kind::Kueue, "", KUEUE, "queue-name priority-class max-exec-time-seconds job-min-parallelism"), // The job's queue, priority, deadline and minimum size
    row(Kind::Kueue, "", KUEUE, "admission-gated-by"), // Keeps the job out of its queue
    row(Kind::Kueue, "", KUEUE, "podset-required-topology podset-preferred-topology podset-unconstrained-topology"), // Its topology request, if they are on the pod template
    row(Kind::Kueue, "", KUEUE, "podset-slice-required-topology podset-slice-size"), // Modeled if one slice or subgroup has all of the pods
    row(Kind::Kueue, "", KUEUE, "workload podset role-hash pod-group-name pod-group-total-count pod-group-pod-index is-group-workload cluster-queue-name"), // Which job and queue a pod belongs to
    row(Kind::Kueue, "", KUEUE, "managed job-uid job-owner-gvk job-owner-name local-queue-name tas pod-group-pod-index-label pod-index-offset pod-group-serving pod-group-fast-admission pod-suspending-parent retriable-in-group job-completions-equal-parallelism component-workload-index stopping safe-to-forcefully-terminate safe-to-forcefully-delete trainjob-override-idx"), // No effect on when a job starts
    row(Kind::Kueue, "Workload", "", "queueName priority active maximumExecutionTimeSeconds podSets"), // The job's queue, priority, deadline and pods
    row(Kind::Kueue, "Workload", "", "priorityClassName priorityClassSource priorityClassRef"), // Already reflected in `priority`
    row(Kind::Kueue, "Workload", "podSets.", "name count minCount template topologyRequest"), // Its pods
    row(Kind::Kueue, "Workload", "podSets.topologyRequest.", "required preferred unconstrained"), // Its topology request
    row(Kind::Kueue, "Workload", "podSets.topologyRequest.", "podSetSliceRequiredTopology podSetSliceSize"), // Modeled if one slice or subgroup has all of the pods
    row(Kind::Kueue, "Workload", "podSets.topologyRequest.", "podIndexLabel subGroupIndexLabel subGroupCount"), // No effect on when a job starts
    row(Kind::Kueue, "LocalQueue", "", "clusterQueue stopPolicy fairSharing"), // The queue's rules
    row(Kind::Kueue, "ClusterQueue", "", "resourceGroups cohort cohortName queueingStrategy namespaceSelector flavorFungibility preemption admissionChecks admissionChecksStrategy stopPolicy fairSharing admissionScope concurrentAdmissionPolicy"), // The queue's rules
    row(Kind::Kueue, "ClusterQueue", "preemption.", "withinClusterQueue reclaimWithinCohort borrowWithinCohort"), // Which jobs it may preempt
    row(Kind::Kueue, "ClusterQueue", "flavorFungibility.", "whenCanBorrow whenCanPreempt preference"), // When it tries the next flavor
    row(Kind::Kueue, "Cohort", "", "parentName parent resourceGroups fairSharing"), // Its place in the tree, quota and weight
    row(Kind::Kueue, "ResourceFlavor", "", "nodeLabels nodeTaints tolerations topologyName"), // The flavor's nodes and topology

    row(Kind::Volcano, "", "scheduling.volcano.sh/", "queue-name group-name group-min-member"), // The job's queue, PodGroup and gang size
    row(Kind::Volcano, "", VOLCANO, "network-topology-mode network-topology-highest-tier network-topology-highest-tier-allowed"), // Its network topology
    row(Kind::Volcano, "", VOLCANO, "preemptable sla-waiting-time"), // Whether it can be evicted, and when it is overdue
    row(Kind::Volcano, "", VOLCANO, "queue-name job-name task-spec"), // Which job and queue a pod belongs to
    row(Kind::Volcano, "", VOLCANO, "job-namespace job-version job-type job-retry-count task-index template-uid partition-id cronjob-scheduled-timestamp job-allocated-hypernode createdByJobTemplate createdByJobFlow"), // No effect on when a job starts
    row(Kind::Volcano, "", VOLCANO, "hierarchy hierarchy-weights"), // Only used by hierarchical DRF. The forecast warns if that is turned on
    row(Kind::Volcano, "PodGroup", "", "queue priorityClassName minMember minResources networkTopology"), // The job's queue, priority, gang size and topology
    row(Kind::Volcano, "PodGroup", "", "minTaskMember"), // The forecast warns unless the minimums add up to `minMember`
    row(Kind::Volcano, "PodGroup", "", "subGroupPolicy"), // Modeled if one slice or subgroup has all of the pods
    row(Kind::Volcano, "Job", "", "queue priorityClassName minAvailable networkTopology schedulerName tasks"), // The job's queue, priority, gang size, topology and pods
    row(Kind::Volcano, "Job", "", "plugins policies volumes maxRetry minSuccess runningEstimate ttlSecondsAfterFinished"), // No effect on when a job starts
    row(Kind::Volcano, "Job", "tasks.", "name replicas minAvailable template"), // Its pods
    row(Kind::Volcano, "Job", "tasks.", "partitionPolicy"), // Modeled if one slice or subgroup has all of the pods
    row(Kind::Volcano, "Job", "tasks.", "policies maxRetry"), // No effect on when a job starts
    row(Kind::Volcano, "Queue", "", "weight capability deserved guarantee reclaimable priority parent affinity dequeueStrategy"), // The queue's rules
    row(Kind::Volcano, "Queue", "", "type extendClusters"), // No effect on when a job starts

    row(Kind::Kai, "", KAI, "queue batch-min-member preemptibility preemption-delay staleness-grace-period"), // The job's queue, gang size and rules for eviction
    row(Kind::Kai, "", KAI, "topology topology-required-placement topology-preferred-placement"), // Its topology, if they are on the job itself
    row(Kind::Kai, "", KAI, "task-priority last-start-timestamp last-eviction-timestamp"), // The order of its pods, how long it has run, and when it was evicted
    row(Kind::Kai, "", "", "priorityClassName project pod-group-name gpu-fraction gpu-memory gpu-fraction-num-devices"), // Its priority, fallback queue, PodGroup and share of a GPU
    row(Kind::Kai, "", KAI, "top-owner-metadata subgroup-name stale-podgroup-timestamp"), // KAI's own bookkeeping, which isn't read
    row(Kind::Kai, "PodGroup", "", "queue priorityClassName minMember preemptibility preemptionDelay stalenessGracePeriod topologyConstraint"), // The job's queue, priority, gang size, rules for eviction and topology
    row(Kind::Kai, "PodGroup", "topologyConstraint.", "topology requiredTopologyLevel preferredTopologyLevel"), // Its topology
    row(Kind::Kai, "PodGroup", "", "subGroups minSubGroup"), // Modeled if there is one subgroup, or if all pods are required and no subgroup has a topology. Otherwise, the forecast warns about it
    row(Kind::Kai, "PodGroup", "", "markUnschedulable schedulingBackoff parallelism completions backoffLimit"), // No effect on when a job starts
    row(Kind::Kai, "Queue", "", "resources parentQueue priority preemptMinRuntime reclaimMinRuntime"), // The queue's rules
    row(Kind::Kai, "Queue", "resources.", "gpu cpu memory"), // Its quota, limit and weight for each resource
    row(Kind::Kai, "Queue", "", "displayName"), // No effect on when a job starts
];

/// A scheduler, and a phrase such as `the annotation volcano.sh/cooldown-time`.
pub(super) type Unknown = (Kind, String);

/// The labels and annotations of an object that are in a scheduler's namespace, but not in the table.
pub(super) fn unknown_keys(object: &Value) -> Vec<Unknown> {
    let mut found = Vec::new();
    for (noun, path) in [("label", "metadata.labels"), ("annotation", "metadata.annotations")] {
        for key in at(object, path).as_object().into_iter().flat_map(serde_json::Map::keys) {
            let Some((domain, name)) = key.split_once('/') else { continue };
            let prefix = &key[..=domain.len()];
            let owners = [(KUEUE, Kind::Kueue), (VOLCANO, Kind::Volcano), (KAI, Kind::Kai)];
            if let Some((_, scheduler)) = owners.into_iter().find(|(own, _)| prefix.ends_with(own))
                && !rows(scheduler, "", prefix).any(|row| row.has(name))
            {
                found.push((scheduler, format!("the {noun} {prefix}{}", shown(name))));
            }
        }
    }
    found
}

/// The fields in the `spec` of one of a scheduler's own objects that are set, but not in the table.
pub(super) fn unknown_fields(scheduler: Kind, object: &Value) -> Vec<Unknown> {
    let mut found = Vec::new();
    visit((scheduler, &text(object, "kind")), "", &object["spec"], &mut found);
    found
}

fn visit((scheduler, kind): (Kind, &str), path: &str, value: &Value, found: &mut Vec<Unknown>) {
    if rows(scheduler, kind, path).next().is_none() {
        return;
    }
    let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    for (name, member) in items.iter().filter_map(Value::as_object).flatten() {
        if rows(scheduler, kind, path).any(|row| row.has(name)) {
            visit((scheduler, kind), &format!("{path}{name}."), member, found);
        } else if !member.is_null() && *member != "" && *member != "none" {
            found.push((scheduler, format!("the {kind} field spec.{path}{}", shown(name))));
        }
    }
}

fn rows(scheduler: Kind, kind: &str, prefix: &str) -> impl Iterator<Item = &'static KnownSettings> {
    KNOWN_SETTINGS
        .iter()
        .filter(move |row| row.scheduler == scheduler && row.kind == kind && row.prefix == prefix)
}

impl KnownSettings {
    fn has(&self, name: &str) -> bool {
        self.names.split(' ').any(|known| known == name)
    }
}
