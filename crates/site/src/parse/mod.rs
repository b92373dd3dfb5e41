//! Parsers for the formats and values that cluster files and job traces have in common.

pub mod constraints;
pub mod entries;
pub mod json;
mod stamps;
pub(crate) mod yaml;

pub use stamps::stamp;

/// Longer texts are cut in messages.
const SHOWN_CHARS: usize = 60;

/// `text` in one line and short enough for a message.
pub fn shown(text: &str) -> String {
    let mut chars = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let mut short: String = chars.by_ref().take(SHOWN_CHARS).collect();
    if chars.next().is_some() {
        short.push('…');
    }
    short
}
