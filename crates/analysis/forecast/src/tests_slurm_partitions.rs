//! Slurm's topologies and partition limits in snapshots. It is 12:00, and all jobs run to their time limits.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use super::*;

const BLOCKS: &str =
    "BlockName=a BlockIndex=0 Nodes=n[1-2] BlockSize=2\nBlockName=b BlockIndex=1 Nodes=n[3-4] BlockSize=2\n";
const YAML: &str = "\
- topology: any
  cluster_default: true
  flat: true
- topology: racks
  block:
    block_sizes: [2]
    blocks:
    - {block: a, nodes: 'n[1-2]'}
    - {block: b, nodes: 'n[3-4]'}
";

/// Four nodes in partition p, which has these `settings`. Jobs fill the `busy` nodes until 15:00, and job 9 has this `request`.
fn cluster(settings: &str, busy: &[u32], request: &str) -> String {
    let usual = "UserId=ann Account=lab QOS=normal Priority=5 Partition=p NumNodes=1 NumCPUs=8";
    let mut text = format!(
        "NodeName=n[1-4] CPUTot=8 RealMemory=8000\nPartitionName=p {settings} Nodes=n[1-4] TotalNodes=4\n\
         JobId=9 {request} JobState=PENDING TimeLimit=01:00:00 SubmitTime=2026-01-05T11:59:50 {usual}\n"
    );
    for node in busy {
        text += &format!(
            "JobId={node} JobState=RUNNING NodeList=n{node} TimeLimit=04:00:00 SubmitTime=2026-01-05T11:00:00 \
             StartTime=2026-01-05T11:00:00 {usual}\n"
        );
    }
    format!("Mon Jan  5 12:00:00 2026\n{text}")
}

/// Two nodes are free, one in each block, and job 9 needs two.
fn scattered(settings: &str) -> String {
    cluster(settings, &[1, 3], "NumNodes=2 NumCPUs=16")
}

fn forecast(text: &str, others: &[(&str, &str)]) -> (Arc<LiveCluster>, Answer) {
    let files = [("cluster.txt", text)].into_iter().chain(others.iter().copied());
    let files: Vec<_> = files.map(|(name, text)| (name, text.as_bytes())).collect();
    let live = Arc::new(LiveCluster::read(&files).unwrap());
    let question = Question { find: "9".into(), rows: 9, draws: Some(0), ..Question::default() };
    let answer = Forecaster::new(Arc::clone(&live)).unwrap().answer(&question).unwrap();
    (live, answer)
}

/// The start time of job 9. Asserts that the forecast reports no missing facts.
#[track_caller]
fn start(text: &str, others: &[(&str, &str)]) -> String {
    let (live, answer) = forecast(text, others);
    assert_eq!(answer.unknowns, []);
    answer.rows[0].start.by_limits.words(&live)
}

#[track_caller]
fn says(text: &str, others: &[(&str, &str)], words: &str) {
    let headline = forecast(text, others).1.headline;
    assert!(headline.contains(words), "{headline}");
}

#[test]
fn printed_blocks_apply_whatever_the_configuration_says() {
    let flat = "Configuration data as of 2026-01-05T12:00:00\nTopologyPlugin = topology/flat\n";
    let conf = "NodeName=n[1-4] CPUs=8 RealMemory=8000\n";
    assert_eq!(start(&scattered(""), &[]), "12:00");
    assert_eq!(start(&scattered(""), &[("topology.txt", BLOCKS)]), "15:00");
    assert_eq!(start(&scattered(""), &[("topology.txt", BLOCKS), ("config.txt", flat)]), "15:00");
    assert_eq!(start(&scattered(""), &[("topology.txt", BLOCKS), ("slurm.conf", conf)]), "15:00");
}

#[test]
fn a_partition_uses_the_topology_that_it_names() {
    let yaml = [("topology.yaml", YAML)];
    assert_eq!(start(&scattered(""), &yaml), "12:00");
    assert_eq!(start(&scattered("Topology=racks"), &yaml), "15:00");
    let conf = "NodeName=n[1-4] CPUs=8 RealMemory=8000\nPartitionName=p Nodes=ALL\n";
    assert_eq!(start(&scattered("Topology=racks"), &[yaml[0], ("slurm.conf", conf)]), "15:00");
    let bundle = format!(
        "# switchyard-snapshot 1\n[topoconf]\n%YAML 1.1\n---\n{YAML}...\n[jobs]\n{}[end]\n",
        scattered("Topology=racks")
    );
    assert_eq!(start(&bundle, &[]), "15:00");
    says(&scattered("Topology=racks"), &[], "uses topology \"racks\", which these files don't describe");
    let ring = "- {topology: r, ring: {rings: [{ring: a, nodes: 'n[1-4]'}]}}";
    says(&scattered(""), &[("topology.yaml", ring)], "doesn't model topology/ring");
}

#[test]
fn nodes_join_the_blocks_that_their_lines_name() {
    let nodes = "NodeName=n[1,3] Topology=racks:a CPUTot=8 RealMemory=8000\nNodeName=n[2,4] Topology=racks:b";
    let text = scattered("Topology=racks").replace("NodeName=n[1-4]", nodes);
    assert_eq!(start(&text, &[("topology.yaml", YAML)]), "12:00");
    // The nodes' `Topology` fields also supply the topology name that the output of `scontrol show topology` lacks.
    let named = "NodeName=n[1-2] Topology=racks:a CPUTot=8 RealMemory=8000\nNodeName=n[3-4] Topology=racks:b";
    assert_eq!(start(&text.replace(nodes, named), &[("topology.txt", BLOCKS)]), "15:00");
    says(
        &scattered("").replace("NodeName=n[1-4]", nodes),
        &[],
        "blocks or switches that these files don't describe",
    );
}

