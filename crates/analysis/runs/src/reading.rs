//! Reads the files of a run. These methods link every reader, so the page calls [`RunSource::loaded_world`] instead.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_inputs::input_file::InputFile;
use switchyard_sim::World;
use switchyard_traces::{Keep, Opened};
use switchyard_workload::Workload;

use crate::prepared::Prepared;
use crate::run_source::{JobSource, RunSource};

impl RunSource {
    /// The same run with its files read.
    ///
    /// # Errors
    /// When a file can't be read.
    pub fn prepared(self) -> Result<Self, Error> {
        Ok(match self.contents()? {
            Some(prepared) => self.with(prepared),
            None => self,
        })
    }

    /// What its files contain, if it has any.
    ///
    /// # Errors
    /// When a file can't be read.
    pub fn contents(&self) -> Result<Option<Arc<Prepared>>, Error> {
        let read = match (&self.prepared, &self.jobs) {
            (None, JobSource::File(file)) => Prepared::of_trace(self, self.read_trace(file)?)?,
            (None, JobSource::Snapshot(files)) => Prepared::of_snapshot(files, self.clock)?,
            (prepared, _) => return Ok(prepared.clone()),
        };
        Ok(Some(Arc::new(read)))
    }

    /// The jobs that the scenario names as a trace, before they are fitted to the cluster.
    ///
    /// # Errors
    /// When a file can't be read.
    pub fn trace(&self) -> Result<Option<Workload>, Error> {
        match &self.jobs {
            JobSource::Snapshot(_) => Ok(self.contents()?.map(|read| read.workload(&self.scenario.name))),
            JobSource::File(file) => self.read_trace(file).map(Some),
            _ => self.generated_jobs(),
        }
    }

    /// Like [`loaded_jobs_file`](Self::loaded_jobs_file), but it can also read a trace.
    ///
    /// # Errors
    /// When the scenario doesn't name a trace, or a file can't be read.
    pub fn jobs_file(&self) -> Result<String, Error> {
        self.jobs_file_from(|| self.trace())
    }

    fn read_trace(&self, file: &InputFile) -> Result<Workload, Error> {
        let (trace, report) =
            Opened::open(&file.name, &*file.bytes)?.read_jobs(&InputFile::options(), Keep::Columns)?;
        Ok(self.for_queues(trace, &report))
    }

    /// Reads the files, and returns the world at its beginning.
    ///
    /// # Errors
    /// When a file can't be read, or the scenario is invalid.
    pub fn world(&self) -> Result<World, Error> {
        self.clone().prepared()?.loaded_world()
    }
}
