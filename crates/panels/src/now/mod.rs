//! The Forecast view: the question on top, then the answer and the pending jobs.

mod controls;
mod intro;
pub(crate) mod list;
mod queues;
#[cfg(test)]
mod tests;

use egui::{Align, Button, Id, Label, Layout, Rect, RichText, Stroke, Ui, UiBuilder, vec2};
use queues::queues_ui;
use switchyard_actions::intent::{Intent, NowIntent};
use switchyard_actions::thing::Thing;
use switchyard_view::now::{Answer, Line, LiveCluster, NowView};

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::ui_colours::UiColours;
use crate::widgets::{intent_button, medium_font, muted, small, strong};

/// Minimum width for showing the job list next to the answer.
const WIDE: f32 = 960.0;

/// The section shown below the answer.
#[derive(Clone, Copy, PartialEq)]
enum Section {
    Jobs,
    Queues,
    WhatIf,
    Remedies,
    Starved,
    Assumed,
}

/// Each section with its full and its short name. A wide page shows the jobs and the what-if all the time.
const SECTIONS: [(Section, &str, &str); 6] = [
    (Section::Jobs, "Pending jobs", "Jobs"),
    (Section::Queues, "Quotas", "Quotas"),
    (Section::WhatIf, "What if", "What if"),
    (Section::Remedies, "What would help", "Fixes"),
    (Section::Starved, "Longest waits", "Waits"),
    (Section::Assumed, "Assumptions", "Notes"),
];

pub(crate) fn now_ui(ui: &mut Ui, view: &NowView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing = vec2(6.0, 4.0);
    let Some(live) = &view.live else { return scrolling(ui, &mut |ui| intro::intro_ui(ui, out)) };
    if let Some(share) = view.progress {
        let all = ui.max_rect();
        let stroke = Stroke::new(2.0, UiColours::of(ui).info);
        ui.painter().hline(all.left()..=all.left() + share * all.width(), all.top() + 1.0, stroke);
    }
    ui.add_space(4.0);
    if ui.available_width() < WIDE {
        return scrolling(ui, &mut |ui| {
            ui.horizontal_wrapped(|ui| controls::find_ui(ui, view, out));
            answer_ui(ui, view, live, false, out);
        });
    }
    ui.horizontal_wrapped(|ui| {
        controls::find_ui(ui, view, out);
        ui.add_space(14.0);
        controls::what_if_ui(ui, view, out);
    });
    ui.add_space(3.0);
    let rest = ui.available_rect_before_wrap();
    let middle = rest.left() + (rest.width() * 0.42).min(640.0);
    let mut column = |name: &str, rect: Rect| ui.new_child(UiBuilder::new().id_salt(name).max_rect(rect));
    scrolling(&mut column("answer", rest.with_max_x(middle)), &mut |ui| answer_ui(ui, view, live, true, out));
    if let Some(answer) = view.answer.as_ref().filter(|answer| answer.found > 0 || view.queues.is_some()) {
        let ui = &mut column("jobs", rest.with_min_x(middle + 14.0));
        let list = list::List::new(ui, view, live, answer);
        let is_here = |section| matches!(section, Section::Jobs | Section::Queues);
        if view.queues.is_some() && section_ui(ui, "now column", true, &is_here) == Section::Queues {
            return queues_ui(ui, view, false);
        }
        list.head_ui(ui);
        scrolling(ui, &mut |ui| list.rows_ui(ui, out));
    }
}

