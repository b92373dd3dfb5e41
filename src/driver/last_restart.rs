//! Remembers the run that a restart has replaced, so that the restart can be undone.

use bevy::prelude::*;
use switchyard_actions::baseline::visitor_acts;

use super::Simulation;
use crate::state::link::{self, Request, RunLink};

/// The run that the restart has begun, and the one that it replaced.
#[derive(Resource, Default)]
pub(crate) struct LastRestart(Option<(u64, RunLink)>);

impl LastRestart {
    pub(crate) fn can_undo(&self, simulation: &Simulation) -> bool {
        self.0.as_ref().is_some_and(|(run_id, _)| *run_id == simulation.run_id)
            && simulation.timeline().upcoming().next().is_none()
            && visitor_acts(simulation.world(), &simulation.source.scenario).is_empty()
    }

    /// Call this just before a restart. Returns whether the restart drops any of the visitor's actions.
    pub(super) fn remember(&mut self, simulation: &Simulation) -> bool {
        // After a double-click, the run to return to is still the first one.
        let earlier = self.can_undo(simulation).then(|| self.0.take()).flatten();
        let run = earlier.map(|(_, run)| run).or_else(link::shown);
        let has_actions = run.as_ref().is_some_and(|run| run.link.acts.is_some());
        self.0 = run.map(|run| (simulation.run_id + 1, run));
        has_actions
    }

    pub(super) fn undo(&mut self) -> Option<Request> {
        self.0.take().map(|(_, run)| Request::of_run(run))
    }
}
