//! Fits the inspector's headline and supporting line into the page's caption band.

use switchyard_actions::thing::Thing;
use switchyard_fabric::Part;

use super::InspectorView;

/// The most characters in a headline.
pub const HEADLINE_CHARS: usize = 60;
/// The most characters in a supporting line.
pub const DETAIL_CHARS: usize = 110;

pub(super) fn fits(text: &str, most: usize) -> bool {
    text.chars().count() <= most
}

/// Cuts a text that is too long after a word, and marks the cut.
fn shortened(text: &str, most: usize) -> String {
    let kept: String = text.chars().take(most - 1).collect();
    format!("{}…", kept.rsplit_once(' ').map_or(&*kept, |(words, _)| words))
}

impl InspectorView {
    /// Sets the headline to a sentence about the thing. `predicate` follows its name, unless the name is too long for that.
    pub(super) fn say(&mut self, predicate: impl AsRef<str>) {
        let (name, predicate) = (self.title.as_str(), predicate.as_ref());
        let (subject, generic) = match self.thing {
            Thing::Job(_) => (name, "This job"),
            Thing::Node(_) => (name, "This node"),
            Thing::Part(Part::NvLink(..)) => (name, "These NVLinks"),
            Thing::Slot(..) | Thing::Part(_) => (name, "This part"),
            Thing::Mig(..) => (name, "This MIG instance"),
            Thing::Leaf(_) => (name, "This switch"),
            Thing::Signal => ("The scheduler", "It"),
            _ => (name, "It"),
        };
        self.headline = format!("{subject} {predicate}.");
        if !fits(&self.headline, HEADLINE_CHARS) {
            self.headline = format!("{generic} {predicate}.");
        }
    }

    /// Names from the user's files can make either line too long. The full text then moves to the evidence.
    pub(super) fn fit_caption(&mut self) {
        for (line, most) in [(&mut self.detail, DETAIL_CHARS), (&mut self.headline, HEADLINE_CHARS)] {
            if !fits(line, most) {
                self.evidence = format!("{line} {}", self.evidence).trim_end().to_owned();
                *line = shortened(line, most);
            }
        }
    }
}
