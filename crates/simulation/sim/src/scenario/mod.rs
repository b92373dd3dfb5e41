//! The complete description of a run.

mod conditions;
mod file;
mod host_scan;
mod job;
pub mod node_names;
mod reliability;
pub(crate) mod reservation;
mod text;
mod workload;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_fabric::{Hardware, Profiles};
use switchyard_json::{self as json, JsonError};
use switchyard_model::{
    Fleet, FleetError, FleetSpec, InputTable, Price, Reliability, Service, SimTime, check_site,
};
use switchyard_queues::Queues;
use switchyard_scheduler::{Policy, Preempt};
use switchyard_workload::generate::{TooManyJobs, UnknownGenerator};
use switchyard_workload::{
    Report, Workload, fit_terms, fleet_for, guess_fleet, pack_on_fewest_nodes, scale_to,
};
use thiserror::Error;

pub use self::job::ListedJob;
pub(crate) use self::job::without_time;
pub use self::workload::WorkloadSource;
use crate::check::Invariant;
use crate::command::Intervention;
use crate::command_error::CommandError;
use crate::environment::Environment;
use crate::expect::{Expectation, Expected};
use crate::policies::{Policies, PolicyProblem};
use crate::sabotage::Sabotage;
use crate::timing::Timing;

/// The version of the scenario format that this library writes. It also reads the earlier ones.
pub const SCENARIO_VERSION: u32 = 3;

/// Everything that determines a run. [`from_json`](Self::from_json) and [`to_json`](Self::to_json) read and write its
/// file. With serde alone, nodes have [indexes instead of names](node_names).
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(rename = "scenario", with = "file::ScenarioFile")
)]
pub struct Scenario {
    /// The scenario's name.
    pub name: Arc<str>,
    /// A description for readers of the file.
    pub about: Option<Arc<str>>,
    /// The seed for all randomness.
    pub seed: u64,
    /// The cluster's nodes. If `None`, they are derived from the workload.
    pub fleet: Option<FleetSpec>,
    /// Whether a trace without a `fleet` gets the same cluster as in a replay. Links and files of version 1 have a simpler guess.
    pub guesses_like_replay: bool,
    /// Where the jobs come from.
    pub workload: WorkloadSource,
    /// The rows that the jobs were read from, for custom schedulers. Like the jobs of a trace, they aren't part of the file.
    pub input_table: InputTable,
    /// The site, the date and the initial state.
    pub environment: Environment,
    /// The hardware of all nodes and of the network between them. Without it, jobs run at the same speed anywhere.
    pub hardware: Option<Hardware>,
    /// The rule that gives profiles to the jobs that have none of their own. It only takes effect with hardware.
    pub profiles: Profiles,
    /// Whether other NICs take over from a failed one. Otherwise, the jobs that use it abort.
    pub nic_failover: bool,
    /// How nodes fail, and how jobs write checkpoints. Set it with [`with_reliability`](Self::with_reliability).
    pub reliability: Option<Reliability>,
    /// The queues that Kueue, Volcano and KAI start with. Without any, one queue holds the whole cluster. Set them with
    /// [`with_queues`](Self::with_queues).
    pub queues: Option<Arc<Queues>>,
    /// The inference services that share the cluster with the jobs.
    pub services: Vec<Service>,
    /// What a GPU-hour costs. It only affects how results are reported.
    pub price: Option<Price>,
    /// The name of the scheduling policy that the run begins with: a [named policy](Policy::named), or one of its own.
    pub policy: Arc<str>,
    /// Custom policies, in addition to the built-in ones.
    pub policies: Vec<Policy>,
    /// How many replicas the control plane has.
    pub replicas: u32,
    /// The number of spare hosts on which replicas can be added.
    pub spares: u32,
    /// Latencies, timeouts and other timing parameters.
    pub timing: Timing,
    /// Rules that are broken on purpose.
    pub broken: Vec<Sabotage>,
    /// The expectations to check. Any invariant violation that isn't listed here is a failure.
    pub expect: Vec<Expectation>,
    /// The rules that the scenario tests. With them broken, it must fail.
    pub without: Option<RequiredRules>,
    /// When the run ends. If `None`, it ends once all jobs have ended and all interventions and expectations are past.
    pub until: Option<SimTime>,
    /// The commands to apply, with their times.
    pub interventions: Vec<Intervention>,
}

/// The rules that a scenario tests, and the invariant that they protect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct RequiredRules {
    /// The rules.
    pub rules: Vec<Sabotage>,
    /// The invariant that is violated when the rules are broken.
    pub breaks: Invariant,
}

fn default_policy() -> Arc<str> {
    "easy-machine".into()
}

const fn default_replicas() -> u32 {
    5
}

