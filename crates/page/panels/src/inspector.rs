//! The inspector, which describes the selected object.

mod limit;
mod priority;

use egui::{Align, Align2, Layout, Rect, RichText, Sense, Stroke, Ui, pos2, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::captions::glossary::about_thing;
use switchyard_view::inspector::{Act, FreeBars, InspectorView, Tone};

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::details::summary_ui;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{chip, medium_font, muted, paint_label, rule, tooltip};

/// The headline usually describes the selection. If a lab has taken it, the inspector `needs_summary`.
pub(crate) fn inspector_ui(ui: &mut Ui, view: &InspectorView, needs_summary: bool, out: &mut Outbox) {
    scrolling(ui, &mut |ui| {
        ui.spacing_mut().item_spacing.y = 10.0;
        chips_ui(ui, view);
        if needs_summary {
            summary_ui(ui, &view.headline);
        }
        ui.label(RichText::new(&view.detail).size(15.0));
        actions_ui(ui, view, |_| true, out);
        rule(ui);
        ui.scope(|ui| fields_ui(ui, view, out));
        rule(ui);
        ui.label(muted(ui, about_thing(view.thing).1));
    });
}

pub(crate) fn actions_ui(
    ui: &mut Ui,
    view: &InspectorView,
    is_shown: impl Fn(&Act) -> bool,
    out: &mut Outbox,
) {
    let open = view.opens.map(|node| ("Open node", Intent::OpenNode(Some(node))));
    let actions = view.acts.iter().filter(|act| is_shown(act)).map(|act| (&*act.words, act.intent.clone()));
    ui.horizontal_wrapped(|ui| {
        for (label, intent) in open.into_iter().chain(actions) {
            let button = Control::new(label, Look::Outlined).size(14.0).add(ui).shortcut(&intent);
            if button.tooltip(tooltip(label, &intent)).clicked() {
                out.push(intent);
            }
        }
    });
    if let Some(with) = &view.with {
        ui.label(muted(ui, with));
    }
}

pub(crate) fn fields_ui(ui: &mut Ui, view: &InspectorView, out: &mut Outbox) {
    if let Some(priority) = &view.priority {
        priority::priority_ui(ui, priority, out);
    }
    if let Some(limit) = &view.limit {
        limit::limit_ui(ui, limit, out);
    }
    facts(ui, view, out);
    if !view.evidence.is_empty() {
        ui.label(muted(ui, &view.evidence));
    }
    if let Some(bars) = &view.bars {
        free_bars(ui, bars);
    }
}

fn chips_ui(ui: &mut Ui, view: &InspectorView) {
    if view.chips.is_empty() {
        return;
    }
    ui.horizontal_wrapped(|ui| {
        for one in &view.chips {
            let colors = UiColors::of(ui);
            let color = match one.tone {
                Tone::Plain => colors.line_strong,
                Tone::Warn => colors.warn,
                Tone::Bad => colors.bad,
                Tone::Leader => colors.accent,
            };
            chip(ui, &one.words, color, one.mark);
        }
    });
}

/// The width of the left column, in logical pixels.
const LABELS: f32 = 120.0;

/// A label, and a column in which its value wraps.
pub(crate) fn field_ui(ui: &mut Ui, label: &str, value: &mut dyn FnMut(&mut Ui)) {
    ui.horizontal_top(|ui| {
        ui.allocate_ui_with_layout(vec2(LABELS, 18.0), Layout::top_down(Align::Min), |ui| {
            ui.set_min_width(LABELS);
            ui.label(muted(ui, label));
        });
        ui.vertical(value);
    });
}

fn facts(ui: &mut Ui, view: &InspectorView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 8.0;
    ui.spacing_mut().interact_size.y = 18.0;
    for facts in view.facts.chunk_by(|one, next| one.label == next.label) {
        field_ui(ui, facts[0].label, &mut |ui| {
            for fact in facts {
                let text = RichText::new(&fact.value).font(medium_font(14.0));
                let value = if fact.link.is_some() { ui.link(text) } else { ui.label(text) };
                if fact.link.is_some() && value.clicked() {
                    out.push(Intent::Select(fact.link));
                }
                if let Some(about) = &fact.about {
                    value.explained(about);
                }
            }
        });
    }
}

fn free_bars(ui: &mut Ui, bars: &FreeBars) {
    let width = ui.available_width();
    let (rect, response) = ui.allocate_exact_size(vec2(width, 32.0), Sense::hover());
    let colors = UiColors::of(ui);
    let highest = bars.free.iter().copied().max().unwrap_or(0).max(bars.need).max(1) as f32;
    let step = width / bars.free.len().max(1) as f32;
    let gap = if step > 4.0 { 1.5 } else { 0.0 };
    let painter = ui.painter();
    for (place, free) in bars.free.iter().enumerate() {
        let left = rect.left() + place as f32 * step;
        let column = |height: f32| {
            Rect::from_min_max(pos2(left, rect.bottom() - height), pos2(left + step - gap, rect.bottom()))
        };
        painter.rect_filled(column(rect.height()), 0.0, colors.panel_alt);
        if *free > 0 {
            painter.rect_filled(column(rect.height() * *free as f32 / highest), 0.0, colors.info);
        }
    }
    let y = rect.bottom() - rect.height() * bars.need as f32 / highest;
    let line = [pos2(rect.left(), y), pos2(rect.right(), y)];
    painter.extend(egui::Shape::dashed_line(&line, Stroke::new(1.2, colors.text), 3.0, 2.0));
    response.tooltip(&bars.about);
    let (below, _) = ui.allocate_exact_size(vec2(width, 14.0), Sense::hover());
    paint_label(ui, below.left_center(), Align2::LEFT_CENTER, &bars.ends.0);
    paint_label(ui, below.center(), Align2::CENTER_CENTER, &bars.about);
    paint_label(ui, below.right_center(), Align2::RIGHT_CENTER, &bars.ends.1);
}
