//! `ssh`, `pdsh` and `ping`: the other hosts, and the commands that they have.

mod database;
mod gpu_wiring;
mod journal;
mod nvidia_smi;
mod system;

use std::fmt::Write as _;

use switchyard_model::Node;
use switchyard_sim::Endpoint;
use switchyard_sim::faults::Component;

pub(super) use system::booted;

use super::commands::{self, Body, Program};
use super::context::Context;
use super::options::Options;
use super::table::check_size;
use super::{Complaint, Printed, nccl, refuse, shell};

/// A host that can be logged in to.
#[derive(Clone, Copy)]
pub(super) enum Host<'a> {
    Node(&'a Node),
    /// The leader's host.
    Controller,
    /// The host of slurmdbd and its database.
    Database,
}

type Run = fn(&Context<'_>, Host<'_>, &Options<'_>) -> Printed;

/// The name, options and implementation of each remote command.
pub(super) const COMMANDS: [(&str, &str, Run); 16] = [
    ("date", "", |context, _, _| Ok(context.calendar.in_words(context.now) + "\n")),
    ("df", "-h --human-readable", system::df),
    ("dmesg", "-T --ctime", journal::dmesg),
    ("hostname", "", |_, host, _| Ok(format!("{}\n", host.name()))),
    ("ibstat", "", system::ibstat),
    ("journalctl", journal::OPTIONS, journal::journalctl),
    ("last", "-x", system::last),
    ("ls", "-a --all, -d --directory, -l", system::ls),
    ("mysql", "-e --execute=STATEMENT", database::mysql),
    ("mysqladmin", "", database::mysqladmin),
    ("nvidia-smi", nvidia_smi::OPTIONS, nvidia_smi::nvidia_smi),
    ("perfquery", "-x --extended", system::perfquery),
    ("ps", "-e, -f, -l", system::ps),
    ("sha256sum", "", system::sha256sum),
    ("systemctl", "-l --full, --no-pager", system::systemctl),
    ("uptime", "", system::uptime),
];

/// Commands that aren't simulated, with alternatives that give the same information.
const INSTEAD: [(&str, &str); 9] = [
    ("top htop free vmstat pgrep", "ssh HOST ps or ssh HOST uptime"),
    ("iostat mount findmnt nfsstat", "ssh HOST df -h or ssh HOST dmesg"),
    ("md5sum sha1sum cksum", "ssh HOST sha256sum /etc/slurm/slurm.key"),
    ("dcgmi", "ssh NODE nvidia-smi -q"),
    ("ibstatus iblinkinfo", "pdsh -a ibstat"),
    ("ibqueryerrors ibdiagnet", "pdsh -a perfquery | grep Error"),
    ("ipmitool", "ssh NODE last reboot (these nodes have no BMC)"),
    ("dshbak", "sort"),
    ("time timeout", "the command by itself (if it hangs, press Enter to interrupt it)"),
];

/// Suggests an alternative to a command that isn't simulated.
pub(super) fn instead(name: &str) -> Option<String> {
    let (_, line) = INSTEAD.iter().find(|(names, _)| names.split(' ').any(|other| other == name))?;
    Some(format!("This command is not simulated. Try {line}."))
}

impl<'a> Host<'a> {
    const fn component(self) -> Component {
        match self {
            Host::Node(_) => Component::Node,
            Host::Controller => Component::Controller,
            Host::Database => Component::Database,
        }
    }

    fn name(self) -> &'a str {
        match self {
            Host::Node(node) => &node.name,
            Host::Controller => "ctl",
            Host::Database => "dbd",
        }
    }

    /// The Slurm daemon that runs on this host.
    const fn daemon(self) -> &'static str {
        match self {
            Host::Node(_) => "slurmd",
            Host::Controller => "slurmctld",
            Host::Database => "slurmdbd",
        }
    }

    /// Looks up a host by name. Node names take precedence.
    pub(super) fn named(context: &Context<'a>, name: &str) -> Option<Self> {
        let node = context.world.fleet().nodes().iter().find(|node| *node.name == *name).map(Host::Node);
        // Also accept the leader's letter, which `scontrol ping` shows.
        let is_leader =
            context.world.leader().is_some_and(|(leader, _)| name.chars().eq([leader.id().letter()]));
        let name = if is_leader { "ctl" } else { name };
        node.or([Host::Controller, Host::Database].into_iter().find(|host| host.name() == name))
    }

    pub(super) fn is_reachable(self, context: &Context<'_>) -> bool {
        let world = context.world;
        let at = match self {
            Host::Node(node) => world
                .agents()
                .get(node.id.index())
                .filter(|agent| agent.is_up())
                .map(|_| Endpoint::Node(node.id)),
            Host::Controller => world.leader().map(|(leader, _)| Endpoint::Replica(leader.id())),
            Host::Database => return true,
        };
        at.is_some_and(|at| context.reaches(at))
    }

    /// The node, for a command that only nodes have.
    fn node(self, command: &str) -> Result<&'a Node, Complaint> {
        if let Host::Node(node) = self {
            Ok(node)
        } else {
            crate::misuse!("bash: {command}: command not found\nIt is only installed on compute nodes.")
        }
    }
}

