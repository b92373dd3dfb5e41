//! What is drawn flat over a data hall: the pins on failed nodes, and a button with the name of each pod.

use egui::{Align, Align2, Color32, Pos2, Rect, Stroke, StrokeKind, Vec2, pos2, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::layout::pins::Pin;

use super::Overlay;
use crate::control::{Control, Look};
use crate::html::{label_scene, picture_text, place_over_scene};
use crate::ui_colors::UiColors;
use crate::widgets::strong_font;

const RADIUS: f32 = 11.0;
const STEM: f32 = 34.0;
/// How long a new pin pulses.
pub const PULSE_SECS: f32 = 0.9;
const BUTTON_HEIGHT: f32 = 24.0;

impl Overlay {
    /// Paints a pin that appeared `age` seconds ago, and returns its text and place. It has a name only if more than `reserved` labels are left.
    pub fn pin(&mut self, pin: &Pin, age: f32, reserved: usize) -> Option<(String, Rect)> {
        let (painter, free) = (self.painter.clone(), self.free);
        let foot = Some(pos2(pin.at.x, pin.at.y)).filter(|foot| free.contains(*foot))?;
        let colors = UiColors::of_context(painter.ctx());
        let has_name = !pin.text.is_empty() && self.remaining > reserved;
        let name = if has_name { pin.text.clone() } else { String::new() };
        let text = painter.layout_no_wrap(name.clone(), strong_font(14.0), colors.text);
        let size = vec2(2.0 * RADIUS + if has_name { text.size().x + 13.0 } else { 0.0 }, 2.0 * RADIUS);
        // Near an edge, the head hangs below the node and the name goes to its left.
        let up = if foot.y - STEM - RADIUS < free.top() { STEM } else { -STEM };
        let places = [
            (0.0, 1.0),
            (-0.75, 0.9),
            (0.75, 0.9),
            (0.0, -0.8),
            (-0.75, -0.7),
            (0.75, -0.7),
            (-1.2, 0.1),
            (1.2, 0.1),
        ]
        .map(|(x, y)| {
            let head = foot + vec2(x * STEM, y * up);
            if head.x - RADIUS + size.x <= free.right() {
                (head, Align2::LEFT_CENTER.anchor_size(head - vec2(RADIUS, 0.0), size), head.x + RADIUS + 4.0)
            } else {
                (
                    head,
                    Align2::RIGHT_CENTER.anchor_size(head + vec2(RADIUS, 0.0), size),
                    head.x + RADIUS + 9.0 - size.x,
                )
            }
        });
        if age < PULSE_SECS {
            let progress = age / PULSE_SECS;
            painter.circle_stroke(
                foot,
                6.0 + 34.0 * progress,
                Stroke::new(2.5, colors.bad.gamma_multiply(1.0 - progress)),
            );
        }
        for radius in [9.0, 13.0, 17.0] {
            painter.circle_filled(foot, radius, colors.bad.gamma_multiply(0.1));
        }
        painter.circle(foot, 3.5, colors.bad, Stroke::new(1.0, Color32::WHITE));
        let is_clear =
            |pill: Rect| self.has_room(pill) && !self.subjects.iter().any(|other| other.intersects(pill));
        let (head, pill, text_left) = *places.iter().find(|place| is_clear(place.1))?;
        self.labels.push(pill);
        self.remaining -= usize::from(has_name);
        painter.line_segment([foot, head], Stroke::new(2.0, colors.bad));
        painter.rect(pill, RADIUS, colors.panel, Stroke::new(1.0, colors.bad), StrokeKind::Inside);
        let (fill, ink) = if has_name || pin.number.is_none() {
            (colors.bad, colors.panel)
        } else {
            (colors.panel, colors.bad)
        };
        painter.circle(head, RADIUS - 1.5, fill, Stroke::new(1.5, colors.bad));
        if let Some(number) = pin.number {
            painter.text(head, Align2::CENTER_CENTER, number.to_string(), strong_font(14.0), ink);
        } else {
            for arm in [vec2(4.0, 4.0), vec2(4.0, -4.0)] {
                painter.line_segment([head - arm, head + arm], Stroke::new(2.0, Color32::WHITE));
            }
        }
        if has_name {
            let place = Align2::LEFT_CENTER.anchor_size(pos2(text_left, head.y), text.size());
            let anchor = if text_left > head.x { Align::Min } else { Align::Max };
            label_scene(painter.ctx(), place, picture_text(&name, &strong_font(14.0), colors.text, anchor));
        }
        let shown = pin.number.filter(|_| !has_name).map_or(name, |number| number.to_string());
        Some((shown, pill.union(Rect::from_center_size(foot, Vec2::splat(RADIUS)))))
    }

    /// A button that zooms in on a pod, which starts at the pod's front left corner. It is left out if it would cover anything.
    /// Returns its place.
    pub fn pod_button(&mut self, pod: u32, name: &str, corner: Pos2) -> Option<Rect> {
        let free = self.free;
        let rect = Rect::from_min_size(corner + vec2(4.0, -0.9 * BUTTON_HEIGHT), vec2(62.0, BUTTON_HEIGHT));
        // The front pods can reach just past the edge of the scene.
        let rect =
            rect.translate(vec2(0.0, (free.bottom() - 2.0 - rect.bottom()).clamp(-BUTTON_HEIGHT, 0.0)));
        if !self.has_room(rect) || self.subjects.iter().any(|other| other.intersects(rect)) {
            return None;
        }
        self.controls.push(rect);
        let button = Control::new(name, Look::Raised).size(14.0).html().set("data-key", name);
        let about = "Zoom in on these racks. Esc zooms out.";
        place_over_scene(self.painter.ctx(), rect, button.sends_explained(&Intent::ShowPod(pod), about));
        Some(rect)
    }
}
