//! A replay that its caller moves on, so that the work can be spread over frames or given up.

use std::fmt;
use std::sync::Arc;

use switchyard_model::{Fleet, Job, SimTime};

use super::{Driver, ReplayError, ReplayOptions, Span};
use crate::Policy;

/// The schedule of [`replay`](super::replay), one instant at a time.
pub struct StepwiseReplay<'a>(Driver<'a>);

impl<'a> StepwiseReplay<'a> {
    /// Nothing has happened yet.
    ///
    /// # Errors
    /// When two jobs have the same number.
    pub fn new(
        fleet: Arc<Fleet>,
        jobs: &[Job],
        policy: &Policy,
        options: ReplayOptions<'a>,
    ) -> Result<Self, ReplayError> {
        Driver::new(fleet, jobs, policy, options).map(Self)
    }

    /// Goes to the next moment up to `until` at which something happens; `false` when there is none.
    ///
    /// # Errors
    /// When the policy makes an impossible choice.
    pub fn advance(&mut self, until: SimTime) -> Result<bool, ReplayError> {
        self.0.advance(until)
    }

    /// The last moment at which something happened.
    pub const fn now(&self) -> SimTime {
        self.0.now
    }

    /// In the order of their starts. Preemption may yet shorten those that have not ended.
    pub fn spans(&self) -> &[Span] {
        &self.0.spans
    }
}

impl fmt::Debug for StepwiseReplay<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("StepwiseReplay").field("now", &self.now()).finish_non_exhaustive()
    }
}
