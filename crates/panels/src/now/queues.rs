//! What the Forecast view adds for a dump of Kueue, Volcano or KAI: the scheduler's steps, reclaim, and the cost to each team.

use egui::{Grid, RichText, Ui, vec2};
use switchyard_actions::intent::{Intent, NowIntent};
use switchyard_view::now::{Answer, Change, ChangeKind, NowView, TeamCost};

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::widgets::{gold_button, intent_button, medium_font, muted, small, strong};

/// Below this width, each team gets a line of text instead of a row in a table.
const TABLE_WIDTH: f32 = 480.0;

/// One button that turns reclaim on, or off if the cluster already has it, and then undoes that.
pub(super) fn reclaim_ui(ui: &mut Ui, view: &NowView, answer: &Answer, out: &mut Outbox) {
    let Some(report) = answer.queues.as_ref().filter(|report| report.now.has_teams()) else { return };
    let setting = if report.now.reclaims() { "off" } else { "on" };
    let meaning = "With reclaim, a team takes back its quota by preempting the jobs that borrowed it. \
        In Kueue, the setting is reclaimWithinCohort. This only changes the forecast. To change the scene too, use the Reclaim switch in the action bar.";
    match view.changes.iter().position(|change| change.0 == ChangeKind::Reclaim) {
        Some(place) => intent_button(ui, "Undo the reclaim change", Intent::Now(NowIntent::Undo(place)), out),
        None => {
            let intent = Intent::Now(NowIntent::Try(Change(ChangeKind::Reclaim, setting.to_owned())));
            gold_button(ui, &format!("Turn {setting} reclaim"), intent, out)
        }
    }
    .explained(meaning);
}

/// The scheduler's reasoning about the job in focus.
pub(super) fn steps_ui(ui: &mut Ui, answer: &Answer) {
    let Some(report) = &answer.queues else { return };
    let Some(steps) = answer.job.and_then(|job| report.now.steps.get(&job)) else { return };
    ui.label(strong(format!("How {} decided", report.now.scheduler.project()), 13.5)).heading();
    for (number, step) in (1..).zip(steps) {
        ui.horizontal_wrapped(|ui| {
            ui.spacing_mut().interact_size.y = 0.0;
            ui.label(RichText::new(format!("{number}. {}", step.text)).font(medium_font(13.0)));
            ui.label(muted(ui, &step.detail));
        });
    }
}

pub(super) fn costs_ui(ui: &mut Ui, answer: &Answer) {
    let Some(costs) = answer.team_costs(0) else { return };
    ui.label(strong("Cost to each team", 13.5)).heading();
    ui.label(&costs.summary);
    ui.label(small(
        ui,
        "Mean wait times include running jobs, which add wait time only if they are preempted.",
    ));
    if ui.available_width() < TABLE_WIDTH {
        for team in &costs.teams {
            ui.label(team.sentence());
        }
        return;
    }
    Grid::new("team costs").spacing(vec2(14.0, 2.0)).min_row_height(18.0).max_col_width(120.0).show(
        ui,
        |ui| {
            for (name, meaning) in TeamCost::COLUMNS {
                ui.label(small(ui, name)).on_hover_text(meaning);
            }
            for team in &costs.teams {
                ui.end_row();
                let [name, values @ ..] = team.cells();
                ui.label(strong(name, 13.0)).named(|| team.sentence());
                for value in values {
                    ui.label(value);
                }
            }
        },
    );
}

/// The queues at the moment of the dump, or right after the what-if.
pub(super) fn queues_ui(ui: &mut Ui, view: &NowView, is_scrolled: bool) {
    let Some((caption, chart)) = view.queues.as_deref() else { return };
    ui.label(small(ui, *caption));
    if is_scrolled { crate::queues::append(ui, chart) } else { crate::queues::show(ui, chart, None) }
}
