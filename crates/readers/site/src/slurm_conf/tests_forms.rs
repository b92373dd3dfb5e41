//! Alternative spellings that Slurm accepts, and rules that are only found in its source.
#![allow(clippy::unwrap_used)]

use switchyard_model::{PreemptMode, SimDuration};

use super::*;

fn read(text: &str) -> SlurmConf {
    SlurmConf::read("f", text, &mut |_| Ok(String::new())).unwrap()
}

fn said(text: &str) -> String {
    read(text).notes().iter().map(|note| note.said.as_str()).collect()
}

#[test]
fn system_reserved_resources_are_unavailable_to_jobs() {
    for (keys, cpus, memory) in [
        ("CoreSpecCount=2 MemSpecLimit=24", 12, 1000),
        ("CPUs=8 CoreSpecCount=2 MemSpecLimit=1024", 6, 1024),
        ("CpuSpecList=0-2,15 CoreSpecCount=1", 10, 1024),
        ("CpuSpecList=16", 16, 1024),
        ("CoreSpecCount=8", 14, 1024),
        ("Boards=2 SocketsPerBoard=2", 32, 1024),
    ] {
        let text = format!(
            "NodeName=DEFAULT {keys}\nNodeName=n Sockets=2 CoresPerSocket=4 ThreadsPerCore=2 RealMemory=1k"
        );
        let node = read(&text).fleet().unwrap().classes[0].node;
        assert_eq!((node.cpus, node.memory_mib), (cpus, memory), "{keys}");
    }
}

#[test]
fn partitions_follow_slurms_parser() {
    let site = read(
        "PartitionName=a Default=YES Priority=10 PriorityTier=5 MaxTime=23:59:59 PreemptMode=SUSPEND\n\
         PartitionName=DEFAULT Priority=3\nPartitionName=b Default=YES PriorityJobFactor=7 MaxNodes=1k DefaultTime=NONE",
    )
    .site_on_all();
    let (a, b) = (&site.partitions[0], &site.partitions[1]);
    assert_eq!([a.tier, a.job_factor, b.tier, b.job_factor], [10, 10, 3, 3]);
    assert_eq!((a.default, b.default, b.max_nodes), (false, true, Some(1024)));
    assert_eq!((a.max_time, a.preempt), (Some(SimDuration::from_secs(86_400)), Some(PreemptMode::Off)));
}

#[test]
fn unmodeled_settings_are_reported_unless_they_are_neutral() {
    for (text, part) in [
        ("PartitionName=default Nodes=ALL", "no partition is defined"),
        ("PartitionName=p\nPartitionName=Default Nodes=ALL", "only sets defaults"),
        ("SelectType=linear\nNodeName=n", "jobs share nodes"),
        ("SlurmctldHost=h\nNodeName=n", "SelectType is not set"),
        ("SlurmctldHost=h PriorityWeightAge=1", "PriorityType is not set"),
        ("SelectTypeParameters=CR_Core_Memory\nNodeName=n ThreadsPerCore=2", "whole cores"),
        ("NodeName= CPUs=4", "NodeName is empty"),
        ("Epilog=/bin/true", "Epilog is not modeled"),
        ("TopologyPlugin=topology/ring", "not modeled"),
        ("NodeName=n\n  CPUs=4", "CPUs is not valid on"),
        ("NodeName=n CPUs=6 Sockets=4", "Slurm would use 4"),
    ] {
        assert!(said(text).contains(part), "{text}: {}", said(text));
    }
    assert_eq!(said("OverTimeLimit=0\nPartitionName=p AllowQos=ALL MinNodes=1 LLN=no"), "");
}

#[test]
fn alternative_spellings_are_equivalent() {
    let plain = "SchedulerParameters=defer,bf_window=60\nNodeName=n[1-2],m Feature=\"a,b\" CPUs=4\n";
    let meaning =
        |text: &str| (read(text).fleet(), read(text).settings[0].value.replace(' ', ""), said(text));
    for text in [
        plain.replace('\n', "\r"),
        plain.replace(' ', "\u{a0}"),
        plain.replace('-', "\u{2013}"),
        plain.replace("\"a,b\"", "\u{201c}a,b\u{201d}"),
        plain.replace("\"a,b\"", "a,b,"),
        plain.replace('"', "'"),
        plain.replace(',', ", "),
        plain.replace("CPUs", "Gres= CPUs"),
        plain.replace(',', ",\\\n   "),
        plain.replace("n[1-2],m", "\"n[1-2] m\""),
        format!("\u{feff}```ini\n{plain}\u{200b}```\n\u{1a}"),
    ] {
        assert_eq!(meaning(&text), meaning(plain), "{text}");
        assert!(crate::is_slurm_conf(&text), "{text}");
    }
}

#[test]
fn scontrol_output_is_read_as_a_configuration() {
    let text = "$ scontrol show config\nConfiguration data as of 2026-01-05T10:00:00\nBOOT_TIME = 2026-01-01T00:00:00\n\
        KillWait     = 45 sec\nLicenses     = (null)\nOverTimeLimit = 0 min\nPriorityFlags =\nPriorityType = priority/multifactor\n\
        PriorityWeightFairShare = 7\nSlurmctldHost[0] = head(10.0.0.1)\n\nCgroup Support Configuration:\n\
        ConstrainCores = yes\n\nSlurmctld(primary) at head is UP\nPartitionName=p\n";
    let conf = read(text);
    let settings: Vec<_> = conf.settings.iter().map(|one| (&*one.value, one.at.line)).collect();
    assert_eq!(settings, [("45", 4), ("priority/multifactor", 8), ("7", 9)]);
    assert_eq!(
        said(text),
        "these settings don't affect scheduling (line numbers in parentheses): SlurmctldHost (10)."
    );
    assert!(crate::is_slurm_conf(text) && conf.licences.is_empty() && conf.partitions.len() == 1);
    assert_eq!(read("KillWait   = 5 sec\n").settings[0].value, "5");
}

#[test]
fn other_resources_may_have_counts_with_units() {
    let gres = GresConf::read("g", "Count=4G Name=bandwidth Flags=CountOnly", &mut |_| Ok(String::new()));
    assert_eq!(gres.unwrap().gpus, []);
}

#[test]
fn includes_that_multiply_are_refused() {
    let mut include =
        |name: &str| Ok(format!("Include {name}x\n").repeat(if name.len() < 15 { 9 } else { 0 }));
    let error = SlurmConf::read("f", "Include x", &mut include).unwrap_err();
    assert!(error.to_string().contains("at most 10000 files"), "{error}");
}
