//! One sample of each kind of file.

#![allow(clippy::unwrap_used, clippy::panic)]

use std::assert_matches;

use super::FileKind::*;
use super::*;

const KINDS: [(&str, FileKind); 41] = [
    ("; x\n1 2 3 4 5 6\n", Jobs(Format::Swf)),
    ("JobID|State\n", Jobs(Format::Sacct)),
    (r#"{"jobs": [], "profiles": {"workload": {}}}"#, Jobs(Format::Batsim)),
    (r#"{"format":"switchyard-jobs"}"#, Jobs(Format::Json)),
    ("JobID|Partition|AllocTRES\n1|burst|billing=1,cpu=1\n", Jobs(Format::Sacct)),
    ("JobID,JobName,ReqTRES,Start\n1,a,cpu=1,1970-01-01T03:00:00\n", Jobs(Format::Sacct)),
    (r#"{"version": 1, "profiles": "mixed"}"#, Scenario),
    ("JobID|Elapsed\n1|01:00:00\n", Jobs(Format::Sacct)),
    (r#"{"version": 1, "hardware": {"base": "dgx-h100"} "seed": 1}"#, Scenario),
    ("submit,runtime,cpus\n", Jobs(Format::Csv)),
    ("Job,Length\n0,4\n", Jobs(Format::Csv)),
    ("sn,cpu_milli,memory_mib,gpu,model\n", PodNodes),
    ("name,cpu_milli,memory_mib,num_gpu,gpu_milli\n", Pods),
    ("time,requests\n0:00,4\n1:00,9\n", Demand),
    ("NodeName|Start|End|State|Reason\n", Downtime(Table::Events)),
    ("  88120  accel interact  dana PD  0:00  1 (Resources)\n", Snapshot(Part::Queue)),
    ("jobid,partition,state,nodelist(reason)\n1,a,RUNNING,n1\n", Snapshot(Part::Queue)),
    (r#"{"jobs": [{"job_id": 1, "job_state": "PENDING"}]}"#, QueueJson),
    ("Configuration data as of 2026-01-05T08:00:00\nClusterName = x\n", PrintedConf(Part::Configuration)),
    ("apiVersion: v1\nkind: Node\n", Snapshot(Part::Kubernetes)),
    ("apiVersion: v1\nkind: KubeSchedulerConfiguration\n", SchedulerConfiguration),
    ("NAME READY STATUS RESTARTS AGE\n", KubectlText("a table from kubectl get")),
    ("# c\nClusterName=x\n\nNodeName=n[1-2] CPUs=4\n", SlurmConf),
    ("SchedulerParameters=bf_window=1,\\\n  bf_interval=2\nNodeName=n1 \\\n CPUs=4 \\\n Weight\n", SlurmConf),
    ("NodeName=n[0-3] Gres=gpu:8\n", SlurmConf),
    ("# c\nSwitchName=s0 Nodes=n[0-3]\n", TopologyConf),
    ("BlockName=b0 Nodes=n[0-17]\n", TopologyConf),
    ("---\n- topology: t\n  flat: true\n", TopologyConf),
    ("NodeName=n[0-3] Name=gpu Type=a100 File=/dev/nvidia[0-7]\n", GresConf),
    ("AutoDetect=nvml\n", GresConf),
    ("---\ntopology:\n  racksPerSwitch: 2\nnodeClasses: []\n", FleetYaml),
    (r#"{"name":"x","classes":[{"nodes_per_rack":4}]}"#, FleetJson),
    (r#"{"typo": 1, "qos": []}"#, Site),
    (r#"{"version": 1, "base": "dgx-h100"}"#, Hardware),
    (r#"{"version": 1 "base": "dgx-h100"}"#, Hardware),
    (r#"{"version": 1, "hardware": {"base": "dgx-h100"}}"#, Scenario),
    (r#"{"version": 1, "queues": {"objects": [{"apiVersion": "v1", "kind": "Queue"}]}}"#, Scenario),
    ("// A lab\n{\"title\": \"a\", \"lab\": 1, \"scenario\": {\"workload\"", Lab),
    ("```json\n{\"lab\": 1}\n```", Lab),
    (r#"{"incident": 1, "canary": "a"}"#, Incident),
    ("Dear teacher,\nBEGIN-SWITCHYARD-SUBMISSION\n", Submission),
];

#[test]
fn every_kind_is_recognized_from_its_first_lines() {
    for (text, kind) in KINDS {
        assert_eq!(classify("f", text), Ok(kind), "{text}");
    }
}

#[test]
fn a_name_decides_for_a_configuration_without_settings() {
    let kinds =
        ["etc/slurm.conf", "gres.conf", "topology.conf"].map(|name| classify(name, "# none\n").unwrap());
    assert_eq!(kinds, [SlurmConf, GresConf, TopologyConf]);
    assert_eq!(classify("slurm-with-gres.conf", "ClusterName=x\n"), Ok(SlurmConf));
}

#[test]
fn other_files_are_not_blamed_for_being_bad_traces() {
    let kind = |text| match classify("f", text) {
        Err(ReadError::OtherKind { kind, .. }) => kind,
        other => panic!("{other:?}"),
    };
    assert_eq!(kind("42 short ines PD PartitionTimeLimit 3:00:00\n"), "squeue output without its header");
    assert_eq!(
        kind("P1 → Arrival Time: 0, Burst Time: 4\nP2 → Arrival Time: 1, Burst Time: 3\n"),
        "a list of labeled values, not a table"
    );
    assert_matches!(classify("f", "hello\n"), Err(ReadError::UnknownFormat { .. }));
    assert_matches!(classify("f", " \n"), Err(ReadError::Empty { .. }));
    assert_matches!(classify("f", "<!DOCTYPE html>\n<html lang=\"en\">\n"), Err(ReadError::WebPage { .. }));
}

#[test]
#[allow(clippy::disallowed_methods, reason = "the test reads the site's own files")]
fn every_scenario_and_lab_of_the_site_is_recognized() {
    for (folder, kind) in [("scenarios", Scenario), ("labs", Lab)] {
        let files =
            std::fs::read_dir(format!("{}/../../../traces/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
        for path in files.map(|entry| entry.unwrap().path()) {
            let is_list = ["index.json", "glossary.json"].iter().any(|name| path.ends_with(name));
            if path.extension().is_some_and(|extension| extension == "json") && !is_list {
                assert_eq!(kind_of("f", &std::fs::read(&path).unwrap()), Ok(kind), "{}", path.display());
            }
        }
    }
}
