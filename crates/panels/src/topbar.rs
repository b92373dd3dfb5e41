//! The bar on top: what time does, and the figures that matter.

use egui::{Align, Button, Layout, Response, Ui};
use switchyard_view::intent::Intent;
use switchyard_view::mark::Mark;
use switchyard_view::menu::MenuPlace;
use switchyard_view::panel_layout::MIDDLE;
use switchyard_view::timeline::StopCondition;
use switchyard_view::topbar::{Figure, TopbarView};

use crate::marks::{Icon, mark_ui, paint_logo};
use crate::outbox::Outbox;
use crate::speed::speed_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{bar_rule, figure, icon_button, medium_font, small, strong, strong_font, tooltip};

/// From this width on there is room for words beside the icons.
const ROOMY: f32 = 1_180.0;
/// From this width on there is room for all figures with their full names.
const SPACIOUS: f32 = 900.0;

/// The bar.
pub(crate) fn topbar_ui(ui: &mut Ui, view: &TopbarView, out: &mut Outbox) {
    let width = ui.available_width();
    ui.horizontal_centered(|ui| {
        if width >= MIDDLE {
            logo(ui, width >= ROOMY);
        }
        play_or_pause(ui, view, out);
        if width >= MIDDLE {
            steps(ui, width >= ROOMY, out);
            speed_ui(ui, view, out);
            bar_rule(ui, 26.0);
        }
        clock(ui, view, width);
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            buttons(ui, view, width, out);
            figures(ui, view, width);
        });
    });
}

fn logo(ui: &mut Ui, with_name: bool) {
    let (rect, response) = ui.allocate_exact_size(egui::vec2(24.0, 16.0), egui::Sense::hover());
    paint_logo(ui.painter(), rect, UiColours::of(ui));
    response.on_hover_text("Switchyard: a GPU cluster that lives in a browser tab");
    if with_name {
        ui.label(strong("Switchyard", 15.0));
        bar_rule(ui, 26.0);
    }
}

fn play_or_pause(ui: &mut Ui, view: &TopbarView, out: &mut Outbox) {
    let (icon, words) = if view.pace.playing { (Icon::Pause, "Pause") } else { (Icon::Play, "Play") };
    if icon_button(ui, icon, true, &tooltip(words, &Intent::PlayPause)).clicked() {
        out.send(Intent::PlayPause);
    }
}

fn steps(ui: &mut Ui, with_words: bool, out: &mut Outbox) {
    if with_words {
        let step = Intent::RunTo(StopCondition::Event);
        if ui.button("Event").on_hover_text(tooltip("Step to the next event", &step)).clicked() {
            out.send(step);
        }
    }
    let button = match with_words {
        true => ui.button("Next\u{2026}").on_hover_text("Go on to the next moment of a kind, and stop there"),
        false => icon_button(ui, Icon::Step, true, "Step"),
    };
    egui::Popup::menu(&button).show(|ui| moments(ui, out));
}

fn moments(ui: &mut Ui, out: &mut Outbox) {
    for moment in StopCondition::ALL {
        let intent = Intent::RunTo(moment);
        if ui.button(tooltip(&format!("To the next {}", moment.words()), &intent)).clicked() {
            out.send(intent);
        }
    }
}

fn clock(ui: &mut Ui, view: &TopbarView, width: f32) {
    let below = match width {
        _ if width >= ROOMY => format!("{} · {}", view.day, view.fleet),
        _ if width >= MIDDLE => view.day.clone(),
        _ => format!("{}, {}", switchyard_view::pace::words(view.pace.speed), view.day),
    };
    let (size, clock) = match view.clock.split_once('.') {
        Some((seconds, _)) if width < SPACIOUS => (16.0, seconds),
        _ => (18.0, view.clock.as_str()),
    };
    let about = "Simulated time since the start; it passes at the speed beside it.";
    let colours = UiColours::of(ui);
    figure(ui, (clock, medium_font(size)), colours.text, &below, about);
}

