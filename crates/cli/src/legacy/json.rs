//! A comparison of configurations as one JSON object, which defines each of its metrics.

use serde_json::{Map, Value, json};
use switchyard_report::legacy::configuration::Configuration;
use switchyard_report::legacy::figures::figures;
use switchyard_report::legacy::results::{Cell, RULES, Results};
use switchyard_scheduler::metrics::Better;

pub(crate) fn page(results: &Results) -> String {
    let configuration = |(place, name): (usize, &String)| {
        let of_figure = |key: String| (key.clone(), results.cell(place, &key).map_or(Value::Null, cell));
        json!({
            "name": name,
            "about": Configuration::about(name),
            "summary": (place > 0).then(|| results.summary(place)),
            "starves_large_jobs": results.starves(place),
            "figures": figures().map(|figure| figure.key).map(of_figure).collect::<Map<_, _>>(),
        })
    };
    let definitions = figures().map(|figure| json!({ "key": figure.key, "better": figure.better.map(Better::name), "definition": figure.definition }));
    crate::show::json(&json!({
        "version": switchyard_engine::VERSION,
        "workload": results.workload,
        "fleet": results.fleet,
        "repeats": results.repeats,
        "configurations": results.names.iter().enumerate().map(configuration).collect::<Vec<_>>(),
        "definitions": definitions.collect::<Vec<_>>(),
        "rules": RULES,
        "notes": results.notes,
        "cautions": results.cautions(),
    }))
}

fn cell(cell: Cell<'_>) -> Value {
    json!({
        "mean": cell.row.sample.mean,
        "sd": cell.row.sample.sd,
        "values": cell.values,
        "stability": cell.stability(),
        "difference": cell.difference,
        "interval": cell.row.paired.and_then(|paired| paired.interval).map(|interval| [interval.low, interval.high]),
        "verdict": cell.verdict(),
        "apart": cell.is_apart,
    })
}
