//! A service's demand and its ready model replicas over time, with the shortfall and the surplus between them.

use egui::Rect;
use switchyard_actions::words::minute;
use switchyard_drawing::{Area, Axis, BarStyle, Color, Dash, Line, LineChart, Plot, Swatch, legend};
use switchyard_model::SimTime;
use switchyard_view::diagram::demand::DemandView;

use super::pen::Pen;
use crate::control::take_top;
use crate::drawing;

pub(super) fn demand_ui(pen: &Pen<'_>, mut rect: Rect, view: &DemandView) {
    let (Some(&(from, _)), Some(&(to, _))) = (view.demand.first(), view.demand.last()) else { return };
    let mut canvas = pen.canvas(rect);
    let items = [
        (
            Swatch::Line(Color::Baseline, Dash::Dashed),
            if pen.is_wide { "Demand, in model replicas" } else { "Demand" },
        ),
        (Swatch::Line(Color::Ink, Dash::Solid), "Ready"),
        (Swatch::Bar(Color::Failed, BarStyle::Solid), "Unserved"),
        (Swatch::Bar(Color::Warning, BarStyle::Solid), "Idle"),
    ];
    legend(&mut canvas, take_top(&mut rect, pen.line() + 6.0).into(), &items);
    let hours =
        Axis::stepped(from, to, 3_600.0, &|secs| minute(SimTime::from_secs(secs as u64), SimTime::ZERO));
    let plot = Plot::fit(
        &canvas,
        rect.with_max_x(rect.right() - 24.0).into(),
        hours,
        Axis::numbers(0.0, 1.15 * view.peak().max(1.0), ""),
    );
    let chart = LineChart {
        areas: vec![
            Area::under(&view.ready, Color::Ink, 0.15),
            Area::between(&view.needed, &view.ready, Color::Failed, 0.85),
            Area::between(&view.ready, &view.needed, Color::Warning, 0.7),
        ],
        lines: vec![
            Line::new("Ready", Color::Ink, view.ready.clone()),
            Line { width: 2.5, ..Line::baseline("Demand", view.demand.clone()) },
        ],
    };
    chart.draw(&mut canvas, &plot);
    if let Some(&(now, _)) = view.ready.last().filter(|point| point.0 < to) {
        plot.now_line(&mut canvas, now);
    }
    drawing::paint(pen.ui, canvas);
}
