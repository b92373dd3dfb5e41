//! The card of a lab's step.

use egui::{Align, Button, Frame, Label, Layout, ProgressBar, RichText, Sense, Stroke, Ui, Vec2, vec2};
use switchyard_view::baseline::BaselineView;
use switchyard_view::intent::Intent;
use switchyard_view::lab::{Control, LabIntent, LabView, Measured};
use switchyard_view::mark::Mark;
use switchyard_view::panel_layout::LOW;

use crate::access::{Accessible, group};
use crate::baseline;
use crate::focus::scroll_to_if_focused;
use crate::marks::{Icon, paint_mark};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, icon_button, medium_font, muted, rule, small, strong};

/// The width of a column of figures, where there are two.
const COLUMN: f32 = 58.0;

/// The step, in place of the page's card. A figure is there for its lab, so in one it can't be left.
pub fn lab_ui(
    ui: &mut Ui,
    view: &LabView,
    baseline: Option<&BaselineView>,
    in_figure: bool,
    out: &mut Outbox,
) {
    group(ui, || "Lab".to_owned());
    // On a low page, a tuning's button would be below the edge.
    let is_tight = !view.settings.is_empty()
        && if in_figure { !has_keys(ui) } else { ui.ctx().content_rect().height() < LOW };
    let is_column = in_figure && has_keys(ui);
    // Words alone would be lost in a figure's column, beside an article's larger type.
    let is_airy = is_column
        && view.rows.is_empty()
        && view.answers.is_empty()
        && view.reply.is_none()
        && view.measured.is_none()
        && view.buttons.len() < 3
        && !view.shows_baseline;
    let (size, gap) = match () {
        () if is_tight => (14.0, 3.0),
        () if is_airy => (17.0, 12.0),
        () if view.settings.is_empty() && view.measured.is_none() => (15.0, 7.0),
        () => (14.0, 7.0),
    };
    ui.spacing_mut().item_spacing = vec2(6.0, gap);
    let hands_on_focus = begin_step(ui, view);
    header(ui, view, in_figure, out);
    if let Some((words, back)) = &view.note {
        well(ui, &mut |ui| {
            ui.label(*words);
            button(ui, back, out);
        });
    }
    ui.label(if view.answers.is_empty() {
        RichText::new(&view.text).size(size)
    } else {
        strong(&view.text, size)
    });
    if !view.hint.is_empty() && !is_tight {
        ui.label(small(ui, view.hint));
    }
    let mut first = answers(ui, &view.answers, in_figure && !is_column, out);
    settings(ui, view, out);
    table(ui, &view.columns, &view.rows);
    view.goals.iter().for_each(|(words, is_met)| goal(ui, words, *is_met));
    // Beside a large terminal a low card has no room for both, and the buttons must be seen.
    let is_reply_last = view.needs_terminal && (ui.ctx().content_rect().height() < LOW || !has_keys(ui));
    if !is_reply_last {
        reply(ui, view);
    }
    if let Some(measured) = &view.measured {
        measured_ui(ui, measured);
    }
    if let Some(progress) = view.progress {
        ui.add(ProgressBar::new(progress).desired_height(4.0).fill(UiColours::of(ui).info))
            .named(|| "Time of this step".into());
    }
    ui.horizontal_wrapped(|ui| {
        for control in &view.buttons {
            first.get_or_insert(button(ui, control, out));
        }
    });
    if let Some(first) = first.filter(|_| hands_on_focus) {
        first.request_focus();
    }
    if is_reply_last {
        reply(ui, view);
    }
    // Below the buttons, which would move under the pointer when it appears.
    if let Some(baseline) = baseline.filter(|_| view.shows_baseline) {
        rule(ui);
        baseline::table_ui(ui, baseline);
    }
    let has_focus = ui.memory(egui::Memory::focused).and_then(|id| ui.ctx().read_response(id));
    let has_focus = has_focus.is_some_and(|control| control.layer_id == ui.layer_id());
    ui.data_mut(|data| data.insert_temp(memory_id(), (step_id(view), has_focus)));
}

fn reply(ui: &mut Ui, view: &LabView) {
    if let Some((answer, reply)) = &view.reply {
        well(ui, &mut |ui| {
            ui.label(small(ui, format!("You said: {answer}")));
            ui.label(reply);
        });
    }
}

