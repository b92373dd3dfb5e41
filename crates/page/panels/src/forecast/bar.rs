//! The forecast's controls in the action bar: the search field, the list of pending jobs, and What if.

use egui::{Context, Id, Popup, PopupCloseBehavior, RectAlign};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::counted;
use switchyard_controls::intent::{ForecastIntent, Intent};
use switchyard_view::forecast::{
    Answer, CHANGES, Change, ChangeKind, ForecastView, Line, POLICIES, QUEUE_POLICIES, host_list_example,
};
use switchyard_view::scenes::forecast::ForecastScene;

use super::list::Table;
use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::focus::KeyboardScroll;
use crate::html::{self, ControlId, Element, Menu, MenuId, group, icon, layer, path, room, text};
use crate::outbox::Outbox;
use crate::page::{ActionsPlace, Layout, MIDDLE};
use crate::widgets::{muted, scroll_area};

/// The width of the list in `web/dialogs.css`, which decides its columns.
const LIST_WIDTH: f32 = 1_060.0;
const LONGEST_TEXT: usize = 2_000;

pub(crate) fn controls(ctx: &Context, scene: &ForecastScene, layout: &Layout, out: &mut Outbox) -> Element {
    let view = &*scene.forecast;
    let is_tight = layout.actions != ActionsPlace::TwoRowsAbove && layout.page.x < MIDDLE;
    out.extend(
        html::edited(ctx, ControlId::ForecastSearch).map(|text| Intent::Forecast(ForecastIntent::Find(text))),
    );
    // Reading what was typed keeps it while What if is closed, so that a change can be adjusted and tried again.
    let typed = Vec::from_iter(
        (0..CHANGES.len()).map(|kind| html::value(ctx, ControlId::ForecastChange(kind)).unwrap_or_default()),
    );
    let label = match view.answer.as_ref().map(|answer| answer.found as u64) {
        _ if is_tight => "Jobs".to_owned(),
        Some(found) if !view.find.is_empty() => counted(found, "pending job"),
        Some(found @ 3..) => format!("All {}", counted(found, "pending job")),
        _ => "Pending jobs".to_owned(),
    };
    let button = |label| Control::new(label, Look::Raised).with_menu().html();
    let list = Menu::card(MenuId::PendingJobs, "Pending jobs").opened_by(ctx, button(&label), || match &view
        .answer
    {
        Some(answer) => jobs(ctx, scene, answer, LIST_WIDTH.min(layout.page.x - 16.0)),
        None => vec![text("p", "There is no forecast yet.")],
    });
    let what_if = Menu::card(MenuId::WhatIf, "What if")
        .opened_by(ctx, button("What if"), || what_if_form(ctx, scene, &typed, out));
    group(
        "div.actions",
        [group("div.action-row.forecast-controls", [search_field(scene, is_tight), list, what_if])],
    )
}

/// Enter selects the job that was found.
fn search_field(scene: &ForecastScene, is_tight: bool) -> Element {
    let view = &scene.forecast;
    let hint = match scene.live.queue_manager() {
        _ if is_tight => "Find a job",
        Some(_) => "Find a job by name or queue",
        None => "Find a job by ID, name or user",
    };
    let field =
        html::field(hint).sets(ControlId::ForecastSearch, &view.find).controlled().set("data-wide", "");
    let select = Intent::Select(view.answer.as_ref().and_then(|answer| answer.job).map(Thing::Job));
    let submit = (!view.is_stale).then(|| text("button", "").sends(&select).set("hidden", ""));
    let lens = icon([path("M6 1.5a4.5 4.5 0 1 0 .01 0zM9.5 9.5l4 4")]);
    let field = field.set("placeholder", hint).set("maxlength", LONGEST_TEXT);
    group("div.search-field", [lens, field]).with(submit)
}

/// A segmented control that remembers its choice while its card is open.
fn choice(ctx: &Context, id: ControlId<'_>, labels: &[&str]) -> (Element, usize) {
    let chosen = html::number(ctx, id).filter(|index| *index < labels.len()).unwrap_or(0);
    let segments = labels
        .iter()
        .enumerate()
        .map(|(index, label)| text("button", *label).sets(id, index).set("aria-pressed", index == chosen));
    (group("div.segments", segments), chosen)
}

fn jobs(ctx: &Context, scene: &ForecastScene, answer: &Answer, width: f32) -> Vec<Element> {
    let view = &*scene.forecast;
    let (order, chosen) = choice(ctx, ControlId::ForecastOrder, &["Queue order", "Longest waits"]);
    let quotas = view.queues.as_ref().map(|_| text("button.outlined", "Quotas").opens_menu(MenuId::Quotas));
    let mut tools = group("div.inline", [order]).with(quotas);
    let rows = if answer.found == 0 {
        vec![text(
            "p",
            if view.find.is_empty() { "No jobs are pending." } else { "No pending job matches your search." },
        )]
    } else if chosen == 0 {
        let everything = Intent::Forecast(ForecastIntent::Find(String::new()));
        let whole = (!view.is_about_queue).then(|| text("button.outlined", "Whole queue").sends(&everything));
        let Table { rows, as_text, .. } = Table::of(ctx, scene, answer, width);
        let copy = text("button.outlined", "Copy table").set("data-copies", as_text);
        tools = tools.with(whole.into_iter().chain([copy]).map(Element::closes_menu));
        rows
    } else if answer.starved.is_empty() {
        vec![text("p", "No jobs are waiting for resources.")]
    } else {
        lines(&answer.starved)
    };
    vec![tools, group("div.scroller", rows)]
}

