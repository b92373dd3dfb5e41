//! KAI Scheduler 0.17.0. `docs/models/kubernetes.md` lists its limits.
//!
//! A cycle computes fair shares and then runs its actions in a `Session`. `allocate` starts pods. The three actions in
//! `evict` share one `search` for victims, which grows a `pile` of candidates and runs a `trial` on parts of it.
//!
//! # Rules
//!
//! Each cycle computes fair shares and then runs five actions: allocate, consolidation, reclaim, preempt and stale gang
//! eviction. A job's **next pods** are those it lacks for its `minMember`, or else one extra pod. They are placed
//! together or not at all.
//!
//! - **Fair share:** GPUs, CPUs and memory are divided separately, from the top of the tree down. A queue first gets
//!   its request up to its quota. The rest goes by queue priority, and then by `overQuotaWeight`.
//! - **What blocks a start:** The limit of the job's queue or of an ancestor. A **non-preemptible** job must also fit
//!   in their quotas. That is any job with a priority of 100 or more, unless its `preemptibility` says otherwise.
//! - **Order of queues:** Queues that stay within their quota go first, then those with higher priority, then those
//!   that use the smallest part of their quota or fair share, whichever is larger.
//! - **Order of jobs:** Higher priority goes first, then jobs below their minimum, then older jobs. Victims are taken
//!   in the reverse order.
//! - **Nodes:** A pod goes to the node with the fewest free GPUs that has room, or with `spread` to the emptiest. Ties
//!   go to the first name. A pod that needs the resources of terminating pods holds them for one cycle, and doesn't
//!   start.
//! - **Topology:** A job goes to the fullest domain that fits. KAI tries its preferred level first, and then each wider
//!   level up to the required one.
//! - **Shared GPUs:** A pod with `gpu-fraction` or `gpu-memory` takes the fullest shared GPU with room, or else an
//!   unused one. Pods that need whole GPUs can't use a shared one.
//! - **DRA:** GPUs in ResourceSlices count toward the same quotas and scores, but only pods with claims can use them.
//! - **Stale gangs:** A gang that has some pods, but fewer than its minimum, is evicted after 60 seconds.
//!
//! Three actions evict preemptible jobs for a pending one:
//!
//! | Action | Which jobs may ask | Victims | Condition |
//! |---|---|---|---|
//! | Consolidation | Preemptible jobs, if the cluster has enough free GPUs in total | A random sample of 17 running jobs | Every victim fits somewhere else |
//! | Reclaim | Jobs whose queue stays within its fair share | Jobs of other queues, of any priority | Before each eviction, the victim's queue is over both its quota and its fair share. Being over its quota is enough if the asking queue stays within its own. |
//! | Preempt | All jobs | Jobs of the same queue with lower priority | The job fits |
//!
//! The search adds one victim at a time, and the first set that works wins, however many pods it evicts. A victim that
//! still fits where it is gets spared. `preemptMinRuntime` and `reclaimMinRuntime` protect jobs that have just started,
//! and `preemptionDelay` makes a job wait before it asks.
//!
//! # Differences from the real scheduler
//!
//! - The real scheduler runs every second, so it repeats a search that failed by chance until it succeeds. The
//!   model repeats it 10 times, a second apart, and then waits for something to change.
//! - `amd.com/gpu` counts toward a queue's GPU quota, but MIG devices don't. A forecast says so for the jobs of a
//!   queue that uses them.
//! - A forecast limits the search for victims by work instead of time.
//! - All pods of a job that don't request whole GPUs share one request for a fraction.
//! - Every recorded job had equal pods. For unequal ones, it is assumed that a topology domain fits if it covers
//!   their total.
//! - When a search takes several pods from one elastic job, KAI can list a pod twice and reject a set of victims
//!   that the model accepts.

mod allocate;
mod amount;
mod backlog;
mod config;
mod dead_ends;
mod dry_run;
mod evict;
mod explain;
mod fit_bound;
mod job_order;
mod nodes;
mod options;
mod placement;
mod queue;
mod reclaim;
mod request;
mod roster;
mod scheduler;
mod search;
mod session;
mod shared_gpus;
mod shares;
mod stale;
mod topology;
mod trial;
mod victim_candidates;

pub use options::{DRA_LABEL, JobOptions, Portion, SharedGpus, TopologyConstraint};
pub use scheduler::{QueueShare, queue_shares};

use self::config::Config;
use self::queue::QueueSpec;
use self::topology::Topology;
use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "run.ai";

/// Everything that the objects configure.
#[derive(Debug)]
struct Rules {
    config: Config,
    queues: Vec<QueueSpec>,
    topologies: Vec<Topology>,
    has_min_runtimes: bool,
}

pub(crate) fn build(setup: &Setup<'_>) -> Result<Built, QueueError> {
    let mut unmodeled = Vec::new();
    let mut config = Config::read(setup.objects, &mut unmodeled)?;
    if let Some(reclaims) = setup.reclaim {
        config.set_reclaim(reclaims);
    }
    let (tree, queues, default_queue) = queue::read_queues(setup)?;
    let of_queues = queues.iter().flat_map(|queue| [queue.preempt_min_runtime, queue.reclaim_min_runtime]);
    let mut runtimes = of_queues.flatten().chain([config.preempt_min_runtime, config.reclaim_min_runtime]);
    let has_min_runtimes = runtimes.any(|runtime| !runtime.is_zero());
    let rules =
        Rules { config, queues, topologies: topology::read_topologies(setup.objects)?, has_min_runtimes };
    Ok(Built { engine: Box::new(scheduler::Kai::new(rules)), tree, default_queue, unmodeled })
}
