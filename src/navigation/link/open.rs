//! The state of opening a link, from the request until its run is on the page or it has failed.

use std::sync::Arc;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_actions::intent::{Intent, Tab};
use switchyard_actions::scenes::Scene;
use switchyard_lessons::lab::Lab;
use switchyard_link::{Base, Camera, Display, Link, LinkError, Opening, Presentation};
use switchyard_view::embed::Controls;
use switchyard_view::host::Refusal;

use super::pending::{Outcome, PendingLink};
use super::{address, current};
use crate::driver::Simulation;
use crate::features::cluster_builder::Planning;
use crate::features::compare::Comparison;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::navigation::modes::{LinkState, SwitchState};
use crate::output::camera::LookAt;
use crate::output::panels::Page;
use crate::output::scene::Selected;
use crate::platform::browser::{Browser, Command};
use crate::platform::redraw::RedrawState;

/// A link that was read and is waiting to be opened.
pub(super) struct Request {
    link: Box<Link>,
    /// The fragment as it was spelled, for the address bar.
    text: String,
    source: Source,
}

/// Where a link comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// The app, a script or a host page.
    App,
    /// The address bar, or Back and Forward.
    History,
    /// A history entry of the run that is already shown.
    SameRun,
}

fn refusal(error: LinkError) -> Refusal {
    let message = error.to_string();
    let action = if let LinkError::Action { at, reason, .. } = error { Some((at, reason)) } else { None };
    Refusal { code: "link", message, action }
}

impl Request {
    pub(super) fn read(fragment: &str, source: Source) -> Result<Request, Refusal> {
        let link = Box::new(Link::read(fragment).map_err(refusal)?);
        address::leave();
        Ok(Request {
            link,
            source,
            text: fragment.split_once('#').map_or(fragment, |(_, after)| after).to_owned(),
        })
    }
}

#[derive(Default)]
enum State {
    #[default]
    Idle,
    Requested(Box<Link>),
    Working(Box<PendingLink>),
    /// A host page has dropped the link, and the page still has to clean up after it.
    Dropped,
    /// The link only moves between pages or demonstrations, and keeps the run.
    Move(Box<Link>),
}

/// The resource that opens links, one at a time. It is not `Send`, because a replay that it runs may hold a callback.
pub(crate) struct Opener {
    browser: Browser,
    state: State,
    /// The address to show once the link is open. None if the link only restores a visitor's file after a crash.
    text: Option<String>,
    /// That address, in the frame in which the link has opened.
    pub(super) opened_text: Option<String>,
    /// Whether the browser already has a history entry for the link.
    pub(super) has_entry: bool,
    holds_first_picture: bool,
    failure: Option<Refusal>,
    /// The base of the last link that was opened.
    pub(super) linked_base: Base,
    /// The tab of the link that was opened in this frame.
    pub(super) tab: Option<Option<Tab>>,
}

impl Opener {
    /// An opener that is working on the link with which the page starts, if there is a valid one.
    pub(crate) fn at_start(browser: &Browser) -> Opener {
        let mut opener = Opener {
            browser: browser.clone(),
            state: State::Idle,
            text: None,
            opened_text: None,
            has_entry: false,
            holds_first_picture: false,
            failure: None,
            linked_base: default(),
            tab: None,
        };
        let fragment = browser.first_link();
        if !fragment.is_empty()
            && let Err(problem) = opener.open(&fragment)
        {
            opener.fail(problem);
        }
        if let State::Requested(link) = &opener.state {
            opener.holds_first_picture = true;
            let base = &link.origin.base;
            let is_in_address = |given: Link| base.is_variant_of(&given.origin.base);
            if base.is_file() && !Link::read(&browser.link_in_address()).is_ok_and(is_in_address) {
                opener.text = None;
            }
            current::set(Some(Link::clone(link)));
        }
        opener
    }

    /// Starts opening a link, in place of any that is under way.
    pub(crate) fn open(&mut self, fragment: &str) -> Result<(), Refusal> {
        Request::read(fragment, Source::App).map(|request| self.start(request))
    }

    /// Restarts an embedded figure from the link that its author gave it, unless the visitor's own file is running.
    /// Returns whether it did.
    pub(crate) fn restart_figure(&mut self) -> bool {
        let link = self.browser.figure_start().filter(|_| !current::is_private());
        link.is_some_and(|link| self.open(&link).is_ok())
    }

    pub(super) fn start(&mut self, mut request: Request) {
        request.link.questions &= self.browser.has_controls();
        let keeps_run = request.link.page.is_some() || request.source == Source::SameRun;
        self.state = if keeps_run { State::Move(request.link) } else { State::Requested(request.link) };
        self.has_entry = request.source != Source::App;
        self.text = Some(request.text);
        self.failure = None;
    }

    /// Drops the link that is under way, without reporting a failure.
    pub(crate) fn cancel(&mut self) {
        if self.is_opening() {
            self.state = State::Dropped;
        }
    }

    /// True from the request until the link is shown or has failed.
    pub(crate) const fn is_opening(&self) -> bool {
        matches!(self.state, State::Requested(_) | State::Working(_))
    }

    /// Whether the loading card should stay, because the scene below it isn't the link's run yet.
    pub(crate) const fn holds_first_picture(&self) -> bool {
        self.holds_first_picture
    }

    /// Why the last link didn't reach the screen.
    pub(crate) const fn take_failure(&mut self) -> Option<Refusal> {
        self.failure.take()
    }

    fn fail(&mut self, refusal: Refusal) {
        self.browser.run(Command::ShowLinkError(&refusal.message));
        self.failure = Some(refusal);
    }

