//! The words that the page adds to every lab. A lab can replace them, so that it can be written in any language.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Deserialize;

/// The key of each phrase in a lab file, and its English.
pub const PHRASES: [(&str, &str); 22] = [
    ("next", "Next"),
    ("back", "Back"),
    ("continue", "Continue"),
    ("play", "Play"),
    ("pause", "Pause"),
    ("skip_ahead", "Skip ahead"),
    ("skip_question", "Skip the question"),
    ("skip_challenge", "Skip the challenge"),
    ("test_yourself", "Test yourself"),
    ("your_answer", "Your answer"),
    ("correct_answer", "Correct answer"),
    ("show_answer", "Show the answer"),
    ("tried", "tried"),
    ("undo", "Undo"),
    ("start_over", "Start over"),
    ("further_reading", "Further reading"),
    ("measured", "Measured"),
    ("show_command", "Show the command"),
    ("left_lab", "You have left the lab's scenario. Feel free to explore."),
    ("return_to_lab", "Return to the lab"),
    ("all_labs", "All labs"),
    ("exit", "Exit lab"),
];
const MOST_CHARACTERS: usize = 100;

/// Pairs of an English phrase and its replacement.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(try_from = "BTreeMap<String, String>")]
pub struct Phrases(Arc<[(&'static str, String)]>);

impl TryFrom<BTreeMap<String, String>> for Phrases {
    type Error = String;

    fn try_from(written: BTreeMap<String, String>) -> Result<Self, String> {
        let check = |(key, text): (String, String)| {
            let Some((_, english)) = PHRASES.iter().find(|(known, _)| *known == key) else {
                let keys = PHRASES.map(|(key, _)| key).join(", ");
                return Err(format!("unknown phrase \"{key}\"; choose one of {keys}"));
            };
            if text.trim().is_empty() || text.chars().count() > MOST_CHARACTERS {
                return Err(format!("the phrase \"{key}\" must have 1 to {MOST_CHARACTERS} characters"));
            }
            Ok((*english, text))
        };
        written.into_iter().map(check).collect::<Result<_, _>>().map(Phrases)
    }
}

impl Phrases {
    /// The lab's replacement for this text, or else the text itself.
    pub fn get<'a>(&'a self, english: &'a str) -> &'a str {
        self.0.iter().find(|(known, _)| *known == english).map_or(english, |(_, own)| own)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
