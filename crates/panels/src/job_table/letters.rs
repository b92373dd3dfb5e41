//! Names the jobs in the rack and in the queue.

use egui::{Align2, FontId, Painter, Rect, Vec2, vec2};
use switchyard_actions::job_table::{color, letter};
use switchyard_model::JobId;

use crate::ui_colours::{UiColours, ink_on};
use crate::widgets::strong_font;

/// A node or a pending job, and where the camera sees it.
#[derive(Debug)]
pub struct JobLetter {
    pub seen: Rect,
    pub job: Option<JobId>,
    /// The node's name. A pending job has none.
    pub node: Option<String>,
}

/// Paints the jobs' letters, and returns each text with its bounds.
pub fn paint_job_letters(painter: &Painter, free: Rect, letters: &[JobLetter]) -> Vec<(String, Rect)> {
    let (colors, mut painted) = (UiColours::of_context(painter.ctx()), Vec::new());
    let nodes = letters.iter().filter(|one| one.node.is_some());
    let right = nodes.clone().map(|one| one.seen.right()).fold(0.0, f32::max);
    let side = (0.6 * free.height() / nodes.count() as f32).min(22.0);
    for JobLetter { seen, job, node } in letters {
        let chip = match node {
            // A crowded rack has only its colors.
            Some(_) if side < 14.0 => continue,
            Some(name) => {
                let at = egui::pos2(right + 12.0, seen.center().y);
                painted.push((
                    name.clone(),
                    painter.text(at, Align2::LEFT_CENTER, name, FontId::proportional(13.0), colors.muted),
                ));
                Rect::from_center_size(at + vec2(38.0, 0.0), Vec2::splat(side))
            }
            None => Rect::from_center_size(seen.center_top() - vec2(0.0, 14.0), Vec2::splat(22.0)),
        };
        if let Some(row) = job.filter(|_| free.contains_rect(chip)).map(|job| job.0 as usize - 1) {
            let fill = colors.account(color(row));
            painter.rect_filled(chip, 4.0, fill);
            painter.text(
                chip.center(),
                Align2::CENTER_CENTER,
                letter(row),
                strong_font(if chip.height() < 20.0 { 12.0 } else { 15.0 }),
                ink_on(fill),
            );
            painted.push((letter(row).to_string(), chip));
        }
    }
    if let Some(first) = letters.iter().find(|one| one.node.is_none()) {
        let at = egui::pos2(free.left() + 28.0, first.seen.top() - 52.0);
        painted.push((
            "Job queue".to_owned(),
            painter.text(at, Align2::LEFT_CENTER, "Job queue", FontId::proportional(14.0), colors.muted),
        ));
    }
    painted
}
