//! Your changes, as a list beside the scene or as a menu, and the charts' key, which chooses the run to compare with.

use egui::{Align, FontId, Rect, Ui, vec2};
use switchyard_actions::baseline::Reference;
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::changes::{Change, Changes};
use switchyard_view::scenes::SceneControl;

use crate::control::{Control, Look, take_bottom, take_right, text_size};
use crate::html::{Cells, Element, Menu, group, icon, menu_choice, menu_item, path, text};
use crate::icons::{Icon, mark_icon};
use crate::page::PageView;
use crate::tab::TabView;
use crate::ui_colors::UiColors;

/// The width that the menu's button needs.
pub(crate) const BUTTON_WIDTH: f32 = 140.0;
pub(crate) const KEY_HEIGHT: f32 = 38.0;
/// A longer list continues in the menu.
const MOST_ROWS: usize = 4;
const ROW_HEIGHT: f32 = 28.0;
/// What a row's mark and its button take from its label.
const BESIDE_LABEL: f32 = 74.0;
/// The height of the list's heading and buttons.
const AROUND_ROWS: f32 = 76.0;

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

/// Adds the list at the bottom of `rest`, so that Undo stays in place, and takes that room.
pub(crate) fn add_list(cells: &mut Cells<'_>, changes: &Changes, rest: &mut Rect) {
    if !changes.can_undo {
        return;
    }
    let (ui, (shown, more)) = (cells.ui, changes.rows.split_at(changes.rows.len().min(MOST_ROWS)));
    let height: f32 = shown.iter().map(|change| row_height(ui, change, rest.width())).sum();
    let place = take_bottom(rest, height.max(ROW_HEIGHT) + AROUND_ROWS);
    let more = (!more.is_empty()).then(|| {
        let button = Control::new(&format!("{} more", more.len()), Look::Quiet).size(14.0).with_menu().html();
        let menu = Menu { name: "More changes", width: Menu::WIDE, items: &mut || rows(ui, more) };
        menu.opened_by(ui.ctx(), button, place.with_max_y(place.top() + 8.0 + ROW_HEIGHT))
    });
    let none = shown.is_empty().then(|| text("p.one-line", "None are still in effect."));
    let heading = group("div.heading", [text("p", "Your changes")]).with(more);
    let list =
        group("div.changes", [heading, group("div.rows", rows(ui, shown)).with(none), buttons(changes)]);
    cells.add(place, list.set("data-key", "changes"));
}

/// Adds the button that opens the list as a menu, at the right end of `rect`. That menu also stands in for the charts' key.
pub(crate) fn add_menu_button(cells: &mut Cells<'_>, view: &PageView, mut rect: Rect) {
    let (ui, changes) = (cells.ui, &view.metrics.changes);
    if !changes.can_undo && view.baseline.is_none() {
        // A scene with its own panel or table keeps its changes there.
        if view.scene.panel.is_none() && view.scene.table.is_none() {
            cells.note(rect.shrink2(vec2(8.0, 0.0)), Align::Max, "No changes yet");
        }
        return;
    }
    let label = if changes.can_undo {
        format!("Your changes ({})", changes.rows.len())
    } else {
        "Comparison".to_owned()
    };
    let look = if changes.is_main { Look::Gold } else { Look::Plain };
    let button = Control::new(&label, look).size(14.0).with_menu();
    let width = button.width(ui).min(rect.width());
    let items = &mut || {
        let mut items = rows(ui, &changes.rows);
        items.extend(changes.can_undo.then(|| buttons(changes)));
        items.extend((changes.can_undo && view.baseline.is_some()).then(|| text("hr", "")));
        items.extend(comparison_items(view));
        items
    };
    let menu = Menu { name: "Your changes", width: Menu::WIDE, items };
    cells.menu_button(take_right(&mut rect, width), button, "", menu);
}

fn row_height(ui: &Ui, change: &Change, width: f32) -> f32 {
    (text_size(ui.ctx(), &change.label, FontId::proportional(14.0), width - BESIDE_LABEL).y + 4.0)
        .max(ROW_HEIGHT)
}

fn rows(ui: &Ui, changes: &[Change]) -> Vec<Element> {
    let row = |change: &Change| {
        let label = if change.has_strip {
            let name = format!("Show the gap: {}", change.label);
            let button = Control::new(&name, Look::Quiet).label(&change.label).size(14.0).html();
            button.sends_explained(&Intent::ShowStrip(true), "Show the gap that backfill fills").closes_menu()
        } else {
            text("p", &change.label).set("title", &change.about)
        };
        let remedy = change.remedy.as_ref().map(|(verb, intent)| {
            let name = format!("{verb}: {}", change.label);
            Control::new(&name, Look::Plain).label(verb).size(14.0).html().sends(intent).closes_menu()
        });
        group("div.change-row", [mark_icon(change.mark, UiColors::of(ui)), label]).with(remedy)
    };
    changes.iter().map(row).collect()
}

fn buttons(changes: &Changes) -> Element {
    let undo = ("Undo", Look::Outlined, Intent::Undo, "Go back to just before your last action");
    let look = if changes.is_main { Look::Gold } else { Look::Outlined };
    let repair = ("Repair all", look, Intent::RepairAll, "Repair every fault now, and keep your settings");
    let buttons =
        [undo].into_iter().chain(changes.can_repair.then_some(repair)).map(|(name, look, intent, about)| {
            Control::new(name, look).size(14.0).html().sends_explained(&intent, about).closes_menu()
        });
    group("div.change-buttons", buttons).repeats()
}

/// Says what the dashed lines are, and opens the choice of runs.
pub(crate) fn add_key(cells: &mut Cells<'_>, view: &PageView, rect: Rect) {
    let progress = view.baseline_progress.map(|percent| format!("Computing the comparison: {percent}%"));
    let Some(legend) = view.metrics.legend.as_ref().or(progress.as_ref()) else { return };
    let dashes = icon([path("M0 7h4m3 0h4m3 0h4")]);
    let button = group(
        "button.control.quiet.chart-key",
        [dashes, text("span", legend), Icon::Down.html().set("data-arrow", "")],
    );
    let button = button.set("title", "Choose the run that the page compares with");
    let menu = Menu { name: "Comparison", width: Menu::WIDE, items: &mut || comparison_items(view) };
    let rect = rect.expand2(vec2(6.0, 0.0));
    cells.add(rect, menu.opened_by(cells.ui.ctx(), button, rect));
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
