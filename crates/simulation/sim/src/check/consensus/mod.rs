//! The checker's record of consensus: votes, leaders, each log and its durable part, and the committed
//! ("chosen") log.
//!
//! It observes writes, messages and commits, and rebuilds each log from the writes instead of trusting the
//! replica. Each event costs a few comparisons, regardless of log length.

mod commits;

use std::collections::{BTreeMap, VecDeque};

use rand::Rng;
use switchyard_model::{ReplicaId, RunDigest};
use switchyard_raft::{
    AppendOutcome, Body, Entry, Index, Membership, Message, Payload, PeerId, Persist, RawNode, Restored,
    Role, Term,
};

use self::commits::Commits;
use super::Findings;
use super::chain::{Branch, Chain, Link, base, chain};
use super::groups::Groups;
use super::invariant::Invariant;
use crate::cluster_state::replica_of;
use crate::disk::{self, Damage, Mark};

/// A write that was handed to the disk and isn't durable yet.
#[derive(Clone, Debug)]
struct Write {
    ballot: (Term, Option<u64>),
    /// Set if the write replaces the whole log. A snapshot covers the entries up to this index.
    base: Option<Index>,
    first: Index,
    links: Vec<Link>,
}

/// What the checker has observed of one replica.
#[derive(Clone, Debug, Default)]
struct Seen {
    /// Its Raft peer ID, which changes when the replica is replaced.
    peer: PeerId,
    leads: Option<Term>,
    written: Branch,
    durable: Branch,
    pending: VecDeque<Write>,
    /// How many writes are durable.
    synced: u64,
    /// Term and vote that a crash would leave.
    ballot: (Term, Option<u64>),
    term: Term,
    commit: Index,
    applied: Index,
    applied_link: Link,
    /// The index of a membership entry that it just wrote as leader.
    regroups: Option<Index>,
    /// The newest write that it acknowledged, with all before it.
    promised: Mark,
}

/// The history of the replicated log.
#[derive(Clone, Debug, Default)]
pub(super) struct Consensus {
    replicas: Vec<Seen>,
    leaders: BTreeMap<Term, ReplicaId>,
    votes: BTreeMap<(Term, PeerId), PeerId>,
    groups: Groups,
    chosen: Chain,
    commits: Commits,
    /// The first hash link that was written for each index and term beyond the committed log.
    written: BTreeMap<(Index, Term), Link>,
    /// The digest of the state at each index where a snapshot was taken.
    images: BTreeMap<Index, RunDigest>,
}

impl Consensus {
    pub(super) fn new(founders: u32, replicas: u32) -> Self {
        Consensus {
            replicas: vec![Seen::default(); replicas as usize],
            groups: Groups::founded_by(founders),
            ..Consensus::default()
        }
    }

    /// The newest membership in this replica's log.
    pub(super) fn group_of(&self, replica: ReplicaId) -> &Membership {
        self.group_before(replica, Index::MAX).1
    }

    /// The newest membership before `end` in the replica's log, with its index.
    pub(super) fn group_before(&self, replica: ReplicaId, end: Index) -> (Index, &Membership) {
        self.groups.newest(end, |index, term| self.link(replica, index).is_some_and(|link| link.term == term))
    }

    /// The group, unless it is changing.
    pub(super) fn settled_group(&self) -> Option<&Membership> {
        self.groups.settled(self.chosen.last())
    }

    pub(super) fn formatted(&mut self, replica: ReplicaId) {
        if let Some(seen) = self.replicas.get_mut(replica.index()) {
            *seen = Seen::default();
        }
    }

    pub(super) fn committed(&self) -> Index {
        self.chosen.last()
    }

    /// The highest term that had a leader.
    pub(super) fn last_elected(&self) -> Term {
        self.leaders.last_key_value().map_or(0, |(term, _)| *term)
    }

    pub(super) fn leads(&self, replica: ReplicaId) -> Option<Term> {
        self.replicas.get(replica.index())?.leads
    }

    /// The last index of the replica's log.
    pub(super) fn last_written(&self, replica: ReplicaId) -> Index {
        self.replicas.get(replica.index()).map_or(0, |seen| seen.written.last())
    }

