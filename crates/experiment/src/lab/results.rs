//! Repeats as means and spreads, and what they allow to be said. The rules are those of k8s-gpu-scheduler-lab.

use switchyard_scheduler::metrics::{Better, Interval, Paired, Sample, Verdict};

use super::figures::{FIGURES, Figure, Values};

/// With fewer repeats there is no verdict.
pub const REPEATS_MIN: usize = 5;
/// A figure is unstable if its standard deviation is more than this part of its mean, and above its floor.
const VARIATION_MAX: f64 = 0.05;
/// Large jobs may be starved from this ratio of waits on.
const STARVED_ABOVE: f64 = 2.0;
/// The figures of which the summary speaks.
const HEADLINES: [&str; 6] = [
    "utilisation",
    "mean_wait_s",
    "p95_wait_s",
    "stranded_gang_gpu_h",
    "fragmentation_c_node",
    "never_started",
];

pub const RULES: &str = "A result is conclusive if there are at least 5 runs, both standard deviations \
     are within 5% of the mean (or negligible), and the 95% bootstrap interval of the difference \
     excludes 0. Runs differ in the scheduler's random choices, not in the jobs, so another trace may rank \
     similar schedulers differently.";
const GANGS: &str = "Without gangs=wait, the Kubernetes (K) and baseline (D) schedulers count a pod as working as soon as it is \
     bound, even if the rest of its job is still pending. This favors them over Slurm (S0) for jobs whose pods \
     must all run together.";

/// How far the repeats of one figure agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stability {
    Deterministic,
    Stable,
    Unstable,
    Unreplicated,
}

impl Stability {
    pub const fn name(self) -> &'static str {
        match self {
            Stability::Deterministic => "deterministic",
            Stability::Stable => "stable",
            Stability::Unstable => "unstable",
            Stability::Unreplicated => "unreplicated",
        }
    }
}

/// One figure under one configuration.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub values: Vec<f64>,
    pub sample: Sample,
    pub stability: Stability,
    /// Against the first configuration.
    pub difference: Option<Difference>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Difference {
    pub mean: f64,
    pub interval: Option<Interval>,
    /// `None` where the repeats allow none. `Equal` is no clear difference.
    pub verdict: Option<Verdict>,
    /// The repeats vary too much for a verdict, yet all of one configuration lie below all of the other.
    pub is_apart: bool,
}

/// All runs of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Results {
    /// What was run, and on what, in words.
    pub workload: String,
    pub fleet: String,
    /// What was assumed of the input.
    pub notes: Vec<String>,
    /// Each configuration's name and repeats. The others are compared with the first.
    pub runs: Vec<(String, Vec<Values>)>,
}

impl Results {
    pub fn repeats(&self) -> usize {
        self.runs.first().map_or(0, |(_, repeats)| repeats.len())
    }

    /// `None` where no repeat has the figure.
    pub fn cell(&self, configuration: usize, figure: usize) -> Option<Cell> {
        let mut cell = self.alone(configuration, figure)?;
        cell.difference = self
            .alone(0, figure)
            .filter(|_| configuration > 0)
            .map(|base| difference(&FIGURES[figure], &base, &cell));
        Some(cell)
    }

    fn alone(&self, configuration: usize, figure: usize) -> Option<Cell> {
        let values: Vec<f64> =
            self.runs.get(configuration)?.1.iter().filter_map(|values| values[figure]).collect();
        let (first, sample) = (*values.first()?, Sample::of(&values));
        let sd = sample.sd.unwrap_or(0.0);
        let stability = match () {
            () if values.len() < REPEATS_MIN => Stability::Unreplicated,
            () if values.iter().all(|value| value.to_bits() == first.to_bits()) => Stability::Deterministic,
            () if sd > FIGURES[figure].floor && sd > VARIATION_MAX * sample.mean.abs() => Stability::Unstable,
            () => Stability::Stable,
        };
        Some(Cell { values, sample, stability, difference: None })
    }

