//! Connects the replay check with its web worker, the scene and downloads.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_cluster3d::camera::FreeRect;
use switchyard_controls::intent::CheckIntent;
use switchyard_controls::location::{Navigate, Workspace};
use switchyard_controls::scenes::side_by_side::Pair;
use switchyard_panels::replay_check_ui;
use switchyard_view::announce::Topic;
use switchyard_view::replay_check::{CheckState, CheckView, Effect};
use switchyard_worker::Checker;

use crate::app::{AppSystems, Drawing};
use crate::driver::{Simulation, StartRun};
use crate::features::Routed;
use crate::features::cluster_builder::Planning;
use crate::features::compare::Comparison;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::platform::worker::Worker;
use crate::state::display::{CurrentPage, PanelIntents};
use crate::state::extras::StateExtras;
use crate::state::messages::{Announce, Notice};
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

#[derive(Resource, Default)]
struct ReplayCheck {
    /// The check's state. It is kept after the view closes, so that the results and the excluded outages are there when it opens
    /// again.
    state: Option<CheckState>,
    /// The view while it is open, with the number of the run that it is about.
    view: Option<(CheckView, u64)>,
    worker: Option<Worker<Checker>>,
}

#[derive(SystemParam)]
struct Outputs<'w, 's> {
    browser: Res<'w, Browser>,
    commands: Commands<'w, 's>,
    planning: ResMut<'w, Planning>,
    comparison: ResMut<'w, Comparison>,
    runs: MessageWriter<'w, StartRun>,
    notices: MessageWriter<'w, Notice>,
    announcements: MessageWriter<'w, Announce>,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<CheckIntent>>();
    app.insert_resource(ReplayCheck::default());
    // This comes before the cluster builder, which takes over the calibration for a what-if.
    app.add_systems(Update, update.in_set(AppSystems::Narrate));
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
}

fn update(
    check: ResMut<ReplayCheck>,
    (simulation, page): (Res<Simulation>, Res<Page>),
    mut intents: MessageReader<Routed<CheckIntent>>,
    mut out: Outputs,
    (mut redraw, mut extras): (ResMut<RedrawState>, ResMut<StateExtras>),
) {
    let check = check.into_inner();
    if page.workspace() != Some(Workspace::ReplayCheck) {
        intents.clear();
        extras.set("replay_check", || Value::Null);
        if check.view.take().is_some() {
            if let Some(state) = check.state.as_ref().filter(|_| page.has_builder()) {
                out.planning.take_check(state.source().clone(), state.wanted());
            }
            check.worker = None;
            check.state.iter_mut().for_each(CheckState::interrupt);
        }
        return;
    }
    if check.view.as_ref().is_none_or(|(_, run)| *run != simulation.run_id) {
        let size = simulation.imports.import.size_question_for(&simulation.source);
        let next = CheckState::new(&simulation.source, &simulation.world().policy().name, size);
        if check.state.as_ref().is_none_or(|state| !state.is_like(&next)) {
            (check.state, check.worker) = (Some(next), None);
        }
    }
    let Some(state) = &mut check.state else { return };
    for Routed(intent) in intents.read() {
        let effect = state.apply(*intent, &|| simulation.moments().opening);
        if let (CheckIntent::SideBySide, Some(Effect::Open { source, .. })) = (intent, &effect) {
            out.comparison.play_on(source, Pair::usual_sides(source));
        }
        apply_effect(effect, &mut out);
    }
    if let Some(share) = check.worker.as_ref().and_then(Worker::progress) {
        state.progress(share);
    }
    let news = check.worker.as_ref().and_then(Worker::receive).and_then(|reply| state.receive(reply));
    let is_answered = news.is_some();
    out.announcements.write_batch(news.map(|words| Announce(Topic::Answer, words)));
    check.worker.take_if(|_| !state.needs_worker());
    if let Some(request) = state.request().cloned() {
        check.worker.get_or_insert_with(|| Worker::start(&out.browser, state.source())).send(&request);
    }
    let view = state.view();
    if is_answered || view.progress.is_some() {
        redraw.wake();
    }
    extras.set("replay_check", || exported(&view));
    check.view = Some((view, simulation.run_id));
}

fn apply_effect(effect: Option<Effect>, out: &mut Outputs) {
    match effect {
        Some(Effect::Save(csv)) => {
            let name = "switchyard-replay-check.csv";
            out.browser.run(Command::Save { name, mime: "text/csv", bytes: csv.as_bytes() });
        }
        Some(Effect::Open { source, at, paused, notice }) => {
            out.runs.write(StartRun { source: *source, at, paused });
            out.notices.write(Notice(notice));
            out.commands.navigate(Navigate::ShowReplayCheck(false));
        }
        None => {}
    }
}

/// The JSON that `switchyard_state()` reports for this view.
fn exported(view: &CheckView) -> Value {
    match (view.progress, &view.problem, &view.results) {
        (None, Some(problem), _) => json!({ "stage": "stopped", "words": problem }),
        (None, None, Some(results)) => {
            json!({ "stage": "done", "words": results.headline, "fit": results.fit.map(switchyard_runs::recorded::Fit::name) })
        }
        _ => json!({ "stage": "running" }),
    }
}

fn draw(
    mut contexts: EguiContexts,
    (check, simulation, free): (Res<ReplayCheck>, Res<Simulation>, Res<FreeRect>),
    (shown, mut intents): (Res<CurrentPage>, ResMut<PanelIntents>),
) -> Result {
    // Your files takes the view's place while it is open.
    if let (Some((view, _)), Some(_), false) = (&check.view, free.0, simulation.imports.is_shown()) {
        replay_check_ui(contexts.ctx_mut()?, view, shown.page.as_ref(), &mut intents.0);
    }
    Ok(())
}
