//! The forecast's controls in the action bar: the search field, the list of pending jobs, and What if.

use egui::{Context, Id, Popup, PopupCloseBehavior, Rect, RectAlign, Ui, vec2};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::counted;
use switchyard_controls::intent::{ForecastIntent, Intent};
use switchyard_view::forecast::{
    Answer, CHANGES, Change, ChangeKind, ForecastView, Line, POLICIES, QUEUE_POLICIES, host_list_example,
};
use switchyard_view::scenes::forecast::ForecastScene;

use super::list::Table;
use crate::access::Accessible;
use crate::control::{Control, Look, take_left, take_right, take_top};
use crate::focus::KeyboardScroll;
use crate::html::{self, Cells, Element, Menu, group, icon, path, text};
use crate::outbox::Outbox;
use crate::widgets::{muted, scroll_area};

const GAP: f32 = 8.0;
const LIST_WIDTH: f32 = 1_060.0;
const FORM_WIDTH: f32 = 580.0;
const LONGEST_TEXT: usize = 2_000;
const QUOTAS: &str = "Quotas";
const SEARCH: &str = "forecast search";
const TRY: &str = "try the change";

pub(crate) fn controls_ui(ui: &Ui, scene: &ForecastScene, room: Rect, out: &mut Outbox) {
    let (ctx, view, mut cells) = (ui.ctx(), &*scene.forecast, Cells::new(ui));
    let mut row = Rect::from_center_size(room.center(), vec2(room.width().min(620.0), room.height()));
    let is_stacked = row.height() >= 80.0;
    let is_tight = !is_stacked && row.width() < 500.0;
    let field = if is_stacked {
        take_top(&mut row, (room.height() + GAP) / 2.0).with_max_y(room.center().y - GAP / 2.0)
    } else {
        let width = row.width() - if is_tight { 172.0 } else { 288.0 };
        let field = take_left(&mut row, width);
        take_left(&mut row, GAP);
        field
    };
    cells.add(field, search_field(scene, field.width()));
    out.extend(html::edited(ctx, SEARCH).map(|text| Intent::Forecast(ForecastIntent::Find(text))));

    // Reading what was typed keeps it while What if is closed, so that a change can be adjusted and tried again.
    let typed = CHANGES.map(|(_, verb, _)| html::value(ctx, &field_name(verb)).unwrap_or_default());

    let what_if = take_right(&mut row, if is_tight { 86.0 } else { 100.0 });
    take_right(&mut row, GAP);
    let label = match view.answer.as_ref().map(|answer| answer.found as u64) {
        _ if is_tight => "Jobs".to_owned(),
        Some(found) if !view.find.is_empty() => counted(found, "pending job"),
        Some(found @ 3..) => format!("All {}", counted(found, "pending job")),
        _ => "Pending jobs".to_owned(),
    };
    let list_width = LIST_WIDTH.min(ctx.content_rect().width() - 16.0);
    let mut add_card = |name, label, rect: Rect, width, items: &mut dyn FnMut() -> Vec<Element>| {
        let button = Control::new(label, Look::Raised).with_menu().shrunk(ui, rect.width()).html();
        let anchor = Rect::from_center_size(rect.center(), vec2(width, rect.height()));
        cells.add(rect, Menu { name, width, items }.card_opened_by(ctx, button, anchor));
    };
    add_card("Pending jobs", &label, row, list_width, &mut || match &view.answer {
        Some(answer) => jobs(ctx, scene, answer, list_width),
        None => vec![text("p", "There is no forecast yet.")],
    });
    add_card("What if", "What if", what_if, FORM_WIDTH, &mut || what_if_form(ctx, scene, &typed, out));
    cells.show("controls");
    quotas_ui(ui, view, row, list_width);
}

/// Enter selects the job that was found.
fn search_field(scene: &ForecastScene, width: f32) -> Element {
    let view = &scene.forecast;
    let hint = match scene.live.queue_manager() {
        _ if width < 250.0 => "Find a job",
        Some(_) => "Find a job by name or queue",
        None => "Find a job by ID, name or user",
    };
    let field = html::field(hint).sets(SEARCH, &view.find).controlled().set("data-wide", "");
    let select = Intent::Select(view.answer.as_ref().and_then(|answer| answer.job).map(Thing::Job));
    let submit = (!view.is_stale).then(|| text("button", "").sends(&select).set("hidden", ""));
    let lens = icon([path("M6 1.5a4.5 4.5 0 1 0 .01 0zM9.5 9.5l4 4")]);
    let field = field.set("placeholder", hint).set("maxlength", LONGEST_TEXT);
    group("div.search-field", [lens, field]).with(submit)
}

/// A segmented control that remembers its choice while its card is open.
fn choice(ctx: &Context, name: &str, labels: &[&str]) -> (Element, usize) {
    let chosen = html::number(ctx, name).filter(|index| *index < labels.len()).unwrap_or(0);
    let segments = labels
        .iter()
        .enumerate()
        .map(|(index, label)| text("button", *label).sets(name, index).set("aria-pressed", index == chosen));
    (group("div.segments", segments), chosen)
}

fn jobs(ctx: &Context, scene: &ForecastScene, answer: &Answer, width: f32) -> Vec<Element> {
    let view = &*scene.forecast;
    let (order, chosen) = choice(ctx, "forecast list", &["Queue order", "Longest waits"]);
    let quotas = view.queues.as_ref().map(|_| text("button.outlined", QUOTAS).opens_menu(QUOTAS));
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

/// The diagram of quotas is painted, as it is in Details.
fn quotas_ui(ui: &Ui, view: &ForecastView, anchor: Rect, width: f32) {
    let (ctx, id) = (ui.ctx(), Id::new(QUOTAS));
    if html::is_menu_open(ctx, QUOTAS) {
        html::close_menu(ctx);
        Popup::open_id(ctx, id);
    }
    let Some((caption, chart)) = view.queues.as_deref() else { return };
    let anchor = Rect::from_x_y_ranges(ctx.content_rect().x_range(), anchor.y_range());
    let popup = Popup::new(id, ctx.clone(), anchor, ui.layer_id()).open_memory(None).align(RectAlign::TOP);
    popup.gap(4.0).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_width(width - 24.0);
        scroll_area(anchor.top() - 28.0).show_with_keys(ui, |ui| {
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

fn field_name(verb: &str) -> String {
    format!("What to {verb}")
}

/// The form for a typed change. The card closes once the change is accepted.
fn typed_change(ctx: &Context, scene: &ForecastScene, typed: &[String], out: &mut Outbox) -> Vec<Element> {
    let (kinds, chosen) = choice(ctx, "forecast change", &CHANGES.map(|change| change.1));
    let (kind, verb, hint) = CHANGES[chosen];
    let node = scene.live.fleet.nodes().first().filter(|_| kind == ChangeKind::Drain);
    let example = node.and_then(|node| host_list_example(&node.name));
    let (name, typed) = (field_name(verb), &typed[chosen]);
    let is_filled = !typed.trim().is_empty();
    if is_filled && html::was_set(ctx, TRY) {
        let change = Change(kind, typed.trim().to_owned());
        if change.check(&scene.live).is_ok() {
            html::close_menu(ctx);
        }
        out.push(Intent::Forecast(ForecastIntent::Try(change)));
    }
    let field = html::input(&name, typed).set("placeholder", example.as_deref().unwrap_or(hint));
    let field = field.set("maxlength", LONGEST_TEXT).set("data-key", &name);
    let submit = text("button", "Try").sets(TRY, "").set("type", "submit");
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
