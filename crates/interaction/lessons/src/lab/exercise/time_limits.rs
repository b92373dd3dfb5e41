//! Time limits: cover the longest runtime, and still fit in the gap. Times are in minutes.

use switchyard_actions::words::counted;
use switchyard_model::Outcome;
use switchyard_scheduler::Policy;

use super::picture::{BarKind, Lane, NodeGroup, Picture, Strip, clock, in_minutes, minutes};
use super::problem::{Dice, Handle, Positions, Problem, first_mistake};
use crate::lab::small_runs::{SmallJob, schedule};

pub(super) const TOO_LONG: &str = "limit too long for the gap";
pub(super) const TOO_SHORT: &str = "limit too short to finish";
pub(super) const NODES: u32 = 6;
const LARGE_JOB_RUNS: u32 = 40;
pub(super) const LIMIT: Handle =
    Handle { name: "Time limit", unit: "min", min: 5, max: 120, step: 5, start: 120 };

#[derive(Debug)]
pub(super) struct TimeLimits {
    nodes: u32,
    gap_begins: u32,
    gap: u32,
    shortest: u32,
    longest: u32,
}

pub(super) const PRACTICE: TimeLimits =
    TimeLimits { nodes: 3, gap_begins: 25, gap: 50, shortest: 22, longest: 38 };

pub(super) fn draw(dice: &mut Dice) -> TimeLimits {
    let covered = 5 * dice.between(4, 16);
    TimeLimits {
        nodes: dice.between(2, 4),
        gap_begins: 5 * dice.between(4, 8),
        gap: covered + 5 * dice.between(1, 2),
        shortest: covered * dice.between(4, 6) / 10,
        longest: covered - dice.between(1, 3),
    }
}

impl Problem for TimeLimits {
    fn handles(&self) -> &'static [Handle] {
        &[LIMIT]
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        vec![
            ("Your job needs", counted(self.nodes.into(), "node")),
            ("Shortest runtime", in_minutes(self.shortest)),
            ("Longest runtime", in_minutes(self.longest)),
        ]
    }

    fn mistake(&self, [limit, _]: Positions) -> Option<&'static str> {
        first_mistake(&[(limit > self.gap, TOO_LONG), (limit < self.longest, TOO_SHORT)])
    }

    fn solution(&self) -> Positions {
        [self.longest.next_multiple_of(LIMIT.step), 0]
    }

    fn exact_solution(&self) -> Positions {
        [self.longest, 0]
    }

    fn explanation(&self) -> String {
        format!("The limit had to cover {} minutes and fit in the {}-minute gap.", self.longest, self.gap)
    }

    fn plan(&self, [limit, _]: Positions) -> Picture {
        let (begins, ends) = (self.gap_begins, self.gap_begins + self.gap);
        let nodes = |count: u32, job, until| {
            Lane::new(&counted(count.into(), "node"), count).with(BarKind::Other, 0..until, job).with(
                BarKind::Given,
                ends..ends + LARGE_JOB_RUNS,
                "Reserved for job 3",
            )
        };
        let lanes = vec![
            nodes(NODES - self.nodes, "Job 1", ends),
            nodes(self.nodes, "Job 2", begins).with(BarKind::Hidden, begins..ends, "Idle gap"),
            Lane::new("Your job", 3)
                .with(BarKind::Planned, begins..begins + limit, "Requested")
                .with_handle(0, begins),
            Lane::hidden("Shortest run", 2),
            Lane::hidden("Longest run", 2),
        ];
        let span = (begins + LIMIT.max).max(ends + LARGE_JOB_RUNS + self.shortest) + 10;
        let strip = Strip { guides: vec![begins, ends], ..Strip::new("Time", span, 30, clock, lanes) };
        let nodes = vec![
            NodeGroup::new(BarKind::Other, NODES - self.nodes, "Job 1"),
            NodeGroup::new(BarKind::Waiting, self.nodes, "The gap")
                .noting(&format!("{} idle nodes", self.nodes)),
        ];
        Picture::new(
            nodes,
            vec![strip],
            ["Your job waited", "min"],
            &["Start before job 3", "Never time out"],
        )
    }

    fn key_lane(&self) -> Option<(usize, usize)> {
        Some((0, 4))
    }

    fn run(&self, answer @ [limit, _]: Positions) -> Result<Picture, String> {
        let policy = Policy::named("easy-machine").map_err(|error| error.to_string())?;
        let mut picture = self.plan(answer);
        let (mut start, mut is_backfilled, mut timeouts) = (0, true, 0);
        for (lane, runs) in [(3, self.shortest), (4, self.longest)] {
            let jobs = [
                SmallJob::new(0, NODES - self.nodes, self.gap_begins + self.gap),
                SmallJob::new(0, self.nodes, self.gap_begins),
                SmallJob::new(0, NODES, LARGE_JOB_RUNS),
                SmallJob { limit, ..SmallJob::new(0, self.nodes, runs) },
            ];
            let (own, lane) = (&schedule(NODES, &policy, &jobs)?[3], picture.redraw(0, lane));
            start = minutes(own.start);
            is_backfilled &= own.backfilled;
            lane.add(BarKind::Waiting, 0..start, "Pending");
            if own.outcome == Outcome::Completed {
                lane.add(BarKind::Yours, start..minutes(own.end), "Completed");
            } else {
                lane.add(BarKind::Bad, start..minutes(own.end), "Timed out");
                timeouts += 1;
            }
        }
        picture.judge(0, is_backfilled, &format!("Started at {}", clock(start)));
        picture.judge(1, timeouts == 0, &format!("{} of 2 runs completed", 2 - timeouts));
        picture.measure(is_backfilled, &start);
        if is_backfilled {
            picture.nodes[1] = NodeGroup::new(BarKind::Yours, self.nodes, "Your job");
        }
        picture.verdict = if !is_backfilled {
            (
                format!("Your job had to wait until {}.", clock(start)),
                "The scheduler doesn't know your runtime. With this limit, could your job delay job 3?",
            )
        } else if timeouts > 0 {
            (
                format!("Your job timed out after {limit} minutes."),
                "A job is killed when it reaches its limit. How long might yours need?",
            )
        } else {
            (
                "Your job was backfilled, and both runs completed.".to_owned(),
                "Even at its limit, it couldn't have delayed job 3.",
            )
        };
        Ok(picture)
    }
}