    fn show(&mut self, pending: PendingLink, shown: &mut Shown<'_>) {
        let Some(opening) = pending.opening else {
            return debug_assert!(false, "a link is ready without a run");
        };
        self.tab = opening.link.display.tab;
        if let Some(text) = self.text.take() {
            self.linked_base = opening.link.origin.base.clone();
            self.opened_text = Some(text);
        }
        shown.move_to(&opening.link, self.has_entry);
        shown.take(opening, pending.lab);
        if let Some(case) = pending.case {
            shown.labs.investigate(case, &shown.simulation);
        }
        self.browser.run(Command::ShowLinkError(""));
    }
}

/// The resources that opening a link changes.
#[derive(SystemParam)]
pub(super) struct Shown<'w> {
    simulation: ResMut<'w, Simulation>,
    labs: ResMut<'w, Labs>,
    comparison: ResMut<'w, Comparison>,
    page: ResMut<'w, Page>,
    planning: ResMut<'w, Planning>,
    presenter: ResMut<'w, Presenter>,
    selected: ResMut<'w, Selected>,
    look: MessageWriter<'w, LookAt>,
}

impl Shown<'_> {
    /// A link from the history also leaves the presenter view, but opening a lab doesn't.
    fn move_to(&mut self, link: &Link, is_from_history: bool) {
        self.page.0.full_page = link.page.filter(|_| self.page.0.controls == Controls::Full);
        self.page.0.is_blank = false;
        if link.page.is_some() {
            (self.page.0.new_cluster, self.page.0.replay_check, self.page.0.settings) = (false, false, false);
        }
        let is_lesson = link.questions || matches!(link.origin.base, Base::Incident(_));
        if let Some(presentation) = link.present {
            self.page.0.projector = true;
            self.presenter.request(if is_lesson { Presentation::Menu } else { presentation }, link.slide);
        } else if is_from_history && !is_lesson && link.page.is_none() {
            self.page.0.projector = false;
        }
    }

    fn take(&mut self, opening: Opening, lab: Option<(Base, Arc<Lab>)>) {
        let Link { display, compared, what_if, .. } = opening.link.clone();
        let session = self.simulation.take_link(opening, &mut self.selected);
        self.labs.take_link(lab, session, self.simulation.run_id);
        self.comparison.take_link(compared);
        self.page.0.apply(&Intent::ShowNewCluster(what_if.is_some()));
        self.planning.take_link(what_if);
        self.simulation.scene_builder.color_by(display.colors.unwrap_or(Display::COLORS));
        self.page.follow_run(self.simulation.run_id);
        self.page.0.open_node =
            display.open.filter(|node| self.simulation.world().fleet().node(*node).is_some());
        self.page.0.scene_tab = display.behind.filter(|tab| Scene::of_tab(*tab).is_some());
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

pub(super) fn begin(opener: NonSend<Opener>, mut commands: Commands) {
    if !matches!(opener.state, State::Idle) {
        commands.switch_to(LinkState::Opening);
    }
}

pub(super) fn work(
    mut opener: NonSendMut<Opener>,
    browser: Res<Browser>,
    mut shown: Shown,
    mut commands: Commands,
) {
    let pending = match std::mem::take(&mut opener.state) {
        State::Idle => {
            debug_assert!(false, "no link is being opened");
            None
        }
        State::Requested(link) => {
            Some(Box::new(PendingLink::new(*link, shown.simulation.run_id, &mut shown.labs, &browser)))
        }
        State::Working(pending) => Some(pending),
        State::Dropped => None,
        State::Move(link) => {
            shown.move_to(&link, opener.has_entry);
            opener.opened_text = opener.text.take();
            address::mark_stale();
            return commands.switch_to(LinkState::Idle);
        }
    };
    if let Some(mut pending) = pending {
        match pending.advance(
            &browser,
            &mut shown.simulation,
            &mut shown.labs,
            &mut opener.holds_first_picture,
        ) {
            Ok(Outcome::Pending) => {
                opener.state = State::Working(pending);
                return;
            }
            Ok(Outcome::Ready) => opener.show(*pending, &mut shown),
            Ok(Outcome::Cancelled) => {
                opener.failure = Some(Refusal::new("link", "The user canceled loading the link."));
                if opener.has_entry && !shown.simulation.is_placeholder {
                    // The entry may be the only record of that run.
                    address::push(&browser);
                } else {
                    forget_address(&browser, &shown.simulation);
                }
            }
            Err(error) => {
                opener.fail(refusal(error));
                // The first link stays in the address so that it can be corrected: there is no run to lose.
                if !shown.simulation.is_placeholder {
                    address::restore(&browser);
                }
            }
        }
    } else {
        forget_address(&browser, &shown.simulation);
    }
    commands.switch_to(LinkState::Idle);
}

/// Uncovers the page, whether the link was opened, failed or was canceled.
pub(super) fn finish(
    mut opener: NonSendMut<Opener>,
    mut simulation: ResMut<Simulation>,
    browser: Res<Browser>,
    mut redraw: ResMut<RedrawState>,
) {
    if simulation.is_placeholder {
        simulation.become_first_screen();
    }
    opener.holds_first_picture = false;
    browser.run(Command::HideOpening);
    redraw.wake();
}

/// Takes a canceled link out of the address bar.
fn forget_address(browser: &Browser, simulation: &Simulation) {
    if simulation.is_placeholder {
        browser.run(Command::SetAddress(""));
    } else {
        address::restore(browser);
    }
}
