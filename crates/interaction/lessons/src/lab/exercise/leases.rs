//! Leases: the node stops its job just after the longest glitch, and the scheduler restarts it later by more than the
//! clock error. Times are in seconds since the last contact.

use switchyard_model::SimTime;

use super::picture::{BarKind, Lane, NodeGroup, Picture, Strip};
use super::problem::{Dice, Handle, Positions, Problem, first_mistake};
use crate::lab::lookahead::run_to;
use crate::lab::small_runs::world;

const STOP: Handle =
    Handle { name: "Node stops its job at", unit: "s", min: 5, max: 180, step: 5, start: 150 };
const RESTART: Handle = Handle { name: "Scheduler restarts it at", start: 100, ..STOP };
/// This leaves room on the axis for the larger lags of the varied situations.
const EARLIER_STOP: Handle = Handle { max: 150, ..STOP };
const SPAN: u32 = 210;
/// When the link is cut, by the simulation's clock.
const CUT: u32 = 3;

/// The glitch and the clock error fall between two positions of a slider, so only a typed answer can be a tie, which loses.
#[derive(Debug)]
pub(super) struct Leases {
    glitch: u32,
    /// How late the node's timer can fire.
    clock_error: u32,
    restart_by: u32,
    situation: Situation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Situation {
    /// The student is told both the glitch and the time to restart by.
    BothGiven,
    EarliestRestart,
    LongestLease,
    /// Like `EarliestRestart`, but the node's timer can take this many percent longer than it should.
    Drift(u32),
}

pub(super) const PRACTICE: Leases =
    Leases { glitch: 68, clock_error: 12, restart_by: 110, situation: Situation::BothGiven };

pub(super) fn draw(dice: &mut Dice) -> Leases {
    // These are far enough from the practice's glitch that none of its answers win.
    let stop = dice.pick(&[30, 35, 40, 45, 50, 55, 100, 105, 110, 115, 120, 125, 130]);
    let margin = 5 * dice.between(2, 6);
    Leases {
        glitch: stop - dice.between(2, 3),
        clock_error: margin - dice.between(2, 3),
        restart_by: stop + margin + 5 * dice.between(1, 2),
        situation: Situation::BothGiven,
    }
}

/// Exactly one position of the sliders wins.
pub(super) fn vary(situation: usize, dice: &mut Dice) -> Leases {
    let situation = match situation {
        0 => Situation::EarliestRestart,
        1 => Situation::LongestLease,
        _ => Situation::Drift(dice.pick(&[10, 20, 30])),
    };
    loop {
        let stop = 5 * dice.between(6, 27);
        let hundredths = if let Situation::Drift(percent) = situation {
            stop * percent
        } else {
            100 * dice.between(7, 38)
        };
        let clock_error = hundredths / 100;
        if clock_error > STOP.step && matches!(hundredths % 500, 200 | 300) {
            let restart_by = (stop + clock_error).next_multiple_of(RESTART.step);
            return Leases { glitch: stop - dice.between(2, 3), clock_error, restart_by, situation };
        }
    }
}

fn seconds(value: u32) -> String {
    format!("{value} s")
}

impl Leases {
    /// How late a timer for this deadline can fire.
    const fn lag(&self, stop: u32) -> u32 {
        if let Situation::Drift(percent) = self.situation { stop * percent / 100 } else { self.clock_error }
    }

