//! Tests that `--site` and `terms` are fully documented, and that invalid values are rejected.

use std::collections::BTreeSet;

use crate::common::{error_in, figures, file, switchyard};
use serde_json::{Value, json};
use switchyard_model::{
    AdvanceReservation, Association, JobConstraints, NodeId, Partition, Qos, ResourceCap, SimTime, Site,
};

fn docs() -> String {
    std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/sites.md")).unwrap()
}

/// The page's examples of a site and of a job's terms. The later ones are about named resources.
fn examples() -> Vec<Value> {
    let docs = docs();
    let blocks = docs.split("```json").skip(1).take(2).map(|block| block.split("```").next().unwrap());
    blocks.map(|block| serde_json::from_str(block).unwrap()).collect()
}

fn keys(value: &Value) -> BTreeSet<String> {
    value.as_object().unwrap().keys().cloned().collect()
}

#[test]
fn the_examples_are_accurate_and_every_key_is_documented() {
    let [site, terms] = &examples()[..] else { panic!("two examples") };
    let read: Site = serde_json::from_value(site.clone()).unwrap();
    assert_eq!((read.partitions.len(), read.qos.len(), read.reservations.len()), (2, 2, 2));
    let read: JobConstraints = serde_json::from_value(terms.clone()).unwrap();
    assert!(read.no_requeue && read.one_domain && read.array.unwrap().throttle == 2);
    let association = Association {
        account: "a".into(),
        user: None,
        parent: None,
        shares: 1,
        limits: switchyard_model::Limits::default(),
    };
    let reservation = AdvanceReservation {
        name: "r".into(),
        start: SimTime::ZERO,
        end: SimTime::ZERO,
        nodes: vec![NodeId(0)],
        users: Vec::new(),
        accounts: Vec::new(),
    };
    let all = [
        json!(Site::default()),
        json!(Partition::new("p", None)),
        json!(Qos::default()),
        json!(association),
        json!(switchyard_model::Limits::default()),
        json!(ResourceCap::default()),
        json!(reservation),
        json!(JobConstraints::default()),
    ];
    let docs = docs();
    for key in all.iter().flat_map(keys) {
        assert!(docs.contains(&format!("`{key}`")), "docs/reference/sites.md says nothing about {key}");
    }
}

/// The example reserves one of four nodes for a course from 1 h to 2 h, then two for maintenance until 3 h. A
/// 90-minute job that needs all four waits until then.
#[test]
fn the_example_can_be_replayed() {
    let site = file("sites-example.json", &examples()[0].to_string());
    let trace = file(
        "sites-example.csv",
        "id,submit,runtime,limit,nodes,cpus\n1,0,3600,3600,4,8\n2,1,5400,5400,4,8\n3,2,1800,1800,1,8\n",
    );
    let args = ["explain", "2", &trace, "--at", "2", "--nodes", "4", "--cpus", "8", "--site", &site];
    let told = figures(&[&args[..], &["--policy", "easy"]].concat());
    assert_eq!(told["predicted_start_s"], 10_800.0);
    insta::assert_snapshot!(told["reason"].as_str().unwrap(), @r#"Needs 4 nodes; nodes are reserved for other users ("course")."#);
    let replay = ["replay", &trace, "--nodes", "4", "--cpus", "8", "--site", &site, "--policy", "easy"];
    assert_eq!(figures(&replay)["max_wait_s"], 10_799.0);
}

#[test]
fn invalid_values_are_refused_with_their_location() {
    let trace = file("sites-refused.csv", "id,submit,runtime,limit,nodes,cpus\n1,0,10,10,1,8\n");
    let said = |site: Value| {
        let site = file("sites-refused.json", &site.to_string());
        let args = ["replay", &trace, "--nodes", "4", "--cpus", "8", "--policy", "fcfs", "--site", &site];
        let said = switchyard(&args);
        assert_eq!((said.code, said.out.as_str()), (3, ""), "{}", said.err);
        error_in(&said.err)
    };
    let kept = |start: u64, end: u64, nodes: Value| json!({"reservations": [{"name": "r", "start": start, "end": end, "nodes": nodes}]});
    insta::assert_snapshot!(said(kept(20_000_000, 10_000_000, json!([0]))), @r#"error: sites-refused.json: reservations, entry 1 ("r"): it ends at 10 s but starts at 20 s; "end" must be after "start""#);
    insta::assert_snapshot!(said(kept(0, 1, json!([0, 4]))), @r#"error: sites-refused.json: reservations, entry 1 ("r"): node 4 does not exist; the cluster has nodes 0 to 3"#);
    insta::assert_snapshot!(said(kept(0, 1, json!([]))), @r#"error: sites-refused.json: reservations, entry 1 ("r"): the node list is empty; list some nodes, or omit "nodes" to give a partition all nodes"#);
    insta::assert_snapshot!(said(json!({"partitions": [{"name": "p"}, {"name": "q"}, {"name": "p"}]})), @r#"error: sites-refused.json: partitions, entry 3 ("p"): entry 1 has the same name; names must be unique"#);
    insta::assert_snapshot!(said(json!({"partitions": [{"name": "p", "nodes": [9]}]})), @r#"error: sites-refused.json: partitions, entry 1 ("p"): node 9 does not exist; the cluster has nodes 0 to 3"#);
    insta::assert_snapshot!(said(json!({"partitions": [{"name": "p", "default": true}, {"name": "q", "default": true}]})), @r#"error: sites-refused.json: partitions, entry 2 ("q"): entry 1 is also the default; only one partition can be the default"#);
    insta::assert_snapshot!(said(json!({"partitions": [{"name": "p", "max_time": 1, "default_time": 2}]})), @r#"error: sites-refused.json: partitions, entry 1 ("p"): default_time is longer than max_time, so jobs without a time limit could never run"#);
    insta::assert_snapshot!(said(json!({"qos": [{"name": "a"}, {"name": "a"}]})), @r#"error: sites-refused.json: qos, entry 2 ("a"): entry 1 has the same name; names must be unique"#);
    insta::assert_snapshot!(said(json!({"qos": [{}]})), @r#"error: sites-refused.json: qos, entry 1 (""): the name is missing; add one"#);
    insta::assert_snapshot!(said(json!({"qos": [{"name": "a", "preempt": ["b"]}]})), @r#"error: sites-refused.json: qos, entry 1 ("a"): it preempts "b", which is not listed under qos; add that QOS or remove the reference"#);
    insta::assert_snapshot!(said(json!({"associations": [{"account": "a", "parent": "b"}]})), @r#"error: sites-refused.json: associations, entry 1 ("a"): its parent "b" is not listed under associations; add that account or remove the parent"#);
    insta::assert_snapshot!(said(json!({"associations": [{"account": "a", "parent": "b"}, {"account": "b", "parent": "a"}]})), @r#"error: sites-refused.json: associations, entry 1 ("a"): the account is its own ancestor; correct its parent or the parent of an account above it"#);
    insta::assert_snapshot!(said(json!({"associations": [{"account": "a"}, {"account": "a", "user": "u", "parent": "a"}]})), @r#"error: sites-refused.json: associations, entry 2 ("u in a"): only accounts can have a parent; set it on the account instead"#);
    insta::assert_snapshot!(said(json!({"associations": [{"account": "a", "user": "u"}, {"account": "a", "user": "u"}]})), @r#"error: sites-refused.json: associations, entry 2 ("u in a"): entry 1 has the same name; names must be unique"#);
}
