//! What was in use and what was pending at each moment of a trace, according to its recorded start times.

use switchyard_model::{Resources, SimDuration, SimTime};

/// The search for a blocked moment skips this many steps at a time where it can.
const BLOCK: usize = 128;

/// A job's recorded run.
#[derive(Clone, Copy, Debug)]
pub(super) struct PastRun {
    /// When the job could first have started.
    pub(super) eligible: SimTime,
    pub(super) start: SimTime,
    pub(super) end: SimTime,
    pub(super) request: Resources,
}

/// The state from `at` until the next step.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Step {
    pub(super) at: SimTime,
    pub(super) used: Resources,
    /// The resources that are out of service or reserved.
    pub(super) unavailable: Resources,
    pub(super) pending: u32,
}

/// Resources that were out of service or reserved.
#[derive(Clone, Copy, Debug)]
pub(super) struct Downtime {
    pub(super) from: SimTime,
    pub(super) until: SimTime,
    pub(super) resources: Resources,
}

/// The steps in order of time. Nothing is in use or pending in the last one.
pub(super) fn steps(runs: &[PastRun], downtime: &[Downtime]) -> Vec<Step> {
    // An event is a time and a number: three for each run, followed by two for each downtime.
    let mut events: Vec<(u64, usize)> = Vec::with_capacity(3 * runs.len() + 2 * downtime.len());
    // The eligible times are usually in order already, which saves the sort a third of its work if they stay together.
    for kind in 0..3 {
        let times = runs.iter().map(|run| [run.eligible, run.start, run.end][kind].as_micros());
        events.extend(times.zip((kind..).step_by(3)));
    }
    let of_downtime = downtime.iter().flat_map(|down| [down.from, down.until]);
    events.extend(of_downtime.map(SimTime::as_micros).zip(3 * runs.len()..));
    events.sort();

    let (mut steps, mut now) = (Vec::<Step>::with_capacity(events.len()), Step::default());
    for (micros, event) in events {
        match (runs.get(event / 3), event % 3) {
            (Some(_), 0) => now.pending += 1,
            (Some(run), 1) => (now.pending, now.used) = (now.pending - 1, now.used.plus(&run.request)),
            (Some(run), _) => now.used = now.used.minus(&run.request),
            (None, _) => {
                let event = event - 3 * runs.len();
                let resources = &downtime[event / 2].resources;
                let change = if event.is_multiple_of(2) { Resources::plus } else { Resources::minus };
                now.unavailable = change(&now.unavailable, resources);
            }
        }
        now.at = SimTime::from_micros(micros);
        steps.pop_if(|last| last.at == now.at);
        steps.push(now);
    }
    steps
}

/// The resources that were free over time.
pub(super) struct Free {
    times: Vec<SimTime>,
    amounts: Vec<Resources>,
    /// The minimum of each [`BLOCK`] amounts.
    minimums: Vec<Resources>,
}

impl Free {
    pub(super) fn new(steps: impl Iterator<Item = (SimTime, Resources)>) -> Free {
        let (times, amounts): (Vec<SimTime>, Vec<Resources>) = steps.unzip();
        let minimum = |block: &[Resources]| block.iter().fold(block[0], |least, free| least.min(free));
        Free { minimums: amounts.chunks(BLOCK).map(minimum).collect(), times, amounts }
    }

    /// The end of the last period of `length` in which `run` was pending although its request fit.
    pub(super) fn last_missed_chance(&self, run: &PastRun, length: SimDuration) -> Option<SimTime> {
        let mut end = run.start;
        while end.since(run.eligible) >= length {
            match self.first_blocked(&run.request, end - length, end) {
                // Any period that ends after that step began would overlap it too.
                Some(blocked) => end = blocked,
                None => return Some(end),
            }
        }
        None
    }

    /// The beginning of the first step between `from` and `until` in which `request` didn't fit.
    fn first_blocked(&self, request: &Resources, from: SimTime, until: SimTime) -> Option<SimTime> {
        let mut index = self.times.partition_point(|at| *at <= from).saturating_sub(1);
        while let Some(&at) = self.times.get(index).filter(|at| **at < until) {
            if index.is_multiple_of(BLOCK) && self.minimums[index / BLOCK].covers(request) {
                index += BLOCK;
            } else if self.amounts[index].covers(request) {
                index += 1;
            } else {
                return Some(at);
            }
        }
        None
    }
}
