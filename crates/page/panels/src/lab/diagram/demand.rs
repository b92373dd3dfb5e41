//! A service's demand and its ready model replicas over time, with the shortfall and the surplus between them.

use switchyard_actions::words::minute;
use switchyard_drawing::{Axis, Canvas, Plot, legend};
use switchyard_model::SimTime;
use switchyard_view::diagram::demand::DemandView;
use switchyard_view::inference::Supply;

pub(super) fn draw(canvas: &mut Canvas, view: &DemandView) {
    let (Some(&(from, _)), Some(&(to, _))) = (view.demand.first(), view.demand.last()) else { return };
    let mut rect = canvas.bounds;
    let mut items = Supply::KEY;
    items[0].1 = if canvas.is_narrow() { "Demand" } else { "Demand, in model replicas" };
    legend(canvas, rect.take_top(canvas.line_height() + 6.0), &items);
    rect.take_right(24.0);
    let hours =
        Axis::stepped(from, to, 3_600.0, &|secs| minute(SimTime::from_secs(secs as u64), SimTime::ZERO));
    let plot = Plot::fit(canvas, rect, hours, Axis::numbers(0.0, 1.15 * view.peak().max(1.0), ""));
    view.supply.line_chart(&view.demand).draw(canvas, &plot);
    if let Some(&(now, _)) = view.supply.ready.last().filter(|point| point.0 < to) {
        plot.now_line(canvas, now);
    }
}
