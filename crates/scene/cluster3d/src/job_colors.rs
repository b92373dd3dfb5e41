//! Colors pending and running jobs by the property named in the legend.

use std::sync::Arc;

use switchyard_actions::accounts::{ADDED, Accounts, COLORS, INFERENCE};
use switchyard_actions::coloring::Coloring;
use switchyard_model::{Job, JobId, SharedSort, SimTime};
use switchyard_sim::{Event, JobRecord, JobState, Record, World};

use crate::legend::LegendView;

/// Each wait bucket's upper bound in minutes, and its label. The last bucket is unbounded.
const WAITS: [(u64, &str); 5] =
    [(1, "under 1 min"), (10, "under 10 min"), (60, "under 1 h"), (180, "under 3 h"), (720, "under 12 h")];
const LONGEST: &str = "12 h or more";
/// The color index and label of each state. The colors are far apart in the palette.
const STATES: [(u8, &str); 5] =
    [(0, "started in order"), (3, "backfilled"), (6, "restarted"), (1, "pending"), (4, "on hold")];
/// Labels of the node utilization buckets.
const FILLS: [&str; 5] = ["up to 25%", "up to 50%", "up to 75%", "up to 99%", "100%"];
/// Number of Raft terms listed in the legend.
const TERMS_NAMED: usize = 2;

/// Assigns color indexes to jobs.
#[derive(Clone, Debug, Default)]
pub struct JobColors {
    /// What the colors represent.
    pub by: Coloring,
    accounts: Accounts,
    /// A job of the workload that counts as added by the visitor.
    pub added: Option<JobId>,
    /// The color of each job's account, sorted by job.
    account_colors: Arc<[(JobId, u8)]>,
    /// The time and term of each election, in order.
    terms: Vec<(SimTime, u64)>,
}

impl JobColors {
    pub fn new(accounts: Accounts) -> Self {
        JobColors { accounts, ..JobColors::default() }
    }

    /// Creates the coloring for a run with these jobs.
    pub fn for_jobs(jobs: &[Job]) -> Self {
        Self::with_accounts(jobs, Accounts::of(jobs))
    }

    /// For a world's jobs and services.
    pub fn for_world(world: &World) -> Self {
        let accounts = world
            .services()
            .into_iter()
            .fold(Accounts::of(world.jobs()), |all, plan| all.with_services(plan));
        Self::with_accounts(world.jobs(), accounts.with_yours(world.names().yours, world.jobs()))
    }

    pub(crate) fn with_accounts(jobs: &[Job], accounts: Accounts) -> Self {
        let mut colors: Vec<_> = jobs.iter().map(|job| (job.spec.id, accounts.color_of(&job.spec))).collect();
        colors.shared_sort();
        JobColors { account_colors: colors.into(), ..JobColors::new(accounts) }
    }

    /// A job's color, if that is known without its record. Fetching thousands of records slows down a large scene.
    pub fn known(&self, job: JobId) -> Option<u8> {
        let index = self.account_colors.binary_search_by_key(&job, |known| known.0).ok()?;
        (self.by == Coloring::Account && self.added != Some(job)).then(|| self.account_colors[index].1)
    }

    pub const fn accounts(&self) -> &Accounts {
        &self.accounts
    }

    /// Records an election. Later entries are dropped, since seeking back may replay them or follow another branch.
    pub fn hear(&mut self, record: &Record) {
        if let Event::LeaderElected { term, .. } = record.event {
            self.terms.retain(|(at, _)| *at < record.at);
            self.terms.push((record.at, term));
        }
    }

    /// The color index for a node with `busy` of `all` units in use, when coloring by utilization.
    pub fn of_fill(&self, busy: usize, all: usize) -> Option<u8> {
        let quarters = (busy * 4).div_ceil(all.max(1)).clamp(1, 4) - 1;
        let step = if busy >= all { FILLS.len() - 1 } else { quarters };
        (self.by == Coloring::Utilisation).then(|| u8::try_from(step).unwrap_or(0))
    }

    /// A job's color index in the current palette. Utilization depends on the node, so use
    /// [`of_fill`](Self::of_fill) for that.
    pub fn of(&self, record: &JobRecord, now: SimTime) -> u8 {
        let waits = record.state == JobState::Pending;
        let place = match self.by {
            _ if self.accounts.is_model_replica(&record.spec) => return INFERENCE,
            Coloring::Account => return self.accounts.color_of(&record.spec),
            Coloring::Job => record.spec.id.0 % COLORS as u64,
            Coloring::Utilisation => 0,
            Coloring::State => {
                let state = match (waits, record.held) {
                    (true, true) => 4,
                    (true, false) => 3,
                    _ if record.attempt > 1 => 2,
                    _ => usize::from(record.backfilled),
                };
                return STATES[state].0;
            }
            Coloring::Wait => {
                let until = if waits { now } else { record.started_at };
                let minutes = until.since(record.queued_at()).as_micros() / 60_000_000;
                WAITS.iter().take_while(|(end, _)| *end <= minutes).count() as u64
            }
            Coloring::Term => {
                let start = if waits { now } else { record.started_at };
                let elected = self.terms.partition_point(|(at, _)| *at <= start);
                elected.checked_sub(1).map_or(0, |last| self.terms[last].1 % TERMS_NAMED as u64)
            }
        };
        u8::try_from(place).unwrap_or(0)
    }

