//! `switchyard now` on jobs that haven't been applied. The cluster has four idle nodes of 8 GPUs, two in each rack.
//!
//! The expected values follow Kueue's `jobframework`, Volcano's `pg_controller_handler.go` and KAI's `podgrouper`.
#![allow(clippy::needless_pass_by_value, reason = "the builders take `json!` literals")]

use serde_json::{Value, json};

use crate::common::{figures, switchyard};
use crate::forecasts::dumps::{dump, gpus, node, pending, running, with};

const KUEUE: &str = "kueue.x-k8s.io/v1beta2";
const VOLCANO: &str = "scheduling.volcano.sh/v1beta1";
const KAI: &str = "kai-scheduler";

pub(crate) fn object(api_version: &str, kind: &str, name: &str, spec: Value) -> Value {
    json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec})
}

/// An object named `ml/new`.
pub(crate) fn new(api_version: &str, kind: &str, spec: Value) -> Value {
    with(object(api_version, kind, "new", spec), json!({"metadata": {"namespace": "ml"}}))
}

pub(crate) fn labeled(object: Value, labels: Value) -> Value {
    with(object, json!({"metadata": {"labels": labels}}))
}

pub(crate) fn annotated(object: Value, annotations: Value) -> Value {
    with(object, json!({"metadata": {"annotations": annotations}}))
}

pub(crate) fn template(count: u32) -> Value {
    json!({"spec": {"containers": [{"name": "node", "resources": {"limits": gpus(count)}}]}})
}

/// A template of 8 GPUs.
fn scheduled_by(scheduler: &str) -> Value {
    with(template(8), json!({"spec": {"schedulerName": scheduler}}))
}

pub(crate) fn job(pods: u32, template: &Value) -> Value {
    new("batch/v1", "Job", json!({"parallelism": pods, "template": template}))
}

/// Each kind of job that starts as one gang, with this many pods of the template.
fn gangs(pods: u32, template: &Value) -> [Value; 6] {
    let replicated =
        json!([{"name": "node", "replicas": pods, "template": {"spec": {"template": template}}}]);
    let roles =
        json!({"Master": {"template": template}, "Worker": {"replicas": pods - 1, "template": template}});
    let mpi = json!({"Launcher": {"template": template}, "Worker": roles["Worker"]});
    let workers = json!([{"groupName": "gpu", "replicas": pods - 1, "template": template}]);
    let ray = json!({"headGroupSpec": {"template": template}, "workerGroupSpecs": workers});
    let group = json!({"leaderWorkerTemplate": {"size": pods, "workerTemplate": template}});
    [
        new("jobset.x-k8s.io/v1alpha2", "JobSet", json!({"replicatedJobs": replicated})),
        new("kubeflow.org/v1", "PyTorchJob", json!({"pytorchReplicaSpecs": roles})),
        new("kubeflow.org/v2beta1", "MPIJob", json!({"mpiReplicaSpecs": mpi})),
        new("ray.io/v1", "RayJob", json!({"rayClusterSpec": ray, "shutdownAfterJobFinishes": true})),
        new("ray.io/v1", "RayCluster", ray),
        new("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", group),
    ]
}

fn class(name: &str, value: i32, is_default: bool) -> Value {
    let more = json!({"value": value, "globalDefault": is_default});
    with(object("scheduling.k8s.io/v1", "PriorityClass", name, Value::Null), more)
}

fn topology(api_version: &str) -> Value {
    let levels = json!([{"nodeLabel": "rack"}, {"nodeLabel": "kubernetes.io/hostname"}]);
    object(api_version, "Topology", "racks", json!({"levels": levels}))
}

/// The ClusterQueue `team` with this quota, and its LocalQueue.
pub(crate) fn kueue(quota: u32, local_queue: &str) -> Vec<Value> {
    let amounts = [("cpu", json!(100)), ("memory", json!("1Ti")), ("nvidia.com/gpu", json!(quota))];
    let covered = amounts.each_ref().map(|(name, _)| *name);
    let resources = amounts.map(|(name, quota)| json!({"name": name, "nominalQuota": quota}));
    let spec = json!({
        "namespaceSelector": {},
        "preemption": {"withinClusterQueue": "LowerPriority"},
        "resourceGroups": [{"coveredResources": covered, "flavors": [{"name": "gpu", "resources": resources}]}],
    });
    let local = new(KUEUE, "LocalQueue", json!({"clusterQueue": "team"}));
    vec![
        topology(KUEUE),
        object(
            KUEUE,
            "ResourceFlavor",
            "gpu",
            json!({"nodeLabels": {"pool": "gpu"}, "topologyName": "racks"}),
        ),
        object(KUEUE, "ClusterQueue", "team", spec),
        with(local, json!({"metadata": {"name": local_queue}})),
    ]
}

