//! Plays labs and incidents: fetches their files and forwards their sessions' requests to the driver.

pub(crate) mod fetch;
mod input;
mod resume;

use std::sync::Arc;
use switchyard_controls::location::{Lesson, LessonKind, Navigate};

use bevy::prelude::*;
use serde_json::json;
use switchyard_controls::intent::{FullPage, Intent, LabIntent};
use switchyard_lessons::incident::{Investigation, Library};
use switchyard_lessons::lab::{
    Effect, Glossary, Lab, LabList, LabView, LearnStage, Phrase, Session, base_name,
};
use switchyard_link::{Base, Display};
use switchyard_model::SimTime;
use switchyard_panels::LearnView;
use switchyard_view::announce::Topic;
use switchyard_view::embed::Controls;

use crate::app::{AppSystems, Lessons, Simulating};
use crate::driver::{Simulation, StartRun};
use crate::features::script::Scripting;
use crate::platform::browser::{Browser, Command, Download, LoadError};
use crate::state::extras::StateExtras;
use crate::state::messages::{Announce, DroppedLab, IntentMessage, Notice};
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

const LIST: &str = "labs/index.json";
const GLOSSARY: &str = "labs/glossary.json";

/// The systems that move a lab on.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Directing;

#[derive(Message)]
pub(crate) enum LabMessage {
    Intent(LabIntent),
    /// Starts the lab or the incident again.
    Restart,
    /// The visitor entered this line in the terminal, which an incident keeps track of.
    LineEntered(Arc<str>),
}

/// The active lab and the list of available labs.
#[derive(Resource)]
pub(crate) struct Labs {
    browser: Browser,
    current: Option<Current>,
    /// The incident that is active instead of a lab, with its run number.
    investigation: Option<(Investigation, u64)>,
    pub(crate) incidents: Library,
    incident_stage: LearnStage,
    view: Option<LabView>,
    list: LabList,
    glossary: Glossary,
    /// A request to open or to close Learn.
    wants_list: Option<bool>,
    /// The name of the lab that is being fetched.
    wanted: Option<String>,
    /// Whether to open an incident once their files have arrived.
    wants_incident: bool,
    /// Why a lab or the lab list failed to load.
    problem: Option<String>,
    /// Whether screen readers have been told the problem.
    is_problem_told: bool,
    /// Whether the visitor is being asked to confirm a restart.
    is_confirming: bool,
    /// Whether a script asked for a restart in this frame. It has no way to confirm one.
    pub(crate) is_restart_scripted: bool,
    last: Option<(Base, Arc<Lab>)>,
    /// The path of the lab file that a link is waiting for.
    link_path: Option<String>,
    for_link: Option<Result<Arc<Lab>, LoadError>>,
}

struct Current {
    /// The lab's name in the list, or the dropped file's name.
    name: String,
    session: Session,
    /// The lab's run number, once the run has been requested.
    run: Option<u64>,
}

impl FromWorld for Labs {
    fn from_world(world: &mut World) -> Self {
        let browser = world.resource::<Browser>();
        Labs {
            browser: browser.clone(),
            current: None,
            investigation: None,
            incidents: resume::library(browser),
            incident_stage: default(),
            view: None,
            list: default(),
            glossary: default(),
            wants_list: None,
            wanted: None,
            wants_incident: false,
            problem: None,
            is_problem_told: false,
            is_confirming: false,
            is_restart_scripted: false,
            last: None,
            link_path: None,
            for_link: None,
        }
    }
}

impl Labs {
    pub(crate) fn fetch(&self, paths: impl IntoIterator<Item = impl AsRef<str>>) {
        paths.into_iter().for_each(|path| fetch::request(&self.browser, path.as_ref()));
    }

    /// The active lab's card.
    pub(crate) fn view(&self) -> Option<&LabView> {
        self.view.as_ref()
    }

