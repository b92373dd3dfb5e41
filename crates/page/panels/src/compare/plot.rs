//! Overlays the variants' curves. The plot doubles as a slider for choosing a time to open in the scene.

use egui::{CursorIcon, EventFilter, Key, Response, RichText, Sense, Stroke, Ui, WidgetInfo, vec2};
use switchyard_actions::words::moment;
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_drawing::{Axis, Color, Line, LineChart};
use switchyard_model::{SimDuration, SimTime};
use switchyard_view::compare::{Finished, Plot};

use super::{ResultsSelection, variant_color};
use crate::access::{self, Accessible};
use crate::drawing;
use crate::outbox::Outbox;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::small;

/// Number of slider steps for the keyboard and screen readers.
const STEPS: f64 = 400.0;
/// Pixels by which a click may miss a peak.
const REACH: f64 = 3.0;

pub(super) fn plot_ui(
    ui: &mut Ui,
    finished: &Finished,
    height: f32,
    shown: &mut ResultsSelection,
    out: &mut Outbox,
) {
    let Finished { results, names, .. } = finished;
    let titles = Vec::from_iter(results.plots.iter().map(|plot| plot.title.as_str()));
    shown.plot = crate::widgets::segmented(ui, &titles, Some(shown.plot)).unwrap_or(shown.plot);
    let hint = format!("Showing {}. Click the chart to open the scene at that time.", results.workload);
    ui.label(small(ui, hint));
    let Some(plot) = results.plots.get(shown.plot) else { return };
    let (rect, response) = ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::click());
    let until = results.length_micros() as f64 / 1e6;
    let (mut canvas, chart) = (drawing::canvas(ui, rect), line_chart(plot));
    let x = Axis::duration(0.0, until.max(1.0)).normalized();
    let y = Axis::numbers(0.0, top(plot).into(), &plot.unit);
    let axes = switchyard_drawing::Plot::fit(&canvas, rect.with_min_y(rect.top() + 7.0).into(), x, y);
    chart.draw(&mut canvas, &axes);

    let time = |share: f64| {
        SimTime::from_micros(results.from_micros) + SimDuration::from_secs((share * until) as u64)
    };
    let readings = |share: f64, between: &str| {
        let each = names
            .iter()
            .enumerate()
            .map(|(variant, name)| format!("{between}{name}: {}", plot.reading(variant, share)));
        moment(time(share), SimTime::ZERO) + &each.collect::<String>()
    };
    response.widget_info(|| WidgetInfo::slider(true, 0.0, format!("Time in chart: {}", plot.title)));
    let step = (shown.share * STEPS).floor();
    let set = access::slider(&response, step, 0.0..=STEPS, || readings(shown.share, "; "));
    let keyed =
        set.map(|step| ((step + 0.5) / STEPS).min(1.0)).or_else(|| stepped(ui, &response, shown.share));
    let chosen = shown.variant;
    let pointed = |at: egui::Pos2| {
        let (share, value) = axes.values(at.into());
        plot.pointed_peak(chosen, share, REACH / axes.area.width, value as f32).unwrap_or((chosen, share))
    };
    if let Some(at) = response.interact_pointer_pos().filter(|_| response.clicked()) {
        (shown.variant, shown.share) = pointed(at);
    } else if let Some(share) = keyed {
        shown.share = plot.peak_near(chosen, share, 0.0).map_or(share, |(peak, _)| peak);
    }

    let colors = UiColors::of(ui);
    axes.now_line(&mut canvas, shown.share);
    let mut open = response.clicked();
    if let Some(share) = response.hover_pos().map(|at| pointed(at).1) {
        chart.draw_cursor(&mut canvas, &axes, share, Color::Muted);
        response.on_hover_cursor(CursorIcon::PointingHand).tooltip(readings(share, "\n"));
    }
    drawing::paint(ui, canvas);
    let at = time(shown.share);
    ui.horizontal_wrapped(|ui| {
        let label = format!("Open the scene at {} with", moment(at, SimTime::ZERO));
        ui.label(small(ui, &label)).reads(String::new);
        for (variant, name) in names.iter().enumerate() {
            let edge = if variant == shown.variant { variant_color(ui, variant) } else { colors.line };
            let button = variant_button(ui, variant, name).stroke(Stroke::new(1.0, edge));
            if ui.add(button).named(|| format!("{label} {name}")).clicked() {
                (shown.variant, open) = (variant, true);
            }
        }
    });
    if open {
        out.push(Intent::Compare(CompareIntent::Open {
            variant: shown.variant,
            micros: at.as_micros(),
            job: None,
        }));
    }
}

/// A button in the color of a variant's curve.
pub(super) fn variant_button(ui: &Ui, variant: usize, words: &str) -> egui::Button<'static> {
    egui::Button::new(RichText::new(words).color(variant_color(ui, variant)))
        .wrap_mode(egui::TextWrapMode::Truncate)
}

/// Left and right move by one step, up and down by twenty.
fn stepped(ui: &Ui, slider: &Response, share: f64) -> Option<f64> {
    if !slider.has_focus() {
        return None;
    }
    let filter = EventFilter { horizontal_arrows: true, vertical_arrows: true, ..EventFilter::default() };
    ui.memory_mut(|memory| memory.set_focus_lock_filter(slider.id, filter));
    let keys = [
        (Key::ArrowLeft, -1.0),
        (Key::ArrowRight, 1.0),
        (Key::ArrowDown, -20.0),
        (Key::ArrowUp, 20.0),
        (Key::Home, -STEPS),
        (Key::End, STEPS),
    ];
    let steps: f64 =
        ui.input(|input| keys.iter().map(|(key, steps)| input.num_presses(*key) as f64 * steps).sum());
    (steps != 0.0).then(|| (share + steps / STEPS).clamp(0.0, 1.0))
}

/// The value at the upper edge.
fn top(plot: &Plot) -> f32 {
    if plot.unit.is_empty() { plot.highest().max(1.0) * 1.05 } else { 100.0 }
}

/// A line for each variant, with times as fractions of the run.
fn line_chart(plot: &Plot) -> LineChart {
    let line = |(variant, values): (usize, &Vec<f32>)| {
        let point =
            |(index, value): (usize, &f32)| ((index as f64 + 0.5) / values.len() as f64, f64::from(*value));
        Line {
            width: 1.5,
            ..Line::new("", Color::Series(variant), values.iter().enumerate().map(point).collect())
        }
    };
    LineChart { lines: plot.curves.iter().enumerate().map(line).collect(), areas: Vec::new() }
}
