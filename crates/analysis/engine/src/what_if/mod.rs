//! What-if questions: the same jobs and failures, replayed with something changed.
//!
//! Every front end gets a [`Study`] from a resolved run, and calls [`Study::answer`].
//!
//! # Runs, and how they are judged
//!
//! Each run draws new failures and new jobs. With a trace, each run after the first shifts the submit times by up
//! to a minute instead, unless the whole trace lasts under ten minutes. With `--slices N`, each run is one slice of
//! the trace.
//!
//! Runs start with all nodes healthy. If they end before repairs have piled up, the headline gives what failures
//! cost in the long run.
//!
//! Utilization also rises when the same jobs take longer, as they do on slower GPUs. An answer counts that as
//! neither a gain nor a cost.
//!
//! # On the page
//!
//! If an answer takes longer than a second, the page shows a preliminary one from the first run. The final answer
//! is the same as the command's.

mod answer;
mod assumptions;
mod bar;
mod bottleneck;
mod caveats;
mod conclusion;
mod failures;
mod jobs;
mod labels;
mod measure;

pub mod parallel;
mod recorded;
mod request;
mod search;
mod searched;
mod services;
mod teams;
#[cfg(test)]
mod tests;
pub mod words;

use std::fmt;
use std::sync::Arc;

pub use answer::{Answer, Curve, Point};
pub use bar::Bar;
pub use jobs::check_speedup;
pub use recorded::Recorded;
pub use request::{Anonymized, WhatIf};
use switchyard_inputs::site_files::{dated, give_rights, shift_downtime};
use switchyard_inputs::{Error, StopCheck};
use switchyard_model::{Oracle, SimDuration, SimTime};
use switchyard_runs::cluster::{Cluster, Jobs, is_percentage};
use switchyard_runs::question::{Change, Question};
use switchyard_runs::recorded::{Ceiling, Check, enforce};
use switchyard_runs::replay::Observer;
use switchyard_scheduler::metrics::MetricsOptions;
use switchyard_settings::job_changes::{JobChanges, stretch};
use switchyard_workload::{Shake, Workload};
pub use teams::TeamChange;

use crate::anonymizer::Anonymizer;
use crate::executor::{Executor, in_order};
pub use crate::metric::Metric;

/// Later runs of a trace shift its submit times by up to this much, so that they show how much of a difference is chance.
const TRACE_SHAKE: SimDuration = SimDuration::from_secs(60);
/// A training run is stopped after this many times its length.
const PATIENCE: u64 = 4;

/// How far to jitter a trace's submit times. A full minute would distort a trace that only lasts seconds, such as a textbook's.
fn shake_of(trace: &Workload) -> SimDuration {
    let ends = trace.jobs.iter().map(|job| job.spec.submit + Oracle::new().runtime(&job.truth));
    let is_short = ends.max().is_some_and(|end| end < SimTime::ZERO + TRACE_SHAKE.saturating_mul(10));
    if is_short { SimDuration::ZERO } else { TRACE_SHAKE }
}

/// A cluster with its jobs: the baseline that questions are asked about.
#[derive(Clone, Debug)]
pub struct Study {
    pub cluster: Cluster,
    pub jobs: Jobs,
    /// One for each run. A seed draws the failures, and the jobs unless they are recorded.
    pub seeds: Vec<u64>,
    /// The trace's recorded waits, if it has any.
    pub recorded: Option<Arc<Recorded>>,
    /// Limits from the record that both sides enforce.
    ceilings: Vec<Ceiling>,
    /// False for a trace with recorded waits, until the baseline has been found to fit them.
    pub(crate) allows_verdicts: bool,
    metrics: MetricsOptions,
    /// The file that the question's script came from.
    script_name: Option<String>,
    /// Has names to replace while an answer is worded for a report.
    anonymizer: Arc<Anonymizer>,
    stop: Stop,
}

/// The check that interrupts a study's replays, if it has one.
#[derive(Clone)]
struct Stop(Option<StopCheck>);

impl Stop {
    fn observer(&self) -> Observer<'_> {
        self.0.as_deref().map_or(Observer::NONE, |should_stop| Observer { should_stop, warn: None })
    }
}

impl fmt::Debug for Stop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Stop")
    }
}

impl Study {
    /// A study of jobs without recorded waits.
    pub fn new(cluster: Cluster, jobs: Jobs, seeds: Vec<u64>) -> Study {
        Study {
            cluster,
            jobs,
            seeds,
            recorded: None,
            ceilings: Vec::new(),
            allows_verdicts: true,
            metrics: MetricsOptions::default(),
            script_name: None,
            anonymizer: Arc::default(),
            stop: Stop(None),
        }
    }

