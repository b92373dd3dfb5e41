//! Counting majorities. Knows nothing of terms, logs or roles.

use std::collections::BTreeMap;

use crate::message::PeerId;

/// Groups up to this size are counted without allocating, because this is a hot path for leaders.
const INLINE_VOTERS: usize = 9;

/// How many of `voters` make a majority.
pub(crate) fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

/// The greatest value that a majority of voters has reached, or `None` without voters.
///
/// The values are sorted on every call. Maintaining the order incrementally once let openraft's commit index
/// run ahead of its quorum (openraft #1802).
pub(crate) fn reached_by_majority<T: Ord + Copy>(
    voters: &[PeerId],
    value: impl Fn(PeerId) -> T,
) -> Option<T> {
    let (first, others) = voters.split_first()?;
    let mut few = [value(*first); INLINE_VOTERS];
    let mut many = Vec::new();
    let values = match few.get_mut(..voters.len()) {
        Some(values) => values,
        None => {
            many.resize(voters.len(), few[0]);
            &mut many
        }
    };
    for (place, voter) in values.iter_mut().skip(1).zip(others) {
        *place = value(*voter);
    }
    values.sort_unstable();
    values.get(voters.len() - majority(voters.len())).copied()
}

/// The outcome of an election so far.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// A majority said yes.
    Won,
    /// Too many voters refused for a majority to be possible.
    Lost,
    /// Not decided yet.
    Pending,
}

/// The outcome of an election among `voters`, given the replies so far. Other replies are ignored.
pub(crate) fn vote_result(voters: &[PeerId], votes: &BTreeMap<PeerId, bool>) -> Outcome {
    let count = |vote: bool| voters.iter().filter(|voter| votes.get(voter) == Some(&vote)).count();
    let needed = majority(voters.len());
    if count(true) >= needed {
        Outcome::Won
    } else if voters.len() - count(false) < needed {
        Outcome::Lost
    } else {
        Outcome::Pending
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn small_groups() {
        assert_eq!([1, 2, 2, 3, 3, 4, 4], [1, 2, 3, 4, 5, 6, 7].map(majority));
        let matched = |values: &[u64]| {
            let voters: Vec<PeerId> = (0..values.len() as u64).collect();
            reached_by_majority(&voters, |voter| values[usize::try_from(voter).expect("small")])
        };
        assert_eq!(matched(&[]), None);
        assert_eq!(matched(&[7]), Some(7));
        assert_eq!(matched(&[9, 4]), Some(4));
        assert_eq!(matched(&[9, 4, 6]), Some(6));
        assert_eq!(matched(&[9, 4, 6, 5]), Some(5));
        // openraft #1802: two of five are not a quorum, however far ahead they are.
        assert_eq!(matched(&[9, 8, 3, 2, 1]), Some(3));
    }

    proptest! {
        #[test]
        fn reached_by_majority_agrees_with_counting(values in prop::collection::vec(0u64..20, 1..9)) {
            let voters: Vec<PeerId> = (0..values.len() as u64).collect();
            let at = |voter: PeerId| values[usize::try_from(voter).expect("small")];
            let naive = (0..20u64).rev().find(|candidate| {
                values.iter().filter(|value| *value >= candidate).count() * 2 > values.len()
            });
            prop_assert_eq!(reached_by_majority(&voters, at), naive);
        }

        #[test]
        fn the_election_outcome_agrees_with_all_possible_remaining_votes(votes in prop::collection::vec(prop::option::of(any::<bool>()), 1..8)) {
            let voters: Vec<PeerId> = (0..votes.len() as u64).collect();
            let given: BTreeMap<PeerId, bool> = voters
                .iter()
                .zip(&votes)
                .filter_map(|(&voter, vote)| vote.map(|vote| (voter, vote)))
                .collect();
            let yes = votes.iter().filter(|vote| **vote == Some(true)).count();
            let open = votes.iter().filter(|vote| vote.is_none()).count();
            let expected = if yes * 2 > votes.len() {
                Outcome::Won
            } else if (yes + open) * 2 > votes.len() {
                Outcome::Pending
            } else {
                Outcome::Lost
            };
            prop_assert_eq!(vote_result(&voters, &given), expected);
        }

        #[test]
        fn votes_of_non_members_do_not_count(votes in prop::collection::btree_map(10u64..20, any::<bool>(), 0..9)) {
            prop_assert_eq!(vote_result(&[1, 2, 3], &votes), Outcome::Pending);
        }
    }
}