#[test]
fn segments_can_be_spread_or_consolidated() {
    let start = |busy: &[u32], option: &str| {
        let request = format!("NumNodes=2 NumCPUs=16 SegmentSize=1 {option}");
        start(&cluster("", busy, &request), &[("topology.txt", BLOCKS)])
    };
    assert_eq!([start(&[3, 4], ""), start(&[3, 4], "SpreadSegments=Yes")], ["12:00", "15:00"]);
    assert_eq!([start(&[1, 3], ""), start(&[1, 3], "ConsolidateSegments=Yes")], ["12:00", "15:00"]);
}

#[test]
fn the_limit_that_a_job_exceeds_is_named() {
    let account = "Reason=Job's_account_not_permitted_to_use_this_partition_(p_allows_physics_not_lab)";
    for (settings, request, asked, has) in [
        ("MaxNodes=3", "Reason=PartitionNodeLimit NumNodes=50", "Requests 50 nodes", "MaxNodes=3"),
        ("MaxNodes=3", "Reason=PartitionNodeLimit NumNodes=2-4", "Requests up to 4 nodes", "MaxNodes=3"),
        ("", "Reason=PartitionNodeLimit NumNodes=5", "Requests 5 nodes", "only 4"),
        ("MinNodes=2", "Reason=PartitionNodeLimit", "Requests 1 node", "MinNodes=2"),
        ("MinNodes=2", "NumNodes=1-1", "Requests 1 node", "MinNodes=2"),
        ("", "Reason=PartitionConfig NumCPUs=40", "Requests 40 CPUs", "only 32"),
        (
            "MaxCPUsPerNode=4",
            "Reason=PartitionConfig NumNodes=1-1",
            "Requests 8 CPUs on at most 1 node",
            "MaxCPUsPerNode=4",
        ),
        (
            "MaxMemPerNode=1000",
            "Reason=MaxMemPerLimit MinMemoryNode=2G",
            "Requests 2048 MiB of memory per node",
            "MaxMemPerNode=1000",
        ),
        ("AllowAccounts=physics", account, "Uses account \"lab\"", "AllowAccounts=physics"),
        ("AllowQos=ALL DenyQos=normal", "", "Uses QOS \"normal\"", "DenyQos=normal"),
    ] {
        let (_, answer) = forecast(&cluster(settings, &[], request), &[]);
        let expected = format!(
            "Your job 9 will not start unless something changes. {asked}, but partition \"p\" has {has}."
        );
        assert_eq!(answer.headline, expected);
    }
}

#[test]
fn a_limit_that_slurm_waives_does_not_block_a_job() {
    assert_eq!(start(&cluster("MinNodes=2", &[1, 2, 3, 4], "Reason=Resources NumNodes=1-1"), &[]), "15:00");
    let qos = [("qos.txt", "Name|Flags|MaxWall\nnormal|PartitionMinNodes,PartitionTimeLimit|\n")];
    assert_eq!(start(&cluster("MinNodes=2 MaxTime=00:10:00", &[], "NumNodes=1-1"), &qos), "12:00");
}

#[test]
fn an_inactive_partition_and_nodes_that_are_too_small_explain_their_reasons() {
    for (text, cause) in [
        (cluster("State=INACTIVE", &[], "Reason=PartitionInactive"), "Partition \"p\" is"),
        (cluster("", &[], "Reason=PartitionConfig NumNodes=1-1 NumCPUs=16 MinCPUsNode=16"), "Can never run"),
    ] {
        let headline = forecast(&text, &[]).1.headline;
        let expected = format!("Your job 9 will not start unless something changes. {cause}");
        assert!(headline.starts_with(&expected), "{headline}");
    }
    says(&cluster("", &[], "Reason=PartitionNodeLimit"), &[], "Slurm reports PartitionNodeLimit, so the job");
}

#[test]
fn a_cluster_may_have_scaled_to_zero() {
    let queue =
        "JOBID PARTITION NAME USER ST TIME NODES NODELIST(REASON)\n9 p a ann PD 0:00 2 (PartitionConfig)\n";
    let empty =
        "PARTITION AVAIL  TIMELIMIT  NODES  STATE NODELIST\np*           up   infinite      0    n/a \n";
    let beside = format!("{empty}q            up   infinite      2   idle n[1-2]\n");
    for (nodes, count) in
        [(empty, ": 0 nodes, "), ("No nodes in the system\n", ": 0 nodes, "), (&beside, ": 2 nodes, ")]
    {
        let (live, answer) = forecast(queue, &[("sinfo.txt", nodes)]);
        assert!(
            answer.headline.ends_with("Partition \"p\" has no nodes at the moment."),
            "{}",
            answer.headline
        );
        assert!(live.summary().contains(count), "{}", live.summary());
    }
}

#[test]
fn a_job_of_a_higher_tier_is_named_as_the_obstacle() {
    let owner = "PartitionName=owner PriorityTier=9 Nodes=n[1-4] TotalNodes=4\n\
        JobId=8 JobState=PENDING UserId=bob Priority=1 Partition=owner NumNodes=4 NumCPUs=32 TimeLimit=02:00:00 \
        SubmitTime=2026-01-05T11:59:50\n";
    let text = cluster("", &[1], "TimeLimit=08:00:00") + owner;
    assert_eq!(start(&text, &[]), "17:00");
    let reason = forecast(&text, &[]).1.why;
    assert!(reason.starts_with("Fits, but could delay job 8."), "{reason}");
}
