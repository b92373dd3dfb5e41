//! The core of this repository, as the comparison drives it.

use std::convert::Infallible;

use rand::rand_core::TryRng;
use switchyard_raft::{
    Body, Config, Entry as LogEntry, HardState, Message, RawNode, ReadMode, Restored, Role,
};

use super::core::{Core, Entry, Kind, View};
use super::{ELECTION_TICKS, switches};

/// Always draws the longest election timeout. Read IDs start from `life`, so they don't repeat after a restart.
struct Longest {
    life: u64,
}

impl TryRng for Longest {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        Ok(u32::MAX)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        Ok(self.life << 32)
    }

    fn try_fill_bytes(&mut self, target: &mut [u8]) -> Result<(), Infallible> {
        target.fill(u8::MAX);
        Ok(())
    }
}

pub struct Ours {
    node: RawNode<Longest>,
    life: u64,
    /// The hard state on the simulated disk.
    hard_state: HardState,
    log: Vec<LogEntry>,
    applied: Vec<Entry>,
    reads: Vec<(u64, u64)>,
}

fn start(id: u64, replicas: u64, life: u64, restored: Restored) -> RawNode<Longest> {
    let config = Config {
        election_ticks: ELECTION_TICKS,
        heartbeat_ticks: 1,
        max_inflight: 256,
        broken: switches().broken,
        ..Config::new(id, (1..=replicas).collect())
    };
    RawNode::new(config, restored, Longest { life }).unwrap()
}

fn entry(entry: &LogEntry) -> Entry {
    (entry.term, entry.command().to_vec())
}

impl Core for Ours {
    type Message = Message;

    fn new(id: u64, replicas: u64) -> Self {
        Self {
            node: start(id, replicas, 0, Restored::default()),
            life: 0,
            hard_state: HardState::default(),
            log: Vec::new(),
            applied: Vec::new(),
            reads: Vec::new(),
        }
    }

    fn restart(&mut self) {
        self.life += 1;
        let hard_state = HardState { commit: 0, ..self.hard_state };
        let restored = Restored { hard_state, snapshot: None, entries: self.log.clone() };
        let replicas = self.node.config().voters.len() as u64;
        self.node = start(self.node.id(), replicas, self.life, restored);
        self.applied.clear();
        self.reads.clear();
    }

    fn tick(&mut self) {
        self.node.tick();
    }

    fn campaign(&mut self) {
        self.node.campaign();
    }

    fn propose(&mut self, command: &[u8]) {
        // A leader that is handing over refuses, and so does the other core.
        let _ = self.node.propose(command.into());
    }

    fn transfer(&mut self, to: u64) {
        self.node.transfer(to).unwrap();
    }

    fn read(&mut self, context: u64) {
        // Without a leader the read is lost, as in the other core.
        let _ = self.node.read(context, ReadMode::Quorum);
    }

    fn step(&mut self, message: Message) -> Result<(), String> {
        self.node.step(message).map_err(|error| error.to_string())
    }

    fn carry_out(&mut self, wire: &mut Vec<Message>) {
        while self.node.has_ready() {
            let ready = self.node.ready();
            wire.extend(ready.messages);
            if let Some(persist) = ready.persist {
                if let Some(first) = persist.entries.first() {
                    self.log.truncate(first.index as usize - 1);
                }
                self.log.extend(persist.entries);
                self.hard_state = persist.hard_state;
                wire.extend(persist.messages);
                self.node.on_persisted(persist.mark);
            }
            self.applied.extend(ready.committed.iter().map(entry));
            self.reads.extend(ready.reads.iter().map(|read| (read.context, read.index)));
        }
    }

    fn envelope(message: &Message) -> (u64, u64, Kind) {
        let kind = match message.body {
            Body::PreVote { .. } => Kind::PreVote,
            Body::PreVoteReply { .. } => Kind::PreVoteReply,
            Body::Vote { .. } => Kind::Vote,
            Body::VoteReply { .. } => Kind::VoteReply,
            Body::Append { .. } | Body::Snapshot { .. } => Kind::Append,
            Body::Heartbeat { .. } | Body::Confirm { .. } => Kind::Heartbeat,
            Body::AppendReply { .. } | Body::HeartbeatReply { .. } | Body::ConfirmReply { .. } => {
                Kind::Answer
            }
            Body::Read { .. } => Kind::Read,
            Body::ReadReply { .. } => Kind::ReadReply,
            Body::TimeoutNow { .. } => Kind::TimeoutNow,
        };
        (message.from, message.to, kind)
    }

    fn leads(&self) -> bool {
        self.node.role() == Role::Leader
    }

    fn leader(&self) -> Option<u64> {
        self.node.leader()
    }

    fn term(&self) -> u64 {
        self.node.term()
    }

    fn vote(&self) -> Option<u64> {
        self.node.status().vote
    }

    fn has_opened_its_term(&self) -> bool {
        let log = self.node.log();
        log.term_at(log.commit()) == Some(self.node.term())
    }

    fn view(&mut self) -> View {
        let status = self.node.status();
        let mut reads = std::mem::take(&mut self.reads);
        reads.sort_unstable();
        View {
            leads: self.leads(),
            term: status.term,
            vote: status.vote,
            leader: status.leader,
            commit: status.commit,
            log: self.node.log().entries(1, status.last_index).map(entry).collect(),
            applied: self.applied.clone(),
            reads,
        }
    }
}
