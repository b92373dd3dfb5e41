//! NVSwitches, NVLinks, NICs, leaves, spines and MIG instances, explained.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::fault_display::part_name;
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::{SLOTS_PER_NODE, Thing};
use switchyard_actions::words::{counted, fault_name, listed, node_name};
use switchyard_controls::intent::Intent;
use switchyard_fabric::{Fabric, Health, Part};
use switchyard_model::{GpuFault, JobId, NodeId};
use switchyard_sim::faults::{Fault, FaultKind, Phase};
use switchyard_sim::{Command, World};

use super::{Act, InspectorView, Tone, act, command_act};
use crate::hardware_words::{assumed, link_rate};

/// The commands that break a part in each way, or repair it.
pub(crate) fn fault_commands(world: &World, part: Part) -> Vec<Command> {
    let fabric = Thing::Part(part).node().map_or(world.fabric(), |node| with_parts(world, node));
    if fabric.is_none_or(|fabric| fabric.check(part).is_err()) {
        return Vec::new();
    }
    match world.visible_faults().of_part(part) {
        Some(outage) => outage.fault.command(Phase::End).into_iter().collect(),
        None => {
            let faults = FaultKind::for_part(part).iter().map(|kind| Fault::on_part(*kind, part));
            faults.filter_map(|fault| fault.command(Phase::Begin)).collect()
        }
    }
}

pub(super) fn fault_acts(world: &World, part: Part) -> impl Iterator<Item = Act> {
    fault_commands(world, part).into_iter().map(|command| command_act(world, command))
}

pub(super) fn view(world: &World, part: Part) -> Option<InspectorView> {
    let fabric = world.fabric()?;
    let part = fabric.check(part).ok()?;
    let mut view = InspectorView::new(world, Thing::Part(part));
    describe(world, fabric, part, &mut view);
    if !explain_fault(fabric, part, &mut view) {
        view.chip("healthy", Tone::Plain, None);
        let rule = fabric.rule(part, Health::Failed);
        view.evidence = format!("If it fails: {}{}", rule.text, assumed(rule.assumed));
    }
    if let Some(node) = view.thing.node() {
        view.link("Node", node_name(world.fleet(), node), Thing::Node(node));
    }
    link_next(world, part, &mut view);
    view.acts.extend(fault_acts(world, part));
    Some(view)
}

/// The fabric, if the node has GPUs and each has a slot of its own. The parts of larger nodes are reached in the terminal.
fn with_parts(world: &World, node: NodeId) -> Option<&Fabric> {
    let is_drawn = |fabric: &&Fabric| {
        !fabric.devices(node).is_empty() && fabric.hardware().node.gpus as usize <= SLOTS_PER_NODE
    };
    world.fabric().filter(is_drawn)
}

/// Links to the first part of each kind. With [`link_next`], that lets the keyboard reach them all.
pub(super) fn list(world: &World, node: NodeId, view: &mut InspectorView) {
    let Some(fabric) = with_parts(world, node) else { return };
    let hardware = fabric.hardware();
    let (gpus, nvlinks) = (hardware.node.gpus, hardware.nvlinks() * hardware.node.gpus);
    for (count, kind, first) in [
        (gpus, "GPU", Part::Gpu(node, 0)),
        (hardware.nvswitches(), "NVSwitch", Part::NvSwitch(node, 0)),
        (nvlinks, "NVLink", Part::NvLink(node, 0)),
        (hardware.network.nics, "NIC", Part::Nic(node, 0)),
    ] {
        if count > 0 {
            view.link("Parts", counted(count.into(), kind), Thing::of_part(first));
        }
    }
}

fn link_next(world: &World, mut part: Part, view: &mut InspectorView) {
    match &mut part {
        Part::Gpu(_, number)
        | Part::NvSwitch(_, number)
        | Part::NvLink(_, number)
        | Part::Nic(_, number)
        | Part::Leaf(number)
        | Part::Spine(number) => *number += 1,
    }
    if world.fabric().is_some_and(|fabric| fabric.check(part).is_ok()) {
        view.link("Next", part_name(world.fleet(), part), Thing::of_part(part));
    }
}

