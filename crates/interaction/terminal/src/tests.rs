//! What the tools print, line by line.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::{job, pass, world};
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, NodeId, SimDuration};
use switchyard_sim::{Command, Order, World};

use super::answer;
use super::context::Context;

/// Job 7 has three of four nodes until 600 s. Job 8 needs all four, and job 9 needs one but is too long to
/// backfill.
pub(super) fn busy() -> World {
    world(4, vec![job(7, "vision", 1, 600, 3), job(8, "fluids", 2, 600, 4), job(9, "vision", 3, 900, 1)], 63)
}

pub(super) fn completions(world: &World, line: &str) -> Vec<String> {
    super::complete::completions(&Context::new(world, None, None), line)
}

pub(super) fn said(world: &World, line: &str) -> String {
    answer(world, line).text
}

#[test]
fn sinfo_groups_nodes_by_state() {
    let mut world = busy();
    assert_eq!(
        said(&world, "sinfo"),
        "PARTITION AVAIL  TIMELIMIT  NODES  STATE NODELIST\n\
         main*        up   infinite      3  alloc n[1-3]\n\
         main*        up   infinite      1   idle n4\n"
    );
    world.apply(Command::Order(Order::Drain(NodeId(0)))).unwrap();
    world.apply(Command::CrashNode(NodeId(3))).unwrap();
    pass(&mut world, 60);
    assert_eq!(
        said(&world, "sinfo"),
        "PARTITION AVAIL  TIMELIMIT  NODES  STATE NODELIST\n\
         main*        up   infinite      1  down* n4\n\
         main*        up   infinite      1   drng n1\n\
         main*        up   infinite      2  alloc n[2-3]\n"
    );
    assert_eq!(said(&world, "sinfo -N").lines().nth(1).unwrap(), "n1             1     main* drng  ");
}

#[test]
fn squeue_shows_pending_reasons_and_running_nodes() {
    let world = busy();
    let head = "             JOBID PARTITION     NAME     USER ST       TIME  NODES NODELIST(REASON)\n";
    let waits = "                 8      main     wrap     kaya PD       0:00      4 (Resources)\n";
    let too = "                 9      main     wrap     kaya PD       0:00      1 (Priority)\n";
    let runs = "                 7      main     wrap     kaya  R       1:00      3 n[1-3]\n";
    assert_eq!(said(&world, "squeue"), format!("{head}{waits}{too}{runs}"));
    assert_eq!(said(&world, "squeue -A vision -t pd"), format!("{head}{too}"));
    assert_eq!(said(&world, "squeue --jobs=7,8"), format!("{head}{waits}{runs}"));
    let start = said(&world, "squeue --start");
    assert!(start.lines().nth(1).unwrap().contains("00:10:0"), "{start}");
}

#[test]
fn the_accounting_knows_how_jobs_ended() {
    let mut world = busy();
    world.apply(Command::Order(Order::Cancel(JobId(9)))).unwrap();
    pass(&mut world, 600);
    let lines: Vec<String> = said(&world, "sacct").lines().map(str::to_owned).collect();
    assert_eq!(lines[1], "------------ ---------- ---------- ---------- ---------- ---------- -------- ");
    assert_eq!(lines[2], "7                  wrap       main     vision         24  COMPLETED      0:0 ");
    assert_eq!(lines[3], "8                  wrap       main     fluids         32    RUNNING      0:0 ");
    assert_eq!(lines[4], "9                  wrap       main     vision          0  CANCELLED      0:0 ");
}

#[test]
fn without_a_leader_the_controller_does_not_answer_but_the_accounting_does() {
    let mut world = busy();
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    let refused = "slurm_load_jobs error: Unable to contact slurm controller (connect failure)\n";
    assert_eq!(said(&world, "squeue"), refused);
    assert!(said(&world, "sacct").contains("RUNNING"));
    assert_eq!(said(&world, "scontrol ping").matches("is UP").count(), 4);
    pass(&mut world, 20);
    assert!(said(&world, "squeue").contains("n[1-3]"));
}

#[test]
fn sacct_shows_what_the_database_holds_and_sdiag_what_it_lacks() {
    let mut world = busy();
    assert!(said(&world, "sdiag").contains("\nDBD Agent queue size: 0\n\nJobs submitted: 3\n"));
    world.apply(Command::FreezeDatabase).unwrap();
    pass(&mut world, 600);
    // Job 7 has ended and job 8 has started.
    assert!(said(&world, "sdiag").contains("\nDBD Agent queue size: 2\n"), "{}", said(&world, "sdiag"));
    world.apply(Command::CrashAccounting).unwrap();
    let refused = "sacct: error: Problem talking to the database: Connection refused\n";
    assert!(said(&world, "sacct").ends_with(refused));
    world.apply(Command::ThawDatabase).unwrap();
    world.apply(Command::RestartAccounting).unwrap();
    // The controller hasn't tried again yet: the database is behind.
    let states = |world: &World| {
        let lines = said(world, "sacct");
        let word = |line: &str| line.split_whitespace().nth(5).unwrap().to_owned();
        lines.lines().skip(2).map(word).collect::<Vec<_>>()
    };
    assert_eq!(states(&world), ["RUNNING", "PENDING"]);
    pass(&mut world, 11);
    assert_eq!(states(&world), ["COMPLETED", "RUNNING", "PENDING"]);
}

