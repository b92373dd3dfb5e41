//! Looks up the reason that Slurm gives for a job's state, however it was printed.
//!
//! `scontrol` prints underscores in place of spaces, some reasons end in details, and `squeue` truncates long ones.

use super::limit_reasons::LimitReason;
use super::reason_table::{Entry, REASONS, RELEASED_BY_OWNER};

/// A truncated reason needs this many letters to be recognized.
const LETTERS_MIN: usize = 5;

/// What it takes to clear a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReasonKind {
    /// `scontrol release` clears it.
    Hold,
    /// It is about the nodes, queue or limits of the job's partition, so it says nothing about another partition.
    Partition,
    /// The job's partition doesn't accept its account, QOS or user.
    Access,
    /// The job can never run as it was submitted.
    Invalid,
    /// Any other reason, or none.
    Other,
}

impl ReasonKind {
    /// The standard spelling of a reason that may be truncated or have details. `None` for most limits, and for unknown text.
    pub fn spelling(reason: &str) -> Option<&'static str> {
        entry(reason)?.0.first().copied()
    }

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
pub struct ReasonHelp {
    /// What it means, as a clause.
    pub meaning: String,
    /// What the job's user can do, in full sentences.
    pub next_step: String,
}

impl ReasonHelp {
    /// Explains the reason of the job with this ID. Returns `None` for text that isn't one of Slurm's own reasons.
    pub fn of(reason: &str, job: &str) -> Option<ReasonHelp> {
        let is_hold = ReasonKind::of(reason) == ReasonKind::Hold;
        let (meaning, step) = match (entry(reason), LimitReason::of(reason)) {
            (Some(&(_, _, meaning, step)), _) => (meaning.to_owned(), step),
            (_, Some(limit)) => (limit.meaning, limit.next_step),
            _ if is_hold => ("it is held".to_owned(), ""),
            _ => return None,
        };
        let mut next_step = step.replace("JOB", job);
        if is_hold {
            next_step = format!("{next_step} {}", Self::release(reason, job)).trim_start().to_owned();
        }
        Some(ReasonHelp { meaning, next_step })
    }

    /// A sentence that says who can release a job that is held for this reason, and how.
    pub fn release(reason: &str, job: &str) -> String {
        let is_own = ReasonKind::spelling(reason).is_some_and(|name| RELEASED_BY_OWNER.contains(&name));
        let who = if is_own { "The job's owner" } else { "An operator" };
        format!("{who} can lift the hold with `scontrol release {job}`.")
    }
}

fn letters(text: &str) -> impl Iterator<Item = u8> {
    text.bytes()
        .filter(|byte| byte.is_ascii_alphanumeric() || *byte == b'/')
        .map(|byte| byte.to_ascii_lowercase())
}

/// The table's spelling of a description that has a name or a number in the middle.
fn with_variable_part(reason: &str) -> Option<&'static str> {
    let (first, rest) = reason.split_once([' ', '_'])?;
    let mut words = rest.rsplit([' ', '_']);
    match (first, words.next()?, words.next()) {
        ("uid", ..) if rest.starts_with(|letter: char| letter.is_ascii_digit()) => {
            let given = letters(rest).skip_while(u8::is_ascii_digit);
            given.zip(letters("not in group")).all(|(a, b)| a == b).then_some("uid not in group permitted")
        }
        ("Reservation", last, Some("is")) if "invalid".starts_with(last) => Some("ReservationInvalid"),
        ("Reservation", last, verb)
            if last == "deleted" || verb == Some("was") && "deleted".starts_with(last) =>
        {
            Some("ReservationDeleted")
        }
        _ => None,
    }
}

/// The entry that shares the most letters with the reason, of those where one is the start of the other.
pub(super) fn entry(reason: &str) -> Option<&'static Entry> {
    if reason.len() < LETTERS_MIN {
        return None;
    }
    let reason = with_variable_part(reason).unwrap_or(reason);
    if let Some(exact) = REASONS.iter().find(|(names, ..)| names.contains(&reason)) {
        return Some(exact);
    }
    let (mut best, mut best_score) = (None, (LETTERS_MIN - 1, true, true));
    for entry in REASONS {
        for name in entry.0.iter().filter(|name| letters(name).zip(letters(reason)).all(|(a, b)| a == b)) {
            let (whole, given) = (letters(name).count(), letters(reason).count());
            // A code is more common than a description that starts the same way.
            let score = (whole.min(given), whole <= given, !name.contains(' '));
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
