//! The chart with one row per queue: its quota with the admitted jobs on the left, and its pending jobs on the right.

use egui::{Rect, Sense, Stroke, Ui, WidgetInfo, WidgetType, pos2, vec2};
use switchyard_actions::words::counted;
use switchyard_queues::{JobState, Kind};
use switchyard_view::queues::{Block, QueueRow, gpu_count, merged};

use super::Choice;
use super::block::{self, LEAST_WIDTH, centered, label, note, paint_arrow, paint_box, paint_dashes, places};
use crate::access::Accessible;
use crate::control::{take_left, take_right, take_top, text_width};
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

/// With more rows than this, subtrees start out folded.
const MAX_UNFOLDED: usize = 12;
/// From this width on, names have a column of their own.
const NAME_COLUMN_FROM: f32 = 640.0;
const HEADER_HEIGHT: f32 = 30.0;
const INDENT: f32 = 14.0;

/// Where the columns are, as offsets from the left of a row.
struct Columns {
    name: f32,
    pending: f32,
    /// Pixels per GPU.
    unit: f32,
    quota_word: &'static str,
}

pub(super) fn ui(ui: &mut Ui, rows: &[QueueRow], scheduler: Kind, height: f32, choice: &mut Choice) {
    let (colors, width) = (UiColors::of(ui), ui.available_width() - 8.0);
    let shown = visible(ui, rows);
    let bars = || shown.iter().filter(|(.., is_open)| !is_open).map(|(_, row, _)| row);
    let longest =
        bars().map(|row| row.quota.max(row.holding.iter().map(|block| block.gpus).sum())).fold(1.0, f64::max);
    let name = if width >= NAME_COLUMN_FROM { 0.165 * width } else { 5.0 };
    // The gap between the two lanes has room for an arrow.
    let (pending, gap) = (0.75 * width, if width >= NAME_COLUMN_FROM { 0.2 * width } else { 0.17 * width });
    let quota_word =
        if matches!(scheduler, Kind::Volcano | Kind::VolcanoBinpack) { "Deserved" } else { "Quota" };
    let columns = Columns { name, pending, unit: (pending - gap - name) / longest as f32, quota_word };

    let headers = (shown.len() - bars().count() + 1) as f32 * HEADER_HEIGHT;
    let row_height = ((height - headers - 4.0) / bars().count().max(1) as f32).clamp(58.0, 170.0).floor();
    ui.spacing_mut().item_spacing.y = 0.0;
    let (header, _) = ui.allocate_exact_size(vec2(width, HEADER_HEIGHT), Sense::hover());
    for (offset, text) in [(name, "Admitted"), (pending, "Pending")] {
        label(ui, header.left_center() + vec2(offset, 0.0), width, text, medium_font(14.0), colors.muted);
    }
    for (position, &(index, row, is_open)) in shown.iter().enumerate() {
        let (rect, response) = ui.allocate_exact_size(
            vec2(width, if is_open { HEADER_HEIGHT } else { row_height }),
            Sense::hover(),
        );
        if !ui.is_rect_visible(rect) {
            continue;
        }
        response.reads(|| row.summary());
        if position > 0 {
            ui.painter().hline(rect.x_range(), rect.top(), Stroke::new(1.0, colors.line));
        }
        let name =
            if is_open { inline_name(ui, rect, row) } else { bar_ui(ui, index, rect, row, &columns, choice) };
        if !row.is_leaf {
            let toggle = ui.interact(name, fold_id(ui, index), Sense::click());
            toggle.widget_info(|| {
                WidgetInfo::selected(WidgetType::Button, true, is_open, format!("Expand {}", row.name))
            });
            paint_fold_mark(ui, name, row, is_open);
            if toggle.clicked() {
                ui.data_mut(|data| data.insert_temp(fold_id(ui, index), !is_open));
            }
        }
    }
}

fn fold_id(ui: &Ui, index: usize) -> egui::Id {
    ui.id().with(("fold", index))
}

