//! Errors in objects, and settings that aren't modeled.

use serde_json::{Value, json};
use switchyard_queues::kai::JobOptions;

use crate::kai::{config, nodes, queue, with_objects};

fn error(object: Value) -> String {
    with_objects(vec![object], nodes(&[8])).unwrap_err().to_string()
}

fn queue_with(pointer: &str, value: Value) -> Value {
    let mut object = queue("a", 4);
    *pointer.split('.').fold(&mut object, |field, key| &mut field[key]) = value;
    object
}

#[test]
fn errors_name_the_object_and_the_field() {
    let cases = [
        (
            queue_with("spec.resources.gpu.quota", json!(-2)),
            "Queue \"a\", spec.resources.gpu.quota: expected 0 or more, or -1 for unlimited, found -2.",
        ),
        (
            queue_with("spec.parentQueue", json!("b")),
            "Queue \"a\", spec.parentQueue: there is no queue named \"b\".",
        ),
        (
            queue_with("spec.reclaimMinRuntime", json!("5 minutes")),
            "Queue \"a\", spec.reclaimMinRuntime: expected a duration such as 90s or 1h30m, found \"5 minutes\".",
        ),
        (
            json!({"apiVersion": "kai.scheduler/v1alpha1", "kind": "Topology", "metadata": {"name": "t"}, "spec": {"levels": [{}]}}),
            "Topology \"t\", spec.levels[0].nodeLabel: a level needs a node label.",
        ),
        (
            config(json!({"args": ["--max-consolidation-preemptees", "many"]})),
            "SchedulerConfiguration, args[0]: --max-consolidation-preemptees needs a whole number, found \"many\".",
        ),
    ];
    for (object, message) in cases {
        assert_eq!(error(object), message);
    }
    assert!(error(config(json!({"actions": "allocate, backfill"}))).ends_with("found \"backfill\"."));
    let pod = json!({"kind": "Pod", "metadata": {"name": "p", "annotations": {"gpu-fraction": "1.5"}}});
    insta::assert_snapshot!(JobOptions::read(&json!(null), &pod).unwrap_err().to_string(), @r#"Pod "p", metadata.annotations.gpu-fraction: expected a number from 0.001 to 1, found 1.5."#);
}

#[test]
fn settings_that_are_not_modeled_are_reported() {
    let args = json!(["--v=4", "--full-hierarchy-fairness=false", "--allow-consolidating-reclaim"]);
    let object = config(json!({"usageDBConfig": {"clientType": "prometheus"}, "args": args}));
    assert_eq!(
        with_objects(vec![object], nodes(&[8])).unwrap().unmodeled(),
        ["KAI's flag --full-hierarchy-fairness=false", "KAI's time-based fair share (usageDBConfig)"]
    );
    let object = config(json!({"tiers": [{"plugins": [{"name": "numa"}]}]}));
    let scheduler = with_objects(vec![object], nodes(&[8])).unwrap();
    assert_eq!(
        scheduler.unmodeled()[..2],
        ["KAI's numa plugin", "running KAI without its predicates plugin"]
    );
}
