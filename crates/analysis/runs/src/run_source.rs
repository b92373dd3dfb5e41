//! The inputs of a run, in a form that lets a web worker recreate it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
pub use switchyard_forecast::LiveCluster;
use switchyard_incident::{Case, Jobs, Ticket};
use switchyard_inputs::Error;
use switchyard_inputs::input_file::InputFile;
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_model::{Fleet, FleetSpec, SimTime, Site};
use switchyard_scheduler::Policy;
use switchyard_sim::sizes::{page_scenario, yard_scenario};
use switchyard_sim::{Intervention, Scenario, WorkloadSource};
use switchyard_traces::drop_assumed_cpus;
use switchyard_workload::{Report, Workload};

use crate::cluster_builder::Planned;
use crate::import::FleetChoice;
use crate::prepared::Prepared;
use crate::recorded::History;
use crate::resolve::start_with;
use crate::{RunRequest, recorded};

/// The maximum total file size to read within one frame.
const MOST_AT_ONCE: u64 = 512 << 10;

/// When a file was opened: the Unix time, and the browser's UTC offset in seconds.
pub type BrowserClock = (u64, i32);

/// A run on the page: its request, the scenario that plays it, and its files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RunSource {
    /// What the run was started with. [`current_request`](Self::current_request) adds later choices.
    #[serde(with = "crate::request")]
    pub request: Box<RunRequest>,
    pub scenario: Scenario,
    pub jobs: JobSource,
    /// The start time of the full simulation, if the time before it is replayed with only the scheduler.
    pub from: Option<SimTime>,
    /// The files that describe the cluster of a trace, and what they describe.
    pub site: Option<Arc<SiteImport>>,
    /// Whether a trace's jobs start at exactly the same times as in `replay`. See `Environment::instant`.
    pub instant: bool,
    /// Whether the scenario's cluster was guessed from the trace.
    pub is_guessed: bool,
    /// The fallback clock for a snapshot that has no date or time zone.
    pub clock: Option<BrowserClock>,
    /// Faults that the page must not show.
    pub hidden: Vec<Intervention>,
    /// The New cluster form that describes it.
    pub planned: Option<Arc<Planned>>,
    /// The nodes that the files of that form list, before it resizes them.
    pub listed_nodes: Option<Arc<FleetSpec>>,
    /// Set if the jobs of a trace run with the outages and holds that its recorded waits suggest.
    pub calibration: Option<CalibrationChoice>,
    /// The result of reading the files, once that is done.
    #[serde(skip)]
    pub prepared: Option<Arc<Prepared>>,
}

/// How much of a trace's calibration is used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CalibrationChoice {
    /// The inferred outages that are left out, counted from 0 and in ascending order.
    pub excluded: Vec<u32>,
}

impl CalibrationChoice {
    /// Excludes an outage, or includes it again.
    pub fn toggle(&mut self, outage: u32) {
        match self.excluded.binary_search(&outage) {
            Ok(index) => drop(self.excluded.remove(index)),
            Err(index) => self.excluded.insert(index, outage),
        }
    }
}

/// Where a run's jobs come from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum JobSource {
    /// The scenario lists or generates them.
    Scenario,
    /// The sample cluster's jobs, for this many nodes or for the default size.
    Yard { nodes: Option<u32> },
    /// They are generated from the workload mix of the run's plan.
    Mix,
    /// An incident's jobs.
    Incident(Ticket, Jobs),
    /// They are read from a trace.
    File(InputFile),
    /// A snapshot's running and pending jobs. The files include its configuration and job history.
    Snapshot(Vec<InputFile>),
}

impl RunSource {
    /// A run that is given as a scenario, such as a lab or a dropped file.
    pub fn new(scenario: Scenario, jobs: JobSource) -> Self {
        Self::of_request(RunRequest::for_scenario(&scenario, &jobs), scenario, jobs)
    }

