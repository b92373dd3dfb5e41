//! `sdiag`: what the scheduler has done.

use switchyard_model::Outcome;
use switchyard_sim::JobState;

use super::Printed;
use super::context::Context;
use super::options::Options;
use super::times::second;

pub(super) fn sdiag(context: &Context<'_>, _: &Options<'_>) -> Printed {
    context.controller("slurm_get_statistics")?;
    let world = context.world;
    let counts = world.counts();
    let ended = |wanted: &[Outcome]| {
        let states = world.cluster_state().jobs().values().map(|record| record.state);
        states
            .filter(|state| matches!(state, JobState::Finished(outcome) if wanted.contains(outcome)))
            .count()
    };
    let stars = "*".repeat(55);
    let started: u32 = world.cluster_state().jobs().values().map(|record| record.attempt).sum();
    Ok(format!(
        "{stars}\nsdiag output at {}\nData since      {}\n{stars}\n\
         DBD Agent queue size: {}\n\n\
         Jobs submitted: {}\nJobs started:   {started}\nJobs completed: {}\nJobs canceled:  {}\nJobs failed:    {}\n\n\
         Jobs pending:   {}\nJobs running:   {}\n\n\
         Main schedule statistics:\n\tTotal cycles: {}\n\tLast queue length: {}\n\n\
         Backfilling stats\n\tTotal backfilled jobs (since last slurm start): {}\n",
        context.calendar.in_words(context.now),
        context.calendar.in_words(second(world.began())),
        world.accounting_queue(),
        world.cluster_state().jobs().len(),
        ended(&[Outcome::Completed, Outcome::TimeLimit]),
        ended(&[Outcome::Cancelled]),
        ended(&[Outcome::Failed, Outcome::NodeFail]),
        counts.pending,
        counts.running,
        world.passes(),
        world.plan().map_or(0, |plan| plan.waiting.len() + plan.starts.len()),
        counts.backfilled,
    ))
}
