//! Small cases that were checked by hand.

use std::assert_matches;
use std::sync::Arc;

use serde_json::json;
use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{JobId, SimTime, stream};
use switchyard_queues::kueue::{JobOptions, TopologyRequest};
use switchyard_queues::{
    Action, Admission, Binding, Cause, Decision, Job, PodKey, QueueScheduler, Queues, Step, Team,
};

use crate::kueue::{cluster_queue, configuration, group, job, object, pod, queues, scheduler};

fn cycle(scheduler: &mut QueueScheduler, seconds: u64) -> Vec<Decision> {
    scheduler.cycle(SimTime::from_secs(seconds), &mut stream(0, "ties"))
}

fn submit(scheduler: &mut QueueScheduler, job: Job) -> Vec<Decision> {
    scheduler.add_job(job, SimTime::ZERO).unwrap();
    cycle(scheduler, 0)
}

fn lines(steps: &[Step]) -> Vec<String> {
    steps.iter().map(|step| format!("{:?}: {} {}", step.kind, step.text, step.detail)).collect()
}

fn why(scheduler: &QueueScheduler, id: u64) -> Vec<String> {
    lines(&scheduler.explain_pending(SimTime::ZERO, &mut stream(0, "ties"))[&JobId(id)])
}

fn admission(scheduler: &QueueScheduler, id: u64) -> Option<&Admission> {
    scheduler.job(JobId(id)).unwrap().admission.as_ref()
}

fn with_topology() -> Queues {
    let levels = json!({"levels": [{"nodeLabel": "rack"}, {"nodeLabel": "kubernetes.io/hostname"}]});
    Queues { objects: vec![object("Topology", "racks", &levels)], ..Queues::default() }
}

/// The recorded case `reclaim_any`, until the owner's job has arrived.
fn lent_out(reclaim: bool) -> (QueueScheduler, Vec<Decision>) {
    let queues = Queues {
        teams: vec![Team::new("climate", 4), Team::new("genomics", 2), Team::new("language", 2)],
        reclaim: Some(reclaim),
        ..Queues::default()
    };
    let mut scheduler = scheduler(&queues, &[8]).unwrap();
    for (id, queue, priority) in
        [(1, "language", 100), (2, "language", 100), (3, "genomics", 10), (4, "genomics", 10)]
    {
        let mut job = job(id, queue, 1, 2);
        job.priority = priority;
        submit(&mut scheduler, job);
    }
    let decisions = submit(&mut scheduler, job(5, "climate", 1, 4));
    (scheduler, decisions)
}

#[test]
fn reclaim_is_explained_victim_by_victim() {
    let (scheduler, decisions) = lent_out(true);
    assert_eq!(
        decisions.iter().map(|decision| lines(&decision.steps)).collect::<Vec<_>>(),
        [
            [
                "Check: Job 5 is within climate's quota. It asks for 4 of the queue's 4 GPUs.",
                "Check: No GPU quota is free. Other queues have borrowed from climate.",
                "Evict: Preempt job 4. Among borrowers, it has the lowest priority and was admitted last.",
            ],
            [
                "Spare: Spare job 3. Now genomics is back within its quota.",
                "Evict: Preempt job 2. It is next in line, and language is still borrowing.",
                "Wait: Job 5 goes next. It will be admitted once the evicted jobs give up their quota, if it still fits.",
            ],
        ]
    );
    insta::assert_snapshot!(why(&scheduler, 5)[2], @"Evict: Count job 4 as a victim. It is already being evicted.");
}

#[test]
fn a_victim_gives_up_its_quota_while_its_pods_terminate() {
    let (mut scheduler, _) = lent_out(true);
    cycle(&mut scheduler, 1);
    assert!(admission(&scheduler, 4).is_none() && admission(&scheduler, 5).is_some());
    assert!(why(&scheduler, 5)[1].ends_with("The evicted pods of job 2 are still terminating."));
    for job in [2, 4] {
        assert!(!scheduler.job(JobId(5)).unwrap().has_enough_pods());
        scheduler.replace_pod(PodKey { job: JobId(job), index: 0 }, SimTime::from_secs(30));
        cycle(&mut scheduler, 30);
    }
    assert!(scheduler.job(JobId(5)).unwrap().has_enough_pods());
}

