//! The dialog of the visitor's files: what each is, what was left out, and what can be run.

use egui::{Id, Label, Modal, ProgressBar, RichText, Ui, vec2};
use switchyard_actions::intent::{FleetChoice, ImportIntent, Intent};
use switchyard_actions::mark::Mark;
use switchyard_engine::import::FleetOffer;
use switchyard_view::compare::TO_END;
use switchyard_view::import::{Dialog, FileRow, FilesView, Section, Standing};

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::real_size::real_size_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{
    card, close_at_right, gold_button, intent_button, medium_font, muted, rule, scroll_area,
    show_scroll_bars, strong,
};

/// Lines of a section that are laid out at first, and with each "Show more".
const LINES: usize = 40;
const BUTTON_WIDTH: f32 = 52.0;
/// So that the buttons of several offers stand in columns.
const OFFER_WIDTH: f32 = 190.0;
const MARK_WIDTH: f32 = 16.0;

pub(crate) fn import_ui(ui: &Ui, dialog: &Dialog, out: &mut Outbox) {
    let modal = Modal::new(Id::new("import")).frame(card(ui)).show(ui.ctx(), |ui| {
        let room = ui.ctx().content_rect().size();
        ui.set_width((room.x - 52.0).clamp(100.0, if dialog.files.is_some() { 680.0 } else { 420.0 }));
        match &dialog.files {
            Some(files) => files_ui(ui, files, dialog, out),
            None => progress_ui(ui, dialog, out),
        }
    });
    // A stray click beside it must not end a long read.
    if modal.should_close() && (dialog.progress.is_none() || !modal.backdrop_response.clicked()) {
        out.push(Intent::CloseImport);
    }
}

/// The list scrolls between the title and what can be run.
fn files_ui(ui: &mut Ui, view: &FilesView, dialog: &Dialog, out: &mut Outbox) {
    let room = ui.ctx().content_rect().size();
    ui.horizontal(|ui| {
        ui.label(strong("Your files", 16.0)).heading();
        ui.label(muted(ui, view.tally()));
        if close_at_right(ui) {
            out.push(Intent::CloseImport);
        }
    });
    rule(ui);
    let pinned = if room.x >= 700.0 && room.y >= 640.0 { usize::MAX } else { 1 };
    let (below, others) = view.offers.split_at(pinned.min(view.offers.len()));
    let foot = Id::new("height below the files");
    let taken = ui.min_rect().height() + ui.data(|data| data.get_temp::<f32>(foot)).unwrap_or(0.0);
    let height = (room.y - taken - 64.0).max(60.0);
    show_scroll_bars(ui);
    scroll_area(height).show_with_keys(ui, |ui| {
        for problem in &view.problems {
            ui.label(RichText::new(problem).color(UiColours::of(ui).bad));
        }
        view.rows.iter().for_each(|row| row_ui(ui, row, out));
        ui.add_space(4.0);
        ui.horizontal_wrapped(|ui| {
            // No key cap, because an O after "files" reads as a count of zero.
            if ui.button("Add files").clicked() {
                out.push(Intent::OpenFilePicker);
            }
            intent_button(ui, "Add a folder", Intent::Import(ImportIntent::PickFolder), out);
            if view.rows.len() > 1 {
                intent_button(ui, "Remove all", Intent::Import(ImportIntent::Clear), out);
            }
        });
        view.sections.iter().for_each(|section| section_ui(ui, section));
        if !others.is_empty() {
            heading(ui, "Other ways to run");
        }
        others.iter().for_each(|offer| offer_ui(ui, offer, false, out));
    });
    let top = ui.cursor().top();
    rule(ui);
    progress_ui(ui, dialog, out);
    if let Some(nodes) = view.size.and_then(|size| real_size_ui(ui, &size, None)) {
        out.push(Intent::Import(ImportIntent::SetNodes(nodes)));
    }
    for (place, offer) in below.iter().enumerate() {
        offer_ui(ui, offer, place == 0, out);
    }
    if below.is_empty() && dialog.progress.is_none() {
        ui.label(view.hint);
    }
    if view.can_plan && dialog.progress.is_none() {
        let button = if below.is_empty() { gold_button } else { intent_button };
        let about = "Generate anything that's missing from your files, and ask what-if questions";
        if button(ui, "Use in a new cluster", Intent::ShowNewCluster(true), out).explained(about).clicked() {
            out.push(Intent::CloseImport);
        }
    }
    let height = ui.cursor().top() - top;
    ui.data_mut(|data| data.insert_temp(foot, height));
}

