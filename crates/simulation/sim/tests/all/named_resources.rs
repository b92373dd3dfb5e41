//! Random jobs with named resources, in replay and in the world: no node is ever over-allocated, and every job that fits runs.

use std::collections::BTreeMap;
use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{
    AdvanceReservation, Fleet, FleetSpec, GpuFault, GpuSet, Job, JobId, JobSpec, LicenceAsk, NodeId, Outcome,
    Partition, Qos, ReplicaId, Resources, Shape, SimDuration, SimTime, Site, Truth, stream,
};
use switchyard_scheduler::{Cluster, PlacementRule, Policy, Preempt, ReplayOptions, Run, Scheduler, replay};
use switchyard_sim::{Command, World};

/// Nodes 0 and 1 are mixed: GPUs 0 and 1 are MIG instances, and 2 and 3 are A100s. Nodes 2 and 3 have 4 shards on each of 2 A100s.
const FLEET: &str = r#"{"name": "mixed", "classes": [
    {"name": "m", "count": 2, "nodes_per_rack": 2, "node": {"cpus": 6, "gpus": 4, "memory_mib": 64},
     "gpu_model": "a100", "resources": {"gpu:1g.10gb": 2, "rdma/ib": 3}},
    {"name": "s", "count": 2, "nodes_per_rack": 2, "node": {"cpus": 6, "gpus": 2, "memory_mib": 64},
     "gpu_model": "a100", "resources": {"shard": 8, "rdma/ib": 2}}]}"#;

fn fleet() -> Fleet {
    serde_json::from_str::<FleetSpec>(FLEET).unwrap().build().unwrap()
}

fn site() -> Site {
    let few = Partition { max_nodes: Some(2), ..Partition::new("few", None) };
    let high = Qos { name: "high".into(), priority: 1, preempt: vec!["low".into()], ..Qos::default() };
    let (start, end) = (SimTime::from_secs(2_000), SimTime::from_secs(2_500));
    let maintenance = AdvanceReservation {
        name: "fix".into(),
        start,
        end,
        nodes: vec![NodeId(1)],
        users: vec![],
        accounts: vec![],
    };
    Site {
        partitions: vec![Partition::new("all", None), few],
        qos: vec![Qos { name: "low".into(), ..Qos::default() }, high],
        licences: [("solver".into(), 2)].into(),
        reservations: vec![maintenance],
        ..Site::default()
    }
}

/// Random jobs, each of which fits on the idle cluster. With `on_site`, they also use what [`site`] has.
fn jobs(seed: u64, on_site: bool) -> Vec<Job> {
    let mut chance = stream(seed, "named resources");
    let job = |id| {
        let (parts, mut each) = (chance.random_range(1..=2), Resources::cpus(chance.random_range(1..=2)));
        let (mut named, mut models) = (Vec::new(), Vec::new());
        match chance.random_range(0..7) {
            0 => each.gpus = chance.random_range(1..=2),
            1 => (each.gpus, models) = (chance.random_range(1..=2), vec!["a100".into()]),
            2 => (each.gpus, models) = (1, vec!["1g.10gb".into()]),
            3 => named.push(("shard", chance.random_range(1..=4))),
            4 => {
                each.cpus -= 1;
                named.push(("millicpu", chance.random_range(1..=1500)));
            }
            _ => each.cpus *= 2,
        }
        if chance.random_ratio(1, 3) {
            named.push(("rdma/ib", chance.random_range(1..=2)));
        }
        let shape = match chance.random() {
            true => Shape::Nodes { nodes: parts, per_node: each },
            false => Shape::Tasks { tasks: parts, per_task: each },
        };
        let runtime = SimDuration::from_secs(chance.random_range(1..=900));
        let limit = runtime.saturating_mul(chance.random_range(1..=2));
        let mut spec = JobSpec::new(JobId(id), SimTime::from_secs(60 + id / 2 * 60), limit, shape);
        spec.terms.gpu_models = models;
        spec.add_resources(&named.into_iter().collect()).unwrap();
        spec.terms.exclusive = chance.random_ratio(1, 12);
        if on_site {
            spec.terms.qos = Some(if chance.random_ratio(1, 4) { "high" } else { "low" }.into());
            spec.terms.partition = chance.random_ratio(1, 4).then(|| "few".into());
            spec.terms.one_domain = parts == 1 && chance.random();
            spec.terms
                .licences
                .extend(chance.random_ratio(1, 5).then(|| LicenceAsk { name: "solver".into(), count: 1 }));
        }
        Job { spec: Arc::new(spec), truth: Truth::new(runtime) }
    };
    (1..=30).map(job).collect()
}

