//! Odd command lines, each with the reason for which it is refused; and allowed ones, which must be answered.
#![allow(clippy::unwrap_used)]

use super::console::{Console, Reply, Status};
use super::guard::{Refusal, check, shapes};
use crate::commands::incident::FolderArgs;

/// At the report of an incident.
pub(super) fn console(id: &str) -> Console {
    let case = super::named(&super::catalogue(&FolderArgs { from: None }).unwrap(), id, None).unwrap();
    Console::new(super::run_to(case.world(), case.reported_at()).unwrap())
}

/// Whether the terminal has understood the line.
pub(super) fn is_answered(reply: &Reply) -> bool {
    let complaints = [
        "not supported here",
        "not found",
        "usage:",
        "Invalid",
        "nly this is simulated",
        "nown here",
        "nrecognized",
    ];
    reply.status == Status::Ok && !complaints.iter().any(|words| reply.output.contains(words))
}

#[rustfmt::skip]
fn odd_lines() -> Vec<(String, Refusal)> {
    let mut all = vec![(" ".to_owned(), Refusal::Empty), ("sinfo ".repeat(100), Refusal::TooLong), ("sinfo || sdiag".to_owned(), Refusal::Pipes)];
    let mut add = |rows: &[(&str, &str)], refusal: &dyn Fn(&str) -> Refusal| all.extend(rows.iter().map(|(line, cause)| ((*line).to_owned(), refusal(cause))));
    let two = |cause: &str| cause.split_once(" > ").map(|(one, other)| (one.to_owned(), other.to_owned())).unwrap();
    add(&[
        ("sinfo; scancel 1", ";"), ("sinfo && scancel 1", "&"), ("squeue > out", ">"), ("sacct < in", "<"), ("squeue -u $USER", "$"),
        ("squeue -j `sdiag`", "`"), ("(scancel 1)", "("), ("squeue -o '%i'", "'"), ("squeue -o \"%i\"", "\""), ("scan\\cel 1", "\\"),
        ("sinfo\nscancel 1", "\n"), ("sinfo\rscancel 1", "\r"), ("sinfo\t-R", "\t"), ("sinfo\0", "\0"), ("cat slurm-*.out", "*"),
        ("cat slurm-?.out", "?"), ("cat ~/notes", "~"), ("s{cancel,info} 1", "{"), ("sinfo #", "#"), ("!!", "!"), ("ssh root@n01 ps", "@"),
        ("\u{455}info", "\u{455}"), ("sinfo\u{a0}-R", "\u{a0}"), ("sinfo \u{2013}R", "\u{2013}"), ("sinfo \u{1b}[2J", "\u{1b}"), ("sinfo \u{202e}", "\u{202e}"),
    ], &|cause| Refusal::Character(cause.chars().next().unwrap()));
    add(&[
        ("scancel 1", "scancel"), ("sbatch --wrap hostname", "sbatch"), ("srun hostname", "srun"), ("sudo sinfo", "sudo"), ("SINFO", "SINFO"),
        ("/usr/bin/sinfo", "/usr/bin/sinfo"), ("./squeue", "./squeue"), ("sinfo2", "sinfo2"), ("A=1 sinfo", "A=1"), ("inject rpc_flood", "inject"),
        ("repair", "repair"), ("daemon reaper enforce", "daemon"), ("kubectl drain n01", "kubectl"), ("su root", "su"), ("nvidia-smi", "nvidia-smi"),
        ("squeue | xargs scancel", "xargs"), ("squeue | awk 1", "awk"), ("sinfo | sinfo", "sinfo"), ("ssh n01 reboot", "reboot"),
        ("ssh n01 ssh n02 ps", "ssh"), ("pdsh -a rm x", "rm"), ("ssh ctl scontrol ping", "scontrol"), ("ssh n01 -L 1", "-L"),
    ], &|cause| Refusal::Command(cause.to_owned()));
    add(&[
        ("scontrol update nodename=n01 state=drain", "scontrol > update"), ("scontrol hold 1", "scontrol > hold"), ("scontrol requeue 1", "scontrol > requeue"),
        ("scontrol sh job 1", "scontrol > sh"), ("scontrol -o release 1", "scontrol > -o"), ("scontrol shutdown", "scontrol > shutdown"),
        ("scontrol show conf", "scontrol show > conf"), ("scontrol show job 1 update", "scontrol show job 1 > update"),
        ("scontrol ping reconfigure", "scontrol ping > reconfigure"), ("sacctmgr modify account", "sacctmgr > modify"),
        ("sacctmgr show assoc delete", "sacctmgr show assoc > delete"), ("sdiag reset", "sdiag > reset"), ("ssh dbd mysqladmin shutdown", "mysqladmin > shutdown"),
        ("ssh dbd mysqladmin ping kill 8", "mysqladmin ping > kill"), ("ssh n01 systemctl restart slurmd", "systemctl > restart"),
        ("ssh n01 sha256sum /etc/hosts", "sha256sum > /etc/hosts"), ("ssh ctl ls -ld /", "ls -ld > /"), ("pdsh -R exec ps", "pdsh > -R"),
        ("tail -f slurm-1.out", "tail > -f"), ("squeue | grep a slurm-1.out", "grep a > slurm-1.out"), ("ssh n01 nvidia-smi drain", "nvidia-smi > drain"),
    ], &|cause| { let (before, word) = two(cause); Refusal::Word { before, word } });
    add(&[
        ("scontrol", "scontrol"), ("scontrol show", "scontrol show"), ("sacctmgr", "sacctmgr"), ("ssh n01", "ssh n01"), ("pdsh -w", "pdsh -w"),
        ("cat", "cat"), ("squeue | grep", "grep"),
    ], &|cause| Refusal::Incomplete(cause.to_owned()));
    add(&[
        ("sdiag -r", "sdiag > -r"), ("sdiag --reset", "sdiag > --reset"), ("squeue --iterate=1", "squeue > --iterate"), ("squeue --sta", "squeue > --sta"),
        ("sinfo -Nl", "sinfo > -Nl"), ("squeue -j1", "squeue > -j1"), ("squeue -- -a", "squeue > --"), ("sacct --file=x", "sacct > --file"),
        ("ssh n01 nvidia-smi -r -i 0", "nvidia-smi > -r"), ("ssh n01 nvidia-smi --gpu-reset", "nvidia-smi > --gpu-reset"),
        ("ssh n01 nvidia-smi -pl 100", "nvidia-smi > -pl"), ("ssh n01 journalctl --vacuum-time=1s", "journalctl > --vacuum-time"),
        ("ssh n01 journalctl -f", "journalctl > -f"), ("ssh n01 dmesg -C", "dmesg > -C"), ("ssh n01 perfquery -R", "perfquery > -R"),
    ], &|cause| { let (command, option) = two(cause); Refusal::Option { command, option } });
    add(&[("squeue -j 1 -j 2", "-j"), ("sinfo -R -R", "-R")], &|cause| Refusal::Repeated(cause.to_owned()));
    add(&[("squeue -u", "-u"), ("sacct --format", "--format")], &|cause| Refusal::NoValue(cause.to_owned()));
    add(&[("squeue --start=now", "--start")], &|cause| Refusal::Valued(cause.to_owned()));
    let values = [
        ("squeue -u --iterate", "NAMES", "--iterate"),
        ("squeue -j all", "JOBS", "all"),
        ("squeue -j 1,,2", "JOBS", "1,,2"),
        ("sinfo -n n01/..", "NODES", "n01/.."),
        ("sacct -S /tmp", "TIME", "/tmp"),
        ("squeue -o plain", "FORMAT", "plain"),
        ("ssh -o n01 ps", "HOST", "-o"),
        ("ping host.invalid", "HOST", "host.invalid"),
        ("curl n01/other", "METRICS", "n01/other"),
        ("cat ../slurm-1.out", "OUTPUT", "../slurm-1.out"),
        ("tail -n 9999999999 slurm-1.out", "COUNT", "9999999999"),
        ("squeue | grep -f x", "WORD", "-f"),
    ];
    all.extend(values.map(|(line, kind, value)| (line.to_owned(), Refusal::Value { kind, value: value.to_owned() })));
    all
}

