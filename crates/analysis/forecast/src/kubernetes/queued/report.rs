//! The queues in a forecast's answer, and what a change costs each team.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_format::listed;
use switchyard_model::{CollectTree, JobId, Price, SimTime, dollars, with_cost};
use switchyard_queues::{Cause, Kind, PodKey, QueueStatus, Step, StepKind};
use switchyard_site::kubernetes::QueuedJob;

use super::QueuedCluster;
use super::run::Run;
use crate::Change;
use crate::answer::Findings;
use crate::change::Case;
use crate::play::Played;
use crate::range::draws;
use crate::words::{counted, span, wait_change};

/// The queues of a dump from Kueue, Volcano or KAI.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QueueReport {
    /// The state of the queues at the moment of the dump.
    pub now: QueueChart,
    /// The costs per team for each what-if, unless it tries a scheduler without queues.
    pub what_ifs: Vec<Option<TeamCosts>>,
}

/// The state of all queues at one moment.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QueueChart {
    pub scheduler: Kind,
    pub total_gpus: f64,
    pub queues: Vec<QueueStatus>,
    /// The scheduler's reasoning about each job with pending pods.
    pub steps: BTreeMap<JobId, Vec<Step>>,
    /// The evictions between the time of the dump and this state, oldest first.
    pub evictions: Vec<Eviction>,
}

/// The queues and jobs of a dump, as they were when it was taken.
#[derive(Clone, Debug)]
pub struct DumpedQueues {
    pub chart: QueueChart,
    /// The dump's jobs, oldest first.
    pub jobs: Vec<DumpedJob>,
}

/// A Workload or PodGroup in a dump.
#[derive(Clone, Debug)]
pub struct DumpedJob {
    /// The job, with its times on the snapshot's clock.
    pub queued: QueuedJob,
    /// The GPUs that it requests, including fractions.
    pub gpus: f64,
}

/// Why jobs were evicted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Eviction {
    /// The job that needed the room.
    pub job: JobId,
    pub victims: Vec<JobId>,
    pub cause: Cause,
    pub steps: Vec<Step>,
}

impl Eviction {
    /// `pods` are the evicted pods, and must be sorted by job.
    pub(super) fn new(job: JobId, pods: &[PodKey], cause: Cause, steps: Vec<Step>) -> Self {
        let mut victims: Vec<JobId> = pods.iter().map(|pod| pod.job).collect();
        victims.dedup();
        Eviction { job, victims, cause, steps }
    }
}

impl QueueChart {
    fn of(run: &Run<'_>, steps: BTreeMap<JobId, Vec<Step>>) -> Self {
        let nodes = (0..).map_while(|index| run.scheduler.node(index));
        let total_gpus = nodes.map(|node| node.allocatable.gpus as f64).sum();
        QueueChart {
            scheduler: run.scheduler.kind(),
            total_gpus,
            queues: run.scheduler.status(),
            steps,
            evictions: run.explained_evictions.clone(),
        }
    }

    fn why_nothing_is_reclaimed(&self) -> String {
        let already: Vec<String> = self
            .queues
            .iter()
            .filter(|queue| queue.is_leaf && queue.reclaims)
            .map(|queue| queue.name.to_string())
            .collect();
        let mut text = " Reclaim only helps a pending job that fits within its own queue's quota.".to_owned();
        if !already.is_empty() {
            text += &format!(" It was already on for {}.", listed(already, "and"));
        }
        text
    }

    /// Whether there is more than one queue for jobs, so that reclaim can make a difference.
    pub fn has_teams(&self) -> bool {
        self.queues.iter().filter(|queue| queue.is_leaf).count() > 1
    }

    /// Whether every queue that has jobs takes its quota back from other queues.
    pub fn reclaims(&self) -> bool {
        self.queues.iter().all(|queue| queue.reclaims || queue.jobs.is_empty())
    }
}

/// What a change does to each team.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TeamCosts {
    /// What happens right away, in a sentence or two.
    pub summary: String,
    /// The cost to each team, sorted by queue name.
    pub teams: Vec<TeamCost>,
    /// The state of the queues once the scheduler has done all it can without any job ending.
    pub after: QueueChart,
}

/// What a change costs one team. Each pair has the value without the change, then with it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TeamCost {
    /// The name of the team's queue.
    pub team: Arc<str>,
    /// Pending jobs that start before any job ends.
    pub started: [usize; 2],
    /// Running jobs that lose pods before any job ends.
    pub preempted: [usize; 2],
    /// The work that the preempted pods had done.
    pub lost_gpu_hours: [f64; 2],
    /// The cost of the lost GPU-hours, if there is a price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_usd: Option<[f64; 2]>,
    /// Preemptions in the whole forecast, as a mean over its runs.
    pub mean_preemptions: [f64; 2],
    /// The mean remaining wait of the team's jobs, including running jobs that are preempted.
    pub mean_wait_secs: [u64; 2],
}

