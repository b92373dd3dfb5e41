//! Identifies the files that the user opens, in any order, and works out which runs they can form together.
//!
//! [`Import`] lives in the page and links no reader. It makes [`Request`]s, one at a time, for a [`Reader`].

mod choice;
mod guess;
mod intent;
mod kind;
mod moments;
mod queues;
mod reader;
mod report;
mod results;
mod transfer;

pub use choice::is_whole;
pub use guess::{Guess, SizeQuestion};
pub use intent::{FleetChoice, ImportIntent};
pub use kind::{Examined, Kind, Scope};
pub use moments::Moments;
pub use queues::QueueFiles;
pub use reader::{Answer, Output, Reader, Reply, Request, Sites};
pub use report::{FleetOffer, ReportLine, TraceReport};
use switchyard_inputs::Error;
use switchyard_inputs::input_file::{Checksums, InputFile, MOST_BYTES, base_name};
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_traces::demand::Demand;
pub use transfer::Receiver;

use crate::run_source::{BrowserClock, RunSource};
use crate::scenario_file;

/// The oldest files are removed when there are more than this, or when they total more than twice
/// [`MOST_BYTES`].
pub const MOST_FILES: usize = 200;

const CANCELED: &str = "Reading was canceled; open \"Your files\" again to continue";

/// An imported file that starts playing without asking the user.
#[derive(Debug)]
pub enum Play {
    /// A lab with its text.
    Lab(InputFile, String),
    /// An incident with its text.
    Incident(InputFile, String),
    Demand(InputFile, Result<Demand, String>),
    Scenario(Box<RunSource>),
}

/// A file in the list.
#[derive(Debug)]
pub struct Entry {
    pub file: InputFile,
    /// `None` until the file has been examined.
    pub kind: Option<Kind>,
    /// See [`Examined::text`].
    pub text: String,
    /// See [`Examined::note`].
    pub note: Option<String>,
    /// Files that were added together share a batch number. Later batches have higher numbers.
    batch: u32,
    /// Whether the page added it as part of the sample.
    is_sample: bool,
}

impl Entry {
    pub fn refusal(&self) -> Option<&str> {
        if let Some(Kind::Refused(why)) = &self.kind { Some(why) } else { None }
    }
}

/// A run that needs several files, and the result of reading them together.
#[derive(Debug)]
struct Combined {
    source: RunSource,
    offer: Option<Result<FleetOffer, String>>,
}

/// Files that are read together.
#[derive(Debug)]
struct FileSet<T> {
    files: Vec<InputFile>,
    /// The files' contents or the error message, once they have been read.
    result: Option<Result<T, String>>,
}

impl<T> Default for FileSet<T> {
    fn default() -> Self {
        FileSet { files: Vec::new(), result: None }
    }
}

impl<T> FileSet<T> {
    /// Keeps the contents if the files are the same. A failed read is tried again.
    fn set_files(&mut self, files: Vec<InputFile>) {
        self.result.take_if(|result| result.is_err() || self.files != files);
        self.files = files;
    }

    const fn is_unread(&self) -> bool {
        !self.files.is_empty() && self.result.is_none()
    }
}

/// How much has been derived from the current list of files.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    Examining,
    /// The files are grouped by kind.
    Grouped,
    /// The cluster's files have been read, and the runs that need them are set up.
    Combined,
}

#[derive(Debug, Default)]
pub struct Import {
    /// The browser's clock, which the page sets when files are added.
    pub clock: Option<BrowserClock>,
    /// The files in the order they were added.
    entries: Vec<Entry>,
    batch: u32,
    /// The last batch of files that was reported to the visitor.
    told: u32,
    stage: Stage,
    /// The trace files, with the selected one last.
    traces: Vec<InputFile>,
    sites: FileSet<Box<Sites>>,
    queues: FileSet<QueueFiles>,
    scenario: Option<(InputFile, Scenario)>,
    described: Option<Combined>,
    snapshot: Option<Combined>,
    /// The number of nodes that the visitor has entered for a trace's guessed cluster.
    real_size: Option<(Checksums, u32)>,
    /// Whether `scenario` is still waiting for its trace.
    scenario_waits: bool,
    /// The names of the sample's files, until they arrive.
    expected_samples: Vec<String>,
    is_busy: bool,
    revision: u32,
}

impl Import {
    /// Whether any file other than the sample's is open.
    pub fn has_own_files(&self) -> bool {
        self.entries.iter().any(|entry| !entry.is_sample)
    }

