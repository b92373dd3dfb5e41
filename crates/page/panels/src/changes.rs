//! Your changes with their costs, as a list beside the scene or as a menu, and the choice of the run to compare with.

use egui::Context;
use switchyard_actions::baseline::Reference;
use switchyard_actions::words::counted;
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::changes::{Change, Changes};
use switchyard_view::scenes::SceneControl;

use crate::control::{Control, Look};
use crate::html::{Element, Menu, MenuId, group, menu_choice, menu_item, text, unseen};
use crate::icons::mark_icon;
use crate::numbers::tone_color;
use crate::page::PageView;
use crate::scene_layout::segments;
use crate::tab::TabView;
use crate::ui_colors::UiColors;

/// The list has room for two rows, and for one more from each of these page heights on. The rest are in a menu.
const ROW_HEIGHTS: [f32; 2] = [760.0, 850.0];

impl PageView {
    /// Leaves one control gold. A demonstration, Replay, Details and the caption come first, then the scene's controls, and then Repair all.
    pub fn choose_gold(&mut self, caption: &Caption) {
        let has_phases = self.has_phases();
        let changes = &mut self.metrics.changes;
        let keeps_repair = matches!(caption.topic, Topic::Selection | Topic::NoQuorum);
        let is_taken = has_phases
            || self.bar.offers_replay
            || self.tab.as_ref().is_some_and(TabView::has_main_button)
            || caption.offers.iter().any(|offer| offer.is_main && (keeps_repair || !changes.replaces(offer)));
        if is_taken {
            self.scene.controls.iter_mut().for_each(SceneControl::demote);
        }
        changes.is_main = changes.can_repair
            && changes.has_own
            && !is_taken
            && self.lab.is_none()
            && self.scene.panel.is_none()
            && !self.scene.controls.iter().any(SceneControl::is_main);
    }
}

const fn heading(view: &PageView) -> &'static str {
    if view.is_framed { "Changes" } else { "Your changes" }
}

/// The list is always as high as when it is full, so that the charts above it stay still.
pub(crate) fn list(ctx: &Context, view: &PageView) -> Element {
    let changes = &view.metrics.changes;
    let most = 2 + ROW_HEIGHTS.partition_point(|height| *height <= ctx.content_rect().height());
    let (shown, more) = changes.rows.split_at(changes.rows.len().min(most));
    let more = (!more.is_empty()).then(|| {
        let button = Control::new(&format!("{} more", more.len()), Look::Quiet).with_menu().html();
        Menu::new(MenuId::MoreChanges, "More changes").opened_by(ctx, button, || rows(ctx, more))
    });

    let heading = group("div.heading", [text("p", heading(view))]).with(more);
    let rows = group("div.rows", rows(ctx, shown))
        .with(shown.is_empty().then(|| text("p.muted", "None are still in effect.")));
    let parts = [Some(heading), Some(rows), node_timeout(changes), Some(buttons(changes))];
    group("div.changes", parts.into_iter().flatten().filter(|_| changes.can_undo))
        .set("--rows", most)
        .set("data-key", "changes")
}

/// The newest change and its cost, for a page whose list is in a menu. It keeps its room while it is empty.
pub(crate) fn latest(ctx: &Context, changes: &Changes, has_remedy: bool) -> Element {
    let parts = changes.rows.first().into_iter().flat_map(|change| {
        let mark = mark_icon(change.mark, UiColors::of_context(ctx));
        let repaired = change.is_repaired.then(|| text("span.repaired", "(repaired)"));
        [mark, text("span", &change.label)]
            .into_iter()
            .chain(repaired)
            .chain([unseen(": ")])
            .chain(cost(change))
    });
    let remedy = changes.rows.first().filter(|_| has_remedy).and_then(remedy);
    group("div.latest-change", [group("p", parts)]).with(remedy).set("data-key", "latest change")
}

