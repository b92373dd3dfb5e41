//! The fault board: hosts in a circle, with a link between every two of them.

use std::f32::consts::TAU;

use egui::{Pos2, Vec2, pos2};
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{FaultsView, Toggle};

use crate::html::{Element, group, text};

pub(super) fn board(view: &FaultsView, is_open: bool) -> Element {
    let (mut wires, mut parts) = (Vec::new(), Vec::new());
    let position = |index| position(index, view.hosts.len());
    for (index, host) in view.hosts.iter().enumerate() {
        let tag = if host.down.flip.is_some() { "button.host" } else { "div.host" };
        let element = group(
            tag,
            [
                text(if host.name.len() == 1 { "b.letter" } else { "b" }, &host.name),
                text("span", &host.status),
            ],
        )
        .with(host.has_job.then(|| text("em", "Stored your job")))
        .set("data-leader", host.is_leader);
        parts.push(toggle(at(element, position(index)), &host.down, &format!("Kill {}", host.name)));
    }
    for ((one, other), cut) in &view.links {
        let (middle, way) = (position(*one).lerp(position(*other), 0.5), position(*other) - position(*one));
        let name = format!("link between {} and {}", view.hosts[*one].name, view.hosts[*other].name);
        let wire =
            text("div.wire", "").set("--length", way.length()).set("--angle", format!("{}rad", way.angle()));
        wires.push(at(wire, middle).set("data-off", cut.is_on));
        if cut.flip.is_some() {
            parts.push(toggle(at(text("button.cut", ""), middle), cut, &format!("Cut the {name}")));
        } else if cut.is_on {
            parts.push(
                at(text("div.cut", ""), middle)
                    .set("data-off", true)
                    .set("role", "img")
                    .set("aria-label", format!("The {name} is cut")),
            );
        }
    }
    group("div.board.faults", [group("div.network", wires).with(parts)])
        .with(is_open.then(|| text("p.budget", &view.budget)))
}

/// A host's position, in percent of a square. The last of four hosts goes in the middle, because two diagonals would have their
/// buttons in one place.
fn position(index: usize, count: usize) -> Pos2 {
    match count {
        4 => [pos2(50.0, 11.0), pos2(89.0, 88.0), pos2(11.0, 88.0), pos2(50.0, 58.0)][index],
        _ => pos2(50.0, 52.0) + 41.0 * Vec2::angled(TAU * (index as f32 / count as f32 - 0.25)),
    }
}

fn at(element: Element, position: Pos2) -> Element {
    element.set("--x", position.x).set("--y", position.y)
}

fn toggle(element: Element, state: &Toggle, name: &str) -> Element {
    let element = element.set("data-off", state.is_on);
    let Some(flip) = &state.flip else { return element };
    element.set("aria-label", name).set("aria-pressed", state.is_on).sends(&Intent::Lab(flip.clone()))
}
