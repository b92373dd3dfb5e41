//! The switch, the slider, the stepper, the segmented control and the menu. `web/cells.css` lays them out.

use egui::{Rect, Ui};
use switchyard_controls::intent::Intent;
use switchyard_controls::switch::SwitchView;
use switchyard_view::scenes::{self, Choice};

use crate::control::{Control, Look, SMALLEST_TEXT, text_width};
use crate::html::{Cells, Drag, Element, Menu, group, menu_item, text, unseen};
use crate::icons::Icon;
use crate::outbox::Outbox;
use crate::widgets::{SWITCH_SIZE, medium_font, strong_font};

/// With less room than this for its track and padding, a slider's track goes below its name and its value.
const SHORTEST_TRACK: f32 = 106.0;
/// With less room than this for each option, a segmented control becomes a menu.
const NARROWEST_SEGMENT: f32 = 58.0;

/// The knob shows what was asked for at once, although it only takes effect when it is committed.
pub(super) fn switch(ui: &Ui, view: &SwitchView, is_main: bool, width: f32) -> Element {
    let is_small = width < text_width(ui, view.name, medium_font(15.0)) + SWITCH_SIZE.x + 20.0;
    let control = Control::new(view.name, if is_main { Look::Gold } else { Look::Raised });
    if is_small { control.size(SMALLEST_TEXT).html().set("data-small", "") } else { control.html() }
        .set("role", "switch")
        .set("aria-checked", view.asked.unwrap_or(view.on))
        .sends_explained(&view.intent, &view.words)
        .repeats()
}

/// A change is an action or a new run, so a drag only takes effect when it ends.
pub(crate) fn slider(ui: &Ui, choice: &Choice, width: f32, out: &mut Outbox) -> Element {
    let (drag, last) = (Drag::of(ui.ctx(), choice.name, choice.current), choice.options.len() - 1);
    out.extend(choice.pick(drag.shown).filter(|_| drag.is_released));
    let value = &choice.options[drag.shown.min(last)].0;
    let widest =
        choice.options.iter().map(|(label, _)| text_width(ui, label, strong_font(15.0))).fold(0.0, f32::max);
    let is_stacked = width - text_width(ui, choice.name, medium_font(15.0)) - widest < SHORTEST_TRACK;
    let share = |index: usize| index as f32 / last.max(1) as f32;
    let predicted = choice.predicted.map(|index| text("span.predicted", "").set("--share", share(index)));
    let input = drag.slider(last + 1, value).set("aria-description", choice.about).set("data-autofocus", "");
    // A tooltip on the track would cover the chart that it changes.
    let name = text("span", choice.name).set("title", choice.about).set("aria-hidden", true);
    let track = group("div.rail", [input]).with(predicted);
    group("div.slider", [name, track, text("b", value).set("aria-hidden", true)])
        .set("--share", share(drag.shown))
        .length("--value-width", widest + 1.0)
        .set("data-main", choice.is_main)
        .set("data-stacked", is_stacked)
}

/// The name, the icon and the intent of a stepper's two buttons. At the end of the range, a button has no intent.
pub(crate) fn steps(choice: &Choice) -> [(String, Icon, Option<Intent>); 2] {
    [("Decrease", Icon::Minus, choice.current.wrapping_sub(1)), ("Increase", Icon::Plus, choice.current + 1)]
        .map(|(verb, icon, index)| {
            (format!("{verb} {}", choice.name.to_lowercase()), icon, choice.pick(index))
        })
}

/// If the value needs its name to be understood, `has_title` puts that above it.
pub(crate) fn stepper(choice: &Choice, has_title: bool) -> Element {
    let [less, more] = steps(choice).map(|(name, icon, intent)| match intent {
        Some(intent) => Control::icon_only(&name, icon, Look::Plain).html().sends(&intent),
        None => Control::icon_only(&name, icon, Look::Disabled).html(),
    });
    let title = if has_title { text("span", choice.name) } else { unseen(choice.name) };
    let value = group("p", [title, unseen(": "), text("b", choice.value())]).set("title", choice.about);
    group("div.stepper", [less, value, more]).repeats()
}

pub(crate) fn add_menu(cells: &mut Cells<'_>, view: &scenes::Menu, look: Look, rect: Rect) {
    let items = &mut || view.items.iter().map(|(label, intent)| menu_item(label, intent)).collect();
    let menu = Menu { name: &view.label, width: Menu::NARROW, items };
    cells.menu_button(rect, Control::new(&view.label, look).with_menu(), view.about, menu);
}

pub(super) fn add_segments(cells: &mut Cells<'_>, choice: &Choice, rect: Rect) {
    let width = rect.width() / choice.options.len() as f32;
    if width < NARROWEST_SEGMENT {
        let (label, items) = (choice.value().to_owned(), choice.options.clone());
        return add_menu(cells, &scenes::Menu { label, about: choice.about, items }, Look::Raised, rect);
    }
    let segments = choice.options.iter().enumerate().map(|(index, (label, _))| {
        let is_chosen = index == choice.current;
        let segment = Control::new(label, if is_chosen && choice.is_main { Look::Gold } else { Look::Quiet });
        segment.selected(is_chosen).shrunk(cells.ui, width).html().sends_all(choice.pick(index).as_slice())
    });
    let segments = group("div.segments", segments).set("role", "group").set("aria-label", choice.name);
    cells.add(rect, segments.set("title", choice.about));
}
