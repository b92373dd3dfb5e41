//! Judges the inference scene's headline, labels and leading number. `sliders.rs` bounds the error of its forecasts.

use std::collections::BTreeSet;

use switchyard_model::{NodeId, SimTime};
use switchyard_sim::JobState;

use super::claims::{Claim, noted, replicas_ready};
use super::oracle::Oracle;
use super::reading::{is_at, number, secs};

pub(super) const CLAIMS: &[Claim] = &[
    ("inference and training share this cluster", |o, _| o.world.services().is_some()),
    ("inference can't keep up with demand", |o, _| {
        (replicas_ready(o, |at| at <= o.world.now()) as f64) < demand(o)
    }),
    ("demand rose faster than inference could scale up", |o, _| {
        let planned = &o.world.services().unwrap().services()[0];
        let past = Vec::from_iter(planned.demand.iter().filter(|(at, _)| *at <= o.world.now()));
        planned.service.early.is_zero() && past.array_windows().any(|[before, after]| after.1 > before.1)
    }),
    ("inference now asks for gpus * before it needs them", |o, w| {
        o.world.services().unwrap().services()[0].service.early.as_micros() == secs(w[0]) as u64 * 1_000_000
    }),
    ("serving requests", |o, _| noted(o, "Serving") == replica_nodes(o, |ready| ready <= o.world.now())),
    ("loading the model", |o, _| noted(o, "Loading") == replica_nodes(o, |ready| ready > o.world.now())),
    ("evicting training", |o, _| noted(o, "Evicting") == training_nodes(o, true)),
    ("simulating the day up to *", |o, w| !is_at(w[0], o.world.now())),
    ("training", |o, _| noted(o, "Training") == &training_nodes(o, false) - &training_nodes(o, true)),
];

fn replica_nodes(oracle: &Oracle<'_>, matches: impl Fn(SimTime) -> bool) -> BTreeSet<NodeId> {
    let running = oracle.jobs(JobState::Running);
    let replicas = running.filter(|job| oracle.world.replica_ready_at(job.spec.id).is_some_and(&matches));
    replicas.flat_map(|job| job.placement.nodes()).collect()
}

/// The nodes of the training jobs that are, or aren't, being evicted for a model replica.
fn training_nodes(oracle: &Oracle<'_>, are_evicted: bool) -> BTreeSet<NodeId> {
    let world = oracle.world;
    let jobs = oracle.jobs(JobState::Running).filter(|job| {
        let by = world.cluster_state().preemption(job.spec.id, job.attempt).and_then(|terms| terms.by);
        !world.is_model_replica(job.spec.id) && by.is_some_and(|by| world.is_model_replica(by)) == are_evicted
    });
    jobs.flat_map(|job| job.placement.nodes()).collect()
}

/// The service's demand, in model replicas.
pub(super) fn demand(oracle: &Oracle<'_>) -> f64 {
    let steps = &oracle.world.services().unwrap().services()[0].demand;
    steps.iter().rfind(|(at, _)| *at <= oracle.world.now()).unwrap().1 as f64 / 1_000.0
}

pub(super) fn check(oracle: &Oracle<'_>) -> Result<(), String> {
    let scene = &oracle.page.scene;
    let Some(lead) = scene.lead.as_ref().filter(|lead| lead.number.label == "Demand served today") else {
        return Ok(());
    };
    let (demand, ready) = (demand(oracle), replicas_ready(oracle, |at| at <= oracle.world.now()));
    let needed = demand.ceil() as usize;
    let holds = lead.parts.iter().all(|(_, _, unserved)| {
        (number(unserved) - 100.0 * (1.0 - ready as f64 / demand).max(0.0)).abs() < 1.0
            && lead.dots == Some((ready as u64, needed as u64))
    }) && (!lead.parts.is_empty()
        || scene.caption.as_ref().is_some_and(|caption| caption.title.starts_with("Simulating")));
    holds.then_some(()).ok_or_else(|| format!("false: {lead:?} with {ready} ready for a demand of {demand}"))
}
