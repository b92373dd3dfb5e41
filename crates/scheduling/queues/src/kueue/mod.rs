//! A model of Kueue 0.19, which admits jobs by quota and leaves their pods to kube-scheduler.
//!
//! One [`cycle`](QueueScheduler::cycle) runs both until neither can do more. Jobs that didn't fit are parked, and are only
//! tried again a second after quota is freed, so call it again at [`wake_at`](QueueScheduler::wake_at). An evicted job gives
//! up its quota after a second, and returns to its queue when every pod of the [`Evict`](crate::Action::Evict) has been replaced or has ended.
//! `docs/models/kubernetes.md` lists the model's limits.
//!
//! # Rules
//!
//! **Quota.** A job needs quota for every resource that it requests, by name: GPUs, CPUs and memory, but also TPUs, MIG
//! devices, RDMA devices and `ephemeral-storage`. Pods count if the queue lists them. A job that requests a resource
//! outside the queue's `coveredResources` is never admitted, unless `excludeResourcePrefixes` or
//! `quotaCheckStrategy: IgnoreUndeclared` exempts it. `resources.transformations` apply. GPU jobs from a trace without
//! CPU counts need no CPU quota. A queue may borrow unused quota from its tree of cohorts, within `borrowingLimit` and
//! the lenders' `lendingLimit`. A pod that succeeds returns its part.
//!
//! **Order.** Each queue is ordered by priority, then by age, and offers one job per cycle. Among these heads, the one
//! that borrows from the nearest cohort, or not at all, goes first. BestEffortFIFO sets aside a head that can neither
//! fit nor preempt until one second after quota is freed. StrictFIFO retries its head all the time, and admits nothing
//! behind it.
//!
//! **Flavors.** Each pod set gets one flavor for each resource group that it uses. Flavors are tried in order, skipping
//! those whose taints or labels exclude the job. By default, a job takes the first flavor where it fits, even by
//! borrowing, and preempts only if there is none. `flavorFungibility` changes both. If the whole job can't be admitted,
//! an elastic job gets the most pods that can, and never grows.
//!
//! **Preemption.** Victims come from queues that are borrowing (`reclaimWithinCohort`), and then from the job's own
//! queue (`withinClusterQueue`). The lowest priority goes first, then the most recently admitted. Kueue takes victims
//! until the job fits, and then spares those that it doesn't need. A job that has to borrow can reclaim only with
//! `borrowWithinCohort`. A victim is evicted whole.
//!
//! **Quota after an eviction.** A Job, and most other kinds, gives up its quota once its pods are terminating, which
//! takes a second here. The preemptor is then admitted and waits for their nodes, while Kueue goes on to the next one,
//! so grace periods overlap. Plain Pods, including those of a Deployment, StatefulSet or LeaderWorkerSet, keep their
//! quota until they are gone. A dump says which kind each job is, and all other jobs count as Jobs. This rule comes
//! from Kueue's source, because the recordings have no grace periods. A victim returns to its queue when its pods are
//! gone, whereas real Kueue requeues it as soon as it has given up its quota.
//!
//! **Fair sharing.** A queue's share is what it borrows, as a fraction of what its cohort can lend, divided by its
//! weight. The head with the lowest share after admission goes first, and victims come from the highest share, as far
//! as `preemptionStrategies` allows.
//!
//! **Topology.** If a flavor has a Topology, Kueue picks the nodes itself, and admits a job only if all its pods have
//! one. It takes the tightest domain of the required or preferred level. A job without a request takes the tightest
//! node that holds it, or else fills the smallest gaps first.
//!
//! **waitForPodsReady** is on by default. A job whose pods haven't all started 30 minutes after admission is evicted.
//! It returns to the back of its queue after a backoff that doubles from 1 minute to 1 hour. `blockAdmission`,
//! `backoffLimitCount` and the other settings of `requeuingStrategy` apply.
//!
//! # What keeps a job from being admitted
//!
//! A forecast checks these for each job in a dump or manifest:
//!
//! - **`stopPolicy` on the LocalQueue or ClusterQueue:** The job isn't considered. Running jobs go on, and
//!   `HoldAndDrain` is named as a caveat for them.
//! - **An inactive ClusterQueue: a missing flavor or Topology, a cycle of cohorts, or an `Active` condition that is
//!   false:** The same. The queue still lends its quota, and its running jobs aren't preempted.
//! - **`namespaceSelector`:** A missing selector accepts no namespace. A selector by labels needs `namespaces` in the
//!   dump, unless Kueue's messages or admissions already show the result.
//! - **The annotation `kueue.x-k8s.io/admission-gated-by`, the reason `OnHold`, or the condition
//!   `WaitingForReplacementPods`:** The job isn't considered, and takes no quota.
//! - **A LimitRange:** Its defaults are added to the requests, and a job outside its `min` or `max` is refused.
//! - **An admission check that isn't `Ready`:** The job keeps its quota, and has no start time. For a job that doesn't
//!   have quota yet, the time is when it gets quota.
//! - **A `FailedCreate` event:** The admitted job keeps its quota, and has no start time.
//!
//! A Workload's requests come from `status.resourceRequests` or its admission where those are present, since they
//! include defaults that the files may lack. Without a `Configuration`, a resource that Kueue has admitted without a
//! flavor is assumed to be excluded from quota.
//!
//! # Grace periods
//!
//! An evicted Job gives up its quota while its pods terminate, so grace periods overlap. Plain Pods keep theirs
//! until they are gone. A victim returns to its queue when its pods are gone, which is later than in real Kueue.
//!
//! # Assumed rules
//!
//! No recording confirms these rules:
//!
//! - Cycles and bindings take no time, and a pod is ready as soon as it is bound. kube-scheduler uses its default
//!   profile, and preempts nothing.
//! - Ties in creation or admission time go by submission or admission order. Kueue breaks them by UID, which is
//!   random.
//! - The rules for several pod sets, several resource groups, resources other than GPUs, CPUs and memory, quota
//!   during a grace period, and the settings that keep a job from being admitted.
//! - A job that requests a topology level skips flavors that don't have it. If its pods differ, each needs room for
//!   the largest.
//! - An enabled v1beta1 `waitForPodsReady` has a default timeout of 5 minutes.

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
mod limits;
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
pub use options::{JobOptions, Status, TopologyRequest};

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
