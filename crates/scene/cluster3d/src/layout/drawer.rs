//! The inside of a node that has been pulled out of its rack. The layout is schematic, so that every link can be seen.
//!
//! The origin is on the board, in the middle of the edge that stays at the rack. The drawer reaches along +z.

use glam::{Vec3, vec3};
use switchyard_actions::thing::Thing;
use switchyard_fabric::Part;
use switchyard_model::NodeId;

use super::dimensions::RACK;
use super::face::Face;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::node_face;
use crate::scene_hardware::{Build, Instance, MIG_SLOTS};
use crate::scene_state::SceneState;

pub const WIDTH: f32 = 0.9;
pub const BOARD: f32 = 0.03;
pub const FAN_WALL: f32 = 0.15;
pub const HEAT_SINK: Vec3 = vec3(0.15, 0.07, 0.2);
const NVSWITCH: Vec3 = vec3(0.136, 0.02, 0.136);
const CPU: Vec3 = vec3(0.135, 0.022, 0.14);
const NIC: Vec3 = vec3(0.078, 0.04, 0.19);
/// The distance between the columns of GPUs.
const COLUMN: f32 = 0.208;
/// The distance between two links of a bundle.
const LINK_GAP: f32 = 0.0056;
/// An NVL72's links are drawn as this many bundles, although each goes to a switch of its own.
const RACK_BUNDLES: u8 = 3;
pub const CPUS: usize = 2;

/// A box on the board: the middle of its underside, and its size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Component {
    pub at: Vec3,
    pub size: Vec3,
}

impl Component {
    pub fn top(&self) -> Vec3 {
        self.at + Vec3::Y * self.size.y
    }
}

/// Some links that run side by side from a GPU.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bundle {
    /// The NVSwitch in the node that it leads to.
    pub switch: Option<u8>,
    pub links: u8,
    from: Vec3,
    to: Vec3,
}

