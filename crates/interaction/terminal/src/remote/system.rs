//! The standard host commands that can reveal a fault in disks, processes, services, the Slurm key or the
//! fabric port.

use std::fmt::Write as _;

use switchyard_fabric::Part;
use switchyard_model::{Node, SimTime};
use switchyard_sim::operations::FaultKind;
use switchyard_sim::{Agent, RunningPart};

use super::{Host, database};
use crate::context::Context;
use crate::options::Options;
use crate::times::second;
use crate::{Printed, refuse};

pub(crate) const STATE_DIRECTORY: &str = "/var/spool/slurmctld";
const KEY: &str = "/etc/slurm/slurm.key";

/// When the host last booted, if that was during the run.
pub(crate) fn booted(context: &Context<'_>, host: Host<'_>) -> Option<i64> {
    let Host::Node(node) = host else { return None };
    Some(context.world.agents().get(node.id.index())?.booted_at())
        .filter(|at| *at > SimTime::ZERO)
        .map(second)
}

pub(super) fn uptime(context: &Context<'_>, host: Host<'_>, _: &Options<'_>) -> Printed {
    let up = match booted(context, host).map(|at| (context.now - at) / 60) {
        Some(minutes @ ..60) => format!("{minutes} min"),
        Some(minutes) => format!("{}:{:02}", minutes / 60, minutes % 60),
        None => format!("{} days", 41 + context.now / 86_400),
    };
    // Linux's load average counts running tasks and tasks waiting for a disk.
    let load = match host {
        Host::Node(node) => parts(context, node).map(|part| part.share.gpus.len().max(1)).sum::<u32>(),
        _ => {
            let loads = context
                .world
                .all_faults()
                .active()
                .iter()
                .filter_map(|outage| outage.fault.kind.entry().load);
            loads.filter(|(on, _)| *on == host.component()).map(|(_, load)| load).sum()
        }
    };
    let now = context.calendar.moment(context.now);
    Ok(format!(" {now} up {up},  1 user,  load average: {load}.12, {load}.08, {load}.05\n"))
}

fn parts<'a>(context: &Context<'a>, node: &Node) -> impl Iterator<Item = RunningPart> + 'a {
    context.world.agents().get(node.id.index()).into_iter().flat_map(Agent::running)
}

/// Lists the host's boots. A node that crashed has no shutdown record.
pub(super) fn last(context: &Context<'_>, host: Host<'_>, _: &Options<'_>) -> Printed {
    let line = |when: &str, end| format!("reboot   system boot  6.8.0  {when:12} {end}\n");
    Ok(match booted(context, host) {
        Some(at) => line(&context.calendar.moment(at), "still running") + &line("41 days ago", "- crash"),
        None => line("41 days ago", "still running"),
    })
}

pub(super) fn df(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    let (figures, mount) = match host {
        Host::Database => ("storage:/mysql  2.0T  312G  1.7T  16%", "/var/lib/mysql"),
        Host::Controller => ("storage:/state  100G  1.2G   99G   2%", STATE_DIRECTORY),
        Host::Node(_) => ("scratch:/data   900T  611T  289T  68%", "/scratch"),
    };
    let is_asked = |shared: bool| {
        options.operands.is_empty() || options.operands.iter().any(|path| path.starts_with(mount) == shared)
    };
    let mut out = "Filesystem      Size  Used Avail Use% Mounted on\n".to_owned();
    if is_asked(false) {
        out += "/dev/nvme0n1p2  880G   97G  783G  12% /\n";
    }
    if is_asked(true) {
        if matches!(host, Host::Database) && context.lasted(FaultKind::StorageStall, None).is_some() {
            return context.hang();
        }
        let _ = writeln!(out, "{figures} {mount}");
    }
    Ok(out)
}

pub(super) fn ls(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    match (host, &*options.operands) {
        (Host::Controller, [path]) if options.has("-d") && path.trim_end_matches('/') == STATE_DIRECTORY => {
            let write = if context.world.storage_is_read_only() { '-' } else { 'w' };
            Ok(format!("dr{write}xr-xr-x 12 slurm slurm 4096 {STATE_DIRECTORY}\n"))
        }
        _ => refuse!("ls: this terminal only supports: ssh ctl ls -ld {STATE_DIRECTORY}"),
    }
}

pub(super) fn sha256sum(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    if options.operands != [KEY] {
        return refuse!("sha256sum: this terminal only supports: sha256sum {KEY}");
    }
    // The leading digits are those that slinky-gitops saw after its key rotation.
    let is_new = context.lasted(FaultKind::StaleKeys, None).is_some() && !matches!(host, Host::Node(_));
    let digits = if is_new { "c50162817d3e94b0a6f2c8e15b09d47a" } else { "8cbda0763f51e2c97a04b6d8e93f1c25" };
    Ok(format!("{digits}{}  {KEY}\n", digits.chars().rev().collect::<String>()))
}

fn is_dead(context: &Context<'_>, unit: &str) -> bool {
    unit == "slurmdbd" && context.world.accounting().is_down()
}

