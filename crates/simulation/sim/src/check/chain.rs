//! Logs as chains of hashes: two logs are the same up to an index if and only if their links there are equal.

use std::sync::Arc;

use switchyard_model::RunDigest;
use switchyard_raft::{Entry, Index, Payload, Snapshot, Term};

/// An entry's term, and a hash of the log up to and including it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Link {
    pub(super) term: Term,
    hash: RunDigest,
}

impl Link {
    /// The link of the entry that follows this one.
    pub(super) fn then(self, entry: &Entry) -> Link {
        let mut hash = self.hash;
        hash.absorb(&entry.term.to_le_bytes());
        hash.absorb(entry.command());
        if let Payload::Membership(members) = &entry.payload {
            for group in [&members.voters, &members.outgoing, &members.learners] {
                hash.absorb(&(group.len() as u64).to_le_bytes());
                group.iter().for_each(|member| hash.absorb(&member.to_le_bytes()));
            }
        }
        Link { term: entry.term, hash }
    }
}

/// The links for `entries`, continuing from `before`.
pub(super) fn chain(before: Link, entries: &[Entry]) -> Vec<Link> {
    let next = |last: &mut Link, entry: &Entry| {
        *last = last.then(entry);
        Some(*last)
    };
    entries.iter().scan(before, next).collect()
}

/// The index just before the first entry, or the snapshot's index if there are no entries.
pub(super) fn base(snapshot: Option<&Snapshot>, entries: &[Entry]) -> Index {
    let covered = snapshot.map_or(0, |snapshot| snapshot.index);
    entries.first().map_or(covered, |entry| entry.index - 1)
}

const CHUNK: usize = 512;

/// The links of a log that only grows, from index 1. A copy shares all but the last few.
#[derive(Clone, Debug, Default)]
pub(super) struct Chain {
    full: Vec<Arc<[Link]>>,
    tail: Vec<Link>,
}

impl Chain {
    pub(super) fn last(&self) -> Index {
        (self.full.len() * CHUNK + self.tail.len()) as Index
    }

    /// The link at `index`. Index 0 gives the link of the empty log.
    pub(super) fn at(&self, index: Index) -> Option<Link> {
        let Some(place) = index.checked_sub(1) else { return Some(Link::default()) };
        let place = usize::try_from(place).ok()?;
        match self.full.get(place / CHUNK) {
            Some(chunk) => chunk.get(place % CHUNK).copied(),
            None => self.tail.get(place - self.full.len() * CHUNK).copied(),
        }
    }

    pub(super) fn push(&mut self, link: Link) {
        self.tail.push(link);
        if self.tail.len() == CHUNK {
            self.full.push(std::mem::take(&mut self.tail).into());
        }
    }
}

/// A replica's log: a prefix of the committed log, followed by its own links.
#[derive(Clone, Debug, Default)]
pub(super) struct Branch {
    from: Index,
    own: Vec<Link>,
}

impl Branch {
    /// A log that consists of the committed entries up to `base`, which may have been compacted.
    pub(super) const fn after(base: Index) -> Self {
        Branch { from: base, own: Vec::new() }
    }

    pub(super) fn last(&self) -> Index {
        self.from + self.own.len() as Index
    }

    pub(super) fn at(&self, index: Index, chosen: &Chain) -> Option<Link> {
        match index.checked_sub(self.from + 1) {
            None => chosen.at(index),
            Some(place) => self.own.get(usize::try_from(place).ok()?).copied(),
        }
    }

    /// Replaces everything from `first` on. Returns false if that removes committed entries.
    pub(super) fn replace(&mut self, first: Index, links: &[Link], chosen: &Chain) -> bool {
        let keep = first.saturating_sub(1);
        let before = self.from;
        self.from = self.from.min(keep);
        self.own.truncate(usize::try_from(keep - self.from).unwrap_or(usize::MAX));
        self.own.extend_from_slice(links);
        self.grow_together(chosen);
        self.from >= before
    }

    /// Drops its own links that are now in the committed log.
    pub(super) fn grow_together(&mut self, chosen: &Chain) {
        let same = self
            .own
            .iter()
            .zip(self.from + 1..)
            .take_while(|(link, index)| chosen.at(*index) == Some(**link));
        let same = same.count();
        self.own.drain(..same);
        self.from += same as Index;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn links(terms: &[Term]) -> Vec<Link> {
        let entry = |(term, index): (&Term, Index)| Entry { term: *term, index, payload: Payload::Nothing };
        let chain = terms.iter().zip(1..).map(entry).scan(Link::default(), |last, entry| {
            *last = last.then(&entry);
            Some(*last)
        });
        chain.collect()
    }

    #[test]
    fn a_chain_keeps_every_link_over_its_chunks() {
        let all = links(&[1; 1_300]);
        let mut chain = Chain::default();
        all.iter().for_each(|link| chain.push(*link));
        assert_eq!(chain.last(), 1_300);
        assert!(all.iter().zip(1..).all(|(link, index)| chain.at(index) == Some(*link)));
        assert_eq!((chain.at(0), chain.at(1_301)), (Some(Link::default()), None));
    }

    #[test]
    fn a_branch_follows_the_chosen_log_until_it_diverges() {
        let (chosen_links, other) = (links(&[1, 1, 2]), links(&[1, 1, 1, 1]));
        let mut chosen = Chain::default();
        chosen_links.iter().for_each(|link| chosen.push(*link));
        let mut branch = Branch::default();
        assert!(branch.replace(1, &other, &chosen));
        assert_eq!((branch.from, branch.last()), (2, 4));
        assert_eq!(branch.at(3, &chosen), Some(other[2]));
        assert!(branch.replace(3, &chosen_links[2..], &chosen));
        assert_eq!((branch.from, branch.last()), (3, 3));
        assert!(!branch.replace(2, &other[1..2], &chosen), "it had index 3 as it was chosen");
        assert_eq!(branch.last(), 2);
    }
}
