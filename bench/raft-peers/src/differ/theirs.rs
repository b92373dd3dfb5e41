//! The `raft` crate, as the comparison drives it.

use raft::eraftpb::{Entry as LogEntry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, ReadState, StateRole};

use super::core::{Core, Entry, Kind, View};
use super::{ELECTION_TICKS, switches};

pub struct Theirs {
    node: RawNode<MemStorage>,
    applied: Vec<Entry>,
    reads: Vec<(u64, u64)>,
}

fn start(id: u64, storage: MemStorage) -> RawNode<MemStorage> {
    let election_tick = ELECTION_TICKS as usize;
    let config = Config {
        id,
        election_tick,
        heartbeat_tick: 1,
        // Always the longest timeout that the other core can draw.
        min_election_tick: 2 * election_tick - 1,
        max_election_tick: 2 * election_tick,
        max_size_per_msg: 1 << 20,
        pre_vote: true,
        check_quorum: true,
        batch_append: switches().batch,
        ..Config::default()
    };
    RawNode::new(&config, storage, &slog::Logger::root(slog::Discard, slog::o!())).unwrap()
}

fn entry(entry: &LogEntry) -> Entry {
    (entry.term, entry.data.to_vec())
}

fn known(id: u64) -> Option<u64> {
    (id != raft::INVALID_ID).then_some(id)
}

impl Theirs {
    fn send(messages: Vec<Message>, wire: &mut Vec<Message>) {
        wire.extend(messages.into_iter().map(|mut message| {
            if matches!(
                Self::envelope(&message).2,
                Kind::PreVote | Kind::PreVoteReply | Kind::Vote | Kind::VoteReply
            ) {
                // Remove the commit index hint, which our core doesn't send.
                message.commit = 0;
            }
            message
        }));
    }

    fn answer(&mut self, reads: &[ReadState]) {
        let context = |read: &ReadState| u64::from_le_bytes(read.request_ctx[..].try_into().unwrap());
        self.reads.extend(reads.iter().map(|read| (context(read), read.index)));
    }
}

impl Core for Theirs {
    type Message = Message;

    fn new(id: u64, replicas: u64) -> Self {
        let voters: Vec<u64> = (1..=replicas).collect();
        let node = start(id, MemStorage::new_with_conf_state((voters, vec![])));
        Self { node, applied: Vec::new(), reads: Vec::new() }
    }

    fn restart(&mut self) {
        let storage = self.node.store().clone();
        storage.wl().mut_hard_state().commit = 0;
        self.node = start(self.node.raft.id, storage);
        self.applied.clear();
        self.reads.clear();
    }

    fn tick(&mut self) {
        self.node.tick();
    }

    fn campaign(&mut self) {
        self.node.campaign().unwrap();
    }

    fn propose(&mut self, command: &[u8]) {
        let _ = self.node.propose(Vec::new(), command.to_vec());
    }

    fn transfer(&mut self, to: u64) {
        self.node.transfer_leader(to);
    }

    fn read(&mut self, context: u64) {
        self.node.read_index(context.to_le_bytes().to_vec());
    }

    fn step(&mut self, message: Message) -> Result<(), String> {
        self.node.step(message).map_err(|error| error.to_string())
    }

    fn carry_out(&mut self, wire: &mut Vec<Message>) {
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            Self::send(ready.take_messages(), wire);
            self.answer(ready.read_states());
            self.applied.extend(ready.take_committed_entries().iter().map(entry));
            if !ready.entries().is_empty() {
                self.node.mut_store().wl().append(ready.entries()).unwrap();
            }
            if let Some(hard_state) = ready.hs() {
                self.node.mut_store().wl().set_hardstate(hard_state.clone());
            }
            Self::send(ready.take_persisted_messages(), wire);
            let mut light = self.node.advance(ready);
            if let Some(commit) = light.commit_index() {
                self.node.mut_store().wl().mut_hard_state().commit = commit;
            }
            Self::send(light.take_messages(), wire);
            self.applied.extend(light.take_committed_entries().iter().map(entry));
            self.node.advance_apply();
        }
    }

    fn envelope(message: &Message) -> (u64, u64, Kind) {
        let kind = match message.get_msg_type() {
            MessageType::MsgRequestPreVote => Kind::PreVote,
            MessageType::MsgRequestPreVoteResponse => Kind::PreVoteReply,
            MessageType::MsgRequestVote => Kind::Vote,
            MessageType::MsgRequestVoteResponse => Kind::VoteReply,
            MessageType::MsgAppend | MessageType::MsgSnapshot => Kind::Append,
            MessageType::MsgHeartbeat => Kind::Heartbeat,
            MessageType::MsgAppendResponse | MessageType::MsgHeartbeatResponse => Kind::Answer,
            MessageType::MsgReadIndex => Kind::Read,
            MessageType::MsgReadIndexResp => Kind::ReadReply,
            MessageType::MsgTimeoutNow => Kind::TimeoutNow,
            local => unreachable!("{local:?} is never sent here"),
        };
        (message.from, message.to, kind)
    }

    fn leads(&self) -> bool {
        self.node.raft.state == StateRole::Leader
    }

    fn leader(&self) -> Option<u64> {
        known(self.node.raft.leader_id)
    }

    fn term(&self) -> u64 {
        self.node.raft.term
    }

    fn vote(&self) -> Option<u64> {
        known(self.node.raft.vote)
    }

    fn has_opened_its_term(&self) -> bool {
        self.node.raft.commit_to_current_term()
    }

    fn view(&mut self) -> View {
        let raft = &self.node.raft;
        // The other core waits until the reader has applied what the read must see; here that is the driver's duty.
        let applied = self.applied.len() as u64;
        let mut reads: Vec<_> = self.reads.extract_if(.., |(_, index)| *index <= applied).collect();
        reads.sort_unstable();
        // An answer that arrives twice is handed out twice.
        reads.dedup();
        View {
            leads: self.node.raft.state == StateRole::Leader,
            term: raft.term,
            vote: known(raft.vote),
            leader: known(raft.leader_id),
            commit: raft.raft_log.committed,
            log: raft.raft_log.all_entries().iter().map(entry).collect(),
            applied: self.applied.clone(),
            reads,
        }
    }
}
