//! The two small charts of a pair: each side's mean wait, and how the waits of small and large jobs move.

use switchyard_actions::words::{counted, grouped};
use switchyard_controls::findings::Waits;
use switchyard_drawing::{Canvas, Color, Label, Rect, point, side_marker};

use crate::scenes::{StripChart, StripPlaces};

/// A wait in the unit that suits the `longest` one next to it, with 0 or 1 decimals.
pub(super) fn duration(secs: f64, longest: f64, decimals: u8) -> String {
    let (value, unit) = match longest {
        180_000.0.. => (secs / 3_600.0, "h"),
        120.0.. => (secs / 60.0, "min"),
        _ => (secs, "s"),
    };
    let tenths = (10.0 * value).round() as u64;
    match decimals {
        0 => format!("{} {unit}", grouped(value.round() as u64)),
        _ => format!("{}.{} {unit}", grouped(tenths / 10), tenths % 10),
    }
}

pub(in crate::scenes::side_by_side) fn durations(secs: [f64; 2], decimals: u8) -> [String; 2] {
    secs.map(|own| duration(own, secs[0].max(secs[1]), decimals))
}

#[derive(Debug)]
pub(super) struct MeanWaits {
    pub(super) names: [String; 2],
    pub(super) secs: [f64; 2],
}

impl StripChart for MeanWaits {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let (mut room, longest) = (canvas.bounds, self.secs[0].max(self.secs[1]).max(1e-6));
        // On a slide, the values would be far from their names.
        room.width = room.width.min(360.0);
        let (pitch, size) = (room.height / 2.0, if room.width >= 210.0 { 15.0 } else { 14.0 });
        for (side, value) in durations(self.secs, 1).iter().enumerate() {
            let (row, color) = (room.take_top(pitch), [Color::Muted, Color::Ink][side]);
            let y = row.top + 12.0;
            side_marker(canvas, "side", point(row.left + 6.0, y), 5.0, side);
            // A narrow column puts the value below the name, in place of the bar.
            let is_stacked = pitch >= 36.0 && row.width < 190.0;
            let place =
                if is_stacked { Label::start(row.left + 18.0, y + 17.0) } else { Label::end(row.right(), y) };
            let value =
                canvas.label("wait", place.size(size + 1.0).bold(value, color)).filter(|_| !is_stacked);
            let width = value.map_or(row.right(), |bounds| bounds.left) - row.left - 22.0;
            let name = canvas.shortened(&self.names[side], size, false, width);
            canvas.label("name", Label::start(row.left + 18.0, y).size(size).plain(&name, color));
            if pitch >= 36.0 && !is_stacked {
                let bar =
                    Rect::new(row.left, y + 14.0, (row.width * self.secs[side] / longest).max(2.0), 8.0);
                canvas.rect("bar", bar, 2.0).fill([Color::Faint, Color::Ink][side], 1.0);
            }
        }
        StripPlaces::default()
    }

    fn description(&self) -> String {
        let ([left, right], [before, after]) = (&self.names, durations(self.secs, 1));
        format!("{left}: {before}. {right}: {after}.")
    }
}

/// An arrow for each job size, from its mean wait on the left side to that on the right.
pub(super) fn draw_sizes(canvas: &mut Canvas, mut room: Rect, waits: &Waits) {
    let is_roomy = room.height >= 120.0;
    let y = room.take_top(if is_roomy { 26.0 } else { 20.0 }).center().y;
    let title = |size| Label::start(room.left, y).size(size).bold(&waits.who_pays, Color::Ink);
    canvas.first_label("who pays", vec![title(if is_roomy { 17.0 } else { 15.0 }), title(14.0)]);
    let (pitch, longest) =
        (room.height / 2.0, waits.sizes.iter().flat_map(|size| size.secs).fold(1e-6, f64::max));
    let count = |longer, jobs| format!("{} of {}", grouped(longer), counted(jobs, "job"));
    let counts = waits.sizes.iter().map(|size| canvas.text_width(&count(size.longer, size.jobs), 16.0, true));
    let margin = canvas.text_width(&duration(longest, longest, 0), 16.0, true) + 18.0;
    let gap = (0.2 * (room.width - 440.0)).clamp(10.0, 24.0);
    let (from, to) = (room.left + 84.0 + margin, room.right() - counts.fold(70.0, f64::max) - margin - gap);
    for size in &waits.sizes {
        let y = room.take_top(pitch).center().y + if is_roomy { 4.0 } else { 0.0 };
        let color = if waits.is_comparable && size.pays() { Color::Failed } else { Color::Muted };
        for label in [
            Label::start(room.left, y - 9.0).size(16.0).bold(&size.name, Color::Ink),
            Label::start(room.left, y + 9.0).size(14.0).plain(&size.range, Color::Muted),
            Label::end(room.right(), y - 9.0).size(16.0).bold(&count(size.longer, size.jobs), color),
            Label::end(room.right(), y + 9.0).size(14.0).plain("wait longer", Color::Muted),
        ] {
            canvas.label("size", label);
        }
        let ends = size.secs.map(|secs| point(from + (to - from).max(0.0) * secs / longest, y));
        let (direction, color) =
            if size.secs[1] > size.secs[0] { (1.0, Color::Failed) } else { (-1.0, Color::Good) };
        let color = if waits.is_comparable { color } else { Color::Muted };
        canvas.line("shift", &ends).stroke(color, 2.5, 1.0);
        if (ends[1].x - ends[0].x).abs() >= 24.0 {
            canvas.arrow("shift", ends[0], point(ends[1].x - 8.0 * direction, y), color);
        }
        for (side, at) in ends.into_iter().enumerate() {
            side_marker(canvas, "size", at, 6.0, side);
            let is_on_the_right = (side == 1) == (direction > 0.0);
            let label =
                if is_on_the_right { Label::start(at.x + 11.0, y) } else { Label::end(at.x - 11.0, y) }
                    .size(16.0);
            let text = duration(size.secs[side], longest, 0);
            canvas.label(
                "wait",
                if side == 0 { label.plain(&text, Color::Muted) } else { label.bold(&text, Color::Ink) },
            );
        }
    }
}
