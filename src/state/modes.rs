//! The app's modes, as Bevy states. Unlike the location, they say which work is under way.

use bevy::prelude::*;

/// Whether the run is a snapshot of a real cluster, which has a forecast. Set by `forecast`.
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

pub(crate) fn plugin(app: &mut App) {
    // `init_state` would add 16 systems for each state, mostly for state-scoped entities, and run them in every frame.
    app.init_resource::<State<Forecasting>>().init_resource::<State<LinkState>>();
}

pub(crate) trait SwitchState {
    /// Enters `next`, unless it is the current state, before the systems that are ordered after this one.
    ///
    /// It runs `OnExit` and `OnEnter`. There is no `NextState`, because scripts and host pages read the result in this frame.
    fn switch_to<S: States>(&mut self, next: S);
}

impl SwitchState for Commands<'_, '_> {
    fn switch_to<S: States>(&mut self, next: S) {
        self.queue(move |world: &mut World| {
            let mut state = world.resource_mut::<State<S>>();
            if *state != next {
                let previous = state.get().clone();
                *state = State::new(next.clone());
                // These fail only if the transition has no systems.
                world.try_run_schedule(OnExit(previous)).ok();
                world.try_run_schedule(OnEnter(next)).ok();
            }
        });
    }
}
