//! The switch, the slider, the stepper, the segmented control and the menu.

use egui::{
    Align, Align2, Key, Rect, Response, Sense, Stroke, StrokeKind, Ui, WidgetInfo, WidgetType, pos2, vec2,
};
use switchyard_actions::switch::SwitchView;
use switchyard_view::scenes::{Choice, Menu};

use crate::access::{self, Accessible};
use crate::control::{
    Control, Look, SMALLEST_TEXT, menu, menu_item, paint_frame, paint_text, take_left, take_right, take_top,
    text_width, wrapped,
};
use crate::focus::slider_key;
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{SWITCH_SIZE, medium_font, paint_switch, segments_frame, strong_font, tooltip};

/// With less room than this between its name and its value, a slider's track goes below them.
const SHORTEST_TRACK: f32 = 72.0;
/// With less room than this for each option, a segmented control becomes a menu.
const NARROWEST_SEGMENT: f32 = 58.0;

/// The knob shows what was asked for at once, although it only takes effect when it is committed.
pub(super) fn switch_ui(ui: &Ui, view: &SwitchView, is_main: bool, rect: Rect, out: &mut Outbox) {
    let (colors, on) = (UiColors::of(ui), view.asked.unwrap_or(view.on));
    let response = ui.interact(rect, ui.id().with("switch"), Sense::click());
    response.widget_info(|| WidgetInfo::selected(WidgetType::Checkbox, true, on, view.name));
    paint_frame(ui, &response, if is_main { Look::Gold } else { Look::Raised });
    let ink = if is_main { colors.on_accent } else { colors.text };
    let is_small = rect.width() < text_width(ui, view.name, medium_font(15.0)) + SWITCH_SIZE.x + 20.0;
    let (track, gap, size) =
        if is_small { (vec2(24.0, 16.0), 3.0, SMALLEST_TEXT) } else { (SWITCH_SIZE, 8.0, 15.0) };
    let room = vec2(rect.width() - track.x - gap - 4.0, rect.height() + 2.0);
    let label = wrapped(ui, view.name, medium_font(size), ink, room, Align::Min);
    let left = rect.center().x - (label.size().x + gap + track.x) / 2.0;
    let track =
        Rect::from_min_size(pos2(left + label.size().x + gap, rect.center().y - track.y / 2.0), track);
    ui.painter().galley(pos2(left, rect.center().y - label.size().y / 2.0).round(), label, ink);
    paint_switch(ui, response.id, track, on);
    if response.shortcut(&view.intent).explained(&tooltip(&view.words, &view.intent)).clicked() {
        out.push(view.intent.clone());
    }
}

fn background(ui: &Ui, choice: &Choice, rect: Rect) -> Response {
    let response = ui.interact(rect, ui.id().with((choice.name, "frame")), Sense::hover());
    paint_frame(ui, &response, Look::Raised);
    response
}

