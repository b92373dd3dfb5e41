//! Ray picking against the bounding boxes of scene objects.

use glam::{Vec2, Vec3};
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};

use super::chain;
use super::control::replica_bounds;
use super::dimensions::{REPLICA, SPINE, SPINES};
use super::lane::{Lane, queue_blocks, unsubmitted_blocks};
use super::parts::{hardware_bounds, pick_hardware, slots_of_job};
use super::pose::Pose;
use super::projection::Projection;
use super::racks::spine_poses;
use super::services::{service_bounds, service_solids};
use super::wires::Wiring;
use crate::scene_state::{SceneState, ServiceKind};

/// A half line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ray {
    pub origin: Vec3,
    /// A unit vector.
    pub direction: Vec3,
}

impl Ray {
    /// The point of a polyline that is nearest to the ray, and by how far the ray misses it.
    pub(super) fn nearest_on(&self, points: &[Vec3]) -> Option<(Vec3, f32)> {
        let across = |point: Vec3| (point - self.origin).reject_from_normalized(self.direction);
        let nearest = points.windows(2).map(|pair| {
            let (from, way) = (across(pair[0]), across(pair[1]) - across(pair[0]));
            let share = (-from.dot(way) / way.length_squared().max(1e-9)).clamp(0.0, 1.0);
            (pair[0].lerp(pair[1], share), (from + way * share).length())
        });
        nearest.min_by(|a, b| a.1.total_cmp(&b.1))
    }
}

/// An upright bounding box, anchored at its bottom center.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bounds {
    /// The position of the bottom center, and the rotation.
    pub pose: Pose,
    /// Width, height and depth.
    pub size: Vec3,
}

impl Bounds {
    pub fn corners(&self) -> [Vec3; 8] {
        std::array::from_fn(|corner| {
            let side = |bit: usize| (corner >> bit & 1) as f32;
            self.pose.world(self.size * Vec3::new(side(0) - 0.5, side(1), side(2) - 0.5))
        })
    }

    /// Distance along the ray at which it enters the box, if it does.
    pub fn hit(&self, ray: &Ray) -> Option<f32> {
        let origin = self.pose.local(ray.origin) - Vec3::Y * self.size.y / 2.0;
        let direction = self.pose.local_direction(ray.direction);
        let half = self.size / 2.0;
        let (mut near, mut far) = (0.0_f32, f32::INFINITY);
        for axis in 0..3 {
            let (o, d, h) = (origin[axis], direction[axis], half[axis]);
            if d.abs() < 1e-9 {
                if o.abs() > h {
                    return None;
                }
                continue;
            }
            let (a, b) = ((-h - o) / d, (h - o) / d);
            near = near.max(a.min(b));
            far = far.min(a.max(b));
        }
        (near <= far).then_some(near)
    }
}

/// How many pixels a pointer may be from a wire. That is enough for a finger.
const WIRE_REACH: f32 = 16.0;

/// The thing at a point of the canvas. Wires are thin, so the nearest one counts where nothing else is.
pub fn pick_at(scene: &SceneState, projection: &Projection, at: Vec2) -> Option<Thing> {
    let ray = projection.ray(at);
    let solid = pick(scene, &ray);
    let wiring = Wiring::of(scene);
    let misses_body = |id| {
        scene.replica(id).is_some_and(|own| Bounds { pose: own.pose, size: REPLICA }.hit(&ray).is_none())
    };
    let near = wiring.strands.iter().filter_map(|strand| {
        let (point, miss) = ray.nearest_on(&strand.points)?;
        let pixels = miss * projection.pixels_per_meter(point);
        let reach = match solid {
            None => WIRE_REACH,
            Some((_, distance)) if point.distance(ray.origin) < distance => WIRE_REACH / 3.0,
            // The box around a replica's crown is mostly empty, and would hide its drop.
            Some((Thing::Replica(id), _))
                if strand.wire == Wire::Drop(Tap::Replica(id)) && misses_body(id) =>
            {
                WIRE_REACH / 2.0
            }
            Some(_) => return None,
        };
        (pixels <= reach).then_some((strand.wire, pixels))
    });
    near.min_by(|a, b| a.1.total_cmp(&b.1))
        .map(|(wire, _)| Thing::Wire(wire))
        .or(solid.map(|(thing, _)| thing))
}

