//! Metrics of a run under Kueue, Volcano or KAI.

use super::{Argument, Facts, Read, Unit, count, records};

pub(super) static VARIABLES: [(&str, Argument, Unit, Read); 2] = [
    ("evicting", Argument::None, Unit::Count, evicting),
    ("preemptions", Argument::Account, Unit::Count, preemptions),
];

/// Jobs that the scheduler has decided to evict, and that haven't stopped yet.
fn evicting(facts: Facts<'_>, _: &str) -> Option<u64> {
    let jobs = facts.world.queue_scheduler()?.jobs();
    count(jobs.filter(|job| job.pods.iter().any(|pod| pod.is_terminating)))
}

fn preemptions(facts: Facts<'_>, account: &str) -> Option<u64> {
    let jobs = records(facts).filter(|job| account.is_empty() || *job.spec.account == *account);
    let attempts = jobs.flat_map(|job| (0..=job.attempt).map(|attempt| (job.spec.id, attempt)));
    count(attempts.filter(|&(job, attempt)| facts.world.eviction_cause(job, attempt).is_some()))
}
