//! Checks what a leader commits, and that later leaders have it.

use switchyard_model::ReplicaId;
use switchyard_raft::{Index, PeerId, Term};

use super::Consensus;
use crate::check::{Findings, Invariant};
use crate::cluster_state::replica_of;

/// How far the leaders of each term have extended the committed log, in order of index.
///
/// A commit only binds its own term and later ones. Delayed messages can still elect a leader of an earlier term, which may
/// lack the entry, and even overwrite it on a replica outside the majority.
#[derive(Clone, Debug, Default)]
pub(super) struct Commits(Vec<(Term, Index)>);

impl Commits {
    fn record(&mut self, term: Term, index: Index) {
        self.0.pop_if(|(last, _)| *last == term);
        self.0.push((term, index));
    }

    /// The highest index that was committed in this term or an earlier one.
    pub(super) fn by_term(&self, term: Term) -> Index {
        self.0.iter().rfind(|(other, _)| *other <= term).map_or(0, |(_, index)| *index)
    }
}

impl Consensus {
    pub(super) fn leader_commits(
        &mut self,
        leader: ReplicaId,
        term: Term,
        commit: Index,
        findings: &mut Findings,
    ) {
        let letter = leader.letter();
        let Some(link) = self.link(leader, commit) else {
            return findings.broken(Invariant::CommitRule, || {
                format!("{letter} commits entry {commit}, which it has not written")
            });
        };
        let holds = |peer: PeerId| {
            let seen = self.replicas.get(replica_of(peer).index()).filter(|seen| seen.peer == peer);
            seen.is_some_and(|seen| seen.durable.at(commit, &self.chosen) == Some(link))
        };
        let group = self.group_of(leader);
        if link.term != term {
            findings.broken(Invariant::CommitRule, || {
                format!("leader {letter} of term {term} commits entry {commit} of term {}", link.term)
            });
        } else if !group.has_quorum(holds) {
            findings.broken(Invariant::CommitRule, || {
                let (on, of) = (group.voters.iter().filter(|peer| holds(**peer)).count(), group.voters.len());
                format!("leader {letter} commits entry {commit}, which is on {on} of {of} disks")
            });
        }
        let common = commit.min(self.chosen.last());
        if self.link(leader, common) != self.chosen.at(common) {
            return findings.broken(Invariant::CommittedStays, || {
                format!(
                    "leader {letter} commits an entry at index {common} that differs from the one already committed"
                )
            });
        }
        if commit == common {
            return;
        }
        self.commits.record(term, commit);
        for index in common + 1..=commit {
            if let Some(link) = self.link(leader, index) {
                self.chosen.push(link);
            }
        }
        while self.written.first_key_value().is_some_and(|((index, _), _)| *index <= commit) {
            self.written.pop_first();
        }
        for seen in &mut self.replicas {
            seen.written.grow_together(&self.chosen);
            seen.durable.grow_together(&self.chosen);
        }
        // It may have been committed by a leader that is deposed already and doesn't know.
        let later = self.leaders.range(term + 1..).map(|(term, replica)| (*term, *replica));
        for (term, replica) in later.collect::<Vec<_>>() {
            if self.leads(replica) == Some(term) {
                self.must_be_complete(replica, term, findings);
            }
        }
    }

    pub(super) fn must_be_complete(&self, leader: ReplicaId, term: Term, findings: &mut Findings) {
        let last = self.commits.by_term(term);
        if self.link(leader, last) != self.chosen.at(last) {
            findings.broken(Invariant::LeaderCompleteness, || {
                format!(
                    "leader {} of term {term} is missing a committed entry at or before index {last}",
                    leader.letter()
                )
            });
        }
    }
}
