//! Opens a link: waits for its files, computes its run within each frame's budget, and then puts it on the page.

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use bevy::ecs::system::SystemParam;
use bevy::platform::time::Instant;
use bevy::prelude::*;
use switchyard_lessons::incident::Case;
use switchyard_lessons::lab::Lab;
use switchyard_link::{Base, Camera, Display, Link, LinkError, Opening};
use switchyard_operator::intent::{Intent, Tab};
use switchyard_run::import::ImportView;
use switchyard_run::run_source::RunSource;

use super::{address, current, shell};
use crate::camera::LookAt;
use crate::compare::Comparison;
use crate::driver::{MemoryWatch, Purpose, Simulation};
use crate::labs::Labs;
use crate::panels::Page;
use crate::redraw::RedrawState;
use crate::scene::Selected;

/// The work of one frame, in seconds: as long as the last frame took for all else, within these bounds.
const BUDGET_SECS: (f64, f64) = (0.05, 0.25);
/// A link that takes longer shows its progress; at the start the loading card covers the page for longer.
const QUIET_SECS: f64 = 0.4;
const QUIET_AT_START_SECS: f64 = 1.5;
const NO_TRACE: &str = "This file is not a trace. Drop the same file that the sender used.";

thread_local! {
    static ASKED: RefCell<Option<Link>> = const { RefCell::new(None) };
    /// The last link that was asked for, as it was spelled. None if it only keeps a visitor's file over a failure.
    static TEXT: RefCell<Option<String>> = const { RefCell::new(None) };
    static OPENING: Cell<bool> = const { Cell::new(false) };
    static HOLDS_PICTURE: Cell<bool> = const { Cell::new(false) };
    static FAILURE: RefCell<Option<String>> = const { RefCell::new(None) };
    static LINKED_BASE: RefCell<Base> = RefCell::default();
}