pub(super) fn ssh(context: &Context<'_>, words: &[&str]) -> Printed {
    let [name, command @ ..] = words else {
        return crate::misuse!("usage: ssh HOST COMMAND\nRun \"help ssh\" to list the supported commands.");
    };
    let name = name.strip_prefix("root@").unwrap_or(name);
    let Some(host) = Host::named(context, name) else {
        return refuse!(
            "ssh: Could not resolve hostname {name}: Name or service not known\nThe available hosts are the nodes, ctl (the primary controller) and dbd (the accounting database)."
        );
    };
    run_on(context, host, command).inspect(|out| note_silence(context, out))
}

/// Prints a note for empty output, so that a newcomer can tell that the command ran.
fn note_silence(context: &Context<'_>, out: &str) {
    if out.is_empty() {
        context.warn("(The command produced no output.)");
    }
}

/// Runs a command on a host. As with real ssh, the words are joined and parsed again by the remote shell.
fn run_on(context: &Context<'_>, host: Host<'_>, words: &[&str]) -> Printed {
    if !host.is_reachable(context) {
        return refuse!("ssh: connect to host {} port 22: No route to host", host.name());
    }
    let known = || {
        let benchmarks = nccl::PROGRAMS.split(' ').filter(|_| context.world.fabric().is_some());
        COMMANDS.iter().map(|command| command.0).chain(benchmarks).collect::<Vec<_>>().join(", ")
    };
    let mut printed = None;
    for words in shell::pipeline(words.join(" ").trim_end_matches(';'), &|| context.me())? {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let [name, rest @ ..] = words.strip_prefix(&["sudo"]).unwrap_or(&words) else { break };
        let is_filter = Program::named(name).is_some_and(|program| matches!(program.body, Body::Filter(_)));
        printed = Some(match (COMMANDS.iter().find(|command| command.0 == *name), printed.as_deref()) {
            _ if let ("nvidia-smi", [subcommand @ ("topo" | "nvlink" | "mig"), rest @ ..]) =
                (*name, rest) =>
            {
                gpu_wiring::run(context, host.node(name)?, subcommand, rest)?
            }
            _ if nccl::collective_of(name).is_some() => {
                nccl::run(context, &[(host.node(name)?, 1)], &Options::parse(name, nccl::OPTIONS, rest)?)?
            }
            (Some((_, options, run)), _) => run(context, host, &Options::parse(name, options, rest)?)?,
            (None, piped @ Some(_)) if is_filter => commands::run(context, &words, piped)?,
            _ => {
                let hint = instead(name).unwrap_or_else(|| match Program::named(name) {
                    Some(_) if !is_filter => {
                        "It is only installed on the login host. Run it without ssh.".to_owned()
                    }
                    _ => format!(
                        "Commands available on {}: {}. Use journalctl to read logs.",
                        host.name(),
                        known()
                    ),
                });
                return crate::misuse!("bash: {name}: command not found\n{hint}");
            }
        });
    }
    printed.ok_or_else(|| {
        Complaint::new(format!(
            "Interactive sessions are not supported. Run \"ssh {} COMMAND\" with one of these commands: {}.",
            host.name(),
            known()
        ))
    })
}

pub(super) fn pdsh(context: &Context<'_>, words: &[&str]) -> Printed {
    let fleet = context.world.fleet();
    let (nodes, command) = match words {
        ["-a", command @ ..] if !command.is_empty() => {
            (fleet.nodes().iter().map(|node| node.id).collect(), command)
        }
        ["-w", list, command @ ..] if !command.is_empty() => (
            context
                .nodes(list)
                .map_err(|name| Complaint::new(format!("pdsh@login: {name}: no such node")))?,
            command,
        ),
        _ => return crate::misuse!("usage: pdsh -w NODES COMMAND, or pdsh -a COMMAND"),
    };
    let (mut out, hung_before) = (String::new(), std::mem::take(&mut context.aside.borrow_mut().hangs));
    for node in nodes.into_iter().filter_map(|node| fleet.node(node)) {
        let text = match run_on(context, Host::Node(node), command) {
            Ok(text) => text,
            // Stop here, instead of repeating the same error for every node.
            Err(complaint)
                if Host::Node(node).is_reachable(context) && out.is_empty() && node.capacity.gpus > 0 =>
            {
                return Err(complaint);
            }
            Err(Complaint(text, _)) => {
                context.warn(&format!("{}: {text}", node.name));
                continue;
            }
        };
        if std::mem::take(&mut context.aside.borrow_mut().hangs) {
            context.warn(&format!("pdsh@login: {}: command timeout", node.name));
        }
        text.lines().for_each(|line| _ = writeln!(out, "{}: {line}", node.name));
        check_size(&out)?;
    }
    context.aside.borrow_mut().hangs = hung_before;
    note_silence(context, &out);
    Ok(out)
}

pub(super) fn ping(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let [name] = *options.operands else { return crate::misuse!("usage: ping [-c COUNT] HOST") };
    let answers = match Host::named(context, name) {
        Some(host) => host.is_reachable(context),
        // These are the file servers that df lists. They answer pings even when stalled.
        None if matches!(name, "storage" | "scratch") => true,
        None => return refuse!("ping: {name}: Name or service not known"),
    };
    let sent = options.number(options.value("-c").unwrap_or("3"))?;
    let (received, lost) = if answers { (sent, 0) } else { (0, 100) };
    Ok(format!(
        "--- {name} ping statistics ---\n{sent} packets transmitted, {received} received, {lost}% packet loss\n"
    ))
}
