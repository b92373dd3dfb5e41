//! Schedulers on a cluster's own dump: in `compare`, `replay` and `sweep`.

use crate::common::{figures, file, lines_with, sentences_with, switchyard};
use serde_json::{Value, json};
use switchyard_test_data::trace_path;

fn node(name: &str) -> Value {
    let has = json!({"cpu": "64", "memory": "512Gi", "nvidia.com/gpu": "8", "pods": "110"});
    json!({"kind": "Node", "metadata": {"name": name}, "status": {"allocatable": has}})
}

/// A pod that is created and started at this minute, and finishes an hour later.
fn pod(name: &str, minute: u32, gpus: u32) -> Value {
    let at = |hour: u32| format!("2026-01-05T{hour:02}:{minute:02}:00Z");
    let container =
        json!({"resources": {"requests": {"cpu": "8"}, "limits": {"nvidia.com/gpu": gpus.to_string()}}});
    json!({
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "team", "creationTimestamp": at(8), "ownerReferences": [{"kind": "Job", "name": name}]},
        "spec": {"containers": [container], "restartPolicy": "Never"},
        "status": {"phase": "Succeeded", "startTime": at(8), "containerStatuses": [{"state": {"terminated": {"finishedAt": at(9)}}}]},
    })
}

fn list(name: &str, items: &[Value]) -> String {
    file(name, &json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())
}

fn pods() -> [Value; 3] {
    [pod("a", 0, 1), pod("b", 0, 1), pod("c", 10, 8)]
}

fn mean_waits(args: &[&str]) -> Vec<f64> {
    let all = figures(&[&["compare"], args].concat());
    let wait = |one: &Value| one["mean"].as_f64().unwrap().round();
    all["figures"][0]["policies"].as_array().unwrap().iter().map(wait).collect()
}

/// The default spreads the small pods over both nodes, so the large one waits 50 minutes. The mean is a third of that.
#[test]
fn bin_packing_helps_this_cluster_however_its_dump_is_sliced() {
    let nodes = [node("x"), node("y")];
    let whole = list("lab-whole.json", &[&nodes[..], &pods()].concat());
    assert_eq!(mean_waits(&[&whole, "--policies", "K0,K0-pack"]), [1000.0, 0.0]);
    let (nodes, pods) = (list("lab-nodes.json", &nodes), list("lab-pods.json", &pods()));
    assert_eq!(mean_waits(&[&pods, &nodes, &pods, "--policies", "K0,K0-pack"]), [1000.0, 0.0]);
}

#[test]
fn compare_replay_and_sweep_read_a_dump() {
    let (nodes, pods) = (list("dump-nodes.json", &[node("x"), node("y")]), list("dump-pods.json", &pods()));
    let policies = "kube-scheduler,K0-pack,kubernetes,easy";
    let all = figures(&["compare", &pods, &nodes, "--repeats", "5", "--metrics", "--policies", policies]);
    let waits = all["figures"][0]["policies"].as_array().unwrap().iter();
    let waits: Vec<_> =
        waits.map(|one| (one["policy"].as_str().unwrap(), one["mean"].as_f64().unwrap().round())).collect();
    assert_eq!(waits, [("kube-scheduler", 1000.0), ("K0-pack", 0.0), ("kubernetes", 1000.0), ("easy", 0.0)]);
    assert_eq!(all["figures"][5]["key"], "stranded_gang_gpu_h");
    let one = figures(&["replay", &pods, &nodes, "--policy", "kube-scheduler"]);
    assert_eq!(one["mean_wait_s"], all["runs"][0]["mean_wait_s"]);
    let said =
        switchyard(&["sweep", &pods, "--policy", "K0", "--cpus", "64", "--gpus", "8", "--vary", "nodes=2,3"]);
    let waits =
        said.out.lines().skip(1).map(|row| row.rsplit(',').nth(15).unwrap().parse::<f64>().unwrap().round());
    assert_eq!(waits.collect::<Vec<_>>(), [1000.0, 0.0], "{}", said.err);
    for (more, words) in [
        (&["--policy", "K0", "--scale"][..], "--scale"),
        (&["--policy", "kube-scheduler-own"], "--scheduler-config"),
        (&["--policy", "K0", "--scheduler-config", "own.yaml"], "kube-scheduler-own"),
        (&["--policy", "K0", "--order", "shortest"], "its own ordering"),
    ] {
        let said = switchyard(&[&["replay", &pods, &nodes], more].concat());
        assert!(said.code == 2 && said.err.contains(words), "{more:?}: {}", said.err);
    }
    let said = switchyard(&["explain", "1", &pods, &nodes, "--at", "+1", "--policy", "K0"]);
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(sentences_with(&said.err, "each other"), @"As in the scene, a job's pods wait for each other here, so the results may differ from those of replay.");
}

