//! Tests a complete handwritten `slurm.conf`, and the error messages.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use switchyard_model::{Fleet, FleetSpec, NodeId, PreemptMode, Resources, SimDuration};

use super::*;

const CONF: &str = "\
# The whole of it
ClusterName=alpha
SlurmctldHost=head(10.0.0.1)
SlurmUser=slurm   # who
PRIORITYTYPE=priority/multifactor
PriorityWeightAge = 1000
PriorityWeightTRES=CPU=100,GRES/gpu=2000
SchedulerParameters=bf_interval=60,\\
bf_window=2880
SelectType=select/cons_tres
SelectTypeParameters=CR_Core_Memory
Licenses=fluent:30,ansys
OverTimeLimit=5
Bogus=1
NodeName=DEFAULT RealMemory=512000 State=UNKNOWN
NodeName=cpu[01-03] Sockets=2 CoresPerSocket=16 ThreadsPerCore=2 Feature=ib,intel Weight=10
NodeName=gpu[1-2] CPUs=64 Gres=gpu:a100:8(S:0-1),nvme:1 RealMemory=1024000 NodeAddr=10.0.1.[1-2]
NodeSet=fast Feature=ib
PartitionName=DEFAULT State=UP MaxTime=1-00:00:00
PartitionName=cpu Nodes=fast Default=YES
PartitionName=gpu Nodes=gpu[1-3] PriorityTier=10 DefaultTime=30 PriorityJobFactor=50 PreemptMode=OFF OverSubscribe=EXCLUSIVE MaxNodes=2
PartitionName=all Nodes=ALL MaxTime=INFINITE GraceTime=300 AllowQos=big State=DOWN
";

fn no_include(_: &str) -> Result<String, String> {
    Err("there is no such file".to_owned())
}

fn read(text: &str) -> Result<SlurmConf, String> {
    SlurmConf::read("slurm.conf", text, &mut no_include).map_err(|error| error.to_string())
}

fn said(notes: &[Note]) -> Vec<String> {
    notes.iter().map(ToString::to_string).collect()
}

fn alpha() -> (SlurmConf, Fleet) {
    let conf = read(CONF).unwrap();
    let fleet = conf.fleet().unwrap().build().unwrap();
    (conf, fleet)
}

#[test]
fn scheduler_settings_are_passed_on_as_text() {
    let conf = read(CONF).unwrap();
    let settings: Vec<(&str, &str, u64)> =
        conf.settings.iter().map(|one| (one.key, one.value.as_str(), one.at.line)).collect();
    assert_eq!(settings[0], ("PriorityType", "priority/multifactor", 5));
    assert_eq!(settings[1], ("PriorityWeightAge", "1000", 6));
    assert_eq!(settings[2], ("PriorityWeightTRES", "CPU=100,GRES/gpu=2000", 7));
    assert_eq!(settings[3], ("SchedulerParameters", "bf_interval=60,bf_window=2880", 8));
}

#[test]
fn nodes_keep_their_configured_names() {
    let (_, fleet) = alpha();
    let names: Vec<&str> = fleet.nodes().iter().map(|node| &*node.name).collect();
    assert_eq!((fleet.name(), names), ("alpha", vec!["cpu01", "cpu02", "cpu03", "gpu1", "gpu2"]));
    assert_eq!(fleet.nodes()[0].capacity, Resources { cpus: 64, gpus: 0, memory_mib: 512_000 });
    assert_eq!(fleet.nodes()[4].capacity, Resources { cpus: 64, gpus: 8, memory_mib: 1_024_000 });
    assert_eq!(fleet.nodes()[4].gpu_model.as_deref(), Some("a100"));
    assert_eq!(fleet.nodes()[1].features.iter().map(|name| &**name).collect::<Vec<_>>(), ["ib", "intel"]);
}

