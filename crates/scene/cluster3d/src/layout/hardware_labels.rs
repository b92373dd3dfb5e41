//! The words on an open node's parts, on nodes' faces, and on the leaves and spines.

use glam::{Vec3, vec2};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::counted;
use switchyard_fabric::Part;

use super::drawer::{CPUS, Component, Drawer, WIDTH};
use super::fabric::SwitchRows;
use super::face::RELIEF;
use super::labels::{Label, LabelKind, Surface, rack_names};
use super::pick::{Bounds, bounds_of};
use super::racks::{PlacedRack, full_racks};
use crate::scene_hardware::{Condition, MIG_SLOTS, Network, OpenNode};
use crate::scene_state::{Health, Run, SceneState};

/// A title and a line of explanation, tied to a point of the scene.
#[derive(Clone, Debug, PartialEq)]
pub struct Callout {
    pub at: Vec3,
    pub title: String,
    pub detail: String,
    pub is_fault: bool,
}

impl Callout {
    pub(super) const fn plain(at: Vec3, title: String) -> Self {
        Callout { at, title, detail: String::new(), is_fault: false }
    }
}

/// The labels that replace all others while a node is open or the network is shown.
pub fn close_up_labels(scene: &SceneState) -> Option<Vec<Label>> {
    match (Drawer::open(scene), &scene.hardware.network) {
        (Some(drawer), _) => Some(in_drawer(scene, &drawer)),
        (None, Some(network)) => Some(on_switches(scene, network)),
        (None, None) => None,
    }
}

/// A label wider than twice the distance from `at` to `until` is shortened to its last word, or left out.
fn on_part(at: Vec3, until: Vec3, text: String, surface: Surface) -> Label {
    Label { at, text, kind: LabelKind::OnPart(surface), thing: None, until: Some(until) }
}

fn in_drawer(scene: &SceneState, drawer: &Drawer) -> Vec<Label> {
    let Some(node) = scene.node(drawer.node) else { return Vec::new() };
    let instances = scene.hardware.instances_on(drawer.node);
    let on = |component: Component, reach: f32, text: String, surface: Surface| {
        let at = drawer.pose.world(component.top());
        on_part(at, drawer.pose.world(component.top() + Vec3::Z * reach * component.size.z), text, surface)
    };
    let surface =
        |run: Option<Run>| run.filter(Run::is_lit).map_or(Surface::Plain, |run| Surface::Job(run.color));
    let mut labels = Vec::new();
    for (index, slot) in node.slots.iter().enumerate() {
        if scene.has_gpus && instances.iter().all(|instance| usize::from(instance.slot) != index) {
            let mut gpu = drawer.gpu(index);
            gpu.size.y *= if slot.run.is_some() { 1.0 } else { 0.25 };
            labels.push(on(gpu, 0.5, format!("GPU {index}"), surface(slot.run)));
        }
    }
    for instance in instances {
        let mut component = drawer.instance(instance);
        component.size.y *= if instance.run.is_some() { 1.0 } else { 0.4 };
        labels.push(on(component, 0.9, format!("{}g", instance.slices), surface(instance.run)));
    }
    let is_dead = |part| scene.hardware.condition(part) == Some(Condition::Dead);
    for index in
        (0..drawer.build.links.len()).filter(|index| !is_dead(Part::NvSwitch(drawer.node, *index as u32)))
    {
        labels.push(on(drawer.switch(index), 0.6, format!("NVSwitch {index}"), Surface::Silver));
    }
    for nic in (0..drawer.build.nics).filter(|nic| !is_dead(Part::Nic(drawer.node, (*nic).into()))) {
        let mut component = drawer.nic(nic.into());
        component.at.z -= component.size.z / 4.0;
        labels.push(on(component, 0.3, nic.to_string(), Surface::Silver));
    }
    if drawer.build.nics > 0 {
        labels.extend((0..CPUS).map(|index| on(drawer.cpu(index), 0.5, "CPU".to_owned(), Surface::Plain)));
    }
    labels
}