#[test]
fn old_and_unschedulable_pods_are_skipped_with_a_note() {
    let old: Value = serde_json::from_str(&pod("old", 0, 1).to_string().replace("2026", "2025")).unwrap();
    let dump = list("lab-odd.json", &[&[node("x"), node("y"), old, pod("huge", 0, 9)][..], &pods()].concat());
    let args = ["compare", &dump, "--last-days", "7", "--policies", "K0,K0-pack"];
    assert_eq!(mean_waits(&args[1..]), [1000.0, 0.0]);
    let notes = switchyard(&args).err;
    insta::assert_snapshot!(lines_with(&notes, "1 of 4"), @"Jobs with a pod that doesn't fit on any idle node are skipped (1 of 4). First example, in namespace team: 0/2 nodes are available: 2 Insufficient nvidia.com/gpu.");
    insta::assert_snapshot!(sentences_with(&notes, "0.0 min"), @"lab-odd.json: the jobs were submitted over 8760.2 h, and those that ran on the real cluster waited 0.0 min on average.");
}

#[test]
fn a_scheduler_configuration_runs_as_kube_scheduler_own() {
    let dump = list("lab-own.json", &[&[node("x"), node("y")][..], &pods()].concat());
    let yaml = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles:\n- pluginConfig:\n  \
                - name: NodeResourcesFit\n    args: {scoringStrategy: {type: MostAllocated}}\n  plugins:\n    score:\n      \
                disabled: [{name: NodeResourcesBalancedAllocation}]\n";
    let own = file("lab-own.yaml", yaml);
    let all = figures(&[
        "compare",
        &dump,
        "--scheduler-config",
        &own,
        "--policies",
        "K0,kube-scheduler-own+speed=2",
    ]);
    assert!(all["runs"][1]["mean_wait_s"].as_f64().unwrap().abs() < 0.5);
    let said = switchyard(&[
        "replay",
        &dump,
        "--policy",
        "kube-scheduler-own",
        "--scheduler-config",
        &file("lab-odd.yaml", &yaml.replace("MostA", "Fulla")),
    ]);
    assert!(said.code == 3 && said.err.contains("MostAllocated"), "{}", said.err);
    assert!(switchyard(&["replay", &dump, &own]).err.contains("--scheduler-config"));
}

#[test]
fn wrong_input_names_its_remedy() {
    let (empty, yaml) =
        (list("lab-empty.json", &[]), file("lab-dump.yaml", "apiVersion: v1\nitems: []\nkind: List\n"));
    let only_pods = list("lab-only-pods.json", &pods());
    let compare = |path: &str| switchyard(&["compare", "--policies", "K0,S0", path]);
    insta::assert_snapshot!(compare(&empty).error(3), @"error: lab-empty.json: it contains no nodes or pods; use the output of `kubectl get nodes,pods -A -o json`");
    insta::assert_snapshot!(compare(&yaml).error(3), @"error: lab-dump.yaml: it contains no nodes or pods; use the output of `kubectl get nodes,pods -A -o json`");
    assert!(compare(&only_pods).error(2).contains("--fleet"));
}

#[test]
#[ignore = "needs openb_node_list_gpu_node.csv, openb_pod_list_default.csv"]
fn openb_at_130_percent_makes_pods_wait() {
    let (pods, nodes) =
        (trace_path("openb_pod_list_default.csv"), trace_path("openb_node_list_gpu_node.csv"));
    let waits = |demand| mean_waits(&[&pods, &nodes, "--demand", demand, "--policies", "K0,K0-pack"])[0];
    assert!(waits("1.3") > waits("0.5"));
}

/// The published row of k8s-gpu-scheduler-lab. The engine's tests check its other rows.
#[test]
fn compare_prints_fragmentation_and_starvation_for_pod_schedulers() {
    let all =
        figures(&["compare", "--generate", "k8s-lab:800:0", "--fleet", "k8s-lab", "--policies", "D-fifo,S0"]);
    let rows = all["additional_figures"].as_array().unwrap();
    for (key, published) in [
        ("fragmentation_a", "0.2902"),
        ("fragmentation_b", "0.557"),
        ("fragmentation_c_node", "0.140"),
        ("fragmentation_c_rack", "0.374"),
        ("fragmentation_c_switch", "0.622"),
        ("starvation", "7.85"),
        ("size_wait_rho", "0.56"),
    ] {
        let value = &rows.iter().find(|row| row["key"] == key).unwrap()["policies"][0]["mean"];
        assert_eq!(format!("{:.*}", published.len() - 2, value.as_f64().unwrap()), published, "{key}");
    }
}

#[test]
fn lab_sends_jobs_and_pods_to_compare() {
    let said = switchyard(&["lab", &list("lab-not-a-lab.json", &pods())]);
    assert!(said.code == 3 && said.err.contains("switchyard compare"), "{}", said.err);
}
