//! What-if questions: the same jobs and failures, replayed with one thing changed.
//!
//! The page's New cluster form and `switchyard compare --what-if` both build a [`Study`] and call [`Study::answer`].

mod answer;
mod cluster;
mod jobs;
mod measure;
mod mix;
mod question;
mod resize;
mod search;
mod teams;
#[cfg(test)]
mod tests;
pub mod words;

use std::sync::Arc;

use switchyard_model::{SimDuration, SimTime};
use switchyard_workload::{Shake, Workload};

use crate::replay::has_teams;

pub use answer::{Answer, Bar, Curve, Point};
pub use cluster::Cluster;
pub use jobs::Pool;
pub use measure::{Measures, Metric};
pub use mix::{Mix, MixKind, MixProblem, TRAINING_JOB};
pub use question::{Change, Question};
pub use resize::MOST_NODES;
pub use teams::TeamChange;

/// Later runs of a trace shift its submit times by up to this much, so that they show how much of a difference is chance.
const TRACE_SHAKE: SimDuration = SimDuration::from_secs(60);
/// A training run is stopped after this many times its failure-free length.
const PATIENCE: u64 = 4;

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

/// A cluster with its jobs: the baseline that questions are asked about.
#[derive(Clone, Debug)]
pub struct Study {
    pub cluster: Cluster,
    pub jobs: Jobs,
    /// One for each run. A seed draws the failures, and the jobs unless they are recorded.
    pub seeds: Vec<u64>,
}

/// One replay, by its index in a batch.
pub type Task<'a> = &'a (dyn Fn(usize) -> Result<Measures, String> + Sync);

/// Runs a batch of this many replays, in any order or in parallel, and returns their results in order.
pub type Executor<'a> = &'a mut dyn FnMut(usize, Task<'_>) -> Result<Vec<Measures>, String>;

impl Study {
    /// The seeds of a study that names only its first. Larger studies get fewer, so that they stay interactive.
    pub fn usual_seeds(first: u64, nodes: u32, is_trace: bool) -> Vec<u64> {
        let runs = if is_trace || nodes > 256 { 5 } else { 10 };
        (0..runs).map(|run| first.wrapping_add(run)).collect()
    }

    /// About how many replays the answer takes. A search for nodes may take more or fewer.
    pub fn expected_replays(&self, question: &Question) -> usize {
        let variants = match question {
            Question::Change(_) => 2,
            Question::FewestNodes(_) => self.cluster.nodes().max(1).ilog2() as usize + 4,
            Question::BestCheckpoint => search::INTERVALS.len() + 1,
        };
        variants * self.seeds.len()
    }

    /// # Errors
    /// When the change is impossible on this cluster, or a replay fails.
    pub fn answer(&self, question: &Question, executor: Executor<'_>) -> Result<Answer, String> {
        match question {
            Question::Change(change) => {
                let changed = self.cluster.changed(change)?;
                let by_team = has_teams([&self.cluster.policy, &changed.policy]);
                let runs = [
                    self.measure_teams(&self.cluster, by_team, executor)?,
                    self.measure_teams(&changed, by_team, executor)?,
                ];
                Ok(answer::of_change(self, change, &changed, &runs))
            }
            Question::FewestNodes(wait) => search::fewest_nodes(self, *wait, executor),
            Question::BestCheckpoint => search::best_checkpoint(self, executor),
        }
    }

    /// The length of the training run without any overhead, if the workload has one.
    fn training_time(&self) -> Option<SimDuration> {
        if let Jobs::Mix(mix) = &self.jobs { mix.training_time() } else { None }
    }

    /// The jobs of one run, as they are on the baseline cluster.
    fn workload(&self, run: usize) -> Result<Workload, String> {
        let seed = self.seeds[run];
        Ok(match &self.jobs {
            Jobs::Mix(mix) => mix.generate(&self.cluster.pool()?, seed)?,
            Jobs::PerSeed(all) => Workload::clone(all.get(run).ok_or("a seed has no workload")?),
            Jobs::Trace(trace) => {
                let mut trace = Workload::clone(trace);
                if run > 0 {
                    Shake { by: TRACE_SHAKE, seed }.apply(&mut trace);
                }
                trace
            }
        })
    }

    /// Replays the baseline's jobs and failures on `cluster`, once for each seed.
    fn measure(&self, cluster: &Cluster, executor: Executor<'_>) -> Result<Vec<Measures>, String> {
        self.measure_teams(cluster, has_teams([&cluster.policy]), executor)
    }

    /// The same, with results per team if `by_team` is set.
    fn measure_teams(
        &self,
        cluster: &Cluster,
        by_team: bool,
        executor: Executor<'_>,
    ) -> Result<Vec<Measures>, String> {
        let until = self.training_time().map(|time| SimTime::ZERO + time.saturating_mul(PATIENCE));
        executor(self.seeds.len(), &|run| {
            let mut workload = self.workload(run)?;
            jobs::port(&mut workload, &self.cluster, cluster)?;
            Measures::of(cluster, &workload, self.seeds[run], until, by_team)
        })
    }
}