/// The first solid thing that the ray hits, and how far away it is.
pub fn pick(scene: &SceneState, ray: &Ray) -> Option<(Thing, f32)> {
    let mut best: Option<(Thing, f32)> = None;
    let mut offer = |thing: Thing, hit: Option<f32>| {
        if let Some(distance) = hit
            && best.is_none_or(|(_, nearest)| distance < nearest)
        {
            best = Some((thing, distance));
        }
    };
    pick_hardware(scene, ray, &mut offer);
    for replica in &scene.replicas {
        offer(Thing::Replica(replica.id), replica_bounds(replica).hit(ray));
    }
    offer(
        Thing::Wire(Wire::Drop(Tap::Login)),
        Lane::of(scene).terminal().and_then(|terminal| terminal.hit(ray)),
    );
    for block in queue_blocks(scene).into_iter().chain(unsubmitted_blocks(scene)) {
        offer(Thing::Job(block.job), block.bounds().hit(ray));
    }
    for (i, pose) in spine_poses(scene.spines.len()).into_iter().enumerate() {
        offer(Thing::Spine(i as u8), Bounds { pose, size: SPINE }.hit(ray));
    }
    offer(Thing::Signal, Lane::of(scene).signal().hit(ray).filter(|_| !scene.staging.hides_queue));
    for service in &scene.chain.services {
        if let Some(thing) = chain::thing_of(service.id) {
            offer(thing, chain::bounds(scene, service.id).hit(ray));
        }
    }
    for service in &scene.services {
        for solid in service_solids(scene, service.kind) {
            offer(service.kind.thing(), solid.hit(ray));
        }
    }
    best
}

/// An object's bounding box, for outlines and framing, or `None` if it isn't in the scene.
pub fn bounds_of(scene: &SceneState, thing: Thing) -> Option<Bounds> {
    match thing {
        _ if let Some(service) = chain::bounds_of(scene, thing) => Some(service),
        Thing::Rack(_)
        | Thing::Leaf(_)
        | Thing::Node(_)
        | Thing::Slot(..)
        | Thing::Mig(..)
        | Thing::Part(_) => hardware_bounds(scene, thing),
        Thing::Replica(id) => scene.replica(id).map(replica_bounds),
        Thing::Job(id) => {
            let mut blocks = queue_blocks(scene).into_iter().chain(unsubmitted_blocks(scene));
            Some(blocks.find(|block| block.job == id)?.bounds())
        }
        Thing::Spine(i) => {
            let pose = *spine_poses(SPINES).get(usize::from(i))?;
            Some(Bounds { pose, size: SPINE })
        }
        Thing::Wire(Wire::Drop(Tap::Login)) => Lane::of(scene).terminal(),
        Thing::Wire(wire) => {
            let wiring = Wiring::of(scene);
            let ends = wiring.strand(wire)?.points.iter().map(|point| (*point, *point));
            let (low, high) = ends.reduce(|all, one| (all.0.min(one.0), all.1.max(one.1)))?;
            Some(Bounds { pose: Pose::upright(low.midpoint(high).with_y(low.y)), size: high - low })
        }
        Thing::Signal => Some(Lane::of(scene).signal()),
        Thing::Storage => Some(service_bounds(scene, ServiceKind::Storage)),
        Thing::Accounting => Some(service_bounds(scene, ServiceKind::Accounting)),
    }
}

/// The box that the camera frames for an object. This covers all slots of a running job, or the end of the
/// lane for a pending job that isn't drawn.
pub fn view_of(scene: &SceneState, thing: Thing) -> Option<Bounds> {
    if let Thing::Replica(_) = thing {
        // Its neighbors are partly in view, even on a phone.
        return bounds_of(scene, thing).map(|own| Bounds { size: own.size.with_x(2.9), ..own });
    }
    if thing == Thing::Signal && scene.staging.chain.is_none() {
        // The front half of the queue fills the picture beside it. The height leaves less empty floor below.
        return Some(Bounds { pose: Lane::of(scene).pose(1.0), size: Vec3::new(2.6, 1.5, 0.5) });
    }
    let Thing::Job(job) = thing else { return bounds_of(scene, thing) };
    let around = |slots: Vec<Bounds>| {
        let reach = slots.iter().map(|slot| (slot.pose.at, slot.pose.at + slot.size * slot.pose.scale));
        let (low, high) = reach.reduce(|all, one| (all.0.min(one.0), all.1.max(one.1)))?;
        let middle = ((low + high) / 2.0).with_y(low.y);
        Some(Bounds { pose: Pose::upright(middle), size: high - low })
    };
    let at_the_end = || Some(queue_blocks(scene).pop()?.bounds());
    bounds_of(scene, thing).or_else(|| around(slots_of_job(scene, job))).or_else(at_the_end)
}

