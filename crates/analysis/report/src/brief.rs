//! Results in one screen, for a terminal or a notebook. Each metric has its own name here, because scripts get the full tables.

use std::slice;

use switchyard_engine::comparison::Comparison;
use switchyard_engine::cost::Cost;
use switchyard_engine::headline::{self, band_wait, mean, rounded};
use switchyard_engine::metric::Metric;
use switchyard_engine::trial::Trial;
use switchyard_engine::what_if::Answer;
use switchyard_format::{NOTHING, aligned, amount, capital, count, wrap};
use switchyard_model::dollars;
use switchyard_runs::fleet::described;
use switchyard_runs::recorded::Check;
use switchyard_runs::resolve::SingleRun;
use switchyard_runs::waits::SIZE_BANDS;

/// The width of a terminal.
pub const WIDTH: usize = 80;

/// A row has a label and a cell for each policy.
type Rows = Vec<Vec<String>>;

/// The summary of a result.
#[derive(Clone, Debug, Default)]
pub struct Brief {
    /// The answer, followed by the sentences that support it.
    pub above: Vec<String>,
    /// The table. An empty row starts another one.
    pub rows: Rows,
    pub headings: Headings,
    /// What the answer is based on.
    pub below: Vec<String>,
    /// Reasons to treat the answer with caution.
    pub cautions: Vec<String>,
}

/// What the first row of a table is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Headings {
    /// A row like the others.
    #[default]
    None,
    /// The names of the columns.
    Columns,
    /// The names of the policies.
    Policies,
    /// The names of the baseline and the change.
    Sides,
}

impl Brief {
    /// The sentences and the table for a terminal.
    pub fn text(&self) -> String {
        let table =
            if self.headings == Headings::Policies { numbered(&self.rows) } else { aligned(&self.rows) };
        let below = [&self.below[..], &self.cautions].concat();
        let parts =
            [wrapped(&self.above.join(" ")), table.trim_matches('\n').to_owned(), wrapped(&below.join(" "))];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
    }
}

fn wrapped(text: &str) -> String {
    wrap(text, WIDTH).join("\n")
}

pub fn replay(single: &SingleRun, trial: &Trial, recorded: Option<&Check>) -> Brief {
    let (trials, workload) = (slice::from_ref(trial), &single.instance.workload);
    let mut above = headline::of_policy(&single.instance.policy.name, trials);
    above.extend(recorded.map(fit).into_iter().chain(trial.queue_notes.not_modeled()));
    let jobs = count(workload.jobs.len() as u64, "job");
    let scope = format!("{jobs} from {}, on {}.", workload.name, described(&single.run.fleet));
    Brief { above, rows: metrics(&[trials]), below: vec![scope], ..Brief::default() }
}

pub fn comparison(comparison: &Comparison<'_>) -> Brief {
    let mut above = comparison.sentences(&comparison.titles());
    above.extend(comparison.recorded.map(fit).into_iter().chain(comparison.unmodeled_settings()));
    above.extend(comparison.recorded.and_then(Check::slices_note));
    let scope = format!("Simulated {} on {}.", comparison.workloads(), described(&comparison.design.fleet));
    let rows = by_policy(comparison, "", metrics);
    Brief { above, rows, headings: Headings::Policies, below: vec![scope], cautions: comparison.cautions() }
}

/// The rows that the full tables of a comparison lack.
pub fn losers(comparison: &Comparison<'_>) -> String {
    numbered(&by_policy(comparison, "Waits by job size", |policies| {
        never_started(policies).into_iter().chain(waits_by_size(policies)).collect()
    }))
}

pub fn what_if(answer: &Answer) -> Brief {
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
    let below = answer.worse_sentence().into_iter().chain(trust).collect();
    let is_by_team = answer.with_inferred_limits.is_none() && answer.is_about_teams();
    let headings = if is_by_team { Headings::Columns } else { Headings::Sides };
    Brief { above, rows, headings, below, cautions: answer.notes.clone() }
}

fn fit(check: &Check) -> String {
    check.warning().unwrap_or_else(|| {
        check.rated(|wait, fit| {
            format!("The trace recorded {wait} on average, a {fit} fit for {}.", check.policy)
        })
    })
}

/// A column for each policy.
fn by_policy(comparison: &Comparison<'_>, title: &str, rows: fn(&[&[Trial]]) -> Rows) -> Rows {
    let rows = rows(&comparison.trials.iter().map(Vec::as_slice).collect::<Vec<_>>());
    [vec![[vec![title.to_owned()], comparison.titles()].concat()], rows].concat()
}

/// A table with a column for each policy. If their names don't fit side by side, numbers stand for them.
fn numbered(rows: &[Vec<String>]) -> String {
    let named = aligned(rows);
    if named.lines().all(|line| line.chars().count() <= WIDTH) {
        return named;
    }
    let (mut rows, mut legend) = (rows.to_vec(), Vec::new());
    for (number, name) in rows.first_mut().into_iter().flatten().enumerate().skip(1) {
        legend.push(format!("({number}) {name}"));
        *name = format!("({number})");
    }
    format!("{}\n{}", aligned(&rows), wrapped(&legend.join(", ")))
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
    count_row(label, policies, |trial| trial.summary.never_started)
}

fn waits_by_size(policies: &[&[Trial]]) -> Rows {
    let of_band = |(band, name)| {
        row(&format!("  with {name}"), policies, |trials| band_wait(trials, band).map(rounded))
    };
    SIZE_BANDS.into_iter().enumerate().filter_map(of_band).collect()
}

fn metrics(policies: &[&[Trial]]) -> Rows {
    let all = || policies.iter().copied().flatten();
    let wait = |metric: Metric| {
        row(metric.name(), policies, |trials| mean(trials, &|trial| metric.of(trial)).map(rounded))
    };
    let mut rows = Rows::from_iter(never_started(policies));
    rows.extend(wait(Metric::MeanWait));
    rows.extend(waits_by_size(policies));
    rows.extend([Metric::P95Wait, Metric::MaxWait].into_iter().filter_map(wait));
    let tail = all().any(|trial| trial.takes_turns).then_some([Metric::P95Completion, Metric::MeanResponse]);
    for time in std::iter::once(Metric::MeanCompletion).chain(tail.into_iter().flatten()) {
        rows.extend(row(time.name(), policies, |trials| mean(trials, &|trial| time.of(trial)).map(rounded)));
    }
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
