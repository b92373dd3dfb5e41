//! A comparison as one JSON object; docs/reference/json.md describes it.

use std::collections::BTreeMap;

use serde::Serialize;
use switchyard_experiment::comparison::{Compared, Comparison, Row};
use switchyard_experiment::digest;
use switchyard_experiment::metric::{Meaning, Metric};
use switchyard_experiment::recorded::Check;
use switchyard_experiment::replicate::Replicate;
use switchyard_experiment::settings::Unused;
use switchyard_experiment::trial::{MainMetrics, Trial};
use switchyard_scheduler::metrics::{Better, INTERVAL_RULE, Paired, SIGN_TEST_RULE};

/// Times are in seconds, utilisation is a fraction of 1.
#[derive(Serialize)]
struct Page<'a> {
    version: &'a str,
    workload: String,
    /// Of the jobs that were read; null for generated ones.
    input_digest: Option<String>,
    replicates: Vec<String>,
    nodes: usize,
    cpus: u32,
    gpus: u32,
    limits: String,
    overrun: &'a str,
    baseline: &'a str,
    policies: Vec<Policy<'a>>,
    interval_rule: &'a str,
    sign_test_rule: &'a str,
    figures: Vec<Figure<'a>>,
    /// Scripts may rely on the length of `figures`, so newer metrics have their own list.
    additional_figures: Vec<Figure<'a>>,
    /// What the keys of `runs` mean.
    definitions: BTreeMap<&'static str, Meaning>,
    runs: Vec<Run<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<serde_json::Value>,
    caution: Option<String>,
    not_modeled: Vec<String>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unused_settings: &'a [Unused],
}

#[derive(Serialize)]
struct Policy<'a> {
    name: &'a str,
    order: &'a str,
    discipline: &'a str,
    placement: &'a str,
}

#[derive(Serialize)]
struct Figure<'a> {
    key: &'a str,
    /// Null for the detailed metrics of `--metrics`.
    metric_id: Option<Metric>,
    unit: &'a str,
    /// Null where neither way is better by itself.
    better: Option<&'a str>,
    definition: &'a str,
    policies: Vec<Of<'a>>,
}

#[derive(Serialize)]
struct Of<'a> {
    policy: &'a str,
    n: u64,
    mean: f64,
    sd: Option<f64>,
    /// To the baseline; null for the baseline itself.
    difference: Option<Difference>,
}

#[derive(Serialize)]
struct Difference {
    mean: f64,
    sd: Option<f64>,
    interval_95: Option<[f64; 2]>,
    better: Option<u64>,
    worse: Option<u64>,
    equal: u64,
    sign_test_p: Option<f64>,
}

#[derive(Serialize)]
struct Run<'a> {
    policy: &'a str,
    seed: Option<u64>,
    slice: Option<u32>,
    #[serde(flatten)]
    metrics: MainMetrics,
    #[serde(flatten)]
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
    Page {
        version: switchyard_experiment::VERSION,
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
        figures: figures.iter().chain(metrics).map(|compared| figure(comparison, compared)).collect(),
        additional_figures: additional.iter().map(|compared| figure(comparison, compared)).collect(),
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

fn figure<'a>(comparison: &'a Comparison<'_>, compared: &'a Compared) -> Figure<'a> {
    let figure = &compared.figure;
    let judged = figure.better.is_some();
    let of = |(policy, row): (&'a str, &Row)| Of {
        policy,
        n: row.sample.n,
        mean: row.sample.mean,
        sd: row.sample.sd,
        difference: row.paired.as_ref().map(|paired| difference(paired, judged)),
    };
    Figure {
        key: &figure.key,
        metric_id: figure.metric(),
        unit: figure.unit.name(),
        better: figure.better.map(Better::name),
        definition: &figure.definition,
        policies: comparison.names().zip(&compared.rows).map(of).collect(),
    }
}

/// Better and worse only where one way is.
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
