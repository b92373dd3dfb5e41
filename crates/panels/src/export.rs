//! The dialog from which the run is saved as files.

use egui::{Button, Context, Frame, Id, Label, Modal, RichText, Ui, vec2};
use switchyard_actions::intent::{ExportIntent, Intent};
use switchyard_view::export::{Export, Row};

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{dialog, muted, rule, strong};

const BUTTON_WIDTH: f32 = 56.0;

/// The dialog. For a picture of the scene it is `hidden` for a frame, and keeps the focus.
pub fn export_ui(
    ctx: &Context,
    export: &Export,
    (has_baseline, has_clip): (bool, bool),
    hidden: bool,
    out: &mut Outbox,
) {
    let mut modal = Modal::new(Id::new("export")).frame(Frame::NONE);
    if hidden {
        modal = modal.backdrop_color(egui::Color32::TRANSPARENT);
    }
    let modal = modal.show(ctx, |ui| {
        ui.multiply_opacity(if hidden { 0.0 } else { 1.0 });
        dialog(ui, "Export", 520.0, &mut |ui| contents_ui(ui, export, has_baseline, has_clip, out))
    });
    if modal.inner || modal.should_close() {
        out.push(Intent::Export(ExportIntent::Close));
    }
}

fn contents_ui(ui: &mut Ui, export: &Export, has_baseline: bool, has_clip: bool, out: &mut Outbox) {
    ui.label(muted(ui, export.title()));
    rule(ui);
    let picture = ("Create", "Create a picture".to_owned(), ExportIntent::Picture);
    row_ui(ui, "Picture", "The cluster alone, at any size up to 4K.", vec![picture], out);
    let clip = has_clip.then(|| ("Create", "Create a clip".to_owned(), ExportIntent::Clip));
    let about = if has_clip {
        "Your last action, as a video or a GIF."
    } else {
        "Take an action first, such as killing a node. Not available in labs."
    };
    row_ui(ui, "Clip", about, clip.into_iter().collect(), out);
    rule(ui);
    for Row { title, about, files } in export.rows(has_baseline) {
        let buttons = files.iter().map(|&file| {
            (file.format().0, format!("{title} as {}", file.format().0), ExportIntent::Save(file))
        });
        row_ui(ui, title, about, buttons.collect(), out);
    }
    rule(ui);
    let about = format!("Reproduces this run from the exported scenario (digest {}).", export.digest);
    row_ui(
        ui,
        "Command line",
        &about,
        vec![("Copy", "Copy the command".to_owned(), ExportIntent::CopyCommand)],
        out,
    );
    Frame::NONE.fill(UiColours::of(ui).panel_alt).inner_margin(8).corner_radius(4).show(ui, |ui| {
        ui.set_width(ui.available_width());
        ui.add(Label::new(RichText::new(export.command()).monospace()).wrap());
    });
}

/// A button has its words, its name for screen readers, and its intent.
fn row_ui(
    ui: &mut Ui,
    title: &str,
    about: &str,
    buttons: Vec<(&str, String, ExportIntent)>,
    out: &mut Outbox,
) {
    let width = ui.available_width() - buttons.len() as f32 * (BUTTON_WIDTH + ui.spacing().item_spacing.x);
    ui.horizontal(|ui| {
        ui.vertical(|ui| {
            ui.set_width(width.max(0.0));
            ui.spacing_mut().item_spacing.y = 1.0;
            ui.label(strong(title, 14.0));
            ui.label(muted(ui, about));
        });
        ui.spacing_mut().button_padding.x = 4.0;
        for (words, name, intent) in buttons {
            let size = vec2(BUTTON_WIDTH, ui.spacing().interact_size.y);
            if ui.add_sized(size, Button::new(words)).named(|| name).clicked() {
                out.push(Intent::Export(intent));
            }
        }
    });
}
