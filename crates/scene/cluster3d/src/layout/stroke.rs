//! Finds the hosts that a freehand stroke separates from the rest.
//!
//! An open stroke is extended at both ends to divide the plane. A closed stroke encircles hosts. A short stroke
//! across one drop cuts only that. The login host stays with the majority of the replicas, unless the stroke crosses its drop
//! or encircles it.

use std::collections::BTreeSet;
use std::f32::consts::{PI, TAU};

use glam::{Vec2, Vec3};
use switchyard_actions::wires::Wire;
use switchyard_model::CollectTree;
use switchyard_sim::Endpoint;

use super::dimensions::REPLICA;
use super::lane::Lane;
use super::projection::Projection;
use super::racks::placed_racks;
use super::wires::{Strand, Wiring, tap_of};
use crate::scene_state::SceneState;

/// Minimum stroke length in pixels. Shorter strokes are treated as accidental.
const SHORTEST: f32 = 24.0;
/// A stroke is closed if the gap between its ends is less than this fraction of its length.
const RING: f32 = 0.2;
/// How many pixels at each end determine the direction in which a stroke is extended.
const END: f32 = 24.0;
/// Farther than any canvas reaches, in pixels.
const FAR: f32 = 20_000.0;

/// A stroke of up to this many pixels is short.
const SHORT: f32 = 90.0;

/// Where the hosts and their drops are on the screen.
#[derive(Clone, Debug, Default)]
pub struct Targets {
    pub hosts: Vec<(Endpoint, Vec2)>,
    drops: Vec<(Vec<Endpoint>, Vec<Vec2>)>,
}

impl Targets {
    pub fn of(scene: &SceneState, projection: &Projection) -> Self {
        let hosts: Vec<_> =
            hosts(scene).into_iter().filter_map(|(host, at)| Some((host, projection.point(at)?))).collect();
        let drop = |strand: &Strand| {
            let Wire::Drop(tap) = strand.wire else { return None };
            let own = hosts.iter().map(|(host, _)| *host).filter(|host| tap_of(scene, *host) == Some(tap));
            Some((own.collect(), strand.points.iter().filter_map(|at| projection.point(*at)).collect()))
        };
        Targets { drops: Wiring::of(scene).strands.iter().filter_map(drop).collect(), hosts }
    }

    /// The hosts that a stroke cuts off. Empty if it separates nothing.
    pub fn cut_by(&self, stroke: &[Vec2]) -> BTreeSet<Endpoint> {
        let crossed: Vec<_> =
            self.drops.iter().filter(|(_, points)| crosses(stroke, points)).map(|(hosts, _)| hosts).collect();
        if let [hosts] = crossed[..]
            && (SHORTEST..SHORT).contains(&length(stroke))
            && !is_ring(stroke)
        {
            return hosts.iter().copied().collect_tree();
        }
        let is_encircled = |(host, at): &(Endpoint, Vec2)| {
            *host == Endpoint::Login && is_ring(stroke) && contains(stroke, *at)
        };
        if crossed.iter().any(|hosts| hosts.contains(&Endpoint::Login)) || self.hosts.iter().any(is_encircled)
        {
            return parted(stroke, &self.hosts);
        }
        let others: Vec<_> =
            self.hosts.iter().copied().filter(|(host, _)| *host != Endpoint::Login).collect();
        let mut side = parted(stroke, &others);
        let replicas = others.iter().filter(|(host, _)| host.replica().is_some());
        if 2 * replicas.clone().filter(|(host, _)| side.contains(host)).count() > replicas.count() {
            side.insert(Endpoint::Login);
        }
        side
    }
}

/// Whether two polylines cross.
fn crosses(one: &[Vec2], other: &[Vec2]) -> bool {
    let straddles = |line: &[Vec2], ends: &[Vec2]| {
        let is_left = |point: Vec2| (line[1] - line[0]).perp_dot(point - line[0]) > 0.0;
        is_left(ends[0]) != is_left(ends[1])
    };
    one.windows(2).any(|a| other.windows(2).any(|b| straddles(a, b) && straddles(b, a)))
}

/// Every host with the point that a cut has to pass: the middle of a replica, of a node's face, or of the terminal.
fn hosts(scene: &SceneState) -> Vec<(Endpoint, Vec3)> {
    let replicas = scene
        .replicas
        .iter()
        .map(|replica| (Endpoint::Replica(replica.id), replica.pose.world(Vec3::Y * REPLICA.y / 2.0)));
    let nodes = placed_racks(scene).into_iter().flat_map(|placed| {
        let nodes = placed.rack.nodes.iter().enumerate();
        nodes.map(move |(place, node)| (Endpoint::Node(node.id), placed.node_front(place)))
    });
    let login = Lane::of(scene)
        .terminal()
        .map(|terminal| (Endpoint::Login, terminal.pose.world(Vec3::Y * terminal.size.y / 2.0)));
    replicas.chain(nodes).chain(login).collect()
}

/// Whether a stroke ends near its start.
pub fn is_ring(stroke: &[Vec2]) -> bool {
    let (Some(first), Some(last)) = (stroke.first(), stroke.last()) else { return false };
    first.distance(*last) < RING * length(stroke)
}

/// The hosts inside a closed stroke, or the smaller group on one side of an open stroke. Empty if the stroke
/// separates nothing.
fn parted(stroke: &[Vec2], hosts: &[(Endpoint, Vec2)]) -> BTreeSet<Endpoint> {
    if length(stroke) < SHORTEST {
        return BTreeSet::new();
    }
    let ring = is_ring(stroke);
    let border = if ring { stroke.to_vec() } else { beyond(stroke) };
    let (inside, outside): (Vec<&(Endpoint, Vec2)>, Vec<_>) =
        hosts.iter().partition(|host| contains(&border, host.1));
    let side = if !ring && outside.len() < inside.len() { &outside } else { &inside };
    if side.len() == hosts.len() {
        return BTreeSet::new();
    }
    side.iter().map(|host| host.0).collect_tree()
}

