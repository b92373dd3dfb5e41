//! What a lab's step has besides its caption and its buttons: the reply to a guess, settings, tables and goals.

use egui::{Align, Button, Frame, Label, Layout, Rect, RichText, Sense, Stroke, Ui, Vec2, vec2};
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_actions::mark::Mark;
use switchyard_lessons::lab::{Control, LabView, Measured};

use super::answers::{quiz_ui, verdict_ui};
use super::steps::answers_fit_in_bar;
use crate::access::Accessible;
use crate::control::text_width;
use crate::focus::scroll_to_if_focused;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, muted, small, strong, strong_font};

/// The width of a column of numbers, where there are two.
const COLUMN: f32 = 70.0;

/// `has_strip` says that the verdict on a guess has a place of its own, above the buttons.
pub(crate) fn has_worksheet(view: &LabView, has_strip: bool) -> bool {
    view.note.is_some()
        || view.reply.is_some() && !(has_strip && view.verdict.is_some())
        || view.measured.is_some()
        || !answers_fit_in_bar(view)
        || !(view.hint.is_empty()
            && view.settings.is_empty()
            && view.rows.is_empty()
            && view.reading.is_empty()
            && view.goals.is_empty())
}

pub(crate) fn worksheet_ui(ui: &mut Ui, view: &LabView, has_strip: bool, out: &mut Outbox) {
    ui.spacing_mut().item_spacing = vec2(6.0, 8.0);
    if let Some((words, back)) = &view.note {
        well(ui, &mut |ui| {
            ui.label(*words);
            button(ui, Button::new(&back.text), back, out);
        });
    }
    if let Some(quiz) = &view.quiz {
        quiz_ui(ui, view, quiz, out);
        return reading_ui(ui, &view.reading, out);
    }
    for answer in view.answers.iter().filter(|_| !answers_fit_in_bar(view)) {
        let wide = Button::new(&answer.text).right_text("").wrap().min_size(vec2(ui.available_width(), 30.0));
        button(ui, wide, answer, out);
    }
    // Above the reply, so that they don't move when choosing one changes it.
    settings(ui, view, out);
    if !has_strip {
        verdict_ui(ui, view, None);
    }
    if let Some((answer, reply)) = view.reply.as_ref().filter(|_| view.verdict.is_none()) {
        well(ui, &mut |ui| {
            ui.label(small(ui, format!("Your answer: {answer}")));
            ui.label(RichText::new(reply).size(15.0));
        });
    }
    table(ui, &view.columns, &view.rows);
    view.goals.iter().for_each(|(words, is_met)| goal(ui, words, *is_met));
    if let Some(measured) = &view.measured {
        measured_ui(ui, measured);
    }
    reading_ui(ui, &view.reading, out);
    if !view.hint.is_empty() {
        ui.label(small(ui, view.hint));
    }
}

fn reading_ui(ui: &mut Ui, reading: &[(String, String)], out: &mut Outbox) {
    if reading.is_empty() {
        return;
    }
    well(ui, &mut |ui| {
        ui.label(strong("Further reading", 12.0)).heading();
        for (number, (title, address)) in reading.iter().enumerate() {
            // Anyone can share a lab, so the reader sees where a link leads.
            if ui.link(title).explained(address).clicked() {
                out.push(Intent::Lab(LabIntent::Read(number)));
            }
            ui.label(small(ui, address.split('/').nth(2).unwrap_or(address)));
        }
    });
}

fn button(ui: &mut Ui, button: Button<'_>, control: &Control, out: &mut Outbox) {
    if scroll_to_if_focused(ui.add(button)).clicked() {
        out.push(control.intent.clone());
    }
}

fn well(ui: &mut Ui, content: &mut dyn FnMut(&mut Ui)) {
    Frame::new().fill(UiColours::of(ui).raised).corner_radius(6).inner_margin(8).show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.spacing_mut().item_spacing.y = 3.0;
        content(ui);
    });
}

