//! The control plane: each replica's head stands on its log; one line through all of them is what is committed.

use std::f32::consts::TAU;

use bevy::prelude::*;
use switchyard_view::layout::control::{LogLevels, replica_angle, replica_pose};
use switchyard_view::layout::measures::{
    COLUMN, CONTROL_RADIUS, HEAD_HEIGHT, HEAD_RADIUS, PLATFORM_HEIGHT, SLAB, SLAB_GAP, TIMER_RADIUS,
};
use switchyard_view::layout::paths::arc;
use switchyard_view::scene_state::{Replica, Role, SceneState};

use super::draw_list::{CachedZone, DrawList, Frame, Pen};
use super::{CurrentScene, ReducedMotion, ease_out};
use crate::app::AppSystems;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

/// Seconds until a new height is reached: heads and the committed line glide, they do not jump.
const GLIDE: f32 = 0.18;
/// Seconds that the crown takes to appear or to sink.
const CROWN: f32 = 0.5;
/// Seconds that it takes to fall from a dead leader, lie on the floor, and vanish.
const CROWN_FALL: f32 = 1.6;

pub(super) fn plugin(app: &mut App) {
    let timers = draw_timers.run_if(resource_changed::<CurrentScene>);
    app.add_systems(Update, (draw, timers).in_set(AppSystems::Mirror));
}

/// The control plane between two states.
#[derive(Default)]
struct View {
    zone: Zone,
    drawn: Option<Drawn>,
    /// Heights of the heads over the platform.
    heads: Vec<f32>,
    /// Height of the committed line over the platform.
    line: f32,
    /// How far each crown has appeared, 0 to 1.
    crowns: Vec<f32>,
}

/// What the picture depends on, apart from the timers.
#[derive(PartialEq, Clone)]
struct Drawn {
    replicas: Vec<Replica>,
    committed: u64,
}

fn draw(
    scene: Res<CurrentScene>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut picture: ResMut<Picture>,
    mut view: Local<View>,
) {
    let seconds = if reduced.0 || view.drawn.is_none() { f32::INFINITY } else { time.delta_secs().min(0.1) };
    let moving = view.step(&scene.0, seconds);
    if !moving && !scene.is_changed() {
        return;
    }
    let replicas = scene.0.replicas.iter().map(|replica| Replica { timer: 0.0, ..replica.clone() }).collect();
    let now = Drawn { replicas, committed: scene.0.committed };
    if !moving && view.drawn.as_ref() == Some(&now) {
        return;
    }
    let mut draw_list = DrawList::default();
    let levels = LogLevels::of(&scene.0);
    for i in 0..now.replicas.len() {
        let column = Column {
            replica: &now.replicas[i],
            frame: Frame::from(replica_pose(i, now.replicas.len())),
            levels: levels.column(&now.replicas[i]),
            head: view.heads[i],
            crown: view.crowns[i],
        };
        column.draw(&mut draw_list);
    }
    committed_line(&mut draw_list, &now, view.line);
    picture.print(&mut view.zone, &draw_list);
    view.drawn = Some(now);
}

impl View {
    fn step(&mut self, scene: &SceneState, seconds: f32) -> bool {
        let levels = LogLevels::of(scene);
        let count = scene.replicas.len();
        if self.heads.len() != count {
            self.heads = scene.replicas.iter().map(|replica| levels.height(replica)).collect();
            self.crowns = vec![0.0; count];
        }
        let share = 1.0 - (-seconds * 3.0 / GLIDE).exp();
        let mut moving = false;
        for (i, replica) in scene.replicas.iter().enumerate() {
            moving |= glide(&mut self.heads[i], levels.height(replica), share);
            let crown = f32::from(u8::from(replica.role == Role::Leader));
            let most = seconds / if replica.role == Role::Down { CROWN_FALL } else { CROWN };
            let by = (crown - self.crowns[i]).clamp(-most, most);
            self.crowns[i] += by;
            moving |= by.abs() > 0.0;
        }
        moving | glide(&mut self.line, levels.top(scene.committed), share)
    }
}

