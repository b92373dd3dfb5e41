//! Where a caption's bubble lies: near what it points at, on empty floor if there is some, never on a panel or another bubble.

use glam::{Vec2, Vec3};

use super::caption::Anchor;
use crate::layout::control::{CROWN, LogLevels, replica_pose};
use crate::layout::labels::{Label, LabelKind, rest_of_queue};
use crate::layout::lane::lane_blocks;
use crate::layout::measures::{COLUMN, HEAD_HEIGHT};
use crate::layout::pick::{Bounds, bounds_of, rack_bounds, slots_of_job};
use crate::layout::racks::rack_places;
use crate::panel_layout::Rect;
use crate::scene_state::{Health, Rack, Role, SceneState, Thing};

/// Pixels between a bubble and what it must keep off.
const GAP: f32 = 6.0;
/// Pixels about an anchor that stay in sight.
const CLEAR: f32 = 18.0;
/// Places that are tried, across and down.
const GRID: (u16, u16) = (36, 24);
/// Costs, in pixels of line: of hiding scene with all of a bubble, of a line under something, and of moving a bubble.
const HIDING: f32 = 420.0;
const CROSSING: f32 = 400.0;
const MOVING: f32 = 160.0;
/// Racks behind these are far and small.
const NEAR_RACKS: usize = 40;

/// What bubbles have to go by, in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Room {
    pub within: Rect,
    /// What must not be covered.
    pub panels: Vec<Rect>,
    /// What had better not be, each with its weight.
    pub scene: Vec<(Rect, f32)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bubble {
    pub anchor: Vec2,
    pub size: Vec2,
    /// Whether the anchor is the top of something that a line from below would cross.
    pub from_above: bool,
    /// Where its upper left corner was last time.
    pub before: Option<Vec2>,
}

fn rect(corner: Vec2, size: Vec2) -> Rect {
    Rect { left: corner.x, top: corner.y, right: corner.x + size.x, bottom: corner.y + size.y }
}

fn overlap(a: Rect, b: Rect) -> f32 {
    (a.right.min(b.right) - a.left.max(b.left)).max(0.0)
        * (a.bottom.min(b.bottom) - a.top.max(b.top)).max(0.0)
}

/// The point of `rect` that is nearest to `point`.
fn nearest(rect: Rect, point: Vec2) -> Vec2 {
    point.max(Vec2::new(rect.left, rect.top)).min(Vec2::new(rect.right, rect.bottom))
}

fn crosses((from, to): (Vec2, Vec2), rect: Rect) -> bool {
    let way = to - from;
    let (a, b) =
        ((Vec2::new(rect.left, rect.top) - from) / way, (Vec2::new(rect.right, rect.bottom) - from) / way);
    a.min(b).max_element().max(0.0) < a.max(b).min_element().min(1.0)
}

/// Places bubbles, the first ones best; nothing for one that has no room. One that lies somewhere stays there if it can; with
/// `improve` it moves to a place that is much better.
pub fn place(room: &Room, bubbles: &[Bubble], improve: bool) -> Vec<Option<Rect>> {
    let mut placer = Placer { room, bubbles, taken: room.panels.clone(), lines: Vec::new() };
    let place = |bubble: &Bubble| {
        let found = rect(placer.best_corner(bubble, improve)?, bubble.size);
        placer.taken.push(found);
        placer.lines.push((bubble.anchor, nearest(found, bubble.anchor)));
        Some(found)
    };
    bubbles.iter().map(place).collect()
}

struct Placer<'a> {
    room: &'a Room,
    bubbles: &'a [Bubble],
    taken: Vec<Rect>,
    lines: Vec<(Vec2, Vec2)>,
}

