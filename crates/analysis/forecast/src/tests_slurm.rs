//! Slurm's limits, requests and formats, one case at a time. It is 12:00, and all jobs run to their time limits.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use super::*;

fn node(names: &str, pairs: &str) -> String {
    format!("NodeName={names} {pairs} CPUTot=8 RealMemory=8000 Partitions=p\n")
}

/// A job that runs on n1 until `until_hour`. `pairs` are scontrol `Key=Value` fields that override the defaults.
fn running(id: u32, until_hour: u32, pairs: &str) -> String {
    let hours = until_hour - 11;
    let start = "StartTime=2026-01-05T11:00:00 RunTime=01:00:00";
    pending(id, &format!("{pairs} JobState=RUNNING {start} TimeLimit={hours}:00:00 NodeList=n1"))
}

fn pending(id: u32, pairs: &str) -> String {
    format!(
        "JobId={id} {pairs} UserId=ann Account=lab QOS=normal JobState=PENDING Priority=5 Partition=p \
         TimeLimit=01:00:00 SubmitTime=2026-01-05T11:00:00 NumCPUs=1\n"
    )
}

fn partition(name: &str, pairs: &str) -> String {
    format!("PartitionName={name} {pairs} Nodes=ALL TotalNodes=1\n")
}

/// The forecast for job 9. The lines are one file, and each of `others` is another.
fn forecast(lines: &[String], others: &[(&str, &str)], remedies: bool) -> (Arc<LiveCluster>, Answer) {
    let text = format!("Mon Jan  5 12:00:00 2026\n{}", lines.concat());
    let mut files = vec![("cluster.txt", text.as_bytes())];
    files.extend(others.iter().map(|(name, text)| (*name, text.as_bytes())));
    let live = Arc::new(LiveCluster::read(&files).unwrap());
    let question = Question { find: "9".into(), rows: 9, draws: Some(0), remedies, ..Question::default() };
    let mut forecaster = Forecaster::new(Arc::clone(&live)).unwrap();
    loop {
        if let Step::Done(answer) = forecaster.step(&question).unwrap() {
            return (live, *answer);
        }
    }
}

/// The start time of job 9. Asserts that the forecast reports no missing facts.
#[track_caller]
fn start(lines: &[String], others: &[&str]) -> String {
    let others: Vec<_> = others.iter().map(|text| ("other", *text)).collect();
    let (live, answer) = forecast(lines, &others, false);
    assert_eq!(answer.unknowns, []);
    answer.rows[0].start.by_limits.words(&live)
}

#[track_caller]
fn warns(lines: &[String], words: &str) {
    let headline = forecast(lines, &[], false).1.headline;
    assert!(headline.contains(words), "{headline}");
}

/// On two nodes with 4 GPUs each, ann has an A100 until 15:00, and bob has a T4 until 13:00. Job 9 wants another A100.
fn two_users(more: &str) -> Vec<String> {
    vec![
        node("n1", "Gres=gpu:a100:4"),
        node("n2", "Gres=gpu:t4:4"),
        running(1, 15, "TresPerNode=gres/gpu:a100:1 AllocTRES=cpu=1,billing=10,gres/gpu=1"),
        running(2, 13, "UserId=bob NodeList=n2 TresPerNode=gres/gpu:t4:1"),
        pending(9, "SubmitTime=2026-01-05T11:59:50 TresPerNode=gres/gpu:a100:1 ReqTRES=cpu=1,billing=10"),
        more.to_owned(),
    ]
}

#[test]
fn requests_that_may_rule_out_a_node_are_named() {
    let cluster = |job| {
        [node("n1", "TmpDisk=1024 Sockets=2 CoresPerSocket=4"), running(1, 13, "NumCPUs=8"), pending(9, job)]
    };
    assert_eq!(start(&cluster("MinTmpDiskNode=1G ReqB:S:C:T=0:2:4:*"), &[]), "13:00");
    warns(&cluster("MinTmpDiskNode=2G"), "--tmp");
    warns(&cluster("ReqB:S:C:T=0:4:*:*"), "--sockets-per-node");
    warns(&cluster("ReqB:S:C:T=0:0:8:*"), "--cores-per-socket");
    warns(&cluster("GresEnforceBind=Yes"), "enforce-binding");
}

