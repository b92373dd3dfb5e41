//! Line charts as SVG, alone for a report or stacked on a sheet.

use switchyard_drawing::svg::{self, Theme};
use switchyard_drawing::{
    Axis, Canvas, Color, Dash, Label, Line, LineChart, Plot, Rect, Swatch, legend, point,
};

use super::{Chart, steps};

/// The height of a chart, which includes its caption on a sheet.
const HEIGHT: f64 = 260.0;
pub(super) const MARGIN: f64 = 16.0;
/// The left edge is fixed, so that the time axes of stacked charts line up.
const LEFT: f64 = 60.0;

impl Chart<'_> {
    /// The chart without its caption, in the reader's color scheme.
    pub(crate) fn svg(&self, width: u32) -> String {
        let mut canvas = svg::canvas(width.into(), HEIGHT);
        self.draw(&mut canvas, 0.0, HEIGHT);
        svg::picture(&self.title, canvas, Theme::Auto)
    }

    fn draw(&self, canvas: &mut Canvas, top: f64, bottom: f64) {
        let area = Rect::between(LEFT, top + 12.0, canvas.bounds.right() - MARGIN, bottom - 42.0);
        let time = Axis::duration(0.0, self.until.as_secs_f64().max(60.0));
        let mut chart = LineChart::default();
        for (index, series) in self.curves.iter().enumerate() {
            let corners = match self.stretch {
                Some(stretch) => steps::means(series, self.until, stretch),
                None => steps::corners(series.steps(), self.until),
            };
            let points = corners.into_iter().map(|(at, value)| (at, self.shown(value))).collect();
            chart.lines.push(Line::new("", Color::Series(index), points));
        }
        chart.draw(canvas, &Plot::new(area, time, Axis::numbers(0.0, self.top(), self.unit())));
        time_title(canvas, area);
    }
}

/// Names the time axis below `area`.
pub(super) fn time_title(canvas: &mut Canvas, area: Rect) {
    let label = Label::middle(area.center().x, area.bottom() + 33.0);
    canvas.label("time", label.plain("Time since the first submission", Color::Muted));
}

/// The charts below each other on a white background, under a legend with the `names` of their lines.
pub fn sheet(charts: &[Chart<'_>], names: &[&str], width: u32) -> String {
    let mut canvas = svg::canvas(width.into(), f64::INFINITY);
    let swatches = (0..).map(|index| Swatch::Line(Color::Series(index), Dash::Solid));
    let room = canvas.bounds.inset(LEFT, 10.0);
    let mut y =
        room.top + legend(&mut canvas, room, &swatches.zip(names.iter().copied()).collect::<Vec<_>>());
    for chart in charts {
        canvas.title(point(LEFT, y + 16.0), 15.0, &chart.caption());
        chart.draw(&mut canvas, y + 24.0, y + HEIGHT);
        y += HEIGHT;
    }
    canvas.bounds.height = y + 6.0;
    svg::picture("Metrics over time", canvas, Theme::Light)
}

#[cfg(test)]
mod tests {
    use switchyard_model::SimTime;
    use switchyard_scheduler::metrics::Series;

    use super::*;

    #[test]
    fn a_chart_has_a_line_for_each_curve_and_says_its_unit() {
        let at = SimTime::from_secs;
        let series = [
            Series::of_changes(vec![(at(0), 4), (at(7200), -2), (at(14_400), -2)]),
            Series::of_changes(vec![(at(600), 1), (at(9000), -1)]),
        ];
        let curves = series.iter().collect();
        let chart =
            Chart { title: "<b>".to_owned(), curves, until: at(14_400), whole: Some(4.0), stretch: None };
        let svg = chart.svg(876);
        let lines = |index: u8| svg.matches(&format!("class=\"stroke-c{index}\"")).count();
        assert_eq!((lines(0), lines(1), lines(2)), (1, 1, 0));
        assert!(svg.contains("60,12 460,12 460,115 860,115 860,218"), "{svg}");
        assert!(svg.contains(">4 h<") && svg.contains(">100%<"), "{svg}");
        assert!(!sheet(&[chart], &["<b>"], 876).contains("<b>"));
    }
}
