//! The text of `help` and `COMMAND --help`.

use super::commands::Program;
use super::context::Context;
use super::options::Options;
use super::table::push_line;
use super::{Printed, refuse};

/// A command of the terminal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tool {
    /// The command's usage line.
    usage: &'static str,
    about: &'static str,
}

const fn tool(usage: &'static str, about: &'static str) -> Tool {
    Tool { usage, about }
}

/// All commands, in the order of `help`.
pub(super) const TOOLS: [Tool; 57] = [
    tool(
        "sinfo [-N] [-l] [-s] [-R] [-o FORMAT]",
        "List nodes by partition and state (-R shows drain reasons)",
    ),
    tool("squeue [--me] [-p PARTITION] [-t STATE] [--start]", "List pending and running jobs"),
    tool("sacct [-j JOBS] [-S TIME] [-E TIME] [-o FIELDS]", "Show accounting records (today's by default)"),
    tool("sreport cluster utilization [-t hours|percent]", "Show allocated, idle and down GPU time"),
    tool("sprio [-j JOBS] [-l] [-w]", "Show the priority factors of pending jobs"),
    tool("sshare [-A ACCOUNTS] [-u USERS]", "Show shares, usage and fair-share factors"),
    tool("sdiag", "Show controller and scheduler statistics"),
    tool("scontrol show job|node|partition [NAME]", "Show details of jobs, nodes or partitions"),
    tool("scontrol show config|reservation|licenses", "Show the configuration, reservations or licenses"),
    tool("scontrol show topology [NAME]", "Show the blocks or switches used for job placement"),
    tool("scontrol show hostnames|hostlist NODES", "Expand or compress a node list such as n[06-07]"),
    tool("scontrol ping", "Check which controller replicas are up"),
    tool("scontrol hold|release|requeue JOBS", "Hold, release or requeue jobs"),
    tool(
        "scontrol update JobId=JOBS TimeLimit=TIME",
        "Change a time limit, for example to 30 (minutes), 1:30:00 or +10",
    ),
    tool("scontrol update JobId=JOBS Priority=N|Nice=N", "Change the priority of pending jobs"),
    tool(
        "scontrol update NodeName=NODES State=drain|down|resume Reason=TEXT",
        "Take nodes out of service or return them to service",
    ),
    tool(
        "scontrol create reservation KEY=VALUE ...",
        "Reserve nodes, for example with StartTime=now+1hour Duration=30 NodeCnt=2 Users=ada",
    ),
    tool("scontrol delete ReservationName=NAME", "Delete a reservation"),
    tool("scancel [JOBS] [-u USER] [-t STATE]", "Cancel jobs, for example 7,8 or 4711_[1-3]"),
    tool("sacctmgr show assoc [account=NAME] [user=NAME]", "List accounts and their limits"),
    tool(
        "sbatch [--gpus=COUNT] [-t TIME] train.sh",
        "Submit a training job (the script takes --profile, --duration and --checkpoint)",
    ),
    tool("sbatch [-N COUNT] --wrap hostname|'sleep SECS'", "Submit a test job that uses whole nodes"),
    tool("srun [-w NODE] hostname", "Check that the controller can launch a task on a node"),
    tool("srun -N COUNT|-w NODES all_reduce_perf -g 8", "Benchmark a collective operation across nodes"),
    tool("mpirun -H NODE:8,NODE:8 all_reduce_perf", "Do the same without Slurm, even on drained nodes"),
    tool(
        "ssh NODE all_reduce_perf -b 8 -e 8G -f 2 -g 8",
        "Run the benchmark within a node (also alltoall_perf, all_gather_perf and reduce_scatter_perf)",
    ),
    tool("cat slurm-JOB.out", "Show a job's output"),
    tool(
        "ssh NODE nvidia-smi [-q [-d ECC,ROW_REMAPPER]]",
        "Show a node's GPUs (also supports --query-gpu with --format=csv)",
    ),
    tool("ssh NODE nvidia-smi topo -m", "Show how a node's GPUs and NICs are connected"),
    tool("ssh NODE nvidia-smi nvlink -s [-i GPU]", "Show the speed of each NVLink"),
    tool(
        "ssh NODE nvidia-smi mig -lgi|-lgip|-lgipp",
        "List MIG instances, the profiles that still fit, or their possible placements",
    ),
    tool("ssh NODE nvidia-smi --gpu-reset -i GPU", "Reset a GPU after a memory error"),
    tool("ssh NODE perfquery|ibstat", "Show the counters or state of a node's fabric ports"),
    tool(
        "ssh HOST journalctl [-u UNIT] [-p err] [-b -1]",
        "Show the logs of a node, ctl or dbd (dmesg shows the kernel log)",
    ),
    tool(
        "ssh HOST ps|df|uptime|last|systemctl status UNIT",
        "Show processes, disks, load, reboots or a service's status",
    ),
    tool("ssh HOST sha256sum /etc/slurm/slurm.key", "Show the hash of a host's authentication key"),
    tool("ssh ctl ls -ld /var/spool/slurmctld", "Show the permissions of the controller's state directory"),
    tool("ssh dbd mysqladmin ping|processlist", "Ping the accounting database or list its sessions"),
    tool("pdsh -w NODES|-a COMMAND", "Run a command on several nodes"),
    tool("ping HOST", "Check that a host is reachable"),
    tool("curl NODE/metrics", "Show the metrics that a node exports"),
    tool(
        "inject|repair [FAULT TARGET]",
        "Inject or repair a silent fault or a hardware fault (omit the arguments to list faults)",
    ),
    tool("daemon [reaper|validator|ports MODE]", "Set an automation daemon to off, observe or enforce"),
    tool("kubectl get nodes|pods|events [-A] [-o wide]", "List nodes, pods or events"),
    tool("kubectl describe node|pod NAME", "Show details of a node or pod"),
    tool(
        "kubectl get|describe workloads|cq|lq [NAME]",
        "Show Kueue's workloads, cluster queues or local queues",
    ),
    tool("kubectl get|describe podgroups|queues [NAME]", "Show the pod groups or queues of Volcano or KAI"),
    tool("kubectl top nodes|pods", "Show resource usage, including GPUs that are held but unused"),
    tool(
        "kubectl cordon|uncordon|drain NODE",
        "Mark a node unschedulable or schedulable (drain also evicts its pods)",
    ),
    tool("kubectl delete pod|job NAME", "Delete a pod to requeue its job, or delete a job to cancel it"),
    tool("... | grep, head, tail, wc, sort, uniq, cut", "Filter the output of a command"),
    tool("... | awk '{print $1}' | xargs scancel", "Select columns and pass them to scancel or scontrol"),
    tool("whoami", "Show the user that --me and $USER refer to"),
    tool("su NAME", "Switch user (you keep operator privileges)"),
    tool("date", "Show the simulated time"),
    tool("clear", "Clear the terminal"),
    tool("help [COMMAND]", "Show this list, or a command's options and fields"),
];

fn usages(name: Option<&str>) -> String {
    let tools = TOOLS.iter().filter(|tool| {
        name.is_none()
            || tool
                .usage
                .split(' ')
                .next()
                .is_some_and(|first| first.split('|').any(|word| Some(word) == name))
            || name.is_some_and(|name| name.ends_with("_perf") && tool.usage.contains(name))
    });
    tools.map(|tool| format!("{:49}  {}\n", tool.usage, tool.about)).collect()
}

pub(super) fn help(context: &Context<'_>, options: &Options<'_>) -> Printed {
    match *options.operands {
        [] if switchyard_actions::kubernetes::is_in_force(context.world) => {
            let all = usages(None);
            let others = all.split_inclusive('\n').filter(|line| !line.starts_with("kubectl "));
            Ok(usages(Some("kubectl")) + &others.collect::<String>())
        }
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
