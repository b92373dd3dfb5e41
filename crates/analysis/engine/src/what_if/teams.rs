//! What a change does to each team, and the sentences that say who gains and who pays.

use serde::{Deserialize, Serialize};
use switchyard_format::{NOTHING, counted};

use super::bar::Bar;
use super::measure::price_of;
use super::words::{amount, rounded, with_dollars};
use crate::metric::Metric;
use crate::teams::{self, TeamMetric, TeamResult};
use crate::trial::Trial;

/// One team's means over all runs, for the baseline and for the change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TeamChange {
    pub team: String,
    /// The team's mean wait, or `None` if the team started no job on one of the two sides.
    pub mean_wait: Option<Bar>,
    pub preemptions: [f64; 2],
    pub lost_gpu_h: [f64; 2],
    /// The cost of the GPU-hours lost to preemption, if there is a price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost_usd: Option<[f64; 2]>,
}

impl TeamChange {
    /// All teams, with the most jobs first.
    pub(super) fn all(runs: [&[Trial]; 2]) -> Vec<TeamChange> {
        let sides = runs.map(|runs| runs.iter().map(|run| &run.teams[..]).collect::<Vec<&[TeamResult]>>());
        let change = |name: &str| {
            let wait = |teams: &[TeamResult]| {
                let team = teams.iter().find(|team| *team.team == *name)?;
                team.mean_wait_s
            };
            let waits =
                sides[0].iter().zip(&sides[1]).filter_map(|(before, after)| wait(before).zip(wait(after)));
            let (before, after): (Vec<f64>, Vec<f64>) = waits.unzip();
            let means =
                |metric: TeamMetric| sides.each_ref().map(|runs| metric.mean(runs, name).unwrap_or(0.0));
            TeamChange {
                team: teams::label(name).to_owned(),
                mean_wait: (!before.is_empty())
                    .then(|| Bar::of_values(Metric::MeanWait, &before, &after, runs)),
                preemptions: means(TeamMetric::Preemptions),
                lost_gpu_h: means(TeamMetric::Lost),
                lost_usd: price_of(runs[0]).map(|price| means(TeamMetric::Lost).map(|lost| price.cost(lost))),
            }
        };
        teams::names(&sides.concat()).into_iter().map(change).collect()
    }

    pub const HEADINGS: [&str; 4] = ["Team", "Mean wait", "Preemptions", "Lost GPU-hours"];

    /// Its row under [`TeamChange::HEADINGS`].
    pub fn cells(&self) -> [String; 4] {
        let pair = |[before, after]: [String; 2]| {
            if before == after { before } else { format!("{after} (was {before})") }
        };
        let wait = self.mean_wait.as_ref().map_or(NOTHING.to_owned(), |bar| pair(bar.texts()));
        let lost =
            |side: usize| with_dollars(amount(self.lost_gpu_h[side]), self.lost_usd.map(|costs| costs[side]));
        let lost = match (self.lost_usd, [0, 1].map(lost)) {
            // Parentheses within parentheses would be hard to read.
            (Some(_), [before, after]) if before != after => format!("{after}, was {before}"),
            (_, lost) => pair(lost),
        };
        [self.team.clone(), wait, pair(self.preemptions.map(amount)), lost]
    }

    /// By how many seconds its wait grows, if that is more than noise.
    fn clear_change(&self) -> Option<f64> {
        let bar = self.mean_wait.as_ref().filter(|bar| !bar.is_noise && bar.texts()[0] != bar.texts()[1])?;
        Some(bar.values[1] - bar.values[0])
    }

    /// "research waits 3 min instead of 40 min"
    fn wait_clause(&self) -> Option<String> {
        let [before, after] = self.clear_change().and(self.mean_wait.as_ref())?.values.map(rounded);
        Some(format!("{} waits {after} instead of {before}", self.team))
    }
}

/// A headline that starts with `opening`, and a sentence about the other teams. `subject` is the team that was changed.
pub(super) fn sentences(opening: &str, teams: &[TeamChange], subject: Option<&str>) -> (String, String) {
    let size = |team: &&TeamChange| team.clear_change().unwrap_or(0.0);
    let changed = || teams.iter().filter(|team| team.clear_change().is_some());
    let winner = changed().min_by(|a, b| size(a).total_cmp(&size(b))).filter(|team| size(team) < 0.0);
    let loser = changed().max_by(|a, b| size(a).total_cmp(&size(b))).filter(|team| size(team) > 0.0);
    let first = changed().find(|team| Some(&*team.team) == subject).or(winner).or(loser);
    let headline = match first.and_then(TeamChange::wait_clause) {
        Some(clause) => format!("{opening}, {clause}."),
        None => format!("{opening}, no team's wait changes significantly."),
    };
    let second = first.and_then(|first| if size(&first) < 0.0 { loser } else { winner });
    let mut detail: Vec<String> = Vec::new();
    detail.extend(second.and_then(TeamChange::wait_clause).map(|clause| format!("Meanwhile, {clause}.")));
    let growth = |value: fn(&TeamChange) -> [f64; 2]| {
        teams.iter().map(|team| value(team)[1] - value(team)[0]).sum::<f64>()
    };
    let (preemptions, hours) = (growth(|team| team.preemptions), growth(|team| team.lost_gpu_h));
    let text = |value: f64, noun| counted(amount(value.abs()), noun);
    let cost: Option<f64> =
        teams.iter().map(|team| team.lost_usd.map(|[before, after]| after - before)).sum();
    let lost = with_dollars(text(hours, "GPU-hour"), cost.map(f64::abs));
    if preemptions >= 0.05 && hours > 0.0 {
        detail.push(format!("The cost is {} and {lost}.", text(preemptions, "more preemption"),));
    } else if preemptions <= -0.05 && hours < 0.0 {
        detail.push(format!("It avoids {} and saves {lost}.", text(preemptions, "preemption"),));
    }
    (headline, detail.join(" "))
}
