//! A `kubectl` dump has the same jobs whether it is replayed or forecast.

use serde_json::{Value, json};
use switchyard_site::snapshot::ClusterSnapshot;
use switchyard_test_data::recording;
use switchyard_traces::kubernetes::Dump;

/// The queue, priority and number of pods of each job, sorted.
type Jobs = Vec<(String, i32, usize)>;

fn replayed(text: &str) -> Jobs {
    let (dump, _) = Dump::with_queues(&[("dump", text)]).unwrap();
    let nodes = dump.nodes();
    let trace = dump.trace(nodes).unwrap();
    let jobs =
        trace.jobs.iter().map(|job| (job.job.spec.account.to_string(), job.pods[0].priority, job.pods.len()));
    sorted(jobs.collect())
}

fn forecast(text: &str) -> Jobs {
    let queued = ClusterSnapshot::read(&[("dump", text)], None).unwrap().pods.unwrap().queued.unwrap();
    sorted(
        queued.jobs.iter().map(|one| (one.job.queue.to_string(), one.job.priority, one.pods.len())).collect(),
    )
}

fn sorted(mut jobs: Jobs) -> Jobs {
    jobs.sort();
    jobs
}

#[test]
fn a_replay_and_a_forecast_find_the_same_jobs_in_each_recorded_dump() {
    for dump in [
        "kueue/dumps/teams_and_flavors/cluster.json",
        "kueue/dumps/pod_groups_in_racks/cluster.yaml",
        "volcano/dumps/podgroups_capacity_tree/cluster.json",
        "volcano/dumps/volcano_jobs/cluster.yaml",
        "kai/dumps/fractions/cluster.json",
        "kai/dumps/dra/cluster.yaml",
    ] {
        let text = recording(&format!("schedulers/{dump}"));
        assert_eq!(replayed(&text), forecast(&text), "{dump}");
    }
}

fn kueue(kind: &str, name: &str, spec: &Value) -> Value {
    json!({
        "apiVersion": "kueue.x-k8s.io/v1beta1", "kind": kind, "spec": spec,
        "metadata": {"name": name, "creationTimestamp": "2026-01-01T00:00:00Z"},
    })
}

/// A pod of the Job `train` that has succeeded.
fn finished_pod(name: &str, labels: &Value) -> Value {
    json!({
        "kind": "Pod",
        "metadata": {
            "name": name, "labels": labels, "creationTimestamp": "2026-01-01T00:00:00Z",
            "ownerReferences": [{"kind": "Job", "name": "train"}],
        },
        "spec": {"nodeName": "n", "containers": [{}]},
        "status": {"phase": "Succeeded", "startTime": "2026-01-01T00:00:00Z"},
    })
}

#[test]
fn a_replay_keeps_finished_jobs_and_skips_those_without_a_queue() {
    let node = json!({"kind": "Node", "metadata": {"name": "n"}, "status": {"allocatable": {"cpu": "8"}}});
    let queues = [
        kueue("ClusterQueue", "team", &json!({})),
        kueue("LocalQueue", "main", &json!({"clusterQueue": "team"})),
    ];
    let read = |objects: &[Value]| {
        let items: Vec<&Value> = queues.iter().chain(objects).chain([&node]).collect();
        replayed(&json!({"items": items}).to_string())
    };
    let mut finished = kueue("Workload", "job-train", &json!({"queueName": "main", "priority": 7}));
    finished["metadata"]["ownerReferences"] = json!([{"kind": "Job", "name": "train"}]);
    finished["status"] = json!({"conditions": [{"type": "Finished", "status": "True"}]});
    let pod_sets = json!([{"count": 3, "template": {"spec": {"containers": [{}]}}}]);
    let pending = |queue: &str| kueue("Workload", queue, &json!({"queueName": queue, "podSets": pod_sets}));
    let [first, second] = ["a", "b"].map(|name| finished_pod(name, &json!({})));
    assert_eq!(
        read(&[finished, first, second, pending("main"), pending("missing")]),
        [("team".to_owned(), 0, 3), ("team".to_owned(), 7, 2)]
    );
    // Kueue deletes finished Workloads after a while, and only the pod's labels are left.
    let labeled = finished_pod("a", &json!({"kueue.x-k8s.io/queue-name": "main"}));
    assert_eq!(read(&[labeled]), [("team".to_owned(), 0, 1)]);
}

#[test]
fn a_job_that_one_dump_has_as_pending_is_kept_in_either_order() {
    let node = json!({"kind": "Node", "metadata": {"name": "n"}, "status": {"allocatable": {"cpu": "8"}}});
    let pod_sets = json!([{"count": 1, "template": {"spec": {"containers": [{}]}}}]);
    let pending = kueue("Workload", "job", &json!({"queueName": "main", "podSets": pod_sets}));
    let mut finished = pending.clone();
    finished["status"] = json!({"conditions": [{"type": "Finished", "status": "True"}]});
    let (team, main) = (
        kueue("ClusterQueue", "team", &json!({})),
        kueue("LocalQueue", "main", &json!({"clusterQueue": "team"})),
    );
    let of_volcano =
        json!({"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "PodGroup", "metadata": {"name": "g"}});
    let old = json!({"items": [node, team, main, pending, of_volcano]}).to_string();
    let new = json!({"items": [finished]}).to_string();
    for files in [[("old", &*old), ("new", &*new)], [("new", &*new), ("old", &*old)]] {
        let (dump, _) = Dump::with_queues(&files).unwrap();
        let nodes = dump.nodes();
        let trace = dump.trace(nodes).unwrap();
        assert_eq!(trace.jobs.len(), 1);
        assert!(
            trace.notes.iter().any(|note| note.ends_with("the queues of Volcano, whose jobs are skipped."))
        );
    }
}

#[test]
fn a_forecast_and_a_replay_both_take_the_scheduler_with_the_most_jobs() {
    let idle = |name: &str| {
        format!("---\napiVersion: scheduling.volcano.sh/v1beta1\nkind: Queue\nmetadata: {{name: {name}}}\n")
    };
    let kueue = include_str!("../../../../../traces/snapshots/kueue.yaml");
    let both = format!("{kueue}\n{}", ["a", "b", "c", "d", "e"].map(idle).concat());
    let files = [("both.yaml", &*both)];
    let state = ClusterSnapshot::read(&files, None).unwrap().pods.unwrap();
    let (_, replayed) = Dump::with_queues(&files).unwrap();
    let kueue = Some(switchyard_queues::Kind::Kueue);
    assert_eq!((state.queued.map(|queued| queued.kind), replayed.scheduler()), (kueue, kueue));
}
