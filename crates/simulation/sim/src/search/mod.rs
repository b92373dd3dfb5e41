//! Randomized fault injection: a seed generates a cluster and its faults, and the run reports any violations.
//!
//! A run has two phases. In the first, faults are injected, and no invariant may be violated. In the second, a core is
//! healed (a majority of the replicas, the nodes and the login host) while the other replicas stay broken, and every job
//! must finish within a time bound once the remaining holds, drains and lowered quotas are undone. A failing run is an ordinary [`Scenario`], which can be [minimized](shrink).
//!
//! # What the seeds cover
//!
//! One seed in three switches between any policies that can run live. Half of those have teams with limits, and the
//! others have shared GPUs and a named device. One in 11 of the others has a preemptive policy and a limit on running jobs.
//! Of the remaining seeds, one in four has inference services, about one in seven has hardware, and one in 13 uses Kueue, Volcano or KAI, with teams that
//! borrow and reclaim. One in five of all seeds has silent faults and daemons. Half of all seeds have requests that are
//! undone at once, distant reservations, and GPU faults after a change of quota or policy.
//!
//! Some failures need several faults in order, such as isolating the leader and then reading from it after a new
//! one is elected, so seeds also include such sequences.

mod catalog;
mod draw;
mod fault_patterns;
mod hardware;
mod injections;
mod preemption;
mod queues;
mod requests;
mod services;
mod shrink;

use rand::RngExt as _;
use switchyard_model::{ReplicaId, SimDuration, SimTime, stream};
use switchyard_scheduler::Family;

pub use self::shrink::{Shrunk, shrink};
use crate::check::{Invariant, Violation};
use crate::command::{Command, Intervention};
use crate::endpoint::Endpoint;
use crate::expect::{Expectation, Expected, Unmet};
use crate::net::LinkParameter;
use crate::sabotage::Sabotage;
use crate::scenario::Scenario;
use crate::scenario_syntax::{End, Link};
use crate::world::World;

/// A healthy majority must elect a leader within this many maximum election timeouts.
const TIMEOUTS_TO_LEAD: u64 = 40;
/// Once there is a leader, the jobs must end within this multiple of the time they would take serially.
const PATIENCE_WITH_JOBS: u64 = 4;
/// One in this many seeds also has silent faults and daemons.
const SILENT_FAULTS_EVERY: u64 = 5;
/// One in this many seeds runs on modeled hardware.
const HARDWARE_EVERY: u64 = 7;
/// One in this many seeds runs under Kueue, Volcano or KAI.
const QUEUES_EVERY: u64 = 13;
/// One in this many seeds switches between any policies of the catalog.
const CATALOG_EVERY: u64 = 3;
/// One in this many seeds runs under a preemptive policy.
const PREEMPTION_EVERY: u64 = 11;
/// The share of seeds with requests in quick succession.
const WITH_REQUESTS: f64 = 0.5;
/// One in this many seeds has an inference service.
const SERVICES_EVERY: u64 = 4;

/// What went wrong in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Failure {
    /// An invariant was violated.
    Broke(Violation),
    /// The cluster didn't recover after its core was healed.
    Stuck(Unmet),
}

impl Failure {
    /// Whether `other` is the same kind of failure.
    fn is_like(&self, other: &Failure) -> bool {
        match (self, other) {
            (Failure::Broke(one), Failure::Broke(other)) => one.invariant == other.invariant,
            (Failure::Stuck(one), Failure::Stuck(other)) => one.expected == other.expected,
            _ => false,
        }
    }

    /// What broke, and when, in one line.
    pub fn line(&self) -> String {
        match self {
            Failure::Broke(broke) => format!("{}: {}: {}", broke.at, broke.invariant.violation(), broke.seen),
            Failure::Stuck(unmet) => {
                format!("{}: expected that {}; {}", unmet.at, unmet.expected, unmet.seen)
            }
        }
    }
}

/// The result of one run of the search.
#[derive(Clone, Debug)]
pub struct Explored {
    /// How many events happened.
    pub steps: u64,
    /// If the run failed, its failure and a scenario that reproduces it.
    pub failure: Option<(Failure, Scenario)>,
}

