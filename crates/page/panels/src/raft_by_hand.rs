//! Raft by hand: the diagram, the selection's card, and the column beside them. `web/raft.css` lays them out.

use egui::{Context, Rect, Ui, vec2};
use switchyard_actions::words::capitalised;
use switchyard_controls::intent::{Intent, RaftIntent};
use switchyard_controls::location::Location;
use switchyard_exercises::raft_by_hand::{Logs, Move, Selection, violation_title};
use switchyard_view::scenes::StripChart;
use switchyard_view::scenes::raft::{Card, RaftStage, Target};

use crate::drawing;
use crate::html::{self, ControlId, Dialog, Element, Menu, MenuId, Region, Slot, group, text};
use crate::ui_colors::UiColors;

/// Narrower than this, the messages are listed below the logs.
const NARROW: f32 = 560.0;
/// From this width on, the leading number has a column.
const WIDE: f32 = 1_000.0;

/// In this scene, Details lists the steps so far. Returns the room for the cluster
/// behind the diagram, which keeps clear of the column's text.
pub(crate) fn stage_ui(
    ctx: &Context,
    stage: &RaftStage,
    room: Rect,
    location: &Location,
    is_interactive: bool,
) -> Rect {
    let veil =
        UiColors::of_context(ctx).backdrop.gamma_multiply(if room.width() < WIDE { 1.0 } else { 0.95 });
    Region::Filled(veil).show(ctx, "diagram", Slot::Scene, |ui| {
        let side = if location.details().is_some() {
            Some(history(stage))
        } else {
            column(stage, room, is_interactive).map(|column| {
                column.with(
                    (is_interactive && !location.has_slides())
                        .then(|| crate::metrics::lab_link(RaftStage::LAB)),
                )
            })
        };
        html::show(ui, "raft", replicas(ui, stage, is_interactive).with(side));
    });
    if let Some(initial) = &stage.editor {
        editor_ui(ctx, initial);
    }
    room.with_max_x(room.left() + 0.78 * room.width())
}

/// The diagram, with the controls for what is selected in it.
pub(crate) fn replicas(ui: &Ui, stage: &RaftStage, is_interactive: bool) -> Element {
    let is_narrow = ui.max_rect().width() < NARROW;
    let mut parts = vec![html::chart(ui.ctx(), "replicas", &|canvas| {
        diagram(ui, stage, canvas.bounds.into(), is_narrow, is_interactive)
    })];
    let committed = format!("Committed entries: {}", stage.group.checker.committed());
    let warnings = stage.warnings.iter().map(|warning| text("p.warning", warning));
    parts.push(group("div.state", (!stage.is_still).then(|| text("p.count", committed))).with(warnings));
    if is_interactive {
        let messages = (0..stage.group.in_flight.len()).map(|position| message_button(stage, position));
        parts.extend(is_narrow.then(|| group("div.traffic", bulk_buttons(stage)).with(messages)));
        parts.push(stage.card().map_or_else(hint, |card| selection(ui, card)));
    }
    group(if is_narrow { "div.raft.narrow" } else { "div.raft" }, parts)
        .set("--replicas", stage.group.members.len())
        .set("data-focus-group", "raft")
}

fn diagram(ui: &Ui, stage: &RaftStage, room: Rect, is_narrow: bool, is_interactive: bool) -> Vec<Element> {
    let tallest = 120.0 * stage.group.members.len() as f32;
    let mut canvas =
        drawing::canvas(ui, Rect::from_center_size(room.center(), room.size().min(vec2(1_500.0, tallest))));
    let places = stage.draw_diagram(&mut canvas, if is_narrow || stage.is_still { 0.0 } else { 0.38 });
    let mut parts = vec![group("div", [html::svg(ui.ctx(), canvas)]).described(&stage.description())];
    if !is_interactive {
        return parts;
    }
    parts.extend(
        [places.replicas, places.messages].map(|targets| group("div", targets.into_iter().map(target))),
    );
    if !is_narrow {
        let more = (!places.hidden.is_empty()).then(|| {
            let button = text("button.menu", format!("{} more", places.hidden.len()));
            Menu::new(MenuId::RaftMessages, "More messages").opened_by(ui.ctx(), button, || {
                places.hidden.iter().map(|position| message_button(stage, *position).closes_menu()).collect()
            })
        });
        parts.push(group("div.traffic", more).with(bulk_buttons(stage)));
    }
    parts
}

fn target(Target { rect, name, is_selected, intent }: Target) -> Element {
    text("button.hotspot", "")
        .placed(rect)
        .set("aria-label", name)
        .set("aria-pressed", is_selected)
        .sends(&Intent::Raft(intent))
}

fn message_button(stage: &RaftStage, position: usize) -> Element {
    let (name, way) = stage.message_label(position);
    text("button", format!("{name}, {way}"))
        .set("aria-pressed", stage.selection == Some(Selection::Message(position)))
        .sends(&Intent::Raft(RaftIntent::SelectMessage(position)))
}

fn move_button((label, step): (&str, Option<Move>)) -> Element {
    match step {
        Some(step @ Move::Deliver(_)) => text("button.main", label).sends(&Intent::from(step)),
        Some(step) => text("button", label).sends(&Intent::from(step)),
        None => text("button", label).set("aria-disabled", true),
    }
}

