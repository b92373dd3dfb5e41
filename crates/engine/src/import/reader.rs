//! All that takes time in proportion to a file. It runs in a web worker unless the files are small.

use std::io::{self, BufReader, Read};

use serde::{Deserialize, Serialize};
use switchyard_format::grouped;
use switchyard_inputs::input_file::{Checksums, InputFile, checksums};
use switchyard_workload::{Report, Workload, read_from};

use super::kind::{Kind, other_than_trace};
use super::transfer::{Receiver, send_jobs};
use super::{FleetOffer, TraceReport};
use crate::import::{FleetChoice, jobs_file};
use crate::prepared::Prepared;
use crate::run_source::{JobSource, RunSource};

/// The page and its workers each hold all jobs of a run.
const MOST_JOBS: u64 = 2_000_000;
/// Progress is told, and an exported file is sent, in pieces of so many bytes.
const PIECE: usize = 256 << 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    /// What is the source's only file?
    Examine,
    /// What does the site make of the trace?
    Describe,
    Prepare,
    /// The file of jobs for an exported scenario.
    Export,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Request {
    pub task: Task,
    pub source: RunSource,
}

impl Request {
    /// What is going on meanwhile.
    pub fn words(&self) -> String {
        let name = self.source.files().next().map_or("", |file| &file.name);
        match self.task {
            Task::Export => "Exporting jobs…".to_owned(),
            _ if self.source.is_snapshot() => "Reading the snapshot…".to_owned(),
            Task::Examine => format!("Reading {name}…"),
            Task::Describe => format!("Fitting {name} to the cluster…"),
            Task::Prepare => format!("Loading jobs from {name}…"),
        }
    }
}

/// What is sent ahead of a reply.
pub enum Output<'a> {
    Progress(f32),
    Chunk(&'a [u8]),
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    Examined(Checksums, Kind),
    Described(FleetOffer),
    Prepared(Box<Prepared>),
    /// A `LiveCluster` without its jobs.
    Snapshot(String),
    Exported,
}

/// A reply together with its chunks.
#[derive(Debug)]
pub enum Answer {
    Examined(Checksums, Kind),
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
    /// Both ends in one.
    pub fn answer(&mut self, request: &Request) -> Result<Answer, String> {
        let mut receiver = Receiver::new(request.clone());
        let reply = self.handle(request, &mut |output| {
            if let Output::Chunk(chunk) = output {
                receiver.take(chunk);
            }
        })?;
        receiver.finish(reply)
    }

    pub fn handle(&mut self, Request { task, source }: &Request, out: Out<'_>) -> Result<Reply, String> {
        Ok(match task {
            Task::Examine => {
                let file = source.files().next().ok_or("there is no file")?;
                let file = InputFile { checksums: checksums(&file.bytes), ..file.clone() };
                Reply::Examined(file.checksums, self.examine(&file, out).unwrap_or_else(Kind::Refused))
            }
            Task::Describe => {
                Reply::Described(FleetOffer::of(FleetChoice::Described, &self.prepare(source, out)?))
            }
            Task::Prepare => {
                let prepared = self.prepare(source, out)?;
                send_jobs(&prepared.jobs, &mut |chunk| out(Output::Chunk(chunk)))?;
                match &prepared.live {
                    Some(live) => Reply::Snapshot(live.to_json()),
                    None => Reply::Prepared(Box::new(prepared)),
                }
            }
            Task::Export => {
                jobs_file(source)?.as_bytes().chunks(PIECE).for_each(|chunk| out(Output::Chunk(chunk)));
                Reply::Exported
            }
        })
    }

    fn examine(&mut self, file: &InputFile, out: Out<'_>) -> Result<Kind, String> {
        if let Some(kind) = other_than_trace(file)? {
            return Ok(kind);
        }
        let (trace, report) = self.read(file, out)?;
        let offer = |choice| {
            let prepared =
                Prepared::of_trace(&RunSource::imported(file.clone(), choice, None, 0), trace.clone());
            Some(FleetOffer::of(choice, &prepared.ok()?))
        };
        let fleets = [FleetChoice::Derived, FleetChoice::Yard].into_iter().filter_map(offer).collect();
        Ok(Kind::Trace(TraceReport::of(&file.name, trace, report, fleets)))
    }

    fn prepare(&mut self, source: &RunSource, out: Out<'_>) -> Result<Prepared, String> {
        let (trace, report) = match (&source.jobs, &self.last) {
            (JobSource::File(file), Some((read, trace, report))) if *read == file.checksums => {
                (trace, report)
            }
            (JobSource::File(file), _) => self.read(file, out)?,
            (JobSource::Snapshot(files), _) => return Prepared::of_snapshot(files, source.clock),
            _ => return Err("this run has no files".to_owned()),
        };
        Prepared::of_trace(source, source.for_queues(trace.clone(), report))
    }

    fn read(&mut self, file: &InputFile, out: Out<'_>) -> Result<(&Workload, &Report), String> {
        self.last = None;
        let input =
            BufReader::with_capacity(PIECE, Watched { rest: &file.bytes, all: file.bytes.len(), out });
        let (trace, report) = read_from(&file.name, Box::new(input), &InputFile::options())
            .map_err(|error| error.to_string())?;
        if report.jobs > MOST_JOBS {
            let (name, jobs, most) = (&file.name, grouped(report.jobs), grouped(MOST_JOBS));
            return Err(format!(
                "{name} has {jobs} jobs, which exceeds the page's limit of {most}; use the command line instead"
            ));
        }
        let (_, trace, report) = self.last.insert((file.checksums, trace, report));
        Ok((trace, report))
    }
}

/// Tells how much of it has been read.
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
