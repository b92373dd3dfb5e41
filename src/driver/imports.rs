//! Receives the user's files between frames, and turns them into runs without blocking rendering.

use std::cell::RefCell;
use std::sync::Arc;
use std::time::Duration;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_actions::intent_error::IntentError;
use switchyard_controls::intent::{self, CompareIntent, ImportIntent, Intent, Tab};
use switchyard_inputs::Error;
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::{Answer, Play, Request};
use switchyard_runs::run_source::RunSource;
use switchyard_runs::scenario_file;
use switchyard_settings::cluster_plan::FIRST_SEED;
use switchyard_sim::{LateStart, World as SimWorld};
use switchyard_traces::demand::Demand;
use switchyard_view::export::Export;
use switchyard_view::import::FileList;

use super::Simulation;
use super::new_run::{self, Start};
use super::reading::Reading;
use crate::platform::browser::{Browser, Command};
use crate::platform::clock::Instant;
use crate::platform::frames::request_frames;
use crate::state::messages::{DroppedLab, IntentMessage, Notice};
use crate::state::redraw::RedrawState;

/// Bounds on the work per frame, in seconds. The budget is half of the previous frame's duration.
const BUDGET_SECS: (f64, f64) = (0.012, 0.05);
const SNAPSHOT_START: Start = Start::Files { to_end: false, skips_ahead: false };

thread_local! {
    static OFFERED: RefCell<Vec<InputFile>> = const { RefCell::new(Vec::new()) };
    /// The IDs of the files that the JavaScript shell stores.
    static STORED: RefCell<Vec<Arc<u32>>> = const { RefCell::new(Vec::new()) };
}

/// Takes a file that is small enough for the app's memory.
pub(crate) fn offer_file(name: &str, bytes: Vec<u8>) {
    request_frames();
    OFFERED.with_borrow_mut(|offered| offered.push(InputFile::unexamined(name, bytes.into())));
}

/// Queues a file that the JavaScript shell stores under this ID.
pub(crate) fn offer_stored(name: &str, size: u64, id: u32) {
    request_frames();
    let id = Arc::new(id);
    STORED.with_borrow_mut(|stored| stored.push(Arc::clone(&id)));
    OFFERED.with_borrow_mut(|offered| offered.push(InputFile::stored(name, size, id)));
}

/// What a run's files are read for.
pub(crate) enum Purpose {
    Run(Start),
    Link,
    /// Export the run's jobs under this file name.
    Export(String),
    /// Save the run as a scenario with its jobs.
    Save,
}

/// The files opened in this session, and the state of reading them.
#[derive(Default)]
pub(crate) struct Imports {
    pub(crate) import: FileList,
    /// The result of a [`Purpose::Link`] request.
    pub(crate) for_link: Option<Result<RunSource, String>>,
    reading: Reading,
    /// The pending request, which takes priority over those from `import`.
    wanted: Option<(RunSource, Purpose)>,
    was_interrupted: bool,
}

impl Imports {
    /// Whether files are loading. Actions must wait, since they may be meant for the new run.
    pub(crate) fn is_busy(&self) -> bool {
        self.wanted.is_some() || self.import.is_busy() || OFFERED.with_borrow(|files| !files.is_empty())
    }

    pub(crate) const fn is_starting_run(&self) -> bool {
        matches!(self.wanted, Some((_, Purpose::Run(_))))
    }

    /// Whether a link's files are being read, or their result hasn't been collected yet.
    pub(crate) const fn serves_link(&self) -> bool {
        self.for_link.is_some() || matches!(self.wanted, Some((_, Purpose::Link)))
    }

    /// The fraction read so far, and a progress label.
    pub(crate) fn progress(&self) -> Option<(f32, &str)> {
        (self.is_busy() && !self.reading.words.is_empty())
            .then_some((self.reading.share, &self.reading.words))
    }

    /// Whether Your files or a progress dialog is in front of everything else.
    pub(crate) fn is_shown(&self) -> bool {
        self.import.view().is_some() || self.progress().is_some()
    }

    /// Requests a run's files, replacing any earlier request.
    pub(crate) fn request(&mut self, source: RunSource, purpose: Purpose) {
        self.interrupt();
        (self.wanted, self.for_link) = (Some((source, purpose)), None);
    }

    /// Cancels the current request. `import` will ask again for anything it still needs.
    pub(super) fn interrupt(&mut self) {
        if self.reading.is_under_way() {
            self.reading = Reading::default();
        }
        (self.wanted, self.was_interrupted) = (None, true);
    }

    pub(crate) fn cancel(&mut self) {
        self.interrupt();
        self.import.cancel();
    }

    pub(crate) fn close(&mut self) {
        self.cancel();
        self.import.close();
    }

