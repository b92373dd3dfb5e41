//! Tracks new gaps in an aggregate timetable, so that jobs can find earlier slots without a full search.
//!
//! A job moves up into the free capacity just before its slot, or into a gap that fits all of it. No such gap
//! existed when it was last checked, so only new or enlarged gaps matter.

use std::ops::Range;

use switchyard_model::{Resources, SimDuration, SimTime};

use super::reservation_list::Booking;
use crate::profile::Profile;

/// A time interval in which the smallest job of a size class fit. Other jobs may have reserved some of it since.
#[derive(Clone, Copy, Debug)]
struct Gap {
    from: SimTime,
    until: SimTime,
    /// The length of the longest job that could fit.
    longest: SimDuration,
    /// Whether to keep the gap for the next walk through the queue, because some jobs won't check it in the current walk.
    is_new: bool,
}

/// The smallest request, largest request and latest reserved starts among the jobs of a size class.
#[derive(Clone, Copy, Debug)]
struct Bounds {
    least: Resources,
    most: Resources,
    /// For each time limit bucket (see `grade`), the latest reserved start among the jobs in that bucket or a shorter one.
    last_start: [SimTime; GRADES],
}

impl Bounds {
    /// Whether any job that is planned after this gap might be short enough to move into it.
    fn may_use(&self, from: SimTime, length: SimDuration) -> bool {
        self.last_start.get(grade(length)).is_some_and(|last| from < *last)
    }
}

const GRADES: usize = 64;

/// Buckets a length logarithmically, with four grades per doubling from about a minute up.
fn grade(length: SimDuration) -> usize {
    let units = (length.as_micros() >> 24) + 4;
    let doublings = units.ilog2() - 2;
    (4 * doublings as usize + (units >> doublings) as usize - 4).min(GRADES - 1)
}

/// A size class: the jobs whose CPU or GPU count, whichever is larger, rounds down to the same power of two.
#[derive(Clone, Debug, Default)]
struct Class {
    /// The bounds on the class's jobs, or `None` if it has no jobs.
    bounds: Option<Bounds>,
    /// The gaps that the class's jobs might use, longest first.
    gaps: Vec<Gap>,
}

/// The timetable gaps that opened during the current and previous walks through the queue, by job size class.
#[derive(Clone, Debug, Default)]
pub(super) struct Gaps {
    classes: Vec<Class>,
}

fn class_of(total: &Resources) -> usize {
    total.cpus.max(total.gpus).max(1).ilog2() as usize
}

