//! Draws the diagram that a lab's step shows in place of the scene.

mod all_reduce;
mod bars;
mod boxes;
mod demand;
mod gap;
mod gpus;
mod lease;
mod mig;
mod pen;
mod placements;
mod raft;
mod shares;
mod slider;
mod timelines;

use egui::{Align2, Rect, Sense, Ui, UiBuilder, vec2};
use switchyard_view::diagram::DiagramView;

use self::pen::{Pen, label};
use crate::access::Accessible;
use crate::outbox::Outbox;

/// The maximum width of a diagram. Lines that are any longer are hard to follow.
const WIDEST: f32 = 1_120.0;

/// Returns whether the diagram is moving by itself, and so needs another frame.
pub(crate) fn diagram_ui(ui: &mut Ui, view: &DiagramView, out: &mut Outbox) -> bool {
    let room = ui.max_rect();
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
        return false;
    }
    draw(&Pen::new(ui, rect), rect, view, out)
}

fn draw(pen: &Pen<'_>, rect: Rect, view: &DiagramView, out: &mut Outbox) -> bool {
    match view {
        DiagramView::Gap(view) => gap::gap_ui(pen, rect, view, out),
        DiagramView::Gpus(view) => gpus::gpus_ui(pen.ui, rect, view),
        DiagramView::Queues(_) => _ = pen.note(rect, Align2::CENTER_CENTER, "There are no queues to show."),
        DiagramView::Replicas(view) => raft::replicas_ui(pen, rect, view),
        DiagramView::Shares(view) => shares::shares_ui(pen, rect, view),
        DiagramView::Timelines(view) => timelines::timelines_ui(pen, rect, view),
        DiagramView::Progress(view) => timelines::progress_ui(pen, rect, view),
        DiagramView::Placements(view) => placements::placements_ui(pen, rect, view),
        DiagramView::AllReduce(view) => return all_reduce::all_reduce_ui(pen, rect, view),
        DiagramView::Mig(view) => mig::mig_ui(pen, rect, view),
        DiagramView::Lease(view) => lease::lease_ui(pen, rect, view),
        DiagramView::Boxes(view) => boxes::boxes_ui(pen, rect, view),
        DiagramView::Demand(view) => demand::demand_ui(pen, rect, view),
        DiagramView::Slider(view) => slider::slider_ui(pen, rect, view, out),
        DiagramView::Bars(view) => bars::bars_ui(pen, rect, view),
    }
    false
}
