//! A comparison of configurations as one JSON object; docs/kubernetes.md describes it.

use serde_json::{Map, Value, json};
use switchyard_experiment::lab::configuration::Configuration;
use switchyard_experiment::lab::figures::FIGURES;
use switchyard_experiment::lab::results::{Cell, RULES, Results};
use switchyard_scheduler::metrics::Better;

pub(crate) fn page(results: &Results) -> String {
    let configuration = |(place, (name, _)): (usize, &(String, _))| {
        let of_figure = |(figure, about): (usize, &str)| {
            (about.to_owned(), results.cell(place, figure).map_or(Value::Null, |one| cell(&one)))
        };
        json!({
            "name": name,
            "about": Configuration::about(name),
            "summary": (place > 0).then(|| results.summary(place)),
            "starves_large_jobs": results.starves(place),
            "figures": FIGURES.iter().map(|figure| figure.key).enumerate().map(of_figure).collect::<Map<_, _>>(),
        })
    };
    let definitions = FIGURES.map(|figure| json!({ "key": figure.key, "better": figure.better.map(Better::name), "definition": figure.definition }));
    super::json(&json!({
        "version": env!("CARGO_PKG_VERSION"),
        "workload": results.workload,
        "fleet": results.fleet,
        "repeats": results.repeats(),
        "configurations": results.runs.iter().enumerate().map(configuration).collect::<Vec<_>>(),
        "definitions": definitions.to_vec(),
        "rules": RULES,
        "notes": results.notes,
        "cautions": results.cautions(),
    }))
}

fn cell(cell: &Cell) -> Value {
    json!({
        "mean": cell.sample.mean,
        "sd": cell.sample.sd,
        "values": cell.values,
        "stability": cell.stability.name(),
        "difference": cell.difference.map(|difference| difference.mean),
        "interval": cell.difference.and_then(|difference| difference.interval).map(|interval| [interval.low, interval.high]),
        "verdict": cell.verdict(),
        "apart": cell.difference.is_some_and(|difference| difference.is_apart),
    })
}
