//! The Automation tab: daemon controls, faults to test them with, and metrics.

use egui::{Grid, RichText, ScrollArea, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::words::capitalised;
use switchyard_sim::Command;
use switchyard_sim::operations::Mode;
use switchyard_view::automation::{AutomationView, DaemonSettings};

use crate::control::{Control, Look};
use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::panel_layout::MIDDLE;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, segments_frame, small, strong, toggle};

pub(crate) fn automation_ui(ui: &mut Ui, view: &AutomationView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing = vec2(8.0, 4.0);
    let parts: [fn(&mut Ui, &AutomationView, &mut Outbox); 3] = [switches, trials, figures];
    ScrollArea::vertical().auto_shrink(false).show_with_keys(ui, |ui| {
        let count = if ui.available_width() < MIDDLE {
            1
        } else if ui.available_width() < 940.0 {
            2
        } else {
            3
        };
        ui.columns(count, |columns| {
            for (place, part) in parts.into_iter().enumerate() {
                columns[(place * count).div_ceil(3).min(count - 1)].vertical(|ui| part(ui, view, out));
            }
        });
    });
}

fn switches(ui: &mut Ui, view: &AutomationView, out: &mut Outbox) {
    Grid::new("daemons").spacing(vec2(6.0, 4.0)).show(ui, |ui| {
        for &(daemon, name, about, current) in &view.settings.daemons {
            ui.label(RichText::new(name).font(medium_font(15.0))).on_hover_text(about);
            segments_frame(ui).show(ui, |ui| {
                ui.spacing_mut().item_spacing.x = 0.0;
                for mode in Mode::ALL {
                    let (name, label) = (format!("{name}: {}", mode.word()), capitalised(mode.word()));
                    let option =
                        Control::new(&name, Look::Quiet).label(&label).size(14.0).selected(mode == current);
                    let (id, rect) = ui.allocate_space(vec2(62.0, 30.0));
                    if option.show(ui, id, rect).on_hover_text(about).clicked() && mode != current {
                        out.push(Intent::Do(Command::SetDaemon { daemon, mode }));
                    }
                }
            });
            ui.end_row();
        }
    });
    ui.horizontal(|ui| {
        let (is_kept, colours) = (!view.settings.acts_on_absent_evidence, UiColours::of(ui));
        if toggle(ui, is_kept, DaemonSettings::RULE).on_hover_text(DaemonSettings::ABOUT_RULE).clicked() {
            out.push(Intent::Do(Command::ActOnAbsentEvidence(is_kept)));
        }
        ui.label(RichText::new(DaemonSettings::RULE).color(if is_kept { colours.text } else { colours.bad }));
    });
}

fn trials(ui: &mut Ui, view: &AutomationView, out: &mut Outbox) {
    if !view.trials.is_empty() {
        ui.label(small(ui, "Inject a test fault. The reaper takes hours to act, so increase the speed."));
    }
    ui.horizontal_wrapped(|ui| {
        for (words, commands) in &view.trials {
            if Control::new(words, Look::Raised).size(14.0).add(ui).clicked() {
                commands.iter().for_each(|command| out.push(Intent::Do(command.clone())));
            }
        }
    });
    if view.findings.is_empty() {
        for (_, name, about, _) in &view.settings.daemons {
            ui.label(small(ui, format!("{name}: {}", about.split_inclusive('.').next().unwrap_or(about))));
        }
    }
    for finding in &view.findings {
        ui.label(finding);
    }
}

fn figures(ui: &mut Ui, view: &AutomationView, _: &mut Outbox) {
    if view.figures.is_empty() {
        return;
    }
    Grid::new("tally").spacing(vec2(16.0, 2.0)).min_row_height(18.0).show(ui, |ui| {
        for head in ["", "This run", view.other.as_deref().unwrap_or_default()] {
            ui.label(small(ui, head));
        }
        for row in &view.figures {
            ui.end_row();
            ui.label(muted(ui, &row.name)).on_hover_text(row.about);
            ui.label(strong(&row.shown, 15.0));
            ui.label(muted(ui, &row.other));
        }
    });
}
