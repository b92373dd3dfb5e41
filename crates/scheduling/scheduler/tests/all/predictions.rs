//! A snapshot's predictions come true if time limits are exact and no more jobs arrive.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::harness::{at, gpu_nodes, job, on};
use crate::random_sites::{Case, cases, simple_cases};
use proptest::prelude::*;
use switchyard_model::{
    AdvanceReservation, ArrayTask, Dependency, DependencyKind, FleetSpec, GpuSet, InitialState, Job,
    JobConstraints, JobId, NodeId, NodeShare, Placement, Resources, SimTime, Site, StartedJob, Truth,
    UnavailableNode,
};
use switchyard_scheduler::{
    Family, PassingBy, Policy, Reason, ReplayOptions, Snapshot, StepwiseReplay, replay, replay_until,
};

/// Changes `case` so that every job runs to its time limit and is submitted by second `last`.
fn exact(case: Case, last: u64) -> Case {
    let exact = |job: Job| {
        let mut spec = Arc::unwrap_or_clone(job.spec);
        spec.submit = spec.submit.min(at(last));
        Job { truth: Truth::new(spec.limit), spec: Arc::new(spec) }
    };
    Case { jobs: case.jobs.into_iter().map(exact).collect(), ..case }
}

fn stopped(case: &Case, policy: &Policy, secs: u64) -> Snapshot {
    let options = ReplayOptions { site: Arc::clone(&case.site), ..ReplayOptions::default() };
    replay_until(Arc::clone(&case.fleet), &case.jobs, policy, options, at(secs)).unwrap()
}

fn starts(case: &Case, policy: &Policy) -> BTreeMap<JobId, SimTime> {
    let options = ReplayOptions { site: Arc::clone(&case.site), ..ReplayOptions::default() };
    let run = replay(Arc::clone(&case.fleet), &case.jobs, policy, options).unwrap();
    run.spans.into_iter().map(|span| (span.job, span.start)).collect()
}

fn named() -> impl Strategy<Value = Policy> {
    prop::sample::select(
        Family::WholeJobs.names().into_iter().map(|name| Policy::named(name).unwrap()).collect::<Vec<_>>(),
    )
}

proptest! {
    /// Predicted starts hold under every policy, whatever keeps a job pending.
    #[test]
    fn a_predicted_start_comes_true(case in cases(), policy in named(), now in 20u64..150) {
        let case = exact(case, 20);
        let starts = starts(&case, &policy);
        for waiting in stopped(&case, &policy, now).plan.waiting {
            prop_assert_eq!(waiting.expected, starts.get(&waiting.job).copied(), "job {}: {}", waiting.job, waiting.reason);
        }
    }

    /// Under `easy-machine`, the first pending job starts exactly at its reserved time. Under conservative backfill, no job
    /// starts after its reserved time.
    #[test]
    fn a_reservation_comes_true(case in simple_cases(), now in 20u64..100) {
        let case = exact(case, 20);
        for name in ["easy-machine", "conservative", "conservative-machine"] {
            let policy = Policy::named(name).unwrap();
            let starts = starts(&case, &policy);
            let snapshot = stopped(&case, &policy, now);
            for (place, promise) in snapshot.plan.reservations.iter().enumerate() {
                let start = starts[&promise.job];
                let is_head = place == 0 && name == "easy-machine";
                prop_assert!(start <= promise.at && (!is_head || start == promise.at),
                    "{name}: job {} starts at {start}, promised for {}", promise.job, promise.at);
            }
        }
    }

    /// Each pending reason agrees with the cluster's state.
    #[test]
    fn a_reason_is_true(case in cases(), policy in named(), now in 0u64..150) {
        let snapshot = stopped(&case, &policy, now);
        let pass_at = snapshot.pass_at.unwrap_or_default();
        for waiting in &snapshot.plan.waiting {
            let place_of = |job: JobId| snapshot.plan.waiting.iter().position(|other| other.job == job);
            match &waiting.reason {
                Reason::WouldDelayReservation { head, until, left, limit } => {
                    prop_assert!(limit > left && *left == until.since(pass_at), "{}", waiting.reason);
                    let promised = snapshot.plan.reservations.iter().find(|promise| promise.job == *head);
                    prop_assert_eq!(promised.map(|promise| promise.at), Some(*until));
                }
                Reason::BehindHead { head, passing } => {
                    prop_assert!(place_of(*head) < place_of(waiting.job));
                    let nobody = matches!(passing, PassingBy::Nobody | PassingBy::Backfill);
                    prop_assert_eq!(nobody, !policy.has_backfill());
                }
                Reason::Resources(shortage) => {
                    let free = snapshot.cluster.free();
                    prop_assert!(shortage.fits < shortage.ask.parts() && free.covers(&shortage.free), "{}", waiting.reason);
                }
                Reason::FragmentedResources(shortage) => prop_assert!(shortage.fits < shortage.ask.parts()),
                Reason::ReservedNodes { start, end, open, ask, .. } => {
                    prop_assert!(pass_at < *end && start < end && *open < ask.parts());
                }
                Reason::BeginTime { at, .. } => prop_assert!(*at > pass_at),
                Reason::ArrayTaskLimit { running, throttle, .. } => prop_assert!(running >= throttle),
                Reason::Licences { asked, free, .. } => prop_assert!(asked > free),
                Reason::NotIdle { nodes, idle, .. } => prop_assert!(idle < nodes || *nodes > 1 || case.fleet.nodes().len() > 1),
                _ => {}
            }
        }
    }
}