fn length(stroke: &[Vec2]) -> f32 {
    stroke.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

/// Extends a stroke at both ends and closes it into a polygon far outside the canvas.
pub fn beyond(stroke: &[Vec2]) -> Vec<Vec2> {
    let (Some(&first), Some(&last)) = (stroke.first(), stroke.last()) else { return Vec::new() };
    let before = |end: Vec2, mut others: std::slice::Iter<'_, Vec2>, back: bool| {
        let far = |point: &&Vec2| point.distance(end) >= END;
        let from = if back { others.rfind(far) } else { others.find(far) };
        (end - from.copied().unwrap_or(if back { first } else { last })).normalize_or(Vec2::X)
    };
    let (out, on) = (before(first, stroke.iter(), false), before(last, stroke.iter(), true));
    let mut border = vec![first + out * FAR];
    border.extend_from_slice(stroke);
    border.push(last + on * FAR);
    // Close the polygon along a circle that encloses everything.
    let (from, to) = (on.to_angle(), out.to_angle());
    let turn = (to - from).rem_euclid(TAU);
    let steps = (turn / (PI / 6.0)).ceil().max(1.0) as u32;
    border.extend((1..steps).map(|i| last + Vec2::from_angle(from + turn * i as f32 / steps as f32) * FAR));
    border
}

/// Whether a point is inside a polygon: a ray to the right leaves it an odd number of times.
fn contains(border: &[Vec2], at: Vec2) -> bool {
    let Some(&last) = border.last() else { return false };
    let mut before = last;
    let mut inside = false;
    for &corner in border {
        let crosses = (corner.y > at.y) != (before.y > at.y);
        if crosses && at.x < (before.x - corner.x) * (at.y - corner.y) / (before.y - corner.y) + corner.x {
            inside = !inside;
        }
        before = corner;
    }
    inside
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use switchyard_model::NodeId;

    /// Nodes in a row, 100 pixels apart, at half height of the canvas.
    fn row(count: u32) -> Vec<(Endpoint, Vec2)> {
        (0..count).map(|id| (Endpoint::Node(NodeId(id)), Vec2::new(100.0 * id as f32, 300.0))).collect()
    }

    fn nodes(ids: &[u32]) -> BTreeSet<Endpoint> {
        ids.iter().map(|id| Endpoint::Node(NodeId(*id))).collect()
    }

    #[test]
    fn a_line_selects_the_smaller_side() {
        let short = [Vec2::new(150.0, 280.0), Vec2::new(150.0, 320.0)];
        assert_eq!(parted(&short, &row(5)), nodes(&[0, 1]));
        let back = [short[1], short[0]];
        assert_eq!(parted(&back, &row(5)), nodes(&[0, 1]), "whichever way it was drawn");
        let above = [Vec2::new(0.0, 100.0), Vec2::new(300.0, 100.0)];
        assert_eq!(parted(&above, &row(5)), nodes(&[]), "all are on one side");
        let slip = [Vec2::new(150.0, 299.0), Vec2::new(150.0, 301.0)];
        assert_eq!(parted(&slip, &row(5)), nodes(&[]));
    }

    #[test]
    fn a_ring_selects_the_hosts_inside_even_if_they_are_the_majority() {
        let ring = |from: f32, to: f32| {
            [(from, 250.0), (to, 250.0), (to, 350.0), (from, 350.0), (from + 2.0, 252.0)].map(Vec2::from)
        };
        assert_eq!(parted(&ring(50.0, 250.0), &row(5)), nodes(&[1, 2]));
        assert_eq!(parted(&ring(50.0, 450.0), &row(5)), nodes(&[1, 2, 3, 4]));
        assert_eq!(parted(&ring(-50.0, 450.0), &row(5)), nodes(&[]), "nobody is outside");
    }

    #[test]
    fn an_arc_selects_the_hosts_between_its_ends() {
        let bow = [(150.0, 100.0), (150.0, 400.0), (350.0, 400.0), (350.0, 100.0)].map(Vec2::from);
        assert_eq!(parted(&bow, &row(7)), nodes(&[2, 3]));
    }

    proptest! {
        #[test]
        fn a_straight_line_splits_hosts_by_half_plane(
            a in (0.0f32..600.0, 0.0f32..600.0), b in (0.0f32..600.0, 0.0f32..600.0),
            hosts in proptest::collection::vec((0.0f32..600.0, 0.0f32..600.0), 2..9),
        ) {
            let (a, b) = (Vec2::from(a), Vec2::from(b));
            prop_assume!(a.distance(b) > 60.0);
            let side = |at: Vec2| (b - a).perp_dot(at - a);
            let hosts: Vec<_> = hosts.into_iter().zip(0..)
                .map(|(at, id)| (Endpoint::Node(NodeId(id)), Vec2::from(at))).collect();
            prop_assume!(hosts.iter().all(|host| side(host.1).abs() > 600.0));
            let cut = parted(&[a, b], &hosts);
            for (one, at) in &hosts {
                for (other, there) in &hosts {
                    let apart = (side(*at) > 0.0) != (side(*there) > 0.0);
                    prop_assert_eq!(cut.contains(one) != cut.contains(other), apart);
                }
            }
        }
    }
}
