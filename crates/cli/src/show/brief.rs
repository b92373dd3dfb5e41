//! Results in one screen, for a terminal. Each metric has its own name here, because scripts get the full tables.

use std::io::{self, IsTerminal};
use std::slice;

use switchyard_engine::comparison::{Comparison, NOTHING};
use switchyard_engine::cost::Cost;
use switchyard_engine::fleet::described;
use switchyard_engine::headline::{self, band_wait, mean, rounded};
use switchyard_engine::metric::{Metric, ReleasedKey};
use switchyard_engine::recorded::Check;
use switchyard_engine::resolve::SingleRun;
use switchyard_engine::trial::Trial;
use switchyard_engine::waits::SIZE_BANDS;
use switchyard_engine::what_if::Answer;
use switchyard_format::{aligned, amount, capital, count};
use switchyard_model::dollars;

use super::{WIDTH, wrapped};

const MORE: &str = "Use --full for all results.";

/// A row has a label and a cell for each policy.
type Rows = Vec<Vec<String>>;

/// The options that choose between the summary and the full tables.
#[derive(Debug, clap::Args)]
pub(crate) struct LengthArgs {
    /// Print all results (the default when the output is redirected)
    #[arg(long, help_heading = "Output")]
    full: bool,

    /// Print a one-screen summary (the default on a terminal)
    #[arg(long, conflicts_with_all = ["full", "json", "metrics"], help_heading = "Output")]
    brief: bool,
}

impl LengthArgs {
    pub(crate) fn is_brief(&self) -> bool {
        self.brief || !self.full && io::stdout().is_terminal()
    }
}

pub(crate) fn replay(single: &SingleRun, trial: &Trial, recorded: Option<&Check>) -> String {
    let (trials, workload) = (slice::from_ref(trial), &single.instance.workload);
    let mut above = vec![headline::of_policy(&single.instance.policy.name, trials)];
    above.extend(recorded.map(fit).into_iter().chain(trial.queue_notes.not_modeled()));
    let jobs = count(workload.jobs.len() as u64, "job");
    let scope = format!("{jobs} from {}, on {}.", workload.name, described(&single.run.fleet));
    page(&above, &aligned(&metrics(&[trials])), vec![scope])
}

pub(crate) fn comparison(comparison: &Comparison<'_>) -> String {
    let mut above = vec![comparison.headline(&comparison.titles())];
    above.extend(comparison.recorded.map(fit).into_iter().chain(comparison.unmodeled_settings()));
    let scope = format!("Simulated {} on {}.", comparison.workloads(), described(&comparison.design.fleet));
    page(&above, &by_policy(comparison, "", metrics), [vec![scope], comparison.cautions()].concat())
}

/// The rows that the full tables of a comparison lack.
pub(super) fn losers(comparison: &Comparison<'_>) -> String {
    by_policy(comparison, "Waits by job size", |policies| {
        never_started(policies).into_iter().chain(waits_by_size(policies)).collect()
    })
}

pub(crate) fn what_if(answer: &Answer) -> String {
    let above: Vec<String> =
        [&answer.headline, &answer.detail].into_iter().chain(&answer.bottleneck).cloned().collect();
    let bars = |title: &str, answer: &Answer| -> Rows {
        let headings =
            (!answer.bars.is_empty()).then(|| [&[title.to_owned()][..], &answer.titles()].concat());
        // An answer only has the CPUs' utilization if that of the GPUs says little.
        let is_cpu_bound = answer.bars.iter().any(|bar| bar.metric == Metric::CpuUtilization);
        let shown = answer.bars.iter().filter(|bar| !is_cpu_bound || bar.metric != Metric::Utilization);
        let rows = shown.map(|bar| {
            let noise = (bar.is_noise && bar.differs()).then(|| "within the noise".to_owned());
            [bar.title()].into_iter().chain(bar.texts()).chain(noise).collect()
        });
        headings.into_iter().chain(rows).collect()
    };
    let rows = match &answer.with_inferred_limits {
        Some(limited) => {
            [bars("With inferred limits", limited), vec![Vec::new()], bars("Without inferred limits", answer)]
                .concat()
        }
        None if answer.is_about_teams() => answer.team_rows(),
        None => bars("", answer),
    };
    let trust = answer.check.as_ref().map(|check| match check.advice() {
        Some(advice) if check.warning().is_some() => advice.to_owned(),
        _ => format!("{} {}", check.headline(), check.conclusion()),
    });
    let below = answer.worse_sentence().into_iter().chain(trust).chain(answer.notes.iter().cloned());
    page(&above, aligned(&rows).trim_matches('\n'), below.collect())
}

