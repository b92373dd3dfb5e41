//! The slider and the stepper that Details paints. `scene_layout/inputs.rs` has the HTML versions.

use egui::{Align2, Key, Rect, Response, Sense, Ui, WidgetInfo, pos2, vec2};
use switchyard_view::scenes::Choice;

use crate::access::{self, Accessible};
use crate::control::{
    Control, Look, SMALLEST_TEXT, paint_frame, paint_text, take_left, take_right, take_top,
};
use crate::focus::slider_key;
use crate::outbox::Outbox;
use crate::scene_layout::steps;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

fn paint_background(ui: &Ui, choice: &Choice, rect: Rect) {
    paint_frame(ui, &ui.interact(rect, ui.id().with((choice.name, "frame")), Sense::hover()), Look::Raised);
}

/// The position that the keyboard or a screen reader has moved a slider to, from 0 to `last`.
pub(crate) fn stepped_to(
    ui: &Ui,
    slider: &Response,
    name: &str,
    (current, last): (usize, usize),
    value: &str,
) -> Option<usize> {
    slider.widget_info(|| WidgetInfo::slider(true, current as f64, name));
    let set = access::slider(slider, current as f64, 0.0..=last as f64, || value.to_owned());
    match slider_key(ui, slider) {
        Some(Key::ArrowLeft) => current.checked_sub(1),
        Some(Key::ArrowRight) => Some(last.min(current + 1)),
        Some(Key::Home) => Some(0),
        Some(_) => Some(last),
        None => set.map(|step| step.round() as usize),
    }
}

/// A change is a new run, so a drag only takes effect when it ends.
pub(crate) fn slider_ui(ui: &Ui, choice: &Choice, rect: Rect, out: &mut Outbox) {
    let (colors, painter, last) = (UiColors::of(ui), ui.painter(), choice.options.len() - 1);
    paint_background(ui, choice, rect);
    let mut rest = rect.shrink2(vec2(12.0, 0.0));
    let line = take_top(&mut rest, 18.0).translate(vec2(0.0, 1.0));
    let track = rest.shrink2(vec2(11.0, 0.0)).x_range();
    // A tooltip on the track would cover the chart that it changes.
    ui.interact(line, ui.id().with(choice.about), Sense::hover()).tooltip(choice.about);
    let response = ui.interact(rest, ui.id().with(choice.name), Sense::click_and_drag());
    let pointed = response
        .interact_pointer_pos()
        .map(|at| (((at.x - track.min) / track.span()).clamp(0.0, 1.0) * last as f32).round() as usize);
    let released = pointed.filter(|_| response.clicked() || response.drag_stopped());
    out.extend(
        stepped_to(ui, &response, choice.name, (choice.current, last), choice.value())
            .or(released)
            .and_then(|index| choice.pick(index)),
    );
    response.with_node(|node| node.set_description(choice.about));

    let at = |index: usize| pos2(egui::lerp(track, index as f32 / last.max(1) as f32), rest.center().y);
    let shown = pointed.unwrap_or(choice.current);
    for (until, color) in [(last, colors.line_strong), (shown, colors.muted)] {
        painter.rect_filled(Rect::from_min_max(at(0), at(until)).expand(2.5), 2.5, color);
    }
    painter.circle_filled(at(shown), 7.5, colors.muted);
    paint_text(ui, line, Align2::LEFT_CENTER, choice.name, medium_font(SMALLEST_TEXT), colors.text);
    let value = &choice.options[shown].0;
    paint_text(ui, line, Align2::RIGHT_CENTER, value, strong_font(SMALLEST_TEXT), colors.text);
}

pub(crate) fn stepper_ui(ui: &Ui, choice: &Choice, mut rect: Rect, out: &mut Outbox) {
    paint_background(ui, choice, rect);
    let (colors, side) = (UiColors::of(ui), rect.height().min(0.27 * rect.width()));
    let places = [take_left(&mut rect, side), take_right(&mut rect, side)];
    for ((name, icon, intent), place) in steps(choice).into_iter().zip(places) {
        let look = if intent.is_some() { Look::Plain } else { Look::Disabled };
        let button = Control::icon_only(&name, icon, look).show(ui, ui.id().with(&name), place);
        out.extend(intent.filter(|_| button.clicked()));
    }
    let spoken = || format!("{}: {}", choice.name, choice.value());
    ui.interact(rect, ui.id().with(choice.name), Sense::hover()).reads(spoken).explained(choice.about);
    rect = rect.expand2(vec2(6.0, -2.0));
    let title = take_top(&mut rect, 16.0);
    paint_text(ui, title, Align2::CENTER_CENTER, choice.name, medium_font(SMALLEST_TEXT), colors.muted);
    paint_text(ui, rect, Align2::CENTER_CENTER, choice.value(), medium_font(SMALLEST_TEXT), colors.text);
}
