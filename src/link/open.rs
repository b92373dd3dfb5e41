//! Opens a link: waits for its files, computes its run within each frame's budget, and then puts it on the page.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use bevy::ecs::system::SystemParam;
use bevy::platform::time::Instant;
use bevy::prelude::*;
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::lab::Lab;
use switchyard_view::link::{Base, Camera, Display, Link, LinkError, Opening};

use super::{address, current, shell};
use crate::camera::LookAt;
use crate::compare::Comparison;
use crate::driver::{MemoryWatch, Simulation};
use crate::labs::Labs;
use crate::panels::Page;
use crate::redraw::RedrawState;
use crate::scene::Selected;

/// The work of one frame, in seconds: as long as the last frame took for all else, within these bounds.
const BUDGET_SECS: (f64, f64) = (0.05, 0.25);
/// A link that takes longer shows its progress; at the start the loading card covers the page for longer.
const QUIET_SECS: f64 = 0.4;
const QUIET_AT_START_SECS: f64 = 1.5;
const NO_TRACE: &str = "That file is no trace. Drop the very file that the sender used.";

thread_local! {
    static ASKED: RefCell<Option<Link>> = const { RefCell::new(None) };
    /// The last link that was asked for, as it was spelled.
    static TEXT: RefCell<String> = const { RefCell::new(String::new()) };
    static OPENING: Cell<bool> = const { Cell::new(false) };
    static HOLDS_PICTURE: Cell<bool> = const { Cell::new(false) };
    static FAILURE: RefCell<Option<String>> = const { RefCell::new(None) };
    static BROUGHT: RefCell<Base> = RefCell::default();
}

/// Begins to open a link, in place of one that is under way.
pub(crate) fn open(fragment: &str) -> Result<(), String> {
    let mut link = Link::read(fragment).map_err(|error| error.to_string())?;
    link.questions &= shell::has_controls();
    ASKED.set(Some(link));
    TEXT.set(fragment.split_once('#').map_or(fragment, |(_, after)| after).to_owned());
    OPENING.set(true);
    FAILURE.take();
    address::leave();
    Ok(())
}

/// Begins to open the link with which the page starts, and tells whether there is a sound one.
pub(crate) fn open_first() -> bool {
    let fragment = shell::first();
    let opens = !fragment.is_empty() && open(&fragment).map_err(fail).is_ok();
    HOLDS_PICTURE.set(opens);
    current::set(ASKED.with_borrow(Clone::clone));
    opens
}

/// From [`open`] until the link is shown, or has failed.
pub(crate) fn is_opening() -> bool {
    OPENING.get()
}

/// Whether the loading card is to stay, since what lies below is not yet the link's run.
pub(crate) fn holds_first_picture() -> bool {
    HOLDS_PICTURE.get()
}

/// Why the last link that [`open`] took did not come to the screen.
pub(crate) fn take_failure() -> Option<String> {
    FAILURE.take()
}

/// Whether this is the base of the last link that was opened.
pub(super) fn has_brought(base: &Base) -> bool {
    BROUGHT.with_borrow(|brought| brought == base)
}

fn fail(sentence: String) {
    shell::notify(&sentence);
    FAILURE.set(Some(sentence));
}

#[derive(Resource, Default)]
pub(super) struct Opener {
    job: Option<Job>,
    /// Of the link that was opened in this frame.
    pub(super) tab: Option<Option<Tab>>,
}

struct Job {
    link: Link,
    lab: Option<(Base, Arc<Lab>)>,
    needs_consent: bool,
    /// Which file is missing, and how many had been dropped when that was found out.
    missing: Option<(&'static str, u32)>,
    opening: Option<Opening>,
    /// The page's run. If the visitor starts another, the link gives way.
    run: u64,
    began: Instant,
    worked: Instant,
}

enum Outcome {
    Pending,
    Ready,
    Cancelled,
}

impl Job {
    fn new(link: Link, run: u64, labs: &mut Labs) -> Job {
        let base = link.origin.base.clone();
        let lab = match &base {
            Base::LabFile(lab) => Some((base.clone(), Arc::clone(lab))),
            _ => labs.last().filter(|last| last.0 == base).cloned(),
        };
        if let (Base::Lab(name), None) = (&base, &lab) {
            labs.fetch_for_link(name);
        }
        let (needs_consent, now) = (link.origin.needs_consent(), Instant::now());
        Job { link, lab, needs_consent, missing: None, opening: None, run, began: now, worked: now }
    }

