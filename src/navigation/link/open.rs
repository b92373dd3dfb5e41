//! Opens the link that has been asked for, and hands its parts to the run and the features.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_cluster3d::camera::LookAt;
use switchyard_controls::location::Navigate;
use switchyard_link::{Base, Camera, Display, Link, Presentation};
use switchyard_view::embed::Controls;
use switchyard_view::host::Refusal;

use super::pending::{Outcome, PendingLink};
use crate::driver::Simulation;
use crate::features::cluster_builder::Planning;
use crate::features::compare::Comparison;
use crate::features::forecast::Forecast;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::features::script::Scripting;
use crate::navigation;
use crate::platform::browser::{Browser, Command};
use crate::state::link::{Arrival, Opener, OpenerState, Request, address, refusal};
use crate::state::messages::Notice;
use crate::state::modes::{LinkState, SwitchState};
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

const OMITS_SCRIPT: &str = "This link leaves out the sender's script, so this run differs from theirs.";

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
        let Link { display, compared, what_if, forecast, draft, omits_script, .. } = opening.link.clone();
        let session = self.simulation.take_link(opening);
        if request.link.is_embedded {
            self.simulation.credit_author();
            if request.link.replay && self.page.options.controls != Controls::Full {
                self.simulation.play_excerpt(&request.link);
            }
        }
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
        if omits_script {
            self.commands.write_message(Notice(OMITS_SCRIPT.to_owned()));
        }
        let has_builder = what_if.is_some();
        self.planning.take_link(what_if.or_else(|| request.question.clone()));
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
        if keeps_run || link.page.is_some() {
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
    if !matches!(opener.state, OpenerState::Idle) {
        commands.switch_to(LinkState::Opening);
    }
}

/// The work on the link that is being opened. It is not `Send`, because a replay that it runs may hold a callback.
#[derive(Default)]
pub(super) struct Progress(Option<Box<PendingLink>>);

pub(super) fn work(
    mut opener: NonSendMut<Opener>,
    mut progress: NonSendMut<Progress>,
    browser: Res<Browser>,
    mut shown: LinkTargets,
) {
    let (request, mut pending) = match (std::mem::take(&mut opener.state), progress.0.take()) {
        (OpenerState::Requested(request), _) if request.keeps_run => {
            opener.arrival = Some(shown.move_to(*request));
            address::mark_stale();
            return shown.commands.switch_to(LinkState::Idle);
        }
        (OpenerState::Requested(request), _) => {
            let link = Link::clone(&request.link);
            (request, Box::new(PendingLink::new(link, &shown.simulation, &mut shown.labs, &browser)))
        }
        (OpenerState::Working(request), Some(pending)) => (request, pending),
        _ => {
            forget_address(&browser, &shown.simulation);
            return shown.commands.switch_to(LinkState::Idle);
        }
    };
    match pending.advance(&browser, &mut shown.simulation, &mut shown.labs, &mut opener.holds_first_picture) {
        Ok(Outcome::Pending) => {
            (opener.state, progress.0) = (OpenerState::Working(request), Some(pending));
            return;
        }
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
