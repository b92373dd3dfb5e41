//! The scrolling tables of Details. They draw only the rows in view, and the selected row may be taller than the others.

use egui::{
    Align, Align2, Color32, FontId, Id, Rect, Response, ScrollArea, Sense, Stroke, Ui, WidgetInfo,
    WidgetType, vec2,
};

use crate::access::Accessible;
use crate::control::{paint_note, paint_text, wrapped};
use crate::focus::{KeyboardScroll, scroll_to_if_focused};
use crate::ui_colors::UiColors;
use crate::widgets::{has_keys, show_scroll_bars};

/// The space between a row's outline and its text.
pub(crate) const INSET: f32 = 10.0;
/// From this width on, a table has all of its usual columns.
pub(crate) const ROOMY: f32 = 460.0;
const SCROLL_BAR: f32 = 8.0;

pub(crate) fn row_height(ui: &Ui) -> f32 {
    if has_keys(ui) { 34.0 } else { 38.0 }
}

#[derive(Clone, Copy)]
pub(crate) struct SelectedRow {
    pub index: usize,
    /// What the row shows, which stays the same when rows above it come and go.
    pub key: Id,
    pub extra_height: f32,
}

/// The rest of `ui`, widened so that the text of the rows lines up with what is above the table.
fn bounds(ui: &Ui) -> Rect {
    let rect = ui.available_rect_before_wrap();
    rect.with_min_x(rect.left() - INSET + 3.0).with_max_x(rect.right() + INSET)
}

/// Takes the room for the column headings. Returns the part that lines up with the text of the rows.
pub(crate) fn heading_row(ui: &mut Ui) -> Rect {
    ui.spacing_mut().item_spacing.y = 0.0;
    let (bounds, (_, row)) = (bounds(ui), ui.allocate_space(vec2(ui.available_width(), 30.0)));
    let row =
        Rect::from_x_y_ranges(bounds.left() + INSET..=bounds.right() - INSET - SCROLL_BAR, row.y_range());
    paint_divider(ui, row);
    row
}

pub(crate) fn paint_divider(ui: &Ui, row: Rect) {
    ui.painter().hline(row.x_range(), row.bottom().round() - 0.5, Stroke::new(1.0, UiColors::of(ui).line));
}

/// Fills the rest of `ui` with `count` rows. A newly selected row scrolls into view, and then holds still.
/// `draw` returns the ID of the row's button.
pub(crate) fn rows_ui(
    ui: &mut Ui,
    count: usize,
    selected: Option<SelectedRow>,
    draw: &mut dyn FnMut(&mut Ui, usize, Rect) -> Option<Id>,
) {
    let (bounds, height, memory) = (bounds(ui), row_height(ui), ui.id().with("selected row"));
    let (open, extra) = selected.map_or((usize::MAX, 0.0), |row| (row.index, row.extra_height));
    let top_of = |index: usize| index as f32 * height + if index > open { extra } else { 0.0 };
    let index_at = |y: f32| ((y / height) as usize).min(open).max(((y - extra) / height) as usize);
    let (before, offset): (Option<SelectedRow>, f32) =
        ui.data(|data| data.get_temp(memory)).unwrap_or_default();
    let is_in_view =
        |row: SelectedRow| (-height - extra..bounds.height()).contains(&(row.index as f32 * height - offset));
    let reveal = || offset.max(top_of(open + 1) - bounds.height()).min(top_of(open));
    let target = selected.and_then(|row| match before.filter(|before| before.key == row.key) {
        None => Some(reveal()),
        Some(before) if !is_in_view(before) => None,
        Some(before) if before.extra_height < extra => Some(reveal()),
        Some(before) => {
            (before.index != open).then_some(offset + (open as f32 - before.index as f32) * height)
        }
    });
    let mut area = ScrollArea::vertical().auto_shrink(false).min_scrolled_height(0.0);
    if let Some(target) = target {
        area = area.vertical_scroll_offset(target.min(top_of(count) - bounds.height()).max(0.0));
    }
    let ui = &mut ui.new_child(egui::UiBuilder::new().id_salt("rows").max_rect(bounds));
    ui.shrink_clip_rect(bounds);
    show_scroll_bars(ui);
    area.show_with_keys(ui, |ui| {
        let (_, all) = ui.allocate_space(vec2(bounds.width() - SCROLL_BAR, top_of(count)));
        let offset = bounds.top() - all.top();
        ui.data_mut(|data| data.insert_temp(memory, (selected, offset)));
        let mut buttons = Vec::new();
        // A row beyond each edge gives the Tab key somewhere to go.
        for index in index_at(offset).saturating_sub(1)..count.min(index_at(offset + bounds.height()) + 2) {
            let rows = all.top() + top_of(index)..=all.top() + top_of(index + 1);
            buttons.extend(draw(ui, index, Rect::from_x_y_ranges(all.x_range(), rows)).map(|id| (index, id)));
        }
        keep_focus(ui, memory.with("focused"), &buttons);
    });
}

