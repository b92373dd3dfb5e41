//! A scenario calls a node by its name on the page, and files of earlier versions keep their meaning.

use serde_json::{Value, json};
use switchyard_model::NodeId;
use switchyard_sim::{Command, Scenario};

fn read(version: u32, classes: &[(&str, u32)], command: &Value) -> Result<Scenario, String> {
    let class = |(name, count): &(&str, u32)| json!({"name": name, "count": count, "node": {"cpus": 8}, "nodes_per_rack": 4});
    let fleet = json!({"name": "test", "classes": classes.iter().map(class).collect::<Value>()});
    let interventions = json!([{"at": "1 s", "do": command}]);
    let file = json!({"interventions": interventions, "version": version, "name": "n01", "fleet": fleet});
    Scenario::from_json(&format!("{file:#}")).map_err(|error| error.to_string())
}

fn killed(version: u32, classes: &[(&str, u32)], node: impl Into<Value>) -> Result<u32, String> {
    match read(version, classes, &json!({"crash_node": node.into()}))?.interventions[0].command {
        Command::CrashNode(NodeId(index)) => Ok(index),
        _ => unreachable!(),
    }
}

#[test]
fn a_name_means_the_node_that_has_it() {
    let twelve = &[("n", 12)];
    assert_eq!(
        [killed(3, twelve, "n11"), killed(3, twelve, "n01"), killed(3, twelve, 11)],
        [10, 0, 11].map(Ok)
    );
    let mixed = &[("gpu-", 3), ("n", 2)];
    assert_eq!([killed(3, mixed, "gpu-2"), killed(3, mixed, "n1")], [1, 3].map(Ok));
    let refusal = killed(3, twelve, "n3").unwrap_err();
    assert!(refusal.ends_with("the cluster has no node \"n3\"; its nodes are n01 to n12"), "{refusal}");
}

#[test]
fn a_name_may_be_a_number_but_must_be_unique() {
    assert_eq!([killed(3, &[("10", 4)], "102"), killed(3, &[("10", 4)], 2)], [1, 2].map(Ok));
    let twins = &[("n", 2), ("n", 2)];
    assert!(killed(3, twins, "n1").unwrap_err().contains("several nodes"));
    let scenario = read(3, twins, &json!({"crash_node": 2})).unwrap();
    assert_eq!(Scenario::from_json(&scenario.to_json()).unwrap(), scenario);
}

#[test]
fn earlier_versions_keep_their_meaning() {
    let twelve = &[("n", 12)];
    assert_eq!(
        [killed(2, twelve, "n11"), killed(1, twelve, "n11"), killed(1, twelve, "n03")],
        [11, 11, 3].map(Ok)
    );
    assert!(killed(2, twelve, "n03").unwrap_err().contains("set `version` to 3"));
}

#[test]
fn every_command_is_written_and_read_with_names() {
    let commands = r#"[
        {"crash_node": "@"}, {"restart_node": "@"}, {"pause": "@"}, {"resume": "@"}, {"set_clock": {"of": "@"}},
        {"break_gpu": {"node": "@", "gpu": 1, "fault": "off_bus"}}, {"reset_gpu": {"node": "@", "gpu": 1}},
        {"partition": ["A", "@", "login"]}, {"mute": ["@"]}, {"heal_side": ["@"]},
        {"cut_link": "@ - *"}, {"heal_link": "A > @"}, {"clog": {"on": "@ > B", "for": "1 s"}}, {"hold": {"on": "A - @"}},
        {"order": {"drain": "@"}}, {"order": {"resume": "@"}}, {"drain": {"node": "@", "reason": "n1"}},
        {"inject": {"fault": "gpu_ecc", "node": "@", "gpu": 2}},
        {"create_reservation": {"name": "n1", "start": "1 h", "end": "2 h", "nodes": ["@"], "users": ["n1"]}}
    ]"#;
    let spelled = |node| serde_json::from_str::<Vec<Value>>(&commands.replace('@', node)).unwrap();
    for (indexed, named) in spelled("n2").iter().zip(&spelled("gpu-3")) {
        let scenario = read(2, &[("gpu-", 4)], indexed).unwrap();
        assert_eq!(read(3, &[("gpu-", 4)], named).as_ref(), Ok(&scenario));
        let text = scenario.to_json();
        assert!(text.contains("gpu-3") && !text.contains("n2"), "{text}");
        assert_eq!(Scenario::from_json(&text).unwrap(), scenario);
    }
}
