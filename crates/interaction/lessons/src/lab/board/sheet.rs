//! The answer sheet: the student works out an exam question, fills in one answer for each row, and has them checked.
//!
//! A stored move is a row and a place. Place 0 is a blank. For a job, the place is its wait in hundredths of a minute,
//! plus 1. For a selected replica, it is the number of votes plus 1. The row after the last stands for checking.

use std::sync::Arc;

use switchyard_actions::words::{counted, listed};
use switchyard_controls::intent::LabIntent;
use switchyard_controls::scenes::{KeyError, raft};
use switchyard_exercises::job_table::{JobTable, Minutes, Schedule};
use switchyard_exercises::raft_by_hand::{Move, Session};
use switchyard_raft::PeerId;

use super::{Choice, NO_SUCH_MOVE, place_of, place_piece};

/// This is far beyond the longest wait in any table.
const LAST_PLACE: usize = 100_000_000;
/// The place of a replica that is selected, but whose votes haven't been entered.
const SELECTED: usize = 1;

#[derive(Debug)]
pub enum SheetQuestion {
    /// How long does each job wait?
    Waits(JobTable, Box<Schedule>),
    /// Which replicas could win the next election, and with how many votes? Without the votes, there would be few enough
    /// answers to try them all.
    Candidates(Box<Session>),
}

impl SheetQuestion {
    pub(super) fn waits(keys: &str) -> Result<Self, String> {
        check_keys(keys, &JobTable::KEYS)?;
        let table = JobTable::from_keys(keys)?;
        let schedule = table.schedule().ok_or("these jobs can't be run")?;
        Ok(Self::Waits(table, Box::new(schedule)))
    }

    pub(super) fn candidates(keys: &str) -> Result<Self, String> {
        check_keys(keys, &["logs", "names", "moves"])?;
        let session =
            raft::read(&|key| keys.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('=')));
        let mut session = session.map_err(|error| match error {
            KeyError::Value { key, found, expected } => format!("{key} must be {expected}, not \"{found}\""),
            KeyError::Other(clause) => clause,
        })?;
        // A message that arrives before the election could change the answer.
        session.make(Move::DropAll)?;
        Ok(Self::Candidates(Box::new(session)))
    }

    /// The correct place of each row.
    fn solution(&self) -> Vec<usize> {
        match self {
            Self::Waits(_, schedule) => schedule.waits.iter().map(|wait| wait.0 as usize + 1).collect(),
            Self::Candidates(session) => {
                let elections = session.group().peers().map(|peer| session.group().possible_votes(peer));
                elections
                    .map(|(voters, wins)| if wins { SELECTED + voters.count_ones() as usize } else { 0 })
                    .collect()
            }
        }
    }

    /// The place for the number in a row's field, if there is one.
    pub(super) fn place_for(&self, hundredths: Option<usize>) -> usize {
        match self {
            Self::Waits(..) => hundredths.map_or(0, |wait| wait + 1),
            Self::Candidates(_) => SELECTED + hundredths.unwrap_or(0) / 100,
        }
    }

    /// Why the correct answer for this row is what it is.
    pub fn reason(&self, row: usize) -> String {
        match self {
            Self::Waits(_, schedule) => {
                let turns = schedule.turns.iter().filter(|turn| turn.job == row);
                listed(&turns.map(|turn| format!("{} to {}", turn.start, turn.end)).collect::<Vec<_>>())
            }
            Self::Candidates(session) => {
                let group = session.group();
                let (voters, _) = group.possible_votes(row as PeerId);
                format!(
                    "{} of {} votes: {}",
                    voters.count_ones(),
                    group.members.len(),
                    group.listed(voters, "and")
                )
            }
        }
    }
}

/// A link ignores keys that it doesn't know, but here a typo would change the correct answer.
fn check_keys(keys: &str, known: &[&str]) -> Result<(), String> {
    let unknown =
        keys.split('&').find(|pair| pair.split_once('=').is_none_or(|(key, _)| !known.contains(&key)));
    unknown.map_or(Ok(()), |pair| Err(format!("\"{pair}\" must set one of these keys: {}", known.join(", "))))
}

