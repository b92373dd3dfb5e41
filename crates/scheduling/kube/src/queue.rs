//! The scheduling queue: active pods, pods in backoff, and unschedulable pods that wait for an event.
//!
//! The queue also keeps the scheduler's clock. Timers are processed lazily, on the next call. That gives the same order as
//! real timers, provided that the caller makes all attempts before a given time before it reports an event at that time.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

use switchyard_model::{SimDuration, SimTime};

use crate::filter::Rejections;
use crate::{PodId, Profile};

/// How often the real scheduler looks for pods whose backoff is over.
const BACKOFF_FLUSH_SECS: u32 = 1;
const UNSCHEDULABLE_FLUSH_SECS: u32 = 30;
/// This long after the last event, unschedulable pods are no longer retried, because the result would be the same.
const QUIET_SECS: u32 = 3600;

/// A queued pod. Pods are ordered as in the active queue: by priority, then by when they entered it. A pod enters again
/// after each failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Queued {
    /// The sort key: the inverted priority in the high bits, and a sequence number in the low bits.
    order: u128,
    pub(crate) pod: PodId,
    failures: u32,
}

#[derive(Clone, Copy, Debug)]
struct Failed {
    queued: Queued,
    at: SimTime,
    by: Rejections,
}

#[derive(Clone, Debug)]
pub(crate) struct Queue {
    profile: Profile,
    active: BinaryHeap<Reverse<Queued>>,
    /// The pods in backoff, each with the last moment of its backoff.
    backoff: BinaryHeap<Reverse<(SimTime, Queued)>>,
    /// The unschedulable pods, in the order in which they failed.
    unschedulable: VecDeque<Failed>,
    /// A failing attempt that is not over yet, and whether an event has woken its pod meanwhile.
    in_flight: Option<(Failed, bool)>,
    entries: u64,
    /// No attempt begins before this.
    free_at: SimTime,
    last_event: SimTime,
}

impl Queue {
    pub(crate) const fn new(profile: Profile) -> Queue {
        Queue {
            profile,
            active: BinaryHeap::new(),
            backoff: BinaryHeap::new(),
            unschedulable: VecDeque::new(),
            in_flight: None,
            entries: 0,
            free_at: SimTime::ZERO,
            last_event: SimTime::ZERO,
        }
    }

    pub(crate) fn add(&mut self, pod: PodId, priority: i32, now: SimTime) {
        self.note_event(now);
        let rank = u128::from(i32::MAX.abs_diff(priority));
        let queued = self.entered(Queued { order: rank << 64, pod, failures: 0 });
        self.active.push(Reverse(queued));
    }

    pub(crate) fn remove(&mut self, pod: PodId) {
        self.active.retain(|Reverse(queued)| queued.pod != pod);
        self.backoff.retain(|Reverse((_, queued))| queued.pod != pod);
        self.unschedulable.retain(|failed| failed.queued.pod != pod);
        self.in_flight.take_if(|(failed, _)| failed.queued.pod == pod);
    }

    /// Handles a cluster event by requeuing the unschedulable pods that it may help.
    pub(crate) fn wake(&mut self, now: SimTime, may_help: &dyn Fn(PodId, Rejections) -> bool) {
        self.note_event(now);
        if let Some((failed, woken)) = &mut self.in_flight {
            *woken |= may_help(failed.queued.pod, failed.by);
        }
        for _ in 0..self.unschedulable.len() {
            match self.unschedulable.pop_front() {
                Some(failed) if may_help(failed.queued.pod, failed.by) => self.requeue(failed, now),
                failed => self.unschedulable.extend(failed),
            }
        }
    }

    /// The next pod to try and the moment of that attempt, if it is before `limit`. [`Queue::succeed`] or [`Queue::fail`] must follow.
    pub(crate) fn pop_before(&mut self, limit: SimTime) -> Option<(SimTime, Queued)> {
        let mut at = self.free_at;
        while at < limit {
            self.catch_up(at);
            let mut next = self.active.pop().map(|Reverse(queued)| queued);
            if next.is_none() && self.profile.pops_from_backoff {
                next = self.backoff.pop().map(|Reverse((_, queued))| queued);
            }
            if let Some(queued) = next {
                return Some((at, queued));
            }
            let backoff_flush =
                self.backoff.peek().map(|Reverse((last, _))| self.tick_after(*last, BACKOFF_FLUSH_SECS));
            at = backoff_flush.into_iter().chain(self.next_pool_flush()).min()?;
        }
        None
    }

