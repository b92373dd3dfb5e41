//! What a run is made of, as a file says it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    FleetError, FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, SimTime, Truth,
};
use switchyard_scheduler::Policy;
use switchyard_workload::generate::{TooManyJobs, UnknownGenerator};
use thiserror::Error;

use crate::check::Invariant;
use crate::command::{CommandError, Intervention};
use crate::environment::Environment;
use crate::expect::{Expectation, Expected};
use crate::policies::{Policies, PolicyProblem};
use crate::sabotage::Sabotage;
use crate::scenario_syntax;
use crate::scenario_text::without_schema;
use crate::timing::Timing;

/// The version of the scenario format that this library reads and writes.
pub const SCENARIO_VERSION: u32 = 1;

/// A scenario file (JSON).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The format's version: [`SCENARIO_VERSION`].
    pub version: u32,
    /// What people call it.
    pub name: Arc<str>,
    /// What it shows, for whoever reads the file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<Arc<str>>,
    /// The seed of all chance.
    #[serde(default)]
    pub seed: u64,
    /// The machines; without, they are derived from the workload.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fleet: Option<FleetSpec>,
    /// The jobs; a scenario about consensus alone needs none.
    #[serde(default, skip_serializing_if = "WorkloadSource::is_empty")]
    pub workload: WorkloadSource,
    /// The name of the scheduling policy that the run begins with: one of [`Policy::NAMES`], or of the scenario's own.
    #[serde(default = "usual_policy")]
    pub policy: Arc<str>,
    /// Policies of the scenario's own, beside the published ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub policies: Vec<Policy>,
    /// How many replicas the control plane has.
    #[serde(default = "five")]
    pub replicas: u32,
    /// Hosts on which further replicas can be added.
    #[serde(default, skip_serializing_if = "is_none")]
    pub spares: u32,
    /// Durations that differ from the usual ones.
    #[serde(default)]
    pub timing: Timing,
    /// Rules that are broken on purpose.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub broken: Vec<Sabotage>,
    /// What must be true, and when. Whatever is expected, no invariant may break but those that are named here.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub expect: Vec<Expectation>,
    /// What it is a test of: with these rules broken, it goes wrong.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub without: Option<RequiredRules>,
    /// When the run ends; without it, when all jobs have ended and all that is planned and expected has come.
    #[serde(default, with = "scenario_syntax::perhaps_moment", skip_serializing_if = "Option::is_none")]
    pub until: Option<SimTime>,
    /// What is done to the world, and when.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub interventions: Vec<Intervention>,
}

/// Rules that prevent harm in a scenario, and the harm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequiredRules {
    /// The rules.
    pub rules: Vec<Sabotage>,
    /// What breaks without them.
    pub breaks: Invariant,
}

/// Where jobs come from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum WorkloadSource {
    /// A generator of this project.
    Generate {
        name: Arc<str>,
        /// How many jobs.
        jobs: u32,
        /// Its own seed; two runs with different seeds can share a workload.
        seed: u64,
    },
    /// A trace file, relative to the scenario file.
    Trace {
        /// Its path.
        file: Arc<str>,
        /// Its jobs were made for the machines of the scenario: they are not scaled to them.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        as_is: bool,
    },
    /// Jobs written out, numbered from 1.
    Jobs(Vec<HandJob>),
}

impl Default for WorkloadSource {
    fn default() -> Self {
        WorkloadSource::Jobs(Vec::new())
    }
}

impl WorkloadSource {
    fn is_empty(&self) -> bool {
        matches!(self, WorkloadSource::Jobs(jobs) if jobs.is_empty())
    }
}

/// A job of whole nodes, as it is written by hand: `{"at": "10 s", "nodes": 2, "runs": "1 min", "limit": "2 min"}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HandJob {
    /// When it is submitted.
    #[serde(with = "scenario_syntax::moment")]
    pub at: SimTime,
    /// On how many nodes it runs, at least 1.
    #[serde(deserialize_with = "at_least_one_node")]
    pub nodes: u32,
    /// How long it runs, if it is let.
    #[serde(with = "scenario_syntax::duration")]
    pub runs: SimDuration,
    /// How long it asks for.
    #[serde(with = "scenario_syntax::duration")]
    pub limit: SimDuration,
}

fn at_least_one_node<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    match u32::deserialize(deserializer)? {
        0 => Err(serde::de::Error::custom("a job needs at least 1 node")),
        nodes => Ok(nodes),
    }
}

impl HandJob {
    /// A node, where the scenario names no machines.
    pub(crate) const NODE: Resources = Resources { cpus: 8, gpus: 8, memory_mib: 0 };

    /// The job of this number, for a fleet whose smallest node is like this.
    pub(crate) fn job(&self, number: u64, per_node: Resources) -> Job {
        let shape = Shape::Nodes { nodes: self.nodes, per_node };
        let spec = JobSpec::new(JobId(number), self.at, self.limit, shape);
        Job { spec: Arc::new(spec), truth: Truth::new(self.runs) }
    }
}

fn usual_policy() -> Arc<str> {
    "easy-machine".into()
}

const fn five() -> u32 {
    5
}

/// More hosts than this have no letters that anyone would remember.
const SPARES_MAX: u32 = 7;

#[allow(clippy::trivially_copy_pass_by_ref)]
const fn is_none(spares: &u32) -> bool {
    *spares == 0
}

