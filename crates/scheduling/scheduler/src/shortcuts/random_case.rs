//! Draws a small, busy cluster with its site and jobs.
//!
//! Each case uses only some features, since one can hide another. Its jobs have only a few shapes, so that caches get hits.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use switchyard_model::{
    AdvanceReservation, ArrayTask, Dependency, DependencyKind, FailureCause, Fleet, FleetSpec, Job, JobId,
    JobSpec, LicenceAsk, Limits, NodeClass, NodeId, Partition, Qos, RecordedFault, ResourceCap, Resources,
    Shape, SimDuration, SimTime, Site, Stream, Truth, stream,
};

use crate::Conditions;

/// All times are multiples of this many seconds, so that events often coincide.
const STEP_SECS: u64 = 30;

pub(super) struct Case {
    pub(super) fleet: Arc<Fleet>,
    pub(super) site: Arc<Site>,
    pub(super) jobs: Vec<Job>,
    pub(super) conditions: Conditions,
}

/// The chance that a job uses each feature that needs nothing from the site.
struct Shares {
    exclusive: f64,
    begin: f64,
    dependency: f64,
    array: f64,
}

impl Case {
    pub(super) fn draw(seed: u64) -> Case {
        let random = &mut stream(seed, "shortcuts");
        let fleet = Arc::new(fleet(random));
        let site = Arc::new(site(fleet.nodes().len() as u32, random));
        let jobs = jobs(&site, random);
        let mut conditions = Conditions { seed, ..Conditions::default() };
        if random.random_bool(0.2) {
            let node = fleet.nodes().choose(random).unwrap().id;
            let start = time(0..20, random);
            let end = start + length(1..10, random);
            conditions.reliability.fault_trace.push(RecordedFault::new(node, start, end, FailureCause::Hbm));
        }
        Case { fleet, site, jobs, conditions }
    }
}

fn length(steps: std::ops::Range<u64>, random: &mut Stream) -> SimDuration {
    SimDuration::from_secs(STEP_SECS * random.random_range(steps))
}

fn time(steps: std::ops::Range<u64>, random: &mut Stream) -> SimTime {
    SimTime::ZERO + length(steps, random)
}

fn fleet(random: &mut Stream) -> Fleet {
    let mut class = |name, gpus| {
        let node = Resources { cpus: 4 * gpus, gpus, memory_mib: 0 };
        NodeClass { nodes_per_rack: 2, ..NodeClass::new(name, random.random_range(2..6), node) }
    };
    let mut classes = vec![class("large", 4), class("small", 2)];
    classes.truncate(random.random_range(1..=2));
    FleetSpec::of("random", classes).build().unwrap()
}

fn some_nodes(nodes: u32, random: &mut Stream) -> Vec<NodeId> {
    let certain = random.random_range(0..nodes);
    (0..nodes).filter(|&node| node == certain || random.random_bool(0.5)).map(NodeId).collect()
}

fn site(nodes: u32, random: &mut Stream) -> Site {
    let mut site = Site::default();
    // Some shortcuts only apply to jobs without limits, so half of the sites have nothing but partitions or reservations.
    let [partitions, reservations, rules] =
        *[[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.5, 0.3, 0.5], [0.5, 0.3, 0.2]].choose(random).unwrap();
    if random.random_bool(partitions) {
        site.partitions.push(Partition { default: true, ..Partition::new("all", None) });
        for name in ["p", "q"].into_iter().take(random.random_range(1..=2)) {
            let partition = Partition::new(name, Some(some_nodes(nodes, random)));
            let (tier, max_nodes) = (random.random_range(1..=2), random.random_bool(0.2).then_some(2));
            site.partitions.push(Partition { tier, max_nodes, ..partition });
        }
    }
    let mut end = SimTime::ZERO;
    for name in ["r", "s"] {
        if random.random_bool(reservations) {
            let start = end + length(2..40, random);
            end = start + length(2..25, random);
            let (name, nodes, users) = (name.into(), some_nodes(nodes, random), vec!["ada".into()]);
            site.reservations.push(AdvanceReservation { name, start, end, nodes, users, accounts: vec![] });
        }
    }
    if random.random_bool(rules) {
        site.licences.insert("solver".into(), random.random_range(1..4));
    }
    if random.random_bool(rules) {
        let gpus = random.random_bool(0.5).then(|| random.random_range(4..12));
        let nodes = random.random_bool(0.3).then(|| random.random_range(2..5));
        let limits = Limits {
            jobs_per_user: random.random_bool(0.5).then(|| random.random_range(1..4)),
            running: Some(ResourceCap { gpus, nodes, ..ResourceCap::default() }),
            ..Limits::default()
        };
        site.qos.push(Qos { name: "low".into(), limits, ..Qos::default() });
        site.qos.push(Qos {
            name: "high".into(),
            priority: 50,
            preempt: vec!["low".into()],
            ..Qos::default()
        });
    }
    site
}

