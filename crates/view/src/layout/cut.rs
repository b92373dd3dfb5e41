//! Where a partition's curtain stands: closed lines on the floor about the hosts that are cut off.
//!
//! The plan is cut into rings, the replicas' and the racks', and each ring into sectors by the side of
//! what stands there. A line runs between neighbouring sectors of one ring, and between two rings wherever their
//! sides differ; so whatever the groups are, the lines part exactly them. In a hall, each run of racks that is cut off
//! gets a rectangle instead.

use glam::Vec3;

use super::control::replica_angle;
use super::measures::{CENTRE, CONTROL_RADIUS, PLATFORM_DEPTH, PLATFORM_HEIGHT, RACK_RADIUS, RACK_SPACING};
use super::paths::arc;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::rack_places;
use crate::scene_state::{Passes, Rack, SceneState};

/// Metres between the points of a line, which decides how round its corners are, and between the stripes on the floor.
const STEP: f32 = 0.5;
const STRIPES_APART: f32 = 0.22;
/// The depth of the racks' ring, and of a rectangle in a hall.
const RACK_FLOOR: f32 = 2.3;
/// Metres from arrow to arrow.
const ARROWS_APART: f32 = 0.8;

/// A ring of the plan, from its inner to its outer radius, with the sides of what stands in it by angle.
struct Ring {
    inner: f32,
    outer: f32,
    hosts: Vec<(f32, bool)>,
}

impl Ring {
    /// The floor beyond both ends of `hosts` is not cut off, so that lines close there.
    fn new(inner: f32, outer: f32, mut hosts: Vec<(f32, bool)>) -> Self {
        let beyond = 1.3 * RACK_SPACING / f32::midpoint(inner, outer);
        if let (Some(&(first, _)), Some(&(last, _))) = (hosts.first(), hosts.last()) {
            hosts.insert(0, (first - beyond, false));
            hosts.push((last + beyond, false));
        }
        Ring { inner, outer, hosts }
    }

    /// Angles at which the side changes.
    fn borders(&self) -> impl Iterator<Item = f32> + '_ {
        self.hosts.windows(2).filter(|pair| pair[0].1 != pair[1].1).map(|pair| (pair[0].0 + pair[1].0) / 2.0)
    }

    /// Side of what stands nearest to an angle.
    fn side(&self, angle: f32) -> bool {
        let near = |a: &&(f32, bool), b: &&(f32, bool)| (a.0 - angle).abs().total_cmp(&(b.0 - angle).abs());
        self.hosts.iter().min_by(near).is_some_and(|host| host.1)
    }
}

/// The curtain's lines on the floor; empty without a partition.
pub fn cut_lines(scene: &SceneState) -> Vec<Vec<Vec3>> {
    if !scene.is_cut() {
        return Vec::new();
    }
    let rings = rings(scene);
    let mut pieces: Vec<Vec<(f32, f32)>> = Vec::new();
    for ring in &rings {
        let radii = [ring.inner, ring.inner + STEP, ring.outer - STEP, ring.outer];
        pieces.extend(ring.borders().map(|angle| radii.map(|radius| (radius, angle)).into()));
    }
    for pair in rings.windows(2) {
        pieces.extend(between(&pair[0], &pair[1]));
    }
    let rectangle = |floor: Bounds| {
        let corners = [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5), (-0.5, -0.5)];
        corners.map(|(x, z)| floor.pose.world(floor.size * Vec3::new(x, 0.0, z))).to_vec()
    };
    join(pieces)
        .into_iter()
        .map(|line| smooth(&line))
        .chain(hall_floors(scene).into_iter().map(rectangle))
        .collect()
}

