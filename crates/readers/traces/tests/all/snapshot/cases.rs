//! Situations that occur in snapshots of live clusters, one per test.

use switchyard_model::SimDuration;
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_site::snapshot::SnapshotOptions;
use switchyard_traces::{FileKind, kind_of};

use super::*;

/// A one-hour job as seen at noon. `pairs` override the default fields.
fn job(id: u32, pairs: &str) -> String {
    let state = if pairs.contains(" NodeList") || pairs.starts_with("NodeList") {
        "RUNNING StartTime=2026-01-05T11:50:00 RunTime=00:10:00"
    } else {
        "PENDING"
    };
    format!(
        "JobId={id} {pairs} JobState={state} SubmitTime=2026-01-05T08:00:00 TimeLimit=01:00:00 NumCPUs=1\n"
    )
}

fn node(names: &str, pairs: &str) -> String {
    format!("NodeName={names} {pairs} CPUTot=8 Gres=gpu:a100:4 RealMemory=8000\n")
}

fn of(lines: &[String]) -> ClusterSnapshot {
    read(&[&lines.concat()])
}

#[test]
fn gpus_have_many_spellings() {
    for pairs in [
        "Gres=gpu:2",
        "TresPerNode=gpu:a100:2",
        "TresPerNode=gres:gpu:2,gres:nvme:1",
        "TresPerJob=gres/gpu:A100:2",
        "TresPerJob=gres/gpu=2",
        "TresPerTask=gres:gpu NumTasks=2",
        "TresPerSocket=gres/gpu:a100 Socks/Node=2",
        "ReqTRES=cpu=1,gres/gpu=2,gres/gpu:a100=2,gres/gpumem=40G",
        "TRES=gres/gpu:1g.5gb=2",
        "NodeList=n1 Nodes=n1 CPU_IDs=0 Mem=0 GRES_IDX=gpu(IDX:1,3)",
        "NodeList=n1 Nodes=n1 CPU_IDs=0 Mem=0 GRES=gpu(CNT:2)",
        "NodeList=n1 Nodes=n1 CPU_IDs=0 Mem=0 GRES=gpu:(null):2(IDX:0-1)",
    ] {
        assert_eq!(spec(&of(&[job(1, pairs), node("n1", "")]), "1").shape.total().gpus, 2, "{pairs}");
    }
}

#[test]
fn a_running_job_holds_the_gpus_that_its_details_list() {
    let pairs =
        "NodeList=n1 Socks/Node=2 TresPerSocket=gres/gpu:2 Nodes=n1 CPU_IDs=0 Mem=0 GRES=gpu:2(IDX:0-1)";
    assert_eq!(size(&of(&[job(1, pairs), node("n1", "")]), "1"), "n1 1/[0, 1]/0");
    let json = r#"{"jobs": [{"job_id": 1, "job_state": "RUNNING", "submit_time": 9, "time_limit": 5, "nodes": "n1",
        "sockets_per_node": 2, "tres_per_socket": "gres/gpu:2", "gres_detail": ["gpu:h100:2(IDX:0-1)"]}]}"#;
    let (trace, _) = switchyard_traces::read("f", json.as_bytes(), &Default::default()).unwrap();
    assert_eq!(trace.jobs[0].spec.shape.total().gpus, 2);
}

#[test]
fn one_invalid_job_is_skipped_and_the_others_get_a_warning() {
    for pairs in [
        "NumCPUs=many",
        "JobState=NEW",
        "SubmitTime=soon",
        "ExcNodeList=n[1-",
        "ArrayJobId=2 ArrayTaskId=0-999999",
        "JobState=RUNNING",
    ] {
        let snapshot = of(&[job(1, ""), job(2, pairs), job(3, "NodeList=n1"), node("n1", "")]);
        assert_eq!((snapshot.jobs.len(), &snapshot.gaps[0].jobs), (2, &snapshot.find("1")), "{pairs}");
    }
    assert_eq!(read(&["JOBID ST CPUS\n1 PD 1\n2 PD ?\n", &node("n1", "")]).jobs.len(), 1);
}

