//! Requests a live cluster from a scenario, or from the settings of a replay.

use std::path::PathBuf;
use std::sync::Arc;

use serde_json::Value;
use switchyard_inputs::Error as SetupError;
use switchyard_inputs::options::OverrunArg;
use switchyard_model::SimTime;
use switchyard_runs::portable::Portable;
use switchyard_runs::resolve::{Customize, LiveRun, SingleRun};
use switchyard_runs::{RunRequest, scenario};
use switchyard_settings::{FrontEnd, RunSpec, values};
use switchyard_sim::Scenario;
use switchyard_traces::Keep;

use super::Cluster;
use crate::options::Options;
use crate::origin::Origin;
use crate::table::text;
use crate::{Error, Simulation};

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
        // A script can be injected at any time.
        options.session.keep(Keep::Columns);
        let customize = &|policy| self.customize(policy);
        let (LiveRun { scenario, world, source, .. }, spec) = match options.take("scenario") {
            Some(scenario) => of_scenario(&scenario, customize, &mut options)?,
            None => of_jobs(customize, &mut options)?,
        };
        Ok(Cluster {
            world: world.clone(),
            planned: scenario.last_moment(),
            until: spec.stop_after.map(|length| SimTime::ZERO + length).or(scenario.until),
            expects_harm: scenario::expects_harm(&scenario),
            should_stop: options.session.stop_check(),
            reported: None,
            failure_warning: None,
            script_notes: 0,
            warn: options.session.warning_listener(),
            origin: source.map(|workload| Origin::of(&workload, self)).unwrap_or_default(),
            notes: crate::keywords::in_notes(options.session.into_notes()),
            start: Arc::new(Portable { names: world.names().clone(), scenario, start: world }),
        })
    }
}

fn of_scenario(
    value: &Value,
    customize: Customize<'_>,
    options: &mut Options,
) -> Result<(LiveRun, RunSpec), Error> {
    let spec = options.spec(FrontEnd::Run)?;
    let given = text(value);
    let (path, json) = if given.trim_start().starts_with('{') {
        (PathBuf::from(crate::options::SCENARIO_FILE), given)
    } else {
        let path = PathBuf::from(given);
        let json = options.session.text_of(&path)?;
        (path, json)
    };
    let scenario = Scenario::from_json(&json).map_err(|error| SetupError::invalid(&path, &error))?;
    Ok((LiveRun::of_scenario(scenario, &path, &spec, customize, &mut options.session)?, spec))
}

fn of_jobs(customize: Customize<'_>, options: &mut Options) -> Result<(LiveRun, RunSpec), Error> {
    let input = options.input()?;
    if input.calibrate == Some(true) || input.overrun != OverrunArg::Kill {
        return Err(Error::setting("calibrate and overrun only work in replay and compare"));
    }
    let nic_failover = options.parse("nic_failover", values::switch)?;
    let mut spec = options.spec(FrontEnd::Replay)?;
    spec.nic_failover = nic_failover;
    Ok((
        SingleRun::open(RunRequest::new(spec.clone(), input), customize, &mut options.session)?.live()?,
        spec,
    ))
}
