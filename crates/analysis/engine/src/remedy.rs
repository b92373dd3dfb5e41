//! The settings to try when failures keep jobs from finishing. One is only advised after a replay with it has finished.

use switchyard_model::{Job, Oracle, Reliability, Repair, SimDuration};
use switchyard_settings::RunSpec;

/// Changes to the settings, from the mildest to the most drastic. `awaits_repairs` says whether a job was stuck for lack of
/// healthy nodes, rather than losing its work.
pub(crate) fn candidates(now: &Reliability, jobs: &[Job], nodes: u32, awaits_repairs: bool) -> Vec<RunSpec> {
    let largest = jobs.iter().map(|job| job.spec.shape.parts().0).max().unwrap_or(1).min(nodes);
    let secs_to_failure = now.mean_time_to_failure(largest).map_or(36_000.0, SimDuration::as_secs_f64);
    // Young's formula gives zero for writes that take no time. A tenth of the time to failure then loses about 5%.
    let secs = (2.0 * now.checkpoint_write.as_secs_f64() * secs_to_failure)
        .sqrt()
        .clamp(secs_to_failure / 10.0, secs_to_failure);
    let minutes = (secs / 60.0).round().clamp(1.0, 1e6) as u64;
    let young = SimDuration::from_secs(60 * if minutes > 120 { minutes / 60 * 60 } else { minutes });
    let is_reached = jobs.iter().any(|job| Oracle::new().runtime(&job.truth) > young);
    let interval = |interval: Option<SimDuration>| (interval != now.checkpoint).then_some(interval);
    let without = |time: SimDuration| (!time.is_zero()).then_some(SimDuration::ZERO);

    let both = RunSpec {
        repair: Some(Repair::Fixed(SimDuration::ZERO)).filter(|repair| *repair != now.repair),
        checkpoint: interval(is_reached.then_some(young)),
        ..RunSpec::default()
    };
    let (mut mildest, mut ideal) = (both.clone(), both.clone());
    if awaits_repairs {
        mildest.checkpoint = None;
    } else {
        mildest.repair = None;
    }
    ideal.checkpoint = interval(Some(SimDuration::from_secs(60)));
    (ideal.checkpoint_write, ideal.restart) = (without(now.checkpoint_write), without(now.restart));
    let mut all = vec![mildest, both, ideal];
    all.retain(|spec| *spec != RunSpec::default());
    all.dedup();
    all
}

/// Each setting of a remedy as `KEY=VALUE`.
pub(crate) fn assignments(remedy: &RunSpec) -> Vec<String> {
    remedy.given().map(|setting| format!("{setting}={}", remedy.get(setting).unwrap_or_default())).collect()
}

/// What to say when none of the candidates helps.
pub(crate) const NONE_HELPS: &str =
    "It doesn't finish even with instant repairs and restarts, and a free checkpoint every minute.";
