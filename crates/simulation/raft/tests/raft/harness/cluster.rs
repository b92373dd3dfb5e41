//! A test cluster: replicas, the messages in flight between them, and an invariant checker.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_raft::{
    Body, ChangeError, Config, Entry, Index, MemberChange, Message, PeerId, ReadMode, Restored, Role, Term,
};

use super::checker::{InvariantChecker, image};
use super::disk::Disk;
use super::{Node, log_terms, start};

#[derive(Debug, Clone)]
pub(crate) struct Member {
    config: Config,
    pub(crate) node: Option<Node>,
    pub(crate) disk: Disk,
    /// Whether writes become durable immediately.
    pub(crate) fast_disk: bool,
    pub(crate) applied: Vec<Entry>,
    starts: u64,
}

#[derive(Debug, Clone)]
pub(crate) struct Cluster {
    pub(crate) members: BTreeMap<PeerId, Member>,
    /// The messages in flight, oldest first.
    pub(crate) wire: Vec<Message>,
    /// Links (from, to) that lose everything.
    pub(crate) cut: BTreeSet<(PeerId, PeerId)>,
    pub(crate) checker: InvariantChecker,
    seed: u64,
}

impl Cluster {
    pub(crate) fn new(replicas: PeerId, config: impl Fn(PeerId, PeerId) -> Config) -> Self {
        Self::restored(vec![Restored::default(); usize::try_from(replicas).unwrap()], config, 7)
    }

    /// A group of the first `initial` replicas; the others wait to join it.
    pub(crate) fn with_spares(
        initial: PeerId,
        all: PeerId,
        config: impl Fn(PeerId, PeerId) -> Config,
        seed: u64,
    ) -> Self {
        let disks = vec![Restored::default(); usize::try_from(all).unwrap()];
        let config = |id, _| {
            let voters = if id <= initial { (1..=initial).collect() } else { Vec::new() };
            Config { voters, ..config(id, initial) }
        };
        Self::restored(disks, config, seed)
    }

    /// Starts replicas 1, 2, … from these disk contents.
    pub(crate) fn restored(
        disks: Vec<Restored>,
        config: impl Fn(PeerId, PeerId) -> Config,
        seed: u64,
    ) -> Self {
        let replicas = disks.len() as PeerId;
        let members = (1..)
            .zip(disks)
            .map(|(id, restored)| {
                let member = Member {
                    config: config(id, replicas),
                    node: None,
                    disk: Disk::new(restored),
                    fast_disk: true,
                    applied: Vec::new(),
                    starts: 0,
                };
                (id, member)
            })
            .collect();
        let mut cluster = Self {
            members,
            wire: Vec::new(),
            cut: BTreeSet::new(),
            checker: InvariantChecker::default(),
            seed,
        };
        for id in cluster.ids() {
            cluster.restart(id);
        }
        cluster
    }

    pub(crate) fn ids(&self) -> Vec<PeerId> {
        self.members.keys().copied().collect()
    }

    pub(crate) fn member(&mut self, id: PeerId) -> &mut Member {
        self.members.get_mut(&id).unwrap()
    }

    pub(crate) fn node(&self, id: PeerId) -> &Node {
        self.members[&id].node.as_ref().unwrap()
    }

    pub(crate) fn is_up(&self, id: PeerId) -> bool {
        self.members[&id].node.is_some()
    }

    pub(crate) fn role(&self, id: PeerId) -> Role {
        self.node(id).role()
    }

    pub(crate) fn term(&self, id: PeerId) -> Term {
        self.node(id).term()
    }

    pub(crate) fn commit(&self, id: PeerId) -> Index {
        self.node(id).log().commit()
    }

    pub(crate) fn log(&self, id: PeerId) -> Vec<Term> {
        log_terms(self.node(id))
    }

    pub(crate) fn live(&self) -> impl Iterator<Item = &Node> + Clone {
        self.members.values().filter_map(|member| member.node.as_ref())
    }

    // What happens to one replica.

