//! Three replicas in one thread, whatever their core: messages are handed over as they are, and a write is durable at once.

/// How many applied entries pile up before a replica compacts its log.
pub const COMPACT_EVERY: u64 = 4096;

/// One replica with its storage and a state machine that counts.
pub trait Replica {
    type Message;

    fn campaign(&mut self);
    fn leads(&self) -> bool;
    fn propose(&mut self, payload: &[u8]);
    fn step(&mut self, message: Self::Message);
    /// Does everything that the core asks for; what is to be sent goes to `wire`.
    fn carry_out(&mut self, wire: &mut Vec<(usize, Self::Message)>);
    /// How many commands it has applied.
    fn applied(&self) -> u64;
}

pub struct Group<R: Replica> {
    replicas: Vec<R>,
    wire: Vec<(usize, R::Message)>,
    spare: Vec<(usize, R::Message)>,
    proposed: u64,
    pub messages: u64,
}

impl<R: Replica> Group<R> {
    /// Creates the group and elects its first replica.
    pub fn new(replicas: Vec<R>) -> Self {
        let mut group = Self { replicas, wire: Vec::new(), spare: Vec::new(), proposed: 0, messages: 0 };
        group.replicas[0].campaign();
        group.settle();
        assert!(group.replicas[0].leads());
        group
    }

    /// Proposes a batch and waits until every replica has applied it.
    pub fn propose(&mut self, batch: u64, payload: &[u8]) {
        for _ in 0..batch {
            self.replicas[0].propose(payload);
        }
        self.proposed += batch;
        self.settle();
        assert!(self.replicas.iter().all(|replica| replica.applied() == self.proposed));
    }

    fn settle(&mut self) {
        loop {
            for replica in &mut self.replicas {
                replica.carry_out(&mut self.wire);
            }
            if self.wire.is_empty() {
                return;
            }
            self.messages += self.wire.len() as u64;
            std::mem::swap(&mut self.wire, &mut self.spare);
            for (to, message) in self.spare.drain(..) {
                self.replicas[to].step(message);
            }
        }
    }
}
