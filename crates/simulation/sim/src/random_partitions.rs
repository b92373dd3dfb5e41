//! Random network faults for the fault search: the sides of a partition, and overlapping clogs.

use std::collections::BTreeSet;

use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use switchyard_model::{CollectTree, SharedSort, SimDuration, SimTime, Stream};

use crate::command::{Command, Intervention};
use crate::endpoint::Endpoint;
use crate::scenario_syntax::{End, Link};

/// How one side of a network partition is chosen at random.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Split {
    /// Picks the size uniformly, and then the endpoints.
    UniformSize,
    /// Flips a coin for each endpoint.
    PerEndpoint,
    /// Isolates a single endpoint.
    IsolateOne,
}

impl Split {
    /// Every method.
    pub const ALL: [Split; 3] = [Split::UniformSize, Split::PerEndpoint, Split::IsolateOne];

    /// Draws one side of a partition of `all`. With at least two endpoints, neither side is empty.
    pub fn side(self, all: &[Endpoint], chance: &mut Stream) -> BTreeSet<Endpoint> {
        let most = all.len().saturating_sub(1).max(1);
        let size = match self {
            Split::UniformSize => chance.random_range(1..=most),
            Split::PerEndpoint => all.iter().filter(|_| chance.random_bool(0.5)).count().clamp(1, most),
            Split::IsolateOne => 1,
        };
        shuffled(all, chance).into_iter().take(size).collect_tree()
    }
}

fn shuffled(all: &[Endpoint], chance: &mut Stream) -> Vec<Endpoint> {
    let mut all = all.to_vec();
    all.shuffle(chance);
    all
}

/// Clogs a random subset of `all` one by one within `span` after `start`, and unclogs them in a different order during
/// the next `span`.
pub fn swizzle(
    all: &[Endpoint],
    start: SimTime,
    span: SimDuration,
    chance: &mut Stream,
) -> Vec<Intervention> {
    let clogged = shuffled(all, chance);
    let clogged = &clogged[..chance.random_range(0..=all.len())];
    let mut moment =
        |from: SimTime| from + SimDuration::from_micros(chance.random_range(0..=span.as_micros()));
    let mut interventions: Vec<Intervention> = clogged
        .iter()
        .map(|endpoint| {
            let (at, ends) = (moment(start), moment(start + span));
            let on = Link { from: End::One(*endpoint), to: End::Everyone, both: true };
            Intervention { at, command: Command::Clog { on, lasts: ends.since(at) } }
        })
        .collect();
    interventions.shared_sort_by_key(|intervention| intervention.at);
    interventions
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use switchyard_model::{NodeId, stream};

    use super::*;

    #[test]
    fn a_partition_side_is_a_nonempty_proper_subset() {
        let all: Vec<_> = (0..4).map(|id| Endpoint::Node(NodeId(id))).collect();
        let mut chance = stream(1, "sides");
        for split in Split::ALL {
            let sizes: BTreeSet<_> = (0..200).map(|_| split.side(&all, &mut chance).len()).collect();
            let wanted = if split == Split::IsolateOne { 1..2 } else { 1..4 };
            assert!(sizes.into_iter().eq(wanted), "{split:?}");
        }
    }

    #[test]
    fn swizzled_clogs_begin_before_the_first_ends() {
        let all: Vec<_> = (0..6).map(|id| Endpoint::Node(NodeId(id))).collect();
        let (start, span) = (SimTime::from_secs(10), SimDuration::from_secs(5));
        let interventions = swizzle(&all, start, span, &mut stream(3, "swizzle"));
        assert!(!interventions.is_empty());
        for intervention in interventions {
            assert!((start..=start + span).contains(&intervention.at));
            assert_matches!(
                intervention.command,
                Command::Clog { lasts, .. } if intervention.at + lasts >= start + span
            );
        }
    }
}
