//! A cluster as a study sees it, and what a change makes of it.

use std::sync::Arc;

use switchyard_format::count;
use switchyard_model::{Fleet, FleetSpec, Price, Reliability, Service, Site};
use switchyard_queues::QueueStatus;
use switchyard_scheduler::{Conditions, Policy, check_queues};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::pool::Pool;
use switchyard_settings::quotas::team_names;
use switchyard_settings::{Group, JobOrigin, MOST_NODES, RunSpec, Speedup, Unused, Usage, Variant, table};
use switchyard_workload::LimitModel;

use super::question::{Change, Question};
use super::resize::resize;
use crate::recorded::Calibration;

/// Everything about a run except for its jobs and its seed.
#[derive(Clone, Debug)]
pub struct Cluster {
    pub fleet: FleetSpec,
    pub site: Site,
    pub policy: Policy,
    pub conditions: Conditions,
    /// The policy that the name `slurm-conf` stands for.
    pub conf_policy: Option<Policy>,
    /// The changes that are still to be made to the study's jobs.
    pub form: JobChanges,
    /// See [`Variant::grants_preemption`].
    pub grants_preemption: bool,
    /// The user's measurements. The study's jobs and `form` already include the factor for this cluster's hardware.
    pub speedup: Speedup,
    /// Whether the user has chosen neither a repair time nor spares, so that a study may assume immediate replacement.
    pub has_default_repair: bool,
    /// Whether tensor-parallel groups that span several nodes are kept in one NVLink domain.
    pub keeps_groups: bool,
    /// The inferred outages and holds that every run gets.
    pub calibration: Arc<Calibration>,
    /// What a GPU-hour costs. Answers only report it.
    pub price: Option<Price>,
}

impl Cluster {
    pub fn new(fleet: FleetSpec, site: Site, policy: Policy, conditions: Conditions) -> Cluster {
        Cluster {
            fleet,
            site,
            policy,
            conditions,
            conf_policy: None,
            form: JobChanges::default(),
            grants_preemption: false,
            speedup: Speedup::default(),
            has_default_repair: false,
            keeps_groups: false,
            calibration: Arc::default(),
            price: None,
        }
    }

    pub fn nodes(&self) -> u32 {
        self.fleet.classes.iter().map(|class| class.count).sum()
    }

    pub fn build(&self) -> Result<Fleet, String> {
        self.fleet.build().map_err(|error| error.to_string())
    }

