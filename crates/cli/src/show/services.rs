//! The results of inference services, as text and JSON.

use serde_json::Value;
use switchyard_engine::cost::Cost;
use switchyard_engine::metric::{Metric, Place};
use switchyard_engine::services::{details, metrics, most_short};
use switchyard_format::{aligned, counted};
use switchyard_model::{Price, SimDuration, with_cost};
use switchyard_scheduler::metrics::{ResourceTime, ServiceResult, Serving};

use super::ledger::part;

/// The totals, where the GPU-hours went while the services ran, and a row for each service.
pub(crate) fn page(serving: &Serving, price: Option<Price>) -> String {
    let hours = |time: ResourceTime| {
        let hours = time.as_hours_f64();
        with_cost(&format!("{hours:.1} GPU-hours"), hours, price)
    };
    let total = serving.gpu_time.total();
    let mut rows = vec![
        ("demand served".to_owned(), Metric::Served.text(serving.served_share())),
        ("time short".to_owned(), minutes(serving.time_short)),
        ("training gained".to_owned(), format!("{} (over a fixed split)", hours(serving.training_gained))),
        (
            "training lost".to_owned(),
            format!("{} (in {})", hours(serving.training_lost), counted(serving.evictions, "eviction")),
        ),
        ("cluster capacity".to_owned(), format!("{} in {}", hours(total), serving.period.length())),
    ];
    for (_, label, time) in serving.gpu_time.parts().into_iter().filter(|(.., time)| time.as_micros() > 0) {
        rows.push((format!("  {}", label.to_lowercase()), part(time, total, price)));
    }
    let rows: Vec<(&str, String)> =
        rows.iter().map(|(label, value)| (label.as_str(), value.clone())).collect();
    let row = |result: &ServiceResult| {
        let served = Metric::Served.text(result.served_share());
        vec![result.name.to_string(), served, minutes(result.time_short()), most_short(result).to_string()]
    };
    let heading = ["service", "served", "time short", "most replicas missing"].map(str::to_owned).to_vec();
    let by_service: Vec<_> = std::iter::once(heading).chain(serving.services.iter().map(row)).collect();
    format!("{}\n\n{}", super::table(&rows), aligned(&by_service))
}

fn minutes(time: SimDuration) -> String {
    format!("{:.1} min", time.as_secs_f64() / 60.0)
}

/// The keys that `run --json` gains with services. A replay has the same ones.
pub(crate) fn json(serving: &Serving, price: Option<Price>) -> Value {
    let mut keys = metrics(serving);
    for metric in Metric::shown_in(Place::Services).into_iter().filter(|metric| metric.is_gpu_hours()) {
        let cost = price.zip(metric.of_serving(serving)).map(|(price, hours)| price.cost(hours));
        keys.extend(cost.map(|cost| (Cost::Of(metric).key(), cost.into())));
    }
    keys.insert("inference".to_owned(), details(serving));
    keys.into()
}
