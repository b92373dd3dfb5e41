//! Dependencies, arrays, tiers and exclusive nodes over time: small cases worked out by hand.

use std::sync::Arc;

use crate::harness::{at, gpu_nodes, job, on, plan, site_cluster, spec, started, tasks, told};
use switchyard_model::{
    ArrayTask, Dependency, DependencyKind, FleetSpec, Job, JobConstraints, JobId, LicenceAsk, Limits,
    NodeClass, NodeId, Partition, Qos, ResourceCap, Resources, Shape, SimDuration, Site, Truth,
};
use switchyard_scheduler::{Family, Policy, ReplayOptions, Run, replay};

const POLICIES: [&str; 3] = ["fcfs", "easy", "easy-machine"];

fn run(policy: &str, nodes: u32, site: Site, jobs: &[Job]) -> Run {
    let fleet =
        FleetSpec::uniform("n", nodes, Resources { cpus: 8, gpus: 8, memory_mib: 0 }).build().unwrap();
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    replay(Arc::new(fleet), jobs, &Policy::named(policy).unwrap(), options).unwrap()
}

/// Each attempt's job ID, start time and eligible time, in seconds.
fn spans(run: &Run) -> Vec<(u64, u64, u64)> {
    let secs = |time: switchyard_model::SimTime| time.as_micros() / 1_000_000;
    run.spans.iter().map(|span| (span.job.0, secs(span.start), secs(span.eligible))).collect()
}

fn with(terms: JobConstraints, row: Job) -> Job {
    Job { spec: on(terms, row.spec), truth: row.truth }
}

fn after(list: &[(u64, DependencyKind)]) -> JobConstraints {
    let after = list.iter().map(|&(job, kind)| Dependency { job: JobId(job), kind }).collect();
    JobConstraints { after, ..JobConstraints::default() }
}

#[test]
fn a_job_starts_when_its_last_dependency_is_met() {
    use DependencyKind::{After, AfterAny, AfterNotOk, AfterOk};
    let failing = job(1, 0, 100, 40, gpu_nodes(1, 8));
    let failing = Job {
        truth: Truth::new(SimDuration::from_secs(40)).with_outcome(switchyard_model::Outcome::Failed),
        ..failing
    };
    let jobs = [
        failing,
        job(2, 0, 100, 70, gpu_nodes(1, 8)),
        with(after(&[(1, AfterNotOk), (2, AfterOk)]), job(3, 0, 10, 10, gpu_nodes(1, 1))),
        with(after(&[(1, AfterAny)]), job(4, 0, 10, 10, gpu_nodes(1, 1))),
        with(after(&[(1, AfterOk)]), job(5, 0, 10, 10, gpu_nodes(1, 1))),
        with(after(&[(3, After)]), job(6, 0, 10, 10, gpu_nodes(1, 1))),
        with(after(&[(5, AfterAny)]), job(7, 0, 10, 10, gpu_nodes(1, 1))),
        with(after(&[(8, AfterAny)]), job(8, 0, 10, 10, gpu_nodes(1, 1))),
    ];
    for policy in POLICIES {
        let run = run(policy, 4, Site::default(), &jobs);
        assert_eq!(spans(&run), [(1, 0, 0), (2, 0, 0), (4, 40, 40), (3, 70, 70), (6, 70, 70)], "{policy}");
        let never: Vec<_> = run.never_started.iter().map(|(job, why)| (job.0, why.slurm_code())).collect();
        let expected = [(5, "DependencyNeverSatisfied"), (7, "Dependency"), (8, "Dependency")];
        assert_eq!(never, expected, "{policy}: a job that waits for itself ends no replay");
    }
}

/// Job 1 is ahead of job 2 in the queue but waits for it to start. Both start at the same moment.
#[test]
fn a_job_that_waits_for_a_start_is_reconsidered_at_once() {
    for policy in POLICIES {
        let jobs = [
            with(after(&[(2, DependencyKind::After)]), job(1, 0, 10, 10, gpu_nodes(1, 8))),
            job(2, 0, 500, 500, gpu_nodes(1, 8)),
        ];
        assert_eq!(spans(&run(policy, 2, Site::default(), &jobs)), [(2, 0, 0), (1, 0, 0)], "{policy}");
    }
}

