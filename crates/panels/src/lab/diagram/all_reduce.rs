//! Data moving between the GPUs of a node, at speeds in proportion to the simulated times.

use egui::{Align2, Id, Pos2, Rect, Stroke, vec2};
use switchyard_view::diagram::all_reduce::{AllReduceView, Interconnect};

use super::pen::{Pen, Style, at_most, label};
use super::placements::{step_bar, step_legend};
use crate::control::{Control, Look, take_bottom, take_left, take_right, take_top};
use crate::ui_colours::ink_on;

/// How long the fastest all-reduce takes on the screen, and for how long the picture moves, in seconds.
const FASTEST_SECS: f64 = 1.4;
const PLAYS_SECS: f64 = 28.0;

/// Returns whether the picture is moving.
pub(super) fn all_reduce_ui(pen: &Pen<'_>, mut rect: Rect, view: &AllReduceView) -> bool {
    let mut footer = take_bottom(&mut rect, if pen.is_wide { 30.0 } else { 26.0 });
    let (elapsed, is_playing) = clock(pen, take_right(&mut footer, 64.0), view.sides.len());
    step_legend(pen, at_most(footer, pen.line()));
    let fastest = view.sides.iter().map(|side| side.secs).fold(f64::MAX, f64::min);
    let steps = view.sides.iter().filter_map(|side| side.step.as_ref());
    let longest = steps.map(|step| step.compute + step.waiting).fold(1e-9, f64::max);
    let count = view.sides.len() as f32;
    let size = if pen.is_wide {
        vec2((rect.width() / count).min(680.0), rect.height())
    } else {
        vec2(rect.width(), rect.height() / count)
    };
    let (mut corner, margin) = (rect.min, if pen.is_wide { vec2(16.0, 8.0) } else { vec2(0.0, 4.0) });
    corner.x += if pen.is_wide { (rect.width() - count * size.x) / 2.0 } else { 0.0 };
    for side in &view.sides {
        let mut room = at_most(Rect::from_min_size(corner, size).shrink2(margin), 440.0);
        corner += if pen.is_wide { vec2(size.x, 0.0) } else { vec2(0.0, size.y) };
        let (title, is_roomy) = (take_top(&mut room, pen.line() + 2.0), size.y >= 150.0);
        let taken =
            label(pen.painter, title, Align2::LEFT_CENTER, &[side.title], pen.size + 3.0, pen.colors.text);
        pen.text(
            title.with_min_x(taken.map_or(title.left(), |taken| taken.right() + 8.0)),
            Align2::RIGHT_CENTER,
            &side.timing,
            pen.colors.text,
        );
        if is_roomy {
            pen.note(take_top(&mut room, pen.line()), Align2::LEFT_CENTER, side.method);
        }
        if let Some(step) = &side.step {
            step_bar(
                pen,
                take_bottom(&mut room, if pen.is_wide && is_roomy { 28.0 } else { 16.0 }),
                step,
                longest,
            );
        }
        let rounds = elapsed / FASTEST_SECS * fastest / side.secs;
        if is_roomy {
            let mut row = take_bottom(&mut room, pen.line() + if pen.is_wide { 24.0 } else { 4.0 });
            pen.note(
                take_left(&mut row, 9.5 * pen.size),
                Align2::LEFT_CENTER,
                &format!("All-reduces done: {}", rounds as u32),
            );
            let bar = at_most(row, 6.0);
            pen.fill(bar, Style::Solid(pen.colors.line));
            pen.fill(
                bar.with_max_x(bar.left() + bar.width() * rounds.fract() as f32),
                Style::Solid(pen.colors.ok),
            );
        }
        node_ui(pen, room.shrink2(vec2(0.0, (0.04 * room.height()).min(10.0))), side, rounds.fract() as f32);
    }
    is_playing
}

