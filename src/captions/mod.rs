//! Captions over the scene: follows the world by the wall clock, and notices when time jumps.

mod draw;
mod explain;

use bevy::prelude::*;
use switchyard_model::SimTime;
use switchyard_view::captions::{Caption, Narrator, Topic, Viewing, ring_caption, ringed};
use switchyard_view::intent::Intent;
use switchyard_view::scene_state::Thing;

pub(crate) use self::draw::Drawn;
use self::explain::Explanation;
use crate::app::AppSystems;
use crate::baseline::Baseline;
use crate::camera::CloseUp;
use crate::driver::{IntentMessage, Simulation};
use crate::panels::Page;
use crate::redraw::RedrawState;
use crate::scene::{CurrentScene, Hovered, ReducedMotion, Ringed, Selected};

/// The world is looked at this often, in seconds.
const EVERY: f64 = 0.1;
/// A longer time between two frames was not spent reading: the tab was hidden.
const LONGEST_FRAME: f64 = 1.0;

/// Things that the scene points at, with their words. They show with captions off, too.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Pointer(pub Vec<(Thing, String)>);

/// What captions have for a screen reader: each text is sent once, as it appears.
#[derive(Message, Clone, Debug)]
pub(crate) struct Captioned(pub String);

#[derive(Resource, Default)]
struct Captions {
    narrator: Narrator,
    /// All that get a bubble, the most important first.
    shown: Vec<Caption>,
    /// How many the page has room for.
    room: usize,
}

/// Whether this frame is on its way to a moment that a link or a host has asked for. It may arrive within the frame.
#[derive(Resource, Default)]
pub(crate) struct Jumping(pub bool);

/// Where the run stood in a frame.
#[derive(Clone, Copy, PartialEq)]
struct Position {
    /// The run, and its course of events.
    course: (u64, usize),
    now: SimTime,
    interventions: usize,
    is_placeholder: bool,
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Pointer>().init_resource::<Captions>().init_resource::<Explanation>();
    app.add_message::<Captioned>().add_plugins(draw::plugin);
    app.init_resource::<Jumping>();
    app.add_systems(Update, note_goal.after(AppSystems::Decide).before(AppSystems::Simulate));
    let systems = (notice_jumps, explain::answer, explain::hover, narrate).chain();
    app.add_systems(Update, systems.after(AppSystems::Mirror).before(AppSystems::Present));
}

fn note_goal(simulation: Res<Simulation>, mut jumping: ResMut<Jumping>) {
    jumping.0 = simulation.playback.goal.is_some();
}

/// Captions don't outlive a jump in time, and make way for what follows an act.
fn notice_jumps(
    (simulation, jumping): (Res<Simulation>, Res<Jumping>),
    mut intents: MessageReader<IntentMessage>,
    mut before: Local<Option<Position>>,
    mut captions: ResMut<Captions>,
) {
    let (world, playback) = (simulation.world(), &simulation.playback);
    let (mut asked, mut seeks) = (false, jumping.0);
    for IntentMessage(intent) in intents.read() {
        asked = true;
        seeks |=
            matches!(intent, Intent::Seek { .. } | Intent::GoLive | Intent::RunTo(_) | Intent::SwapBaseline);
    }
    let now = Position {
        course: (simulation.run, simulation.time.history().current()),
        now: world.now(),
        interventions: world.interventions().len(),
        is_placeholder: simulation.is_placeholder,
    };
    let Some(before) = before.replace(now) else { return };
    let hurries = playback.seek.is_some() && now.now != before.now;
    if seeks || before.is_placeholder || hurries || now.course != before.course || now.now < before.now {
        captions.narrator = Narrator::default();
        captions.shown.retain(|caption| caption.topic <= Topic::Pointer);
    } else if asked && now.interventions != before.interventions {
        captions.narrator.interrupt();
    }
}

fn narrate(
    (simulation, scene, baseline): (Res<Simulation>, Res<CurrentScene>, Res<Baseline>),
    (page, pointer, explanation): (Res<Page>, Res<Pointer>, Res<Explanation>),
    (hovered, selected, reduced): (Res<Hovered>, Res<Selected>, Res<ReducedMotion>),
    time: Res<Time<Real>>,
    mut last: Local<f64>,
    mut captions: ResMut<Captions>,
    (mut rings, mut close_up, mut redraw): (ResMut<Ringed>, ResMut<CloseUp>, ResMut<RedrawState>),
    mut spoken: MessageWriter<Captioned>,
) {
    let now = time.elapsed_secs_f64();
    if now - *last < EVERY {
        return;
    }
    let wall_secs = (now - std::mem::replace(&mut *last, now)).min(LONGEST_FRAME);
    let (world, playback) = (simulation.world(), &simulation.playback);
    let ringed = baseline.view().map(|view| ringed(&scene.0, &view.started_there)).unwrap_or_default();
    let rings_changed = rings.set_if_neq(Ringed(ringed.iter().map(|(block, _)| block.job).collect()));

    let mut shown: Vec<Caption> = explanation.caption(&scene.0).into_iter().collect();
    let pointed =
        pointer.0.iter().filter(|(thing, _)| switchyard_view::selection::visible(world, *thing).is_ok());
    shown.extend(pointed.map(|(thing, words)| Caption::pointer(*thing, words)));
    let is_busy = !shown.is_empty() || !pointer.0.is_empty();
    let hurries = playback.playing && playback.seek.is_some_and(|goal| goal > world.now());
    if page.0.captions() && !hurries && playback.goal.is_none() {
        // Close up, the racks are only a backdrop and may be covered.
        let room = if close_up.0 { captions.room.max(2) } else { captions.room };
        let most = room.saturating_sub(shown.len()).max(1);
        let viewing =
            Viewing { speed: playback.playing.then_some(playback.pace), most, only_urgent: is_busy };
        let chosen = hovered.0.or(selected.thing());
        let compared = baseline.view().filter(|_| captions.narrator.phases().is_none());
        if compared.is_none() {
            captions.narrator.forget(Topic::Baseline);
        }
        let ring = compared.and_then(|view| ring_caption(&ringed, &view.label, chosen, world.now()));
        for new in captions.narrator.update(world, viewing, ring, wall_secs) {
            if new.is_spoken() {
                spoken.write(Captioned(new.text()));
            }
        }
        shown.extend(captions.narrator.shown().cloned());
    } else {
        captions.narrator = Narrator::default();
    }

    let is_slow_motion = playback.playing && playback.pace < playback.speed;
    // A cut has to be seen as a whole.
    let follows_election =
        captions.narrator.phases().is_some() && !is_busy && !reduced.0 && !scene.0.is_cut();
    close_up.0 = follows_election && (is_slow_motion || close_up.0);
    if captions.shown != shown || rings_changed {
        captions.shown = shown;
        redraw.wake(now);
    }
}
