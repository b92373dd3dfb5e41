//! A legend that wraps onto as many lines as it needs.

use crate::raft::{Entry, Safety};
use crate::{Bar, BarStyle, Canvas, Color, Dash, Label, Rect, point};

/// The sample in front of a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Swatch {
    /// A line of a chart.
    Line(Color, Dash),
    /// A bar or a shaded area.
    Bar(Color, BarStyle),
    /// An entry of a Raft log.
    Entry(Color, Safety),
    /// The shape of [`Canvas::wedge`].
    Wedge,
    /// The shape of [`Canvas::cross`].
    Cross,
}

/// Draws the items from the top left of `room`, as far as they fit, and returns the height that they take.
pub fn legend(canvas: &mut Canvas, room: Rect, items: &[(Swatch, &str)]) -> f64 {
    let (size, pitch) = (canvas.font, canvas.font + 6.0);
    let (sample, gap) = if canvas.is_narrow() { (14.0, 9.0) } else { (20.0, 18.0) };
    let (mut x, mut height) = (room.right(), 0.0);
    for (index, (swatch, name)) in items.iter().enumerate() {
        let name = canvas.shortened(name, size, false, room.width - sample - 5.0);
        let width = sample + 5.0 + canvas.text_width(&name, size, false);
        if x + width > room.right() {
            if height + size > room.height {
                break;
            }
            (x, height) = (room.left, height + pitch);
        }
        let (key, y) = (format!("legend{index}"), room.top + height - pitch / 2.0);
        let rect = Rect::new(x, y - 5.0, sample, 10.0);
        match *swatch {
            Swatch::Line(color, dash) => {
                canvas.line(&key, &[point(x, y), point(x + sample, y)]).stroke(color, 2.0, 1.0).dash(dash);
            }
            Swatch::Bar(color, style) => Bar::new(rect, color, style).draw(canvas, &key),
            Swatch::Entry(color, safety) => {
                Entry::new(color, Some(safety), Vec::new()).draw(canvas, &key, rect);
            }
            Swatch::Cross => _ = canvas.cross(&key, rect.center(), 4.0),
            Swatch::Wedge => canvas.wedge(&key, point(rect.center().x, y - 3.0)),
        }
        canvas.label(&key, Label::start(x + sample + 5.0, y).size(size).plain(&name, Color::Ink));
        x += width + gap;
    }
    height
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_wrap_and_long_names_are_shortened() {
        let (room, long) = (Rect::new(0.0, 0.0, 200.0, 100.0), "long ".repeat(50));
        let mut canvas = Canvas::new(room, 1.0);
        let height = legend(&mut canvas, room, &["a", "b", &long].map(|name| (Swatch::Wedge, name)));
        let names: Vec<_> = canvas.finish().iter().filter_map(|shape| Some(shape.label()?.0)).collect();
        assert_eq!((height, names.len()), (36.0, 3));
        assert!(names[2].starts_with("long long") && names[2].ends_with('…'));
    }
}
