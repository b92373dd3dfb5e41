//! Builds a live cluster from a scenario, or from the settings of a replay.

use std::path::PathBuf;
use std::sync::Arc;

use serde_json::Value;
use switchyard_engine::scenario;
use switchyard_engine::scenario::Prepared;
use switchyard_engine::setting::{Customize, prepare};
use switchyard_inputs::Error as SetupError;
use switchyard_inputs::options::OverrunArg;
use switchyard_model::{Fleet, SimTime};
use switchyard_settings::{FrontEnd, RunSpec, values};
use switchyard_sim::{Environment, Scenario, WorkloadSource, World};

use super::Cluster;
use crate::options::Options;
use crate::table::text;
use crate::{Error, ErrorKind, Simulation};

impl Simulation {
    /// Builds a live cluster at time zero, either from a `scenario` or from the jobs and settings of a replay.
    ///
    /// A scenario takes the settings of `switchyard run`. Without one, the control plane's decisions take no time while nothing
    /// fails, so jobs start as they do in a replay. The exception is `kube-scheduler`, whose pods wait for each other here.
    ///
    /// # Errors
    /// When a setting or an input is invalid.
    pub fn cluster(&self) -> Result<Cluster, Error> {
        let mut options = Options::new(self, "cluster");
        let add_custom = self.only_scheduler()?.map(|custom| |policy| custom.add_to(policy));
        let customize = add_custom.as_ref().map(|add| add as Customize<'_>);
        let (scenario, world, spec) = match options.take("scenario") {
            Some(scenario) => of_scenario(&scenario, customize, &mut options)?,
            None => of_jobs(customize, &mut options)?,
        };
        Ok(Cluster {
            world,
            planned: scenario.last_moment(),
            until: spec.stop_after.map(|length| SimTime::ZERO + length).or(scenario.until),
            expects_harm: scenario::expects_harm(&scenario),
            should_stop: options.session.stop_check(),
            reported: None,
            notes: options.session.into_notes(),
        })
    }
}

fn of_scenario(
    value: &Value,
    customize: Option<Customize<'_>>,
    options: &mut Options,
) -> Result<(Scenario, World, RunSpec), Error> {
    let spec = options.spec(FrontEnd::Run)?;
    let given = text(value);
    let (path, json) = if given.trim_start().starts_with('{') {
        (PathBuf::from("the scenario setting"), given)
    } else {
        let path = PathBuf::from(given);
        let json = options.session.text_of(&path)?;
        (path, json)
    };
    let scenario = Scenario::from_json(&json).map_err(|error| SetupError::invalid(&path, &error))?;
    let Prepared { scenario, world, .. } =
        scenario::prepare(scenario, &path, &spec, customize, &mut options.session)?;
    Ok((scenario, world, spec))
}

fn of_jobs(
    customize: Option<Customize<'_>>,
    options: &mut Options,
) -> Result<(Scenario, World, RunSpec), Error> {
    let input = options.input()?;
    if input.calibrate || input.overrun != OverrunArg::Kill {
        return Err(Error::setting("calibrate and overrun only work in replay and compare"));
    }
    let has_failover = options.parse("nic_failover", values::switch)?.unwrap_or(false);
    let spec = options.spec_with_policy(&input)?;
    let setting = prepare(&input, &spec, customize.unwrap_or(&Ok), &mut options.session)?;
    let mut scenario = Scenario {
        name: Arc::clone(&setting.workload.name),
        fleet: None,
        workload: WorkloadSource::Jobs(Vec::new()),
        ..Scenario::yard(setting.seed)
    }
    .with_environment(Environment {
        site: setting.site,
        unix_start: setting.workload.unix_start,
        instant: true,
        initial: None,
    });
    if *setting.queues != Default::default() {
        scenario = scenario.with_queues(Arc::unwrap_or_clone(setting.queues));
    }
    if let Some(conditions) = setting.conditions {
        scenario.seed = conditions.seed;
        scenario = scenario.with_reliability(conditions.reliability).with_services(conditions.services);
        if conditions.hardware.is_some() {
            scenario = scenario
                .on_hardware(conditions.hardware)
                .with_profiles(conditions.profiles)
                .with_nic_failover(has_failover);
        }
    }
    scenario::start_with(&mut scenario, setting.policy);
    let world = World::new(&scenario, Fleet::clone(&setting.fleet), setting.workload.jobs)
        .map_err(|error| Error::new(ErrorKind::Setting, error.to_string()))?;
    Ok((scenario, world, spec))
}
