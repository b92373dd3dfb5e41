//! A table of results: names on the left, numbers aligned on the right, one widget for each row.

use egui::{Rect, ScrollArea, Sense, Stroke, Ui, Vec2, pos2, vec2};
use switchyard_view::compare::Table;

use super::variant_colour;
use crate::access::Accessible;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

const ROW: f32 = 21.0;
/// The least and the most room between columns.
const GAP: (f32, f32) = (9.0, 90.0);
/// The columns that say by how much a variant differs.
const CHANGE: std::ops::Range<usize> = 3..5;

pub(super) fn table_ui(ui: &mut Ui, table: &Table) {
    let colours = UiColours::of(ui);
    let mut widths = vec![0.0_f32; table.rows.first().map_or(0, Vec::len)];
    let mut galleys = Vec::new();
    for (place, row) in table.rows.iter().enumerate() {
        let mut cells = Vec::new();
        for (column, (cell, width)) in row.iter().zip(&mut widths).enumerate() {
            let (size, colour) = match place.checked_sub(1).map(|variant| table.better.get(variant)) {
                None => (12.0, colours.muted),
                Some(Some(Some(better))) if CHANGE.contains(&column) => {
                    (13.0, if *better { colours.ok } else { colours.bad })
                }
                Some(_) => (13.0, colours.text),
            };
            let galley = ui.painter().layout_no_wrap(cell.clone(), medium_font(size), colour);
            *width = width.max(galley.size().x);
            cells.push(galley);
        }
        galleys.push(cells);
    }
    let indent = if table.better.is_empty() { 0.0 } else { 15.0 };
    let (filled, gaps) = (indent + widths.iter().sum::<f32>(), (widths.len().max(2) - 1) as f32);
    let gap = ((ui.available_width() - filled) / gaps).floor().clamp(GAP.0, GAP.1);
    ScrollArea::horizontal().id_salt("table").show(ui, |ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        for (place, (row, cells)) in table.rows.iter().zip(galleys).enumerate() {
            let (rect, response) = ui.allocate_exact_size(vec2(filled + gap * gaps, ROW), Sense::hover());
            if place == 0 {
                response.explained(&table.about).reads(|| row.first().cloned().unwrap_or_default());
            } else {
                response.reads(|| table.spoken(row));
            }
            let painter = ui.painter();
            painter.hline(rect.x_range(), rect.bottom(), Stroke::new(1.0, colours.line));
            if (1..=table.better.len()).contains(&place) {
                let swatch = Rect::from_center_size(rect.left_center() + vec2(5.0, 0.0), Vec2::splat(9.0));
                painter.rect_filled(swatch, 2.0, variant_colour(ui, place - 1));
            }
            let mut left = rect.left() + indent;
            for (column, (galley, width)) in cells.into_iter().zip(&widths).enumerate() {
                let x = if column == 0 { left } else { left + width - galley.size().x };
                painter.galley(pos2(x, rect.center().y - galley.size().y / 2.0), galley, colours.text);
                left += width + gap;
            }
        }
    });
}