    /// Adds files that were opened together. Each replaces an earlier one with the same name. Returns the files that were
    /// removed to make room.
    pub fn add(&mut self, files: Vec<InputFile>) -> Vec<InputFile> {
        let mut removed = Vec::new();
        self.begin_change();
        self.batch += 1;
        for file in files {
            self.entries.retain(|entry| entry.file.name != file.name);
            let kind = (file.size > MOST_BYTES as u64).then(|| {
                let (name, size) = (&file.name, file.size.div_ceil(1 << 20));
                Kind::Refused(format!("{name} is {size} MB, which exceeds the page's limit of 256 MB; use the command line instead"))
            });
            let is_sample = self.expected_samples.extract_if(.., |name| **name == *file.name).count() > 0;
            self.entries.push(Entry {
                file,
                kind,
                text: String::new(),
                note: None,
                batch: self.batch,
                is_sample,
            });
        }
        let size = |entry: &Entry| Some(entry.file.size).filter(|size| *size <= MOST_BYTES as u64);
        while self.entries.len() > MOST_FILES
            || self.entries.iter().filter_map(size).sum::<u64>() > 2 * MOST_BYTES as u64
        {
            let oldest =
                self.entries.iter().position(|entry| !matches!(entry.kind, Some(Kind::Site | Kind::Fleet)));
            let oldest = oldest.filter(|place| self.entries[*place].batch < self.batch);
            removed.push(self.entries.remove(oldest.unwrap_or(0)).file);
        }
        removed
    }

    /// Marks the next file with this name as a sample, which is never used together with the visitor's own files.
    pub fn expect_sample(&mut self, name: &str) {
        self.expected_samples.push(name.to_owned());
    }

    /// Applies an intent that concerns only the list. The caller must drop the request that is under way.
    pub fn apply(&mut self, intent: &ImportIntent) {
        if let ImportIntent::Show | ImportIntent::Use(_) | ImportIntent::Remove(_) | ImportIntent::Clear =
            intent
        {
            self.begin_change();
        }
        match intent {
            ImportIntent::Use(name) => {
                self.batch += 1;
                self.entries
                    .iter_mut()
                    .filter(|entry| *entry.file.name == **name)
                    .for_each(|entry| entry.batch = self.batch);
            }
            ImportIntent::Remove(name) => self.entries.retain(|entry| *entry.file.name != **name),
            ImportIntent::Clear => self.entries.clear(),
            ImportIntent::SetNodes(nodes) => {
                self.real_size = self.traces.last().map(|file| file.checksums).zip(*nodes);
                self.revision += 1;
            }
            _ => {}
        }
    }

    const fn begin_change(&mut self) {
        if !self.is_busy {
            self.told = self.batch;
        }
        (self.is_busy, self.stage) = (true, Stage::Examining);
    }

    /// Cancels all unfinished reads.
    pub fn cancel(&mut self) {
        if !self.is_busy {
            return;
        }
        for entry in &mut self.entries {
            entry.kind.get_or_insert_with(|| {
                Kind::Refused(format!(
                    "{}: reading was canceled; add the file again to read it",
                    entry.file.name
                ))
            });
        }
        while self.request().is_some() {
            self.take(Err(Error::Worker(CANCELED.to_owned())));
        }
    }

    /// The next read request. Pass its answer to [`take`](Self::take).
    pub fn request(&mut self) -> Option<Request> {
        if let Some(entry) = self.entries.iter().find(|entry| entry.kind.is_none()) {
            return Some(Request::Examine(entry.file.clone()));
        }
        if self.stage == Stage::Examining {
            self.group();
        }
        if self.sites.is_unread() {
            return Some(Request::Sites(self.sites.files.clone()));
        }
        if self.queues.is_unread() {
            return Some(Request::Queues(self.queues.files.clone()));
        }
        if self.stage == Stage::Grouped {
            self.combine();
        }
        let source = self.unread()?.source.clone();
        Some(if source.is_snapshot() { Request::Prepare(source) } else { Request::Describe(source) })
    }

    fn unread(&mut self) -> Option<&mut Combined> {
        self.described.iter_mut().chain(&mut self.snapshot).find(|combined| combined.offer.is_none())
    }

    pub fn take(&mut self, answer: Result<Answer, Error>) {
        let answer = answer.map_err(|error| error.to_string());
        if let Some(entry) = self.entries.iter_mut().find(|entry| entry.kind.is_none()) {
            match answer {
                Ok(Answer::Examined(checksums, examined)) => {
                    let kind;
                    Examined { kind, text: entry.text, note: entry.note, is_dump: entry.file.is_dump } =
                        *examined;
                    entry.file.has_waits = matches!(&kind, Kind::Trace(trace) if trace.has_waits);
                    (entry.file.checksums, entry.kind) = (checksums, Some(kind));
                }
                other => {
                    let (name, why) = (&entry.file.name, other.err().unwrap_or_default());
                    entry.kind = Some(Kind::Refused(format!(
                        "{name} could not be read in this browser ({why}); add it again, or use the command line"
                    )));
                }
            }
        } else if self.sites.is_unread() {
            self.sites.result = Some(match answer {
                Ok(Answer::Sites(sites)) => Ok(sites),
                other => Err(other.err().unwrap_or_default()),
            });
        } else if self.queues.is_unread() {
            self.queues.result = Some(match answer {
                Ok(Answer::Queues(queues)) => Ok(queues),
                other => Err(other.err().unwrap_or_default()),
            });
        } else if let Some(combined) = self.unread() {
            combined.offer = Some(match answer {
                Ok(Answer::Described(offer)) => Ok(offer),
                Ok(Answer::Prepared(source)) => {
                    combined.source = *source;
                    combined
                        .source
                        .prepared
                        .as_ref()
                        .map(|read| FleetOffer::of(FleetChoice::Now, read))
                        .ok_or_else(String::new)
                }
                other => Err(other.err().unwrap_or_default()),
            });
        }
    }

