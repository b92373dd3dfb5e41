//! Reads the input files and builds what a replay needs: the workload, the cluster, the site and the policy.

use std::borrow::Cow;
use std::sync::Arc;

use switchyard_inputs::open::HAS_READERS;
use switchyard_inputs::options::InputArgs;
use switchyard_inputs::pod_input::Request;
use switchyard_inputs::site_files::{Fitted, fit, give_rights};
use switchyard_inputs::{Error, Session, StopCheck, conf, downtime, load, pod_input, queues, refuse};
use switchyard_model::{Fleet, FleetSpec, Names, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::{Conditions, Policy, Progress, ReplayOptions};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::pool::Pool;
use switchyard_settings::{Group, OF_CONF, RunSpec, Unused};
use switchyard_workload::downtime::Downtime;
use switchyard_workload::kubernetes::PodTrace;
use switchyard_workload::{LimitModel, Recipe, Report, SlurmConf, Workload, drop_assumed_cpus};

use crate::fleet::{self, described};
use crate::recorded::{Calibration, Check, History, Waits};
use crate::replay::{Observer, Replayed, Under, has_teams, jobs_of, replay_unless};
use crate::unused::{self, PriorityColumn};
use crate::{conditions, policy, recorded, site};

/// What is replayed.
pub struct Setting {
    pub workload: Workload,
    /// The pods that the jobs came from.
    pub pods: Option<PodTrace>,
    /// What the jobs of a dump are called.
    pub names: Names,
    pub fleet: Arc<Fleet>,
    pub site: Arc<Site>,
    pub policy: Policy,
    /// If any option asks for hardware, failures or checkpoints.
    pub conditions: Option<Conditions>,
    /// For Kueue, Volcano and KAI, with the seed of their random choices.
    pub queues: Arc<Queues>,
    pub seed: u64,
    pub limits: LimitModel,
    pub unused: Vec<Unused>,
    history: Option<History>,
    should_stop: StopCheck,
    listener: fn(&str),
}

impl Setting {
    /// Replays the workload, and compares the result with its recorded waits. A calibration that helps stays in the setting.
    pub fn replay(
        &mut self,
        input: &InputArgs,
        tell: &mut dyn FnMut(Progress),
    ) -> Result<(Replayed, Option<Check>), Error> {
        let Some(history) = &self.history else {
            return Ok((self.replay_with(input, &Calibration::default(), tell)?, None));
        };
        let verified = history.verify(
            input.calibrate.then(|| history.calibration()),
            &[&self.policy],
            &mut |calibration| {
                let replayed = self.replay_with(input, calibration, tell)?;
                let waits = Waits::of(&replayed);
                Ok::<_, Error>((replayed, vec![waits]))
            },
        )?;
        verified.calibration.apply(&mut self.workload, Arc::make_mut(&mut self.site), &self.fleet);
        Ok((verified.results, Some(verified.check)))
    }

    fn replay_with(
        &self,
        input: &InputArgs,
        calibration: &Calibration,
        tell: &mut dyn FnMut(Progress),
    ) -> Result<Replayed, Error> {
        let Setting { fleet, policy, pods, queues, seed, .. } = self;
        let (mut workload, mut site) = (Cow::Borrowed(&self.workload), Arc::clone(&self.site));
        if !calibration.is_empty() {
            calibration.apply(workload.to_mut(), Arc::make_mut(&mut site), fleet);
        }
        let options = ReplayOptions { site, ..self.options(input, tell) };
        let under = self.conditions.as_ref().map_or(Under::Queues(queues, *seed), Under::Conditions);
        let observer = Observer { should_stop: &*self.should_stop, warn: Some(self.listener) };
        Ok(replay_unless(fleet, &workload, pods.as_ref(), policy, options, under, observer)?)
    }

    /// The options for a replay that reports its progress to `tell`.
    pub fn options<'a>(&self, input: &InputArgs, tell: &'a mut dyn FnMut(Progress)) -> ReplayOptions<'a> {
        let (site, unix_start) = (Arc::clone(&self.site), self.workload.unix_start);
        ReplayOptions { overrun: input.overrun.rule(), site, unix_start, progress: Some(tell) }
    }
}