/// Runs the scenario that `seed` generates, for at most `steps` events. With a `broken` rule, only the invariant that
/// must detect it counts.
pub fn explore(seed: u64, broken: Option<Sabotage>, steps: u64) -> Explored {
    explore_under(None, seed, broken, steps)
}

/// Like `explore`, but starts with the named policy instead of a randomly chosen one.
pub fn explore_under(policy: Option<&str>, seed: u64, broken: Option<Sabotage>, steps: u64) -> Explored {
    let mut chance = stream(seed, "search");
    let mut plan = draw::Plan::new(seed, &mut chance);
    let mut switches = (broken.is_none() && seed % CATALOG_EVERY == 2)
        .then(|| catalog::Switches::new(policy, stream(seed, "catalog")));
    let preempts = policy.is_none() && broken.is_none() && switches.is_none() && seed % PREEMPTION_EVERY == 4;
    if preempts && let Some(scenario) = preemption::scenario(&plan.scenario, &mut stream(seed, "preemption"))
    {
        plan.scenario = scenario;
    }
    let has_queues = match (policy, broken) {
        _ if switches.is_some() || preempts => false,
        (Some(name), _) => Family::Queues.names().contains(&name),
        (None, Some(rule)) => rule.caught_by() == Invariant::QuotaLimits,
        (None, None) => seed % QUEUES_EVERY == 5,
    };
    let mut teams = has_queues.then(|| stream(seed, "queues"));
    if let Some(chance) = &mut teams {
        plan.scenario = queues::scenario(&plan.scenario, chance);
        plan.scenario.policy = queues::policy(chance).into();
    }
    if let Some(name) = policy {
        plan.scenario.policy = name.into();
    }
    if let Some(switches) = &switches {
        let chance = &mut stream(seed, "catalog jobs");
        let with_more = if seed.is_multiple_of(2) { queues::scenario } else { catalog::with_devices };
        plan.scenario = Scenario { policy: switches.first(), ..with_more(&plan.scenario, chance) };
    }
    let is_plain = broken.is_none() && switches.is_none() && !preempts;
    // Skip hardware when testing a broken rule, which aborted jobs would hide, and with quotas, which assume plain nodes.
    let mut parts = (is_plain && !has_queues && seed % HARDWARE_EVERY == 3).then(|| stream(seed, "hardware"));
    if let Some(scenario) = parts.as_mut().and_then(|chance| hardware::scenario(&plan.scenario, chance)) {
        plan.scenario = scenario;
    }
    // A model replica may run twice, which would hide a broken rule.
    if is_plain && seed % SERVICES_EVERY == 2 {
        plan.scenario = services::scenario(&plan.scenario, &mut stream(seed, "services"));
    }
    plan.scenario.broken.extend(broken.into_iter().chain(broken.and_then(Sabotage::backed_by)));
    let wanted = broken.map(Sabotage::caught_by);
    let built = World::from_scenario(&plan.scenario, None);
    debug_assert!(built.is_ok() || policy.is_some(), "seed {seed} draws an invalid scenario");
    let Ok((mut world, _)) = built else {
        return Explored { steps: 0, failure: None };
    };
    let failed = |world: &World, scenario: &Scenario| {
        let broke = breaks(world, wanted)?;
        Some((Failure::Broke(broke.clone()), recorded_scenario(scenario, world, broke.at)))
    };
    let end = |world: &World, failure: Option<(Failure, Scenario)>| {
        let failure = failure.filter(|(failure, scenario)| needs_first_broken_rule(scenario, failure, steps));
        Explored { steps: world.steps(), failure }
    };
    // Skip silent faults when testing a broken rule. They stop jobs, which would hide the violation.
    let mut silent =
        (broken.is_none() && seed % SILENT_FAULTS_EVERY == 1).then(|| stream(seed, "silent faults"));
    let mut operator = stream(seed, "requests");
    let has_requests = broken.is_none() && operator.random_bool(WITH_REQUESTS);
    let mut outstanding = requests::Outstanding::default();
    while let Some(at) = plan.next_at() {
        world.run_until(at.max(world.now()), steps.saturating_sub(world.steps()));
        if let Some(mut intervention) = plan.intervention(&world, &mut chance) {
            if let Some(chance) = &mut teams {
                intervention = queues::adapt(intervention, chance);
            }
            if let Some(switches) = &mut switches {
                intervention = switches.adapt(intervention);
            }
            outstanding.apply(&mut world, intervention);
        }
        let requests = has_requests.then(|| requests::draw(&world, switches.is_some(), &mut operator));
        for command in requests.into_iter().flatten().flatten() {
            outstanding.apply(&mut world, command);
        }
        if let Some(command) = silent.as_mut().and_then(|chance| injections::draw(&world, chance)) {
            drop(world.apply(command));
        }
        if let Some(command) = parts.as_mut().and_then(|chance| hardware::draw(&world, chance)) {
            drop(world.apply(command));
        }
        let failure = failed(&world, &plan.scenario);
        if failure.is_some() || world.steps() >= steps {
            return end(&world, failure);
        }
    }
    if silent.is_some() || parts.is_some() {
        outstanding.include_all();
    }
    let (lead_by, done_by) = repair_majority(&mut world, &plan);
    let bounds =
        [(lead_by, Expected::SomebodyLeads), (done_by, Expected::Finished(world.jobs().len() as u32))];
    for (by, expected) in bounds {
        while world.now() < by && expected.look(&world).is_err() {
            let next = by.min(world.now() + SimDuration::from_secs(1));
            world.run_until(next, steps.saturating_sub(world.steps()));
            let failure = failed(&world, &plan.scenario);
            if failure.is_some() || world.steps() >= steps {
                return end(&world, failure);
            }
        }
        if let (Err(seen), None) = (expected.look(&world), broken) {
            let unmet = Unmet { at: world.now(), expected, seen };
            let mut scenario = recorded_scenario(&plan.scenario, &world, world.now());
            scenario.expect = vec![Expectation { by: Some(world.now()), that: expected }];
            return Explored { steps: world.steps(), failure: Some((Failure::Stuck(unmet), scenario)) };
        }
        if expected == Expected::SomebodyLeads {
            let mut undos = outstanding.undos(&world);
            undos.extend(plan.scenario.queues.clone().map(Command::SetQueues).filter(|_| has_requests));
            undo(&mut world, undos, steps);
        }
    }
    Explored { steps: world.steps(), failure: None }
}