/// The floor under each run of neighboring racks that is cut off in a hall.
fn hall_floors(scene: &SceneState) -> Vec<Bounds> {
    let places = rack_places(scene.racks.len()).into_iter().filter(|place| place.angle.is_none());
    let racks: Vec<_> = places.zip(scene.racks.iter().map(Rack::is_apart)).collect();
    let runs = racks.chunk_by(|(a, is_apart), (b, next)| (a.pod, a.row, is_apart) == (b.pod, b.row, next));
    runs.filter(|run| run[0].1)
        .map(|run| {
            let width = run.len() as f32 * RACK_SPACING;
            let pose = run[0].0.pose.child(Vec3::X * (width - RACK_SPACING) / 2.0);
            Bounds { pose, size: Vec3::new(width, 0.0, RACK_FLOOR) }
        })
        .collect()
}

/// Stripes over the floor that is cut off.
pub fn cut_stripes(scene: &SceneState) -> Vec<Vec<Vec3>> {
    let mut stripes = Vec::new();
    for ring in rings(scene).iter().filter(|_| scene.is_cut()) {
        let borders: Vec<f32> = ring.borders().collect();
        for step in 0..((ring.outer - ring.inner) / STRIPES_APART) as u16 {
            let radius = ring.inner + STRIPES_APART * (f32::from(step) + 0.7);
            let y =
                if (radius - CONTROL_RADIUS).abs() < PLATFORM_DEPTH / 2.0 { PLATFORM_HEIGHT } else { 0.0 };
            stripes.extend(borders.chunks_exact(2).map(|ends| arc(radius, ends[0], ends[1], y + 0.01)));
        }
    }
    stripes
}

/// Arrows across the lines of a one-way cut, the way that messages still take: each one's middle and direction.
pub fn cut_arrows(scene: &SceneState, lines: &[Vec<Vec3>]) -> Vec<(Vec3, Vec3)> {
    let Some(passes) = scene.passes else { return Vec::new() };
    let (rings, floors) = (rings(scene), hall_floors(scene));
    let is_apart = |point: Vec3| {
        let is_on = |floor: &Bounds| floor.pose.local(point).abs().cmple(floor.size / 2.0 + 1e-3).all();
        let from = point - CENTRE;
        let (radius, angle) = (from.length(), from.x.atan2(-from.z));
        let ring = rings.iter().find(|ring| radius < ring.outer).or(rings.last());
        ring.is_some_and(|ring| ring.side(angle)) || floors.iter().any(is_on)
    };
    let mut arrows = Vec::new();
    for line in lines {
        let mut along = ARROWS_APART / 2.0;
        for pair in line.windows(2) {
            along += pair[0].distance(pair[1]);
            if along < ARROWS_APART {
                continue;
            }
            along = 0.0;
            let middle = pair[0].midpoint(pair[1]);
            let across = (pair[1] - pair[0]).cross(Vec3::Y).normalize_or_zero();
            let inwards = if is_apart(middle + across * 0.05) { across } else { -across };
            arrows.push((middle, if passes == Passes::In { inwards } else { -inwards }));
        }
    }
    arrows
}

/// How much of the straight way from `a` to `b` lies before the first of the lines that it crosses, 0 to 1, as seen from above.
pub fn crossing(lines: &[Vec<Vec3>], a: Vec3, b: Vec3) -> Option<f32> {
    let side = |p: Vec3, q: Vec3, r: Vec3| (q.x - p.x) * (r.z - p.z) - (q.z - p.z) * (r.x - p.x);
    let pairs = lines.iter().flat_map(|line| line.windows(2));
    let shares = pairs.filter_map(|pair| {
        let &[p, q] = pair else { return None };
        let (from, to) = (side(p, q, a), side(p, q, b));
        (from * to < 0.0 && side(a, b, p) * side(a, b, q) < 0.0).then(|| from / (from - to))
    });
    shares.min_by(f32::total_cmp)
}

