//! The bar along the bottom: playback on the left, the scene's controls in the middle, and the cluster on the right.

use egui::{Context, Ui};
use switchyard_controls::intent::Intent;
use switchyard_view::embed::{Controls, Surroundings};
use switchyard_view::scenes::ScenePanel;

use crate::control::{Control, Look};
use crate::html::{self, Element, MenuId, group, text};
use crate::icons::Icon;
use crate::lab::{exit, steps, tools};
use crate::outbox::Outbox;
use crate::page::{ActionsPlace, Layout, LayoutKind, PageView};
use crate::playback::playback;
use crate::present::{demonstrations, slide_bar};
use crate::scene_layout::{controls, menu_button};

pub(crate) fn action_bar_ui(
    ui: &Ui,
    view: &PageView,
    layout: &Layout,
    around: Surroundings,
    out: &mut Outbox,
) {
    let ctx = ui.ctx();
    let show_actions = |out: &mut Outbox| match &view.lab {
        _ if view.location.is_in_replay() => html::show(ui, "steps", crate::script::way_back()),
        Some(lab) if !lab.is_hands_on() => html::show(ui, "steps", steps(lab)),
        None if let Some(ScenePanel::Forecast(forecast)) = &view.scene.panel => {
            html::show(ui, "controls", crate::forecast::controls(ctx, forecast, layout, out));
        }
        _ => html::show(ui, "controls", controls(ctx, &view.scene, layout.actions, out)),
    };
    if let Some(bar) = view.present.as_ref().and_then(slide_bar) {
        html::show(ui, "phases", bar);
    }
    match &view.lab {
        Some(lab) if lab.hides_playback() => html::show(ui, "tools", tools(lab)),
        _ if view.shows_attempts() => html::show(ui, "playback", text("div", "")),
        _ => html::show(ui, "playback", playback(ctx, view, layout.kind)),
    }
    show_actions(out);
    if layout.has_latest_in_bar {
        html::show(ui, "latest change", crate::changes::latest(ctx, &view.metrics.changes, false));
    }
    if layout.actions != ActionsPlace::BesidePlayback {
        html::show(ui, "timeline", text("div", "").reported_as("timeline"));
    }
    html::show(ui, "bar end", group("div.bar-end", end(ctx, view, layout.kind, around)));
}

fn end(ctx: &Context, view: &PageView, kind: LayoutKind, around: Surroundings) -> Vec<Element> {
    Vec::from_iter(match &view.lab {
        _ if around.controls == Controls::Minimal => {
            // An author who chose the actions didn't choose Undo and Repair, so those wait for the reader's own change.
            let has_menu = view.options.hidden_actions.is_empty() || view.metrics.changes.has_own;
            let changes =
                (view.is_plain_embed() && has_menu).then(|| crate::changes::menu_button(ctx, view)).flatten();
            let demos = view.present.as_ref().map(|present| demonstrations(ctx, present));
            return changes.into_iter().chain(demos).chain([enlarge_button(around.full_screen)]).collect();
        }
        Some(lab) => Some(exit(lab, kind == LayoutKind::Desktop)),
        None if kind == LayoutKind::Desktop => Some(match &view.scene.size {
            Some(menu) => menu_button(ctx, MenuId::ClusterSize, menu, Look::Quiet),
            None => {
                let name = format!("Cluster: {}", view.bar.cluster);
                let about = "Choose the scheduler, its policy and the time limits";
                let control = Control::new(&name, Look::Quiet).label(&view.bar.cluster).with_menu();
                control.button(&Intent::ShowPolicies(true), about)
            }
        }),
        None if kind == LayoutKind::Phone && view.scene.cover.is_none() => {
            crate::changes::menu_button(ctx, view)
        }
        None => None,
    })
}

/// The button that enlarges an embed, which `web/shell/guest.mjs` acts on. `full_screen` is `None` if the host doesn't allow that.
fn enlarge_button(full_screen: Option<bool>) -> Element {
    let (name, icon, attribute) = match full_screen {
        Some(true) => ("Exit full screen", Icon::Close, "data-toggles-full-screen"),
        Some(false) => ("Full screen", Icon::Expand, "data-toggles-full-screen"),
        None => ("Open in a new tab", Icon::NewTab, "data-opens-full-page"),
    };
    Control::icon_only(name, icon, Look::Quiet).html().set("title", name).set(attribute, "")
}
