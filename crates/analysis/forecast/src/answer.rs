//! A forecast's results, as plain data for the command and the page.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, JobId, JobSpec, SimTime};
use switchyard_scheduler::Reason;

use super::backtest::{CalibratedRange, Calibration};
use super::blockers::waits_for_nodes;
use super::budget::HORIZON;
use super::forecaster::Queued;
use super::kubernetes::{QueueReport, QueuedCluster, TeamCosts, with_message, with_warnings};
use super::paragraph::Paragraph;
use super::play::{Played, starts};
use super::range::{mean, shifts};
use super::slurm::diagnosis;
use super::words::{pending_reason, request};
use super::{
    Blockers, Change, LiveCluster, Question, Range, Unknown, UnknownKind, effect, evidence, sentences,
    starved,
};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// The pending job that the answer is about, or `None` for the whole queue.
    pub job: Option<JobId>,
    pub headline: String,
    /// The headline's conclusion and its most important detail, for a caption. The detail may be empty.
    pub summary: [String; 2],
    /// The facts that the forecast lacks about `job`, or about all matching jobs if `job` is `None`. The headline includes the
    /// first few.
    pub unknowns: Vec<Unknown>,
    /// Why `job` is pending.
    pub why: String,
    /// The jobs that decide when `job` starts, in the first what-if if there is one.
    pub blockers: Option<Blockers>,
    /// Explains the uncertainty in the times, and what they don't account for.
    pub spread: String,
    /// Where the calibrated ranges come from, or why there are none.
    pub calibration: String,
    /// How many past forecasts were checked against real starts. `None` without a history.
    pub scored_forecasts: Option<usize>,
    /// Warnings about why the start times are less reliable than usual.
    pub cautions: Vec<String>,
    /// The listed jobs, in queue order.
    pub rows: Vec<Row>,
    /// The number of matching jobs, including those that aren't listed.
    pub found: usize,
    pub what_ifs: Vec<Line>,
    pub starved: Vec<Line>,
    pub remedies: Vec<Line>,
    pub draws: usize,
    /// The earliest simulated time at which a run stopped because its work budget was spent.
    pub reached: Option<SimTime>,
    /// The time after which start times are approximate, because a run skipped backfill cycles to save work. `None` if the
    /// skipped cycles affect no job that the answer is about.
    pub approximate_after: Option<SimTime>,
    /// Whether some remedies were skipped to save work.
    pub has_untried_remedies: bool,
    /// The state of the queues, for a dump with the queues of Kueue, Volcano or KAI.
    pub queues: Option<QueueReport>,
}

impl Answer {
    /// The first listed job that has yet to start, or a suspended one if there is no other.
    pub fn first_pending_job(&self) -> Option<JobId> {
        self.rows.iter().min_by_key(|row| row.is_suspended).map(|row| row.job)
    }

    /// What a what-if costs each team, under Kueue, Volcano or KAI.
    pub fn team_costs(&self, what_if: usize) -> Option<&TeamCosts> {
        self.queues.as_ref()?.what_ifs.get(what_if)?.as_ref()
    }

    /// Whether any listed job has a calibrated range.
    pub fn is_calibrated(&self) -> bool {
        self.rows.iter().any(|row| row.calibrated.is_some())
    }

    /// Whether a higher effort would change the answer.
    pub const fn is_limited(&self) -> bool {
        self.reached.is_some() || self.approximate_after.is_some() || self.has_untried_remedies
    }
}

/// A waiting job.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Row {
    pub job: JobId,
    /// The position in the queue, starting at 1.
    pub place: usize,
    /// Whether the job has already run and is waiting to resume.
    pub is_suspended: bool,
    pub user: String,
    /// The job's size and time limit.
    pub asks: String,
    pub why: String,
    /// The pending reason alone, without the evidence and the root cause that `why` adds.
    pub reason: String,
    /// Whether `reason` is that too few resources are free.
    #[serde(default)]
    pub lacks_room: bool,
    pub start: Range,
    /// The job's 80% start range. Needs enough history, and a job that is eligible and has an expected start.
    pub calibrated: Option<CalibratedRange>,
    /// The facts that the forecast lacks about this job, most important first.
    pub unknowns: Vec<Unknown>,
    /// The job's start in each what-if.
    pub beside: Vec<Beside>,
}

/// A job's start in a what-if, and its delay in seconds, averaged over the sampled runs.
pub type Beside = (Range, Option<i64>);

/// One line of an answer: the effect of a what-if, a starved user or job, or a suggested remedy.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Line {
    pub words: String,
    pub detail: String,
    /// The line's value in seconds, which is a shift in start times or a wait.
    pub secs: Option<i64>,
    pub job: Option<JobId>,
    pub change: Option<Change>,
    /// The selected job's likely start with this remedy.
    pub start: Option<SimTime>,
}

