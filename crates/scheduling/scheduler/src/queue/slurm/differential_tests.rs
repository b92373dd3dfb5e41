//! Tests that the optimized planner and the reference planner give the same schedule on any workload.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use proptest::prelude::*;
use switchyard_model::{
    AdvanceReservation, ArrayTask, Dependency, DependencyKind, Fleet, FleetSpec, Job, JobConstraints, JobId,
    JobSpec, NodeClass, NodeId, Partition, PerMille, PreemptMode, Qos, ResourceCap, Resources, Shape,
    SimDuration, SimTime, Site, Truth,
};

use super::{PlanOn, SlurmParams};
use crate::{
    Discipline, Multifactor, Order, Policy, Preempt, ReplayOptions, StepwiseReplay, replay, shortcuts,
};

const QOS: [&str; 3] = ["low", "middle", "high"];

fn fleets() -> impl Strategy<Value = Arc<Fleet>> {
    let node = (1u32..=4, 0u32..=2, prop::sample::select(vec![0u64, 64]));
    let node = node.prop_map(|(cpus, gpus, memory_mib)| Resources { cpus, gpus, memory_mib });
    prop::collection::vec((1u32..=5, node), 1..=2).prop_map(|classes| {
        let class = |(i, (count, node))| NodeClass::new(&format!("c{i}-"), count, node);
        let classes = classes.into_iter().enumerate().map(class).collect();
        Arc::new(FleetSpec::of("small", classes).build().unwrap())
    })
}

/// Mostly node requests of a few kinds, so that jobs compete with each other.
fn shapes() -> impl Strategy<Value = Shape> {
    let piece = (0u32..=3, 0u32..=1, prop::sample::select(vec![0u64, 0, 16]));
    let piece = piece.prop_map(|(cpus, gpus, memory_mib)| Resources { cpus, gpus, memory_mib });
    (1u32..=5, piece, 0u8..4).prop_map(|(parts, each, kind)| match kind {
        0 => Shape::Tasks { tasks: parts, per_task: each },
        _ => Shape::Nodes { nodes: parts, per_node: each },
    })
}

fn jobs() -> impl Strategy<Value = Vec<Job>> {
    let job = (0u64..400, 1u64..200, 0u32..=100, shapes(), 0usize..3, 0u16..=1000);
    prop::collection::vec(job, 1..60).prop_map(|rows| {
        let job = |(id, (submit, limit, used, shape, level, qos)): (usize, (_, u64, _, _, usize, _))| {
            let limit = SimDuration::from_secs(limit);
            let runtime = SimDuration::from_micros(limit.as_micros() * u64::from(used) / 100);
            let spec = JobSpec {
                user: QOS[(id + level) % 3].into(),
                account: QOS[level].into(),
                qos: PerMille(qos),
                terms: JobConstraints {
                    qos: Some(QOS[level].into()),
                    partition: (qos % 4 == 0).then(|| "few".into()),
                    array: (qos % 7 == 0).then_some(ArrayTask {
                        array: JobId(0),
                        index: id as u32,
                        throttle: 2,
                    }),
                    begin: SimTime::from_secs(if id % 13 == 5 { 2 * submit } else { 0 }),
                    exclusive: id % 5 == 4,
                    reservation: (id % 11 == 7).then(|| "window".into()),
                    ..JobConstraints::default()
                },
                ..JobSpec::new(JobId(id as u64), SimTime::from_secs(submit), limit, shape)
            };
            Job { spec: Arc::new(spec), truth: Truth::new(runtime) }
        };
        rows.into_iter().enumerate().map(job).collect()
    })
}

/// A few jobs, of which every other one is an array of identical tasks. Some arrays span several blocks of the sorted queue.
fn arrays() -> impl Strategy<Value = Vec<Job>> {
    let sizes = prop::collection::vec((prop::sample::select(vec![3u32, 40, 150]), 0u32..4), 6);
    (jobs(), sizes).prop_map(|(jobs, sizes)| {
        let mut all = Vec::new();
        for (job, (tasks, throttle)) in jobs.into_iter().zip(sizes) {
            let is_array = job.spec.id.0 % 2 == 0;
            for index in 0..if is_array { tasks } else { 1 } {
                let mut spec = JobSpec { id: JobId(all.len() as u64), ..JobSpec::clone(&job.spec) };
                spec.terms.array = is_array.then_some(ArrayTask { array: job.spec.id, index, throttle });
                all.push(Job { spec: Arc::new(spec), ..job.clone() });
            }
        }
        all
    })
}

