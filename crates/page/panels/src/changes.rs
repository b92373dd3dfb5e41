//! Your changes, as a list beside the scene or as a menu, and the charts' key, which chooses the run to compare with.

use egui::Context;
use switchyard_actions::baseline::Reference;
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::changes::{Change, Changes};
use switchyard_view::scenes::SceneControl;

use crate::control::{Control, Look};
use crate::html::{Element, Menu, MenuId, group, icon, menu_choice, menu_item, path, text};
use crate::icons::{Icon, mark_icon};
use crate::page::PageView;
use crate::tab::TabView;
use crate::ui_colors::UiColors;

/// A longer list continues in the menu.
const MOST_ROWS: usize = 4;

impl PageView {
    /// Leaves one control gold. Details and the caption come first, then the scene's controls, and then Repair all.
    pub fn choose_gold(&mut self, caption: &Caption) {
        let changes = &mut self.metrics.changes;
        let keeps_repair = matches!(caption.topic, Topic::Selection | Topic::NoQuorum);
        let is_taken = self.tab.as_ref().is_some_and(TabView::has_main_button)
            || caption.offers.iter().any(|offer| offer.is_main && (keeps_repair || !changes.replaces(offer)));
        if is_taken {
            self.scene.controls.iter_mut().for_each(SceneControl::demote);
        }
        changes.is_main = changes.can_repair
            && !is_taken
            && self.lab.is_none()
            && self.scene.panel.is_none()
            && !self.scene.controls.iter().any(SceneControl::is_main);
    }
}

pub(crate) fn list(ctx: &Context, changes: &Changes) -> Option<Element> {
    if !changes.can_undo {
        return None;
    }
    let (shown, more) = changes.rows.split_at(changes.rows.len().min(MOST_ROWS));
    let more = (!more.is_empty()).then(|| {
        let button = Control::new(&format!("{} more", more.len()), Look::Quiet).with_menu().html();
        Menu::new(MenuId::MoreChanges, "More changes").opened_by(ctx, button, || rows(ctx, more))
    });
    let none = shown.is_empty().then(|| text("p.change-row", "None are still in effect."));
    let heading = group("div.heading", [text("p", "Your changes")]).with(more);
    let parts = [heading, group("div.rows", rows(ctx, shown)).with(none), buttons(changes)];
    Some(group("div.changes", parts).set("data-key", "changes"))
}

/// The button that opens the list as a menu. That menu also stands in for the charts' key.
pub(crate) fn menu_button(ctx: &Context, view: &PageView) -> Option<Element> {
    let changes = &view.metrics.changes;
    if !changes.can_undo && view.baseline.is_none() {
        // A scene with its own panel or table keeps its changes there.
        return (view.scene.panel.is_none() && view.scene.table.is_none())
            .then(|| text("p.no-changes", "No changes yet"));
    }
    let label = if changes.can_undo {
        format!("Your changes ({})", changes.rows.len())
    } else {
        "Comparison".to_owned()
    };
    let look = if changes.is_main { Look::Gold } else { Look::Plain };
    let items = || {
        let mut items = rows(ctx, &changes.rows);
        items.extend(changes.can_undo.then(|| buttons(changes)));
        items.extend((changes.can_undo && view.baseline.is_some()).then(|| text("hr", "")));
        items.extend(comparison_items(view));
        items
    };
    let button = Control::new(&label, look).with_menu().html();
    Some(Menu::new(MenuId::Changes, "Your changes").opened_by(ctx, button, items))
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
        let remedy = change.remedy.as_ref().map(|(verb, intent)| {
            let name = format!("{verb}: {}", change.label);
            Control::new(&name, Look::Plain).label(verb).html().sends(intent).closes_menu()
        });
        group("div.change-row", [mark_icon(change.mark, UiColors::of_context(ctx)), label]).with(remedy)
    };
    changes.iter().map(row).collect()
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

/// Says what the dashed lines are, and opens the choice of runs.
pub(crate) fn key(ctx: &Context, view: &PageView) -> Option<Element> {
    let progress = view.baseline_progress.map(|percent| format!("Computing the comparison: {percent}%"));
    let legend = view.metrics.legend.as_ref().or(progress.as_ref())?;
    let dashes = icon([path("M0 7h4m3 0h4m3 0h4")]);
    let button = group(
        "button.control.quiet.chart-key",
        [dashes, text("span", legend), Icon::Down.html().set("data-arrow", "")],
    );
    let button = button.set("title", "Choose the run that the page compares with");
    Some(Menu::new(MenuId::Comparison, "Comparison").opened_by(ctx, button, || comparison_items(view)))
}

fn comparison_items(view: &PageView) -> Vec<Element> {
    let (names, mut items) = (&view.metrics.references, Vec::new());
    if let Some(baseline) = &view.baseline {
        for (name, reference) in names.iter().zip(Reference::ALL).filter(|_| names.len() > 1) {
            let label = format!("Compare to the run {name}");
            items.push(menu_choice(&label, *name == baseline.label, &[Intent::CompareWithout(reference)]));
        }
        let label = match baseline.swapped {
            true => "Watch your run".to_owned(),
            false => format!("Watch the run {}", names.first().unwrap_or(&baseline.label)),
        };
        items.push(menu_item(&label, &Intent::SwapBaseline));
    }
    if view.baseline.is_some() || view.baseline_progress.is_some() {
        items.push(menu_item("Stop comparing", &Intent::CloseBaseline));
    }
    items
}
