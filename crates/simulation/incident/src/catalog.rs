//! The catalog of incidents, and the tickets that select one without revealing its name.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use switchyard_model::RunDigest;

use crate::{Case, Incident};

/// Name and text of each file of `incidents/`.
pub const BUILT_IN: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/built_in.rs"));

/// Identifies a case in a link. `4711` picks an incident by seed, while `4711-9f3a1c` keeps the same incident
/// when others are added.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ticket {
    pub seed: u64,
    /// A hash of the incident that varies with the seed, so that it doesn't reveal the incident.
    check: Option<u32>,
}

fn hash(incident: &Incident, seed: u64) -> u64 {
    let mut digest = RunDigest(seed);
    digest.absorb(incident.canary.as_bytes());
    digest.0
}

impl Ticket {
    pub const fn any(seed: u64) -> Self {
        Ticket { seed, check: None }
    }

    pub fn of(incident: &Incident, seed: u64) -> Self {
        Ticket { seed, check: Some(hash(incident, seed) as u32 & 0xff_ffff) }
    }
}

impl fmt::Display for Ticket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.seed)?;
        self.check.map_or(Ok(()), |check| write!(f, "-{check:06x}"))
    }
}

impl FromStr for Ticket {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (seed, check) = text.split_once('-').map_or((text, None), |(seed, check)| (seed, Some(check)));
        let check = check
            .map(|check| u32::from_str_radix(check, 16).ok().filter(|_| check.len() == 6).ok_or(()))
            .transpose()?;
        Ok(Ticket { seed: seed.parse().map_err(drop)?, check })
    }
}

/// Incidents in the order of their ids.
#[derive(Clone, Debug, Default)]
pub struct Catalog(Vec<Incident>);

impl Catalog {
    /// # Errors
    /// When the file is invalid, or duplicates another incident's ID or canary.
    pub fn add(&mut self, file: &str, text: &str) -> Result<(), String> {
        let new = Incident::read(text).map_err(|problem| format!("{file}: {problem}"))?;
        if let Some(other) = self.0.iter().find(|other| other.id == new.id || other.canary == new.canary) {
            return Err(format!(
                "{file}: its id or canary is already used by {} ({}); both must be unique",
                other.id, other.title
            ));
        }
        self.0.insert(self.0.partition_point(|other| other.id < new.id), new);
        Ok(())
    }

    pub fn all(&self) -> &[Incident] {
        &self.0
    }

    pub fn runnable(&self) -> impl Iterator<Item = &Incident> {
        self.0.iter().filter(|incident| incident.blocked.is_none())
    }

    /// The incident for a ticket. A bare seed picks the one with the highest hash, so all are equally likely
    /// and adding one affects few seeds.
    pub fn find(&self, ticket: Ticket) -> Option<&Incident> {
        match ticket.check {
            Some(_) => self.runnable().find(|incident| Ticket::of(incident, ticket.seed) == ticket),
            None => self.runnable().max_by_key(|incident| hash(incident, ticket.seed)),
        }
    }

    /// # Errors
    /// When no incident here has this ticket.
    pub fn case(&self, ticket: Ticket) -> Result<Case, String> {
        let missing = || {
            format!(
                "incident {ticket} not found; the number is mistyped, or it comes from a different set of incidents"
            )
        };
        Case::new(self.find(ticket).ok_or_else(missing)?, ticket.seed)
    }
}
