//! The forecast's controls in the action bar: the search field, the list of pending jobs, and What if.

use egui::{Id, Rect, Response, TextWrapMode, Ui, vec2};
use switchyard_actions::intent::{Intent, NowIntent};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::counted;
use switchyard_view::now::{
    Answer, CHANGES, Change, ChangeKind, Line, NowView, POLICIES, QUEUE_POLICIES, host_list_example,
};
use switchyard_view::scenes::forecast::ForecastScene;

use super::list::{self, List};
use crate::access::Accessible;
use crate::control::{Control, Look, menu_with_width, take_left, take_right, take_top};
use crate::focus::is_entered;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{intent_button, muted, search_field, segmented, strong, text_field};

const GAP: f32 = 8.0;

pub(crate) fn controls_ui(ui: &mut Ui, scene: &ForecastScene, room: Rect, out: &mut Outbox) {
    let view = &*scene.forecast;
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
    find_ui(ui, scene, field, out);

    let what_if = take_right(&mut row, if is_tight { 86.0 } else { 100.0 });
    take_right(&mut row, GAP);
    let label = match view.answer.as_ref().map(|answer| answer.found as u64) {
        _ if is_tight => "Jobs".to_owned(),
        Some(found) if !view.find.is_empty() => counted(found, "pending job"),
        Some(found @ 3..) => format!("All {}", counted(found, "pending job")),
        _ => "Pending jobs".to_owned(),
    };
    let jobs = Control::new("Pending jobs", Look::Raised).label(&label).with_menu().show(
        ui,
        ui.id().with("jobs"),
        row,
    );
    popup(&jobs, 1_040.0, &mut |ui| match &view.answer {
        Some(answer) => jobs_ui(ui, scene, answer, out),
        None => drop(ui.label("There is no forecast yet.")),
    });
    let what_if =
        Control::new("What if", Look::Raised).with_menu().show(ui, ui.id().with("what if"), what_if);
    popup(&what_if, 560.0, &mut |ui| what_if_ui(ui, scene, out));
}

fn popup(button: &Response, width: f32, add: &mut dyn FnMut(&mut Ui)) {
    let page = button.ctx.content_rect();
    // A popup that would stick out of the page covers the bar instead, so this one is anchored where it fits.
    let (width, mut anchor) = (width.min(page.width() - 32.0), button.clone());
    let left = (button.rect.center().x - width / 2.0).min(page.right() - width - 24.0).max(8.0);
    anchor.rect = button.rect.translate(vec2(left - button.rect.left(), 0.0));
    anchor.interact_rect = anchor.rect;
    menu_with_width(&anchor, width, |ui| {
        egui::Frame::new().inner_margin(8).show(ui, |ui| {
            ui.reset_style();
            ui.style_mut().wrap_mode = Some(TextWrapMode::Wrap);
            ui.spacing_mut().item_spacing = vec2(GAP, 6.0);
            ui.vertical(add);
        });
        Vec::new()
    });
}

fn find_ui(ui: &mut Ui, scene: &ForecastScene, rect: Rect, out: &mut Outbox) {
    let (view, id) = (&scene.forecast, Id::new("forecast search"));
    // The view lags the keyboard by one frame, so the field keeps its own text while it has the focus.
    let mut text =
        ui.data(|data| data.get_temp::<Option<String>>(id)).flatten().unwrap_or_else(|| view.find.clone());
    let hint = match scene.live.queue_manager() {
        _ if rect.width() < 250.0 => "Find a job",
        Some(_) => "Find a job by name or queue",
        None => "Find a job by ID, name or user",
    };
    let field = search_field(ui, rect, &mut text, hint);
    if text != view.find {
        out.push(Intent::Now(NowIntent::Find(text.clone())));
    }
    if is_entered(ui, &field) && !view.is_stale {
        out.push(Intent::Select(view.answer.as_ref().and_then(|answer| answer.job).map(Thing::Job)));
    }
    let typed = field.has_focus().then_some(text);
    ui.data_mut(|data| data.insert_temp(id, typed));
}

/// A segmented control that remembers its choice.
fn choice_ui(ui: &mut Ui, name: &str, labels: &[&str]) -> usize {
    let id = Id::new((name, labels.len()));
    let before = ui.data(|data| data.get_temp(id)).unwrap_or(0);
    let chosen = segmented(ui, labels, Some(before)).unwrap_or(before);
    ui.data_mut(|data| data.insert_temp(id, chosen));
    chosen
}

