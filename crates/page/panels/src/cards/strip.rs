//! A job's progress strip: saved work is solid, checkpoints are bright, and lost work is hatched.

use egui::{Align, Color32, Rect, Sense, Stroke, Ui, vec2};
use switchyard_drawing::Color;
use switchyard_sim::StretchKind;
use switchyard_view::cards::{Segment, StripCard, draw_stretch};

use crate::control::{take_top, text_width};
use crate::drawing;
use crate::html::{Element, Painting, group, painting, picture_text, text, unseen};
use crate::tooltip::HasTooltip;
use crate::ui_colors::{UiColors, ink_on};
use crate::widgets::medium_font;

const ABOUT: &str = "Solid segments are work saved by a checkpoint, and the bright segments between them are checkpoint writes. Hatched segments are lost work: an interruption discards everything since the last checkpoint.";

pub(super) fn card(ui: &Ui, card: &StripCard, color: Color32) -> Element {
    let title = group("p.named-value", [text("b", &card.title), unseen(". "), text("span", &card.figures)]);
    let chart = painting(ui, "progress chart", |painting, rect| paint(painting, rect, card, color));
    group("div.progress-card", [title.set("title", ABOUT), chart])
}

fn paint(painting: &mut Painting<'_>, mut rest: Rect, card: &StripCard, color: Color32) {
    let (ui, colors) = (painting.ui, UiColors::of(painting.ui));
    let (above, bar, below) = (take_top(&mut rest, 20.0), take_top(&mut rest, 21.0), rest);
    let x = |share: f32| bar.left() + share * bar.width();
    let place = |segment: &Segment| {
        Rect::from_x_y_ranges(x(segment.from)..=x(segment.to).max(x(segment.from) + 1.0), bar.y_range())
    };
    ui.interact(bar, ui.id().with("bar"), Sense::hover()).tooltip(ABOUT);
    let mut canvas = drawing::canvas(ui, bar);
    for segment in &card.segments {
        draw_stretch(&mut canvas, place(segment).into(), segment.kind, Color::Running);
    }
    drawing::paint_job(ui, canvas, color);
    for segment in &card.segments {
        label_segment(painting, place(segment), segment, color);
    }
    // Stretches that are too narrow for their words are named above: the losses first, and the latest of each kind first.
    let mut taken: Vec<Rect> = Vec::new();
    for (kind, ink) in [
        (StretchKind::Lost, colors.bad),
        (StretchKind::Restart, colors.muted),
        (StretchKind::Checkpoint, colors.muted),
    ] {
        for segment in card.segments.iter().rev().filter(|segment| segment.kind == kind).take(3) {
            put(painting, above, place(segment).center().x, &segment.label, ink, &mut taken);
        }
    }
    ui.painter().vline(x(card.now), bar.y_range().expand(3.0), Stroke::new(2.0, colors.accent));
    let [start, now, end] = &card.times;
    taken.clear();
    for (at, text, ink) in [
        (x(card.now), now, colors.leader_text),
        (bar.left(), start, colors.muted),
        (bar.right(), end, colors.muted),
    ] {
        put(painting, below.translate(vec2(0.0, 2.0)), at, text, ink, &mut taken);
    }
}

/// Centers a label on `x` within `row`, unless another one is there.
fn put(painting: &mut Painting<'_>, row: Rect, x: f32, text: &str, ink: Color32, taken: &mut Vec<Rect>) {
    let width = text_width(painting.ui, text, medium_font(14.0)) + 1.0;
    let left = (x - width / 2.0).min(row.right() - width).max(row.left());
    let rect = Rect::from_x_y_ranges(left..=left + width, row.y_range());
    if taken.iter().all(|other| !other.expand(6.0).intersects(rect)) {
        painting.label(rect, picture_text(text, &medium_font(14.0), ink, Align::Center));
        taken.push(rect);
    }
}

fn label_segment(painting: &mut Painting<'_>, rect: Rect, segment: &Segment, color: Color32) {
    let ui = painting.ui;
    let ink = match segment.kind {
        StretchKind::Saved => ink_on(color),
        StretchKind::Unsaved => UiColors::of(ui).text,
        StretchKind::Checkpoint | StretchKind::Restart | StretchKind::Lost => return,
        _ => UiColors::of(ui).muted,
    };
    if text_width(ui, &segment.label, medium_font(14.0)) + 8.0 <= rect.width() {
        painting.label(rect, picture_text(&segment.label, &medium_font(14.0), ink, Align::Center));
    }
}
