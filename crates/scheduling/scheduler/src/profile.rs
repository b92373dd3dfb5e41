//! Free capacity over time, assuming that known jobs run as planned.

use std::fmt::Debug;
use std::ops::Range;

use switchyard_model::{Resources, SimDuration, SimTime};

/// A countable quantity: resources, or licenses of one kind.
pub(crate) trait Amount: Copy + Debug + Default + PartialEq {
    /// Whether there is at least `need` of everything.
    fn covers(&self, need: &Self) -> bool;
    fn plus(&self, other: &Self) -> Self;
    fn minus(&self, other: &Self) -> Self;
    /// The minimum of each component.
    fn least(&self, other: &Self) -> Self;
}

impl Amount for Resources {
    fn covers(&self, need: &Self) -> bool {
        self.covers(need)
    }

    fn plus(&self, other: &Self) -> Self {
        self.plus(other)
    }

    fn minus(&self, other: &Self) -> Self {
        self.minus(other)
    }

    fn least(&self, other: &Self) -> Self {
        self.min(other)
    }
}

impl Amount for u32 {
    fn covers(&self, need: &Self) -> bool {
        self >= need
    }

    fn plus(&self, other: &Self) -> Self {
        self.saturating_add(*other)
    }

    fn minus(&self, other: &Self) -> Self {
        self.saturating_sub(*other)
    }

    fn least(&self, other: &Self) -> Self {
        *self.min(other)
    }
}

/// The amount that is free from this time until the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Step<A> {
    at: SimTime,
    free: A,
}

/// Free capacity as a step function of time. The last step extends forever.
///
/// Intervals are half-open, so an allocation can begin at the moment that another ends.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Profile<A = Resources> {
    /// The steps in time order. Adjacent steps differ. Only the default profile has none.
    steps: Vec<Step<A>>,
}

impl<A: Amount> Profile<A> {
    /// A profile with `free` available from `from` onward.
    pub(crate) fn new(from: SimTime, free: A) -> Self {
        Profile { steps: vec![Step { at: from, free }] }
    }

    /// Drops the steps before `now`.
    pub(crate) fn forget_before(&mut self, now: SimTime) {
        let past = self.index(now);
        if let Some(step) = self.steps.get_mut(past) {
            step.at = step.at.max(now);
        }
        self.steps.drain(..past);
    }

    /// Reserves `amount` during [from, until).
    pub(crate) fn reserve(&mut self, from: SimTime, until: SimTime, amount: &A) {
        self.change(from, until, |free| {
            debug_assert!(free.covers(amount), "{amount:?} of {free:?} is to be held from {from} to {until}");
            free.minus(amount)
        });
    }

    /// Releases `amount` during [from, until).
    pub(crate) fn release(&mut self, from: SimTime, until: SimTime, amount: &A) {
        self.change(from, until, |free| free.plus(amount));
    }

    /// Moves a reservation of `amount` and `length` from `old` to the earlier time `new`.
    ///
    /// Releasing and reserving would shift all later steps up to four times, while this usually shifts none.
    /// `near` is a hint for the index of `new`. Returns the indexes of the steps that gained capacity.
    pub(crate) fn move_up(
        &mut self,
        (old, new): (SimTime, SimTime),
        near: usize,
        length: SimDuration,
        amount: &A,
        scratch: &mut Self,
    ) -> Range<usize> {
        let first = self.count_before(new, near);
        let mut last = first.checked_sub(1).and_then(|place| self.steps.get(place)).map(|step| step.free);
        let (mut next, mut free, changed) = (first, last.unwrap_or_default(), &mut scratch.steps);
        changed.clear();
        let mut copy = |from: SimTime, until: SimTime, change: Option<fn(&A, &A) -> A>| {
            if from >= until {
                return 0..0;
            }
            if let Some(step) = self.steps.get(next).filter(|step| step.at == from) {
                (free, next) = (step.free, next + 1);
            }
            let left = |free: A| change.map_or(free, |change| change(&free, amount));
            if last != Some(left(free)) {
                changed.push(Step { at: from, free: left(free) });
            }
            let begin = first + changed.len() - 1;
            let later = self.steps.get(next..).unwrap_or_default();
            let (within, _) = later.split_at(later.iter().take_while(|step| step.at < until).count());
            match change {
                _ if within.is_empty() => {}
                None => changed.extend_from_slice(within),
                Some(_) => {
                    changed.extend(within.iter().map(|step| Step { at: step.at, free: left(step.free) }));
                }
            }
            (free, next) = (within.last().map_or(free, |step| step.free), next + within.len());
            last = Some(left(free));
            begin..first + changed.len()
        };
        let (end, old_end) = (new + length, old + length);
        copy(new, end.min(old), Some(A::minus));
        copy(end.min(old), end.max(old), None);
        let gained = copy(end.max(old), old_end, Some(A::plus));
        copy(old_end, old_end + SimDuration::from_micros(1), None);
        match self.steps.get_mut(first..next).filter(|steps| steps.len() == changed.len()) {
            Some(steps) => steps.copy_from_slice(changed),
            None => drop(self.steps.splice(first..next, changed.iter().copied())),
        }
        gained
    }

