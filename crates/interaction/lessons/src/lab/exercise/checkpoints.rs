//! Checkpoints: balance the time spent writing them against the work lost to failures. Times are in minutes.

use switchyard_model::{JobId, Reliability, SimTime, stream};
use switchyard_sim::{ProgressStrip, StretchKind};

use super::picture::{BarKind, Lane, NodeGroup, Picture, Plot, Strip, in_minutes, minutes};
use super::problem::{Dice, Handle, Positions, Problem};
use crate::lab::lookahead::run_to;
use crate::lab::small_runs::{duration, world};

const INTERVAL: Handle = Handle { name: "Save every", unit: "min", min: 2, max: 150, step: 1, start: 120 };
/// The varied situations reach longer intervals, where the usual start would win.
const WIDE_INTERVAL: Handle = Handle { max: 160, start: 160, ..INTERVAL };
const RESTART: u32 = 10;
/// Far shorter than on real hardware, so that the nodes fit in the picture.
const NODE_BETWEEN_FAILURES: u32 = 1_440;
const PLAN_SPAN: u32 = 160;
/// How far the plot extends below the worst try, as a share of useful work.
const PLOT_MARGIN: f64 = 0.06;
const SAMPLE_SPAN: u32 = 720;
/// How far below the best an answer's useful work may be, in tenths of a percentage point.
const TOLERANCE: u32 = 5;

#[derive(Debug)]
pub(super) struct Checkpoints {
    between_failures: u32,
    write: u32,
    best: u32,
    situation: Option<Situation>,
}

/// Which numbers the student is given.
#[derive(Clone, Copy, Debug)]
enum Situation {
    Direct,
    /// The MTBF of one node, instead of the job's.
    NodeFailures,
    /// The checkpoint's size and this write speed in GB per minute, instead of the write time.
    WriteSpeed(u32),
}

pub(super) fn practice() -> Checkpoints {
    Checkpoints::new(120, 5)
}

pub(super) fn draw(dice: &mut Dice) -> Checkpoints {
    Checkpoints::new(dice.pick(&[45, 60, 90, 120, 180, 240, 300]), dice.pick(&[1, 2, 3, 4, 6, 8, 10]))
}

pub(super) fn vary(situation: usize, dice: &mut Dice) -> Checkpoints {
    let situation = Some(match situation {
        0 => Situation::Direct,
        1 => Situation::NodeFailures,
        _ => Situation::WriteSpeed(dice.pick(&[20, 50, 200])),
    });
    // The curve's top is flat, so the answers are spread evenly on a log scale to keep one guess from winning often.
    let target = dice.pick(&[10, 14, 20, 28, 40, 56, 80, 112]);
    loop {
        let between_failures = dice.pick(&[45, 60, 90, 120, 180, 240, 360, 480]);
        let write = dice.pick(&[1, 2, 3, 4, 6, 8, 10, 12, 15]);
        if 6 * (2 * write * between_failures).isqrt().abs_diff(target) <= target {
            return Checkpoints { situation, ..Checkpoints::new(between_failures, write) };
        }
    }
}

/// Answers are judged at the precision that the student sees.
fn per_mille(share: f64) -> u32 {
    (1_000.0 * share).round() as u32
}

fn percent(share: f64) -> String {
    format!("{}.{}%", per_mille(share) / 10, per_mille(share) % 10)
}

impl Checkpoints {
    fn new(between_failures: u32, write: u32) -> Self {
        let mut problem = Checkpoints { between_failures, write, best: INTERVAL.min, situation: None };
        while problem.useful(problem.best + 1) > problem.useful(problem.best) {
            problem.best += 1;
        }
        problem
    }

    /// The share of useful work in the long run.
    pub(super) fn useful(&self, interval: u32) -> f64 {
        self.useful_with(interval, RESTART)
    }

    fn useful_with(&self, interval: u32, restart: u32) -> f64 {
        let model = Reliability {
            // The rate is per 1,000 node-days.
            failure_rate: 1_000.0 * 1_440.0 / f64::from(self.between_failures),
            checkpoint: Some(duration(interval)),
            checkpoint_write: duration(self.write),
            restart: duration(restart),
            ..Reliability::default()
        };
        model.expected_ettr(1).unwrap_or(0.0)
    }

    /// The shares of useful work, checkpoints, lost work and restarts.
    fn breakdown(&self, interval: u32) -> [f64; 4] {
        let useful = self.useful(interval);
        let writing = useful * f64::from(self.write) / f64::from(interval);
        let restarting = 1.0 - useful / self.useful_with(interval, 0);
        [useful, writing, 1.0 - useful - writing - restarting, restarting]
    }

