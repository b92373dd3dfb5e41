//! The time strip of backfill below the scene, and the names that tie its rows to the nodes in the racks.
//!
//! Toggling backfill opens a strip of the reserved nodes over time. When a job enters the gap, the clock slows down and
//! the other jobs dim. Nodes that become free at similar times share a row, so there are at most four rows. With
//! backfill off, there is no strip for a job that can only use certain nodes.

use egui::{Align2, Color32, Painter, Pos2, Rect, Sense, Stroke, StrokeKind, Ui, pos2, vec2};
use switchyard_actions::intent::Palette;
use switchyard_model::NodeId;
use switchyard_view::backfill_gap::{BackfillGap, BarKind, GapRow};

use crate::access::Accessible;
use crate::control::{take_left, take_right, take_top};
use crate::page::PageView;
use crate::ui_colours::{UiColours, ink_on};
use crate::widgets::{medium_font, paint_dashed_rect, strong_font};

const CHIP_HEIGHT: f32 = 16.0;
const NO_GAP: &str = "The scheduler isn't holding nodes for any job, so there is no gap to fill.";

/// A node in the strip, and the left end of its row.
#[derive(Clone, Debug, PartialEq)]
pub struct GapPlace {
    pub node: NodeId,
    name: String,
    fill: Color32,
    /// The color of the reservation.
    line: Color32,
    row: Pos2,
}

/// The height of the strip below a scene of this height.
pub(crate) fn height(scene: f32) -> f32 {
    if scene < 420.0 { 100.0 } else { 137.0 }
}

pub(crate) fn gap_ui(ui: &Ui, view: &PageView, card: Rect) -> Vec<GapPlace> {
    ui.interact(card, ui.id().with("strip"), Sense::hover())
        .picture(|| view.gap.as_ref().map_or(NO_GAP.to_owned(), BackfillGap::description));
    let Some(gap) = &view.gap else {
        first_fitting(
            ui.painter(),
            card,
            Align2::CENTER_CENTER,
            &[NO_GAP, "There is no gap to fill."],
            UiColours::of(ui).muted,
        );
        return Vec::new();
    };
    strip_ui(ui, card.shrink2(vec2(10.0, 5.0)), gap, view.legend.by.palette())
}

fn strip_ui(ui: &Ui, mut rect: Rect, gap: &BackfillGap, palette: Palette) -> Vec<GapPlace> {
    let (painter, colors, is_wide) = (ui.painter(), UiColours::of(ui), rect.width() >= 520.0);
    let (axis, left) = (take_top(&mut rect, 19.0), rect.left());
    let names_width = if is_wide { 112.0 } else { 54.0 };
    let reserved_width = (0.24 * rect.width()).max(96.0);
    let (reserved, color) =
        (take_right(&mut rect, reserved_width).shrink2(vec2(0.0, 1.5)), colors.job(palette, gap.color));
    let reserved = reserved
        .with_max_y(rect.top() + rect.height() * gap.reserved_rows as f32 / gap.rows.len() as f32 - 1.5);
    painter.rect(reserved, 4.0, color.gamma_multiply(0.16), Stroke::new(2.5, color), StrokeKind::Inside);
    let mut title = egui::text::LayoutJob::simple(
        gap.title.clone(),
        strong_font(if is_wide { 15.0 } else { 12.0 }),
        colors.text,
        reserved.width() - 10.0,
    );
    title.append(
        &format!("\n{}", gap.detail),
        0.0,
        egui::TextFormat::simple(medium_font(if is_wide { 13.0 } else { 12.0 }), colors.muted),
    );
    title.halign = egui::Align::Center;
    let title = painter.layout_job(title);
    painter.galley(reserved.center() - vec2(0.0, title.size().y / 2.0), title, colors.text);

    let time = rect.with_min_x(left + names_width);
    for (third, text) in (0..4_u8).zip(&gap.times).filter(|(third, _)| is_wide || third % 3 == 0) {
        let ink = match third {
            0 => colors.leader_text,
            3 => colors.text,
            _ => colors.muted,
        };
        painter.text(
            pos2(time.left() + time.width() * f32::from(third) / 3.0, axis.center().y - 1.0),
            Align2::CENTER_CENTER,
            text,
            medium_font(13.0),
            ink,
        );
    }
    let mut places = Vec::new();
    for (index, row) in gap.rows.iter().enumerate() {
        let mut lane = take_top(&mut rect, time.height() / gap.rows.len() as f32).shrink2(vec2(0.0, 1.5));
        let (first, names) = (places.len(), take_left(&mut lane, names_width));
        places.extend(row.nodes.iter().map(|(node, name, job)| GapPlace {
            node: *node,
            name: name.clone(),
            fill: job.map_or(colors.raised, |job| colors.job(palette, job)),
            line: if index < gap.reserved_rows { color } else { colors.muted },
            row: names.left_center(),
        }));
        paint_names(painter, names, &places[first..], colors);
        let mut painter = painter.clone();
        if gap.filler_row.is_some_and(|filler| filler != index) {
            // The scene names only the nodes of the job that the caption follows.
            places.truncate(first);
            painter.multiply_opacity(0.6);
        }
        let overhang = if index < gap.reserved_rows { 0.0 } else { reserved_width };
        paint_row(&painter, lane.shrink2(vec2(3.0, 0.0)), overhang, row, palette, colors);
    }
    painter.vline(time.left(), time.y_range(), Stroke::new(2.0, colors.accent));
    places
}

