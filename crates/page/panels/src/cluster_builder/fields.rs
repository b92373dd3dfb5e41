//! The rows of the form: a label, a control, and below them whatever is wrong.

use egui::Context;
use switchyard_controls::intent::{ClusterBuilderIntent, Intent};
use switchyard_view::cluster_builder::{Choice, ClusterBuilderView, Input, Row, TeamTable};

use crate::html::{self, Element, group, text};
use crate::html::{ControlId, MenuId};
use crate::outbox::Outbox;

pub(super) fn form(ctx: &Context, view: &ClusterBuilderView, out: &mut Outbox) -> Vec<Element> {
    const MORE: &str = "More settings";
    let mut fields = |rows: &[Row]| group("div.fields", rows.iter().map(|row| field(ctx, row, out)));
    let mut parts: Vec<_> = view.groups.iter().map(|rows| fields(rows)).collect();
    if view.more.iter().any(|row| row.problem.is_some()) {
        html::set_value(ctx, ControlId::BuilderMore, true);
    }
    let (more, is_open) = text("button", "").set("aria-label", MORE).disclosure(ctx, ControlId::BuilderMore);
    let more = Element { text: if is_open { "Less" } else { "More" }.to_owned(), ..more };
    let summary = text("p.small", "Checkpoint costs, repair time, spares and other settings");
    parts.push(group("div.line", [more, summary]).set("data-key", MORE));
    parts.extend(
        is_open.then(|| fields(&view.more).set("data-key", "more fields").set("data-scrolls-into-view", "")),
    );
    parts
}

fn set(row: &Row, value: &str) -> Intent {
    Intent::ClusterBuilder(ClusterBuilderIntent::Set(row.key.clone(), value.to_owned()))
}

fn field(ctx: &Context, row: &Row, out: &mut Outbox) -> Element {
    let about = row.problem.as_deref().unwrap_or(row.about);
    let id = ControlId::BuilderField(&row.key);
    out.extend(html::edited(ctx, id).map(|typed| set(row, &typed)));
    let input = || text_field(id, row.label, &row.text, about).set("aria-invalid", row.problem.is_some());
    let named = |title: &str| {
        text("button", title)
            .set("aria-label", format!("{}: {title}", row.label))
            .set("aria-description", about)
    };
    let controls = match &row.input {
        Input::Menu(choices) => {
            let current = choices.iter().find(|choice| choice.value == row.text);
            let button = named(current.map_or("", |choice| &choice.title))
                .set_some("title", current.map(|choice| &choice.note));
            vec![html::dropdown(ctx, MenuId::BuilderField(&row.key, row.label), row.label, button, || {
                options(choices, &row.text, &|value| set(row, value))
            })]
        }
        Input::Segments(choices) => {
            let segment = |choice: &Choice| {
                named(&choice.title)
                    .set("aria-pressed", choice.value == row.text)
                    .sends(&set(row, &choice.value))
            };
            vec![group("div.segments", choices.iter().map(segment))]
        }
        Input::Slider { stops, value } => {
            let (id, name) = (ControlId::BuilderSlider(&row.key), format!("{} slider", row.label));
            let chosen = html::edited(ctx, id).and_then(|index| stops.get(index.parse::<usize>().ok()?));
            out.extend(chosen.map(|stop| set(row, &stop.to_string())));
            vec![
                html::slider(id, &name, stops.partition_point(|stop| stop < value), stops.len(), &row.text),
                input(),
            ]
        }
        Input::Text(after) => vec![input(), text("p.muted", *after)],
        Input::WideText => vec![input().set("data-wide", "")],
        Input::Teams(table) => {
            let add = table.add.iter().map(|(label, teams)| text("button", *label).sends(&set(row, teams)));
            add.chain([text("p.muted", &table.summary)]).collect()
        }
        Input::Fixed => vec![text("p.muted", &row.text)],
    };
    let mut parts = vec![text("span", row.label).set("title", row.about), group("div.line", controls)];
    if let Input::Teams(table) = &row.input
        && !table.rows.is_empty()
    {
        parts.push(teams(ctx, row, table, out));
    }
    parts.extend(row.problem.as_ref().map(|problem| text("p.error", problem)));
    group("div.field", parts).set("data-key", format!("{} {}", row.key, row.label))
}

pub(super) fn text_field(id: ControlId<'_>, label: &str, value: &str, about: &str) -> Element {
    html::input(id, label, value)
        .controlled()
        .set("title", about)
        .set("maxlength", 400)
        .set("spellcheck", false)
}

/// The items of a dropdown.
pub(super) fn options(choices: &[Choice], current: &str, choose: &dyn Fn(&str) -> Intent) -> Vec<Element> {
    let option = |Choice { value, title, note }: &Choice| {
        group("button", [text("span", title), text("span.muted", note)])
            .set("aria-label", title)
            .set("aria-description", note)
            .set("aria-pressed", value == current)
            .sends(&choose(value))
    };
    choices.iter().map(option).collect()
}

/// A grid with each team's name, quota and borrowing limit.
fn teams(ctx: &Context, row: &Row, table: &TeamTable, out: &mut Outbox) -> Element {
    let mut cells =
        Vec::from(TeamTable::COLUMNS.map(|(heading, about)| text("span.small", heading).set("title", about)));
    cells.push(text("span", ""));
    // Several cells may change within one frame.
    let mut edited = table.clone();
    for (index, texts) in table.rows.iter().enumerate() {
        for (column, (heading, about)) in TeamTable::COLUMNS.into_iter().enumerate() {
            let name = format!("Team {}: {heading}", index + 1);
            let id = ControlId::TeamCell { team: index, column };
            if let Some(typed) = html::edited(ctx, id) {
                out.push(set(row, &edited.edit(index, column, &typed)));
            }
            cells.push(
                text_field(id, &name, &texts[column], about)
                    .set_some("placeholder", (column == 2).then_some("any")),
            );
        }
        let remove = text("button.quiet", "").set("aria-label", format!("Remove team {}", index + 1));
        cells.push(remove.sends(&set(row, &table.without(index))));
    }
    group("div.teams", cells)
}
