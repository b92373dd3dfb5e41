//! The results of a replay as one JSON object.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Serialize;
use switchyard_engine::metric::Meaning;
use switchyard_engine::services;
use switchyard_engine::trial::{MainMetrics, Trial};
use switchyard_model::JobId;
use switchyard_runs::recorded::Check;
use switchyard_runs::resolve::SingleRun;
use switchyard_scheduler::{P95_RULE, Reason};
use switchyard_settings::Unused;

use super::metrics::{self, DetailedMetric};
use crate::commands::replay::{ReplayArgs, ReplayResults};

/// Times are in seconds; utilization is a fraction, 0 to 1.
#[derive(Serialize, JsonSchema)]
pub(crate) struct ReplayJson<'a> {
    /// The workload's name.
    workload: &'a str,
    /// The policy's name.
    policy: &'a str,
    /// Its queue order.
    order: &'a str,
    /// Its backfill rule.
    discipline: &'a str,
    /// Its placement rule.
    placement: &'a str,
    /// As in `--limits`.
    limits: String,
    /// As in `--overrun`.
    overrun: &'a str,
    /// The cluster's nodes.
    nodes: usize,
    /// Its CPUs.
    cpus: u32,
    /// Its GPUs.
    gpus: u32,
    #[serde(flatten)]
    main: MainMetrics,
    /// The recorded waits, if the trace has them.
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<serde_json::Value>,
    /// For each metric's key, the `metric_id`, `name`, `unit` and `definition` of its value.
    #[schemars(with = "serde_json::Value")]
    definitions: BTreeMap<&'static str, Meaning>,
    /// The jobs that never started.
    never_started_jobs: Vec<NeverStarted>,
    /// How the percentile is computed.
    p95_rule: &'a str,
    /// The slowdown's threshold.
    bounded_slowdown_threshold_s: f64,
    /// The slowdown's formula.
    bounded_slowdown_rule: String,
    /// The utilization's formula.
    utilisation_rule: &'a str,
    /// The ledger: `unit` (GPU-hours or CPU-hours), `capacity`, and `parts` with `completed`, `running`, `failed`,
    /// `interrupted`, `canceled`, `timed_out`, `stranded`, `idle` and `down`. `outcomes` counts jobs by how they ended,
    /// including `preempted`. `cut_off` has `jobs`, `hours` and `share`. `run --json` has the same object.
    usage: serde_json::Value,
    #[serde(flatten)]
    queues: Option<super::teams::Json<'a>>,
    /// The goodput metrics, with hardware, failures or checkpoints.
    #[serde(flatten)]
    #[schemars(!flatten, rename = "*goodput", with = "serde_json::Value")]
    goodput: Option<serde_json::Value>,
    /// With services: the results of each one, and where the GPU-hours went while they ran.
    #[serde(skip_serializing_if = "Option::is_none")]
    inference: Option<serde_json::Value>,
    /// The time window of `--metrics`.
    #[serde(skip_serializing_if = "Option::is_none")]
    metrics_horizon: Option<&'a str>,
    /// With `--metrics`, each one's `value`, `unit`, `formula` and `source`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(with = "serde_json::Value")]
    metrics: Option<BTreeMap<String, DetailedMetric>>,
    /// Settings that had no effect, if any.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    #[schemars(with = "serde_json::Value")]
    unused_settings: &'a [Unused],
}

/// A job that never started, and why not.
#[derive(Serialize, JsonSchema)]
struct NeverStarted {
    /// Its ID.
    job: u64,
    /// Why it can't start.
    reason: String,
    /// The facts behind that.
    evidence: String,
    /// The reason in `squeue`.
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

pub(crate) fn page(args: &ReplayArgs, single: &SingleRun, computed: &ReplayResults) -> String {
    let (fleet, workload, policy) = (&single.run.fleet, &single.instance.workload, &single.instance.policy);
    let (all, options, metrics) =
        (fleet.capacity(), computed.trial.summary.options, computed.metrics.as_ref());
    let results = ReplayJson {
        workload: &workload.name,
        policy: &policy.name,
        order: policy.order.name(),
        discipline: policy.discipline.name(),
        placement: policy.placement.name(),
        limits: single.run.cluster.job_changes.limits.to_string(),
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
        usage: super::ledger::json(&computed.replayed.ledger, fleet, computed.trial.price),
        queues: super::teams::Json::of(&computed.trial),
        goodput: single.conditions().as_ref().zip(computed.replayed.goodput.as_ref()).map(
            |(conditions, goodput)| {
                super::goodput::json(conditions, goodput, computed.replayed.stopped, computed.trial.price)
            },
        ),
        inference: computed.replayed.serving.as_ref().map(services::details),
        metrics_horizon: metrics.map(|metrics| metrics.options.horizon.definition()),
        metrics: metrics.map(|metrics| metrics::by_key(metrics, &computed.trial, &workload.jobs)),
        unused_settings: &single.unused,
    };
    super::json(&results)
}
