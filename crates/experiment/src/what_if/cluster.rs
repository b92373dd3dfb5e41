//! A cluster as a study sees it, and what a change makes of it.

use std::sync::Arc;

use switchyard_model::{Fleet, FleetSpec, Site};
use switchyard_queues::{Kind, QueueStatus};
use switchyard_scheduler::{Conditions, Policy, check_queues};

use super::jobs::Pool;
use super::question::Change;
use super::resize::{MOST_NODES, resize};
use super::words::count;
use crate::quotas::{set_borrowing, set_quota, team_names};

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
        let queues = team_names(&self.conditions.queues).into_iter().map(Into::into).collect();
        Ok(Pool { queues, ..Pool::of(&self.build()?, &self.site) })
    }

    /// The teams' queues on the idle cluster. Empty if its scheduler has no queues, or one queue takes all jobs.
    pub fn teams(&self) -> Vec<QueueStatus> {
        let (queues, names) = (&self.conditions.queues, team_names(&self.conditions.queues));
        let kind = self.policy.discipline.queue_kind().filter(|_| !names.is_empty());
        let scheduler = kind.and_then(|kind| check_queues(kind, queues, &self.build().ok()?).ok());
        let mut all = scheduler.map(|scheduler| scheduler.status()).unwrap_or_default();
        all.retain(|queue| queue.is_leaf && names.contains(&&*queue.name));
        all
    }

    /// Whether any team evicts borrowers to get its quota back.
    pub fn reclaims(&self) -> bool {
        self.teams().iter().any(|team| team.reclaims)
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
                return Err("choose the cluster's current hardware first, so that there is a baseline to compare against"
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
                let scheduler = self.policy.discipline.queue_kind().map_or("kube-scheduler", Kind::project);
                return Err(format!("{scheduler} has no backfill to turn on or off"));
            }
            Change::Backfill(true) => changed.policy = self.policy.backfill_on(),
            Change::Backfill(false) => changed.policy = self.policy.backfill_off(),
            Change::Checkpoint(interval) => changed.conditions.reliability.checkpoint = *interval,
            Change::FailureRate(rate) => {
                changed.conditions.reliability.failure_rate = *rate;
                changed.conditions.reliability.fault_trace.clear();
            }
            Change::Spares(spares) => changed.conditions.reliability.spares = *spares,
            Change::Reclaim(_) | Change::Quota(..) | Change::Borrow(..)
                if self.policy.discipline.queue_kind().is_none() =>
            {
                return Err(
                    "only Kueue, Volcano and KAI have quotas; choose one of them as the scheduler".to_owned()
                );
            }
            Change::Reclaim(_) if team_names(&self.conditions.queues).len() < 2 => {
                return Err(
                    "reclaim needs at least two teams, so that one can borrow from the other".to_owned()
                );
            }
            Change::Reclaim(on) => Arc::make_mut(&mut changed.conditions.queues).reclaim = Some(*on),
            Change::Quota(team, gpus) => {
                set_quota(Arc::make_mut(&mut changed.conditions.queues), team, *gpus)?;
            }
            Change::Borrow(team, gpus) => {
                set_borrowing(Arc::make_mut(&mut changed.conditions.queues), team, *gpus)?;
            }
        }
        changed.conditions.reliability.validate(changed.nodes()).map_err(|error| error.to_string())?;
        Ok(changed)
    }
}