/// Four tasks of 10 s, two at a time; the node has room for all.
#[test]
fn an_array_runs_as_many_tasks_at_once_as_it_may() {
    let array = |index| JobConstraints {
        array: Some(ArrayTask { array: JobId(1), index, throttle: 2 }),
        ..JobConstraints::default()
    };
    let jobs: Vec<Job> =
        (0..4).map(|n| with(array(n), job(1 + u64::from(n), 0, 10, 10, gpu_nodes(1, 1)))).collect();
    for policy in POLICIES {
        let starts: Vec<_> =
            spans(&run(policy, 1, Site::default(), &jobs)).into_iter().map(|row| row.1).collect();
        assert_eq!(starts, [0, 0, 10, 10], "{policy}");
    }
}

#[test]
fn jobs_of_a_higher_partition_tier_go_first() {
    let partitions = vec![Partition::new("low", None), Partition { tier: 7, ..Partition::new("high", None) }];
    let site = Site { partitions, ..Site::default() };
    let high = || JobConstraints { partition: Some("high".into()), ..JobConstraints::default() };
    let jobs = [
        job(1, 0, 10, 10, gpu_nodes(1, 8)),
        job(2, 1, 10, 10, gpu_nodes(1, 8)),
        with(high(), job(3, 5, 10, 10, gpu_nodes(1, 8))),
    ];
    // Conservative backfill with compression keeps the reservations of earlier jobs.
    let keeps = ["conservative", "conservative-machine"];
    for policy in Family::WholeJobs.names().into_iter().filter(|policy| !keeps.contains(policy)) {
        let order: Vec<u64> =
            run(policy, 1, site.clone(), &jobs).spans.iter().map(|span| span.job.0).collect();
        assert_eq!(order, [1, 3, 2], "{policy}");
    }
    for policy in POLICIES {
        assert_eq!(
            spans(&run(policy, 1, site.clone(), &jobs)),
            [(1, 0, 0), (3, 10, 5), (2, 20, 1)],
            "{policy}"
        );
    }
}

/// The exclusive job 3 would get the whole 16-CPU node, which exceeds its QOS limit of 8 CPUs. Once job 4 takes that node, job
/// 3 starts on an 8-CPU node, although no job has ended.
#[test]
fn a_job_meets_its_limit_once_larger_nodes_are_taken() {
    let cpus = |cpus| Resources { cpus, gpus: 0, memory_mib: 0 };
    let classes = vec![
        NodeClass::new("big", 1, cpus(16)),
        NodeClass { features: vec!["small".into()], ..NodeClass::new("small", 2, cpus(8)) },
    ];
    let fleet = Arc::new(FleetSpec::of("two sizes", classes).build().unwrap());
    let limits = Limits {
        running: Some(ResourceCap { cpus: Some(8), ..ResourceCap::default() }),
        ..Limits::default()
    };
    let site = Site { qos: vec![Qos { name: "small".into(), limits, ..Qos::default() }], ..Site::default() };
    let alone = JobConstraints { qos: Some("small".into()), exclusive: true, ..JobConstraints::default() };
    let nodes = |nodes, each| Shape::Nodes { nodes, per_node: cpus(each) };
    let on_a_small_node = JobConstraints { features: vec!["small".into()], ..JobConstraints::default() };
    let jobs = [
        with(on_a_small_node, job(1, 0, 100, 100, nodes(1, 8))),
        job(2, 0, 100, 100, nodes(3, 8)),
        with(alone, job(3, 1, 50, 50, nodes(1, 1))),
        job(4, 2, 50, 50, nodes(1, 16)),
        job(5, 3, 50, 50, nodes(1, 16)),
    ];
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    let run = replay(fleet, &jobs, &Policy::named("easy-machine").unwrap(), options).unwrap();
    let starts: Vec<_> = spans(&run).into_iter().map(|(job, start, _)| (job, start)).collect();
    assert_eq!(starts, [(1, 0), (4, 2), (3, 3), (2, 100), (5, 200)]);
}

