//! Tells which of an object's conditions report a problem, including types that only some add-on knows.

use serde_json::Value;

use crate::parse::json::text;

/// Conditions with one of these in their type are bad when they are true.
const BAD: [&str; 12] = [
    "Fail",
    "Error",
    "Pressure",
    "Unavailable",
    "Unhealthy",
    "NotReady",
    "NotHealthy",
    "Problem",
    "Degraded",
    "Stalled",
    "Disruption",
    "Infeasible",
];
/// Conditions whose type ends in one of these are bad unless they are true.
const GOOD: [&str; 5] = ["Ready", "Healthy", "Available", "Initialized", "OK"];
/// These describe an object's stage in life, or only repeat that a pod isn't running.
const NEUTRAL: [&str; 13] = [
    "PodScheduled",
    "PodReadyToStartContainers",
    "ContainersReady",
    "Initialized",
    "Available",
    "Running",
    "Restarting",
    "Suspended",
    "Complete",
    "Completed",
    "Succeeded",
    "EtcdIsVoter",
    "SysctlChanged",
];

/// Whether a condition of an object of this kind reports a problem.
pub(super) fn has_failed(kind: &str, condition: &Value) -> bool {
    let (name, is_true) =
        (text(condition, "type"), condition["status"] == "True" || condition["status"] == true);
    if NEUTRAL.contains(&&*name) || kind == "Pod" && name == "Ready" {
        false
    } else if BAD.iter().any(|word| name.contains(word)) {
        is_true
    } else if kind == "Node" && !GOOD.iter().any(|word| name.ends_with(word)) {
        // node-problem-detector names its conditions after the problem.
        is_true
    } else {
        !is_true
    }
}
