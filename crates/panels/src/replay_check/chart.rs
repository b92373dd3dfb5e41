//! The chart's title and legend, its selection, and the strip below it. The plot is a slider that chooses a week.

use egui::{
    Align, CursorIcon, FontId, Id, Key, Pos2, Rect, Response, Sense, Ui, UiBuilder, WidgetInfo, pos2, vec2,
};
use switchyard_actions::intent::{CheckIntent, Intent};
use switchyard_drawing::{Color, Dash, Swatch};
use switchyard_view::replay_check::Chart;

use super::line;
use super::plot::{self, Plot};
use crate::access::{self, Accessible, group};
use crate::control::{
    Control, Look, put_text, take_bottom, take_left, take_right, take_top, text_width, wrapped,
};
use crate::drawing;
use crate::focus::{is_pressed, slider_key};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font};

const AXIS_WIDTH: f32 = 50.0;
const LEGEND_WIDTH: f32 = 270.0;
const LINE_NAMES_WIDTH: f32 = 154.0;

/// What the visitor has selected.
#[derive(Clone, Copy, Default)]
struct Selection {
    period: Option<usize>,
    outage: Option<usize>,
}

pub(super) fn chart_ui(ui: &mut Ui, mut rest: Rect, chart: &Chart, out: &mut Outbox) {
    let ui = &mut ui.new_child(UiBuilder::new().id_salt("chart").max_rect(rest));
    group(ui, || chart.title.clone());
    let id = Id::new(("replay check", &chart.title, chart.periods.len(), chart.outages.len()));
    let mut selection: Selection = ui.data(|data| data.get_temp(id)).unwrap_or_default();
    let is_narrow = rest.width() < 560.0;

    let mut title = take_top(&mut rest, 30.0);
    let legend = if is_narrow { take_top(&mut rest, 28.0) } else { take_right(&mut title, LEGEND_WIDTH) };
    line(ui, title, &chart.title, strong_font(16.0), UiColours::of(ui).text, Align::Min).heading();
    if legend_ui(ui, legend, chart) {
        selection.outage = chart.longest_outage().filter(|_| selection.outage.is_none());
    }
    let strip = take_bottom(&mut rest, if is_narrow { 116.0 } else { 98.0 });
    take_top(&mut rest, 8.0);
    let plot =
        Plot::new(chart, Rect::from_min_max(rest.min + vec2(AXIS_WIDTH, 0.0), rest.max - vec2(0.0, 30.0)));
    plot.paint(ui, rest, selection.outage);
    slider_ui(ui, &plot, &mut selection, out);
    match selection.outage {
        Some(index) => outage_ui(ui, strip, chart, index, &mut selection, out),
        None => errors_ui(ui, strip, &plot, selection.period, out),
    }
    ui.data_mut(|data| data.insert_temp(id, selection));
}

/// Returns whether the entry for outages was pressed.
fn legend_ui(ui: &Ui, mut row: Rect, chart: &Chart) -> bool {
    let colors = UiColours::of(ui);
    let (sample, size) = (14.0, 12.0);
    if chart.outages.is_empty() && row.width() == LEGEND_WIDTH {
        take_left(&mut row, LEGEND_WIDTH - LINE_NAMES_WIDTH);
    }
    let place = take_left(&mut row, LINE_NAMES_WIDTH);
    let items = [
        (Swatch::Line(Color::Baseline, Dash::Dashed), "Recorded"),
        (Swatch::Line(Color::Ink, Dash::Solid), "Replayed"),
    ];
    drawing::paint_legend(ui, place.with_min_y(place.center().y - 9.0), &items);
    if chart.outages.is_empty() {
        return false;
    }
    let mark = take_left(&mut row, sample - 2.0);
    plot::paint_band(ui, Rect::from_center_size(mark.center(), vec2(mark.width(), 14.0)), colors.faint);
    let button = Control::new("Inferred outages", Look::Quiet).size(size);
    button
        .show(
            ui,
            ui.id().with("outages"),
            row.with_max_x(row.right().min(row.left() + button.width(ui) - 8.0)),
        )
        .explained("See the evidence for each outage, or exclude it")
        .clicked()
}

