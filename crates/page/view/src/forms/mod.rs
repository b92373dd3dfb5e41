//! The forms in which a visitor submits a job or reserves nodes. Each shows the Slurm command that does the same.

mod job;
mod reservation;

pub use job::{JobDraft, JobForm, JobProblems, ProfileChoice, SizeUnit};
pub use reservation::{ReservationDraft, ReservationForm, ReservationProblems};
use switchyard_controls::intent::Intent;
pub use switchyard_controls::location::FormKind;
use switchyard_model::SimDuration;
use switchyard_settings::duration::parse_time_limit;
use switchyard_sim::World;

/// What the open form needs to know about the cluster.
#[derive(Clone, Debug, PartialEq)]
pub enum FormView {
    Job(JobForm),
    Reservation(ReservationForm),
}

impl FormView {
    pub fn of(world: &World, kind: FormKind) -> Self {
        match kind {
            FormKind::Job => FormView::Job(JobForm::of(world)),
            FormKind::Reservation => FormView::Reservation(ReservationForm::of(world)),
        }
    }
}

/// A form that is filled in correctly.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    /// What will happen, in a sentence.
    pub summary: String,
    /// The line that does the same in the terminal.
    pub command_line: String,
    /// What the form's button sends. The last intent closes the form.
    pub intents: Vec<Intent>,
}

const YEAR: SimDuration = SimDuration::from_secs(365 * 86_400);

/// `45 min`, `1.5 h`, `2 d`, or one of Slurm's formats, in which a bare number means minutes.
fn parse_duration(text: &str) -> Result<SimDuration, String> {
    match parse_time_limit(text).ok() {
        Some(duration) if duration > YEAR => Err("The maximum is 365 days.".to_owned()),
        Some(duration) => Ok(duration),
        None => Err("Enter a time such as 30 min, 2 h or 1:30:00.".to_owned()),
    }
}

/// Like [`parse_duration`], for something that must last a while.
fn parse_length(text: &str) -> Result<SimDuration, String> {
    match parse_duration(text)? {
        length if length < SimDuration::from_secs(60) => Err("Enter at least 1 minute.".to_owned()),
        length => Ok(length),
    }
}

/// A whole number from 1 up.
fn parse_count(text: &str) -> Result<u32, String> {
    let count = text.trim().replace(',', "").parse::<u64>().ok().filter(|count| *count > 0);
    count
        .map(|count| u32::try_from(count).unwrap_or(u32::MAX))
        .ok_or_else(|| "Enter a whole number, 1 or more.".to_owned())
}

/// `hours:minutes:seconds`, which Slurm's commands read.
fn slurm_text(duration: SimDuration) -> String {
    let secs = duration.as_micros() / 1_000_000;
    format!("{}:{:02}:{:02}", secs / 3_600, secs / 60 % 60, secs % 60)
}

fn needs_no_quotes(letter: char) -> bool {
    letter.is_alphanumeric() || "-_.".contains(letter)
}

/// A name as one word of a command line.
fn quoted(name: &str) -> String {
    if name.chars().all(needs_no_quotes) {
        name.to_owned()
    } else {
        format!("'{}'", name.replace('\'', r"'\''"))
    }
}

#[cfg(test)]
mod tests;
