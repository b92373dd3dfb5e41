//! The front of a rack, and the face of each node in it. A face is a map of the node's inside: GPUs, NVSwitches and NICs.

use std::ops::Range;

use glam::{Vec2, Vec3, vec2};

use super::dimensions::RACK;
use super::pick::Bounds;
use super::pose::Pose;
use crate::scene_hardware::{Build, MIG_SLOTS};

/// The size of an NVL72 rack, which is narrower and taller than a standard one.
const NVL72_RACK: Vec3 = Vec3::new(0.9, 2.9, RACK.z);
/// The height at which the lowest node begins.
const FIRST_BAY: f32 = 0.11;
/// A rack with fewer nodes than this has empty bays.
const FEWEST_BAYS: usize = 4;
/// The height of the top-of-rack switch, and of the lid above it.
const SWITCH: f32 = 0.115;
pub const LID: f32 = 0.05;
/// How far the parts of a face stand out from it.
pub const RELIEF: f32 = 0.036;
/// A node face below this height has one row of GPUs, and no room for other parts.
const SLIM: f32 = 0.24;
/// The NVSwitches in one switch tray.
pub const SWITCHES_PER_TRAY: u8 = 2;

/// A rectangle on the front of a rack, in the rack's own frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Patch {
    pub middle: Vec2,
    pub size: Vec2,
}

impl Patch {
    /// A part of this rectangle, as fractions of its size. The middle is measured from this one's middle.
    pub fn part(&self, middle: Vec2, size: Vec2) -> Patch {
        Patch { middle: self.middle + middle * self.size, size: size * self.size }
    }

    /// The stretch that some of `count` equal columns cover.
    pub fn columns(&self, columns: Range<u8>, count: u8) -> Patch {
        let [from, to] = [columns.start, columns.end].map(|column| f32::from(column) / f32::from(count));
        self.part(vec2(f32::midpoint(from, to) - 0.5, 0.0), vec2(to - from, 1.0))
    }

    pub fn shrunk(&self, by: Vec2) -> Patch {
        Patch { size: self.size - 2.0 * by, ..*self }
    }

    /// Its middle, `depth` in front of the rack.
    pub fn point(&self, depth: f32) -> Vec3 {
        self.middle.extend(RACK.z / 2.0 + depth)
    }

    /// The box that stands `depth` out from it, on a rack with this pose.
    pub fn bounds(&self, rack: &Pose, depth: f32) -> Bounds {
        let foot = self.point(depth / 2.0) - Vec3::Y * self.size.y / 2.0;
        Bounds { pose: rack.child(foot), size: self.size.extend(depth) }
    }
}

/// The size of a rack, and what is in its bays.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RackShape {
    pub size: Vec3,
    /// The number of nodes that the rack can hold.
    pub nodes: usize,
    pub switch_trays: usize,
}

impl RackShape {
    pub fn new(build: &Build, nodes: usize) -> Self {
        let switch_trays = usize::from(build.rack_switches.div_ceil(SWITCHES_PER_TRAY));
        let nodes = nodes.max(build.rack_nodes.into());
        RackShape { size: if switch_trays > 0 { NVL72_RACK } else { RACK }, nodes, switch_trays }
    }

    /// The switch on top, which carries heartbeats and commands.
    pub fn top_switch(&self) -> Patch {
        Patch {
            middle: vec2(0.0, self.size.y - LID - 0.028 - SWITCH / 2.0),
            size: vec2(self.size.x - 0.1, SWITCH),
        }
    }

    /// The room for the rack's name, at the left end of its switch.
    pub fn name_plate(&self) -> Patch {
        self.top_switch().part(vec2(-0.35, 0.0), vec2(0.28, 1.0))
    }

    /// The nodes below the switch trays: 8 of an NVL72's 18.
    pub const fn lower_nodes(&self) -> usize {
        self.nodes * 4 / 9
    }

    fn bay(&self, bay: usize) -> Patch {
        let top = self.top_switch().middle.y - SWITCH / 2.0 - 0.017;
        let pitch = (top - FIRST_BAY) / (self.nodes + self.switch_trays).max(FEWEST_BAYS) as f32;
        Patch {
            middle: vec2(0.0, FIRST_BAY + pitch * (bay as f32 + 0.5)),
            size: vec2(self.size.x - 0.1, pitch * 0.94),
        }
    }

    /// The face of the node at `place`, counted from the bottom.
    pub fn face(&self, place: usize) -> Face {
        Face(self.bay(if place < self.lower_nodes() { place } else { place + self.switch_trays }))
    }

    pub fn switch_tray(&self, tray: usize) -> Patch {
        self.bay(self.lower_nodes() + tray)
    }

    /// An NVSwitch in one of the switch trays.
    pub fn rack_switch(&self, index: u8) -> Patch {
        let side = f32::from(index % SWITCHES_PER_TRAY) - 0.5;
        self.switch_tray(usize::from(index / SWITCHES_PER_TRAY)).part(vec2(0.42 * side, 0.0), vec2(0.13, 0.5))
    }
}

/// The front of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Face(pub Patch);

impl Face {
    pub fn is_slim(&self) -> bool {
        self.0.size.y < SLIM
    }