    /// The minimum free amount of each resource during [from, until).
    pub(crate) fn least(&self, from: SimTime, until: SimTime) -> A {
        let begun = self.steps.iter().skip(self.index(from));
        let steps = begun.take_while(|step| step.at < until || step.at <= from);
        steps.map(|step| step.free).reduce(|a, b| a.least(&b)).unwrap_or_default()
    }

    /// The earliest moment from `from` on, and before `before`, at which `need` is free for `length`.
    ///
    /// `own` is the start of the job's existing reservation, or `SimTime::MAX`. Capacity isn't checked after that,
    /// since the job already holds it.
    pub(crate) fn earliest(
        &self,
        need: &A,
        length: SimDuration,
        from: SimTime,
        before: SimTime,
        own: SimTime,
    ) -> Option<SimTime> {
        let mut steps = self.steps.get(self.index(from)..)?.iter().peekable();
        loop {
            let first = steps.find(|step| step.at >= before || step.free.covers(need))?;
            let start = first.at.max(from);
            if start >= before {
                return None;
            }
            let end = own.min(start + length);
            while steps.next_if(|step| step.at < end && step.free.covers(need)).is_some() {}
            match steps.peek() {
                Some(step) if step.at < end => {}
                _ => return Some(start),
            }
        }
    }

    /// How many steps begin before `time`. It is fast if the result is close to `near`.
    pub(crate) fn count_before(&self, time: SimTime, near: usize) -> usize {
        const AROUND: usize = 4;
        let first = near.saturating_sub(AROUND);
        let around = self.steps.get(first..).and_then(<[_]>::first_chunk::<{ 2 * AROUND }>);
        match around.map(|steps| steps.iter().filter(|step| step.at < time).count()) {
            Some(count) if (1..2 * AROUND).contains(&count) => first + count,
            _ => self.steps.partition_point(|step| step.at < time),
        }
    }

    /// Since when `need` has been continuously free, looking back from the end of the first `steps` steps.
    pub(crate) fn free_since(&self, need: &A, steps: usize) -> Option<SimTime> {
        let before = self.steps.get(..steps)?;
        before.iter().rev().take_while(|step| step.free.covers(need)).last().map(|step| step.at)
    }

    /// The indexes of the steps that overlap [from, until).
    pub(crate) fn places(&self, from: SimTime, until: SimTime) -> Range<usize> {
        let first = self.index(from);
        first..first + self.steps.iter().skip(first).take_while(|step| step.at < until).count()
    }

    /// Calls `tell` for each maximal interval in which `need` is free and that has a `wanted` step in
    /// `places`.
    pub(crate) fn stretches(
        &self,
        need: &A,
        mut places: Range<usize>,
        wanted: impl Fn(&A) -> bool,
        mut tell: impl FnMut(SimTime, SimTime),
    ) {
        let covers = |step: &&Step<A>| step.free.covers(need);
        while let Some(place) = places.next() {
            let Some((before, [step, behind @ ..])) = self.steps.split_at_checked(place) else { return };
            if covers(&step) && wanted(&step.free) {
                let first = before.iter().rev().take_while(covers).last().unwrap_or(step);
                let more = behind.iter().take_while(covers).count();
                tell(first.at, behind.get(more).map_or(SimTime::MAX, |end| end.at));
                places.start += more;
            }
        }
    }

    /// The first time after `after` at which the free amount of any resource increases.
    pub(crate) fn next_rise(&self, after: SimTime) -> Option<SimTime> {
        let steps = self.steps.get(self.index(after)..)?;
        steps.array_windows().find(|[a, b]| !a.free.covers(&b.free)).map(|[_, b]| b.at)
    }

    /// The first moment in [from, until) at which `need` is not free.
    pub(crate) fn first_without(&self, need: &A, from: SimTime, until: SimTime) -> Option<SimTime> {
        let begun = self.steps.iter().skip(self.index(from)).take_while(|step| step.at < until);
        begun.filter(|step| !step.free.covers(need)).map(|step| step.at.max(from)).next()
    }

    /// The index of the step that contains `time`, or 0 if `time` precedes all steps.
    fn index(&self, time: SimTime) -> usize {
        self.steps.partition_point(|step| step.at <= time).saturating_sub(1)
    }

    fn change(&mut self, from: SimTime, until: SimTime, new: impl Fn(&A) -> A) {
        let from = self.steps.first().map_or(from, |first| from.max(first.at));
        if from >= until {
            return;
        }
        let Range { start: first, end: behind } = self.places(from, until);
        let begin = self.split(first, from);
        let mut end = behind + begin - first;
        if self.steps.get(end).map_or(SimTime::MAX, |step| step.at) > until {
            end = self.split(end.saturating_sub(1), until);
        }
        for step in self.steps.iter_mut().take(end).skip(begin) {
            step.free = new(&step.free);
        }
        self.join(end);
        self.join(begin);
    }

