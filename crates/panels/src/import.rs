//! The report on a dropped trace, and the choice of machines.

use egui::{Modal, RichText, ScrollArea, Ui};
use switchyard_view::compare::{CompareIntent, TO_END};
use switchyard_view::import::{FleetOffer, ImportView, ReportLine};
use switchyard_view::intent::{FleetChoice, Intent, Tab};
use switchyard_view::mark::Mark;

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::{Icon, mark_ui};
use crate::outbox::Outbox;
use crate::widgets::{card, icon_button, medium_font, muted, strong};

/// The report.
pub(crate) fn import_ui(ui: &Ui, view: &ImportView, out: &mut Outbox) {
    let modal = Modal::new(egui::Id::new("import")).frame(card(ui)).show(ui.ctx(), |ui| {
        let room = ui.ctx().content_rect().size();
        ui.set_width((room.x - 60.0).min(620.0));
        match view {
            ImportView::Failed { file, sentence } => failed(ui, file, sentence, out),
            ImportView::Read { file, headline, skipped, changed, unused, fleets } => {
                title(ui, file, out);
                ui.label(strong(headline, 15.0));
                ScrollArea::vertical()
                    .max_height((room.y - 330.0).max(80.0))
                    .min_scrolled_height(80.0)
                    .show_with_keys(ui, |ui| {
                        lines(ui, "Skipped", skipped);
                        lines(ui, "Changed", changed);
                        if !unused.is_empty() {
                            ui.label(muted(ui, unused));
                        }
                    });
                ui.separator();
                for fleet in fleets {
                    offer(ui, fleet, out);
                }
            }
        }
    });
    if modal.should_close() {
        out.send(Intent::CloseImport);
    }
}

fn title(ui: &mut Ui, file: &str, out: &mut Outbox) {
    ui.horizontal(|ui| {
        ui.label(muted(ui, file)).heading();
        ui.with_layout(egui::Layout::right_to_left(egui::Align::Center), |ui| {
            if icon_button(ui, Icon::Close, false, "Close (Esc)").clicked() {
                out.send(Intent::CloseImport);
            }
        });
    });
}

fn failed(ui: &mut Ui, file: &str, sentence: &str, out: &mut Outbox) {
    title(ui, file, out);
    ui.horizontal(|ui| {
        mark_ui(ui, Mark::Cross);
        ui.label(strong("This file can't be read.", 15.0));
    });
    ui.label(sentence);
    if ui.button("Open another file").clicked() {
        out.send(Intent::OpenFilePicker);
    }
}

fn lines(ui: &mut Ui, title: &str, lines: &[ReportLine]) {
    if lines.is_empty() {
        return;
    }
    ui.add_space(4.0);
    ui.label(RichText::new(title).font(medium_font(13.0)));
    for line in lines {
        ui.horizontal_wrapped(|ui| {
            ui.label(RichText::new(&line.count).font(medium_font(13.0)));
            ui.label(line.words);
            ui.label(muted(ui, &line.first));
        });
    }
}

fn offer(ui: &mut Ui, fleet: &FleetOffer, out: &mut Outbox) {
    let intent = Intent::RunImported { fleet: fleet.choice };
    ui.horizontal_wrapped(|ui| {
        let run = match fleet.choice {
            FleetChoice::Described => "Run as the slurm.conf says",
            FleetChoice::Derived => "Run on the trace's machine",
            FleetChoice::Yard => "Run on the yard",
        };
        if ui.button(run).clicked() {
            out.send(intent.clone());
        }
        if ui
            .button("To the end")
            .explained(TO_END)
            .named(|| format!("To the end: {}", fleet.title))
            .clicked()
        {
            for intent in [intent, Intent::OpenTab(Tab::Compare), Intent::Compare(CompareIntent::ToEnd)] {
                out.send(intent);
            }
        }
        ui.label(muted(ui, &fleet.about)).on_hover_text(fleet.title);
    });
    if fleet.changed.is_empty() {
        return;
    }
    ui.indent(fleet.title, |ui| {
        for line in &fleet.changed {
            ui.label(muted(ui, format!("{} jobs there: {}", line.count, line.words)));
        }
    });
}