fn breaks(world: &World, wanted: Option<Invariant>) -> Option<&Violation> {
    let mut all = world.violations().iter().chain(world.rejected_messages());
    all.find(|violation| wanted.is_none_or(|wanted| wanted == violation.invariant))
}

/// The scenario with everything that was done to this world, up to the moment when it failed.
fn recorded_scenario(scenario: &Scenario, world: &World, at: SimTime) -> Scenario {
    let done = world.interventions().iter().filter(|intervention| intervention.at <= at);
    Scenario { interventions: done.cloned().collect(), until: Some(at), ..scenario.clone() }
}

/// Repairs a majority of replicas, all nodes and the network. The other replicas stay down. Returns the
/// deadlines for electing a leader and for finishing all jobs.
fn repair_majority(world: &mut World, plan: &draw::Plan) -> (SimTime, SimTime) {
    let replicas = plan.hosts();
    let everywhere = Link { from: End::Everyone, to: End::Everyone, both: false };
    let calm = [(LinkParameter::LossPpm, 0), (LinkParameter::TailPpm, 0), (LinkParameter::ClogPpm, 0)].into();
    let mut interventions = vec![Command::Heal, Command::Weather { on: everywhere, set: calm }];
    interventions.extend(
        (0..world.network().hosts().racks()).map(|rack| Command::RestoreLeaf(switchyard_model::RackId(rack))),
    );
    interventions.extend(injections::repairs(world));
    interventions.extend((0..world.network().hosts().feeds()).map(Command::RestoreFeed));
    for id in (0..replicas).map(ReplicaId) {
        interventions.push(Command::Resume(Endpoint::Replica(id)));
        if plan.is_in_core(id) {
            interventions.extend([Command::MendDisk(id), Command::RestartReplica(id)]);
        } else {
            interventions.push(Command::CrashReplica(id));
        }
    }
    for (node, agent) in world.fleet().nodes().iter().zip(world.agents()) {
        interventions.push(Command::Resume(Endpoint::Node(node.id)));
        // Only a reboot restores a GPU that fell off the bus.
        interventions.extend((!agent.gpus().is_empty()).then_some(Command::CrashNode(node.id)));
        interventions.push(Command::RestartNode(node.id));
    }
    for intervention in interventions {
        // Many of these repairs are refused because nothing is broken.
        drop(world.apply(intervention));
    }
    let timing = world.timing();
    // A disk that was slow has writes to catch up with.
    let disks = world.replicas().iter().map(|replica| replica.disk().busy_until());
    let since = disks.max().unwrap_or_default().max(world.now());
    let lead_by = since + timing.election_timeout_max().saturating_mul(TIMEOUTS_TO_LEAD);
    let work = world.jobs().iter().fold(SimDuration::ZERO, |sum, job| sum + job.spec.limit);
    let work = (work + timing.lease().saturating_mul(2)).saturating_mul(PATIENCE_WITH_JOBS);
    (lead_by, world.services().map_or(lead_by, |plan| plan.end().max(lead_by)) + work)
}