/// Changes the policy that the settings describe, for example to add a custom scheduler.
pub type Customize<'a> = &'a dyn Fn(Policy) -> Result<Policy, Error>;

/// Reads all files, and says what they leave open.
pub fn prepare(
    input: &InputArgs,
    spec: &RunSpec,
    customize: Customize<'_>,
    session: &mut Session,
) -> Result<Setting, Error> {
    let mut machine_options = MachineOptions::read(input, spec, session)?;
    let mut variant = policy::build(
        spec.policy.as_ref(),
        &[spec],
        input.form(spec),
        input,
        machine_options.conf(),
        session,
    )?;
    policy::check_config_is_used(input, [&variant.policy])?;
    variant.policy = customize(variant.policy)?;
    if let Some(conf) =
        machine_options.conf().filter(|_| spec.policy.iter().any(|policy| policy.base != OF_CONF))
    {
        session.say(format!("{}: its scheduler settings are ignored because --policy is set.", conf.name));
    }
    variant.notes.into_iter().chain(spec.load_warning()).for_each(|note| session.say(note));
    machine_options.use_queues(has_teams([&variant.policy]));
    let mut workload = machine_options.load(input, session)?;
    let (_, fleet) = machine_options.fleet(&workload, session)?;
    let mut site = site::of(&machine_options, &fleet, &workload, session)?;
    let history = machine_options.history(input, Some(&workload), &fleet, &site, session);
    let seed = input.seed(spec);
    let mut form = variant.form;
    if spec.mix.is_some() {
        workload = machine_options.generate_mix(&fleet, &site, &mut form, seed)?;
    }
    let Fitted { workload, policy, notes } =
        fit(workload, &form, machine_options.conf(), &fleet, &site, variant.policy)?;
    notes.into_iter().for_each(|note| session.say(note));
    if variant.grants_preemption
        && let Some(note) = give_rights(&mut site, &workload.jobs, &policy)
        && spec.services.is_none()
    {
        session.say(note);
    }
    let mut conditions = conditions::of(spec, &fleet, &workload, session)?;
    if let Some(conditions) = &mut conditions {
        conditions.queues = Arc::clone(&machine_options.queues);
        let implied = conditions::implied_repair(spec, &fleet, &workload, session);
        conditions.reliability.repair = implied.unwrap_or(conditions.reliability.repair);
        conditions.seed = conditions.seed.wrapping_add(seed);
    }
    let run = unused::Run { spec, policy: &policy, conditions: conditions.as_ref(), fleet: &fleet };
    let unused = unused::report(input, machine_options.priorities, &[run], session);
    Ok(Setting {
        workload,
        pods: machine_options.pods,
        names: machine_options.names,
        fleet: Arc::new(fleet),
        site: Arc::new(site),
        policy,
        conditions,
        queues: machine_options.queues,
        seed,
        limits: form.limits,
        unused,
        history,
        should_stop: session.stop_check(),
        listener: session.listener(),
    })
}

/// The cluster that the settings and the input files describe.
pub struct MachineOptions {
    pub spec: RunSpec,
    conf: Option<Arc<SlurmConf>>,
    /// The fleet of the settings or of the `slurm.conf`. Without one, the cluster is sized to fit the workload.
    pub fleet_spec: Option<FleetSpec>,
    /// Set by [`load`](Self::load) if the input is a trace of pods. Its nodes are then the cluster.
    pub pods: Option<PodTrace>,
    /// What the jobs of a dump are called.
    pub names: Names,
    /// Set by [`load`](Self::load).
    pub priorities: PriorityColumn,
    /// The recorded node events and reservations. Set by [`load`](Self::load).
    pub downtime: Vec<Downtime>,
    /// Set by [`use_queues`](Self::use_queues).
    has_teams: bool,
    /// Those of the settings, and after [`load`](Self::load) also those of a dump.
    pub queues: Arc<Queues>,
}