/// The rows that aren't folded away, each with its index and whether the rows below it are shown.
fn visible<'a>(ui: &Ui, rows: &'a [QueueRow]) -> Vec<(usize, &'a QueueRow, bool)> {
    let (mut shown, mut hidden_below) = (Vec::new(), usize::MAX);
    for (index, row) in rows.iter().enumerate() {
        if row.depth <= hidden_below {
            let id = fold_id(ui, index);
            let is_open =
                !row.is_leaf && ui.data(|data| data.get_temp(id)).unwrap_or(rows.len() <= MAX_UNFOLDED);
            hidden_below = if is_open { usize::MAX } else { row.depth };
            shown.push((index, row, is_open));
        }
    }
    shown
}

fn dot_center(name: Rect, row: &QueueRow) -> egui::Pos2 {
    name.left_center() + vec2(6.0 + INDENT * row.depth.min(4) as f32, 0.0)
}

fn paint_fold_mark(ui: &Ui, name: Rect, row: &QueueRow, is_open: bool) {
    let corners = [vec2(-3.0, -5.0), vec2(5.0, 0.0), vec2(-3.0, 5.0)];
    let points = corners
        .map(|corner| dot_center(name, row) + if is_open { vec2(-corner.y, corner.x) } else { corner });
    ui.painter().add(egui::Shape::convex_polygon(points.into(), UiColors::of(ui).muted, Stroke::NONE));
}

/// The dot and the name. Returns where the name starts and ends.
fn paint_name(ui: &Ui, rect: Rect, row: &QueueRow, size: f32) -> (f32, f32) {
    let (colors, dot) = (UiColors::of(ui), dot_center(rect, row));
    if row.is_leaf {
        ui.painter().circle_filled(dot, size / 3.0, colors.account(row.color));
    }
    let start = dot + vec2(14.0, 0.0);
    (start.x, label(ui, start, rect.right() - start.x, &row.name, strong_font(size), colors.text))
}

/// The name and the numbers on one line. Returns the line's rectangle.
fn inline_name(ui: &Ui, line: Rect, row: &QueueRow) -> Rect {
    let (_, end) = paint_name(ui, line.with_max_x(line.center().x), row, 14.0);
    let text = row.usage();
    let at = pos2(end + 10.0, line.center().y);
    note(ui, at, line.right() - at.x, &text);
    line
}

/// Returns the rectangle of the queue's name.
fn bar_ui(
    ui: &Ui,
    index: usize,
    mut rect: Rect,
    row: &QueueRow,
    columns: &Columns,
    choice: &mut Choice,
) -> Rect {
    let (colors, unit) = (UiColors::of(ui), columns.unit);
    let has_column = columns.name > 2.0 * INDENT;
    let has_captions = has_column && rect.height() >= 96.0;
    let mut name = if has_column { rect } else { inline_name(ui, take_top(&mut rect, 26.0), row) };
    let height = (rect.height() * if has_captions { 0.41 } else { 0.62 }).min(66.0);
    let middle = rect.center().y
        + if has_captions {
            6.0
        } else if has_column {
            0.0
        } else {
            -2.0
        };
    let mut lane = Rect::from_x_y_ranges(rect.x_range(), middle - height / 2.0..=middle + height / 2.0);
    let column = take_left(&mut lane, columns.name);
    let pending = take_right(&mut lane, rect.width() - columns.pending);
    if has_column {
        name = Rect::from_center_size(column.center() - vec2(7.0, 11.0), vec2(column.width() - 14.0, 24.0));
        let (start, _) = paint_name(ui, name, row, if has_captions { 18.0 } else { 15.0 });
        for (y, gpus, state) in [(7.0, row.used, "admitted"), (21.0, row.working, "working")] {
            note(
                ui,
                pos2(start, middle + y),
                column.right() - 6.0 - start,
                &format!("{} {state}", (gpus * 10.0).round() / 10.0),
            );
        }
    }

    let quota = lane.with_max_x(lane.left() + row.quota as f32 * unit);
    let holding = merged(&row.holding, f64::from(LEAST_WIDTH / unit));
    if row.quota > 0.0 {
        paint_box(ui, quota, colors.text);
    }
    paint_loans(ui, quota, row, unit);
    let mut end = quota.right();
    for (place, job) in places(lane, unit, &holding) {
        // A block that is entirely borrowed stands clear of the box.
        let place = if place.left() > quota.right() - 1.0 { place.translate(vec2(6.0, 0.0)) } else { place };
        block::ui(ui, index, place, job, quota.right(), choice);
        end = end.max(place.right());
    }
    if has_captions {
        let (y, font) = (lane.top() - 21.0, medium_font(14.0));
        let text = format!("{}: {}", columns.quota_word, gpu_count(row.quota));
        let x = label(ui, pos2(lane.left(), y), lane.width(), &text, font.clone(), colors.text)
            .max(quota.right())
            + 10.0;
        if row.borrowed() > 0.0 {
            label(
                ui,
                pos2(x, y),
                lane.right() - x,
                &format!("Borrowed: {}", gpu_count(row.borrowed())),
                font,
                colors.muted,
            );
        }
    }

    let victims: Vec<&Block> = holding.iter().filter(|job| job.is_terminating()).collect();
    let (from, to) = (end + 12.0, pending.left() - 9.0);
    if row.pending.iter().any(|job| job.is_next) {
        paint_arrow(ui, to, from, middle, "starts next", colors.ok);
    } else if !victims.is_empty() {
        paint_arrow(ui, from, to, middle, "preempted", colors.bad);
    }
    pending_ui(ui, index, pending, row, &victims, unit, choice);
    name
}

