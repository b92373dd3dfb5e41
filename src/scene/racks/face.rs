//! A node as seen from the front. A busy GPU is solid, an idle one has a gray outline, and a reserved one a colored outline.

use bevy::prelude::*;
use switchyard_actions::accounts::INFERENCE;
use switchyard_fabric::Part;
use switchyard_model::GpuFault;
use switchyard_view::layout::face::{Face, Patch, RELIEF};
use switchyard_view::scene_hardware::{Condition, Instance};
use switchyard_view::scene_state::{Health, Node, Phase, Run, Slot};

use super::{Drawn, NodeView, SlotView, marks, part_material};
use crate::scene::draw_list::{DrawList, Frame, Pen};
use crate::scene::ease_out;
use crate::theme::palette::MaterialId;

/// How far the front plate and the panel on it stand out from the rack.
const PLATE: f32 = 0.014;
const PANEL: f32 = 0.016;
/// Outlines lie just in front of the panel.
const LINE: f32 = 0.019;
/// How much farther the GPUs of the job under the pointer stand out.
const LIFT: f32 = 0.035;
/// One fin for each of a GPU's compute slices.
const FINS: u8 = 7;

pub(super) struct NodeFace<'a> {
    pub(super) frame: Frame,
    pub(super) rack: &'a Drawn,
    pub(super) face: Face,
    pub(super) node: &'a Node,
    pub(super) view: &'a NodeView,
}

