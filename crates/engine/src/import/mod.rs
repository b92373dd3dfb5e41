//! The files that the visitor has opened, in any order: what each is, and what can be run from them together.
//!
//! [`Import`] lives in the page and reads nothing large. It makes [`Request`]s, one at a time, for a [`Reader`].

mod choice;
mod dialog;
mod guess;
mod intent;
mod kind;
mod moments;
mod queues;
mod reader;
mod remedy;
mod report;
#[cfg(test)]
mod tests;
mod transfer;

use std::sync::Arc;

pub use dialog::{Dialog, FileRow, FilesView, Section, Standing};
pub use guess::{Guess, SizeQuestion};
pub use intent::{FleetChoice, ImportIntent};
use kind::Kind;
pub use kind::is_lab;
pub use moments::Moments;
pub use queues::QueueFiles;
pub use reader::{Answer, Output, Reader, Reply, Request, Task};
pub use remedy::for_page;
pub use report::{FleetOffer, ImportView, ReportLine, TraceReport};
use switchyard_fabric::Hardware;
use switchyard_inputs::input_file::{Checksums, InputFile, MOST_BYTES, base_name};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_sim::{Scenario, WorkloadSource};
pub use transfer::{Receiver, jobs_file};

use crate::given::Given;
use crate::run_source::{BrowserClock, RunSource};
use crate::scenario_file;

/// Beyond so many files, or twice [`MOST_BYTES`] in all, the oldest are removed.
const MOST_FILES: usize = 200;

/// What plays without a question.
#[derive(Debug)]
pub enum Play {
    Lab(InputFile),
    Demand(InputFile),
    Scenario(Box<RunSource>),
}

#[derive(Debug)]
struct Entry {
    file: InputFile,
    /// None until it is examined.
    kind: Option<Kind>,
    /// Files that came together have one number, later ones a higher one.
    batch: u32,
}

impl Entry {
    fn refusal(&self) -> Option<&str> {
        if let Some(Kind::Refused(why)) = &self.kind { Some(why) } else { None }
    }
}

/// A run that needs several files, and what came of reading them together.
#[derive(Debug)]
struct Combined {
    source: RunSource,
    offer: Option<Result<FleetOffer, String>>,
}

#[derive(Debug, Default)]
pub struct Import {
    /// The page sets it when files come.
    pub clock: Option<BrowserClock>,
    /// In the order in which they came.
    entries: Vec<Entry>,
    batch: u32,
    /// The last batch that the visitor was told of.
    told: u32,
    /// Whether the next seven follow from the entries as they are now.
    is_combined: bool,
    /// The chosen one comes last.
    traces: Vec<InputFile>,
    site_files: Vec<InputFile>,
    site: Option<Result<SiteImport, String>>,
    queues: Option<Result<QueueFiles, String>>,
    scenario: Option<(InputFile, Scenario)>,
    described: Option<Combined>,
    snapshot: Option<Combined>,
    /// The number of nodes that the visitor has entered for a trace's guessed cluster.
    real_size: Option<(Checksums, u32)>,
    /// Whether `scenario` has not been played, for want of its trace.
    scenario_waits: bool,
    is_busy: bool,
    is_open: bool,
    /// Whether the dialog outlasts the start of the next run, since it has more to say.
    stays_open: bool,
    problems: Vec<String>,
    revision: u32,
    view: Arc<FilesView>,
    report: Option<ImportView>,
}

impl Import {
    /// Takes files that came together. Each replaces an earlier one of its name.
    pub fn add(&mut self, files: Vec<InputFile>) {
        if files.is_empty() {
            return;
        }
        self.batch += 1;
        self.problems.clear();
        for file in files {
            self.entries.retain(|entry| entry.file.name != file.name);
            let kind = (file.size > MOST_BYTES as u64).then(|| {
                let (name, size) = (&file.name, file.size.div_ceil(1 << 20));
                Kind::Refused(format!("{name} is {size} MB, which exceeds the page's limit of 256 MB; use the command line instead"))
            });
            self.entries.push(Entry { file, kind, batch: self.batch });
        }
        let size = |entry: &Entry| Some(entry.file.size).filter(|size| *size <= MOST_BYTES as u64);
        while self.entries.len() > MOST_FILES
            || self.entries.iter().filter_map(size).sum::<u64>() > 2 * MOST_BYTES as u64
        {
            let oldest =
                self.entries.iter().position(|entry| !matches!(entry.kind, Some(Kind::Site | Kind::Fleet)));
            let oldest = oldest.filter(|place| self.entries[*place].batch < self.batch);
            let name = self.entries.remove(oldest.unwrap_or(0)).file.name;
            self.problems.push(format!(
                "{name} was removed, because the page keeps at most {MOST_FILES} files and 512 MB."
            ));
        }
        self.is_open = true;
        self.changed();
    }

