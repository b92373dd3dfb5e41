//! When will my job start? The answer is beside the cluster, and its chart and reasons are below. `web/scene-panels.css` styles both.

mod bar;
mod card;
mod list;

use egui::{Align, Context, Painter, Rect, Stroke, pos2};
use switchyard_controls::intent::{ForecastIntent, Intent};
use switchyard_view::forecast::{Answer, ChangeKind, ForecastView, LiveCluster, POLICIES, QUEUE_POLICIES};
use switchyard_view::scenes::forecast::{ForecastScene, advice, try_label};

pub(crate) use self::bar::controls;
use crate::control::{take_bottom, text_size};
use crate::html::{self, Element, Slot, group, label_scene, picture_text, text};
use crate::page::ONE_ROW;
use crate::scene_panel::block;
use crate::ui_colors::UiColors;
use crate::widgets::medium_font;

/// The room below the racks for the names of their partitions.
const BRACKET_HEIGHT: f32 = 30.0;

pub(crate) fn forecast_ui(ctx: &Context, scene: &ForecastScene, free: &mut Rect) {
    bar::quotas_ui(ctx, &scene.forecast);
    let (lead, rest, card) = (lead(scene), below_lead(scene), card::card(ctx, scene));
    let column = |parts| group("div.forecast-answer", parts).set("aria-busy", scene.forecast.is_stale);
    if ctx.content_rect().width() < ONE_ROW {
        return block(ctx, "forecast", Slot::Below, group("div.cards", [column(lead), card, column(rest)]));
    }
    block(ctx, "forecast", Slot::Side, column([lead, rest].concat()));
    block(ctx, "forecast card", Slot::Below, card);
    if !scene.partitions.is_empty() && free.height() >= 240.0 {
        take_bottom(free, BRACKET_HEIGHT);
    }
}

/// Names a partition below its first and last rack, if those are in one row and fully within `free`.
pub fn paint_partition(painter: &Painter, free: Rect, [first, last]: [Rect; 2], labels: &[String]) {
    let (racks, colors) = (first.union(last), UiColors::of_context(painter.ctx()));
    let fits =
        |label: &&String| text_size(painter.ctx(), label, medium_font(14.0), f32::MAX).x <= racks.width();
    let Some(label) = labels.iter().find(fits) else { return };
    let is_one_row = racks.height() < 1.3 * first.height();
    if !is_one_row || !free.contains_rect(racks) || free.width() < 600.0 || free.height() < 210.0 {
        return;
    }
    let (left, right, y) =
        (racks.left() + 0.12 * first.width(), racks.right() - 0.12 * last.width(), free.bottom());
    painter.line(
        vec![pos2(left, y - 6.0), pos2(left, y), pos2(right, y), pos2(right, y - 6.0)],
        Stroke::new(1.5, colors.faint),
    );
    let place = Rect::from_x_y_ranges(racks.x_range(), y + 4.0..=y + 22.0);
    label_scene(painter.ctx(), place, picture_text(label, &medium_font(14.0), colors.muted, Align::Center));
}

fn lead(scene: &ForecastScene) -> Vec<Element> {
    Vec::from_iter(scene.summary.as_ref().map(|summary| {
        let value = text(if summary.value.len() > 9 { "b.number.long" } else { "b.number" }, &summary.value);
        group("div.lead", [text("h3", summary.label), value, text("p.muted", &summary.note)])
    }))
}

fn below_lead(scene: &ForecastScene) -> Vec<Element> {
    let (view, mut parts) = (&*scene.forecast, Vec::new());
    let effect = view.answer.as_ref().and_then(|answer| answer.what_ifs.first());
    if effect.is_some() || !view.changes.is_empty() {
        parts.push(changes(view));
    } else if let Some(answer) = view.answer.as_ref().filter(|answer| answer.found > 0) {
        parts.push(remedy(view, &scene.live, answer));
    }
    parts.extend(view.progress.map(|share| html::progress("Forecast progress", share)));
    parts.extend((!view.scene_note.is_empty()).then(|| text("p.muted", view.scene_note)));
    if let Some(answer) = &view.answer {
        if answer.is_limited() {
            let label = if answer.reached.is_some() { "Extend the forecast" } else { "Refine the forecast" };
            parts.push(
                text("button.outlined", label)
                    .sends(&Intent::Forecast(ForecastIntent::LookFurther))
                    .set("title", "This takes about four times as long"),
            );
        }
        parts.extend(answer.cautions.iter().map(|caution| with_code("p.warning", caution)));
    }
    parts
}

/// Only the best remedy is offered here. What if lists the others.
fn remedy(view: &ForecastView, live: &LiveCluster, answer: &Answer) -> Element {
    let best = answer.remedies.iter().find_map(|line| Some((line, line.change.as_ref()?)));
    if best.is_none()
        && let Some(missing) = answer.unknowns.iter().find(|unknown| unknown.command.is_some())
    {
        let add = text("button.gold", "Add files").sends(&Intent::OpenFilePicker);
        return group(
            "div.stack",
            [text("h3", "What is missing"), with_code("p.advice", &missing.sentence), add],
        );
    }
    let parts = match best {
        Some((line, change)) => vec![
            text("p.advice", advice(line, live)).set("title", &line.detail),
            text("button.gold", try_label(change))
                .sends(&Intent::Forecast(ForecastIntent::Try(change.clone()))),
            text("p.muted", "This changes only the forecast."),
        ],
        None if view.progress.is_some() => vec![text("p.muted", "Trying some changes…")],
        None => vec![text("p.muted", "See Why for the cause, or try a change under What if.")],
    };
    group("div.stack", [text("h3", "What would help")]).with(parts)
}

fn changes(view: &ForecastView) -> Element {
    let rows = view.changes.iter().enumerate().map(|(index, change)| {
        let mut policies = POLICIES.iter().chain(&QUEUE_POLICIES);
        let listed = policies.find(|(_, value)| change.0 == ChangeKind::Policy && *value == change.1);
        let name = listed.map_or_else(|| change.to_string(), |(name, _)| (*name).to_owned());
        let undo = text("button.outlined", "Undo").sends(&Intent::Forecast(ForecastIntent::Undo(index)));
        group("div.change", [text("span", name), undo.set("aria-label", format!("Undo {change}"))])
    });
    let effect =
        view.answer.iter().flat_map(|answer| match (answer.team_costs(0), answer.what_ifs.first()) {
            // The average over the pending jobs leaves out the preempted ones, so the teams' costs replace it.
            (Some(costs), _) => vec![text("p.advice", &costs.summary)],
            // The headline and the chart already have the job's new times, and the rows above name the changes.
            (None, Some(line)) if view.blockers().is_some() && !view.changes.is_empty() => {
                vec![text("p.muted", &line.detail)]
            }
            (None, Some(line)) if answer.job.is_some() => {
                vec![text("p.muted", &line.words), text("p.muted", &line.detail)]
            }
            (None, Some(line)) => vec![text("p.advice", &line.words), text("p.muted", &line.detail)],
            (None, None) => Vec::new(),
        });
    group("div.stack", [text("h3", "What if")]).with(rows).with(effect)
}

/// The forecast's sentences put commands between backticks.
fn with_code(tag: &'static str, sentence: &str) -> Element {
    if !sentence.contains('`') {
        return text(tag, sentence);
    }
    group(
        tag,
        ["span", "code"].into_iter().cycle().zip(sentence.split('`')).map(|(tag, part)| text(tag, part)),
    )
}