    /// Every try gets the same failures. To make a short sample typical, the times between them are the expected order
    /// statistics of an exponential distribution, shuffled.
    fn sample_failures(&self) -> Vec<u32> {
        let (mut dice, mut times, mut gap) = (Dice(stream(self.write.into(), "failures")), Vec::new(), 0);
        for remaining in (1..=SAMPLE_SPAN.div_ceil(self.between_failures)).rev() {
            gap += self.between_failures / remaining;
            times.insert(dice.between(0, times.len() as u32) as usize, gap);
        }
        // The sample begins halfway between two failures.
        times[0] /= 2;
        for index in 1..times.len() {
            times[index] += times[index - 1];
        }
        // A failure at the very end would lose work without a mark to explain it.
        times.retain(|at| *at < SAMPLE_SPAN);
        times
    }

    /// Runs a job whose node fails at these times, and is back a second later.
    pub(super) fn simulate(
        &self,
        interval: u32,
        failures: &[u32],
        span: u32,
    ) -> Result<ProgressStrip, String> {
        let fault = |at: &u32| {
            let start = duration(*at).as_micros();
            format!(r#"{{"node": 0, "start_micros": {start}, "end_micros": {}}}"#, start + 1_000_000)
        };
        let keys = format!(
            r#""timing": {{"tick_micros": 30000000, "report_micros": 20000000, "suspect_micros": 130000000, "lease_micros": 300000000}},
            "interventions": [{{"at": "0 s", "do": {{"campaign": "A"}}}}],
            "reliability": {{"checkpoint_secs": {}, "checkpoint_write_secs": {}, "restart_secs": {}, "fault_trace": [{}]}},
            "workload": {{"jobs": [{{"at": "0 s", "nodes": 1, "runs": "100 d", "limit": "200 d"}}]}}"#,
            60 * interval,
            60 * self.write,
            60 * RESTART,
            failures.iter().map(fault).collect::<Vec<_>>().join(",")
        );
        let mut world = world(1, &keys)?;
        run_to(&mut world, SimTime::ZERO + duration(span))?;
        Ok(world.progress_strip(JobId(1)).ok_or("the job wasn't accepted")?)
    }
}

impl Problem for Checkpoints {
    fn handles(&self) -> &'static [Handle] {
        if self.situation.is_some() { &[WIDE_INTERVAL] } else { &[INTERVAL] }
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        let failures = ("Mean time between failures", in_minutes(self.between_failures));
        let write = ("Writing a checkpoint", in_minutes(self.write));
        match self.situation {
            None | Some(Situation::Direct) => vec![failures, write, ("Restarting", in_minutes(RESTART))],
            Some(Situation::NodeFailures) => vec![
                ("MTBF of one node", in_minutes(NODE_BETWEEN_FAILURES)),
                ("Your job's nodes", (NODE_BETWEEN_FAILURES / self.between_failures).to_string()),
                write,
            ],
            Some(Situation::WriteSpeed(speed)) => vec![
                failures,
                ("Checkpoint size", format!("{} GB", speed * self.write)),
                ("Write speed", format!("{speed} GB/min")),
            ],
        }
    }

    fn task(&self) -> String {
        match self.situation {
            None | Some(Situation::Direct) => "Get the most useful work out of this job.",
            Some(Situation::NodeFailures) => "This job fails whenever any one of its nodes does.",
            Some(Situation::WriteSpeed(_)) => "This job pauses until its whole checkpoint has been written.",
        }
        .to_owned()
    }