/// Shows a service's status. As in systemd, a frozen process still counts as running.
pub(super) fn systemctl(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    let [verb @ ("status" | "is-active"), unit] = *options.operands else {
        return crate::misuse!("usage: systemctl status|is-active {}", host.daemon());
    };
    let unit = unit.trim_end_matches(".service");
    if unit != host.daemon() && !matches!((host, unit), (Host::Database, "mariadb" | "mysql" | "mysqld")) {
        return refuse!("Unit {unit}.service could not be found.");
    }
    let (state, more) =
        if is_dead(context, unit) { ("failed", "Result: signal") } else { ("active", "running") };
    let since =
        booted(context, host).map(|at| format!(" since {}", context.calendar.moment(at))).unwrap_or_default();
    Ok(if verb == "status" {
        format!("* {unit}.service\n     Active: {state} ({more}){since}\n")
    } else {
        format!("{state}\n")
    })
}

pub(super) fn ps(context: &Context<'_>, host: Host<'_>, _: &Options<'_>) -> Printed {
    let mut out = "USER      PID %CPU STAT COMMAND\n".to_owned();
    let is_flooded = context.lasted(FaultKind::RpcFlood, None).is_some();
    let mut process = |pid: u64, state: &str, name: &str| {
        let (user, cpu) = match name {
            "mariadbd" => ("mysql", if state == "Ssl" { "1.4" } else { "0.0" }),
            "slurmctld" if is_flooded => ("slurm", "1580"),
            "slurmctld" | "slurmdbd" => ("slurm", "0.6"),
            _ => ("root", "0.0"),
        };
        let _ = writeln!(out, "{user:5} {pid:7} {cpu:>4} {state:4} {name}");
    };
    if !is_dead(context, host.daemon()) {
        process(1_388, "Ssl", host.daemon());
    }
    match host {
        Host::Database if database::is_stopped(context) => process(1_412, "Tsl", "mariadbd"),
        Host::Database if context.lasted(FaultKind::StorageStall, None).is_some() => {
            process(1_412, "Dsl", "mariadbd");
        }
        Host::Database => process(1_412, "Ssl", "mariadbd"),
        Host::Controller => {}
        Host::Node(node) => {
            for part in parts(context, node) {
                process(2_000 + part.job.0 % 4_000, "Sl", &format!("slurmstepd: [{}.batch]", part.job));
            }
            if context.lasted(FaultKind::DriverHang, Some(node.id)).is_some_and(|secs| secs >= 60) {
                process(9_140, "D", "nvidia-smi");
            }
        }
    }
    Ok(out)
}

/// Shows the InfiniBand ports. A port that retransmits still appears up, and a slow NIC shows a lower rate.
pub(super) fn ibstat(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    let node = host.node("ibstat")?;
    let port = |nic: u32, rate: f64| {
        // A port without a link reports the lowest rate.
        let (state, link, rate) =
            if rate > 0.0 { ("Active", "LinkUp", rate) } else { ("Down", "Polling", 10.0) };
        format!(
            "CA 'mlx5_{nic}'\n\tPort 1:\n\t\tState: {state}\n\t\tPhysical state: {link}\n\t\tRate: {rate:.0}\n\t\tLink layer: InfiniBand\n"
        )
    };
    let Some(fabric) = context.world.fabric() else { return Ok(port(0, 400.0)) };
    let network = &fabric.hardware().network;
    let rate = |nic| {
        let leaf = fabric.leaf_of(node.id, nic).map_or(1.0, |leaf| fabric.health(Part::Leaf(leaf)).speed());
        network.nic_gbit_per_s * leaf * fabric.health(Part::Nic(node.id, nic)).speed()
    };
    let is_asked = |nic: &u32| options.operands.first().is_none_or(|name| *name == format!("mlx5_{nic}"));
    let out: String = (0..network.nics).filter(is_asked).map(|nic| port(nic, rate(nic))).collect();
    match options.operands.first() {
        Some(name) if out.is_empty() => {
            refuse!("ibpanic: main: '{name}' IB device can't be found: No such device")
        }
        _ => Ok(out),
    }
}

pub(super) fn perfquery(context: &Context<'_>, host: Host<'_>, _: &Options<'_>) -> Printed {
    let node = host.node("perfquery")?;
    let port = context.world.port_counters(node.id);
    let mut out = format!("# Port counters: Lid {} port 1\n", node.id.0 + 1);
    // The error counters are 16 bits wide, and saturate.
    for (name, value) in [
        ("SymbolErrorCounter:", port.symbol_errors.min(65_535)),
        ("LinkDownedCounter:", 0),
        ("PortRcvErrors:", port.symbol_errors.div_ceil(2).min(65_535)),
        ("PortXmitDiscards:", 0),
        ("PortXmitData:", port.data_words),
        ("PortRcvData:", port.data_words),
    ] {
        let _ = writeln!(out, "{name:.<33}{value}");
    }
    Ok(out)
}
