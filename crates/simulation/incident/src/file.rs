//! An incident file: its shape, and how its placeholders are filled.

use std::sync::Arc;

use serde::Deserialize;
use sha2::{Digest, Sha256};
use switchyard_json as json;
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, scenario_syntax};

use crate::{Action, Component, Target, rules};

const VERSION: u32 = 1;
const MOST_BYTES: usize = 64 * 1024;

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Incident {
    #[serde(rename = "incident")]
    version: u32,
    pub id: String,
    pub title: String,
    pub family: Family,
    pub difficulty: Difficulty,
    /// Why the incident can't be run, if it can't.
    pub blocked: Option<String>,
    /// A UUID, from which the public names are made.
    pub canary: String,
    /// The component that the initial report blames.
    pub reported: Component,
    pub symptom: String,
    pub topic: Option<Topic>,
    /// Checks that confirm the symptom at the time of the report.
    pub confirmed_by: Vec<Check>,
    pub(crate) injection: Vec<Injection>,
    /// Short jobs that are submitted between the fault and the report.
    #[serde(default)]
    pub(crate) burst: u32,
    /// The number of short jobs that are submitted in the ten minutes before the fault.
    #[serde(default)]
    pub(crate) earlier_burst: u32,
    /// The time from the fault to the report.
    #[serde(default = "two_minutes", with = "scenario_syntax::duration")]
    pub observe: SimDuration,
    pub verification: Verification,
    /// The causal chain from the root cause to the symptom.
    pub chain: Vec<Hop>,
    pub scoring: Vec<Credit>,
    #[serde(default)]
    pub distractors: Vec<Distractor>,
    /// The actions that help; without it, actions are not scored.
    pub helpful: Option<Vec<Action>>,
    /// What a visitor of the page can try after the diagnosis.
    pub repairs: Option<Repairs>,
    pub lesson: String,
    #[serde(skip)]
    text: Arc<str>,
}

/// What the symptom is about, which decides how an investigation starts on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    DrainedNode,
    Node,
    Job,
    Accounting,
    Submission,
    UnresponsiveNodes,
    FailedJobs,
    PendingJobs,
    SlowCommands,
    General,
}

