//! The names that have a fixed place in the scene. One that has no room is left out.

use egui::{Align, Align2, Color32, FontId, Painter, Pos2, Rect, Stroke, pos2, vec2};
use switchyard_actions::coloring::Palette;
use switchyard_actions::mark::Mark;
use switchyard_view::layout::inscriptions::{Ink, Inscription};
use switchyard_view::layout::labels::{LabelKind, Surface};
use switchyard_view::scene_state::Health;

use super::Overlay;
use crate::html::{group, label_scene, picture_text, text};
use crate::icons::mark_icon;
use crate::ui_colors::{UiColors, ink_on};
use crate::widgets::{medium_font, strong_font};

/// Text at a point of the screen.
#[derive(Clone, Debug)]
pub struct ScreenLabel {
    pub at: Pos2,
    pub words: String,
    pub kind: LabelKind,
    /// How wide it may be, in logical pixels.
    pub room: f32,
    /// What a pointer's line leads to.
    pub target: Option<Pos2>,
}

struct Placed {
    kind: LabelKind,
    words: String,
    font: FontId,
    rect: Rect,
    target: Option<Pos2>,
}

impl Overlay {
    /// Shows the names that fit, and returns the text and place of each. `palette` has the colors of the jobs that they may be on.
    pub fn names(&mut self, labels: &[ScreenLabel], palette: Palette) -> Vec<(String, Rect)> {
        let mut candidates: Vec<Placed> = labels
            .iter()
            .filter(|label| label.kind != LabelKind::Rack || !self.inscribed.contains(&label.words))
            .filter_map(|label| {
                // A part that is too small for "NVSwitch 2" may have room for "2".
                let last_word =
                    label.words.rsplit_once(' ').filter(|_| matches!(label.kind, LabelKind::OnPart(_)));
                place(self, label, &label.words).or_else(|| place(self, label, last_word?.1))
            })
            .collect();
        // In a small picture, the less important labels make way.
        candidates.sort_by_key(|label| match label.kind {
            LabelKind::Trouble(_) => 0,
            LabelKind::Leader | LabelKind::Head => 1,
            LabelKind::Replica => 2,
            _ => 3,
        });
        let mut shown: Vec<(String, Rect)> = Vec::new();
        for label in candidates {
            if self.has_room(label.rect) {
                show(&self.painter, &label, palette, UiColors::of_context(self.painter.ctx()));
                self.labels.push(label.rect);
                shown.push((label.words, label.rect));
            }
        }
        shown
    }

    /// Shows the text that is part of an object. It can't move, so it goes first.
    pub fn inscriptions(&mut self, inscriptions: &[Inscription]) {
        let painter = self.painter.clone();
        let colors = UiColors::of_theme(egui::Theme::Dark);
        for Inscription { at, size, text, ink } in inscriptions {
            let color = match ink {
                Ink::Light => colors.text,
                Ink::Muted => colors.muted,
                Ink::Dark => colors.on_term,
                Ink::Gold => colors.accent,
                Ink::Fault => colors.bad,
            };
            let galley = painter.layout_no_wrap(text.clone(), strong_font(*size), color);
            let rect = Rect::from_center_size(pos2(at.x, at.y), galley.size());
            let letters = rect.shrink2(vec2(0.5, 0.22 * rect.height()));
            if self.has_room(letters) && rect.bottom() <= self.above_timeline() {
                // Only words need translating, and painting costs less.
                if text.chars().filter(char::is_ascii_lowercase).count() > 2 {
                    label_scene(
                        painter.ctx(),
                        letters,
                        picture_text(text, &strong_font(*size), color, Align::Center),
                    );
                } else {
                    painter.galley(rect.min, galley, color);
                }
                self.labels.push(letters);
                self.inscribed.push(text.clone());
            }
        }
    }

    /// The lowest that text may be. On a narrow page, the timeline is further down, beside the clock.
    fn above_timeline(&self) -> f32 {
        self.free.bottom() - if self.painter.ctx().content_rect().width() < 600.0 { 0.0 } else { 10.0 }
    }
}