    /// Applies an import intent, except [`ImportIntent::Run`], which `new_run` handles.
    pub(crate) fn apply(&mut self, browser: &Browser, intent: &ImportIntent) {
        match intent {
            ImportIntent::PickFolder => browser.run(Command::PickFolder),
            ImportIntent::Cancel => self.cancel(),
            _ => {
                self.interrupt();
                self.import.apply(intent);
            }
        }
    }

    fn next_request(&mut self, browser: &Browser) -> Option<Request> {
        let Some((source, purpose)) = &self.wanted else {
            let files = OFFERED.take();
            if !files.is_empty() {
                self.import.add(files, browser.clock());
            }
            return self.import.request();
        };
        Some(match purpose {
            Purpose::Export(_) => Request::Export(source.clone()),
            _ => Request::Prepare(source.clone()),
        })
    }

    /// Takes the worker's answer and sends it the next request. Returns the answer if it is for `wanted`.
    fn read(&mut self, browser: &Browser, deadline: Instant) -> Option<Result<Answer, Error>> {
        if self.reading.is_under_way() {
            let answer = self.reading.poll(deadline)?;
            if self.wanted.is_some() {
                return Some(answer);
            }
            self.import.take(answer);
        }
        let request = self.next_request(browser)?;
        self.reading.begin(browser, request);
        None
    }

    /// Builds the requested run's world incrementally, once its files are read.
    fn build(&mut self, late: &mut Option<LateStart>, deadline: Instant) -> Result<Option<SimWorld>, String> {
        let Some((source, Purpose::Run(_))) = &self.wanted else { return Ok(None) };
        let Some(at) = source.from else {
            return source.loaded_world().map(Some).map_err(|error| error.to_string());
        };
        let mut start =
            late.take().map_or_else(|| source.late_start(at), Ok).map_err(|error| error.to_string())?;
        while !start.advance().map_err(|error| error.to_string())? {
            if Instant::now() > deadline {
                (self.reading.share, self.reading.words) =
                    (start.progress() as f32, "Scheduling the earlier jobs…".to_owned());
                *late = Some(start);
                return Ok(None);
            }
        }
        start.finish().map(Some).map_err(|error| error.to_string())
    }
}

impl Simulation {
    /// Opens a snapshot on its own, ignoring the user's other files.
    pub(crate) fn open_snapshot(&mut self, file: InputFile) {
        self.imports.request(RunSource::snapshot(vec![file], FIRST_SEED), Purpose::Run(SNAPSHOT_START));
    }

    /// Opens the current snapshot again, without reading its file.
    pub(crate) fn reopen_snapshot(&mut self) {
        let Ok(world) = self.source.loaded_world() else {
            return debug_assert!(false, "the current run's source can't be started");
        };
        self.replace(Simulation::started(self.source.clone(), world, SNAPSHOT_START).in_implied_scene());
    }
}

#[derive(SystemParam)]
pub(crate) struct Outputs<'w> {
    browser: Res<'w, Browser>,
    notices: MessageWriter<'w, Notice>,
    intents: MessageWriter<'w, IntentMessage>,
    labs: MessageWriter<'w, DroppedLab>,
}

impl Outputs<'_> {
    fn tell(&mut self, words: String) {
        self.notices.write(Notice(words));
    }
}

/// The in-progress replay for a run that starts partway through a trace. It isn't `Send`, so `Simulation`
/// can't hold it.
#[derive(Default)]
pub(crate) struct Late(Option<LateStart>);

pub(crate) fn take_files(
    mut simulation: ResMut<Simulation>,
    mut late: NonSendMut<Late>,
    mut out: Outputs,
    (time, mut redraw): (Res<Time<Real>>, ResMut<RedrawState>),
) {
    let imports = &mut simulation.imports;
    if std::mem::take(&mut imports.was_interrupted) {
        late.0 = None;
    }
    if !imports.is_busy() {
        return free_memory(imports, &out.browser);
    }
    redraw.wake();
    let budget = (time.delta_secs_f64() / 2.0).clamp(BUDGET_SECS.0, BUDGET_SECS.1);
    let deadline = Instant::now() + Duration::from_secs_f64(budget);
    let can_build =
        |imports: &Imports| matches!(&imports.wanted, Some((source, Purpose::Run(_))) if source.is_loaded());
    if !can_build(imports) {
        if let Some(answer) = imports.read(&out.browser, deadline) {
            return hand_on(imports, answer.map_err(|error| error.to_string()), &mut out);
        }
        if let Some(file) = announce(imports, &mut out) {
            return set_demand(&mut simulation, &file, &mut out);
        }
    }
    if can_build(imports)
        && let Some(world) = imports.build(&mut late.0, deadline).transpose()
        && let Some((source, Purpose::Run(start))) = imports.wanted.take()
    {
        match world {
            Ok(world) => show(&mut simulation, source, world, start, &mut out),
            Err(why) => refuse(imports, why, &mut out),
        }
    }
}