fn shape(random: &mut Stream) -> Shape {
    let gpus = *[0, 1, 1, 2, 2, 4, 4].choose(random).unwrap();
    let each = Resources { cpus: gpus.max(1) * *[1, 4].choose(random).unwrap(), gpus, memory_mib: 0 };
    let parts = *[1, 1, 1, 2, 2, 3].choose(random).unwrap();
    if random.random_bool(0.2) {
        Shape::Tasks { tasks: parts, per_task: each }
    } else {
        Shape::Nodes { nodes: parts, per_node: each }
    }
}

fn jobs(site: &Site, random: &mut Stream) -> Vec<Job> {
    let shapes: Vec<Shape> = (0..random.random_range(2..6)).map(|_| shape(random)).collect();
    let mut share = || if random.random_bool(0.25) { 0.2 } else { 0.0 };
    let shares = Shares { exclusive: share(), begin: share(), dependency: share(), array: share() };
    let (mut jobs, mut submit) = (Vec::new(), SimTime::ZERO);
    while jobs.len() < 24 {
        let id = JobId(jobs.len() as u64);
        submit += length(0..2, random);
        let limit = length(1..*[6, 20, 60].choose(random).unwrap(), random);
        let runtime = if random.random_bool(0.5) { limit } else { limit.min(length(1..30, random)) };
        let mut spec = JobSpec::new(id, submit, limit, *shapes.choose(random).unwrap());
        spec.user = (*["ada", "bob"].choose(random).unwrap()).into();
        spec.account = Arc::clone(&spec.user);
        constrain(&mut spec, site, &shares, random);
        let array = random.random_bool(shares.array).then(|| random.random_range(0..3));
        for index in 0..if array.is_some() { 4 } else { 1 } {
            let mut spec = JobSpec { id: JobId(jobs.len() as u64), ..spec.clone() };
            spec.terms.array = array.map(|throttle| ArrayTask { array: id, index, throttle });
            jobs.push(Job { spec: Arc::new(spec), truth: Truth::new(runtime) });
        }
    }
    jobs
}

fn constrain(spec: &mut JobSpec, site: &Site, shares: &Shares, random: &mut Stream) {
    let terms = &mut spec.terms;
    terms.partition = site.partitions.choose(random).map(|partition| Arc::clone(&partition.name));
    terms.qos = site.qos.choose(random).map(|qos| Arc::clone(&qos.name));
    terms.exclusive = random.random_bool(shares.exclusive);
    if let Some(reservation) = site.reservations.choose(random).filter(|_| random.random_bool(0.05)) {
        terms.reservation = Some(Arc::clone(&reservation.name));
    }
    if let Some(name) = site.licences.keys().next().filter(|_| random.random_bool(0.4)) {
        terms.licences.push(LicenceAsk { name: Arc::clone(name), count: 1 });
    }
    if random.random_bool(shares.begin) {
        terms.begin = spec.submit + length(1..10, random);
    }
    if spec.id.0 > 0 && random.random_bool(shares.dependency) {
        let kind = *[DependencyKind::After, DependencyKind::AfterAny].choose(random).unwrap();
        terms.after.push(Dependency { job: JobId(random.random_range(0..spec.id.0)), kind });
    }
}
