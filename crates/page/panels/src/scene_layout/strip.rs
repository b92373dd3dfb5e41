//! The card below the cluster: a chart, its steppers, and the leading number if that has no column.

use egui::{Align2, Context, CursorIcon, Rangef, Rect, Sense, Stroke, StrokeKind, Ui, pos2, vec2};
use switchyard_actions::coloring::Coloring;
use switchyard_actions::words::minute;
use switchyard_controls::intent::Intent;
use switchyard_model::{SimDuration, SimTime};
use switchyard_view::scenes::{Choice, Strip, StripButton};

use super::inputs::stepper;
use super::lead::lead_row;
use crate::access::Accessible;
use crate::control::paint_text;
use crate::html::{
    self, Element, Menu, MenuId, Painting, Region, Slot, group, menu_choice, painting, room, text,
};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::painted_inputs::stepped_to;
use crate::ui_colors::UiColors;
use crate::widgets::strong_font;
use crate::{backfill_gap, drawing};

/// In a narrower chart, parts may be too small for a finger.
const NARROW: f32 = 440.0;
/// WCAG's minimum target size.
const SMALLEST_TARGET: f32 = 24.0;
/// An arrow key moves the time by one of this many steps, which is ten minutes of a day.
const TIME_STEPS: usize = 144;

/// What the page asks of the strip.
#[derive(Clone, Copy)]
pub(crate) struct StripOptions {
    /// Whether backfill's gap takes the place of the scene's own chart.
    pub shows_gap: bool,
    pub has_lead: bool,
    pub is_interactive: bool,
}

/// Returns where the timeline has to be to line up with the chart.
pub(crate) fn strip_ui(
    ctx: &Context,
    view: &PageView,
    options: StripOptions,
    out: &mut Outbox,
) -> Option<Rangef> {
    if let Some(table) = &view.scene.table {
        return crate::job_table::job_table_ui(ctx, (view, table), options, out);
    }
    if options.shows_gap {
        Region::Card.show(ctx, "strip", Slot::Below, |ui| {
            html::show(ui, "strip", backfill_gap::gap(ui, view, options.is_interactive));
        });
        return None;
    }
    let (strip, mut time_axis) = (view.scene.strip.as_ref()?, None);
    let steppers = if options.is_interactive { &strip.steppers[..] } else { &[] };
    Region::Card.show(ctx, "strip", Slot::Below, |ui| {
        let lead = view.scene.lead.as_ref().filter(|_| options.has_lead);
        let chart = painting(ui, "strip chart", |painting, rect| {
            let palette = Coloring::Account.palette();
            let places = drawing::add_strip_chart(painting, rect, palette, |canvas| strip.chart.draw(canvas));
            ui.interact(rect, ui.id().with("chart"), Sense::hover()).picture(|| strip.chart.description());
            if let Some(((row, stops), choice)) = places.handle.zip(steppers.last()) {
                handle_ui(ui, choice, row.into(), &stops, out);
            }
            if options.is_interactive && places.buttons.is_empty() {
                time_axis = seek_ui(ui, strip, places.plot.into(), view.timeline.shown, out);
            } else if options.is_interactive {
                add_buttons(painting, &places.buttons, rect.width() < NARROW);
                time_axis = strip.period.map(|_| Rect::from(places.plot).x_range());
            }
        });
        // Each chart knows how much of a share of the scene's room it can use.
        let main = room(ctx, "main").unwrap_or(ctx.content_rect());
        let offered = strip.height.min(if lead.is_some() { 0.26 } else { 0.36 } * main.height()).max(92.0);
        let chart = chart.length("--chart-height", strip.chart.height(main.width() - 32.0, offered));
        let card = group("div.strip-card", lead.map(|lead| lead_row(ui, lead, options.is_interactive)))
            .with((!steppers.is_empty()).then(|| your_job(steppers)))
            .with([chart]);
        html::show(ui, "strip", card);
    });
    time_axis
}

