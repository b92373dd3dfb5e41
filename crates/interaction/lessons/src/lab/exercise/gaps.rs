//! Time limits in varied situations, where the runtime or the gap has to be worked out. Times are in minutes.

use switchyard_scheduler::Policy;

use super::picture::{BarKind, Lane, NodeGroup, Picture, Strip, in_minutes, minutes};
use super::problem::{Dice, Handle, Positions, Problem, first_mistake};
use super::time_limits::{LIMIT, NODES, TOO_LONG, TOO_SHORT};
use crate::lab::small_runs::{SmallJob, schedule};

/// The student's job needs exactly the nodes that are idle.
const IDLE_NODES: u32 = 2;
const LARGE_JOB_RUNS: u32 = 60;
const SPAN: u32 = 210;
const JOB_NAMES: [&str; 2] = ["Job 1", "Job 2"];

#[derive(Clone, Copy, Debug)]
pub(super) enum Gap {
    /// Today's run takes `percent` longer than the past ones, and the gap only just fits it.
    LargerInput { runtimes: [u32; 3], percent: u32 },
    /// The running job will end before its limit, which the scheduler can't know.
    EarlyEnd { elapsed: u32, runtime: u32, limit: u32 },
    /// The large job's reservation begins after the first or the second of two running jobs.
    TwoJobs { limits: [u32; 2], large_job: u32 },
}

pub(super) fn vary(situation: usize, dice: &mut Dice) -> Gap {
    match situation {
        0 => {
            let longest = 2 * dice.between(9, 28);
            let mut runtimes = [longest, longest - dice.between(5, 8), longest - dice.between(9, 12)];
            runtimes.swap(0, dice.between(0, 2) as usize);
            Gap::LargerInput { runtimes, percent: dice.pick(&[50, 100]) }
        }
        1 => {
            let (elapsed, steps) = (5 * dice.between(3, 8), dice.between(6, 22));
            let limit = elapsed + 5 * steps;
            // Otherwise the runtime could happen to be the answer.
            let runtime = limit - 5 * dice.between(2, steps - 3) - dice.between(1, 4);
            Gap::EarlyEnd { elapsed, runtime, limit }
        }
        _ => {
            let first = 5 * dice.between(4, 15);
            let mut limits = [first, first + 5 * dice.between(3, 7)];
            limits.swap(0, dice.between(0, 1) as usize);
            Gap::TwoJobs { limits, large_job: dice.pick(&[4, NODES]) }
        }
    }
}

impl Gap {
    /// When the large job and then the student's are submitted.
    const fn now(self) -> u32 {
        if let Gap::EarlyEnd { elapsed, .. } = self { elapsed } else { 0 }
    }

    /// The shortest limit that wins.
    fn needed(self) -> u32 {
        match self {
            Gap::LargerInput { runtimes: [a, b, c], percent } => a.max(b).max(c) * (100 + percent) / 100,
            Gap::EarlyEnd { elapsed, limit, .. } => limit - elapsed,
            Gap::TwoJobs { limits: [first, second], large_job: NODES } => first.max(second),
            Gap::TwoJobs { limits: [first, second], .. } => first.min(second),
        }
    }

    /// Whether the student's job has a runtime. Otherwise, it uses all the time that it gets.
    const fn must_finish(self) -> bool {
        matches!(self, Gap::LargerInput { .. })
    }

    fn length(self) -> u32 {
        self.solution()[0] + if self.must_finish() { LIMIT.step } else { 0 }
    }

    fn running_jobs(self) -> Vec<SmallJob> {
        let nodes = NODES - IDLE_NODES;
        match self {
            Gap::LargerInput { .. } => vec![SmallJob::new(0, nodes, self.length())],
            Gap::EarlyEnd { runtime, limit, .. } => {
                vec![SmallJob { limit, ..SmallJob::new(0, nodes, runtime) }]
            }
            Gap::TwoJobs { limits, .. } => limits.map(|limit| SmallJob::new(0, nodes / 2, limit)).into(),
        }
    }
}

