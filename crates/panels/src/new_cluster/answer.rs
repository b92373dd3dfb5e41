//! Draws an answer: its sentence, and its bars or the curve of a search.

use egui::{Align, Align2, Rect, RichText, Sense, Stroke, Ui, vec2};
use switchyard_actions::intent::{Intent, PlannerIntent};
use switchyard_drawing::{Axis, Color, Dots, Label, Line, LineChart, Plot};
use switchyard_engine::what_if::Answer;
use switchyard_view::planner::{Bar, Curve, TeamChange};

use super::line;
use super::what_if::chip_height;
use crate::access::Accessible;
use crate::control::{Control, Look, take_left, take_right, take_top, text_width};
use crate::drawing;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, paint_dashed_rect, paint_label, strong_font};

const BAR_ROW: f32 = 26.0;
const BARS_HEIGHT: f32 = 22.0 + 2.0 * BAR_ROW + 18.0;
const TABLE_ROW: f32 = 21.0;
const CURVE_HEIGHT: f32 = 126.0;
/// In a narrower card, the metrics stand below each other.
const SIDE_BY_SIDE: f32 = 480.0;

/// In a wide card. Four bars make two even rows.
const fn bars_per_row(answer: &Answer) -> usize {
    if answer.bars.len() == 4 { 2 } else { 3 }
}

/// About how much taller than a headline and a row of bars the answer is. What doesn't fit scrolls.
pub(super) fn extra_height(answer: &Answer) -> f32 {
    let sentences = answer.caveats.len()
        + usize::from(answer.check.is_some())
        + usize::from(answer.bottleneck.is_some())
        + usize::from(answer.worse_sentence().is_some());
    let causes = if answer.curve.is_some() { 0 } else { answer.cause_rows().len() };
    let text = 40.0 * sentences as f32 + 18.0 * answer.notes.len().min(3) as f32 + TABLE_ROW * causes as f32;
    let has_second_row = answer.curve.is_none() && answer.bars.len() > bars_per_row(answer);
    let text = text + if has_second_row || answer.with_inferred_limits.is_some() { BARS_HEIGHT } else { 0.0 };
    if answer.teams.is_empty() || answer.curve.is_some() {
        return text;
    }
    let table = TABLE_ROW * (answer.teams.len().min(4) + 1) as f32 + 8.0;
    text + if answer.is_about_teams() { (table - BARS_HEIGHT).max(0.0) } else { table }
}

pub(super) fn answer_ui(ui: &mut Ui, answer: &Answer, adopt: Option<&str>, out: &mut Outbox) {
    let (colors, width) = (UiColours::of(ui), ui.available_width());
    let fits = |size: &f32| text_width(ui, answer.finding(), strong_font(*size)) <= width;
    let size = [22.0, 21.0, 20.0, 19.0].into_iter().find(fits).unwrap_or(18.0);
    ui.label(RichText::new(answer.finding()).font(strong_font(size)).color(colors.text));
    let size = if width < SIDE_BY_SIDE { 14.0 } else { 15.0 };
    let sentence = |ui: &mut Ui, text: &str, color| {
        ui.add_space(3.0);
        ui.label(RichText::new(text).size(size).color(color));
    };
    answer.caveats.iter().for_each(|caveat| sentence(ui, caveat, colors.warn));
    if !answer.detail.is_empty() {
        sentence(ui, &answer.detail, colors.muted);
    }
    answer.bottleneck.iter().for_each(|bottleneck| sentence(ui, bottleneck, colors.text));
    answer.recorded_sentence().iter().for_each(|recorded| sentence(ui, recorded, colors.text));
    ui.add_space(if answer.curve.is_some() { 6.0 } else { 16.0 });
    if let Some(limited) = &answer.with_inferred_limits {
        for (title, answer) in [("With inferred limits", &**limited), ("Without inferred limits", answer)] {
            ui.label(RichText::new(title).font(strong_font(15.0)).color(colors.text));
            ui.push_id(title, |ui| chart_ui(ui, answer, width));
        }
    } else {
        chart_ui(ui, answer, width);
    }
    if let Some(worse) = answer.worse_sentence() {
        ui.label(RichText::new(worse).color(colors.text));
        ui.add_space(8.0);
    }
    if answer.curve.is_none() {
        table_ui(ui, &answer.cause_rows(), &[0.4, 0.3, 0.3]);
    }
    if !answer.teams.is_empty() && answer.curve.is_none() {
        let rows = [TeamChange::HEADINGS.map(str::to_owned)].into_iter();
        let rows: Vec<_> = rows.chain(answer.teams.iter().map(TeamChange::cells)).map(Vec::from).collect();
        let shares =
            if answer.price_usd.is_some() { [0.14, 0.27, 0.2, 0.39] } else { [0.2, 0.32, 0.22, 0.26] };
        table_ui(ui, &rows, &shares);
    }
    for note in &answer.notes {
        ui.label(RichText::new(note).color(colors.warn));
    }
    ui.add_space(4.0);
    ui.label(muted(ui, &answer.method).size(12.5));
    if let Some(button) = adopt.map(|label| Control::new(label, Look::Raised).size(14.0)) {
        ui.add_space(4.0);
        let (_, mut row) = ui.allocate_space(vec2(width, chip_height(ui)));
        let place = take_right(&mut row, button.width(ui));
        button.sends(ui, place, Intent::Planner(PlannerIntent::Adopt), "Copy this change into the form", out);
    }
    if let Some(check) = &answer.check {
        ui.add_space(10.0);
        ui.label(RichText::new("Recorded and replayed waits").font(strong_font(15.0)).color(colors.text));
        sentence(ui, &check.conclusion(), colors.text);
        check.calibration_note().iter().for_each(|note| sentence(ui, note, colors.muted));
        for rows in answer.recorded_tables() {
            table_ui(ui, &rows, &[0.29, 0.15, 0.2, 0.2, 0.16]);
        }
    }
}

