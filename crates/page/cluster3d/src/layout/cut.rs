//! Where the walls of a partition stand: around each run of racks or replicas that is cut off, or between two columns of replicas.

use glam::{Vec3, vec3};

use super::control::formation;
use super::dimensions::{RACK, REPLICA};
use super::pose::Pose;
use super::racks::rack_places;
use crate::scene_state::{Passes, Rack, SceneState};
use crate::staging::Formation;

/// The shortest stretch of wall that gets an arrow.
const ARROW_ROOM: f32 = 0.5;

#[derive(Clone, Debug, PartialEq)]
pub struct Wall {
    /// The wall's line on the floor. Along it, the hosts that are cut off are on the left.
    pub points: Vec<Vec3>,
    pub height: f32,
}

impl Wall {
    /// A closed wall around neighbors that each take up a box of this size.
    fn around(poses: &[Pose], size: Vec3) -> Self {
        let edge = |z: f32| {
            poses.iter().flat_map(move |pose| [-0.5, 0.5].map(|x| pose.world(size * vec3(x, 0.0, z))))
        };
        let points = edge(0.5).chain(edge(-0.5).rev()).chain(edge(0.5).take(1)).collect();
        Wall { points, height: size.y * poses[0].scale }
    }
}

pub fn walls(scene: &SceneState) -> Vec<Wall> {
    let mut walls = Vec::new();
    if !scene.is_cut() {
        return walls;
    }
    let racks: Vec<_> = rack_places(scene).into_iter().zip(scene.racks.iter().map(Rack::is_apart)).collect();
    let runs = racks.chunk_by(|(a, is_apart), (b, next)| {
        (a.pod, a.row, a.pose.at.y, is_apart) == (b.pod, b.row, b.pose.at.y, next)
    });
    for run in runs.filter(|run| run[0].1) {
        let poses: Vec<Pose> = run.iter().map(|(place, _)| place.pose).collect();
        walls.push(Wall::around(&poses, vec3(RACK.x + 0.02, 1.5, RACK.z + 0.9)));
    }
    let mut runs =
        scene.replicas.chunk_by(|a, b| (a.apart, a.side) == (b.apart, b.side)).filter(|run| run[0].apart);
    match scene.staging.formation {
        Formation::Row => walls.extend(runs.map(|run| {
            let poses: Vec<Pose> = run.iter().map(|replica| replica.pose.with_y(0.0)).collect();
            Wall::around(&poses, REPLICA + vec3(0.16, 0.1, 0.9))
        })),
        Formation::Columns if runs.next().is_some() => {
            // The wall is slanted, because the viewer would otherwise see only its edge.
            let z = formation(scene)[0].at.z;
            let x = if scene.staging.is_narrow { 0.14 } else { 0.4 };
            walls.push(Wall {
                points: vec![vec3(x, 0.0, z - 3.4), vec3(-0.8 * x, 0.0, z + 0.5)],
                height: 1.4,
            });
        }
        Formation::Columns | Formation::Ring => {}
    }
    walls
}

/// The middle and direction of each arrow that shows which way messages still cross a one-way partition.
pub fn arrows(scene: &SceneState, walls: &[Wall]) -> Vec<(Vec3, Vec3)> {
    let Some(passes) = scene.passes else { return Vec::new() };
    let stretches = walls.iter().flat_map(|wall| {
        wall.points.windows(2).filter(|pair| pair[0].distance(pair[1]) >= ARROW_ROOM * wall.height.min(1.0))
    });
    stretches
        .map(|pair| {
            let inward = Vec3::Y.cross(pair[1] - pair[0]).normalize_or_zero();
            (pair[0].midpoint(pair[1]), if passes == Passes::In { inward } else { -inward })
        })
        .collect()
}

/// How much of the straight way from `a` to `b` lies before the first wall that it crosses, 0 to 1, as seen from above.
pub fn crossing(walls: &[Wall], a: Vec3, b: Vec3) -> Option<f32> {
    let side = |p: Vec3, q: Vec3, r: Vec3| (q.x - p.x) * (r.z - p.z) - (q.z - p.z) * (r.x - p.x);
    let pairs = walls.iter().flat_map(|wall| wall.points.windows(2));
    let shares = pairs.filter_map(|pair| {
        let &[p, q] = pair else { return None };
        let (from, to) = (side(p, q, a), side(p, q, b));
        (from * to < 0.0 && side(a, b, p) * side(a, b, q) < 0.0).then(|| from / (from - to))
    });
    shares.min_by(f32::total_cmp)
}
