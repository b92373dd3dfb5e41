//! Builds the scene's hardware from the world's fabric.

use std::collections::BTreeSet;

use switchyard_actions::slots::Slots;
use switchyard_actions::thing::{SLOTS_PER_NODE, Thing};
use switchyard_fabric::{Fabric, Hardware, Health, Part};
use switchyard_model::{CollectTree, JobId, NodeId};
use switchyard_sim::World;

use super::traffic::TrafficCache;
use crate::job_colors::JobColors;
use crate::layout::hall::Hall;
use crate::queries::job_of;
use crate::scene_hardware::{
    Bottleneck, Build, Condition, Flow, HardwareState, Instance, MIG_SLOTS, Network, OpenNode,
};
use crate::scene_state::Run;
use crate::words::{link_rate, nic_rate};

/// More leaves or spines than this don't fit in a row.
const MOST_SWITCHES: usize = 16;
/// The traffic of a larger job is drawn for this many of its NICs.
const MOST_FLOWS: usize = 512;

/// What the visitor is looking at.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Subject {
    pub open: Option<NodeId>,
    pub thing: Option<Thing>,
}

pub(super) fn hardware(
    world: &World,
    colors: &JobColors,
    subject: Subject,
    cache: &mut TrafficCache,
) -> HardwareState {
    let open = subject.open.filter(|node| world.fleet().node(*node).is_some());
    let open = open.map(|node| open_node(world, colors, node, subject.thing, cache));
    let Some(fabric) = world.fabric() else { return HardwareState { open, ..HardwareState::default() } };
    let condition = |health| if health == Health::Failed { Condition::Dead } else { Condition::Slow };
    let faults = world.visible_faults().parts();
    HardwareState {
        build: build(fabric.hardware()),
        faults: faults.map(|(part, health)| (part, condition(health))).collect(),
        instances: instances(world, fabric, colors),
        network: subject
            .thing
            .filter(|_| open.is_none() && !world.has_hidden_faults())
            .and_then(|thing| network(world, fabric, thing, cache)),
        open,
    }
}

/// A node with more GPUs than the picture has slots is drawn without its other parts, since their numbers wouldn't match.
fn build(hardware: &Hardware) -> Build {
    let small = |count: u32| u8::try_from(count).unwrap_or(u8::MAX);
    if hardware.node.gpus as usize > SLOTS_PER_NODE {
        return Build::default();
    }
    let links: Vec<u8> = hardware.interconnect.links_per_switch.iter().copied().map(small).collect();
    let nics = small(hardware.network.nics);
    match hardware.interconnect.nodes {
        0 | 1 => Build { links, rack_switches: 0, rack_nodes: 0, nics },
        nodes => Build {
            links: Vec::new(),
            rack_nodes: small(nodes),
            rack_switches: small(links.len() as u32),
            nics,
        },
    }
}

fn run_of(world: &World, colors: &JobColors, job: JobId) -> Option<Run> {
    Some(Run::new(job, colors.of_job(world, job)?))
}

fn instances(world: &World, fabric: &Fabric, colors: &JobColors) -> Vec<Instance> {
    let mut all = Vec::new();
    if fabric.hardware().mig.is_empty() {
        return all;
    }
    let drawn = |slots: u32| (slots * u32::from(MIG_SLOTS) / fabric.hardware().mig_slots()) as u8;
    for (node, agent) in world.fleet().nodes().iter().zip(world.agents()) {
        for (unit, device) in (0..).zip(fabric.devices(node.id)) {
            let Some(mig) = device.mig else { continue };
            let job = agent.running().find(|part| part.share.gpus.contains(unit));
            all.push(Instance {
                node: node.id,
                slot: Slots::of(world, node.id).of_unit(unit),
                unit: unit as u8,
                start: drawn(mig.start),
                size: drawn(mig.profile.slots),
                slices: mig.profile.slices as u8,
                gpu_slots: fabric.hardware().mig_slots() as u8,
                run: job.and_then(|part| run_of(world, colors, part.job)),
                is_broken: agent.gpus().of(unit).is_some(),
            });
        }
    }
    all
}

