//! Brings jobs from a worker to the page in compact chunks, each of which takes about a millisecond to unpack.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_forecast::LiveCluster;
use switchyard_model::{Job, JobSpec, Oracle, Profile, SimDuration, SimTime, Truth};
use switchyard_workload::{Workload, WriteFormat, write};

use super::reader::{Answer, Reply, Request, Task};
use crate::prepared::Prepared;
use crate::run_source::RunSource;

const JOBS_PER_CHUNK: usize = 1_000;

/// A chunk is the number of all jobs, and then some of them.
pub(super) fn send_jobs(jobs: &[Job], send: &mut dyn FnMut(&[u8])) -> Result<(), String> {
    let oracle = Oracle::new();
    for some in jobs.chunks(JOBS_PER_CHUNK) {
        let mut chunk = (jobs.len() as u32).to_le_bytes().to_vec();
        for Job { spec, truth } in some {
            let packed = postcard::to_stdvec(&(
                &**spec,
                oracle.runtime(truth),
                oracle.fails(truth),
                oracle.profile(truth),
            ));
            chunk.extend(packed.map_err(|error| error.to_string())?);
        }
        send(&chunk);
    }
    Ok(())
}

/// The page's end of a request.
#[derive(Debug)]
pub struct Receiver {
    request: Request,
    jobs: Vec<Job>,
    promised: usize,
    /// Each is kept once, however many jobs have it.
    names: BTreeSet<Arc<str>>,
    exported: Vec<u8>,
}

impl Receiver {
    pub const fn new(request: Request) -> Self {
        Receiver { request, jobs: Vec::new(), promised: 0, names: BTreeSet::new(), exported: Vec::new() }
    }

    /// Returns the share of the jobs that has come.
    pub fn take(&mut self, chunk: &[u8]) -> Option<f32> {
        if self.request.task == Task::Export {
            self.exported.extend_from_slice(chunk);
            return None;
        }
        let (count, mut rest) = chunk.split_first_chunk()?;
        self.promised = u32::from_le_bytes(*count) as usize;
        self.jobs.reserve_exact(self.promised.saturating_sub(self.jobs.len()));
        while !rest.is_empty() {
            let ((mut spec, runtime, fails, profile), after): (
                (JobSpec, SimDuration, bool, Option<Profile>),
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
            let truth = if fails { Truth::failing(runtime) } else { Truth::new(runtime) };
            self.jobs.push(Job { spec: Arc::new(spec), truth: truth.with_profile(profile) });
            rest = after;
        }
        Some(self.jobs.len() as f32 / self.promised as f32)
    }

    /// # Errors
    /// When jobs were lost on the way.
    pub fn finish(self, reply: Reply) -> Result<Answer, String> {
        if self.jobs.len() != self.promised {
            return Err("the web worker did not return all jobs".to_owned());
        }
        let prepared = match reply {
            Reply::Examined(checksums, kind) => return Ok(Answer::Examined(checksums, kind)),
            Reply::Described(offer) => return Ok(Answer::Described(offer)),
            Reply::Exported => return Ok(Answer::Exported(self.exported)),
            Reply::Prepared(prepared) => Prepared { jobs: self.jobs, ..*prepared },
            Reply::Snapshot(json) => Prepared::of_live(
                LiveCluster::from_json(&json, self.jobs).map_err(|error| error.to_string())?,
            ),
        };
        Ok(Answer::Prepared(Box::new(self.request.source.with(Arc::new(prepared)))))
    }
}

/// Written anew: the page skips damaged rows, at which `switchyard run` would stop. A run with a site has its jobs as they were
/// fitted to it.
pub fn jobs_file(source: &RunSource) -> Result<String, String> {
    let trace = match source.contents()?.filter(|read| read.environment.is_some()) {
        Some(read) => {
            let from_origin = read.jobs.first().is_some_and(|job| job.spec.submit == SimTime::ZERO);
            Workload {
                origin: if from_origin { read.origin } else { SimTime::ZERO },
                ..read.workload(&source.scenario.name)
            }
        }
        None => source.trace()?.ok_or("the scenario already contains its jobs")?,
    };
    // Generated jobs begin a little after 0, and a reader would move them there.
    let starts_late = trace.jobs.first().is_some_and(|job| job.spec.submit > SimTime::ZERO);
    let more = if starts_late { ",\"from_zero\":true," } else { "," };
    let mut bytes = Vec::new();
    write(&trace, WriteFormat::Json, &mut bytes).map_err(|error| error.to_string())?;
    Ok(String::from_utf8_lossy(&bytes).replacen(',', more, 1))
}
