//! The final metrics and digest of `switchyard run`.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;
use switchyard_actions::baseline::BaselineView;
use switchyard_actions::quorum::Quorum;
use switchyard_engine::metric::{Meaning, Metric, live};
use switchyard_format::counted;
use switchyard_model::{Price, SimDuration};
use switchyard_runs::resolve::conditions_of;
use switchyard_settings::Unused;
use switchyard_sim::{Expected, Op, Order, Scenario, Violation, World};

use super::{goodput, ledger, services};

/// Times are in seconds.
#[derive(Serialize)]
struct RunResults<'a> {
    scenario: &'a str,
    version: &'static str,
    seed: u64,
    /// The policy that the scenario starts with.
    policy: &'a str,
    /// The policy at the end, after any `set_policy` or `set_backfill`.
    policy_in_force: String,
    /// The voting replicas at the end.
    replicas: u32,
    /// The final leader and its term.
    leader: String,
    nodes: usize,
    cpus: u32,
    gpus: u32,
    jobs: usize,
    submitted: u32,
    pending: u32,
    running: u32,
    finished: u32,
    requeued: u32,
    backfilled: u32,
    /// The mean of the total time pending. A job that is still pending counts with its time so far.
    mean_wait_s: Option<f64>,
    /// The mean time pending before a start, over all starts so far.
    mean_wait_per_start_s: Option<f64>,
    definitions: BTreeMap<&'static str, Meaning>,
    #[serde(skip_serializing_if = "Option::is_none")]
    price_usd: Option<Price>,
    usage: Value,
    /// With hardware or reliability settings, the keys that `replay` gains with them.
    #[serde(flatten)]
    goodput: Option<Value>,
    #[serde(flatten)]
    services: Option<Value>,
    simulated_s: f64,
    events: u64,
    violations: usize,
    /// `as expected`, or the unmet expectations.
    verdict: String,
    digest: String,
    /// The baseline comparison. It uses the same keys as the page's state, so times are in microseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    baseline: Option<Value>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unused_settings: Vec<Unused>,
}

fn figures<'a>(scenario: &'a Scenario, world: &World) -> RunResults<'a> {
    let (all, counts) = (world.fleet().capacity(), world.counts());
    RunResults {
        scenario: &scenario.name,
        version: switchyard_engine::VERSION,
        seed: scenario.seed,
        policy: &scenario.policy,
        policy_in_force: world.policy().name.to_string(),
        replicas: world.voters().count() as u32,
        leader: leader(world),
        nodes: world.fleet().nodes().len(),
        cpus: all.cpus,
        gpus: all.gpus,
        jobs: world.jobs().len(),
        submitted: world.submitted(),
        pending: counts.pending,
        running: counts.running,
        finished: counts.finished,
        requeued: counts.requeued,
        backfilled: counts.backfilled,
        mean_wait_s: live::mean_wait(world).map(SimDuration::as_secs_f64),
        mean_wait_per_start_s: world.mean_wait_per_start().map(SimDuration::as_secs_f64),
        definitions: [Metric::MeanWait, Metric::MeanWaitPerStart]
            .map(|metric| (metric.key(), metric.meaning()))
            .into(),
        price_usd: world.price(),
        usage: ledger::json(&world.ledger(), world.fleet(), world.price()),
        goodput: world
            .goodput()
            .map(|results| goodput::json(&conditions_of(scenario), &results, None, world.price())),
        services: world.serving().map(|serving| services::json(&serving, world.price())),
        simulated_s: world.now().as_secs_f64(),
        events: world.steps(),
        violations: world.violations().len(),
        verdict: verdict(scenario, world),
        digest: world.digest().to_string(),
        baseline: None,
        unused_settings: Vec::new(),
    }
}

/// Whether all violations were expected. A deliberately broken rule may violate several invariants, so
/// expecting one is enough.
pub(crate) fn broke_as_expected(scenario: &Scenario, world: &World) -> bool {
    let expected = |broke: &Violation| {
        scenario.expect.iter().any(|one| match one.that {
            Expected::Breaks(invariant) => invariant == broke.invariant || !scenario.broken.is_empty(),
            _ => false,
        })
    };
    world.violations().iter().all(expected)
}