/// A question with the student's answers.
#[derive(Clone, Debug)]
pub struct Sheet {
    pub question: Arc<SheetQuestion>,
    places: Vec<usize>,
    /// Whether the answers are all correct, if they were checked after the last change.
    pub verdict: Option<bool>,
}

impl PartialEq for Sheet {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.question, &other.question)
            && (&self.places, self.verdict) == (&other.places, other.verdict)
    }
}

impl Sheet {
    pub(super) fn new(question: &Arc<SheetQuestion>, choices: &[Choice]) -> Self {
        let solution = question.solution();
        let places: Vec<usize> = (0..solution.len()).map(|row| place_of(choices, row)).collect();
        let verdict = choices.last().filter(|last| last.0 == places.len()).map(|_| places == solution);
        Sheet { question: Arc::clone(question), places, verdict }
    }

    pub(super) fn solved(question: &Arc<SheetQuestion>) -> Self {
        Sheet { question: Arc::clone(question), places: question.solution(), verdict: Some(true) }
    }

    pub fn wait(&self, job: usize) -> Option<Minutes> {
        Some(Minutes(self.places[job].checked_sub(1)? as u32))
    }

    pub fn is_selected(&self, peer: PeerId) -> bool {
        self.places[peer as usize] > 0
    }

    pub fn votes(&self, peer: PeerId) -> Option<usize> {
        self.places[peer as usize].checked_sub(SELECTED).filter(|votes| *votes > 0)
    }

    pub const fn check(&self) -> LabIntent {
        place_piece(self.places.len(), 1)
    }

    /// Whether the move would change nothing.
    pub(super) fn repeats(&self, (row, place): Choice) -> bool {
        self.places.get(row).map_or(self.verdict.is_some(), |old| *old == place)
    }

    pub(super) fn refusal(&self, (row, place): Choice) -> Option<String> {
        match &*self.question {
            SheetQuestion::Waits(table, _) if row == self.places.len() => {
                let blank = self.places.iter().position(|place| *place == 0)?;
                Some(format!("Enter {}'s wait as a number of minutes.", table.names.get(blank)))
            }
            SheetQuestion::Candidates(session) if row == self.places.len() => {
                let blank = self.places.iter().position(|place| *place == SELECTED)?;
                Some(format!(
                    "Enter how many votes {} could get, including its own.",
                    session.group().names.get(blank)
                ))
            }
            _ if row < self.places.len() && place <= LAST_PLACE => None,
            _ => Some(NO_SUCH_MOVE.to_owned()),
        }
    }

    /// The caption after a wrong answer. It never says which row is wrong, or the student could count up to each answer.
    pub(super) fn feedback(&self) -> String {
        match &*self.question {
            SheetQuestion::Waits(_, schedule) => {
                let are = |times: &[Minutes]| times.iter().enumerate().all(|(job, time)| self.wait(job) == Some(*time));
                let mistake = if are(&schedule.turnarounds) {
                    "those are the turnaround times"
                } else if are(&schedule.responses) {
                    "a job also waits while it is preempted"
                } else if are(&schedule.starts) {
                    "those are the start times"
                } else {
                    "at least one wait is wrong"
                };
                format!("No, {mistake}. A job's wait is its end, minus its arrival, minus its runtime.")
            }
            SheetQuestion::Candidates(_) => "No, check your replicas and their votes. A replica votes for any log that is at least as up to date as its own: compare the last term, and then the length.".to_owned(),
        }
    }

    /// The answers as the class page lists them.
    pub(super) fn summary(&self) -> Vec<String> {
        let answer = |row| match &*self.question {
            SheetQuestion::Waits(table, _) => {
                Some(format!("{} waits {}", table.names.get(row), self.wait(row)?))
            }
            SheetQuestion::Candidates(session) => {
                let votes = counted(self.votes(row as PeerId)? as u64, "vote");
                Some(format!("{} with {votes}", session.group().names.get(row)))
            }
        };
        let mut parts: Vec<String> = (0..self.places.len()).filter_map(answer).collect();
        parts.extend(parts.is_empty().then(|| "none".to_owned()));
        parts.extend(self.verdict.is_none().then(|| "not checked".to_owned()));
        parts
    }
}