#[test]
fn configuration_files_may_mark_nodes_down_or_only_include_others() {
    let nodes = |text: &str| {
        let conf = SlurmConf::read("c", text, &mut |_| Err(String::new())).unwrap();
        conf.fleet()
            .unwrap()
            .build()
            .unwrap()
            .nodes()
            .iter()
            .map(|node| &*node.name)
            .collect::<Vec<_>>()
            .join(",")
    };
    assert_eq!(
        nodes("NodeName=n[1-4]\nNodeName=old State=down\nDownNodes=n2\nDownNodes=n3 State=UNKNOWN"),
        "n1,n3,n4"
    );
    assert_eq!(nodes("NodeName=DEFAULT State=DRAIN\nNodeName=n[1-2]"), "n1,n2");
    for (name, text) in [("etc/gres.conf", "include a.conf\n"), ("f", "Include a.conf\nName=gpu Count=2\n")] {
        assert_eq!(kind_of(name, text.as_bytes()).unwrap(), FileKind::GresConf);
    }
}

#[test]
fn memory_per_gpu_counts_before_the_default_per_cpu() {
    let snapshot =
        of(&[job(1, "TresPerNode=gpu:2 MinMemoryCPU=500M MemPerTres=gres:gpu:1024"), node("n1", "")]);
    assert_eq!(size(&snapshot, "1"), "1 nodes 1/2/2048");
}

#[test]
fn usage_beyond_the_queue_becomes_hidden_jobs_unless_it_just_ended() {
    let mut lines = vec![
        job(1, "NodeList=n1 NumCPUs=2 TresPerNode=gpu:1 MinMemoryNode=1000"),
        job(2, "NodeList=n2 NumCPUs=3"),
        node("n1", "CPUAlloc=6 GresUsed=gpu:3 AllocMem=3000"),
        node("n2", "CPUAlloc=0 State=IDLE"),
    ];
    let snapshot = of(&lines);
    assert_eq!([size(&snapshot, "hidden1"), size(&snapshot, "2")], ["n1 4/[1, 2]/2000", "n2 3/[]/0"]);
    assumes(&snapshot, "PrivateData");
    lines.push(job(3, "NodeList=n1 NumCPUs=4 JobState=COMPLETED EndTime=2026-01-05T11:59:58"));
    assert_eq!(of(&lines).jobs.len(), 2);
}

#[test]
fn uneven_jobs_that_share_nodes_leave_nothing_hidden() {
    let snapshot = of(&[
        job(1, "NodeList=n[2-3] NumCPUs=8"),
        job(2, "NodeList=n[1-2] NumCPUs=9"),
        job(3, "NodeList=n[3-4] NumCPUs=15"),
        node("n[1-4]", "CPUAlloc=8"),
    ]);
    let cpus: u32 = snapshot.initial.running.iter().map(|one| one.placement.total().cpus).sum();
    assert_eq!((snapshot.jobs.len(), cpus), (3, 32));
}

#[test]
fn no_node_is_overcommitted() {
    let all = "NodeList=n1 NumCPUs=8 Nodes=n1 CPU_IDs=0-7 Mem=6000 GRES=gpu:3(IDX:0-2)";
    let snapshot = of(&[job(1, all), job(2, all), node("n1", "State=DOWN*")]);
    assert_eq!([size(&snapshot, "1"), size(&snapshot, "2")], ["n1 7/[0, 1, 2]/6000", "n1 1/[3]/2000"]);
    assumes(&snapshot, "get only what is left (jobs 1, 2)");
}

#[test]
fn running_jobs_have_time_left() {
    for (pairs, left) in [
        ("", 3000),
        ("TimeLimit=00:05:00", 60),
        ("StartTime=2026-01-05T09:00:00 SuspendTime=2026-01-05T11:55:00", 3000),
        // The clocks were put forward while it ran.
        ("StartTime=2026-01-05T10:20:00 RunTime=00:40:00", 1200),
    ] {
        let snapshot = of(&[job(1, &format!("NodeList=n1 {pairs}")), job(2, "NodeList=n1")]);
        let end = snapshot.initial.running[0].start + spec(&snapshot, "1").limit;
        assert_eq!(end.since(snapshot.initial.at), SimDuration::from_secs(left), "{pairs}");
    }
}