/// Up to 300 jobs, which span several blocks of the sorted queue. Many depend on an earlier or a later job.
fn chains() -> impl Strategy<Value = Vec<Job>> {
    let kinds = [
        DependencyKind::After,
        DependencyKind::AfterAny,
        DependencyKind::AfterOk,
        DependencyKind::AfterNotOk,
    ];
    let links = prop::collection::vec((-20i64..3, prop::sample::select(kinds.to_vec())), 0..3);
    (jobs(), prop::collection::vec(prop_oneof![Just(vec![]), links], 1..300)).prop_map(|(jobs, links)| {
        let mut all = Vec::new();
        for ((id, job), links) in (0u64..).zip(jobs.iter().cycle()).zip(links) {
            let mut spec = JobSpec { id: JobId(id), ..JobSpec::clone(&job.spec) };
            let dependency =
                |(offset, kind)| Dependency { job: JobId(id.saturating_add_signed(offset)), kind };
            spec.terms.after = links.into_iter().map(dependency).collect();
            all.push(Job { spec: Arc::new(spec), ..job.clone() });
        }
        all
    })
}

/// A site that limits each user's jobs in the lowest QOS, and the CPUs of all jobs in the middle one.
fn limited_site(jobs: u32, cpus: u32) -> Arc<Site> {
    let mut site = Site::clone(&site(&[]));
    site.qos[0].limits.jobs_per_user = Some(jobs);
    site.qos[1].limits.running = Some(ResourceCap { cpus: Some(cpus), ..ResourceCap::default() });
    Arc::new(site)
}

#[test]
fn ten_times_the_blocked_jobs_take_at_most_twelve_times_the_work() {
    let work = |count: u64, is_chain: bool| {
        let job = |id: u64| {
            let shape = Shape::Nodes { nodes: 1, per_node: Resources::cpus(1) };
            let mut spec = JobSpec::new(JobId(id), SimTime::ZERO, SimDuration::from_secs(600), shape);
            if !is_chain {
                spec.terms.qos = Some(QOS[0].into());
            } else if id > 0 {
                spec.terms.after = vec![Dependency { job: JobId(id - 1), kind: DependencyKind::AfterAny }];
            }
            Job { truth: Truth::new(spec.limit), spec: Arc::new(spec) }
        };
        let jobs: Vec<Job> = (0..count).map(job).collect();
        let fleet = Arc::new(FleetSpec::uniform("case", 4, Resources::cpus(1)).build().unwrap());
        let options = ReplayOptions { site: limited_site(1, 1), ..ReplayOptions::default() };
        let mut replay =
            StepwiseReplay::new(fleet, &jobs, &Policy::named("slurm").unwrap(), options).unwrap();
        while replay.advance(SimTime::MAX).unwrap() {}
        assert_eq!(replay.spans().last().unwrap().end, SimTime::from_secs(600 * count));
        replay.work().passes + replay.work().timers
    };
    for is_chain in [false, true] {
        assert!(work(3_000, is_chain) <= 12 * work(300, is_chain));
    }
}

fn params() -> impl Strategy<Value = SlurmParams> {
    let caps = prop::sample::select(vec![0u32, 0, 0, 2]);
    let timers =
        (prop::sample::select(vec![-1i32, 2, 2, 7, 7, 30]), prop::sample::select(vec![-1i32, 0, 2, 60, 60]));
    let counts = (1u32..30, prop::sample::select(vec![0u32, 0, 1]), 0u32..20);
    (timers, 1u32..4, prop::sample::select(vec![1u32, 10, 60]), counts, caps).prop_map(
        |((bf_interval, sched_interval), bf_window, bf_resolution, counts, bf_max_job_user)| SlurmParams {
            bf_interval,
            sched_interval,
            bf_window,
            bf_resolution,
            bf_max_job_test: counts.0,
            bf_max_job_start: counts.1,
            default_queue_depth: counts.2,
            bf_max_job_user,
            plan_on: PlanOn::ALL[counts.0 as usize % 3].1,
            ..SlurmParams::default()
        },
    )
}

fn orders() -> impl Strategy<Value = Order> {
    let lab = Multifactor { calc_period: SimDuration::from_secs(20), ..Multifactor::seed_lab() };
    prop::sample::select(vec![
        Order::Fifo,
        Order::Largest,
        Order::Shortest,
        Order::Wfp3,
        Order::Multifactor(lab),
    ])
}

