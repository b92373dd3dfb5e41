//! Draws the diagram that a lab's step shows in place of the scene.

mod gap;
mod gpus;
mod log;

use egui::{Align2, Color32, Painter, Rect, Sense, Ui, UiBuilder, vec2};
use switchyard_view::diagram::DiagramView;

use crate::access::Accessible;
use crate::control::SMALLEST_TEXT;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

pub(crate) fn diagram_ui(ui: &mut Ui, view: &DiagramView, out: &mut Outbox) {
    let room = ui.max_rect();
    // The timeline reaches into the bottom of the room.
    let rect = room
        .shrink2(vec2(if room.width() < 600.0 { 10.0 } else { 24.0 }, 4.0))
        .with_max_y(room.bottom() - 12.0);
    ui.interact(rect, ui.id().with("picture"), Sense::hover()).picture(|| match view {
        DiagramView::Gap(view) => view.description(),
        DiagramView::Gpus(view) => view.description(),
        DiagramView::Log(view) => view.description(),
        DiagramView::Queues(_) => "Queues and quotas".to_owned(),
    });
    match view {
        DiagramView::Gap(view) => gap::gap_ui(ui, rect, view, out),
        DiagramView::Gpus(view) => gpus::gpus_ui(ui, rect, view),
        DiagramView::Log(view) => log::log_ui(ui, rect, view),
        DiagramView::Queues(Some(view)) => {
            crate::queues::show(
                &mut ui.new_child(UiBuilder::new().max_rect(rect.shrink2(vec2(0.0, 6.0)))),
                view,
                None,
            );
        }
        DiagramView::Queues(None) => {
            let text = "There are no queues to show.";
            label(ui.painter(), rect, Align2::CENTER_CENTER, &[text], 16.0, UiColours::of(ui).muted);
        }
    }
}

/// Paints the first of `texts` that fits into `room`, as large as fits up to `size`, and returns where.
fn label(
    painter: &Painter,
    room: Rect,
    align: Align2,
    texts: &[&str],
    size: f32,
    color: Color32,
) -> Option<Rect> {
    for text in texts {
        for size in [size, SMALLEST_TEXT] {
            let galley = painter.layout_no_wrap((*text).to_owned(), medium_font(size), color);
            // A line of text is higher than its letters.
            if galley.size().x <= room.width() && size <= room.height() {
                let place = align.align_size_within_rect(galley.size(), room);
                painter.galley(place.min.round(), galley, color);
                return Some(place);
            }
        }
    }
    None
}