const fn two_minutes() -> SimDuration {
    SimDuration::from_secs(120)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Family {
    Storage,
    AccountingDb,
    Controller,
    Gpu,
    Fabric,
    SchedulerConfig,
}

impl Family {
    pub const fn word(self) -> &'static str {
        ["storage", "accounting_db", "controller", "gpu", "fabric", "scheduler_config"][self as usize]
    }

    /// The name of the lab that teaches it.
    pub const fn lab(self) -> &'static str {
        [
            "broken-storage",
            "broken-database",
            "broken-controller",
            "broken-gpu",
            "broken-fabric",
            "broken-limits",
        ][self as usize]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Difficulty {
    SingleLayer,
    MultiLayer,
    Undiagnosable,
}

impl Difficulty {
    pub const fn word(self) -> &'static str {
        ["single_layer", "multi_layer", "undiagnosable"][self as usize]
    }
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Injection {
    /// The time after the fault. If it is `None`, the command applies from the start of the run.
    #[serde(default, with = "scenario_syntax::perhaps_moment")]
    pub(crate) at: Option<SimTime>,
    #[serde(rename = "do")]
    pub(crate) command: Command,
}

/// How much of the causal chain was observed on a real cluster.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Verification {
    pub measured: bool,
    pub method: String,
    #[serde(default)]
    pub observations: Vec<Observation>,
    pub caveats: Option<String>,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Observation {
    #[serde(with = "scenario_syntax::duration")]
    pub at: SimDuration,
    pub seen: String,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hop {
    pub component: Component,
    pub state: String,
    /// When it happens, relative to the fault.
    #[serde(with = "scenario_syntax::duration")]
    pub at: SimDuration,
    pub evidence: Vec<Check>,
    /// Other lines that count as finding this hop when a student pins them on the page.
    #[serde(default)]
    pub clues: Vec<Check>,
}

/// A terminal command and its expected output.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Check {
    pub run: String,
    pub shows: Option<String>,
    pub lacks: Option<String>,
    #[serde(default)]
    pub hangs: bool,
}

impl Check {
    /// Whether the output meets the expectation. `printed` is `None` if the command hangs.
    pub fn holds(&self, printed: Option<&str>) -> bool {
        printed.map_or(self.hangs, |text| {
            !self.hangs
                && self.shows.as_ref().is_none_or(|part| text.contains(part))
                && self.lacks.as_ref().is_none_or(|part| !text.contains(part))
        })
    }
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Credit {
    pub component: Component,
    pub credit: f64,
    pub rationale: String,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Distractor {
    pub component: Component,
    /// Why it looks like the cause, and what rules it out.
    pub why: String,
    /// A check that holds at the time of the report.
    pub check: Check,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Repairs {
    pub options: Vec<Repair>,
    /// A check that holds [`Repairs::WAIT`] after a repair, but only if the repair works.
    pub check: Check,
}

impl Repairs {
    /// The wait after a repair, which is long enough for a node to reboot and for a health check to run.
    pub const WAIT: SimDuration = SimDuration::from_secs(120);
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Repair {
    pub text: String,
    #[serde(default, rename = "do")]
    pub commands: Vec<Command>,
    /// Starts with "Yes" if the repair works, and with "No" otherwise.
    pub reply: String,
}

impl Repair {
    pub fn works(&self) -> bool {
        says_yes(&self.reply)
    }
}

/// Whether a reply's first word is "Yes", which marks the correct answer in incidents and labs.
pub fn says_yes(reply: &str) -> bool {
    reply.split(|c: char| !c.is_alphabetic()).next() == Some("Yes")
}

impl Incident {
    /// Reads and validates an incident file, leaving the placeholders in its texts.
    ///
    /// # Errors
    /// With the place of the first mistake, or the rule that it breaks.
    pub fn read(text: &str) -> Result<Incident, String> {
        if text.len() > MOST_BYTES {
            return Err(format!("an incident file must be at most {} KiB", MOST_BYTES / 1024));
        }
        let incident = Incident::parse(&json::plain_json(text), &Target::example())?;
        if incident.version != VERSION {
            return Err(format!(
                "the incident file has version {}, but this program only reads version {VERSION}",
                incident.version
            ));
        }
        let words = incident.text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
        let mut names = words.filter(|word| word.bytes().all(|c| c.is_ascii_alphabetic()));
        if let Some(name) =
            names.find(|name| !matches!(*name, "" | "node" | "gpu" | "job" | "user" | "account" | "print"))
        {
            return Err(format!(
                "unknown placeholder {{{name}}}; use {{node}}, {{gpu}}, {{job}}, {{user}} or {{account}}"
            ));
        }
        rules::check(&incident).map(|()| incident)
    }

    fn parse(text: &str, target: &Target) -> Result<Incident, String> {
        let values = [
            ("\"$node\"", format!("\"n{}\"", target.node.0)),
            ("\"$gpu\"", target.gpu.to_string()),
            ("\"$job\"", target.job.to_string()),
            ("\"$account\"", format!("\"{}\"", target.account)),
        ];
        let filled = values.iter().fold(text.to_owned(), |text, (key, value)| text.replace(key, value));
        let incident: Incident =
            json::parse(&filled).map_err(|error| format!("line {}: {}", error.line, error.problem))?;
        Ok(Incident { text: text.into(), ..incident })
    }

    /// The incident with its placeholders filled in for `target`.
    pub(crate) fn aimed_at(&self, target: &Target) -> Result<Incident, String> {
        let names = [
            ("{node}", target.node_name.to_string()),
            ("{gpu}", target.gpu.to_string()),
            ("{job}", target.job.to_string()),
            ("{user}", target.user.to_string()),
            ("{account}", target.account.to_string()),
        ];
        Incident::parse(
            &names.iter().fold(self.text.to_string(), |text, (key, value)| text.replace(key, value)),
            target,
        )
    }

    /// The answer that earns full credit.
    pub fn cause(&self) -> Component {
        let first = self.chain.first().filter(|_| self.difficulty != Difficulty::Undiagnosable);
        first.map_or(Component::Unknown, |hop| hop.component)
    }

    /// The scoring entry for an answer. Unlisted answers earn no credit.
    pub fn entry_for(&self, component: Component) -> Option<&Credit> {
        self.scoring.iter().find(|entry| entry.component == component)
    }

    pub fn credit(&self, component: Component) -> f64 {
        self.entry_for(component).map_or(0.0, |entry| entry.credit)
    }

    /// An opaque task name for agents, since the ID and title would reveal the answer.
    pub fn task(&self) -> String {
        Sha256::digest(&self.canary)
            .iter()
            .take(5)
            .fold("T-".to_owned(), |name, byte| format!("{name}{byte:02x}"))
    }
}