#[test]
fn an_uneven_split_is_named_only_where_slurm_could_make_one() {
    let cluster = |job| [node("n[1-2]", ""), running(1, 13, "NumCPUs=6"), pending(9, job)];
    // Slurm would start these ten tasks now, as 2 + 8.
    warns(&cluster("NumNodes=2-2 NumTasks=10 NumCPUs=10"), "uneven split");
    assert_eq!(start(&cluster("NumNodes=2-2 NumTasks=10 NumCPUs=10 NtasksPerN:B:S:C=5:0:*:*"), &[]), "13:00");
    assert_eq!(start(&cluster("NumNodes=2-2 NumTasks=16 NumCPUs=16"), &[]), "13:00");
}

#[test]
fn preemption_without_its_rules_is_named() {
    let low = partition("low", "PriorityTier=1 PreemptMode=REQUEUE");
    let jobs = [running(1, 13, "NumCPUs=8 Partition=low"), pending(9, "")];
    warns(
        &[&[node("n1", ""), low, partition("p", "PriorityTier=2")], &jobs[..]].concat(),
        "scontrol show config",
    );
}

#[test]
fn each_limit_of_a_qos_counts_the_right_jobs() {
    for (column, limit, expected) in [
        ("MaxTRESPU", "gres/gpu=2", "12:00"),
        ("MaxTRESPU", "gres/gpu=1", "15:00"),
        ("MaxTRESPA", "gres/gpu=2", "13:00"),
        ("MaxJobsPA", "2", "13:00"),
        ("GrpTRES", "gres/gpu:a100=1", "15:00"),
        ("GrpTRES", "gres/gpu:t4=1", "12:00"),
        ("GrpTRES", "billing=20", "13:00"),
        // Job 9 can share n1, which already counts toward the node limit.
        ("GrpTRES", "node=2", "12:00"),
        // The two running jobs have 180 + 60 CPU-minutes left, and job 9 adds 60. The sum falls by two each minute.
        ("GrpTRESRunMins", "cpu=240", "12:30"),
        ("MaxTRESMins", "cpu=59", "never"),
        ("MaxTRESPerNode", "gres/gpu=0", "never"),
        // With the Relative flag, 25 means 25% of the cluster's 8 GPUs.
        ("GrpTRES|Flags", "gres/gpu=25|Relative", "13:00"),
    ] {
        assert_eq!(
            start(&two_users(""), &[&format!("Name|{column}\nnormal|{limit}\n")]),
            expected,
            "{column} {limit}"
        );
    }
}

#[test]
fn a_partitions_qos_overrides_the_jobs_which_overrides_its_association() {
    let (attached, account) = (partition("p", "QoS=part"), "Account|User|GrpTRES\nlab||gres/gpu=1\n");
    let qos = |flags, own, part| {
        format!("Name|Flags|GrpTRES\nnormal|{flags}|gres/gpu={own}\npart||gres/gpu={part}\n")
    };
    assert_eq!(start(&two_users(&attached), &[&qos("", 1, 2), account]), "13:00");
    assert_eq!(start(&two_users(&attached), &[&qos("OverPartQOS", 3, 2), account]), "12:00");
    assert_eq!(start(&two_users(""), &[&qos("", 3, 1), account]), "12:00");
    assert_eq!(start(&two_users(""), &["Name|MaxJobsPU\nnormal|5\n", account]), "15:00");
    let conf = "NodeName=n[1-2] CPUs=8 Gres=gpu:4\nPartitionName=p Nodes=n[1-2] Default=YES QOS=part\n";
    let (live, answer) = forecast(&two_users(""), &[("slurm.conf", conf), ("qos", &qos("", 9, 2))], false);
    assert_eq!(answer.rows[0].start.by_limits.words(&live), "13:00");
}

#[test]
fn limits_apply_through_the_association_tree() {
    let header = "Account|User|Partition|GrpJobs|MaxJobs\n";
    for (rows, expected) in [
        ("root||||\n science|||2|\n  lab||||\n   lab|ann|||\n", "13:00"),
        ("root||||\n science|||2|\n lab||||\n  lab|ann|||\n", "12:00"),
        ("root|||2|\n lab||||\n", "13:00"),
        ("root||||\n lab||||1\n  lab|ann|||\n", "15:00"),
        ("root||||\n lab||||1\n  lab|ann|||2\n", "12:00"),
        ("root||||\n lab||||\n  lab|ann|q||1\n  lab|ann|||2\n", "12:00"),
        ("root||||\n lab||||\n  lab|ann|||2\n  lab|ann|p||1\n", "15:00"),
    ] {
        assert_eq!(start(&two_users(""), &[&format!("{header}{rows}")]), expected, "{rows}");
    }
}

