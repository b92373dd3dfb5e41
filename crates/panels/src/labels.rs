//! The scene's words, painted flat over the picture and under all panels.

use egui::{Align2, Color32, CornerRadius, Painter, Pos2, Rect, Stroke, StrokeKind, Vec2, pos2, vec2};
use switchyard_operator::mark::Mark;
use switchyard_view::layout::labels::LabelKind;
use switchyard_view::scene_state::Health;

use crate::marks::paint_mark;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font};

/// A narrower scene has no floor for the words beside the control plane.
const ASIDES: f32 = 500.0;

/// Words at a place of the screen.
#[derive(Clone, Debug)]
pub struct ScreenLabel {
    /// Where their middle is.
    pub at: Pos2,
    pub words: String,
    pub kind: LabelKind,
    /// How wide they may be, in logical pixels.
    pub room: f32,
}

/// Paints labels; `free` is what no panel covers, `notes` are where the caption's labels are. Returns the text that it painted.
pub fn paint_labels(
    painter: &Painter,
    free: Rect,
    labels: &[ScreenLabel],
    notes: &[Rect],
    colours: &UiColours,
) -> Vec<String> {
    let mut painted = Vec::new();
    // Where the picture is small, names make way for more important ones.
    let rank = |label: &ScreenLabel| match label.kind {
        LabelKind::Leader | LabelKind::Head => 0,
        LabelKind::Replica | LabelKind::More => 1,
        _ => 2,
    };
    let mut taken: Vec<Rect> = Vec::new();
    let mut tags: Vec<Rect> = notes.to_vec();
    for label in (0..3).flat_map(|turn| labels.iter().filter(move |label| rank(label) == turn)) {
        let label = &fitted(free, label, labels);
        let is_name = !matches!(label.kind, LabelKind::Tag | LabelKind::Trouble(_));
        let room = room_of(label);
        let is_cut = !free.expand(2.0).contains_rect(room);
        let is_aside =
            matches!(label.kind, LabelKind::Committed | LabelKind::Services) && free.width() < ASIDES;
        let is_covered = notes.iter().any(|note| note.intersects(room));
        if is_name && (is_cut || is_aside || is_covered || taken.iter().any(|other| other.intersects(room))) {
            continue;
        }
        taken.push(room);
        painted.push(label.words.clone());
        match label.kind {
            LabelKind::Leader => words(painter, label, strong_font(13.0), colours.leader_text, colours),
            LabelKind::Replica | LabelKind::Head => {
                words(painter, label, strong_font(13.0), colours.text, colours);
            }
            LabelKind::Part => words(painter, label, medium_font(14.0), colours.muted, colours),
            LabelKind::Rack | LabelKind::Position | LabelKind::More => {
                words(painter, label, medium_font(12.0), colours.muted, colours);
            }
            LabelKind::Committed | LabelKind::Services => {
                beside(painter, free, label, Align2::LEFT_CENTER, colours);
            }
            LabelKind::Row => beside(painter, free, label, Align2::RIGHT_CENTER, colours),
            LabelKind::Tag => tag(painter, free, label, &mut tags, colours),
            LabelKind::Trouble(health) => trouble(painter, label, health, colours),
        }
    }
    painted
}

/// About where a label's words lie.
fn room_of(label: &ScreenLabel) -> Rect {
    let (align, letter, gap) = match label.kind {
        LabelKind::Committed | LabelKind::Services => (Align2::LEFT_CENTER, 5.2, 0.0),
        LabelKind::Row => (Align2::RIGHT_CENTER, 5.2, 0.0),
        LabelKind::Position => (Align2::CENTER_CENTER, 6.0, 8.0),
        _ => (Align2::CENTER_CENTER, 6.0, 2.0),
    };
    let longest = label.words.lines().map(str::len).max().unwrap_or(0);
    align
        .anchor_size(label.at, vec2(letter * longest as f32 + gap, 12.0 * label.words.lines().count() as f32))
}

