//! The members of the group, and what counts as a quorum. All counting of votes, acknowledgments and heartbeat replies goes
//! through this module, so that none of it can miss half of a joint configuration.

use std::collections::BTreeMap;

use crate::error::ChangeError;
use crate::message::PeerId;
use crate::quorum::{self, Outcome};

/// The members of the group. Each list is in ascending order. During a change, a replica can be in two of them.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Membership {
    /// The replicas whose votes and acknowledgments count toward a quorum.
    pub voters: Vec<PeerId>,
    /// During a change of voters, the previous voters, of which a majority is also required (joint consensus, Raft thesis,
    /// section 4.3). Otherwise, this is empty.
    pub outgoing: Vec<PeerId>,
    /// The replicas that receive the log but don't count toward a quorum.
    pub learners: Vec<PeerId>,
}

/// A change to one member of the group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum MemberChange {
    /// Adds a voter, or promotes a learner. A new voter can delay commits until it has caught up, so add it as a learner
    /// first.
    Voter(PeerId),
    /// Adds a learner, or demotes a voter.
    Learner(PeerId),
    /// Removes a member.
    Remove(PeerId),
}

impl Membership {
    /// A group of these voters.
    pub(crate) fn of_voters(mut voters: Vec<PeerId>) -> Self {
        voters.sort_unstable();
        Self { voters, ..Self::default() }
    }

    /// Whether this replica is a voter, in either half of a joint configuration.
    #[must_use]
    pub fn is_voter(&self, id: PeerId) -> bool {
        self.voters.binary_search(&id).is_ok() || self.outgoing.binary_search(&id).is_ok()
    }

    /// All voters and learners, in ascending order and without duplicates.
    #[must_use]
    pub fn everyone(&self) -> Vec<PeerId> {
        let mut everyone = [&self.voters[..], &self.outgoing, &self.learners].concat();
        everyone.sort_unstable();
        everyone.dedup();
        everyone
    }

    /// Whether this is a joint configuration.
    #[must_use]
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// The group after these changes, joint if its voters change.
    pub(crate) fn changed(&self, changes: &[MemberChange]) -> Result<Self, ChangeError> {
        let mut next = self.clone();
        for &change in changes {
            let (MemberChange::Voter(id) | MemberChange::Learner(id) | MemberChange::Remove(id)) = change;
            let before = next.voters.len() + next.learners.len();
            next.voters.retain(|&voter| voter != id);
            next.learners.retain(|&learner| learner != id);
            match change {
                MemberChange::Voter(_) => next.voters.push(id),
                MemberChange::Learner(_) => next.learners.push(id),
                MemberChange::Remove(_) if before == next.voters.len() + next.learners.len() => {
                    return Err(ChangeError::UnknownMember { id });
                }
                MemberChange::Remove(_) => {}
            }
        }
        next.voters.sort_unstable();
        next.learners.sort_unstable();
        if next.voters.is_empty() {
            return Err(ChangeError::NoVoters);
        }
        if next == *self {
            return Err(ChangeError::NothingToChange);
        }
        if next.voters != self.voters {
            next.outgoing.clone_from(&self.voters);
        }
        Ok(next)
    }

    /// The configuration that follows this joint one.
    pub(crate) fn without_outgoing(&self) -> Self {
        Self { outgoing: Vec::new(), ..self.clone() }
    }

    /// Whether this replica is a quorum by itself.
    pub(crate) fn is_alone(&self, id: PeerId) -> bool {
        self.voters == [id] && (self.outgoing.is_empty() || self.outgoing == [id])
    }

    /// Whether the voters for which `agrees` is true form a majority. A joint configuration needs a majority of both halves.
    pub fn has_quorum(&self, agrees: impl Fn(PeerId) -> bool) -> bool {
        self.reached_by_quorum(agrees) == Some(true)
    }

    /// The greatest value that a quorum has reached: in a joint configuration a majority of either half. `None` without voters.
    pub(crate) fn reached_by_quorum<T: Ord + Copy>(&self, value: impl Fn(PeerId) -> T) -> Option<T> {
        let reached = quorum::reached_by_majority(&self.voters, &value)?;
        let outgoing = quorum::reached_by_majority(&self.outgoing, &value);
        Some(outgoing.map_or(reached, |outgoing| reached.min(outgoing)))
    }

