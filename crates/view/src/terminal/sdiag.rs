//! `sdiag`: what the scheduler has done.

use switchyard_model::Outcome;
use switchyard_sim::JobState;
use switchyard_sim::operations::FaultKind;

use super::Printed;
use super::context::{Context, user_name};
use super::options::Options;
use super::times::second;

/// What 256 threads serve when each call takes 0.85 s.
const FLOOD_PER_SECOND: i64 = 300;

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
    let flood = context.lasted(FaultKind::RpcFlood, None);
    let (threads, calls) = (if flood.is_some() { 256 } else { 3 }, calls(context));
    let stars = "*".repeat(55);
    let started: u32 = world.cluster_state().jobs().values().map(|record| record.attempt).sum();
    Ok(format!(
        "{stars}\nsdiag output at {}\nData since      {}\n{stars}\n\
         Server thread count:  {threads}\nDBD Agent queue size: {}\n\n\
         Jobs submitted: {}\nJobs started:   {started}\nJobs completed: {}\nJobs canceled:  {}\nJobs failed:    {}\n\n\
         Jobs pending:   {}\nJobs running:   {}\n\n\
         Main schedule statistics:\n\tTotal cycles: {}\n\tLast queue length: {}\n\n\
         Backfilling stats\n\tTotal backfilled jobs (since last slurm start): {}\n\n{calls}",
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

/// The counts of RPCs. A flood comes from the user of the first job; the times are round numbers.
fn calls(context: &Context<'_>) -> String {
    let world = context.world;
    let floods = world.operations().outages().filter(|outage| outage.fault.kind == FaultKind::RpcFlood);
    let flooded: i64 =
        floods.map(|outage| outage.until.map_or(context.now, second) - second(outage.since) + 1).sum();
    let (polls, jobs) = (FLOOD_PER_SECOND / 2 * flooded, i64::from(world.submitted()));
    let line = |name: String, count: i64, micros: i64| match count {
        0 => String::new(),
        _ => format!(
            "\t{name} count:{count:<6} ave_time:{micros:<6} total_time:{}\n",
            count.saturating_mul(micros)
        ),
    };
    let of_type =
        |name: &str, number: u32, count, micros| line(format!("{name:40}({number:5})"), count, micros);
    let user = world.jobs().first().map_or("nobody", |job| user_name(&job.spec.user));
    [
        "Remote Procedure Call statistics by message type\n".to_owned(),
        of_type("REQUEST_JOB_INFO", 2003, polls, 850_000),
        of_type("REQUEST_NODE_INFO", 2007, polls, 850_000),
        of_type("REQUEST_SUBMIT_BATCH_JOB", 4003, jobs, 900),
        if polls > 0 { "\nRemote Procedure Call statistics by user\n".to_owned() } else { String::new() },
        line(format!("{user:16}({:8})", 1_001), 2 * polls, 850_000),
    ]
    .concat()
}
