//! The keys of a scenario file.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_model::{FleetSpec, InitialState, SimTime, Site};
use switchyard_scheduler::Policy;

use super::{RequiredRules, Scenario, WorkloadSource, default_policy, default_replicas};
use crate::command::Intervention;
use crate::environment::Environment;
use crate::expect::Expectation;
use crate::sabotage::Sabotage;
use crate::scenario_syntax;
use crate::timing::Timing;

/// The fields of [`Scenario`], with those of its [`Environment`] next to them.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Scenario", deny_unknown_fields)]
struct ScenarioFile {
    /// Only editors use it.
    #[serde(rename = "$schema", default, skip_serializing)]
    _schema: String,
    version: u32,
    name: Arc<str>,
    #[serde(default, skip_serializing_if = "is_default")]
    about: Option<Arc<str>>,
    #[serde(default)]
    seed: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    fleet: Option<FleetSpec>,
    #[serde(default, skip_serializing_if = "is_default", getter = "site")]
    site: Arc<Site>,
    #[serde(default, skip_serializing_if = "is_default", getter = "unix_start")]
    unix_start: Option<u64>,
    #[serde(default, skip_serializing_if = "is_default", getter = "instant")]
    instant: bool,
    #[serde(default, skip_serializing_if = "is_default", getter = "Scenario::jobs")]
    workload: WorkloadSource,
    #[serde(default, skip_serializing_if = "is_default", getter = "initial")]
    initial: Option<Arc<InitialState>>,
    #[serde(default = "default_policy")]
    policy: Arc<str>,
    #[serde(default, skip_serializing_if = "is_default")]
    policies: Vec<Policy>,
    #[serde(default = "default_replicas")]
    replicas: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    spares: u32,
    #[serde(default)]
    timing: Timing,
    #[serde(default, skip_serializing_if = "is_default")]
    broken: Vec<Sabotage>,
    #[serde(default, skip_serializing_if = "is_default")]
    expect: Vec<Expectation>,
    #[serde(default, skip_serializing_if = "is_default")]
    without: Option<RequiredRules>,
    #[serde(default, with = "scenario_syntax::perhaps_moment", skip_serializing_if = "is_default")]
    until: Option<SimTime>,
    #[serde(default, skip_serializing_if = "is_default")]
    interventions: Vec<Intervention>,
}

pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

fn site(scenario: &Scenario) -> Arc<Site> {
    scenario.environment().site
}

fn unix_start(scenario: &Scenario) -> Option<u64> {
    scenario.environment().unix_start
}

fn instant(scenario: &Scenario) -> bool {
    scenario.environment().instant
}

fn initial(scenario: &Scenario) -> Option<Arc<InitialState>> {
    scenario.environment().initial
}

impl From<ScenarioFile> for Scenario {
    fn from(file: ScenarioFile) -> Scenario {
        let ScenarioFile { site, unix_start, initial, instant, .. } = file;
        let scenario = Scenario {
            version: file.version,
            name: file.name,
            about: file.about,
            seed: file.seed,
            fleet: file.fleet,
            workload: file.workload,
            policy: file.policy,
            policies: file.policies,
            replicas: file.replicas,
            spares: file.spares,
            timing: file.timing,
            broken: file.broken,
            expect: file.expect,
            without: file.without,
            until: file.until,
            interventions: file.interventions,
        };
        scenario.with_environment(Environment { site, unix_start, initial, instant })
    }
}

impl Serialize for Scenario {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        ScenarioFile::serialize(self, serializer)
    }
}

impl<'de> Deserialize<'de> for Scenario {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Scenario, D::Error> {
        ScenarioFile::deserialize(deserializer)
    }
}