    /// Cuts off the job's node for this long. Returns when it stopped the job, and when the other node started it.
    fn simulate([stop, restart]: Positions, lag: u32, outage: u32) -> Result<[Option<u32>; 2], String> {
        // The control plane derives both deadlines from one lease, which is always safe. To set them separately, the
        // leader requeues as soon as the node is suspect, and the node's clock skips the rest of a long lease.
        let (skipped, healed) = (SPAN - stop - lag, CUT + outage);
        let keys = format!(
            r#""timing": {{"tick_micros": 200000, "report_micros": 400000, "suspect_micros": {restart}000000, "lease_micros": {SPAN}000000}},
            "workload": {{"jobs": [{{"at": "1 s", "nodes": 1, "runs": "1 h", "limit": "1 h"}}]}},
            "interventions": [{{"at": "0 s", "do": {{"campaign": "A"}}}},
            {{"at": "0 s", "do": {{"break_rule": "requeue_waits_for_the_lease"}}}},
            {{"at": "{CUT} s", "do": {{"partition": ["n0"]}}}},
            {{"at": "{CUT} s", "do": {{"set_clock": {{"of": "n0", "ahead": "{skipped} s"}}}}}},
            {{"at": "{healed} s", "do": "heal"}}]"#
        );
        let mut world = world(2, &keys)?;
        let (mut stopped, mut restarted) = (None, None);
        for second in 0..=SPAN {
            // Looking half a second later rounds each event to the nearest second.
            run_to(&mut world, SimTime::from_micros(u64::from(CUT + second) * 1_000_000 + 500_000))?;
            let is_busy = |node: usize| world.agents()[node].running().next().is_some();
            stopped = stopped.or((!is_busy(0)).then_some(second));
            restarted = restarted.or(is_busy(1).then_some(second));
        }
        Ok([stopped, restarted])
    }
}

impl Problem for Leases {
    fn handles(&self) -> &'static [Handle] {
        if self.situation == Situation::BothGiven { &[STOP, RESTART] } else { &[EARLIER_STOP, RESTART] }
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        let glitch = ("Longest glitch", seconds(self.glitch));
        let lag = ("Node's clock can lag by", seconds(self.clock_error));
        let deadline = ("Restart within", seconds(self.restart_by));
        match self.situation {
            Situation::BothGiven => vec![glitch, lag, deadline],
            Situation::EarliestRestart => vec![glitch, lag],
            Situation::LongestLease => vec![deadline, lag],
            Situation::Drift(percent) => {
                vec![glitch, ("Node's timer can run long by", format!("{percent}%"))]
            }
        }
    }

    fn task(&self) -> String {
        match self.situation {
            Situation::BothGiven => "",
            Situation::EarliestRestart => "Job 1 has to survive the glitch. After a long cut, restart it as early as is safe.",
            Situation::LongestLease => "After a long cut, job 1 has to restart in time. Let the node keep it running for as long as is safe.",
            Situation::Drift(_) => "This node's clock drifts, so a longer wait has a larger error. Survive the glitch, and restart job 1 as early as is safe.",
        }
        .to_owned()
    }

