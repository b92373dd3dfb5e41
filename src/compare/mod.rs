//! Connects the Compare tab with its web worker, the scene and downloads.

use std::sync::Arc;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_actions::intent::{CompareIntent, FleetChoice, Intent};
use switchyard_actions::thing::Thing;
use switchyard_engine::compare::Compared;
use switchyard_view::announce::Topic;
use switchyard_view::compare::{CompareState, CompareView, Effect, Reply, Request, Runner, Stage};

use crate::access::Announce;
use crate::app::{AppSystems, InputSource};
use crate::browser::{Browser, Command};
use crate::driver::{Notice, Simulation, StartRun};
use crate::intents::{IntentMessage, Routed};
use crate::redraw::RedrawState;
use crate::web::StateExtras;
use crate::web::guest::CurrentSurroundings;
use crate::worker::Worker;

#[derive(Resource, Default)]
pub(crate) struct Comparison {
    state: CompareState,
    view: Arc<CompareView>,
    worker: Option<Worker<Runner>>,
    /// The run number and file revision that the tab was last synced with.
    followed: Option<(u64, u32)>,
    /// The object to select once the requested run starts.
    to_select: Option<Thing>,
    /// Settings from a link, applied once the tab is synced with the link's run.
    linked: Option<Compared>,
}

#[derive(SystemParam)]
struct Outputs<'w> {
    browser: Res<'w, Browser>,
    around: Res<'w, CurrentSurroundings>,
    runs: MessageWriter<'w, StartRun>,
    notices: MessageWriter<'w, Notice>,
    announcements: MessageWriter<'w, Announce>,
}

impl Comparison {
    pub(crate) fn view(&self) -> Arc<CompareView> {
        Arc::clone(&self.view)
    }

    pub(crate) fn compared(&self, is_open: bool) -> Option<Compared> {
        self.state.compared(is_open)
    }

    pub(crate) fn take_link(&mut self, linked: Option<Compared>) {
        *self = Comparison { linked, ..default() };
    }

    fn carry_out(&mut self, effect: Option<Effect>, out: &mut Outputs) {
        match effect {
            Some(Effect::Start(source, plan)) => {
                let request = if out.around.0.framed { Request::Step(plan) } else { Request::Run(plan) };
                self.worker.insert(Worker::start(&out.browser, &source)).send(&request);
            }
            Some(Effect::Fetch(download)) => {
                self.worker.iter().for_each(|worker| worker.send(&Request::Save(download)));
            }
            Some(Effect::Reprice(price)) => {
                self.worker.iter().for_each(|worker| worker.send(&Request::Reprice(price)));
            }
            Some(Effect::Save { name, mime, text }) => {
                out.browser.run(Command::Save { name: &name, mime, bytes: text.as_bytes() });
            }
            Some(Effect::Open { source, at, job, notice }) => {
                out.runs.write(StartRun { source, at, paused: true });
                out.notices.write(Notice(notice));
                self.to_select = job.map(Thing::Job);
            }
            Some(Effect::Announce(words)) => drop(out.announcements.write(Announce(Topic::Answer, words))),
            None => {}
        }
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Comparison>();
    // Update after the driver, because "To the end" in the import report refers to the run that the same click starts.
    app.add_systems(Update, (select_job.in_set(InputSource::Compare), update.in_set(AppSystems::Simulate)));
}

fn select_job(
    mut comparison: ResMut<Comparison>,
    simulation: Res<Simulation>,
    mut intents: MessageWriter<IntentMessage>,
) {
    if comparison.to_select.is_some() && !simulation.intake.is_busy() {
        intents.write(IntentMessage(Intent::Select(comparison.to_select.take())));
    }
}

fn update(
    mut comparison: ResMut<Comparison>,
    simulation: Res<Simulation>,
    mut intents: MessageReader<Routed<CompareIntent>>,
    mut out: Outputs,
    mut redraw: ResMut<RedrawState>,
    mut extras: ResMut<StateExtras>,
) {
    let now = Some((simulation.run, simulation.intake.import.revision()));
    let mut changed = comparison.followed != now;
    if changed {
        comparison.followed = now;
        let dropped = simulation.intake.import.source(FleetChoice::Described, simulation.world().seed());
        comparison.state.follow(&simulation.source, dropped.as_ref());
        let effect = comparison.linked.take().and_then(|linked| comparison.state.restore(linked));
        comparison.carry_out(effect, &mut out);
    }
    let repriced = comparison.state.set_price(simulation.source.scenario.price());
    comparison.carry_out(repriced, &mut out);
    for Routed(intent) in intents.read() {
        match comparison.state.apply(intent, &simulation.world().policy().name, simulation.world().limits()) {
            Ok(effect) => comparison.carry_out(effect, &mut out),
            Err(why) => drop(out.notices.write(Notice(why))),
        }
        changed = true;
    }
    if let Some(replays) = comparison.worker.as_ref().and_then(Worker::progress) {
        comparison.state.progress(replays as usize);
        changed = true;
    }
    while let Some(reply) = comparison.worker.as_ref().and_then(Worker::receive) {
        if let (Ok(Reply::Unfinished(plan)), Some(worker)) = (&reply, &comparison.worker) {
            worker.send(&Request::Step(plan.clone()));
            continue;
        }
        let effect = comparison.state.receive(reply);
        comparison.carry_out(effect, &mut out);
        changed = true;
    }
    if changed {
        if !comparison.state.needs_worker() {
            comparison.worker = None;
        }
        comparison.view = Arc::new(comparison.state.view());
        redraw.wake();
    }
    extras.set("compare", || exported(&comparison.view));
}

/// The JSON that `switchyard_state()` reports for this view.
fn exported(view: &CompareView) -> Value {
    match &view.stage {
        None => Value::Null,
        Some(Stage::Idle { headline, .. }) => json!({ "stage": "idle", "words": headline }),
        Some(Stage::Running { words, .. }) => json!({ "stage": "running", "words": words }),
        Some(Stage::Done(done)) => {
            let tables: Vec<_> = done.results.tables.iter().map(|table| &table.rows).collect();
            json!({ "stage": "done", "words": done.results.headline, "command": done.command, "tables": tables })
        }
    }
}
