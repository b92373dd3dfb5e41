//! Which nodes and GPUs the jobs of a replay get under a `slurm.conf`: topologies, GPU models, and nodes that are down.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_model::SimTime;
use switchyard_scheduler::{ReplayOptions, replay};
use switchyard_settings::job_changes::JobChanges;
use switchyard_traces::ReadOptions;

use super::*;

const NODES: &str = "NodeName=n[1-6] CPUs=1\n";
const YAML: &str = "\
- topology: leaves
  tree:
    switches:
    - {switch: top, children: 's[1-2]'}
    - {switch: s1, nodes: 'n[1-3]'}
    - {switch: s2, nodes: 'n[4-6]'}
- topology: racks
  block:
    block_sizes: [3]
    blocks:
    - {block: a, nodes: 'n[1-3]'}
    - {block: b, nodes: 'n[4-6]'}
- topology: any
  flat: true
";

/// The second at which each job starts, in order of ID.
fn starts(files: &[(&str, &str)], jobs: &str, name: Option<&str>) -> Vec<u64> {
    let files = SiteFiles::read(files).unwrap();
    let fleet = Arc::new(files.fleet.as_ref().unwrap().build().unwrap());
    let site = Arc::new(files.site(&fleet, false).unwrap().0);
    let mut policy = files.policy.unwrap();
    if let Some(name) = name {
        policy = Policy { placement: policy.placement, ..Policy::named(name).unwrap() };
    }
    let workload = switchyard_traces::read("jobs", jobs.as_bytes(), &ReadOptions::default()).unwrap().0;
    let fitted = fit(workload, &JobChanges::default(), None, &fleet, &site, policy).unwrap();
    let options = ReplayOptions { site, ..ReplayOptions::default() };
    let mut spans = replay(fleet, &fitted.workload.jobs, &fitted.policy, options).unwrap().spans;
    spans.sort_by_key(|span| span.job);
    let first = spans.iter().map(|span| span.submit).min().unwrap_or(SimTime::ZERO);
    // Slurm's scheduler may take a few seconds.
    spans.iter().map(|span| span.start.since(first).as_micros() / 100_000_000 * 100).collect()
}

fn fleet(files: &[(&str, &str)]) -> (Fleet, String) {
    let files = SiteFiles::read(files).unwrap();
    (files.fleet.unwrap().build().unwrap(), files.notes.join("\n"))
}

#[test]
fn partitions_on_the_same_nodes_follow_their_own_topologies() {
    let conf = format!(
        "{NODES}PartitionName=tree Nodes=ALL\nPartitionName=block Nodes=ALL Topology=racks\n\
         PartitionName=flat Nodes=ALL Topology=any\n"
    );
    let files = [("slurm.conf", &*conf), ("topology.yaml", YAML)];
    // The first two jobs leave one node free in each block.
    let jobs = |partition| {
        format!(
            "id,submit,runtime,limit,nodes,partition\n1,0,900,900,2,block\n2,0,900,900,2,block\n3,10,50,50,2,{partition}\n"
        )
    };
    for policy in [None, Some("fcfs"), Some("easy"), Some("conservative")] {
        let third = |partition| starts(&files, &jobs(partition), policy)[2];
        assert_eq!([third("tree"), third("flat"), third("block")], [0, 0, 900], "{policy:?}");
    }
    // A job that has to wait for a block says nothing about the same job in another partition.
    for policy in [None, Some("easy"), Some("conservative")] {
        assert_eq!(
            starts(&files, &(jobs("block") + "4,10,50,50,2,flat\n"), policy),
            [0, 0, 900, 0],
            "{policy:?}"
        );
    }
    let spec = SiteFiles::read(&files).unwrap().fleet.unwrap();
    assert_eq!(spec.topology.by_partition.len(), 2);
    assert_eq!(serde_json::from_str::<FleetSpec>(&serde_json::to_string(&spec).unwrap()).unwrap(), spec);
}

#[test]
fn a_topology_that_is_not_defined_is_reported() {
    let conf = "NodeName=n[1-6] CPUs=1 Topology=racks:c,pods:a\nPartitionName=p Nodes=ALL Topology=rings\n";
    let (_, notes) = fleet(&[("slurm.conf", conf), ("topology.yaml", YAML)]);
    for note in [
        "topology racks has no block \"c\"",
        "topology pods is not defined",
        "rings of partition p is not defined",
    ] {
        assert!(notes.contains(note), "{notes}");
    }
}

