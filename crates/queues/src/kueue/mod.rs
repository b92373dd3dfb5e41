//! A model of Kueue 0.19, which admits jobs by quota and leaves their pods to kube-scheduler.
//!
//! One [`cycle`](QueueScheduler::cycle) runs both until neither can do more. Jobs that didn't fit are parked, and are only
//! tried again a second after quota is freed, so call it again at [`wake_at`](QueueScheduler::wake_at). An evicted job gives
//! up its quota after a second, and returns to its queue when every pod of the [`Evict`](crate::Action::Evict) has been replaced or has ended. `docs/models/kueue.md` has the rules.

mod admission;
mod admitted;
mod binding;
mod claim;
mod config;
mod cycle;
mod demand;
mod engine;
mod explain;
mod flavor_choice;
mod notes;
mod options;
mod pending;
mod plan;
mod quota;
mod timers;
mod topology;
mod victims;
mod wording;

pub use demand::PodSet;
pub use options::{JobOptions, TopologyRequest};

use self::config::Rules;
use self::engine::Kueue;
use crate::engine::{Built, Setup};
use crate::{QueueError, QueueScheduler};

pub(crate) const API_GROUP: &str = "kueue.x-k8s.io";

/// The suffix of the pending reason for a job that even an empty queue couldn't admit.
pub const NEVER_ADMITTED: &str = "can never be admitted.";

/// Whether an entry of [`QueueScheduler::unmodeled`] only decides which jobs may enter a queue, or when an admitted job
/// may start. The reader of a dump checks these settings for each job.
pub fn is_checked_per_job(setting: &str) -> bool {
    ["spec.stopPolicy", "spec.namespaceSelector", "spec.admissionChecks", "the inactive status"]
        .iter()
        .any(|field| setting.contains(field))
}

/// The `weightedShare` of each queue and cohort, in the order of [`QueueScheduler::status`]. An infinite share is `i64::MAX`.
/// Returns `None` unless the scheduler is Kueue with fair sharing.
pub fn weighted_shares(scheduler: &QueueScheduler) -> Option<Vec<i64>> {
    let kueue = scheduler.engine.downcast::<Kueue>().filter(|kueue| kueue.rules.settings.is_fair())?;
    let shares = (0..kueue.rules.queues.len()).map(|queue| kueue.ledger.share(queue));
    Some(shares.map(|share| if share.is_infinite { i64::MAX } else { share.value.ceil() as i64 }).collect())
}

pub(crate) fn build(setup: &Setup<'_>) -> Result<Built, QueueError> {
    let mut unmodeled = Vec::new();
    let rules = Rules::read(setup, &mut unmodeled)?;
    let (tree, default_queue) = (rules.tree.clone(), rules.default_queue);
    Ok(Built { engine: Box::new(Kueue::new(rules)), tree, default_queue, unmodeled })
}