/// On one node, job 2 waits for its begin time, job 3 for a dependency on job 1, and job 5 for its array's task limit.
#[test]
fn a_start_is_predicted_whatever_a_job_waits_for() {
    let maintenance = AdvanceReservation {
        name: "maintenance".into(),
        start: at(1000),
        end: at(1500),
        nodes: vec![NodeId(0)],
        users: Vec::new(),
        accounts: Vec::new(),
    };
    let with = |terms, row: Job| Job { spec: on(terms, row.spec), truth: row.truth };
    let task = |index| JobConstraints {
        array: Some(ArrayTask { array: JobId(4), index, throttle: 1 }),
        ..JobConstraints::default()
    };
    let after = Dependency { job: JobId(1), kind: DependencyKind::AfterAny };
    let jobs = vec![
        job(1, 0, 100, 60, gpu_nodes(1, 4)),
        with(
            JobConstraints { begin: at(300), ..JobConstraints::default() },
            job(2, 0, 50, 50, gpu_nodes(1, 4)),
        ),
        with(
            JobConstraints { after: vec![after], ..JobConstraints::default() },
            job(3, 0, 80, 80, gpu_nodes(1, 2)),
        ),
        with(task(0), job(4, 0, 150, 150, gpu_nodes(1, 2))),
        with(task(1), job(5, 0, 150, 150, gpu_nodes(1, 2))),
        job(6, 0, 990, 990, gpu_nodes(1, 2)),
    ];
    let fleet = FleetSpec::uniform("n", 1, Resources { cpus: 8, gpus: 8, memory_mib: 0 }).build().unwrap();
    let case = Case {
        fleet: Arc::new(fleet),
        site: Arc::new(Site { reservations: vec![maintenance], ..Site::default() }),
        jobs,
    };
    // Jobs 1, 4 and 6 start at once. By the time limits, job 3 follows job 1 at 100 s, and job 5 follows job 4 at 150 s.
    let predicted = |policy: &str, secs| -> Vec<(u64, Option<SimTime>)> {
        let plan = stopped(&case, &Policy::named(policy).unwrap(), secs).plan;
        plan.waiting.iter().map(|waiting| (waiting.job.0, waiting.expected)).collect()
    };
    for policy in
        ["fcfs", "easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"]
    {
        let expected = [(2, 300), (3, 100), (5, 150)].map(|(job, start)| (job, Some(at(start))));
        assert_eq!(predicted(policy, 30), expected, "{policy}");
    }
}

/// Job 1 has 50 s left on node 0, job 2 is past its limit on node 1, which is drained, and job 3 is held.
#[test]
fn a_replay_resumes_a_busy_cluster() {
    let jobs = [(1, 100), (2, 10), (3, 10), (4, 20), (5, 20)]
        .map(|(id, secs)| job(id, id, secs, secs, gpu_nodes(1, 8)));
    let started = |id, node| {
        let share = NodeShare { node: NodeId(node), cpus: 8, gpus: GpuSet::first(8), memory_mib: 0 };
        StartedJob { job: JobId(id), start: at(950), placement: Placement([share].into_iter().collect()) }
    };
    let mut initial = InitialState::default();
    (initial.at, initial.running, initial.held) =
        (at(1_000), vec![started(1, 0), started(2, 1)], vec![JobId(3)]);
    initial.unavailable = vec![UnavailableNode { node: NodeId(1), down: false, reason: "".into() }];
    for name in Family::WholeJobs.names() {
        let (fleet, policy) =
            (Arc::clone(crate::harness::gpu_cluster(2).fleet()), Policy::named(name).unwrap());
        let mut replay =
            StepwiseReplay::resume(fleet, &jobs, &policy, ReplayOptions::default(), &initial).unwrap();
        assert_eq!(replay.explain().waiting.len(), 3, "{name}");
        while replay.advance(SimTime::MAX).unwrap() {}
        let run = replay.finish();
        let spans: Vec<_> = run.spans.iter().map(|span| (span.job.0, span.start, span.end)).collect();
        let right = [(1, 950, 1_050), (2, 950, 1_001), (4, 1_050, 1_070), (5, 1_070, 1_090)];
        assert_eq!(spans, right.map(|(job, start, end)| (job, at(start), at(end))), "{name}");
        assert_eq!(run.never_started[0].0, JobId(3));
    }
}
