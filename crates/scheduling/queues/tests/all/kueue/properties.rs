//! Seeded random clusters and events: quota limits always hold, nothing leaks, and odd objects cause no panic.

use std::assert_matches;

use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use serde_json::{Value, json};
use switchyard_model::{JobId, SimDuration, SimTime, Stream, stream};
use switchyard_queues::kueue::TopologyRequest;
use switchyard_queues::{Action, Job, Pod, PodKey, QueueScheduler, Queues, StepKind};

use crate::kueue::{cluster_queue, configuration, job, nodes, object, queues, scheduler};

const QUEUES: [&str; 4] = ["a", "b", "c", "d"];
const NODES: [u64; 5] = [8, 8, 4, 8, 2];

fn pick<T: Clone>(random: &mut Stream, options: &[T]) -> T {
    options.choose(random).unwrap().clone()
}

fn random_queues(random: &mut Stream) -> Queues {
    let levels = json!({"levels": [{"nodeLabel": "rack"}, {"nodeLabel": "kubernetes.io/hostname"}]});
    let waiting = json!({
        "timeout": "60s",
        "blockAdmission": random.random_bool(0.2),
        "requeuingStrategy": {"backoffBaseSeconds": 10, "backoffLimitCount": 2},
    });
    let fair_sharing = random.random_bool(0.4).then(|| json!({}));
    let mut objects = vec![
        configuration("v1beta2", json!({"waitForPodsReady": waiting, "fairSharing": fair_sharing})),
        object("Topology", "racks", &levels),
        object("ResourceFlavor", "packed", &json!({"topologyName": "racks"})),
        object("Cohort", "east", &json!({"parentName": "all"})),
    ];
    for name in QUEUES {
        let flavors = pick(random, &[&["gpus"][..], &["packed"], &["packed", "gpus"]]).iter().map(|flavor| {
            let nominal = random.random_range(0..10);
            let quota = json!({
                "name": "nvidia.com/gpu",
                "nominalQuota": nominal,
                "borrowingLimit": random.random_bool(0.3).then(|| random.random_range(0..5)),
                "lendingLimit": random.random_bool(0.3).then(|| random.random_range(0..=nominal)),
            });
            json!({"name": flavor, "resources": [quota]})
        });
        let groups =
            json!([{"coveredResources": ["nvidia.com/gpu"], "flavors": flavors.collect::<Vec<_>>()}]);
        let reclaim = pick(random, &["Never", "LowerPriority", "Any"]);
        let spec = json!({
            "cohortName": pick(random, &["all", "east", "east", ""]),
            "queueingStrategy": pick(random, &["BestEffortFIFO", "BestEffortFIFO", "StrictFIFO"]),
            "resourceGroups": groups,
            "fairSharing": {"weight": pick(random, &["0", "1", "500m"])},
            "preemption": {
                "withinClusterQueue": pick(random, &["Never", "LowerPriority", "LowerOrNewerEqualPriority"]),
                "reclaimWithinCohort": reclaim,
                "borrowWithinCohort": (reclaim != "Never" && random.random_bool(0.3)).then(|| json!({"policy": "LowerPriority"})),
            },
        });
        objects.push(cluster_queue(name, 0, spec));
    }
    queues(&objects)
}

fn random_job(id: u64, now: SimTime, random: &mut Stream) -> Job {
    let mut job = job(
        id,
        pick(random, &QUEUES),
        pick(random, &[0, 1, 1, 1, 2, 3, 5]),
        pick(random, &[0, 1, 1, 2, 4, 8]),
    );
    (job.created, job.priority) = (now, random.random_range(0..3));
    job.min_pods = pick(random, &[0, 1, job.min_pods, job.min_pods]);
    let requests = [TopologyRequest::Required("rack".into()), TopologyRequest::Preferred("rack".into())];
    job.kueue.holds_quota_while_terminating = id.is_multiple_of(3);
    job.kueue.topology = random.random_bool(0.2).then(|| pick(random, &requests));
    job
}

/// Plays random events, checks the invariants after each, and returns how many pods were evicted.
fn exercise(scheduler: &mut QueueScheduler, queues: &Queues, events: u64, random: &mut Stream) -> usize {
    let (mut now, mut terminating, mut evictions) = (SimTime::ZERO, Vec::new(), 0);
    for id in 0..events {
        let any_job = JobId(random.random_range(0..=id));
        let any_pod = PodKey { job: any_job, index: random.random_range(0..3) };
        match random.random_range(0..16) {
            0..=5 => _ = scheduler.add_job(random_job(id, now, random), now),
            6 | 7 => scheduler.remove_job(any_job, now),
            8 => scheduler.end_pod(any_pod, now),
            9 if scheduler.job(any_job).is_some_and(|job| job.pods.iter().all(|pod| !pod.has_ended)) => {
                scheduler.replace_pod(any_pod, now);
            }
            10 => {
                let index = random.random_range(0..NODES.len());
                let mut node = nodes(&NODES).swap_remove(index);
                node.unschedulable = random.random_bool(0.4);
                scheduler.set_node(index as u32, node, now);
            }
            11 => {
                let before = scheduler.status();
                scheduler.set_queues(queues, now).unwrap();
                assert_eq!(scheduler.status(), before, "restoring the jobs changes nothing");
            }
            _ => terminating.drain(..).for_each(|pod| scheduler.replace_pod(pod, now)),
        }
        crate::shortcuts::check_next_cycle(scheduler, now);
        for decision in scheduler.cycle(now, random) {
            assert!(!decision.steps.is_empty(), "{decision:?}");
            if let Action::Evict(pods, _) = decision.action {
                evictions += pods.len();
                terminating.extend(pods);
            }
        }
        terminating.retain(|pod| {
            scheduler.job(pod.job).is_some_and(|job| job.pods[pod.index as usize].is_terminating)
        });
        assert_ne!(scheduler.wake_at(now), Some(now), "a cycle runs until nothing changes");
        check_invariants(scheduler, now, random);
        now += SimDuration::from_secs(pick(random, &[0, 1, 1, 5, 30]));
    }
    evictions
}

