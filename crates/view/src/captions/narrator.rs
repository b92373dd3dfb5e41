//! Keeps each caption on screen until it can have been read, however fast the simulation runs.

use super::caption::{Caption, Focus, Topic};

/// A caption stays at least this long, in seconds.
pub const LEAST_SECS: f64 = 4.0;

/// What the reader is doing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reader {
    /// Whether the simulation is playing. While it is paused, the caption always describes the moment on screen.
    pub playing: bool,
    /// Whether the pointer rests on the caption.
    pub hovering: bool,
    /// Whether they have just acted or jumped in time, and so expect a new caption at once.
    pub interrupts: bool,
}

#[derive(Clone, Debug, Default)]
pub struct Narrator {
    shown: Caption,
    /// How long its topic and its wording have been on screen.
    topic_secs: f64,
    wording_secs: f64,
}

impl Narrator {
    /// Offers the caption that fits the world `wall_secs` after the last call. Returns whether a new topic began.
    pub fn update(&mut self, mut wanted: Caption, reader: Reader, wall_secs: f64) -> bool {
        if reader.playing {
            self.topic_secs += wall_secs;
            self.wording_secs += wall_secs;
        }
        let is_new = reader.interrupts || wanted.topic != self.shown.topic;
        // The explanation waits until the body has been read, unless the visitor came here by seeking during a pause.
        let played_secs = if is_new { 0.0 } else { self.topic_secs };
        if let Some(reversal) = wanted
            .reversal
            .as_ref()
            .filter(|_| played_secs >= LEAST_SECS || !reader.playing && played_secs == 0.0)
        {
            reversal.clone_into(&mut wanted.body);
        }
        let is_reworded = is_new || wanted.topic.is_timed() && wanted.wording() != self.shown.wording();
        let is_read = self.wording_secs >= LEAST_SECS && !reader.hovering;
        let may_go = is_read || reader.interrupts || !reader.playing || self.shown.topic == Topic::Headline;
        if is_new && !may_go {
            return false;
        }
        if is_new {
            self.topic_secs = 0.0;
        }
        if is_reworded && may_go {
            self.wording_secs = 0.0;
        } else if is_reworded {
            (wanted.title, wanted.body) =
                (std::mem::take(&mut self.shown.title), std::mem::take(&mut self.shown.body));
        }
        self.shown = wanted;
        if self.shown.focus.secs.is_some_and(|secs| self.topic_secs >= secs) {
            self.shown.focus = Focus::default();
        }
        is_new
    }

    pub const fn shown(&self) -> &Caption {
        &self.shown
    }
}
