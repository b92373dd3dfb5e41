//! The leaves and spines of the compute network, which rise above the racks to show a job's traffic.

use std::collections::BTreeMap;

use bevy::prelude::*;
use switchyard_fabric::Part;

use super::draw_list::{CachedZone, DrawList, Frame, Pen};
use super::{Animating, CurrentScene, ReducedMotion, approach, ease_out};
use crate::layout::fabric::{SwitchRows, rack_cable, rack_outlet, rising_cable, socket};
use crate::layout::pick::Bounds;
use crate::layout::racks::{PlacedRack, Showing, placed_racks};
use crate::palette::MaterialId;
use crate::scene_hardware::{Condition, Network};
use crate::scene_state::SceneState;

const RISE_SECS: f32 = 0.6;
const PORTS: u8 = 8;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating));
}

/// What the network is drawn from, besides the places of the racks.
#[derive(PartialEq)]
struct DrawnState {
    network: Network,
    faults: Vec<(Part, Condition)>,
    rows: SwitchRows,
}

fn draw(
    (scene, reduced, time): (Res<CurrentScene>, Res<ReducedMotion>, Res<Time<Real>>),
    mut risen: Local<f32>,
    mut zone: CachedZone<Option<DrawnState>>,
) {
    let hardware = &scene.0.hardware;
    let step = if reduced.0 || hardware.network.is_none() { 1.0 } else { time.delta_secs() / RISE_SECS };
    let moves = approach(&mut risen, if hardware.network.is_some() { 1.0 } else { 0.0 }, step);
    if !moves && !scene.is_changed() {
        return;
    }
    let shown = hardware.network.clone().map(|network| {
        let mut rows = SwitchRows::of(&scene.0, &network);
        rows.risen = ease_out(*risen);
        DrawnState { network, faults: hardware.faults.clone(), rows }
    });
    zone.show(shown, |draw_list, shown| {
        if let Some(shown) = shown {
            shown.switches(draw_list, &scene.0);
            shown.cables(draw_list, &scene.0);
            shown.traffic(draw_list, &scene.0);
        }
    });
}

impl DrawnState {
    fn leaf(&self, leaf: u32) -> Option<Bounds> {
        self.rows.leaf(&self.network, leaf)
    }

    fn spine(&self, spine: u32) -> Option<Bounds> {
        self.rows.spine(&self.network, spine)
    }

    fn switches(&self, draw_list: &mut DrawList, scene: &SceneState) {
        let network = &self.network;
        for &leaf in &network.leaves {
            let lit = network.flows.iter().filter(|flow| flow.leaf == leaf).count();
            let is_dead = scene.hardware.condition(Part::Leaf(leaf)).is_some();
            self.leaf(leaf).iter().for_each(|bounds| switch(draw_list, bounds, lit, is_dead));
        }
        for &spine in &network.spines {
            let lit = network.uplinks.iter().filter(|link| link.1 == spine).count();
            let is_dead = scene.hardware.condition(Part::Spine(spine)).is_some();
            self.spine(spine).iter().for_each(|bounds| switch(draw_list, bounds, lit, is_dead));
        }
    }

    /// Every cable, faintly. Those of a dead switch are dashed.
    fn cables(&self, draw_list: &mut DrawList, scene: &SceneState) {
        let pen = |parts: &[Part]| match parts.iter().any(|part| scene.hardware.condition(*part).is_some()) {
            true => Pen::new(MaterialId::Bad, 1.3).dashed(0.12).alpha(0.7),
            false => Pen::new(MaterialId::Cable, 1.0).alpha(0.34),
        };
        let racks = placed_racks(scene);
        for &(rack, leaf) in &self.network.cables {
            let Some((placed, switch)) = racks.get(rack).zip(self.leaf(leaf)) else { continue };
            let top = placed.place.pose.world(Vec3::new(
                0.05 * (leaf % 8) as f32 - 0.175,
                placed.shape.size.y,
                0.0,
            ));
            draw_list.path(&rising_cable(top, socket(&switch, top)), pen(&[Part::Leaf(leaf)]));
        }
        for &leaf in &self.network.leaves {
            for &spine in &self.network.spines {
                self.uplink(draw_list, (leaf, spine), pen(&[Part::Leaf(leaf), Part::Spine(spine)]));
            }
        }
    }