fn progress_ui(ui: &mut Ui, dialog: &Dialog, out: &mut Outbox) {
    let Some((share, words)) = &dialog.progress else { return };
    ui.label(words);
    ui.add(ProgressBar::new(*share).fill(UiColours::of(ui).info).desired_height(6.0))
        .named(|| "Reading progress".to_owned());
    intent_button(ui, "Cancel", Intent::Import(ImportIntent::Cancel), out);
}

fn row_ui(ui: &mut Ui, row: &FileRow, out: &mut Outbox) {
    let (side, gap) = (ui.spacing().interact_size.y.max(28.0), ui.spacing().item_spacing.x);
    let buttons = (BUTTON_WIDTH + gap) * if row.action.is_some() { 2.0 } else { 1.0 };
    let width = (ui.available_width() - MARK_WIDTH - gap - buttons).max(20.0);
    ui.horizontal_top(|ui| {
        ui.vertical(|ui| {
            ui.set_width(MARK_WIDTH);
            ui.add_space(2.0);
            match row.standing {
                Standing::Used => drop(mark_ui(ui, Mark::Check)),
                Standing::Refused => drop(mark_ui(ui, Mark::Broken)),
                Standing::Unused | Standing::Unread => {}
            }
        });
        ui.vertical(|ui| {
            ui.set_width(width);
            ui.spacing_mut().item_spacing.y = 0.0;
            ui.add(Label::new(RichText::new(&*row.name).font(medium_font(13.5))).truncate());
            ui.label(if row.standing == Standing::Refused {
                RichText::new(format!("Skipped: {}", row.role))
            } else {
                muted(ui, &row.role)
            });
        });
        if let Some(action) = row.action
            && ui
                .add(egui::Button::new(action).min_size(vec2(BUTTON_WIDTH, side)))
                .named(|| format!("{action} {}", row.name))
                .clicked()
        {
            out.push(Intent::Import(ImportIntent::Use(row.name.to_string())));
        }
        let remove =
            egui::Button::new(muted(ui, "Remove").size(12.0)).frame(false).min_size(vec2(BUTTON_WIDTH, side));
        if ui.add(remove).named(|| format!("Remove {}", row.name)).clicked() {
            out.push(Intent::Import(ImportIntent::Remove(row.name.to_string())));
        }
    });
}

fn heading(ui: &mut Ui, words: &str) {
    ui.add_space(8.0);
    ui.label(strong(words, 13.5)).heading();
}

fn section_ui(ui: &mut Ui, section: &Section) {
    heading(ui, &section.title);
    let id = Id::new(&section.title);
    let shown = ui.data(|data| data.get_temp(id)).unwrap_or(LINES);
    for line in section.lines.iter().take(shown) {
        ui.label(line);
    }
    if section.lines.len() > shown
        && ui.button(format!("Show more ({} in total)", section.lines.len())).clicked()
    {
        ui.data_mut(|data| data.insert_temp(id, shown * 2));
    }
}

fn offer_ui(ui: &mut Ui, offer: &FleetOffer, is_first: bool, out: &mut Outbox) {
    let is_narrow = ui.available_width() < 500.0;
    let about = muted(ui, &offer.about);
    ui.horizontal_wrapped(|ui| {
        let button = if is_first { gold_button } else { intent_button };
        let run = button(ui, &offer.button, Intent::Import(ImportIntent::Run(offer.choice)), out)
            .explained(&offer.title);
        if !is_narrow {
            ui.add_space((OFFER_WIDTH - run.rect.width()).max(0.0));
        }
        if offer.choice != FleetChoice::Now {
            intent_button(ui, "Run all jobs", Intent::Import(ImportIntent::ToEnd(offer.choice)), out)
                .explained(TO_END)
                .named(|| format!("Run all jobs: {}", offer.title));
        }
        if !is_narrow {
            ui.add(Label::new(about.clone()).truncate());
        }
    });
    if is_narrow {
        ui.label(about);
    }
    if let Some(warning) = &offer.warning {
        ui.label(RichText::new(warning).color(UiColours::of(ui).warn));
    }
}
