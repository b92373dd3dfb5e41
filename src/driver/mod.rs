//! Drives the simulation: advances it within the frame's budget, carries out intents, starts new runs.

mod check_cost;
mod decide;
mod frame;
mod intake;
mod memory;
mod new_run;
mod playback;
mod reading;
mod swap;

use bevy::prelude::*;
pub(crate) use check_cost::CheckCost;
pub(crate) use intake::{Purpose, offer_file, offer_stored, open_snapshot};
pub(crate) use memory::MemoryWatch;
pub(crate) use playback::Playback;
use switchyard_actions::baseline::{Swap, undo};
use switchyard_actions::intent::{Colouring, Intent};
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::timeline::Timeline;
use switchyard_engine::run_source::RunSource;
use switchyard_link::LAST_MOMENT;
use switchyard_model::SimTime;
use switchyard_sim::World as SimWorld;
use switchyard_view::layout::racks::has_far_racks;
use switchyard_view::scene_builder::{SceneBuilder, Subject};
use switchyard_view::summary::RunSummary;

use crate::app::{AppSystems, InputSource};
use crate::browser::{Browser, Command};
use crate::captions::Captions;
use crate::modes::LinkState;
use crate::panels::Page;
use crate::scene::{CurrentScene, Selected};

/// Starts another run, before this frame's intents are carried out.
#[derive(Message, Clone, Debug)]
pub(crate) struct StartRun {
    pub(crate) source: RunSource,
    /// The world runs as fast as it can up to this moment.
    pub(crate) at: SimTime,
    /// Whether time stops there.
    pub(crate) paused: bool,
}

/// An intent that concerns the world, playback, the selection, the camera or the visitor's files.
#[derive(Message)]
pub(crate) struct DriverMessage(pub(crate) Intent);

/// A sentence for the visitor: why an intent can't be, or what came about.
#[derive(Message, Clone, Debug, PartialEq)]
pub(crate) struct Notice(pub(crate) String);

/// The run that is shown, and all that belongs to it.
#[derive(Resource)]
pub(crate) struct Simulation {
    /// The world with its past, and which moment is shown. Only this module may change it.
    time: Timeline,
    /// Counts the runs of this visit.
    pub(crate) run: u64,
    /// What the run was made from.
    pub(crate) source: RunSource,
    /// Whether that is a scenario file that was dropped.
    pub(crate) is_scenario_file: bool,
    /// Whether a service's demand comes from a file that was dropped.
    pub(crate) has_dropped_demand: bool,
    /// Whether it only stands in, unseen and unsimulated, while the page's first link opens.
    pub(crate) is_placeholder: bool,
    /// Whether a link described it.
    is_linked: bool,
    /// The moment at which it was first shown.
    opened_at: SimTime,
    /// The run is about to be replaced by the same one, begun at this time.
    late_start: Option<SimTime>,
    /// Whether the visitor has just started a trace with recorded waits, so that the replay check should open.
    pub(crate) wants_check: bool,
    /// The courses that changed places last.
    swap: Option<Swap>,
    /// What came out of the run that this one repeats.
    pub(crate) previous: Option<RunSummary>,
    /// How time passes.
    pub(crate) playback: Playback,
    /// The visitor's files.
    pub(crate) intake: intake::Intake,
    /// What the picture needs to remember.
    pub(crate) scene_builder: SceneBuilder,
}

impl Simulation {
    fn new(source: RunSource) -> Result<Self, IntentError> {
        let world = source.loaded_world().map_err(|error| IntentError::CannotRun(error.to_string()))?;
        Ok(Self::of(source, Timeline::new(world)))
    }

    fn of(source: RunSource, time: Timeline) -> Self {
        let scene_builder = SceneBuilder::for_world(&time.history().at(SimTime::ZERO));
        Simulation {
            opened_at: time.world().now(),
            time,
            has_dropped_demand: false,
            is_placeholder: false,
            is_linked: false,
            intake: default(),
            run: 0,
            is_scenario_file: false,
            late_start: None,
            wants_check: false,
            swap: None,
            source,
            previous: None,
            playback: Playback::default(),
            scene_builder,
        }
    }

    /// Goes to any moment, back or forward, over as many frames as that takes. Time then passes or stands as before.
    pub(crate) fn go_to(&mut self, at: SimTime) {
        self.playback.go_to(at.min(LAST_MOMENT));
    }

    /// Takes back the visitor's last action. Returns whether there was one.
    pub(crate) fn undo(&mut self) -> bool {
        undo(&mut self.time, &self.source.scenario)
    }

