//! Jobs that evict each other forever under Kueue, Volcano or KAI are named, and the replay still ends.

use std::sync::Arc;

use serde_json::Value;
use switchyard_model::{FleetSpec, Job, Outcome, Resources, Shape, SimTime};
use switchyard_queues::{Queues, Team};
use switchyard_scheduler::{Policy, ReplayOptions, StepwiseReplay};
use switchyard_test_data::recording;

use crate::harness::job;

/// An account, a QOS, a number of pods and the GPUs of each.
type Gang = (&'static str, &'static str, u32, u32);

/// Submits the jobs 10 s apart, each for an hour, and returns the sentence for each loop. All jobs must complete.
fn loops(policy: &str, (nodes, gpus): (u32, u32), queues: Queues, gangs: &[Gang]) -> Vec<String> {
    let fleet = FleetSpec::uniform("gpus", nodes, Resources { cpus: 64, gpus, memory_mib: 0 });
    let gang = |(id, &(account, qos, nodes, gpus)): (u64, &Gang)| {
        let shape = Shape::Nodes { nodes, per_node: Resources { cpus: 1, gpus, memory_mib: 0 } };
        let mut job = job(id, 10 * id, 7_200, 3_600, shape);
        let spec = Arc::make_mut(&mut job.spec);
        (spec.account, spec.terms.qos) = (account.into(), Some(qos.into()));
        job
    };
    let jobs: Vec<Job> = (1..).zip(gangs).map(gang).collect();
    let (fleet, policy) = (Arc::new(fleet.build().unwrap()), Policy::named(policy).unwrap());
    let mut replay = StepwiseReplay::new(fleet, &jobs, &policy, ReplayOptions::default()).unwrap();
    replay.set_queues(Arc::new(queues), 0).unwrap();
    assert!((0..1_000).any(|_| !replay.advance(SimTime::MAX).unwrap()), "the replay doesn't end");
    let completed = replay.spans().iter().filter(|span| span.outcome == Outcome::Completed);
    assert_eq!(completed.count(), jobs.len());
    replay.eviction_loops().iter().map(ToString::to_string).collect()
}

/// Replays the recorded case `fair_endless_loop`. CPU quota is added to its queues, because the jobs here also request a CPU.
#[test]
fn three_jobs_take_turns_under_kueues_fair_sharing() {
    let case: Value =
        serde_json::from_str(&recording("schedulers/kueue/cases/fair_endless_loop.json")).unwrap();
    let mut queues = Queues::default();
    queues.objects.clone_from(case["objects"].as_array().unwrap());
    for group in queues.objects.iter_mut().filter_map(|object| object.pointer_mut("/spec/resourceGroups/0")) {
        group["coveredResources"].as_array_mut().unwrap().push("cpu".into());
        let quota = serde_json::json!({"name": "cpu", "nominalQuota": 64});
        group["flavors"][0]["resources"].as_array_mut().unwrap().push(quota);
    }
    queues.objects.push(serde_json::json!({
        "apiVersion": "config.kueue.x-k8s.io/v1beta2",
        "kind": "Configuration",
        "fairSharing": {"preemptionStrategies": ["LessThanOrEqualToFinalShare", "LessThanInitialShare"]},
    }));
    let jobs = [("a", "p100", 1, 6), ("b", "p0", 1, 6), ("a", "p0", 1, 1)];
    assert_eq!(loops("kueue", (1, 6), queues, &jobs), ["Jobs 1, 2 and 3 evict each other in a loop."]);
}

/// Once job 1 is evicted, both queues have zero usage, so job 1's queue is scheduled first and job 1 takes the node back.
#[test]
fn a_borrower_returns_before_the_owner_starts_under_volcano() {
    let mut queues = Queues::default();
    (queues.teams, queues.reclaim) = (vec![Team::new("a", 4), Team::new("b", 4)], Some(true));
    let jobs = [("a", "p0", 1, 8), ("b", "p0", 1, 4)];
    assert_eq!(loops("volcano", (1, 8), queues, &jobs), ["Jobs 1 and 2 evict each other in a loop."]);
}

/// As in the recorded case `consolidation_loop`, the next cycle forgets where the victim was meant to move.
#[test]
fn a_moved_job_returns_to_its_nodes_under_kai() {
    let jobs = [("a", "p0", 1, 1), ("a", "p0", 2, 4), ("a", "p0", 1, 6)];
    assert_eq!(loops("kai", (2, 8), Queues::default(), &jobs), ["Jobs 2 and 3 evict each other in a loop."]);
}