/// Recounts every node at every start, without the model's arithmetic.
fn assert_never_over_allocated(run: &Run, jobs: &[Job], case: &str) {
    for moment in run.spans.iter().map(|span| span.start) {
        for node in (0..4).map(NodeId) {
            let running = run.spans.iter().filter(|span| span.start <= moment && moment < span.end);
            let holders: Vec<_> = running
                .filter_map(|span| {
                    Some((
                        &jobs[span.job.0 as usize - 1].spec,
                        span.placement.share_of(node)?,
                        span.placement.nodes().count(),
                    ))
                })
                .collect();
            let (mut millicores, mut shards, mut rdma, mut gpus) = (0, 0, 0, GpuSet(0));
            let (most_gpus, most_rdma, mig) =
                if node.0 < 2 { (4, 3, GpuSet(0b11)) } else { (2, 2, GpuSet(0)) };
            for (spec, share, nodes) in &holders {
                let named = spec.terms.resources.clone();
                // No job has more than two pods.
                let pods =
                    if matches!(spec.shape, Shape::Nodes { nodes: 2, .. }) && *nodes == 1 { 2 } else { 1 };
                rdma += pods * named.get("rdma/ib");
                assert!(node.0 >= 2 || named.get("shard") == 0, "{case}: job {} has no shards", spec.id);
                if spec.terms.exclusive && holders.len() == 1 {
                    continue;
                }
                millicores += u64::from(share.cpus) * 1000 + pods * named.get("millicpu");
                shards += u64::from(share.gpus.len()) * 4 + pods * named.get("shard");
                assert!(!gpus.overlaps(share.gpus), "{case}: job {} shares a GPU", spec.id);
                gpus = gpus.union(share.gpus);
                let wrong = match spec.terms.gpu_models.first().map(|model| &**model) {
                    Some("a100") => share.gpus.intersection(mig),
                    Some(_) => share.gpus.minus(mig),
                    None => GpuSet(0),
                };
                assert!(wrong.is_empty(), "{case}: job {} has the wrong model", spec.id);
            }
            assert!(
                millicores <= 6000 && shards <= most_gpus * 4 && rdma <= most_rdma,
                "{case}: {node:?} at {moment}"
            );
        }
    }
}

#[test]
fn no_policy_or_placement_rule_over_allocates_in_a_replay() {
    for (index, name) in Policy::all_names().enumerate() {
        for seed in 0..14 {
            let mut policy = Policy::named(name).unwrap();
            let on_site = seed >= 7;
            policy.placement = PlacementRule::ALL[seed % 7];
            if on_site && policy.discipline.slurm_params().is_some() {
                policy.preempt = Some(Preempt::default());
            }
            let (case, jobs) = (format!("{name}, seed {seed}"), jobs((index * 100 + seed) as u64, on_site));
            let site = Arc::new(if on_site { site() } else { Site::default() });
            let run =
                replay(Arc::new(fleet()), &jobs, &policy, ReplayOptions { site, ..ReplayOptions::default() });
            let run = run.unwrap();
            assert_eq!(run.never_started, [], "{case}");
            assert_never_over_allocated(&run, &jobs, &case);
        }
    }
}

