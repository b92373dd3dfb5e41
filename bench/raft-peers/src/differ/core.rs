//! The interface and observable state that the comparison needs from both Raft cores.

/// The type of a message, in terms that both cores share.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    PreVote,
    PreVoteReply,
    Vote,
    VoteReply,
    Append,
    Heartbeat,
    /// A reply to an append or a heartbeat.
    Answer,
    Read,
    ReadReply,
    TimeoutNow,
}

impl Kind {
    pub const ALL: [Self; 10] = [
        Self::PreVote,
        Self::PreVoteReply,
        Self::Vote,
        Self::VoteReply,
        Self::Append,
        Self::Heartbeat,
        Self::Answer,
        Self::Read,
        Self::ReadReply,
        Self::TimeoutNow,
    ];
}

/// An entry's term and command; a leader's opening entry has an empty one.
pub type Entry = (u64, Vec<u8>);

/// What must be the same in both cores whenever no message is under way.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct View {
    pub leads: bool,
    pub term: u64,
    pub vote: Option<u64>,
    pub leader: Option<u64>,
    pub commit: u64,
    /// The log, starting at index 1.
    pub log: Vec<Entry>,
    /// The entries applied since the start or the last crash, in order.
    pub applied: Vec<Entry>,
    /// The context and the index of each read that was answered since the last look, ascending.
    pub reads: Vec<(u64, u64)>,
}

/// One replica whose writes are durable immediately. Replicas are numbered from 1.
pub trait Core {
    type Message: Clone;

    fn new(id: u64, replicas: u64) -> Self;
    /// Simulates a restart, which loses everything except the term, the vote and the log.
    fn restart(&mut self);
    fn tick(&mut self);
    fn campaign(&mut self);
    fn propose(&mut self, command: &[u8]);
    fn transfer(&mut self, to: u64);
    fn read(&mut self, context: u64);
    /// Returns an error if the core rejects the message as invalid.
    fn step(&mut self, message: Self::Message) -> Result<(), String>;
    /// Does everything that the core asks for; what is to be sent goes to `wire`.
    fn carry_out(&mut self, wire: &mut Vec<Self::Message>);
    /// Sender, recipient and kind.
    fn envelope(message: &Self::Message) -> (u64, u64, Kind);

    fn leads(&self) -> bool;
    fn leader(&self) -> Option<u64>;
    fn term(&self) -> u64;
    fn vote(&self) -> Option<u64>;
    /// Whether an entry of its own term is committed.
    fn has_opened_its_term(&self) -> bool;
    fn view(&mut self) -> View;
}
