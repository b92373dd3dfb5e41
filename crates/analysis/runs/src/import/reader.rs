//! Reads the files that a visitor has opened. On the page, it runs in a web worker.

use std::io::{self, Read};

use serde::{Deserialize, Serialize};
use switchyard_format::grouped;
use switchyard_inputs::Error;
use switchyard_inputs::input_file::{Checksums, InputFile, checksums};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_traces::{FileKind, Keep, Opened};
use switchyard_workload::{Report, Workload, guess_fleet};

use super::kind::{self, Examined, Kind};
use super::transfer::{Receiver, send_jobs, send_table};
use super::{FleetChoice, FleetOffer, QueueFiles, TraceReport};
use crate::prepared::Prepared;
use crate::run_source::{JobSource, RunSource};

/// Limits memory use, since the page and its workers each hold all of a run's jobs.
const MOST_JOBS: u64 = 2_000_000;
/// The chunk size in bytes for reporting progress and for sending exported files.
const PIECE: usize = 256 << 10;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Finds out what kind of file this is.
    Examine(InputFile),
    /// Reads the files that describe a cluster.
    Sites(Vec<InputFile>),
    /// Reads queue manifests.
    Queues(Vec<InputFile>),
    /// Reports how a trace is fitted to its site.
    Describe(RunSource),
    /// Reads all the files of a run.
    Prepare(RunSource),
    /// Writes the jobs file for an exported scenario.
    Export(RunSource),
}

impl Request {
    /// The files whose bytes are sent along with it.
    pub fn files_mut(&mut self) -> Vec<&mut InputFile> {
        match self {
            Request::Examine(file) => vec![file],
            Request::Sites(files) | Request::Queues(files) => files.iter_mut().collect(),
            Request::Describe(source) | Request::Prepare(source) | Request::Export(source) => {
                source.files_mut().collect()
            }
        }
    }
}

/// The clusters that a set of files describes.
#[derive(Debug, Serialize, Deserialize)]
pub struct Sites {
    /// All the files read together, or the error message.
    pub together: Result<SiteImport, String>,
    /// Each file that is valid by itself, because a link may name just one of them.
    pub alone: Vec<SiteImport>,
}

impl Sites {
    fn read(files: &[InputFile]) -> Sites {
        Sites {
            together: SiteImport::read(files).map_err(|error| error.to_string()),
            alone: files.chunks(1).filter_map(|file| SiteImport::read(file).ok()).collect(),
        }
    }
}

/// A message that a worker sends before its reply.
pub enum Output<'a> {
    Progress(f32),
    Chunk(&'a [u8]),
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    Examined(Checksums, Box<Examined>),
    Sites(Box<Sites>),
    Queues(QueueFiles),
    Described(FleetOffer),
    Prepared(Box<Prepared>),
    /// A `LiveCluster` without its jobs.
    Snapshot(String),
    Exported,
}

/// A reply together with its chunks.
#[derive(Debug)]
pub enum Answer {
    Examined(Checksums, Box<Examined>),
    Sites(Box<Sites>),
    Queues(QueueFiles),
    Described(FleetOffer),
    Prepared(Box<RunSource>),
    Exported(Vec<u8>),
}

