//! Policies side by side: each quantity's spread over the workloads, and its paired differences to the first policy.

use std::sync::Arc;

use switchyard_format::{NOTHING, counted};
use switchyard_model::{Fleet, Price, SharedSort};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::recorded::Check;
use switchyard_runs::replay::caveat;
use switchyard_runs::replicate::Replicate;
use switchyard_runs::terms::Mismatch;
use switchyard_scheduler::metrics::{Interval, Paired, Sample};
use switchyard_scheduler::{Policy, SlowdownRule};
use switchyard_workload::{LimitModel, Workload};

use crate::metric::{Metric, MetricUnit};
use crate::quantity::{self, Quantity};
use crate::trial::Trial;
use crate::verdict::{Side, Verdict, judge};

/// The policies, cluster and workloads of a comparison.
#[derive(Clone)]
pub struct Design {
    /// The baseline's cluster.
    pub cluster: Cluster,
    /// The first policy is the baseline.
    pub policies: Vec<Policy>,
    pub fleet: Arc<Fleet>,
    /// The job trace, or `None` for generated workloads.
    pub trace: Option<Arc<Workload>>,
    pub replicates: Vec<Replicate>,
    /// The time limit model for policies that don't set one.
    pub limits: LimitModel,
    pub overrun: &'static str,
    pub slowdown: SlowdownRule,
    /// What the input has that the replays leave out, a sentence each.
    pub not_modeled: Vec<String>,
}

/// Returns the policies, adding the time limit model to the name of any that runs under several.
pub fn named_apart(variants: &[(Policy, LimitModel)]) -> Vec<Policy> {
    let named = |(policy, limits): &(Policy, LimitModel)| {
        let mut policy = policy.clone();
        if variants.iter().any(|(other, its)| other.name == policy.name && its != limits) {
            policy.name = with_limits(&policy.name, *limits).into();
        }
        policy
    };
    variants.iter().map(named).collect()
}

/// A policy name with its time limit model, such as `easy+limits=exact`.
pub fn with_limits(policy: &str, limits: LimitModel) -> String {
    format!("{policy}+limits={limits}")
}

/// The results of a comparison.
pub struct Comparison<'a> {
    pub design: &'a Design,
    /// Indexed by policy, then by workload.
    pub trials: &'a [Vec<Trial>],
    /// The main rows, starting with the mean wait.
    pub figures: Vec<Compared>,
    /// The rows that follow `figures`.
    pub additional: Vec<Compared>,
    /// The rows of `--metrics`, if the trials have them.
    pub metrics: Vec<Compared>,
    /// How the closest policy compares with the trace's recorded waits.
    pub recorded: Option<&'a Check>,
}

/// One quantity under all policies.
pub struct Compared {
    pub quantity: Quantity,
    /// The unit used in human-readable tables.
    pub unit: MetricUnit,
    pub rows: Vec<Row>,
}

/// One quantity under one policy.
pub struct Row {
    pub sample: Sample,
    /// The paired difference from the baseline policy, or `None` for the baseline itself.
    pub paired: Option<Paired>,
    /// The verdict against the baseline policy, or `None` for the baseline itself.
    pub verdict: Option<Verdict>,
    /// Whether one direction is better, so that runs can be counted as better or worse.
    is_judged: bool,
}

impl Compared {
    /// Compares each policy with the first. `None` if the quantity has no value in any run.
    fn of(quantity: Quantity, trials: &[Vec<Trial>]) -> Option<Compared> {
        let sides: Vec<Side<'_>> = trials.iter().map(|own| quantity.side(own)).collect();
        let row = |(policy, own): (usize, &Side<'_>)| {
            let (paired, verdict) = (policy > 0).then(|| judge(&sides[0], own, quantity.better)).unzip();
            Row {
                sample: Sample::of(&own.values.iter().flatten().copied().collect::<Vec<_>>()),
                paired,
                verdict,
                is_judged: quantity.better.is_some(),
            }
        };
        let rows: Vec<Row> = sides.iter().enumerate().map(row).collect();
        rows.iter().find(|row| row.sample.n > 0)?;
        let largest = rows.iter().map(|row| row.sample.mean).fold(0.0, f64::max);
        Some(Compared { unit: quantity.unit.for_people(largest), quantity, rows })
    }

    /// Whether any policy differs from the baseline on any workload.
    pub fn differs(&self) -> bool {
        let mut paired = self.rows.iter().filter_map(|row| row.paired.as_ref());
        paired.any(|paired| paired.better + paired.worse > 0)
    }
}

impl Row {
    /// The row's cells for [`Comparison::columns`]. Set `several` if there is more than one workload.
    pub fn cells(&self, unit: MetricUnit, several: bool) -> Vec<String> {
        let mut cells = vec![unit.shown(self.sample.mean)];
        if several {
            cells.push(self.sample.sd.map_or_else(|| NOTHING.to_owned(), |sd| unit.shown(sd)));
        }
        if let Some(paired) = &self.paired {
            cells.push(unit.signed(paired.difference.mean));
            if several {
                cells.push(interval(unit, paired.interval));
                cells.extend(self.sign_test());
            }
        }
        cells
    }

