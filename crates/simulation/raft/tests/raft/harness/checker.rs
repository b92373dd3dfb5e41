//! Checks a cluster's invariants from the outside, using its own record of what happened.
//!
//! It checks election safety, leader append-only, log matching, leader completeness and state machine safety
//! (Raft paper, figure 3). It also checks that there is one vote per term across crashes, that elections and
//! commits have a quorum of the current configuration (on disk, for commits), that nothing is sent before it
//! is durable, and that snapshots match their entries.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use switchyard_raft::{
    AppendOutcome, Body, Entry, Index, Membership, Message, Payload, PeerId, Read, Role, Snapshot, Term,
};

use super::disk::Disk;
use super::{ELECTION_TICKS, Node};

/// What was first seen committed at an index.
#[derive(Debug, Clone)]
struct Chosen {
    entry: Entry,
    /// The term of the leader that committed it.
    by: Term,
}

/// Counts of notable events, so that a test can show that it reached the risky cases.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Sightings {
    pub(crate) elections: usize,
    pub(crate) overwritten: usize,
    pub(crate) lost_writes: usize,
    pub(crate) stale_leaders: usize,
    pub(crate) leases: usize,
    pub(crate) rejected_appends: usize,
    pub(crate) reads: usize,
    pub(crate) installs: usize,
    pub(crate) joint_elections: usize,
    pub(crate) memberships: usize,
}

