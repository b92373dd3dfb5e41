//! What each team got under Kueue, Volcano or KAI, or under a policy that is compared with them. A team is an account.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;
use switchyard_format::{NOTHING, amount, grouped};
use switchyard_model::{CollectTree, Job, JobId, Outcome, Price, SharedSort, with_cost};
use switchyard_runs::attempts;
use switchyard_runs::replay::Replayed;
use switchyard_runs::waits::PendingAtStop;
use switchyard_scheduler::Run;

use crate::comparison::Comparison;
use crate::metric::{Metric, MetricUnit};
use crate::trial::Trial;

/// A table shows at most this many teams.
const MAX_TEAMS: usize = 50;

/// One team in one run.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TeamResult {
    pub team: Arc<str>,
    /// The jobs that started.
    pub jobs: usize,
    pub never_started: usize,
    /// The mean of the total time pending. Like the next two, it is `None` if no job started.
    pub mean_wait_s: Option<f64>,
    pub mean_to_last_start_s: Option<f64>,
    /// The same as `mean_wait_s`.
    pub mean_pending_s: Option<f64>,
    pub preemptions: usize,
    pub lost_gpu_h: f64,
    /// The cost of the GPU-hours lost to preemption, if there is a price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_usd: Option<f64>,
}

impl TeamResult {
    /// The results of each account, by name. `jobs` are those of the workload.
    pub fn of_replay(replayed: &Replayed, jobs: &[Job]) -> Vec<TeamResult> {
        TeamResult::all(jobs, &replayed.run, &replayed.lost, replayed.pending_at_stop.as_ref())
    }

    /// All teams, by name. `lost` has the GPU-hours that preemptions cost each job.
    fn all(
        jobs: &[Job],
        run: &Run,
        lost: &BTreeMap<JobId, f64>,
        at_stop: Option<&PendingAtStop>,
    ) -> Vec<TeamResult> {
        let waits_in = |run: &Run| -> BTreeMap<JobId, f64> {
            let mut waits = BTreeMap::new();
            waits
                .extend(run.spans.iter().map(|span| (span.job, span.start.since(span.submit).as_secs_f64())));
            waits
        };
        let to_last_start = waits_in(run);
        let pending = match at_stop {
            Some(at_stop) => {
                Some(at_stop.by_job.iter().map(|(job, wait)| (*job, wait.as_secs_f64())).collect_tree())
            }
            None => attempts::has_interruptions(run).then(|| waits_in(&attempts::combined(run))),
        };
        let mut preemptions: BTreeMap<JobId, usize> = BTreeMap::new();
        for span in run.spans.iter().filter(|span| span.outcome == Outcome::Preempted) {
            *preemptions.entry(span.job).or_default() += 1;
        }
        let mut teams: BTreeMap<&Arc<str>, (TeamResult, [Vec<f64>; 2])> = BTreeMap::new();
        for spec in jobs.iter().map(|job| &job.spec) {
            let (team, waits) = teams.entry(&spec.account).or_default();
            let last_start = to_last_start.get(&spec.id);
            *if last_start.is_some() { &mut team.jobs } else { &mut team.never_started } += 1;
            waits[0].extend(last_start);
            waits[1].extend(pending.as_ref().unwrap_or(&to_last_start).get(&spec.id));
            team.preemptions += preemptions.get(&spec.id).unwrap_or(&0);
            team.lost_gpu_h += lost.get(&spec.id).unwrap_or(&0.0);
        }
        let finish = |(name, (team, waits)): (&Arc<str>, (TeamResult, [Vec<f64>; 2]))| {
            let mean = |all: Vec<f64>| (!all.is_empty()).then(|| all.iter().sum::<f64>() / all.len() as f64);
            let [mean_to_last_start_s, mean_pending_s] = waits.map(mean);
            TeamResult {
                team: Arc::clone(name),
                mean_wait_s: mean_pending_s,
                mean_to_last_start_s,
                mean_pending_s,
                ..team
            }
        };
        teams.into_iter().map(finish).collect()
    }
}

/// Serializes teams with the fields that their JSON leaves out.
pub(crate) mod all_fields {
    use serde::{Deserialize, Deserializer, Serializer};

