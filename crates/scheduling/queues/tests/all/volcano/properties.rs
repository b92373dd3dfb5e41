//! Seeded random clusters, configurations and jobs.

use std::assert_matches;
use std::sync::Arc;

use rand::RngExt as _;
use rand::seq::{IndexedRandom as _, SliceRandom as _};
use serde_json::{Value, json};
use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{JobId, SimDuration, SimTime, Stream, stream};
use switchyard_queues::volcano::NetworkTopology;
use switchyard_queues::{Action, Job, Pod, PodKey, QueueScheduler, StepKind};

use crate::volcano::{NOW, config, job, nodes, queue, settle, with_objects};

const NODES: u32 = 4;
const QUEUES: [&str; 3] = ["a", "b", "c"];

/// Queues and HyperNodes, and a configuration with any plugins in any tiers.
fn objects(random: &mut Stream) -> Vec<Value> {
    let mut actions = vec!["enqueue", "allocate", "preempt", "reclaim", "backfill"];
    if random.random_bool(0.3) {
        actions.shuffle(random);
        actions.pop();
    }
    let shares =
        [json!("proportion"), json!({ "name": "capacity", "enableHierarchy": random.random_bool(0.5) })];
    let others = [
        "priority",
        "gang",
        "conformance",
        "overcommit",
        "drf",
        "nodeorder",
        "binpack",
        "sla",
        "network-topology-aware",
    ];
    let mut plugins: Vec<Value> =
        others.into_iter().map(Value::from).chain(shares.choose(random).cloned()).collect();
    plugins.retain(|_| random.random_bool(0.9));
    plugins.shuffle(random);
    let tiers = plugins.split_at(random.random_range(0..=plugins.len() as u32) as usize);
    let mut objects = vec![config(&actions.join(","), &json!(tiers)), queue("parent", json!({}))];
    for name in QUEUES {
        let mut gpus = |from: u32| json!({ "nvidia.com/gpu": random.random_range(from..from + 12) });
        let (deserved, capability) = (gpus(0), gpus(12));
        let parent = ["root", "parent"].choose(random);
        let weight = random.random_range(1..4);
        objects.push(queue(
            name,
            json!({ "weight": weight, "deserved": deserved, "capability": capability, "parent": parent }),
        ));
    }
    for (name, members) in [("left", ["n0", "n1"]), ("right", ["n2", "n3"])] {
        let members =
            members.map(|name| json!({ "type": "Node", "selector": { "exactMatch": { "name": name } } }));
        let spec = json!({ "tier": 1, "members": members });
        objects.push(json!({ "apiVersion": "topology.volcano.sh/v1", "kind": "HyperNode", "metadata": { "name": name }, "spec": spec }));
    }
    objects
}

fn random_job(id: u64, now: SimTime, random: &mut Stream) -> Job {
    let sizes = [0, 1, 1, 2, 4, 8, 9];
    let mut gpus = vec![*sizes.choose(random).unwrap(); random.random_range(0..5_u32) as usize];
    if random.random_bool(0.2) {
        gpus.push(*sizes.choose(random).unwrap());
    }
    let mut job = job(id, QUEUES.choose(random).unwrap(), &gpus);
    (job.created, job.priority) = (now, *[i32::MIN, 0, 0, 100, i32::MAX].choose(random).unwrap());
    if random.random_bool(0.3) {
        job.min_pods = random.random_range(0..5);
    }
    if let Some(pod) = job.pods.first_mut().filter(|_| random.random_bool(0.1)) {
        let amount = *[0, 0, u64::from(u32::MAX)].choose(random).unwrap();
        pod.spec = Arc::new(PodSpec::new(Amounts { gpus: amount, cpu_milli: amount, memory_bytes: amount }));
    }
    job.volcano.awaits_pods = random.random_bool(0.3);
    job.volcano.sla_waiting_time = random.random_bool(0.3).then_some(SimDuration::from_secs(5));
    job.volcano.network_topology = [NetworkTopology::Soft, NetworkTopology::Hard(1)]
        .get(random.random_range(0..8_u32) as usize)
        .copied();
    job
}

/// Submits and ends jobs, and checks the result of every step. Returns the number of starts and evictions.
fn exercise(scheduler: &mut QueueScheduler, random: &mut Stream) -> (usize, usize) {
    let (mut starts, mut evictions) = (0, 0);
    for step in 1..30 {
        let now = SimTime::from_secs(step);
        let job = random_job(step, now, random);
        if scheduler.has_queue(&job.queue) {
            scheduler.add_job(job, now).unwrap();
        }
        let pod = PodKey { job: JobId(random.random_range(1..=step)), index: 0 };
        match random.random_range(0..8) {
            0..3 => scheduler.remove_job(pod.job, now),
            3 => scheduler.terminate_pod(pod, now),
            4 => scheduler.end_pod(pod, now),
            5 => {
                let mut node = nodes(1).remove(0);
                node.unschedulable = random.random_bool(0.5);
                scheduler.set_node(0, node, now);
            }
            _ => {}
        }

        crate::shortcuts::check_next_cycle(scheduler, now);
        let mut explaining = scheduler.clone();
        explaining.set_explains(true);
        let (decisions, explained) = (settle(scheduler, now), settle(&mut explaining, now));
        assert!(decisions.iter().map(|one| &one.action).eq(explained.iter().map(|one| &one.action)));
        assert!(explained.iter().all(|decision| !decision.steps.is_empty()));
        check_nodes(scheduler);
        check_pending_jobs(scheduler, now);
        for decision in decisions {
            match decision.action {
                Action::Bind(_) => starts += 1,
                Action::Evict(pods, _) => {
                    evictions += 1;
                    let gone = pods.into_iter().filter(|_| random.random_bool(0.7));
                    gone.for_each(|pod| scheduler.replace_pod(pod, now));
                }
                _ => {}
            }
        }
    }
    (starts, evictions)
}