/// Waits for pending requests to be answered, and then applies the commands.
fn undo(world: &mut World, commands: Vec<Command>, steps: u64) {
    let patience = world.now() + world.timing().election_timeout_max().saturating_mul(TIMEOUTS_TO_LEAD);
    while world.login().unanswered() > 0 && world.now() < patience {
        let next = world.now() + SimDuration::from_secs(1);
        world.run_until(next, steps.saturating_sub(world.steps()));
    }
    for command in commands {
        // Most of these are refused because there is nothing to undo.
        drop(world.apply(command));
    }
}

/// Runs a scenario until its end, its first invariant violation (expected or not), or its first unmet expectation. If
/// several rules are broken, the first is the one that must be detected.
pub fn play(scenario: &Scenario, steps: u64) -> Option<Failure> {
    let wanted = scenario.broken.first().map(|broken| broken.caught_by());
    run(scenario, wanted, steps).filter(|failure| needs_first_broken_rule(scenario, failure, steps))
}

/// Whether the failure needs the first broken rule, meaning that the others alone don't cause it.
fn needs_first_broken_rule(scenario: &Scenario, failure: &Failure, steps: u64) -> bool {
    let (Failure::Broke(broke), [_, others @ ..]) = (failure, &*scenario.broken) else { return true };
    let interventions =
        scenario.interventions.iter().filter(|intervention| intervention.at <= broke.at).cloned().collect();
    let others =
        Scenario { broken: others.to_vec(), interventions, until: Some(broke.at), ..scenario.clone() };
    others.broken.is_empty() || !matches!(run(&others, Some(broke.invariant), steps), Some(Failure::Broke(_)))
}

fn run(scenario: &Scenario, wanted: Option<Invariant>, steps: u64) -> Option<Failure> {
    let (mut world, _) = World::from_scenario(scenario, None).ok()?;
    let end = scenario.until.unwrap_or(SimTime::ZERO);
    while world.now() < end && world.steps() < steps {
        let next = end.min(world.now() + SimDuration::from_secs(5));
        world.run_until(next, steps.saturating_sub(world.steps()));
        if let Some(broke) = breaks(&world, wanted) {
            return Some(Failure::Broke(broke.clone()));
        }
    }
    let at_end = |intervention: &&Intervention| intervention.at <= end;
    debug_assert!(scenario.interventions.iter().all(|intervention| at_end(&intervention)));
    world.unmet().into_iter().next().map(Failure::Stuck)
}