fn answer_ui(ui: &mut Ui, view: &NowView, live: &LiveCluster, wide: bool, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    if let Some(problem) = view.problem.as_ref().filter(|_| wide || view.answer.is_none()) {
        ui.colored_label(colours.bad, problem);
    }
    let Some(answer) = &view.answer else {
        if view.progress.is_some() {
            ui.label(strong("Computing the forecast…", 16.0));
        } else if !wide {
            ui.horizontal_wrapped(|ui| controls::what_if_ui(ui, view, out));
        }
        return;
    };
    let headline = ui
        .label(strong(&answer.headline, 16.0).color(if view.is_stale { colours.muted } else { colours.text }))
        .heading();
    // Detect a new selection, since the job's row may be far below the answer about it.
    let told =
        ui.data_mut(|data| std::mem::replace(data.get_temp_mut_or_default(Id::new("now told")), answer.job));
    if told != answer.job {
        headline.scroll_to_me(None);
    }
    // Under a queue manager, the effect of a change follows the button that makes the most common one.
    let has_queues = answer.queues.is_some();
    if has_queues {
        queues::reclaim_ui(ui, view, answer, out);
        queues::costs_ui(ui, answer);
        // The average over pending jobs leaves out the victims, so the teams' costs replace it.
        if answer.job.is_some() || answer.team_costs(0).is_none() {
            effect_ui(ui, view, answer);
        }
    }
    if !answer.why.is_empty() {
        ui.label(&answer.why);
    }
    queues::steps_ui(ui, answer);
    if !answer.calibration.is_empty() {
        ui.label(small(ui, &answer.calibration));
    }
    ui.label(small(ui, format!("{} {}", answer.spread, view.scene_note)));
    for caution in &answer.cautions {
        ui.label(small(ui, caution).color(colours.warn));
    }
    if answer.is_limited() {
        let label = if answer.reached.is_some() { "Extend the forecast" } else { "Refine the forecast" };
        intent_button(ui, label, Intent::Now(NowIntent::LookFurther), out)
            .explained("This takes about four times as long");
    }
    if wide && !has_queues {
        effect_ui(ui, view, answer);
    }
    let is_here = |section| match section {
        Section::Jobs | Section::WhatIf => !wide,
        Section::Queues => !wide && has_queues,
        _ => true,
    };
    match section_ui(ui, "now section", wide, &is_here) {
        Section::Queues => queues_ui(ui, view, true),
        Section::Jobs => {
            let list = list::List::new(ui, view, live, answer);
            list.head_ui(ui);
            list.rows_ui(ui, out);
        }
        Section::WhatIf => {
            ui.horizontal_wrapped(|ui| controls::what_if_ui(ui, view, out));
            view.problem.iter().for_each(|problem| drop(ui.colored_label(colours.bad, problem)));
            if !has_queues {
                effect_ui(ui, view, answer);
            }
        }
        Section::Remedies => {
            let none = if view.progress.is_some() {
                "Looking for changes that would help…"
            } else {
                "Select a pending job to see what would help it start sooner."
            };
            lines_ui(ui, &answer.remedies, none, out);
        }
        Section::Starved => lines_ui(ui, &answer.starved, "No jobs are waiting for resources.", out),
        Section::Assumed => {
            ui.label(format!("{}, {}.", live.name, live.summary()));
            live.assumptions.iter().for_each(|sentence| drop(ui.label(sentence)));
            intro::command_ui(ui, "Copy command", &view.command);
            ui.add_space(6.0);
            intro::steps_ui(ui, out);
        }
    }
}

/// Shows the what-if's effect, next to a line in the same color as its markers in the list.
fn effect_ui(ui: &mut Ui, view: &NowView, answer: &Answer) {
    let Some(line) = answer.what_ifs.first() else { return };
    let colours = UiColours::of(ui);
    let colour = if view.is_stale { colours.muted } else { colours.info };
    let text = ui.horizontal(|ui| {
        ui.add_space(10.0);
        ui.vertical(|ui| {
            ui.label(strong(&line.words, 13.5).color(colour));
            ui.label(small(ui, &line.detail));
        });
    });
    let rect = text.response.rect;
    ui.painter().vline(rect.left() + 1.0, rect.y_range(), Stroke::new(2.0, colour));
}

/// A row of tabs for the sections that `is_here` accepts. Returns the open one.
fn section_ui(ui: &mut Ui, id: &str, wide: bool, is_here: &dyn Fn(Section) -> bool) -> Section {
    let id = Id::new(id);
    let offered = || SECTIONS.iter().enumerate().filter(|(_, (section, ..))| is_here(*section));
    let chosen: usize = ui.data(|data| data.get_temp(id)).unwrap_or(0);
    let mut open = offered().map(|(place, _)| place).min_by_key(|place| *place != chosen).unwrap_or(0);
    let is_tight = !wide && ui.available_width() < 520.0;
    ui.add_space(2.0);
    ui.horizontal_wrapped(|ui| {
        (ui.spacing_mut().item_spacing.x, ui.spacing_mut().button_padding.x) = (4.0, 8.0);
        for (place, (_, name, short)) in offered() {
            let colours = UiColours::of(ui);
            let words = RichText::new(if is_tight { *short } else { *name });
            let words = words.color(if place == open { colours.text } else { colours.muted });
            let button =
                ui.add(Button::selectable(place == open, words).stroke(Stroke::NONE).fill(colours.panel));
            if place == open {
                ui.painter().hline(
                    button.rect.x_range(),
                    button.rect.bottom() - 1.0,
                    Stroke::new(2.0, colours.text),
                );
            }
            if button.clicked() {
                open = place;
                ui.data_mut(|data| data.insert_temp(id, open));
                if !wide {
                    ui.scroll_to_cursor(Some(Align::Min));
                }
            }
        }
    });
    SECTIONS[open].0
}

fn lines_ui(ui: &mut Ui, lines: &[Line], none: &str, out: &mut Outbox) {
    if lines.is_empty() {
        ui.label(muted(ui, none));
    }
    for line in lines {
        ui.add_space(2.0);
        ui.allocate_ui_with_layout(
            vec2(ui.available_width(), 0.0),
            Layout::right_to_left(Align::Min),
            |ui| {
                if let Some(change) = &line.change {
                    intent_button(ui, "Try", Intent::Now(NowIntent::Try(change.clone())), out)
                        .named(|| format!("Try {change}"));
                } else if let Some(job) = line.job {
                    intent_button(ui, "Show", Intent::Select(Some(Thing::Job(job))), out)
                        .named(|| format!("Show {}", line.words));
                }
                ui.vertical(|ui| {
                    ui.spacing_mut().item_spacing.y = 0.0;
                    ui.label(RichText::new(&line.words).font(medium_font(13.0)));
                    ui.add(Label::new(small(ui, &line.detail)).selectable(true));
                });
            },
        );
    }
}
