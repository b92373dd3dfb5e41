//! A link that is being opened: waits for its files, and computes its run within each frame's budget.

use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

use bevy::prelude::default;
use switchyard_inputs::input_file::InputFile;
use switchyard_lessons::incident::Case;
use switchyard_lessons::lab::Lab;
use switchyard_link::{Base, Files, Link, LinkError, Opening, SAMPLE_SNAPSHOT};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::FIRST_SEED;
use switchyard_view::forecast::EXAMPLE;
use switchyard_view::import::ImportView;

use super::address;
use crate::driver::{MemoryWatch, Purpose, Simulation};
use crate::features::files;
use crate::features::labs::Labs;
use crate::platform::browser::{Browser, LoadError};
use crate::platform::clock::Instant;

/// Bounds on the work per frame, in seconds. The budget equals the time that the previous frame spent on other work.
const BUDGET_SECS: (f64, f64) = (0.05, 0.25);

/// Delay before showing a link's progress. At startup, the loading card covers the page for longer.
const QUIET_SECS: f64 = 0.4;

const QUIET_AT_START_SECS: f64 = 1.5;

const NO_TRACE: &str = "This file is not a trace. Drop the same file that this run used.";

pub(super) struct PendingLink {
    link: Link,
    pub(super) lab: Option<(Base, Arc<Lab>)>,
    pub(super) case: Option<Arc<Case>>,
    /// The forecast's example, if the link needs it and it has arrived.
    example: Rc<OnceCell<Result<RunSource, LoadError>>>,
    /// The missing file, and the revision of the dropped files when it was found to be missing.
    missing: Option<(&'static str, u32)>,
    /// Whether the link's jobs have been requested from a worker.
    has_asked: bool,
    /// Whether the sample history is on its way to Your files.
    fetches_sample: bool,
    pub(super) opening: Option<Opening>,
    /// The current run number. Starting another run cancels the link.
    run: u64,
    began: Instant,
    worked: Instant,
}

pub(super) enum Outcome {
    Pending,
    Ready,
    Cancelled,
}

impl PendingLink {
    pub(super) fn new(
        link: Link,
        simulation: &Simulation,
        labs: &mut Labs,
        browser: &Browser,
    ) -> PendingLink {
        let base = link.origin.base.clone();
        let lab = match &base {
            Base::LabFile(lab) => Some((base.clone(), Arc::clone(lab))),
            _ => labs.last().filter(|last| last.0 == base).cloned(),
        };
        if let (Base::Lab(name), None) = (&base, &lab) {
            labs.fetch_for_link(name);
        }
        if let Base::Incident(_) = base {
            let missing = labs.incidents.want();
            labs.fetch(missing);
        }
        let example = Rc::new(OnceCell::new());
        if base == SAMPLE_SNAPSHOT {
            let example = Rc::clone(&example);
            let source = |bytes: Vec<u8>| {
                RunSource::snapshot(vec![InputFile::new("example.txt", &bytes[..])], FIRST_SEED)
            };
            browser.fetch(EXAMPLE, Box::new(move |bytes| drop(example.set(bytes.map(source)))));
        }
        let fetches_sample =
            link.origin.is_sample_history() && files::fetch_missing_sample(browser, simulation);
        let now = Instant::now();
        PendingLink {
            link,
            lab,
            case: None,
            example,
            missing: None,
            has_asked: false,
            opening: None,
            run: simulation.run_id,
            fetches_sample,
            began: now,
            worked: now,
        }
    }