#[test]
fn dependencies_may_be_gone_or_failed() {
    let snapshot = of(&[
        job(1, "NodeList=n1"),
        job(2, "Dependency=afterok:99:1"),
        job(3, "Dependency=afterok:98(failed)"),
        job(4, "Dependency=afterok:98(failed)?afterany:2(unfulfilled)?afterany:1(unfulfilled)"),
    ]);
    assert_eq!(
        [waits_for(&snapshot, "2"), waits_for(&snapshot, "4"), held(&snapshot)],
        [["1"], ["1"], ["3"]]
    );
    assumes(&snapshot, "are treated as satisfied (job 2)");
}

#[test]
fn a_job_that_waits_for_a_hidden_one_is_held() {
    let snapshot = of(&[
        job(1, "NodeList=n1"),
        job(2, "Dependency=afterok:77(unfulfilled)"),
        job(3, "Dependency=afterok:77(unfulfilled)?afterok:1(unfulfilled)"),
        job(4, "JobState=COMPLETING"),
        job(5, "Dependency=afterok:4(unfulfilled)"),
    ]);
    assert_eq!([held(&snapshot), waits_for(&snapshot, "3")], [["2"], ["1"]]);
    assumes(&snapshot, "are treated as held (job 2)");
    assumes(&snapshot, "are treated as satisfied (job 5)");
}

#[test]
fn too_many_rows_are_refused_before_any_is_parsed() {
    let table = format!("JOBID ST\n{}", "1\n".repeat(100_000));
    let json = format!("{{{}", "\"job_state\"".repeat(1000));
    let pairs = "JobId=\n".repeat(399_001);
    let error = ClusterSnapshot::read(&[("a", &table), ("b", &json), ("c", &pairs)], None).unwrap_err();
    assert!(error.to_string().starts_with("c: more than 500000 jobs"), "{error}");
}

#[test]
fn of_several_partitions_one_is_chosen_that_can_start_the_job() {
    let snapshot = of(&[
        job(1, "NodeList=a Partition=a NumCPUs=8"),
        job(2, "Partition=a,b"),
        job(3, "Partition=a,b SchedNodeList=a"),
        job(4, "Partition=b,a TresPerNode=gpu:1"),
        job(5, "Partition=b,a Features=ib"),
        node("a", "Partitions=a AvailableFeatures=ib"),
        node("b", "Partitions=b Gres=gpu:0"),
    ]);
    let partition = |id| spec(&snapshot, id).terms.partition.as_deref().unwrap();
    assert_eq!(["2", "3", "4", "5"].map(partition), ["b", "a", "a", "a"]);
}

#[test]
fn lists_of_nodes_become_features() {
    let snapshot = of(&[job(1, "ExcNodeList=n[1,3]"), job(2, "ReqNodeList=n1"), node("n[1-3]", "")]);
    for (id, class) in ["2", "1"].into_iter().zip(0..) {
        assert_eq!(spec(&snapshot, id).terms.features, snapshot.fleet.classes[class].features);
    }
    assert_eq!(snapshot.fleet.racks.len(), 1);
}

#[test]
fn states_of_nodes() {
    for (states, down) in [
        (
            "idle idle~ mix- alloc# comp plnd IDLE+CLOUD+POWERED_DOWN+NOT_RESPONDING MIXED+REBOOT_REQUESTED",
            None,
        ),
        ("drain drng drained* IDLE+DRAIN+POWERED_DOWN failg maint IDLE+RESERVED boot^", Some(false)),
        ("down* down~ DOWN+DRAIN idle* inval unk* FUTURE", Some(true)),
    ] {
        for state in states.split(' ') {
            let snapshot = of(&[node("n1", &format!("State={state}"))]);
            assert_eq!(snapshot.initial.unavailable.first().map(|one| one.down), down, "{state}");
        }
    }
}

