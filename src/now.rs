//! Connects the Forecast view with its web worker, the scene and the example.

use std::sync::Arc;
use std::time::Duration;

use bevy::platform::time::Instant;
use bevy::prelude::*;
use serde_json::{Value, json};
use switchyard_actions::intent::{Intent, NowIntent, Tab};
use switchyard_actions::thing::Thing;
use switchyard_run::run_source::RunSource;
use switchyard_view::announce::Topic;
use switchyard_view::now::{EXAMPLE, Forecaster, NowState, NowView, Question, SCRIPT, SCRIPT_NAME, Step};

use crate::access::Announce;
use crate::app::AppSystems;
use crate::browser::{Browser, Command};
use crate::driver::{IntentMessage, Notice, Simulation, open_snapshot};
use crate::labs::fetch;
use crate::redraw::RedrawState;
use crate::scene::Selected;
use crate::web::StateExtras;
use crate::worker::{Post, Service, Worker};

/// After this long the worker reports, and hears whether the question still stands.
const TURN: Duration = Duration::from_millis(200);

impl Service for Forecaster {
    const NAME: &str = "now";
    type Request = Question;
    type Reply = Step;

    fn for_run(source: RunSource) -> Result<Self, String> {
        let live = source.live().ok_or("this run has no snapshot")?;
        Forecaster::new(Arc::clone(live)).map_err(|error| error.0)
    }

    fn reply(&mut self, question: Question, _: Post<'_>) -> Result<Step, String> {
        let until = Instant::now() + TURN;
        loop {
            let step = self.step(&question).map_err(|error| error.0)?;
            if matches!(step, Step::Done(_)) || Instant::now() >= until {
                return Ok(step);
            }
        }
    }
}

#[derive(Resource, Default)]
pub(crate) struct Now {
    state: NowState,
    view: Arc<NowView>,
    worker: Option<Worker<Forecaster>>,
    /// The scene's run, branch and number of acts, and whether its time has moved on.
    followed: Option<(u64, usize, usize, bool)>,
    selected: Option<Thing>,
}

impl Now {
    pub(crate) fn view(&self) -> Arc<NowView> {
        Arc::clone(&self.view)
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Now>().add_systems(Update, update.in_set(AppSystems::Simulate));
}

fn update(
    mut now: ResMut<Now>,
    (simulation, selected, browser): (Res<Simulation>, Res<Selected>, Res<Browser>),
    mut intents: MessageReader<IntentMessage>,
    mut commands: Commands,
    (mut notices, mut announcements): (MessageWriter<Notice>, MessageWriter<Announce>),
    mut redraw: ResMut<RedrawState>,
    mut extras: ResMut<StateExtras>,
) {
    match fetch::take(EXAMPLE) {
        Some(Ok(bytes)) => open_snapshot("example.txt", &bytes),
        Some(Err(why)) => drop(notices.write(Notice(format!("The example can't be opened: {why}.")))),
        None => {}
    }
    let (now, live, world) = (&mut *now, simulation.source.live(), simulation.world());
    if now.state.live().map(Arc::as_ptr) != live.map(Arc::as_ptr) {
        let worker = live.map(|_| Worker::start(&browser, &simulation.source));
        *now = Now { state: NowState::new(live.cloned()), worker, ..default() };
        if live.is_some() {
            commands.write_message(IntentMessage(Intent::OpenTab(Tab::Now)));
        }
    }
    let has_moved = live.is_some_and(|live| world.now() > live.initial.at);
    let scene = live.map(|_| {
        (simulation.run, simulation.time.history().current(), world.interventions().len(), has_moved)
    });
    let mut changed = std::mem::replace(&mut now.followed, scene) != scene;
    if changed {
        now.state.follow_scene(world.interventions(), has_moved);
    }
    let mut selects = std::mem::replace(&mut now.selected, selected.thing()) != selected.thing();
    let mut news = None;
    for IntentMessage(intent) in intents.read() {
        match intent {
            Intent::Now(NowIntent::OpenExample) => fetch::request(&browser, EXAMPLE),
            Intent::Now(NowIntent::SaveScript) => {
                browser.run(Command::Save {
                    name: SCRIPT_NAME,
                    mime: "text/x-shellscript",
                    bytes: SCRIPT.as_bytes(),
                });
            }
            Intent::Now(intent) => (news, changed) = (now.state.apply(intent), true),
            Intent::Select(_) => selects = true,
            _ => {}
        }
    }
    let Some(worker) = &now.worker else { return extras.set("now", || Value::Null) };
    match now.selected {
        Some(Thing::Job(job)) if selects => now.state.select(Some(job)),
        None if selects => now.state.select(None),
        // Selecting a node keeps the job, so that the effect of a drain on it can be read.
        _ => {}
    }
    if let Some(reply) = worker.receive() {
        (news, changed) = (news.or(now.state.receive(reply)), true);
    }
    announcements.write_batch(news.map(|words| Announce(Topic::Answer, words)));
    if changed || selects {
        now.state.request().into_iter().for_each(|question| worker.send(question));
        now.view = Arc::new(now.state.view());
        redraw.wake();
    }
    extras.set("now", || exported(&now.view).unwrap_or_default());
}

/// For `switchyard_state()`: counts only, since a snapshot's names stay in the tab.
fn exported(view: &NowView) -> Option<Value> {
    let answer = view.answer.as_ref()?;
    Some(json!({ "done": view.progress.is_none(), "found": answer.found, "what_ifs": answer.what_ifs.len() }))
}
