//! What is on the floor besides racks, replicas and jobs: a pool of light, the slabs of a hall, the queue's lane, the scheduler's signal and the users' terminal.

use bevy::prelude::*;

use super::draw_list::{DrawList, Frame, Opacity, Pen, ZoneCache};
use crate::layout::dimensions::TERMINAL;
use crate::layout::hall::Hall;
use crate::layout::lane::{self, Lane};
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::{SceneState, Signal};

#[derive(Default)]
pub(super) struct Cache {
    light: ZoneCache<Option<Hall>>,
    lane: ZoneCache<Option<(Lane, Signal)>>,
}

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, cache: &mut Cache) {
    draw_light(scene, picture, &mut cache.light);
    draw_lane(scene, picture, &mut cache.lane);
}

fn draw_light(scene: &SceneState, picture: &mut Picture, zone: &mut ZoneCache<Option<Hall>>) {
    zone.show(picture, Hall::in_scene(scene), |draw_list, hall| {
        let (middle, size) = hall.map_or((Vec3::Z * 0.6, Vec2::new(7.0, 4.5)), |hall| {
            (hall.floor().pose.at, 0.85 * hall.scale * hall.floor().size.xz())
        });
        draw_list.reflections.push(Frame::at(middle).glow(size, 1.1, MaterialId::Pool, Opacity(0.0, 0.22)));
        for pod in hall.iter().flat_map(Hall::pods) {
            let (middle, size) = (Frame::from(pod.bounds.pose), pod.bounds.size.xz() - Vec2::new(0.5, 0.9));
            draw_list.shadows.push(middle.glow(size, 0.06, MaterialId::PodFloor, Opacity(0.16, 0.3)));
        }
    });
}

fn draw_lane(scene: &SceneState, picture: &mut Picture, zone: &mut ZoneCache<Option<(Lane, Signal)>>) {
    zone.show(
        picture,
        (!scene.staging.hides_queue).then(|| (Lane::of(scene), scene.signal)),
        |draw_list, shown| {
            let Some((lane, state)) = shown else { return };
            let (pen, end) = (Pen::new(MaterialId::Track, 1.8).alpha(0.8), lane.length - 0.8);
            for side in [-0.5, 0.5] {
                let edge = |from: f32, to: f32| -> Vec<Vec3> {
                    (0..=16_u8)
                        .map(|step| {
                            lane.pose(from.lerp(to, f32::from(step) / 16.0)).world(Vec3::new(
                                0.0,
                                0.003,
                                side * lane::DEPTH,
                            ))
                        })
                        .collect()
                };
                draw_list.path(&edge(-0.34, end), pen);
                draw_list.fading(&edge(end, end + 0.9), pen, (1.0, 0.0));
            }
            signal(draw_list, &Frame::from(lane.signal().pose), *state);
            lane.terminal().iter().for_each(|bounds| terminal(draw_list, &Frame::from(bounds.pose)));
        },
    );
}

/// A monitor with a prompt, and a keyboard.
fn terminal(draw_list: &mut DrawList, foot: &Frame) {
    draw_list.shadow(foot, TERMINAL.with_y(0.2) - 0.04);
    draw_list.block(&foot.moved(Vec3::Z * 0.1), Vec3::new(0.4, 0.03, 0.17), 0.01, MaterialId::Case);
    draw_list.block(&foot.moved(Vec3::Z * -0.1), Vec3::new(0.08, 0.1, 0.05), 0.0, MaterialId::Case);
    draw_list.block(
        &foot.moved(Vec3::new(0.0, 0.09, -0.08)),
        Vec3::new(TERMINAL.x, TERMINAL.y - 0.09, 0.05),
        0.014,
        MaterialId::Case,
    );
    let screen = foot.moved(Vec3::new(0.0, 0.245, -0.052));
    draw_list.rectangle(&screen, Vec2::new(0.385, 0.25), MaterialId::Recess);
    let prompt = [(-0.14, 0.08), (-0.08, 0.035), (-0.14, -0.01), (-0.04, -0.01), (0.05, -0.01)];
    let prompt = prompt.map(|(x, y)| screen.point(Vec3::new(x, y, 0.004)));
    for line in [&prompt[..3], &prompt[3..]] {
        draw_list.path(line, Pen::new(MaterialId::Good, 2.0));
    }
}

/// The upper lamp means go, and the lower one wait.
fn signal(draw_list: &mut DrawList, foot: &Frame, state: Signal) {
    draw_list.shadow(foot, Vec3::new(0.18, 0.24, 0.18));
    draw_list.block(foot, Vec3::new(0.19, 0.04, 0.19), 0.013, MaterialId::Rack);
    draw_list.block(foot, Vec3::new(0.032, 0.21, 0.032), 0.006, MaterialId::Rack);
    draw_list.block(&foot.moved(Vec3::Y * 0.2), Vec3::new(0.128, 0.23, 0.08), 0.02, MaterialId::Rack);
    for (height, is_lit) in [(0.36, state == Signal::Go), (0.262, state == Signal::Wait)] {
        let lamp = foot.moved(Vec3::new(0.0, height, 0.043));
        draw_list.dial(&lamp, (0.0, 0.032), 1.0, if is_lit { MaterialId::Lamp } else { MaterialId::Recess });
        if is_lit {
            draw_list.halo(lamp.point(Vec3::Z * 0.02), 0.12, MaterialId::StatusLight, 0.5);
        }
    }
}
