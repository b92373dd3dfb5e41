//! Laws that hold for a dump under every scheduler. It is 12:00, and the node `g1` has 4 GPUs.
#![allow(clippy::unwrap_used)]

mod causes;
mod diagnoses;
mod what_ifs;

use std::sync::Arc;

use serde_json::{Value, json};

use crate::{Answer, Forecaster, LiveCluster, Question};

const KUEUE: &str = "kueue.x-k8s.io/v1beta2";
const VOLCANO: &str = "scheduling.volcano.sh/v1beta1";
const EARLIER: &str = "2026-03-10T11:00:00Z";
const NOW: &str = "2026-03-10T12:00:00Z";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scheduler {
    Kube,
    Kueue,
    Volcano,
    Kai,
}

const SCHEDULERS: [Scheduler; 4] = [Scheduler::Kube, Scheduler::Kueue, Scheduler::Volcano, Scheduler::Kai];

fn object(version: &str, kind: &str, name: &str, spec: Value) -> Value {
    let metadata =
        json!({"name": name, "namespace": "ml", "uid": format!("uid-{name}"), "creationTimestamp": EARLIER});
    let mut object = json!({"apiVersion": version, "kind": kind, "metadata": metadata});
    object["spec"] = spec;
    object
}

fn conditions(kind: &str, status: &str, reason: &str, message: &str) -> Value {
    json!([{"type": kind, "status": status, "reason": reason, "message": message, "lastTransitionTime": EARLIER}])
}

fn node(name: &str) -> Value {
    let mut node = object("v1", "Node", name, json!({}));
    node["metadata"]["labels"] = json!({"kubernetes.io/hostname": name});
    node["status"] = json!({
        "allocatable": {"cpu": 32, "memory": "256Gi", "pods": 110, "nvidia.com/gpu": 4},
        "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": NOW}],
    });
    node
}

/// The only pod of a Job, and its Workload or PodGroup.
#[derive(Clone)]
struct Job {
    pod: Value,
    group: Value,
}

impl Job {
    /// Sets a field of the pod's spec, and of its template.
    fn set(&mut self, field: &str, value: Value) {
        if self.group["kind"] == "Workload" {
            self.group["spec"]["podSets"][0]["template"]["spec"][field] = value.clone();
        }
        self.pod["spec"][field] = value;
    }

    fn on(mut self, node: &str) -> Job {
        self.pod["spec"]["nodeName"] = node.into();
        self.pod["status"] = json!({"phase": "Running", "startTime": EARLIER});
        self.group["status"]["phase"] = "Running".into();
        self
    }
}

impl Scheduler {
    /// A job that has been pending for an hour, and may run for two. Kueue has admitted it.
    fn job(self, name: &str, gpus: u32) -> Job {
        let spec = json!({
            "activeDeadlineSeconds": 7200,
            "containers": [{"name": "main", "resources": {"limits": {"nvidia.com/gpu": gpus}}}],
        });
        let group_name = format!("group-{name}");
        let pod_group =
            |version| object(version, "PodGroup", &group_name, json!({"queue": "team", "minMember": 1}));
        let (scheduler, key, mut group) = match self {
            Scheduler::Kube => ("default-scheduler", "note", object("v1", "Secret", &group_name, json!({}))),
            Scheduler::Volcano => ("volcano", "scheduling.k8s.io/group-name", pod_group(VOLCANO)),
            Scheduler::Kai => ("kai-scheduler", "pod-group-name", pod_group("scheduling.run.ai/v2alpha2")),
            Scheduler::Kueue => {
                let sets = json!([{"name": "main", "count": 1, "template": {"spec": spec}}]);
                let mut workload =
                    object(KUEUE, "Workload", &group_name, json!({"queueName": "main", "podSets": sets}));
                let assignment = json!({"name": "main", "count": 1, "flavors": {"nvidia.com/gpu": "any"}});
                workload["status"] = json!({
                    "admission": {"clusterQueue": "team", "podSetAssignments": [assignment]},
                    "conditions": (["QuotaReserved", "Admitted"].map(|kind| conditions(kind, "True", kind, "")[0].clone())),
                });
                ("default-scheduler", "kueue.x-k8s.io/workload", workload)
            }
        };
        let mut pod = object("v1", "Pod", &format!("{name}-0"), spec);
        pod["spec"]["schedulerName"] = scheduler.into();
        pod["metadata"]["annotations"][key] = group_name.into();
        pod["status"]["phase"] = "Pending".into();
        for object in [&mut pod, &mut group] {
            object["metadata"]["ownerReferences"] = json!([{"kind": "Job", "name": name}]);
        }
        Job { pod, group }
    }

    fn queues(self) -> Vec<Value> {
        match self {
            Scheduler::Kube => Vec::new(),
            Scheduler::Kueue => {
                let flavor =
                    json!({"name": "any", "resources": [{"name": "nvidia.com/gpu", "nominalQuota": 64}]});
                let groups = json!([{"coveredResources": ["nvidia.com/gpu"], "flavors": [flavor]}]);
                vec![
                    object(KUEUE, "ResourceFlavor", "any", json!({})),
                    object(KUEUE, "LocalQueue", "main", json!({"clusterQueue": "team"})),
                    object(
                        KUEUE,
                        "ClusterQueue",
                        "team",
                        json!({"namespaceSelector": {}, "resourceGroups": groups}),
                    ),
                ]
            }
            Scheduler::Volcano => vec![object(VOLCANO, "Queue", "team", json!({"weight": 1}))],
            Scheduler::Kai => {
                let any = json!({"quota": -1, "limit": -1, "overQuotaWeight": 1});
                let queue = |name, parent: Option<&str>| {
                    let spec =
                        json!({"parentQueue": parent, "resources": {"cpu": any, "memory": any, "gpu": any}});
                    object("scheduling.run.ai/v2", "Queue", name, spec)
                };
                vec![queue("all", None), queue("team", Some("all"))]
            }
        }
    }

    fn read(self, jobs: &[Job], others: &[Value]) -> Arc<LiveCluster> {
        let mut items = [others, &self.queues()].concat();
        items.extend(jobs.iter().flat_map(|job| [job.pod.clone(), job.group.clone()]));
        let text = json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string();
        let live = LiveCluster::read(&[("dump.json", text.as_bytes())]).unwrap();
        assert_eq!(live.queue_manager().is_none(), self == Scheduler::Kube);
        Arc::new(live)
    }
}

fn about(name: &str) -> Question {
    Question { find: name.to_owned(), rows: usize::MAX, draws: Some(0), ..Question::default() }
}

fn ask(live: &Arc<LiveCluster>, question: &Question) -> Answer {
    Forecaster::new(Arc::clone(live)).unwrap().answer(question).unwrap()
}