#[test]
fn partitions_find_their_nodes() {
    let (conf, fleet) = alpha();
    let (site, notes) = conf.site(&fleet);
    let [cpu, gpu, all] = site.partitions.as_slice() else { panic!("{:?}", site.partitions) };
    assert_eq!(cpu.nodes, Some((0..3).map(NodeId).collect()));
    assert!(cpu.default && !cpu.exclusive && !cpu.down);
    assert_eq!(cpu.max_time, Some(SimDuration::from_secs(86_400)));
    assert_eq!(gpu.nodes, Some(vec![NodeId(3), NodeId(4)]));
    assert_eq!((gpu.tier, gpu.job_factor, gpu.preempt), (10, 50, Some(PreemptMode::Off)));
    assert_eq!(gpu.default_time, Some(SimDuration::from_secs(1800)));
    assert_eq!((gpu.exclusive, gpu.max_nodes), (true, Some(2)));
    assert_eq!((&all.nodes, all.max_time, all.grace), (&None, None, SimDuration::from_secs(300)));
    assert!(all.down);
    assert_eq!(site.licences, [("ansys".into(), 1), ("fluent".into(), 30)].into());
    assert_eq!(
        said(&notes),
        ["slurm.conf, line 21: partition gpu lists nodes that are not in the cluster: gpu3."]
    );
}

#[test]
fn another_cluster_is_reported_where_the_partitions_do_not_fit() {
    let conf = read(CONF).unwrap();
    let (site, notes) = conf.site(&FleetSpec::seed_lab().build().unwrap());
    assert_eq!(site.partitions[1].nodes, Some(Vec::new()));
    assert_eq!(
        said(&notes),
        [
            "slurm.conf, line 20: partition cpu has no nodes, so its jobs never start.",
            "slurm.conf, line 21: partition gpu lists nodes that are not in the cluster: gpu1, gpu2, gpu3; it has no nodes left, so its jobs never start.",
        ]
    );
}

#[test]
fn site_on_all_gives_every_partition_all_nodes() {
    let site = read(CONF).unwrap().site_on_all();
    assert!(site.partitions.iter().all(|partition| partition.nodes.is_none()));
    assert_eq!((site.partitions[1].tier, site.licences.len()), (10, 2));
}

#[test]
fn unused_settings_are_reported_with_their_line() {
    assert_eq!(
        said(&alpha().0.notes()),
        [
            "slurm.conf, line 13: OverTimeLimit is not modeled, so the real schedule may differ.",
            "slurm.conf, line 14: Bogus is not a recognized slurm.conf(5) parameter and is ignored.",
            "slurm.conf, line 17: Gres=nvme is not modeled, so the real schedule may differ.",
            "slurm.conf, line 22: AllowQos of partition all is not modeled, so the real schedule may differ.",
            "slurm.conf, line 16: with CR_Core, Slurm allocates whole cores of 2 CPUs. In the simulation, jobs get only the CPUs they request.",
            "slurm.conf, line 16: Weight on a NodeName line is not modeled, so the real schedule may differ.",
            "slurm.conf, line 3: these settings don't affect scheduling (line numbers in parentheses): SlurmctldHost (3), SlurmUser (4), NodeAddr on a NodeName line (17).",
        ]
    );
}

#[test]
fn whole_nodes_and_memory_that_is_not_counted() {
    let text = "SelectType=select/linear\nSelectTypeParameters=CR_CPU\nNodeName=n[0-1] CPUs=2 RealMemory=10\nPartitionName=p Nodes=ALL";
    let conf = read(text).unwrap();
    let fleet = conf.fleet().unwrap().build().unwrap();
    assert_eq!(fleet.nodes()[0].capacity.memory_mib, 1 << 40);
    assert!(conf.site(&fleet).0.partitions[0].exclusive);
    assert_eq!(
        said(&conf.notes()),
        [
            "slurm.conf, line 2: SelectTypeParameters=CR_CPU doesn't track memory, so jobs get as much as they request."
        ]
    );
}

#[test]
fn includes_work_but_cannot_recurse_forever() {
    let mut include = |file: &str| match file {
        "nodes.conf" => Ok("NodeName=n1 CPUs=4\nKillWait=40".to_owned()),
        "loop.conf" => Ok("include loop.conf".to_owned()),
        _ => Err("there is no such file".to_owned()),
    };
    let conf = SlurmConf::read("slurm.conf", "KillWait=30\nInclude nodes.conf", &mut include).unwrap();
    assert_eq!(conf.fleet().unwrap().classes[0].count, 1);
    assert_eq!(conf.setting("killwait").unwrap().value, "40");
    assert_eq!(
        said(&conf.notes()),
        ["nodes.conf, line 2: KillWait is also set in slurm.conf, line 1; this value takes precedence."]
    );
    let mut said = |text| SlurmConf::read("slurm.conf", text, &mut include).unwrap_err().to_string();
    insta::assert_snapshot!(said("\ninclude gone.conf"), @"slurm.conf, line 2: can't include gone.conf: there is no such file");
    assert!(said("include loop.conf").ends_with("check for files that include each other"));
}

