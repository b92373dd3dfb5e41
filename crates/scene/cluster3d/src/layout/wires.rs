//! Where the wires of the management network lie: a main line on the floor behind the replicas, and a drop to each tap.
//!
//! Each side of a partition has a line of its own, which a cut wire joins to the first side's.

use glam::{Vec3, vec3};
use switchyard_actions::wires::{Tap, Taps, Wire, racks_per_tap};
use switchyard_model::SharedSort;
use switchyard_sim::Endpoint;

use super::control::row_pose;
use super::dimensions::{CROWN, REPLICA};
use super::hall::Hall;
use super::lane::Lane;
use super::racks::{FloorPlan, PlacedRack, placed_racks};
use crate::scene_state::SceneState;
use crate::staging::Formation;

/// The height of a wire's middle above the floor.
const HEIGHT: f32 = 0.025;
/// The distance between the lines of two sides.
const TRACK: f32 = 0.55;

/// One wire as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Strand {
    pub wire: Wire,
    pub points: Vec<Vec3>,
    /// The index of the side that it begins on.
    pub side: usize,
    /// Where it is cut.
    pub gap: Option<Vec3>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Wiring {
    /// The drops from left to right, and then the lines.
    pub strands: Vec<Strand>,
}

/// Whether the network is on the floor. In a close-up, the replicas have only the links between them.
pub fn is_on_floor(scene: &SceneState) -> bool {
    scene.staging.formation == Formation::Row && !scene.replicas.is_empty()
}

/// The z coordinate of the main line.
pub(super) fn main_line(scene: &SceneState) -> f32 {
    match FloorPlan::of(scene) {
        FloorPlan::Hall(_) => -1.55,
        FloorPlan::Tiers(_) => -0.1,
        FloorPlan::Arc(_) | FloorPlan::Turned(_) => -0.35,
    }
}

/// How thick the wires are. They must stay visible in a small scene.
pub fn thickness(scene: &SceneState) -> f32 {
    match FloorPlan::of(scene) {
        FloorPlan::Hall(_) => 0.055,
        FloorPlan::Tiers(_) => 0.04,
        _ if scene.staging.is_narrow || scene.staging.has_large_queue => 0.05,
        _ => 0.028,
    }
}

pub fn tap_of(scene: &SceneState, host: Endpoint) -> Option<Tap> {
    Some(match host {
        Endpoint::Login => Tap::Login,
        Endpoint::Replica(id) => Tap::Replica(id),
        Endpoint::Node(id) => tap_of_rack(scene, scene.find_node(id)?.0),
    })
}

pub fn tap_of_rack(scene: &SceneState, rack: usize) -> Tap {
    Tap::Racks((rack / racks_per_tap(scene.racks.len())) as u8)
}