fn jobs_ui(ui: &mut Ui, scene: &ForecastScene, answer: &Answer, out: &mut Outbox) {
    let view = &*scene.forecast;
    let labels = ["Queue order", "Longest waits", "Quotas"];
    match (
        choice_ui(ui, "forecast list", &labels[..2 + usize::from(view.queues.is_some())]),
        view.queues.as_deref(),
    ) {
        (0, _) => {
            ui.horizontal(|ui| {
                if !view.is_about_queue && Control::new("Whole queue", Look::Outlined).add(ui).clicked() {
                    out.push(Intent::Now(NowIntent::Find(String::new())));
                    ui.close();
                }
                if Control::new("Copy table", Look::Outlined).add(ui).clicked() {
                    ui.copy_text(crate::copy::tab_separated(&list::table(&scene.live, answer)));
                    ui.close();
                }
            });
            let list = List::new(ui, view, &scene.live, answer);
            list.head_ui(ui);
            list.rows_ui(ui, out);
        }
        (2, Some((caption, chart))) => {
            ui.label(muted(ui, *caption));
            crate::queues::append(ui, chart);
        }
        _ if answer.starved.is_empty() => drop(ui.label("No jobs are waiting for resources.")),
        _ => lines_ui(ui, &answer.starved, out),
    }
}

fn what_if_ui(ui: &mut Ui, scene: &ForecastScene, out: &mut Outbox) {
    let view = &*scene.forecast;
    change_ui(ui, scene, out);
    heading_ui(ui, "Try another policy");
    let policies = if view.queues.is_some() { &QUEUE_POLICIES[..] } else { &POLICIES };
    let (names, changes): (Vec<_>, Vec<_>) =
        policies.iter().map(|&(name, text)| (name, Change(ChangeKind::Policy, text.to_owned()))).unzip();
    if let Some(index) =
        segmented(ui, &names, changes.iter().position(|change| view.changes.contains(change)))
    {
        out.push(Intent::Now(NowIntent::Try(changes[index].clone())));
        ui.close();
    }
    let Some(answer) = &view.answer else { return };
    reclaim_ui(ui, view, answer, out);
    if !answer.remedies.is_empty() {
        heading_ui(ui, "Changes that were tried for you");
        lines_ui(ui, &answer.remedies, out);
    }
}

fn heading_ui(ui: &mut Ui, text: &str) {
    ui.add_space(GAP);
    ui.label(strong(text, 15.0)).heading();
}

/// The form for a typed change. The popup closes once the change is accepted.
fn change_ui(ui: &mut Ui, scene: &ForecastScene, out: &mut Outbox) {
    ui.label(strong("What if I…", 15.0)).heading();
    let (kind, verb, hint) = CHANGES[choice_ui(ui, "forecast change", &CHANGES.map(|change| change.1))];
    let example = scene
        .live
        .fleet
        .nodes()
        .first()
        .filter(|_| kind == ChangeKind::Drain)
        .and_then(|node| host_list_example(&node.name));
    let id = Id::new(("forecast change", verb));
    let mut text: String = ui.data(|data| data.get_temp(id)).unwrap_or_default();
    ui.horizontal(|ui| {
        let field = text_field(&mut text, example.as_deref().unwrap_or(hint)).id(id).char_limit(2_000);
        let field =
            ui.add(field.desired_width(ui.available_width() - 90.0)).named(|| format!("What to {verb}"));
        let is_filled = !text.trim().is_empty();
        let is_pressed =
            Control::new("Try", if is_filled { Look::Raised } else { Look::Disabled }).add(ui).clicked();
        if is_filled && (is_pressed || is_entered(ui, &field)) {
            let change = Change(kind, text.trim().to_owned());
            if change.check(&scene.live).is_ok() {
                ui.close();
            }
            out.push(Intent::Now(NowIntent::Try(change)));
        }
    });
    ui.data_mut(|data| data.insert_temp(id, text));
    if let Some(problem) = &scene.forecast.problem {
        ui.colored_label(UiColors::of(ui).bad, problem);
    }
}

fn reclaim_ui(ui: &mut Ui, view: &NowView, answer: &Answer, out: &mut Outbox) {
    let Some(report) = answer.queues.as_ref().filter(|report| report.now.has_teams()) else { return };
    let change = Change(ChangeKind::Reclaim, if report.now.reclaims() { "off" } else { "on" }.to_owned());
    let about = "With reclaim, a team takes back its quota by preempting the jobs that borrowed it. In Kueue, the setting is reclaimWithinCohort.";
    if !view.changes.contains(&change)
        && intent_button(ui, &format!("Turn {} reclaim", change.1), Intent::Now(NowIntent::Try(change)), out)
            .explained(about)
            .clicked()
    {
        ui.close();
    }
}

fn lines_ui(ui: &mut Ui, lines: &[Line], out: &mut Outbox) {
    for line in lines {
        let action = match (&line.change, line.job) {
            (Some(change), _) => {
                Some(("Try", change.to_string(), Intent::Now(NowIntent::Try(change.clone()))))
            }
            (None, job) => job.map(|job| ("Show", line.words.clone(), Intent::Select(Some(Thing::Job(job))))),
        };
        ui.horizontal_top(|ui| {
            ui.vertical(|ui| {
                ui.set_width(ui.available_width() - 80.0);
                ui.spacing_mut().item_spacing.y = 0.0;
                ui.label(&line.words);
                ui.add(egui::Label::new(muted(ui, &line.detail)).selectable(true));
            });
            if let Some((verb, subject, intent)) = action
                && intent_button(ui, verb, intent, out).named(|| format!("{verb} {subject}")).clicked()
            {
                ui.close();
            }
        });
    }
}