    /// The counts of better and worse runs, and their p-value. Runs on unequal terms have neither.
    pub fn sign_test(&self) -> [String; 2] {
        match &self.paired {
            Some(paired) if self.is_judged && self.mismatch().is_none() => {
                [signs(paired), probability(paired.sign_p)]
            }
            _ => [NOTHING, NOTHING].map(str::to_owned),
        }
    }

    /// Whether its difference from the baseline stands out from the noise.
    pub fn is_clear(&self) -> bool {
        self.verdict.is_some_and(Verdict::is_clear)
    }

    /// Why it can't be compared with the baseline, if it can't.
    pub const fn mismatch(&self) -> Option<Mismatch> {
        if let Some(Verdict::NotComparable(mismatch)) = self.verdict { Some(mismatch) } else { None }
    }
}

impl<'a> Comparison<'a> {
    pub fn new(design: &'a Design, trials: &'a [Vec<Trial>]) -> Self {
        let all = |figures: Vec<Quantity>| {
            figures.into_iter().filter_map(|quantity| Compared::of(quantity, trials)).collect()
        };
        let runs: Vec<&Trial> = trials.iter().flatten().collect();
        let main = quantity::main(&runs, design.slowdown);
        let mut additional = quantity::additional(&runs);
        if let Some(price) = runs.iter().find_map(|trial| trial.price) {
            let costs = quantity::costs(main.iter().chain(&additional).filter_map(Quantity::metric), price);
            additional.extend(costs);
        }
        Comparison {
            design,
            trials,
            additional: all(additional),
            figures: all(main),
            metrics: all(runs.first().map(|trial| quantity::detailed(trial)).unwrap_or_default()),
            recorded: None,
        }
    }

    /// The [warning](Check::warning) about the fit to the recorded waits, if there is one. It belongs above everything else.
    pub fn poor_fit(&self) -> Vec<String> {
        self.recorded.and_then(Check::warning).into_iter().collect()
    }

    /// The rows for the page and the HTML report, in the order of the registry.
    pub fn shown(&self) -> Vec<&Compared> {
        let mut rows: Vec<&Compared> = self.figures.iter().chain(&self.additional).collect();
        rows.shared_sort_by_key(|compared| compared.quantity.place());
        rows
    }

    /// Compares the policies by any metric. `None` if it has no value in any run.
    pub fn by(&self, metric: Metric) -> Option<Compared> {
        Compared::of(Quantity::of_metric(metric), self.trials)
    }

    /// What a GPU-hour costs, if the runs have a price.
    pub fn price(&self) -> Option<Price> {
        self.trials.iter().flatten().find_map(|trial| trial.price)
    }

    /// The policy names.
    pub fn names(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        self.design.policies.iter().map(|policy| &*policy.name)
    }

