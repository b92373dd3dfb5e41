//! Errors in objects, and settings that aren't modeled.

use serde_json::{Value, json};
use switchyard_queues::kueue::{JobOptions, TopologyRequest};

use crate::kueue::{cluster_queue, configuration, group, object, queues, scheduler};

#[test]
fn errors_name_the_object_and_the_field() {
    let gpu_quota = |quota: Value| {
        let flavors = json!([{"name": "gpus", "resources": [quota]}]);
        cluster_queue(
            "a",
            0,
            json!({"resourceGroups": [{"coveredResources": ["nvidia.com/gpu"], "flavors": flavors}]}),
        )
    };
    let cases = [
        (
            cluster_queue("a", 0, json!({"resourceGroups": [group("cpu", &[("h100", 1)])]})),
            r#"ClusterQueue "a", spec.resourceGroups[0].flavors[0].name: there is no ResourceFlavor named "h100"."#,
        ),
        (
            gpu_quota(json!({"name": "nvidia.com/gpu", "nominalQuota": -1})),
            r#"ClusterQueue "a", spec.resourceGroups[0].flavors[0].resources[0].nominalQuota: it can't be negative."#,
        ),
        (
            gpu_quota(json!({"name": "cpu", "nominalQuota": 1})),
            r#"ClusterQueue "a", spec.resourceGroups[0].flavors[0].resources[0].name: cpu isn't in coveredResources."#,
        ),
        (
            cluster_queue("a", 1, json!({"queueingStrategy": "FIFO"})),
            r#"ClusterQueue "a", spec.queueingStrategy: expected one of BestEffortFIFO, StrictFIFO, found "FIFO"."#,
        ),
        (
            object("Cohort", "c", &json!({"parentName": "c"})),
            r#"Cohort "c", spec.parentName: the parents form a cycle: c is under c."#,
        ),
        (
            object("LocalQueue", "main", &json!({"clusterQueue": "b"})),
            r#"LocalQueue "main", spec.clusterQueue: there is no ClusterQueue named "b"."#,
        ),
        (
            object("ResourceFlavor", "gpus", &json!({"topologyName": "racks"})),
            r#"ResourceFlavor "gpus", spec.topologyName: there is no Topology named "racks"."#,
        ),
        (
            configuration("v1beta2", json!({"waitForPodsReady": {"timeout": "10"}})),
            "Configuration, waitForPodsReady.timeout: expected a duration of at least 1s, such as 30m or 1h30m.",
        ),
    ];
    for (faulty, message) in cases {
        let objects = [cluster_queue("a", 1, json!({})), faulty];
        assert_eq!(scheduler(&queues(&objects), &[8]).unwrap_err().to_string(), message);
    }
}

#[test]
fn settings_that_are_not_modeled_are_named() {
    let groups = json!([group("rdma/ib", &[("gpus", 4)])]);
    let objects = [
        cluster_queue(
            "a",
            0,
            json!({"stopPolicy": "Hold", "resourceGroups": groups, "admissionChecks": ["provision"]}),
        ),
        cluster_queue("plain", 4, json!({"stopPolicy": "None", "admissionChecks": []})),
        configuration(
            "v1beta2",
            json!({"admissionFairSharing": {}, "featureGates": {"DisableWaitForPodsReady": true}}),
        ),
    ];
    assert_eq!(
        scheduler(&queues(&objects), &[8]).unwrap().unmodeled(),
        [
            "admissionFairSharing in Kueue's Configuration",
            r#"spec.stopPolicy of ClusterQueue "a""#,
            r#"spec.admissionChecks of ClusterQueue "a""#,
        ]
    );
}

#[test]
fn job_options_come_from_the_workload_or_else_the_pod() {
    let pod = json!({"metadata": {"annotations": {"kueue.x-k8s.io/podset-preferred-topology": "block"}}});
    let pod_sets = json!([{"topologyRequest": {"required": "rack"}}, {}]);
    let workload =
        json!({"spec": {"active": false, "podSets": pod_sets}, "status": {"requeueState": {"count": 2}}});
    let options = JobOptions::read(&workload, &pod).unwrap();
    assert_eq!(options.topology, Some(TopologyRequest::Required("rack".into())));
    assert_eq!((options.is_deactivated, options.timeouts), (true, 2));
    assert!(JobOptions::unmodeled(&workload).is_empty());
    assert_eq!(
        JobOptions::read(&Value::Null, &pod).unwrap().topology,
        Some(TopologyRequest::Preferred("block".into()))
    );
}
