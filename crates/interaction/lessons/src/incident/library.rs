//! The website's incidents. They are all fetched together, so that network requests don't reveal which one is
//! being played.

use switchyard_incident::{Case, Catalog, Component, Incident, Ticket};

const FOLDER: &str = "incidents/";
const INDEX: &str = "incidents/index.json";
const MOST_FILES: usize = 200;

#[derive(Debug, Default)]
pub struct Library {
    pub(crate) catalog: Catalog,
    /// The paths that were requested but haven't arrived.
    awaited: Vec<String>,
    problem: Option<String>,
    dropped: Option<Incident>,
    /// The canary strings of the incidents played in this visit.
    played: Vec<String>,
    /// The score of each answer in this visit.
    pub scores: Vec<f64>,
}

impl Library {
    /// The first file to fetch, or `None` if everything is loaded or loading.
    pub fn want(&mut self) -> Option<String> {
        if self.is_loading() || self.problem.is_none() && !self.catalog.all().is_empty() {
            return None;
        }
        (self.catalog, self.problem, self.awaited) = (Catalog::default(), None, vec![INDEX.to_owned()]);
        Some(INDEX.to_owned())
    }

    pub const fn is_loading(&self) -> bool {
        !self.awaited.is_empty()
    }

    pub fn awaits(&self, path: &str) -> bool {
        self.awaited.iter().any(|awaited| awaited == path)
    }

    /// Handles a fetched file, and returns the paths to fetch next.
    pub fn receive(&mut self, path: &str, bytes: Result<Vec<u8>, String>) -> Vec<String> {
        self.awaited.retain(|awaited| awaited != path);
        let next = bytes.map_err(|why| format!("{path}: {why}")).and_then(|bytes| match path {
            INDEX => paths_in(&bytes),
            _ => self.catalog.add(path, &String::from_utf8_lossy(&bytes)).map(|()| Vec::new()),
        });
        let next = next.map_err(|problem| self.problem = Some(problem)).unwrap_or_default();
        self.awaited.extend_from_slice(&next);
        next
    }

    /// Keeps a dropped file for this visit.
    pub fn drop_file(&mut self, incident: Incident, seed: u64) -> Ticket {
        Ticket::of(self.dropped.insert(incident), seed)
    }

    /// The first ticket from `seed` on whose incident hasn't been played in this visit. Falls back to `seed`
    /// if there is none nearby. The first incident of a visit has a cause to find.
    pub fn unplayed(&self, seed: u64) -> Ticket {
        let is_new = |ticket: &Ticket| {
            self.catalog.find(*ticket).is_none_or(|incident| {
                let is_too_hard = self.played.is_empty() && incident.cause() == Component::Unknown;
                !is_too_hard && !self.played.contains(&incident.canary)
            })
        };
        (seed..seed + 200).map(Ticket::any).find(is_new).unwrap_or(Ticket::any(seed))
    }

    /// The case for a ticket, or `None` while files are loading.
    pub fn case(&mut self, ticket: Ticket) -> Option<Result<Case, String>> {
        if self.is_loading() {
            return None;
        }
        let case =
            match (self.dropped.as_ref().filter(|own| Ticket::of(own, ticket.seed) == ticket), &self.problem)
            {
                (Some(dropped), _) => Case::new(dropped, ticket.seed),
                (None, Some(problem)) => Err(problem.clone()),
                (None, None) => self.catalog.case(ticket),
            };
        self.played.extend(case.iter().map(|case| case.incident.canary.clone()));
        Some(case)
    }
}

fn paths_in(index: &[u8]) -> Result<Vec<String>, String> {
    let is_plain = |name: &String| {
        name.ends_with(".json") && name.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_.".contains(&c))
    };
    let names: Vec<String> = serde_json::from_str(&String::from_utf8_lossy(index)).unwrap_or_default();
    match (1..=MOST_FILES).contains(&names.len()) && names.iter().all(is_plain) {
        true => Ok(names.iter().map(|name| format!("{FOLDER}{name}")).collect()),
        false => Err(format!(
            "{INDEX}: expected a JSON list of 1 to {MOST_FILES} file names made of letters, digits, hyphens and underscores"
        )),
    }
}
