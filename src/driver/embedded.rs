//! What an embed's author has prepared: their actions, and the period that plays them.

use switchyard_actions::baseline::visitor_acts;
use switchyard_link::Link;
use switchyard_model::SimTime;
use switchyard_sim::Intervention;

use super::Simulation;

impl Simulation {
    /// Takes the actions of the link that has just been opened as the author's. Call it only in an embed.
    pub(crate) fn credit_author(&mut self) {
        self.authored = visitor_acts(self.timeline.history().world(), &self.source.scenario);
    }

    /// Pauses the run at the link's `end`, if it has one.
    pub(crate) fn play_excerpt(&mut self, link: &Link) {
        let from = self.world().now();
        self.excerpt = link.moment.end.filter(|end| *end > from).map(|to| (from, to));
        self.playback.set_end(self.excerpt.map(|(_, to)| to).or(self.playback.end()));
    }

    /// The period that the author chose, until the reader acts or plays past it.
    pub(crate) fn excerpt(&self) -> Option<(SimTime, SimTime)> {
        self.excerpt.filter(|(_, to)| self.world().now() <= *to)
    }

    pub(crate) fn has_played_excerpt(&self) -> bool {
        self.excerpt.is_some_and(|(_, to)| to == self.world().now()) && !self.playback.is_playing()
    }

    /// The reader has acted, so the run goes on to show the result.
    pub(super) fn leave_excerpt(&mut self) {
        if self.has_played_excerpt() {
            self.playback.set_playing(true);
        }
        if self.excerpt.take().is_some() {
            self.playback.set_end(None);
        }
    }

    /// The actions that the visitor didn't take.
    pub(crate) fn prepared(&self) -> Vec<Intervention> {
        [&self.source.scenario.interventions[..], &self.authored].concat()
    }

    /// Whether the visitor has taken an action that is still part of the run.
    pub(super) fn has_own_actions(&self) -> bool {
        let taken = visitor_acts(self.timeline.history().world(), &self.source.scenario);
        taken.iter().chain(self.timeline.upcoming()).any(|action| !self.authored.contains(action))
    }
}
