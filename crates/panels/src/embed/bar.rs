//! The slim bar of a figure: play, the time line, a few figures, and the ways to a larger picture.

use egui::{Align, Layout, Rect, Ui, UiBuilder, vec2};
use switchyard_view::embed::BESIDE;
use switchyard_view::intent::Intent;
use switchyard_view::pace;
use switchyard_view::topbar::{TopbarView, spoken};

use crate::access::Accessible;
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::tape::slim_tape_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{figure, icon_button, strong_font, tooltip};

/// Height of the time line where it has a row of its own.
const LINE: f32 = 20.0;
/// Widths are fixed, or the time line would move with each digit.
const CLOCK: f32 = 78.0;
const FIGURES: [f32; 4] = [50.0, 52.0, 66.0, 44.0];

/// A way to a larger picture, which the browser has to go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Enlarge {
    ToggleFullScreen,
    OpenFullPage,
}

pub(super) fn bar_ui(
    ui: &mut Ui,
    view: &PageView,
    full_screen: Option<bool>,
    out: &mut Outbox,
) -> Option<Enlarge> {
    let is_stacked = ui.ctx().content_rect().width() < BESIDE;
    let (above, row) =
        ui.max_rect().split_top_bottom_at_y(ui.max_rect().top() + if is_stacked { LINE } else { 0.0 });
    let ui = &mut ui.new_child(UiBuilder::new().max_rect(row).layout(Layout::left_to_right(Align::Center)));
    let button = if is_stacked { 36.0 } else { 30.0 };
    (ui.spacing_mut().item_spacing.x, ui.spacing_mut().interact_size.y) = (0.0, button);
    let top = &view.topbar;
    let (icon, words) = if top.pace.playing { (Icon::Pause, "Pause") } else { (Icon::Play, "Play") };
    for (icon, words, intent) in
        [(icon, words, Intent::PlayPause), (Icon::Again, "Start again", Intent::SameStartAgain)]
    {
        if icon_button(ui, icon, false, &tooltip(words, &intent)).clicked() {
            out.send(intent);
        }
    }
    ui.add_space(6.0);
    clock(ui, top);
    let buttons = button * if full_screen.is_some() { 2.0 } else { 1.0 };
    let line: Rect = match is_stacked {
        true => above.translate(vec2(0.0, 2.0)),
        false => {
            ui.allocate_space(vec2(ui.available_width() - buttons - FIGURES.iter().sum::<f32>(), 26.0)).1
        }
    };
    let (left, right) = if is_stacked { (10.0, 10.0) } else { (4.0, 18.0) };
    slim_tape_ui(ui, line.with_min_x(line.left() + left).with_max_x(line.right() - right), &view.tape, out);
    figures(ui, top, buttons);
    ui.add_space(ui.available_width() - buttons);
    let screen = full_screen.is_some_and(|is_full| {
        let (icon, words) =
            if is_full { (Icon::Close, "Leave full screen") } else { (Icon::Expand, "Full screen") };
        icon_button(ui, icon, false, words).clicked()
    });
    let page = icon_button(ui, Icon::NewTab, false, "Open in the full page").clicked();
    screen.then_some(Enlarge::ToggleFullScreen).or(page.then_some(Enlarge::OpenFullPage))
}

fn clock(ui: &mut Ui, top: &TopbarView) {
    let time = top.clock.split('.').next().unwrap_or_default();
    let below = match top.pace.playing {
        true => format!("{}, {}", top.day, pace::words(top.pace.speed)),
        false => top.day.clone(),
    };
    cell(ui, CLOCK, [time, &below, "Simulated time since the start."], true);
}

/// As many as leave `reserved` free.
fn figures(ui: &mut Ui, top: &TopbarView, reserved: f32) {
    let leader = if top.leader.there { top.leader.value.split(' ').next().unwrap_or_default() } else { "no" };
    let [waiting, busy] = [&top.pending, &top.utilisation].map(|one| [&one.value, one.label, &one.about]);
    let running = top.jobs.value.split(" / ").next().unwrap_or_default();
    let third = if top.all_hold { busy } else { ["Safety", "is broken", &top.invariants.about] };
    let all = [
        (waiting, true),
        ([running, "running", &top.jobs.about], true),
        (third, top.all_hold),
        ([leader, "leader", &top.leader.about], top.leader.there),
    ];
    for ((words, is_well), width) in all.into_iter().zip(FIGURES) {
        if ui.available_width() + 1.0 >= width + reserved {
            cell(ui, width, words, is_well);
        }
    }
}

fn cell(ui: &mut Ui, width: f32, [value, label, about]: [&str; 3], is_well: bool) {
    let colours = UiColours::of(ui);
    let colour = if is_well { colours.text } else { colours.bad };
    let shown = figure(ui, (value, strong_font(14.0)), colour, label, about).reads(|| spoken(value, label));
    ui.add_space(width - shown.rect.width());
}