impl Gaps {
    /// Starts a walk through the queue: drops old gaps, and recomputes each size class's bounds from `bookings`.
    pub(super) fn begin<'a>(&mut self, bookings: impl Iterator<Item = &'a Booking>) {
        for class in &mut self.classes {
            class.bounds = None;
            class.gaps.retain_mut(|gap| std::mem::take(&mut gap.is_new));
        }
        for booking in bookings {
            let (total, length, at) = (booking.who.request.total, booking.who.length(), booking.slot.at);
            let place = class_of(&total);
            if place >= self.classes.len() {
                self.classes.resize_with(place + 1, Class::default);
            }
            let Some(class) = self.classes.get_mut(place) else { continue };
            #[expect(clippy::unnecessary_lazy_evaluations, reason = "it would fill the array for every job")]
            let bounds = class.bounds.get_or_insert_with(|| Bounds {
                least: total,
                most: total,
                last_start: [SimTime::ZERO; GRADES],
            });
            if !total.covers(&bounds.least) || !bounds.most.covers(&total) {
                bounds.least = bounds.least.min(&total);
                bounds.most = bounds.most.plus(&total.minus(&bounds.most));
            }
            if let Some(last) = bounds.last_start.get_mut(grade(length)) {
                *last = at.max(*last);
            }
        }
        for bounds in self.classes.iter_mut().filter_map(|class| class.bounds.as_mut()) {
            let mut latest = SimTime::ZERO;
            for last in &mut bounds.last_start {
                latest = latest.max(*last);
                *last = latest;
            }
        }
    }

    /// Records the gaps opened by freeing `amount` (if known) at time `from`. `places` are the affected step indexes in `sums`.
    pub(super) fn opened(
        &mut self,
        sums: &Profile,
        from: SimTime,
        places: &Range<usize>,
        amount: Option<&Resources>,
    ) {
        for Class { bounds, gaps } in &mut self.classes {
            let Some(bounds) = bounds.as_ref().filter(|bounds| bounds.may_use(from, SimDuration::MAX)) else {
                continue;
            };
            let was_short =
                |free: &Resources| amount.is_none_or(|amount| !free.minus(amount).covers(&bounds.most));
            sums.stretches(&bounds.least, places.clone(), was_short, |from, until| {
                let longest = until.since(from);
                if bounds.may_use(from, longest) {
                    gaps.retain(|gap| gap.from < from || gap.until > until);
                    insert(gaps, Gap { from, until, longest, is_new: true });
                }
            });
        }
    }

    /// A job's earliest start, using only the tracked gaps. Its slot must have been the earliest at some point since the
    /// last walk through the queue began.
    pub(super) fn earliest(&mut self, sums: &Profile, booking: &Booking, now: SimTime) -> SimTime {
        let (need, length, own) = (&booking.who.request.total, booking.who.length(), booking.slot.at);
        let mut best = sums.free_since(need, booking.who.steps_before).unwrap_or(own).max(now);
        let Some(Class { bounds: Some(bounds), gaps }) = self.classes.get_mut(class_of(need)) else {
            return best;
        };
        let mut place = 0;
        while let Some(&gap) = gaps.get(place).filter(|gap| gap.longest >= length) {
            place += 1;
            if gap.from >= best {
                continue;
            }
            let mut longest = SimDuration::ZERO;
            sums.stretches(
                &bounds.least,
                sums.places(gap.from, gap.until),
                |_| true,
                |from, until| {
                    longest = longest.max(until.min(gap.until).since(from.max(gap.from)));
                },
            );
            if longest >= length {
                best =
                    sums.earliest(need, length, gap.from.max(now), best.min(gap.until), own).unwrap_or(best);
                continue;
            }
            place -= 1;
            gaps.remove(place);
            if bounds.may_use(gap.from, longest) {
                insert(gaps, Gap { longest, ..gap });
            }
        }
        best
    }
}

fn insert(gaps: &mut Vec<Gap>, gap: Gap) {
    gaps.insert(gaps.partition_point(|other| other.longest >= gap.longest), gap);
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use proptest::prelude::*;
    use switchyard_model::{FleetSpec, Job, JobId, JobSpec, Shape, Truth};

    use super::*;
    use crate::{Order, Policy, ReplayOptions, replay};

    proptest! {
        /// In tests, each walk checks every result against a search of the whole timetable.
        #[test]
        fn no_earlier_slot_is_missed(
            rows in prop::collection::vec((0u64..100, 0u64..60, 0u64..60, 1u32..=12, 0u8..4), 1..60),
            order in prop::sample::select(vec![Order::Fifo, Order::Shortest, Order::Wfp3]),
        ) {
            let job = |(id, &(submit, runtime, spare, tasks, kind)): (u64, &(u64, u64, u64, u32, u8))| {
                let per_task = Resources { cpus: u32::from(kind > 0), gpus: u32::from(kind == 0), memory_mib: 0 };
                let (submit, limit) = (SimTime::from_secs(10 * submit), SimDuration::from_secs(10 * (runtime + spare)));
                let spec = JobSpec::new(JobId(id), submit, limit, Shape::Tasks { tasks, per_task });
                Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(10 * runtime)) }
            };
            let jobs: Vec<Job> = (1..).zip(&rows).map(job).collect();
            let fleet = FleetSpec::uniform("case", 2, Resources { cpus: 10, gpus: 8, memory_mib: 0 }).build().unwrap();
            let policy = Policy { order, ..Policy::named("conservative").unwrap() };
            let run = replay(Arc::new(fleet), &jobs, &policy, ReplayOptions::default()).unwrap();
            prop_assert_eq!(run.spans.len(), jobs.len());
        }
    }
}
