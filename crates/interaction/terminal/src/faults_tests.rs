//! Tests for injecting silent faults from the terminal, and for how they appear in the tools.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::{job, pass, world};
use switchyard_controls::intent::Intent;
use switchyard_sim::World;
use switchyard_sim::operations::{FaultKind, Scope};

use super::{Session, answer};

/// Job 1 runs on n1 and n2.
fn busy() -> World {
    world(4, vec![job(1, "vision", 0, 7_200, 2)], 30)
}

fn enter(world: &mut World, line: &str) -> String {
    let answer = answer(world, line);
    for intent in answer.intents {
        let Intent::Do(command) = intent else { unreachable!() };
        world.apply(command).unwrap();
    }
    answer.text
}

#[test]
fn every_fault_is_injected_and_repaired_by_the_line_that_is_listed() {
    for kind in FaultKind::ALL {
        let mut world = busy();
        let target = match kind.scope() {
            Scope::Account => " vision",
            Scope::Node => " n2",
            Scope::Gpu => " n2 7",
            Scope::Job => " 1",
            _ => "",
        };
        assert_eq!(enter(&mut world, &format!("inject {}{target}", kind.word())), "");
        let line = enter(&mut world, "repair");
        assert_eq!(line, format!("repair {}{target}\n", kind.word()));
        assert_eq!(enter(&mut world, &line), "");
        assert_eq!(world.all_faults().active(), []);
    }
    assert_eq!(enter(&mut busy(), "inject gpu_hot n2"), "usage: inject gpu_hot NODE GPU\n");
    assert!(enter(&mut busy(), "inject job_idle 9").starts_with("Job 9 does not exist."));
}

#[test]
fn telemetry_can_be_wrong_while_the_driver_is_right() {
    let seen = |fault: &str| {
        let mut world = busy();
        pass(&mut world, 600);
        enter(&mut world, fault);
        let direct = enter(
            &mut world,
            "ssh n1 nvidia-smi -i 0 --query-gpu=utilization.gpu --format=csv,noheader,nounits",
        );
        assert!(direct.trim().parse::<u32>().unwrap() > 90);
        enter(&mut world, "curl n1/metrics | head -n 2")
    };
    assert!(seen("inject telemetry_missing").contains("Connection refused"));
    assert!(seen("inject telemetry_late n1").starts_with("sample_age_seconds 300\n"));
    assert!(seen("inject telemetry_unreadable").ends_with("{gpu=\"0\"} NaN\n"));
    assert!(seen("inject telemetry_wrong").ends_with("{gpu=\"0\"} 0\n"));
    assert!(!seen("inject telemetry_wrong n2").ends_with("{gpu=\"0\"} 0\n"));
}

#[test]
fn a_hung_driver_hangs_nvidia_smi_on_its_node_until_repaired() {
    let (mut world, mut session) = (busy(), Session::default());
    enter(&mut world, "inject driver_hang n2");
    let all = enter(&mut world, "pdsh -a nvidia-smi -L -i 0");
    assert!(all.contains("n3: GPU 0") && all.ends_with("pdsh@login: n2: command timeout\n"), "{all}");
    session.enter(&world, "ssh n2 nvidia-smi");
    pass(&mut world, 5);
    session.wait(&world);
    assert!(session.view().is_waiting);
    enter(&mut world, "repair driver_hang n2");
    session.wait(&world);
    assert!(session.view().transcript.contains("/jobs/1/python"));
}

#[test]
fn lost_logs_begin_at_the_boot_and_a_job_s_output_shows_when_it_slowed_down() {
    let mut world = busy();
    pass(&mut world, 60);
    enter(&mut world, "inject port_errors n1");
    pass(&mut world, 60);
    assert_eq!(enter(&mut world, "grep samples slurm-1.out | cut -c 10-11"), "41\n89\n");
    assert!(enter(&mut world, "ssh n1 'journalctl | grep Launching'").contains("batch job 1"));
    world.apply(switchyard_sim::Command::CrashNode(switchyard_model::NodeId(0))).unwrap();
    enter(&mut world, "inject logs_lost n1");
    pass(&mut world, 60);
    world.apply(switchyard_sim::Command::RestartNode(switchyard_model::NodeId(0))).unwrap();
    assert!(enter(&mut world, "ssh n1 journalctl").starts_with("00:03:30 n1 kernel: Linux version"));
}

#[test]
fn a_boot_shows_in_the_journal_the_node_and_the_accounting() {
    let node = switchyard_model::NodeId(0);
    for (fault, earlier) in
        [("date", "Launching batch job 1"), ("inject logs_lost n1", "no persistent journal")]
    {
        let mut world = busy();
        assert!(enter(&mut world, "ssh n1 journalctl -b -1").starts_with("No journal boot entry"));
        world.apply(switchyard_sim::Command::CrashNode(node)).unwrap();
        enter(&mut world, fault);
        pass(&mut world, 570);
        world.apply(switchyard_sim::Command::RestartNode(node)).unwrap();
        pass(&mut world, 120);
        assert!(enter(&mut world, "ssh n1 journalctl -b -1").contains(earlier));
        assert!(enter(&mut world, "ssh n1 last reboot").ends_with("- crash\n"));
        assert!(enter(&mut world, "scontrol show node n1").contains("BootTime=00:10:00"));
        assert!(enter(&mut world, "sacct -D -n -P -j 1 -o state").starts_with("NODE_FAIL\n"));
        for since in ["'3 min ago'", "-3min", "now-3minutes"] {
            let lines = enter(&mut world, &format!("ssh n1 journalctl --since {since}"));
            assert!(lines.starts_with("00:10:00 n1 kernel"), "{since}: {lines}");
        }
        assert_eq!(enter(&mut world, "ssh n1 journalctl -xeu slurmd --since -1min"), "-- No entries --\n");
    }
}

#[test]
fn only_the_stalled_volume_hangs_and_a_missing_tool_names_another() {
    let mut world = busy();
    enter(&mut world, "inject storage_stall");
    let hangs =
        ["", "/var/lib/mysql", "/"].map(|path| answer(&world, &format!("ssh dbd df -h {path}")).hangs);
    assert_eq!(hangs, [true, true, false]);
    assert!(enter(&mut world, "ping storage").contains(" 0% packet loss"));
    assert!(enter(&mut world, "ssh dbd mysql -e 'show full processlist;'").contains("| slurm_acct_db |"));
    assert!(enter(&mut world, "ssh dbd iostat").contains("Try ssh HOST df -h"));
    let limits =
        |user| enter(&mut busy(), &format!("sacctmgr -nP show assoc user={user} format=account,grpjobs"));
    assert_eq!([limits("kaya"), limits("ada")], ["vision|\n", ""]);
}
