//! Minimizes a failing scenario while keeping the same failure.

use switchyard_model::SimTime;

use super::{Failure, play};
use crate::endpoint::Endpoint;
use crate::expect::{Expectation, Expected};
use crate::scenario::{Scenario, WorkloadSource};
use crate::timing::Timing;

/// A small scenario, and how it fails.
#[derive(Clone, Debug)]
pub struct Shrunk {
    /// The minimized scenario. It includes its expected failure, so `switchyard run` reproduces it.
    pub scenario: Scenario,
    /// How the minimized scenario fails.
    pub failure: Failure,
    /// The number of runs that minimizing took.
    pub runs: u32,
}

struct Attempt {
    best: Scenario,
    failure: Failure,
    runs: u32,
    most: u32,
    steps: u64,
}

impl Attempt {
    /// Keeps a smaller scenario if it still fails in the same way.
    fn try_this(&mut self, mut smaller: Scenario) -> bool {
        if self.runs >= self.most || smaller == self.best {
            return false;
        }
        self.runs += 1;
        let Some(failure) = play(&smaller, self.steps).filter(|failure| failure.is_like(&self.failure))
        else {
            return false;
        };
        if let Failure::Broke(broke) = &failure {
            end_at(&mut smaller, broke.at);
        }
        self.best = smaller;
        self.failure = failure;
        true
    }

    /// Leaves out parts of a list: halves first, then ever smaller parts, down to single items.
    fn thin_out<T: Clone>(
        &mut self,
        list: impl Fn(&Scenario) -> Vec<T>,
        with: impl Fn(&mut Scenario, Vec<T>),
    ) {
        let mut size = list(&self.best).len().div_ceil(2);
        while size > 0 {
            let mut start = 0;
            while start < list(&self.best).len() {
                let mut fewer = list(&self.best);
                fewer.drain(start..(start + size).min(fewer.len()));
                let mut smaller = self.best.clone();
                with(&mut smaller, fewer);
                if !self.try_this(smaller) {
                    start += size;
                }
            }
            size /= 2;
        }
    }
}

fn end_at(scenario: &mut Scenario, at: SimTime) {
    scenario.until = Some(at);
    scenario.interventions.retain(|intervention| intervention.at <= at);
}

/// Minimizes `scenario` in at most `runs` runs of at most `steps` events each. It tries fewer interventions, jobs,
/// nodes and replicas, an earlier end, and better link conditions.
pub fn shrink(scenario: &Scenario, failure: &Failure, runs: u32, steps: u64) -> Shrunk {
    let mut attempt =
        Attempt { best: scenario.clone(), failure: failure.clone(), runs: 0, most: runs, steps };
    loop {
        let before = attempt.best.clone();
        attempt.thin_out(
            |scenario| scenario.interventions.clone(),
            |scenario, fewer| scenario.interventions = fewer,
        );
        let jobs = |scenario: &Scenario| scenario.workload.listed().to_vec();
        // Only shrink jobs and nodes for violations. With fewer, an expectation would fail trivially.
        if let Failure::Broke(_) = attempt.failure {
            attempt.thin_out(jobs, |scenario, fewer| scenario.workload = WorkloadSource::Jobs(fewer));
            while attempt.try_this(with_fewer_nodes(&attempt.best)) {}
        }
        attempt.try_this(Scenario { timing: Timing::default(), ..attempt.best.clone() });
        for calm in CALMER {
            let mut smaller = attempt.best.clone();
            calm(&mut smaller.timing, &Timing::default());
            attempt.try_this(smaller);
        }
        if attempt.best.replicas > 3 {
            attempt.try_this(with_replicas(&attempt.best, attempt.best.replicas - 2));
        }
        if attempt.best == before || attempt.runs >= attempt.most {
            break;
        }
    }
    let Attempt { mut best, failure, runs, .. } = attempt;
    if let (Failure::Broke(broke), false) = (&failure, best.broken.is_empty()) {
        best.expect = vec![Expectation { by: None, that: Expected::Breaks(broke.invariant) }];
    }
    Shrunk { scenario: best, failure, runs }
}

/// Simplifications that each remove one link fault.
const CALMER: [fn(&mut Timing, &Timing); 7] = [
    |timing, usual| timing.entries_per_message = usual.entries_per_message,
    |timing, usual| timing.loss_ppm = usual.loss_ppm,
    |timing, usual| timing.duplicate_ppm = usual.duplicate_ppm,
    |timing, usual| timing.tail_ppm = usual.tail_ppm,
    |timing, usual| timing.capacity = usual.capacity,
    |timing, usual| timing.fsync_jitter_micros = usual.fsync_jitter_micros,
    |timing, usual| timing.jitter_micros = usual.jitter_micros,
];

fn with_fewer_nodes(scenario: &Scenario) -> Scenario {
    let mut smaller = scenario.clone();
    let mut left = 0;
    for class in smaller.fleet.iter_mut().flat_map(|fleet| &mut fleet.classes) {
        if class.count > 1 {
            class.count -= 1;
        }
        left = class.count;
    }
    without_hosts(smaller, |host| matches!(host, Endpoint::Node(node) if node.0 >= left))
}

fn with_replicas(scenario: &Scenario, replicas: u32) -> Scenario {
    let smaller = Scenario { replicas, ..scenario.clone() };
    without_hosts(smaller, |host| matches!(host, Endpoint::Replica(replica) if replica.0 >= replicas))
}

/// Drops the interventions that name a host that is gone.
fn without_hosts(mut scenario: Scenario, is_gone: impl Fn(&Endpoint) -> bool) -> Scenario {
    scenario.interventions.retain(|intervention| !intervention.command.named().iter().any(&is_gone));
    scenario
}
