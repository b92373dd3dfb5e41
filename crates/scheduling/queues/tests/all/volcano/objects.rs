//! Errors in objects, and settings that aren't modeled.

use serde_json::{Value, json};
use switchyard_model::SimDuration;
use switchyard_queues::volcano::{JobOptions, NetworkTopology, Phase};

use crate::volcano::{config, queue, with_objects};

#[test]
fn errors_name_the_object_and_field() {
    let cases = [
        (
            vec![queue("a", json!({ "capability": { "nvidia.com/gpu": "many" } }))],
            "Queue \"a\", spec.capability.nvidia.com/gpu: expected a number or quantity, found \"many\".",
        ),
        (vec![queue("a", json!({ "weight": -1 }))], "Queue \"a\", spec.weight: it can't be negative."),
        (
            vec![queue("a", json!({ "parent": "b" }))],
            "Queue \"a\", spec.parent: there is no queue named \"b\".",
        ),
        (
            vec![queue("a", json!({ "parent": "b" })), queue("b", json!({ "parent": "a" }))],
            "Queue \"a\", spec.parent: the parents form a cycle: a is under b, which is under a.",
        ),
        (
            vec![config("enqueue, alocate", &json!([]))],
            "SchedulerConfiguration, actions: there is no action named \"alocate\".",
        ),
        (
            vec![config("allocate", &json!([["proportion", "capacity"]]))],
            "SchedulerConfiguration, tiers[0].plugins[1].name: proportion and capacity can't be used together.",
        ),
    ];
    for (objects, expected) in cases {
        assert_eq!(with_objects(objects, 1).unwrap_err().to_string(), expected);
    }
}

#[test]
fn settings_that_are_not_modeled_are_named() {
    let drf = json!({ "name": "drf", "enableHierarchy": true });
    let objects = vec![
        config("allocate, shuffle", &json!([["predicates", "numa-aware", drf]])),
        queue("a", json!({ "capability": { "rdma/ib": 4, "pods": 10 } })),
    ];
    assert_eq!(
        with_objects(objects, 1).unwrap().unmodeled(),
        [
            "Volcano's shuffle action",
            "Volcano's numa-aware plugin",
            "SchedulerConfiguration, tiers[0].plugins[2].enableHierarchy",
            "Queue \"a\", spec.capability.pods",
        ]
    );
    assert!(with_objects(vec![queue("a", Value::Null)], 1).unwrap().unmodeled().is_empty());
}

#[test]
fn weights_become_quotas_for_other_schedulers() {
    let objects = vec![
        queue("root", json!({})),
        queue("a", json!({ "weight": 3 })),
        queue("b", json!({ "parent": "root" })),
    ];
    let teams = with_objects(objects, 2).unwrap().as_teams().teams;
    assert_eq!(teams.iter().map(|team| (&*team.name, team.quota)).collect::<Vec<_>>(), [("a", 12), ("b", 4)]);
}

#[test]
fn a_pod_group_is_read() {
    let mut group = json!({
        "kind": "PodGroup",
        "metadata": { "name": "train", "namespace": "kube-system", "annotations": { "sla-waiting-time": "1m30s" } },
        "spec": { "minResources": { "cpu": "1500m", "nvidia.com/gpu": "2" }, "networkTopology": { "highestTierAllowed": 2 } },
        "status": { "phase": "Inqueue" },
    });
    let pod = json!({ "metadata": { "labels": { "volcano.sh/preemptable": "false" } } });
    let options = JobOptions::read(&group, &pod).unwrap();
    assert_eq!(options.min_resources.map(|minimum| (minimum.cpu_milli, minimum.gpus)), Some((1500, 2)));
    assert_eq!(options.sla_waiting_time, Some(SimDuration::from_secs(90)));
    assert_eq!((options.network_topology, options.phase), (Some(NetworkTopology::Hard(2)), Phase::Inqueue));
    assert!(options.is_protected && options.is_critical && !options.awaits_pods);

    group["spec"]["subGroupPolicy"] = json!([{ "subGroupSize": 2 }]);
    assert_eq!(JobOptions::unmodeled(&group), ["PodGroup \"train\", spec.subGroupPolicy"]);
    group["metadata"]["annotations"]["sla-waiting-time"] = "90".into();
    insta::assert_snapshot!(JobOptions::read(&group, &pod).unwrap_err().to_string(), @r#"PodGroup "train", metadata.annotations.sla-waiting-time: expected a duration such as 1h30m, found "90"."#);
}
