//! Simulates the runs that a question needs, one at a time, and caches them for later questions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, JobId, JobSpec, Price};
use switchyard_scheduler::Reason;

use super::answer::Findings;
use super::backtest::{Calibration, Calibrator, MOMENTS, Progress};
use super::budget::Budget;
use super::change::Case;
use super::play::{Played, never_starting, play};
use super::{Answer, Change, ChangeKind, ForecastError, LiveCluster, kubernetes, remedies};

/// How many scenarios keep their runs cached, in addition to those that the current question needs.
const KEPT: usize = 12;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// Selects the jobs to list. It is tried as a job ID, then as a user, then as part of an ID, name, user,
    /// account or partition.
    pub find: String,
    /// The job to report on. Defaults to the matching job that starts first.
    pub job: Option<JobId>,
    /// Stops each run when this job starts, so other jobs get no forecast. Don't combine it with what-ifs.
    pub only: Option<JobId>,
    /// Sets of changes, each of which is compared with the unchanged cluster.
    pub what_ifs: Vec<Vec<Change>>,
    /// Whether to search for changes that would shorten the wait.
    pub remedies: bool,
    /// The maximum number of jobs to list.
    pub rows: usize,
    pub seed: u64,
    /// The number of runs with sampled runtimes. By default, larger snapshots get fewer.
    pub draws: Option<usize>,
    /// Multiplies the work that a run may take; 0 counts as 1.
    pub effort: u32,
    /// What a GPU-hour of lost work costs.
    pub price: Option<Price>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Step {
    /// Runs done, and runs known to be needed.
    Working(usize, usize),
    Done(Box<Answer>),
}

/// A pending job. `reason` is `None` if the next pass starts it.
pub(super) struct Queued {
    pub(super) spec: Arc<JobSpec>,
    pub(super) reason: Option<Reason>,
}

/// The cache key for runs: the changes, and the target job if only one matters.
type Key = (Vec<Change>, Option<JobId>);

struct Runs {
    key: Key,
    case: Case,
    never: BTreeSet<JobId>,
    played: Vec<Played>,
}

pub struct Forecaster {
    live: Arc<LiveCluster>,
    /// The pending jobs, in the scheduler's order.
    queue: Vec<Queued>,
    /// The seed, number of draws and effort that the cached runs used.
    setting: (u64, usize, u32),
    kept: Vec<Runs>,
    calibrator: Calibrator,
    /// The calibration for the cached `setting`, once it is complete.
    calibration: Option<Calibration>,
    /// The question whose remedies are being simulated, with the cache keys of the runs that it needs and their work budget.
    planned: Option<(Question, Vec<Key>, Budget)>,
    /// The last question, and its answer without remedies. Callers show that answer first, and it is expensive to build.
    answered: Option<(Question, Answer)>,
}

/// The pending jobs in the scheduler's order, with held ones last.
pub(super) fn pending_jobs(live: &LiveCluster) -> Result<Vec<Queued>, ForecastError> {
    if let Some(pods) = &live.pods {
        return Ok(kubernetes::queue(live, pods));
    }
    let replay = live.resume(&live.jobs, &live.policy, &live.initial)?;
    let specs: BTreeMap<JobId, &Arc<JobSpec>> = live.waiting().map(|spec| (spec.id, spec)).collect_tree();
    let plan = replay.explain();
    let starting = plan.starts.iter().map(|start| (start.job, None));
    let all = starting.chain(plan.waiting.into_iter().map(|one| (one.job, Some(one.reason))));
    let mut queue: Vec<Queued> =
        all.filter_map(|(job, reason)| Some(Queued { spec: Arc::clone(specs.get(&job)?), reason })).collect();
    let held: Vec<Queued> = queue.extract_if(.., |one| one.reason == Some(Reason::Held)).collect();
    queue.extend(held);
    // The scheduler names a dependency or begin time first, but a hold outlasts those.
    let held: BTreeSet<&JobId> = live.initial.held.iter().collect_tree();
    for one in queue.iter_mut().filter(|one| held.contains(&one.spec.id)) {
        one.reason = Some(Reason::Held);
    }
    Ok(queue)
}

impl Forecaster {
    pub fn new(live: Arc<LiveCluster>) -> Result<Self, ForecastError> {
        let queue = pending_jobs(&live)?;
        Ok(Forecaster {
            live,
            queue,
            setting: (0, 0, 0),
            kept: Vec::new(),
            calibrator: Calibrator::default(),
            calibration: None,
            planned: None,
            answered: None,
        })
    }

    /// Simulates all the runs that a question needs, and returns the answer.
    pub fn answer(&mut self, question: &Question) -> Result<Answer, ForecastError> {
        loop {
            if let Step::Done(answer) = self.step(question)? {
                return Ok(*answer);
            }
        }
    }

