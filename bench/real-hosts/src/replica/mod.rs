//! One replica as a process: the simulation's Raft core and cluster state, driven by a real clock, sockets and disk.

mod network;
mod store;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, SystemTime};

use anyhow::{Context as _, Result};
use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, Stream, stream};
use switchyard_raft::{Config, Index, Persist, RawNode, ReadMode, Role, Rule};
use switchyard_sim::{Entry, StateMachine, Timing};
use tokio::net::TcpListener;
use tokio::sync::{mpsc, oneshot};

use self::network::Peers;
use self::store::Store;
use crate::wire::{Answer, Call, Status};

/// The exit code of a replica that could not write to its disk. Raft isn't safe without durable writes, so it stops.
pub(crate) const DISK_FAILED: u8 = 3;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Settings {
    pub(crate) tick_ms: u64,
    pub(crate) election_ticks: u32,
    pub(crate) heartbeat_ticks: u32,
    pub(crate) snapshot_entries: u64,
    pub(crate) broken: Option<Rule>,
}

impl Default for Settings {
    /// The simulation's timeouts, and etcd's interval between snapshots.
    fn default() -> Self {
        let Timing { tick_micros, election_ticks, heartbeat_ticks, .. } = Timing::default();
        Settings {
            tick_ms: tick_micros / 1_000,
            election_ticks,
            heartbeat_ticks,
            snapshot_entries: 100_000,
            broken: None,
        }
    }
}

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// Its place among the members, from 0
    #[arg(long)]
    id: usize,
    #[arg(long)]
    store: PathBuf,
    /// As JSON
    #[arg(long, value_parser = |text: &str| serde_json::from_str::<Settings>(text))]
    settings: Settings,
    /// The addresses of all members. It listens only on its own.
    #[arg(required = true)]
    members: Vec<SocketAddr>,
}

enum Event {
    Message(switchyard_raft::Message),
    Call(Call, oneshot::Sender<Answer>),
    Written(Result<Vec<Persist>>),
}

struct Replica {
    node: RawNode<Stream>,
    state: StateMachine,
    applied: Index,
    snapshot_entries: u64,
    peers: Peers,
    disk: std::sync::mpsc::Sender<Persist>,
    /// The clients that wait for the entry at each index, with the session and number of their request.
    writes: BTreeMap<Index, (u64, u64, oneshot::Sender<Answer>)>,
    reads: BTreeMap<u64, (JobId, oneshot::Sender<Answer>)>,
    next_read: u64,
}

pub(crate) async fn run(options: &Options) -> Result<ExitCode> {
    // A panic in any thread or task must end the process, where the harness notices it.
    std::panic::set_hook(Box::new(|panic| {
        eprintln!("{panic}");
        std::process::abort();
    }));
    let Options { id, settings, members, .. } = options;
    let listener = TcpListener::bind(members.get(*id).context("--id is not among the members")?).await?;
    let (events, mut inbox) = mpsc::unbounded_channel();
    let store = Store::open(&options.store)?;
    let config = Config {
        election_ticks: settings.election_ticks,
        heartbeat_ticks: settings.heartbeat_ticks,
        max_entries_per_message: 1_024,
        keep_entries: (settings.snapshot_entries / 8) as usize,
        broken: settings.broken.into_iter().collect(),
        ..Config::new(*id as u64, (0..members.len() as u64).collect())
    };
    let started = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?.as_nanos() as u64;
    let mut replica = Replica {
        node: RawNode::new(config, store.load()?, stream(started, &format!("timers {id}")))?,
        state: StateMachine::new(members.len() as u32)?,
        applied: 0,
        snapshot_entries: settings.snapshot_entries,
        peers: Peers::connect(members),
        disk: store.write_in_background(events.clone()),
        writes: BTreeMap::new(),
        reads: BTreeMap::new(),
        next_read: 0,
    };
    tokio::spawn(network::serve(listener, events));
    // After SIGSTOP the interval makes up for the missed ticks first, as a paused replica does in the simulation.
    let mut ticks = tokio::time::interval(Duration::from_millis(settings.tick_ms));
    let mut batch = Vec::new();
    loop {
        tokio::select! {
            biased;
            _ = ticks.tick() => replica.tick(),
            _ = inbox.recv_many(&mut batch, 4_096) => {}
        }
        for event in batch.drain(..) {
            match event {
                // A message that the core refuses is as good as lost.
                Event::Message(message) => drop(replica.node.step(message)),
                Event::Call(call, answer) => replica.call(call, answer),
                Event::Written(Ok(writes)) => replica.written(writes),
                Event::Written(Err(error)) => {
                    eprintln!("         replica {id} stops: {error:#}");
                    return Ok(ExitCode::from(DISK_FAILED));
                }
            }
        }
        replica.carry_out()?;
    }
}

