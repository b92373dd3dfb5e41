//! The true runtime of a job, closed to everyone who schedules.
//!
//! A policy that reads how long a job will really run has perfect foresight, and its results are worthless. So the
//! field is private, and only an [`Oracle`], built by whoever drives (the replay loop, the node agents), opens it.
//! Reading it elsewhere does not compile:
//!
//! ```compile_fail
//! use switchyard_model::{SimDuration, Truth};
//! let truth = Truth::new(SimDuration::from_secs(60));
//! let leaked = truth.runtime; // private field
//! ```

use crate::{Profile, SimDuration};

/// What will really happen when the job runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Truth {
    runtime: SimDuration,
    fails: bool,
    profile: Option<Profile>,
}

/// Stored tables are identified by a digest of this text, so a job without a profile doesn't mention the field.
impl std::fmt::Debug for Truth {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let mut text = f.debug_struct("Truth");
        text.field("runtime", &self.runtime).field("fails", &self.fails);
        if let Some(profile) = &self.profile {
            text.field("profile", profile);
        }
        text.finish()
    }
}

impl Truth {
    /// A job that would run for `runtime` if nothing stopped it.
    pub const fn new(runtime: SimDuration) -> Self {
        Truth { runtime, fails: false, profile: None }
    }

    /// A job that would end with an error after `runtime`.
    pub const fn failing(runtime: SimDuration) -> Self {
        Truth { runtime, fails: true, profile: None }
    }

    /// The same job with another profile. Its runtime is then what it takes in its best placement.
    #[must_use]
    pub const fn with_profile(self, profile: Option<Profile>) -> Self {
        Truth { profile, ..self }
    }
}

/// The right to open a [`Truth`]. Held by drivers, never handed to a policy.
#[derive(Clone, Debug)]
pub struct Oracle(());

impl Oracle {
    /// For drivers: the replay loop and the node agents.
    #[allow(clippy::new_without_default)] // a Default would let an oracle appear by accident
    pub const fn new() -> Self {
        Oracle(())
    }

    /// How long the job runs if nothing stops it.
    pub const fn runtime(&self, truth: &Truth) -> SimDuration {
        truth.runtime
    }

    /// Whether it then ends with an error.
    pub const fn fails(&self, truth: &Truth) -> bool {
        truth.fails
    }

    /// How it computes and communicates, if that is known.
    pub const fn profile(&self, truth: &Truth) -> Option<Profile> {
        truth.profile
    }
}