fn leader(world: &World) -> String {
    let leader = world.leader().map(|(leader, term)| format!("{} (term {term})", leader.id().letter()));
    leader.unwrap_or("nobody".to_owned())
}

/// The requests that can't commit without a quorum, if there are any.
fn waiting_requests(world: &World) -> Option<String> {
    let is_regrouping = world.login().asked().any(|op| {
        matches!(
            op,
            Op::Order {
                order: Order::AddReplica(_) | Order::RemoveReplica(_) | Order::ReplaceReplica(_),
                ..
            }
        )
    });
    let why = if is_regrouping { "; a membership change also needs one" } else { "" };
    let count = world.login().asked().count() as u32;
    (count > 0).then(|| format!("{} can't commit without a quorum{why}", counted(count, "request")))
}

fn verdict(scenario: &Scenario, world: &World) -> String {
    let unmet: Vec<String> = world.unmet().iter().map(|unmet| unmet.expected.to_string()).collect();
    if !broke_as_expected(scenario, world) {
        return "an invariant was violated unexpectedly".to_owned();
    }
    match (scenario.expect.len(), unmet.len()) {
        (0, _) => "nothing was expected".to_owned(),
        (all, 0) => format!("as expected ({all} of {all})"),
        (all, _) => format!("{} of {all} not as expected: {}", unmet.len(), unmet.join(", ")),
    }
}

pub(crate) fn json(
    scenario: &Scenario,
    world: &World,
    baseline: Option<&BaselineView>,
    unused: &[Unused],
) -> String {
    super::json(&RunResults {
        baseline: baseline.map(BaselineView::json),
        unused_settings: unused.to_vec(),
        ..figures(scenario, world)
    })
}

/// The baseline comparison, printed after the run's table.
pub(crate) fn baseline_table(view: &BaselineView) -> String {
    let mut rows = vec![("baseline", format!("{}, since {}", view.label, view.since))];
    rows.extend(view.rows.iter().map(|row| (&*row.name, format!("{} (baseline: {})", row.shown, row.other))));
    rows.push(("baseline digest", view.difference.without.digest.clone()));
    rows.push(("difference", view.sentence.clone()));
    format!("\n\n{}", super::table(&rows))
}

pub(crate) fn table(scenario: &Scenario, world: &World) -> String {
    let figures = figures(scenario, world);
    let wait = live::mean_wait(world).map_or("no job started".to_owned(), |wait| wait.to_string());
    let usage = world.ledger();
    let mut rows = vec![
        ("scenario", format!("{} (seed {})", figures.scenario, figures.seed)),
        ("fleet", switchyard_runs::fleet::described(world.fleet())),
        ("control plane", counted(figures.replicas, "replica")),
        ("leader", figures.leader),
    ];
    if let Some(obstacle) = Quorum::of(world).obstacle() {
        rows.push(("quorum", format!("lost: {obstacle}")));
        rows.extend(waiting_requests(world).map(|requests| ("waiting", requests)));
    }
    rows.push(("policy", figures.policy.to_owned()));
    if figures.policy_in_force != figures.policy {
        rows.push(("policy in force", figures.policy_in_force));
    }
    rows.extend([
        ("jobs", figures.jobs.to_string()),
        ("finished", figures.finished.to_string()),
        ("failed", usage.jobs.failed.to_string()),
        ledger::timed_out(&usage, world.fleet(), world.price()),
        ("running", figures.running.to_string()),
        ("pending", figures.pending.to_string()),
        ("requeued", figures.requeued.to_string()),
        ("backfilled", figures.backfilled.to_string()),
        ("mean wait", wait),
    ]);
    rows.extend(ledger::rows(&usage, world.fleet(), world.price()));
    rows.extend([
        ("simulated time", world.now().to_string()),
        ("events", figures.events.to_string()),
        ("violations", figures.violations.to_string()),
        ("verdict", figures.verdict),
        ("digest", figures.digest),
    ]);
    let mut sections = vec![super::table(&rows)];
    let goodput =
        |results| goodput::page(&conditions_of(scenario), &results, None, world.fleet(), world.price());
    sections.extend(world.goodput().map(goodput));
    sections.extend(world.serving().map(|serving| services::page(&serving, world.price())));
    sections.join("\n\n")
}
