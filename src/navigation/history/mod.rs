//! Remembers where the visitor has been, for Back and Forward, the logo and the scenes' cards.
//!
//! A run that was left is kept only as its link, so it takes no memory, and is computed again on the way back. Those links
//! never reach the address bar, so they also work for private files.

pub(crate) mod reload;

use std::cell::RefCell;

use bevy::prelude::*;
use serde::{Deserialize, Serialize};
use switchyard_actions::camera::Camera;
use switchyard_cluster3d::camera::Orbit;
use switchyard_controls::location::{
    HistoryChange, LessonKind, Location, Presentation, Zoom, history_change,
};
use switchyard_controls::scenes::Scene;
use switchyard_runs::question::Question;
use switchyard_view::present::DEMONSTRATIONS;

use super::link::Updating;
use crate::app::AppSystems;
use crate::driver::capture::Capture;
use crate::driver::{Simulation, StartRun};
use crate::features::compare::Comparison;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::platform::browser::{Browser, Command};
use crate::state::link::{Arrival, Opener, Request, RunLink, address, shown};
use crate::state::page::Page;

const _: () = assert!(Presentation::DEMONSTRATIONS == DEMONSTRATIONS.len());

thread_local! {
    /// It isn't a resource, because the browser asks for it between frames, when the page is left.
    static HISTORY: RefCell<History> = RefCell::default();
}

/// An entry of the browser's history, which stores its index.
#[derive(Clone, Serialize, Deserialize)]
struct Entry {
    location: Location,
    /// The number of open dialogs. Each gets an entry, so that Back closes it.
    dialogs: usize,
    /// The camera's pose, if the visitor had zoomed in by hand.
    #[serde(skip)]
    camera: Option<Camera>,
    /// The question in the open form, which its run's link leaves out.
    #[serde(skip)]
    question: Option<Question>,
    visit: usize,
    previous: Option<usize>,
}

#[derive(Default)]
struct History {
    entries: Vec<Entry>,
    /// The index of the browser's current entry. There is none until the first link has opened.
    current: Option<usize>,
    /// The latest link of each visit. A visit lasts until the visitor moves on to another run, so going back within it
    /// undoes nothing.
    visits: Vec<Option<RunLink>>,
    /// The current visit, and the run that it had in the last frame.
    visit: Option<(usize, u64)>,
    home: Option<usize>,
    /// The latest visit to each other scene.
    scenes: Vec<(Scene, usize)>,
}

/// What Back or Forward has to do at an entry.
pub(super) enum Revisit {
    Open(Box<Request>),
    /// It only differs from the entry that was left by a dialog. The shell closes its own ones.
    CloseDialog {
        is_apps: bool,
    },
    /// The visitor would see no change.
    Skip {
        is_back: bool,
    },
}

pub(super) fn is_at_home() -> bool {
    HISTORY.with_borrow(|history| history.visit.is_none_or(|(visit, _)| history.home == Some(visit)))
}

/// `from_address` is the link in the entry's address.
pub(super) fn revisit(index: usize, from_address: Request, at: &Location) -> Revisit {
    HISTORY.with_borrow_mut(|history| history.revisit(index, from_address, at))
}

impl History {
    /// The latest link of an entry's run. A demonstration has none, since its address has the moment before it.
    fn run_of(&self, entry: &Entry) -> Option<RunLink> {
        let is_demonstration = matches!(entry.location.presentation(), Some(Presentation::Demonstration(_)));
        self.visits[entry.visit].clone().filter(|_| !is_demonstration)
    }

    fn is_visiting(&self, visit: Option<usize>) -> bool {
        self.visit.is_some_and(|(current, _)| Some(current) == visit)
    }

    /// The request that continues a visit.
    fn resume(&self, visit: Option<usize>) -> Option<Request> {
        let mut request = Request::of_run(self.visits[visit?].clone()?);
        request.arrival.visit = visit;
        Some(request)
    }

