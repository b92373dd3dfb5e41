//! Slurm's passes and cycles with constraints beyond capacity, worked out by hand for each planning mode.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::harness::{at, on, spec, tasks};
use switchyard_model::{
    AdvanceReservation, FleetSpec, Job, JobConstraints, JobId, JobSpec, LicenceAsk, NodeId, Partition,
    Resources, Shape, Site, Truth,
};
use switchyard_scheduler::{Discipline, PlanOn, Policy, ReplayOptions, SlurmParams, Span, replay};

/// `nodes` nodes with `cpus` CPUs each.
const fn nodes(nodes: u32, cpus: u32) -> Shape {
    Shape::Nodes { nodes, per_node: Resources::cpus(cpus) }
}

/// Runs the jobs on two nodes of 8 CPUs, once per planning mode. Each job runs to its time limit.
fn run(site: &Site, params: &str, jobs: &[Arc<JobSpec>]) -> Vec<BTreeMap<JobId, Span>> {
    let of = |(_, plan_on)| {
        let (params, problems) = SlurmParams::parse(params);
        assert_eq!(problems, []);
        let discipline = Discipline::Slurm(SlurmParams { plan_on, ..params });
        let policy = Policy { discipline, ..Policy::named("slurm").unwrap() };
        let fleet = FleetSpec::uniform("case", 2, Resources::cpus(8)).build().unwrap();
        let jobs: Vec<Job> =
            jobs.iter().map(|job| Job { spec: Arc::clone(job), truth: Truth::new(job.limit) }).collect();
        let options = ReplayOptions { site: Arc::new(site.clone()), ..ReplayOptions::default() };
        let run = replay(Arc::new(fleet), &jobs, &policy, options).unwrap();
        run.spans.into_iter().map(|span| (span.job, span)).collect()
    };
    PlanOn::ALL.map(of).to_vec()
}

fn starts(site: &Site, params: &str, jobs: &[Arc<JobSpec>]) -> Vec<u64> {
    let secs = |span: &Span| span.start.as_micros() / 1_000_000;
    let mut all = run(site, params, jobs).into_iter();
    let first: Vec<u64> = all.next().unwrap().values().map(secs).collect();
    all.for_each(|other| assert_eq!(other.values().map(secs).collect::<Vec<_>>(), first));
    first
}

fn licensed(count: u32) -> JobConstraints {
    JobConstraints {
        licences: vec![LicenceAsk { name: "matlab".into(), count }],
        ..JobConstraints::default()
    }
}

/// The exclusive job 3 needs both nodes idle, so it starts when job 1 ends at 400 s, although enough CPUs are free earlier.
/// Job 4 would delay job 3 and has to wait, but the shorter job 5 is backfilled.
#[test]
fn an_exclusive_job_waits_for_idle_nodes() {
    let alone = JobConstraints { exclusive: true, ..JobConstraints::default() };
    let jobs = [
        spec(1, 0, 400, nodes(1, 6)),
        spec(2, 0, 100, nodes(1, 6)),
        on(alone, spec(3, 1, 300, nodes(2, 1))),
        spec(4, 2, 500, nodes(1, 2)),
        spec(5, 3, 60, nodes(1, 2)),
    ];
    assert_eq!(starts(&Site::default(), "", &jobs), [0, 0, 400, 700, 30]);
}

/// Job 2 waits for the license without blocking any nodes, so job 3 starts at once.
#[test]
fn a_job_that_lacks_a_license_is_skipped() {
    let site = Site { licences: [("matlab".into(), 1)].into(), ..Site::default() };
    let jobs = [
        on(licensed(1), spec(1, 0, 100, nodes(1, 1))),
        on(licensed(1), spec(2, 1, 50, nodes(1, 1))),
        spec(3, 2, 500, nodes(2, 1)),
    ];
    assert_eq!(starts(&site, "", &jobs), [0, 100, 2]);
    assert_eq!(starts(&site, "bf_licenses", &jobs), [0, 100, 2]);
}

/// Job 2 needs both licenses, and job 1 holds one until 100 s. By default, job 3 takes the free license and delays job 2. With
/// `bf_licenses`, backfill reserves the licenses for job 2, so only job 4, which ends by 100 s, starts ahead of it.
#[test]
fn cycles_plan_licenses_when_configured_to() {
    let site = Site { licences: [("matlab".into(), 2)].into(), ..Site::default() };
    let jobs = [
        on(licensed(1), spec(1, 0, 100, nodes(1, 1))),
        on(licensed(2), spec(2, 1, 50, nodes(1, 1))),
        on(licensed(1), spec(3, 2, 200, nodes(1, 1))),
        on(licensed(1), spec(4, 3, 60, nodes(1, 1))),
    ];
    assert_eq!(starts(&site, "bf_resolution=1", &jobs), [0, 202, 2, 100]);
    assert_eq!(starts(&site, "bf_resolution=1,bf_licenses", &jobs), [0, 100, 150, 30]);
}

/// Node 1 is reserved for maintenance from 500 s to 1000 s. Job 2 needs both nodes for 600 s, so backfill plans it after the
/// maintenance, and starts job 3 but not job 4, which would delay it. If the main scheduler is enabled, it skips job 2 and
/// starts job 4 anyway.
#[test]
fn no_job_is_planned_into_maintenance() {
    let maintenance = AdvanceReservation {
        name: "maintenance".into(),
        start: at(500),
        end: at(1000),
        nodes: vec![NodeId(1)],
        users: vec![],
        accounts: vec!["nobody".into()],
    };
    let site = Site { reservations: vec![maintenance], ..Site::default() };
    let jobs = [
        spec(1, 0, 100, nodes(2, 8)),
        spec(2, 1, 600, nodes(2, 8)),
        spec(3, 2, 300, nodes(1, 8)),
        spec(4, 3, 950, nodes(1, 8)),
    ];
    assert_eq!(starts(&site, "sched_interval=-1", &jobs), [0, 1020, 120, 1620]);
    assert_eq!(starts(&site, "", &jobs), [0, 1350, 100, 400]);
}

/// With `MaxNodes=1`, job 3 is planned for 100 s, when node 0 has room for all six tasks. Job 4 is backfilled on node 1.
#[test]
fn planning_respects_the_node_limit_of_a_job() {
    let few = Partition { max_nodes: Some(1), ..Partition::new("few", None) };
    let site = Site { partitions: vec![Partition { default: true, ..few }], ..Site::default() };
    let jobs = [
        spec(1, 0, 100, nodes(1, 5)),
        spec(2, 0, 200, nodes(1, 5)),
        spec(3, 1, 50, tasks(6)),
        spec(4, 2, 500, nodes(1, 3)),
    ];
    assert_eq!(starts(&site, "", &jobs), [0, 0, 100, 30]);
    for spans in run(&site, "", &jobs) {
        let on = |job| spans[&JobId(job)].placement.nodes().collect::<Vec<_>>();
        assert_eq!((on(3), on(4)), (vec![NodeId(0)], vec![NodeId(1)]));
    }
}