/// The maximum number of spare hosts, so that replica letters stay easy to remember.
const SPARES_MAX: u32 = 7;

/// Why a scenario can't be run, in one sentence.
#[derive(Debug, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum ScenarioError {
    /// The text isn't a valid scenario in JSON.
    #[error("scenario, line {line}, column {column}: {problem}")]
    Syntax {
        /// Line, starting at 1.
        line: usize,
        /// Column, starting at 1.
        column: usize,
        /// The parser's message.
        problem: String,
    },
    /// The policy is unknown, or can't be used in this scenario.
    #[error("scenario: {0}")]
    Policy(#[from] PolicyProblem),
    /// No such generator.
    #[error("scenario: {0}")]
    Generator(#[from] UnknownGenerator),
    /// Too many jobs.
    #[error("scenario: {0}")]
    Jobs(#[from] TooManyJobs),
    /// The scenario names a trace, but the caller didn't supply it.
    #[error("scenario: the workload trace \"{file}\" was not loaded")]
    NoTrace {
        /// Its path.
        file: Arc<str>,
    },
    /// The cluster's node list is invalid.
    #[error("scenario: {0}")]
    Fleet(#[from] FleetError),
    /// Too few or too many replicas.
    #[error("scenario: replicas is {found}; it must be from 1 to 7")]
    Replicas {
        /// The value in the scenario.
        found: u32,
    },
    /// Too many hosts.
    #[error("scenario: spares is {found}; it must be at most {SPARES_MAX}")]
    Spares {
        /// The value in the scenario.
        found: u32,
    },
    /// An intervention refers to something that doesn't exist.
    #[error("scenario: the intervention at {at}: {refusal}")]
    Intervention {
        at: SimTime,
        /// What is wrong with it.
        refusal: CommandError,
    },
    /// A timing parameter is invalid.
    #[error("scenario: {0}")]
    Timing(&'static str),
    /// The site or the initial state is invalid, or something that depends on them.
    #[error("scenario: {field}: {problem}")]
    Field {
        /// The path of the key in the file, such as `initial.running[2].start`.
        field: String,
        problem: String,
    },
}

impl ScenarioError {
    pub(crate) fn field(field: &str, problem: &dyn std::fmt::Display) -> Self {
        ScenarioError::Field { field: field.to_owned(), problem: problem.to_string() }
    }
}

impl Scenario {
    /// Reads a scenario file.
    ///
    /// # Errors
    /// When it is not JSON of this version's shape; unknown keys are errors.
    // Inlining leaves the large deserializer to the calling crates, which need it anyway and optimize it for size.
    #[inline]
    pub fn from_json(text: &str) -> Result<Scenario, ScenarioError> {
        if text.trim().is_empty() {
            let problem = "the file is empty; expected a JSON object".to_owned();
            return Err(ScenarioError::Syntax { line: 1, column: 1, problem });
        }
        let parsed = node_names::parse_file(&json::plain_json(text), |scenario: &Scenario| scenario);
        parsed.map_err(|JsonError { line, column, problem, .. }| match line {
            // Keys that contradict each other are found once the whole file is read, so they have no position.
            0 => ScenarioError::field("hardware", &problem),
            line => ScenarioError::Syntax { line, column, problem },
        })
    }

    /// The scenario's own nodes, or else a guess from its jobs.
    pub fn fleet_for(&self, workload: &Workload) -> FleetSpec {
        let guess = if self.guesses_like_replay { guess_fleet } else { fleet_for };
        self.fleet.clone().unwrap_or_else(|| guess(workload))
    }

    /// The same scenario with the rules that it tests broken, which must then cause the violation. `None` if it names
    /// no rules.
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

    /// The time of the last intervention or expectation, or `until` if that is later.
    pub fn last_moment(&self) -> SimTime {
        let interventions = self.interventions.iter().map(|intervention| intervention.at);
        let expected = self.expect.iter().filter_map(|one| one.by);
        interventions.chain(expected).chain(self.until).max().unwrap_or_default()
    }

    /// The default scenario, which the web page opens with: the default cluster and its generated workload.
    pub fn yard(seed: u64) -> Scenario {
        Scenario {
            name: "Default cluster".into(),
            about: None,
            seed,
            fleet: Some(FleetSpec::yard()),
            guesses_like_replay: false,
            workload: WorkloadSource::Generate { name: "yard".into(), jobs: 2_000, seed },
            input_table: InputTable::NONE,
            environment: Environment::default(),
            hardware: None,
            profiles: Profiles::default(),
            nic_failover: true,
            reliability: None,
            queues: None,
            services: Vec::new(),
            price: None,
            policy: default_policy(),
            policies: Vec::new(),
            replicas: default_replicas(),
            spares: 0,
            timing: Timing::default(),
            broken: Vec::new(),
            expect: Vec::new(),
            without: None,
            until: None,
            interventions: Vec::new(),
        }
    }

    /// Adapts the scenario's jobs to its fleet and site, and reports what was changed. A trace is scaled if the scenario has a
    /// fleet, unless it is marked `as_is`.
    ///
    /// # Errors
    /// When the site is invalid, or a policy or a listed job can't work with it.
    pub fn fit(&self, mut workload: Workload, fleet: &Fleet) -> Result<(Workload, Report), ScenarioError> {
        let mut report = Report::default();
        match (&self.fleet, &self.workload) {
            // An exported cluster must run exactly as it did, even if its real configuration has oddities.
            (Some(_), WorkloadSource::Trace { as_is: true, .. }) if self.has_environment() => {
                report.jobs = workload.jobs.len() as u64;
                pack_on_fewest_nodes(&mut workload, fleet, &self.environment.site, &mut report);
                report.notes.extend(self.check_site(fleet).err().map(|error| format!("Warning: {error}.")));
                return Ok((workload, report));
            }
            (Some(_), WorkloadSource::Trace { as_is: false, .. }) => {
                (workload, report) = scale_to(&workload, fleet);
            }
            _ => {}
        }
        self.check_site(fleet)?;
        fit_terms(&mut workload, fleet, &self.environment.site, &mut report);
        pack_on_fewest_nodes(&mut workload, fleet, &self.environment.site, &mut report);
        Ok((workload, report))
    }

    /// Checks the site against the cluster, and the policies and listed jobs against the site.
    fn check_site(&self, fleet: &Fleet) -> Result<(), ScenarioError> {
        let site = &self.environment.site;
        check_site(site, fleet).map_err(|problem| ScenarioError::field("site", &problem))?;
        Preempt::check(&site.qos).map_err(|problem| ScenarioError::field("site.qos", &problem))?;
        let never_preempts = |policy: &Policy| {
            policy.preempt.is_some() && policy.discipline.slurm_params().is_none() && !policy.hooks().schedule
        };
        if let Some(index) = self.policies.iter().position(never_preempts).filter(|_| self.has_environment())
        {
            let problem = "only the slurm discipline preempts; use \"discipline\": {\"slurm\": {}}";
            return Err(ScenarioError::field(&format!("policies[{index}].preempt"), &problem));
        }
        let partitions: Vec<&str> = site.partitions.iter().map(|partition| &*partition.name).collect();
        let qos: Vec<&str> = site.qos.iter().map(|qos| &*qos.name).collect();
        let reservations: Vec<&str> =
            site.reservations.iter().map(|reservation| &*reservation.name).collect();
        for (index, job) in self.workload.listed().iter().enumerate() {
            let partition = job.partition.clone().filter(|_| !partitions.is_empty());
            let names = [
                ("partition", &partition, &partitions),
                ("qos", &job.qos, &qos),
                ("reservation", &job.reservation, &reservations),
            ];
            for (key, name, known) in names {
                if let Some(name) = name.as_deref().filter(|name| !known.contains(name)) {
                    let choices = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
                    let problem = format!("the site has no {key} \"{name}\"; it has {choices}");
                    return Err(ScenarioError::field(&format!("workload.jobs[{index}].{key}"), &problem));
                }
            }
        }
        Ok(())
    }

    /// Validates the scenario and returns its policies.
    pub(crate) fn check(&self) -> Result<Policies, ScenarioError> {
        if !matches!(self.replicas, 1..=7) {
            return Err(ScenarioError::Replicas { found: self.replicas });
        }
        if self.spares > SPARES_MAX {
            return Err(ScenarioError::Spares { found: self.spares });
        }
        if let Some(problem) = self.timing.problem() {
            return Err(ScenarioError::Timing(problem));
        }
        if self.until.is_some_and(|end| self.expect.iter().any(|one| one.by.is_some_and(|by| by > end))) {
            return Err(ScenarioError::Timing(
                "an expectation's `by` time is after `until`, the end of the run",
            ));
        }
        let hosts = self.replicas + self.spares;
        if self.expect.iter().any(|one| matches!(one.that, Expected::Leads(replica) if replica.0 >= hosts)) {
            return Err(ScenarioError::Timing(
                "an expectation names a leader that is not in this control plane",
            ));
        }
        if self.environment.initial.is_some() && !self.services.is_empty() {
            return Err(ScenarioError::field(
                "services",
                &"a run that begins with an initial state can't have services",
            ));
        }
        let has_no_rights = self.environment.is_plain() && self.services.is_empty();
        let policies = if has_no_rights { Policies::new } else { Policies::at_site };
        Ok(policies(&self.policies, &self.policy)?)
    }
}
