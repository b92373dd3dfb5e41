//! Reads the files of a run. These methods link every reader, so the page calls [`RunSource::loaded_world`] instead.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_sim::World;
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
        if self.is_snapshot() {
            return Ok(self.contents()?.map(|read| read.workload(&self.scenario.name)));
        }
        self.named_jobs()
    }

    /// Reads the files, and returns the world at its beginning.
    ///
    /// # Errors
    /// When a file can't be read, or the scenario is invalid.
    pub fn world(&self) -> Result<World, Error> {
        self.clone().prepared()?.loaded_world()
    }
}
