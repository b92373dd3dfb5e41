//! Gantt rows by job. There may be thousands, so only visible rows are built and drawn.

use egui::text::{LayoutJob, TextWrapping};
use egui::{
    Align2, CornerRadius, Id, Painter, Rect, Response, ScrollArea, Sense, Stroke, StrokeKind, Ui, UiBuilder,
    WidgetInfo, WidgetType, pos2, vec2,
};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_view::gantt::{JobLane, JobLanes, Kind};

use super::{Scale, backfilled_mark, block, span_of, told};
use crate::charts::time_of;
use crate::control::{Control, Look};
use crate::focus::scroll_to_if_focused;
use crate::outbox::Outbox;
use crate::overflow::note_overflow;
use crate::tooltip::HasTooltip;
use crate::ui_colors::{UiColors, ink_on};
use crate::widgets::{has_keys, medium_font};

/// Width of the job ID column.
pub(super) const NAMES: f32 = 58.0;
/// Row height when using a mouse. `TALL_LANE` is for touch.
const LANE: f32 = 22.0;
const TALL_LANE: f32 = 28.0;
/// The fraction of visible rows given to started jobs, until the user scrolls.
const STARTED: f32 = 0.6;

pub(super) fn lanes_ui(
    ui: &mut Ui,
    view: &JobLanes,
    scale: &Scale,
    selected: Option<Thing>,
    out: &mut Outbox,
) {
    let whole = Rect::from_min_max(pos2(scale.lanes.left() - NAMES, scale.lanes.top()), scale.lanes.max);
    let height = if has_keys(ui) { LANE } else { TALL_LANE };
    // Shrink the rows slightly if that makes them all fit.
    let fitted = whole.height() / view.len().max(1) as f32;
    let height = if (0.875 * height..height).contains(&fitted) { fitted.floor() } else { height };
    let started = (view.len() - view.waiting()) as f32 * height;
    let most = (view.len() as f32 * height - whole.height()).max(0.0);
    let at_now = (started - whole.height() * STARTED).clamp(0.0, most);
    // Stop scrolling automatically once the user has scrolled.
    let id = Id::new("gantt held");
    let held = ui.data(|data| data.get_temp(id)).unwrap_or(false);
    ui.scope_builder(UiBuilder::new().max_rect(whole), |ui| {
        ui.spacing_mut().item_spacing.y = 0.0;
        let mut area = ScrollArea::vertical().id_salt("gantt jobs").auto_shrink(false);
        if !held {
            area = area.vertical_scroll_offset(at_now);
        }
        let shown = area.show_rows(ui, height, view.len(), |ui, range| {
            for lane in range.filter_map(|lane| view.lane(lane)) {
                let size = vec2(ui.available_width(), height);
                let (rect, response) = ui.allocate_exact_size(size, Sense::click());
                let response = scroll_to_if_focused(response);
                lane_ui(ui, &lane, (rect, &response), scale, selected == Some(Thing::Job(lane.job)));
                if response.clicked() {
                    out.push(Intent::Select(Some(Thing::Job(lane.job))));
                }
                response.lazy_tooltip(|| about(&lane));
            }
        });
        note_overflow(ui, &shown);
        let scrolled = (shown.state.offset.y - at_now).abs() > 0.5;
        if scrolled && !held {
            ui.data_mut(|data| data.insert_temp(id, true));
        }
    });
    if held {
        let button = Rect::from_min_size(scale.lanes.right_bottom() - vec2(114.0, 42.0), vec2(100.0, 36.0));
        if Control::new("Back to now", Look::Raised).size(14.0).show(ui, id, button).clicked() {
            ui.data_mut(|data| data.insert_temp(id, false));
        }
    }
}