/// Measures a label and finds its rectangle, unless it would cover part of the scene.
fn place(overlay: &Overlay, label: &ScreenLabel, words: &str) -> Option<Placed> {
    let (painter, free, kind, at) = (&overlay.painter, overlay.free, label.kind, label.at);
    let font = match kind {
        LabelKind::Majority | LabelKind::Minority if free.width() > 700.0 => medium_font(16.0),
        LabelKind::More if free.width() > 700.0 => strong_font(17.0),
        LabelKind::Leader | LabelKind::Replica | LabelKind::Head | LabelKind::More | LabelKind::Number => {
            strong_font(14.0)
        }
        // These are written on an object, and shrink with it.
        LabelKind::OnPart(_) | LabelKind::Trouble(_) => {
            strong_font(if label.room > 52.0 { 14.0 } else { 12.0 })
        }
        _ => medium_font(14.0),
    };
    let text = painter.layout_no_wrap(words.to_owned(), font.clone(), Color32::PLACEHOLDER);
    // A line of text has some empty space above and below its letters.
    let size = text.size() - vec2(0.0, 4.0);
    let centered = Rect::from_center_size(at, size);
    let rect = match kind {
        LabelKind::Pointer => Align2::RIGHT_BOTTOM.anchor_size(at + vec2(6.0, 2.0), size),
        LabelKind::Leader | LabelKind::Replica | LabelKind::Aside | LabelKind::Unsubmitted => {
            Align2::LEFT_CENTER.anchor_size(at, size)
        }
        LabelKind::Bracket => {
            Align2::RIGHT_CENTER.anchor_size(at.lerp(label.target?, 0.5) - vec2(12.0, 0.0), size)
        }
        LabelKind::Number => Align2::CENTER_BOTTOM.anchor_size(at - vec2(0.0, 2.0), size),
        LabelKind::Row => Align2::RIGHT_CENTER.anchor_size(at, size),
        LabelKind::More
        | LabelKind::Blocked
        | LabelKind::Services
        | LabelKind::Circled
        | LabelKind::Majority
        | LabelKind::Minority => centered.translate(vec2(
            (free.left() + 4.0 - centered.left()).max(0.0) + (free.right() - 4.0 - centered.right()).min(0.0),
            match kind {
                // The circles reach below their jobs.
                LabelKind::Circled => 5.0,
                LabelKind::More | LabelKind::Blocked => -4.0 - size.y / 2.0,
                _ => 0.0,
            },
        )),
        LabelKind::Position => centered.expand2(vec2(3.0, 0.0)),
        LabelKind::Part | LabelKind::Rack | LabelKind::Head => centered,
        LabelKind::OnPart(_) => (size.x <= 2.0 * label.room).then_some(centered)?,
        LabelKind::Trouble(_) => {
            let size = Some(text.size() + vec2(24.0, 4.0)).filter(|size| size.x + 2.0 <= label.room)?;
            Align2::RIGHT_CENTER.anchor_size(at - vec2(2.0, 0.0), size)
        }
    };
    // A tall pile reaches the replicas behind it, so its count moves down onto the pile.
    let covered =
        overlay.subjects.iter().filter(|subject| kind == LabelKind::More && subject.intersects(rect));
    let rect =
        rect.translate(vec2(0.0, covered.map(|subject| subject.bottom() - rect.top()).fold(0.0, f32::max)));
    // The queue's labels are close to the timeline, so they may move up a little.
    let lifts = 0..=14_u8;
    let rect = lifts
        .map(|step| rect.translate(vec2(0.0, -2.0 * f32::from(step))))
        .find(|rect| rect.bottom() <= overlay.above_timeline())?;
    // These belong on or right next to their subjects.
    let is_attached = matches!(
        kind,
        LabelKind::OnPart(_)
            | LabelKind::Trouble(_)
            | LabelKind::Leader
            | LabelKind::Replica
            | LabelKind::Majority
            | LabelKind::Minority
            | LabelKind::Circled
            | LabelKind::Number
            | LabelKind::More
            | LabelKind::Blocked
            | LabelKind::Unsubmitted
    );
    (is_attached || !overlay.subjects.iter().any(|subject| subject.intersects(rect))).then_some(Placed {
        kind,
        words: words.to_owned(),
        font,
        rect,
        target: label.target,
    })
}