impl MachineOptions {
    pub fn read(input: &InputArgs, spec: &RunSpec, session: &mut Session) -> Result<MachineOptions, Error> {
        MachineOptions::new(conf::read(&input.slurm, session)?.map(Arc::new), spec.clone(), session)
    }

    /// With a `slurm.conf` that has been read.
    pub fn new(
        conf: Option<Arc<SlurmConf>>,
        spec: RunSpec,
        session: &Session,
    ) -> Result<MachineOptions, Error> {
        let described = match spec.hardware() {
            Some(hardware) => fleet::made_of(hardware, &spec, session)?,
            None => fleet::described_by(&spec, session)?,
        };
        let fleet_spec =
            match (described.or_else(|| conf.as_deref().and_then(SlurmConf::fleet)), spec.hardware()) {
                (Some(fleet), Some(hardware)) => Some(hardware.apply(&fleet)?),
                (fleet, _) => fleet,
            };
        if spec.mix.is_some() && fleet_spec.is_none() {
            return refuse!(
                "--mix needs a cluster, such as --hardware dgx-h100 --nodes 64 or --slurm-conf FILE"
            );
        }
        Ok(MachineOptions {
            spec,
            conf,
            fleet_spec,
            pods: None,
            names: Names::default(),
            priorities: PriorityColumn::Absent,
            downtime: Vec::new(),
            has_teams: false,
            queues: Arc::default(),
        })
    }

    /// Says whether any policy has queues. As on the page, a mix names its accounts after the teams under any policy.
    pub fn use_queues(&mut self, are_used: bool) {
        self.has_teams = are_used || self.spec.mix.is_some() && self.spec.has_any(Group::Queues);
    }

    /// Whether any policy has queues, so that results are shown per team.
    pub const fn has_teams(&self) -> bool {
        self.has_teams
    }

    /// Applies the options to `own`, the queues of the input.
    pub fn set_queues(&mut self, own: Queues, session: &Session) -> Result<(), Error> {
        if self.has_teams {
            self.queues = Arc::new(queues::of(&self.spec, own, session)?);
        }
        Ok(())
    }

    pub fn conf(&self) -> Option<&SlurmConf> {
        self.conf.as_deref()
    }

    /// How many processors the described machines have.
    fn processors(&self) -> Option<u32> {
        self.fleet_spec.as_ref().map(fleet::processors)
    }

    /// The jobs of a generator, or some of them.
    pub fn generate(&self, input: &InputArgs, recipe: &Recipe) -> Result<Workload, Error> {
        let mut workload = recipe.generate(self.processors())?;
        input.selection.cut(&mut workload)?;
        Ok(workload)
    }

    /// The jobs of `--mix`. A GPU load moves from `form` into the mix.
    pub fn generate_mix(
        &self,
        fleet: &Fleet,
        site: &Site,
        form: &mut JobChanges,
        seed: u64,
    ) -> Result<Workload, Error> {
        let Some(mix) = self.spec.mix() else { return refuse!("no workload mix is selected") };
        let mut services = Vec::new();
        self.spec.apply_to_services(&mut services);
        let pool = Pool::of(fleet, site).with_queues(&self.queues, &services);
        mix.take_load(form).and_then(|mix| mix.generate(&pool, seed)).map_err(Error::Question)
    }

