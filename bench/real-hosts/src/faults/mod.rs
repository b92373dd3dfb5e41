//! Clients work while faults come and go. Afterward, what they saw and what the replicas hold is checked.

mod history;
mod nemesis;

use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail, ensure};
use rand::RngExt as _;
use switchyard_model::{JobId, SimTime, stream};
use switchyard_raft::Rule;
use switchyard_sim::{Op, Order, Reply, Request, StateMachine};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use self::history::{History, Observed};
use crate::client::{Client, Connection, PORT, submission};
use crate::group::{Group, System};
use crate::hosts::{HOSTS, Hosts, address};
use crate::replica::Settings;
use crate::wire::{Answer, Call};

const CLIENTS: u64 = 8;
/// After the last fault is repaired, the replicas have this long to answer every client and to agree.
const RECOVERY: Duration = Duration::from_secs(60);

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// Decides the faults and the clients' requests. Timing is real, so two runs of a seed differ.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// How many seeds to run, counting up
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..))]
    runs: u64,
    /// How long each run injects faults
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u64).range(1..))]
    seconds: u64,
    /// Break a Raft rule, such as `commit_majority`, to see the checks fail
    #[arg(long = "break", value_name = "RULE", value_parser = |text: &str| serde_json::from_value::<Rule>(text.into()))]
    broken: Option<Rule>,
}

pub(crate) async fn run(options: &Options) -> Result<ExitCode> {
    // Short timeouts fit more elections into a run, and frequent snapshots make replicas that fall behind need one.
    let settings =
        Settings { tick_ms: 50, snapshot_entries: 500, broken: options.broken, ..Settings::default() };
    println!("Replicas: {settings:?}");
    let (hosts, mut failed) = (Hosts::create(32)?, 0);
    for seed in (options.seed..).take(options.runs as usize) {
        println!("Seed {seed}:");
        match one_run(seed, Duration::from_secs(options.seconds), settings.clone()).await {
            Ok(summary) => println!("Seed {seed} passed: {summary}"),
            Err(error) => {
                println!("Seed {seed} FAILED: {error:#}");
                failed += 1;
            }
        }
        crate::hosts::heal_network()?;
        hosts.format_disks()?;
    }
    println!("{} of {} runs passed.", options.runs - failed, options.runs);
    Ok(if failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

async fn one_run(seed: u64, length: Duration, settings: Settings) -> Result<String> {
    let mut group = Group::start(System::Switchyard, settings)?;
    let (history, done) = (Arc::new(Mutex::new(History::default())), Arc::new(AtomicBool::new(false)));
    let mut clients = JoinSet::new();
    for session in 1..=CLIENTS {
        clients.spawn(work(seed, session, Arc::clone(&history), Arc::clone(&done)));
    }
    let faults = nemesis::run(&mut group, seed, length).await;
    done.store(true, Ordering::Relaxed);
    let patience = if faults.is_ok() { RECOVERY } else { Duration::ZERO };
    let retries = timeout(patience, clients.join_all()).await;
    let history = std::mem::take(&mut *history.lock().unwrap_or_else(PoisonError::into_inner));
    // What the clients saw comes first: it says the most about what went wrong.
    let operations = history.check_linearizable()?;
    let faults = faults?;
    let retries: u64 = retries.context("some writes were never answered")?.into_iter().sum();
    let (state, term) =
        timeout(RECOVERY, agreed_state()).await.context("the replicas never reached the same index")??;
    let jobs = history.check_final_state(state.cluster())?;
    Ok(format!("{faults}; {operations} operations, {retries} retries, {jobs} jobs, {term} terms"))
}

/// Clients cancel and look up recent jobs of all clients, so that their operations on one job overlap.
async fn work(seed: u64, session: u64, history: Arc<Mutex<History>>, done: Arc<AtomicBool>) -> u64 {
    let (mut random, mut client, mut seq) =
        (stream(seed, &format!("client {session}")), Client::default(), 0);
    let history = || history.lock().unwrap_or_else(PoisonError::into_inner);
    while !done.load(Ordering::Relaxed) {
        sleep(Duration::from_millis(random.random_range(0..30))).await;
        let (choice, recent) = (random.random_range(0..4), history().recent_job(random.random_range(0..8)));
        if let Some(job) = recent.filter(|_| choice >= 2) {
            let called = Instant::now();
            if let Some(state) = client.read(random.random_range(0..HOSTS), job).await {
                history().read(job, called, state);
            }
            continue;
        }
        seq += 1;
        let (job, request): (JobId, Request) = match recent.filter(|_| choice == 1) {
            Some(job) => (
                job,
                Request { session, seq, op: Op::Order { order: Order::Cancel(job), at: SimTime::ZERO } },
            ),
            None => submission(session, seq),
        };
        let kind = if matches!(request.op, Op::Submit(_)) { Observed::Submit } else { Observed::Cancel };
        let write = history().begin(job, kind(None));
        let reply = client.write(&request).await;
        history().finish(write, kind(Some(reply == Reply::Accepted)));
    }
    client.retries
}

/// Waits until all replicas have applied the same entries, and requires their states to be equal byte for byte.
async fn agreed_state() -> Result<(StateMachine, u64)> {
    loop {
        let mut replicas = Vec::new();
        for host in 0..HOSTS {
            let Ok(mut connection) = Connection::open(address(host, PORT)).await else { break };
            let before = connection.status().await?;
            let Answer::Dump(image) = connection.call(Call::Dump).await? else {
                bail!("no dump from replica {host}")
            };
            if connection.status().await?.applied == before.applied {
                replicas.push((before, image));
            }
        }
        if replicas.len() == HOSTS
            && replicas.iter().all(|(status, _)| status.applied == replicas[0].0.applied)
        {
            let (status, image) = &replicas[0];
            ensure!(
                replicas.iter().all(|(_, own)| own == image),
                "the replicas' states differ at index {}",
                status.applied
            );
            let mut state = StateMachine::new(HOSTS as u32)?;
            state.restore(image).context("the final state is damaged")?;
            return Ok((state, status.term));
        }
        sleep(Duration::from_millis(100)).await;
    }
}
