//! Drives the simulation: advances it within the frame's budget, carries out commands, and starts new runs.

mod budget;
pub(crate) mod capture;
mod check_cost;
mod clip_replay;
mod detour;
mod discarded;
mod embedded;
mod frame;
mod imports;
mod last_restart;
mod memory;
mod new_run;
mod outage;
mod playback;
mod reading;
mod run;
mod scenes;
mod start_over;
mod swap;
mod twin;

use bevy::prelude::*;
pub(crate) use check_cost::CheckCost;
pub(crate) use clip_replay::ClipReplay;
pub(crate) use frame::FrameCost;
pub(crate) use imports::{Purpose, offer_file, offer_stored, save_scenario};
pub(crate) use last_restart::LastRestart;
pub(crate) use memory::MemoryWatch;
pub(crate) use new_run::start_requested_run;
pub(crate) use playback::{Playback, SpeedRequest, control_playback};
pub(crate) use reading::Reading;
pub(crate) use run::change_run;
use switchyard_actions::baseline::{Swap, undo};
use switchyard_actions::fragment::LAST_MOMENT;
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::timeline::Timeline;
use switchyard_actions::twin::Twin;
use switchyard_controls::location::Navigate;
use switchyard_controls::scenes::{OpenScene, Worlds};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Intervention, World as SimWorld};
use switchyard_view::scene_builder::SceneBuilder;
use switchyard_view::summary::RunSummary;

use crate::app::{AppSystems, InputSource, Simulating};
use crate::platform::browser::{Browser, Command};
use crate::state::messages::Notice;
use crate::state::modes::LinkState;

/// Starts another run, before the next intents are carried out.
#[derive(Message, Clone, Debug)]
pub(crate) struct StartRun {
    pub(crate) source: RunSource,
    /// The world runs as fast as it can up to this moment.
    pub(crate) at: SimTime,
    /// Whether to pause on reaching `at`.
    pub(crate) paused: bool,
}

/// The displayed run and its associated state.
#[derive(Resource)]
pub(crate) struct Simulation {
    /// The world with its past, and which moment is shown. Only this module may change it.
    timeline: Timeline,
    /// A second world that follows `timeline`, if the scene has one.
    twin: Option<Twin>,
    /// The visitor's own run, while `timeline` shows a detour.
    parked: Option<(Timeline, Playback)>,
    /// The worlds of earlier runs that have yet to be freed.
    discarded: Vec<SimWorld>,
    /// The run's sequence number in this session.
    pub(crate) run_id: u64,
    /// What the run was made from.
    pub(crate) source: RunSource,
    /// The open scene. A lab, a trace or a custom cluster usually has none.
    scene: Option<OpenScene>,
    /// Whether the source is a dropped scenario file.
    pub(crate) is_scenario_file: bool,
    /// Whether a service's demand comes from a file that was dropped.
    pub(crate) has_dropped_demand: bool,
    /// Whether this is a hidden, paused placeholder while the initial link opens.
    pub(crate) is_placeholder: bool,
    /// Whether the run came from a link.
    is_linked: bool,
    /// In an embed, the actions that came with its link, and the period that it plays.
    authored: Vec<Intervention>,
    excerpt: Option<(SimTime, SimTime)>,
    /// Whether this is the default run, and the visitor has only watched it.
    is_untouched: bool,
    /// The simulated time at which the run was first shown.
    opened_at: SimTime,
    /// The run is about to be replaced by the same one, begun at this time.
    late_start: Option<SimTime>,
    /// The visitor's moment, if this run repeats another with changed settings.
    catches_up_to: Option<SimTime>,
    /// What the page opens along with this run, such as the forecast of a snapshot.
    pub(crate) opens_with: Option<Navigate>,
    /// The most recent swap between the run and its baseline.
    swap: Option<Swap>,
    /// The summary of the run that this one repeats.
    pub(crate) previous: Option<RunSummary>,
    pub(crate) playback: Playback,
    /// The user's files.
    pub(crate) imports: imports::Imports,
    pub(crate) scene_builder: SceneBuilder,
}

impl Simulation {
    fn new(source: RunSource) -> Result<Self, IntentError> {
        let world = source.loaded_world().map_err(|error| IntentError::CannotRun(error.to_string()))?;
        Ok(Self::of(source, Timeline::new(world)))
    }

    fn of_worlds(source: RunSource, worlds: Worlds) -> Self {
        Simulation { twin: worlds.twin.map(Twin::new), ..Self::of(source, Timeline::new(worlds.main)) }
    }

