//! Keeps labels from blinking and jumping while the visitor only watches.
//!
//! What a label points at changes with every job that starts or ends. So a label stays with its subject for as long as its text is
//! true of it, and then stays away for a while instead of moving on.

use switchyard_view::captions::{Anchor, Caption, Note, Topic};

use switchyard_cluster3d::camera::Projection;

/// How long a label stays away, in seconds.
const REST_SECS: f32 = 8.0;
/// A subject that moves less than this between two frames is taken to be the same one, in logical pixels.
const NEARBY: f32 = 24.0;

/// A label that was drawn.
struct Seen {
    /// Its text without the numbers, which may change.
    name: String,
    anchor: Option<Anchor>,
    subject: egui::Pos2,
}

#[derive(Default)]
pub(super) struct Steady {
    /// The labels of the last frame, and those of this one.
    before: Vec<Seen>,
    now: Vec<Seen>,
    /// The names that have left, and until when they stay away.
    resting: Vec<(String, f32)>,
    /// The caption and the camera of the last frame.
    view: Option<(Topic, Option<String>, Projection)>,
    /// Whether the visitor or the story has changed what is shown, so that any label may go anywhere.
    is_free: bool,
}

fn name_of(text: &str) -> String {
    text.chars().filter(|letter| letter.is_alphabetic()).collect()
}

impl Steady {
    /// Starts a frame at `secs` on the wall clock. Only a run that `plays` by itself is steadied.
    pub(super) fn begin(&mut self, secs: f32, caption: &Caption, projection: Projection, plays: bool) {
        // The words about the gap change with the first job in the queue, but their subject stays the same.
        let view = (caption.topic, (!caption.focus.shows_gap).then(|| caption.text()), projection);
        let left = self.before.iter().filter(|old| self.now.iter().all(|new| new.name != old.name));
        // The labels that made way for a new caption or another view haven't blinked.
        if !self.is_free {
            self.resting.extend(left.map(|old| (old.name.clone(), secs + REST_SECS)));
        }
        self.before = std::mem::take(&mut self.now);
        self.is_free = !plays || self.view.as_ref() != Some(&view);
        self.view = Some(view);
        self.resting.retain(|(_, until)| !self.is_free && secs < *until);
    }

    pub(super) const fn holds_places(&self) -> bool {
        !self.is_free
    }

    /// The anchor that the note had in the last frame, if its text is still true of that, and otherwise its own.
    pub(super) fn anchor(&self, note: &Note) -> Anchor {
        let name = name_of(&note.text);
        let mut earlier = self.before.iter().filter(|old| old.name == name).filter_map(|old| old.anchor);
        let kept =
            earlier.find(|anchor| matches!(anchor, Anchor::Thing(thing) if note.group.contains(thing)));
        kept.unwrap_or(note.anchor)
    }

    /// Whether a label may be drawn in this frame. One without an anchor has a fixed place.
    pub(super) fn allows(&self, text: &str, anchor: Option<Anchor>, subject: egui::Pos2) -> bool {
        let name = name_of(text);
        let mut earlier = self.before.iter().filter(|old| old.name == name).peekable();
        if self.is_free {
            true
        } else if earlier.peek().is_some() {
            earlier.any(|old| old.anchor == anchor || old.subject.distance(subject) < NEARBY)
        } else {
            self.resting.iter().all(|(resting, _)| *resting != name)
        }
    }

    pub(super) fn record(&mut self, text: &str, anchor: Option<Anchor>, subject: egui::Pos2) {
        self.now.push(Seen { name: name_of(text), anchor, subject });
    }
}
