//! Where the GPU-hours of a run went, as table rows and as JSON. A cluster without GPUs counts CPU-hours instead.

use serde_json::{Map, Value, json};
pub(crate) use switchyard_engine::notes::{percent, unit};
use switchyard_model::{Fleet, Price};
use switchyard_scheduler::metrics::{ResourceTime, UsageLedger};

/// The capacity, followed by each of its parts that isn't zero.
pub(crate) fn rows(ledger: &UsageLedger, fleet: &Fleet, price: Option<Price>) -> Vec<(&'static str, String)> {
    let parts = [
        ("  completed", ledger.completed),
        ("  in progress", ledger.running),
        ("  failed", ledger.failed),
        ("  interrupted", ledger.interrupted),
        ("    of which saved", ledger.saved),
        ("  canceled", ledger.canceled),
        ("  timed out", ledger.timed_out),
        ("  stranded", ledger.stranded),
        ("  idle", ledger.idle),
        ("  down", ledger.down),
        ("inference's part", ledger.inference),
    ];
    let row = |(label, time): (&'static str, ResourceTime)| (label, part(time, ledger.capacity, price));
    let capacity = ledger.capacity.as_hours_f64();
    let cost = price.map(|price| format!(" ({} at ${price} each)", price.cost_text(capacity)));
    let total = (unit(fleet), format!("{capacity:.1} available{}", cost.unwrap_or_default()));
    [total].into_iter().chain(parts.into_iter().filter(|(_, time)| time.as_micros() > 0).map(row)).collect()
}

/// `12.0 (37.5%)`, followed by the cost if there is a price.
pub(super) fn part(time: ResourceTime, whole: ResourceTime, price: Option<Price>) -> String {
    let hours = time.as_hours_f64();
    let cost = price.map(|price| format!(", {}", price.cost_text(hours))).unwrap_or_default();
    format!("{hours:.1} ({}{cost})", percent(time.share_of(whole)))
}

/// The number of jobs that hit their time limit, and how much work that cut off.
pub(crate) fn timed_out(ledger: &UsageLedger, fleet: &Fleet, price: Option<Price>) -> (&'static str, String) {
    let (jobs, cut_off) = (ledger.jobs.timed_out, &ledger.cut_off);
    let mut value = jobs.to_string();
    if jobs > 0 {
        let (hours, share) = (cut_off.time.as_hours_f64(), percent(cut_off.share()));
        let cost = price.map(|price| format!(", worth {}", price.cost_text(hours))).unwrap_or_default();
        value += &format!(" ({hours:.1} {} cut off{cost}, {share} of the workload)", unit(fleet));
    }
    ("timed out", value)
}

pub(crate) fn json(ledger: &UsageLedger, fleet: &Fleet, price: Option<Price>) -> Value {
    let (jobs, cut_off) = (&ledger.jobs, &ledger.cut_off);
    let parts = ledger.parts().map(|(key, time)| (key.to_owned(), time.as_hours_f64().into()));
    let mut usage = json!({
        "unit": unit(fleet),
        "capacity": ledger.capacity.as_hours_f64(),
        "parts": Map::from_iter(parts),
        "outcomes": {
            "completed": jobs.completed, "failed": jobs.failed, "timed_out": jobs.timed_out,
            "canceled": jobs.canceled, "preempted": jobs.preempted,
        },
        "cut_off": { "jobs": cut_off.jobs, "hours": cut_off.time.as_hours_f64(), "share": cut_off.share() },
    });
    if ledger.inference.as_micros() > 0 {
        usage["inference"] = ledger.inference.as_hours_f64().into();
    }
    if let Some(price) = price {
        let cost = |time: ResourceTime| Value::from(price.cost(time.as_hours_f64()));
        usage["capacity_usd"] = cost(ledger.capacity);
        usage["parts_usd"] =
            Map::from_iter(ledger.parts().map(|(key, time)| (key.to_owned(), cost(time)))).into();
        usage["cut_off"]["usd"] = cost(cut_off.time);
        if ledger.inference.as_micros() > 0 {
            usage["inference_usd"] = cost(ledger.inference);
        }
    }
    usage
}