#[test]
fn no_job_starts_later_than_its_reservation() {
    for (name, seed) in
        ["easy", "conservative"].into_iter().flat_map(|name| (0..20).map(move |seed| (name, seed)))
    {
        let mut cluster = Cluster::new(Arc::new(fleet()));
        let mut scheduler = Scheduler::without_forecasts(Policy::named(name).unwrap());
        for job in jobs(seed, false) {
            cluster.submit(job.spec, SimTime::ZERO).unwrap();
        }
        let (mut now, mut promised, mut ends) = (SimTime::ZERO, BTreeMap::new(), BTreeMap::new());
        while cluster.waiting() > 0 {
            let plan = scheduler.plan(&cluster, now);
            for start in plan.starts {
                assert!(
                    promised.get(&start.job).is_none_or(|at| now <= *at),
                    "{name}, seed {seed}: job {}",
                    start.job
                );
                cluster.start(start.job, start.placement, now).unwrap();
                // Every other job ends a minute after it starts, if that is early.
                let limit = cluster.running_job(start.job).unwrap().expected_end;
                let early = limit.min(now + SimDuration::from_secs(60));
                ends.insert(start.job, if start.job.0 % 2 == 0 { early } else { limit });
            }
            // Under EASY, a job that was ahead in the queue may take the place of a later one's reservation.
            for reservation in plan.reservations.iter().take(if name == "easy" { 1 } else { usize::MAX }) {
                promised.entry(reservation.job).or_insert(reservation.at);
            }
            now = ends.values().copied().chain(scheduler.wake_at(&cluster, now)).min().unwrap();
            ends.retain(|job, end| *end > now || cluster.finish(*job, Outcome::Completed).is_err());
        }
        assert!(promised.len() > 1, "{name}, seed {seed}");
    }
}

#[test]
fn the_world_runs_them_all_through_faults() {
    for (seed, name) in
        (0..).zip(["fcfs", "easy", "conservative", "slurm", "kubernetes", "kueue", "volcano", "kai"])
    {
        let mut scenario = crate::harness::scenario(seed, 3, 4);
        scenario.policy = name.into();
        let mut world = World::new(&scenario, fleet(), jobs(seed, false)).unwrap();
        for replica in (0..3).map(ReplicaId) {
            let node = NodeId(replica.0 + 1);
            let gpu = Command::BreakGpu { node: NodeId(2), gpu: 1, fault: GpuFault::OffBus };
            let faults =
                [Command::CrashReplica(replica), if node.0 == 1 { gpu } else { Command::CrashNode(node) }];
            crate::harness::pass(&mut world, 200);
            faults.into_iter().for_each(|command| world.apply(command).unwrap());
            crate::harness::pass(&mut world, 100);
            world.apply(Command::RestartReplica(replica)).unwrap();
            if node.0 > 1 {
                world.apply(Command::RestartNode(node)).unwrap();
            }
        }
        while !world.is_done() {
            assert!(world.now() < SimTime::from_secs(86_400), "{name} never ends");
            crate::harness::pass(&mut world, 600);
        }
        crate::harness::assert_sound(&world);
        let started = |id| world.cluster_state().job(JobId(id)).is_some_and(|job| job.attempt > 0);
        assert!((1..=30).all(started), "{name}");
    }
}

#[test]
fn pods_on_one_node_keep_their_devices_under_the_next_policy() {
    let job = |id, submit, nodes, devices| {
        let (hour, shape) =
            (SimDuration::from_secs(3_600), Shape::Nodes { nodes, per_node: Resources::cpus(1) });
        let mut spec = JobSpec::new(JobId(id), SimTime::from_secs(submit), hour, shape);
        spec.add_resources(&[("rdma/ib", devices)].into_iter().collect()).unwrap();
        Job { spec: Arc::new(spec), truth: Truth::new(hour) }
    };
    for next in ["easy", "conservative", "slurm", "kubernetes", "kueue", "volcano"] {
        let mut scenario = crate::harness::scenario(0, 3, 4);
        scenario.policy = "kai".into();
        // Both pods of job 2 have to share a node, so job 3 finds its devices only on the two nodes that return later.
        let jobs = vec![job(1, 30, 1, 3), job(2, 30, 2, 1), job(3, 200, 3, 2)];
        let mut world = World::new(&scenario, fleet(), jobs).unwrap();
        for node in [2, 3] {
            world.apply(Command::CrashNode(NodeId(node))).unwrap();
        }
        crate::harness::pass(&mut world, 100);
        for node in [2, 3] {
            world.apply(Command::RestartNode(NodeId(node))).unwrap();
        }
        world.apply(Command::SetPolicy(next.into())).unwrap();
        crate::harness::pass(&mut world, 600);
        crate::harness::assert_sound(&world);
        let attempts = [1, 2, 3].map(|id| world.cluster_state().job(JobId(id)).unwrap().attempt);
        assert_eq!(attempts, [1, 1, 0], "{next}");
    }
}
