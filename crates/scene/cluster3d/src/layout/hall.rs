//! The data hall, which large clusters stand in: straight rows of racks, grouped into pods.
//!
//! The hall is scaled down to fit behind the queue and the control plane, so that those keep their size on screen however many
//! racks there are.

use std::ops::Range;

use glam::{Vec2, Vec3, vec2, vec3};
use switchyard_actions::thing::{RACKS_IN_FIRST_ROW, RACKS_PER_POD, ROWS_PER_POD, racks_per_row};

use super::dimensions::{RACK, RACK_SPACING};
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::RackPlace;
use crate::scene_state::SceneState;

/// The distance between rows, in meters at full scale. From the home view, no row hides the one behind it.
const ROW_PITCH: f32 = 4.4;
/// The floor at each side of a pod's racks, and behind them, where they hide it.
const MARGIN: f32 = 0.7;
const BACK_MARGIN: f32 = 1.8;
/// The floor in front of a pod that has a name.
const NAME_MARGIN: f32 = 2.6;
/// The depth of floor that a row takes. Links store camera positions in the hall, so its floor plan must stay as it is.
const ROW_DEPTH: f32 = 0.8;
const AISLE: f32 = 0.7;
/// From this distance on, a link's camera shows most of the hall.
const WHOLE_VIEW: f32 = 24.0;
/// The width and depth of the space that the hall must fit into, and the middle of its front edge.
const SPACE: Vec2 = vec2(17.0, 9.6);
const FRONT: Vec3 = vec3(-0.6, 0.0, -2.1);

/// The floor plan of a hall.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hall {
    racks: usize,
    racks_per_row: usize,
    /// How many pods stand side by side.
    columns: usize,
    /// Whether the pods were rearranged for a portrait page.
    pub is_stacked: bool,
    /// Its size relative to a full-scale rack, at most 1.
    pub scale: f32,
}

/// A group of up to four rows.
#[derive(Clone, Debug, PartialEq)]
pub struct Pod {
    /// The positions of its racks.
    pub racks: Range<usize>,
    /// The box that covers the pod's floor and is as high as a rack.
    pub bounds: Bounds,
}

impl Hall {
    /// The hall for this many racks, as links and wide pages have it. `None` if they fit in a single arc around the control plane.
    pub fn of(racks: usize) -> Option<Hall> {
        if racks <= RACKS_IN_FIRST_ROW {
            return None;
        }
        let racks_per_row = racks_per_row(racks);
        let with_columns = |columns| {
            let hall = Hall { racks, racks_per_row, columns, is_stacked: false, scale: 1.0 };
            Hall { scale: (SPACE / hall.size()).min_element().min(1.0), ..hall }
        };
        (1..=racks.div_ceil(RACKS_PER_POD)).map(with_columns).max_by(|a, b| a.scale.total_cmp(&b.scale))
    }

    /// The hall as it is drawn. A portrait page has half as many columns of pods, at the same scale.
    pub fn in_scene(scene: &SceneState) -> Option<Hall> {
        let hall = Hall::of(scene.floor_size())?;
        let stacks = scene.staging.is_portrait && hall.columns > 2;
        Some(if stacks { Hall { columns: hall.columns.div_ceil(2), is_stacked: true, ..hall } } else { hall })
    }

    /// The floor plan that the cameras in links refer to.
    pub fn unstacked(self) -> Hall {
        Hall::of(self.racks).unwrap_or(self)
    }

    /// Moves the target of a camera at this distance to another arrangement of the same hall. A close one follows its pod.
    pub fn carry(&self, point: Vec3, distance: f32, to: &Hall) -> Vec3 {
        if self == to {
            return point;
        }
        if distance > WHOLE_VIEW {
            return point + to.floor().pose.at - self.floor().pose.at;
        }
        // The queue and the replicas are centered in front of a stacked hall.
        if point.z > FRONT.z {
            return point.with_x(FRONT.x);
        }
        let moves =
            self.pods().zip(to.pods()).map(|(old, new)| (point - old.bounds.pose.at, new.bounds.pose.at));
        moves.min_by(|a, b| a.0.length().total_cmp(&b.0.length())).map_or(point, |(offset, pod)| pod + offset)
    }

    pub const fn pod_count(&self) -> usize {
        self.racks.div_ceil(RACKS_PER_POD)
    }

    const fn front_margin(&self) -> f32 {
        if self.pod_count() > 1 { NAME_MARGIN } else { MARGIN }
    }

    /// The width and depth of a pod at full scale.
    fn pod_size(&self) -> Vec2 {
        let rows = self.racks.div_ceil(self.racks_per_row).min(ROWS_PER_POD);
        let racks = vec2(self.racks_per_row as f32 * RACK_SPACING, (rows - 1) as f32 * ROW_PITCH + ROW_DEPTH);
        racks + vec2(2.0 * MARGIN, self.front_margin() + BACK_MARGIN)
    }

