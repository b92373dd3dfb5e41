//! Judges the hall's headline, labels, pins and leading number. `sliders.rs` bounds the error of its estimates.

use std::collections::BTreeSet;

use switchyard_model::{JobId, NodeId, SimTime};
use switchyard_sim::{Command, Event, JobRecord, JobState, StretchKind};

use super::claims::Claim;
use super::oracle::Oracle;
use super::reading::{count, is_at, number, secs};

const RUN: JobId = JobId(1);

pub(super) const CLAIMS: &[Claim] = &[
    ("llama 3's training was interrupted about every * hours", |o, w| {
        let per_day = o.world.reliability().unwrap().failure_rate * o.world.agents().len() as f64 / 1_000.0;
        (24.0 / per_day).round() as usize == count(w[0])
    }),
    ("when * gpus work in lockstep, *", |o, w| {
        o.world.job(RUN).unwrap().spec.shape.total().gpus as usize == count(w[0])
    }),
    ("a node failed", |o, _| !o.down().is_empty() && o.losses().contains_key(&RUN)),
    ("the whole training run stopped", |o, _| {
        run(o).state == JobState::Pending || o.stuck().iter().any(|job| job.spec.id == RUN)
    }),
    ("the run be restarting on healthy nodes", |o, _| o.is_reloading(run(o))),
    ("how often should the run save a checkpoint?", |o, _| o.world.reliability().is_some()),
    ("the training run ended at *", |o, w| {
        matches!(run(o).state, JobState::Finished(_)) && is_at(w[0], run(o).ended_at)
    }),
    ("by *, the run be expected to lose *", |o, w| {
        let lead = &o.page.scene.lead.as_ref().unwrap().number;
        lead.label.contains("estimate") && allows(w[1], secs(lead.detail.split_once("× ").unwrap().1))
    }),
    ("one training run (job 1) on * of the * gpus", |o, w| {
        run(o).state == JobState::Running
            && [8 * run(o).placement.0.len(), 8 * o.world.agents().len()] == [count(w[0]), count(w[1])]
    }),
    ("other jobs", |o, _| o.world.jobs().len() > 1),
    ("* of * spare* left", |o, w| {
        [o.world.spares().count(), o.world.reliability().unwrap().spares as usize]
            == [count(w[0]), count(w[1])]
    }),
];

/// Whether a range contains this many seconds, or an estimate with "about" is within five minutes of them.
pub(super) fn allows(estimate: &str, real: f64) -> bool {
    match estimate.split_once(" to ") {
        Some((least, most)) => (secs(least)..=secs(most)).contains(&real),
        None => (secs(estimate.strip_prefix("about ").unwrap()) - real).abs() <= 300.0,
    }
}

fn run<'a>(oracle: &Oracle<'a>) -> &'a JobRecord {
    oracle.world.cluster_state().job(RUN).unwrap()
}

fn midnight(oracle: &Oracle<'_>) -> SimTime {
    SimTime::from_secs(oracle.world.now().as_secs_f64() as u64 / 86_400 * 86_400)
}

/// Whether these are the nodes of the run that have failed or been killed today, in order.
fn are_failures(oracle: &Oracle<'_>, pins: &[NodeId]) -> bool {
    let attempts = oracle.world.cluster_state().job(RUN).map_or(0, |run| run.attempt);
    let mut failures = BTreeSet::new();
    for record in oracle.world.events().iter().filter(|record| record.at >= midnight(oracle)) {
        let (Event::NodeFailed { node, .. } | Event::Intervened(Command::CrashNode(node))) = record.event
        else {
            continue;
        };
        let all = (1..=attempts).filter_map(|number| oracle.attempt(RUN, number));
        // The scheduler can still place the run on a node that has only just died.
        let next = all
            .clone()
            .find(|one| (record.at..record.at + oracle.world.timing().lease()).contains(&one.from));
        let mut affected = all.rev().find(|one| one.from <= record.at).into_iter().chain(next);
        if affected.any(|one| one.lost.as_deref().unwrap_or(&run(oracle).placement).share_of(node).is_some())
        {
            failures.insert((record.at, node));
        }
    }
    let mut nodes = failures.iter().map(|(_, node)| node);
    // Each attempt that another kind of fault ends has a pin too.
    match oracle.world.interventions().iter().all(|one| matches!(one.command, Command::CrashNode(_))) {
        true => nodes.eq(pins),
        false => nodes.all(|node| pins.contains(node)) && pins.len() <= failures.len() + attempts as usize,
    }
}

/// The loss is all of the run's time today, less the work that it still has.
fn is_loss(oracle: &Oracle<'_>, text: &str) -> bool {
    let stretches = oracle.world.progress_strip(RUN).unwrap_or_default().stretches.into_iter().skip(1);
    let lost = stretches.filter(|one| !matches!(one.kind, StretchKind::Saved | StretchKind::Unsaved));
    let lost =
        lost.map(|one| one.until.min(oracle.world.now()).since(one.from.max(midnight(oracle))).as_secs_f64());
    (lost.sum::<f64>() - secs(text)).abs() <= 30.001
}

pub(super) fn check(oracle: &Oracle<'_>) -> Result<(), String> {
    let scene = &oracle.page.scene;
    let Some(lead) = scene.lead.as_ref().filter(|lead| lead.number.label == "GPU-hours lost today") else {
        return Ok(());
    };
    let (gpus, time) = lead.number.detail.split_once(" × ").unwrap();
    let pins = &scene.numbered_nodes;
    let holds = is_loss(oracle, time)
        && (number(gpus) * secs(time) / 3_600.0 - number(&lead.number.value)).abs() <= 0.5
        && lead.parts.iter().map(|part| secs(&part.2) as u64).sum::<u64>() == secs(time) as u64
        && are_failures(oracle, pins);
    holds.then_some(()).ok_or_else(|| format!("false: {lead:?} with pins on {pins:?}"))
}
