//! Both cores play the same schedules; whenever no message is left, their replicas must be alike.
//!
//! The test works around these intended differences:
//!
//! | subject | our core | the `raft` crate |
//! |---|---|---|
//! | Elections | Grants no votes for one timeout after a restart, remembers its leader across terms, and can campaign right after stepping down | Grants a pre-vote for its current term if it has not voted |
//! | Commit index | Is saved to disk at different times | Is included in votes |
//! | Reads | Returns a read once its index is applied | Drops reads until the leader has committed in its term, forwards those of a deposed leader, confirms them with heartbeats, and repeats duplicated replies |
//! | Leadership transfers | Retries with each heartbeat, and appends an empty entry when it gives up | Candidates ignore them |
//!
//! `--batch` shows a bug in the crate's `batch_append` option: entries to resend are added to an empty append with a
//! later index, which the follower rejects.
//!
//! # What is compared
//!
//! A seed generates 3 or 5 replicas and 5 to 39 steps: commands, elections, transfers, reads, partitions, crashes
//! and restarts. Messages are dropped, delayed and duplicated. After each step and a final heal, every replica must
//! match in role, term, vote, leader, commit index, log, applied entries and answered reads.

mod cluster;
mod core;
mod ours;
mod schedule;
mod theirs;

use std::sync::OnceLock;

use cluster::Cluster;
use schedule::{Conditions, Schedule, Step};
use switchyard_raft::{Rule, Rules};

use self::core::View;

/// More than a schedule has ticks, so that nothing times out unless it is meant to.
const ELECTION_TICKS: u32 = 120;

/// How the cores differ on purpose.
#[derive(Clone, Copy, Default)]
struct Switches {
    /// Rules that our core breaks.
    broken: Rules,
    /// Whether to set the `raft` crate's `batch_append`, and to deliver all messages of a round before any reply.
    batch: bool,
}

static SWITCHES: OnceLock<Switches> = OnceLock::new();

fn switches() -> Switches {
    SWITCHES.get().copied().unwrap_or_default()
}

pub struct Options {
    from: u64,
    seeds: u64,
    switches: Switches,
}

impl Options {
    pub fn parse(words: &[&str]) -> Option<Self> {
        let mut options = Self { from: 0, seeds: 10_000, switches: Switches::default() };
        let mut words = words.iter();
        while let Some(&word) = words.next() {
            match word {
                "--from" => options.from = words.next()?.parse().ok()?,
                "--seeds" => options.seeds = words.next()?.parse().ok()?,
                "--batch" => options.switches.batch = true,
                "--broken" => {
                    let name = words.next()?.replace('_', "");
                    let rule =
                        Rule::ALL.into_iter().find(|rule| format!("{rule:?}").eq_ignore_ascii_case(&name))?;
                    options.switches.broken = options.switches.broken.with(rule);
                }
                _ => return None,
            }
        }
        Some(options)
    }
}

/// Where and how two runs diverged.
struct Difference {
    step: usize,
    what: String,
}

fn compare(ours: &[Option<View>], theirs: &[Option<View>]) -> Option<String> {
    for (id, pair) in (1..).zip(ours.iter().zip(theirs)) {
        if let (Some(ours), Some(theirs)) = pair
            && ours != theirs
        {
            return Some(format!("replica {id}\n  ours   {ours:?}\n  theirs {theirs:?}"));
        }
    }
    None
}

fn run(schedule: &Schedule) -> Option<Difference> {
    let mut ours = Cluster::<ours::Ours>::new(schedule.replicas);
    let mut theirs = Cluster::<theirs::Theirs>::new(schedule.replicas);
    let ending: Vec<Step> = Schedule::ending(schedule.replicas).collect();
    for (at, step) in schedule.steps.iter().chain(&ending).enumerate() {
        let played = ours.play(step).map_err(|error| format!("ours: {error}"));
        let played = played.and_then(|()| theirs.play(step).map_err(|error| format!("theirs: {error}")));
        let difference = played.err().or_else(|| compare(&ours.views(), &theirs.views()));
        if let Some(what) = difference {
            return Some(Difference { step: at, what });
        }
    }
    None
}

/// Shrinks a schedule by removing steps and conditions while the runs still diverge.
fn shrink(mut schedule: Schedule) -> (Schedule, Option<Difference>) {
    for at in (0..schedule.steps.len()).rev() {
        let (mut shorter, mut calmer) = (schedule.clone(), schedule.clone());
        shorter.steps.remove(at);
        calmer.steps[at].conditions = Conditions::default();
        if let Some(simpler) = [shorter, calmer].into_iter().find(|simpler| run(simpler).is_some()) {
            schedule = simpler;
        }
    }
    let difference = run(&schedule);
    (schedule, difference)
}

/// Plays the seeds; prints the first differences and how many there are.
pub fn differ(Options { from, seeds, switches }: Options) {
    SWITCHES.get_or_init(|| switches);
    let mut different = 0;
    for seed in from..from + seeds {
        let schedule = Schedule::of(seed);
        if run(&schedule).is_none() {
            continue;
        }
        different += 1;
        if different <= 3 {
            let (schedule, difference) = shrink(schedule);
            println!("seed {seed}, {} replicas", schedule.replicas);
            for step in &schedule.steps {
                println!("  {step:?}");
            }
            if let Some(difference) = difference {
                println!("after step {}: {}", difference.step + 1, difference.what);
            }
        }
    }
    println!("{seeds} seeds, {different} with a difference");
}
