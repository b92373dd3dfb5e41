//! Connects the forecast with its web worker, the scene and the example.

use std::sync::Arc;

use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{FreeRect, Projection};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::ForecastIntent;
use switchyard_controls::location::{Navigate, Tool};
use switchyard_inputs::input_file::InputFile;
use switchyard_link::{ForecastQuestion, Origin, SAMPLE_SNAPSHOT};
use switchyard_view::announce::Topic;
use switchyard_view::forecast::{EXAMPLE, ForecastState, ForecastView, Forecaster, SCRIPT, SCRIPT_NAME};
use switchyard_view::layout::pick::bounds_of;
use switchyard_view::scenes::ScenePanel;

use crate::app::{AppSystems, Drawing};
use crate::driver::Simulation;
use crate::features::Routed;
use crate::features::labs::fetch;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::platform::worker::Worker;
use crate::state::display::{Observed, OnPage};
use crate::state::extras::StateExtras;
use crate::state::link;
use crate::state::link::has_own_files;
use crate::state::messages::{Announce, Notice, Picked};
use crate::state::modes::{Forecasting, SwitchState};
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

#[derive(Resource, Default)]
pub(crate) struct Forecast {
    state: ForecastState,
    pub(crate) view: Arc<ForecastView>,
    /// Increases whenever the view changes.
    pub(crate) revision: u32,
    /// Whether the visitor has asked about anything, or the first pending job has been selected for them.
    has_subject: bool,
    worker: Option<Worker<Forecaster>>,
    /// The scene's run, branch and action count, and whether its time has advanced.
    followed: Option<(u64, usize, usize, bool)>,
    selected: Option<Thing>,
    /// The question of a link that has just opened.
    linked: Option<ForecastQuestion>,
}

impl Forecast {
    /// The question for a link. The search may name a real user, so only the sample's is included.
    pub(crate) fn question(&self, is_sample: bool) -> ForecastQuestion {
        let find = if is_sample { self.view.find.clone() } else { String::new() };
        ForecastQuestion { find, changes: self.view.changes.clone() }
    }