    fn mistake(&self, [stop, restart]: Positions) -> Option<&'static str> {
        first_mistake(&[
            (restart < stop, "restarted before the node's deadline"),
            (restart <= stop + self.lag(stop), "too little margin for the clock lag"),
            (stop <= self.glitch, "stopped the job too soon"),
            (restart > self.restart_by, "restarted too late"),
        ])
    }

    fn solution(&self) -> Positions {
        let stop = self.glitch.next_multiple_of(STOP.step);
        [stop, (stop + self.clock_error).next_multiple_of(RESTART.step)]
    }

    fn exact_solution(&self) -> Positions {
        let stop = match self.situation {
            Situation::BothGiven => self.glitch + 1,
            Situation::LongestLease => self.restart_by - self.clock_error - 1,
            Situation::EarliestRestart | Situation::Drift(_) => self.solution()[0],
        };
        [stop, stop + self.lag(stop) + 1]
    }

    fn explanation(&self) -> String {
        let (Leases { glitch, clock_error, restart_by, .. }, [stop, _]) = (self, self.solution());
        match self.situation {
            Situation::BothGiven => format!(
                "The node had to wait more than {glitch} s. The scheduler had to wait over {clock_error} s longer than the node, but at most {restart_by} s in all."
            ),
            Situation::LongestLease => format!(
                "The node can stop {clock_error} s late, so its deadline had to be just under {restart_by} − {clock_error} = {} s.",
                restart_by - clock_error
            ),
            Situation::EarliestRestart | Situation::Drift(_) => format!(
                "For example, a deadline of {stop} s outlasts the glitch. The node can miss it by {clock_error} s, so that deadline needs a restart just after {} s.",
                stop + clock_error
            ),
        }
    }

    fn plan(&self, [stop, restart]: Positions) -> Picture {
        let lanes = vec![
            Lane { is_guide: true, ..Lane::new("In a short glitch", 2) }.with(
                BarKind::Given,
                0..self.glitch,
                &format!("Link down for {}\u{a0}s", self.glitch),
            ),
            Lane::new("Long cut: the node", 3)
                .with(BarKind::Planned, 0..stop, "Job 1 keeps running")
                .with_handle(0, 0),
            Lane::new("Long cut: the scheduler", 3)
                .with(BarKind::Waiting, 0..restart, "Waits for the node")
                .with(BarKind::Planned, restart..SPAN, "Job 1 runs elsewhere")
                .with_handle(1, 0),
        ];
        let strip = Strip {
            guides: vec![self.glitch],
            deadline: Some(self.restart_by),
            ..Strip::new("Since last contact", SPAN, 30, seconds, lanes)
        };
        let in_time = format!("Restart within {}\u{a0}s", self.restart_by);
        let nodes = vec![
            NodeGroup::new(BarKind::Yours, 1, "Job 1").noting("still running"),
            NodeGroup::new(BarKind::Planned, 1, "A free node").noting("ready for job 1"),
        ];
        let [survival, deadline] = match self.situation {
            Situation::BothGiven => ["Survive the glitch", &in_time],
            Situation::LongestLease => ["Near the longest lease", &in_time],
            Situation::EarliestRestart | Situation::Drift(_) => {
                ["Survive the glitch", "Near the earliest restart"]
            }
        };
        let goals = [survival, "Never run twice", deadline];
        Picture {
            has_cut_link: true,
            ..Picture::new(nodes, vec![strip], ["Job 1 ran twice for", "s"], &goals)
        }
    }

    fn key_lane(&self) -> Option<(usize, usize)> {
        Some((0, 2))
    }

    fn run(&self, answer @ [stop, restart]: Positions) -> Result<Picture, String> {
        // An exact clock is the worst case in a glitch, and a slow one in a long cut.
        let interrupted = Self::simulate(answer, 0, self.glitch)?.into_iter().flatten().min();
        // In a tie, a race decides the outcome, so one lucky run proves nothing.
        let interrupted = interrupted.or((stop == self.glitch).then_some(stop));
        let has_margin = restart != stop + self.lag(stop);
        let [stopped, restarted] = Self::simulate(answer, self.lag(stop), SPAN)?.map(|at| at.unwrap_or(SPAN));
        let twice = stopped.saturating_sub(restarted);
        let overlap = format!("Ran twice for {twice} s");

        let mut picture = self.plan(answer);
        let (kind, fate) = interrupted.map_or_else(
            || (BarKind::Yours, "Job 1 kept running".to_owned()),
            |at| (BarKind::Bad, format!("Job 1 was given up at {at} s")),
        );
        picture.strips[0].lanes[0].add(kind, self.glitch..SPAN, &fate);
        let node = picture.redraw(0, 1);
        node.add(BarKind::Yours, 0..stop.min(restarted), "Job 1 keeps running");
        node.add(BarKind::Yours, stop..stopped.min(restarted), "Clock lag");
        node.add(BarKind::Bad, restarted..stopped, "");
        node.add(
            BarKind::Waiting,
            stopped..SPAN,
            &format!("Stopped {} s late", stopped.saturating_sub(stop)),
        );
        let scheduler = picture.redraw(0, 2);
        scheduler.add(BarKind::Waiting, 0..restarted, "Waits for the node");
        scheduler.add(BarKind::Bad, restarted..stopped, &overlap);
        scheduler.add(BarKind::Yours, restarted.max(stopped)..SPAN, "Job 1 runs elsewhere");

        picture.judge(0, interrupted.is_none(), &fate);
        let order = if has_margin { "The node stopped first" } else { "Both acted at the same moment" };
        picture.judge(1, twice == 0 && has_margin, if twice == 0 { order } else { &overlap });
        picture.judge(2, restarted <= self.restart_by, &format!("Restarted at {restarted} s"));
        picture.measure(twice == 0, &twice);
        let [old, new] = if twice > 0 { [BarKind::Bad; 2] } else { [BarKind::Waiting, BarKind::Yours] };
        picture.nodes = vec![
            NodeGroup::new(old, 1, "Job 1").noting(&format!("ran until {stopped} s")),
            NodeGroup::new(new, 1, "Job 1 again").noting(&format!("started at {restarted} s")),
        ];
        let (headline, hint) = if restarted < stop {
            (
                "Job 1 restarted before the node stopped it, so it ran twice.",
                "Neither side can hear the other. Which one has to act first?",
            )
        } else if twice > 0 {
            (
                "Job 1 ran twice, because the node's clock was slow.",
                "Each side counts on its own clock. How much of a margin does that take?",
            )
        } else if !has_margin {
            (
                "Job 1 restarted with no margin, so it could run twice.",
                "The node stopped it at that same moment. Which side has to act first?",
            )
        } else if interrupted.is_some() {
            (
                "A short glitch killed a healthy job.",
                "At first, a glitch looks just like a long partition. How long should the node wait?",
            )
        } else if restarted > self.restart_by {
            (
                "Job 1 was safe, but it restarted too late.",
                "If the node is dead, all of that waiting is wasted. Which deadlines can be earlier?",
            )
        } else {
            (
                "Job 1 survived the glitch, and restarted safely in time.",
                "The scheduler knew that the node had stopped, without hearing from it.",
            )
        };
        picture.verdict = (headline.to_owned(), hint);
        Ok(picture)
    }
}
