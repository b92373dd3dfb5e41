//! The strip below the scene that explains backfill: the nodes that the first pending job waits for, over time.
//!
//! When a job enters the gap, the clock slows down and the other jobs dim. With backfill off, there is no strip for a job that
//! can only use certain nodes.

use egui::{Rect, Sense, Ui, vec2};
use switchyard_controls::intent::Intent;
use switchyard_drawing::{Align, Color};
use switchyard_view::backfill_gap::BackfillGap;

use crate::access::Accessible;
use crate::control::{Control, Look, take_right};
use crate::drawing;
use crate::html::Cells;
use crate::icons::Icon;
use crate::page::PageView;

pub(crate) const HEIGHT: f32 = 100.0;
const CLOSE_SIZE: f32 = 32.0;
const NO_GAP: &str = "The scheduler isn't holding nodes for any job, so there is no gap to fill.";

pub(crate) fn gap_ui(ui: &Ui, view: &PageView, card: Rect, can_close: bool) {
    let mut cells = Cells::new(ui);
    let mut rest = card.shrink2(vec2(if card.width() < 600.0 { 8.0 } else { 18.0 }, 6.0));
    if can_close {
        rest.max.x = card.right() - 2.0;
        let corner =
            take_right(&mut rest, CLOSE_SIZE).with_max_y(rest.top() + CLOSE_SIZE).translate(vec2(0.0, -4.0));
        let close = Control::icon_only("Close the strip", Icon::Close, Look::Quiet).html();
        let close = close.sends(&Intent::ShowStrip(false)).set("title", "Close the strip (Esc)");
        cells.add(corner, close.set("data-key", "close"));
    }
    ui.interact(rest, ui.id().with("strip"), Sense::hover())
        .picture(|| view.gap.as_ref().map_or(NO_GAP.to_owned(), BackfillGap::description));
    drawing::add_strip_chart(&mut cells, rest, view.legend.by.palette(), |canvas| {
        if let Some(gap) = &view.gap {
            gap.draw(canvas);
        } else {
            canvas.fit_text(
                canvas.bounds,
                Align::Center,
                &[NO_GAP, "There is no gap to fill."],
                14.0,
                Color::Muted,
            );
        }
    });
    cells.show("strip");
}