    use super::TeamResult;

    type Fields = (String, [usize; 3], [Option<f64>; 4], f64);

    pub(crate) fn serialize<S: Serializer>(teams: &[TeamResult], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(teams.iter().map(|team| -> Fields {
            let counts = [team.jobs, team.never_started, team.preemptions];
            let optional = [team.mean_wait_s, team.mean_to_last_start_s, team.mean_pending_s, team.lost_usd];
            (team.team.to_string(), counts, optional, team.lost_gpu_h)
        }))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Vec<TeamResult>, D::Error> {
        let team = |(name, [jobs, never_started, preemptions], optional, lost_gpu_h): Fields| {
            let [mean_wait_s, mean_to_last_start_s, mean_pending_s, lost_usd] = optional;
            TeamResult {
                team: name.into(),
                jobs,
                never_started,
                mean_wait_s,
                mean_to_last_start_s,
                mean_pending_s,
                preemptions,
                lost_gpu_h,
                lost_usd,
            }
        };
        Ok(Vec::deserialize(deserializer)?.into_iter().map(team).collect())
    }
}

/// What is reported for each team.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TeamMetric {
    Wait,
    Preemptions,
    Lost,
}

impl TeamMetric {
    pub const ALL: [TeamMetric; 3] = [TeamMetric::Wait, TeamMetric::Preemptions, TeamMetric::Lost];

    /// Its key in JSON and CSV.
    pub const fn key(self) -> &'static str {
        match self {
            TeamMetric::Wait => "mean_wait_s",
            TeamMetric::Preemptions => "preemptions",
            TeamMetric::Lost => "lost_gpu_h",
        }
    }

    /// The metric's display name.
    pub const fn name(self) -> &'static str {
        match self {
            TeamMetric::Wait => Metric::MeanWait.name(),
            TeamMetric::Preemptions => "preemptions",
            TeamMetric::Lost => "lost GPU-hours",
        }
    }

    pub const fn definition(self) -> &'static str {
        match self {
            TeamMetric::Wait => Metric::MeanWait.definition(),
            TeamMetric::Preemptions => "The number of times the team's running jobs were evicted.",
            TeamMetric::Lost => "The GPU-hours of work that the team's evicted jobs had not saved.",
        }
    }

    /// Its value for a team in one run, if the team has one.
    pub fn of(self, teams: &[TeamResult], name: &str) -> Option<f64> {
        let team = &teams[teams.binary_search_by(|team| (*team.team).cmp(name)).ok()?];
        match self {
            TeamMetric::Wait => team.mean_wait_s,
            TeamMetric::Preemptions => Some(team.preemptions as f64),
            TeamMetric::Lost => Some(team.lost_gpu_h),
        }
    }

    /// The mean over the runs in which the team has a value.
    pub fn mean(self, runs: &[&[TeamResult]], name: &str) -> Option<f64> {
        let values: Vec<f64> = runs.iter().filter_map(|teams| self.of(teams, name)).collect();
        (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
    }

    /// A heading, and these values as text in the unit that the heading names.
    fn cells(self, values: &[Option<f64>], price: Option<Price>) -> (String, Vec<String>) {
        let unit = MetricUnit::Seconds.for_people(values.iter().flatten().copied().fold(0.0, f64::max));
        let text = |value: f64| match self {
            TeamMetric::Wait => unit.shown(value),
            TeamMetric::Preemptions => amount(value),
            TeamMetric::Lost => with_cost(&amount(value), value, price),
        };
        let heading = if self == TeamMetric::Wait {
            format!("{}{}", self.name(), unit.head())
        } else {
            self.name().to_owned()
        };
        (heading, values.iter().map(|value| value.map_or(NOTHING.to_owned(), text)).collect())
    }
}

/// The teams of all these runs, with the most jobs first.
pub fn names<'a>(runs: &[&'a [TeamResult]]) -> Vec<&'a str> {
    let mut jobs: BTreeMap<&str, usize> = BTreeMap::new();
    for team in runs.iter().copied().flatten() {
        *jobs.entry(&team.team).or_default() += team.jobs + team.never_started;
    }
    let mut names: Vec<&str> = jobs.keys().copied().collect();
    names.shared_sort_by_key(|name| std::cmp::Reverse(jobs[name]));
    names
}

