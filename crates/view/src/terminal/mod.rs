//! The terminal: what an operator would type on the login host, answered from the simulated world in the tools' own formats.
//!
//! Slurm's commands ask the leader, as `slurmctld` would be asked: without one that can be reached they say so. `sacct` reads the
//! accounting, which knows what is committed.

mod arguments;
mod hostlist;
mod kubectl;
mod nvidia_smi;
mod sacct;
mod scontrol;
mod sdiag;
mod session;
mod sinfo;
mod sprio;
mod squeue;
mod times;

use switchyard_sim::{Endpoint, World};

use crate::intent::Intent;
use arguments::{Arguments, Complaint};

pub use session::{PROMPT, Session, TerminalView};

/// The partition that all nodes belong to.
const PARTITION: &str = "main";

/// What comes back when a line is entered.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// What is printed.
    pub text: String,
    /// What is asked of the control plane.
    pub intent: Option<Intent>,
}

/// A command of the terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tool {
    /// As it is typed.
    pub usage: &'static str,
    pub about: &'static str,
}

const fn tool(usage: &'static str, about: &'static str) -> Tool {
    Tool { usage, about }
}

/// All commands, in the order of `help`.
pub const TOOLS: [Tool; 17] = [
    tool("sinfo [-N]", "nodes by state, or one by one"),
    tool(
        "squeue [-u USER] [-A ACCOUNT] [-j JOB] [-t STATE] [--start]",
        "who waits and who runs, and why or where",
    ),
    tool("sacct [-j JOB] [-u USER] [-A ACCOUNT]", "the day's jobs, from the accounting"),
    tool("sprio [-j JOB]", "what the priorities of waiting jobs are made of"),
    tool("sdiag", "what the scheduler has done"),
    tool("scontrol show node NAME", "one node in full"),
    tool("scontrol show job JOB", "one job in full"),
    tool("scontrol ping", "which replicas of the controller answer"),
    tool("scontrol hold|release|requeue JOB", "keep a job back, let it go, send it back to the queue"),
    tool("scontrol update JobId=JOB TimeLimit=TIME", "change a time limit: 30 (minutes), 1:30:00, +10"),
    tool("scontrol update nodename=NAME state=drain|resume", "take a node out of service, or back"),
    tool("scancel JOB", "take a job back"),
    tool("ssh NAME nvidia-smi", "the GPUs of a node"),
    tool("ssh NAME nvidia-smi --gpu-reset -i GPU", "one of them anew, after a memory error"),
    tool("kubectl get nodes|pods [-o wide]", "the same nodes and jobs in the words of Kubernetes"),
    tool("kubectl describe node|pod NAME", "one of them in full"),
    tool("help", "this list"),
];

/// Whether a line gets no answer at the moment, and no error either: the accounting's database is frozen.
pub fn hangs(world: &World, line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    let accounting = world.accounting();
    accounting.is_frozen()
        && !accounting.is_down()
        && matches!(words.split_first(), Some((&"sacct", rest))
            if sacct::sacct(world, &Arguments::new("sacct", rest)).is_ok())
}

/// Answers a line, if it doesn't [hang](hangs).
pub fn answer(world: &World, line: &str) -> Answer {
    let words: Vec<&str> = line.split_whitespace().collect();
    let Some((&name, rest)) = words.split_first() else { return Answer::default() };
    let arguments = Arguments::new(name, rest);
    match run(world, name, &arguments) {
        Ok(answer) => answer,
        Err(Complaint(text)) => Answer { text, intent: None },
    }
}

fn run(world: &World, name: &str, arguments: &Arguments<'_>) -> Result<Answer, Complaint> {
    let said = |text| Answer { text, intent: None };
    match name {
        "help" => return Ok(said(help())),
        "sacct" => return sacct::sacct(world, arguments).map(said),
        "ssh" => return nvidia_smi::ssh(world, arguments),
        "nvidia-smi" => {
            let first = world.fleet().nodes().first().map_or("n01", |node| &*node.name);
            let text = format!(
                "bash: nvidia-smi: command not found\nThe login host has no GPU; try: ssh {first} nvidia-smi\n"
            );
            return Err(Complaint(text));
        }
        "sinfo" | "squeue" | "sprio" | "sdiag" | "scontrol" | "scancel" | "kubectl" => {}
        _ => return Err(Complaint(format!("bash: {name}: command not found\nhelp lists what is.\n"))),
    }
    if name == "scontrol" && arguments.words().first() == Some(&"ping") {
        return Ok(said(scontrol::ping(world)));
    }
    if !controller_answers(world) {
        if name == "kubectl" {
            return Err(Complaint(kubectl::REFUSED.to_owned()));
        }
        let asked = match name {
            "sinfo" => "slurm_load_partitions",
            "squeue" => "slurm_load_jobs error",
            "sprio" => "sprio: error: Couldn't get priority factors from controller",
            "sdiag" => "slurm_get_statistics",
            "scancel" => "scancel: error: Kill job error",
            _ => "slurm_update error",
        };
        return Err(Complaint(format!("{asked}: Unable to contact slurm controller (connect failure)\n")));
    }
    match name {
        "sinfo" => sinfo::sinfo(world, arguments).map(said),
        "squeue" => squeue::squeue(world, arguments).map(said),
        "sprio" => sprio::sprio(world, arguments).map(said),
        "sdiag" => Ok(said(sdiag::sdiag(world))),
        "scancel" => scontrol::scancel(arguments),
        "kubectl" => kubectl::kubectl(world, arguments).map(said),
        _ => scontrol::scontrol(world, arguments),
    }
}

