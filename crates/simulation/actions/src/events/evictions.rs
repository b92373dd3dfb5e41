//! Sentences about evictions under Kueue, Volcano and KAI: who evicted whom, and why.

use switchyard_model::JobId;
use switchyard_queues::Cause;
use switchyard_sim::World;

use crate::words::capitalised;

/// "Job 5 evicted job 3", without a period.
pub fn who_evicted(world: &World, victim: JobId, by: JobId) -> String {
    let (subject, object) = (world.names().job_title(by), world.names().job_phrase(victim));
    if victim == by { format!("{subject} was evicted") } else { format!("{subject} evicted {object}") }
}

/// The reason for an eviction, as a sentence.
pub fn why_evicted(world: &World, victim: JobId, by: JobId, cause: Cause) -> String {
    let queue = |job| {
        let account = world.cluster_state().job(job).map(|record| record.spec.account.trim());
        account
            .filter(|name| !name.is_empty())
            .map_or("its queue".to_owned(), |name| format!("the {name} queue"))
    };
    let (theirs, ours) = (queue(victim), queue(by));
    let (victim, by) = (world.names().job_phrase(victim), world.names().job_phrase(by));
    let reason = match cause {
        Cause::Preempt => "it ranks higher in the same queue".to_owned(),
        Cause::Reclaim => format!("{ours} is reclaiming GPUs that {theirs} had borrowed"),
        Cause::ReclaimWhileBorrowing => {
            format!("both {ours} and {theirs} are borrowing, and {by} has the higher priority")
        }
        Cause::FairSharing => format!("{theirs} had borrowed more than its fair share"),
        Cause::Consolidation => format!("moving {victim} to other nodes makes room for {by}"),
        Cause::Timeout => "not all of its pods started in time".to_owned(),
    };
    capitalised(&reason) + "."
}

pub(super) fn evicted(world: &World, victim: JobId, by: JobId, cause: Cause) -> String {
    format!("{}. {}", who_evicted(world, victim, by), why_evicted(world, victim, by, cause))
}
