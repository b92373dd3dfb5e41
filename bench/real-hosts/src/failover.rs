//! The time from killing an idle group's leader until a new leader has committed a write: ours, etcd's and the simulation's.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use rand::RngExt as _;
use switchyard_model::{SimDuration, SimTime, stream};
use switchyard_sim::{Command, Scenario, World};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use crate::group::{Group, System};
use crate::hosts::{HOSTS, Hosts};
use crate::replica::Settings;
use crate::statistics::Sample;

const SIMULATED_KILLS: u64 = 1_000;
/// How often each survivor is asked whether it leads.
const POLL: Duration = Duration::from_millis(10);

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u64).range(1..))]
    kills: u64,
    /// Decides the moments of the kills
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// The etcd program to compare with
    #[arg(long)]
    etcd: Option<PathBuf>,
}

pub(crate) async fn run(options: &Options) -> Result<ExitCode> {
    println!("Replicas: {:?}", Settings::default());
    let hosts = Hosts::create(1_024)?;
    let simulated = Sample::new((0..SIMULATED_KILLS).map(simulate).collect::<Result<_>>()?);
    println!(
        "{:<14} kills  shortest  10%     median  90%     longest  distance from the simulation",
        "seconds"
    );
    print_row("Simulation", &simulated, "");
    for system in System::all(options.etcd.as_ref()) {
        let (name, sample) = (system.name()?, measure(system, options).await?);
        let (distance, by_chance) = sample.distance(&simulated);
        print_row(&name, &sample, &format!("{distance:.2} (significant above {by_chance:.2})"));
        hosts.format_disks()?;
    }
    Ok(ExitCode::SUCCESS)
}

fn print_row(name: &str, sample: &Sample, distance: &str) {
    let [shortest, low, median, high, longest] =
        [0, 10, 50, 90, 100].map(|percent| sample.percentile(percent));
    println!(
        "{name:<14} {:<6} {shortest:<9.2} {low:<7.2} {median:<7.2} {high:<7.2} {longest:<8.2} {distance}",
        sample.len()
    );
}

async fn measure(system: System, options: &Options) -> Result<Sample> {
    let (mut group, mut times) = (Group::start(system, Settings::default())?, Vec::new());
    let mut random = stream(options.seed, "kills");
    for kill in 1..=options.kills {
        group.leader().await?;
        // The member that was restarted catches up, and the kill falls anywhere between two heartbeats.
        sleep(Duration::from_millis(random.random_range(3_000..4_000))).await;
        let leader = group.leader().await?;
        let killed = Instant::now();
        group.kill(leader)?;
        let mut probes = JoinSet::new();
        for host in (0..HOSTS).filter(|host| *host != leader) {
            probes.spawn(write_once_leader(group.system.clone(), host, kill));
        }
        timeout(Duration::from_secs(60), probes.join_next())
            .await
            .context("no new leader within a minute")?
            .transpose()?;
        times.push(killed.elapsed().as_secs_f64());
        group.restart(leader)?;
    }
    Ok(Sample::new(times))
}

async fn write_once_leader(system: System, host: usize, seq: u64) {
    let attempt = async || {
        let mut writer = system.connect(host).await?;
        while !writer.is_leader().await? {
            sleep(POLL).await;
        }
        writer.write(1, seq).await
    };
    while attempt().await.is_err() {
        sleep(POLL).await;
    }
}

/// In the simulation, the first write of a new leader is the empty entry that begins its term.
fn simulate(seed: u64) -> Result<f64> {
    let scenario = Scenario { seed, ..Scenario::from_json(include_str!("idle_cluster.json"))? };
    let (mut world, _) = World::from_scenario(&scenario, None)?;
    let killed =
        SimTime::from_secs(30) + SimDuration::from_micros(stream(seed, "kill").random_range(0..1_000_000));
    world.run_until(killed, u64::MAX);
    let (leader, committed) =
        (world.leader().context("the simulation has no leader")?.0.id(), world.highest_applied());
    world.apply(Command::CrashReplica(leader))?;
    while world.highest_applied() == committed {
        world.step();
        ensure!(
            world.now().since(killed) < SimDuration::from_secs(60),
            "the simulation elected no new leader"
        );
    }
    Ok(world.now().since(killed).as_secs_f64())
}