/// A site where a higher QOS may preempt a lower one, with these advance reservations.
fn site(reservations: &[(u64, u64, u32)]) -> Arc<Site> {
    let qos = |(level, name): (usize, &str)| Qos {
        name: name.into(),
        priority: level as u32,
        preempt: QOS.iter().take(level).map(|&name| name.into()).collect(),
        ..Qos::default()
    };
    let kept = |(name, &(start, length, nodes)): (&str, &(u64, u64, u32))| AdvanceReservation {
        name: name.into(),
        start: SimTime::from_secs(start),
        end: SimTime::from_secs(start + length),
        nodes: (0..4).filter(|node| nodes >> node & 1 == 1).map(NodeId).collect(),
        users: vec![],
        accounts: vec![],
    };
    let few = Partition { max_nodes: Some(2), ..Partition::new("few", Some((0..3).map(NodeId).collect())) };
    Arc::new(Site {
        partitions: vec![Partition { default: true, ..Partition::new("all", None) }, few],
        qos: QOS.into_iter().enumerate().map(qos).collect(),
        reservations: ["window", "other"].into_iter().zip(reservations).map(kept).collect(),
        ..Site::default()
    })
}

/// Generates advance reservations as (start in seconds, duration in seconds, node bit mask).
fn reservations() -> impl Strategy<Value = Vec<(u64, u64, u32)>> {
    prop_oneof![2 => Just(vec![]), 1 => prop::collection::vec((0u64..600, 1u64..300, 1u32..16), 1..=2)]
}

fn preempt() -> impl Strategy<Value = Option<Preempt>> {
    let mode = prop::sample::select(vec![PreemptMode::Requeue, PreemptMode::Cancel]);
    let times = (0u64..50, 0u64..20, 0u64..30);
    prop::option::of((mode, any::<bool>(), any::<bool>(), times).prop_map(
        |(mode, within, strict_order, (grace, exempt, requeue_delay))| Preempt {
            mode,
            within,
            strict_order,
            grace: SimDuration::from_secs(grace),
            exempt: SimDuration::from_secs(exempt),
            requeue_delay: SimDuration::from_secs(requeue_delay),
            ..Preempt::default()
        },
    ))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]
    #[test]
    fn skipping_blocked_jobs_changes_no_start(
        fleet in fleets(), jobs in chains(), params in params(), order in orders(), preempt in preempt(),
        most_jobs in 1u32..4, most_cpus in 2u32..9,
    ) {
        let policy = Policy { order, discipline: Discipline::Slurm(params), preempt, ..Policy::named("slurm").unwrap() };
        let options = || ReplayOptions { site: limited_site(most_jobs, most_cpus), ..ReplayOptions::default() };
        let fast = replay(Arc::clone(&fleet), &jobs, &policy, options()).unwrap();
        prop_assert_eq!(fast, shortcuts::without(|| replay(fleet, &jobs, &policy, options())).unwrap());
    }

    #[test]
    fn skipping_identical_tasks_changes_no_start(
        fleet in fleets(), jobs in arrays(), params in params(), order in orders(), preempt in preempt(),
    ) {
        let policy = Policy { order, discipline: Discipline::Slurm(params), preempt, ..Policy::named("slurm").unwrap() };
        let options = || ReplayOptions { site: site(&[]), ..ReplayOptions::default() };
        let fast = replay(Arc::clone(&fleet), &jobs, &policy, options()).unwrap();
        prop_assert_eq!(fast, shortcuts::without(|| replay(fleet, &jobs, &policy, options())).unwrap());
    }
}

proptest! {
    #[test]
    fn both_plans_give_the_same_schedule(
        fleet in fleets(), jobs in jobs(), params in params(), order in orders(), preempt in preempt(),
        kept in reservations(),
    ) {
        let discipline = Discipline::Slurm(params);
        let policy = Policy { order, discipline, preempt, ..Policy::named("slurm").unwrap() };
        let options = || ReplayOptions { site: site(&kept), ..ReplayOptions::default() };
        let fast = replay(Arc::clone(&fleet), &jobs, &policy, options()).unwrap();
        let plain = shortcuts::without(|| replay(fleet, &jobs, &policy, options())).unwrap();
        prop_assert_eq!(fast, plain);
    }
}
