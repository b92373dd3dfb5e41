//! A comparison as one JSON object; docs/output.schema.json describes it.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Serialize;
use switchyard_engine::comparison::{Compared, Comparison, Row};
use switchyard_engine::metric::{Meaning, Metric};
use switchyard_engine::quantity::RowGroup;
use switchyard_engine::trial::{MainMetrics, Trial};
use switchyard_runs::digest;
use switchyard_runs::recorded::Check;
use switchyard_runs::replicate::Replicate;
use switchyard_runs::terms::Mismatch;
use switchyard_scheduler::metrics::{Better, INTERVAL_RULE, Paired, SIGN_TEST_RULE};
use switchyard_settings::Unused;

/// Times are in seconds, and utilization is a fraction of 1.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Page<'a> {
    /// Switchyard's version.
    version: &'a str,
    /// Which policy has the shortest waits, and which jobs lose.
    headline: String,
    /// The workloads' description.
    workload: String,
    /// A digest of the trace's jobs.
    input_digest: Option<String>,
    /// The seeds, slices or repeats.
    replicates: Vec<String>,
    /// The cluster's nodes.
    nodes: usize,
    /// Its CPUs.
    cpus: u32,
    /// Its GPUs.
    gpus: u32,
    /// As in `--limits`.
    limits: String,
    /// As in `--overrun`.
    overrun: &'a str,
    /// The first policy's name.
    baseline: &'a str,
    /// The compared policies.
    policies: Vec<Policy<'a>>,
    /// How intervals are computed.
    interval_rule: &'a str,
    /// How p-values are computed.
    sign_test_rule: &'a str,
    /// The compared metrics.
    figures: Vec<Quantity<'a>>,
    /// Like `figures`, for other metrics that apply, such as fragmentation and effective utilization.
    additional_figures: Vec<Quantity<'a>>,
    /// Like `figures`: the mean completion time, and its 95th and 99th percentiles.
    completion_figures: Vec<Quantity<'a>>,
    /// Like `figures`: the mean response time.
    response_figures: Vec<Quantity<'a>>,
    /// What the keys of `runs` mean, as in `replay`.
    #[schemars(with = "serde_json::Value")]
    definitions: BTreeMap<&'static str, Meaning>,
    /// Each policy on each workload.
    runs: Vec<Run<'a>>,
    /// As in `replay`, for the policy that comes closest.
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<serde_json::Value>,
    /// Warnings about the result.
    caution: Option<String>,
    /// What the replays leave out of a dump, one sentence each. `caution` includes them.
    not_modeled: Vec<String>,
    /// Settings that had no effect, if any.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    #[schemars(with = "serde_json::Value")]
    unused_settings: &'a [Unused],
}

#[derive(Serialize, JsonSchema)]
struct Policy<'a> {
    /// Its name.
    name: &'a str,
    /// Its queue order.
    order: &'a str,
    /// Its backfill rule.
    discipline: &'a str,
    /// Its placement rule.
    placement: &'a str,
}

#[derive(Serialize, JsonSchema)]
struct Quantity<'a> {
    /// `mean_wait_s`, `p95_wait_s`, `mean_bounded_slowdown`, `cpu_utilization` and `gpu_utilization`; for pods and queues also
    /// `stranded_gang_gpu_h` and `lost_gpu_h`; then those of `--metrics`.
    key: &'a str,
    /// Its ID, or null for those of `--metrics`.
    #[schemars(with = "serde_json::Value")]
    metric_id: Option<Metric>,
    /// Its unit.
    unit: &'a str,
    /// `lower`, `higher` or null.
    better: Option<&'a str>,
    /// Its definition.
    definition: &'a str,
    /// Each policy's result.
    policies: Vec<Of<'a>>,
}

#[derive(Serialize, JsonSchema)]
struct Of<'a> {
    /// Its name.
    policy: &'a str,
    /// The number of runs.
    n: u64,
    /// Their mean.
    mean: f64,
    /// Their standard deviation.
    sd: Option<f64>,
    /// Whether it ran on the same terms as the baseline. If not, `better` and `worse` are null.
    is_comparable: bool,
    /// If it didn't, what differs: `arrivals`, `limits`, `started_jobs`, `finished_jobs` or `timed_out_jobs`, or else `poor_fit`.
    #[schemars(with = "serde_json::Value")]
    mismatch: Option<Mismatch>,
    /// The paired differences from the baseline.
    difference: Option<Difference>,
}

#[derive(Serialize, JsonSchema)]
struct Difference {
    /// Their mean.
    mean: f64,
    /// Their standard deviation.
    sd: Option<f64>,
    /// The mean's approximate 95% interval.
    interval_95: Option<[f64; 2]>,
    /// Runs that were better.
    better: Option<u64>,
    /// Runs that were worse.
    worse: Option<u64>,
    /// Runs that were equal.
    equal: u64,
    /// The sign test's p-value.
    sign_test_p: Option<f64>,
}

