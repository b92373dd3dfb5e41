//! The keys of a scenario file.
//!
//! # Adding a key of scenarios or links
//!
//! A scenario's key is read in this file, written in `crates/sim/src/scenario/text.rs` and applied in
//! `crates/sim/src/world/setup.rs`. If a released struct has no field for it, store it through
//! `crates/sim/src/compat.rs`. Describe it in `docs/scenario.schema.json`, and regenerate the manual's tables.
//!
//! A link's key goes in `crates/link/src/lib.rs`, `crates/link/src/read.rs`, `crates/link/src/write.rs`, `src/link/`
//! and `docs/embed/links.md`, and in `crates/link/src/origin.rs` if it changes the scenario.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{FleetSpec, InitialState, Price, Reliability, Service, SimTime, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::Policy;

use super::{RequiredRules, Scenario, WorkloadSource, default_policy, default_replicas};
use crate::command::Intervention;
use crate::environment::Environment;
use crate::expect::Expectation;
use crate::sabotage::Sabotage;
use crate::scenario_syntax;
use crate::timing::Timing;

/// The fields of [`Scenario`], with those of its [`Environment`] and its hardware settings next to them.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "struct Scenario")]
struct ScenarioFile {
    /// The `$schema` key, which only editors use.
    #[serde(rename = "$schema", default, skip_serializing)]
    _schema: String,
    version: u32,
    name: Arc<str>,
    #[serde(default, skip_serializing_if = "is_default")]
    about: Option<Arc<str>>,
    #[serde(default)]
    seed: u64,
    #[serde(default, skip_serializing_if = "is_default")]
    hardware: Option<Hardware>,
    #[serde(default, skip_serializing_if = "is_default")]
    nodes: Option<u32>,
    #[serde(default, skip_serializing_if = "is_default")]
    fleet: Option<FleetSpec>,
    #[serde(default, skip_serializing_if = "is_default")]
    profiles: Profiles,
    #[serde(default, skip_serializing_if = "is_default")]
    nic_failover: Option<bool>,
    #[serde(default, skip_serializing_if = "is_default")]
    price: Option<Price>,
    #[serde(default, skip_serializing_if = "is_default")]
    reliability: Reliability,
    #[serde(default, skip_serializing_if = "is_default")]
    site: Arc<Site>,
    #[serde(default, skip_serializing_if = "is_default")]
    unix_start: Option<u64>,
    #[serde(default, skip_serializing_if = "is_default")]
    instant: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    workload: WorkloadSource,
    #[serde(default, skip_serializing_if = "is_default")]
    services: Vec<Service>,
    #[serde(default, skip_serializing_if = "is_default")]
    initial: Option<Arc<InitialState>>,
    #[serde(default = "default_policy")]
    policy: Arc<str>,
    #[serde(default, skip_serializing_if = "is_default")]
    policies: Vec<Policy>,
    #[serde(default, skip_serializing_if = "is_default")]
    queues: Queues,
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

impl From<&Scenario> for ScenarioFile {
    fn from(scenario: &Scenario) -> ScenarioFile {
        let Environment { site, unix_start, initial, instant } = scenario.environment();
        let nodes = scenario.node_count();
        ScenarioFile {
            _schema: String::new(),
            version: scenario.version,
            name: scenario.name.clone(),
            about: scenario.about.clone(),
            seed: scenario.seed,
            hardware: scenario.hardware().cloned(),
            nodes,
            fleet: scenario.fleet.clone().filter(|_| nodes.is_none()),
            profiles: scenario.profiles().cloned().unwrap_or_default(),
            nic_failover: (!scenario.has_nic_failover()).then_some(false),
            price: scenario.price(),
            reliability: scenario.reliability().cloned().unwrap_or_default(),
            site,
            unix_start,
            instant,
            workload: scenario.jobs().clone(),
            services: scenario.services().to_vec(),
            initial,
            policy: scenario.policy.clone(),
            policies: scenario.policies.clone(),
            queues: scenario.queues().map(|queues| Queues::clone(queues)).unwrap_or_default(),
            replicas: scenario.replicas,
            spares: scenario.spares,
            timing: scenario.timing.clone(),
            broken: scenario.broken.clone(),
            expect: scenario.expect.clone(),
            without: scenario.without.clone(),
            until: scenario.until,
            interventions: scenario.interventions.clone(),
        }
    }
}

impl TryFrom<ScenarioFile> for Scenario {
    type Error = String;

    fn try_from(file: ScenarioFile) -> Result<Scenario, String> {
        let fleet = match (&file.hardware, file.nodes, file.fleet) {
            (None, ..) if !file.profiles.is_default() => {
                return Err("`profiles` needs `hardware`, such as \"dgx-h100\"".to_owned());
            }
            (_, None, fleet) => fleet,
            (None, Some(_), _) => return Err("`nodes` needs `hardware`, such as \"dgx-h100\"".to_owned()),
            (_, Some(_), Some(_)) => return Err("specify either `nodes` or `fleet`, but not both".to_owned()),
            (Some(hardware), Some(nodes), None) => {
                Some(hardware.fleet(nodes).map_err(|error| error.to_string())?)
            }
        };
        let ScenarioFile { site, unix_start, initial, instant, .. } = file;
        let scenario = Scenario {
            version: file.version,
            name: file.name,
            about: file.about,
            seed: file.seed,
            fleet,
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
        let scenario = scenario
            .on_hardware(file.hardware)
            .with_profiles(file.profiles)
            .with_nic_failover(file.nic_failover.unwrap_or(true))
            .with_price(file.price)
            .with_reliability(file.reliability)
            .with_queues(file.queues)
            .with_services(file.services);
        Ok(scenario.with_environment(Environment { site, unix_start, initial, instant }))
    }
}

impl Serialize for Scenario {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        ScenarioFile::from(self).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Scenario {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Scenario, D::Error> {
        ScenarioFile::deserialize(deserializer)?.try_into().map_err(serde::de::Error::custom)
    }
}
