//! Policies for pods through the common replay: small cases worked out by hand, and properties of generated workloads.

use std::sync::Arc;

use switchyard_engine::trial::Trial;
use switchyard_model::{
    FleetSpec, Job, JobId, JobSpec, Outcome, PerMille, Resources, Shape, SimDuration, SimTime, Truth,
};
use switchyard_runs::replay::{Replayed, replay};
use switchyard_scheduler::metrics::{MetricsOptions, ResourceTime};
use switchyard_scheduler::{NamedPolicy, Overrun, Policy, ReplayOptions, SlowdownRule};
use switchyard_traces::kubernetes::PodTrace;
use switchyard_workload::Workload;
use switchyard_workload::generate::k8s_lab;

use crate::measure;

pub(crate) const NODE: Resources = Resources { cpus: 8, gpus: 8, memory_mib: 0 };

pub(crate) fn job(id: u64, submit: u64, nodes: u32, runtime: u64, limit: u64) -> Job {
    let shape = Shape::Nodes { nodes, per_node: NODE };
    let spec = JobSpec::new(JobId(id), SimTime::from_secs(submit), SimDuration::from_secs(limit), shape);
    Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(runtime)) }
}

fn on_two_nodes(name: &str, jobs: &[Job], overrun: Overrun) -> Replayed {
    let fleet = Arc::new(FleetSpec::uniform("two", 2, NODE).build().unwrap());
    let options = ReplayOptions { overrun, ..ReplayOptions::default() };
    replay(&fleet, &Workload::new("jobs", jobs.to_vec()), None, &Policy::named(name).unwrap(), options)
        .unwrap()
}

fn gpu_seconds(seconds: u64) -> ResourceTime {
    ResourceTime::of(1, SimDuration::from_secs(seconds))
}

/// Job 1 has one node until 600. One pod of job 2 works on the other node from 0 to 900, and the second from 600 to 1500.
#[test]
fn a_job_waits_until_its_last_pod_is_bound() {
    let replayed =
        on_two_nodes("first-fit-fifo", &[job(1, 0, 1, 600, 600), job(2, 0, 2, 900, 900)], Overrun::Kill);
    let trial = Trial::of_replay(&replayed, SlowdownRule::CLASSICAL);
    assert_eq!((trial.summary.mean_wait_secs, trial.summary.makespan_secs), (300.0, 1500.0));
    assert_eq!((trial.allocated.gpus, trial.pod_hours.stranded), (Some(0.8), 8.0 * 600.0 / 3600.0));
    assert_eq!((replayed.run.spans.len(), replayed.occupancy().spans.len()), (2, 3));
    assert_eq!(
        (replayed.ledger.completed, replayed.ledger.idle),
        (gpu_seconds(8 * 2400), gpu_seconds(8 * 600))
    );
}

/// Job 2 evicts both pods of job 1 at 100.
#[test]
fn an_eviction_is_a_preemption_and_loses_the_work() {
    let mut urgent = job(2, 100, 2, 300, 300);
    Arc::make_mut(&mut urgent.spec).qos = PerMille(1000);
    let replayed = on_two_nodes("first-fit-preempt", &[job(1, 0, 2, 600, 600), urgent], Overrun::Kill);
    assert_eq!(Trial::of_replay(&replayed, SlowdownRule::CLASSICAL).summary.preemptions, 1);
    assert_eq!((replayed.ledger.interrupted, replayed.ledger.jobs.completed), (gpu_seconds(16 * 100), 2));
}

#[test]
fn time_limits_hold_and_a_job_that_fits_nowhere_has_a_reason() {
    let mut huge = job(2, 0, 1, 60, 60);
    Arc::make_mut(&mut huge.spec).shape = Shape::Nodes { nodes: 1, per_node: Resources { gpus: 9, ..NODE } };
    let jobs = [job(1, 0, 1, 900, 600), huge];
    let killed = on_two_nodes("kube-scheduler", &jobs, Overrun::Kill);
    assert_eq!(
        (killed.run.spans[0].outcome, killed.ledger.cut_off.time),
        (Outcome::TimeLimit, gpu_seconds(8 * 300))
    );
    let [(id, reason)] = &killed.run.never_started[..] else { panic!("{:?}", killed.run.never_started) };
    assert!(*id == JobId(2) && format!("{reason:?}").contains("Insufficient nvidia.com/gpu"), "{reason:?}");
    assert_eq!(on_two_nodes("kube-scheduler", &jobs, Overrun::Extend).ledger.completed, gpu_seconds(8 * 900));
}

#[test]
fn every_policy_does_all_the_work_and_overbooks_nothing() {
    let fleet = Arc::new(FleetSpec::k8s_lab().build().unwrap());
    for seed in 0..3 {
        let workload = Workload::new("jobs", k8s_lab(120, seed, 4.0));
        let trace = PodTrace::of_jobs(&workload, (*fleet).clone()).unwrap();
        let run = |policy: &Policy, pods| {
            replay(&fleet, &workload, pods, policy, ReplayOptions::default()).unwrap()
        };
        let work = run(&Policy::named("fcfs").unwrap(), None).ledger.completed;
        for policy in NamedPolicy::all()
            .map(NamedPolicy::policy)
            .filter(|one| one.discipline.is_per_pod() || one.discipline.is_kubernetes())
        {
            let (of_pods, of_jobs) = (run(&policy, Some(&trace)), run(&policy, None));
            let [one, other] =
                [&of_pods, &of_jobs].map(|run| Trial::of_replay(run, SlowdownRule::CLASSICAL).summary);
            assert_eq!(
                (one.mean_wait_secs, of_pods.ledger.stranded),
                (other.mean_wait_secs, of_jobs.ledger.stranded),
                "{}",
                policy.name
            );
            let gpus = of_pods.metrics(&fleet, &workload.jobs, MetricsOptions::default()).ledgers.gpus;
            assert_eq!((of_pods.ledger.completed, gpus.delivered), (work, work), "{}", policy.name);
            assert_eq!(
                gpus.delivered + gpus.idle + gpus.lost + gpus.locked,
                gpus.capacity,
                "{}",
                policy.name
            );
            assert!(of_pods.curves(&workload.jobs).gpus.max() <= fleet.capacity().gpus.into());
        }
        let wait = Trial::of_replay(&run(&Policy::named("K0").unwrap(), None), SlowdownRule::CLASSICAL)
            .summary
            .mean_wait_secs;
        assert_eq!(wait.to_bits(), measure(&trace, "K0", None, 1)("mean_wait_s").mean.to_bits());
    }
}