#[derive(Serialize, JsonSchema)]
struct Run<'a> {
    /// The policy's name.
    policy: &'a str,
    /// The workload's seed.
    seed: Option<u64>,
    /// The trace's slice.
    slice: Option<u32>,
    /// The counts and metrics of `replay`.
    #[serde(flatten)]
    #[schemars(!flatten, rename = "*metrics", with = "serde_json::Value")]
    metrics: MainMetrics,
    /// The keys of `replay` for queues, if any policy has them.
    #[serde(flatten)]
    #[schemars(!flatten, rename = "*queues", with = "serde_json::Value")]
    queues: Option<super::teams::Json<'a>>,
}

pub(crate) fn object<'a>(
    comparison: &'a Comparison<'_>,
    unused_settings: &'a [Unused],
) -> impl Serialize + 'a {
    let Comparison { design, trials, figures, additional, metrics, recorded } = comparison;
    let capacity = design.fleet.capacity();
    let runs = comparison.names().zip(*trials).flat_map(|(name, of_policy)| {
        design.replicates.iter().zip(of_policy).map(|(replicate, trial)| run(name, replicate, trial))
    });
    let added = |group: RowGroup| {
        let rows = additional.iter().filter(|compared| compared.quantity.group() == group);
        rows.map(|compared| quantity(comparison, compared)).collect()
    };
    Page {
        version: switchyard_engine::VERSION,
        headline: comparison.headline(&comparison.titles()),
        workload: comparison.workloads(),
        input_digest: design.trace.as_deref().map(digest::of_jobs),
        replicates: design.replicates.iter().map(ToString::to_string).collect(),
        nodes: design.fleet.nodes().len(),
        cpus: capacity.cpus,
        gpus: capacity.gpus,
        limits: design.limits.to_string(),
        overrun: design.overrun,
        baseline: comparison.names().next().unwrap_or_default(),
        policies: design.policies.iter().map(policy).collect(),
        interval_rule: INTERVAL_RULE,
        sign_test_rule: SIGN_TEST_RULE,
        figures: figures.iter().chain(metrics).map(|compared| quantity(comparison, compared)).collect(),
        additional_figures: added(RowGroup::General),
        completion_figures: added(RowGroup::Completion),
        response_figures: added(RowGroup::Response),
        definitions: Trial::meanings(&trials.iter().flatten().collect::<Vec<_>>()),
        runs: runs.collect(),
        recorded: recorded.map(Check::json),
        caution: Some(
            [comparison.poor_fit(), comparison.unmodeled_settings(), comparison.cautions()]
                .concat()
                .join(" "),
        )
        .filter(|words| !words.is_empty()),
        unused_settings,
        not_modeled: [&comparison.unmodeled_settings()[..], &design.not_modeled].concat(),
    }
}

fn policy(policy: &switchyard_scheduler::Policy) -> Policy<'_> {
    Policy {
        name: &policy.name,
        order: policy.order.name(),
        discipline: policy.discipline.name(),
        placement: policy.placement.name(),
    }
}

fn quantity<'a>(comparison: &'a Comparison<'_>, compared: &'a Compared) -> Quantity<'a> {
    let quantity = &compared.quantity;
    let judged = quantity.better.is_some();
    let of = |(policy, row): (&'a str, &Row)| Of {
        policy,
        n: row.sample.n,
        is_comparable: row.mismatch().is_none(),
        mismatch: row.mismatch(),
        mean: row.sample.mean,
        sd: row.sample.sd,
        difference: row.paired.as_ref().map(|paired| difference(paired, judged && row.mismatch().is_none())),
    };
    Quantity {
        key: &quantity.key,
        metric_id: quantity.metric(),
        unit: quantity.unit.name(),
        better: quantity.better.map(Better::name),
        definition: &quantity.definition,
        policies: comparison.names().zip(&compared.rows).map(of).collect(),
    }
}

/// Summarizes paired differences. Better and worse are reported only if the metric has a preferred direction
/// (`judged`).
fn difference(paired: &Paired, judged: bool) -> Difference {
    Difference {
        mean: paired.difference.mean,
        sd: paired.difference.sd,
        interval_95: paired.interval.map(|interval| [interval.low, interval.high]),
        better: judged.then_some(paired.better),
        worse: judged.then_some(paired.worse),
        equal: paired.equal,
        sign_test_p: paired.sign_p,
    }
}

fn run<'a>(policy: &'a str, replicate: &Replicate, trial: &'a Trial) -> Run<'a> {
    Run {
        policy,
        seed: replicate.seed(),
        slice: replicate.slice(),
        metrics: trial.main_metrics(),
        queues: super::teams::Json::of(trial),
    }
}