#[test]
fn nodes_join_units_on_their_own_lines() {
    let conf = "NodeName=n[1-4] CPUs=1 Topology=racks:b\nNodeName=n[5-6] CPUs=1 Topology=leaves:top:s3,racks:a\n\
        PartitionName=p Nodes=ALL Topology=racks\n";
    let (fleet, _) = fleet(&[("slurm.conf", conf), ("topology.yaml", YAML)]);
    let sizes = |units: &[switchyard_model::TopologyUnit]| -> Vec<_> {
        units.iter().map(|unit| (unit.nodes.len(), unit.parent)).collect()
    };
    assert_eq!(sizes(&fleet.topology().units), [(0, None), (3, Some(0)), (1, Some(0)), (2, Some(0))]);
    assert_eq!(sizes(&fleet.topology().by_partition[0].units), [(2, None), (4, None)]);
}

#[test]
fn the_first_block_with_nodes_sets_the_base_size() {
    let sizes = |nodes: &str, blocks: &str| {
        let conf = format!("TopologyPlugin=topology/block\n{nodes}");
        fleet(&[("slurm.conf", &conf), ("topology.conf", blocks)]).0.topology().block_sizes.clone()
    };
    let blocks = "BlockName=a Nodes=n[1-4]\nBlockName=b Nodes=n[5-6]\n";
    assert_eq!(sizes(NODES, blocks), [4, 8]);
    assert_eq!(sizes(&format!("{NODES}DownNodes=n1"), blocks), [4, 8]);
    assert_eq!(sizes("NodeName=n[2-6] CPUs=1", blocks), [3, 6]);
    let many: Vec<String> = (1..=40).map(|block| format!("BlockName=b{block} Nodes=n{block}")).collect();
    assert_eq!(sizes("NodeName=n[1-40] CPUs=1", &many.join("\n")), [1, 2, 4, 8, 16]);
}

/// Jobs that ran for 900 s, each with its values for these columns.
fn sacct(columns: &str, jobs: &[&str]) -> String {
    let row = |(id, job)| format!("{id}|2026-01-05T10:00:00|00:15:00|00:15:00|COMPLETED|{job}\n");
    format!(
        "JobID|Submit|Elapsed|Timelimit|State|{columns}\n{}",
        (1..).zip(jobs).map(row).collect::<String>()
    )
}

#[test]
fn sacct_gives_the_segment_size_in_a_column() {
    let conf = format!("{NODES}PartitionName=p Nodes=ALL Topology=racks\n");
    let files = [("slurm.conf", &*conf), ("topology.yaml", YAML)];
    for (segment, start) in [("1", 0), ("", 900), ("0", 900)] {
        let jobs = sacct("SegmentSize|NNodes|NCPUS", &["|2|2", "|2|2", &format!("{segment}|2|2")]);
        assert_eq!(starts(&files, &jobs, None), [0, 0, start]);
    }
}

#[test]
fn mig_instances_are_not_whole_gpus() {
    let (whole, slice) = ("1|cpu=1,gres/gpu:a100=1,gres/gpu=1", "1|cpu=1,gres/gpu:1g.10gb=1,gres/gpu=1");
    let jobs = sacct("NNodes|ReqTRES", &[slice, slice, whole, whole]);
    let conf = "NodeName=g CPUs=8 Gres=gpu:a100:1,gpu:1g.10gb:7";
    assert_eq!(starts(&[("slurm.conf", conf)], &jobs, None), [0, 0, 0, 900]);
    let gres = "Name=gpu Type=a100 Count=1\nName=gpu Type=1g.10gb Count=7";
    assert_eq!(
        starts(&[("slurm.conf", "NodeName=g CPUs=8 Gres=gpu:8"), ("gres.conf", gres)], &jobs, None),
        [0, 0, 0, 900]
    );
}

#[test]
fn down_nodes_return_only_with_return_to_service_2() {
    let nodes = "NodeName=a CPUs=1\nNodeName=b[1-2] CPUs=1 State=DOWN\nNodeName=c CPUs=1 State=DRAIN\n";
    for (setting, count) in [(0, 1), (1, 1), (2, 3)] {
        let (fleet, notes) = fleet(&[("slurm.conf", &format!("{nodes}ReturnToService={setting}"))]);
        assert_eq!((fleet.nodes().len(), notes.contains("don't affect scheduling")), (count, setting != 2));
    }
}