/// As many names as fit, and then the number of the others.
fn paint_names(painter: &Painter, room: Rect, nodes: &[GapPlace], colors: &UiColours) {
    let Some(first) = nodes.first() else { return };
    let cell = vec2(chip_width(painter, &first.name), CHIP_HEIGHT) + vec2(3.0, 3.0);
    let columns = ((room.width() - 20.0) / cell.x) as usize;
    let shown = nodes.len().min(columns * ((room.height() + 3.0) / cell.y).max(1.0) as usize);
    let top = room.center().y - (shown.div_ceil(columns.max(1)) as f32 * cell.y - 3.0) / 2.0;
    for (index, node) in nodes[..shown].iter().enumerate() {
        let corner = pos2(room.left(), top) + cell * vec2((index % columns) as f32, (index / columns) as f32);
        paint_chip(painter, Rect::from_min_size(corner, cell - vec2(3.0, 3.0)), node);
    }
    if shown < nodes.len() {
        let more = if shown == 0 {
            switchyard_actions::words::counted(nodes.len() as u64, "node")
        } else {
            format!("+{}", nodes.len() - shown)
        };
        painter.text(
            room.right_center() - vec2(4.0, 0.0),
            Align2::RIGHT_CENTER,
            more,
            medium_font(12.0),
            colors.muted,
        );
    }
}

