//! The colors and patterns that tell the series of a diagram apart.

use switchyard_drawing::{Color, Dash, Line};
use switchyard_view::diagram::sweep::SweepChart;

/// The color of a chart's line or bar with this index.
pub(super) const fn series(index: usize) -> Color {
    [Color::Baseline, Color::Warning, Color::Failed][index % 3]
}

/// The first line of a chart is solid, the second dashed and the third dotted, so that color isn't the only difference.
pub(super) fn series_line(index: usize, name: &str, points: Vec<(f64, f64)>) -> Line {
    Line {
        dash: [Dash::Solid, Dash::Dashed, Dash::Dotted][index.min(2)],
        width: 2.75,
        ..Line::new(name, series(index), points)
    }
}

pub(super) fn series_color(view: &SweepChart, index: usize) -> Color {
    view.colors[index].map_or(series(index), Color::Account)
}
