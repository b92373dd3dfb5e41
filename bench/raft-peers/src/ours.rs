//! A replica with the core of this repository.

use std::sync::Arc;

use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use switchyard_raft::{Config, Entry, HardState, Message, RawNode, Restored, Role};

use crate::group::{COMPACT_EVERY, Group, Replica};

pub struct Ours {
    node: RawNode<ChaCha8Rng>,
    /// The log on the simulated disk, without the first `covered` entries.
    log: Vec<Entry>,
    covered: u64,
    hard_state: HardState,
    applied: u64,
    applied_index: u64,
}

pub fn group() -> Group<Ours> {
    let replica = |id| {
        let config = Config { max_inflight: 256, keep_entries: 0, ..Config::new(id, vec![1, 2, 3]) };
        let node = RawNode::new(config, Restored::default(), ChaCha8Rng::seed_from_u64(id)).unwrap();
        Ours {
            node,
            log: Vec::new(),
            covered: 0,
            hard_state: HardState::default(),
            applied: 0,
            applied_index: 0,
        }
    };
    Group::new((1..=3).map(replica).collect())
}

impl Replica for Ours {
    type Message = Message;

    fn campaign(&mut self) {
        self.node.campaign();
    }

    fn leads(&self) -> bool {
        self.node.role() == Role::Leader
    }

    fn propose(&mut self, payload: &[u8]) {
        self.node.propose(payload.into()).unwrap();
    }

    fn step(&mut self, message: Message) {
        self.node.step(message).unwrap();
    }

    fn carry_out(&mut self, wire: &mut Vec<(usize, Message)>) {
        while self.node.has_ready() {
            let ready = self.node.ready();
            let mut send = |message: Message| wire.push((message.to as usize - 1, message));
            ready.messages.into_iter().for_each(&mut send);
            if let Some(persist) = ready.persist {
                if let Some(first) = persist.entries.first() {
                    self.log.truncate((first.index - 1 - self.covered) as usize);
                }
                self.log.extend(persist.entries);
                self.hard_state = persist.hard_state;
                persist.messages.into_iter().for_each(&mut send);
                self.node.on_persisted(persist.mark);
            }
            self.applied += ready.committed.iter().filter(|entry| !entry.command().is_empty()).count() as u64;
            self.applied_index = ready.committed.last().map_or(self.applied_index, |entry| entry.index);
            if self.applied_index >= self.covered + COMPACT_EVERY {
                self.log.drain(..(self.applied_index - self.covered) as usize);
                self.covered = self.applied_index;
                self.node.compact(self.applied_index, Arc::from([])).unwrap();
            }
        }
    }

    fn applied(&self) -> u64 {
        self.applied
    }
}
