//! The keys of a scenario file.
//!
//! # Adding a key of scenarios or links
//!
//! A scenario's key is read in this file, written in `crates/simulation/sim/src/scenario/text.rs` and applied in
//! `crates/simulation/sim/src/world/setup.rs`. Its doc comment describes it to users, so regenerate the manual's tables and schemas.
//!
//! A link's key goes in `crates/interaction/link/src/lib.rs`, `crates/interaction/link/src/read.rs`, `crates/interaction/link/src/write.rs`,
//! `src/navigation/link/` and `docs/reference/links.md`, and in `crates/interaction/link/src/origin.rs` if it changes the scenario.

use std::sync::Arc;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{FleetSpec, InitialState, InputTable, Price, Reliability, Service, SimTime, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::Policy;

use super::node_names::INDEXED_VERSION;
use super::reliability::ReliabilityFile;
use super::{RequiredRules, SCENARIO_VERSION, Scenario, WorkloadSource, default_policy, default_replicas};
use crate::command::Intervention;
use crate::environment::Environment;
use crate::expect::Expectation;
use crate::sabotage::Sabotage;
use crate::scenario_syntax;
use crate::timing::Timing;

/// A [`Scenario`] as files state it.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields, expecting = "struct Scenario")]
pub(super) struct ScenarioFile {
    /// Where an editor finds this schema. Switchyard ignores it.
    #[serde(rename = "$schema", default, skip_serializing)]
    _schema: String,
    /// The format version, 3. Files of [earlier versions](reference/scenario.md#earlier-versions) still open.
    #[serde(deserialize_with = "known_version")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1, max = 3)))]
    version: u32,
    /// The scenario's title.
    name: Arc<str>,
    /// A description of what it shows.
    #[serde(default, skip_serializing_if = "is_default")]
    about: Option<Arc<str>>,
    /// Seeds everything except a generated workload. Default: 0.
    #[serde(default)]
    seed: u64,
    /// [A preset's name, or the contents of a hardware file](models/hardware.md). Without it, placement doesn't affect
    /// speed.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Hardware"))]
    hardware: Option<Hardware>,
    /// The number of nodes of `hardware`, in place of `fleet`.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    nodes: Option<u32>,
    /// The [nodes](reference/scenario.md#fleet). By default, the cluster is [sized for the
    /// workload](reference/formats.md#guessed-clusters).
    #[serde(default, skip_serializing_if = "is_default")]
    fleet: Option<FleetSpec>,
    /// [Rules that give profiles](models/hardware.md#assign-profiles-by-rule) to jobs that have none. Requires
    /// `hardware`.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Profiles"))]
    profiles: Profiles,
    /// Whether jobs [survive a failed NIC](models/hardware.md#nic-failover). Default: `false`.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(extend("default" = false)))]
    nic_failover: Option<bool>,
    /// [Dollars per GPU-hour](reference/settings.md#price), such as `2.5`. Without it, no costs are shown.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 0.001, max = 10_000), with = "Option<f64>"))]
    price: Option<Price>,
    /// [Node failures, repairs, hot spares and checkpoints](reference/scenario.md#failures-and-checkpoints).
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "Reliability"))]
    reliability: ReliabilityFile,
    /// The contents of a [site file](reference/sites.md).
    #[serde(default, skip_serializing_if = "is_default")]
    site: Arc<Site>,
    /// The Unix time at which the clock reads 0.
    #[serde(default, skip_serializing_if = "is_default")]
    unix_start: Option<u64>,
    /// If true, decisions take no time while nothing fails, so jobs start [as in a
    /// replay](models/overview.md#the-world-at-a-site).
    #[serde(default, skip_serializing_if = "is_default")]
    instant: bool,
    /// The [jobs](reference/scenario.md#workload).
    #[serde(default, skip_serializing_if = "is_default")]
    workload: WorkloadSource,
    /// [Inference services](cluster/inference.md#a-services-fields), such as `["chat:gpus=8,max=20"]`.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<crate::schema::Service>"))]
    services: Vec<Service>,
    /// Starts the run at time `at` with `running` jobs, `held` job IDs and `unavailable` nodes; implies `instant`. An
    /// exported snapshot also has its jobs' `names` and `assessments` (why they were pending), and its real nodes and
    /// pods in the `dump` key of `queues`.
    #[serde(default, skip_serializing_if = "is_default")]
    initial: Option<Arc<InitialState>>,
    /// A [named policy](reference/settings.md#policies), or one from `policies`. Default: `easy-machine`.
    #[serde(default = "default_policy")]
    policy: Arc<str>,
    /// Custom policies, as in [Sites](reference/scenario.md#sites) or with a
    /// [script](teach/schedulers.md#in-scenarios-and-links). The schema lists their parameters, and `placement`
    /// defaults to first fit.
    #[serde(default, skip_serializing_if = "is_default")]
    policies: Vec<Policy>,
    /// The [queues](reference/scenario.md#queues) of Kueue, Volcano or KAI. Default: one queue for all jobs.
    #[serde(default, skip_serializing_if = "is_default")]
    queues: Queues,
    /// The size of the control plane, from 1 to 7. Default: 5.
    #[serde(default = "default_replicas")]
    #[cfg_attr(feature = "schemars", schemars(range(min = 1, max = 7)))]
    replicas: u32,
    /// Up to 7 hosts for more replicas, with the next letters. Default: 0.
    #[serde(default, skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(range(max = 7)))]
    spares: u32,
    /// [Timers](reference/scenario.md#timers) and [network conditions](reference/scenario.md#the-network).
    #[serde(default)]
    timing: Timing,
    /// [Safety rules](models/overview.md#rules) to disable.
    #[serde(default, skip_serializing_if = "is_default")]
    broken: Vec<Sabotage>,
    /// What [must be true](reference/scenario.md#expectations) at given times, or at the end.
    #[serde(default, skip_serializing_if = "is_default")]
    expect: Vec<Expectation>,
    /// The rules that `run --without-rule` disables, and the invariant that must then fail, as in `{"rules":
    /// ["one_vote_per_term"], "breaks": "single_vote"}`.
    #[serde(default, skip_serializing_if = "is_default")]
    without: Option<RequiredRules>,
    /// When the run ends. By default, that is when all jobs, interventions, expectations and requests are done.
    #[serde(default, with = "scenario_syntax::perhaps_moment", skip_serializing_if = "is_default")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    until: Option<SimTime>,
    /// [Actions](reference/scenario.md#interventions) and their times.
    #[serde(default, skip_serializing_if = "is_default")]
    interventions: Vec<Intervention>,
}

