//! Finds the first decision that differs: a job that starts on one side, and has to wait on the other.

use switchyard_actions::baseline::visitor_acts;
use switchyard_actions::timeline::Timeline;
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::{Progress, World};

use crate::scenes::Run;

/// Starts that are this close are the same decision. Kubernetes takes a moment to bind each pod.
const TOLERANCE: SimDuration = SimDuration::from_secs(1);
/// The sides are compared this often.
const STRIDE: SimDuration = SimDuration::from_secs(600);
const EVENTS_PER_SLICE: u64 = 256;
/// The search gives up after this many slices, so that two equal sides don't keep the page busy.
const MOST_SLICES: u32 = 4_000;
/// At this speed, a timeline keeps hardly any checkpoints.
const SPEED: f64 = 1e7;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Divergence {
    pub at: SimTime,
    pub job: JobId,
    /// Whether the job starts on the main side.
    pub is_on_main: bool,
}

/// Plays copies of both sides from their start, so that it can also find a decision that lies ahead.
#[derive(Debug, Default)]
pub(super) struct Search {
    pub found: Option<Divergence>,
    /// The run, its branch and its number of interventions.
    course: Option<(u64, usize, usize)>,
    copies: Option<[Timeline; 2]>,
    /// All starts before this time are the same.
    checked: SimTime,
    slices: u32,
}

impl Search {
    /// Does one slice of work. Returns `false` if there was none.
    pub(super) fn advance(&mut self, run: Run<'_>) -> bool {
        let history = run.time.history();
        let course = Some((run.number, run.time.branch(), history.world().interventions().len()));
        if self.course != course {
            let copy = |time: &Timeline| {
                let mut copy = Timeline::new(time.history().start().clone());
                copy.repeat(visitor_acts(history.world(), &run.source.scenario));
                copy
            };
            let copies = run.twin.map(|twin| [run.time, twin.time()].map(copy));
            *self = Search { course, copies, checked: history.start().now(), ..Search::default() };
        }
        let Some(copies) = &mut self.copies else { return false };
        let until = self.checked + STRIDE;
        self.slices += 1;
        let mut is_over = self.slices >= MOST_SLICES;
        if copies
            .iter_mut()
            .all(|copy| copy.run_until(until + TOLERANCE, EVENTS_PER_SLICE, SPEED) == Progress::Reached)
        {
            let (main, twin) = (copies[0].world(), copies[1].world());
            let first = |(one, other, is_on_main)| {
                first_alone(one, other, self.checked, until).map(|(at, job)| Divergence {
                    at,
                    job,
                    is_on_main,
                })
            };
            self.found = [(main, twin, true), (twin, main, false)].into_iter().filter_map(first).min();
            self.checked = until;
            is_over |= self.found.is_some() || main.is_done() && twin.is_done();
        }
        self.copies.take_if(|_| is_over);
        true
    }
}

/// The first start in this period that the `other` world hasn't matched by then.
fn first_alone(one: &World, other: &World, from: SimTime, until: SimTime) -> Option<(SimTime, JobId)> {
    let (own, others) = (one.attempts(), other.attempts());
    let mut starts = (own.begun_before(from)..own.begun_before(until)).filter_map(|index| own.get(index));
    let start = starts.find(|start| {
        let mut earlier =
            (0..others.begun_before(start.from + TOLERANCE)).rev().filter_map(|index| others.get(index));
        !earlier.any(|other| (other.job, other.number) == (start.job, start.number))
    })?;
    Some((start.from, start.job))
}
