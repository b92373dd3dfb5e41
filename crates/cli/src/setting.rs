//! From the command line to what a replay needs: the workload, the machines, the site, the policy.

use std::sync::Arc;

use switchyard_experiment::site_files::{Fitted, fit, give_rights};
use switchyard_model::{Fleet, FleetSpec, Site};
use switchyard_scheduler::Policy;
use switchyard_workload::{SlurmConf, Workload};

use crate::failure::Failure;
use crate::fleet::{self, described};
use crate::options::input::{InputArgs, MachineArgs};
use crate::options::policy::PolicyArgs;
use crate::show::Once;
use crate::{conf, load, policy, site};

/// What is replayed.
pub(crate) struct Setting {
    pub(crate) workload: Workload,
    pub(crate) fleet: Arc<Fleet>,
    pub(crate) site: Arc<Site>,
    pub(crate) policy: Policy,
}

/// Reads all files, and says what they don't say themselves.
pub(crate) fn prepare(
    input: &InputArgs,
    machine: &MachineArgs,
    changes: &PolicyArgs,
) -> Result<Setting, Failure> {
    let mut said = Once::default();
    let machine_options = MachineOptions::read(machine)?;
    let policy = policy::compose(changes, machine_options.conf())?;
    let workload = machine_options.load(input)?;
    let (_, fleet) = machine_options.fleet(&workload, &mut said)?;
    let mut site = site::of(machine, machine_options.conf(), &fleet, &mut said)?;
    let Fitted { workload, policy, notes } =
        fit(workload, &input.form(), machine_options.conf(), &fleet, &site, policy)?;
    notes.into_iter().for_each(|note| said.say(note));
    if changes.changes.preempt.is_some()
        && let Some(note) = give_rights(&mut site, &workload.jobs, &policy)
    {
        said.say(note);
    }
    Ok(Setting { workload, fleet: Arc::new(fleet), site: Arc::new(site), policy })
}

/// What the command line says about the machines.
pub(crate) struct MachineOptions {
    conf: Option<Arc<SlurmConf>>,
    /// The fleet of the options or of the `slurm.conf`; without, it is derived from the workload.
    spec: Option<FleetSpec>,
}

impl MachineOptions {
    pub(crate) fn read(machine: &MachineArgs) -> Result<MachineOptions, Failure> {
        MachineOptions::new(conf::read(&machine.slurm)?.map(Arc::new), machine)
    }

    /// With a `slurm.conf` that has been read.
    pub(crate) fn new(
        conf: Option<Arc<SlurmConf>>,
        machine: &MachineArgs,
    ) -> Result<MachineOptions, Failure> {
        let spec = match fleet::described_by(machine)? {
            Some(spec) => Some(spec),
            None => conf.as_deref().and_then(SlurmConf::fleet),
        };
        Ok(MachineOptions { conf, spec })
    }

    pub(crate) fn conf(&self) -> Option<&SlurmConf> {
        self.conf.as_deref()
    }

    /// How many processors the described machines have.
    pub(crate) fn processors(&self) -> Option<u32> {
        self.spec.as_ref().map(fleet::processors)
    }

    /// The jobs as they are in the file, or as the generator makes them, or some of them.
    pub(crate) fn load(&self, input: &InputArgs) -> Result<Workload, Failure> {
        let mut workload = match (&input.generate, &input.trace) {
            (Some(recipe), _) => recipe.generate(self.processors())?,
            (None, Some(path)) => load::file(path, &input.format)?,
            (None, None) => Workload::new("nothing", Vec::new()),
        };
        input.change.cut(&mut workload)?;
        Ok(workload)
    }

    /// How many nodes the described machines have.
    pub(crate) fn nodes(&self) -> u64 {
        let classes = self.spec.iter().flat_map(|spec| &spec.classes);
        classes.map(|class| u64::from(class.count)).sum()
    }

    /// The machines; says so if they are derived.
    pub(crate) fn fleet(&self, workload: &Workload, said: &mut Once) -> Result<(FleetSpec, Fleet), Failure> {
        if let Some(spec) = &self.spec {
            let fleet = spec.build().map_err(|source| match &self.conf {
                Some(conf) if conf.fleet().is_some_and(|own| own == *spec) => {
                    Failure::ConfFleet { file: conf.name.to_string(), source }
                }
                _ => source.into(),
            })?;
            return Ok((spec.clone(), fleet));
        }
        if let Some(conf) = &self.conf {
            said.say(format!("{} has no NodeName lines, so the cluster is sized to fit the jobs and every partition includes all nodes.", conf.name));
        }
        let name = workload.name.to_string();
        let spec = switchyard_workload::fleet_for(workload);
        let fleet = spec.build().map_err(|source| Failure::Derived { workload: name, source })?;
        said.say(format!(
            "No cluster was specified, so one was sized to fit the workload: {}.",
            described(&fleet)
        ));
        Ok((spec, fleet))
    }
}