    pub fn of_request(request: RunRequest, scenario: Scenario, jobs: JobSource) -> Self {
        RunSource {
            request: Box::new(request),
            scenario,
            jobs,
            from: None,
            site: None,
            instant: false,
            is_guessed: false,
            clock: None,
            hidden: Vec::new(),
            planned: None,
            listed_nodes: None,
            calibration: None,
            prepared: None,
        }
    }

    /// The sample cluster, with `nodes` nodes or at its default size.
    pub fn yard(nodes: Option<u32>, seed: u64) -> Self {
        Self::new(yard_scenario(nodes, seed), JobSource::Yard { nodes })
    }

    /// An incident, with its faults hidden or as the scenario's interventions.
    pub fn incident(case: &Case, hides: bool) -> Self {
        let mut source = Self::new(case.scenario(), JobSource::Incident(case.ticket, case.jobs));
        *if hides { &mut source.hidden } else { &mut source.scenario.interventions } = case.faults();
        source
    }

    /// An imported trace on the chosen cluster.
    pub fn imported(file: InputFile, fleet: FleetChoice, site: Option<&SiteImport>, seed: u64) -> Self {
        let Some(site) = site.filter(|_| fleet == FleetChoice::Described) else {
            return Self::of_trace(file, (fleet == FleetChoice::Yard).then(FleetSpec::yard), false, seed);
        };
        let mut source = Self::of_trace(file, None, true, seed);
        source.request.set_site_files(site);
        source.scenario.fleet.clone_from(&site.fleet);
        site.policy.iter().for_each(|policy| start_with(&mut source.scenario, policy));
        RunSource { site: (!site.files.is_empty()).then(|| Arc::new(site.clone())), ..source }
    }

    /// A dropped trace on these nodes. With `as_is`, its jobs keep their size.
    pub(crate) fn of_trace(file: InputFile, fleet: Option<FleetSpec>, as_is: bool, seed: u64) -> Self {
        let workload = WorkloadSource::Trace { file: Arc::clone(&file.name), as_is };
        let scenario = Scenario { fleet, name: Arc::clone(&file.name), workload, ..page_scenario(seed) };
        RunSource { instant: true, ..Self::new(scenario, JobSource::File(file)) }
    }

    /// A dropped trace on its guessed cluster. `fleet` is only needed if a scenario wouldn't imply it.
    pub(crate) fn guessed(file: InputFile, fleet: Option<FleetSpec>, seed: u64) -> Self {
        let mut source = Self::of_trace(file, None, fleet.is_some(), seed);
        (source.is_guessed, source.scenario.fleet) = (fleet.is_some(), fleet);
        source
    }

    /// Whether its cluster comes from its jobs alone.
    pub(crate) const fn has_guessed_fleet(&self) -> bool {
        self.is_guessed || self.scenario.fleet.is_none()
    }

    /// A snapshot of a live cluster. The scenario's name, nodes and policy are filled in when the files are
    /// read.
    pub fn snapshot(files: Vec<InputFile>, seed: u64) -> Self {
        let workload = WorkloadSource::Trace { file: "snapshot".into(), as_is: true };
        let mut request = RunRequest::default();
        request.input.trace = files.iter().map(|file| (*file.name).into()).collect();
        let scenario = Scenario { workload, fleet: None, ..page_scenario(seed) };
        Self::of_request(request, scenario, JobSource::Snapshot(files))
    }

    /// The load in percent, if the jobs are generated for one.
    pub fn generated_load(&self) -> Option<u32> {
        let planned = self.planned.as_ref().filter(|planned| planned.files.trace.is_none())?;
        Some(planned.plan.mix().load.max(1))
    }

    pub fn site_files(&self) -> &[InputFile] {
        self.site.as_ref().map_or(&[], |site| &site.files)
    }

    /// The scenario's own policy of this name, or else the published one.
    pub fn policy(&self, name: &str) -> Result<Policy, Error> {
        let own = self.scenario.policies.iter().find(|own| *own.name == *name).cloned();
        Ok(own.map_or_else(|| Policy::named(name), Ok)?)
    }

