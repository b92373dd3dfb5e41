//! The partition tool: draw a line or loop over the scene to isolate hosts.

use std::collections::BTreeSet;

use egui::{Area, Context, CursorIcon, Id, Order, Painter, Pos2, Rect, Sense, Shape, Stroke, Vec2};
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::{CutDirection, Intent};
use switchyard_sim::{Command, Endpoint};
use switchyard_view::layout::stroke::{Targets, beyond, is_ring};

use crate::html::{self, Region, Slot, group, text};
use crate::icons::mark_icon;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;

/// Pixels between the points of a stroke.
const STEP: f32 = 4.0;
/// A distance in pixels that reaches past the edge of the page.
const FAR: f32 = 3_000.0;

/// The scene data that the partition tool needs.
pub struct PenView<'a> {
    /// The partition's direction. Holding Shift selects the other option.
    pub direction: CutDirection,
    /// Whether the new partition takes the place of an existing one.
    pub replaces: bool,
    pub targets: Targets,
    /// Names a group of hosts.
    pub name: &'a dyn Fn(&BTreeSet<Endpoint>) -> String,
}

/// Lets the user draw a partition. `free` is the area that no panel covers.
pub fn pen_ui(ctx: &Context, free: Rect, view: &PenView<'_>, out: &mut Outbox) {
    let flip = ctx.input(|input| input.modifiers.shift);
    let direction = if flip { other(view.direction) } else { view.direction };
    let page = ctx.content_rect();
    let sheet = Area::new(Id::new("pen")).order(Order::Background).fixed_pos(page.min).movable(false);
    let side = sheet
        .constrain(false)
        .show(ctx, |ui| {
            let response = ui.allocate_rect(page, Sense::drag()).on_hover_cursor(CursorIcon::Crosshair);
            let id = response.id;
            let mut stroke: Vec<Pos2> = ui.data(|data| data.get_temp(id)).unwrap_or_default();
            // Clear the stroke when the next one starts instead of when it ends, because a frame may be drawn twice.
            if response.drag_started() {
                stroke = ui.input(|input| input.pointer.press_origin()).into_iter().collect();
            }
            if let Some(at) = response.interact_pointer_pos().filter(|_| response.dragged())
                && stroke.last().is_none_or(|last| last.distance(at) >= STEP)
            {
                stroke.push(at);
            }
            let side = view.targets.cut_by(&points(&stroke));
            if response.dragged() {
                paint(ui.painter(), &stroke, view, &side, UiColors::of(ui));
            } else {
                paint_example(ui.painter(), free, UiColors::of(ui));
            }
            if response.drag_stopped() && !side.is_empty() {
                if view.replaces {
                    out.push(Intent::Heal);
                }
                out.push(cut(&side, direction));
                out.push(Intent::TakePen(None));
            }
            let drawn = response.dragged().then_some(side);
            ui.data_mut(|data| data.insert_temp(id, stroke));
            drawn
        })
        .inner;
    hint(ctx, view, direction, side);
}

/// A dashed arrow that shows the gesture.
fn paint_example(painter: &Painter, free: Rect, colors: &UiColors) {
    let [from, to] = [Vec2::new(0.39, 0.06), Vec2::new(0.42, 0.76)].map(|share| free.lerp_inside(share));
    let (stroke, way) = (Stroke::new(3.0, colors.bad), (to - from).normalized());
    painter.extend(Shape::dashed_line(&[from, to], stroke, 8.0, 7.0));
    painter.circle(from, 8.0, colors.panel, stroke);
    painter.line(vec![to - 12.0 * way + 8.0 * way.rot90(), to, to - 12.0 * way - 8.0 * way.rot90()], stroke);
}

const fn other(direction: CutDirection) -> CutDirection {
    match direction {
        CutDirection::Both => CutDirection::Out,
        CutDirection::Out => CutDirection::Both,
    }
}

fn cut(side: &BTreeSet<Endpoint>, direction: CutDirection) -> Intent {
    match direction {
        CutDirection::Both => Intent::Partition(side.iter().copied().collect()),
        CutDirection::Out => Intent::Do(Command::Mute(side.clone())),
    }
}

fn points(stroke: &[Pos2]) -> Vec<glam::Vec2> {
    stroke.iter().map(|at| glam::Vec2::new(at.x, at.y)).collect()
}

/// Paints the stroke, its extensions and a ring around each host that it isolates.
fn paint(
    painter: &Painter,
    stroke: &[Pos2],
    view: &PenView<'_>,
    side: &BTreeSet<Endpoint>,
    colors: &UiColors,
) {
    let points = points(stroke);
    if !is_ring(&points) {
        let line = beyond(&points);
        let ends = [(stroke.first(), line.first()), (stroke.last(), line.get(stroke.len() + 1))];
        for (end, far) in ends.into_iter().filter_map(|(end, far)| end.zip(far)) {
            let way = (Pos2::new(far.x, far.y) - *end).normalized();
            let dashes =
                Shape::dashed_line(&[*end, *end + way * FAR], Stroke::new(1.5, colors.bad), 6.0, 6.0);
            painter.extend(dashes);
        }
    }
    painter.add(Shape::line(stroke.to_vec(), Stroke::new(3.0, colors.bad)));
    for (_, at) in view.targets.hosts.iter().filter(|host| side.contains(&host.0)) {
        painter.circle(Pos2::new(at.x, at.y), 5.0, colors.panel, Stroke::new(2.0, colors.bad));
    }
}

/// Shows instructions or the hosts that the stroke isolates, and the one-way toggle.
fn hint(ctx: &Context, view: &PenView<'_>, direction: CutDirection, side: Option<BTreeSet<Endpoint>>) {
    let sentence = match side {
        Some(side) if !side.is_empty() => words(&(view.name)(&side), direction),
        _ => "Drag across a wire, draw a line through the cluster, or circle some hosts.".to_owned(),
    };
    let one_way = text("button", "One way")
        .sends(&Intent::TakePen(Some(other(view.direction))))
        .set("role", "switch")
        .set("aria-checked", direction == CutDirection::Out)
        .set("title", "The isolated hosts can receive messages but can't send any. You can also hold Shift.");
    let cancel = text("button.close", "").sends(&Intent::TakePen(None)).set("aria-label", "Cancel");
    let sentence = group("p", [mark_icon(Mark::Cut, UiColors::of_context(ctx)), text("span", sentence)]);
    let card = group("div.pen-hint", [sentence, one_way, cancel.set("title", "Cancel (Esc)")]);
    // The hint goes over the queue, where it hides no hosts.
    Region::Clear.show(ctx, "pen hint", Slot::Scene, |ui| html::show(ui, "pen hint", card));
}

fn words(side: &str, direction: CutDirection) -> String {
    match direction {
        CutDirection::Both => format!("This isolates {side}."),
        CutDirection::Out => format!("This drops all messages from {side}."),
    }
}
