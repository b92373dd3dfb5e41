//! The same jobs under several policies.
//!
//! # The tables
//!
//! `summary` has one row for each main metric and policy, with its `mean` and `sd`. For every policy but the first,
//! it also has the paired `difference` from the first, its approximate 95% interval from `low` to `high`, and with five or more
//! workloads on equal terms, a `verdict`. If the terms differ, `mismatch` says how.
//! `runs` has all metrics for each policy and workload.

use std::sync::{Arc, OnceLock};

use serde::Serialize;
use serde_json::Value;
use switchyard_engine::compare::{self, Compare, Runs};
use switchyard_engine::comparison;
use switchyard_engine::comparison::Row;
use switchyard_engine::metric::Metric;
use switchyard_engine::verdict::Verdict;
use switchyard_inputs::options::{InputArgs, ReplicateArgs};
use switchyard_inputs::pool::Pool;
use switchyard_runs::RunRequest;
use switchyard_runs::resolve::Files;
use switchyard_settings::{FrontEnd, PolicySpec, Variant, list};

use crate::options::Options;
use crate::replay::{metrics_of, say_recorded};
use crate::show::{self, ComparedRuns};
use crate::{Error, Simulation, Table};

/// The result of [`Simulation::compare`].
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Comparison {
    /// One row for each metric and policy, with its `mean` and `sd` over the workloads. For all policies but the first, it also
    /// has the paired `difference` from the first, its approximate 95% interval from `low` to `high`, and a `verdict`.
    pub summary: Table,
    /// One row for each policy and workload, with the [metrics](crate::Replay::metrics) as columns.
    pub runs: Table,
    /// What was assumed, skipped or ignored, and how far the differences can be trusted.
    pub notes: Vec<String>,
    #[serde(skip)]
    pub(crate) kept: Arc<ComparedRuns>,
}

impl Simulation {
    /// Runs each of the `policies` on the same workloads, with the first as the baseline. The settings `seeds`, `slices` and
    /// `repeats` choose several workloads.
    ///
    /// With a script or [custom schedulers](Self::scheduler), each policy also runs with each of those.
    ///
    /// The runs use all cores, or as many threads as `jobs` says. With a custom scheduler, they run one after another.
    ///
    /// # Errors
    /// When a setting or an input is invalid, or a custom scheduler fails.
    pub fn compare(&self) -> Result<Comparison, Error> {
        let mut options = Options::new(self, "compare");
        let (input, slowdown) = (options.input()?, options.slowdown()?);
        let replicates = replicates(&mut options, &input)?;
        let pool = self.pool(&mut options)?;
        let policies: Vec<PolicySpec> = options.list("policies")?.unwrap_or_default();
        let spec = options.spec(FrontEnd::Replay)?;
        let has_one_policy = spec.policy.is_some() || policies.is_empty() && !self.schedulers.is_empty();
        if policies.is_empty() != has_one_policy {
            return Err(Error::setting(
                "compare needs either policies, such as fcfs and easy, or one policy and a scheduler",
            ));
        }
        let mut session = options.session;
        session.keep(switchyard_traces::Keep::Ids);
        let mut request = RunRequest { policies, replicates, slowdown, ..RunRequest::new(spec, input) };
        let mut files = Files::open(&request.input, &mut session)?;
        files.choose_policy(&mut request, &mut session)?;
        let mut variants = compare::variants(&request, &files, &session)?;
        let plain: Vec<Variant> =
            variants.iter().filter(|variant| variant.policy.script().is_none()).cloned().collect();
        for custom in &self.schedulers {
            let with_copies =
                compare::with_custom_copies(plain.clone(), &|policy| custom.replace_in(policy))?;
            variants.extend(with_copies.into_iter().skip(plain.len()));
        }
        compare::check_at_least_two(&variants)?;
        let compare = Compare::new(request, variants, &mut files, &mut session)?;
        let runs = compare.run(ComparedRuns::KEEP, &mut |count, task| pool.run(count, task), &mut session)?;
        let compared = comparison::Comparison::new(&runs.design, &runs.trials);
        crate::warnings::about_comparison(&runs, &session);
        say_recorded(runs.recorded.as_ref(), &mut session);
        [
            vec![compared.headline(&compared.titles())],
            compared.unmodeled_settings(),
            compared.cautions(),
            runs.design.not_modeled.clone(),
        ]
        .concat()
        .into_iter()
        .for_each(|note| session.say(note));
        let (summary, table) = (summary(&compared), table_of(&runs));
        let names =
            compare.experiment.run.trace.as_ref().map(|trace| trace.names.clone()).unwrap_or_default();
        let kept = Arc::new(ComparedRuns {
            runs,
            names,
            call: show::call("compare", self, &[]),
            with_curves: OnceLock::new(),
        });
        Ok(Comparison { summary, runs: table, notes: crate::keywords::in_notes(session.into_notes()), kept })
    }

