//! Collects what is assumed: each sentence once, with what it concerns.

use crate::error::shown;

const EXAMPLES: usize = 3;

#[derive(Debug, Default)]
pub(super) struct Assumptions(Vec<Assumption>);

#[derive(Debug)]
struct Assumption {
    sentence: &'static str,
    examples: Vec<String>,
    more: u64,
}

impl Assumptions {
    /// Something about the snapshot as a whole. Sentences come without their full stop.
    pub(super) fn say(&mut self, sentence: &'static str) {
        self.about(sentence, "");
    }

    /// Something about one job, node or name.
    pub(super) fn about(&mut self, sentence: &'static str, example: &str) {
        let place = self.0.iter().position(|known| known.sentence == sentence).unwrap_or_else(|| {
            self.0.push(Assumption { sentence, examples: Vec::new(), more: 0 });
            self.0.len() - 1
        });
        let known = &mut self.0[place];
        if example.is_empty() || known.examples.iter().any(|one| one == example) {
            return;
        }
        match known.examples.len() {
            EXAMPLES => known.more += 1,
            _ => known.examples.push(shown(example)),
        }
    }

    pub(super) fn sentences(&self) -> Vec<String> {
        let sentence =
            |Assumption { sentence, examples, more }: &Assumption| match (examples.join(", "), more) {
                (examples, _) if examples.is_empty() => format!("{sentence}."),
                (examples, 0) => format!("{sentence} ({examples})."),
                (examples, _) => format!("{sentence} ({examples} and {more} more)."),
            };
        self.0.iter().map(sentence).collect()
    }
}
