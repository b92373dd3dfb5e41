//! Charts as SVG. Nothing here measures text, so that it needs no font and runs in a web worker too.

use super::axis::{Clock, tick, ticks};
use super::theme::{FAINT, INK, LINE, curve};
use super::{Chart, steps};
use switchyard_format::html::escaped;

/// Of a chart; on a sheet its caption takes a row of that.
const HEIGHT: f64 = 260.0;
/// The margins around the curves.
const LEFT: f64 = 60.0;
const RIGHT: f64 = 16.0;
const TOP: f64 = 12.0;
const BOTTOM: f64 = 42.0;
/// The height of a caption, or of a line of the legend.
const ROW: f64 = 22.0;
pub(super) const PAPER: &str = "<rect width=\"100%\" height=\"100%\" fill=\"#FFFFFF\"/>\n";

impl Chart<'_> {
    /// Without caption and background, for a page that has both.
    pub(crate) fn svg(&self, width: u32) -> String {
        document(&self.title, width, HEIGHT, &self.drawn(width, 0.0, HEIGHT))
    }

    fn drawn(&self, width: u32, from: f64, to: f64) -> String {
        let until = self.until.as_secs_f64().max(60.0);
        let (top, right) = (self.top(), f64::from(width) - RIGHT);
        let x = |secs: f64| LEFT + secs / until * (right - LEFT);
        let y = |value: f64| to - BOTTOM - value / top * (to - from - BOTTOM - TOP);
        let mut svg =
            time_axis(until, (LEFT, right), y(0.0)) + &line(&[(LEFT, y(top)), (LEFT, y(0.0))], LINE.0, 1);
        for value in ticks(top, 6, 1.0) {
            svg += &line(&[(LEFT - 5.0, y(value)), (right, y(value))], LINE.0, 1);
            svg += &label((LEFT - 10.0, y(value) + 4.0), "end", &(tick(value) + self.unit()));
        }
        for (index, series) in self.curves.iter().enumerate() {
            let corners = match self.stretch {
                Some(stretch) => steps::means(series, self.until, stretch),
                None => steps::corners(series.steps(), self.until, width),
            };
            let points: Vec<_> =
                corners.into_iter().map(|(at, value)| (x(at), y(self.shown(value)))).collect();
            svg += &line(&points, curve(index).0, 2);
        }
        svg
    }
}

/// The ticks and the title of an axis from 0 to `until` seconds, below the height `y`.
pub(super) fn time_axis(until: f64, (left, right): (f64, f64), y: f64) -> String {
    let clock = Clock::of(until);
    let mut svg = label(((left + right) / 2.0, y + 36.0), "middle", &clock.title());
    for time in ticks(until / clock.secs, 9, 0.1) {
        let x = left + time * clock.secs / until * (right - left);
        svg += &line(&[(x, y), (x, y + 5.0)], LINE.0, 1);
        svg += &label((x, y + 19.0), "middle", &tick(time));
    }
    svg
}

pub(crate) fn label(at: (f64, f64), anchor: &str, words: &str) -> String {
    text(at, anchor, 13, FAINT.0, words)
}

/// Charts below each other on paper, under a legend with the `names` of their curves.
pub fn sheet(charts: &[Chart<'_>], names: &[&str], width: u32) -> String {
    let mut svg = PAPER.to_owned();
    let mut y = 0.0;
    for (index, name) in names.iter().enumerate() {
        y += ROW;
        svg += &line(&[(LEFT, y - 4.0), (LEFT + 20.0, y - 4.0)], curve(index).0, 4);
        svg += &text((LEFT + 28.0, y), "start", 14, INK.0, name);
    }
    for chart in charts {
        svg += &text((f64::from(width) / 2.0, y + ROW), "middle", 16, INK.0, &chart.caption());
        svg += &chart.drawn(width, y + ROW, y + HEIGHT);
        y += HEIGHT;
    }
    document("Metrics over time", width, y, &svg)
}

pub fn document(title: &str, width: u32, height: f64, body: &str) -> String {
    format!(
        "<svg role=\"img\" aria-label=\"{}\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         xmlns=\"http://www.w3.org/2000/svg\" font-family=\"sans-serif\">\n{body}</svg>\n",
        escaped(title)
    )
}

pub fn line(points: &[(f64, f64)], colour: &str, width: u8) -> String {
    let points: String = points.iter().map(|(x, y)| format!("{x:.0},{y:.0} ")).collect();
    format!("<polyline fill=\"none\" stroke=\"{colour}\" stroke-width=\"{width}\" points=\"{points}\"/>\n")
}

pub fn text((x, y): (f64, f64), anchor: &str, size: u8, colour: &str, words: &str) -> String {
    let words = escaped(words);
    format!(
        "<text x=\"{x:.0}\" y=\"{y:.0}\" text-anchor=\"{anchor}\" font-size=\"{size}\" fill=\"{colour}\">{words}</text>\n"
    )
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
        let lines = |index| svg.matches(&format!("stroke=\"{}\" stroke-width=\"2\"", curve(index).0)).count();
        assert_eq!((lines(0), lines(1), lines(2)), (1, 1, 0));
        assert!(svg.contains("60,12 460,12 460,115 860,115 860,218"), "{svg}");
        assert!(svg.contains("hours after the first submission") && svg.contains(">100%<"), "{svg}");
        assert!(!sheet(&[chart], &["<b>"], 876).contains("<b>"));
    }
}