fn free_memory(imports: &mut Imports, browser: &Browser) {
    imports.reading.words.clear();
    if imports.import.view().is_none() {
        imports.reading = Reading::default();
    }
    STORED.with_borrow_mut(|all| {
        all.extract_if(.., |id| Arc::strong_count(id) == 1)
            .for_each(|id| browser.run(Command::ReleaseFile(*id)));
    });
}

fn hand_on(imports: &mut Imports, answer: Result<Answer, String>, out: &mut Outputs) {
    let Some((_, purpose)) = imports.wanted.take() else { return };
    match (purpose, answer) {
        (Purpose::Link, Ok(Answer::Prepared(source))) => imports.for_link = Some(Ok(*source)),
        (Purpose::Link, Err(why)) => imports.for_link = Some(Err(why)),
        (Purpose::Export(name), Ok(Answer::Exported(bytes))) => {
            out.browser.run(Command::Save { name: &name, mime: "application/json", bytes: &bytes });
        }
        (Purpose::Export(name), Err(why)) => out.tell(format!("Can't export {name}: {why}.")),
        (Purpose::Save, Ok(Answer::Prepared(source))) => {
            if let Err(why) = save_scenario(&out.browser, &source) {
                out.tell(why);
            }
        }
        (purpose, Ok(Answer::Prepared(source))) => imports.wanted = Some((*source, purpose)),
        (_, Err(why)) => refuse(imports, why, out),
        (_, Ok(_)) => {}
    }
}

fn refuse(imports: &mut Imports, why: String, out: &mut Outputs) {
    let words = IntentError::CannotRun(why).to_string();
    imports.import.show_problem(&words);
    out.tell(words);
}

/// A demand file, with its curve or the reason that it can't be read.
type DroppedDemand = (InputFile, Result<Demand, String>);

/// Once all new files are read: tells of them, and plays a scenario or a lab among them. Returns a demand curve.
fn announce(imports: &mut Imports, out: &mut Outputs) -> Option<DroppedDemand> {
    let (news, play) = imports.import.finish()?;
    if !news.is_empty() {
        out.tell(news);
    }
    match play? {
        Play::Lab(file, text) => drop(out.labs.write(DroppedLab::Lab(file.name, text))),
        Play::Incident(file, text) => drop(out.labs.write(DroppedLab::Incident(file.name, text))),
        Play::Scenario(source) => imports.request(*source, Purpose::Run(Start::Scenario)),
        Play::Demand(file, demand) => return Some((file, demand)),
    }
    None
}

fn set_demand(simulation: &mut Simulation, (file, demand): &DroppedDemand, out: &mut Outputs) {
    let source = demand.clone().and_then(|demand| simulation.source.with_demand(&file.name, &demand));
    let changed = source.and_then(|(source, news)| {
        Ok((new_run::rerun(simulation, source).map_err(|error| error.to_string())?, news))
    });
    match changed {
        Ok((next, news)) => {
            simulation.replace(Simulation { has_dropped_demand: true, ..next });
            out.intents.write(IntentMessage(Intent::OpenTab(Tab::Inference)));
            out.tell(news);
        }
        Err(why) => out.tell(why),
    }
}

fn show(simulation: &mut Simulation, source: RunSource, world: SimWorld, start: Start, out: &mut Outputs) {
    let then = match start {
        Start::Scenario => {
            let speed = scenario_file::speed(&source.scenario).map(Intent::SetSpeed);
            speed.into_iter().chain([Intent::OpenTab(Tab::Events)]).collect()
        }
        Start::Files { to_end: true, .. } => {
            vec![Intent::Compare(CompareIntent::ToEnd)]
        }
        Start::Files { .. } | Start::At { .. } => Vec::new(),
    };
    out.intents.write_batch(then.into_iter().map(IntentMessage));
    let next = Simulation::started(source, world, start).in_implied_scene();
    simulation.replace(next);
}

/// Saves the scenario of a loaded run that hasn't started, and its jobs if they are a separate file.
pub(crate) fn save_scenario(browser: &Browser, source: &RunSource) -> Result<(), String> {
    let export = Export::of(source, &source.loaded_world().map_err(|error| error.to_string())?);
    let offered = export.rows(false).into_iter().flat_map(|row| row.files);
    for file in offered.filter(|file| matches!(file, intent::File::Scenario | intent::File::Jobs)) {
        let bytes = &export.bytes(*file, None)?;
        browser.run(Command::Save { name: &export.name(*file), mime: file.format().1, bytes });
    }
    Ok(())
}