#[test]
fn texts_in_tables_stay_in_their_columns() {
    for (table, name, reason) in [
        (
            "JOBID NAME ST TIME NODELIST(REASON)\n1 a 2 b PD 0:00 (Nodes are DOWN, DRAINED)\n",
            "a 2 b",
            "Nodes are DOWN, DRAINED",
        ),
        ("JOBID|NAME|STATE|FEATURES|CPUS|REASON\n1|a|(b|PENDING|x|y|2|Priority\n", "a|(b", "Priority"),
        ("JOBID,PARTITION,ST,NAME,NODELIST(REASON)\n1,p,q,PD,a,(x, y)\n", "a", "x, y"),
        ("JOBID NODELIST ST NAME\n1  PD a\n", "a", ""),
        ("JOBID   NAME    NODELIST  ST  REASON\n1       a b               PD  x y\n", "a b", "x y"),
        (
            "me@login:~$ squeue\nJOBID PARTITION     NAME ST\n      1     p  1 2 3 PD\nme@login:~$\n",
            "1 2 3",
            "",
        ),
    ] {
        let snapshot = read(&[table, &node("n1", "")]);
        let job = snapshot.reported.values().next().unwrap();
        assert_eq!((&*job.name, &*job.reason), (name, reason), "{table}");
    }
    let cut = read(&[
        "JOBID PARTITION ST\n5_[1-4,10-1 interacti PD\n",
        &node("n1", "Partitions=batch,interactive"),
    ]);
    assert_eq!((cut.jobs.len(), spec(&cut, "5").terms.partition.as_deref()), (5, Some("interactive")));
    assumes(&cut, "truncated");
}

#[test]
fn configured_nodes_keep_their_numbers_and_partitions() {
    let conf = "NodeName=z,n[1-2] CPUs=4 RealMemory=8000\nPartitionName=p Nodes=z,n[1-2] MaxTime=90 PriorityTier=7\n";
    let conf = SlurmConf::read("c", conf, &mut |_| Err(String::new())).unwrap();
    let fleet = conf.fleet().unwrap();
    let site = conf.site(&fleet.build().unwrap()).0;
    let mut options = SnapshotOptions::default();
    (options.site, options.written, options.utc_offset) =
        (Some(site.clone()), Some(1_767_582_000), Some(-18_000));
    let files =
        [("q", "JOBID PARTITION ST TIME NODELIST\n1 p R 5:00 z\n"), ("n", &*node("a,n2", "Partitions=p"))];
    assert_eq!(ClusterSnapshot::read(&files[..1], Some(&fleet)).unwrap().fleet, fleet);
    let snapshot = ClusterSnapshot::read_with(&files, Some(&fleet), &options).unwrap();
    let built = snapshot.fleet.build().unwrap();
    let nodes: Vec<_> = built.nodes().iter().map(|node| (&*node.name, node.capacity.cpus)).collect();
    assert_eq!(nodes, [("z", 4), ("n1", 4), ("n2", 8), ("a", 8)]);
    let partition = &snapshot.site_over(&site).partitions[0];
    assert_eq!((partition.tier, partition.nodes.as_ref().unwrap().len()), (7, 4));
    assert_eq!(
        (spec(&snapshot, "1").limit, &*snapshot.initial.at.to_string()),
        (SimDuration::from_secs(5400), "22:00:00")
    );
}

#[test]
fn errors_give_a_location_and_a_fix() {
    for (text, expected) in [
        (
            &*(node("n1", "") + &job(2, "NumCPUs=many")),
            "f, line 2: expected a whole number for NumCPUs, found \"many\"",
        ),
        (&job(1, "ArrayJobId=1 ArrayTaskId=0-3999999999"), "f, line 1: more than 500000 jobs"),
        (&job(1, "NodeList=a[0-999]b[0-999]"), "f, line 1: more than 100000 nodes"),
        (&job(1, "NodeList=n[1-"), "widen its column"),
        (&job(1, "SubmitTime=Ystday"), "unset SLURM_TIME_FORMAT"),
        ("JOBID ST\n1 R\n", "add %N"),
        ("JOBID ST TRES_ALLOC\n1 PD cpu=8,mem=4000M,node\n", "wider columns"),
        ("Name Priority GraceTime\n", "sacctmgr -P"),
        ("# switchyard-snapshot 1\n[jobs]\n", "is missing its last line"),
        ("# switchyard-snapshot 2\n", "newer version"),
        (r#"{"jobs":[],"last_backfill":0,"errors":[{"error":"No controller"}]}"#, "\"No controller\"; run"),
        (&file("qos.txt"), "no jobs or nodes"),
    ] {
        let said = ClusterSnapshot::read(&[("f", text)], None).unwrap_err().to_string();
        assert!(said.contains(expected), "{said}");
    }
}
