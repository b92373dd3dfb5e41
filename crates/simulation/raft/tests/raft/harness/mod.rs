//! Replicas whose messages and writes move only when a test says so.

mod checker;
mod cluster;
mod disk;
pub(crate) mod solo;

use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use switchyard_raft::{Config, Entry, HardState, Index, Payload, PeerId, RawNode, Restored, Rule, Term};

pub(crate) use checker::Sightings;
pub(crate) use cluster::{Cluster, is_vote};
pub(crate) use solo::Solo;

pub(crate) type Node = RawNode<ChaCha8Rng>;

pub(crate) const ELECTION_TICKS: u32 = 10;
pub(crate) const HEARTBEAT_TICKS: u32 = 2;

/// Plain Raft as in the paper, without the rules that only keep a group available.
pub(crate) fn plain(id: PeerId, replicas: PeerId) -> Config {
    let broken = [Rule::PreVote, Rule::LeaderStickiness, Rule::CheckQuorum].into_iter().collect();
    Config { broken, ..all_rules(id, replicas) }
}

/// A configuration with all rules enabled.
pub(crate) fn all_rules(id: PeerId, replicas: PeerId) -> Config {
    Config {
        election_ticks: ELECTION_TICKS,
        heartbeat_ticks: HEARTBEAT_TICKS,
        max_entries_per_message: 4,
        max_inflight: 3,
        keep_entries: 0,
        ..Config::new(id, (1..=replicas).collect())
    }
}

/// Disables `rule` in `config`.
pub(crate) fn breaking(rule: Rule, config: Config) -> Config {
    Config { broken: config.broken.with(rule), ..config }
}

pub(crate) fn start(config: Config, restored: Restored, seed: u64) -> Node {
    RawNode::new(config, restored, ChaCha8Rng::seed_from_u64(seed)).unwrap()
}

/// Entries with these terms from `first` on; the data names term and index, so that equal entries are equal in data.
pub(crate) fn entries(first: Index, terms: &[Term]) -> Vec<Entry> {
    (first..)
        .zip(terms)
        .map(|(index, &term)| {
            let payload = Payload::Command(format!("{term}/{index}").into_bytes().into());
            Entry { term, index, payload }
        })
        .collect()
}

/// A disk with a log of these terms.
pub(crate) fn on_disk(term: Term, vote: Option<PeerId>, commit: Index, terms: &[Term]) -> Restored {
    Restored { hard_state: HardState { term, vote, commit }, snapshot: None, entries: entries(1, terms) }
}

/// The terms of the entries in a replica's log, excluding compacted ones.
pub(crate) fn log_terms(node: &Node) -> Vec<Term> {
    node.log().entries(1, Index::MAX).map(|entry| entry.term).collect()
}
