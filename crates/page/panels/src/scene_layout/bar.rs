//! Arranges a scene's controls in the action bar, and Add a job beside the queue.

use egui::{Context, Frame, Rangef, Rect, Ui, vec2};
use switchyard_actions::operations::Failure;
use switchyard_controls::intent::{CutDirection, Intent};
use switchyard_view::layout::home::corner_button;
use switchyard_view::scenes::{Button, ButtonIcon, Choice, SceneControl, SceneView};

use super::inputs::{add_menu, add_segments, slider, stepper, switch};
use crate::control::{Control, Look, take_bottom, take_left, take_right, take_top};
use crate::html::{Cells, Menu, group, menu_item};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::area;

const GAP: f32 = 8.0;
/// The gap on a small page.
const SMALL_GAP: f32 = 4.0;
const ARROW_WIDTH: f32 = 32.0;
/// A single row that is narrower than this leaves the [`menu_sliders`] to the cluster's settings.
const ROOMY: f32 = 590.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Row {
    /// The only row. `can_draw` is whether the scene has a cluster to draw a partition on.
    Centered { can_draw: bool },
    /// One of two rows, which fill the width.
    Stretched,
}

/// The sliders that a small page may have no room for.
pub(crate) fn menu_sliders(controls: &[SceneControl]) -> impl Iterator<Item = &Choice> {
    controls.iter().filter_map(minor_slider)
}

const fn minor_slider(control: &SceneControl) -> Option<&Choice> {
    match control {
        SceneControl::Slider(choice) if !choice.is_main => Some(choice),
        _ => None,
    }
}

/// Shows the controls in one row, or in two if `room` is high enough. A main control that comes first then has a row to itself.
pub(crate) fn controls_ui(ui: &Ui, scene: &SceneView, mut room: Rect, has_add_job: bool, out: &mut Outbox) {
    let add_job = has_add_job.then_some(SceneControl::Button(Button::ADD_JOB));
    let is_one_row = room.height() < 80.0;
    let has_sliders = !has_add_job && (!is_one_row || room.width() >= ROOMY);
    let own = scene.controls.iter().filter(|control| has_sliders || minor_slider(control).is_none());
    let controls: Vec<_> = own.chain(&add_job).collect();
    let mut cells = Cells::new(ui);
    if is_one_row {
        add_row(&mut cells, &controls, room, Row::Centered { can_draw: scene.cover.is_none() }, out);
    } else {
        let (first, second) = controls.split_at(match controls.first() {
            Some(SceneControl::Button(_)) | None => controls.len().div_ceil(2),
            Some(_) => 1,
        });
        let height = (room.height() - SMALL_GAP) / 2.0;
        add_row(&mut cells, first, take_top(&mut room, height), Row::Stretched, out);
        add_row(&mut cells, second, take_bottom(&mut room, height), Row::Stretched, out);
    }
    cells.show("controls");
}

/// The least width that a control needs, and the width that it prefers. Neither depends on its value.
fn widths(ui: &Ui, control: &SceneControl) -> Rangef {
    match control {
        // These buttons change their labels, which must not move the other controls.
        SceneControl::Button(Button { icon: ButtonIcon::Next, .. }) => Rangef::new(84.0, 144.0),
        SceneControl::Button(Button { icon: ButtonIcon::Partition, .. }) => Rangef::new(72.0, 218.0),
        SceneControl::Button(Button { icon: ButtonIcon::Failure { .. }, .. }) => Rangef::new(58.0, 190.0),
        SceneControl::Switch { switch, .. } if switch.name.len() > 20 => Rangef::new(136.0, 260.0),
        SceneControl::Button(button) => Rangef::new(72.0, full_button(button, Look::Gold).width(ui) + 8.0),
        SceneControl::Switch { switch, .. } if switch.name.len() > 8 => Rangef::new(100.0, 124.0),
        SceneControl::Switch { .. } => Rangef::new(80.0, 124.0),
        SceneControl::Slider(choice) if choice.is_main => Rangef::new(170.0, 480.0),
        SceneControl::Slider(_) => Rangef::new(100.0, 190.0),
        SceneControl::Stepper(_) => Rangef::new(120.0, 180.0),
        SceneControl::Segments(choice) if choice.options.len() > 3 => Rangef::new(96.0, 420.0),
        SceneControl::Segments(_) => Rangef::new(160.0, 340.0),
        SceneControl::Menu(_) => Rangef::new(84.0, 116.0),
    }
}

