//! What the released table and JSON say beyond a comparison's verdicts: how stable repeats are, summaries and cautions.

use switchyard_engine::comparison::{Compared, Row};
use switchyard_engine::quantity::Quantity;
use switchyard_engine::verdict::{ENOUGH, Side, Verdict};
use switchyard_format::counted;

use super::configuration::Configuration;
use super::figures::{Values, figures, notation};
use crate::html::{Tag, term};
use crate::report::Report;

/// A quantity is unstable if its standard deviation is more than this part of its mean, and above its floor.
const VARIATION_MAX: f64 = 0.05;
/// A wait time ratio above this suggests that large jobs are starved.
const STARVED_ABOVE: f64 = 2.0;
/// The metrics that the summary covers.
const HEADLINES: [&str; 6] = [
    "utilisation",
    "mean_wait_s",
    "p95_wait_s",
    "stranded_gang_gpu_h",
    "fragmentation_c_node",
    "never_started",
];

pub const RULES: &str = "A result is conclusive if there are at least 5 runs, both standard deviations \
     are within 5% of the mean (or negligible), and the 95% paired t interval of the difference \
     excludes 0. Runs differ in the scheduler's random choices, not in the jobs, so another trace may rank \
     similar schedulers differently.";
const GANGS: &str = "Without gangs=wait, the Kubernetes (K) and baseline (D) schedulers count a pod as making progress as soon as it is \
     bound, even if the rest of its job is still pending. This favors them over Slurm (S0) for jobs whose pods \
     must all run together.";

/// All runs of a comparison.
pub struct Results {
    /// A description of the workload.
    pub workload: String,
    pub fleet: String,
    /// The assumptions made about the input.
    pub notes: Vec<String>,
    /// The configurations' names. The others are compared with the first.
    pub names: Vec<String>,
    pub repeats: usize,
    /// Each quantity, with each configuration's values.
    columns: Vec<(Compared, Vec<Vec<f64>>)>,
}

/// One quantity under one configuration.
#[derive(Clone, Copy)]
pub struct Cell<'a> {
    pub quantity: &'a Quantity,
    pub row: &'a Row,
    pub values: &'a [f64],
    /// The difference between this mean and the first configuration's.
    pub difference: Option<f64>,
    /// Whether the two configurations' ranges don't overlap, even though the repeats vary too much for a
    /// verdict.
    pub is_apart: bool,
}

fn stability(quantity: &Quantity, row: &Row, values: &[f64]) -> &'static str {
    let sd = row.sample.sd.unwrap_or(0.0);
    if values.len() < ENOUGH {
        "unreplicated"
    } else if values.iter().all(|value| value.to_bits() == values[0].to_bits()) {
        "deterministic"
    } else if sd > quantity.floor && sd > VARIATION_MAX * row.sample.mean.abs() {
        "unstable"
    } else {
        "stable"
    }
}

fn is_steady(quantity: &Quantity, row: &Row, values: &[f64]) -> bool {
    matches!(stability(quantity, row, values), "deterministic" | "stable")
}

/// The usual comparison, without the verdicts that rest on unstable repeats.
fn compared(quantity: Quantity, values: &[Vec<f64>]) -> Compared {
    let mut all = Compared::new(quantity, values.len(), &|_, [own, _]| Side {
        values: values[own].iter().copied().map(Some).collect(),
        terms: Vec::new(),
    });
    let steady: Vec<bool> =
        all.rows.iter().zip(values).map(|(row, own)| is_steady(&all.quantity, row, own)).collect();
    for (row, is_steady) in all.rows.iter_mut().zip(&steady) {
        row.verdict = row.verdict.filter(|_| *is_steady && steady[0] && all.quantity.better.is_some());
    }
    all
}

impl Results {
    /// `runs` has each configuration's name and repeats.
    pub fn new(
        workload: String,
        fleet: String,
        notes: Vec<String>,
        runs: Vec<(String, Vec<Values>)>,
    ) -> Results {
        let column = |(place, quantity): (usize, Quantity)| {
            let values: Vec<Vec<f64>> = runs
                .iter()
                .map(|(_, repeats)| repeats.iter().filter_map(|values| values[place]).collect())
                .collect();
            (compared(quantity, &values), values)
        };
        let columns = figures().enumerate().map(column).collect();
        let repeats = runs.first().map_or(0, |(_, repeats)| repeats.len());
        Results {
            workload,
            fleet,
            notes,
            names: runs.into_iter().map(|(name, _)| name).collect(),
            repeats,
            columns,
        }
    }