    pub(crate) fn learn_view(&self) -> LearnView<'_> {
        let is_loading = self.problem.is_none()
            && (self.wanted.is_some() || self.wants_incident || self.list.0.is_empty());
        LearnView {
            list: &self.list,
            glossary: &self.glossary,
            is_loading,
            problem: self.problem.as_deref(),
            incident: self.incident_stage,
        }
    }

    /// The lab or the incident that is being played.
    fn lesson(&self) -> Option<Lesson> {
        Some(match &self.investigation {
            Some((own, _)) => {
                Lesson { kind: LessonKind::Incident, title: format!("Incident {}", own.case.ticket).into() }
            }
            None => Lesson { kind: LessonKind::Lab, title: self.view.as_ref()?.title.as_str().into() },
        })
    }

    /// Ends the lesson if another run has replaced its own.
    fn follow_run(&mut self, simulation: &mut Simulation) {
        let is_other = |run: u64| run != simulation.run_id;
        if self.current.take_if(|current| current.run.is_some_and(is_other)).is_some()
            || self.investigation.take_if(|(_, run)| is_other(*run)).is_some()
        {
            simulation.playback.reset_speed();
        }
    }

    /// Stops waiting for the lab or the incident that is being fetched.
    pub(crate) fn cancel_loading(&mut self) {
        (self.wanted, self.wants_incident) = (None, false);
    }

    /// The most recently opened lab and its link base. Its runs may continue after its card is closed.
    pub(crate) const fn last(&self) -> Option<&(Base, Arc<Lab>)> {
        self.last.as_ref()
    }

    /// The session that directs this run.
    pub(crate) fn session(&self, run: u64) -> Option<&Session> {
        self.current.as_ref().filter(|current| current.run == Some(run)).map(|current| &current.session)
    }

    /// Whether no lab is still bringing the page to its step.
    pub(crate) fn is_settled(&self, run: u64) -> bool {
        self.current.is_none() || self.session(run).is_some_and(Session::is_ready)
    }

    /// Fetches a lab in the background. Get the result from [`Labs::take_for_link`].
    pub(crate) fn fetch_for_link(&mut self, name: &str) {
        (self.link_path, self.for_link) = (LabList::path_of(name).ok(), None);
        self.fetch(&self.link_path);
    }

    pub(crate) const fn take_for_link(&mut self) -> Option<Result<Arc<Lab>, LoadError>> {
        self.for_link.take()
    }

    /// Adopts the lab and session, if any, of a link that has just opened.
    pub(crate) fn take_link(&mut self, lab: Option<(Base, Arc<Lab>)>, session: Option<Session>, run: u64) {
        let name =
            if let Some((Base::Lab(name), _)) = &lab { base_name(name) } else { "from the link" }.to_owned();
        self.current = session.map(|session| Current { name, session, run: Some(run) });
        (self.investigation, self.is_confirming) = (None, false);
        (self.last, self.wanted) = (lab.or(self.last.take()), None);
        if self.current.is_some() && self.list.0.is_empty() {
            self.fetch([LIST]);
        }
    }

    fn begin(&mut self, name: &str, lab: Result<Arc<Lab>, String>, is_dropped: bool) {
        let session = lab.and_then(Session::new);
        if let Ok(lab) = session.as_ref().map(Session::lab) {
            let base = if is_dropped { Base::LabFile(Arc::clone(&lab)) } else { Base::Lab(name.into()) };
            self.last = Some((base, lab));
        }
        self.play(base_name(name).to_owned(), session);
    }

    fn play(&mut self, name: String, session: Result<Session, String>) {
        (self.wanted, self.is_confirming) = (None, false);
        match session {
            Ok(session) => {
                self.investigation = None;
                (self.current, self.wants_list) = (Some(Current { name, session, run: None }), Some(false));
            }
            Err(problem) => self.refuse(&name, &problem),
        }
    }

    fn show_list(&mut self) {
        self.wants_list = Some(true);
        self.load_list();
    }

    fn load_progress(&mut self) {
        let (started, done) = (self.browser.labs("started"), self.browser.labs("done"));
        self.list.set_progress(&started, &done);
        self.incident_stage = LearnStage::of(resume::INCIDENTS, &started, &done);
    }

    fn load_list(&mut self) {
        (self.problem, self.is_problem_told) = (None, false);
        self.load_progress();
        if self.list.0.is_empty() {
            self.fetch([LIST]);
        }
        if self.glossary.0.is_empty() {
            self.fetch([GLOSSARY]);
        }
    }

    /// Shows an error in the lab list. A notice would disappear before the author could find the mistake.
    fn refuse(&mut self, name: &str, problem: &str) {
        self.show_list();
        self.problem = Some(format!("The lab {name} can't be opened: {}.", problem.trim_end_matches('.')));
    }

    fn open(&mut self, name: &str) {
        match LabList::path_of(name) {
            Ok(path) => {
                self.load_list();
                (self.wanted, self.wants_incident) = (Some(name.to_owned()), false);
                self.fetch([path]);
            }
            Err(problem) => self.refuse("with that name", &problem),
        }
    }

    fn receive(&mut self, path: &str, bytes: Download) {
        if self.link_path.take_if(|wanted| wanted == path).is_some() {
            self.for_link =
                Some(bytes.and_then(|bytes| Ok(Arc::new(Lab::read(&String::from_utf8_lossy(&bytes))?))));
            return;
        }
        let bytes = bytes.map_err(|error| error.message);
        if self.incidents.awaits(path) {
            let missing = self.incidents.receive(path, bytes);
            self.fetch(missing);
        } else if path == LIST {
            match bytes.and_then(|bytes| LabList::read(&bytes)) {
                Ok(list) => self.list = list,
                Err(problem) => drop(self.problem.get_or_insert(format!("{LIST}: {problem}."))),
            }
            self.load_progress();
        } else if path == GLOSSARY {
            match bytes.and_then(|bytes| Glossary::read(&bytes)) {
                Ok(glossary) => self.glossary = glossary,
                Err(problem) => drop(self.problem.get_or_insert(format!("{GLOSSARY}: {problem}."))),
            }
        } else if let Some(name) =
            self.wanted.take_if(|name| LabList::path_of(name).is_ok_and(|own| own == path))
        {
            self.begin(
                &name,
                bytes.and_then(|bytes| Lab::read(&String::from_utf8_lossy(&bytes))).map(Arc::new),
                false,
            );
        }
    }

    /// Ends a lab whose file turns out to have a mistake.
    fn fail(&mut self, problem: &str) {
        if let Some(current) = self.current.take() {
            self.refuse(&current.name, problem);
        }
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Labs>().add_message::<LabMessage>();
    app.add_systems(Lessons, (input::take_input, direct).chain().in_set(Directing));
    app.add_systems(Update, choose_twin.in_set(Simulating::ChooseTwin));
    app.add_systems(Update, (end_replaced_lesson, show, report_lesson).chain().in_set(AppSystems::Gather));
    app.add_systems(Update, (resume::save_lab, resume::save_incident).in_set(AppSystems::Publish));
    app.add_systems(Update, follow_page.in_set(AppSystems::Narrate));
}

