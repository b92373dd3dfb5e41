//! The checks that buttons run, for those who don't know the commands yet. Every incident offers the same ones.

use switchyard_actions::thing::Thing;
use switchyard_actions::words::{node_name, thing_name};
use switchyard_controls::intent::Intent;
use switchyard_sim::World;

/// A check's name and its command. In both, `{}` stands for a node or a job.
pub(super) type Template = (&'static str, &'static str);

pub(super) const NODE_STATES: Template = ("Node states", "sinfo");
pub(super) const DRAIN_REASONS: Template = ("Drain reasons", "sinfo -R -o '%H %8N %E'");
pub(super) const PENDING_JOBS: Template = ("Pending jobs", "squeue -t pending");
pub(super) const TEST_JOB: Template = ("Submit a test job", "sbatch --wrap hostname");
pub(super) const TEST_LAUNCH: Template = ("Test launch", "srun hostname");
pub(super) const RECENT_JOBS: Template = ("Recent jobs", "sacct -S now-1minutes | tail -n 5");
pub(super) const FAILED_JOBS: Template =
    ("Failed jobs", "sacct -s failed -S 00:00 -E now -o jobid,user,nodelist,end,state");
const COMPLETED_JOBS: Template = (
    "Completed jobs by node",
    "sacct -n -s completed -S 00:00 -E now -o nodelist | sort | uniq -c | sort -rn | head -n 5",
);
const LIMITS: Template = ("Account limits", "sacctmgr show assoc");
pub(super) const SLURMDBD: Template = ("slurmdbd status", "ssh dbd systemctl status slurmdbd");
pub(super) const CONTROLLER_LOAD: Template = ("Controller load", "sdiag | grep -E 'Server thread|DBD'");
pub(super) const CONTROLLER_ERRORS: Template = ("Controller errors", "ssh ctl journalctl -p err -n 10");
const STATE_DIRECTORY: Template = ("State directory", "ssh ctl ls -ld /var/spool/slurmctld");
pub(super) const DATABASE_LOG: Template = ("Database host log", "ssh dbd journalctl");
const DATABASE_DISKS: Template = ("Database disks", "ssh dbd df -h");
pub(super) const KERNEL_LOGS: Template = ("Kernel logs", "pdsh -a dmesg");
pub(super) const SYSTEM_LOG: Template = ("System log on {}", "ssh {} journalctl");
pub(super) const GPU_STATUS: Template = (
    "GPU status on {}",
    "ssh {} nvidia-smi --query-gpu=index,utilization.gpu,clocks.sm,ecc.errors.uncorrected.volatile.total --format=csv",
);
pub(super) const SLURMD: Template = ("slurmd on {}", "ssh {} systemctl status slurmd");
pub(super) const UPTIME: Template = ("Uptime of {}", "ssh {} uptime");
pub(super) const PING: Template = ("Ping {}", "ping {}");
pub(super) const JOB_OUTPUT: Template = ("Output of job {}", "tail -n 8 slurm-{}.out");
pub(super) const JOB_STATUS: Template = ("Status of job {}", "squeue -j {}");

const SLURM: &[Template] = &[NODE_STATES, DRAIN_REASONS, PENDING_JOBS, TEST_JOB, TEST_LAUNCH];
const ACCOUNTING: &[Template] = &[RECENT_JOBS, FAILED_JOBS, COMPLETED_JOBS, LIMITS, SLURMDBD];
const CONTROLLER: &[Template] = &[
    CONTROLLER_LOAD,
    CONTROLLER_ERRORS,
    ("Node state changes", "ssh ctl journalctl | grep -E 'update_node|Nodes'"),
    STATE_DIRECTORY,
    ("Controller key", "ssh ctl sha256sum /etc/slurm/slurm.key"),
];
const DATABASE: &[Template] = &[
    ("Database sessions", "ssh dbd mysqladmin processlist"),
    ("Database processes", "ssh dbd ps"),
    DATABASE_DISKS,
    DATABASE_LOG,
];
const ALL_NODES: &[Template] = &[
    KERNEL_LOGS,
    ("Port errors", "pdsh -a perfquery | grep Symbol | sort -k 2 | tail -n 4"),
    ("Node keys", "pdsh -a sha256sum /etc/slurm/slurm.key | awk '{print $2}' | uniq -c"),
];
const NODE: &[Template] = &[
    SYSTEM_LOG,
    GPU_STATUS,
    SLURMD,
    UPTIME,
    ("Port counters on {}", "ssh {} perfquery"),
    PING,
    ("Key on {}", "ssh {} sha256sum /etc/slurm/slurm.key"),
];
const JOB: &[Template] = &[JOB_OUTPUT, JOB_STATUS];
const GROUPS: [(&str, &[Template]); 5] = [
    ("Slurm", SLURM),
    ("Controller", CONTROLLER),
    ("Accounting", ACCOUNTING),
    ("Database", DATABASE),
    ("All nodes", ALL_NODES),
];

/// A command with a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tool {
    pub name: String,
    pub command: String,
}

impl Tool {
    pub fn intent(&self) -> Intent {
        Intent::Enter(self.command.as_str().into())
    }
}

pub(super) fn filled(templates: &[Template], subject: &str) -> Vec<Tool> {
    let fill = |text: &str| text.replace("{}", subject);
    templates.iter().map(|(name, command)| Tool { name: fill(name), command: fill(command) }).collect()
}

/// The name of the check that runs this command, even if it was typed.
pub(super) fn name_of(command: &str) -> Option<String> {
    GROUPS.iter().flat_map(|group| group.1).chain(NODE).chain(JOB).find_map(|(name, template)| {
        let Some((before, after)) = template.split_once("{}") else {
            return (*template == command).then(|| (*name).to_owned());
        };
        let subject = command.strip_prefix(before)?.strip_suffix(after)?;
        (subject.len() <= 8 && !subject.contains(' ')).then(|| name.replace("{}", subject))
    })
}

/// Every check under its heading, starting with those for the nodes and jobs among `subjects`.
pub(super) fn groups(world: &World, subjects: &[Thing]) -> Vec<(String, Vec<Tool>)> {
    let mut groups = Vec::new();
    for (index, thing) in subjects.iter().enumerate() {
        if matches!(thing, Thing::Node(_) | Thing::Job(_)) && !subjects[..index].contains(thing) {
            groups.push((thing_name(world, *thing), of_thing(world, *thing)));
        }
    }
    groups.extend(GROUPS.iter().map(|(heading, templates)| ((*heading).to_owned(), filled(templates, ""))));
    groups
}

/// The checks for something in the scene.
pub fn of_thing(world: &World, thing: Thing) -> Vec<Tool> {
    match thing {
        Thing::Node(node) | Thing::Slot(node, _) | Thing::Mig(node, _) => {
            filled(NODE, &node_name(world.fleet(), node))
        }
        Thing::Job(job) => filled(JOB, &job.to_string()),
        Thing::Replica(_) => filled(CONTROLLER, ""),
        Thing::Accounting => filled(&[&[RECENT_JOBS], DATABASE].concat(), ""),
        Thing::Storage => filled(&[STATE_DIRECTORY, DATABASE_DISKS], ""),
        Thing::Signal => filled(&[PENDING_JOBS, LIMITS], ""),
        Thing::Rack(_) | Thing::Leaf(_) | Thing::Spine(_) | Thing::Part(_) | Thing::Wire(_) => {
            filled(ALL_NODES, "")
        }
    }
}
