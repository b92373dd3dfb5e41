//! The inspector, which describes the selected object.

mod limit;
mod priority;

use egui::{Align, Align2, Layout, Rect, RichText, ScrollArea, Sense, Stroke, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_view::captions::glossary::about_thing;
use switchyard_view::inspector::{FreeBars, InspectorView, Tone};

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{
    chip, close_at_right, intent_button, medium_font, muted, paint_label, rule, strong, swatch,
};

pub(crate) fn inspector_ui(ui: &mut Ui, view: &InspectorView, out: &mut Outbox) {
    title(ui, view, out);
    if let Some(with) = &view.with {
        ui.label(muted(ui, with));
    }
    rule(ui);
    ScrollArea::vertical().auto_shrink([false, true]).show_with_keys(ui, |ui| {
        ui.spacing_mut().item_spacing.y = 6.0;
        ui.label(strong(&view.headline, 15.5));
        ui.label(&view.detail);
        if !view.evidence.is_empty() {
            ui.label(muted(ui, &view.evidence));
        }
        if let Some(priority) = &view.priority {
            priority::priority_ui(ui, priority, out);
        }
        if let Some(limit) = &view.limit {
            limit::limit_ui(ui, limit, out);
        }
        if let Some(bars) = &view.bars {
            free_bars(ui, bars);
        }
        ui.add_space(2.0);
        rule(ui);
        facts(ui, view, out);
        rule(ui);
        ui.horizontal_wrapped(|ui| {
            if let Some(node) = view.opens {
                intent_button(ui, "Open node", Intent::OpenNode(Some(node)), out);
            }
            for act in &view.acts {
                intent_button(ui, &act.words, act.intent.clone(), out);
            }
        });
        ui.label(muted(ui, about_thing(view.thing).1));
    });
}

fn title(ui: &mut Ui, view: &InspectorView, out: &mut Outbox) {
    ui.horizontal(|ui| {
        if let Some(account) = view.account {
            swatch(ui, UiColours::of(ui).account(account), 12.0);
        }
        ui.label(strong(&view.title, 16.0)).heading();
        if close_at_right(ui) {
            out.push(Intent::Select(None));
        }
    });
    if view.chips.is_empty() {
        return;
    }
    ui.horizontal_wrapped(|ui| {
        for one in &view.chips {
            let colours = UiColours::of(ui);
            let colour = match one.tone {
                Tone::Plain => colours.line_strong,
                Tone::Warn => colours.warn,
                Tone::Bad => colours.bad,
                Tone::Leader => colours.accent,
            };
            chip(ui, &one.words, colour, one.mark);
        }
    });
}

/// The width of the left column, in logical pixels.
const LABELS: f32 = 100.0;

fn facts(ui: &mut Ui, view: &InspectorView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 4.0;
    ui.spacing_mut().interact_size.y = 18.0;
    let mut last = "";
    for fact in &view.facts {
        ui.horizontal_top(|ui| {
            // Don't repeat the label on consecutive rows.
            let label = if fact.label == last { "" } else { fact.label };
            ui.allocate_ui_with_layout(vec2(LABELS, 18.0), Layout::left_to_right(Align::Min), |ui| {
                ui.set_min_width(LABELS);
                ui.label(muted(ui, label));
            });
            // Use a separate column so that long values wrap within it.
            ui.vertical(|ui| {
                let words = RichText::new(&fact.value).font(medium_font(13.0));
                match fact.link {
                    Some(thing) => {
                        if ui.add(egui::Link::new(words)).clicked() {
                            out.push(Intent::Select(Some(thing)));
                        }
                    }
                    None => {
                        let value = ui.add(egui::Label::new(words).wrap());
                        if let Some(about) = &fact.about {
                            value.explained(about);
                        }
                    }
                }
            });
        });
        last = fact.label;
    }
}

fn free_bars(ui: &mut Ui, bars: &FreeBars) {
    let width = ui.available_width();
    let (rect, response) = ui.allocate_exact_size(vec2(width, 32.0), Sense::hover());
    let colours = UiColours::of(ui);
    let highest = bars.free.iter().copied().max().unwrap_or(0).max(bars.need).max(1) as f32;
    let step = width / bars.free.len().max(1) as f32;
    let gap = if step > 4.0 { 1.5 } else { 0.0 };
    let painter = ui.painter();
    for (place, free) in bars.free.iter().enumerate() {
        let left = rect.left() + place as f32 * step;
        let column = |height: f32| {
            Rect::from_min_max(pos2(left, rect.bottom() - height), pos2(left + step - gap, rect.bottom()))
        };
        painter.rect_filled(column(rect.height()), 0.0, colours.panel_alt);
        if *free > 0 {
            painter.rect_filled(column(rect.height() * *free as f32 / highest), 0.0, colours.info);
        }
    }
    let y = rect.bottom() - rect.height() * bars.need as f32 / highest;
    let line = [pos2(rect.left(), y), pos2(rect.right(), y)];
    painter.extend(egui::Shape::dashed_line(&line, Stroke::new(1.2, colours.text), 3.0, 2.0));
    response.on_hover_text(&bars.about);
    let (below, _) = ui.allocate_exact_size(vec2(width, 14.0), Sense::hover());
    paint_label(ui, below.left_center(), Align2::LEFT_CENTER, &bars.ends.0);
    paint_label(ui, below.center(), Align2::CENTER_CENTER, &bars.about);
    paint_label(ui, below.right_center(), Align2::RIGHT_CENTER, &bars.ends.1);
}