#[test]
fn sdiag_and_nvidia_smi_have_the_headings_of_the_real_tools() {
    let world = busy();
    assert_eq!(
        said(&world, "sdiag | head -n 9 | grep -vF '***'"),
        "sdiag output at 00:01:03 (63)\nData since      00:00:00 (0)\nServer thread count:  3\n\
         Agent queue size:     0\nAgent count:          0\nAgent thread count:   0\nDBD Agent queue size: 0\n"
    );
    for field in ["clocks.sm", "clocks.current.sm"] {
        let text = said(&world, &format!("ssh n1 nvidia-smi --query-gpu=index,{field} --format=csv"));
        assert!(text.starts_with("index, clocks.current.sm [MHz]\n0, "), "{text}");
    }
}

#[test]
fn operator_commands_become_intents() {
    let world = busy();
    let intent = |line| answer(&world, line).intents.pop();
    assert_eq!(intent("scancel 8"), Some(Intent::Order(Order::Cancel(JobId(8)))));
    assert_eq!(intent("scontrol hold 8"), Some(Intent::Order(Order::Hold(JobId(8)))));
    assert_eq!(
        intent("scontrol update NodeName=n2 State=DRAIN Reason=fan"),
        Some(Intent::Do(Command::Drain { node: NodeId(1), reason: "fan".into(), down: false }))
    );
    assert_eq!(
        intent("scontrol update nodename=n2 state=drain"),
        Some(Intent::Order(Order::Drain(NodeId(1))))
    );
    assert_eq!(answer(&world, "scancel 7,8 9 99").intents.len(), 3);
}

#[test]
fn one_node_and_one_job_in_full() {
    let world = busy();
    let node = said(&world, "scontrol show node n1");
    for part in ["NodeName=n1\n", "State=ALLOCATED\n", "Gres=gpu:8\n", "AllocTRES=cpu=8,gres/gpu=8\n"] {
        assert!(node.contains(part), "{part} in {node}");
    }
    let job = said(&world, "scontrol show job 7");
    for part in
        ["JobState=RUNNING Reason=None ", "RunTime=00:01:00 TimeLimit=00:10:00\n", "NodeList=n[1-3]\n"]
    {
        assert!(job.contains(part), "{part} in {job}");
    }
    let gpus = said(&world, "ssh n1 nvidia-smi");
    assert_eq!(gpus.matches("/python").count(), 8);
    assert!(said(&world, "ssh n4 nvidia-smi").contains("No running processes found"));
    let widths: Vec<usize> = gpus.lines().filter(|line| !line.is_empty()).map(str::len).collect();
    assert!(widths.iter().all(|width| *width == widths[0]), "{gpus}");
}

#[test]
fn invalid_input_gets_an_error_message() {
    let world = busy();
    let lines = [
        "",
        " ",
        "rm -rf /",
        "squeue --wat",
        "squeue -j",
        "squeue -j x",
        "scontrol",
        "scontrol show",
        "scancel",
        "scontrol show node n99",
        "scontrol show job 99",
        "scontrol update state=drain",
        "ssh",
        "ssh n99 nvidia-smi",
        "nvidia-smi",
    ];
    for line in lines {
        let answer = answer(&world, line);
        assert_eq!(
            (answer.text.trim().is_empty(), answer.intents.first()),
            (line.trim().is_empty(), None),
            "{line}"
        );
    }
    assert!(said(&world, "sprio").contains("Only 'priority/multifactor' is supported."));
}

#[test]
fn completion_offers_existing_names() {
    let world = busy();
    assert_eq!(completions(&world, "sq"), ["squeue"]);
    assert_eq!(
        completions(&world, "scontrol show node n"),
        ["n1", "n2", "n3", "n4"].map(|n| format!("scontrol show node {n}"))
    );
    assert_eq!(completions(&world, "scancel "), ["scancel 7", "scancel 8", "scancel 9"]);
    for (line, rest) in [
        ("squeue --user=k", "aya"),
        ("sinfo -p ", "main"),
        ("sacct -A fluids,v", "ision"),
        ("squeue --noh", "eader"),
        ("sinfo | so", "rt"),
    ] {
        assert_eq!(completions(&world, line), [format!("{line}{rest}")]);
    }
    assert!(completions(&world, "nothing ").is_empty());
}

#[test]
fn a_time_limit_is_changed_in_slurms_formats() {
    let world = busy();
    let old = world.cluster_state().job(JobId(8)).unwrap().spec.limit.as_micros() / 60_000_000;
    for (time, minutes) in
        [("=30", 30), ("=4:01", 5), ("=1:30:00", 90), ("=1-2", 1_560), ("=+5", old + 5), ("-=1", old - 1)]
    {
        let order = Order::SetLimit { job: JobId(8), limit: SimDuration::from_secs(minutes * 60) };
        let answer = answer(&world, &format!("scontrol update JobId=8 TimeLimit{time}"));
        assert_eq!(answer.intents, [Intent::Order(order)], "{time}");
    }
    for (settings, complaint) in [
        ("jobid=99 timelimit=5", "Invalid job id specified"),
        ("JobId=8 TimeLimit=soon", "Invalid TimeLimit value"),
        ("JobId=8 TimeLimit=UNLIMITED", "between 1 second and 365 days"),
        ("JobId=8 TimeLimit=-999", "between 1 second and 365 days"),
        ("JobId=8 TimeLimit=5 Comment=x", "not supported: Comment=x"),
        ("JobId=8", "No changes specified"),
    ] {
        let answer = answer(&world, &format!("scontrol update {settings}"));
        assert!(answer.text.contains(complaint) && answer.intents.is_empty(), "{}", answer.text);
    }
    assert_eq!(completions(&world, "scontrol update j"), ["scontrol update JobId="]);
    assert_eq!(completions(&world, "scontrol update JobId=").len(), 3);
    assert_eq!(completions(&world, "scontrol update JobId=8 t"), ["scontrol update JobId=8 TimeLimit="]);
}
