//! Each plugin's score for each node, the feasible nodes and the messages, under the real scheduler's own configuration files.

use std::sync::Arc;

use serde_json::{Map, Value, json};
use switchyard_kube::{Amounts, KubeScheduler, Node, PodSpec, Profile, Requirement, Selector};
use switchyard_model::SimTime;
use switchyard_site::kubernetes::{node, pod_spec, read_scheduler_configuration};
use switchyard_test_data::{recording, recordings_in};

fn amounts(value: &Value, prefix: &str) -> Amounts {
    let of = |key: &str| value[format!("{prefix}{key}")].as_u64().unwrap_or(0);
    Amounts {
        cpu_milli: of("cpu_milli"),
        memory_bytes: of("memory_bytes"),
        gpus: value["gpu"].as_u64().unwrap_or(0),
    }
}

fn node_of(recorded: &Value) -> Node {
    let object = json!({"metadata": {"name": recorded["name"], "labels": recorded["labels"]}, "spec": {"taints": recorded["taints"]}});
    let max_pods = recorded["allocatable"]["pods"].as_u64().unwrap() as u32;
    Node { allocatable: amounts(&recorded["allocatable"], ""), max_pods, ..node(&object).unwrap() }
}

fn spec_of(recorded: &Value) -> PodSpec {
    let mut spec = pod_spec(&json!({"metadata": {"labels": recorded["labels"]}, "spec": recorded})).unwrap();
    spec.requests = amounts(&recorded["requests"], "");
    spec.scored_requests = Amounts { gpus: spec.requests.gpus, ..amounts(&recorded["scored_requests"], "") };
    if recorded["labels"]["app"] == "web" {
        spec.selected_by_service(&Selector(vec![Requirement::equal("app", "web")]));
    }
    spec
}

/// Rebuilds the cluster before `step`, from the pods of earlier steps plus filler pods that match the
/// recorded totals.
fn cluster_before(profile: Profile, nodes: &[Node], earlier: &[Value], step: &Value) -> KubeScheduler {
    let mut scheduler = KubeScheduler::new(profile, nodes.to_vec());
    for (place, node) in (0..).zip(nodes) {
        let before = &step["before"][&*node.name];
        let mut pods: Vec<PodSpec> = earlier
            .iter()
            .filter(|step| step["chosen"] == *node.name)
            .map(|step| spec_of(&step["pod"]))
            .collect();
        let mut rest = PodSpec {
            requests: amounts(before, ""),
            scored_requests: amounts(before, "scored_"),
            ..PodSpec::default()
        };
        for pod in &pods {
            (rest.requests, rest.scored_requests) =
                (rest.requests.minus(pod.requests), rest.scored_requests.minus(pod.scored_requests));
        }
        pods.resize_with(before["pods"].as_u64().unwrap() as usize, || std::mem::take(&mut rest));
        pods.into_iter()
            .for_each(|pod| _ = scheduler.add_bound_pod(Arc::new(pod), place, SimTime::ZERO, SimTime::ZERO));
    }
    scheduler
}

#[test]
fn all_recorded_scores_and_messages() {
    let mut compared = 0;
    for name in ["default", "most_gpu", "most_gpu_weighted", "rtcr_gpu"] {
        let yaml = recording(&format!("kubernetes/scores/config/{name}.yaml"));
        let (profile, notes) = read_scheduler_configuration(name, &yaml, "").unwrap();
        assert_eq!((notes, profile == Profile::bin_packing()), (vec![], name == "most_gpu_weighted"));
        for file in recordings_in(&format!("kubernetes/scores/{name}")) {
            let case: Value = serde_json::from_str(&recording(&file)).unwrap();
            let nodes: Vec<Node> = case["nodes"].as_array().unwrap().iter().map(node_of).collect();
            let steps = case["steps"].as_array().unwrap();
            for (number, step) in steps.iter().enumerate() {
                let (scheduler, pod) =
                    (cluster_before(profile, &nodes, &steps[..number], step), spec_of(&step["pod"]));
                let (scores, place) = (scheduler.scores(&pod), format!("{file}, step {number}"));
                let names = |places: &[u32]| {
                    let mut names: Vec<&str> =
                        places.iter().map(|place| &*nodes[*place as usize].name).collect();
                    names.sort_unstable();
                    json!(names)
                };
                assert_eq!(json!(scheduler.why_not(&pod)), step["message"], "{place}");
                assert!(scores.nodes.is_empty() || names(&scores.nodes) == step["feasible"], "{place}");
                for (index, node) in scores.nodes.iter().enumerate().filter(|_| step["scored"] == true) {
                    let mut own: Map<_, _> = scores
                        .by_plugin
                        .iter()
                        .map(|(plugin, all)| (plugin.name().to_owned(), json!(all[index])))
                        .collect();
                    compared += own.len();
                    own.insert("total".to_owned(), json!(scores.totals()[index]));
                    assert_eq!(json!(own), step["scores"][&*nodes[*node as usize].name], "{place}");
                    assert_eq!(names(&scores.best()), step["best"], "{place}");
                }
            }
        }
    }
    eprintln!("{compared} scores are equal");
    assert!(compared > 4000);
}
