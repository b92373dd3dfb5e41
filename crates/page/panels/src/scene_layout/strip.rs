//! The card below the cluster: a chart, its steppers, and the leading number if that has no column.

use egui::{
    Align, Align2, Context, CursorIcon, Frame, Rangef, Rect, Sense, Stroke, StrokeKind, Ui, pos2, vec2,
};
use switchyard_actions::words::minute;
use switchyard_controls::intent::{Coloring, Intent};
use switchyard_model::{SimDuration, SimTime};
use switchyard_view::scenes::{Choice, Strip, StripButton};

use super::inputs::stepper;
use super::lead::{ROW_HEIGHT, add_row, row_height};
use crate::access::Accessible;
use crate::action_bar::grid;
use crate::control::{paint_text, take_bottom, take_left, take_top};
use crate::html::{Cells, Menu, menu_choice, text};
use crate::outbox::Outbox;
use crate::page::{PageView, area};
use crate::painted_inputs::stepped_to;
use crate::ui_colors::UiColors;
use crate::widgets::strong_font;
use crate::{backfill_gap, drawing};

/// The minimum height of a scene that has a strip.
const LOWEST_SCENE: f32 = 200.0;
/// In a narrower strip, the steppers go below the chart.
const NARROW: f32 = 440.0;
/// WCAG's minimum target size.
const SMALLEST_TARGET: f32 = 24.0;
const STEPPER_ROW: f32 = 48.0;
/// An arrow key moves the time by one of this many steps, which is ten minutes of a day.
const TIME_STEPS: usize = 144;

/// What the page asks of the strip.
#[derive(Clone, Copy)]
pub(crate) struct StripRoom {
    /// Whether backfill's gap takes the place of the scene's own chart.
    pub shows_gap: bool,
    pub has_lead: bool,
    pub is_interactive: bool,
}

/// Draws the strip at the bottom of `free`, and takes that room from the scene. Returns where the timeline has to be to line
/// up with the chart.
pub(crate) fn strip_area(
    ctx: &Context,
    view: &PageView,
    room: StripRoom,
    free: &mut Rect,
    out: &mut Outbox,
) -> Option<Rangef> {
    if let Some(table) = &view.scene.table {
        return crate::job_table::areas(ctx, (view, table), room, free, out);
    }
    let strip = view.scene.strip.as_ref().filter(|_| !room.shows_gap);
    if free.height() < LOWEST_SCENE || strip.is_none() && !room.shows_gap {
        return None;
    }
    let (is_narrow, margin) = (free.width() < NARROW, if free.width() < 700.0 { 8.0 } else { 24.0 });
    let steppers = strip.filter(|_| room.is_interactive).map_or(&[][..], |strip| &strip.steppers);
    let mut extra = if is_narrow && !steppers.is_empty() { STEPPER_ROW } else { 0.0 };
    let lead =
        view.scene.lead.as_ref().filter(|_| {
            room.has_lead && strip.is_some() && free.height() - extra >= LOWEST_SCENE + ROW_HEIGHT
        });
    // This allows for the widest padding, because the chart's height decides which one the card gets.
    let inner_width = free.width() - 2.0 * margin - if margin > 8.0 { 36.0 } else { 20.0 };
    let lead_height = lead.map_or(0.0, |lead| row_height(ctx, lead, inner_width));
    extra += lead_height;
    let share = if lead.is_some() && extra > lead_height { 0.25 } else { 0.36 };
    let chart = strip.map_or(backfill_gap::HEIGHT, |strip| {
        let offered = strip.height.min(share * (free.height() - extra)).max(92.0);
        strip.chart.height(free.width() - 2.0 * margin, offered).round()
    });
    let mut card = take_bottom(free, chart + extra + 12.0).shrink2(vec2(margin, 0.0));
    card.max.y -= 12.0;
    let mut time_axis = None;
    area(ctx, "strip", card, Frame::NONE, |ui| {
        let colors = UiColors::of(ui);
        ui.painter().rect(card, 9.0, colors.panel, Stroke::new(1.0, colors.line), StrokeKind::Inside);
        let Some(strip) = strip else {
            return backfill_gap::gap_ui(ui, view, card, room.is_interactive);
        };
        let mut rest =
            card.shrink2(if margin > 8.0 && chart > 120.0 { vec2(18.0, 10.0) } else { vec2(10.0, 6.0) });
        let mut cells = Cells::new(ui);
        if let Some(lead) = lead {
            add_row(&mut cells, lead, take_top(&mut rest, lead_height), room.is_interactive);
        }
        if !steppers.is_empty() {
            add_steppers(&mut cells, steppers, &mut rest, is_narrow);
        }
        let palette = Coloring::Account.palette();
        let places = drawing::add_strip_chart(&mut cells, rest, palette, |canvas| strip.chart.draw(canvas));
        ui.interact(rest, ui.id().with("chart"), Sense::hover()).picture(|| strip.chart.description());
        if let Some(((row, stops), choice)) = places.handle.zip(steppers.last()) {
            handle_ui(ui, choice, row.into(), &stops, out);
        }
        if room.is_interactive && places.buttons.is_empty() {
            time_axis = seek_ui(ui, strip, places.plot.into(), view.timeline.shown, out);
        } else if room.is_interactive {
            add_buttons(&mut cells, &places.buttons, is_narrow);
            time_axis = strip.period.map(|_| Rect::from(places.plot).x_range());
        }
        cells.show("strip");
    });
    time_axis
}

