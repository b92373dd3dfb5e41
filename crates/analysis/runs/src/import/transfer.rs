//! Brings jobs from a worker to the page in compact chunks, each of which takes about a millisecond to unpack.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_forecast::LiveCluster;
use switchyard_inputs::Error;
use switchyard_model::{InputTable, Job, JobSpec, Oracle, Profile, SimDuration, Truth};

use super::QueueFiles;
use super::reader::{Answer, Reply, Request};
use crate::prepared::Prepared;

const JOBS_PER_CHUNK: usize = 1_000;
const TABLE_BYTES_PER_CHUNK: usize = 1 << 20;
/// Starts a chunk of the input table, in place of the number of jobs.
const TABLE_MARK: [u8; 4] = [u8::MAX; 4];

/// Sends the jobs in chunks, each of which starts with the total job count.
pub(super) fn send_jobs(jobs: &[Job], send: &mut dyn FnMut(&[u8])) -> Result<(), Error> {
    let oracle = Oracle::new();
    for some in jobs.chunks(JOBS_PER_CHUNK) {
        let mut chunk = (jobs.len() as u32).to_le_bytes().to_vec();
        for Job { spec, truth } in some {
            let packed = postcard::to_vec(&(
                &**spec,
                oracle.runtime(truth),
                oracle.outcome(truth),
                oracle.profile(truth),
            ));
            chunk.extend(packed.map_err(|error| Error::Worker(error.to_string()))?);
        }
        send(&chunk);
    }
    Ok(())
}

/// The page only needs the table for scripts, so it gets no rows unless they have IDs or extra columns.
pub(super) fn send_table(table: &InputTable, send: &mut dyn FnMut(&[u8])) -> Result<(), Error> {
    if table.is_none() {
        return Ok(());
    }
    let table = if table.names().is_empty() && table.id_column().is_none() {
        table.without_rows()
    } else {
        table.clone()
    };
    let packed = postcard::to_vec(&table).map_err(|error| Error::Worker(error.to_string()))?;
    packed.chunks(TABLE_BYTES_PER_CHUNK).for_each(|chunk| send(&[&TABLE_MARK, chunk].concat()));
    Ok(())
}

/// Assembles a worker's chunks and reply into an answer, in the page.
#[derive(Debug)]
pub struct Receiver {
    request: Request,
    jobs: Vec<Job>,
    promised: usize,
    /// Interned names, which the jobs share.
    names: BTreeSet<Arc<str>>,
    /// An exported file, or the input table.
    bytes: Vec<u8>,
}

impl Receiver {
    pub const fn new(request: Request) -> Self {
        Receiver { request, jobs: Vec::new(), promised: 0, names: BTreeSet::new(), bytes: Vec::new() }
    }

    /// Adds a chunk. Returns the fraction of the jobs received so far.
    pub fn take(&mut self, chunk: &[u8]) -> Option<f32> {
        if matches!(self.request, Request::Export(_)) {
            self.bytes.extend_from_slice(chunk);
            return None;
        }
        let (count, mut rest) = chunk.split_first_chunk()?;
        if *count == TABLE_MARK {
            self.bytes.extend_from_slice(rest);
            return Some(1.0);
        }
        self.promised = u32::from_le_bytes(*count) as usize;
        self.jobs.reserve_exact(self.promised.saturating_sub(self.jobs.len()));
        while !rest.is_empty() {
            let ((mut spec, runtime, outcome, profile), after): (
                (JobSpec, SimDuration, switchyard_model::Outcome, Option<Profile>),
                _,
            ) = postcard::take_from_bytes(rest).ok()?;
            for name in [&mut spec.user, &mut spec.account]
                .into_iter()
                .chain(&mut spec.terms.partition)
                .chain(&mut spec.terms.qos)
            {
                match self.names.get(name) {
                    Some(known) => *name = Arc::clone(known),
                    None => drop(self.names.insert(Arc::clone(name))),
                }
            }
            let truth = Truth::new(runtime).with_outcome(outcome);
            self.jobs.push(Job { spec: Arc::new(spec), truth: truth.with_profile(profile) });
            rest = after;
        }
        Some(self.jobs.len() as f32 / self.promised as f32)
    }

    /// # Errors
    /// When some jobs never arrived, or the reply is invalid for the request.
    pub fn finish(self, reply: Reply) -> Result<Answer, Error> {
        if self.jobs.len() != self.promised {
            return Err(Error::Worker("the web worker did not return all jobs".to_owned()));
        }
        Ok(match (self.request, reply) {
            (_, Reply::Examined(checksums, kind)) => Answer::Examined(checksums, kind),
            (_, Reply::Described(offer)) => Answer::Described(offer),
            (_, Reply::Exported) => Answer::Exported(self.bytes),
            // The files in a reply have no bytes, so they are replaced with those of the request.
            (Request::Queues(files), Reply::Queues(queues)) => Answer::Queues(QueueFiles { files, ..queues }),
            (Request::Sites(files), Reply::Sites(mut sites)) => {
                for site in sites.together.iter_mut().chain(&mut sites.alone) {
                    site.files = files.iter().filter(|file| site.files.contains(file)).cloned().collect();
                    site.fleet_file =
                        files.iter().find(|file| site.fleet_file.as_ref() == Some(file)).cloned();
                }
                Answer::Sites(sites)
            }
            (Request::Prepare(source), Reply::Prepared(prepared)) => {
                let input_table = postcard::from_bytes(&self.bytes).unwrap_or_default();
                let prepared = Prepared { jobs: self.jobs, input_table, ..*prepared };
                Answer::Prepared(Box::new(source.with(Arc::new(prepared))))
            }
            (Request::Prepare(source), Reply::Snapshot(json)) => {
                let live = LiveCluster::from_json(&json, self.jobs)
                    .map_err(|error| Error::Worker(error.to_string()))?;
                Answer::Prepared(Box::new(source.with(Arc::new(Prepared::of_live(live)))))
            }
            _ => return Err(Error::Worker("the web worker answered a different request".to_owned())),
        })
    }
}
