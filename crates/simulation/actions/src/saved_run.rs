//! A saved run: the settings and actions needed to replay it after the page is closed.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_sim::sizes::yard_of;
use switchyard_sim::{Intervention, Scenario, Timing, World};
use switchyard_workload::Workload;

/// A saved run of a generated workload. Runs of imported traces aren't saved, because traces are private.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SavedRun {
    pub seed: u64,
    /// Number of nodes, or `None` for the default cluster.
    pub nodes: Option<u32>,
    /// The actions taken, with their times.
    pub interventions: Vec<Intervention>,
    /// The time reached, in microseconds since the start.
    pub at_micros: u64,
    /// Whether to pause after restoring the run.
    #[serde(default)]
    pub paused: bool,
    /// The node lease duration. Runs saved without it used the default for scenario files.
    pub lease_micros: Option<u64>,
    /// The initial policy. Runs saved without it used the default cluster's policy.
    pub policy: Option<Arc<str>>,
    /// The settings of the New cluster form, if the run came from it. They override the seed, the nodes and the policy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<Box<ClusterPlan>>,
}

impl SavedRun {
    /// Captures the current run. `nodes` is the cluster size, if it isn't the default.
    pub fn of(world: &World, nodes: Option<u32>) -> Self {
        SavedRun {
            seed: world.seed(),
            nodes,
            interventions: world.interventions().to_vec(),
            at_micros: world.now().as_micros(),
            paused: false,
            lease_micros: Some(world.timing().lease_micros),
            policy: Some(Arc::clone(&world.policies().first().policy)),
            plan: None,
        }
    }

    /// The scenario that replays a saved run without a `plan`, and its workload if that has to be regenerated.
    pub fn scenario(&self) -> (Scenario, Option<Workload>) {
        let (mut scenario, workload) = yard_of(self.nodes, self.seed);
        scenario.timing.lease_micros = self.lease_micros.unwrap_or(Timing::default().lease_micros);
        scenario.policy = self.policy.clone().unwrap_or(scenario.policy);
        (Scenario { interventions: self.interventions.clone(), ..scenario }, workload)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::SimTime;
    use switchyard_sim::Command;

    use super::*;

    #[test]
    fn a_run_without_a_lease_uses_the_scenario_default() {
        let written = r#"{"seed":7,"nodes":null,"interventions":[],"at_micros":1,"paused":false}"#;
        assert_eq!(serde_json::from_str::<SavedRun>(written).unwrap().scenario().0, Scenario::yard(7));
    }

    #[test]
    fn a_stored_run_is_restored_exactly() {
        let (mut world, _) = World::from_scenario(&switchyard_sim::sizes::page_scenario(7), None).unwrap();
        world.run_until(SimTime::from_secs(300), u64::MAX);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        world.run_until(SimTime::from_secs(400), u64::MAX);
        let written = serde_json::to_string(&SavedRun::of(&world, None)).unwrap();
        let kept: SavedRun = serde_json::from_str(&written).unwrap();
        let (scenario, workload) = kept.scenario();
        let (mut again, _) = World::from_scenario(&scenario, workload).unwrap();
        again.run_until(SimTime::from_micros(kept.at_micros), u64::MAX);
        assert_eq!(again.digest(), world.digest());
    }
}
