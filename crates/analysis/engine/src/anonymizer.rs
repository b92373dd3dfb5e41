//! Replaces the names in results, so that no sentence or table that is made from them can reveal one.

use std::sync::Arc;

use switchyard_queues::Limit;
use switchyard_runs::file_names::FileNames;
use switchyard_runs::recorded::{Check, Scope};
use switchyard_runs::replay::QueueNotes;
use switchyard_runs::terms::{IgnoredLimit, Terms};

use crate::comparison::Design;
use crate::teams::TeamResult;
use crate::trial::Trial;

const WITHHELD: &str = "(details omitted, because they may contain a name from the input files)";

#[derive(Clone, Debug, Default)]
pub struct Anonymizer {
    names: FileNames,
    /// The teams that a question is about. Its own text shows their names anyway.
    pub(crate) asked_teams: Vec<String>,
}

impl Anonymizer {
    pub const fn new(names: FileNames) -> Self {
        Anonymizer { names, asked_teams: Vec::new() }
    }

    pub fn has_names(&self) -> bool {
        self.names.has_names()
    }

    /// `kind` is the list to look in first, since a team can also be a queue. A name that isn't from the files stays.
    pub fn name(&self, kind: &str, name: &str) -> Arc<str> {
        let of_any_kind = || self.names.pseudonym(self.names.position(name)?.0, name);
        self.names.pseudonym(kind, name).or_else(of_any_kind).map_or_else(|| name.into(), Arc::from)
    }

    /// Omits one of our finished sentences if it contains a name, since a name can't be told from an ordinary word.
    pub fn text(&self, text: &str) -> String {
        // Many traces number their users. Our sentences put a name in quotes, or after its kind.
        let is_named = |name: &&str| {
            let prefixes = ["\"", "user ", "account ", "team ", "queue ", "partition ", "QOS ", "node "];
            name.parse::<i64>().is_err()
                || prefixes.iter().any(|prefix| text.contains(&format!("{prefix}{name}")))
        };
        if self.names.found_in(text).iter().any(is_named) { WITHHELD } else { text }.to_owned()
    }

    /// For text that may spell names in other ways, such as a script or a list of hosts.
    pub fn free_text(&self, text: &str) -> String {
        if self.has_names() { WITHHELD } else { text }.to_owned()
    }

    pub fn check(&self, check: &Check) -> Check {
        let mut check = check.clone();
        let rename = |scope: Scope, name: &mut Arc<str>| {
            let kind = match scope {
                Scope::User => "user",
                Scope::Account => "account",
                Scope::Qos => "qos",
                Scope::Partition => "partition",
            };
            *name = self.name(kind, name);
        };
        for ceiling in &mut check.ceilings {
            ceiling.name.iter_mut().for_each(|name| rename(ceiling.per, name));
            ceiling.within.iter_mut().for_each(|(scope, name)| rename(*scope, name));
        }
        check.unknown_partition =
            check.unknown_partition.map(|name| self.name("partition", &name).to_string());
        check
    }

    pub fn design(&self, design: &Design) -> Design {
        Design { not_modeled: self.texts(&design.not_modeled), ..design.clone() }
    }

    pub fn trial(&self, trial: &Trial) -> Trial {
        Trial {
            never: trial.never.as_deref().map(|reason| self.free_text(reason)),
            terms: self.terms(&trial.terms),
            teams: self.teams(&trial.teams),
            queue_notes: self.queue_notes(&trial.queue_notes),
            script_notes: self.script_notes(&trial.script_notes),
            ..trial.clone()
        }
    }

    pub fn texts(&self, texts: &[String]) -> Vec<String> {
        let mut texts: Vec<String> = texts.iter().map(|text| self.text(text)).collect();
        texts.dedup();
        texts
    }

    fn teams(&self, teams: &[TeamResult]) -> Vec<TeamResult> {
        let rename = |team: &TeamResult| match self.asked_teams.iter().any(|asked| **asked == *team.team) {
            true => team.clone(),
            false => TeamResult { team: self.name("account", &team.team), ..team.clone() },
        };
        teams.iter().map(rename).collect()
    }

    fn queue_notes(&self, notes: &QueueNotes) -> QueueNotes {
        let dropped_limits = notes.dropped_limits.iter().map(|limit| self.limit(limit)).collect();
        QueueNotes { unmodeled: self.texts(&notes.unmodeled), dropped_limits, ..notes.clone() }
    }

    fn terms(&self, terms: &Terms) -> Terms {
        let mut terms = terms.clone();
        for ignored in &mut terms.ignored {
            if let IgnoredLimit::OfQueue(limit) = ignored {
                *limit = self.limit(limit);
            }
        }
        terms
    }

    /// A queue goes by its team's pseudonym, if it has jobs.
    fn limit(&self, limit: &Limit) -> Limit {
        Limit { queue: self.name("account", &limit.queue), kind: limit.kind.clone() }
    }

    fn script_notes(&self, notes: &[String]) -> Vec<String> {
        if self.has_names() { Vec::new() } else { notes.to_vec() }
    }
}
