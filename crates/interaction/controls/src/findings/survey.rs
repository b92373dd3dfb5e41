//! Replays the sides of a question on one workload after another. The page runs this in a worker.

use std::ops::Range;

use switchyard_engine::compare::{Compare, Subject};
use switchyard_engine::headline::rounded;
use switchyard_engine::runner::{Arm, Footing, Wanted};
use switchyard_engine::trial::Trial;
use switchyard_engine::verdict::Pair;
use switchyard_engine::what_if::Study;
use switchyard_format::capital;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Change;
use switchyard_runs::recorded::Check;
use switchyard_runs::replay::caveat;
use switchyard_runs::replicate::Replicate;
use switchyard_runs::run_source::RunSource;

use super::command::{self, is_same_policy, plan};
use super::waits::{JobWaits, SizeRule};
use super::{Findings, Question, Row, Verdict, Waits, levers};
use crate::scenes::side_by_side::{OTHER_WORKLOADS, Side};

/// With fewer jobs than this, hardly any would have to wait within a slice.
pub const FEWEST_TO_SLICE: usize = 100;

/// How one side is replayed.
enum Replayer {
    /// As the variant of the comparison with this index.
    Policy(usize),
    /// As What if does. The slices of a trace have a second study, after that of the whole trace.
    WhatIf(Vec<(Study, Cluster)>),
}

/// One side, with its results on each workload so far.
struct Series {
    replayer: Replayer,
    trials: Vec<Trial>,
    jobs: Vec<JobWaits>,
}

pub struct Survey {
    compare: Compare,
    footing: Footing,
    workloads: Vec<Replicate>,
    size_rule: Option<SizeRule>,
    /// Rows that have a side in common share its replays.
    series: Vec<Series>,
    /// The indexes of each row's two series.
    pairs: Vec<[usize; 2]>,
    findings: Findings,
}

impl Survey {
    /// Reads the run's files, and checks the replay against any recorded waits.
    ///
    /// # Errors
    /// When a side is invalid, or the jobs can't be replayed.
    pub fn new(source: &RunSource, question: &Question) -> Result<Survey, Error> {
        let (subject, calibrate) = (&Subject::of(source), source.calibration.is_some());
        let (mut findings, pairs) = empty_findings(subject, question)?;
        let policies = plan(subject, pairs.as_flattened(), 1, calibrate);
        let compare = subject.compare(&policies)?;
        let workloads = workloads(subject, &compare);
        (findings.workloads, findings.is_sliced) =
            (workloads.len(), workloads.iter().any(|one| one.slice().is_some()));
        let repeats = workloads.len() as u32 - u32::from(findings.is_sliced);
        // The command can't compare policies from the moment of a snapshot.
        if !source.is_snapshot() || subject.replays_dump(&policies) {
            findings.command = command::line(subject, &pairs, repeats, calibrate);
        }
        let mut footing = Footing::default();
        if pairs.iter().any(|pair| pair.iter().all(|side| side.change.is_none())) {
            let policies: Vec<_> = compare.variants.iter().map(|variant| &variant.policy).collect();
            footing = compare.experiment.footing(&compare.variants, &policies, &mut Session::default())?;
        }
        let mut check = footing.check().cloned();

        let mut series: Vec<Series> = Vec::new();
        let mut add = |side: &Side, other: &Side| -> Result<usize, Error> {
            let replayer = if let Some(change) = side.change.as_ref().or(other.change.as_ref()) {
                let counts = findings.is_sliced.then_some(1).into_iter().chain([repeats]);
                let plans = counts.map(|count| plan(subject, std::slice::from_ref(side), count, calibrate));
                let studies = plans.map(|plan| what_if(&subject.compare(&plan)?, side, change, &mut check));
                Replayer::WhatIf(studies.collect::<Result<_, _>>()?)
            } else {
                let name = side.policy_in(source).to_string();
                let found =
                    policies.policies.iter().position(|other| is_same_policy(subject, [other, &name]));
                debug_assert!(found.is_some(), "{name} is missing from the plan");
                let is_known =
                    |one: &Series| matches!(one.replayer, Replayer::Policy(index) if Some(index) == found);
                if let Some(known) = series.iter().position(is_known) {
                    return Ok(known);
                }
                Replayer::Policy(found.unwrap_or(0))
            };
            series.push(Series { replayer, trials: Vec::new(), jobs: Vec::new() });
            Ok(series.len() - 1)
        };
        let pairs = pairs.iter().map(|[left, right]| Ok([add(left, right)?, add(right, left)?]));
        let pairs = pairs.collect::<Result<_, Error>>()?;

        let of_pods = compare.variants.iter().find_map(|variant| caveat(&variant.policy));
        let cautions: Vec<String> =
            check.as_ref().and_then(Check::warning).into_iter().chain(of_pods).collect();
        findings.caution = cautions.join("\n");
        if let Some(check) = check {
            findings.fit = check.rated(|_, fit| format!("Replay check: a {fit} fit. {}", check.headline()));
        }
        Ok(Survey { compare, footing, workloads, size_rule: None, series, pairs, findings })
    }

