//! Names the jobs of Jobs by hand, in the rack and in the queue.

use egui::{Align2, FontId, Pos2, Rect, Vec2, pos2, vec2};
use switchyard_exercises::job_table::color;
use switchyard_exercises::names::Names;
use switchyard_model::JobId;

use super::Overlay;
use crate::ui_colors::{UiColors, ink_on};
use crate::widgets::strong_font;

/// A node or a pending job, and where the camera sees it.
#[derive(Debug)]
pub struct JobLetter {
    pub seen: Rect,
    pub job: Option<JobId>,
    /// The node's name. A pending job has none.
    pub node: Option<String>,
}

impl Overlay {
    /// Paints the letters and names that fit, and returns each text with its bounds.
    pub fn job_letters(&mut self, letters: &[JobLetter], names: &Names) -> Vec<(String, Rect)> {
        let nodes = letters.iter().filter(|one| one.node.is_some());
        let right = nodes.clone().map(|one| one.seen.right()).fold(0.0, f32::max);
        let side = (0.6 * self.free.height() / nodes.count() as f32).min(22.0);
        let mut painted = Vec::new();
        for JobLetter { seen, job, node } in letters {
            let chip = match node {
                // A crowded rack has only its colors.
                Some(_) if side < 14.0 => continue,
                Some(name) => {
                    let at = pos2(right + 12.0, seen.center().y);
                    painted.extend(self.plain_name(at, name));
                    Rect::from_center_size(at + vec2(38.0, 0.0), Vec2::splat(side))
                }
                None => Rect::from_center_size(seen.center_top() - vec2(0.0, 14.0), Vec2::splat(22.0)),
            };
            painted.extend(job.and_then(|job| self.chip(chip, job, names)));
        }
        if let Some(first) = letters.iter().find(|one| one.node.is_none()) {
            painted
                .extend(self.plain_name(pos2(self.free.left() + 28.0, first.seen.top() - 52.0), "Job queue"));
        }
        painted
    }

    fn chip(&mut self, square: Rect, job: JobId, names: &Names) -> Option<(String, Rect)> {
        let row = job.0 as usize - 1;
        let (name, fill) = (names.short(row), UiColors::of_context(self.painter.ctx()).account(color(row)));
        let text = self.painter.layout_no_wrap(name.clone(), strong_font(14.0), ink_on(fill));
        let rect = Rect::from_center_size(square.center(), square.size().max(vec2(text.size().x + 4.0, 0.0)));
        // The chips of neighbors may touch, as long as their letters stay clear.
        self.claim(rect.shrink(3.0))?;
        self.painter.rect_filled(rect, 4.0, fill);
        self.painter.galley(rect.center() - text.size() / 2.0, text, ink_on(fill));
        Some((name, rect))
    }

    fn plain_name(&mut self, left: Pos2, name: &str) -> Option<(String, Rect)> {
        let ink = UiColors::of_context(self.painter.ctx()).muted;
        let text = self.painter.layout_no_wrap(name.to_owned(), FontId::proportional(14.0), ink);
        let rect = Align2::LEFT_CENTER.anchor_size(left, text.size());
        self.claim(rect.shrink2(vec2(0.0, 4.0)))?;
        self.painter.galley(rect.min, text, ink);
        Some((name.to_owned(), rect))
    }

    fn claim(&mut self, rect: Rect) -> Option<()> {
        self.has_room(rect).then(|| self.labels.push(rect))
    }
}