    /// `None` where no repeat has the quantity with this key.
    pub fn cell(&self, configuration: usize, key: &str) -> Option<Cell<'_>> {
        let (Compared { quantity, rows, .. }, all) =
            self.columns.iter().find(|(compared, _)| compared.quantity.key == key)?;
        let (row, values) = (rows.get(configuration).filter(|row| row.sample.n > 0)?, &all[configuration]);
        let difference =
            (configuration > 0 && rows[0].sample.n > 0).then(|| row.sample.mean - rows[0].sample.mean);
        let is_below = |low: &[f64], high: &[f64]| {
            low.iter().all(|one| high.iter().all(|other| one + quantity.floor < *other))
        };
        let is_apart = difference.is_some()
            && !(is_steady(quantity, &rows[0], &all[0]) && is_steady(quantity, row, values))
            && (is_below(&all[0], values) || is_below(values, &all[0]));
        Some(Cell { quantity, row, values, difference, is_apart })
    }

    /// Whether a configuration buys utilization with the waits of large jobs: they wait more than twice as long as small ones, relatively
    /// longer than under D-random, and its utilization is clearly higher than that one's.
    pub fn starves(&self, configuration: usize) -> bool {
        let judge = || {
            let random = self.names.iter().position(|name| name.starts_with("D-random"))?;
            let both = |key| Some([self.cell(random, key)?, self.cell(configuration, key)?]);
            let [floor, ratio] = both("starvation")?.map(|cell| cell.row.sample.mean);
            let used = both("utilisation")?.map(|cell| cell.values.to_vec());
            let used = compared(figures().find(|quantity| quantity.key == "utilisation")?, &used);
            Some(ratio > STARVED_ABOVE.max(floor) && used.rows[1].verdict == Some(Verdict::Better))
        };
        judge().unwrap_or(false)
    }

    /// Summarizes in a sentence or two how a configuration compares with the first, as far as the repeats
    /// support it.
    pub fn summary(&self, configuration: usize) -> String {
        if self.repeats < ENOUGH {
            return format!("Inconclusive with fewer than {ENOUGH} runs.");
        }
        let clause = |(verdict, is_apart, words): (Option<Verdict>, bool, &str)| {
            let cells = HEADLINES.iter().filter_map(|key| self.cell(configuration, key));
            let said: Vec<String> = cells
                .filter(|cell| (cell.row.verdict, cell.is_apart) == (verdict, is_apart))
                .filter_map(Cell::change)
                .collect();
            (!said.is_empty()).then(|| format!("{words}: {}.", said.join(", ")))
        };
        let kinds = [
            (Some(Verdict::Better), false, "Better"),
            (Some(Verdict::Worse), false, "Worse"),
            (None, true, "Inconclusive, but in the same direction in every run"),
            (None, false, "Inconclusive, because the runs vary too much"),
        ];
        let mut clauses: Vec<String> = kinds.into_iter().filter_map(clause).collect();
        clauses.extend(self.starves(configuration).then(|| "It starves large jobs.".to_owned()));
        if clauses.is_empty() { "No clear difference.".to_owned() } else { clauses.join(" ") }
    }

    /// The names of the configurations under which the mean of a quantity is above `least`.
    pub fn having(&self, key: &str, least: f64) -> Vec<&str> {
        let has = |place: &usize| self.cell(*place, key).is_some_and(|cell| cell.row.sample.mean > least);
        (0..self.names.len()).filter(has).map(|place| &*self.names[place]).collect()
    }

    /// The HTML report of `compare`, with these figures.
    pub fn report(&self, source: &crate::report::Source) -> String {
        let schedulers: String =
            self.names.iter().map(|name| term(name, &Configuration::about(name))).collect();
        let notes: String = self.notes.iter().map(|note| Tag("p").with(note)).collect();
        let figures = self.columns.iter().map(|(compared, _)| compared);
        let report = Report {
            names: self.names.iter().map(String::as_str).collect(),
            runs: self.repeats,
            subtitle: format!(
                "Simulated: {} on {}; {} of each scheduler.",
                self.workload,
                self.fleet,
                counted(self.repeats, "run")
            ),
            cautions: self.cautions(),
            figures: figures.filter(|compared| compared.rows.iter().any(|row| row.sample.n > 0)).collect(),
            pairs: String::new(),
            details: format!("{}<h2>Setup</h2>\n<dl>{schedulers}</dl>{notes}", Tag("p").with(RULES)),
        };
        report.html(source, &Default::default())
    }

    /// Warnings about differences between the configurations that could make the metrics misleading.
    pub fn cautions(&self) -> Vec<String> {
        let having = |key| self.having(key, 0.05);
        let (mut evicting, incomplete) = (having("evictions"), having("never_started").join(", "));
        evicting.retain(|name| name.starts_with('K'));
        let cautions = [
            (
                !evicting.is_empty() && evicting.len() < self.names.len(),
                format!(
                    "Under {}, preempted pods restart from the beginning, while Slurm (S0) and gangs=wait never \
                     preempt. For a fair comparison, add +preempt=never.",
                    evicting.join(", ")
                ),
            ),
            (
                !incomplete.is_empty(),
                format!("Some jobs never start under {incomplete} and are excluded from the wait times."),
            ),
            (having("stranded_gang_gpu_h").iter().any(|name| !name.contains("gangs=wait")), GANGS.to_owned()),
        ];
        let of_runs = cautions.into_iter().filter_map(|(applies, words)| applies.then_some(words));
        switchyard_workload::kubernetes::PodTrace::cautions_among(&self.notes)
            .cloned()
            .chain(of_runs)
            .collect()
    }
}

