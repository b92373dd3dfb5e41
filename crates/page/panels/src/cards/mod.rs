//! The cards about an open node or a selected job. They take their room from the scene and the metrics.

mod node;
mod step;
mod strip;

use egui::{Context, Frame, Rangef, Rect, vec2};
use switchyard_controls::intent::Palette;
use switchyard_view::cards::Cards;

use crate::control::{take_bottom, take_right, take_top};
use crate::html::Cells;
use crate::page::area;
use crate::panel_layout::METRICS_ROW_HEIGHT;
use crate::ui_colors::UiColors;
use crate::widgets::paint_card;

const COLUMN_WIDTH: f32 = 290.0;
/// A scene this wide can spare a column.
const WIDE_SCENE: f32 = 820.0;
/// Cards below the scene leave it at least this high.
const LOWEST_SCENE: f32 = 190.0;
/// The height of the two charts below the cards in a column.
const CHARTS_HEIGHT: Rangef = Rangef { min: 196.0, max: 340.0 };
/// The height of the charts in a row, with room for the timeline below them.
const ROW_HEIGHT: f32 = METRICS_ROW_HEIGHT + 6.0;
const GAP: f32 = 10.0;
const PADDING: f32 = 12.0;

/// Where the cards are.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct CardPlaces {
    column: Option<Rect>,
    /// The time per step, where there is no room for a column.
    low_step: Option<Rect>,
    strip: Option<Rect>,
}

impl CardPlaces {
    /// Takes room from `free`. If the cards need the place of the `metrics`, those are left out.
    pub(crate) fn of(cards: &Cards, free: &mut Rect, metrics: &mut Option<Rect>) -> Self {
        let mut places = CardPlaces::default();
        let is_beside = metrics.map_or(free.width() >= WIDE_SCENE, |metrics| metrics.left() >= free.right());
        if cards.step.is_some()
            || (is_beside && cards.node.is_some())
            || (!is_beside && cards.strip.is_some())
        {
            *free = metrics.take().map_or(*free, |metrics| free.union(metrics));
        }
        if is_beside && (cards.step.is_some() || cards.node.is_some()) {
            places.column = Some(take_right(free, COLUMN_WIDTH.min(0.36 * free.width()).round()));
        }
        let mut below =
            |height: f32| (free.height() - height >= LOWEST_SCENE).then(|| take_bottom(free, height));
        if let Some(card) = cards.step.as_ref().filter(|_| !is_beside) {
            places.low_step = below(step::low_height(card) + GAP);
        }
        places.strip = cards.strip.as_ref().and_then(|_| below(strip::HEIGHT + GAP));
        places
    }

    /// Finds another place for the charts: below the cards in their column, or below the scene.
    pub(crate) fn take_chart_room(&mut self, cards: &Cards, free: &mut Rect) -> Option<Rect> {
        let needed = match (&cards.node, &cards.step) {
            (Some(node), Some(step)) => node::height(node) + GAP + step::tall_height(step),
            (Some(node), None) => node::height(node),
            (None, step) => step.as_ref().map_or(0.0, step::low_height),
        };
        let fits_below_scene = free.height() - ROW_HEIGHT >= LOWEST_SCENE;
        if let Some(column) = &mut self.column {
            let spare = column.height() - needed - 2.0 * GAP - 4.0;
            if spare >= CHARTS_HEIGHT.min {
                return Some(take_bottom(column, CHARTS_HEIGHT.clamp((0.5 * spare).round())));
            }
            // In a narrow column, a row has room only for the numbers, so that is the last resort.
            let least_width = if fits_below_scene { COLUMN_WIDTH } else { 228.0 };
            if column.width() >= least_width && column.height() >= 320.0 {
                return Some(take_bottom(column, ROW_HEIGHT));
            }
        }
        fits_below_scene.then(|| take_bottom(free, ROW_HEIGHT))
    }
}

pub(crate) fn cards_ui(ctx: &Context, (cards, palette): (&Cards, Palette), places: CardPlaces) {
    let colors = UiColors::of_context(ctx);
    let color = |number: u8| colors.job(palette, number);
    if let Some(column) = places.column {
        let mut rest = Rect::from_min_max(column.min + vec2(0.0, GAP), column.max - vec2(GAP, GAP + 4.0));
        // The time per step comes first in a column that is too low for both.
        let for_step = cards.step.as_ref().map_or(0.0, |card| step::low_height(card) + GAP);
        if let Some(card) =
            cards.node.as_ref().filter(|card| node::height(card).min(100.0) + for_step <= rest.height())
        {
            let height = node::height(card).min(rest.height() - for_step);
            card_area(ctx, "node card", take_top(&mut rest, height), |cells, rect| {
                cells.add(rect, node::list(card, rect.height(), UiColors::of(cells.ui), &color));
            });
            rest.min.y += GAP;
        }
        if let Some(card) = &cards.step {
            let rect = rest.with_max_y(rest.bottom().min(rest.top() + step::height(ctx, card, rest)));
            card_area(ctx, "step card", rect, |cells, rect| step::add(cells, rect, card, color(card.color)));
        }
    }
    let inset = |rect: Rect| Rect::from_min_max(rect.min + vec2(GAP, 0.0), rect.max - vec2(GAP, GAP));
    if let Some((card, rect)) = cards.step.as_ref().zip(places.low_step) {
        card_area(ctx, "step card", inset(rect), |cells, rect| {
            step::add(cells, rect, card, color(card.color));
        });
    }
    if let Some((card, rect)) = cards.strip.as_ref().zip(places.strip) {
        card_area(ctx, "progress strip", inset(rect), |cells, rect| {
            strip::add(cells, rect, card, color(card.color));
        });
    }
}

fn card_area(ctx: &Context, name: &'static str, rect: Rect, add: impl FnOnce(&mut Cells<'_>, Rect)) {
    area(ctx, name, rect, Frame::NONE, |ui| {
        paint_card(ui, rect);
        let mut cells = Cells::new(ui);
        add(&mut cells, rect.shrink2(vec2(PADDING, 8.0)));
        cells.show(name);
    });
}
