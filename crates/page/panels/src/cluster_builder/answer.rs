//! An answer: its sentences and tables, and its bars or the curve of a search.

use egui::Context;
use switchyard_controls::intent::ClusterBuilderIntent;
use switchyard_drawing::{Axis, Canvas, Color, Dots, Label, Line, LineChart, Plot, Rect};
use switchyard_engine::what_if::Answer;
use switchyard_view::cluster_builder::{Bar, Curve, TeamChange};

use super::button;
use crate::html::{self, Element, group, text};

pub(super) fn answer(ctx: &Context, answer: &Answer, adopt: Option<&str>, is_final: bool) -> Element {
    let mut parts = vec![text("p.finding", answer.finding())];
    parts.extend(answer.caveats.iter().map(|caveat| text("p.warning", caveat)));
    parts.push(text("p.muted", &answer.detail));
    parts.extend(answer.bottleneck.as_ref().map(|bottleneck| text("p", bottleneck)));
    parts.extend(answer.recorded_sentence().map(|recorded| text("p", recorded)));
    if let Some(limited) = &answer.with_inferred_limits {
        parts.push(text("h3", "With inferred limits"));
        parts.extend(chart(ctx, "limited curve", limited));
        parts.push(text("h3", "Without inferred limits"));
    }
    parts.extend(chart(ctx, "curve", answer));
    parts.extend(answer.worse_sentence().map(|worse| text("p", worse)));
    if answer.curve.is_none() {
        parts.extend(table(&answer.cause_rows()));
        let teams: Vec<_> = answer.teams.iter().map(|team| html::table_row(&team.cells())).collect();
        parts.extend(
            (!teams.is_empty()).then(|| html::table(&TeamChange::HEADINGS.map(str::to_owned), teams)),
        );
    }
    parts.extend(answer.notes.iter().map(|note| text("p.small.warning", note)));
    let adopt = adopt.map(|label| {
        button(label, ClusterBuilderIntent::Adopt).set("title", "Copy this change into the form")
    });
    parts.push(group("div.line", [text("p.small", &answer.method)]).with(adopt));
    if is_final && answer.change.is_some() {
        let watch = button("Watch side by side", ClusterBuilderIntent::SideBySide);
        parts.push(group("div.line", [watch.set("title", "Play the cluster without and with this change")]));
    }
    group("div.stack", parts).set("data-key", "answer")
}

/// The first row has the headings.
fn table(rows: &[Vec<String>]) -> Option<Element> {
    let (headings, rows) = rows.split_first()?;
    Some(html::table(headings, rows.iter().map(|cells| html::table_row(cells)).collect()))
}

fn chart(ctx: &Context, name: &str, answer: &Answer) -> Option<Element> {
    let Some(curve) = &answer.curve else {
        let labels = answer.titles();
        let key = group("div.key", [text("span.before", &labels[0]), text("span", &labels[1])])
            .set("aria-hidden", true);
        let is_shown = !answer.is_about_teams() && !answer.bars.is_empty();
        return is_shown
            .then(|| group("div.comparison", [key]).with(answer.bars.iter().map(|bar| bars(bar, &labels))));
    };
    let title = format!("{} by {}", curve.metric.title(), curve.setting.to_lowercase());
    let readings: Vec<_> =
        curve.points.iter().map(|point| format!("{}: {}", point.label, curve.text(point))).collect();
    let chart = html::chart(ctx, name, &|canvas| draw_curve(ctx, canvas, curve, &title, &readings));
    Some(chart.described(&format!("{title}. {}.", readings.join("; "))))
}

/// One metric without and with the change.
fn bars(bar: &Bar, labels: &[String; 2]) -> Element {
    let (texts, is_noise) = (bar.texts(), bar.is_noise && bar.differs());
    let largest = bar.values[0].max(bar.values[1]).max(f64::MIN_POSITIVE);
    let side = |tag, index: usize| text(tag, &texts[index]).set("--share", bar.values[index] / largest);
    let noise = if is_noise { " The difference is within the noise." } else { "" };
    group("div", [text("p.muted", bar.title()), side("span.before", 0), side("span", 1)])
        .with(is_noise.then(|| text("p.small", "Within the noise")))
        .set("--letters", texts[0].len().max(texts[1].len()))
        .set("title", bar.metric.definition())
        .described(&format!(
            "{}. {}: {}. {}: {}.{noise}",
            bar.title(),
            labels[0],
            texts[0],
            labels[1],
            texts[1]
        ))
}

fn draw_curve(
    ctx: &Context,
    mut canvas: Canvas,
    curve: &Curve,
    title: &str,
    readings: &[String],
) -> Vec<Element> {
    let Curve { points, metric, .. } = curve;
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return Vec::new() };
    canvas
        .label("title", Label::start(canvas.bounds.left, canvas.bounds.top + 8.0).plain(title, Color::Muted));

    let values = || points.iter().map(|point| point.value).chain(curve.target);
    let (low, high) = (values().fold(f64::MAX, f64::min), values().fold(0.0, f64::max));
    let y = Axis::linear(
        low,
        high,
        [low, low.midpoint(high), high].map(|value| (value, metric.text(value))).into(),
    );
    let scale = if first.setting > 0.0 { Axis::logarithmic } else { Axis::linear };
    let bounds = Rect::between(0.0, 28.0, canvas.bounds.width - 18.0, canvas.bounds.height);
    let plot = Plot::fit(&canvas, bounds, scale(first.setting, last.setting, Vec::new()), y);

    let mut chart = LineChart::default();
    if let Some(target) = curve.target {
        chart.lines.push(Line {
            width: 1.0,
            ..Line::baseline("Target", vec![(first.setting, target), (last.setting, target)])
        });
        // A rising curve meets its target on the right, so the label goes on the left.
        let label = match last.value > first.value {
            true => Label::start(plot.area.left, plot.y(target) + 9.0),
            false => Label::end(plot.area.right(), plot.y(target) - 9.0),
        };
        canvas.label("target", label.plain(&format!("Target: {}", metric.text(target)), Color::Baseline));
    }
    let results = points.iter().map(|point| (point.setting, point.value)).collect();
    chart.lines.push(Line { dots: Dots::All, ..Line::new(title, Color::Ink, results) });
    chart.draw(&mut canvas, &plot);
    // The chosen point gets its label first, and the others where there is room.
    if let Some(chosen) = curve.chosen.and_then(|index| points.get(index)) {
        canvas.label("chosen", plot.x_label(chosen.setting).bold(&chosen.label, Color::Leader));
        canvas
            .circle("chosen", plot.point((chosen.setting, chosen.value)), 7.0)
            .fill(Color::Now, 1.0)
            .stroke(Color::Surface, 2.0, 1.0);
    }
    for point in points {
        canvas.label("setting", plot.x_label(point.setting).plain(&point.label, Color::Muted));
    }
    let mut parts = vec![html::svg(ctx, canvas)];
    for (point, reading) in points.iter().zip(readings) {
        parts.push(html::hotspot(
            Rect::new(plot.x(point.setting) - 12.0, plot.area.top, 24.0, plot.area.height),
            reading,
        ));
    }
    parts
}
