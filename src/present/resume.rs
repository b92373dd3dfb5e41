//! Returns to a demonstration's slide after a reload, since its address only leads to its beginning.

use bevy::prelude::*;

use super::Presenter;
use crate::browser::{Browser, Command, Saved};
use crate::driver::Simulation;

#[derive(Default)]
pub(super) struct Progress {
    /// The demonstration and the slide that were last saved.
    saved: Option<(&'static str, usize)>,
    /// The slide to catch up with.
    wanted: usize,
}

pub(super) fn keep_slide(
    mut presenter: ResMut<Presenter>,
    mut simulation: ResMut<Simulation>,
    browser: Res<Browser>,
    mut progress: Local<Progress>,
) {
    let kind = Saved::Demonstration;
    let talk = presenter.talk.as_ref().filter(|talk| talk.demonstration.is_some());
    let now = talk.map(|talk| (presenter.presentation().name(), talk.slide));
    let before = std::mem::replace(&mut progress.saved, now);
    let is_other = before.map(|(name, _)| name) != now.map(|(name, _)| name);
    if let Some((name, _)) = before.filter(|_| is_other) {
        browser.run(Command::SavePlace { kind, name, text: "" });
    }
    let Some((name, slide)) = now else { return };
    if is_other {
        progress.wanted = browser.saved_place(kind, name).parse().unwrap_or(0);
    } else if before != now {
        browser.run(Command::SavePlace { kind, name, text: &slide.to_string() });
    }
    if slide >= progress.wanted {
        progress.wanted = 0;
    } else if simulation.playback.goal.is_none() && presenter.turn(1, &mut simulation).is_err() {
        progress.wanted = slide;
    }
}