/// Why a scenario can't be run, in one sentence.
#[derive(Debug, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum ScenarioError {
    /// Not the JSON that was expected.
    #[error("scenario, line {line}, column {column}: {problem}")]
    Syntax {
        /// Line, from 1.
        line: usize,
        /// Column, from 1.
        column: usize,
        /// What the reader says.
        problem: String,
    },
    /// Written for another version.
    #[error("scenario: version {found} is not supported; expected version {SCENARIO_VERSION}")]
    Version {
        /// What stood there.
        found: u32,
    },
    /// No such policy, or one that can't be had in a world like this.
    #[error("scenario: {0}")]
    Policy(#[from] PolicyProblem),
    /// No such generator.
    #[error("scenario: {0}")]
    Generator(#[from] UnknownGenerator),
    /// Too many jobs.
    #[error("scenario: {0}")]
    Jobs(#[from] TooManyJobs),
    /// It names a trace, and nobody read it.
    #[error("scenario: the workload trace \"{file}\" was not loaded")]
    NoTrace {
        /// Its path.
        file: Arc<str>,
    },
    /// The fleet makes no sense.
    #[error("scenario: {0}")]
    Fleet(#[from] FleetError),
    /// Too few or too many replicas.
    #[error("scenario: replicas is {found}; it must be 1, 3, 5 or 7")]
    Replicas {
        /// What stood there.
        found: u32,
    },
    /// Too many hosts.
    #[error("scenario: spares is {found}; it must be at most {SPARES_MAX}")]
    Spares {
        /// What stood there.
        found: u32,
    },
    /// An intervention names what is not there.
    #[error("scenario: the intervention at {at}: {refusal}")]
    Intervention {
        at: SimTime,
        /// What is wrong with it.
        refusal: CommandError,
    },
    /// A duration makes no sense.
    #[error("scenario: {0}")]
    Timing(&'static str),
}

impl Scenario {
    /// Reads a scenario file.
    ///
    /// # Errors
    /// When it is not JSON of this version's shape; unknown keys are errors.
    pub fn from_json(text: &str) -> Result<Scenario, ScenarioError> {
        if text.trim().is_empty() {
            let problem = "the file is empty; expected a JSON object".to_owned();
            return Err(ScenarioError::Syntax { line: 1, column: 1, problem });
        }
        let scenario: Scenario = serde_json::from_str(&without_schema(&switchyard_workload::plain_json(
            text,
        )))
        .map_err(|error| {
            let said = error.to_string();
            let problem = said.split(" at line ").next().unwrap_or(&said).to_owned();
            ScenarioError::Syntax { line: error.line(), column: error.column(), problem }
        })?;
        if scenario.version != SCENARIO_VERSION {
            return Err(ScenarioError::Version { found: scenario.version });
        }
        Ok(scenario)
    }

    /// The same with the rules broken that it is a test of: now the harm must come. `None` if it names no rules.
    pub fn without_its_rules(&self) -> Option<Scenario> {
        let RequiredRules { rules, breaks } = self.without.clone()?;
        let expect = vec![Expectation { by: None, that: Expected::Breaks(breaks) }];
        Some(Scenario {
            broken: rules,
            expect,
            without: None,
            until: Some(self.last_moment()),
            ..self.clone()
        })
    }

    /// When all that is planned and expected has come.
    pub fn last_moment(&self) -> SimTime {
        let interventions = self.interventions.iter().map(|intervention| intervention.at);
        let expected = self.expect.iter().filter_map(|one| one.by);
        interventions.chain(expected).chain(self.until).max().unwrap_or_default()
    }

    /// The first screen: the yard with its own workload.
    pub fn yard(seed: u64) -> Scenario {
        Scenario {
            version: SCENARIO_VERSION,
            name: "Default cluster".into(),
            about: None,
            seed,
            fleet: Some(FleetSpec::yard()),
            workload: WorkloadSource::Generate { name: "yard".into(), jobs: 2_000, seed },
            policy: usual_policy(),
            policies: Vec::new(),
            replicas: five(),
            spares: 0,
            timing: Timing::default(),
            broken: Vec::new(),
            expect: Vec::new(),
            without: None,
            until: None,
            interventions: Vec::new(),
        }
    }

    /// Its policies, after everything else was found sensible.
    pub(crate) fn check(&self, environment: &Environment) -> Result<Policies, ScenarioError> {
        if !matches!(self.replicas, 1 | 3 | 5 | 7) {
            return Err(ScenarioError::Replicas { found: self.replicas });
        }
        if self.spares > SPARES_MAX {
            return Err(ScenarioError::Spares { found: self.spares });
        }
        if let Some(problem) = self.timing.problem() {
            return Err(ScenarioError::Timing(problem));
        }
        if self.until.is_some_and(|end| self.expect.iter().any(|one| one.by.is_some_and(|by| by > end))) {
            return Err(ScenarioError::Timing("an expectation comes after `until`, when the run has ended"));
        }
        let hosts = self.replicas + self.spares;
        if self.expect.iter().any(|one| matches!(one.that, Expected::Leads(replica) if replica.0 >= hosts)) {
            return Err(ScenarioError::Timing(
                "an expectation names a leader that is not in this control plane",
            ));
        }
        let policies = if environment.is_plain() { Policies::new } else { Policies::at_site };
        Ok(policies(&self.policies, &self.policy)?)
    }
}
