//! The figures by which policies are compared.

use switchyard_scheduler::metrics::{Better, Goodput, Row, Unit};
use switchyard_scheduler::{SlowdownRule, UtilisationOf};
use switchyard_workload::{Generator, Recipe};

use crate::trial::Trial;

/// A figure of a run.
pub struct Figure {
    /// The name in JSON, as `replay --json` has it.
    pub key: String,
    /// The name for people.
    pub name: String,
    pub unit: FigureUnit,
    /// Which way it should go; none where neither is better by itself.
    pub better: Option<Better>,
    /// What it means, in words.
    pub definition: String,
    /// Differences up to this are too small to matter.
    pub floor: f64,
    pub(crate) value: Value,
}

/// Where it is found.
pub(crate) enum Value {
    /// In a stored table, not in a trial.
    Stored,
    Usual(fn(&Trial) -> f64),
    /// Only in a run with hardware, failures or checkpoints.
    Goodput(fn(&Goodput) -> Option<f64>),
    /// By its place among all figures.
    Metric(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureUnit {
    Seconds,
    Minutes,
    Hours,
    Ratio,
    /// Of 1; shown in per cent, differences in percentage points.
    Share,
    /// Something that is counted: jobs, attempts, hours of a resource.
    Counted(&'static str),
}

impl FigureUnit {
    pub const fn name(self) -> &'static str {
        match self {
            FigureUnit::Seconds => "s",
            FigureUnit::Minutes => "min",
            FigureUnit::Hours => "h",
            FigureUnit::Ratio => "ratio",
            FigureUnit::Share => "share",
            FigureUnit::Counted(what) => what,
        }
    }

    /// What stands behind the name in a table.
    pub fn head(self) -> String {
        match self {
            FigureUnit::Ratio => String::new(),
            FigureUnit::Share => ", %".to_owned(),
            // Of which resource stands in the name.
            FigureUnit::Counted("resource h") => ", h".to_owned(),
            unit => format!(", {}", unit.name()),
        }
    }

    /// A unit that keeps numbers short, given the largest of them.
    pub fn for_people(self, largest: f64) -> FigureUnit {
        match self {
            FigureUnit::Seconds if largest >= 60_000.0 * 60.0 => FigureUnit::Hours,
            FigureUnit::Seconds if largest >= 6_000.0 => FigureUnit::Minutes,
            unit => unit,
        }
    }

    /// The value, which is in the figure's own unit, as tables show it.
    pub fn shown(self, value: f64) -> String {
        let (value, decimals) = self.scaled(value);
        format!("{value:.decimals$}")
    }

    /// In the unit that is shown, and with how many decimals.
    fn scaled(self, value: f64) -> (f64, usize) {
        match self {
            FigureUnit::Seconds => (value, 1),
            FigureUnit::Minutes => (value / 60.0, 1),
            FigureUnit::Hours => (value / 3600.0, 1),
            FigureUnit::Ratio => (value, 2),
            FigureUnit::Share => (value * 100.0, 2),
            FigureUnit::Counted(_) => (value, 1),
        }
    }

    /// A difference, with its sign; four digits say enough about it.
    pub fn signed(self, value: f64) -> String {
        let (value, most) = self.scaled(value);
        let decimals = match value.abs() {
            size if size >= 999.5 => 0,
            size if size >= 99.95 => 1.min(most),
            _ => most,
        };
        let shown = format!("{value:.decimals$}");
        let nothing = !shown.bytes().any(|byte| matches!(byte, b'1'..=b'9'));
        match shown.strip_prefix('-') {
            Some(rest) if nothing => rest.to_owned(),
            Some(rest) => format!("\u{2212}{rest}"),
            None if nothing => shown,
            None => format!("+{shown}"),
        }
    }
}

/// The definition of bounded slowdown that is usual for the workload of this generator, or for a trace.
pub fn usual_slowdown(recipe: Option<&Recipe>) -> SlowdownRule {
    match recipe.map(|recipe| recipe.generator) {
        Some(Generator::SeedLab | Generator::SeedLabV01) => SlowdownRule::SEED_LAB,
        _ => SlowdownRule::CLASSICAL,
    }
}

/// The usual figures. `by_pod` adds those that tell schedulers of pods apart.
pub fn usual(gpus: bool, by_pod: bool, slowdown: SlowdownRule) -> Vec<Figure> {
    let figure = |key: &str, name: &str, (unit, better), definition: String, value| Figure {
        value: Value::Usual(value),
        ..Figure::new(key, name, unit, Some(better), &definition)
    };
    let time = (FigureUnit::Seconds, Better::Lower);
    let share = (FigureUnit::Share, Better::Higher);
    let mut all = vec![
        figure(
            "mean_wait_s",
            "mean wait",
            time,
            "the mean time from a job's submission to its last start, for the jobs that started".to_owned(),
            |trial| trial.summary.mean_wait_secs,
        ),
        figure(
            "p95_wait_s",
            "95th percentile wait",
            time,
            "95% of the jobs that started waited this long or less".to_owned(),
            |trial| trial.summary.p95_wait_secs,
        ),
        figure(
            "mean_bounded_slowdown",
            "bounded slowdown",
            (FigureUnit::Ratio, Better::Lower),
            format!("for finished jobs, the {}", slowdown.definition()),
            |trial| trial.summary.mean_bounded_slowdown,
        ),
        figure("utilisation", "utilisation", share, UtilisationOf::Cpus.definition().to_owned(), |trial| {
            trial.summary.utilisation
        }),
    ];
    if gpus {
        let definition = UtilisationOf::Gpus.definition().to_owned();
        all.push(figure("gpu_utilisation", "GPU utilisation", share, definition, |trial| {
            trial.gpu_utilisation.unwrap_or_default()
        }));
    }
    if gpus && by_pod {
        let hours = (FigureUnit::Counted("GPU-h"), Better::Lower);
        let stranded = "GPU-hours held by pods before the last pod of their job was bound".to_owned();
        all.push(figure("stranded_gang_gpu_h", "stranded", hours, stranded, |trial| {
            trial.pod_hours.stranded
        }));
        let lost = "GPU-hours that pods or jobs had used when they were preempted".to_owned();
        all.push(figure("lost_gpu_h", "work lost", hours, lost, |trial| trial.pod_hours.lost));
    }
    all
}

/// The figures of runs with hardware, failures or checkpoints. Other runs have no values for them.
pub fn goodput(gpus: bool) -> Vec<Figure> {
    let figure = |key, name, unit, better, definition, value| Figure {
        value: Value::Goodput(value),
        ..Figure::new(key, name, unit, Some(better), definition)
    };
    let (share, hours) = (FigureUnit::Share, FigureUnit::Counted(if gpus { "GPU-h" } else { "CPU-h" }));
    vec![
        figure(
            "ettr",
            "ETTR",
            share,
            Better::Higher,
            "productive time divided by running time, which includes checkpoint writes, restarts and lost work",
            |run| run.ettr,
        ),
        figure(
            "goodput",
            "goodput",
            share,
            Better::Higher,
            "useful work as a share of the cluster's capacity",
            |run| Some(run.goodput),
        ),
        figure(
            "interruptions",
            "interruptions",
            FigureUnit::Counted("attempts"),
            Better::Lower,
            "attempts ended by a failure",
            |run| Some(run.interruptions() as f64),
        ),
        figure(
            "lost_gpu_hours",
            "lost work",
            hours,
            Better::Lower,
            "work that had not been checkpointed when its attempt was interrupted",
            |run| Some(run.time().lost.as_hours_f64()),
        ),
        figure(
            "placement_slowdown",
            "placement slowdown",
            FigureUnit::Ratio,
            Better::Lower,
            "actual runtime divided by the runtime with the best placement, no competing jobs and no faults",
            |run| run.energy_kwh.and(run.time().slowdown_factor()),
        ),
        figure(
            "energy_kwh_estimate",
            "estimated energy",
            FigureUnit::Counted("kWh"),
            Better::Lower,
            "estimated from the hardware's idle and peak power draw, excluding networking and cooling",
            |run| run.energy_kwh,
        ),
    ]
}

/// All that `replay --metrics` lists, in its order.
pub fn metrics(rows: &[Row]) -> Vec<Figure> {
    let figure = |(place, row): (usize, &Row)| Figure {
        key: row.key(),
        name: row.key(),
        unit: match row.definition.unit {
            Unit::Seconds => FigureUnit::Seconds,
            Unit::Share => FigureUnit::Share,
            Unit::Ratio => FigureUnit::Ratio,
            other => FigureUnit::Counted(other.symbol()),
        },
        better: row.definition.better(),
        definition: row.definition.formula.to_owned(),
        floor: 0.0,
        value: Value::Metric(place),
    };
    rows.iter().enumerate().map(figure).collect()
}

impl Figure {
    pub(crate) fn new(
        key: &str,
        name: &str,
        unit: FigureUnit,
        better: Option<Better>,
        definition: &str,
    ) -> Figure {
        let [key, name, definition] = [key, name, definition].map(str::to_owned);
        Figure { key, name, unit, better, definition, floor: 0.0, value: Value::Stored }
    }

    /// The name for the page and the HTML report. Text tables keep the released [`Figure::name`].
    pub fn title(&self) -> &str {
        match (&self.value, &*self.key) {
            (Value::Usual(_), "utilisation") => "CPU utilization",
            (Value::Usual(_), "gpu_utilisation") => "GPU utilization",
            _ => &self.name,
        }
    }

    /// Of this run; none where there is nothing to tell.
    pub fn of(&self, trial: &Trial) -> Option<f64> {
        match self.value {
            Value::Stored => None,
            Value::Usual(value) => Some(value(trial)),
            Value::Goodput(value) => value(trial.goodput.as_ref()?),
            Value::Metric(place) => trial.metrics.get(place)?.value,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn differences_have_four_digits_at_most_and_a_sign() {
        let minutes = |value: f64| FigureUnit::Minutes.signed(value * 60.0);
        assert_eq!(minutes(-1144.94), "\u{2212}1145");
        assert_eq!(minutes(-259.49), "\u{2212}259.5");
        assert_eq!(minutes(0.04), "0.0");
        assert_eq!(FigureUnit::Ratio.signed(-259.49), "\u{2212}259.5");
        assert_eq!(FigureUnit::Ratio.signed(10.004), "+10.00");
        assert_eq!(FigureUnit::Share.signed(0.1673), "+16.73");
    }
}