impl Sightings {
    pub(crate) fn add(&mut self, other: &Self) {
        self.elections += other.elections;
        self.overwritten += other.overwritten;
        self.lost_writes += other.lost_writes;
        self.stale_leaders += other.stale_leaders;
        self.leases += other.leases;
        self.rejected_appends += other.rejected_appends;
        self.reads += other.reads;
        self.installs += other.installs;
        self.joint_elections += other.joint_elections;
        self.memberships += other.memberships;
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct InvariantChecker {
    leaders: BTreeMap<Term, PeerId>,
    leader_logs: BTreeMap<Term, Vec<Entry>>,
    grants: BTreeMap<(PeerId, Term), PeerId>,
    chosen: Vec<Chosen>,
    commits: BTreeMap<PeerId, Index>,
    lasts: BTreeMap<PeerId, (Index, Term)>,
    durable_terms: BTreeMap<PeerId, Term>,
    /// The commit index when each read began, indexed by its context.
    reads: Vec<Index>,
    pub(crate) seen: Sightings,
}

impl InvariantChecker {
    /// Checks an outgoing message against the sender's disk.
    pub(crate) fn on_send(&mut self, message: &Message, disk: &Disk) {
        let Message { from, to, term, body } = message;
        let durable = disk.hard_state();
        assert!(*term <= durable.term, "term not durable: {message:?}, {durable:?}");
        match body {
            Body::Vote { .. } | Body::VoteReply { granted: true, .. } => {
                let candidate = if matches!(body, Body::Vote { .. }) { from } else { to };
                assert!(
                    durable.term > *term || durable.vote == Some(*candidate),
                    "vote not durable: {message:?}, {durable:?}"
                );
                let vote = *self.grants.entry((*from, *term)).or_insert(*candidate);
                assert_eq!(vote, *candidate, "{from} voted twice in term {term}");
            }
            Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. } => {
                assert!(*index <= disk.last_index(), "acknowledged before durable: {message:?}");
                let leader_log = &self.leader_logs[term];
                let upto = usize::try_from(*index).unwrap();
                assert!(
                    upto <= leader_log.len() && leader_log[..upto].iter().all(|entry| disk.holds(entry)),
                    "acknowledged what the leader doesn't have: {message:?}"
                );
            }
            Body::AppendReply { .. } => self.seen.rejected_appends += 1,
            _ => {}
        }
    }

    /// Checks newly applied entries. `before` is the number applied earlier.
    pub(crate) fn on_apply(&self, id: PeerId, before: usize, applied: &[Entry], disk: &Disk) {
        for (at, entry) in (before..).zip(applied) {
            assert_eq!(entry.index, at as Index + 1, "{id} applied out of order");
            let chosen = self.chosen.get(at).map(|chosen| &chosen.entry);
            assert_eq!(chosen, Some(entry), "{id} applied what wasn't chosen");
            assert!(disk.holds(entry), "{id} applied before durable");
        }
    }

    /// Returns the context for a read that begins now.
    pub(crate) fn on_read_begun(&mut self) -> u64 {
        self.reads.push(self.chosen.len() as Index);
        self.reads.len() as u64 - 1
    }

    /// Checks a read served by a replica that has applied the log up to `applied`.
    pub(crate) fn on_read(&mut self, id: PeerId, read: Read, applied: Index) {
        let chosen = self.reads[usize::try_from(read.context).unwrap()];
        assert!(read.index <= applied, "{id} answers {read:?} early, at {applied}");
        assert!(chosen <= read.index, "{id} answers a stale read: {read:?}, but {chosen} were chosen");
        self.seen.reads += 1;
    }

    /// Checks an installed snapshot, and returns the entries that it covers.
    pub(crate) fn on_install(&mut self, id: PeerId, snapshot: &Snapshot, disk: &Disk) -> Vec<Entry> {
        self.seen.installs += 1;
        assert!(snapshot.index <= disk.covered(), "{id} installed before durable");
        let upto = usize::try_from(snapshot.index).unwrap();
        assert!(upto <= self.chosen.len(), "{id} installed what wasn't chosen");
        let entries: Vec<Entry> = self.chosen[..upto].iter().map(|chosen| chosen.entry.clone()).collect();
        assert_eq!(entries.last().map(|entry| entry.term), Some(snapshot.term));
        assert_eq!(snapshot.data, image(&entries), "{id} installed another state");
        if let Some(membership) = newest_membership(entries.iter()) {
            assert_eq!(&snapshot.membership, membership, "{id} installed another group");
        }
        entries
    }

    /// Forgets a crashed replica's volatile state.
    pub(crate) fn on_crash(&mut self, id: PeerId, lost_writes: usize) {
        self.commits.remove(&id);
        self.lasts.remove(&id);
        self.seen.lost_writes += lost_writes;
    }

    /// Checks `node` after each event.
    pub(crate) fn observe(&mut self, node: &Node, disks: &BTreeMap<PeerId, &Disk>) {
        let id = node.id();
        let term = disks[&id].hard_state().term;
        let before = self.durable_terms.insert(id, term).unwrap_or(0);
        assert!(before <= term, "{id}: durable term fell from {before} to {term}");
        if node.role() == Role::Leader {
            self.observe_leader(node);
        }
        let in_log = newest_membership(node.log().entries(1, Index::MAX));
        let in_snapshot = node.log().snapshot().map(|snapshot| &snapshot.membership);
        match in_log.or(in_snapshot) {
            Some(membership) => assert_eq!(node.membership(), membership, "{id} counts by an old group"),
            None => assert_eq!(node.membership().voters, node.config().voters),
        }
        self.observe_commit(node, disks);
        let last = (node.log().last_index(), node.log().last_term());
        if let Some(before) = self.lasts.insert(id, last)
            && node.log().term_at(before.0) != Some(before.1)
        {
            self.seen.overwritten += 1;
        }
    }

    fn observe_leader(&mut self, node: &Node) {
        let (id, term) = (node.id(), node.term());
        let leader = *self.leaders.entry(term).or_insert(id);
        assert_eq!(leader, id, "two leaders in term {term}");
        // Compacted entries must have been committed.
        let forgotten = usize::try_from(node.log().first_index() - 1).unwrap();
        let mut log = node.log().entries(1, Index::MAX);
        if let Some(before) = self.leader_logs.get_mut(&term) {
            let known = before.get(forgotten..).expect("a leader forgot what it hadn't appended");
            let same = known.iter().all(|entry| log.next() == Some(entry));
            assert!(same, "leader {id} of {term} changed its log");
            before.extend(log.cloned());
            return;
        }
        self.seen.elections += 1;
        self.seen.joint_elections += usize::from(node.membership().is_joint());
        let votes_for = |voter| voter == id || self.grants.get(&(voter, term)) == Some(&id);
        assert!(is_quorum(node.membership(), votes_for), "{id} leads {term} without a quorum");
        for chosen in self.chosen.iter().skip(forgotten).filter(|chosen| chosen.by < term) {
            let held = node.log().entry(chosen.entry.index);
            assert_eq!(held, Some(&chosen.entry), "leader {id} of {term} lacks a chosen entry");
        }
        let mut whole: Vec<Entry> =
            self.chosen[..forgotten].iter().map(|chosen| chosen.entry.clone()).collect();
        whole.extend(log.cloned());
        self.leader_logs.insert(term, whole);
    }

    fn observe_commit(&mut self, node: &Node, disks: &BTreeMap<PeerId, &Disk>) {
        let (id, commit) = (node.id(), node.log().commit());
        let before = self.commits.insert(id, commit).unwrap_or(0);
        assert!(before <= commit, "{id}: commit fell from {before} to {commit}");
        for index in before + 1..=commit {
            let at = usize::try_from(index - 1).unwrap();
            let Some(entry) = node.log().entry(index) else {
                assert!(index < node.log().first_index(), "committed but not there");
                assert!(at < self.chosen.len(), "{id} has a snapshot of what wasn't chosen");
                continue;
            };
            if let Some(chosen) = self.chosen.get(at) {
                assert_eq!(&chosen.entry, entry, "{id} committed another entry");
                continue;
            }
            // It may have stepped down with this very commit.
            assert_eq!(self.leaders.get(&node.term()), Some(&id), "{id} committed before any leader");
            let holds = |voter| disks.get(&voter).is_some_and(|disk| disk.holds(entry));
            assert!(is_quorum(node.membership(), holds), "{id} committed {index} without a quorum of disks");
            self.seen.memberships += usize::from(matches!(entry.payload, Payload::Membership(_)));
            self.chosen.push(Chosen { entry: entry.clone(), by: node.term() });
        }
        if before < commit && node.role() == Role::Leader {
            assert_eq!(
                node.log().term_at(commit),
                Some(node.term()),
                "{id} committed an old term's entry by counting"
            );
        }
    }

    /// Log matching and at most one lease, over all live replicas.
    pub(crate) fn observe_all<'a>(&mut self, nodes: &(impl Iterator<Item = &'a Node> + Clone)) {
        let leaders = nodes.clone().filter(|node| node.role() == Role::Leader).count();
        self.seen.stale_leaders += leaders.saturating_sub(1);
        for (at, a) in nodes.clone().enumerate() {
            for b in nodes.clone().skip(at + 1) {
                log_matching(a, b);
            }
        }
    }

    /// At most one replica may believe that it holds the lease, if ticks are equally long everywhere.
    pub(crate) fn observe_leases<'a>(&mut self, nodes: impl Iterator<Item = &'a Node>) {
        let holders: Vec<(PeerId, Term)> = nodes
            .filter(|node| node.quorum_contact().is_some_and(|age| age < ELECTION_TICKS))
            .map(|node| (node.id(), node.term()))
            .collect();
        assert!(holders.len() <= 1, "two leases: {holders:?}");
        self.seen.leases += holders.len();
    }

    pub(crate) fn chosen(&self) -> Vec<Entry> {
        self.chosen.iter().map(|chosen| chosen.entry.clone()).collect()
    }
}

