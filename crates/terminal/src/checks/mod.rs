//! An operator's health checks. Each one runs a terminal command, and leaves the world unchanged.
//!
//! A [`Recording`] repeats them over a period, and [`Lanes`] draws the results. Neither depends on the page.

mod lanes;
mod recording;
#[cfg(test)]
mod tests;

use switchyard_actions::intent::Intent;
use switchyard_actions::operations::{Check, Reaping};
use switchyard_actions::words::node_name;
use switchyard_model::{NodeId, SimDuration};
use switchyard_sim::operations::reaper::Verdict;
use switchyard_sim::{Agent, World};

pub use self::lanes::{Lane, Lanes};
pub use self::recording::{Recording, period};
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
        Check::Reaper => "ssh ctl journalctl -u gpu-reaper",
        Check::HealthyJobs => "ssh ctl journalctl -u gpu-reaper | grep cancel",
    }
    .to_owned()
}

pub fn run(check: Check, world: &World) -> Outcome {
    match check {
        // These read the records that the journal prints, instead of parsing its text.
        Check::Reaper => match Reaping::of(world).stage() {
            (Verdict::Healthy, _) => Outcome::Passes,
            (verdict, jobs) => Outcome::Reaped(verdict, jobs),
        },
        Check::HealthyJobs if Reaping::of(world).healthy_jobs(Verdict::Cancel).is_empty() => Outcome::Passes,
        Check::HealthyJobs => Outcome::Fails,
        Check::TestJob => test_job(world),
        Check::Sinfo | Check::Sbatch | Check::Sacct | Check::Metrics => {
            let reply = answer(world, &command(check, world));
            if reply.has_failed {
                Outcome::Fails
            } else if reply.hangs {
                Outcome::Hangs
            } else if check == Check::Sinfo && reply.lists_silent_nodes {
                Outcome::SilentNodes
            } else {
                Outcome::Passes
            }
        }
    }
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
    if answer(world, LAUNCH).has_failed { Outcome::Fails } else { Outcome::Pending }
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
