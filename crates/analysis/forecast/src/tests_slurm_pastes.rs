//! What people paste from a terminal when they ask about job 7. It is 12:00, and all jobs run to their time limits.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use super::*;

const SQUEUE: &str = "             JOBID PARTITION     NAME     USER ST       TIME  NODES NODELIST(REASON)\n";
const BOBS_JOB: &str = "                 5       gpu    train      bob  R    2:00:00      2 g[1-2]\n";
const SINFO: &str = "$ sinfo\nPARTITION AVAIL  TIMELIMIT  NODES  STATE NODELIST\n\
                     gpu*         up    8:00:00      2  alloc g[1-2]\n";
const IDLE_NODE: &str = "gpu*         up    8:00:00      1   idle g3\n";

fn my_job(reason: &str) -> String {
    format!("                 7       gpu    train      ann PD       0:00      1 ({reason})\n")
}

fn forecast(paste: &str, what_ifs: &[Change]) -> (Arc<LiveCluster>, Answer) {
    let text = format!("Tue Mar 10 12:00:00 CDT 2026\n{paste}");
    let live = Arc::new(LiveCluster::read(&[("paste.txt", text.as_bytes())]).unwrap());
    let what_ifs = what_ifs.iter().map(|change| vec![change.clone()]).collect();
    let question = Question {
        find: "7".into(),
        rows: 9,
        draws: Some(0),
        remedies: true,
        what_ifs,
        ..Question::default()
    };
    let answer = Forecaster::new(Arc::clone(&live)).unwrap().answer(&question).unwrap();
    (live, answer)
}

fn headline(paste: &str) -> String {
    forecast(paste, &[]).1.headline
}

#[test]
fn one_s_own_job_alone_gets_no_start_time() {
    let (live, answer) = forecast(&format!("{SQUEUE}{}", my_job("Priority")), &[]);
    insta::assert_snapshot!(answer.headline, @"Your job 7 has no reliable start time. Slurm reports Priority, so other jobs are ahead of it. These files don't list the cluster's nodes. Add the output of `scontrol -a -d show job; scontrol show node`.");
    assert_eq!(answer.rows[0].why, "Slurm reports Priority, so other jobs are ahead of it.");
    assert_eq!((answer.rows[0].start, &*answer.rows[0].asks), (Range::UNKNOWN, "1 node"));
    assert!(live.summary().ends_with("no list of nodes, 0 jobs running, 1 pending"));
    assert!(answer.remedies.is_empty() && answer.starved.is_empty() && answer.spread.is_empty());

    let mut scene = LiveCluster::clone(&live);
    scene.assess_pending_jobs().unwrap();
    assert_eq!(scene.initial.assessments.values().map(|one| one.start).collect::<Vec<_>>(), [None]);
}

#[test]
fn slurms_own_estimate_is_quoted() {
    let paste = "JOBID PARTITION NAME USER ST START_TIME NODES SCHEDNODES NODELIST(REASON)\n\
                 7 gpu train ann PD 2026-03-10T18:00:00 1 g1 (Resources)\n8 gpu train bob PD N/A 1 (null) (Priority)\n";
    for nodes in ["", SINFO] {
        let headline = headline(&format!("{paste}{nodes}"));
        assert!(headline.contains("no reliable start time. Slurm's own estimate is 18:00."), "{headline}");
    }
    // Slurm's estimate is quoted even if it is earlier than the snapshot's time.
    let headline = headline(&paste.replace("03-10", "02-01"));
    assert!(headline.contains("estimate is 1 Feb 18:00."), "{headline}");
}