fn lane_ui(ui: &Ui, lane: &JobLane, (rect, response): (Rect, &Response), scale: &Scale, selected: bool) {
    let colors = UiColors::of(ui);
    response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, selected, about(lane)));
    let all = ui.painter();
    if selected || response.hovered() || response.has_focus() {
        all.rect_filled(rect, CornerRadius::ZERO, colors.raised);
    }
    let color = if lane.attempt == 0 { colors.muted } else { colors.text };
    let name = pos2(scale.lanes.left() - 6.0, rect.center().y);
    all.text(name, Align2::RIGHT_CENTER, &lane.name, medium_font(14.0), color);
    let painter = all.with_clip_rect(all.clip_rect().intersect(scale.lanes));
    for stretch in &lane.stretches {
        let (left, right) = (scale.x(stretch.hours.0), scale.x(stretch.hours.1));
        let bar = Rect::from_min_max(
            pos2(left, rect.top() + 1.5),
            pos2(right.max(left + 1.5), rect.bottom() - 1.5),
        );
        block(&painter, bar, stretch.kind, colors.account(lane.account), colors);
        if selected {
            painter.rect_stroke(bar, CornerRadius::ZERO, Stroke::new(1.5, colors.text), StrokeKind::Inside);
        }
        if lane.backfilled && matches!(stretch.kind, Kind::Ran | Kind::Runs) {
            backfilled_mark(&painter, bar, colors);
        }
    }
    words(&painter, lane, rect, scale, colors);
}

/// Draws the text that accompanies a row's bars.
fn words(painter: &Painter, lane: &JobLane, rect: Rect, scale: &Scale, colors: &UiColors) {
    let middle = rect.center().y;
    // Text that doesn't fit ends in an ellipsis; the tooltip has all of it.
    let write = |x: f32, align: Align2, words: &str, color| {
        let room =
            if align == Align2::LEFT_CENTER { scale.lanes.right() - x } else { x - scale.lanes.left() };
        let mut job = LayoutJob::simple_singleline(words.to_owned(), medium_font(14.0), color);
        job.wrap = TextWrapping::truncate_at_width(room);
        let words = painter.layout_job(job);
        if room >= 24.0 {
            painter.galley(align.anchor_size(pos2(x, middle), words.size()).min, words, color);
        }
    };
    match lane.stretches.as_slice() {
        // The start time is unknown, so show the pending reason.
        [] => write(scale.lanes.left() + 6.0, Align2::LEFT_CENTER, &lane.why, colors.muted),
        [first, ..] if first.hours.0 > scale.window.1 => {
            // The time is rounded up to the minute, as in the job list.
            let at = time_of((first.hours.0 * 60.0).ceil() / 60.0, &(0.0..=1.0));
            // The text ends before the reservation's dashed line if that would cross it.
            let edge = scale.lanes.right() - 16.0;
            let line = scale.shadow.map(|at| scale.x(at)).filter(|x| (edge - 100.0..edge + 4.0).contains(x));
            write(
                line.map_or(edge, |x| x - 6.0),
                Align2::RIGHT_CENTER,
                &format!("expected at {at}"),
                colors.muted,
            );
        }
        [first, ..] if first.kind == Kind::Reserved => {
            let bar = scale.x(first.hours.0).max(scale.lanes.left());
            if scale.lanes.right() - bar > 66.0 {
                write(bar + 6.0, Align2::LEFT_CENTER, "reserved", colors.text);
            }
        }
        [first, ..] if lane.attempt > 1 => {
            let left = scale.x(first.hours.0).max(scale.lanes.left());
            let room = scale.x(first.hours.1) - left;
            let color = colors.account(lane.account);
            let color = if first.kind == Kind::Runs { ink_on(color) } else { colors.text };
            if room > 80.0 {
                write(left + 14.0, Align2::LEFT_CENTER, &format!("attempt {}", lane.attempt), color);
            }
        }
        _ => {}
    }
}

fn about(lane: &JobLane) -> String {
    let mut lines = vec![format!("Job {}", lane.name)];
    if lane.attempt > 1 {
        lines.push(format!("Attempt {}", lane.attempt));
    }
    for stretch in &lane.stretches {
        lines.push(format!("{} from {}", told(stretch.kind, lane.backfilled), span_of(stretch.hours)));
    }
    if !lane.why.is_empty() {
        lines.push(lane.why.clone());
    }
    lines.join("\n")
}
