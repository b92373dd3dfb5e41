//! A program's access to a simulated cluster, with the command guard and slurm-mcp's rate, row and time limits.

use std::collections::VecDeque;
use std::time::Duration;

use serde::Serialize;
use switchyard_model::SimDuration;
use switchyard_sim::World;

use super::guard;

const CACHED_FOR: Duration = Duration::from_secs(10);
const CALLS_PER_MINUTE: usize = 30;
const MOST_ROWS: usize = 200;
const MOST_BYTES: usize = 64 * 1024;
/// How long a command takes, in simulated seconds. One that hangs is abandoned after `TIMEOUT_SECS`.
const TAKES_SECS: u64 = 2;
const TIMEOUT_SECS: u64 = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Status {
    /// The command ran, though its output may be an error message.
    Ok,
    Refused,
    RateLimited,
    TimedOut,
}

#[derive(Clone, Debug, Serialize)]
pub(crate) struct Reply {
    /// Always true, to tell the caller that the cluster is simulated.
    simulated: bool,
    pub(crate) status: Status,
    #[serde(skip_serializing_if = "String::is_empty")]
    command: String,
    pub(crate) output: String,
    /// Number of rows truncated from the output.
    rows_left_out: usize,
    cached: bool,
}

impl Reply {
    pub(crate) const fn new(status: Status, output: String) -> Self {
        Reply { simulated: true, status, command: String::new(), output, rows_left_out: 0, cached: false }
    }
}

pub(crate) struct Console {
    world: World,
    /// The calls of the last minute, oldest first.
    calls: VecDeque<(Duration, Reply)>,
}

impl Console {
    pub(crate) const fn new(world: World) -> Self {
        Console { world, calls: VecDeque::new() }
    }

    /// The simulated time, for a caller whose limits must not depend on the speed of a machine.
    pub(crate) const fn clock(&self) -> Duration {
        Duration::from_micros(self.world.now().as_micros())
    }

    /// Runs a command line. `now` is the time used for caching and rate limiting.
    pub(crate) fn run(&mut self, line: &str, now: Duration) -> Reply {
        if let Err(refusal) = guard::check(line) {
            return Reply::new(Status::Refused, refusal.to_string());
        }
        self.calls.retain(|(at, _)| now.saturating_sub(*at) < Duration::from_secs(60));
        if let Some((_, reply)) = self
            .calls
            .iter()
            .find(|(at, reply)| reply.command == line && now.saturating_sub(*at) < CACHED_FOR)
        {
            let reply = Reply { cached: true, ..reply.clone() };
            self.pass(TAKES_SECS);
            return reply;
        }
        if self.calls.len() >= CALLS_PER_MINUTE {
            return Reply::new(
                Status::RateLimited,
                format!("the limit is {CALLS_PER_MINUTE} commands per minute; wait and try again"),
            );
        }
        let reply = Reply { command: line.to_owned(), ..self.execute(line) };
        self.calls.push_back((now, reply.clone()));
        reply
    }

    fn pass(&mut self, secs: u64) {
        self.world.run_until(self.world.now() + SimDuration::from_secs(secs), u64::MAX);
    }

    /// Runs a line and discards any changes it requests, so the cluster stays read-only even if the guard
    /// misses something.
    fn execute(&mut self, line: &str) -> Reply {
        let answer = switchyard_terminal::answer(&self.world, line);
        self.pass(if answer.hangs { TIMEOUT_SECS } else { TAKES_SECS });
        if answer.hangs {
            return Reply::new(
                Status::TimedOut,
                format!(
                    "the command timed out after {TIMEOUT_SECS} s; something that it depends on is not responding"
                ),
            );
        }
        let (mut reply, mut rows) = (Reply::new(Status::Ok, String::new()), answer.text.lines().peekable());
        for _ in 0..MOST_ROWS {
            let Some(row) = rows.next_if(|row| reply.output.len() + row.len() < MOST_BYTES) else { break };
            reply.output.extend([row, "\n"]);
        }
        Reply { rows_left_out: rows.count(), ..reply }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::incident::guard_tests::console;

    #[test]
    fn an_answer_is_kept_for_ten_seconds() {
        let mut console = console("S03");
        let calls = [0, 9, 10].map(|secs| console.run("sdiag", Duration::from_secs(secs)));
        assert_eq!(calls.each_ref().map(|reply| reply.cached), [false, true, false]);
        assert!(calls[0].output == calls[1].output && calls[1].output != calls[2].output);
        let by_its_own_clock = (0..6).map(|_| console.run("sinfo", console.clock()).cached);
        assert_eq!(by_its_own_clock.filter(|cached| *cached).count(), 4);
    }

    #[test]
    fn thirty_commands_run_in_a_minute() {
        let mut console = console("S03");
        let mut status =
            |job: u64, secs| console.run(&format!("squeue -j {job}"), Duration::from_secs(secs)).status;
        assert!((1..=30).all(|job| status(job, job) == Status::Ok));
        assert_eq!(
            [status(31, 60), status(32, 61), status(33, 61)],
            [Status::RateLimited, Status::Ok, Status::RateLimited]
        );
    }

    #[test]
    fn a_long_answer_is_cut_and_says_so() {
        let reply = console("S03").run("pdsh -a perfquery", Duration::ZERO);
        assert_eq!((reply.output.lines().count(), reply.rows_left_out), (200, 32 * 7 - 200));
    }

    #[test]
    fn a_command_that_hangs_times_out() {
        let mut console = console("S01");
        let before = console.clock();
        assert_eq!(console.run("sacct", before).status, Status::TimedOut);
        assert_eq!(console.clock() - before, Duration::from_secs(20));
    }
}