pub(crate) fn in_kueue(object: Value) -> Value {
    labeled(object, json!({"kueue.x-k8s.io/queue-name": "main"}))
}

/// A Workload of 8 GPUs and priority 10 that is running, and its pod.
pub(crate) fn admitted() -> [Value; 2] {
    let time = "2026-03-10T10:00:00Z";
    let condition = |kind| json!({"type": kind, "status": "True", "lastTransitionTime": time});
    let assignment = json!({"name": "main", "count": 1, "flavors": {"nvidia.com/gpu": "gpu"}});
    let pod_sets = json!([{"name": "main", "count": 1, "template": template(8)}]);
    let workload = json!({
        "metadata": {"name": "old", "creationTimestamp": time},
        "status": {
            "admission": {"clusterQueue": "team", "podSetAssignments": [assignment]},
            "conditions": [condition("QuotaReserved"), condition("Admitted")],
        },
    });
    [
        with(
            new(KUEUE, "Workload", json!({"queueName": "main", "priority": 10, "podSets": pod_sets})),
            workload,
        ),
        annotated(running("old-0", "n0", 15, gpus(8)), json!({"kueue.x-k8s.io/workload": "old"})),
    ]
}

/// The queue `team` has a quota of 8 GPUs, and no limit.
pub(crate) fn kai() -> Vec<Value> {
    let share = |quota| json!({"quota": quota, "limit": -1, "overQuotaWeight": 1});
    let queue = |name, parent: Value, quota| {
        let resources = json!({"cpu": share(-1), "memory": share(-1), "gpu": share(quota)});
        object("scheduling.run.ai/v2", "Queue", name, json!({"parentQueue": parent, "resources": resources}))
    };
    vec![queue("lab", Value::Null, -1), queue("team", json!("lab"), 8), topology("kai.scheduler/v1alpha1")]
}

pub(crate) fn in_kai(object: Value) -> Value {
    labeled(object, json!({"kai.scheduler/queue": "team"}))
}

/// The queue `small` is limited to 16 GPUs. Each rack is a HyperNode of tier 1.
pub(crate) fn volcano() -> Vec<Value> {
    let plugins = ["sla", "priority", "gang", "predicates", "proportion", "network-topology-aware"];
    let hypernode = |name, tier, kind, members: [&str; 2]| {
        let members = members.map(|name| json!({"type": kind, "selector": {"exactMatch": {"name": name}}}));
        object("topology.volcano.sh/v1alpha1", "HyperNode", name, json!({"tier": tier, "members": members}))
    };
    let plugins = plugins.map(|name| json!({"name": name}));
    vec![
        json!({"actions": "enqueue, allocate", "tiers": [{"plugins": plugins}]}),
        object(VOLCANO, "Queue", "default", json!({})),
        object(VOLCANO, "Queue", "small", json!({"capability": gpus(16)})),
        hypernode("r0", 1, "Node", ["n0", "n1"]),
        hypernode("r1", 1, "Node", ["n2", "n3"]),
        hypernode("spine", 2, "HyperNode", ["r0", "r1"]),
    ]
}

pub(crate) fn volcano_job(pods: u32, task: Value) -> Value {
    let task = with(json!({"name": "worker", "replicas": pods, "template": template(8)}), task);
    new("batch.volcano.sh/v1alpha1", "Job", json!({"tasks": [task]}))
}

pub(crate) fn file(cluster: &[Value], jobs: &[Value]) -> String {
    let nodes = [0, 1, 2, 3].map(|index| {
        labeled(
            node(&format!("n{index}"), gpus(8)),
            json!({"rack": format!("r{}", index / 2), "pool": "gpu"}),
        )
    });
    dump(&[&nodes[..], cluster, jobs].concat())
}

