//! A table of results: names on the left, numbers aligned on the right, one widget for each row.
//!
//! Columns that don't fit continue in another block below, which repeats the names.

use std::ops::Range;
use std::sync::Arc;

use egui::text::LayoutJob;
use egui::{Align, Galley, Rect, Sense, Stroke, Ui, Vec2, pos2, vec2};
use switchyard_view::compare::Table;

use super::variant_color;
use crate::access::Accessible;
use crate::control::SMALLEST_TEXT;
use crate::ui_colors::UiColors;
use crate::widgets::medium_font;

/// The room above and below a row's text, together.
const PADDING: f32 = 5.0;
/// Minimum and maximum gap between columns.
const GAP: (f32, f32) = (9.0, 90.0);
/// A longer column heading wraps.
const HEADING_WIDTH: f32 = 96.0;
/// The columns that say by how much a variant differs.
const CHANGE: Range<usize> = 3..5;

pub(super) fn table_ui(ui: &mut Ui, table: &Table) {
    let (room, cells) = (ui.available_width(), laid_out(ui, table));
    let width =
        |column: usize| cells.iter().filter_map(|row| Some(row.get(column)?.size().x)).fold(0.0, f32::max);
    let widths: Vec<f32> = (0..table.rows.first().map_or(0, Vec::len)).map(width).collect();
    let indent = if table.better.is_empty() { 0.0 } else { 15.0 };
    let names = indent + widths.first().unwrap_or(&0.0);
    let line = Stroke::new(1.0, UiColors::of(ui).line);
    let spacing = std::mem::replace(&mut ui.spacing_mut().item_spacing.y, 0.0);
    for block in blocks(&widths, room - names) {
        let (filled, gaps) = (names + widths[block.clone()].iter().sum::<f32>(), block.len() as f32);
        let gap = ((room - filled) / gaps).floor().clamp(GAP.0, GAP.1);
        // Screen readers get each row once, with all of its columns.
        let is_first = block.start == 1;
        for (place, (row, cells)) in table.rows.iter().zip(&cells).enumerate() {
            if !is_first && cells.len() <= block.start {
                continue;
            }
            let shown =
                || cells.iter().enumerate().filter(|(column, _)| *column == 0 || block.contains(column));
            let height = shown().map(|(_, cell)| cell.size().y).fold(0.0, f32::max) + PADDING;
            let (rect, response) = ui.allocate_exact_size(vec2(filled + gap * gaps, height), Sense::hover());
            if is_first && place == 0 {
                response.explained(&table.about).reads(|| row.first().cloned().unwrap_or_default());
            } else if is_first {
                response.reads(|| table.spoken(row));
            }
            let painter = ui.painter();
            painter.hline(rect.x_range(), rect.bottom(), line);
            if (1..=table.better.len()).contains(&place) {
                let swatch = Rect::from_center_size(rect.left_center() + vec2(5.0, 0.0), Vec2::splat(9.0));
                painter.rect_filled(swatch, 2.0, variant_color(ui, place - 1));
            }
            let mut left = rect.left() + indent;
            for (column, cell) in shown() {
                let width = widths.get(column).copied().unwrap_or(0.0);
                let x = if column == 0 { left } else { left + width };
                painter.galley(pos2(x, rect.center().y - cell.size().y / 2.0), Arc::clone(cell), line.color);
                left += width + gap;
            }
        }
        ui.add_space(2.0 * spacing);
    }
    ui.spacing_mut().item_spacing.y = spacing;
}

/// The text of each cell, wrapped so that the names and any one other column fit side by side.
fn laid_out(ui: &Ui, table: &Table) -> Vec<Vec<Arc<Galley>>> {
    let (colors, most) = (UiColors::of(ui), ui.available_width() * 0.42);
    let cell = |place: usize, column: usize, text: &String| {
        let color = match place.checked_sub(1).map(|variant| table.better.get(variant)) {
            None => colors.muted,
            Some(Some(Some(true))) if CHANGE.contains(&column) => colors.ok,
            Some(Some(Some(false))) if CHANGE.contains(&column) => colors.bad,
            Some(_) => colors.text,
        };
        let width = if place == 0 && column > 0 { HEADING_WIDTH.min(most) } else { most };
        let halign = if column == 0 { Align::Min } else { Align::Max };
        ui.painter().layout_job(LayoutJob {
            halign,
            ..LayoutJob::simple(text.clone(), medium_font(SMALLEST_TEXT), color, width)
        })
    };
    let row = |(place, row): (usize, &Vec<String>)| {
        row.iter().enumerate().map(|(column, text)| cell(place, column, text)).collect()
    };
    table.rows.iter().enumerate().map(row).collect()
}

/// Splits the columns after the first into runs that fit into `room`.
fn blocks(widths: &[f32], room: f32) -> Vec<Range<usize>> {
    let (mut blocks, mut left) = (Vec::<Range<usize>>::new(), 0.0);
    for (column, width) in widths.iter().enumerate().skip(1) {
        match blocks.last_mut() {
            Some(block) if GAP.0 + width <= left => block.end += 1,
            _ => {
                blocks.push(column..column + 1);
                left = room;
            }
        }
        left -= GAP.0 + width;
    }
    blocks
}
