//! The state of opening a link, from the request until its run is on the page or it has failed.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_controls::location::Navigate;
use switchyard_link::{Base, Camera, Display, Link, Presentation};
use switchyard_view::embed::Controls;
use switchyard_view::host::Refusal;

use super::pending::{Outcome, PendingLink};
use super::request::{Arrival, Request, refusal};
use super::{RunLink, address, current};
use crate::driver::Simulation;
use crate::features::cluster_builder::Planning;
use crate::features::compare::Comparison;
use crate::features::forecast::Forecast;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::features::script::Scripting;
use crate::navigation::modes::{LinkState, SwitchState};
use crate::navigation::{self, Navigator, Page};
use crate::output::camera::LookAt;
use crate::platform::browser::{Browser, Command};
use crate::platform::redraw::RedrawState;

#[derive(Default)]
enum State {
    #[default]
    Idle,
    Requested(Box<Request>),
    Working(Box<Request>, Box<PendingLink>),
    /// A host page has dropped the link, and the page still has to clean up after it.
    Dropped,
}

/// The resource that opens links, one at a time. It is not `Send`, because a replay that it runs may hold a callback.
pub(crate) struct Opener {
    browser: Browser,
    state: State,
    /// The link that has opened, until the history has recorded it.
    arrival: Option<Arrival>,
    holds_first_picture: bool,
    failure: Option<Refusal>,
    /// The last link that was opened. The files in it aren't the visitor's own.
    pub(crate) linked: Link,
}

impl Opener {
    /// An opener that is working on the link with which the page starts, if there is a valid one.
    pub(crate) fn at_start(browser: &Browser) -> Opener {
        let mut opener = Opener {
            browser: browser.clone(),
            state: State::Idle,
            arrival: None,
            holds_first_picture: false,
            failure: None,
            linked: default(),
        };
        let fragment = browser.first_link();
        if !fragment.is_empty()
            && let Err(problem) = opener.open(&fragment)
        {
            opener.fail(problem);
        }
        if let State::Requested(request) = &mut opener.state
            && !request.keeps_run
        {
            opener.holds_first_picture = true;
            // The link only restores a visitor's file after a crash.
            if has_new_file(&request.link, &Link::read(&browser.link_in_address()).unwrap_or_default()) {
                (request.arrival.text, request.is_private) = (None, true);
            }
            current::set(Some(RunLink {
                link: Link::clone(&request.link),
                run_id: 0,
                has_dropped_demand: false,
                contains_own_file: request.is_private,
                is_private: request.is_private,
            }));
        }
        opener
    }

    /// Whether the link contains a file that the visitor has dropped.
    pub(super) fn is_new_file_in(&self, link: &Link) -> bool {
        has_new_file(link, &self.linked)
    }

    /// Starts opening a link, in place of any that is under way.
    pub(crate) fn open(&mut self, fragment: &str) -> Result<(), Refusal> {
        Request::read(fragment).map(|request| self.start(request))
    }

    /// Restarts an embedded figure from the link that its author gave it, unless the visitor's own file is running.
    /// Returns whether it did.
    pub(crate) fn restart_figure(&mut self) -> bool {
        let link = self.browser.figure_start().filter(|_| !current::is_private());
        link.is_some_and(|link| self.open(&link).is_ok())
    }

    pub(crate) fn start(&mut self, mut request: Request) {
        request.link.questions &= self.browser.has_controls();
        (self.state, self.failure) = (State::Requested(Box::new(request)), None);
    }

    /// Drops the link that is under way, without reporting a failure.
    pub(crate) fn cancel(&mut self) {
        if self.is_opening() {
            self.state = State::Dropped;
        }
    }

    /// True from the request for another run until that is shown or has failed.
    pub(crate) fn is_opening(&self) -> bool {
        matches!(&self.state, State::Requested(request) | State::Working(request, _) if !request.keeps_run)
    }

    /// Whether the loading card should stay, because the scene below it isn't the link's run yet.
    pub(crate) const fn holds_first_picture(&self) -> bool {
        self.holds_first_picture
    }

    pub(crate) const fn take_arrival(&mut self) -> Option<Arrival> {
        self.arrival.take()
    }

    /// Why the last link didn't reach the screen.
    pub(crate) const fn take_failure(&mut self) -> Option<Refusal> {
        self.failure.take()
    }

    fn fail(&mut self, refusal: Refusal) {
        self.browser.run(Command::ShowLinkError(&refusal.message));
        self.failure = Some(refusal);
    }
}

/// Whether `link` contains a whole file that `known` doesn't.
fn has_new_file(link: &Link, known: &Link) -> bool {
    let base = &link.origin.base;
    base.is_file() && !base.is_variant_of(&known.origin.base)
        || link.hardware_files().iter().any(|hardware| !known.hardware_files().contains(hardware))
}

