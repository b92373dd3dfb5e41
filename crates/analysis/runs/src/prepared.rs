//! The result of reading a run's files: the cluster, the site, and the jobs fitted to them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_forecast::LiveCluster;
use switchyard_inputs::input_file::InputFile;
use switchyard_inputs::site_files::SiteFiles;
use switchyard_inputs::{Error, Session};
use switchyard_model::{FleetSpec, InputTable, Job, SharedSort, SimDuration, SimTime};
use switchyard_scheduler::Policy;
use switchyard_sim::{Environment, Scenario, ScenarioError, WorkloadSource, World};
use switchyard_site::snapshot::SnapshotOptions;
use switchyard_traces::{Document, FileKind, Opened, ReadError};
use switchyard_workload::{Format, Report, Workload};

use crate::replicate::Replicate;
use crate::run_source::{BrowserClock, RunSource};

#[derive(Debug, Serialize, Deserialize)]
pub struct Prepared {
    pub fleet: FleetSpec,
    /// The site and initial state from the files. `None` for the trace of a scenario, a lab, or a link from an earlier version.
    pub environment: Option<Environment>,
    /// The policy from `slurm.conf`, aligned with the jobs' dates.
    pub policy: Option<Policy>,
    /// The time on the trace's clock when the run starts.
    pub origin: SimTime,
    /// A worker transfers the jobs separately, as it does `live`.
    #[serde(skip)]
    pub jobs: Vec<Job>,
    #[serde(skip)]
    pub input_table: InputTable,
    #[serde(skip)]
    pub live: Option<Arc<LiveCluster>>,
    /// The changes made to fit the jobs to the cluster, and notes about the site.
    #[serde(skip)]
    pub report: Report,
}

impl Prepared {
    /// Prepares a run. `trace` is the parsed contents of the source's job file.
    pub fn of_trace(source: &RunSource, mut trace: Workload) -> Result<Prepared, Error> {
        let scenario = &source.scenario;
        let spec = scenario.fleet_for(&trace);
        let fleet = spec.build()?;
        let (origin, mut report, mut policy) = (trace.origin, Report::default(), None);
        let recorded = source.calibration.as_ref().map(|choice| (choice, trace.clone()));
        let mut environment;
        if source.planned.is_some() || source.site.is_some() {
            // The scheduler of a slurm.conf needs the calendar of the jobs, even if the run begins with another policy.
            let of_conf = source.site.as_ref().and_then(|site| site.policy.as_ref());
            let (name, mut session) =
                (of_conf.map_or(&scenario.policy, |policy| &policy.name), Session::default());
            let run = source.with_inputs(Some(trace), |inputs| source.resolve(name, inputs, &mut session))?;
            let instance = run.instance(&run.variant(), &Replicate::Whole)?;
            policy = Policy::named(name).is_err().then_some(instance.policy);
            (trace, report.notes) = (instance.workload, [session.into_notes(), instance.notes].concat());
            environment = Some(Environment {
                site: instance.site,
                unix_start: trace.unix_start,
                instant: true,
                initial: None,
            });
        } else {
            let mut scenario = scenario.clone();
            if let Some(file) = source.files().next() {
                scenario = with_environment_in(scenario, file)?;
            }
            (trace, report) =
                scenario.fit(trace, &fleet).map_err(|error| Error::Scenario(error.to_string()))?;
            let instant =
                Environment { unix_start: trace.unix_start, instant: true, ..Environment::default() };
            environment = scenario
                .has_environment()
                .then(|| scenario.environment.clone())
                .or(source.instant.then_some(instant));
        }
        if let Some((choice, recorded)) = recorded {
            let site = Arc::make_mut(&mut environment.get_or_insert_default().site);
            if let Some(history) = source.history(&recorded, &fleet, site) {
                history.calibration_without(&choice.excluded).apply(&mut trace, site, &fleet);
            }
        }
        // Sort here, because the world would otherwise do it during a frame.
        trace.jobs.shared_sort_by_key(|job| (job.spec.submit, job.spec.id));
        let input_table = trace.input_table.clone();
        Ok(Prepared {
            fleet: spec,
            environment,
            policy,
            origin,
            jobs: trace.jobs,
            input_table,
            live: None,
            report,
        })
    }