    fn revisit(&mut self, index: usize, from_address: Request, at: &Location) -> Revisit {
        let Some(entry) = self.entries.get(index) else { return Revisit::Open(Box::new(from_address)) };
        let is_same_run =
            self.visit.is_some_and(|(visit, _)| visit == entry.visit) && entry.location.place() == at.place();
        if is_same_run && entry.location.is_same_level(at) {
            let left = self.current.replace(index);
            return match left.is_some_and(|left| entry.dialogs < self.entries[left].dialogs) {
                true => Revisit::CloseDialog { is_apps: entry.dialogs == 0 },
                false => Revisit::Skip { is_back: Some(index) < left },
            };
        }
        let mut request = match self.run_of(entry) {
            _ if is_same_run || entry.location.page().is_some() => from_address.keeping_run(),
            Some(run) => Request::of_run(run),
            None => from_address,
        };
        // Like its address, a page says nothing about the run behind it.
        if is_same_run || entry.location.page().is_none() {
            request.returns_to = Some((entry.location.clone(), entry.camera));
            (request.arrival.visit, request.question) = (Some(entry.visit), entry.question.clone());
        }
        (request.arrival.has_entry, request.arrival.entry) = (true, Some(index));
        Revisit::Open(Box::new(request))
    }

    /// Records the location. Returns whether the browser needs a new entry for it.
    fn record(
        &mut self,
        &(ref location, run_id, dialogs): &Shown,
        camera: Camera,
        arrival: &Arrival,
    ) -> bool {
        let before = self.current.map(|index| &self.entries[index]);
        let has_moved =
            before.is_none_or(|before| history_change(&before.location, location) == HistoryChange::Push);
        // Going up leaves an entry that looks like the one before it, and the next move takes its place.
        let is_spare = before.is_some_and(|before| {
            let previous = before.previous.map(|index| &self.entries[index]);
            previous.is_some_and(|it| {
                let is_same = it.visit == before.visit && it.location.is_same_level(&before.location);
                is_same && (has_moved || it.dialogs == before.dialogs)
            })
        });
        // A lab begins a few frames before its own run does.
        let is_same_lesson =
            before.is_none_or(|before| before.location.place().lesson == location.place().lesson);
        let continues = |known| is_same_lesson && (known == run_id || !has_moved && !arrival.has_entry);
        let visit = match (arrival.visit, self.visit) {
            (Some(visit), _) => visit,
            (None, Some((visit, known))) if continues(known) => visit,
            _ => {
                self.visits.push(None);
                self.visits.len() - 1
            }
        };
        self.visit = Some((visit, run_id));
        if location.is_home() {
            self.home = Some(visit);
        } else if let Some(scene) = location.place().scene.filter(|_| !location.is_in_lesson()) {
            self.scenes.retain(|(other, _)| *other != scene);
            self.scenes.push((scene, visit));
        }
        let needs_entry = has_moved || before.is_some_and(|before| dialogs > before.dialogs);
        let is_new = if arrival.has_entry { arrival.entry.is_none() } else { needs_entry && !is_spare };
        let camera = (location.zoom() == Some(Zoom::Free)).then_some(camera);
        let question = location.has_builder().then(shown::form_question).flatten();
        let entry =
            Entry { location: location.clone(), dialogs, camera, question, visit, previous: self.current };
        if let Some(index) = arrival.entry.or(self.current).filter(|_| !is_new) {
            self.entries[index] = Entry { previous: self.entries[index].previous, ..entry };
            self.current = Some(index);
            return false;
        }
        self.entries.push(entry);
        self.current.replace(self.entries.len() - 1).is_some() && !arrival.has_entry
    }
}

pub(super) fn plugin(app: &mut App) {
    app.add_systems(
        Update,
        update.in_set(AppSystems::Publish).before(Updating).run_if(not(resource_exists::<Capture>)),
    );
}

/// With `resumes`, the scene is as the visitor left it, if they have been there. Otherwise it starts over.
pub(super) fn open_scene(world: &mut World, scene: Scene, resumes: bool) {
    if resumes && scene == Scene::HOME && !HISTORY.with_borrow(|history| history.is_visiting(history.home)) {
        return go_home(world);
    }
    let resumed = HISTORY.with_borrow(|history| {
        let visit = history.scenes.iter().find(|(other, _)| *other == scene).map(|(_, visit)| *visit);
        // The visitor's files may have been replaced since.
        history.resume(visit.filter(|_| resumes && !history.is_visiting(visit))).filter(|run| !run.is_private)
    });
    match resumed.map_or_else(|| Request::read(&scene.link()), Ok) {
        Ok(request) => world.non_send_mut::<Opener>().start(request),
        Err(refusal) => debug_assert!(false, "{refusal:?}"),
    }
}