    /// The number of the write that its disk is busy with, if there is one.
    pub(super) fn write_under_way(&self, replica: ReplicaId) -> Option<u64> {
        let seen = self.replicas.get(replica.index())?;
        (!seen.pending.is_empty()).then_some(seen.synced)
    }

    pub(super) fn leader_of(&self, term: Term) -> Option<ReplicaId> {
        self.leaders.get(&term).copied().filter(|leader| self.leads(*leader) == Some(term))
    }

    pub(super) fn acknowledged(&mut self, replica: ReplicaId, promised: Mark) {
        if let Some(seen) = self.replicas.get_mut(replica.index()) {
            seen.promised = promised;
        }
    }

    /// Checks the state that a starting replica recovered from disk. Returns false if it can't start.
    pub(super) fn starts(
        &mut self,
        peer: PeerId,
        found: Result<&Restored, &Damage>,
        destroyed: bool,
        findings: &mut Findings,
    ) -> bool {
        let replica = replica_of(peer);
        let Consensus { replicas, chosen, .. } = self;
        let Some(seen) = replicas.get_mut(replica.index()) else { return false };
        let letter = replica.letter();
        let restored = match found {
            Ok(restored) => restored,
            Err(damage) => {
                if !destroyed {
                    findings.broken(Invariant::PromisesKept, || {
                        format!("{letter} {damage}, although its disk had no fault")
                    });
                }
                return false;
            }
        };
        let base = base(restored.snapshot.as_ref(), &restored.entries);
        let links = chain(chosen.at(base).unwrap_or_default(), &restored.entries);
        let hard = restored.hard_state;
        let promised = seen.promised;
        let then = promised.hard_state;
        let last = disk::last(restored);
        let other = |(link, index): &(&Link, Index)| {
            chosen.at(*index).is_some_and(|first| first.term == link.term && first != **link)
        };
        if hard.term < then.term || hard.term == then.term && then.vote.is_some() && hard.vote != then.vote {
            findings.broken(Invariant::PromisesKept, || {
                format!("{letter} forgot its vote in term {}", then.term)
            });
        } else if last < promised.last {
            findings.broken(Invariant::PromisesKept, || {
                format!("{letter} lost entries that it had acknowledged, up to {}", promised.last.1)
            });
        } else if let Some((_, index)) = links.iter().zip(base + 1..).find(other) {
            findings.broken(Invariant::PromisesKept, || {
                format!("{letter} reads an entry at index {index} that differs from the committed one")
            });
        }
        let mut log = Branch::after(base);
        log.replace(base + 1, &links, chosen);
        *seen = Seen {
            peer,
            written: log.clone(),
            durable: log,
            ballot: (hard.term, hard.vote),
            term: hard.term,
            commit: hard.commit,
            promised,
            ..Seen::default()
        };
        true
    }

    pub(super) fn stops(&mut self, replica: ReplicaId) {
        if let Some(seen) = self.replicas.get_mut(replica.index()) {
            seen.leads = None;
            seen.pending.clear();
        }
    }

