//! The pins on the picture, and the list of clues. Each of them leads back to its line.

use egui::{Rect, Vec2, pos2, vec2};
use switchyard_controls::intent::InvestigateIntent;
use switchyard_lessons::incident::{Clue, ClueKind, InvestigationView};
use switchyard_view::clues::CluePlaces;

use super::investigate;
use crate::html::{Element, group, text};

/// The name of the room for the cluster.
pub(super) const PICTURE: &str = "incident picture";
/// The least distance between the centers of two pins.
const PIN_SPACING: f32 = 26.0;

pub(super) const fn kind_name(kind: ClueKind) -> &'static str {
    match kind {
        ClueKind::Pinned => "Pinned",
        ClueKind::Found => "Found",
        ClueKind::Missed => "Missed",
    }
}

/// A clue's number in a circle.
pub(super) fn badge(tag: &'static str, index: usize, clue: &Clue) -> Element {
    text(tag, (index + 1).to_string()).set("data-clue", kind_name(clue.kind))
}

/// A button that shows the clue's line.
pub(super) fn clue_button(index: usize, clue: &Clue, about: String) -> Element {
    let parts = [badge("span.badge", index, clue), text("b", &clue.title), text("span.muted", about)];
    group("button.clue", parts)
        .sends(&investigate(InvestigateIntent::ShowClue(index)))
        .set("data-clue", kind_name(clue.kind))
}

fn at(element: Element, offset: Vec2) -> Element {
    element.set("--x", format!("{}px", offset.x as i32)).set("--y", format!("{}px", offset.y as i32))
}

pub(super) fn side(view: &InvestigationView, places: &CluePlaces, room: Rect) -> Element {
    let clues = &view.notebook.clues;
    let mut list = text("div.scroller", "");
    for (index, clue) in clues.iter().enumerate() {
        let about = match clue.kind {
            ClueKind::Pinned if view.is_answered => "Not a key clue".to_owned(),
            ClueKind::Pinned => clue.source.clone(),
            kind => format!("{}: {}", kind_name(kind), clue.source),
        };
        let is_newest = index + 1 == clues.len() && !view.is_answered;
        list.children
            .push(clue_button(index, clue, about).set_some("data-reveal", is_newest.then_some(index)));
    }
    list.children
        .extend((!view.is_answered).then(|| text("p.empty", "Pin any line that looks like a clue.")));
    let list = group("div.list", [text("h3", "Your clues"), list]);
    group("div.clues", [list, picture(view, places, room).reported_as(PICTURE)])
}

fn picture(view: &InvestigationView, places: &CluePlaces, rect: Rect) -> Element {
    let (mut pins, mut taken) = (text("div", ""), Vec::new());
    let room = rect.shrink(PIN_SPACING / 2.0);
    let label = places
        .label
        .as_ref()
        .map(|(label, top)| (label, pos2(top.x, top.y)))
        .filter(|(_, top)| rect.contains(*top));
    // The browser lays the label out, so this is an estimate with room for a pin's radius.
    let covered = label.map_or(Rect::NOTHING, |(label, top)| {
        let center = pos2(top.x, (top.y - 28.0).max(rect.top() + 20.0));
        Rect::from_center_size(center, vec2(7.0 * label.len() as f32 + 50.0, 60.0))
    });
    for (index, (clue, place)) in view.notebook.clues.iter().zip(&places.pins).enumerate() {
        let Some(place) = place.map(|at| pos2(at.x, at.y)).filter(|at| rect.contains(*at)) else { continue };
        // Pins on the same part line up next to each other.
        let steps = [0.0, 1.0, -1.0, 2.0, -2.0];
        let mut spots = (0..25).map(|n| room.clamp(place + PIN_SPACING * vec2(steps[n % 5], steps[n / 5])));
        let spot = spots
            .find(|spot| {
                !covered.contains(*spot)
                    && taken.iter().all(|other| spot.distance(*other) > PIN_SPACING - 1.0)
            })
            .unwrap_or(place);
        taken.push(spot);
        let pin = badge("button.badge", index, clue)
            .sends(&investigate(InvestigateIntent::ShowClue(index)))
            .set("aria-label", format!("Clue {}: {}", index + 1, clue.title))
            .set("title", &clue.title);
        let lead = text("span.lead", "").set("data-leads-to", index).set("--lane", index % 4);
        pins.children.push(at(group("div", [lead, pin]), spot - rect.min));
    }
    let zoom = view
        .subject
        .as_ref()
        .map(|_| text("button.zoom", "Zoom out").sends(&investigate(InvestigateIntent::LookAt(None))));
    let label = label.map(|(label, top)| at(text("p.label", label), top - rect.min));
    group("div.window", [pins]).with(zoom).with(label)
}
