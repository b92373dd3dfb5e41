//! What the page may call: act as a visitor would, and look at the state.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

use std::cell::{Cell, RefCell};
use std::sync::Arc;

use bevy::prelude::*;
use serde::Serialize;
use switchyard_actions::policy::policy_wanted;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::shapes::Selected;
use switchyard_controls::intent::{ImportIntent, Intent};
use switchyard_model::SimTime;
use switchyard_raft::Role;
use switchyard_sim::Agent;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_view::import::{FileRow, ImportView};

use crate::app::{AppSystems, InputSource};
use crate::driver::Simulation;
use crate::features::labs::Labs;
use crate::platform::frames::{REQUESTED_FRAMES, request_frames};
use crate::state::extras::{IS_SCRIPTED, StateExtras, WATCHED};
use crate::state::messages::{IntentMessage, Notice};

thread_local! {
    static INTENTS: RefCell<Vec<Intent>> = const { RefCell::new(Vec::new()) };
    static STOP_AT: Cell<Option<f64>> = const { Cell::new(None) };
    static SEEK: Cell<Option<f64>> = const { Cell::new(None) };
    static STATE: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Serializing the state is expensive, so it stops this many frames after the last request.
const FRAMES_WATCHED: u32 = REQUESTED_FRAMES;

/// Sends an intent as JSON, such as `"kill_leader"` or `{"set_speed":60}`. Returns an error message if it is invalid.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_act(intent: &str) -> Option<String> {
    request_frames();
    IS_SCRIPTED.set(true);
    match serde_json::from_str(intent) {
        Ok(intent) => {
            INTENTS.with_borrow_mut(|intents| intents.push(intent));
            None
        }
        Err(error) => Some(format!("{intent} is not a valid intent: {error}")),
    }
}

/// Pauses at this time, in microseconds since the start.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_stop_at(micros: f64) {
    request_frames();
    IS_SCRIPTED.set(true);
    STOP_AT.set(Some(micros));
}

/// Fast-forwards to this time, in microseconds since the start.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_seek(micros: f64) {
    request_frames();
    IS_SCRIPTED.set(true);
    SEEK.set(Some(micros));
}

/// The previous frame's state as JSON. If it hasn't been requested recently, it is empty until the next frame.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_state() -> String {
    request_frames();
    IS_SCRIPTED.set(true);
    WATCHED.set(FRAMES_WATCHED);
    STATE.with_borrow(String::clone)
}

/// Internal: draws a chart for `web/shell/script/chart.mjs`.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn switchyard_chart(request: &str) -> Option<String> {
    switchyard_view::script::draw_chart(request)
}

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, take_intents.in_set(InputSource::Scripts));
    app.add_systems(Update, publish.after(AppSystems::Publish));
    app.insert_resource(StateExtras::default());
}

fn take_intents(
    mut simulation: ResMut<Simulation>,
    (mut intents, mut labs): (MessageWriter<IntentMessage>, ResMut<Labs>),
    mut scripted: Local<bool>,
) {
    // Hold requests until the initial link's run is ready.
    if simulation.is_placeholder {
        return;
    }
    let mut waits = simulation.imports.is_busy();
    for intent in INTENTS.take() {
        // What follows a file, or the start of its run, is meant for that run.
        if waits && intent != Intent::Import(ImportIntent::Cancel) {
            INTENTS.with_borrow_mut(|later| later.push(intent));
            continue;
        }
        waits |= match intent {
            Intent::RunImported { fleet } => {
                simulation.imports.import.source(fleet, 0).is_some_and(|source| !source.is_loaded())
            }
            Intent::Import(_) => true,
            _ => false,
        };
        labs.is_restart_scripted |= intent == Intent::SameStartAgain && labs.view().is_some();
        intents.write(IntentMessage(intent));
    }
    if waits {
        return;
    }
    let moment = |micros: f64| (micros >= 0.0).then(|| SimTime::from_micros(micros as u64));
    let [stop_at, seek] = [STOP_AT.take(), SEEK.take()].map(|asked| asked.map(moment));
    // The initial run opens after time zero. Restart it if a script's first target time is earlier.
    if let Some(first) = [stop_at, seek].into_iter().flatten().flatten().min()
        && !std::mem::replace(&mut *scripted, true)
        && first < FIRST_MOMENT
        && simulation.run_id == 0
        && simulation.world().interventions().is_empty()
    {
        simulation.rewind_to_start();
    }
    let playback = &mut simulation.playback;
    stop_at.into_iter().for_each(|at| playback.set_stop(at));
    seek.into_iter().for_each(|at| playback.set_fast_forward(at));
}

