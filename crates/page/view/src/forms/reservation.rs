//! The form that reserves nodes, and deletes reservations.

use std::sync::Arc;

use switchyard_actions::requests::{Availability, VISITOR};
use switchyard_actions::words::{counted, minute};
use switchyard_controls::intent::Intent;
use switchyard_model::{AdvanceReservation, NodeId, SharedSort, SimDuration, SimTime};
use switchyard_sim::{Command, World};

use super::{Request, parse_count, parse_duration, parse_length, slurm_text};

const LONGEST_NAME: usize = 64;

/// What the visitor has entered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReservationDraft {
    pub name: String,
    pub nodes: String,
    pub starts_in: String,
    pub duration: String,
    /// Whether the nodes are kept empty, instead of being kept for the visitor's jobs.
    pub is_maintenance: bool,
}

/// What is wrong with each field.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReservationProblems {
    pub name: Option<String>,
    pub nodes: Option<String>,
    pub starts_in: Option<String>,
    pub duration: Option<String>,
}

/// What can be reserved.
#[derive(Clone, Debug, PartialEq)]
pub struct ReservationForm {
    /// The current time, in whole seconds, as the terminal counts.
    now: SimTime,
    availability: Availability,
    taken_names: Vec<Arc<str>>,
    /// The reservations that haven't ended, each with a description and the intent that deletes it.
    pub existing: Vec<(String, Intent)>,
}

impl ReservationForm {
    pub(super) fn of(world: &World) -> Self {
        let (now, all) =
            (SimTime::from_secs(world.now().as_micros() / 1_000_000), &world.site().reservations);
        let describe = |one: &AdvanceReservation| {
            let text = format!("{}: {}", one.name, extent(one.nodes.len(), one.start, one.end, now));
            (text, Intent::Do(Command::DeleteReservation(Arc::clone(&one.name))))
        };
        ReservationForm {
            now,
            availability: Availability::of(world),
            taken_names: all.iter().map(|one| Arc::clone(&one.name)).collect(),
            existing: all.iter().filter(|one| one.end > now).map(describe).collect(),
        }
    }

    pub fn draft(&self) -> ReservationDraft {
        let mut names = (1..=self.taken_names.len() + 1).map(|number| format!("{VISITOR}_{number}"));
        ReservationDraft {
            name: names.find(|name| !self.is_taken(name)).unwrap_or_default(),
            nodes: self.availability.during(self.now, self.now).count().clamp(1, 4).to_string(),
            starts_in: "30 min".to_owned(),
            duration: "1 h".to_owned(),
            is_maintenance: false,
        }
    }

    fn is_taken(&self, name: &str) -> bool {
        self.taken_names.iter().any(|taken| **taken == *name)
    }

    /// # Errors
    /// With an explanation for each field that is impossible.
    pub fn request(&self, draft: &ReservationDraft) -> Result<Request, ReservationProblems> {
        let starts_in = if draft.starts_in.trim().eq_ignore_ascii_case("now") {
            Ok(SimDuration::ZERO)
        } else {
            parse_duration(&draft.starts_in)
        };
        let (name, count, starts_in, duration) =
            match (self.name(draft), parse_count(&draft.nodes), starts_in, parse_length(&draft.duration)) {
                (Ok(name), Ok(count), Ok(starts_in), Ok(duration)) => {
                    (name, count as usize, starts_in, duration)
                }
                (name, count, starts_in, duration) => {
                    return Err(ReservationProblems {
                        name: name.err(),
                        nodes: count.err(),
                        starts_in: starts_in.err(),
                        duration: duration.err(),
                    });
                }
            };
        let (start, end) = (self.now + starts_in, self.now + starts_in + duration);
        let chosen: Vec<_> = self.availability.during(start, end).take(count).collect();
        if chosen.len() < count {
            let problem =
                format!("At most {} can be reserved for that period.", counted(chosen.len() as u64, "node"));
            return Err(ReservationProblems { nodes: Some(problem), ..ReservationProblems::default() });
        }
        let busy = chosen.iter().filter(|(busy_until, _)| *busy_until > start).count();
        let mut nodes: Vec<NodeId> = chosen.into_iter().map(|(_, node)| node).collect();
        nodes.shared_sort();
        let mut summary = format!("This reserves {}.", extent(count, start, end, self.now));
        if busy > 0 {
            summary += &format!(
                " Jobs that are running on {busy} of them won't be stopped and may overlap the reservation."
            );
        }
        let user = if draft.is_maintenance { "root" } else { VISITOR };
        let command_line = format!(
            "scontrol create reservation ReservationName={name} StartTime=now+{} Duration={} NodeCnt={count} Users={user} Flags=IGNORE_JOBS",
            starts_in.as_micros() / 1_000_000,
            slurm_text(duration)
        );
        let reservation = AdvanceReservation {
            name: name.into(),
            start,
            end,
            nodes,
            users: vec![user.into()],
            accounts: Vec::new(),
        };
        let create = Intent::Do(Command::CreateReservation(Box::new(reservation)));
        Ok(Request { summary, command_line, intents: vec![create, Intent::ShowNewReservation(false)] })
    }

    fn name<'a>(&self, draft: &'a ReservationDraft) -> Result<&'a str, String> {
        let name = draft.name.trim();
        if !(1..=LONGEST_NAME).contains(&name.chars().count()) || !name.chars().all(super::needs_no_quotes) {
            Err(format!("Use 1 to {LONGEST_NAME} letters, digits, periods, hyphens or underscores."))
        } else if self.is_taken(name) {
            Err("A reservation with this name already exists.".to_owned())
        } else {
            Ok(name)
        }
    }
}

fn extent(nodes: usize, start: SimTime, end: SimTime, now: SimTime) -> String {
    format!("{} from {} to {}", counted(nodes as u64, "node"), minute(start, now), minute(end, now))
}
