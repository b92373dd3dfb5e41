//! What each team has used so far, next to the jobs that are running and the queue in the scheduler's order.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::queue::Waiters;
use switchyard_actions::words::{capitalised, counted, unit, units_of};
use switchyard_sim::{JobRecord, JobState, World};

use super::gpus::Pod;

#[derive(Clone, Debug, PartialEq)]
pub struct TeamUsage {
    pub name: String,
    pub color: u8,
    pub hours: f64,
    /// The team's usage, such as `64 GPU-hours`.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SharesView {
    pub teams: Vec<TeamUsage>,
    /// The cluster's GPUs, or its CPUs if it has none. Jobs are measured in the same unit.
    pub capacity: u32,
    pub running: Vec<Pod>,
    pub queue: Vec<Pod>,
}

impl SharesView {
    pub(super) fn of(world: &World, accounts: &Accounts) -> Self {
        let (state, fleet) = (world.cluster_state(), world.fleet());
        let block = |job: &JobRecord| Pod {
            job: job.spec.id,
            color: accounts.color_of(&job.spec),
            gpus: units_of(fleet, &job.spec.shape.total()),
        };
        let mut hours = vec![0.0; accounts.names().len()];
        for attempt in (0..world.attempts().len()).filter_map(|index| world.attempts().get(index)) {
            let Some(job) = state.job(attempt.job) else { continue };
            let secs = attempt.until.unwrap_or(world.now()).since(attempt.from).as_secs_f64();
            if let Some(place) = accounts.place(&job.spec.account) {
                hours[place] += f64::from(block(job).gpus) * secs / 3_600.0;
            }
        }
        let teams = accounts.names().iter().zip(hours).map(|(name, hours)| TeamUsage {
            name: capitalised(name),
            color: accounts.number(name),
            hours,
            text: counted(hours.round() as u64, &format!("{}-hour", unit(fleet))),
        });
        SharesView {
            teams: teams.collect(),
            capacity: world.units(),
            running: state.jobs().values().filter(|job| job.state == JobState::Running).map(block).collect(),
            queue: Waiters::of(world).jobs().filter_map(|job| state.job(job)).map(block).collect(),
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = String::new();
        for team in &self.teams {
            let count = |jobs: &[Pod]| jobs.iter().filter(|job| job.color == team.color).count();
            let (running, pending) = (count(&self.running), count(&self.queue));
            text += &format!(
                "{} has used {}, with {running} running and {pending} pending. ",
                team.name, team.text
            );
        }
        let first = self.queue.first().and_then(|job| self.teams.iter().find(|team| team.color == job.color));
        text + &first.map(|team| format!("{} is first in the queue.", team.name)).unwrap_or_default()
    }
}
