//! Tests of `kubectl` for the resources of Kueue, Volcano and KAI.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::pass;
use switchyard_sim::{Command, Scenario, World};

use super::super::answer;
use super::super::complete::completions;
use super::super::context::Context;

/// Genomics runs jobs 1 and 2, one of them on climate's quota, and climate's job 3 is pending.
fn borrowing(policy: &str) -> World {
    let mut scenario =
        Scenario::from_json(include_str!("../../../../../traces/scenarios/reclaim.json")).unwrap();
    let mut queues = (**scenario.queues.as_ref().unwrap()).clone();
    (scenario.policy, scenario.interventions, queues.reclaim) = (policy.into(), Vec::new(), Some(false));
    let mut world = World::from_scenario(&scenario.with_queues(queues), None).unwrap().0;
    pass(&mut world, 50);
    world
}

fn kubectl(world: &World, line: &str) -> String {
    answer(world, &format!("kubectl {line}")).text
}

fn words(world: &World, line: &str) -> String {
    kubectl(world, line).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn kueue_s_tables() {
    let world = borrowing("kueue");
    assert_eq!(
        kubectl(&world, "get wl"),
        "NAME    QUEUE      RESERVED IN   ADMITTED   FINISHED   AGE\n\
         job-1   genomics   genomics      True                  40s\n\
         job-2   genomics   genomics      True                  30s\n\
         job-3   climate                                        20s\n"
    );
    assert!(words(&world, "get cq").starts_with("NAME COHORT PENDING WORKLOADS climate "));
    assert!(words(&world, "get clusterqueue/genomics -o wide").ends_with(" BestEffortFIFO 0 2"));
    assert_eq!(
        words(&world, "get lq -A --no-headers"),
        "default climate climate 1 0 default genomics genomics 0 2"
    );
    assert!(words(&world, "describe cq genomics").contains("GPU Nominal Quota: 8 GPU Borrowing Limit: 8"));
    assert!(words(&world, "describe cq genomics").contains("GPUs In Use: 16 GPUs Borrowed: 8"));
    assert_eq!(
        kubectl(&world, "get workloads.kueue.x-k8s.io job-9"),
        "Error from server (NotFound): workloads.kueue.x-k8s.io \"job-9\" not found\n"
    );
    assert!(kubectl(&world, "get pg").starts_with("error: the server doesn't have a resource type \"pg\""));
}

#[test]
fn the_tables_of_volcano_and_kai() {
    let (volcano, kai) = (borrowing("volcano"), borrowing("kai"));
    assert_eq!(
        words(&volcano, "get pg job-2 job-3 -o wide"),
        "NAME STATUS MINMEMBER RUNNINGS AGE QUEUE job-2 Running 1 1 30s genomics job-3 Inqueue 1 20s climate"
    );
    assert_eq!(words(&volcano, "get q"), "NAME PARENT climate genomics");
    assert!(words(&volcano, "describe queue genomics").contains("GPUs Deserved: 8"));
    assert!(words(&volcano, "describe queue genomics").contains("GPUs Allocated: 16"));
    assert_eq!(words(&kai, "get podgroups"), "NAME AGE job-1 40s job-2 30s job-3 20s");
    assert!(words(&kai, "get queues").starts_with("NAME PRIORITY PARENT CHILDREN DISPLAYNAME climate"));
    assert!(words(&kai, "describe queue climate").contains("GPU Quota: 8 GPU Limit: -1"));
}

#[test]
fn describe_shows_the_scheduler_s_steps_and_who_evicted_a_job() {
    for (policy, kind) in [("kueue", "workload"), ("volcano", "podgroup"), ("kai", "podgroup")] {
        let mut world = borrowing(policy);
        let steps = world.pending_steps().into_values().next().unwrap();
        let page = kubectl(&world, &format!("describe {kind} job-3"));
        assert!(steps.iter().all(|step| page.contains(&step.text)), "{page}");

        world.apply(Command::SetReclaim(true)).unwrap();
        pass(&mut world, 10);
        let page = kubectl(&world, &format!("describe {kind}"));
        assert!(page.contains("Job 3 evicted job"), "{page}");
        assert!(
            page.contains("The climate queue is reclaiming GPUs that the genomics queue had borrowed."),
            "{page}"
        );
    }
}

#[test]
fn completion_offers_the_resources_of_the_current_scheduler() {
    let world = borrowing("kueue");
    let complete = |line| completions(&Context::new(&world, None, None), line);
    assert_eq!(complete("kubectl get w"), ["kubectl get workloads"]);
    assert_eq!(complete("kubectl get pod"), ["kubectl get pods"]);
    assert_eq!(complete("kubectl describe cq g"), ["kubectl describe cq genomics"]);
    assert_eq!(complete("kubectl describe wl ").len(), 3);
}
