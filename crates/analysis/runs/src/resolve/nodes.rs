//! Decides which nodes a request runs on.

use switchyard_format::described;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::{Fleet, FleetSpec, Resources};
use switchyard_settings::job_changes::AMPLE_MEMORY_MIB;
use switchyard_settings::{RunSpec, table};
use switchyard_sim::{ListedJob, Scenario};
use switchyard_workload::{Workload, fleet_for};

use super::Inputs;
use crate::fleet::YARD;
use crate::{RunRequest, fleet, recorded};

impl RunRequest {
    /// The nodes that the settings or the files describe. Without any, the cluster is sized to fit the jobs.
    pub fn described_nodes(
        &self,
        inputs: &dyn Inputs,
        session: &Session,
    ) -> Result<Option<FleetSpec>, Error> {
        let spec = &self.spec;
        if let Some(scenario) = inputs.scenario() {
            if spec.fleet.is_some() || spec.cpus.or(spec.gpus).or(spec.procs).is_some() {
                return refuse!("the scenario describes the cluster; edit it, or use --hardware and --nodes");
            }
            return Ok(scenario.fleet.clone());
        }
        if spec.hardware().is_some() && spec.cpus.or(spec.gpus).or(spec.procs).is_some() {
            return refuse!(
                "--hardware already describes each node; use --nodes without --cpus, --gpus or --procs"
            );
        }
        let nodes = match (&spec.fleet, spec.procs, spec.nodes, spec.cpus.or(spec.gpus)) {
            (_, None, None, None) => inputs.fleet(spec, session)?,
            (None, Some(procs), None, None) => Some(uniform(&format!("{procs} processors"), procs, 1, 0)),
            (None, None, Some(_), None) if inputs.conf().is_some() && spec.hardware().is_none() => {
                return refuse!("--nodes requires --cpus; to resize the cluster in slurm.conf, use --resize");
            }
            (None, None, Some(count), _) => return self.identical_nodes(count).map(Some),
            (Some(name), None, Some(count), _) if name == YARD && spec.hardware().is_none() => {
                Some(yard(count, spec))
            }
            (None, None, None, _) => {
                return refuse!("--cpus and --gpus are per node, so they require --nodes");
            }
            _ => {
                // A misspelled name is the more useful thing to report.
                if let Err(unknown @ Error::Usage(_)) = inputs.fleet(spec, session) {
                    return Err(unknown);
                }
                return refuse!(
                    "--fleet, --procs and --nodes each describe the whole cluster; use only one of them"
                );
            }
        };
        match (nodes, spec.hardware()) {
            (Some(nodes), Some(hardware)) => {
                hardware.apply(&nodes).map(Some).map_err(Error::at(&table::HARDWARE))
            }
            (None, _) if spec.mix.is_some() => {
                refuse!("--mix needs a cluster, such as --hardware dgx-h100 --nodes 64 or --slurm-conf FILE")
            }
            (nodes, _) => Ok(nodes),
        }
    }

    fn identical_nodes(&self, count: u32) -> Result<FleetSpec, Error> {
        if let Some(hardware) = self.spec.hardware() {
            return Ok(hardware.fleet(count)?);
        }
        let (Some(cpus), gpus) = (self.spec.cpus, self.spec.gpus.unwrap_or(0)) else {
            return refuse!(
                "--nodes requires --cpus, the number of CPUs per node, as in --nodes 16 --cpus 8, or a preset such as --hardware dgx-h100"
            );
        };
        Ok(uniform(&format!("{count} nodes"), count, cpus, gpus))
    }
}

/// The page's built-in cluster, with another number of nodes.
fn yard(count: u32, spec: &RunSpec) -> FleetSpec {
    let mut nodes = FleetSpec::yard();
    for class in &mut nodes.classes {
        class.count = count;
        class.node.cpus = spec.cpus.unwrap_or(class.node.cpus);
        class.node.gpus = spec.gpus.unwrap_or(class.node.gpus);
    }
    nodes
}

fn uniform(name: &str, count: u32, cpus: u32, gpus: u32) -> FleetSpec {
    FleetSpec::uniform(name, count, Resources { cpus, gpus, memory_mib: AMPLE_MEMORY_MIB })
}

/// The nodes of a scenario, after the `hardware` and `nodes` settings. `jobs` are those of its trace or its generator.
pub(super) fn of_scenario(
    scenario: &Scenario,
    spec: &RunSpec,
    jobs: Option<&Workload>,
) -> Result<FleetSpec, Error> {
    let own = scenario.fleet.clone().or_else(|| jobs.map(fleet_for)).unwrap_or_else(|| {
        let largest = scenario.workload.listed().iter().map(|job| job.nodes).fold(1, u32::max);
        FleetSpec::uniform("by hand", largest, ListedJob::NODE)
    });
    if spec.hardware().is_none() && spec.nodes.is_none() {
        return Ok(own);
    }
    let Some(hardware) = spec.hardware.as_ref().map_or(scenario.hardware.as_ref(), Option::as_ref) else {
        return refuse!(
            "--nodes requires --hardware, or a scenario with hardware; in a replay, use --resize"
        );
    };
    Ok(hardware.fleet(
        spec.nodes
            .unwrap_or_else(|| own.classes.iter().map(|class| class.count).fold(0, u32::saturating_add)),
    )?)
}

/// Builds the nodes, and blames a problem on the file that lists them.
pub(super) fn build(
    nodes: FleetSpec,
    request: &RunRequest,
    inputs: &dyn Inputs,
) -> Result<(FleetSpec, Fleet), Error> {
    let fleet = nodes.build().map_err(|source| match (inputs.conf(), &request.input.scenario) {
        (Some(conf), _) if conf.fleet().as_ref() == Some(&nodes) => {
            Error::Invalid { file: conf.name.to_string(), problem: source.to_string() }
        }
        (_, Some(path)) => Error::invalid(path, &source),
        _ => source.into(),
    })?;
    Ok((nodes, fleet))
}

/// Sizes a cluster to fit the jobs, and says so.
pub(super) fn sized_for(
    jobs: &Workload,
    spec: &RunSpec,
    inputs: &dyn Inputs,
    session: &mut Session,
) -> Result<(FleetSpec, Fleet), Error> {
    session.say_all(inputs.conf().map(|conf| {
        format!(
            "{} has no NodeName lines, so the cluster is sized to fit the jobs and every partition \
             includes all nodes.",
            conf.name
        )
    }));
    let nodes = fleet::sized_for(jobs, spec.hardware(), spec.spares.unwrap_or(0))?;
    let fleet = nodes.build().map_err(|source| Error::Derived { workload: jobs.name.to_string(), source })?;
    let size = described(&fleet);
    session.say(if recorded::is_guess(jobs) {
        format!(
            "No cluster was specified, so its size is a guess from the jobs: {size}. Give the real size with \
             --slurm-conf, or with --nodes, --cpus and --gpus."
        )
    } else {
        format!("No cluster was specified, so one was sized to fit the workload: {size}.")
    });
    Ok((nodes, fleet))
}
