//! Your files: a card for each file, beside the cluster that they describe. `web/scene-panels.css` styles it.

use egui::{Context, Rect};
use switchyard_actions::mark::Mark;
use switchyard_actions::words::{counted, grouped};
use switchyard_controls::intent::{FleetChoice, ForecastIntent, ImportIntent, Intent};
use switchyard_runs::import::SizeQuestion;
use switchyard_view::import::{Arrivals, FileRow, Section, Standing};
use switchyard_view::scenes::files::FilesScene;

use crate::control::{take_bottom, take_top};
use crate::html::{self, ControlId, Element, Region, Slot, group, text};
use crate::icons::mark_icon;
use crate::outbox::Outbox;
use crate::page::ONE_ROW;
use crate::real_size::RealSize;
use crate::scene_panel::{block, command};
use crate::snapshot_help;
use crate::ui_colors::UiColors;

const SACCT: &str =
    "TZ=UTC sacct --allusers --duplicates --parsable2 --format=ALL --starttime now-30days > jobs.txt";
/// How many of a section's notes are shown at first. "Show more" doubles that.
const LINES: usize = 40;

pub(crate) fn files_ui(ctx: &Context, files: &FilesScene, free: &mut Rect, out: &mut Outbox) {
    let list = &files.list;
    let problems =
        list.problems.iter().map(|problem| text("p.tile.padded.error", problem).set("role", "alert"));
    if list.rows.is_empty() && files.progress.is_none() {
        return block(ctx, "files", Slot::Scene, group("div.invitation", problems).with(invitation(ctx)));
    }
    let slot = if ctx.content_rect().width() >= ONE_ROW {
        Slot::Start
    } else if files.preview.is_some() || files.awaits_preview {
        Slot::Below
    } else {
        Slot::Scene
    };
    if slot != Slot::Scene {
        preview_ui(ctx, files, free);
    }
    let progress = files.progress.as_ref().map(|progress| group("div.tile.padded", progress_parts(progress)));
    // A file that can't be used comes first, so that its error is seen without scrolling.
    let (refused, others): (Vec<_>, Vec<_>) =
        list.rows.iter().partition(|row| row.standing == Standing::Refused);
    let more = [
        text("button.quiet", "Drop or choose more files").sends(&Intent::OpenFilePicker),
        button("Add a folder", ImportIntent::PickFolder),
    ];
    let cards = group("div.cards", problems)
        .with(
            list.offers
                .first()
                .and_then(|offer| offer.warning.as_ref())
                .map(|warning| text("p.tile.padded.warning", warning)),
        )
        .with(refused.into_iter().chain(others).map(|row| card(ctx, files, row)))
        .with(list.size.map(|question| real_size(ctx, &question, out)))
        .with((!list.rows.is_empty()).then(|| {
            group("div.drop", more)
                .with((list.rows.len() > 1).then(|| button("Remove all", ImportIntent::Clear)))
                .set("data-key", "/drop")
        }))
        .with(progress);
    block(ctx, "files", slot, cards);
}

/// The region keeps the pointer from the run, which isn't the cluster in the picture.
fn preview_ui(ctx: &Context, files: &FilesScene, free: &mut Rect) {
    let (region, content) = if let Some(preview) = &files.preview {
        take_top(free, 30.0);
        // An upright page leaves out the queue, so that the racks can be larger.
        let has_queue = ctx.content_rect().aspect_ratio() >= 1.0;
        take_bottom(free, if has_queue { 30.0 } else { 0.0 });
        (
            Region::Clear,
            group(
                "div.preview-labels",
                [
                    text("p", &preview.cluster_label),
                    text("p", if has_queue { &preview.queue_label } else { "" }),
                ],
            ),
        )
    } else {
        let hint = if files.list.offers.is_empty() { "Your cluster will appear here." } else { "" };
        (Region::Backdrop, group("div.preview-labels", [text("p", hint)]))
    };
    region.show(ctx, "diagram", Slot::Scene, |ui| html::show(ui, "preview", content));
}

