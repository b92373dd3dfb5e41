//! A service's demand and its ready model replicas over time, with the shortfall and the surplus between them.

use egui::Rect;
use switchyard_actions::words::minute;
use switchyard_drawing::{Axis, Plot, legend};
use switchyard_model::SimTime;
use switchyard_view::diagram::demand::DemandView;
use switchyard_view::inference::Supply;

use super::pen::Pen;
use crate::control::take_top;
use crate::drawing;

pub(super) fn demand_ui(pen: &Pen<'_>, mut rect: Rect, view: &DemandView) {
    let (Some(&(from, _)), Some(&(to, _))) = (view.demand.first(), view.demand.last()) else { return };
    let mut canvas = pen.canvas(rect);
    let mut items = Supply::KEY;
    items[0].1 = if pen.is_wide { "Demand, in model replicas" } else { "Demand" };
    legend(&mut canvas, take_top(&mut rect, pen.line() + 6.0).into(), &items);
    let hours =
        Axis::stepped(from, to, 3_600.0, &|secs| minute(SimTime::from_secs(secs as u64), SimTime::ZERO));
    let plot = Plot::fit(
        &canvas,
        rect.with_max_x(rect.right() - 24.0).into(),
        hours,
        Axis::numbers(0.0, 1.15 * view.peak().max(1.0), ""),
    );
    view.supply.line_chart(&view.demand).draw(&mut canvas, &plot);
    if let Some(&(now, _)) = view.supply.ready.last().filter(|point| point.0 < to) {
        plot.now_line(&mut canvas, now);
    }
    drawing::paint(pen.ui, canvas);
}