    /// Those that concern the list alone. A request that is under way no longer counts.
    pub fn apply(&mut self, intent: &ImportIntent) {
        match intent {
            ImportIntent::Show => self.is_open = true,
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
                (self.view, self.revision) = (Arc::new(self.files_view()), self.revision + 1);
                self.report = self.report.take().and_then(|_| self.import_view());
                return;
            }
            _ => return,
        }
        self.problems.clear();
        self.changed();
    }

    fn changed(&mut self) {
        (self.is_busy, self.is_combined, self.report) = (true, false, None);
        self.view = Arc::new(self.files_view());
    }

    /// Gives up all that has not been read yet.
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
        self.combine();
        for combined in
            self.described.iter_mut().chain(&mut self.snapshot).filter(|one| one.source.is_large())
        {
            combined.offer.get_or_insert_with(|| {
                Err("Reading was canceled; open \"Your files\" in the menu to continue".to_owned())
            });
        }
    }

    pub const fn close(&mut self) {
        (self.is_open, self.stays_open) = (false, false);
    }

    pub fn run_began(&mut self) {
        self.is_open &= std::mem::take(&mut self.stays_open) || self.is_busy;
    }

    /// Why a run did not start.
    pub fn show_problem(&mut self, words: &str) {
        (self.problems, self.stays_open) = (vec![words.to_owned()], false);
        self.view = Arc::new(self.files_view());
    }

    /// What has to be read next. The answer goes to [`take`](Self::take).
    pub fn request(&mut self) -> Option<Request> {
        if let Some(Entry { file, .. }) = self.entries.iter().find(|entry| entry.kind.is_none()) {
            return Some(Request {
                task: Task::Examine,
                source: RunSource::imported(file.clone(), FleetChoice::Derived, None, 0),
            });
        }
        self.combine();
        let source = self.unread()?.source.clone();
        Some(Request { task: if source.is_snapshot() { Task::Prepare } else { Task::Describe }, source })
    }

    fn unread(&mut self) -> Option<&mut Combined> {
        self.described.iter_mut().chain(&mut self.snapshot).find(|combined| combined.offer.is_none())
    }

    pub fn take(&mut self, answer: Result<Answer, String>) {
        if let Some(entry) = self.entries.iter_mut().find(|entry| entry.kind.is_none()) {
            match answer {
                Ok(Answer::Examined(checksums, kind)) => {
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
            self.view = Arc::new(self.files_view());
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

    fn combine(&mut self) {
        if std::mem::replace(&mut self.is_combined, true) {
            return;
        }
        self.traces = self.files_by_age(|kind| matches!(kind, Kind::Trace(_)));
        self.site_files = self.site_files();
        self.site = (!self.site_files.is_empty()).then(|| SiteImport::read(&self.site_files));
        let manifests = self.files_by_age(|kind| *kind == Kind::Queues);
        self.queues = (!manifests.is_empty()).then(|| QueueFiles::read(manifests));
        self.scenario =
            self.by_age(|kind| *kind == Kind::Scenario).last().and_then(|Entry { file, .. }| {
                Some((file.clone(), scenario_file::read(&file.name, &file.bytes)?.ok()?))
            });
        let described = self.site().and_then(|_| self.source(FleetChoice::Described, 0));
        renew(&mut self.described, described);
        let mut files = self.snapshot_parts();
        let snapshot = (!files.is_empty() && !matches!(self.site, Some(Err(_)))).then(|| {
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
        self.view = Arc::new(self.files_view());
    }

    /// Once nothing is left to read: what to say of the new files, and what among them plays.
    pub fn finish(&mut self) -> Option<(String, Option<Play>)> {
        if !self.is_busy || !self.is_combined || self.unread().is_some() {
            return None;
        }
        (self.is_busy, self.revision) = (false, self.revision + 1);
        let play = self.play();
        if let Some(play) = &play {
            let is_played = |entry: &&Entry| match play {
                Play::Lab(file) | Play::Demand(file) => entry.file == *file,
                Play::Scenario(source) => {
                    let own = self.scenario.iter().map(|(file, _)| file);
                    source.files().chain(own).any(|file| file.checksums == entry.file.checksums)
                }
            };
            let has_more = self.fresh().any(|entry| !is_played(&entry));
            self.is_open &= has_more;
            self.stays_open = self.is_open;
        }
        self.view = Arc::new(self.files_view());
        self.report = self.import_view();
        let news = self.news();
        self.told = self.batch;
        Some((news, play))
    }

    /// Reads all that is left without a worker, and finishes.
    pub fn read_at_once(&mut self) -> Option<(String, Option<Play>)> {
        let mut reader = Reader::default();
        while let Some(request) = self.request() {
            self.take(reader.answer(&request));
        }
        self.finish()
    }

    fn fresh(&self) -> impl DoubleEndedIterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.batch > self.told)
    }

    fn play(&mut self) -> Option<Play> {
        let newest =
            self.fresh().rfind(|entry| matches!(entry.kind, Some(Kind::Lab | Kind::Scenario | Kind::Demand)));
        match newest {
            Some(Entry { kind: Some(Kind::Lab), file, .. }) => return Some(Play::Lab(file.clone())),
            Some(Entry { kind: Some(Kind::Demand), file, .. }) => return Some(Play::Demand(file.clone())),
            None if !self.scenario_waits => return None,
            _ => {}
        }
        let source = self.scenario_source()?;
        self.scenario_waits = source.is_err();
        source.ok().map(|source| Play::Scenario(Box::new(source)))
    }

    fn scenario_source(&self) -> Option<Result<RunSource, String>> {
        let (_, scenario) = self.scenario.as_ref()?;
        let named =
            if let WorkloadSource::Trace { file, .. } = scenario.jobs() { base_name(file) } else { "" };
        let trace = self.traces.iter().rfind(|trace| trace.base_name() == named);
        let trace = trace.map(|trace| InputFile { name: named.into(), ..trace.clone() });
        Some(scenario_file::source(scenario, trace.as_ref()))
    }

    fn site(&self) -> Option<&SiteImport> {
        self.site.as_ref()?.as_ref().ok().filter(|site| !site.files.is_empty())
    }

    /// Of the chosen trace.
    fn trace(&self) -> Option<&TraceReport> {
        self.report_of(self.traces.last()?)
    }

    pub fn read_snapshot(&self) -> Option<&RunSource> {
        self.snapshot.as_ref().map(|snapshot| &snapshot.source).filter(|source| source.live().is_some())
    }

    /// The run of the chosen files. Where none describes machines, those of the trace stand in.
    pub fn source(&self, fleet: FleetChoice, seed: u64) -> Option<RunSource> {
        match (fleet, &self.site) {
            (FleetChoice::Now, _) => self.read_snapshot().cloned().map(|mut source| {
                source.scenario.seed = seed;
                source
            }),
            (FleetChoice::Described, Some(Err(_))) => None,
            _ => {
                let file = self.traces.last()?.clone();
                let is_derived =
                    fleet == FleetChoice::Derived || fleet == FleetChoice::Described && self.site().is_none();
                let source = match self.size_question().and_then(|size| size.answer).filter(|_| is_derived) {
                    Some(nodes) => self.sized_source(file, nodes, seed)?,
                    None => RunSource::imported(file, fleet, self.site(), seed),
                };
                Some(self.queues().into_iter().fold(source, |source, queues| queues.applied_to(source)))
            }
        }
    }

    /// The chosen files that a planned cluster can use.
    pub fn given(&self) -> Given {
        let trace =
            self.traces.last().zip(self.trace()).map(|(file, report)| (file.clone(), report.cluster.clone()));
        Given {
            site: self.site().cloned(),
            snapshot: self.read_snapshot().cloned(),
            trace,
            size: self.size_question(),
            accounts: self.trace().map(|report| report.accounts.clone()).unwrap_or_default(),
            queues: self.read_snapshot().and_then(QueueFiles::of_dump).or_else(|| self.queues().cloned()),
        }
    }

    /// The dropped queue manifests, if they can be read.
    pub fn queues(&self) -> Option<&QueueFiles> {
        self.queues.as_ref()?.as_ref().ok()
    }

    /// That of the newest hardware file.
    pub fn hardware(&self) -> Option<Hardware> {
        kind::hardware_of(&self.by_age(|kind| matches!(kind, Kind::Hardware(_))).last()?.file).ok()
    }

    /// Whether the dialog has nothing to warn of.
    pub fn is_clean(&self) -> bool {
        self.view.problems.is_empty() && self.view.rows.iter().all(|row| row.standing != Standing::Refused)
    }

    /// The traces that were dropped, oldest first.
    pub fn traces(&self) -> &[InputFile] {
        &self.traces
    }

    /// The dropped files that may describe a cluster.
    pub fn cluster_files(&self) -> &[InputFile] {
        &self.site_files
    }

    /// The dropped scenario, with its file.
    pub const fn scenario(&self) -> Option<&(InputFile, Scenario)> {
        self.scenario.as_ref()
    }

    /// From a change of the list until [`finish`](Self::finish).
    pub const fn is_busy(&self) -> bool {
        self.is_busy
    }

    /// Counts the changes that are finished.
    pub const fn revision(&self) -> u32 {
        self.revision
    }

    /// While the dialog is open.
    pub fn view(&self) -> Option<Arc<FilesView>> {
        self.is_open.then(|| Arc::clone(&self.view))
    }

    pub fn rows(&self) -> &[FileRow] {
        &self.view.rows
    }

    /// While the dialog is open.
    pub fn report(&self) -> Option<&ImportView> {
        self.report.as_ref().filter(|_| self.is_open)
    }

    /// A script whose file was refused must not get the run of an earlier one.
    pub const fn is_on_offer(&self) -> bool {
        self.is_open && !matches!(self.report, Some(ImportView::Failed { .. }))
    }
}

/// Keeps what was read of the same files.
fn renew(combined: &mut Option<Combined>, source: Option<RunSource>) {
    let old = combined.take().filter(|old| matches!(old.offer, Some(Ok(_))));
    *combined = source.map(|source| {
        old.filter(|old| old.source.files().eq(source.files())).unwrap_or(Combined { source, offer: None })
    });
}