fn invitation(ctx: &Context) -> Vec<Element> {
    let drop = [
        text("h3", "Drop files anywhere on this page"),
        text(
            "p.muted",
            "A job trace (sacct, SWF, CSV or JSON), slurm.conf, a kubectl dump, a snapshot, a scenario or a lab.",
        ),
        text("button.outlined", "Choose a folder").sends(&Intent::Import(ImportIntent::PickFolder)),
    ];
    let replay = [
        text("h3", "Replay your job history"),
        text(
            "p.muted",
            "See how the same jobs would have run under another policy. Add your slurm.conf and the output of this command:",
        ),
        command("Copy the sacct command", SACCT),
        text(
            "p.muted",
            "For a closer replay, add sacctmgr show event and sacctmgr show reservation, each with Start=DATE.",
        ),
        group("div.inline", [text("button", "Try a sample history").sends(&Intent::OpenSampleFiles)]),
    ];
    let (help, shows_help) =
        text("button.quiet.menu", "Take a snapshot").disclosure(ctx, ControlId::SnapshotHelp);
    let snapshots =
        [text("button", "Try a sample snapshot").sends(&Intent::Forecast(ForecastIntent::OpenExample)), help];
    let forecast = [
        text("h3", "Forecast your queue"),
        text(
            "p.muted",
            "When will a job start, and what happens if you drain some nodes? Open a snapshot of a Slurm or Kubernetes cluster to find out.",
        ),
        html::picture("forecast"),
        group("div.inline", snapshots),
    ];
    let mut tiles = vec![replay.into(), forecast.into()];
    if shows_help {
        tiles.extend([snapshot_help::slurm(), snapshot_help::kubernetes()]);
    }
    let tiles = tiles.into_iter().map(|parts| group("div.tile.padded", parts));
    std::iter::once(group("div.drop", drop)).chain(tiles).collect()
}

fn button(label: &str, intent: ImportIntent) -> Element {
    text("button.quiet", label).sends(&Intent::Import(intent))
}

fn card(ctx: &Context, files: &FilesScene, row: &FileRow) -> Element {
    let (list, preview, name) = (&files.list, files.preview.as_deref(), &*row.name);
    let mark = match row.standing {
        Standing::Used => Some(Mark::Check),
        Standing::Refused => Some(Mark::Broken),
        Standing::Unused | Standing::Unread => None,
    };
    let named = |label, intent| button(label, intent).set("aria-label", format!("{label} {name}"));
    let head = group("div.head", mark.map(|mark| mark_icon(mark, UiColors::of_context(ctx))))
        .with([text("h3", name).set("translate", "no"), text("span.muted", row.kind)])
        .with(row.action.map(|action| named(action, ImportIntent::Use(name.to_owned()))))
        .with([named("Remove", ImportIntent::Remove(name.to_owned()))]);

    let trace = list.trace.as_ref().filter(|trace| *trace.name == *name);
    let arrivals = trace.and(preview).and_then(|preview| preview.arrivals.as_ref());
    let is_configuration = list.configuration.as_deref() == Some(name);
    let facts = preview.filter(|_| is_configuration).map(|preview| &preview.facts);
    let has_room_kept = preview.is_none() && files.awaits_preview;
    let mut body = match (arrivals, facts) {
        (Some(arrivals), _) => arrivals_chart(arrivals),
        (_, Some(facts)) => {
            vec![group("dl", facts.iter().flat_map(|(name, value)| [text("dt", *name), text("dd", value)]))]
        }
        // These have the size of what will replace them, so that the cards below hold still.
        _ if has_room_kept
            && trace.is_some()
            && list.offers.first().is_some_and(|offer| offer.choice != FleetChoice::Now) =>
        {
            let blank = Arrivals { jobs: 0, period: String::new(), bars: vec![("-".to_owned(), 1); 2] };
            arrivals_chart(&blank).into_iter().map(|part| part.set("data-blank", "")).collect()
        }
        _ if has_room_kept && is_configuration => {
            vec![group("dl", (0..3).flat_map(|_| [text("dt", "-"), text("dd", "-")])).set("data-blank", "")]
        }
        _ => vec![text(if row.standing == Standing::Refused { "p.error" } else { "p.muted" }, &row.role)],
    };
    let sections: Vec<_> = list.sections.iter().filter(|section| *section.file == *name).collect();
    let notes: usize = sections.iter().map(|section| section.lines.len()).sum();
    if notes > 0 || trace.is_some() {
        let status = match trace.map(|trace| trace.has_skipped_rows) {
            Some(true) => text("p.warning", "Some rows were skipped."),
            Some(false) => text("p.muted", "Every row was read."),
            None => text("p.muted", "What is assumed or left out"),
        };
        let label = counted(notes as u64, "note");
        let (toggle, is_open) = text("button.quiet.menu", &label)
            .set("aria-label", format!("{label} on {name}"))
            .disclosure(ctx, ControlId::FileNotes(name));
        body.push(group("div.foot", [status]).with((notes > 0).then_some(toggle)));
        body.extend(sections.into_iter().filter(|_| is_open).enumerate().map(|(index, section)| {
            lines(ctx, ControlId::NoteLines { file: name, section: index }, section)
        }));
    }
    let tag = if row.standing == Standing::Refused { "div.tile.refused" } else { "div.tile" };
    group(tag, [head, group("div.padded", body)]).set("data-key", name)
}