    /// Stacked pods are seen from lower down, so they need more room to stand apart.
    const fn aisles(&self) -> Vec2 {
        if self.is_stacked { vec2(2.0, 3.0) } else { Vec2::splat(AISLE) }
    }

    /// The width and depth of the hall at full scale.
    fn size(&self) -> Vec2 {
        let pods = vec2(self.columns as f32, self.pod_count().div_ceil(self.columns) as f32);
        pods * (self.pod_size() + self.aisles()) - self.aisles() + 2.0 * AISLE
    }

    /// The pose of a point that is so far right of the hall's left edge, and behind its front edge, at full scale.
    fn pose(&self, at: Vec2) -> Pose {
        let at = FRONT + vec3(at.x - self.size().x / 2.0, 0.0, -at.y) * self.scale;
        Pose { at, yaw: 0.0, scale: self.scale }
    }

    /// The front left corner of a pod. Pods are numbered from left to right, and from front to back.
    fn corner(&self, pod: usize) -> Vec2 {
        vec2((pod % self.columns) as f32, (pod / self.columns) as f32) * (self.pod_size() + self.aisles())
            + AISLE
    }

    pub(crate) fn place(&self, rack: usize) -> RackPlace {
        let (pod, within) = (rack / RACKS_PER_POD, rack % RACKS_PER_POD);
        let (row, column) = (within / self.racks_per_row, within % self.racks_per_row);
        let offset = vec2((column as f32 + 0.5) * RACK_SPACING, row as f32 * ROW_PITCH + ROW_DEPTH / 2.0);
        let pose = self.pose(self.corner(pod) + vec2(MARGIN, self.front_margin()) + offset);
        RackPlace { row: pod / self.columns * ROWS_PER_POD + row, pod, angle: None, pose }
    }

    pub fn pod(&self, pod: usize) -> Option<Pod> {
        let size = self.pod_size();
        (pod < self.pod_count()).then(|| Pod {
            racks: pod * RACKS_PER_POD..self.racks.min((pod + 1) * RACKS_PER_POD),
            bounds: Bounds {
                pose: self.pose(self.corner(pod) + size / 2.0),
                size: vec3(size.x, RACK.y, size.y),
            },
        })
    }

    pub fn pods(&self) -> impl Iterator<Item = Pod> {
        (0..self.pod_count()).filter_map(|pod| self.pod(pod))
    }

    /// The whole floor.
    pub fn floor(&self) -> Bounds {
        let size = self.size();
        Bounds { pose: self.pose(size / 2.0), size: vec3(size.x, 0.0, size.y) }
    }
}

/// How far the camera may back away, in meters. Beyond that its lens widens, so that a large hall keeps its depth.
pub fn camera_reach(scene: &SceneState) -> f32 {
    match Hall::in_scene(scene) {
        Some(hall) if hall.is_stacked => 60.0,
        Some(hall) if hall.pod_count() > 1 => 22.0,
        _ => f32::INFINITY,
    }
}

/// The scale at which this many racks are drawn.
pub fn rack_scale(racks: usize) -> f32 {
    Hall::of(racks).map_or(1.0, |hall| hall.scale)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn llama_3_has_two_rows_of_four_pods() {
        let hall = Hall::of(512).unwrap();
        assert_eq!((hall.pod_count(), hall.columns, hall.racks_per_row), (8, 4, 16));
        let rows = [0, 15, 16, 63, 64, 256, 511].map(|rack| (hall.place(rack).pod, hall.place(rack).row));
        assert_eq!(rows, [(0, 0), (0, 0), (0, 1), (0, 3), (1, 0), (4, 4), (7, 7)]);
    }

    #[test]
    fn a_small_hall_has_rows_of_equal_length() {
        assert_eq!(Hall::of(8), None);
        assert_eq!([9, 16, 17, 33].map(|racks| Hall::of(racks).unwrap().racks_per_row), [9, 16, 9, 11]);
    }

    proptest! {
        #[test]
        fn each_rack_has_its_own_place_inside_its_pod(racks in 9_usize..1500) {
            let hall = Hall::of(racks).unwrap();
            let floor = hall.floor();
            prop_assert!(floor.size.x * hall.scale <= SPACE.x + 1e-3 && floor.size.z * hall.scale <= SPACE.y + 1e-3);
            for pod in hall.pods() {
                let in_hall = floor.pose.local(pod.bounds.pose.at).abs() + pod.bounds.size.with_y(0.0) / 2.0;
                prop_assert!(in_hall.cmple(floor.size / 2.0).all());
                let places: Vec<Vec3> = pod.racks.map(|rack| pod.bounds.pose.local(hall.place(rack).pose.at)).collect();
                for (index, place) in places.iter().enumerate() {
                    prop_assert!((place.abs() + RACK / 2.0).cmple(pod.bounds.size / 2.0 + 1e-3).all());
                    prop_assert!(places[..index].iter().all(|other| other.distance(*place) > RACK.x));
                }
            }
        }
    }
}