pub(crate) fn headline(name: &str, cluster: &[Value], jobs: &[Value]) -> String {
    let answer = figures(&["now", &file(cluster, jobs), "--job", name, "--draws", "1", "--no-remedies"]);
    answer["sentence"].as_str().unwrap().to_owned()
}

/// The headline of `ml/new`.
pub(crate) fn says(cluster: &[Value], jobs: &[Value]) -> String {
    headline("new", cluster, jobs)
}

/// Asserts that the headline ends with an immediate start, so that no caveat follows it.
#[track_caller]
pub(crate) fn assert_starts(headline: &str) {
    let last = headline.rsplit(". ").next().unwrap();
    // The subject is either "It" or ends with the job's name.
    let from_subject = last.find("ml/").map_or(last, |name| &last[name..]);
    insta::allow_duplicates! {
        insta::assert_snapshot!(from_subject.split_once(' ').unwrap().1, @"should start immediately.");
    }
}

#[test]
fn kueue_counts_all_pods_of_every_kind_of_job() {
    for manifest in gangs(3, &template(8)).into_iter().chain([job(3, &template(8))]) {
        let manifest = [in_kueue(manifest)];
        insta::allow_duplicates! {
            insta::assert_snapshot!(says(&kueue(16, "main"), &manifest), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 16 GPUs. To admit 24 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
        }
        assert_starts(&says(&kueue(24, "main"), &manifest));
    }
}

#[test]
fn a_job_for_another_controller_gets_a_warning() {
    let managed = |by| [in_kueue(with(job(1, &template(8)), json!({"spec": {"managedBy": by}})))];
    insta::assert_snapshot!(says(&kueue(8, "main"), &managed("kueue.x-k8s.io/multikueue")), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job uses the field managedBy, which the forecast doesn't model.");
    assert_starts(&says(&kueue(8, "main"), &managed("kubernetes.io/job-controller")));
}

#[test]
fn kai_starts_every_kind_of_distributed_job_as_a_gang() {
    for manifest in gangs(5, &scheduled_by(KAI)) {
        insta::allow_duplicates! {
            insta::assert_snapshot!(says(&kai(), &[in_kai(manifest)]), @"Job ml/new is waiting for room on the nodes. It doesn't fit as a gang. There is room for 4 of the 5 pods that must start together. It will not start unless something changes, even after the other jobs have ended.");
        }
    }
}

#[test]
fn a_train_job_takes_its_pods_from_its_runtime() {
    let replicated = json!([{"name": "node", "template": {"spec": {"template": template(8)}}}]);
    let spec = json!({"mlPolicy": {"numNodes": 3}, "template": {"spec": {"replicatedJobs": replicated}}});
    let runtime = object("trainer.kubeflow.org/v1alpha1", "ClusterTrainingRuntime", "torch", spec);
    let train = |trainer| {
        let spec = json!({"runtimeRef": {"name": "torch"}, "trainer": trainer});
        in_kueue(new("trainer.kubeflow.org/v1alpha1", "TrainJob", spec))
    };
    let own = train(json!({"numNodes": 5, "resourcesPerNode": {"limits": gpus(4)}}));
    insta::assert_snapshot!(says(&kueue(16, "main"), &[train(json!({})), runtime.clone()]), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 16 GPUs. To admit 24 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kueue(16, "main"), &[own.clone(), runtime]), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 16 GPUs. To admit 20 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kueue(16, "main"), &[own]), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 16 GPUs. To admit 20 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended. The job uses a ClusterTrainingRuntime named torch that the dump doesn't describe. Add the output of `kubectl get clustertrainingruntimes,trainingruntimes -A -o json`.");
}

#[test]
fn jobs_with_a_generate_name_are_separate_and_queue_in_the_order_of_the_files() {
    let generated = |prefix| {
        with(in_kueue(job(1, &template(8))), json!({"metadata": {"name": null, "generateName": prefix}}))
    };
    let jobs = ["train-", "evaluate-", "train-"].map(generated);
    let answer = figures(&["now", &file(&kueue(8, "main"), &jobs), "--draws", "1", "--no-remedies"]);
    let ids: Vec<&Value> = answer["jobs"].as_array().unwrap().iter().map(|job| &job["id"]).collect();
    assert_eq!(ids, ["ml/train-", "ml/evaluate-", "ml/train-2"]);
    insta::assert_snapshot!(answer["sentence"].as_str().unwrap(), @"This Kueue cluster has 3 pending jobs: 1 is about to start and 2 are waiting for another reason.");
    assert_starts(&headline("train", &kueue(8, "main"), &jobs));
    insta::assert_snapshot!(headline("evaluate", &kueue(8, "main"), &jobs), @"Job ml/evaluate- is pending. It is behind ml/train-. Kueue takes one job from team at a time. It also has to wait for other pending jobs, which would start first.");
}

#[test]
fn kueue_gives_jobs_and_pods_the_default_queue_and_priority() {
    for manifest in [job(1, &template(8)), new("v1", "Pod", template(8)["spec"].take())] {
        insta::allow_duplicates! {
            insta::assert_snapshot!(says(&kueue(4, "default"), &[manifest]), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 4 GPUs. To admit 8 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
        }
    }
    let (cluster, manifest) =
        ([kueue(8, "main"), admitted().into()].concat(), in_kueue(job(1, &template(8))));
    insta::assert_snapshot!(says(&cluster, &[manifest.clone(), class("normal", 1000, false)]), @"Job ml/new is waiting for quota. It is 8 GPUs over the available quota. No job that holds this quota in team has a lower priority. It can start as soon as ml/old ends. It should start around 12:57 if no other job is submitted.");
    assert_starts(&says(&cluster, &[manifest, class("normal", 1000, true)]));
}

#[test]
fn a_kueue_slice_with_all_pods_needs_one_domain() {
    let sliced = |size: &str| {
        let keys = json!({"kueue.x-k8s.io/podset-slice-required-topology": "rack", "kueue.x-k8s.io/podset-slice-size": size});
        [in_kueue(job(4, &annotated(template(8), keys)))]
    };
    insta::assert_snapshot!(says(&kueue(32, "main"), &sliced("4")), @"Job ml/new is waiting for room on the nodes. It wouldn't fit even on empty nodes. At most 2 of its 4 pods fit in one rack. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kueue(32, "main"), &sliced("2")), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job uses topology slices, which the forecast doesn't model.");
}

#[test]
fn kueue_admits_a_group_of_plain_pods_once_it_is_complete() {
    let pod = |name: &str, count| {
        let pod = with(
            in_kueue(new("v1", "Pod", template(count)["spec"].take())),
            json!({"metadata": {"name": name}}),
        );
        let pod = labeled(pod, json!({"kueue.x-k8s.io/pod-group-name": "new"}));
        annotated(pod, json!({"kueue.x-k8s.io/pod-group-total-count": "3"}))
    };
    let pods = [pod("driver", 1), pod("a", 8), pod("b", 8)];
    insta::assert_snapshot!(says(&kueue(16, "main"), &pods), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 16 GPUs. To admit 17 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kueue(16, "main"), &pods[..2]), @"Job ml/new can't start. Kueue waits for all 3 pods in its kueue.x-k8s.io/pod-group-total-count annotation, and the files have only 2.");
}

#[test]
fn the_headline_covers_the_part_of_a_manifest_that_starts_last() {
    let [.., group] = gangs(2, &template(8));
    let two = in_kueue(with(group, json!({"spec": {"replicas": 2}})));
    insta::assert_snapshot!(says(&kueue(16, "main"), &[two]), @"Job ml/new-0 is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The manifest has 2 parts that start separately. The last, ml/new-1, will not start unless something changes.");
    // The last part's start is left out, because files without times are read at the current time.
    let five = says(&[], &[job(5, &template(8))]);
    insta::assert_snapshot!(five.split_once("ml/new-4").unwrap().0, @"Your job ml/new-0 (the first of 5) should start immediately. The manifest has 5 parts that start separately. The last,");
}

#[test]
fn kai_reads_a_jobs_priority_and_preemptibility_from_its_labels() {
    let plain = in_kai(job(2, &scheduled_by(KAI)));
    let gang = annotated(plain, json!({"kai.scheduler/batch-min-member": "2"}));
    assert_starts(&says(&kai(), std::slice::from_ref(&gang)));
    for labels in
        [json!({"priorityClassName": "build"}), json!({"kai.scheduler/preemptibility": "non-preemptible"})]
    {
        insta::allow_duplicates! {
            insta::assert_snapshot!(says(&kai(), &[labeled(gang.clone(), labels)]), @"Job ml/new is waiting for quota. It would exceed team's quota. It is non-preemptible and asks for 16 GPUs. Non-preemptible jobs use 0 GPUs, and the quota is 8 GPUs. It will not start unless something changes, even after the other jobs have ended.");
        }
    }
    let pod = in_kai(new("v1", "Pod", scheduled_by(KAI)["spec"].take()));
    let small = with(kai()[1].clone(), json!({"spec": {"resources": {"gpu": {"quota": 1}}}}));
    insta::assert_snapshot!(says(&kai(), &[labeled(pod, json!({"priorityClassName": "build"})), small]), @"Job ml/new is waiting for quota. It would exceed team's quota. It is non-preemptible and asks for 8 GPUs. Non-preemptible jobs use 0 GPUs, and the quota is 1 GPU. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn kai_prefers_the_jobs_queue_to_its_pods() {
    let template = labeled(scheduled_by(KAI), json!({"kai.scheduler/queue": "missing"}));
    assert_starts(&says(&kai(), &[in_kai(job(1, &template))]));
}

#[test]
fn kai_reads_a_jobs_gang_size_and_topology_from_its_annotations() {
    let manifest = |pods, keys| [annotated(in_kai(job(pods, &scheduled_by(KAI))), keys)];
    insta::assert_snapshot!(says(&kai(), &manifest(5, json!({}))), @"Job ml/new should start immediately, but with only some of its 5 pods. Its minimum is 1, and at least one pod stays pending. It doesn't fit on any node. A pod needs 8 GPUs, but the emptiest suitable node has 0 GPUs free.");
    let gang = |pods: &str| json!({"kai.scheduler/batch-min-member": pods});
    insta::assert_snapshot!(says(&kai(), &manifest(5, gang("5"))), @"Job ml/new is waiting for room on the nodes. It doesn't fit as a gang. There is room for 4 of the 5 pods that must start together. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kai(), &manifest(2, gang("3"))), @"Job ml/new can't start. Its gang needs 3 pods, but the job only creates 2.");
    let level = with(gang("3"), json!({"kai.scheduler/topology-required-placement": "rack"}));
    let rack = with(level.clone(), json!({"kai.scheduler/topology": "racks"}));
    insta::assert_snapshot!(says(&kai(), &manifest(3, rack)), @"Job ml/new is waiting for room on the nodes. It doesn't fit in any topology domain. No single rack has room for 3 pods. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kai(), &manifest(3, level)), @"Job ml/new should start immediately. The job has a required placement, but KAI ignores that without the annotation kai.scheduler/topology.");
}

#[test]
fn a_kai_pod_group_has_the_minimum_of_its_subgroups() {
    let jobs = |spec| {
        let group = new("scheduling.run.ai/v2alpha2", "PodGroup", with(json!({"queue": "team"}), spec));
        let pod =
            |index| with(pending(&format!("p{index}"), gpus(8)), json!({"spec": {"schedulerName": KAI}}));
        let pods = (0..5).map(|index| annotated(pod(index), json!({"pod-group-name": "new"})));
        [group].into_iter().chain(pods).collect::<Vec<_>>()
    };
    let one = json!({"minSubGroup": 1, "subGroups": [{"name": "a", "minMember": 5}]});
    let two = json!({"subGroups": [{"name": "a", "minMember": 2}, {"name": "b", "minMember": 3}]});
    insta::assert_snapshot!(says(&kai(), &jobs(one)), @"Job ml/new is waiting for room on the nodes. It doesn't fit as a gang. There is room for 4 of the 5 pods that must start together. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&kai(), &jobs(two.clone())), @"Job ml/new is waiting for room on the nodes. It doesn't fit as a gang. There is room for 4 of the 5 pods that must start together. It will not start unless something changes, even after the other jobs have ended.");
    let either = with(two, json!({"minSubGroup": 1}));
    insta::assert_snapshot!(says(&kai(), &jobs(either)), @"Job ml/new should start immediately, but with only some of its 5 pods. Its minimum is 2, and at least one pod stays pending. It doesn't fit on any node. A pod needs 8 GPUs, but the emptiest suitable node has 0 GPUs free. The job uses a minimum for each subgroup, which the forecast doesn't model.");
}

#[test]
fn volcano_reads_a_jobs_gang_size_queue_and_topology() {
    let gang = |keys| {
        let job = job(3, &annotated(scheduled_by("volcano"), keys));
        annotated(job, json!({"scheduling.volcano.sh/group-min-member": "3"}))
    };
    let small = json!({"scheduling.volcano.sh/queue-name": "small"});
    assert_starts(&says(&volcano(), &[gang(json!({}))]));
    insta::assert_snapshot!(says(&volcano(), &[gang(small.clone())]), @"Job ml/new is waiting for quota. Queue small would exceed its limit. ml/new isn't enqueued. The job needs 24 GPUs on top of the 0 GPUs already counted, and the queue's limit is 16 GPUs. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&volcano(), &[gang(json!({})), annotated(object("v1", "Namespace", "ml", json!({})), small)]), @"Job ml/new is waiting for quota. Queue small would exceed its limit. ml/new isn't enqueued. The job needs 24 GPUs on top of the 0 GPUs already counted, and the queue's limit is 16 GPUs. It will not start unless something changes, even after the other jobs have ended.");
    let tier =
        json!({"volcano.sh/network-topology-mode": "hard", "volcano.sh/network-topology-highest-tier": "1"});
    insta::assert_snapshot!(says(&volcano(), &[gang(tier)]), @"Job ml/new is waiting for room on the nodes. No HyperNode has room for ml/new. It needs a HyperNode in tier 1 or lower with room for all of its pending pods. It will not start unless something changes, even after the other jobs have ended.");

    let [_, pytorch, _, ray, ..] = gangs(3, &template(8));
    let policy = json!({"spec": {"runPolicy": {"schedulingPolicy": {"queue": "small"}}}});
    insta::assert_snapshot!(says(&volcano(), &[with(pytorch, policy)]), @"Job ml/new is waiting for quota. Queue small would exceed its limit. ml/new isn't enqueued. The job needs 24 GPUs on top of the 0 GPUs already counted, and the queue's limit is 16 GPUs. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&volcano(), &[labeled(ray, json!({"volcano.sh/queue-name": "small"}))]), @"Job ml/new is waiting for quota. Queue small would exceed its limit. ml/new isn't enqueued. The job needs 24 GPUs on top of the 0 GPUs already counted, and the queue's limit is 16 GPUs. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn a_volcano_partition_with_all_pods_needs_one_hypernode() {
    let partitioned = |size: u32| {
        let topology = json!({"mode": "hard", "highestTierAllowed": 1});
        let policy = json!({"totalPartitions": 4 / size, "partitionSize": size, "networkTopology": topology});
        [volcano_job(4, json!({"partitionPolicy": policy}))]
    };
    insta::assert_snapshot!(says(&volcano(), &partitioned(4)), @"Job ml/new is waiting for room on the nodes. No HyperNode has room for ml/new. It needs a HyperNode in tier 1 or lower with room for all of its pending pods. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(says(&volcano(), &partitioned(2)), @"Job ml/new should start immediately. The job uses subgroups (partitionPolicy or subGroupPolicy), which the forecast doesn't model.");
}

#[test]
fn volcano_puts_an_overdue_job_first_under_either_key() {
    let created = |name: &str, hour: u32| {
        let metadata = json!({"name": name, "creationTimestamp": format!("2026-03-10T{hour}:00:00Z")});
        with(volcano_job(4, json!({})), json!({"metadata": metadata}))
    };
    let old = |keys| {
        let jobs = [created("old", 10), annotated(created("new", 11), keys)];
        headline("old", &volcano(), &jobs)
    };
    assert_starts(&old(json!({})));
    let overtaken = old(json!({"sla-waiting-time": "10m"}));
    insta::assert_snapshot!(overtaken, @"Job ml/old is waiting for quota. Queue default would exceed its limit. ml/old isn't enqueued. The job needs 32 GPUs on top of the 32 GPUs already counted, and the queue's limit is 32 GPUs. It also has to wait for other pending jobs, which would start first.");
    assert_eq!(old(json!({"volcano.sh/sla-waiting-time": "10m"})), overtaken);
}

#[test]
fn a_key_in_the_wrong_place_is_pointed_out() {
    let rack = annotated(job(3, &template(8)), json!({"kueue.x-k8s.io/podset-required-topology": "rack"}));
    insta::assert_snapshot!(says(&kueue(32, "main"), &[in_kueue(rack)]), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job has kueue.x-k8s.io/podset-required-topology as an annotation of the job, but Kueue only reads it as an annotation of the pod template.");
    insta::assert_snapshot!(says(&kai(), &[in_kai(job(1, &template(8)))]), @"Your job ml/new-0 should start immediately, but this is uncertain. The pod has kai.scheduler/queue, but KAI only schedules pods with schedulerName: kai-scheduler.");
}

#[test]
fn a_suspended_job_only_starts_if_kueue_resumes_it() {
    let suspended = |template| with(job(1, &template), json!({"spec": {"suspend": true}}));
    assert_starts(&says(&kueue(8, "main"), &[in_kueue(suspended(template(8)))]));
    insta::assert_snapshot!(says(&kai(), &[in_kai(suspended(scheduled_by(KAI)))]), @"Job ml/new can't start. It is suspended. Set suspend to false in its spec.");
    insta::assert_snapshot!(says(&[], &[suspended(template(8))]), @"Your job ml/new-0 has no reliable start time. Its job is suspended, so the pod is only created once suspend is set to false.");
}

#[test]
fn unknown_settings_are_named_in_the_headline_of_the_jobs_that_they_touch() {
    let plain = in_kueue(job(1, &template(8)));
    let future = json!({"kueue.x-k8s.io/future": "on", "example.com/other": "on"});
    let on_job = labeled(plain.clone(), future.clone());
    insta::assert_snapshot!(says(&kueue(8, "main"), std::slice::from_ref(&on_job)), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job uses the label kueue.x-k8s.io/future, which the forecast doesn't model.");
    let on_pods = in_kueue(job(1, &annotated(template(8), future.clone())));
    insta::assert_snapshot!(says(&kueue(8, "main"), &[on_pods]), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job uses the annotation kueue.x-k8s.io/future, which the forecast doesn't model.");
    let other = with(on_job, json!({"metadata": {"name": "other"}}));
    assert_starts(&says(&kueue(16, "main"), &[plain.clone(), other]));
    for (place, kind) in [(1, "ResourceFlavor"), (2, "ClusterQueue"), (3, "LocalQueue")] {
        let mut cluster = kueue(8, "main");
        cluster[place]["spec"]["future"] = json!(true);
        insta::allow_duplicates! {
            insta::assert_snapshot!(says(&cluster, std::slice::from_ref(&plain)).replace(&format!("{kind} field"), "KIND field"), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job uses the KIND field spec.future, which the forecast doesn't model.");
        }
    }
    let task = volcano_job(1, json!({"dependsOn": {"name": ["setup"]}}));
    insta::assert_snapshot!(says(&volcano(), &[task]), @"Job ml/new should start immediately. The job uses the Job field spec.tasks.dependsOn, which the forecast doesn't model.");
    let segments = annotated(in_kai(job(1, &scheduled_by(KAI))), json!({"kai.scheduler/segment-size": "2"}));
    insta::assert_snapshot!(says(&kai(), &[segments]), @"Job ml/new should start immediately. The job uses the annotation kai.scheduler/segment-size, which the forecast doesn't model.");

    // A setting of a running job may decide whether it can be preempted.
    let [workload, pod] = admitted();
    let jobs = [plain, class("normal", 1000, true), annotated(workload, future), pod];
    insta::assert_snapshot!(says(&kueue(8, "main"), &jobs), @"Job ml/new should preempt other jobs. It doesn't have to wait for any job to end. It should start immediately. It preempts other jobs, and running jobs such as ml/old use the annotation kueue.x-k8s.io/future, which the forecast doesn't model.");
    assert!(headline("old", &kueue(8, "main"), &jobs).contains("kueue.x-k8s.io/future"));
}

#[test]
fn an_unknown_kind_of_job_is_refused() {
    let spark = in_kueue(new("sparkoperator.k8s.io/v1beta2", "SparkApplication", json!({})));
    let said = switchyard(&["now", &file(&kueue(8, "main"), &[spark])]);
    assert!(said.code != 0 && said.err.contains("SparkApplication \"ml/new\", kind:"), "{}", said.err);
}
