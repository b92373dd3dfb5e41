//! Seeded random clusters, jobs and objects.

use std::assert_matches;
use std::collections::BTreeMap;

use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use serde_json::{Value, json};
use switchyard_kube::Node;
use switchyard_model::{SimDuration, SimTime, Stream, stream};
use switchyard_queues::kai::{DRA_LABEL, JobOptions, Portion, SharedGpus};
use switchyard_queues::{Action, Decision, Job, Pod, PodKey, QueueScheduler, StepKind};

use crate::kai::{NOW, config, job, nodes, queue, with_objects};
use crate::shortcuts::check_next_cycle;

const LEAVES: [&str; 3] = ["a", "b", "c"];
const GPU_MIB: u32 = 16_300;

fn pick<T: Clone>(random: &mut Stream, options: &[T]) -> T {
    options.choose(random).unwrap().clone()
}

fn random_objects(random: &mut Stream) -> Vec<Value> {
    let mut objects = vec![queue("department", random.random_range(-1..12))];
    for name in LEAVES {
        let mut leaf = queue(name, random.random_range(-1..8));
        leaf["spec"]["parentQueue"] = pick(random, &[json!("department"), json!(null)]);
        leaf["spec"]["resources"]["gpu"]["limit"] = pick(random, &[-1, -1, 6]).into();
        leaf["spec"]["reclaimMinRuntime"] = pick(random, &["0s", "0s", "45s"]).into();
        objects.push(leaf);
    }
    let levels = json!([{"nodeLabel": "rack"}, {"nodeLabel": "kubernetes.io/hostname"}]);
    objects.push(json!({"apiVersion": "kai.scheduler/v1alpha1", "kind": "Topology", "metadata": {"name": "t"}, "spec": {"levels": levels}}));
    let packing = pick(random, &["binpack", "spread"]);
    let plugins = json!([
        {"name": "nodeplacement", "arguments": {"gpu": packing, "cpu": packing}},
        {"name": pick(random, &["gpusharingorder", "gpuspread"])}]);
    let args = json!([format!("--max-consolidation-preemptees={}", pick(random, &[-1, 2]))]);
    objects.push(config(json!({"tiers": [{"plugins": plugins}], "args": args})));
    objects
}

fn random_nodes(random: &mut Stream) -> Vec<Node> {
    let sizes: Vec<u64> = (0..random.random_range(1..6)).map(|_| pick(random, &[0, 1, 2, 4, 4, 8])).collect();
    let mut nodes = nodes(&sizes);
    for node in &mut nodes {
        node.allocatable.cpu_milli = pick(random, &[4000, 96_000]);
        node.labels.0.push(("nvidia.com/gpu.memory".into(), GPU_MIB.to_string().into()));
        node.labels
            .0
            .push((pick(random, &["rack", "rack", "row"]).into(), pick(random, &["r0", "r1"]).into()));
        if random.random_ratio(1, 10) {
            node.labels.0.push((DRA_LABEL.into(), "true".into()));
        }
    }
    nodes
}

fn random_job(random: &mut Stream, id: u64, now: SimTime) -> Job {
    let size = pick(random, &[0, 0, 1, 1, 2, 4]);
    let pods = pick(random, &[0, 1, 1, 1, 1, 2, 2, 4]);
    let gpus: Vec<u64> = (0..pods).map(|_| pick(random, &[size, size, size, size, 0, 2])).collect();
    let mut job = job(id, pick(random, &LEAVES), &gpus);
    (job.created, job.priority) = (now, pick(random, &[0, 50, 50, 100]));
    job.min_pods = pick(random, &[pods, pods, pods, 0, 1, 2]);
    if random.random_ratio(1, 4) {
        let levels = [json!(null), json!("rack"), json!("kubernetes.io/hostname")];
        let constraint = json!({"topology": "t", "requiredTopologyLevel": pick(random, &levels), "preferredTopologyLevel": pick(random, &levels)});
        job.kai =
            JobOptions::read(&json!({"spec": {"topologyConstraint": constraint}}), &json!(null)).unwrap();
    }
    let portion = pick(random, &[Portion::Fraction(0.3), Portion::Fraction(0.5), Portion::MemoryMib(9000)]);
    job.kai.shared_gpus =
        random.random_ratio(2, 3).then_some(SharedGpus::new(portion, pick(random, &[1, 1, 2])));
    job.kai.uses_claims = random.random_ratio(1, 10);
    job
}

