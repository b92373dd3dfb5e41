//! Reads the files that a request names, as the resolver asks for them.

use std::path::Path;
use std::sync::Arc;

use switchyard_format::counted;
use switchyard_inputs::open::HAS_READERS;
use switchyard_inputs::options::InputArgs;
use switchyard_inputs::site_files::{policy_of, site_of};
use switchyard_inputs::{Error, Session, conf, demand, downtime, load, open, pod_input, queues, refuse};
use switchyard_kube::Profile;
use switchyard_model::{Fleet, FleetSpec, Names, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::{Conditions, Policy};
use switchyard_settings::{CONFIGURED_POLICY, DEFAULT_POLICY, PolicySpec, RunSpec};
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_site::kubernetes::{DEFAULT_SCHEDULER, read_scheduler_configuration};
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_text::Source;
use switchyard_traces::{Keep, Opened, ReadOptions, drop_assumed_cpus, fault_trace};
use switchyard_workload::{Report, Workload};

use super::{Inputs, Trace};
use crate::prepared::with_legacy_environment;
use crate::replay::jobs_of;
use crate::unused::PriorityColumn;
use crate::{RunRequest, fleet};

/// The files of a [`Session`]. Several requests can share them, and a job trace is then read only once.
#[derive(Default)]
pub struct Files {
    scenario: Option<Scenario>,
    conf: Option<Arc<SlurmConf>>,
    trace: Option<Arc<Trace>>,
    /// The trace's files, if they are open already. A pipe can't be opened twice.
    opened: Option<Vec<Opened<'static>>>,
}

impl Files {
    /// Reads the scenario or the `slurm.conf`, which everything else depends on.
    pub fn open(input: &InputArgs, session: &mut Session) -> Result<Files, Error> {
        let Some(path) = &input.scenario else { return Files::default().with_conf(input, session) };
        if input.slurm.slurm_conf.is_some() || input.events.is_some() || input.reservations.is_some() {
            return refuse!("--scenario can't be combined with --slurm-conf, --events or --reservations");
        }
        let scenario =
            Scenario::from_json(&session.text_of(path)?).map_err(|error| Error::invalid(path, &error))?;
        if !scenario.interventions.is_empty() {
            let name = open::name_of(path);
            session
                .say(format!("{name}: a replay ignores its interventions. They need a live cluster, as in `switchyard run`."));
        }
        Files::of_scenario(scenario, path, &input.format.options(), session)
    }

    /// The same trace, with the `slurm.conf` that `input` names.
    pub fn with_conf(self, input: &InputArgs, session: &mut Session) -> Result<Files, Error> {
        Ok(Files { conf: conf::read(&input.slurm, session)?.map(Arc::new), ..self })
    }

    /// A scenario from the file at `path`, and the trace that it names.
    pub fn of_scenario(
        scenario: Scenario,
        path: &Path,
        options: &ReadOptions,
        session: &mut Session,
    ) -> Result<Files, Error> {
        let WorkloadSource::Trace { file, .. } = &scenario.workload else {
            return Ok(Files { scenario: Some(scenario), ..Files::default() });
        };
        let path = path.parent().unwrap_or(Path::new("")).join(&**file);
        let (name, text) = (open::name_of(&path), session.table_of(&path)?);
        session.expect_schedulers(scenario.policies.iter().any(Policy::reads_columns));
        // An intervention can set a script at any time.
        let (mut workload, mut report) =
            Opened::new(Source::of_text(&name, &*text)?).read_jobs(options, Keep::Columns)?;
        load::report_jobs(&name, &workload, &mut report, session);
        fit_to_queues(&mut workload, &report, scenario.queues.as_ref().map(Arc::as_ref), session);
        let scenario = with_legacy_environment(scenario, &name, &text, report.format)?;
        Ok(Files { scenario: Some(scenario), trace: Some(Arc::new(Trace::of(workload))), ..Files::default() })
    }

    /// Gives a request without a policy the one of its scheduler configuration, that of its Kubernetes dump, or else the
    /// default. A scenario and a `slurm.conf` have their own.
    pub fn choose_policy(&mut self, request: &mut RunRequest, session: &mut Session) -> Result<(), Error> {
        let RunRequest { spec, input, policies, .. } = request;
        if spec.policy.is_some() || !policies.is_empty() || self.scenario.is_some() || self.conf.is_some() {
            return Ok(());
        }
        if input.scheduler_config.is_some() {
            spec.policy = Some(PolicySpec::named(CONFIGURED_POLICY[0]));
            return Ok(());
        }
        let mut files = open_trace(input, session)?;
        let of_pods = pod_input::own_policy(&mut files)?.filter(|_| input.format.from.is_none());
        spec.policy = Some(PolicySpec::named(of_pods.unwrap_or(DEFAULT_POLICY)));
        self.opened = Some(files);
        Ok(())
    }
}

impl Inputs for Files {
    fn scenario(&self) -> Option<&Scenario> {
        self.scenario.as_ref()
    }

    fn conf(&self) -> Option<&Arc<SlurmConf>> {
        self.conf.as_ref().filter(|_| HAS_READERS)
    }

    fn conf_policy(&self) -> Result<Option<(Policy, Vec<String>)>, Error> {
        Ok(self.conf().map(|conf| policy_of(conf)).transpose()?)
    }

    fn apply_scheduler_config(
        &self,
        policy: &mut Policy,
        request: &RunRequest,
        session: &Session,
    ) -> Result<Vec<String>, Error> {
        let Some(profile) = policy.discipline.profile_mut() else { return Ok(Vec::new()) };
        let Some(path) = &request.input.scheduler_config else {
            return refuse!("{} requires --scheduler-config FILE", policy.name);
        };
        let (own, notes) =
            read_scheduler_configuration(&open::name_of(path), &session.text_of(path)?, DEFAULT_SCHEDULER)?;
        // Keep what parameters such as speed=60 have set.
        let Profile { pops_from_backoff, preemption, attempt_micros, speed, .. } = *profile;
        *profile = Profile {
            pops_from_backoff,
            preemption: preemption && own.preemption,
            attempt_micros,
            speed,
            ..own
        };
        Ok(notes)
    }

    fn fleet(&self, spec: &RunSpec, session: &Session) -> Result<Option<FleetSpec>, Error> {
        match &spec.fleet {
            Some(name) => fleet::named(Path::new(name), session).map(Some),
            None => Ok(self.conf().and_then(|conf| conf.fleet())),
        }
    }

    fn trace(
        &mut self,
        request: &RunRequest,
        fleet: Option<&FleetSpec>,
        queues: Option<&mut Queues>,
        session: &mut Session,
    ) -> Result<Option<Arc<Trace>>, Error> {
        // Which pods fit depends on the nodes, so pods are read again for each cluster.
        self.trace.take_if(|trace| trace.pods.is_some());
        if self.trace.is_none() && !request.input.trace.is_empty() {
            session.check_readers()?;
            let files = self.opened.take().map_or_else(|| open_trace(&request.input, session), Ok)?;
            self.trace = Some(Arc::new(read_trace(files, request, fleet, queues, session)?));
        } else {
            // A sweep checks its options on the first cluster, which is also the one that it calibrates.
            if self.trace.is_none() || self.scenario.is_some() {
                request.input.check_options(&request.spec, false)?;
            }
            add_queue_files(&request.spec, queues, session)?;
        }
        Ok(self.trace.clone())
    }

    fn site(&self, spec: &RunSpec, fleet: &Fleet, session: &mut Session) -> Result<Option<Site>, Error> {
        let conf = self.conf().map(Arc::as_ref);
        if conf.is_none() && spec.site.is_none() {
            return Ok(None);
        }
        let own = match spec.site.as_deref().map(Path::new) {
            Some(path) => Some((open::name_of(path), session.site_of(path)?)),
            None => None,
        };
        let generates_nodes = spec.nodes.is_some() || spec.procs.is_some();
        // The built-in cluster with --nodes has made-up names too, like one that is sized to fit the jobs.
        let is_resized_yard = generates_nodes && spec.fleet.is_some();
        let derived = (is_resized_yard || !generates_nodes && spec.fleet.is_none())
            && conf.is_none_or(|conf| conf.fleet().is_none());
        // --nodes and --procs make up node names, so the host lists in slurm.conf no longer describe the partitions.
        let resized = conf.filter(|conf| generates_nodes && conf.fleet().is_some());
        let spans_all = resized.is_some_and(partitions_span_all_nodes);
        let (site, notes) = site_of(conf, own, fleet, derived || spans_all)?;
        if let Some(conf) = resized.filter(|_| !site.partitions.is_empty()) {
            if site.partitions.iter().all(|partition| partition.nodes.as_ref().is_some_and(Vec::is_empty)) {
                return refuse!(
                    "--nodes and --procs replace the nodes in {}, which leaves all its partitions empty; change the NodeName and PartitionName lines in a copy of the file instead, or set Nodes=ALL",
                    conf.name
                );
            }
            if spans_all {
                session.say(format!(
                "{}: its nodes are replaced by the ones that you specified, and each of its partitions includes all of them.",
                conf.name
            ));
            }
        }
        notes.into_iter().for_each(|note| session.say(note));
        Ok(Some(site))
    }

    fn read_faults_and_demand(
        &self,
        conditions: &mut Conditions,
        spec: &RunSpec,
        fleet: &Fleet,
        session: &mut Session,
    ) -> Result<(), Error> {
        if spec.services.is_some() {
            demand::complete(&mut conditions.services, session)?;
        }
        let Some(path) = spec.fault_trace.as_deref().map(Path::new) else { return Ok(()) };
        if spec.failure_rate.is_some() {
            return refuse!("--failure-rate and --fault-trace can't be used together");
        }
        session.check_readers()?;
        let name = open::name_of(path);
        let first_submit = self.trace.as_ref().map(|trace| trace.workload.first_submit()).unwrap_or_default();
        let (faults, notes) = fault_trace::read(&name, &session.table_of(path)?, fleet, first_submit)
            .map_err(|error| Error::in_table(path, error))?;
        session.say_all(notes.iter().map(|note| format!("{name}: {note}")));
        let nodes = fleet.nodes().len();
        let outside = faults.iter().filter(|fault| fault.node.index() >= nodes).count();
        if outside > 0 {
            session.say(format!(
                "{name}: ignoring {} on nodes that don't exist in a cluster of {}. Nodes are numbered from 0.",
                counted(outside, "fault"),
                counted(nodes, "node")
            ));
        }
        (conditions.reliability.fault_trace, conditions.reliability.failure_rate) = (faults, 0.0);
        Ok(())
    }
}

fn open_trace(input: &InputArgs, session: &mut Session) -> Result<Vec<Opened<'static>>, Error> {
    input.trace.iter().map(|path| session.open(path)).collect()
}

