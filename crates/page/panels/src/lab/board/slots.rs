//! The MIG board: the instances that are still to come, the GPU's slots, and a button for each slot.

use std::ops::Range;

use egui::Ui;
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{SlotsView, place_piece};

use super::colored;
use crate::html::{Element, group, text};

pub(super) fn board(ui: &Ui, view: &SlotsView, is_open: bool) -> Element {
    let mut instances =
        view.instances.iter().enumerate().map(|(index, (profile, slots)): (_, &(_, Range<u32>))| {
            let note = if index < view.placed { format!("at slot {}", slots.start) } else { String::new() };
            let element = group("p", [text("b", profile), text("span", note)]);
            colored(ui, element.set("--x", slots.start).set("--w", slots.len()), index)
        });
    let free = (0..view.slots).map(|slot| text("i", "").set("--x", slot));
    let gpu = group("div", free).with(instances.by_ref().take(view.placed));
    let buttons = (0..view.slots).map(|slot| {
        text("button", slot.to_string())
            .set("aria-label", format!("Start at slot {slot}"))
            .set_some("disabled", (!is_open || view.placed == view.instances.len()).then_some(""))
            .sends(&Intent::Lab(place_piece(view.placed, slot as usize + 1)))
    });
    let mut parts = vec![text("h3", "GPU"), gpu, text("h3", "Slot"), group("div", buttons)];
    for (index, instance) in instances.enumerate() {
        parts.extend([text("h3", if index == 0 { "Next" } else { "Then" }), group("div", [instance])]);
    }
    group("div.board.slots", parts).set("--columns", view.slots).set("--rows", view.instances.len() + 2)
}