    /// The threads for a batch of replays. A custom scheduler may not expect calls from several of them.
    pub(crate) fn pool(&self, options: &mut Options) -> Result<Pool, Error> {
        let given = options.count("jobs", 1..=1024)?.and_then(|threads| u16::try_from(threads).ok());
        Ok(Pool::new(if self.schedulers.is_empty() { given } else { Some(1) }, &mut options.session))
    }
}

pub(crate) fn replicates(options: &mut Options, input: &InputArgs) -> Result<ReplicateArgs, Error> {
    let replicates = ReplicateArgs {
        seeds: options.parse("seeds", list::seeds)?,
        slices: options.count("slices", 1..=10_000)?,
        repeats: options.count("repeats", 1..=1000)?,
        jobs: None,
    };
    if replicates.repeats.is_some() && (replicates.seeds.is_some() || replicates.slices.is_some()) {
        return Err(Error::setting("repeats can't be combined with seeds or slices"));
    } else if replicates.slices.is_some() && input.generate.is_some() {
        return Err(Error::setting("slices requires a trace; to generate several workloads, use seeds"));
    }
    Ok(replicates)
}

/// The other definitions of the main metrics. Text tables leave them out, but programs can look them up in the summary.
const OTHER_DEFINITIONS: [Metric; 5] = [
    Metric::MeanToLastStart,
    Metric::P95ToLastStart,
    Metric::LastAttemptSlowdown,
    Metric::EffectiveCpuUtilization,
    Metric::EffectiveGpuUtilization,
];

fn summary(comparison: &comparison::Comparison<'_>) -> Table {
    let mut rows: Vec<(&str, &str, &Row)> = Vec::new();
    let mut shown = comparison.shown();
    shown.sort_by_key(|compared| compared.quantity.group());
    let is_new = |metric: &Metric| shown.iter().all(|compared| compared.quantity.metric() != Some(*metric));
    let others: Vec<_> =
        OTHER_DEFINITIONS.into_iter().filter(is_new).filter_map(|metric| comparison.by(metric)).collect();
    for compared in shown.into_iter().chain(&others) {
        let metric = compared.quantity.metric().map_or(&*compared.quantity.key, |metric| metric.id());
        rows.extend(comparison.names().zip(&compared.rows).map(|(policy, row)| (metric, policy, row)));
    }
    let interval = |row: &Row| row.paired.and_then(|paired| paired.interval);
    let mut table = Table::default();
    let mut add = |name, value: &dyn Fn(&(&str, &str, &Row)) -> Value| table.add(name, &rows, value);
    add("metric", &|(metric, ..)| (*metric).into());
    add("policy", &|(_, policy, _)| (*policy).into());
    add("mean", &|(.., row)| row.sample.mean.into());
    add("sd", &|(.., row)| row.sample.sd.into());
    add("difference", &|(.., row)| row.paired.map(|paired| paired.difference.mean).into());
    add("low", &|(.., row)| interval(row).map(|interval| interval.low).into());
    add("high", &|(.., row)| interval(row).map(|interval| interval.high).into());
    add("verdict", &|(.., row)| row.verdict.and_then(Verdict::name).into());
    add("mismatch", &|(.., row)| serde_json::json!(row.mismatch()));
    table
}

fn table_of(Runs { design, trials, .. }: &Runs) -> Table {
    let (mut labels, mut metrics) = (Vec::new(), Vec::new());
    for (policy, trials) in design.policies.iter().zip(trials) {
        labels.extend(design.replicates.iter().map(|replicate| (&*policy.name, replicate)));
        metrics.extend(trials.iter().map(metrics_of));
    }
    let mut table = Table::default();
    table.add("policy", &labels, &|(policy, _)| (*policy).into());
    table.add("seed", &labels, &|(_, replicate)| replicate.seed().into());
    table.add("slice", &labels, &|(_, replicate)| replicate.slice().into());
    for (name, values) in Table::from_rows(&metrics.iter().collect::<Vec<_>>()).columns() {
        table.push(name, values.to_vec());
    }
    table
}