/// One below the other, or `in_rows` where height is scarce. Returns the first.
fn answers(ui: &mut Ui, answers: &[Control], in_rows: bool, out: &mut Outbox) -> Option<egui::Response> {
    const SHORT: usize = 36;
    let in_rows = in_rows && answers.iter().map(|answer| answer.text.len()).max()? <= SHORT;
    let mut first = None;
    let mut add = |ui: &mut Ui| {
        for answer in answers {
            let button = Button::new(&answer.text);
            let response = scroll_to_if_focused(ui.add(match in_rows {
                true => button.wrap_mode(egui::TextWrapMode::Extend),
                false => button.right_text("").wrap().min_size(vec2(ui.available_width(), 30.0)),
            }));
            if response.clicked() {
                out.send(answer.intent.clone());
            }
            first.get_or_insert(response);
        }
    };
    if in_rows {
        ui.horizontal_wrapped(add);
    } else {
        add(ui);
    }
    first
}

fn memory_id() -> egui::Id {
    egui::Id::new("lab step")
}

fn step_id(view: &LabView) -> egui::Id {
    egui::Id::new((&view.title, &view.step))
}

/// A new step is read from its top. Tells whether the step before had the keyboard's focus, which would be lost with its buttons.
fn begin_step(ui: &Ui, view: &LabView) -> bool {
    let before = ui.data(|data| data.get_temp::<(egui::Id, bool)>(memory_id()));
    let Some((_, had_focus)) = before.filter(|(step, _)| *step != step_id(view)) else { return false };
    ui.scroll_to_cursor_animation(Some(Align::TOP), egui::style::ScrollAnimation::none());
    had_focus
}

fn header(ui: &mut Ui, view: &LabView, in_figure: bool, out: &mut Outbox) {
    let height = if in_figure { 20.0 } else { ui.spacing().interact_size.y };
    ui.allocate_ui(vec2(ui.available_width(), height), |ui| {
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            if !in_figure && icon_button(ui, Icon::Close, false, "Leave the lab").clicked() {
                out.send(Intent::Lab(LabIntent::Leave));
            }
            if view.can_go_back && ui.link("Back").named(|| "Back a step".into()).clicked() {
                out.send(Intent::Lab(LabIntent::Back));
            }
            ui.with_layout(Layout::left_to_right(Align::Center), |ui| {
                ui.add(Label::new(muted(ui, &view.title).font(medium_font(12.0))).truncate()).heading();
            });
        });
    });
}

fn button(ui: &mut Ui, control: &Control, out: &mut Outbox) -> egui::Response {
    let colours = UiColours::of(ui);
    let (mut button, key_colour) = if control.is_main {
        let text = strong(&control.text, 13.5).color(colours.on_accent);
        (Button::new(text).fill(colours.accent).stroke(Stroke::NONE), colours.on_accent)
    } else {
        (Button::new(&control.text), colours.muted)
    };
    if let Some(key) = control.key.as_ref().filter(|_| has_keys(ui)) {
        button = button.right_text(RichText::new(key).font(medium_font(11.0)).color(key_colour));
    }
    let response = scroll_to_if_focused(ui.add(button)).named(|| control.text.clone());
    if response.clicked() {
        out.send(control.intent.clone());
    }
    response
}

fn well(ui: &mut Ui, content: &mut dyn FnMut(&mut Ui)) {
    Frame::new().fill(UiColours::of(ui).raised).corner_radius(6).inner_margin(8).show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.spacing_mut().item_spacing.y = 3.0;
        content(ui);
    });
}

fn settings(ui: &mut Ui, view: &LabView, out: &mut Outbox) {
    for (label, options) in &view.settings {
        ui.scope(|ui| {
            let height = if has_keys(ui) { 21.0 } else { 34.0 };
            let spacing = ui.spacing_mut();
            (spacing.interact_size.y, spacing.item_spacing.x, spacing.button_padding) =
                (height, 3.0, vec2(3.0, 1.0));
            ui.horizontal(|ui| {
                cell(ui, COLUMN + 4.0, Align::Min, muted(ui, label));
                let width = (ui.available_width() / options.len() as f32 - 3.0).max(0.0);
                for option in options {
                    let colours = UiColours::of(ui);
                    let (ink, fill) = if option.is_main {
                        (colours.panel, colours.text)
                    } else {
                        (colours.text, colours.raised)
                    };
                    let button = Button::new(RichText::new(&option.text).size(12.0).color(ink))
                        .selected(option.is_main)
                        .fill(fill);
                    if ui
                        .add_sized([width, height], button)
                        .named(|| format!("{label}: {}", option.text))
                        .clicked()
                    {
                        out.send(option.intent.clone());
                    }
                }
            });
        });
    }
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
    let width = if columns.is_empty() { 1.7 * COLUMN } else { COLUMN };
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
            ui.label(muted(ui, commands).monospace().size(11.0));
        }
    });
}