    /// The outcome of an election, given the replies so far. Replies from non-voters are ignored.
    pub(crate) fn vote_result(&self, votes: &BTreeMap<PeerId, bool>) -> Outcome {
        let outcome = quorum::vote_result(&self.voters, votes);
        if self.outgoing.is_empty() {
            return outcome;
        }
        match (outcome, quorum::vote_result(&self.outgoing, votes)) {
            (Outcome::Won, Outcome::Won) => Outcome::Won,
            (Outcome::Lost, _) | (_, Outcome::Lost) => Outcome::Lost,
            _ => Outcome::Pending,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn joint() -> Membership {
        Membership { voters: vec![3, 4, 5], outgoing: vec![1, 2, 3], learners: vec![1, 7] }
    }

    #[test]
    fn joint_consensus_counts_both_voter_sets() {
        let reached = |values: [u64; 5]| {
            joint().reached_by_quorum(|voter| {
                usize::try_from(voter - 1).ok().and_then(|at| values.get(at).copied())
            })
        };
        assert_eq!(reached([9, 9, 9, 1, 2]), Some(Some(2)));
        assert_eq!(reached([1, 2, 9, 9, 9]), Some(Some(2)));
        assert_eq!(reached([8, 1, 8, 7, 1]), Some(Some(7)));
        assert_eq!(Membership::default().reached_by_quorum(|_| 1), None);
    }

    #[test]
    fn a_joint_election_needs_both_majorities() {
        let vote_result = |yes: &[PeerId], no: &[PeerId]| {
            let votes = yes.iter().map(|&id| (id, true)).chain(no.iter().map(|&id| (id, false)));
            joint().vote_result(&votes.collect())
        };
        assert_eq!(vote_result(&[1, 2, 3], &[]), Outcome::Pending);
        assert_eq!(vote_result(&[1, 2, 3], &[4, 5]), Outcome::Lost);
        assert_eq!(vote_result(&[1, 3, 4], &[2, 5]), Outcome::Won);
        assert_eq!(vote_result(&[3, 4, 5, 7], &[1, 2]), Outcome::Lost);
    }

    #[test]
    fn a_change_of_voters_is_joint() {
        use MemberChange::{Learner, Remove, Voter};
        let group = Membership { voters: vec![1, 2, 3], outgoing: Vec::new(), learners: vec![4] };
        let joint = Membership { voters: vec![2, 3, 4], outgoing: vec![1, 2, 3], learners: vec![1] };
        assert_eq!(group.changed(&[Voter(4), Learner(1)]), Ok(joint));
        let simple = Membership { learners: vec![4, 9], ..group.clone() };
        assert_eq!(group.changed(&[Learner(9)]), Ok(simple));
        assert_eq!(group.changed(&[Remove(7)]), Err(ChangeError::UnknownMember { id: 7 }));
        assert_eq!(group.changed(&[Learner(1), Remove(2), Remove(3)]), Err(ChangeError::NoVoters));
        assert_eq!(group.changed(&[Voter(1), Learner(4)]), Err(ChangeError::NothingToChange));
    }

    #[test]
    fn each_member_is_listed_once() {
        assert_eq!(joint().everyone(), [1, 2, 3, 4, 5, 7]);
        assert!(joint().is_voter(1) && joint().is_voter(5) && !joint().is_voter(7));
    }

    #[test]
    fn a_voter_is_only_alone_if_neither_half_has_another() {
        let is_alone = |voters: &[PeerId], outgoing: &[PeerId]| {
            Membership { voters: voters.to_vec(), outgoing: outgoing.to_vec(), learners: vec![7] }.is_alone(2)
        };
        assert!(is_alone(&[2], &[]) && is_alone(&[2], &[2]));
        assert!(!is_alone(&[2], &[1, 2]) && !is_alone(&[1, 2], &[2]) && !is_alone(&[1], &[]));
    }
}