fn page(above: &[String], table: &str, mut below: Vec<String>) -> String {
    below.push(MORE.to_owned());
    let parts = [wrapped(&above.join(" ")), table.to_owned(), wrapped(&below.join(" "))];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
}

fn fit(check: &Check) -> String {
    check.warning().unwrap_or_else(|| {
        format!(
            "The trace recorded {} on average, a {} fit for {}.",
            rounded(check.overall.recorded_s),
            check.fit.name(),
            check.policy
        )
    })
}

/// A column for each policy. If their names don't fit side by side, numbers stand for them.
fn by_policy(comparison: &Comparison<'_>, title: &str, rows: fn(&[&[Trial]]) -> Rows) -> String {
    let rows = rows(&comparison.trials.iter().map(Vec::as_slice).collect::<Vec<_>>());
    let table = |names: Vec<String>| {
        aligned(&[vec![[vec![title.to_owned()], names].concat()], rows.clone()].concat())
    };
    let named = table(comparison.titles());
    if named.lines().all(|line| line.chars().count() <= WIDTH) {
        return named;
    }
    let numbers: Vec<String> = (1..=comparison.trials.len()).map(|number| format!("({number})")).collect();
    let legend: Vec<String> =
        numbers.iter().zip(comparison.names()).map(|(number, name)| format!("{number} {name}")).collect();
    format!("{}\n{}", table(numbers), wrapped(&legend.join(", ")))
}

/// A row, unless no policy has a value.
fn row(label: &str, policies: &[&[Trial]], cell: impl Fn(&[Trial]) -> Option<String>) -> Option<Vec<String>> {
    let cells = || policies.iter().map(|trials| cell(trials));
    let shown = cells().map(|cell| cell.unwrap_or_else(|| NOTHING.to_owned()));
    cells().any(|cell| cell.is_some()).then(|| [capital(label)].into_iter().chain(shown).collect())
}

fn metric_row(metric: Metric, policies: &[&[Trial]]) -> Option<Vec<String>> {
    row(metric.name(), policies, |trials| Some(metric.text(mean(trials, &|trial| metric.of(trial))?)))
}

/// The mean per run, unless it is always zero.
fn count_row(label: &str, policies: &[&[Trial]], count: fn(&Trial) -> usize) -> Option<Vec<String>> {
    let is_shown = policies.iter().copied().flatten().any(|trial| count(trial) > 0);
    row(label, policies, |trials| mean(trials, &|trial| Some(count(trial) as f64)).map(amount))
        .filter(|_| is_shown)
}

fn never_started(policies: &[&[Trial]]) -> Option<Vec<String>> {
    let is_repeated = policies.iter().any(|trials| trials.len() > 1);
    let label = if is_repeated { "Never started, per run" } else { "Never started" };
    count_row(label, policies, |trial| trial.unstarted.len())
}

fn waits_by_size(policies: &[&[Trial]]) -> Rows {
    let of_band = |(band, name)| {
        row(&format!("  with {name}"), policies, |trials| band_wait(trials, band).map(rounded))
    };
    SIZE_BANDS.into_iter().enumerate().filter_map(of_band).collect()
}

fn metrics(policies: &[&[Trial]]) -> Rows {
    let all = || policies.iter().copied().flatten();
    let wait = |key: ReleasedKey| {
        let metric = key.metric_of_all(all());
        row(metric.name(), policies, |trials| mean(trials, &|trial| metric.of(trial)).map(rounded))
    };
    let mut rows: Rows = never_started(policies).into_iter().chain(wait(ReleasedKey::MEAN_WAIT)).collect();
    rows.extend(waits_by_size(policies));
    rows.extend([ReleasedKey::P95_WAIT, ReleasedKey::MAX_WAIT].into_iter().filter_map(wait));
    let is_cpu_bound =
        all().any(|trial| trial.allocated.gpus.is_none_or(|gpus| trial.allocated.cpus > 2.0 * gpus));
    let has_waste = all().any(|trial| Metric::Wasted.of(trial).is_some_and(|hours| hours > 0.0));
    let shown = [
        (Metric::CpuUtilization, is_cpu_bound),
        (Metric::GpuUtilization, true),
        (Metric::Goodput, has_waste),
        (Metric::Wasted, has_waste),
        (Metric::Served, true),
        (Metric::Makespan, policies.len() == 1),
    ];
    rows.extend(
        shown
            .into_iter()
            .filter(|(_, is_shown)| *is_shown)
            .filter_map(|(metric, _)| metric_row(metric, policies)),
    );
    rows.extend(count_row("Preemptions", policies, |trial| trial.summary.preemptions));
    rows.extend(row(&Cost::Capacity.name(), policies, |trials| {
        mean(trials, &|trial| Cost::Capacity.of(trial)).map(dollars)
    }));
    rows
}
