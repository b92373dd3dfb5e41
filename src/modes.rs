//! The app's modes, as Bevy states. They are independent: a link can open during a lab, for example.

use bevy::prelude::*;
use bevy::state::app::StatesPlugin;
use bevy::state::state::FreelyMutableState;

/// What guides the visitor through the run. Set by `labs`.
#[derive(States, Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Lesson {
    #[default]
    None,
    Lab,
    Incident,
}

impl Lesson {
    pub(crate) fn is_active(self) -> bool {
        self != Lesson::None
    }
}

/// Whether actions become slides, as they do in presentation mode outside a lesson. Set by `present`.
#[derive(States, Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Presenting {
    #[default]
    Off,
    On,
}

/// Whether the run is a snapshot of a real cluster, which has a forecast. Set by `now`.
#[derive(States, Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum Forecasting {
    #[default]
    Off,
    On,
}

/// Whether a link is being opened. The run that is shown stands still meanwhile. Set by `link`.
#[derive(States, Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum LinkState {
    #[default]
    Idle,
    Opening,
}

/// Whether the New cluster form is open. Set by `planner`.
#[derive(States, Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) enum NewClusterForm {
    #[default]
    Closed,
    Open,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins(StatesPlugin);
    app.init_state::<Lesson>()
        .init_state::<Presenting>()
        .init_state::<Forecasting>()
        .init_state::<LinkState>()
        .init_state::<NewClusterForm>();
}

pub(crate) trait SwitchState {
    /// Enters `next`, unless it is the current state, before the systems that are ordered after this one.
    ///
    /// `NextState` alone would wait for the next frame, but scripts and host pages read the result in this one.
    fn switch_to<S: FreelyMutableState>(&mut self, next: S);
}

impl SwitchState for Commands<'_, '_> {
    fn switch_to<S: FreelyMutableState>(&mut self, next: S) {
        self.queue(move |world: &mut World| {
            if *world.resource::<State<S>>() != next {
                world.resource_mut::<NextState<S>>().set(next);
                world.run_schedule(StateTransition);
            }
        });
    }
}
