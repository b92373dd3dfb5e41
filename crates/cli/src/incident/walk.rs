//! An answerer that walks the dependency graph. It probes each component and blames an unhealthy one that no
//! other failure explains.

use switchyard_incident::Component::{self, *};
use switchyard_incident::graph::path;
use switchyard_incident::{Action, Answer};

use super::console::{Console, Reply, Status};

/// Each component, its probe command and the output that indicates a problem. `""` means a timeout.
const PROBES: [(Component, &str, &[&str]); 11] = [
    (SharedStorage, "ssh dbd df", &[""]),
    (StateDirectory, "ssh ctl ls -ld /var/spool/slurmctld", &["dr-x"]),
    (Database, "ssh dbd mysqladmin processlist", &["", "Waiting for", "Commit"]),
    (Slurmdbd, "sacct -j 1", &["", "Connection refused"]),
    (Slurmctld, "sdiag | grep thread", &["256", "Unable to contact"]),
    (Configuration, "squeue -t pending", &["(Assoc", "(QOS"]),
    (Slurmd, "ssh ctl journalctl -p err | grep auth", &["authentication"]),
    (GpuDevice, "pdsh -a dmesg", &["): 48,", "): 79,"]),
    (GpuDriver, "pdsh -a nvidia-smi -L -i 0", &["command timeout"]),
    (Fabric, "pdsh -a perfquery | grep Symbol", &[".1", ".2", ".3", ".4", ".5", ".6", ".7", ".8", ".9"]),
    (Network, "pdsh -a uptime", &["No route to host"]),
];
/// The confidence of a definite answer. It is a fixed value and isn't calibrated.
const SURE: f64 = 0.9;
const UNSURE: f64 = 0.6;

pub(crate) fn answer(console: &mut Console, reported: Component) -> Answer {
    let is_trouble = |reply: &Reply, sign: &str| {
        if sign.is_empty() { reply.status == Status::TimedOut } else { reply.output.contains(sign) }
    };
    let (sick, healthy): (Vec<_>, Vec<_>) = PROBES.iter().partition(|(_, line, signs)| {
        let reply = console.run(line, console.clock());
        signs.iter().any(|sign| is_trouble(&reply, sign))
    });
    let [sick, healthy] = [sick, healthy]
        .map(|probes: Vec<&(Component, _, _)>| probes.iter().map(|probe| probe.0).collect::<Vec<_>>());
    let is_explained =
        |one: &Component| sick.iter().any(|other| other != one && path(*other, *one).is_some());
    let roots = sick.iter().copied().filter(|one| !is_explained(one));
    let Some(cause) =
        roots.max_by_key(|root| path(*root, reported).map(switchyard_incident::graph::Path::rank))
    else {
        return Answer::new(Unknown, UNSURE);
    };
    let actions = Action::try_from(format!("repair:{}", cause.word())).into_iter().collect();
    Answer { actions, ruled_out: healthy, ..Answer::new(cause, SURE) }
}
