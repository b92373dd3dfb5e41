//! The figures of a replay as one JSON object.

use std::collections::BTreeMap;

use serde::Serialize;
use switchyard_experiment::metric::Meaning;
use switchyard_experiment::recorded::Check;
use switchyard_experiment::services;
use switchyard_experiment::settings::Unused;
use switchyard_experiment::trial::{MainMetrics, Trial};
use switchyard_model::JobId;
use switchyard_scheduler::{P95_RULE, Reason};
use switchyard_setup::setting::Setting;

use super::metrics::{self, Figure};
use crate::commands::replay::{Figures as Computed, ReplayArgs};

/// Times are in seconds; `utilisation` is a fraction, 0 to 1.
#[derive(Serialize)]
struct Figures<'a> {
    workload: &'a str,
    policy: &'a str,
    order: &'a str,
    discipline: &'a str,
    placement: &'a str,
    limits: String,
    overrun: &'a str,
    nodes: usize,
    cpus: u32,
    gpus: u32,
    #[serde(flatten)]
    main: MainMetrics,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<serde_json::Value>,
    definitions: BTreeMap<&'static str, Meaning>,
    never_started_jobs: Vec<NeverStarted>,
    p95_rule: &'a str,
    bounded_slowdown_threshold_s: f64,
    bounded_slowdown_rule: String,
    utilisation_rule: &'a str,
    usage: serde_json::Value,
    #[serde(flatten)]
    queues: Option<super::teams::Json<'a>>,
    #[serde(flatten)]
    goodput: Option<serde_json::Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    inference: Option<serde_json::Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    metrics_horizon: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    metrics: Option<BTreeMap<String, Figure>>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unused_settings: &'a [Unused],
}

/// A job that never started, and why not.
#[derive(Serialize)]
struct NeverStarted {
    job: u64,
    reason: String,
    evidence: String,
    slurm_code: &'static str,
}

impl NeverStarted {
    fn of((job, reason): &(JobId, Reason)) -> NeverStarted {
        NeverStarted {
            job: job.0,
            reason: reason.to_string(),
            evidence: reason.evidence(),
            slurm_code: reason.slurm_code(),
        }
    }
}

pub(crate) fn page(args: &ReplayArgs, setting: &Setting, computed: &Computed) -> String {
    let Setting { workload, fleet, policy, .. } = setting;
    let (all, options, metrics) =
        (fleet.capacity(), computed.trial.summary.options, computed.metrics.as_ref());
    let figures = Figures {
        workload: &workload.name,
        policy: &policy.name,
        order: policy.order.name(),
        discipline: policy.discipline.name(),
        placement: policy.placement.name(),
        limits: setting.limits.to_string(),
        overrun: args.input.overrun.name(),
        nodes: fleet.nodes().len(),
        cpus: all.cpus,
        gpus: all.gpus,
        main: computed.trial.main_metrics(),
        recorded: computed.recorded.as_ref().map(Check::json),
        definitions: Trial::meanings(&[&computed.trial]),
        never_started_jobs: computed.replayed.run.never_started.iter().map(NeverStarted::of).collect(),
        p95_rule: P95_RULE,
        bounded_slowdown_threshold_s: options.slowdown.threshold().as_secs_f64(),
        bounded_slowdown_rule: options.slowdown.definition(),
        utilisation_rule: options.utilisation.definition(),
        usage: super::ledger::json(&computed.replayed.ledger, fleet),
        queues: super::teams::Json::of(&computed.trial),
        goodput: setting.conditions.as_ref().zip(computed.replayed.goodput.as_ref()).map(
            |(conditions, goodput)| super::goodput::json(conditions, goodput, computed.replayed.stopped),
        ),
        inference: computed.replayed.serving.as_ref().map(services::details),
        metrics_horizon: metrics.map(|metrics| metrics.options.horizon.definition()),
        metrics: metrics.map(|metrics| metrics::figures(metrics, &computed.trial, &workload.jobs)),
        unused_settings: &setting.unused,
    };
    super::json(&figures)
}