#[test]
fn sacctmgr_json_says_what_its_text_says() {
    let two_gpus =
        r#"[{"type": "gres", "name": "gpu", "count": 2}, {"type": "cpu", "name": "", "count": -1}]"#;
    let qos = format!(
        r#"{{"qos": [{{"name": "normal", "limits": {{"max": {{"tres": {{"per": {{"account": {two_gpus}}}}}}}}}}}]}}"#
    );
    assert_eq!(start(&two_users(""), &[&qos]), "13:00");
    let associations = format!(
        r#"{{"associations": [{{"account": "lab", "user": "", "parent_account": "science"}},
        {{"account": "science", "user": "", "parent_account": "root", "max": {{"tres": {{"total": {two_gpus}}}}}}}]}}"#
    );
    assert_eq!(start(&two_users(""), &[&associations]), "13:00");
}

#[test]
fn no_limit_is_invented_when_the_files_list_the_limits() {
    let lines = [node("n1", ""), running(1, 15, ""), pending(9, "Reason=QOSMaxJobsPerUserLimit")];
    let (live, answer) = forecast(&lines, &[("qos", "Name|MaxJobsPU\nnormal|4\n")], false);
    assert_eq!(live.site.qos[0].limits.jobs_per_user, Some(4));
    assert!(
        answer.headline.contains("has MaxJobsPU=4. The jobs in these files don't explain"),
        "{}",
        answer.headline
    );
}

#[test]
fn licenses_in_use_outside_slurm_are_not_free() {
    let lines = [
        node("n1", ""),
        running(1, 15, "Licenses=cad@db:2"),
        pending(9, "Reason=Licenses Licenses=cad@db:1"),
        "LicenseName=cad@db Total=10 Used=2 Free=0 LastDeficit=8\n".to_owned(),
    ];
    warns(&lines, "around 15:00");
    warns(&lines, "8 are in use outside Slurm");
}

#[test]
fn requests_wait_for_exactly_what_they_need() {
    let (mig, threads) = ("Gres=gpu:h100:1,gpu:1g.10gb:7", "Sockets=1 CoresPerSocket=4 ThreadsPerCore=2");
    for (has, holds, wants, expected) in [
        ("", "OverSubscribe=NO Exclusive=NO", "OverSubscribe=NO Exclusive=NO", "12:00"),
        ("", "", "OverSubscribe=NO", "15:00"),
        ("", "", "OverSubscribe=NO Exclusive=NODE", "15:00"),
        ("", "UserId=bob Exclusive=USER", "", "15:00"),
        ("", "OverSubscribe=USER", "OverSubscribe=USER", "12:00"),
        (mig, "TresPerNode=gres/gpu:h100:1", "TresPerNode=gres/gpu:h100:1", "15:00"),
        (mig, "TresPerNode=gres/gpu:h100:1", "TresPerNode=gres/gpu:1g.10gb:7", "12:00"),
        (mig, "Nodes=n1 CPU_IDs=0 Mem=0 GRES=gpu:h100:1(IDX:0)", "TresPerJob=gres/gpu:h100:1", "15:00"),
        ("Gres=gpu:1,shard:4", "TresPerNode=gres/shard:1", "TresPerNode=gres/shard:3", "12:00"),
        ("Gres=gpu:1,shard:4", "TresPerNode=gres/shard:1", "TresPerNode=gres/gpu:1", "15:00"),
        ("Gres=nvme:100G", "TresPerNode=gres/nvme:60G", "TresPerNode=gres/nvme:50G", "15:00"),
        ("Gres=fast:no_consume:1", "TresPerNode=gres/fast:1", "TresPerNode=gres/fast", "12:00"),
        (threads, "NumCPUs=4", "NumTasks=4", "12:00"),
        (threads, "NumCPUs=4", "NumTasks=4 ReqB:S:C:T=0:0:*:1", "15:00"),
        (threads, "NumCPUs=4", "NumTasks=3 NtasksPerN:B:S:C=0:0:*:1", "15:00"),
        ("", "", "NumNodes=1,2,4", "12:00"),
        ("", "", "NumNodes=1-15:4", "12:00"),
        ("", "JobName=a SLUID=s1 UserId=ann", "JobName=a SLUID=s2 UserId=ann Dependency=singleton", "15:00"),
    ] {
        // The parser reads `JobName` up to the last `UserId`, so remove the default `UserId` from jobs that set their own.
        let once = |job: String| {
            if wants.contains("SLUID") { job.replace(" UserId=ann Account", " Account") } else { job }
        };
        let job = pending(9, &format!("{wants} SubmitTime=2026-01-05T11:59:50"));
        assert_eq!(
            start(&[node("n1", has), once(running(1, 15, holds)), once(job)], &[]),
            expected,
            "{wants} on {has}"
        );
    }
}

