//! The event queue, ordered by time and then by insertion. An event can also be set to run last in its
//! instant.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use slab::Slab;
use switchyard_model::SimTime;

/// Pending events, earliest first. Simultaneous events keep their insertion order.
///
/// To make comparisons and moves cheap, the heap holds one integer per event. It packs the time, the "last"
/// flag, the sequence number and the slab index.
#[derive(Clone, Debug)]
pub(crate) struct EventQueue<T> {
    heap: BinaryHeap<Reverse<u128>>,
    things: Slab<T>,
    asked: u64,
}

/// The bits for the slab index, enough for more events than can be pending at once.
const PLACE_BITS: u32 = 26;
/// The flag for events that run last in their instant.
const LAST: u64 = 1 << 63;

impl<T> EventQueue<T> {
    pub(crate) fn new() -> Self {
        EventQueue { heap: BinaryHeap::new(), things: Slab::new(), asked: 0 }
    }

    pub(crate) fn push(&mut self, at: SimTime, what: T) {
        self.add(at, 0, what);
    }

    /// Schedules an event after all ordinary events at `at`, including those pushed later.
    pub(crate) fn push_last(&mut self, at: SimTime, what: T) {
        self.add(at, LAST, what);
    }

    fn add(&mut self, at: SimTime, last: u64, what: T) {
        let place = self.things.insert(what) as u64;
        debug_assert!(place >> PLACE_BITS == 0, "more things wait than can be told apart");
        let number = last | self.asked << PLACE_BITS | place;
        self.heap.push(Reverse(u128::from(at.as_micros()) << 64 | u128::from(number)));
        self.asked += 1;
    }

    /// The approximate size of the pending events.
    pub(crate) fn bytes(&self) -> usize {
        self.heap.len() * (size_of::<u128>() + size_of::<T>())
    }

    pub(crate) fn next_at(&self) -> Option<SimTime> {
        self.heap.peek().map(|next| moment(next.0))
    }

    pub(crate) fn pop(&mut self) -> Option<(SimTime, T)> {
        let Reverse(next) = self.heap.pop()?;
        let place = next as usize & ((1 << PLACE_BITS) - 1);
        Some((moment(next), self.things.try_remove(place)?))
    }
}

const fn moment(number: u128) -> SimTime {
    SimTime::from_micros((number >> 64) as u64)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn simultaneous_events_keep_their_insertion_order() {
        let mut queue = EventQueue::new();
        queue.push(SimTime::from_secs(2), 'c');
        queue.push(SimTime::from_secs(1), 'a');
        queue.push(SimTime::from_secs(1), 'b');
        assert_eq!(queue.next_at(), Some(SimTime::from_secs(1)));
        let order: String = std::iter::from_fn(|| queue.pop()).map(|(_, what)| what).collect();
        assert_eq!(order, "abc");
    }

    #[test]
    fn push_last_runs_after_other_events_at_the_same_time() {
        let mut queue = EventQueue::new();
        queue.push_last(SimTime::from_secs(1), 'y');
        queue.push_last(SimTime::from_secs(1), 'z');
        queue.push(SimTime::from_secs(2), 'c');
        queue.push(SimTime::from_secs(1), 'a');
        let order: String = std::iter::from_fn(|| queue.pop()).map(|(_, what)| what).collect();
        assert_eq!(order, "ayzc");
    }

    proptest! {
        /// Compares the queue with a sorted map. As in the world, no event is pushed into the past.
        #[test]
        fn the_queue_agrees_with_a_sorted_map(
            steps in prop::collection::vec((any::<bool>(), any::<bool>(), 0_u32..40, 0_u64..4), 0..400),
        ) {
            let mut queue = EventQueue::new();
            let mut sorted = BTreeMap::new();
            let mut now = 0;
            for (number, (pushes, comes_last, shift, low)) in steps.into_iter().enumerate() {
                if pushes {
                    let at = now + (low << shift >> 2);
                    sorted.insert((at, comes_last, number), number);
                    let add = if comes_last { EventQueue::push_last } else { EventQueue::push };
                    add(&mut queue, SimTime::from_micros(at), number);
                } else {
                    let expected = sorted.pop_first().map(|((at, ..), number)| (SimTime::from_micros(at), number));
                    let popped = queue.pop();
                    prop_assert_eq!(popped, expected);
                    now = popped.map_or(now, |(at, _)| at.as_micros());
                }
                let next = sorted.first_key_value().map(|((at, ..), _)| SimTime::from_micros(*at));
                prop_assert_eq!(queue.next_at(), next);
            }
        }
    }
}