#[test]
fn plain_pods_keep_their_quota_until_they_are_gone() {
    let (mut scheduler, _) = lent_out(true);
    let mut victim = scheduler.job(JobId(4)).unwrap().clone();
    let workload = json!({"metadata": {"ownerReferences": [{"kind": "Pod"}]}});
    victim.kueue = JobOptions::read(&workload, &json!(null)).unwrap();
    scheduler.add_job(victim, SimTime::ZERO).unwrap();
    cycle(&mut scheduler, 29);
    assert_eq!([2, 4, 5].map(|job| admission(&scheduler, job).is_some()), [false, true, false]);
}

#[test]
fn turning_reclaim_on_wakes_the_owner_a_second_later() {
    let (mut scheduler, decisions) = lent_out(false);
    assert_eq!(decisions, []);
    insta::assert_snapshot!(why(&scheduler, 5)[2], @"NoQuota: Job 5 needs 4 GPUs that climate has lent out. Reclaim is off, so climate can't take back what it lent.");
    let mut queues = scheduler.as_teams();
    queues.reclaim = Some(true);
    scheduler.set_queues(&queues, SimTime::from_secs(10)).unwrap();
    assert_eq!(cycle(&mut scheduler, 10), []);
    assert_eq!(scheduler.wake_at(SimTime::from_secs(10)), Some(SimTime::from_secs(11)));
    let evict = |id| Action::Evict(vec![PodKey { job: JobId(id), index: 0 }], Cause::Reclaim);
    let actions: Vec<Action> =
        cycle(&mut scheduler, 11).into_iter().map(|decision| decision.action).collect();
    assert_eq!(actions, [evict(4), evict(2)]);
}

#[test]
fn quota_without_room_is_explained_and_times_out() {
    let mut scheduler = scheduler(&Queues::default(), &[8, 8]).unwrap();
    for (id, gpus) in [(1, 2), (2, 3), (3, 8), (4, 6)] {
        // kube-scheduler spreads pods by their CPUs, so the first two take a node each.
        let mut job = job(id, "any", 1, gpus);
        job.pods[0].spec = Arc::new(PodSpec::new(Amounts { gpus, cpu_milli: 8000, memory_bytes: 0 }));
        submit(&mut scheduler, job);
    }
    assert_eq!(
        why(&scheduler, 3),
        [
            "Check: Job 3 has quota. Kueue will evict it in 30 min unless all its pods have started.",
            "NoRoom: No node has room for its pod. 0/2 nodes are available: 2 Insufficient nvidia.com/gpu.",
        ]
    );
    insta::assert_snapshot!(why(&scheduler, 4)[2], @"NoQuota: Job 4 is 3 GPUs over the available quota. Jobs in default don't preempt one another.");
    assert_eq!(scheduler.wake_at(SimTime::ZERO), Some(SimTime::from_secs(1800)));
    assert_eq!(
        lines(&cycle(&mut scheduler, 1800)[0].steps),
        [
            "Check: Job 3 wasn't ready in time. After 30 min, its pod still hadn't been scheduled.",
            "Evict: Evict job 3. It gives up its quota, and may try again in 1 min.",
        ]
    );
}

#[test]
fn jobs_blocked_under_strict_fifo_name_the_first_in_the_queue() {
    let strict = cluster_queue("a", 4, json!({"cohortName": "all", "queueingStrategy": "StrictFIFO"}));
    let borrower = cluster_queue("b", 0, json!({"cohortName": "all"}));
    let mut scheduler = scheduler(&queues(&[strict, borrower]), &[8]).unwrap();
    for (id, queue, gpus) in [(1, "a", 2), (2, "a", 4), (3, "a", 1), (4, "b", 2)] {
        submit(&mut scheduler, job(id, queue, 1, gpus));
    }
    assert!(why(&scheduler, 3)[1].starts_with("Wait: Job 3 is behind job 2. With StrictFIFO"));
    assert!(
        why(&scheduler, 4)[1].starts_with("Wait: Job 2 goes before job 4. It is first in a, and reserves")
    );
    assert_eq!(scheduler.wake_at(SimTime::ZERO), None);
}

