//! Tracks whether the scene shows the run or its baseline.

use switchyard_actions::baseline::{Request, Swap, visitor_acts};
use switchyard_actions::intent_error::IntentError;
use switchyard_model::SimTime;

use super::Simulation;

impl Simulation {
    /// The last swap, if the scene shows its baseline.
    pub(crate) fn shown_swap(&self) -> Option<&Swap> {
        self.swap.as_ref().filter(|swap| swap.shows_baseline(&self.timeline, &self.source.scenario))
    }

    /// The baseline request for the displayed time, and whether the scene shows the baseline.
    pub(crate) fn baseline_request(&self) -> (Request, bool) {
        if self.is_on_detour() || self.is_derived() {
            return (Request { acts: Vec::new(), at: self.world().now() }, false);
        }
        let scenario = &self.source.scenario;
        let swap = self.shown_swap();
        let acts = swap.map_or_else(|| visitor_acts(self.world(), scenario), |swap| swap.acts.clone());
        (Request { acts, at: self.compared_at() }, swap.is_some())
    }

    /// The time of the comparison. It stays at the time of a swap until the scene catches up.
    fn compared_at(&self) -> SimTime {
        let catching_up = self
            .swap
            .as_ref()
            .map(|swap| swap.at)
            .filter(|at| self.playback.is_playing() && self.playback.fast_forward_target() == Some(*at));
        catching_up.unwrap_or(self.world().now())
    }

    pub(super) fn swap_baseline(&mut self) -> Result<(), IntentError> {
        let at = self.compared_at();
        let swap = Swap::toggle(self.swap.as_ref(), &mut self.timeline, &self.source.scenario, at);
        self.swap = Some(swap.ok_or(IntentError::NoAct)?);
        self.playback.hurry_to(at, !self.playback.is_playing());
        Ok(())
    }
}
