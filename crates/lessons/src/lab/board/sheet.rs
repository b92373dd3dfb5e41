//! The answer sheet: the student works out an exam question, fills in one answer for each row, and has them checked.
//!
//! A stored move is a row and a place. Place 0 is a blank. For a replica, 1 selects it, and for a job, the place is its
//! wait in hundredths of a minute, plus 1. The row after the last stands for checking.

use std::sync::Arc;

use switchyard_actions::intent::LabIntent;
use switchyard_actions::job_table::{JobTable, Minutes, Schedule};
use switchyard_actions::raft_by_hand::{Group, Move, Session};
use switchyard_actions::scenes::{KeyError, raft};
use switchyard_actions::words::listed;
use switchyard_raft::PeerId;

use super::{Choice, NO_SUCH_MOVE, place_of, place_piece};

/// This is far beyond the longest wait in any table.
const LAST_PLACE: usize = 100_000_000;

#[derive(Debug)]
pub enum SheetQuestion {
    /// How long does each job wait?
    Waits(JobTable, Box<Schedule>),
    /// Which replicas could win the next election?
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
                session.group().peers().map(|peer| session.group().possible_votes(peer).1.into()).collect()
            }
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

    pub fn wait(&self, job: usize) -> Option<Minutes> {
        Some(Minutes(self.places[job].checked_sub(1)? as u32))
    }

    pub fn is_selected(&self, peer: PeerId) -> bool {
        self.places[peer as usize] > 0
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
            SheetQuestion::Waits(..) if row < self.places.len() && place <= LAST_PLACE => None,
            SheetQuestion::Candidates(_) if row <= self.places.len() && place <= 1 => None,
            _ => Some(NO_SUCH_MOVE.to_owned()),
        }
    }

    /// The caption after a wrong answer. It names the likely mistake without giving the answer away.
    pub(super) fn feedback(&self) -> String {
        match &*self.question {
            SheetQuestion::Waits(table, schedule) => {
                let jobs = 0..self.places.len();
                let matches = |times: &[Minutes], job: usize| self.wait(job) == Some(times[job]);
                let are = |times: &[Minutes]| jobs.clone().all(|job| matches(times, job));
                let wrong = jobs.clone().filter(|job| !matches(&schedule.waits, *job));
                let first = wrong.min_by_key(|job| schedule.ends[*job]).unwrap_or(0);
                let mistake = if are(&schedule.turnarounds) {
                    "those are the turnaround times".to_owned()
                } else if are(&schedule.responses) {
                    "a job also waits while it is preempted".to_owned()
                } else if are(&schedule.starts) {
                    "those are the start times".to_owned()
                } else {
                    format!("check {}'s wait first", table.names.get(first))
                };
                format!("No, {mistake}. A job's wait is its end, minus its arrival, minus its runtime.")
            }
            SheetQuestion::Candidates(session) => format!(
                "No, that isn't the set of replicas that could win. {}",
                self.election_hint(session.group())
            ),
        }
    }

    fn election_hint(&self, group: &Group) -> &'static str {
        if group.peers().any(|peer| self.is_selected(peer) && !group.possible_votes(peer).1) {
            "Voters compare the last term first, and then the length. Replicas that are down or cut off don't vote."
        } else {
            "A winner doesn't need the most up-to-date log. It only needs enough votes, and its own counts."
        }
    }

    /// The answers as the class page lists them.
    pub(super) fn summary(&self) -> Vec<String> {
        let answer = |row| match &*self.question {
            SheetQuestion::Waits(table, _) => {
                Some(format!("{} waits {}", table.names.get(row), self.wait(row)?))
            }
            SheetQuestion::Candidates(session) => {
                self.is_selected(row as PeerId).then(|| session.group().names.get(row))
            }
        };
        let mut parts: Vec<String> = (0..self.places.len()).filter_map(answer).collect();
        parts.extend(parts.is_empty().then(|| "none".to_owned()));
        parts.extend(self.verdict.is_none().then(|| "not checked".to_owned()));
        parts
    }
}