/// The seconds that the picture has played, whether it is playing, and the button for that. With reduced motion, it starts paused.
fn clock(pen: &Pen<'_>, button: Rect, sides: usize) -> (f64, bool) {
    let (ui, id) = (pen.ui, Id::new(("all-reduce", sides)));
    let (pass, delta) = (ui.ctx().cumulative_pass_nr(), ui.input(|input| input.unstable_dt.min(0.25)));
    let kept = ui.data(|data| data.get_temp::<(u64, f64, bool)>(id)).filter(|(drawn, ..)| drawn + 1 >= pass);
    let (_, mut elapsed, mut is_playing) =
        kept.unwrap_or((0, 0.2 * FASTEST_SECS, ui.style().animation_time > 0.0));
    let (name, text) =
        if is_playing { ("Pause the animation", "Pause") } else { ("Play the animation", "Play") };
    if Control::new(name, Look::Raised).label(text).size(13.0).show(ui, id, button).clicked() {
        (elapsed, is_playing) = (if elapsed >= PLAYS_SECS { 0.0 } else { elapsed }, !is_playing);
    }
    elapsed += if is_playing { f64::from(delta) } else { 0.0 };
    is_playing &= elapsed < PLAYS_SECS;
    ui.data_mut(|data| data.insert_temp(id, (pass, elapsed, is_playing)));
    (elapsed, is_playing)
}

/// The switches or the PCIe bus above a row of GPUs. `phase` is how much of an all-reduce is done.
fn node_ui(pen: &Pen<'_>, mut rect: Rect, side: &Interconnect, phase: f32) {
    let height = (0.22 * rect.height()).clamp(14.0, 54.0).min(rect.height() / 2.5);
    let split = |row: Rect, count: u32, margin: f32| -> Vec<Rect> {
        let width = row.width() / count as f32;
        let cell =
            |index| Rect::from_min_size(row.min + vec2(index as f32 * width, 0.0), vec2(width, row.height()));
        (0..count).map(|index| cell(index).shrink2(vec2(margin * width, 0.0))).collect()
    };
    let switches =
        split(take_top(&mut rect, height), side.switches.max(1), if side.switches > 0 { 0.1 } else { 0.0 });
    let gpus = split(take_bottom(&mut rect, height), side.gpus, 0.06);
    let port = |gpu: &Rect, switch: &Rect| {
        if side.switches > 0 { switch.center_bottom() } else { Pos2::new(gpu.center().x, switch.bottom()) }
    };
    let mut dots = Vec::new();
    for (index, gpu) in gpus.iter().enumerate() {
        for switch in &switches {
            pen.painter.line_segment(
                [gpu.center_top(), port(gpu, switch)],
                Stroke::new(1.2, pen.colors.line_strong),
            );
            // In a ring, the first half of the hops adds up the data, and the second half hands out the sum.
            let (hops, next) = if side.sums_in_switches {
                (1, gpu)
            } else {
                (2 * (gpus.len() - 1), &gpus[(index + 1) % gpus.len()])
            };
            let path = [gpu.center_top(), port(gpu, switch), port(next, switch), next.center_top()];
            let along = (phase * hops as f32).fract();
            dots.push(match along {
                ..0.4 => path[0].lerp(path[1], along / 0.4),
                ..0.6 => path[1].lerp(path[2], (along - 0.4) / 0.2),
                _ => path[2].lerp(path[3], (along - 0.6) / 0.4),
            });
        }
        pen.fill(*gpu, Style::Solid(pen.colors.info));
        label(
            pen.painter,
            *gpu,
            Align2::CENTER_CENTER,
            &[&format!("GPU {index}"), &index.to_string()],
            pen.size - 1.0,
            ink_on(pen.colors.info),
        );
    }
    for (index, switch) in switches.iter().enumerate() {
        pen.frame(*switch, pen.colors.muted, 0.18);
        let name =
            if side.switches > 0 { format!("NVSwitch {index}") } else { "PCIe switches and CPUs".to_owned() };
        label(
            pen.painter,
            *switch,
            Align2::CENTER_CENTER,
            &[&name, &index.to_string()],
            pen.size - 1.0,
            pen.colors.text,
        );
    }
    for at in dots {
        pen.painter.circle_filled(
            at,
            if pen.is_wide { 4.5 } else { 3.0 },
            if phase < 0.5 { pen.colors.warn } else { pen.colors.ok },
        );
    }
}
