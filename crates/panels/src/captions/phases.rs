//! The four phases of an election, as a strip along the lower edge of the scene.

use egui::{Painter, Rect, Stroke, StrokeKind, pos2, vec2};
use switchyard_view::captions::Phases;

use super::is_tight;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

const WIDEST: f32 = 720.0;
const GAP: f32 = 5.0;

/// Paints the strip where no panel is, and tells where; nothing if there is no room.
pub(super) fn paint(
    painter: &Painter,
    phases: &Phases,
    free: Rect,
    panels: &[Rect],
    colours: &UiColours,
) -> Option<Rect> {
    let (size, height) = if is_tight(free) { (12.0, 22.0) } else { (14.0, 30.0) };
    let words = |(place, name): (usize, &String)| {
        let colour = match place.cmp(&phases.current) {
            std::cmp::Ordering::Less => colours.text,
            std::cmp::Ordering::Equal => colours.on_accent,
            std::cmp::Ordering::Greater => colours.muted,
        };
        painter.layout_no_wrap(name.clone(), medium_font(size), colour)
    };
    let words: Vec<_> = phases.names.iter().enumerate().map(words).collect();
    let count = words.len() as f32;
    let needed = words.iter().map(|words| words.size().x + GAP).sum::<f32>() - GAP;
    let rows = (0..4u8).map(|row| free.bottom() - 8.0 - height * (0.5 + f32::from(row)));
    let size = vec2(WIDEST.min(free.width() - 20.0), height);
    let mut strips = rows.map(|y| between(Rect::from_center_size(pos2(free.center().x, y), size), panels));
    let strip = strips.find(|strip| strip.width() >= needed + count * GAP)?;
    let mut left = strip.left();
    for (place, words) in words.into_iter().enumerate() {
        let rect = Rect::from_min_size(
            pos2(left, strip.top()),
            vec2(words.size().x + (strip.width() - needed) / count, height),
        );
        let (fill, edge) = if place == phases.current {
            (colours.accent, colours.accent)
        } else {
            (colours.panel, colours.line_strong)
        };
        painter.rect(rect, 5.0, fill, Stroke::new(1.0, edge), StrokeKind::Inside);
        painter.galley(rect.center() - words.size() / 2.0, words, colours.text);
        left = rect.right() + GAP;
    }
    Some(strip)
}

/// What the panels leave of a row.
fn between(row: Rect, panels: &[Rect]) -> Rect {
    panels.iter().fold(row, |row, panel| match panel.intersects(row) {
        true if panel.center().x > row.center().x => row.with_max_x(panel.left() - GAP),
        true => row.with_min_x(panel.right() + GAP),
        false => row,
    })
}
