//! The time strip of backfill below the scene, and the names that tie its rows to the nodes in the racks.
//!
//! Toggling backfill opens a strip of the reserved nodes over time. When a job enters the gap, the clock slows down and
//! the other jobs dim. Nodes that become free at similar times share a row, so there are at most four rows. With
//! backfill off, there is no strip for a job that can only use certain nodes.

use egui::{Align2, Color32, Painter, Pos2, Rect, Sense, Stroke, Ui, pos2, vec2};
use switchyard_drawing::{Align, Color};
use switchyard_model::NodeId;
use switchyard_view::backfill_gap::BackfillGap;

use crate::access::Accessible;
use crate::drawing;
use crate::page::PageView;
use crate::ui_colours::{UiColours, ink_on};
use crate::widgets::strong_font;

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
    let mut canvas = drawing::canvas(ui, card.shrink2(vec2(10.0, 5.0)));
    let (colors, palette, mut places) = (UiColours::of(ui), view.legend.by.palette(), Vec::new());
    if let Some(gap) = &view.gap {
        let rows = gap.rows.iter().zip(gap.draw(&mut canvas)).enumerate();
        // The scene names only the nodes of the job that the caption follows.
        for (index, (row, start)) in rows.filter(|(index, _)| gap.is_in_focus(*index)) {
            places.extend(row.nodes.iter().map(|(node, name, job)| GapPlace {
                node: *node,
                name: name.clone(),
                fill: job.map_or(colors.line, |job| colors.job(palette, job)),
                line: if index < gap.reserved_rows { colors.job(palette, gap.color) } else { colors.muted },
                row: start.into(),
            }));
        }
    } else {
        let texts = [NO_GAP, "There is no gap to fill."];
        canvas.fit_text(canvas.bounds, Align::Center, &texts, 14.0, Color::Muted);
    }
    drawing::paint_in_palette(ui, canvas, palette);
    places
}

/// Names each reserved node at its face. Only a node in the first rack also gets a line to its row, since any other would cross GPUs.
pub fn paint_node_ties(painter: &Painter, nodes: &[(&GapPlace, Rect, bool)]) -> Vec<(String, Rect)> {
    let mut painted: Vec<(String, Rect)> = Vec::new();
    for &(node, face, is_in_first_rack) in nodes {
        let name = painter.layout_no_wrap(node.name.clone(), strong_font(12.0), Color32::PLACEHOLDER);
        let size = vec2(name.size().x + 8.0, CHIP_HEIGHT);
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
            painter.rect_filled(chip, 4.0, node.fill);
            painter.galley(chip.center() - name.size() / 2.0, name, ink_on(node.fill));
            painted.push((node.name.clone(), chip));
        }
    }
    painted
}