/// An exclusive job needs idle nodes, takes them whole, and shares them with no other job.
#[test]
fn exclusive_jobs_never_share_nodes() {
    let exclusive = || JobConstraints { exclusive: true, ..JobConstraints::default() };
    let jobs = [
        job(1, 0, 20, 20, tasks(1)),
        with(exclusive(), job(2, 0, 30, 30, tasks(1))),
        job(3, 0, 10, 10, tasks(7)),
        with(exclusive(), job(4, 0, 10, 10, tasks(1))),
        job(5, 1, 5, 5, tasks(1)),
    ];
    for policy in ["easy", "easy-machine"] {
        let run = run(policy, 2, Site::default(), &jobs);
        // Jobs 1 and 3 fill node 0, and the exclusive job 4 waits until that node is idle at 20 s. Job 5 is backfilled there
        // when job 3 ends at 10 s.
        let rows: Vec<_> = run.spans.iter().map(|span| (span.job.0, span.placement.to_string())).collect();
        let on = |job, node: &str| (job, node.to_owned());
        assert_eq!(rows, [on(1, "0"), on(2, "1"), on(3, "0"), on(5, "0"), on(4, "0")], "{policy}");
        assert_eq!(spans(&run)[3..], [(5, 10, 1), (4, 20, 0)], "{policy}");
        let whole = run.spans[1].placement.total();
        assert_eq!((whole.cpus, whole.gpus), (8, 8), "{policy}");
    }
    let site = Site {
        partitions: vec![Partition { exclusive: true, ..Partition::new("whole", None) }],
        ..Site::default()
    };
    let mut cluster = site_cluster(2, site);
    for id in 1..=3 {
        cluster.submit(spec(id, 0, 10, tasks(1)), at(0)).unwrap();
    }
    let plan = plan("easy", &cluster, 0);
    assert_eq!(started(&plan), [1, 2]);
    let evidence = "It can use 2 nodes, of which none are idle and large enough.";
    assert_eq!(told(&plan, 3), ["Needs 1 node exclusively; none are idle.", evidence, "Resources"]);
}

/// Jobs 2 and 3 are tasks of an array that may run one task at a time. Task 2 starts when job 1 ends at 50 s. Task 3 has to
/// wait for task 2, so it doesn't keep job 4 from starting at once, or job 5 at 50 s.
#[test]
fn a_throttled_task_blocks_no_other_job() {
    let task = |index| {
        let array = Some(ArrayTask { array: JobId(2), index, throttle: 1 });
        JobConstraints { array, ..JobConstraints::default() }
    };
    let jobs = [
        job(1, 0, 50, 50, gpu_nodes(3, 8)),
        with(task(0), job(2, 0, 100, 100, gpu_nodes(2, 8))),
        with(task(1), job(3, 0, 100, 100, gpu_nodes(2, 8))),
        job(4, 0, 200, 200, gpu_nodes(1, 8)),
        job(5, 0, 300, 300, gpu_nodes(1, 8)),
    ];
    for policy in ["easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"] {
        let run = run(policy, 4, Site::default(), &jobs);
        let mut starts: Vec<_> = spans(&run).into_iter().map(|(job, start, _)| (job, start)).collect();
        starts.sort_unstable();
        assert_eq!(starts, [(1, 0), (2, 50), (3, 150), (4, 0), (5, 50)], "{policy}");
    }
}

