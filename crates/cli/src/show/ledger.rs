//! Where the GPU-hours of a run went, as table rows and as JSON. A cluster without GPUs counts CPU-hours instead.

use serde_json::{Map, Value, json};
use switchyard_model::Fleet;
use switchyard_scheduler::metrics::{ResourceTime, UsageLedger};
pub(crate) use switchyard_setup::notes::{percent, unit};

/// The capacity, followed by each of its parts that isn't zero.
pub(crate) fn rows(ledger: &UsageLedger, fleet: &Fleet) -> Vec<(&'static str, String)> {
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
    let row = |(label, time): (&'static str, ResourceTime)| {
        (label, format!("{:.1} ({})", time.as_hours_f64(), percent(time.share_of(ledger.capacity))))
    };
    let total = (unit(fleet), format!("{:.1} available", ledger.capacity.as_hours_f64()));
    [total].into_iter().chain(parts.into_iter().filter(|(_, time)| time.as_micros() > 0).map(row)).collect()
}

/// The number of jobs that hit their time limit, and how much work that cut off.
pub(crate) fn timed_out(ledger: &UsageLedger, fleet: &Fleet) -> (&'static str, String) {
    let (jobs, cut_off) = (ledger.jobs.timed_out, &ledger.cut_off);
    let mut value = jobs.to_string();
    if jobs > 0 {
        let (hours, share) = (cut_off.time.as_hours_f64(), percent(cut_off.share()));
        value += &format!(" ({hours:.1} {} cut off, {share} of the workload)", unit(fleet));
    }
    ("timed out", value)
}

pub(crate) fn json(ledger: &UsageLedger, fleet: &Fleet) -> Value {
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
    usage
}