    /// The selected jobs of the trace or the generator. A mix has none yet, because its jobs depend on the cluster.
    pub fn load(&mut self, input: &InputArgs, session: &mut Session) -> Result<Workload, Error> {
        let mut files = input.trace.iter().map(|path| session.open(path)).collect::<Result<Vec<_>, _>>()?;
        if HAS_READERS {
            self.downtime = downtime::named(input, &mut files, session)?;
        }
        let has_pods = HAS_READERS
            && (files.len() > 1 || input.format.from.is_none() && files.iter().any(pod_input::has_pods));
        input.check_options(&self.spec, has_pods)?;
        let (mut own_queues, mut read) = (Queues::default(), Report::default());
        let mut workload = if has_pods {
            let (args, format, fleet) = (&input.pods, &input.format, self.fleet_spec.clone());
            let queues = self.has_teams().then_some(&mut own_queues);
            let request = Request { args, format, generate: None, fleet, seed: 0, queues };
            let (trace, names) = pod_input::read(files, request, session)?;
            self.names = names;
            let trace = self.pods.insert(trace);
            trace
                .notes
                .iter()
                .cloned()
                .chain(pod_input::light_load(trace))
                .for_each(|note| session.say(note));
            jobs_of(trace)
        } else if HAS_READERS && let Some(file) = files.pop() {
            let (workload, report) = load::read(&file.name, file.reader, &input.format)?;
            self.priorities = PriorityColumn::of(&workload, &report);
            read = report;
            load::reported(&file.name, (workload, &read), session)
        } else {
            input.generate.map_or(Ok(Workload::new("nothing", Vec::new())), |recipe| {
                recipe.generate(self.processors())
            })?
        };
        if has_pods && !self.downtime.is_empty() {
            return refuse!(
                "node events and reservations need a single job trace, not pods or several traces"
            );
        } else if !has_pods && workload.unix_start.is_some() {
            downtime::add_beside_conf(input, &mut self.downtime, session)?;
        }
        self.set_queues(own_queues, session)?;
        if let Some(note) = drop_assumed_cpus(&mut workload, &read, &self.queues.objects) {
            session.say(note.to_owned());
        }
        input.selection.cut(&mut workload)?;
        Ok(workload)
    }

    /// The recorded waits of a trace, if its replays can be compared with them.
    pub fn history(
        &self,
        input: &InputArgs,
        trace: Option<&Workload>,
        fleet: &Fleet,
        site: &Site,
        session: &mut Session,
    ) -> Option<History> {
        let trace = trace.filter(|_| input.keeps_recorded_jobs(&self.spec));
        let history = trace.and_then(|trace| History::of(trace, fleet, site, self.is_guess(trace)));
        if input.calibrate && history.is_none() {
            session.say("--calibrate has no effect, because the jobs have no recorded waits.".to_owned());
        }
        history
    }

    /// Whether nothing describes the cluster, so that its size is guessed from the jobs.
    fn is_guess(&self, workload: &Workload) -> bool {
        self.pods.is_none() && self.fleet_spec.is_none() && recorded::is_guess(workload)
    }

    /// How many nodes the described machines have.
    pub fn nodes(&self) -> u64 {
        let classes = self.fleet_spec.iter().flat_map(|spec| &spec.classes);
        classes.map(|class| u64::from(class.count)).sum()
    }

    /// The cluster, with its description unless it is that of a trace of pods. Says so if it is derived.
    pub fn fleet(
        &self,
        workload: &Workload,
        session: &mut Session,
    ) -> Result<(Option<FleetSpec>, Fleet), Error> {
        if let Some(pods) = &self.pods {
            return Ok((None, Fleet::clone(&pods.fleet)));
        }
        if let Some(spec) = &self.fleet_spec {
            let fleet = spec.build().map_err(|source| match &self.conf {
                Some(conf) if conf.fleet().is_some_and(|own| own == *spec) => {
                    Error::Invalid { file: conf.name.to_string(), problem: source.to_string() }
                }
                _ => source.into(),
            })?;
            return Ok((Some(spec.clone()), fleet));
        }
        if let Some(conf) = &self.conf {
            session.say(format!("{} has no NodeName lines, so the cluster is sized to fit the jobs and every partition includes all nodes.", conf.name));
        }
        let name = workload.name.to_string();
        let spec = fleet::sized_for(workload, self.spec.hardware(), self.spec.spares.unwrap_or(0))?;
        let fleet = spec.build().map_err(|source| Error::Derived { workload: name, source })?;
        let size = described(&fleet);
        session.say(if self.is_guess(workload) {
            format!(
                "No cluster was specified, so its size is a guess from the jobs: {size}. Give the real size with \
                 --slurm-conf, or with --nodes, --cpus and --gpus."
            )
        } else {
            format!("No cluster was specified, so one was sized to fit the workload: {size}.")
        });
        Ok((Some(spec), fleet))
    }
}