/// Replaces the headline if the part is slow or dead, and says whether it is.
pub(super) fn explain_fault(fabric: &Fabric, part: Part, view: &mut InspectorView) -> bool {
    let (health, is_plural) = (fabric.health(part), matches!(part, Part::NvLink(..)));
    match health {
        Health::Healthy => return false,
        Health::Degraded(percent) => {
            view.chip("slow", Tone::Warn, None);
            view.say(format!("{} at {percent}% speed", if is_plural { "run" } else { "runs" }));
        }
        _ => {
            view.chip("failed", Tone::Bad, Some(Mark::Cross));
            view.say(if is_plural { "have failed" } else { "has failed" });
        }
    }
    let rule = fabric.rule(part, health);
    view.evidence = std::mem::replace(&mut view.detail, format!("{}{}", rule.text, assumed(rule.assumed)));
    true
}

fn describe(world: &World, fabric: &Fabric, part: Part, view: &mut InspectorView) {
    let hardware = fabric.hardware();
    let network = &hardware.network;
    match part {
        Part::NvSwitch(_, index) => {
            let gpus = hardware.node.gpus * hardware.interconnect.nodes.max(1);
            let links = hardware.interconnect.links_per_switch.get(index as usize).copied().unwrap_or(0);
            view.say(format!("connects {} to each other", counted(gpus.into(), "GPU")));
            view.detail = format!(
                "Each GPU has {links} of its {} NVLinks on this chip, so any GPU can reach any other at full speed.",
                hardware.nvlinks()
            );
            view.fact("NVLink", link_rate(hardware));
        }
        Part::NvLink(node, gpu) => {
            view.say("connect to the NVSwitches");
            view.detail = format!("They carry this GPU's data to the other GPUs ({}).", link_rate(hardware));
            carried(world, fabric, node, view, |traffic| {
                traffic
                    .nvlinks
                    .iter()
                    .find(|link| (link.node, link.gpu) == (node, gpu))
                    .map(|link| link.gb_per_s)
            });
        }
        Part::Nic(node, nic) => {
            let gpus = if hardware.node.gpus > network.nics { "GPUs" } else { "GPU" };
            view.say(format!("connects its {gpus} to the other nodes"));
            let (bits, bytes) = (network.nic_gbit_per_s, network.nic_gbit_per_s / 8.0);
            view.detail = format!(
                "It runs at {bits:.0} Gb/s, which is {bytes:.0} GB/s. It carries traffic between nodes not connected by NVLink."
            );
            if let Some(leaf) = fabric.leaf_of(node, nic) {
                view.link("Connected to", format!("leaf {leaf}"), Thing::Part(Part::Leaf(leaf)));
            }
            carried(world, fabric, node, view, |traffic| {
                traffic.nics.iter().find(|own| (own.node, own.nic) == (node, nic)).map(|own| own.gb_per_s)
            });
        }
        Part::Leaf(leaf) => {
            let (mut nodes, mut numbers) = (0, Vec::new());
            for node in world.fleet().nodes() {
                let own: Vec<u32> =
                    (0..network.nics).filter(|nic| fabric.leaf_of(node.id, *nic) == Some(leaf)).collect();
                if !own.is_empty() {
                    (nodes, numbers) = (nodes + 1, own);
                }
            }
            let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
            let nics = if numbers.len() == 1 { "NIC" } else { "NICs" };
            view.say(format!("connects {nics} {} of {}", listed(&numbers), counted(nodes, "node")));
            view.detail =
                "Traffic between those NICs stays on this switch. Everything else goes up to a spine."
                    .to_owned();
            view.link("Uplinks to", counted(fabric.spines().into(), "spine"), Thing::Part(Part::Spine(0)));
        }
        Part::Spine(_) => {
            view.say("connects the leaves to each other");
            view.detail = format!("It carries 1/{} of the traffic between leaves.", fabric.spines());
            view.fact("Oversubscription", format!("{}:1", network.oversubscription));
            view.about("The bandwidth from the nodes to a leaf, divided by the bandwidth from the leaf to the spines. At 1:1, traffic crosses a spine at full bandwidth.");
        }
        _ => debug_assert!(false, "a GPU is inspected as a slot"),
    }
}