    fn group(&mut self) {
        self.stage = Stage::Grouped;
        self.remove_older_samples();
        self.traces = self.files_by_age(|kind| matches!(kind, Kind::Trace(_)));
        self.sites.set_files(self.site_files());
        self.queues.set_files(self.files_by_age(|kind| *kind == Kind::Queues));
        self.scenario =
            self.by_age(|kind| *kind == Kind::Scenario).last().and_then(|Entry { file, text, .. }| {
                Some((file.clone(), scenario_file::read(&file.name, text).ok()?))
            });
    }

    fn combine(&mut self) {
        self.stage = Stage::Combined;
        let described = self.site().and_then(|_| self.source(FleetChoice::Described, 0));
        renew(&mut self.described, described);
        let mut files = self.snapshot_parts();
        let snapshot = (!files.is_empty() && self.site_error().is_none()).then(|| {
            if let Some(site) = self.site() {
                let applies =
                    |file: &&InputFile| site.fleet_file.as_ref() != Some(file) && !site.is_downtime(file);
                files.extend(site.files.iter().filter(applies).cloned());
            }
            files.extend(
                self.traces.last().filter(|_| self.trace().is_some_and(|trace| trace.is_history)).cloned(),
            );
            RunSource { clock: self.clock, ..RunSource::snapshot(files, 0) }
        });
        renew(&mut self.snapshot, snapshot);
    }

    /// Returns `None` until nothing is left to read, and then, once, the new file that plays without a question, if any.
    pub fn finish(&mut self) -> Option<Option<Play>> {
        if !self.is_busy || !self.is_combined() || self.unread().is_some() {
            return None;
        }
        (self.is_busy, self.revision) = (false, self.revision + 1);
        Some(self.play())
    }

    /// Handles all remaining requests without a worker, and finishes the import.
    pub fn read_at_once(&mut self) -> Option<Option<Play>> {
        let mut reader = Reader::default();
        while let Some(request) = self.request() {
            self.take(reader.answer(&request));
        }
        self.finish()
    }

    /// The files that the last change added or chose.
    pub fn fresh(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.batch > self.told)
    }

    fn play(&mut self) -> Option<Play> {
        let newest = self.fresh().rfind(|entry| {
            matches!(entry.kind, Some(Kind::Lab | Kind::Incident | Kind::Scenario | Kind::Demand(_)))
        });
        match newest {
            Some(Entry { kind: Some(Kind::Lab), file, text, .. }) => {
                return Some(Play::Lab(file.clone(), text.clone()));
            }
            Some(Entry { kind: Some(Kind::Incident), file, text, .. }) => {
                return Some(Play::Incident(file.clone(), text.clone()));
            }
            Some(Entry { kind: Some(Kind::Demand(demand)), file, .. }) => {
                return Some(Play::Demand(file.clone(), demand.clone()));
            }
            None if !self.scenario_waits => return None,
            _ => {}
        }
        let source = self.scenario_source()?;
        self.scenario_waits = source.is_err();
        source.ok().map(|source| Play::Scenario(Box::new(source)))
    }

    /// The run of the dropped scenario, or which trace it is missing.
    pub fn scenario_source(&self) -> Option<Result<RunSource, String>> {
        let (_, scenario) = self.scenario.as_ref()?;
        let named =
            if let WorkloadSource::Trace { file, .. } = &scenario.workload { base_name(file) } else { "" };
        let trace = self.traces.iter().rfind(|trace| trace.base_name() == named);
        let trace = trace.map(|trace| InputFile { name: named.into(), ..trace.clone() });
        Some(scenario_file::source(scenario, trace.as_ref()))
    }
}

/// Replaces `combined` with `source`, unless it has already read the same files successfully.
fn renew(combined: &mut Option<Combined>, source: Option<RunSource>) {
    let old = combined.take().filter(|old| matches!(old.offer, Some(Ok(_))));
    *combined = source.map(|source| {
        old.filter(|old| old.source.files().eq(source.files())).unwrap_or(Combined { source, offer: None })
    });
}
