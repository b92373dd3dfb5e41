//! Puts a run of the search under Kueue, Volcano or KAI, with teams that borrow from each other and reclaim.

use rand::RngExt as _;
use switchyard_model::Stream;
use switchyard_queues::{Queues, Team};
use switchyard_scheduler::Family;

use crate::command::Command;
use crate::scenario::{Scenario, WorkloadSource};

const TEAMS: [&str; 3] = ["climate", "genomics", "vision"];
const GPUS_PER_NODE: u32 = 8;

pub(super) fn policy(chance: &mut Stream) -> &'static str {
    Family::Queues.names()[chance.random_range(0..Family::Queues.names().len())]
}

/// The same run with its jobs spread over teams. Every job fits within its team's limit, so all of them must finish.
pub(super) fn scenario(plain: &Scenario, chance: &mut Stream) -> Scenario {
    let mut jobs = plain.workload.listed().to_vec();
    let names = &TEAMS[..chance.random_range(2..=TEAMS.len())];
    for job in &mut jobs {
        job.account = names[chance.random_range(0..names.len())].into();
        job.gpus = chance.random_bool(0.5).then_some(GPUS_PER_NODE / 2);
        // From priority 100 on, KAI would not let a job borrow.
        job.priority = if chance.random_bool(0.3) { 50 } else { 0 };
    }
    let nodes: u32 = plain.fleet.iter().flat_map(|fleet| &fleet.classes).map(|class| class.count).sum();
    let quota = nodes * GPUS_PER_NODE / names.len() as u32;
    let mut queues = Queues::default();
    for name in names {
        let own = jobs.iter().filter(|job| *job.account == **name);
        let largest = own.map(|job| job.nodes * job.gpus.unwrap_or(GPUS_PER_NODE)).max().unwrap_or(0);
        let mut team = Team::new(name, quota);
        team.borrow = chance.random_bool(0.6).then(|| largest.saturating_sub(quota));
        queues.teams.push(team);
    }
    queues.reclaim = Some(chance.random_bool(0.7));
    let mut scenario = plain.clone();
    scenario.workload = WorkloadSource::Jobs(jobs);
    scenario.with_queues(queues)
}

/// Replaces most backfill and policy commands with ones that toggle reclaim or choose a policy with queues.
pub(super) fn adapt(command: Command, chance: &mut Stream) -> Command {
    match command {
        Command::SetBackfill(on) if chance.random_bool(0.8) => Command::SetReclaim(on),
        Command::SetPolicy(_) if chance.random_bool(0.8) => Command::SetPolicy(policy(chance).into()),
        command => command,
    }
}