    pub const fn is_snapshot(&self) -> bool {
        matches!(self.jobs, JobSource::Snapshot(_))
    }

    /// Whether a file's requests are scaled to another cluster than its own.
    pub fn is_scaled(&self) -> bool {
        matches!(self.jobs, JobSource::File(_))
            && self.scenario.fleet.is_some()
            && matches!(self.scenario.workload, WorkloadSource::Trace { as_is: false, .. })
    }

    /// Whether its replay can be compared with what really happened.
    pub fn has_recorded_waits(&self) -> bool {
        matches!(&self.jobs, JobSource::File(file) if file.has_waits) && !self.is_scaled()
    }

    /// What `trace`, the contents of its file, has recorded.
    pub fn history(&self, trace: &Workload, fleet: &Fleet, site: &Site) -> Option<History> {
        let is_guess = self.has_guessed_fleet() && recorded::is_guess(trace);
        History::of(trace, fleet, site, is_guess).filter(|_| !self.is_scaled())
    }

    /// The same run with another calibration. Its files have to be read again if that changes anything.
    pub fn calibrated(mut self, calibration: Option<CalibrationChoice>) -> Self {
        if self.calibration != calibration && matches!(self.jobs, JobSource::File(_)) {
            (self.calibration, self.prepared) = (calibration, None);
        }
        self
    }

    /// All of the run's input files.
    pub fn files(&self) -> impl Iterator<Item = &InputFile> {
        let of_jobs = match &self.jobs {
            JobSource::File(file) => std::slice::from_ref(file),
            JobSource::Snapshot(files) => files,
            JobSource::Mix | JobSource::Scenario | JobSource::Yard { .. } | JobSource::Incident(..) => &[],
        };
        of_jobs.iter().chain(self.site_files())
    }

    /// Like [`files`](Self::files), but mutable.
    pub fn files_mut(&mut self) -> impl Iterator<Item = &mut InputFile> {
        let of_jobs = match &mut self.jobs {
            JobSource::File(file) => std::slice::from_mut(file),
            JobSource::Snapshot(files) => files,
            JobSource::Mix | JobSource::Scenario | JobSource::Yard { .. } | JobSource::Incident(..) => {
                &mut []
            }
        };
        of_jobs.iter_mut().chain(self.site.iter_mut().flat_map(|site| &mut Arc::make_mut(site).files))
    }

    /// Whether its jobs may be too many to write out within a frame.
    pub fn is_large(&self) -> bool {
        self.files().any(|file| file.stored.is_some() || file.is_packed())
            || self.files().map(|file| file.size).sum::<u64>() > MOST_AT_ONCE
    }

    /// Whether it has files that only the engine module can read.
    pub fn needs_readers(&self) -> bool {
        self.files().any(|file| !file.is_inline)
    }

    /// Whether [`loaded_world`](Self::loaded_world) has all that it needs.
    pub fn is_loaded(&self) -> bool {
        self.prepared.is_some() || !self.needs_readers()
    }

    /// The snapshot, once it is read.
    pub fn live(&self) -> Option<&Arc<LiveCluster>> {
        self.prepared.as_ref()?.live.as_ref()
    }

    pub fn with(mut self, prepared: Arc<Prepared>) -> Self {
        if let (Some(live), None) = (&prepared.live, &self.scenario.fleet) {
            (self.scenario.name, self.scenario.fleet) =
                (Arc::clone(&live.name), Some(live.fleet_spec.clone()));
            start_with(&mut self.scenario, &live.scene_policy());
        }
        RunSource { prepared: Some(prepared), ..self }
    }

    /// A trace that was just read, without assumed CPUs if the queues have no quota for them.
    pub fn for_queues(&self, mut trace: Workload, report: &Report) -> Workload {
        if let Some(queues) = self.scenario.queues.as_ref() {
            drop_assumed_cpus(&mut trace, report, &queues.objects);
        }
        trace
    }
}
