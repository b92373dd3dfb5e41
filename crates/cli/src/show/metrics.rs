//! All metrics, with their units and definitions.

use std::collections::BTreeMap;

use serde::Serialize;
use switchyard_engine::trial::Trial;
use switchyard_model::{Job, dollars};
use switchyard_scheduler::metrics::{Definition, Metrics, Resource, Row, Unit};

use super::wrapped;

/// A metric as JSON.
#[derive(Serialize)]
pub(crate) struct DetailedMetric {
    value: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    usd: Option<f64>,
    unit: &'static str,
    formula: &'static str,
    source: &'static str,
}

/// The metrics relevant to these jobs. Memory metrics are omitted if no job requests memory.
fn rows(metrics: &Metrics, jobs: &[Job]) -> Vec<Row> {
    let memory = jobs.iter().any(|job| job.spec.shape.total().memory_mib > 0);
    metrics.rows().into_iter().filter(|row| memory || row.of != "memory").collect()
}

/// The detailed metrics, keyed by name.
pub(crate) fn by_key(metrics: &Metrics, trial: &Trial, jobs: &[Job]) -> BTreeMap<String, DetailedMetric> {
    let metric = |row: Row| {
        let definition = row.definition;
        let unit = match definition.unit {
            Unit::Share => "share",
            Unit::Ratio => "ratio",
            unit => unit.symbol(),
        };
        let formula = definition.formula;
        (
            row.key(),
            DetailedMetric {
                value: row.value,
                usd: cost(&row, trial),
                unit,
                formula,
                source: definition.source,
            },
        )
    };
    rows(metrics, jobs).into_iter().map(metric).collect()
}

/// A table of metrics, with a definition above each group.
pub(crate) fn page(metrics: &Metrics, trial: &Trial, jobs: &[Job]) -> String {
    let rows = rows(metrics, jobs);
    let width = rows.iter().map(|row| row.key().len()).max().unwrap_or(0);
    let mut kinds: Vec<(&Definition, Vec<&Row>)> = Vec::new();
    for row in &rows {
        match kinds.iter_mut().find(|(kind, _)| kind.key == row.definition.key) {
            Some((_, rows)) => rows.push(row),
            None => kinds.push((row.definition, vec![row])),
        }
    }
    let block = |(kind, rows): &(&Definition, Vec<&Row>)| {
        let line = |row: &&Row| format!("\n  {:width$}  {}", row.key(), value(row, trial));
        let meaning = wrapped(&format!("{}: {}. [{}]", kind.key, kind.formula, kind.source));
        format!("\n\n{meaning}{}", rows.iter().map(line).collect::<String>())
    };
    let horizon = metrics.options.horizon.definition();
    let slowdown = metrics.options.slowdown.definition();
    let blocks: String = kinds.iter().map(block).collect();
    let [horizon, slowdown] = [format!("horizon: {horizon}"), format!("bounded slowdown by: {slowdown}")]
        .map(|text| wrapped(&text));
    format!("{horizon}\n{slowdown}{blocks}")
}

/// What a metric in GPU-hours costs, if there is a price.
fn cost(row: &Row, trial: &Trial) -> Option<f64> {
    let is_gpu_hours = row.definition.unit == Unit::ResourceHours && row.of == Resource::Gpus.name();
    Some(trial.price?.cost(row.value.filter(|_| is_gpu_hours)?))
}

fn value(row: &Row, trial: &Trial) -> String {
    let Some(value) = row.value else { return "-".to_owned() };
    match row.definition.unit {
        Unit::Share => format!("{:.2} %", value * 100.0),
        Unit::Jobs | Unit::Attempts => format!("{value} {}", row.definition.unit.symbol()),
        Unit::Ratio => format!("{value:.4}"),
        unit => {
            let cost = cost(row, trial).map(|cost| format!(" ({})", dollars(cost))).unwrap_or_default();
            format!("{value:.2} {}{cost}", unit.symbol())
        }
    }
}