fn rings(scene: &SceneState) -> Vec<Ring> {
    let places = rack_places(scene.racks.len());
    let first_border = (CONTROL_RADIUS + RACK_RADIUS) / 2.0 - 0.35;
    let (inmost, outmost) = (CONTROL_RADIUS - PLATFORM_DEPTH * 0.75, RACK_RADIUS + RACK_FLOOR / 2.0);
    let replicas = scene.replicas.iter().enumerate();
    let replicas = replicas.map(|(i, replica)| (replica_angle(i, scene.replicas.len()), replica.apart));
    // Empty rings within and without close the lines in front and behind.
    let racks =
        places.iter().zip(&scene.racks).filter_map(|(place, rack)| Some((place.angle?, rack.is_apart())));
    vec![
        Ring::new(0.0, inmost, Vec::new()),
        Ring::new(inmost, first_border, replicas.collect()),
        Ring::new(first_border, outmost, racks.collect()),
        Ring::new(outmost, outmost, Vec::new()),
    ]
}

/// Arcs along the border of two rings where their sides differ.
fn between(inner: &Ring, outer: &Ring) -> Vec<Vec<(f32, f32)>> {
    let mut stops: Vec<f32> = inner.borders().chain(outer.borders()).collect();
    stops.sort_by(f32::total_cmp);
    let arcs = stops.windows(2).filter(|pair| {
        let middle = (pair[0] + pair[1]) / 2.0;
        pair[1] - pair[0] > 1e-4 && inner.side(middle) != outer.side(middle)
    });
    arcs.map(|pair| {
        let steps = ((pair[1] - pair[0]) * outer.inner / STEP).ceil().max(1.0) as usize;
        let angle = |i: usize| pair[0] + (pair[1] - pair[0]) * i as f32 / steps as f32;
        (0..=steps).map(|i| (outer.inner, angle(i))).collect()
    })
    .collect()
}

/// Joins pieces that share an end into lines.
fn join(mut pieces: Vec<Vec<(f32, f32)>>) -> Vec<Vec<(f32, f32)>> {
    let same = |a: (f32, f32), b: (f32, f32)| (a.0 - b.0).abs() < 1e-3 && (a.1 - b.1).abs() < 1e-3;
    let mut lines = Vec::new();
    while let Some(mut line) = pieces.pop() {
        loop {
            let (head, tail) = (line[0], line[line.len() - 1]);
            let touches = |piece: &Vec<(f32, f32)>| {
                [head, tail].iter().any(|&end| same(piece[0], end) || same(piece[piece.len() - 1], end))
            };
            let Some(i) = pieces.iter().position(touches) else { break };
            let mut piece = pieces.swap_remove(i);
            if same(piece[0], head) || same(piece[piece.len() - 1], head) {
                line.reverse();
            }
            if !same(piece[0], line[line.len() - 1]) {
                piece.reverse();
            }
            line.extend_from_slice(&piece[1..]);
        }
        lines.push(line);
    }
    lines
}