fn check_invariants(scheduler: &QueueScheduler, now: SimTime, random: &mut Stream) {
    let mut on_node = [0; NODES.len()];
    let steps = scheduler.explain_pending(now, random);
    for job in scheduler.jobs() {
        for (key, pod) in job.keyed_pods() {
            let Some(binding) = &pod.bound else { continue };
            let is_admitted = job.admission.as_ref().is_some_and(|admission| key.index < admission.pods);
            assert!(is_admitted || pod.is_terminating, "only admitted pods run");
            on_node[binding.node as usize] += pod.spec.requests.gpus;
        }
        if job.pods.iter().any(Pod::is_pending) {
            let last = steps[&job.id].last().unwrap();
            assert_matches!(last.kind, StepKind::NoQuota | StepKind::NoRoom | StepKind::Wait, "{last:?}");
        }
    }
    assert!(on_node.iter().zip(NODES).all(|(&used, size)| used <= size), "{on_node:?}");
    for queue in scheduler.status() {
        assert!(queue.used <= queue.limit.unwrap(), "{queue:?}");
        let admitted = queue.jobs.iter().filter_map(|status| {
            let job = scheduler.job(status.id)?;
            let pods = job.pods.iter().take(job.admission.as_ref()?.pods as usize);
            Some(pods.filter(|pod| !pod.has_ended).map(|pod| pod.spec.requests.gpus).sum::<u64>())
        });
        assert!(!queue.is_leaf || queue.used as u64 == admitted.sum::<u64>(), "{queue:?}");
    }
}

#[test]
fn quota_and_nodes_are_never_overcommitted() {
    let mut evictions = 0;
    for seed in 0..150 {
        let random = &mut stream(seed, "kueue");
        let queues = random_queues(random);
        let mut scheduler = scheduler(&queues, &NODES).unwrap();
        evictions += exercise(&mut scheduler, &queues, 80, random);
        let ids: Vec<JobId> = scheduler.jobs().map(|job| job.id).collect();
        ids.into_iter().for_each(|id| scheduler.remove_job(id, SimTime::from_secs(10_000)));
        assert!(scheduler.status().iter().all(|queue| queue.used == 0.0), "seed {seed}");
    }
    assert!(evictions > 100, "only {evictions} pods were evicted");
}

/// Replaces a random field, at any depth.
fn corrupt(value: &mut Value, random: &mut Stream) {
    let mut children: Vec<&mut Value> = match value {
        Value::Array(items) => items.iter_mut().collect(),
        Value::Object(members) => members.values_mut().collect(),
        _ => Vec::new(),
    };
    if children.is_empty() || random.random_bool(0.1) {
        let odd = json!([
            null,
            -1,
            0,
            1e300,
            "",
            "9Ei",
            "1e999",
            "é",
            "east",
            "a",
            "gpus",
            "cpu",
            "pods",
            true,
            [],
            [[]],
            {}
        ]);
        *value = pick(random, odd.as_array().unwrap());
    } else {
        let index = random.random_range(0..children.len());
        corrupt(children[index], random);
    }
}

#[test]
fn odd_objects_are_refused_or_work() {
    let (mut refused, mut accepted) = (0, 0);
    for seed in 0..600 {
        let random = &mut stream(seed, "odd objects");
        let mut queues = random_queues(random);
        for _ in 0..3 {
            let index = random.random_range(0..queues.objects.len());
            corrupt(&mut queues.objects[index], random);
        }
        let Ok(mut scheduler) = scheduler(&queues, &NODES) else {
            refused += 1;
            continue;
        };
        accepted += 1;
        for id in 0..10 {
            _ = scheduler.add_job(random_job(id, SimTime::ZERO, random), SimTime::ZERO);
            scheduler.cycle(SimTime::ZERO, random);
        }
        scheduler.explain_pending(SimTime::ZERO, random);
        assert!(scheduler.status().iter().all(|queue| queue.used <= queue.limit.unwrap()), "seed {seed}");
    }
    assert!(refused > 50 && accepted > 50, "{refused} refused and {accepted} accepted");
}