/// Begins to open a link, in place of one that is under way.
pub(crate) fn open(fragment: &str) -> Result<(), String> {
    let mut link = Link::read(fragment).map_err(|error| error.to_string())?;
    link.questions &= shell::has_controls();
    ASKED.set(Some(link));
    TEXT.set(Some(fragment.split_once('#').map_or(fragment, |(_, after)| after).to_owned()));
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
    let link = ASKED.with_borrow(Clone::clone);
    if let Some(file) = link.as_ref().map(|link| &link.origin.base).filter(|base| base.is_file())
        && !Link::read(&shell::in_address()).is_ok_and(|given| file.is_variant_of(&given.origin.base))
    {
        TEXT.take();
    }
    current::set(link);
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

/// Drops the link that is under way, without a word.
pub(crate) fn cancel() {
    ASKED.take();
    OPENING.set(false);
}

/// Whether the last link that was opened had this base.
pub(super) fn came_from_link(base: &Base) -> bool {
    LINKED_BASE.with_borrow(|linked| base.is_variant_of(linked))
}

fn fail(sentence: String) {
    shell::notify(&sentence);
    FAILURE.set(Some(sentence));
}

#[derive(Default)]
pub(super) struct Opener {
    pending: Option<PendingLink>,
    /// Of the link that was opened in this frame.
    pub(super) tab: Option<Option<Tab>>,
}

struct PendingLink {
    link: Link,
    lab: Option<(Base, Arc<Lab>)>,
    case: Option<Arc<Case>>,
    /// Which file is missing, and the revision of the dropped ones when that was found out.
    missing: Option<(&'static str, u32)>,
    /// Whether a worker was asked for its jobs.
    has_asked: bool,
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

impl PendingLink {
    fn new(link: Link, run: u64, labs: &mut Labs) -> PendingLink {
        let base = link.origin.base.clone();
        let lab = match &base {
            Base::LabFile(lab) => Some((base.clone(), Arc::clone(lab))),
            _ => labs.last().filter(|last| last.0 == base).cloned(),
        };
        if let (Base::Lab(name), None) = (&base, &lab) {
            labs.fetch_for_link(name);
        }
        if let Base::Incident(_) = base {
            labs.incidents.want().into_iter().for_each(crate::labs::fetch::request);
        }
        let now = Instant::now();
        PendingLink {
            link,
            lab,
            case: None,
            missing: None,
            has_asked: false,
            opening: None,
            run,
            began: now,
            worked: now,
        }
    }

    fn begin(&mut self, simulation: &mut Simulation, labs: &mut Labs) -> Result<(), LinkError> {
        if let (base @ Base::Lab(name), None) = (&self.link.origin.base, &self.lab)
            && let Some(lab) = labs.take_for_link()
        {
            let lab = lab.map_err(|why| match why.contains("status 404") {
                true => format!("this site has no lab named \"{name}\". See its labs/index.json for the available labs"),
                // A sandbox hides the status, and some servers answer a missing file with 403 or a page.
                false => {
                    format!("the lab \"{name}\" failed to load. Check that it is listed in labs/index.json. Cause: {why}")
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
        let intake = &mut simulation.intake;
        let revision = intake.import.revision();
        let has_files = matches!(self.link.origin.base, Base::Trace(..));
        if has_files && intake.is_busy() {
            // A scenario file that the link has asked for starts a run of its own.
            self.missing = self.missing.map(|(words, _)| (words, u32::MAX));
            return Ok(());
        }
        if self.missing.is_some_and(|(_, seen)| seen == revision) {
            return Ok(());
        }
        self.run = simulation.run;
        let prepared = intake.for_link.take().filter(|_| self.has_asked).transpose()?;
        let files = Files::of(&intake.import, self.lab.as_ref());
        match prepared.map_or_else(|| self.link.origin.source(files), Ok) {
            Ok(source) if !has_files || source.is_at_hand() => {
                self.opening = Some(Opening::new(self.link.clone(), source, files)?);
            }
            Ok(source) => {
                self.has_asked = true;
                intake.request(source, Purpose::Link);
            }
            Err(words) => {
                // The card covers the report that would say so.
                let is_unread = self.missing.is_some()
                    && matches!(intake.import.report(), Some(ImportView::Failed { .. }));
                self.missing = Some((if is_unread { NO_TRACE } else { words }, revision));
            }
        }
        Ok(())
    }

    fn advance(&mut self, simulation: &mut Simulation, labs: &mut Labs) -> Result<Outcome, LinkError> {
        if self.opening.is_none() {
            // Something else that the visitor did has ended the reading of its jobs.
            if self.has_asked && !simulation.intake.serves_link() {
                return Ok(Outcome::Cancelled);
            }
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
                    return Err(LinkError::Limit("a run that needs more than 1 GB of memory"));
                }
            }
        }
        self.worked = Instant::now();
        match (
            self.show_card(simulation.is_placeholder, simulation.intake.progress()).as_str(),
            &mut self.opening,
        ) {
            ("cancel", _) => {
                simulation.intake.cancel();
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

    /// Answers the button that was pressed.
    fn show_card(&self, covers: bool, reading: Option<(f32, &str)>) -> String {
        if let (Some((share, words)), None) = (reading, &self.opening) {
            return shell::show_opening("reading", words, share.into(), true);
        }
        let missing = || (0.0, self.missing.map_or("", |missing| missing.0).to_owned());
        let (share, words) = self.opening.as_ref().map_or_else(missing, Opening::progress);
        let quiet = if holds_first_picture() { QUIET_AT_START_SECS } else { QUIET_SECS };
        let kind = match (&self.opening, &self.link.origin.base) {
            (None, Base::Trace(..)) => "trace",
            _ if self.began.elapsed().as_secs_f64() < quiet => return String::new(),
            (None, _) => "fetch",
            (Some(opening), _) if opening.can_stop() => "progress",
            (Some(_), _) => "replay",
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
        let Link { display, compared, .. } = opening.link.clone();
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
            self.page.0.apply(&intent);
        }
        self.look.write(LookAt::Linked(display.camera.unwrap_or(Camera::Home)));
    }
}

pub(super) fn work(
    mut opener: NonSendMut<Opener>,
    mut shown: Shown,
    mut redraw: ResMut<RedrawState>,
    time: Res<Time<Real>>,
) {
    if let Some(link) = ASKED.take() {
        opener.pending = Some(PendingLink::new(link, shown.simulation.run, &mut shown.labs));
    }
    let Some(pending) = &mut opener.pending else { return };
    let outcome = if is_opening() {
        pending.advance(&mut shown.simulation, &mut shown.labs)
    } else {
        Ok(Outcome::Cancelled)
    };
    match outcome {
        Ok(Outcome::Pending) => return,
        Ok(Outcome::Ready) => {
            if let Some(PendingLink { opening: Some(opening), lab, case, .. }) = opener.pending.take() {
                opener.tab = opening.link.display.tab;
                if let Some(text) = TEXT.take() {
                    LINKED_BASE.set(opening.link.origin.base.clone());
                    shell::set_address(&text);
                }
                shown.take(opening, lab);
                case.into_iter().for_each(|case| shown.labs.investigate(case, shown.simulation.run));
                shell::notify("");
            }
        }
        Ok(Outcome::Cancelled) => {
            FAILURE.set(is_opening().then(|| "The visitor canceled opening the link.".to_owned()));
            if shown.simulation.is_placeholder {
                shell::set_address("");
            } else {
                address::restore();
            }
        }
        Err(error) => {
            fail(error.to_string());
            // A first link stays, to be corrected: there is no run to lose.
            if !shown.simulation.is_placeholder {
                address::restore();
            }
        }
    }
    if shown.simulation.is_placeholder {
        shown.simulation.become_first_screen();
    }
    opener.pending = None;
    OPENING.set(false);
    HOLDS_PICTURE.set(false);
    shell::hide_opening();
    redraw.wake(time.elapsed_secs_f64());
}
