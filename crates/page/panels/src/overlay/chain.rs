//! The names and states below a chain of services, and the text on their panels and pipes.

use egui::{Align, Align2, Color32, FontId, Pos2, Rect, Theme, pos2, vec2};
use switchyard_actions::operations::chain::{Service, ServiceId, Status};

use super::Overlay;
use crate::control::SMALLEST_TEXT;
use crate::html::{label_scene, picture_text};
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

/// A service, and where its parts are on the page.
pub struct ScreenService<'a> {
    pub service: &'a Service,
    pub front: Rect,
    /// The part of the front that is beside the status sign.
    pub display: Rect,
}

const fn color(status: Status, colors: &UiColors) -> Color32 {
    match status {
        Status::Normal => colors.muted,
        Status::Unaffected => colors.ok,
        Status::Waiting | Status::Warning => colors.warn,
        Status::Failed => colors.bad,
    }
}

impl Overlay {
    /// Returns the text and place of each label that fits.
    pub fn chain(&mut self, services: &[ScreenService<'_>]) -> Vec<(String, Rect)> {
        let (colors, dark) = (UiColors::of_context(self.painter.ctx()), UiColors::of_theme(Theme::Dark));
        let size =
            if self.free.width() >= 900.0 && self.free.height() >= 300.0 { 16.0 } else { SMALLEST_TEXT };
        let mut painted = Vec::new();
        for (index, &ScreenService { service, front, display }) in services.iter().enumerate() {
            let neighbors = [index.wrapping_sub(1), index + 1].map(|other| services.get(other));
            let distances =
                neighbors.iter().flatten().map(|other| (other.front.center().x - front.center().x).abs());
            let room = distances.fold(f32::MAX, f32::min);
            // The longest state is beside two short ones, so it may be wider than its share.
            let state_room = room * if service.id == ServiceId::Accounting { 1.12 } else { 1.0 };
            for ([full, short], drop, room, font, ink) in [
                (&service.name, size, room, strong_font(size), colors.text),
                (
                    &service.state,
                    2.0 * size + 2.0,
                    state_room,
                    medium_font(SMALLEST_TEXT),
                    color(service.status, colors),
                ),
            ] {
                let at = front.center_bottom() + vec2(0.0, drop);
                let label = self.write(full, at, room - 6.0, &font, ink);
                // A short label may be wider than its share, so the last one moves out of its neighbor's way.
                let at = at + vec2(if neighbors[1].is_none() && room < 60.0 { 7.0 } else { 0.0 }, 0.0);
                painted.extend(label.or_else(|| self.write(short, at, 1.3 * room, &font, ink)));
            }
            let (font, ink) = match service.id {
                ServiceId::Collector | ServiceId::Reaper => (strong_font(size), color(service.status, dark)),
                _ => (medium_font(size), dark.text),
            };
            if display.height() >= size * service.display.lines().count() as f32 + 4.0 {
                painted.extend(self.write(service.display, display.center(), display.width(), &font, ink));
            }
            if let Some(next) = neighbors[1] {
                let (status, text) = service.output;
                let at = pos2(front.right().midpoint(next.front.left()), next.front.top() - 2.0);
                let room = next.front.left() - front.right() - 4.0;
                painted.extend(self.write(
                    text,
                    at,
                    room,
                    &medium_font(SMALLEST_TEXT),
                    color(status, colors),
                ));
            }
        }
        painted
    }

    fn write(
        &mut self,
        text: &str,
        center: Pos2,
        room: f32,
        font: &FontId,
        ink: Color32,
    ) -> Option<(String, Rect)> {
        let galley = self.painter.layout_no_wrap(text.to_owned(), font.clone(), ink);
        let rect = Align2::CENTER_CENTER.anchor_size(center, galley.size());
        // A line of text has some empty space above and below its letters.
        let letters = rect.shrink2(vec2(0.0, 2.5));
        (!text.is_empty() && rect.width() <= room && self.has_room(letters)).then(|| {
            label_scene(self.painter.ctx(), letters, picture_text(text, font, ink, Align::Center));
            self.labels.push(letters);
            (text.to_owned(), letters)
        })
    }
}