fn chart_ui(ui: &mut Ui, answer: &Answer, width: f32) {
    match &answer.curve {
        Some(curve) => curve_ui(ui, curve),
        None if answer.is_about_teams() => {}
        None => {
            let per_row = if width < SIDE_BY_SIDE { 1 } else { bars_per_row(answer) };
            answer.bars.chunks(per_row).for_each(|bars| bars_ui(ui, &answer.titles(), bars));
        }
    }
}

fn bars_ui(ui: &mut Ui, labels: &[String; 2], bars: &[Bar]) {
    let (colors, font) = (UiColours::of(ui), medium_font(14.0));
    let (_, mut rect) = ui.allocate_space(vec2(ui.available_width(), BARS_HEIGHT));
    let inks = [colors.info, colors.text];
    let widest = labels.iter().map(|label| text_width(ui, label, font.clone())).fold(0.0, f32::max);
    let mut names = take_left(&mut rect, widest.min(150.0) + 14.0);
    take_top(&mut names, 22.0);
    for (label, ink) in labels.iter().zip(inks) {
        line(ui, take_top(&mut names, BAR_ROW), label, font.clone(), ink, Align::Min).reads(String::new);
    }
    let column_width = rect.width() / bars.len() as f32;
    for bar in bars {
        let (mut column, texts) = (take_left(&mut rect, column_width), bar.texts());
        let is_noise = bar.is_noise && bar.differs();
        let response = ui
            .interact(column, ui.id().with(bar.title()), Sense::hover())
            .on_hover_text(bar.metric.definition());
        response.picture(|| {
            let noise = if is_noise { " The difference is within the noise." } else { "" };
            format!("{}. {}: {}. {}: {}.{noise}", bar.title(), labels[0], texts[0], labels[1], texts[1])
        });
        let title = take_top(&mut column, 22.0);
        ui.painter().text(title.left_top(), Align2::LEFT_TOP, bar.title(), font.clone(), colors.muted);
        let text_room =
            texts.iter().map(|text| text_width(ui, text, font.clone())).fold(0.0, f32::max) + 20.0;
        let largest = bar.values[0].max(bar.values[1]).max(f64::MIN_POSITIVE);
        for (index, text) in texts.iter().enumerate() {
            let row = take_top(&mut column, BAR_ROW).shrink2(vec2(0.0, 4.0));
            let shape = row.with_max_x(
                row.left() + ((row.width() - text_room) * (bar.values[index] / largest) as f32).max(2.0),
            );
            if index == 0 {
                ui.painter().rect_filled(shape, 0.0, colors.info.gamma_multiply(0.16));
                paint_dashed_rect(ui.painter(), shape, Stroke::new(1.0, colors.info), 3.0, 2.0);
            } else {
                ui.painter().rect_filled(shape, 2.0, colors.text);
            }
            ui.painter().text(
                shape.right_center() + vec2(7.0, 0.0),
                Align2::LEFT_CENTER,
                text,
                font.clone(),
                inks[index],
            );
        }
        if is_noise {
            paint_label(ui, column.left_top(), Align2::LEFT_TOP, "Within the noise");
        }
    }
}

