//! Explains a job's state as JSON.

use std::sync::Arc;

use schemars::JsonSchema;
use serde::Serialize;
use switchyard_model::{NamedResources, NodeId, Outcome, SimTime};
use switchyard_scheduler::PriorityBreakdown;

use crate::commands::explain::Explanation;

/// Times are in the trace's own seconds.
#[derive(Default, Serialize, JsonSchema)]
pub(crate) struct Told<'a> {
    /// The job's ID.
    job: u64,
    /// The time in question.
    at_s: f64,
    /// The policy's name.
    policy: &'a str,
    /// The job's submit time.
    submit_s: f64,
    /// Its time limit.
    time_limit_s: f64,
    /// The GPU models that it accepts.
    gpu_models: &'a [Arc<str>],
    /// Its named resources per node.
    #[schemars(with = "serde_json::Value")]
    resources: NamedResources,
    /// `waiting`, `running`, `ended` or `not submitted`.
    state: &'static str,
    /// Its attempt number.
    attempt: Option<u32>,
    /// When it started.
    start_s: Option<f64>,
    /// When it ended, or when a running job reaches its limit.
    end_s: Option<f64>,
    /// The nodes that it got.
    nodes: Vec<&'a str>,
    /// How it ended.
    #[schemars(with = "serde_json::Value")]
    outcome: Option<Outcome>,
    /// The last scheduling pass.
    last_pass_s: Option<f64>,
    /// Why it is pending.
    reason: Option<String>,
    /// The facts behind that.
    evidence: Option<String>,
    /// What has to change.
    would_start_it: Option<String>,
    /// The reason in `squeue`.
    slurm_code: Option<&'static str>,
    /// Its predicted start, if known.
    predicted_start_s: Option<f64>,
    /// Its backfill reservation.
    reservation: Option<Reserved<'a>>,
    /// The jobs ahead of it.
    ahead: Option<Vec<u64>>,
    /// Its multifactor priority.
    priority: Option<Priority>,
}

#[derive(Serialize, JsonSchema)]
struct Reserved<'a> {
    /// The reserved start.
    at_s: f64,
    /// The reserved nodes.
    nodes: Vec<&'a str>,
    /// Jobs that have to end first.
    waits_for: Vec<u64>,
}

#[derive(Serialize, JsonSchema)]
struct Priority {
    /// The total.
    priority: f64,
    /// The partition's tier.
    tier: u16,
    /// When it was computed.
    as_of_s: f64,
    /// The age term.
    age: f64,
    /// The fair share term.
    fairshare: f64,
    /// The size term.
    job_size: f64,
    /// The partition term.
    partition: f64,
    /// The QOS term.
    qos: f64,
    /// The resource term.
    tres: f64,
    /// The nice value.
    nice: i32,
}

pub(crate) fn page(explanation: &Explanation<'_>) -> String {
    super::json(&told(explanation))
}

fn told<'a>(explanation: &Explanation<'a>) -> Told<'a> {
    let Explanation { single, job, snapshot, .. } = *explanation;
    let (spec, own) =
        (&job.spec, |at: SimTime| at.as_secs_f64() + single.instance.workload.origin.as_secs_f64());
    let id = spec.id;
    let names = |nodes: &mut dyn Iterator<Item = NodeId>| {
        nodes.filter_map(|node| single.run.fleet.node(node)).map(|node| &*node.name).collect::<Vec<_>>()
    };
    let mut told = Told {
        job: id.0,
        at_s: own(snapshot.at),
        policy: &single.instance.policy.name,
        submit_s: own(spec.submit),
        time_limit_s: spec.limit.as_secs_f64(),
        gpu_models: &spec.terms.gpu_models,
        resources: spec.terms.resources.clone(),
        state: "not submitted",
        last_pass_s: snapshot.pass_at.map(own),
        ..Told::default()
    };
    let ended = snapshot.ended.iter().rev().find(|span| span.job == id);
    if let Some(running) = snapshot.cluster.running_job(id) {
        (told.state, told.attempt) = ("running", Some(running.attempt));
        (told.start_s, told.end_s) = (Some(own(running.start)), Some(own(running.expected_end)));
        told.nodes = names(&mut running.placement.nodes());
    } else if let Some(pending) = snapshot.cluster.pending_job(id) {
        (told.state, told.attempt) = ("waiting", Some(pending.attempt));
        told.ahead = snapshot.ahead_of(id).map(|ahead| ahead.into_iter().map(|job| job.0).collect());
        told.priority = snapshot.priority_of(id).map(|parts| priority(&parts, own(parts.as_of)));
        told.reservation =
            snapshot.plan.reservations.iter().find(|kept| kept.job == id).map(|kept| Reserved {
                at_s: own(kept.at),
                nodes: names(&mut kept.nodes.iter().copied()),
                waits_for: kept.waits_for.iter().map(|job| job.0).collect(),
            });
    } else if let Some(span) = ended {
        (told.state, told.attempt, told.outcome) = ("ended", Some(span.attempt), Some(span.outcome));
        (told.start_s, told.end_s) = (Some(own(span.start)), Some(own(span.end)));
        told.nodes = names(&mut span.placement.nodes());
    }
    if let Some(waiting) = explanation.waiting() {
        told.reason = Some(waiting.reason.to_string());
        told.evidence = Some(waiting.reason.evidence());
        told.would_start_it.clone_from(&explanation.advice);
        told.slurm_code = Some(waiting.reason.slurm_code());
        told.predicted_start_s = waiting.expected.map(own);
    }
    told
}

fn priority(parts: &PriorityBreakdown, as_of_s: f64) -> Priority {
    Priority {
        priority: parts.priority,
        tier: parts.tier,
        as_of_s,
        age: parts.age,
        fairshare: parts.fairshare,
        job_size: parts.job_size,
        partition: parts.partition,
        qos: parts.qos,
        tres: parts.tres,
        nice: parts.nice,
    }
}
