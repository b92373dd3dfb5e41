//! Counts, units and durations in running text.

use switchyard_model::{Fleet, Resources, SimDuration};

use super::grouped;

/// `1 node`, `3 nodes`, `2 entries`, `4 switches`. The noun must have a regular plural.
pub fn counted(n: u64, noun: &str) -> String {
    super::counted(grouped(n), noun)
}

/// What is scarce in this fleet, in the singular: `GPU`, or `CPU` where there are no GPUs.
pub fn unit(fleet: &Fleet) -> &'static str {
    if fleet.has_gpus() { "GPU" } else { "CPU" }
}

/// How much of what is scarce these resources are.
pub fn units_of(fleet: &Fleet, resources: &Resources) -> u32 {
    if fleet.has_gpus() { resources.gpus } else { resources.cpus }
}

/// A duration without the digits that don't matter: whole seconds, from a second on.
pub fn span(duration: SimDuration) -> String {
    let micros = duration.as_micros();
    if micros == 0 {
        return "0 s".to_owned();
    }
    let whole = if micros >= 1_000_000 { micros - micros % 1_000_000 } else { micros };
    SimDuration::from_micros(whole).to_string()
}

/// `a`, `a and b`, `a, b and c`; after five, how many more.
pub fn listed(names: &[String]) -> String {
    match names {
        [] => "none".to_owned(),
        [one] => one.clone(),
        [head @ .., last] if names.len() <= 6 => format!("{} and {last}", head.join(", ")),
        head => format!("{} and {} more", head[..5].join(", "), head.len() - 5),
    }
}
