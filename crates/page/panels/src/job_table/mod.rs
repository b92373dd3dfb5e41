//! Jobs by hand: the table beside the rack, and the Gantt chart below both. A small page has no room for the rack.

mod table;

use egui::{Context, Rangef, Sense};
use switchyard_view::scenes::TableView;

pub(crate) use self::table::{job_heading, policies};
use crate::access::Accessible;
use crate::drawing;
use crate::html::{self, Region, Slot, group, painting, room};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::scene_layout::{StripOptions, seek_ui};

/// The rack and the table need this much room together.
const WITH_RACK: egui::Vec2 = egui::vec2(820.0, 330.0);

/// Returns where the time axis is.
pub(crate) fn job_table_ui(
    ctx: &Context,
    (view, table): (&PageView, &TableView),
    options: StripOptions,
    out: &mut Outbox,
) -> Option<Rangef> {
    let (strip, mut time_axis) = (view.scene.strip.as_ref()?, None);
    let has_rack = (room(ctx, "main").unwrap_or(ctx.content_rect()).size() - WITH_RACK).min_elem() >= 0.0;
    Region::Backdrop.show(ctx, "jobs", if has_rack { Slot::Stage } else { Slot::Scene }, |ui| {
        let has_policies = options.has_lead && !view.location.has_slides();
        html::show(ui, "jobs", table::sheet(ui, table, options.is_interactive, has_policies));
    });
    Region::Card.show(ctx, "strip", Slot::Below, |ui| {
        let chart = painting(ui, "strip chart", |painting, rect| {
            let mut canvas = drawing::canvas(ui, rect);
            if has_rack {
                canvas.font = if view.location.has_slides() { 17.0 } else { 14.0 };
            }
            let plot = strip.chart.draw(&mut canvas).plot;
            drawing::add(painting, canvas);
            ui.interact(rect, ui.id().with("chart"), Sense::hover()).picture(|| strip.chart.description());
            if options.is_interactive {
                time_axis = seek_ui(ui, strip, plot.into(), view.timeline.shown, out);
            }
        });
        let card = group("div.strip-card.gantt", [chart.length("--chart-height", strip.height)]);
        html::show(ui, "strip", card.set("data-many-nodes", table.solved.table.nodes > 6));
    });
    time_axis
}
