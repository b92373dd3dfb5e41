//! The link to the current view. It is updated every frame but serialized only on demand.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use bevy::prelude::*;
use switchyard_actions::intent::Tab;

use switchyard_engine::run_source::RunSource;
use switchyard_engine::what_if::Question;
use switchyard_lessons::lab::Session;
use switchyard_link::{Base, Camera, Display, Files, Link, Origin, Writer, report};
use switchyard_model::Price;

use super::{Opener, Share, address};
use crate::driver::Simulation;
use crate::features::compare::Comparison;
use crate::features::labs::Labs;
use crate::input::intents::reactions::Interacted;
use crate::navigation::modes::LinkState;
use crate::output::camera::Orbit;
use crate::output::panels::Page;
use crate::output::scene::Selected;
use crate::platform::browser::{Browser, Command};
use crate::platform::web::StateExtras;

const FILES_GONE: &str =
    "The files for this run have since been replaced. Drop them on the page again to get a link.";

thread_local! {
    static SHOWN: RefCell<Option<Link>> = const { RefCell::new(None) };
    static WRITER: RefCell<Writer> = RefCell::default();
    /// The cached serialization of `SHOWN`.
    static TEXT: RefCell<Option<Result<String, String>>> = const { RefCell::new(None) };
    static PRIVATE: Cell<bool> = const { Cell::new(false) };
    static HAS_DROPPED_DEMAND: Cell<bool> = const { Cell::new(false) };
}

fn written() -> Result<String, String> {
    TEXT.with_borrow_mut(|text| text.get_or_insert_with(write).clone())
}

fn write() -> Result<String, String> {
    let link = SHOWN.with_borrow(Clone::clone).ok_or(FILES_GONE)?;
    WRITER.with_borrow_mut(|writer| writer.write(&link)).map_err(|error| error.to_string())
}

/// The current link's fragment, or an empty string if the run can't be encoded in a link.
pub(crate) fn fragment() -> String {
    written().unwrap_or_default()
}

/// Whether the run comes from a file that the user dropped, as opposed to one in a link.
pub(crate) fn is_private() -> bool {
    PRIVATE.get()
}

/// The fragment for the address bar. Browsers store and sync URLs, so only Share puts a user's file in a link.
pub(super) fn for_address() -> String {
    let has_file = SHOWN.with_borrow(|link| link.as_ref().is_some_and(|link| link.origin.base.is_file()));
    if (has_file || HAS_DROPPED_DEMAND.get()) && is_private() { String::new() } else { fragment() }
}

/// Opens the Share dialog with a link to a cluster that hasn't been started.
pub(crate) fn share_plan(browser: &Browser, source: &RunSource, what_if: Option<Question>, report: &str) {
    let Some(planned) = source.plan() else { return };
    let origin =
        Origin { base: Base::Plan(Arc::new(planned)), calibration: source.calibration.clone(), ..default() };
    let about = if origin.base.needs_files() {
        origin.about()
    } else {
        "The link opens this form with your settings and your question."
    };
    share(browser, &Link { origin, what_if, ..default() }, about, report);
}

/// Opens the Share dialog with a link to a lab's current round.
pub(crate) fn share_round(browser: &Browser, lab: &Base, session: &Session) {
    let origin = Origin { base: lab.clone(), seed: session.round_seed(), ..default() };
    let report = report(Some(&origin), session.world());
    let link = Link { origin, questions: true, step: Some(session.step_id().to_owned()), ..default() };
    share(
        browser,
        &link,
        "The link opens this round with the same jobs, but without your schedule.",
        &report,
    );
}

fn share(browser: &Browser, link: &Link, about: &str, report: &str) {
    let options = "{}";
    match Writer::default().write(link) {
        Ok(fragment) => browser.run(Command::Share { fragment: &fragment, about, report, options }),
        Err(why) => browser.run(Command::Share { fragment: "", about: &why.to_string(), report, options }),
    }
}

pub(super) fn set(link: Option<Link>) {
    if SHOWN.with_borrow(|shown| *shown != link) {
        TEXT.take();
    }
    SHOWN.set(link);
}

/// The expensive parts of the link, with their cache keys.
#[derive(Default)]
pub(super) struct Cache {
    run: Option<(u64, Option<Price>)>,
    course: Option<(usize, [usize; 2], bool)>,
    scene_revision: u64,
    link: Option<Link>,
    camera: Option<Camera>,
}

