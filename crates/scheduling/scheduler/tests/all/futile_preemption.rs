//! Preemption that can't help the job that asks for it: a replay still ends.

use std::sync::Arc;

use crate::harness::{job, on, tasks};
use switchyard_model::{
    Domains, FleetSpec, Job, JobConstraints, JobId, NodeClass, Partition, PreemptMode, Qos, Resources, Shape,
    SimDuration, SimTime, Site,
};
use switchyard_scheduler::{Policy, Preempt, ReplayOptions, StepwiseReplay};

const NODE: Resources = Resources { cpus: 4, gpus: 4, memory_mib: 0 };
const YEAR: u64 = 365 * 86_400;

fn of(qos: &str, terms: JobConstraints, job: Job) -> Job {
    Job { spec: on(JobConstraints { qos: Some(qos.into()), ..terms }, job.spec), ..job }
}

/// How many times job 3 starts within a month. On each of two nodes, job 1 holds the resources `kept` and job 3 holds the
/// rest. `urgent` may preempt only job 3.
fn starts_of_the_victim(kept: Resources, urgent: Job) -> usize {
    let class = NodeClass { domains: Domains::Node, ..NodeClass::new("n", 2, NODE) };
    let fleet = Arc::new(FleetSpec::of("case", vec![class]).build().unwrap());
    let on_both = |per_node| Shape::Nodes { nodes: 2, per_node };
    let plain = JobConstraints::default;
    let jobs = [
        of("high", plain(), job(1, 0, YEAR, YEAR, on_both(kept))),
        of("low", plain(), job(3, 0, 3600, 3600, on_both(NODE.minus(&kept)))),
        urgent,
    ];
    let site = Site {
        partitions: vec![
            Partition { default: true, ..Partition::new("all", None) },
            Partition { max_nodes: Some(1), ..Partition::new("single", None) },
        ],
        qos: vec![
            Qos { name: "low".into(), ..Qos::default() },
            Qos { name: "high".into(), priority: 1, preempt: vec!["low".into()], ..Qos::default() },
        ],
        ..Site::default()
    };
    let preempt =
        Preempt { mode: PreemptMode::Requeue, requeue_delay: SimDuration::ZERO, ..Preempt::default() };
    let policy = Policy { preempt: Some(preempt), ..Policy::named("slurm").unwrap() };
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    let mut replay = StepwiseReplay::new(fleet, &jobs, &policy, options).unwrap();
    while replay.advance(SimTime::from_secs(YEAR / 12)).unwrap() {}
    replay.spans().iter().filter(|span| span.job == JobId(3)).count()
}

#[test]
fn no_job_is_preempted_for_room_beyond_the_node_limit() {
    let single = JobConstraints { partition: Some("single".into()), ..JobConstraints::default() };
    let urgent = |cpus| of("high", single.clone(), job(4, 10, 60, 60, tasks(cpus)));
    assert_eq!(starts_of_the_victim(Resources::cpus(2), urgent(4)), 1);
    assert_eq!(starts_of_the_victim(Resources::cpus(2), urgent(2)), 2);
}

/// Preempting job 3 frees GPUs in two NVSwitch domains, which never helps the urgent job, since it needs a single domain.
#[test]
fn the_thousandth_attempt_is_not_preempted() {
    let one_domain = JobConstraints { one_domain: true, ..JobConstraints::default() };
    let shape = Shape::Tasks { tasks: 4, per_task: Resources { cpus: 1, gpus: 1, memory_mib: 0 } };
    let urgent = of("high", one_domain, job(4, 10, 60, 60, shape));
    assert_eq!(starts_of_the_victim(Resources { cpus: 2, gpus: 2, memory_mib: 0 }, urgent), 1000);
}
