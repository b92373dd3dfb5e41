//! The protocol of the Raft paper's Figure 2, without the optimizations.

use switchyard_raft::{Body, Index, Message, PeerId};

use crate::harness::solo::accepted;
use crate::harness::{HEARTBEAT_TICKS, Solo, on_disk, plain};

/// The recipient of each append, with the indexes of its entries.
fn appends(messages: &[Message]) -> Vec<(PeerId, Vec<Index>)> {
    let append = |message: &Message| match &message.body {
        Body::Append { entries, .. } => (message.to, entries.iter().map(|entry| entry.index).collect()),
        other => panic!("{other:?} isn't an append"),
    };
    messages.iter().map(append).collect()
}

#[test]
fn a_heartbeat_repeats_the_entries_that_a_follower_has_not_accepted() {
    let mut solo = Solo::new(plain(1, 3), on_disk(1, None, 0, &[1]));
    solo.node.use_basic_protocol();
    solo.win();
    let (term, index) = solo.node.propose(b"x"[..].into()).unwrap();
    assert_eq!(index, 2, "a new leader appends no empty entry");
    assert_eq!(appends(&solo.take()), [(2, vec![2]), (3, vec![2])]);

    solo.step(2, term, accepted(2, solo.now));
    assert_eq!(appends(&solo.tick(HEARTBEAT_TICKS)), [(2, vec![]), (3, vec![2])]);
}