    fn formula(&self) -> Option<&'static str> {
        Some("Interval ≈ √(2 × write time × MTBF)")
    }

    fn plot(&self, tries: &[Positions], shows_curve: bool) -> Option<Lane> {
        let Handle { min, max, .. } = self.handles()[0];
        // The curve's top is flat, so the plot only reaches down as far as the tries need.
        let top = self.useful(self.best);
        let bottom = tries.iter().map(|one| self.useful(one[0])).fold(top, f64::min) - PLOT_MARGIN;
        let point = |interval| [interval, per_mille((self.useful(interval) - bottom) / (top - bottom))];
        let plot = Plot {
            tries: tries
                .iter()
                .map(|one| (point(one[0]), self.wins(*one), percent(self.useful(one[0]))))
                .collect(),
            curve: (min..=max)
                .filter(|interval| shows_curve && self.useful(*interval) >= bottom)
                .map(point)
                .collect(),
        };
        let lane = if tries.is_empty() { Lane::hidden } else { Lane::new };
        Some(Lane { plot: Some(plot), ..lane("Useful work", 7) })
    }

    fn mistake(&self, [interval, _]: Positions) -> Option<&'static str> {
        let is_close = per_mille(self.useful(interval)) + TOLERANCE >= per_mille(self.useful(self.best));
        (!is_close).then_some(if interval < self.best { "saved too often" } else { "saved too rarely" })
    }

    fn solution(&self) -> Positions {
        [f64::from(2 * self.write * self.between_failures).sqrt().round() as u32, 0]
    }

    fn explanation(&self) -> String {
        let derived = match self.situation {
            None | Some(Situation::Direct) => String::new(),
            Some(Situation::NodeFailures) => format!(
                "The job's MTBF is {NODE_BETWEEN_FAILURES} ÷ {} nodes. ",
                NODE_BETWEEN_FAILURES / self.between_failures
            ),
            Some(Situation::WriteSpeed(speed)) => {
                format!("The write time is {} ÷ {speed}. ", speed * self.write)
            }
        };
        format!(
            "{derived}Young's estimate is √(2 × {} × {}), or about {} minutes.",
            self.write,
            self.between_failures,
            self.solution()[0]
        )
    }

    fn plan(&self, [interval, _]: Positions) -> Picture {
        let mut lane = Lane::new("Your plan", 3).with_handle(0, 0);
        for from in (0..PLAN_SPAN).step_by((interval + self.write) as usize) {
            lane.add(BarKind::Planned, from..from + interval, "Work");
            // The handle would cover the first label.
            let label = if from == 0 { "" } else { "Checkpoint" };
            lane.add(BarKind::Checkpoint, from + interval..from + interval + self.write, label);
        }
        let sample = vec![Lane::hidden("A typical 12 hours", 3)];
        let strips = vec![
            Strip::new("", PLAN_SPAN, 30, in_minutes, vec![lane]),
            Strip::new("", SAMPLE_SPAN, 120, |at| format!("{} h", at / 60), sample),
        ];
        // Only the job's own failure rate matters, so the simulation lets one node stand for all of them.
        let nodes = NodeGroup::new(BarKind::Yours, NODE_BETWEEN_FAILURES / self.between_failures, "Your job");
        Picture::new(
            vec![nodes],
            strips,
            ["Useful work, on average", "%"],
            &["Average useful work within 0.5 points of the best"],
        )
    }

    fn key_lane(&self) -> Option<(usize, usize)> {
        Some((1, 0))
    }

    fn run(&self, answer @ [interval, _]: Positions) -> Result<Picture, String> {
        let mut picture = self.plan(answer);
        let lane = picture.redraw(1, 0);
        for stretch in self.simulate(interval, &self.sample_failures(), SAMPLE_SPAN)?.stretches {
            let range = minutes(stretch.from)..minutes(stretch.until);
            match stretch.kind {
                StretchKind::Saved | StretchKind::Unsaved => lane.add(BarKind::Yours, range, ""),
                StretchKind::Checkpoint => lane.add(BarKind::Checkpoint, range, ""),
                StretchKind::Lost => {
                    lane.add(BarKind::Bad, range.clone(), &format!("{} min lost", range.len()));
                }
                StretchKind::Restart | StretchKind::Pending => lane.add(BarKind::Overhead, range, ""),
                _ => {}
            }
        }
        lane.failures = self.sample_failures();
        let (own, best) = (self.breakdown(interval), self.breakdown(self.best));
        let rows = [
            (BarKind::Yours, "Useful work"),
            (BarKind::Checkpoint, "Checkpoints"),
            (BarKind::Bad, "Lost work"),
            (BarKind::Overhead, "Restarting"),
        ];
        for (index, (kind, name)) in rows.into_iter().enumerate() {
            picture.averages.push((kind, [name.to_owned(), percent(own[index]), percent(best[index])]));
        }
        let [useful, writing, lost, _] = own.map(percent);
        picture.judge(0, self.wins(answer), &format!("{useful}, and the best is {}", percent(best[0])));
        picture.measure(self.wins(answer), &useful.trim_end_matches('%'));
        picture.verdict = if self.wins(answer) {
            (
                format!("On average, {useful} of the time is useful work."),
                "This interval balances the time spent on checkpoints against lost work.",
            )
        } else if interval < self.best {
            (
                format!("On average, checkpoints take {writing} of the time."),
                "Little work is lost, but saving it costs too much. You are scored on the long-run average.",
            )
        } else {
            (
                format!("On average, lost work takes {lost} of the time."),
                "Each failure erases the work since the last checkpoint. You are scored on the long-run average.",
            )
        };
        Ok(picture)
    }
}