/// A row of buttons for each setting, which wraps in a narrow panel.
fn settings(ui: &mut Ui, view: &LabView, out: &mut Outbox) {
    if view.settings.is_empty() {
        return;
    }
    ui.scope(|ui| {
        let (colors, height) = (UiColours::of(ui), if has_keys(ui) { 24.0 } else { 34.0 });
        let spacing = ui.spacing_mut();
        (spacing.interact_size.y, spacing.item_spacing, spacing.button_padding) =
            (height, vec2(4.0, 4.0), vec2(7.0, 1.0));
        for (label, options) in &view.settings {
            ui.horizontal_top(|ui| {
                let name = vec2(COLUMN, height);
                ui.allocate_ui_with_layout(name, Layout::left_to_right(Align::Center), |ui| {
                    ui.set_min_size(name);
                    ui.add(Label::new(muted(ui, label)).truncate());
                });
                ui.horizontal_wrapped(|ui| {
                    for option in options {
                        let (ink, fill) = if option.is_main {
                            (colors.panel, colors.text)
                        } else if option.is_used {
                            (colors.muted, colors.panel)
                        } else {
                            (colors.text, colors.raised)
                        };
                        let button = Button::new(RichText::new(&option.text).size(13.0).color(ink));
                        let button =
                            button.selected(option.is_main).fill(fill).wrap_mode(egui::TextWrapMode::Extend);
                        let used = if option.is_used { " (used)" } else { "" };
                        let response = ui.add(button).named(|| format!("{label}: {}{used}", option.text));
                        if option.is_used {
                            let badge = Rect::from_center_size(
                                response.rect.right_top() + vec2(-3.0, 3.0),
                                Vec2::splat(9.0),
                            );
                            ui.painter().circle_filled(badge.center(), 6.5, colors.panel);
                            paint_mark(ui.painter(), badge, Mark::Check, colors);
                        }
                        if response.clicked() {
                            out.push(option.intent.clone());
                        }
                    }
                });
            });
        }
    });
}

fn cell(ui: &mut Ui, width: f32, align: Align, text: RichText) -> egui::Response {
    ui.allocate_ui_with_layout(vec2(width, 16.0), Layout::top_down(align), |ui| {
        ui.set_width(width);
        ui.label(text)
    })
    .inner
}

/// Labels on the left, figures on the right; those of this run are strong.
fn table(ui: &mut Ui, columns: &[String], rows: &[Vec<String>]) {
    if rows.is_empty() {
        return;
    }
    // A single column grows with its values, as long as the labels keep their room.
    let widest = |column: usize| {
        rows.iter()
            .filter_map(|row| row.get(column))
            .map(|text| text_width(ui, text, strong_font(13.5)))
            .fold(0.0, f32::max)
    };
    let width = if columns.is_empty() {
        (widest(1) + 2.0).min(ui.available_width() - widest(0) - 8.0).max(1.7 * COLUMN)
    } else {
        COLUMN
    };
    let labels = (ui.available_width() - columns.len().max(1) as f32 * width).max(COLUMN);
    ui.scope(|ui| {
        ui.spacing_mut().item_spacing = vec2(0.0, 2.0);
        if !columns.is_empty() {
            ui.horizontal_top(|ui| {
                ui.add_space(labels);
                for head in columns {
                    cell(ui, width, Align::Max, small(ui, head));
                }
            });
        }
        for row in rows {
            ui.horizontal_top(|ui| {
                for (place, words) in row.iter().enumerate() {
                    let shown = match place {
                        0 => cell(ui, labels, Align::Min, muted(ui, words)),
                        1 => cell(ui, width, Align::Max, strong(words, 13.5)),
                        _ => cell(ui, width, Align::Max, muted(ui, words).size(13.5)),
                    };
                    if let Some(head) = place.checked_sub(1).and_then(|column| columns.get(column)) {
                        shown.named(|| format!("{head}: {words}"));
                    }
                }
            });
        }
    });
}

fn goal(ui: &mut Ui, words: &str, is_met: bool) {
    ui.horizontal_top(|ui| {
        let colours = UiColours::of(ui);
        let (rect, mark) = ui.allocate_exact_size(Vec2::splat(16.0), Sense::hover());
        mark.reads(|| if is_met { "Met:" } else { "Not met:" }.to_owned());
        if is_met {
            paint_mark(ui.painter(), rect, Mark::Check, colours);
        } else {
            ui.painter().circle_stroke(rect.center(), 5.0, Stroke::new(1.2, colours.muted));
        }
        ui.add(Label::new(RichText::new(words).color(if is_met { colours.ok } else { colours.text })).wrap());
    });
}

fn measured_ui(ui: &mut Ui, measured: &Measured) {
    well(ui, &mut |ui| {
        ui.label(strong("Measured", 12.0)).heading();
        ui.label(RichText::new(&measured.text).size(12.5));
        let rows: Vec<_> =
            measured.rows.iter().map(|(label, value, _)| vec![label.clone(), value.clone()]).collect();
        table(ui, &[], &rows);
        ui.spacing_mut().interact_size.y = 18.0;
        let id = egui::Id::new(("lab command", &measured.commands));
        let is_open = ui.data(|data| data.get_temp(id)).unwrap_or(false);
        let commands = measured.commands.join("\n");
        if ui.link(if is_open { "Copy the command" } else { "Show the command" }).clicked() {
            if is_open {
                ui.ctx().copy_text(commands.clone());
            }
            ui.data_mut(|data| data.insert_temp(id, true));
        }
        if is_open {
            ui.label(muted(ui, commands).monospace().size(12.0));
        }
    });
}