#[derive(Serialize)]
struct State<'a> {
    scenario: &'a str,
    seed: u64,
    now_micros: u64,
    playing: bool,
    speed: f64,
    reached: f64,
    /// Computed only while paused, since it is expensive and otherwise immediately stale.
    digest: Option<String>,
    leader: Option<char>,
    term: Option<u64>,
    replicas: Vec<ReplicaState>,
    nodes: Vec<NodeState<'a>>,
    pending: u32,
    running: u32,
    finished: u32,
    requeued: u32,
    backfilled: u32,
    jobs: usize,
    submitted: u32,
    accepted: usize,
    unanswered: usize,
    busy: u32,
    units: u32,
    backfill: bool,
    policy: Arc<str>,
    policy_asked: Arc<str>,
    partitions: usize,
    violations: Vec<&'a str>,
    done: bool,
    waiting: Vec<(u64, String)>,
    import: Option<&'a ImportView>,
    files: &'a [FileRow],
    /// The fraction read so far, while files are loading.
    reading: Option<f32>,
    selected: Option<Thing>,
    notice: &'a str,
    frames: u64,
    #[serde(flatten)]
    extras: &'a serde_json::Map<String, serde_json::Value>,
}

#[derive(Serialize)]
struct ReplicaState {
    name: char,
    up: bool,
    role: Option<&'static str>,
    term: u64,
    commit: u64,
    last: u64,
    applied: u64,
}

#[derive(Serialize)]
struct NodeState<'a> {
    name: &'a str,
    up: bool,
    fenced: bool,
    state: Option<switchyard_sim::NodeState>,
    running: usize,
}

/// Number of pending jobs whose reasons are reported.
const WAITING_TOLD: usize = 5;

fn publish(
    simulation: Res<Simulation>,
    selected: Res<Selected>,
    mut notices: MessageReader<Notice>,
    extras: Res<StateExtras>,
    mut last_notice: Local<String>,
    mut frames: Local<u64>,
) {
    *frames += 1;
    if let Some(Notice(words)) = notices.read().last() {
        last_notice.clone_from(words);
    }
    let Some(watched) = WATCHED.get().checked_sub(1) else { return };
    WATCHED.set(watched);
    if watched == 0 {
        STATE.with_borrow_mut(String::clear);
        return;
    }
    let world = simulation.world();
    let counts = world.counts();
    let leader = world.leader();
    let waiting = world.plan().map(|plan| plan.waiting.as_slice()).unwrap_or_default();
    let state = State {
        scenario: &simulation.source.scenario.name,
        seed: world.seed(),
        now_micros: world.now().as_micros(),
        playing: simulation.playback.is_playing(),
        speed: simulation.playback.speed(),
        reached: simulation.playback.reached(),
        digest: (!simulation.playback.is_playing()).then(|| world.digest().to_string()),
        leader: leader.map(|(replica, _)| replica.id().letter()),
        term: leader.map(|(_, term)| term),
        replicas: world.replicas().iter().map(replica_state).collect(),
        nodes: world
            .fleet()
            .nodes()
            .iter()
            .zip(world.agents())
            .map(|(node, agent)| node_state(world, node, agent))
            .collect(),
        pending: counts.pending,
        running: counts.running,
        finished: counts.finished,
        requeued: counts.requeued,
        backfilled: counts.backfilled,
        jobs: world.jobs().len(),
        submitted: world.submitted(),
        accepted: world.cluster_state().jobs().len(),
        unanswered: world.login().unanswered(),
        busy: world.busy_units(),
        units: world.units(),
        backfill: world.setting().backfill,
        policy: world.policy().name,
        policy_asked: policy_wanted(world),
        partitions: world.network().partitions().len(),
        violations: world.violations().iter().map(|violation| violation.seen.as_str()).collect(),
        done: world.is_done(),
        waiting: waiting
            .iter()
            .take(WAITING_TOLD)
            .map(|waiting| (waiting.job.0, waiting.reason.to_string()))
            .collect(),
        import: simulation.imports.import.report(),
        files: simulation.imports.import.rows(),
        reading: simulation.imports.progress().map(|(share, _)| share),
        selected: selected.thing(),
        notice: &last_notice,
        frames: *frames,
        extras: &extras.0,
    };
    let json = serde_json::to_string(&state).unwrap_or_default();
    STATE.with_borrow_mut(|kept| *kept = json);
}

fn replica_state(replica: &switchyard_sim::Replica) -> ReplicaState {
    let status = replica.raft().map(switchyard_raft::RawNode::status);
    ReplicaState {
        name: replica.id().letter(),
        up: replica.is_up(),
        role: status.as_ref().map(|status| match status.role {
            Role::Follower => "follower",
            Role::PreCandidate => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Leader => "leader",
        }),
        term: status.as_ref().map_or(0, |status| status.term),
        commit: status.as_ref().map_or(0, |status| status.commit),
        last: status.as_ref().map_or(replica.disk().durable_index(), |status| status.last_index),
        applied: replica.applied(),
    }
}

fn node_state<'a>(
    world: &switchyard_sim::World,
    node: &'a switchyard_model::Node,
    agent: &Agent,
) -> NodeState<'a> {
    NodeState {
        name: &node.name,
        up: agent.is_up(),
        fenced: agent.is_fenced(),
        state: world.node_state(node.id),
        running: agent.running().count(),
    }
}