/// Advances the lab. It runs before the driver, so that all effects are applied by the next frame.
fn direct(
    mut labs: ResMut<Labs>,
    mut simulation: ResMut<Simulation>,
    mut runs: MessageWriter<StartRun>,
    mut intents: MessageWriter<IntentMessage>,
    mut notices: MessageWriter<Notice>,
    page: Res<Page>,
) {
    let (labs, world) = (&mut *labs, simulation.world());
    // What the previous lab opened and typed would be taken for part of this one.
    if labs.current.as_ref().is_some_and(|current| current.run.is_none()) {
        intents.write_batch(
            [Intent::CloseDetails, Intent::ColourBy(Display::COLORS), Intent::Enter("clear".into())]
                .map(IntentMessage),
        );
    }
    if let Some(current) = &mut labs.current {
        // In an assignment, a classmate's answers or those of an earlier attempt must not win the rounds.
        let browser = &labs.browser;
        current
            .session
            .deal_rounds(|lab| browser.is_assigned(&lab.text).then(|| (browser.random() % 1_000_000) as u32));
    }
    let (effects, is_ready, own_run) = match (&mut labs.current, &mut labs.investigation) {
        (Some(current), _) => match current.session.update(world) {
            Ok(effects) => {
                (effects, current.session.is_ready(), current.run.get_or_insert(simulation.run_id))
            }
            Err(problem) => return labs.fail(&problem),
        },
        (None, Some((investigation, run))) => (investigation.update(world), investigation.is_ready(), run),
        (None, None) => return,
    };
    if !is_ready {
        simulation.playback.cancel_goal();
    }
    for effect in effects {
        let playback = &mut simulation.playback;
        match effect {
            Effect::Start(source) => {
                *own_run = simulation.run_id + 1;
                runs.write(StartRun { source: *source, at: SimTime::ZERO, paused: true });
            }
            Effect::Hurry(at) => playback.hurry_to(at, true),
            Effect::Pause => playback.halt(),
            Effect::Play { speed, until } => {
                playback.request_speed(speed, false);
                playback.play_until(until);
                if simulation.world().now() > SimTime::ZERO {
                    simulation.slow_down_with_pre_votes();
                }
            }
            Effect::Notice(words) => drop(notices.write(Notice(words))),
            Effect::Send(Intent::OpenTab(_)) if page.options.controls == Controls::None => {}
            Effect::Send(intent) => drop(intents.write(IntentMessage(intent))),
        }
    }
}

fn choose_twin(labs: Res<Labs>, mut simulation: ResMut<Simulation>) {
    let has_sides = labs.session(simulation.run_id).and(labs.view()).is_some_and(|lab| lab.sides.is_some());
    simulation.show_baseline_beside(has_sides);
}

fn end_replaced_lesson(mut labs: ResMut<Labs>, mut simulation: ResMut<Simulation>) {
    labs.follow_run(&mut simulation);
}

fn report_lesson(labs: Res<Labs>, page: Res<Page>, mut commands: Commands) {
    let lesson = labs.lesson();
    if lesson != page.place().lesson {
        commands.navigate(Navigate::LessonChanged(lesson));
    }
}

