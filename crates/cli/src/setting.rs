//! From the command line to what a replay needs: the workload, the machines, the site, the policy.

use std::sync::Arc;

use switchyard_experiment::replay::{has_teams, jobs_of};
use switchyard_experiment::site_files::{Fitted, fit, give_rights};
use switchyard_fabric::Hardware;
use switchyard_model::{Fleet, FleetSpec, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::{Conditions, Policy, Progress, ReplayOptions};
use switchyard_workload::kubernetes::PodTrace;
use switchyard_workload::{Recipe, SlurmConf, Workload};

use crate::failure::{Failure, refuse};
use crate::fleet::{self, described};
use crate::open::Opened;
use crate::options::input::{InputArgs, MachineArgs};
use crate::options::policy::PolicyArgs;
use crate::options::queues::QueueArgs;
use crate::pod_input::{self, Request};
use crate::show::Once;
use crate::show::progress::Bar;
use crate::{conditions, conf, load, policy, queues, site};

/// What is replayed.
pub(crate) struct Setting {
    pub(crate) workload: Workload,
    /// The pods that the jobs came from.
    pub(crate) pods: Option<PodTrace>,
    pub(crate) fleet: Arc<Fleet>,
    pub(crate) site: Arc<Site>,
    pub(crate) policy: Policy,
    /// If any option asks for hardware, failures or checkpoints.
    pub(crate) conditions: Option<Conditions>,
    /// For Kueue, Volcano and KAI, with the seed of their random choices.
    pub(crate) queues: Arc<Queues>,
    pub(crate) seed: u64,
}

impl Setting {
    /// Calls `replay` with the options for this setting, under a progress bar.
    pub(crate) fn with_options<T>(
        &self,
        input: &InputArgs,
        replay: impl FnOnce(ReplayOptions<'_>) -> T,
    ) -> T {
        let bar = Bar::new("jobs started", self.workload.jobs.len() as u64);
        let mut tell = |progress: Progress| bar.at(progress.started as u64);
        let (site, unix_start) = (Arc::clone(&self.site), self.workload.unix_start);
        let result = replay(ReplayOptions {
            overrun: input.overrun.rule(),
            site,
            unix_start,
            progress: Some(&mut tell),
        });
        bar.clear();
        result
    }
}

/// Reads all files, and says what they don't say themselves.
pub(crate) fn prepare(
    input: &InputArgs,
    machine: &MachineArgs,
    changes: &PolicyArgs,
) -> Result<Setting, Failure> {
    let mut said = Once::default();
    let mut machine_options = MachineOptions::read(machine)?;
    let policy = policy::compose(changes, machine_options.conf())?;
    machine_options.read_queues(machine, has_teams([&policy]))?;
    let workload = machine_options.load(input, &mut said)?;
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
    let hardware = machine_options.hardware.as_ref();
    let mut conditions = conditions::of(&machine.conditions, hardware, &fleet, &workload, &mut said)?;
    let seed = input.generate.map_or(0, |recipe| recipe.seed);
    if let Some(conditions) = &mut conditions {
        conditions.queues = Arc::clone(&machine_options.queues);
        let implied = conditions::implied_repair(&machine.conditions, &fleet, &workload, &mut said);
        conditions.reliability.repair = implied.unwrap_or(conditions.reliability.repair);
        conditions.seed = conditions.seed.wrapping_add(seed);
    }
    Ok(Setting {
        workload,
        pods: machine_options.pods,
        fleet: Arc::new(fleet),
        site: Arc::new(site),
        policy,
        conditions,
        queues: machine_options.queues,
        seed,
    })
}

/// What the command line says about the machines.
pub(crate) struct MachineOptions {
    conf: Option<Arc<SlurmConf>>,
    /// The fleet of the options or of the `slurm.conf`; without, it is derived from the workload.
    spec: Option<FleetSpec>,
    /// Set by [`load`](Self::load) if the input is a trace of pods. Its nodes are then the cluster.
    pub(crate) pods: Option<PodTrace>,
    pub(crate) hardware: Option<Hardware>,
    /// A cluster that is sized to fit the workload gets this many more nodes.
    spares: u32,
    /// Whether a seed changes when nodes fail or are repaired.
    pub(crate) has_failures: bool,
    /// Set by [`read_queues`](Self::read_queues) if a policy has queues.
    queue_args: Option<QueueArgs>,
    /// Those of the options, and after [`load`](Self::load) also those of a dump.
    pub(crate) queues: Arc<Queues>,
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
        let hardware = conditions::hardware(&machine.conditions)?;
        let described = match &hardware {
            Some(hardware) => fleet::made_of(hardware, machine)?,
            None => fleet::described_by(machine)?,
        };
        let spec = match (described.or_else(|| conf.as_deref().and_then(SlurmConf::fleet)), &hardware) {
            (Some(spec), Some(hardware)) => Some(hardware.apply(&spec)?),
            (spec, _) => spec,
        };
        let (spares, has_failures) =
            (machine.conditions.spares.unwrap_or(0), machine.conditions.has_failures());
        Ok(MachineOptions {
            conf,
            spec,
            pods: None,
            hardware,
            spares,
            has_failures,
            queue_args: None,
            queues: Arc::default(),
        })
    }

    /// Prepares for policies that have queues if `are_used`, and otherwise refuses the options for them.
    pub(crate) fn read_queues(&mut self, machine: &MachineArgs, are_used: bool) -> Result<(), Failure> {
        if are_used {
            self.queue_args = Some(machine.queues.clone());
        } else if machine.queues.is_given() {
            let names = Policy::QUEUE_NAMES.join(", ");
            return refuse!("queues, teams and reclaim only apply to these policies: {names}");
        }
        Ok(())
    }

    /// Whether any policy has queues, so that results are shown per team.
    pub(crate) const fn has_teams(&self) -> bool {
        self.queue_args.is_some()
    }

    /// Applies the options to `own`, the queues of the input.
    pub(crate) fn set_queues(&mut self, own: Queues) -> Result<(), Failure> {
        if let Some(args) = &self.queue_args {
            self.queues = Arc::new(queues::of(args, own)?);
        }
        Ok(())
    }

    pub(crate) fn conf(&self) -> Option<&SlurmConf> {
        self.conf.as_deref()
    }

    /// How many processors the described machines have.
    fn processors(&self) -> Option<u32> {
        self.spec.as_ref().map(fleet::processors)
    }

    /// The jobs of a generator, or some of them.
    pub(crate) fn generate(&self, input: &InputArgs, recipe: &Recipe) -> Result<Workload, Failure> {
        let mut workload = recipe.generate(self.processors())?;
        input.change.cut(&mut workload)?;
        Ok(workload)
    }

    /// The jobs as they are in the file, or as the generator makes them, or some of them.
    pub(crate) fn load(&mut self, input: &InputArgs, said: &mut Once) -> Result<Workload, Failure> {
        let mut files = input.trace.iter().map(|path| Opened::new(path)).collect::<Result<Vec<_>, _>>()?;
        let has_pods =
            files.len() > 1 || input.format.from.is_none() && files.iter().any(pod_input::has_pods);
        input.check_options(has_pods)?;
        let mut own_queues = Queues::default();
        let mut workload = if has_pods {
            let (args, format, fleet) = (&input.pods, &input.format, self.spec.clone());
            let queues = self.has_teams().then_some(&mut own_queues);
            let request = Request { args, format, generate: None, fleet, seed: 0, queues };
            let trace = self.pods.insert(pod_input::read(files, request)?);
            trace.notes.iter().cloned().chain(pod_input::light_load(trace)).for_each(|note| said.say(note));
            jobs_of(trace)
        } else if let Some(file) = files.pop() {
            load::reported(&file.name, load::read(&file.name, file.reader, &input.format)?)
        } else {
            input.generate.map_or(Ok(Workload::new("nothing", Vec::new())), |recipe| {
                recipe.generate(self.processors())
            })?
        };
        self.set_queues(own_queues)?;
        input.change.cut(&mut workload)?;
        Ok(workload)
    }

    /// How many nodes the described machines have.
    pub(crate) fn nodes(&self) -> u64 {
        let classes = self.spec.iter().flat_map(|spec| &spec.classes);
        classes.map(|class| u64::from(class.count)).sum()
    }

    /// The cluster, with its description unless it is that of a trace of pods. Says so if it is derived.
    pub(crate) fn fleet(
        &self,
        workload: &Workload,
        said: &mut Once,
    ) -> Result<(Option<FleetSpec>, Fleet), Failure> {
        if let Some(pods) = &self.pods {
            return Ok((None, Fleet::clone(&pods.fleet)));
        }
        if let Some(spec) = &self.spec {
            let fleet = spec.build().map_err(|source| match &self.conf {
                Some(conf) if conf.fleet().is_some_and(|own| own == *spec) => {
                    Failure::Invalid { file: conf.name.to_string(), problem: source.to_string() }
                }
                _ => source.into(),
            })?;
            return Ok((Some(spec.clone()), fleet));
        }
        if let Some(conf) = &self.conf {
            said.say(format!("{} has no NodeName lines, so the cluster is sized to fit the jobs and every partition includes all nodes.", conf.name));
        }
        let name = workload.name.to_string();
        let spec = fleet::sized_for(workload, self.hardware.as_ref(), self.spares)?;
        let fleet = spec.build().map_err(|source| Failure::Derived { workload: name, source })?;
        said.say(format!(
            "No cluster was specified, so one was sized to fit the workload: {}.",
            described(&fleet)
        ));
        Ok((Some(spec), fleet))
    }
}