    /// Replays the next workload on every side, and returns all that is known so far.
    ///
    /// # Errors
    /// When a replay fails. The survey can't go on after that.
    pub fn step(&mut self) -> Result<&Findings, Error> {
        while !self.replay_one()? {}
        Ok(&self.findings)
    }

    /// All that is known so far.
    pub const fn findings(&self) -> &Findings {
        &self.findings
    }

    /// Runs a single replay, for a caller that can't block for a whole step. Returns whether the step is complete.
    ///
    /// # Errors
    /// When the replay fails. The survey can't go on after that.
    pub fn replay_one(&mut self) -> Result<bool, Error> {
        let (index, experiment) = (self.findings.rows[0].workloads.len(), &self.compare.experiment);
        let Some(workload) = self.workloads.get(index) else { return Ok(true) };
        if let Some(series) = self.series.iter_mut().find(|series| series.trials.len() == index) {
            let wanted = Wanted { replay: true, ..Wanted::default() };
            let mut trial = match &series.replayer {
                Replayer::Policy(variant) => {
                    let (variant, workloads) = (&self.compare.variants[*variant], &self.workloads);
                    Arm::Policy { experiment, variant, workloads, footing: &self.footing }
                        .trial(index, wanted)?
                }
                Replayer::WhatIf(studies) => {
                    let skipped = usize::from(workload.slice().is_some());
                    let (study, cluster) = &studies[skipped];
                    Arm::Cluster { study, cluster }.trial(index - skipped, wanted)?
                }
            };
            if let Some((workload, replayed)) = trial.replay.take().as_deref() {
                let rule = *self.size_rule.get_or_insert_with(|| SizeRule::of(&workload.jobs));
                series.jobs.push(rule.waits(&workload.jobs, replayed));
            }
            let stopped =
                trial.stopped.map(|_| "A replay ended before all of its jobs had finished.".to_owned());
            for caution in stopped.into_iter().chain(trial.queue_notes.not_modeled()) {
                if !self.findings.caution.contains(&caution) {
                    self.findings.caution += &format!("\n{caution}");
                }
            }
            series.trials.push(trial);
            return Ok(false);
        }
        self.findings.is_done = index + 1 == self.workloads.len();
        let sample = self.findings.sample();
        for (row, pair) in self.pairs.iter().enumerate() {
            let sides = pair.map(|index| &self.series[index]);
            let (waits, _) = summary(sides, self.size_rule, index..index + 1)?;
            let all = usize::from(self.findings.is_sliced)..self.workloads.len();
            let total = self.findings.is_done.then(|| summary(sides, self.size_rule, all)).transpose()?;
            let row = &mut self.findings.rows[row];
            row.workloads.push(waits);
            if let Some((total, wait)) = total {
                row.total = Some(total);
                conclude(row, &wait, &sample);
            }
        }
        if self.findings.is_done && self.findings.rows[0].group.is_some() {
            self.findings.headline = levers::rank(&mut self.findings.rows);
        }
        Ok(true)
    }

    /// Replays all remaining workloads.
    ///
    /// # Errors
    /// When a replay fails.
    pub fn finish(mut self) -> Result<Findings, Error> {
        while !self.step()?.is_done {}
        Ok(self.findings)
    }
}

/// The waits of two sides on some workloads, and the verdict on the right side.
fn summary(
    sides: [&Series; 2],
    rule: Option<SizeRule>,
    workloads: Range<usize>,
) -> Result<(Waits, Pair<'_>), Error> {
    let trials = sides.map(|side| &side.trials[workloads.clone()]);
    let wait = Pair::of_waits(trials);
    let has_waits = wait.sides.iter().flat_map(|side| &side.values).any(Option::is_some);
    let Some(rule) = rule.filter(|_| has_waits) else { return refuse!("no job could start on this cluster") };
    Ok((Waits::of(&wait, trials, sides.map(|side| &side.jobs[workloads.clone()]), rule), wait))
}