fn on_switches(scene: &SceneState, network: &Network) -> Vec<Label> {
    let rows = SwitchRows::of(scene, network);
    let mut labels = Vec::new();
    for leaf in &network.leaves {
        let Some(bounds) = rows.leaf(network, *leaf) else { continue };
        let on_front = |x: f32| bounds.pose.world(bounds.size * Vec3::new(x, 0.6, 0.5));
        labels.push(on_part(on_front(0.0), on_front(0.38), format!("Leaf {leaf}"), Surface::Plain));
    }
    let middle = network.spines.get(network.spines.len() / 2).and_then(|spine| rows.spine(network, *spine));
    if let Some(spine) = middle {
        let some_of = |shown: usize, all: u32, kind: &str| match shown as u32 {
            shown if shown < all => format!("{shown} of {}", counted(all.into(), kind)),
            _ => counted(all.into(), kind),
        };
        let mut text = some_of(network.spines.len(), network.all_spines, "spine switch");
        if network.leaves.len() < network.all_leaves as usize {
            text += &format!(" and {}", some_of(network.leaves.len(), network.all_leaves, "leaf switch"));
        }
        let at = (spine.pose.at + Vec3::Y * 2.6 * spine.size.y).with_x(0.0);
        labels.push(Label::new(at, text, LabelKind::Part));
    }
    rack_names(scene, &mut labels);
    labels.retain(|label| !matches!(label.thing, Some(Thing::Node(_))));
    labels
}

/// The names on the faces of the first row's nodes. They appear when the camera is close enough.
pub fn node_names(scene: &SceneState) -> Vec<Label> {
    let mut labels = Vec::new();
    for PlacedRack { rack, place, shape, .. } in full_racks(scene).filter(|placed| placed.place.row == 0) {
        for (index, node) in rack.nodes.iter().enumerate().filter(|(_, node)| node.health != Health::Down) {
            let Some(plate) = shape.face(index).name_plate() else { continue };
            let point = |x: f32| place.pose.world(plate.part(vec2(x, 0.0), plate.size).point(RELIEF / 2.0));
            labels.push(on_part(
                point(0.0),
                point(0.3),
                scene.node_name(node.id).replace(' ', "\u{a0}"),
                Surface::Plain,
            ));
        }
    }
    labels
}

/// What is wrong in the open node or with the job whose traffic is shown. A healthy node explains its parts instead.
pub fn callouts(scene: &SceneState) -> Vec<Callout> {
    let hardware = &scene.hardware;
    let fault = |part: Part, title: String, detail: String| {
        let bounds = bounds_of(scene, Thing::of_part(part))?;
        Some(Callout {
            at: bounds.pose.world(bounds.size * Vec3::new(0.4, 0.7, 0.4)),
            title,
            detail,
            is_fault: true,
        })
    };
    if let Some(found) = hardware.network.as_ref().and_then(|network| network.bottleneck.as_ref()) {
        return fault(found.part, format!("Bottleneck: {}", found.title), String::new())
            .into_iter()
            .collect();
    }
    let is_inside = |part: Part| hardware.open.is_some() && Thing::Part(part).node() == hardware.open_node();
    let faults =
        hardware.faults.iter().filter(|(part, _)| is_inside(*part)).filter_map(|&(part, condition)| {
            let (name, is) = match part {
                Part::Gpu(_, gpu) => (format!("GPU {gpu}"), "is"),
                Part::NvSwitch(_, index) => (format!("NVSwitch {index}"), "is"),
                Part::NvLink(_, gpu) => (format!("GPU {gpu}'s NVLinks"), "are"),
                Part::Nic(_, nic) => (format!("NIC {nic}"), "is"),
                _ => return None,
            };
            let links = &hardware.build.links;
            let detail = match part {
                Part::NvSwitch(_, index) if let Some(lost) = links.get(index as usize) => {
                    format!(
                        "Each GPU lost {lost} of its {} NVLinks.",
                        links.iter().map(|links| u32::from(*links)).sum::<u32>()
                    )
                }
                _ => String::new(),
            };
            fault(
                part,
                if condition == Condition::Dead {
                    format!("{name} failed")
                } else {
                    format!("{name} {is} slow")
                },
                detail,
            )
        });
    let faults: Vec<Callout> = faults.collect();
    if faults.is_empty() { explanations(scene) } else { faults }
}