type Out<'a> = &'a mut dyn FnMut(Output<'_>);

#[derive(Default)]
pub struct Reader {
    /// The trace that was read last, by its checksums.
    last: Option<(Checksums, Workload, Report)>,
}

impl Reader {
    /// Handles a request and assembles its answer directly, without a worker.
    pub fn answer(&mut self, request: &Request) -> Result<Answer, Error> {
        let mut receiver = Receiver::new(request.clone());
        let reply = self.handle(request, &mut |output| {
            if let Output::Chunk(chunk) = output {
                receiver.take(chunk);
            }
        })?;
        receiver.finish(reply)
    }

    pub fn handle(&mut self, request: &Request, out: Out<'_>) -> Result<Reply, Error> {
        Ok(match request {
            Request::Examine(file) => {
                let file = InputFile { checksums: checksums(&file.bytes), ..file.clone() };
                let examined =
                    self.examine(&file, out).unwrap_or_else(|error| Kind::Refused(error.to_string()).into());
                Reply::Examined(file.checksums, Box::new(examined))
            }
            Request::Sites(files) => Reply::Sites(Box::new(Sites::read(files))),
            Request::Queues(files) => Reply::Queues(QueueFiles::read(files.clone())?),
            Request::Describe(source) => {
                Reply::Described(FleetOffer::of(FleetChoice::Described, &self.prepare(source, out)?))
            }
            Request::Prepare(source) => {
                let prepared = self.prepare(source, out)?;
                send_jobs(&prepared.jobs, &mut |chunk| out(Output::Chunk(chunk)))?;
                send_table(&prepared.input_table, &mut |chunk| out(Output::Chunk(chunk)))?;
                match &prepared.live {
                    Some(live) => Reply::Snapshot(live.to_json()),
                    None => Reply::Prepared(Box::new(prepared)),
                }
            }
            Request::Export(source) => {
                let jobs = source.clone().prepared()?.jobs_file()?;
                jobs.as_bytes().chunks(PIECE).for_each(|chunk| out(Output::Chunk(chunk)));
                Reply::Exported
            }
        })
    }

    fn examine(&mut self, file: &InputFile, out: Out<'_>) -> Result<Examined, Error> {
        let opened = open(file, out)?;
        let (trace, report) = match opened.kind.clone()? {
            FileKind::Jobs(_) => self.read(file, opened)?,
            other => return kind::examine(file, other, opened.source),
        };
        let offer = |choice| {
            let source = match choice {
                FleetChoice::Derived => RunSource::guessed(file.clone(), Some(guess_fleet(trace)), 0),
                _ => RunSource::imported(file.clone(), choice, None, 0),
            };
            Some(FleetOffer::of(choice, &Prepared::of_trace(&source, trace.clone()).ok()?))
        };
        let fleets = [FleetChoice::Derived, FleetChoice::Yard].into_iter().filter_map(offer).collect();
        Ok(Kind::Trace(TraceReport::of(&file.name, trace, report, fleets)).into())
    }

    fn prepare(&mut self, source: &RunSource, out: Out<'_>) -> Result<Prepared, Error> {
        let (trace, report) = match (&source.jobs, &self.last) {
            (JobSource::File(file), Some((read, trace, report))) if *read == file.checksums => {
                (trace, report)
            }
            (JobSource::File(file), _) => self.read(file, open(file, out)?)?,
            (JobSource::Snapshot(files), _) => return Prepared::of_snapshot(files, source.clock),
            _ => return Err(Error::Scenario("this run has no files".to_owned())),
        };
        Prepared::of_trace(source, source.for_queues(trace.clone(), report))
    }

    fn read(&mut self, file: &InputFile, opened: Opened<'_>) -> Result<(&Workload, &Report), Error> {
        self.last = None;
        let (trace, report) = opened.read_jobs(&InputFile::options(), Keep::Columns)?;
        if report.jobs > MOST_JOBS {
            let (jobs, most) = (grouped(report.jobs), grouped(MOST_JOBS));
            return Err(file.invalid(&format!(
                "it has {jobs} jobs, which exceeds the page's limit of {most}; use the command line instead"
            )));
        }
        let (_, trace, report) = self.last.insert((file.checksums, trace, report));
        Ok((trace, report))
    }
}

fn open<'a>(file: &'a InputFile, out: Out<'a>) -> Result<Opened<'a>, Error> {
    let input = Watched { rest: &file.bytes, all: file.bytes.len(), out };
    Ok(Opened::open(&file.name, io::BufReader::with_capacity(PIECE, input))?)
}

/// A reader that reports its progress.
struct Watched<'a> {
    rest: &'a [u8],
    all: usize,
    out: Out<'a>,
}

impl Read for Watched<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        (self.out)(Output::Progress(1.0 - self.rest.len() as f32 / self.all.max(1) as f32));
        self.rest.read(buffer)
    }
}
