//! The strip below the scene that explains backfill: the nodes that the first pending job waits for, and the jobs that fit on idle GPUs.
//!
//! When a job enters the gap, the clock slows down and the other jobs dim.

use egui::{Sense, Ui};
use switchyard_controls::intent::Intent;
use switchyard_drawing::{Align, Color};
use switchyard_view::backfill_gap::BackfillGap;

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::drawing;
use crate::html::{Element, group, painting};
use crate::icons::Icon;
use crate::page::PageView;

const NO_GAP: &str = "No job is waiting for others to end, so there is no gap to fill.";

pub(crate) fn gap(ui: &Ui, view: &PageView, can_close: bool) -> Element {
    let chart = painting(ui, "strip chart", |painting, rect| {
        ui.interact(rect, ui.id().with("strip"), Sense::hover())
            .picture(|| view.gap.as_ref().map_or(NO_GAP.to_owned(), BackfillGap::description));
        drawing::add_strip_chart(painting, rect, view.legend.by.palette(), |canvas| match &view.gap {
            Some(gap) => gap.draw(canvas),
            None => {
                canvas.fit_text(
                    canvas.bounds,
                    Align::Center,
                    &[NO_GAP, "There is no gap to fill."],
                    14.0,
                    Color::Muted,
                );
            }
        });
    });
    let close = Control::icon_only("Close the strip", Icon::Close, Look::Quiet).html();
    let close = close.sends(&Intent::ShowStrip(false)).set("title", "Close the strip (Esc)");
    group("div.strip-card.gap", can_close.then_some(close)).with([chart])
}
