//! What the element and the command need from every kind of figure.

use std::ops::RangeInclusive;

use switchyard_model::{SimDuration, SimTime};

use crate::description::{Control, FigureError};
use crate::figure::Figure;
use crate::frame::{Action, Effect, Frame, Size};

/// How a figure plays. Everything is zero for one that has no clock.
#[derive(Clone, Copy, Debug, Default)]
pub struct Playback {
    /// The simulated time at which it starts.
    pub from: SimTime,
    /// The simulated time at which it stops.
    pub until: SimTime,
    /// The simulated time to show in a still picture.
    pub pictured: SimTime,
    /// Simulated seconds per second.
    pub speed: f64,
    /// How long it takes until an action has had its effect.
    pub settling_time: SimDuration,
}

/// A figure that a reader can play and change.
pub trait Interactive {
    /// Lays out the figure at the time `at`.
    fn frame(&mut self, at: SimTime, size: Size) -> Frame;

    /// Carries out one of a frame's actions, and returns whether that was possible.
    fn perform(&mut self, at: SimTime, action: &Action) -> bool;

    /// The fragment of the link that opens this moment in the app.
    fn link(&mut self, at: SimTime) -> Option<String>;

    /// Whether it needs more height than usual. `web/embed.js` reserves that for the same kinds of figures.
    fn is_tall(&self) -> bool;

    /// Its times and speed.
    fn playback(&self) -> Playback {
        Playback::default()
    }

    /// Forgets the reader's actions, but keeps the controls as they are.
    fn reset(&mut self) {}

    /// The controls in its bar.
    fn controls(&self) -> &[Control] {
        &[]
    }

    /// The option that a control is set to.
    fn chosen(&self, _control: usize) -> usize {
        0
    }

    /// The options to mark on a slider.
    fn fitting_options(&self, _control: usize) -> Option<RangeInclusive<usize>> {
        None
    }

    /// Sets a control.
    ///
    /// # Errors
    /// When that option doesn't exist, or doesn't work with the other settings.
    fn choose(&mut self, _control: usize, _option: usize) -> Result<(), FigureError> {
        Err(no_such_option())
    }

    /// Computes a small part of the results that frames still lack. Returns `false` if they lack none.
    ///
    /// # Errors
    /// When a replay fails.
    fn work(&mut self) -> Result<bool, FigureError> {
        Ok(false)
    }
}

pub(crate) fn no_such_option() -> FigureError {
    FigureError::new("controls", &"there is no such option")
}

impl Interactive for Figure {
    fn frame(&mut self, at: SimTime, size: Size) -> Frame {
        Figure::frame(self, at, size)
    }

    fn perform(&mut self, at: SimTime, action: &Action) -> bool {
        let Effect::Apply(command) = &action.effect else { return false };
        self.act(at, command.clone()).is_ok()
    }

    fn link(&mut self, at: SimTime) -> Option<String> {
        Figure::link(self, at)
    }

    fn is_tall(&self) -> bool {
        false
    }

    fn playback(&self) -> Playback {
        Playback {
            from: self.from(),
            until: self.until(),
            pictured: self.pictured(),
            speed: self.speed(),
            settling_time: self.settling_time(),
        }
    }

    fn reset(&mut self) {
        Figure::reset(self);
    }

    fn controls(&self) -> &[Control] {
        Figure::controls(self)
    }

    fn chosen(&self, control: usize) -> usize {
        Figure::chosen(self, control)
    }

    fn fitting_options(&self, control: usize) -> Option<RangeInclusive<usize>> {
        Figure::fitting_options(self, control)
    }

    fn choose(&mut self, control: usize, option: usize) -> Result<(), FigureError> {
        Figure::choose(self, control, option)
    }
}
