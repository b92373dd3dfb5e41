//! An operator's health checks. Each one runs a terminal command, and leaves the world unchanged.
//!
//! A [`Recording`] repeats them over a period, and [`Lanes`] draws the results. Neither depends on the page.

mod lanes;
mod recording;
#[cfg(test)]
mod tests;

use switchyard_actions::operations::{Check, Failure, Reaping};
use switchyard_actions::words::node_name;
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, NodeId, SimDuration};
use switchyard_sim::operations::reaper::Verdict;
use switchyard_sim::{Agent, World};

pub use self::lanes::{Lane, Lanes, draw_icon};
pub use self::recording::{Recording, period};
use crate::context::Context;
use crate::times::second;
use crate::{PROMPT, answer};

/// A slow scheduler makes a pass every 30 seconds, so a test job gets a little longer than that to start.
const PATIENCE: SimDuration = SimDuration::from_secs(32);
/// The test job runs for a second, so this is often enough to find it on its node.
const POLL: SimDuration = SimDuration::from_millis(500);
/// Tells a job that can't be launched from one that is only waiting its turn.
const LAUNCH: &str = "srun hostname";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passes,
    /// The test job starts, but may have to wait for the scheduler's next pass.
    Late,
    /// The test job is still in the queue.
    Pending,
    /// The test job couldn't be submitted.
    Rejected,
    /// `sinfo` lists nodes that aren't responding.
    SilentNodes,
    Hangs,
    Fails,
    /// The reaper's strongest verdict, and the number of jobs that have it.
    Reaped(Verdict, usize),
}

/// The command line of a check.
pub fn command(check: Check, world: &World) -> String {
    match check {
        Check::Sinfo => "sinfo",
        Check::Sbatch | Check::TestJob => "sbatch -n 1 --wrap hostname",
        Check::Sacct => "sacct -j 1",
        Check::Metrics => {
            return format!("curl {}/metrics | grep GPU_UTIL", node_name(world.fleet(), NodeId(0)));
        }
        Check::Reaper => {
            let calendar = Context::new(world, None, None).calendar;
            let since =
                Failure::Metrics.since(world).map(|at| format!(" -S {}", calendar.moment(second(at))));
            return format!("ssh ctl journalctl -u gpu-reaper{}", since.unwrap_or_default());
        }
        Check::HealthyJobs => return format!("{} | grep cancel", command(Check::Reaper, world)),
    }
    .to_owned()
}

pub fn run(check: Check, world: &World) -> Outcome {
    if check == Check::TestJob {
        return test_job(world);
    }
    let reply = answer(world, &command(check, world));
    match check {
        Check::HealthyJobs => {
            // The journal lists the canceled jobs, but only the simulation knows whether they were working.
            let was_healthy = |job| Reaping::of(world).healthy_jobs(Verdict::Cancel).contains(&job);
            if verdicts(&reply.text).iter().any(|&(job, _)| was_healthy(job)) {
                Outcome::Fails
            } else {
                Outcome::Passes
            }
        }
        _ if reply.status != crate::Status::Success => Outcome::Fails,
        _ if reply.hangs => Outcome::Hangs,
        Check::Sinfo if reply.lists_silent_nodes => Outcome::SilentNodes,
        Check::Reaper => {
            let jobs = verdicts(&reply.text);
            match jobs.iter().map(|job| job.1).max() {
                None | Some(Verdict::Healthy) => Outcome::Passes,
                Some(worst) => Outcome::Reaped(worst, jobs.iter().filter(|job| job.1 == worst).count()),
            }
        }
        _ => Outcome::Passes,
    }
}

/// Each job's latest verdict in the reaper's journal. One that wasn't enforced is only an alert.
fn verdicts(journal: &str) -> Vec<(JobId, Verdict)> {
    let parse = |line: &str| {
        let field = |key: &str| line.split(' ').find_map(|word| word.strip_prefix(key));
        let all = [Verdict::Healthy, Verdict::Alert, Verdict::Drain, Verdict::Cancel];
        let verdict = all.into_iter().find(|verdict| field("verdict=") == Some(verdict.word()))?;
        let strongest = if field("enforced=")? == "true" { Verdict::Cancel } else { Verdict::Alert };
        Some((JobId(field("job_id=")?.parse().ok()?), verdict.min(strongest)))
    };
    let mut latest: Vec<(JobId, Verdict)> = Vec::new();
    for entry in journal.lines().rev().filter_map(parse) {
        if let Err(place) = latest.binary_search_by_key(&entry.0, |known| known.0) {
            latest.insert(place, entry);
        }
    }
    latest
}

/// Submits a job to a copy of the world. It is judged at the node, because the controller lists a job as running even if
/// its launch was refused.
fn test_job(world: &World) -> Outcome {
    let Some(Intent::Do(submit)) = answer(world, &command(Check::TestJob, world)).intents.pop() else {
        return Outcome::Rejected;
    };
    let (job, mut copy) = (world.next_job_id(), world.clone());
    copy.stop_checking();
    if copy.apply(submit).is_err() {
        return Outcome::Rejected;
    }
    while copy.now() < world.now() + PATIENCE {
        let is_late = copy.now() > world.now() + POLL || world.operations().scheduler_is_slow(world.now());
        copy.run_until(copy.now() + POLL, u64::MAX);
        if copy.agents().iter().flat_map(Agent::running).any(|part| part.job == job) {
            return if is_late { Outcome::Late } else { Outcome::Passes };
        }
    }
    if answer(world, LAUNCH).status != crate::Status::Success { Outcome::Fails } else { Outcome::Pending }
}

/// What the terminal adds to the output of a check's command.
pub(crate) fn epilogue(check: Check, world: &World) -> String {
    if !matches!(check, Check::Sbatch | Check::TestJob) {
        return String::new();
    }
    let note = |result| format!("(This ran on a copy of the cluster.\n The job {result}.)");
    match test_job(world) {
        Outcome::Rejected => String::new(),
        Outcome::Fails => {
            format!("{}\n{PROMPT}{LAUNCH}\n{}", note("never reached a node"), answer(world, LAUNCH).text)
        }
        Outcome::Pending => note("hadn't started after 30 seconds"),
        _ => note("ran on a node"),
    }
}
