//! Faults of the network by chance, for whoever searches for trouble: which side a cut takes, and clogs that swizzle.

use std::collections::BTreeSet;

use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use switchyard_model::{SimDuration, SimTime, Stream};

use crate::command::{Command, Intervention};
use crate::endpoint::Endpoint;
use crate::scenario_syntax::{End, Link};

/// How the side of a cut is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Split {
    /// First how many, each number as likely as the others; then which.
    UniformSize,
    /// A coin for each.
    PerEndpoint,
    /// One alone.
    IsolateOne,
}

impl Split {
    /// All of them.
    pub const ALL: [Split; 3] = [Split::UniformSize, Split::PerEndpoint, Split::IsolateOne];

    /// One side of a cut through `all`: neither empty nor everyone, if there are two at least.
    pub fn side(self, all: &[Endpoint], chance: &mut Stream) -> BTreeSet<Endpoint> {
        let most = all.len().saturating_sub(1).max(1);
        let size = match self {
            Split::UniformSize => chance.random_range(1..=most),
            Split::PerEndpoint => all.iter().filter(|_| chance.random_bool(0.5)).count().clamp(1, most),
            Split::IsolateOne => 1,
        };
        shuffled(all, chance).into_iter().take(size).collect()
    }
}

fn shuffled(all: &[Endpoint], chance: &mut Stream) -> Vec<Endpoint> {
    let mut all = all.to_vec();
    all.shuffle(chance);
    all
}

/// Clogs a random part of `all` one after the other within `span` from `start`, and lets them go in another order within
/// the span after that.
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
    interventions.sort_by_key(|intervention| intervention.at);
    interventions
}

#[cfg(test)]
mod tests {
    use switchyard_model::{NodeId, stream};

    use super::*;

    #[test]
    fn a_side_is_never_empty_and_never_everyone() {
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
            assert!(
                matches!(intervention.command, Command::Clog { lasts, .. } if intervention.at + lasts >= start + span)
            );
        }
    }
}