fn paint_row(
    painter: &Painter,
    mut lane: Rect,
    overhang: f32,
    row: &GapRow,
    palette: Palette,
    colors: &UiColours,
) {
    let (whole, outline) = (lane, Stroke::new(1.0, colors.muted));
    let mut gap = whole;
    if let Some(bar) = &row.bar {
        let width = (bar.share * whole.width()).min(whole.width() + overhang).max(6.0);
        let mut rect = take_left(&mut lane, width).with_max_x(whole.left() + width);
        let color = bar.color.map_or(colors.line_strong, |color| colors.job(palette, color));
        match bar.kind {
            BarKind::Backfilled | BarKind::WouldFit if rect.height() >= 22.0 => rect = rect.shrink(3.0),
            _ => gap.min.x = rect.right() + 3.0,
        }
        let (fill, ink) = if bar.kind == BarKind::WouldFit {
            (color.gamma_multiply(0.15), colors.text)
        } else {
            (color, ink_on(color))
        };
        painter.rect(rect, 3.0, fill, Stroke::new(1.5, color), StrokeKind::Inside);
        let (long, short) =
            (format!("{} {}{}", bar.name, bar.detail, bar.aside), format!("{} {}", bar.name, bar.detail));
        // A short bar has its label next to it.
        if bar.share < 0.3 {
            let room = take_left(&mut lane, (0.7 * whole.width()).min(270.0));
            first_fitting(
                painter,
                room.with_min_x(room.left() + 3.0),
                Align2::LEFT_CENTER,
                &[&long, &short, &bar.name],
                colors.text,
            );
        } else {
            first_fitting(painter, rect, Align2::LEFT_CENTER, &[&long, &short, &bar.name], ink);
        }
    }
    if gap.width() > 4.0 && (overhang == 0.0 || row.spare.is_some()) {
        paint_dashed_rect(painter, gap, outline, 4.0, 3.0);
    }
    if let Some(time) = &row.spare {
        let is_filled = row.bar.as_ref().is_some_and(|bar| bar.kind != BarKind::Running);
        let text = if is_filled { format!("{time} to spare") } else { format!("Gap of {time}") };
        let long = if row.bar.is_none() { format!("{text}, but no pending job fits") } else { text.clone() };
        first_fitting(painter, lane, Align2::CENTER_CENTER, &[&long, &text, time], colors.muted);
    }
}

fn first_fitting(painter: &Painter, room: Rect, align: Align2, texts: &[&str], color: Color32) {
    let (font, room) = (
        medium_font(if room.height() >= 24.0 && room.width() > 220.0 { 14.0 } else { 12.0 }),
        room.shrink2(vec2(6.0, 0.0)),
    );
    let mut galleys =
        texts.iter().map(|text| painter.layout_no_wrap((*text).to_owned(), font.clone(), color));
    if let Some(galley) = galleys.find(|galley| galley.size().x <= room.width()) {
        painter.galley(align.align_size_within_rect(galley.size(), room).min, galley, color);
    }
}

fn chip_width(painter: &Painter, name: &str) -> f32 {
    painter.layout_no_wrap(name.to_owned(), strong_font(12.0), Color32::PLACEHOLDER).size().x + 8.0
}

fn paint_chip(painter: &Painter, rect: Rect, node: &GapPlace) {
    painter.rect_filled(rect, 4.0, node.fill);
    painter.text(rect.center(), Align2::CENTER_CENTER, &node.name, strong_font(12.0), ink_on(node.fill));
}

/// Names each reserved node at its face. Only a node in the first rack also gets a line to its row, since any other would cross GPUs.
pub fn paint_node_ties(painter: &Painter, nodes: &[(&GapPlace, Rect, bool)]) -> Vec<(String, Rect)> {
    let mut painted: Vec<(String, Rect)> = Vec::new();
    for &(node, face, is_in_first_rack) in nodes {
        let size = vec2(chip_width(painter, &node.name), CHIP_HEIGHT);
        let mut chip = Rect::from_center_size(pos2(face.left() + 0.25 * size.x, face.bottom() - 3.0), size);
        if face.height() < 1.6 * CHIP_HEIGHT {
            chip.set_center(face.center());
        }
        if is_in_first_rack && face.left() > node.row.x + size.x + 24.0 && node.row.x > 40.0 {
            let (x, y) = (node.row.x - 26.0, face.center().y);
            painter.line(
                vec![face.left_center(), pos2(x, y), pos2(x, node.row.y), node.row],
                Stroke::new(1.5, node.line),
            );
            chip = Align2::LEFT_CENTER.anchor_size(pos2(node.row.x, y), size);
        }
        if painted.iter().all(|(_, other)| !other.intersects(chip)) {
            painter.rect_filled(chip.expand(1.5), 5.0, Color32::from_black_alpha(200));
            paint_chip(painter, chip, node);
            painted.push((node.name.clone(), chip));
        }
    }
    painted
}
