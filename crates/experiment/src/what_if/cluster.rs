//! A cluster as a study sees it, and what a change makes of it.

use switchyard_model::{Fleet, FleetSpec, Site};
use switchyard_scheduler::{Conditions, Policy};

use super::jobs::Pool;
use super::question::Change;
use super::resize::{MOST_NODES, resize};
use super::words::count;

/// Everything about a run except for its jobs and its seed.
#[derive(Clone, Debug)]
pub struct Cluster {
    pub fleet: FleetSpec,
    pub site: Site,
    pub policy: Policy,
    pub conditions: Conditions,
}

impl Cluster {
    pub fn nodes(&self) -> u32 {
        self.fleet.classes.iter().map(|class| class.count).sum()
    }

    pub fn build(&self) -> Result<Fleet, String> {
        self.fleet.build().map_err(|error| error.to_string())
    }

    /// The nodes that generated jobs are made for.
    pub fn pool(&self) -> Result<Pool, String> {
        Ok(Pool::of(&self.build()?, &self.site))
    }

    /// Whether its nodes are just those of its hardware, rather than described by a file.
    fn is_generated(&self) -> bool {
        let generated =
            self.conditions.hardware.as_ref().and_then(|hardware| hardware.fleet(self.nodes()).ok());
        generated.is_some_and(|fleet| fleet == self.fleet) && self.site.is_plain()
    }

    /// The same cluster with this many nodes.
    pub fn resized(&self, nodes: u32) -> Result<Cluster, String> {
        if !(1..=MOST_NODES).contains(&nodes) {
            return Err(format!("a cluster needs between 1 and {}", count(MOST_NODES, "node")));
        }
        let mut resized = self.clone();
        match &self.conditions.hardware {
            Some(hardware) if self.is_generated() => {
                resized.fleet = hardware.fleet(nodes).map_err(|error| error.to_string())?;
            }
            _ => resize(&mut resized.fleet, &mut resized.site, nodes)?,
        }
        Ok(resized)
    }

    pub fn changed(&self, change: &Change) -> Result<Cluster, String> {
        let mut changed = self.clone();
        match change {
            Change::Nodes(nodes) => changed = self.resized(*nodes)?,
            Change::MoreNodes(more) => changed = self.resized(self.nodes().saturating_add_signed(*more))?,
            Change::Hardware(_) if self.conditions.hardware.is_none() => {
                return Err("choose the hardware that the cluster has now, so that there is something to compare with"
                    .to_owned());
            }
            Change::Hardware(hardware) => {
                let fleet = if self.is_generated() {
                    hardware.fleet(self.build()?.capacity().gpus.div_ceil(hardware.node.gpus))
                } else {
                    hardware.apply(&self.fleet)
                };
                changed.fleet = fleet.map_err(|error| error.to_string())?;
                changed.conditions.hardware = Some(hardware.clone());
            }
            Change::Policy(policy) => changed.policy = Policy::clone(policy),
            Change::Backfill(_) if self.policy.discipline.binds_pods() => {
                return Err("kube-scheduler has no backfill to turn on or off".to_owned());
            }
            Change::Backfill(true) => changed.policy = self.policy.backfill_on(),
            Change::Backfill(false) => changed.policy = self.policy.backfill_off(),
            Change::Checkpoint(interval) => changed.conditions.reliability.checkpoint = *interval,
            Change::FailureRate(rate) => {
                changed.conditions.reliability.failure_rate = *rate;
                changed.conditions.reliability.fault_trace.clear();
            }
            Change::Spares(spares) => changed.conditions.reliability.spares = *spares,
        }
        changed.conditions.reliability.validate(changed.nodes()).map_err(|error| error.to_string())?;
        Ok(changed)
    }
}
