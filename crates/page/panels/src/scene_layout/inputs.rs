//! The switch, the slider, the stepper, the segmented control and the menu. `web/actions.css` lays them out.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_controls::switch::SwitchView;
use switchyard_view::scenes::{self, Choice};

use crate::control::{Control, Look};
use crate::html::{Drag, Element, Menu, MenuId, group, menu_item, text, unseen};
use crate::icons::Icon;
use crate::outbox::Outbox;

/// The knob shows what was asked for at once, although it only takes effect when it is committed.
pub(super) fn switch(view: &SwitchView, is_main: bool) -> Element {
    Control::new(view.name, if is_main { Look::Gold } else { Look::Raised })
        .button(&view.intent, &view.words)
        .set("role", "switch")
        .set("aria-checked", view.asked.unwrap_or(view.on))
}

/// A change is an action or a new run, so a drag only takes effect when it ends.
pub(super) fn scene_slider(ctx: &Context, index: usize, choice: &Choice, out: &mut Outbox) -> Element {
    let drag = Drag::of(ctx, index, choice.current);
    out.extend(choice.pick(drag.shown).filter(|_| drag.is_released));
    let shown = drag.shown.min(choice.options.len() - 1);
    slider(choice, shown, drag.slider(choice.name, choice.options.len(), &choice.options[shown].0))
}

/// Puts the name and the value of the `shown` option around an `input`.
fn slider(choice: &Choice, shown: usize, input: Element) -> Element {
    let longest = choice.options.iter().map(|(label, _)| label.chars().count()).max().unwrap_or(0);
    let share = |index: usize| index as f32 / (choice.options.len() - 1).max(1) as f32;
    let predicted = choice.predicted.map(|index| text("span.predicted", "").set("--share", share(index)));
    let input = input.set("aria-description", choice.about);
    // A tooltip on the track would cover the chart that it changes.
    let name = text("span", choice.name).set("title", choice.about).set("aria-hidden", true);
    let track = group("div.rail", [input]).with(predicted);
    group("div.slider", [name, track, text("b", &choice.options[shown].0).set("aria-hidden", true)])
        .set("--share", share(shown))
        .set("--letters", longest)
        .set("data-main", choice.is_main)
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

pub(crate) fn menu_button(ctx: &Context, id: MenuId<'_>, view: &scenes::Menu, look: Look) -> Element {
    let button = Control::new(&view.label, look).with_menu().html().set("title", view.about);
    let items = || view.items.iter().map(|(label, intent)| menu_item(label, intent)).collect();
    Menu::new(id, &view.label).opened_by(ctx, button, items)
}

pub(crate) fn segments(choice: &Choice) -> Element {
    let segments = choice.options.iter().enumerate().map(|(index, (label, _))| {
        let is_chosen = index == choice.current;
        let segment = Control::new(label, if is_chosen && choice.is_main { Look::Gold } else { Look::Quiet });
        segment.selected(is_chosen).html().sends_all(choice.pick(index).as_slice())
    });
    group("div.segments", segments)
        .set("role", "group")
        .set("aria-label", choice.name)
        .set("title", choice.about)
}