    /// The color index of the job with this ID, if the cluster has accepted it.
    pub fn of_job(&self, world: &World, job: JobId) -> Option<u8> {
        Some(self.in_world(world, world.cluster_state().job(job)?))
    }

    /// Like [`of`](Self::of), but the job that the visitor added has its own color.
    pub fn in_world(&self, world: &World, record: &JobRecord) -> u8 {
        if world.your_job().or(self.added) == Some(record.spec.id) {
            ADDED
        } else {
            self.of(record, world.now())
        }
    }

    /// The legend for the current coloring.
    pub fn legend(&self) -> LegendView {
        let named =
            |colors: Vec<(u8, Arc<str>)>, more| LegendView { by: self.by, colors, more, marks: Vec::new() };
        match self.by {
            Coloring::Account => {
                let shown = self.accounts.names().iter().take(COLORS);
                let colors = shown.map(|name| (self.accounts.number(name), Arc::clone(name))).collect();
                named(colors, self.accounts.names().len().saturating_sub(COLORS))
            }
            Coloring::Job => named(Vec::new(), 0),
            Coloring::Utilisation => {
                named((0..).zip(FILLS).map(|(color, name)| (color, name.into())).collect(), 0)
            }
            Coloring::State => named(STATES.map(|(color, name)| (color, name.into())).to_vec(), 0),
            Coloring::Wait => {
                let names = WAITS.iter().map(|wait| wait.1).chain([LONGEST]);
                named((0..).zip(names).map(|(color, name)| (color, name.into())).collect(), 0)
            }
            Coloring::Term => {
                let first = self.terms.len().saturating_sub(TERMS_NAMED);
                let last = self
                    .terms
                    .iter()
                    .skip(first)
                    .map(|(_, term)| ((term % TERMS_NAMED as u64) as u8, format!("term {term}").into()));
                named(last.collect(), 0)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use switchyard_actions::testing::{job, world};

    /// Job 1 starts immediately on three of four nodes, job 2 waits for all four, and job 3 is backfilled.
    fn colors(by: Coloring) -> Vec<u8> {
        let jobs = vec![job(1, "b", 5, 5_000, 3), job(2, "a", 6, 100, 4), job(3, "a", 7, 50, 1)];
        let world = world(4, jobs, 20);
        let mut job_colors = JobColors { by, ..JobColors::new(Accounts::of(world.jobs())) };
        world.events().iter().for_each(|record| job_colors.hear(record));
        (1..4).map(|id| job_colors.of(world.cluster_state().job(JobId(id)).unwrap(), world.now())).collect()
    }

    #[test]
    fn each_color_mode_distinguishes_jobs_by_its_attribute() {
        assert_eq!(colors(Coloring::Account), [5, 0, 0]);
        assert_eq!(colors(Coloring::Job), [1, 2, 3]);
        assert_eq!(colors(Coloring::State), [0, 1, 3], "started in turn, waits, backfilled");
        assert_eq!(colors(Coloring::Wait), [0; 3], "nobody waited a minute");
        assert_eq!(colors(Coloring::Term), [1; 3], "the first leader started all");
    }

    #[test]
    fn node_color_shows_utilization_in_quarters() {
        let job_colors = JobColors { by: Coloring::Utilisation, ..JobColors::default() };
        let steps = [1, 2, 3, 6, 7, 8].map(|busy| job_colors.of_fill(busy, 8).unwrap());
        assert_eq!(steps, [0, 0, 1, 2, 3, 4]);
        assert_eq!(JobColors::default().of_fill(1, 8), None, "colours stand for accounts");
    }

    #[test]
    fn the_legend_has_the_colors_of_few_teams() {
        let accounts = Accounts::of(&[job(1, "a", 0, 60, 1), job(2, "b", 0, 60, 1)]);
        assert_eq!(JobColors::new(accounts).legend().colors, [(0, "a".into()), (5, "b".into())]);
    }

    #[test]
    fn every_color_of_an_amount_has_a_name() {
        let legend = JobColors { by: Coloring::Wait, ..JobColors::default() }.legend();
        assert_eq!(legend.colors.len(), WAITS.len() + 1);
        assert_eq!(legend.colors.last().unwrap().1.as_ref(), LONGEST);
    }
}
