//! What the live region says, and when: what matters, once, and no faster than it can be spoken.

mod scene;
#[cfg(test)]
mod tests;
mod watch;

pub use scene::describe_scene;
pub use watch::Seen;

/// A sentence waits this long for a newer one of its topic: a request and its effect are one announcement. In seconds, as all times here.
const GATHER: f64 = 0.25;
/// The least time between two sentences.
const PAUSE: f64 = 1.0;
const WORDS_PER_SECOND: f64 = 4.0;
/// Background news that could not be told within this time is dropped.
const STALE: f64 = 8.0;
/// For this long, news that differs only in its numbers is not told again.
const REMEMBERED: f64 = 60.0;

/// What a sentence is about; the most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// What was done to the cluster.
    Act,
    /// A refusal, a result, a changed setting.
    Answer,
    Lab,
    Leader,
    Baseline,
    /// A broken invariant.
    Safety,
    Caption,
    /// What befalls nodes, disks and jobs.
    Trouble,
}

#[derive(Debug)]
struct Waiting {
    topic: Topic,
    text: String,
    since: f64,
}

/// The sentences that wait to be spoken: at most one for each topic.
#[derive(Debug, Default)]
pub struct Announcer {
    waiting: Vec<Waiting>,
    /// Recent sentences without their digits, and when they were told.
    told: Vec<(String, f64)>,
    pause_until: f64,
    speaks_until: f64,
}

impl Announcer {
    /// Queues a sentence in the place of an older one of its topic.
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
            Some(waiting) => text.clone_into(&mut waiting.text),
            None => self.waiting.push(Waiting { topic, text: text.to_owned(), since: now }),
        }
    }

    /// Brings a caption that is waiting its turn up to date, or withdraws it if it has left the screen.
    pub fn revise_caption(&mut self, text: impl FnOnce() -> Option<String>) {
        if let Some(place) = self.waiting.iter().position(|waiting| waiting.topic == Topic::Caption) {
            let waiting = self.waiting.remove(place);
            self.waiting.extend(text().map(|text| Waiting { text, ..waiting }));
        }
    }

    /// Forgets the news of a run that has been replaced.
    pub fn new_run(&mut self) {
        self.waiting.retain(|waiting| matches!(waiting.topic, Topic::Answer | Topic::Lab));
        self.told.clear();
    }

    /// The sentence to speak now. Only what the visitor has asked for may follow before the last one has ended.
    pub fn take(&mut self, now: f64) -> Option<String> {
        self.waiting.retain(|waiting| waiting.topic < Topic::Caption || now - waiting.since < STALE);
        let (place, first) = self.waiting.iter().enumerate().min_by_key(|(_, waiting)| waiting.topic)?;
        if now < self.pause_until.max(first.since + GATHER)
            || (first.topic > Topic::Lab && now < self.speaks_until)
        {
            return None;
        }
        let text = self.waiting.remove(place).text;
        self.pause_until = now + PAUSE;
        self.speaks_until = now + text.split_whitespace().count() as f64 / WORDS_PER_SECOND;
        self.told.push((without_digits(&text), now));
        Some(text)
    }
}

fn without_digits(text: &str) -> String {
    text.chars().filter(|c| !c.is_ascii_digit()).collect()
}
