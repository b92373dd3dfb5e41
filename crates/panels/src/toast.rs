//! What just happened, or why an intent was not granted: one line over the scene for a few seconds.

use egui::{CornerRadius, Frame, Margin, Stroke, Ui};
use switchyard_view::mark::Mark;

use crate::marks::mark_ui;
use crate::style::shadow;
use crate::ui_colours::UiColours;

/// How long a line stays, in seconds: at least, and for each character.
const STAYS: f64 = 5.0;
const READING: f64 = 0.03;
/// News must not hide an answer for so long.
const ANSWER_ALONE: f64 = 2.5;
/// Longer lines are broken.
const WIDEST: f32 = 520.0;

fn reading(words: &str) -> f64 {
    STAYS + READING * words.chars().count() as f64
}

/// The line, and until when it is shown.
#[derive(Clone, Debug, Default)]
pub struct Toast {
    line: Option<Line>,
}

#[derive(Clone, Debug)]
struct Line {
    words: String,
    mark: Option<Mark>,
    answer: bool,
    since: f64,
    until: f64,
}

impl Toast {
    /// Says what happened. `now` is the page's time in seconds.
    pub fn tell(&mut self, words: String, mark: Mark, now: f64) {
        if self.line.as_ref().is_some_and(|line| line.answer && now < line.since + ANSWER_ALONE) {
            return;
        }
        let until = now + reading(&words);
        self.line = Some(Line { words, mark: Some(mark), answer: false, since: now, until });
    }

    /// Answers an intent: why it was not granted, or what came of it.
    pub fn answer(&mut self, words: String, now: f64) {
        let until = now + reading(&words);
        self.line = Some(Line { words, mark: None, answer: true, since: now, until });
    }

    /// Another run has begun: only an answer of a moment ago can be about it.
    pub fn forget_old(&mut self, now: f64) {
        self.line.take_if(|line| !line.answer || now > line.since + ANSWER_ALONE);
    }

    /// Another line is another area: egui places an area by the size that it had before.
    pub(crate) fn id(&self) -> egui::Id {
        egui::Id::new(("toast", self.line.as_ref().map(|line| &line.words)))
    }

    pub(crate) fn is_answer(&self) -> bool {
        self.line.as_ref().is_some_and(|line| line.answer)
    }

    /// Whether there is something to show.
    pub fn is_shown(&self, now: f64) -> bool {
        self.line.as_ref().is_some_and(|line| now < line.until)
    }
}

/// The line.
pub(crate) fn toast_ui(ui: &mut Ui, toast: &Toast) {
    let Some(line) = &toast.line else { return };
    let colours = UiColours::of(ui);
    let edge = if line.answer { colours.info } else { colours.line };
    Frame::new()
        .fill(colours.panel)
        .stroke(Stroke::new(1.0, edge))
        .corner_radius(CornerRadius::same(6))
        .inner_margin(Margin::symmetric(12, 7))
        .shadow(shadow(colours))
        .show(ui, |ui| {
            ui.horizontal(|ui| {
                if let Some(mark) = line.mark {
                    mark_ui(ui, mark);
                }
                let room = (ui.ctx().content_rect().width() - 72.0).min(WIDEST);
                let font = egui::TextStyle::Body.resolve(ui.style());
                ui.label(ui.painter().layout(line.words.clone(), font, colours.text, room));
            });
        });
}
