//! Lays out Jobs by hand: the table beside the rack, and the Gantt chart below both. A small page has no room for the rack.

mod table;

use egui::{Context, Frame, Rangef, Rect, Sense, Stroke, StrokeKind, Ui, vec2};
use switchyard_view::scenes::TableView;

pub(crate) use self::table::job_heading;
use crate::access::Accessible;
use crate::control::{take_bottom, take_right, take_top};
use crate::outbox::Outbox;
use crate::page::{PageView, area};
use crate::scene_layout::{StripRoom, seek_ui};
use crate::ui_colors::UiColors;
use crate::{drawing, html};

/// The rack and the table need this much room together.
const WITH_RACK: egui::Vec2 = vec2(820.0, 330.0);
/// In less width than this, the chart goes above the table.
const NARROW: f32 = 520.0;

/// Takes the room for the chart and the table from `free`, and returns where the time axis is.
pub(crate) fn areas(
    ctx: &Context,
    (view, table): (&PageView, &TableView),
    room: StripRoom,
    free: &mut Rect,
    out: &mut Outbox,
) -> Option<Rangef> {
    let (strip, colors) = (view.scene.strip.as_ref()?, UiColors::of_context(ctx));
    let has_rack = free.width() >= WITH_RACK.x && free.height() >= WITH_RACK.y;
    let (is_narrow, margin) = (free.width() < NARROW, if has_rack { 24.0 } else { 8.0 });
    let share = if table.solved.table.nodes > 6 {
        0.48
    } else if has_rack {
        0.38
    } else {
        0.33
    };
    let height = strip.height.min(share * free.height()).max(112.0).min(free.height()).round();
    let mut rest = *free;
    let chart = if is_narrow { take_top(&mut rest, height) } else { take_bottom(&mut rest, height) };
    let mut sheet = rest;
    if has_rack {
        sheet = take_right(&mut rest, (0.58 * free.width()).clamp(540.0, 900.0).round());
        *free = rest;
    }
    let card = |place: Rect, left: f32| {
        Rect::from_min_max(
            place.min + vec2(left, 0.0),
            place.max - vec2(if room.has_lead { margin } else { 8.0 }, if has_rack { 12.0 } else { 8.0 }),
        )
    };
    let (frame, mut time_axis) = (Frame::new().fill(colors.backdrop), None);
    if sheet.height() >= 1.0 {
        area(ctx, "jobs", sheet, frame, |ui| {
            let place = card(sheet, if has_rack { 0.0 } else { margin });
            if place.height() >= 40.0 {
                let has_policies = room.has_lead && !view.location.has_slides();
                html::show(ui, "jobs", place, table::sheet(ui, table, room.is_interactive, has_policies));
            }
        });
    }
    area(ctx, "strip", chart, frame, |ui| {
        let card = card(chart, margin);
        ui.painter().rect(card, 9.0, colors.panel, Stroke::new(1.0, colors.line), StrokeKind::Inside);
        let inner = card.shrink2(if has_rack { vec2(12.0, 7.0) } else { vec2(6.0, 3.0) });
        let mut canvas = drawing::canvas(ui, inner);
        if has_rack {
            canvas.font = if view.location.has_slides() { 17.0 } else { 14.0 };
        }
        let plot = strip.chart.draw(&mut canvas).plot;
        let mut cells = html::Cells::new(ui);
        drawing::add(&mut cells, canvas);
        cells.show("strip");
        ui.interact(inner, ui.id().with("chart"), Sense::hover()).picture(|| strip.chart.description());
        if room.is_interactive {
            time_axis = seek_ui(ui, strip, plot.into(), view.timeline.shown, out);
        }
    });
    time_axis
}

/// The mean wait under each policy, below the leading number.
pub(crate) fn policies_ui(ui: &Ui, table: &TableView, room: Rect) {
    if room.height() >= 48.0 {
        html::show(ui, "policies", room, table::policies(table));
    }
}