/// A team's name in a table.
pub const fn label(name: &str) -> &str {
    if name.is_empty() { "(none)" } else { name }
}

/// Text in rows and columns, with a row for each team.
#[derive(Debug)]
pub struct TeamTable {
    pub title: String,
    pub about: String,
    /// The table's rows, starting with the headings.
    pub rows: Vec<Vec<String>>,
}

impl TeamTable {
    /// `columns` has a heading and a cell for each of the first [`MAX_TEAMS`] names.
    fn new(
        title: String,
        about: String,
        corner: &str,
        names: &[&str],
        columns: &[(String, Vec<String>)],
    ) -> TeamTable {
        let headings = columns.iter().map(|(heading, _)| heading.clone());
        let mut rows = vec![std::iter::once(corner.to_owned()).chain(headings).collect()];
        for (index, name) in names.iter().take(MAX_TEAMS).enumerate() {
            let cells = columns.iter().map(|(_, cells)| cells[index].clone());
            rows.push(std::iter::once(label(name).to_owned()).chain(cells).collect());
        }
        if names.len() > MAX_TEAMS {
            rows.push(vec![format!("and {} more", grouped((names.len() - MAX_TEAMS) as u64))]);
        }
        TeamTable { title, about, rows }
    }

    /// All metrics of one policy, as means over its runs. `None` if those have no teams.
    pub fn of_policy(runs: &[&[TeamResult]], price: Option<Price>) -> Option<TeamTable> {
        let names = Some(names(runs)).filter(|names| !names.is_empty())?;
        let shown = &names[..names.len().min(MAX_TEAMS)];
        let column = |metric: TeamMetric| {
            metric.cells(&shown.iter().map(|name| metric.mean(runs, name)).collect::<Vec<_>>(), price)
        };
        let jobs = |name: &&str| {
            let own = runs.iter().copied().flatten().filter(|team| *team.team == **name);
            amount(own.map(|team| team.jobs).sum::<usize>() as f64 / runs.len() as f64)
        };
        let mut columns = vec![("jobs".to_owned(), shown.iter().map(jobs).collect())];
        columns.extend(TeamMetric::ALL.map(column));
        let about = TeamMetric::ALL.map(TeamMetric::definition).join(" ");
        Some(TeamTable::new("Teams".to_owned(), about, "team", &names, &columns))
    }

    /// A table for each metric with a column for each policy, which `titles` names. Metrics that are all zero are left out.
    pub fn of_comparison(comparison: &Comparison<'_>, titles: &[String]) -> Vec<TeamTable> {
        fn teams(trials: &[Trial]) -> Vec<&[TeamResult]> {
            trials.iter().map(|trial| &trial.teams[..]).collect()
        }
        let policies: Vec<Vec<&[TeamResult]>> =
            comparison.trials.iter().map(|trials| teams(trials)).collect();
        if let [only] = &policies[..] {
            return TeamTable::of_policy(only, comparison.price()).into_iter().collect();
        }
        let names = names(&policies.concat());
        let shown = &names[..names.len().min(MAX_TEAMS)];
        let table = |metric: TeamMetric| {
            let values =
                policies.iter().flat_map(|runs| shown.iter().map(move |name| metric.mean(runs, name)));
            let values: Vec<Option<f64>> = values.collect();
            values.iter().flatten().find(|value| metric == TeamMetric::Wait || **value > 0.0)?;
            let (corner, cells) = metric.cells(&values, comparison.price());
            let columns: Vec<_> =
                titles.iter().cloned().zip(cells.chunks(shown.len()).map(<[_]>::to_vec)).collect();
            let several = if comparison.design.replicates.len() > 1 {
                " Values are means over the workloads."
            } else {
                ""
            };
            let title = format!("{} by team", switchyard_format::capital(metric.name()));
            Some(TeamTable::new(
                title,
                format!("{}{several}", metric.definition()),
                &corner,
                &names,
                &columns,
            ))
        };
        TeamMetric::ALL.into_iter().filter_map(table).collect()
    }
}
