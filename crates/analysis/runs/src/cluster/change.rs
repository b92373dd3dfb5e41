//! Applies a change to a cluster.
//!
//! The order of several changes doesn't matter: files are replaced first, and then the settings apply in the order of
//! their table. A search can't be combined with other changes. The scheduler settings in another `slurm.conf` only
//! apply if the policy is `slurm-conf`, and its nodes replace those of `--nodes`, `--fleet` and `--resize`. Both sides
//! keep the jobs, the load and the recorded node events of the baseline.

use std::sync::Arc;

use switchyard_inputs::{Error, refuse};
use switchyard_model::{DemandCurve, Reliability, Service};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::quotas::team_names;
use switchyard_settings::{Group, JobOrigin, Prices, RunSpec, Unused, Usage, Variant, table};
use switchyard_workload::{LimitModel, LoadScale};

use crate::cluster::Cluster;
use crate::question::{Change, Question};

/// Whether a load replaces the baseline's, unlike a factor, which multiplies it.
pub const fn is_percentage(load: LoadScale) -> bool {
    !matches!(load, LoadScale::Times(_))
}

impl Cluster {
    /// Whether the user has measured the speedup of this cluster's hardware or of `other`'s.
    pub fn has_measured_speedup(&self, other: &Cluster) -> bool {
        let mut both = [self, other].into_iter().filter_map(|cluster| cluster.conditions.hardware.as_ref());
        both.any(|hardware| self.speedup.listed(hardware).is_some())
    }

    pub fn changed(&self, change: &Change) -> Result<Cluster, Error> {
        let spec = change.spec();
        let mut changed = match change {
            Change::Several(all) => {
                return self.with_all(all, &spec);
            }
            Change::File(key, _) => return self.with_other_files(key),
            Change::Nodes(nodes) => self.resized(*nodes)?,
            Change::MoreNodes(more) => self.resized(self.nodes().saturating_add_signed(*more))?,
            _ => self.clone(),
        };
        changed.change_nodes(&spec)?;
        changed.change_policy(&spec)?;
        changed.change_queues(&spec)?;
        changed.change_services(change)?;
        changed.apply_conditions(&spec);
        for (before, after) in self.conditions.services.iter().zip(&mut changed.conditions.services) {
            // The built-in day peaks at the service's maximum, but a new maximum must face the same demand.
            if after.demand == DemandCurve::Day && after.max != before.max {
                after.peak.get_or_insert(before.max);
            }
        }
        changed
            .conditions
            .reliability
            .validate(changed.nodes())
            .map_err(|error| Error::Usage(error.to_string()))?;
        changed
            .conditions
            .services
            .iter()
            .try_for_each(Service::check)
            .map_err(|error| Error::Usage(error.to_string()))?;

        if spec.limits == Some(LimitModel::AsGiven) {
            return refuse!(
                "limits=as-given can't be the change; make it the baseline, and ask about the other model"
            );
        }
        if self.prices != Prices::default() {
            changed.price = self.prices.on(changed.conditions.hardware.as_ref());
        }
        changed.speedup = spec.speedup.clone().unwrap_or(changed.speedup);
        let [before, after] = [self, &changed].map(|side| side.speedup.on(side.conditions.hardware.as_ref()));
        let speedup = (before != after).then(|| after.unwrap_or(1.0) / before.unwrap_or(1.0));
        changed.job_changes.extend(&JobChanges { speedup, ..spec.job_changes() });
        changed.skip_applied_changes();
        Ok(changed)
    }

    /// Drops the changes that the jobs already have, because shaking them twice, for example, gives other jobs.
    fn skip_applied_changes(&mut self) {
        let (changes, applied) = (&mut self.job_changes, &self.applied_changes);
        changes.load.take_if(|load| is_percentage(*load) && Some(*load) == applied.load);
        changes.shake.take_if(|shake| Some(*shake) == applied.shake);
        if changes.limits == applied.limits {
            changes.limits = LimitModel::AsGiven;
        }
    }