fn arrivals_chart(arrivals: &Arrivals) -> Vec<Element> {
    let total = [
        text("b.number", grouped(arrivals.jobs)),
        text("b", if arrivals.jobs == 1 { "job" } else { "jobs" }),
        text("span.muted", &arrivals.period),
    ];
    let most = arrivals.bars.iter().map(|bar| bar.1).max().unwrap_or(1);
    let bars = arrivals.bars.iter().map(|(label, jobs)| {
        let bar = text("i", "").set("--share", format!("{:.3}", *jobs as f64 / most as f64));
        group("li", [text("span.muted", label), bar, text("span", grouped(*jobs))])
    });
    let mut parts = vec![group("div.total", total)];
    parts.extend(
        (arrivals.bars.len() > 1)
            .then(|| group("ul.arrivals", bars).set("aria-label", "Jobs by submit time")),
    );
    parts
}

fn lines(ctx: &Context, id: ControlId<'_>, Section { title, lines, .. }: &Section) -> Element {
    let shown = html::number(ctx, id).unwrap_or(LINES);
    let more = || text("button.link", format!("Show more ({} in total)", lines.len())).sets(id, 2 * shown);
    group("div.stack", [text("b", title)])
        .with(lines.iter().take(shown).map(|line| text("p.muted", line)))
        .with((lines.len() > shown).then(more))
}

/// Asks for the real size of a guessed cluster.
fn real_size(ctx: &Context, question: &SizeQuestion, out: &mut Outbox) -> Element {
    let field = RealSize::read(ctx, question, None);
    let answer = field.nodes.unwrap_or_default();
    if field.is_edited && answer != question.answer {
        out.push(Intent::Import(ImportIntent::SetNodes(answer)));
    }
    group("div.tile.padded", [field.element]).set("data-key", "/size")
}

fn progress_parts((share, label): &(f32, String)) -> [Element; 2] {
    [text("p", label), html::progress("Reading progress", *share)]
}

/// Shows the progress of files that are read for something else, such as an export.
pub(crate) fn loading_ui(ctx: &Context, progress: &(f32, String)) {
    // A stray click must not cancel a long read.
    let dialog = html::Dialog {
        has_light_dismiss: false,
        ..html::Dialog::new("progress", "Loading", Intent::CloseImport)
    };
    let cancel = text("button", "Cancel").sends(&Intent::Import(ImportIntent::Cancel));
    dialog.show(ctx, vec![group("div.stack", progress_parts(progress)).with([cancel])]);
}
