//! Converts a camera that a link stored for the scene's first floor plan, so that it looks at the same object today.

use glam::{Vec3, vec3};
use switchyard_actions::camera::View;
use switchyard_actions::thing::Thing;

use super::control::row_pose;
use super::hall::Hall;
use super::home::FOV_DEG;
use super::lane::Lane;
use super::pick::bounds_of;
use super::racks::placed_racks;
use crate::scene_state::SceneState;

const OLD_FOV_DEG: f32 = 22.0;
/// Between these distances, a view of one object becomes a view of the whole cluster.
const WIDE: (f32, f32) = (14.0, 24.0);
/// How far the middle of a cluster without a hall has moved.
const CLUSTER_MOVED: Vec3 = vec3(0.0, 0.0, 1.0);

/// An object's position on the first floor plan, and today.
struct Landmark {
    thing: Thing,
    old: Vec3,
    new: Vec3,
}

/// The same view on today's floor plan, and the object in its middle if it is a close-up.
pub fn convert(scene: &SceneState, view: View) -> (View, Option<Thing>) {
    // Like every camera in a link, the result refers to a hall that isn't stacked.
    let mut scene = scene.clone();
    (scene.staging.is_portrait, scene.staging.stacks_racks) = (false, false);
    let toward_eye = view.rotation() * Vec3::Z;
    let miss = |landmark: &Landmark| (landmark.old - view.target).reject_from_normalized(toward_eye).length();
    let Some(nearest) = landmarks(&scene).into_iter().min_by(|a, b| miss(a).total_cmp(&miss(b))) else {
        return (view, None);
    };
    let wide = ((view.distance - WIDE.0) / (WIDE.1 - WIDE.0)).clamp(0.0, 1.0);
    let whole = if Hall::of(scene.racks.len()).is_some() { Vec3::ZERO } else { CLUSTER_MOVED };
    let target = view.target + (nearest.new - nearest.old).lerp(whole, wide);
    let slide = (-target.y / toward_eye.y.max(0.1)).max(0.0);
    let longer_lens = (OLD_FOV_DEG / 2.0).to_radians().tan() / (FOV_DEG / 2.0).to_radians().tan();
    (
        View { target: target + slide * toward_eye, distance: view.distance * longer_lens - slide, ..view },
        (wide < 1.0).then_some(nearest.thing),
    )
}

/// Racks, replicas and services stood on circles around one point.
fn on_old_arc(radius: f32, angle: f32, height: f32) -> Vec3 {
    vec3(radius * angle.sin(), height, 2.7 - radius * angle.cos())
}

fn landmarks(scene: &SceneState) -> Vec<Landmark> {
    let from_middle = |index: usize, count: usize| index as f32 - (count as f32 - 1.0) / 2.0;
    let mut all = Vec::new();
    for (index, placed) in placed_racks(scene).iter().enumerate() {
        for (place, node) in placed.rack.nodes.iter().enumerate() {
            let new = placed.node_front(place);
            // The racks of a hall haven't moved.
            let old = placed
                .place
                .angle
                .map_or(new, |_| on_old_arc(6.2, from_middle(index, scene.racks.len()) * 1.14 / 6.6, new.y));
            all.push(Landmark { thing: Thing::Node(node.id), old, new });
        }
    }
    let on_ring = |position: f32, degrees: f32, height| {
        on_old_arc(2.85, (position * 20.6 + degrees).to_radians(), height)
    };
    for (index, replica) in scene.replicas.iter().enumerate() {
        let new = row_pose(scene, index as f32).at.with_y(0.2);
        let heights =
            [0.2, 0.6, 1.0].map(|height| on_ring(from_middle(index, scene.replicas.len()), 0.0, height));
        all.extend(heights.map(|old| Landmark { thing: Thing::Replica(replica.id), old, new }));
    }
    for along in (0..14_u8).map(|step| 0.5 * f32::from(step)) {
        let (sin, cos) = (along / 8.5).sin_cos();
        let old = vec3(-0.4 - 8.5 * sin, 0.3, 3.32 + 8.5 * (cos - 1.0));
        all.push(Landmark {
            thing: Thing::Signal,
            old,
            new: Lane::of(scene).pose(0.22 + 0.73 * along).at.with_y(0.15),
        });
    }
    let last = -from_middle(0, scene.replicas.len());
    let mut others = vec![
        (Thing::Signal, vec3(0.52, 0.5, 3.0)),
        (Thing::Storage, on_ring(last, 25.3, 0.3)),
        (Thing::Accounting, on_ring(last, 44.5, 0.25)),
    ];
    if Hall::of(scene.racks.len()).is_none() {
        others.extend([
            (Thing::Spine(0), on_old_arc(6.95, -0.158, 3.1)),
            (Thing::Spine(1), on_old_arc(6.95, 0.158, 3.1)),
        ]);
    }
    for (thing, old) in others {
        all.extend(bounds_of(scene, thing).map(|bounds| Landmark {
            thing,
            old,
            new: bounds.pose.world(Vec3::Y * bounds.size.y / 2.0),
        }));
    }
    all
}