impl Placer<'_> {
    fn best_corner(&self, bubble: &Bubble, improve: bool) -> Option<Vec2> {
        let within = self.room.within;
        let low = Vec2::new(within.left, within.top) + GAP;
        let high = Vec2::new(within.right, within.bottom) - GAP - bubble.size;
        if high.cmplt(low).any() {
            return None;
        }
        let before = bubble.before.map(|corner| corner.clamp(low, high));
        let mut best = before.and_then(|corner| Some((corner, self.cost(bubble, corner)? - MOVING)));
        if best.is_none() || improve {
            let step = (high - low) / Vec2::new(GRID.0.into(), GRID.1.into());
            for (x, y) in (0..=GRID.0).flat_map(|x| (0..=GRID.1).map(move |y| (x, y))) {
                let corner = (low + step * Vec2::new(x.into(), y.into())).round();
                // One that has to make way goes no farther than it must.
                let moved =
                    before.filter(|_| !improve).map_or(0.0, |before| before.distance(corner).min(MOVING));
                let least = best.map_or(f32::INFINITY, |best| best.1) - moved;
                // The line alone rules out most places.
                if nearest(rect(corner, bubble.size), bubble.anchor).distance(bubble.anchor) < least
                    && let Some(cost) = self.cost(bubble, corner).filter(|cost| *cost < least)
                {
                    best = Some((corner, cost + moved));
                }
            }
        }
        best.map(|best| best.0)
    }

    /// How bad a place is; nothing if it can't be.
    fn cost(&self, bubble: &Bubble, corner: Vec2) -> Option<f32> {
        let (own, padded) = (rect(corner, bubble.size), rect(corner - GAP, bubble.size + 2.0 * GAP));
        let hides = |other: &Bubble| nearest(own, other.anchor).distance(other.anchor) < CLEAR;
        if self.taken.iter().any(|taken| overlap(padded, *taken) > 0.0) || self.bubbles.iter().any(hides) {
            return None;
        }
        let line = (bubble.anchor, nearest(own, bubble.anchor));
        let hidden: f32 = self.room.scene.iter().map(|(part, weight)| overlap(own, *part) * weight).sum();
        let crossings = self.taken.iter().filter(|taken| crosses(line, **taken)).count()
            + self.lines.iter().filter(|line| crosses(**line, padded)).count()
            + usize::from(bubble.from_above && own.top > bubble.anchor.y);
        let off_centre = (corner + bubble.size / 2.0).distance(bubble.anchor);
        let hiding = HIDING * hidden / bubble.size.element_product();
        Some(line.0.distance(line.1) + 0.1 * off_centre + hiding + CROSSING * crossings as f32)
    }
}

/// Where a caption's line ends; nothing if the scene has no such thing.
pub fn anchor_point(scene: &SceneState, anchor: Anchor) -> Option<Vec3> {
    let thing = match anchor {
        Anchor::Point(point) => return Some(point),
        Anchor::Thing(thing) => thing,
    };
    let bounds = match thing {
        Thing::Job(job) => {
            match slots_of_job(scene, job).first().copied().or_else(|| bounds_of(scene, thing)) {
                Some(bounds) => bounds,
                None => return rest_of_queue(scene).map(|label| label.at),
            }
        }
        Thing::Replica(id) => {
            let place = scene.replicas.iter().position(|replica| replica.id == id)?;
            let replica = &scene.replicas[place];
            let worn =
                if matches!(replica.role, Role::Leader | Role::Candidate) { CROWN + 0.12 } else { 0.12 };
            let height = LogLevels::of(scene).height(replica) + HEAD_HEIGHT + worn;
            return Some(replica_pose(place, scene.replicas.len()).at + Vec3::Y * height);
        }
        _ => bounds_of(scene, thing)?,
    };
    Some(bounds.pose.world(bounds.size * Vec3::new(0.0, 0.6, 0.4)))
}

/// The parts of the scene that bubbles had better leave in sight, where `project` shows them.
pub fn scene_parts(scene: &SceneState, project: &dyn Fn(Vec3) -> Option<Vec2>) -> Vec<(Rect, f32)> {
    let racks = rack_places(scene.racks.len());
    let is_well = |rack: &Rack| rack.nodes.iter().all(|node| node.health == Health::Up && !node.apart);
    let racks = racks.iter().zip(&scene.racks).take(NEAR_RACKS);
    let mut parts: Vec<(Bounds, f32)> = racks
        .map(|(place, rack)| (rack_bounds(&place.pose), if is_well(rack) { 0.8 } else { 4.0 }))
        .collect();
    // With its ring and its crown.
    let size = Vec3::new(2.0 * COLUMN, 1.4, 2.0 * COLUMN);
    parts.extend(
        (0..scene.replicas.len())
            .map(|i| (Bounds { pose: replica_pose(i, scene.replicas.len()), size }, 5.0)),
    );
    parts.extend(
        lane_blocks(&scene.queue).iter().map(|block| (Bounds { pose: block.pose(), size: block.size }, 4.0)),
    );
    let others = [(Thing::Signal, 10.0), (Thing::Storage, 1.0), (Thing::Accounting, 1.0)];
    parts.extend(others.iter().filter_map(|(thing, weight)| Some((bounds_of(scene, *thing)?, *weight))));
    let seen = |(bounds, weight): (Bounds, f32)| {
        let (mut low, mut high) = (Vec2::INFINITY, Vec2::NEG_INFINITY);
        for corner in [(-0.5, 0.0, 0.5), (0.5, 0.0, 0.5), (-0.5, 1.0, -0.5), (0.5, 1.0, -0.5)] {
            let at = project(bounds.pose.world(bounds.size * Vec3::from(corner)))?;
            (low, high) = (low.min(at), high.max(at));
        }
        Some((rect(low, high - low), weight))
    };
    parts.into_iter().filter_map(seen).collect()
}

