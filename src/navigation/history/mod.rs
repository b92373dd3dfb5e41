//! Remembers where the visitor has been, for Back and Forward, the logo and the scenes' cards.
//!
//! A run that was left is kept only as its link, so it takes no memory, and is computed again on the way back. Those links
//! never reach the browser, so they also work for private files.

use bevy::prelude::*;
use switchyard_actions::camera::Camera;
use switchyard_cluster3d::camera::Orbit;
use switchyard_controls::location::{
    HistoryChange, LessonKind, Location, Presentation, Zoom, history_change,
};
use switchyard_controls::scenes::Scene;
use switchyard_engine::what_if::Question;
use switchyard_link::Writer;
use switchyard_view::present::DEMONSTRATIONS;

use super::link::Updating;
use crate::app::AppSystems;
use crate::driver::capture::Capture;
use crate::driver::{Simulation, StartRun};
use crate::features::compare::Comparison;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::platform::browser::{Browser, Command, Saved};
use crate::state::link::{Arrival, COVERED_RUN_KEY, Opener, Request, RunLink, address, shown};
use crate::state::page::Page;

const _: () = assert!(Presentation::DEMONSTRATIONS == DEMONSTRATIONS.len());

/// The name under which the tab keeps the first screen's run.
const HOME_KEY: &str = "home";

/// An entry of the browser's history, which stores its index.
#[derive(Clone)]
struct Entry {
    location: Location,
    /// The camera's pose, if the visitor had zoomed in by hand.
    camera: Option<Camera>,
    /// The question in the open form, which its run's link leaves out.
    question: Option<Question>,
    visit: usize,
    previous: Option<usize>,
}

#[derive(Resource, Default)]
pub(crate) struct History {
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

impl History {
    pub(super) fn is_at_home(&self) -> bool {
        self.visit.is_none_or(|(visit, _)| self.home == Some(visit))
    }