fn read_trace(
    mut files: Vec<Opened<'static>>,
    RunRequest { input, spec, .. }: &RunRequest,
    fleet: Option<&FleetSpec>,
    mut queues: Option<&mut Queues>,
    session: &mut Session,
) -> Result<Trace, Error> {
    let mut downtime = downtime::named(input, &mut files, session)?;
    let has_pods = files.len() > 1 || input.format.from.is_none() && files.iter().any(pod_input::has_pods);
    input.check_options(spec, has_pods)?;

    let (mut workload, report, pods, names) = if let Some(file) = files.pop_if(|_| !has_pods) {
        let name = file.name().to_owned();
        let (workload, mut report) = load::read(file, &input.format, session.kept())?;
        load::report_jobs(&name, &workload, &mut report, session);
        (workload, report, None, Names::default())
    } else {
        let request = pod_input::Request {
            args: &input.pods,
            format: &input.format,
            generate: None,
            fleet: fleet.cloned(),
            seed: 0,
            queues: queues.as_deref_mut(),
        };
        let (pods, names) = pod_input::read(files, request, session)?;
        session.say_all(pods.notes.iter().cloned().chain(pod_input::light_load(&pods)));
        (jobs_of(&pods), Report::default(), Some(pods), names)
    };
    let priorities = if has_pods { PriorityColumn::Absent } else { PriorityColumn::of(&workload, &report) };
    if has_pods && !downtime.is_empty() {
        return refuse!("node events and reservations need a single job trace, not pods or several traces");
    } else if !has_pods && workload.unix_start.is_some() {
        downtime::add_beside_conf(input, &mut downtime, session)?;
    }
    add_queue_files(spec, queues.as_deref_mut(), session)?;
    fit_to_queues(&mut workload, &report, queues.as_deref(), session);
    input.selection.cut(&mut workload)?;
    Ok(Trace { workload: Arc::new(workload), pods, names, priorities, downtime })
}

fn add_queue_files(spec: &RunSpec, queues: Option<&mut Queues>, session: &Session) -> Result<(), Error> {
    if let Some(queues) = queues {
        *queues = queues::of(spec, std::mem::take(queues), session)?;
    }
    Ok(())
}

/// Removes the CPUs that the reader assumed, if the queues have no quota for them.
fn fit_to_queues(workload: &mut Workload, report: &Report, queues: Option<&Queues>, session: &mut Session) {
    let note = queues.and_then(|queues| drop_assumed_cpus(workload, report, &queues.objects));
    session.say_all(note.map(str::to_owned));
}

/// Whether every partition contains all the nodes that the file defines.
fn partitions_span_all_nodes(conf: &SlurmConf) -> bool {
    let Some(fleet) = conf.fleet().and_then(|spec| spec.build().ok()) else { return false };
    let (site, _) = conf.site(&fleet);
    let is_all = |nodes: &Vec<_>| nodes.len() == fleet.nodes().len();
    site.partitions.iter().all(|partition| partition.nodes.as_ref().is_none_or(is_all))
}
