//! Paints the recorded and replayed waits, the inferred outages and the error bars.

use egui::{Align2, Color32, FontId, Pos2, Rangef, Rect, Shape, Stroke, Ui, pos2, vec2};
use switchyard_drawing::{Color, LineChart};
use switchyard_view::replay_check::{Chart, Outage, Period};

use crate::control::text_width;
use crate::drawing;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, paint_hatch, strong_font};

/// The room above the curves for the labels of outages.
const LABELS_HEIGHT: f32 = 40.0;
const LABEL_WIDTH: f32 = 96.0;
/// A shorter outage is only a tick at the top, unless it is labeled or selected.
const NARROWEST_BAND: f32 = 6.0;

pub(super) struct Plot<'a> {
    pub(super) chart: &'a Chart,
    pub(super) frame: Rect,
    /// They leave room at the top of the frame for the labels of outages.
    axes: switchyard_drawing::Plot,
    lines: LineChart,
    labeled: Vec<usize>,
}

pub(super) fn paint_band(ui: &Ui, rect: Rect, color: Color32) {
    ui.painter().rect_filled(rect, 0, color.gamma_multiply(0.2));
    paint_hatch(ui.painter(), rect, Stroke::new(1.2, color.gamma_multiply(0.85)));
}

impl<'a> Plot<'a> {
    pub(super) fn new(chart: &'a Chart, frame: Rect) -> Self {
        let curves =
            frame.with_min_y(frame.top() + if chart.outages.is_empty() { 8.0 } else { LABELS_HEIGHT });
        let labeled = chart.labeled_outages(LABEL_WIDTH / frame.width(), (frame.width() / 180.0) as usize);
        let axes = switchyard_drawing::Plot::new(curves.into(), chart.x_axis.clone(), chart.y_axis.clone());
        Plot { chart, frame, axes, lines: chart.drawing(), labeled }
    }

    fn at(&self, x: f32, y: f32) -> Pos2 {
        self.axes.point((x.into(), y.into())).into()
    }

    pub(super) fn period_at(&self, at: Pos2) -> usize {
        self.chart.period_at((at.x - self.frame.left()) / self.frame.width())
    }

    fn band(&self, outage: &Outage, is_prominent: bool) -> Rect {
        let x = Rangef::new(self.at(outage.x.start, 0.0).x, self.at(outage.x.end, 0.0).x);
        if is_prominent || x.span() >= NARROWEST_BAND {
            Rect::from_x_y_ranges(x.expand((NARROWEST_BAND - x.span()).max(0.0) / 2.0), self.frame.y_range())
        } else {
            Rect::from_center_size(
                pos2(x.center(), self.axes.area.top as f32 - 5.0),
                vec2(x.span().max(2.0), 7.0),
            )
        }
    }

    pub(super) fn outage_at(&self, at: Pos2) -> Option<usize> {
        let is_hit = |(index, outage): (usize, &Outage), reach| {
            self.band(outage, self.labeled.contains(&index)).expand2(vec2(reach, 8.0)).contains(at)
        };
        let first_within =
            |reach| self.chart.outages.iter().enumerate().position(|outage| is_hit(outage, reach));
        first_within(0.0).or_else(|| first_within(3.0))
    }

    /// `room` includes the labels of the axes.
    pub(super) fn paint(&self, ui: &Ui, room: Rect, selected_outage: Option<usize>) {
        self.paint_outages(ui, selected_outage);
        let mut canvas = drawing::canvas(ui, room);
        self.lines.draw(&mut canvas, &self.axes);
        drawing::paint(ui, canvas);
        self.paint_note(ui);
    }

    fn paint_outages(&self, ui: &Ui, selected: Option<usize>) {
        let colors = UiColours::of(ui);
        for (index, outage) in self.chart.outages.iter().enumerate() {
            let (is_labeled, is_excluded) = (self.labeled.contains(&index), outage.is_excluded == Some(true));
            let band = self.band(outage, is_labeled || selected == Some(index));
            let color = if selected == Some(index) { colors.accent } else { colors.faint };
            if is_excluded {
                ui.painter().rect_stroke(band, 0, Stroke::new(1.0, color), egui::StrokeKind::Outside);
            } else if band.height() < self.frame.height() / 2.0 {
                ui.painter().rect_filled(band, 0, color);
            } else {
                paint_band(ui, band, color);
            }
        }
        // The labels come last and have a background, because another outage may follow closely.
        for outage in self.labeled.iter().filter_map(|index| self.chart.outages.get(*index)) {
            let at = self.band(outage, true).right_top() + vec2(6.0, -2.0);
            let length = if outage.is_excluded == Some(true) { "Excluded" } else { &outage.length };
            let lines =
                [(0.0, &*outage.dates, strong_font(12.0)), (14.0, length, FontId::proportional(12.0))];
            let background = ui.painter().add(Shape::Noop);
            let [first, second] = lines.map(|(down, text, font)| {
                ui.painter().text(at + vec2(0.0, down), Align2::LEFT_TOP, text, font, colors.muted)
            });
            ui.painter().set(background, Shape::rect_filled(first.union(second), 0, colors.panel));
        }
    }