#[test]
fn a_job_starts_in_whichever_partition_has_room_first() {
    let lines = [
        node("n1", ""),
        node("n2", "Partitions=q"),
        running(1, 13, "NumCPUs=8"),
        running(2, 15, "NumCPUs=8 NodeList=n2 Partition=q"),
        pending(9, "Partition=q,p SchedNodeList=n2"),
    ];
    assert_eq!(start(&lines, &[]), "13:00");
}

#[test]
fn oversubscribed_cpus_are_shared_but_not_within_a_job() {
    let jobs = |last| [running(1, 15, "NumCPUs=8"), running(2, 13, "NumCPUs=8"), pending(9, last)].concat();
    let cluster = node("n1", "CPUAlloc=8 State=ALLOCATED") + &partition("p", "OverSubscribe=FORCE:2");
    assert_eq!(start(&[cluster.clone(), jobs("NumCPUs=8")], &[]), "13:00");
    assert_eq!(start(&[cluster, jobs("NumTasks=9")], &[]), "never");
}

#[test]
fn a_blocked_node_is_free_when_its_blocker_ends() {
    let nodes = node("n1", "") + &node("n2", "State=IDLE+BLOCKED");
    let waits = pending(9, "Reason=Resources");
    assert_eq!(
        start(&[nodes.clone(), running(1, 15, "NumCPUs=8 Exclusive=TOPO"), waits.clone()], &[]),
        "15:00"
    );
    warns(
        &[nodes, running(1, 15, "NumCPUs=8"), waits],
        "BLOCKED, but the files don't say which job is blocking them (n2)",
    );
}

#[test]
fn what_is_not_modeled_or_not_in_the_files_is_in_the_headline() {
    let in_maintenance = node("n1", "State=IDLE+MAINTENANCE+RESERVED") + "   ReservationName=upkeep\n";
    for (cluster, wants, words) in [
        (node("n1", "") + &partition("p", "MaxCPUsPerNode=4"), "", "doesn't model MaxCPUsPerNode=4"),
        (node("n1", ""), "TresPerNode=gres/fpga:1", "GRES \"fpga\", which no node"),
        (node("n1", ""), "Reservation=class", "reservation \"class\" isn't in these files"),
        (node("n1", ""), "SegmentSize=2", "scontrol show topology"),
        (node("n1", "CPUAlloc=2"), "", "more resources allocated than the listed jobs account for (n1)"),
        (
            node("n1", "CPUAlloc=1 Gres=gpu:2 GresUsed=gpu:1") + &running(1, 13, ""),
            "",
            "more resources allocated than",
        ),
        (node("n1", "CPUAlloc=0") + &running(1, 13, ""), "", "fewer allocated resources than their running"),
        (
            in_maintenance,
            "",
            "will not start unless something changes, but this is uncertain. Some nodes are reserved",
        ),
        (
            node("n1", "") + &pending(8, "TimeLimit=soon"),
            "",
            "One job can't be read and is left out (cluster.txt, line 3",
        ),
    ] {
        warns(&[cluster, pending(9, &format!("{wants} SubmitTime=2026-01-05T11:59:50"))], words);
    }
    let sinfo = r#"{"sinfo": [{"node": {"state": ["IDLE"]}, "nodes": {"nodes": ["n1", "n2"]}, "cpus": {"minimum": 4, "maximum": 64}}]}"#;
    let headline =
        forecast(&[pending(9, "Reason=Resources MinCPUsNode=32")], &[("sinfo.json", sinfo)], false)
            .1
            .headline;
    assert!(
        headline.contains("no reliable start time") && headline.contains("different sizes"),
        "{headline}"
    );
}