/// [`node_names`](super::node_names) converts the latest version before a file gets here.
fn known_version<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    match u32::deserialize(deserializer)? {
        version @ 1..=INDEXED_VERSION => Ok(version),
        version => Err(D::Error::custom(format!(
            "version {version} is not supported; expected version {SCENARIO_VERSION}"
        ))),
    }
}

fn has_own_checkpoints(workload: &WorkloadSource) -> bool {
    workload.listed().iter().any(|job| job.checkpoint.is_some_and(|interval| !interval.is_zero()))
}

/// Whether the cluster has to be guessed from a trace.
const fn needs_guess(fleet: Option<&FleetSpec>, workload: &WorkloadSource) -> bool {
    fleet.is_none() && matches!(workload, WorkloadSource::Trace { .. })
}

pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl From<&Scenario> for ScenarioFile {
    fn from(scenario: &Scenario) -> ScenarioFile {
        let Environment { site, unix_start, initial, instant } = scenario.environment.clone();
        let nodes = scenario.node_count();
        // No key of a later version stands for the simpler guess, and only version 1 lets a job's own checkpoints be free by default.
        let is_first = needs_guess(scenario.fleet.as_ref(), &scenario.workload)
            && !scenario.guesses_like_replay
            || has_own_checkpoints(&scenario.workload)
                && !scenario.reliability.as_ref().is_some_and(Reliability::has_restarts);
        ScenarioFile {
            _schema: String::new(),
            version: if is_first { 1 } else { INDEXED_VERSION },
            name: scenario.name.clone(),
            about: scenario.about.clone(),
            seed: scenario.seed,
            hardware: scenario.hardware.clone(),
            nodes,
            fleet: scenario.fleet.clone().filter(|_| nodes.is_none()),
            profiles: scenario.profiles.clone(),
            nic_failover: (scenario.nic_failover != (is_first || scenario.hardware.is_none()))
                .then_some(scenario.nic_failover),
            price: scenario.price,
            reliability: ReliabilityFile::new(scenario.reliability.clone().unwrap_or_default()),
            site,
            unix_start,
            instant,
            workload: scenario.workload.clone(),
            services: scenario.services.clone(),
            initial,
            policy: scenario.policy.clone(),
            policies: scenario.policies.clone(),
            queues: scenario.queues.as_ref().map(|queues| Queues::clone(queues)).unwrap_or_default(),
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
        let nic_failover = file.nic_failover.unwrap_or(file.version == 1 || file.hardware.is_none());
        let reliability = file.reliability.in_version(file.version, has_own_checkpoints(&file.workload));
        let scenario = Scenario {
            guesses_like_replay: file.version > 1 && needs_guess(fleet.as_ref(), &file.workload),
            name: file.name,
            about: file.about,
            seed: file.seed,
            fleet,
            workload: file.workload,
            input_table: InputTable::NONE,
            environment: Environment { site, unix_start, initial, instant },
            hardware: file.hardware,
            profiles: file.profiles,
            nic_failover,
            reliability: None,
            queues: None,
            services: file.services,
            price: file.price,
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
        Ok(scenario.with_reliability(reliability).with_queues(file.queues))
    }
}

impl Serialize for Scenario {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        ScenarioFile::from(self).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Scenario {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Scenario, D::Error> {
        ScenarioFile::deserialize(deserializer)?.try_into().map_err(D::Error::custom)
    }
}
