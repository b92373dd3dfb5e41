//! Draws the recorded and replayed waits, the inferred outages and the error bars.

use egui::Context;
use switchyard_drawing::{Canvas, Color, Label, Plot, Rect, point};
use switchyard_view::replay_check::{Chart, Outage, Period};

use super::chart::Selection;
use crate::html::{self, Element};

const TEXT: f64 = 14.0;
const AXIS_WIDTH: f64 = 62.0;
/// The room above the curves for the labels of outages.
const LABELS_HEIGHT: f64 = 40.0;
const LABEL_WIDTH: f64 = 110.0;
/// A shorter outage is only a tick at the top, unless it is labeled or selected.
const NARROWEST_BAND: f64 = 6.0;

/// The picture, and over it the areas that select a period or an outage.
pub(super) fn waits(ctx: &Context, mut canvas: Canvas, chart: &Chart, selection: &Selection) -> Vec<Element> {
    let top = if chart.outages.is_empty() { 8.0 } else { LABELS_HEIGHT };
    let area = Rect::between(AXIS_WIDTH, top, canvas.bounds.width, canvas.bounds.height - 26.0);
    let plot = Plot::new(area, chart.x_axis.clone(), chart.y_axis.clone()).with_font(TEXT);
    let (mut parts, step) = (Vec::new(), f64::from(chart.step) * area.width);
    for (index, period) in chart.periods.iter().enumerate() {
        let column = Rect::new(plot.x(period.x.into()) - step / 2.0, top, step, area.height);
        parts.push(
            selection.selects_period(
                html::hotspot(column, &format!("{}\n{}", period.name, period.reading)),
                index,
            ),
        );
    }
    let labeled = chart.labeled_outages((LABEL_WIDTH / area.width) as f32, (area.width / 180.0) as usize);
    for (index, outage) in chart.outages.iter().enumerate() {
        let band = draw_outage(
            &mut canvas,
            &plot,
            outage,
            labeled.contains(&index),
            selection.outage == Some(index),
        );
        let tooltip = format!("Inferred outage, {}\n{}", outage.dates, outage.evidence);
        parts.push(selection.selects_outage(html::hotspot(band.inset(-2.0, -8.0), &tooltip), Some(index)));
    }
    let lines = chart.drawing();
    lines.draw(&mut canvas, &plot);
    draw_miss(&mut canvas, &plot, chart);
    if let Some(index) = selection.period {
        lines.draw_cursor(&mut canvas, &plot, chart.periods[index].x.into(), Color::Now);
    }
    parts.insert(0, html::svg(ctx, canvas));
    parts
}

/// Returns the bounds of its band or tick.
fn draw_outage(
    canvas: &mut Canvas,
    plot: &Plot,
    outage: &Outage,
    is_labeled: bool,
    is_selected: bool,
) -> Rect {
    let (left, right) = (plot.x(outage.x.start.into()), plot.x(outage.x.end.into()));
    let is_band = is_labeled || is_selected || right - left >= NARROWEST_BAND;
    let (narrowest, top, height) =
        if is_band { (NARROWEST_BAND, 0.0, plot.area.bottom()) } else { (2.0, plot.area.top - 8.5, 7.0) };
    let width = (right - left).max(narrowest);
    let rect = Rect::new((left + right - width) / 2.0, top, width, height);
    let (color, is_excluded) =
        (if is_selected { Color::Now } else { Color::Muted }, outage.is_excluded == Some(true));
    if is_excluded {
        canvas.rect("outage", rect, 0.0).stroke(color, 1.0, 0.8);
    } else if is_band {
        canvas.rect("outage", rect, 0.0).fill(color, 0.15);
        canvas.hatch("outage", rect, 7.0).stroke(color, 1.2, 0.6);
    } else {
        canvas.rect("outage", rect, 0.0).fill(color, 0.8);
    }
    if is_labeled {
        let line = |y| Label::start(rect.right() + 6.0, y).size(TEXT).halo();
        canvas.label("dates", line(8.0).bold(&outage.dates, Color::Muted));
        canvas.label(
            "length",
            line(24.0).plain(if is_excluded { "Excluded" } else { &outage.length }, Color::Muted),
        );
    }
    rect
}

fn draw_miss(canvas: &mut Canvas, plot: &Plot, chart: &Chart) {
    let Some(miss) = &chart.miss else { return };
    let width = canvas.text_width(miss.words, TEXT, false) + 6.0;
    let place = chart.note_place((width / plot.area.width) as f32, (28.0 / plot.area.height) as f32);
    let (Some((x, y)), Some(peak)) = (place, chart.periods.get(miss.worst)) else { return };
    let corner = plot.point((x.into(), y.into()));
    let label = Label::middle(corner.x + width / 2.0, corner.y - 9.0).size(TEXT).halo();
    let Some(note) = canvas.label("miss", label.plain(miss.words, Color::Failed)) else { return };
    let dot = plot.point((peak.x.into(), peak.recorded.midpoint(peak.replayed.unwrap_or(0.0)).into()));
    let bend = point(dot.x, note.center().y);
    canvas.line("miss", &[dot, bend, note.nearest(bend)]).stroke(Color::Failed, 1.2, 1.0);
    canvas.circle("miss", dot, 2.5).fill(Color::Failed, 1.0);
}

pub(super) fn errors(mut canvas: Canvas, chart: &Chart, selected: Option<usize>) -> Canvas {
    let Rect { width, height, .. } = canvas.bounds;
    let y = |bar: f32| f64::from(1.0 - bar) * height / 2.0;
    let band = Rect::between(AXIS_WIDTH, y(Period::BAND), width, y(-Period::BAND));
    let x = |period: &Period| band.left + f64::from(period.x) * band.width;
    canvas.rect("tolerance", band, 0.0).fill(Color::Muted, 0.1);
    canvas.line("zero", &[point(band.left, y(0.0)), point(width, y(0.0))]).stroke(Color::Muted, 1.0, 0.3);
    for (edge, words) in [(band.top.min(y(0.0) - 8.0), "+20%"), (band.bottom().max(y(0.0) + 8.0), "-20%")] {
        canvas.label("tolerance", Label::end(band.left - 7.0, edge).size(TEXT).plain(words, Color::Muted));
    }
    let half = (f64::from(chart.step) * band.width * 0.32).clamp(0.5, 14.0);
    for (index, period) in chart.periods.iter().enumerate() {
        let color = match period.matches {
            _ if selected == Some(index) => Color::Now,
            true => Color::Muted,
            false => Color::Failed,
        };
        let bar = Rect::between(
            x(period) - half,
            y(period.bar.max(0.0)) - 0.5,
            x(period) + half,
            y(period.bar.min(0.0)) + 0.5,
        );
        canvas.rect("error", bar, 1.0).fill(color, 1.0);
        canvas.reserve(bar);
    }
    if let Some(worst) = chart.miss.as_ref().and_then(|miss| chart.periods.get(miss.worst)) {
        // The label goes on the side of the axis that its own bar leaves free.
        let label = Label::middle(x(worst), y(-0.66_f32.copysign(worst.bar))).size(TEXT).nudged();
        canvas.label("worst", label.bold(&worst.error, Color::Failed));
    }
    canvas
}
