//! Runs the control plane's own Raft core and cluster state as five processes, each with its own network stack and disk.
//!
//! This checks the simulation against reality, and is not part of the product. `docs/evidence/real-hosts.md` describes the method.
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
