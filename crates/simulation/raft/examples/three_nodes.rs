//! Three replicas in one process maintain a list of reserved GPUs. They elect a leader, commit commands,
//! serve a read, transfer leadership, and survive the loss of the leader.
//!
//! The network is a queue that loses nothing, and a write is durable at once. Run it with
//! `cargo run -p switchyard-raft --example three_nodes`.
#![allow(clippy::print_stdout)]

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::error::Error;

use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use switchyard_raft::{Config, Message, PeerId, RawNode, ReadMode, Restored, Role};

/// One replica with its state machine.
struct Replica {
    node: RawNode<ChaCha8Rng>,
    reserved: BTreeSet<String>,
}

impl Replica {
    /// Does the driver's work: sends messages, persists state, applies entries and serves reads.
    fn handle_ready(&mut self, wire: &mut VecDeque<Message>) {
        while self.node.has_ready() {
            let ready = self.node.ready();
            wire.extend(ready.messages);
            if let Some(persist) = ready.persist {
                // A real driver writes hard state and entries here and waits until they are durable.
                wire.extend(persist.messages);
                self.node.on_persisted(persist.mark);
            }
            for entry in &ready.committed {
                self.apply(&String::from_utf8_lossy(entry.command()));
            }
            for read in ready.reads {
                println!("  {} answers question {}: {:?}", self.node.id(), read.context, self.reserved);
            }
        }
    }

    fn apply(&mut self, command: &str) {
        match command.split_once(' ') {
            Some(("reserve", gpu)) => drop(self.reserved.insert(gpu.to_owned())),
            Some(("release", gpu)) => drop(self.reserved.remove(gpu)),
            // A new leader starts its term with a no-op entry.
            _ => return,
        }
        println!("  {} applies {command:?}", self.node.id());
    }
}

#[derive(Default)]
struct Group {
    replicas: BTreeMap<PeerId, Replica>,
}

impl Group {
    fn node(&mut self, id: PeerId) -> Result<&mut RawNode<ChaCha8Rng>, String> {
        self.replicas.get_mut(&id).map(|replica| &mut replica.node).ok_or(format!("{id} is gone"))
    }

    /// Ticks, and delivers all messages after each tick.
    fn run(&mut self, ticks: u32) -> Result<(), Box<dyn Error>> {
        for _ in 0..ticks {
            let mut wire = VecDeque::new();
            for replica in self.replicas.values_mut() {
                replica.node.tick();
                replica.handle_ready(&mut wire);
            }
            while let Some(message) = wire.pop_front() {
                if let Some(replica) = self.replicas.get_mut(&message.to) {
                    replica.node.step(message)?;
                    replica.handle_ready(&mut wire);
                }
            }
        }
        Ok(())
    }

    /// Ticks until a leader is elected.
    fn wait_for_leader(&mut self) -> Result<PeerId, Box<dyn Error>> {
        loop {
            self.run(1)?;
            let mut nodes = self.replicas.values().map(|replica| &replica.node);
            if let Some(leader) = nodes.find(|node| node.role() == Role::Leader) {
                println!("{} leads term {}", leader.id(), leader.term());
                return Ok(leader.id());
            }
        }
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut group = Group::default();
    for id in 1..=3 {
        let config = Config::new(id, vec![1, 2, 3]);
        let node = RawNode::new(config, Restored::default(), ChaCha8Rng::seed_from_u64(id))?;
        group.replicas.insert(id, Replica { node, reserved: BTreeSet::new() });
    }

    let first = group.wait_for_leader()?;
    for command in ["reserve gpu 0", "reserve gpu 1", "release gpu 0"] {
        group.node(first)?.propose(command.as_bytes().into())?;
    }
    group.run(1)?;

    let follower = first % 3 + 1;
    println!("{follower} follows, and is asked what is reserved");
    group.node(follower)?.read(1, ReadMode::Quorum)?;
    group.run(1)?;

    println!("{first} hands over to {follower}");
    group.node(first)?.transfer(follower)?;
    let second = group.wait_for_leader()?;

    println!("{second} crashes");
    group.replicas.remove(&second);
    let third = group.wait_for_leader()?;
    group.node(third)?.propose(b"reserve gpu 2".as_slice().into())?;
    group.run(1)
}