/// Moves a height by a share of what is missing; says whether it moved.
fn glide(value: &mut f32, target: f32, share: f32) -> bool {
    let missing = target - *value;
    if missing.abs() <= f32::EPSILON {
        return false;
    }
    *value = if missing.abs() < 0.002 { target } else { *value + missing * share };
    true
}

/// One replica: its frame stands on the platform and faces the signal.
struct Column<'a> {
    replica: &'a Replica,
    frame: Frame,
    levels: LogLevels,
    head: f32,
    crown: f32,
}

impl Column<'_> {
    fn draw(&self, draw_list: &mut DrawList) {
        self.log(draw_list);
        let top = self.frame.moved(Vec3::Y * self.head);
        match self.replica.role {
            Role::Spare => return,
            Role::Down => self.fallen(draw_list),
            Role::Leader => self.head(draw_list, &top, MaterialId::HeadLeader),
            Role::Learner => hollow_head(draw_list, &top),
            Role::Follower => self.head(draw_list, &top, MaterialId::Head),
            Role::Candidate => {
                self.head(draw_list, &top, MaterialId::Head);
                self.ballot(draw_list);
            }
        }
        if self.replica.paused && self.replica.role != Role::Down {
            self.paused(draw_list);
        }
        if self.crown > 0.0 {
            self.crown(draw_list);
        }
    }

    /// The slabs of the log: solid if committed, an outline if only written.
    fn log(&self, draw_list: &mut DrawList) {
        let Replica { last, log, .. } = self.replica;
        let first = last + 1 - (log.len() as u64).min(*last);
        let size = Vec3::new(COLUMN, SLAB, COLUMN);
        // A dark core shows as seams between the slabs.
        let solid = (first..).zip(log).filter(|entry| entry.1.committed).map(|entry| entry.0).last();
        let core = solid.map_or(0.0, |index| self.levels.top(index)).min(self.head) - SLAB;
        if core > 0.0 {
            let width = COLUMN - 0.03;
            draw_list.block(&self.frame, Vec3::new(width, core, width), 0.0, MaterialId::RackBack);
        }
        for (index, slab) in (first..).zip(log) {
            if index <= self.levels.base {
                continue;
            }
            // A head that still glides stands on slabs that come with it.
            let y = (self.levels.top(index) - SLAB - SLAB_GAP).min(self.head - SLAB);
            if y < -0.001 {
                continue;
            }
            let frame = self.frame.moved(Vec3::Y * y);
            let material = MaterialId::of_term(slab.term);
            if slab.committed {
                draw_list.block(&frame, size, 0.012, material);
            } else {
                draw_list.ghost(&frame, size, material, 0.3);
                draw_list.outline(&frame, size, Pen::new(material, 1.6));
            }
        }
    }

    /// An eight-sided head with a bar in front that shines in the colour of its term.
    fn head(&self, draw_list: &mut DrawList, at: &Frame, material: MaterialId) {
        let (wide, h) = (HEAD_RADIUS, HEAD_HEIGHT);
        draw_list.prism(at, 8, (wide, wide * 0.97), h * 0.68, material);
        draw_list.prism(&at.moved(Vec3::Y * h * 0.68), 8, (wide * 0.97, wide * 0.72), h * 0.32, material);
        let apothem = wide * (TAU / 16.0).cos();
        let bar = at.moved(Vec3::new(0.0, h * 0.36, apothem - 0.008));
        draw_list.block(&bar, Vec3::new(0.12, 0.034, 0.016), 0.0, MaterialId::of_term(self.replica.term));
    }

    /// A replica that crashed: its head lies before its log, with a cross above.
    fn fallen(&self, draw_list: &mut DrawList) {
        let floor = self.frame.moved(Vec3::new(0.36, 0.17, 0.22)).turned(Quat::from_rotation_z(-1.25));
        let at = floor.moved(Vec3::Y * -HEAD_HEIGHT / 2.0);
        self.head(draw_list, &at, MaterialId::HeadDown);
        let cross = self.frame.moved(Vec3::Y * (self.head + 0.2));
        draw_list.cross(&cross, (0.13, 0.13), 0.034);
    }

    /// Two bars: its process stands still. They hover beside a crown, not in it.
    fn paused(&self, draw_list: &mut DrawList) {
        let above = if self.replica.role == Role::Leader { 0.42 } else { 0.1 };
        let at = self.frame.moved(Vec3::Y * (self.head + HEAD_HEIGHT + above));
        for side in [-1.0, 1.0] {
            let bar = at.moved(Vec3::X * side * 0.05);
            draw_list.block(&bar, Vec3::new(0.05, 0.2, 0.05), 0.008, MaterialId::Warn);
        }
    }

    /// A flag: it asks for votes.
    fn ballot(&self, draw_list: &mut DrawList) {
        let foot = self.frame.moved(Vec3::Y * (self.head + HEAD_HEIGHT * 0.9));
        let pole = (foot.point(Vec3::ZERO), foot.point(Vec3::Y * 0.3));
        draw_list.bar(pole.0, pole.1, 0.018, MaterialId::Fence);
        let flag = foot.moved(Vec3::new(0.1, 0.17, 0.0));
        draw_list.block(&flag, Vec3::new(0.19, 0.13, 0.014), 0.0, MaterialId::Crown);
        let term = foot.moved(Vec3::new(0.1, 0.215, 0.004));
        draw_list.block(&term, Vec3::new(0.1, 0.035, 0.014), 0.0, MaterialId::of_term(self.replica.term));
    }

    /// Where the crown is, and its size: it comes down onto a new leader, sinks from a deposed one, and falls from a dead one.
    fn crown_pose(&self) -> (Frame, f32) {
        let (shown, top) = (ease_out(self.crown), self.head + HEAD_HEIGHT);
        match self.replica.role {
            Role::Leader => {
                (self.frame.moved(Vec3::Y * (top + 0.06 + 0.25 * (1.0 - shown))), 0.55 + 0.45 * shown)
            }
            Role::Down => {
                let fallen = (2.0 * (1.0 - self.crown)).min(1.0);
                let at = Vec3::new(-0.34 * fallen, (top + 0.06).lerp(0.16, fallen * fallen), 0.36 * fallen);
                (
                    self.frame.moved(at).turned(Quat::from_rotation_z(1.3 * fallen)),
                    (5.0 * self.crown).min(1.0),
                )
            }
            _ => (self.frame.moved(Vec3::Y * (top + 0.06 * shown)), shown),
        }
    }

    /// A crown with five points.
    fn crown(&self, draw_list: &mut DrawList) {
        let (at, size) = self.crown_pose();
        let wall = |i: u32, high: bool, out: f32| {
            let angle = i as f32 / 20.0 * TAU;
            // Five points: every fourth step is a tip, the one half way between two tips a valley.
            let tip = [1.0, 0.7, 0.5, 0.7][(i % 4) as usize];
            let radius = size * if high { 0.155 + 0.045 * tip } else { 0.155 } + out;
            let y = size * if high { 0.23 * tip } else { 0.0 };
            at.point(Vec3::new(radius * angle.sin(), y, radius * angle.cos()))
        };
        let piece = |i, out| {
            [wall(i, false, out), wall(i + 1, false, out), wall(i + 1, true, out), wall(i, true, out)]
        };
        let middle = at.point(Vec3::Y * 0.09);
        for i in 0..20 {
            let outer = piece(i, 0.0);
            draw_list.face(&outer, middle, MaterialId::Crown);
            let inner = piece(i, -0.014);
            let beyond = inner[0] + (inner[0] - middle) * 2.0;
            draw_list.face(&inner, beyond, MaterialId::CrownInner);
            if i % 4 == 0 {
                draw_list.ball(wall(i, true, 0.0), 0.03 * size, MaterialId::Crown);
            }
        }
        draw_list.ring(&at.moved(Vec3::Y * 0.02), 20, 0.16 * size, 0.018, MaterialId::Crown);
        draw_list.halo(middle, 0.8, MaterialId::Crown, 0.24 * ease_out(self.crown));
    }
}