impl Bundle {
    /// A point of one link, at `share` of the way from the GPU.
    pub fn point(&self, link: f32, share: f32) -> Vec3 {
        let across = (link - f32::from(self.links - 1) / 2.0) * LINK_GAP;
        let bend = share * share * (3.0 - 2.0 * share);
        let straight = self.from.lerp(self.to, share);
        // Sideways the links keep their distance by moving along the board.
        let slope = (self.to.x - self.from.x) * 6.0 * share * (1.0 - share) / (self.to.z - self.from.z);
        let normal = vec3(1.0, 0.0, -slope).normalize();
        straight.with_x(self.from.x + (self.to.x - self.from.x) * bend) + normal * across
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Drawer {
    pub node: NodeId,
    /// The drawer's pose when it is fully pulled out.
    pub pose: Pose,
    pub length: f32,
    pub gpus: usize,
    pub build: Build,
}

impl Drawer {
    /// The drawer of the open node.
    pub fn open(scene: &SceneState) -> Option<Self> {
        Self::of(scene, scene.hardware.open_node()?)
    }

    pub(super) fn of(scene: &SceneState, node: NodeId) -> Option<Self> {
        let (node, Face(face), rack) = node_face(scene, node)?;
        let pose = rack.child(vec3(0.0, face.middle.y - face.size.y / 2.0 + BOARD, RACK.z / 2.0));
        let (gpus, build) = (node.slots.len(), scene.hardware.build.clone());
        Some(Drawer { node: node.id, pose, length: if gpus > 4 { 1.9 } else { 1.62 }, gpus, build })
    }

    /// Whether the node is an NVL72 tray. An NVL72 tray has its GPUs at the back, next to the rack's NVLink spine, and its NICs at
    /// the front.
    const fn is_tray(&self) -> bool {
        self.build.rack_switches > 0
    }

    fn spread(index: usize, count: usize, pitch: f32) -> f32 {
        let pitch = pitch.min(4.0 * COLUMN / count.max(1) as f32);
        (index as f32 - count.saturating_sub(1) as f32 / 2.0) * pitch
    }

    /// The box of the GPU in this slot. The first half of the GPUs is in the front row.
    pub fn gpu(&self, slot: usize) -> Component {
        let columns = if self.gpus > 4 { self.gpus.div_ceil(2) } else { self.gpus.max(1) };
        let z = match (self.gpus > 4, slot < columns) {
            (true, true) => 1.68,
            (false, _) if self.is_tray() => 0.62,
            _ => 0.88,
        };
        Component { at: vec3(Self::spread(slot % columns, columns, COLUMN), 0.0, z), size: HEAT_SINK }
    }

    /// The box of a MIG instance. The slots of a GPU run along its length.
    pub fn instance(&self, instance: &Instance) -> Component {
        let gpu = self.gpu(usize::from(instance.slot));
        let slot = gpu.size.z / f32::from(MIG_SLOTS);
        let middle = f32::from(instance.start) + f32::from(instance.size) / 2.0;
        Component {
            at: gpu.at + Vec3::Z * (gpu.size.z / 2.0 - middle * slot),
            size: gpu.size.with_z(f32::from(instance.size) * slot - 0.005),
        }
    }

    pub fn switch(&self, index: usize) -> Component {
        let count = self.build.links.len();
        let scale = (4.6 / count as f32).min(1.0);
        Component {
            at: vec3(Self::spread(index, count, if count > 2 { COLUMN } else { 2.0 * COLUMN }), 0.0, 1.28),
            size: NVSWITCH * vec3(scale, 1.0, scale),
        }
    }

    pub fn cpu(&self, index: usize) -> Component {
        let z = if self.is_tray() { 0.96 } else { 0.63 };
        Component { at: vec3(Self::spread(index, CPUS, 2.0 * COLUMN), 0.0, z), size: CPU }
    }

    pub fn nic(&self, index: usize) -> Component {
        let count = usize::from(self.build.nics);
        let size = NIC.with_x(NIC.x.min(0.7 / count as f32));
        Component {
            at: vec3(Self::spread(index, count, COLUMN), 0.0, if self.is_tray() { 1.3 } else { 0.4 }),
            size,
        }
    }

    /// A GPU's NVLinks, or its PCIe lanes to a CPU.
    pub fn bundles(&self, slot: usize) -> Vec<Bundle> {
        let gpu = self.gpu(slot);
        let lift = Vec3::Y * 0.004;
        let leaves_at = |index: usize, count: usize, toward: f32| {
            let across = (index as f32 - (count - 1) as f32 / 2.0) * gpu.size.x / count as f32;
            gpu.at + vec3(across, 0.0, toward * gpu.size.z / 2.0) + lift
        };
        if self.is_tray() {
            let links = self.build.rack_switches.div_ceil(RACK_BUNDLES);
            let bundle = |index| {
                let from = leaves_at(index, usize::from(RACK_BUNDLES), -1.0);
                Bundle { switch: None, links, from, to: vec3(0.55 * from.x, lift.y, -0.1) }
            };
            return (0..usize::from(RACK_BUNDLES)).map(bundle).collect();
        }
        if self.build.is_pcie() {
            // The front row's lanes pass between the GPUs of the back row.
            let is_front = gpu.at.z > 1.0;
            let side = gpu.at.x.signum();
            let to = gpu.at.with_z(0.72) + lift + Vec3::X * if is_front { -side * 0.092 } else { 0.0 };
            let from = leaves_at(0, 1, -1.0).with_x(if is_front { gpu.at.x - side * 0.05 } else { gpu.at.x });
            return vec![Bundle { switch: None, links: 2, from, to }];
        }
        let count = self.build.links.len();
        let bundle = |(index, &links): (usize, &u8)| {
            let switch = self.switch(index);
            let toward = (switch.at.z - gpu.at.z).signum();
            let to = switch.at
                + vec3(gpu.at.x / COLUMN * 0.23 * switch.size.x, 0.0, -toward * switch.size.z / 2.0);
            Bundle {
                switch: Some(index as u8),
                links: links.clamp(1, 9),
                from: leaves_at(index, count, toward),
                to: to + lift,
            }
        };
        self.build.links.iter().enumerate().map(bundle).collect()
    }

    /// The place where a GPU's links leave it.
    pub fn links(&self, slot: usize) -> Component {
        let gpu = self.gpu(slot);
        let toward = self.bundles(slot).first().map_or(-1.0, |bundle| (bundle.to.z - bundle.from.z).signum());
        let size = vec3(gpu.size.x + 0.03, 0.012, 0.15);
        Component { at: gpu.at + Vec3::Z * toward * (gpu.size.z + size.z) / 2.0, size }
    }

    pub fn place(&self, component: &Component) -> Bounds {
        Bounds { pose: self.pose.child(component.at), size: component.size }
    }

    pub fn bounds(&self) -> Bounds {
        self.place(&Component {
            at: vec3(0.0, -BOARD, self.length / 2.0),
            size: vec3(WIDTH, FAN_WALL + BOARD, self.length),
        })
    }

    /// Everything in the drawer that can be pointed at.
    pub fn things(&self, instances: &[Instance]) -> Vec<(Thing, Component)> {
        let node = self.node;
        let mut things: Vec<_> = instances
            .iter()
            .map(|instance| (Thing::Mig(node, instance.unit), self.instance(instance)))
            .collect();
        for slot in 0..self.gpus {
            let mut gpu = self.gpu(slot);
            if instances.iter().any(|instance| usize::from(instance.slot) == slot) {
                gpu.size = vec3(gpu.size.x + 0.03, 0.012, gpu.size.z + 0.03);
            }
            things.push((Thing::Slot(node, slot as u8), gpu));
            if self.build.has_nvlink() {
                things.push((Thing::Part(Part::NvLink(node, slot as u32)), self.links(slot)));
            }
        }
        let switches = 0..self.build.links.len();
        things.extend(
            switches.map(|index| (Thing::Part(Part::NvSwitch(node, index as u32)), self.switch(index))),
        );
        things.extend(
            (0..self.build.nics).map(|nic| (Thing::Part(Part::Nic(node, nic.into())), self.nic(nic.into()))),
        );
        things
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn drawer(gpus: usize, links: &[u8], rack_switches: u8) -> Drawer {
        let build = Build { links: links.to_vec(), rack_switches, nics: gpus as u8, ..Build::default() };
        Drawer {
            node: NodeId(0),
            pose: Pose::upright(Vec3::ZERO),
            length: if gpus > 4 { 1.9 } else { 1.62 },
            gpus,
            build,
        }
    }

    #[test]
    fn the_components_of_every_preset_are_on_the_board_and_apart() {
        let presets = [
            drawer(8, &[2; 6], 0),
            drawer(8, &[5, 4, 4, 5], 0),
            drawer(8, &[9, 9], 0),
            drawer(4, &[], 18),
            drawer(8, &[], 0),
        ];
        for drawer in presets {
            let things = drawer.things(&[]).into_iter().map(|(_, component)| component);
            let all: Vec<Component> = things.chain((0..CPUS).map(|index| drawer.cpu(index))).collect();
            for (index, one) in all.iter().enumerate() {
                let reach = one.at.abs() + one.size / 2.0;
                assert!(reach.x < WIDTH / 2.0 && reach.z < drawer.length, "{one:?} in {drawer:?}");
                let apart = |other: &Component| {
                    let gap = (one.at - other.at).abs() - (one.size + other.size) / 2.0;
                    gap.x > -1e-4 || gap.z > -1e-4
                };
                assert!(all[..index].iter().all(apart), "{one:?} in {drawer:?}");
            }
        }
    }

    #[test]
    fn each_gpu_has_eighteen_links_in_an_h100_and_in_an_nvl72() {
        for drawer in [drawer(8, &[5, 4, 4, 5], 0), drawer(4, &[], 18)] {
            for slot in 0..drawer.gpus {
                assert_eq!(drawer.bundles(slot).iter().map(|bundle| bundle.links).sum::<u8>(), 18);
            }
        }
    }
}
