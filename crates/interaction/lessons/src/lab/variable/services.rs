//! Metrics of a run with inference services.

use switchyard_scheduler::metrics::{ServiceResult, Serving};

use super::{Argument, Facts, Read, Unit, count, records};

#[rustfmt::skip]
pub(super) static VARIABLES: [(&str, Argument, Unit, Read); 7] = [
    ("serving", Argument::None, Unit::Count, |f, _| model_replicas(f, true)),
    ("loading", Argument::None, Unit::Count, |f, _| model_replicas(f, false)),
    ("time_short", Argument::None, Unit::Duration, |f, _| Some(f.world.serving()?.time_short.as_micros())),
    ("unserved_hours", Argument::None, Unit::Count, |f, _| hours(f, |all| sum(all, ServiceResult::unserved_gpu_hours))),
    ("surplus_hours", Argument::None, Unit::Count, |f, _| hours(f, surplus)),
    ("gained_hours", Argument::None, Unit::Count, |f, _| hours(f, |all| all.training_gained.as_hours_f64())),
    ("evicted_hours", Argument::None, Unit::Count, |f, _| hours(f, |all| all.training_lost.as_hours_f64())),
];

/// Counts the running model replicas that have loaded their model if `is_ready`, and otherwise those that haven't.
fn model_replicas(facts: Facts<'_>, is_ready: bool) -> Option<u64> {
    let ready_at = records(facts).filter_map(|job| facts.world.replica_ready_at(job.spec.id));
    count(ready_at.filter(|at| (*at <= facts.world.now()) == is_ready))
}

fn hours(facts: Facts<'_>, of: fn(&Serving) -> f64) -> Option<u64> {
    Some(of(&facts.world.serving()?).round() as u64)
}

fn sum(serving: &Serving, of: fn(&ServiceResult) -> f64) -> f64 {
    serving.services.iter().map(of).sum()
}

/// The GPU-hours of replicas that were ready but not needed.
fn surplus(serving: &Serving) -> f64 {
    serving.gpu_time.serving.as_hours_f64() - sum(serving, ServiceResult::served_gpu_hours)
}