/// Where two logs have the same term at an index, they are equal up to it.
fn log_matching(a: &Node, b: &Node) {
    let first = a.log().first_index().max(b.log().first_index());
    let pairs = a.log().entries(first, Index::MAX).zip(b.log().entries(first, Index::MAX));
    let agreeing = pairs.clone().rposition(|(x, y)| x.term == y.term);
    for (x, y) in pairs.take(agreeing.map_or(0, |at| at + 1)) {
        assert_eq!(x, y, "logs of {} and {} don't match", a.id(), b.id());
    }
}

fn newest_membership<'a>(entries: impl DoubleEndedIterator<Item = &'a Entry>) -> Option<&'a Membership> {
    entries.rev().find_map(|entry| match &entry.payload {
        Payload::Membership(membership) => Some(&**membership),
        Payload::Nothing | Payload::Command(_) => None,
    })
}

/// Counts a quorum independently of the code under test.
fn is_quorum(membership: &Membership, agrees: impl Fn(PeerId) -> bool) -> bool {
    let majority = |half: &[PeerId]| half.iter().filter(|&&voter| agrees(voter)).count() * 2 > half.len();
    majority(&membership.voters) && (membership.outgoing.is_empty() || majority(&membership.outgoing))
}

/// The state machine's image after these entries.
pub(crate) fn image(applied: &[Entry]) -> Arc<[u8]> {
    let mut hasher = DefaultHasher::new();
    for entry in applied {
        (entry.index, entry.term, entry.command()).hash(&mut hasher);
    }
    hasher.finish().to_le_bytes().into()
}
