//! The labels and annotations that say which job a pod belongs to, and where it stands in it.

use serde_json::Value;

use super::Key;
use super::known::{Unknown, unknown_keys};
use crate::kubernetes::ListedPod;
use crate::kubernetes::object::{gang_of, label};
use crate::parse::json::at;

const GPU_GROUP: &str = "runai-gpu-group";

/// A pod's place in its job.
#[derive(Clone, Debug, Default)]
pub(in crate::kubernetes) struct Membership {
    /// The name of its Workload or PodGroup, if it has a label or an annotation for that.
    pub(super) group: Option<String>,
    /// Its pod set in Kueue, or its task in Volcano.
    pub(super) role: Option<String>,
    /// Its index within its role.
    pub(super) index: Option<u64>,
    /// KAI schedules a job's pods by this, highest first.
    pub(super) task_priority: i64,
    /// The GPUs that it shares with other pods under KAI.
    pub(super) gpu_groups: Vec<String>,
    /// Whether it is one of the pods with which KAI keeps a shared GPU from being given out whole.
    pub(super) is_gpu_reservation: bool,
    /// Whether its gang can start without it.
    pub(super) is_optional: bool,
    /// `namespace/name` of the manifest that it was created from.
    pub(in crate::kubernetes) manifest: Option<String>,
    /// The kind and name of each owner of the Workload that it was created from.
    pub(in crate::kubernetes) workload_owners: Vec<(String, String)>,
    pub(super) unknown: Vec<Unknown>,
}

impl Membership {
    pub(in crate::kubernetes) fn of(pod: &Value) -> Membership {
        let first = |keys: &[&str]| keys.iter().find_map(|key| label(pod, key));
        let labels = at(pod, "metadata.labels").as_object().into_iter().flatten();
        // A pod on several GPUs has one label for each, with the group's name after a slash.
        let gpu_groups = labels.filter(|(key, _)| key.split('/').next() == Some(GPU_GROUP));
        let index = ["batch.kubernetes.io/job-completion-index", "kueue.x-k8s.io/pod-group-pod-index"];
        Membership {
            group: label(pod, "kueue.x-k8s.io/workload").or_else(|| gang_of(pod)).map(str::to_owned),
            role: first(&["kueue.x-k8s.io/podset", "kueue.x-k8s.io/role-hash", "volcano.sh/task-spec"])
                .map(str::to_owned),
            index: first(&index).and_then(|index| index.parse().ok()),
            task_priority: label(pod, "kai.scheduler/task-priority")
                .and_then(|text| text.parse().ok())
                .unwrap_or(0),
            gpu_groups: gpu_groups.filter_map(|(_, group)| Some(group.as_str()?.to_owned())).collect(),
            is_gpu_reservation: label(pod, "app").is_some_and(|app| app.ends_with("-reservation"))
                && label(pod, GPU_GROUP).is_some(),
            is_optional: false,
            manifest: None,
            workload_owners: Vec::new(),
            unknown: unknown_keys(pod),
        }
    }
}

impl ListedPod {
    /// Whether it hasn't been applied.
    pub(in crate::kubernetes) const fn is_manifest(&self) -> bool {
        self.created.is_none() && self.node.is_empty() && self.ended.is_none()
    }

    /// The name of its group, or else its own.
    pub(super) fn group_key(&self) -> Key {
        (self.namespace.clone(), self.membership.group.as_ref().unwrap_or(&self.name).clone())
    }

    /// The GPUs that it shares with other pods.
    pub(crate) fn gpu_groups(&self) -> &[String] {
        &self.membership.gpu_groups
    }
}