/// The diagram of quotas is painted, as it is in Details. The forecast's HTML would show through it, so that is hidden meanwhile.
pub(super) fn quotas_ui(ctx: &Context, view: &ForecastView) {
    let id = Id::new("quotas");
    if html::is_menu_open(ctx, MenuId::Quotas) {
        html::close_menu(ctx);
        Popup::open_id(ctx, id);
    }
    let Some(((caption, chart), middle)) = view.queues.as_deref().zip(room(ctx, "middle")) else { return };
    html::arrange(ctx, "data-covered", Popup::is_id_open(ctx, id));
    let popup = Popup::new(id, ctx.clone(), middle.center_bottom(), layer("actions"))
        .open_memory(None)
        .align(RectAlign::TOP);
    popup.gap(10.0).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_width(LIST_WIDTH.min(middle.width() - 16.0) - 24.0);
        scroll_area(middle.height() - 28.0).show_with_keys(ui, |ui| {
            ui.label(muted(ui, *caption)).heading();
            crate::queues::append(ui, chart);
        });
    });
}

fn what_if_form(ctx: &Context, scene: &ForecastScene, typed: &[String], out: &mut Outbox) -> Vec<Element> {
    let view = &*scene.forecast;
    let mut parts = typed_change(ctx, scene, typed, out);
    let policies = if view.queues.is_some() { &QUEUE_POLICIES[..] } else { &POLICIES };
    let policies = policies.iter().map(|&(name, policy)| {
        let change = Change(ChangeKind::Policy, policy.to_owned());
        let is_tried = view.changes.contains(&change);
        try_button("button", name, change).set("aria-pressed", is_tried)
    });
    parts.extend([text("h3", "Try another policy"), group("div.segments", policies)]);
    if let Some(answer) = &view.answer {
        parts.extend(reclaim(view, answer));
        parts.extend((!answer.remedies.is_empty()).then(|| text("h3", "Changes that were tried for you")));
        parts.extend(lines(&answer.remedies));
    }
    parts
}

fn try_button(tag: &'static str, label: &str, change: Change) -> Element {
    text(tag, label).sends(&Intent::Forecast(ForecastIntent::Try(change))).closes_menu()
}

/// The form for a typed change. The card closes once the change is accepted.
fn typed_change(ctx: &Context, scene: &ForecastScene, typed: &[String], out: &mut Outbox) -> Vec<Element> {
    let (kinds, chosen) = choice(ctx, ControlId::ForecastChangeKind, &CHANGES.map(|change| change.1));
    let (kind, verb, hint) = CHANGES[chosen];
    let node = scene.live.fleet.nodes().first().filter(|_| kind == ChangeKind::Drain);
    let example = node.and_then(|node| host_list_example(&node.name));
    let (id, typed) = (ControlId::ForecastChange(chosen), &typed[chosen]);
    let is_filled = !typed.trim().is_empty();
    if is_filled && html::was_set(ctx, ControlId::ForecastTry) {
        let change = Change(kind, typed.trim().to_owned());
        if change.check(&scene.live).is_ok() {
            html::close_menu(ctx);
        }
        out.push(Intent::Forecast(ForecastIntent::Try(change)));
    }
    let field = html::input(id, &format!("What to {verb}"), typed)
        .set("placeholder", example.as_deref().unwrap_or(hint));
    let field = field.set("maxlength", LONGEST_TEXT).set("data-key", id.key());
    let submit = text("button", "Try").sets(ControlId::ForecastTry, "").set("type", "submit");
    let submit = submit.set_some("aria-disabled", (!is_filled).then_some(true));
    let problem =
        scene.forecast.problem.as_ref().map(|problem| text("p.error", problem).set("role", "alert"));
    [text("h3", "What if I…"), kinds, group("div.entry", [field, submit])]
        .into_iter()
        .chain(problem)
        .collect()
}

fn reclaim(view: &ForecastView, answer: &Answer) -> Option<Element> {
    let report = answer.queues.as_ref().filter(|report| report.now.has_teams())?;
    let change = Change(ChangeKind::Reclaim, if report.now.reclaims() { "off" } else { "on" }.to_owned());
    let about = "With reclaim, a team takes back its quota by preempting the jobs that borrowed it. In Kueue, the setting is reclaimWithinCohort.";
    let label = format!("Turn {} reclaim", change.1);
    (!view.changes.contains(&change)).then(|| try_button("button", &label, change).set("title", about))
}

fn lines(lines: &[Line]) -> Vec<Element> {
    let entry = |line: &Line| {
        let action = match (&line.change, line.job) {
            (Some(change), _) => {
                Some(try_button("button", "Try", change.clone()).set("aria-label", format!("Try {change}")))
            }
            (None, job) => job.map(|job| {
                let show = text("button", "Show").sends(&Intent::Select(Some(Thing::Job(job)))).closes_menu();
                show.set("aria-label", format!("Show {}", line.words))
            }),
        };
        group("div.entry", [group("div", [text("p", &line.words), text("p.muted", &line.detail)])])
            .with(action)
    };
    lines.iter().map(entry).collect()
}