pub(super) fn go_home(world: &mut World) {
    let resumed = HISTORY.with_borrow(|history| history.resume(history.home));
    let Some(mut request) = resumed.or_else(|| Request::read(&Scene::HOME.link()).ok()) else {
        return debug_assert!(false, "the first scene has no valid link");
    };
    request.returns_to = Some((Location::home(), None));
    world.non_send_mut::<Opener>().start(request);
}

/// The location, the ID of its run, and the number of open dialogs.
type Shown = (Location, u64, usize);

/// This runs before the current link is updated, so that link still describes the place that is being left.
fn update(
    (simulation, page, browser, orbit): (Res<Simulation>, Res<Page>, Res<Browser>, Res<Orbit>),
    (labs, presenter, comparison, starts): (
        Res<Labs>,
        Res<Presenter>,
        Res<Comparison>,
        Res<Messages<StartRun>>,
    ),
    mut opener: NonSendMut<Opener>,
    mut told: Local<Option<Shown>>,
) {
    HISTORY.with_borrow_mut(|history| {
        if let Some((visit, run_id)) = history.visit
            // A workspace pauses the run, which shouldn't still be paused when the logo leads back to it.
            && let Some(run) = shown().filter(|run| run.run_id == run_id)
            && (history.visits[visit].is_none() || told.as_ref().is_none_or(|(at, ..)| at.workspace().is_none()))
        {
            history.visits[visit] = Some(run);
        }
    });
    // What is shown while the next run or demonstration is on its way isn't a place to return to.
    let is_on_the_way = opener.is_opening()
        || !starts.is_empty()
        || comparison.is_about_to_play()
        || simulation.imports.is_starting_run()
        || page.presentation().is_some() && presenter.has_request();
    if is_on_the_way {
        return;
    }
    let dialogs = usize::from(page.has_dialog()) + browser.open_dialogs();
    let (arrival, now) = (opener.take_arrival(), (Location::clone(&page), simulation.run_id, dialogs));
    let has_arrived = arrival.is_some();
    let arrival = arrival.unwrap_or_default();
    let (entry_before, adds_entry, entry) = HISTORY.with_borrow_mut(|history| {
        (history.current, history.record(&now, orbit.for_link(), &arrival), history.current)
    });
    if !has_arrived && told.as_ref() == Some(&now) {
        return;
    }
    let before = told.replace(now);
    let has_changed_screen = before.as_ref().is_some_and(|(at, ..)| !at.is_same_level(&page));
    let is_for_dialog = adds_entry && !has_arrived && !has_changed_screen;
    if adds_entry && !is_for_dialog {
        address::save(&browser);
    }
    if entry != entry_before {
        browser.run(Command::SetEntry(entry.unwrap_or_default()));
    }
    // A dialog's entry repeats the address, which may be a demonstration's or that of a link that is still untouched.
    let given = arrival.text.or_else(|| is_for_dialog.then(|| browser.link_in_address()));
    address::move_to(&browser, &page, given, adds_entry, has_arrived || has_changed_screen);
    // Browsers store and sync titles too, so that of a dropped lab stays out.
    let is_dropped =
        labs.last().is_some_and(|(base, _)| base.is_file() && *base != opener.linked.origin.base);
    browser.run(Command::SetTitle(&title(&page, is_dropped)));
}

/// The first scene has the page's own title, which is empty here.
fn title(at: &Location, has_private_lab: bool) -> String {
    match (at.page(), at.lesson(), at.presentation()) {
        (Some(page), ..) => page.title().to_owned(),
        (_, Some(LessonKind::Lab), _) if has_private_lab => "Your lab".to_owned(),
        (_, Some(_), _) => at.run_name().to_owned(),
        (.., Some(Presentation::Menu)) => "Present".to_owned(),
        (.., Some(Presentation::Demonstration(index))) => format!("{} demo", DEMONSTRATIONS[index].0),
        _ if let Some(workspace) = at.workspace() => workspace.title().to_owned(),
        _ => at.scene().filter(|scene| *scene != Scene::HOME).map_or("", Scene::title).to_owned(),
    }
}
