//! What is going to happen to each pod, in order of time.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{SimDuration, SimTime};

/// The default of `terminationGracePeriodSeconds`.
pub const DEFAULT_GRACE: SimDuration = SimDuration::from_secs(30);

/// What happens to a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// Its controller creates it.
    Created,
    /// It has ended by itself, and its resources are free.
    Finished,
    /// Its grace period is over, and its resources are free. Its controller may replace it.
    Terminated,
    /// A timer that the simulation set for something other than a pod, such as the next node failure.
    Timer,
}

#[derive(Clone, Copy, Debug)]
struct Plan {
    at: SimTime,
    event: Event,
    /// When the pod's containers exit. The scheduler may learn of that a little later, at `at`.
    exits: SimTime,
}

/// The next event of each pod. `K` identifies a pod, or a gang whose pods end together, and orders simultaneous events.
///
/// A key has at most one event, so planning a new one replaces the old one.
#[derive(Clone, Debug)]
pub struct Lifecycle<K> {
    plans: BTreeMap<K, Plan>,
    by_time: BTreeSet<(SimTime, K)>,
}

impl<K> Default for Lifecycle<K> {
    fn default() -> Self {
        Lifecycle { plans: BTreeMap::new(), by_time: BTreeSet::new() }
    }
}

impl<K: Copy + Ord> Lifecycle<K> {
    /// Plans a pod's creation.
    pub fn create_at(&mut self, key: K, at: SimTime) {
        self.plan(key, Plan { at, event: Event::Created, exits: at });
    }

    /// Plans the end of a running pod.
    pub fn finish_at(&mut self, key: K, at: SimTime) {
        self.finish_with_lag(key, at, at);
    }

    /// Plans the end of a pod that `exits` before the scheduler sees that its resources are `released`.
    pub fn finish_with_lag(&mut self, key: K, exits: SimTime, released: SimTime) {
        debug_assert!(exits <= released, "a pod's resources are released after it exits");
        self.plan(key, Plan { at: released, event: Event::Finished, exits });
    }

    /// Plans the end of a grace period, even if the pod would have finished sooner.
    pub fn terminate_at(&mut self, key: K, at: SimTime) {
        self.plan(key, Plan { at, event: Event::Terminated, exits: at });
    }

    /// Starts a pod's grace period, and returns when its resources will be free. Returns `None` if that changes nothing,
    /// because the pod has already exited or is already terminating.
    ///
    /// A victim that exits within its grace period leaves early, but doesn't count as finished. By default, the Job
    /// controller counts a pod as failed as soon as it is being deleted.
    pub fn evict(&mut self, key: K, now: SimTime, grace: SimDuration) -> Option<SimTime> {
        let released = match self.plans.get(&key).filter(|plan| plan.exits <= now + grace) {
            Some(plan) if plan.exits <= now || plan.event == Event::Terminated => return None,
            Some(plan) => plan.at,
            None => now + grace,
        };
        self.terminate_at(key, released);
        Some(released)
    }

    /// Plans an [`Event::Timer`].
    pub fn set_timer(&mut self, key: K, at: SimTime) {
        self.plan(key, Plan { at, event: Event::Timer, exits: at });
    }

    /// Forgets the event of this key, if it has one.
    pub fn cancel(&mut self, key: K) {
        if let Some(plan) = self.plans.remove(&key) {
            self.by_time.remove(&(plan.at, key));
        }
    }

    /// The keys that have an event, in ascending order.
    pub fn keys(&self) -> impl Iterator<Item = K> {
        self.plans.keys().copied()
    }

    /// When the next event happens.
    pub fn next_at(&self) -> Option<SimTime> {
        self.by_time.first().map(|(at, _)| *at)
    }

    /// Takes the next event.
    pub fn pop(&mut self) -> Option<(SimTime, K, Event)> {
        let (at, key) = self.by_time.pop_first()?;
        let plan = self.plans.remove(&key);
        debug_assert!(plan.is_some(), "both indexes have the same keys");
        Some((at, key, plan?.event))
    }

    fn plan(&mut self, key: K, plan: Plan) {
        if let Some(old) = self.plans.insert(key, plan) {
            self.by_time.remove(&(old.at, key));
        }
        self.by_time.insert((plan.at, key));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(secs: u64) -> SimTime {
        SimTime::from_secs(secs)
    }

    #[test]
    fn a_victim_that_exits_within_its_grace_period_leaves_early_but_is_not_finished() {
        let mut pods = Lifecycle::default();
        pods.finish_with_lag("short", at(120), at(121));
        pods.finish_with_lag("done", at(100), at(101));
        pods.finish_at("long", at(131));
        let evicted = ["done", "short", "long", "endless"].map(|pod| pods.evict(pod, at(100), DEFAULT_GRACE));
        assert_eq!(evicted, [None, Some(at(121)), Some(at(130)), Some(at(130))]);
        assert_eq!(
            pods.evict("long", at(110), DEFAULT_GRACE),
            None,
            "a second eviction doesn't extend the first"
        );
        let events: Vec<_> = std::iter::from_fn(|| pods.pop()).collect();
        assert_eq!(
            events,
            [
                (at(101), "done", Event::Finished),
                (at(121), "short", Event::Terminated),
                (at(130), "endless", Event::Terminated),
                (at(130), "long", Event::Terminated),
            ]
        );
    }

    #[test]
    fn a_canceled_event_never_happens() {
        let mut pods = Lifecycle::default();
        pods.create_at(1, at(5));
        pods.set_timer(2, at(9));
        pods.cancel(1);
        assert_eq!((pods.next_at(), pods.keys().collect::<Vec<_>>()), (Some(at(9)), vec![2]));
    }
}
