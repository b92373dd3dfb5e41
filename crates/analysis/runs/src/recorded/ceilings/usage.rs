//! Follows what groups of jobs held over time.

use std::collections::BTreeMap;

use switchyard_model::{JobSpec, Shape, SimDuration, SimTime};

use super::{Capped, Scope};

/// A real scheduler may take this long to notice that a job has ended.
const SCHEDULING_DELAY: SimDuration = SimDuration::from_secs(120);
/// Rounded timestamps can make consecutive jobs overlap for a moment, which doesn't count as a peak.
const ROUNDING: SimDuration = SimDuration::from_secs(2);
const CACHED_NAMES: usize = 1024;

/// Indexed by [`Capped`].
pub(super) type Amounts = [u64; Capped::ALL.len()];

/// The starts and ends of some jobs, which are numbered in the order given.
pub(super) struct Timeline {
    /// The start and end events, each with its time in microseconds and its job number.
    /// Starts add the job count to that number, so that ends sort first.
    events: Vec<(u64, usize)>,
    pub(super) requests: Vec<Amounts>,
}

/// What each group of a [`Timeline`] held.
pub(super) struct Usage {
    /// Each group's peak usage.
    pub(super) peaks: Vec<Amounts>,
    /// For each job, what its group held just before the job ended.
    pub(super) before_end: Vec<Amounts>,
    /// Pairs of a job that ended and the first job of its group that started right afterward.
    pub(super) handovers: Vec<(usize, usize)>,
}

/// Jobs that are grouped by name.
pub(super) struct Grouping<'a> {
    /// For each group, the QOS or partition to which it is confined, and its own name.
    pub(super) names: Vec<(&'a str, &'a str)>,
    pub(super) group_of: Vec<usize>,
    pub(super) usage: Usage,
}

impl<'a> Grouping<'a> {
    pub(super) fn of(
        specs: &[&'a JobSpec],
        timeline: &Timeline,
        per: Option<Scope>,
        within: Option<Scope>,
    ) -> Self {
        let (mut numbers, mut names) = (BTreeMap::new(), Vec::new());
        // Searching the map for every job would take longer than everything else here.
        let mut cached = [0; CACHED_NAMES];
        let number = |job: &&'a JobSpec| {
            let name = (within.map(|scope| scope.of(job)), per.map(|scope| scope.of(job)));
            let number = &mut cached[name.1.map_or(0, cache_slot)];
            if names.get(*number) != Some(&name) {
                *number = *numbers.entry(name).or_insert_with(|| {
                    names.push(name);
                    names.len() - 1
                });
            }
            *number
        };
        let group_of: Vec<usize> = specs.iter().map(number).collect();
        let names = names.iter().map(|(outer, own)| (outer.unwrap_or(""), own.unwrap_or(""))).collect();
        Grouping { names, usage: timeline.usage(&group_of), group_of }
    }
}

fn cache_slot(name: &str) -> usize {
    name.bytes().fold(0, |slot, byte| (31 * slot + usize::from(byte)) % CACHED_NAMES)
}

#[derive(Clone, Copy, Default)]
struct Group {
    held: Amounts,
    /// When `held` last changed, and what it was until then.
    changed_at: SimTime,
    before: Amounts,
    /// A recent end that no start has followed yet.
    ended: Option<(SimTime, usize)>,
}

fn request(job: &JobSpec) -> Amounts {
    let total = job.shape.total();
    let nodes = if let Shape::Nodes { nodes, .. } = job.shape { nodes } else { 0 };
    // The memory is clamped so that sums can't overflow.
    [total.gpus.into(), 1, total.cpus.into(), nodes.into(), total.memory_mib.min(u32::MAX.into())]
}

impl Timeline {
    pub(super) fn of(runs: &[(&JobSpec, SimTime, SimTime)]) -> Timeline {
        let mut events = Vec::with_capacity(2 * runs.len());
        let lasting = || runs.iter().enumerate().filter(|(_, (_, start, end))| start < end);
        events.extend(lasting().map(|(job, (_, _, end))| (end.as_micros(), job)));
        events.extend(lasting().map(|(job, (_, start, _))| (start.as_micros(), runs.len() + job)));
        events.sort_by_key(|&(micros, _)| micros);
        Timeline { events, requests: runs.iter().map(|(job, ..)| request(job)).collect() }
    }

    /// `group_of` has the number of each job's group.
    pub(super) fn usage(&self, group_of: &[usize]) -> Usage {
        let (jobs, count) = (self.requests.len(), group_of.iter().max().map_or(0, |last| last + 1));
        let mut groups = vec![Group::default(); count];
        let mut usage = Usage {
            peaks: vec![Amounts::default(); count],
            before_end: vec![Amounts::default(); jobs],
            handovers: Vec::new(),
        };
        for (&group, request) in group_of.iter().zip(&self.requests) {
            raise(&mut usage.peaks[group], request);
        }
        for &(micros, event) in &self.events {
            let (now, job) = (SimTime::from_micros(micros), event.checked_sub(jobs).unwrap_or(event));
            let group = &mut groups[group_of[job]];
            if now.since(group.changed_at) > ROUNDING {
                raise(&mut usage.peaks[group_of[job]], &group.held);
            }
            if now > group.changed_at {
                (group.changed_at, group.before) = (now, group.held);
            }
            group.ended.take_if(|(at, _)| now.since(*at) > SCHEDULING_DELAY);
            let own = &self.requests[job];
            if event < jobs {
                (0..own.len()).for_each(|resource| group.held[resource] -= own[resource]);
                usage.before_end[job] = group.before;
                group.ended.get_or_insert((now, job));
            } else {
                (0..own.len()).for_each(|resource| group.held[resource] += own[resource]);
                usage.handovers.extend(group.ended.take().map(|(_, ended)| (ended, job)));
            }
        }
        usage
    }

    /// How many times each group goes above its entry in `peaks`.
    pub(super) fn times_above(&self, group_of: &[usize], peaks: &[Amounts]) -> Vec<Amounts> {
        let (mut held, mut times) =
            (vec![Amounts::default(); peaks.len()], vec![Amounts::default(); peaks.len()]);
        for &(_, event) in &self.events {
            let job = event.checked_sub(self.requests.len()).unwrap_or(event);
            let group = group_of[job];
            for (resource, own) in self.requests[job].into_iter().enumerate() {
                let (before, peak) = (held[group][resource], peaks[group][resource]);
                let after = if event == job { before - own } else { before + own };
                times[group][resource] += u64::from(before <= peak && after > peak);
                held[group][resource] = after;
            }
        }
        times
    }
}

fn raise(peak: &mut Amounts, amounts: &Amounts) {
    // This crate is optimized for size, which makes `zip` much slower than indexing.
    for resource in 0..peak.len() {
        peak[resource] = peak[resource].max(amounts[resource]);
    }
}
