//! The Queues view: a chart of quotas and jobs, beside the scheduler's reasoning.

mod block;
mod nodes;
mod reasoning;
mod rows;

use egui::{Align, Layout, Rect, Ui, UiBuilder};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_model::JobId;
use switchyard_view::queues::{Block, QueuesView};

use crate::control::take_right;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::ui_colors::UiColors;
use crate::widgets::{intent_button, muted};

/// From this width on, the reasoning is beside the chart instead of below it.
const WIDE: f32 = 760.0;
const COLUMN_WIDTH: f32 = 304.0;

/// What the visitor has chosen in the view.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Choice {
    /// The job whose explanations are shown.
    job: Option<JobId>,
    /// The selected step, counted through all the explanations shown, and the job that it is about.
    step: Option<(usize, JobId)>,
}

impl Choice {
    fn highlighted(self) -> Option<JobId> {
        self.step.map(|(_, job)| job).or(self.job)
    }
}

/// Fills `ui` with the view. With `scene`, the view is beside the live cluster: a chosen job is selected there, and earlier
/// decisions are listed.
pub(crate) fn show(ui: &mut Ui, view: &QueuesView, scene: Option<&mut Outbox>) {
    lay_out(ui, view, scene, false);
}

/// Adds the view to a page that already scrolls.
pub(crate) fn append(ui: &mut Ui, view: &QueuesView) {
    lay_out(ui, view, None, true);
}

fn choice_id(ui: &Ui) -> egui::Id {
    ui.id().with("queue choice")
}

/// Chooses a job that was selected elsewhere, so that this view explains the same job as the caption.
fn follow_selection(ui: &Ui, selected: Option<Thing>) {
    let id = choice_id(ui);
    ui.data_mut(|data| {
        let before = std::mem::replace(data.get_temp_mut_or_default(id.with("selected")), selected);
        let choice: &mut Choice = data.get_temp_mut_or_default(id);
        if let Some(Thing::Job(job)) = selected
            && before != selected
            && choice.highlighted() != Some(job)
        {
            *choice = Choice { job: Some(job), step: None };
        }
    });
}

fn lay_out(ui: &mut Ui, view: &QueuesView, mut scene: Option<&mut Outbox>, is_scrolled: bool) {
    let id = choice_id(ui);
    let mut before: Choice = ui.data(|data| data.get_temp(id)).unwrap_or_default();
    if view.explanations(before.job).is_empty() {
        before = Choice::default();
    }
    let mut choice = before;
    if let Some(warning) = &view.warning {
        ui.colored_label(UiColors::of(ui).warn, warning);
    }
    let mut room = ui.available_rect_before_wrap();
    if room.width() >= WIDE && !is_scrolled {
        let width = COLUMN_WIDTH.max(0.22 * room.width()).min(0.34 * room.width());
        let column = take_right(&mut room, width);
        room.max.x -= 0.03 * room.width();
        part(ui, "chart", room, &mut |ui| chart_ui(ui, view, room.height(), &mut choice));
        let is_evicting = view.nodes.iter().flat_map(|node| &node.pods).any(Block::is_terminating);
        let has_meters = !view.meters.is_empty() && choice.job.is_none() && scene.is_none() && !is_evicting;
        if has_meters {
            nodes::meters_ui(ui, column, &view.meters);
        } else {
            let inside = reasoning::paint_card(ui, column);
            part(ui, "reasoning", inside, &mut |ui| {
                reasoning::ui(ui, view, &mut choice, scene.as_deref_mut());
            });
        }
    } else {
        let mut stacked = |ui: &mut Ui| {
            chart_ui(ui, view, 0.6 * room.height(), &mut choice);
            ui.add_space(8.0);
            reasoning::ui(ui, view, &mut choice, scene.as_deref_mut());
        };
        if is_scrolled { stacked(ui) } else { scrolling(ui, &mut stacked) }
    }
    ui.data_mut(|data| data.insert_temp(id, choice));
    if let Some(out) = scene.filter(|_| choice.highlighted() != before.highlighted()) {
        out.push(Intent::Select(choice.highlighted().map(Thing::Job)));
    }
}

/// The view in Details, or an invitation if the scheduler has no queues.
pub(crate) fn tab_ui(
    ui: &mut Ui,
    view: Option<&QueuesView>,
    has_leader: bool,
    selected: Option<Thing>,
    out: &mut Outbox,
) {
    if let Some(view) = view {
        follow_selection(ui, selected);
        return show(ui, view, Some(out));
    }
    if !has_leader {
        ui.label(muted(ui, "The control plane has no leader, so nothing is being scheduled."));
        return;
    }
    ui.label(muted(ui, "Kueue, Volcano and KAI share a Kubernetes cluster among teams, each with a queue and a quota. While one of them is scheduling, this view shows the queues and explains each decision."));
    ui.horizontal_wrapped(|ui| {
        for (label, policy) in [("Use Kueue", "kueue"), ("Use Volcano", "volcano"), ("Use KAI", "kai")] {
            intent_button(ui, label, Intent::SetPolicy(policy.into()), out);
        }
        intent_button(ui, "Set teams and quotas", Intent::ShowClusterBuilder(true), out);
    });
}

/// `height` is what the chart should fill. It takes more if its rows need that.
fn chart_ui(ui: &mut Ui, view: &QueuesView, height: f32, choice: &mut Choice) {
    match &view.rows[..] {
        [row] if !view.nodes.is_empty() => nodes::ui(ui, view, row, height, choice),
        rows => rows::ui(ui, rows, view.scheduler, height, choice),
    }
}

fn part(ui: &mut Ui, name: &str, rect: Rect, add: &mut dyn FnMut(&mut Ui)) {
    scrolling(
        &mut ui.new_child(UiBuilder::new().id_salt(name).max_rect(rect).layout(Layout::top_down(Align::Min))),
        add,
    );
}