/// The traffic of the selected job, or of every job on the node if none of them is selected.
fn open_node(
    world: &World,
    colors: &JobColors,
    id: NodeId,
    selected: Option<Thing>,
    cache: &mut TrafficCache,
) -> OpenNode {
    let mut open = OpenNode {
        id,
        link_traffic: Vec::new(),
        nic_traffic: Vec::new(),
        link_rate: String::new(),
        nic_rate: String::new(),
    };
    let Some((fabric, agent)) = world.fabric().zip(world.agents().get(id.index())) else { return open };
    let hardware = fabric.hardware();
    (open.link_rate, open.nic_rate) = (link_rate(hardware), nic_rate(hardware));
    open.link_traffic = vec![None; Slots::of(world, id).count()];
    open.nic_traffic = vec![None; hardware.network.nics as usize];
    let mut jobs: Vec<JobId> = agent.running().map(|part| part.job).collect();
    if let Some(job) = selected.and_then(|thing| job_of(world, thing)).filter(|job| jobs.contains(job)) {
        jobs = vec![job];
    }
    jobs.retain(|job| world.stalls().all(|stall| stall.job != *job));
    for job in jobs {
        let Some((traffic, run)) = cache.of(world, job).zip(run_of(world, colors, job)) else { continue };
        let light = |all: &mut [Option<u8>], index: u32| {
            all.get_mut(index as usize).into_iter().for_each(|lit| *lit = Some(run.color));
        };
        for link in traffic.nvlinks.iter().filter(|link| link.node == id) {
            light(&mut open.link_traffic, link.gpu);
        }
        for nic in traffic.nics.iter().filter(|nic| nic.node == id) {
            light(&mut open.nic_traffic, nic.nic);
        }
    }
    open
}

/// The network is shown for a job that uses it, and for its own switches.
fn network(world: &World, fabric: &Fabric, thing: Thing, cache: &mut TrafficCache) -> Option<Network> {
    let (job, traffic) = match thing {
        Thing::Job(job) => {
            (Some(job), Some(cache.of(world, job).filter(|traffic| !traffic.nics.is_empty())?))
        }
        Thing::Part(Part::Leaf(_) | Part::Spine(_)) => (None, None),
        _ => return None,
    };
    let mut network =
        Network { job, all_leaves: fabric.leaves(), all_spines: fabric.spines(), ..Network::default() };
    let mut parts: Vec<Part> = thing.part().into_iter().collect();
    if let Some(traffic) = &traffic {
        network.bottleneck = traffic
            .bottleneck
            .as_ref()
            .and_then(|found| Some(Bottleneck { part: found.part?, title: found.title.clone() }));
        parts.extend(network.bottleneck.as_ref().map(|bottleneck| bottleneck.part));
    }
    let named_leaves = parts.iter().filter_map(|part| match *part {
        Part::Leaf(leaf) => Some(leaf),
        Part::Nic(node, nic) => fabric.leaf_of(node, nic),
        _ => None,
    });
    let named_spines =
        parts.iter().filter_map(|part| if let Part::Spine(spine) = part { Some(*spine) } else { None });
    let (nics, uplinks) =
        traffic.as_ref().map_or((&[][..], &[][..]), |traffic| (&traffic.nics, &traffic.uplinks));
    network.leaves = shown(named_leaves.chain(nics.iter().map(|nic| nic.leaf)), fabric.leaves());
    network.spines = shown(named_spines.chain(uplinks.iter().map(|link| link.spine)), fabric.spines());
    let flows = nics.iter().filter(|nic| network.leaves.contains(&nic.leaf)).take(MOST_FLOWS);
    network.flows = flows.map(|nic| Flow { node: nic.node, nic: nic.nic as u8, leaf: nic.leaf }).collect();
    let is_drawn =
        |(leaf, spine): &(u32, u32)| network.leaves.contains(leaf) && network.spines.contains(spine);
    network.uplinks = uplinks.iter().map(|link| (link.leaf, link.spine)).filter(is_drawn).collect();
    for (index, rack) in world.fleet().racks().iter().enumerate() {
        let Some(first) = rack.nodes.first() else { continue };
        let leaves = (0..fabric.hardware().network.nics).filter_map(|nic| fabric.leaf_of(*first, nic));
        network.cables.extend(leaves.filter(|leaf| network.leaves.contains(leaf)).map(|leaf| (index, leaf)));
    }
    // In a hall, only the rows that carry the traffic are shown.
    let hall = Hall::of(world.fleet().racks().len());
    let row_of = |rack: usize| hall.map(|hall| hall.place(rack)).map(|place| (place.pod, place.row));
    let busy_rows: BTreeSet<_> = network
        .flows
        .iter()
        .filter_map(|flow| row_of(world.fleet().node(flow.node)?.rack.0 as usize))
        .collect_tree();
    network.cables.retain(|(rack, _)| {
        busy_rows.is_empty() || row_of(*rack).is_some_and(|row| busy_rows.contains(&row))
    });
    Some(network)
}

/// All switches if they fit. Otherwise the wanted ones, or the neighbors of a single one.
fn shown(wanted: impl Iterator<Item = u32>, all: u32) -> Vec<u32> {
    if all as usize <= MOST_SWITCHES {
        return (0..all).collect();
    }
    let mut chosen = BTreeSet::new();
    for switch in wanted {
        if chosen.len() < MOST_SWITCHES {
            chosen.insert(switch);
        }
    }
    if chosen.len() <= 1 {
        let first = chosen.first().map_or(0, |switch| switch - switch % MOST_SWITCHES as u32);
        chosen.extend((first..all).take(MOST_SWITCHES));
    }
    chosen.into_iter().collect()
}