fn show(painter: &Painter, label: &Placed, palette: Palette, colors: &UiColors) {
    let Placed { kind, words, font, rect, target } = label;
    match *kind {
        LabelKind::Trouble(health) => {
            let tag = group("div.trouble", [text("b", words)])
                .with(mark_of(health).map(|mark| mark_icon(mark, colors)));
            return label_scene(painter.ctx(), *rect, tag.length("--size", font.size));
        }
        LabelKind::Pointer if let Some(target) = *target => {
            let foot = rect.right_bottom() + vec2(-6.0, 2.0);
            painter.line(
                vec![foot, pos2(foot.x, target.y), target],
                Stroke::new(1.2, UiColors::of_theme(egui::Theme::Dark).muted),
            );
        }
        LabelKind::Bracket if let Some(bottom) = *target => {
            let (top, back) = (pos2(bottom.x, 2.0 * rect.center().y - bottom.y), vec2(4.0, 0.0));
            painter.line(vec![top, top - back, bottom - back, bottom], Stroke::new(1.2, colors.muted));
        }
        LabelKind::Aside if let Some(target) = *target => {
            painter
                .line_segment([rect.left_center() - vec2(4.0, 0.0), target], Stroke::new(1.2, colors.muted));
            painter.circle(target, 3.0, Color32::WHITE, Stroke::new(1.0, Color32::BLACK));
        }
        _ => {}
    }
    let ink = match kind {
        LabelKind::Leader => colors.leader_text,
        LabelKind::OnPart(Surface::Plain) => UiColors::of_theme(egui::Theme::Dark).text,
        LabelKind::Majority => colors.ok,
        LabelKind::Minority | LabelKind::Blocked | LabelKind::Unsubmitted => colors.bad,
        LabelKind::Circled | LabelKind::Number => colors.info,
        LabelKind::OnPart(Surface::Silver) => Color32::BLACK,
        LabelKind::OnPart(Surface::Job(color)) => {
            ink_on(UiColors::of_theme(egui::Theme::Dark).job(palette, *color))
        }
        LabelKind::Replica | LabelKind::Head | LabelKind::More => colors.text,
        _ => colors.muted,
    };
    let anchor = match kind {
        LabelKind::Pointer | LabelKind::Bracket | LabelKind::Row => Align::Max,
        LabelKind::Leader | LabelKind::Replica | LabelKind::Aside | LabelKind::Unsubmitted => Align::Min,
        _ => Align::Center,
    };
    // A thin outline in the background's color keeps the text readable over lines.
    let outline = (!matches!(kind, LabelKind::OnPart(_))).then_some("");
    label_scene(
        painter.ctx(),
        *rect,
        picture_text(words, font, ink, anchor).set_some("data-outlined", outline),
    );
}

const fn mark_of(health: Health) -> Option<Mark> {
    match health {
        Health::Up => None,
        Health::Draining => Some(Mark::Draining),
        Health::Drained => Some(Mark::Drained),
        Health::Suspect => Some(Mark::Suspect),
        Health::Fenced => Some(Mark::Fence),
        Health::Down => Some(Mark::Cross),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The labels of three replicas that are `step` pixels apart and end at y = 100, with a name to their left.
    fn painted(step: f32) -> Vec<(String, Rect)> {
        let x = |index: u8| 200.0 + step * f32::from(index);
        let replicas = [0, 1, 2]
            .map(|index| Rect::from_x_y_ranges(x(index) - 0.4 * step..=x(index) + 0.4 * step, 70.0..=100.0));
        let label = |x, y, words: &str, kind| ScreenLabel {
            at: pos2(x, y),
            words: words.to_owned(),
            kind,
            room: f32::INFINITY,
            target: None,
        };
        let labels = [
            label(x(0), 60.0, "Down", LabelKind::Replica),
            label(x(1), 60.0, "Leader", LabelKind::Leader),
            label(x(0) - 10.0, 80.0, "Control plane", LabelKind::Row),
        ];
        let ctx = egui::Context::default();
        ctx.set_fonts(crate::fonts::definitions());
        let mut painted = Vec::new();
        let output = ctx.run_ui(egui::RawInput::default(), |ui| {
            let mut overlay = Overlay::new(ui.ctx(), Rect::from_x_y_ranges(0.0..=400.0, 0.0..=200.0));
            overlay.subjects = replicas.to_vec();
            painted = overlay.names(&labels, Palette::Kinds);
        });
        output.drop_without_applying_deltas();
        painted
    }

    #[test]
    fn labels_keep_off_the_replicas_and_make_way_for_the_leader() {
        let texts = |step| painted(step).into_iter().map(|(text, _)| text).collect::<Vec<_>>();
        assert_eq!(texts(60.0), ["Leader", "Down"]);
        assert_eq!(texts(20.0), ["Leader", "Control plane"]);
    }
}
