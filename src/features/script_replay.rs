//! Takes the page into the replay that follows a script's longest-waiting job, and back to the script.
//!
//! The driver parks the visitor's timeline and shows another, until the location's tool is no longer the replay.

use bevy::prelude::*;
use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_controls::location::{Navigate, Tool};
use switchyard_sim::LateStart;
use switchyard_view::captions::Caption;
use switchyard_view::script::Follow;

use crate::app::Lessons;
use crate::driver::Simulation;
use crate::platform::clock::Instant;
use crate::state::messages::{IntentMessage, Notice};
use crate::state::page::Navigator;
use crate::state::redraw::RedrawState;

/// How much of each frame goes into preparing the replay, in seconds.
const BUDGET_SECS: f64 = 0.04;
/// The number of replay steps between checks of the wall clock.
const SLICE: usize = 32;

#[derive(Default)]
pub(crate) struct Following(Option<Followed>);

struct Followed {
    follow: Follow,
    /// The replay, until it has reached the job's arrival.
    loading: Option<LateStart>,
}

impl Following {
    pub(crate) fn begin(
        &mut self,
        follow: Follow,
        simulation: &Simulation,
        commands: &mut Commands,
    ) -> Result<(), Notice> {
        let loading = Some(follow.start(&simulation.source).map_err(refusal)?);
        self.0 = Some(Followed { follow, loading });
        commands.navigate(Navigate::OpenTool(Tool::ScriptReplay));
        Ok(())
    }

    pub(crate) fn caption(&self, simulation: &Simulation) -> Option<Caption> {
        let Followed { follow, loading, .. } = self.0.as_ref()?;
        match loading {
            Some(start) => Some(follow.loading_caption(simulation.world(), start.progress())),
            None => follow.caption(simulation.world()),
        }
    }
}

fn refusal(problem: impl std::fmt::Display) -> Notice {
    Notice(format!("This job can't be followed: {problem}."))
}

pub(crate) fn plugin(app: &mut App) {
    app.init_non_send::<Following>();
    app.add_systems(Lessons, advance.before(crate::features::labs::Directing));
}

/// Returns to the visitor's own run.
pub(crate) fn end(world: &mut World) {
    world.non_send_mut::<Following>().0 = None;
    world.resource_mut::<Simulation>().end_detour();
}

fn advance(
    mut following: NonSendMut<Following>,
    (mut simulation, mut commands): (ResMut<Simulation>, Commands),
    (mut intents, mut notices): (MessageWriter<IntentMessage>, MessageWriter<Notice>),
    mut redraw: ResMut<RedrawState>,
) {
    let Some(Followed { follow, loading, .. }) = &mut following.0 else { return };
    let back = IntentMessage(Intent::Script(ScriptIntent::Edit));
    let Some(mut start) = loading.take() else { return };
    redraw.wake();
    let began = Instant::now();
    let world = loop {
        match (0..SLICE).map(|_| start.advance()).find(|step| !matches!(step, Ok(false))).unwrap_or(Ok(false))
        {
            Ok(false) if began.elapsed().as_secs_f64() < BUDGET_SECS => {}
            Ok(false) => {
                *loading = Some(start);
                return;
            }
            Ok(true) => break start.finish(),
            Err(error) => break Err(error),
        }
    };
    match world {
        Ok(world) => {
            simulation.begin_detour(world, follow.speed(), follow.end());
            commands.navigate(Navigate::ClearFocus);
        }
        Err(error) => {
            intents.write(back);
            notices.write(refusal(error));
        }
    }
}
