//! `inject`, `repair` and `daemon`: the simulator's own commands for injected faults and automation.

use std::fmt::Write as _;

use switchyard_actions::words::node_name;
use switchyard_model::JobId;
use switchyard_sim::Command;
use switchyard_sim::operations::{Daemon, Fault, FaultKind, Mode, Scope, Target};

use super::context::Context;
use super::options::Options;
use super::{Complaint, Printed, READ_ONLY, refuse};

fn targets(kind: FaultKind) -> &'static str {
    match kind.scope() {
        Scope::Account => " ACCOUNT",
        Scope::Node => " NODE",
        Scope::AnyNodes => " [NODE]",
        Scope::Gpu => " NODE GPU",
        Scope::Job => " JOB",
        Scope::NvSwitch => " NODE NVSWITCH",
        Scope::Nic => " NODE NIC",
        Scope::Leaf => " LEAF",
        Scope::Spine => " SPINE",
        _ => "",
    }
}

/// Whether the target of the fault with this name begins with a node.
pub(super) fn starts_with_node(word: &str) -> bool {
    FaultKind::try_from(word.to_owned()).is_ok_and(|kind| targets(kind).contains("NODE"))
}

/// The faults that this cluster can have.
pub(super) fn kinds(context: &Context<'_>) -> impl Iterator<Item = FaultKind> {
    let has_hardware = context.world.fabric().is_some();
    FaultKind::injectable().filter(move |kind| has_hardware || !kind.is_hardware())
}

fn fault(context: &Context<'_>, options: &Options<'_>) -> Result<Option<Fault>, Complaint> {
    if context.world.has_hidden_faults() {
        return refuse!("{READ_ONLY}");
    }
    let Some((word, rest)) = options.operands.split_first() else { return Ok(None) };
    let kind = FaultKind::try_from((*word).to_owned())
        .map_err(|error| Complaint::new(format!("{}: {error}", options.tool)))?;
    let node = |name: &str| match context.nodes(name).as_deref() {
        Ok(&[node]) => Ok(node),
        _ => Err(options.invalid("node", name)),
    };
    let index = |text: &str| options.number(text).map(|index| index as u32);
    let target = match (kind.scope(), rest) {
        (Scope::Cluster | Scope::AnyNodes, []) => Target::Cluster,
        (Scope::Account, [account]) => Target::Account((*account).into()),
        (Scope::Node | Scope::AnyNodes, [name]) => Target::Node(node(name)?),
        (Scope::Gpu, [name, gpu]) => Target::Gpu(node(name)?, options.number(gpu)?.min(999) as u32),
        (Scope::NvSwitch, [name, chip]) => Target::NvSwitch(node(name)?, index(chip)?),
        (Scope::Nic, [name, nic]) => Target::Nic(node(name)?, index(nic)?),
        (Scope::Leaf, [leaf]) => Target::Leaf(index(leaf)?),
        (Scope::Spine, [spine]) => Target::Spine(index(spine)?),
        (Scope::Job, [job]) => Target::Job(JobId(job.parse().map_err(|_| options.invalid("job", job))?)),
        _ => return crate::misuse!("usage: {} {word}{}", options.tool, targets(kind)),
    };
    Ok(Some(Fault { kind, target }))
}

fn give(context: &Context<'_>, command: Command) -> Printed {
    context.give(command).map(|()| String::new()).map_err(Complaint::new)
}

pub(super) fn inject(context: &Context<'_>, options: &Options<'_>) -> Printed {
    match fault(context, options)? {
        Some(fault) => give(context, Command::Inject(fault)),
        None => Ok(kinds(context)
            .map(|kind| format!("inject {:30}{}\n", kind.word().to_owned() + targets(kind), kind.about()))
            .collect()),
    }
}

/// Repairs a fault. Without arguments, it lists the command that would repair each active fault.
pub(super) fn repair(context: &Context<'_>, options: &Options<'_>) -> Printed {
    if let Some(fault) = fault(context, options)? {
        return give(context, Command::Repair(fault));
    }
    let mut out = String::new();
    for Fault { kind, target } in context.world.visible_faults().active().iter().map(|outage| &outage.fault) {
        let named = match target {
            Target::Job(job) => [Some(job.to_string()), None],
            Target::Account(account) => [Some(account.to_string()), None],
            _ => [
                target.node().map(|node| node_name(context.world.fleet(), node)),
                target.number().map(|number| number.to_string()),
            ],
        };
        let _ = writeln!(
            out,
            "{}",
            named.iter().flatten().fold(format!("repair {}", kind.word()), |line, word| line + " " + word)
        );
    }
    Ok(if out.is_empty() { "There are no active injected faults.\n".to_owned() } else { out })
}

pub(super) fn daemon(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let state =
        |daemon: Daemon| format!("{:10}{}\n", daemon.word(), context.world.operations().mode(daemon).word());
    let named = |name: &str, word: &str| {
        Daemon::ALL
            .into_iter()
            .find(|one| one.word() == name)
            .zip(Mode::ALL.into_iter().find(|one| one.word() == word))
    };
    match *options.operands {
        [_, ..] if context.world.has_hidden_faults() => refuse!("{READ_ONLY}"),
        [] => Ok(Daemon::ALL.map(state).concat()),
        [name, word] if let Some((daemon, mode)) = named(name, word) => {
            give(context, Command::SetDaemon { daemon, mode })
        }
        _ => crate::misuse!("usage: daemon [reaper|validator|ports off|observe|enforce]"),
    }
}
