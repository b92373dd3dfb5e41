//! A node as seen from the front. A working GPU is lit, a stuck one has a pause mark, and an idle or reserved one is an outline.

use bevy::prelude::*;
use switchyard_actions::accounts::INFERENCE;
use switchyard_fabric::Part;
use switchyard_model::GpuFault;

use super::{Drawn, NodeView, SlotView, chip_material, marks, part_material};
use crate::layout::face::{Face, Patch, RELIEF};
use crate::layout::racks::EJECTED;
use crate::palette::MaterialId;
use crate::scene_hardware::{Condition, Instance};
use crate::scene_state::{Health, Node, Phase, Run, Slot};
use crate::shapes::draw_list::{DrawList, Frame, Opacity, Pen};
use crate::shapes::ease_out;

/// How far the front plate and the panel on it stand out from the rack.
const PLATE: f32 = 0.014;
const PANEL: f32 = 0.016;
/// Outlines lie just in front of the panel.
const LINE: f32 = 0.019;
/// How much farther the GPUs of the job under the pointer stand out.
const LIFT: f32 = 0.035;
/// The floor reflects the tiles up to this height.
const REFLECTED: f32 = 1.0;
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
        if self.is_down() {
            return marks::draw(draw_list, self);
        }
        self.glow(draw_list);
        self.cpu_jobs(draw_list);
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
        let is_stuck = self.node.runs().any(|run| !run.is_lit());
        let outline = if is_stuck {
            Some((MaterialId::Bad, 0.014))
        } else {
            self.node
                .reserved
                .map(|color| (MaterialId::Mark(color), if self.rack.shows_gap { 0.03 } else { 0.012 }))
        };
        if let Some((material, width)) = outline {
            draw_list.hollow_rectangle(
                &self.frame.moved(self.face.0.point(RELIEF)),
                self.face.0.size,
                f32::min(width, 0.1 * self.face.0.size.y),
                material,
            );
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
        let depth = 0.08 + EJECTED * self.view.fall;
        draw_list.block(
            &frame.out_of(face, PLATE - depth),
            Vec3::new(face.size.x, depth, face.size.y),
            0.011,
            MaterialId::Bezel,
        );
        draw_list.decal(
            frame,
            &self.face.panel(),
            PANEL,
            if self.is_down() { MaterialId::DeadPanel } else { MaterialId::Recess },
        );
        let light = match self.node.health {
            Health::Up | Health::Draining | Health::Drained => Some(MaterialId::StatusLight),
            Health::Suspect => Some(MaterialId::Warn),
            Health::Fenced => Some(MaterialId::Bad),
            Health::Down => None,
        };
        if let Some(light) = light {
            draw_list.decal(frame, &self.face.status_light(), LINE, light);
        }
        if self.face.is_slim() {
            return;
        }
        for side in [-1.0, 1.0] {
            let handle = face.part(Vec2::new(side * 0.462, 0.04), Vec2::new(0.018, 0.46));
            draw_list.plate(frame, &handle, 0.04, 0.006, MaterialId::Handle);
            for end in [-0.42, 0.42].into_iter().filter(|_| self.rack.is_close) {
                let screw =
                    Patch { size: Vec2::splat(0.016), ..face.part(Vec2::new(side * 0.468, end), Vec2::ZERO) };
                draw_list.plate(frame, &screw, PANEL, 0.005, MaterialId::Recess);
            }
        }
    }

    fn idle(&self, draw_list: &mut DrawList, tile: &Patch) {
        let width = if self.rack.is_close { 1.9 } else { 1.3 };
        let pen = Pen::new(MaterialId::IdleOutline, width);
        draw_list.border(&self.frame, &tile.shrunk(Vec2::splat(0.004)), LINE, pen);
    }

    fn material(&self, run: Run) -> MaterialId {
        let is_awaited = self.rack.lights_reserved_nodes && self.node.kept_for().is_some();
        let is_dimmed =
            !is_awaited && !self.rack.spotlight.is_empty() && !self.rack.spotlight.contains(&run.job);
        if is_dimmed {
            MaterialId::Dimmed(run.color)
        } else if self.rack.fades_work {
            MaterialId::Faded(run.color)
        } else {
            MaterialId::Run(run.color)
        }
    }

    fn busy(&self, draw_list: &mut DrawList, tile: &Patch, run: Run, fins: u8) {
        let (frame, material) = (&self.frame, self.material(run));
        let depth = RELIEF + if self.rack.lifted == Some(run.job) { LIFT } else { 0.0 };
        if !run.is_lit() {
            return marks::paused(draw_list, frame, tile, run.color);
        }
        if run.color == INFERENCE {
            marks::model_replica(draw_list, frame, tile, depth, run.phase);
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
            draw_list.plate(frame, tile, depth, 0.011, material);
        }
        let blur = 0.36 * tile.size.min_element();
        draw_list.halos.push(frame.out_of(tile, LINE).glow(tile.size, blur, material, Opacity(0.4, 0.4)));
        let height = tile.middle.y;
        if height < REFLECTED {
            let (mirrored, strength) =
                (Patch { middle: tile.middle.with_y(-height), ..*tile }, (-3.5 * height).exp());
            draw_list.reflections.push(frame.out_of(&mirrored, 0.0).glow(
                tile.size * Vec2::new(1.0, 1.2),
                0.02 + 0.075 * height,
                material,
                Opacity(0.52 * strength, 0.6 * strength),
            ));
        }
    }

    /// Jobs without GPUs light up the panel around the GPUs, as far as they fill the node's CPUs.
    fn cpu_jobs(&self, draw_list: &mut DrawList) {
        for (run, span) in self.node.cpu_spans() {
            let patch = self.face.panel().columns(span, 100).part(Vec2::ZERO, Vec2::new(0.96, 0.92));
            draw_list.decal(&self.frame, &patch, PANEL + 0.001, self.material(run));
        }
        let gpus = if self.node.cpu_jobs.is_empty() { 0 } else { self.node.slots.len() };
        for index in 0..gpus {
            let socket = self.face.tile(index, gpus).shrunk(Vec2::splat(-0.012));
            draw_list.decal(&self.frame, &socket, PANEL + 0.002, MaterialId::Recess);
        }
    }

    /// The light that the working GPUs cast on their node, and on the floor.
    fn glow(&self, draw_list: &mut DrawList) {
        let Some(run) = self.view.slots.iter().find_map(|slot| slot.run) else { return };
        let lit = self.view.slots.iter().map(|slot| slot.level).sum::<f32>() / self.view.slots.len() as f32;
        let (panel, material) = (self.face.panel(), self.material(run));
        draw_list.halos.push(self.frame.out_of(&panel, RELIEF + 0.02).glow(
            0.74 * panel.size,
            0.4 * panel.size.y,
            material,
            Opacity(0.15 * lit, 0.25 * lit),
        ));
        if panel.middle.y < 0.2 + panel.size.y {
            draw_list.reflections.push(self.frame.moved(panel.point(0.45).with_y(0.0)).glow(
                Vec2::new(0.8, 0.7),
                0.4,
                material,
                Opacity(0.1 * lit, 0.15 * lit),
            ));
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
        let paused = slot.run.filter(|run| !run.is_lit()).or(slot.held);
        if slot.is_wasted {
            draw_list.idle_mark(frame, tile, LINE);
            draw_list.border(frame, tile, LINE + 0.004, Pen::new(MaterialId::IdleStripe, 1.5));
            let blur = 0.3 * tile.size.min_element();
            draw_list.halos.push(frame.out_of(tile, PANEL + 0.001).glow(
                tile.size,
                blur,
                MaterialId::Traffic,
                Opacity(0.5, 0.5),
            ));
        } else if view.level < 1.0 && reserved.is_none() && paused.is_none() {
            self.idle(draw_list, tile);
        }
        match (view.run.filter(|_| view.level > 0.0), paused) {
            (Some(run), _) => {
                let filled = ease_out(view.level);
                self.busy(
                    draw_list,
                    &tile.part(Vec2::Y * (filled - 1.0) / 2.0, Vec2::new(1.0, filled)),
                    run,
                    FINS,
                );
            }
            (None, Some(held)) => marks::paused(draw_list, frame, tile, held.color),
            (None, None) => {}
        }
        if let Some(color) = reserved {
            draw_list.border(frame, tile, RELIEF + 0.012, Pen::new(MaterialId::Mark(color), 2.0));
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
        let silver = chip_material(self.node.has_nvlink_traffic());
        let count = build.links.len();
        let mut parts = Vec::new();
        for index in 0..count {
            let patch = self.face.switch(index, count, gpus);
            parts
                .extend(patch.map(|patch| (Part::NvSwitch(id, index as u32), patch, silver, RELIEF - 0.008)));
        }

        let port =
            |nic: u8| (Part::Nic(id, nic.into()), self.face.nic(nic, build.nics), MaterialId::Recess, PANEL);
        parts.extend((0..build.nics).map(port));
        for (part, patch, material, depth) in parts {
            let condition = self.rack.condition(part);
            let color = part_material(condition, material);
            draw_list.decal(&self.frame, &patch, depth, color);
            if condition.is_some() {
                draw_list.plate(&self.frame, &patch.shrunk(Vec2::splat(-0.012)), RELIEF + 0.01, 0.005, color);
                draw_list.halo(self.frame.point(patch.point(0.08)), self.frame.length(0.28), color, 0.55);
            }
        }
    }
}