    /// Records and checks a write that a replica hands to its disk.
    pub(super) fn writes(&mut self, replica: ReplicaId, persist: &Persist, findings: &mut Findings) {
        self.groups.note(persist.snapshot.as_ref(), &persist.entries);
        let Consensus { replicas, chosen, written, commits, .. } = self;
        let Some(seen) = replicas.get_mut(replica.index()) else { return };
        let letter = replica.letter();
        let hard = persist.hard_state;
        let first = persist.entries.first().map_or(0, |entry| entry.index);
        let base = persist.snapshot.as_ref().map(|snapshot| base(Some(snapshot), &persist.entries));
        let mut links = Vec::new();
        if let Some(base) = base {
            // The retained entries are written again, and must be unchanged.
            let again = chain(chosen.at(base).unwrap_or_default(), &persist.entries);
            let stays = |(link, index): (&Link, Index)| seen.written.at(index, chosen) == Some(*link);
            if seen.leads.is_some()
                && !(again.iter().zip(base + 1..).all(stays)
                    && base + again.len() as Index >= seen.written.last())
            {
                findings.broken(Invariant::LeaderAppendOnly, || {
                    format!("leader {letter} overwrites its log with a snapshot")
                });
            }
            seen.written = Branch::after(base);
        }
        if first > 0 {
            if seen.leads.is_some() && first <= seen.written.last() {
                findings.broken(Invariant::LeaderAppendOnly, || {
                    format!("leader {letter} overwrites entry {first}")
                });
            }
            links = chain(seen.written.at(first - 1, chosen).unwrap_or_default(), &persist.entries);
            for (link, index) in links.iter().zip(first..) {
                let known = match chosen.at(index) {
                    Some(known) if known.term == link.term => known,
                    Some(_) => continue,
                    None => *written.entry((index, link.term)).or_insert(*link),
                };
                if known != *link {
                    findings.broken(Invariant::LogMatching, || {
                        format!(
                            "the log of {letter} has entry {index} of term {}, but different entries before it",
                            link.term
                        )
                    });
                }
            }
            if !seen.written.replace(first, &links, chosen) && first <= commits.by_term(hard.term) {
                findings.broken(Invariant::CommittedStays, || {
                    format!("{letter} overwrites the committed entry {first}")
                });
            }
        }
        let new_group = |entry: &&Entry| {
            matches!(entry.payload, Payload::Membership(_)) && seen.leads == Some(entry.term)
        };
        seen.regroups = persist.entries.iter().rfind(new_group).map(|entry| entry.index);
        seen.pending.push_back(Write { ballot: (hard.term, hard.vote), base, first, links });
    }

    /// Records that the replica's oldest pending write is durable.
    pub(super) fn synced(&mut self, replica: ReplicaId) {
        let Some(seen) = self.replicas.get_mut(replica.index()) else { return };
        let Some(write) = seen.pending.pop_front() else { return };
        seen.synced += 1;
        seen.ballot = write.ballot;
        if let Some(base) = write.base {
            seen.durable = Branch::after(base);
        }
        if write.first > 0 {
            seen.durable.replace(write.first, &write.links, &self.chosen);
        }
    }

    /// Checks a replica's term, commit index and applied index after a step.
    pub(super) fn check_state<R: Rng>(
        &mut self,
        replica: ReplicaId,
        node: &RawNode<R>,
        findings: &mut Findings,
    ) {
        let Some(seen) = self.replicas.get_mut(replica.index()) else { return };
        let (term, log) = (node.term(), node.log());
        let (commit, applied) = (log.commit(), log.applied());
        let ordered = applied <= commit && commit <= log.last_index();
        if !ordered || term < seen.term || commit < seen.commit {
            findings.broken(Invariant::StateOrder, || {
                let last = log.last_index();
                format!(
                    "{} has applied index {applied}, commit index {commit} (previously {}) and last index {last} in term {term} (previously {})",
                    replica.letter(), seen.commit, seen.term
                )
            });
        }
        let before = std::mem::replace(&mut seen.commit, commit);
        seen.term = term;
        if commit > before {
            // A removed leader steps down as soon as it commits its own removal.
            if node.role() == Role::Leader || self.leaders.get(&term) == Some(&replica) {
                self.leader_commits(replica, term, commit, findings);
            } else if self.link(replica, commit).is_none()
                || self.link(replica, commit) != self.chosen.at(commit)
            {
                findings.broken(Invariant::CommitKnown, || {
                    format!(
                        "{} considers entry {commit} committed, but no leader has committed it",
                        replica.letter()
                    )
                });
            }
        }
        if let Some(index) = self.replicas.get_mut(replica.index()).and_then(|seen| seen.regroups.take()) {
            self.check_membership_entry(replica, (term, commit), index, findings);
        }
    }

    pub(super) fn link(&self, replica: ReplicaId, index: Index) -> Option<Link> {
        self.replicas.get(replica.index())?.written.at(index, &self.chosen)
    }

    fn votes(&mut self, term: Term, voter: PeerId, candidate: PeerId, findings: &mut Findings) {
        let first = *self.votes.entry((term, voter)).or_insert(candidate);
        if first != candidate {
            findings.broken(Invariant::SingleVote, || {
                let [voter, first, second] = [voter, first, candidate].map(|peer| replica_of(peer).letter());
                format!("{voter} votes for {first} and for {second} in term {term}")
            });
        }
    }

