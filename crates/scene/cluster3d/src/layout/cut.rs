//! Where the walls of a partition stand: around each run of racks or replicas that is cut off, or between two columns of replicas.

use glam::{Vec3, vec3};
use switchyard_actions::wires::{Tap, Wire};

use super::control::formation;
use super::dimensions::{RACK, REPLICA};
use super::pose::Pose;
use super::racks::rack_places;
use super::wires::tap_of_rack;
use crate::scene_state::{Passes, Replica, SceneState};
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

/// A wall around each run of neighbors on the same side. Those without a side get none.
fn around_runs(
    scene: &SceneState,
    rack_height: f32,
    of_rack: &dyn Fn(usize) -> Option<usize>,
    of_replica: &dyn Fn(&Replica) -> Option<usize>,
) -> Vec<Wall> {
    let racks: Vec<_> = rack_places(scene).into_iter().zip((0..).map(of_rack)).collect();
    let runs = racks.chunk_by(|(a, side), (b, next)| {
        (a.pod, a.row, a.pose.at.y, side) == (b.pod, b.row, b.pose.at.y, next)
    });
    let mut walls = Vec::new();
    for run in runs.filter(|run| run[0].1.is_some()) {
        let poses: Vec<Pose> = run.iter().map(|(place, _)| place.pose).collect();
        walls.push(Wall::around(&poses, vec3(RACK.x + 0.02, rack_height, RACK.z + 0.3)));
    }
    let runs = scene.replicas.chunk_by(|a, b| of_replica(a) == of_replica(b));
    for run in runs.filter(|run| scene.staging.formation == Formation::Row && of_replica(&run[0]).is_some()) {
        let poses: Vec<Pose> = run.iter().map(|replica| replica.pose.with_y(0.0)).collect();
        walls.push(Wall::around(&poses, REPLICA + vec3(0.14, 0.1, 0.4)));
    }
    walls
}

/// The walls that cutting a wire would raise.
pub fn walls_after(scene: &SceneState, wire: Wire) -> Vec<Wall> {
    let apart = scene.network.cut_off_by(wire);
    let side = |tap| apart.contains(tap).then_some(0);
    around_runs(scene, RACK.y, &|rack| side(tap_of_rack(scene, rack)), &|replica| {
        side(Tap::Replica(replica.id))
    })
}

pub fn walls(scene: &SceneState) -> Vec<Wall> {
    if !scene.is_cut() {
        return Vec::new();
    }
    let side = |tap, is_apart: bool| is_apart.then(|| scene.network.side_of(tap));
    let mut walls = around_runs(
        scene,
        1.5,
        &|rack| side(tap_of_rack(scene, rack), scene.racks[rack].is_apart()),
        &|replica| side(Tap::Replica(replica.id), replica.apart),
    );
    match scene.staging.formation {
        Formation::Columns if scene.replicas.iter().any(|replica| replica.apart) => {
            // The wall is slanted, because the viewer would otherwise see only its edge.
            let z = formation(scene)[0].at.z;
            let x = if scene.staging.is_narrow { 0.14 } else { 0.4 };
            walls.push(Wall {
                points: vec![vec3(x, 0.0, z - 3.4), vec3(-0.8 * x, 0.0, z + 0.5)],
                height: 1.4,
            });
        }
        Formation::Row | Formation::Columns => {}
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