    /// The seeds of a study that names only its first. Larger studies get fewer, so that they stay interactive.
    pub fn usual_seeds(first: u64, nodes: u32, is_trace: bool) -> Vec<u64> {
        let runs = if is_trace || nodes > 256 { 5 } else { 10 };
        (0..runs).map(|run| first.wrapping_add(run)).collect()
    }

    /// About how many replays the answer takes. A search may take more or fewer.
    pub fn expected_replays(&self, question: &Question) -> usize {
        let variants = match question {
            Question::Change(_) => 2,
            Question::FewestNodes(_) => self.cluster.nodes().max(1).ilog2() as usize + 4,
            Question::LatestScaleUp => services::USUAL_TRIES,
            Question::BestCheckpoint => search::INTERVALS.len() + 1,
        };
        // A trace that suggests limits gets a second answer.
        let answers = 1 + usize::from(self.recorded.is_some());
        answers * (variants * self.seeds.len() + self.checking_replays())
    }

    /// # Errors
    /// When the change is impossible on this cluster, or a replay fails.
    pub fn answer(&self, question: &Question, executor: Executor<'_>) -> Result<Answer, Error> {
        let answer = self.conclude(question, true, executor)?;
        self.answer_under_ceilings(answer, question, executor)
    }

    /// The answer from the first `runs` seeds, without the search for a bottleneck.
    ///
    /// Each batch that it asks for is the beginning of the batch that [`answer`](Self::answer) asks for at that point. A search
    /// that bisects would take another path with fewer seeds, so it has no preliminary answer.
    pub fn preliminary(&self, question: &Question, runs: usize, executor: Executor<'_>) -> Option<Answer> {
        if runs == 0 || matches!(question, Question::FewestNodes(_) | Question::LatestScaleUp) {
            return None;
        }
        Study { seeds: self.seeds.get(..runs)?.to_vec(), ..self.clone() }
            .conclude(question, false, executor)
            .ok()
    }

    fn conclude(&self, question: &Question, is_final: bool, executor: Executor<'_>) -> Result<Answer, Error> {
        let (mut study, assumptions) = self.assuming(question)?;
        let check = study.calibrate(question, executor)?;
        let mut answer = match question {
            Question::Change(change) => study.answer_change(change, is_final, executor)?,
            Question::FewestNodes(wait) => {
                search::fewest_nodes(&study, *wait, executor)?.through_gate(&study)
            }
            Question::LatestScaleUp => services::latest_scale_up(&study, executor)?.through_gate(&study),
            Question::BestCheckpoint => search::best_checkpoint(&study, executor)?.through_gate(&study),
        };
        answer.notes = [assumptions, answer.notes].concat();
        Ok(match check {
            Some(check) => answer.with_check(self.anonymizer.check(&check)),
            None => answer,
        })
    }

    fn answer_change(
        &self,
        change: &Change,
        is_final: bool,
        executor: Executor<'_>,
    ) -> Result<Answer, Error> {
        let changed = self.cluster.changed(change)?;
        let both = self.measure_all(&[&self.cluster, &changed], executor)?;
        let runs = [&both[0][..], &both[1]];
        // What holds back a replay that fits poorly isn't what held back the real cluster.
        let may_advise = is_final && self.allows_verdicts;
        let bottleneck = if may_advise { self.bottleneck(change, &changed, runs, executor)? } else { None };
        let mut answer = Answer { bottleneck, ..conclusion::of_change(self, change, &changed, runs) };
        // Give advice for the changed cluster, or for the baseline if the change turns failures off.
        let side = usize::from(changed.conditions.reliability.has_failures());
        if may_advise
            && let Some(advice) = self.advice([&self.cluster, &changed][side], runs[side], executor)?
        {
            answer.detail = format!("{} {advice}", answer.detail);
        }
        Ok(answer)
    }

    /// The two clusters that an answer compares, unless it is from a search that found nothing.
    pub fn sides(&self, question: &Question, answer: &Answer) -> Option<[Cluster; 2]> {
        let change = match (question, answer.change.as_ref()?.parse()) {
            (Question::Change(change), _) => change.clone(),
            (_, Ok(Question::Change(found))) => found,
            _ => return None,
        };
        let mut baseline = self.assuming(question).ok()?.0.cluster;
        if answer.is_calibrated() {
            baseline.calibration = Arc::new(self.recorded.as_ref()?.calibration.clone()?);
        }
        let changed = baseline.changed(&change).ok()?;
        Some([baseline, changed])
    }

