//! The open node: a drawer that slides out of its rack.

mod components;
mod links;

use bevy::prelude::*;
use switchyard_fabric::Part;
use switchyard_model::NodeId;

use super::draw_list::{CachedZone, DrawList, Frame};
use super::{Animating, CurrentScene, ReducedMotion, approach};
use crate::cues::Cues;
use crate::layout::dimensions::RACK;
use crate::layout::drawer::{BOARD, Drawer, FAN_WALL, WIDTH};
use crate::palette::MaterialId;
use crate::render::{Dimming, Picture};
use crate::scene_hardware::{Condition, Instance, OpenNode};
use crate::scene_state::{Health, Node, SceneState};

/// How long the drawer takes to slide out, which matches the camera's move to it.
const SLIDE_SECS: f32 = 0.6;
/// The seconds that a bead takes from a GPU to an NVSwitch.
const BEAD_SECS: f32 = 1.4;
const FANS: u8 = 5;
/// How far the surroundings fade into the background.
const DIMMING: f32 = 0.78;

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(Sliding::default());
    app.add_systems(Update, (slide, draw, draw_beads).chain().in_set(Animating));
}

/// The drawer that is out, or on its way.
#[derive(Resource, Default)]
pub struct Sliding(Option<Inside>);

impl Sliding {
    pub(super) fn node(&self) -> Option<NodeId> {
        self.0.as_ref().map(|inside| inside.node.id)
    }

    /// Whether the drawer is all the way out, and so where its labels are.
    pub fn is_out(&self) -> bool {
        self.0.as_ref().is_some_and(|inside| inside.out >= 1.0)
    }
}

/// What the drawer is drawn from.
#[derive(Clone, PartialEq)]
struct Inside {
    drawer: Drawer,
    node: Node,
    open: OpenNode,
    instances: Vec<Instance>,
    faults: Vec<(Part, Condition)>,
    /// How far it is out, from 0 to 1.
    out: f32,
}

impl Inside {
    fn of(scene: &SceneState, out: f32) -> Option<Self> {
        let (drawer, open) = (Drawer::open(scene)?, scene.hardware.open.clone()?);
        let (node, faults) = (scene.node(open.id)?.clone(), scene.hardware.faults.clone());
        Some(Inside {
            drawer,
            node,
            instances: scene.hardware.instances_on(open.id).to_vec(),
            open,
            faults,
            out,
        })
    }

    /// How much of the drawer is still in the rack.
    fn inset(&self) -> f32 {
        self.drawer.length * (1.0 - self.out * self.out * (3.0 - 2.0 * self.out))
    }

    fn frame(&self) -> Frame {
        Frame::from(self.drawer.pose).moved(Vec3::Z * -self.inset())
    }

    /// The drawer is longer than the rack is deep, so what would stick out at the back is left out.
    fn shows(&self, at: Vec3) -> bool {
        at.z - self.inset() > 0.15 - RACK.z
    }

    fn condition(&self, part: Part) -> Option<Condition> {
        self.faults.iter().find(|(broken, _)| *broken == part).map(|(_, condition)| *condition)
    }

    fn is_down(&self) -> bool {
        self.node.health == Health::Down
    }
}

pub(super) fn slide(
    (scene, reduced, time): (Res<CurrentScene>, Res<ReducedMotion>, Res<Time<Real>>),
    mut sliding: ResMut<Sliding>,
    mut picture: ResMut<Picture>,
) {
    let step = if reduced.0 { 1.0 } else { time.delta_secs() / SLIDE_SECS };
    let wanted = scene.0.hardware.open_node();
    if wanted.is_some() && (scene.is_changed() || sliding.node() != wanted) {
        let out = sliding
            .0
            .as_ref()
            .filter(|inside| Some(inside.node.id) == wanted)
            .map_or(0.0, |inside| inside.out);
        sliding.0 = Inside::of(&scene.0, out);
    }
    if let Some(inside) = &mut sliding.0 {
        approach(&mut inside.out, if wanted.is_some() { 1.0 } else { 0.0 }, step);
    }
    sliding.0.take_if(|inside| wanted.is_none() && inside.out <= 0.0);
    picture.dimming = sliding
        .0
        .as_ref()
        .map_or_else(Dimming::default, |inside| Dimming::around(&inside.drawer, DIMMING * inside.out));
}