#[test]
fn each_odd_line_is_refused_for_a_reason_of_its_own() {
    let (lines, mut reasons) = (odd_lines(), std::collections::BTreeSet::new());
    assert!(lines.len() >= 100, "{}", lines.len());
    for (line, refusal) in lines {
        assert!(reasons.insert(refusal.to_string()), "{line}");
        assert_eq!(check(&line), Err(refusal), "{line}");
    }
}

#[test]
fn every_allowed_shape_is_answered_with_each_of_its_options() {
    let mut console = console("S03");
    for shape in shapes() {
        let host = [("mysqladmin", "dbd"), ("ls -ld", "ctl")]
            .iter()
            .find(|(command, _)| shape.contains(command))
            .map_or("n01", |host| host.1);
        let shape = shape.replace("...", "sinfo");
        let (hop, shape) = shape
            .split_once("} ")
            .map_or((String::new(), &*shape), |(_, rest)| (format!("ssh {host} "), rest));
        let head = shape.split(" [").next().unwrap();
        for option in [""].into_iter().chain(shape.split(" [").skip(1)) {
            let names = match (head, option) {
                ("squeue" | "sacct", "-t NAMES]" | "-s NAMES]") => "running",
                ("sinfo", "-t NAMES]") => "idle",
                (_, "-p NAMES]") => {
                    if head == "journalctl" {
                        "err"
                    } else {
                        "main"
                    }
                }
                ("sacct", "-o NAMES]" | "--format NAMES]") => "JobID,State",
                (_, "-d NAMES]") => "ECC -q",
                (_, "--query-gpu NAMES]") => "index --format=csv",
                (_, "--format NAMES]") => "csv --query-gpu=name",
                _ => "ada",
            };
            let values = [
                ("NAMES", names),
                ("JOBS", "JOB"),
                ("NODES", "n[01-02]"),
                ("FORMAT", "%N"),
                ("TIME", "now"),
                ("HOST", "n01"),
                ("COUNT", "3"),
                ("METRICS", "n01/metrics"),
                ("OUTPUT", "slurm-JOB.out"),
                ("UNIT", "slurmd"),
                ("WORD", "idle"),
            ];
            let running = console.run("squeue -h -t running -o %i", console.clock()).output;
            let line = format!("{hop}{head} {}", option.trim_end_matches(']'));
            let line = values
                .iter()
                .fold(line, |line, (kind, value)| line.replace(kind, value))
                .replace("JOB", running.lines().next().unwrap());
            let reply = console.run(&line, console.clock());
            assert!(is_answered(&reply), "{line}: {reply:?}");
        }
    }
    assert!(
        ["pdsh -a uptime", "pdsh -w n[01-03] ps | grep -i SLURMD"]
            .iter()
            .all(|line| is_answered(&console.run(line, console.clock())))
    );
}