    /// `spec` has the settings of all the changes. Those of the policy apply together, as they do on the command line.
    fn with_all(&self, changes: &[Change], spec: &RunSpec) -> Result<Cluster, Error> {
        let (files, settings) =
            changes.split_at(changes.partition_point(|change| matches!(change, Change::File(..))));
        let mut cluster = files.first().map_or_else(|| Ok(self.clone()), |file| self.changed(file))?;
        cluster.change_policy(spec)?;
        if spec.spares.is_some() {
            // The old spares may not fit the new size.
            cluster.conditions.reliability.spares = 0;
        }
        let mut others = settings.iter().filter(|change| !change.spec().has_any(Group::Policy));
        others.try_fold(cluster, |cluster, change| cluster.changed(change))
    }

    /// The cluster of the second request, with the assumptions that both sides share.
    fn with_other_files(&self, key: &str) -> Result<Cluster, Error> {
        let Some(other) = &self.alternative else {
            return refuse!(
                "{key} names a file, so ask this with `switchyard compare --what-if` or the library"
            );
        };
        let mut changed = Cluster {
            keeps_groups: self.keeps_groups,
            calibration: Arc::clone(&self.calibration),

            ..Cluster::clone(other)
        };
        changed.conditions.reliability.repair = self.conditions.reliability.repair;
        Ok(changed)
    }

    /// Applies another kind of hardware, or other CPUs or GPUs per node.
    fn change_nodes(&mut self, spec: &RunSpec) -> Result<(), Error> {
        if let Some(hardware) = spec.hardware() {
            if self.conditions.hardware.is_none() {
                return refuse!(
                    "choose the cluster's current hardware first, so that there is a baseline to compare against"
                );
            }
            let fleet = if self.is_generated() {
                hardware.fleet(self.build()?.capacity().gpus.div_ceil(hardware.node.gpus))
            } else {
                hardware.apply(&self.fleet)
            };
            // The spares have as many GPUs as before, like the whole cluster.
            let spare_gpus = self.conditions.reliability.spares * self.pool()?.node.gpus;
            if self.is_generated() {
                self.conditions.reliability.spares = spare_gpus / hardware.node.gpus;
            }
            self.fleet = fleet?;
        }
        if self.conditions.hardware.is_some() && (spec.cpus.is_some() || spec.gpus.is_some()) {
            return refuse!("the hardware already describes each node; ask about other hardware instead");
        }
        for class in &mut self.fleet.classes {
            class.node.cpus = spec.cpus.unwrap_or(class.node.cpus);
            class.node.gpus = spec.gpus.unwrap_or(class.node.gpus);
        }
        Ok(())
    }

    fn change_policy(&mut self, spec: &RunSpec) -> Result<(), Error> {
        if !spec.has_any(Group::Policy) {
            return Ok(());
        }
        let mut variant = match &spec.policy {
            Some(policy) if policy.needs_config() => {
                return refuse!(
                    "{policy} can't be the change; make it the baseline, and ask about the other policy"
                );
            }
            Some(policy) => {
                policy.variant(self.conf_policy.as_ref(), JobChanges::default()).map_err(Error::Usage)?
            }
            None => Variant::new(self.policy.clone(), JobChanges::default()),
        };
        variant.apply(&[spec]).map_err(Error::Usage)?;
        variant.name_arrivals();
        self.policy = variant.policy;
        self.grants_preemption |= variant.grants_preemption;
        self.job_changes.extend(&variant.job_changes);
        Ok(())
    }

    fn change_queues(&mut self, spec: &RunSpec) -> Result<(), Error> {
        if !spec.has_any(Group::Queues) {
            return Ok(());
        }
        let mut others = spec.clone();
        others.grace = others.grace.filter(|_| !self.policy.hooks().schedule);
        if self.policy.discipline.queue_kind().is_none() && others.has_any(Group::Queues) {
            return refuse!("only Kueue, Volcano and KAI have quotas; choose one of them as the scheduler");
        }
        if spec.reclaim.is_some() && team_names(&self.conditions.queues).len() < 2 {
            return refuse!("reclaim needs at least two teams, so that one can borrow from the other");
        }
        spec.apply_to_queues(Arc::make_mut(&mut self.conditions.queues))
            .map_err(|(_, problem)| Error::Usage(problem))
    }

    /// Without failures, checkpoints only cost time, so the search for the best interval assumes a typical failure rate.
    pub fn baseline_for(&self, question: &Question) -> Cluster {
        let mut baseline = self.clone();
        if *question == Question::BestCheckpoint && !self.conditions.reliability.has_failures() {
            baseline.conditions.reliability.failure_rate = Reliability::RSC1_RATE;
            baseline.assume_restart();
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