/// The simulated runs of the unchanged cluster, and the jobs that match the question.
pub(super) struct Findings<'a> {
    pub(super) live: &'a LiveCluster,
    pub(super) queue: &'a [Queued],
    pub(super) runs: &'a [Played],
    pub(super) question: &'a Question,
    /// The matching jobs with their queue positions.
    pub(super) found: Vec<(usize, &'a Queued)>,
    pub(super) focus: Option<&'a Queued>,
    /// What the forecast doesn't know about each job. Jobs without unknowns are omitted.
    pub(super) unknowns: BTreeMap<JobId, Vec<Unknown>>,
    pub(super) calibration: Option<Calibration>,
}

impl<'a> Findings<'a> {
    pub(super) fn new(
        live: &'a LiveCluster,
        queue: &'a [Queued],
        runs: &'a [Played],
        question: &'a Question,
    ) -> Self {
        let text = question.find.trim();
        let by_id: BTreeSet<JobId> = live.find(text).into_iter().collect();
        let is_user = live.jobs.iter().any(|job| &*job.spec.user == text);
        let is_id = !by_id.is_empty() || !is_user && live.ended_job(text).is_some();
        let part = text.to_ascii_lowercase();
        let is_found = |(_, Queued { spec, .. }): &(usize, &Queued)| match live.reported(spec.id) {
            _ if text.is_empty() => true,
            _ if is_id => by_id.contains(&spec.id),
            Some(said) if !is_user => {
                let mut texts = [&said.id, &said.name, &spec.user, &spec.account]
                    .into_iter()
                    .chain(&spec.terms.partition);
                texts.any(|text| text.to_ascii_lowercase().contains(&part))
            }
            _ => &*spec.user == text,
        };
        let found = (1..).zip(queue).filter(is_found).collect();
        let unknowns = queue.iter().map(|one| {
            let by_limits = runs.first().map_or(super::Start::Never, |run| run.start(one.spec.id));
            (one.spec.id, evidence::unknowns(live, one, by_limits))
        });
        let unknowns = unknowns.filter(|(_, all)| !all.is_empty()).collect_tree();
        let mut findings =
            Findings { live, queue, runs, question, found, focus: None, unknowns, calibration: None };
        findings.focus = match question.job {
            Some(job) => queue.iter().find(|one| one.spec.id == job),
            None if text.is_empty() => None,
            None => findings
                .found
                .iter()
                .map(|one| one.1)
                .min_by_key(|one| findings.range(one.spec.id).about.bound()),
        };
        findings
    }

    pub(super) fn range(&self, job: JobId) -> Range {
        self.range_in(self.runs, job)
    }

    pub(super) fn calibrated(&self, spec: &JobSpec) -> Option<CalibratedRange> {
        // The past forecasts only cover eligible jobs.
        let calibration = self.calibration.filter(|_| self.live.is_eligible(spec))?;
        calibration.range(spec, self.live.initial.at, self.range(spec.id).about.at()?)
    }

    fn range_in(&self, runs: &[Played], job: JobId) -> Range {
        let mut range = Range::of(&starts(runs, job));
        range.latest = self.live.evidence.with_kill_delay(range.latest);
        let (evidence, is_never) = (&self.live.evidence, range.about == super::Start::Never);
        match self.unknowns_of(job).first().map(|unknown| unknown.kind) {
            Some(UnknownKind::Incomplete) => Range::UNKNOWN,
            _ if runs.first().is_some_and(|run| run.undecided.contains(&job)) => Range::UNKNOWN,
            _ if evidence.is_dump_without_nodes() => Range::UNKNOWN,
            // The simulation never starts the job only because the files don't say when its reported pending reason clears.
            Some(UnknownKind::Reason) if is_never && !evidence.is_kubernetes => Range::UNKNOWN,
            Some(UnknownKind::Reason)
                if is_never && self.live.pods.as_ref().is_some_and(|pods| pods.may_get_node(job)) =>
            {
                Range::UNKNOWN
            }
            // A what-if has released a stuck job, but the files show too little of the cluster to give it a start time.
            None if !is_never && evidence.is_incomplete(job) => Range::UNKNOWN,
            // A gated pod only starts in a what-if that has released it.
            _ if self.live.pods.as_ref().is_some_and(|pods| pods.is_gated(job)) => range,
            _ if self.is_unexplained(job) => range.or_later(),
            _ => range,
        }
    }