#[cfg(test)]
#[allow(clippy::expect_used)]
mod tests {
    use super::*;
    use crate::layout::racks::rack_places;
    use crate::scene_state::{Health, Node, Rack, Run, Service, ServiceKind, ServiceState, Slot, Waiting};
    use switchyard_model::{JobId, NodeId, RackId};

    fn down(at: Vec3) -> Ray {
        Ray { origin: at + Vec3::Y * 10.0, direction: Vec3::NEG_Y }
    }

    fn scene() -> SceneState {
        let run = Some(Run::new(JobId(7), 0));
        SceneState {
            racks: vec![Rack {
                id: RackId(0),
                name: "R1".into(),
                nodes: vec![Node {
                    cpu_jobs: Vec::new(),
                    id: NodeId(0),
                    health: Health::Up,
                    slots: vec![Slot { run, ..Slot::default() }; 8],
                    reserved: None,
                    apart: false,
                }],
                traffic: 0.0,
            }],
            queue: vec![Waiting { job: JobId(9), color: 1, nodes: 2, slots_per_node: 4, limit_min: 60 }],
            spines: vec![0.0; SPINES],
            services: [ServiceKind::Storage, ServiceKind::Accounting]
                .map(|kind| Service { kind, state: ServiceState::Up, queue: 0.0 })
                .to_vec(),
            ..SceneState::default()
        }
    }

    #[test]
    fn a_ray_from_the_front_hits_the_first_gpu_row() {
        let scene = scene();
        let bounds = bounds_of(&scene, Thing::Slot(NodeId(0), 1)).expect("slot 1");
        let middle = bounds.pose.at + Vec3::Y * bounds.size.y / 2.0;
        let ray = Ray { origin: middle + Vec3::Z * 5.0, direction: Vec3::NEG_Z };
        assert_eq!(pick(&scene, &ray).map(|hit| hit.0), Some(Thing::Slot(NodeId(0), 1)));
    }

    #[test]
    fn a_job_is_shown_where_it_runs() {
        let scene = scene();
        assert_eq!(slots_of_job(&scene, JobId(7)).len(), 8);
        let shown = view_of(&scene, Thing::Job(JobId(7))).expect("it runs");
        let rack = rack_places(&scene)[0].pose.at;
        assert!(shown.pose.at.with_y(0.0).distance(rack) < 0.6 && shown.size.x > 0.7, "{shown:?}");
        assert_eq!(bounds_of(&scene, Thing::Job(JobId(7))), None, "it has no block in the lane");
    }

    #[test]
    fn from_above_the_lid_hides_the_nodes() {
        let scene = scene();
        let rack = rack_places(&scene)[0].pose.at;
        assert_eq!(pick(&scene, &down(rack)).map(|hit| hit.0), Some(Thing::Rack(RackId(0))));
    }

    #[test]
    fn the_queue_and_the_empty_floor() {
        let scene = scene();
        let block = queue_blocks(&scene)[0];
        assert_eq!(pick(&scene, &down(block.pose.at)).map(|hit| hit.0), Some(Thing::Job(JobId(9))));
        assert_eq!(pick(&scene, &down(Vec3::new(9.0, 0.0, 9.0))), None);
    }

    #[test]
    fn a_service_is_hit_at_the_top_of_each_of_its_solids_and_not_between_them() {
        let scene = scene();
        for service in [ServiceKind::Storage, ServiceKind::Accounting] {
            for solid in service_solids(&scene, service) {
                let (top, ray) = (solid.pose.at.y + solid.size.y, down(solid.pose.at));
                let (hit, distance) = pick(&scene, &ray).expect("a hit");
                assert_eq!(hit, service.thing());
                assert!((ray.origin.y - distance - top).abs() < 1e-4);
            }
        }
        let between = service_bounds(&scene, ServiceKind::Accounting).pose.at;
        assert_eq!(pick(&scene, &down(between + Vec3::Z * 0.03)), None);
    }

    #[test]
    fn every_thing_that_is_hit_has_bounds() {
        let scene = scene();
        for x in -20..20 {
            for z in -30..30 {
                let ray = down(Vec3::new(x as f32 * 0.2, 0.0, z as f32 * 0.2));
                if let Some((thing, _)) = pick(&scene, &ray) {
                    assert!(bounds_of(&scene, thing).is_some(), "{thing:?}");
                }
            }
        }
    }
}