    /// The study with the assumptions and the calibration that an answer about `change` has, and its fit to the recorded waits.
    pub fn for_change(&self, change: &Change) -> Result<(Study, Option<Check>), Error> {
        let question = Question::Change(change.clone());
        let (mut study, _) = self.assuming(&question)?;
        let check = study.calibrate(&question, &mut in_order)?;
        Ok((study, check))
    }

    /// The length of the training run without any overhead, if the workload has one that could end before the runs are stopped.
    fn training_time(&self) -> Option<SimDuration> {
        let Jobs::Mix(mix) = &self.jobs else { return None };
        let stop = self.cluster.conditions.until.unwrap_or(SimTime::MAX);
        mix.training_time().filter(|time| SimTime::ZERO + *time < stop)
    }

    /// The jobs of one run, with the changes that `side` asks for, as they are on the baseline's nodes.
    fn workload(&self, side: &Cluster, run: usize) -> Result<Workload, Error> {
        let seed = self.seeds[run];
        let mut job_changes = side.job_changes.clone();
        // The other cluster's mix may have another default load, but both sides need the baseline's jobs.
        let own_jobs = side.own_jobs.as_ref().filter(|jobs| !matches!(jobs, Jobs::Mix(_)));
        let mut workload = match own_jobs.unwrap_or(&self.jobs) {
            Jobs::Mix(mix) => {
                let pool = self.cluster.pool()?;
                mix.take_load(&mut job_changes)
                    .and_then(|mix| mix.generate(&pool, seed))
                    .map_err(Error::Usage)?
            }
            Jobs::PerSeed(all) => Workload::clone(
                all.get(run).ok_or_else(|| Error::Usage("a seed has no workload".to_owned()))?,
            ),
            Jobs::Trace(trace) => {
                let mut trace = Workload::clone(trace);
                if run > 0 {
                    Shake { by: shake_of(&trace), seed }.apply(&mut trace);
                }
                trace
            }
        };
        if job_changes == JobChanges::default() {
            return Ok(workload);
        }
        if let Some(speedup) =
            side.applied_changes.speedup.filter(|_| job_changes.load.is_some_and(is_percentage))
        {
            // As in the baseline, a load refers to the runtimes before the speedup.
            let sped_up = workload.jobs.iter_mut().filter(|job| job.spec.shape.total().gpus > 0);
            sped_up.for_each(|job| stretch(job, speedup, None));
            job_changes.speedup = Some(speedup * job_changes.speedup.unwrap_or(1.0));
        }
        let changed = job_changes.apply(workload, &self.cluster.build()?, &self.cluster.site);
        changed.map(|(workload, _)| workload).map_err(Error::from)
    }

    /// The cluster and the jobs of one run on `side`, which is the baseline or a changed copy of it.
    ///
    /// # Errors
    /// When the jobs can't be generated or changed.
    pub fn inputs(&self, side: &Cluster, run: usize) -> Result<(Cluster, Workload), Error> {
        let mut workload = self.workload(side, run)?;
        jobs::port(&mut workload, &self.cluster, side, matches!(self.jobs, Jobs::Mix(_)))?;
        let mut cluster = side.clone();
        if let Jobs::PerSeed(slices) = &self.jobs {
            shift_downtime(&mut cluster.site, slices[run].origin.since(slices[0].origin));
        }
        if !side.calibration.is_empty() {
            side.calibration.apply(&mut workload, &mut cluster.site, &side.build()?);
        }
        if cluster.grants_preemption {
            give_rights(&mut cluster.site, &workload.jobs, &cluster.policy);
        }
        enforce(&self.ceilings, &workload.jobs, &mut cluster.site);
        if cluster.policy != self.cluster.policy {
            cluster.policy = dated(cluster.policy, &workload);
        }
        cluster.policy = cluster.policy.with_input_table(workload.input_table.clone());
        cluster.keeps_groups = side.keeps_groups && assumptions::keep_groups(&mut cluster, &mut workload);
        cluster.conditions.seed = self.seeds[run];
        cluster.conditions.services.iter_mut().for_each(|service| service.set_clock(workload.first_submit()));
        let patience = self.training_time().zip(workload.jobs.first()).map(|(time, job)| {
            // Slower hardware and slow checkpoints lengthen the run even if nothing fails.
            let length = time.max(Oracle::new().runtime(&job.truth));
            let with_writes = cluster.conditions.reliability.padded_limit(length);
            SimTime::ZERO + length.saturating_mul(PATIENCE).max(with_writes.saturating_mul(2))
        });
        cluster.conditions.until = patience.into_iter().chain(cluster.conditions.until).min();
        Ok((cluster, workload))
    }
}