fn add_row(cells: &mut Cells<'_>, controls: &[&SceneControl], room: Rect, kind: Row, out: &mut Outbox) {
    let (ui, stretches) = (cells.ui, kind == Row::Stretched);
    let widths: Vec<Rangef> = controls.iter().map(|control| widths(ui, control)).collect();
    let gap = if room.width() < 470.0 || stretches { SMALL_GAP } else { GAP };
    let least = widths.iter().map(|width| width.min + gap).sum::<f32>() - gap;
    let slack: f32 = widths.iter().map(|width| width.span()).sum();
    let growth = ((room.width() - least) / slack).min(if stretches { f32::MAX } else { 1.0 });
    let mut row = Rect::from_center_size(room.center(), vec2(least + growth * slack, room.height()));
    for (control, width) in controls.iter().zip(widths) {
        let cell = take_left(&mut row, egui::lerp(width, growth).floor());
        take_left(&mut row, gap);
        match control {
            SceneControl::Button(button)
                if button.icon == ButtonIcon::Partition
                    && growth >= 0.25
                    && kind == (Row::Centered { can_draw: true }) =>
            {
                add_partition(cells, button, cell, growth);
            }
            SceneControl::Button(button) => add_button(cells, button, cell, growth),
            SceneControl::Switch { switch: view, is_main } => {
                cells.add(cell, switch(ui, view, *is_main, cell.width()));
            }
            SceneControl::Slider(choice) => cells.add(cell, slider(ui, choice, cell.width(), out)),
            SceneControl::Stepper(choice) => cells.add(cell, stepper(choice, true)),
            SceneControl::Segments(choice) => add_segments(cells, choice, cell),
            SceneControl::Menu(menu) => add_menu(cells, menu, Look::Raised, cell),
        }
    }
}

const fn full_button(button: &Button, look: Look) -> Control<'static> {
    Control::new(button.name, look).icon(Some(match button.icon {
        ButtonIcon::None => return Control::new(button.name, look),
        ButtonIcon::Cross => Icon::Close,
        ButtonIcon::Crown => Icon::Crown,
        ButtonIcon::Partition => Icon::Partition,
        ButtonIcon::Ranking { is_open } => {
            return Control::new(button.name, look).icon(Some(Icon::Ranking)).selected(is_open);
        }
        ButtonIcon::Plus => Icon::Plus,
        ButtonIcon::Next => Icon::Step,
        ButtonIcon::Failure { is_active: true, .. } => Icon::Again,
        ButtonIcon::Failure { failure: Failure::Storage, .. } => Icon::Pause,
        ButtonIcon::Failure { failure: Failure::StateDirectory, .. } => Icon::Lock,
        ButtonIcon::Failure { failure: Failure::Key, .. } => Icon::Key,
        ButtonIcon::Failure { failure: Failure::Metrics, .. } => Icon::NoData,
    }))
}

/// `growth` goes from 0 at its least width to 1 at its preferred one. The icon goes first, and then the full label.
fn fitted(ui: &Ui, button: &Button, look: Look, cell: Rect, growth: f32) -> Control<'static> {
    let full = full_button(button, look);
    if growth >= 0.85 {
        full
    } else if full.icon(None).size(14.0).width(ui) - 12.0 <= cell.width() {
        full.icon(None)
    } else {
        // Voice control needs the name to be what the button shows.
        Control::new(button.short, look)
    }
}

fn add_button(cells: &mut Cells<'_>, button: &Button, cell: Rect, growth: f32) {
    let look = if button.is_main { Look::Gold } else { Look::Raised };
    cells.button(cell, fitted(cells.ui, button, look, cell, growth), &button.intent, button.about);
}

/// Partition the network, with an arrow that offers to draw the partition instead.
fn add_partition(cells: &mut Cells<'_>, button: &Button, cell: Rect, growth: f32) {
    const NAME: &str = "More ways to partition";
    const ABOUT: &str = "Draw a line between hosts, or circle a group of them, to cut them off from the rest";
    let (ui, mut rest) = (cells.ui, cell);
    let anchor = take_right(&mut rest, ARROW_WIDTH);
    let main = fitted(ui, button, Look::Plain, rest, growth).shrunk(ui, rest.width()).html();
    let items = &mut || {
        [("Draw a partition", CutDirection::Both), ("Draw a one-way partition", CutDirection::Out)]
            .map(|(label, direction)| menu_item(label, &Intent::TakePen(Some(direction))).set("title", ABOUT))
            .into()
    };
    let arrow = Control::icon_only(NAME, Icon::Down, Look::Plain).html().set("title", NAME);
    let arrow = Menu { name: NAME, width: Menu::NARROW, items }.opened_by(ui.ctx(), arrow, anchor);
    let main = main.sends_explained(&button.intent, button.about).repeats();
    cells.add(cell, group("div.split-button", [main, arrow]).length("--arrow-width", ARROW_WIDTH));
}

/// Shows Add a job in the corner of the scene where the queue ends.
pub(crate) fn add_job_area(ctx: &Context, free: Rect) {
    let [size, margin] = corner_button(free.width()).map(|lengths| vec2(lengths.x, lengths.y));
    // Only the large button has room for its icon.
    let growth = if size.x >= 100.0 { 1.0 } else { 0.0 };
    let rect = Rect::from_min_size(free.left_bottom() + vec2(margin.x, -size.y - margin.y), size);
    area(ctx, "add job", rect, Frame::NONE, |ui| {
        let mut cells = Cells::new(ui);
        add_button(&mut cells, &Button::ADD_JOB, rect, growth);
        cells.show("add job");
    });
}