    fn uplink(&self, draw_list: &mut DrawList, (leaf, spine): (u32, u32), pen: Pen) {
        if let Some((leaf, spine)) = self.leaf(leaf).zip(self.spine(spine)) {
            let top = leaf.pose.at + Vec3::Y * leaf.size.y;
            draw_list.path(&rising_cable(top, socket(&spine, top)), pen);
        }
    }

    /// The flows of one rack to one leaf merge into a cable that is as wide as they are together.
    fn traffic(&self, draw_list: &mut DrawList, scene: &SceneState) {
        let (network, racks) = (&self.network, placed_racks(scene));
        let pen = |flows: u8, is_bottleneck: bool| {
            let material = if is_bottleneck { MaterialId::CutWall } else { MaterialId::Traffic };
            Pen::new(material, 0.9 + 1.3 * f32::from(flows.min(4)))
        };
        let mut trunks: BTreeMap<(usize, u32), (u8, u8, bool)> = BTreeMap::new();
        for flow in &network.flows {
            let Some((rack, place)) = scene.find_node(flow.node) else { continue };
            let PlacedRack { place: rack_place, shape, showing, .. } = racks[rack];
            let parts = [Part::Nic(flow.node, flow.nic.into()), Part::Leaf(flow.leaf)];
            let is_bottleneck = parts.into_iter().any(|part| network.waits_for(part));
            // A node with more GPUs than slots is drawn without NICs.
            if showing != Showing::Hidden && flow.nic < scene.hardware.build.nics {
                let points = rack_cable(&rack_place.pose, &shape, place, *flow, scene.hardware.build.nics);
                draw_list.path(&points, pen(u8::from(is_bottleneck), is_bottleneck).alpha(0.95));
            }
            let trunk = trunks.entry((rack, flow.leaf)).or_insert((flow.nic, 0, false));
            *trunk = (trunk.0, trunk.1.saturating_add(1), trunk.2 || is_bottleneck);
        }
        for ((rack, leaf), (nic, flows, is_bottleneck)) in trunks {
            let Some(switch) = self.leaf(leaf) else { continue };
            let outlet = rack_outlet(&racks[rack].place.pose, &racks[rack].shape, nic);
            draw_list.path(&rising_cable(outlet, socket(&switch, outlet)), pen(flows, is_bottleneck));
        }
        for &(leaf, spine) in &network.uplinks {
            let is_bottleneck = network.waits_for(Part::Leaf(leaf)) || network.waits_for(Part::Spine(spine));
            let pen = pen(1, is_bottleneck);
            // Traffic that is spread over many links is drawn more lightly on each.
            let is_spread = network.uplinks.len() > 16;
            self.uplink(
                draw_list,
                (leaf, spine),
                if is_spread { Pen { px: 1.2, ..pen.alpha(0.45) } } else { pen },
            );
        }
    }
}

fn switch(draw_list: &mut DrawList, bounds: &Bounds, lit: usize, is_dead: bool) {
    let (frame, size) = (Frame::from(bounds.pose), bounds.size);
    draw_list.block(
        &frame,
        size,
        0.08 * size.y,
        if is_dead { MaterialId::Bad } else { MaterialId::SwitchBox },
    );
    for port in 0..PORTS {
        let x = (f32::from(port) - f32::from(PORTS - 1) / 2.0) * 0.105 * size.x;
        let material = if usize::from(port) < lit { MaterialId::StatusLight } else { MaterialId::Recess };
        let at = frame.moved(Vec3::new(x, 0.09 * size.y, size.z / 2.0));
        draw_list.block(&at, Vec3::new(0.07 * size.x, 0.19 * size.y, 0.012), 0.0, material);
    }
    if is_dead {
        draw_list.halo(frame.point(Vec3::Y * size.y / 2.0), size.x, MaterialId::Bad, 0.4);
    }
}
