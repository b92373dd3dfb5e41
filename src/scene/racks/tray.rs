//! A tray with its GPUs and the marks that say what ails them.

use std::f32::consts::{FRAC_PI_4, TAU};

use bevy::prelude::*;
use switchyard_model::{GpuFault, JobId};
use switchyard_view::layout::measures::{GPU, GPU_IDLE, GPU_RESERVED, NODE_FRAME, NVSWITCH, TRAY, TRAY_LIP};
use switchyard_view::layout::racks::slot_at;
use switchyard_view::scene_state::{Health, Node, Slot};

use super::{NodeView, SlotView};
use crate::scene::draw_list::{DrawList, Frame, Pen};
use crate::scene::ease_out;
use crate::theme::palette::MaterialId;

/// How far the blocks of the job under the pointer are lifted.
const LIFT: f32 = 0.04;

/// A tray in its frame: the origin is the middle of its underside.
pub(super) struct Tray<'a> {
    pub(super) frame: Frame,
    pub(super) node: &'a Node,
    pub(super) view: &'a NodeView,
    pub(super) scale: f32,
    /// The job under the pointer.
    pub(super) lifted: Option<JobId>,
    /// Whether marks that blink are bright now.
    pub(super) bright: bool,
    /// A cut runs between it and the rest of its rack.
    pub(super) parted: bool,
}

