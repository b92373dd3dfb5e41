//! A Kubernetes dump means the same as a snapshot and as a trace.

use proptest::collection::vec;
use proptest::prelude::*;
use serde_json::{Value, json};
use switchyard_kube::Node;
use switchyard_model::{NamedResources, NodeId};
use switchyard_traces::kubernetes::{Dump, PodTrace};

use super::{assumes, read, size, spec};

fn node(name: &str, allocatable: &Value) -> Value {
    json!({"kind": "Node", "metadata": {"name": name}, "status": {"allocatable": allocatable}})
}

/// A pod that runs on `node`, or is pending if that is empty.
fn pod(name: &str, node: &str, requests: &Value) -> Value {
    let time = "2026-01-05T08:00:00Z";
    json!({
        "kind": "Pod",
        "metadata": {"name": name, "creationTimestamp": time},
        "spec": {"nodeName": node, "containers": [{"resources": {"requests": requests}}]},
        "status": {"startTime": (!node.is_empty()).then_some(time)},
    })
}

fn service(name: &str, node: &str, requests: &Value) -> Value {
    let mut service = pod(name, node, requests);
    service["spec"]["restartPolicy"] = json!("Always");
    service
}

fn list(items: &[Value]) -> String {
    json!({"apiVersion": "v1", "items": items}).to_string()
}

fn trace(text: &str, nodes: Option<Vec<Node>>) -> PodTrace {
    let mut dump = Dump::default();
    dump.add(&mut switchyard_text::Source::open("f", text.as_bytes()).unwrap()).unwrap();
    let nodes = nodes.unwrap_or_else(|| dump.nodes());
    dump.trace(nodes).unwrap()
}

fn named(entries: &[(&str, u64)]) -> NamedResources {
    entries.iter().copied().collect()
}

#[test]
fn both_count_the_same_resources_by_name() {
    let has = json!({"cpu": 8, "nvidia.com/gpu": 1, "nvidia.com/mig-1g.10gb": 7, "rdma/ib": 3, "ephemeral-storage": "1Ti"});
    let text = list(&[
        node("n", &has),
        service("agent", "n", &json!({"rdma/ib": 1})),
        pod("slice", "n", &json!({"cpu": 1, "nvidia.com/mig-1g.10gb": 2, "rdma/ib": 2})),
        pod("whole", "", &json!({"cpu": 1, "nvidia.com/gpu": 1, "rdma/ib": 1, "ephemeral-storage": "1Gi"})),
    ]);
    let (snapshot, trace) = (read(&[&text]), trace(&text, None));
    // Storage is plentiful, so it isn't counted.
    let expected = named(&[("gpu:nvidia.com/gpu", 1), ("gpu:nvidia.com/mig-1g.10gb", 7), ("rdma/ib", 2)]);
    assert_eq!(snapshot.fleet.build().unwrap().resources(NodeId(0)), &expected);
    assert_eq!(trace.fleet.resources(NodeId(0)), &expected);
    for terms in [&spec(&snapshot, "whole").terms, &trace.jobs[1].job.spec.terms] {
        assert_eq!(terms.gpu_models, ["nvidia.com/gpu".into()]);
        assert_eq!(terms.resources, named(&[("rdma/ib", 1)]));
    }
    assert_eq!(trace.jobs[1].pods[0].extended, named(&[("nvidia.com/gpu", 1), ("rdma/ib", 1)]));
    assert_eq!(size(&snapshot, "slice"), "n 1/[1, 2]/0");
}

#[test]
fn one_kind_of_accelerator_is_just_gpus() {
    let text = list(&[
        node("n", &json!({"cpu": 8, "amd.com/gpu": 2})),
        pod("a", "n", &json!({"cpu": 1, "amd.com/gpu": 1})),
    ]);
    let (snapshot, trace) = (read(&[&text]), trace(&text, None));
    assert!(snapshot.fleet.classes[0].features.is_empty() && trace.nodes[0].extended.is_empty());
    assert!(spec(&snapshot, "a").terms.gpu_models.is_empty() && trace.jobs[0].pods[0].extended.is_empty());
}

