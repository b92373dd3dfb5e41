//! Small cases for what the recordings don't show: teams, steps, waking, and jobs from dumps.

use std::sync::Arc;

use serde_json::json;
use switchyard_model::{JobId, NamedResources, SimDuration, SimTime, stream};
use switchyard_queues::volcano::{NetworkTopology, Phase};
use switchyard_queues::{
    Action, Binding, Cause, Job, Kind, PodKey, QueueScheduler, Queues, Step, StepKind, Team,
};

use crate::volcano::{NOW, config, job, nodes, settle, with_objects};

fn add(scheduler: &mut QueueScheduler, jobs: impl IntoIterator<Item = Job>) {
    jobs.into_iter().for_each(|job| scheduler.add_job(job, NOW).unwrap());
}

fn placement(scheduler: &QueueScheduler, job: u64) -> Vec<u32> {
    let pods = &scheduler.job(JobId(job)).unwrap().pods;
    pods.iter().filter_map(|pod| Some(pod.bound.as_ref()?.node)).collect()
}

fn sentences(steps: &[Step]) -> Vec<String> {
    steps.iter().map(|step| format!("{} {}", step.text, step.detail)).collect()
}

fn reason(scheduler: &QueueScheduler, job: u64) -> (StepKind, String) {
    let steps = &scheduler.explain_pending(NOW, &mut stream(0, "explain"))[&JobId(job)];
    (steps.last().unwrap().kind, sentences(steps).pop().unwrap())
}

fn teams(reclaim: Option<bool>, borrow: Option<u32>) -> QueueScheduler {
    let mut queues =
        Queues { teams: vec![Team::new("climate", 4), Team::new("genomics", 4)], ..Queues::default() };
    (queues.teams[1].borrow, queues.reclaim) = (borrow, reclaim);
    let mut scheduler = QueueScheduler::new(Kind::Volcano, &queues, nodes(1), NOW).unwrap();
    scheduler.set_explains(true);
    add(&mut scheduler, [job(1, "genomics", &[4]), job(2, "genomics", &[4])]);
    settle(&mut scheduler, NOW);
    scheduler
}

/// The scores are those in the real scheduler's log.
#[test]
fn stock_spreads_and_binpack_packs() {
    for (kind, is_packed, score) in [(Kind::Volcano, false, "493.04"), (Kind::VolcanoBinpack, true, "690.17")]
    {
        let mut scheduler = QueueScheduler::new(kind, &Queues::default(), nodes(2), NOW).unwrap();
        scheduler.set_explains(true);
        add(&mut scheduler, [job(1, "any", &[1]), job(2, "other", &[1])]);
        let steps = settle(&mut scheduler, NOW).pop().unwrap().steps;
        assert_eq!(placement(&scheduler, 1) == placement(&scheduler, 2), is_packed);
        assert_eq!(steps[2].detail, format!("It has the best score, {score}, of 2 nodes with room."));
    }
}

#[test]
fn a_team_borrows_up_to_its_limit() {
    assert_eq!(placement(&teams(None, None), 2), [0]);
    let expected = "Queue genomics would exceed its limit. The job needs 4 GPUs on top of the 4 GPUs already counted, and the queue's limit is 6 GPUs.";
    assert_eq!(reason(&teams(None, Some(2)), 2), (StepKind::NoQuota, expected.to_owned()));
}

#[test]
fn without_reclaim_the_owner_waits_and_the_scheduler_sleeps() {
    let mut scheduler = teams(None, None);
    add(&mut scheduler, [job(3, "climate", &[4])]);
    assert_eq!(settle(&mut scheduler, NOW).len(), 1, "it is only enqueued");
    assert_eq!(reason(&scheduler, 3).0, StepKind::NoRoom);
    assert_eq!(scheduler.wake_at(NOW), None);
}

#[test]
fn reclaim_is_explained() {
    let mut scheduler = teams(Some(true), None);
    add(&mut scheduler, [job(3, "climate", &[4])]);
    let eviction = settle(&mut scheduler, NOW).remove(1);
    let victim = PodKey { job: JobId(2), index: 0 };
    assert_eq!((eviction.job, &eviction.action), (JobId(3), &Action::Evict(vec![victim], Cause::Reclaim)));
    assert_eq!(
        sentences(&eviction.steps),
        [
            "Job 3 tries to reclaim. It needs room for 1 more pod. Queue climate uses 0 GPUs, and its deserved share is 4 GPUs.",
            "Look for victims on n0. The reclaim action picks any node where evictions make room. The plugins allow evicting 1 pod here.",
            "Evict job 2. Queue genomics uses 8 GPUs, and its deserved share is 4 GPUs.",
            "Spare job 1. The capacity plugin allows no more evictions from its queue. Queue genomics uses 4 GPUs, and its deserved share is 4 GPUs.",
            "Hold n0 for job 3. The hold ends with this cycle, so another job may take the resources first.",
        ]
    );
    assert_eq!(reason(&scheduler, 3).0, StepKind::Wait);
    scheduler.replace_pod(victim, NOW);
    settle(&mut scheduler, NOW);
    assert_eq!((placement(&scheduler, 2), placement(&scheduler, 3)), (vec![], vec![0]));
}

