//! Each side's mean wait, as a bar next to the leading number.

use switchyard_actions::words::grouped;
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
