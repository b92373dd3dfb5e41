//! Your changes, as a list beside the scene or as a menu, and the charts' key, which chooses the run to compare with.

use std::sync::Arc;

use egui::{
    Align, Align2, CursorIcon, FontId, Galley, Rect, Response, Sense, Shape, Stroke, Ui, Vec2, WidgetInfo,
    WidgetType, vec2,
};
use switchyard_actions::baseline::Reference;
use switchyard_actions::intent::Intent;
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::changes::{Change, Changes};
use switchyard_view::scenes::SceneControl;

use crate::access::Accessible;
use crate::action_bar::grid;
use crate::control::{
    Control, Look, menu_choice, menu_item, menu_with_width, paint_frame, paint_note, paint_text, take_bottom,
    take_left, take_right, take_top, wrapped,
};
use crate::icons::{Icon, paint_icon, paint_mark};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::tab::TabView;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, rule};

/// The width that the menu's button needs.
pub(crate) const BUTTON_WIDTH: f32 = 140.0;
pub(crate) const KEY_HEIGHT: f32 = 38.0;
/// A longer list continues in the menu.
const MOST_ROWS: usize = 4;
const ROW_HEIGHT: f32 = 28.0;
const MARK_WIDTH: f32 = 18.0;
const REMEDY_WIDTH: f32 = 64.0;
const MENU_WIDTH: f32 = 296.0;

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

/// Draws the list at the bottom of `rest`, so that Undo stays in place, and takes that room.
pub(crate) fn list_ui(ui: &Ui, view: &PageView, rest: &mut Rect, out: &mut Outbox) {
    let (changes, colors) = (&view.metrics.changes, UiColors::of(ui));
    if !changes.can_undo {
        return;
    }
    let heights: Vec<f32> =
        changes.rows.iter().take(MOST_ROWS).map(|row| row_height(ui, row, rest.width())).collect();
    let mut list = take_bottom(rest, heights.iter().sum::<f32>().max(ROW_HEIGHT) + 76.0);
    ui.painter().hline(list.x_range(), take_top(&mut list, 10.0).top() + 2.0, Stroke::new(1.0, colors.line));
    let mut heading = take_top(&mut list, ROW_HEIGHT);
    let title = paint_text(ui, heading, Align2::LEFT_CENTER, "Your changes", medium_font(15.0), colors.muted);
    ui.interact(title, ui.id().with("changes"), Sense::hover()).reads(|| "Your changes".to_owned());
    if changes.rows.len() > MOST_ROWS {
        let label = format!("{} more", changes.rows.len() - MOST_ROWS);
        let more = Control::new(&label, Look::Quiet).size(14.0).with_menu();
        let place = take_right(&mut heading, more.width(ui)).translate(vec2(10.0, 0.0));
        menu_with_width(&more.show(ui, ui.id().with("more changes"), place), MENU_WIDTH, |ui| {
            row_items(ui, &changes.rows[MOST_ROWS..], out)
        });
    }
    if changes.rows.is_empty() {
        paint_note(ui, take_top(&mut list, ROW_HEIGHT), Align2::LEFT_CENTER, "None are still in effect.");
    }
    for (change, height) in changes.rows.iter().zip(heights) {
        row_ui(ui, change, take_top(&mut list, height), out);
    }
    buttons_ui(ui, changes, take_bottom(&mut list, 30.0), out);
}

