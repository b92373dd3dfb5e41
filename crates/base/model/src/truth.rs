//! A job's true runtime, which is hidden from schedulers.
//!
//! A policy that knew how long a job will really run would have perfect foresight, and its results would be meaningless. The
//! runtime is therefore private, and only an [`Oracle`] can read it. The code that drives a simulation (the replay loop and
//! the node agents) creates one. Reading the runtime directly doesn't compile:
//!
//! ```compile_fail
//! use switchyard_model::{SimDuration, Truth};
//! let truth = Truth::new(SimDuration::from_secs(60));
//! let leaked = truth.runtime; // private field
//! ```

use crate::{Outcome, Profile, SimDuration};

/// What really happens when a job runs: its runtime, how it ends, and its profile. Only an [`Oracle`] can read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Truth {
    runtime: SimDuration,
    outcome: Outcome,
    profile: Option<Profile>,
}

impl Truth {
    /// A job that would run for `runtime` if nothing stopped it.
    pub const fn new(runtime: SimDuration) -> Self {
        Truth { runtime, outcome: Outcome::Completed, profile: None }
    }

    /// The same job, which ends this way after its runtime. Any outcome that would requeue it counts as a failure.
    #[must_use]
    pub const fn with_outcome(self, outcome: Outcome) -> Self {
        let is_requeued = matches!(outcome, Outcome::NodeFail | Outcome::Preempted);
        Truth { outcome: if is_requeued { Outcome::Failed } else { outcome }, ..self }
    }

    /// The same job with another runtime.
    #[must_use]
    pub const fn with_runtime(self, runtime: SimDuration) -> Self {
        Truth { runtime, ..self }
    }

    /// The same job with another profile. The runtime is then the time that the job takes in its best placement.
    #[must_use]
    pub const fn with_profile(self, profile: Option<Profile>) -> Self {
        Truth { profile, ..self }
    }
}

/// Grants access to a [`Truth`]. The code that drives a simulation holds one, and never passes it to a policy.
#[derive(Clone, Debug)]
pub struct Oracle(());

impl Oracle {
    /// Creates an oracle. Only code that drives a simulation, such as the replay loop or a node agent, should call this.
    #[allow(clippy::new_without_default)] // a Default would let an oracle appear by accident
    pub const fn new() -> Self {
        Oracle(())
    }

    /// How long the job runs if nothing stops it.
    pub const fn runtime(&self, truth: &Truth) -> SimDuration {
        truth.runtime
    }

    /// How the job ends if it runs for its whole runtime.
    pub const fn outcome(&self, truth: &Truth) -> Outcome {
        truth.outcome
    }

    /// How the job computes and communicates, if that is known.
    pub const fn profile(&self, truth: &Truth) -> Option<Profile> {
        truth.profile
    }
}
