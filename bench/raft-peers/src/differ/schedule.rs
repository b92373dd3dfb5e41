//! Random schedules: operations, each with the network conditions for its messages.

use rand::{Rng, RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;

use super::core::Kind;

/// Replicas are numbered from 1. "The n-th leader" counts the replicas that believe they are the leader.
#[derive(Debug, Clone)]
pub enum Operation {
    /// Ticks every replica once, so that leaders send heartbeats.
    Beat,
    /// Proposes commands to the n-th leader.
    Propose {
        leader: usize,
        commands: u64,
    },
    /// Starts an election, after timing out the replicas in `silent` and any that could not vote yet.
    Campaign {
        who: u64,
        silent: Vec<u64>,
    },
    /// The n-th leader transfers leadership.
    Transfer {
        leader: usize,
        to: u64,
    },
    Read {
        at: u64,
    },
    /// Drops all further messages from the first replica to the second.
    Cut(Vec<(u64, u64)>),
    Heal,
    Crash(u64),
    Restart(u64),
}

/// The network conditions during one operation.
#[derive(Debug, Clone, Default)]
pub struct Conditions {
    /// The messages to drop, as (sender, recipient, kind).
    pub lost: Vec<(u64, u64, Kind)>,
    /// The messages to delay by a few rounds, as (sender, recipient, kind).
    pub late: Vec<(u64, u64, Kind)>,
    /// Whether each message is delivered again one round later.
    pub twice: bool,
    /// The seed for the order in which links deliver their messages.
    pub order: u64,
}

#[derive(Debug, Clone)]
pub struct Step {
    pub operation: Operation,
    pub conditions: Conditions,
}

#[derive(Debug, Clone)]
pub struct Schedule {
    pub replicas: u64,
    pub steps: Vec<Step>,
}

struct Draw {
    rng: ChaCha8Rng,
    replicas: u64,
}

impl Draw {
    fn one(&mut self) -> u64 {
        self.rng.random_range(1..=self.replicas)
    }

    fn some(&mut self) -> Vec<u64> {
        let share = self.rng.random_range(0..=4);
        (1..=self.replicas).filter(|_| self.rng.random_range(0..4) < share).collect()
    }

    fn cut(&mut self) -> Vec<(u64, u64)> {
        let replicas = self.replicas;
        let all = (1..=replicas).flat_map(|from| (1..=replicas).map(move |to| (from, to)));
        let one = self.one();
        let side = self.some();
        match self.rng.random_range(0..4) {
            0 => vec![(one, self.one())],
            1 => all.filter(|&(from, to)| from == one || to == one).collect(),
            _ => all.filter(|(from, to)| side.contains(from) != side.contains(to)).collect(),
        }
    }

    fn operation(&mut self) -> Operation {
        match self.rng.random_range(0..100) {
            0..20 => Operation::Beat,
            20..45 => Operation::Propose {
                leader: self.rng.random_range(0..2),
                commands: self.rng.random_range(1..4),
            },
            45..65 => Operation::Campaign { who: self.one(), silent: self.some() },
            65..70 => Operation::Transfer { leader: self.rng.random_range(0..2), to: self.one() },
            70..76 => Operation::Read { at: self.one() },
            76..84 => Operation::Cut(self.cut()),
            84..90 => Operation::Heal,
            90..94 => Operation::Crash(self.one()),
            _ => Operation::Restart(self.one()),
        }
    }

    /// Picks random (sender, recipient, kind) triples. Returns none two times out of three.
    fn some_kinds(&mut self) -> Vec<(u64, u64, Kind)> {
        let count = if self.rng.random_range(0..3) == 0 { self.rng.random_range(1..6) } else { 0 };
        let kind = |draw: &mut Self| Kind::ALL[draw.rng.random_range(0..Kind::ALL.len())];
        (0..count).map(|_| (self.one(), self.one(), kind(self))).collect()
    }

    fn conditions(&mut self) -> Conditions {
        let (lost, late) = (self.some_kinds(), self.some_kinds());
        Conditions { lost, late, twice: self.rng.random_range(0..4) == 0, order: self.rng.next_u64() }
    }
}

impl Schedule {
    pub fn of(seed: u64) -> Self {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        let replicas = if rng.random() { 3 } else { 5 };
        let mut draw = Draw { rng, replicas };
        let length = draw.rng.random_range(5..40);
        let steps = (0..length)
            .map(|_| Step { operation: draw.operation(), conditions: draw.conditions() })
            .collect();
        Self { replicas, steps }
    }

    /// The final steps: heal the network, restart all replicas and elect a leader.
    pub fn ending(replicas: u64) -> impl Iterator<Item = Step> {
        let everyone: Vec<u64> = (1..=replicas).collect();
        let repair = std::iter::once(Operation::Heal).chain((1..=replicas).map(Operation::Restart));
        let elections = (1..=replicas).map(move |who| Operation::Campaign { who, silent: everyone.clone() });
        let work = [Operation::Beat, Operation::Propose { leader: 0, commands: 1 }, Operation::Beat];
        repair
            .chain(elections)
            .chain(work)
            .map(|operation| Step { operation, conditions: Conditions::default() })
    }
}