impl Cell<'_> {
    pub fn stability(self) -> &'static str {
        stability(self.quantity, self.row, self.values)
    }

    fn number(self, value: f64) -> String {
        let (_, factor, decimals) = notation(self.quantity.unit);
        format!("{:.decimals$}", value * factor)
    }

    /// Formats the cell as `63.2 ± 2.0`, or as just the value if all repeats agree.
    pub fn show(self) -> String {
        let spread =
            self.row.sample.sd.map(|sd| self.number(sd)).filter(|sd| sd.contains(|c| matches!(c, '1'..='9')));
        self.number(self.row.sample.mean) + &spread.map(|sd| format!(" ± {sd}")).unwrap_or_default()
    }

    /// `mean wait +3.0 min`, with the interval where there is no verdict to go by.
    fn change(self) -> Option<String> {
        let (difference, (unit, ..)) = (self.difference?, notation(self.quantity.unit));
        let (sign, unit) =
            (if difference < 0.0 { '\u{2212}' } else { '+' }, if unit == "%" { "points" } else { unit });
        let interval = self.row.paired?.interval.filter(|_| self.is_apart);
        let interval =
            interval.map(|one| format!(" ({} to {})", self.number(one.low), self.number(one.high)));
        let interval = interval.unwrap_or_default().replace('-', "\u{2212}");
        Some(format!("{} {sign}{} {unit}{interval}", self.quantity.name, self.number(difference.abs())))
    }

    /// The verdict against the first configuration, in words.
    pub fn verdict(self) -> Option<&'static str> {
        self.row.verdict?.name()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    /// The stability, verdict and `is_apart` of the second of two configurations with these mean waits.
    fn waits(first: &[f64], second: &[f64]) -> (&'static str, Option<&'static str>, bool) {
        let place = figures().position(|quantity| quantity.key == "mean_wait_s").unwrap();
        let values = |wait: &f64| std::array::from_fn(|quantity| (quantity == place).then_some(*wait));
        let runs = [("K0", first), ("S0", second)]
            .map(|(name, waits)| (name.to_owned(), waits.iter().map(values).collect()));
        let results = Results::new(String::new(), String::new(), Vec::new(), runs.into());
        let cell = results.cell(1, "mean_wait_s").unwrap();
        (cell.stability(), cell.verdict(), cell.is_apart)
    }

    #[test]
    fn a_verdict_needs_repeats_that_agree_and_a_difference_that_matters() {
        let steady = [1000.0, 1010.0, 990.0, 1020.0, 980.0];
        let judged = |(stability, verdict, _)| (stability, verdict);
        assert_eq!(judged(waits(&steady, &[900.0; 5])), ("deterministic", Some("better")));
        assert_eq!(judged(waits(&[900.0; 5], &steady)), ("stable", Some("worse")));
        assert_eq!(judged(waits(&steady[..4], &[900.0; 4])), ("unreplicated", None));
        assert_eq!(judged(waits(&steady, &[100.0, 200.0, 300.0, 100.0, 200.0])), ("unstable", None));
        let is_apart = |second: &[f64]| waits(&steady, second).2;
        assert!(
            is_apart(&[100.0, 200.0, 300.0, 100.0, 200.0]) && !is_apart(&[100.0, 200.0, 300.0, 100.0, 990.0])
        );
        assert_eq!(judged(waits(&[1000.0; 5], &[975.0; 5])), ("deterministic", Some("no clear difference")));
        assert_eq!(judged(waits(&steady, &[10.0, 20.0, 30.0, 10.0, 20.0])), ("stable", Some("better")));
    }
}