    pub(crate) fn take_link(&mut self, question: ForecastQuestion) {
        *self = Forecast { linked: Some(question), ..default() };
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<ForecastIntent>>();
    app.insert_resource(Forecast::default());
    app.add_systems(OnExit(Forecasting::On), |mut now: ResMut<Forecast>| *now = Forecast::default());
    app.add_systems(
        EguiPrimaryContextPass,
        label_partitions.after(Drawing).run_if(in_state(Forecasting::On)),
    );
    let systems = (
        receive_sample,
        follow_snapshot,
        update.run_if(in_state(Forecasting::On)),
        idle.run_if(in_state(Forecasting::Off)),
    );
    app.add_systems(Update, systems.chain().in_set(AppSystems::Simulate));
}

/// Opens the sample snapshot. If that is already shown, it starts over at once: a script couldn't tell when another copy had
/// arrived, so its next intents would be lost.
pub(crate) fn open_sample(world: &mut World) {
    let run_id = world.resource::<Simulation>().run_id;
    let sample = Origin { base: SAMPLE_SNAPSHOT, ..default() };
    if link::shown().is_some_and(|run| run.run_id == run_id && run.link.origin == sample) {
        world.resource_mut::<Simulation>().reopen_snapshot();
        world.insert_resource(Forecast::default());
    } else {
        fetch::request(world.resource::<Browser>(), EXAMPLE);
    }
}

pub(crate) fn save_script(browser: &Browser) {
    browser.run(Command::Save { name: SCRIPT_NAME, mime: "text/x-shellscript", bytes: SCRIPT.as_bytes() });
}

fn receive_sample(mut notices: MessageWriter<Notice>, mut simulation: ResMut<Simulation>) {
    match fetch::take(EXAMPLE) {
        Some(Ok(bytes)) => simulation.open_snapshot(InputFile::new("example.txt", &bytes[..])),
        Some(Err(why)) => {
            let problem = format!("The sample can't be opened: {}.", why.message);
            simulation.imports.import.show_problem(&problem);
            notices.write(Notice(problem));
        }
        None => {}
    }
}

/// Starts a new forecast whenever the run has a different snapshot.
fn follow_snapshot(
    mut now: ResMut<Forecast>,
    (simulation, browser): (Res<Simulation>, Res<Browser>),
    mut commands: Commands,
) {
    let Some(live) = simulation.source.live() else {
        now.linked = None;
        commands.switch_to(Forecasting::Off);
        return;
    };
    if now.state.live().is_none_or(|known| !Arc::ptr_eq(known, live)) {
        let worker = Some(Worker::start(&browser, &simulation.source));
        *now = Forecast {
            state: ForecastState::new(Some(Arc::clone(live))),
            worker,
            linked: now.linked.take(),
            ..default()
        };
        commands.switch_to(Forecasting::On);
    }
}

/// Discards intents, which would otherwise apply to a snapshot that is opened later.
fn idle(mut intents: ResMut<Messages<Routed<ForecastIntent>>>, mut extras: ResMut<StateExtras>) {
    intents.clear();
    extras.set("now", || Value::Null);
}

fn update(
    now: ResMut<Forecast>,
    (simulation, page, mut commands): (Res<Simulation>, Res<Page>, Commands),
    (mut intents, mut picks): (MessageReader<Routed<ForecastIntent>>, MessageReader<Picked>),
    mut announcements: MessageWriter<Announce>,
    mut redraw: ResMut<RedrawState>,
    mut extras: ResMut<StateExtras>,
) {
    let (now, world) = (now.into_inner(), simulation.world());
    let (Some(live), Some(worker)) = (simulation.source.live(), &now.worker) else {
        debug_assert!(false, "a forecast needs a snapshot and a worker");
        return;
    };
    let has_moved = world.now() > live.initial.at;
    let scene = (simulation.run_id, simulation.timeline().branch(), world.interventions().len(), has_moved);
    let mut changed = now.followed.replace(scene) != Some(scene);
    if changed {
        now.state.follow_scene(world.interventions(), has_moved);
    }
    changed |= now.state.set_price(world.price());
    let mut selects = std::mem::replace(&mut now.selected, page.selected()) != page.selected();
    selects |= picks.read().filter(|pick| pick.replaces_selection).count() > 0;
    let mut news = None;
    if let Some(ForecastQuestion { find, changes }) = now.linked.take() {
        now.has_subject |= !find.is_empty();
        for intent in changes.into_iter().map(ForecastIntent::Try).chain([ForecastIntent::Find(find)]) {
            news = now.state.apply(&intent).or(news);
        }
    }
    for Routed(intent) in intents.read() {
        news = now.state.apply(intent);
        changed = true;
        // The search decides which job the answer is about.
        if matches!(intent, ForecastIntent::Find(_)) && !selects {
            (now.selected, now.has_subject) = (None, true);
            commands.navigate(Navigate::Preselect(None));
        }
    }
    match now.selected {
        Some(Thing::Job(job)) if selects => now.state.select(Some(job)),
        None if selects => now.state.select(None),
        // Selecting a node keeps the job, so that the effect of a drain on it can be read.
        _ => {}
    }
    if let Some(reply) = worker.receive() {
        (news, changed) = (news.or(now.state.receive(reply)), true);
    }
    now.has_subject |= selects;
    if changed
        && !now.has_subject
        && page.shows(Tool::Forecast)
        && let Some(first) = now.state.view().answer.and_then(|answer| answer.first_pending_job())
    {
        (now.selected, now.has_subject) = (Some(Thing::Job(first)), true);
        commands.navigate(Navigate::Preselect(now.selected));
        now.state.select(Some(first));
    }
    announcements.write_batch(news.map(|words| Announce(Topic::Answer, words)));
    if changed || selects {
        now.state.request().into_iter().for_each(|question| worker.send(question));
        now.view = Arc::new(ForecastView { is_sample: !has_own_files(), ..now.state.view() });
        now.revision += 1;
        redraw.wake();
    }
    extras.set("now", || exported(&now.view).unwrap_or_default());
}

fn label_partitions(
    mut contexts: EguiContexts,
    (observed, scene, projection, free): (Res<Observed>, Res<CurrentScene>, Res<Projection>, Res<FreeRect>),
) -> Result {
    let (Some(ScenePanel::Forecast(forecast)), Some(free)) = (&observed.scene.panel, free.0) else {
        return Ok(());
    };
    let free = egui::Rect::from_x_y_ranges(free.min.x..=free.max.x, free.min.y..=free.max.y);
    let painter = contexts.ctx_mut()?.layer_painter(egui::LayerId::background());
    let on_page = |rack| {
        let corners: Option<Vec<_>> = bounds_of(&scene.0, Thing::Rack(rack))?
            .corners()
            .into_iter()
            .map(|corner| projection.on_page(corner))
            .collect();
        Some(egui::Rect::from_points(&corners?))
    };
    for partition in &forecast.partitions {
        if let [Some(first), Some(last)] = partition.racks.map(on_page) {
            switchyard_panels::paint_partition(&painter, free, [first, last], &partition.labels);
        }
    }
    Ok(())
}

/// For `switchyard_state()`: counts only, since a snapshot's names stay in the tab.
fn exported(view: &ForecastView) -> Option<Value> {
    let answer = view.answer.as_ref()?;
    Some(json!({ "done": view.progress.is_none(), "found": answer.found, "what_ifs": answer.what_ifs.len() }))
}