    pub fn of_snapshot(files: &[InputFile], clock: Option<BrowserClock>) -> Result<Prepared, Error> {
        let files = files
            .iter()
            .map(|file| Ok(Document::new(&file.name, file.text()?)))
            .collect::<Result<Vec<_>, Error>>()?;
        let mut options = SnapshotOptions::default();
        (options.written, options.utc_offset) = clock.unzip();
        let mut live = LiveCluster::read_with(&files, SiteFiles::default(), options)
            .map_err(|error| Error::Snapshot(error.0))?;
        live.assess_pending_jobs().map_err(|error| Error::Snapshot(error.0))?;
        Ok(Self::of_live(live))
    }

    pub fn of_live(live: LiveCluster) -> Prepared {
        Prepared {
            fleet: live.fleet_spec.clone(),
            environment: Some(Environment {
                site: Arc::clone(&live.site),
                unix_start: Some(live.clock.unix_start),
                initial: Some(Arc::clone(&live.initial)),
                instant: true,
            }),
            policy: Some(live.scene_policy()).filter(|policy| Policy::named(&policy.name).is_err()),
            origin: SimTime::ZERO,
            jobs: live.jobs.clone(),
            input_table: InputTable::NONE,
            live: Some(Arc::new(live)),
            report: Report::default(),
        }
    }

    /// The jobs as a workload, with times relative to the start of the run.
    pub fn workload(&self, name: &str) -> Workload {
        let unix_start = self.environment.as_ref().and_then(|environment| environment.unix_start);
        Workload { unix_start, ..Workload::new(name, self.jobs.clone()) }
    }

    /// Adds the policy, queues and environment from the files to `scenario`.
    pub fn completed(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        if let Some(policy) = &self.policy {
            scenario.policies.retain(|own| own.name != policy.name);
            scenario.policies.push(policy.clone());
        }
        if let Some(queues) = self.live.as_ref().and_then(|live| live.scene_queues()) {
            scenario = scenario.with_queues(queues);
        }
        let unix_start = self.environment.as_ref().and_then(|environment| environment.unix_start);
        let first_submit = self.origin + SimDuration::from_secs(unix_start.unwrap_or(0));
        Scenario { environment: self.environment.clone().unwrap_or_default(), ..scenario }
            .on_clock_of(first_submit)
    }

    pub fn world(&self, scenario: &Scenario) -> Result<World, ScenarioError> {
        let scenario = Scenario { input_table: self.input_table.clone(), ..self.completed(scenario) };
        World::new(&scenario, self.fleet.build()?, self.jobs.clone())
    }
}

/// Like [`with_legacy_environment`], for a file that isn't decoded yet.
pub(crate) fn with_environment_in(scenario: Scenario, file: &InputFile) -> Result<Scenario, ReadError> {
    match Opened::open(&file.name, &*file.bytes) {
        Ok(Opened { mut source, kind: Ok(FileKind::Jobs(Format::Json)) }) if takes_jobs_as_is(&scenario) => {
            with_legacy_environment(scenario, &file.name, &source.whole()?, Some(Format::Json))
        }
        _ => Ok(scenario),
    }
}

fn takes_jobs_as_is(scenario: &Scenario) -> bool {
    scenario.fleet.is_some()
        && !scenario.has_environment()
        && matches!(scenario.workload, WorkloadSource::Trace { as_is: true, .. })
}

/// Earlier versions exported the site and the initial state in the jobs file. This moves them into the scenario, if that has a
/// fleet, takes the jobs as they are, and has no environment of its own.
///
/// # Errors
/// When the file's `environment` is invalid.
pub fn with_legacy_environment(
    scenario: Scenario,
    name: &str,
    text: &str,
    format: Option<Format>,
) -> Result<Scenario, ReadError> {
    #[derive(Deserialize)]
    struct Head {
        environment: Option<Environment>,
    }
    if !takes_jobs_as_is(&scenario) || format != Some(Format::Json) || !text.contains("\"environment\"") {
        return Ok(scenario);
    }
    serde_json::from_str(text)
        .map(|head: Head| Scenario { environment: head.environment.unwrap_or_default(), ..scenario })
        .map_err(|error| ReadError::Unreadable { file: name.to_owned(), problem: error.to_string() })
}
