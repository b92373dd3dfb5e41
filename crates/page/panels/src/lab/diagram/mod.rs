//! Draws the diagram that a lab's step shows in place of the scene.

mod all_reduce;
mod bars;
mod boxes;
mod demand;
mod gap;
mod gpus;
mod lease;
mod mig;
mod placements;
mod raft;
mod series;
mod shares;
mod slider;
mod timelines;

use egui::{Rect, Sense, Ui, UiBuilder, vec2};
use switchyard_drawing::{Align, Canvas};
use switchyard_view::diagram::DiagramView;

use crate::access::Accessible;
use crate::drawing;
use crate::html::{self, Painting, painting, text};
use crate::outbox::Outbox;

/// The maximum width of a diagram. Lines that are any longer are hard to follow.
const WIDEST: f32 = 1_120.0;

/// Returns whether the diagram is moving by itself, and so needs another frame.
pub(crate) fn diagram_ui(ui: &mut Ui, view: &DiagramView, out: &mut Outbox) -> bool {
    let room = ui.max_rect();
    if !room.is_positive() {
        html::show(ui, "diagram text", text("div", ""));
        return false;
    }
    // The timeline reaches into the bottom of the room.
    let mut rect = room
        .shrink2(vec2(if room.width() < 600.0 { 10.0 } else { 24.0 }, 4.0))
        .with_max_y(room.bottom() - 12.0);
    if view.is_wide() && !matches!(view, DiagramView::Queues(_)) {
        rect = Rect::from_center_size(rect.center(), rect.size().min(vec2(WIDEST, 0.6 * WIDEST)));
    }
    ui.interact(rect, ui.id().with("picture"), Sense::hover()).picture(|| view.description());
    if let DiagramView::Queues(Some(view)) = view {
        let mut inside = ui.new_child(UiBuilder::new().max_rect(rect.shrink2(vec2(0.0, 6.0))));
        crate::queues::show(&mut inside, view, None);
    }
    let mut is_moving = false;
    let labels = painting(ui, "diagram picture", |painting, _| is_moving = add(painting, rect, view, out));
    html::show(ui, "diagram text", labels);
    is_moving
}

/// A canvas over `rect`, with larger text if there is room for it.
fn canvas(ui: &Ui, rect: Rect) -> Canvas {
    let mut canvas = drawing::canvas(ui, rect);
    canvas.font = if !canvas.is_narrow() && rect.height() >= 260.0 { 15.0 } else { 12.0 };
    canvas
}

fn add(painting: &mut Painting<'_>, rect: Rect, view: &DiagramView, out: &mut Outbox) -> bool {
    let ui = painting.ui;
    let (mut canvas, mut is_moving) = (canvas(ui, rect), false);
    match view {
        DiagramView::Gap(view) => gap::gap_ui(painting, &mut canvas, view, out),
        DiagramView::Gpus(view) => gpus::draw(&mut canvas, view),
        DiagramView::Queues(Some(_)) => {}
        DiagramView::Queues(None) => {
            canvas.note(canvas.bounds, Align::Center, "There are no queues to show.");
        }
        DiagramView::Replicas(view) => raft::draw(&mut canvas, view),
        DiagramView::Shares(view) => shares::draw(&mut canvas, view),
        DiagramView::Timelines(view) => timelines::draw_strips(&mut canvas, view),
        DiagramView::Progress(view) => timelines::draw_progress(&mut canvas, view),
        DiagramView::Placements(view) => placements::draw(&mut canvas, view),
        DiagramView::AllReduce(view) => is_moving = all_reduce::all_reduce_ui(painting, &mut canvas, view),
        DiagramView::Mig(view) => mig::mig_ui(ui, &mut canvas, view),
        DiagramView::Lease(view) => lease::draw(&mut canvas, view),
        DiagramView::Boxes(view) => boxes::draw(&mut canvas, view),
        DiagramView::Demand(view) => demand::draw(&mut canvas, view),
        DiagramView::Slider(view) => slider::slider_ui(painting, rect, view, out),
        DiagramView::Bars(view) => bars::draw(&mut canvas, view),
    }
    drawing::add(painting, canvas);
    is_moving
}