    /// The earliest moment of the next attempt.
    pub(crate) const fn free_at(&self) -> SimTime {
        self.free_at
    }

    pub(crate) fn succeed(&mut self, at: SimTime) {
        self.free_at = at + self.profile.attempt_time(true);
    }

    pub(crate) fn fail(&mut self, at: SimTime, queued: Queued, by: Rejections) {
        self.free_at = at + self.profile.attempt_time(false);
        let queued = Queued { failures: queued.failures.saturating_add(1), ..queued };
        self.in_flight = Some((Failed { queued, at: self.free_at, by }, false));
    }

    fn entered(&mut self, queued: Queued) -> Queued {
        self.entries += 1;
        Queued { order: queued.order >> 64 << 64 | u128::from(self.entries), ..queued }
    }

    fn note_event(&mut self, now: SimTime) {
        self.catch_up(now);
        (self.last_event, self.free_at) = (now, self.free_at.max(now));
    }

    /// Ends the attempt in flight, and does what the timers have done by `now`.
    fn catch_up(&mut self, now: SimTime) {
        if let Some((mut failed, woken)) = self.in_flight.take_if(|(failed, _)| failed.at <= now) {
            failed.queued = self.entered(failed.queued);
            if woken { self.requeue(failed, failed.at) } else { self.unschedulable.push_back(failed) }
        }
        while let Some(at) = self.unschedulable.front().and_then(|first| self.pool_flush_of(first, now))
            && let Some(failed) = self.unschedulable.pop_front()
        {
            self.requeue(failed, at);
        }
        while let Some(&Reverse((last, queued))) = self.backoff.peek()
            && last < now
            && self.tick_after(last, BACKOFF_FLUSH_SECS) <= now
        {
            self.backoff.pop();
            self.active.push(Reverse(queued));
        }
    }

    fn requeue(&mut self, failed: Failed, now: SimTime) {
        let Profile { initial_backoff_secs, max_backoff_secs, pops_from_backoff, .. } = self.profile;
        let secs = initial_backoff_secs.saturating_mul(1 << failed.queued.failures.saturating_sub(1).min(30));
        let mut end = failed.at + self.profile.seconds(secs.min(max_backoff_secs));
        if pops_from_backoff && now < end + self.profile.seconds(BACKOFF_FLUSH_SECS) {
            // Pods whose backoff ends within the same second are ordered like active ones, and stay to the end of that second.
            end = self.tick_after(end, BACKOFF_FLUSH_SECS);
        }
        match now < end {
            true => self.backoff.push(Reverse((end - SimDuration::from_micros(1), failed.queued))),
            false => self.active.push(Reverse(failed.queued)),
        }
    }

    fn next_pool_flush(&self) -> Option<SimTime> {
        self.pool_flush_of(self.unschedulable.front()?, SimTime::MAX)
    }

    /// When the periodic flush retries an unschedulable pod, or `None` if that is after `latest`.
    fn pool_flush_of(&self, failed: &Failed, latest: SimTime) -> Option<SimTime> {
        let patience = self.profile.seconds(self.profile.max_unschedulable_secs);
        let due = Some(failed.at + patience).filter(|due| *due < latest)?;
        let quiet = self.last_event + patience + self.profile.seconds(QUIET_SECS);
        Some(self.tick_after(due, UNSCHEDULABLE_FLUSH_SECS)).filter(|at| *at <= latest.min(quiet))
    }

    /// The first tick of a timer after a moment.
    fn tick_after(&self, at: SimTime, period_secs: u32) -> SimTime {
        let period = self.profile.seconds(period_secs).as_micros();
        SimTime::from_micros((at.as_micros() / period + 1).saturating_mul(period))
    }
}
