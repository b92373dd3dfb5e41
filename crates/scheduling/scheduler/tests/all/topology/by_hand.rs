//! Small cases of blocks and switches over time: reasons, reservations, preemption, files.

use std::sync::Arc;

use switchyard_model::{
    FleetSpec, GpuSet, JobId, JobSpec, NodeId, NodeShare, Placement, Qos, Resources, Shape, SimDuration,
    SimTime, Site, Topology, TopologyUnit,
};
use switchyard_scheduler::{Cluster, PlacementRule, Plan, Policy, Scheduler};

use super::{NODE, racks, run, spec, start_of};

/// Every discipline with this placement.
pub(super) fn policies(placement: PlacementRule) -> impl Iterator<Item = Policy> {
    let names =
        ["slurm-block", "slurm", "fcfs", "easy", "easy-machine", "conservative", "conservative-replan"];
    names.into_iter().map(move |name| Policy { placement, ..Policy::named(name).unwrap() })
}

fn segmented(mut spec: JobSpec, size: u32) -> JobSpec {
    spec.terms.options.segment = Some(size);
    spec
}

/// Four NVL72 racks with ten free nodes each. The job in rack `r` ends after `r + 1` hours.
fn ten_free_in_each_rack() -> Cluster {
    let mut cluster = Cluster::new(Arc::new(racks(4, 18).build().unwrap()));
    for rack in 0..4 {
        let id = u64::from(rack) + 1;
        cluster.submit(Arc::new(spec(id, 8, id * 3600)), SimTime::ZERO).unwrap();
        let share = |node| NodeShare { node: NodeId(node), cpus: 8, memory_mib: 0, gpus: GpuSet::first(4) };
        let placement = Placement((rack * 18..rack * 18 + 8).map(share).collect());
        cluster.start(JobId(id), placement, SimTime::ZERO).unwrap();
    }
    cluster
}

fn plan(mut cluster: Cluster, job: JobSpec, policy: Policy) -> Plan {
    cluster.submit(Arc::new(job), SimTime::ZERO).unwrap();
    Scheduler::new(policy).plan(&cluster, SimTime::ZERO)
}

fn words(plan: &Plan) -> [String; 3] {
    let reason = &plan.waiting[0].reason;
    [reason.to_string(), reason.evidence(), reason.remedy()]
}

#[test]
fn sixteen_nodes_wait_beside_forty_free_ones_unless_they_come_in_segments() {
    for policy in policies(PlacementRule::Block) {
        let waiting = plan(ten_free_in_each_rack(), spec(9, 16, 600), policy.clone());
        assert_eq!(
            words(&waiting),
            [
                "Needs 16 nodes in one block; 40 nodes are free, but no block has more than 10.",
                "The blocks with the most free nodes have 10, 10, 10 and 10.",
                "Running jobs have to finish and free up nodes that are close together. With --segment=8, it would fit now.",
            ]
        );
        assert_eq!(waiting.waiting[0].expected, Some(SimTime::from_secs(3600)), "{}", policy.name);
        assert!(waiting.reservations.iter().all(|reserved| reserved.nodes.iter().all(|node| node.0 < 18)));
        let started = plan(ten_free_in_each_rack(), segmented(spec(9, 16, 600), 8), policy);
        assert_eq!(started.starts[0].placement.to_string(), "44-51 62-69");
    }
}

#[test]
fn a_job_that_can_never_run_says_why_and_blocks_no_other() {
    let policy = || Policy::named("slurm-block").unwrap();
    let uneven = plan(ten_free_in_each_rack(), segmented(spec(9, 16, 600), 5), policy());
    insta::assert_snapshot!(words(&uneven)[0], @"Can never run: 16 nodes don't divide into segments of 5.");
    let too_many = plan(ten_free_in_each_rack(), segmented(spec(9, 50, 600), 10), policy());
    insta::assert_snapshot!(words(&too_many)[0], @"Can never run on this cluster: needs 5 segments of 10 nodes.");
    assert!(words(&too_many)[2].ends_with("With --segment=25, it would fit."));
    for policy in policies(PlacementRule::Block) {
        let jobs = [segmented(spec(1, 50, 600), 10), spec(2, 72, 600)];
        let run = run(racks(4, 18).build().unwrap(), Site::default(), &jobs, &policy);
        assert_eq!((start_of(&run, 2).0, run.never_started.len()), (0, 1), "{}", policy.name);
    }
}

/// Jobs 1 and 2 each take three nodes of a four-node block. The first block is reserved for job 3, so job 4 can only be
/// backfilled on the free node of the second block.
#[test]
fn backfill_keeps_the_block_that_is_reserved() {
    for policy in policies(PlacementRule::Block).filter(Policy::has_backfill) {
        let jobs = [spec(1, 3, 6000), spec(2, 3, 600), spec(3, 4, 600), spec(4, 1, 6000), spec(5, 1, 6000)];
        let run = run(racks(2, 4).build().unwrap(), Site::default(), &jobs, &policy);
        assert_eq!(start_of(&run, 3), (600, "0-3".into()), "{}", policy.name);
        assert_eq!(start_of(&run, 4).1, "7", "{}", policy.name);
        assert_eq!(start_of(&run, 5).0, 1200, "{}", policy.name);
    }
}