/// Whether there is a leader that acts, and the login host can talk to it.
fn controller_answers(world: &World) -> bool {
    let net = world.network();
    world.leader().is_some_and(|(leader, _)| {
        let at = Endpoint::Replica(leader.id());
        leader.controller().is_some_and(switchyard_sim::LeaderController::acts)
            && !net.is_cut(Endpoint::Login, at)
            && !net.is_cut(at, Endpoint::Login)
    })
}

fn help() -> String {
    let width = TOOLS.iter().map(|tool| tool.usage.len()).filter(|width| *width < 50).max().unwrap_or(0);
    TOOLS.iter().map(|tool| format!("{:width$}  {}\n", tool.usage, tool.about)).collect()
}

/// How a line could go on: whole lines that begin with it.
pub fn completions(world: &World, line: &str) -> Vec<String> {
    let (before, last) = line.rsplit_once(' ').map_or(("", line), |(before, last)| (before, last));
    let nodes = || world.fleet().nodes().iter().map(|node| node.name.to_string());
    let jobs = || {
        let live = |state| !matches!(state, switchyard_sim::JobState::Finished(_));
        let jobs = world.cluster_state().jobs().iter();
        jobs.filter(move |(_, record)| live(record.state)).map(|(job, _)| job.to_string())
    };
    let fixed = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>();
    let words: Vec<&str> = before.split_whitespace().collect();
    let next: Vec<String> = match words.as_slice() {
        [] => fixed(&[
            "help", "kubectl", "sacct", "scancel", "scontrol", "sdiag", "sinfo", "sprio", "squeue", "ssh",
        ]),
        ["kubectl"] => fixed(&["describe", "get"]),
        ["kubectl", "get"] => fixed(&["nodes", "pods"]),
        ["kubectl", "get", "pods"] => fixed(&["-o wide"]),
        ["kubectl", "describe"] => fixed(&["node", "pod"]),
        ["kubectl", "describe", "node"] => nodes().collect(),
        ["kubectl", "describe", "pod"] => jobs().map(|job| format!("job-{job}-0")).collect(),
        ["scontrol"] => fixed(&["hold", "ping", "release", "requeue", "show", "update"]),
        ["scontrol", "show"] => fixed(&["job", "node"]),
        ["scontrol", "show", "node"] | ["ssh"] => nodes().collect(),
        ["scontrol", "update"] if !last.contains('=') => fixed(&["JobId=", "nodename="]),
        ["scontrol", "update"] => jobs()
            .map(|job| format!("JobId={job}"))
            .chain(nodes().map(|name| format!("nodename={name}")))
            .collect(),
        ["scontrol", "update", what] if what.starts_with(['J', 'j']) => fixed(&["TimeLimit="]),
        ["scontrol", "update", _] => fixed(&["state=drain", "state=resume"]),
        ["ssh", _] => fixed(&["nvidia-smi"]),
        ["scontrol", "show", "job"] | ["scontrol", "hold" | "release" | "requeue"] | ["scancel"] => {
            jobs().collect()
        }
        [.., "-j"] => jobs().collect(),
        ["squeue", ..] => fixed(&["--start", "-A", "-j", "-t", "-u"]),
        _ => Vec::new(),
    };
    let whole = |word: String| if before.is_empty() { word } else { format!("{before} {word}") };
    // Slurm's keys may be written in any case.
    let is_key = |word: &str| {
        word.contains('=') && word.get(..last.len()).is_some_and(|head| head.eq_ignore_ascii_case(last))
    };
    next.into_iter()
        .filter(|word| (word.starts_with(last) || is_key(word)) && word != last)
        .map(whole)
        .collect()
}

#[cfg(test)]
mod tests;