impl NodeFace<'_> {
    pub(super) fn draw(&self, draw_list: &mut DrawList) {
        self.chassis(draw_list);
        for (index, (view, slot)) in self.view.slots.iter().zip(&self.node.slots).enumerate() {
            let tile = self.face.tile(index, self.node.slots.len());
            let mut instances = self.instances(index).peekable();
            if instances.peek().is_some() {
                instances.for_each(|instance| self.instance(draw_list, &tile, instance));
            } else {
                self.gpu(draw_list, &tile, view, slot);
                self.gpu_faults(draw_list, &tile, index as u32);
            }
        }
        self.switches_and_nics(draw_list);
        if let Some(color) = self.node.reserved {
            let frame = self.face.0.shrunk(Vec2::new(0.012, 0.03 * self.face.0.size.y));
            draw_list.border(&self.frame, &frame, RELIEF, Pen::new(MaterialId::Reserved(color), 2.4));
        }
        if let Some(area) = self.evicting_area() {
            draw_list.border(
                &self.frame,
                &area,
                RELIEF + 0.004,
                Pen::new(MaterialId::Warn, 1.8).dashed(0.06),
            );
        }
        marks::draw(draw_list, self);
    }

    /// The rectangle around the GPUs of jobs that are in their grace period.
    fn evicting_area(&self) -> Option<Patch> {
        let slots = self.node.slots.iter().enumerate();
        let evicting = slots.filter(|(_, slot)| slot.run.is_some_and(|run| run.phase == Phase::Evicting));
        let tiles = evicting.map(|(index, _)| self.face.tile(index, self.node.slots.len()));
        let all = tiles
            .map(|tile| Rect::from_center_size(tile.middle, tile.size))
            .reduce(|all, one| all.union(one))?;
        Some(Patch { middle: all.center(), size: all.size() + 0.03 })
    }

    fn instances(&self, slot: usize) -> impl Iterator<Item = &Instance> {
        let all = self.rack.instances.iter();
        all.filter(move |instance| instance.node == self.node.id && usize::from(instance.slot) == slot)
    }

    fn is_down(&self) -> bool {
        self.node.health == Health::Down
    }

    fn chassis(&self, draw_list: &mut DrawList) {
        let (frame, face) = (&self.frame, &self.face.0);
        let body = frame.moved(Vec3::Y * (face.middle.y - 0.48 * face.size.y));
        let size = Vec3::new(face.size.x - 0.02, 0.96 * face.size.y, self.rack.shape.size.z);
        draw_list.block(&body, size, 0.0, MaterialId::Tray);
        let plate = if self.is_down() { MaterialId::TrayDown } else { MaterialId::Chassis };
        draw_list.plate(frame, face, PLATE, 0.008, plate);
        let panel = if self.is_down() { MaterialId::GpuDead } else { MaterialId::FacePanel };
        draw_list.plate(frame, &self.face.panel(), PANEL, 0.0, panel);
        let light = match self.node.health {
            Health::Up | Health::Draining | Health::Drained => Some(MaterialId::StatusLight),
            Health::Suspect => Some(MaterialId::Warn),
            Health::Fenced => Some(MaterialId::Bad),
            Health::Down => None,
        };
        if let Some(light) = light {
            draw_list.plate(frame, &self.face.status_light(), LINE, 0.0, light);
        }
        if self.face.is_slim() {
            return;
        }
        for side in [-1.0, 1.0] {
            let handle = face.part(Vec2::new(side * 0.462, 0.04), Vec2::new(0.018, 0.56));
            draw_list.plate(
                frame,
                &handle,
                0.05,
                0.004,
                if self.is_down() { plate } else { MaterialId::RackPost },
            );
            for end in [-0.42, 0.42].into_iter().filter(|_| self.rack.is_close) {
                let screw =
                    Patch { size: Vec2::splat(0.016), ..face.part(Vec2::new(side * 0.468, end), Vec2::ZERO) };
                draw_list.plate(frame, &screw, PANEL, 0.005, MaterialId::FacePanel);
            }
        }
    }

    fn idle(&self, draw_list: &mut DrawList, tile: &Patch) {
        let width = if self.rack.is_close { 1.9 } else { 1.3 };
        let pen = Pen::new(MaterialId::IdleOutline, width).alpha(if self.is_down() { 0.3 } else { 1.0 });
        draw_list.border(&self.frame, &tile.shrunk(Vec2::splat(0.004)), LINE, pen);
    }

    fn busy(&self, draw_list: &mut DrawList, tile: &Patch, run: Run, fins: u8) {
        let (frame, material) = (&self.frame, MaterialId::Run(run.colour));
        let depth = RELIEF + if self.rack.lifted == Some(run.job) { LIFT } else { 0.0 };
        if self.node.health == Health::Suspect {
            // The scheduler doesn't know whether the job still runs here.
            draw_list.ghost(
                &frame.out_of(tile, 0.0),
                Vec3::new(tile.size.x, depth, tile.size.y),
                material,
                0.38,
            );
            draw_list.border(frame, tile, depth, Pen::new(MaterialId::Reserved(run.colour), 1.2).alpha(0.9));
        } else if run.colour == INFERENCE {
            marks::model_replica(draw_list, frame, tile, depth, run.phase);
        } else if run.phase == Phase::Evicting {
            draw_list.ghost(
                &frame.out_of(tile, 0.0),
                Vec3::new(tile.size.x, depth, tile.size.y),
                material,
                0.45,
            );
        } else if self.rack.is_close && !self.face.is_slim() {
            draw_list.fin_plate(frame, &tile.shrunk(Vec2::splat(0.003)), depth - 0.012, material);
            for fin in 0..fins {
                let fin = tile.columns(fin..fin + 1, fins);
                draw_list.fin_plate(
                    frame,
                    &fin.shrunk(Vec2::new(0.14 * fin.size.x, 0.0)),
                    depth + 0.01,
                    material,
                );
            }
        } else {
            draw_list.plate(frame, tile, depth, 0.008, material);
        }
    }

    fn gpu(&self, draw_list: &mut DrawList, tile: &Patch, view: &SlotView, slot: &Slot) {
        let frame = &self.frame;
        match slot.fault {
            Some(GpuFault::MemoryError) => return marks::memory_error(draw_list, frame, tile),
            Some(_) => {
                return draw_list.border(frame, tile, LINE, Pen::new(MaterialId::Bad, 1.8).dashed(0.045));
            }
            None => {}
        }
        let reserved = view.awaits.or(slot.reserved);
        if view.level < 1.0 && reserved.is_none() {
            self.idle(draw_list, tile);
        }
        match (view.run.filter(|_| view.level > 0.0), slot.held) {
            (Some(run), _) => {
                let filled = ease_out(view.level);
                self.busy(
                    draw_list,
                    &tile.part(Vec2::Y * (filled - 1.0) / 2.0, Vec2::new(1.0, filled)),
                    run,
                    FINS,
                );
            }
            (None, Some(held)) => marks::held(draw_list, frame, tile, held.colour),
            (None, None) => {}
        }
        if let Some(color) = reserved {
            draw_list.border(frame, tile, RELIEF + 0.012, Pen::new(MaterialId::Reserved(color), 2.0));
        }
    }

    /// A slow GPU has a band along its top, and one with a faulty NVLink has it along its bottom.
    fn gpu_faults(&self, draw_list: &mut DrawList, tile: &Patch, gpu: u32) {
        for (part, y) in [(Part::Gpu(self.node.id, gpu), 0.4), (Part::NvLink(self.node.id, gpu), -0.4)] {
            if self.rack.condition(part) == Some(Condition::Slow) {
                let band = tile.part(Vec2::Y * y, Vec2::new(1.1, 0.3));
                draw_list.plate(&self.frame, &band, RELIEF + 0.016, 0.0, MaterialId::Warn);
                draw_list.halo(
                    self.frame.point(band.point(0.08)),
                    self.frame.length(0.26),
                    MaterialId::Warn,
                    0.4,
                );
            }
        }
    }

    fn instance(&self, draw_list: &mut DrawList, tile: &Patch, instance: &Instance) {
        let patch = Face::instance(tile, instance.start, instance.size);
        match instance.run {
            _ if instance.is_broken => draw_list.plate(&self.frame, &patch, RELIEF, 0.0, MaterialId::Bad),
            Some(run) => self.busy(draw_list, &patch, run, instance.slices),
            None => self.idle(draw_list, &patch),
        }
    }

    fn switches_and_nics(&self, draw_list: &mut DrawList) {
        let (id, build, gpus) = (self.node.id, &self.rack.build, self.node.slots.len());
        let silver = if self.is_down() { MaterialId::TrayDown } else { MaterialId::NvSwitch };
        let count = build.links.len();
        let mut parts = Vec::new();
        for index in 0..count {
            let patch = self.face.switch(index, count, gpus);
            parts.extend(patch.map(|patch| (Part::NvSwitch(id, index as u32), patch, silver, RELIEF)));
        }
        if let (Some(first), Some(last)) = (parts.first(), parts.last()) {
            let size = Vec2::new(self.face.panel().size.x * 0.9, 0.006);
            let bus = Patch { middle: first.1.middle.midpoint(last.1.middle), size };
            draw_list.plate(&self.frame, &bus, LINE, 0.0, MaterialId::SwitchBox);
        }
        let port = |nic: u8| {
            (Part::Nic(id, nic.into()), self.face.nic(nic, build.nics), MaterialId::FacePanel, PANEL)
        };
        parts.extend((0..build.nics).map(port));
        for (part, patch, material, depth) in parts {
            let condition = self.rack.condition(part);
            let color = part_material(condition, material);
            draw_list.plate(
                &self.frame,
                &patch,
                if condition.is_some() { RELIEF } else { depth },
                0.005,
                color,
            );
            if condition.is_some() {
                draw_list.halo(self.frame.point(patch.point(0.08)), self.frame.length(0.28), color, 0.55);
            }
        }
    }
}