/// Rounds the corners of a closed line on the polar plan (Chaikin's corner cutting) and puts it onto the floor.
fn smooth(line: &[(f32, f32)]) -> Vec<Vec3> {
    let mut points: Vec<Vec3> = line.iter().map(|&(radius, angle)| Pose::on_arc(radius, angle).at).collect();
    for _ in 0..3 {
        let mut next = Vec::new();
        for pair in points.windows(2) {
            next.push(pair[0].lerp(pair[1], 0.25));
            next.push(pair[0].lerp(pair[1], 0.75));
        }
        next.extend(next.first().copied());
        points = next;
    }
    points
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::control::replica_pose;
    use crate::scene_state::{Health, Node, Replica, Role};
    use proptest::prelude::*;
    use switchyard_model::{NodeId, RackId, ReplicaId};

    fn scene(racks: &[bool], replicas: &[bool]) -> SceneState {
        SceneState {
            racks: (racks.iter().enumerate())
                .map(|(i, &apart)| Rack {
                    id: RackId(i as u32),
                    name: "R".into(),
                    nodes: vec![Node {
                        id: NodeId(i as u32),
                        health: Health::Up,
                        slots: Vec::new(),
                        reserved: None,
                        apart,
                    }],
                    traffic: 0.0,
                })
                .collect(),
            replicas: (replicas.iter().enumerate())
                .map(|(i, &apart)| Replica {
                    id: ReplicaId(i as u32),
                    role: Role::Follower,
                    term: 1,
                    last: 0,
                    log: Vec::new(),
                    timer: 0.0,
                    paused: false,
                    apart,
                })
                .collect(),
            ..SceneState::default()
        }
    }

    /// How often the straight way from a to b crosses the lines.
    fn crossings(a: Vec3, b: Vec3, lines: &[Vec<Vec3>]) -> usize {
        let cross = |p: Vec3, q: Vec3, r: Vec3| (q.x - p.x) * (r.z - p.z) - (q.z - p.z) * (r.x - p.x);
        let pairs = lines.iter().flat_map(|line| line.windows(2));
        pairs
            .filter(|pair| {
                let (p, q) = (pair[0], pair[1]);
                cross(a, b, p) * cross(a, b, q) < 0.0 && cross(p, q, a) * cross(p, q, b) < 0.0
            })
            .count()
    }

    #[test]
    fn no_partition_no_curtain() {
        assert!(cut_lines(&scene(&[false; 8], &[false; 5])).is_empty());
        assert!(cut_lines(&scene(&[true; 8], &[true; 5])).is_empty());
    }

    #[test]
    fn a_corner_that_is_cut_off_needs_one_line() {
        let scene = scene(
            &[true, false, false, false, false, false, false, false],
            &[true, true, false, false, false],
        );
        assert_eq!(cut_lines(&scene).len(), 1);
    }

    #[test]
    fn a_way_ends_where_it_meets_the_curtain() {
        let line = vec![Vec3::new(1.0, 0.0, -2.0), Vec3::new(1.0, 0.0, 2.0)];
        let ways = [4.0, 2.0, 0.5]
            .map(|x| crossing(std::slice::from_ref(&line), Vec3::ZERO, Vec3::new(x, 3.0, 0.0)));
        assert_eq!(ways, [Some(0.25), Some(0.5), None]);
    }

    #[test]
    fn arrows_lead_to_those_who_still_hear() {
        let mut scene = scene(&[true, false, false, false], &[]);
        let lines = cut_lines(&scene);
        assert_eq!(cut_arrows(&scene, &lines), []);
        scene.passes = Some(Passes::In);
        let arrows = cut_arrows(&scene, &lines);
        let rack = rack_places(4)[0].pose.at;
        assert!(!arrows.is_empty() && arrows.iter().all(|(at, way)| way.dot(rack - *at) > 0.0), "{arrows:?}");
        scene.passes = Some(Passes::Out);
        assert!(cut_arrows(&scene, &lines).iter().all(|(at, way)| way.dot(rack - *at) < 0.0));
    }

    proptest! {
        #[test]
        fn lines_part_neighbours_exactly_if_their_sides_differ(
            racks in proptest::collection::vec(any::<bool>(), 1..9),
            replicas in proptest::collection::vec(any::<bool>(), 3..8),
        ) {
            let scene = scene(&racks, &replicas);
            let lines = cut_lines(&scene);
            let places = rack_places(racks.len());
            for (place, apart) in places.iter().zip(&racks).filter(|_| scene.is_cut()) {
                let from_outside = crossings(Vec3::new(31.0, 0.0, 7.0), place.pose.at, &lines);
                prop_assert_eq!(from_outside % 2 == 1, *apart, "what is cut off is enclosed");
            }
            for i in 1..racks.len() {
                let n = crossings(places[i - 1].pose.at, places[i].pose.at, &lines);
                prop_assert_eq!(n % 2 == 1, racks[i - 1] != racks[i], "racks {} and {}", i - 1, i);
            }
            for i in 1..replicas.len() {
                let at = |i| replica_pose(i, replicas.len()).at;
                let n = crossings(at(i - 1), at(i), &lines);
                prop_assert_eq!(n % 2 == 1, replicas[i - 1] != replicas[i], "replicas {} and {}", i - 1, i);
            }
        }
    }
}
