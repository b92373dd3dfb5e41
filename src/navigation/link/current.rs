//! The link to the current view. It is updated every frame but serialized only on demand.

use std::cell::{Cell, RefCell};

use bevy::prelude::*;
use switchyard_controls::intent::Tab;
use switchyard_controls::location::Workspace;
use switchyard_engine::import::Import;
use switchyard_engine::run_source::RunSource;
use switchyard_engine::what_if::Question;
use switchyard_lessons::lab::Session;
use switchyard_link::{Base, Camera, Display, Files, Link, Origin, Writer, report};
use switchyard_model::Price;

use super::{Opener, Share, address};
use crate::driver::Simulation;
use crate::features::cluster_builder::Planning;
use crate::features::compare::Comparison;
use crate::features::forecast::Forecast;
use crate::features::labs::Labs;
use crate::input::reactions::Interacted;
use crate::navigation::Page;
use crate::navigation::modes::LinkState;
use crate::output::camera::Orbit;
use crate::platform::browser::{Browser, Command};
use crate::platform::web::StateExtras;

const FILES_GONE: &str =
    "The files for this run have since been replaced. Drop them on the page again to get a link.";

/// The link to a run that is or was on the page.
#[derive(Clone)]
pub(crate) struct RunLink {
    pub(crate) link: Link,
    pub(crate) run_id: u64,
    /// Whether the link contains a demand curve from the visitor's file.
    pub(crate) has_dropped_demand: bool,
    /// Whether it contains that or any other file of the visitor's, rather than a checksum.
    pub(crate) contains_own_file: bool,
    /// See [`is_private`].
    pub(crate) is_private: bool,
}

thread_local! {
    /// The link to the open form, which takes the run's place in the address.
    static FORM: RefCell<Option<Link>> = const { RefCell::new(None) };
    static SHOWN: RefCell<Option<RunLink>> = const { RefCell::new(None) };
    static WRITER: RefCell<Writer> = RefCell::default();
    /// The cached serialization of `SHOWN`.
    static TEXT: RefCell<Option<Result<String, String>>> = const { RefCell::new(None) };
    static PRIVATE: Cell<bool> = const { Cell::new(false) };
}

fn written() -> Result<String, String> {
    TEXT.with_borrow_mut(|text| text.get_or_insert_with(write).clone())
}

fn write() -> Result<String, String> {
    write_link(&shown().ok_or(FILES_GONE)?.link)
}

/// The link with the script editor's text, which the address leaves out.
fn for_sharing(browser: &Browser) -> Result<String, String> {
    write_link(&Link { draft: browser.script_draft(), ..shown().ok_or(FILES_GONE)?.link })
}

fn write_link(link: &Link) -> Result<String, String> {
    WRITER.with_borrow_mut(|writer| writer.write(link)).map_err(|error| error.to_string())
}

/// The link as of the last frame.
pub(crate) fn shown() -> Option<RunLink> {
    SHOWN.with_borrow(Clone::clone)
}

/// The current link's fragment, or an empty string if the run can't be encoded in a link.
pub(crate) fn fragment() -> String {
    written().unwrap_or_default()
}

/// Whether the run comes from a file that the user dropped, as opposed to one in a link.
pub(crate) fn is_private() -> bool {
    PRIVATE.get()
}

/// Like [`is_private`], except that the site's samples don't count.
pub(crate) fn has_own_files() -> bool {
    is_private() && !SHOWN.with_borrow(|shown| shown.as_ref().is_some_and(|run| run.link.origin.is_sample()))
}

/// The fragment for the address bar. Browsers store and sync URLs, so only Share puts a user's file in a link.
pub(super) fn for_address() -> String {
    let link = shown()
        .filter(|run| !run.contains_own_file)
        .map(|run| FORM.with_borrow(Clone::clone).unwrap_or(run.link));
    link.and_then(|link| write_link(&link).ok()).unwrap_or_default()
}

/// The link to a cluster that hasn't been started, with its form open.
pub(crate) fn plan_link(source: &RunSource, import: &Import, what_if: Option<Question>) -> Option<Link> {
    Some(Link { origin: Origin::of_plan(source, Files::of(import, None))?, what_if, ..default() })
}

