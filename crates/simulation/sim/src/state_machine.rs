//! The replicated cluster state for a driver outside the simulated world, such as the harness that runs it on real hosts.

use std::sync::Arc;

use switchyard_model::{Fleet, FleetSpec};
use switchyard_raft::Payload;

use crate::cluster_state::{ClusterState, Entry, Roster};
use crate::policies::Policies;
use crate::sabotage::Broken;
use crate::scenario::{Scenario, ScenarioError};

/// Applies committed log entries to the [`ClusterState`] of the default cluster, exactly as a simulated replica does.
#[derive(Clone, Debug)]
pub struct StateMachine {
    cluster: ClusterState,
    fleet: Fleet,
    policies: Policies,
}

impl StateMachine {
    /// The state before the first entry, for a group of so many replicas.
    ///
    /// # Errors
    /// If the default cluster or its policy were invalid.
    pub fn new(replicas: u32) -> Result<Self, ScenarioError> {
        let (fleet, policies) = (FleetSpec::yard().build()?, Policies::new(&[], &Scenario::yard(0).policy)?);
        let cluster = ClusterState::new(&fleet, policies.first().clone(), Roster::new(replicas, 0));
        Ok(StateMachine { cluster, fleet, policies })
    }

    /// The state after the entries so far.
    pub const fn cluster(&self) -> &ClusterState {
        &self.cluster
    }

    /// Applies the next committed entry.
    pub fn apply(&mut self, entry: &switchyard_raft::Entry) {
        if let Payload::Membership(group) = &entry.payload {
            self.cluster.regroup(group);
        } else if let Some(command) = Entry::decode(entry.command()) {
            self.cluster.apply(&command, &self.fleet, &self.policies, Broken::default());
        }
    }

    /// The data of a Raft snapshot.
    pub fn snapshot(&self) -> Option<Arc<[u8]>> {
        self.cluster.encode()
    }

    /// Replaces the state with a snapshot's. Returns `None`, and changes nothing, if the data is damaged.
    pub fn restore(&mut self, snapshot: &[u8]) -> Option<()> {
        self.cluster = ClusterState::decode(snapshot)?;
        Some(())
    }
}
