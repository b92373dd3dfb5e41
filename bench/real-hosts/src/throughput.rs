//! Committed writes per second and their latency. Each client has its own connection to the leader, and one write under way.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::Result;
use tokio::task::JoinSet;

use crate::group::{Group, System};
use crate::hosts::Hosts;
use crate::replica::Settings;
use crate::statistics::Sample;

const WARM_UP: Duration = Duration::from_secs(2);

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// The numbers of clients to measure with
    #[arg(long, value_delimiter = ',', default_value = "1,16,256")]
    clients: Vec<u64>,
    /// How long each measurement lasts
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..))]
    seconds: u64,
    /// The etcd program to compare with
    #[arg(long)]
    etcd: Option<PathBuf>,
}

pub(crate) async fn run(options: &Options) -> Result<ExitCode> {
    println!("Replicas: {:?}", Settings::default());
    let hosts = Hosts::create(1_024)?;
    println!("{:<14} clients  writes/s  median (ms)  99th percentile (ms)", "");
    for &clients in &options.clients {
        for system in System::all(options.etcd.as_ref()) {
            let name = system.name()?;
            let latencies = measure(system, clients, Duration::from_secs(options.seconds)).await?;
            let (rate, median, high) = (
                latencies.len() as u64 / options.seconds,
                latencies.percentile(50),
                latencies.percentile(99),
            );
            println!("{name:<14} {clients:<8} {rate:<9} {median:<12.2} {high:.2}");
            hosts.format_disks()?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// The milliseconds of each write that was acknowledged during the measurement. A write that fails ends the benchmark.
async fn measure(system: System, clients: u64, length: Duration) -> Result<Sample> {
    let group = Group::start(system, Settings::default())?;
    let (leader, mut tasks) = (group.leader().await?, JoinSet::new());
    let start = Instant::now() + WARM_UP;
    for session in 1..=clients {
        let mut writer = group.system.connect(leader).await?;
        tasks.spawn(async move {
            let mut latencies = Vec::new();
            for seq in 1.. {
                let called = Instant::now();
                writer.write(session, seq).await?;
                match Instant::now() {
                    now if now > start + length => break,
                    now if now > start => latencies.push((now - called).as_secs_f64() * 1e3),
                    _ => {}
                }
            }
            anyhow::Ok(latencies)
        });
    }
    let all: Vec<Vec<f64>> = tasks.join_all().await.into_iter().collect::<Result<_>>()?;
    Ok(Sample::new(all.concat()))
}