/// The resources that opening a link changes.
#[derive(SystemParam)]
pub(super) struct LinkTargets<'w, 's> {
    simulation: ResMut<'w, Simulation>,
    labs: ResMut<'w, Labs>,
    comparison: ResMut<'w, Comparison>,
    planning: ResMut<'w, Planning>,
    forecast: ResMut<'w, Forecast>,
    presenter: ResMut<'w, Presenter>,
    scripting: ResMut<'w, Scripting>,
    page: Res<'w, Page>,
    commands: Commands<'w, 's>,
}

impl LinkTargets<'_, '_> {
    fn take_run(&mut self, pending: PendingLink, request: &Request) {
        let Some(opening) = pending.opening else {
            return debug_assert!(false, "a link is ready without a run");
        };
        // A lab has filled in the display.
        let Link { display, compared, what_if, forecast, draft, .. } = opening.link.clone();
        let session = self.simulation.take_link(opening);
        self.simulation.has_dropped_demand |= request.has_dropped_demand;
        self.simulation.scene_builder.color_by(display.colors.unwrap_or(Display::COLORS));
        self.labs.take_link(pending.lab, session, self.simulation.run_id);
        if let Some(case) = pending.case {
            self.labs.investigate(case, &self.simulation);
        }
        self.comparison.take_link(compared);
        self.forecast.take_link(forecast);
        if let Some(draft) = draft {
            self.scripting.state.take_draft(draft);
            // Otherwise a reload would put the link's text over later edits.
            address::mark_stale();
        }
        let has_builder = what_if.is_some();
        self.planning.take_link(what_if);
        self.commands.queue(move |world: &mut World| {
            navigation::follow_run(world);
            world.resource_mut::<Page>().options.take_link(&display);
            let camera = display.camera.unwrap_or(Camera::Home);
            for event in [
                Navigate::ShowPage(None),
                Navigate::Linked(Box::new(display)),
                Navigate::ShowBuilder(has_builder),
            ] {
                navigation::navigate(world, event);
            }
            world.write_message(LookAt::Linked(camera));
        });
    }

    /// Goes to the link's page or demonstration, or back to an earlier location.
    fn move_to(&mut self, request: Request) -> Arrival {
        let Request { link, returns_to, arrival, keeps_run, .. } = request;
        let is_lesson = link.questions || matches!(link.origin.base, Base::Incident(_));
        let presentation = match &returns_to {
            Some((location, _)) => location.presentation(),
            None => {
                link.present.map(|presentation| if is_lesson { Presentation::Menu } else { presentation })
            }
        };
        if let Some(presentation) = presentation {
            self.presenter.request(presentation, link.slide);
        }
        if let Some((location, camera)) = returns_to {
            self.commands.navigate(Navigate::Restore(Box::new(location)));
            if let Some(camera) = camera {
                self.commands.write_message(LookAt::Linked(camera));
            }
            return arrival;
        }
        if keeps_run {
            let page = link.page.filter(|_| self.page.options.controls == Controls::Full);
            [Navigate::ShowBuilder(false), Navigate::ShowReplayCheck(false), Navigate::ShowPage(page)]
                .into_iter()
                .for_each(|event| self.commands.navigate(event));
        }
        // A link from the history also leaves the presenter view, but opening a lab doesn't.
        let keeps_slides = self.page.has_slides() && (!arrival.has_entry || is_lesson || keeps_run);
        self.commands
            .navigate(Navigate::Presenting(presentation.or(keeps_slides.then_some(Presentation::Menu))));
        arrival
    }
}

pub(super) fn begin(opener: NonSend<Opener>, mut commands: Commands) {
    if !matches!(opener.state, State::Idle) {
        commands.switch_to(LinkState::Opening);
    }
}

pub(super) fn work(mut opener: NonSendMut<Opener>, browser: Res<Browser>, mut shown: LinkTargets) {
    let (request, mut pending) = match std::mem::take(&mut opener.state) {
        State::Requested(request) if request.keeps_run => {
            opener.arrival = Some(shown.move_to(*request));
            address::mark_stale();
            return shown.commands.switch_to(LinkState::Idle);
        }
        State::Requested(request) => {
            let link = Link::clone(&request.link);
            (request, Box::new(PendingLink::new(link, &shown.simulation, &mut shown.labs, &browser)))
        }
        State::Working(request, pending) => (request, pending),
        State::Idle | State::Dropped => {
            forget_address(&browser, &shown.simulation);
            return shown.commands.switch_to(LinkState::Idle);
        }
    };
    match pending.advance(&browser, &mut shown.simulation, &mut shown.labs, &mut opener.holds_first_picture) {
        Ok(Outcome::Pending) => return opener.state = State::Working(request, pending),
        Ok(Outcome::Ready) => {
            if !request.is_private {
                opener.linked = Link::clone(&request.link);
            }
            shown.take_run(*pending, &request);
            opener.arrival = Some(shown.move_to(*request));
            browser.run(Command::ShowLinkError(""));
        }
        Ok(Outcome::Cancelled) => {
            opener.failure = Some(Refusal::new("link", "The user canceled loading the link."));
            if request.arrival.has_entry && !shown.simulation.is_placeholder {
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
    shown.commands.switch_to(LinkState::Idle);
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