    pub(super) fn sends(&mut self, message: &Message, findings: &mut Findings) {
        let (from, to) = (replica_of(message.from), replica_of(message.to));
        let Some(seen) = self.replicas.get(from.index()) else { return };
        let (disk, letter, kind) = (seen.ballot, from.letter(), message.body.kind());
        let early = |what: String| move || format!("{letter} sends a message ({kind}) that {what}");
        if message.term > disk.0 {
            let what = format!("has term {}, but its disk has term {}", message.term, disk.0);
            findings.broken(Invariant::PersistBeforeSend, early(what));
        }
        match message.body {
            Body::Vote { .. } => self.votes(message.term, message.from, message.from, findings),
            Body::VoteReply { granted: true, campaign_term } => {
                if disk != (campaign_term, Some(message.to)) {
                    findings.broken(
                        Invariant::PersistBeforeSend,
                        early("grants a vote that is not on its disk yet".to_owned()),
                    );
                }
                self.votes(campaign_term, message.from, message.to, findings);
            }
            Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. } => {
                let on_disk = seen.durable.at(index, &self.chosen);
                let leads = self.leads(to) == Some(message.term);
                if on_disk.is_none() {
                    let what = format!(
                        "acknowledges entry {index}, but its disk ends at entry {}",
                        seen.durable.last()
                    );
                    findings.broken(Invariant::PersistBeforeSend, early(what));
                } else if leads && on_disk != self.link(to, index) {
                    findings.broken(Invariant::MatchSoundness, || {
                        format!(
                            "{letter} acknowledges entry {index}, but its entry differs from that of leader {}",
                            to.letter()
                        )
                    });
                }
            }
            _ => {}
        }
    }

    pub(super) fn leader_elected(&mut self, peer: PeerId, term: Term, findings: &mut Findings) {
        let leader = replica_of(peer);
        let letter = leader.letter();
        let first = *self.leaders.entry(term).or_insert(leader);
        if first != leader {
            findings.broken(Invariant::ElectionSafety, || {
                format!("{} and {letter} are both leaders in term {term}", first.letter())
            });
        }
        self.votes(term, peer, peer, findings);
        let voted = |voter: PeerId| self.votes.get(&(term, voter)) == Some(&peer);
        let group = self.group_of(leader);
        if !group.has_quorum(voted) {
            findings.broken(Invariant::QuorumElects, || {
                let (votes, of) =
                    (group.voters.iter().filter(|peer| voted(**peer)).count(), group.voters.len());
                format!("{letter} is the leader of term {term} with only {votes} of {of} votes")
            });
        }
        if let Some(seen) = self.replicas.get_mut(leader.index()) {
            seen.leads = Some(term);
        }
        self.must_be_complete(leader, term, findings);
    }

    pub(super) fn leader_stood_down(&mut self, replica: ReplicaId) {
        if let Some(seen) = self.replicas.get_mut(replica.index()) {
            seen.leads = None;
        }
    }

    pub(super) fn snapshot(
        &mut self,
        replica: ReplicaId,
        index: Index,
        image: &[u8],
        findings: &mut Findings,
    ) {
        let mut digest = RunDigest::default();
        digest.absorb(image);
        if *self.images.entry(index).or_insert(digest) != digest {
            findings.broken(Invariant::StateMachineSafety, || {
                format!(
                    "the state of {} after entry {index} differs from that of other replicas",
                    replica.letter()
                )
            });
        }
        if let Some(seen) = self.replicas.get_mut(replica.index()).filter(|seen| seen.applied < index) {
            seen.applied = index;
            seen.applied_link = self.chosen.at(index).unwrap_or_default();
        }
    }

    pub(super) fn applies(&mut self, replica: ReplicaId, entry: &Entry, findings: &mut Findings) {
        let Some(seen) = self.replicas.get_mut(replica.index()) else { return };
        let (letter, index) = (replica.letter(), entry.index);
        if index != seen.applied + 1 {
            let before = seen.applied;
            findings.broken(Invariant::StateMachineSafety, || {
                format!("{letter} applies entry {index} after {before}")
            });
        }
        seen.applied = index;
        seen.applied_link = seen.applied_link.then(entry);
        if self.chosen.at(index) != Some(seen.applied_link) {
            findings.broken(Invariant::StateMachineSafety, || {
                format!("{letter} applies an entry at index {index} that differs from the committed one")
            });
        }
    }
}
