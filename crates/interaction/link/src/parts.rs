//! The parts of the link format that assignments and submissions share with it.

use std::sync::Arc;

use switchyard_actions::fragment::{MOST_CHARS, Spelling};
use switchyard_lessons::lab::{Lab, Move};

use super::limits::{self, MOST_INFLATED, TOO_LARGE, TOO_LONG};
use super::packing::{deflate, inflate, repaired_pairs};
use super::values::{lab_move, move_text};
use super::{Base, Link, LinkError, Origin};

/// A fragment with `text` compressed under one key.
///
/// # Errors
/// When it would be too long to open.
pub fn pack(key: &str, text: &str) -> Result<String, LinkError> {
    // The version comes last because chat programs take a final - or _ for punctuation.
    let fragment = format!("{key}={}&v=1", deflate(text));
    match (text.len() > MOST_INFLATED, fragment.len() > MOST_CHARS) {
        (true, _) => Err(TOO_LARGE),
        (_, true) => Err(TOO_LONG),
        _ => Ok(fragment),
    }
}

/// The reverse of [`pack`].
///
/// # Errors
/// When the key is missing or damaged.
pub fn unpack(key: &str, fragment: &str) -> Result<String, LinkError> {
    inflate(&repaired_pairs(fragment)?.into_iter().rfind(|pair| pair.0 == key).ok_or(LinkError::Damaged)?.1)
}

/// Each move as the key `path` spells it in format 1.
pub fn write_moves(moves: &[Move]) -> Vec<String> {
    moves.iter().map(|one| move_text(one, Spelling::Stored)).collect()
}

impl Link {
    /// The link to the first step of a lab file.
    pub fn to_lab(lab: Arc<Lab>) -> Link {
        Link {
            origin: Origin { base: Base::LabFile(lab), ..Origin::default() },
            questions: true,
            ..Link::default()
        }
    }
}

/// The reverse of [`write_moves`].
///
/// # Errors
/// When a move is malformed, or the moves exceed the limits of links.
pub fn read_moves(moves: &[String]) -> Result<Vec<Move>, LinkError> {
    let read = |text: &String| {
        lab_move(text, Spelling::Stored)
            .ok_or_else(|| LinkError::value("path", text, "a move, such as n or a1"))
    };
    let link = Link { path: moves.iter().map(read).collect::<Result<_, _>>()?, ..Link::default() };
    limits::check(&link).map(|()| link.path)
}