/// Opens the Share dialog with such a link.
pub(crate) fn share_plan(browser: &Browser, link: &Link, report: &str) {
    let has_files = link.origin.base.needs_files() && !link.origin.is_sample();
    let about = if has_files || !link.hardware_files().is_empty() {
        link.origin.about()
    } else {
        "The link opens this form with your settings and your question."
    };
    share(browser, link, about, report);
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

pub(super) fn set(run: Option<RunLink>) {
    if SHOWN.with_borrow(|shown| shown.as_ref().map(|run| &run.link) != run.as_ref().map(|run| &run.link)) {
        TEXT.take();
    }
    SHOWN.set(run);
}

/// The expensive parts of the link, with their cache keys.
#[derive(Default)]
pub(super) struct Cache {
    run: Option<(u64, Option<Price>)>,
    course: Option<(usize, [usize; 2], bool)>,
    scene_revision: u64,
    link: Option<Link>,
    contains_own_file: bool,
    camera: Option<Camera>,
}

pub(super) fn update(
    (simulation, browser, page, orbit): (Res<Simulation>, Res<Browser>, Res<Page>, Res<Orbit>),
    (labs, comparison, forecast, planning): (Res<Labs>, Res<Comparison>, Res<Forecast>, Res<Planning>),
    (opener, mut extras): (NonSend<Opener>, ResMut<StateExtras>),
    (mut interactions, mut share_requests): (MessageReader<Interacted>, MessageReader<Share>),
    link_state: Res<State<LinkState>>,
    mut cache: Local<Cache>,
) {
    let is_opening = *link_state == LinkState::Opening;
    extras.set("opening", || is_opening.into());
    let mut touched = interactions.read().count() > 0;
    let share_tab = share_requests.read().last().copied();
    if simulation.is_placeholder || page.is_in_replay() {
        return;
    }
    let (time, source, playback) = (simulation.timeline(), &simulation.source, &simulation.playback);
    let run = (simulation.run_id, source.scenario.price);
    if cache.run.replace(run) != Some(run) {
        let origin =
            Origin::in_scene(simulation.scene(), source, Files::of(&simulation.imports.import, labs.last()));
        (cache.link, cache.course, touched) = (origin.map(|origin| Link { origin, ..default() }), None, true);
        cache.contains_own_file = simulation.has_dropped_demand
            || cache.link.as_ref().is_some_and(|link| opener.is_new_file_in(link));
        PRIVATE.set(
            cache.contains_own_file || cache.link.as_ref().is_none_or(|link| link.origin.base.needs_files()),
        );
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
        let colors = Some(simulation.scene_builder.job_colors().by);
        link.display = Display { camera: Some(camera), colors, ..page.options.add_to(page.to_display()) };
        link.compared = comparison.compared(link.display.tab == Some(Some(Tab::Compare)));
        link.forecast = forecast.question(link.origin.is_sample());
        link.finish(time, labs.session(simulation.run_id), playback.speed, playback.playing);
    }
    let form =
        planning.link().filter(|form| page.has_builder() && !opener.is_new_file_in(form)).map(|form| {
            let has_replay_check = page.workspace() == Some(Workspace::WhatIf);
            Link { display: Display { has_replay_check, ..default() }, ..form.clone() }
        });
    if !is_opening {
        address::follow(
            &browser,
            form.as_ref().or(link.as_ref()).unwrap_or(&Link::default()),
            playback.playing,
            touched,
        );
    }
    FORM.set(form);
    let (run_id, has_dropped_demand) = (simulation.run_id, simulation.has_dropped_demand);
    let contains_own_file = cache.contains_own_file;
    set(link.map(|link| RunLink {
        link,
        run_id,
        has_dropped_demand,
        contains_own_file,
        is_private: is_private(),
    }));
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
        match for_sharing(&browser) {
            Ok(fragment) => browser.run(Command::Share { fragment: &fragment, about, report, options }),
            Err(why) => browser.run(Command::Share { fragment: "", about: &why, report, options }),
        }
    }
}
