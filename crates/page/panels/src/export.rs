//! The Export tab of Share or export. `web/shell/share.mjs` has the other two, which need the clipboard.

use egui::Context;
use switchyard_controls::intent::{ExportIntent, Intent};
use switchyard_view::export::{Export, Row};

use crate::html::{Dialog, Element, group, text};

pub fn export_ui(ctx: &Context, export: &Export, has_baseline: bool, has_clip: bool) {
    let picture = button("Create", "Create a picture", ExportIntent::Picture);
    let about_clip = if has_clip {
        "Your last action, as a video or a GIF."
    } else {
        "Take an action first, such as killing a node. Not available in labs."
    };
    let mut parts = vec![
        text("p.muted", export.title()),
        text("hr", ""),
        row("Picture", "The cluster alone at up to 4K, or with its caption and metrics.").with([picture]),
        row("Clip", about_clip).with(has_clip.then(|| button("Create", "Create a clip", ExportIntent::Clip))),
        text("hr", ""),
    ];
    if export.is_slide_only {
        parts.clear();
    }
    for Row { title, about, files } in export.rows(has_baseline) {
        parts.push(row(title, about).with(files.iter().map(|&file| {
            button(file.format().0, &format!("{title} as {}", file.format().0), ExportIntent::Save(file))
        })));
    }
    let about = format!("Reproduces this run from the exported scenario (digest {}).", export.digest);
    if !export.is_slide_only && export.side.is_none() {
        parts.extend([
            text("hr", ""),
            row("Command line", &about).with([button("Copy", "Copy the command", ExportIntent::CopyCommand)]),
            text("code", export.command()),
        ]);
    }
    let close = Intent::Export(ExportIntent::Close);
    let tab =
        |label, intent| text("button", label).sends_all(&[close.clone(), intent]).set("aria-pressed", false);
    let tabs = [
        tab("Link", Intent::Share),
        tab("Embed", Intent::ShareEmbed),
        text("button", "Export").set("aria-pressed", true),
    ];
    Dialog::new("export", "Share or export", close)
        .show(ctx, vec![group("div.segments", tabs), group("div.scroller", parts)]);
}

fn row(title: &str, about: &str) -> Element {
    group("div.entry", [group("div", [text("h3", title), text("p.muted", about)])])
}

/// Screen readers get `name` in place of the label.
fn button(label: &str, name: &str, intent: ExportIntent) -> Element {
    text("button", label).set("aria-label", name).sends(&Intent::Export(intent))
}
