//! Carries out a host page's requests, one at a time, and reports to it. `web/shell/messages.mjs` checks and queues them.

use bevy::prelude::*;
use switchyard_actions::host::{EventCursor, PageState, State as HostState};
use switchyard_cluster3d::shapes::Selected;
use switchyard_controls::intent::Intent;
use switchyard_sim::World as SimWorld;
use switchyard_view::host::{Refusal, Request};

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::platform::browser::{Browser, Command};
use crate::state::link;
use crate::state::link::Opener;
use crate::state::messages::{IntentMessage, TimeJump};
use crate::state::modes::LinkState;
use crate::state::page::Page;

/// When to reply to the pending request.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Due {
    ThisFrame,
    OnArrival,
}

#[derive(Resource, Default)]
struct Host {
    answer: Option<Due>,
    events: EventCursor,
    /// The run number in the previous frame, or `None` if it was seeking.
    steady_run: Option<u64>,
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Host::default());
    // Take requests before a dropped file can replace the run, since `has_own_files` reflects the previous frame.
    app.add_systems(Update, (take.before(AppSystems::Input), tell.after(AppSystems::Publish)));
}

/// The world, unless it comes from a user's file.
fn public_world(simulation: &Simulation) -> Option<&SimWorld> {
    (!link::has_own_files()).then(|| simulation.world())
}

/// If the scene covers the cluster, a command is tried on the scene's steps instead.
fn admit<'a>(line: &'a str, simulation: &Simulation) -> Result<Request<'a>, Refusal> {
    if let Some(steps) = simulation.steps()
        && let Some(Request::Act(intent)) = Request::read(line)
        && let Some(result) = steps.dry_run(&intent.clone().into())
    {
        return result.map(|()| Request::Act(intent)).map_err(|why| Refusal::new("refused", &why));
    }
    Request::admit(line, public_world(simulation))
}

fn take(
    browser: Res<Browser>,
    mut host: ResMut<Host>,
    mut opener: NonSendMut<Opener>,
    mut simulation: ResMut<Simulation>,
    page: Res<Page>,
    mut intents: MessageWriter<IntentMessage>,
) {
    let Some(line) = browser.take_host_request() else { return };
    // This request replaces the one under way, even if it is refused.
    if host.answer == Some(Due::OnArrival) {
        simulation.playback.cancel_goal();
        opener.cancel();
    }
    let due = admit(&line, &simulation).and_then(|request| match request {
        Request::State => Ok(Due::ThisFrame),
        Request::Act(intent) => {
            intents.write(IntentMessage(intent));
            Ok(Due::ThisFrame)
        }
        Request::Captions(on) => {
            if on != page.options.captions() {
                intents.write(IntentMessage(Intent::ToggleCaptions));
            }
            Ok(Due::ThisFrame)
        }
        Request::Seek(at) => {
            simulation.go_to(at);
            Ok(Due::OnArrival)
        }
        Request::Open(fragment) => opener.open(fragment).map(|()| Due::OnArrival),
    });
    host.answer = due
        .inspect_err(|refusal| {
            browser.run(Command::RefuseHostRequest(refusal));
        })
        .ok();
}

fn tell(
    browser: Res<Browser>,
    mut host: ResMut<Host>,
    mut opener: NonSendMut<Opener>,
    simulation: Res<Simulation>,
    selected: Res<Selected>,
    mut jumps: MessageReader<TimeJump>,
    link_state: Res<State<LinkState>>,
) {
    let (world, playback) = (public_world(&simulation), &simulation.playback);
    let is_under_way = *link_state == LinkState::Opening || playback.goal().is_some();
    let seeking = is_under_way || playback.is_playing() && playback.fast_forward_target().is_some();
    let mut jumped = host.steady_run != Some(simulation.run_id) || host.answer == Some(Due::OnArrival);
    // Unlike captions, the host receives events during `RunTo`, since it needs the event that ends it.
    jumped |= jumps.read().filter(|jump| !matches!(jump, TimeJump::RunTo | TimeJump::Undo)).count() > 0;
    host.steady_run = (!seeking).then_some(simulation.run_id);
    if jumped || seeking {
        host.events.skip(simulation.world());
    }
    if let Some(mut refusal) = opener.take_failure() {
        host.answer = None;
        // Use a generic message, since the real error could quote a dropped file.
        if simulation.imports.import.revision() > 0 {
            refusal = Refusal::new("link", "The link can't be opened.");
        }
        browser.run(Command::RefuseHostRequest(&refusal));
    }
    let is_answer = host.answer.take_if(|due| *due == Due::ThisFrame || !seeking).is_some();
    if is_answer || browser.is_host_report_due() {
        let (playing, speed) = (playback.is_playing(), playback.speed());
        let shown =
            PageState { playing, speed, seeking, link: &link::fragment(), selected: selected.thing() };
        let events = world.map(|world| host.events.take(world)).unwrap_or_default();
        let state = serde_json::to_string(&HostState::of(world, &shown)).unwrap_or_default();
        let events = serde_json::to_string(&events).unwrap_or_default();
        browser.run(Command::ReportToHost { state: &state, events: &events, is_answer });
    }
}