/// Small boxes that together cover the open node, or the nodes with traffic. Callouts keep off them.
pub fn callout_obstacles(scene: &SceneState) -> Vec<Bounds> {
    let Some(drawer) = Drawer::open(scene) else {
        let flows = scene.hardware.network.iter().flat_map(|network| &network.flows);
        let mut nodes: Vec<_> = flows.map(|flow| flow.node).collect();
        nodes.dedup();
        return nodes.into_iter().take(32).filter_map(|node| bounds_of(scene, Thing::Node(node))).collect();
    };
    let cell = Vec3::new(WIDTH / 4.0, 0.07, drawer.length / 10.0);
    let cells = (0..4_u8)
        .flat_map(|column| (1..10_u8).map(move |row| (f32::from(column) - 1.5, f32::from(row) + 0.6)));
    cells.map(|(x, z)| drawer.place(&Component { at: cell * Vec3::new(x, 0.0, z), size: cell })).collect()
}

fn explanations(scene: &SceneState) -> Vec<Callout> {
    let (Some(drawer), Some(OpenNode { link_rate, nic_rate, .. })) =
        (Drawer::open(scene), &scene.hardware.open)
    else {
        return Vec::new();
    };
    let callout = |at, title: String, detail: String| Callout {
        at: drawer.pose.world(at),
        title,
        detail,
        is_fault: false,
    };
    let mut all = Vec::new();
    if let Some(bundle) = drawer.bundles(0).first() {
        let title = if drawer.build.is_pcie() {
            "PCIe"
        } else if drawer.build.rack_switches > 0 {
            "NVLinks to the NVSwitches"
        } else {
            "NVLink"
        };
        all.push(callout(bundle.point(0.0, 0.3), title.to_owned(), link_rate.clone()));
    }
    if let Some(last) = drawer.build.links.len().checked_sub(1) {
        let switch = drawer.switch(last);
        let title = counted(drawer.build.links.len() as u64, "NVSwitch");
        let corner = switch.top() + Vec3::X * 0.45 * switch.size.x;
        // The headline is about the NVSwitches, and a phone may have room for only one callout.
        all.insert(0, callout(corner, title, "Connect all GPUs to each other at full speed".to_owned()));
    }
    if drawer.build.nics > 0 {
        let nic = drawer.nic(0);
        let corner = nic.top() + Vec3::new(-0.4 * nic.size.x, 0.0, 0.3 * nic.size.z);
        all.push(callout(corner, counted(drawer.build.nics.into(), "NIC"), nic_rate.clone()));
    }
    let instances = scene.hardware.instances_on(drawer.node);
    if let Some((slot, all_slots)) = instances.last().map(|instance| (instance.slot, instance.gpu_slots)) {
        let own = || instances.iter().filter(|instance| instance.slot == slot);
        let free =
            MIG_SLOTS.saturating_sub(own().map(|instance| instance.size).sum()) * all_slots / MIG_SLOTS;
        let detail = format!(
            "{}, {free} of {all_slots} memory slots unused",
            counted(own().count() as u64, "instance")
        );
        let gpu = drawer.gpu(slot.into());
        all.insert(
            all.len().min(1),
            callout(gpu.at + Vec3::X * 0.55 * gpu.size.x, format!("GPU {slot}, split with MIG"), detail),
        );
    }
    all
}
