//! The link to what is shown. It is only turned into text on demand.

use std::cell::{Cell, RefCell};

use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_lessons::lab::Session;
use switchyard_link::{Base, Files, Link, Origin, Writer, report};
use switchyard_runs::import::Import;
use switchyard_runs::question::Question;
use switchyard_runs::run_source::RunSource;

use crate::platform::browser::{Browser, Command};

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

impl RunLink {
    /// The link to a run that hasn't been on the page since it loaded.
    pub(crate) fn of(link: Link, contains_own_file: bool) -> RunLink {
        let is_private = contains_own_file || link.origin.base.needs_files();
        RunLink { link, run_id: 0, has_dropped_demand: false, contains_own_file, is_private }
    }
}

thread_local! {
    /// The link to the open form, which takes the run's place in the address.
    static FORM: RefCell<Option<Link>> = const { RefCell::new(None) };
    static SHOWN: RefCell<Option<RunLink>> = const { RefCell::new(None) };
    static WRITER: RefCell<Writer> = RefCell::default();
    /// The cached serialization of `SHOWN`.
    static TEXT: RefCell<Option<Result<String, String>>> = const { RefCell::new(None) };
    static PRIVATE: Cell<bool> = const { Cell::new(false) };
    static OPENED_FILES: Cell<bool> = const { Cell::new(false) };
}

fn written() -> Result<String, String> {
    TEXT.with_borrow_mut(|text| text.get_or_insert_with(write).clone())
}

fn write() -> Result<String, String> {
    write_link(&shown().ok_or(FILES_GONE)?.link)
}

/// The link with the script editor's text, which the address leaves out.
pub(crate) fn for_sharing(browser: &Browser) -> Result<Link, String> {
    Ok(Link { draft: browser.script_draft(), ..shown().ok_or(FILES_GONE)?.link })
}

/// Whether the visitor has opened their own files in this tab. A script may then have their names, whichever run it is for.
pub(crate) fn has_opened_files() -> bool {
    OPENED_FILES.get()
}

fn withholds_scripts(link: &Link) -> bool {
    has_opened_files() || link.origin.has_own_files()
}

fn write_link(link: &Link) -> Result<String, String> {
    let link = if withholds_scripts(link) { &link.without_scripts().0 } else { link };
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
    let is_sample = |run: &RunLink| run.link.origin.is_sample() && !run.contains_own_file;
    is_private() && !SHOWN.with_borrow(|shown| shown.as_ref().is_some_and(is_sample))
}

/// The fragment for the address bar. Browsers store and sync URLs, so only Share puts a user's file in a link.
pub(crate) fn for_address() -> String {
    let link = shown().filter(|run| !run.contains_own_file).map(|run| form().unwrap_or(run.link));
    link.and_then(|link| write_link(&link).ok()).unwrap_or_default()
}

/// The link to a cluster that hasn't been started, with its form open.
pub(crate) fn plan_link(source: &RunSource, import: &Import, what_if: Option<Question>) -> Option<Link> {
    Some(Link { origin: Origin::of_plan(source, Files::of(import, None))?, what_if, ..default() })
}

/// Opens the Share dialog with such a link.
pub(crate) fn share_plan(browser: &Browser, link: &Link, report: &str) {
    let files = own_files(&link.origin, !link.hardware_files().is_empty());
    let about = match files {
        Some(_) => link.origin.about(),
        None => "The link opens this form with your settings and your question.",
    };
    share(browser, Ok(link), about, report, json!({ "ownFiles": files }));
}

/// How a link relates to the visitor's files, for the options of the Share dialog.
pub(crate) fn own_files(origin: &Origin, contains_own_file: bool) -> Option<&'static str> {
    if origin.has_own_files() { Some("needed") } else { contains_own_file.then_some("included") }
}

/// Opens the Share dialog with a link to a lab's current round.
pub(crate) fn share_round(browser: &Browser, lab: &Base, session: &Session) {
    let origin = Origin { base: lab.clone(), seed: session.round_seed(), ..default() };
    let report = report(Some(&origin), session.world());
    let link = Link { origin, questions: true, step: Some(session.step_id().to_owned()), ..default() };
    let about = "The link opens this round with the same jobs, but without your schedule.";
    share(browser, Ok(&link), about, &report, json!({}));
}

/// Opens the Share dialog with a link, or with the reason that there is none.
pub(crate) fn share(
    browser: &Browser,
    link: Result<&Link, &String>,
    about: &str,
    report: &str,
    mut options: Value,
) {
    options["withheld"] = link.ok().and_then(withheld_scripts).into();
    let options = &options.to_string();
    match link.map_err(String::clone).and_then(write_link) {
        Ok(fragment) => browser.run(Command::Share { fragment: &fragment, about, report, options }),
        Err(why) => browser.run(Command::Share { fragment: "", about: &why, report, options }),
    }
}

/// The scripts that a link leaves out, so that the dialog can show them before it offers the whole link.
fn withheld_scripts(link: &Link) -> Option<Value> {
    let scripts =
        Some(link.without_scripts().1).filter(|scripts| withholds_scripts(link) && !scripts.is_empty())?;
    let fragment = Writer::default().write_with_scripts(link).ok();
    let names = link.origin.positions.names_in(&scripts.join("\n"));
    Some(json!({ "scripts": scripts, "names": names, "fragment": fragment }))
}

pub(crate) fn set(run: Option<RunLink>) {
    if SHOWN.with_borrow(|shown| shown.as_ref().map(|run| &run.link) != run.as_ref().map(|run| &run.link)) {
        TEXT.take();
    }
    SHOWN.set(run);
}

/// Sets the link to the open form, if there is one.
pub(crate) fn set_form(form: Option<Link>) {
    FORM.set(form);
}

pub(crate) fn form() -> Option<Link> {
    FORM.with_borrow(Clone::clone)
}

/// The question in the open form.
pub(crate) fn form_question() -> Option<Question> {
    FORM.with_borrow(|form| form.as_ref()?.what_if.clone())
}

pub(crate) fn set_private(is_private: bool) {
    PRIVATE.set(is_private);
}

/// It stays set, since a script outlives the files.
pub(crate) fn note_opened_files(are_open: bool) {
    if are_open && !OPENED_FILES.replace(true) {
        TEXT.take();
    }
}
