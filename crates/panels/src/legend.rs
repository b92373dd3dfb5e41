//! What the colours of jobs stand for, on the floor of the scene, and the chip that changes it.

use egui::{Align2, Button, Painter, Popup, Pos2, Rect, RichText, Sense, StrokeKind, Ui, Vec2, pos2, vec2};
use switchyard_view::colouring::Colouring;
use switchyard_view::intent::Intent;
use switchyard_view::legend::LegendView;
use switchyard_view::panel_layout::Width;

use crate::marks::{Icon, paint_icon, paint_mark};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

const LINE: f32 = 20.0;
/// The opacity of what lies between the words and the scene.
const BACK: f32 = 0.85;

/// How many columns, and how wide each is, in a scene of this width. Accounts have short names, and there are eight of them.
fn columns(view: &LegendView, room: f32) -> (usize, f32) {
    match (view.by, room < ROOMY) {
        (Colouring::Account, false) => (4, 76.0),
        (Colouring::Account, true) => (2, 76.0),
        (_, false) => (3, 100.0),
        (_, true) => (2, 100.0),
    }
}

fn count(view: &LegendView) -> usize {
    view.colours.len() + usize::from(view.more > 0)
}

/// In a scene that is narrower than this the legend is, too, or it would lie on the queue.
const ROOMY: f32 = 1_000.0;
/// Marks stand in a row of their own above the colours.
const MARK: f32 = 88.0;

const fn marks_in_row(room: f32) -> usize {
    if room < ROOMY { 2 } else { 4 }
}

/// The room that it takes in a scene of this width.
pub(crate) fn legend_size(view: &LegendView, room: f32) -> Vec2 {
    let (columns, column) = columns(view, room);
    let in_row = marks_in_row(room);
    let marks = view.marks.len().min(in_row) as f32 * MARK;
    let lines = view.marks.len().div_ceil(in_row) + count(view).div_ceil(columns);
    vec2(marks.max(count(view).min(columns) as f32 * column), lines as f32 * LINE)
}

/// Paints the legend with its lower right corner at `corner`. It is paint only, so that it is in nobody's way.
pub(crate) fn paint_legend(
    painter: &Painter,
    corner: Pos2,
    (view, room): (&LegendView, f32),
    colours: &UiColours,
) {
    let (columns, column) = columns(view, room);
    let in_row = marks_in_row(room);
    let count = count(view);
    let top = corner - legend_size(view, room);
    // Close to the racks, their colours are behind the words.
    let back = Rect::from_min_max(top, corner).expand2(vec2(8.0, 3.0));
    let pass = painter.ctx().cumulative_pass_nr();
    painter.ctx().data_mut(|data| data.insert_temp(egui::Id::new("legend"), (pass, back)));
    painter.rect_filled(back, 6.0, colours.panel.gamma_multiply(BACK));
    for (number, (mark, name)) in view.marks.iter().enumerate() {
        let (x, y) = ((number % in_row) as f32 * MARK, (number / in_row) as f32 * LINE);
        let at = top + vec2(x, y + LINE / 2.0);
        paint_mark(painter, Rect::from_center_size(at + vec2(5.0, 0.0), Vec2::splat(11.0)), *mark, colours);
        painter.text(at + vec2(15.0, 0.0), Align2::LEFT_CENTER, name, medium_font(12.0), colours.muted);
    }
    let origin = top + vec2(0.0, view.marks.len().div_ceil(in_row) as f32 * LINE);
    let place = |number: usize| {
        origin + vec2((number % columns) as f32 * column, (number / columns) as f32 * LINE + LINE / 2.0)
    };
    for (number, (colour, name)) in view.colours.iter().enumerate() {
        let at = place(number);
        let rect = Rect::from_center_size(pos2(at.x + 5.0, at.y), Vec2::splat(10.0));
        let edge = egui::Stroke::new(1.0, colours.swatch_edge);
        painter.rect(rect, 2.0, colours.job(view.by.palette(), *colour), edge, StrokeKind::Inside);
        let clip =
            painter.with_clip_rect(Rect::from_min_size(at - vec2(0.0, LINE), vec2(column - 4.0, 2.0 * LINE)));
        let at = pos2(at.x + 15.0, at.y);
        clip.text(at, Align2::LEFT_CENTER, &**name, medium_font(12.0), colours.muted);
    }
    if view.more > 0 {
        let words = format!("and {} more", view.more);
        painter.text(place(count - 1), Align2::LEFT_CENTER, words, medium_font(12.0), colours.muted);
    }
}

/// Where the legend was painted in this pass, if it was.
pub(crate) fn painted_legend(ctx: &egui::Context) -> Option<Rect> {
    let (pass, rect): (u64, Rect) = ctx.data(|data| data.get_temp(egui::Id::new("legend")))?;
    (pass == ctx.cumulative_pass_nr()).then_some(rect)
}

/// The chip at the edge of the scene that says what colours stand for, with a menu of the others. Where the scene has no room
/// for the legend, that stands there, too.
pub(crate) fn colouring_ui(ui: &mut Ui, view: &LegendView, out: &mut Outbox) {
    let by = view.by;
    // The spaces leave room for the arrow.
    let words = RichText::new(format!("Color by {}     ", by.name())).font(medium_font(12.0));
    // An area keeps its last width, and longer words or a larger style would wrap in it.
    let chip = ui
        .add(Button::new(words).wrap_mode(egui::TextWrapMode::Extend).fill(UiColours::of(ui).panel))
        .on_hover_text("Choose what job colors represent");
    let arrow = Rect::from_center_size(chip.rect.right_center() - vec2(14.0, 0.0), Vec2::splat(9.0));
    paint_icon(ui.painter(), arrow, Icon::Down, UiColours::of(ui).text);
    Popup::menu(&chip).gap(4.0).show(|ui| {
        for other in Colouring::ALL {
            if ui.add(Button::selectable(other == by, other.name())).clicked() {
                out.send(Intent::ColourBy(other));
            }
        }
        if Width::of(ui.ctx().content_rect().width()) == Width::Narrow {
            let (rect, _) = ui.allocate_exact_size(legend_size(view, f32::INFINITY), Sense::hover());
            paint_legend(ui.painter(), rect.max, (view, f32::INFINITY), UiColours::of(ui));
        }
    });
}