/// The label as it is painted. The leader keeps only its letter where the word would hide a neighbour's.
fn fitted(free: Rect, label: &ScreenLabel, all: &[ScreenLabel]) -> ScreenLabel {
    let hides =
        |other: &ScreenLabel| other.kind == LabelKind::Replica && room_of(other).intersects(room_of(label));
    let mut fitted = label.clone();
    match label.kind {
        LabelKind::More => fitted.at = more_position(free, label.at),
        LabelKind::Leader if all.iter().any(hides) => fitted.words = label.words.chars().take(1).collect(),
        _ => {}
    }
    fitted
}

/// Where "and 6 more" goes: at its place, unless that is off the page.
fn more_position(free: Rect, at: Pos2) -> Pos2 {
    const HALF_WIDTH: f32 = 40.0;
    // The lane falls to the right, and the words stay before it.
    let right = (free.left() + HALF_WIDTH - at.x).max(0.0);
    at + vec2(right, (0.27 * right).min(free.bottom() - 9.0 - at.y).max(0.0))
}

/// Words with a thin edge in the background's colour, so that they read over lines.
fn words(painter: &Painter, label: &ScreenLabel, font: egui::FontId, colour: Color32, colours: &UiColours) {
    let halo = colours.panel.gamma_multiply(0.55);
    for way in [vec2(-1.0, 0.0), vec2(1.0, 0.0), vec2(0.0, -1.0), vec2(0.0, 1.0)] {
        painter.text(label.at + way, Align2::CENTER_CENTER, &label.words, font.clone(), halo);
    }
    painter.text(label.at, Align2::CENTER_CENTER, &label.words, font, colour);
}

/// Words that begin or end at their place, if they have room there.
fn beside(painter: &Painter, free: Rect, label: &ScreenLabel, align: Align2, colours: &UiColours) {
    let size = if label.kind == LabelKind::Row && free.width() >= ASIDES { 14.0 } else { 12.0 };
    let galley = painter.layout_no_wrap(label.words.clone(), medium_font(size), colours.muted);
    let rect = align.anchor_size(label.at, galley.size());
    if free.contains_rect(rect) {
        painter.galley(rect.min, galley, colours.muted);
    }
}

/// Words in a box that stays on the free part of the page, unless one of the `others` is there.
fn tag(painter: &Painter, free: Rect, label: &ScreenLabel, others: &mut Vec<Rect>, colours: &UiColours) {
    let galley = painter.layout_no_wrap(label.words.clone(), medium_font(12.0), colours.text);
    let size = galley.size() + vec2(14.0, 6.0);
    let room = free.shrink2(size / 2.0 + Vec2::splat(4.0));
    if !room.is_positive() {
        return;
    }
    let rect = Rect::from_center_size(room.clamp(label.at), size);
    if others.iter().any(|other| other.intersects(rect)) {
        return;
    }
    others.push(rect);
    painter.rect(
        rect,
        CornerRadius::same(3),
        colours.panel,
        Stroke::new(1.0, colours.line_strong),
        StrokeKind::Inside,
    );
    painter.galley(rect.min + vec2(7.0, 3.0), galley, colours.text);
}

/// A node's name with its mark, left of its tray.
fn trouble(painter: &Painter, label: &ScreenLabel, health: Health, colours: &UiColours) {
    let mark = match health {
        Health::Up => return,
        Health::Draining => Mark::Draining,
        Health::Drained => Mark::Drained,
        Health::Suspect => Mark::Suspect,
        Health::Fenced => Mark::Fence,
        Health::Down => Mark::Cross,
    };
    let galley = painter.layout_no_wrap(label.words.clone(), medium_font(12.0), colours.text);
    let size = galley.size() + vec2(24.0, 4.0);
    if size.x + 2.0 > label.room {
        return;
    }
    let rect = Rect::from_min_size(label.at - vec2(size.x + 2.0, size.y / 2.0), size);
    painter.rect(
        rect,
        CornerRadius::same(4),
        colours.panel.gamma_multiply(0.85),
        Stroke::new(1.0, colours.line),
        StrokeKind::Inside,
    );
    let middle = rect.center().y;
    painter.galley(pos2(rect.left() + 5.0, middle - galley.size().y / 2.0), galley, colours.text);
    let at = pos2(rect.right() - 9.0, middle);
    paint_mark(painter, Rect::from_center_size(at, Vec2::splat(11.0)), mark, colours);
}