    /// The dark panel behind the GPUs.
    pub fn panel(&self) -> Patch {
        if self.is_slim() {
            self.0.part(Vec2::ZERO, vec2(0.86, 0.84))
        } else {
            self.0.part(vec2(0.0, 0.052), vec2(0.842, 0.8))
        }
    }

    /// One of the node's `count` GPUs. They are numbered like text: from left to right, the upper row first.
    pub fn tile(&self, slot: usize, count: usize) -> Patch {
        let rows = if count > 4 && !self.is_slim() { 2 } else { 1 };
        let columns = count.div_ceil(rows).max(1);
        let width = 0.96 / columns.max(4) as f32;
        let x = ((slot % columns) as f32 - (columns - 1) as f32 / 2.0) * width;
        let (y, height) = match rows {
            2 => (if slot < columns { 0.266 } else { -0.266 }, 0.368),
            _ => (0.0, if self.is_slim() { 0.8 } else { 0.5 }),
        };
        self.panel().part(vec2(x, y), vec2(0.84 * width, height))
    }

    /// The part of a GPU's tile that a MIG instance covers.
    pub fn instance(tile: &Patch, start: u8, size: u8) -> Patch {
        tile.columns(start..start + size, MIG_SLOTS).shrunk(vec2(tile.size.x * 0.02, 0.0))
    }

    /// One of `count` NVSwitches, between the rows of GPUs.
    pub fn switch(&self, index: usize, count: usize, gpus: usize) -> Option<Patch> {
        let pitch = 0.96 / count.max(4) as f32;
        let middle =
            vec2((index as f32 - (count - 1) as f32 / 2.0) * pitch, if gpus > 4 { 0.0 } else { -0.38 });
        (!self.is_slim()).then(|| self.panel().part(middle, vec2(0.085, 0.052)))
    }

    /// One of `count` NICs, along the lower edge.
    pub fn nic(&self, index: u8, count: u8) -> Patch {
        let row = if self.is_slim() {
            self.0.part(vec2(0.465, 0.0), vec2(0.05, 0.5))
        } else {
            self.0.part(vec2(0.215, -0.415), vec2(0.39, 0.048))
        };
        let cell = row.columns(index..index + 1, count.max(1));
        cell.shrunk(vec2(0.14 * cell.size.x, 0.0))
    }

    /// Where a dead node has its cross, and next to that the time left on its lease.
    pub fn countdown(&self) -> [Patch; 2] {
        [self.0.part(vec2(-0.255, 0.02), vec2(0.32, 0.62)), self.0.part(vec2(0.18, 0.02), vec2(0.5, 0.62))]
    }

    pub fn status_light(&self) -> Patch {
        if self.is_slim() {
            self.0.part(vec2(-0.465, 0.0), vec2(0.026, 0.4))
        } else {
            self.0.part(vec2(-0.375, -0.415), vec2(0.05, 0.025))
        }
    }

    /// The room for the node's name.
    pub fn name_plate(&self) -> Option<Patch> {
        (!self.is_slim()).then(|| self.0.part(vec2(-0.22, -0.415), vec2(0.2, 0.12)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn overlap(a: &Patch, b: &Patch) -> bool {
        ((a.middle - b.middle).abs() * 2.0).cmplt(a.size + b.size).all()
    }

    fn contains(outer: &Patch, inner: &Patch) -> bool {
        ((outer.middle - inner.middle).abs() * 2.0 + inner.size).cmple(outer.size + 1e-4).all()
    }

    #[test]
    fn the_parts_of_a_face_stay_on_it_and_off_each_other() {
        for (nodes, gpus, switches) in
            [(4, 8, 4), (4, 8, 6), (4, 4, 2), (2, 1, 0), (7, 5, 0), (18, 4, 0), (40, 8, 4)]
        {
            let face = RackShape::new(&Build::default(), nodes).face(nodes - 1);
            let mut parts: Vec<Patch> = (0..gpus).map(|slot| face.tile(slot, gpus)).collect();
            parts.extend((0..switches).filter_map(|index| face.switch(index, switches, gpus)));
            parts.extend(
                (0..8).map(|nic| face.nic(nic, 8)).chain([face.status_light()]).chain(face.name_plate()),
            );
            for (index, part) in parts.iter().enumerate() {
                assert!(contains(&face.0, part), "{nodes} nodes, part {index}");
                assert!(
                    parts[..index].iter().all(|other| !overlap(part, other)),
                    "{nodes} nodes, part {index}"
                );
            }
        }
    }

    #[test]
    fn an_nvl72_has_eight_nodes_then_nine_switch_trays_then_ten_nodes() {
        let rack = RackShape::new(&Build { rack_switches: 18, ..Build::default() }, 18);
        let mut bays: Vec<(Patch, char)> = (0..18).map(|place| (rack.face(place).0, 'n')).collect();
        bays.extend((0..rack.switch_trays).map(|tray| (rack.switch_tray(tray), 's')));
        bays.push((rack.top_switch(), 't'));
        bays.sort_by(|a, b| a.0.middle.y.total_cmp(&b.0.middle.y));
        assert_eq!(bays.iter().map(|bay| bay.1).collect::<String>(), "nnnnnnnnsssssssssnnnnnnnnnnt");
        assert!(bays.array_windows().all(|[lower, upper]| !overlap(&lower.0, &upper.0)));
    }
}
