//! Names what holds the jobs back when a change can't help them.
//!
//! To find a bottleneck after adding nodes or speed, What if replays the changed cluster without its team quotas, its
//! QOS and account limits, its licenses, its partitions' node lists, and its outages, one at a time. It names the first
//! of these whose removal at least halves the mean wait. It also says when jobs mostly wait for dependencies or holds,
//! hardly wait at all, or are limited by their own runtime. It names no bottleneck if the replay fits its trace poorly.

use std::sync::Arc;

use switchyard_format::{count, grouped};
use switchyard_inputs::Error;
use switchyard_model::{Limits, Quotas};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Change;

use super::answer::mean;
use super::measure::mean_of;
use super::words::rounded;
use super::{Executor, Study};
use crate::metric::Metric;
use crate::trial::Trial;

/// Below this mean wait, jobs count as not waiting, so no change can help.
const NO_WAIT_SECS: f64 = 60.0;
/// A training run that is pending for less than this share of its time has little to gain from more nodes.
const HARDLY_PENDING: f64 = 0.05;

/// The rules that can keep jobs off idle nodes: what each is called, and how to lift it.
type Rule = (&'static str, fn(&mut Cluster));
const RULES: [Rule; 5] = [
    ("The teams' quotas", |cluster| cluster.conditions.queues = Arc::default()),
    ("QOS and account limits", |cluster| {
        let site = &mut cluster.site;
        site.qos.iter_mut().for_each(|qos| qos.limits = Limits::default());
        site.associations.iter_mut().for_each(|association| association.limits = Limits::default());
        if site.quotas.is_some() {
            site.quotas = Some(Quotas::default());
        }
    }),
    ("Licenses", |cluster| cluster.site.licences.values_mut().for_each(|count| *count = 1 << 30)),
    ("The partitions' node lists", |cluster| {
        if let partitions @ [_, _, ..] = &mut cluster.site.partitions[..] {
            partitions.iter_mut().for_each(|partition| partition.nodes = None);
        }
    }),
    ("Outages", |cluster| {
        cluster.site.reservations.retain(|reservation| !reservation.is_outage());
        Arc::make_mut(&mut cluster.calibration).stops.clear();
    }),
];

impl Study {
    /// Why a change does less than one might hope, if there is a reason to name.
    pub(super) fn bottleneck(
        &self,
        change: &Change,
        changed: &Cluster,
        [before, after]: [&[Trial]; 2],
        executor: Executor<'_>,
    ) -> Result<Option<String>, Error> {
        if after.iter().any(Trial::is_given_up) {
            return Ok(None);
        }
        let has_more_nodes = matches!(change, Change::Nodes(_) | Change::MoreNodes(_))
            && changed.nodes() > self.cluster.nodes();
        let is_faster = mean(after, |run| run.allocated_hours) < mean(before, |run| run.allocated_hours);
        let mut found = Vec::new();
        match change {
            Change::Checkpoint(Some(interval)) if !changed.conditions.reliability.checkpoint_write.is_zero() => {
                found.extend((mean_of(Metric::CheckpointWrites, after) <= 0.0).then(|| {
                    format!("No job runs for {interval}, so this is the same as not checkpointing.")
                }));
            }
            Change::Spares(_) if !changed.conditions.reliability.has_failures() => {
                found.push("No node fails, so spares only take nodes out of service.".to_owned());
            }
            Change::Spares(spares) if *spares > self.cluster.conditions.reliability.spares => {
                found.extend(own_runtime(before, "spares"));
            }
            _ if has_more_nodes && mean_of(Metric::MeanWait, before) < NO_WAIT_SECS => found.push(
                "Jobs hardly wait in the simulation. Their own runtimes are the bottleneck, and more nodes don't make a job faster."
                    .to_owned(),
            ),
            _ if has_more_nodes => {
                found.extend(self.blocking_rule(changed, after, executor)?);
                found.extend(own_runtime(before, "more nodes"));
            }
            _ if is_faster && (matches!(change, Change::Hardware(_)) || change.spec().speedup.is_some()) => {
                found.extend(self.blocking_rule(changed, after, executor)?);
            }
            _ => {}
        }
        Ok((!found.is_empty()).then(|| found.join(" ")))
    }

    /// The rule that causes most of the wait in `runs`. To find it, each rule that the cluster has is lifted in turn, and the
    /// jobs are replayed.
    pub(super) fn blocking_rule(
        &self,
        cluster: &Cluster,
        runs: &[Trial],
        executor: Executor<'_>,
    ) -> Result<Option<String>, Error> {
        let metric = Metric::MeanWait;
        let wait = mean_of(metric, runs);
        if wait < NO_WAIT_SECS {
            return Ok(None);
        }
        let ineligible = mean(runs, |run| run.context.ineligible_secs);
        if ineligible > wait / 2.0 {
            let what = if cluster.calibration.has_holds() { "Holds" } else { "Dependencies and begin times" };
            return Ok(Some(format!(
                "{what} are the bottleneck: on average, a job isn't eligible to start for the first {}.",
                rounded(ineligible)
            )));
        }
        for (name, lift) in RULES {
            let mut lifted = cluster.clone();
            lift(&mut lifted);
            let has_queues = cluster.policy.discipline.queue_kind().is_some();
            if lifted.site == cluster.site
                && lifted.calibration == cluster.calibration
                && (!has_queues || lifted.conditions.queues == cluster.conditions.queues)
            {
                continue;
            }
            let without = mean(&self.measure(&lifted, executor)?, |run| run.value(metric));
            if without < wait / 2.0 {
                let peak = runs.iter().map(|run| run.context.peak_gpus).max().unwrap_or(0);
                let (all, mut sentence) =
                    (cluster.build()?.capacity().gpus, format!("{name} are the bottleneck"));
                if 0 < peak && peak < all {
                    sentence += &format!(
                        ": jobs never use more than {} of the {}",
                        grouped(peak.into()),
                        count(all, "GPU")
                    );
                }
                let (metric, [without, wait]) = (metric.name(), [without, wait].map(rounded));
                return Ok(Some(format!(
                    "{sentence}. Without them, the {metric} would be {without} instead of {wait}."
                )));
            }
        }
        Ok(None)
    }
}

/// If the training run hardly waits, `remedy` can't make it much shorter.
fn own_runtime(runs: &[Trial], remedy: &str) -> Option<String> {
    let [time, pending] = [Metric::TrainingTime, Metric::TrainingPending].map(|metric| mean_of(metric, runs));
    (pending < HARDLY_PENDING * time).then(|| {
        let [time, pending] = [time, pending].map(rounded);
        format!(
            "The training run is limited by its own runtime. It spends only {pending} of {time} waiting for nodes, so {remedy} \
             can't shorten it much."
        )
    })
}