fn check_nothing_is_overcommitted(scheduler: &QueueScheduler) {
    for (index, node) in (0..).map_while(|index| Some((index, scheduler.node(index)?))) {
        let (mut gpus, mut cpu_milli, mut shared) = (0, 0, BTreeMap::<u32, u32>::new());
        for pod in scheduler.jobs().flat_map(|job| &job.pods) {
            let Some(binding) = pod.bound.as_ref().filter(|binding| binding.node == index) else { continue };
            gpus += pod.spec.requests.gpus;
            cpu_milli += pod.spec.requests.cpu_milli;
            binding
                .shared_gpus
                .iter()
                .for_each(|&gpu| *shared.entry(gpu).or_default() += binding.shared_gpu_mib);
        }
        assert!(gpus + shared.len() as u64 <= node.allocatable.gpus, "{} has too few GPUs", node.name);
        assert!(cpu_milli <= node.allocatable.cpu_milli, "{} has too few CPUs", node.name);
        assert!(shared.values().all(|&mib| mib <= GPU_MIB), "a GPU of {} has too little memory", node.name);
    }
    for queue in scheduler.status() {
        assert!(queue.used <= queue.limit.unwrap_or(f64::MAX), "{} is over its limit", queue.name);
    }
}

fn check_last_steps(scheduler: &QueueScheduler, now: SimTime, draws: &Stream) {
    let steps = scheduler.explain_pending(now, &mut draws.clone());
    let expected: Vec<_> = steps.into_values().filter_map(|mut steps| steps.pop()).collect();
    assert_eq!(scheduler.last_steps(now, &mut draws.clone()).into_values().collect::<Vec<_>>(), expected);
}

/// Runs a cycle, and checks it against the explanation, which takes none of the allocate action's shortcuts.
fn checked_cycle(scheduler: &mut QueueScheduler, now: SimTime, draws: &mut Stream) -> Vec<Decision> {
    check_next_cycle(scheduler, now);
    let explanations = scheduler.explain_pending(now, &mut draws.clone());
    check_last_steps(scheduler, now, draws);
    let decisions = scheduler.cycle(now, draws);
    check_last_steps(scheduler, now, draws);
    for job in scheduler.jobs() {
        let steps = explanations.get(&job.id).map_or(&[][..], Vec::as_slice);
        let starts =
            |decision: &&Decision| decision.job == job.id && matches!(decision.action, Action::Bind(_));
        let expected_starts = steps.iter().filter(|step| step.kind == StepKind::Start).count();
        assert_eq!(decisions.iter().filter(starts).count(), expected_starts, "{}", job.name);
        if decisions.is_empty() && job.pods.iter().any(Pod::is_pending) {
            let verdict = steps.last().map(|step| step.kind);
            assert_matches!(
                verdict,
                Some(StepKind::NoQuota | StepKind::NoRoom | StepKind::Wait),
                "{steps:?}"
            );
        }
    }
    decisions
}

/// Returns how many evictions there were.
fn run(scheduler: &mut QueueScheduler, random: &mut Stream, check: fn(&QueueScheduler)) -> usize {
    let (mut now, mut draws, mut evictions) = (NOW, stream(1, "draws"), 0);
    for id in 0..40 {
        now += SimDuration::from_secs(random.random_range(0..20));
        let pods: Vec<PodKey> = scheduler.jobs().flat_map(Job::keyed_pods).map(|(key, _)| key).collect();
        match (random.random_range(0..10), pods.choose(random)) {
            (0 | 1, Some(pod)) => scheduler.remove_job(pod.job, now),
            (2, Some(&pod)) => scheduler.terminate_pod(pod, now),
            (3, Some(&pod)) => scheduler.end_pod(pod, now),
            _ => _ = scheduler.add_job(random_job(random, id, now), now),
        }
        for pod in pods {
            let job = scheduler.job(pod.job);
            if job.is_some_and(|job| job.pods[pod.index as usize].is_terminating) && random.random_bool(0.6) {
                scheduler.replace_pod(pod, now);
            }
        }
        for cycles in 0.. {
            assert!(cycles < 20, "the scheduler never settles");
            let decisions = checked_cycle(scheduler, now, &mut draws);
            evictions +=
                decisions.iter().filter(|decision| matches!(decision.action, Action::Evict(..))).count();
            check(scheduler);
            if scheduler.wake_at(now) != Some(now) {
                break;
            }
        }
        if scheduler.wake_at(now).is_none() {
            let later = scheduler.clone().cycle(now + SimDuration::from_secs(1000), &mut draws);
            let starts = |decision: &Decision| matches!(decision.action, Action::Bind(_));
            assert!(!later.iter().any(starts), "no cycle was due, but one did {later:?}");
        }
    }
    evictions
}

