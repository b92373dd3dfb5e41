//! Slurm's schedulers from the command line: published rows, a cluster's own `slurm.conf`, preemption.

use crate::common::{error_in, figures, file, lines_with, scratch, switchyard};
use switchyard_test_data::recording_path;

fn lab(args: &[&str]) -> serde_json::Value {
    figures(&[&["replay", "--generate", "seed-lab:300:5", "--policy", "seed-lab"], args].concat())
}

fn fixed(value: &serde_json::Value, unit: f64, digits: usize) -> String {
    format!("{:.digits$}", value.as_f64().unwrap() / unit)
}

/// Utilization in percent, mean and 95th percentile wait in minutes, and bounded slowdown. The lab only counts last attempts.
fn row(figures: &serde_json::Value) -> String {
    let of = |key: &str, unit, digits| fixed(&figures[key], unit, digits);
    format!(
        "{} / {} / {} / {}",
        of("cpu_effective_share", 0.01, 1),
        of("mean_to_last_start_s", 60.0, 1),
        of("p95_to_last_start_s", 60.0, 1),
        of("slowdown_last_attempt", 1.0, 2)
    )
}

/// The sweep of the job-size weight that slurm-scheduler-lab publishes for its default.
#[test]
fn the_published_sweep() {
    for (weight, expected) in [
        ("0", "85.4 / 376.3 / 2038.7 / 51.74"),
        ("1000", "83.8 / 393.9 / 2091.2 / 53.68"),
        ("10000", "83.0 / 396.1 / 1840.2 / 42.03"),
        ("100000", "96.6 / 1304.1 / 2138.7 / 183.91"),
    ] {
        assert_eq!(row(&lab(&["--param", &format!("PriorityWeightJobSize={weight}")])), expected);
    }
    assert_eq!(row(&lab(&["--limits", "exact"])), "93.4 / 768.5 / 2049.2 / 83.31");
}

/// The lab's row for preemption by quality of service with requeue and five minutes of grace. Its backfill doesn't preempt.
#[test]
fn the_published_preemption() {
    let figures =
        lab(&["--preempt", "qos", "--param", "GraceTime=300", "--param", "bf_preempt=0", "--metrics"]);
    assert_eq!(row(&figures), "89.4 / 467.4 / 1702.3 / 59.06");
    assert_eq!(figures["policy"], "seed-lab+PreemptType=preempt/qos+GraceTime=300+bf_preempt=0");
    let metric = |key: &str| &figures["metrics"][key]["value"];
    assert_eq!((metric("backfilled"), metric("backfill_starts")), (&225.0.into(), &259.0.into()));
    assert_eq!(
        (&figures["preemptions"], fixed(metric("makespan"), 3600.0, 2)),
        (&38.into(), "44.43".to_owned())
    );
    assert_eq!(
        (fixed(metric("lost_cpus"), 1.0, 1), fixed(metric("lost_gpus"), 1.0, 1)),
        ("159.0".into(), "15.8".into())
    );
    assert_eq!(
        (fixed(metric("locked_cpus"), 1.0, 1), fixed(metric("locked_gpus"), 1.0, 1)),
        ("37.6".into(), "4.5".into())
    );
}

/// The settings of slurm-scheduler-lab as a `slurm.conf`.
const LAB: &str = "\
ClusterName=lab
SlurmctldHost=head
SchedulerType=sched/backfill
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
SchedulerParameters=bf_interval=30,\\
bf_window=1440,bf_wndow=3
PriorityType=priority/multifactor
PriorityWeightAge=1000
PriorityWeightFairshare=10000
PriorityWeightJobSize=10000
PriorityWeightPartition=1000
PriorityWeightQOS=10000
PriorityMaxAge=7-0
OverTimeLimit=5
Include machines.conf
";
const MACHINES: &str = "NodeName=n[01-16] Sockets=2 CoresPerSocket=4 Gres=gpu:2 RealMemory=64000\nPartitionName=all Nodes=ALL Default=YES\n";

