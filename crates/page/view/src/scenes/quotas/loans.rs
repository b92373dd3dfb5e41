//! Which teams have lent and borrowed GPUs, and what taking them back has cost.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::thing::Thing;
use switchyard_actions::your_job::REACTION;
use switchyard_model::SimTime;
use switchyard_queues::Cause;
use switchyard_sim::{JobRecord, JobState, World};

use crate::queues::{QueueRow, QueuesView};

pub(super) struct Loans<'a> {
    pub world: &'a World,
    pub teams: Vec<QueueRow>,
}

/// The running jobs that Reclaim has evicted, and the GPU-hours that they lost.
#[derive(Default)]
pub(super) struct Evictions {
    pub jobs: u64,
    pub hours: f64,
}

impl Evictions {
    pub(super) fn since(world: &World, since: SimTime) -> Self {
        let mut all = Evictions::default();
        for attempt in (0..world.attempts().len()).filter_map(|index| world.attempts().get(index)) {
            if attempt.until > Some(since)
                && world.eviction_cause(attempt.job, attempt.number) == Some(Cause::Reclaim)
            {
                all.jobs += 1;
                all.hours += world.lost_in_attempt(attempt.job, attempt.number).as_hours_f64();
            }
        }
        all
    }
}

impl<'a> Loans<'a> {
    /// `None` while no leader is scheduling.
    pub(super) fn of(world: &'a World, accounts: &Accounts) -> Option<Self> {
        let mut teams = QueuesView::unexplained(world, accounts)?.rows;
        teams.retain(|row| row.is_leaf);
        Some(Loans { world, teams })
    }

    /// The oldest job that fits in its team's unused quota, but not in what the borrowers have left over.
    pub(super) fn waiting(&self) -> Option<(&QueueRow, &'a JobRecord)> {
        let left_over: f64 = self.teams.iter().map(|team| team.quota - team.used).sum();
        let blocks = self.teams.iter().flat_map(|team| team.pending.iter().map(move |block| (team, block)));
        blocks
            .filter(|(team, block)| left_over < block.gpus && block.gpus <= team.quota - team.used)
            .filter_map(|(team, block)| Some((team, self.world.cluster_state().job(block.job?)?)))
            .min_by_key(|(_, job)| job.spec.submit)
    }

    /// The oldest job that has been admitted within its team's own quota, but hasn't found nodes.
    pub(super) fn unplaced(&self) -> Option<&'a JobRecord> {
        let blocks = self.teams.iter().filter(|team| team.used <= team.quota).flat_map(|team| &team.holding);
        blocks
            .filter(|block| block.state == switchyard_queues::JobState::Admitted)
            .filter_map(|block| self.world.cluster_state().job(block.job?))
            .filter(|job| {
                job.state == JobState::Pending && self.world.now().since(job.spec.submit) > REACTION
            })
            .min_by_key(|job| job.spec.submit)
    }

    /// The GPUs at work beyond a team's quota. A quota is only a number, so these are the GPUs of its newest jobs.
    pub(super) fn borrowed_gpus(&self, team: &QueueRow) -> Vec<Thing> {
        let jobs = team.holding.iter().rev().filter_map(|block| self.world.cluster_state().job(block.job?));
        let mut gpus = Vec::new();
        for share in jobs.filter(|job| job.state == JobState::Running).flat_map(|job| job.placement.0.iter())
        {
            gpus.extend(share.gpus.slots().map(|gpu| Thing::Slot(share.node, gpu as u8)));
        }
        gpus.truncate((team.working - team.quota) as usize);
        gpus
    }
}
