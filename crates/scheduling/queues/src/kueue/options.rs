//! What a Workload says about a job besides its pods and priority.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_model::SimTime;

use crate::QueueError;
use crate::manifest::Field;

/// The owners of Workloads that Kueue manages as plain Pods.
const POD_KINDS: [&str; 4] = ["Pod", "Deployment", "StatefulSet", "LeaderWorkerSet"];
/// Marks the Workload of a group of plain Pods.
const GROUP_ANNOTATION: &str = "kueue.x-k8s.io/is-group-workload";

/// How close together a job's pods must be. A level is named by its node label.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TopologyRequest {
    /// All pods in one domain of this level.
    Required(Arc<str>),
    /// In one domain of this level if possible, and otherwise of a level above it.
    Preferred(Arc<str>),
    /// On any nodes of a flavor that has a topology.
    Unconstrained,
}

impl TopologyRequest {
    pub(super) fn level(&self) -> Option<&str> {
        match self {
            TopologyRequest::Required(level) | TopologyRequest::Preferred(level) => Some(level),
            TopologyRequest::Unconstrained => None,
        }
    }
}

/// A job's settings, and the status that Kueue keeps in its Workload. Copy them when you add the job to another scheduler.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct JobOptions {
    /// The job's topology request. Without one, the job is unconstrained in flavors that have a topology.
    pub topology: Option<TopologyRequest>,
    /// Whether the job can never be admitted: `spec.active` is false, or it has timed out more often than
    /// `backoffLimitCount` allows.
    pub is_deactivated: bool,
    /// How often `waitForPodsReady` has evicted it.
    pub timeouts: u32,
    /// When its backoff ends (`status.requeueState.requeueAt`).
    pub requeue_at: Option<SimTime>,
    /// When it timed out, if it hasn't been admitted since. By default, this replaces its creation time in the queue.
    pub timed_out_at: Option<SimTime>,
    /// Whether an evicted job keeps its quota until its pods are gone, as plain Pods do. Other jobs give it up while
    /// their pods are still terminating.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub holds_quota_while_terminating: bool,
    /// Orders admissions that happened at the same instant.
    pub(super) admission_number: u64,
}

/// The part of a job's [options](JobOptions) that Kueue itself changes: its timeouts, its backoff and the order of its
/// admission. The real Kueue stores these in the Workload, so they survive a restart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status {
    is_deactivated: bool,
    timeouts: u32,
    requeue_at: Option<SimTime>,
    timed_out_at: Option<SimTime>,
    admission_number: u64,
}

impl JobOptions {
    /// The job's status, or `None` if Kueue has never admitted or deactivated it.
    pub fn status(&self) -> Option<Status> {
        let JobOptions { is_deactivated, timeouts, requeue_at, timed_out_at, admission_number, .. } = *self;
        let status = Status { is_deactivated, timeouts, requeue_at, timed_out_at, admission_number };
        (status != Status::default()).then_some(status)
    }

    /// Restores the [status](Self::status) that the job had in another scheduler.
    pub const fn set_status(&mut self, status: Status) {
        self.is_deactivated = status.is_deactivated;
        self.timeouts = status.timeouts;
        self.requeue_at = status.requeue_at;
        self.timed_out_at = status.timed_out_at;
        self.admission_number = status.admission_number;
    }

    /// Reads a Workload, and one of its pods or its pod template. Either may be null. The two times are left to the caller.
    ///
    /// # Errors
    /// If a field has the wrong type.
    pub fn read(workload: &Value, pod: &Value) -> Result<JobOptions, QueueError> {
        let workload = Field::of(workload);
        let mut topology = None;
        for pod_set in workload.get("spec.podSets").items()? {
            let request = pod_set.key("topologyRequest");
            topology = topology.or(read_topology(&|kind| request.key(kind))?);
        }
        let annotations = Field::of(pod).get("metadata.annotations");
        let annotated =
            read_topology(&|kind| annotations.key(&format!("kueue.x-k8s.io/podset-{kind}-topology")))?;
        let mut is_of_pods = workload.get("metadata.annotations").key(GROUP_ANNOTATION).is_set();
        // A Workload that is made up for a manifest has the manifest's kind.
        for owner in workload.get("metadata.ownerReferences").items()?.iter().chain([&workload]) {
            is_of_pods |= owner.key("kind").text()?.is_some_and(|kind| POD_KINDS.contains(&kind));
        }
        Ok(JobOptions {
            holds_quota_while_terminating: is_of_pods,
            topology: topology.or(annotated),
            is_deactivated: workload.get("spec.active").flag()? == Some(false),
            timeouts: workload.get("status.requeueState.count").number()?.unwrap_or(0.0) as u32,
            ..JobOptions::default()
        })
    }

    /// The settings of a Workload that could change decisions but aren't modeled.
    pub fn unmodeled(workload: &Value) -> Vec<&'static str> {
        let pod_sets = workload["spec"]["podSets"].as_array().map_or(&[][..], Vec::as_slice);
        let requests = |key: &str| pod_sets.iter().any(|pod_set| !pod_set["topologyRequest"][key].is_null());
        let findings = [(requests("podSetSliceRequiredTopology"), "topology slices")];
        findings.into_iter().filter_map(|(applies, setting)| applies.then_some(setting)).collect()
    }
}

fn read_topology<'a>(field: &dyn Fn(&str) -> Field<'a>) -> Result<Option<TopologyRequest>, QueueError> {
    let required = field("required").text()?.map(|level| TopologyRequest::Required(level.into()));
    let preferred = field("preferred").text()?.map(|level| TopologyRequest::Preferred(level.into()));
    let unconstrained =
        (field("unconstrained").flag()? == Some(true)).then_some(TopologyRequest::Unconstrained);
    Ok(required.or(preferred).or(unconstrained))
}