/// Unused quota that other queues have borrowed, at the right end of the box.
fn paint_loans(ui: &Ui, quota: Rect, row: &QueueRow, unit: f32) {
    let colors = UiColors::of(ui);
    let mut left = quota.right() - row.lent.iter().map(|(_, gpus)| *gpus as f32 * unit).sum::<f32>();
    for &(color, gpus) in &row.lent {
        // One cell per GPU while they are large enough to label.
        let cells = if unit >= 36.0 { gpus.ceil() as u32 } else { 1 };
        for _ in 0..cells {
            let width = gpus as f32 * unit / cells as f32;
            let cell = Rect::from_x_y_ranges(left..=left + width, quota.y_range())
                .shrink2(vec2((width / 8.0).min(4.0), 1.0));
            paint_dashes(ui, cell, Stroke::new(1.2, colors.account(color)));
            centered(ui, cell, "lent", colors.muted);
            left += width;
        }
    }
}

/// The first pending jobs that fit, then a count of the others. Victims get an outline where they are about to be.
fn pending_ui(
    ui: &Ui,
    index: usize,
    mut lane: Rect,
    row: &QueueRow,
    victims: &[&Block],
    unit: f32,
    choice: &mut Choice,
) {
    let colors = UiColors::of(ui);
    let mut jobs: Vec<&Block> = row.pending.iter().collect();
    jobs.sort_by_key(|job| !job.is_next);
    jobs.splice(jobs.len()..jobs.len(), victims.iter().copied());
    let (font, whole) = (medium_font(14.0), lane.width());
    let reserved = text_width(ui, &format!("+{}", jobs.len()), font.clone()) + 8.0;
    for (position, job) in jobs.iter().enumerate() {
        let left = jobs.len() - position;
        let room = lane.width() - if left > 1 { reserved } else { 0.0 };
        // Pending jobs have a smaller scale, and every one is wide enough for its number.
        let width = (job.gpus as f32 * unit * 0.65)
            .max(38.0)
            .min(if jobs.len() > 1 { whole / 2.0 } else { whole })
            .min(room);
        if width < 30.0 {
            label(
                ui,
                lane.left_center() + vec2(4.0, 0.0),
                lane.width(),
                &format!("+{left}"),
                font,
                colors.muted,
            );
            ui.interact(lane, ui.id().with(("more", index)), Sense::hover())
                .tooltip(format!("{} pending", counted(left as u64, "more job")));
            return;
        }
        let place = take_left(&mut lane, width);
        if job.state == JobState::Pending {
            block::ui(ui, index, place, job, f32::MAX, choice);
        } else {
            paint_dashes(ui, place.shrink2(vec2(3.0, 0.0)), Stroke::new(1.5, colors.line_strong));
            centered(ui, place, &job.label, colors.muted);
        }
    }
}