/// The button at the right end of `rect` that opens the list as a menu. That menu also stands in for the charts' key.
pub(crate) fn menu_button_ui(ui: &Ui, view: &PageView, mut rect: Rect, out: &mut Outbox) {
    let changes = &view.metrics.changes;
    if !changes.can_undo && view.baseline.is_none() {
        paint_note(ui, rect.shrink2(vec2(8.0, 0.0)), Align2::RIGHT_CENTER, "No changes yet");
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
    let button = button.show(ui, ui.id().with("your changes"), take_right(&mut rect, width));
    menu_with_width(&button, MENU_WIDTH, |ui| {
        let mut items = row_items(ui, &changes.rows, out);
        if changes.can_undo {
            let (_, row) = ui.allocate_space(vec2(ui.available_width(), ui.spacing().interact_size.y + 14.0));
            items.extend(buttons_ui(ui, changes, row.shrink2(vec2(10.0, 7.0)), out));
            if view.baseline.is_some() {
                rule(ui);
                ui.add_space(4.0);
            }
        }
        items.extend(comparison_items(ui, view, out));
        if items.iter().any(Response::clicked) {
            ui.close();
        }
        items
    });
}

fn row_items(ui: &mut Ui, rows: &[Change], out: &mut Outbox) -> Vec<Response> {
    let mut items = Vec::new();
    for change in rows {
        let width = ui.available_width();
        let height = row_height(ui, change, width - 20.0).max(ui.spacing().interact_size.y);
        let (_, row) = ui.allocate_space(vec2(width, height));
        items.extend(row_ui(ui, change, row.shrink2(vec2(10.0, 0.0)), out));
    }
    items
}

fn label(ui: &Ui, change: &Change, row_width: f32) -> Arc<Galley> {
    let room = vec2(row_width - MARK_WIDTH - REMEDY_WIDTH + 8.0, f32::MAX);
    wrapped(ui, &change.label, FontId::proportional(14.0), UiColors::of(ui).muted, room, Align::Min)
}

fn row_height(ui: &Ui, change: &Change, width: f32) -> f32 {
    (label(ui, change, width).size().y + 4.0).max(ROW_HEIGHT)
}

/// Returns the row's buttons.
fn row_ui(ui: &Ui, change: &Change, mut row: Rect, out: &mut Outbox) -> Vec<Response> {
    let (colors, text) = (UiColors::of(ui), label(ui, change, row.width()));
    let (id, mut buttons) = (ui.id().with(&change.about), Vec::new());
    let mark = take_left(&mut row, MARK_WIDTH).left_center() + vec2(5.5, 0.0);
    paint_mark(ui.painter(), Rect::from_center_size(mark, Vec2::splat(11.0)), change.mark, colors);
    let place = row.with_max_x(row.left() + text.size().x);
    if change.has_strip {
        let response = ui.interact(place.expand2(vec2(4.0, 0.0)), id, Sense::click());
        response.widget_info(|| {
            WidgetInfo::labeled(WidgetType::Button, true, format!("Show the gap: {}", change.label))
        });
        paint_frame(ui, &response, Look::Plain);
        if response.clicked() {
            out.push(Intent::ShowStrip(true));
        }
        buttons.push(
            response.on_hover_cursor(CursorIcon::PointingHand).explained("Show the gap that backfill fills"),
        );
    } else {
        ui.interact(place, id, Sense::hover()).reads(|| change.label.clone()).explained(&change.about);
    }
    ui.painter().galley((place.left_center() - vec2(0.0, text.size().y / 2.0)).round(), text, colors.muted);
    if let Some((verb, intent)) = &change.remedy {
        let name = format!("{verb}: {}", change.label);
        let button = Control::new(&name, Look::Plain).label(verb).size(14.0);
        let place = take_right(&mut row, button.width(ui) - 10.0).translate(vec2(7.0, 0.0));
        buttons.push(button.sends(ui, place, intent.clone(), "", out));
    }
    buttons
}

fn buttons_ui(ui: &Ui, changes: &Changes, row: Rect, out: &mut Outbox) -> Vec<Response> {
    let undo = ("Undo", Intent::Undo, "Go back to just before your last action");
    let repair = ("Repair all", Intent::RepairAll, "Repair every fault now, and keep your settings");
    let buttons = [undo].into_iter().chain(changes.can_repair.then_some(repair)).zip(grid(row, 2, 2));
    buttons
        .map(|((name, intent, about), place)| {
            let look =
                if changes.is_main && intent == Intent::RepairAll { Look::Gold } else { Look::Outlined };
            Control::new(name, look).size(14.0).sends(ui, place, intent, about, out)
        })
        .collect()
}

/// Says what the dashed lines are, and opens the choice of runs.
pub(crate) fn key_ui(ui: &Ui, view: &PageView, mut rect: Rect, out: &mut Outbox) {
    let progress = view.baseline_progress.map(|percent| format!("Computing the comparison: {percent}%"));
    let Some(legend) = view.metrics.legend.as_ref().or(progress.as_ref()) else { return };
    let colors = UiColors::of(ui);
    let button = Control::new(legend, Look::Quiet).label("").show(
        ui,
        ui.id().with("key"),
        rect.expand2(vec2(6.0, 0.0)),
    );
    let start = take_left(&mut rect, 25.0).left_center();
    ui.painter().extend(Shape::dashed_line(
        &[start, start + vec2(18.0, 0.0)],
        Stroke::new(1.75, colors.info),
        4.0,
        3.0,
    ));
    let arrow = Rect::from_center_size(take_right(&mut rect, 14.0).center(), Vec2::splat(12.0));
    paint_icon(ui.painter(), arrow, Icon::Down, colors.muted);
    let text = wrapped(ui, legend, FontId::proportional(14.0), colors.muted, rect.size(), Align::Min);
    ui.painter().galley((rect.left_center() - vec2(0.0, text.size().y / 2.0)).round(), text, colors.muted);
    menu_with_width(&button.explained("Choose the run that the page compares with"), MENU_WIDTH, |ui| {
        comparison_items(ui, view, out)
    });
}

fn comparison_items(ui: &mut Ui, view: &PageView, out: &mut Outbox) -> Vec<Response> {
    let (names, mut items) = (&view.metrics.references, Vec::new());
    if let Some(baseline) = &view.baseline {
        for (name, reference) in names.iter().zip(Reference::ALL).filter(|_| names.len() > 1) {
            let item = menu_choice(ui, &format!("Compare to the run {name}"), *name == baseline.label);
            out.extend(item.clicked().then_some(Intent::CompareWithout(reference)));
            items.push(item);
        }
        let label = match baseline.swapped {
            true => "Watch your run".to_owned(),
            false => format!("Watch the run {}", names.first().unwrap_or(&baseline.label)),
        };
        items.push(menu_item(ui, &label, Intent::SwapBaseline, out));
    }
    if view.baseline.is_some() || view.baseline_progress.is_some() {
        items.push(menu_item(ui, "Stop comparing", Intent::CloseBaseline, out));
    }
    items
}