/// The first row has the headings. Each column takes its share of the width.
fn table_ui(ui: &mut Ui, rows: &[Vec<String>], shares: &[f32]) {
    let Some(headings) = rows.first() else { return };
    let (colors, width) = (UiColours::of(ui), ui.available_width());
    let font = medium_font(if width < SIDE_BY_SIDE { 12.0 } else { 14.0 });
    let spacing = std::mem::replace(&mut ui.spacing_mut().item_spacing.y, 0.0);
    for (index, cells) in rows.iter().enumerate() {
        let (mut row, response) = ui.allocate_exact_size(vec2(width, TABLE_ROW), Sense::hover());
        ui.painter().hline(row.x_range(), row.bottom(), Stroke::new(1.0, colors.line));
        let ink = if index == 0 { colors.muted } else { colors.text };
        for (cell, share) in cells.iter().zip(shares) {
            let place = take_left(&mut row, width * share);
            ui.painter().with_clip_rect(place.with_max_x(place.right() - 4.0)).text(
                place.left_center(),
                Align2::LEFT_CENTER,
                cell,
                font.clone(),
                ink,
            );
        }
        if index > 0 {
            let spoken = headings.iter().zip(cells).map(|(heading, cell)| format!("{heading}: {cell}."));
            response.reads(|| spoken.collect::<Vec<_>>().join(" "));
        }
    }
    ui.spacing_mut().item_spacing.y = spacing;
    ui.add_space(8.0);
}

fn curve_ui(ui: &mut Ui, curve: &Curve) {
    let Curve { points, metric, .. } = curve;
    let (rect, response) = ui.allocate_exact_size(vec2(ui.available_width(), CURVE_HEIGHT), Sense::hover());
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return };
    let title = format!("{} by {}", metric.title(), curve.setting.to_lowercase());
    let describe = |index: usize| format!("{}: {}", points[index].label, curve.text(&points[index]));
    let response = response
        .picture(|| format!("{title}. {}.", (0..points.len()).map(describe).collect::<Vec<_>>().join("; ")));
    let mut canvas = drawing::canvas(ui, rect);
    canvas.label(
        "title",
        Label::start(canvas.bounds.left, canvas.bounds.top + 8.0).plain(&title, Color::Muted),
    );

    let values = || points.iter().map(|point| point.value).chain(curve.target);
    let (low, high) = (values().fold(f64::MAX, f64::min), values().fold(0.0, f64::max));
    let y = Axis::linear(
        low,
        high,
        [low, low.midpoint(high), high].map(|value| (value, metric.text(value))).into(),
    );
    let scale = if first.setting > 0.0 { Axis::logarithmic } else { Axis::linear };
    let bounds = Rect::from_min_max(rect.min + vec2(0.0, 28.0), rect.max - vec2(18.0, 0.0));
    let plot = Plot::fit(&canvas, bounds.into(), scale(first.setting, last.setting, Vec::new()), y);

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
    chart.lines.push(Line { dots: Dots::All, ..Line::new(&title, Color::Ink, results) });
    chart.draw(&mut canvas, &plot);
    // The chosen point gets its label first, and the others where there is room.
    if let Some(chosen) = curve.chosen.and_then(|index| points.get(index)) {
        canvas.label("chosen", plot.x_label(chosen.setting).size(13.0).bold(&chosen.label, Color::Leader));
        canvas
            .circle("chosen", plot.point((chosen.setting, chosen.value)), 7.0)
            .fill(Color::Now, 1.0)
            .stroke(Color::Surface, 2.0, 1.0);
    }
    for point in points {
        canvas.label("setting", plot.x_label(point.setting).plain(&point.label, Color::Muted));
    }
    drawing::paint(ui, canvas);
    let distance = |index: &usize| {
        response.hover_pos().map_or(0.0, |at| (plot.x(points[*index].setting) as f32 - at.x).abs())
    };
    let nearest = (0..points.len()).min_by(|a, b| distance(a).total_cmp(&distance(b))).unwrap_or(0);
    response.on_hover_text_at_pointer(describe(nearest));
}