#[test]
fn an_init_container_counts_if_it_needs_more() {
    let mut first = pod("a", "n", &json!({"x/one": 1, "x/two": 3}));
    first["spec"]["initContainers"] = json!([{"resources": {"limits": {"x/one": 2, "x/two": 1}}}]);
    let trace = trace(&list(&[node("n", &json!({"cpu": 8})), first]), None);
    assert_eq!(trace.jobs[0].pods[0].extended, named(&[("x/one", 2), ("x/two", 3)]));
}

#[test]
fn a_resource_that_no_node_has_blocks_a_pod_only_on_the_dumps_own_nodes() {
    let text = list(&[node("n", &json!({"cpu": 8})), pod("a", "n", &json!({"cpu": 1, "rdma/ib": 1}))]);
    let mut own = trace(&text, None);
    let mut other = trace(&text, Some(vec![Node::new("other", own.nodes[0].allocatable)]));
    own.leave_out_unschedulable();
    other.leave_out_unschedulable();
    assert_eq!((own.jobs.len(), other.jobs.len()), (0, 1));
    assert!(own.notes.concat().contains("Insufficient rdma/ib"), "{:?}", own.notes);
    assert!(other.notes.concat().contains("requests for rdma/ib are ignored"), "{:?}", other.notes);
}

#[test]
fn without_nodes_sizes_are_rounded_and_small_services_are_merged() {
    let small = json!({"cpu": "300m"});
    let snapshot = read(&[&list(&[
        service("a", "n", &small),
        service("b", "n", &small),
        pod("c", "", &json!({"cpu": "1600m"})),
    ])]);
    assert_eq!([size(&snapshot, "services@n"), size(&snapshot, "c")], ["n 1/[]/0", "1 nodes 2/0/0"]);
    assumes(&snapshot, "rounded to whole CPUs, and only CPUs and GPUs are counted (default/c)");
}

#[test]
fn a_malformed_time_is_an_error_for_both() {
    let text =
        list(&[node("n", &json!({"cpu": 8})), pod("a", "n", &json!({}))]).replace("2026-01-05T", "today ");
    let snapshot = super::ClusterSnapshot::read(&[("f", &text)], None).unwrap_err().to_string();
    assert!(snapshot.starts_with("f, line 1, column 1: expected a time like"), "{snapshot}");
    assert_eq!(
        Dump::default()
            .add(&mut switchyard_text::Source::open("f", text.as_bytes()).unwrap())
            .unwrap_err()
            .to_string(),
        snapshot
    );
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), cases: 200, ..ProptestConfig::default() })]

    /// `read` also checks that no node gives more than it has, however overcommitted the dump is.
    #[test]
    fn no_pod_is_lost_and_pending_pods_keep_their_millicores(
        nodes in vec((1u64..9000, 0u64..3, 0u64..3, 1u64..5), 1..3),
        pods in vec((0usize..4, 0u64..3000, 0u64..2, 0u64..2, 0u64..2), 1..12),
    ) {
        let mut items = Vec::new();
        for (number, (milli, gpus, others, pods)) in nodes.iter().enumerate() {
            let has = json!({"cpu": format!("{milli}m"), "nvidia.com/gpu": gpus, "nvidia.com/mig-1g": others, "rdma/ib": others, "pods": pods});
            items.push(node(&format!("n{number}"), &has));
        }
        for (number, &(place, milli, gpus, slices, ib)) in pods.iter().enumerate() {
            let requests = json!({"cpu": format!("{milli}m"), "nvidia.com/gpu": gpus, "nvidia.com/mig-1g": slices, "rdma/ib": ib});
            let node = if place < nodes.len() { format!("n{place}") } else { String::new() };
            items.push(pod(&format!("p{number}"), &node, &requests));
        }
        let snapshot = read(&[&list(&items)]);
        prop_assert_eq!(snapshot.jobs.len(), pods.len());
        for (number, &(_, milli, ..)) in pods.iter().enumerate().filter(|(_, pod)| pod.0 >= nodes.len()) {
            let job = spec(&snapshot, &format!("p{number}"));
            if snapshot.initial.held.contains(&job.id) {
                assumes(&snapshot, "a resource that no node has");
                continue;
            }
            let whole = u64::from(job.shape.total().cpus);
            prop_assert_eq!(whole * 1000 + job.terms.resources.get(NamedResources::MILLICPU), milli);
        }
    }
}
