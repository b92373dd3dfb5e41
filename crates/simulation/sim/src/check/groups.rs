//! Records every membership written to a log, and checks that each change is safe.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::ReplicaId;
use switchyard_raft::{Entry, Index, Membership, Payload, PeerId, Snapshot, Term};

use super::Findings;
use super::consensus::Consensus;
use super::invariant::Invariant;

/// All groups, whether their entries were committed or not.
#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    founders: Membership,
    /// Every membership that was written, by its entry's index and term.
    written: BTreeMap<(Index, Term), Arc<Membership>>,
}

impl Groups {
    pub(super) fn founded_by(founders: u32) -> Self {
        let voters = (0..founders).map(PeerId::from).collect();
        Groups { founders: Membership { voters, ..Membership::default() }, written: BTreeMap::new() }
    }

    pub(super) fn note(&mut self, snapshot: Option<&Snapshot>, entries: &[Entry]) {
        if let Some(snapshot) = snapshot {
            let group = || Arc::new(snapshot.membership.clone());
            self.written.entry((snapshot.index, snapshot.term)).or_insert_with(group);
        }
        for entry in entries {
            if let Payload::Membership(group) = &entry.payload {
                self.written.insert((entry.index, entry.term), Arc::clone(group));
            }
        }
    }

    /// The newest membership before `end`, with its index, in the log described by `has`.
    pub(super) fn newest(&self, end: Index, has: impl Fn(Index, Term) -> bool) -> (Index, &Membership) {
        let newest = self.written.range(..(end, 0)).rev().find(|((index, term), _)| has(*index, *term));
        newest.map_or((0, &self.founders), |((index, _), group)| (*index, group))
    }

    /// The current membership, or `None` during a change. `chosen` is the commit index.
    pub(super) fn settled(&self, chosen: Index) -> Option<&Membership> {
        match self.written.last_key_value() {
            Some(((index, _), group)) => (*index <= chosen && !group.is_joint()).then_some(&**group),
            None => Some(&self.founders),
        }
    }
}

impl Consensus {
    /// Checks the membership entry that a leader wrote at `index`, given its term and commit index.
    pub(super) fn check_membership_entry(
        &self,
        leader: ReplicaId,
        (term, commit): (Term, Index),
        index: Index,
        findings: &mut Findings,
    ) {
        let (before, former) = self.group_before(leader, index);
        let too_early = before > commit || self.link(leader, commit).is_none_or(|link| link.term != term);
        if too_early || !overlap(former, self.group_of(leader)) {
            findings.broken(Invariant::GroupsOverlap, || {
                let letter = leader.letter();
                format!(
                    "{letter} changes the membership in entry {index} while the membership of entry {before} can still form a quorum"
                )
            });
        }
    }
}

/// The voter sets that each need a majority: two in a joint configuration, and otherwise one.
fn halves(group: &Membership) -> impl Iterator<Item = &[PeerId]> {
    [&group.voters[..], &group.outgoing].into_iter().filter(|half| !half.is_empty())
}

/// Whether every quorum of one group must intersect every quorum of the other.
pub(super) fn overlap(one: &Membership, other: &Membership) -> bool {
    let meet = |a: &[PeerId], b: &[PeerId]| {
        let all = a.len() + b.iter().filter(|voter| !a.contains(voter)).count();
        a.len() / 2 + 1 + b.len() / 2 + 1 > all
    };
    halves(one).any(|a| halves(other).any(|b| meet(a, b)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_overlap_when_their_majorities_must_meet() {
        let group = |voters: &[PeerId], outgoing: &[PeerId]| Membership {
            voters: voters.to_vec(),
            outgoing: outgoing.to_vec(),
            learners: vec![9],
        };
        let three = group(&[1, 2, 3], &[]);
        assert!(overlap(&three, &group(&[1, 2, 3, 4], &[])));
        assert!(overlap(&three, &group(&[1, 2], &[])));
        // The quorums {2, 3} and {1, 4, 5} are disjoint.
        assert!(!overlap(&three, &group(&[1, 2, 3, 4, 5], &[])));
        assert!(!overlap(&three, &group(&[1], &[])));
        let joint = group(&[1, 4, 5], &[1, 2, 3]);
        assert!(overlap(&three, &joint) && overlap(&joint, &group(&[1, 4, 5], &[])));
        assert!(!overlap(&three, &group(&[1, 4, 5], &[])));
    }
}