/// The chart has drawn the buttons, so these only tint the one that is pointed at.
fn add_buttons(cells: &mut Cells<'_>, buttons: &[StripButton], is_narrow: bool) {
    let places = || buttons.iter().map(|button| Rect::from(button.rect));
    let button = |name: &str| text("button.chart-button", "").set("aria-label", name).set("title", name);
    let intents = |button: &StripButton| Vec::from_iter((!button.is_selected).then(|| button.intent.clone()));
    // On a phone, parts that are too small for a finger become the items of a menu.
    if is_narrow && places().any(|place| place.size().min_elem() < SMALLEST_TARGET) {
        let (name, all) = ("Choose from the chart", places().fold(Rect::NOTHING, Rect::union));
        let items = &mut || {
            buttons.iter().map(|one| menu_choice(&one.name, one.is_selected, &intents(one))).collect()
        };
        return cells
            .add(all, Menu { name, width: Menu::WIDE, items }.opened_by(cells.ui.ctx(), button(name), all));
    }
    for (index, one) in buttons.iter().enumerate() {
        let element = button(&one.name).sends_all(&intents(one)).set("aria-pressed", one.is_selected);
        cells.add(one.rect.into(), element.set("data-key", index));
    }
}

/// Adds the steppers, and removes the space that they use from `rest`.
fn add_steppers(cells: &mut Cells<'_>, steppers: &[Choice], rest: &mut Rect, is_narrow: bool) {
    let (ui, count, has_names) = (cells.ui, steppers.len(), rest.width() >= 720.0);
    let places = if is_narrow {
        let row = take_bottom(rest, STEPPER_ROW);
        grid(row.with_min_y(row.top() + 4.0), count, count)
    } else {
        let mut column = take_left(rest, if has_names { 236.0 } else { 136.0 });
        let divider = take_left(rest, if has_names { 40.0 } else { 16.0 });
        ui.painter().vline(divider.center().x, divider.y_range(), Stroke::new(1.0, UiColors::of(ui).line));
        if column.height() >= 116.0 {
            cells.add(take_top(&mut column, 32.0), text("h2", "Your job"));
        }
        grid(column, count, 1)
    };
    for (choice, mut place) in steppers.iter().zip(places) {
        if has_names {
            cells.note(take_left(&mut place, 88.0), Align::Min, choice.name);
        }
        cells.add(place, stepper(choice, !has_names).set("data-key", choice.name));
    }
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