/// The chart has drawn the buttons, so these only tint the one that is pointed at.
fn add_buttons(painting: &mut Painting<'_>, buttons: &[StripButton], is_narrow: bool) {
    let places = || buttons.iter().map(|button| Rect::from(button.rect));
    let button = |name: &str| text("button.chart-button", "").set("aria-label", name).set("title", name);
    let intents = |button: &StripButton| Vec::from_iter((!button.is_selected).then(|| button.intent.clone()));
    // On a phone, parts that are too small for a finger become the items of a menu.
    if is_narrow && places().any(|place| place.size().min_elem() < SMALLEST_TARGET) {
        let (name, all) = ("Choose from the chart", places().fold(Rect::NOTHING, Rect::union));
        let items =
            || buttons.iter().map(|one| menu_choice(&one.name, one.is_selected, &intents(one))).collect();
        return painting
            .add(all, Menu::new(MenuId::ChartParts, name).opened_by(painting.ui.ctx(), button(name), items));
    }
    for (index, one) in buttons.iter().enumerate() {
        let element = button(&one.name).sends_all(&intents(one)).set("aria-pressed", one.is_selected);
        painting.add(one.rect.into(), element.set("data-key", index));
    }
}

fn your_job(steppers: &[Choice]) -> Element {
    let steppers = steppers.iter().map(|choice| stepper(choice, true));
    group("div.steppers", [text("h2", "Added job")]).with(steppers).set("data-key", "steppers")
}

/// The handle snaps to `stops`. It takes no focus, because its stepper does the same.
fn handle_ui(ui: &Ui, choice: &Choice, row: Rect, stops: &[f64], out: &mut Outbox) {
    let (colors, painter) = (UiColors::of(ui), ui.painter());
    let place = |index: usize| {
        Rect::from_center_size(
            pos2((stops[index] as f32).min(row.right() - 6.0), row.center().y),
            vec2(14.0, row.height() + 4.0),
        )
    };
    let response =
        ui.interact(place(choice.current).expand2(vec2(15.0, 4.0)), ui.id().with("handle"), Sense::DRAG);
    let response = response.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
    let pointed = response
        .interact_pointer_pos()
        .map(|at| stops.array_windows().filter(|[left, right]| left.midpoint(*right) < at.x.into()).count());
    out.extend(pointed.filter(|_| response.drag_stopped()).and_then(|index| choice.pick(index)));
    let handle = place(pointed.unwrap_or(choice.current));
    painter.rect(handle, 5.0, colors.text, Stroke::new(1.5, colors.panel), StrokeKind::Outside);
    for offset in [-2.0, 2.0] {
        painter.vline(
            handle.center().x + offset,
            Rangef::point(handle.center().y).expand(6.0),
            Stroke::new(1.5, colors.panel),
        );
    }
    if let Some(index) = pointed {
        let tag = Rect::from_center_size(handle.center_top() - vec2(0.0, 13.0), vec2(60.0, 20.0));
        painter.rect_filled(tag, 4.0, colors.text);
        paint_text(ui, tag, Align2::CENTER_CENTER, &choice.options[index].0, strong_font(14.0), colors.panel);
    }
}

/// Makes a plot over time a slider, which can also go into the future. `shown` is the present as a fraction of the plot.
pub(crate) fn seek_ui(ui: &Ui, strip: &Strip, plot: Rect, shown: f32, out: &mut Outbox) -> Option<Rangef> {
    let period = strip.period?;
    let name =
        if period.length() == SimDuration::from_secs(86_400) { "Time of day" } else { "Time on the chart" };
    let secs =
        |share: f32| (period.from.as_secs_f64() + f64::from(share) * period.length().as_secs_f64()).round();
    let response = ui
        .interact(plot, ui.id().with(name), Sense::click_and_drag())
        .on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
    let now = minute(SimTime::from_secs(secs(shown) as u64), period.from);
    let step =
        stepped_to(ui, &response, name, ((shown * TIME_STEPS as f32).round() as usize, TIME_STEPS - 1), &now);
    let has_moved = response.clicked() || response.drag_stopped() || response.drag_delta().x != 0.0;
    // The very end would belong to the next period.
    let pointed = response
        .interact_pointer_pos()
        .filter(|_| has_moved)
        .map(|at| ((at.x - plot.left()) / plot.width()).clamp(0.0, 0.999));
    out.extend(
        step.map(|step| step as f32 / TIME_STEPS as f32)
            .or(pointed)
            .map(|share| Intent::GoTo { secs: secs(share) }),
    );
    Some(plot.x_range())
}