    fn begin(&mut self, simulation: &Simulation, labs: &mut Labs) -> Result<(), LinkError> {
        if let (base @ Base::Lab(name), None) = (&self.link.origin.base, &self.lab)
            && let Some(lab) = labs.take_for_link()
        {
            let lab = lab.map_err(|why| match why.contains("status 404") {
                true => format!("this site has no lab \"{name}\"; its labs/index.json lists the names"),
                false => format!("the lab \"{name}\": {why}"),
            })?;
            (self.lab, self.missing) = (Some((base.clone(), lab)), None);
        }
        if self.needs_consent || self.missing.is_some_and(|(_, drops)| drops == simulation.dropped.count) {
            return Ok(());
        }
        // A scenario file that the link has asked for starts a run of its own.
        self.run = simulation.run;
        let files = simulation.files(self.lab.as_ref());
        match self.link.origin.source(files) {
            Ok(source) => self.opening = Some(Opening::new(self.link.clone(), source, files)?),
            Err(words) => {
                // The card covers the report that would say so.
                let is_unread = self.missing.is_some()
                    && simulation.import.as_ref().is_some_and(|import| import.outcome.is_err());
                self.missing = Some((if is_unread { NO_TRACE } else { words }, simulation.dropped.count));
            }
        }
        Ok(())
    }

    fn advance(&mut self, simulation: &Simulation, labs: &mut Labs) -> Result<Outcome, LinkError> {
        if self.opening.is_none() {
            self.begin(simulation, labs)?;
        }
        if self.run != simulation.run {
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
                    return Err(LinkError::Limit("a run that takes more than 1 GB of memory"));
                }
            }
        }
        self.worked = Instant::now();
        match (self.show_card(simulation.is_placeholder).as_str(), &mut self.opening) {
            ("cancel", _) => return Ok(Outcome::Cancelled),
            ("stop", Some(opening)) => {
                opening.stop();
                address::mark_stale();
            }
            ("agree", _) => self.needs_consent = false,
            _ => {}
        }
        Ok(Outcome::Pending)
    }

    /// Answers the button that was pressed.
    fn show_card(&self, covers: bool) -> String {
        let missing = || (0.0, self.missing.map_or("", |missing| missing.0).to_owned());
        let (share, words) = self.opening.as_ref().map_or_else(missing, Opening::progress);
        let quiet = if holds_first_picture() { QUIET_AT_START_SECS } else { QUIET_SECS };
        let kind = match (&self.opening, &self.link.origin.base) {
            _ if self.needs_consent => "consent",
            (None, Base::Trace(..)) => "trace",
            _ if self.began.elapsed().as_secs_f64() < quiet => return String::new(),
            (None, _) => "fetch",
            (Some(_), _) => "progress",
        };
        HOLDS_PICTURE.set(false);
        shell::show_opening(kind, &words, share, covers || kind == "trace")
    }
}

/// All that a link sets.
#[derive(SystemParam)]
pub(super) struct Shown<'w> {
    simulation: ResMut<'w, Simulation>,
    labs: ResMut<'w, Labs>,
    comparison: ResMut<'w, Comparison>,
    page: ResMut<'w, Page>,
    selected: ResMut<'w, Selected>,
    look: MessageWriter<'w, LookAt>,
}

impl Shown<'_> {
    fn take(&mut self, opening: Opening, lab: Option<(Base, Arc<Lab>)>) {
        let Link { display, compared, origin, .. } = opening.link.clone();
        BROUGHT.set(origin.base);
        let session = self.simulation.take_link(opening, &mut self.selected);
        self.labs.take_link(lab, session, self.simulation.run);
        self.comparison.take_link(compared);
        self.simulation.scene_builder.colour_by(display.colours.unwrap_or(Display::COLOURS));
        self.page.0.set_dock(display.tab);
        for intent in [
            Intent::GanttBy(display.lanes.unwrap_or(Display::LANES)),
            Intent::FilterEvents(display.events.unwrap_or(Display::EVENTS)),
            Intent::TakePen(None),
        ] {
            self.page.0.apply(&intent, default());
        }
        self.look.write(LookAt::Linked(display.camera.unwrap_or(Camera::Home)));
    }
}

pub(super) fn work(
    mut opener: ResMut<Opener>,
    mut shown: Shown,
    mut redraw: ResMut<RedrawState>,
    time: Res<Time<Real>>,
) {
    if let Some(link) = ASKED.take() {
        opener.job = Some(Job::new(link, shown.simulation.run, &mut shown.labs));
    }
    let Some(job) = &mut opener.job else { return };
    match job.advance(&shown.simulation, &mut shown.labs) {
        Ok(Outcome::Pending) => return,
        Ok(Outcome::Ready) => {
            if let Some(Job { opening: Some(opening), lab, .. }) = opener.job.take() {
                opener.tab = opening.link.display.tab;
                shown.take(opening, lab);
                shell::set_address(&TEXT.take());
            }
        }
        Ok(Outcome::Cancelled) => {
            FAILURE.set(Some("The visitor cancelled the link.".to_owned()));
            shell::set_address(&if shown.simulation.is_placeholder {
                String::new()
            } else {
                super::fragment()
            });
        }
        Err(error) => fail(error.to_string()),
    }
    if shown.simulation.is_placeholder {
        shown.simulation.become_first_screen();
    }
    opener.job = None;
    OPENING.set(false);
    HOLDS_PICTURE.set(false);
    shell::hide_opening();
    redraw.wake(time.elapsed_secs_f64());
}