#[test]
fn nothing_that_is_made_up_gives_a_start_time() {
    let (first, behind) = (my_job("Resources"), my_job("Priority"));
    let own_job = BOBS_JOB.replace("bob", "ann");
    for (paste, problem) in [
        (format!("{SQUEUE}{first}{BOBS_JOB}"), "don't list the cluster's nodes"),
        (format!("{SQUEUE}{}", my_job("None")), "don't list the cluster's nodes"),
        (format!("[ann@login1 ~]$ squeue | grep ann\n{behind}"), "don't list the cluster's nodes"),
        (
            format!(
                "$ squeue --me\n{SQUEUE}{behind}$ sinfo -o \"%P %a %F\"\nPARTITION AVAIL NODES(A/I/O/T)\ngpu up 30/9/1/40\n"
            ),
            "sinfo table has no node names",
        ),
        (
            format!(
                "{SQUEUE}{first}$ sinfo -R\nREASON USER TIMESTAMP NODELIST\nfan root 2026-03-01T10:00:00 g3\n"
            ),
            "don't list the cluster's nodes",
        ),
        (
            format!("{SQUEUE}{}PARTITION NODELIST CPUS(A/I/O/T)\ngpu g[1-2] 64/0/0/64\n", my_job("None")),
            "running jobs that",
        ),
        (format!("{SQUEUE}{first}{SINFO}"), "running jobs that these files don't list"),
        (format!("{SQUEUE}{first}{own_job}{}", SINFO.replace("g[1-2]", "g[1-3]")), "running jobs that"),
        (format!("{SQUEUE}{behind}{BOBS_JOB}{SINFO}"), "the jobs ahead of it"),
        (
            format!(
                "$ sprio\nJOBID PARTITION PRIORITY SITE AGE\n6 gpu 900 0 9\n7 gpu 500 0 5\n{SQUEUE}{first}{BOBS_JOB}{SINFO}"
            ),
            "the jobs ahead of it",
        ),
        (format!("{SQUEUE}{first}{}", SINFO.replace("gpu*", "cpu*")), "all the nodes of the job's partition"),
        (
            format!("{SQUEUE}{first}{BOBS_JOB}{}", SINFO.replace(" 8:00:00", "infinite")),
            "running jobs' time limits",
        ),
        (
            format!("{SQUEUE}{first}PARTITION NODELIST\ngpu g[1-2]\n"),
            "what the nodes of the job's partition are running",
        ),
        (format!("{SQUEUE}{}{BOBS_JOB}{SINFO}", my_job("Dependency")), "job's dependency or begin time"),
    ] {
        let (_, answer) = forecast(&paste, &[]);
        assert_eq!(answer.rows[0].start, Range::UNKNOWN, "{paste}{}", answer.headline);
        assert!(answer.headline.contains(problem), "{paste}{}", answer.headline);
    }
}

#[test]
fn a_held_job_stays_held_and_its_release_gives_no_time() {
    let release = Change(ChangeKind::Release, "7".into());
    let (_, answer) = forecast(&format!("{SQUEUE}{}", my_job("JobHeldUser")), &[release]);
    assert_eq!(
        (answer.rows[0].start.about, answer.rows[0].beside[0]),
        (Start::Never, (Range::UNKNOWN, None))
    );
}

#[test]
fn the_summary_of_sinfo_counts_nodes_that_are_out_of_service() {
    let summary = "$ sinfo -s\nPARTITION AVAIL  TIMELIMIT   NODES(A/I/O/T) NODELIST\n\
                   gpu*         up    8:00:00          2/0/1/3 g[1-3]\n";
    let (live, answer) = forecast(&format!("{SQUEUE}{}{BOBS_JOB}{summary}", my_job("Resources")), &[]);
    assert_eq!(answer.rows[0].start.latest.words(&live), "18:00");
    assert!(live.summary().contains("3 nodes (1 out of service)"));
}

#[test]
fn other_commands_and_remarks_do_not_get_in_the_way() {
    let script = "(base) ann@login1:~$ cat job.sh\n#!/bin/bash\n#SBATCH -p gpu\nmodule load cuda\nsrun python train.py\n\
                  (base) ann@login1:~$ sbatch job.sh\nSubmitted batch job 7\n";
    let queue = format!("login1:~> squeue\n{SQUEUE}{}{BOBS_JOB}", my_job("Resources"));
    for between in [
        "and here are the nodes:\n",
        "bash-4.2$ sprio -j 7\n JOBID PARTITION PRIORITY SITE AGE PARTITION\n 7 gpu 500 0 5 100\n",
        "bash-4.2$ sacct -X\nJobID JobName State\n----- ------- -----\n3 train FAILED\n",
        "$ sshare -U\nAccount User RawShares\n------- ---- ---------\nlab ann 1\n",
        "CPUS(A/I/O/T)\n64/0/0/64\n",
    ] {
        let (live, answer) = forecast(&format!("{script}{queue}{between}{SINFO}Thanks for any help!\n"), &[]);
        assert_eq!(answer.rows[0].start.latest.words(&live), "18:00", "{between}");
        assert_eq!(answer.unknowns.len(), 1, "{between}{}", answer.headline);
    }
}

