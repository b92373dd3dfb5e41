//! The app's modes, as Bevy states. They are independent: a link can open during a lab, for example.

use bevy::prelude::*;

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
    // `init_state` would add 16 systems for each state, mostly for state-scoped entities, and run them in every frame.
    app.init_resource::<State<Lesson>>()
        .init_resource::<State<Presenting>>()
        .init_resource::<State<Forecasting>>()
        .init_resource::<State<LinkState>>()
        .init_resource::<State<NewClusterForm>>();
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
