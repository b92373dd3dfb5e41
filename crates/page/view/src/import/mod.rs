//! The files that the visitor has opened, and whether Your files shows them.

mod files;
mod preview;
mod size;
#[cfg(test)]
mod tests;

use std::ops::Deref;
use std::sync::Arc;

pub use files::{ChosenTrace, FileRow, FilesView, ImportView, Section, Standing};
pub use preview::{Arrivals, Preview, PreviewCluster};
pub use size::{parse_size, size_prompt};
use switchyard_inputs::Error;
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::{Answer, Import, ImportIntent, MOST_FILES, Play, Request};
use switchyard_runs::run_source::{BrowserClock, RunSource};

/// The opened files with their descriptions. It lends the files read-only, so that every change also updates those.
#[derive(Debug, Default)]
pub struct FileList {
    import: Import,
    is_open: bool,
    /// Whether it stays open when the next run starts, because it has more to say.
    stays_open: bool,
    problems: Vec<String>,
    view: Arc<FilesView>,
    report: Option<ImportView>,
}

impl Deref for FileList {
    type Target = Import;

    fn deref(&self) -> &Import {
        &self.import
    }
}

impl FileList {
    /// Adds files that were opened together at this time, and opens Your files.
    pub fn add(&mut self, files: Vec<InputFile>, clock: BrowserClock) {
        self.import.clock = Some(clock);
        let explain = |InputFile { name, .. }| {
            format!("{name} was removed, because the page keeps at most {MOST_FILES} files and 512 MB.")
        };
        self.problems = self.import.add(files).into_iter().map(explain).collect();
        self.is_open = true;
        self.refresh();
    }

    /// See [`Import::apply`].
    pub fn apply(&mut self, intent: &ImportIntent) {
        self.import.apply(intent);
        self.is_open |= *intent == ImportIntent::Show;
        if self.is_busy() {
            self.problems.clear();
        }
        self.refresh();
    }

    /// See [`Import::request`].
    pub fn request(&mut self) -> Option<Request> {
        self.import.request()
    }

    pub fn take(&mut self, answer: Result<Answer, Error>) {
        self.import.take(answer);
        self.refresh();
    }

    /// See [`Import::cancel`].
    pub fn cancel(&mut self) {
        self.import.cancel();
    }

    /// Once nothing is left to read, returns a notice about the new files, and the one that plays without a question.
    pub fn finish(&mut self) -> Option<(String, Option<Play>)> {
        let play = self.import.finish()?;
        if let Some(play) = &play {
            let has_more = self.fresh().any(|entry| !self.is_played(play, &entry.file));
            self.is_open &= has_more;
            self.stays_open = self.is_open;
        }
        self.refresh();
        Some((self.news(), play))
    }

    fn is_played(&self, play: &Play, file: &InputFile) -> bool {
        match play {
            Play::Lab(played, _) | Play::Incident(played, _) | Play::Demand(played, _) => played == file,
            Play::Scenario(source) => {
                let scenario = self.scenario().map(|(file, _)| file);
                source.files().chain(scenario).any(|played| played.checksums == file.checksums)
            }
        }
    }

    fn refresh(&mut self) {
        self.view = Arc::new(self.files_view());
        self.report = if self.is_busy() { None } else { self.import_view() };
    }

    pub const fn close(&mut self) {
        (self.is_open, self.stays_open) = (false, false);
    }

    pub fn run_began(&mut self) {
        self.is_open &= std::mem::take(&mut self.stays_open) || self.is_busy();
    }

    /// Shows why a run didn't start.
    pub fn show_problem(&mut self, message: &str) {
        (self.problems, self.stays_open) = (vec![message.to_owned()], false);
        self.refresh();
    }

    /// See [`Import::expect_sample`].
    pub fn expect_sample(&mut self, name: &str) {
        self.import.expect_sample(name);
    }

    /// Whether it has no warnings.
    pub fn is_clean(&self) -> bool {
        self.view.problems.is_empty() && self.view.rows.iter().all(|row| row.standing != Standing::Refused)
    }

    /// The list, or `None` while Your files is closed.
    pub fn view(&self) -> Option<Arc<FilesView>> {
        self.is_open.then(|| Arc::clone(&self.view))
    }

    pub fn rows(&self) -> &[FileRow] {
        &self.view.rows
    }

    /// The result of the latest import, or `None` while Your files is closed.
    pub fn report(&self) -> Option<&ImportView> {
        self.report.as_ref().filter(|_| self.is_open)
    }

    /// Whether Your files is open and the latest import didn't fail. A script whose file was refused must not get the run of an
    /// earlier file.
    pub const fn is_on_offer(&self) -> bool {
        self.is_open && !matches!(self.report, Some(ImportView::Failed { .. }))
    }
}

/// The label of the progress bar while a request is under way.
pub fn progress_label(request: &Request) -> String {
    let trace =
        |source: &RunSource| source.files().next().map(|file| Arc::clone(&file.name)).unwrap_or_default();
    match request {
        Request::Examine(file) => format!("Reading {}…", file.name),
        Request::Sites(_) => "Reading the cluster's configuration…".to_owned(),
        Request::Queues(_) => "Reading the queues…".to_owned(),
        Request::Describe(source) => format!("Fitting {} to the cluster…", trace(source)),
        Request::Prepare(source) if source.is_snapshot() => "Reading the snapshot…".to_owned(),
        Request::Prepare(source) => format!("Loading jobs from {}…", trace(source)),
        Request::Export(_) => "Exporting jobs…".to_owned(),
    }
}