    /// The way back to an entry. `from_address` is the link in its address. Returns `None` if the visitor would see no change.
    pub(super) fn revisit(&mut self, index: usize, from_address: Request, at: &Location) -> Option<Request> {
        let Some(entry) = self.entries.get(index) else { return Some(from_address) };
        let is_same_run =
            self.visit.is_some_and(|(visit, _)| visit == entry.visit) && entry.location.place() == at.place();
        if is_same_run && entry.location.is_same_level(at) {
            self.current = Some(index);
            return None;
        }
        // A demonstration's address has the moment before it.
        let is_demonstration = matches!(entry.location.presentation(), Some(Presentation::Demonstration(_)));
        let remembered = self.visits[entry.visit].clone().filter(|_| !is_demonstration);
        let mut request = match remembered {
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
        Some(request)
    }

    pub(super) fn is_before_current(&self, index: usize) -> bool {
        Some(index) < self.current
    }

    /// Records the location. Returns whether the browser needs a new entry for it.
    fn record(&mut self, location: &Location, camera: Camera, run_id: u64, arrival: &Arrival) -> bool {
        let before = self.current.map(|index| &self.entries[index]);
        let has_moved =
            before.is_none_or(|before| history_change(&before.location, location) == HistoryChange::Push);
        // Going up leaves an entry that looks like the one before it, and the next move takes its place.
        let is_spare = before.is_some_and(|before| {
            let previous = before.previous.map(|index| &self.entries[index]);
            previous.is_some_and(|it| it.visit == before.visit && it.location.is_same_level(&before.location))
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
        let is_new = if arrival.has_entry { arrival.entry.is_none() } else { has_moved && !is_spare };
        let camera = (location.zoom() == Some(Zoom::Free)).then_some(camera);
        let question = location.has_builder().then(shown::form_question).flatten();
        let entry = Entry { location: location.clone(), camera, question, visit, previous: self.current };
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
    app.insert_resource(History::default());
    app.add_systems(
        Update,
        update.in_set(AppSystems::Publish).before(Updating).run_if(not(resource_exists::<Capture>)),
    );
}

/// With `resumes`, the scene is as the visitor left it, if they have been there. Otherwise it starts over.
pub(super) fn open_scene(world: &mut World, scene: Scene, resumes: bool) {
    let history = world.resource::<History>();
    let is_left = |visit: &usize| resumes && history.visit.is_none_or(|(current, _)| current != *visit);
    if resumes && scene == Scene::HOME && history.home.as_ref().is_none_or(is_left) {
        return go_home(world);
    }
    let visit =
        history.scenes.iter().find(|(other, _)| *other == scene).map(|(_, visit)| *visit).filter(is_left);
    // The visitor's files may have been replaced since.
    let run = visit.and_then(|visit| history.visits[visit].clone()).filter(|run| !run.is_private);
    let resumed = run.map(Request::of_run).map(|mut request| {
        request.arrival.visit = visit;
        request
    });
    match resumed.map_or_else(|| Request::read(&scene.link()), Ok) {
        Ok(request) => world.non_send_mut::<Opener>().start(request),
        Err(refusal) => debug_assert!(false, "{refusal:?}"),
    }
}

pub(super) fn go_home(world: &mut World) {
    let history = world.resource::<History>();
    let run = history.home.and_then(|visit| history.visits[visit].clone());
    let visit = history.home.filter(|_| run.is_some());
    let before_reload = || {
        let saved = world.resource::<Browser>().saved_place(Saved::Tab, HOME_KEY);
        Request::read(&saved).ok().filter(|_| !saved.is_empty())
    };
    let first = || Request::read(&Scene::HOME.link()).ok();
    let Some(mut request) = run.map(Request::of_run).or_else(before_reload).or_else(first) else {
        return debug_assert!(false, "the first scene has no valid link");
    };
    (request.returns_to, request.arrival.visit) = (Some((Location::home(), None)), visit);
    world.non_send_mut::<Opener>().start(request);
}

/// This runs before the current link is updated, so that link still describes the place that is being left.
fn update(
    (simulation, page, browser, orbit): (Res<Simulation>, Res<Page>, Res<Browser>, Res<Orbit>),
    (labs, presenter, comparison, starts): (
        Res<Labs>,
        Res<Presenter>,
        Res<Comparison>,
        Res<Messages<StartRun>>,
    ),
    (mut history, mut opener): (ResMut<History>, NonSendMut<Opener>),
    mut told: Local<Option<(Location, u64)>>,
) {
    if let Some((visit, run_id)) = history.visit
        // A workspace pauses the run, which shouldn't still be paused when the logo leads back to it.
        && let Some(run) = shown().filter(|run| run.run_id == run_id)
        && (history.visits[visit].is_none() || told.as_ref().is_none_or(|(at, _)| at.workspace().is_none()))
    {
        history.visits[visit] = Some(run);
    }
    // What is shown while the next run or demonstration is on its way isn't a place to return to.
    let is_on_the_way = opener.is_opening()
        || !starts.is_empty()
        || comparison.is_about_to_play()
        || simulation.imports.is_starting_run()
        || page.presentation().is_some() && presenter.has_request();
    if is_on_the_way {
        return;
    }
    let (arrival, now) = (opener.take_arrival(), Some((Location::clone(&page), simulation.run_id)));
    let (has_arrived, entry_before) = (arrival.is_some(), history.current);
    let arrival = arrival.unwrap_or_default();
    let adds_entry = history.record(&page, orbit.for_link(), simulation.run_id, &arrival);
    if !has_arrived && *told == now {
        return;
    }
    let save = |name, visit: Option<usize>| {
        let run = visit.and_then(|visit| history.visits[visit].as_ref()).filter(|run| !run.is_private);
        let text = run.and_then(|run| Writer::default().write(&run.link).ok()).unwrap_or_default();
        browser.run(Command::SavePlace { kind: Saved::Tab, name, text: &text });
    };
    if let Some((before, _)) = &*told {
        if !page.is_home() && before.is_home() {
            save(HOME_KEY, history.home);
        }
        if page.page().is_some() != before.page().is_some() {
            save(COVERED_RUN_KEY, page.page().and(history.visit).map(|(visit, _)| visit));
        }
    }
    let has_changed_screen =
        std::mem::replace(&mut *told, now).is_some_and(|(at, _)| !at.is_same_level(&page));
    if adds_entry {
        address::save(&browser);
    }
    if history.current != entry_before {
        browser.run(Command::SetEntry(history.current.unwrap_or_default()));
    }
    address::move_to(&browser, &page, arrival.text, adds_entry, has_arrived || has_changed_screen);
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