#[test]
fn an_elastic_job_is_explained_by_its_smallest_size() {
    let mut scheduler = scheduler(&Queues::default(), &[8]).unwrap();
    submit(&mut scheduler, job(1, "any", 1, 7));
    let mut elastic = job(2, "any", 20, 1);
    elastic.min_pods = 3;
    submit(&mut scheduler, elastic);
    let steps = why(&scheduler, 2);
    assert!(steps[0].starts_with("Check: Try job 2 with only 3 pods."), "{steps:?}");
    assert!(steps[3].starts_with("NoQuota: Job 2 is 2 GPUs over the available quota."), "{steps:?}");
}

#[test]
fn a_restored_job_keeps_its_quota_its_nodes_and_its_deadline() {
    let mut scheduler = scheduler(&with_topology(), &[8, 8, 8]).unwrap();
    let mut restored = job(1, "any", 3, 8);
    let mut granted = Admission::new("default", 3, SimTime::ZERO);
    granted.nodes = vec![0, 1, 2];
    restored.admission = Some(granted);
    restored.pods[0].has_ended = true;
    restored.pods[1].bound = Some(Binding::new(1, SimTime::ZERO));
    let bind = Action::Bind(vec![(PodKey { job: JobId(1), index: 2 }, Binding::new(2, SimTime::ZERO))]);
    assert_eq!(
        submit(&mut scheduler, restored).into_iter().map(|decision| decision.action).collect::<Vec<_>>(),
        [bind]
    );
    submit(&mut scheduler, job(2, "any", 1, 8));
    assert_eq!(admission(&scheduler, 2).unwrap().nodes, [0]);

    let mut scheduler = crate::kueue::scheduler(&Queues::default(), &[4, 4]).unwrap();
    let mut stuck = job(1, "any", 1, 8);
    stuck.admission = Some(Admission::new("default", 1, SimTime::from_secs(100)));
    scheduler.add_job(stuck, SimTime::from_secs(500)).unwrap();
    assert_eq!(cycle(&mut scheduler, 500), []);
    assert_eq!(scheduler.wake_at(SimTime::from_secs(500)), Some(SimTime::from_secs(1900)));
}

#[test]
fn bound_pods_without_an_admission_take_quota_in_the_flavor_of_their_node() {
    let flavor = |rack: &str| object("ResourceFlavor", rack, &json!({"nodeLabels": {"rack": rack}}));
    let queue =
        cluster_queue("a", 0, json!({"resourceGroups": [group("nvidia.com/gpu", &[("r0", 8), ("r1", 8)])]}));
    let mut scheduler = scheduler(&queues(&[flavor("r0"), flavor("r1"), queue]), &[4, 4, 8]).unwrap();
    let mut running = job(1, "a", 1, 8);
    running.pods[0].bound = Some(Binding::new(2, SimTime::ZERO));
    assert_eq!(submit(&mut scheduler, running), []);
    assert_eq!(&*admission(&scheduler, 1).unwrap().flavor, "r1");
}

#[test]
fn a_topology_counts_pods_that_no_queue_manages() {
    let mut scheduler = scheduler(&with_topology(), &[8, 8, 8]).unwrap();
    scheduler.set_other_pods(0, vec![pod(1).spec], SimTime::ZERO);
    let mut gang = job(1, "any", 2, 8);
    gang.kueue.topology = Some(TopologyRequest::Required("rack".into()));
    assert_eq!(submit(&mut scheduler, gang), []);
    insta::assert_snapshot!(why(&scheduler, 1)[1], @"NoRoom: Job 1 wouldn't fit even on empty nodes. At most 1 of its 2 pods fit in one rack.");
    scheduler.set_other_pods(0, Vec::new(), SimTime::from_secs(5));
    cycle(&mut scheduler, 6);
    assert_eq!(admission(&scheduler, 1).unwrap().nodes, [0, 1]);
}