fn check_nodes(scheduler: &QueueScheduler) {
    let mut used = [Amounts::default(); NODES as usize];
    for pod in scheduler.jobs().flat_map(|job| &job.pods) {
        if let Some(binding) = &pod.bound {
            used[binding.node as usize] = used[binding.node as usize].plus(pod.spec.requests);
        }
    }
    assert!((0..).zip(used).all(|(index, used)| scheduler.node(index).unwrap().allocatable.covers(&used)));
    let running = scheduler.jobs().flat_map(|job| &job.pods).filter(|pod| pod.is_running());
    let status = scheduler.status();
    let counted: f64 = status.iter().filter(|queue| queue.parent.is_none()).map(|queue| queue.used).sum();
    assert_eq!(counted as u64, running.map(|pod| pod.spec.requests.gpus).sum::<u64>());
}

fn check_pending_jobs(scheduler: &QueueScheduler, now: SimTime) {
    let steps = scheduler.explain_pending(now, &mut stream(0, "explain"));
    let last_steps = scheduler.last_steps(now, &mut stream(0, "explain"));
    assert!(steps.values().filter_map(|steps| steps.last()).eq(last_steps.values()));
    for job in scheduler.jobs().filter(|job| job.pods.iter().any(Pod::is_pending)) {
        let last = steps[&job.id].last().unwrap();
        // Other draws may start the job.
        assert_matches!(
            last.kind,
            StepKind::NoQuota | StepKind::NoRoom | StepKind::Wait | StepKind::Start,
            "{last:?}"
        );
    }
}

#[test]
fn no_node_is_overcommitted_and_explaining_changes_nothing() {
    let (mut starts, mut evictions) = (0, 0);
    for seed in 0..150 {
        println!("seed {seed}");
        let mut random = stream(seed, "properties");
        let mut scheduler = with_objects(objects(&mut random), NODES).unwrap();
        let counts = exercise(&mut scheduler, &mut random);
        (starts, evictions) = (starts + counts.0, evictions + counts.1);
    }
    assert!(starts > 1000 && evictions > 100, "only {starts} starts and {evictions} evictions were tested");
}

/// A cycle passes over groups of alike jobs, whereas an explanation gives every job a turn.
#[test]
fn long_queues_of_alike_jobs_are_served_as_explained() {
    let mut starts = 0;
    for seed in 0..20 {
        let (mut random, mut draws) = (stream(seed, "long queues"), stream(seed, "draws"));
        let queues = QUEUES.map(|name| queue(name, json!({ "weight": random.random_range(1..4) })));
        let mut scheduler = with_objects(queues.into(), NODES).unwrap();
        for id in 0..90 {
            let sizes: [&[u64]; 5] = [&[1], &[2], &[4], &[8], &[8, 8]];
            let job = job(id, QUEUES.choose(&mut random).unwrap(), sizes.choose(&mut random).unwrap());
            scheduler.add_job(job, NOW).unwrap();
            if id % 3 > 0 {
                continue;
            }
            let running: Vec<_> =
                scheduler.jobs().filter(|job| job.has_enough_pods()).map(|job| job.id).collect();
            running.choose(&mut random).into_iter().for_each(|&job| scheduler.remove_job(job, NOW));
            crate::shortcuts::check_next_cycle(&scheduler, NOW);
            let mut explained = scheduler.explain_pending(NOW, &mut draws.clone());
            explained.retain(|_, steps| steps.iter().any(|step| step.kind == StepKind::Start));
            let mut started = scheduler.cycle(NOW, &mut draws);
            started.retain(|decision| matches!(decision.action, Action::Bind(_)));
            started.sort_by_key(|decision| decision.job);
            assert!(started.iter().map(|decision| &decision.job).eq(explained.keys()), "seed {seed}");
            starts += started.len();
        }
    }
    assert!(starts > 400, "only {starts} starts were tested");
}

/// Replaces a value somewhere in an object.
fn damage(value: &mut Value, random: &mut Stream) {
    let mut children: Vec<&mut Value> = match value {
        Value::Array(items) => items.iter_mut().collect(),
        Value::Object(members) => members.values_mut().collect(),
        _ => Vec::new(),
    };
    if !children.is_empty() && random.random_bool(0.9) {
        return damage(children.swap_remove(random.random_range(0..children.len() as u32) as usize), random);
    }
    let odd = json!([
        null,
        true,
        -1,
        0,
        0.5,
        1e18,
        1e300,
        "",
        "a",
        "left",
        "1e999",
        "NaN",
        "8Ei",
        "é",
        [],
        [1],
        {}
    ]);
    value.clone_from(odd.as_array().unwrap().choose(random).unwrap());
}

#[test]
fn odd_objects_are_refused_or_work() {
    let mut refused = 0;
    for seed in 0..200 {
        println!("seed {seed}");
        let mut random = stream(seed, "odd objects");
        let mut objects = objects(&mut random);
        for _ in 0..2 {
            let index = random.random_range(0..objects.len() as u32);
            damage(&mut objects[index as usize], &mut random);
        }
        match with_objects(objects, NODES) {
            Ok(mut scheduler) => _ = exercise(&mut scheduler, &mut random),
            Err(_) => refused += 1,
        }
    }
    assert!((20..180).contains(&refused), "{refused} of 200 were refused");
}