    /// The column headings of a quantity's table.
    pub fn columns(&self) -> &'static [&'static str] {
        let several = self.design.replicates.len() > 1;
        if several { &["mean", "sd", "change", "95 % interval", "b/w/e", "p"] } else { &["value", "change"] }
    }

    /// A caption that explains the table's columns. `first` is the name of the baseline policy.
    pub fn reading(&self, first: &str) -> String {
        let n = self.design.replicates.len();
        if n < 2 {
            return format!("The change is the difference from {first}.");
        }
        format!(
            "sd is the standard deviation across the {n} workloads. The change is the mean of the {n} differences from {first}. If \
             its approximate 95% confidence interval contains 0, there is no clear difference. b/w/e counts the workloads in which the \
             policy did better, worse, or equally well, and p is the p-value of the sign test."
        )
    }

    /// Whether any job had to wait under any policy.
    pub fn any_waited(&self) -> bool {
        // A job that only some of the policies start waits forever under the others.
        let starts_differ = |pair: &[Vec<Trial>]| {
            pair[0].iter().zip(&pair[1]).any(|(one, other)| one.terms.unstarted != other.terms.unstarted)
        };
        self.trials.iter().flatten().any(|trial| trial.summary.jobs > 0 && trial.summary.max_wait_secs > 0.0)
            || self.trials.windows(2).any(starts_differ)
    }

    /// A warning if the workloads are too few or too light to support a conclusion.
    pub fn caution(&self) -> Option<String> {
        if !self.any_waited() {
            return Some(
                "No job had to wait under any policy, so this cluster is too large to show a difference. Add \
                 --load 90% to keep it busy, or use a smaller cluster."
                    .to_owned(),
            );
        }
        let n = self.design.replicates.len();
        let more = match self.design.replicates.first() {
            Some(Replicate::Seed(_) | Replicate::Mix(..)) => {
                "--seeds 0..9 for ten workloads of the same kind"
            }
            _ => "--slices 10 to compare on ten slices of the trace",
        };
        match (n, self.design.replicates.first()) {
            (_, Some(Replicate::Repeat(_))) => Some(format!(
                "The repeats differ only in the schedulers' random choices, so a different workload could change the \
                 outcome. Instead of --repeats, try {more}."
            )),
            (1, Some(Replicate::Seed(_) | Replicate::Mix(..))) => {
                Some(format!("This is only one seed, and another seed could change the outcome. Add {more}."))
            }
            // A handful of jobs is an exercise, and can't be sliced.
            (1, _) if self.design.trace.as_ref().is_some_and(|trace| trace.jobs.len() < 10) => {
                Some("This is only one trace, and other jobs could change the outcome.".to_owned())
            }
            (1, _) => Some(format!(
                "This is only one trace, and jobs from a different week could change the \
                 outcome. Add {more}."
            )),
            (2..=4, _) => Some(format!(
                "With {n} workloads, the intervals are rough estimates, and a policy could win all {n} by chance. Use 5 or more, for example {more}."
            )),
            _ => None,
        }
    }

    /// The settings of the queues that aren't modeled, a sentence for each scheduler. They belong above the results.
    pub fn unmodeled_settings(&self) -> Vec<String> {
        let mut sentences: Vec<String> = Vec::new();
        for sentence in self.trials.iter().filter_map(|trials| trials.first()?.queue_notes.not_modeled()) {
            if !sentences.contains(&sentence) {
                sentences.push(sentence);
            }
        }
        sentences
    }

    /// Which policies read another scheduler's queues, and under which ones jobs evicted each other in a loop.
    pub fn queue_cautions(&self, titles: &[String]) -> Vec<String> {
        let mut cautions = Vec::new();
        for (title, trials) in titles.iter().zip(self.trials) {
            cautions.extend(trials.first().and_then(|trial| trial.queue_notes.translation(title)));
            let mut runs = self.design.replicates.iter().zip(trials);
            let first = runs.find_map(|(replicate, trial)| Some((replicate, trial.queue_notes.loops()?)));
            cautions.extend(first.map(|(replicate, loops)| format!("{title}, in {replicate}: {loops}")));
        }
        cautions
    }

    /// The names of the policies, where [`queue_cautions`](Self::queue_cautions) and tables need titles.
    pub fn titles(&self) -> Vec<String> {
        self.names().map(str::to_owned).collect()
    }

    /// What is not modeled, the [`caution`](Self::caution), and the [`caveat`] of the first policy that has one.
    pub fn cautions(&self) -> Vec<String> {
        let not_modeled = self.design.not_modeled.iter().cloned().chain(self.queue_cautions(&self.titles()));
        not_modeled.chain(self.caution()).chain(self.design.policies.iter().find_map(caveat)).collect()
    }

    /// A description of the workloads.
    pub fn workloads(&self) -> String {
        let replicates = &self.design.replicates;
        let (first, last) = (replicates.first(), replicates.last());
        match (first, last) {
            (Some(Replicate::Seed(a)), Some(Replicate::Seed(b))) if replicates.len() > 1 => {
                let kind = a.text_with_seed(&"SEED");
                format!("{kind} with {} seeds from {} to {}", replicates.len(), a.seed, b.seed)
            }
            (Some(Replicate::Seed(recipe)), _) => recipe.to_string(),
            (Some(Replicate::Mix(kind, a)), Some(Replicate::Mix(_, b))) if replicates.len() > 1 => {
                format!("the {kind} mix with {} seeds from {a} to {b}", replicates.len())
            }
            (Some(Replicate::Mix(kind, seed)), _) => format!("the {kind} mix with seed {seed}"),
            (Some(Replicate::Slice { of, .. }), _) => format!("{}, {of} slices", self.trace_name()),
            (Some(Replicate::Repeat(_)), _) => {
                format!("{}, {}", self.trace_name(), counted(replicates.len(), "repeat"))
            }
            _ => self.trace_name(),
        }
    }

    fn trace_name(&self) -> String {
        self.design.trace.as_ref().map(|trace| trace.name.to_string()).unwrap_or_default()
    }
}

pub fn interval(unit: MetricUnit, interval: Option<Interval>) -> String {
    interval.map_or_else(
        || NOTHING.to_owned(),
        |interval| format!("{} to {}", unit.signed(interval.low), unit.signed(interval.high)),
    )
}

pub fn signs(paired: &Paired) -> String {
    format!("{}/{}/{}", paired.better, paired.worse, paired.equal)
}

pub fn probability(p: Option<f64>) -> String {
    match p {
        Some(p) if p < 0.001 => "<0.001".to_owned(),
        Some(p) => format!("{p:.3}"),
        None => NOTHING.to_owned(),
    }
}
