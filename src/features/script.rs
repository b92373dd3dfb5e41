//! Connects Write a scheduler with its editor, which is HTML, with its web worker, and with the run.

use bevy::prelude::*;
use bevy_window::Window;
use serde_json::{Value, json};
use switchyard_cluster3d::shapes::{CurrentScene, Selected};
use switchyard_controls::intent::ScriptIntent;
use switchyard_controls::location::Tool;
use switchyard_engine::compare::scoreboard::{CustomError, Scorer};
use switchyard_lessons::lab::Session;
use switchyard_panels::EditorRoom;
use switchyard_view::script::{Effect, ScriptState, Setting, sample};

use crate::app::Lessons;
use crate::driver::Simulation;
use crate::features::Routed;
use crate::features::labs::Labs;
use crate::features::script_replay::Following;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContext, EguiPostUpdateSet};
use crate::platform::worker::Worker;
use crate::state::extras::StateExtras;
use crate::state::messages::{IntentMessage, Notice};
use crate::state::modes::LinkState;
use crate::state::page::Page;
use crate::state::redraw::RedrawState;

#[derive(Resource, Default)]
pub(crate) struct Scripting {
    pub(crate) state: ScriptState,
    /// Where the last drawing left room for the editor.
    pub(crate) room: Option<EditorRoom>,
    /// The scoring worker, and whether a reply is pending. An idle one is kept, because it knows the jobs and the rivals' scores.
    worker: Option<(Worker<Scorer>, bool)>,
    /// The revision that the browser shows.
    shown: Option<u32>,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<ScriptIntent>>();
    app.insert_resource(Scripting::default()).add_plugins(crate::features::script_replay::plugin);
    // Before the driver's turn, so that the cluster has a script in the same frame as the scoreboard.
    let update = update.after(crate::features::labs::Directing).run_if(in_state(LinkState::Idle));
    app.add_systems(Lessons, update);
    app.add_systems(PostUpdate, place_editor.in_set(EguiPostUpdateSet::PostProcessOutput));
}

fn update(
    mut scripting: ResMut<Scripting>,
    (simulation, labs, page, browser): (Res<Simulation>, Res<Labs>, Res<Page>, Res<Browser>),
    (mut following, mut notices): (NonSendMut<Following>, MessageWriter<Notice>),
    mut requests: MessageReader<Routed<ScriptIntent>>,
    (mut intents, mut commands): (MessageWriter<IntentMessage>, Commands),
    (mut redraw, mut extras): (ResMut<RedrawState>, ResMut<StateExtras>),
) {
    let Scripting { state, worker, shown, .. } = &mut *scripting;
    extras.set("script", || if shown.is_some() { state.view() } else { Value::Null });
    if simulation.is_placeholder || page.is_in_replay() || !labs.is_settled(simulation.run_id) {
        return;
    }
    let session = labs.session(simulation.run_id);
    let task = session.and_then(|session| crate::features::classroom::task(session, &browser));
    let position = session.and_then(challenge_position).unwrap_or_default();
    let is_open = page.shows(Tool::Script);
    let (run, source, world) = (simulation.run_id, &simulation.source, simulation.world());
    let setting = Setting { run, source, world, task: task.as_ref(), position, is_open };
    let mut effects = state.follow(setting);
    for Routed(intent) in requests.read() {
        effects.extend(state.apply(intent, setting));
    }
    // A reply is out of date if the state has asked for something else in this frame.
    if effects.is_empty()
        && let Some((port, is_busy)) = worker
        && let Some(reply) = port.receive()
    {
        *is_busy = false;
        worker.take_if(|_| reply.is_err());
        effects = state.receive(reply.unwrap_or_else(|problem| Err(CustomError::new(problem))));
    }
    for effect in effects {
        match effect {
            Effect::Score(entry) => {
                let idle = worker.take().filter(|(_, is_busy)| !is_busy);
                let port = idle.map_or_else(|| Worker::start(&browser, source), |(port, _)| port);
                port.send(&entry);
                *worker = Some((port, true));
            }
            Effect::Follow(follow) => {
                notices.write_batch(following.begin(*follow, &simulation, &mut commands).err());
            }
            Effect::Cancel => *worker = None,
            Effect::Send(intent) => drop(intents.write(IntentMessage(intent))),
        }
    }
    if (is_open || shown.is_some()) && shown.replace(state.revision()) != Some(state.revision()) {
        browser.run(Command::ShowScript(&state.view().to_string()));
        redraw.wake();
    }
}

fn challenge_position(session: &Session) -> Option<(usize, usize)> {
    let lab = session.lab();
    let index = lab.challenge_steps().position(|step| step == session.step_id())?;
    Some((index + 1, lab.challenge_steps().count()))
}

/// Positions the editor. This runs after the panels and dialogs have been drawn, because a dialog may block it.
fn place_editor(
    mut context: Single<&mut EguiContext>,
    window: Single<&Window>,
    (scripting, scene, selected, browser): (Res<Scripting>, Res<CurrentScene>, Res<Selected>, Res<Browser>),
    mut told: Local<Value>,
) {
    let scale = window.scale_factor() / window.resolution.base_scale_factor();
    let in_pixels = |rect: egui::Rect| {
        [rect.left(), rect.top(), rect.width(), rect.height()].map(|length| (length * scale).round() as i32)
    };
    let place = scripting.room.map_or(Value::Null, |room| {
        let is_blocked = context.get_mut().memory(|memory| memory.top_modal_layer().is_some());
        let sample = sample(&scene.0, selected.thing()).unwrap_or_default();
        json!({
            "box": in_pixels(room.rect),
            "corner": room.corner.map(|size| [size.x * scale, size.y * scale]),
            "has_bar": room.has_bar,
            "is_blocked": is_blocked,
            "sample": sample,
        })
    });
    if *told != place {
        browser.run(Command::PlaceScript(&place.to_string()));
        *told = place;
    }
}
