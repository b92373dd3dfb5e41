//! Data moving between the GPUs of a node, at speeds in proportion to the simulated times.

use egui::Id;
use switchyard_drawing::{Align, Canvas, Color, Rect, point};
use switchyard_view::diagram::all_reduce::{AllReduceView, Interconnect};

use super::placements::{step_bar, step_legend};
use crate::control::{Control, Look};
use crate::html::{self, Painting};

/// How long the fastest all-reduce takes on the screen, and for how long the picture moves, in seconds.
const FASTEST_SECS: f64 = 1.4;
const PLAYS_SECS: f64 = 28.0;

/// Returns whether the picture is moving.
pub(super) fn all_reduce_ui(painting: &mut Painting<'_>, canvas: &mut Canvas, view: &AllReduceView) -> bool {
    let (mut rect, is_wide) = (canvas.bounds, !canvas.is_narrow());
    let (size, line) = (canvas.text_size(), canvas.line_height());
    let mut footer = rect.take_bottom(if is_wide { 30.0 } else { 26.0 });
    let (elapsed, is_playing) = clock(painting, footer.take_right(64.0), view.sides.len());
    step_legend(canvas, footer.limit_height(line));
    let fastest = view.sides.iter().map(|side| side.secs).fold(f64::MAX, f64::min);
    let steps = view.sides.iter().filter_map(|side| side.step.as_ref());
    let longest = steps.map(|step| step.compute + step.waiting).fold(1e-9, f64::max);
    let count = view.sides.len() as f64;
    rect = rect.limit_width(680.0 * count);
    let (width, height) = (rect.width / count, if is_wide { rect.height } else { rect.height / count });
    for side in &view.sides {
        let cell = if is_wide {
            rect.take_left(width).inset(16.0, 8.0)
        } else {
            rect.take_top(height).inset(0.0, 4.0)
        };
        let mut room = cell.limit_height(440.0);
        let (title, is_roomy) = (room.take_top((line + 2.0).min(0.55 * room.height)), height >= 150.0);
        canvas.fit_text(title, Align::Left, &[side.title], size + 3.0, Color::Ink);
        canvas.text(title, Align::Right, &side.timing, Color::Ink);
        if is_roomy {
            canvas.note(room.take_top(line), Align::Left, side.method);
        }
        if let Some(step) = &side.step {
            step_bar(canvas, room.take_bottom(if is_wide && is_roomy { 28.0 } else { 16.0 }), step, longest);
        }
        let rounds = elapsed / FASTEST_SECS * fastest / side.secs;
        if is_roomy {
            let mut row = room.take_bottom(line + if is_wide { 24.0 } else { 4.0 });
            let done = format!("All-reduces done: {}", rounds as u32);
            canvas.note(row.take_left(9.5 * size), Align::Left, &done);
            let mut bar = row.limit_height(6.0);
            canvas.rect("track", bar, 1.0).fill(Color::Divider, 1.0);
            canvas.rect("done", bar.take_left(row.width * rounds.fract()), 1.0).fill(Color::Good, 1.0);
        }
        draw_node(canvas, room.inset(0.0, (0.04 * room.height).min(10.0)), side, rounds.fract());
    }
    is_playing
}

/// The seconds that the picture has played, whether it is playing, and the button for that. With reduced motion, it starts paused.
fn clock(painting: &mut Painting<'_>, button: Rect, sides: usize) -> (f64, bool) {
    let (ui, id) = (painting.ui, Id::new(("all-reduce", sides)));
    let (pass, delta) = (ui.ctx().cumulative_pass_nr(), ui.input(|input| input.unstable_dt.min(0.25)));
    let kept = ui.data(|data| data.get_temp::<(u64, f64, bool)>(id)).filter(|(drawn, ..)| drawn + 1 >= pass);
    let (_, mut elapsed, mut is_playing) =
        kept.unwrap_or((0, 0.2 * FASTEST_SECS, ui.style().animation_time > 0.0));
    if let Some(plays) = html::edited(ui.ctx(), html::ControlId::LabAnimation) {
        (elapsed, is_playing) =
            (if elapsed >= PLAYS_SECS { 0.0 } else { elapsed }, plays.parse() == Ok(true));
    }
    let (name, text) =
        if is_playing { ("Pause the animation", "Pause") } else { ("Play the animation", "Play") };
    let control = Control::new(name, Look::Raised).label(text).html();
    painting
        .add(button.into(), control.sets(html::ControlId::LabAnimation, !is_playing).set("data-key", "play"));
    elapsed += if is_playing { f64::from(delta) } else { 0.0 };
    is_playing &= elapsed < PLAYS_SECS;
    ui.data_mut(|data| data.insert_temp(id, (pass, elapsed, is_playing)));
    (elapsed, is_playing)
}

/// The switches or the PCIe bus above a row of GPUs. `phase` is how much of an all-reduce is done.
fn draw_node(canvas: &mut Canvas, mut rect: Rect, side: &Interconnect, phase: f64) {
    let height = (0.22 * rect.height).clamp(14.0, 54.0).min(rect.height / 2.5);
    let split = |mut row: Rect, count: u32, margin: f64| -> Vec<Rect> {
        let width = row.width / f64::from(count);
        (0..count).map(|_| row.take_left(width).inset(margin * width, 0.0)).collect()
    };
    let has_switches = side.switches > 0;
    let switches = split(rect.take_top(height), side.switches.max(1), if has_switches { 0.1 } else { 0.0 });
    let gpus = split(rect.take_bottom(height), side.gpus, 0.06);
    let top = |gpu: &Rect| point(gpu.center().x, gpu.top);
    let port = |gpu: &Rect, switch: &Rect| {
        point(if has_switches { switch } else { gpu }.center().x, switch.bottom())
    };
    let mut dots = Vec::new();
    for (index, gpu) in gpus.iter().enumerate() {
        for switch in &switches {
            canvas.line("link", &[top(gpu), port(gpu, switch)]).stroke(Color::Border, 1.2, 1.0);
            // In a ring, the first half of the hops adds up the data, and the second half hands out the sum.
            let (hops, next) = if side.sums_in_switches {
                (1, gpu)
            } else {
                (2 * (gpus.len() - 1), &gpus[(index + 1) % gpus.len()])
            };
            let path = [top(gpu), port(gpu, switch), port(next, switch), top(next)];
            let along = (phase * hops as f64).fract();
            dots.push(match along {
                ..0.4 => path[0].lerp(path[1], along / 0.4),
                ..0.6 => path[1].lerp(path[2], (along - 0.4) / 0.2),
                _ => path[2].lerp(path[3], (along - 0.6) / 0.4),
            });
        }
        canvas.rect("gpu", *gpu, 4.0).fill(Color::Baseline, 1.0);
        let names = [&*format!("GPU {index}"), &index.to_string()];
        canvas.fit_text(*gpu, Align::Center, &names, canvas.font, Color::Baseline.contrasting());
    }
    for (index, switch) in switches.iter().enumerate() {
        canvas.card("switch", *switch, Color::Muted, 0.18);
        let name = if has_switches { &format!("NVSwitch {index}") } else { "PCIe switches and CPUs" };
        canvas.fit_text(*switch, Align::Center, &[name, &index.to_string()], canvas.font, Color::Ink);
    }
    let radius = if canvas.is_narrow() { 3.0 } else { 4.5 };
    for at in dots {
        canvas.circle("data", at, radius).fill(if phase < 0.5 { Color::Warning } else { Color::Good }, 1.0);
    }
}