/// The same for the scene's words, whose width is estimated.
pub fn label_parts(labels: &[Label], project: &dyn Fn(Vec3) -> Option<Vec2>) -> Vec<(Rect, f32)> {
    let seen = |label: &Label| {
        let size = Vec2::new(5.5 * label.text.len() as f32 + 6.0, 16.0);
        let begins_there = matches!(label.kind, LabelKind::Committed | LabelKind::Services);
        let weight = if matches!(
            label.kind,
            LabelKind::Replica | LabelKind::Leader | LabelKind::Head | LabelKind::More
        ) {
            30.0
        } else {
            6.0
        };
        Some((
            rect(project(label.at)? - size * Vec2::new(if begins_there { 0.0 } else { 0.5 }, 0.5), size),
            weight,
        ))
    };
    labels.iter().filter(|label| !matches!(label.kind, LabelKind::Trouble(_))).filter_map(seen).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use proptest::prelude::*;

    use super::*;

    const SIZE: Vec2 = Vec2::new(260.0, 60.0);

    fn room(width: f32, height: f32) -> Room {
        Room { within: rect(Vec2::ZERO, Vec2::new(width, height)), ..Room::default() }
    }

    #[test]
    fn a_bubble_lies_on_the_floor_beside_the_racks() {
        let racks = rect(Vec2::new(300.0, 0.0), Vec2::new(500.0, 400.0));
        let room = Room { scene: vec![(racks, 1.0)], ..room(1_280.0, 400.0) };
        let found = place(
            &room,
            &[Bubble { anchor: Vec2::new(700.0, 200.0), size: SIZE, from_above: false, before: None }],
            true,
        )[0]
        .unwrap();
        assert!(
            (785.0..830.0).contains(&found.left) && (found.top..found.bottom).contains(&200.0),
            "{found:?}"
        );
    }

    #[test]
    fn a_bubble_stands_still_while_its_anchor_drifts_and_follows_when_that_is_far() {
        let before = Vec2::new(100.0, 100.0);
        let with_anchor_at = |x| {
            let bubble =
                Bubble { anchor: Vec2::new(x, 200.0), size: SIZE, from_above: false, before: Some(before) };
            place(&room(1_280.0, 400.0), &[bubble], true)[0].unwrap()
        };
        assert_eq!(with_anchor_at(420.0), rect(before, SIZE));
        assert!(with_anchor_at(1_000.0).left > 700.0);
    }

    #[test]
    fn without_room_there_is_no_bubble() {
        assert_eq!(
            place(
                &room(200.0, 400.0),
                &[Bubble { anchor: Vec2::ZERO, size: SIZE, from_above: false, before: None }],
                true
            ),
            [None]
        );
    }

    proptest! {
        #[test]
        fn bubbles_cover_no_panel_no_anchor_and_not_each_other(
            width in 360.0f32..1_920.0, height in 300.0f32..900.0, stacked: bool,
            shares in proptest::collection::vec((0.0f32..1.0, 0.4f32..1.0), 1..4),
        ) {
            let room = Room { panels: vec![rect(Vec2::ZERO, Vec2::new(120.0, 20.0))], ..room(width, height) };
            let bubble = |(x, y): &(f32, f32)| {
                Bubble { anchor: Vec2::new(x * width, y * height), size: SIZE, from_above: false, before: stacked.then_some(Vec2::ZERO) }
            };
            let bubbles: Vec<Bubble> = shares.iter().map(bubble).collect();
            let found = place(&room, &bubbles, false);
            prop_assert!(found[0].is_some());
            let mut taken = room.panels.clone();
            for own in found.into_iter().flatten() {
                prop_assert!(own.left >= 0.0 && own.right <= width && own.top >= 0.0 && own.bottom <= height);
                prop_assert!(taken.iter().all(|other| overlap(own, *other) <= 0.0));
                prop_assert!(bubbles.iter().all(|bubble| nearest(own, bubble.anchor) != bubble.anchor));
                taken.push(own);
            }
        }
    }
}
