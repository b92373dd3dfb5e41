//! `sdiag`: controller and scheduler statistics.

use switchyard_sim::operations::FaultKind;

use super::Printed;
use super::context::{Context, user_name};
use super::options::Options;
use super::times::second;

/// The RPC rate of 256 threads when each call takes 0.85 s.
const FLOOD_PER_SECOND: i64 = 300;

pub(super) fn sdiag(context: &Context<'_>, _: &Options<'_>) -> Printed {
    context.controller("slurm_get_statistics")?;
    let world = context.world;
    let counts = world.counts();
    let ended = world.ledger().jobs;
    // A run without calendar dates counts its epoch from time 0.
    let epoch =
        world.environment().unix_start.and_then(|start| u32::try_from(start).ok()).map_or(0, i64::from);
    let stamp = |at: i64| format!("{} ({})", context.calendar.in_words(at), epoch + at);
    let flood = context.lasted(FaultKind::RpcFlood, None);
    let (threads, calls) = (if flood.is_some() { 256 } else { 3 }, calls(context));
    let now = stamp(context.now);
    let stars = "*".repeat(55);
    let started: u32 = world.cluster_state().jobs().values().map(|record| record.attempt).sum();
    Ok(format!(
        "{stars}\nsdiag output at {now}\nData since      {}\n{stars}\n\
         Server thread count:  {threads}\nAgent queue size:     0\nAgent count:          0\nAgent thread count:   0\n\
         DBD Agent queue size: {}\n\n\
         Jobs submitted: {}\nJobs started:   {started}\nJobs completed: {}\nJobs canceled:  {}\nJobs failed:    {}\n\n\
         Job states ts:  {now}\nJobs pending:   {}\nJobs running:   {}\n\n\
         Main schedule statistics:\n\tTotal cycles: {}\n\tLast queue length: {}\n\n\
         Backfilling stats\n\tTotal backfilled jobs (since last slurm start): {}\n\n{calls}",
        stamp(second(world.began())),
        world.accounting_queue(),
        world.cluster_state().jobs().len(),
        ended.completed + ended.timed_out,
        ended.canceled,
        ended.failed,
        counts.pending,
        counts.running,
        world.passes(),
        world.plan().map_or(0, |plan| plan.waiting.len() + plan.starts.len()),
        counts.backfilled,
    ))
}

/// The RPC statistics. A flood is attributed to the first job's user, and the times are fixed round numbers.
fn calls(context: &Context<'_>) -> String {
    let world = context.world;
    let floods = world.all_faults().iter().filter(|outage| outage.fault.kind == FaultKind::RpcFlood);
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
