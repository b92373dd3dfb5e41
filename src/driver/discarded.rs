//! Frees the history of a replaced run over several frames. Freeing it at once would stall the frame that starts the next run.

use bevy::prelude::*;

use super::Simulation;

/// Each frame frees one in this many worlds. With a fixed number, dragging a slider could discard them faster than they are freed.
const ONE_IN: usize = 12;

impl Simulation {
    pub(super) fn discard(&mut self, old: Simulation) {
        self.discarded = old.discarded;
        self.discarded.extend(old.timeline.into_worlds());
        if let Some(twin) = old.twin {
            self.discarded.extend(twin.into_time().into_worlds());
        }
    }
}

pub(super) fn free_some(mut simulation: ResMut<Simulation>) {
    let count = simulation.discarded.len();
    if count > 0 {
        simulation.discarded.truncate(count - count.div_ceil(ONE_IN));
    }
}