#[test]
fn pods_of_one_job_may_differ() {
    let mut scheduler = with_objects(Vec::new(), 2).unwrap();
    add(
        &mut scheduler,
        [job(1, "default", &[0, 8, 6]), job(2, "default", &[1, 2]), job(3, "default", &[1, 1])],
    );
    settle(&mut scheduler, NOW);
    assert_eq!([1, 2, 3].map(|job| placement(&scheduler, job).len()), [3, 0, 2]);
}

#[test]
fn a_job_that_is_added_running_is_not_enqueued_again() {
    let mut scheduler = with_objects(Vec::new(), 1).unwrap();
    let mut running = job(1, "default", &[8]);
    running.pods[0].bound = Some(Binding::new(0, NOW));
    add(&mut scheduler, [running]);
    assert_eq!(settle(&mut scheduler, NOW), []);
    assert_eq!(scheduler.job(JobId(1)).unwrap().volcano.phase, Phase::Running);
}

#[test]
fn extended_resources_limit_a_node() {
    let adapter: NamedResources = [("rdma/ib", 1)].into_iter().collect();
    let mut scheduler = with_objects(Vec::new(), 2).unwrap();
    let mut node = nodes(2).remove(1);
    node.extended.add_all(&adapter);
    scheduler.set_node(1, node, NOW);
    let jobs = [1, 2].map(|id| {
        let mut job = job(id, "default", &[1]);
        Arc::make_mut(&mut job.pods[0].spec).extended.add_all(&adapter);
        job
    });
    add(&mut scheduler, jobs);
    settle(&mut scheduler, NOW);
    assert_eq!((placement(&scheduler, 1), placement(&scheduler, 2)), (vec![1], vec![]));
    scheduler.remove_job(JobId(1), NOW);
    settle(&mut scheduler, NOW);
    assert_eq!(placement(&scheduler, 2), [1]);
}

#[test]
fn it_wakes_when_a_job_becomes_overdue() {
    let sla = json!({ "name": "sla", "arguments": { "sla-waiting-time": "1h30m" } });
    let config = config("enqueue, allocate", &json!([[sla], ["gang", "overcommit", "predicates"]]));
    let mut scheduler = with_objects(vec![config], 1).unwrap();
    let mut large = job(1, "default", &[8, 8]);
    large.volcano.awaits_pods = true;
    add(&mut scheduler, [large]);
    assert_eq!(settle(&mut scheduler, NOW), []);
    let deadline = SimTime::ZERO + SimDuration::from_secs(5400);
    assert_eq!(scheduler.wake_at(NOW), Some(deadline));
    assert_eq!(settle(&mut scheduler, deadline)[0].action, Action::Enqueue);
    assert_eq!(scheduler.wake_at(deadline), None);
}

#[test]
fn a_job_from_a_dump_stays_in_its_hypernode() {
    let rack = |name: &str, hosts: [&str; 2]| {
        let labels = json!({ "matchExpressions": [{ "key": "kubernetes.io/hostname", "operator": "In", "values": hosts }] });
        let spec =
            json!({ "tier": 1, "members": [{ "type": "Node", "selector": { "labelMatch": labels } }] });
        json!({ "apiVersion": "topology.volcano.sh/v1alpha1", "kind": "HyperNode", "metadata": { "name": name }, "spec": spec })
    };
    let config = config("allocate", &json!([["gang", "predicates", "network-topology-aware"]]));
    let objects = vec![config, rack("a", ["n0", "n1"]), rack("b", ["n2", "n3"])];
    let mut scheduler = with_objects(objects, 4).unwrap();
    let mut elastic = job(1, "default", &[8, 8, 8]);
    (elastic.min_pods, elastic.volcano.network_topology) = (1, Some(NetworkTopology::Hard(1)));
    elastic.pods[0].bound = Some(Binding::new(2, NOW));
    add(&mut scheduler, [elastic]);
    settle(&mut scheduler, NOW);
    assert_eq!(placement(&scheduler, 1), [2, 3]);
}

#[test]
fn a_pod_outside_the_queues_needs_a_free_extended_resource() {
    let adapter: NamedResources = [("rdma/ib", 1)].into_iter().collect();
    let mut scheduler = with_objects(Vec::new(), 2).unwrap();
    for (index, mut node) in (0..).zip(nodes(2)) {
        node.extended.add_all(&adapter);
        scheduler.set_node(index, node, NOW);
    }
    let mut pod = job(1, "default", &[1]).pods.remove(0).spec;
    Arc::make_mut(&mut pod).extended.add_all(&adapter);
    for node in 0..2 {
        assert_eq!(scheduler.first_fit(&pod), Some(node));
        scheduler.set_other_pods(node, vec![pod.clone()], NOW);
    }
    assert_eq!(scheduler.first_fit(&pod), None);
}
