//! Looks up the reason that Slurm gives for a job's state, however it was printed.
//!
//! `scontrol` prints underscores in place of spaces, some reasons end in details, and `squeue` truncates long ones.

use super::limit_reasons::LimitReason;
use super::reason_table::{Entry, REASONS};

/// A truncated reason needs this many letters to be recognized.
const LETTERS_MIN: usize = 5;

/// What it takes to clear a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReasonKind {
    /// `scontrol release` clears it.
    Hold,
    /// It is about the nodes, queue or limits of the job's partition, so it says nothing about another partition.
    Partition,
    /// The job's partition doesn't accept its account or QOS.
    Access,
    /// The job can never run as it was submitted.
    Invalid,
    /// Any other reason, or none.
    Other,
}

impl ReasonKind {
    /// The kind of a reason as Slurm prints it.
    pub fn of(reason: &str) -> ReasonKind {
        if let Some((_, kind, ..)) = entry(reason) {
            return *kind;
        }
        let text = reason.to_ascii_lowercase();
        if text.contains("held") || text.starts_with("jobhold") {
            ReasonKind::Hold
        } else {
            ReasonKind::Other
        }
    }
}

/// A reason in plain words.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReasonHelp {
    /// What it means, as a clause.
    pub meaning: String,
    /// What the job's user can do, in full sentences.
    pub next_step: String,
}

impl ReasonHelp {
    /// Explains the reason of the job with this ID. Returns `None` for text that isn't one of Slurm's own reasons.
    pub fn of(reason: &str, job: &str) -> Option<ReasonHelp> {
        let (meaning, step) = match (entry(reason), LimitReason::of(reason)) {
            (Some(&(_, _, meaning, step)), _) => (meaning.to_owned(), step),
            (_, Some(limit)) => (limit.meaning, limit.next_step),
            _ if ReasonKind::of(reason) == ReasonKind::Hold => {
                ("it is held".to_owned(), "`scontrol release JOB` lifts the hold.")
            }
            _ => return None,
        };
        Some(ReasonHelp { meaning, next_step: step.replace("JOB", job) })
    }
}

fn letters(text: &str) -> impl Iterator<Item = u8> {
    text.bytes()
        .filter(|byte| byte.is_ascii_alphanumeric() || *byte == b'/')
        .map(|byte| byte.to_ascii_lowercase())
}

/// The entry that shares the most letters with the reason, of those where one is the start of the other.
pub(super) fn entry(reason: &str) -> Option<&'static Entry> {
    if reason.len() < LETTERS_MIN {
        return None;
    }
    // This description has the reservation's name in the middle.
    let reason = if reason.starts_with("Reservation") && reason.ends_with("deleted") {
        "ReservationDeleted"
    } else {
        reason
    };
    if let Some(exact) = REASONS.iter().find(|(names, ..)| names.contains(&reason)) {
        return Some(exact);
    }
    let (mut best, mut best_score) = (None, (LETTERS_MIN - 1, true));
    for entry in REASONS {
        for name in entry.0.iter().filter(|name| letters(name).zip(letters(reason)).all(|(a, b)| a == b)) {
            let (whole, given) = (letters(name).count(), letters(reason).count());
            let score = (whole.min(given), whole <= given);
            // A truncated reason that ends before the comma only names the general code.
            if name.split_once(',').is_some_and(|(code, _)| given <= letters(code).count()) {
                continue;
            }
            if score > best_score {
                (best, best_score) = (Some(entry), score);
            } else if score == best_score && best != Some(entry) {
                best = None;
            }
        }
    }
    best
}