    /// Returns to the start of the run, and forgets what has been simulated.
    pub(crate) fn rewind_to_start(&mut self) {
        self.time = Timeline::new(self.time.history().at(SimTime::ZERO));
    }

    /// Slows time down until a leader is elected. Returns whether there is an election to wait for.
    pub(crate) fn slow_down(&mut self) -> bool {
        self.playback.slow_down(self.time.world())
    }

    pub(crate) const fn time(&self) -> &Timeline {
        &self.time
    }

    /// The world at the moment that is shown.
    pub(crate) fn world(&self) -> &SimWorld {
        self.time.world()
    }
}

pub(crate) fn plugin(app: &mut App) {
    let browser = app.world().resource::<Browser>().clone();
    let opener = crate::link::Opener::at_start(&browser);
    let has_link = opener.is_opening();
    app.insert_non_send(opener);
    // The first screen's scenario is the project's own, and a test runs it: if it can't be built there is no page.
    match new_run::first(has_link) {
        Ok(simulation) => app.insert_resource(simulation),
        Err(error) => {
            browser.run(Command::Fail {
                kind: "start",
                detail: &format!("the startup scenario can't be run: {error}"),
            });
            return;
        }
    };
    app.add_message::<DriverMessage>().add_message::<Notice>().add_message::<StartRun>();
    app.init_non_send::<intake::Late>();
    app.add_systems(Update, intake::take_files.in_set(InputSource::Files));
    app.add_systems(Update, (new_run::start, decide::decide).chain().in_set(AppSystems::Decide));
    app.init_resource::<CheckCost>();
    app.add_plugins(frame::plugin);
    app.add_systems(
        Update,
        (playback::advance.run_if(in_state(LinkState::Idle)), check_cost::measure, update_scene)
            .chain()
            .in_set(AppSystems::Simulate),
    );
}

/// What a scene state was made of.
#[derive(PartialEq)]
struct Source {
    steps: u64,
    now: SimTime,
    interventions: usize,
    run: u64,
    branch: usize,
    colours: Colouring,
    subject: Subject,
    messages: bool,
}

/// When time runs faster than this, nobody can follow every frame.
const FAST: f64 = 600.0;

/// Whether so many jobs start and end per second that nobody can follow a single one.
pub(crate) fn is_hectic(racks: usize, pace: f64) -> bool {
    racks > 16 && pace >= FAST / 2.0
}

/// How many frames the scene is kept while time runs. Rebuilding it is expensive on a large cluster.
fn frames_per_scene(racks: usize, pace: f64) -> u32 {
    match racks {
        257.. => 12,
        _ if has_far_racks(racks) || is_hectic(racks, pace) || pace > FAST => 4,
        _ => 1,
    }
}

/// The picture follows the world. It is not made anew while nothing changes.
fn update_scene(
    mut simulation: ResMut<Simulation>,
    mut scene: ResMut<CurrentScene>,
    (page, selected, captions): (Res<Page>, Res<Selected>, Res<Captions>),
    mut settled: Local<Option<Source>>,
    mut frames: Local<u32>,
    mut shown_run: Local<u64>,
) {
    let Simulation { time, playback, scene_builder, run, .. } = &mut *simulation;
    let (world, messages) = (time.world(), playback.shows_messages());
    // A caption about a leaf or a spine brings the network into view, just as selecting one does.
    let focus = &captions.shown().focus;
    let pointed_at = focus.lit.iter().copied().find(|thing| thing.part().is_some() && thing.node().is_none());
    let subject = Subject { open: page.0.open_node, thing: selected.thing().or(pointed_at) };
    let looks_elsewhere = std::mem::replace(&mut scene_builder.subject, subject) != subject;
    let source = Source {
        steps: world.steps(),
        now: world.now(),
        interventions: world.interventions().len(),
        run: *run,
        branch: time.history().current(),
        colours: scene_builder.job_colours().by,
        subject,
        messages,
    };
    if settled.as_ref() == Some(&source) {
        return;
    }
    *frames = frames.wrapping_add(1);
    let is_due = frames.is_multiple_of(frames_per_scene(world.fleet().racks().len(), playback.pace));
    // A link's camera looks for its thing in the first picture of the run.
    let is_new = std::mem::replace(&mut *shown_run, *run) != *run;
    if !is_due && !is_new && !looks_elsewhere && playback.playing && !messages {
        return;
    }
    let now = scene_builder.scene(world, messages);
    // What glows fades for some frames after the last message.
    *settled = (scene.0 == now).then_some(source);
    if scene.0 != now {
        scene.0 = now;
    }
}
