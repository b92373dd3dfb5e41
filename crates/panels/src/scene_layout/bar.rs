//! Arranges a scene's controls in the action bar, and Add a job beside the queue.

use egui::{Context, Frame, Rangef, Rect, Ui, vec2};
use switchyard_view::scenes::{Button, ButtonIcon, Choice, SceneControl};

use super::inputs::{menu_button_ui, segments_ui, slider_ui, stepper_ui, switch_ui};
use crate::control::{Control, Look, take_bottom, take_left, take_top};
use crate::marks::Icon;
use crate::outbox::Outbox;
use crate::page::area;

const GAP: f32 = 8.0;
/// A single row that is narrower than this leaves the [`menu_sliders`] to the menu.
const ROOMY: f32 = 590.0;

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
pub(crate) fn controls_ui(ui: &Ui, controls: &[SceneControl], mut room: Rect, out: &mut Outbox) {
    let mut controls: Vec<_> = controls.iter().collect();
    if room.height() < 80.0 {
        controls.retain(|control| room.width() >= ROOMY || minor_slider(control).is_none());
        return row_ui(ui, &controls, room, false, out);
    }
    let (first, second) = controls.split_at(match controls.first() {
        Some(SceneControl::Button(_)) | None => controls.len().div_ceil(2),
        Some(_) => 1,
    });
    let height = (room.height() - GAP) / 2.0;
    row_ui(ui, first, take_top(&mut room, height), true, out);
    row_ui(ui, second, take_bottom(&mut room, height), true, out);
}

/// The least width that a control needs, and the width that it prefers. Neither depends on its value.
fn widths(ui: &Ui, control: &SceneControl) -> Rangef {
    match control {
        // These buttons change their labels, which must not move the other controls.
        SceneControl::Button(Button { icon: ButtonIcon::Next, .. }) => Rangef::new(84.0, 144.0),
        SceneControl::Button(Button { icon: ButtonIcon::Partition, .. }) => Rangef::new(72.0, 190.0),
        SceneControl::Button(button) => Rangef::new(72.0, full_button(button, Look::Gold).width(ui) + 8.0),
        SceneControl::Switch { .. } => Rangef::new(80.0, 124.0),
        SceneControl::Slider(choice) if choice.is_main => Rangef::new(170.0, 480.0),
        SceneControl::Slider(_) => Rangef::new(100.0, 210.0),
        SceneControl::Stepper(_) => Rangef::new(120.0, 180.0),
        SceneControl::Segments(choice) if choice.options.len() > 3 => Rangef::new(96.0, 420.0),
        SceneControl::Segments(_) => Rangef::new(160.0, 340.0),
        SceneControl::Menu(_) => Rangef::new(84.0, 116.0),
    }
}

fn row_ui(ui: &Ui, controls: &[&SceneControl], room: Rect, stretches: bool, out: &mut Outbox) {
    let widths: Vec<Rangef> = controls.iter().map(|control| widths(ui, control)).collect();
    let gap = if room.width() < 470.0 && !stretches { 5.0 } else { GAP };
    let least = widths.iter().map(|width| width.min + gap).sum::<f32>() - gap;
    let slack: f32 = widths.iter().map(|width| width.span()).sum();
    let growth = ((room.width() - least) / slack).min(if stretches { f32::MAX } else { 1.0 });
    let mut row = Rect::from_center_size(room.center(), vec2(least + growth * slack, room.height()));
    for (control, width) in controls.iter().zip(widths) {
        let cell = take_left(&mut row, egui::lerp(width, growth).floor());
        take_left(&mut row, gap);
        match control {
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
        ButtonIcon::Cross => Icon::Close,
        ButtonIcon::Crown => Icon::Crown,
        ButtonIcon::Partition => Icon::Partition,
        ButtonIcon::Plus => Icon::Plus,
        ButtonIcon::Next => Icon::Step,
    }))
}

/// `growth` goes from 0 at its least width to 1 at its preferred one. The icon goes first, and then the full label.
fn button_ui(ui: &Ui, button: &Button, cell: Rect, growth: f32, out: &mut Outbox) {
    let full = full_button(button, if button.is_main { Look::Gold } else { Look::Raised });
    let control = match growth {
        ..0.5 => full.icon(None).label(button.short).size(14.0),
        ..0.85 => full.icon(None).size(14.0),
        _ => full,
    };
    control.sends(ui, cell, button.intent.clone(), button.about, out);
}

/// Draws Add a job in the corner of the scene where the queue ends, and returns its place.
pub(crate) fn add_job_area(ctx: &Context, free: Rect, is_touch: bool, out: &mut Outbox) -> Rect {
    // In a small scene, it keeps as far into the corner as it can, so that it doesn't hide the queue.
    let (size, margin, growth) = match is_touch {
        true => (vec2(104.0, 44.0), vec2(12.0, 4.0), 1.0),
        false if free.width() < 700.0 => (vec2(72.0, 26.0), vec2(6.0, 9.0), 0.0),
        false => (vec2(104.0, 34.0), vec2(24.0, 14.0), 1.0),
    };
    let rect = Rect::from_min_size(free.left_bottom() + vec2(margin.x, -size.y - margin.y), size);
    area(ctx, "add job", rect, Frame::NONE, |ui| button_ui(ui, &Button::ADD_JOB, rect, growth, out));
    rect
}
