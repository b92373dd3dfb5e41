//! Node failures, spares and checkpoints under the policies that run pod by pod.

use std::assert_matches;
use std::sync::Arc;

use switchyard_engine::metric::Metric;
use switchyard_engine::trial::Trial;
use switchyard_model::{
    FailureCause, FleetSpec, Job, NodeId, RecordedFault, Repair, Resources, Shape, SimDuration, SimTime,
};
use switchyard_runs::replay::{Replayed, replay_under};
use switchyard_scheduler::{Conditions, NamedPolicy, Policy, ReplayOptions, SlowdownRule, Stopped};
use switchyard_traces::kubernetes::PodTrace;
use switchyard_workload::Workload;
use switchyard_workload::generate::k8s_lab;

use crate::by_hand::{NODE, job};

const fn secs(secs: u64) -> SimDuration {
    SimDuration::from_secs(secs)
}

/// Replays the jobs as real pods, so that the `kubernetes` policy also runs pod by pod.
fn run(policy: &str, fleet: &FleetSpec, jobs: &[Job], conditions: &Conditions) -> Replayed {
    let (fleet, workload) = (Arc::new(fleet.build().unwrap()), Workload::new("jobs", jobs.to_vec()));
    let trace = PodTrace::of_jobs(&workload, (*fleet).clone()).unwrap();
    let policy = Policy::named(policy).unwrap();
    replay_under(&fleet, &workload, Some(&trace), &policy, ReplayOptions::default(), conditions).unwrap()
}

/// Node 0 is down from 250 s to 400 s. Pods write a checkpoint every 100 s, and take 10 s to restart.
fn one_outage() -> Conditions {
    let mut conditions = Conditions::default();
    let [start, end] = [250, 400].map(SimTime::from_secs);
    conditions.reliability.fault_trace = vec![RecordedFault::new(NodeId(0), start, end, FailureCause::Gpu)];
    conditions.reliability.checkpoint = Some(secs(100));
    conditions.reliability.restart = secs(10);
    conditions
}

/// The interruptions, the makespan in seconds, and the lost and down time in node-seconds.
fn results(replayed: &Replayed) -> [u64; 4] {
    let goodput = replayed.goodput.as_ref().unwrap();
    let makespan = Metric::Makespan.of(&Trial::of_replay(replayed, SlowdownRule::CLASSICAL)).unwrap();
    let [lost, down] =
        [goodput.time().lost, replayed.ledger.down].map(|time| time.as_hours_f64() * 3_600.0 / 8.0);
    [goodput.interruptions(), makespan.round() as u64, lost.round() as u64, down.round() as u64]
}

/// A job has two pods with 1,000 s of work each. The pod on node 0 loses 50 s, and resumes at 410 s with 800 s left.
#[test]
fn a_failure_restarts_only_the_pod_on_that_node_unless_pods_wait_for_each_other() {
    let (fleet, jobs) = (FleetSpec::uniform("two", 2, NODE), [job(1, 0, 2, 1_000, 1_000)]);
    for policy in ["kube-scheduler", "first-fit-fifo"] {
        assert_eq!(results(&run(policy, &fleet, &jobs, &one_outage())), [1, 1_210, 50, 150], "{policy}");
    }
    assert_eq!(results(&run("kubernetes", &fleet, &jobs, &one_outage())), [2, 1_210, 100, 150]);
}

/// The spare takes over at 250 s. One of the two nodes is out of service the whole time.
#[test]
fn a_hot_spare_replaces_the_failed_node_at_once() {
    let mut conditions = one_outage();
    conditions.reliability.spares = 1;
    let replayed = run(
        "kube-scheduler",
        &FleetSpec::uniform("two", 2, NODE),
        &[job(1, 0, 1, 1_000, 1_000)],
        &conditions,
    );
    assert_eq!(results(&replayed), [1, 1_060, 50, 1_060]);
}

#[test]
fn a_stopped_replay_counts_running_pods_and_lists_only_jobs_that_were_pending() {
    let conditions = Conditions { until: Some(SimTime::from_secs(500)), ..Conditions::default() };
    let jobs = [job(1, 0, 1, 1_000, 1_000), job(2, 10, 1, 60, 60), job(3, 900, 1, 60, 60)];
    let replayed = run("first-fit-fifo", &FleetSpec::uniform("one", 1, NODE), &jobs, &conditions);
    assert_eq!((replayed.stopped, replayed.ledger.running), (Some(Stopped::Until), replayed.ledger.capacity));
    assert_eq!(replayed.run.never_started.iter().map(|(job, _)| job.0).collect::<Vec<_>>(), [2]);
}

#[test]
fn a_pod_that_is_always_interrupted_or_never_fits_does_not_keep_the_replay_going() {
    let (fleet, mut conditions) = (FleetSpec::uniform("one", 1, NODE), Conditions::default());
    conditions.reliability.failure_rate = 1_000.0;
    conditions.reliability.repair = Repair::Fixed(SimDuration::ZERO);
    let endless = run("kube-scheduler", &fleet, &[job(1, 0, 1, 8_640_000, 8_640_000)], &conditions);
    assert_matches!(endless.stopped, Some(Stopped::NoProgress { .. }), "{:?}", endless.stopped);

    let mut huge = job(1, 0, 1, 60, 60);
    Arc::make_mut(&mut huge.spec).shape = Shape::Nodes { nodes: 1, per_node: Resources { gpus: 9, ..NODE } };
    let unfit = run("kube-scheduler", &fleet, &[huge], &conditions);
    assert_eq!((unfit.stopped, unfit.run.never_started.len()), (None, 1));

    let too_wide = run("kubernetes", &fleet, &[job(1, 0, 2, 60, 60)], &conditions);
    assert_eq!(
        (too_wide.stopped, too_wide.run.never_started.len()),
        (None, 1),
        "each pod fits, but not both"
    );
}

#[test]
fn failures_add_to_the_work_but_never_take_any_away() {
    let (fleet, jobs) = (FleetSpec::k8s_lab(), k8s_lab(60, 1, 4.0));
    let mut idle = Conditions::default();
    idle.reliability.checkpoint = Some(secs(100 * 86_400));
    let mut failing = Conditions::default();
    failing.reliability.failure_rate = 10_000.0;
    failing.reliability.repair = Repair::Fixed(secs(600));
    failing.reliability.checkpoint = Some(secs(300));
    let policies =
        NamedPolicy::all().filter(|entry| entry.policy().discipline.is_per_pod()).map(|entry| entry.name);
    for policy in policies.chain(["kubernetes"]) {
        let plain = run(policy, &fleet, &jobs, &Conditions::default());
        assert_eq!(run(policy, &fleet, &jobs, &idle).run.spans, plain.run.spans, "{policy}");
        let failed = run(policy, &fleet, &jobs, &failing);
        let goodput = failed.goodput.as_ref().unwrap();
        assert!(goodput.interruptions() > 0, "{policy}");
        assert_eq!(failed.ledger.jobs.ended(), plain.ledger.jobs.ended(), "{policy}");
        assert_eq!(goodput.time().useful, plain.ledger.delivered(), "{policy}");
        assert_eq!(goodput.time().total(), failed.ledger.allocated(), "{policy}");
    }
}
