//! Collects the assumptions made while reading a snapshot. Each is recorded once, with what it applies to.

use super::gaps::{Affects, GapKind, Gaps};
use crate::parse::shown;

const EXAMPLES: usize = 3;

#[derive(Debug, Default)]
pub(super) struct Assumptions {
    all: Vec<Assumption>,
    pub(super) gaps: Gaps,
    pub(super) unread_jobs: Vec<String>,
    /// Made-up nodes that no answer is based on, so nothing is recorded about them.
    pub(super) unused_nodes: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sentence {
    pub(super) text: &'static str,
    /// Whether it makes the whole forecast unreliable.
    pub(super) is_caution: bool,
}

impl From<&'static str> for Sentence {
    fn from(text: &'static str) -> Self {
        Sentence { text, is_caution: false }
    }
}

#[derive(Debug)]
struct Assumption {
    sentence: Sentence,
    examples: Vec<String>,
    more: u64,
    of_jobs: bool,
}

impl Assumptions {
    /// Records an assumption about the whole snapshot. Omit the sentence's final period.
    pub(super) fn say(&mut self, sentence: impl Into<Sentence>) {
        self.about(sentence, "");
    }

    /// Records an assumption about one node or name.
    pub(super) fn about(&mut self, sentence: impl Into<Sentence>, example: &str) {
        if !self.unused_nodes.iter().any(|node| node == example) {
            self.add(sentence.into(), example, false);
        }
    }

    /// Records an assumption about one job, marked so that its ID doesn't read as a count.
    pub(super) fn about_job(&mut self, sentence: impl Into<Sentence>, label: &str) {
        self.add(sentence.into(), label, true);
    }

    /// Something that belongs in the headline of the affected jobs. `command` supplies the missing facts, and may be empty.
    pub(super) fn gap(&mut self, kind: GapKind, affects: Affects<'_>, sentence: &str, command: &'static str) {
        self.gaps.add(kind, affects, sentence, command);
    }

    /// A fact that the files lack. `command` supplies it, and may be empty.
    pub(super) fn missing(&mut self, affects: Affects<'_>, sentence: &str, command: &'static str) {
        self.gap(GapKind::Missing, affects, sentence, command);
    }

    /// Records that some jobs in the files weren't read, which every headline has to say. Omit the final period.
    pub(super) fn unread(&mut self, sentence: &str) {
        self.unread_jobs.push(format!("{sentence}."));
    }

    /// A request or setting that the simulation doesn't follow. `what` continues "The simulation doesn't model".
    pub(super) fn unmodeled(&mut self, affects: Affects<'_>, what: &str) {
        self.gap(GapKind::Unmodeled, affects, &format!("The simulation doesn't model {what}"), "");
    }

    fn add(&mut self, sentence: Sentence, example: &str, of_jobs: bool) {
        let place = self.all.iter().position(|known| known.sentence == sentence).unwrap_or_else(|| {
            self.all.push(Assumption { sentence, examples: Vec::new(), more: 0, of_jobs });
            self.all.len() - 1
        });
        let known = &mut self.all[place];
        if example.is_empty() || known.examples.iter().any(|one| one == example) {
            return;
        }
        match known.examples.len() {
            EXAMPLES => known.more += 1,
            _ => known.examples.push(shown(example)),
        }
    }

    pub(super) fn sentences(&self) -> Vec<String> {
        self.all.iter().map(Assumption::words).collect()
    }

    pub(super) fn cautions(&self) -> Vec<String> {
        self.all.iter().filter(|one| one.sentence.is_caution).map(Assumption::words).collect()
    }
}

impl Assumption {
    fn words(&self) -> String {
        let Assumption { sentence: Sentence { text: sentence, .. }, examples, more, of_jobs } = self;
        let noun = match (examples.len(), of_jobs) {
            (0, _) => return format!("{sentence}."),
            (_, false) => "",
            (1, true) => "job ",
            (_, true) => "jobs ",
        };
        let more = if *more > 0 { format!(" and {more} more") } else { String::new() };
        format!("{sentence} ({noun}{}{more}).", examples.join(", "))
    }
}