impl TeamCost {
    /// The headings for [`cells`](Self::cells), each with its meaning.
    pub const COLUMNS: [(&'static str, &'static str); 6] = [
        ("team", "The name of the team's queue"),
        ("started", "Pending jobs that start right away, before any job ends"),
        ("preempted", "Running jobs that are preempted right away"),
        ("GPU-hours lost", "The work that the preempted jobs have done so far"),
        ("mean wait", "The average remaining wait of its running and pending jobs, with sampled runtimes"),
        ("change in wait", "Compared with the unchanged cluster, using the same runtimes"),
    ];

    /// The team's table row. A value is followed by its baseline, as in `3 (was 1)`, unless the baseline is zero or the same.
    pub fn cells(&self) -> [String; 6] {
        let pair = |[before, after]: [String; 2]| {
            if before == after || before == "0" { after } else { format!("{after} (was {before})") }
        };
        let [before, after] = self.mean_wait_secs;
        [
            self.team.to_string(),
            pair(self.started.map(|count| count.to_string())),
            pair(self.preempted.map(|count| count.to_string())),
            pair([0, 1].map(|side| match (self.lost_gpu_hours[side], self.lost_usd) {
                (lost, Some(costs)) if lost > 0.0 => {
                    format!("{} ({})", hours(lost, "<"), dollars(costs[side]))
                }
                (lost, _) => hours(lost, "<"),
            })),
            span(switchyard_model::SimDuration::from_secs(after)),
            wait_change(after as i64 - before as i64),
        ]
    }

    /// The team's costs as a line of text.
    pub fn sentence(&self) -> String {
        let [team, started, preempted, lost, wait, change] =
            TeamCost { lost_usd: None, ..self.clone() }.cells();
        let cost = self.lost_usd.map(|[_, cost]| format!(" ({})", dollars(cost))).unwrap_or_default();
        format!(
            "{team}: {started} started, {preempted} preempted, {lost} GPU-hours lost{cost}, mean wait {wait} ({change})."
        )
    }
}

fn hours(hours: f64, less_than: &str) -> String {
    match hours {
        ..=0.0 => "0".to_owned(),
        ..0.1 => format!("{less_than}0.1"),
        _ => format!("{hours:.1}"),
    }
}