fn draw(sliding: Res<Sliding>, mut zone: CachedZone<Option<Inside>>) {
    zone.show(sliding.0.clone(), |draw_list, inside| {
        if let Some(inside) = inside {
            chassis(draw_list, inside);
            components::draw(draw_list, inside);
            links::draw(draw_list, inside);
        }
    });
}

/// Beads run along the links that carry traffic. They stand still with the simulation.
fn draw_beads(
    (sliding, cues, reduced): (Res<Sliding>, Res<Cues>, Res<ReducedMotion>),
    time: Res<Time<Real>>,
    mut phase: Local<f32>,
    mut zone: CachedZone<Vec<Vec3>>,
) {
    // A clip begins with reduced motion, so its beads always start at the same place.
    if reduced.0 {
        *phase = 0.0;
    } else if cues.pace.is_some() {
        *phase = (*phase + time.delta_secs() / BEAD_SECS).fract();
    }
    let inside = sliding.0.as_ref().filter(|_| sliding.is_out() && !reduced.0);
    let size = inside.map_or(0.0, |inside| inside.frame().length(0.012));
    zone.show(inside.map(|inside| links::beads(inside, *phase)).unwrap_or_default(), |draw_list, beads| {
        for bead in beads {
            draw_list.block(&Frame::at(*bead), Vec3::splat(size), size / 3.0, MaterialId::Lamp);
        }
    });
}

fn chassis(draw_list: &mut DrawList, inside: &Inside) {
    let (frame, length) = (inside.frame(), inside.drawer.length);
    // The side of an NVL72 is open, so it can't hide the drawer's far end.
    let hidden = if inside.drawer.build.rack_switches > 0 { 0.02 } else { 0.5 };
    let from = (inside.inset() + 0.05 - RACK.z).max(-hidden);
    let along = |x: f32, y: f32, from: f32, to: f32| {
        (frame.moved(Vec3::new(x, y, f32::midpoint(from, to))), to - from)
    };
    let (floor, depth) = along(0.0, -BOARD, from, length);
    draw_list.block(&floor, Vec3::new(WIDTH, BOARD - 0.004, depth), 0.0, MaterialId::Bezel);
    draw_list.block(&floor, Vec3::new(WIDTH - 0.05, BOARD, depth), 0.0, MaterialId::Board);
    for side in [-1.0, 1.0] {
        let (wall, depth) = along(side * (WIDTH / 2.0 - 0.008), -BOARD, from, length);
        draw_list.block(&wall, Vec3::new(0.016, 0.062, depth), 0.004, MaterialId::Chassis);
        let (rail, depth) = along(side * (WIDTH / 2.0 + 0.008), -0.022, from, from.max(0.55 * length));
        draw_list.block(&rail, Vec3::new(0.014, 0.026, depth), 0.004, MaterialId::Handle);
        let handle = |y: f32, z: f32| frame.point(Vec3::new(side * (WIDTH / 2.0 - 0.02), y, length + z));
        let bend = [handle(0.0, 0.0), handle(0.0, 0.06), handle(0.11, 0.06), handle(0.11, 0.0)];
        bend.windows(2)
            .for_each(|piece| draw_list.bar(piece[0], piece[1], frame.length(0.013), MaterialId::Handle));
    }
    let wall = frame.moved(Vec3::new(0.0, -BOARD, length - 0.03));
    draw_list.block(&wall, Vec3::new(WIDTH, FAN_WALL + BOARD, 0.06), 0.008, MaterialId::Chassis);
    for fan in 0..FANS {
        let middle =
            Vec3::new((f32::from(fan) - f32::from(FANS - 1) / 2.0) * 0.16, (FAN_WALL - BOARD) / 2.0, length);
        let fan = frame.moved(middle).turned(Quat::from_rotation_x(std::f32::consts::FRAC_PI_2));
        draw_list.prism(&fan, 16, (0.07, 0.07), 0.002, MaterialId::GpuDead);
        draw_list.prism(&fan, 10, (0.02, 0.016), 0.012, MaterialId::Handle);
        for blade in 0..5_u8 {
            let blade = fan.turned(Quat::from_rotation_y(f32::from(blade) * std::f32::consts::TAU / 5.0));
            let blade = blade.moved(Vec3::X * 0.04).turned(Quat::from_rotation_y(0.5));
            draw_list.block(&blade, Vec3::new(0.046, 0.006, 0.018), 0.0, MaterialId::Chassis);
        }
    }
}