#[test]
fn nothing_is_overcommitted() {
    let mut evictions = 0;
    for seed in 0..150 {
        let random = &mut stream(seed, "cluster");
        let mut scheduler = with_objects(random_objects(random), random_nodes(random)).unwrap();
        evictions += run(&mut scheduler, random, check_nothing_is_overcommitted);
    }
    assert!(evictions > 300, "only {evictions} evictions were tested");
}

/// A cycle passes over groups of alike jobs, whereas an explanation tries every job.
#[test]
fn long_queues_of_alike_jobs_are_served_as_explained() {
    let mut evictions = 0;
    for seed in 0..20 {
        let random = &mut stream(seed, "long queues");
        let objects = match seed % 2 {
            0 => LEAVES.map(|name| queue(name, random.random_range(0..16))).into(),
            _ => random_objects(random),
        };
        let (mut scheduler, mut draws) = (with_objects(objects, nodes(&[8; 4])).unwrap(), stream(1, "draws"));
        for id in 0..90 {
            let gpus: &[u64] = pick(random, &[&[1][..], &[2], &[4], &[8], &[8, 8]]);
            scheduler.add_job(job(id, pick(random, &LEAVES), gpus), NOW).unwrap();
            if id % 3 > 0 {
                continue;
            }
            let running: Vec<_> =
                scheduler.jobs().filter(|job| job.has_enough_pods()).map(|job| job.id).collect();
            running.choose(random).into_iter().for_each(|&job| scheduler.remove_job(job, NOW));
            let mut thorough = scheduler.explain_pending(NOW, &mut draws.clone());
            for decision in checked_cycle(&mut scheduler, NOW, &mut draws) {
                let Action::Evict(pods, _) = decision.action else { continue };
                let steps = thorough.remove(&decision.job).unwrap_or_default();
                for pod in pods {
                    assert!(
                        steps.iter().any(|step| (step.kind, step.job) == (StepKind::Evict, pod.job)),
                        "{steps:?}"
                    );
                    scheduler.replace_pod(pod, NOW);
                    evictions += 1;
                }
            }
        }
    }
    assert!(evictions > 50, "only {evictions} evictions were tested");
}

/// Replaces one random part of a value.
fn corrupt(value: &mut Value, random: &mut Stream) {
    let mut parts: Vec<&mut Value> = match value {
        Value::Object(members) => members.values_mut().collect(),
        Value::Array(items) => items.iter_mut().collect(),
        _ => Vec::new(),
    };
    if !parts.is_empty() && random.random_ratio(9, 10) {
        let index = random.random_range(0..parts.len());
        return corrupt(parts[index], random);
    }
    let odd =
        json!([null, 0, -1, 0.001, 1e308, -1e308, "", "a", "1e400", "99999999999h", "8Ei", [], {}, true]);
    *value = pick(random, odd.as_array().unwrap());
}

#[test]
fn odd_objects_are_refused_or_scheduled() {
    let mut accepted = 0;
    for seed in 0..150 {
        let random = &mut stream(seed, "odd objects");
        let mut objects = random_objects(random);
        for _ in 0..3 {
            let index = random.random_range(0..objects.len());
            corrupt(&mut objects[index], random);
        }
        let mut nodes = random_nodes(random);
        nodes[0].allocatable.gpus = pick(random, &[4, u64::MAX]);
        if let Ok(mut scheduler) = with_objects(objects, nodes) {
            let _ = scheduler.add_job(job(100, "a", &[u64::MAX, u64::MAX]), NOW);
            run(&mut scheduler, random, |_| {});
            accepted += 1;
        }
    }
    assert!((10..140).contains(&accepted), "{accepted} sets of objects were accepted");
}
