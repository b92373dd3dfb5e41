//! One caption's bubble and its line.

use std::sync::Arc;

use egui::{Align2, Color32, FontId, Galley, Painter, Pos2, Rect, Stroke, StrokeKind, Vec2, pos2, vec2};
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::words::clock;

use super::{UPRIGHT, is_tight};
use crate::marks::{mark_colour, paint_mark};
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font};

const RADIUS: f32 = 6.0;
/// The side of a mark or of a vote's square, and the room that each takes.
const MARK: f32 = 13.0;
const MARK_ROOM: f32 = 19.0;

/// A caption's words, laid out.
pub(super) struct BubbleText<'a> {
    caption: &'a Caption,
    title: Arc<Galley>,
    body: Arc<Galley>,
    margin: Vec2,
    indent: f32,
    pub(super) size: Vec2,
}

impl<'a> BubbleText<'a> {
    pub(super) fn new(painter: &Painter, caption: &'a Caption, free: Rect, colours: &UiColours) -> Self {
        let is_large = matches!(caption.topic, Topic::Election | Topic::RunsTwice);
        let (title, body, margin) = match is_tight(free) {
            true => (13.0, 12.0, vec2(8.0, 5.0)),
            false if is_large => (16.0, 14.0, vec2(13.0, 9.0)),
            false => (14.0, 13.0, vec2(11.0, 8.0)),
        };
        // In the smallest scenes the details of everyday events would hide the racks.
        let is_brief = caption.topic.is_routine() && free.width() < UPRIGHT && free.height() < 320.0;
        let details = if is_brief { "" } else { &caption.body };
        let widest = match caption.votes {
            _ if is_brief => 160.0,
            Some(_) => 31.0 * body,
            None if is_large || free.width() < UPRIGHT => 340.0,
            None if is_tight(free) => 200.0,
            None => 270.0,
        };
        let widest = f32::min(widest, free.width() - 36.0);
        let indent = if caption.mark.is_some() { MARK_ROOM } else { 0.0 };
        let votes = caption.votes.map_or(0.0, |(_, needed)| needed as f32 * MARK_ROOM + 4.0);
        let title = painter.layout(caption.title.clone(), strong_font(title), colours.text, widest - indent);
        let body =
            painter.layout(details.to_owned(), FontId::proportional(body), colours.muted, widest - votes);
        let below = if details.is_empty() { 0.0 } else { body.size().y + 2.0 };
        // While votes come in, the bubble keeps its size.
        let width =
            if caption.votes.is_some() { widest } else { (title.size().x + indent).max(body.size().x) };
        let size = (vec2(width, title.size().y + below) + 2.0 * margin).ceil();
        BubbleText { caption, title, body, margin, indent, size }
    }

    pub(super) fn paint(&self, painter: &Painter, rect: Rect, colours: &UiColours) {
        let edge = if self.caption.topic.is_routine() {
            colours.line_strong
        } else {
            line_colour(self.caption, colours).gamma_multiply(0.7)
        };
        painter.rect(rect, RADIUS, colours.panel, Stroke::new(1.0, edge), StrokeKind::Inside);
        let inner = rect.shrink2(self.margin);
        if let Some(mark) = self.caption.mark {
            let row = self.title.size().y / self.title.rows.len().max(1) as f32;
            paint_mark(
                painter,
                Rect::from_center_size(inner.min + vec2(MARK, row) / 2.0, Vec2::splat(MARK)),
                mark,
                colours,
            );
        }
        painter.galley(inner.min + vec2(self.indent, 0.0), Arc::clone(&self.title), colours.text);
        painter.galley(
            inner.min + vec2(0.0, self.title.size().y + 2.0),
            Arc::clone(&self.body),
            colours.muted,
        );
        let (votes, needed) = self.caption.votes.unwrap_or_default();
        for vote in 0..needed {
            let corner = inner.max - vec2((needed - vote - 1) as f32 * MARK_ROOM + MARK, MARK + 2.0);
            let fill = if vote < votes { colours.ok } else { Color32::TRANSPARENT };
            painter.rect(
                Rect::from_min_size(corner, Vec2::splat(MARK)),
                2.0,
                fill,
                Stroke::new(1.2, colours.ok),
                StrokeKind::Inside,
            );
        }
        if let Some(at) = self.caption.as_of {
            let stamp =
                painter.layout_no_wrap(format!("as of {}", clock(at)), medium_font(11.5), colours.muted);
            let place = Align2::RIGHT_CENTER.anchor_size(pos2(inner.right(), rect.top()), stamp.size());
            painter.rect_filled(place.expand2(vec2(4.0, -1.0)), 3.0, colours.panel);
            painter.galley(place.min, stamp, colours.muted);
        }
    }
}

fn line_colour(caption: &Caption, colours: &UiColours) -> Color32 {
    match caption.topic {
        Topic::Pointer | Topic::Explanation => colours.text,
        Topic::Baseline => colours.info,
        _ => caption.mark.map_or(colours.muted, |mark| mark_colour(mark, colours)),
    }
}

/// The line from a bubble to its anchor. Its edge in the panels' colour sets it off from any job's.
pub(super) fn paint_line(
    painter: &Painter,
    caption: &Caption,
    rect: Rect,
    anchor: Pos2,
    colours: &UiColours,
) {
    let (ends, colour) = ([rect.shrink(RADIUS).clamp(anchor), anchor], line_colour(caption, colours));
    painter.line_segment(ends, Stroke::new(3.5, colours.panel.gamma_multiply(0.6)));
    painter.line_segment(ends, Stroke::new(1.5, colour));
    painter.circle(anchor, 3.0, colour, Stroke::new(1.5, colours.panel));
}
