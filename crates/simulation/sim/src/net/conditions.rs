//! Link conditions: latency, jitter, loss, duplication, reordering, capacity and clogs.

use std::collections::BTreeMap;

use rand::Rng as _;
use rand::rngs::Xoshiro128PlusPlus;
use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;

/// 100%, in millionths.
const ALL_PPM: u64 = 1_000_000;
/// The upper bound on a latency or clog duration: one day.
const DAY_MICROS: u64 = 86_400_000_000;

/// What can be set about a link. In a scenario file: `loss_ppm`, and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum LinkParameter {
    /// The minimum latency of a message, in microseconds.
    LatencyMicros,
    /// The maximum extra latency, in microseconds. Each message draws it uniformly.
    JitterMicros,
    /// Share of messages in the heavy tail, in millionths.
    TailPpm,
    /// The minimum extra latency of a message in the heavy tail, in microseconds. One in `k` of them takes `k` times as
    /// long, up to 1,000 times.
    TailMicros,
    /// Share of messages lost, in millionths.
    LossPpm,
    /// Share of messages that arrive twice, in millionths.
    DuplicatePpm,
    /// The maximum delay of a duplicate after the original, in microseconds.
    ReplayMicros,
    /// Share of messages that may overtake those sent before them, in millionths.
    ReorderPpm,
    /// The maximum number of messages in flight on a link. Further messages are dropped. 0 means no limit.
    Capacity,
    /// The probability that a message triggers a clog of its link, in millionths.
    ClogPpm,
    /// The maximum duration of a clog, in microseconds. A clogged link delays all messages until the clog ends.
    ClogMicros,
}

/// The state of all parameters of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkConditions([u64; 11]);

/// The random draws for one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct DeliveryOutcome {
    pub lost: bool,
    pub takes: SimDuration,
    /// The extra delay of a duplicate, if there is one.
    pub again: Option<SimDuration>,
    pub may_overtake: bool,
    pub clogs_for: Option<SimDuration>,
}

/// Maps a random word uniformly to `0..below`.
fn even(word: u32, below: u64) -> u64 {
    // The result is less than `below`, so it fits in 64 bits.
    ((u128::from(word) * u128::from(below)) >> 32) as u64
}

impl LinkConditions {
    pub(crate) const fn new(parameters: [u64; 11]) -> Self {
        LinkConditions(parameters)
    }

    /// The value of a parameter.
    pub const fn get(&self, parameter: LinkParameter) -> u64 {
        self.0[parameter as usize]
    }

    /// The same conditions with the parameters in `set` replaced.
    #[must_use]
    pub fn with(mut self, set: &BTreeMap<LinkParameter, u64>) -> Self {
        for (parameter, value) in set {
            self.0[*parameter as usize] = *value;
        }
        self
    }

    /// A phrase that describes the first invalid parameter, if any.
    pub fn problem(&self) -> Option<&'static str> {
        use LinkParameter::*;
        let share = |parameter| self.get(parameter) > ALL_PPM;
        let long = |parameter| self.get(parameter) > DAY_MICROS;
        if [TailPpm, LossPpm, DuplicatePpm, ReorderPpm, ClogPpm].into_iter().any(share) {
            Some("a per-message probability is above 1000000 ppm (100%)")
        } else if [LatencyMicros, JitterMicros, TailMicros, ReplayMicros, ClogMicros].into_iter().any(long) {
            Some("a network delay is longer than a day")
        } else if self.get(Capacity) > u64::from(u32::MAX) {
            Some("the capacity is too large; use 0 for an unlimited link")
        } else {
            None
        }
    }

    /// Makes the random draws for one message. Their number never depends on the parameters, so changing one doesn't
    /// affect the others.
    pub(super) fn roll(&self, chance: &mut Xoshiro128PlusPlus) -> DeliveryOutcome {
        use LinkParameter::*;
        let [lost, jitter, tail, stretch, doubled, later, overtake, clog, length] =
            std::array::from_fn(|_| chance.next_u32());
        let hit = |word, parameter| even(word, ALL_PPM) < self.get(parameter);
        let mut takes = self.get(LatencyMicros) + even(jitter, self.get(JitterMicros) + 1);
        if hit(tail, TailPpm) {
            takes += self.get(TailMicros) * 1_000 / (1 + even(stretch, 1_000));
        }
        let up_to = |word, parameter| SimDuration::from_micros(1 + even(word, self.get(parameter)));
        DeliveryOutcome {
            lost: hit(lost, LossPpm),
            takes: SimDuration::from_micros(takes),
            again: hit(doubled, DuplicatePpm).then(|| up_to(later, ReplayMicros)),
            may_overtake: hit(overtake, ReorderPpm),
            clogs_for: hit(clog, ClogPpm).then(|| up_to(length, ClogMicros)),
        }
    }
}

#[cfg(test)]
mod tests {
    use rand::SeedableRng as _;

    use super::*;
    use crate::timing::Timing;

    fn rolls(set: &[(LinkParameter, u64)]) -> Vec<DeliveryOutcome> {
        let conditions = Timing::default().conditions().with(&set.iter().copied().collect());
        let mut chance = Xoshiro128PlusPlus::seed_from_u64(7);
        (0..10_000).map(|_| conditions.roll(&mut chance)).collect()
    }

    #[test]
    fn each_link_parameter_affects_only_its_own_outcome() {
        let usual = rolls(&[]);
        assert!(
            usual
                .iter()
                .all(|delivery| !delivery.lost && delivery.again.is_none() && delivery.clogs_for.is_none())
        );
        let lossy = rolls(&[(LinkParameter::LossPpm, 300_000)]);
        let lost = lossy.iter().filter(|delivery| delivery.lost).count();
        assert!((2_800..3_200).contains(&lost), "{lost} of 10,000 lost at 30 %");
        let rest = |fates: &[DeliveryOutcome]| {
            fates.iter().map(|delivery| DeliveryOutcome { lost: false, ..*delivery }).collect::<Vec<_>>()
        };
        assert_eq!(rest(&usual), rest(&lossy));
        let doubled = rolls(&[(LinkParameter::DuplicatePpm, 500_000), (LinkParameter::ReplayMicros, 1_000)]);
        let again: Vec<_> = doubled.iter().filter_map(|delivery| delivery.again).collect();
        assert!((4_800..5_200).contains(&again.len()));
        assert!(again.iter().all(|later| (1..=1_000).contains(&later.as_micros())));
    }

    #[test]
    fn the_tail_is_heavy() {
        let tail = rolls(&[(LinkParameter::TailPpm, 1_000_000), (LinkParameter::TailMicros, 10_000)]);
        let longer = |than: u64| {
            tail.iter().filter(|delivery| delivery.takes.as_micros() > than * 10_000 + 3_000).count()
        };
        // One message in k has at least k times the latency.
        assert!((4_700..5_300).contains(&longer(2)), "{}", longer(2));
        assert!((70..130).contains(&longer(100)), "{}", longer(100));
    }
}
