//! A run that outlives the page: what made it and what was done, so that it can be played again up to where it stood.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_engine::sizes::yard_of;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_sim::{Intervention, Scenario, Timing, World};
use switchyard_workload::Workload;

/// The run of a yard. A run of somebody's trace is not kept: the trace is theirs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct KeptRun {
    /// The seed of all chance.
    pub seed: u64,
    /// On how many nodes; on the usual yard if that isn't said.
    pub nodes: Option<u32>,
    /// What was done to it, and when.
    pub interventions: Vec<Intervention>,
    /// Where it stood, in microseconds since its start.
    pub at_micros: u64,
    /// Whether time is to stand still there.
    #[serde(default)]
    pub paused: bool,
    /// The lease of its nodes. A run that was kept without it had the default of scenario files.
    pub lease_micros: Option<u64>,
    /// The policy with which it began. A run that was kept without it had the yard's.
    pub policy: Option<Arc<str>>,
    /// The New cluster form that describes it. If there is one, it says the seed, the nodes and the policy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<Box<ClusterPlan>>,
}

impl KeptRun {
    /// The run of a yard of so many nodes as it stands.
    pub fn of(world: &World, nodes: Option<u32>) -> Self {
        KeptRun {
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

    /// The scenario that plays it again if it has no plan, with its workload where that has to be made anew.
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
    fn a_run_that_names_no_lease_has_that_of_scenario_files() {
        let written = r#"{"seed":7,"nodes":null,"interventions":[],"at_micros":1,"paused":false}"#;
        assert_eq!(serde_json::from_str::<KeptRun>(written).unwrap().scenario().0, Scenario::yard(7));
    }

    #[test]
    fn a_run_comes_back_to_the_digit() {
        let (mut world, _) = World::from_scenario(&switchyard_engine::sizes::page_scenario(7), None).unwrap();
        world.run_until(SimTime::from_secs(300), u64::MAX);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        world.run_until(SimTime::from_secs(400), u64::MAX);
        let written = serde_json::to_string(&KeptRun::of(&world, None)).unwrap();
        let kept: KeptRun = serde_json::from_str(&written).unwrap();
        let (scenario, workload) = kept.scenario();
        let (mut again, _) = World::from_scenario(&scenario, workload).unwrap();
        again.run_until(SimTime::from_micros(kept.at_micros), u64::MAX);
        assert_eq!(again.digest(), world.digest());
    }
}