#[test]
fn a_limit_is_named_with_its_value() {
    let limits = "$ sacctmgr -P show qos\nName|MinTRES|MaxTRESPU|MaxWall\nnormal|||\ngpu|cpu=4,gres/gpu=1|gres/gpu=8|04:00:00\n\
                  $ sacctmgr -P show assoc\nAccount|User|GrpTRESMins|MaxJobs\nlab||billing=6000|9\nlab|ann||2\n\
                  $ scontrol show partition\nPartitionName=gpu QoS=gpu MinNodes=2 Nodes=g[1-3] TotalNodes=3\n";
    for (reason, start, value) in [
        ("QOSMinGRES", Start::Never, "QOS \"gpu\" has MinTRES=gres/gpu=1."),
        ("QOSMinCpuNotSatisfied", Start::Never, "QOS \"gpu\" has MinTRES=cpu=4."),
        ("QOSMaxWallDurationPerJobLimit", Start::Never, "is 4 h per job."),
        ("PartitionNodeLimit", Start::Never, "has MinNodes=2."),
        ("PartitionTimeLimit", Start::Never, "has MaxTime=8:00:00."),
        ("QOSMaxGRESPerUser", Start::Unknown, "QOS \"gpu\" has MaxTRESPU=gres/gpu=8."),
        ("AssocGrpBillingMinutes", Start::Unknown, "GrpTRESMins=billing=6000 for account \"lab\"."),
        ("AssocMaxJobsLimit", Start::Unknown, "MaxJobs=2 for user \"ann\" in account \"lab\"."),
    ] {
        let queue = format!("{SQUEUE}{}", my_job(reason));
        for nodes in [String::new(), format!("{BOBS_JOB}{SINFO}{IDLE_NODE}")] {
            let (_, answer) = forecast(&format!("{queue}{nodes}"), &[]);
            assert!(
                answer.headline.contains(&format!("Slurm reports {reason}, so the job")),
                "{}",
                answer.headline
            );
            assert_eq!(answer.rows[0].start.latest.at(), None, "{}", answer.headline);
        }
        let (_, answer) = forecast(&format!("{queue}{BOBS_JOB}{SINFO}{IDLE_NODE}{limits}"), &[]);
        assert!(answer.headline.contains(value) && !answer.why.contains("fits now"), "{}", answer.headline);
        assert_eq!(answer.rows[0].start.about == Start::Never, start == Start::Never, "{reason}");
    }
}

