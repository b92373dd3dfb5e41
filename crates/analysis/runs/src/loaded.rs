//! Starts a run whose files have already been read. The page links this instead of the readers.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{Fleet, SimTime};
use switchyard_sim::sizes::yard_of;
use switchyard_sim::{Environment, LateStart, Scenario, World};
use switchyard_traces::{Keep, read_text};
use switchyard_workload::Workload;

use crate::prepared::{Prepared, with_legacy_environment};
use crate::run_source::{JobSource, RunSource};

impl RunSource {
    /// The contents of its files, or `None` if it has no files.
    ///
    /// # Errors
    /// When it isn't [loaded](Self::is_loaded), or a lab's job table is invalid.
    pub fn loaded_contents(&self) -> Result<Option<Arc<Prepared>>, Error> {
        match (&self.prepared, &self.jobs) {
            _ if !self.is_loaded() => Err(Error::NotLoaded),
            (None, JobSource::File(table)) => Ok(Some(Arc::new(self.lab_contents(table)?))),
            (prepared, _) => Ok(prepared.clone()),
        }
    }

    /// Creates the run's initial world.
    ///
    /// # Errors
    /// As [`loaded_contents`](Self::loaded_contents), and when the scenario is invalid.
    pub fn loaded_world(&self) -> Result<World, Error> {
        if let Some(at) = self.from {
            return self.late_start(at)?.finish().map_err(invalid);
        }
        let mut world = match self.loaded_contents()? {
            Some(contents) => contents.world(&self.scenario).map_err(invalid)?,
            None => self.generated_world()?,
        };
        world.hide(&self.hidden);
        Ok(world)
    }

    fn generated_world(&self) -> Result<World, Error> {
        Ok(World::from_scenario(&self.scenario, self.generated_jobs()?).map_err(invalid)?.0)
    }

    /// A lab's jobs, and its scenario with the site that their table may contain.
    fn read_inline(&self, table: &InputFile) -> Result<(Workload, Scenario), Error> {
        let text = str::from_utf8(&table.bytes).map_err(invalid)?;
        let (trace, report) = read_text(&table.name, text, &InputFile::options(), Keep::Columns)?;
        let scenario = with_legacy_environment(self.scenario.clone(), &table.name, text, report.format)?;
        Ok((self.for_queues(trace, &report), scenario))
    }

    fn lab_contents(&self, table: &InputFile) -> Result<Prepared, Error> {
        let (trace, scenario) = self.read_inline(table)?;
        let (fleet, origin) = (scenario.fleet_for(&trace), trace.origin);
        let input_table = trace.input_table.clone();
        let (Workload { jobs, .. }, report) = scenario.fit(trace, &fleet.build()?).map_err(invalid)?;
        let environment = scenario.has_environment().then(|| scenario.environment.clone());
        Ok(Prepared { fleet, environment, policy: None, origin, jobs, input_table, live: None, report })
    }

    /// The jobs that the scenario names as a trace, unless they are in files.
    pub(crate) fn generated_jobs(&self) -> Result<Option<Workload>, Error> {
        Ok(match &self.jobs {
            JobSource::Scenario | JobSource::Snapshot(_) | JobSource::File(_) => None,
            JobSource::Yard { nodes } => yard_of(*nodes, self.scenario.seed).1,
            JobSource::Mix => Some(self.mix_jobs()?),
            JobSource::Incident(_, jobs) => Some(jobs.workload()),
        })
    }

    /// The scenario with the site, initial state and policy that the files describe.
    pub fn full_scenario(&self) -> Result<Scenario, Error> {
        let scenario = &self.scenario;
        Ok(self.loaded_contents()?.map_or_else(|| scenario.clone(), |contents| contents.completed(scenario)))
    }

    /// Prepares a world that begins at this moment.
    ///
    /// # Errors
    /// When the scenario is invalid.
    pub fn late_start(&self, at: SimTime) -> Result<LateStart, Error> {
        self.start_of(&self.full_scenario()?, at)
    }

    /// Like `late_start`, but without latencies, so that jobs go on starting exactly as they do in a replay.
    ///
    /// # Errors
    /// When the scenario is invalid.
    pub fn instant_start(&self, at: SimTime) -> Result<LateStart, Error> {
        let scenario = self.full_scenario()?;
        let environment = Environment { instant: true, ..scenario.environment.clone() };
        self.start_of(&Scenario { environment, ..scenario }, at)
    }

    fn start_of(&self, scenario: &Scenario, at: SimTime) -> Result<LateStart, Error> {
        if let Some(contents) = self.loaded_contents()? {
            return LateStart::new(
                &Scenario { input_table: contents.input_table.clone(), ..scenario.clone() },
                contents.fleet.build().map_err(invalid)?,
                contents.jobs.clone(),
                at,
            )
            .map_err(invalid);
        }
        let world = self.generated_world()?;
        LateStart::new(scenario, Fleet::clone(world.fleet()), world.jobs().to_vec(), at).map_err(invalid)
    }

    /// The jobs file for an exported scenario. The original trace won't do, because the page skips damaged rows that would
    /// stop `switchyard run`. If the run has a site, the jobs are already fitted to it.
    ///
    /// # Errors
    /// When the scenario doesn't name a trace.
    pub fn loaded_jobs_file(&self) -> Result<String, Error> {
        self.jobs_file_from(|| match &self.jobs {
            JobSource::File(table) if table.is_inline => Ok(Some(self.read_inline(table)?.0)),
            _ => self.generated_jobs(),
        })
    }

    pub(crate) fn jobs_file_from(
        &self,
        trace: impl FnOnce() -> Result<Option<Workload>, Error>,
    ) -> Result<String, Error> {
        let trace = match self.loaded_contents()?.filter(|read| read.environment.is_some()) {
            Some(read) => {
                let from_origin = read.jobs.first().is_some_and(|job| job.spec.submit == SimTime::ZERO);
                Workload {
                    origin: if from_origin { read.origin } else { SimTime::ZERO },
                    ..read.workload(&self.scenario.name)
                }
            }
            None => trace()?.ok_or_else(|| invalid("the scenario already contains its jobs"))?,
        };
        jobs_file(&trace)
    }
}

/// The jobs as a file that a scenario can name.
pub(crate) fn jobs_file(trace: &Workload) -> Result<String, Error> {
    // Generated jobs start shortly after time 0. Without `from_zero`, reading the file would shift them to 0.
    let starts_late = trace.jobs.first().is_some_and(|job| job.spec.submit > SimTime::ZERO);
    switchyard_traces::jobs_json(trace, starts_late).map_err(invalid)
}

fn invalid(problem: impl std::fmt::Display) -> Error {
    Error::Scenario(problem.to_string())
}
