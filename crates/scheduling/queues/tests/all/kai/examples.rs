//! Small cases for what the recordings don't show: teams, steps, waking, and jobs from dumps.

use serde_json::json;
use switchyard_model::{JobId, SimDuration, SimTime, stream};
use switchyard_queues::kai::{JobOptions, Portion, SharedGpus};
use switchyard_queues::{
    Action, Binding, Cause, Decision, Job, Kind, PodKey, QueueScheduler, Queues, Step, StepKind, Team,
};

use crate::kai::{NOW, job, nodes, queue, with_objects};

fn add(scheduler: &mut QueueScheduler, jobs: impl IntoIterator<Item = Job>) {
    jobs.into_iter().for_each(|job| scheduler.add_job(job, NOW).unwrap());
}

fn cycle(scheduler: &mut QueueScheduler, now: SimTime) -> Vec<Decision> {
    scheduler.set_explains(true);
    scheduler.cycle(now, &mut stream(now.as_micros(), "kai"))
}

fn running_on(mut job: Job, nodes: &[u32]) -> Job {
    job.pods.iter_mut().zip(nodes).for_each(|(pod, &node)| pod.bound = Some(Binding::new(node, NOW)));
    job
}

fn pod(job: u64, index: u32) -> PodKey {
    PodKey { job: JobId(job), index }
}

fn sentences(steps: &[Step]) -> Vec<String> {
    steps.iter().map(|step| format!("{} {}", step.text, step.detail)).collect()
}

fn reasons(scheduler: &QueueScheduler, job: u64) -> (StepKind, Vec<String>) {
    let steps = &scheduler.explain_pending(NOW, &mut stream(0, "explain"))[&JobId(job)];
    (steps.last().unwrap().kind, sentences(steps))
}

/// Genomics runs a gang on all 8 GPUs, and climate asks for one.
fn teams(reclaim: Option<bool>) -> QueueScheduler {
    let mut queues = Queues::default();
    (queues.teams, queues.reclaim) = (vec![Team::new("climate", 4), Team::new("genomics", 4)], reclaim);
    let mut scheduler = QueueScheduler::new(Kind::Kai, &queues, nodes(&[8]), NOW).unwrap();
    add(&mut scheduler, [running_on(job(1, "genomics", &[4, 4]), &[0, 0]), job(2, "climate", &[1])]);
    scheduler
}

#[test]
fn a_search_needs_a_budget_and_says_when_it_ran_out() {
    for (work, decisions) in [(1_000, 1), (0, 0)] {
        let mut scheduler = teams(None);
        scheduler.set_search_budget(switchyard_queues::SearchBudget::of(work));
        assert_eq!(cycle(&mut scheduler, NOW).len(), decisions);
        assert_eq!(scheduler.search_budget().was_cut, decisions == 0);
    }
}

#[test]
fn a_small_job_reclaims_a_whole_gang() {
    let mut scheduler = teams(None);
    let decisions = cycle(&mut scheduler, NOW);
    assert_eq!(decisions[0].action, Action::Evict(vec![pod(1, 0), pod(1, 1)], Cause::Reclaim));
    assert_eq!(
        sentences(&decisions[0].steps),
        [
            "Job 2 is within climate's fair share. With this job, the queue uses 1 GPU, and its fair share is 1 GPU.",
            "Evict job 1. Queue genomics uses 8 GPUs, and its fair share is 7 GPUs. After the eviction, it uses 0 GPUs.",
        ]
    );
    assert_eq!(reasons(&scheduler, 2).0, StepKind::Wait);
    assert_eq!(cycle(&mut scheduler, NOW), []);
    assert_eq!(scheduler.wake_at(NOW), None);

    (0..2).for_each(|index| scheduler.replace_pod(pod(1, index), NOW));
    assert_eq!(
        sentences(&cycle(&mut scheduler, NOW)[0].steps),
        [
            "Job 2 is within climate's quota. The queue now uses 1 GPU, and its quota is 4 GPUs.",
            "Start job 2. Bin packing prefers the fullest node with room, so it runs on n0.",
        ]
    );
}

#[test]
fn without_reclaim_the_job_stays_pending() {
    let mut scheduler = teams(Some(false));
    assert_eq!(cycle(&mut scheduler, NOW), []);
    assert_eq!(scheduler.wake_at(NOW), None);
    assert!(scheduler.status().iter().all(|queue| !queue.reclaims));
    let (verdict, steps) = reasons(&scheduler, 2);
    assert_eq!(verdict, StepKind::NoRoom);
    assert_eq!(
        steps,
        [
            "Consolidation doesn't help. It needs 1 GPU, and the whole cluster has 0 GPUs free.",
            "Preemption doesn't help. No job of lower priority in climate may be evicted.",
            "Job 2 doesn't fit on any node. A pod needs 1 GPU, but the emptiest suitable node has 0 GPUs free.",
        ]
    );
}