impl Tray<'_> {
    pub(super) fn draw(&self, draw_list: &mut DrawList) {
        self.board(draw_list);
        self.status_light(draw_list);
        for (i, view) in self.view.slots.iter().enumerate() {
            let at = self.frame.moved(slot_at(i, self.node.slots.len()));
            self.slot(draw_list, &at, view, &self.node.slots[i]);
        }
        if let Some(colour) = self.node.reserved {
            self.whole_frame(draw_list, colour);
        }
        match self.node.health {
            Health::Up => {}
            Health::Suspect => self.question(draw_list),
            Health::Draining => self.cone(draw_list, true),
            Health::Drained => self.cone(draw_list, false),
            Health::Fenced => self.fence(draw_list),
            Health::Down => self.cross(draw_list),
        }
        if self.parted {
            self.broken_link(draw_list);
        }
    }

    fn is_down(&self) -> bool {
        self.node.health == Health::Down
    }

    fn board(&self, draw_list: &mut DrawList) {
        let (board, lip) = if self.is_down() {
            (MaterialId::TrayDown, MaterialId::TrayDown)
        } else {
            (MaterialId::Tray, MaterialId::TrayLip)
        };
        let thick = TRAY.y * self.scale.max(0.4);
        draw_list.block(&self.frame, TRAY.with_y(thick), 0.012, board);
        let front = self.frame.moved(Vec3::new(0.0, -0.02 * self.scale, TRAY.z / 2.0 - 0.01));
        draw_list.block(&front, Vec3::new(TRAY.x, TRAY_LIP * self.scale, 0.022), 0.008, lip);
        if self.node.slots.len() > 4 {
            let middle = self.frame.moved(Vec3::Y * TRAY.y);
            let material = if self.is_down() { MaterialId::GpuDead } else { MaterialId::NvSwitch };
            draw_list.block(&middle, NVSWITCH * Vec3::new(1.0, self.scale, 1.0), 0.012, material);
        }
    }

    /// The light on the lip: short and steady, dashed, or long and coral.
    fn status_light(&self, draw_list: &mut DrawList) {
        let mut light = |x: f32, width: f32, material: MaterialId| {
            let at = self.frame.moved(Vec3::new(x, 0.018 * self.scale, TRAY.z / 2.0 + 0.002));
            draw_list.block(&at, Vec3::new(width, 0.02 * self.scale.max(0.5), 0.006), 0.0, material);
        };
        match self.node.health {
            Health::Up | Health::Draining | Health::Drained => light(-0.3, 0.11, MaterialId::StatusLight),
            Health::Suspect => (0..4).for_each(|i| light(-0.36 + 0.06 * i as f32, 0.03, MaterialId::Warn)),
            Health::Fenced => light(-0.16, 0.4, MaterialId::Bad),
            Health::Down => {}
        }
    }

    fn slot(&self, draw_list: &mut DrawList, at: &Frame, view: &SlotView, slot: &Slot) {
        let plate = GPU.with_y(GPU_IDLE * self.scale.max(0.5));
        let idle = if self.is_down() { MaterialId::GpuDead } else { MaterialId::GpuIdle };
        match slot.fault {
            None => {}
            Some(GpuFault::MemoryError) => return self.pyramid(draw_list, at, plate),
            Some(GpuFault::OffBus | GpuFault::Unavailable) => return self.socket(draw_list, at),
        }
        match view.run.filter(|_| view.level > 0.0) {
            None if let Some(held) = slot.held => self.pause(draw_list, at, plate, held.colour),
            None => draw_list.block(at, plate, 0.01, idle),
            Some(run) => {
                let height = plate.y + (GPU.y * self.scale - plate.y) * ease_out(view.level);
                let size = GPU.with_y(height);
                let lift = if self.lifted == Some(run.job) { LIFT * self.scale } else { 0.0 };
                let at = at.moved(Vec3::Y * lift);
                if self.node.health == Health::Suspect {
                    draw_list.ghost(&at, size, MaterialId::Run(run.colour), 0.38);
                    draw_list.outline(&at, size, Pen::new(MaterialId::Reserved(run.colour), 1.2).alpha(0.9));
                    draw_list.block(&at, plate.with_y(0.008), 0.0, idle);
                } else {
                    draw_list.block(&at, size, 0.016, MaterialId::Run(run.colour));
                }
            }
        }
        if let Some(colour) = view.awaits.or(slot.reserved) {
            let size = Vec3::new(GPU.x, GPU_RESERVED * self.scale, GPU.z);
            let material =
                if view.awaits.is_some() { MaterialId::Run(colour) } else { MaterialId::Reserved(colour) };
            draw_list.outline(at, size, Pen::new(material, 1.8));
        }
    }

    /// A GPU that a pod holds without working: the two bars of a pause, on a plate in the job's colour.
    fn pause(&self, draw_list: &mut DrawList, at: &Frame, plate: Vec3, colour: u8) {
        draw_list.block(at, plate, 0.01, MaterialId::Run(colour));
        let bar = Vec3::new(GPU.x * 0.2, GPU.y * self.scale * 1.15, GPU.z * 0.3);
        for side in [-1.0, 1.0] {
            draw_list.block(&at.moved(Vec3::X * side * GPU.x * 0.2), bar, 0.006, MaterialId::Warn);
        }
    }

    /// A GPU with a memory error: nothing can stand on a pyramid.
    fn pyramid(&self, draw_list: &mut DrawList, at: &Frame, plate: Vec3) {
        draw_list.block(at, plate, 0.01, MaterialId::GpuIdle);
        let foot = at.moved(Vec3::Y * plate.y);
        draw_list.prism(&foot, 4, (GPU.z * 0.64, 0.0), GPU.y * 1.3 * self.scale, MaterialId::Bad);
    }

    /// A GPU that is off the bus: its empty socket.
    fn socket(&self, draw_list: &mut DrawList, at: &Frame) {
        let (x, z) = (GPU.x * 0.44, GPU.z * 0.44);
        let corner = |sx: f32, sz: f32| at.point(Vec3::new(sx * x, 0.006, sz * z));
        let round =
            [corner(-1.0, -1.0), corner(1.0, -1.0), corner(1.0, 1.0), corner(-1.0, 1.0), corner(-1.0, -1.0)];
        draw_list.path(&round, Pen::new(MaterialId::Bad, 2.0).dashed(0.06));
    }

    /// One frame about a node that is kept free as a whole, with a faint lid.
    fn whole_frame(&self, draw_list: &mut DrawList, colour: u8) {
        let size = NODE_FRAME * Vec3::new(1.0, self.scale, 1.0);
        let at = self.frame.moved(Vec3::Y * TRAY.y);
        draw_list.outline(&at, size, Pen::new(MaterialId::Reserved(colour), 2.2));
        let lid = at.moved(Vec3::Y * size.y);
        draw_list.ghost(&lid, size.with_y(0.004), MaterialId::Reserved(colour), 0.16);
    }

    /// A diamond with a question mark over the tray.
    fn question(&self, draw_list: &mut DrawList) {
        let s = 0.13 * self.scale.max(0.6);
        let at = self.frame.moved(Vec3::new(0.0, 0.36 * self.scale, TRAY.z / 2.0 - 0.03));
        let p = |x: f32, y: f32| at.point(Vec3::new(x * s, y * s, 0.0));
        let pen = Pen::new(MaterialId::Warn, 2.0).alpha(if self.bright { 1.0 } else { 0.3 });
        let diamond = [p(0.0, 1.0), p(1.0, 0.0), p(0.0, -1.0), p(-1.0, 0.0), p(0.0, 1.0)];
        diamond.windows(2).for_each(|side| draw_list.segment(side[0], side[1], pen));
        let hook = [
            (-0.24, 0.22),
            (-0.14, 0.42),
            (0.1, 0.44),
            (0.24, 0.26),
            (0.16, 0.06),
            (0.0, -0.06),
            (0.0, -0.22),
        ];
        let hook: Vec<Vec3> = hook.iter().map(|&(x, y)| p(x, y)).collect();
        draw_list.path(&hook, pen);
        draw_list.segment(p(0.0, -0.42), p(0.0, -0.46), Pen { px: 2.4, ..pen });
    }

    /// A drain cone at the front corner; hollow while jobs still run.
    fn cone(&self, draw_list: &mut DrawList, hollow: bool) {
        let s = self.scale.max(0.5);
        let at = self.frame.moved(Vec3::new(-0.34, TRAY.y, 0.2));
        draw_list.block(&at, Vec3::new(0.24, 0.03, 0.24) * s, 0.006, MaterialId::Cone);
        let base = at.moved(Vec3::Y * 0.03 * s);
        let (height, foot, tip) = (0.33 * s, 0.1 * s, 0.02 * s);
        if hollow {
            let pen = Pen::new(MaterialId::Cone, 2.2);
            for i in 0..6 {
                let angle = i as f32 / 6.0 * TAU;
                let round = |r: f32, y: f32| base.point(Vec3::new(r * angle.sin(), y, r * angle.cos()));
                draw_list.segment(round(foot, 0.0), round(tip, height), pen);
            }
            for share in [0.0_f32, 0.45, 0.7] {
                let radius = foot + (tip - foot) * share;
                draw_list.circle(base.point(Vec3::Y * height * share), radius, 0.0, 1.0, pen);
            }
            return;
        }
        let radius = |share: f32| foot + (tip - foot) * share;
        for (from, to, material) in
            [(0.0, 0.4, MaterialId::Cone), (0.4, 0.68, MaterialId::ConeBand), (0.68, 1.0, MaterialId::Cone)]
        {
            let piece = base.moved(Vec3::Y * height * from);
            draw_list.prism(&piece, 12, (radius(from), radius(to)), height * (to - from), material);
        }
    }

    /// A railing round the tray.
    fn fence(&self, draw_list: &mut DrawList) {
        let height = 0.2 * self.scale;
        let (x, z) = (TRAY.x / 2.0 - 0.03, TRAY.z / 2.0 - 0.03);
        let corner = |sx: f32, sz: f32, y: f32| self.frame.point(Vec3::new(sx * x, TRAY.y + y, sz * z));
        let corners = [(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)];
        for i in 0..4 {
            let ((ax, az), (bx, bz)) = (corners[i], corners[(i + 1) % 4]);
            for share in [0.55, 1.0] {
                let y = height * share;
                draw_list.bar(corner(ax, az, y), corner(bx, bz, y), 0.014, MaterialId::Fence);
            }
            let posts = if i % 2 == 0 { 8 } else { 5 };
            for k in 0..posts {
                let t = k as f32 / posts as f32;
                let (foot, head) = (corner(ax, az, 0.0), corner(ax, az, height * 1.12));
                let by = (corner(bx, bz, 0.0) - foot) * t;
                draw_list.bar(foot + by, head + by, 0.014, MaterialId::Fence);
            }
        }
    }

    /// A link that ends on both sides of a bar, right of the tray's front.
    fn broken_link(&self, draw_list: &mut DrawList) {
        let s = self.scale.max(0.5);
        let at = self.frame.moved(Vec3::new(0.3, 0.16 * s, TRAY.z / 2.0 + 0.01));
        let mut bar = |a: (f32, f32), b: (f32, f32)| {
            let point = |(x, y): (f32, f32)| at.point(Vec3::new(x * s, y * s, 0.0));
            draw_list.bar(point(a), point(b), 0.022, MaterialId::Bad);
        };
        bar((-0.17, 0.0), (-0.05, 0.0));
        bar((0.05, 0.0), (0.17, 0.0));
        bar((0.0, -0.09), (0.0, 0.09));
    }

    /// Two crossed bars before a tray without power.
    fn cross(&self, draw_list: &mut DrawList) {
        let shown = ease_out(self.view.fall);
        let at = self.frame.moved(Vec3::new(0.0, 0.2 * self.scale, TRAY.z / 2.0 - 0.06));
        let length = 0.46 * shown * self.scale.max(0.5);
        for side in [-1.0, 1.0] {
            let bar = at.turned(Quat::from_rotation_z(side * FRAC_PI_4 * 0.9));
            let half = Vec3::X * length / 2.0;
            draw_list.bar(bar.point(-half), bar.point(half), 0.045, MaterialId::Bad);
        }
    }
}