    /// The index of the step that begins at `time`, splitting step `index` to create it if needed.
    fn split(&mut self, index: usize, time: SimTime) -> usize {
        match self.steps.get(index) {
            Some(step) if step.at < time => {
                let free = step.free;
                self.steps.insert(index + 1, Step { at: time, free });
                index + 1
            }
            _ => index,
        }
    }

    /// Takes the step out if it is no different from the one before it.
    fn join(&mut self, index: usize) {
        let Some(before) = index.checked_sub(1).and_then(|before| self.steps.get(before)) else { return };
        if self.steps.get(index).is_some_and(|step| step.free == before.free) {
            self.steps.remove(index);
        }
    }
}

impl Profile {
    /// The most that is ever free, of each resource.
    pub(crate) fn most(&self) -> Resources {
        let most = |a: Resources, b: Resources| Resources {
            cpus: a.cpus.max(b.cpus),
            gpus: a.gpus.max(b.gpus),
            memory_mib: a.memory_mib.max(b.memory_mib),
        };
        self.steps.iter().map(|step| step.free).fold(Resources::default(), most)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const fn at(secs: u64) -> SimTime {
        SimTime::from_secs(secs)
    }

    const fn secs(secs: u64) -> SimDuration {
        SimDuration::from_secs(secs)
    }

    fn earliest(profile: &Profile, cpus: u32, length: u64, from: u64) -> Option<u64> {
        let found =
            profile.earliest(&Resources::cpus(cpus), secs(length), at(from), SimTime::MAX, SimTime::MAX);
        found.map(|found| found.as_micros() / 1_000_000)
    }

    /// 10 processors; 6 are held until 20, 5 from 30 to 40.
    fn profile() -> Profile {
        let mut profile = Profile::new(at(0), Resources::cpus(10));
        profile.reserve(at(0), at(20), &Resources::cpus(6));
        profile.reserve(at(30), at(40), &Resources::cpus(5));
        profile
    }

    #[test]
    fn the_earliest_slot_is_free_to_its_end() {
        let profile = profile();
        assert_eq!(earliest(&profile, 4, 1000, 3), Some(3));
        assert_eq!(earliest(&profile, 5, 1000, 0), Some(20));
        assert_eq!(earliest(&profile, 6, 10, 0), Some(20), "it ends when the other begins");
        assert_eq!(earliest(&profile, 6, 11, 0), Some(40));
        assert_eq!(earliest(&profile, 6, 5, 27), Some(40));
        assert_eq!(earliest(&profile, 11, 1, 0), None);
        let before = |before| profile.earliest(&Resources::cpus(6), secs(9), at(0), at(before), SimTime::MAX);
        assert_eq!((before(20), before(21)), (None, Some(at(20))));
        let own = profile.earliest(&Resources::cpus(6), secs(11), at(0), at(30), at(30));
        assert_eq!(own, Some(at(20)), "the reservation from 30 on is its own");
    }

    #[test]
    fn releasing_capacity_restores_the_profile() {
        let mut profile = profile();
        let before = profile.clone();
        profile.reserve(at(10), at(35), &Resources::cpus(3));
        assert_eq!(profile.least(at(0), at(100)), Resources::cpus(1));
        assert_eq!(profile.next_rise(at(20)), Some(at(35)));
        assert_eq!(profile.first_without(&Resources::cpus(6), at(20), at(31)), Some(at(30)));
        profile.release(at(10), at(35), &Resources::cpus(3));
        assert_eq!(profile, before);
        profile.forget_before(at(25));
        assert_eq!(profile.least(at(0), at(26)), Resources::cpus(10));
        profile.reserve(at(0), SimTime::MAX, &Resources::cpus(5));
        assert_eq!(profile.least(at(1 << 40), SimTime::MAX), Resources::cpus(5));
    }

    proptest! {
        /// Compares with a brute-force search over every second.
        #[test]
        fn the_first_second_that_fits(
            held in prop::collection::vec((0u64..40, 1u64..20, 0u32..4), 0..12),
            need in 0u32..20, length in 0u64..20, from in 0u64..60,
        ) {
            let mut profile = Profile::new(at(0), Resources::cpus(40));
            let mut free = [40u32; 200];
            for &(start, length, cpus) in &held {
                profile.reserve(at(start), at(start + length), &Resources::cpus(cpus));
                (start..start + length).for_each(|second| free[second as usize] -= cpus);
            }
            for &(start, length, cpus) in held.iter().filter(|(start, ..)| from < *start) {
                let (mut moved, mut expected, amount) = (profile.clone(), profile.clone(), Resources::cpus(cpus));
                moved.move_up((at(start), at(from)), 5, secs(length), &amount, &mut Profile::default());
                expected.release(at(start), at(start + length), &amount);
                expected.reserve(at(from), at(from + length), &amount);
                prop_assert_eq!(moved, expected);
            }
            let fits = |start: u64| (start..start + length.max(1)).all(|second| free[second as usize] >= need);
            let expected = (from..100).find(|&start| fits(start));
            prop_assert_eq!(earliest(&profile, need, length, from), expected);
            let least = (from..from + length.max(1)).map(|second| free[second as usize]).min();
            prop_assert_eq!(Some(profile.least(at(from), at(from + length)).cpus), least);
        }
    }
}
