//! Injects one fault after another, each for a while, and repairs it.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, bail};
use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use switchyard_model::stream;
use tokio::time::{sleep, timeout};

use crate::client::{Connection, PORT};
use crate::group::Group;
use crate::hosts::{self, HOSTS};
use crate::replica::DISK_FAILED;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Kill,
    KillAll,
    Stop,
    Partition,
    /// The victims can receive messages, but not send them.
    Mute,
    /// The victims can send messages, but not receive them.
    Deafen,
    FillDisk,
}

impl Fault {
    const ALL: [Fault; 7] = [
        Fault::Kill,
        Fault::KillAll,
        Fault::Stop,
        Fault::Partition,
        Fault::Mute,
        Fault::Deafen,
        Fault::FillDisk,
    ];

    fn inject(self, group: &mut Group, victims: &[usize]) -> Result<()> {
        for &victim in victims {
            let mut others = (0..HOSTS).filter(|other| !victims.contains(other));
            match self {
                Fault::Kill | Fault::KillAll => group.kill(victim)?,
                Fault::Stop => group.signal(victim, "STOP")?,
                Fault::Partition => others.try_for_each(|other| {
                    hosts::block_packets(victim, other).and_then(|()| hosts::block_packets(other, victim))
                })?,
                Fault::Mute => others.try_for_each(|other| hosts::block_messages(victim, other, PORT))?,
                Fault::Deafen => others.try_for_each(|other| hosts::block_messages(other, victim, PORT))?,
                Fault::FillDisk => hosts::fill_disk(victim)?,
            }
        }
        Ok(())
    }

    fn repair(self, group: &mut Group, victims: &[usize]) -> Result<()> {
        match self {
            Fault::Kill | Fault::KillAll => victims.iter().try_for_each(|victim| group.restart(*victim)),
            Fault::Stop => victims.iter().try_for_each(|victim| group.signal(*victim, "CONT")),
            Fault::Partition | Fault::Mute | Fault::Deafen => hosts::heal_network(),
            Fault::FillDisk => victims.iter().try_for_each(|victim| hosts::free_disk(*victim)),
        }
    }
}

/// Every kind of fault comes once before any comes again. Returns what was done, in words.
pub(super) async fn run(group: &mut Group, seed: u64, length: Duration) -> Result<String> {
    let (mut random, start) = (stream(seed, "nemesis"), Instant::now());
    let (mut round, mut counts, mut stopped) = (Vec::new(), BTreeMap::new(), 0);
    while start.elapsed() < length {
        if round.is_empty() {
            round = Fault::ALL.to_vec();
            round.shuffle(&mut random);
        }
        let Some(fault) = round.pop() else { break };
        // Faults that involve the leader are the ones that can do harm, so most do.
        let (leader, mut victims): (usize, Vec<usize>) = (group.leader().await?, (0..HOSTS).collect());
        victims.shuffle(&mut random);
        if random.random_bool(0.75) {
            victims.sort_by_key(|victim| *victim != leader);
        }
        victims.truncate(if fault == Fault::KillAll {
            HOSTS
        } else {
            [1, 2, 2, 3][random.random_range(0..4)]
        });
        println!(
            "{:6.1} s {fault:?} {victims:?}, with {leader} as the leader",
            start.elapsed().as_secs_f64()
        );
        fault.inject(group, &victims)?;
        sleep(Duration::from_millis(random.random_range(600..2_500))).await;
        // A leader that is cut off from a majority must step down. If it doesn't, either it or the firewall is broken.
        if matches!(fault, Fault::Partition | Fault::Mute | Fault::Deafen)
            && victims.len() <= 2
            && victims.contains(&leader)
        {
            timeout(Duration::from_secs(20), steps_down(leader))
                .await
                .context("the leader stayed on although it was cut off")??;
        }
        fault.repair(group, &victims)?;
        sleep(Duration::from_millis(random.random_range(300..1_200))).await;
        for host in 0..HOSTS {
            match group.exit_code(host)? {
                None => {}
                Some(code) if code == i32::from(DISK_FAILED) && fault == Fault::FillDisk => {
                    stopped += 1;
                    group.restart(host)?;
                }
                Some(code) => bail!("replica {host} exited by itself with code {code}"),
            }
        }
        *counts.entry(fault).or_insert(0) += 1;
    }
    let counts: Vec<String> = counts.iter().map(|(fault, count)| format!("{count} {fault:?}")).collect();
    Ok(format!("{}; {stopped} stopped by a full disk", counts.join(", ")))
}

async fn steps_down(leader: usize) -> Result<()> {
    let mut connection = Connection::open(hosts::address(leader, PORT)).await?;
    while connection.status().await?.is_leader {
        sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}