    /// Whether a configuration buys utilisation with the waits of large jobs: they wait more than twice as long as small ones, relatively
    /// longer than under D-random, and its utilisation is clearly higher than that one's.
    pub fn starves(&self, configuration: usize) -> bool {
        let judge = || {
            let random = self.runs.iter().position(|(name, _)| name.starts_with("D-random"))?;
            let both = |key| {
                Some([
                    self.alone(random, Figure::place(key)?)?,
                    self.alone(configuration, Figure::place(key)?)?,
                ])
            };
            let ([floor, ratio], [base, used]) = (both("starvation")?, both("utilisation")?);
            let is_fuller = difference(&FIGURES[Figure::place("utilisation")?], &base, &used).verdict
                == Some(Verdict::Better);
            Some(ratio.sample.mean > STARVED_ABOVE.max(floor.sample.mean) && is_fuller)
        };
        judge().unwrap_or(false)
    }

    /// What the repeats allow to be said of a configuration beside the first, in a sentence or two.
    pub fn summary(&self, configuration: usize) -> String {
        if self.repeats() < REPEATS_MIN {
            return format!("Inconclusive with fewer than {REPEATS_MIN} runs.");
        }
        let judged = HEADLINES.iter().filter_map(|key| {
            let place = Figure::place(key)?;
            Some((&FIGURES[place], self.cell(configuration, place)?.difference?))
        });
        let judged: Vec<(&Figure, Difference)> = judged.collect();
        let clause = |(verdict, is_apart, words): (Option<Verdict>, bool, &str)| {
            let said = judged
                .iter()
                .filter(|(_, difference)| (difference.verdict, difference.is_apart) == (verdict, is_apart));
            let said: Vec<String> = said
                .map(|(figure, difference)| {
                    let interval = difference.interval.filter(|_| is_apart);
                    let interval = interval.map(|one| {
                        format!(" ({} to {})", figure.show(one.low), figure.show(one.high))
                            .replace('-', "\u{2212}")
                    });
                    format!(
                        "{} {}{}",
                        figure.name,
                        signed(figure, difference.mean),
                        interval.unwrap_or_default()
                    )
                })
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

    /// Whether any job ran under any configuration.
    pub fn has_started_jobs(&self) -> bool {
        let makespan =
            |configuration| Figure::place("makespan_h").and_then(|figure| self.alone(configuration, figure));
        (0..self.runs.len()).filter_map(makespan).any(|cell| cell.sample.mean > 0.0)
    }

    /// Where the configurations differ in more than their choices, so that figures can mislead.
    pub fn cautions(&self) -> Vec<String> {
        let having = |key: &str| -> Vec<&str> {
            let has = |place: usize| {
                Figure::place(key)
                    .and_then(|figure| self.alone(place, figure))
                    .is_some_and(|cell| cell.sample.mean > 0.05)
            };
            (0..)
                .zip(&self.runs)
                .filter(|(place, _)| has(*place))
                .map(|(_, (name, _))| name.as_str())
                .collect()
        };
        let (mut evicting, incomplete) = (having("evictions"), having("never_started").join(", "));
        evicting.retain(|name| name.starts_with('K'));
        let cautions = [
            (
                !evicting.is_empty() && evicting.len() < self.runs.len(),
                format!(
                    "Under {}, preempted pods restart from the beginning, while Slurm (S0) and gangs=wait never \
                     preempt. For a like-for-like comparison, add +preempt=never.",
                    evicting.join(", ")
                ),
            ),
            (
                !incomplete.is_empty(),
                format!("Some jobs never start under {incomplete} and are excluded from the wait times."),
            ),
            (having("stranded_gang_gpu_h").iter().any(|name| !name.contains("gangs=wait")), GANGS.to_owned()),
        ];
        cautions.into_iter().filter_map(|(applies, words)| applies.then_some(words)).collect()
    }
}

fn difference(figure: &Figure, base: &Cell, cell: &Cell) -> Difference {
    let better = figure.better.unwrap_or(Better::Lower);
    let interval = Paired::of(&base.values, &cell.values, better, figure.key).interval;
    let mean = cell.sample.mean - base.sample.mean;
    let is_clear = mean.abs() > figure.floor && interval.is_some_and(|interval| interval.excludes(0.0));
    let is_allowed = base.stability.max(cell.stability) <= Stability::Stable && figure.better.is_some();
    let is_below = |low: &Cell, high: &Cell| {
        low.values.iter().all(|one| high.values.iter().all(|other| one + figure.floor < *other))
    };
    Difference {
        mean,
        interval,
        verdict: is_allowed.then(|| if is_clear { better.judge(mean) } else { Verdict::Equal }),
        is_apart: base.stability.max(cell.stability) >= Stability::Unstable
            && (is_below(base, cell) || is_below(cell, base)),
    }
}

/// A difference with its sign and unit.
pub fn signed(figure: &Figure, difference: f64) -> String {
    let unit = if figure.shown.0 == "%" { "points" } else { figure.shown.0 };
    format!("{}{} {unit}", if difference < 0.0 { '\u{2212}' } else { '+' }, figure.show(difference.abs()))
        .trim_end()
        .to_owned()
}

impl Cell {
    /// `63.2 ± 2.0`, or the value alone where all repeats gave it.
    pub fn show(&self, figure: &Figure) -> String {
        let spread = self
            .sample
            .sd
            .map(|sd| figure.show(sd))
            .filter(|sd| sd.contains(['1', '2', '3', '4', '5', '6', '7', '8', '9']));
        figure.show(self.sample.mean) + &spread.map(|sd| format!(" ± {sd}")).unwrap_or_default()
    }

    /// The verdict against the first configuration, in a word.
    pub fn verdict(&self) -> Option<&'static str> {
        Some(match self.difference?.verdict? {
            Verdict::Better => "better",
            Verdict::Worse => "worse",
            Verdict::Equal => "no clear difference",
        })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    /// Two configurations with these mean waits.
    fn waits(first: &[f64], second: &[f64]) -> Cell {
        let place = Figure::place("mean_wait_s").unwrap();
        let runs = |waits: &[f64]| {
            waits
                .iter()
                .map(|wait| std::array::from_fn(|figure| (figure == place).then_some(*wait)))
                .collect()
        };
        let runs = vec![("K0".to_owned(), runs(first)), ("S0".to_owned(), runs(second))];
        Results { workload: String::new(), fleet: String::new(), notes: Vec::new(), runs }
            .cell(1, place)
            .unwrap()
    }

    #[test]
    fn a_verdict_needs_repeats_that_agree_and_a_difference_that_matters() {
        let steady = [1000.0, 1010.0, 990.0, 1020.0, 980.0];
        let judged = |cell: Cell| (cell.stability.name(), cell.verdict());
        assert_eq!(judged(waits(&steady, &[900.0; 5])), ("deterministic", Some("better")));
        assert_eq!(judged(waits(&[900.0; 5], &steady)), ("stable", Some("worse")));
        assert_eq!(judged(waits(&steady[..4], &[900.0; 4])), ("unreplicated", None));
        assert_eq!(judged(waits(&steady, &[100.0, 200.0, 300.0, 100.0, 200.0])), ("unstable", None));
        let is_apart = |second: &[f64]| waits(&steady, second).difference.unwrap().is_apart;
        assert!(
            is_apart(&[100.0, 200.0, 300.0, 100.0, 200.0]) && !is_apart(&[100.0, 200.0, 300.0, 100.0, 990.0])
        );
        assert_eq!(judged(waits(&[1000.0; 5], &[975.0; 5])), ("deterministic", Some("no clear difference")));
        assert_eq!(judged(waits(&steady, &[10.0, 20.0, 30.0, 10.0, 20.0])), ("stable", Some("better")));
    }
}