#[test]
fn a_minimum_blocks_a_job_that_slurm_has_not_examined() {
    let paste = "NodeName=g1 CPUTot=8 Gres=gpu:4 State=IDLE\n\
                 JobId=7 JobState=PENDING Reason=None QOS=gpu NumCPUs=2 TRES=cpu=2,node=1 TimeLimit=01:00:00\n\
                 Name|MinTRES\ngpu|gres/gpu=1\n";
    insta::assert_snapshot!(headline(paste), @r#"Your job 7 will not start unless something changes. Requests 0 GPUs, but QOS "gpu" has MinTRES=gres/gpu=1."#);
}

#[test]
fn a_partition_in_json_has_its_preemption_mode_and_limits() {
    let start = |reason: &str, settings: &str| {
        let snapshot = format!(
            "Configuration data as of 2026-03-10T12:00:00\nSelectType = select/cons_tres\nPreemptType = preempt/partition_prio\n\
             PreemptMode = REQUEUE\nNodeName=n1 CPUAlloc=8 CPUTot=8 RealMemory=1000 State=ALLOCATED\n\
             JobId=1 JobState=RUNNING StartTime=2026-03-10T11:00:00 NodeList=n1 TimeLimit=09:00:00 Partition=batch NumCPUs=8\n\
             JobId=7 JobState=PENDING Reason={reason} TimeLimit=01:00:00 SubmitTime=2026-03-10T12:00:00 Partition=urgent \
             NumCPUs=8 MinMemoryNode=800M\n"
        );
        let partition = |name, tier| {
            format!(
                r#"{{"name": "{name}", "nodes": {{"configured": "n1"}}, "priority": {{"tier": {tier}}}, {settings}}}"#
            )
        };
        let json = format!(r#"{{"partitions": [{}, {}]}}"#, partition("batch", 1), partition("urgent", 2));
        let live =
            Arc::new(LiveCluster::read(&[("a", snapshot.as_bytes()), ("b", json.as_bytes())]).unwrap());
        let question = Question { find: "7".into(), draws: Some(0), ..Question::default() };
        Forecaster::new(live).unwrap().answer(&question).unwrap().headline
    };
    for (reason, settings, expected) in [
        ("None", r#""maximums": {}, "preempt_mode": ["DISABLED"]"#, "around 20:00"),
        ("None", r#""maximums": {}, "preempt_mode": ["REQUEUE"]"#, "immediately"),
        ("MaxMemPerLimit", r#""maximums": {"partition_memory_per_node": 500}"#, "has MaxMemPerNode=500."),
        ("MaxMemPerLimit", r#""maximums": {"partition_memory_per_cpu": 50}"#, "has MaxMemPerCPU=50."),
        ("PartitionConfig", r#""maximums": {}, "flags": ["REQ_RESV"]"#, "has ReqResv=YES."),
    ] {
        let headline = start(reason, settings);
        assert!(headline.contains(expected), "{settings}: {headline}");
    }
}

#[test]
fn tabs_and_spaces_give_the_same_answer() {
    let paste = format!("{SINFO}$ squeue\n{SQUEUE}{}{BOBS_JOB}", my_job("Resources"));
    let only_tabs = |line: &str| line.split_whitespace().collect::<Vec<_>>().join("\t") + "\n";
    for variant in [
        paste.replace("    ", "\t"),
        paste.replace("  ", " \t"),
        paste.replace(' ', "\t"),
        paste.replace(' ', "\u{a0}"),
        paste.lines().map(only_tabs).collect(),
        paste.replace(SQUEUE, &only_tabs(SQUEUE)),
    ] {
        assert_eq!(forecast(&variant, &[]).1, forecast(&paste, &[]).1, "{variant}");
    }
}

#[test]
fn the_headline_says_when_jobs_were_not_read() {
    let of_queue = |paste: &str| {
        let (live, _) = forecast(paste, &[]);
        (
            live.unread_jobs().to_vec(),
            Forecaster::new(live).unwrap().answer(&Question::default()).unwrap().headline,
        )
    };
    let (mine, read) = (my_job("Resources"), format!("{SINFO}{SQUEUE}{BOBS_JOB}"));
    for paste in [
        format!("{SINFO}{mine}"),
        format!("NodeName=g1 CPUTot=8\n{mine}"),
        format!("{SINFO}$ myqueue\nUser Job Status Time\nann 7 Pending 0:00\n"),
        format!("{SINFO}JOBID NAME USER\n7 train ann\n"),
        format!("{read}> {mine}"),
        format!("{read}7 gpu PD\n"),
    ] {
        let (unread, headline) = of_queue(&paste);
        assert!(
            unread.len() == 1 && headline.contains(&unread[0]) && !headline.contains("No jobs"),
            "{paste}{headline}"
        );
    }
    for rest in ["", "Why is job 7 still pending?\n", "$ sacct -n\n5 train RUNNING\n4 train COMPLETED\n"] {
        assert_eq!(of_queue(&format!("{read}{rest}")), (Vec::new(), "No jobs are pending.".to_owned()));
    }
    assert!(of_queue(SINFO).1.contains("no list of jobs"));
}

#[test]
fn thousands_of_array_tasks_fit_the_work_budget() {
    let paste = "NodeName=g1 CPUAlloc=64 CPUTot=64 Partitions=gpu\n\
                 JOBID PARTITION USER ST TIME TIME_LIMIT CPUS NODES NODELIST(REASON)\n\
                 5 gpu bob R 0:00 1:00:00 64 1 g1\n\
                 6_[1-7000%20] gpu bob PD 0:00 1:00:00 1 1 (Resources)\n\
                 7 gpu ann PD 0:00 1:00:00 64 1 (Priority)\n";
    let (live, answer) = forecast(paste, &[]);
    let wait = switchyard_model::SimDuration::from_secs((1 + 7_000 / 20) * 3_600);
    assert_eq!(
        (answer.rows[0].start.by_limits, answer.approximate_after),
        (Start::At(live.initial.at + wait), None)
    );
}

#[test]
fn a_wrapped_queue_gives_the_same_answer() {
    let lines = [
        "             JOBID PARTITION     NAME     USER    STATE       TIME TIME_LIMI  NODES NODELIST(REASON)",
        "                 5       gpu    train      bob  RUNNING      30:00   1:00:00      2 g[1-2]",
        "                 7       gpu    train      ann  PENDING       0:00   1:00:00      1 (Resources)",
    ];
    let answer = |queue: &str| forecast(&format!("{SINFO}$ squeue -l\n{queue}\n$\n"), &[]).1;
    let whole = lines.join("\n");
    let at_column = |width| {
        let wrap = |line: &str| match line.split_at_checked(width) {
            Some((start, rest)) if !rest.is_empty() => format!("{start}\n{rest}"),
            _ => line.to_owned(),
        };
        lines.map(wrap).join("\n")
    };
    let others = [
        lines.map(|line| format!("{}\n{}", &line[..76], line[76..].trim())).join("\n"),
        whole.replace(" (Res", "\n(Res"),
        whole.replace("(Res", "(Res\n").replace("g[1", "g[1\n"),
    ];
    let expected = answer(&whole);
    for queue in (60..100).map(at_column).chain(others) {
        assert_eq!(answer(&queue), expected, "{queue}");
    }
}
