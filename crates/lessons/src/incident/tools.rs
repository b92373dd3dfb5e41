//! Lines for the terminal that a button enters, for those who don't know the commands yet. They are the same in every incident.

use std::sync::Arc;

use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::node_name;
use switchyard_incident::Case;
use switchyard_sim::World;

use crate::lab::Control;

/// A button's words and its line, in which `{}` is a node or a job.
type Tools = &'static [(&'static str, &'static str)];

const SLURM: Tools = &[
    ("Node states", "sinfo"),
    ("Drain reasons", "sinfo -R -o '%H %N %E'"),
    ("Pending jobs", "squeue -t pending"),
];
const RECORDS: Tools = &[
    ("Recent jobs", "sacct -S now-1minutes | tail -n 5"),
    ("Failed jobs", "sacct -s failed -S 00:00 -E now -o jobid,user,nodelist,end,exitcode"),
    ("Account limits", "sacctmgr show assoc"),
];
const CONTROLLER: Tools = &[
    ("Threads and queues", "sdiag | grep -E 'Server thread|DBD'"),
    ("Error log", "ssh ctl journalctl -p err -n 10"),
    ("State directory", "ssh ctl ls -ld /var/spool/slurmctld"),
    ("Key hash", "ssh ctl sha256sum /etc/slurm/slurm.key"),
];
const DATABASE: Tools = &[
    ("Sessions", "ssh dbd mysqladmin processlist"),
    ("Processes", "ssh dbd ps"),
    ("Disks", "ssh dbd df -h"),
    ("System log", "ssh dbd journalctl -n 10"),
];
const ALL_NODES: Tools = &[
    ("Kernel logs", "pdsh -a dmesg"),
    ("Port errors", "pdsh -a perfquery | grep Symbol | sort -k 2 | tail -n 4"),
    ("Test launch", "srun hostname"),
    ("Key hashes", "pdsh -a sha256sum /etc/slurm/slurm.key | awk '{print $2}' | uniq -c"),
];
const NODE: Tools = &[
    (
        "GPU status",
        "ssh {} nvidia-smi --query-gpu=index,utilization.gpu,clocks.sm,ecc.errors.uncorrected.volatile.total --format=csv",
    ),
    ("System log", "ssh {} journalctl -n 10"),
    ("Uptime", "ssh {} uptime"),
    ("Port counters", "ssh {} perfquery"),
    ("Ping", "ping {}"),
    ("Key hash", "ssh {} sha256sum /etc/slurm/slurm.key"),
];
const JOB: Tools = &[("Job output", "tail -n 8 slurm-{}.out"), ("Job status", "squeue -j {}")];
/// A row of the card has room for so many.
const IN_A_ROW: usize = 4;

fn filled(tools: Tools, name: &str) -> Vec<(&'static str, Intent)> {
    tools.iter().map(|(words, line)| (*words, Intent::Enter(line.replace("{}", name).into()))).collect()
}

/// For the card: those of the whole cluster, and those of the node and the job that the symptom names.
pub(super) fn rows(case: &Case, entered: &[Arc<str>]) -> Vec<(String, Vec<Control>)> {
    let (node, job, symptom) =
        (&*case.target.node_name, case.target.job.to_string(), case.incident.symptom.to_lowercase());
    let row = |label: &str, tools, name: &str| {
        let control = |(words, intent)| Control {
            leads_on: false,
            is_used: matches!(&intent, Intent::Enter(line) if entered.iter().any(|known| **known == **line)),
            ..Control::sending(words, intent)
        };
        (label.to_owned(), filled(tools, name).into_iter().take(IN_A_ROW).map(control).collect())
    };
    let all = [
        ("Slurm", SLURM),
        ("Controller", CONTROLLER),
        ("Accounting", RECORDS),
        ("Database", DATABASE),
        ("All nodes", ALL_NODES),
    ];
    let mut rows: Vec<_> = all.map(|(label, tools)| row(label, tools, "")).into();
    rows.extend(symptom.contains(node).then(|| row(node, NODE, node)));
    rows.extend(symptom.contains(&format!("job {job}")).then(|| row(&format!("Job {job}"), JOB, &job)));
    rows
}

/// For the inspector of a thing.
pub fn of_thing(world: &World, thing: Thing) -> Vec<(&'static str, Intent)> {
    match thing {
        Thing::Node(node) | Thing::Slot(node, _) | Thing::Mig(node, _) => {
            filled(NODE, &node_name(world.fleet(), node))
        }
        Thing::Job(job) => filled(JOB, &job.to_string()),
        Thing::Replica(_) => filled(CONTROLLER, ""),
        Thing::Accounting => [filled(&RECORDS[..1], ""), filled(DATABASE, "")].concat(),
        Thing::Storage => [filled(&CONTROLLER[2..3], ""), filled(&DATABASE[2..3], "")].concat(),
        Thing::Signal => [filled(&SLURM[2..], ""), filled(&RECORDS[2..], "")].concat(),
        Thing::Rack(_) | Thing::Leaf(_) | Thing::Spine(_) | Thing::Part(_) => filled(ALL_NODES, ""),
    }
}