#[test]
fn errors_have_a_position_and_a_remedy() {
    let refused = |text: &str| read(text).unwrap_err();
    assert_eq!(refused("A=1\njust words"), "slurm.conf, line 2: expected Key=value, found \"just words\"");
    for (text, expected) in [
        ("NodeName=n[1- CPUs=1", "NodeName must be a list of names, such as n[01-16],login; found \"n[1-\""),
        ("NodeName=n1 CPUs=many", "CPUs must be a positive whole number; found \"many\""),
        ("NodeName=n1 CPUs=0", "CPUs must be a positive whole number; found \"0\""),
        ("NodeName=n1 Gres=gpu:a:b:c", "Gres must be a list of name[:type]:count; found \"gpu:a:b:c\""),
        (
            "NodeName=n1 Gres=gpu:99999999999",
            "Gres must be a list of name[:type]:count; found \"gpu:99999999999\"",
        ),
        ("NodeName=n1 Gres=gpu:65", "class \"n1\" has 65 GPUs per node; up to 64 are supported"),
        ("NodeName=n1 CPUs=70000", "class \"n1\" has 70000 CPUs per node; up to 65536 are supported"),
        ("A=\0", "found a null byte; the file is binary, corrupted or encoded as UTF-16"),
        ("NodeName=n1 RealMemory=-1", "RealMemory must be a number of megabytes; found \"-1\""),
        ("NodeName=n[0-9999999]", "\"n[0-9999999]\" expands to more than 1048576 nodes"),
        ("NodeName=n[1-3],n2", "node n2 is already defined; node names must be unique"),
        (
            "PartitionName=p MaxTime=soon",
            "MaxTime must be a duration, such as 7-00:00:00 or INFINITE; found \"soon\"",
        ),
        (
            "PartitionName=p PriorityTier=70000",
            "PriorityTier must be a whole number up to 65535; found \"70000\"",
        ),
        ("PartitionName=p Default=maybe", "Default must be YES or NO; found \"maybe\""),
        ("Licenses=a:b", "Licenses must be a list of name:count; found \"a:b\""),
    ] {
        assert_eq!(refused(text), format!("slurm.conf, line 1: {expected}"));
    }
    assert!(refused("PartitionName=p\nPartitionName=p").contains("partition p is already defined"));
}

/// The configuration of a cluster that real schedules were recorded on.
#[test]
fn a_real_file() {
    let conf = read(&switchyard_test_data::recording("slurm/slurm.conf")).unwrap();
    let fleet = conf.fleet().unwrap().build().unwrap();
    assert_eq!((fleet.nodes().len(), fleet.capacity().cpus, &*fleet.nodes()[3].name), (4, 8, "n3"));
    let (site, notes) = conf.site(&fleet);
    assert_eq!((site.partitions.len(), notes.len()), (1, 0));
    assert_eq!(site.partitions[0].nodes, Some((0..4).map(NodeId).collect()));
    assert_eq!(conf.setting("KillWait").unwrap().value, "5");
    assert!(conf.notes().iter().all(|note| !note.said.starts_with("there is no")), "{:?}", conf.notes());
}

proptest::proptest! {
    /// Any input is either read or rejected with an error.
    #[test]
    fn no_input_causes_a_panic(
        words in proptest::collection::vec("(NodeName|PartitionName|NodeSet|Nodes|CPUs|Gres|Licenses|State)?[=,:(\\[\\]0-9a-c#\"\\\\ -]{0,8}\n?", 0..30),
    ) {
        if let Ok(conf) = SlurmConf::read("any", &words.concat(), &mut no_include) {
            let fleet = conf.fleet().and_then(|spec| spec.build().ok());
            conf.site(&fleet.unwrap_or(FleetSpec::seed_lab().build().unwrap()));
            conf.notes();
        }
    }
}
