//! Released names that were replaced. They keep working; docs/compatibility.md says more.
//!
//! Enums are re-exported because `use Name::*` does not work through a type alias.

use switchyard_model::{Fleet, Job, SimTime};

use crate::{Environment, Scenario, ScenarioError};

/// See [`crate::ClusterState`].
#[deprecated(note = "use `ClusterState`")]
pub type Book = crate::ClusterState;

/// See [`crate::LeaderController`].
#[deprecated(note = "use `LeaderController`")]
pub type Lead = crate::LeaderController;

/// See [`crate::MessageFilter`].
#[deprecated(note = "use `MessageFilter`")]
pub type Letters = crate::MessageFilter;

/// See [`crate::LinkConditions`].
#[deprecated(note = "use `LinkConditions`")]
pub type Weather = crate::LinkConditions;

/// See [`crate::PendingQueue`].
#[deprecated(note = "use `PendingQueue`")]
pub type Line = crate::PendingQueue;

/// See [`crate::OvertakenJob`].
#[deprecated(note = "use `OvertakenJob`")]
pub type Passed = crate::OvertakenJob;

/// See [`crate::HostAssignment`].
#[deprecated(note = "use `HostAssignment`")]
pub type Seat = crate::HostAssignment;

/// See [`crate::ForkPoint`].
#[deprecated(note = "use `ForkPoint`")]
pub type Departure = crate::ForkPoint;

/// See [`crate::RequiredRules`].
#[deprecated(note = "use `RequiredRules`")]
pub type Without = crate::RequiredRules;

#[deprecated(note = "use `CommandError`")]
pub use crate::CommandError as Refusal;
#[deprecated(note = "use `LinkParameter`")]
pub use crate::LinkParameter as Dial;
#[deprecated(note = "use `MessageClass`")]
pub use crate::MessageClass as Letter;
#[deprecated(note = "use `OrderError`")]
pub use crate::OrderError as Objection;
#[deprecated(note = "use `ReadConsistency`")]
pub use crate::ReadConsistency as Certainty;
#[deprecated(note = "use `scenario_syntax`")]
pub use crate::scenario_syntax as spelling;

impl crate::LateStart {
    /// See [`Scenario::with_environment`].
    #[deprecated(note = "use `new` with `Scenario::with_environment`")]
    pub fn with_environment(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
        moment: SimTime,
        environment: Environment,
    ) -> Result<Self, ScenarioError> {
        Self::new(&scenario.clone().with_environment(environment), fleet, jobs, moment)
    }
}

impl crate::World {
    /// See [`Scenario::with_environment`].
    #[deprecated(note = "use `new` with `Scenario::with_environment`")]
    pub fn with_environment(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
        environment: Environment,
    ) -> Result<Self, ScenarioError> {
        Self::new(&scenario.clone().with_environment(environment), fleet, jobs)
    }

    /// See [`Self::cluster_state`].
    #[deprecated(note = "use `cluster_state`")]
    pub const fn book(&self) -> &crate::ClusterState {
        self.cluster_state()
    }

    /// See [`Self::pending_queue`].
    #[deprecated(note = "use `pending_queue`")]
    pub const fn line(&self) -> &crate::PendingQueue {
        self.pending_queue()
    }

    /// See [`Self::checks_invariants`].
    #[deprecated(note = "use `checks_invariants`")]
    pub const fn is_judged(&self) -> bool {
        self.checks_invariants()
    }

    /// See [`Self::stop_checking`].
    #[deprecated(note = "use `stop_checking`")]
    pub fn stop_judging(&mut self) {
        self.stop_checking();
    }
}

impl crate::Replica {
    /// See [`Self::cluster_state`].
    #[deprecated(note = "use `cluster_state`")]
    pub fn book(&self) -> Option<&crate::ClusterState> {
        self.cluster_state()
    }

    /// See [`Self::controller`].
    #[deprecated(note = "use `controller`")]
    pub fn lead(&self) -> Option<&crate::LeaderController> {
        self.controller()
    }
}

impl crate::Roster {
    /// See [`Self::assignments`].
    #[deprecated(note = "use `assignments`")]
    pub fn seats(&self) -> impl Iterator<Item = (switchyard_model::ReplicaId, crate::HostAssignment)> {
        self.assignments()
    }
}

impl crate::Timing {
    /// See [`Self::conditions`].
    #[deprecated(note = "use `conditions`")]
    pub fn weather(&self) -> crate::LinkConditions {
        self.conditions()
    }
}

impl crate::MessageKind {
    /// See [`Self::class`].
    #[deprecated(note = "use `class`")]
    pub const fn letter(self) -> crate::MessageClass {
        self.class()
    }
}

impl crate::ClusterState {
    /// See [`Self::order_error`].
    #[deprecated(note = "use `order_error`")]
    pub fn objection(&self, order: crate::Order) -> Option<crate::OrderError> {
        self.order_error(order)
    }
}
