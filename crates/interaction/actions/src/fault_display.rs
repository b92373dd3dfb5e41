//! Maps the fault catalog (`switchyard_sim::faults`) to the page: which object a fault belongs to, and its text for a target.

use switchyard_fabric::Part;
use switchyard_model::{Fleet, Names, Node, SharedSort};
use switchyard_sim::World;
use switchyard_sim::faults::{Component, Fault, FaultKind, Scope};

use crate::slots::Slots;
use crate::thing::Thing;
use crate::words::{capitalised, gpu_name, node_name, rack_name};

/// The injected faults that are active and may be shown, oldest first.
pub fn shown(world: &World) -> impl DoubleEndedIterator<Item = &Fault> {
    world.operations().active().iter().map(|outage| &outage.fault).filter(|_| !world.has_hidden_faults())
}

/// The object in the scene that stands for its target. A power feed has none.
pub const fn thing_of(fault: &Fault) -> Option<Thing> {
    Some(match (fault, fault.kind.entry().component) {
        (Fault { node: Some(node), .. }, _) => Thing::Node(*node),
        (Fault { job: Some(job), .. }, _) => Thing::Job(*job),
        (Fault { replica: Some(replica), .. }, _) => Thing::Replica(*replica),
        (Fault { rack: Some(rack), .. }, _) => Thing::Leaf(*rack),
        (Fault { feed: Some(_), .. }, _) => return None,
        (_, Component::Storage) => Thing::Storage,
        (_, Component::Database) => Thing::Accounting,
        _ => Thing::Signal,
    })
}

/// A hardware part as it is written in a sentence, such as "NVSwitch 2 on n10".
pub fn part_name(fleet: &Fleet, part: Part) -> String {
    match part {
        Part::Gpu(node, gpu) => gpu_name(fleet, node, gpu),
        Part::NvSwitch(node, chip) => match fleet.node(node).filter(|own| shares_nvswitches(fleet, own)) {
            Some(node) => format!("NVSwitch {chip} in rack {}", rack_name(node.rack)),
            None => format!("NVSwitch {chip} on {}", node_name(fleet, node)),
        },
        Part::NvLink(node, gpu) => format!("the NVLinks of {}", gpu_name(fleet, node, gpu)),
        Part::Nic(node, nic) => format!("NIC {nic} on {}", node_name(fleet, node)),
        Part::Leaf(leaf) => format!("leaf {leaf}"),
        Part::Spine(spine) => format!("spine {spine}"),
    }
}

fn shares_nvswitches(fleet: &Fleet, node: &Node) -> bool {
    let domain = fleet.domain_of(node.id, 0);
    let rack = fleet.racks().get(node.rack.0 as usize).into_iter().flat_map(|rack| &rack.nodes);
    rack.filter(|other| fleet.domain_of(**other, 0) == domain).count() > 1
}

fn target_name(fleet: &Fleet, names: &Names, fault: &Fault) -> Option<String> {
    if let Some(part) = fault.part().filter(|_| fault.gpu.is_none()) {
        return Some(part_name(fleet, part));
    }
    Some(match fault {
        Fault { node: Some(node), gpu: Some(gpu), .. } => gpu_name(fleet, *node, *gpu),
        Fault { node: Some(node), .. } => node_name(fleet, *node),
        Fault { job: Some(job), .. } => names.job_phrase(*job),
        Fault { account: Some(account), .. } => format!("account {account}"),
        Fault { replica: Some(replica), .. } => replica.letter().to_string(),
        Fault { rack: Some(rack), .. } => rack_name(*rack),
        Fault { feed: Some(feed), .. } => (u64::from(*feed) + 1).to_string(),
        _ if fault.kind.scope() == Scope::AnyNodes => "all nodes".to_owned(),
        _ => return None,
    })
}

/// Fills in the placeholders in a text from the fault's catalog entry.
pub fn text(fleet: &Fleet, names: &Names, fault: &Fault, template: &str) -> String {
    capitalised(&filled(fleet, names, fault, template))
}

pub(crate) fn filled(fleet: &Fleet, names: &Names, fault: &Fault, template: &str) -> String {
    let (entry, target) = (fault.kind.entry(), target_name(fleet, names, fault));
    template
        .replace("{fault}", if target.is_some() { "{name} ({target})" } else { "{name}" })
        .replace("{name}", entry.name)
        .replace("{about}", entry.about)
        .replace("{gpu}", &fault.gpu.unwrap_or_default().to_string())
        .replace("{target}", &target.unwrap_or_default())
}

/// The announced or the silent faults that an object's menu offers.
pub fn offered(world: &World, thing: Thing, announced: bool) -> Vec<Fault> {
    let kinds =
        FaultKind::CATALOG.iter().filter(|kind| kind.entry().in_menu && kind.entry().announced == announced);
    let mut faults: Vec<Fault> = kinds.filter_map(|kind| aimed_at(world, *kind, thing)).collect();
    // A job's own faults come before those of its account.
    faults.shared_sort_by_key(|fault| fault.account.is_some());
    faults
}

fn aimed_at(world: &World, kind: FaultKind, thing: Thing) -> Option<Fault> {
    let mut fault = Fault::new(kind);
    match (kind.scope(), thing) {
        (Scope::Node | Scope::AnyNodes | Scope::Host, Thing::Node(node)) => fault.node = Some(node),
        (Scope::Gpu, Thing::Slot(node, slot)) => {
            (fault.node, fault.gpu) = (Some(node), Slots::of(world, node).units(slot).first().copied());
        }
        (Scope::Job, Thing::Job(job)) => fault.job = Some(job),
        (Scope::Account, Thing::Job(job)) => fault.account = Some(world.job(job)?.spec.account.clone()),
        (Scope::Replica | Scope::Host, Thing::Replica(replica)) => fault.replica = Some(replica),
        (Scope::Rack, Thing::Rack(rack)) => fault.rack = Some(rack),
        (Scope::Feed, Thing::Rack(rack)) => fault.feed = Some(world.network().hosts().feed_of(rack)),
        (Scope::Cluster, _) if thing_of(&fault) == Some(thing) => {}
        _ => return None,
    }
    Some(fault)
}

/// Whether the storage is read-only and faults are visible to the user.
pub fn storage_looks_read_only(world: &World) -> bool {
    world.storage_is_read_only() && !world.has_hidden_faults()
}