    /// The nodes that generated jobs are made for.
    pub fn pool(&self) -> Result<Pool, String> {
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

    /// Whether the user has measured the speedup of this cluster's hardware or of `other`'s.
    pub fn has_measured_speedup(&self, other: &Cluster) -> bool {
        let mut both = [self, other].into_iter().filter_map(|cluster| cluster.conditions.hardware.as_ref());
        both.any(|hardware| self.speedup.listed(hardware).is_some())
    }

    pub fn changed(&self, change: &Change) -> Result<Cluster, String> {
        let spec = change.spec();
        let mut changed = match change {
            Change::Nodes(nodes) => self.resized(*nodes)?,
            Change::MoreNodes(more) => self.resized(self.nodes().saturating_add_signed(*more))?,
            _ => self.clone(),
        };
        changed.change_nodes(&spec)?;
        changed.change_policy(&spec)?;
        changed.change_queues(&spec)?;
        changed.change_services(change)?;
        spec.apply_to_conditions(&mut changed.conditions);
        changed.conditions.reliability.validate(changed.nodes()).map_err(|error| error.to_string())?;
        changed.conditions.services.iter().try_for_each(Service::check).map_err(|error| error.to_string())?;

        if spec.limits == Some(LimitModel::AsGiven) {
            return Err(
                "limits=as-given can't be the change; make it the baseline, and ask about the other model"
                    .to_owned(),
            );
        }
        changed.speedup = spec.speedup.clone().unwrap_or(changed.speedup);
        let [before, after] = [self, &changed].map(|side| side.speedup.on(side.conditions.hardware.as_ref()));
        let speedup = (before != after).then(|| after.unwrap_or(1.0) / before.unwrap_or(1.0));
        changed.form.extend(&JobChanges { speedup, ..spec.form() });
        Ok(changed)
    }

    /// Applies another kind of hardware, or other CPUs or GPUs per node.
    fn change_nodes(&mut self, spec: &RunSpec) -> Result<(), String> {
        if let Some(hardware) = spec.hardware() {
            if self.conditions.hardware.is_none() {
                return Err("choose the cluster's current hardware first, so that there is a baseline to compare against"
                    .to_owned());
            }
            let fleet = if self.is_generated() {
                hardware.fleet(self.build()?.capacity().gpus.div_ceil(hardware.node.gpus))
            } else {
                hardware.apply(&self.fleet)
            };
            self.fleet = fleet.map_err(|error| error.to_string())?;
        }
        if self.conditions.hardware.is_some() && (spec.cpus.is_some() || spec.gpus.is_some()) {
            return Err(
                "the hardware already describes each node; ask about other hardware instead".to_owned()
            );
        }
        for class in &mut self.fleet.classes {
            class.node.cpus = spec.cpus.unwrap_or(class.node.cpus);
            class.node.gpus = spec.gpus.unwrap_or(class.node.gpus);
        }
        Ok(())
    }

    fn change_policy(&mut self, spec: &RunSpec) -> Result<(), String> {
        if !spec.has_any(Group::Policy) {
            return Ok(());
        }
        let mut variant = match &spec.policy {
            Some(policy) if policy.needs_config() => {
                return Err(format!(
                    "{policy} can't be the change; make it the baseline, and ask about the other policy"
                ));
            }
            Some(policy) => policy.variant(self.conf_policy.as_ref(), JobChanges::default())?,
            None => Variant::new(self.policy.clone(), JobChanges::default()),
        };
        variant.apply(&[spec])?;
        self.policy = variant.policy;
        self.grants_preemption |= variant.grants_preemption;
        self.form.extend(&variant.form);
        Ok(())
    }

    fn change_queues(&mut self, spec: &RunSpec) -> Result<(), String> {
        if !spec.has_any(Group::Queues) {
            return Ok(());
        }
        if self.policy.discipline.queue_kind().is_none() {
            return Err(
                "only Kueue, Volcano and KAI have quotas; choose one of them as the scheduler".to_owned()
            );
        }
        if spec.reclaim.is_some() && team_names(&self.conditions.queues).len() < 2 {
            return Err("reclaim needs at least two teams, so that one can borrow from the other".to_owned());
        }
        spec.apply_to_queues(Arc::make_mut(&mut self.conditions.queues)).map_err(|(_, problem)| problem)
    }

    /// Without failures, checkpoints only cost time, so the search for the best interval assumes a typical failure rate.
    pub(super) fn baseline_for(&self, question: &Question) -> Cluster {
        let mut baseline = self.clone();
        if *question == Question::BestCheckpoint && !self.conditions.reliability.has_failures() {
            baseline.conditions.reliability.failure_rate = Reliability::RSC1_RATE;
        }
        baseline
    }

    /// The settings of `spec`, which describes this cluster, and of the question that have no effect on the answer.
    pub fn unused(&self, spec: &RunSpec, question: &Question, jobs: JobOrigin) -> Vec<Unused> {
        let (changed, asked) = match question {
            Question::Change(change) => {
                (self.changed(change).unwrap_or_else(|_| self.clone()), change.spec())
            }
            Question::FewestNodes(_) | Question::LatestScaleUp => (self.clone(), RunSpec::default()),
            Question::BestCheckpoint => {
                let mut searched = self.baseline_for(question);
                // The search turns checkpoints on, and the interval doesn't matter here.
                searched.conditions.reliability.checkpoint.get_or_insert_default();
                (searched, RunSpec::default())
            }
        };
        let runs = [(spec, self), (spec, &changed), (&asked, &changed)].map(|(spec, cluster)| {
            let has_gpus = cluster.fleet.classes.iter().any(|class| class.node.gpus > 0);
            Usage::new(spec, &cluster.policy, &cluster.conditions, jobs, has_gpus)
        });
        // A what-if has its own rule for seeds: each run's seed draws its failures.
        let mut unused = Unused::find(&runs);
        unused.retain(|unused| unused.setting != table::FAILURE_SEED.key);
        unused.retain(|unused| unused.setting != table::SEED.key || jobs == JobOrigin::Recipe);
        if spec.failure_seed.is_some() {
            unused.push(Unused::new(table::FAILURE_SEED.key, "a what-if draws its failures from --seeds"));
        }
        unused
    }
}