    fn paint_note(&self, ui: &Ui) {
        let Some(miss) = &self.chart.miss else { return };
        let color = UiColours::of(ui).bad;
        let width = text_width(ui, miss.words, medium_font(13.0)) + 6.0;
        let place =
            self.chart.note_place(width / self.axes.area.width as f32, 28.0 / self.axes.area.height as f32);
        let (Some((x, y)), Some(peak)) = (place, self.chart.periods.get(miss.worst)) else { return };
        let note = Rect::from_min_size(self.at(x, y) - vec2(0.0, 18.0), vec2(width, 18.0));
        let dot = self.at(peak.x, peak.recorded.midpoint(peak.replayed.unwrap_or(0.0)));
        let corner = pos2(dot.x, note.center().y);
        let end = if dot.x < note.left() { note.left_center() } else { note.right_center() };
        ui.painter().line(vec![dot, corner, end], Stroke::new(1.2, color));
        ui.painter().circle_filled(dot, 2.5, color);
        ui.painter().rect_filled(note, 3, UiColours::of(ui).panel);
        ui.painter().text(note.center(), Align2::CENTER_CENTER, miss.words, medium_font(13.0), color);
    }

    pub(super) fn paint_cursor(&self, ui: &Ui, index: usize, color: Color) {
        let Some(period) = self.chart.periods.get(index) else { return };
        let mut canvas = drawing::canvas(ui, self.frame);
        self.lines.draw_cursor(&mut canvas, &self.axes, period.x.into(), color);
        drawing::paint(ui, canvas);
    }

    pub(super) fn paint_errors(&self, ui: &Ui, rows: Rangef, selected: Option<usize>) {
        let (painter, colors) = (ui.painter(), UiColours::of(ui));
        let y = |bar: f32| rows.center() - bar * rows.span() / 2.0;
        let band = Rect::from_x_y_ranges(self.frame.x_range(), y(Period::BAND)..=y(-Period::BAND));
        painter.rect_filled(band, 0, colors.panel_alt);
        painter.hline(band.x_range(), band.center().y, Stroke::new(1.0, colors.line_strong));
        for (corner, words) in [(band.left_top(), "+20%"), (band.left_bottom(), "-20%")] {
            painter.text(
                corner - vec2(7.0, 0.0),
                Align2::RIGHT_CENTER,
                words,
                FontId::proportional(12.0),
                colors.muted,
            );
        }
        let half = (self.chart.step * self.frame.width() * 0.32).clamp(0.5, 14.0);
        for (index, period) in self.chart.periods.iter().enumerate() {
            let x = self.at(period.x, 0.0).x;
            let color = match period.matches {
                _ if selected == Some(index) => colors.accent,
                true => colors.faint,
                false => colors.bad,
            };
            let bar = Rect::from_two_pos(pos2(x - half, y(0.0)), pos2(x + half, y(period.bar)));
            painter.rect_filled(bar.expand2(vec2(0.0, 0.5)), 1, color);
        }
        // The other side of the axis is always free.
        if let Some(worst) = self.chart.miss.as_ref().and_then(|miss| self.chart.periods.get(miss.worst)) {
            let x = self
                .at(worst.x, 0.0)
                .x
                .clamp(band.left() + 24.0, (band.right() - 24.0).max(band.left() + 24.0));
            let is_clear = |period: &Period| {
                period.bar * worst.bar >= 0.0
                    || period.matches
                    || (self.at(period.x, 0.0).x - x).abs() > 22.0 + half
            };
            if self.chart.periods.iter().all(is_clear) {
                let at = pos2(x, y(-0.66_f32.copysign(worst.bar)));
                painter.text(at, Align2::CENTER_CENTER, &worst.error, strong_font(13.0), colors.bad);
            }
        }
    }
}