#[test]
fn tables_may_have_full_columns_and_an_ambiguous_over_subscribe() {
    let table = |rows: &[[&str; 5]]| {
        rows.iter().map(|row| row.map(|cell| format!("{cell:20.20}")).concat() + "\n").collect::<String>()
    };
    let queue = table(&[
        ["JOBID", "REASON", "TRES_PER_JOB", "ST", "CPUS"],
        ["9", "ReqNodeNotAvail, May be reserved", "gres/gpu:12", "PD", "1"],
    ]);
    assert_eq!(
        forecast(&[node("n[1-3]", "Gres=gpu:4"), queue], &[], false).0.jobs[0].spec.shape.total().gpus,
        12
    );
    let queue = |first| {
        format!(
            "JOBID|ST|TIME|TIME_LIMIT|CPUS|OVER_SUBSCRIBE|NODELIST\n1|R|0:00|1:00:00|1|{first}|n1\n9|PD|0:00|9:00|1|NO|\n"
        )
    };
    assert_eq!(["NO", "OK"].map(|first| start(&[node("n1", ""), queue(first)], &[])), ["12:00", "13:00"]);
}

#[test]
fn no_remedy_moves_a_job_to_a_partition_that_is_closed_to_it() {
    for (pairs, is_open) in [
        ("AllowAccounts=ALL", true),
        ("AllowAccounts=science", true),
        ("AllowAccounts=physics", false),
        ("DenyAccounts=lab", false),
        ("AllowQos=high", false),
        ("AllowGroups=staff", false),
        ("State=DRAIN", false),
    ] {
        let partitions = partition("p", "Nodes=n1") + &partition("q", &format!("{pairs} Nodes=n2"));
        let lines = [
            node("n1", ""),
            node("n2", "Partitions=q"),
            partitions,
            running(1, 15, "NumCPUs=8"),
            pending(9, ""),
        ];
        let tree = "Account|User|Share\nroot||1\n science||1\n  lab||1\n";
        let remedies = forecast(&lines, &[("assoc", tree)], true).1.remedies;
        assert_eq!(remedies.iter().any(|line| line.detail.contains("Partition=q")), is_open, "{pairs}");
    }
}

#[test]
fn a_job_with_several_partitions_starts_only_where_it_is_allowed() {
    let start_with = |access: &str| {
        let lines = [
            node("n1", ""),
            node("n2", "Partitions=q"),
            partition("p", "Nodes=n1"),
            partition("q", &format!("Nodes=n2 {access}")),
            running(1, 15, "NumCPUs=8"),
            running(2, 13, "NumCPUs=8 Partition=q NodeList=n2"),
            pending(9, "Partition=q,p"),
        ];
        start(&lines, &[])
    };
    let access =
        ["AllowAccounts=lab", "AllowAccounts=physics", "DenyAccounts=lab", "AllowQos=high", "DenyQos=normal"];
    assert_eq!(access.map(start_with), ["13:00", "15:00", "15:00", "15:00", "15:00"]);
}

#[test]
fn sacctmgr_tables_are_read_without_the_parsable_option() {
    let qos = |limit: &str| {
        format!("      Name     MaxTRESPU \n---------- ------------- \n    normal {limit:>13} \n")
    };
    assert_eq!(start(&two_users(""), &[&qos("gres/gpu=1")]), "15:00");
    warns(&two_users(&qos("cpu=64,gres/+")), "Add the output of `sacctmgr -P show qos`");
    let tree = "Account          User   Def QOS GrpJobs\n---------- ---------- --------- -------\nroot\n dept                                 2\n  lab\n   lab            ann\n";
    assert_eq!(start(&two_users(""), &[tree]), "13:00");
    assert_eq!(start(&two_users(""), &["Name|GrpTRESMins\nnormal|cpu=600\n"]), "12:00");
}

#[test]
fn a_full_cluster_does_not_explain_every_reason() {
    let lines =
        |reason| [node("n1", ""), running(1, 15, "NumCPUs=8"), pending(9, &format!("Reason={reason}"))];
    for reason in ["Reservation", "JobArrayTaskLimit", "ReqNodeNotAvail,_UnavailableNodes:n7"] {
        warns(&lines(reason), "don't show when that will change");
        warns(&lines(reason), "is not expected to start before 15:00");
    }
    for reason in
        ["Resources", "ReqNodeNotAvail,_UnavailableNodes:", "ReqNodeNotAvail,_May_be_reserved_for_other_job"]
    {
        assert_eq!(start(&lines(reason), &[]), "15:00");
    }
}
