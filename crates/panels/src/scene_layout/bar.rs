//! Arranges a scene's controls in the action bar, and Add a job beside the queue.

use egui::{Context, Frame, Rangef, Rect, Sense, Ui, vec2};
use switchyard_actions::intent::{CutDirection, Intent};
use switchyard_actions::operations::Failure;
use switchyard_view::layout::home::corner_button;
use switchyard_view::scenes::{Button, ButtonIcon, Choice, SceneControl, SceneView};

use super::inputs::{menu_button_ui, segments_ui, slider_ui, stepper_ui, switch_ui};
use crate::access::Accessible;
use crate::control::{
    Control, Look, menu, menu_item, paint_frame, take_bottom, take_left, take_right, take_top,
};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::page::area;
use crate::ui_colors::UiColors;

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

/// Draws the controls in one row, or in two if `room` is high enough. A main control that comes first then has a row to itself.
pub(crate) fn controls_ui(ui: &Ui, scene: &SceneView, mut room: Rect, has_add_job: bool, out: &mut Outbox) {
    let add_job = has_add_job.then_some(SceneControl::Button(Button::ADD_JOB));
    let is_one_row = room.height() < 80.0;
    let has_sliders = !has_add_job && (!is_one_row || room.width() >= ROOMY);
    let own = scene.controls.iter().filter(|control| has_sliders || minor_slider(control).is_none());
    let controls: Vec<_> = own.chain(&add_job).collect();
    if is_one_row {
        return row_ui(ui, &controls, room, Row::Centered { can_draw: scene.cover.is_none() }, out);
    }
    let (first, second) = controls.split_at(match controls.first() {
        Some(SceneControl::Button(_)) | None => controls.len().div_ceil(2),
        Some(_) => 1,
    });
    let height = (room.height() - SMALL_GAP) / 2.0;
    row_ui(ui, first, take_top(&mut room, height), Row::Stretched, out);
    row_ui(ui, second, take_bottom(&mut room, height), Row::Stretched, out);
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

fn row_ui(ui: &Ui, controls: &[&SceneControl], room: Rect, kind: Row, out: &mut Outbox) {
    let stretches = kind == Row::Stretched;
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
                partition_ui(ui, button, cell, growth, out);
            }
            SceneControl::Button(button) => button_ui(ui, button, cell, growth, out),
            SceneControl::Switch { switch, is_main } => switch_ui(ui, switch, *is_main, cell, out),
            SceneControl::Slider(choice) => slider_ui(ui, choice, cell, out),
            SceneControl::Stepper(choice) => stepper_ui(ui, choice, cell, true, out),
            SceneControl::Segments(choice) => segments_ui(ui, choice, cell, out),
            SceneControl::Menu(menu) => menu_button_ui(ui, menu, Look::Raised, cell, out),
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

fn button_ui(ui: &Ui, button: &Button, cell: Rect, growth: f32, out: &mut Outbox) {
    let look = if button.is_main { Look::Gold } else { Look::Raised };
    fitted(ui, button, look, cell, growth).sends(ui, cell, button.intent.clone(), button.about, out);
}

/// Partition the network, with an arrow that offers to draw the partition instead.
fn partition_ui(ui: &Ui, button: &Button, mut cell: Rect, growth: f32, out: &mut Outbox) {
    const NAME: &str = "More ways to partition";
    paint_frame(ui, &ui.interact(cell, ui.id().with("partition"), Sense::hover()), Look::Raised);
    let arrow = take_right(&mut cell, ARROW_WIDTH);
    fitted(ui, button, Look::Plain, cell, growth).sends(ui, cell, button.intent.clone(), button.about, out);
    ui.painter().vline(arrow.left(), arrow.y_range().shrink(10.0), (1.0, UiColors::of(ui).line_strong));
    let arrow = Control::icon_only(NAME, Icon::Down, Look::Plain).show(ui, ui.id().with(NAME), arrow);
    menu(&arrow.on_hover_text(NAME), |ui| {
        let about = "Draw a line between hosts, or circle a group of them, to cut them off from the rest";
        [("Draw a partition", CutDirection::Both), ("Draw a one-way partition", CutDirection::Out)]
            .map(|(label, direction)| {
                menu_item(ui, label, Intent::TakePen(Some(direction)), out).explained(about)
            })
            .into()
    });
}

/// Draws Add a job in the corner of the scene where the queue ends.
pub(crate) fn add_job_area(ctx: &Context, free: Rect, out: &mut Outbox) {
    let [size, margin] = corner_button(free.width()).map(|lengths| vec2(lengths.x, lengths.y));
    // Only the large button has room for its icon.
    let growth = if size.x >= 100.0 { 1.0 } else { 0.0 };
    let rect = Rect::from_min_size(free.left_bottom() + vec2(margin.x, -size.y - margin.y), size);
    area(ctx, "add job", rect, Frame::NONE, |ui| button_ui(ui, &Button::ADD_JOB, rect, growth, out));
}
