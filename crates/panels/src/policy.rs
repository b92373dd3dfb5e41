//! The Scheduler view: the schedulers, the time limits, and every policy with what it means.

use egui::text::{LayoutJob, TextWrapping};
use egui::{Align, Button, Layout, Response, TextFormat, Ui};
use switchyard_actions::intent::Intent;
use switchyard_actions::policy::{LimitChoice, PolicyChoice, PolicyView, policy_title};

use crate::access::Accessible;
use crate::focus::is_key_pressed_for;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::rows::{focus, follow_arrows};
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, rule, strong_font};

pub(crate) fn policy_ui(ui: &mut Ui, view: &PolicyView, out: &mut Outbox) {
    scrolling(ui, &mut |ui| {
        ui.label(view.words());
        systems_ui(ui, view, out);
        limits_ui(ui, view, out);
        rule(ui);
        ui.spacing_mut().item_spacing.y = 2.0;
        let rows: Vec<Response> = view.choices.iter().map(|choice| row_ui(ui, choice)).collect();
        for (row, choice) in rows.iter().zip(&view.choices) {
            if choice.in_force && is_key_pressed_for(ui, &Intent::ShowPolicies(true)) {
                focus(row);
            }
            if row.clicked() && (!choice.in_force || view.asked.is_some()) {
                out.push(Intent::SetPolicy(choice.name.clone()));
            }
        }
        if rows.iter().any(Response::has_focus) {
            follow_arrows(ui, &rows);
        }
    });
}

fn limits_ui(ui: &mut Ui, view: &PolicyView, out: &mut Outbox) {
    ui.label(muted(ui, "Time limits of pending and future jobs"));
    ui.horizontal(|ui| {
        for choice in LimitChoice::ALL {
            let in_force = choice.model == view.limits;
            if option_ui(ui, choice.title, in_force)
                .named(|| format!("Time limits: {}", choice.title))
                .explained(choice.meaning)
                .clicked()
                && !in_force
            {
                out.push(choice.intent());
            }
        }
    });
}

fn systems_ui(ui: &mut Ui, view: &PolicyView, out: &mut Outbox) {
    ui.label(muted(ui, "Scheduler"));
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = 4.0;
        for system in &view.systems {
            if option_ui(ui, system.title, system.is_chosen)
                .named(|| format!("Scheduler: {}", system.title))
                .explained(system.meaning)
                .clicked()
                && !system.is_chosen
            {
                out.push(Intent::SetPolicy(system.policy.clone()));
            }
        }
    });
}

fn option_ui(ui: &mut Ui, title: &str, is_chosen: bool) -> Response {
    let button = Button::selectable(is_chosen, title).frame_when_inactive(true);
    ui.add(if is_chosen { button.stroke((1.5, UiColours::of(ui).info)) } else { button })
}

fn row_ui(ui: &mut Ui, choice: &PolicyChoice) -> Response {
    ui.with_layout(Layout::top_down_justified(Align::LEFT), |ui| {
        let words = words(ui, choice, ui.available_width() - 20.0);
        ui.add(Button::selectable(choice.in_force, words).wrap())
    })
    .inner
}

/// Lays out a policy's title with its description below.
fn words(ui: &Ui, choice: &PolicyChoice, width: f32) -> LayoutJob {
    let colours = UiColours::of(ui);
    let format = |font_id, color| TextFormat { font_id, color, ..TextFormat::default() };
    let mut job = LayoutJob { wrap: TextWrapping::wrap_at_width(width), ..LayoutJob::default() };
    job.append(&policy_title(&choice.name), 0.0, format(strong_font(13.0), colours.text));
    job.append("\n", 0.0, format(medium_font(12.0), colours.muted));
    job.append(&choice.meaning, 0.0, format(medium_font(12.0), colours.muted));
    job
}
