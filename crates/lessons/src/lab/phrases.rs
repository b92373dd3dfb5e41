//! The words that the page adds to every lab. A lab can replace them, so that it can be written in any language.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Deserialize;

macro_rules! phrases {
    ($($name:ident: $key:literal, $english:literal;)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Phrase { $($name),* }

        /// Each phrase, its key in a lab file, and its English.
        pub const PHRASES: &[(Phrase, &str, &str)] = &[$((Phrase::$name, $key, $english)),*];
    };
}

phrases! {
    Next: "next", "Next";
    Back: "back", "Back";
    Continue: "continue", "Continue";
    Play: "play", "Play";
    Pause: "pause", "Pause";
    SkipAhead: "skip_ahead", "Skip ahead";
    SkipQuestion: "skip_question", "Skip the question";
    SkipChallenge: "skip_challenge", "Skip the challenge";
    TestYourself: "test_yourself", "Test yourself";
    YourAnswer: "your_answer", "Your answer";
    CorrectAnswer: "correct_answer", "Correct answer";
    ShowAnswer: "show_answer", "Show the answer";
    Tried: "tried", "tried";
    Undo: "undo", "Undo";
    StartOver: "start_over", "Start over";
    FurtherReading: "further_reading", "Further reading";
    Measured: "measured", "Measured";
    ShowCommand: "show_command", "Show the command";
    LeftLab: "left_lab", "You have left the lab's scenario. Feel free to explore.";
    ReturnToLab: "return_to_lab", "Return to the lab";
    AllLabs: "all_labs", "All labs";
    Exit: "exit", "Exit lab";
}

impl Phrase {
    pub(super) fn with_key(key: &str) -> Option<Phrase> {
        PHRASES.iter().find(|row| row.1 == key).map(|row| row.0)
    }

    pub(super) const fn english(self) -> &'static str {
        PHRASES[self as usize].2
    }
}

const MOST_CHARACTERS: usize = 100;

/// Pairs of a phrase and its replacement.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(try_from = "BTreeMap<String, String>")]
pub struct Phrases(Arc<[(Phrase, String)]>);

impl TryFrom<BTreeMap<String, String>> for Phrases {
    type Error = String;

    fn try_from(written: BTreeMap<String, String>) -> Result<Self, String> {
        let check = |(key, text): (String, String)| {
            let Some(phrase) = Phrase::with_key(&key) else {
                let keys = PHRASES.iter().map(|row| row.1).collect::<Vec<_>>().join(", ");
                return Err(format!("unknown phrase \"{key}\"; choose one of {keys}"));
            };
            if text.trim().is_empty() || text.chars().count() > MOST_CHARACTERS {
                return Err(format!("the phrase \"{key}\" must have 1 to {MOST_CHARACTERS} characters"));
            }
            Ok((phrase, text))
        };
        written.into_iter().map(check).collect::<Result<_, _>>().map(Phrases)
    }
}

impl Phrases {
    fn replacement(&self, phrase: Phrase) -> Option<&str> {
        self.0.iter().find(|(known, _)| *known == phrase).map(|(_, own)| own.as_str())
    }

    /// The phrase in the lab's language.
    pub fn get(&self, phrase: Phrase) -> &str {
        self.replacement(phrase).unwrap_or(phrase.english())
    }

    /// A control's text in the lab's language.
    pub fn label<'a>(&'a self, control: &'a super::Control) -> &'a str {
        control.phrase.and_then(|phrase| self.replacement(phrase)).unwrap_or(&control.text)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
