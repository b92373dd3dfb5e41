//! Maps the fault catalog (`switchyard_sim::faults`) to the page: which object a fault belongs to, and its text for a target.

use switchyard_fabric::Part;
use switchyard_model::{Fleet, Names, Node, SharedSort};
use switchyard_sim::World;
use switchyard_sim::faults::{Component, Fault, FaultKind, Scope, Target};

use crate::slots::Slots;
use crate::thing::Thing;
use crate::words::{capitalised, gpu_name, node_name, rack_name};

/// The object in the scene that stands for its target. A power feed has none.
pub const fn thing_of(fault: &Fault) -> Option<Thing> {
    Some(match (&fault.target, fault.kind.entry().component) {
        (target, _) if let Some(node) = target.node() => Thing::Node(node),
        (&Target::Job(job), _) => Thing::Job(job),
        (&Target::Replica(replica), _) => Thing::Replica(replica),
        (&Target::Rack(rack), _) => Thing::Leaf(rack),
        (Target::Feed(_), _) => return None,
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
    Some(match fault.target {
        Target::Gpu(node, gpu) => gpu_name(fleet, node, gpu),
        Target::NvSwitch(..) | Target::Nic(..) | Target::Leaf(_) | Target::Spine(_) => {
            part_name(fleet, fault.part()?)
        }
        Target::Node(node) => node_name(fleet, node),
        Target::Job(job) => names.job_phrase(job),
        Target::Account(ref account) => format!("account {account}"),
        Target::Replica(replica) => replica.letter().to_string(),
        Target::Rack(rack) => rack_name(rack),
        Target::Feed(feed) => (u64::from(feed) + 1).to_string(),
        Target::Cluster if fault.kind.scope() == Scope::AnyNodes => "all nodes".to_owned(),
        Target::Cluster => return None,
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
        .replace("{gpu}", &fault.target.number().unwrap_or_default().to_string())
        .replace("{target}", &target.unwrap_or_default())
}

/// The announced or the silent faults that an object's menu offers.
pub fn offered(world: &World, thing: Thing, announced: bool) -> Vec<Fault> {
    let kinds =
        FaultKind::CATALOG.iter().filter(|kind| kind.entry().in_menu && kind.entry().announced == announced);
    let mut faults: Vec<Fault> = kinds.filter_map(|kind| aimed_at(world, *kind, thing)).collect();
    // A job's own faults come before those of its account.
    faults.shared_sort_by_key(|fault| fault.kind.scope() == Scope::Account);
    faults
}

/// The fault of this kind in `thing`, if it can have one.
fn aimed_at(world: &World, kind: FaultKind, thing: Thing) -> Option<Fault> {
    let target = match (kind.scope(), thing) {
        (Scope::Node | Scope::AnyNodes | Scope::Host, Thing::Node(node)) => Target::Node(node),
        (Scope::Gpu, Thing::Slot(node, slot)) => {
            Target::Gpu(node, *Slots::of(world, node).units(slot).first()?)
        }
        (Scope::Job, Thing::Job(job)) => Target::Job(job),
        (Scope::Account, Thing::Job(job)) => Target::Account(world.job(job)?.spec.account.clone()),
        (Scope::Replica | Scope::Host, Thing::Replica(replica)) => Target::Replica(replica),
        (Scope::Rack, Thing::Rack(rack)) => Target::Rack(rack),
        (Scope::Feed, Thing::Rack(rack)) => Target::Feed(world.network().hosts().feed_of(rack)),
        (Scope::Cluster, _) if thing_of(&Fault::new(kind)) == Some(thing) => Target::Cluster,
        _ => return None,
    };
    Some(Fault { kind, target })
}

/// Whether the storage is read-only and faults are visible to the user.
pub fn storage_looks_read_only(world: &World) -> bool {
    world.visible_faults().has(&Fault::new(FaultKind::StorageReadOnly))
}