#[test]
fn a_borrowing_limit_and_a_high_priority_keep_jobs_pending() {
    let mut queues = Queues { teams: vec![Team::new("climate", 2)], ..Queues::default() };
    queues.teams[0].borrow = Some(2);
    let mut scheduler = QueueScheduler::new(Kind::Kai, &queues, nodes(&[8]), NOW).unwrap();
    let mut urgent = job(2, "climate", &[3]);
    urgent.priority = 100;
    add(&mut scheduler, [job(1, "climate", &[5]), urgent]);
    assert_eq!(cycle(&mut scheduler, NOW), []);
    let verdict = |job| {
        let (kind, mut steps) = reasons(&scheduler, job);
        assert_eq!(kind, StepKind::NoQuota);
        steps.pop().unwrap()
    };
    insta::assert_snapshot!(verdict(1), @"Job 1 would exceed climate's limit. It asks for 5 GPUs. The queue uses 0 GPUs, and its limit is 4 GPUs.");
    assert!(verdict(2).starts_with("Job 2 would exceed climate's quota. It is non-preemptible"));
}

#[test]
fn consolidation_moves_a_job_for_a_gang_of_unequal_pods() {
    let mut scheduler = with_objects(Vec::new(), nodes(&[4, 4])).unwrap();
    add(
        &mut scheduler,
        [running_on(job(1, "", &[2]), &[0]), running_on(job(2, "", &[2]), &[1]), job(3, "", &[0, 4])],
    );
    let decisions = cycle(&mut scheduler, NOW);
    assert_eq!(decisions[0].action, Action::Evict(vec![pod(2, 0)], Cause::Consolidation));
    insta::assert_snapshot!(sentences(&decisions[0].steps)[1], @"Move job 2. It is evicted and can restart on n0.");
}

#[test]
fn a_sample_that_fails_is_drawn_again_but_not_forever() {
    let mut scheduler = with_objects(Vec::new(), nodes(&[4; 20])).unwrap();
    add(
        &mut scheduler,
        (0..20).map(|id| running_on(job(id, "", &[3]), &[id as u32])).chain([job(20, "", &[4])]),
    );
    let mut times = Vec::new();
    while let Some(now) = scheduler.wake_at(NOW) {
        assert_eq!(cycle(&mut scheduler, now), []);
        times.push(now);
    }
    assert_eq!(times, (0..=10).map(SimTime::from_secs).collect::<Vec<_>>());
}

#[test]
fn it_wakes_for_a_delay_a_minimum_runtime_and_a_stale_gang() {
    let mut protective = queue("a", -1);
    protective["spec"]["preemptMinRuntime"] = "1m30s".into();
    let mut scheduler = with_objects(vec![protective], nodes(&[4, 2])).unwrap();
    let mut urgent = job(3, "a", &[4]);
    (urgent.priority, urgent.kai.preemption_delay) = (100, SimDuration::from_secs(20));
    add(
        &mut scheduler,
        [running_on(job(1, "a", &[4]), &[0]), running_on(job(2, "a", &[2, 8]), &[1]), urgent],
    );
    let mut history = Vec::new();
    while let Some(now) = scheduler.wake_at(NOW) {
        let actions: Vec<Action> =
            cycle(&mut scheduler, now).into_iter().map(|decision| decision.action).collect();
        history.push((now.as_micros() / 1_000_000, actions));
    }
    let evict = |job, cause| vec![Action::Evict(vec![pod(job, 0)], cause)];
    let (stale, preempted) = (evict(2, Cause::Timeout), evict(1, Cause::Preempt));
    assert_eq!(
        history,
        [(0, vec![]), (20, vec![]), (60, stale), (60, vec![]), (90, preempted), (90, vec![])]
    );
}

#[test]
fn a_pod_joins_the_shared_gpu_of_a_pod_from_a_dump() {
    let mut cluster = nodes(&[2]);
    cluster[0].labels.0.push(("nvidia.com/gpu.memory".into(), "16384".into()));
    let (mut first, mut second) = (job(1, "", &[0]), job(2, "", &[0]));
    first.kai = JobOptions::read(&json!(null), &json!({"metadata": {"annotations": {"gpu-memory": "8000"}}}))
        .unwrap();
    first.pods[0].bound = Some(first.kai.binding(0, &cluster[0], NOW, vec![7]));
    second.kai.shared_gpus = Some(SharedGpus::new(Portion::Fraction(0.5), 1));
    let mut scheduler = with_objects(Vec::new(), cluster).unwrap();
    add(&mut scheduler, [first, second]);
    cycle(&mut scheduler, NOW);
    let binding = scheduler.job(JobId(2)).unwrap().pods[0].bound.clone().unwrap();
    assert_eq!((binding.shared_gpus, binding.shared_gpu_mib), (vec![7], 8150));
    assert_eq!(scheduler.status()[0].used.to_string(), "1");
}

#[test]
fn jobs_that_can_never_start_say_why() {
    let mut child = queue("team", 4);
    child["spec"]["parentQueue"] = "department".into();
    let mut scheduler = with_objects(vec![queue("department", 4), child], nodes(&[8])).unwrap();
    let mut lost = job(2, "team", &[1]);
    let constraint =
        json!({"spec": {"topologyConstraint": {"topology": "fabric", "requiredTopologyLevel": "rack"}}});
    lost.kai = JobOptions::read(&constraint, &json!(null)).unwrap();
    add(&mut scheduler, [job(1, "department", &[1]), lost]);
    assert_eq!(cycle(&mut scheduler, NOW), []);
    let verdict = |job| reasons(&scheduler, job).1.pop().unwrap();
    assert!(verdict(1).starts_with("Job 1 is in a parent queue."));
    insta::assert_snapshot!(verdict(2), @r#"Job 2 has an invalid topology constraint. There is no Topology named "fabric"."#);
}