#[test]
fn each_resource_group_has_its_own_quota() {
    let groups =
        json!({"resourceGroups": [group("cpu", &[("cpus", 10)]), group("nvidia.com/gpu", &[("gpus", 8)])]});
    let objects = [object("ResourceFlavor", "cpus", &json!({})), cluster_queue("a", 0, groups)];
    let mut scheduler = scheduler(&queues(&objects), &[8]).unwrap();
    for (id, gpus, cpus) in [(1, 1, 6), (2, 1, 6), (3, 0, 4)] {
        let mut job = job(id, "a", 1, gpus);
        Arc::make_mut(&mut job.pods[0].spec).requests.cpu_milli = cpus * 1000;
        submit(&mut scheduler, job);
    }
    let flavors = [1, 2, 3].map(|id| admission(&scheduler, id).map(|admission| &*admission.flavor));
    assert_eq!(flavors, [Some("gpus"), None, Some("cpus")]);
}

#[test]
fn teams_can_borrow_the_gpus_that_no_team_owns() {
    let mut queues = Queues { teams: vec![Team::new("a", 2), Team::new("b", 2)], ..Queues::default() };
    queues.teams[1].borrow = Some(1);
    let limits: Vec<_> =
        scheduler(&queues, &[8]).unwrap().status().iter().map(|queue| (queue.quota, queue.limit)).collect();
    assert_eq!(limits, [(Some(2.0), Some(8.0)), (Some(2.0), Some(3.0)), (Some(8.0), Some(8.0))]);
}

#[test]
fn v1beta1_needs_enable_and_then_blocks_admission() {
    let second_is_admitted = |version: &str, waiting| {
        let config = configuration(version, json!({"waitForPodsReady": waiting}));
        let mut scheduler = scheduler(&queues(&[config]), &[6, 6]).unwrap();
        submit(&mut scheduler, job(1, "any", 1, 8));
        submit(&mut scheduler, job(2, "any", 1, 1));
        (
            admission(&scheduler, 2).is_some(),
            scheduler.wake_at(SimTime::ZERO).map(|at| at.as_micros() / 1_000_000),
        )
    };
    assert_eq!(second_is_admitted("v1beta2", json!({"timeout": "1h30m"})), (true, Some(5400)));
    assert_eq!(second_is_admitted("v1beta1", json!({"enable": true, "timeout": "90s"})), (false, Some(90)));
    assert_eq!(
        second_is_admitted("v1beta1", json!({"timeout": "90s", "blockAdmission": true})),
        (true, None)
    );
}

#[test]
fn v1beta1_queues_borrow_and_preempt_in_their_first_flavor() {
    let spec = json!({
        "cohort": "all",
        "resourceGroups": [group("nvidia.com/gpu", &[("gpus", 4), ("spare", 8)])],
        "preemption": {"withinClusterQueue": "LowerPriority"},
        "flavorFungibility": {"whenCanBorrow": "Borrow", "whenCanPreempt": "Preempt"},
    });
    let objects = [
        object("ResourceFlavor", "spare", &json!({})),
        cluster_queue("a", 0, spec),
        cluster_queue("b", 2, json!({"cohort": "all"})),
    ];
    let mut scheduler = scheduler(&queues(&objects), &[8, 8]).unwrap();
    submit(&mut scheduler, job(1, "a", 1, 6));
    assert_eq!(&*admission(&scheduler, 1).unwrap().flavor, "gpus");
    let mut urgent = job(2, "a", 1, 4);
    urgent.priority = 1;
    assert_matches!(submit(&mut scheduler, urgent)[0].action, Action::Evict(_, Cause::Preempt));
}