/// If the row with the focus has left the view or the table, the focus goes to the row that is nearest to its place.
fn keep_focus(ui: &Ui, memory: Id, buttons: &[(usize, Id)]) {
    let focused = ui.memory(egui::Memory::focused);
    let before = ui.data(|data| data.get_temp::<(usize, Id)>(memory)).filter(|(_, id)| Some(*id) == focused);
    let nearest = || buttons.iter().min_by_key(|(index, _)| before.map(|(place, _)| index.abs_diff(place)));
    let still_here = buttons.iter().find(|(_, id)| Some(*id) == focused);
    if let Some(&(index, id)) = still_here.or_else(|| before.and(nearest())) {
        ui.data_mut(|data| data.insert_temp(memory, (index, id)));
        if still_here.is_none() {
            ui.memory_mut(|memory| memory.request_focus(id));
        }
    }
}

/// Gives screen readers the text of a cell. The first cell of a row is its button.
pub(crate) fn read_cell(
    ui: &Ui,
    row_id: Id,
    cell: Rect,
    (row, column): (usize, usize),
    text: impl FnOnce() -> String,
) {
    ui.interact(cell, row_id.with(column), Sense::hover()).reads(text).in_cell(row, column);
}

/// Paints the heading of a column that doesn't sort the table, which has this many `rows`.
pub(crate) fn plain_heading(
    ui: &Ui,
    (cell, align): (Rect, Align),
    name: &str,
    column: usize,
    rows: usize,
) -> Response {
    paint_note(ui, cell, Align2([align, Align::Center]), name);
    ui.interact(cell, ui.id().with(("heading", name)), Sense::hover())
        .reads(|| name.to_owned())
        .column_heading(column, rows)
}

/// Makes a whole row clickable. For the keyboard and screen readers, its first cell is a button called `name`.
pub(crate) fn row_button(
    ui: &Ui,
    (id, index): (Id, usize),
    (row, first_cell): (Rect, Rect),
    name: &str,
    is_selected: bool,
) -> Response {
    let whole = ui.interact(row, id.with("row"), Sense::CLICK);
    let button = scroll_to_if_focused(ui.interact(first_cell.expand2(vec2(4.0, -3.0)), id, Sense::click()));
    button.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, is_selected, name));
    let response = whole.union(button.in_cell(index, 0));
    if response.hovered() && !is_selected {
        ui.painter().rect_filled(row, 6.0, UiColors::of(ui).text.gamma_multiply(0.05));
    }
    response
}

pub(crate) fn paint_cell(ui: &Ui, cell: Rect, align: Align, text: &str, color: Color32) -> Rect {
    paint_text(ui, cell, Align2([align, Align::Center]), text, FontId::proportional(15.0), color)
}

/// A row of a short table: a name after `indent`, then right-aligned values with their widths. Long text wraps.
pub(crate) fn text_row(ui: &mut Ui, indent: f32, name: &str, values: &[(&str, f32, Color32)]) -> Response {
    let layout = |text, width, color, align| {
        wrapped(ui, text, FontId::proportional(14.0), color, vec2(width, 100.0), align)
    };
    let (mut cells, mut x) = (Vec::new(), ui.available_width());
    for &(text, width, color) in values.iter().rev() {
        cells.push((x, layout(text, width - 6.0, color, Align::Max)));
        x -= width;
    }
    cells.push((indent, layout(name, x - indent, UiColors::of(ui).text, Align::Min)));
    let height = cells.iter().map(|(_, text)| text.size().y).fold(0.0, f32::max) + 10.0;
    ui.spacing_mut().item_spacing.y = 0.0;
    let (row, response) = ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::hover());
    paint_divider(ui, row);
    for (x, text) in cells {
        ui.painter().galley(
            (row.left_center() + vec2(x, -text.size().y / 2.0)).round(),
            text,
            Color32::PLACEHOLDER,
        );
    }
    response
}