    pub(crate) fn restart(&mut self, id: PeerId) {
        let seed = self.seed;
        let member = self.member(id);
        member.starts += 1;
        let seed = seed.wrapping_mul(1000).wrapping_add(member.starts * 10 + id);
        member.node = Some(start(member.config.clone(), member.disk.durable().clone(), seed));
        member.applied.clear();
        self.handle_ready(id);
    }

    /// Crashes a replica. Only the first `reached` of its pending writes survive.
    pub(crate) fn crash(&mut self, id: PeerId, reached: usize) {
        let member = self.member(id);
        let lost = member.disk.pending().saturating_sub(reached);
        member.disk.crash(reached);
        member.node = None;
        self.checker.on_crash(id, lost);
    }

    pub(crate) fn tick(&mut self, id: PeerId) {
        if let Some(node) = &mut self.member(id).node {
            node.tick();
            self.handle_ready(id);
        }
    }

    pub(crate) fn campaign(&mut self, id: PeerId) {
        if let Some(node) = &mut self.member(id).node {
            node.campaign();
            self.handle_ready(id);
        }
    }

    pub(crate) fn propose(&mut self, id: PeerId, data: &str) -> Option<(Term, Index)> {
        let node = self.member(id).node.as_mut()?;
        let place = node.propose(data.as_bytes().into()).ok();
        self.handle_ready(id);
        place
    }

    /// Requests a read, and returns whether the replica accepted the request.
    pub(crate) fn read(&mut self, id: PeerId, mode: ReadMode) -> bool {
        let context = self.checker.on_read_begun();
        let asked = self.member(id).node.as_mut().is_some_and(|node| node.read(context, mode).is_ok());
        self.handle_ready(id);
        asked
    }

    pub(crate) fn transfer(&mut self, from: PeerId, to: PeerId) -> bool {
        let node = self.member(from).node.as_mut();
        let begun = node.is_some_and(|node| node.transfer(to).is_ok());
        self.handle_ready(from);
        begun
    }

    /// Takes a snapshot of what the replica has applied. Returns whether there was anything new in it.
    pub(crate) fn compact(&mut self, id: PeerId) -> bool {
        let member = self.member(id);
        let Some(node) = &mut member.node else {
            return false;
        };
        let taken = node.compact(member.applied.len() as Index, image(&member.applied)).is_ok();
        self.handle_ready(id);
        taken
    }

    pub(crate) fn change(&mut self, id: PeerId, changes: &[MemberChange]) -> Result<Index, ChangeError> {
        let begun = self.member(id).node.as_mut().unwrap().change_members(changes);
        self.handle_ready(id);
        begun.map(|(_, index)| index)
    }

    /// The oldest write of a slow disk becomes durable.
    pub(crate) fn complete_write(&mut self, id: PeerId) -> bool {
        let member = self.member(id);
        let Some(persist) = member.disk.complete_one() else {
            return false;
        };
        if let Some(node) = &mut member.node {
            node.on_persisted(persist.mark);
        }
        for message in persist.messages {
            self.send(message);
        }
        self.handle_ready(id);
        true
    }

    /// All writes of a slow disk become durable.
    pub(crate) fn complete_writes(&mut self, id: PeerId) {
        while self.complete_write(id) {}
    }

    fn send(&mut self, message: Message) {
        self.checker.on_send(&message, &self.members[&message.from].disk);
        self.wire.push(message);
    }

    /// Acts as the replica's driver until it has no work left.
    fn handle_ready(&mut self, id: PeerId) {
        loop {
            self.observe(id);
            let member = self.member(id);
            let Some(node) = member.node.as_mut().filter(|node| node.has_ready()) else {
                return;
            };
            let ready = node.ready();
            if let Some(persist) = ready.persist {
                member.disk.write(persist);
            }
            let is_fast = member.fast_disk;
            let member = self.members.get_mut(&id).unwrap();
            if let Some(snapshot) = &ready.snapshot {
                member.applied = self.checker.on_install(id, snapshot, &member.disk);
            }
            self.checker.on_apply(id, member.applied.len(), &ready.committed, &member.disk);
            member.applied.extend(ready.committed);
            for read in ready.reads {
                self.checker.on_read(id, read, member.applied.len() as Index);
            }
            for message in ready.messages {
                self.send(message);
            }
            if is_fast {
                self.complete_writes(id);
            }
        }
    }

