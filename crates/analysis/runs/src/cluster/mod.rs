//! The nodes, site, policy and conditions of a resolved run.

mod change;
mod resize;
mod services;

use std::sync::Arc;

use switchyard_format::count;
use switchyard_inputs::{Error, refuse};
use switchyard_model::{Fleet, FleetSpec, Price, Reliability, Site};
use switchyard_queues::QueueStatus;
use switchyard_scheduler::{Conditions, Policy, check_queues};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::mix::Mix;
use switchyard_settings::pool::Pool;
use switchyard_settings::quotas::team_names;
use switchyard_settings::{MOST_NODES, Prices, RunSpec, Speedup};
use switchyard_workload::Workload;

pub use self::change::is_percentage;
use self::resize::resize;
pub use self::services::{NO_SERVICE, reserved_gpus};
use crate::recorded::Calibration;

/// Where the jobs of each run come from.
#[derive(Clone, Debug)]
pub enum Jobs {
    /// Generated for the cluster, with the run's seed.
    Mix(Mix),
    /// Recorded, and already fitted to the cluster.
    Trace(Arc<Workload>),
    /// One workload for each of the study's seeds, already fitted to the cluster.
    PerSeed(Vec<Arc<Workload>>),
}

/// Everything about a run except for its jobs and its seed.
#[derive(Clone, Debug)]
pub struct Cluster {
    pub fleet: FleetSpec,
    pub site: Site,
    pub policy: Policy,
    pub conditions: Conditions,
    /// The policy that the name `slurm-conf` stands for.
    pub conf_policy: Option<Policy>,
    /// The changes that are still to be made to the jobs.
    pub job_changes: JobChanges,
    /// The changes that a study's jobs already have.
    pub applied_changes: JobChanges,
    /// See [`switchyard_settings::Variant::grants_preemption`].
    pub grants_preemption: bool,
    /// The user's measurements. The study's jobs and `job_changes` already include the factor for this cluster's hardware.
    pub speedup: Speedup,
    /// Whether the user has chosen neither a repair time nor spares, so that a study may assume immediate replacement.
    pub has_default_repair: bool,
    /// Whether the user has chosen no restart time, so that it follows from the other settings.
    pub has_default_restart: bool,
    /// Whether tensor-parallel groups that span several nodes are kept in one NVLink domain.
    pub keeps_groups: bool,
    /// The inferred outages and holds that every run gets.
    pub calibration: Arc<Calibration>,
    /// What a GPU-hour costs. Answers only report it.
    pub price: Option<Price>,
    /// The price of a GPU-hour on each kind of hardware.
    pub prices: Prices,
    /// In a what-if about other files: the cluster of the second request.
    pub alternative: Option<Arc<Cluster>>,
    /// The jobs fitted to this cluster, if it came from other input files.
    pub own_jobs: Option<Jobs>,
}

impl Cluster {
    pub fn new(fleet: FleetSpec, site: Site, policy: Policy, conditions: Conditions) -> Cluster {
        Cluster {
            fleet,
            site,
            policy,
            conditions,
            conf_policy: None,
            job_changes: JobChanges::default(),
            applied_changes: JobChanges::default(),
            grants_preemption: false,
            speedup: Speedup::default(),
            has_default_repair: false,
            has_default_restart: false,
            keeps_groups: false,
            calibration: Arc::default(),
            price: None,
            prices: Prices::default(),
            alternative: None,
            own_jobs: None,
        }
    }

    /// Applies the settings for hardware, failures, checkpoints and services.
    pub fn apply_conditions(&mut self, spec: &RunSpec) {
        spec.apply_to_conditions(&mut self.conditions);
        self.has_default_restart &= spec.restart.is_none();
        self.assume_restart();
    }

    pub(crate) fn assume_restart(&mut self) {
        let reliability = &mut self.conditions.reliability;
        if self.has_default_restart && reliability.has_restarts() {
            reliability.restart = Reliability::USUAL_RESTART;
        }
    }

    pub fn nodes(&self) -> u32 {
        self.fleet.classes.iter().map(|class| class.count).sum()
    }

    pub fn build(&self) -> Result<Fleet, Error> {
        self.fleet.build().map_err(Error::from)
    }

    /// The nodes that generated jobs are made for.
    pub fn pool(&self) -> Result<Pool, Error> {
        Ok(Pool::of(&self.build()?, &self.site)
            .with_queues(&self.conditions.queues, &self.conditions.services))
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
    pub(crate) fn is_generated(&self) -> bool {
        let generated =
            self.conditions.hardware.as_ref().and_then(|hardware| hardware.fleet(self.nodes()).ok());
        generated.is_some_and(|fleet| fleet == self.fleet) && self.site.is_plain()
    }

    /// The same cluster with this many nodes.
    pub fn resized(&self, nodes: u32) -> Result<Cluster, Error> {
        if !(1..=MOST_NODES).contains(&nodes) {
            return refuse!("a cluster needs between 1 and {}", count(MOST_NODES, "node"));
        }
        let mut resized = self.clone();
        match &self.conditions.hardware {
            Some(hardware) if self.is_generated() => {
                resized.fleet = hardware.fleet(nodes)?;
            }
            _ => resize(&mut resized.fleet, &mut resized.site, nodes)?,
        }
        Ok(resized)
    }
}