fn slider_ui(ui: &Ui, plot: &Plot<'_>, selection: &mut Selection, out: &mut Outbox) {
    let chart = plot.chart;
    let slider = ui.interact(plot.frame, ui.id().with("periods"), Sense::click());
    let last = chart.periods.len().saturating_sub(1);
    let current = selection.period.unwrap_or_else(|| chart.miss.as_ref().map_or(0, |miss| miss.worst));
    let reading = |index: usize, separator: &str| {
        chart
            .periods
            .get(index)
            .map(|one| format!("{}{separator}{}", one.name, one.reading))
            .unwrap_or_default()
    };
    slider.widget_info(|| WidgetInfo::slider(true, 0.0, &chart.title));
    let set = access::slider(&slider, current as f64, 0.0..=last as f64, || reading(current, ": "));
    let keyed = slider_key(ui, &slider).map(|key| match key {
        Key::ArrowLeft => current.saturating_sub(1),
        Key::ArrowRight => (current + 1).min(last),
        Key::Home => 0,
        _ => last,
    });
    if let Some(index) =
        set.map(|value| value as usize).or(keyed).or(slider.gained_focus().then_some(current))
    {
        *selection = Selection { period: Some(index), outage: None };
    }
    let pointed = |at: Pos2| (plot.outage_at(at), plot.period_at(at));
    if slider.has_focus() && is_pressed(ui, Key::Enter) {
        out.push(Intent::Check(CheckIntent::Open(current)));
    } else if let Some((outage, period)) =
        slider.interact_pointer_pos().filter(|_| slider.clicked()).map(pointed)
    {
        *selection = Selection { period: outage.is_none().then_some(period), outage };
    }
    let slider: Response = slider.with_node(|node| {
        node.set_description(format!("Press Enter to open this {} in the scene.", chart.period));
    });
    if let Some(index) = selection.period.filter(|_| selection.outage.is_none()) {
        plot.paint_cursor(ui, index, Color::Now);
    }
    let Some((outage, period)) = slider.hover_pos().map(pointed) else { return };
    let words = match outage.and_then(|index| chart.outages.get(index)) {
        Some(outage) => format!("Inferred outage, {}\n{}", outage.dates, outage.evidence),
        None => {
            plot.paint_cursor(ui, period, Color::Muted);
            reading(period, "\n")
        }
    };
    slider.on_hover_cursor(CursorIcon::PointingHand).on_hover_text_at_pointer(words);
}

/// The error bars, under a line that sums them up or has the values of the selected period.
fn errors_ui(ui: &mut Ui, mut rest: Rect, plot: &Plot<'_>, selected: Option<usize>, out: &mut Outbox) {
    let (colors, chart) = (UiColours::of(ui), plot.chart);
    let bars = take_bottom(&mut rest, 68.0);
    plot.paint_errors(ui, bars.y_range(), selected);
    let period = selected.and_then(|index| chart.periods.get(index));
    let title = period.map_or_else(|| format!("Error by {}", chart.period), |period| period.name.clone());
    let below = (rest.height() > 40.0).then(|| take_bottom(&mut rest, 20.0));
    if let Some(index) = selected {
        let open = Control::new("Open in the scene", Look::Link).size(14.0);
        let place = take_right(&mut rest, open.width(ui));
        if open.show(ui, ui.id().with("open"), place).clicked() {
            out.push(Intent::Check(CheckIntent::Open(index)));
        }
    }
    let width = (text_width(ui, &title, medium_font(14.0)) + 12.0).min(rest.width());
    line(ui, take_left(&mut rest, width), &title, medium_font(14.0), colors.text, Align::Min);
    let words = period.map_or(&chart.matched, |period| &period.reading);
    let size = if below.is_some() { 13.0 } else { 14.0 };
    line(ui, below.unwrap_or(rest), words, FontId::proportional(size), colors.muted, Align::Min);
}

/// The evidence for the selected outage, in the place of the error bars.
fn outage_ui(
    ui: &mut Ui,
    strip: Rect,
    chart: &Chart,
    index: usize,
    selection: &mut Selection,
    out: &mut Outbox,
) {
    let (colors, count) = (UiColours::of(ui), chart.outages.len());
    let Some(outage) = chart.outages.get(index) else { return };
    ui.painter().rect_filled(strip, 6, colors.panel_alt);
    let mut rest = strip.shrink2(vec2(10.0, 4.0));
    let excluded = if outage.is_excluded == Some(true) { " (excluded)" } else { "" };
    let title = format!("Inferred outage {} of {count}: {}{excluded}", index + 1, outage.dates);
    line(ui, take_top(&mut rest, 26.0), &title, strong_font(14.0), colors.text, Align::Min);
    let mut buttons = take_bottom(&mut rest, 36.0).shrink2(vec2(0.0, 2.0));
    let evidence =
        wrapped(ui, &outage.evidence, FontId::proportional(14.0), colors.muted, rest.size(), Align::Min);
    put_text(ui, pos2(rest.left(), rest.top()), evidence);

    let mut button = |name: &str, label: &str, id: &str, look| {
        let button = Control::new(name, look).label(label).size(14.0);
        let place = take_left(&mut buttons, if look == Look::Raised { 76.0 } else { button.width(ui) - 6.0 });
        take_left(&mut buttons, 4.0);
        button
            .show(ui, ui.id().with(id), place)
            .with_node(|node| node.set_description(format!("{title}. {}", outage.evidence)))
            .clicked()
    };
    if let Some(is_excluded) = outage.is_excluded {
        let label = if is_excluded { "Include" } else { "Exclude" };
        if button(&format!("{label} this outage"), label, "exclude", Look::Raised) {
            out.push(Intent::Check(CheckIntent::ToggleOutage(index as u32)));
        }
    }
    if count > 1 {
        for (label, step) in [("Previous", count - 1), ("Next", 1)] {
            if button(&format!("{label} outage"), label, label, Look::Plain) {
                selection.outage = Some((index + step) % count);
            }
        }
    }
    if button("Close the outage", "Close", "close", Look::Plain) {
        selection.outage = None;
    }
}