/// From the right: least important first.
fn buttons(ui: &mut Ui, view: &TopbarView, width: f32, out: &mut Outbox) {
    if width < MIDDLE {
        more_menu(ui, view, out);
        return;
    }
    let icons = [
        (Icon::Help, Intent::ToggleHelp, "Keys and marks"),
        (Icon::Theme, Intent::ToggleTheme, "Dark or light"),
        (
            Icon::File,
            Intent::OpenFilePicker,
            "Open a trace (SWF, sacct, CSV, JSON, .gz); or drop one anywhere",
        ),
    ];
    ui.spacing_mut().item_spacing.x = 2.0;
    for (icon, intent, words) in icons {
        if icon_button(ui, icon, false, &tooltip(words, &intent)).clicked() {
            out.send(intent);
        }
    }
    ui.spacing_mut().item_spacing.x = 8.0;
    if width >= ROOMY {
        let seed = ui.add(Button::new(small(ui, &view.seed)).frame_when_inactive(false));
        let seed = seed.on_hover_text("All chance of this run is drawn from this seed. Click for a new run.");
        if seed.clicked() {
            out.send(new_run(&seed));
        }
    }
}

/// The menu of the yard, where new runs begin, below a button.
fn new_run(button: &Response) -> Intent {
    let at = button.rect.left_bottom();
    Intent::ShowMenu(Some(MenuPlace { on: None, at: (at.x, at.y + 4.0) }))
}

fn more_menu(ui: &mut Ui, view: &TopbarView, out: &mut Outbox) {
    let button = icon_button(ui, Icon::More, false, "Speed, steps, files, keys");
    egui::Popup::menu(&button).close_behavior(egui::PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_min_width(220.0);
        speed_ui(ui, view, out);
        ui.separator();
        moments(ui, out);
        ui.separator();
        let rows = [
            ("A new run", new_run(&button)),
            ("Back to now", Intent::GoLive),
            ("Open a trace", Intent::OpenFilePicker),
            ("Dark or light", Intent::ToggleTheme),
            ("Keys and marks", Intent::ToggleHelp),
        ];
        for (words, intent) in rows {
            if ui.button(words).clicked() {
                out.send(intent);
            }
        }
    });
}

/// How many invariants hold; and, as long as it is so, that rules are broken on purpose.
fn invariants(ui: &mut Ui, view: &TopbarView) {
    let colours = UiColours::of(ui);
    let Figure { value, label, about } = &view.invariants;
    let mark = match (view.all_hold, &view.sabotage) {
        (false, _) => Mark::Cross,
        (true, Some(_)) => Mark::Broken,
        (true, None) => Mark::Check,
    };
    match &view.sabotage {
        Some((rules, all)) => {
            figure(ui, (value, strong_font(15.0)), colours.text, rules, &format!("{about} {all}"));
        }
        None => figure(ui, (value, strong_font(15.0)), colours.text, label, about),
    }
    mark_ui(ui, mark);
}

/// From the right, too.
fn figures(ui: &mut Ui, view: &TopbarView, width: f32) {
    let colours = UiColours::of(ui);
    let show = |ui: &mut Ui, one: &Figure, label: &str| {
        figure(ui, (&one.value, strong_font(15.0)), colours.text, label, &one.about);
    };
    let rule = |ui: &mut Ui| match width >= MIDDLE {
        true => bar_rule(ui, 26.0),
        false => {
            ui.add_space(2.0);
        }
    };
    if width >= ROOMY {
        rule(ui);
    }
    let trouble = !view.all_hold || view.sabotage.is_some();
    if width >= SPACIOUS || trouble {
        invariants(ui, view);
        rule(ui);
    }
    let (leader, label) = match view.leader.value.split_once(" · ") {
        Some((letter, term)) if width < MIDDLE => (letter, term),
        _ => (view.leader.value.as_str(), "leader"),
    };
    let colour = if view.leader.there { colours.text } else { colours.bad };
    figure(ui, (leader, strong_font(15.0)), colour, label, &view.leader.about);
    if view.leader.there {
        mark_ui(ui, Mark::Crown);
    }
    rule(ui);
    match width {
        _ if width >= SPACIOUS => show(ui, &view.jobs, view.jobs.label),
        _ if width >= MIDDLE && view.leader.there => show(ui, &view.jobs, "run / wait / done"),
        _ if width >= MIDDLE => show(ui, &view.jobs, view.jobs.label),
        _ => show(ui, &view.pending, view.pending.label),
    }
    // Trouble takes the place of what matters less.
    if width < SPACIOUS && trouble {
        return;
    }
    rule(ui);
    show(ui, &view.utilisation, if width >= SPACIOUS { view.utilisation.label } else { "busy" });
}