/// Lists the jobs on `node` for which `rate` finds traffic through the part.
fn carried(
    world: &World,
    fabric: &Fabric,
    node: NodeId,
    view: &mut InspectorView,
    rate: impl Fn(&switchyard_fabric::Traffic) -> Option<f64>,
) {
    let jobs = world.agents().get(node.index()).into_iter().flat_map(switchyard_sim::Agent::running);
    let rates: Vec<(JobId, f64)> =
        jobs.filter_map(|part| Some((part.job, rate(&fabric.traffic(part.job)?)?))).collect();
    if rates.is_empty() {
        view.fact("Traffic", "none");
    }
    for (job, rate) in rates {
        view.link("Traffic", format!("{}, {rate:.0} GB/s", world.names().job_phrase(job)), Thing::Job(job));
    }
}

pub(super) fn instance(world: &World, accounts: &Accounts, node: NodeId, unit: u8) -> Option<InspectorView> {
    let (device, agent) = (world.fabric()?.device(node, unit.into())?, world.agents().get(node.index())?);
    let (mig, gpu) = (device.mig?, u32::from(unit));
    let mut view = InspectorView::new(world, Thing::Mig(node, unit));
    let job = agent.running().find(|part| part.share.gpus.contains(gpu)).map(|part| part.job);
    match (agent.gpus().of(gpu), job) {
        (Some(fault), _) => {
            view.chip(fault_name(fault), Tone::Bad, Some(Mark::of_fault(fault)));
            view.say("can't run jobs");
        }
        (None, Some(job)) => {
            view.chip("busy", Tone::Plain, None);
            view.say(format!("is running {}", world.names().job_phrase(job)));
            view.link("Job", world.names().job_phrase(job), Thing::Job(job));
            view.account = world.cluster_state().job(job).map(|record| accounts.color_of(&record.spec));
        }
        (None, None) => {
            view.chip("idle", Tone::Plain, None);
            view.say("is idle");
        }
    }
    view.detail = format!(
        "It has {} of the GPU's {} compute slices and {} GB of its memory, isolated from the other instances.",
        mig.profile.slices,
        world.fabric()?.hardware().mig_slices(),
        mig.profile.memory_gb
    );
    let last = mig.start + mig.profile.slots - 1;
    view.fact(
        "Memory slots",
        if last == mig.start { last.to_string() } else { format!("{} to {last}", mig.start) },
    );
    view.link("Part of", format!("GPU {}", device.gpu), Thing::Slot(node, device.gpu as u8));
    view.acts.extend(match agent.gpus().of(gpu) {
        None => Some(act(
            Intent::Do(Command::BreakGpu { node, gpu, fault: GpuFault::MemoryError }),
            "Inject memory error",
        )),
        Some(GpuFault::MemoryError) => Some(act(Intent::Do(Command::ResetGpu { node, gpu }), "Reset")),
        Some(_) => None,
    });
    Some(view)
}

/// Adds what the hardware preset knows about a GPU.
pub(super) fn complete_gpu(world: &World, node: NodeId, slot: u8, view: &mut InspectorView) {
    let Some(fabric) = with_parts(world, node) else { return };
    let (hardware, part) = (fabric.hardware(), Part::Gpu(node, slot.into()));
    view.fact("Model", format!("{}, {} GB", hardware.gpu.model.to_uppercase(), hardware.gpu.memory_gb));
    let own = (0..).zip(fabric.devices(node)).filter(|(_, device)| device.gpu == u32::from(slot));
    let instances: Vec<(u8, _)> = own.filter_map(|(unit, device)| Some((unit, device.mig?))).collect();
    if !instances.is_empty() {
        view.say(format!("is split into {}", counted(instances.len() as u64, "MIG instance")));
        let used = instances.iter().fold(0, |mask, (_, mig)| mask | mig.slot_mask());
        let largest = hardware.mig_fits(used).into_iter().max_by_key(|mig| mig.profile.slices);
        view.detail = match largest {
            Some(mig) => {
                format!("The largest instance that would still fit in its free slots is {}.", mig.profile)
            }
            None => "No other instance fits in its free slots.".to_owned(),
        };
        for (unit, mig) in instances {
            view.link("Instances", format!("{} at slot {}", mig.profile, mig.start), Thing::Mig(node, unit));
        }
    }
    explain_fault(fabric, part, view);
    link_next(world, part, view);
    let job = super::job_of(world, view.thing).map(|job| {
        act(Intent::Select(Some(Thing::Job(job))), &format!("Show {}", world.names().job_phrase(job)))
    });
    view.acts.splice(1..1, job.into_iter().chain(fault_acts(world, part)));
}