impl Problem for Gap {
    fn handles(&self) -> &'static [Handle] {
        &[LIMIT]
    }

    fn facts(&self) -> Vec<(&'static str, String)> {
        match *self {
            Gap::LargerInput { runtimes: [a, b, c], percent } => vec![
                ("Past runtimes", format!("{a}, {b}, {c} min")),
                ("Today's input is larger by", format!("{percent}%")),
            ],
            Gap::EarlyEnd { elapsed, runtime, limit } => vec![
                ("Job 1 has run for", in_minutes(elapsed)),
                ("Its real runtime", in_minutes(runtime)),
                ("Its time limit", in_minutes(limit)),
            ],
            Gap::TwoJobs { limits, large_job } => vec![
                ("Job 1's time limit", in_minutes(limits[0])),
                ("Job 2's time limit", in_minutes(limits[1])),
                ("The large job needs", format!("{large_job} nodes")),
            ],
        }
    }

    fn task(&self) -> String {
        match self {
            Gap::LargerInput { .. } => "Your job's runtime is proportional to its input. The gap is tight, so ask for just enough to finish on a slow day.",
            Gap::EarlyEnd { .. } => "A large job needs every node, so it is waiting for job 1. Ask for the longest limit that still lets your job start now.",
            Gap::TwoJobs { .. } => "Jobs 1 and 2 just started on 2 nodes each, and a large job is next. Ask for the longest limit that lets you start now on the 2 idle nodes.",
        }
        .to_owned()
    }

    fn mistake(&self, [limit, _]: Positions) -> Option<&'static str> {
        let too_short = if self.must_finish() { TOO_SHORT } else { "left part of the gap unused" };
        first_mistake(&[(limit > self.length(), TOO_LONG), (limit < self.needed(), too_short)])
    }

    fn solution(&self) -> Positions {
        [self.needed().next_multiple_of(LIMIT.step), 0]
    }

    fn exact_solution(&self) -> Positions {
        [self.needed(), 0]
    }

    fn explanation(&self) -> String {
        let needed = self.needed();
        match *self {
            Gap::LargerInput { percent, .. } => format!(
                "The slowest run plus {percent}% is {needed} minutes, and the gap was {} minutes long.",
                self.length()
            ),
            Gap::EarlyEnd { elapsed, limit, .. } => format!(
                "The scheduler only knows job 1's limit, so it saw a gap of {limit} − {elapsed} = {needed} minutes."
            ),
            Gap::TwoJobs { large_job, .. } => format!(
                "Counting the idle ones, {large_job} nodes would be free after {needed} minutes, so the large job's reservation began then."
            ),
        }
    }

    fn plan(&self, [limit, _]: Positions) -> Picture {
        let (now, ends) = (self.now(), self.now() + self.length());
        let guide = |name: &str| Lane { is_guide: true, ..Lane::new(name, 2) };
        let reserved = ends..ends + LARGE_JOB_RUNS;
        let (mut lanes, mut nodes) = (Vec::new(), Vec::new());
        for (job, name) in self.running_jobs().into_iter().zip(JOB_NAMES) {
            let lane = guide(name).with(BarKind::Other, 0..job.runs, "Running");
            lanes.push(lane.with(BarKind::Waiting, job.runs..job.limit, "Unused limit"));
            nodes.push(NodeGroup::new(BarKind::Other, job.nodes, name));
        }
        nodes.push(NodeGroup::new(BarKind::Waiting, IDLE_NODES, "Idle"));
        lanes.extend([
            guide("Large job").with(BarKind::Waiting, now..ends, "Pending").with(
                BarKind::Given,
                reserved,
                "Reserved",
            ),
            Lane::new("Your job", 3)
                .with(BarKind::Planned, now..now + limit, "Requested")
                .with_handle(0, now),
            Lane::hidden("Result", 2),
        ]);
        let strip = Strip { guides: vec![now, ends], ..Strip::new("Time", SPAN, 60, in_minutes, lanes) };
        let goal = if self.must_finish() { "Finish on a slow day" } else { "Use the whole gap" };
        Picture::new(nodes, vec![strip], ["Your job waited", "min"], &["Start right away", goal])
    }

    fn run(&self, answer @ [limit, _]: Positions) -> Result<Picture, String> {
        let policy = Policy::named("easy-machine").map_err(|error| error.to_string())?;
        let (now, needed, mut jobs) = (self.now(), self.needed(), self.running_jobs());
        let large_job = if let Gap::TwoJobs { large_job, .. } = *self { large_job } else { NODES };
        let runs = if self.must_finish() { needed } else { limit };
        jobs.push(SmallJob::new(now, large_job, LARGE_JOB_RUNS));
        jobs.push(SmallJob { limit, ..SmallJob::new(now, IDLE_NODES, runs) });
        let own = &schedule(NODES, &policy, &jobs)?[jobs.len() - 1];
        let (start, end) = (minutes(own.start), minutes(own.end));
        let (waited, ran) = (start - now, end - start);

        let mut picture = self.plan(answer);
        let lane = picture.redraw(0, jobs.len());
        let (kind, label) =
            if ran < runs { (BarKind::Bad, "Timed out") } else { (BarKind::Yours, "Running") };
        lane.add(BarKind::Waiting, now..start, "Pending");
        lane.add(kind, start..end, label);
        picture.judge(0, waited == 0, if waited == 0 { "Backfilled" } else { "Not backfilled" });
        let used = if waited == 0 || self.must_finish() { ran } else { 0 };
        picture.judge(1, used >= needed, &format!("Ran for {used} of {needed} min"));
        picture.measure(waited == 0, &waited);
        picture.verdict = if waited > 0 {
            (
                format!("Your job had to wait for {waited} minutes."),
                "With this limit, it could have delayed the large job.",
            )
        } else if ran < runs {
            (format!("Your job timed out after {ran} minutes."), "How long would the slowest run take today?")
        } else if ran < needed {
            (
                "Your job started, but it could have run longer.".to_owned(),
                "When does the scheduler expect the large job to start?",
            )
        } else {
            ("Your job was backfilled, with the right limit.".to_owned(), "")
        };
        Ok(picture)
    }
}