/// Jobs 1 and 2 leave one node free under each of two leaf switches. Job 3 requests two nodes with `--switches=1`.
#[test]
fn a_job_waits_for_its_switches_until_its_time_or_the_maximum_is_up() {
    let start = |policy: &Policy, wait: Option<u64>, others_end: u64| {
        let mut job = spec(3, 2, 60);
        job.terms.options.switches = Some(1);
        job.terms.options.switch_wait = wait.map(SimDuration::from_secs);
        let jobs = [spec(1, 3, others_end), spec(2, 3, 9000), job];
        start_of(&run(racks(2, 4).build().unwrap(), Site::default(), &jobs, policy), 3)
    };
    for policy in policies(PlacementRule::Tree) {
        assert_eq!(start(&policy, Some(100), 9000), (100, "3 7".into()), "{}", policy.name);
        assert_eq!(start(&policy, None, 9000).0, 300, "{}", policy.name);
        assert_eq!(start(&policy, Some(5000), 9000).0, 300, "{}", policy.name);
        assert_eq!(start(&policy, None, 200), (200, "0-1".into()), "{}", policy.name);
    }
    let mut patient = Policy::named("slurm-tree").unwrap();
    assert_eq!(patient.set("max_switch_wait", "4000").unwrap(), []);
    assert_eq!(start(&patient, Some(5000), 9000).0, 4000);
}

#[test]
fn a_job_that_no_leaf_holds_starts_on_an_idle_cluster_when_its_wait_is_over() {
    let mut job = spec(1, 6, 60);
    job.terms.options.switches = Some(1);
    for policy in policies(PlacementRule::Tree) {
        let fleet = racks(2, 4).build().unwrap();
        let waiting = plan(Cluster::new(Arc::new(fleet.clone())), job.clone(), policy.clone());
        assert_eq!(words(&waiting)[0], "Would span 2 leaf switches, but requests at most 1.");
        assert_eq!(waiting.waiting[0].expected, Some(SimTime::from_secs(300)), "{}", policy.name);
        assert_eq!(
            start_of(&run(fleet, Site::default(), &[job.clone()], &policy), 1).0,
            300,
            "{}",
            policy.name
        );
    }
}

/// Three nodes are free, but only the end of job 2 makes room in one block.
#[test]
fn preemption_frees_a_block_and_not_just_enough_nodes() {
    let with_qos = |mut spec: JobSpec, qos: &str| {
        spec.terms.qos = Some(qos.into());
        spec
    };
    let high = Qos { name: "high".into(), preempt: vec!["low".into()], ..Qos::default() };
    let site = Site { qos: vec![high, Qos { name: "low".into(), ..Qos::default() }], ..Site::default() };
    let urgent = JobSpec { submit: SimTime::from_secs(10), ..spec(3, 3, 60) };
    let jobs =
        [with_qos(spec(1, 3, 9000), "high"), with_qos(spec(2, 2, 9000), "low"), with_qos(urgent, "high")];
    let mut policy = Policy::named("slurm-block").unwrap();
    policy.set("PreemptType", "preempt/qos").unwrap();
    assert_eq!(start_of(&run(racks(2, 4).build().unwrap(), site, &jobs, &policy), 3), (10, "0-2".into()));
}

#[test]
fn tasks_stay_in_one_block_too() {
    let tasks = Shape::Tasks { tasks: 8, per_task: Resources { cpus: 1, gpus: 1, ..NODE } };
    let jobs = [spec(1, 3, 6000), spec(2, 3, 600), JobSpec { shape: tasks, ..spec(3, 1, 60) }];
    for policy in policies(PlacementRule::Block) {
        let run = run(racks(2, 4).build().unwrap(), Site::default(), &jobs, &policy);
        assert_eq!(start_of(&run, 3), (600, "0-1".into()), "{}", policy.name);
    }
}

#[test]
fn a_job_stays_within_one_tree_or_within_the_unlisted_nodes() {
    let (mut fleet, mut topology) = (racks(3, 3), Topology::default());
    topology.units =
        [0..3, 3..6].map(|nodes| TopologyUnit::new("leaf", nodes.map(NodeId).collect(), None)).into();
    fleet.topology = topology;
    let jobs = [spec(1, 2, 60), spec(2, 2, 600), spec(3, 2, 600), spec(4, 2, 60), spec(5, 4, 60)];
    for policy in policies(PlacementRule::Tree) {
        let run = run(fleet.build().unwrap(), Site::default(), &jobs, &policy);
        assert_eq!(start_of(&run, 4), (60, "6-7".into()), "{}", policy.name);
        let said = run.never_started.iter().map(|(_, reason)| reason.to_string()).collect::<Vec<_>>();
        assert_eq!(said, ["Can never run on this cluster: needs 4 nodes in one switch tree."]);
    }
}

#[test]
fn a_fleet_file_has_a_key_for_the_topology() {
    let read = |topology: &str| {
        let mut file = serde_json::to_value(racks(4, 2)).unwrap();
        file["topology"] = serde_json::from_str(topology).unwrap();
        let spec: FleetSpec = serde_json::from_value(file.clone()).unwrap();
        assert_eq!(serde_json::to_value(&spec).unwrap(), file);
        spec.build().map_err(|error| error.to_string())
    };
    let fleet = read(r#"{"block_sizes": [2, 4]}"#).unwrap();
    assert_eq!((fleet.blocks().rows().len(), fleet.nodes()[0].features.len()), (4 + 2, 0));
    for (topology, field) in [
        (r#"{"block_sizes": [2, 6]}"#, "block_sizes"),
        (r#"{"weights": [1, 1, 1, 1, 1, 1, 1, 1, 1]}"#, "weights"),
        (r#"{"units": [{"name": "a;b", "nodes": [8]}]}"#, "units[0].nodes"),
        (r#"{"units": [{"name": "a", "nodes": [1]}, {"name": "b", "nodes": [1]}]}"#, "units[1].nodes"),
        (r#"{"units": [{"name": "a", "parent": 1}, {"name": "b", "parent": 0}]}"#, "units[0].parent"),
    ] {
        let said = read(topology).unwrap_err();
        assert!(said.starts_with(&format!("invalid topology in cluster \"test\": {field} ")), "{said}");
    }
}