#[test]
fn a_clusters_own_configuration() {
    file("machines.conf", MACHINES);
    let conf = file("lab.conf", LAB);
    let args = ["replay", "--generate", "seed-lab:300:5", "--slurm-conf", &conf];
    // The lab plans on the lowest-numbered nodes, whereas Slurm picks those that become free first.
    let said = switchyard(&[&args[..], &["--param", "plan_on=lowest", "--json"]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    let figures: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    // The three accounts have equal shares, which is the default for unlisted accounts.
    assert_eq!(row(&figures), row(&lab(&[])));
    assert_eq!(
        (&figures["policy"], &figures["discipline"]),
        (&"slurm-conf+plan_on=lowest".into(), &"slurm".into())
    );
    assert_eq!(
        (&figures["nodes"], &figures["cpus"], &figures["gpus"]),
        (&16.into(), &128.into(), &32.into())
    );
    insta::assert_snapshot!(lines_with(&said.err, "lab.conf, line"), @r#"
    lab.conf, line 5: SelectTypeParameters=CR_Core doesn't track memory, so jobs get as much as they request.
    lab.conf, line 15: OverTimeLimit is not modeled, so the real schedule may differ.
    lab.conf, line 2: these settings don't affect scheduling (line numbers in parentheses): SlurmctldHost (2).
    lab.conf, line 6: unknown scheduler parameter "bf_wndow"; check its spelling in slurm.conf(5).
    "#);
}

#[test]
fn a_configuration_can_be_overridden_or_used_only_for_its_nodes() {
    file("machines.conf", MACHINES);
    let conf = file("changed.conf", LAB);
    let with = |args: &[&str]| {
        figures(&[&["replay", "--generate", "seed-lab:300:5", "--slurm-conf", &conf], args].concat())
    };
    let changed = with(&["--param", "PriorityWeightJobSize=0", "--placement", "best-fit"]);
    assert_eq!(changed["policy"], "slurm-conf+placement=best-fit+PriorityWeightJobSize=0");
    assert_ne!(row(&changed), row(&lab(&[])));
    let easy = with(&["--policy", "seed-lab-easy"]);
    assert_eq!((&easy["policy"], &easy["nodes"]), (&"seed-lab-easy".into(), &16.into()));
    assert_eq!(with(&["--nodes", "8", "--cpus", "16", "--gpus", "4"])["nodes"], 8);
}

/// With two single-node partitions, a job goes to the default one even if the other is free.
#[test]
fn partitions_hold_jobs_apart() {
    let conf = file(
        "split.conf",
        "NodeName=a,b CPUs=1\nPartitionName=left Nodes=a Default=YES MaxTime=2\nPartitionName=right Nodes=b\n",
    );
    let row = |job: u32, limit: u32| format!("{job} {job} -1 50 1 -1 -1 1 {limit} -1 1 7 3 -1 -1 -1 -1 -1\n");
    let trace = file("split.swf", &format!("{}{}{}", row(0, 60), row(1, 60), row(2, 600)));
    let out = scratch("split.csv");
    let to = out.to_str().unwrap();
    let said = switchyard(&["replay", &trace, "--slurm-conf", &conf, "--policy", "easy", "--starts", to]);
    assert_eq!(said.code, 0, "{}", said.err);
    assert_eq!(
        std::fs::read_to_string(to).unwrap(),
        "job_id,submit,start,end,nodes\n0,0,0,50,0\n1,1,50,100,0\n"
    );
    insta::assert_snapshot!(lines_with(&said.err, "job 2:"), @r#"1 job never started: job 2: Requests 10 min, over the time limit of partition "left". The partition's maximum time limit is 2 min."#);
}

/// A trace that was recorded on a small cluster, with the configuration of that cluster.
#[test]
fn a_real_configuration_is_read() {
    let conf = recording_path("slurm/slurm.conf");
    let trace = file("parity.swf", "1 0 -1 50 2 -1 -1 2 60 -1 1 7 3 -1 -1 -1 -1 -1\n");
    let figures = figures(&["replay", &trace, "--slurm-conf", conf.to_str().unwrap()]);
    assert_eq!((&figures["nodes"], &figures["cpus"]), (&4.into(), &8.into()));
}

#[test]
fn a_custom_site_file() {
    let site = r#"{"qos": [{"name": "q0", "priority": 0}, {"name": "q500", "priority": 500}, {"name": "q1000", "priority": 1000, "preempt": ["q0"]}]}"#;
    let args = |site: &str| {
        let all = ["replay", "--generate", "seed-lab:300:5", "--policy", "seed-lab", "--preempt", "qos"];
        switchyard(&[&all[..], &["--site", site, "--json"]].concat())
    };
    let said = args(&file("site.json", site));
    assert_eq!(said.code, 0, "{}", said.err);
    let figures: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    assert!(figures["preemptions"].as_u64().unwrap() > 0);
    let all = lab(&["--preempt", "qos"]);
    assert_ne!(figures["preemptions"], all["preemptions"], "here q500 may preempt nobody");
    let circle = args(&file("circle.json", &site.replace("\"priority\": 0}", "\"preempt\": [\"q1000\"]}")));
    insta::assert_snapshot!(circle.error(3), @"error: circle.json: the QOS preempt lists form a loop: q0 preempts q1000 preempts q0; remove one of the entries");
}

#[test]
fn mistakes_in_a_configuration_have_their_line() {
    let said = |text: &str| {
        let conf = file("wrong.conf", &format!("NodeName=n1 CPUs=4\n{text}\n"));
        let said = switchyard(&["replay", "--generate", "yard:9:1", "--slurm-conf", &conf]);
        assert_eq!((said.code, said.out.as_str()), (3, ""), "{text}: {}", said.err);
        error_in(&said.err)
    };
    insta::assert_snapshot!(said("PriorityMaxAge=soon"), @r#"error: wrong.conf, line 2: PriorityMaxAge must be a duration such as 7-0 (days) or 300 (minutes); found "soon""#);
    insta::assert_snapshot!(said("PriorityType=priority/fancy"), @r#"error: wrong.conf, line 2: PriorityType must be priority/basic or priority/multifactor; found "priority/fancy""#);
    insta::assert_snapshot!(said("PreemptMode=SUSPEND,CANCEL"), @r#"error: wrong.conf, line 2: PreemptMode must be one of OFF, CANCEL, REQUEUE or SUSPEND; found "SUSPEND,CANCEL""#);
    insta::assert_snapshot!(said("PreemptType=preempt/qos"), @"error: wrong.conf: preempt/qos needs a PreemptMode other than OFF; set REQUEUE or CANCEL");
    insta::assert_snapshot!(said("NodeName=n1 CPUs=4"), @"error: wrong.conf, line 2: node n1 is already defined; node names must be unique");
    // The operating system's own message follows.
    insta::assert_snapshot!(said("Include gone.conf").rsplit_once(": ").unwrap().0, @"error: wrong.conf, line 2: can't include gone.conf");
    insta::assert_snapshot!(said("what is this"), @r#"error: wrong.conf, line 2: expected Key=value, found "what is this""#);
    let gone = switchyard(&["replay", "--generate", "yard:9:1", "--slurm-conf", "gone.conf"]);
    assert_eq!(gone.code, 3);
}

/// Like Slurm, the command reads the other configuration files next to slurm.conf.
#[test]
fn the_files_beside_a_configuration_are_read() {
    let folder = scratch("beside");
    std::fs::create_dir_all(&folder).unwrap();
    let write = |name: &str, text: &str| file(&format!("beside/{name}"), text);
    let conf = write(
        "slurm.conf",
        "TopologyPlugin=topology/tree\nNodeName=n[1-6] CPUs=8 Gres=gpu:2\nPartitionName=all Nodes=ALL Default=YES\n",
    );
    write(
        "topology.conf",
        "SwitchName=a Nodes=n[1,3,5]\nSwitchName=b Nodes=n[2,4,6]\nSwitchName=top Switches=a,b\n",
    );
    write(
        "gres.conf",
        "NodeName=n[1-3] Name=gpu Type=h100 File=/dev/nvidia[0-1]\nNodeName=n4 Name=gpu Count=1\n",
    );
    let page = figures(&["inspect", &conf]);
    assert_eq!((&page["fleet"]["racks"], &page["fleet"]["gpus"]), (&2.into(), &12.into()));
    assert_eq!(page["fleet"]["classes"][0]["gpu_model"], "h100");
    let replay = ["replay", "--generate", "poisson:9:1", "--slurm-conf", &conf];
    let said = switchyard(&replay);
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(lines_with(&said.err, "gres.conf, line 2"), @"gres.conf, line 2: n4: 1 GPU here but 2 in slurm.conf, line 2, which takes precedence (Slurm would drain these nodes).");

    // Other files can be named explicitly, and errors in them include the location.
    let other = write("other.conf", "SwitchName=a Nodes=n[1-6]\nSwitchName=top Switches=b\n");
    let said = switchyard(&[&replay[..], &["--topology-conf", &other]].concat());
    insta::assert_snapshot!(said.error(3), @"error: other.conf, line 2: switch b is not defined; add it or correct the name");
    let alone = |name: &str| figures(&["inspect", folder.join(name).to_str().unwrap()]);
    assert_eq!(
        (&alone("topology.conf")["kind"], &alone("gres.conf")["kind"]),
        (&"topology_conf".into(), &"gres_conf".into())
    );
    let inspected = |name: &str| switchyard(&["inspect", folder.join(name).to_str().unwrap()]).out;
    insta::assert_snapshot!(lines_with(&inspected("topology.conf"), "a: "), @"a: 3 nodes");
    insta::assert_snapshot!(lines_with(&inspected("gres.conf"), "h100"), @"gres.conf, line 1: each of 3 nodes: 2 GPUs (h100)");
}

/// Accounting data has QOS names but not their priorities.
#[test]
fn unknown_qos_priorities_are_reported() {
    let conf = "PriorityType=priority/multifactor\nPriorityWeightQOS=1000\nNodeName=n1 CPUs=8\nPartitionName=p Nodes=ALL\n";
    let conf = file("qos.conf", conf);
    let jobs = file("qos.csv", "submit,runtime,cpus,qos\n0,9,8,high\n0,9,8,low\n");
    let site = file("qos.json", r#"{"qos":[{"name":"high","priority":9},{"name":"low"}]}"#);
    let replay = ["replay", &jobs, "--slurm-conf", &conf];
    let compare = ["compare", &jobs, "--slurm-conf", &conf, "--policies", "slurm-conf,fcfs"];
    for args in [&replay[..], &compare] {
        insta::allow_duplicates! {
            insta::assert_snapshot!(lines_with(&switchyard(args).err, "high, low"), @"PriorityWeightQOS: the priority of each of these QOS levels is unknown and treated as 0: high, low; set them in a JSON site file (the --site option).");
        }
    }
    let known = switchyard(&[&replay[..], &["--site", &site]].concat());
    assert!(known.code == 0 && !known.err.contains("unknown"), "{}", known.err);
}

/// GPU models, features and `topology.yaml` apply if the cluster defines them, and are ignored otherwise.
#[test]
fn jobs_of_a_dump_keep_their_node_constraints() {
    std::fs::create_dir_all(scratch("asked")).unwrap();
    let nodes = "NodeName=a[1-2] CPUs=8 Gres=gpu:a100:2 Feature=ib\nNodeName=h[1-2] CPUs=8 Gres=gpu:h100:2 Feature=opa\nPartitionName=all Nodes=ALL Default=YES\n";
    let conf = file("asked/slurm.conf", nodes);
    let yaml = "- topology: t\n  tree:\n    switches:\n    - {switch: s1, nodes: 'a[1-2]'}\n    - {switch: s2, nodes: 'h[1-2]'}\n    - {switch: s, children: 's[1-2]'}\n";
    file("asked/topology.yaml", yaml);
    let times = "2020-01-01T00:00:00|2020-01-01T00:00:00|01:00:00|01:00:00|COMPLETED|1|8";
    let row = |id, constraint, model| format!("{id}|{constraint}|{times}|cpu=8,gres/gpu:{model}=2\n");
    let header = "JobID|Constraints|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS|ReqTRES\n";
    let rows = [row(1, "", "h100"), row(2, "", "h100"), row(3, "", "h100"), row(4, "ib|opa", "a100")];
    let jobs = file("asked/jobs.txt", &[header, &rows.concat()].concat());
    assert_eq!(figures(&["inspect", &conf])["fleet"]["racks"], 2);
    // Three jobs want the two nodes with an H100.
    let there = figures(&["replay", &jobs, "--slurm-conf", &conf, "--policy", "easy"]);
    assert_eq!((&there["max_wait_s"], &there["never_started"]), (&3600.0.into(), &0.into()), "{there}");
    let elsewhere =
        switchyard(&["replay", &jobs, "--nodes", "4", "--cpus", "8", "--gpus", "2", "--policy", "easy"]);
    assert_eq!(elsewhere.code, 0, "{}", elsewhere.err);
    insta::assert_snapshot!(lines_with(&elsewhere.err, "h100"), @r#"4 jobs: requested GPU model is not in this cluster; any model is allowed (first: job 1, "h100")."#);
    assert!(!elsewhere.err.contains("never started"), "{}", elsewhere.err);
}
