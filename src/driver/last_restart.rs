//! Remembers the run that a restart has replaced, so that the restart can be undone.

use bevy::prelude::*;
use switchyard_actions::baseline::visitor_acts;

use super::Simulation;
use crate::state::link::{self, Request, RunLink};

#[derive(Resource, Default)]
pub(crate) struct LastRestart(Option<Restart>);

struct Restart {
    /// The run that it has begun.
    run_id: u64,
    replaced: RunLink,
    drops_actions: bool,
}

impl LastRestart {
    pub(crate) fn can_undo(&self, simulation: &Simulation) -> bool {
        self.0.as_ref().is_some_and(|restart| restart.run_id == simulation.run_id)
            && simulation.timeline().upcoming().next().is_none()
            && visitor_acts(simulation.world(), &simulation.source.scenario).is_empty()
    }

    /// Call this just before a restart. Returns whether the restart drops any of the visitor's actions.
    pub(super) fn remember(&mut self, simulation: &Simulation) -> bool {
        // After a double-click, the run to return to is still the first one.
        let earlier = self.can_undo(simulation).then(|| self.0.take()).flatten();
        let (replaced, drops_actions) = match earlier {
            Some(earlier) => (Some(earlier.replaced), earlier.drops_actions),
            None => (link::shown(), simulation.has_own_actions()),
        };
        self.0 = replaced.map(|replaced| Restart { run_id: simulation.run_id + 1, replaced, drops_actions });
        drops_actions
    }

    pub(super) fn undo(&mut self) -> Option<Request> {
        self.0.take().map(|restart| Request::of_run(restart.replaced))
    }
}