    fn observe(&mut self, id: PeerId) {
        let disks = self.members.iter().map(|(&id, member)| (id, &member.disk)).collect();
        if let Some(node) = &self.members[&id].node {
            self.checker.observe(node, &disks);
        }
        let live = self.members.values().filter_map(|member| member.node.as_ref());
        self.checker.observe_all(&live);
    }

    // What happens on the wire.

    /// Delivers one message, unless its link is cut or its recipient down.
    pub(crate) fn deliver(&mut self, message: Message) {
        let to = message.to;
        if self.cut.contains(&(message.from, to)) {
            return;
        }
        if let Some(node) = &mut self.member(to).node {
            node.step(message).unwrap();
            self.handle_ready(to);
        }
    }

    /// Delivers one message, but leaves the replica's output unprocessed until its next event.
    pub(crate) fn deliver_lazily(&mut self, message: Message) {
        let to = message.to;
        if self.cut.contains(&(message.from, to)) {
            return;
        }
        if let Some(node) = &mut self.member(to).node {
            node.step(message).unwrap();
            self.observe(to);
        }
    }

    /// Delivers messages, including newly sent ones, until none are left.
    pub(crate) fn deliver_all(&mut self) {
        self.deliver_where(|_| true);
    }

    /// Delivers the messages that match `wanted`, including newly sent ones. The rest stay in flight.
    pub(crate) fn deliver_where(&mut self, wanted: impl Fn(&Message) -> bool) {
        while let Some(at) = self.wire.iter().position(&wanted) {
            let message = self.wire.remove(at);
            self.deliver(message);
        }
    }

    /// Takes messages off the wire: lost, or held back by the test.
    pub(crate) fn take_where(&mut self, wanted: impl Fn(&Message) -> bool) -> Vec<Message> {
        let (taken, kept) = std::mem::take(&mut self.wire).into_iter().partition(wanted);
        self.wire = kept;
        taken
    }

    /// Cuts all links between the two groups.
    pub(crate) fn partition(&mut self, left: &[PeerId], right: &[PeerId]) {
        for &a in left {
            for &b in right {
                self.cut.insert((a, b));
                self.cut.insert((b, a));
            }
        }
    }

    pub(crate) fn isolate(&mut self, id: PeerId) {
        let others: Vec<PeerId> = self.ids().into_iter().filter(|&other| other != id).collect();
        self.partition(&[id], &others);
    }

    pub(crate) fn heal(&mut self) {
        self.cut.clear();
    }

    // Helpers that span several steps.

    /// Lets time pass for these replicas; everything is delivered between ticks.
    pub(crate) fn run_ticks_on(&mut self, ids: &[PeerId], ticks: u32) {
        for _ in 0..ticks {
            for &id in ids {
                self.tick(id);
            }
            self.deliver_all();
        }
    }

    pub(crate) fn run_ticks(&mut self, ticks: u32) {
        let ids = self.ids();
        self.run_ticks_on(&ids, ticks);
    }

    /// Lets one replica's election timer fire; nothing is delivered.
    pub(crate) fn time_out(&mut self, id: PeerId) {
        let status = self.node(id).status();
        for _ in status.election_elapsed..status.election_timeout {
            self.tick(id);
        }
    }

    /// Lets one replica win an election on the links that work.
    pub(crate) fn elect(&mut self, id: PeerId) {
        self.time_out(id);
        self.deliver_all();
        assert_eq!(self.role(id), Role::Leader, "{:?}", self.node(id).status());
    }

    /// The running leader with the highest term.
    pub(crate) fn leader(&self) -> Option<PeerId> {
        self.live().filter(|node| node.role() == Role::Leader).max_by_key(|node| node.term()).map(Node::id)
    }
}

pub(crate) fn is_vote(message: &Message) -> bool {
    matches!(message.body, Body::Vote { .. })
}
