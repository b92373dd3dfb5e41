//! Connects the comparisons with their web workers, the scene and downloads, and leads into Side by side.

mod surveys;

use std::sync::Arc;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_controls::intent::{CompareIntent, FleetChoice, Intent, Tab};
use switchyard_controls::location::Navigate;
use switchyard_controls::scenes::side_by_side::{Pair, Side};
use switchyard_engine::compare::{Compared, Subject};
use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;
use switchyard_view::announce::Topic;
use switchyard_view::compare::{CompareState, CompareView, Effect, Reply, Request, Stage};
use switchyard_worker::Runner;

pub(crate) use self::surveys::Surveying;
use crate::app::{AppSystems, InputSource};
use crate::driver::Simulation;
use crate::features::Routed;
use crate::platform::browser::{Browser, Command};
use crate::platform::worker::Worker;
use crate::state::display::CurrentSurroundings;
use crate::state::extras::StateExtras;
use crate::state::messages::{Announce, IntentMessage, Notice};
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

/// Both sides simulate their whole past, so a trace opens no later than this.
const LATEST_OPENING: SimTime = SimTime::from_secs(12 * 3_600);

#[derive(Resource, Default)]
pub(crate) struct Comparison {
    state: CompareState,
    view: Arc<CompareView>,
    worker: Option<Worker<Runner>>,
    /// The run number and file revision that the tab was last synced with.
    followed: Option<(u64, u32)>,
    /// Intents for the start of the next frame, by when a link has finished setting up the page.
    to_send: Vec<Intent>,
    /// Settings from a link, applied once the tab is synced with the link's run.
    linked: Option<Compared>,
    is_in_lab: bool,
    /// A run that is about to start, and the sides to play on it.
    upcoming: Option<(Subject, [Side; 2])>,
}

fn pair_of(simulation: &Simulation) -> Option<&Pair> {
    simulation.scene()?.session_as()
}

pub(crate) fn request(world: &mut World, intent: CompareIntent) {
    if intent == CompareIntent::ToEnd {
        world.navigate(Navigate::OpenDetails(Tab::Compare));
    }
    world.write_message(Routed(intent));
}

#[derive(SystemParam)]
struct Outputs<'w> {
    browser: Res<'w, Browser>,
    around: Res<'w, CurrentSurroundings>,
    notices: MessageWriter<'w, Notice>,
    announcements: MessageWriter<'w, Announce>,
}

impl Comparison {
    /// Whether the run that is starting will be replaced by its two sides.
    pub(crate) const fn is_about_to_play(&self) -> bool {
        self.upcoming.is_some() || !self.to_send.is_empty()
    }

    pub(crate) fn view(&self) -> Arc<CompareView> {
        Arc::clone(&self.view)
    }

    pub(crate) fn compared(&self, is_open: bool) -> Option<Compared> {
        self.state.compared(is_open)
    }

    pub(crate) fn take_link(&mut self, linked: Option<Compared>) {
        *self = Comparison { linked, ..default() };
    }

    /// Opens Side by side as soon as this run has started.
    pub(crate) fn play_on(&mut self, source: &RunSource, sides: [Side; 2]) {
        self.upcoming = Some((Subject::of(source), sides));
    }

    /// Catches up with a new run, and with the link or the form that started it.
    fn sync_with_run(&mut self, simulation: &Simulation, out: &mut Outputs) {
        let (source, pair) = (&simulation.source, pair_of(simulation));
        let dropped = simulation.imports.import.source(FleetChoice::Described, simulation.world().seed());
        self.state.follow(source, dropped.as_ref());
        let effect = self.linked.take().and_then(|linked| self.state.restore(linked));
        self.apply_effect(effect, out);
        self.state.follow_pair(pair, source, simulation.world().jobs().len());

        let upcoming = self.upcoming.take_if(|_| !simulation.imports.is_busy());
        let sides = upcoming.filter(|(subject, _)| subject.is(&Subject::of(source))).map(|(_, sides)| sides);
        // A trace begins with an empty cluster.
        let opening = (sides.is_some() && source.needs_readers())
            .then(|| simulation.moments().opening.min(LATEST_OPENING));
        if let Some(sides) = sides {
            let seek = opening.map(|at| Intent::GoTo { secs: at.as_secs_f64() });
            self.to_send = [Intent::CloseDetails, Pair::play(&sides)].into_iter().chain(seek).collect();
            self.to_send.extend(sides[1].change.is_some().then(|| Pair::watch(&sides[1])));
        }
    }

    fn apply_effect(&mut self, effect: Option<Effect>, out: &mut Outputs) {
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
            Some(Effect::Announce(words)) => drop(out.announcements.write(Announce(Topic::Answer, words))),
            None => {}
        }
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<CompareIntent>>();
    app.insert_resource(Comparison::default()).insert_resource(Surveying::default());
    // Update after the driver, because "To the end" in the import report refers to the run that the same click starts.
    app.add_systems(
        Update,
        (
            send_intents.in_set(InputSource::Compare),
            (update, surveys::update).chain().in_set(AppSystems::Simulate),
        ),
    );
}

fn send_intents(mut comparison: ResMut<Comparison>, mut intents: MessageWriter<IntentMessage>) {
    if !comparison.to_send.is_empty() {
        intents.write_batch(comparison.to_send.drain(..).map(IntentMessage));
    }
}

fn update(
    mut comparison: ResMut<Comparison>,
    (simulation, page): (Res<Simulation>, Res<Page>),
    mut intents: MessageReader<Routed<CompareIntent>>,
    mut out: Outputs,
    mut redraw: ResMut<RedrawState>,
    mut extras: ResMut<StateExtras>,
) {
    let now = Some((simulation.run_id, simulation.imports.import.revision()));
    let mut changed = comparison.followed != now;
    if changed {
        comparison.followed = now;
        comparison.sync_with_run(&simulation, &mut out);
    }
    let repriced = comparison.state.set_price(simulation.source.scenario.price);
    comparison.apply_effect(repriced, &mut out);
    // Details may be about to close in the frame that starts a run.
    let is_due = !changed && page.details() == Some(Tab::Compare) && comparison.state.awaits_first_run();
    for intent in
        is_due.then_some(&CompareIntent::Run).into_iter().chain(intents.read().map(|routed| &routed.0))
    {
        match comparison.state.apply(intent, &simulation.world().policy().name, simulation.world().limits()) {
            Ok(effect) => comparison.apply_effect(effect, &mut out),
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
        comparison.apply_effect(effect, &mut out);
        changed = true;
    }
    let is_in_lab = page.is_in_lesson();
    changed |= std::mem::replace(&mut comparison.is_in_lab, is_in_lab) != is_in_lab;
    if changed {
        if !comparison.state.needs_worker() {
            comparison.worker = None;
        }
        let mut view = comparison.state.view();
        // A lab has to keep its run.
        view.watch.take_if(|_| is_in_lab);
        comparison.view = Arc::new(view);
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
            json!({ "stage": "done", "words": done.results.headline, "command": done.command })
        }
    }
}