/// The edges of a head: it has no vote.
fn hollow_head(draw_list: &mut DrawList, at: &Frame) {
    let corner = |i, radius, y| at.corner(8, i, radius, y);
    let pen = Pen::new(MaterialId::TimerRing, 1.8);
    let rings =
        [(HEAD_RADIUS, 0.0), (HEAD_RADIUS * 0.97, HEAD_HEIGHT * 0.68), (HEAD_RADIUS * 0.72, HEAD_HEIGHT)];
    for i in 0..8 {
        for (radius, y) in rings {
            draw_list.segment(corner(i, radius, y), corner(i + 1, radius, y), pen);
        }
        for pair in rings.windows(2) {
            draw_list.segment(corner(i, pair[0].0, pair[0].1), corner(i, pair[1].0, pair[1].1), pen);
        }
    }
}

/// One level line through all columns, with a square collar on each.
fn committed_line(draw_list: &mut DrawList, now: &Drawn, height: f32) {
    let count = now.replicas.len();
    if count == 0 || now.committed == 0 {
        return;
    }
    let y = PLATFORM_HEIGHT + height;
    let half = COLUMN / 2.0 + 0.05;
    for (i, replica) in now.replicas.iter().enumerate() {
        let frame = Frame::from(replica_pose(i, count)).moved(Vec3::Y * height);
        let corners = [(-half, -half), (half, -half), (half, half), (-half, half), (-half, -half)];
        let corners = corners.map(|(x, z)| frame.point(Vec3::new(x, 0.0, z)));
        let faint = if replica.role == Role::Down { 0.35 } else { 1.0 };
        corners.windows(2).for_each(|side| {
            draw_list.segment(side[0], side[1], Pen::new(MaterialId::Waterline, 2.0).alpha(faint));
        });
        if i + 1 < count {
            let inset = (half + 0.01) / CONTROL_RADIUS;
            let between =
                arc(CONTROL_RADIUS, replica_angle(i, count) + inset, replica_angle(i + 1, count) - inset, y);
            draw_list.path(&between, Pen::new(MaterialId::Waterline, 2.0).alpha(0.6));
        }
    }
    // A short end beyond the last column leads to its label.
    let last = replica_angle(count - 1, count);
    let end = arc(CONTROL_RADIUS, last + half / CONTROL_RADIUS, last + (half + 0.46) / CONTROL_RADIUS, y);
    draw_list.path(&end, Pen::new(MaterialId::Waterline, 2.0).alpha(0.6));
}

