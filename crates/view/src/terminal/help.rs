//! `help`, `COMMAND --help`, and the same for the manual.

use super::commands::{PROGRAMS, Program};
use super::context::Context;
use super::options::Options;
use super::table::push_line;
use super::{Printed, refuse};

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
pub const TOOLS: [Tool; 43] = [
    tool("sinfo [-N] [-l] [-s] [-R] [-o FORMAT]", "nodes by partition and state; -R: why they are out"),
    tool("squeue [--me] [-p PARTITION] [-t STATE] [--start]", "who waits and who runs, and why or where"),
    tool("sacct [-j JOBS] [-S TIME] [-E TIME] [-o FIELDS]", "jobs from the accounting, today's by default"),
    tool("sprio [-j JOBS] [-l] [-w]", "what the priorities of waiting jobs are made of"),
    tool("sshare [-A ACCOUNTS] [-u USERS]", "shares, usage and fair-share factors"),
    tool("sdiag", "what the scheduler has done"),
    tool("scontrol show job|node|partition [NAME]", "one in full, or all"),
    tool("scontrol show config|reservation|licenses", "the rules that are in force"),
    tool("scontrol show hostnames|hostlist NODES", "a list such as n[06-07] in full, or in short"),
    tool("scontrol ping", "which replicas of the controller answer"),
    tool("scontrol hold|release|requeue JOBS", "keep jobs back, let them go, send them back to the queue"),
    tool("scontrol update JobId=JOBS TimeLimit=TIME", "change a time limit: 30 (minutes), 1:30:00, +10"),
    tool(
        "scontrol update NodeName=NODES State=drain|down|resume Reason=TEXT",
        "take nodes out of service, or back",
    ),
    tool("scancel [JOBS] [-u USER] [-t STATE]", "take jobs back: 7 8, 7,8 or 4711_[1-3]"),
    tool("sacctmgr show assoc [account=NAME] [user=NAME]", "the accounts and their limits"),
    tool("sbatch [-N COUNT] --wrap hostname|'sleep SECS'", "submit a test job of whole nodes"),
    tool("srun [-w NODE] hostname", "whether the controller can start something on a node"),
    tool("cat slurm-JOB.out", "what a job has printed"),
    tool(
        "ssh NAME nvidia-smi [-q [-d ECC,ROW_REMAPPER]]",
        "the GPUs of a node; also --query-gpu=... --format=csv",
    ),
    tool("ssh NAME nvidia-smi --gpu-reset -i GPU", "one of them anew, after a memory error"),
    tool("ssh NAME perfquery|ibstat", "the counters and the state of a node's fabric port"),
    tool(
        "ssh HOST journalctl [-u UNIT] [-p err] [-b -1]",
        "the logs of a node, of ctl or of dbd; dmesg: the kernel's",
    ),
    tool("ssh HOST ps|df|uptime|last|systemctl status UNIT", "processes, disks, load, boots, a service"),
    tool("ssh HOST sha256sum /etc/slurm/slurm.key", "which key a host has"),
    tool("ssh ctl ls -ld /var/spool/slurmctld", "the controller's state directory"),
    tool("ssh dbd mysqladmin ping|processlist", "the accounting's database, and its sessions"),
    tool("pdsh -w NODES|-a COMMAND", "the same on many nodes"),
    tool("ping HOST", "whether the network reaches it"),
    tool("curl NAME/metrics", "what a node's collector tells the daemons"),
    tool("inject|repair [FAULT TARGET]", "begin or end a silent fault; alone, list them"),
    tool("daemon [reaper|validator|ports MODE]", "switch automation: off, observe or enforce"),
    tool("kubectl get nodes|pods|events [-o wide]", "the same nodes and jobs in the words of Kubernetes"),
    tool("kubectl describe node|pod NAME", "one of them in full"),
    tool("kubectl top nodes|pods", "what is in use, and which GPUs are only held"),
    tool("kubectl cordon|uncordon|drain NODE", "no new pods there, or again; drain also evicts"),
    tool("kubectl delete pod|job NAME", "start a pod's job again; take a job back"),
    tool("... | grep, head, tail, wc, sort, uniq, cut", "filter an answer; pipes can be chained"),
    tool("... | awk '{print $1}' | xargs scancel", "pick columns; hand them to scancel or scontrol"),
    tool("whoami", "who --me and $USER stand for"),
    tool("su NAME", "be that user, still with an operator's rights"),
    tool("date", "the simulated time"),
    tool("clear", "empty the terminal"),
    tool("help [COMMAND]", "this list, or all options and fields of a command"),
];

/// Each command that has options, with all of them.
pub fn options_of_commands() -> impl Iterator<Item = (&'static str, Vec<&'static str>)> {
    let with_options = PROGRAMS.iter().filter(|program| !program.options.is_empty());
    with_options.map(|program| (program.name, program.options.split(", ").collect()))
}

fn usages(name: Option<&str>) -> String {
    let tools = TOOLS.iter().filter(|tool| {
        name.is_none()
            || tool
                .usage
                .split(' ')
                .next()
                .is_some_and(|first| first.split('|').any(|word| Some(word) == name))
    });
    tools.map(|tool| format!("{:49}  {}\n", tool.usage, tool.about)).collect()
}

pub(super) fn help(_: &Context<'_>, options: &Options<'_>) -> Printed {
    match *options.operands {
        [] => Ok(usages(None)),
        [name, ..] => Program::named(name)
            .map_or_else(|| refuse!("No manual entry for {name}"), |program| Ok(about(program))),
    }
}

pub(super) fn about(program: &Program) -> String {
    let mut out = usages(Some(program.name));
    for (title, list) in [("Options:", program.options), ("Fields:", program.fields)] {
        if !list.is_empty() {
            push_line(&mut out, title);
            for row in list.split(", ").collect::<Vec<_>>().chunks(3) {
                push_line(
                    &mut out,
                    row.iter().map(|entry| format!("  {entry:38}")).collect::<String>().trim_end(),
                );
            }
        }
    }
    out
}