/// The position that the keyboard or a screen reader has moved a slider to, from 0 to `last`.
pub(super) fn stepped_to(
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

/// A change is an action or a new run, so a drag only takes effect when it ends.
pub(crate) fn slider_ui(ui: &Ui, choice: &Choice, rect: Rect, out: &mut Outbox) {
    let (colors, painter, last) = (UiColors::of(ui), ui.painter(), choice.options.len() - 1);
    background(ui, choice, rect);
    let mut rest = rect.shrink2(vec2(12.0, 0.0));
    let name_width = text_width(ui, choice.name, medium_font(15.0)) + if choice.is_main { 10.0 } else { 4.0 };
    let value_width =
        choice.options.iter().map(|(label, _)| text_width(ui, label, strong_font(15.0))).fold(0.0, f32::max)
            + 4.0;
    let (name, value, size) = if rest.width() - name_width - value_width >= SHORTEST_TRACK {
        (take_left(&mut rest, name_width), take_right(&mut rest, value_width), 15.0)
    } else {
        let line = take_top(&mut rest, 18.0).translate(vec2(0.0, 1.0));
        (line, line, SMALLEST_TEXT)
    };
    let track = rest.shrink2(vec2(11.0, 0.0)).x_range();
    // A tooltip on the track would cover the chart that it changes.
    ui.interact(name, ui.id().with(choice.about), Sense::hover()).on_hover_text(choice.about);
    let response =
        ui.interact(rest.with_min_y(rect.top()), ui.id().with(choice.name), Sense::click_and_drag());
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
    let (shown, color) =
        (pointed.unwrap_or(choice.current), if choice.is_main { colors.accent } else { colors.muted });
    for (until, color) in [(last, colors.line_strong), (shown, color)] {
        painter.rect_filled(Rect::from_min_max(at(0), at(until)).expand(2.5), 2.5, color);
    }
    if let Some(predicted) = choice.predicted {
        painter.rect(
            Rect::from_center_size(at(predicted), vec2(4.0, 16.0)),
            2.0,
            colors.info,
            Stroke::new(1.0, colors.panel),
            StrokeKind::Outside,
        );
    }
    painter.circle_filled(at(shown), if choice.is_main && size > SMALLEST_TEXT { 11.0 } else { 7.5 }, color);
    paint_text(ui, name, Align2::LEFT_CENTER, choice.name, medium_font(size), colors.text);
    paint_text(ui, value, Align2::RIGHT_CENTER, &choice.options[shown].0, strong_font(size), colors.text);
}

/// If the value needs its name to be understood, `has_title` puts that above it.
pub(crate) fn stepper_ui(ui: &Ui, choice: &Choice, mut rect: Rect, has_title: bool, out: &mut Outbox) {
    background(ui, choice, rect);
    let title_width = if has_title { text_width(ui, choice.name, medium_font(SMALLEST_TEXT)) } else { 0.0 };
    let beside_title = ((rect.width() - title_width) / 2.0).max(22.0);
    let (colors, side) = (UiColors::of(ui), rect.height().min(0.27 * rect.width()).min(beside_title));
    for (verb, icon, index, place) in [
        ("Decrease", Icon::Minus, choice.current.wrapping_sub(1), take_left(&mut rect, side)),
        ("Increase", Icon::Plus, choice.current + 1, take_right(&mut rect, side)),
    ] {
        let (name, intent) = (format!("{verb} {}", choice.name.to_lowercase()), choice.pick(index));
        let look = if intent.is_some() { Look::Plain } else { Look::Disabled };
        let button = Control::icon_only(&name, icon, look).show(ui, ui.id().with(&name), place);
        out.extend(intent.filter(|_| button.clicked()));
    }
    let spoken = || format!("{}: {}", choice.name, choice.value());
    ui.interact(rect, ui.id().with(choice.name), Sense::hover()).reads(spoken).explained(choice.about);
    rect = rect.expand2(vec2(6.0, -2.0));
    if has_title {
        paint_text(
            ui,
            take_top(&mut rect, 16.0),
            Align2::CENTER_CENTER,
            choice.name,
            medium_font(SMALLEST_TEXT),
            colors.muted,
        );
    }
    let size =
        if text_width(ui, choice.value(), medium_font(15.0)) <= rect.width() { 15.0 } else { SMALLEST_TEXT };
    paint_text(ui, rect, Align2::CENTER_CENTER, choice.value(), medium_font(size), colors.text);
}

pub(crate) fn menu_button_ui(ui: &Ui, view: &Menu, look: Look, rect: Rect, out: &mut Outbox) {
    let button = Control::new(&view.label, look).with_menu().show(ui, ui.id().with(view.about), rect);
    menu(&button.explained(view.about), |ui| {
        view.items.iter().map(|(label, intent)| menu_item(ui, label, intent.clone(), out)).collect()
    });
}

pub(super) fn segments_ui(ui: &Ui, choice: &Choice, mut rect: Rect, out: &mut Outbox) {
    let width = rect.width() / choice.options.len() as f32;
    if width < NARROWEST_SEGMENT {
        let menu =
            Menu { label: choice.value().to_owned(), about: choice.about, items: choice.options.clone() };
        return menu_button_ui(ui, &menu, Look::Raised, rect, out);
    }
    ui.painter().add(segments_frame(ui).paint(rect.shrink(1.0)));
    for (index, (label, _)) in choice.options.iter().enumerate() {
        let (is_chosen, cell) = (index == choice.current, take_left(&mut rect, width));
        let segment = Control::new(label, if is_chosen && choice.is_main { Look::Gold } else { Look::Quiet });
        let response = segment.selected(is_chosen).show(ui, ui.id().with((choice.name, index)), cell);
        if response.explained(choice.about).clicked() {
            out.extend(choice.pick(index));
        }
    }
}