fn show(
    browser: Res<Browser>,
    mut labs: ResMut<Labs>,
    (simulation, scripting, page): (Res<Simulation>, Res<Scripting>, Res<Page>),
    mut extras: ResMut<StateExtras>,
    mut announce: MessageWriter<Announce>,
    mut redraw: ResMut<RedrawState>,
) {
    let Labs {
        current,
        investigation,
        incidents,
        view: shown,
        list,
        last,
        wanted,
        problem,
        is_problem_told,
        is_confirming,
        ..
    } = &mut *labs;
    if let Some(problem) = problem
        && !std::mem::replace(is_problem_told, true)
    {
        announce.write(Announce(Topic::Lab, problem.clone()));
    }
    let view = current.as_ref().map(|current| {
        let mut view = current.session.view(simulation.world(), simulation.playback.is_playing());
        if let Some(twin) = simulation.twin() {
            view.compare_with(twin.time().world());
        }
        // A teacher's own lab keeps its order, which answers such as "Both of these" depend on.
        if let Some((Base::Lab(name), _)) = last {
            view.shuffle_answers();
            view.offer_latest_edition(name);
        }
        list.place(&current.name, wanted.is_some(), &mut view);
        if view.task.as_ref().is_some_and(|task| task.is_own) && scripting.state.is_met() {
            view.meet_challenge();
            if view.is_listed && !shown.as_ref().is_some_and(|old| old.buttons == view.buttons) {
                let name = &resume::challenge_name(&current.name, current.session.step_id());
                browser.run(Command::MarkLab { name, stage: "done" });
            }
        }
        // An assignment's bar leads to its own next lab, and another edition wouldn't count.
        if (view.is_last || !view.can_go_back) && browser.is_assigned(&current.session.lab().text) {
            view.buttons.retain(|button| !matches!(button.intent, Intent::Lab(LabIntent::Open(_))));
        }
        // Skipping the closing question would leave the lab unfinished.
        if view.quiz.is_some() && browser.is_assigned(&current.session.lab().text) {
            view.buttons.retain(|button| button.phrase != Some(Phrase::SkipQuestion));
        }
        if view.has_unearned_solution {
            view.treat_unearned_solution(browser.is_assigned(&current.session.lab().text));
        }
        // The list may only arrive after the last step has begun, when a link leads there.
        let is_finished = |view: &LabView| view.is_last && view.is_listed;
        if is_finished(&view)
            && !shown.as_ref().is_some_and(|old| is_finished(old) && old.title == view.title)
            && current.session.is_complete(&|step| resume::has_met_challenge(&browser, &current.name, step))
        {
            browser.run(Command::MarkLab { name: &current.name, stage: "done" });
        }
        if view.is_listed && shown.as_ref().is_none_or(|old| !old.is_listed || old.title != view.title) {
            browser.run(Command::MarkLab { name: &current.name, stage: "started" });
        }
        view
    });
    let mut view =
        view.or(investigation.as_ref().map(|(own, _)| match (page.details(), page.options.controls) {
            (Some(_), _) | (_, Controls::None) => own.details_view(simulation.world(), incidents),
            _ => own.view(simulation.world()),
        }));
    if let Some(view) = view.as_mut().filter(|_| *is_confirming) {
        view.ask_before_restart();
    }
    extras.set("incident", || {
        let state = |((own, _), view): (&(Investigation, u64), &LabView)| {
            json!({ "number": own.case.ticket.to_string(), "step": view.step, "ready": own.is_ready() })
        };
        investigation.as_ref().zip(view.as_ref()).map(state).unwrap_or_default()
    });
    extras.set("lab", || {
        let state = |(lab, view): (&Current, &LabView)| json!({ "name": lab.name, "step": view.step, "ready": lab.session.is_ready() });
        current.as_ref().zip(view.as_ref()).map(state).unwrap_or_default()
    });
    if view == *shown {
        return;
    }
    if let Some(news) = view.as_ref().and_then(|view| view.news(shown.as_ref())) {
        announce.write(Announce(Topic::Lab, news));
    }
    redraw.wake();
    *shown = view;
}

/// Opens or closes Learn as a lab requires, and loads its contents when it opens.
fn follow_page(mut labs: ResMut<Labs>, page: Res<Page>, mut commands: Commands, mut was_open: Local<bool>) {
    let request = labs.wants_list.take();
    if let Some(opens) = request {
        commands.navigate(Navigate::ShowPage(opens.then_some(FullPage::Learn)));
    }
    let is_open = request.unwrap_or(page.page().is_some_and(FullPage::lists_labs));
    match (std::mem::replace(&mut *was_open, is_open), is_open, request) {
        (false, true, None) => labs.load_list(),
        (true, false, _) => labs.cancel_loading(),
        _ => {}
    }
}