    fn begin(&mut self, simulation: &mut Simulation, labs: &mut Labs) -> Result<(), LinkError> {
        if let (base @ Base::Lab(name), None) = (&self.link.origin.base, &self.lab)
            && let Some(lab) = labs.take_for_link()
        {
            let lab = lab.map_err(|LoadError { status, message }| match status {
                Some(404) => format!("this site has no lab named \"{name}\". See its labs/index.json for the available labs"),
                // A sandbox hides the status, and some servers answer a missing file with 403 or a page.
                _ => {
                    format!("the lab \"{name}\" failed to load. Check that it is listed in labs/index.json. Cause: {message}")
                }
            })?;
            (self.lab, self.missing) = (Some((base.clone(), lab)), None);
        }
        if let Base::Incident(ticket) = self.link.origin.base
            && let Some(case) = labs.incidents.case(ticket)
        {
            let source = RunSource::incident(self.case.insert(Arc::new(case?)), true);
            self.opening = Some(Opening::new(self.link.clone(), source, default())?);
            return Ok(());
        }
        let example = match self.example.get() {
            None if self.link.origin.base == SAMPLE_SNAPSHOT => return Ok(()),
            Some(Err(why)) => return Err(format!("the example failed to load ({})", why.message).into()),
            arrived => arrived.and_then(|example| example.as_ref().ok()),
        };
        if self.fetches_sample && files::is_fetching_sample() {
            return Ok(());
        }
        let imports = &mut simulation.imports;
        let revision = imports.import.revision();
        let has_files = self.link.origin.base.needs_files();
        if has_files && imports.is_busy() {
            // A scenario file that the link has asked for starts a run of its own.
            self.missing = self.missing.map(|(words, _)| (words, u32::MAX));
            return Ok(());
        }
        if self.missing.is_some_and(|(_, seen)| seen == revision) {
            return Ok(());
        }
        self.run = simulation.run_id;
        let prepared = imports.for_link.take().filter(|_| self.has_asked).transpose()?;
        let files = Files::of(&imports.import, self.lab.as_ref());
        let files = Files { snapshot: example.or(files.snapshot), ..files };
        match prepared.map_or_else(|| self.link.origin.source(files), Ok) {
            Ok(source) if !has_files || source.is_loaded() => {
                self.opening = Some(Opening::new(self.link.clone(), source, files)?);
            }
            Ok(source) => {
                self.has_asked = true;
                imports.request(source, Purpose::Link);
            }
            Err(words) => {
                // The link's card hides the import report, so it has to show read failures itself.
                let is_unread = self.missing.is_some()
                    && matches!(imports.import.report(), Some(ImportView::Failed { .. }));
                self.fetches_sample = false;
                self.missing = Some((if is_unread { NO_TRACE } else { words }, revision));
            }
        }
        Ok(())
    }

    pub(super) fn advance(
        &mut self,
        browser: &Browser,
        simulation: &mut Simulation,
        labs: &mut Labs,
        holds_picture: &mut bool,
    ) -> Result<Outcome, LinkError> {
        if self.opening.is_none() {
            // Another user action canceled the reading of the link's jobs.
            if self.has_asked && !simulation.imports.serves_link() {
                return Ok(Outcome::Cancelled);
            }
            self.begin(simulation, labs)?;
        }
        if self.run != simulation.run_id {
            return Ok(Outcome::Cancelled);
        }
        if let Some(opening) = &mut self.opening {
            let budget = self.worked.elapsed().as_secs_f64().clamp(BUDGET_SECS.0, BUDGET_SECS.1);
            let (began, memory) = (Instant::now(), MemoryWatch::new());
            while began.elapsed().as_secs_f64() < budget {
                if opening.advance()? {
                    return Ok(Outcome::Ready);
                }
                if memory.is_exceeded() {
                    return Err(LinkError::Limit("a run that needs more than 1 GB of memory"));
                }
            }
        }
        self.worked = Instant::now();
        match (
            self.show_card(browser, simulation.is_placeholder, simulation.imports.progress(), holds_picture)
                .as_str(),
            &mut self.opening,
        ) {
            ("cancel", _) => {
                simulation.imports.cancel();
                return Ok(Outcome::Cancelled);
            }
            ("stop", Some(opening)) => {
                opening.stop();
                address::mark_stale();
            }
            _ => {}
        }
        Ok(Outcome::Pending)
    }

    /// Returns the button that was pressed. Once the card appears, it replaces the loading picture.
    fn show_card(
        &self,
        browser: &Browser,
        covers: bool,
        reading: Option<(f32, &str)>,
        holds_picture: &mut bool,
    ) -> String {
        if let (Some((share, words)), None) = (reading, &self.opening) {
            return browser.show_opening("reading", words, share.into(), true);
        }
        let missing = || (0.0, self.missing.map_or("", |missing| missing.0).to_owned());
        let (share, words) = self.opening.as_ref().map_or_else(missing, Opening::progress);
        let quiet = if *holds_picture { QUIET_AT_START_SECS } else { QUIET_SECS };
        let kind = match (&self.opening, &self.link.origin.base) {
            (None, base) if base.needs_files() && *base != SAMPLE_SNAPSHOT && !self.fetches_sample => "trace",
            _ if self.began.elapsed().as_secs_f64() < quiet => return String::new(),
            (None, _) => "fetch",
            (Some(opening), _) if opening.can_stop() => "progress",
            (Some(_), _) => "replay",
        };
        *holds_picture = false;
        browser.show_opening(kind, &words, share, covers || kind == "trace")
    }
}
