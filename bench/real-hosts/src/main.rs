//! Runs the control plane's own Raft core and cluster state as five processes, each with its own network stack and disk.
//!
//! This checks the simulation against reality, and is not part of the product. `docs/evidence/raft.md` has the results.
//!
//! # The setup
//!
//! A replica is `switchyard-raft` and the simulation's cluster state, unchanged. It talks over TCP with
//! [Tokio](https://tokio.rs), listens only on the address that it is given, and keeps its log in
//! [redb](https://www.redb.org) with an fsync for every transaction. It accepts and cancels jobs, but it has no
//! scheduler and no nodes.
//!
//! Each of the five hosts has its own network namespace, firewall and ext4 file system on a loop device. Without loop
//! devices or `mkfs.ext4`, the harness uses tmpfs, where fsync does nothing, and says so. The disk images are in
//! `$TMPDIR`, which must be on a real disk for `throughput`. All of it lives in private namespaces, which the kernel
//! removes when the harness exits, even if it is killed.
//!
//! Every run prints its commit and configuration. A seed decides the faults and the clients' requests.
//!
//! # Faults
//!
//! Eight clients submit, cancel and look up jobs, and retry a write at other replicas until it is answered. Meanwhile
//! the harness injects one fault at a time into one to three replicas, usually including the leader:
//!
//! - **Crash, also of all five at once:** `SIGKILL`, then a restart from the disk.
//! - **Pause:** `SIGSTOP`, then `SIGCONT`.
//! - **Partition:** nftables drops all packets between the two sides.
//! - **One-way partition, in either direction:** nftables drops the connections on which one side sends.
//! - **Full disk:** A file takes all free space. A replica whose write fails stops, and is restarted afterward.
//!
//! These runs use ticks of 50 ms and a snapshot every 500 entries, so that they have many elections and snapshot
//! transfers. Afterward, the harness checks that:
//!
//! - The clients' history is linearizable, by the same [checker](https://crates.io/crates/porcupine-rs) as in the
//!   simulation. A request that counted twice would fail here.
//! - Every write was answered, and the replicas hold exactly the acknowledged jobs and cancellations.
//! - All five replicas end with the same state, byte for byte.
//!
//! # Failover
//!
//! `failover` kills the leader of an idle group, and measures the time until a new leader has committed a write. It
//! does this 50 times, and again for a five-member [etcd](https://etcd.io). The simulation's 1,000 kills end a little
//! sooner, when the new leader commits the empty entry that begins its term.
//!
//! All three use pre-vote, ticks of 250 ms and an election timeout of 8 to 15 ticks. etcd sends a heartbeat with every
//! tick, and Switchyard with every other one. The samples are compared by their Kolmogorov-Smirnov distance.
//!
//! # Throughput
//!
//! In `throughput`, each client has its own connection to the leader and sends one write at a time. Both systems get
//! the same bytes, sync every write to the same kind of disk, and take a snapshot every 100,000 entries. Each
//! measurement starts on empty disks, after two seconds of warm-up.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "its results go to the terminal")]

mod client;
mod etcd;
mod failover;
mod faults;
mod group;
mod hosts;
mod replica;
mod sandbox;
mod statistics;
mod throughput;
mod wire;

use std::process::ExitCode;

use clap::Parser;

/// Check the simulated control plane against real sockets and disks. Needs root on Linux.
#[derive(Debug, Parser)]
enum Task {
    /// Inject faults from a seed, and check what the clients saw
    Faults(faults::Options),
    /// Kill the leader repeatedly, and compare the failover times with etcd and the simulation
    Failover(failover::Options),
    /// Measure committed writes per second and their latency, next to etcd
    Throughput(throughput::Options),
    /// Run one replica
    #[command(hide = true)]
    Replica(replica::Options),
}

fn main() -> ExitCode {
    let task = Task::parse();
    let outcome =
        if matches!(task, Task::Replica(_)) || sandbox::is_inside() { run(&task) } else { sandbox::enter() };
    outcome.unwrap_or_else(|error| {
        eprintln!("error: {error:#}");
        ExitCode::FAILURE
    })
}

fn run(task: &Task) -> anyhow::Result<ExitCode> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    if !matches!(task, Task::Replica(_)) {
        sandbox::prepare()?;
        println!("Commit: {}\nConfiguration: {task:?}", sandbox::commit());
    }
    runtime.block_on(async {
        match task {
            Task::Faults(options) => faults::run(options).await,
            Task::Failover(options) => failover::run(options).await,
            Task::Throughput(options) => throughput::run(options).await,
            Task::Replica(options) => replica::run(options).await,
        }
    })
}