/// The first part of each rack's drop. From its last point, it runs straight to its line.
fn rack_leads(scene: &SceneState) -> Vec<(Tap, Vec<Vec3>)> {
    let (racks, hall) = (placed_racks(scene), Hall::in_scene(scene));
    let lead = |(index, group): (usize, &[PlacedRack<'_>])| {
        let (first, last) = (&group[0], &group[group.len() - 1]);
        let (pose, size) = (first.place.pose, first.shape.size);
        let front = size.z / 2.0;
        let points = match hall {
            None if pose.at.y > 0.0 => {
                // The cable of an upper rack runs down between the racks below it.
                let edge = pose.world(vec3(-0.515 * size.x, 0.02, front + 0.06));
                vec![pose.world(vec3(-0.2 * size.x, 0.02, front + 0.06)), edge, edge.with_y(HEIGHT)]
            }
            None => vec![pose.world(Vec3::Z * front).with_y(HEIGHT)],
            Some(_) if first.place.row == 0 => {
                vec![
                    pose.world(Vec3::Z * front).with_x(pose.at.midpoint(last.place.pose.at).x).with_y(HEIGHT),
                ]
            }
            Some(hall) => {
                // Rows and pods farther back reach the front through the aisle beside them, each a little farther out.
                let out = match hall.pod_count() {
                    1 => 0.45 * first.place.row as f32,
                    _ => 0.6 + 0.1 * first.place.row as f32,
                };
                [0.0, out].map(|out| pose.world(Vec3::NEG_X * (size.x / 2.0 + out)).with_y(HEIGHT)).into()
            }
        };
        (Tap::Racks(index as u8), points)
    };
    racks.chunks(racks_per_tap(racks.len())).enumerate().map(lead).collect()
}

/// The first part of every drop, from left to right.
fn leads(scene: &SceneState) -> Vec<(Tap, Vec<Vec3>)> {
    let mut leads = rack_leads(scene);
    let x = |(_, points): &(Tap, Vec<Vec3>)| points[points.len() - 1].x;
    let rack_taps: Vec<f32> = leads.iter().map(x).collect();
    for replica in &scene.replicas {
        // The crown would hide a drop in the middle, and one that met a rack's would look like one wire from the replica to the rack.
        let places = [-0.32, 0.32, -0.48, 0.48].map(|x| replica.pose.world(vec3(x, 0.0, -REPLICA.z / 2.0)));
        let room = |at: &&Vec3| {
            (100.0 * rack_taps.iter().fold(0.3, |least: f32, x| least.min((x - at.x).abs()))) as u32
        };
        leads.extend(
            places
                .iter()
                .rev()
                .max_by_key(room)
                .map(|at| (Tap::Replica(replica.id), vec![at.with_y(HEIGHT)])),
        );
    }
    if let Some(terminal) = Lane::of(scene).terminal() {
        let (back, row) =
            (terminal.pose.world(Vec3::NEG_Z * terminal.size.z / 2.0).with_y(HEIGHT), row_pose(scene, 0.0));
        let mut points = vec![back];
        if back.z > row.at.z {
            // It passes to the left of the replicas and their label, slanted so that it looks upright in perspective.
            let margin = if scene.staging.is_narrow || scene.staging.is_hero { 0.3 } else { 1.1 };
            let left = (row.at.x - REPLICA.x * row.scale / 2.0 - margin)
                .min(rack_taps.iter().fold(0.0, |least: f32, x| least.min(*x)) - 0.2);
            let corner = back - Vec3::Z * 0.35;
            points.extend([
                corner,
                corner.with_x((0.81 * left).min(back.x)),
                vec3(left, HEIGHT, main_line(scene) + 0.02),
            ]);
        }
        leads.push((Tap::Login, points));
    }
    leads.shared_sort_by(|a, b| x(a).total_cmp(&x(b)));
    leads
}

/// The line of one side.
#[derive(Clone, Copy)]
struct Line {
    left: f32,
    right: f32,
    z: f32,
}

impl Line {
    const fn at(self, x: f32) -> Vec3 {
        vec3(x, HEIGHT, self.z)
    }

    const fn nearest(self, x: f32) -> Vec3 {
        self.at(x.clamp(self.left, self.right))
    }

    fn overlaps(self, other: Line) -> bool {
        (self.z - other.z).abs() < 0.01 && self.left < other.right && other.left < self.right
    }
}

impl Wiring {
    pub fn of(scene: &SceneState) -> Self {
        if !is_on_floor(scene) {
            return Wiring { strands: super::links::strands(scene) };
        }
        let (leads, network, z) = (leads(scene), &scene.network, main_line(scene));
        let x = |points: &[Vec3]| points[points.len() - 1].x;
        let (mut strands, mut lines, mut stretches) = (Vec::new(), Vec::<Line>::new(), Vec::new());
        let mut line_of = vec![None; network.sides.len().max(1)];
        for (side, own_line) in line_of.iter_mut().enumerate() {
            let own = leads.iter().filter(|(tap, _)| network.side_of(*tap) == side);
            let own: Vec<(Tap, f32)> = own.map(|(tap, points)| (*tap, x(points))).collect();
            // A single tap needs no line. Its drop is what is cut.
            let (Some(first), Some(last)) = (own.first(), own.last().filter(|_| side == 0 || own.len() > 1))
            else {
                continue;
            };
            let taps = Taps::from_iter(own.iter().map(|(tap, _)| *tap));
            let toward = if taps.has_racks() || taps.contains(Tap::Login) { -TRACK } else { TRACK };
            let tracks = [0.0, toward, -toward, toward / 2.0].map(|offset| Line {
                left: first.1,
                right: last.1,
                z: z + offset,
            });
            let line = tracks
                .into_iter()
                .find(|line| lines.iter().all(|other| !line.overlaps(*other)))
                .unwrap_or(tracks[3]);
            for (index, pair) in own.windows(2).enumerate() {
                let wire = Wire::Main(own[..=index].iter().map(|(tap, _)| *tap).collect());
                stretches.push(Strand {
                    wire,
                    points: vec![line.at(pair[0].1), line.at(pair[1].1)],
                    side,
                    gap: None,
                });
            }
            if let Some(points) = bridge(line, &lines) {
                let taps = network.sides.get(side).map_or(taps, |side| side.taps);
                stretches.push(Strand {
                    wire: Wire::Main(taps),
                    gap: Some(points[0].midpoint(points[1])),
                    points: points.into(),
                    side,
                });
            }
            lines.push(line);
            *own_line = Some(line);
        }
        for (tap, mut points) in leads {
            let (side, x, last) = (network.side_of(tap), x(&points), points[points.len() - 1]);
            let end = vec3(x, HEIGHT, line_of[side].map_or(z, |line| line.z));
            points.push(end);
            let gap = line_of[side].is_none().then(|| match tap {
                // A replica hides the floor right behind it.
                Tap::Replica(_) => last.lerp(end, 0.72),
                Tap::Login => points[points.len() / 2 - 1].midpoint(points[points.len() / 2]),
                Tap::Racks(_) => end.move_towards(last, 0.5 * end.distance(last).min(1.2)),
            });
            points
                .extend(gap.and_then(|_| nearest_on_main(&lines, end)).filter(|at| at.distance(end) > 0.01));
            strands.push(Strand { wire: Wire::Drop(tap), points, side, gap });
        }
        strands.extend(stretches);
        strands.extend(network.cut_links.iter().filter_map(|&(one, other)| {
            let [from, to] =
                [scene.replica(one)?, scene.replica(other)?].map(|end| end.pose.world(Vec3::Y * REPLICA.y));
            let top = from.midpoint(to) + Vec3::Y * (CROWN + 0.05 * from.distance(to));
            let points = vec![from, top.with_x(from.lerp(to, 0.15).x), top.with_x(to.lerp(from, 0.15).x), to];
            Some(Strand {
                wire: Wire::Link(one, other),
                points,
                side: network.side_of(Tap::Replica(one)),
                gap: Some(top),
            })
        }));
        Wiring { strands }
    }

    pub fn strand(&self, wire: Wire) -> Option<&Strand> {
        self.strands.iter().find(|strand| strand.wire == wire)
    }

    /// The path of a message over the floor, and the first cut on it.
    pub fn route(&self, from: Tap, to: Tap) -> Option<(Vec<Vec3>, Option<Vec3>)> {
        let [from, to] = [self.strand(Wire::Drop(from))?, self.strand(Wire::Drop(to))?];
        let is_crossing = from.side != to.side;
        let way_out = |drop: &Strand| {
            let is_bridge = |strand: &&Strand| {
                matches!(strand.wire, Wire::Main(_)) && strand.side == drop.side && strand.gap.is_some()
            };
            let bridge = self.strands.iter().find(is_bridge).filter(|_| is_crossing);
            let points: Vec<Vec3> =
                drop.points.iter().chain(bridge.iter().flat_map(|bridge| &bridge.points)).copied().collect();
            (points, drop.gap.or(bridge.and_then(|bridge| bridge.gap)))
        };
        let ((mut points, first_gap), (back, second_gap)) = (way_out(from), way_out(to));
        points.extend(back.into_iter().rev());
        Some((points, first_gap.or(second_gap)))
    }
}

/// The nearest point of the lines that share the main line's track.
fn nearest_on_main(lines: &[Line], to: Vec3) -> Option<Vec3> {
    let z = lines.first()?.z;
    let points = lines.iter().filter(|line| (line.z - z).abs() < 0.01).map(|line| line.nearest(to.x));
    points.min_by(|a, b| a.distance(to).total_cmp(&b.distance(to)))
}

/// The cut wire from one end of a side's line to the main line.
fn bridge(line: Line, earlier: &[Line]) -> Option<[Vec3; 2]> {
    let outward = if (line.z - earlier.first()?.z).abs() < 0.01 { 0.0 } else { 0.6 };
    let ends = [(line.left, -outward), (line.right, outward)].into_iter().filter_map(|(x, step)| {
        let foot = nearest_on_main(earlier, line.at(x + step))?;
        Some(((foot.x - x - step).abs(), [line.at(x), foot]))
    });
    ends.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, points)| points)
}
