//! The bar along the bottom: playback on the left, the scene's controls in the middle, and the cluster on the right.

use egui::{Align, Align2, FontId, Rect, Sense, Ui, vec2};
use switchyard_actions::intent::{FullPage, Intent};
use switchyard_actions::pace;
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::embed::{Controls, Surroundings};

use crate::access::Accessible;
use crate::control::{Control, Look, menu, take_left, take_right, wrapped};
use crate::html::{self, text};
use crate::lab::{exit_ui, steps_ui, tools_ui};
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::panel_layout::{LayoutKind, PanelLayout};
use crate::scene_layout::{controls_ui, menu_button_ui};
use crate::speed::speed_ui;
use crate::ui_colours::UiColours;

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
    let margin = if is_desktop { 24.0 } else { 12.0 };
    let inner = bar.shrink2(vec2(margin, 0.0));
    let height = match layout.kind {
        LayoutKind::Compact if layout.stacked_actions.is_none() => 36.0,
        LayoutKind::Phone => 44.0,
        _ => 40.0,
    };
    let middle = if layout.stacked_actions.is_some() { bar.bottom() - 25.0 } else { bar.center().y + 2.0 };
    let mut row = Rect::from_x_y_ranges(inner.x_range(), middle - height / 2.0..=middle + height / 2.0);
    let is_embed = around.controls == Controls::Minimal;
    let has_speed =
        is_desktop || layout.kind == LayoutKind::Phone && view.lab.is_none() && bar.width() >= 360.0;
    let status =
        view.lab.as_ref().filter(|_| is_desktop).and_then(|lab| crate::incident::status(lab, &view.bar));
    let clock_width = if status.is_some() { 220.0 } else { 70.0 };
    // Lay everything out before adding widgets, so that Tab can reach the actions before the playback controls.
    let playback = take_left(&mut row, 2.0 * height + clock_width + if has_speed { 66.0 } else { 0.0 });
    let end = take_right(
        &mut row,
        match (is_desktop, is_embed) {
            (true, _) if view.lab.is_some() => playback.width(),
            // The controls are centered only if that leaves them enough room.
            (true, _) => (inner.width() - playback.width() - 830.0).clamp(140.0, playback.width()),
            (false, true) => 36.0 * if around.full_screen.is_some() { 2.0 } else { 1.0 },
            (false, false) if view.lab.is_some() => 72.0,
            (false, false) => 0.0,
        },
    );
    let center = match layout.stacked_actions {
        Some(height) => Rect::from_min_size(inner.min + vec2(0.0, 8.0), vec2(inner.width(), height)),
        None => row.shrink2(vec2(GAP, 0.0)),
    };
    match &view.lab {
        _ if view.state.is_following => crate::script::way_back_ui(ui, center),
        Some(lab) => steps_ui(ui, lab, center),
        None => controls_ui(ui, &view.scene.controls, center, out),
    }
    match &view.lab {
        Some(lab) if lab.hides_playback() => tools_ui(ui, lab, playback),
        _ if view.shows_attempts() => {}
        _ => playback_ui(ui, &view.bar, view.tape.counts_steps, playback, has_speed, status, out),
    }
    let mut output = BarOutput {
        timeline: layout.stacked_actions.map(|_| row.shrink2(vec2(GAP, 0.0))),
        ..BarOutput::default()
    };
    match &view.lab {
        _ if is_embed => output.enlarge = enlarge_ui(ui, end, around.full_screen),
        Some(lab) => exit_ui(ui, lab, end),
        None if is_desktop && let Some(menu) = &view.scene.size => {
            menu_button_ui(ui, menu, Look::Quiet, end.with_min_x(end.right() - 104.0), out);
        }
        None if is_desktop => {
            let control = Control::new("Cluster", Look::Quiet).label(&view.bar.cluster).with_menu();
            let rect =
                end.with_min_x(end.right() - control.width(ui).min(end.width())).translate(vec2(8.0, 0.0));
            let about = "Choose another scene or scheduler, or build your own cluster";
            control
                .sends(ui, rect, Intent::ShowPage(Some(FullPage::Scenes)), about, out)
                .named(|| format!("Cluster: {}", view.bar.cluster));
        }
        None => {}
    }
    output
}

fn playback_ui(
    ui: &mut Ui,
    view: &ActionBarView,
    counts_steps: bool,
    mut row: Rect,
    has_speed: bool,
    status: Option<String>,
    out: &mut Outbox,
) {
    let side = row.height();
    let (name, icon) = if view.pace.playing { ("Pause", Icon::Pause) } else { ("Play", Icon::Play) };
    Control::icon_only(name, icon, Look::Raised).sends(
        ui,
        take_left(&mut row, side),
        Intent::PlayPause,
        name,
        out,
    );
    let about = if counts_steps { "Start over" } else { "Restart with the same jobs, without your changes" };
    Control::icon_only("Restart", Icon::Again, Look::Quiet).sends(
        ui,
        take_left(&mut row, side),
        Intent::SameStartAgain,
        about,
        out,
    );
    if let Some(status) = status {
        return html::show(ui, "status", row, text("p.status.muted", status));
    }
    if has_speed {
        let speed = pace::words(view.pace.speed);
        let about = match &view.actual_speed {
            Some(actual) => format!("Simulated seconds per second. Actual speed on this computer: {actual}"),
            None if counts_steps => "How fast the steps play".to_owned(),
            None => "Simulated seconds per second".to_owned(),
        };
        let button = Control::new("Speed", Look::Quiet).label(&speed).with_menu();
        let button = button
            .show(ui, ui.id().with("speed"), take_left(&mut row, 66.0))
            .named(|| format!("Speed: {speed}"));
        menu(&button.explained(&about), |ui| vec![speed_ui(ui, view, out)]);
    }
    let colors = UiColours::of(ui);
    let font = FontId::proportional(if view.clock.len() > "00:00:00".len() { 12.0 } else { 15.0 });
    let at = row.left_center() + vec2(4.0, if view.day.is_some() { -7.0 } else { 0.0 });
    ui.painter().text(at, Align2::LEFT_CENTER, &view.clock, font, colors.muted);
    if let Some(day) = &view.day {
        let day =
            wrapped(ui, day, FontId::proportional(12.0), colors.muted, vec2(row.width(), 16.0), Align::Min);
        ui.painter().galley(at + vec2(0.0, 8.0), day, colors.muted);
    }
    if counts_steps {
        ui.interact(row, ui.id().with("clock"), Sense::hover()).reads(|| view.clock.clone());
        return;
    }
    let time = || {
        format!("Time {}{}", view.clock, view.day.as_ref().map(|day| format!(", {day}")).unwrap_or_default())
    };
    ui.interact(row, ui.id().with("clock"), Sense::hover())
        .reads(time)
        .explained("Simulated time since the start of the run, in hours, minutes and seconds");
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
