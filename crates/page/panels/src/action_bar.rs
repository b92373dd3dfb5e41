//! The bar along the bottom: playback on the left, the scene's controls in the middle, and the cluster on the right.

use egui::{Rect, Ui, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::embed::{Controls, Surroundings};
use switchyard_view::scenes::ScenePanel;

use crate::control::{Control, Look, take_left, take_right};
use crate::html::Cells;
use crate::icons::Icon;
use crate::lab::{exit_ui, steps_ui, tools_ui};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::{LayoutKind, PanelLayout};
use crate::playback::Playback;
use crate::scene_layout::{add_menu, controls_ui};

const GAP: f32 = 8.0;
/// In less room than this, the cells of a row are closer together.
const CRAMPED: f32 = 470.0;

/// Returns where the timeline goes, if that is not the bar's upper edge.
pub(crate) fn action_bar_ui(
    ui: &Ui,
    view: &PageView,
    layout: &PanelLayout,
    around: Surroundings,
    out: &mut Outbox,
) -> Option<Rect> {
    let (bar, is_desktop) = (ui.max_rect(), layout.kind == LayoutKind::Desktop);
    let margin = if is_desktop { 24.0 } else { 8.0 };
    let inner = bar.shrink2(vec2(margin, 0.0));
    let height = match layout.kind {
        LayoutKind::Compact if layout.stacked_actions.is_none() => 36.0,
        LayoutKind::Phone => 44.0,
        _ => 40.0,
    };
    let middle = if layout.stacked_actions.is_some() { bar.bottom() - 22.0 } else { bar.center().y + 2.0 };
    let mut row = Rect::from_x_y_ranges(inner.x_range(), middle - height / 2.0..=middle + height / 2.0);
    let is_embed = around.controls == Controls::Minimal;
    let is_phone = layout.kind == LayoutKind::Phone;
    let transport = Playback::of(view, layout.kind);
    let playback = take_left(&mut row, transport.width(bar.width()));
    let end = take_right(
        &mut row,
        match (is_desktop, is_embed) {
            (true, _) if view.lab.is_some() => playback.width(),
            (true, _) if view.scene.panel.is_some() => 220.0,
            // The controls are centered only if that leaves them enough room.
            (true, _) => (inner.width() - playback.width() - 830.0).clamp(150.0, playback.width()),
            (false, true) => 36.0 * if around.full_screen.is_some() { 2.0 } else { 1.0 },
            (false, false) if view.lab.is_some() => 72.0,
            (false, false) if is_phone && view.scene.cover.is_none() => crate::changes::BUTTON_WIDTH,
            (false, false) => 0.0,
        },
    );
    let center = match layout.stacked_actions {
        Some(height) => Rect::from_min_size(inner.min + vec2(0.0, 7.0), vec2(inner.width(), height)),
        None => row.shrink2(vec2(GAP, 0.0)),
    };
    match &view.lab {
        Some(lab) if lab.hides_playback() => tools_ui(ui, lab, playback),
        _ if view.shows_attempts() => {}
        _ => transport.ui(ui, playback, out),
    }
    match &view.lab {
        _ if view.location.is_in_replay() => crate::script::way_back_ui(ui, center),
        Some(lab) if lab.is_hands_on() => controls_ui(ui, &view.scene, center, false, out),
        Some(lab) => steps_ui(ui, lab, center),
        None if let Some(ScenePanel::Forecast(forecast)) = &view.scene.panel => {
            crate::forecast::controls_ui(ui, forecast, center, out);
        }
        None => controls_ui(ui, &view.scene, center, is_phone && view.scene.name.is_none(), out),
    }
    let mut cells = Cells::new(ui);
    match &view.lab {
        _ if is_embed => add_enlarge(&mut cells, end, around.full_screen),
        Some(lab) => exit_ui(ui, lab, end),
        None if is_desktop && let Some(menu) = &view.scene.size => {
            let control = Control::new(&menu.label, Look::Quiet).with_menu();
            add_menu(&mut cells, menu, Look::Quiet, at_right(ui, control, end));
        }
        None if is_desktop => {
            let name = format!("Cluster: {}", view.bar.cluster);
            let control = Control::new(&name, Look::Quiet).label(&view.bar.cluster).with_menu();
            let about = "Choose the scheduler and its policy, and set up the daemons";
            cells.button(at_right(ui, control, end), control, &Intent::ShowPolicies(true), about);
        }
        None if end.width() > 0.0 => crate::changes::add_menu_button(&mut cells, view, end),
        None => {}
    }
    cells.show("bar end");
    layout.stacked_actions.map(|_| row.shrink2(vec2(2.0, 0.0)))
}

/// The place of a frameless control whose text ends at the bar's margin.
fn at_right(ui: &Ui, control: Control<'_>, room: Rect) -> Rect {
    let room = room.with_max_x(room.right() + 10.0);
    room.with_min_x(room.right() - control.width(ui).min(room.width()))
}

/// `count` cells of equal size, with this many in each row.
pub(crate) fn grid(room: Rect, count: usize, columns: usize) -> Vec<Rect> {
    let rows = count.div_ceil(columns);
    let gap = if room.width() < CRAMPED && columns > 2 { 5.0 } else { GAP };
    let step = (room.size() + vec2(gap, gap)) / vec2(columns as f32, rows as f32);
    let cell = |place: usize| {
        let corner = room.min + step * vec2((place % columns) as f32, (place / columns) as f32);
        Rect::from_min_size(corner.round(), (step - vec2(gap, gap)).floor())
    };
    (0..count).map(cell).collect()
}

/// The buttons that enlarge an embed, which `web/shell/guest.mjs` acts on. `full_screen` is `None` if the host doesn't allow it.
fn add_enlarge(cells: &mut Cells<'_>, mut row: Rect, full_screen: Option<bool>) {
    let screen = full_screen.map(|is_full| match is_full {
        true => ("Exit full screen", Icon::Close, "data-toggles-full-screen"),
        false => ("Full screen", Icon::Expand, "data-toggles-full-screen"),
    });
    for (name, icon, attribute) in
        screen.into_iter().chain([("Open in a new tab", Icon::NewTab, "data-opens-full-page")])
    {
        let button = Control::icon_only(name, icon, Look::Quiet).html();
        cells.add(take_left(&mut row, 36.0), button.set("title", name).set(attribute, ""));
    }
}