fn bulk_buttons(stage: &RaftStage) -> [Element; 2] {
    let button = |label, step, about| {
        move_button((label, (!stage.group.in_flight.is_empty()).then_some(step)))
            .set("title", about)
            .set("data-key", label)
    };
    [
        button(
            "Deliver all",
            Move::Wave,
            "Deliver every message that is in flight. Their replies wait for the next click.",
        )
        .repeats(),
        button("Drop all", Move::DropAll, "Lose every message that is in flight"),
    ]
}

fn hint() -> Element {
    group(
        "div.selection.empty",
        [text(
            "p.muted",
            "Select a replica to time it out, kill it or send it a job. Select a message to see what it will do.",
        )],
    )
}

fn selection(ui: &Ui, card: Card) -> Element {
    let field = |name, value| group("div", [text("dt", name), value]);
    let fields = card
        .fields
        .into_iter()
        .map(|(name, value, is_compared)| field(name, text("dd", value)).set("data-compared", is_compared));
    let entries = card.entries.map(|entries| {
        let terms = entries.iter().map(|(term, color)| {
            text("span", term.to_string()).set("--term", drawing::color(ui, *color).to_hex())
        });
        field("entries[]", if entries.is_empty() { text("dd", "empty") } else { group("dd.terms", terms) })
    });
    let links = card.links.iter().map(|(name, is_cut, step)| {
        text("button", name)
            .set("aria-label", format!("Cut the link to {name}"))
            .set("aria-pressed", is_cut)
            .sends(&Intent::from(*step))
    });
    let links = (!card.links.is_empty()).then(|| field("Cut the link to", group("dd.links", links)));
    // Selecting something with the keyboard moves the focus to its first button.
    let subject = if card.links.is_empty() { &card.subtitle } else { &card.title };
    let buttons = card.buttons.into_iter().map(|button| move_button(button).set("data-takes-focus", subject));
    let heading = group("div", [text("h3", &card.title), text("p.muted", &card.subtitle)]);
    let parts = [heading, group("dl", fields).with(entries).with(links), group("div.moves", buttons)];
    group("div.selection", parts).set("role", "group").set("aria-label", "Selection")
}

/// It goes beside the diagram if there is room, and below it on a narrow page if `may_go_below`.
pub(crate) fn column(stage: &RaftStage, room: Rect, may_go_below: bool) -> Option<Element> {
    if !(room.width() >= WIDE && room.height() >= 400.0 || room.width() < NARROW && may_go_below) {
        return None;
    }
    let note = match stage.group.worst_violation() {
        Some(violation) => text("p.violation", format!("{}.", violation_title(violation.invariant)))
            .set("title", capitalised(&violation.seen)),
        None => text("p.muted", stage.next_commit()),
    };
    let lead = group(
        "div.committed",
        [text("h3", "Committed entries"), text("b", stage.group.checker.committed().to_string()), note],
    );
    let table = stage.leader_table().map(|(leader, rows)| {
        let headings = ["to", "nextIndex", "matchIndex"].map(str::to_owned);
        group(
            "div.known",
            [
                text("h3", format!("What leader {leader} knows")),
                html::table(&headings, rows.iter().map(|row| html::table_row(row)).collect()),
            ],
        )
    });
    let key = group(
        "ul",
        [
            text("li.filled", "Known to be committed"),
            text("li", "Only stored so far"),
            text("li.erased", "Will be erased"),
        ],
    );
    Some(group("div.column", [lead]).with(table).with([key]))
}

fn history(stage: &RaftStage) -> Element {
    let steps = stage.history.iter().zip((1..=stage.step).rev()).map(|(outcome, step)| {
        let body = (outcome.decisions.is_empty() || outcome.is_violation).then_some(&outcome.body);
        let title = text("button.link", format!("{step}. {}", outcome.title))
            .sends(&Intent::Seek { secs: step as f64 });
        group("div", [title])
            .with(body.into_iter().chain(&outcome.decisions).map(|line| text("p.muted", line)))
    });
    group(
        "div.column.history.scroller",
        [text("h3", if stage.history.is_empty() { "No steps yet" } else { "Steps, newest first" })],
    )
    .with(steps)
}

fn editor_ui(ctx: &Context, initial: &str) {
    let typed = html::value(ctx, ControlId::RaftLogs).unwrap_or_else(|| initial.to_owned());
    let (logs, start) = (Logs::read(&typed), text("button.gold", "Start"));
    let start = if logs.is_err() {
        start.set("aria-disabled", true)
    } else {
        start.sends(&Intent::Raft(RaftIntent::Start(typed)))
    };
    let status = match logs {
        Ok(logs) => text("p.warning", logs.warning().unwrap_or_default()),
        Err(problem) => text("p.error", problem),
    };
    let parts = vec![
        text(
            "p.muted",
            "One line for each of 3 to 7 replicas, with its name and the term of each entry, as in “S1: 1 1 2”. All start as followers in the highest term.",
        ),
        text("textarea", initial)
            .set("aria-label", "Logs")
            .set("data-sets", ControlId::RaftLogs.key())
            .set("rows", 7)
            .set("spellcheck", false),
        group("div", [status]).set("role", "status"),
        start,
    ];
    Dialog {
        has_light_dismiss: false,
        ..Dialog::new("logs", "Type your own logs", Intent::Raft(RaftIntent::EditLogs(false)))
    }
    .show(ctx, parts);
}
