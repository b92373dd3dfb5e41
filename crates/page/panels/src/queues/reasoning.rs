//! The scheduler's steps for the chosen job, and the list of recent decisions.

use egui::{Align, Align2, FontId, Rect, Sense, Stroke, Ui, WidgetInfo, WidgetType, vec2};
use switchyard_controls::intent::Intent;
use switchyard_queues::{Step, StepKind};
use switchyard_view::queues::QueuesView;

use super::Choice;
use crate::access::Accessible;
use crate::control::wrapped;
use crate::focus::scroll_to_if_focused;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, muted, strong};

const RECENT_DECISIONS: usize = 8;
/// The room for a step's number.
const NUMBER_WIDTH: f32 = 46.0;

/// Paints the card behind the reasoning, and returns its inside.
pub(super) fn paint_card(ui: &Ui, rect: Rect) -> Rect {
    ui.painter().rect_filled(rect, 8.0, UiColors::of(ui).panel);
    rect.shrink2(vec2(8.0, 12.0))
}

/// With `history`, recent decisions are listed too, and choosing one rewinds to it.
pub(super) fn ui(ui: &mut Ui, view: &QueuesView, choice: &mut Choice, history: Option<&mut Outbox>) {
    let explanations = view.explanations(choice.job);
    let project = view.scheduler.project();
    if explanations.is_empty() {
        heading(ui, &format!("How {project} decided"));
        ui.label(muted(ui, "No job is pending, and nothing has been decided yet."));
    }
    let count: usize = explanations.iter().map(|explanation| explanation.steps.len()).sum();
    // Steps spread out to fill a tall card.
    let padding =
        ((ui.clip_rect().height() - 40.0) / count.max(1) as f32 / 2.0 - 22.0).clamp(4.0, 13.0).floor();
    ui.spacing_mut().item_spacing.y = 0.0;
    let mut index = 0;
    for explanation in &explanations {
        let title = match &explanation.at {
            Some(_) if choice.job.is_none() && history.is_none() => format!("How {project} decided"),
            Some((_, time)) => format!("{} at {time}", explanation.title),
            None => explanation.title.clone(),
        };
        heading(ui, &title);
        for (number, step) in (1..).zip(&explanation.steps) {
            let this = Some((index, step.job));
            let row = step_ui(ui, number, step, choice.step == this, padding);
            if row.clicked() || row.gained_focus() {
                choice.step = this;
            }
            index += 1;
        }
        ui.add_space(8.0);
    }
    let Some(out) = history.filter(|_| !view.decisions.is_empty()) else { return };
    heading(ui, "Recent decisions");
    for decision in view.decisions.iter().take(RECENT_DECISIONS) {
        let Some((at, time)) = &decision.at else { continue };
        let button =
            egui::Button::new((muted(ui, time), &decision.title)).frame_when_inactive(false).truncate();
        if ui.add(button).explained("Go back to this decision").clicked() {
            *choice = Choice { job: Some(decision.job), step: None };
            out.extend([Intent::Pause, Intent::Seek { secs: at.as_secs_f64() }]);
        }
    }
}

fn heading(ui: &mut Ui, text: &str) {
    egui::Frame::new().inner_margin(egui::Margin { left: 10, right: 0, top: 0, bottom: 8 }).show(ui, |ui| {
        ui.label(strong(text, 16.0).color(UiColors::of(ui).text)).heading();
    });
}

fn step_ui(ui: &mut Ui, number: usize, step: &Step, is_chosen: bool, padding: f32) -> egui::Response {
    let (colors, width) = (UiColors::of(ui), ui.available_width());
    let color = match step.kind {
        StepKind::Evict | StepKind::NoQuota | StepKind::NoRoom => colors.bad,
        StepKind::Start => colors.ok,
        _ => colors.text,
    };
    let room = vec2(width - NUMBER_WIDTH - 6.0, f32::MAX);
    let text = wrapped(ui, &step.text, medium_font(15.0), color, room, Align::Min);
    let detail = wrapped(ui, &step.detail, FontId::proportional(14.0), colors.muted, room, Align::Min);
    let height = text.size().y + 2.0 + detail.size().y + 2.0 * padding;
    let (rect, response) = ui.allocate_exact_size(vec2(width, height), Sense::click());
    response.widget_info(|| {
        WidgetInfo::selected(
            WidgetType::Button,
            true,
            is_chosen,
            format!("{number}. {} {}", step.text, step.detail),
        )
    });
    let painter = ui.painter();
    if is_chosen || response.hovered() {
        painter.rect_filled(rect, 6.0, if is_chosen { colors.raised } else { colors.panel_alt });
    }
    let center = rect.min + vec2(22.0, padding + 13.0);
    painter.circle_stroke(
        center,
        12.0,
        Stroke::new(1.3, if color == colors.text { colors.line_strong } else { color }),
    );
    painter.text(center, Align2::CENTER_CENTER, number.to_string(), medium_font(14.0), colors.muted);
    let at = (rect.min + vec2(NUMBER_WIDTH, padding)).round();
    painter.galley(at + vec2(0.0, text.size().y + 2.0), detail, colors.muted);
    painter.galley(at, text, color);
    scroll_to_if_focused(response)
}