impl Replica {
    fn tick(&mut self) {
        self.node.tick();
        // Dropping a call closes its connection, and the client tries elsewhere.
        if self.node.role() != Role::Leader {
            self.writes.clear();
        }
        let oldest = self.next_read.saturating_sub(1_000);
        self.reads = self.reads.split_off(&oldest);
    }

    fn call(&mut self, call: Call, answer: oneshot::Sender<Answer>) {
        let not_leader = Answer::NotLeader(self.node.leader());
        let at_once = match call {
            Call::Write(request) => {
                let (session, seq) = (request.session, request.seq);
                match Entry::Request(request).encode().and_then(|data| self.node.propose(data).ok()) {
                    Some((_, index)) => return drop(self.writes.insert(index, (session, seq, answer))),
                    None => not_leader,
                }
            }
            Call::Read(job) => {
                self.next_read += 1;
                match self.node.read(self.next_read, ReadMode::Quorum) {
                    Ok(()) => return drop(self.reads.insert(self.next_read, (job, answer))),
                    Err(_) => not_leader,
                }
            }
            Call::Status => Answer::Status(Status {
                is_leader: self.node.role() == Role::Leader,
                term: self.node.term(),
                applied: self.applied,
            }),
            Call::Dump => Answer::Dump(self.state.snapshot().map(|image| image.to_vec()).unwrap_or_default()),
        };
        drop(answer.send(at_once));
    }

    fn written(&mut self, writes: Vec<Persist>) {
        for write in writes {
            self.node.on_persisted(write.mark);
            self.peers.send(write.messages);
        }
    }

    /// Follows the driver's duties in the documentation of `switchyard_raft`.
    fn carry_out(&mut self) -> Result<()> {
        while self.node.has_ready() {
            let ready = self.node.ready();
            self.peers.send(ready.messages);
            if let Some(persist) = ready.persist {
                // If the writer has stopped, its error is on the way.
                drop(self.disk.send(persist));
            }
            if let Some(snapshot) = ready.snapshot {
                self.state.restore(&snapshot.data).context("the snapshot is damaged")?;
                self.applied = snapshot.index;
            }
            for entry in ready.committed {
                self.apply(&entry)?;
            }
            for read in ready.reads {
                if let Some((job, answer)) = self.reads.remove(&read.context) {
                    drop(answer.send(Answer::Read(self.state.cluster().job(job).map(|record| record.state))));
                }
            }
        }
        Ok(())
    }

    fn apply(&mut self, entry: &switchyard_raft::Entry) -> Result<()> {
        self.state.apply(entry);
        self.applied = entry.index;
        // Another leader's entry may have taken the index. The session then has no answer, and the client tries again.
        if let Some((session, seq, answer)) = self.writes.remove(&entry.index) {
            let reply = self.state.cluster().answer(session, seq);
            drop(answer.send(reply.map_or(Answer::NotLeader(self.node.leader()), Answer::Written)));
        }
        if entry.index.is_multiple_of(self.snapshot_entries) {
            self.node.compact(entry.index, self.state.snapshot().context("the state can't be encoded")?)?;
        }
        Ok(())
    }
}
