//! The bar along the bottom: playback on the left, the scene's controls in the middle, and the cluster on the right.

use egui::{Rect, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_view::embed::{Controls, Surroundings};
use switchyard_view::scenes::ScenePanel;

use crate::access::Accessible;
use crate::control::{Control, Look, take_left, take_right};
use crate::icons::Icon;
use crate::lab::{exit_ui, steps_ui, tools_ui};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::{LayoutKind, PanelLayout};
use crate::playback::Playback;
use crate::scene_layout::{controls_ui, menu_button_ui};

const GAP: f32 = 8.0;
/// In less room than this, the cells of a row are closer together.
const CRAMPED: f32 = 470.0;

/// How an embed is enlarged. Only the browser can do either.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Enlarge {
    ToggleFullScreen,
    OpenFullPage,
}

/// What the bar leaves to the page.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct BarOutput {
    /// Where the timeline goes, if that is not the bar's upper edge.
    pub(crate) timeline: Option<Rect>,
    pub(crate) enlarge: Option<Enlarge>,
}

pub(crate) fn action_bar_ui(
    ui: &mut Ui,
    view: &PageView,
    layout: &PanelLayout,
    around: Surroundings,
    out: &mut Outbox,
) -> BarOutput {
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
    // Lay everything out before adding widgets, so that Tab can reach the actions before the playback controls.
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
        _ if view.location.is_in_replay() => crate::script::way_back_ui(ui, center),
        Some(lab) if lab.is_hands_on() => controls_ui(ui, &view.scene, center, false, out),
        Some(lab) => steps_ui(ui, lab, center),
        None if let Some(ScenePanel::Forecast(forecast)) = &view.scene.panel => {
            crate::forecast::controls_ui(ui, forecast, center, out);
        }
        None => controls_ui(ui, &view.scene, center, is_phone && view.scene.name.is_none(), out),
    }
    match &view.lab {
        Some(lab) if lab.hides_playback() => tools_ui(ui, lab, playback),
        _ if view.shows_attempts() => {}
        _ => transport.ui(ui, playback, out),
    }
    let mut output = BarOutput {
        timeline: layout.stacked_actions.map(|_| row.shrink2(vec2(2.0, 0.0))),
        ..BarOutput::default()
    };
    match &view.lab {
        _ if is_embed => output.enlarge = enlarge_ui(ui, end, around.full_screen),
        Some(lab) => exit_ui(ui, lab, end),
        None if is_desktop && let Some(menu) = &view.scene.size => {
            let control = Control::new(&menu.label, Look::Quiet).with_menu();
            menu_button_ui(ui, menu, Look::Quiet, at_right(ui, control, end), out);
        }
        None if is_desktop => {
            let control = Control::new("Cluster", Look::Quiet).label(&view.bar.cluster).with_menu();
            let about = "Choose the scheduler and its policy, and set up the daemons";
            control
                .sends(ui, at_right(ui, control, end), Intent::ShowPolicies(true), about, out)
                .named(|| format!("Cluster: {}", view.bar.cluster));
        }
        None if end.width() > 0.0 => crate::changes::menu_button_ui(ui, view, end, out),
        None => {}
    }
    output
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

/// `full_screen` is `None` if the host doesn't allow it.
fn enlarge_ui(ui: &Ui, mut row: Rect, full_screen: Option<bool>) -> Option<Enlarge> {
    let screen = full_screen.map(|is_full| {
        let (name, icon) =
            if is_full { ("Exit full screen", Icon::Close) } else { ("Full screen", Icon::Expand) };
        (name, icon, Enlarge::ToggleFullScreen)
    });
    let mut pressed = None;
    for (name, icon, how) in
        screen.into_iter().chain([("Open in a new tab", Icon::NewTab, Enlarge::OpenFullPage)])
    {
        let button = Control::icon_only(name, icon, Look::Quiet).show(
            ui,
            ui.id().with(how as u8),
            take_left(&mut row, 36.0),
        );
        if button.on_hover_text(name).clicked() {
            pressed = Some(how);
        }
    }
    pressed
}