/// While job 1 runs, a per-user limit blocks job 2, so job 3 may use what would be reserved for job 2.
#[test]
fn a_job_held_by_a_limit_blocks_no_other() {
    let limits = Limits { jobs_per_user: Some(1), ..Limits::default() };
    let site = Site { qos: vec![Qos { name: "one".into(), limits, ..Qos::default() }], ..Site::default() };
    let one = || JobConstraints { qos: Some("one".into()), ..JobConstraints::default() };
    let jobs = [
        with(one(), job(1, 0, 100, 100, gpu_nodes(1, 8))),
        with(one(), job(2, 0, 100, 100, gpu_nodes(2, 8))),
        job(3, 1, 500, 500, gpu_nodes(1, 8)),
    ];
    for policy in ["easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"] {
        let run = run(policy, 2, site.clone(), &jobs);
        assert_eq!(spans(&run), [(1, 0, 0), (3, 1, 1), (2, 501, 0)], "{policy}");
    }
}

/// Jobs in three partitions share three licenses. All three licenses are reserved for job 2 at 11 s, and then for job 3. Job 5
/// needs two licenses, so it is planned for the end of job 3.
#[test]
fn blocked_jobs_do_not_reserve_the_same_licenses() {
    let left = |name, nodes: &[u32]| Partition::new(name, Some(nodes.iter().copied().map(NodeId).collect()));
    let site = Site {
        partitions: vec![left("a", &[0]), left("b", &[1]), left("c", &[2])],
        licences: [("matlab".into(), 3)].into(),
        ..Site::default()
    };
    let needs = |partition: &str, count| JobConstraints {
        partition: Some(partition.into()),
        licences: vec![LicenceAsk { name: "matlab".into(), count }],
        ..JobConstraints::default()
    };
    for policy in ["easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"] {
        let mut cluster = site_cluster(3, site.clone());
        for (id, partition, count, limit) in
            [(1, "a", 1, 11), (2, "a", 3, 21), (3, "b", 3, 1), (4, "c", 1, 9)]
        {
            cluster.submit(on(needs(partition, count), spec(id, 0, limit, gpu_nodes(1, 1))), at(0)).unwrap();
        }
        let plan = plan(policy, &cluster, 0);
        // Job 4 ends before job 2 begins.
        assert_eq!(started(&plan), [1, 4], "{policy}");
        cluster.submit(on(needs("c", 2), spec(5, 0, 12, gpu_nodes(1, 1))), at(0)).unwrap();
        let plan = self::plan(policy, &cluster, 0);
        let promised: Vec<_> = plan.reservations.iter().map(|promise| (promise.job.0, promise.at)).collect();
        assert_eq!(promised, [(2, at(11)), (3, at(32)), (5, at(33))], "{policy}");
    }
}

/// Job 1 would get two whole nodes, which turn out to exceed its QOS limit. Job 2 is planned beside it on a
/// node that is too large for the same limit. Once job 1 is refused, job 2 gets a smaller node.
#[test]
fn a_job_refused_by_a_limit_frees_smaller_nodes_for_another() {
    let node = |cpus| Resources { cpus, gpus: 1, memory_mib: 0 };
    let classes = vec![NodeClass::new("small", 2, node(4)), NodeClass::new("large", 2, node(5))];
    let fleet = Arc::new(FleetSpec::of("two sizes", classes).build().unwrap());
    let limits = Limits {
        running: Some(ResourceCap { cpus: Some(4), ..ResourceCap::default() }),
        ..Limits::default()
    };
    let site = Site { qos: vec![Qos { name: "few".into(), limits, ..Qos::default() }], ..Site::default() };
    let terms = || JobConstraints { qos: Some("few".into()), exclusive: true, ..JobConstraints::default() };
    let two = Shape::Tasks { tasks: 2, per_task: Resources { cpus: 1, gpus: 1, memory_mib: 0 } };
    let jobs = [with(terms(), job(1, 0, 10, 10, two)), with(terms(), job(2, 0, 10, 10, tasks(1)))];
    for policy in ["fcfs", "easy", "conservative", "conservative-replan", "conservative-machine"] {
        let options = ReplayOptions { site: Arc::new(site.clone()), ..ReplayOptions::default() };
        let run = replay(Arc::clone(&fleet), &jobs, &Policy::named(policy).unwrap(), options).unwrap();
        assert_eq!(spans(&run), [(2, 0, 0)], "{policy}");
        assert_eq!(run.never_started[0].1.slurm_code(), "QOSGrpCpuLimit", "{policy}");
    }
}

