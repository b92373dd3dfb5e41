//! The import dialog: each file's type, what was skipped and what can be run.

use egui::Context;
use switchyard_actions::intent::{FleetChoice, ImportIntent, Intent};
use switchyard_actions::mark::Mark;
use switchyard_engine::import::{FleetOffer, SizeQuestion};
use switchyard_view::compare::TO_END;
use switchyard_view::import::{Dialog, FileRow, FilesView, Section, Standing};

use crate::html::{self, Element, group, icon, text};
use crate::marks::mark_icon;
use crate::outbox::Outbox;
use crate::real_size::RealSize;
use crate::ui_colours::UiColours;

/// How many lines of a section are shown at first. "Show more" doubles that.
const LINES: usize = 40;

/// Draws the import dialog. The file list scrolls between the title and the run buttons.
pub(crate) fn import_ui(ctx: &Context, dialog: &Dialog, out: &mut Outbox) {
    let is_idle = dialog.progress.is_none();
    // A stray click outside the dialog must not cancel a long import.
    let frame = html::Dialog {
        has_light_dismiss: is_idle,
        ..html::Dialog::new("files", "Your files", Intent::CloseImport)
    };
    let progress = dialog.progress.iter().flat_map(|(share, words)| {
        let bar = text("progress", "").set("value", share).set("aria-label", "Reading progress");
        [text("p", words), bar, button("button", "Cancel", ImportIntent::Cancel)]
    });
    let progress = group("div.stack", progress);
    let Some(view) = &dialog.files else {
        return html::Dialog { name: "progress", title: "Loading", ..frame }.show(ctx, vec![progress]);
    };
    let room = ctx.content_rect().size();
    let pinned = if room.x >= 700.0 && room.y >= 640.0 { usize::MAX } else { 1 };
    let (below, others) = view.offers.split_at(pinned.min(view.offers.len()));
    let mut parts = vec![text("hr", ""), list(ctx, view, others), text("hr", ""), progress];
    parts.extend(view.size.map(|question| real_size(ctx, &question, out)));
    parts.extend(below.iter().enumerate().map(|(index, offer)| offer_row(offer, index == 0)));
    parts.extend((below.is_empty() && is_idle).then(|| text("p", view.hint)));
    parts.extend((view.can_plan && is_idle).then(|| {
        text(if below.is_empty() { "button.gold" } else { "button" }, "Use in a new cluster")
            .sends_all(&[Intent::ShowNewCluster(true), Intent::CloseImport])
            .set("title", "Generate anything that's missing from your files, and ask what-if questions")
    }));
    html::Dialog { subtitle: &view.tally(), ..frame }.show(ctx, parts);
}

fn button(tag: &'static str, label: &str, intent: ImportIntent) -> Element {
    text(tag, label).sends(&Intent::Import(intent))
}

fn list(ctx: &Context, view: &FilesView, offers: &[FleetOffer]) -> Element {
    let add = [
        text("button", "Add files").sends(&Intent::OpenFilePicker),
        button("button", "Add a folder", ImportIntent::PickFolder),
    ];
    let clear = (view.rows.len() > 1).then(|| button("button", "Remove all", ImportIntent::Clear));
    group("div.scroller", view.problems.iter().map(|problem| text("p.error", problem)))
        .with(view.rows.iter().map(|row| file_row(row, UiColours::of_context(ctx))))
        .with([group("div.inline", add).with(clear)])
        .with(view.sections.iter().map(|section| lines(ctx, section)))
        .with((!offers.is_empty()).then(|| text("h3", "Other ways to run")))
        .with(offers.iter().map(|offer| offer_row(offer, false)))
}

fn file_row(row: &FileRow, colors: &UiColours) -> Element {
    let (mark, role) = match row.standing {
        Standing::Used => (mark_icon(Mark::Check, colors), text("p.muted", &row.role)),
        Standing::Refused => (mark_icon(Mark::Broken, colors), text("p", format!("Skipped: {}", row.role))),
        Standing::Unused | Standing::Unread => (icon([]), text("p.muted", &row.role)),
    };
    let named =
        |tag, label, intent| button(tag, label, intent).set("aria-label", format!("{label} {}", row.name));
    group("div.entry", [mark, group("div", [text("b", &*row.name).set("translate", "no"), role])])
        .with(row.action.map(|action| named("button", action, ImportIntent::Use(row.name.to_string()))))
        .with([named("button.quiet.small", "Remove", ImportIntent::Remove(row.name.to_string()))])
}

fn lines(ctx: &Context, Section { title, lines }: &Section) -> Element {
    let shown = html::number(ctx, title).unwrap_or(LINES);
    let more = || text("button", format!("Show more ({} in total)", lines.len())).sets(title, 2 * shown);
    group("div.stack", [text("h3", title)])
        .with(lines.iter().take(shown).map(|line| text("p", line)))
        .with((lines.len() > shown).then(more))
}

/// Asks for the real size of a guessed cluster.
fn real_size(ctx: &Context, question: &SizeQuestion, out: &mut Outbox) -> Element {
    let field = RealSize::read(ctx, question, None);
    let answer = field.nodes.unwrap_or_default();
    if field.is_edited && answer != question.answer {
        out.push(Intent::Import(ImportIntent::SetNodes(answer)));
    }
    field.element
}

fn offer_row(offer: &FleetOffer, is_first: bool) -> Element {
    let run = button(
        if is_first { "button.gold" } else { "button" },
        &offer.button,
        ImportIntent::Run(offer.choice),
    );
    let to_end = (offer.choice != FleetChoice::Now).then(|| {
        button("button", "Run all jobs", ImportIntent::ToEnd(offer.choice))
            .set("title", TO_END)
            .set("aria-label", format!("Run all jobs: {}", offer.title))
    });
    group("div.inline.offer", [group("div", [run.set("title", &offer.title)])])
        .with(to_end)
        .with([text("p.muted", &offer.about)])
        .with(offer.warning.as_ref().map(|warning| text("p.warning", warning)))
}
