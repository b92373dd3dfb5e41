//! One caption: its words, what it points at, and what it is about.

use glam::Vec3;
use switchyard_model::SimTime;

use crate::mark::Mark;
use crate::scene_state::Thing;

/// Seconds to find a caption, and to read each of its words (240 a minute).
const NOTICE_SECS: f64 = 1.0;
const WORD_SECS: f64 = 0.25;

/// What a caption is about, the most urgent first. One caption of each topic is shown at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// The answer to "what is this?".
    Explanation,
    /// A lab points at something.
    Pointer,
    RunsTwice,
    Election,
    Requeue,
    CutOffNodes,
    DeadNodes,
    CutOffReplicas,
    DeadReplicas,
    NodeNews,
    SilentFault,
    Storage,
    Accounting,
    Setting,
    Baseline,
    Promise,
    HalfStarted,
    Backfill,
    TimeLimit,
    FirstInLine,
}

impl Topic {
    /// Whether it comes up all the time in a healthy cluster.
    pub fn is_routine(self) -> bool {
        self >= Topic::Promise
    }

    /// Whether it is told even while a lab points at something.
    pub(super) fn is_urgent(self) -> bool {
        self <= Topic::Requeue
    }
}

/// What a caption's line leads to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Anchor {
    Thing(Thing),
    Point(Vec3),
}

/// How long a caption is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lifetime {
    /// It tells of an event: until it is read.
    Event,
    /// It tells of a state: until it is read, a while longer if that lasts, and whenever time stands still.
    State,
    /// As long as its state lasts, and until it is read.
    Lasting,
    /// Just as long as its state lasts: what follows it repeats it.
    Live,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    pub topic: Topic,
    pub anchor: Anchor,
    pub lifetime: Lifetime,
    pub title: String,
    /// Why, or what follows from it; may be empty.
    pub body: String,
    pub mark: Option<Mark>,
    /// Votes that are in, and that are needed.
    pub votes: Option<(usize, usize)>,
    /// When it was last true, if the world has moved on while it is read.
    pub as_of: Option<SimTime>,
}

impl Caption {
    pub(super) fn new(topic: Topic, thing: Thing, title: &str, body: &str) -> Self {
        Caption {
            topic,
            anchor: Anchor::Thing(thing),
            lifetime: Lifetime::State,
            title: title.to_owned(),
            body: body.to_owned(),
            mark: None,
            votes: None,
            as_of: None,
        }
    }

    /// A lab's words at a thing; their first sentence is the title.
    pub fn pointer(thing: Thing, words: &str) -> Self {
        Self::of_text(Topic::Pointer, thing, words)
    }

    pub(super) fn of_text(topic: Topic, thing: Thing, text: &str) -> Self {
        let (title, body) = text.split_at(text.find(". ").map_or(text.len(), |stop| stop + 1));
        Self::new(topic, thing, title, body.trim_start())
    }

    pub(super) fn marked(self, mark: Mark) -> Self {
        Caption { mark: Some(mark), ..self }
    }

    pub(super) fn with_lifetime(self, lifetime: Lifetime) -> Self {
        Caption { lifetime, ..self }
    }

    /// All its words.
    pub fn text(&self) -> String {
        format!("{} {}", self.title, self.body).trim_end().to_owned()
    }

    /// Whether a screen reader hears it. Acts and elections are announced anyway, and routine would never end.
    pub fn is_spoken(&self) -> bool {
        match self.topic {
            Topic::Election => self.lifetime == Lifetime::Lasting,
            Topic::DeadReplicas | Topic::Setting | Topic::Baseline => false,
            topic => !topic.is_routine(),
        }
    }

    /// How long it takes to read.
    pub fn reading_secs(&self) -> f64 {
        let words = self.title.split(' ').count() + self.body.split(' ').count();
        NOTICE_SECS + WORD_SECS * words as f64
    }
}
