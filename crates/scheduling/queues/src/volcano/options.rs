//! What Volcano reads from a PodGroup and its pods, and what it writes back to them.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_kube::Amounts;
use switchyard_model::{SimDuration, SimTime};

use crate::QueueError;
use crate::manifest::{Field, GPU, api_group, go_seconds};

pub(super) const SLA_WAITING_TIME: &str = "sla-waiting-time";
const JOB_API_GROUP: &str = "batch.volcano.sh";

/// A job's settings and status. The scheduler keeps the status current, so a job can be moved to another scheduler.
///
/// A pod's `preemptionPolicy` is [`PodSpec::preempts`](switchyard_kube::PodSpec::preempts), which also governs reclaim.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct JobOptions {
    /// The PodGroup's `minResources`. A job without them is enqueued at once.
    pub min_resources: Option<Amounts>,
    /// Whether the job's pods are only created once it has been enqueued, as with a Volcano Job. Unless `min_resources`
    /// is set, it becomes the requests of the first `min_pods` pods.
    pub awaits_pods: bool,
    /// Whether its pods are annotated `volcano.sh/preemptable: "false"`, so they are never evicted.
    pub is_protected: bool,
    /// Whether its pods are system-critical or in `kube-system`, so the conformance plugin never names them as victims.
    pub is_critical: bool,
    /// How long it may wait before the sla plugin treats it as overdue.
    pub sla_waiting_time: Option<SimDuration>,
    /// How close together its pods must be.
    pub network_topology: Option<NetworkTopology>,
    /// The PodGroup's phase.
    pub phase: Phase,
    /// The `nominatedNodeName` of its pods, by their index.
    pub nominated_nodes: BTreeMap<u32, Arc<str>>,
    /// The HyperNode that holds its pods.
    pub(super) hypernode: Option<Arc<str>>,
    /// The creation times of the pods that are newer than the job.
    pub(super) pods_created: BTreeMap<u32, SimTime>,
    /// The pods that are terminating because the scheduler evicted them.
    pub(super) evicted_pods: Vec<u32>,
    /// Whether all of its pods request something, and fit in the same places. It is set when the job is added.
    #[serde(skip)]
    pub(super) is_uniform: bool,
}

/// The phase of a PodGroup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Phase {
    /// It hasn't been enqueued, so its pods aren't considered.
    #[default]
    Pending,
    /// It has been enqueued.
    Inqueue,
    /// At least `minMember` pods are running.
    Running,
    /// Some pods are running, but fewer than `minMember`.
    Unknown,
}

/// A job's `networkTopology`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NetworkTopology {
    /// All pods must be in one HyperNode of this tier or a lower one.
    Hard(u32),
    /// The lowest tier with room is preferred.
    Soft,
}

impl JobOptions {
    /// Reads a PodGroup or a Volcano Job, and one of its pods or its pod template. Nominated nodes are left to the caller.
    ///
    /// # Errors
    /// If a field has the wrong type or an unknown value.
    pub fn read(group: &Value, pod: &Value) -> Result<JobOptions, QueueError> {
        let is_job = |object: &Value| api_group(object) == JOB_API_GROUP;
        let mut owners = group["metadata"]["ownerReferences"].as_array().into_iter().flatten();
        let belongs_to_job = is_job(group) || owners.any(is_job);
        let is_template = pod["kind"] != "Pod" && pod["metadata"]["uid"].is_null();
        let (group, pod) = (Field::of(group), Field::of(pod));

        let phases = [
            ("Pending", Phase::Pending),
            ("Inqueue", Phase::Inqueue),
            ("Running", Phase::Running),
            ("Unknown", Phase::Unknown),
            ("Completed", Phase::Running),
        ];
        let phase = group.get("status.phase").choice(&phases)?.unwrap_or_default();
        let mut preemptable = None;
        for place in
            [pod.get("metadata.annotations"), pod.get("metadata.labels"), group.get("metadata.annotations")]
        {
            preemptable = preemptable.or(place.key("volcano.sh/preemptable").flag()?);
        }
        let is_system = |object: &Field<'_>| object.get("metadata.namespace").value == "kube-system";
        let class = pod.get("spec.priorityClassName").text()?;
        let annotations = group.get("metadata.annotations");
        let sla = duration(&annotations.key("volcano.sh/sla-waiting-time"))?;
        let sla = sla.or(duration(&annotations.key(SLA_WAITING_TIME))?);
        Ok(JobOptions {
            min_resources: min_resources(&group.get("spec.minResources"))?,
            awaits_pods: belongs_to_job && is_template && phase == Phase::Pending,
            is_protected: preemptable == Some(false),
            is_critical: is_system(&group)
                || is_system(&pod)
                || matches!(class, Some("system-cluster-critical" | "system-node-critical")),
            sla_waiting_time: sla,
            network_topology: network_topology(&group.get("spec.networkTopology"))?,
            phase,
            ..JobOptions::default()
        })
    }

    /// The fields of a PodGroup or a Volcano Job that could change decisions but aren't modeled.
    pub fn unmodeled(group: &Value) -> Vec<String> {
        let group = Field::of(group);
        let mut fields =
            vec![group.get("spec.subGroupPolicy"), group.get("spec.networkTopology.highestTierName")];
        // With a single task, its minimum is the job's.
        let minimums = group.get("spec.minTaskMember");
        let counts = minimums.value.as_object().into_iter().flat_map(|tasks| tasks.values());
        let is_elastic = counts.clone().filter_map(Value::as_u64).fold(0, u64::saturating_add)
            != group.get("spec.minMember").value.as_u64().unwrap_or(0);
        if counts.count() > 1 && is_elastic {
            fields.push(minimums);
        }
        fields.iter().filter(|field| field.is_set()).map(Field::location).collect()
    }
}

fn min_resources(field: &Field<'_>) -> Result<Option<Amounts>, QueueError> {
    if field.members()?.is_empty() {
        return Ok(None);
    }
    let amount =
        |name: &str, unit: f64| Ok((super::amount(&field.key(name))?.unwrap_or(0.0) * unit).round() as u64);
    Ok(Some(Amounts {
        cpu_milli: amount("cpu", 1e3)?,
        memory_bytes: amount("memory", 1.0)?,
        gpus: amount(GPU, 1.0)?,
    }))
}

fn network_topology(field: &Field<'_>) -> Result<Option<NetworkTopology>, QueueError> {
    if !field.is_set() {
        return Ok(None);
    }
    let tier = super::amount(&field.get("highestTierAllowed"))?.map_or(1, |tier| tier as u32);
    let hard = NetworkTopology::Hard(tier);
    Ok(field.get("mode").choice(&[("hard", hard), ("soft", NetworkTopology::Soft)])?.or(Some(hard)))
}

/// Reads a Go duration, such as `1h30m`. Volcano ignores a duration of zero.
pub(super) fn duration(field: &Field<'_>) -> Result<Option<SimDuration>, QueueError> {
    let Some(text) = field.text()? else { return Ok(None) };
    let parsed = seconds(text).and_then(SimDuration::from_secs_f64);
    let parsed =
        parsed.ok_or_else(|| field.error(&format!("expected a duration such as 1h30m, found \"{text}\"")))?;
    Ok(Some(parsed).filter(|duration| !duration.is_zero()))
}

fn seconds(text: &str) -> Option<f64> {
    // A final 0 needs no unit.
    let without_zero =
        text.strip_suffix('0').filter(|rest| rest.is_empty() || rest.ends_with(char::is_alphabetic));
    go_seconds(without_zero.unwrap_or(text), |unit| !matches!(unit, "µs" | "d" | "w"))
}