impl QueuedCluster<'_> {
    /// The queues at the moment of the dump.
    fn chart(self) -> Option<QueueChart> {
        let case = Case::unchanged(self.live);
        let run = Run::new(self, (&case, self.kind()), None, None).ok()?;
        Some(QueueChart::of(&run, self.pods.assessment.steps.clone()))
    }

    pub(crate) fn dumped(self) -> Option<DumpedQueues> {
        let chart = self.chart()?;
        let counted: BTreeMap<JobId, f64> =
            chart.queues.iter().flat_map(|queue| &queue.jobs).map(|job| (job.id, job.gpus)).collect_tree();
        let dumped = |queued: &QueuedJob| {
            let mut queued = queued.clone();
            queued.job = queued.job_at(SimTime::from_secs(self.live.clock.unix_start), self.live.initial.at);
            let whole_gpus = queued.job.pods.iter().map(|pod| pod.spec.requests.gpus as f64).sum();
            let gpus = counted.get(&queued.job.id).map_or(whole_gpus, |gpus| gpus.max(whole_gpus));
            DumpedJob { queued, gpus }
        };
        let jobs = self.state.jobs.iter().map(dumped).collect();
        Some(DumpedQueues { chart, jobs })
    }

    pub(crate) fn report(
        self,
        findings: &Findings<'_>,
        what_ifs: &[(&[Change], &[Played])],
    ) -> Option<QueueReport> {
        let case = Case::unchanged(self.live);
        let mut now = self.chart()?;
        for (&id, steps) in now.steps.iter_mut().filter(|(id, _)| findings.is_unexplained(**id)) {
            let Some((queued, unknown)) = self.job(id).zip(findings.unknowns_of(id).first()) else {
                continue;
            };
            if matches!(self.verdict(id), StepKind::Start | StepKind::Evict) {
                let predicate = "only starts in the simulation, and is still pending in the cluster.";
                steps.push(Step::about(StepKind::Wait, &queued.job, predicate, unknown.sentence.clone()));
            }
        }
        let costs = |(changes, runs): &(&[Change], &[Played])| {
            let before = self.settled((&case, self.kind())).ok()?.outcome;
            let changed = Case::of(self.live, changes).ok()?;
            let kind = self.kind_in(&changed)?;
            let after = self.explained((&changed, kind)).ok()?;
            let (mut teams, price) =
                (self.team_costs([&before, &after.outcome], [findings.runs, runs]), findings.question.price);
            for team in &mut teams {
                team.lost_usd = price.map(|price| team.lost_gpu_hours.map(|lost| price.cost(lost)));
            }
            let mut summary = self.summary(&teams, &after.outcome, [findings.runs, runs], price);
            if changed.reclaim == Some(true)
                && teams.iter().all(|team| team.preempted[0] == team.preempted[1])
            {
                summary += &now.why_nothing_is_reclaimed();
            }
            let translated_from = Some(self.kind()).filter(|own| *own != kind);
            if let Some(note) = translated_from
                .map(|original| switchyard_settings::quotas::translation_note(original, kind.project()))
            {
                summary += &format!(" {note}");
            }
            let dropped: Vec<String> =
                after.scheduler.dropped_limits().iter().map(ToString::to_string).collect();
            if !dropped.is_empty() {
                summary += &format!(" Not enforced: {}.", dropped.join("; "));
            }
            let steps = after.scheduler.explain_pending(after.now, &mut after.draws.clone());
            Some(TeamCosts { summary, teams, after: QueueChart::of(&after, steps) })
        };
        let what_ifs = what_ifs.iter().map(costs).collect();
        Some(QueueReport { now, what_ifs })
    }

    /// `at_once` is what happens before any job ends, and `runs` have sampled runtimes.
    fn team_costs(self, at_once: [&Played; 2], runs: [&[Played]; 2]) -> Vec<TeamCost> {
        let runs = runs.map(draws);
        let mut teams: BTreeMap<&Arc<str>, (TeamCost, u64)> = BTreeMap::new();
        for job in self.state.jobs.iter().map(|queued| &queued.job) {
            let (cost, waits) = teams.entry(&job.queue).or_default();
            for side in 0..2 {
                let record = at_once[side].records.get(&job.id).copied().unwrap_or_default();
                let is_new =
                    self.live.started(job.id).is_none() && at_once[side].starts.contains_key(&job.id);
                cost.started[side] += usize::from(is_new);
                cost.preempted[side] += usize::from(record.preemptions > 0);
                cost.lost_gpu_hours[side] += record.lost_gpu_secs / 3600.0;
                let all = runs[side].iter().filter_map(|run| run.records.get(&job.id));
                cost.mean_preemptions[side] += all.map(|record| f64::from(record.preemptions)).sum::<f64>()
                    / runs[side].len().max(1) as f64;
            }
            // A job that starts in only one of the two cases has no wait to compare. The what-if's sentence names it.
            let wait = |run: &Played| Some(run.records.get(&job.id)?.wait?.as_micros() / 1_000_000);
            for (before, after) in
                runs[0].iter().zip(runs[1]).filter_map(|(one, other)| wait(one).zip(wait(other)))
            {
                cost.mean_wait_secs = [cost.mean_wait_secs[0] + before, cost.mean_wait_secs[1] + after];
                *waits += 1;
            }
        }
        let finish = |(team, (cost, waits)): (&Arc<str>, (TeamCost, u64))| TeamCost {
            team: Arc::clone(team),
            mean_wait_secs: cost.mean_wait_secs.map(|total| total / waits.max(1)),
            ..cost
        };
        teams.into_iter().map(finish).collect()
    }

    fn summary(
        self,
        teams: &[TeamCost],
        at_once: &Played,
        [baseline, runs]: [&[Played]; 2],
        price: Option<Price>,
    ) -> String {
        let started: usize = teams.iter().map(|team| team.started[1]).sum();
        let victims = at_once.records.iter().filter(|(_, record)| record.preemptions > 0).map(|(job, _)| job);
        let (preempted, victims) = (victims.clone().count(), self.names(victims, "and"));
        let lost = teams.iter().map(|team| team.lost_gpu_hours[1]).sum();
        let lost = with_cost(&format!("{} GPU-hours", hours(lost, "less than ")), lost, price);
        let starts = match started {
            0 => "no pending job starts".to_owned(),
            1 => "1 job starts".to_owned(),
            _ => format!("{} start", counted(started, "job")),
        };
        let mut text = match preempted {
            0 => format!("Immediate effect: {starts} and no job is preempted."),
            1 => format!("Immediate effect: {starts} and job {victims} is preempted, losing {lost} of work."),
            _ => {
                format!("Immediate effect: {starts} and jobs {victims} are preempted, losing {lost} of work.")
            }
        };
        let [before, after] =
            [0, 1].map(|side| teams.iter().map(|team| team.mean_preemptions[side]).sum::<f64>());
        if (after > preempted as f64 || before > 0.0) && (after - before).abs() >= 0.1 {
            text += &format!(
                " Over the whole forecast, there are {after:.1} preemptions on average, compared with {before:.1} without the change."
            );
        }
        // The headline already names the loops that happen without the change.
        let is_new = |jobs: &&BTreeSet<JobId>| baseline.iter().all(|run| run.eviction_loop != **jobs);
        let loops = [&at_once.eviction_loop].into_iter().chain(runs.iter().map(|run| &run.eviction_loop));
        if let Some(clause) = loops.filter(is_new).find_map(|jobs| self.loop_clause(jobs)) {
            text += &format!(" With this change, {clause}.");
        }
        text
    }
}