    /// A new run of `source`, with the worlds that this run's scene derives from it, if it does.
    fn restarted(&self, source: RunSource) -> Result<Self, IntentError> {
        match self.scene().and_then(|scene| scene.worlds(&source)) {
            Some(worlds) => Ok(Self::of_worlds(source, worlds.map_err(IntentError::CannotRun)?)),
            None => Self::new(source),
        }
    }

    fn of(source: RunSource, time: Timeline) -> Self {
        let scene_builder = SceneBuilder::for_world(&time.history().at(SimTime::ZERO));
        Simulation {
            opened_at: time.world().now(),
            timeline: time,
            twin: None,
            has_dropped_demand: false,
            is_placeholder: false,
            is_linked: false,
            authored: Vec::new(),
            excerpt: None,
            is_untouched: false,
            discarded: Vec::new(),
            imports: default(),
            run_id: 0,
            scene: None,
            is_scenario_file: false,
            late_start: None,
            catches_up_to: None,
            opens_with: None,
            swap: None,
            parked: None,
            source,
            previous: None,
            playback: Playback::default(),
            scene_builder,
        }
    }

    /// Seeks backward or forward over as many frames as needed, and preserves the paused state.
    pub(crate) fn go_to(&mut self, at: SimTime) {
        self.playback.go_to(at.min(LAST_MOMENT));
    }

    /// Whether a run with changed settings is still on its way to the visitor's moment.
    pub(crate) fn is_catching_up(&self) -> bool {
        self.catches_up_to.is_some() && self.catches_up_to == self.playback.goal()
    }

    /// Takes back the visitor's last action. Returns whether there was one.
    pub(crate) fn undo(&mut self) -> bool {
        undo(&mut self.timeline, &self.source.scenario)
    }

    /// Commands of one instant are undone together, so this moves on if there has already been one now.
    pub(crate) fn begin_separate_action(&mut self) {
        let now = self.world().now();
        if self.world().interventions().last().is_some_and(|last| last.at == now) {
            self.timeline.run_until(now + SimDuration::from_micros(1_000), u64::MAX, 0.0);
        }
    }

    /// Goes forward to `at` and applies a command there, unless the run already has it.
    pub(crate) fn apply_once(
        &mut self,
        at: SimTime,
        command: &switchyard_sim::Command,
    ) -> Result<(), Notice> {
        self.timeline.run_until(at.max(self.world().now()), u64::MAX, 0.0);
        if self.world().interventions().iter().any(|done| done.at == at && done.command == *command) {
            return Ok(());
        }
        let name = run::branch_name(self.world(), command);
        self.timeline.apply(command.clone(), &name).map_err(|refusal| Notice(refusal.to_string()))
    }

    /// Returns to the start of the run, and forgets what has been simulated.
    pub(crate) fn rewind_to_start(&mut self) {
        self.timeline = Timeline::new(self.timeline.history().at(SimTime::ZERO));
    }

    /// Slows time down until a leader is elected. Returns whether there is an election to wait for.
    pub(crate) fn slow_down(&mut self) -> bool {
        self.playback.slow_down(self.timeline.world())
    }

    /// Like `slow_down`, but for a lab, which also shows the pre-votes.
    pub(crate) fn slow_down_with_pre_votes(&mut self) {
        self.playback.slow_down_with_pre_votes(self.timeline.world());
    }

    pub(crate) const fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// What the scene is built from, and its builder.
    pub(crate) const fn for_scene(&mut self) -> (&Timeline, &Playback, &mut SceneBuilder) {
        (&self.timeline, &self.playback, &mut self.scene_builder)
    }

    /// The world at the moment that is shown.
    pub(crate) fn world(&self) -> &SimWorld {
        self.timeline.world()
    }
}

pub(crate) fn plugin(app: &mut App) {
    let browser = app.world().resource::<Browser>().clone();
    let has_link = app.world().non_send::<crate::state::link::Opener>().is_opening();
    // The default scenario is built in and tested. The page can't start without it.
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
    app.add_message::<StartRun>();
    app.init_non_send::<imports::Late>();
    app.add_systems(Update, imports::take_files.in_set(InputSource::Files));
    app.add_systems(First, discarded::free_some);
    app.insert_resource(CheckCost::default()).insert_resource(LastRestart::default());
    app.add_plugins(frame::plugin).add_message::<SpeedRequest>();
    app.add_systems(
        Update,
        playback::apply_speed_requests.after(AppSystems::Narrate).before(AppSystems::Draw),
    );
    app.add_systems(
        Update,
        (
            playback::advance
                .run_if(in_state(LinkState::Idle))
                .run_if(not(scenes::is_covered))
                .in_set(Simulating::Advance),
            (twin::keep_level, scenes::play_steps, start_over::start_over, check_cost::measure)
                .chain()
                .in_set(Simulating::CatchUp),
        ),
    );
}