fn remedy(change: &Change) -> Option<Element> {
    let (verb, intent) = change.remedy.as_ref()?;
    let name = format!("{verb}: {}", change.label);
    Some(Control::new(&name, Look::Plain).label(verb).html().sends(intent).closes_menu())
}

fn cost(change: &Change) -> Option<Element> {
    change.cost.as_ref().map(|cost| text("span.change-cost", &cost.text).set("--tone", tone_color(cost.tone)))
}

/// The button that opens the list as a menu, together with the choice of runs.
pub(crate) fn menu_button(ctx: &Context, view: &PageView) -> Option<Element> {
    let changes = &view.metrics.changes;
    let label = match view.baseline {
        _ if changes.can_undo => counted(changes.rows.len() as u64, "change"),
        Some(_) => "Comparison".to_owned(),
        None => return None,
    };
    let look = if changes.is_main { Look::Gold } else { Look::Plain };
    let items = || {
        let mut items = rows(ctx, &changes.rows);
        items.extend(node_timeout(changes));
        items.extend(changes.can_undo.then(|| buttons(changes)));
        items.extend((changes.can_undo && view.baseline.is_some()).then(|| text("hr", "")));
        items.extend(comparison_items(view));
        items
    };
    let button = Control::new(&label, look).with_menu().html();
    Some(Menu::new(MenuId::Changes, heading(view)).opened_by(ctx, button, items))
}

fn rows(ctx: &Context, changes: &[Change]) -> Vec<Element> {
    let row = |change: &Change| {
        let label = if change.has_strip {
            let name = format!("Show the gap: {}", change.label);
            let button = Control::new(&name, Look::Quiet).label(&change.label).html();
            button.sends_explained(&Intent::ShowStrip(true), "Show the gap that backfill fills").closes_menu()
        } else {
            text("p", &change.label).set("title", &change.about)
        };
        group("div.change-row", [mark_icon(change.mark, UiColors::of_context(ctx)), label])
            .with(remedy(change).or_else(|| change.is_repaired.then(|| text("span.repaired", "Repaired"))))
            .with(cost(change))
            .with(
                change
                    .cost
                    .iter()
                    .flat_map(|cost| &cost.capacity)
                    .map(|line| text("span.change-cost.capacity", line)),
            )
    };
    changes.iter().map(row).collect()
}

fn node_timeout(changes: &Changes) -> Option<Element> {
    let choice = changes.node_timeout.as_ref()?;
    Some(group("div.node-timeout", [text("p", "Replay with a node timeout of"), segments(choice)]))
}

fn buttons(changes: &Changes) -> Element {
    let undo = ("Undo", Look::Outlined, Intent::Undo, "Go back to just before your last action");
    let look = if changes.is_main { Look::Gold } else { Look::Outlined };
    let repair = ("Repair all", look, Intent::RepairAll, "Repair every fault now, and keep your settings");
    let buttons =
        [undo].into_iter().chain(changes.can_repair.then_some(repair)).map(|(name, look, intent, about)| {
            Control::new(name, look).html().sends_explained(&intent, about).closes_menu()
        });
    group("div.change-buttons", buttons).repeats()
}

pub(crate) fn comparison_items(view: &PageView) -> Vec<Element> {
    let (names, mut items) = (&view.metrics.references, Vec::new());
    if let Some(baseline) = &view.baseline {
        for (name, reference) in names.iter().zip(Reference::ALL).filter(|_| names.len() > 1) {
            let label = format!("Compare to the run {name}");
            items.push(menu_choice(&label, *name == baseline.label, &[Intent::CompareWithout(reference)]));
        }
        let label = match baseline.swapped {
            true => "Watch the changed run".to_owned(),
            false => format!("Watch the run {}", names.first().unwrap_or(&baseline.label)),
        };
        items.push(menu_item(&label, &Intent::SwapBaseline));
    }
    if view.baseline.is_some() || view.baseline_progress.is_some() {
        items.push(menu_item("Stop comparing", &Intent::CloseBaseline));
    }
    items
}
