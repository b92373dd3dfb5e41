//! Judges the inference scene's headline, labels and leading number. `sliders.rs` bounds the error of its forecasts.

use std::collections::BTreeSet;

use switchyard_sim::JobState;

use super::claims::{Claim, count, is_at, number, replicas_ready};
use super::oracle::Oracle;

pub(super) const CLAIMS: &[Claim] = &[
    ("has * ready", |o, w| replicas_ready(o, |at| at <= o.world.now()) == count(w[0])),
    ("inference be on track to serve * of today's demand", |o, w| {
        o.page.scene.lead.as_ref().unwrap().number.value == w[0]
    }),
    ("scaling up * early costs training about * gpu-hours", |o, w| {
        o.page.scene.lead.as_ref().unwrap().second.as_ref().unwrap().value == w[1]
    }),
    ("simulating the day up to *", |o, w| !is_at(w[0], o.world.now())),
    ("* node* training", |o, w| {
        let (mut nodes, mut evicting) = (BTreeSet::new(), BTreeSet::new());
        for job in o.jobs(JobState::Running).filter(|job| !o.world.is_model_replica(job.spec.id)) {
            let by = o.world.cluster_state().preemption(job.spec.id, job.attempt).and_then(|terms| terms.by);
            let group =
                if by.is_some_and(|by| o.world.is_model_replica(by)) { &mut evicting } else { &mut nodes };
            group.extend(job.placement.nodes());
        }
        nodes.difference(&evicting).count() == count(w[0])
    }),
];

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