/// Job 1 has one of two nodes until 100, and array task 2 needs both. Task 4 is backfilled and fills the
/// array's throttle, so task 2 loses its reservation and job 3 starts too.
#[test]
fn a_first_job_throttled_by_a_backfilled_task_blocks_no_other_job() {
    let task = |index| {
        let array = Some(ArrayTask { array: JobId(2), index, throttle: 1 });
        JobConstraints { array, ..JobConstraints::default() }
    };
    let jobs = [
        job(1, 0, 100, 100, gpu_nodes(1, 8)),
        with(task(0), job(2, 1, 50, 50, gpu_nodes(2, 8))),
        job(3, 1, 200, 200, gpu_nodes(1, 4)),
        with(task(1), job(4, 1, 60, 60, gpu_nodes(1, 4))),
    ];
    for policy in ["easy", "easy-machine"] {
        let run = run(policy, 2, Site::default(), &jobs);
        let mut starts: Vec<_> = spans(&run).into_iter().map(|(job, start, _)| (job, start)).collect();
        starts.sort_unstable();
        assert_eq!(starts, [(1, 0), (2, 201), (3, 1), (4, 1)], "{policy}");
    }
}

/// The array may run one task at a time, and task 2 is planned for 100 s, when job 1 frees the node. Task 3 ends by then, so
/// it is backfilled. Task 4 would overlap task 2, so it waits until task 2 ends.
#[test]
fn a_throttled_task_backfills_if_it_ends_before_the_reserved_task_starts() {
    let task = |index| {
        let array = Some(ArrayTask { array: JobId(2), index, throttle: 1 });
        JobConstraints { array, ..JobConstraints::default() }
    };
    let jobs = [
        job(1, 0, 100, 100, gpu_nodes(1, 4)),
        with(task(0), job(2, 0, 50, 50, gpu_nodes(1, 8))),
        with(task(1), job(3, 1, 99, 30, gpu_nodes(1, 2))),
        with(task(2), job(4, 1, 120, 120, gpu_nodes(1, 2))),
    ];
    for policy in ["conservative", "conservative-replan", "conservative-machine"] {
        let run = run(policy, 1, Site::default(), &jobs);
        let mut starts: Vec<_> = spans(&run).into_iter().map(|(job, start, _)| (job, start)).collect();
        starts.sort_unstable();
        assert_eq!(starts, [(1, 0), (2, 100), (3, 1), (4, 150)], "{policy}");
    }
}

/// The QOS allows one running job, so job 2 can't start beside job 1 and gets no reservation. Job 3 starts,
/// and job 4, which would delay it, doesn't.
#[test]
fn no_job_is_planned_around_one_that_a_limit_refuses() {
    let limits = Limits { jobs: Some(1), ..Limits::default() };
    let site = Site { qos: vec![Qos { name: "one".into(), limits, ..Qos::default() }], ..Site::default() };
    let one = || JobConstraints { qos: Some("one".into()), ..JobConstraints::default() };
    let jobs = [
        with(one(), job(1, 0, 50, 50, gpu_nodes(1, 2))),
        with(one(), job(2, 0, 90, 90, gpu_nodes(3, 3))),
        job(3, 0, 110, 110, gpu_nodes(3, 8)),
        job(4, 0, 70, 70, gpu_nodes(4, 3)),
    ];
    for policy in ["fcfs", "easy", "easy-machine", "conservative-replan"] {
        let run = run(policy, 4, site.clone(), &jobs);
        let mut starts: Vec<_> = spans(&run).into_iter().map(|(job, start, _)| (job, start)).collect();
        starts.sort_unstable();
        assert_eq!(starts, [(1, 0), (2, 110), (3, 0), (4, 110)], "{policy}");
    }
}