    /// The earliest time at which one of `runs` began to skip backfill cycles while the selected job was still pending. If no
    /// job is selected, any matching job counts.
    pub(super) fn approximate_after<'r>(
        &self,
        runs: impl IntoIterator<Item = &'r Played>,
    ) -> Option<SimTime> {
        let affects = |run: &Played, after: SimTime| {
            let is_later = |one: &Queued| {
                let start = run.start(one.spec.id);
                start != super::Start::Never
                    && start.bound() > after
                    && self.range(one.spec.id) != Range::UNKNOWN
            };
            self.focus.map_or_else(|| self.found.iter().any(|(_, one)| is_later(one)), is_later)
        };
        runs.into_iter().filter_map(|run| run.approximate_after.filter(|after| affects(run, *after))).min()
    }

    pub(super) fn unknowns_of(&self, job: JobId) -> &[Unknown] {
        self.unknowns.get(&job).map_or(&[], Vec::as_slice)
    }

    /// Whether the real scheduler sees an obstacle that the simulation doesn't, or the files show too little to tell.
    pub(super) fn is_unexplained(&self, job: JobId) -> bool {
        self.unknowns_of(job).iter().any(Unknown::rules_out_a_start_time)
    }

    /// The missing facts about the selected job, or about all matching jobs if none is selected, without duplicates.
    fn all_unknowns(&self) -> Vec<Unknown> {
        if let Some(one) = self.focus {
            return self.unknowns_of(one.spec.id).to_vec();
        }
        let all = self.found.iter().flat_map(|(_, one)| self.unknowns_of(one.spec.id));
        let distinct: BTreeMap<_, _> =
            all.map(|unknown| ((unknown.kind, &unknown.sentence), unknown)).collect_tree();
        distinct.into_values().cloned().collect()
    }

    pub(super) fn shifts(&self, other: &[Played], job: JobId) -> Option<Vec<i64>> {
        shifts(&starts(self.runs, job), &starts(other, job)).filter(|_| !self.is_unexplained(job))
    }

    pub(super) fn beside(&self, other: &[Played], job: JobId) -> Beside {
        (self.range_in(other, job), self.shifts(other, job).as_deref().map(mean))
    }

    pub(super) fn answer(&self, what_ifs: &[(&[Change], &[Played])]) -> Answer {
        let cluster = QueuedCluster::of(self.live);
        let row = |&(place, queued @ Queued { spec, .. }): &(usize, &Queued)| {
            let (reason, evidence) = pending_reason(self.live, queued, self.unknowns_of(spec.id));
            Row {
                job: spec.id,
                place,
                is_suspended: diagnosis::is_suspended(self.live, spec.id),
                user: spec.user.to_string(),
                asks: cluster
                    .and_then(|cluster| cluster.request(spec))
                    .unwrap_or_else(|| request(self.live, spec, self.live.evidence.is_incomplete(spec.id))),
                lacks_room: matches!(
                    queued.reason,
                    Some(Reason::Resources(_) | Reason::FragmentedResources(_))
                ),
                why: Paragraph::new(&reason)
                    .and([evidence])
                    .and(diagnosis::root_cause(self.live, queued))
                    .text(),
                reason,
                unknowns: self.unknowns_of(spec.id).to_vec(),
                start: self.range(spec.id),
                calibrated: self.calibrated(spec),
                beside: what_ifs.iter().map(|(_, runs)| self.beside(runs, spec.id)).collect(),
            }
        };
        let all_runs = what_ifs.iter().flat_map(|(_, runs)| *runs).chain(self.runs);
        let approximate_after = self.approximate_after(all_runs.clone());
        let reached = all_runs
            .filter_map(|run| run.stopped.filter(|_| !run.gave_up))
            .min()
            .filter(|at| *at < self.live.initial.at + HORIZON && !sentences::has_no_times(self));
        let headline = with_warnings(self, sentences::headline(self));
        let shown = what_ifs.first().map_or(self.runs, |(_, runs)| runs);
        // No job is in the way of one that waits for something other than its turn, unless a change lifts that.
        let blockers = self
            .focus
            .filter(|one| !what_ifs.is_empty() || one.reason.as_ref().is_none_or(waits_for_nodes))
            .map(|one| one.spec.id)
            .and_then(|job| Blockers::of(self.live, shown, job, self.range_in(shown, job).about));
        Answer {
            blockers,
            job: self.focus.map(|one| one.spec.id),
            headline: headline.text(),
            summary: headline.summary(),
            unknowns: self.all_unknowns(),
            why: with_message(self, sentences::reason(self)),
            spread: sentences::spread(self),
            calibration: sentences::calibration(self),
            scored_forecasts: self.calibration.map(|calibration| calibration.scored),
            cautions: sentences::cautions(self, reached, approximate_after),
            rows: self.found.iter().take(self.question.rows).map(row).collect(),
            found: self.found.len(),
            what_ifs: what_ifs.iter().map(|(changes, runs)| effect::what_if(self, changes, runs)).collect(),
            starved: starved::lines(self),
            remedies: Vec::new(),
            draws: self.runs.len().saturating_sub(1),
            reached,
            approximate_after,
            has_untried_remedies: false,
            queues: cluster.and_then(|cluster| cluster.report(self, what_ifs)),
        }
    }
}