/// The rings on the floor: gold about the leader, what is left of the election timeout about the others.
fn draw_timers(scene: Res<CurrentScene>, mut zone: CachedZone<Vec<(Role, u16)>>) {
    let replicas = &scene.0.replicas;
    let step = |replica: &Replica| (replica.role, (replica.timer.clamp(0.0, 1.0) * 720.0) as u16);
    zone.show(replicas.iter().map(step).collect(), |draw_list, _| {
        for (i, replica) in replicas.iter().enumerate() {
            timer(draw_list, replica, replica_pose(i, replicas.len()).at + Vec3::Y * 0.004);
        }
    });
}

fn timer(draw_list: &mut DrawList, replica: &Replica, middle: Vec3) {
    let ring = match replica.role {
        Role::Leader => Pen::new(MaterialId::LeaderRing, 2.4),
        _ => Pen::new(MaterialId::TimerRingBack, 1.4),
    };
    draw_list.circle(middle, TIMER_RADIUS, 0.0, 1.0, ring);
    if matches!(replica.role, Role::Follower | Role::Candidate) {
        let left = replica.timer.clamp(0.0, 1.0);
        draw_list.circle(middle, TIMER_RADIUS, 0.0, left, Pen::new(MaterialId::TimerRing, 3.0));
        let angle = left * TAU;
        let bead = middle + TIMER_RADIUS * Vec3::new(angle.sin(), 0.03, angle.cos());
        draw_list.ball(bead, 0.036, MaterialId::TimerRing);
    }
}