/// The rows of a question, and the sides of each one.
fn empty_findings(subject: &Subject, question: &Question) -> Result<(Findings, Vec<[Side; 2]>), Error> {
    let parse = |text: &String| text.parse::<Side>().map_err(Error::Usage);
    let (mut findings, mut pairs) = (Findings::default(), Vec::new());
    match question {
        Question::Changes(sides) => {
            for side in sides.iter().skip(1) {
                findings.rows.push(Row { sides: [sides[0].clone(), side.clone()], ..Row::default() });
                pairs.push([parse(&sides[0])?, parse(side)?]);
            }
        }
        Question::Levers(base) => {
            let base = parse(base)?;
            let policy = subject.policy(&base.policy_in(subject.source()).to_string())?;
            for (group, name, pair) in levers::of(&base, &policy) {
                let sides = pair.each_ref().map(Side::to_string);
                findings.rows.push(Row {
                    sides,
                    group: Some(group),
                    name: name.to_owned(),
                    ..Row::default()
                });
                pairs.push(pair);
            }
        }
    }
    if pairs.is_empty() {
        refuse!("this scheduler has no settings to compare")
    } else {
        Ok((findings, pairs))
    }
}

/// The run's own jobs, followed by other seeds or by slices.
fn workloads(subject: &Subject, Compare { experiment, .. }: &Compare) -> Vec<Replicate> {
    let generated = subject.seed().and_then(|first| {
        let seeds: Vec<u64> = (0..=OTHER_WORKLOADS).map(|offset| first.wrapping_add(offset.into())).collect();
        experiment.run.generated_with(&seeds)
    });
    generated.unwrap_or_else(|| {
        let jobs = experiment.trace.as_ref().map_or(0, |trace| trace.jobs.len());
        let is_under_way = subject.source().is_snapshot() || experiment.run.has_initial_state();
        let count = if is_under_way || jobs < FEWEST_TO_SLICE { 0 } else { OTHER_WORKLOADS };
        let slices = (1..=count).map(|index| Replicate::nth_slice(index, count, jobs));
        [Replicate::Whole].into_iter().chain(slices).collect()
    })
}

/// The study and the cluster of one side of a pair. Both sides share the assumptions about the `change`, even if only the other
/// one has it.
fn what_if(
    compare: &Compare,
    side: &Side,
    change: &Change,
    check: &mut Option<Check>,
) -> Result<(Study, Cluster), Error> {
    let plain = Study::of_run(&compare.experiment.run, &mut Session::default())?;
    let (study, own_check) = match plain.for_change(change) {
        // The other side's change may not apply to this side's scheduler, as with a script next to Kueue.
        Err(_) if side.change.is_none() => plain.for_change(&Change::MoreNodes(0))?,
        result => result?,
    };
    *check = check.take().or(own_check);
    let cluster = if side.change.is_some() { study.cluster.changed(change)? } else { study.cluster.clone() };
    Ok((study, cluster))
}

fn conclude(row: &mut Row, wait: &Pair<'_>, sample: &str) {
    row.verdict = Some(wait.verdict);
    [row.tally, row.conclusion] = wait.wait_titles(sample);
    let ends =
        wait.paired.interval.map(|interval| [interval.low, interval.high].map(|secs| rounded(secs.abs())));
    let range = match (wait.verdict, ends) {
        (Verdict::NotComparable(mismatch), _) => {
            let why = mismatch
                .explain([&wait.sides[0].terms, &wait.sides[1].terms], ["on the left", "on the right"]);
            row.mismatch = format!("{}.", capital(&why));
            return;
        }
        (Verdict::Identical | Verdict::TooFewRuns, _) | (_, None) => return,
        (Verdict::Better, Some([low, high])) => format!("{high} to {low} shorter"),
        (Verdict::Worse, Some([low, high])) => format!("{low} to {high} longer"),
        (_, Some([low, high])) => format!("between {low} shorter and {high} longer"),
    };
    row.interval = format!("Over {sample}, the mean wait is {range}, with about 95% confidence.");
}