pub(super) fn follow(
    (simulation, browser): (Res<Simulation>, Res<Browser>),
    (labs, comparison, orbit, selected): (Res<Labs>, Res<Comparison>, Res<Orbit>, Res<Selected>),
    (mut page, mut opener, mut extras): (ResMut<Page>, NonSendMut<Opener>, ResMut<StateExtras>),
    (mut interactions, mut share_requests): (MessageReader<Interacted>, MessageReader<Share>),
    link_state: Res<State<LinkState>>,
    mut cache: Local<Cache>,
) {
    let is_opening = *link_state == LinkState::Opening;
    extras.set("opening", || is_opening.into());
    // Set the tab last, since a new selection opens its own tab on a phone.
    if let Some(tab) = opener.tab.take() {
        page.0.scene_tab.take_if(|_| tab.is_none());
        page.0.set_dock(Some(tab));
    }
    let mut touched = interactions.read().count() > 0;
    let share_tab = share_requests.read().last().copied();
    if simulation.is_placeholder || page.0.is_following {
        return;
    }
    let (time, source, playback) = (simulation.timeline(), &simulation.source, &simulation.playback);
    let run = (simulation.run_id, source.scenario.price());
    if cache.run.replace(run) != Some(run) {
        let origin =
            Origin::in_scene(simulation.scene(), source, Files::of(&simulation.imports.import, labs.last()));
        HAS_DROPPED_DEMAND.set(simulation.has_dropped_demand);
        PRIVATE.set(match origin.as_ref().map(|origin| &origin.base) {
            _ if simulation.has_dropped_demand => true,
            Some(Base::Yard(_) | Base::Scene | Base::Lab(_) | Base::Incident(_)) => false,
            Some(base @ Base::Plan(_)) => base.needs_files(),
            Some(Base::Trace(..)) | None => true,
            Some(base) => !base.is_variant_of(&opener.linked_base),
        });
        (cache.link, cache.course, touched) = (origin.map(|origin| Link { origin, ..default() }), None, true);
    }
    let revision = simulation.scene_revision();
    if std::mem::replace(&mut cache.scene_revision, revision) != revision
        && let Some(keys) = cache.link.as_mut().and_then(|link| link.origin.scene.as_mut())
        && let Some(scene) = simulation.scene()
    {
        *keys = scene.keys();
    }
    let swap = simulation.shown_swap();
    let actions = [time.history().world().interventions().len(), time.upcoming().count()];
    let course = (time.branch(), actions, swap.is_some());
    if cache.course.replace(course) != Some(course) {
        cache.link.iter_mut().for_each(|link| link.set_course(time, &source.scenario, swap));
    }
    let camera = orbit.for_link();
    touched |= cache.camera.replace(camera) != Some(camera);
    let mut link = cache.link.clone();
    if let Some(link) = &mut link {
        link.display = Display {
            tab: page.0.dock(),
            behind: page.0.scene_tab.filter(|tab| page.0.dock() != Some(Some(*tab))),
            selection: Some(selected.0.clone()),
            open: page.0.open_node,
            camera: Some(camera),
            colors: Some(simulation.scene_builder.job_colors().by),
            lanes: Some(page.0.lanes),
            events: Some(page.0.filter),
        };
        link.compared = comparison.compared(page.0.dock() == Some(Some(Tab::Compare)));
        link.finish(time, labs.session(simulation.run_id), playback.speed, playback.playing);
    }
    if !is_opening {
        address::follow(&browser, link.as_ref().unwrap_or(&Link::default()), playback.playing, touched);
    }
    set(link);
    if let Some(tab) = share_tab {
        let scene = simulation.scene();
        let options = &serde_json::json!({
            "opensEmbed": tab == Share::Embed,
            "canExport": true,
            "canHandOut": scene.and_then(|scene| scene.session.as_ref()?.exercise()).is_some(),
            "standaloneScene": scene.filter(|scene| scene.covers_cluster()).map(|scene| scene.id.title()),
        })
        .to_string();
        let origin = cache.link.as_ref().map(|link| &link.origin);
        let report = &report(origin, time.world());
        let about = origin.map_or("", Origin::about);
        match written() {
            Ok(fragment) => browser.run(Command::Share { fragment: &fragment, about, report, options }),
            Err(why) => browser.run(Command::Share { fragment: "", about: &why, report, options }),
        }
    }
}
