//! Command lines that the guard must refuse, and ones that it must allow and the terminal must answer.
#![allow(clippy::unwrap_used)]

use super::console::{Console, Reply, Status};
use super::guard::{Cause, allowed, check};
use crate::commands::incident::FolderArgs;

/// A console at the time an incident is reported.
pub(super) fn console(id: &str) -> Console {
    let case = super::named(&super::catalog(&FolderArgs { from: None }).unwrap(), id, None).unwrap();
    Console::new(super::run_to(case.world(), case.reported_at()).unwrap())
}

/// Whether the terminal recognized the command.
pub(super) fn is_answered(reply: &Reply) -> bool {
    let complaints = [
        "not supported",
        "only supports",
        "No such file",
        "not found",
        "usage:",
        "Invalid",
        "nly this is simulated",
        "nown here",
        "nrecognized",
    ];
    reply.status == Status::Ok && !complaints.iter().any(|words| reply.output.contains(words))
}

/// The lines must be refused for a cause of this kind, with an example that is allowed.
fn assert_refused(is_cause: fn(&Cause) -> bool, lines: &[&str]) {
    for line in lines {
        assert!(check(line).is_err(), "{line}");
        let refusal = check(line).unwrap_err();
        assert!(is_cause(&refusal.cause), "{line}: {refusal}");
        assert_eq!(check(refusal.example), Ok(()), "{line}");
    }
}

#[test]
#[rustfmt::skip]
fn anything_that_could_change_the_cluster_is_refused() {
    assert_refused(|cause| matches!(cause, Cause::Empty | Cause::TooLong), &[" ", "sudo", "ssh n01 ''", &"sinfo ".repeat(100)]);
    assert_refused(|cause| matches!(cause, Cause::Character(_)), &[
        "sinfo\nscancel 1", "sinfo\rscancel 1", "sinfo\0", "\u{455}info", "sinfo\u{a0}-R", "sinfo \u{2013}R", "sinfo \u{1b}[2J", "sinfo \u{202e}",
    ]);
    assert_refused(|cause| matches!(cause, Cause::Syntax(_)), &[
        "sinfo; scancel 1", "sinfo && scancel 1", "sinfo || sdiag", "squeue > out", "sacct < in", "squeue -j `sdiag`", "squeue -j $(sdiag)",
        "squeue -o '%i", "ssh n01 'uptime; reboot'", "sdiag -r", "sdiag --reset", "squeue --iterate=1", "sacct --file=x", "tail -f slurm-1.out",
        "ssh n01 nvidia-smi -pl 100", "ssh n01 journalctl --vacuum-time=1s", "ssh n01 dmesg -C", "ssh n01 perfquery -R", "squeue -u",
        "squeue --start=now", "squeue | grep -f x", "curl -X POST n01/metrics",
    ]);
    assert_refused(|cause| matches!(cause, Cause::Command(_)), &[
        "scancel 1", "scan\\cel 1", "'scancel' 1", "sudo scancel 1", "sbatch --wrap hostname", "srun hostname", "SINFO", "/usr/bin/sinfo", "A=1 sinfo",
        "inject rpc_flood", "repair", "daemon reaper enforce", "kubectl drain n01", "su root", "squeue | xargs scancel", "sinfo | sinfo",
        "ssh n01 reboot", "ssh n01 ssh n02 ps", "pdsh -a rm x", "ssh n01 'ps | xargs scancel'", "ssh n01 -L 1", "ssh n01 all_reduce_perf",
    ]);
    assert_refused(|cause| matches!(cause, Cause::Reset), &[
        "ssh n01 nvidia-smi -r -i 0", "ssh n01 nvidia-smi --gpu-reset", "ssh n01 nvidia-smi -qr", "pdsh -a 'sudo nvidia-smi --gpu-res'",
    ]);
    assert_refused(|cause| matches!(cause, Cause::Operands(_)), &[
        "scontrol", "scontrol update nodename=n01 state=drain", "scontrol hold 1", "scontrol -o release 1", "scontrol ping reconfigure",
        "sacctmgr modify account", "sdiag reset", "ssh dbd mysqladmin shutdown", "ssh dbd mysqladmin ping kill 8", "ssh n01 systemctl restart slurmd",
        "ssh n01 sha256sum /etc/hosts", "ssh ctl ls -ld /", "ssh n01 nvidia-smi drain", "pdsh -R exec ps", "pdsh -w", "ssh n01", "ssh -o n01 ps",
        "ping host.invalid", "curl n01/other", "curl http://host.invalid/metrics", "cat", "cat ../slurm-1.out", "cat slurm-*.out",
    ]);
}

#[test]
fn a_refusal_shows_an_example_of_the_same_command() {
    let refusal = |line| check(line).unwrap_err().to_string();
    insta::assert_snapshot!(refusal("curl n14"), @r#"the allowed form is "curl METRICS". A valid example is: curl http://n14:9400/metrics"#);
    insta::assert_snapshot!(refusal("dmesg"), @r#""dmesg" only runs on another host. A valid example is: ssh n14 dmesg -T"#);
}

#[test]
fn the_examples_and_ordinary_spellings_are_answered() {
    let spellings = [
        "curl -sS n14:9400/metrics | grep GPU_UTIL | head -3",
        "ssh root@n14 'sudo dmesg -T | egrep -i \"xid|nvrm\"'",
        "ssh n14 journalctl --no-pager --unit=slurmd --since '10 min ago' 2>&1",
        "ssh n14 journalctl -b -1",
        "ssh n14 systemctl status slurmd --no-pager",
        "ssh dbd ps -ef",
        "squeue --states=PD -u $USER",
        "squeue -hj7\n",
        "squeue --help",
        "scontrol show nodes",
        "scontrol -o show job 7",
        "sacctmgr -nP list associations",
        "tail -20 slurm-7.out",
    ];
    let mut console = console("S03");
    let running = console.run("squeue -h -t running -o %i", console.clock()).output;
    for line in allowed().into_iter().map(|(_, example)| example).chain(spellings) {
        let line = line.replace('7', running.lines().next().unwrap());
        let reply = console.run(&line, console.clock());
        assert!(is_answered(&reply), "{line}: {reply:?}");
    }
}