    /// Simulates one more run, or returns the answer if all runs are done.
    pub fn step(&mut self, question: &Question) -> Result<Step, ForecastError> {
        if let Some((asked, keys, budget)) = self.planned.take().filter(|(asked, ..)| asked == question)
            && let Some(step) = self.play_next(&keys, budget)?
        {
            self.planned = Some((asked, keys, budget));
            return Ok(step);
        }
        // Tens of thousands of array tasks make every run slow, even on a few nodes.
        let width = self.live.fleet.nodes().len().max(self.live.pending_array_tasks() / 1_000);
        let usual = match self.queue.len().saturating_mul(width) {
            0..100_000 => 15,
            100_000..2_000_000 => 7,
            2_000_000..8_000_000 => 3,
            _ => 1,
        };
        let setting = (question.seed, question.draws.unwrap_or(usual), question.effort.max(1));
        if std::mem::replace(&mut self.setting, setting) != setting {
            self.kept.clear();
            self.calibration = None;
        }
        if let Some(step) = self.calibrate_next(question) {
            return Ok(step);
        }
        let mut keys: Vec<Key> = vec![(Vec::new(), question.only)];
        keys.extend(question.what_ifs.iter().map(|changes| (changes.clone(), None)));
        let budget = Budget::new(&self.live, setting.2);
        if let Some(step) = self.play_next(&keys, budget)? {
            return Ok(step);
        }
        let findings = self.findings(question);
        let target = findings.focus.map(|one| one.spec.id);
        let mut candidates = if question.remedies { remedies::candidates(&findings) } else { Vec::new() };
        let (skipped, budget) = remedies::within(budget, &findings, &mut candidates);
        keys.extend(candidates.iter().map(|one| (vec![one.change.clone()], target)));
        if let Some(step) = self.play_next(&keys, budget)? {
            self.planned = Some((question.clone(), keys, budget));
            return Ok(step);
        }
        let mut answer = self.answer_without_remedies(question);
        if question.remedies {
            let findings = self.findings(question);
            let tried =
                candidates.iter().map(|one| (one, self.played(std::slice::from_ref(&one.change), target)));
            answer.remedies = remedies::judged(&findings, &tried.collect::<Vec<_>>());
            answer.remedies.extend(remedies::not_tried(&skipped));
            answer.has_untried_remedies = !skipped.is_empty();
        }
        Ok(Step::Done(Box::new(answer)))
    }

    /// Builds the answer without remedies. Call it once all runs of the question have been played.
    fn answer_without_remedies(&mut self, question: &Question) -> Answer {
        let question = Question { remedies: false, ..question.clone() };
        let known = self.answered.take().filter(|(asked, _)| *asked == question);
        let answer = known.map(|(_, answer)| answer).unwrap_or_else(|| {
            let what_ifs = question.what_ifs.iter().map(|changes| (&changes[..], self.played(changes, None)));
            self.findings(&question).answer(&what_ifs.collect::<Vec<_>>())
        });
        self.answered = Some((question, answer.clone()));
        answer
    }

    /// Makes one more of the past forecasts that calibrate the ranges, if any is missing.
    fn calibrate_next(&mut self, question: &Question) -> Option<Step> {
        let log = self.live.log.as_ref().filter(|_| self.calibration.is_none() && !self.queue.is_empty())?;
        match self.calibrator.step(log, log.time_of(&self.live), question) {
            Progress::Working(done) => Some(Step::Working(done, done.next_multiple_of(MOMENTS))),
            Progress::Done(calibration) => {
                self.calibration = Some(calibration);
                None
            }
        }
    }

    fn findings<'a>(&'a self, question: &'a Question) -> Findings<'a> {
        let findings = Findings::new(&self.live, &self.queue, self.played(&[], question.only), question);
        Findings { calibration: self.calibration, ..findings }
    }

    fn played(&self, changes: &[Change], target: Option<JobId>) -> &[Played] {
        self.kept
            .iter()
            .find(|runs| runs.key.0 == changes && runs.key.1 == target)
            .map_or(&[], |runs| &runs.played)
    }

    /// Whether the target job can start in the baseline, and the changes only affect priority, time limits or the policy.
    fn stays_startable(&self, (changes, target): &Key) -> bool {
        let is_harmless =
            |change: &Change| matches!(change.0, ChangeKind::Top | ChangeKind::Limit | ChangeKind::Policy);
        let baseline = self.kept.iter().find(|runs| runs.key.0.is_empty());
        changes.iter().all(is_harmless)
            && target.zip(baseline).is_some_and(|(job, runs)| !runs.never.contains(&job))
    }

    fn play_next(&mut self, keys: &[Key], budget: Budget) -> Result<Option<Step>, ForecastError> {
        for key in keys {
            if self.kept.iter().all(|runs| runs.key != *key) {
                let oldest = self.kept.iter().position(|runs| !keys.contains(&runs.key));
                if let Some(oldest) = oldest.filter(|_| self.kept.len() >= KEPT + keys.len()) {
                    self.kept.remove(oldest);
                }
                let case = Case::of(&self.live, &key.0)?;
                let never = if self.stays_startable(key) {
                    BTreeSet::new()
                } else {
                    never_starting(&self.live, &case)?
                };
                self.kept.push(Runs { key: key.clone(), case, never, played: Vec::new() });
            }
        }
        let (seed, draws, _) = self.setting;
        let next = self.kept.iter_mut().find(|runs| runs.played.len() <= draws && keys.contains(&runs.key));
        let Some(Runs { key, case, never, played }) = next else { return Ok(None) };
        played.push(play(&self.live, (case, never), (seed, played.len()), budget, key.1)?);
        let done = keys.iter().map(|key| self.played(&key.0, key.1).len()).sum();
        Ok(Some(Step::Working(done, keys.len() * (draws + 1))))
    }
}
