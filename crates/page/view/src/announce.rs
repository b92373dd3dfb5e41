//! Schedules announcements for the ARIA live region, without repeats and no faster than they can be spoken.

mod scene;
#[cfg(test)]
mod tests;
mod watch;

pub use scene::describe_scene;
pub use watch::Seen;

/// Debounce delay per topic, so that a request and its effect become one announcement. All times here are in seconds.
const GATHER: f64 = 0.25;
/// Minimum time between announcements.
const PAUSE: f64 = 1.0;
const WORDS_PER_SECOND: f64 = 4.0;
/// Background announcements are dropped after waiting this long.
const STALE: f64 = 8.0;
/// How long to suppress announcements that differ only in their numbers.
const REMEMBERED: f64 = 60.0;

/// Announcement topics, from most to least urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// An action on the cluster.
    Act,
    /// An error, a result or a changed setting.
    Answer,
    Lab,
    Leader,
    Baseline,
    /// A broken invariant.
    Safety,
    Caption,
    /// Node, disk and job failures.
    Trouble,
}

#[derive(Debug)]
struct Waiting {
    topic: Topic,
    text: String,
    /// A caption's supporting line, which is spoken only once in a run.
    explanation: String,
    since: f64,
}

/// The announcement queue, with at most one entry per topic.
#[derive(Debug, Default)]
pub struct Announcer {
    waiting: Vec<Waiting>,
    /// Recent announcements with their digits removed, and when they were made.
    told: Vec<(String, f64)>,
    /// The explanations that have been spoken in this run, without their digits.
    explained: Vec<String>,
    pause_until: f64,
    speaks_until: f64,
}

impl Announcer {
    /// Queues an announcement, replacing any older one on the same topic.
    pub fn offer(&mut self, topic: Topic, text: &str, now: f64) {
        self.told.retain(|(_, at)| now - at < REMEMBERED);
        let pattern = without_digits(text);
        if text.is_empty()
            || (matches!(topic, Topic::Safety | Topic::Trouble)
                && self.told.iter().any(|(told, _)| *told == pattern))
        {
            return;
        }
        match self.waiting.iter_mut().find(|waiting| waiting.topic == topic) {
            Some(waiting) => (waiting.text, waiting.explanation) = (text.to_owned(), String::new()),
            None => self.waiting.push(Waiting {
                topic,
                text: text.to_owned(),
                explanation: String::new(),
                since: now,
            }),
        }
    }

    /// Brings a caption that is waiting its turn up to date, or withdraws it if it has left the screen.
    pub fn revise_caption(&mut self, title_and_body: Option<(&str, &str)>) {
        if let Some(place) = self.waiting.iter().position(|waiting| waiting.topic == Topic::Caption) {
            let waiting = self.waiting.remove(place);
            let revised = |(title, body): (&str, &str)| Waiting {
                text: title.to_owned(),
                explanation: body.to_owned(),
                ..waiting
            };
            self.waiting.extend(title_and_body.map(revised));
        }
    }

    /// Discards announcements about the previous run.
    pub fn new_run(&mut self) {
        self.waiting.retain(|waiting| matches!(waiting.topic, Topic::Answer | Topic::Lab));
        self.told.clear();
        self.explained.clear();
    }

    /// The next announcement, if one is due. Only responses to the user may interrupt the previous one.
    pub fn take(&mut self, now: f64) -> Option<String> {
        self.waiting.retain(|waiting| waiting.topic < Topic::Caption || now - waiting.since < STALE);
        let (place, first) = self.waiting.iter().enumerate().min_by_key(|(_, waiting)| waiting.topic)?;
        if now < self.pause_until.max(first.since + GATHER)
            || (first.topic > Topic::Lab && now < self.speaks_until)
        {
            return None;
        }
        let Waiting { mut text, explanation, .. } = self.waiting.remove(place);
        let pattern = without_digits(&explanation);
        if !explanation.is_empty() && !self.explained.contains(&pattern) {
            self.explained.push(pattern);
            text.extend([" ", &explanation]);
        }
        self.pause_until = now + PAUSE;
        self.speaks_until = now + text.split_whitespace().count() as f64 / WORDS_PER_SECOND;
        self.told.push((without_digits(&text), now));
        Some(text)
    }
}

fn without_digits(text: &str) -> String {
    text.chars().filter(|c| !c.is_ascii_digit()).collect()
}
